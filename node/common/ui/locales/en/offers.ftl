to-do-asks-for-your-consent = { $name } asks for your consent
to-do-answer = Answer
offer-and = { $first } and { $next }
offer-machine-moves-from-to = Machine { $machine } moves from { $site } to { $to_site }, where the contract with { $who } no longer covers it.
offer-may-owe-up-to = { $who } may owe up to { $credit } on their tab, as credit from { $by }.
offer-becomes-at = { $who } becomes { $roles } at { $site }.
offer-pays-dues = { $payer } pays the dues
offer-less = { $plan }, less { $percent } %
offer-joins-club-at-and = { $who } joins the club at { $site } ({ $price }), and is billed from the day of accepting. The club can then see their personal data, and becomes their home if they have none.
offers-nothing-changes-unless-you = Nothing changes unless you accept.
offers-end-of-offer = End of the offer:

## Actions

action-offer-decline = Decline an offer
    .done = The offer is closed.
