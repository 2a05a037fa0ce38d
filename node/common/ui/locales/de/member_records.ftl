action-membership-merge = Zwei Einträge zusammenführen
    .done = Die beiden Einträge sind zusammengeführt.
action-membership-wait = Auf die Warteliste setzen
    .done = { $member_id } steht auf der Warteliste.
action-membership-note = Notiz anlegen oder entfernen
    .done = Die Notizen des Vorstands sind gespeichert.
action-club-fields = Mitgliederfelder festlegen
    .done = Die Mitgliederfelder sind gespeichert.
action-club-document = Dokument veröffentlichen
    .done = Die Änderung an euren Dokumenten ist gespeichert.
action-membership-accept = Dokumenten zustimmen
    .done = Die Zustimmung ist festgehalten.
member-event-applied = Aufnahme beantragt.
member-event-waiting = Der Antrag steht auf der Warteliste. Der Vorstand meldet sich, sobald ein Platz frei ist.
member-event-application-ended = Der Antrag wurde abgelehnt oder zurückgezogen.
member-event-joined = Als Mitglied aufgenommen.
member-event-imported = Aus einer Liste importiert.
member-event-plan = Ab dem { $from } gilt die Beitragsart „{ $names }“ mit { $amount } je Zeitraum.
member-event-plan-withdrawn = Der Wechsel der Beitragsart wurde zurückgenommen.
member-event-household = Ab dem { $from } zahlt { $other } den Beitrag.
member-event-pays-for = Ab dem { $from } umfasst die Rechnung des Haushalts auch { $other }.
member-event-paused = Die Mitgliedschaft ruht vom { $from } bis zum { $to }.
member-event-pause-ended = Die Ruhezeit wurde beendet oder zurückgenommen.
member-event-notice = Kündigung zum { $to }.
member-event-notice-withdrawn = Die Kündigung wurde zurückgenommen.
member-event-banned = Ausgeschlossen.
member-event-suspended = Gesperrt.
member-event-reinstated = Die Sperre wurde aufgehoben.
member-event-roles = { $count ->
    [0] Alle Rollen wurden entfernt.
    *[other] Die Rollen sind jetzt: { $names }.
    }
member-event-details = { $count ->
    [0] Die Angaben wurden gespeichert.
    *[other] Geändert: { $names }.
    }
member-event-groups = Die Gruppen wurden geändert.
member-event-disputed = Einspruch gegen die Rechnung ab { $from }.
member-event-merged = Eine Dublette wurde mit diesem Eintrag zusammengeführt.
member-event-duplicate = Der Vorstand hat einen zweiten Eintrag dieser Person mit ihrem ersten zusammengeführt. Um ihn zu nutzen, meldet sie sich ab und mit dessen E-Mail-Adresse wieder an.
member-event-erasure-asked = Löschung der Daten nach der Mitgliedschaft verlangt.
member-event-erasure-withdrawn = Löschwunsch zurückgenommen.
member-event-erasure-due = Die Mitgliedschaft ist beendet, die verlangte Löschung steht an.
email-kind-board =
    .subject = Neues für den Vorstand
email-kind-documents = Es gibt ein neues oder geändertes Dokument. Bitte lies es auf deiner Seite und stimme zu.
    .subject = bitte stimme einem Dokument zu
