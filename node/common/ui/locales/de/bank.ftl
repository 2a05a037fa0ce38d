to-do-last-bank-statement-ends = Der letzte Kontoauszug endet am { $day }
to-do-upload = Hochladen
menu-direct-debit = Lastschrift
menu-bank = Bank
bank-forget = Vergessen
bank-remembered-columns = Gemerkte Spalten
bank-amount-without-fee-if = Betrag ohne eine etwaige Gebühr
bank-charge-them-fee = Gebühr dem Mitglied berechnen
bank-split-it = Aufteilen
bank-direct-debit-of = Lastschrift vom { $day }, { $total }
bank-rows-that-move-no = Zeilen ohne Geldbewegung: { $count }
bank-booked-at = Gebucht am
bank-transfers = Überweisungen
bank-invoices-that-it-has = Seine Zeilen verschwinden aus den Büchern, und die damit bezahlten Rechnungen sind wieder offen. Niemand bekommt eine E-Mail. Danach kannst du den Kontoauszug erneut buchen.
bank-undo-these-bookings = Diese Buchungen rückgängig machen?
bank-last-statements = Letzte Kontoauszüge
bank-undoing-bookings = Die Buchungen werden rückgängig gemacht
bank-undid-bookings-of-this = Die Buchungen dieses Kontoauszugs wurden rückgängig gemacht.
bank-you-can-book-its = Du kannst die Zahlungen buchen, aber der Kontoauszug gilt nicht als vollständig.
bank-nothing-was-booked = Es wurde nichts gebucht. { $transfer }: { $why }.
bank-file-is-download-statement = die Datei hat das Format { $kind }: Lade den Kontoauszug als CAMT.053 oder CSV herunter
bank-in-file = in { $file }: { $fault }
bank-file-unread = Die Datei { $file } im Archiv ist nicht lesbar, es können also Überweisungen fehlen.
bank-archive-has-no-statement = das Archiv enthält keinen lesbaren Kontoauszug; { $fault }
bank-file-has-no-statement = die Datei hat das Format { $kind }, enthält aber keinen Kontoauszug: Lade den Kontoauszug erneut herunter
bank-too-many = die Datei enthält mehr als { $statements } Auszüge oder { $rows } Zeilen: Lade einen kürzeren Zeitraum herunter
bank-balances-differ = Anfangssaldo und Umsätze ergeben nicht den Endsaldo, es können also Überweisungen fehlen.
bank-notice-alone = Das ist eine Mitteilung über einzelne Buchungen (camt.054), kein vollständiger Kontoauszug.
bank-provider-alone = Das ist ein Export eines Zahlungsdienstes wie PayPal oder Stripe. Er sagt nichts über das Bankkonto aus.
bank-pages-missing = Der Kontoauszug hat mehrere Seiten, und einige davon fehlen.
bank-gap = Zwischen { $until } und { $since } scheint ein Kontoauszug zu fehlen.
bank-cut-off = Die Datei bricht vor dem Ende des Kontoauszugs ab.
bank-repeats-line = sie wiederholt Zeile { $line }
bank-may-repeat-line = es könnte dieselbe Überweisung sein wie Zeile { $line }, die in einem anderen Auszug steht
bank-is-not-booked = sie ist nicht gebucht: Ihr Status ist { $status }
bank-status-unknown = sie ist mit { $status } gekennzeichnet, das Geld ist also vielleicht nicht gebucht
bank-entry-unread = die Buchung { $entry } hat keinen gültigen Tag oder Betrag
bank-interim-report = sie stammt aus einem Bericht ohne Anfangssaldo und ist vielleicht noch nicht gebucht
bank-corrects-another = sie berichtigt oder löscht eine frühere Buchung
bank-use-this-if-you = Nutze das, wenn du die Zahlungen von Hand erfasst hast oder der Rest eines Kontoauszugs keine Beiträge enthält.
bank-no-statement-has-been = Bisher ist kein Kontoauszug vollständig gebucht.
bank-all-payments-up-to = Alle Zahlungen bis { $until } sind gebucht.
bank-invoices-do-not-name = Auf den Rechnungen steht noch kein Bankkonto. Der Betreiber des Vereins kann unter „Einstellungen“ eines eintragen.
bank-nobody-is-locked-out = Mitglieder werden nur dann wegen offener Beiträge gesperrt, wenn die Kontoauszüge aktuell sind und keine offene Frage ihre Zahlung sein kann.
bank-download-statement-from-your = Lade den Kontoauszug im Online-Banking als CAMT, MT940, OFX, CSV oder Tabelle herunter, oder exportiere ihn aus PayPal oder Stripe. Bevor etwas gebucht wird, siehst du, wie jede Überweisung zugeordnet wird. Keine Überweisung wird doppelt gebucht, die Auszüge dürfen sich also überschneiden.
bank-bank-statement = Kontoauszug
bank-upload-statement = Kontoauszug hochladen
bank-booked-so-far = Bisher gebucht
bank-this-row-cannot-be = Diese Zeile ist nicht lesbar: { $fault }
bank-book-payments = Kontoauszug buchen
bank-nothing-is-booked-yet = { $file } · noch ist nichts gebucht
bank-check-this-statement = Kontoauszug prüfen
bank-not-dues = Kein Beitrag
bank-date = Datum
bank-why-it-is-unclear = Was unklar ist
bank-need-decision = Zu klären: { $count }
bank-matched = Zugeordnet: { $count }
bank-no-new-transfer-matches = Kein neuer Umsatz wurde erkannt.
bank-booked-before = Schon gebucht: { $count }
bank-it-may-be-from = { $why }. Die Überweisung könnte von { $name } sein.
bank-some-rows-are-still = Einige Zeilen sind noch ungeklärt oder nicht lesbar, der Kontoauszug ist also nicht vollständig gebucht. Lade ihn erneut hoch, um ihn abzuschließen.
bank-balances-agree = Die Bücher werden mit den Salden dieses Auszugs übereinstimmen
bank-balances-of-statement = Die Salden des Auszugs
bank-lines-of-statement = Die Zeilen des Auszugs
bank-first-rows = Das sind die ersten { $count }. Die übrigen werden ebenfalls gebucht, und du kannst sie unter „Bücher“ ändern.
bank-goes-to-account = Konto: { $account }
bank-may-be-other-account = Gehört dieser Auszug zu einem anderen Konto, wähle es hier aus.
bank-statement-is-closed = Dieser Auszug gehört zu einem abgeschlossenen Jahr und bleibt daher. Du kannst seine Zeilen trotzdem anders buchen.
bank-use-this-account = Dieses Konto verwenden
bank-left-out = Nicht gebucht: { $count }
bank-open-questions-remain =
    { $count ->
        [one] 1 Zeile ist eine offene Frage.
       *[other] { $count } Zeilen sind offene Fragen.
    }
