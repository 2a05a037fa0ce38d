cash-in-cash = { $amount } in cash
cash-ask-whoever-runs-this = Ask whoever runs this machine for your cash: it is noted.
cash-take-your-from-coin = Take your { $change } from the coin return. If it is not there, ask whoever runs this machine.
cash-of-are-in = { $paid } of { $price } are in.
cash-it-did-not-come = It did not come out
cash-machine-cannot-say-if = The machine cannot say. If it did not, ask whoever runs it for your cash.
cash-cash-inside-sold-in = Cash: { $inside } inside, { $sold } sold in all.
cash-all-counts-together-differed = All counts together differed by { $difference }.
cash-of-change-did-not = { $owed } of change did not come out

## Actions

action-cash-count = Count the cash
    .done = Recorded the cash in { $machine_id }.
