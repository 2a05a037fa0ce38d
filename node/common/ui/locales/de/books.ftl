menu-books = Bücher
books-lines = Einnahmen und Ausgaben
books-settings = Konten und Kategorien
books-need-currency = Dieser Verein rechnet in Sats und hat daher keine Bankkonten, über die er Buch führt.
books-search = In den Büchern suchen
books-no-lines = Die Bücher haben für { $year } keine Zeilen. Lade einen Kontoauszug hoch oder trage ein, was bar bezahlt wurde.
books-to-do-questions =
    { $count ->
        [one] 1 Zeile der Bücher ist eine offene Frage
       *[other] { $count } Zeilen der Bücher sind offene Fragen
    }
books-to-do-claims =
    { $count ->
        [one] 1 Auslage wartet auf eine Entscheidung
       *[other] { $count } Auslagen warten auf eine Entscheidung
    }

## Accounts and their balances

book-account-main = Bankkonto
book-account-cash = Kasse
book-account-provider = Zahlungsdienst
book-account-card = Kreditkarte
books-account = Konto
books-account-number = IBAN oder Kontonummer, an der seine Auszüge erkannt werden
books-add-account = Konto hinzufügen
books-no-such-account = Es gibt kein Konto { $account }. Der Verein hat diese: { $ids }.
books-other-account = Dieser Auszug gehört zu { $account } und nicht zu dem Konto, auf das die Mitglieder zahlen.
books-without-statement = Auf der Bank, ohne Kontoauszug
books-without-statement-remark = Von Hand erfasst. Es wandert auf sein Konto, sobald du den Auszug dazu buchst.
books-transit-remark = Der Auszug des anderen Kontos fehlt noch.
books-agrees-on = Stimmt am { $day } mit der Bank überein
books-differs = Weicht von der Bank ab
books-no-balance-yet = Die Bank hat noch keinen Saldo genannt.
books-bank-has-more = { $account }: Am { $day } hat die Bank { $amount } mehr als die Bücher.
books-bank-has-less = { $account }: Am { $day } hat die Bank { $amount } weniger als die Bücher.
books-check-opening = Prüfe den Anfangsbestand.
books-check-since = Seit dem { $day } fehlt eine Zeile, oder eine steht doppelt da.
books-differ-so-incomplete = Die Bücher weichen vom Saldo der Bank ab, es können also Überweisungen fehlen.
books-forget-balance = Diesen Saldo verwerfen
books-forget-balance-note = Die Bücher werden dann nicht mehr mit dem Saldo dieses Tages verglichen. Tu das nur, wenn der Saldo falsch ist, etwa wegen eines Tippfehlers.
books-at-end-of = Am Ende des Tages
books-balance-in = Saldo in { $currency }
books-balance-note = Wenn deine Auszugsdateien keine Salden enthalten, übernimm einen aus dem Online-Banking. Aus dem ersten ergibt sich der Anfangsbestand, mit den späteren werden die Bücher verglichen.
books-balance-noted = { $account } hatte am Ende des { $day } einen Saldo von { $amount }.
books-day-has-not-come = Dieser Tag liegt in der Zukunft.

## Categories

category-courses = Kurse und Veranstaltungen
category-grants = Zuschüsse
category-cash-sales = Sonstige Verkäufe
category-interest = Zinsen
category-other-income = Sonstige Einnahmen
category-rent = Miete
category-utilities = Strom, Heizung und Wasser
category-internet = Internet und Hosting
category-insurance = Versicherungen
category-tools = Werkzeug und Ausstattung
category-supplies = Material und Verbrauch
category-goods = Getränke und Waren
category-events = Veranstaltungen
category-administration = Verwaltung
category-bank-fees = Bankgebühren
category-other-expenses = Sonstige Ausgaben
books-income-categories = Kategorien für Einnahmen
books-expense-categories = Kategorien für Ausgaben
books-add-income-category = Einnahmenart hinzufügen
books-add-expense-category = Ausgabenart hinzufügen
books-built-in-income = Beiträge, Spenden und Verkäufe aus Guthaben gibt es immer.
books-name = Name
books-name-is-taken = { $name } gibt es schon.
books-change = Ändern
books-hide-category = Nicht mehr anbieten
books-hidden = Ausgeblendet
books-no-such-category = Diese Kategorie gibt es nicht. Bekannt sind: { $ids }.

