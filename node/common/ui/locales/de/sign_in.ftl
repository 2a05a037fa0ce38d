pairing-this-is-no-key = Das ist kein Schlüssel mit Nachweis.
pairing-too-many-browsers-wait = Hier warten zu viele Browser. Versuche es in ein paar Minuten noch einmal.
pairing-too-many-from-here = An deiner Adresse warten zu viele Browser. Versuch es in 15 Minuten noch einmal.
pairing-use-device-that-is = Angemeldetes Gerät verwenden
pairing-that-device-shows-your = Das angemeldete Gerät zeigt deine Mitglieds-ID unter „Konto“.
pairing-your-member-id = Deine Mitglieds-ID
pairing-show-code = Code anzeigen
pairing-type-this-code-on = Gib diesen Code auf dem angemeldeten Gerät unter „Konto“ ein. Er gilt 15 Minuten.
pairing-if-you-are-signed = Wenn du an einem anderen Knoten angemeldet bist
pairing-paste-this-long-code = Füge dort stattdessen diesen langen Code ein:
pairing-by-command-line = Per Kommandozeile
pairing-let-another-browser-in = Weiteren Browser zulassen
pairing-no-browser-of-yours = Keiner deiner Browser zeigt diesen Code. Ein Code gilt 15 Minuten. Wenn der Browser einen anderen Knoten nutzt, füge seinen langen Code ein.
pairing-code-that-it-shows = Der Code, den er anzeigt
pairing-password-at = Passwort bei { $node }
pairing-allow-password = Passwort zulassen
pairing-let-browser-in = Browser zulassen
pairing-what-is-it-such = Was ist es? Zum Beispiel „Handy“
pairing-rights = Rechte
pairing-how-many-sats-it = Wie viele Sats es pro Tag ausgeben darf
pairing-without-any-limit-it = Ohne jedes Limit kann es alles, was du kannst, auch deine anderen Schlüssel widerrufen.
pairing-allow-it = Zulassen
pairing-it-shows-code-and = Diese Anfrage hat den Code { $code }. Wer sie gestellt hat, kann danach dein Geld ausgeben. Brich deshalb ab, wenn du diesen Code oder Link von jemand anderem bekommen hast.
pairing-this-needs-device-with = Dafür brauchst du ein Gerät mit vollen Rechten, etwa das, mit dem du beigetreten bist.
pairing-this-node-has-no = An diesem Knoten gibt es keine Passwörter. Zum Anmelden brauchst du deshalb einen Browser mit JavaScript.
keys-devices-and-passkeys = Geräte und Passkeys
keys-in-use-here = { $name } (hier verwendet)
keys-added-on = Hinzugefügt am { $time }
keys-ends-on = Endet am { $time }
keys-get-full-rights = Volle Rechte erhalten
keys-passkey = Passkey
keys-device-signed-in-with = Per Passkey angemeldetes Gerät
keys-device-signed-in-by = Per E-Mail angemeldetes Gerät
keys-device-signed-in-by-staff = Vom Team angemeldetes Gerät
keys-device = Gerät { $code }
keys-full-rights = Volle Rechte
keys-everyday-use = Für den Alltag
keys-up-to-day-and = Bis zu { $sats } pro Tag, dazu die Verwaltung
keys-up-to-day = Bis zu { $sats } pro Tag
keys-limited-rights-and-admin = Eingeschränkte Rechte, dazu die Verwaltung
keys-limited-rights = Eingeschränkte Rechte
keys-it-can-then-no = Anmelden und Signieren sind damit dann nicht mehr möglich. Geräte und Passkeys, die damit in den letzten 30 Tagen hinzugefügt wurden, werden ebenfalls entfernt, außer diesem. Was damit in der Verwaltung angelegt wurde, prüft dein Verein. Das lässt sich nicht rückgängig machen.
keys-sign-out = Abmelden
keys-this-device-stops-working = Dieses Gerät funktioniert für dein Konto erst wieder, wenn du dich darauf neu anmeldest.
keys-you-can-sign-in = Du kannst dich mit deinem Passkey wieder anmelden.
keys-this-is-your-only = Das ist dein einziges Gerät mit vollen Rechten. Füge zuerst einen Passkey hinzu, sonst musst du die Betreiber bitten, dir die Rechte zurückzugeben.
keys-in-case-you-lose = Falls du dieses Gerät verlierst
keys-passkey-signs-you-in = Mit einem Passkey meldest du dich auf jedem Gerät an, per Fingerabdruck, Gesicht oder PIN.
keys-signing-in-by-email = Anmelden per E-Mail
keys-you-have-switched-this = Du hast das ausgeschaltet.
keys-link-by-email-or = Ein Gerät lässt sich mit einem Link per E-Mail oder vom Team deines Vereins anmelden, mit eingeschränkten Rechten.
keys-all-such-devices-together = Alle diese Geräte zusammen können in 24 Stunden so viel ausgeben: { $limits }.
keys-revoke = Entfernen
keys-revoke-question = „{ $name }“ entfernen?
keys-add-key-file = Schlüsseldatei hinzufügen
keys-key-file = Schlüsseldatei
keys-key-file-lets-you = Mit einer Schlüsseldatei kannst du die Kommandozeile nutzen und kommst wieder in dein Konto, falls du dieses Gerät verlierst. Wer die Datei hat, kann alles, was du kannst. Bewahre sie also sicher auf.
keys-create-and-download = Erstellen und herunterladen
keys-it-works-on-admin = Es gilt auch in der Verwaltung. Wer diesen Knoten betreibt, könnte dann in deinem Namen zustimmen.
keys-it-works-on-admin-pages = Der Zugang gilt auch in der Verwaltung.
link-nearly-there = Gleich geschafft
link-this-page-goes-on = Es geht von selbst weiter.
link-this-is-no-sign = Das ist kein Anmeldelink. Wurde er abgeschnitten?
link-this-sign-in-link = Dieser Anmeldelink ist abgelaufen. Fordere einen neuen an.
link-this-browser-is-signed = Dieser Browser ist als { $name } angemeldet. Um dich als jemand anderes anzumelden, öffne den Link in einem anderen Browser oder in einem privaten Fenster.
link-this-link-signs-you = Dieser Link meldet dich bei { $site } als Mitglied „{ $id }“ an. Mach nur weiter, wenn du das bist. Er gilt einmal, und dieser Browser bleibt angemeldet. Nimm also dein eigenes Gerät.
link-your-browser-makes-key = Dein Browser erzeugt dafür einen Schlüssel und braucht dazu Skripte.
link-this-sign-in-link-has = Dieser Anmeldelink wurde schon benutzt. Fordere einen neuen an.
sign-in-email-address-or-member = E-Mail-Adresse oder Mitglieds-ID
sign-in-new-password-of-10 = Neues Passwort, mindestens 10 Zeichen
sign-in-password = Passwort
sign-in-i-forgot-it = Passwort vergessen
sign-in-sign-in-another-way = Anders anmelden
sign-in-code-that-was-mailed = Der Code aus der E-Mail
sign-in-code-of-your-app = Der Code aus deiner App
sign-in-one-of-your-recovery = Einer deiner Wiederherstellungscodes geht auch.
sign-in-one-more-step = Noch ein Schritt
sign-in-this-node-has-no = Dieser Knoten hat keinen Mailserver. Wer ihn betreibt, kann in den Einstellungen einen eintragen.
by-email-email-me-link = Link per E-Mail senden
by-email-if-is-members-address = Wenn { $address } die Adresse eines Mitglieds ist, ist ein Link unterwegs. Er gilt einmal, 30 Minuten lang.
by-email-if-nothing-comes-look = Wenn nichts ankommt, schau in deinen Spam-Ordner oder frag deinen Verein, welche Adresse er von dir hat.
by-email-use-this-link-to = mit diesem Link kannst du dich anmelden. Er gilt einmal, 30 Minuten lang.
by-email-if-you-did-not = Wenn du ihn nicht angefordert hast, musst du nichts tun.
by-email-your-link-to-sign = { $site }: dein Link zum Anmelden
by-email-this-link-has-been = Dieser Link wurde schon benutzt oder ist abgelaufen.
by-email-this-browser-is-signed = Dieser Browser ist als { $name } angemeldet. Um dich als jemand anderes anzumelden, melde dich zuerst unter „Konto“ ab.
by-email-sign-in-as-on = Auf diesem Gerät als { $name } anmelden?
by-staff-do-this-only-in = Tu das nur, wenn die Person vor dir steht. Wer den Code scannt, kann als { $name } im Rahmen eines Tageslimits kaufen, Beiträge zahlen und Türen öffnen. { $name } wird per E-Mail benachrichtigt.
by-staff-sign-them-in = Mitglied anmelden
by-staff-sign-in-on-new = { $name } auf einem neuen Gerät anmelden
by-staff-show-code = Code anzeigen
by-staff-this-code-has-been = Dieser Code wurde schon benutzt oder ist abgelaufen. Das Team kann einen neuen erstellen.
by-staff-let-scan-this-code = Lass { $name } diesen Code scannen. Er gilt einmal, eine Stunde lang.
by-staff-link-as-qr-code = Der Link als QR-Code
full-rights-you-are-signed-in = Du bist mit eingeschränkten Rechten angemeldet: Du kannst kaufen, aufladen, Beiträge zahlen und Türen öffnen. Für Auszahlungen, neue Passkeys und die Verwaltung brauchst du volle Rechte.
full-rights-with-your-passkey-at = Sofort, mit deinem Passkey
full-rights-ask-operators = Die Betreiber fragen
full-rights-they-check-that-it = Sie prüfen, ob du es bist. Einen Tag nach ihrer Zustimmung bekommt dieser Browser volle Rechte, und alle deine anderen Geräte und Passkeys funktionieren nicht mehr.
full-rights-freezes = Die Anfrage sperrt außerdem sofort deine anderen Geräte für Zahlungen.
full-rights-only-freeze = Vorerst nur sperren
full-rights-this-needs-browser-with = Dafür brauchst du einen Browser mit JavaScript.
full-rights-ask-for-full-rights = Volle Rechte anfordern
full-rights-there-is-request-from = Es gibt eine Anfrage von einem anderen Gerät. Auf deiner Seite kannst du ihr widersprechen.
full-rights-approved = Zugestimmt
full-rights-this-browser-gets-full = Dieser Browser bekommt am { $time } volle Rechte. Bis dahin kann von deinem Konto nichts bezahlt werden.
full-rights-waiting-for-operators = Warten auf die Betreiber
full-rights-tell-operator-this-code = Nenne einem Betreiber diesen Code, persönlich oder am Telefon:
options-use-password = Passwort verwenden
options-i-have-lost-my = Ich habe mein Handy verloren
options-not-member-yet = Noch kein Mitglied?
options-use-passkey = Passkey verwenden
options-lost-your-phone = Handy verloren?
options-if-you-have-passkey = Wenn du einen Passkey hast
options-it-gives-this-device = Er gibt diesem Gerät sofort volle Rechte. Entferne danach das verlorene Handy unter „Konto“.
options-if-club-has-your = Wenn der Verein deine E-Mail-Adresse hat
options-link-lets-you-buy = Mit einem Link kannst du sofort kaufen, Beiträge zahlen und Türen öffnen. Fordere danach volle Rechte an: Einen Tag nach der Zustimmung der Betreiber wird das verlorene Handy abgemeldet.
options-if-you-have-neither = Wenn beides nicht zutrifft
options-ask-your-clubs-staff = Frag das Team deines Vereins. Es kann dich direkt vor Ort anmelden, mit einem Code, den du scannst.
reset-forgotten-password = Passwort vergessen
reset-if-this-account-has = Wenn dieses Konto hier ein Passwort und eine E-Mail-Adresse hat, ist ein Link unterwegs. Er gilt einmal, 30 Minuten lang.
reset-code-of-your-app = Code aus deiner App oder ein Wiederherstellungscode
reset-change-it = Ändern
reset-new-password = Ein neues Passwort
reset-whoever-was-signed-in = Wer mit dem alten angemeldet war, ist jetzt abgemeldet.
reset-your-password-is-changed = Dein Passwort ist geändert
sessions-you-have-recovery-codes =
    { $count ->
        [one] Du hast noch einen Wiederherstellungscode.
       *[other] Du hast noch { $count } Wiederherstellungscodes.
    }
