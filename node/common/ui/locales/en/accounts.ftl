menu-balances = Balances
account-empty-bottles-of =
    { $count ->
        [one] Empty bottle of { $name }
       *[other] { $count } empty bottles of { $name }
    }
account-paid-in-in-cash = Paid in, in cash
account-paid-out-in-cash = Cash paid out or taken back
account-paid-in-by-bank = Paid in by bank transfer
account-paid-back-by-bank = Paid back by bank transfer
account-paid-in-with = Paid in with { $sats }
account-opening-balance = Opening balance
account-correction = Correction: { $reason }
account-with-deposit = { $goods }, with deposit
account-refund = Refund: { $goods }
account-share-of-sales = Share of sales
accounts-members-can-have-balance = Members can have a balance in your own currency. They top it up in cash or by bank transfer, and pay from it at the fridge, at machines and for dues.
accounts-statement = Statement
accounts-below-zero = Below zero
accounts-members-have = Members have
accounts-site-owes-them-this = The site owes them this.
accounts-members-owe = Members owe
accounts-bought-on-credit = Bought on credit
accounts-cash-taken-in = Cash taken in
accounts-see-books = See the books
accounts-to-blocked-fobs-or = To blocked fobs, or beyond the allowance
accounts-shares-of-sales-that = Shares of sales that the site owes
accounts-limits = Limits
accounts-limits-of-balances = Limits of balances
accounts-switch-on-balances = Switch on balances
accounts-name-currency-such-as = Name the currency, such as EUR.
accounts-credit-limit = Credit limit: { $amount }
accounts-this-site-keeps-no = This site keeps no balances.
accounts-nothing-has-been-booked = Nothing has been booked yet.
accounts-find-entry = Find an entry
accounts-all-balances = All balances
accounts-statement-for = Statement for { $name }
accounts-where-or-by-whom = Where or by whom
accounts-goes-back-to-balance = { $amount } goes back to the balance, and the goods count as in stock again.
accounts-undo-this-purchase = Undo this purchase
accounts-offline = { $machine }, offline
my-balance-you-can-go-down = You can go down to { $amount }.
my-balance-my-balance-at = My balance at { $site }
my-balance-buy-something = Buy something
my-balance-top-up-and-statement = Top up and statement
my-balance-my-balance = My balance
my-balance-top-up = Top up
my-balance-earlier-entries = Earlier entries
my-balance-put-money-into-cash = Put the money into the cash box, and enter the amount here.
my-balance-i-have-paid-this = I have paid this in
my-balance-give-cash-to-treasurer = Give cash to the treasurer or the staff, who add it to your balance.
my-balance-bank-transfer-counts-when = A bank transfer counts when the treasurer has booked the bank statement. Use this reference, which differs from the one for dues.
my-balance-reference = Reference
my-balance-with-bitcoin-from-my = With bitcoin from my tab
my-balance-costs-about-it-cannot = { $amount } costs about { $sats }. It cannot be changed back into bitcoin.
my-balance-amount-in = Amount in { $currency }
my-balance-show-price = Show the price
receipt-issued-by = Issued by
receipt-receipt-number = Receipt number
receipt-you-have-no-such = You have no such receipt.
receipt-change-of-balance = Change of the balance
receipt-balance-afterwards = Balance afterwards
receipt-amount-paid = Amount paid
receipt-dues-for = Dues for { $period }

## Actions

action-account-terms = Set the limits of balances
    .done = The balances' limits are saved.

## Emails

mail-kind-low-balance = Low balance
email-kind-low-balance =
    .subject = your balance is low
