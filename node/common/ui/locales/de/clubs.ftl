to-do-has-applied-for-membership = { $name } hat die Mitgliedschaft beantragt
menu-members = Mitglieder
access-do-this-only-in-person = Mach das nur persönlich oder wenn du sicher bist, dass es { $name } ist. Das Mitglied wählt auf seinem neuen Gerät „Angemeldetes Gerät verwenden“, gibt seine Mitglieds-ID { $id } ein und nennt dir den Code. Wenn die Betreiber zugestimmt haben und ein Tag vergangen ist, ersetzt dieses Gerät alle Schlüssel des Mitglieds.
access-they-have-no-fob = Das Mitglied hat keinen Transponder.
access-code-on-new-device = Code auf dem neuen Gerät
access-invite-by-email = Per E-Mail einladen
access-show-invitation-link = Einladungslink anzeigen
access-lost-all-devices = Alle Geräte verloren
access-let-back-in = Zugang für { $name } wiederherstellen
access-they-sign-in-with =
    { $count ->
        [one] Das Mitglied hat 1 Schlüssel zum Anmelden.
       *[other] Das Mitglied hat { $count } Schlüssel zum Anmelden.
    }
access-they-have-never-signed = Das Mitglied hat sich noch nie angemeldet.
access-member-id = Mitglieds-ID: { $id }
access-signing-in = Anmeldung
access-no-device-shows-this = Kein Gerät zeigt diesen Code für dieses Mitglied. Ein Code gilt 15 Minuten.
access-proposed-it-new-device = Der Vorschlag ist eingereicht. Das neue Gerät wird einen Tag nach der Zustimmung der Betreiber zugelassen, sofern das Mitglied nicht widerspricht.
membership-we-collect-it-by = Wir ziehen den Betrag am { $day } per Lastschrift ein.
membership-direct-debit-mandate-to = Lastschriftmandat zum Unterschreiben (PDF)
membership-receipt = Beleg
membership-lock-ends-as-soon = Die Sperre endet, sobald die Beiträge bezahlt sind.
membership-since = Seit
membership-in-advance = Vorausgezahlt
membership-next-invoice = Nächste Rechnung
membership-for = { $amount } für { $period }.
membership-due-on = { $id }, fällig am { $day }
membership-earlier-ones = Frühere
membership-paid-by = Bezahlt von
membership-also-pays-for = Zahlt auch für
membership-reduction = Ermäßigung
membership-groups = Gruppen
membership-last-day = Letzter Tag
membership-ends-on = Die Mitgliedschaft endet am { $day }.
membership-payment-reference = Verwendungszweck
membership-they-have-role-here = Die Person hat hier eine Rolle, aber keine Beitragsart, und bekommt deshalb keine Rechnungen.
membership-membership = Mitgliedschaft
membership-accept-application = Antrag annehmen
membership-accept = { $name } aufnehmen?
membership-accept-label = Aufnehmen
membership-plan-of = Beitragsart von { $name }
membership-start-membership = Mitgliedschaft beginnen
membership-start = Beginnen
membership-they-can-apply-again = Die Person kann einen neuen Antrag stellen.
membership-decline = Ablehnen
membership-decline-application-of = Antrag von { $name } ablehnen?
membership-take-back-notice = Kündigung zurücknehmen
membership-end-membership = Mitgliedschaft beenden
membership-give-notice = Kündigen
membership-lift-suspension = Aussetzung aufheben
membership-they-cannot-open-doors = Bis du die Aussetzung aufhebst, kann das Mitglied keine Türen öffnen und nichts von seinem Guthaben kaufen. Die Rechnungen laufen weiter.
membership-suspend = Aussetzen
membership-suspend-question = Mitgliedschaft von { $name } aussetzen?
membership-ban = Ausschließen
membership-ban-question = { $name } ausschließen?
membership-membership-ends-today-and = Die Mitgliedschaft endet heute, und die Person kann keinen neuen Antrag stellen.
membership-they-lose-this-role = Die Person verliert diese Rolle: { $offices }.
membership-their-fobs-stop-opening =
    { $count ->
        [one] Der Transponder der Person öffnet dann keine Türen mehr.
       *[other] Die { $count } Transponder der Person öffnen dann keine Türen mehr.
    }
