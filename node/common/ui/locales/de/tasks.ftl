list-budget-has = Im Budget sind { $amount }.
list-tags = Schlagwörter
list-nothing-is-open = Nichts ist offen.
list-ended = Beendet
list-trash-for-30-days = Papierkorb, für 30 Tage
list-who-has-kept-their = Wer Wort gehalten hat
list-add-chore = Dienst hinzufügen
list-new-chore = Neuer Dienst
list-pledge-something = Etwas zusagen
list-new-pledge = Neue Zusage
list-to-which-member-optional = An welches Mitglied (optional)
list-promise-to-pay = Zahlung zusagen
list-new-settlement = Neue Ausgleichszahlung
list-to-which-member-leave = An welches Mitglied (leer lassen, um dein eigenes Bitcoin-Guthaben auszugleichen)
list-sats-for-them = Zu zahlende Sats
list-who-has-this-list = Wer diese Liste hat
list-all-members-of = Alle Mitglieder von { $site }
list-stop-sharing = Nicht mehr teilen
list-whoever-runs-one-of = Auch wer einen der Datenverwahrer des Vereins betreibt, könnte sie lesen.
list-share-it-with-this = Auch mit diesem Mitglied teilen
list-remove-list = Liste entfernen
list-its-finished-tasks-are = Ihre abgeschlossenen Aufgaben werden mit gelöscht. Das lässt sich nicht rückgängig machen.
list-remove-it = Entfernen
list-leave-this-list = Liste verlassen
list-there-is-no-such = Diese Liste gibt es nicht
community-lists = Aufgaben
tasks-me = Ich
tasks-you-have-none-yet = Du hast noch keine. Eine Liste enthält Dienste, Zusagen und Ausgleichszahlungen.
tasks-make-list = Liste anlegen
tasks-make-it = Anlegen
tasks-how-many-sats = Wie viele Sats
tasks-budget-of = Budget von { $site }
tasks-it-pays-rewards-for = Daraus werden die Belohnungen für Dienste bezahlt. Nur die Betreiber des Standorts können Geld entnehmen.
tasks-give-some-from-my = Von meinem Bitcoin-Guthaben spenden
tasks-take-some-onto-my = Auf mein Bitcoin-Guthaben buchen
tasks-take = Entnehmen
task-every-weeks =
    { $count ->
        [one] jede Woche
       *[other] alle { $count } Wochen
    }
task-every-days =
    { $count ->
        [one] jeden Tag
       *[other] alle { $count } Tage
    }
task-every-years =
    { $count ->
        [one] jedes Jahr
       *[other] alle { $count } Jahre
    }
task-every-months =
    { $count ->
        [one] jeden Monat
       *[other] alle { $count } Monate
    }
task-once = einmalig
task-settles-tab = { $by } gleicht das Bitcoin-Guthaben aus
task-to = { $by } an { $to }
task-growing = { $amount }, steigend
task-due = fällig am { $day }
task-text = „{ $text }“
task-days-before =
    { $count ->
        [one] { $count } Tag vorher
       *[other] { $count } Tage vorher
    }
task-two-changes-of-have = Zwei Änderungen am Feld „{ $name }“ haben sich überschnitten. Jetzt gilt: { $there }; { $member } wollte: { $wanted }.
task-kept-of = { $kept } von { $all } erfüllt ({ $percent })
task-kept-of-earned = { $kept } von { $all } erfüllt ({ $percent }), { $earned } verdient
task-i-do-it = Übernehmen
task-pay-it = Bezahlen
task-it-is-done = Erledigt
task-confirm = Bestätigen
task-not-yet = Noch nicht
task-keep-it = So lassen
task-take-other = Andere nehmen
task-restore = Wiederherstellen
task-delete-for-good = Endgültig löschen
task-delete = Löschen
task-change = { $title } ändern
task-withdraw = Zurückziehen
task-change-2 = Änderung: { $title }
task-due-on = Fällig am
task-how-often = Wie oft
task-reward-in-sats = Belohnung in Sats
task-more-for-each-month = Zuschlag für jeden Monat Wartezeit
task-highest-reward-0-for = Höchste Belohnung (0 für unbegrenzt)
task-notes = Notizen
task-tag = Schlagwort
task-new-tag = Neues Schlagwort
task-reminder-in-days-before = Erinnerung, in Tagen vor der Fälligkeit (0 für keine)
# A button that donates money.
tasks-give-to-budget = Spenden
# A button that frees a chore for others.
task-give-up-claim = Freigeben
status-task-deleted = Gelöscht
status-task-to-confirm = Zu bestätigen
status-task-kept = Erfüllt
status-task-not-kept = Nicht erfüllt
status-task-withdrawn = Zurückgezogen
status-task-overdue = Überfällig
status-task-open = Offen
status-task-claimed = Übernommen
status-task-promised = Zugesagt

