menu-books = Books
books-lines = Income and expenses
books-settings = Accounts and categories
books-need-currency = This club counts in sats, so it has no bank accounts to keep books of.
books-search = Search the books
books-no-lines = The books have no lines in { $year }. Upload a bank statement, or add what was paid in cash.
books-to-do-questions =
    { $count ->
        [one] 1 line of the books is an open question
       *[other] { $count } lines of the books are open questions
    }
books-to-do-claims =
    { $count ->
        [one] 1 expense claim waits for a decision
       *[other] { $count } expense claims wait for a decision
    }

## Accounts and their balances

book-account-main = Bank account
book-account-cash = Cash box
book-account-provider = Payment service
book-account-card = Credit card
books-account = Account
books-account-number = IBAN or account number, by which its statements are recognised
books-add-account = Add an account
books-no-such-account = There is no account { $account }. The club has these: { $ids }.
books-other-account = This statement is of { $account }, and not of the account that members pay into.
books-without-statement = At the bank, without a statement
books-without-statement-remark = Recorded by hand. It moves to its account when you book that statement.
books-transit-remark = The other account's statement is still missing.
books-agrees-on = Agrees with the bank on { $day }
books-differs = Differs from the bank
books-no-balance-yet = The bank has stated no balance yet.
books-bank-has-more = { $account }: on { $day }, the bank has { $amount } more than the books.
books-bank-has-less = { $account }: on { $day }, the bank has { $amount } less than the books.
books-check-opening = Check the opening balance.
books-check-since = A line since { $day } is missing, or is there twice.
books-differ-so-incomplete = The books differ from the bank's balance, so transfers may be missing.
books-forget-balance = Discard this balance
books-forget-balance-note = The books are then no longer compared with the bank's balance of that day. Do this only if that balance is wrong, for example because it was mistyped.
books-at-end-of = At the end of
books-balance-in = Balance in { $currency }
books-balance-note = If your statement files have no balances, copy one from your online banking. The first gives the account its opening balance, and the books are checked against the later ones.
books-balance-noted = { $account } had { $amount } at the end of { $day }.
books-day-has-not-come = That day has not come yet.

## Categories

category-courses = Courses and events
category-grants = Grants
category-cash-sales = Other sales
category-interest = Interest
category-other-income = Other income
category-rent = Rent
category-utilities = Power, heating and water
category-internet = Internet and hosting
category-insurance = Insurance
category-tools = Tools and equipment
category-supplies = Materials and supplies
category-goods = Drinks and goods for sale
category-events = Events
category-administration = Administration
category-bank-fees = Bank fees
category-other-expenses = Other expenses
books-income-categories = Categories of income
books-expense-categories = Categories of expenses
books-add-income-category = Add a kind of income
books-add-expense-category = Add a kind of expense
books-built-in-income = Dues, donations and sales from balances are always there.
books-name = Name
books-name-is-taken = There is already one called { $name }.
books-change = Change
books-hide-category = Do not offer it any more
books-hidden = Hidden
books-no-such-category = There is no such category. These are known: { $ids }.

## What a line is for

