chats = Chat-Meldungen
chats-purpose = Melde in Matrix, Discord oder Slack, was im Verein passiert.
chats-intro = Sende eine Meldung in deinen Chat, wenn der Verein öffnet, ein Werkzeug kaputtgeht oder ein Mitglied an alle schreibt.
chats-need-custodian = Nur die Datenverwahrer des Vereins können die Adresse eines Chats aufbewahren.
chats-add = { $service } hinzufügen
chats-add-note = Eine erste Meldung prüft die Adresse, die dann im Tresor dieses Knotens aufbewahrt wird. Alle im Chat können die Meldungen lesen, und auch die Firma, die ihn betreibt.
chats-name = Name
chats-name-help = Der Name des Raums oder Kanals, etwa allgemein.
chats-homeserver = Homeserver
chats-homeserver-help = Etwa https://matrix.example.org. In Element steht er unter Hilfe und Info.
chats-room = Raum-ID
chats-room-help = Sie beginnt mit einem Ausrufezeichen. In Element steht sie in den Raumeinstellungen unter Erweitert.
chats-user = Benutzername
chats-user-help = Von einem Konto, das du nur für diese Meldungen nutzt und das dem Raum beigetreten ist.
chats-token = Passwort oder Zugriffstoken
chats-token-help = Das Passwort wird einmal benutzt und nicht gespeichert. Hat das Konto keins, lass den Benutzernamen leer und füge ein Zugriffstoken ein, das nicht abläuft.
chats-url = Webhook-Adresse
chats-url-discord = Kopiere sie aus den Einstellungen des Kanals, unter Integrationen und dann Webhooks.
chats-url-slack = Erstelle eine Slack-App, schalte Incoming Webhooks ein und kopiere die Adresse für deinen Kanal.
chats-notices = Eine Meldung senden, wenn
chats-choose-notices = Meldungen wählen
chats-choose-one = Wähle mindestens eine Art von Meldung.
chats-connect = Verbinden
chats-connected = Der Chat ist verbunden. Du solltest dort eine erste Meldung sehen.
chats-removed = Der Chat ist entfernt, und seine Adresse ist gelöscht.
chats-not-on-standby = Dieser Knoten ist ein Standby und sendet keine Meldungen. Füge den Chat bei dem Knoten hinzu, der abstimmt.
chats-no-such-chat = Der Verein hat keinen solchen Chat.
chats-too-many-tries = Du hast das sehr oft versucht. Versuch es in einer Stunde wieder.
chat-notice-space = Der Verein öffnet oder schließt
chat-notice-messages = Ein Mitglied schreibt an alle
chat-notice-tasks = Der Verein hat einen neuen Dienst
chat-notice-tools = Ein Werkzeug wird gesperrt oder repariert
chat-notice-alarms = Ein Automat klemmt, verstummt oder schlägt Alarm, was sonst nur das Team sieht
chat-notice-applications = Jemand beantragt die Aufnahme, ohne den Namen
chat-address-wrong = Füge die ganze Webhook-Adresse ein, beginnend mit https://.
chat-homeserver-wrong = Gib die Adresse des Homeservers an, etwa https://matrix.example.org.
chat-room-wrong = Gib die ID des Raums an, die mit einem Ausrufezeichen beginnt, nicht seinen Namen oder seine Adresse.
chat-token-wrong = Füge nur das Zugriffstoken ein, ohne Leerzeichen.
chat-token-refused = Der Homeserver nimmt dieses Zugriffstoken nicht an. Ist es ein Passwort, gib auch den Benutzernamen an.
chat-token-expires = Dieses Zugriffstoken würde bald ablaufen. Gib Benutzernamen und Passwort des Kontos an oder bitte die Verwaltung des Homeservers um ein dauerhaftes Token.
chat-login-refused = Der Homeserver hat die Anmeldung mit dem Status { $code } abgelehnt. Prüfe Benutzernamen und Passwort. Nimmt er keine Passwörter an, nutze ein Zugriffstoken.
chat-not-in-room = Das Konto darf nicht in diesen Raum schreiben. Prüfe die Raum-ID und ob das Konto dem Raum beigetreten ist.
chat-refused = Der Chat hat die Meldung mit dem Status { $code } abgelehnt. Prüfe, ob die Adresse vollständig ist und zu diesem Dienst gehört.
chat-address-blocked = Meldungen gehen nur an öffentliche Adressen, die mit https:// beginnen. Für einen Chat in eurem eigenen Netz muss, wer den Server betreibt, dessen Host und Port in die Einstellung webhooks.private eintragen.
chat-unreachable = Die Meldung konnte nicht gesendet werden: { $why }.
chat-node-sends-nothing = Die Einstellungen dieses Knotens verbieten ihm, Webhooks zu senden, und damit auch Chat-Meldungen.
webhook-custodians = den Datenverwahrern des Vereins
recorded-chat-no-address = der Tresor ist versiegelt oder hat die Adresse des Chats nicht

## Notices

notice-connected = { $club } wird hier Meldungen senden.
notice-open = { $club } ist offen.
notice-closed = { $club } ist geschlossen.
notice-a-member = einem Mitglied
notice-message = Nachricht von { $name }: { $text }
notice-task = Neuer Dienst: { $title }
notice-tool-locked = „{ $tool }“ ist gesperrt: { $reason }
notice-tool-repaired = „{ $tool }“ ist wieder nutzbar. Der Defekt war: { $reason }
notice-alarm = Alarm bei { $machine }: { $words }
notice-application = Jemand hat die Aufnahme bei { $club } beantragt.

## Actions

action-chat-set = Chat speichern
    .done = Der Chat ist gespeichert.

## Error messages

refusal-chat-service = Der Dienst ist Matrix, Discord oder Slack.
refusal-chat-topics = Wähle mindestens eine Art von Meldung.
refusal-chat-url = Jeder Knoten speichert das, nenne also nur den Host des Chats.
refusal-webhook-kind = Ein Chat und ein Webhook können nicht denselben Kurznamen haben. Wähle einen anderen.
