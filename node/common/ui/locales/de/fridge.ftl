offline-there-is-no-connection = Es gibt keine Verbindung, und ohne sie ist kein Verkauf möglich. Versuch es später noch einmal.
offline-there-is-no-connection-and = Es gibt keine Verbindung, und ohne sie kannst du mit diesem Transponder nicht bezahlen.
offline-there-is-no-connection-and-this = Es gibt keine Verbindung, und ohne sie kann dieses Produkt nicht verkauft werden.
offline-there-is-no-connection-until = Es gibt keine Verbindung. Bis sie wieder da ist, kannst du mit diesem Transponder noch { $left } ausgeben.
basket-page-take-it = Greif zu
basket-page-pay-with-your-phone = Bezahle mit deinem Handy.
basket-page-your-balance-is-now = Dein Guthaben beträgt jetzt { $balance }.
basket-page-it-is-booked-to = Es wird mit deinem Guthaben verrechnet, sobald die Verbindung wieder da ist.
basket-page-fob-is-read-one = Transponder gelesen. Einen Moment.
basket-page-scan-or-tap-each = Scanne jede leere Flasche oder tippe sie an. Du bekommst höchstens so viel Pfand zurück, wie du bezahlt hast.
basket-page-scan-barcode-or-tap = Scanne einen Barcode oder tippe ein Produkt an.
basket-page-choose-product = Wähle ein Produkt.
basket-page-hold-your-fob-to = Halte zum Bezahlen deinen Transponder ans Lesegerät.
basket-page-nothing-can-be-paid = Hier kannst du noch nicht bezahlen: Dieser Standort führt keine Guthaben.
basket-page-return-empty-bottles = Leergut zurückgeben
basket-page-what-are-you-taking = Was nimmst du?
basket-page-there-is-no-connection = Es gibt keine Verbindung. Mit deinem Transponder kannst du trotzdem bezahlen.
basket-page-your-basket = Dein Warenkorb
basket-page-there-is-nothing-in = Hier ist noch nichts drin.
basket-page-back-to-products = Zurück zu den Produkten
basket-page-includes-deposit = inkl. { $deposit } Pfand
basket-page-remove-one = Eins weniger: { $name }
basket-page-qr-code-to-pay = Ein QR-Code zum Bezahlen mit dem Handy
basket-page-or-scan-this-code = Oder scanne diesen Code mit deinem Handy.
basket-page-pay-with-bitcoin = Mit Bitcoin bezahlen
basket-page-back = { $amount } zurück
basket-page-done = Fertig
basket-page-undo = Stornieren
shopping-purchase-is-undone-please = Der Kauf ist storniert. Bitte leg die Ware zurück.
shopping-there-is-no-deposit = Auf diesem Produkt ist kein Pfand.
shopping-this-barcode-is-not = Dieser Barcode ist noch unbekannt, das Team wird informiert. Bitte tippe stattdessen das Produkt an.
shopping-machine-is-busy-try = Der Automat ist beschäftigt. Versuch es noch einmal.
shopping-choose-something-first-then = Wähle zuerst etwas aus und halte dann deinen Transponder ans Lesegerät.
fridge-you-get-back-at = Du bekommst höchstens so viel Pfand zurück, wie du bezahlt hast: { $amount }.
fridge-there-is-no-such = Diesen Kühlschrank gibt es nicht.
fridge-show-total = Summe zeigen
fridge-get-deposit-back = Pfand zurückbekommen
fridge-pay = { $amount } bezahlen
fridge-choose-something-else = Etwas anderes wählen

## Actions

action-sale-take = Ware aus dem Kühlschrank bezahlen
    .done = Der Betrag ist von deinem Guthaben abgebucht.
action-sale-undo = Kauf stornieren
    .done = Der Kauf ist storniert und das Geld wieder gutgeschrieben.

## Form labels

field-SaleUndo-machine_id = Automat
field-SaleUndo-sale_id = Kauf

## Error messages

refusal-machine-fridge = Dieser Automat verkauft immer nur einen Artikel auf einmal.
refusal-sale = Diesen Kauf gibt es nicht.
refusal-sale-booked = Dieser Kauf ist schon bezahlt.
refusal-sale-deposit = Du hast kein Pfand bezahlt, das du zurückbekommen könntest.
refusal-sale-late = Es ist zu spät, um diesen Kauf selbst zu stornieren. Frag den Kassenwart.
refusal-sale-lines = Der Kauf ist leer oder enthält zu viele Artikel.
refusal-sale-price = Die Waren oder ihre Preise haben sich gerade geändert. Es wurde nichts gekauft.
refusal-sale-returned = Pfand wird nur auf das Guthaben am Standort zurückgezahlt.
refusal-sale-undone = Dieser Kauf ist schon storniert.