books-book-as = Book as
books-booked-as = It is booked as: { $what }.
books-booked-as-heading = Booked as
books-member-if-any = Member, for dues or a donation
books-decide = Decide
books-decide-later = Decide later
books-something-else = Something else
books-as-shown = As shown
books-other = Other
books-dues-of = Dues of { $name }
books-dues-of-several = Dues of { $count } members
books-dues-back = Returned or refunded dues
books-top-up = Top-up of a balance
books-top-up-of = Top-up for { $name }
books-balance-paid-out = A balance that was paid out
books-less-fee = Fee: { $fee }
books-taken-back = Taken back: { $what }
books-direct-debit = Direct debit number { $number }
books-donation = Donation
books-donation-from = Donation from { $name }
books-transfer = Transfer between our accounts
books-cash-transfer = To or from the cash box
books-recorded = Recorded by hand before
books-duplicate = Duplicate of another line
books-expense-claim = Expense claim
books-open-question = Open question
books-open-questions = Open questions: { $count }
books-newest-questions = These are the newest { $count }. The others follow as you decide them.
books-first-part = Amount of the first part
books-part = Part { $number }
books-part-amount = Amount, or empty for the rest
books-is-another = This is another payment
books-email-members = Email the members whose invoices this changes
books-choose-purpose = Choose what to book it as.
books-name-the-member = Name the member whose money it is.
books-say-what-amount-is-for = Say what the amount { $amount } is for.
books-say-each-amount = Give each part an amount. One part can take the rest
books-parts-too-large = The parts add up to more than the transfer
books-no-such-donor = { $why } For a donor who is not a member, leave the member empty.
books-decision = Your decision
books-stays-open = It stays an open question
books-left-open = Somebody has left it open, or has undone what it was booked as
books-moves-no-money = It moves no money
books-kept-before = In the books already: { $what }
books-may-repeat = It may be the line that the books have for { $day }: { $text }
books-may-be-recorded = It may be the payment that was recorded by hand on { $day }
books-in-other-currency = It is in another currency. Say on its page what it is worth

## The page of a line

books-line-title = { $amount } on { $day }
books-no-such-line = The books have no such line.
books-party = From or to
books-party-account = Their account
books-party-and-text = From or to, and text
books-text = Text
books-bank-reference = The bank's reference
books-foreign-amount = In its own currency
books-worth-in = What it is worth in { $currency }
books-line-is-closed = Its year is closed. A correction counts in the year after.
books-remove-warning = The line leaves the books, and the invoices that it has paid are open again. If the bank has booked it, the books will differ from the bank.
books-receipt = Receipt
books-no-receipt = There is no receipt.
books-photo-or-pdf = A photo or PDF file
books-receipt-optional = Receipt, as a photo or PDF file
books-attach = Attach
books-download-receipt = Download the receipt
books-remove-receipt = Remove the receipt?
books-receipt-is-deleted = The file is deleted for good.
books-add-expense = Add an expense
books-add-income = Add income
books-add-note = This is for cash. What goes through the bank comes with its statement.
books-what-for = What for
books-paid-to = Paid to
books-received-from = Received from

## Closing a year

books-closed-years = Closed years
books-none-closed = No year is closed. Close one after the general meeting has accepted its report.
books-closed-until = The books are closed up to the end of { $year }.
books-close-year = Close { $year }
books-close-warning = The figures up to the end of { $year } will never change again. Later corrections count in { $next }. This cannot be undone.
books-close-has-questions =
    { $count ->
        [one] 1 line is still an open question.
       *[other] { $count } lines are still open questions.
    }

## A member's payments

payments-of-member = Payments
payments-none-yet = No payment has been booked yet.
payments-move = Move
payments-move-title = Move { $amount } to another member
payments-move-to = Whose payment it is
payments-moved = Moved the payment to { $name }.
payments-undo-title = Undo the payment of { $amount }?
payments-undo-note = The invoices that it has paid are open again.
payments-undone = The payment is undone.
payments-is-open-question = The payment is undone. Its money is now an open question under Books.

## Expense claims

claims-title = Expense claims
claims-mine = My expenses
claims-make = Claim an expense
claims-note = If you have bought something for the club, ask for the money back here. The treasurer sees what you send, and pays it to { $iban }, even if you change your IBAN later.
claims-note-without-iban = If you have bought something for the club, ask for the money back here. The treasurer sees what you send. To get it by bank transfer, first enter your IBAN under My details.
claims-ask-for-iban = No IBAN is known from the time of the claim. Ask the member.
claims-iban-has-changed = { $iban }, as it was at the time of the claim. Their details now have another one.
claims-send = Send the claim
claims-withdraw = Withdraw
claims-no-club = You are not a member of a club that takes expense claims.
claims-none = Nobody has claimed an expense. Members do that on their page Club.
claims-how-to-pay = Pay an approved claim by bank transfer, and it is recognised on the next statement. If you pay it in cash, add an expense and book it as that claim.
claims-of = Expense claim of { $name }, { $amount }
claims-category = Category
claims-approve = Approve
claims-decline = Decline
claims-decline-note = The member sees on their page that it was declined. Tell them why.
claims-is-own = Somebody else decides your own claim.
claims-waiting = Waiting
claims-approved = Approved, not paid yet
claims-declined = Declined
claims-paid = Paid

