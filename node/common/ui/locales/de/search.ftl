search-words-or-how-they = Wörter oder Wortanfänge
search-this-node-is-still = Dieser Knoten liest seine Daten noch ein. Such später noch einmal, um alle Treffer zu sehen.
search-nothing-that-you-may = Nichts, was du sehen darfst, enthält alle diese Wörter.
search-kinds = Arten
search-contracts =
    { $count ->
        [one] { $count } Vertrag
       *[other] { $count } Verträge
    }
search-members =
    { $count ->
        [one] { $count } Mitglied
       *[other] { $count } Mitglieder
    }
search-products =
    { $count ->
        [one] { $count } Produkt
       *[other] { $count } Produkte
    }
search-messages =
    { $count ->
        [one] { $count } Nachricht
       *[other] { $count } Nachrichten
    }
search-promises =
    { $count ->
        [one] { $count } Aufgabe
       *[other] { $count } Aufgaben
    }
search-assets =
    { $count ->
        [one] { $count } Gegenstand
       *[other] { $count } Gegenstände
    }
search-events =
    { $count ->
        [one] { $count } Ereignis
       *[other] { $count } Ereignisse
    }
search-contract = Vertrag
search-member = Mitglied
search-product = Produkt
search-message = Nachricht
search-promise = Aufgabe
search-asset = Gegenstand
search-event = Ereignis
# The title of the page, not the button.
search-title = Suche

## Error messages

refusal-search-kind = Nach dieser Art lässt sich nicht suchen.

## Recorded: the titles of search results

recorded-search-payout = Auszahlung von { $sats } Sats
recorded-search-sale = Verkauf von { $id } an { $machine_id }
