## The list of what dismissed people and lost devices have left behind

review = Zugänge prüfen
review-purpose = Bestätige oder beende, was eine abberufene Person oder ein verlorenes Gerät hinterlassen hat.
review-intro = Diese Zugänge könnte jemand haben, der sie nicht mehr haben soll. Bestätige, was sicher stimmt, und beende den Rest.
review-none = Es gibt nichts zu prüfen. Wenn jemand eine Rolle oder ein Gerät verliert, steht hier, was damit angelegt wurde.
review-to-do =
    { $count ->
        [one] 1 Adresse, Transponder, Schlüssel oder Konto wartet auf deine Prüfung.
       *[other] { $count } Adressen, Transponder, Schlüssel oder Konten warten auf deine Prüfung.
    }
review-to-do-stopped =
    { $count ->
        [0] Noch funktioniert alles.
        [one] 1 davon funktioniert nicht mehr.
       *[other] { $count } davon funktionieren nicht mehr.
    }
review-cause-changed = Geändert von { $name }
review-cause-role = Angelegt von { $name }, mit einer inzwischen beendeten Rolle
review-cause-device = Angelegt auf einem verlorenen Gerät von { $name }
review-cause-custody = Angelegt von { $name } über einen früheren Datenverwahrer
review-cause-unknown = Angelegt mit einer inzwischen beendeten Rolle
review-has-stopped = Das ist angehalten, weil die Rolle oder das Gerät weg ist, womit es angelegt wurde.
review-address-waits = Bis diese E-Mail-Adresse bestätigt ist, gibt sie weniger Rechte und bekommt keine Einladung.
review-what = Was
review-made = Angelegt
review-stopped = Angehalten
review-limited = Eingeschränkte Rechte
review-works = Funktioniert
review-works-until = Funktioniert bis { $day }
review-confirm = Bestätigen
review-end = Beenden
review-confirm-all = Alle { $count } bestätigen
review-end-all = Alle { $count } beenden
review-confirm-note = Sie funktionieren weiter oder wieder, und von jetzt an stehst du dafür ein.
review-end-note = Alle { $count } enden endgültig. Mitglieder brauchen neue Transponder und Adressen, und Konten müssen neu eingetragen werden.
review-show-all = Alle { $count } zeigen
review-done = Erledigt. Was noch auf der Liste steht, muss einzeln oder von jemand anderem geprüft werden.
action-credential-review = Zugänge bestätigen oder beenden
    .done = Gespeichert.
data-section-credential = Zugänge, die der Verein noch prüfen muss

credential-address = E-Mail-Adresse von { $name }
    .end = Sie bekommt keine E-Mails und meldet niemanden an. Trag die richtige Adresse auf der Seite des Mitglieds ein.
credential-api-key = API-Schlüssel { $label }
    .end = Der Schlüssel wird widerrufen.
credential-application = Anwendung { $label }
    .end = Die Anwendung wird entfernt, und ihre Mitglieder werden abgemeldet.
credential-bank-account = Bankkonto { $label }
    .end = Es steht nicht mehr auf Rechnungen. Trag das richtige in den Einstellungen ein.
credential-card-account = Stripe-Konto { $label }
    .end = Die Kartenzahlung wird getrennt.
credential-first-key = Erster Schlüssel von { $name }
    .end = Alle Geräte des Mitglieds werden abgemeldet. Es kann sich per E-Mail anmelden und bekommt volle Rechte erst durch eine Wiederherstellung.
credential-fob = Transponder von { $name }
    .end = Der Transponder wird gesperrt.
credential-role = { $name } als { $label }
    .end = Diese Rolle endet, und was damit angelegt wurde, kommt ebenfalls auf diese Liste.
credential-webhook = Webhook oder Chat { $label }
    .end = Er wird entfernt.

## Custody