bank-what-you-leave-stays = Hake einen Vorschlag an, um ihn zu übernehmen. Was du offen lässt, bleibt unter „Bücher“ auf deiner Liste.
transfers-club-keeps-no-balances = Dieser Verein führt keine Guthaben.
transfers-is-no-transfer = Diese Zeile ist keine Überweisung.
transfers-names-another-member = Sie kommt von einem Mitglied, aber ihr Text nennt ein anderes
transfers-no-such-debit = Es gibt keinen Lastschrifteinzug mit der Nummer { $number }.
transfers-no-such-member = In diesem Verein gibt es kein Mitglied { $name }.
transfers-several-members = Mehrere Mitglieder heißen { $name }. Wähle eines aus der Liste oder gib die E-Mail-Adresse an.
bank-booking-payments = Der Kontoauszug wird gebucht
bank-booked-payments =
    { $count ->
        [one] 1 Umsatz ist gebucht.
       *[other] { $count } Umsätze sind gebucht.
    }
camt-line = Zeile { $line }: { $fault }
camt-batch-without-details = sie ist die Summe von { $transfers } Überweisungen, die die Datei nicht aufführt; deine Bank liefert sie als camt.054-Datei
camt-detailed-from-line = ihre Überweisungen werden einzeln gelesen, ab Zeile { $line }
camt-notice-not-in-statement = sie steht nur in einer Mitteilung (camt.054) und könnte Teil einer Summe im Kontoauszug sein
camt-entry-has-no-valid = die Buchung hat keinen gültigen Buchungstag
camt-entry-says-neither-debit = die Buchung nennt weder Soll noch Haben
camt-transfers-of-this-batch = die { $transfers } Überweisungen dieser Sammelbuchung ergeben nicht deren Betrag von { $amount }
sheet-row-has-both-debit = die Zeile enthält sowohl Soll als auch Haben
sheet-row-has-no-amount = die Zeile enthält keinen Betrag
sheet-balances-skip = Der Saldo ergibt sich nicht von Zeile zu Zeile, es können also Überweisungen fehlen. Exportiere den Kontoauszug ohne Filter.
sheet-columns-unproven = die Datei belegt nicht, welche Spalte der Betrag ist oder ob das Geld ein- oder ausgegangen ist; prüfe, wie die Spalten gelesen wurden, und bestätige oder korrigiere sie ({ $options })
sheet-looks-like-card = das sieht nach einem Kauf mit Kreditkarte aus; bestätige die Spalten, wenn es eine Einnahme ist, und lass die Beträge sonst als „Zahlungsausgang“ lesen ({ $options })
sheet-columns-unconfirmed = Noch hat niemand bestätigt, wie die Spalten dieser Datei gelesen wurden.
bank-card-alone = Eine Kreditkartenabrechnung sagt nichts über das Bankkonto.
column-email = E-Mail-Adresse
column-payee-email = E-Mail-Adresse des Empfängers
sheet-continues-line = sie setzt den Text von Zeile { $line } fort
sheet-below-heading = sie steht unter der Überschrift { $heading } und ist vielleicht noch nicht gebucht
sheet-remark = sie ist eine Anmerkung oder Summe: { $row }
sheet-balance = sie ist ein Saldo oder eine Summe: { $row }
sheet-sum-of-parts = sie ist die Summe der Überweisungen darunter, die einzeln gelesen werden
sheet-parts-do-not-add-up = die Überweisungen unter Zeile { $line } ergeben nicht deren Betrag
sheet-memo = sie ist als „Memo“ gekennzeichnet, es ist also kein Geld geflossen
sheet-refunded = die Zahlung wurde ganz oder teilweise erstattet oder angefochten
sheet-uncaptured = die Zahlung wurde nur autorisiert und nicht eingezogen
sheet-type-unknown = ihre Art ist { $kind }, sie ist also vielleicht keine Zahlung
sheet-says-neither-debit-nor = { $cell } bedeutet weder Soll noch Haben
xml-file-is-xml-but = die Datei ist XML, aber kein CAMT-Auszug: Lade den Kontoauszug als CAMT.053 oder CSV herunter
transfers-money-that-went-out = Eine Ausgabe, die nichts mit Beiträgen zu tun hat
transfers-it-may-be-payment = Das könnte die Zahlung sein, die schon für den { $day } gebucht ist
transfers-money-went-out-to = Geld ging an ein Mitglied. Das kann eine Erstattung oder eine Rücklastschrift sein
transfers-it-has-total-of = Der Betrag ist die Summe der Lastschrift Nr. { $number }, aber sie wird nicht genannt
transfers-parts-add-up-to = Die Anteile ergeben { $sum } und damit mehr als die Überweisung
transfers-amount-may-include-fee = Der Betrag enthält vielleicht eine Gebühr. Gib an, wie hoch die Lastschrift selbst war
transfers-it-is-for-several = Die Zahlung ist für mehrere Mitglieder oder Zwecke und passt nicht zu deren Rechnungen. Gib die Anteile an
transfers-its-day-has-not = Der Buchungstag liegt in der Zukunft
transfers-amount-is-zero-or = Ein Betrag ist null oder zu groß
transfers-membership-of-is-not = Die Mitgliedschaft von { $name } gehört nicht mehr zu diesem Verein
transfers-only-of-what-has = Von { $name } sind nur Zahlungen über { $paid } gebucht, so viel kann also nicht zurückgegangen sein
transfers-member-is-charged-only = Einem Mitglied lässt sich nur eine Gebühr bis { $most } berechnen, und nur für die Rückgabe einer hier angekündigten Lastschrift
transfers-takes-off-balance = Zieht { $amount } vom Guthaben ab
transfers-for = { $amount } für { $name }: { $what }
transfers-member-gets-invoice-for = das Mitglied bekommt eine Rechnung über die Gebühr von { $fee }
transfers-club-bears-fee-of = der Verein trägt die Gebühr von { $fee }
transfers-some-rows-cannot-be = Einige Zeilen sind nicht lesbar.
transfers-no-statement-has-covered = Für die Tage vom { $from } bis zum { $to } fehlt ein Kontoauszug.
transfers-file-does-not-say = Die Datei nennt ihren Zeitraum nicht.
transfers-there-is-no-such = diese Zeile gibt es nicht
transfers-this-line-has-another = diese Zeile ist schon anders zugeordnet
transfers-some-transfers-still-need = Einige Überweisungen brauchen noch eine Entscheidung.
transfers-recorded-before-for = Schon erfasst, für { $name }
transfers-there-is-no-single = Verwendungszweck, Konto und Name passen zu keinem Mitglied eindeutig
transfers-it-was-returned-perhaps = Die Zahlung wurde zurückgebucht, vielleicht mit Gebühr
transfers-undoes-payment = Macht eine Zahlung von { $amount } rückgängig
transfers-tops-up-balance = Lädt das Guthaben auf
transfers-it-has-no-reference = Der Verwendungszweck fehlt, und an dem Tag war keine Rechnung über diesen Betrag offen
transfers-part-of = ein Teil von { $invoice }
transfers-in-advance = { $amount } im Voraus
transfers-for-members = Der Betrag wird auf { $count } Mitglieder verteilt
transfers-debit-is-paid = Diese Lastschrift gehört zu einer Rechnung, die schon bezahlt ist. Vielleicht wurde sie aus einer anderen Datei gebucht
transfers-may-be-donation = Das kann eine Spende sein oder eine enthalten
transfers-may-be-for-several = Der Betrag passt nicht zu den Rechnungen, und von diesem Konto zahlen auch andere Mitglieder
documents-you-need-not-do = Du musst nichts tun. Wir ziehen den Betrag per Lastschrift von deinem Konto mit den Endziffern { $ending } ein und kündigen dir den Tag vorher an.
documents-on-we-will-collect = Am { $day } ziehen wir { $amount } für { $period } per SEPA-Lastschrift von deinem Konto mit den Endziffern { $ending } ein. Bitte sorge für ausreichende Deckung und überweise den Betrag nicht selbst.
documents-mandate-reference = Mandatsreferenz: { $id }
documents-creditor-id = Gläubiger-Identifikationsnummer: { $id }
documents-direct-debits-need-dues = Für Lastschriften braucht der Verein Beiträge in Euro, seine IBAN und seine Gläubiger-Identifikationsnummer.
documents-this-direct-debit-was = Diese Lastschrift wurde abgesagt.
documents-has-no-mandate-any = { $name } hat kein Mandat mehr. Sag diese Lastschrift ab und kündige eine neue an.
documents-invoice-of-was-paid = Die Rechnung von { $name } hat sich seitdem geändert. Wenn die Bank diese Datei noch nicht hat, sag diese Lastschrift ab und kündige eine neue an.
documents-sepa-direct-debit-mandate = SEPA-Lastschriftmandat
documents-creditor-id-2 = Gläubiger-Identifikationsnummer
documents-mandate-reference-2 = Mandatsreferenz
documents-i-authorise-to-collect = Ich ermächtige { $club }, Zahlungen von meinem Konto mittels Lastschrift einzuziehen. Zugleich weise ich mein Kreditinstitut an, die von { $club } auf mein Konto gezogenen Lastschriften einzulösen. Das Mandat gilt für wiederkehrende Zahlungen.
documents-i-can-ask-my = Hinweis: Ich kann innerhalb von acht Wochen, beginnend mit dem Belastungsdatum, die Erstattung des belasteten Betrages verlangen. Es gelten dabei die mit meinem Kreditinstitut vereinbarten Bedingungen.
documents-i-will-be-told =
    { $count ->
        [one] Jede Lastschrift wird mir mindestens einen Tag vorher angekündigt (Vorabankündigung).
       *[other] Jede Lastschrift wird mir mindestens { $count } Tage vorher angekündigt (Vorabankündigung).
    }
