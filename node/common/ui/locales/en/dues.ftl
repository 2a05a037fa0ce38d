to-do-is-overdue-but-not = { $name } is overdue, but not locked out yet
to-do-objects-to-invoice = { $name } objects to an invoice
to-do-nobody-is-locked-out = Nobody is locked out until a newer one is in.
menu-dues = Dues
dues-fee-for-returned-debit = Fee for a returned debit
dues-to = { $from } to { $to }
dues-each-month = a month
dues-each-year = a year
dues-each-period = for { $months } months
dues-paid-by = Paid by { $payer }
dues-less = { $reduction_percent }% less
dues-also-pays-for = also pays for { $family }
dues-collected-by-biller = collected by the biller
dues-node-keeps-nothing-it = Node { $name } keeps nothing: it needs an unsealed vault.
dues-node-has-not-destroyed = Node { $name } has not destroyed the keys to erased data yet.
dues-no-custodian = The club has no data custodian, so its members' details cannot be saved. Choose one in its settings.
dues-mail-waits-and-no = Emails are waiting, because no data custodian has a mail server. A custodian's operator can connect one under This server.
dues-paid = Paid
dues-waived = Waived
dues-late = Late
dues-partly-paid = Partly paid
dues-disputed = Disputed
dues-lock-on-hold = Overdue, lock on hold
dues-still-open = Still open
dues-open-invoices = Open invoices
dues-past-due = Past due
dues-no-invoice-is-open = No invoice is open. Invoices are issued by themselves, ahead of each period.
dues-name-or-period = Name or period
dues-nobody-is-on-this = Nobody is on this plan.
dues-add-plan = Add plan
dues-plans = Plans
dues-saved-plan = Saved the plan { $name }.
dues-removed-plan = Removed the plan { $name }.
dues-email-to-was-not-sent = An email ({ $kind }) to { $who } was not sent. { $why }
money-bitcoin-tab = Bitcoin tab
money-for-dues-that-were = For dues that were paid in cash. It pays the oldest open invoice first.
money-they-owe = They owe { $amount }.
money-they-have-paid-in = They have paid { $amount } in advance.
money-there-are-no-invoices = There are no invoices yet.
money-invoices = Invoices
money-this-also-ends-lock = This also ends a lock or a dispute.
money-more-time = More time
money-more-time-for = More time for { $period }
money-give-more-time = Give more time
money-no-longer-owes-that = { $name } no longer owes the { $amount } that are open for { $period }. This cannot be undone.
money-waive = Waive
money-waive-this-invoice = Waive this invoice?
money-it-is-kept-as = It is kept as { $sats }, and shown at today's rate.
money-credit-limit = Credit limit: { $sats }
money-bought = Bought { $product }.
money-nothing-has-happened-yet = Nothing has happened yet.
my-dues-to-pay-by-direct = To pay by direct debit, sign this mandate (PDF) and give it to the treasurer.
my-dues-you-need-not-do = You need not do anything: we collect this by direct debit.
my-dues-transfer-as-qr-code = The transfer as a QR code for your banking app
my-dues-my-membership = My membership
my-dues-my-dues = My dues
my-dues-join-club = Join a club
my-dues-object = Object
my-dues-invoice-is-then-on = The invoice is then on hold until the club has decided. Tell them why you object.
my-dues-put-advance-onto-my = Put the advance onto my tab
my-dues-your-membership-ends-with = Your membership ends with the current period, or with the last one that you have paid for. Any balance stays yours, and you can ask to have it paid out.
my-dues-take-my-notice-back = Take my notice back
my-dues-withdraw-application = Withdraw my application
my-dues-to-pay = To pay
my-dues-are-on-their-way = { $sats } are on their way.
my-dues-in-bitcoin-are-open = In bitcoin, { $sats } are open.
my-dues-pay-from-my-tab = Pay from my tab
my-dues-pay-from-my-tab-2 = Pay { $sats } from my tab
my-dues-pay-by-lightning = Pay by Lightning
my-dues-pay-on-chain = Pay on-chain
my-dues-dues-as-qr-code = The dues as a QR code for a bitcoin wallet
my-dues-open-wallet = Open wallet
my-dues-pay-at-bank = Pay at the bank
my-dues-your-payment-counts-once = Your payment counts once the club has imported its bank statement.
my-dues-there-is-no-club = There is no club to join.
my-dues-its-staff-can-then = Its staff can then read your details. Dues begin when they accept you.
my-dues-apply = Apply
my-dues-pay-from-my-balance = Pay { $amount } from my balance
my-dues-please-pay-treasurer = Please pay the treasurer.
# An invoice that is not paid yet.
invoice-state-still-open = Open
status-invoice-upcoming = Upcoming
status-invoice-issued = Open
status-invoice-due = Due
status-invoice-grace = Late
status-invoice-overdue = Overdue
status-invoice-locked = Locked
status-invoice-part-paid = Paid in part
status-invoice-paid = Paid
status-invoice-waived = Waived
status-invoice-disputed = Disputed
status-invoice-paused = Paused

