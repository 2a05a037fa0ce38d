to-do-last-bank-statement-ends = The last bank statement ends on { $day }
to-do-upload = Upload
menu-direct-debit = Direct debit
menu-bank = Bank
bank-forget = Forget
bank-remembered-columns = Remembered columns
bank-amount-without-fee-if = Amount without the fee, if there is one
bank-charge-them-fee = Charge them the fee
bank-split-it = Split it
bank-direct-debit-of = Direct debit of { $day }, { $total }
bank-rows-that-move-no = Rows that move no money: { $count }
bank-booked-at = Booked at
bank-transfers = Transfers
bank-invoices-that-it-has = Its lines leave the books, and the invoices that it has paid are open again. Nobody gets an email. You can then book the statement again.
bank-undo-these-bookings = Undo these bookings?
bank-last-statements = Last statements
bank-undoing-bookings = Undoing the bookings
bank-undid-bookings-of-this = Undid the bookings of this statement.
bank-you-can-book-its = You can book its payments, but it does not count as complete.
bank-nothing-was-booked = Nothing was booked. { $transfer }: { $why }.
bank-file-is-download-statement = the file is { $kind }: download the statement as CAMT.053 or CSV
bank-in-file = in { $file }: { $fault }
bank-file-unread = The file { $file } in the archive could not be read, so transfers may be missing.
bank-archive-has-no-statement = the archive has no statement that can be read; { $fault }
bank-file-has-no-statement = the file is { $kind }, but has no bank statement in it: download the statement again
bank-too-many = the file has more than { $statements } statements or { $rows } rows: download a shorter period
bank-balances-differ = The opening balance and the transfers do not add up to the closing balance, so transfers may be missing.
bank-notice-alone = This is a notice of single bookings (camt.054), not a full statement of the account.
bank-provider-alone = This is an export from a payment service such as PayPal or Stripe. It says nothing about the bank account.
bank-pages-missing = The statement has several pages, and some of them are missing.
bank-gap = A statement seems to be missing between { $until } and { $since }.
bank-cut-off = The file breaks off before the end of the statement.
bank-repeats-line = it repeats line { $line }
bank-may-repeat-line = it may be the same transfer as line { $line }, which is in another statement
bank-is-not-booked = it is not booked: its status is { $status }
bank-status-unknown = it is marked { $status }, which may not mean that the money was booked
bank-entry-unread = the entry { $entry } has no valid day or amount
bank-interim-report = it is from a report without an opening balance, and may not be booked yet
bank-corrects-another = it corrects or deletes an earlier entry
bank-use-this-if-you = Use this if you have recorded the payments by hand, or if the rest of a statement is not dues.
bank-no-statement-has-been = No statement has been booked completely yet.
bank-all-payments-up-to = All payments up to { $until } are booked.
bank-invoices-do-not-name = Invoices do not name a bank account yet. The club's operator can add one under Settings.
bank-nobody-is-locked-out = Members are locked out for unpaid dues only when the statements are up to date, and no open question may be their payment.
bank-download-statement-from-your = Download the statement from your online banking as CAMT, MT940, OFX, CSV or a spreadsheet, or export it from PayPal or Stripe. You will see how each transfer is matched before anything is booked. No transfer is booked twice, so statements may overlap.
bank-bank-statement = Bank statement
bank-upload-statement = Upload a statement
bank-booked-so-far = Booked so far
bank-this-row-cannot-be = This row cannot be read: { $fault }
bank-book-payments = Book the statement
bank-nothing-is-booked-yet = { $file } · nothing is booked yet
bank-check-this-statement = Check this statement
bank-not-dues = Not dues
bank-date = Date
bank-why-it-is-unclear = Why it is unclear
bank-need-decision = Need a decision: { $count }
bank-matched = Matched: { $count }
bank-no-new-transfer-matches = No new transfer was recognised.
bank-booked-before = Booked before: { $count }
bank-it-may-be-from = { $why }. It may be from { $name }.
bank-some-rows-are-still = Some rows are still undecided or unreadable, so the statement is not complete. Upload it again to finish.
bank-balances-agree = The books will agree with the balances of this statement
bank-balances-of-statement = The statement's balances
bank-lines-of-statement = The statement's lines
bank-first-rows = These are the first { $count }. The others are booked too, and you can change them under Books.
bank-goes-to-account = Account: { $account }
bank-may-be-other-account = If this statement is of another account, choose it here.
bank-statement-is-closed = This statement belongs to a closed year, so it stays. You can still change what its lines are booked as.
bank-use-this-account = Use this account
bank-left-out = Not booked: { $count }
bank-open-questions-remain =
    { $count ->
        [one] 1 line is an open question.
       *[other] { $count } lines are open questions.
    }
