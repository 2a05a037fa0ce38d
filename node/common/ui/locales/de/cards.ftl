## The treasurer's page

cards = Kartenzahlung
cards-purpose = Mitglieder zahlen Beiträge, laden Guthaben auf und spenden mit Karte, über Stripe.
cards-intro = Mit einem Stripe-Konto können Mitglieder mit Karte ihre Beiträge zahlen, Guthaben aufladen und spenden. Sie können eine Karte speichern, damit ihre Beiträge automatisch bezahlt werden. Kartennummern gehen nur an Stripe. Zahlungen und Gebühren erscheinen von selbst in eurer Buchhaltung.
cards-step-account = Eröffne bei stripe.com ein Konto für euren Verein, mit einem Bankkonto in { $currency }. Nutze es nur für diesen Verein.
cards-step-key = Öffne im Dashboard von Stripe „Entwickler“ und dann „API-Schlüssel“. Erstelle einen Geheimschlüssel und füge ihn hier ein.
cards-key = Geheimschlüssel
cards-key-hint = Er beginnt mit sk_live_ oder rk_live_. Er liegt im Tresor dieses Servers und wird nie wieder angezeigt.
cards-guests = Gäste können an den Automaten des Vereins mit Karte zahlen
cards-guests-short = Gäste an Automaten
cards-switch-on = Kartenzahlung einschalten
cards-switched-on = Die Kartenzahlung ist eingeschaltet. Mitglieder finden sie auf der Seite mit ihren Beiträgen.
cards-switch-off = Ausschalten
cards-switch-off-warning = Niemand kann mit Karte zahlen, und gespeicherte Karten werden erst wieder belastet, wenn du sie einschaltest. Erstattungen, Anfechtungen und Auszahlungen kommen weiterhin in die Buchhaltung.
cards-disconnect = Stripe trennen
cards-disconnect-warning = Von Stripe wird nichts mehr gelesen, und dieser Server löscht den Schlüssel. Warte vorher die letzte Auszahlung von Stripe ab, und lösche den Schlüssel danach im Dashboard von Stripe.
cards-disconnected = Stripe ist getrennt.
cards-replace-key = Schlüssel ersetzen
cards-replace-key-note = Für ein anderes Stripe-Konto schalte die Kartenzahlung zuerst aus. Die Mitglieder müssen ihre Karten dann neu speichern.
cards-other-account = Dieser Schlüssel gehört zu einem anderen Stripe-Konto. Um das Konto zu wechseln, schalte die Kartenzahlung zuerst aus.
cards-key-replaced = Der neue Schlüssel funktioniert und ist gespeichert.
cards-on = Ein
cards-off = Aus
cards-failing = Gestört
cards-failure-locks-nobody = DCTRL versucht es weiter, und so lange wird niemand gesperrt.
cards-test-mode = Das ist der Schlüssel einer Sandbox. Erfundene Karten können zahlen, und ihre Zahlungen werden wie echte gebucht.
cards-account = Stripe-Konto
cards-server = Server mit dem Schlüssel
cards-since = In der Buchhaltung seit
cards-saved-count = Gespeicherte Karten
cards-read-from-stripe = Folgt von selbst deinem Konto bei Stripe.
cards-top-ups-need-balances = Mitglieder können mit Karte aufladen, sobald ein Admin Guthaben eingeschaltet hat.
cards-in-books = Erstatte Zahlungen und beantworte Anfechtungen im Dashboard von Stripe. Die Buchhaltung folgt von selbst, im Konto „Stripe“.
cards-payment-is-disputed = Eine Kartenzahlung wurde angefochten, und Stripe hat das Geld zurückgebucht. Um es zu behalten, antworte im Dashboard von Stripe vor der dort genannten Frist.
cards-open-books = Buchhaltung öffnen
cards-failures = Gescheiterte Abbuchungen
cards-no-failures = Bei keiner offenen Rechnung ist eine Abbuchung gescheitert.
cards-invoice = Rechnung
cards-reason = Grund
cards-next-attempt = Nächster Versuch
cards-no-attempt = Keiner
cards-saved-on = Gespeichert am { $time }
cards-webhook = Webhook (freiwillig)
cards-webhook-explained = Zahlungen erscheinen nach Sekunden, Erstattungen und Anfechtungen nach höchstens zehn Minuten. Hat dieser Server eine öffentliche Adresse, erscheinen mit einem Webhook auch sie nach Sekunden.
cards-webhook-set-up = Webhook einrichten
cards-webhook-is-set = Geheimnis des Webhooks ändern
cards-webhook-address = Lege im Dashboard von Stripe einen Webhook mit dieser Adresse an:
cards-webhook-events = Wähle diese Ereignisse:
cards-webhook-secret = Signaturgeheimnis
cards-webhook-secret-hint = Stripe zeigt es neben dem Webhook. Es beginnt mit whsec_.
cards-webhook-secret-unknown = Das ist kein Signaturgeheimnis. Es beginnt mit whsec_.
cards-webhook-saved = Das Geheimnis des Webhooks ist gespeichert.
cards-connect-at = Dieser Server kann den Schlüssel des Vereins nicht verwahren. Verbinde Stripe unter
cards-vault-sealed = Dieser Server kann den Schlüssel erst speichern, wenn sein Betreiber den Tresor geöffnet hat.
cards-no-vault = Kartenzahlung braucht einen Server, der einen Tresor hat und die Daten des Vereins verwahrt.
cards-operator-connects = Das Stripe-Konto verbindet und aktiviert jemand, der den Verein leitet, denn davon hängt ab, wohin das Geld geht.
cards-node-lost = Der Server mit dem Stripe-Schlüssel ist weg. Niemand kann mit Karte zahlen und niemand wird gesperrt, bis du wieder einen Schlüssel eingibst oder die Kartenzahlung ausschaltest.
cards-need-key = Die Kartenzahlung braucht ihren Schlüssel wieder
cards-key-publishable = Das ist der öffentliche Schlüssel. DCTRL braucht den Geheimschlüssel, der mit sk_live_ beginnt.
cards-key-unknown = Das ist kein vollständiger Geheimschlüssel von Stripe. Er beginnt mit sk_live_ oder rk_live_. Stripe zeigt einen Schlüssel nur einmal ganz, also musst du vielleicht einen neuen erstellen.
cards-key-for-tests = Das ist der Schlüssel einer Sandbox. Damit könnte jeder seine Beiträge mit einer erfundenen Karte zahlen. Verlasse die Sandbox im Dashboard von Stripe und kopiere den Live-Schlüssel.
cards-other-currency = Dieses Stripe-Konto führt sein Geld in { $theirs }, aber der Verein rechnet in { $ours }. Ändere die Standardwährung des Kontos im Dashboard von Stripe.
cards-account-not-ready = Stripe lässt dieses Konto noch keine Zahlungen annehmen. Schließe seine Aktivierung im Dashboard von Stripe ab.
cards-references = Kennungen bei Stripe
book-account-stripe = Stripe