## Actions

action-dues-decide = Waive an invoice or give more time
    .done =
        { $waive ->
            [true] Waived the invoice.
           *[false] Gave more time to pay the invoice.
        }
action-dues-dispute = Object to an invoice
    .done = You have objected to the invoice. It waits until the club has decided.
action-dues-pay = Pay dues
    .done =
        { $back ->
            [true] Moved { $sats } back to your balance.
           *[false] Paid { $sats } towards your dues.
        }
action-dues-statement = Mark payments as complete
    .done = All payments up to { $until } count as booked.
action-dues-transfer = Record a payment
    .done =
        { $returned ->
            [true] Recorded that a payment of { $member_id } went back.
           *[false] Recorded the payment of { $member_id }.
        }

## Emails

mail-kind-invoice = Invoice
mail-kind-reminder = Reminder
mail-kind-warning = Warning before a lock
mail-kind-locked = Notice of a lock
mail-kind-receipt = Receipt
mail-kind-reopened = Returned payment
email-kind-invoice =
    Your dues for { $period } are { $amount }, due on { $pay_by }.

    { $how_to_pay }
    .subject = your dues for { $period }
email-kind-reminder =
    { $open } for { $period } are still open, due on { $pay_by }.

    { $how_to_pay }
    .subject = a reminder of your dues
email-kind-warning =
    { $open } for { $period } were due on { $pay_by }, and have not come. { $lock }

    { $how_to_pay }
    .subject = your dues are overdue
email-kind-locked =
    { $open } for { $period } are unpaid, so your membership is locked until you pay.

    { $how_to_pay }
    .subject = your membership is locked
email-kind-receipt =
    Invoice { $invoice } of { $amount } for { $period } is paid.
    .subject = thank you
email-kind-reopened =
    A payment has gone back, so { $open } for { $period } are due on { $pay_by }.

    { $how_to_pay }
    .subject = a payment has gone back
email-kind-fee =
    Your bank has returned our direct debit, and that has cost us a fee. Please pay { $amount } by { $pay_by }.

    { $how_to_pay }
    .subject = the fee for a returned debit

## Error messages

refusal-dues-dispute = You can object to an invoice only once, and only before you are locked out. Talk to the club.

## Recorded: an invoice's history, and why it or the next one waits

recorded-invoice-issued = It was issued.
recorded-invoice-due = It is due on { $day }.
recorded-invoice-day-passed = Its day has passed.
recorded-invoice-grace-over = The days of grace are over.
recorded-invoice-still-open = It is still open.
recorded-invoice-lock-lifted = The lock is lifted.
recorded-invoice-unpaid-on = It was unpaid on { $day }.
recorded-invoice-unpaid-at-block = It was unpaid at bitcoin's block { $height }.
recorded-invoice-biller-refused = The biller has refused it.
recorded-invoice-biller-silent = The biller has not answered.
recorded-invoice-payment-coming = A payment is on its way.
recorded-invoice-payment-missed = The nodes may have missed a payment on the chain.
recorded-invoice-statement-missing = The bank statement of { $day } is not in.
recorded-invoice-member-objects = The member objects.
recorded-recovery-declined = The operator has declined it.
recorded-invoice-waived = Waived by { $member_id }.
recorded-invoice-time-given = Time until { $day } was given by { $member_id }.
recorded-invoice-membership-ends = The membership ends before.
recorded-invoice-sats-came = { $sats } sats have come.
recorded-invoice-money-came = Money has come to the club.
recorded-invoice-payment-gone = A payment is gone from the chain.
recorded-invoice-payment-back = A payment has gone back.
recorded-invoice-debited = It is collected by direct debit.
recorded-invoice-debit-cancelled = The direct debit was cancelled.
recorded-invoice-booked-by-mistake = It was booked by mistake.
recorded-invoice-membership-ended = The membership has ended.
recorded-invoice-no-price = There is no fresh price of a bitcoin in { $currency }.
recorded-invoice-too-much = An invoice is for one bitcoin at most.
recorded-invoice-unwatched = The nodes do not see bitcoin's blocks yet, so they would miss a payment.
recorded-invoice-no-wallet = This federation has no bitcoin wallet.
recorded-invoice-no-address = The descriptor has no more addresses.
recorded-invoice-imported = It has come from another federation.

## A member's copy of their data

data-section-dues = Invoices