bank-what-you-leave-stays = Tick a suggestion to accept it. What you leave undecided stays on your list under Books.
transfers-club-keeps-no-balances = This club keeps no balances.
transfers-is-no-transfer = This line is not a transfer.
transfers-names-another-member = It comes from one member, but its text names another
transfers-no-such-debit = There is no direct debit number { $number }.
transfers-no-such-member = There is no member { $name } in this club.
transfers-several-members = Several members are called { $name }. Pick one from the list, or give the email address.
bank-booking-payments = Booking the statement
bank-booked-payments =
    { $count ->
        [one] Booked 1 transfer.
       *[other] Booked { $count } transfers.
    }
camt-line = line { $line }: { $fault }
camt-batch-without-details = it is the sum of { $transfers } transfers that the file does not list; your bank has them in a camt.054 file
camt-detailed-from-line = its transfers are read one by one, from line { $line } on
camt-notice-not-in-statement = it is only in a notice (camt.054), and may be part of a sum in the statement
camt-entry-has-no-valid = the entry has no valid day of booking
camt-entry-says-neither-debit = the entry says neither debit nor credit
camt-transfers-of-this-batch = the { $transfers } transfers of this batch do not add up to its amount, { $amount }
sheet-row-has-both-debit = the row has both a debit and a credit
sheet-row-has-no-amount = the row has no amount
sheet-balances-skip = The balance does not follow from row to row, so transfers may be missing. Export the statement without a filter.
sheet-columns-unproven = the file does not prove which column is the amount, or whether the money came in or went out; check how the columns were read, and confirm or correct them ({ $options })
sheet-looks-like-card = this looks like a purchase by credit card; confirm the columns if it is income, and otherwise have the amounts read as “Amount paid” ({ $options })
sheet-columns-unconfirmed = Nobody has confirmed how the columns of this file were read.
bank-card-alone = A credit card's statement says nothing about the bank account.
column-email = Email address
column-payee-email = Email address of who was paid
sheet-continues-line = it continues the text of line { $line }
sheet-below-heading = it stands below the heading { $heading }, and may not be booked yet
sheet-remark = it is a remark or a total: { $row }
sheet-balance = it is a balance or a total: { $row }
sheet-sum-of-parts = it is the sum of the transfers below it, which are read one by one
sheet-parts-do-not-add-up = the transfers below line { $line } do not add up to its amount
sheet-memo = it is marked "Memo", so it moved no money
sheet-refunded = the payment was refunded or disputed, in whole or in part
sheet-uncaptured = the payment was only authorised, and has not been collected
sheet-type-unknown = its type is { $kind }, which may not be a payment
sheet-says-neither-debit-nor = { $cell } says neither debit nor credit
xml-file-is-xml-but = the file is XML, but no CAMT statement: download the statement as CAMT.053 or CSV
transfers-money-that-went-out = Money that went out, and is not about dues
transfers-it-may-be-payment = It may be the payment that is booked already for { $day }
transfers-money-went-out-to = Money went out to a member. It may be a refund or a returned debit
transfers-it-has-total-of = It has the total of direct debit number { $number }, but does not name it
transfers-parts-add-up-to = The parts add up to { $sum }, which is more than the transfer
transfers-amount-may-include-fee = The amount may include a fee. Say how much the debit itself was
transfers-it-is-for-several = It is for several members or purposes, and does not fit their invoices. Say how much each gets
transfers-its-day-has-not = Its day has not come yet
transfers-amount-is-zero-or = An amount is zero or too large
transfers-membership-of-is-not = The membership of { $name } is not this club's any more
transfers-only-of-what-has = Only { $paid } of what { $name } has paid is booked, so this cannot have come back
transfers-member-is-charged-only = A member is charged only a fee of up to { $most }, for a returned direct debit that was started here
transfers-takes-off-balance = Takes { $amount } off the balance
transfers-for = { $amount } for { $name }: { $what }
transfers-member-gets-invoice-for = the member gets an invoice for the fee of { $fee }
transfers-club-bears-fee-of = the club bears the fee of { $fee }
transfers-some-rows-cannot-be = Some rows cannot be read.
transfers-no-statement-has-covered = No statement has covered the days from { $from } to { $to }.
transfers-file-does-not-say = The file does not say which days it covers.
transfers-there-is-no-such = there is no such line
transfers-this-line-has-another = this line has another assignment already
transfers-some-transfers-still-need = Some transfers still need a decision.
transfers-recorded-before-for = Recorded before, for { $name }
transfers-there-is-no-single = There is no single member with this reference, account or name
transfers-it-was-returned-perhaps = It was returned, perhaps with a fee
transfers-undoes-payment = Undoes a payment of { $amount }
transfers-tops-up-balance = Tops up the balance
transfers-it-has-no-reference = It has no reference, and no invoice of that amount was open on that day
transfers-part-of = a part of { $invoice }
transfers-in-advance = { $amount } in advance
transfers-for-members = It is divided among { $count } members
transfers-debit-is-paid = This direct debit is for an invoice that is paid already, so it may have been booked from another file
transfers-may-be-donation = It may be a donation, or include one
transfers-may-be-for-several = It does not fit their invoices, and other members pay from this account too
documents-you-need-not-do = You need not do anything. We collect this by direct debit from your account ending in { $ending }, and will tell you the day in advance.
documents-on-we-will-collect = On { $day } we will collect { $amount } for { $period } by SEPA direct debit from your account ending in { $ending }. Please see that it is covered, and do not transfer the money yourself.
documents-mandate-reference = Mandate reference: { $id }
documents-creditor-id = Creditor ID: { $id }
documents-direct-debits-need-dues = Direct debits need dues in euros, the club's IBAN and its creditor ID.
documents-this-direct-debit-was = This direct debit was cancelled.
documents-has-no-mandate-any = { $name } has no mandate any more. Cancel this direct debit, and announce a new one.
documents-invoice-of-was-paid = The invoice of { $name } has changed since. If the bank does not have this file yet, cancel this direct debit, and announce a new one.
documents-sepa-direct-debit-mandate = SEPA direct debit mandate
documents-creditor-id-2 = Creditor ID
documents-mandate-reference-2 = Mandate reference
documents-i-authorise-to-collect = I authorise { $club } to collect recurring payments from my account by direct debit, and I instruct my bank to pay these debits.
documents-i-can-ask-my = I can ask my bank for a refund within eight weeks of the day on which my account was debited. The terms that I have agreed with my bank apply.
documents-i-will-be-told =
    { $count ->
        [one] I will be told about each debit at least 1 day in advance.
       *[other] I will be told about each debit at least { $count } days in advance.
    }
