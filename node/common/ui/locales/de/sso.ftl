sso = Single Sign-on
sso-purpose = Lass Mitglieder sich bei Wiki, Cloud oder Forum anmelden.
sso-intro = Lass Mitglieder sich bei Wiki, Cloud oder Forum mit ihrem Konto von hier anmelden. Wer den Verein verlässt, wird auch dort ausgesperrt. Das geht mit jeder Anwendung, die OpenID Connect unterstützt.
sso-set-up-at = Dieser Knoten kann die Daten deiner Mitglieder nicht lesen. Richte Single Sign-on bei einem ein, der es kann:
sso-needs-address = Single Sign-on braucht einen Knoten, der eine Webadresse und einen Tresor hat und Datenverwahrer des Vereins ist. Ein Betreiber kann die Adresse unter Dieser Server festlegen.
sso-add = Anwendung hinzufügen
sso-all-applications = Alle Anwendungen
sso-no-such-application = Der Verein hat keine solche Anwendung.
sso-who = Wer sich anmelden darf
sso-every-member = Jedes Mitglied
sso-users = Mitglieder, die sie nutzen
sso-settings = Einstellungen
sso-redirect-urls = Weiterleitungsadresse
sso-redirect-urls-help = Die Anwendung nennt sie Redirect-URI oder Callback-URL. Schreib jede in eine eigene Zeile.
sso-only-some = Nur für einige Mitglieder öffnen
sso-only-some-help = Wer zu einer deiner Angaben passt, darf sich anmelden. Wählst du nichts, darf es jedes Mitglied.
sso-roles-and-groups = Rollen und Gruppen
sso-trainings = Einweisungen
sso-removed-training = Eine entfernte Einweisung
sso-members = Einzelne Mitglieder
sso-add-member = Ein Mitglied hinzufügen
sso-back-channel = Adresse für Back-Channel-Logout
sso-back-channel-help = Optional. Damit wird sofort abgemeldet, wer austritt oder ausgeschlossen wird.
sso-one-back-channel = Gib nur eine Adresse für Back-Channel-Logout an.
sso-logout-urls = Adresse nach dem Abmelden
sso-logout-urls-help = Optional. Die Anwendung nennt sie Post-Logout-Redirect-URI.
sso-no-back-channel = Sie hat keine Adresse für Back-Channel-Logout. Wer austritt, kann sich nicht neu anmelden, bleibt dort aber angemeldet, bis die Anwendung die Sitzung beendet.
sso-back-channel-blocked = Dieser Knoten darf die Adresse für Back-Channel-Logout nicht aufrufen, also wird niemand abgemeldet. Nötig ist eine öffentliche Adresse mit https://. Ein Betreiber kann mit den Einstellungen webhooks.private und webhooks.send eine andere erlauben.
sso-needs-mail = Dieser Knoten sendet keine E-Mails. Mitglieder können ihre Adressen also nicht bestätigen, und die Anwendung bekommt keine.
sso-self-signed = Diese Seiten haben ein selbst signiertes Zertifikat, das die meisten Anwendungen ablehnen. Ein Betreiber kann unter Dieser Server ein vertrauenswürdiges holen.
sso-connection = Was die Anwendung braucht
sso-copy-these = Kopiere diese Werte in die OpenID-Connect-Einstellungen von { $name }. Gefragt wird entweder nach der Discovery-Adresse oder nach dem Issuer.
sso-client-id = Client-ID
sso-client-secret = Client-Geheimnis
sso-your-secret = Das Geheimnis der Anwendung
sso-secret-shown-once = Kopiere es jetzt, denn es wird nur einmal angezeigt.
sso-discovery = Discovery-Adresse
sso-issuer = Aussteller (Issuer)
sso-scopes = Bereiche (Scopes)
sso-new-secret = Geheimnis ersetzen
sso-new-secret-warning = Das alte Geheimnis funktioniert sofort nicht mehr. Niemand kann sich anmelden, bis die Anwendung das neue hat.
sso-remove-warning = Niemand kann sich mehr bei ihr anmelden, und alle werden abgemeldet, wenn sie das unterstützt. Ihre Konten dort bleiben bestehen.
sso-removed = Die Anwendung ist entfernt.
sso-replace-keys = Signaturschlüssel ersetzen
sso-replace-keys-warning = Die Schlüssel wechseln alle 90 Tage von selbst. Ersetze sie jetzt nur, wenn jemand den Tresor eines Servers kopiert haben könnte. Anmeldungen können fehlschlagen, bis jede Anwendung die neuen Schlüssel geholt hat, was bis zu einer Stunde dauert.
sso-keys-replaced = Die Signaturschlüssel sind ersetzt.
recorded-sso-logout-failed = Mitglieder konnten nicht bei { $name } abgemeldet werden; es wird erneut versucht: { $why }.

