to-do-is-overdue-but-not = { $name } ist im Rückstand, aber noch nicht gesperrt
to-do-objects-to-invoice = { $name } widerspricht einer Rechnung
to-do-nobody-is-locked-out = Bis ein neuerer vorliegt, wird niemand gesperrt.
menu-dues = Beiträge
dues-fee-for-returned-debit = Rücklastschriftgebühr
dues-to = { $from } bis { $to }
dues-each-month = im Monat
dues-each-year = im Jahr
dues-each-period = für { $months } Monate
dues-paid-by = Bezahlt von { $payer }
dues-less = { $reduction_percent }{ "\u00A0" }% ermäßigt
dues-also-pays-for = zahlt auch für { $family }
dues-collected-by-biller = wird vom Abrechnungsdienst eingezogen
dues-node-keeps-nothing-it = Der Knoten { $name } verwahrt nichts: Er braucht einen entsiegelten Tresor.
dues-node-has-not-destroyed = Der Knoten { $name } hat die Schlüssel zu gelöschten Daten noch nicht vernichtet.
dues-no-custodian = Der Verein hat keinen Datenverwahrer, deshalb können keine Mitgliederdaten gespeichert werden. Wähle in den Einstellungen einen aus.
dues-mail-waits-and-no = E-Mails warten auf den Versand, weil kein Datenverwahrer einen Mailserver hat. Wer einen Datenverwahrer betreibt, kann unter „Dieser Server“ einen verbinden.
dues-paid = Bezahlt
dues-waived = Erlassen
dues-late = Verspätet
dues-partly-paid = Teilweise bezahlt
dues-disputed = Widersprochen
dues-lock-on-hold = Überfällig, Sperre aufgeschoben
dues-still-open = Noch offen
dues-open-invoices = Offene Rechnungen
dues-past-due = Im Rückstand
dues-no-invoice-is-open = Keine Rechnung ist offen. Rechnungen werden vor jedem Zeitraum automatisch erstellt.
dues-name-or-period = Name oder Zeitraum
dues-nobody-is-on-this = Niemand hat diese Beitragsart.
dues-add-plan = Beitragsart hinzufügen
dues-plans = Beitragsarten
dues-saved-plan = Die Beitragsart { $name } ist gespeichert.
dues-removed-plan = Die Beitragsart { $name } wurde entfernt.
dues-email-to-was-not-sent = Eine E-Mail ({ $kind }) an { $who } wurde nicht gesendet. { $why }
money-bitcoin-tab = Bitcoin-Guthaben
money-for-dues-that-were = Für bar bezahlte Beiträge. Die älteste offene Rechnung wird zuerst beglichen.
money-they-owe = Das Mitglied schuldet { $amount }.
money-they-have-paid-in = Das Mitglied hat { $amount } im Voraus gezahlt.
money-there-are-no-invoices = Es gibt noch keine Rechnungen.
money-invoices = Rechnungen
money-this-also-ends-lock = Das beendet auch eine Sperre oder einen Widerspruch.
money-more-time = Mehr Zeit
money-more-time-for = Mehr Zeit für { $period }
money-give-more-time = Frist verlängern
money-no-longer-owes-that = { $name } muss den offenen Betrag von { $amount } für { $period } nicht mehr zahlen. Das lässt sich nicht rückgängig machen.
money-waive = Erlassen
money-waive-this-invoice = Diese Rechnung erlassen?
money-it-is-kept-as = Es wird als { $sats } geführt und zum heutigen Kurs angezeigt.
money-credit-limit = Kreditlimit: { $sats }
money-bought = { $product } gekauft.
money-nothing-has-happened-yet = Bisher ist nichts passiert.
my-dues-to-pay-by-direct = Um per Lastschrift zu zahlen, unterschreib dieses Mandat (PDF) und gib es beim Kassenwart ab.
my-dues-you-need-not-do = Du musst nichts tun: Wir ziehen den Betrag per Lastschrift ein.
my-dues-transfer-as-qr-code = Die Überweisung als QR-Code für deine Banking-App
my-dues-my-membership = Meine Mitgliedschaft
my-dues-my-dues = Meine Beiträge
my-dues-join-club = Einem Verein beitreten
my-dues-object = Widersprechen
my-dues-invoice-is-then-on = Die Rechnung ruht dann, bis der Verein entschieden hat. Sag ihm, warum du widersprichst.
my-dues-put-advance-onto-my = Vorauszahlung ins Bitcoin-Guthaben buchen
my-dues-your-membership-ends-with = Deine Mitgliedschaft endet mit dem laufenden Zeitraum oder mit dem letzten, den du bezahlt hast. Ein Guthaben bleibt dir erhalten, und du kannst es dir auszahlen lassen.
my-dues-take-my-notice-back = Kündigung zurücknehmen
my-dues-withdraw-application = Antrag zurückziehen
my-dues-to-pay = Zu zahlen
my-dues-are-on-their-way = { $sats } sind unterwegs.
my-dues-in-bitcoin-are-open = In Bitcoin sind { $sats } offen.
my-dues-pay-from-my-tab = Vom Bitcoin-Guthaben bezahlen
my-dues-pay-from-my-tab-2 = { $sats } vom Bitcoin-Guthaben bezahlen
my-dues-pay-by-lightning = Mit Lightning bezahlen
my-dues-pay-on-chain = On-chain bezahlen
my-dues-dues-as-qr-code = Der Beitrag als QR-Code für ein Bitcoin-Wallet
my-dues-open-wallet = Wallet öffnen
my-dues-pay-at-bank = Per Überweisung bezahlen
my-dues-your-payment-counts-once = Deine Zahlung zählt, sobald der Verein seinen Kontoauszug importiert hat.
my-dues-there-is-no-club = Es gibt keinen Verein, dem du beitreten kannst.
my-dues-its-staff-can-then = Das Team des Vereins kann dann deine Daten lesen. Beiträge fallen an, sobald du aufgenommen bist.
my-dues-apply = Beantragen
my-dues-pay-from-my-balance = { $amount } vom Guthaben bezahlen
my-dues-please-pay-treasurer = Bitte bezahle beim Kassenwart.
# An invoice that is not paid yet.
invoice-state-still-open = Offen
status-invoice-upcoming = Demnächst
status-invoice-issued = Offen
status-invoice-due = Fällig
status-invoice-grace = Verspätet
status-invoice-overdue = Überfällig
status-invoice-locked = Gesperrt
status-invoice-part-paid = Teils bezahlt
status-invoice-paid = Bezahlt
status-invoice-waived = Erlassen
status-invoice-disputed = Strittig
status-invoice-paused = Pausiert

