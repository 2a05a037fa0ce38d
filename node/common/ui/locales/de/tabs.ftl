claim-purchase = Kauf
claim-claim-code = Erstattungscode
claim-both-are-on-page = Beides steht auf der Seite des Kaufs, bei dem nichts herauskam.
claim-redeem = Einlösen
claim-this-is-no-claim = Das ist kein Erstattungscode. Wurde er abgeschnitten?
tab-are-on-their-way = { $sats } sind unterwegs. Sie zählen, sobald das Bitcoin-Netzwerk sie bestätigt hat.
tab-whole-statement = Ganzer Kontoauszug
tab-my-tab = Mein Bitcoin-Guthaben
tab-of-this-is-still = { $sats } davon liegen noch bei einem Betreiber. Du kannst sie ausgeben, aber eine Erstattung in Bitcoin muss vielleicht warten.
tab-you-owe-for-payment = Du schuldest { $sats } für eine Zahlung, die verschwunden ist. Bis das bezahlt ist, kannst du nicht mit Bitcoin-Guthaben kaufen.
tab-buy-on-tab = Mit Bitcoin-Guthaben kaufen
tab-top-up-on-chain = On-chain aufladen
tab-your-address-as-qr = Deine Adresse als QR-Code für ein Wallet
tab-payment-to-this-address = Eine Zahlung an diese Adresse kommt auf dein Bitcoin-Guthaben, sobald sie genug Bestätigungen hat.
tab-give-some-to-member = An ein Mitglied senden
tab-ask-staff-for-cash = Das Team um Bargeld bitten
tab-ask = Anfragen
tab-their-member-id = Mitglieds-ID der Person
top-up-top-up-at-once = Sofort aufladen, per Lightning
top-up-how-many-sats-up = Wie viele Sats, höchstens { $most }
top-up-show-invoice = Rechnung anzeigen
top-up-onto-your-tab-time = { $sats } auf dein Bitcoin-Guthaben. Restzeit: { $minutes } Min.
top-up-topped-up = Aufgeladen
top-up-have-arrived = { $sats } sind angekommen.
top-up-invoice-is-no-longer = Die Rechnung gilt nicht mehr
top-up-if-your-wallet-has = { $why } Falls dein Wallet sie trotzdem bezahlt hat, heb den Zahlungsnachweis auf und frag einen Betreiber.
top-up-one-moment = Einen Moment
top-up-your-top-up-of = Deine Aufladung über { $sats } wird vorbereitet.
top-up-my-lightning-address = Meine Lightning-Adresse
top-up-address-explained = Was jemand an diese Adresse zahlt, lädt dein Guthaben auf. Speichere sie in deinem Wallet, um sie wieder zu verwenden.
top-up-address-offered = Mit einer Lightning-Adresse lädst du aus jedem Wallet auf, ohne diese Seite zu öffnen. Jeder kann dann herausfinden, dass es hier ein Mitglied „{ $id }“ gibt.
top-up-address-needs-domain = Dieser Server kann keine Lightning-Adressen anbieten, weil er keine öffentliche Domain mit Zertifikat hat. Wer ihn betreibt, kann das einrichten.
top-up-switch-address-on = Meine Adresse einschalten
top-up-switch-address-off = Meine Adresse ausschalten
# The button that transfers sats to another member.
tab-give-sats = Senden
tab-statement-from-partner = Von { $partner }

## Actions

action-refund-request = Erstattung in Bitcoin anfordern
    .done = { $sats } sind für die Erstattung zurückgelegt. Die Mitzeichner zahlen sie aus.
action-refund-withdraw = Erstattung zurückziehen
    .done = Die Erstattung ist zurückgezogen.
action-tab-cash = Bargeld erfassen
    .done =
        { $paid_out ->
            [true] Die Auszahlung von { $sats } an { $member_id } ist erfasst.
           *[false] Die Einzahlung von { $sats } durch { $member_id } ist erfasst.
        }
action-tab-limit = Kreditlimit festlegen
    .done = Das Kreditlimit von { $member_id } beträgt jetzt { $credit_limit_sats }.
action-tab-request-cash = Um Bargeld bitten
    .done = Du hast { $from_member_id } um { $sats } in bar gebeten.
action-tab-top-up = Aufladen
    .done = Deine Adresse zum Aufladen ist bereit.
action-tab-transfer = Geld an ein Mitglied senden
    .done = Du hast { $sats } an { $to_member_id } gesendet.
summary-refund-request = Ein Guthaben oder einen Gutschein zur Erstattung vormerken. Es geht an die Adresse, die der Zahlende mit seiner Signatur bestätigt.
summary-refund-withdraw = Eine Erstattung zurückziehen, die noch niemand ausgezahlt hat.

## Form labels

field-TabTransfer-to_member_id = Geben an
field-TabTransfer-sats = Betrag
field-TabTransfer-text = Nachricht
field-TabCash-member_id = Mitglied
field-TabCash-sats = Betrag
field-TabCash-paid_out = Das Bargeld wurde an das Mitglied ausgezahlt
field-TabCash-reason = Was übergeben wurde
    .help = Zum Beispiel 20 Euro.
field-TabLimit-member_id = Mitglied
field-TabLimit-credit_limit_sats = Kreditlimit
    .help = Wie weit das Guthaben ins Minus gehen darf.