## Actions

action-budget-move = Geld in ein Budget einzahlen oder daraus entnehmen
    .done = { $sats } wurden zwischen deinem Guthaben und dem Budget von { $site_id } umgebucht.
action-list-leave = Liste verlassen oder entfernen
    .done =
        { $remove ->
            [true] Die Liste wurde entfernt.
           *[false] Du hast die Liste verlassen.
        }
action-list-set = Liste speichern
    .done = Die Liste „{ $name }“ ist gespeichert.
action-promise-edit = Aufgabe ändern
    .done = Die Aufgabe wurde geändert.
action-promise-make = Aufgabe hinzufügen
    .done = Die Aufgabe „{ $fields_title }“ wurde hinzugefügt.
action-promise-step = Aufgabe aktualisieren
    .done = Die Aufgabe ist aktualisiert.

## Form labels

field-BudgetMove-site_id = Standort
field-BudgetMove-sats = Betrag
field-BudgetMove-out = Aus dem Budget entnehmen

## The fields of a task, inside a sentence

task-field-title = Titel
task-field-notes = Notizen
task-field-day-due = Fälligkeit
task-field-repetition = Wiederholung
task-field-reminder = Erinnerung
task-field-growth-in-a-month = Zuschlag pro Monat
task-field-highest-reward = Höchste Belohnung
task-field-amount = Betrag
task-field-is-empty = leer

## Emails

mail-kind-promise = Aufgabe
email-kind-promise =
    .subject = etwas ist fällig

## Error messages

refusal-budget-balance = Dafür reicht das Budget des Standorts nicht. Zahle zuerst etwas ein.
refusal-list = Diese Liste gibt es nicht, oder sie ist nicht mit dir geteilt.
refusal-list-behind = Dieser Knoten ist noch nicht so weit. Versuch es noch einmal oder nimm einen anderen.
refusal-list-count = Mehr Listen sind nicht möglich. Entferne zuerst eine.
refusal-list-cursor = Diese Seite gehört nicht zu dieser Liste. Öffne die Liste von vorn.
refusal-list-keeper = Das kann nur, wem die Liste gehört, oder das Team ihres Standorts.
refusal-list-members = Mit so vielen Mitgliedern lässt sich eine Liste nicht teilen.
refusal-list-open = In der Liste sind noch Aufgaben offen. Schließe sie ab oder leg sie in den Papierkorb.
refusal-list-own = Diese Liste gehört dir oder deinem Standort.
refusal-list-site = Wem eine Liste gehört, lässt sich nicht ändern.
refusal-list-version = Jemand hat die Liste inzwischen geändert. Lade die Seite neu und versuch es noch einmal.
refusal-promise = Diese Aufgabe gibt es in der Liste nicht, auch nicht im Papierkorb.
refusal-promise-claimed = Diese Aufgabe hat schon jemand übernommen.
refusal-promise-confirm = Das muss die andere Seite bestätigen. Niemand bestätigt die eigene Aufgabe.
refusal-promise-conflicts = Diese Aufgabe hat zu viele widersprüchliche Änderungen. Kläre zuerst einige.
refusal-promise-count = Diese Liste ist voll, kürzlich gelöschte Aufgaben mitgezählt. Leg eine neue an.
refusal-promise-due = Der Termin liegt in der Vergangenheit.
refusal-promise-fields = Eine Angabe der Aufgabe ist ungültig. Prüfe Termin, Wiederholung, Erinnerung, Schlagwörter und Betrag.
refusal-promise-id = Eine Aufgabe mit dieser ID gibt oder gab es in der Liste schon.
refusal-promise-kind = Eine Aufgabe ist ein Dienst, eine Zusage oder ein Ausgleich. Übernehmen und abgeben lässt sich nur ein Dienst.
refusal-promise-own = Diese Aufgabe gehört jemand anderem.
refusal-promise-reward = Belohnungen gibt es nur in Listen eines Standorts. Du musst dort Bargeld buchen dürfen und einen Schlüssel für die Verwaltung nutzen.
refusal-promise-round = Die Aufgabe ist inzwischen in einer neuen Runde. Lade die Seite neu.
refusal-promise-sats = Der Betrag hat sich geändert. Sieh dir die Aufgabe noch einmal an.
refusal-promise-state = Im jetzigen Zustand der Aufgabe geht das nicht. Lade die Seite neu.
refusal-promise-step = Gib an, was mit der Aufgabe geschehen soll.
refusal-promise-to = Ein Dienst gilt für alle. Alles andere sagst du einer anderen Person zu, mit der die Liste geteilt ist.

## Search

search-kind-promise = Aufgabe
    .count =
        { $count ->
            [one] { $count } Aufgabe
           *[other] { $count } Aufgaben
        }

## A member's copy of their data

data-section-list = Aufgabenlisten
data-section-promise = Aufgaben