custody = Vereine auf diesem Server
custody-purpose = Entscheide, wessen persönliche Daten dieser Server verwahrt und wessen E-Mails er verschickt.
custody-intro = Für diese Vereine verwahrt { $node } die Schlüssel zu persönlichen Daten, verschickt E-Mails über das eigene Postfach, meldet Mitglieder an und kann ihre Karten belasten. Nur wer den Server betreibt, kann einen Verein annehmen oder das beenden.
custody-none = Dieser Server verwahrt keine Vereinsdaten, und kein Verein hat darum gebeten.
custody-not-here = Dieser Server ist kein Datenverwahrer des Vereins und verschickt deshalb dessen E-Mails nicht.
custody-club = Verein
custody-asks = Bittet darum
custody-kept = Hier verwahrt
custody-accept = Annehmen
custody-decline = Ablehnen
custody-end = Verwahrung beenden
custody-end-note = Dieser Server arbeitet nicht mehr für { $club }. Die anderen Datenverwahrer machen weiter.
custody-end-only = { $club } hat keinen anderen Datenverwahrer. Der Verein verschickt keine E-Mails und nimmt keine Karten an, bis er einen gefunden hat. Diesem übergibt dieser Server dann die Schlüssel.
custody-offer = Der Knoten { $node } verwahrt die persönlichen Daten des Vereins bei { $site }, verschickt seine E-Mails und meldet seine Mitglieder an.
action-custody-end = Verwahrung beenden
    .done = Dieser Server arbeitet nicht mehr für den Verein.
field-CustodyEnd-site_id = Verein
field-CustodyEnd-node = Knoten

## Routes

origins-not-for-programs = Mit einem Token oder dem Schlüssel eines Programms geht das nicht. Öffne die Seite in einem angemeldeten Browser.
origins-own-device = Dafür brauchst du ein eigenes Gerät. Melde dich mit einem Passkey oder deinem Passwort an.

## Emails

security-email-somebody = jemandem
security-email-own-address =
    am { $time } wurde die E-Mail-Adresse deines Kontos geändert. Anmeldelinks und Rechnungen kommen nicht mehr hierher.

    Wenn du nicht darum gebeten hast, sag sofort dem Vorstand Bescheid.
    .subject = deine E-Mail-Adresse wurde geändert
security-email-own-iban =
    am { $time } wurde die IBAN in deinen Daten geändert.

    Wenn du nicht darum gebeten hast, korrigiere sie auf der unten verlinkten Seite und sag dem Vorstand Bescheid.
    .subject = deine IBAN wurde geändert
security-email-own-address-and-iban =
    am { $time } wurden die E-Mail-Adresse und die IBAN deines Kontos geändert. Anmeldelinks und Rechnungen kommen nicht mehr hierher.

    Wenn du nicht darum gebeten hast, sag sofort dem Vorstand Bescheid.
    .subject = deine E-Mail-Adresse und IBAN wurden geändert
security-email-own-guardian =
    am { $time } wurde in deinen Daten die E-Mail-Adresse der erziehungsberechtigten Person geändert. Rechnungen für Minderjährige gehen dorthin.

    Wenn du nicht darum gebeten hast, sag sofort dem Vorstand Bescheid.
    .subject = deine erziehungsberechtigte Person wurde geändert
security-email-own-saved =
    am { $time } hat der Verein deine Daten gespeichert.

    Bitte prüfe auf der unten verlinkten Seite die IBAN und, falls es eine gibt, die erziehungsberechtigte Person. Sag dem Vorstand Bescheid, wenn etwas falsch ist.
    .subject = bitte prüfe deine Daten
security-email-guardian = am { $time } wurde die E-Mail-Adresse der erziehungsberechtigten Person von { $name } geändert. Auf der Seite des Mitglieds steht, wer das war.
    .subject = die erziehungsberechtigte Person eines Mitglieds wurde geändert
security-email-address = am { $time } wurde die E-Mail-Adresse von { $name } geändert. Auf der Seite des Mitglieds steht, wer das war.
    .subject = die E-Mail-Adresse eines Mitglieds wurde geändert
security-email-iban = am { $time } wurde die IBAN von { $name } geändert. Auf der Seite des Mitglieds steht, wer das war.
    .subject = die IBAN eines Mitglieds wurde geändert