## For members

sso-not-here = Dieser Verein hat unter dieser Adresse kein Single Sign-on.
sso-unknown-application = Der Verein kennt die Anwendung nicht, die dich hierher geschickt hat. Bitte den Vorstand, ihre Client-ID zu prüfen.
sso-unknown-redirect = Die Anwendung will dich an eine Adresse schicken, die der Verein nicht für sie eingetragen hat. Ist es die richtige, kann der Vorstand sie als Weiterleitungsadresse hinzufügen: { $url }
sso-request-too-old = Diese Anmeldung ist abgelaufen. Geh zurück zur Anwendung und beginne dort noch einmal.
sso-too-many = Du hast dich sehr oft bei dieser Anwendung angemeldet. Versuch es in zehn Minuten wieder.
sso-sign-in-to-continue = Melde dich an, um zu { $name } zu gelangen.
sso-sign-in-again = { $name } verlangt, dass du dich noch einmal anmeldest.
sso-key-file-is-not-yours = Das ist keine Schlüsseldatei von dir mit vollen Rechten.
sso-sign-in-to = Bei { $name } anmelden
sso-learns = { $name } unter { $host } erfährt dies über dich, jetzt und wenn es sich ändert:
sso-your-id = Benutzername
sso-your-name = Name
sso-your-email = E-Mail-Adresse
sso-your-groups = Gruppen
sso-allow = Erlauben
sso-continue-without-email = Ohne E-Mail-Adresse fortfahren
sso-continue-to = Weiter zu { $name }
sso-back-to = Zurück zu { $name }
sso-can-withdraw = Du kannst das jederzeit unter Konto widerrufen.
sso-not-you = Nicht { $name }?
sso-applications = Anwendungen
sso-has-learnt = Erlaubt am { $time }. Sie erfährt: { $what }.
sso-scope-openid = Benutzername
sso-scope-profile = Name
sso-scope-email = E-Mail-Adresse
sso-scope-groups = Rollen, Gruppen und Einweisungen
sso-withdraw = Widerrufen
sso-withdraw-question = Deine Einwilligung für { $name } widerrufen?
sso-withdraw-warning = Sie erfährt nichts mehr über dich und meldet dich ab, wenn sie es kann. Dein Konto dort bleibt bestehen, mit dem, was sie schon weiß.
sso-logged-out = Du bist von der Anwendung abgemeldet
sso-logged-out-of = Du bist von { $name } abgemeldet
sso-still-signed-in = Dieses Gerät ist bei { $site } noch als { $name } angemeldet, also kommt wieder hinein, wer es benutzt. Ist es nicht dein eigenes, melde dich auch hier ab.
sso-no-email = Der Verein hat keine E-Mail-Adresse von dir, also bekommt die Anwendung keine. Du kannst unter Verein eine eintragen.
sso-email-unconfirmed = Anwendungen bekommen deine E-Mail-Adresse erst, wenn du bestätigt hast, dass { $address } dir gehört.
sso-email-cannot-be-confirmed = Die Anwendung bekommt deine E-Mail-Adresse nicht, weil der Verein dir keinen Link zum Bestätigen senden kann.
sso-send-confirmation = Link zum Bestätigen senden
sso-confirm-subject = Bestätige deine E-Mail-Adresse für { $site }
sso-confirm-text = Öffne diesen Link, um deine E-Mail-Adresse für die Anwendungen des Vereins zu bestätigen. Er gilt 30 Minuten, in einem Browser, in dem du angemeldet bist.
sso-confirm-sent = Wir haben einen Link an { $address } gesendet. Öffne ihn in diesem Browser.
sso-confirm-link-wrong = Dieser Link ist abgelaufen oder gilt für ein anderes Mitglied oder eine andere Adresse. Fordere einen neuen an.
sso-confirm-title = Bestätige deine E-Mail-Adresse
sso-confirm-question = Die Anwendungen, denen du es erlaubt hast, erfahren, dass { $address } dir gehört.
sso-confirm = Bestätigen
sso-confirmed = Deine E-Mail-Adresse ist bestätigt.
sso-email-shared = Ein anderes Mitglied des Vereins hat dieselbe E-Mail-Adresse, und Anwendungen könnten euch nicht unterscheiden. Nimm eine eigene Adresse, oder sag dem Vorstand Bescheid, wenn diese nur dir gehört.

