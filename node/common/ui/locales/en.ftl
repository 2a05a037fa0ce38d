# The English text of the admin pages and of the answers to actions, in Fluent syntax.
#
# Labels and help texts of fields are in the .proto files. A translation replaces them with messages
# such as `field-SlotSet-capacity`, with the attribute `.help`.

## The language's own name, and its formats. A date can use $day, $dd, $month, $mm and $year.

language-name = English
date-day = { $day } { $month } { $year }
date-month = { $month } { $year }
date-time = { $day }, { $time }
date-relative = { $days }, { $time } UTC
date-today = today
date-tomorrow = tomorrow
date-yesterday = yesterday
date-in-days = in { $count } days
date-days-ago = { $count } days ago
month-1 = Jan
month-2 = Feb
month-3 = Mar
month-4 = Apr
month-5 = May
month-6 = Jun
month-7 = Jul
month-8 = Aug
month-9 = Sep
month-10 = Oct
month-11 = Nov
month-12 = Dec
number-decimal-mark = { "." }
number-thousands-mark = ,
number-with-symbol = { $symbol }{ $number }
number-with-code = { $code }{ "\u00A0" }{ $number }
number-sats = { $number }{ "\u00A0" }sats

## Actions: the title of each, and what is said afterwards. The variables are the action's fields.

action-done = Done.
action-pending-offer = This needs the member's consent. They have been asked, and it takes effect when they accept.
action-pending-decision = This needs a decision. The other operators have been asked, and it takes effect when they approve.
action-addon-remove = Remove the add-on
    .done = Removed the add-on { $id }.
action-addon-set = Set up an add-on
    .done = Saved the add-on { $id }.
action-asset-lend = Lend equipment
    .done = Recorded who has { $asset_id }.
action-asset-move = Move equipment
    .done = Recorded where { $asset_id } is.
action-asset-reserve = Reserve equipment
    .done = Updated the reservations of { $asset_id }.
action-asset-set = Save equipment
    .done = Saved { $name }.
action-budget-move = Move money into or out of a budget
    .done = Moved { $sats } between your balance and the budget of { $site_id }.
action-cash-count = Count the cash
    .done = Recorded the cash in { $machine_id }.
action-chains-close = Close a side chain
    .done = Closed the side chain { $name }.
action-chains-create = Create a side chain
    .done = Created the side chain { $name }.
action-claim-redeem = Redeem a claim code
    .done = The money is on your balance now.
action-club-set = Save the club's settings
    .done = Saved the settings of { $club_site_id }.
action-contract-decline = Decline a contract
    .done = Declined the contract.
action-contract-notice = Give notice of a contract
    .done = Gave notice of the contract.
action-contract-propose = Propose a contract
    .done = Proposed the contract “{ $terms_title }”.
action-contract-sign = Sign a contract
    .done = Signed the contract.
action-debt-settle = Pay what you owe
    .done = Paid { $sats } of what you owe.
action-decision-approve = Approve
    .done = You have approved the proposal.
action-decision-propose = Propose
    .done = Proposed it. It takes effect when more than half of the operators approve, counting you.
action-decision-withdraw = Withdraw
    .done = Withdrew it.
action-door-open = Open a door
    .done = Opened { $machine_id }.
action-door-set = Change the door
    .done = Saved the door { $name }.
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
action-federation-pause = Pause
    .done = Paused it. More than half of the operators can resume it.
action-file-put = Upload a file
    .done = Saved the file { $name }.
action-file-remove = Remove a file
    .done = Removed the file { $name }.
action-fob-add = Give out a fob
    .done = Gave the fob to { $member_id }.
action-account-terms = Set the limits of balances
    .done = The balances' limits are saved.
action-account-deposit = Pay in or out
    .done = The payment is booked.
action-account-correct = Correct the balance
    .done = The correction is booked.
action-account-open = Enter an opening balance
    .done = The opening balance is booked.
action-account-limit = Change the credit limit
    .done = The credit limit is saved.
action-account-convert = Top up with bitcoin
    .done = Your balance is topped up.
action-account-pay-dues = Pay dues from the balance
    .done = The dues are paid from the balance.
action-account-pay-share = Record a paid share
    .done = The share is booked as paid.
action-sale-take = Pay for goods from a fridge
    .done = It is booked to your balance.
action-sale-undo = Undo a purchase
    .done = The purchase is undone, and the money is back on the balance.
action-barcode-dismiss = Dismiss a barcode
    .done = The barcode is dismissed.
action-product-packaging = Set barcodes and deposit
    .done = The barcodes and the deposit are saved.
action-fob-allow = Use a fob at another site
    .done = The fob now works at that site too.
action-fob-rekey = Move fobs to a new fob key
    .done = Moved the fobs of { $site_id } to the new key.
action-fob-revoke = Block a fob
    .done = Blocked the fob.
action-fob-set = Set a fob's limits
    .done = Saved the fob's limits.
action-invitation-accept = Accept an invitation
    .done = Accepted the invitation.
action-invitation-cancel = Cancel an invitation
    .done = Cancelled the invitation.
action-invitation-make = Create an invitation
    .done = Created the invitation.
action-key-add = Add a key
    .done = Added the key.
action-key-revoke = Revoke a key
    .done = Revoked the key.
action-lightning-dismiss = Dismiss an unpaid sale
    .done = Took the sale off the to-do list.
action-lightning-prove = Prove a Lightning payment
    .done = The payment counts now.
action-lightning-settle = Pay what you owe for Lightning
    .done = Paid { $sats } of what you owe for Lightning.
action-lightning-top-up = Top up by Lightning
    .done = Asked for a Lightning invoice of { $sats }.
action-list-leave = Leave or remove a list
    .done =
        { $remove ->
            [true] Removed the list.
           *[false] You have left the list.
        }
action-list-set = Save a list
    .done = Saved the list “{ $name }”.
action-machine-reset = Reset the machine
    .done = Reset { $machine_id }.
action-machine-set = Save a machine
    .done = Saved the machine { $machine_id }.
action-mail-bounce = Report an email that came back
    .done = No more email goes to that address until it is changed.
action-mail-choose = Choose which email to get
    .done =
        { $only_essential ->
            [true] Only essential email is sent to { $member_id } from now on.
           *[false] All email is sent to { $member_id } from now on.
        }
action-mail-news = Send news
    .done = The news “{ $subject }” is on its way.
action-mail-template = Change the wording of an email
    .done = Saved the wording.
action-member-leave = Leave the federation
    .done = You have left the federation.
action-member-set = Save a member
    .done = Saved the member { $member_id }.
action-member-suspend = Suspend a member
    .done =
        { $lift ->
            [true] Lifted the suspension of { $member_id }.
           *[false] Suspended { $member_id }.
        }
action-membership-apply = Apply for membership
    .done = You have applied to { $site_id }.
action-membership-end = End a membership
    .done = Updated the membership of { $member_id }.
action-membership-set = Save a membership
    .done = Saved the membership of { $member_id }.
action-message-edit = Change a message
    .done =
        { $remove ->
            [true] Removed the message.
           *[false] Changed the message.
        }
action-message-post = Post a message
    .done = Posted the message.
action-node-propose = Propose a change to the nodes
    .done = Proposed the change. The nodes have to approve it.
action-node-withdraw = Withdraw a change to the nodes
    .done = Withdrew it.
action-offer-accept = Accept an offer
    .done = Accepted the offer.
action-offer-decline = Decline an offer
    .done = The offer is closed.
action-partner-ask = Ask a partner for its figures
    .done = Asked { $partner_id } for its figures.
action-partner-end = End the contract
    .done = Ended the contract with { $partner_id }.
action-partner-open = Open a site to a partner
    .done =
        { $close ->
            [true] Closed { $site_id } to the members of { $partner_id }.
           *[false] Opened { $site_id } to the members of { $partner_id }.
        }
action-partner-pay = Propose the payout
    .done = Proposed the payout to { $partner_id }.
action-partner-settle = Make a statement now
    .done = Made a statement for { $partner_id }.
action-payout-allow = Allow an address
    .done =
        { $remove ->
            [true] Took the address off the list.
           *[false] Put the address on the list.
        }
action-payout-approve = Approve
    .done = You have approved the payout.
action-payout-bump = Raise the fee
    .done = Raised the fee. The payout has to be signed again.
action-payout-cancel = Cancel the payout
    .done = Cancelled the payout.
action-payout-lift = Speed it up
    .done = Created a second transaction that pays for both. It has to be signed.
action-payout-propose = Propose a payout
    .done = Proposed the payout. The copayers have to approve and sign it.
action-payout-reject = Reject
    .done = You have rejected the payout.
action-payout-sign = Hand in signatures
    .done = Added the signatures to the payout.
action-person-erase = Erase personal data
    .done = Erased the personal data.
action-person-set = Save personal details
    .done = Saved the details of { $member_id }.
action-presence-set = Show or hide that you are online
    .done =
        { $hidden ->
            [true] Others no longer see when you are online.
           *[false] Others now see when you are online.
        }
action-prices-set = Save a price list
    .done =
        { $list_removed ->
            [true] Removed the price list { $list_id }.
           *[false] Saved the price list { $list_id }.
        }
action-product-set = Save a product
    .done = Saved the product { $product_name }.
action-program-switch = Switch a pricing script
    .done = Switched the script { $id }.
action-promise-edit = Change a task
    .done = Changed the task.
