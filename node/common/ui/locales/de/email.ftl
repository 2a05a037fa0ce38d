to-do-emails-have-failed =
    { $count ->
        [one] Eine E-Mail konnte nicht gesendet werden
       *[other] { $count } E-Mails konnten nicht gesendet werden
    }
menu-email = E-Mail
dues-we-have-cancelled-direct = Wir haben die Lastschrift für { $period } abgesagt. Bevor wir den Betrag einziehen, schreiben wir dir noch einmal.
email-club-has-quiet-hours = Der Verein hat gerade Ruhezeit, E-Mails werden deshalb um { $hour }:00 Uhr gesendet. Das kannst du unter „Einstellungen“ ändern.
email-you-have-sent-many = Du hast viele Test-E-Mails gesendet. Versuche es in einer Stunde noch einmal.
email-this-is-test-that = Das ist ein Test, den { $name } über { $club } gesendet hat.
email-emails-wait-to-be =
    { $count ->
        [one] 1 E-Mail wartet auf den Versand.
       *[other] { $count } E-Mails warten auf den Versand.
    }
email-group = Gruppe { $group }
email-to = An
email-preview = Vorschau
email-write-news = Rundmail schreiben
email-check-news = Rundmail prüfen
email-test-email-can-only = Eine Test-E-Mail kann nur an deine eigene Adresse oder an die eines Mitglieds gehen.
email-test = Test: { $subject }
email-test-email-is-on = Die Test-E-Mail an { $address } ist unterwegs.
email-it-cannot-be-taken = Nach dem Senden lässt sie sich nicht mehr zurückholen.
email-send-to-members =
    { $count ->
        [one] An 1 Mitglied senden
       *[other] An { $count } Mitglieder senden
    }
email-members-have-no-working =
    { $count ->
        [one] 1 Mitglied hat keine funktionierende Adresse oder bekommt nur notwendige E-Mails.
       *[other] { $count } Mitglieder haben keine funktionierende Adresse oder bekommen nur notwendige E-Mails.
    }