membership-their-balance-of-stays = Das Guthaben von { $amount } gehört weiterhin der Person.
member-change-details = Angaben ändern
member-details-of = Angaben zu { $name }
member-check-their-address = Das Mitglied kann sich nicht per E-Mail anmelden, denn die Adresse stammt von jemandem, der die Rolle dafür nicht mehr hat, oder von einem anderen Verein. Frag nach, ob sie stimmt. Bestätige sie dann unter „Zugänge prüfen“, oder speichere die Angaben noch einmal, wenn sie dort nicht steht.
member-this-erases-details-name = Das löscht die Angaben, den Namen, die Nachrichten, die Transponder und die Einträge im Zutrittsprotokoll von { $name }. Niemand kann sie wiederherstellen. Die Beträge in der Buchhaltung bleiben erhalten.
member-erase-save-invoices = Auch die Rechnungen verlieren den Namen. Die aufzubewahrenden bitte vorher speichern.
member-erase-is-owed = Der Verein hat noch { $amount } an vorausgezahlten Beiträgen. Diese bitte zuerst erstatten.
members-applications = Anträge
members-owe-money = Offene Rechnungen
members-never-signed-in = Nie angemeldet
members-no-plan = Keine Beitragsart
members-former = Ehemalige
members-owes = Offen
members-email-address = E-Mail-Adresse
members-import = Importieren
members-add-member = Mitglied hinzufügen
members-there-are-no-members = Es gibt noch keine Mitglieder. Importiere deine Liste aus einer Tabelle oder füge sie einzeln hinzu.
members-name-email-or-plan = Name, E-Mail oder Beitragsart
members-download-all-members-with = Alle Mitglieder mit Adressen und weiteren Angaben herunterladen
members-with-selected-members = Für die ausgewählten Mitglieder:
members-family = Haushalt
members-select = { $name } auswählen
members-they-get-their-first = Das Mitglied bekommt sofort seine erste Rechnung. Weitere Angaben kannst du danach ergänzen.
members-add = Hinzufügen
members-fill-in-members-name = Gib den Namen des Mitglieds ein.
selected-new-plan-holds-from = Die neue Beitragsart gilt jeweils ab der nächsten Rechnung.
selected-group = Gruppe
selected-these-have-signed-in = Diese Mitglieder haben sich schon angemeldet oder haben keine E-Mail-Adresse: { $names }.
selected-nobody-is-selected = Niemand ist ausgewählt.
selected-members =
    { $count ->
        [one] 1 Mitglied: { $names }.
       *[other] { $count } Mitglieder: { $names }.
    }
selected-changing-members = Mitglieder werden geändert
selected-changed-members =
    { $count ->
        [one] 1 Mitglied wurde geändert.
       *[other] { $count } Mitglieder wurden geändert.
    }