action-promise-make = Add a task
    .done = Added the task “{ $fields_title }”.
action-promise-step = Update a task
    .done = Updated the task.
action-refund-request = Ask for a refund in bitcoin
    .done = Set { $sats } aside for the refund. The copayers will pay it.
action-refund-withdraw = Withdraw a refund
    .done = Withdrew the refund.
action-release-publish = Publish a release
    .done = Published version { $version } of { $addon_id }.
action-release-undo = Roll back a release
    .done = Rolled back release { $number } of { $addon_id }.
action-route-set = Save a restocking route
    .done = Saved the route { $id }.
action-site-grant = Change roles
    .done = Saved the roles of { $member_id }.
action-site-leave = Leave a site
    .done = You have left { $site_id }.
action-site-remove = Remove the site
    .done = Removed the site { $site_id }.
action-site-set = Save a site
    .done = Saved the site { $site_name }.
action-slot-restock = Refill a slot
    .done = Updated the stock in slot { $slot } of { $machine_id }.
action-slot-set = Put a product in a slot
    .done = Slot { $slot } of { $machine_id } now sells { $product_id }.
action-slot-visit = Count and fill a slot
    .done = Updated the stock in slot { $slot } of { $machine_id }.
action-stock-receive = Receive goods
    .done = Put the goods into slot { $slot } of { $machine_id }.
action-stock-send = Send goods to another site
    .done = The goods are on their way to { $to_site_id }.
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
action-token-revoke = Revoke a token or session
    .done = It can no longer be used.
action-vend-cancel = Cancel a purchase
    .done = Cancelled the purchase.
action-vend-quote = Buy
    .done = Placed the order.
action-vend-resolve = Say whether a product came out
    .done = Settled the sale.
action-visit-begin = Become a guest of a partner
    .done = You are a guest at { $partner_id }.
action-visit-end = End a visit
    .done = Your visit to { $partner_id } has ended.
action-webhook-set = Add a webhook
    .done = Saved the webhook { $id }.
action-webhook-switch = Pause or resume a webhook
    .done = Updated the webhook { $id }.

## Values that are chosen from a list

choice-member = Member
choice-guest = Guest
choice-restocker = Restocker
choice-staff = Staff
choice-treasurer = Treasurer
choice-operator = Operator
choice-copayer = Copayer
choice-auditor = Auditor
choice-members = Members
choice-everybody = Everybody
choice-sales = Sales
choice-payouts = Payouts
choice-signins = Sign-ins

## The status of a membership

status-applied = Applied
status-pending-payment = First payment open
status-active = Active
status-grace = Late
status-overdue = Overdue
status-locked = Locked
status-suspended = Suspended
status-banned = Banned
status-left = Left
status-unspecified = No plan

## The state of a payout

payout-state-proposed = Needs approval
payout-state-approved = Needs signatures
payout-state-signing = Needs signatures
payout-state-ready = Signed
payout-state-broadcast = Sent
payout-state-confirmed = Confirmed
payout-state-rejected = Rejected
payout-state-expired = Expired
payout-state-cancelled = Cancelled
payout-state-invalidated = Invalid

## Kinds of email

mail-kind-invoice = Invoice
mail-kind-reminder = Reminder
mail-kind-warning = Warning before a lock
mail-kind-locked = Notice of a lock
mail-kind-receipt = Receipt
mail-kind-reopened = Returned payment

## What a column of an imported file holds

column-id = Member id
column-number = Member number
column-name = Name
column-first-name = First name
column-middle-name = Middle name
column-last-name = Last name
column-mail = Email address
column-phone = Phone
column-address = Address
column-street = Street
column-house-number = House number
column-postcode = Postcode
column-town = Town
column-region = Region
column-country = Country
column-iban = IBAN
column-fob = Fob number
column-notes = Notes
column-plan = Plan
column-payer = Paid by
column-groups = Groups
column-reduction-percent = Reduction in percent
column-born-on = Date of birth
column-joined-on = Member since
column-left-on = Left on
column-standing = Status
column-booked-on = Booking date
column-amount = Amount
column-credit = Amount received
column-debit = Amount paid
column-currency = Currency
column-text = Reference
column-payee = Paid to
column-balance = Balance
column-kind = Type of transaction
column-status = Status
column-direction = Debit or credit

## Reports, and their columns

report-income = Income
report-members = Members
report-balances = Balances
report-aging = Unpaid dues by age
report-groups = Groups
report-stock = Stock
report-cash = Cash in machines
report-chores = Chores
report-books = The site's books
report-settlement = Settlement between operators
report-column-came = Joined
report-column-went = Left
report-column-pending-payment = First payment open
report-column-grace = Late
report-column-sales = Sales
report-column-dues-in-bitcoin = Dues paid in bitcoin
report-column-dues-at-the-bank = Dues paid to the club
report-column-dues-billed = Dues billed
report-column-shares = Shares
report-column-owed-by-sites = Shares owed by sites
books-asset-cash = Cash
books-asset-bank = Bank
books-asset-bitcoin = Bitcoin received for balances
books-asset-dues = Open dues
books-liability-member = Members' balances, less what they owe
books-liability-deposits = Bottle deposits
books-liability-dues = Dues paid in advance
books-liability-share = Shares owed
books-liability-held = Purchases in progress
books-equity-opening = Opening balances
books-income-sales = Sales
books-income-dues = Dues
books-expense-shares = Shares of sales
books-expense-corrections = Corrections
books-expense-offline-losses = Lost on offline sales

## Words and sentences that several pages use

common-add-member-by-their-code = Add a member by their code
common-add-ons = Add-ons
common-add-to-group = Add to a group
common-added-name = Added { $name }.
common-all = All
common-all-members = All members
common-amount = Amount
common-approve = Approve
common-back = Back
common-balance = Balance
common-cancel = Cancel
common-change = Change
common-change-holds-from-next-invoice = A change holds from the next invoice on.
common-change-plan = Change plan
common-change-roles = Change roles
common-choose-file-first = Choose a file first.
common-continue = Continue
common-count-and-fill = Count and fill
common-details = Details
common-device = Device
common-due = Due
common-email-to-this-address-has = Email to this address has come back. Check the address, and save it again.
common-export = Export
common-fill = Fill
common-for = For
common-give-out-fob = Give out a fob
common-go-to-plans = Go to the plans
common-history = History
common-id-at-site = { $id } at { $site }
common-import-members = Import members
common-in-stock = In stock
common-invite-to-sign-in = Invite to sign in
common-locked = Locked
common-log = Log
common-member = Member
common-member-since = Member since
common-more-actions = More actions
common-name = Name
common-none = None
common-not-imported = Not imported
common-nothing-needs-you-now = Nothing needs you now.
common-offline = Offline
common-online = Online
common-open = Open
common-overdue = Overdue
common-pair-machine-or-door = Pair a machine or door
common-partners = Partners
common-people-and-roles = People and roles
common-period = Period
common-pick-list = Pick list
common-plan = Plan
common-price = Price
common-price-lists = Price lists
common-pricing-scripts = Pricing scripts
common-product = Product
common-propose = Propose
common-redeem-claim-code = Redeem a claim code
common-remove = Remove
common-remove-name-question = Remove { $name }?
common-role = Role
common-roles = Roles
common-roles-of-name = Roles of { $name }
common-save = Save
common-search = Search
common-servers = Servers
common-settings = Settings
common-show = Show
common-show-count-more = Show { $count } more
common-sign-in = Sign in
common-site = Site
common-skip = Skip
common-slot = Slot
common-slots = Slots
common-status = Status
common-switch-off = Switch off
common-take-back = Take back
common-time = Time
common-up-of-all = { $up } of { $all }
common-webhooks = Webhooks
common-what-happened = What happened
common-who = Who
common-your-club-has-no-plans = Your club has no plans yet. A plan says what membership costs.

## Pairing

pairing-this-machine-has-no = This machine has no motors, so it will be a fridge.
pairing-no-machine-shows-this = No machine shows this code. Check that its agent runs, and that it pairs with { $url }.
pairing-such-as-front-door = Such as Front door, or Drinks machine.
pairing-or-it-replaces-computer = Or it replaces the computer of
pairing-this-is-door-once = This is a door. Once it is paired, it opens for the members of { $site }.
pairing-this-is-vending-machine = This is a vending machine with the slots { $slots }.
pairing-pair = Pair
pairing-new-agent-shows-code = A new agent shows a code of twelve characters on its screen or terminal. Its settings need only this line about the federation:
pairing-pairing-code-label = Pairing code
pairing-give-it-name = Give it a name.
pairing-create-your-club-first = Create your club first. Every machine belongs to one.
pairing-agent-has-sent-key = The agent has sent a key that cannot be used.
pairing-paired-it-will-be = Paired { $name }. It will be online in a moment.
pairing-this-node-has-no = This node has no passwords, so signing in needs a browser with scripts.
pairing-if-you-have-lost = If you have lost all your devices, tell the code to an operator of your club instead.
pairing-pairing-code = Pairing code: { $code }
pairing-open-desk-machines-choose = Open { $url }/desk/machines, choose “Pair a machine or door”, and enter this code.
pairing-paired-as = Paired as { $id }.
pairing-cannot-pair-with-yet = Cannot pair with { $url } yet ({ $error }). Trying again.
pairing-pair-this-machine = Pair this machine
pairing-enter-this-code-on = Enter this code on the admin pages, under Machines.

## Door

