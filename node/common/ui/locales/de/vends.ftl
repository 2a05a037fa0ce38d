vend-your-are-back-on = Deine { $amount } sind wieder in deinem Bitcoin-Guthaben.
vend-your-are-kept-for = Deine { $amount } werden für dich aufbewahrt: Frag den Betreiber dieses Automaten.
vend-your-are-kept-for-you = Deine { $amount } werden für dich aufbewahrt: Du bekommst sie mit dem Erstattungscode.
vend-redeemed = Der Erstattungscode wurde eingelöst. Das Geld ging in das Bitcoin-Guthaben des Mitglieds, das ihn eingegeben hat.
vend-your-were-never-taken = Deine { $amount } wurden nie eingezogen und gehen zurück in dein Wallet.
vend-scan-code-with-lightning = Scanne den Code. Mit Lightning zahlst du nur, wenn die Ware herauskommt.
vend-lightning-did-not-work = Lightning hat nicht geklappt
vend-pay-on-chain-or = Bezahle on-chain oder brich ab.
vend-it-is-coming = Kommt gleich
vend-your-payment-is-held = Deine Zahlung ist reserviert und wird nur eingezogen, wenn die Ware herauskommt.
vend-did-it-come-out = Kam die Ware heraus?
vend-machine-cannot-say = Der Automat weiß es nicht.
vend-it-is-over = Kauf beendet
vend-scan-code-with-bitcoin = Scanne den Code mit einem Bitcoin-Wallet oder öffne es über den Link.
vend-scan-code-with-wallet = Scanne den Code mit deinem Wallet.
vend-pay-rest = Bezahle den Rest
vend-came-are-missing = { $received } sind angekommen, { $missing } fehlen.
vend-payment-seen = Zahlung erkannt
vend-machine-takes-order-as = Der Automat nimmt die Bestellung an, sobald er frei ist.
vend-paid-machine-is-at = Bezahlt. Der Automat arbeitet.
vend-paid-and-dispensed-enjoy = Bezahlt und ausgegeben. Viel Freude damit!
vend-machine-cannot-say-operator = Der Automat weiß es nicht. Ein Betreiber sieht nach; bis dahin bleibt dein Geld reserviert und wird nicht ausgegeben.
vend-paid-too-little = Zu wenig bezahlt
vend-rest-did-not-come = Der Rest kam nicht rechtzeitig an.
vend-you-are-not-charged-for = Dir wird dafür nichts berechnet.
vend-paid-too-late = Zu spät bezahlt
vend-payment-came-after-time = Die Zahlung kam erst nach Ablauf der Zeit an.
vend-no-payment-has-counted = Es wurde keine Zahlung angerechnet. Wähle neu und bezahle nicht mehr mit dem alten Code.
vend-your-payment-is-on = Deine Zahlung ist unterwegs.
vend-that-counts-in-moment = Sie zählt gleich oder mit dem nächsten Block.
vend-counts-after = Die Zahlung zählt nach { $count } Bestätigungen. Das dauert etwa { $minutes } Minuten.
vend-may-count-in-moment = Die Zahlung zählt vielleicht gleich. Sonst braucht sie { $count } Bestätigungen. Das dauert etwa { $minutes } Minuten.
vend-this-code-is-worth = Mit diesem Code bekommst du zurück, was du zusätzlich on-chain bezahlt hast.
vend-if-nothing-comes-out = Falls nichts herauskommt, bekommst du mit diesem Code dein Geld zurück.
vend-this-code-is-worth-your = Mit diesem Code bekommst du dein Geld zurück.
vend-lightning-goes-back-by = Lightning-Zahlungen gehen von selbst zurück. Hast du on-chain bezahlt, bekommst du mit diesem Code dein Geld zurück.
vend-if-you-have-paid = Falls du trotzdem bezahlt hast, bekommst du mit diesem Code dein Geld zurück.
vend-you-have-paid-more = Du hast mehr als den Preis bezahlt: Mit diesem Code bekommst du den Rest zurück.
vend-was-paid-from-your = { $amount } von deinem Guthaben bezahlt. Viel Freude damit!
vend-you-are-not-charged = Dir wird dafür nichts berechnet: Du hast { $amount } wieder in deinem Guthaben.
vend-nothing-was-paid = Es wurde nichts bezahlt.
buy-on-tab-you-have-no-balance = Du hast kein Guthaben, das am Standort dieses Automaten gilt.
buy-on-tab-take-something = Etwas nehmen
buy-on-tab-your-balance-is = Dein Guthaben beträgt { $balance }.
buy-on-tab-from-your-bitcoin-tab = Von deinem Bitcoin-Guthaben: { $price }
buy-this-form-was-sent = Dieses Formular wurde von einer anderen Website gesendet.
buy-nothing-was-chosen = Es wurde nichts ausgewählt.
buy-no-claim-code-can = Gerade lässt sich kein Erstattungscode erstellen.
buy-this-federation-takes-real = Dieser Verbund nimmt nur echtes Geld.
checkout-payment-as-qr-code = Die Zahlung als QR-Code für ein Bitcoin-Wallet
checkout-time-left = Restzeit:
checkout-bitcoin-address = Bitcoin-Adresse
checkout-lightning-invoice-alone = Lightning-Rechnung kopieren
checkout-open-lightning-wallet = Lightning-Wallet öffnen
checkout-buy-something-else = Etwas anderes kaufen
checkout-pay-with-play-money = Mit Spielgeld bezahlen
checkout-pay-by-lightning-instead = Stattdessen per Lightning zahlen
checkout-pay-on-chain-instead = Stattdessen on-chain zahlen
checkout-your-claim-code = Dein Erstattungscode
checkout-keep-it-and-show = Heb ihn auf und zeig ihn nur der Person, die dir das Geld erstattet.
checkout-members-can-put-money = Mitglieder können das Geld auf ihr Bitcoin-Guthaben buchen.
checkout-received = Erhalten
checkout-returned = Zurückgezahlt
checkout-redeemed = Eingelöst
checkout-kept-for-you = Für dich aufbewahrt
checkout-if-this-page-stops = Falls diese Seite nicht mehr reagiert, geht es hier weiter:
checkout-by-lightning = Zahle mit einem Lightning-Wallet
live-too-many-pages-are = Es sind zu viele Seiten offen. Lade diese neu.
purchases-open-purchases = Offene Käufe
purchases-from-your-balance-you = { $price } von deinem Guthaben. Du hast noch { $left }.
purchases-from-your-tab-you = { $price } von deinem Bitcoin-Guthaben. Du hast noch { $left }.
purchases-you-have-made-no = Einen solchen Kauf gibt es von dir nicht.
purchases-take-your = Bitte entnehmen: { $name }
purchases-for = { $product } für { $price }
shop-for-programs = Für Programme:
shop-api = die API
shop-at = Bei { $site }.
shop-of-slots-have-something = { $full } von { $total } Fächern gefüllt
shop-not-selling-now = Zurzeit kein Verkauf
shop-out-of-order = Außer Betrieb
shop-not-now = Gerade nicht
shop-there-is-no-machine = Für Gäste gibt es keinen Automaten { $id }. Mitglieder kaufen unter „Meine Seite“.
shop-what-would-you-like = Was möchtest du?
shop-from-machine = Aus dem Automaten { $id }
shop-this-machine-does-not = Dieser Automat verkauft gerade nichts.

