# The English text of all pages, emails and machine screens, in Fluent syntax.
#
# Labels and help texts of fields are in the .proto files, and error messages are in the code. A
# translation adds them as `field-SlotSet-capacity`, with the attribute `.help`, and as `refusal-CODE`.
# Each message `recorded-…` repeats a sentence of the ledger or a node word for word, on one line.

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
    .done = The door is opening.
action-door-set = Change the door
    .done = Saved the door { $name }.
action-door-hours = Change the opening hours of a door
    .done = The opening hours are saved.
action-door-unlock = Open a door to everyone
    .done = The order is on its way to the door.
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
action-lightning-address = Switch your Lightning address on or off
    .done = Saved the setting for your Lightning address.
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
action-mail-resend = Send emails again
    .done = The next try is on its way.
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
action-membership-import = Import a member from another federation
    .done = Imported the member.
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
choice-mon = Monday
choice-tue = Tuesday
choice-wed = Wednesday
choice-thu = Thursday
choice-fri = Friday
choice-sat = Saturday
choice-sun = Sunday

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
column-ended = Notice given, archived or deceased
column-mandate-id = Mandate reference
column-mandate-signed-on = Mandate signed on
column-account-holder = Account holder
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
column-part = Amount within a collective booking
column-fee = Fee
column-net = Amount after the fee
column-impact = Effect on the balance
column-refunded = Refunded or disputed
column-captured = Collected
column-transaction = Transaction id
column-return-reason = Reason for a return
column-return-fee = Fee for a returned debit
column-original = Original amount of a returned debit
column-own-account = The club's account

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
books-income-fees = Fees charged to members
books-expense-bank-fees = Bank fees
books-equity-received-in-bitcoin = Received in bitcoin
books-expense-shares = Shares of sales
books-expense-corrections = Corrections
books-expense-offline-losses = Lost on offline sales

## Words and sentences that several pages use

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

pairing-this-is-no-key = This is no key with its proof.
pairing-too-many-browsers-wait = Too many browsers wait here. Try again in some minutes.
pairing-too-many-from-here = Too many browsers at your address are waiting. Try again in 15 minutes.
pairing-use-device-that-is = Use a device that is signed in
pairing-that-device-shows-your = That device shows your member id under Account.
pairing-your-member-id = Your member id
pairing-show-code = Show a code
pairing-type-this-code-on = Type this code on the device that is signed in, under Account. It works for 15 minutes.
pairing-if-you-are-signed = If you are signed in at another node
pairing-paste-this-long-code = Paste this long code there instead:
pairing-by-command-line = By command line
pairing-let-another-browser-in = Let another browser in
pairing-no-browser-of-yours = No browser of yours shows this code. A code works for 15 minutes. If that browser is at another node, paste its long code.
pairing-code-that-it-shows = The code that it shows
pairing-password-at = password at { $node }
pairing-allow-password = Allow a password
pairing-let-browser-in = Let a browser in
pairing-what-is-it-such = What is it? Such as “phone”
pairing-rights = Rights
pairing-how-many-sats-it = How many sats it may spend a day
pairing-without-any-limit-it = Without any limit it can do all that you can, and revoke your other keys.
pairing-allow-it = Allow it
pairing-it-shows-code-and = It shows the code { $code }, and could spend your money. If somebody else gave you this code or link, cancel.
pairing-this-needs-device-with = This needs a device with full rights, such as the one with which you joined.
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
pairing-pairing-code = Pairing code: { $code }
pairing-open-desk-machines-choose = Open { $url }/desk/machines, choose “Pair a machine or door”, and enter this code.
pairing-paired-as = Paired as { $id }.
pairing-cannot-pair-with-yet = Cannot pair with { $url } yet ({ $error }). Trying again.
pairing-pair-this-machine = Pair this machine
pairing-enter-this-code-on = Enter this code on the admin pages, under Machines.

## Door

door-come-in = Come in.
door-this-door-is-switched = This door is switched off by its operator.
door-network-is-down-and = The network is down, and this fob is not on the door's list.
door-network-is-down-and-doors = The network is down, and the door's list is too old.
door-network-is-down-and-door = The network is down, and the door has no list.
door-network-is-down-and-door-does = The network is down, and the door does not know the time.
door-please-close-door = Please close the door.
door-this-fob-does-not = This fob does not open this door. If you are a member, your page says why.
door-nobody = nobody
door-by-fob-or-phone = By fob or phone.
door-by-fob = By fob.
door-closed-without-network = Closed without a network.
door-without-network-for-up = Without a network for up to { $hours } h; fobs on its list: { $listed }.
door-for = For: { $who }.
door-it-pays-day-everywhere = It pays { $day } a day everywhere.
door-it-pays-day-at = It pays { $day } a day at { $site }.
door-blocked = Blocked.
door-not-confirmed-it-works = Not confirmed: it works at { $site } only, for doors and a balance there.
door-not-at-this-time = This fob does not open the door at this time.
door-it-opens-doors-and = It opens doors, and can pay only from a balance at a site.
door-its-pin-is-blocked = Its PIN is blocked.
door-it-pays-day-everywhere-and = It pays { $day } a day everywhere, and { $with_pin } once it has a PIN.
door-it-pays-day-at-and = It pays { $day } a day at { $site }, and { $with_pin } once it has a PIN.
door-it-pays-day-everywhere-and-with = It pays { $day } a day everywhere, and { $with_pin } with its PIN.
door-it-pays-day-at-and-with = It pays { $day } a day at { $site }, and { $with_pin } with its PIN.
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
door-closed-outside-hours = Closed: outside the opening hours
door-forced-open = Forced open
door-held-open = Held open
door-without-network = { $what } (without a network)
door-opened-by-phone = Opened by phone
door-opened-to-everyone = Opened to everyone
door-locked-again = Locked again
door-all-day = { $days }, all day
door-until-next-day = { $days }, { $from }–{ $until } the next day
door-hours-no-effect = { $hours }; no effect while all members may enter at any time

## Report

report-of-rows = { $shown } of { $count } rows
report-sats = { $column } (sats)
report-each-amount-is-in = Each amount is in the currency in which it was paid or is owed.
report-total = Total
report-reports-numbers = The report's numbers
report-this-shows-rows-export = This shows { $shown } rows. The export has all { $count }.

## Field

field-is-not-whole-number = “{ $text }” is not a whole number.
field-write-pairs-of-characters = Write pairs of the characters 0-9 and a-f. Was it cut off?
field-this-is-not-json = This is not JSON: { $error }.

## To do

to-do-clock-of-is-minutes = The clock of { $node } is { $minutes } minutes ahead of this computer's. Correct the one that is wrong.
to-do-clock-of-is-minutes-behind = The clock of { $node } is { $minutes } minutes behind this computer's. Correct the one that is wrong.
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
to-do-emails-have-failed =
    { $count ->
        [one] An email could not be sent
       *[other] { $count } emails could not be sent
    }

## Listing

listing-nothing-matches = Nothing matches.
listing-show-all = Show all
listing-of = { $first }–{ $last } of { $total }
listing-previous = Previous
listing-next = Next
listing-filters = Filters

## Menu

menu-direct-debit = Direct debit
menu-this-server = This server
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
menu-help = Help
menu-my-page = My page

## Admin

admin-utc = { $time } UTC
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
admin-fobs-other-number = If the readers see another number

## Bank

bank-forget = Forget
bank-remembered-columns = Remembered columns
bank-choose-member-for-amount = Choose the member for the amount { $amount }.
bank-amount-without-fee-if = Amount without the fee, if there is one
bank-charge-them-fee = Charge them the fee
bank-split-it = Split it
bank-their-part = Their part
bank-further-member = Further member
bank-direct-debit-of = Direct debit of { $day }, { $total }
bank-rows-that-move-no = Rows that move no money: { $count }
bank-booked-at = Booked at
bank-transfers = Transfers
bank-invoices-that-it-has = The invoices that it has paid are open again, and their members get an email. You can then book the statement again.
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
bank-for-their-balance-not = For their balance, not for dues
bank-what-you-skip-is = What you skip is not kept. It comes up again when you upload this statement again.
bank-use-this-if-you = Use this if you have recorded the payments by hand, or if the rest of a statement is not dues.
bank-no-statement-has-been = No statement has been booked completely yet.
bank-all-payments-up-to = All payments up to { $until } are booked.
bank-invoices-do-not-name = Invoices do not name a bank account yet. The club's operator can add one under Settings.
bank-nobody-is-locked-out = Members are locked out for unpaid dues only when the statements are up to date. If you have left transfers undecided, upload that statement again to finish it.
bank-download-statement-from-your = Download the statement from your online banking as CAMT, MT940, OFX, CSV or a spreadsheet, or export it from PayPal or Stripe. You will see how each transfer is matched before anything is booked. No transfer is booked twice, so statements may overlap.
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
doors-opening-hours = Opening hours
doors-hours-explained = Somebody enters whenever one of their roles or groups may. Times are in the zone { $zone }.
doors-hours-note = Once members have hours, they enter only then. So do staff and operators, unless you tick their own role under Change.
doors-hours-for = For
doors-add-hours = Add opening hours
doors-remove-hours = Remove these opening hours?
doors-then-at-any-time = Everybody with the role { $who } can then enter at any time.
doors-at-any-time = Who may enter at any time
doors-open-to-everyone = Open to everyone
doors-unlock = Unlock
doors-unlock-note = Anybody can then walk in without a fob. If the door loses its network, it stays open until this time is over.
doors-unlocked-until = It is open to everyone until { $time }.
doors-lock-again = Lock again

## Dues

dues-we-have-cancelled-direct = We have cancelled the direct debit for { $period }. We will write again before we collect it.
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
dues-email-to-was-not-sent = An email ({ $kind }) to { $who } was not sent. { $why }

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

fob-key-reader-is-paired-here = A reader is paired here already, so this site has a fob key of its own, with which the imported fobs would not work. Create a new club under Settings, and import into that.
fob-key-pair-reader-at-one = Pair a reader at one of your club's data custodians, which keep its fob key.
fob-key-this-sites-fobs-were = This site's fobs were given out with a fob key that this node does not have, so they would not work at the new reader. Pair it at the node where the first reader was paired, or have the key file put into this node's vault as { $path }.
fob-key-fob-key-in-this = The fob key in this node's vault is no key file.

## Import

import-balances-in-this-list = The balances in this list are not imported. Switch on balances under Settings, and then import the list again.
import-new-members-are-billed = New members are billed from the day in their row, and get their invoices by email. To bill from another day, open “How the columns were read”.
import-save-your-member-list = Upload your member list as a spreadsheet (xlsx, ods, xls or CSV) or as vCards. A spreadsheet needs a row of headers, such as name, email, plan and date of joining.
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
import-needs-decision = Needs a decision
undo-last-import = Last import
undo-summary = { $time } · added: { $added }, changed: { $changed }
undo-button = Undo
undo-question = Undo the last import?
undo-consequences = Members whom it added are removed, their invoices waived and their details erased. Members whom it changed get their earlier details back. Emails that were sent stay sent.
undo-progress = Undoing the import
undo-done = The import was undone. Members removed or restored: { $count }. Left alone: { $left }.
undo-nothing = There is no import to undo, or another one has happened since.
undo-left-alone = is left alone. { $why }
undo-changed-since = They were changed since the import, or their earlier details were not kept: correct them by hand.
undo-balance-was-used = Their balance has changed since the import: correct it by hand.
undo-has-signed-in = They have signed in: give notice if they are no member.
undo-has-paid = They have paid: give notice if they are no member.
undo-pays-for-others = They pay for a member who stays.
undo-was-known-before = Their id was in use before the import: give notice if they are no member.
undo-is-removed = is removed, and their details are erased
undo-is-restored = gets the earlier details and terms back
undo-fob-is-blocked = a fob is blocked
undo-balance-is-taken-back = the opening balance is taken back
import-imported-members =
    { $count ->
        [one] Imported 1 member.
       *[other] Imported { $count } members.
    }
import-fobs-title = Check one fob first
import-fobs-explained = Lists and readers often have different numbers for the same fob, and then no door opens. Hold one fob from this list to a reader of this site, and choose its owner below.
import-fobs-whose = Whose fob did you hold to the reader?
import-fobs-find = Check this fob
import-fobs-by-hand = Set the format by hand
import-fobs-use = Use this format
import-fobs-not-seen = No reader of this site has seen a number that fits the fob of { $name }. Hold it to a reader that is online and check again, or set the format by hand.
import-fobs-found = The reader has seen the fob of { $name }. All fobs will be imported in its format: { $digits }; { $part }; { $order }. Choose the same if you later enter a fob by its number.
import-fobs-doubt = That fob also fits another format. To be sure, check the fob of { $name } too.
import-fobs-digits = The numbers are
import-fobs-as-written = as they are written
import-fobs-hexadecimal = hexadecimal
import-fobs-facility-and-card = facility and card without a comma
import-fobs-readers-see = The readers see
import-fobs-all-bits = the whole number
import-fobs-first-bits = the first { $bits } bits
import-fobs-last-bits = the last { $bits } bits
import-fobs-byte-order = They send the bytes
import-fobs-reversed = in reverse order
import-fobs-same-order = in the same order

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

access-do-this-only-in-person = Do this only in person, or when you are sure that it is { $name }. On their new device, they choose “Use a device that is signed in”, enter their member id, { $id }, and tell you the code. After the operators have approved and a day has passed, that device replaces all their keys.
access-they-have-no-fob = They have no fob.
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

membership-we-collect-it-by = We collect it by direct debit on { $day }.
membership-direct-debit-mandate-to = Direct debit mandate to sign (PDF)
membership-receipt = Receipt
membership-lock-ends-as-soon = The lock ends as soon as the dues are paid.
membership-since = Since
membership-in-advance = In advance
membership-next-invoice = Next invoice
membership-for = { $amount } for { $period }.
membership-due-on = { $id }, due on { $day }
membership-earlier-ones = Earlier ones
membership-paid-by = Paid by
membership-also-pays-for = Also pays for
membership-reduction = Reduction
membership-groups = Groups
membership-last-day = Last day
membership-ends-on = The membership ends on { $day }.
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

money-no-price = no price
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

members-somebody-who-joined-on = Somebody who joined on that day was erased: remove the row, or give it a new id in a column member_id.
members-there-is-no-name = There is no name.
members-they-joined-on-and = They joined on { $day }, and an import cannot change that.
members-club-lists-people-at = A club lists { $most } people at most.
members-duplicate-of-line = a duplicate of line { $line }
members-line-is-same-person = Line { $line } is the same person, but differs in: { $changed }.
members-from = { $terms }, from { $day }
members-give-notice-before = leaves on { $day } according to the list, and is billed until you give notice for them in their last period ({ $command })
members-up-to-date = up to date
members-has-left-according-to = has left according to the list, but is still a member: give notice for them ({ $command })
members-has-left = has left
members-import-does-not-take = { $status }; an import does not take them in again
members-is-not-one-member = { $payer } is not one member with a plan, who could pay.
members-it-names-no-plan = It names no plan: choose one for such rows ({ $option }).
members-club-has-no-plan = The club has no plan called { $name }.
members-leaves-on-other-day = leaves on { $day } according to the list, but their notice is for { $recorded }: correct the list or the notice
members-status-is-unclear = The status { $status } does not say whether they are a member. Correct it in the file (“active” and “left” are understood, and an empty cell counts as a member), or leave the column out to import everybody ({ $option }).
members-id-is-foreign = The id { $id } is not of this club, and may be somebody else's. Read the column as the member number, or leave it out ({ $option }).
members-counts-as-joined = the list has no exact day of joining, so they count as a member since { $day }
members-billing-is-too-far = Billing would begin on { $day }, but has to begin within a year of today.
members-details-are-too-long = The details are too long: shorten the notes.
members-cannot-be-undone = the notes are too long to keep a copy, so this row cannot be undone
members-mandate-is-removed = the IBAN is new, so the old mandate is removed: enter a new one to collect by direct debit
members-mandate-is-kept = the IBAN is new, but the list keeps the old mandate: check that it covers this account
members-mandate-lacks-iban = the date of the mandate is left out, because there is no IBAN
members-lines-above-are-not = The headers are in line { $line }. The lines above are not read.
members-column-has-no-header = Column { $column } has no header and is not read.
members-line-is-no-member = Line { $line } is not read as a member: { $text }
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

settings-take-everything-along-to = Export members, plans and balances to another federation, or import them here.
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