door-opened = Opened
door-unknown-fob = An unknown fob
door-closed-fob-is-blocked = Closed: the fob is blocked
door-closed-door-is-for = Closed: the door is for other roles
door-closed-dues-are-unpaid = Closed: dues are unpaid
door-closed-membership-is-suspended = Closed: the membership is suspended or over
door-closed-fob-is-from = Closed: the fob is from another site, and not confirmed
door-closed-door-is-switched = Closed: the door is switched off
door-closed-fob-was-not = Closed: the fob was not on the list yet
door-closed-list-was-too = Closed: the list was too old
door-closed-door-had-no = Closed: the door had no list
door-closed-door-did-not = Closed: the door did not know the time
door-forced-open = Forced open
door-held-open = Held open
door-without-network = { $what } (without a network)
door-opened-by-phone = Opened by phone

## Report

report-each-amount-is-in = Each amount is in the currency in which it was paid or is owed.
report-total = Total
report-reports-numbers = The report's numbers
report-this-shows-rows-export = This shows { $shown } rows. The export has all { $count }.

## Field

field-is-not-whole-number = “{ $text }” is not a whole number.
field-write-pairs-of-characters = Write pairs of the characters 0-9 and a-f. Was it cut off?
field-this-is-not-json = This is not JSON: { $error }.

## To do

to-do-somebody-scanned-unknown-barcode = Somebody scanned an unknown barcode at { $name }
to-do-say-which-product-is = Say which product { $barcode } is.
to-do-is-overdue-but-not = { $name } is overdue, but not locked out yet
to-do-objects-to-invoice = { $name } objects to an invoice
to-do-has-applied-for-membership = { $name } has applied for membership
to-do-product-came-out-unpaid = A product came out unpaid
to-do-did-it-come-out = Did it come out of { $machine }, slot { $slot }?
to-do-sale-for-waits-until = A sale for { $price } waits until somebody has looked into the machine. { $reason }
to-do-machines-agent-has-no = The machine's agent has no motor for any slot.
to-do-machines-agent-has-motors = The machine's agent has motors for { $slots } only. Use one of these slots, or ask whoever wired the machine to add { $slot } to its settings (agent.toml) and restart it.
to-do-is-offline = { $name } is offline
to-do-is-not-selling = { $name } is not selling
to-do-slot-of-cannot-sell = Slot { $slot } of { $name } cannot sell
to-do-units-are-past-best =
    { $count ->
        [one] { $product }: 1 unit is past the best-before date
       *[other] { $product }: { $count } units are past the best-before date
    }
to-do-is-sold-out = { $product } is sold out
to-do-is-nearly-sold-out = { $product } is nearly sold out
to-do-slot-of-left = { $machine }, slot { $slot }: { $left } of { $capacity } left.
to-do-contract-waits-for-your = The contract “{ $title }” waits for your signature
to-do-payout-of-needs-approval = A payout of { $amount } needs approval
to-do-payout-of-needs-signatures = A payout of { $amount } needs signatures
to-do-payout-of-needs-nothing = A payout of { $amount } needs nothing any more
to-do-proposed-by = Proposed by { $name }.
to-do-proposed-by-for = Proposed by { $name } for “{ $purpose }”.
to-do-it-waits-for = It waits for { $what }.
to-do-proposes-decision = { $name } proposes a decision
to-do-all-are-paused = All { $part } are paused
to-do-asks-for-your-consent = { $name } asks for your consent
to-do-answer = Answer
to-do-partner = Partner { $id }: { $need }
to-do-pricing-script-fails = The pricing script { $id } of { $site } fails
to-do-add-on-is-not = The add-on { $id } of { $site } is not running
to-do-node-had-another-result = The node { $node } had another result than the others
to-do-review = Review
to-do-webhook-has-stopped = The webhook { $id } has stopped
to-do-last-bank-statement-ends = The last bank statement ends on { $day }
to-do-nobody-is-locked-out = Nobody is locked out until a newer one is in.
to-do-upload = Upload

## Listing

listing-nothing-matches = Nothing matches.
listing-show-all = Show all
listing-of = { $first }–{ $last } of { $total }
listing-previous = Previous
listing-next = Next
listing-filters = Filters

## Menu

menu-balances = Balances
menu-members = Members
menu-email = Email
menu-dues = Dues
menu-bank = Bank
menu-bitcoin = Bitcoin
menu-reports = Reports
menu-products = Products
menu-machines = Machines
menu-doors = Doors
menu-fobs = Fobs
menu-federation = Federation
menu-overview = Overview
menu-people = People
menu-money = Money
menu-shop = Shop
menu-access = Access
menu-more = More
menu-switch-site = Switch site
menu-menu = Menu
menu-admin-pages = Admin pages
menu-my-page = My page

## Admin

admin-these-pages-are-for = These pages are for the people who run a club, such as its operators, treasurer and staff. You have no such role now, or this browser or password is not allowed to use it.
admin-this-site-takes-no = This site takes no dues yet. Its operator can change that under Settings.
admin-your-role-at-does = Your role at { $site } does not allow this.

## Overview

overview-members-need-balance-to = Members need a balance to buy from your machines.
overview-includes-at-todays-rate = Includes { $sats } at today's rate
overview-you-are-operator-of = You are an operator of the federation, but have no role at { $sites }. A site's own operator can give you one. You can also create a club of your own.
overview-explorer = Explorer
overview-no-decision-is-open = No decision is open.
overview-who-answers-for-federation = Who answers for the federation
overview-this-one = This one
overview-has-signed-two-histories = Has signed two histories
overview-find-member = Find a member
overview-needs-you = Needs you
overview-welcome-begin-by-creating = Welcome. Begin by creating your club. Then you can add plans, members, products and doors.
overview-your-club-has-no-members = Your club has no members yet.
overview-members =
    { $count ->
        [one] 1 member
       *[other] { $count } members
    }
overview-joined-this-month = { $count } joined this month
overview-dues-paid-this-month = Dues paid this month
overview-billed = { $amount } billed
overview-sales-this-month = Sales this month
overview-sales = Sales
overview-income = Income

## Admin fobs

admin-fobs-new-fob = A new fob
admin-fobs-blocked-fob-of = The blocked fob of { $name }
admin-fobs-fob = Fob { $id }
admin-fobs-blocked = Blocked
admin-fobs-works = Works
admin-fobs-fob-stops-opening-doors = The fob “{ $fob }” stops opening doors and paying. A door that is offline learns of it when it is back. If the fob turns up, an operator can give it out again.
admin-fobs-block = Block
admin-fobs-block-fob-of = Block the fob of { $owner }?
admin-fobs-fob-label = Fob
admin-fobs-given-out = Given out
admin-fobs-last-used = Last used
admin-fobs-no-fob-has-been = No fob has been given out yet.
admin-fobs-name-or-fob = Name or fob
admin-fobs-number-on-fob = Number on the fob
admin-fobs-look-again = Look again
admin-fobs-enter-number = Enter a number
admin-fobs-give = Give
admin-fobs-hold-new-fob-to = Hold the new fob to a reader, and then choose “Look again”. It appears here.
admin-fobs-go-on-only-if = Go on only if you held it to the reader yourself, at { $time }.
admin-fobs-give-it-to-member = Give it to a member
admin-fobs-this-node-does-not = This node does not have the site's fob key.

## Bank

bank-for-their-balance-not = For their balance, not for dues
bank-what-you-skip-is = What you skip is not kept. It comes up again when you upload this statement again.
bank-use-this-if-you = Use this if you have recorded the payments by hand, or if the rest of a statement is not dues.
bank-no-statement-has-been = No statement has been booked completely yet.
bank-all-payments-up-to = All payments up to { $until } are booked.
bank-invoices-do-not-name = Invoices do not name a bank account yet. The club's operator can add one under Settings.
bank-nobody-is-locked-out = Members are locked out for unpaid dues only when the statements are up to date. If you have left transfers undecided, upload that statement again to finish it.
bank-download-statement-from-your = Download the statement from your online banking, as CSV or CAMT. You will see how each transfer is matched before anything is booked. No transfer is booked twice, so statements may overlap.
bank-bank-statement = Bank statement
bank-upload-statement = Upload a statement
bank-booked-so-far = Booked so far
bank-this-row-cannot-be = This row cannot be read: { $fault }
bank-book-payments = Book the payments
bank-nothing-is-booked-yet = { $file } · nothing is booked yet
bank-check-this-statement = Check this statement
bank-decide-later = Skip for now
bank-not-dues = Not dues
bank-from-and-reference = From, and reference
bank-date = Date
bank-book-transfer-from-for = Book the transfer from { $name } for
bank-why-it-is-unclear = Why it is unclear
bank-book-for = Book for
bank-what-it-pays = What it pays
bank-need-decision = Need a decision: { $count }
bank-matched = Matched: { $count }
bank-no-new-transfer-matches = No new transfer matches a member.
bank-booked-before = Booked before: { $count }
bank-outgoing-transfers-are-left =
    { $count ->
        [one] 1 outgoing transfer is left out.
       *[other] { $count } outgoing transfers are left out.
    }
bank-it-may-be-from = { $why }. It may be from { $name }.
bank-some-rows-are-still = Some rows are still undecided or unreadable, so the statement is not complete. Upload it again to finish.
bank-booking-payments = Booking payments
bank-booked-payments =
    { $count ->
        [one] Booked 1 payment.
       *[other] Booked { $count } payments.
    }

## Doors

