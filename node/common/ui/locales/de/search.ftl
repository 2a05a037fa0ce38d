search-words-or-how-they = Wörter oder Wortanfänge
search-this-node-is-still = Dieser Knoten liest seine Daten noch ein. Such später noch einmal, um alle Treffer zu sehen.
search-nothing-that-you-may = Nichts, was du sehen darfst, enthält alle diese Wörter.
search-kinds = Arten
# The title of the page, not the button.
search-title = Suche

## Error messages

refusal-search-kind = Nach dieser Art lässt sich nicht suchen.

## Recorded: the titles of search results

recorded-search-payout = Auszahlung von { $sats } Sats
recorded-search-sale = Verkauf von { $id } an { $machine_id }

## Search

search-kind-event = Ereignis
    .count =
        { $count ->
            [one] { $count } Ereignis
           *[other] { $count } Ereignisse
        }