## Donations

donations-nothing-left = The books have no such donation, or all of it has gone back.
donations-none = There are no donations in { $year }.
donations-receipt = Donation receipt
donations-donor = Donor
donations-address = Address
donations-received-on = Received on
donations-download = Receipt as PDF
donations-send = Email the receipt
donations-on = on { $day }
donations-in = in { $year }
donations-wording = We confirm that { $name } donated { $amount } to { $club } { $period }, and received nothing in return. Thank you.
donations-signature = For { $club }
donations-change-wording = Change the wording
donations-wording-label = Wording of receipts
donations-wording-note = Many tax offices prescribe a wording, so check what yours asks for. These are filled in: { $placeholders }.
donations-unknown-placeholder = The word “{ $word }” in braces is no placeholder.
mail-kind-donation = Donation receipt
donations-email = Thank you for your donation. Your receipt is attached.
donations-email-without-receipt = The treasurer meant to send you a donation receipt, but the books have changed since. Please ask for a new one.
email-kind-donation = { $what }
    .subject = your donation receipt

## The annual report

annual-closed = The books of this year are closed.
annual-not-closed = The books of this year are not closed, so these figures can still change.
annual-expenses = Expenses
annual-total-income = Total income
annual-total-expenses = Total expenses
annual-result = Income less expenses
annual-dues-count-when-paid = Dues count when they are paid. What members still owe is listed below.
annual-books-begin = { $account }: the books begin on { $day }, with the balance in the first column.
annual-bank-and-cash = Bank accounts and cash
annual-agrees = { $account } agrees with the bank's balance of { $amount } on { $day }.
annual-booked-late = { $account }: lines of { $amount } were booked after this year was closed. They count in the next one.
annual-not-compared = { $account } was not compared with the bank, whose statements gave no balance.
annual-without-statement = Some payments were recorded without a bank statement.
annual-open-questions = Some lines are open questions. They are in the balances, but not yet among income and expenses.
annual-no-statements = The books hold no bank statement, so income and expenses such as rent and donations may be missing.
annual-owed-and-owing = What the club is owed, and owes
annual-what-club-owes-is-negative = Amounts that the club owes have a minus sign.
annual-net-assets = Net assets, with bank accounts and cash
annual-members-owe-and-are-owed = What members owe and are owed in total
annual-nobody-owes = No member owes anything or is owed anything.
annual-open-dues = They owe for dues
annual-negative-balances = They owe for purchases
annual-dues-in-advance = They have paid in advance
annual-balances = They have as balances
annual-dues-and-sales = Invoices and sales by month

## Actions

action-books-set = Change accounts and categories
    .done = The change is saved.
action-books-add = Add to the books
    .done = It is in the books, as an open question.
action-books-assign = Say what a line was for
    .done = The line is booked.
action-books-remove = Remove the line
    .done = The line is removed.
action-books-attach = Attach a receipt
    .done = The change to the receipt is saved.
action-books-balances = Enter a balance
    .done = The bank's balances are updated.
action-books-close = Close a year
    .done = The books are closed up to the end of { $year }.
action-books-move-payment = Move a payment
    .done = The payment is corrected.
action-books-send-receipt = Email a donation receipt
    .done = The email to { $member_id } is in the outbox.
action-expense-submit = Claim an expense
    .done = Your claim waits for the treasurer.
action-expense-withdraw = Withdraw an expense claim
    .done = Your claim is withdrawn.
action-expense-decide = Decide an expense claim
    .done = Your decision is saved.
