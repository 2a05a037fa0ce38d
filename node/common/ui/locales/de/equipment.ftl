inventory-at = Am Standort { $site }
inventory-on-its-way-from = Unterwegs von { $site } nach { $to }
inventory-lent-to = Verliehen an { $borrower }
inventory-lent-to-until = Verliehen an { $borrower } bis { $until }
inventory-to = bis { $until }
inventory-reserved-by-for = Reserviert von { $member }: { $from }{ $until }
inventory-from-to = { $units } × { $product } von { $from_site } nach { $to_site }
equipment-things = Inventar
equipment-to-borrow = Zum Ausleihen
equipment-your-sites-lend-nothing = Deine Standorte verleihen noch nichts.
equipment-list-key-or-tool = Schlüssel oder Werkzeug eintragen
equipment-its-label-such-as = Kennung, etwa bohrer-1
equipment-its-name = Name
equipment-where-it-is-kept = Aufbewahrungsort und weitere Notizen
equipment-goods-on-their-way = Ware unterwegs
equipment-reserve-it = Reservieren
equipment-it-is-at = Ist bei { $site }
equipment-it-is-back = Ist zurück
equipment-lend-it = Verleihen
equipment-to-this-member = An dieses Mitglied
equipment-due-back-on-optional = Rückgabe bis (optional)
equipment-history-and-more = Verlauf und mehr
equipment-edit-name-and-notes = Name und Notizen bearbeiten
equipment-send-it-to-another = An einen anderen Standort schicken
equipment-retire-it = Ausmustern
equipment-it-is-lost-or = Der Gegenstand ist verloren oder abgenutzt. Ausleihe und Reservierungen enden.
equipment-put-into-of = In Fach { $slot } von { $machine } legen
equipment-how-many = Anzahl
equipment-send-goods-from = Ware aus { $machine } verschicken
# The last day of a reservation.
equipment-reserve-to = Bis
# The site that something is sent to.
equipment-send-to = An
status-equipment-retired = Ausgemustert
equipment-choose-machine = Diesen Automaten wählen

## Actions

action-asset-lend = Inventar verleihen
    .done = Es ist eingetragen, wer { $asset_id } hat.
action-asset-move = Inventar verlegen
    .done = Es ist eingetragen, wo { $asset_id } ist.
action-asset-reserve = Inventar reservieren
    .done = Die Reservierungen für { $asset_id } sind aktualisiert.
action-asset-set = Inventar speichern
    .done = { $name } ist gespeichert.

## Form labels

field-AssetLend-asset_id = Inventar
field-AssetLend-member_id = Verleihen an
field-AssetLend-until_on = Letzter Tag
    .help = Lass es leer für unbefristet.
field-AssetReserve-asset_id = Inventar
field-AssetReserve-from_on = Erster Tag
field-AssetReserve-until_on = Letzter Tag
    .help = Lass es leer für einen einzelnen Tag.
field-AssetReserve-cancel = Reservierung stornieren
field-AssetMove-asset_id = Inventar
field-AssetMove-site_id = Senden an
field-AssetMove-arrived = Es ist dort angekommen

## Emails

mail-kind-loan = Ausleihe
email-kind-loan =
    .subject = eine Leihfrist ist abgelaufen

## A member's copy of their data

data-section-asset = Inventar

## Error messages

refusal-asset = Diesen Gegenstand gibt es im Inventar deiner Standorte nicht.
refusal-asset-days = Eine Reservierung beginnt innerhalb eines Jahres ab heute und dauert 1 bis 90 Tage.
refusal-asset-id = Diese ID hat schon ein Gegenstand eines anderen Standorts. Wähle eine andere.
refusal-asset-lent = Der Gegenstand ist zu dieser Zeit verliehen. Er muss erst zurückgegeben werden.
refusal-asset-reservation = An diesem Tag beginnt keine Reservierung.
refusal-asset-reservations = Für diesen Gegenstand gibt es zu viele Reservierungen, insgesamt oder von dir. Storniere zuerst eine.
refusal-asset-reserved = Der Gegenstand ist in dieser Zeit schon reserviert. Wähle andere Tage.
refusal-asset-retired = Dieser Gegenstand ist ausgemustert.
refusal-asset-site = Dieser Standort passt nicht. Wähle zum Senden einen anderen Standort, und zum Empfangen den, an den der Gegenstand geschickt wurde.
refusal-asset-state = Das passt nicht dazu, wo der Gegenstand gerade ist. Lade die Seite neu und sieh nach, ob er verliehen oder unterwegs ist.
refusal-asset-until = Der letzte Tag darf nicht in der Vergangenheit liegen. Bei einer Rückgabe bleibt er leer.
refusal-asset-version = Jemand hat den Gegenstand inzwischen geändert. Lade die Seite neu und versuch es noch einmal.

## Recorded: equipment; each follows a person's name

recorded-asset-listed = hat es eingetragen
recorded-asset-changed = hat es geändert
recorded-asset-retired = hat es ausgemustert
recorded-asset-lent = hat es an { $id } verliehen
recorded-asset-lent-until = hat es bis zum { $day } an { $id } verliehen
recorded-asset-taken-back = hat es von { $id } zurückgenommen
recorded-asset-sent = hat es an { $id } geschickt
recorded-asset-taken-in = hat es bei { $id } angenommen
recorded-asset-reserved = hat es vom { $first_day } bis zum { $last_day } reserviert
recorded-asset-cancelled = hat die Reservierung von { $id } ab dem { $day } storniert

## Search

search-kind-asset = Gegenstand
    .count =
        { $count ->
            [one] { $count } Gegenstand
           *[other] { $count } Gegenstände
        }