doors-door = Door
doors-today = Today
doors-yesterday = Yesterday
doors-day = Day
doors-pair-door = Pair a door
doors-there-is-no-door = There is no door yet. Start the agent on the door's computer, and enter the code that it shows.
doors-access-log = Access log
doors-log-retention = It keeps the last 1,000 entries of each door, for { $days } days.
doors-nobody-has-come-yet = Nobody has come yet.
doors-name-or-door = Name or door
doors-who-may-enter = Who may enter
doors-nobody = Nobody
doors-opens-with = Opens with
doors-fob-or-phone = A fob or a phone
doors-fob = A fob
doors-without-network = Without a network
doors-it-stays-closed = It stays closed
doors-fobs-work-for-hours = Fobs work for { $offline_hours } hours

## Dues

dues-to = { $from } to { $to }
dues-each-month = a month
dues-each-year = a year
dues-each-period = for { $months } months
dues-paid-by = Paid by { $payer }
dues-less = { $reduction_percent }% less
dues-also-pays-for = also pays for { $family }
dues-collected-by-biller = collected by the biller
dues-email-to-could-not = An email ({ $kind }) to { $who } could not be sent by any data custodian.
dues-email-to-was-refused = An email ({ $kind }) to { $who } was refused by the server ({ $code }).
dues-node-keeps-nothing-it = Node { $name } keeps nothing: it needs an unsealed vault.
dues-node-has-not-destroyed = Node { $name } has not destroyed the keys to erased data yet.
dues-mail-waits-and-no = Mail waits, and no data custodian has a mail server.
dues-month = { $amount } a month
dues-year = { $amount } a year
dues-for-months = { $amount } for { $months } months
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

## Email

email-club-has-quiet-hours = The club has quiet hours now, so email goes out at { $hour }:00. You can change that under Settings.
email-you-have-sent-many = You have sent many test emails. Try again in an hour.
email-this-is-test-that = This is a test that { $name } has sent from { $club }.
email-emails-wait-to-be =
    { $count ->
        [one] 1 email waits to be sent.
       *[other] { $count } emails wait to be sent.
    }
email-group = The group { $group }
email-to = To
email-preview = Preview
email-write-news = Write news
email-check-news = Check the news
email-test-email-can-only = A test email can only go to your own address, or to that of a member.
email-test = Test: { $subject }
email-test-email-is-on = The test email is on its way to { $address }.
email-it-cannot-be-taken = It cannot be taken back once it is sent.
email-send-to-members =
    { $count ->
        [one] Send to 1 member
       *[other] Send to { $count } members
    }
email-members-have-no-working =
    { $count ->
        [one] 1 member has no working address, or only gets essential email.
       *[other] { $count } members have no working address, or only get essential email.
    }
email-address-for-test = Address for a test
email-send-test = Send a test
email-send-news-now = Send the news now?
email-send = Send
email-as-member-will-read = As a member will read it
email-these-are-filled-in = These are filled in: { $placeholders }. Empty both fields to get the standard wording back.
email-your-own-wording = Your own wording
email-standard-wording = Standard wording
email-automatic-emails = Automatic emails

## Fob key

fob-key-pair-reader-at-one = Pair a reader at one of your club's data custodians, which keep its fob key.
fob-key-this-sites-fobs-were = This site's fobs were given out with a fob key that this node does not have, so they would not work at the new reader. Pair it at the node where the first reader was paired, or have the key file put into this node's vault as { $path }.
fob-key-fob-key-in-this = The fob key in this node's vault is no key file.

## Import

import-balances-in-this-list = The balances in this list are not imported. Switch on balances under Settings, and then import the list again.
import-new-members-are-billed = New members are billed from the day in their row, and get their invoices by email. To bill from another day, open “How the columns were read”.
import-save-your-member-list = Save your member list from the spreadsheet as CSV. It needs a row of headers, such as name, email, plan and date of joining.
import-you-will-see-what = You will see what each row would do before anything is changed. Members who are here already are updated, not added twice.
import-member-list = Member list
import-fob-numbers-are-not = The fob numbers are not imported, because this node does not have the site's fob key. Pair a door first, and then import the list again.
import-new = New
import-changed = Changed
import-no-change = No change
import-result = Result
import-line = Line
import-import-members =
    { $count ->
        [one] Import 1 member
       *[other] Import { $count } members
    }
import-plan-for-rows-that = Plan for rows that name none
import-first-day-to-bill = First day to bill, if not the start of the next period
import-rows-cannot-be-imported =
    { $count ->
        [one] 1 row cannot be imported. You can import the others now, correct the file, and import it again.
       *[other] { $count } rows cannot be imported. You can import the others now, correct the file, and import it again.
    }
import-find-row = Find a row
import-nothing-is-imported-yet = { $file } · nothing is imported yet
import-check-this-list = Check this list
import-line-named = Line { $line }: { $name }
import-importing-members = Importing members
import-imported-members =
    { $count ->
        [one] Imported 1 member.
       *[other] Imported { $count } members.
    }

## Invite

invite-people =
    { $count ->
        [one] One person
       *[other] { $count } people
    }
invite-can-join-with-this = { $who } can join with this link as { $role }, until { $time }.
invite-invitation-as-qr-code = The invitation as a QR code
invite-create-link = Create the link
invite-invitation = Invitation
invite-members-have-never-signed =
    { $count ->
        [one] 1 member has never signed in. Each gets an email with a link of their own, which works for { $days } days.
       *[other] { $count } members have never signed in. Each gets an email with a link of their own, which works for { $days } days.
    }
invite-more-have-no-email =
    { $count ->
        [one] 1 more has no email address.
       *[other] { $count } more have no email address.
    }
invite-invite-all = Invite all
invite-invite-all-to-sign = Invite all to sign in?
invite-send-invitations = Send invitations
invite-nobody-can-be-invited = Nobody can be invited: they have all signed in, or have no email address.
invite-hello = Hello { $name },
invite-you-can-now-sign = you can now sign in at { $club }, to see your dues and your balance, buy from the machines and manage your key fobs. Open this link on your own phone or computer:
invite-link-works-once-for = The link works once, for { $days } days. Do not pass it on.
invite-your-invitation-to-sign = { $club }: your invitation to sign in
invite-sending-invitations = Sending invitations
invite-invitations-are-on-way =
    { $count ->
        [one] The invitation is on the way.
       *[other] { $count } invitations are on the way.
    }

## Access

access-they-have-no-fob = They have no fob.
access-do-this-only-in = Do this only in person, or when you are sure that it is { $name }. They open these pages on their new device, enter their member id, { $id }, and tell you the code. After the operators have approved and a day has passed, that device replaces all their keys.
access-code-on-new-device = Code on the new device
access-invite-by-email = Invite by email
access-show-invitation-link = Show an invitation link
access-lost-all-devices = Lost all devices
access-let-back-in = Let { $name } back in
access-they-sign-in-with =
    { $count ->
        [one] They sign in with 1 key.
       *[other] They sign in with { $count } keys.
    }
access-they-have-never-signed = They have never signed in.
access-member-id = Member id: { $id }
access-signing-in = Signing in
access-no-device-shows-this = No device shows this code for this member. A code works for 15 minutes.
access-proposed-it-new-device = Proposed it. The new device is let in one day after the operators have approved, unless the member objects.

## Membership

membership-paid-by = Paid by
membership-also-pays-for = Also pays for
membership-reduction = Reduction
membership-groups = Groups
membership-last-day = Last day
membership-payment-reference = Payment reference
membership-they-have-role-here = They have a role here, but no plan, so they get no invoices.
membership-membership = Membership
membership-accept-application = Accept the application
membership-accept = Accept { $name }?
membership-accept-label = Accept
membership-plan-of = Plan of { $name }
membership-start-membership = Start a membership
membership-start = Start
membership-they-can-apply-again = They can apply again.
membership-decline = Decline
membership-decline-application-of = Decline the application of { $name }?
membership-take-back-notice = Take back the notice
membership-membership-ends-with-present = The membership ends with the present period, or with the last one that is paid. Open invoices stay owed.
membership-end-membership = End membership
membership-end-membership-of = End the membership of { $name }?
membership-give-notice = Give notice
membership-lift-suspension = Lift the suspension
membership-they-cannot-open-doors = They cannot open doors or buy from their balance until you lift it. Invoices go on.
membership-suspend = Suspend
membership-suspend-question = Suspend { $name }?
membership-ban = Ban
membership-ban-question = Ban { $name }?
membership-membership-ends-today-and = The membership ends today, and they cannot apply again.
membership-they-keep-this-role = They keep this role until you change it: { $offices }.
membership-they-lose-this-role = They lose this role: { $offices }.
membership-their-fobs-stop-opening =
    { $count ->
        [one] Their fob stops opening doors.
       *[other] Their { $count } fobs stop opening doors.
    }
membership-their-balance-of-stays = Their balance of { $amount } stays theirs.

## Member

member-change-details = Change details
member-details-of = Details of { $name }
member-this-erases-details-name = This erases the details, name, messages, fobs and door entries of { $name }. Nobody can bring them back. The amounts in the books stay.

## Money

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

## Members