## What a line is for

books-book-as = Buchen als
books-booked-as = Gebucht als: { $what }.
books-booked-as-heading = Gebucht als
books-member-if-any = Mitglied, bei Beitrag oder Spende
books-decide = Entscheiden
books-decide-later = Später entscheiden
books-something-else = Etwas anderes
books-as-shown = Wie angezeigt
books-other = Sonstiges
books-dues-of = Beitrag von { $name }
books-dues-of-several = Beiträge von { $count } Mitgliedern
books-dues-back = Zurückgegebener oder erstatteter Beitrag
books-top-up = Aufladung eines Guthabens
books-top-up-of = Aufladung für { $name }
books-balance-paid-out = Ausgezahltes Guthaben
books-less-fee = Gebühr: { $fee }
books-taken-back = Zurückgenommen: { $what }
books-direct-debit = Lastschrifteinzug Nummer { $number }
books-donation = Spende
books-donation-from = Spende von { $name }
books-transfer = Umbuchung zwischen unseren Konten
books-cash-transfer = In die oder aus der Kasse
books-recorded = Schon von Hand erfasst
books-duplicate = Doppelte Zeile
books-expense-claim = Auslage
books-open-question = Offene Frage
books-open-questions = Offene Fragen: { $count }
books-newest-questions = Das sind die neuesten { $count }. Die übrigen rücken nach, sobald du entscheidest.
books-first-part = Betrag des ersten Teils
books-part = Teil { $number }
books-part-amount = Betrag, oder leer für den Rest
books-is-another = Das ist eine weitere Zahlung
books-email-members = Mitgliedern, deren Rechnungen sich ändern, eine E-Mail schicken
books-choose-purpose = Wähle, als was die Zeile gebucht wird.
books-name-the-member = Nenne das Mitglied, dem das Geld gehört.
books-say-what-amount-is-for = Gib an, wofür der Betrag { $amount } ist.
books-say-each-amount = Gib jedem Teil einen Betrag. Ein Teil kann den Rest bekommen
books-parts-too-large = Die Teile ergeben mehr als die Überweisung
books-no-such-donor = { $why } Lass das Mitglied leer, wenn die Spende von außerhalb kommt.
books-decision = Deine Entscheidung
books-stays-open = Sie bleibt eine offene Frage
books-left-open = Jemand hat sie offen gelassen oder ihre Buchung rückgängig gemacht
books-moves-no-money = Es fließt kein Geld
books-kept-before = Schon in den Büchern: { $what }
books-may-repeat = Es könnte die Zeile sein, die für den { $day } schon in den Büchern steht: { $text }
books-may-be-recorded = Es könnte die Zahlung sein, die am { $day } von Hand erfasst wurde
books-in-other-currency = Sie ist in einer anderen Währung. Gib auf ihrer Seite an, was sie wert ist

## The page of a line

books-line-title = { $amount } am { $day }
books-no-such-line = Diese Zeile steht nicht in den Büchern.
books-party = Von oder an
books-party-account = Deren Konto
books-party-and-text = Von oder an, und Text
books-text = Text
books-bank-reference = Referenz der Bank
books-foreign-amount = In der eigenen Währung
books-worth-in = Wert in { $currency }
books-line-is-closed = Ihr Jahr ist abgeschlossen. Eine Korrektur zählt im Jahr danach.
books-remove-warning = Die Zeile verschwindet aus den Büchern, und die damit bezahlten Rechnungen sind wieder offen. Hat die Bank sie gebucht, weichen die Bücher danach von der Bank ab.
books-receipt = Beleg
books-no-receipt = Es gibt keinen Beleg.
books-photo-or-pdf = Ein Foto oder eine PDF-Datei
books-receipt-optional = Beleg, als Foto oder PDF-Datei
books-attach = Anhängen
books-download-receipt = Beleg herunterladen
books-remove-receipt = Beleg entfernen?
books-receipt-is-deleted = Die Datei wird endgültig gelöscht.
books-add-expense = Ausgabe eintragen
books-add-income = Einnahme eintragen
books-add-note = Das ist für Bargeld. Was über die Bank läuft, kommt mit dem Kontoauszug.
books-what-for = Wofür
books-paid-to = Bezahlt an
books-received-from = Erhalten von

