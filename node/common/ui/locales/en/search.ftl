search-words-or-how-they = Words, or how they begin
search-this-node-is-still = This node is still reading its records. Search again later to get all results.
search-nothing-that-you-may = Nothing that you may see has all these words.
search-kinds = Kinds
# The title of the page, not the button.
search-title = Search

## Recorded: the titles of search results

recorded-search-payout = Payout of { $sats } sats
recorded-search-sale = Sale of { $id } at { $machine_id }

## Search

search-kind-event = event
    .count =
        { $count ->
            [one] { $count } event
           *[other] { $count } events
        }