sessions-set-up-new-password = Neues Passwort einrichten
sessions-you-have-none-setting = Du hast keins. Zum Einrichten brauchst du volle Rechte.
sessions-with-password-and-one = Mit einem Passwort und einem Einmalcode kannst du dich unter dieser Adresse in jedem Browser anmelden.
sessions-set-up-password = Passwort einrichten
sessions-nobody-is-signed-in = Niemand ist damit angemeldet.
sessions-signed-in-on = Angemeldet am { $time }
sessions-end-this-session = Sitzung beenden
sessions-recent-activity = Letzte Aktivitäten
set-up-authenticator-app = einer Authenticator-App
set-up-email = einer E-Mail
set-up-with-password-any-browser = Mit einem Passwort kannst du dich ein Jahr lang in jedem Browser unter dieser Adresse anmelden. Dieser Knoten handelt dann in deinem Namen, im Rahmen eines Tageslimits. Bei jeder Anmeldung brauchst du außerdem einen Code aus einer Authenticator-App oder, wenn dein Verein E-Mails verschickt, per E-Mail.
set-up-member-id = Mitglieds-ID
set-up-email-address-for-codes = E-Mail-Adresse, für Codes, Warnungen und ein vergessenes Passwort
set-up-at-each-sign-in = Bei jeder Anmeldung kommt ein Code aus
set-up-allow-password = Passwort erlauben
set-up-connect-your-app = Verbinde deine App
set-up-allow-it-on-device = Ein Gerät mit vollen Rechten muss das Passwort erlauben. Wenn das ein anderes Gerät ist, gib dort unter „Konto“ diesen Code ein.
set-up-i-have-done-that = Ich habe es auf einem anderen Gerät erlaubt
set-up-that-is-this-browser = In diesem Browser erlauben
set-up-with-it-works-on = Mit { $option } gilt es auch in der Verwaltung. Wer diesen Knoten betreibt, könnte dann in deinem Namen zustimmen. Tu das also nur auf deinem eigenen Knoten.
set-up-scan-this-with-authenticator = Scanne das mit einer Authenticator-App oder gib den Schlüssel ein, der unten steht.
set-up-open-app = App öffnen
set-up-key-as-qr-code = Der Schlüssel als QR-Code für eine Authenticator-App
set-up-finish = Abschließen
set-up-write-these-recovery-codes = Schreib dir diese Wiederherstellungscodes auf: Sie werden nur jetzt angezeigt. Jeder kann einmal einen Code ersetzen.
set-up-i-have-them = Ich habe sie notiert
set-up-your-password-is-ready = Dein Passwort ist eingerichtet