## Actions

action-claim-redeem = Erstattungscode einlösen
    .done = Das Geld ist jetzt in deinem Bitcoin-Guthaben. Es wird getrennt vom Guthaben beim Verein geführt.
action-vend-cancel = Kauf abbrechen
    .done = Der Kauf ist abgebrochen.
action-vend-call = Kauf abholen
    .done = Die Ware kommt.
refusal-vend-call = Dieser Kauf wartet nicht darauf, dass du ihn abholst.
action-vend-quote = Kaufen
    .done = Die Bestellung ist aufgegeben.
action-vend-resolve = Angeben, ob ein Produkt herauskam
    .done = Der Verkauf ist geklärt.

## Emails

mail-kind-uncertain = Unklarer Verkauf
email-kind-uncertain =
    .subject = kam die Ware heraus?

## Error messages

refusal-claim-empty = Von diesem Kauf ist kein Guthaben übrig.
refusal-machine-sequence = Einen Auftrag mit dieser Nummer gibt es nicht.
refusal-vend = Diesen Kauf gibt es nicht.
refusal-vend-address = Das Wallet hat keine freien Adressen mehr. Sag einem Betreiber Bescheid.
refusal-vend-basket = Nur ein Kühlschrank kann den Preis eines Warenkorbs anfragen.
refusal-vend-claim-key = Mitglieder brauchen keinen Erstattungscode. Ein Rest geht auf ihr Bitcoin-Guthaben.
refusal-vend-from-account = Wähle nur eines von from_tab, from_account und basket.
refusal-vend-from-tab = Gäste haben kein Bitcoin-Guthaben.
refusal-vend-id = Die erzeugte ID ist schon vergeben. Versuch es noch einmal.
refusal-vend-member = Du kannst nur für dich selbst oder als Gast kaufen.
refusal-vend-open-quotes = Du hast an diesem Automaten zu viele unbezahlte Käufe. Bezahle sie oder warte, bis sie ablaufen.
refusal-vend-outcome = Als Ergebnis geht nur „ausgegeben“ oder „gutgeschrieben“.
refusal-vend-price = Der Preis ist inzwischen gestiegen, und es wurde nichts gekauft. Sieh dir den neuen Preis an.
refusal-vend-quoted-by = Nur wer den Kauf begonnen hat, kann ihn abbrechen.
refusal-vend-reason = Gib für die Entscheidung einen Grund an.
refusal-vend-state = Im jetzigen Zustand des Kaufs geht das nicht. Vielleicht ist er schon bezahlt oder abgeschlossen.
refusal-vend-tab = Du kannst nur mit deinem eigenen Bitcoin-Guthaben kaufen.