email-address-for-test = Adresse für einen Test
email-send-test = Test senden
email-send-news-now = Rundmail jetzt senden?
email-send = Senden
email-as-member-will-read = So sieht es ein Mitglied
email-these-are-filled-in = Diese Platzhalter werden ausgefüllt: { $placeholders }. Leere beide Felder, um wieder den Standardtext zu verwenden.
email-your-own-wording = Eigener Text
email-standard-wording = Standardtext
email-automatic-emails = Automatische E-Mails
opt-out-this-unsubscribe-link-is = Dieser Link zum Abbestellen ist ungültig.
opt-out-less-mail = Weniger E-Mails?
opt-out-you-would-get-no = Du bekommst dann keine Neuigkeiten, Erinnerungen und Belege mehr. Rechnungen und Mahnungen kommen weiterhin.
opt-out-get-only-essential-mail = Nur wichtige E-Mails erhalten
opt-out-you-get-only-essential = Du bekommst nur wichtige E-Mails
opt-out-to-change-that-open = Um das zu ändern, öffne deine Angaben oder sag dem Verein Bescheid.
opt-out-less-mail-2 = Weniger E-Mails
mail-cause-no-sender = Kein Server konnte sie rechtzeitig senden.
mail-cause-no-passwords = Dieser Mailserver nimmt wie Microsoft 365 keine Passwörter an, und DCTRL kann sich nicht mit OAuth anmelden. Nimm einen anderen Anbieter oder ein Relay.
mail-cause-no-key = Der sendende Server kann die Adresse des Mitglieds nicht lesen. Prüfe, ob sein Tresor entsiegelt ist.
mail-cause-unreachable = Der Mailserver antwortet nicht. Prüfe seinen Namen auf der Seite „Dieser Server“.
mail-cause-sign-in = Der Mailserver nimmt Benutzername und Passwort nicht an. Korrigiere sie auf der Seite „Dieser Server“.
mail-cause-quota = Das Sendekontingent beim Anbieter ist aufgebraucht. Es wird meist binnen 24 Stunden zurückgesetzt.
mail-cause-account = Der Anbieter lässt dieses Konto sie nicht senden. Prüfe die Absenderadresse oder frag den Anbieter.
mail-cause-later = Der Mailserver bittet um einen späteren Versuch.
mail-cause-refused = Der Mailserver hat diese E-Mail abgelehnt. Prüfe die Adresse des Mitglieds.
mail-cause-with-code = { $cause } (Fehler { $code })
email-limits-too-many-emails-have = Es wurden zu viele E-Mails angefordert. Schau in deinen Spam-Ordner oder versuch es in einer Stunde noch einmal.
email-limits-daily = Dieser Server kann heute keine E-Mails mehr senden. Versuch es morgen noch einmal.
compose-notice-was-taken-back = die Kündigung wurde zurückgenommen, deine Mitgliedschaft läuft also weiter.
compose-we-confirm-that-your = wir bestätigen, dass deine Mitgliedschaft am { $day } endet. Rechnungen für die Zeit danach werden storniert.
compose-request-is-no-longer = Die Anfrage ist nicht mehr offen.
compose-operators-have-not-approved = Die Betreiber haben noch nicht zugestimmt.
compose-operators-have-approved-it = Die Betreiber haben zugestimmt. Die Änderung wird am { $time } wirksam.
compose-your-balance-is-you = dein Guthaben beträgt { $balance }. Du kannst es bar aufladen.
compose-your-balance-is-you-can = dein Guthaben beträgt { $balance }. Du kannst es bar oder per Überweisung aufladen:
compose-reference = Verwendungszweck: { $reference }
compose-reports-of-are-attached = im Anhang findest du die Berichte für { $month }, Stand: Block { $height }.
compose-income-in-sats-where = Einnahmen, in Sats, wo keine Währung genannt ist
templates-with-earlier-invoices-and = Mit früheren Rechnungen und Zahlungen sind insgesamt { $sum } offen.
templates-they-are-collected-on = Der Betrag wird an diesem Tag eingezogen, wenn du nicht vorher zahlst.
templates-in-bitcoin = In Bitcoin, { $sats }:
templates-at-bank = Per Überweisung, { $sum }:
templates-your-page-has-quickest = Am schnellsten zahlst du auf deiner Seite.
templates-without-them-your-membership = Ohne Zahlung wird deine Mitgliedschaft am { $day } gesperrt.
templates-to-get-only-essential = Nur noch wichtige E-Mails erhalten:
outbox-title = Postausgang
outbox-failed = Fehlgeschlagen
outbox-waiting = Wartend
outbox-nothing-failed = In den letzten 30 Tagen ist keine E-Mail fehlgeschlagen.
outbox-nothing-waits = Keine E-Mail wartet.
outbox-tried-by-themselves = Du musst nichts tun: Sie werden fünf Tage lang erneut versucht, Rundmails zwanzig.
outbox-and-more = Und { $count } weitere.
outbox-send-all-again = Alle erneut senden
outbox-send-again = Erneut senden
outbox-usage = Von diesem Server in den letzten 24 Stunden gesendet: { $used } von höchstens { $limit }.
outbox-news-is-held-back = Rundmails warten jetzt, damit Platz für Rechnungen, Codes und Alarme bleibt.
outbox-news-stops-at = Rundmails halten bei { $count } an, damit Platz für Rechnungen, Codes und Alarme bleibt.
outbox-kind = Art der E-Mail
outbox-since = Geschrieben
outbox-why = Grund
outbox-being-sent = Sie wird gerade gesendet.
outbox-goes-out-at = Sie geht nach der Ruhezeit hinaus: { $time }.
outbox-waits-for-turn = Sie wartet, bis sie an der Reihe ist.
outbox-sent = Gesendet
outbox-nothing-sent = In den letzten 30 Tagen wurde keine Rechnung, Erinnerung oder Rundmail verschickt.
outbox-sign-in = Einladungen und Anmelde-E-Mails
outbox-invitation = Einladung
outbox-about-signing-in = Anmeldung
outbox-status = Status
recorded-mailer-is-not-running = E-Mails warten, aber der Mailer läuft nicht. Starte `dctrl-node effect mail`.
refusal-mail-outbox = Bei diesem Knoten warten zu viele E-Mails. Versuch es später noch einmal.
outbox-all-sent = Alles ist verschickt.