## Closing a year

books-closed-years = Abgeschlossene Jahre
books-none-closed = Kein Jahr ist abgeschlossen. Schließe eines ab, wenn die Mitgliederversammlung den Bericht angenommen hat.
books-closed-until = Die Bücher sind bis Ende { $year } abgeschlossen.
books-close-year = { $year } abschließen
books-close-warning = Die Zahlen bis Ende { $year } ändern sich danach nie mehr. Spätere Korrekturen zählen in { $next }. Das lässt sich nicht rückgängig machen.
books-close-has-questions =
    { $count ->
        [one] 1 Zeile ist noch eine offene Frage.
       *[other] { $count } Zeilen sind noch offene Fragen.
    }

## A member's payments

payments-of-member = Zahlungen
payments-none-yet = Noch ist keine Zahlung gebucht.
payments-move = Umbuchen
payments-move-title = { $amount } auf ein anderes Mitglied umbuchen
payments-move-to = Wessen Zahlung es ist
payments-moved = Die Zahlung ist auf { $name } umgebucht.
payments-undo-title = Zahlung über { $amount } rückgängig machen?
payments-undo-note = Die damit bezahlten Rechnungen sind wieder offen.
payments-undone = Die Zahlung ist rückgängig gemacht.
payments-is-open-question = Die Zahlung ist rückgängig gemacht. Ihr Betrag ist jetzt eine offene Frage unter „Bücher“.

## Expense claims

claims-title = Auslagen
claims-mine = Meine Auslagen
claims-make = Auslage einreichen
claims-note = Wenn du etwas für den Verein gekauft hast, kannst du hier um Erstattung bitten. Die Kassenführung sieht, was du schickst, und zahlt an { $iban }, auch wenn du deine IBAN später änderst.
claims-note-without-iban = Wenn du etwas für den Verein gekauft hast, kannst du hier um Erstattung bitten. Die Kassenführung sieht, was du schickst. Für eine Überweisung trag zuerst unter „Meine Daten“ deine IBAN ein.
claims-ask-for-iban = Vom Zeitpunkt des Antrags ist keine IBAN bekannt. Frag das Mitglied.
claims-iban-has-changed = { $iban }, wie zum Zeitpunkt des Antrags. In den Daten des Mitglieds steht jetzt eine andere.
claims-send = Einreichen
claims-withdraw = Zurückziehen
claims-no-club = Du bist in keinem Verein, bei dem du Auslagen einreichen kannst.
claims-none = Niemand hat eine Auslage eingereicht. Mitglieder tun das auf ihrer Seite „Verein“.
claims-how-to-pay = Überweise eine genehmigte Auslage, dann wird sie auf dem nächsten Kontoauszug erkannt. Zahlst du bar, trage eine Ausgabe ein und buche sie als diese Auslage.
claims-of = Auslage von { $name }, { $amount }
claims-category = Kategorie
claims-approve = Genehmigen
claims-decline = Ablehnen
claims-decline-note = Das Mitglied sieht die Ablehnung auf seiner Seite. Sag ihm, warum.
claims-is-own = Über deine eigene Auslage entscheidet jemand anderes.
claims-waiting = Wartet
claims-approved = Genehmigt, noch nicht erstattet
claims-declined = Abgelehnt
claims-paid = Erstattet

## Donations

