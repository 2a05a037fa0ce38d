price-lists-you-set-prices-at = Du legst an keinem Standort Preise fest.
price-lists-add-price-list = Preisliste hinzufügen
price-lists-price-list-gives-members = Mit einer Preisliste gelten für Mitglieder, eine Gruppe oder alle andere Preise, dauerhaft oder für einige Tage.
price-lists-purchases-that-are-under = Laufende Käufe behalten ihren Preis.
price-lists-name-such-as-summer = Name, etwa Sommer
price-lists-for-whom-empty-for = Für wen: leer für alle, „member“ für Mitglieder oder der Name einer Gruppe
price-lists-first-day-if-not = Erster Tag, falls nicht heute
price-lists-last-day-if-it = Letzter Tag, falls befristet
price-lists-instead-of = { $name }, statt { $price }
price-lists-for-members-or-group = Für Mitglieder oder eine Gruppe: Prozent Rabatt auf alle anderen Produkte
price-lists-write-percent-as-whole = Gib die Prozent als ganze Zahl an.
price-is-no-price-write = `{ $shown }` ist kein Preis: Schreib `1500` für Sats oder eine Währung in drei Großbuchstaben, etwa `EUR:2.50`
price-is-no-price-has = `{ $shown }` ist kein Preis: { $unit } hat keine Nachkommastellen, schreib `{ $example }`
price-is-no-price-has-decimals =
    { $count ->
        [one] `{ $shown }` ist kein Preis: { $unit } hat { $count } Nachkommastelle, schreib `{ $example }`
       *[other] `{ $shown }` ist kein Preis: { $unit } hat { $count } Nachkommastellen, schreib `{ $example }`
    }
price-it-could-be-or = { $problem }; es kann { $whole } oder { $fraction } gemeint sein

## Actions

action-prices-set = Preisliste speichern
    .done =
        { $list_removed ->
            [true] Die Preisliste { $list_id } wurde entfernt.
           *[false] Die Preisliste { $list_id } ist gespeichert.
        }

## A member's copy of their data

data-section-prices = Preislisten

## Error messages

refusal-prices = Diese Preisliste gibt es nicht.
refusal-prices-count = Mehr Preislisten kann ein Standort nicht haben. Entferne eine alte.
refusal-prices-list = Die Preisliste ist ungültig. Prüfe Zeitraum, Rabatt und ob jedes Produkt existiert und nur einen Preis hat.
refusal-prices-overlap = Für dieselbe Gruppe und dieselben Tage gibt es schon eine Preisliste.
refusal-prices-version = Jemand hat die Preisliste inzwischen geändert. Lade die Seite neu und versuch es noch einmal.

## Whom a price list is for, and when

inventory-everybody = alle
inventory-for-from-on = Für { $whom } ab { $from }
inventory-for-from-to = Für { $whom } von { $from } bis { $until }
inventory-group = die Gruppe { $group }
inventory-members = Mitglieder
inventory-off-what-it-does = { $span }, { $percent } % Rabatt auf alles, was sie nicht nennt
inventory-today = heute
