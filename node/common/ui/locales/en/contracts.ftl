to-do-contract-waits-for-your = The contract “{ $title }” waits for your signature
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
status-contract-proposed = To be signed
status-contract-agreed = Agreed
status-contract-active = In force
status-contract-ended = Ended
status-contract-void = Not agreed
contract-notice-period = Notice

## Actions

action-contract-decline = Decline a contract
    .done = Declined the contract.
action-contract-notice = Give notice of a contract
    .done = Gave notice of the contract.
action-contract-propose = Propose a contract
    .done = Proposed the contract “{ $terms_title }”.
action-contract-sign = Sign a contract
    .done = Signed the contract.

## Emails

mail-kind-contract = Contract
email-kind-contract =
    .subject = about a contract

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

## Search

search-kind-contract = contract
    .count =
        { $count ->
            [one] { $count } contract
           *[other] { $count } contracts
        }

## A member's copy of their data

data-section-contract-versions = Versions of contracts
data-section-contract = Contracts