donations-nothing-left = Die Buchhaltung enthält keine solche Spende, oder sie ist ganz zurückgegangen.
donations-none = Für { $year } gibt es keine Spenden.
donations-receipt = Spendenbestätigung
donations-donor = Gespendet von
donations-address = Anschrift
donations-received-on = Erhalten am
donations-download = Bestätigung als PDF
donations-send = Bestätigung per E-Mail
donations-on = am { $day }
donations-in = im Jahr { $year }
donations-wording = Wir bestätigen, dass { $name } { $period } { $amount } an { $club } gespendet und dafür keine Gegenleistung erhalten hat. Vielen Dank.
donations-signature = Für { $club }
donations-change-wording = Wortlaut ändern
donations-wording-label = Wortlaut der Bestätigungen
donations-wording-note = Viele Finanzämter schreiben einen Wortlaut vor. Prüfe also, was deines verlangt. Diese Platzhalter werden ausgefüllt: { $placeholders }.
donations-unknown-placeholder = Das Wort „{ $word }“ in geschweiften Klammern ist kein Platzhalter.
mail-kind-donation = Spendenbestätigung
donations-email = Vielen Dank für deine Spende. Deine Bestätigung findest du im Anhang.
donations-email-without-receipt = Die Kassenführung wollte dir eine Spendenbestätigung schicken, aber die Bücher haben sich seitdem geändert. Bitte frag nach einer neuen.
email-kind-donation = { $what }
    .subject = deine Spendenbestätigung

## The annual report

annual-closed = Die Bücher dieses Jahres sind abgeschlossen.
annual-not-closed = Die Bücher dieses Jahres sind nicht abgeschlossen, die Zahlen können sich also noch ändern.
annual-expenses = Ausgaben
annual-total-income = Einnahmen insgesamt
annual-total-expenses = Ausgaben insgesamt
annual-result = Einnahmen abzüglich Ausgaben
annual-dues-count-when-paid = Beiträge zählen, wenn sie bezahlt werden. Was die Mitglieder noch schulden, steht unten.
annual-books-begin = { $account }: Die Bücher beginnen am { $day } mit dem Saldo in der ersten Spalte.
annual-bank-and-cash = Bankkonten und Kasse
annual-agrees = { $account } stimmt mit dem Saldo der Bank von { $amount } am { $day } überein.
annual-booked-late = { $account }: Zeilen über { $amount } wurden nach dem Abschluss dieses Jahres gebucht. Sie zählen im nächsten.
annual-not-compared = { $account } wurde nicht mit der Bank verglichen, weil die Auszüge keinen Saldo nennen.
annual-without-statement = Einige Zahlungen wurden ohne Kontoauszug erfasst.
annual-open-questions = Einige Zeilen sind offene Fragen. Sie stecken in den Salden, aber noch nicht in Einnahmen und Ausgaben.
annual-no-statements = Die Bücher enthalten keinen Kontoauszug. Einnahmen und Ausgaben wie Miete und Spenden können also fehlen.
annual-owed-and-owing = Forderungen und Verbindlichkeiten
annual-what-club-owes-is-negative = Beträge, die der Verein schuldet, haben ein Minuszeichen.
annual-net-assets = Vermögen, mit Bankkonten und Kasse
annual-members-owe-and-are-owed = Was die Mitglieder insgesamt schulden und guthaben
annual-nobody-owes = Kein Mitglied schuldet etwas oder hat etwas gut.
annual-open-dues = Offene Beiträge
annual-negative-balances = Schulden aus Einkäufen
annual-dues-in-advance = Im Voraus bezahlte Beiträge
annual-balances = Guthaben
annual-dues-and-sales = Rechnungen und Verkäufe nach Monaten

## Actions

action-books-set = Konten und Kategorien ändern
    .done = Die Änderung ist gespeichert.
action-books-add = In die Bücher eintragen
    .done = Es steht als offene Frage in den Büchern.
action-books-assign = Zeile zuordnen
    .done = Die Zeile ist gebucht.
action-books-remove = Zeile entfernen
    .done = Die Zeile ist entfernt.
action-books-attach = Beleg anhängen
    .done = Die Änderung am Beleg ist gespeichert.
action-books-balances = Saldo eintragen
    .done = Die Salden der Bank sind aktualisiert.
action-books-close = Jahr abschließen
    .done = Die Bücher sind bis Ende { $year } abgeschlossen.