mail-kind-board = Für den Vorstand
mail-kind-documents = Dokument zur Zustimmung
status-waiting-list = Warteliste
waiting-since = Beantragt am
waiting-club-is-full = Wir sind zurzeit voll. Neue Anträge kommen auf die Warteliste.
guardian-under-18 = Unter 18: sorgeberechtigte Person angeben
guardian-fill-in = Du bist unter 18. Bitte gib Name und E-Mail-Adresse einer sorgeberechtigten Person an.
guardian-needed = Diese Person ist unter 18. Achte darauf, dass eine sorgeberechtigte Person eingetragen ist und zugestimmt hat.
notes-title = Notizen des Vorstands
notes-readers = Nur Vorstand und Kasse sehen diese Notizen.
notes-add = Notiz anlegen
notes-remove = Diese Notiz entfernen?
merge-with-duplicate = Mit einer Dublette zusammenführen
merge-may-be-same = Das ist vielleicht dieselbe Person wie
merge-compare = Vergleichen und zusammenführen
merge-stays = Eintrag, der bleibt
merge-duplicate = Dublette
merge-swap = Stattdessen den anderen Eintrag behalten
merge-sign-in-again = Die Person hat sich mit der Dublette angemeldet. Sie muss sich abmelden und mit der E-Mail-Adresse des bleibenden Eintrags neu anmelden.
merge-consequences = Zahlungen, Guthaben, Transponder, Gruppen, Notizen und Verlauf der Dublette gehen an den bleibenden Eintrag, und ihre Angaben füllen dort die Lücken. Das lässt sich nicht rückgängig machen.
merge-confirm = Zusammenführen
merge-was-merged = Diese Dublette wurde zusammengeführt. Zum bleibenden Eintrag.
merge-see-duplicate = Rechnungen einer zusammengeführten Dublette
merge-is-namesake = Auch aufnehmen, wenn jemand genauso heißt
merge-exists-already = { $name } steht schon in eurer Liste ({ $status }), deshalb wurde niemand aufgenommen. Ist es eine andere Person, wähle „Auch aufnehmen, wenn jemand genauso heißt“.
recorded-issued-to-duplicate = Sie ging an eine Dublette.
recorded-merged-into-another = Der Eintrag wurde mit einem anderen zusammengeführt.
voters-title = Stimmliste
voters-count = { $count ->
    [one] ein Mitglied ist
   *[other] { $count } Mitglieder sind
} am { $day } stimmberechtigt
voters-day = Tag der Versammlung
voters-age = Mindestalter
voters-months = Mindestdauer in Monaten
voters-only-paid = Ohne Mitglieder mit einer offenen Rechnung, die vor diesem Tag fällig ist
voters-only-active = Ohne ruhende Mitgliedschaften
voters-rule-paid = Keine Beitragsrückstände
voters-rule-active = Keine ruhenden Mitgliedschaften
voters-ageless = Stimmberechtigte ohne Geburtsdatum, die als alt genug gelten: { $count }
voters-update = Liste aktualisieren
voters-print = Drucken
voters-number = Nr.
voters-signature = Unterschrift
voters-without = Mitglieder ohne Stimmrecht (wird nicht gedruckt)
voters-reason = Grund
voters-plan = Beitragsart ohne Stimmrecht
voters-young = Zu jung
voters-new = Noch nicht lange genug dabei
own-fields = Mitgliederfelder
own-fields-purpose = Was ihr sonst über Mitglieder festhaltet
own-fields-note = Eure eigenen Felder stehen in den Angaben jedes Mitglieds und sind wie diese verschlüsselt. Ein Import füllt ein Feld aus der gleichnamigen Spalte.
own-fields-none = Ihr habt noch keine eigenen Felder.
own-fields-filter = Nach eigenen Feldern filtern
own-fields-placeholders = Eigene Felder stehen in doppelten Klammern: { $all }
own-field-add = Feld hinzufügen
own-field-kind = Art
own-field-text = Text
own-field-choice = Auswahl
own-field-date = Datum
own-field-yes-or-no = Ja oder nein
own-field-yes = Ja
own-field-no = Nein
own-field-empty = Nicht ausgefüllt
own-field-until = { $label }, bis
own-field-answers = Antworten einer Auswahl, eine pro Zeile
own-field-access = Wer es sehen und ändern darf
own-field-access-note = Dürfen Mitglieder ein Feld nicht mehr ändern, zählen nur die Werte, die der Verein gespeichert hat.
own-field-change = Das Mitglied sieht und ändert es
own-field-read = Das Mitglied sieht es, der Vorstand ändert es
own-field-hidden = Nur Vorstand und Team sehen es
own-field-remove = Die Werte aller Mitglieder gehen damit verloren.
own-field-does-not-fit = „{ $value }“ ist keine mögliche Antwort für „{ $label }“.
legal-title = Impressum und Dokumente
legal-purpose = Impressum, Datenschutz, Satzung und Haftungserklärungen
legal-missing = Veröffentliche Impressum und Datenschutzerklärung, bevor diese Seite online geht.
legal-notices = Pflichtangaben auf eurer öffentlichen Seite
legal-notice = Impressum
legal-privacy = Datenschutzerklärung
legal-notice-outline = { $club }
    Anschrift: …
    Vertreten durch: …
    E-Mail und Telefon: …
    Registergericht und Nummer: …