## Actions

action-everyday-set = Limit für E-Mail-Links festlegen
    .done = Limit gespeichert.
action-key-issue = Mitglied anmelden
    .done = Link erstellt.
action-passkey-add = Passkey hinzufügen
    .done = Passkey hinzugefügt.

## Form labels

field-EverydaySet-disabled = Keine Anmeldung per E-Mail-Link oder durch das Team erlauben
    .help = Du brauchst dann einen Passkey, ein Passwort oder eines deiner Geräte.
field-EverydaySet-day_sats_max = Tageslimit für mein Bitcoin-Guthaben
    .help = Gilt zusammen für alle Geräte, die per E-Mail-Link oder vom Team angemeldet wurden.

## Emails about passwords

account-email =
    Hallo { $id },

    { $text }
    { "" }
account-email-code =
    du hast einen Code angefordert:

    { $code }

    Er gilt einmal, zehn Minuten lang. Verrate ihn niemandem.
    Wenn du das nicht warst, richte auf deiner Seite ein neues Passwort ein.
    Dadurch werden alle abgemeldet.
    .subject = Dein Code
account-email-reset =
    hier kannst du ein neues Passwort wählen:

    { $link }

    Der Link gilt einmal, 30 Minuten lang.
    Wenn du ihn nicht angefordert hast, musst du nichts tun.
    .subject = Ein neues Passwort
