files-there-are-no-files = Es gibt keine Dateien für dich.
files-older-files = Ältere Dateien
files-on-pages-of-node = auf den Seiten des Knotens { $node }
files-for-staff = für das Team
files-for-members = für Mitglieder
files-for-everybody = für alle
files-remove-for-good = Endgültig entfernen
files-who-can-open-it = Wer sie öffnen darf
files-file = Datei
community-files = Dateien
content-side-is-number-of = `side` muss eine Anzahl von Pixeln sein.
content-add-on-does-not = Das Add-on antwortet nicht. Seine Betreiber finden den Grund im Log unter { $id }.

## Actions

action-file-put = Datei hochladen
    .done = Die Datei { $name } ist gespeichert.
action-file-remove = Datei entfernen
    .done = Die Datei { $name } wurde entfernt.

## Form labels

field-FileRemove-site_id = Standort
field-FileRemove-name = Dateiname

## A member's copy of their data

data-section-file = Dateien

## Error messages

refusal-file = Diese Datei gibt es hier nicht, oder du darfst sie nicht öffnen.
refusal-file-away = Kein erreichbarer Knoten hat diese Datei. Versuch es später noch einmal.
refusal-file-busy = Die Datei lässt sich gerade nicht ausliefern. Versuch es gleich noch einmal.
refusal-file-bytes = Eine Datei darf nicht leer und höchstens 64 MiB groß sein.
refusal-file-damaged = Das Bild ist beschädigt. Speichere es noch einmal vom Original.
refusal-file-empty = Die Datei ist leer. Wähle eine mit Inhalt.
refusal-file-name = Ein Dateiname darf nicht leer oder zu lang sein, keinen Ordner enthalten und nicht mit einem Punkt beginnen.
refusal-file-piece = Beim Hochladen ist etwas schiefgegangen. Versuch es noch einmal.
refusal-file-pixels = Das Bild hat zu viele Pixel. Verkleinere es.
refusal-file-quota = Der Speicherplatz des Standorts ist voll. Entferne zuerst einige Dateien.
refusal-file-room = Dieser Knoten hat keinen Platz für weitere Dateien. Nimm einen anderen.
refusal-file-time = Das Hochladen dauert zu lange. Versuch es später noch einmal.
refusal-file-type = Dieser Dateityp geht hier nicht, oder die Endung passt nicht zum Inhalt. Speichere die Datei als JPEG, PNG oder PDF.
refusal-file-unnamed = Hier warten zu viele hochgeladene Dateien auf ihre Signatur. Versuch es in einer Stunde noch einmal.
refusal-file-key = Eine Datei für alle und eine unverschlüsselte Datei haben keinen Schlüssel. Lade sie noch einmal hoch.
refusal-file-reader = Diese Datei ist verschlüsselt, und ihr Schlüssel ist nicht für dich bestimmt.
refusal-file-replaced = Die Datei wurde inzwischen geändert.
refusal-file-used = Ein Add-on dieses Standorts startet von dieser Datei.