legal-privacy-outline = Verantwortlich für deine Daten ist { $club }. Kontakt: …
    Wir speichern deine Angaben, deine Rechnungen, Zahlungen und Einkäufe sowie deine Zustimmungen zu Dokumenten. Wir brauchen sie, um deine Mitgliedschaft zu verwalten. Rechtsgrundlage: …
    Unsere Türen protokollieren, wer eintritt. Dieses Protokoll wird nach { $days } Tagen gelöscht.
    Diese Seiten nutzen Cookies nur für die Anmeldung und für deine Einstellungen.
    Weitere Empfänger, etwa unsere Bank und unser E-Mail-Anbieter: …
    Speicherdauer nach dem Austritt: …
    Du kannst deine Daten auf deiner Seite einsehen, berichtigen und herunterladen, Löschung oder Einschränkung verlangen, widersprechen und dich bei der Datenschutzbehörde beschweren.
legal-outline-note = Diese Gliederung ist ein Anfang und keine Rechtsberatung. Fülle die Lücken und prüfe, was bei euch vorgeschrieben ist.
legal-not-published = Noch nicht veröffentlicht
legal-gap = Diese Lücke bitte zuerst ausfüllen oder entfernen: „{ $line }“
legal-write = Verfassen
legal-publish = Veröffentlichen
legal-add = Dokument hinzufügen
legal-agreements = Dokumente zur Zustimmung
legal-agreements-note = Etwa eure Satzung oder eine Haftungserklärung. Neue stimmen im Antrag zu, Mitglieder auf ihrer Seite.
legal-remove = Es wird nicht mehr verlinkt oder abgefragt. Seine Fassungen und die Zustimmungen bleiben erhalten.
legal-version = Fassung { $version } vom { $day }.
legal-outdated = Sie ist nicht mehr aktuell.
legal-no-such = Dieses Dokument gibt es nicht.
legal-lacking = { $count ->
    [one] Eine Person hat
   *[other] { $count } Personen haben
} noch nicht zugestimmt
legal-please-accept = Bitte lesen und zustimmen
legal-i-accept = Gelesen und einverstanden:
legal-accept-first = Bitte lies „{ $title }“ und stimme zu.
legal-not-accepted = Noch nicht zugestimmt
legal-accepted = Fassung { $version } zugestimmt am { $time }, { $how }.
legal-by-email = ausgewiesen per E-Mail
legal-by-key = signiert auf dem eigenen Gerät
legal-on-paper = auf Papier laut { $name }
legal-record-paper = Auf Papier unterschrieben
field-MembershipMerge-member_id = Dublette
field-MembershipMerge-into_member_id = Eintrag, der bleibt
field-MembershipWait-member_id = Mitglied
field-MembershipNote-member_id = Mitglied
field-MembershipNote-text = Notiz
field-MemberField-label = Name
field-MemberField-in_application = Im Aufnahmeantrag abfragen
    .help = Nur für ein Feld, das Mitglieder ändern dürfen.
field-MemberField-is_required = Im Antrag ist es Pflicht
field-DocumentSet-title = Titel
field-DocumentSet-text = Text
field-DocumentSet-asks_members = Alle Mitglieder um Zustimmung zu dieser Fassung bitten
    .help = Sie bekommen eine E-Mail. Im Antrag gilt immer die neueste Fassung.
field-ClubPage-is_full = Neue Anträge auf die Warteliste setzen
field-PersonalDetails-guardian_name = Sorgeberechtigte Person
    .help = Für ein Mitglied unter 18.
field-PersonalDetails-guardian_mail = E-Mail-Adresse der sorgeberechtigten Person
    .help = E-Mails zu Beitrag und Mitgliedschaft gehen hierhin, bis das Mitglied 18 ist. Hat das Kind keine eigene Adresse, gilt das für alle E-Mails und für die Anmeldung.