members-applications = Applications
members-owe-money = Open invoices
members-never-signed-in = Never signed in
members-no-plan = No plan
members-former = Former
members-owes = Owes
members-email-address = Email address
members-import = Import
members-add-member = Add member
members-there-are-no-members = There are no members yet. Import your list from a spreadsheet, or add them one by one.
members-name-email-or-plan = Name, email or plan
members-download-all-members-with = Download all members with their addresses and other details
members-with-selected-members = With the selected members:
members-family = Family
members-select = Select { $name }
members-they-get-their-first = They get their first invoice right away. You can add more details afterwards.
members-add = Add
members-fill-in-members-name = Fill in the member's name.

## Reports

reports-whole-federation = The whole federation
reports-report = Report
reports-from = From
reports-until = Until
reports-only-this-group = Only this group
reports-there-is-nothing-to = There is nothing to report for these months.

## Selected

selected-new-plan-holds-from = The new plan holds from their next invoice on.
selected-group = Group
selected-these-have-signed-in = These have signed in already, or have no email address: { $names }.
selected-nobody-is-selected = Nobody is selected.
selected-members =
    { $count ->
        [one] 1 member: { $names }.
       *[other] { $count } members: { $names }.
    }
selected-changing-members = Changing members
selected-changed-members =
    { $count ->
        [one] Changed 1 member.
       *[other] Changed { $count } members.
    }

## Settings

settings-to-count-in-bitcoin = To count in bitcoin, leave the currency empty.
settings-what-members-have-paid = What members have paid in, to spend at the fridge and at machines
settings-create-club = Create a club
settings-you-become-its-operator = You become its operator. This node keeps its members' personal data.
settings-create = Create
settings-who-is-treasurer-or = Who is treasurer or staff, and open invitations
settings-send-what-happens-here = Send what happens here to another program
settings-your-own-rules-for = Your own rules for prices and alerts
settings-services-that-node-runs = Services that a node runs for you
settings-rare-steps-for-experts = Rare steps for experts
settings-only-sites-operators-can = Only a site's operators can change its settings.
settings-is-removed-for-good = { $name } is removed for good. This only works if it has no machines, members or other people.
settings-currency-time-zone-and = Currency, time zone and bank
settings-paying-dues = Paying dues
settings-personal-data-and-email = Personal data and email
settings-take-dues-at-this = Take dues at this site
settings-make-it-club = Make it a club
settings-plans-have-their-prices = The plans have their prices in the present currency. Remove them first.
settings-created-club-now-add = Created the club “{ $name }”. Now add its plans.

## Upload

upload-upload-and-check = Upload and check
upload-this-upload-is-no = This upload is no longer here. Files are kept for an hour: upload it again.
upload-no-column-was-recognised = No column was recognised as “{ $field }”. Choose it below, or add a row of headers to the file.
upload-file-cannot-be-read = The file cannot be read: { $why }.
upload-under-how-columns-were = under “How the columns were read”
upload-column-in-file = Column in the file
upload-first-value = First value
upload-read-as = Read as
upload-as-file-shows = As the file shows
upload-day-first-31-01 = Day first: 31/01/2027
upload-month-first-01-31 = Month first: 01/31/2027
upload-how-columns-were-read = How the columns were read
upload-dates = Dates
upload-read-file-again = Read the file again
upload-not-imported = Not imported: { $columns }

## Error

error-somebody-else-has-changed = Somebody else has changed this since you opened the page, so nothing was saved. Reload the page to see their change, and then make yours again.

## Posted form

posted-form-form-is-too-long = The form is too long, or broke off. A file can have { $mib } MiB at most.

## Decisions

decisions-take-payments-into-wallet = Take payments that several people control together
decisions-add-shared-wallet = Add a shared wallet
decisions-do-it-even-if = Do it even if too few copayers are left to sign payouts
decisions-nothing-that-this-version = nothing that this version knows
decisions-has-lost-all-keys = { $member } has lost all keys, and signs with { $key } from then on
decisions-machine-stands-at = machine { $id } stands at { $site }
decisions-alone-runs-site-all = { $operator } alone runs site { $site }: all other offices there end
decisions-whoever-gets-proposers-link = whoever gets the proposer's link becomes the operator { $member }
decisions-is-called-and-costs = { $id } is called { $name } and costs { $price }, wherever it is sold
decisions-limit-on-what-may = the limit on what { $operator } may owe for cash, Lightning and credit changes to { $sats_max }
decisions-is-released-from-their = { $who } is released from { $site }: their roles, suspension and membership there end, and open invoices are waived
decisions-becomes-home-of = { $home } becomes the home of { $who }
decisions-go-on = { $part } go on
decisions-is-called = is called { $name }
decisions-has-exactly-these-roles = has exactly these roles from then on: { $roles }
decisions-is = is { $status }
decisions-signs-with-only = signs with { $key } only
decisions-give-them-this-role = Give them this role
decisions-take-this-role-away = Take this role away
decisions-their-other-roles-stay = Their other roles stay.
decisions-it-takes-effect-when = It takes effect when more than half of the operators have approved it.
decisions-make-somebody-operator-copayer = Give somebody a role in the federation, such as operator, or take it away.
decisions-change-federation-roles = Change federation roles
decisions-make-one-operator-only = Make one operator the only one who runs a site.
decisions-assign-site = Assign a site
decisions-end-members-roles-suspension = End a member's roles, suspension and membership at a site, and waive their open invoices.
decisions-release-member = Release a member
decisions-let-node-take-lightning = Let a node take Lightning payments, or stop that.
decisions-set-up-lightning = Set up Lightning
decisions-you-can-do-this = You can do this alone, and it holds for the whole federation at once. Resuming takes more than half of the operators.
decisions-stop-all-sales-payouts = Pause a part of the federation in an emergency, such as all sales.
decisions-propose-decision = Propose a decision
decisions-propose-to-resume = Propose to resume
decisions-approve-this-decision = Approve this decision?
decisions-reason = Reason
decisions-approved-by = Approved by
decisions-expires = Expires
decisions-takes-effect = Takes effect

## Partners

partners-there-are-no-partners = There are no partners. With a contract between two federations, the members of each are guests at the other. The people who run the two sets of nodes set that up together.
partners-guests-are-shut-out = Guests are shut out on both sides, and their balances go home. Beginning again takes a decision.
partners-close-to-its-members = Close to its members
partners-open-to-its-members = Open to its members
partners-propose-payout = Propose the payout
partners-ask-for-its-figures = Ask for its figures
partners-make-statement-now = Make a statement now

## All actions

all-actions-there-is-no-such = There is no such action.

## Inputs

inputs-choose = Choose…

## Forms

forms-fill-in = Fill in “{ $label }”.
forms-write-day-like-2027 = Write the day like 2027-01-31.

## Addons

addons-add-on-is-container = An add-on is a container or a small virtual machine that a node runs for your site, such as a wiki.
addons-it-stops-running-for = It stops running for good.
addons-publisher = Publisher
addons-its-pages-are-for = Its pages are for
addons-release = Release { $number }: { $version }
addons-roll-back = Roll back
addons-log-of = Log of { $id }
addons-build-log-of-release = Build log of release { $number } of { $addon_id }
addons-it-is-empty = It is empty.

## Files

files-who-can-open-it = Who can open it
files-file = File

## Log

log-only-lines-with = Only lines with
log-such-as-level-warn = Such as “level:warn since:2h mail”. This is the log of this node alone.
log-no-such-line = No such line.
log-older-lines = Older lines

## Programs

programs-pricing-script-sets-prices = A pricing script sets prices, gives members a promotion, or raises an alert. A programmer writes it, and the operators approve it. For fixed prices, use a price list.
programs-it-has-failed-since = It has failed since { $time }. Where it fails, the list price holds.
programs-run-version = Run version { $number }
programs-version = Version { $number } ({ $digest })

## Webhooks

webhooks-this-node-sends-events = This node sends the events. Use the name of an existing webhook to replace it.
webhooks-webhook-sends-what-happens = A webhook sends what happens at your site to a program of yours.
webhooks-saved-webhook-give-its = Saved the webhook. Give its secret to the receiver now, because it is not shown again: { $secret }
webhooks-next-try = Next try
webhooks-last-delivery = Last delivery
webhooks-resume = Resume
webhooks-try-now = Try now
webhooks-pause = Pause
webhooks-events-that-wait-are = The events that wait are never sent.
webhooks-skip-to-new-events = Skip to new events

## Data copy

data-copy-all-data-about-me = All data about me
data-copy-all-data-about-this = All data about this member

## Join

join-this-invitation-is-for = This invitation is for somebody else than { $name }, who is signed in here. Open it in their own browser.

## Keys

keys-key = Key { $code }
keys-this-is-key-that = This is the key that you are using now. You will be signed out, and need another of your devices to get back in.
keys-device-or-key-file = The device or key file that has this key can no longer sign in or sign anything. This cannot be undone.
keys-revoke = Revoke
keys-revoke-question = Revoke “{ $name }”?
keys-add-key-file = Add a key file
keys-key-file = Key file
keys-key-file-lets-you = A key file lets you use the command line, and get back in if you lose this device. Whoever has the file can do all that you can, so keep it safe.
keys-create-and-download = Create and download
keys-it-works-on-admin = It works on the admin pages too. Whoever runs this node could then approve in your name.
keys-it-works-on-admin-pages = It works on the admin pages too.

## Personal data