documents-account-holder = Kontoinhaber
documents-place-and-date = Ort und Datum
documents-signature = Unterschrift
documents-follows-by-email = wird mitgeteilt
debits-there-is-no-such = Dieses Dokument gibt es nicht.
debits-to-collect-dues-by = Um Beiträge per Lastschrift einzuziehen, braucht dein Verein:
debits-dues-in-euros-and = Beiträge in Euro und seine IBAN unter „Einstellungen“.
debits-its-creditor-id-under = Seine Gläubiger-Identifikationsnummer unter „Rechnungsangaben“.
debits-signed-mandate-of-each = Von jedem Mitglied ein unterschriebenes Mandat, dessen Datum du bei seinen Angaben einträgst.
debits-last-debit-came-back = Die letzte Lastschrift kam zurück.
debits-they-get-no-email = Das Mitglied bekommt keine E-Mail. Schick ihm die Vorabankündigung selbst.
debits-collect-on = Einziehen am
debits-each-member-gets-email = Jedes Mitglied bekommt per E-Mail eine Vorabankündigung mit Betrag und Tag. Danach lädst du eine Datei herunter und reichst sie bei deiner Bank ein.
debits-no-member-with-mandate = Kein Mitglied mit Mandat hat eine Rechnung, die sich einziehen lässt. Ein Mandat trägst du auf der Seite des Mitglieds bei seinen Angaben ein.
debits-announce-direct-debit = Lastschrift ankündigen
debits-invoices-to-collect = Einzuziehende Rechnungen
debits-cancelled = Abgesagt
debits-booked = Abgeschlossen
debits-payments-not-booked-yet =
    { $count ->
        [one] 1 Zahlung noch nicht gebucht
       *[other] { $count } Zahlungen noch nicht gebucht
    }
