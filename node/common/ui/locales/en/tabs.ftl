claim-purchase = Purchase
claim-claim-code = Claim code
claim-both-are-on-page = Both are on the page of the purchase that did not come out.
claim-redeem = Redeem
claim-this-is-no-claim = This is no claim code. Was it cut off?
tab-are-on-their-way = { $sats } are on their way. They count once the bitcoin network has confirmed them.
tab-whole-statement = Whole statement
tab-my-tab = My tab
tab-of-this-is-still = { $sats } of this is still with an operator. You can spend it, but a refund in bitcoin may have to wait.
tab-you-owe-for-payment = You owe { $sats } for a payment that vanished. Until it is paid, you cannot buy on the tab.
tab-buy-on-tab = Buy on the tab
tab-top-up-on-chain = Top up on-chain
tab-your-address-as-qr = Your address as a QR code for a wallet
tab-payment-to-this-address = A payment to this address is added to your tab once it has enough confirmations.
tab-give-some-to-member = Give some to a member
tab-ask-staff-for-cash = Ask staff for cash
tab-ask = Ask
tab-their-member-id = Their member id
top-up-top-up-at-once = Top up at once, by Lightning
top-up-how-many-sats-up = How many sats, up to { $most }
top-up-show-invoice = Show the invoice
top-up-onto-your-tab-time = { $sats } onto your tab. Time left: { $minutes } min.
top-up-topped-up = Topped up
top-up-have-arrived = { $sats } have arrived.
top-up-invoice-is-no-longer = The invoice is no longer valid
top-up-if-your-wallet-has = { $why } If your wallet has paid it all the same, keep its proof of payment and ask an operator.
top-up-one-moment = One moment
top-up-your-top-up-of = Your top-up of { $sats } is being prepared.
top-up-my-lightning-address = My Lightning address
top-up-address-explained = Whatever anybody pays to this address tops up your tab. Save it in your wallet to use it again.
top-up-address-offered = With a Lightning address you can top up from any wallet without opening this page. Anybody can then find out that there is a member “{ $id }” here.
top-up-address-needs-domain = This server cannot offer Lightning addresses, because it has no public domain with a certificate. The person who runs it can set that up.
top-up-switch-address-on = Switch my address on
top-up-switch-address-off = Switch my address off
# The button that transfers sats to another member.
tab-give-sats = Give
tab-statement-from-partner = from { $partner }

## Actions

action-refund-request = Ask for a refund in bitcoin
    .done = Set { $sats } aside for the refund. The copayers will pay it.
action-refund-withdraw = Withdraw a refund
    .done = Withdrew the refund.
action-tab-cash = Record cash
    .done =
        { $paid_out ->
            [true] Recorded { $sats } paid out to { $member_id }.
           *[false] Recorded { $sats } paid in by { $member_id }.
        }
action-tab-limit = Set a credit limit
    .done = Set the credit limit of { $member_id } to { $credit_limit_sats }.
action-tab-request-cash = Ask for cash
    .done = Asked { $from_member_id } for { $sats } in cash.
action-tab-top-up = Top up
    .done = Your address for topping up is ready.
action-tab-transfer = Give money to a member
    .done = Gave { $sats } to { $to_member_id }.

## Error messages

refusal-tab-balance = There is not enough in the bitcoin tab for this. Top it up first, or choose a smaller amount.

## Recorded: entries on a member's tab

recorded-entry-top-up = top-up
recorded-entry-cash-in = cash paid in: { $note }
recorded-entry-cash-out = cash paid out: { $note }
recorded-entry-transfer = transfer from { $from_id } to { $to_id }: { $note }
recorded-entry-settlement = settlement from { $from_id } to { $to_id }
recorded-entry-reward = reward for a chore
recorded-entry-into-budget = into the budget
recorded-entry-out-of-budget = out of the budget
recorded-entry-into-account = into the site account
recorded-entry-dues = dues
recorded-entry-dues-paid = dues paid
recorded-entry-dues-paid-to-club = dues paid to the club
recorded-entry-dues-unpaid = dues unpaid
recorded-entry-dues-waived = dues waived
recorded-entry-for-dues = for dues
recorded-entry-not-for-dues = not needed for dues
recorded-entry-hosting = hosting
recorded-entry-refund = set aside for a refund
recorded-entry-refund-withdrawn = refund withdrawn
recorded-entry-held = held on the tab
recorded-entry-credit = credit
recorded-entry-surplus = surplus
recorded-entry-underpaid = underpaid
recorded-entry-claim = claim redeemed
recorded-entry-gone = gone from the chain
recorded-entry-taken-back = taken back because a payment vanished
recorded-entry-waits = set aside until it is final
recorded-entry-final = final now
recorded-entry-made-good = a vanished payment was made good
recorded-entry-back = back in the chain
recorded-entry-moved = moved in the chain
recorded-entry-shares = shares of who has none any more
recorded-entry-lightning-settled = Lightning settled
recorded-entry-debt-settled = debt settled
recorded-entry-taken-along = taken along to { $id }
recorded-entry-back-home = back home to { $id }
recorded-entry-statements = paid for statements

## A member's copy of their data

data-section-invoice-addressees = Addresses on invoices
data-section-journal = Entries in the books
data-section-tab = Prepaid balance
