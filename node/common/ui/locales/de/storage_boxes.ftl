storage-boxes = Lagerboxen
storage-boxes-none = Es gibt noch keine Boxen. Trage die Boxen, Fächer oder Spinde ein, in denen Mitglieder ihre Sachen aufbewahren können.
storage-boxes-search = Box oder Mitglied
storage-boxes-label = Beschriftung
storage-boxes-place = Ort
storage-boxes-since = Seit
storage-boxes-free = Frei
storage-boxes-in-use = Belegt
storage-boxes-former-member = Ehemaliges Mitglied
storage-boxes-former-members = Ehemalige Mitglieder
storage-boxes-box = Box { $label }
storage-boxes-add = Box hinzufügen
storage-boxes-edit = Bearbeiten
storage-boxes-give = Vergeben
storage-boxes-take-back = Zurücknehmen
storage-boxes-check-empty = Prüfe, ob die Box leer ist. Danach kann sie neu vergeben werden.
storage-boxes-remove = Entfernen
storage-boxes-remove-warning = Die Box wird aus der Liste gelöscht.
storage-boxes-got = Lagerbox { $label } erhalten.
storage-boxes-yours =
    { $count ->
        [one] Meine Lagerbox
       *[other] Meine Lagerboxen
    }

## Actions

action-storage-box-set = Lagerbox speichern
    .done = Box { $label } ist gespeichert.
action-storage-box-give = Lagerbox vergeben
    .done = { $member_id } hat jetzt die Box.
action-storage-box-take-back = Lagerbox zurücknehmen
    .done = Die Box ist wieder frei.
action-storage-box-remove = Lagerbox entfernen
    .done = Die Box ist entfernt.

## Form labels

field-StorageBoxSet-label = Beschriftung
    .help = Was auf der Box steht, zum Beispiel A1. Verwende keinen Namen einer Person.
field-StorageBoxSet-place = Ort
field-StorageBoxGive-member_id = Mitglied

## Search

search-kind-storage-box = Lagerbox
    .count =
        { $count ->
            [one] { $count } Lagerbox
           *[other] { $count } Lagerboxen
        }

## A member's copy of their data

data-section-storage-box = Lagerboxen
data-field-place = Ort
data-field-given-at = Vergeben am

## Error messages

refusal-storage-box = Diese Lagerbox gibt es an diesem Standort nicht.
refusal-storage-box-count = Die Standorte eines Betreibers können höchstens 5.000 Lagerboxen haben.
refusal-storage-box-holder = Dieses Mitglied hat die Box nicht. Sieh nach, wer sie jetzt hat.
refusal-storage-box-label = Eine andere Box hat schon diese Beschriftung. Wähle eine andere.
refusal-storage-box-member = Nur ein aktives Mitglied dieses Standorts kann eine Box bekommen.
refusal-storage-box-site = Trage die Box beim Verein selbst ein, und gib diesen Raum als Ort an.
refusal-storage-box-taken = Jemand hat diese Box. Nimm sie zuerst zurück.