## Actions

action-mail-bounce = Unzustellbare E-Mail melden
    .done = An diese Adresse gehen keine E-Mails mehr, bis sie geändert wird.
action-mail-choose = Gewünschte E-Mails wählen
    .done =
        { $only_essential ->
            [true] { $member_id } bekommt ab jetzt nur noch notwendige E-Mails.
           *[false] { $member_id } bekommt ab jetzt alle E-Mails.
        }
action-mail-news = Rundmail senden
    .done = Die Rundmail „{ $subject }“ ist unterwegs.
action-mail-template = Text einer E-Mail ändern
    .done = Der Text ist gespeichert.
action-mail-resend = E-Mails erneut senden
    .done = Der nächste Versuch ist unterwegs.
summary-mail-bounce = Melden, dass eine E-Mail zurückgekommen ist. An ihre Adresse wird dann nichts mehr geschickt.

## Form labels

field-MailNews-subject = Betreff
field-MailNews-text = Text
    .help = { "{" }name{ "}" }, { "{" }club{ "}" } und { "{" }link{ "}" } werden für jedes Mitglied eingesetzt.
field-MailBounce-mail_id = Nummer der E-Mail
    .help = Die Zahl am Anfang ihrer Message-ID.
field-MailTemplate-subject = Betreff
field-MailTemplate-text = Text

## Emails

mail-kind-unspecified = E-Mail
mail-kind-news = Neuigkeiten
email-kind-news =
    .subject = Neuigkeiten

## Error messages

refusal-mail = Unter den E-Mails der letzten 30 Tage ist diese nicht.
refusal-mail-count = Das sind zu viele E-Mails auf einmal.
refusal-mail-kind = Vorlagen gibt es nur für E-Mails zu Beiträgen.
refusal-mail-news = Der Verein hat heute schon so oft Neuigkeiten verschickt, wie erlaubt ist. Versuch es morgen noch einmal.
refusal-mail-resend = Es gibt keine E-Mail, die erneut gesendet werden könnte.
refusal-mail-sender = Diese E-Mail liegt nicht bei diesem Knoten.
refusal-mail-state = Die E-Mail wurde nicht verschickt, ist schon zurückgekommen, oder ihr Zustand fehlt.
refusal-mail-template = Betreff oder Text der Vorlage sind ungültig. Prüfe die Länge und die Platzhalter.

## Recorded: reminders by email

recorded-mail-bring-back = „{ $name }“ war dir bis zum { $day } geliehen. Bitte bring es zurück.
recorded-mail-task-due = „{ $title }“ auf der Liste „{ $list }“ ist am { $day } fällig.

## Recorded: alerts about email

recorded-alert-mail = Eine E-Mail ging nicht hinaus: { $why }
recorded-alert-member-mail = Eine E-Mail an ein Mitglied ging nicht hinaus: { $why }.
recorded-alert-mail-no-address = die Adresse ist ungültig
recorded-alert-mail-closed-address = dieser Knoten kann die Adresse nicht entschlüsseln
recorded-alert-mail-refuses = der Server lehnt sie ab ({ $code })
recorded-alert-mail-refuses-now = der Server lehnt sie vorerst ab ({ $code })
recorded-alert-mail-refuses-address = der Server lehnt die Adresse ab ({ $code })
recorded-alert-mail-refuses-user = der Server lehnt `mail.user` oder `mail/password` aus dem Tresor ab ({ $code })
recorded-alert-mail-refuses-passwords = der Server lehnt alle Passwörter ab, du brauchst also einen anderen Mailserver ({ $code })
recorded-alert-mail-refuses-quota = der Server lehnt weitere E-Mails ab, bis das Kontingent des Absenders zurückgesetzt ist ({ $code })
recorded-alert-mail-refuses-sender = der Server lehnt diesen Absender ab ({ $code })

## Recorded: faults in templates

recorded-template-no-placeholder = { $written_id } ist kein Platzhalter. Schreib { $id }.

## A member's copy of their data

data-section-emails = E-Mails
data-section-email-settings = E-Mail-Einstellungen