error-no-money-has-moved = No money has moved.
error-it-may-still-happen = It may still happen. If you reload this very page, it happens only once.
error-what-you-have-paid = What you have paid is not lost: keep the address of this page.
error-there-is-nothing-here = There is nothing here
error-link-may-be-old = The link may be old or mistyped.
error-not-at-this-moment = Not at this moment
error-try-again-in-little = Try again in a little while.
error-that-does-not-work = That does not work
error-try-something-else-or = Try something else, or ask whoever runs this place.
error-technical-details = Technical details
error-file-is-larger-than = the file is larger than { $size } MiB: split it
error-line-table-has-at = line { $line }: a table has at most { $rows } rows and { $columns } columns: split it
error-file-is-empty = the file is empty
error-line-text-is-damaged = line { $line }: the text is damaged or mixes encodings: save the file again as UTF-8
error-line-quote-is-opened = line { $line }: a quote (") is opened and not closed: close it or take it out
error-no-column-is-headed = no column is headed { $header }; line { $line } has { $headers }
error-is-not-day-write = { $typed } is not a day: write it like 2027-01-31
error-may-begin-with-day = { $typed } may begin with the day or with the month: say which ({ $option }), or write it like 2027-01-31
error-xml-is-damaged-download = the XML is damaged ({ $error }): download the statement again
error-somebody-else-has-changed = Somebody else has changed this since you opened the page, so nothing was saved. Reload the page to see their change, and then make yours again.
error-check-before-trying-again = If this was a payment, check whether it went out before you try again.

## Posted form

posted-form-form-is-too-long = The form is too long, or broke off. A file can have { $mib } MiB at most.

## Decisions

decisions-is-to-get-full = { $name } is to get full rights on a new device, in place of all their others. Approve only if they have told you in person or by phone that it shows the code { $code }.
decisions-asks-for-full-rights = { $name } asks for full rights on a new device
decisions-sales = sales
decisions-payouts = payouts
decisions-sign-ins = sign-ins
decisions-all-things = all things
decisions-all-sales-are-paused = All sales are paused
decisions-all-payouts-are-paused = All payouts are paused
decisions-all-sign-ins-are = All sign-ins are paused
decisions-all-things-are-paused = All things are paused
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

inputs-sats = sats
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

files-there-are-no-files = There are no files for you.
files-older-files = Older files
files-on-pages-of-node = on the pages of node { $node }
files-for-staff = for staff
files-for-members = for members
files-for-everybody = for everybody
files-remove-for-good = Remove for good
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

data-copy-all-data-about = All data about { $member_id }
data-copy-this-is-what-federation = This is what the federation stores now. The file also has the keys and signatures. Times are in UTC.
data-copy-texts-that-are-not = Texts that are not for staff, such as private messages, show as [encrypted]. Only the member's own copy has them.
data-copy-download-as-json = Download as JSON
data-copy-all-data-about-me = All data about me
data-copy-all-data-about-this = All data about this member

## Join

join-this-is-not-whole = This is not a whole invitation link. Copy it again, up to its last character.
join-cannot-be-reached-from = { $url } cannot be reached from this server: { $why }
join-does-not-accept-this = { $url } does not accept this invitation. It may have expired: ask for a new one.
join-you-have-signed-in = You have signed in by email since this invitation was sent, so you no longer need it.
join-and = { $first } and { $second }
join-you-are-invited = You are invited
join-join-as = Join { $name } as { $role }.
join-club-keeps-its-members = The club keeps its members' data at another node. Open this invitation there:
join-to-join-your-browser = To join, your browser makes a key, and that takes scripts, this once. Or run this on a computer:
join-this-browsers-key-has = This browser's key has limits. Open the link in the one with which you joined.
join-you-are-signed-in = You are signed in as { $name }.
join-first-site-that-you = The first site that you join looks after you: its staff sees your tab.
join-what-shall-we-call = What shall we call you?
join-your-member-id-is = Your member id is
join-members-and-staff-of = The members and staff of your site can read your name, and so can whoever runs this node. A nickname will do. This browser becomes your key, so use your own, and no private window.
join-join = Join
join-this-invitation-is-for = This invitation is for somebody else than { $name }, who is signed in here. Open it in their own browser.

## Keys

keys-devices-and-passkeys = Devices and passkeys
keys-in-use-here = { $name } (in use here)
keys-added-on = Added on { $time }
keys-ends-on = Ends on { $time }
keys-get-full-rights = Get full rights
keys-passkey = Passkey
keys-device-signed-in-with = Device signed in with a passkey
keys-device-signed-in-by = Device signed in by email
keys-device-signed-in-by-staff = Device signed in by staff
keys-device = Device { $code }
keys-full-rights = Full rights
keys-everyday-use = Everyday use
keys-up-to-day-and = Up to { $sats } a day, and the admin pages
keys-up-to-day = Up to { $sats } a day
keys-limited-rights-and-admin = Limited rights, and the admin pages
keys-limited-rights = Limited rights
keys-it-can-then-no = It can then no longer sign in or sign anything. This cannot be undone.
keys-sign-out = Sign out
keys-this-device-stops-working = This device stops working for your account, until you sign in on it again.
keys-you-can-sign-in = You can sign in again with your passkey.
keys-this-is-your-only = This is your only device with full rights. Add a passkey first, or you will have to ask the operators to get them back.
keys-in-case-you-lose = In case you lose this device
keys-passkey-signs-you-in = A passkey signs you in on any device, with your fingerprint, face or PIN.
keys-signing-in-by-email = Signing in by email
keys-you-have-switched-this = You have switched this off.
keys-link-by-email-or = A link by email, or your club's staff, can sign a device in for everyday use.
keys-all-such-devices-together = All such devices together can spend this much in 24 hours: { $limits }.
keys-revoke = Revoke
keys-revoke-question = Revoke “{ $name }”?
keys-add-key-file = Add a key file
keys-key-file = Key file
keys-key-file-lets-you = A key file lets you use the command line, and get back in if you lose this device. Whoever has the file can do all that you can, so keep it safe.
keys-create-and-download = Create and download
keys-it-works-on-admin = It works on the admin pages too. Whoever runs this node could then approve in your name.
keys-it-works-on-admin-pages = It works on the admin pages too.

## Personal data

personal-data-contact-details = Contact details
personal-data-name-and-keys = Name and keys
personal-data-prepaid-balance = Prepaid balance
personal-data-purchases = Purchases
personal-data-tasks = Tasks
personal-data-task-lists = Task lists
personal-data-earlier-states-of-membership = Earlier states of the membership
personal-data-entries-in-books = Entries in the books
personal-data-door-entries = Door entries
personal-data-email-settings = Email settings
personal-data-emails = Emails
personal-data-versions-of-contracts = Versions of contracts
personal-data-receipts-for-signed-actions = Receipts for signed actions
personal-data-my-details = My details
personal-data-this-erases-your-details = This erases your details, name, messages and other texts, fobs and door entries, and your password. Nobody can bring them back. Your id and the amounts in the books stay.
personal-data-personal-data = Personal data
personal-data-no-node-keeps-personal = No node keeps personal data yet.
personal-data-all-of-it-is = All of it is optional, and is stored encrypted. The club's staff can read it, and whoever runs { $nodes }.
personal-data-you-get-invoices-and = You get invoices and warnings, but no news, reminders or receipts.
personal-data-get-all-email = Get all email
personal-data-you-get-invoices-and-warnings = You get invoices and warnings, and also news, reminders and receipts.
personal-data-get-only-essential-email = Get only essential email

## Roles

roles-this-is-for-guests = This is for guests and helpers, who get no invoices. Members apply on the public page, or you add them under Members.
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
roles-how-many-people = How many people
roles-works-for = Works for
roles-open-invitations = Open invitations
roles-there-are-none = There are none.

## Link

link-nearly-there = Nearly there
link-this-page-goes-on = This page goes on by itself.
link-this-is-no-sign = This is no sign-in link. Was it cut off?
link-this-sign-in-link = This sign-in link has expired. Ask for a new one.
link-this-browser-is-signed = This browser is signed in as { $name }. To sign in as somebody else, open the link in another browser or in a private window.
link-this-link-signs-you = This link signs you in to { $site } as the member “{ $id }”. Go on only if that is you. It works once, and this browser stays signed in, so use your own device.
link-your-browser-makes-key = Your browser makes a key for that, which needs scripts.
link-this-sign-in-link-has = This sign-in link has been used. Ask for a new one.

## Sign in

sign-in-email-address-or-member = Email address or member id
sign-in-new-password-of-10 = New password, of 10 characters or more
sign-in-password = Password
sign-in-i-forgot-it = I forgot it
sign-in-sign-in-another-way = Sign in another way
sign-in-code-that-was-mailed = The code that was mailed to you
sign-in-code-of-your-app = The code of your app
sign-in-one-of-your-recovery = One of your recovery codes will do, too.
sign-in-one-more-step = One more step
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

cover-federations-staff = the federation's staff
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
cover-it-is-paid-from = It is paid from your tab. Top that up on the chain first. A top-up through your own Lightning node only adds to what you owe.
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

psbt-it-is-neither-bytes = it is neither bytes nor base64, hexadecimal, JSON or the parts of QR codes; save the signed PSBT with the signer's program
psbt-it-is-empty = it is empty
psbt-this-is-no-psbt = This is no PSBT: { $why }.
psbt-this-is-finished-transaction = This is a finished transaction, { $txid }, not a PSBT. Hand in the PSBT that the signer gives back before it is finished (of Bitcoin Core, what walletprocesspsbt answers; of a memory card, the file that ends in .psbt); the nodes finish and broadcast it.
psbt-it-is-error-of = it is an error of the signer: { $said }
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

cash-in-cash = { $amount } in cash
cash-ask-whoever-runs-this = Ask whoever runs this machine for your cash: it is noted.
cash-take-your-from-coin = Take your { $change } from the coin return. If it is not there, ask whoever runs this machine.
cash-of-are-in = { $paid } of { $price } are in.
cash-it-did-not-come = It did not come out
cash-machine-cannot-say-if = The machine cannot say. If it did not, ask whoever runs it for your cash.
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
lightning-node-key = This node's key:
lightning-machine-has-dispensed-and = Machine { $machine } has dispensed, and the buyer has got the { $price } back. { $loss } The price is owed by { $operator }.
lightning-is-off = Lightning is switched off
lightning-is-starting = It is starting. Refresh this page in a few seconds.
lightning-introduction = With Lightning, people pay for a can in a second and almost without fees. This server can run its own Lightning node. You need a little bitcoin, and a provider that sells it a channel through which payments come in.
lightning-switch-on = Switch Lightning on
lightning-needs-real-backend = The simulated network has no Lightning. Choose a real bitcoin backend on the page “This server” first.
lightning-provider = Provider's node
lightning-provider-hint = KEY@HOST:PORT of a Lightning service provider (LSP) that supports LSPS1, from its website. Choose one that you trust, because you pay in advance. You can add it later.
lightning-provider-unreadable = Write the provider's node as KEY@HOST:PORT, with a key of 66 characters. Tor addresses do not work.
lightning-token = Token
lightning-token-hint = Only if the provider has given you one.
lightning-settings-saved = The settings are saved, and Lightning starts with them.
lightning-not-running = Lightning is not running yet
lightning-refresh = Refresh
lightning-can-receive = Can receive
lightning-at-once = up to { $sats } at once
lightning-yours-in-channels = Yours in channels
lightning-coming-back = { $sats } more are coming back from closed channels
lightning-in-wallet = In the node's wallet
lightning-reserved = and { $sats } reserved for closing channels
lightning-you-owe = You owe the federation
lightning-of-limit = of at most { $sats }
lightning-steps = Steps to receive payments
lightning-step-done = Done
lightning-step-words = Write down the recovery words
lightning-step-words-detail = The server's backups leave the Lightning node out.
lightning-step-fund = Fund the node's wallet
lightning-step-fund-detail = It keeps { $reserve } in reserve for each channel. Add the provider's fee, unless you pay that from another wallet.
lightning-step-buy = Buy inbound capacity
lightning-step-buy-detail = For a fee, a provider opens a channel with its own money. Buyers can pay that much through it.
lightning-step-allow = Have the operators set your limit
lightning-step-allow-detail = Payments land in your node, so you owe them to the federation. At the limit, Lightning pauses until you pay.
lightning-show-words = Show the words
lightning-recovery-words = Recovery words
lightning-words-explained = Write these words on paper, and show them to nobody. In any bitcoin wallet they bring back the coins of this node's wallet. If the disk is lost, keep them and ask your peers to close the channels: the words can then find your part, too.
lightning-add-funds = Add funds
lightning-address-explained = Send bitcoin to this address. It belongs to your own Lightning node, not to the federation. The money shows after one block, usually within half an hour.
lightning-choose-provider = Choose provider
lightning-buy-capacity = Buy capacity
lightning-asking-is-free = You see the price before you pay.
lightning-capacity = Capacity in sats
lightning-capacity-hint = About what you expect to sell before you empty the channel.
lightning-days = Days
lightning-days-hint = The provider keeps the channel open for at least so long.
lightning-days-unreadable = Write the days as a whole number, such as 90.
lightning-ask-for-price = Ask for the price
lightning-offer-made = The provider has made an offer.
lightning-your-order = Your order
lightning-your-debt = What you owe
lightning-order-for = { $sats } of inbound capacity for { $days } days
lightning-order-price-on-chain = It costs { $sats } on the chain, and the miners' fee.
lightning-order-price-by-lightning = Pay { $sats } from a Lightning wallet
lightning-order-paid = The order is paid.
lightning-order-waits = It is paid. The provider opens the channel when the payment is confirmed, which can take an hour. Keep this server running.
lightning-order-refunded = The provider could not open the channel, and returns your payment. You can order again.
lightning-order-expired = This offer has expired. Ask for a new price.
lightning-pay-from-wallet = Pay from the node's wallet
lightning-pay-invoice = Pay an invoice
lightning-pay-explained = Pay an invoice of your own wallet to take your earnings out. The channel can then receive that much again.
lightning-lnd-is-yours = This server uses your own LND. Manage its wallet and channels with lncli.
lightning-propose-limit = Propose a limit
lightning-channels = Channels
lightning-no-channel-yet = There is no channel.
lightning-peer = Peer
lightning-yours = Yours
lightning-buyers-fee = Buyer's fee for { $sats }
lightning-channel-opening = Opening
lightning-channel-usable = Working
lightning-channel-closes = The channel is closing. Your part arrives in the node's wallet after some blocks.
lightning-close-channel = Close channel
lightning-close-explained = Your { $sats } go to the node's wallet, and the channel's capacity is lost.
lightning-close-by-force = Close it without the peer, which costs more and takes days
lightning-close-costs = The miners' fee costs you about { $fee }.
lightning-close-last = This is your only channel. Without it, this node takes no Lightning payments.
lightning-close = Close it
lightning-invoice = Lightning invoice
lightning-invoice-paid = Paid { $sats } and a fee of { $fee }.
lightning-payment-pending = The payment is still on its way.
lightning-withdraw = Withdraw from the wallet
lightning-amount = Amount in sats
lightning-withdraw-hint = Leave it empty to send the amount in a pasted payment link, or else all but the reserve.
lightning-sent = Sent { $sats } in transaction { $txid }.
lightning-where-codes-are = To print codes for the slots, open a machine and choose “Lightning codes”.
lightning-debt-explained = Your shares of sales pay this off first. To pay the rest, top up your tab on the chain under “My page”, and pay from there. You can withdraw the node's own coins to that address.
lightning-limit-allows = but your limit allows only { $sats }
lightning-sent-all = Sent all but the reserve in transaction { $txid }.
lightning-server-restarts = The server restarts when you save this.

## Offer

offer-and = { $first } and { $next }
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

program-staff = staff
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

list-budget-has = The budget has { $amount }.
list-tags = Tags
list-nothing-is-open = Nothing is open.
list-ended = Ended
list-trash-for-30-days = Trash, for 30 days
list-who-has-kept-their = Who has kept their word
list-add-chore = Add a chore
list-new-chore = New chore
list-pledge-something = Pledge something
list-new-pledge = New pledge
list-to-which-member-optional = To which member (optional)
list-promise-to-pay = Promise to pay
list-new-settlement = New settlement
list-to-which-member-leave = To which member (leave empty to settle your own tab)
list-sats-for-them = Sats for them
list-who-has-this-list = Who has this list
list-all-members-of = All members of { $site }
list-stop-sharing = Stop sharing
list-whoever-runs-one-of = Whoever runs one of the club's data custodians could read it, too.
list-share-it-with-this = Share it with this member, too
list-remove-list = Remove the list
list-its-finished-tasks-are = Its finished tasks are deleted with it. This cannot be undone.
list-remove-it = Remove it
list-leave-this-list = Leave this list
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

basket-page-take-it = Take it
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

catalogue-machine-is-switched-off = The machine is switched off by its operator.
catalogue-machine-waits-for-its = The machine waits for its operator.
catalogue-machine-is-not-ready = The machine is not ready: { $why }.
catalogue-plus-deposit = plus { $deposit } deposit

## Shopping

shopping-purchase-is-undone-please = The purchase is undone. Please put the goods back.
shopping-there-is-no-deposit = There is no deposit on this product.
shopping-this-barcode-is-not = This barcode is not known yet, and the staff are told. Please tap the product instead.
shopping-machine-is-busy-try = The machine is busy. Try again.
shopping-choose-something-first-then = Choose something first, then hold your fob to the reader.

## Account

account-account = Account
account-for-these-pages-and = For these pages and, once saved, for emails
account-saved-your-language = Saved your language.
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

vend-your-are-back-on = Your { $amount } are back on your tab.
vend-your-are-kept-for = Your { $amount } are kept for you: ask whoever runs this machine.
vend-your-are-kept-for-you = Your { $amount } are kept for you: the claim code is worth them.
vend-your-were-never-taken = Your { $amount } were never taken, and go back to your wallet.
vend-scan-code-with-lightning = Scan the code. With Lightning you pay only if it comes out.
vend-lightning-did-not-work = Lightning did not work
vend-pay-on-chain-or = Pay on the chain, or cancel.
vend-it-is-coming = It is coming
vend-your-payment-is-held = Your payment is held, and taken only if it comes out.
vend-did-it-come-out = Did it come out?
vend-machine-cannot-say = The machine cannot say.
vend-it-is-over = It is over
vend-scan-code-with-bitcoin = Scan the code with a bitcoin wallet, or open it by the link.
vend-scan-code-with-wallet = Scan the code with your wallet.
vend-pay-rest = Pay the rest
vend-came-are-missing = { $received } came, { $missing } are missing.
vend-payment-seen = Payment seen
vend-machine-takes-order-as = The machine takes the order as soon as it is free.
vend-paid-machine-is-at = Paid. The machine is at work.
vend-paid-and-dispensed-enjoy = Paid and dispensed. Enjoy!
vend-machine-cannot-say-operator = The machine cannot say. An operator looks at it; until then your money is held and not spent.
vend-paid-too-little = Paid too little
vend-rest-did-not-come = The rest did not come in time.
vend-you-are-not-charged-for = You are not charged for it.
vend-paid-too-late = Paid too late
vend-payment-came-after-time = The payment came after the time was over.
vend-no-payment-has-counted = No payment has counted. Choose again, and do not pay the old code.
vend-your-payment-is-on = Your payment is on its way.
vend-that-counts-in-moment = That counts in a moment, or with the next block.
vend-this-code-is-worth = This code is worth what you have paid on the chain as well.
vend-if-nothing-comes-out = If nothing comes out, this code is worth your money.
vend-this-code-is-worth-your = This code is worth your money.
vend-lightning-goes-back-by = Lightning goes back by itself. If you have paid on the chain, this code is worth your money.
vend-if-you-have-paid = If you have paid all the same, this code is worth your money.
vend-you-have-paid-more = You have paid more than the price: this code is worth the rest.
vend-was-paid-from-your = { $amount } was paid from your balance. Enjoy!
vend-you-are-not-charged = You are not charged for it: { $amount } is back on your balance.
vend-nothing-was-paid = Nothing was paid.

## Wallet

wallet-set-up-this-servers = Set up this server's backend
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

## Api reference

api-reference-api = API
api-reference-read-with-get-requests = Read with GET requests. The answers are JSON. Every field is described here:
api-reference-websocket-bus-and-webhooks = The WebSocket, the bus and webhooks are described here:
api-reference-path-of-websocket = The path of the WebSocket:
api-reference-people-can-see-only = People can see only their own records. To see yours, send this header:
api-reference-to-get-token = To get a token:
api-reference-to-change-something-first = To change something, first ask for a draft. With your Ed25519 key, sign the bytes in this field:
api-reference-then-submit-these-fields = Then submit these fields:

## Detail

detail-digest = Digest
detail-paid-so-far = Paid so far: { $amount }.
detail-version-to-be-signed = Version { $number }, to be signed
detail-version-for-later = Version { $number }, for later
detail-version = Version { $number }
detail-propose-other-terms = Propose other terms
detail-it-ends-as-early = It ends as early as its terms allow. Only a new version that all sign undoes that.
detail-earlier-versions = Earlier versions
detail-to-save-copy-that = To save a copy that can be verified without a node:
detail-sign-this-version = Sign this version
detail-turn-it-down = Turn it down
detail-why = Why

## Draft

draft-change-terms = Change the terms
draft-contract-for-membership = A contract for membership
draft-contract-for-hosting = A contract for hosting
draft-contract-for-revenue-share = A contract for revenue share
draft-whatever-else-is-agreed = Whatever else is agreed
draft-this-binds-nobody-yet = This binds nobody yet. All parties sign it next, you too.
draft-propose-it = Propose it
draft-title = Title
draft-member-who-pays = The member who pays
draft-machine-if-it-is = The machine, if it is for one
draft-clubs-plan = The club's plan: { $plans }
draft-price-for-month = Price for a month
draft-in-sats-or-currency = In sats, or a currency such as EUR
draft-in-currency-such-as = In a currency such as EUR
draft-first-day-if-not = First day, if not at once
draft-last-day-if-it = Last day, if it has one
draft-minimum-term-in-months = Minimum term, in months
draft-notice-in-days = Notice, in days
draft-go-on = Continue
draft-member = Member { $number }
draft-their-percent = Their percent
draft-their-bitcoin-address = Their bitcoin address
draft-percent-for-sites-budget = Percent for the site's budget
draft-rest-stays-with-federation = The rest stays with the federation. The next step has room for more members.
draft-rest-stays-with-site = The rest stays with the site. The next step has room for more members.

## Contracts

contracts-membership = membership
contracts-hosting = hosting
contracts-revenue-share = revenue share
contracts-for-membership = For membership
contracts-for-hosting = For hosting
contracts-for-revenue-share = For revenue share
contracts-for-you-to-sign = For you to sign
contracts-contracts = Contracts
contracts-there-are-none-yet = There are none yet.
contracts-propose-one = Propose one

## Equipment

equipment-things = Things
equipment-to-borrow = To borrow
equipment-your-sites-lend-nothing = Your sites lend nothing yet.
equipment-list-key-or-tool = List a key or tool
equipment-its-label-such-as = Its label, such as drill-1
equipment-its-name = Its name
equipment-where-it-is-kept = Where it is kept, and other notes
equipment-goods-on-their-way = Goods on their way
equipment-reserve-it = Reserve it
equipment-it-is-at = It is at { $site }
equipment-it-is-back = It is back
equipment-lend-it = Lend it
equipment-to-this-member = To this member
equipment-due-back-on-optional = Due back on (optional)
equipment-history-and-more = History and more
equipment-edit-name-and-notes = Edit name and notes
equipment-send-it-to-another = Send it to another site
equipment-retire-it = Retire it
equipment-it-is-lost-or = It is lost or worn out. Its loan and reservations end.
equipment-put-into-of = Put into { $slot } of { $machine }
equipment-how-many = How many
equipment-send-goods-from = Send goods from { $machine }

## Messages

messages-messages = Messages
messages-messages-are-for-members = Messages are for the members of a site. You do not belong to a site yet.
messages-sites = Sites
messages-your-message-at = Your message at { $site }
messages-staff = The staff
messages-operators = The operators
messages-older-messages = Older messages
messages-nobody-sees-when-app = Nobody sees when an app of yours is connected.
messages-show-it = Show it
messages-members-see-when-app = Members see when an app of yours is connected.
messages-hide-it = Hide it
messages-who-is-connected = Who is connected
messages-nobody-is-connected-to = Nobody is connected to this node.
messages-removed-by = Removed by { $name }.
messages-edited-version = Edited: version { $version }
messages-replaced = Replaced
messages-new-version = The new version
messages-remove-it-with-all = Remove it with all its versions

## Community

community-lists = Lists
community-files = Files
community-community = Community

## Search

search-words-or-how-they = Words, or how they begin
search-this-node-is-still = This node is still reading its records. Search again later to get all results.
search-nothing-that-you-may = Nothing that you may see has all these words.
search-kinds = Kinds
search-contracts =
    { $count ->
        [one] { $count } contract
       *[other] { $count } contracts
    }
search-members =
    { $count ->
        [one] { $count } member
       *[other] { $count } members
    }
search-products =
    { $count ->
        [one] { $count } product
       *[other] { $count } products
    }
search-messages =
    { $count ->
        [one] { $count } message
       *[other] { $count } messages
    }
search-promises =
    { $count ->
        [one] { $count } promise
       *[other] { $count } promises
    }
search-assets =
    { $count ->
        [one] { $count } asset
       *[other] { $count } assets
    }
search-events =
    { $count ->
        [one] { $count } event
       *[other] { $count } events
    }
search-contract = contract
search-member = member
search-product = product
search-message = message
search-promise = promise
search-asset = asset
search-event = event

## Tasks

tasks-me = Me
tasks-you-have-none-yet = You have none yet. A list holds chores, pledges and settlements.
tasks-make-list = Make a list
tasks-make-it = Make it
tasks-how-many-sats = How many sats
tasks-budget-of = Budget of { $site }
tasks-it-pays-rewards-for = It pays the rewards for chores. Only the site's operators can take money out.
tasks-give-some-from-my = Give some from my tab
tasks-take-some-onto-my = Take some onto my tab
tasks-take = Take

## Task

task-every-weeks =
    { $count ->
        [one] every week
       *[other] every { $count } weeks
    }
task-every-days =
    { $count ->
        [one] every day
       *[other] every { $count } days
    }
task-every-years =
    { $count ->
        [one] every year
       *[other] every { $count } years
    }
task-every-months =
    { $count ->
        [one] every month
       *[other] every { $count } months
    }
task-once = once
task-settles-tab = { $by } settles the tab
task-to = { $by } to { $to }
task-growing = { $amount }, growing
task-due = due { $day }
task-text = “{ $text }”
task-days-before =
    { $count ->
        [one] { $count } day before
       *[other] { $count } days before
    }
task-two-changes-of-have = Two changes of the { $name } have met. It is { $there } now; { $member } wanted { $wanted }.
task-kept-of = kept { $kept } of { $all } ({ $percent })
task-kept-of-earned = kept { $kept } of { $all } ({ $percent }), earned { $earned }
task-i-do-it = I do it
task-pay-it = Pay it
task-it-is-done = It is done
task-confirm = Confirm
task-not-yet = Not yet
task-keep-it = Keep it
task-take-other = Take the other
task-restore = Restore
task-delete-for-good = Delete for good
task-delete = Delete
task-change = Change { $title }
task-withdraw = Withdraw
task-change-2 = Change: { $title }
task-due-on = Due on
task-how-often = How often
task-reward-in-sats = Reward in sats
task-more-for-each-month = More for each month that it waits
task-highest-reward-0-for = Highest reward (0 for no limit)
task-notes = Notes
task-tag = Tag
task-new-tag = New tag
task-reminder-in-days-before = Reminder, in days before it is due (0 for none)

## Blocks

blocks-this-node-has-none = This node has none of these blocks.
blocks-block = Block { $height }
blocks-earlier = Earlier
blocks-later = Later
blocks-blocks = Blocks
blocks-round = Round
blocks-signed = Signed
blocks-not-yet = not yet
blocks-by-nodes = by { $nodes } nodes
blocks-state-digest = State digest
blocks-digest-of-actions = Digest of the actions
blocks-previous-block = Previous block
blocks-its-actions = Its actions: { $count }
blocks-actions-id-has-64 = An action's id has 64 hexadecimal digits.
blocks-id = Id
blocks-in-block = in block { $height }
blocks-refused = Refused
blocks-carried-out = Carried out
blocks-yes = yes
blocks-for = for { $subject }
blocks-action = An action

## Graph

graph-fork = a fork
graph-waits = waits
graph-latest-events = The latest events
graph-each-node-signs-events = Each node signs events that refer to the latest events it has received. From these alone, all nodes work out the same order. The newest events are on top, and filled ones have been ordered. A famous event was seen early by most nodes, and decides the order of those before it.
graph-picture = Picture
graph-table = Table
graph-events-of-table-column = The events of the table, a column for each node
graph-layer = Layer
graph-event = Event
graph-parents = Parents
graph-state = State
graph-famous = famous

## Explorer

explorer-open-these-pages-by = Open these pages by their address, or as localhost.
explorer-is-whole-number-such = `{ $name }` is a whole number, such as 12.
explorer-more-events = More events
explorer-this-node = This node: { $node }
explorer-final = Final
explorer-block = block { $height }
explorer-waiting = Waiting
explorer-actions-events = { $actions } actions, { $events } events
explorer-version = Version
explorer-protocol-version-of = { $version }, protocol version { $current } of { $newest }
explorer-blocks-height-or-id = A block's height, or the id of an action or event
explorer-find = Find
explorer-others = The others
explorer-nodes = The nodes
explorer-graph = The graph
explorer-this-is-not-among = This is not among the last { $events } events of the epoch.
explorer-created-by-its-nodes = Created, by its node's clock
explorer-event = Event { $id }
explorer-from-block = From block { $height }
explorer-who-nodes-were = Who the nodes were

## Peers

peers-has-signed-two-histories = Has signed two histories.
peers-silent = Silent.
peers-never-heard = Never heard.
peers-heard-s-ago-level = Heard { $seconds } s ago, level with this node.
peers-heard-s-ago-blocks = Heard { $seconds } s ago; blocks behind: { $blocks }.
peers-at-its-event = At its event { $number }.
peers-this-node-has-no = This node has no peers.
peers-peers = Peers
peers-this-node-knows-of = This node knows of no node that has signed two histories.
peers-has-signed-two-histories-2 = { $node } has signed two histories
peers-proof-consists-of-both = The proof consists of both events' headers with the node's signatures. To remove the node for good:
peers-proof = The proof
peers-that-was-in-earlier = That was in an earlier epoch. The node's log has the proof.
peers-forks = Forks

## Viewer

viewer-rosters = Rosters

## Visits

visits-you-are-guest-from = You are a guest from { $home }. Your tab here is filled from the one at home.
visits-no-site-is-open = No site is open to you at the moment.
visits-other-federations = Other federations
visits-be-guest-there = Be a guest there
visits-to-be-guest-there = To be a guest there, use a key without limits.
visits-end-visit = End the visit
visits-what-you-have-taken = What you have taken along comes back, and your devices are signed out there.
visits-this-federation-has-no = This federation has no contract with another one.
visits-you-are-guest-there = You are a guest there. { $taken } have left your tab for it, and { $returned } came back.
visits-sign-in-there-with = Sign in there with this device within a day. To use your fob there, ask their staff.
visits-go-to = Go to { $name }
visits-part-of-your-tab = Part of your tab moves there, and is topped up after each purchase. Their operators see your id and name, and could take up to your daily limit.
visits-sats-to-take-along = Sats to take along, or 0 for doors alone
visits-sats-day-at-most = Sats a day at most
visits-change-amounts-or-add = Change the amounts, or add a device
visits-be-guest = Be a guest

## Content

content-side-is-number-of = `side` is a number of pixels.
content-add-on-does-not = The add-on does not answer. Its operators find why in the log, under { $id }.

## Words that have another meaning elsewhere

# The title of the page, not the button.
search-title = Search
# The last day of a reservation.
equipment-reserve-to = To
# The site that something is sent to.
equipment-send-to = To
# A button that donates money.
tasks-give-to-budget = Give
# A button that frees a chore for others.
task-give-up-claim = Release
# A noun: whether a role is given or taken.
decisions-kind-of-change = Change
# The nodes have agreed on its position. Nothing was bought.
explorer-put-in-order = Ordered
explorer-event-is-ordered = ordered

## Camt

camt-line = line { $line }: { $fault }
camt-batch-without-details = it is the sum of { $transfers } transfers that the file does not list; your bank has them in a camt.054 file
camt-detailed-from-line = its transfers are read one by one, from line { $line } on
camt-notice-not-in-statement = it is only in a notice (camt.054), and may be part of a sum in the statement
camt-entry-has-no-valid = the entry has no valid day of booking
camt-entry-says-neither-debit = the entry says neither debit nor credit
camt-transfers-of-this-batch = the { $transfers } transfers of this batch do not add up to its amount, { $amount }

## Sheet

sheet-row-has-both-debit = the row has both a debit and a credit
sheet-row-has-no-amount = the row has no amount
sheet-balances-skip = The balance does not follow from row to row, so transfers may be missing. Export the statement without a filter.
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

## Xml

xml-file-is-xml-but = the file is XML, but no CAMT statement: download the statement as CAMT.053 or CSV

## Encoding

encoding-file-is-not-text = the file is not text: save it as text (UTF-8)
encoding-file-is-archive-unpack = the file is an archive: unpack it and use the files inside
encoding-file-is-pdf-export = the file is a PDF: export the data as CSV, or a bank statement as CAMT.053
archive-is-damaged = the ZIP archive is damaged or packed in an unusual way: unpack it and use the files inside
archive-too-large = the file unpacks to more than { $size } MiB: split it
archive-too-many = the archive has more than { $most } files: split it
archive-is-encrypted = the archive is protected by a password: unpack it and use the files inside
workbook-is-damaged = the workbook ({ $format }) is damaged, too large or protected by a password: open it and save the sheet as CSV (UTF-8)
workbook-too-large = the workbook has too many sheets, more than { $cells } cells or more than { $size } MiB of text: copy the table into a new file
workbook-other-sheets = Note: only the sheet { $sheet } was read, not { $others }. To import another sheet, save it as a file of its own.

## Balances

balances-is-not-in = { $cell } is not in { $currency }
balances-balance = Balance: { $fault }.
balances-balance-of-is-not = the balance of { $amount } is not imported
balances-has-opening-balance-already = has an opening balance already
balances-opening-balance = opening balance { $amount }

## Directory

directory-number-is-that-of = The number { $number } is that of { $name } ({ $id }), whose details differ. If that is the same person, write { $id } into a column member_id. If not, correct the number, or leave the column out if it only counts the rows (--column number=).
directory-may-be = This may be { $name } ({ $id }), or somebody else with that name. If it is the same person, write { $id } into a column member_id. If not, list both with their own member numbers, or add this one by hand.
directory-id-is-that-of = The id { $id } is that of { $name }. Take it out of this row, or change the name on the member's page first.
directory-pays-for-others = They pay for others, so nobody else can pay for them.
directory-family-is-full = One member pays for { $most } others at most.

## Fobs

fobs-doors-and-fobs = Doors and fobs
fobs-you-were-given-fob = You were given a fob.
fobs-my-doors-and-fobs = My doors and fobs
fobs-where-i-may-enter = Where I may enter
fobs-nowhere-at-moment = Nowhere at the moment.
fobs-open = Open { $name }
fobs-you-have-no-fob = You have no fob. The operator of your site gives them out.
fobs-use-it-at-another = Use it at another site
fobs-hold-it-to-reader = Hold it to a reader there, and send this within two minutes. That site's operator could then copy the fob, so do this only where you trust them.
fobs-id-of-that-door = The id of that door or vending machine
fobs-sats-day-that-it = Sats a day that it may spend there
fobs-allow-it-there = Allow it there
fobs-text = “{ $label }”
fobs-fob-at = Fob { $id } at { $site }
fobs-last-used-at = Last used at { $machine }:
fobs-to-confirm-or-change = To confirm or change it, use a key without limits, such as that of your first phone.
fobs-buy-something-with-it = Buy something with it within the hour: the machine lets you choose the PIN.
fobs-what-it-may-spend = What it may spend
fobs-confirm-it = Confirm it
fobs-whoever-finds-or-copies = Whoever finds or copies the fob can spend the first sum from your tab. Go on only if you have it in your hand.
fobs-sats-day = Sats a day
fobs-sats-day-with-pin = Sats a day with a PIN, or 0 for no PIN
fobs-once-it-is-confirmed = Once it is confirmed, it can be used at other sites, too. Go on only if you have it in your hand.
fobs-not-only-at-i = Not only at { $site }: I trust all operators with it
fobs-it-is-mine = It is mine
fobs-choose-new-pin = Choose a new PIN
fobs-you-do-that-at = You do that at a machine, with a purchase within the hour.
fobs-block-it = Block it
fobs-it-is-lost-or = It is lost, or not yours. Only an operator can give it out again.
fobs-new-fob = a new fob
fobs-fob-was-given = The fob was given to { $owner }. Correct its number, or take it out of this row.
fobs-stays-blocked = a blocked fob stays blocked
fobs-too-many = A member can have { $most } fobs at most.

## Transfers

transfers-money-that-went-out = Money that went out, and is not about dues
transfers-it-may-be-payment = It may be the payment that is booked already for { $day }
transfers-money-went-out-to = Money went out to a member. It may be a refund or a returned debit
transfers-it-has-total-of = It has the total of direct debit number { $number }, but does not name it
transfers-parts-add-up-to = The parts add up to { $sum }, which is more than the transfer
transfers-amount-may-include-fee = The amount may include a fee. Say how much the debit itself was
transfers-it-is-for-several = It is for several members or purposes, and does not fit their invoices. Say how much each gets
transfers-splitting-transfer-and-charging = Splitting a transfer and charging a fee need protocol version 2
transfers-its-day-has-not = Its day has not come yet
transfers-amount-is-zero-or = An amount is zero or too large
transfers-membership-of-is-not = The membership of { $name } is not this club's any more
transfers-only-of-what-has = Only { $paid } of what { $name } has paid is booked, so this cannot have come back
transfers-member-is-charged-only = A member is charged only a fee of up to { $most }, for a returned direct debit that was started here
transfers-takes-off-balance = Takes { $amount } off the balance
transfers-for = { $amount } for { $name }: { $what }
transfers-other-are-not-booked = the other { $amount } are not booked
transfers-member-gets-invoice-for = the member gets an invoice for the fee of { $fee }
transfers-club-bears-fee-of = the club bears the fee of { $fee }
transfers-line-is-not-transfer = Line { $line } is not a transfer.
transfers-line-there-is-no = Line { $line }: there is no direct debit number { $number }.
transfers-line-there-is-no-member = Line { $line }: there is no member "{ $id }" in this club.
transfers-line-this-club-keeps = Line { $line }: this club keeps no balances.
transfers-this-statement-is-of = This statement is of the account { $other }, but members pay into { $own }.
transfers-some-rows-cannot-be = Some rows cannot be read.
transfers-no-statement-has-covered = No statement has covered the days from { $from } to { $to }.
transfers-file-does-not-say = The file does not say which days it covers.
transfers-there-is-no-such = there is no such line
transfers-this-line-has-another = this line has another assignment already
transfers-some-transfers-still-need = Some transfers still need a decision.
transfers-recorded-before-for = Recorded before, for { $name }
transfers-it-is-in-record = It is in { $currency }: record it by hand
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

## Row

row-column = column { $header }: { $cause }
row-lies-in-future = { $day } lies in the future
row-is-not-whole-percentage = { $cell } is not a whole percentage from 0 to 100
row-cell-runs-into-next = the cell runs into the next row: look for a stray quote (")
row-row-has-no-name = the row has no name
row-percentage-may-be-all = this may be 1 % or 100 %: format the cell as text, and write it with the percent sign
row-birthday-is-partial = the birthday { $cell } is not a whole date and is left out
row-further-mail = only the first email address is kept, not { $others }
vcard-is-damaged = line { $line }: the vCard is damaged or incomplete: export the contacts again

## Numbers

numbers-is-not-amount = { $cell } is not an amount
numbers-has-more-decimals-than = { $cell } has more decimals than the currency
numbers-is-too-large = { $cell } is too large
numbers-may-have-thousands-or = { $cell } may have thousands or decimals: write it without a mark for thousands, like 1234.00

## Parts

parts-bytes-are-too-many = { $length } bytes are too many for QR codes: take a file instead
parts-parts-make-no-psbt = The parts make no PSBT: { $why }.

## Bbqr

bbqr-psbt-of-bytes-needs = a PSBT of { $length } bytes needs { $total } parts
bbqr-they-belong-to-more = they belong to more than one PSBT
bbqr-part-is-not-one = part { $index } is not one of { $total }
bbqr-part-of-is-missing = part { $number } of { $total } is missing
bbqr-what-was-compressed-cannot = what was compressed cannot be read
bbqr-part-has-unknown-header = a part has an unknown header
bbqr-they-hold-something-else = they hold something else, of type { $kind }
bbqr-part-has-characters-that = a part has characters that do not belong there

## Uniform

uniform-is-none-of = { $kind } is none of { $kinds }
uniform-part-says-of-itself = a part says of itself that it is one of several
uniform-number-of-parts-is = a number of parts is not within 1 and { $most }
uniform-lines-are-not-enough = { $lines } lines are not enough for its { $total } parts
uniform-they-hold-no-byte = they hold no byte string

## Table

table-file-is-xml-or = the file is XML or HTML: open it and save the sheet as CSV (UTF-8)
table-cells-under-headers-put = { $cells } cells under { $headers } headers: put quotes around a cell that holds { $separator }, or add the missing header

## Opt out

opt-out-this-unsubscribe-link-is = This unsubscribe link is not valid.
opt-out-less-mail = Less mail?
opt-out-you-would-get-no = You would get no news, reminders or receipts any more. Invoices and warnings still come.
opt-out-get-only-essential-mail = Get only essential mail
opt-out-you-get-only-essential = You get only essential mail
opt-out-to-change-that-open = To change that, open your details or tell the club.
opt-out-less-mail-2 = Less mail

## Offers

offers-nothing-changes-unless-you = Nothing changes unless you accept.
offers-end-of-offer = End of the offer:

## Tab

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

## Top up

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

## Buy

buy-this-form-was-sent = This form was sent from another site.
buy-nothing-was-chosen = Nothing was chosen.
buy-no-claim-code-can = No claim code can be made now.
buy-this-federation-takes-real = This federation takes real money only.

## Checkout

checkout-payment-as-qr-code = The payment as a QR code for a bitcoin wallet
checkout-time-left = Time left:
checkout-bitcoin-address = Bitcoin address
checkout-lightning-invoice-alone = Copy the Lightning invoice
checkout-open-lightning-wallet = Open Lightning wallet
checkout-price-was-not-genuine = The price was not genuine. Do not pay anything that you have seen here.
checkout-buy-something-else = Buy something else
checkout-pay-with-play-money = Pay with play money
checkout-pay-by-lightning-instead = Pay by Lightning instead
checkout-pay-on-chain-instead = Pay on the chain instead
checkout-your-claim-code = Your claim code
checkout-keep-it-and-show = Keep it, and show it to nobody but whoever pays you back.
checkout-members-can-put-money = Members can put the money on their balance.
checkout-received = Received
checkout-returned = Returned
checkout-kept-for-you = Kept for you
checkout-if-this-page-stops = If this page stops responding, continue here:
checkout-by-lightning = Pay with a Lightning wallet

## Live

live-too-many-pages-are = Too many pages are open. Reload this one.

## Purchases

purchases-open-purchases = Open purchases
purchases-from-your-balance-you = { $price } from your balance. You have { $left } left.
purchases-from-your-tab-you = { $price } from your tab. You have { $left } left.
purchases-you-have-made-no = You have made no such purchase.
purchases-take-your = Take your { $name }
purchases-for = { $product } for { $price }

## Shop

shop-for-programs = For programs:
shop-api = the API
shop-at = At { $site }.
shop-of-slots-have-something = { $full } of { $total } slots have something
shop-not-selling-now = Not selling now
shop-out-of-order = Out of order
shop-not-now = Not now
shop-there-is-no-machine = There is no machine { $id } for guests. Members buy under My page.
shop-what-would-you-like = What would you like?
shop-from-machine = From machine { $id }
shop-this-machine-does-not = This machine does not sell now.

## Words that have another meaning elsewhere

# An invoice that is not paid yet.
invoice-state-still-open = Open
# The button that transfers sats to another member.
tab-give-sats = Give

## Pad

pad-your-pin-please = Your PIN, please
pad-choose-pin-of-4 = Choose a PIN of 4 to 8 digits
pad-that-pin-was-wrong = That PIN was wrong
pad-same-pin-again = The same PIN again
pad-two-pins-were-different = The two PINs were different. Choose a PIN
pad-fob-is-read-it = The fob is read: it pays for what you choose now.
pad-did-you-choose-this = Did you choose this? Then hold your fob there once more.

## Page

page-only-person-who-runs = Only the person who runs this server can open this, in a browser that `dctrl-node sign-in` has signed in. The setting `operator.key` names their key.
page-verified = Verified
page-none-yet = None yet
page-last-backup = Last backup
page-address = Address
page-leave-it-empty-to = Leave it empty to keep the present one.
page-send-test-message-and = Send a test message and save
page-this-servers-data-are = This server's data are set aside, and it starts again as a standby of the server that has taken over.
page-invitation-link = Invitation link
page-take-over = Take over
page-drop-what-is-dated = Drop what is dated in the future
page-join-again = Join again
page-download = Download
page-folder = Folder
page-second-disk-or-network = A second disk or a network drive is best.
page-backups-are-on-same = The backups are on the same disk as the data. Download one from time to time, or choose another folder.
page-back-up-now = Back up now
page-show-recovery-key = Show the recovery key
page-only-this-key-opens = Only this key opens a backup. Keep it somewhere else than on this server.
page-backups = Backups
page-your-own-bitcoin-core = Your own Bitcoin Core
page-electrum-server = An Electrum server
page-esplora-server = An Esplora server
page-simulated-network-for-trying = A simulated network, for trying things out
page-where-this-server-looks = Where this server looks for payments
page-its-address = Its address
page-such-as-http-127 = Such as http://127.0.0.1:8332, ssl://electrum.example.org:50002 or https://esplora.example.org/api.
page-currency = Currency
page-fixed-price-of-one = Fixed price of one bitcoin
page-leave-it-empty-to-follow = Leave it empty to follow public exchanges.
page-test-connection-and-save = Test the connection and save
page-server-is-restarting = The server is restarting
page-there-is-no-backup = There is no backup yet.
page-starting = Starting
page-welcome = Welcome
page-choose = Choose
page-pin = PIN
page-machine-is-loading-its = The machine is loading its products.
page-thirsty-hungry-curious = Thirsty? Hungry? Curious?
page-see-what-there-is = See what there is
page-no-connection = No connection
page-machine-cannot-sell-anything = The machine cannot sell anything until the connection is back.
page-do-not-pay-anything = Do not pay anything now. What you have paid is safe.
page-there-is-nothing-in = There is nothing in this machine yet.
page-price-of-is-on = The price of { $slot } is on its way.
page-choose-again = Choose again
page-digits =
    { $count ->
        [one] { $count } digit
       *[other] { $count } digits
    }
page-ok = OK
page-hold-your-fob-to = Hold your fob to the reader.
page-more = { $due } more
page-give-it-back = Give it back
page-let-next-one-choose = Let the next one choose
page-i-have-code = I have the code
page-if-you-do-not = If you do not pay the rest, this code is worth what has come:
page-scan-code-with-bitcoin = Scan the code with a bitcoin wallet.
page-claim-code-as-qr = The claim code as a QR code
page-take-photo-of-it = Take a photo of it.
page-purchase = Purchase { $id }

## Quoter

quoter-no-answer-came-try = No answer came. Try again: it is paid once at most.
quoter-machine-has-no-connection = The machine has no connection now. Nothing was paid.
quoter-no-price-came-in = No price came in time. Nothing was paid.
quoter-your-balance-is-too = Your balance is too low for this. Nothing was paid.
quoter-that-is-more-than = That is more than you may spend today. Nothing was paid.
quoter-fobs-cannot-pay-for = Fobs cannot pay for this here: the site keeps no balances.
quoter-this-fob-cannot-pay = This fob cannot pay now. If you are a member, your page says why.
quoter-this-fob-is-blocked = This fob is blocked.
quoter-that-is-more-than-this = That is more than this fob may spend today.
quoter-that-takes-your-pin = That takes your PIN, which works only at the machine where you chose it.
quoter-pin-is-blocked-ask = The PIN is blocked. Ask for a new one on your page.
quoter-that-did-not-work = That did not work, and nothing was paid. Try again.
quoter-somebody-has-just-bought = Somebody has just bought the last one.
quoter-there-is-no-exchange = There is no exchange rate now. Try something else.
quoter-too-many-purchases-are = Too many purchases are waiting for payment. Try again soon.

## Ways

ways-hold-your-fob-to = Hold your fob to the reader, or put in cash.
ways-put-in-coins-or = Put in coins or notes.
ways-this-machine-takes-no = This machine takes no payment. Buy from it on your phone.
ways-you-can-also-pay = You can also pay with cash, or with your fob.
ways-you-can-also-pay-with = You can also pay with your fob.
ways-you-can-also-pay-with-cash = You can also pay with cash.

## Terminal

terminal-starting-machine-is-loading = Starting: the machine is loading its products.
terminal-press-key-to-see = Press a key to see what there is.
terminal-machine-sells-nothing-now = The machine sells nothing now. Do not pay anything.
terminal-type-slot-and-enter = Type the slot and Enter:
terminal-one-moment-price-of = One moment: the price of { $slot } is on its way.
terminal-enter-choose-again = Enter: choose again
terminal-enter-go-on = Enter: go on
terminal-esc-back = Esc: back
terminal-machine = { $federation } - machine { $machine }
terminal-total = Total
terminal-type-slot-or-barcode = Type a slot or barcode and Enter, or Esc to start over:
terminal-esc-cancel = Esc: cancel
terminal-esc-let-next-one = Esc: let the next one choose
terminal-left = { $amount }, { $time } left
terminal-claim-code = Claim code { $code }

## Form

form-type-name-then-pick = Type a name, then pick

## Goods

goods-about = about { $sats }
goods-no-exchange-rate = No exchange rate
goods-nothing-in-it = Nothing in it

## Contract

contract-all-that-have-no = all that have no shares of their own
contract-month-as-dues-by = { $price } a month, as dues by the plan { $plan }
contract-month-in-advance-from = { $price } a month, in advance, from the tab into the site's budget
contract-pays = Pays
contract-paid-to = { $member }, paid to { $address }
contract-sites-budget = the site's budget
contract-federation = the federation
contract-when-it-is-agreed = when it is agreed
contract-days-to-end-of =
    { $count ->
        [one] { $count } day, to the end of a period of the plan
       *[other] { $count } days, to the end of a period of the plan
    }
contract-days-to-end-of-month =
    { $count ->
        [one] { $count } day, to the end of a month
       *[other] { $count } days, to the end of a month
    }
contract-months =
    { $count ->
        [one] { $count } month
       *[other] { $count } months
    }
contract-begins = Begins
contract-least-term = Least term
contract-decided-by-operators-from = Decided by the operators, from { $day } on.
contract-more-than-half-of = more than half of the operators
contract-operator-of = an operator of { $site }
contract-and-for = { $first }, and for { $next }
contract-agreed-from-on = Agreed from { $day } on.
contract-it-waits-for = It waits for { $parties }.
contract-signed-by = Signed by { $names }.
contract-it-begins-on = It begins on { $day }.
contract-since = Since { $day }.
contract-it-binds-nobody-until = It binds nobody until all have signed.
contract-has-given-notice = { $name } has given notice.
contract-last-day = Last day: { $day }.
contract-are-owed-they-are = { $amount } are owed; they are taken from the tab when they are there.

## Message

message-to = to { $readers }

## Number

number-bytes =
    { $count ->
        [one] { $count } byte
       *[other] { $count } bytes
    }
number-kib = { $size } KiB
number-mib = { $size } MiB

## Fob

fob-spreadsheet-has-rounded-fobs = A spreadsheet has rounded the fob's number: keep that column as text.
fob-that-may-be-thousands = That may be thousands: leave the comma out, or give the card five digits, as in 4,00711.
fob-may-be-several = That looks like several fobs, since a facility code is 255 at most. In a list, put a semicolon between fobs.
fob-fobs-number-is-like = A fob's number is like 0012345678 (ten digits), 188,24910 or 00:BC:61:4E.
fob-bits-are-written = Write all, or which bits count, such as last-24 or first-32. At least 16 must count, and at most 64.

## Parse

parse-is-no-amount-write = `{ $text }` is no amount: write `1500` for satoshi, or `0.000015 BTC`
parse-is-no-whole-number = `{ $text }` is no whole number of satoshi: for bitcoin write `{ $number } BTC`
parse-could-be-satoshi-or = `{ $text }` could be { $whole } satoshi or a fraction: write `{ $whole }`, or for bitcoin `{ $number } BTC`
parse-could-be-or-write = `{ $text }` could be { $whole } or { $fraction }: write the one that you mean, without a comma
parse-is-too-large-or = `{ $text }` is too large, or has a fraction of a satoshi

## Payee

payee-is-no-bitcoin-address = `{ $text }` is no bitcoin address
payee-say-how-much-write = say how much: write ADDRESS=SATS, or a URI with an amount
payee-has-small-letters-and = { $address } has small letters and capitals, so it was changed or mistyped: copy it again
payee-is-no-bitcoin-address-it = { $address } is no bitcoin address: it was cut off or mistyped, copy it again
payee-uris-amount-is-no = the URI's amount `{ $value }` is no number of bitcoin with a point
payee-uri-asks-for-two = the URI asks for two amounts
payee-uri-demands-which-is = the URI demands `{ $name }`, which is not known here: ask for a plain address

## Price

price-is-no-price-write = `{ $shown }` is no price: write `1500` for sats, or a currency in three capitals, such as `EUR:2.50`
price-is-no-price-has = `{ $shown }` is no price: { $unit } has no decimals, write `{ $example }`
price-is-no-price-has-decimals =
    { $count ->
        [one] `{ $shown }` is no price: { $unit } has { $count } decimal, write `{ $example }`
       *[other] `{ $shown }` is no price: { $unit } has { $count } decimals, write `{ $example }`
    }
price-it-could-be-or = { $problem }; it could be { $whole } or { $fraction }

## Zone

zone-this-is-not-time = This is not a time zone. Write one such as Europe/Berlin or America/Vancouver.

## Roles: by themselves, and inside a sentence

role-operator = Operator
role-treasurer = Treasurer
role-staff = Staff
role-restocker = Restocker
role-member = Member
role-guest = Guest
role-copayer = Copayer
role-auditor = Auditor
role-in-sentence-operator = operator
role-in-sentence-treasurer = treasurer
role-in-sentence-staff = staff
role-in-sentence-restocker = restocker
role-in-sentence-member = member
role-in-sentence-guest = guest
role-in-sentence-copayer = copayer
role-in-sentence-auditor = auditor

## States of invoices, contracts, tasks, members, doors and other things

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
status-lightning-being-made = being made
status-lightning-open = open
status-lightning-held = held
status-lightning-being-claimed = being claimed
status-lightning-claimed = claimed
status-lightning-being-returned = being returned
status-lightning-returned = returned
status-lightning-closed = closed
status-task-deleted = Deleted
status-task-to-confirm = To confirm
status-task-kept = Kept
status-task-not-kept = Not kept
status-task-withdrawn = Withdrawn
status-task-overdue = Overdue
status-task-open = Open
status-task-claimed = Claimed
status-task-promised = Promised
status-contract-proposed = To be signed
status-contract-agreed = Agreed
status-contract-active = In force
status-contract-ended = Ended
status-contract-void = Not agreed
status-member-active = active
status-member-suspended = suspended
status-member-left = left
status-equipment-retired = Retired
status-slot-empty = Empty
status-open-to-partner = Open
verdict-open = Open
verdict-alarm = Alarm
verdict-closed = Closed

## The fields of a task, inside a sentence

task-field-title = title
task-field-notes = notes
task-field-day-due = day due
task-field-repetition = repetition
task-field-reminder = reminder
task-field-growth-in-a-month = growth in a month
task-field-highest-reward = highest reward
task-field-amount = amount
task-field-is-empty = empty

## A period of notice, and the key that clears a PIN

contract-notice-period = Notice
page-clear-digits = Clear
page-press-the-key = Press the key
page-now-press-on-machine = It is paid. Now press { $slot } on the machine.

## Months in full

month-long-1 = January
month-long-2 = February
month-long-3 = March
month-long-4 = April
month-long-5 = May
month-long-6 = June
month-long-7 = July
month-long-8 = August
month-long-9 = September
month-long-10 = October
month-long-11 = November
month-long-12 = December
month-long-with-year = { $month } { $year }

## More kinds of email

mail-kind-unspecified = Email
mail-kind-news = News
mail-kind-report = Report
mail-kind-payout = Payout
mail-kind-uncertain = Uncertain sale
mail-kind-alarm = Alarm
mail-kind-contract = Contract
mail-kind-promise = Task
mail-kind-loan = Loan
mail-kind-webhook = Webhook
mail-kind-addon = Add-on
mail-kind-low-balance = Low balance
mail-kind-application = Application
mail-kind-accepted = Application accepted
mail-kind-declined = Application declined
mail-kind-debit = Notice of a direct debit
mail-kind-notice = Notice of termination
mail-kind-signed-in = Sign-in by staff
mail-kind-recovery = Key recovery
mail-kind-approval = Request for approval
mail-cause-no-sender = No server could send it in time.
mail-cause-no-passwords = This mail server, like Microsoft 365, accepts no passwords, and DCTRL cannot sign in with OAuth. Use another provider or a relay.
mail-cause-no-key = The sending server cannot read the member's address. Check that its vault is unsealed.
mail-cause-unreachable = The mail server does not answer. Check its name on the page “This server”.
mail-cause-sign-in = The mail server does not accept the user name and password. Correct them on the page “This server”.
mail-cause-quota = The provider's sending quota is used up. It usually resets within 24 hours.
mail-cause-account = The provider does not let this account send it. Check the sender's address, or ask the provider.
mail-cause-later = The mail server has asked to try again later.
mail-cause-refused = The mail server has refused this email. Check the member's address.
mail-cause-with-code = { $cause } (Error { $code })

## More columns and rows of reports

report-column-month = Month
report-column-machine = Machine
report-column-slot = Slot
report-column-product = Product
report-column-put-in = Put in
report-column-sold = Sold
report-column-missing = Missing
report-column-left = Left
report-column-currency = Currency
report-column-taken-out = Taken out
report-column-difference = Difference
report-column-account = Account
report-column-opening = Opening
report-column-change = Change
report-column-closing = Closing
report-column-member = Member
report-column-standing = Standing
report-column-tab = Tab
report-column-balance = Balance
report-column-dues-in-advance = Dues in advance
report-column-dues-open = Dues open
report-column-dues-paid = Dues paid
report-column-not-late = Not late
report-column-up-to-30-days = Up to 30 days
report-column-up-to-60-days = Up to 60 days
report-column-up-to-90-days = Up to 90 days
report-column-longer = Longer
report-column-kind = Kind
report-column-name = Name
report-column-members = Members
report-column-site = Site
report-column-rewards = Rewards
report-column-chores = Chores
report-column-shares-earned = Shares earned
report-column-shares-unpaid = Shares unpaid
report-column-holds-by-lightning = Holds by lightning
report-column-holds-in-cash = Holds in cash
report-column-is-owed = Is owed
report-column-active = Active
report-column-overdue = Overdue
report-column-locked = Locked
report-column-suspended = Suspended
report-column-applied = Applied
report-row-plan = plan
report-row-group = group
report-row-family = (family)

## The standard wording of emails. One without a text of its own says what the node puts together.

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
email-kind-news =
    .subject = news
email-kind-low-balance =
    .subject = your balance is low
email-kind-report =
    .subject = the month's reports
email-kind-payout =
    .subject = a payout awaits you
email-kind-alarm =
    .subject = a machine needs you
email-kind-uncertain =
    .subject = did it come out?
email-kind-contract =
    .subject = about a contract
email-kind-promise =
    .subject = something is due
email-kind-webhook =
    .subject = a webhook is paused
email-kind-addon =
    .subject = about an add-on
email-kind-loan =
    .subject = a loan has run out
email-kind-application =
    Somebody has applied for membership. You can accept or decline the application on the page below.
    .subject = a new application
email-kind-accepted =
    Your application has been accepted. Welcome! Your first invoice comes in an email of its own.
    .subject = welcome
email-kind-declined =
    We are sorry, but your application has been declined.
    .subject = about your application
email-kind-notice =
    .subject = the end of your membership
email-kind-debit =
    .subject = direct debit of your dues
email-kind-fee =
    Your bank has returned our direct debit, and that has cost us a fee. Please pay { $amount } by { $pay_by }.

    { $how_to_pay }
    .subject = the fee for a returned debit
email-kind-signed-in =
    On { $what }, the club's staff let a new device into your account.

    If you did not ask for that, sign in on the page below, remove the device, and tell the board.
    .subject = staff have signed you in
email-kind-recovery =
    Somebody says that they are you and have lost their devices. They are asking for full rights to your account, in place of all the devices and passkeys that you have. { $what }

    If that is you, there is nothing to do. If not, sign in on the page below and press “I object”.
    .subject = is this you?
email-kind-approval =
    A member says that they have lost their devices, and asks for full rights on a new one. Before you approve, ask them in person or by phone for the code that it shows.
    .subject = a member asks for full rights

## Emails about passwords

account-email =
    Hello { $id },

    { $text }
    { "" }
account-email-code =
    you have asked for a code:

    { $code }

    It counts once, for ten minutes. Tell it to nobody.
    If that was not you, set up a new password from your page.
    That signs everybody out.
    .subject = Your code
account-email-reset =
    here you can choose a new password:

    { $link }

    The link counts once, for 30 minutes.
    If you have not asked for it, nothing needs to be done.
    .subject = A new password
account-email-changed =
    your password was changed.
    If that was not you, set up a new password from your page.
    That signs everybody out.
    .subject = Your password was changed
account-email-wrong-codes =
    several codes in a row were wrong, so none counts for a while.
    If that was not you, set up a new password from your page.
    That signs everybody out.
    .subject = Too many wrong codes
account-email-copied =
    one of your sessions was used from two places, so it was ended.
    Somebody may have copied it. Sign in again, and look at your purchases.
    .subject = You were signed out

## What the pages' scripts say

script-no-answer = The page does not answer. Try again in a little while.
script-needs-https = This page needs an address that begins with https.
script-no-passkey = No passkey was used. Try again, or choose another way.
script-forget = Forget it
script-not-taken = Not taken:
script-no-network = No network
script-not-sent = Not on the list yet
script-offline = This is how it was. What you do here is sent when it is back.

## Actions for joining and signing in

action-bank-book = Book a transfer
    .done = Booked the transfer.
action-bank-undo = Undo a booking
    .done = Undid the booking.
action-bank-columns = Remember a bank's columns
    .done = Saved how the columns are read.
action-club-invoicing = Change the invoice details
    .done = Saved. New invoices carry these details.
action-debit-start = Announce a direct debit
    .done = Announced the direct debit. Now download its file, and upload it to your bank.
action-debit-cancel = Cancel a direct debit
    .done = Cancelled the direct debit. Its members get an email.
action-club-page = Save the public page
    .done = Saved the public page.
action-everyday-set = Limit email links
    .done = Saved the limit.
action-key-issue = Sign a member in
    .done = Made the link.
action-passkey-add = Add a passkey
    .done = Added the passkey.
action-recovery-request = Ask for full rights
    .done = Asked the operators for full rights.

## Tabs

tabs-buy = Buy

## Application

application-this-club-takes-no = This club takes no applications at the moment.
application-this-club-takes-no-applications = This club takes no applications online. Please ask its board.
application-this-club-takes-applications = This club takes applications at another address:
application-become-member = Become a member
application-full-name = Full name
application-clubs-staff-can-read = The club's staff can read these details, and its members see your first name. Dues begin when the board accepts you.
application-i-have-account-already = I have an account already
application-fill-in-your-name = Fill in your name and your email address.
application-choose-one-of-plans = Choose one of the plans.
application-somebody-has-applied-to = Somebody has applied to { $club } with this email address. If that was you, confirm it with this link. It works once, for two days.
application-open-it-on-phone = Open it on the phone or computer that you want to use. If you did not apply, there is nothing to do: nothing has been stored.
application-check-your-email = Check your email
application-you-have-account = There is an account with this name and email address already. Sign in to see your membership, or to apply again.
application-use-another-address = Use another address
application-we-have-sent-link = We have sent a link to { $to }. Open it to send your application to the board.
application-confirm-your-application = { $club }: confirm your application
application-this-link-has-expired = This link has expired, or is not complete. Please apply again.
application-your-application-is-in = Your application is in
application-board-will-answer-by = The board will answer by email.
application-go-to-my-page = Go to my page
application-confirm-your-application-2 = Confirm your application
application-club = Club
application-this-browser-stays-signed = This browser stays signed in as { $name }. The applicant can sign in by email on another one.
application-this-also-signs-you = This also signs you in here, so use your own device and no private window.
application-send-my-application = Send my application

## Public page

public-page-there-is-no-such = There is no such club.
public-page-clubs = Clubs
public-page-clubs-language = The club's language
public-page-for-emails-to-members = For emails to members who have not chosen their own.
public-page-site-is-private-so = The site is private, so nobody sees this page.
public-page-this-node-sends-no = This node sends no email, so nobody can apply here yet.
public-page-logo = Logo
public-page-view = View
public-page-public-page = Public page

## Assets

assets-there-is-no-such = There is no such picture.

## Current user

current-user-this-node-cannot-read = This node cannot read your club's names, messages and tasks. For those, go here:

## Custodians

custodians-or = or
custodians-node-whose-address-your = the node { $node }, whose address your club can tell you

## Email limits

email-limits-too-many-emails-have = Too many emails have been asked for. Look in your spam folder, or try again in an hour.
email-limits-daily = This server cannot send more email today. Try again tomorrow.

## Language

language-language = Language

## Query

query-does-not-fit-here = “{ $text }” does not fit here: write a number with { $decimals } decimals at most.

## Recovery

recovery-is-this-you = Is this you?
recovery-see-whether-this-device = See whether it is this device
recovery-on-full-rights-to = On { $time }, full rights to your account were requested for a device that shows the code { $code }. It would replace all your devices and passkeys.
recovery-operators-have-approved-unless = The operators have approved. Unless you object, it takes effect on { $time }. Until then, nothing can be paid from your account.
recovery-if-that-was-you = If that was you, there is nothing to do. If not, object, and then check your devices under Account.
recovery-i-object = I object

## By email

by-email-email-me-link = Email me a link
by-email-if-is-members-address = If { $address } is a member's address, a link is on its way. It works once, for 30 minutes.
by-email-if-nothing-comes-look = If nothing comes, look in your spam folder, or ask your club which address it has for you.
by-email-use-this-link-to = Use this link to sign in. It works once, for 30 minutes.
by-email-if-you-did-not = If you did not ask for it, there is nothing to do.
by-email-your-link-to-sign = { $site }: your link to sign in
by-email-this-link-has-been = This link has been used, or has expired.
by-email-this-browser-is-signed = This browser is signed in as { $name }. To sign in as somebody else, first sign out under Account.
by-email-sign-in-as-on = Sign in as { $name } on this device?

## By staff

by-staff-do-this-only-in = Do this only in person. Whoever scans the code can buy, pay dues and open doors as { $name }, within a daily limit. { $name } is told by email.
by-staff-sign-them-in = Sign them in
by-staff-sign-in-on-new = Sign { $name } in on a new device
by-staff-show-code = Show the code
by-staff-this-code-has-been = This code has been used, or has expired. Staff can make a new one.
by-staff-let-scan-this-code = Let { $name } scan this code. It works once, for an hour.
by-staff-link-as-qr-code = The link as a QR code

## Full rights

full-rights-you-are-signed-in = You are signed in for everyday use: you can buy, top up, pay dues and open doors. Taking money out, adding passkeys and the admin pages need full rights.
full-rights-with-your-passkey-at = With your passkey, at once
full-rights-ask-operators = Ask the operators
full-rights-they-check-that-it = They check that it is you. A day after they approve, this browser gets full rights, and all your other devices and passkeys stop working. A lost phone can spend until they approve, and can cancel your request, so also tell the board at once.
full-rights-this-needs-browser-with = This needs a browser with scripts.
full-rights-ask-for-full-rights = Ask for full rights
full-rights-there-is-request-from = There is a request from another device. You can object to it on your page.
full-rights-approved = Approved
full-rights-this-browser-gets-full = This browser gets full rights on { $time }. Until then, nothing can be paid from your account.
full-rights-waiting-for-operators = Waiting for the operators
full-rights-tell-operator-this-code = Tell an operator this code, in person or by phone:

## Options

options-use-password = Use a password
options-i-have-lost-my = I have lost my phone
options-not-member-yet = Not a member yet?
options-use-passkey = Use a passkey
options-lost-your-phone = Lost your phone?
options-if-you-have-passkey = If you have a passkey
options-it-gives-this-device = It gives this device full rights at once. Then remove the lost phone under Account.
options-if-club-has-your = If the club has your email address
options-link-lets-you-buy = A link lets you buy, pay dues and open doors right away. Then ask for full rights: the lost phone is signed out a day after the operators approve.
options-if-you-have-neither = If you have neither
options-ask-your-clubs-staff = Ask your club's staff. They can sign you in on the spot, with a code that you scan.

## Reset

reset-forgotten-password = A forgotten password
reset-if-this-account-has = If this account has a password and an email address here, a link is on its way. It works once, for 30 minutes.
reset-code-of-your-app = The code of your app, or a recovery code
reset-change-it = Change it
reset-new-password = A new password
reset-whoever-was-signed-in = Whoever was signed in with the old one is signed out.
reset-your-password-is-changed = Your password is changed

## Sessions

sessions-you-have-recovery-codes =
    { $count ->
        [one] You have one recovery code left.
       *[other] You have { $count } recovery codes left.
    }
sessions-set-up-new-password = Set up a new password
sessions-you-have-none-setting = You have none. Setting one up needs full rights.
sessions-with-password-and-one = With a password and a one-time code, you can sign in at this address on any browser.
sessions-set-up-password = Set up a password
sessions-nobody-is-signed-in = Nobody is signed in with it.
sessions-signed-in-on = Signed in on { $time }
sessions-end-this-session = End this session
sessions-recent-activity = Recent activity

## Set up

set-up-authenticator-app = an authenticator app
set-up-email = an email
set-up-with-password-any-browser = With a password, any browser can sign in at this address, also without scripts. This node then signs for you, within a daily limit.
set-up-member-id = Member id
set-up-email-address-for-codes = Email address, for codes, warnings and a forgotten password
set-up-at-each-sign-in = At each sign-in, a code comes from
set-up-allow-password = Allow the password
set-up-connect-your-app = Connect your app
set-up-allow-it-on-device = Allow it on a device that has full rights: type this code there, under Account.
set-up-i-have-done-that = I have done that
set-up-that-is-this-browser = That is this browser
set-up-with-it-works-on = With { $option } it works on the admin pages too. Whoever runs this node could then approve in your name, so do that only at your own node.
set-up-scan-this-with-authenticator = Scan this with an authenticator app, or type the key below.
set-up-open-app = Open the app
set-up-key-as-qr-code = The key as a QR code for an authenticator app
set-up-finish = Finish
set-up-write-these-recovery-codes = Write these recovery codes down: they are shown only now. Each can take the place of a code, once.
set-up-i-have-them = I have them
set-up-your-password-is-ready = Your password is ready

## Src

src-there-is-no-page = There is no page at { $path }.

## Receipt

receipt-issued-by = Issued by
receipt-receipt-number = Receipt number
receipt-you-have-no-such = You have no such receipt.
receipt-change-of-balance = Change of the balance
receipt-balance-afterwards = Balance afterwards
receipt-amount-paid = Amount paid
receipt-dues-for = Dues for { $period }

## My pages

my-pages-home = Home
my-pages-hello = Hello
my-pages-hello-2 = Hello, { $name }
my-pages-your-membership-is-suspended = Your membership is suspended. Your balance stays yours. Ask an operator.
my-pages-you-have-left-your = You have left. Your balance stays yours. Ask an operator.

## Compose

compose-notice-was-taken-back = The notice was taken back, so your membership goes on.
compose-we-confirm-that-your = We confirm that your membership ends on { $day }. Invoices for the time after that are cancelled.
compose-request-is-no-longer = The request is no longer open.
compose-operators-have-not-approved = The operators have not approved it yet.
compose-operators-have-approved-it = The operators have approved it. It takes effect on { $time }.
compose-your-balance-is-you = Your balance is { $balance }. You can top it up in cash.
compose-your-balance-is-you-can = Your balance is { $balance }. You can top it up in cash, or by bank transfer:
compose-reference = Reference: { $reference }
compose-reports-of-are-attached = The reports of { $month } are attached, as of height { $height }.
compose-income-in-sats-where = Income, in sats where no currency is named

## Templates

templates-with-earlier-invoices-and = With earlier invoices and payments, { $sum } are open.
templates-they-are-collected-on = They are collected on that day, unless you pay before.
templates-in-bitcoin = In bitcoin, { $sats }:
templates-at-bank = At the bank, { $sum }:
templates-your-page-has-quickest = Your page has the quickest ways to pay.
templates-without-them-your-membership = Without them, your membership is locked on { $day }.
templates-to-get-only-essential = To get only essential mail:

## Plainer words for refusals that members meet

refusal-action-expired = That took too long, and was not carried out. Try again. If it keeps happening, check your device's clock.
refusal-action-key = This device or key is not known here. It may have been removed. Sign in again.
refusal-dues-dispute = You can object to an invoice only once, and only before you are locked out. Talk to the club.
refusal-key-action = This device or key is not allowed to do that. Sign in with a passkey, or on a device with full rights.
refusal-key-expired = The end date of this device or key has passed. Sign in again, or choose a later date if you are adding a key.
refusal-key-last = This is your last device or key file with full rights. Add another one first.
refusal-key-limited = This device or key does not have enough rights for that. Sign in with a passkey, or on a device with full rights.
refusal-key-limits = This needs a device or key with full rights.
refusal-machine-heartbeat = This machine or door cannot be reached at the moment. Try again shortly, or tell the staff.
refusal-machine-quarantined = This machine is out of order until an operator has checked and reset it.
refusal-machine-uncertain = This machine has not yet reported how its last sale ended. Try again shortly, or tell the staff.
refusal-member-recovery = Somebody has asked to replace your keys, so you cannot use your bitcoin tab for now. If that was not you, object to the request or tell an operator at once.
refusal-password-key = This password no longer works. Sign in another way, and set up a new one.
refusal-person-password = Erasing also removes the ways to sign in by email and password. So first ask for a refund of what is left on the tab, and hand over any admin role.
refusal-session-reused = This session was ended to keep your account safe. Sign in again.
refusal-tab-balance = There is not enough in the bitcoin tab for this. Top it up first, or choose a smaller amount.

## Ordinary messages that go with the recorded sentences

column-received = Received after fees
column-received-currency = Currency received
text-one-or-another = { $first } or { $next }
tab-statement-from-partner = from { $partner }
wallet-purpose-lift = lift { $id }

## Recorded: where a membership stands

recorded-membership-not-answered = The club has not answered yet.
recorded-membership-application-ended = The application has ended.
recorded-membership-club-ended = The club has ended it.
recorded-membership-operators-decided = The operators have decided so.
recorded-membership-ended-with = It has ended with { $day }.
recorded-membership-suspended = It was suspended by hand.
recorded-membership-invoice-unpaid = Invoice { $id } is unpaid.
recorded-membership-first-invoice = The first invoice is not paid yet.
recorded-membership-invoice-overdue = Invoice { $id } is overdue.
recorded-membership-invoice-late = Invoice { $id } is late.
recorded-membership-none-late = No invoice is late.
recorded-membership-mistake = It was imported by mistake.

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
recorded-invoice-waived = Waived by { $id }.
recorded-invoice-time-given = Time until { $day } was given by { $id }.
recorded-invoice-membership-ends = The membership ends before.
recorded-invoice-sats-came = { $sats } sats have come.
recorded-invoice-money-came = Money has come to the club.
recorded-invoice-payment-gone = A payment is gone from the chain.
recorded-invoice-payment-back = A payment has gone back.
recorded-invoice-debited = It is collected by direct debit.
recorded-invoice-debit-cancelled = The direct debit was cancelled.
recorded-invoice-booked-by-mistake = It was booked by mistake.
recorded-invoice-membership-ended = The membership has ended.
recorded-invoicing-prefix = A prefix has up to 12 letters, digits and dashes.
recorded-invoicing-creditor-id = This creditor ID is mistyped. It looks like DE98ZZZ09999999999.
recorded-invoicing-notice-days = Give 1 to 60 days of notice.
recorded-debit-day = Members need their notice, so choose a day from { $day } on, within 90 days.
recorded-invoice-no-price = There is no fresh price of a bitcoin in { $currency }.
recorded-invoice-too-much = An invoice is for one bitcoin at most.
recorded-invoice-unwatched = The nodes do not see bitcoin's blocks yet, so they would miss a payment.
recorded-invoice-no-wallet = This federation has no bitcoin wallet.
recorded-invoice-no-address = The descriptor has no more addresses.

## Recorded: what a club needs

recorded-need-custodian = No data custodian has the keys to the personal data of { $count } of the members. A former one hands them over while it runs with its vault unsealed.
recorded-need-applies = { $id } applies.
recorded-need-mail-came-back = Mail to { $id } has come back: they get none until their details are saved again.
recorded-need-disputed = Invoice { $id } is disputed.
recorded-need-paused = Invoice { $id } is paused. { $why }
recorded-need-next-invoice = The next invoice of { $id } waits. { $why }

## Recorded: why a machine does not sell

recorded-machine-sales-paused = Sales are paused by { $by }: { $reason }
recorded-machine-queue = Machine { $id } has { $count } purchases waiting. Try again in a minute.
recorded-machine-off = Machine { $id } is switched off.
recorded-machine-contradicted = Machine { $id } contradicted itself and waits for a reset.
recorded-machine-not-reported = Machine { $id } has not reported yet.
recorded-machine-silent = Machine { $id } has been silent for { $ms } ms.
recorded-machine-not-ready = Machine { $id } is not ready: { $why }.
recorded-machine-owes-receipt = Machine { $id } owes the receipt of its last order.

## Recorded: why an agent is not ready, or has not dispensed

recorded-agent-self-test = the self-test has not run yet
recorded-agent-journal-lost = the journal of this incarnation is lost; reset the machine
recorded-agent-first-beacon = the first beacon of this incarnation has not come yet
recorded-agent-order-missing = an order before the newest one never came
recorded-agent-blocks-unread = blocks up to { $height } were not read ({ $mark })
recorded-agent-other-roster = another roster has followed the one that ordered it
recorded-agent-too-late = it came too late
recorded-agent-other-hash = its payment hash is of another key
recorded-agent-no-slot = there is no slot "{ $slot }"
recorded-agent-latched = the drop sensor had latched
recorded-agent-not-latched = the drop sensor had not latched
recorded-agent-power-lost = power was lost around the pulse
recorded-agent-pulse-long = a pulse of { $ms } ms is too long
recorded-agent-ends = the agent ends
recorded-agent-cut-short = the pulse was cut short: the agent was told to end at once
recorded-agent-nothing-fell = the drop sensor saw nothing fall
recorded-agent-sensor-active = the drop sensor is active at rest
recorded-agent-sensor-silent = the drop sensor does not answer: { $error }
recorded-agent-line-not-at-rest = the line could not be put to rest: { $error }
recorded-agent-line-not-allowed = line { $id } is not among the allowed ones
recorded-agent-not-executable = program { $path } is not executable
recorded-agent-program-nothing = the program says that nothing was dispensed
recorded-agent-program-code = the program ended with code { $code }
recorded-agent-program-killed = the program was killed or did not end in time
recorded-driver-not-started = the driver { $path } cannot be started: { $error }
recorded-driver-died = the driver died
recorded-driver-died-with = the driver died ({ $status })
recorded-driver-hangs = the driver hangs
recorded-driver-hangs-in = the driver hangs: it did not end a { $what } in time
recorded-driver-version = the driver has interface version { $has }, and the agent needs { $needs }.x
recorded-driver-protocol = the driver broke the protocol: { $error }
recorded-driver-floods = the driver floods the agent
recorded-driver-starting = the driver is starting
recorded-driver-ended = the driver has ended
recorded-driver-board = the driver has not said yet that its board works
recorded-driver-not-free = the driver was not free for the vend

## Recorded: a machine's readings

recorded-reading-door-open = door is open
recorded-reading-door-closed = door is closed
recorded-reading-on = { $id } is on
recorded-reading-off = { $id } is off
recorded-reading-degrees = { $id } is { $value } °C
recorded-reading-percent = { $id } is { $value } %
recorded-reading-works = { $id } works
recorded-reading-degraded = degraded, { $id }: { $why }
recorded-reading-no-number = it holds no whole number
recorded-reading-door-fine = neither forced nor held open
recorded-reading-forced-open = forced open
recorded-reading-held-open = held open
recorded-reading-alarm-over = Its alarm is over.
recorded-reading-program-alarm = The program { $id } raises an alarm.
recorded-reading-open-to-everyone = open to everyone
recorded-reading-locked = not open to everyone
recorded-reading-stays-locked = it stays locked: if its lock is made for continuous power, set door.can_stay_unlocked = true in the agent's settings

## Recorded: the steps of a purchase

recorded-vend-quoted = A price was quoted.
recorded-vend-unit-held = One unit is held.
recorded-vend-on-their-way = { $sats } sats are on their way.
recorded-vend-missing = { $sats } sats are missing.
recorded-vend-payment-gone = The payment is gone.
recorded-vend-found-in-block = The payment was found in a block.
recorded-vend-paid = Paid.
recorded-vend-paid-forgiven = Paid; { $sats } sats were missing and forgiven.
recorded-vend-paid-more = Paid; { $sats } sats more than the price were credited.
recorded-vend-paid-cash = Paid in cash.
recorded-vend-no-payment = No payment came in time.
recorded-vend-underpaid = Underpaid; { $sats } sats were credited.
recorded-vend-given-up = Given up before a payment came.
recorded-vend-held-on-tab = The price is held on the tab.
recorded-vend-held-on-account = The price is held on the site account.
recorded-vend-held-by-lightning = The price is held by Lightning.
recorded-vend-came-late = { $sats } sats came too late and were credited.
recorded-vend-more-came = { $sats } sats more came and were credited.
recorded-vend-counted-sats-gone = A counted payment of { $sats } sats is gone from the chain.
recorded-vend-counted-gone = A counted payment is gone.
recorded-vend-surplus-gone = A payment beyond the price is gone.
recorded-vend-claim-redeemed = { $sats } sats went onto the tab of { $id }.
recorded-vend-too-many = Too many purchases were waiting for the machine.
recorded-vend-not-free = The machine was not free in time.
recorded-vend-order-issued = Order { $id } was issued.
recorded-vend-order-taken = The machine took the order.
recorded-vend-reported = The machine reported { $outcome_id }.
recorded-vend-reported-why = The machine reported { $outcome_id }: { $why }.
recorded-vend-decided-before = It had been decided before.
recorded-vend-no-receipt = No receipt came in time.
recorded-vend-journal-lost = The machine lost its journal while the order was out.
recorded-vend-payer-cap = The payer's cap of the day is reached: an operator decides.
recorded-vend-machine-cap = The machine's cap of the day is reached: an operator decides.
recorded-vend-nobody-knows = Nobody knows what the machine did; credited by itself.
recorded-vend-seen-at-machine = seen at the machine
recorded-vend-still-in-machine = it is still in the machine

## Recorded: Lightning invoices

recorded-lightning-goes-back = The payment goes back.
recorded-lightning-gone-back = The payment has gone back by itself.
recorded-lightning-replaced = Another invoice has taken its place.
recorded-lightning-machine-silent = Machine { $id } did not answer.
recorded-lightning-node-silent = The node did not answer.
recorded-lightning-time-over = The time is over.
recorded-lightning-cannot-take = Lightning cannot take it now.
recorded-lightning-would-run-out = The payment would run out before it could be taken.
recorded-lightning-not-taken = The node did not take it in time.
recorded-lightning-too-uncertain = Too many vends of its machine were uncertain today.
recorded-lightning-paid-at-machine = It was paid at the machine.
recorded-lightning-purchase-over = The purchase is over.
recorded-lightning-came-on-chain = Money has come on the chain.
recorded-lightning-receipt-late = The machine's receipt came too late.
recorded-lightning-no-preimage = The machine did not reveal the preimage.
recorded-lightning-operator-owes = The operator owes the federation as much as is allowed.
recorded-lightning-no-channel = No channel takes that much now.

## Recorded: the steps of a payout, and what it waits for

recorded-payout-proposed = Proposed; the transaction is fixed.
recorded-payout-approves = { $id } approves.
recorded-payout-rejects = { $id } rejects: { $reason }
recorded-payout-signed = Signed by { $names }: version { $version }.
recorded-payout-fee = Version { $version } pays { $sats } sats of fee.
recorded-payout-taken-back = Taken back: { $reason }
recorded-payout-version-takes-back = Version { $version } takes everything back: { $reason }
recorded-payout-lifts = Lifts version { $version } of { $id }.
recorded-payout-not-approved = Not approved in time.
recorded-payout-settled = Version { $version } is settled.
recorded-payout-gone = The transaction is gone from blocks and mempools.
recorded-payout-seen = { $id } is seen: version { $version }.
recorded-payout-broadcast-outside = { $id } was broadcast outside: version { $version }.
recorded-payout-stands-against = { $id } stands against what made the inputs: conflict { $number }.
recorded-payout-none-of-ours = { $id } is none of ours and spends the inputs: conflict { $number }.
recorded-payout-inputs-spent = { $id } has spent { $sats } sats of its inputs.
recorded-payout-inputs-replaced = { $id } stands where { $sats } sats of its inputs were made.
recorded-payout-off-list = { $id } was taken off the allow-list.
recorded-payout-onto-list = { $id } came onto the allow-list.
recorded-awaits-people = people: the chain contradicts the books
recorded-awaits-approvals = { $count } more approval(s)
recorded-awaits-confirmations = { $count } more confirmation(s)
recorded-awaits-signatures = { $count } more signature(s) of version { $version }
recorded-awaits-block = a block
recorded-awaits-broadcast = the broadcast, by the first of these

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
recorded-entry-back = back in the chain
recorded-entry-moved = moved in the chain
recorded-entry-shares = shares of who has none any more
recorded-entry-lightning-settled = Lightning settled
recorded-entry-debt-settled = debt settled
recorded-entry-taken-along = taken along to { $id }
recorded-entry-back-home = back home to { $id }
recorded-entry-statements = paid for statements

## Recorded: equipment; each follows a person's name

recorded-asset-listed = listed it
recorded-asset-changed = changed it
recorded-asset-retired = retired it
recorded-asset-lent = lent it to { $id }
recorded-asset-lent-until = lent it to { $id } until { $day }
recorded-asset-taken-back = took it back from { $id }
recorded-asset-sent = sent it to { $id }
recorded-asset-taken-in = took it in at { $id }
recorded-asset-reserved = reserved it from { $first_day } to { $last_day }
recorded-asset-cancelled = cancelled { $day } for { $id }

## Recorded: reminders by email

recorded-mail-bring-back = “{ $name }” was lent to you until { $day }. Please bring it back.
recorded-mail-task-due = “{ $title }” on the list “{ $list }” is due on { $day }.

## Recorded: contracts

recorded-contract-about = Contract { $id }: { $why }
recorded-contract-asks = { $id } asks you to sign version { $version }.
recorded-contract-all-signed = All have signed version { $version }. It holds from { $day }.
recorded-contract-turned-down = { $id } has turned down version { $version }.
recorded-contract-turned-down-for = { $id } has turned down version { $version }. { $reason }
recorded-contract-notice = { $id } has given notice. It ends with { $day }.
recorded-contract-other-version = { $id } has proposed another version.
recorded-contract-other-shares = The operators have decided on other shares.
recorded-contract-club-ended = The club has ended the membership.
recorded-contract-not-in-time = Not all have signed in time.
recorded-contract-ended = The contract has ended.
recorded-contract-hosting-open = Contract { $id }: { $sats } sats for hosting are open. Top up your tab.
recorded-contract-price-too-high = The price is more than there is.
recorded-contract-member-left = They have left the federation.
recorded-contract-no-club = There is no club at { $id }.
recorded-contract-other-club = The membership of another club has to end first, with all settled.
recorded-contract-club-full = A club lists { $count } people at most.
recorded-contract-no-plan = There is no plan { $plan }; there are: { $plans }.
recorded-contract-no-biller = The club has no outside biller.
recorded-contract-too-many-sites = One member has roles at { $count } sites at most.

## Recorded: webhooks, and other requests that a node sends

recorded-webhook-paused = The webhook { $id } of { $site_id } is paused: { $why }. Its events wait.
recorded-webhook-answers = the receiver answers { $code }
recorded-webhook-unreachable = the receiver cannot be reached
recorded-webhook-slow = the receiver has not answered in 15 seconds
recorded-webhook-certificate = the receiver's certificate or TLS is not good
recorded-webhook-no-http = the receiver speaks no HTTP
recorded-webhook-bad-url = the URL cannot be read
recorded-webhook-no-tls = the URL has no TLS, and `webhooks.private` does not name its host and port
recorded-webhook-not-public = the host has no public address, and `webhooks.private` does not name it
recorded-webhook-forgotten = the blocks behind the cursor are forgotten
recorded-webhook-secret = the secret cannot be unwrapped
recorded-webhook-error-or-redirect = the server has answered with an error or a redirect
recorded-webhook-answer-too-long = the answer is too long or cut off

## Recorded: scripts

recorded-script-failed = `{ $id }` failed: { $why }.
recorded-script-answered = `beside` answered { $answer }.
recorded-script-answered-why = `beside` answered { $answer }; { $why }.
recorded-script-out-of-bounds = its answer is not within { $least } to { $most } % of the list price
recorded-script-url = the URL is none of those that were decided on
recorded-script-fuel = it ran out of fuel
recorded-script-too-deep = its calls went too deep
recorded-script-memory = it went beyond its memory
recorded-script-division = a division failed
recorded-script-host = it called the host wrongly
recorded-script-trapped = it trapped
recorded-script-too-few = Too few nodes have run it.
recorded-script-results-differ = The nodes' results differ in: { $parts }.

## Recorded: add-ons and their releases

recorded-addon-does-not-run = The add-on { $id } of { $site_id } does not run. { $why }
recorded-addon-rolled-back = Release { $version } of { $id } is rolled back. { $why }
recorded-addon-at-site = At { $site_id }: { $why }
recorded-addon-not-healthy = At { $site_id } it was not healthy within { $seconds } s.
recorded-addon-not-healthy-why = At { $site_id } it was not healthy within { $seconds } s. { $why }
recorded-addon-taken-back = Its publisher has taken it back.
recorded-addon-no-site-left = No site that had it is left.
recorded-addon-node-left = That node has left the federation: name another one.
recorded-addon-site-not-allowed = Node { $id } does not have { $site_id } in `addons.sites`.
recorded-addon-unknown-kind = This node does not know its kind.
recorded-addon-no-kernel = Its kernel or initrd is not at the node so far.
recorded-addon-starting = It is being started.
recorded-addon-runs = It runs.
recorded-addon-runs-unchecked = It runs, and has not yet passed its health check.
recorded-addon-not-pinned = Its image is not pinned: name it as REPOSITORY@sha256:HEX.
recorded-addon-image-not-allowed = This node does not allow its image: add `{ $image }` to the setting `images`.
recorded-addon-no-network = This node lets no add-on reach the outside: turn on the setting `network`.
recorded-addon-check-needs-port = Its health check needs a port, and a path that begins with a slash.
recorded-addon-environment = Its environment must consist of NAME=VALUE.
recorded-addon-needs-at-least = It needs at least { $mib } MiB of memory and 1 percent of a core.
recorded-addon-memory-left = It asks for { $asked } MiB and { $left } are left: raise the setting `memory_mib_max`.
recorded-addon-cpu-left = It asks for { $asked } percent of a core and { $left } are left: raise `cpu_percent_max`.
recorded-addon-too-many = A node runs { $count } add-ons at most: remove another.
recorded-addon-no-engine-set = No container engine is set: name Docker's socket in the setting `engine`.
recorded-addon-engine-says = The engine says: { $error }
recorded-addon-engine-not-yet = The engine has not answered yet: ask again.
recorded-addon-no-engine = No engine answers: start Docker, and let the node's user open { $socket }.
recorded-addon-no-cgroups = The engine cannot limit containers: turn on the kernel's cgroups for memory, cpu and pids.
recorded-addon-pulling = Its image is being pulled.
recorded-addon-not-pulled = Its image is not here and cannot be pulled: { $why }
recorded-addon-pull-not-pinned = it is not pinned.
recorded-addon-pull-slow = it takes too long.
recorded-addon-pull-not-kept = the engine did not keep it.
recorded-addon-removed = Its container or network was removed by somebody else.
recorded-addon-ended-with = It ended with code { $code }: see its log.
recorded-addon-out-of-memory = It ran out of memory: give it more.
recorded-addon-check-silent = Its health check gets no answer: see its log.
recorded-addon-check-gives = Its health check gives { $status }: see its log.
recorded-addon-hypervisor-unreachable = Its hypervisor cannot be started or reached: { $error }.
recorded-addon-firecracker-refuses = Firecracker refuses it: { $error }
recorded-addon-hypervisor-ended = Its hypervisor ended with { $status }: see its log.
recorded-addon-kernel-panic = Its kernel panicked: see its log.
recorded-addon-time-limit = It was stopped at its time limit of { $seconds } s.
recorded-addon-powered-off = It powered off by itself.
recorded-addon-hypervisor-sought = A hypervisor is being looked for: ask again.
recorded-addon-needs-kvm = Firecracker needs KVM: let the node's user open /dev/kvm, or install QEMU (qemu-system-x86).
recorded-addon-no-hypervisor = No hypervisor was found: install QEMU (qemu-system-x86) or Firecracker, or name one in the setting `qemu` or `firecracker`.
recorded-addon-no-setpriv = Without setpriv a micro-VM could outlive the node: install util-linux.

## Recorded: alerts about machines

recorded-alert-silent = { $id } is silent
recorded-alert-not-ready = { $id } is not ready
recorded-alert-not-ready-why = { $id } is not ready: { $why }
recorded-alert-quarantined = { $id } is quarantined: it signed two different receipts
recorded-alert-reports = { $id } reports { $sensor_id }
recorded-alert-uncertain = vend { $id } on { $machine_id } is uncertain
recorded-alert-uncertain-why = vend { $id } on { $machine_id } is uncertain: { $why }

## Recorded: alerts about the node

recorded-alert-rules-older = the federation works by rules { $rules }, and this program knows { $newest }: when the other nodes have it, too, approve with `dctrl nodes upgrade`
recorded-alert-rules-newer = the federation works by rules { $rules }, and this program knows only { $newest }: it takes no part and shows an old state until a newer program is installed
recorded-alert-crashed = This node has crashed. Report what { $path } says, then delete that file.
recorded-alert-disk-full = the disk is nearly full: { $mib } MiB are free, and no new work is taken until there is room
recorded-alert-disk-damaged = the disk is damaged: { $error }; stop the node and see `dctrl db check`
recorded-alert-side-chain = chain { $id } does not run here: { $why }
recorded-alert-side-no-port = a node has no port for it
recorded-alert-side-no-listen = gossip.listen leaves no port for it
recorded-alert-stuck = { $name } has taken no event since block { $height }, for { $minutes } minutes
recorded-alert-bus = the bus cannot be followed: { $error }
recorded-alert-no-state = the node does not tell its state: { $why }
recorded-alert-not-followed = { $id } is not followed: { $why }.
recorded-alert-keeps-blocks = it keeps blocks from { $height } on only
recorded-alert-no-ticks = no node takes ticks
recorded-alert-vault-sealed = This node's vault is sealed, so no password works here until its operator has run `dctrl-node vault unseal`.
recorded-alert-vault-missing = This node's vault is not there, so no password works here until its operator has run `dctrl-node vault init`.
recorded-alert-data-keys = The keys to personal data are not up to date: { $why }
recorded-alert-database = The database takes no events and lines; they wait. `dctrl logs database` says why.
recorded-alert-log-no-seat = this node has no seat: its log ends at { $height }
recorded-alert-not-logged = events are not logged: { $error }
recorded-alert-frames-missing = frames after { $height } are missing: asking anew
recorded-alert-biller = The biller has not answered, which locks nobody: { $why }
recorded-alert-biller-json = what it says is no JSON with a `status` of paid, refused or pending

## Recorded: alerts about email

recorded-alert-mail = A mail did not go out: { $why }
recorded-alert-member-mail = A mail to a member did not go out: { $why }.
recorded-alert-mail-no-address = its address is none
recorded-alert-mail-too-many = too many wait
recorded-alert-mail-closed-address = this node cannot open the address
recorded-alert-mail-refuses = the server refuses it ({ $code })
recorded-alert-mail-refuses-now = the server refuses it for now ({ $code })
recorded-alert-mail-refuses-address = the server refuses the address ({ $code })
recorded-alert-mail-refuses-user = the server refuses `mail.user` or the vault's `mail/password` ({ $code })
recorded-alert-mail-refuses-passwords = the server refuses all passwords, so you need another mail server ({ $code })
recorded-alert-mail-refuses-quota = the server refuses more email until the sender's quota is reset ({ $code })
recorded-alert-mail-refuses-sender = the server refuses this sender ({ $code })

## Recorded: alerts about exchange rates

recorded-rate-none = there is no price for { $id }
recorded-rate-not-taken = no node takes prices
recorded-rate-excluded = { $source } is excluded from { $id }: { $why }
recorded-rate-jumped = jumped from { $before } to { $now } hundredths
recorded-rate-apart = { $now } stands apart from the median { $median }
recorded-rate-old = by its own time the quote is { $ms } ms old
recorded-rate-ahead = by its own time the quote is { $ms } ms in the future
recorded-rate-last-answer = the last good answer is { $ms } ms old
recorded-rate-unreachable = unreachable: { $error }
recorded-rate-limited = rate limited, retry after { $seconds } s
recorded-rate-says = it says "{ $words }"
recorded-rate-too-long = the answer is longer than { $bytes } bytes
recorded-rate-no-json = the answer is not JSON: { $error }
recorded-rate-no-number = there is no number at { $id }
recorded-rate-other-value = the answer has { $found } at { $id }, not { $expected }
recorded-rate-no-time = there is no time at { $id }
recorded-rate-bad-time = the time of the quote: { $error }

## Recorded: bitcoin backends, and alerts about them

recorded-backend-not-asked = { $id } ({ $backend }): not asked yet
recorded-backend-at-block = { $id } ({ $backend }): at block { $height }
recorded-backend-followed = { $id } ({ $backend }): at block { $height }, followed
recorded-backend-unreachable = the backend is unreachable: { $why }
recorded-backend-none = there is no backend
recorded-backend-warming-up = the backend is warming up: { $error }
recorded-backend-credentials = the backend refuses the credentials: { $error }
recorded-backend-lags = the backend lags: it has { $blocks } blocks of { $headers }
recorded-backend-other-chain = the backend's block 0 is { $found }, the federation's is { $expected }
recorded-backend-does-not-have = the backend does not have { $what }
recorded-backend-does-not-keep = the backend does not keep { $what }
recorded-backend-malformed = the backend's answer to { $what } is malformed: { $error }
recorded-backend-unproven = the backend does not prove { $what }: { $error }
recorded-backend-refused = the backend refused { $what } with { $code }: { $error }
recorded-backend-not-compared = the backends have not been compared yet
recorded-backend-other-block = { $first } has block { $one_id } at height { $height }, { $second } has { $other_id }
recorded-backend-payments-differ = { $count } payments are not shown alike by two backends: { $payments }
recorded-backend-payouts-held = payouts are held: { $why }
recorded-backend-payouts-unwatched = payouts are not watched: { $why }
recorded-backend-no-fee-rate = no fee rate is known: { $why }
recorded-backend-abstaining = abstaining from votes: { $why }
recorded-backend-no-observations = no node takes observations
recorded-backend-conflict = payout { $payout_id }: { $id } conflicts with the chain: { $error }
recorded-backend-cannot-watch = This node cannot watch the wallet: { $why }. Correct its settings, on the page This server or in the file.

## Recorded: alerts about Lightning, most of which follow "Lightning: "

recorded-lightning-restarted = Lightning has ended, and is started again: { $why }
recorded-lightning-away = the Lightning node does not answer: { $error }
recorded-lightning-chain-only = the last buyer could pay on the chain only. { $why }
recorded-lightning-closing = a channel is closed, and { $amount } wait for blocks. They come back to the wallet by themselves.
recorded-lightning-undecided = this node takes no payments until the operators allow it. Propose that on the Lightning page, or with `dctrl decisions propose-lightning`.
recorded-lightning-owes = { $id } owes { $owed }, and invoices stop at { $most }. Pay it on the Lightning page, or with `dctrl lightning settle`.
recorded-lightning-behind = the node is behind the chain, and makes no invoices. Check that the bitcoin backend is running and up to date.
recorded-lightning-dry = the channels run dry: only { $amount } more can come in. Pay an invoice from them or buy more capacity, on the Lightning page or with `dctrl lightning`.
recorded-lightning-no-peer = no channel's peer is connected, so there are no invoices. Check this server's internet connection, then ask the peer.
recorded-lightning-no-estimates = the bitcoin backend has no fee estimates yet. After its first start, or after 60 hours offline, bitcoind has to watch some blocks first. It never has any with `blocksonly`.
recorded-lightning-no-offer = The provider has made no offer. Check its address, and which sizes and durations it sells. { $error }
recorded-lightning-none-open = no channel is open, so there are no invoices. Buy one from a provider on the Lightning page, or with `dctrl lightning buy`.
recorded-lightning-waits = Lightning cannot start yet, and keeps trying: { $why }
recorded-lightning-opening = a channel is being opened. Buyers can pay through it after a few blocks.
recorded-lightning-needs-funds = The node's wallet has { $has } and needs { $needs } for this. Add funds, and wait for a block.
recorded-lightning-last-order = The last order is paid, and its channel is not open yet. Wait for that first.
recorded-lightning-order-over = This order is paid already, or has expired.
recorded-lightning-order-unsure = The provider does not confirm that this order is still unpaid, so nothing was sent. Look again in a minute.

## Recorded: notes in the place of personal texts

recorded-note-erased = [erased]
recorded-note-encrypted = [encrypted]
recorded-note-elsewhere = [encrypted: read it at { $any_of }]
recorded-note-details-elsewhere = This node cannot open the personal data. Ask { $any_of }.

## Recorded: a password's activity, devices and keys

recorded-access-password-set-up = password set up
recorded-access-password-changed = password changed
recorded-access-wrong-code = wrong code
recorded-access-signed-in = signed in with { $why }
recorded-access-signed-out = signed out
recorded-access-copied-session = a copied session was ended
recorded-access-signed = signed { $id }.{ $rest }
recorded-access-signed-several = signed { $id }.{ $rest } ({ $count } actions)
recorded-device-program = a program
recorded-device-program-on = a program on { $id }
recorded-device-firefox-on = Firefox on { $id }
recorded-device-chrome-on = Chrome on { $id }
recorded-device-safari-on = Safari on { $id }
recorded-label-password = password at { $id }
recorded-label-from-home = from home

## Recorded: faults in personal details

recorded-details-too-long = The { $id } can have { $most } bytes at most.
recorded-details-no-mail = "{ $typed }" is no mail address, such as bob@example.org.
recorded-details-no-day = "{ $typed }" is no day, such as 1990-02-28.
recorded-details-iban = The IBAN "{ $typed }" is mistyped.
recorded-details-mandate-iban = A mandate needs an IBAN.
recorded-details-mandate-id = A mandate reference has up to 35 characters: letters without accents, digits and plain punctuation.
recorded-template-no-placeholder = { $written_id } is no placeholder. Write { $id }.

## Recorded: faults in a wallet's descriptor

recorded-descriptor-no-checksum = The descriptor has no checksum.
recorded-descriptor-invalid = The descriptor is not valid: { $error }.
recorded-descriptor-kind = The descriptor is not wsh(sortedmulti(…)).
recorded-descriptor-too-many = More than { $count } copayers.
recorded-descriptor-several = There are descriptors of more than one wallet.
recorded-descriptor-key-network = Key { $id } belongs to another network.
recorded-descriptor-key-origin = Key { $id } lacks its origin [fingerprint/path].
recorded-descriptor-key-hardened = Key { $id } has a hardened step below its public key, which nobody can derive.
recorded-descriptor-key-end = Key { $id } does not end in /*.
recorded-descriptor-key-kind = Key { $id } is not one extended public key.
recorded-descriptor-key-twice = Key { $id } stands twice.

## Recorded: how a PSBT deviates from what was ordered

recorded-psbt-too-long = A PSBT has at most { $most } bytes, not { $bytes }.
recorded-psbt-malformed = This is no PSBT: { $why }.
recorded-psbt-after-its-end = { $bytes } bytes come after its end
recorded-psbt-magic = invalid magic
recorded-psbt-beginning = it does not begin as a PSBT does
recorded-psbt-ends-early = it ends too early
recorded-psbt-unreadable = it cannot be read
recorded-psbt-version = This is a PSBT of version { $version }; hand it in as version 0.
recorded-psbt-signature-unreadable = A signature cannot be read: { $why }.
recorded-psbt-output = Output { $id } is not what was ordered.
recorded-psbt-transaction = This is transaction { $found }, not { $expected }.
recorded-psbt-final = Input { $id } is already final; hand in the signatures, not the finished transaction.
recorded-psbt-sighash = Input { $id } is signed with another sighash type than ALL.
recorded-psbt-head-field = The head has a field that was not ordered: { $why }.
recorded-psbt-input-field = Input { $id } has a field that was not ordered: { $field }.
recorded-psbt-output-field = Output { $id } has a field that was not ordered: { $field }.
recorded-psbt-strangers-key = an extended key of a stranger
recorded-psbt-other-key = Input { $id } is signed by { $key }, which is no key of the wallet.
recorded-psbt-invalid-signature = The signature of { $fingerprint } on input { $id } is not valid.
recorded-psbt-some-inputs = { $id } has signed some inputs only.
recorded-psbt-no-signature = There is no signature in it.

## Recorded: the notes of reports, and the titles of search results

recorded-report-as-of = As of { $day }.
recorded-report-books = What a site has is positive, and what it owes or has earned is negative.
recorded-report-cash = Coins and notes in machines. They are the site's, and are not in the report of its income.
recorded-report-members = Members at the end of each month.
recorded-report-stock = In units; what is left was there on { $day }.
recorded-report-income = In sats, where no currency is named. Dues count at the rate of their invoice; billed is less what was waived.
recorded-report-accounts = In sats: what the federation has is positive, what it owes or has earned negative.
recorded-report-balances = In sats, on { $day }.
recorded-report-aging = Open dues in sats, by how late they were on { $day }.
recorded-report-groups = Dues in sats, by the plans and groups that members had on { $day }.
recorded-report-settlement = In sats, on { $day }. Who is owed less than nothing owes the federation.
recorded-report-chores = In sats. Only chores with a reward are counted.
recorded-search-payout = Payout of { $sats } sats
recorded-search-sale = Sale of { $id } at { $machine_id }

## Incidents

recorded-halted = The servers cannot take purchases right now, and this one will not be dispensed.
recorded-halted-by-clock = The server's last block is dated in the future, because its clock is or was wrong.
recorded-incident-future-block = The last block is { $minutes } minutes in the future, so nothing can be decided until { $time }.
recorded-incident-wait-or-rewind = If this server's clock is wrong, correct it; if it was wrong before, wait or drop those blocks.
recorded-incident-clock-behind = This server's clock is { $minutes } minutes behind the federation's.
recorded-incident-clock-ahead = This server's clock is { $minutes } minutes ahead of the federation's.
recorded-incident-clock-was-ahead = This server's clock was ahead, so the others leave it out until { $time } unless you rewind it.
recorded-incident-only-voter-down = { $node } is off, and it is the only node that votes: nothing can be decided.
recorded-incident-no-quorum = { $down } of { $all } nodes are off ({ $nodes }): nothing can be decided.
recorded-incident-start-or-take-over = Start what is off, or if it is lost for good, let another server take over.
recorded-incident-node-down = The node { $node } is off, or cannot be reached from here.
recorded-incident-one-more = One more failure would stop all sales and changes.
recorded-incident-standby-down = The standby { $node } is off, or cannot be reached from here.
recorded-incident-few-voters = All { $count } voting nodes are needed, so one failure would stop all sales and changes.
recorded-incident-few-voters-advice = Add nodes until there are four, or let one vote and the others stand by.
recorded-incident-no-data = This server has run before, but its data folder is empty: check the setting `data` and the disk, or restore a backup.
recorded-incident-other-disk = This server runs from a backup or a copy, so it only follows and nothing can be decided.
recorded-incident-other-disk-advice = If its old disk will never run again, let it take over.
recorded-incident-recovered = On { $time }, { $node } went on alone with what it had at { $kept }.
recorded-incident-recovered-advice = Whatever was entered or sold in between is lost: enter it again.
recorded-incident-missing-blocks = At least { $count } later blocks could not be recovered.
recorded-incident-bitcoin = This server's bitcoin backend does not work.
recorded-incident-unclaimed = { $sats } sats were paid to addresses from before a recovery, and wait in the account { $id } until you find out whose they are.
recorded-incident-silent-machine = The machine or door { $id } has stopped answering: check its power and network.
recorded-incident-backup = The backup is overdue, because the last attempt has failed: { $why }
recorded-incident-certificate = There is no fresh certificate for { $domain }: { $why }
recorded-incident-joining = This server waits for an operator at { $url } to accept it with the code { $code }.
recorded-incident-join-failed = This server cannot ask to join: { $why }
recorded-incident-shut-out = Another server took over on { $time }, so this one takes no part any more.
recorded-incident-lost-actions = What only this server has recorded is listed in { $file }.

## Edit

edit-is-not-name-or = "{ $typed }" is not the name or address of a server.
edit-write-currency-as-three = Write the currency as three letters, such as EUR or USD.
edit-write-daily-limit-as = Write the daily limit as a number, such as 500.
edit-certificate-needs-domain-such = A certificate needs a domain, such as club.example.org, and the setting https.listen.
edit-enter-your-own-email = Enter your own email address, such as ada@example.org.
edit-your-server-can-send = Your server can send email. It will write to this address when something needs you.
edit-test-message = { $club }: test message
edit-mail-server-does-not = The mail server { $host } does not accept this user name and password.
edit-test-message-could-not = The test message could not be sent through { $host }: { $why }
edit-bitcoin-backend-does-not = The bitcoin backend does not answer: { $why }

## Operations

operations-server-starts-again-and = The server starts again, and then goes on.
operations-your-server-has-approved = Your server has approved it.
operations-your-server-has-approved-it = Your server has approved it. It takes effect when enough of the others have, too.
operations-this-server-sends-no = This server sends no more email.
operations-test-message-is-on = A test message is on its way to { $address }.
operations-bitcoin-backend-answers = The bitcoin backend answers.
operations-other-servers-and-machines = The other servers and the machines were not told: { $why }
operations-to-sign-in-at = To sign in at a new address, run `dctrl-node sign-in` on the server.
operations-backup-is-written-and = The backup is written and verified.
operations-this-server-takes-part = This server takes part in its federation, so it has no need to join again.
operations-this-invitation-is-to = This invitation is to another federation.
operations-tell-code-to-person = Tell the code { $code } to the person who has invited you.
operations-that-server-is-not = That server is not asking any more.
operations-your-server-is-accepted = Your server is accepted. Now the operators have to make you one of them, on their Federation page.

## Plan

plan-import-settings-and-plans = Import the settings and plans
plan-import-members = Import the members
plan-import-their-families = Import their families
plan-import-fobs = Import the fobs
plan-this-club-has-another = This club has another plan of the name { $plan } already. Create a new club under Settings, and import into that.
plan-this-club-has-plans = This club has plans in another currency. Create a new club under Settings, and import into that.
plan-somebody-here-has-same = Somebody here has the same bank reference, so these get a new one: { $names }.
plan-open-applications-are-not = Open applications are not imported: { $names }.
plan-suspend-these-members-again = Suspend these members again afterwards: { $names }.
plan-bitcoin-paid-in-advance = Bitcoin paid in advance, bottle deposits and shares of sales stay in the old federation. Settle them there: { $names }.
plan-file-has-no-fob = The file has no fob key. Give your readers the same one that they had before.
plan-this-server-is-not = This server is not part of the federation, so it cannot take over.
plan-where-several-servers-vote = Where several servers vote, only one of those can take over.
plan-this-server-has-only = This server has only just started, and still listens for the others. Try again in a few seconds.
plan-federation-works-so-there = The federation works, or did a few seconds ago, so there is nothing to take over.
plan-this-server-is-still = This server is still fetching blocks from { $node }. Try again in a moment.
plan-goes-on-as-only = { $node } goes on as the only server that votes, with everything up to { $time }. Whatever happened later is lost.
plan-shut-out-until-invited = Shut out until invited again: { $replaced }. Do this only if waiting for them is not possible.
plan-remove-custodians = Afterwards, remove them from your club's data custodians under Settings, or its plans and settings cannot be changed.
plan-personal-data-that-only = Personal data that only they can read stay unreadable until one of them is restored and joins again.
plan-make-sure-that-none = Make sure that none of these standbys has taken over already: { $unheard }.
plan-machines-obey-no-single = Machines obey no single voter of several. Afterwards, copy { $file } over the genesis file of each machine and standby, and restart them.
plan-nothing-of-this-server = Nothing of this server is dated in the future.
plan-do-this-only-if = Do this only if the present time on this server is right: { $time }.
plan-server-asks-others-to = The server asks the others to let it start anew. Nothing is lost.
plan-this-server-no-longer = This server no longer has its first blocks, so it cannot rewind. Restore a backup from before the clock was wrong.
plan-whatever-was-entered-or = Whatever was entered or sold while the clock was wrong is dropped, and listed in { $file }.

## Setup

setup-enter-clubs-name-and = Enter the club's name and your own, each with up to { $max } characters.
setup-holds-server-already-and = { $folder } holds a server already, and nothing is overwritten.

## Servers

servers-with-standby-your-club = With a standby, your club can go on if this server is lost.
servers-standby-has-copy-of = A standby has a copy of everything, and can take over. Once there are four servers, they all vote, and any one may fail.
servers-of-servers-that-vote = Of the { $all } servers that vote, { $needed } have to work.
servers-only-can-read-your = Only { $node } can read your members' personal data. So that they outlast it, add a second data custodian under Settings.
servers-invite-server = Invite a server
servers-catching-up = Catching up
servers-standby = Standby
servers-votes = Votes
servers-needs-bitcoin-backend-before = needs a bitcoin backend before it can vote
servers-make-operator = Make { $name } an operator
servers-can-then-sign-in = { $name } can then sign in at { $node }, and has a say in all decisions of the federation.
servers-let-vote-alone = Let { $name } vote alone
servers-all-other-servers-become = All other servers become its standbys. Nothing is lost, and the club then depends on { $name }.
servers-remove = Remove { $name }
servers-gets-no-more-data = { $name } gets no more data, once enough servers have approved. Its operator keeps their role until a decision ends it.
servers-ask-for-code-that = Ask { $name } for the code that their server shows, and accept only if it is this one:
servers-standby-gets-copy-of = A standby gets a copy of the whole ledger. While only one server votes, a standby can also take over from it. Accept only somebody whom you trust with that.
servers-asks-to-add-server = { $name } asks to add the server { $node }
servers-proposed-add-standby = Proposed: add the standby { $node }
servers-proposed-remove = Proposed: remove { $node }
servers-proposed-votes-alone = Proposed: { $node } votes alone
servers-proposed-moves-to = Proposed: { $node } moves to { $address }
servers-proposed-server-gets-another = Proposed: a server gets another key
servers-send-this-link-to = Send this link to the person who is to run another server. It works for seven days.
servers-they-install-dctrl-and = They install DCTRL, and paste the link into its set-up page. Their server then appears on the Federation page, where you accept it.
servers-their-server-has-to = Their server has to reach yours, but yours need not reach theirs.
servers-invitation-to-run-server = An invitation to run a server
servers-install-dctrl-on-your = Install DCTRL on your own server, and open the link that it prints. Choose "I have an invitation to a federation" there, and paste the whole address of this page.

## Fields

fields-address-of-this-server = Address of this server
fields-its-domain-or-its = Its domain, or its address in your network. Members and machines reach it there.
fields-this-is-public-domain = This is a public domain: get a certificate from Let's Encrypt, whose terms I accept
fields-starttls-usually-on-port = STARTTLS, usually on port 587
fields-tls-usually-on-port = TLS, usually on port 465
fields-none-for-mail-server = None, for a mail server on this computer
fields-your-email-address = Your email address
fields-test-message-goes-there = The test message goes there, and warnings about this server.
fields-mail-server = Mail server
fields-as-your-provider-names = As your provider names it, such as smtp.example.org. Add a port like :2525 if it is unusual.
fields-encryption = Encryption
fields-user-name = User name
fields-sender = Sender
fields-address-that-members-get = The address that members get emails from. Leave it empty if it is the user name.
fields-daily-limit = Emails per day
fields-daily-limit-hint = Your provider's limit, if it has one. News then leaves room for invoices, codes and alarms. For Gmail, 500 is assumed.
fields-dkim-and-microsoft = This server does not sign emails: set up DKIM and SPF for your domain with your provider. Microsoft 365 is ending passwords for sending, so choose another provider or a relay.

## Wizard

wizard-setting-it-up-takes = Setting it up takes a one-time link. If you have installed it, this command on the server prints yours:
wizard-this-server-is-not = This server is not set up yet
wizard-your-server-becomes-standby = Your server becomes a standby of a federation that has invited you.
wizard-start-club-of-your = Start a club of your own instead
wizard-your-club-starts-alone = Your club starts alone, on this server. Others can join later.
wizard-i-have-invitation-to = I have an invitation to a federation
wizard-name-of-your-club = Name of your club
wizard-three-letters-such-as = Three letters, such as EUR or USD.
wizard-time-zone = Time zone
wizard-your-name = Your name
wizard-email-you-can-add = Email (you can add it later)
wizard-set-up = Set up
wizard-to-bring-back-server = To bring back a server that was lost, run this there instead:
wizard-set-up-this-server = Set up this server
wizard-tell-this-code-to = Tell this code to the person who has invited you
wizard-they-see-same-code = They see the same code on their Federation page, and accept your server there.
wizard-write-down-your-recovery = Write down your recovery key
wizard-this-server-makes-encrypted = This server makes an encrypted backup every day. Only this key opens one, so keep it somewhere else than on the server.
wizard-i-have-key-continue = I have the key: continue
wizard-if-cannot-be-reached = If { $url } cannot be reached yet, continue at the present address.
wizard-your-server-is-ready = Your server is ready

## Mailer

mailer-on-command-line = On the command line:
mailer-server-has-sent-this = The server { $node } has sent this. You get one email for each incident.

## Moving

moving-step-of = Step { $number } of { $all }
moving-that-step-is-done = That step is done.
moving-one-file-holds-your = One file holds your plans and members with their open invoices, balances, bank references and fobs.
moving-it-is-not-encrypted = It is not encrypted, and includes personal data and the key to your fobs. Keep it safe, and delete it after the move.
moving-export-club = Export the club
moving-import-such-file-into = Import such a file into { $club }. You see what it holds first. Pair your doors and machines afterwards.
moving-exported-club = Exported club
moving-take-it-along = Take it along
moving-bring-it-here = Bring it here
moving-move-club = Move the club
moving-exported = Exported
moving-members-keep-their-references = Members keep their references for bank transfers, and their fobs. They sign in anew by email, and set their fobs' limits and PINs again. Paid invoices and past purchases stay in the old federation.
moving-check-this-import = Check this import
moving-imported = Imported { $club }.

## File

file-this-is-not-whole = This is not a whole export of a club. A member list from a spreadsheet goes to Members, Import.
recorded-invoice-imported = It has come from another federation.

## Documents

documents-tax-number = Tax number: { $number }
documents-write-tax-rate-in = Write a tax rate in percent, such as 19 or 7.7.
documents-receipt-for-invoice = Receipt for invoice { $number }
documents-invoice = Invoice { $number }
documents-invoice-number = Invoice number
documents-invoice-date = Invoice date
documents-member-number = Member number
documents-membership-dues = Membership dues ({ $plan }), { $period }
documents-membership-dues-2 = Membership dues, { $period }
documents-tax = Tax, { $rate }%
documents-description = Description
documents-we-received-on-thank = We received { $amount } on { $day }. Thank you.
documents-this-invoice-was-paid = This invoice was paid on { $day }.
documents-what-was-open-of = What was open of this invoice was waived on { $day }. There is nothing to pay.
documents-please-pay-by = Please pay { $amount } by { $day }.
documents-by-bank-transfer = By bank transfer
documents-scan-code-with-your = Scan the code with your banking app.
documents-in-bitcoin = In bitcoin
documents-there-is-no-such = There is no such invoice among the member's last 120.
documents-this-invoice-is-not = This invoice is not paid, so it has no receipt.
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
documents-payment = Payment
documents-paid-in-bitcoin = Paid in bitcoin
documents-correction = Correction
documents-sale = Sale
documents-refund = Refund
documents-there-is-nothing-to = There is nothing to report.
documents-at-end-of-each = At the end of each month.
documents-payment-by-bank-counts = A payment by bank counts on the day on which the bank booked it.
documents-balances-held-for-members = Balances held for members
documents-accounts = Accounts
documents-what-club-has-is = What the club has is positive. What it owes or has earned is negative.
documents-stock = Stock
documents-annual-report = Annual report { $year }
documents-as-of = { $club }, as of { $day }
documents-follows-by-email = We will tell you
documents-payment-back = Payment taken back
documents-billed-in-bitcoin = An invoice that can be paid in bitcoin enters these accounts only when it is paid to the club. So they can show fewer open dues than the list above.

## Debits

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

## Papers

papers-invoice-pdf = Invoice (PDF)
papers-receipt-pdf = Receipt (PDF)
papers-annual-report-pdf = Annual report (PDF)
papers-books-for-tax-adviser = Books for a tax adviser (CSV)
papers-books-for-tax-adviser-csv = Books for a tax adviser (CSV with semicolons)
papers-books-for-hledger-plain = Books for hledger (plain text)
papers-year = Year
papers-document = Document
papers-annual-report-and-books = Annual report and books
papers-tax-included-in-in = Tax included in { $plan }, in percent
papers-invoice-details = Invoice details
hours-write-time-like = Write a time like 8:00 or 22:30.
hours-write-days-like = Write days like mon-fri, sat,sun or daily.
outbox-title = Outbox
outbox-failed = Failed
outbox-waiting = Waiting
outbox-nothing-failed = No email has failed in the last 30 days.
outbox-nothing-waits = No email is waiting.
outbox-tried-by-themselves = You need not do anything: these are tried again for five days, and news for twenty.
outbox-and-more = And { $count } more.
outbox-send-all-again = Send all again
outbox-send-again = Send again
outbox-usage = Sent by this server in the last 24 hours: { $used } of at most { $limit }.
outbox-news-is-held-back = News waits now, to leave room for invoices, codes and alarms.
outbox-news-stops-at = News stops at { $count }, to leave room for invoices, codes and alarms.
outbox-kind = Kind of email
outbox-since = Written
outbox-why = Why
outbox-being-sent = It is being sent.
outbox-goes-out-at = It goes out after the quiet hours: { $time }.
outbox-waits-for-turn = It waits for its turn.
outbox-all-sent = Everything has gone out.
lnurl-whole-sats = The amount must be a whole number of sats.
lnurl-price-has-changed = The price is now { $sats }. Scan the code again.
lnurl-no-such-slot = This machine has no such slot.
lnurl-no-such-address = There is no such Lightning address.
lnurl-machine-takes-none = This machine cannot take Lightning now. Nothing was charged.
lnurl-address-takes-none = This address cannot take payments now. Try again later.
lnurl-too-many = Too many invoices were asked for. Try again in an hour.
stickers-title = Lightning codes
stickers-explained = Print this page, and stick each code on its slot. A code buys whatever is in the slot at its current price, for as long as this server is at { $address }.
stickers-need-public-address = Wallets will refuse these codes, because this server has no public address with a certificate. Set that up on the page “This server” before you print.
stickers-code-of = The Lightning code of slot { $slot }
stickers-scan = Scan with a Lightning wallet to buy
inputs-show-all-members = Show all members to choose from
undo-check = Check what an undo would do
data-copy-in-parts = You have signed so many actions that their receipts come in several parts. Each part has its own file.
data-copy-next-part = Next part
equipment-choose-machine = Choose this machine