settings-take-everything-along-to = Mitglieder, Beitragsarten und Guthaben in einen anderen Verbund mitnehmen oder von dort hierher holen
settings-to-count-in-bitcoin = Um in Bitcoin zu rechnen, lass die Währung leer.
settings-what-members-have-paid = Was Mitglieder eingezahlt haben, um es am Kühlschrank und an Automaten auszugeben
settings-create-club = Verein anlegen
settings-you-become-its-operator = Du wirst sein Betreiber. Dieser Knoten verwahrt die persönlichen Daten der Mitglieder.
settings-create = Anlegen
settings-who-is-treasurer-or = Wer Kassenwart oder im Team ist, und offene Einladungen
settings-send-what-happens-here = Was hier passiert, an ein anderes Programm senden
settings-your-own-rules-for = Eigene Regeln für Preise und Warnungen
settings-services-that-node-runs = Programme, die ein Knoten für dich ausführt
settings-rare-steps-for-experts = Seltene Schritte für Fachleute
settings-only-sites-operators-can = Nur die Betreiber eines Standorts können seine Einstellungen ändern.
settings-is-removed-for-good = { $name } wird endgültig entfernt. Das geht nur, wenn es dort keine Automaten, Mitglieder oder anderen Personen gibt.
settings-currency-time-zone-and = Währung, Zeitzone und Bank
settings-paying-dues = Beitragszahlung
settings-personal-data-and-email = Persönliche Daten und E-Mail
settings-take-dues-at-this = An diesem Standort Beiträge erheben
settings-make-it-club = Zum Verein machen
settings-plans-have-their-prices = Die Preise der Beitragsarten gelten in der bisherigen Währung. Entferne zuerst die Beitragsarten.
settings-created-club-now-add = Der Verein „{ $name }“ ist angelegt. Füge jetzt seine Beitragsarten hinzu.
application-this-club-takes-no = Dieser Verein nimmt zurzeit keine Anträge an.
application-this-club-takes-no-applications = Dieser Verein nimmt online keine Anträge an. Bitte wende dich an den Vorstand.
application-this-club-takes-applications = Dieser Verein nimmt Anträge unter einer anderen Adresse an:
application-become-member = Mitglied werden
application-full-name = Vor- und Nachname
application-clubs-staff-can-read = Das Team des Vereins kann diese Angaben lesen, die Mitglieder sehen deinen Vornamen. Beiträge zahlst du, sobald der Vorstand dich aufnimmt.
application-i-have-account-already = Ich habe schon ein Konto
application-fill-in-your-name = Gib deinen Namen und deine E-Mail-Adresse ein.
application-choose-one-of-plans = Wähle eine Beitragsart.
application-somebody-has-applied-to = Jemand hat mit dieser E-Mail-Adresse die Mitgliedschaft bei { $club } beantragt. Wenn du das warst, bestätige es mit diesem Link. Er gilt einmal, zwei Tage lang.
application-open-it-on-phone = Öffne ihn auf dem Handy oder Computer, den du nutzen willst. Wenn du keinen Antrag gestellt hast, musst du nichts tun: Es wurde nichts gespeichert.
application-check-your-email = Schau in dein Postfach
application-you-have-account = Mit diesem Namen und dieser E-Mail-Adresse gibt es schon ein Konto. Melde dich an, um deine Mitgliedschaft zu sehen oder erneut einen Antrag zu stellen.
application-use-another-address = Andere Adresse verwenden
application-we-have-sent-link = Wir haben einen Link an { $to } geschickt. Öffne ihn, um deinen Antrag an den Vorstand zu senden.
application-confirm-your-application = { $club }: bestätige deinen Antrag
application-this-link-has-expired = Dieser Link ist abgelaufen oder unvollständig. Bitte stell den Antrag noch einmal.
application-your-application-is-in = Dein Antrag ist eingegangen
application-board-will-answer-by = Der Vorstand antwortet per E-Mail.
application-go-to-my-page = Zu meiner Seite
application-confirm-your-application-2 = Bestätige deinen Antrag
application-club = Verein
application-this-browser-stays-signed = Dieser Browser bleibt als { $name } angemeldet. Wer den Antrag stellt, kann sich in einem anderen Browser per E-Mail anmelden.
application-this-also-signs-you = Damit meldest du dich hier auch an. Nimm also dein eigenes Gerät und kein privates Fenster.
application-send-my-application = Antrag senden
public-page-there-is-no-such = Diesen Verein gibt es nicht.
public-page-clubs = Vereine
public-page-clubs-language = Sprache des Vereins
public-page-for-emails-to-members = Für E-Mails an Mitglieder, die keine eigene gewählt haben.
public-page-site-is-private-so = Der Standort ist privat, deshalb sieht niemand diese Seite.
public-page-this-node-sends-no = Dieser Knoten verschickt keine E-Mails, deshalb kann hier noch niemand einen Antrag stellen.
public-page-logo = Logo
public-page-view = Ansehen
public-page-public-page = Öffentliche Seite
plan-import-settings-and-plans = Einstellungen und Beitragsarten importieren
plan-import-members = Mitglieder importieren
plan-import-their-families = Ihre Familien importieren
plan-import-fobs = Transponder importieren
plan-this-club-has-another = Dieser Verein hat schon eine andere Beitragsart namens { $plan }. Lege unter „Einstellungen“ einen neuen Verein an und importiere dorthin.
plan-this-club-has-plans = Dieser Verein hat Beitragsarten in einer anderen Währung. Lege unter „Einstellungen“ einen neuen Verein an und importiere dorthin.
plan-somebody-here-has-same = Hier hat schon jemand denselben Verwendungszweck, deshalb bekommen diese Mitglieder einen neuen: { $names }.
plan-open-applications-are-not = Offene Anträge werden nicht importiert: { $names }.
plan-suspend-these-members-again = Setze diese Mitgliedschaften danach wieder aus: { $names }.
plan-bitcoin-paid-in-advance = Vorauszahlungen in Bitcoin, Flaschenpfand und Anteile an Verkäufen bleiben im alten Verbund. Rechne sie dort ab: { $names }.
plan-file-has-no-fob = Die Datei enthält keinen Transponder-Schlüssel. Gib deinen Lesegeräten denselben, den sie vorher hatten.
moving-step-of = Schritt { $number } von { $all }
moving-that-step-is-done = Dieser Schritt ist erledigt.
moving-one-file-holds-your = Eine Datei enthält deine Beitragsarten und deine Mitglieder mit ihren offenen Rechnungen, Guthaben, Verwendungszwecken und Transpondern.
moving-it-is-not-encrypted = Sie ist nicht verschlüsselt und enthält persönliche Daten und den Schlüssel zu deinen Transpondern. Bewahre sie sicher auf und lösche sie nach dem Umzug.
moving-export-club = Verein exportieren
moving-import-such-file-into = Importiere eine solche Datei in { $club }. Vorher siehst du, was sie enthält. Kopple danach deine Türen und Automaten.
moving-exported-club = Exportierter Verein
moving-take-it-along = Mitnehmen
moving-bring-it-here = Hierher holen
moving-move-club = Mit dem Verein umziehen
moving-exported = Exportiert
moving-members-keep-their-references = Die Mitglieder behalten ihren Verwendungszweck für Überweisungen und ihre Transponder. Sie melden sich neu per E-Mail an und legen Limits und PINs ihrer Transponder neu fest. Bezahlte Rechnungen, frühere Käufe und Lagerboxen bleiben im alten Verbund.
moving-check-this-import = Import prüfen
moving-imported = { $club } ist importiert.
file-this-is-not-whole = Das ist kein vollständiger Export eines Vereins. Eine Mitgliederliste aus einer Tabellenkalkulation gehört unter „Mitglieder“, „Importieren“.

