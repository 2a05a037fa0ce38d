menu-products = Produkte
products-with-its-currency = mit Währung
products-sold-in = Erhältlich in
products-add-product = Produkt hinzufügen
products-there-are-no-products = Es gibt noch keine Produkte.
products-product-or-machine = Produkt oder Automat
products-price = Preis ({ $unit })
products-photo = Foto
products-slot = { $machine }, Fach { $slot }
products-put-it-in-slot = In ein Fach legen
products-only-empty-slots-are = Zur Wahl stehen nur leere Fächer.
products-there-is-no-such = Dieses Produkt gibt es nicht.
products-photo-of = Foto von { $name }
products-it-is-in-no = Es liegt noch in keinem Automaten.
products-of-left = Noch { $left } von { $capacity }
products-all-products = Alle Produkte
products-price-named = Preis: { $why }
products-photo-named = Foto: { $why }
products-saved = { $name } gespeichert.
barcodes-barcode-barcode-belongs-to = Der Barcode { $barcode } gehört schon zu { $name }.
barcodes-bottle-deposit = Flaschenpfand
barcodes-bottle-deposit-2 = Flaschenpfand: { $why }
barcodes-only-product-with-price = Pfand gibt es nur bei Produkten mit einem Preis in einer Währung.
barcodes-if-it-is-new = Ist es ein neues Produkt, füge es zuerst unter „Produkte“ hinzu.
barcodes-choose-product = Produkt wählen
barcodes-which-product-is = Welches Produkt ist { $barcode }?
barcodes-dismiss = Verwerfen
barcodes-unknown-barcodes = Unbekannte Barcodes
barcodes-fridge-now-knows-this = Der Kühlschrank kennt diesen Barcode jetzt als { $name }.
goods-about = etwa { $sats }
goods-no-exchange-rate = Kein Wechselkurs
goods-nothing-in-it = Nichts drin
status-slot-empty = Leer

## Actions

action-barcode-dismiss = Barcode verwerfen
    .done = Der Barcode ist verworfen.
action-product-packaging = Barcodes und Pfand festlegen
    .done = Barcodes und Pfand sind gespeichert.
action-product-set = Produkt speichern
    .done = Das Produkt { $product_name } ist gespeichert.
action-slot-restock = Fach auffüllen
    .done = Der Bestand in Fach { $slot } von { $machine_id } ist aktualisiert.
action-slot-set = Fach mit einem Produkt belegen
    .done = In Fach { $slot } von { $machine_id } gibt es jetzt { $product_id }.

## Form labels

field-ProductPackaging-product_id = Produkt
field-ProductPackaging-barcodes = Barcodes
    .help = Trenne sie mit Kommas.
field-SlotSet-slot = Fach
    .help = So, wie es am Automaten steht, etwa A1.
field-SlotSet-product_id = Produkt
field-SlotSet-capacity = Fassungsvermögen in Stück
field-SlotRestock-machine_id = Automat
field-SlotRestock-slot = Fach
field-SlotRestock-added = Eingefüllt (Stück)
field-SlotRestock-shrinkage = Fehlend oder verdorben (Stück)
field-SlotRestock-reason = Grund
    .help = Nötig, wenn etwas fehlt.
field-BarcodeDismiss-machine_id = Automat
field-BarcodeDismiss-barcode = Barcode
field-Product-name = Name

## A member's copy of their data

data-section-product = Produkte
data-section-slot = Fächer

## Error messages

refusal-barcode-count = Das sind zu viele Barcodes für ein Produkt.
refusal-barcode-format = Ein Barcode besteht aus 4 bis 32 Ziffern, Buchstaben und Bindestrichen.
refusal-barcode-taken = Ein anderes Produkt im selben Automaten hat diesen Barcode schon.
refusal-genesis-machine = Die Genesis nennt einen Automaten, den es nicht gibt.
refusal-genesis-product = Die Genesis nennt ein Produkt, das es nicht gibt.
refusal-product = Dieses Produkt gibt es nicht oder nicht mehr.
refusal-product-deposit = Das Pfand muss dieselbe Währung haben wie der Preis.
refusal-product-price = Der Preis fehlt oder ist ungültig. Gib einen Betrag über null an, entweder in Sats oder in einer Währung.
refusal-product-site = Dieses Produkt gehört einem anderen Standort. Leg ein eigenes an.
refusal-product-version = Jemand hat das Produkt inzwischen geändert. Lade die Seite neu und versuch es noch einmal.
refusal-slot = Dieses Fach hat der Automat nicht.
refusal-slot-capacity = Stückzahl und Fassungsvermögen des Fachs passen nicht zusammen, oder eine Zahl ist nicht erlaubt. Prüfe beide.
refusal-slot-count = Mehr Fächer kann ein Automat nicht haben.
refusal-slot-format = Der Name eines Fachs besteht aus 1 bis 16 Buchstaben, Ziffern und Bindestrichen.
refusal-slot-product = In diesem Fach liegt ein anderes Produkt. Leere es zuerst oder nimm ein anderes Fach.
refusal-slot-restock = Es wurde nichts eingefüllt und nichts als fehlend gemeldet.
refusal-slot-shared = Dieses gemeinsame Produkt liegt schon in zu vielen deiner Fächer. Leg ein eigenes an.
refusal-slot-shrinkage = Der Bestand weicht vom erwarteten ab. Gib einen Grund an.
refusal-slot-stock = Dafür ist nicht genug im Fach, oder der Rest ist für laufende Käufe reserviert.
refusal-slot-version = Jemand hat das Fach inzwischen geändert. Lade die Seite neu und versuch es noch einmal.
refusal-slot-visit = Es wurde nichts gezählt, entnommen oder eingefüllt.

## Search

search-kind-product = Produkt
    .count =
        { $count ->
            [one] { $count } Produkt
           *[other] { $count } Produkte
        }