## Paying

cards-pay = { $amount } mit Karte zahlen
cards-pay-at = Mit Karte kannst du zahlen unter
cards-not-now = Mit Karte zu zahlen ist gerade nicht möglich.
cards-continue = Weiter zu Stripe
cards-top-up = Mit Karte aufladen
cards-donate = Mit Karte spenden
cards-support-club = Den Verein unterstützen
cards-save-too = Karte speichern und meine nächsten Rechnungen automatisch zahlen
cards-save-instead = Diese Karte statt der gespeicherten für meine nächsten Rechnungen nutzen
cards-automatic = Automatische Zahlung
cards-save = Karte speichern
cards-save-explained = Wenn du eine Karte speicherst, wird jede Rechnung am Fälligkeitstag von ihr abgebucht. Schon fällige Rechnungen werden sofort abgebucht.
cards-replace = Andere Karte nutzen
cards-charged-when-due = Jede Rechnung wird am Fälligkeitstag von dieser Karte abgebucht.
cards-not-charged-while-off = Der Verein nimmt gerade keine Karten an, deshalb wird diese Karte nicht belastet.
cards-remove-warning = Die Karte wird nicht mehr belastet. Offene und künftige Rechnungen müssen dann anders bezahlt werden.
cards-consent = { $club } darf deine Beitragsrechnungen bei Fälligkeit in der jeweiligen Höhe von dieser Karte abbuchen. Du kannst die Karte jederzeit auf der Seite mit deinen Beiträgen entfernen.
cards-not-charged-again = Für eine Rechnung, die wieder offen ist, wird deine gespeicherte Karte nicht belastet. Bitte bezahle sie selbst.
cards-will-charge = Du musst nichts tun. Deine gespeicherte Karte wird am { $day } belastet.
cards-charging-now = Du musst nichts tun. Deine gespeicherte Karte wird gleich belastet.
cards-charge-failed = Wir konnten { $amount } für { $period } nicht von deiner gespeicherten Karte abbuchen. { $reason }.
cards-reason-declined = Die Bank hat die Zahlung abgelehnt
cards-reason-authentication = Die Bank verlangt eine Bestätigung der Zahlung
cards-reason-refused = Die Zahlung ist mit dieser Karte nicht möglich
cards-will-retry = Bitte zahle jetzt, mit dieser oder einer anderen Karte. Sonst versuchen wir es am { $day } noch einmal.
cards-will-not-retry = Wir versuchen es nicht noch einmal. Bitte zahle diese Rechnung selbst.
cards-email-link = Mit Karte kannst du auf deiner Seite zahlen, über den Link unten.
cards-email-settled = Eine Abbuchung von deiner gespeicherten Karte war gescheitert. Deine Seite zeigt, ob noch etwas offen ist.
cards-back-paid = Danke. Deine Kartenzahlung ist gebucht.
cards-back-donated = Danke für deine Spende.
cards-back-saved = Deine Karte ist gespeichert.
cards-back-pending = Danke. Die Bestätigung von Stripe ist noch nicht bei uns und erscheint hier von selbst. Du musst es nicht wiederholen.
cards-paid-in = Mit Karte eingezahlt
cards-paid-back = Kartenzahlung zurückgenommen