## Recorded: the steps of a purchase

recorded-vend-quoted = Ein Preis wurde genannt.
recorded-vend-unit-held = Ein Stück ist reserviert.
recorded-vend-on-their-way = { $sats } Sats sind unterwegs.
recorded-vend-missing = Es fehlen { $sats } Sats.
recorded-vend-payment-gone = Die Zahlung ist verschwunden.
recorded-vend-found-in-block = Die Zahlung wurde in einem Block gefunden.
recorded-vend-paid = Bezahlt.
recorded-vend-paid-forgiven = Bezahlt; { $sats } Sats fehlten und wurden erlassen.
recorded-vend-paid-more = Bezahlt; { $sats } Sats zu viel wurden gutgeschrieben.
recorded-vend-paid-cash = Bar bezahlt.
recorded-vend-no-payment = Es kam keine Zahlung rechtzeitig an.
recorded-vend-underpaid = Zu wenig bezahlt; { $sats } Sats wurden gutgeschrieben.
recorded-vend-given-up = Abgebrochen, bevor eine Zahlung kam.
recorded-vend-held-on-tab = Der Preis ist auf dem Bitcoin-Guthaben reserviert.
recorded-vend-held-on-account = Der Preis ist auf dem Guthaben reserviert.
recorded-vend-held-by-lightning = Der Preis ist über Lightning reserviert.
recorded-vend-came-late = { $sats } Sats kamen zu spät und wurden gutgeschrieben.
recorded-vend-more-came = Weitere { $sats } Sats kamen an und wurden gutgeschrieben.
recorded-vend-counted-sats-gone = Eine schon gezählte Zahlung von { $sats } Sats ist aus der Blockchain verschwunden.
recorded-vend-counted-gone = Eine schon gezählte Zahlung ist verschwunden.
recorded-vend-surplus-gone = Eine Zahlung über den Preis hinaus ist verschwunden.
recorded-vend-claim-redeemed = { $sats } Sats gingen auf das Bitcoin-Guthaben von { $id }.
recorded-vend-too-many = Am Automaten warteten zu viele Käufe.
recorded-vend-not-free = Der Automat wurde nicht rechtzeitig frei.
recorded-vend-waits-for-payment = Der Kauf wartet auf die Zahlung.
recorded-vend-displaced = Neuere Käufe haben diesen verdrängt.
recorded-vend-jammed = Das Fach ist außer Betrieb.
recorded-vend-gone = Das letzte Stück ist inzwischen weg.
recorded-vend-not-called = Niemand hat die Ware abgeholt.
recorded-vend-called = Die Ware wurde angefordert.
vend-do-not-pay = Bitte zahle nicht.
vend-waits-for-call = Die Ware wartet auf dich. Hol sie ab, wenn du am Automaten stehst. Nach zwei Stunden wird dir stattdessen das Geld gutgeschrieben.
vend-collect = Jetzt abholen
vend-paid-collect = Bezahlt. Zum Abholen drücken.
vend-do-not-pay-now = Bitte zahle jetzt nicht.
vend-paid-but-stuck = Es ist bezahlt, kann aber gerade nicht herauskommen. Du zahlst nur, was herauskommt.
recorded-vend-order-issued = Auftrag { $id } wurde erteilt.
recorded-vend-order-taken = Der Automat hat den Auftrag angenommen.
recorded-vend-reported =
    Der Automat meldet: { $outcome_id ->
        [DISPENSED] ausgegeben
        [FAILED] nicht ausgegeben
        [EXPIRED] Auftrag verfallen
       *[UNKNOWN] Ausgang unbekannt
    }.
recorded-vend-reported-why =
    Der Automat meldet: { $outcome_id ->
        [DISPENSED] ausgegeben
        [FAILED] nicht ausgegeben
        [EXPIRED] Auftrag verfallen
       *[UNKNOWN] Ausgang unbekannt
    } ({ $why }).
recorded-vend-decided-before = Darüber war schon entschieden.
recorded-vend-no-receipt = Die Bestätigung des Automaten kam nicht rechtzeitig.
recorded-vend-journal-lost = Der Automat hat sein Journal verloren, während der Auftrag lief.
recorded-vend-payer-cap = Die Tagesgrenze der zahlenden Person ist erreicht: Ein Betreiber entscheidet.
recorded-vend-machine-cap = Die Tagesgrenze des Automaten ist erreicht: Ein Betreiber entscheidet.
recorded-vend-nobody-knows = Niemand weiß, was der Automat getan hat; automatisch gutgeschrieben.
recorded-vend-seen-at-machine = am Automaten nachgesehen
recorded-vend-still-in-machine = die Ware ist noch im Automaten

## A member's copy of their data

data-section-vend = Käufe