personal-data-my-details = My details
personal-data-this-erases-your-details = This erases your details, name, messages and other texts, fobs and door entries, and your password. Nobody can bring them back. Your id and the amounts in the books stay.
personal-data-personal-data = Personal data
personal-data-no-node-keeps-personal = No node keeps personal data yet.
personal-data-all-of-it-is = All of it is optional, and is stored encrypted. The club's staff can read it, and whoever runs { $nodes }.
personal-data-you-get-invoices-and = You get invoices and warnings, but no news, reminders or receipts.
personal-data-get-all-email = Get all email
personal-data-you-get-invoices-and-warnings = You get invoices and warnings, and also news, reminders and receipts.
personal-data-get-only-essential-email = Get only essential email

## Register

register-their-browser-shows = Their browser shows { $code }.
register-member-id = Member id:
register-make-them-member = Make them a member
register-they-open-me-on = They open { $url }/me on their phone, choose to become a member, and tell you the code.
register-no-browser-shows-this = No browser shows this code. A code works for 15 minutes.
register-code = Code
register-this-needs-protocol-version = This needs protocol version 1. Upgrade the federation first.

## Roles

roles-they-cannot-sign-in = They cannot sign in yet: invite them from their page.
roles-treasurer-sees-all-members = A treasurer sees all members, corrects their details and books payments. Staff look after products, stock, cash and fobs. A restocker only fills machines. An operator can do everything.
roles-hand-it-to = Hand it to
roles-loses-role-and-all = { $name } loses the role and all that it shows at once, and stays a member.
roles-hand-over = Hand over
roles-hand-over-role-of = Hand over a role of { $name }
roles-give-role = Give a role
roles-who-has-role = Who has a role
roles-nobody-has-role-here = Nobody has a role here.
roles-choose-member = Choose a member.
roles-is-now = { $name } is { $role } now.
roles-ends = Ends
roles-waits-for-their-consent = Waits for their consent: { $terms }
roles-whoever-has-link-of = Whoever has the link ({ $used } of { $uses } used)
roles-invited-as = Invited as { $role }
roles-week = A week
roles-day = A day
roles-month = A month
roles-year = A year
roles-create-invitation-link = Create an invitation link
roles-whoever-joins-by-this = Whoever joins by this link has no plan and gets no invoices. For paying members, use Members instead.
roles-how-many-people = How many people
roles-works-for = Works for
roles-open-invitations = Open invitations
roles-there-are-none = There are none.

## Link

link-this-is-no-sign = This is no sign-in link. Was it cut off?
link-this-sign-in-link = This sign-in link has expired. Ask for a new one.
link-this-browser-is-signed = This browser is signed in as { $name }. To sign in as somebody else, open the link in another browser or in a private window.
link-this-link-signs-you = This link signs you in to { $site } as the member “{ $id }”. Go on only if that is you. It works once, and this browser stays signed in, so use your own device.
link-your-browser-makes-key = Your browser makes a key for that, which needs scripts.
link-this-sign-in-link-has = This sign-in link has been used. Ask for a new one.

## Sign in

sign-in-this-node-has-no = This node has no mail server. Whoever runs it can add one to its settings.

## Bitcoin

bitcoin-wallet-and-copayers = Wallet and copayers
bitcoin-still-with-operators-such = Still with operators, such as cash
bitcoin-payout = Payout
bitcoin-purpose = Purpose
bitcoin-proposed = Proposed
bitcoin-by = By
bitcoin-amount-in-sats = Amount in sats
bitcoin-about = About { $worth }
bitcoin-in-wallet = In the wallet, apart from open payouts
bitcoin-owed-to-members-and = Owed to members and others
bitcoin-free-to-pay-out = Free to pay out
bitcoin-there-has-been-no = There has been no payout yet. Bitcoin leaves the wallet only when enough copayers have signed.
bitcoin-payouts = Payouts
bitcoin-purpose-or-name = Purpose or name
bitcoin-pay-refunds-that-members = Pay the refunds that members have asked for
bitcoin-pay-agreed-shares-of = Pay the agreed shares of the revenue
bitcoin-merge-small-coins-to = Merge small coins, to save fees later
bitcoin-what-to-pay = What to pay
bitcoin-federations-rules-may-allow = The federation's rules may allow payouts only to addresses on this list.
bitcoin-refunds-and-shares = Refunds and shares
bitcoin-propose-payout = Propose a payout

## Claim

claim-purchase = Purchase
claim-claim-code = Claim code
claim-both-are-on-page = Both are on the page of the purchase that did not come out.
claim-redeem = Redeem
claim-this-is-no-claim = This is no claim code. Was it cut off?

## Cover

cover-are-still-in-earlier = { $sats } are still in an earlier wallet. Sweep them into the current one.
cover-short = { $size } short
cover-to-spare = { $size } to spare
cover-operators-have-yet-to = Operators have yet to pay in { $part } of that.
cover-wallet-holds-and-federation = The wallet holds { $has }, and the federation owes { $owes }.{ $unbacked } Cover: { $left }.
cover-cash = cash
cover-lightning-payments = Lightning payments
cover-credit-limits = credit limits
cover-of = { $value } of { $what }
cover-federation-is-going-through = The federation is going through its books after the upgrade. Cash, credit limits and payouts may have to wait a few minutes.
cover-wallet-lacks-to-cover = The wallet lacks { $lacks } to cover what the federation owes.
cover-debt-of-is-limit = The debt of { $who } is { $total } ({ $parts }). The limit is { $limit }.
cover-on-protocol-version-one = On protocol version { $protocol_version }, one operator alone can turn false cash into bitcoin, bill or take over other operators' members, escape a contract, and use up shared quotas. A banned member keeps their office. These holes are open until the upgrade to version { $since_version }.
cover-guests-refund = A guest's refund
cover-refund-for = Refund for { $who }
cover-refund-for-of = Refund for { $who } of { $home }
cover-shares-of = Shares of { $who }
cover-owed-to-partner-federation = Owed to a partner federation.
cover-all-of-it-was = All of it was paid into the wallet.
cover-never-reached-wallet-it = { $amount } never reached the wallet: it is credit granted by { $who }.
cover-never-reached-wallet-it-is = { $amount } never reached the wallet: it is cash or Lightning owed by { $who }.
cover-not-known-before-protocol = not known before protocol version 2
cover-before-after = { $before } before, { $after } after
cover-afterwards-wallet-lacks-to = Afterwards the wallet lacks { $lacks } to cover what is owed.
cover-is-suspended-or-has = { $member } is suspended, or has left.
cover-lightning = Lightning
cover-it-is-paid-from = It is paid from your balance. Top that up in bitcoin first: only sats that have reached the wallet count.
cover-pay-what-you-owe = Pay what you owe
cover-pay = Pay
cover-owed-by = Owed by
cover-debt = Debt
cover-limit = Limit
cover-propose-another-limit = Propose another limit
cover-what-operators-owe = What operators owe

## Payout

payout-this-moves-coins-into = This moves coins into the new wallet, whose first address is { $address }. Sign only if you have compared that address with its copayers.
payout-bitcoin-network-has-seen = The bitcoin network has seen the transaction.
payout-server-to-send-it = A server to send it
payout-bitcoin-network-to-confirm = The bitcoin network to confirm it. That often takes an hour.
payout-you-need-buttons-below = You need the buttons below only if it stays unconfirmed for a day or more.
payout-proposed-by-on = Proposed by { $name } on { $time }.
payout-all-payouts = All payouts
payout-at-todays-rate = At today's rate
payout-network-fee = Network fee
payout-wallets-cover = Left over after all that is owed
payout-transaction = Transaction
payout-on-list-as = On the list as “{ $name }”.
payout-this-address-has-never = This address has never been paid before.
payout-what-is-paid = What is paid
payout-approvals = Approvals
payout-signatures = Signatures
payout-waits-for = Waits for
payout-approve-only-if-you = Approve only if you have checked the address and the amount. Nothing is paid until enough copayers have also signed with their wallets.
payout-approve-paying = Approve paying { $amount }?
payout-copayers-have-to-sign = The copayers have to sign the new transaction.
payout-second-transaction-pays-higher = A second transaction pays a higher fee for both. The copayers have to sign it.
payout-once-payout-is-approved = Once a payout is approved, cancelling takes a transaction back to the wallet, which the copayers have to sign and which costs a fee.
payout-copayers = Copayers

## Psbt

psbt-you-have-signed-you = You have signed. You can also hand in what another copayer has signed.
psbt-this-federation-has-no = This federation has no usable wallet.
psbt-signed-file = Signed file
psbt-or-paste-it-or = Or paste it, or the text of its QR codes
psbt-1-open-transaction-in = 1. Open the transaction in your bitcoin wallet, compare the address and the amount there, and sign it.
psbt-download-psbt = Download the PSBT
psbt-show-as-qr-code = Show as QR code
psbt-qr-code-for-coldcard = QR code for Coldcard
psbt-part-of-of-transaction = Part { $number } of { $total } of the transaction
psbt-2-bring-back-what = 2. Bring back what your wallet has signed.
psbt-hand-in-signature = Hand in the signature
psbt-sign-it = Sign it
psbt-choose-psbt-that-your = Choose the PSBT that your wallet has signed, or paste it.

## Batch

batch-it-is-decided-and = It is decided, and has taken effect.
batch-this-is-too-long = This is too long to be saved.
batch-there-is-nothing-to = There is nothing to do.

## Signing

signing-that-page-was-open = That page was open for too long. Reload it, and try again.

## Pages