## Guests

cards-guest-pay = Zahle mit Karte, dann gibt der Automat es aus.
cards-guest-waiting = Wir warten darauf, dass Stripe deine Zahlung bestätigt. Diese Seite aktualisiert sich von selbst. Kommt nichts heraus, bekommst du dein Geld zurück.
cards-guest-paid = { $amount } wurde mit Karte bezahlt. Guten Appetit!
cards-guest-refunded = { $amount } geht zurück auf deine Karte. Deine Bank kann bis zu zehn Tage brauchen, um es anzuzeigen.
cards-guest-late = Deine Kartenzahlung kam für diesen Kauf zu spät und geht zurück auf deine Karte. Deine Bank kann bis zu zehn Tage brauchen, um es anzuzeigen.
cards-guest-extra = Eine Kartenzahlung, die für diesen Kauf nicht nötig war, geht zurück auf die Karte.
cards-members-buy = Mitglieder: anmelden und vom Guthaben zahlen
cards-sale = Verkauf an einen Gast

## What can go wrong

cards-payment-on-its-way = Eine Kartenzahlung dieser Beiträge ist unterwegs. Sieh in ein paar Minuten noch einmal nach.
cards-nothing-open = Deine Beiträge sind schon bezahlt.
cards-amount-refused = Stripe nimmt diesen Betrag nicht an. Es meldet: { $why }
cards-amount-range = Gib einen Betrag über null ein, bis höchstens { $most }.
recorded-cards-request-refused = Stripe hat eine Anfrage abgelehnt: { $why }
recorded-cards-key-refused = Der Schlüssel des Vereins für Stripe funktioniert nicht: { $why }
recorded-cards-key-missing = Dieser Server hat den Schlüssel nicht.
recorded-cards-unreachable = Stripe ist nicht erreichbar ({ $why }).
recorded-cards-alert = Die Kartenzahlungen von { $club } stocken. { $why }
cards-not-here = Dieser Server wickelt die Kartenzahlungen des Vereins nicht ab.
cards-are-off = Dieser Verein nimmt gerade keine Karten an.
cards-not-for-this = Dafür kannst du keine Karte nutzen.
cards-not-for-this-purchase = Dieser Kauf kann nicht mehr mit Karte bezahlt werden.
cards-too-many = In der letzten Stunde gab es zu viele Versuche.