account-email-changed =
    dein Passwort wurde geändert.
    Wenn du das nicht warst, richte auf deiner Seite ein neues Passwort ein.
    Dadurch werden alle abgemeldet.
    .subject = Dein Passwort wurde geändert
account-email-wrong-codes =
    mehrere Codes hintereinander waren falsch, deshalb gilt eine Weile keiner.
    Wenn du das nicht warst, richte auf deiner Seite ein neues Passwort ein.
    Dadurch werden alle abgemeldet.
    .subject = Zu viele falsche Codes
account-email-copied =
    eine deiner Sitzungen wurde von zwei Orten aus benutzt und deshalb beendet.
    Vielleicht hat jemand sie kopiert. Melde dich neu an und prüfe deine Käufe.
    .subject = Du wurdest abgemeldet

## Emails

mail-kind-signed-in = Anmeldung durch das Team
mail-kind-recovery = Wiederherstellung des Zugangs
email-kind-signed-in =
    am { $what } hat das Team des Vereins ein neues Gerät bei deinem Konto angemeldet.

    Wenn du nicht darum gebeten hast, melde dich auf der unten verlinkten Seite an, entferne das Gerät und sag dem Vorstand Bescheid.
    .subject = das Team hat dich angemeldet
email-kind-recovery =
    jemand gibt an, du zu sein und die eigenen Geräte verloren zu haben. Die Person bittet um volle Rechte für dein Konto, anstelle all deiner bisherigen Geräte und Passkeys. { $what }

    Wenn du das bist, musst du nichts tun. Wenn nicht, melde dich auf der unten verlinkten Seite an und drück auf „Widersprechen“.
    .subject = bist du das?