## Actions

action-club-set = Einstellungen des Vereins speichern
    .done = Die Einstellungen von { $club_site_id } sind gespeichert.
action-membership-apply = Mitgliedschaft beantragen
    .done = Du hast die Mitgliedschaft bei { $site_id } beantragt.
action-membership-end = Mitgliedschaft beenden
    .done = Die Mitgliedschaft von { $member_id } ist aktualisiert.
action-membership-import = Mitglied aus einem anderen Verbund importieren
    .done = Das Mitglied ist importiert.
action-membership-set = Mitgliedschaft speichern
    .done = Die Mitgliedschaft von { $member_id } ist gespeichert.
action-membership-set-many = Mehrere Mitgliedschaften speichern
    .done = Die Mitgliedschaften sind gespeichert, soweit das in einer Aktion möglich war.
action-offer-accept = Angebot annehmen
    .done = Du hast das Angebot angenommen.
action-club-invoicing = Rechnungsangaben ändern
    .done = Gespeichert. Neue Rechnungen tragen diese Angaben.
action-club-page = Öffentliche Seite speichern
    .done = Öffentliche Seite gespeichert.
summary-membership-set-many = Mehrere Mitglieder in einen Verein aufnehmen oder ihre Bedingungen ändern.
summary-membership-import = Ein Mitglied aufnehmen, das der Verein aus einem anderen Verbund mitgebracht hat.

## Form labels

field-MembershipSet-joined_on = Mitglied seit
    .help = Lass es leer für heute.
field-ClubPage-text = Über den Verein
    .help = Das steht über den Beitragsarten, und alle können es lesen.
field-ClubPage-closed = Zurzeit keine Anträge annehmen
field-Club-zone = Zeitzone
    .help = Nach dieser Zeitzone werden Rechnungen gestellt und Uhrzeiten angezeigt.
field-Club-currency = Währung
    .help = Ein Kürzel wie EUR oder USD. Sobald es Mitglieder gibt, lässt es sich nicht mehr ändern.
field-Club-notice_days = Zahlungsfrist in Tagen
    .help = Vom Tag der Rechnung bis zur Fälligkeit.
field-Club-grace_days = Nachfrist in Tagen
    .help = Von der Fälligkeit bis zur Warnung.
field-Club-lock_days = Tage bis zur Sperre
    .help = Von der Warnung, bis Türen und Automaten für das Mitglied gesperrt werden. Gib 0 ein für nie.
field-Club-reminder_days = Zusätzliche Erinnerungen
    .help = Tage nach der Fälligkeit, mit Minuszeichen davor, etwa -3, 7.
field-Club-keepers = Datenverwahrer
    .help = Diese Knoten können die persönlichen Daten der Mitglieder lesen und verschicken die E-Mails des Vereins.