field-PersonalDetails-guardian_phone = Telefon der sorgeberechtigten Person
data-section-changes = Änderungen
refusal-membership-merged = Dieser Eintrag wurde mit einem anderen zusammengeführt. Verwende den anderen.
refusal-membership-waiting = Nur ein offener Antrag kann auf die Warteliste.
refusal-membership-note = Die Notiz ist leer, oder es gibt sie nicht mehr.
refusal-membership-notes = Zu einem Mitglied sind 50 Notizen möglich. Entferne zuerst eine.
refusal-merge-entries = Nenne zwei Einträge dieses Vereins. Der bleibende muss ein aktuelles Mitglied sein und kann acht andere aufnehmen.
refusal-merge-duplicate = Die Dublette hat ein Amt, zahlt für einen Haushalt oder hat selbst Dubletten. Behalte stattdessen diesen Eintrag.
refusal-merge-bitcoin = Die Dublette hat ein Bitcoin-Guthaben, das nur das Mitglied bewegen kann. Behalte stattdessen diesen Eintrag.
refusal-merge-household = Die Dublette hat Beiträge bezahlt, aber für den bleibenden Eintrag zahlt ein anderes Mitglied. Verschiebe die Zahlung zuerst zu diesem Mitglied.
refusal-merge-open = Die Dublette hat eine ältere offene Rechnung oder eine laufende Lastschrift. Kläre das zuerst.
refusal-club-fields = Ein Verein kann 20 Felder haben, mit zusammen 4000 Bytes für Namen und Antworten.
refusal-club-field-name = Jedes Feld braucht einen eigenen Namen ohne geschweifte Klammern.
refusal-club-field-choices = Eine Auswahl braucht Antworten, andere Feldarten haben keine.
refusal-club-field-access = Im Antrag lassen sich nur Felder abfragen, die Mitglieder ändern dürfen.
refusal-club-document = Dieses Dokument gibt es nicht.
refusal-club-documents = Ein Verein kann 12 Dokumente mit zusammen 300 Fassungen haben.
refusal-club-document-changed = Ein Dokument hat sich inzwischen geändert. Bitte lies es und stimme erneut zu.
legal-do-not-move = Dokumente, Zustimmungen und angekündigte Preise ziehen nicht mit um. Veröffentliche sie erneut.
settings-add-or-remove-club = Verein anlegen oder entfernen

## A member's copy of their data

data-field-reference-number = Nummer im Verwendungszweck
data-field-is-on-pause = Pausiert
data-field-rebate-amount = Angerechneter Betrag
data-field-fixed-before = Fest abgerechnet vor
data-field-applied = Beantragt am
data-field-is-waiting = Auf der Warteliste
data-field-erasure-asked-on = Löschung verlangt am
data-field-into-member = Zusammengeführt mit
data-field-merged-member = Dublette
data-field-rebill-before = Neu abzurechnen vor
data-field-chosen-amount = Gewählter Betrag
data-field-renews-on = Stichtag
data-field-names = Betrifft
data-field-other-member = Anderes Mitglied
data-field-plan-name = Beitragsart
data-field-cut-on = Gekürzt ab
data-field-cut-amount = Gekürzt um
data-field-carried-amount = Übertragener Betrag
data-field-plan-months = Monate im Zeitraum
data-field-plan-amount = Preis der Beitragsart
data-field-plan-family-amount = Preis je weiterem Mitglied
data-field-is-forgiven = Erlassen
data-field-guardian-name = Sorgeberechtigte Person
data-field-guardian-mail = Ihre E-Mail-Adresse
data-field-guardian-phone = Ihr Telefon
data-field-by-email = Per E-Mail erkannt
data-value-application-ended = Antrag beendet
data-value-joined = Aufgenommen
data-value-imported = Importiert
data-value-plan = Beitragsart geändert
data-value-plan-withdrawn = Änderung zurückgenommen
data-value-household = Haushalt
data-value-pays-for = Zahlt für ein Mitglied
data-value-pause-ended = Pause beendet
data-value-notice-withdrawn = Kündigung zurückgenommen
data-value-reinstated = Aussetzung aufgehoben
data-value-roles = Rollen
data-value-details = Angaben
data-value-groups = Gruppen
data-value-merged = Zusammengeführt
data-value-duplicate = Dublette
data-value-erasure-asked = Löschung verlangt
data-value-erasure-withdrawn = Löschwunsch zurückgenommen
data-value-erasure-due = Löschung fällig
data-value-offices = Ämter
data-value-note = Notiz
data-value-price = Preis
data-value-board = Vorstand
data-value-documents = Dokumente