pages-and-more = And { $count } more.
pages-code-or-recovery-code = Code, or a recovery code
pages-sign = Sign
pages-is-it-you = Is it you?
pages-what = What
pages-why-it-has-failed = Why it has failed
pages-only-part-was-saved = Only a part was saved
pages-of-done = { $done } of { $total } done
pages-you-can-leave-this = You can leave this page. The work goes on.
pages-not-everything-could-be = Not everything could be saved. What is done stays done, and trying again does nothing twice.

## Machine

machine-there-is-no-such = There is no such machine.
machine-if-it-did-not = If it did not come out, hand the cash back yourself.
machine-buyer-has-money-back = The buyer has the money back. Your answer only corrects the stock.
machine-it-came-out = It came out
machine-it-did-not = It did not
machine-slot = Slot { $slot }
machine-cannot-sell = Cannot sell
machine-sold-out = Sold out
machine-these-slots-are-wired = These slots are wired and still free: { $slots }.
machine-no-product-is-in = No product is in a slot yet.
machine-it-has-reported-no = It has reported no readings and no cash.
machine-sensors-and-cash = Sensors and cash
machine-do-this-only-if = Do this only if its computer has lost its journal, or if it is quarantined. A sale that was under way becomes uncertain.
machine-it-has-never-been = It has never been online.
machine-last-heard-from-on = Last heard from on { $time }.
machine-sells-nothing-and-opens = { $name } sells nothing and opens for nobody until you switch it on again.
machine-switch-off = Switch off { $name }?
machine-switch-on = Switch on

## Machines

machines-switched-off = Switched off
machines-selling = Selling
machines-not-selling = Not selling
machines-machine = Machine
machines-of-which-empty = { $total }, of which { $empty } empty
machines-there-is-no-machine = There is no machine yet. Start the agent on the machine's computer, and enter the code that it shows.
machines-i-have-seen-it = I have seen it

## Pick list

pick-list-there-is-no-machine = There is no machine that you fill.
pick-list-nothing-all-slots-are = Nothing: all slots are full.
pick-list-routes = Routes
pick-list-all-machines = All machines
pick-list-not-all-machines-fit = Not all machines fit on one list. Choose a route.
pick-list-take-along = Take along
pick-list-to-put-in = { $bring } to put in
pick-list-to-put-in-past = { $bring } to put in, { $expired } past their date
pick-list-short-name-such-as = Short name, such as monday
pick-list-stop = Stop { $number }
pick-list-use-name-of-route = Use the name of a route to change it. A route without stops is removed.
pick-list-plan-route = Plan a route

## Price lists

price-lists-you-set-prices-at = You set prices at no site.
price-lists-add-price-list = Add a price list
price-lists-price-list-gives-members = A price list gives members, a group or everybody other prices, for good or for some days.
price-lists-purchases-that-are-under = Purchases that are under way keep their price.
price-lists-name-such-as-summer = Name, such as Summer
price-lists-for-whom-empty-for = For whom: empty for everybody, “member”, or the name of a group
price-lists-first-day-if-not = First day, if not today
price-lists-last-day-if-it = Last day, if it ends
price-lists-instead-of = { $name }, instead of { $price }
price-lists-for-members-or-group = For members or a group: percent off all other products
price-lists-write-percent-as-whole = Write the percent as a whole number.

## Products

products-with-its-currency = with its currency
products-sold-in = Sold in
products-add-product = Add product
products-there-are-no-products = There are no products yet.
products-product-or-machine = Product or machine
products-price = Price ({ $unit })
products-photo = Photo
products-slot = { $machine }, slot { $slot }
products-put-it-in-slot = Put it in a slot
products-only-empty-slots-are = Only empty slots are offered.
products-there-is-no-such = There is no such product.
products-photo-of = Photo of { $name }
products-it-is-in-no = It is in no machine yet.
products-of-left = { $left } of { $capacity } left
products-all-products = All products
products-price-named = Price: { $why }
products-photo-named = Photo: { $why }
products-saved = Saved { $name }.

## Restock

restock-you-fill-no-such = You fill no such machine.
restock-that-was-last-slot = That was the last slot.
restock-in-machine = In the machine
restock-last-counts = Last counts
restock-back-to-pick-list = Back to the pick list
restock-fill = Fill { $machine }
restock-expected-of = Expected: { $expected } of { $capacity }.
restock-are-held-for-purchases = { $count } are held for purchases that have not ended. Count them as there.
restock-past-their-date-take = Past their date: { $count }. Take them out.
restock-save-and-go-on = Save and go on

## Sites

sites-created-site = Created the site “{ $name }” ({ $id }).

## Submit

submit-its-id-is = Its id is { $id }

## Cash

cash-cash-inside-sold-in = Cash: { $inside } inside, { $sold } sold in all.
cash-all-counts-together-differed = All counts together differed by { $difference }.
cash-of-change-did-not = { $owed } of change did not come out

## Inventory

inventory-at = At { $site }
inventory-on-its-way-from = On its way from { $site } to { $to }
inventory-lent-to = Lent to { $borrower }
inventory-lent-to-until = Lent to { $borrower } until { $until }
inventory-to = to { $until }
inventory-reserved-by-for = Reserved by { $member } for { $from }{ $until }
inventory-from-to = { $units } × { $product } from { $from_site } to { $to_site }
inventory-everybody = everybody
inventory-members = members
inventory-group = the group { $group }
inventory-today = today
inventory-for-from-on = For { $whom } from { $from } on
inventory-for-from-to = For { $whom } from { $from } to { $until }
inventory-off-what-it-does = { $span }, { $percent } % off what it does not name

## Lightning

lightning-top-ups-only = top-ups only
lightning-top-ups-and-machines = top-ups and the machines at { $sites }
lightning-node-takes-no-lightning = node { $node } takes no Lightning any more
lightning-node-takes-lightning-for = node { $node } takes Lightning for { $purposes }; { $operator } may owe { $most } for it
lightning-nothing-now = nothing now
lightning-payments-up-to = payments up to { $most }
lightning-node-takes-for-owed = Node { $name } takes { $takes }, for { $purposes }. Owed by { $operator }: { $owed } of at most { $most }.
lightning-machine-has-dispensed-and = Machine { $machine } has dispensed, and the buyer has got the { $price } back. { $loss } The price is owed by { $operator }.

## Offer

offer-machine-moves-from-to = Machine { $machine } moves from { $site } to { $to_site }, where the contract with { $who } no longer covers it.
offer-may-owe-up-to = { $who } may owe up to { $credit } on their tab, as credit from { $by }.
offer-becomes-at = { $who } becomes { $roles } at { $site }.
offer-pays-dues = { $payer } pays the dues
offer-less = { $plan }, less { $percent } %
offer-joins-club-at-and = { $who } joins the club at { $site } ({ $price }), and is billed from the day of accepting. The club can then see their personal data, and becomes their home if they have none.

## Partner

partner-it-may-owe-answers = it may owe { $credit }; answers are waited for { $deadline } s; its members are shut out after { $silence } s of silence
partner-is-partner-at = { $name } is the partner { $id }, at { $endpoints }
partner-its-card-has-fingerprint = its card has the fingerprint { $fingerprint }: compare it with theirs
partner-ended-by = ended by { $ended_by } { $reason }
partner-waits-for-their-half = waits for their half
partner-ended-by-them = ended by them
partner-in-force = in force
partner-shut-out-until-it = { $count }, shut out until it vouches for them
partner-no-site = no site
partner-contract = Contract
partner-terms = Terms
partner-guests = Guests
partner-in-all = In all
partner-sent-received = { $sent } sent, { $received } received
partner-by-statement-to-them = by statement { $number }: { $due_to_them } to them, { $due_from_them } from them
partner-missed = Missed
partner-deadlines-late-answers-letters = { $deadlines } deadlines; { $late_answers } late answers; { $unfit_letters } letters without sense
partner-are-due-to-them = { $due_to_them } are due to them
partner-are-held-they-are = { $held } are held: they are beyond its credit
partner-it-has-taken-no = it has taken no letter for { $minutes } minutes; { $waiting } wait
partner-differed-in = { $job }: differed in { $keys }
partner-answered-late = { $job }: answered late
partner-took-it-and-fell = { $job }: took it and fell silent

## Program

program-program-at-runs-module = program { $id } at { $site } runs the module with SHA-256 { $digest }
program-prices-are-to-of = prices are { $percent_min } to { $percent_max } % of the list price
program-it-runs-off-chain = { $prices }; it runs off-chain every { $seconds } s, where nodes must agree
program-it-runs-off-chain-every = { $prices }; it runs off-chain every { $seconds } s, by the word of one node
program-and-may-ask = { $terms }, and may ask { $urls }
program-off = Off.
program-version-runs = Version { $number } runs: { $entries }.
program-last-run-at = Last run at { $reported_by }: { $memos } { $words }
program-it-waits-for-release = It waits for a release by { $publisher }.
program-release-is-healthy-at = Release { $release } is healthy at node { $node }.
program-release-starts-at-node = Release { $release } starts at node { $node }.
program-release-fails-at-node = Release { $release } fails at node { $node }.
program-release-has-ended-at = Release { $release } has ended at node { $node }.
program-release-is-refused-at = Release { $release } is refused at node { $node }.
program-release-cannot-run-at = Release { $release } cannot run at node { $node }.
program-at-stage-of = At stage { $stage } of { $stages }.
program-done = Done.
program-rolled-back = Rolled back. { $reason }

## Stock