field-TabLimit-zero_conf_sats_max = Höchste Zahlung, die unbestätigt zählt
    .help = Lass es leer, damit das Limit des Standorts gilt.
field-TabLimit-reason = Grund
field-RefundRequest-sats = Betrag
field-RefundRequest-address = Bitcoin-Adresse
field-RefundWithdraw-refund_id = Erstattung

## A member's copy of their data

data-section-invoice-addressees = Anschriften auf Rechnungen
data-section-journal = Buchungen
data-section-tab = Guthaben
data-section-refund = Erstattungen
data-section-topup = Aufladungen

## Error messages

refusal-tab-balance = Dafür reicht das Bitcoin-Guthaben nicht. Lade es zuerst auf oder nimm einen kleineren Betrag.
refusal-claim-member = Diesen Kauf hat ein Mitglied gemacht. Der Rest steht schon in seinem Bitcoin-Guthaben.
refusal-claim-proof = Der Erstattungscode gehört nicht zu diesem Kauf.
refusal-claim-redeemed = Dieser Erstattungscode wurde schon eingelöst.
refusal-refund = Diese Erstattung gibt es nicht.
refusal-refund-address = Das ist keine gültige Bitcoin-Adresse dieses Netzwerks. Prüfe sie.
refusal-refund-dust = Der Betrag ist zu klein, um ihn zu senden.
refusal-refund-id = Die erzeugte ID ist schon vergeben. Versuch es noch einmal.
refusal-refund-own = Nur wer eine Erstattung angefordert hat, kann sie zurückziehen.
refusal-refund-state = Die Erstattung ist abgeschlossen oder schon Teil einer Auszahlung.
refusal-refund-tier = Das ist mehr, als auf einmal ausgezahlt wird. Fordere es in Teilen an.
refusal-tab-amount = Ein Betrag muss zwischen 1 Sat und 21 Millionen Bitcoin liegen.
refusal-tab-cash-day = Das ist mehr Bargeld, als du an einem Tag buchen darfst.
refusal-tab-cash-max = Das ist zu viel für eine einzelne Bargeldbuchung.
refusal-tab-credit-max = Dieses Kreditlimit ist höher als erlaubt.
refusal-tab-frozen = Eine gutgeschriebene Zahlung ist wieder verschwunden. Dieser Betrag muss zuerst nachgezahlt werden.
refusal-tab-overdrawn = Es ist schon mehr Kredit in Anspruch genommen. Wähle ein höheres Limit.
refusal-tab-overflow = Das sind mehr Sats, als es je geben wird.
refusal-tab-own = Für dich selbst kannst du weder Bargeld buchen noch Limits setzen. Bitte jemand anderen darum.
refusal-tab-reason = Gib für die Bargeldbuchung einen Grund an.
refusal-tab-self = Das ist schon dein eigenes Bitcoin-Guthaben.
refusal-tab-till = So viel ist nicht in deiner Kasse.
refusal-tab-unasked = Das Mitglied muss dieses Bargeld zuerst bei dir anfordern.

## Recorded: entries on a member's tab

recorded-entry-top-up = Aufladung
recorded-entry-cash-in = Bar eingezahlt: { $note }
recorded-entry-cash-out = Bar ausgezahlt: { $note }
recorded-entry-transfer = Von { $from_id } an { $to_id }: { $note }
recorded-entry-settlement = Ausgleich von { $from_id } an { $to_id }
recorded-entry-reward = Belohnung für einen Dienst
recorded-entry-into-budget = In das Budget
recorded-entry-out-of-budget = Aus dem Budget
recorded-entry-into-account = Auf das Guthaben am Standort
recorded-entry-dues = Beitrag
recorded-entry-dues-paid = Beitrag bezahlt
recorded-entry-dues-paid-to-club = Beitrag an den Verein bezahlt
recorded-entry-dues-unpaid = Beitrag wieder offen
recorded-entry-dues-waived = Beitrag erlassen
recorded-entry-for-dues = Für Beiträge
recorded-entry-not-for-dues = Für Beiträge nicht gebraucht
recorded-entry-hosting = Hosting
recorded-entry-refund = Für eine Erstattung zurückgelegt
recorded-entry-refund-withdrawn = Erstattung zurückgezogen
recorded-entry-held = Für einen Kauf reserviert
recorded-entry-credit = Gutschrift
recorded-entry-surplus = Zu viel bezahlt
recorded-entry-underpaid = Zu wenig bezahlt
recorded-entry-claim = Erstattungscode eingelöst
recorded-entry-gone = Aus der Blockchain verschwunden
recorded-entry-taken-back = Zurückgenommen, weil eine Zahlung verschwunden ist
recorded-entry-waits = Zurückgelegt, bis die Zahlung endgültig ist
recorded-entry-final = Jetzt endgültig
recorded-entry-made-good = Eine verschwundene Zahlung wurde beglichen
recorded-entry-back = Wieder in der Blockchain
recorded-entry-moved = In der Blockchain verschoben
recorded-entry-shares = Restbetrag aus früheren Anteilen
recorded-entry-lightning-settled = Lightning abgerechnet
recorded-entry-debt-settled = Schuld beglichen
recorded-entry-taken-along = Mitgenommen zu { $id }
recorded-entry-back-home = Zurück zum Heimatverbund { $id }
recorded-entry-statements = Für Abrechnungen bezahlt
