messages-messages = Nachrichten
messages-messages-are-for-members = Nachrichten sind für die Mitglieder eines Standorts. Du gehörst noch zu keinem Standort.
messages-sites = Standorte
messages-your-message-at = Deine Nachricht bei { $site }
messages-staff = Das Team
messages-operators = Die Betreiber
messages-older-messages = Ältere Nachrichten
messages-nobody-sees-when-app = Niemand sieht, wann eine deiner Apps verbunden ist.
messages-show-it = Anzeigen
messages-members-see-when-app = Mitglieder sehen, wann eine deiner Apps verbunden ist.
messages-hide-it = Verbergen
messages-who-is-connected = Wer verbunden ist
messages-nobody-is-connected-to = Niemand ist mit diesem Knoten verbunden.
messages-removed-by = Von { $name } entfernt.
messages-edited-version = Bearbeitet: Version { $version }
messages-replaced = Ersetzt
messages-new-version = Die neue Version
messages-remove-it-with-all = Mit allen Versionen entfernen
message-to = an { $readers }

## Actions

action-message-edit = Nachricht ändern
    .done =
        { $remove ->
            [true] Die Nachricht wurde entfernt.
           *[false] Die Nachricht wurde geändert.
        }
action-message-post = Nachricht senden
    .done = Die Nachricht ist gesendet.

## Error messages

refusal-message = Diese Nachricht gibt es nicht, oder sie wurde entfernt.
refusal-message-author = Diese Nachricht stammt von jemand anderem.
refusal-message-count = Du hast in dieser Stunde zu viele Nachrichten geschrieben. Versuch es später noch einmal.
refusal-message-edits = Diese Nachricht wurde schon zu oft bearbeitet. Schreib eine neue.
refusal-message-group = An diesem Standort gibt es keine solche Gruppe, der du schreiben darfst.
refusal-message-member = Ein Empfänger ist an diesem Standort kein Mitglied.
refusal-message-readers = Das sind zu viele Empfänger für eine Nachricht.
refusal-message-replay = Diese Nachricht kam schon einmal oder ist zu alt. Sende eine neue.
refusal-message-signature = Der Schlüssel des Tokens hat diese Nachricht nicht signiert.
refusal-message-text = Die Nachricht ist leer.
refusal-message-time = Die Zeit der Nachricht weicht zu stark von der Uhr hier ab. Prüfe die Uhr deines Geräts.
refusal-message-version = Die Nachricht wurde inzwischen geändert. Lade die Seite neu und versuch es noch einmal.

## Search

search-kind-message = Nachricht
    .count =
        { $count ->
            [one] { $count } Nachricht
           *[other] { $count } Nachrichten
        }

## A member's copy of their data

data-section-message = Nachrichten
