api-keys = API-Schlüssel
api-keys-purpose = Lass deine eigenen Programme Verkäufe, Mitglieder und mehr lesen.
api-keys-note = Der Schlüssel liest bei { $site } und den Standorten darunter und kann nichts ändern. Persönliche Angaben brauchen auch „Mitgliedschaften“.
api-keys-topics = Themen
api-keys-fields = Persönliche Angaben
api-keys-also-at = Weitere Standorte
api-keys-sites = Standorte
api-keys-node = Token gilt bei
api-keys-created = Erstellt
api-keys-expires = Läuft ab
api-keys-never = Nie
api-keys-in-days = In { $count } Tagen
api-keys-last-used = Zuletzt benutzt
api-keys-has-expired = Dieser Schlüssel ist abgelaufen.
api-keys-new = Dein neuer Schlüssel
api-keys-shown-once = Speichere ihn jetzt, denn er wird nicht noch einmal angezeigt. Für REST und gRPC genügt das Token. Mit der Datei kann dein Programm auch dem Bus folgen.
api-keys-token = Bearer-Token
api-keys-address = Adresse der API
api-keys-how-to-use = Dein Skript sendet das Token als Bearer-Token an diese Adresse. Die Hilfe zu dieser Seite nennt die Pfade, in denen SITE für { $site } steht.
api-keys-download = Schlüsseldatei herunterladen
api-keys-revoke = Widerrufen
api-keys-revoke-question = { $id } widerrufen?
api-keys-revoke-warning = Programme mit diesem Schlüssel funktionieren sofort nicht mehr.
api-key-reads-vend = Automatenverkäufe
api-key-reads-machine-sale = Kühlschrankverkäufe
api-key-reads-slot = Bestand
api-key-reads-machine-status = Automatenstatus
api-key-reads-condition = Messwerte und Alarme
api-key-reads-membership = Mitgliedschaften
api-key-reads-dues = Rechnungen
api-key-reads-role = Rollen
api-key-reads-account = Guthaben
api-key-reads-site-entry = Buchungen
api-key-reads-tab = Bitcoin-Guthaben
api-key-reads-asset = Geräte
api-key-reads-storage-box = Lagerboxen
api-key-reads-shipment = Lieferungen
api-key-reads-name = Vollständiger Name
api-key-reads-mail = E-Mail-Adresse
api-key-reads-phone = Telefon
api-key-reads-address = Anschrift
api-key-reads-born-on = Geburtsdatum
api-key-reads-number = Mitgliedsnummer
api-key-reads-language = Sprache
api-key-reads-iban = IBAN

## Actions

action-api-key-create = API-Schlüssel erstellen
    .done = Der API-Schlüssel { $id } ist erstellt.
action-api-key-revoke = API-Schlüssel widerrufen
    .done = Der API-Schlüssel { $id } ist widerrufen.

## Form labels

field-ApiKeyCreate-id = Kurzname
    .help = Kleinbuchstaben ohne Umlaute, Ziffern und Bindestriche.

## Error messages

refusal-api-key = Diesen API-Schlüssel gibt es an diesem Standort nicht.
refusal-api-key-count = Mehr API-Schlüssel sind nicht möglich. Widerrufe zuerst einen.
refusal-api-key-expired = Dieser API-Schlüssel ist abgelaufen.
refusal-api-key-expiry = Der Schlüssel muss in der Zukunft ablaufen.
refusal-api-key-fields = Diese persönliche Angabe gibt es nicht.
refusal-api-key-id = Es gibt schon einen API-Schlüssel mit diesem Namen. Widerrufe ihn oder wähle einen anderen Namen.
refusal-api-key-membership = Für persönliche Angaben braucht der Schlüssel auch das Thema „Mitgliedschaften“.
refusal-api-key-node = Diesen Knoten gibt es im Verbund nicht.
refusal-api-key-reported = In der letzten Stunde wurde schon eine Nutzung gemeldet.
refusal-api-key-secret = Jeder API-Schlüssel braucht eigene Geheimnisse.
refusal-api-key-site = Das darf dieser API-Schlüssel nicht lesen.
refusal-api-key-sites = Ein API-Schlüssel kann höchstens 16 Standorte nennen.
refusal-api-key-topics = Wähle mindestens eines der angebotenen Themen.
refusal-api-key-unknown = Diesen API-Schlüssel gibt es nicht, oder er wurde widerrufen.
refusal-api-key-custodian = Dieser Knoten kann die persönlichen Angaben nicht lesen. Erstelle den Schlüssel bei einem Knoten, der sie verwahrt.
refusal-api-key-personal = Dieser API-Schlüssel nennt keine persönlichen Angaben.
refusal-api-key-topic = Diesem API-Schlüssel fehlt das nötige Thema.
