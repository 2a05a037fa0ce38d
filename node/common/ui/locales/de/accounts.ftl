menu-balances = Guthaben
account-empty-bottles-of =
    { $count ->
        [one] Leere Flasche { $name }
       *[other] { $count } leere Flaschen { $name }
    }
account-paid-in-in-cash = Bar eingezahlt
account-paid-out-in-cash = Bargeld ausgezahlt oder zurückgenommen
account-paid-in-by-bank = Per Überweisung eingezahlt
account-paid-back-by-bank = Per Überweisung zurückgezahlt
account-paid-in-with = Mit { $sats } eingezahlt
account-opening-balance = Anfangsguthaben
account-correction = Korrektur: { $reason }
account-with-deposit = { $goods }, mit Pfand
account-refund = Erstattung: { $goods }
account-share-of-sales = Umsatzanteil
accounts-members-can-have-balance = Mitglieder können ein Guthaben in eurer Währung haben. Sie laden es bar oder per Überweisung auf und bezahlen damit am Kühlschrank, an Automaten und ihre Beiträge.
accounts-statement = Kontoauszug
accounts-below-zero = Im Minus
accounts-members-have = Guthaben der Mitglieder
accounts-site-owes-them-this = Das schuldet ihnen der Standort.
accounts-members-owe = Schulden der Mitglieder
accounts-bought-on-credit = Auf Kredit gekauft
accounts-cash-taken-in = Bareinnahmen
accounts-see-books = Zur Buchhaltung
accounts-to-blocked-fobs-or = An gesperrte Transponder oder über das Limit hinaus
accounts-shares-of-sales-that = Umsatzanteile, die der Standort schuldet
accounts-limits = Limits
accounts-limits-of-balances = Limits für Guthaben
accounts-switch-on-balances = Guthaben einschalten
accounts-name-currency-such-as = Gib die Währung an, etwa EUR.
accounts-credit-limit = Kreditlimit: { $amount }
accounts-this-site-keeps-no = Dieser Standort führt keine Guthaben.
accounts-nothing-has-been-booked = Es wurde noch nichts gebucht.
accounts-find-entry = Buchung suchen
accounts-all-balances = Alle Guthaben
accounts-statement-for = Kontoauszug für { $name }
accounts-where-or-by-whom = Wo oder von wem
accounts-goes-back-to-balance = Der Betrag von { $amount } wird wieder gutgeschrieben, und die Ware zählt wieder zum Bestand.
accounts-undo-this-purchase = Diesen Kauf stornieren
accounts-offline = { $machine }, offline
my-balance-you-can-go-down = Dein Guthaben darf bis auf { $amount } sinken.
my-balance-my-balance-at = Mein Guthaben bei { $site }
my-balance-buy-something = Etwas kaufen
my-balance-top-up-and-statement = Aufladen und Kontoauszug
my-balance-my-balance = Mein Guthaben
my-balance-top-up = Aufladen
my-balance-earlier-entries = Frühere Buchungen
my-balance-put-money-into-cash = Leg das Geld in die Kasse und trag den Betrag hier ein.
my-balance-i-have-paid-this = Ich habe das eingezahlt
my-balance-give-cash-to-treasurer = Gib dem Kassenwart oder dem Team Bargeld, dann wird es dir gutgeschrieben.
my-balance-bank-transfer-counts-when = Eine Überweisung zählt, sobald der Kassenwart den Kontoauszug gebucht hat. Gib diesen Verwendungszweck an; es ist ein anderer als der für Beiträge.
my-balance-reference = Verwendungszweck
my-balance-with-bitcoin-from-my = Aus meinem Bitcoin-Guthaben
my-balance-costs-about-it-cannot = Für { $amount } zahlst du etwa { $sats }. Ein Rücktausch in Bitcoin ist nicht möglich.
my-balance-amount-in = Betrag in { $currency }
my-balance-show-price = Preis zeigen
receipt-issued-by = Ausgestellt von
receipt-receipt-number = Belegnummer
receipt-you-have-no-such = Einen solchen Beleg hast du nicht.
receipt-change-of-balance = Änderung des Guthabens
receipt-balance-afterwards = Guthaben danach
receipt-amount-paid = Gezahlter Betrag
receipt-dues-for = Beitrag für { $period }

