to-do-webhook-has-stopped = Der Webhook { $id } wurde angehalten
webhooks-this-node-sends-events = Dieser Knoten sendet die Ereignisse. Um einen Webhook zu ersetzen, gib seinen Namen an.
webhooks-webhook-sends-what-happens = Ein Webhook meldet einem deiner Programme, was an deinem Standort passiert.
webhooks-saved-webhook-give-its = Webhook gespeichert. Gib sein Geheimnis jetzt dem Empfänger, denn es wird nicht noch einmal angezeigt: { $secret }
webhooks-next-try = Nächster Versuch
webhooks-last-delivery = Letzte Zustellung
webhooks-resume = Fortsetzen
webhooks-try-now = Jetzt versuchen
webhooks-pause = Pausieren
webhooks-events-that-wait-are = Die wartenden Ereignisse werden nie gesendet.
webhooks-skip-to-new-events = Zu neuen Ereignissen springen
webhook-none-of-its-senders = Keiner seiner Absender ist noch ein Knoten: Füge den Webhook unter demselben Namen neu hinzu.
webhook-paused-its-events-wait = Pausiert. Seine Ereignisse warten.
webhook-paused-after-trouble = Pausiert ({ $trouble }). Seine Ereignisse warten.
webhook-running = Läuft.
webhook-try-has-failed-it = Versuch { $tries } ist fehlgeschlagen ({ $trouble }). Ein neuer folgt.
webhook-all-topics = Alle Themen
webhook-topics = Themen { $topics }
webhook-sent-by-delivered = { $topics } · gesendet von { $senders } · { $delivered } zugestellt

## Actions

action-webhook-set = Webhook hinzufügen
    .done = Der Webhook { $id } ist gespeichert.
action-webhook-switch = Webhook oder Chat pausieren oder fortsetzen
    .done = Die Änderung an „{ $id }“ ist gespeichert.

## Form labels

field-WebhookSet-id = Kurzname
    .help = Kleinbuchstaben ohne Umlaute, Ziffern und Bindestriche.
field-WebhookSet-url = URL
    .help = Jeder Knoten speichert sie, schreib also nichts Geheimes hinein.
field-WebhookSet-topics = Themen
    .help = Trenne sie mit Kommas. Lass es leer für alle.

## Emails

mail-kind-webhook = Webhook
email-kind-webhook =
    .subject = ein Webhook ist pausiert

## Error messages

refusal-webhook = Diesen Webhook gibt es an diesem Standort nicht.
refusal-webhook-count = Mehr Webhooks sind nicht möglich. Entferne zuerst einen.
refusal-webhook-height = Diesen Block gibt es noch nicht.
refusal-webhook-sender = Dieser Knoten verschickt diesen Webhook nicht.
refusal-webhook-senders = Die sendenden Knoten oder ihr Geheimnis stimmen nicht. Richte den Webhook noch einmal ein.
refusal-webhook-step = Wähle, ob der Webhook pausiert, fortgesetzt, übersprungen oder entfernt werden soll.
refusal-webhook-turn = Der Webhook wurde inzwischen übernommen, geändert oder pausiert.
refusal-webhook-url = Die URL muss mit https:// und einem Host beginnen und darf nicht zu lang sein. Sie darf weder Namen und Passwort noch Leer- oder Sonderzeichen enthalten.

## Recorded: webhooks, and other requests that a node sends

recorded-webhook-paused = Der Webhook { $id } von { $site_id } ist angehalten: { $why }. Seine Ereignisse warten.
recorded-webhook-answers = der Empfänger antwortet mit { $code }
recorded-webhook-token-refused = der Chat lehnt sein Token ab, also entferne den Chat und füge ihn neu hinzu
recorded-webhook-unreachable = der Empfänger ist nicht erreichbar
recorded-webhook-slow = der Empfänger hat 15 Sekunden lang nicht geantwortet
recorded-webhook-certificate = Zertifikat oder TLS des Empfängers sind nicht in Ordnung
recorded-webhook-no-http = der Empfänger spricht kein HTTP
recorded-webhook-bad-url = die URL ist nicht lesbar
recorded-webhook-no-tls = die URL hat kein TLS, und `webhooks.private` nennt ihren Host und Port nicht
recorded-webhook-not-public = der Host hat keine öffentliche Adresse, und `webhooks.private` nennt ihn nicht
recorded-webhook-forgotten = die Blöcke mit den nächsten Ereignissen sind nicht mehr gespeichert
recorded-webhook-secret = das Geheimnis lässt sich nicht entschlüsseln
recorded-webhook-error-or-redirect = der Server hat mit einem Fehler oder einer Weiterleitung geantwortet
recorded-webhook-answer-too-long = die Antwort ist zu lang oder abgeschnitten