stock-of-lot = { $units } of lot { $name }
stock-without-date = { $what } without a date
stock-best-before = { $what }, best before { $day }
stock-missing = { $count } missing
stock-too-many = { $count } too many
stock-taken-out = { $count } taken out
stock-put-in = { $count } put in
stock-counted = { $units } counted

## Webhook

webhook-none-of-its-senders = None of its senders is a node any more: add the webhook again under the same name.
webhook-paused-its-events-wait = Paused. Its events wait.
webhook-paused-after-trouble = Paused ({ $trouble }). Its events wait.
webhook-running = Running.
webhook-try-has-failed-it = Try { $tries } has failed ({ $trouble }). It is tried again.
webhook-all-topics = All topics
webhook-topics = Topics { $topics }
webhook-sent-by-delivered = { $topics } · sent by { $senders } · { $delivered } delivered

## List

list-there-is-no-such = There is no such list

## Seller

seller-machine-cannot-sell-this = The machine cannot sell this now. You were not charged.
seller-it-did-not-come = It did not come out, and you were not charged.

## Offline

offline-there-is-no-connection = There is no connection, and nothing can be sold without it. Try again later.
offline-there-is-no-connection-and = There is no connection, and this fob cannot pay without it.
offline-there-is-no-connection-and-this = There is no connection, and this product cannot be sold without it.
offline-there-is-no-connection-until = There is no connection. Until it is back, this fob can spend { $left } more.

## Basket page

basket-page-pay-with-your-phone = Pay with your phone.
basket-page-your-balance-is-now = Your balance is now { $balance }.
basket-page-it-is-booked-to = It is booked to your balance when the connection is back.
basket-page-fob-is-read-one = The fob is read. One moment.
basket-page-scan-or-tap-each = Scan or tap each empty bottle. You get back at most the deposits that you have paid.
basket-page-scan-barcode-or-tap = Scan a barcode, or tap a product.
basket-page-choose-product = Choose a product.
basket-page-hold-your-fob-to = Hold your fob to the reader to pay.
basket-page-nothing-can-be-paid = Nothing can be paid here yet: this site keeps no balances.
basket-page-return-empty-bottles = Return empty bottles
basket-page-what-are-you-taking = What are you taking?
basket-page-there-is-no-connection = There is no connection. You can still pay with your fob.
basket-page-your-basket = Your basket
basket-page-there-is-nothing-in = There is nothing in here yet.
basket-page-back-to-products = Back to the products
basket-page-includes-deposit = includes { $deposit } deposit
basket-page-remove-one = Remove one: { $name }
basket-page-qr-code-to-pay = A QR code to pay with your phone
basket-page-or-scan-this-code = Or scan this code with your phone.
basket-page-pay-with-bitcoin = Pay with bitcoin
basket-page-back = { $amount } back
basket-page-done = Done
basket-page-undo = Undo

## Catalogue

catalogue-plus-deposit = plus { $deposit } deposit

## Shopping

shopping-purchase-is-undone-please = The purchase is undone. Please put the goods back.
shopping-there-is-no-deposit = There is no deposit on this product.
shopping-this-barcode-is-not = This barcode is not known yet, and the staff are told. Please tap the product instead.
shopping-machine-is-busy-try = The machine is busy. Try again.
shopping-choose-something-first-then = Choose something first, then hold your fob to the reader.

## Account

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

## Vend

vend-was-paid-from-your = { $amount } was paid from your balance. Enjoy!
vend-you-are-not-charged = You are not charged for it: { $amount } is back on your balance.
vend-nothing-was-paid = Nothing was paid.

## Wallet

wallet-to-change-copayers-or = To change the copayers or the number of signatures, replace the wallet in these steps.
wallet-wallet-can-be-replaced = A wallet can be replaced later, but never removed.
wallet-choose-bitcoin-network = Choose the bitcoin network.
wallet-choose-whose-each-key = Choose whose each key is.
wallet-key-of-is-private = The key of { $name } is a private key. They have to make a new one, since it is no longer secret, and send only the public key.
wallet-key-of-cannot-be = The key of { $name } cannot be read. It begins with a fingerprint and a path in square brackets, followed by the extended public key.
wallet-key-of-is-for = The key of { $name } is for another network.
wallet-or-their-key-is = { $name } or their key is in the list twice. Each copayer needs a key of their own.
wallet-wallet-needs-at-least = A wallet needs at least two copayers.
wallet-payout-can-need-1 = A payout can need 1 to { $all } signatures.
wallet-replace-wallet = Wallet and copayers
wallet-add-bitcoin-wallet = Add a bitcoin wallet
wallet-download-descriptor = Download descriptor
wallet-current-wallet = The current wallet
wallet-signatures-for-payout = Signatures for a payout
wallet-first-address = First address
wallet-bitcoin-with-real-money = Bitcoin, with real money
wallet-signet-for-testing = Signet, for testing
wallet-testnet4-for-testing = Testnet4, for testing
wallet-regtest-on-your-own = Regtest, on your own computer
wallet-each-copayer-makes-multisignature = Each copayer makes a multisignature key (native segwit, P2WSH) in their own wallet, such as Sparrow or a hardware wallet, and sends you its public part. Somebody without a wallet program can run “dctrl wallet seed”. Paste the keys here, and leave the other rows empty.
wallet-before-you-propose-wallet = Before you propose the wallet, every operator has to set a bitcoin backend and a source of exchange rates on their node. No address is given out until the nodes see bitcoin's blocks.
wallet-network = Network
wallet-copayer = Copayer { $number }
wallet-public-key-of-copayer = Public key of copayer { $number }
wallet-signatures-that-payout-needs = Signatures that a payout needs
wallet-show-first-address = Show the first address
wallet-step-1-of-4 = Step 1 of 4: collect the copayers' keys
wallet-every-copayer-sees-this = Every copayer sees this address in their own wallet
wallet-of-these-copayers-will = { $needed } of these copayers will have to sign each payout: { $names }.
wallet-with-one-signature-any = With one signature, any copayer can take all the money alone.
wallet-if-single-copayer-loses = If a single copayer loses their key, the money is lost.
wallet-each-of-them-imports = Each of them imports this descriptor into their own wallet, and keeps a copy. Without it, the keys alone cannot recover the money.
wallet-as-qr-code = As a QR code
wallet-descriptor-as-qr-code = The descriptor as a QR code
wallet-their-wallet-then-has = Their wallet then has to show this as its first address. Compare it in person or by phone. A copayer with a seed file checks that the descriptor has the public key that “dctrl wallet seed” printed.
wallet-wallet-is-used-as = The wallet is used as soon as more than half of the operators have approved it on the page Federation. Payments to older addresses still count.
wallet-propose-this-wallet = Propose this wallet
wallet-step-2-of-4 = Step 2 of 4: compare the first address
wallet-step-3-of-4 = Step 3 of 4: approve it
wallet-change-keys = Change the keys
wallet-sweep-old-wallet = Sweep the old wallet
wallet-are-still-in-earlier = { $sats } are still in an earlier wallet, and payouts cannot spend them there. A sweep moves them. It is approved like any payout, and the old wallet's copayers sign it.
wallet-propose-sweep = Propose the sweep
wallet-step-4-of-4 = Step 4 of 4: sweep the old coins
wallet-new-wallet-cannot-be = The new wallet cannot be read.
wallet-payments-go-to-new = Payments go to a new bitcoin wallet on the network “{ $network }”. A payout needs the signatures of { $needed } of its { $all } copayers.
wallet-its-first-address-is = Its first address is { $address }. Approve only if the copayers see the same one in their own wallets.
wallet-is-copayer-with-key = { $member } is a copayer, with the key { $key }.
wallet-warning-after-this-payouts = Warning: after this, payouts could no longer be approved and signed. They need { $needed } copayers, and { $left } would be left. Replace the wallet and sweep its coins first.
wallet-payouts-need-copayers-but = Payouts need { $needed } copayers, but only { $left } can still approve and sign. Give a former copayer the role back, so that the wallet can be replaced and swept.

## My dues

my-dues-pay-from-my-balance = Pay { $amount } from my balance
my-dues-please-pay-treasurer = Please pay the treasurer.

## Accounts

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

## My balance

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

## Barcodes

barcodes-barcode-barcode-belongs-to = The barcode { $barcode } belongs to { $name } already.
barcodes-bottle-deposit = Bottle deposit
barcodes-bottle-deposit-2 = Bottle deposit: { $why }
barcodes-only-product-with-price = Only a product with a price in a currency can have a deposit.
barcodes-if-it-is-new = If it is a new product, add it under Products first.
barcodes-choose-product = Choose the product
barcodes-which-product-is = Which product is { $barcode }?
barcodes-dismiss = Dismiss
barcodes-unknown-barcodes = Unknown barcodes
barcodes-fridge-now-knows-this = The fridge now knows this barcode as { $name }.

## Buy on tab

buy-on-tab-you-have-no-balance = You have no balance that pays at this machine's site.
buy-on-tab-take-something = Take something
buy-on-tab-your-balance-is = Your balance is { $balance }.
buy-on-tab-from-your-bitcoin-tab = From your bitcoin tab: { $price }

## Fridge

fridge-you-get-back-at = You get back at most the deposits that you have paid: { $amount }.
fridge-there-is-no-such = There is no such fridge.
fridge-show-total = Show the total
fridge-get-deposit-back = Get the deposit back
fridge-pay = Pay { $amount }
fridge-choose-something-else = Choose something else

## Amount

amount-write-amount-without-sign = Write the amount without a sign.