## Actions

action-sso-app = Anwendung speichern
    .done = Die Anwendung ist gespeichert.
action-sso-withdraw = Einwilligung widerrufen
    .done = Deine Einwilligung ist widerrufen.

## Form labels

field-SsoSettings-name = Name
    .help = Wie die Mitglieder sie nennen, etwa Wiki.
field-SsoSettings-excludes_arrears = Mitglieder aussperren, die wegen unbezahlter Beiträge gesperrt sind
    .help = Sie werden abgemeldet, wenn sich die Türen für sie schließen, und kommen wieder hinein, sobald sie bezahlt haben.
field-SsoSettings-gets_unconfirmed_email = Auch E-Mail-Adressen weitergeben, die nicht bestätigt sind
    .help = Nur wenn die Anwendung Konten nie über ihre Adresse findet. Sonst könnte ein Mitglied das Konto eines anderen übernehmen.

## A member's copy of their data

data-section-sso-consent = Anwendungen, bei denen du dich anmeldest

## Error messages

refusal-sso-app = Der Verein hat keine solche Anwendung.
refusal-sso-address = Deine E-Mail-Adresse hat sich geändert, seit der Link gesendet wurde. Fordere einen neuen an.
refusal-sso-admin-role = Diese Anwendung ist für deine Verwaltungsrolle, die dieses Gerät nicht nutzen kann. Melde dich mit einem Passkey oder einem Passwort an.
refusal-sso-arrears = Deine Beiträge sind unbezahlt. Sobald du sie bezahlt hast, kannst du dich wieder anmelden.
refusal-sso-back-channel = Gib die Adresse für Back-Channel-Logout vollständig an, beginnend mit https://.
refusal-sso-chosen-count = Wähle höchstens je 100 Gruppen, Einweisungen und Mitglieder. Nimm für mehr eine Gruppe.
refusal-sso-consent = Für diese Anwendung gibt es keine Einwilligung.
refusal-sso-count = Ein Verein kann höchstens 20 Anwendungen haben.
refusal-sso-device = Dieses Gerät ist abgemeldet oder eingefroren und kann sich daher nicht bei Anwendungen anmelden.
refusal-sso-member = Nur aktuelle Mitglieder des Vereins können sich bei dieser Anwendung anmelden.
refusal-sso-not-chosen = Der Verein hat diese Anwendung nicht für dich geöffnet. Frag den Vorstand.
refusal-sso-refresh-token = Dieses Refresh-Token wurde schon benutzt.
refusal-sso-scopes = Nenne openid, profile, email und groups jeweils höchstens einmal.
refusal-sso-sessions = Nenne höchstens zehn Sitzungen.
refusal-sso-staff-device = Das Team hat dieses Gerät angemeldet, was für Anwendungen nicht reicht. Melde dich ab und mit einem E-Mail-Link, einem Passkey oder einem Passwort wieder an.
refusal-sso-url = Gib jede Adresse vollständig an, beginnend mit https:// und ohne * oder #.
refusal-sso-url-count = Gib eine bis zehn Weiterleitungsadressen an, und bis zu zehn für die Zeit nach dem Abmelden.
