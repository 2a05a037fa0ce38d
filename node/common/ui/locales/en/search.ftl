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
# The title of the page, not the button.
search-title = Search

## Recorded: the titles of search results

recorded-search-payout = Payout of { $sats } sats
recorded-search-sale = Sale of { $id } at { $machine_id }