debits-do-this-only-if = Tu das nur, wenn deine Bank sie nicht ausgeführt hat. Die offenen Rechnungen lassen sich danach erneut einziehen.
debits-download-file = Datei herunterladen
debits-call-off = Absagen
debits-call-off-this-direct = Diese Lastschrift absagen?
debits-no = { $day } (Nr. { $number })
debits-money-counts-when-you = Das Geld zählt, sobald du den Kontoauszug buchst, auf dem es steht.
debits-announced = Angekündigt

## Actions

action-bank-book = Überweisung buchen
    .done = Die Überweisung wurde gebucht.
action-bank-undo = Buchung rückgängig machen
    .done = Die Buchung wurde rückgängig gemacht.
action-bank-columns = Spalten einer Bank merken
    .done = Es ist gespeichert, wie die Spalten gelesen werden.
action-debit-start = Lastschrift ankündigen
    .done = Die Lastschrift ist angekündigt. Lade jetzt die Datei herunter und reiche sie bei deiner Bank ein.
action-debit-cancel = Lastschrift absagen
    .done = Die Lastschrift wurde abgesagt. Die Mitglieder bekommen eine E-Mail.

## Form labels

field-DebitCancel-site_id = Verein
field-DebitCancel-number = Nummer der Lastschrift

## Emails