field-Club-quiet_from = Beginn der Ruhezeit
    .help = Die Stunde, ab der nur dringende E-Mails verschickt werden.
field-Club-quiet_until = Ende der Ruhezeit
    .help = Gib zweimal dieselbe Stunde ein, wenn es keine Ruhezeit geben soll.
field-Club-bank_account = Bankverbindung
    .help = Kontoinhaber und IBAN, so wie sie auf Rechnungen stehen sollen.
field-Club-retention_days = Aufbewahrung des Zutrittsprotokolls in Tagen
    .help = Gib 0 ein für die üblichen 30 Tage.
field-InvoicingSet-site_id = Verein
field-MembershipTerms-plan_id = Beitragsart
field-MembershipTerms-reduction_percent = Ermäßigung in Prozent
field-MembershipTerms-payer_id = Bezahlt von
    .help = Das Mitglied, zu dessen Haushalt die Person gehört. Es bekommt eine Rechnung für alle.
field-MembershipTerms-groups = Gruppen
    .help = Trenne sie mit Kommas. Einer Gruppe kannst du E-Mails schicken.
field-OfferAccept-offer_id = Angebot

## The status of a membership

status-applied = Beantragt
status-pending-payment = Erste Zahlung offen
status-active = Aktiv
status-grace = Verspätet
status-overdue = Überfällig
status-locked = Gesperrt
status-suspended = Ausgesetzt
status-banned = Ausgeschlossen
status-left = Ausgetreten
status-unspecified = Keine Beitragsart

## Emails

mail-kind-application = Antrag
mail-kind-accepted = Antrag angenommen
mail-kind-declined = Antrag abgelehnt
mail-kind-notice = Kündigung
email-kind-application =
    jemand hat die Mitgliedschaft beantragt. Auf der unten verlinkten Seite kannst du den Antrag annehmen oder ablehnen.
    .subject = ein neuer Mitgliedsantrag
email-kind-accepted =
    dein Antrag wurde angenommen. Willkommen! Deine erste Rechnung kommt in einer eigenen E-Mail.
    .subject = willkommen
email-kind-declined =
    es tut uns leid, aber dein Antrag wurde abgelehnt.
    .subject = zu deinem Antrag
email-kind-notice =
    .subject = das Ende deiner Mitgliedschaft

## A member's copy of their data

data-section-membership-history = Verlauf der Mitgliedschaft
data-section-membership = Mitgliedschaft
data-section-club = Verein

## Error messages