security-email-address-and-iban = am { $time } wurden die E-Mail-Adresse und die IBAN von { $name } geändert. Auf der Seite des Mitglieds steht, wer das war.
    .subject = E-Mail-Adresse und IBAN eines Mitglieds wurden geändert
security-email-bank-account = am { $time } hat { $name } das Bankkonto auf den Rechnungen des Vereins geändert. Bitte prüfe, ob es dem Verein gehört.
    .subject = das Bankkonto des Vereins wurde geändert
security-email-card-account = am { $time } hat { $name } das Stripe-Konto gewählt, auf das Kartenzahlungen gehen. Bitte prüfe, ob es dem Verein gehört.
    .subject = die Kartenzahlung wurde verbunden
security-email-review = von { $name } wurden Adressen, Transponder, Schlüssel oder Konten mit einer Rolle oder einem Gerät angelegt, die es nicht mehr gibt. Manche funktionieren vielleicht schon nicht mehr, andere enden in 30 Tagen. Bitte bestätige oder beende sie auf der unten verlinkten Seite.
    .subject = bitte prüfe, wer Zugang hat
security-email-reminder = die von { $name } angelegten Adressen, Transponder, Schlüssel oder Konten enden innerhalb einer Woche, wenn du sie nicht auf der unten verlinkten Seite bestätigst.
    .subject = Zugänge enden innerhalb einer Woche
security-email-stopped = die von { $name } angelegten Adressen, Transponder, Schlüssel oder Konten funktionieren nicht mehr, weil niemand sie bestätigt hat. Auf der unten verlinkten Seite kannst du das nachholen.
    .subject = Zugänge wurden angehalten
security-email-custody-offered = der Verein bei { $name } bittet deinen Server, die persönlichen Daten seiner Mitglieder zu verwahren und seine E-Mails zu verschicken. Ohne deine Zusage passiert nichts.
    .subject = ein Verein fragt nach deinem Server
security-email-custody-accepted = der Knoten { $name } ist jetzt Datenverwahrer des Vereins. Wer ihn betreibt, kann die persönlichen Daten der Mitglieder lesen. Wenn der Vorstand das nicht wollte, ändere es auf der unten verlinkten Seite.
    .subject = der Verein hat einen neuen Datenverwahrer
security-email-custody-ended = wer { $name } betreibt, hat die Arbeit als Datenverwahrer des Vereins beendet. Prüfe auf der unten verlinkten Seite, ob der Verein einen anderen hat.
    .subject = ein Datenverwahrer hat aufgehört

## Error messages

refusal-card-taken = Ein anderer Verein nimmt Karten über dieses Stripe-Konto an, und jeder würde die Zahlungen des anderen buchen. Nimm ein eigenes Konto.
refusal-credential-count = Das sind zu viele auf einmal.
refusal-credential-first-key = Die Schlüssel dieses Mitglieds lassen sich hier nicht beenden, weil es Geld, ein Amt oder anderswo seinen Verein hat. Bitte die Betreiber, sie zu ersetzen.
refusal-credential-own = Du hast diese Adresse selbst geändert. Bestätigen muss sie jemand anderes aus dem Vorstand, oder das Mitglied auf einem Gerät mit vollen Rechten.
refusal-credential-own-role = Erst muss jemand anderes aus dem Vorstand deine Rolle bestätigen.
refusal-custody-last = Wer den neuen Knoten betreibt, muss erst zusagen, und bis dahin hätte der Verein keinen Datenverwahrer. Füge ihn jetzt hinzu und entferne die anderen danach.
refusal-custody-node = Das kann nur, wer diesen Knoten betreibt.
refusal-custody-none = Dieser Knoten ist kein Datenverwahrer des Vereins.
refusal-custody-operator = Für diesen Knoten kann niemand zusagen, weil er nicht angegeben hat, wer ihn betreibt. Dort muss `operator.key` gesetzt werden.
refusal-mail-choose = Melde dich an und wähle unter „Meine Daten“, welche E-Mails du bekommst.
refusal-sso-stopped = Diese Anwendung ist abgeschaltet, bis der Verein sie bestätigt hat.
