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