refusal-club = Diesen Verein gibt es nicht.
refusal-club-applications = Dieser Verein hat heute schon zu viele Anträge bekommen. Versuch es morgen noch einmal.
refusal-club-biller = Der Verein hat keinen Abrechnungsdienst, oder dieser Knoten rechnet für das Mitglied nicht ab.
refusal-club-closed = Dieser Verein nimmt zurzeit keine Anträge an.
refusal-club-currency = Sobald es Mitglieder gibt, lässt sich die Währung nicht mehr ändern.
refusal-club-group = In diesem Verein oder dieser Gruppe ist niemand. Prüfe den Namen.
refusal-club-in-use = Das wird noch für eine Mitgliedschaft gebraucht. Ändere zuerst deren Bedingungen.
refusal-club-invoicing = Eine Rechnungsangabe ist ungültig. Prüfe Präfix, Gläubiger-Identifikationsnummer, Frist der Vorabankündigung und Steuersätze.
refusal-club-plan = Diese Beitragsart gibt es nicht. Wähle eine andere.
refusal-club-report-to = Berichte kann nur bekommen, wer die Daten dieses Standorts lesen darf.
refusal-club-size = Mehr Personen kann ein Verein nicht führen.
refusal-club-terms = Eine Einstellung des Vereins ist ungültig. Prüfe Fristen, Beitragsarten, Zeitzone und Datenverwahrer.
refusal-club-transfers = Frag nach höchstens 1000 Überweisungen auf einmal.
refusal-membership = Diese Mitgliedschaft gibt es nicht, oder sie besteht schon. Prüfe, in welchem Verein das Mitglied ist.
refusal-membership-applicants = Zu viele Mitglieder deines Betreibers haben offene oder abgelehnte Anträge bei anderen Vereinen. Wende dich direkt an den Verein.
refusal-membership-banned = Dieser Verein hat dich ausgeschlossen.
refusal-membership-billed-from = Die Abrechnung darf höchstens ein Jahr vor oder nach heute beginnen. Wer einen Antrag gestellt hat, zahlt nicht rückwirkend.
refusal-membership-end = Ein Ausschluss endet nur dadurch, dass das Mitglied neu aufgenommen wird.
refusal-membership-ended = Die Mitgliedschaft ist schon beendet.
refusal-membership-family = Für so viele andere kann ein Mitglied nicht zahlen.
refusal-membership-fixed = Das Eintrittsdatum steht fest und lässt sich nicht mehr ändern.
refusal-membership-import = Diese Mitgliedschaft lässt sich so nicht importieren: Eine Angabe, ein Datum oder eine offene Rechnung ist ungültig, oder ein Guthaben lautet auf Bitcoin.
refusal-membership-many = Gib 1 bis 100 Mitgliedschaften an.
refusal-membership-same-club = Alle Mitgliedschaften müssen im selben Verein sein.
refusal-membership-mistake = Die Person hat seit dem Import gezahlt, sich angemeldet oder wurde geändert. Trage stattdessen eine Kündigung ein.
refusal-membership-needs-consent = Diese Person muss erst zustimmen. Biete ihr die Mitgliedschaft einzeln an.
refusal-membership-notice = Eine Kündigung kann nur zurücknehmen, wer sie ausgesprochen hat.
refusal-membership-payer = Die Beiträge einer Familie laufen über das Mitglied, das für sie zahlt. Das muss ein anderes Mitglied des Vereins mit eigener Beitragsart sein.
refusal-membership-released = Ein Beschluss hat diese Mitgliedschaft beendet.
refusal-membership-requested = Dieser Antrag wurde schon abgeschickt.
refusal-membership-site = Diese Person ist oder war in einem anderen Verein oder hat dort Daten hinterlegt. Eine Mitgliedschaft dort muss beendet und abgerechnet sein, und sie muss den Antrag selbst stellen.
refusal-membership-terms = Wähle eine Beitragsart oder ein Mitglied, das zahlt. Möglich sind 0 bis 100 Prozent Ermäßigung und bis zu acht verschiedene Gruppen.
refusal-person-reader = Persönliche Daten sehen nur das Mitglied selbst und wer in seinem Verein Leserechte hat.

## Recorded: where a membership stands

recorded-membership-not-answered = Der Verein hat noch nicht geantwortet.
recorded-membership-application-ended = Der Antrag wurde abgelehnt oder zurückgezogen.
recorded-membership-club-ended = Der Verein hat die Mitgliedschaft beendet.
recorded-membership-operators-decided = Die Betreiber haben es so beschlossen.
recorded-membership-ended-with = Die Mitgliedschaft endete am { $day }.
recorded-membership-suspended = Die Mitgliedschaft wurde von Hand ausgesetzt.
recorded-membership-invoice-unpaid = Rechnung { $id } ist nicht bezahlt.
recorded-membership-first-invoice = Die erste Rechnung ist noch nicht bezahlt.
recorded-membership-invoice-overdue = Rechnung { $id } ist überfällig.
recorded-membership-invoice-late = Rechnung { $id } ist im Rückstand.
recorded-membership-none-late = Keine Rechnung ist überfällig.
recorded-membership-mistake = Das wurde versehentlich importiert.

## Recorded: what a club needs

recorded-need-custodian = Für { $count } der Mitglieder hat kein Datenverwahrer die Schlüssel zu den persönlichen Daten. Ein früherer Datenverwahrer übergibt sie, sobald er mit entsiegeltem Tresor läuft.
recorded-need-applies = { $id } beantragt die Mitgliedschaft.
recorded-need-check-address = { $member_id } kann sich erst wieder per E-Mail anmelden, wenn du die Adresse geprüft hast.
recorded-need-mail-came-back = Eine E-Mail an { $member_id } kam zurück. Es gehen keine mehr hinaus, bis die Angaben neu gespeichert sind.
recorded-need-disputed = Gegen Rechnung { $id } gibt es einen Widerspruch.
recorded-need-paused = Rechnung { $id } ruht. { $why }
recorded-need-next-invoice = Die nächste Rechnung für { $member_id } wartet. { $why }
to-do-own-address = Trage deine E-Mail-Adresse ein
to-do-own-address-why = Ohne sie erfährst du nichts von Anträgen und Kündigungen.