documents-account-holder = Account holder
documents-place-and-date = Place and date
documents-signature = Signature
documents-follows-by-email = We will tell you
debits-there-is-no-such = There is no such document.
debits-to-collect-dues-by = To collect dues by direct debit, your club needs:
debits-dues-in-euros-and = Dues in euros, and its IBAN under Settings.
debits-its-creditor-id-under = Its creditor ID under Invoice details.
debits-signed-mandate-of-each = A signed mandate of each member, whose date you enter with their details.
debits-last-debit-came-back = The last debit came back.
debits-they-get-no-email = They get no email, so give the notice yourself.
debits-collect-on = Collect on
debits-each-member-gets-email = Each member gets an email with the amount and the day. Then you download a file, and upload it to your bank.
debits-no-member-with-mandate = No member with a mandate has an invoice to collect. You enter a mandate on the member's page, with their details.
debits-announce-direct-debit = Announce the direct debit
debits-invoices-to-collect = Invoices to collect
debits-cancelled = Cancelled
debits-booked = Finished
debits-payments-not-booked-yet =
    { $count ->
        [one] 1 payment not booked yet
       *[other] { $count } payments not booked yet
    }
debits-do-this-only-if = Do this only if your bank has not carried it out. Its open invoices can then be collected again.
debits-download-file = Download the file
debits-call-off = Cancel the debit
debits-call-off-this-direct = Cancel this direct debit?
debits-no = { $day } (no. { $number })
debits-money-counts-when-you = The money counts when you book the bank statement that shows it.
debits-announced = Announced

## Actions

action-bank-book = Book a transfer
    .done = Booked the transfer.
action-bank-undo = Undo a booking
    .done = Undid the booking.
action-bank-columns = Remember a bank's columns
    .done = Saved how the columns are read.
action-debit-start = Announce a direct debit
    .done = Announced the direct debit. Now download its file, and upload it to your bank.
action-debit-cancel = Cancel a direct debit
    .done = Cancelled the direct debit. Its members get an email.

## Emails

mail-kind-debit = Notice of a direct debit
email-kind-debit =
    .subject = direct debit of your dues

## Recorded sentences

recorded-debit-day = Members need their notice, so choose a day from { $day } on, within 90 days.