## Actions

action-dues-decide = Rechnung erlassen oder Frist verlängern
    .done =
        { $waive ->
            [true] Die Rechnung ist erlassen.
           *[false] Die Zahlungsfrist der Rechnung ist verlängert.
        }
action-dues-dispute = Einer Rechnung widersprechen
    .done = Du hast der Rechnung widersprochen. Sie ruht, bis der Verein entschieden hat.
action-dues-pay = Beitrag zahlen
    .done =
        { $back ->
            [true] { $sats } wurden auf dein Guthaben zurückgebucht.
           *[false] Du hast { $sats } für deinen Beitrag gezahlt.
        }
action-dues-statement = Zahlungen als vollständig markieren
    .done = Alle Zahlungen bis { $until } gelten als gebucht.
action-dues-transfer = Zahlung erfassen
    .done =
        { $returned ->
            [true] Die Rückbuchung einer Zahlung von { $member_id } ist erfasst.
           *[false] Die Zahlung von { $member_id } ist erfasst.
        }

## Form labels

field-DuesPlan-name = Name
field-DuesPlan-amount = Beitrag pro Zeitraum
field-DuesPlan-months = Monate pro Zeitraum
field-DuesPlan-whole_periods = Den ersten Zeitraum voll berechnen
    .help = Sonst zahlt ein neues Mitglied nur für die restlichen Tage.
field-DuesPlan-family_amount = Preis für jedes weitere Mitglied eines Haushalts
field-DuesTransfer-amount = Betrag
field-DuesTransfer-in_cash = In bar, nicht per Überweisung
field-DuesTransfer-returned = Das Geld ging an das Mitglied zurück
    .help = Für eine Rücklastschrift oder um einen Fehler rückgängig zu machen.
field-DuesStatement-until = Alle Zahlungen sind gebucht bis
    .help = Wer bis zu diesem Tag nicht gezahlt hat, kann dann gesperrt werden.
field-DuesDispute-invoice_id = Rechnung
field-DuesDecide-invoice_id = Rechnung
field-DuesDecide-pay_by = Neue Fälligkeit
    .help = Innerhalb eines Jahres. Lässt du es leer, gilt dieselbe Frist wie bei einer neuen Rechnung.

## Emails

mail-kind-invoice = Rechnung
mail-kind-reminder = Erinnerung
mail-kind-warning = Warnung vor der Sperre
mail-kind-locked = Mitteilung der Sperre
mail-kind-receipt = Beleg
mail-kind-reopened = Zurückgebuchte Zahlung
email-kind-invoice =
    dein Beitrag für { $period } beträgt { $amount } und ist am { $pay_by } fällig.

    { $how_to_pay }
    .subject = dein Beitrag für { $period }
email-kind-reminder =
    für { $period } sind noch { $open } offen, fällig am { $pay_by }.

    { $how_to_pay }
    .subject = Erinnerung an deinen Beitrag
email-kind-warning =
    für { $period } waren am { $pay_by } noch { $open } fällig. Die Zahlung ist bisher nicht eingegangen. { $lock }

    { $how_to_pay }
    .subject = dein Beitrag ist überfällig