## Error messages

refusal-password-key = Dieses Passwort gilt nicht mehr. Melde dich anders an und richte ein neues ein.
refusal-session-reused = Diese Sitzung wurde zur Sicherheit beendet. Melde dich neu an.
refusal-factor-needed = Gib dazu deinen Bestätigungscode ein.
refusal-factor-tries = Zu viele Codes waren falsch. Warte eine Weile und versuch es dann noch einmal.
refusal-factor-wrong = Dieser Code ist falsch, zu alt oder schon benutzt.
refusal-passkey-counter = Dieser Passkey wurde vielleicht kopiert. Melde dich anders an und ersetze ihn.
refusal-passkey-expired = Das hat zu lange gedauert. Versuch es noch einmal.
refusal-passkey-kind = Diese Art von Passkey wird nicht unterstützt. Möglich sind ES256 und RS256 mit 2048 Bit.
refusal-passkey-response = Die Antwort des Passkeys ist zu lang. Versuch es mit einem anderen.
refusal-passkey-unknown = Mit diesem Passkey kannst du dich hier nicht anmelden. Vielleicht wurde er entfernt.
refusal-password-limits = Ein Knoten verwahrt keinen Schlüssel mit vollen Rechten und hat diesen widerrufen. Beginne noch einmal und gib ein Tageslimit an.
refusal-password-link = Dieser Link wurde schon benutzt oder ist älter als 30 Minuten. Fordere einen neuen an.
refusal-password-tries = Das Passwort war zu oft falsch. Warte eine Weile und versuch es dann noch einmal.
refusal-password-weak = Dieses Passwort geht nicht. Wähle eines mit mindestens 10 Zeichen, das abwechslungsreich, nicht übermäßig lang und nicht deine ID ist.
refusal-password-wrong = Die E-Mail-Adresse oder das Passwort ist falsch.
refusal-session-ended = Diese Sitzung ist beendet. Melde dich neu an.
refusal-session-rate = Ein Token gilt 15 Minuten. Nutze es so lange, bevor du ein neues holst.
refusal-sign-in-address = Dieses Mitglied hat keine E-Mail-Adresse.
refusal-sign-in-unconfirmed = Wer diese E-Mail-Adresse eingetragen hat, kann nicht mehr für sie bürgen. Bitte deinen Verein, deine Angaben zu prüfen und zu speichern.
refusal-key-issuer = Wer dieses Gerät angemeldet hat, kann nicht mehr für dich bürgen. Melde dich neu an.
refusal-sign-in-club = Dieser Verein kann nur anmelden, wer ihm gerade angehört.
refusal-sign-in-count = Das Team hat dieses Mitglied heute schon dreimal angemeldet. Versuch es morgen noch einmal.
refusal-sign-in-disabled = Für dieses Konto ist die Anmeldung per E-Mail oder mit Hilfe des Teams ausgeschaltet.
refusal-sign-in-link = Dieser Link wurde schon benutzt oder ist abgelaufen. Fordere einen neuen an.
refusal-sign-in-officer = Betreiber und Mitzeichner melden sich mit einem Passkey, einem Passwort oder einem ihrer Geräte an.
refusal-sign-in-ticket = Das hat zu lange gedauert oder ist schon erledigt. Beginne noch einmal.
refusal-sign-in-waiting = Hier werden gerade zu viele Passwörter eingerichtet. Versuch es in einer Stunde noch einmal.

## Recorded: a password's activity, devices and keys

recorded-access-password-set-up = Passwort eingerichtet
recorded-access-password-changed = Passwort geändert
recorded-access-wrong-code = Falscher Code
recorded-access-signed-in = Angemeldet: { $why }
recorded-access-signed-out = Abgemeldet
recorded-access-copied-session = Eine kopierte Sitzung wurde beendet
recorded-access-signed = Signiert: { $id }.{ $rest }
recorded-access-signed-several = Signiert: { $id }.{ $rest } ({ $count } Aktionen)
recorded-device-program = Ein Programm
recorded-device-program-on = Ein Programm auf { $id }
recorded-device-firefox-on = Firefox auf { $id }
recorded-device-chrome-on = Chrome auf { $id }
recorded-device-safari-on = Safari auf { $id }
recorded-label-password = Passwort bei { $id }
recorded-label-from-home = Aus dem Heimatverbund
