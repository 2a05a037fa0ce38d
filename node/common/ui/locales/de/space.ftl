space = Offen oder geschlossen
space-purpose = Veröffentliche im SpaceAPI-Format, ob der Verein offen ist.
space-intro = Sag Mitgliedern, deiner Website und SpaceAPI-Apps, ob der Verein offen ist. Jeder kann dann das und deine Angaben hier lesen, aber nicht, wer da ist.
space-publish = Veröffentlichen
space-stop = Nicht mehr veröffentlichen
space-stop-warning = Die Adresse antwortet nicht mehr, und Mitglieder und Chats erfahren nicht mehr, wann der Verein öffnet.
space-not-published = Dieser Verein veröffentlicht nicht, ob er offen ist.
space-open = Offen
space-closed = Geschlossen
space-unknown = Unbekannt
space-switch-silent = Der Schalter meldet sich nicht, also weiß niemand, ob der Verein offen ist.
space-announce = Bekannt geben, dass offen ist
space-take-back = Bekanntgabe beenden
space-change = Bekanntgabe ändern
space-announced-until = Er ist bis { $time } als offen bekannt gegeben.
space-for-programs = Für Websites und Apps
space-address = SpaceAPI-Adresse
space-address-help = Trag diese Adresse in das Verzeichnis auf spaceapi.io ein, oder gib sie deiner Website.
space-sources = Wann der Verein als offen gilt
space-sources-help = Er ist offen, solange das jemand auf seiner Startseite bekannt gegeben hat oder die Tür oder der Schalter es sagt.
space-door = Solange diese Tür für alle offen ist
space-switch = Solange dieser Schalter an ist
space-no-sensors = Um einen Schalter zu nutzen, schließ ihn als Sensor an eine Tür oder einen Automaten des Vereins an. Er erscheint dann hier.

## Actions

action-space-set = Öffentlichen Status des Vereins speichern
    .done = Die Einstellungen sind gespeichert.
action-space-announce = Bekannt geben, dass der Verein offen ist
    .done = Die Bekanntgabe ist aktualisiert.

## Form labels

field-SpaceSettings-latitude = Breitengrad
    .help = In Grad, etwa 52,52. Südlich des Äquators ist er negativ.
field-SpaceSettings-longitude = Längengrad
    .help = In Grad, etwa 13,405. Westlich von Greenwich ist er negativ.
field-SpaceSettings-address = Anschrift
field-SpaceSettings-email = E-Mail-Adresse des Vereins
    .help = Jeder kann sie lesen, gib also nicht die einer Person an.
field-SpaceSettings-website_url = Website
    .help = Lass es leer für die öffentliche Seite des Vereins.
field-SpaceSettings-logo_url = Webadresse des Logos
    .help = Lass es leer für das Symbol dieser Seiten.
field-SpaceSettings-is_switch_inverted = Der Schalter meldet 0, wenn der Verein offen ist
field-SpaceSettings-members_announce = Jedes Mitglied kann bekannt geben, dass der Verein offen ist
    .help = Sonst kann es nur das Team.
field-SpaceAnnounce-hours = Stunden
    .help = Bis zu 24. Danach gilt der Verein wieder als geschlossen.

## Error messages

refusal-space-degrees = Gib den Breitengrad von -90 bis 90 und den Längengrad von -180 bis 180 an, in Grad mit Nachkommastellen, etwa 52,52.
refusal-space-hours = Gib höchstens 24 Stunden bekannt.
refusal-space-machine = Wähle eine Tür oder einen Schalter dieses Vereins.
refusal-space-off = Dieser Verein veröffentlicht nicht, ob er offen ist.
refusal-space-url = Gib die Webadresse vollständig an, beginnend mit https://.