## Actions

action-account-terms = Limits für Guthaben festlegen
    .done = Die Limits für Guthaben sind gespeichert.

## Form labels

field-AccountTerms-site_id = Standort
field-AccountTerms-currency = Währung
    .help = Ein Kürzel wie EUR oder USD. Sobald Geld gebucht ist, lässt es sich nicht mehr ändern.
field-AccountTerms-credit_limit = Kreditlimit
    .help = Wie weit das Guthaben eines Mitglieds ins Minus gehen darf.
field-AccountTerms-low_balance = Niedriges Guthaben
    .help = Mitglieder bekommen eine E-Mail, wenn ihr Guthaben durch einen Kauf unter diesen Betrag fällt.
field-AccountTerms-day_limit = Tageslimit
    .help = So viel kann ein Mitglied höchstens an einem Tag ausgeben. Das begrenzt den Schaden durch einen verlorenen Transponder. Lässt du es leer, gilt 100, bei einer Währung ohne Nachkommastellen 10000.
field-AccountTerms-no_day_limit = Kein Tageslimit
    .help = Ein verlorener oder kopierter Transponder kann dann das ganze Guthaben eines Mitglieds ausgeben.
field-AccountTerms-offline_allowance = Offline-Limit
    .help = So viel kann jeder Transponder an jedem Automaten ausgeben, solange das Netz ausfällt. Guthaben lassen sich dann nicht prüfen, das Risiko liegt also bei dir. Lass es leer, um offline nichts zu verkaufen.
field-AccountTerms-offline_hours = Stunden, die Automaten offline verkaufen
    .help = Bis zu 720.
field-AccountTerms-pays_dues = Beiträge vom Guthaben abbuchen
    .help = Am Fälligkeitstag, wenn das Guthaben für die ganze Rechnung reicht.
field-AccountTerms-self_service = Mitglieder buchen ihr Bargeld selbst
    .help = Für eine Kasse, in die Mitglieder ohne das Team einzahlen.
field-AccountTerms-everyday_limit = Tageslimit ohne volle Rechte
    .help = Für Mitglieder, die sich per E-Mail-Link, mit Passwort oder mit Hilfe des Teams angemeldet haben. Lässt du es leer, gilt 50, bei einer Währung ohne Nachkommastellen 5000.

## Emails

mail-kind-low-balance = Wenig Guthaben
email-kind-low-balance =
    .subject = dein Guthaben wird knapp

## A member's copy of their data

data-section-account = Guthaben
data-section-account-terms = Bedingungen für Guthaben

## Error messages

refusal-account-amount = Der Betrag muss größer als null und darf nicht zu hoch sein.
refusal-account-balance = Dafür reicht das Guthaben nicht. Lade es zuerst auf oder nimm einen kleineren Betrag.
refusal-account-currency = Guthaben werden in der Währung des Vereins geführt. Sobald Geld gebucht ist, lässt sie sich nicht mehr ändern.
refusal-account-day = Das ist mehr, als ein Mitglied an diesem Standort pro Tag ausgeben darf.
refusal-account-member = Dieses Konto kann hier zurzeit nicht zahlen oder hat an diesem Standort keine Rolle. Wende dich an das Team.
refusal-account-offline-hours = Automaten können 1 bis 720 Stunden offline verkaufen.
refusal-account-price = Ein Produkt hat keinen Preis in der Währung des Guthabens. Bezahle anders oder frag das Team.
refusal-account-terms = Hier werden keine Guthaben geführt, oder nicht in der passenden Währung. Der Betreiber kann das einrichten.
refusal-balances-sum = Die Summe dieser Konten ist zu groß. Wähle weniger Konten.