## Stripe's exports

cards-export-fetched = DCTRL liest das selbst von Stripe.

## Recorded

recorded-cards-not-charged-yet = Die Karte wurde noch nicht belastet.
recorded-cards-could-not-charge = Die Karte konnte nicht belastet werden.
recorded-cards-not-booked-yet = Eine Kartenzahlung ist vielleicht noch nicht gebucht.
recorded-cards-paid = Mit Karte bezahlt.

## Actions and emails

action-card-set = Kartenzahlung ändern
    .done = Die Einstellungen für die Kartenzahlung sind gespeichert.
action-card-remove = Karte entfernen
    .done = Die Karte ist entfernt und wird nicht mehr belastet.
email-kind-card =
    .subject = deine Karte konnte nicht belastet werden
field-CardSet-takes_guests = Gäste können an den Automaten des Vereins mit Karte zahlen
    .help = Kommt nichts heraus, bekommt der Gast sein Geld zurück. Stripe behält seine Gebühr.

## Error messages

refusal-books-fetched = Diese Zeile wurde von Stripe gelesen und bleibt deshalb. Du kannst sie weiterhin zuordnen.
refusal-books-reversed = Diese Zahlung wurde erstattet oder angefochten, und das ist schon gebucht. Um sie anders zu buchen, ändere zuerst die Zeile, die sie zurückgenommen hat.
refusal-books-sale = Diese Zeile gehört zu einem Verkauf am Automaten und folgt diesem Verkauf.
refusal-card-account = Der Verein nutzt jetzt ein anderes Stripe-Konto.
refusal-card-booked = Diese Transaktion ist schon gebucht.
refusal-card-charge = Für diese Rechnung wird keine Abbuchung von dieser Karte erwartet.
refusal-card-custodian = Nur ein Knoten, der die Daten des Vereins verwahrt, kann seine Kartenzahlungen abwickeln.
refusal-card-failure = Gib an, warum die Abbuchung gescheitert ist.
refusal-card-known = Diese Karte ist schon bekannt, oder sie gehört niemandem im Verein.
refusal-card-missing = Eine solche Karte ist nicht gespeichert.
refusal-card-node = Dieser Knoten wickelt die Kartenzahlungen dieses Vereins nicht ab.
refusal-card-removed = Zu viele Karten dieses Mitglieds warten darauf, entfernt zu werden.
refusal-card-time = Diese Karte wurde mehr als einen Tag in der Zukunft eingegeben.
refusal-reference-format = Die Kennung eines Zahlungsdienstes besteht aus 1 bis 255 Buchstaben, Ziffern und Unterstrichen.

data-section-saved-card = Gespeicherte Karte
data-field-billing-key = Kennung beim Abrechnungsdienst
data-field-card = Karte
data-field-checkout = Bezahlvorgang
data-field-customer = Kundennummer
data-field-failure = Grund des Fehlschlags
data-field-failures = Fehlgeschlagene Abbuchungen
data-field-fee = Gebühr
data-field-has-late-card-payment = Kartenzahlung kam zu spät
data-field-is-due = Abbuchung fällig
data-field-is-stopped = Keine weiteren Versuche
data-field-party = Gegenseite
data-field-payment = Zahlung
data-field-purpose = Zweck
data-field-references = Kennungen beim Zahlungsdienst
data-field-retry-on = Nächster Versuch am
data-value-authentication = Bestätigung verlangt
data-value-chargedbefore = Schon einmal abgebucht
