to-do-pricing-script-fails = The pricing script { $id } of { $site } fails
programs-pricing-script-sets-prices = A pricing script sets prices, gives members a promotion, or raises an alert. A programmer writes it, and the operators approve it. For fixed prices, use a price list.
programs-it-has-failed-since = It has failed since { $time }. Where it fails, the list price holds.
programs-run-version = Run version { $number }
programs-version = Version { $number } ({ $digest })
program-staff = staff
program-program-at-runs-module = script { $id } at { $site } runs the module with SHA-256 { $digest }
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

## Actions

action-program-switch = Switch a pricing script
    .done = Switched the script { $id }.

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
