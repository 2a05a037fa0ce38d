calendars = Kalender-Abos
calendars-purpose = Lass Mitglieder Buchungen und Aufgaben in ihrer Kalender-App sehen.
calendars-purpose-for-members = Sieh deine Buchungen und Aufgaben in deiner eigenen Kalender-App.
calendars-about = Jedes Mitglied kann geheime Adressen für seine Kalender-App erstellen: eine mit den eigenen Buchungen und Aufgaben und eine für jedes Werkzeug. Der Kalender eines Werkzeugs zeigt, wann es gebucht ist, aber nicht, von wem. Eine Adresse funktioniert nicht mehr, wenn ihr Mitglied sie widerruft oder den Verein verlässt.
calendars-switch-on = Kalender-Abos einschalten
calendars-switch-off = Kalender-Abos ausschalten
calendars-switch-off-warning = Die Adressen aller Mitglieder funktionieren nicht mehr, bis du die Abos wieder einschaltest.
calendars-are-off = Dein Verein hat Kalender-Abos nicht eingeschaltet.
calendars-subscribe = In deiner Kalender-App abonnieren
calendars-intro = Erstelle eine Adresse und füge sie deiner Kalender-App als Abo hinzu. Jeder, der die Adresse hat, kann diesen Kalender lesen.
calendars-own = Meine Buchungen und Aufgaben
calendars-gone = Ein Kalender, den es nicht mehr gibt
calendars-create = Adresse erstellen
calendars-replace = Adresse ersetzen
calendars-revoke = Widerrufen
calendars-old-address-ends = Die jetzige Adresse funktioniert sofort nicht mehr.
calendars-created = Seine Adresse wurde am { $time } erstellt.
calendars-address-created = Die Adresse ist erstellt.
calendars-shown-once = Kopiere sie jetzt, denn sie wird nur einmal angezeigt, und füge sie in deiner Kalender-App als Abonnement ein.
calendars-address = Kalenderadresse
calendars-open-in-app = In meiner Kalender-App öffnen
calendars-revoked = Unter dieser Adresse gibt es keinen Kalender. Vielleicht wurde sie widerrufen.
calendars-tool-booked = { $tool } ist gebucht

## Actions

action-calendar-allow = Kalender-Abos ein- oder ausschalten
    .done = Die Einstellung ist gespeichert.
action-calendar-set = Kalenderadresse erstellen oder widerrufen
    .done = Die alte Adresse funktioniert nicht mehr.

## A member's copy of their data

data-section-calendar-feed = Kalender-Abos

## Error messages

refusal-calendar-count = Du kannst 50 Kalender-Abos haben. Widerrufe zuerst eines.
refusal-calendar-feed = Du hast keinen solchen Kalender.
refusal-calendar-off = Dieser Verein hat Kalender-Abos nicht eingeschaltet.
refusal-calendar-staff-device = Das Team hat dieses Gerät angemeldet, was für einen Kalender nicht reicht. Melde dich ab und mit einem E-Mail-Link, einem Passkey oder einem Passwort wieder an.