action-books-move-payment = Zahlung umbuchen
    .done = Die Zahlung ist korrigiert.
action-books-send-receipt = Spendenbestätigung schicken
    .done = Die E-Mail an { $member_id } liegt im Postausgang.
action-expense-submit = Auslage einreichen
    .done = Deine Auslage wartet auf die Kassenführung.
action-expense-withdraw = Auslage zurückziehen
    .done = Deine Auslage ist zurückgezogen.
action-expense-decide = Über eine Auslage entscheiden
    .done = Deine Entscheidung ist gespeichert.

## Form labels

field-BooksClose-site_id = Verein
field-BooksClose-year = Jahr
field-ExpenseSubmit-text = Was du gekauft hast
field-ExpenseSubmit-amount = Betrag
field-ExpenseSubmit-spent_on = Gekauft am
field-Invoicing-account_holder = Kontoinhaber
    .help = Genau wie bei der Bank, falls das nicht der offizielle Name ist. Banken vergleichen ihn mit der IBAN.

## Refusals

refusal-books-amount = Das passt nicht zu dem Betrag, den die Bank gebucht hat.
refusal-books-attachment = Ein Beleg ist ein Foto oder eine PDF-Datei mit höchstens 8 MiB.
refusal-books-category = Diese Kategorie für Ausgaben hat der Verein nicht.
refusal-books-clock = Die Uhr des Servers ist gesprungen. Wer ihn betreibt, muss die Zeit bestätigen.
refusal-books-closed = Diese Zeile gehört zu einem abgeschlossenen Jahr und bleibt daher. Du kannst sie trotzdem neu zuordnen.
refusal-books-days = Gib 1 bis 400 Salden auf einmal an.
refusal-books-donation = Diese Spende eines Mitglieds steht nicht in den Büchern.
refusal-books-email = Dieses Mitglied bekommt keine E-Mails. Lade die Bestätigung stattdessen herunter.
refusal-books-exists = Jemand hat diese Zeilen gerade eingetragen. Prüfe den Kontoauszug noch einmal.
refusal-books-key = Dieser Beleg lässt sich hier nicht öffnen. Versuche es bei einem Datenverwahrer des Vereins.
refusal-books-line = Diese Zeile steht nicht in den Büchern.
refusal-books-lines = Trage 1 bis 100 Zeilen ein, jede einmal.
refusal-books-parts = Eine Zeile hat bis zu 20 Teile, jeder mit einem Zweck und dem, was dazu gehört.
refusal-books-payment = Diese Zahlung lässt sich nicht umbuchen. Vielleicht ist sie schon rückgängig gemacht.
refusal-books-receipts = Dieses Mitglied hat heute schon viele Bestätigungen bekommen. Schicke eine für das ganze Jahr.
refusal-books-room = Die Vereine eines Betreibers haben Platz für 2 GiB an Belegen.
refusal-books-settings = Ein Verein hat bis zu 20 Konten und 200 Kategorien, jeweils mit eigener Kennung.
refusal-books-version = Jemand anderes hat das inzwischen geändert. Sieh es dir noch einmal an.
refusal-books-year = Dieses Jahr ist nicht vorbei oder schon abgeschlossen.
refusal-expense-booked = Diese Auslage stand schon in den Büchern und bleibt daher. Frag die Kassenführung.
refusal-expense-claim = Diese Auslage gibt es nicht.
refusal-expense-club = Auslagen kannst du nur bei deinem eigenen Verein und in dessen Währung einreichen.
refusal-expense-count = Du hast schon 20 wartende oder abgelehnte Auslagen. Ziehe erst einige zurück.
refusal-club-logos = Ein Verein kann sein Logo höchstens 50-mal ändern.
refusal-expense-due = Eine Auslage wird einmal und ganz erstattet, nachdem sie genehmigt ist.
refusal-expense-own = Über deine eigene Auslage muss jemand anderes entscheiden.
refusal-expense-paid = Diese Auslage ist erstattet. Ordne die Zahlung erst etwas anderem zu.

## A member's copy of their data

data-section-book-lines = Zeilen der Bücher
data-section-expense-claims = Auslagen
