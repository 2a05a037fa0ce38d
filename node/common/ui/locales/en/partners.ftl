to-do-partner = Partner { $id }: { $need }
partners-there-are-no-partners = There are no partners. With a contract between two federations, the members of each are guests at the other. The people who run the two sets of nodes set that up together.
partners-guests-are-shut-out = Guests are shut out on both sides, and their balances go home. Beginning again takes a decision.
partners-close-to-its-members = Close to its members
partners-open-to-its-members = Open to its members
partners-propose-payout = Propose the payout
partners-ask-for-its-figures = Ask for its figures
partners-make-statement-now = Make a statement now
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
status-open-to-partner = Open

## Actions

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
action-visit-begin = Become a guest of a partner
    .done = You are a guest at { $partner_id }.
action-visit-end = End a visit
    .done = Your visit to { $partner_id } has ended.