email-kind-locked =
    für { $period } sind noch { $open } offen. Deshalb ist deine Mitgliedschaft gesperrt, bis du zahlst.

    { $how_to_pay }
    .subject = deine Mitgliedschaft ist gesperrt
email-kind-receipt =
    die Rechnung { $invoice } über { $amount } für { $period } ist bezahlt.
    .subject = vielen Dank
email-kind-reopened =
    eine Zahlung wurde zurückgebucht. Deshalb sind { $open } für { $period } am { $pay_by } fällig.

    { $how_to_pay }
    .subject = eine Zahlung wurde zurückgebucht
email-kind-fee =
    deine Bank hat unsere Lastschrift zurückgegeben, und dafür mussten wir eine Gebühr zahlen. Bitte zahle { $amount } bis zum { $pay_by }.

    { $how_to_pay }
    .subject = Gebühr für eine Rücklastschrift

## Error messages

refusal-dues-dispute = Einer Rechnung kannst du nur einmal widersprechen, und nur vor der Sperre. Sprich mit dem Verein.
refusal-dues-amount = Der Betrag muss größer als null sein und darf nicht höher sein, als offen oder für Beiträge möglich ist.
refusal-dues-billing = Für diese Rechnung wird keine Antwort des Abrechnungsdienstes erwartet.
refusal-dues-credit = So viel ist nicht im Voraus bezahlt. Nimm einen kleineren Betrag.
refusal-dues-invoice = Diese Rechnung gibt es nicht, oder sie gehört nicht zu dir.
refusal-dues-pay-by = Dieser Tag ist zu früh oder zu spät. Wähle einen innerhalb eines Jahres, nicht vor heute und nicht vor der bisherigen Fälligkeit.
refusal-dues-returned = So viel hat das Mitglied nicht an den Verein gezahlt.
refusal-dues-settled = Von dieser Rechnung ist nichts mehr offen.
refusal-dues-transfer = Diese Überweisung ist schon gebucht.
refusal-dues-until = Dieser Tag liegt in der Zukunft.

## Recorded: an invoice's history, and why it or the next one waits

recorded-invoice-issued = Die Rechnung wurde ausgestellt.
recorded-invoice-due = Die Rechnung ist am { $day } fällig.
recorded-invoice-day-passed = Die Zahlungsfrist ist abgelaufen.
recorded-invoice-grace-over = Die Nachfrist ist abgelaufen.
recorded-invoice-still-open = Die Rechnung ist noch offen.
recorded-invoice-lock-lifted = Die Sperre ist aufgehoben.
recorded-invoice-unpaid-on = Die Rechnung war am { $day } nicht bezahlt.
recorded-invoice-unpaid-at-block = Die Rechnung war bei Bitcoin-Block { $height } nicht bezahlt.
recorded-invoice-biller-refused = Der Abrechnungsdienst hat die Rechnung abgelehnt.
recorded-invoice-biller-silent = Der Abrechnungsdienst hat nicht geantwortet.
recorded-invoice-payment-coming = Eine Zahlung ist unterwegs.
recorded-invoice-payment-missed = Die Knoten haben vielleicht eine Zahlung auf der Blockchain übersehen.
recorded-invoice-statement-missing = Der Kontoauszug vom { $day } fehlt noch.
recorded-invoice-member-objects = Das Mitglied widerspricht.
recorded-recovery-declined = Der Betreiber hat das abgelehnt.
recorded-invoice-waived = Erlassen von { $member_id }.
recorded-invoice-time-given = { $member_id } hat die Frist bis zum { $day } verlängert.
recorded-invoice-membership-ends = Die Mitgliedschaft endet vorher.
recorded-invoice-sats-came = { $sats } Sats sind eingegangen.
recorded-invoice-money-came = Beim Verein ist Geld eingegangen.
recorded-invoice-payment-gone = Eine Zahlung ist aus der Blockchain verschwunden.
recorded-invoice-payment-back = Eine Zahlung ist zurückgegangen.
recorded-invoice-debited = Sie wird per Lastschrift eingezogen.
recorded-invoice-debit-cancelled = Die Lastschrift wurde abgesagt.
recorded-invoice-booked-by-mistake = Sie wurde versehentlich gebucht.
recorded-invoice-membership-ended = Die Mitgliedschaft ist beendet.
recorded-invoice-no-price = Es gibt keinen aktuellen Bitcoin-Kurs in { $currency }.
recorded-invoice-too-much = Eine Rechnung kann höchstens über einen Bitcoin lauten.
recorded-invoice-unwatched = Die Knoten sehen die Bitcoin-Blöcke noch nicht und würden eine Zahlung übersehen.
recorded-invoice-no-wallet = Dieser Verbund hat kein Bitcoin-Wallet.
recorded-invoice-no-address = Der Deskriptor hat keine freien Adressen mehr.
recorded-invoice-imported = Sie stammt aus einem anderen Verbund.

## A member's copy of their data

data-section-dues = Rechnungen
