to-do-proposed-by-for = Proposed by { $name } for “{ $purpose }”.
to-do-proposes-decision = { $name } proposes a decision
to-do-all-are-paused = All { $part } are paused
to-do-node-had-another-result = The node { $node } had another result than the others
overview-explorer = Explorer
overview-no-decision-is-open = No decision is open.
overview-who-answers-for-federation = Who answers for the federation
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
decisions-release-can-reach-further = If they are left without a home at that operator, this can extend to all the operator’s sites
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
lightning-propose-limit = Propose a limit
# A noun: whether a role is given or taken.
decisions-kind-of-change = Change

## Actions

action-decision-approve = Approve
    .done = You have approved the proposal.
action-decision-propose = Propose
    .done = Proposed it. It takes effect when more than half of the operators approve, counting you.
action-decision-withdraw = Withdraw
    .done = Recorded your answer.
action-federation-pause = Pause
    .done = Paused it. More than half of the operators can resume it.
action-recovery-request = Ask for full rights
    .done = Asked the operators for full rights.

## Values that are chosen from a list

choice-sales = Sales
choice-payouts = Payouts
choice-signins = Sign-ins