mail-kind-debit = Vorabankündigung einer Lastschrift
email-kind-debit =
    .subject = Lastschrift für deinen Beitrag

## Error messages

refusal-bank-booking = Diese Überweisung ist nicht gebucht, oder die Buchung ist ungültig: Sie hat 1 bis 1000 Anteile und nennt jedes Mitglied nur einmal.
refusal-bank-columns = Ein Verein kann sich höchstens 64 Spalten einer Datei merken.
refusal-bank-currency = Dieser Verein rechnet in Sats, Banken tun das nicht.
refusal-bank-fee = Eine Gebühr lässt sich nur einem aktuellen Mitglied berechnen, dessen Lastschrift zurückgekommen ist, und nur bis 50,00.
refusal-bank-member = Dieses Mitglied ist nicht in diesem Verein.
refusal-debit-club = Für Lastschriften braucht der Verein Beiträge in Euro, seine IBAN und seine Gläubiger-Identifikationsnummer.
refusal-debit-day = Wähle einen Tag nach der Frist der Vorabankündigung und innerhalb von 90 Tagen.
refusal-debit-invoice = Eine der Rechnungen ist nicht offen oder wird schon eingezogen.
refusal-debit-invoices = Eine Lastschrift umfasst 1 bis 1000 Rechnungen in aufsteigender Reihenfolge.
refusal-debit-number = Diese Lastschrift gibt es nicht, oder sie ist schon abgesagt.

## Recorded sentences

recorded-debit-day = Wegen der Frist der Vorabankündigung geht es frühestens am { $day }. Wähle einen Tag innerhalb der nächsten 90 Tage.
