# The German text. It is model-translated from en.ftl, and no native speaker has reviewed it.

## The language's own name, and its formats. A date can use $day, $dd, $month, $mm and $year.

language-name = Deutsch
date-day = { $dd }.{ $mm }.{ $year }
date-month = { $month } { $year }
date-time = { $day }, { $time }
date-relative = { $days }, { $time } UTC
date-today = heute
date-tomorrow = morgen
date-yesterday = gestern
date-in-days = in { $count } Tagen
date-days-ago = vor { $count } Tagen
month-1 = Jan.
month-2 = Feb.
month-3 = März
month-4 = Apr.
month-5 = Mai
month-6 = Juni
month-7 = Juli
month-8 = Aug.
month-9 = Sept.
month-10 = Okt.
month-11 = Nov.
month-12 = Dez.
number-decimal-mark = ,
number-thousands-mark = { "." }
number-with-symbol = { $number }{ "\u00A0" }{ $symbol }
number-with-code = { $number }{ "\u00A0" }{ $code }
number-sats = { $number }{ "\u00A0" }Sats

## Actions: the title of each, and what is said afterwards. The variables are the action's fields.

action-done = Erledigt.
action-pending-offer = Dafür ist die Zustimmung des Mitglieds nötig. Es wurde gefragt. Sobald es annimmt, gilt die Änderung.
action-pending-decision = Dafür ist ein Beschluss nötig. Die anderen Betreiber wurden gefragt. Sobald sie zustimmen, gilt die Änderung.
action-addon-remove = Add-on entfernen
    .done = Das Add-on { $id } wurde entfernt.
action-addon-set = Add-on einrichten
    .done = Das Add-on { $id } ist gespeichert.
action-asset-lend = Inventar verleihen
    .done = Es ist eingetragen, wer { $asset_id } hat.
action-asset-move = Inventar verlegen
    .done = Es ist eingetragen, wo { $asset_id } ist.
action-asset-reserve = Inventar reservieren
    .done = Die Reservierungen für { $asset_id } sind aktualisiert.
action-asset-set = Inventar speichern
    .done = { $name } ist gespeichert.
action-budget-move = Geld in ein Budget einzahlen oder daraus entnehmen
    .done = { $sats } wurden zwischen deinem Guthaben und dem Budget von { $site_id } umgebucht.
action-cash-count = Bargeld zählen
    .done = Das Bargeld in { $machine_id } ist erfasst.
action-chains-close = Nebenkette schließen
    .done = Die Nebenkette { $name } ist geschlossen.
action-chains-create = Nebenkette anlegen
    .done = Die Nebenkette { $name } ist angelegt.
action-claim-redeem = Erstattungscode einlösen
    .done = Das Geld ist jetzt deinem Guthaben gutgeschrieben.
action-club-set = Einstellungen des Vereins speichern
    .done = Die Einstellungen von { $club_site_id } sind gespeichert.
action-contract-decline = Vertrag ablehnen
    .done = Der Vertrag ist abgelehnt.
action-contract-notice = Vertrag kündigen
    .done = Der Vertrag ist gekündigt.
action-contract-propose = Vertrag vorschlagen
    .done = Du hast den Vertrag „{ $terms_title }“ vorgeschlagen.
action-contract-sign = Vertrag unterschreiben
    .done = Du hast den Vertrag unterschrieben.
action-debt-settle = Schulden begleichen
    .done = Du hast { $sats } deiner Schulden beglichen.
action-decision-approve = Zustimmen
    .done = Du hast dem Vorschlag zugestimmt.
action-decision-propose = Vorschlagen
    .done = Der Vorschlag ist eingereicht. Er gilt, sobald mehr als die Hälfte der Betreiber zustimmt, dich mitgezählt.
action-decision-withdraw = Zurückziehen
    .done = Zurückgezogen.
action-door-open = Tür öffnen
    .done = Die Tür öffnet sich.
action-door-set = Tür ändern
    .done = Die Tür { $name } ist gespeichert.
action-door-hours = Öffnungszeiten einer Tür ändern
    .done = Die Öffnungszeiten sind gespeichert.
action-door-unlock = Tür für alle öffnen
    .done = Der Auftrag ist auf dem Weg zur Tür.
action-dues-decide = Rechnung erlassen oder Frist verlängern
    .done =
        { $waive ->
            [true] Die Rechnung ist erlassen.
           *[false] Die Zahlungsfrist der Rechnung ist verlängert.
        }
action-dues-dispute = Einer Rechnung widersprechen
    .done = Du hast der Rechnung widersprochen. Sie ruht, bis der Verein entschieden hat.
action-dues-pay = Beitrag zahlen
    .done =
        { $back ->
            [true] { $sats } wurden auf dein Guthaben zurückgebucht.
           *[false] Du hast { $sats } für deinen Beitrag gezahlt.
        }
action-dues-statement = Zahlungen als vollständig markieren
    .done = Alle Zahlungen bis { $until } gelten als gebucht.
action-dues-transfer = Zahlung erfassen
    .done =
        { $returned ->
            [true] Die Rückbuchung einer Zahlung von { $member_id } ist erfasst.
           *[false] Die Zahlung von { $member_id } ist erfasst.
        }
action-federation-pause = Pausieren
    .done = Pausiert. Mehr als die Hälfte der Betreiber kann die Pause beenden.
action-file-put = Datei hochladen
    .done = Die Datei { $name } ist gespeichert.
action-file-remove = Datei entfernen
    .done = Die Datei { $name } wurde entfernt.
action-fob-add = Transponder ausgeben
    .done = Der Transponder ist an { $member_id } ausgegeben.
action-account-terms = Limits für Guthaben festlegen
    .done = Die Limits für Guthaben sind gespeichert.
action-account-deposit = Ein- oder auszahlen
    .done = Die Zahlung ist gebucht.
action-account-correct = Guthaben korrigieren
    .done = Die Korrektur ist gebucht.
action-account-open = Anfangsguthaben eintragen
    .done = Das Anfangsguthaben ist gebucht.
action-account-limit = Kreditlimit ändern
    .done = Das Kreditlimit ist gespeichert.
action-account-convert = Mit Bitcoin aufladen
    .done = Dein Guthaben ist aufgeladen.
action-account-pay-dues = Beitrag vom Guthaben zahlen
    .done = Der Beitrag ist vom Guthaben bezahlt.
action-account-pay-share = Gezahlten Anteil erfassen
    .done = Der Anteil ist als bezahlt gebucht.
action-sale-take = Ware aus dem Kühlschrank bezahlen
    .done = Der Betrag ist von deinem Guthaben abgebucht.
action-sale-undo = Kauf stornieren
    .done = Der Kauf ist storniert und das Geld wieder gutgeschrieben.
action-barcode-dismiss = Barcode verwerfen
    .done = Der Barcode ist verworfen.
action-product-packaging = Barcodes und Pfand festlegen
    .done = Barcodes und Pfand sind gespeichert.
action-fob-allow = Transponder an einem anderen Standort nutzen
    .done = Der Transponder funktioniert jetzt auch an diesem Standort.
action-fob-rekey = Transponder auf einen neuen Transponder-Schlüssel umstellen
    .done = Die Transponder von { $site_id } sind auf den neuen Schlüssel umgestellt.
action-fob-revoke = Transponder sperren
    .done = Der Transponder ist gesperrt.
action-fob-set = Limits eines Transponders festlegen
    .done = Die Limits des Transponders sind gespeichert.
action-invitation-accept = Einladung annehmen
    .done = Du hast die Einladung angenommen.
action-invitation-cancel = Einladung zurückziehen
    .done = Die Einladung ist zurückgezogen.
action-invitation-make = Einladung erstellen
    .done = Die Einladung ist erstellt.
action-key-add = Schlüssel hinzufügen
    .done = Der Schlüssel wurde hinzugefügt.
action-key-revoke = Schlüssel widerrufen
    .done = Der Schlüssel ist widerrufen.
action-lightning-dismiss = Unbezahlten Verkauf abhaken
    .done = Der Verkauf steht nicht mehr auf der To-do-Liste.
action-lightning-prove = Lightning-Zahlung nachweisen
    .done = Die Zahlung zählt jetzt.
action-lightning-settle = Lightning-Schulden begleichen
    .done = Du hast { $sats } deiner Lightning-Schulden beglichen.
action-lightning-top-up = Per Lightning aufladen
    .done = Eine Lightning-Rechnung über { $sats } ist angefordert.
action-lightning-address = Lightning-Adresse ein- oder ausschalten
    .done = Die Einstellung für deine Lightning-Adresse ist gespeichert.
action-list-leave = Liste verlassen oder entfernen
    .done =
        { $remove ->
            [true] Die Liste wurde entfernt.
           *[false] Du hast die Liste verlassen.
        }
action-list-set = Liste speichern
    .done = Die Liste „{ $name }“ ist gespeichert.
action-machine-reset = Automaten zurücksetzen
    .done = { $machine_id } wurde zurückgesetzt.
action-machine-set = Automaten speichern
    .done = Der Automat { $machine_id } ist gespeichert.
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
action-member-leave = Verbund verlassen
    .done = Du hast den Verbund verlassen.
action-member-set = Mitglied speichern
    .done = Das Mitglied { $member_id } ist gespeichert.
action-member-suspend = Mitgliedschaft aussetzen
    .done =
        { $lift ->
            [true] Die Mitgliedschaft von { $member_id } ist nicht mehr ausgesetzt.
           *[false] Die Mitgliedschaft von { $member_id } ist ausgesetzt.
        }
action-membership-apply = Mitgliedschaft beantragen
    .done = Du hast die Mitgliedschaft bei { $site_id } beantragt.
action-membership-end = Mitgliedschaft beenden
    .done = Die Mitgliedschaft von { $member_id } ist aktualisiert.
action-membership-import = Mitglied aus einem anderen Verbund importieren
    .done = Das Mitglied ist importiert.
action-membership-set = Mitgliedschaft speichern
    .done = Die Mitgliedschaft von { $member_id } ist gespeichert.
action-message-edit = Nachricht ändern
    .done =
        { $remove ->
            [true] Die Nachricht wurde entfernt.
           *[false] Die Nachricht wurde geändert.
        }
action-message-post = Nachricht senden
    .done = Die Nachricht ist gesendet.
action-node-propose = Änderung an den Knoten vorschlagen
    .done = Die Änderung ist vorgeschlagen. Die Knoten müssen ihr zustimmen.
action-node-withdraw = Änderung an den Knoten zurückziehen
    .done = Zurückgezogen.
action-offer-accept = Angebot annehmen
    .done = Du hast das Angebot angenommen.
action-offer-decline = Angebot ablehnen
    .done = Das Angebot gilt nicht mehr.
action-partner-ask = Zahlen eines Partners anfragen
    .done = Die Zahlen von { $partner_id } sind angefragt.
action-partner-end = Vertrag beenden
    .done = Der Vertrag mit { $partner_id } ist beendet.
action-partner-open = Standort für einen Partner öffnen
    .done =
        { $close ->
            [true] { $site_id } ist für die Mitglieder von { $partner_id } geschlossen.
           *[false] { $site_id } ist für die Mitglieder von { $partner_id } geöffnet.
        }
action-partner-pay = Auszahlung vorschlagen
    .done = Die Auszahlung an { $partner_id } ist vorgeschlagen.
action-partner-settle = Jetzt abrechnen
    .done = Die Abrechnung für { $partner_id } ist erstellt.
action-payout-allow = Adresse zulassen
    .done =
        { $remove ->
            [true] Die Adresse steht nicht mehr auf der Liste.
           *[false] Die Adresse steht jetzt auf der Liste.
        }
action-payout-approve = Zustimmen
    .done = Du hast der Auszahlung zugestimmt.
action-payout-bump = Gebühr erhöhen
    .done = Die Gebühr ist erhöht. Die Auszahlung muss neu signiert werden.
action-payout-cancel = Auszahlung abbrechen
    .done = Die Auszahlung ist abgebrochen.
action-payout-lift = Beschleunigen
    .done = Eine zweite Transaktion ist erstellt, die die Gebühr für beide zahlt. Sie muss signiert werden.
action-payout-propose = Auszahlung vorschlagen
    .done = Die Auszahlung ist vorgeschlagen. Die Mitzeichner müssen ihr zustimmen und sie signieren.
action-payout-reject = Ablehnen
    .done = Du hast die Auszahlung abgelehnt.
action-payout-sign = Signaturen einreichen
    .done = Die Signaturen wurden der Auszahlung hinzugefügt.
action-person-erase = Persönliche Daten löschen
    .done = Die persönlichen Daten sind gelöscht.
action-person-set = Persönliche Angaben speichern
    .done = Die Angaben zu { $member_id } sind gespeichert.
action-presence-set = Online-Status zeigen oder verbergen
    .done =
        { $hidden ->
            [true] Andere sehen nicht mehr, wann du online bist.
           *[false] Andere sehen jetzt, wann du online bist.
        }
action-prices-set = Preisliste speichern
    .done =
        { $list_removed ->
            [true] Die Preisliste { $list_id } wurde entfernt.
           *[false] Die Preisliste { $list_id } ist gespeichert.
        }
action-product-set = Produkt speichern
    .done = Das Produkt { $product_name } ist gespeichert.
action-program-switch = Preisskript umschalten
    .done = Das Skript { $id } ist umgeschaltet.
action-promise-edit = Aufgabe ändern
    .done = Die Aufgabe wurde geändert.
action-promise-make = Aufgabe hinzufügen
    .done = Die Aufgabe „{ $fields_title }“ wurde hinzugefügt.
action-promise-step = Aufgabe aktualisieren
    .done = Die Aufgabe ist aktualisiert.
action-refund-request = Erstattung in Bitcoin anfordern
    .done = { $sats } sind für die Erstattung zurückgelegt. Die Mitzeichner zahlen sie aus.
action-refund-withdraw = Erstattung zurückziehen
    .done = Die Erstattung ist zurückgezogen.
action-release-publish = Release veröffentlichen
    .done = Version { $version } von { $addon_id } ist veröffentlicht.
action-release-undo = Release zurücknehmen
    .done = Release { $number } von { $addon_id } ist zurückgenommen.
action-route-set = Auffülltour speichern
    .done = Die Tour { $id } ist gespeichert.
action-site-grant = Rollen ändern
    .done = Die Rollen von { $member_id } sind gespeichert.
action-site-leave = Standort verlassen
    .done = Du hast { $site_id } verlassen.
action-site-remove = Standort entfernen
    .done = Der Standort { $site_id } wurde entfernt.
action-site-set = Standort speichern
    .done = Der Standort { $site_name } ist gespeichert.
action-slot-restock = Fach auffüllen
    .done = Der Bestand in Fach { $slot } von { $machine_id } ist aktualisiert.
action-slot-set = Fach mit einem Produkt belegen
    .done = In Fach { $slot } von { $machine_id } gibt es jetzt { $product_id }.
action-slot-visit = Fach zählen und auffüllen
    .done = Der Bestand in Fach { $slot } von { $machine_id } ist aktualisiert.
action-stock-receive = Ware annehmen
    .done = Die Ware ist jetzt in Fach { $slot } von { $machine_id }.
action-stock-send = Ware an einen anderen Standort senden
    .done = Die Ware ist unterwegs zum Standort { $to_site_id }.
action-tab-cash = Bargeld erfassen
    .done =
        { $paid_out ->
            [true] Die Auszahlung von { $sats } an { $member_id } ist erfasst.
           *[false] Die Einzahlung von { $sats } durch { $member_id } ist erfasst.
        }
action-tab-limit = Kreditlimit festlegen
    .done = Das Kreditlimit von { $member_id } beträgt jetzt { $credit_limit_sats }.
action-tab-request-cash = Um Bargeld bitten
    .done = Du hast { $from_member_id } um { $sats } in bar gebeten.
action-tab-top-up = Aufladen
    .done = Deine Adresse zum Aufladen ist bereit.
action-tab-transfer = Geld an ein Mitglied senden
    .done = Du hast { $sats } an { $to_member_id } gesendet.
action-token-revoke = Token oder Sitzung widerrufen
    .done = Dieser Zugang lässt sich nicht mehr nutzen.
action-vend-cancel = Kauf abbrechen
    .done = Der Kauf ist abgebrochen.
action-vend-quote = Kaufen
    .done = Die Bestellung ist aufgegeben.
action-vend-resolve = Angeben, ob ein Produkt herauskam
    .done = Der Verkauf ist geklärt.
action-visit-begin = Gast bei einem Partner werden
    .done = Du bist Gast bei { $partner_id }.
action-visit-end = Besuch beenden
    .done = Dein Besuch bei { $partner_id } ist beendet.
action-webhook-set = Webhook hinzufügen
    .done = Der Webhook { $id } ist gespeichert.
action-webhook-switch = Webhook pausieren oder fortsetzen
    .done = Der Webhook { $id } ist aktualisiert.

## Values that are chosen from a list

choice-member = Mitglied
choice-guest = Gast
choice-restocker = Auffüller
choice-staff = Team
choice-treasurer = Kassenwart
choice-operator = Betreiber
choice-copayer = Mitzeichner
choice-auditor = Prüfer
choice-members = Mitglieder
choice-everybody = Alle
choice-sales = Verkäufe
choice-payouts = Auszahlungen
choice-signins = Anmeldungen
choice-mon = Montag
choice-tue = Dienstag
choice-wed = Mittwoch
choice-thu = Donnerstag
choice-fri = Freitag
choice-sat = Samstag
choice-sun = Sonntag

## The status of a membership

status-applied = Beantragt
status-pending-payment = Erste Zahlung offen
status-active = Aktiv
status-grace = Verspätet
status-overdue = Überfällig
status-locked = Gesperrt
status-suspended = Ausgesetzt
status-banned = Ausgeschlossen
status-left = Ausgetreten
status-unspecified = Keine Beitragsart

## The state of a payout

payout-state-proposed = Zustimmung fehlt
payout-state-approved = Signaturen fehlen
payout-state-signing = Signaturen fehlen
payout-state-ready = Signiert
payout-state-broadcast = Gesendet
payout-state-confirmed = Bestätigt
payout-state-rejected = Abgelehnt
payout-state-expired = Abgelaufen
payout-state-cancelled = Abgebrochen
payout-state-invalidated = Ungültig

## Kinds of email

mail-kind-invoice = Rechnung
mail-kind-reminder = Erinnerung
mail-kind-warning = Warnung vor der Sperre
mail-kind-locked = Mitteilung der Sperre
mail-kind-receipt = Beleg
mail-kind-reopened = Zurückgebuchte Zahlung

## What a column of an imported file holds

column-id = Mitglieds-ID
column-number = Mitgliedsnummer
column-name = Name
column-first-name = Vorname
column-middle-name = Zweiter Vorname
column-last-name = Nachname
column-mail = E-Mail-Adresse
column-phone = Telefon
column-address = Anschrift
column-street = Straße
column-house-number = Hausnummer
column-postcode = Postleitzahl
column-town = Ort
column-region = Region
column-country = Land
column-iban = IBAN
column-fob = Transpondernummer
column-notes = Notizen
column-plan = Beitragsart
column-payer = Bezahlt von
column-groups = Gruppen
column-reduction-percent = Ermäßigung in Prozent
column-born-on = Geburtsdatum
column-joined-on = Mitglied seit
column-left-on = Ausgetreten am
column-standing = Status
column-ended = Gekündigt, archiviert oder verstorben
column-mandate-id = Mandatsreferenz
column-mandate-signed-on = Mandat unterschrieben am
column-account-holder = Kontoinhaber
column-booked-on = Buchungstag
column-amount = Betrag
column-credit = Zahlungseingang
column-debit = Zahlungsausgang
column-currency = Währung
column-text = Verwendungszweck
column-payee = Empfänger
column-balance = Saldo
column-kind = Umsatzart
column-status = Status
column-direction = Soll oder Haben
column-part = Einzelbetrag einer Sammelbuchung
column-fee = Gebühr
column-net = Betrag nach Gebühr
column-impact = Auswirkung auf das Guthaben
column-refunded = Erstattet oder angefochten
column-captured = Eingezogen
column-transaction = Transaktionsnummer
column-return-reason = Rückgabegrund
column-return-fee = Gebühr der Rücklastschrift
column-original = Ursprungsbetrag der Rücklastschrift
column-own-account = Konto des Vereins

## Reports, and their columns

report-income = Einnahmen
report-members = Mitglieder
report-balances = Guthaben
report-aging = Offene Beiträge nach Alter
report-groups = Gruppen
report-stock = Bestand
report-cash = Bargeld in Automaten
report-chores = Dienste
report-books = Buchhaltung des Standorts
report-settlement = Abrechnung zwischen Betreibern
report-column-came = Eingetreten
report-column-went = Ausgetreten
report-column-pending-payment = Erste Zahlung offen
report-column-grace = Verspätet
report-column-sales = Verkäufe
report-column-dues-in-bitcoin = In Bitcoin gezahlte Beiträge
report-column-dues-at-the-bank = An den Verein gezahlte Beiträge
report-column-dues-billed = Berechnete Beiträge
report-column-shares = Anteile
report-column-owed-by-sites = Von Standorten geschuldete Anteile
books-asset-cash = Kasse
books-asset-bank = Bank
books-asset-bitcoin = Für Guthaben erhaltene Bitcoin
books-asset-dues = Offene Beiträge
books-liability-member = Guthaben der Mitglieder abzüglich ihrer Schulden
books-liability-deposits = Flaschenpfand
books-liability-dues = Vorausgezahlte Beiträge
books-liability-share = Geschuldete Anteile
books-liability-held = Laufende Käufe
books-equity-opening = Anfangsguthaben
books-income-sales = Verkäufe
books-income-dues = Beiträge
books-income-fees = Weiterberechnete Gebühren
books-expense-bank-fees = Bankgebühren
books-equity-received-in-bitcoin = In Bitcoin erhalten
books-expense-shares = Anteile an Verkäufen
books-expense-corrections = Korrekturen
books-expense-offline-losses = Verluste aus Offline-Verkäufen

## Words and sentences that several pages use

common-add-ons = Add-ons
common-add-to-group = Zu Gruppe hinzufügen
common-added-name = { $name } wurde hinzugefügt.
common-all = Alle
common-all-members = Alle Mitglieder
common-amount = Betrag
common-approve = Zustimmen
common-back = Zurück
common-balance = Guthaben
common-cancel = Abbrechen
common-change = Ändern
common-change-holds-from-next-invoice = Eine Änderung gilt ab der nächsten Rechnung.
common-change-plan = Beitragsart ändern
common-change-roles = Rollen ändern
common-choose-file-first = Wähle zuerst eine Datei.
common-continue = Weiter
common-count-and-fill = Zählen und auffüllen
common-details = Details
common-device = Gerät
common-due = Fällig
common-email-to-this-address-has = Eine E-Mail an diese Adresse kam zurück. Prüfe die Adresse und speichere sie erneut.
common-export = Exportieren
common-fill = Auffüllen
common-for = Für
common-give-out-fob = Transponder ausgeben
common-go-to-plans = Zu den Beitragsarten
common-history = Verlauf
common-id-at-site = { $id } bei { $site }
common-import-members = Mitglieder importieren
common-in-stock = Vorrätig
common-invite-to-sign-in = Zum Anmelden einladen
common-locked = Gesperrt
common-log = Protokoll
common-member = Mitglied
common-member-since = Mitglied seit
common-more-actions = Weitere Aktionen
common-name = Name
common-none = Keine
common-not-imported = Nicht importiert
common-nothing-needs-you-now = Gerade gibt es für dich nichts zu tun.
common-offline = Offline
common-online = Online
common-open = Öffnen
common-overdue = Überfällig
common-pair-machine-or-door = Automaten oder Tür koppeln
common-partners = Partner
common-people-and-roles = Personen und Rollen
common-period = Zeitraum
common-pick-list = Packliste
common-plan = Beitragsart
common-price = Preis
common-price-lists = Preislisten
common-pricing-scripts = Preisskripte
common-product = Produkt
common-propose = Vorschlagen
common-redeem-claim-code = Erstattungscode einlösen
common-remove = Entfernen
common-remove-name-question = { $name } entfernen?
common-role = Rolle
common-roles = Rollen
common-roles-of-name = Rollen von { $name }
common-save = Speichern
common-search = Suchen
common-servers = Server
common-settings = Einstellungen
common-show = Anzeigen
common-show-count-more = { $count } weitere anzeigen
common-sign-in = Anmelden
common-site = Standort
common-skip = Überspringen
common-slot = Fach
common-slots = Fächer
common-status = Status
common-switch-off = Ausschalten
common-take-back = Zurücknehmen
common-time = Zeit
common-up-of-all = { $up } von { $all }
common-webhooks = Webhooks
common-what-happened = Was passiert ist
common-who = Wer
common-your-club-has-no-plans = Dein Verein hat noch keine Beitragsarten. Eine Beitragsart legt fest, was die Mitgliedschaft kostet.

## Pairing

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
pairing-it-shows-code-and = Das Gerät zeigt den Code { $code } und könnte dein Geld ausgeben. Wenn du diesen Code oder Link von jemand anderem bekommen hast, brich ab.
pairing-this-needs-device-with = Dafür brauchst du ein Gerät mit vollen Rechten, etwa das, mit dem du beigetreten bist.
pairing-this-machine-has-no = Dieser Automat hat keine Motoren und wird deshalb als Kühlschrank eingerichtet.
pairing-no-machine-shows-this = Kein Automat zeigt diesen Code. Prüfe, ob sein Agent läuft und sich mit { $url } koppelt.
pairing-such-as-front-door = Zum Beispiel Eingangstür oder Getränkeautomat.
pairing-or-it-replaces-computer = Oder als Ersatz für den Computer von
pairing-this-is-door-once = Das ist eine Tür. Sobald sie gekoppelt ist, öffnet sie sich für die Mitglieder von { $site }.
pairing-this-is-vending-machine = Das ist ein Automat mit den Fächern { $slots }.
pairing-pair = Koppeln
pairing-new-agent-shows-code = Ein neuer Agent zeigt auf seinem Bildschirm oder im Terminal einen Code aus zwölf Zeichen. In seinen Einstellungen genügt für den Verbund diese Zeile:
pairing-pairing-code-label = Kopplungscode
pairing-give-it-name = Gib einen Namen ein.
pairing-create-your-club-first = Lege zuerst deinen Verein an. Jeder Automat gehört zu einem Verein.
pairing-agent-has-sent-key = Der Agent hat einen unbrauchbaren Schlüssel gesendet.
pairing-paired-it-will-be = { $name } ist gekoppelt und geht gleich online.
pairing-this-node-has-no = An diesem Knoten gibt es keine Passwörter. Zum Anmelden brauchst du deshalb einen Browser mit JavaScript.
pairing-pairing-code = Kopplungscode: { $code }
pairing-open-desk-machines-choose = Öffne { $url }/desk/machines, wähle „Automaten oder Tür koppeln“ und gib diesen Code ein.
pairing-paired-as = Gekoppelt als { $id }.
pairing-cannot-pair-with-yet = Koppeln mit { $url } ist noch nicht möglich ({ $error }). Ein neuer Versuch folgt.
pairing-pair-this-machine = Diesen Automaten koppeln
pairing-enter-this-code-on = Gib diesen Code in der Verwaltung unter „Automaten“ ein.

## Door

door-come-in = Komm rein.
door-this-door-is-switched = Der Betreiber hat diese Tür ausgeschaltet.
door-network-is-down-and = Das Netz ist ausgefallen, und dieser Transponder steht nicht auf der Liste der Tür.
door-network-is-down-and-doors = Das Netz ist ausgefallen, und die Liste der Tür ist zu alt.
door-network-is-down-and-door = Das Netz ist ausgefallen, und die Tür hat keine Liste.
door-network-is-down-and-door-does = Das Netz ist ausgefallen, und die Tür kennt die Uhrzeit nicht.
door-please-close-door = Bitte schließ die Tür.
door-this-fob-does-not = Dieser Transponder öffnet diese Tür nicht. Wenn du Mitglied bist, steht der Grund auf deiner Seite.
door-nobody = niemanden
door-by-fob-or-phone = Mit Transponder oder Handy.
door-by-fob = Mit Transponder.
door-closed-without-network = Bleibt ohne Netz zu.
door-without-network-for-up = Ohne Netz bis zu { $hours } Std.; Transponder auf der Liste: { $listed }.
door-for = Für: { $who }.
door-it-pays-day-everywhere = Er zahlt überall bis zu { $day } pro Tag.
door-it-pays-day-at = Er zahlt bei { $site } bis zu { $day } pro Tag.
door-blocked = Gesperrt.
door-not-confirmed-it-works = Nicht bestätigt: Er funktioniert nur bei { $site }, für die Türen und das Guthaben dort.
door-not-at-this-time = Dieser Transponder öffnet die Tür um diese Zeit nicht.
door-it-opens-doors-and = Er öffnet Türen und kann nur vom Guthaben an einem Standort zahlen.
door-its-pin-is-blocked = Seine PIN ist gesperrt.
door-it-pays-day-everywhere-and = Er zahlt überall bis zu { $day } pro Tag, und bis zu { $with_pin }, sobald er eine PIN hat.
door-it-pays-day-at-and = Er zahlt bei { $site } bis zu { $day } pro Tag, und bis zu { $with_pin }, sobald er eine PIN hat.
door-it-pays-day-everywhere-and-with = Er zahlt überall bis zu { $day } pro Tag, mit PIN bis zu { $with_pin }.
door-it-pays-day-at-and-with = Er zahlt bei { $site } bis zu { $day } pro Tag, mit PIN bis zu { $with_pin }.
door-opened = Geöffnet
door-unknown-fob = Unbekannter Transponder
door-closed-fob-is-blocked = Nicht geöffnet: Der Transponder ist gesperrt
door-closed-door-is-for = Nicht geöffnet: Die Tür ist für andere Rollen
door-closed-dues-are-unpaid = Nicht geöffnet: Beiträge sind offen
door-closed-membership-is-suspended = Nicht geöffnet: Die Mitgliedschaft ist ausgesetzt oder beendet
door-closed-fob-is-from = Nicht geöffnet: Der Transponder ist von einem anderen Standort und nicht bestätigt
door-closed-door-is-switched = Nicht geöffnet: Die Tür ist ausgeschaltet
door-closed-fob-was-not = Nicht geöffnet: Der Transponder stand noch nicht auf der Liste
door-closed-list-was-too = Nicht geöffnet: Die Liste war zu alt
door-closed-door-had-no = Nicht geöffnet: Die Tür hatte keine Liste
door-closed-door-did-not = Nicht geöffnet: Die Tür kannte die Uhrzeit nicht
door-closed-outside-hours = Geschlossen: außerhalb der Öffnungszeiten
door-forced-open = Aufgebrochen
door-held-open = Offen gehalten
door-without-network = { $what } (ohne Netz)
door-opened-by-phone = Per Handy geöffnet
door-opened-to-everyone = Für alle geöffnet
door-locked-again = Wieder abgeschlossen
door-all-day = { $days }, ganztägig
door-until-next-day = { $days }, { $from }–{ $until } am Folgetag
door-hours-no-effect = { $hours }; ohne Wirkung, solange alle Mitglieder jederzeit herein dürfen

## Report

report-of-rows = { $shown } von { $count } Zeilen
report-sats = { $column } (Sats)
report-each-amount-is-in = Jeder Betrag steht in der Währung, in der er gezahlt wurde oder geschuldet wird.
report-total = Summe
report-reports-numbers = Die Zahlen des Berichts
report-this-shows-rows-export = Hier stehen { $shown } Zeilen. Der Export enthält alle { $count }.

## Field

field-is-not-whole-number = „{ $text }“ ist keine ganze Zahl.
field-write-pairs-of-characters = Gib Paare aus den Zeichen 0-9 und a-f ein. Wurde etwas abgeschnitten?
field-this-is-not-json = Das ist kein JSON: { $error }.

## To do

to-do-clock-of-is-minutes = Die Uhr von { $node } geht gegenüber diesem Computer { $minutes } Minuten vor. Stell die Uhr, die falsch geht.
to-do-clock-of-is-minutes-behind = Die Uhr von { $node } geht gegenüber diesem Computer { $minutes } Minuten nach. Stell die Uhr, die falsch geht.
to-do-somebody-scanned-unknown-barcode = Jemand hat bei { $name } einen unbekannten Barcode gescannt
to-do-say-which-product-is = Gib an, zu welchem Produkt { $barcode } gehört.
to-do-is-overdue-but-not = { $name } ist im Rückstand, aber noch nicht gesperrt
to-do-objects-to-invoice = { $name } widerspricht einer Rechnung
to-do-has-applied-for-membership = { $name } hat die Mitgliedschaft beantragt
to-do-product-came-out-unpaid = Ein Produkt kam unbezahlt heraus
to-do-did-it-come-out = Kam die Ware aus { $machine }, Fach { $slot }?
to-do-sale-for-waits-until = Ein Verkauf über { $price } bleibt offen, bis jemand im Automaten nachgesehen hat. { $reason }
to-do-machines-agent-has-no = Der Agent des Automaten hat für kein Fach einen Motor.
to-do-machines-agent-has-motors = Der Agent des Automaten hat nur Motoren für { $slots }. Nimm eines dieser Fächer, oder bitte die Person, die den Automaten verkabelt hat, { $slot } in die Einstellungen des Agenten (agent.toml) einzutragen und ihn neu zu starten.
to-do-is-offline = { $name } ist offline
to-do-is-not-selling = { $name } verkauft gerade nichts
to-do-slot-of-cannot-sell = Aus Fach { $slot } von { $name } ist kein Verkauf möglich
to-do-units-are-past-best =
    { $count ->
        [one] { $product }: 1 Stück ist über dem Mindesthaltbarkeitsdatum
       *[other] { $product }: { $count } Stück sind über dem Mindesthaltbarkeitsdatum
    }
to-do-is-sold-out = { $product } ist ausverkauft
to-do-is-nearly-sold-out = { $product } ist fast ausverkauft
to-do-slot-of-left = { $machine }, Fach { $slot }: noch { $left } von { $capacity }.
to-do-contract-waits-for-your = Der Vertrag „{ $title }“ wartet auf deine Unterschrift
to-do-payout-of-needs-approval = Eine Auszahlung über { $amount } braucht Zustimmung
to-do-payout-of-needs-signatures = Eine Auszahlung über { $amount } braucht Signaturen
to-do-payout-of-needs-nothing = Für eine Auszahlung über { $amount } ist nichts mehr zu tun
to-do-proposed-by = Vorgeschlagen von { $name }.
to-do-proposed-by-for = Vorgeschlagen von { $name } für „{ $purpose }“.
to-do-it-waits-for = Sie wartet auf { $what }.
to-do-proposes-decision = { $name } schlägt einen Beschluss vor
to-do-all-are-paused = Alle { $part } sind pausiert
to-do-asks-for-your-consent = { $name } bittet um deine Zustimmung
to-do-answer = Antworten
to-do-partner = Partner { $id }: { $need }
to-do-pricing-script-fails = Das Preisskript { $id } von { $site } schlägt fehl
to-do-add-on-is-not = Das Add-on { $id } von { $site } läuft nicht
to-do-node-had-another-result = Der Knoten { $node } kam zu einem anderen Ergebnis als die übrigen
to-do-review = Prüfen
to-do-webhook-has-stopped = Der Webhook { $id } wurde angehalten
to-do-last-bank-statement-ends = Der letzte Kontoauszug endet am { $day }
to-do-nobody-is-locked-out = Bis ein neuerer vorliegt, wird niemand gesperrt.
to-do-upload = Hochladen
to-do-emails-have-failed =
    { $count ->
        [one] Eine E-Mail konnte nicht gesendet werden
       *[other] { $count } E-Mails konnten nicht gesendet werden
    }

## Listing

listing-nothing-matches = Keine Treffer.
listing-show-all = Alle anzeigen
listing-of = { $first }–{ $last } von { $total }
listing-previous = Zurück
listing-next = Weiter
listing-filters = Filter

## Menu

menu-direct-debit = Lastschrift

## Menu

menu-this-server = Dieser Server
menu-balances = Guthaben
menu-members = Mitglieder
menu-email = E-Mail
menu-dues = Beiträge
menu-bank = Bank
menu-bitcoin = Bitcoin
menu-reports = Berichte
menu-products = Produkte
menu-machines = Automaten
menu-doors = Türen
menu-fobs = Transponder
menu-federation = Verbund
menu-overview = Übersicht
menu-people = Personen
menu-money = Finanzen
menu-shop = Verkauf
menu-access = Zutritt
menu-more = Mehr
menu-switch-site = Standort wechseln
menu-menu = Menü
menu-admin-pages = Verwaltung
menu-help = Hilfe (englisch)
menu-my-page = Meine Seite

## Admin

admin-utc = { $time } UTC
admin-these-pages-are-for = Diese Seiten sind für alle, die einen Verein verwalten, etwa Betreiber, Kassenwart und Team. Du hast zurzeit keine solche Rolle, oder sie darf mit diesem Browser oder Passwort nicht genutzt werden.
admin-this-site-takes-no = Dieser Standort erhebt noch keine Beiträge. Sein Betreiber kann das unter „Einstellungen“ ändern.
admin-your-role-at-does = Deine Rolle bei { $site } erlaubt das nicht.

## Overview

overview-members-need-balance-to = Mitglieder brauchen ein Guthaben, um an deinen Automaten zu kaufen.
overview-includes-at-todays-rate = Enthält { $sats } zum heutigen Kurs
overview-you-are-operator-of = Du bist Betreiber des Verbunds, hast aber keine Rolle bei { $sites }. Der Betreiber eines Standorts kann dir dort eine geben. Du kannst auch einen eigenen Verein anlegen.
overview-explorer = Explorer
overview-no-decision-is-open = Kein Beschluss steht aus.
overview-who-answers-for-federation = Wer für den Verbund verantwortlich ist
overview-this-one = Dieser Knoten
overview-has-signed-two-histories = Hat zwei Verläufe signiert
overview-find-member = Mitglied suchen
overview-needs-you = Zu erledigen
overview-welcome-begin-by-creating = Willkommen. Lege zuerst deinen Verein an. Danach kannst du Beitragsarten, Mitglieder, Produkte und Türen hinzufügen.
overview-your-club-has-no-members = Dein Verein hat noch keine Mitglieder.
overview-members =
    { $count ->
        [one] 1 Mitglied
       *[other] { $count } Mitglieder
    }
overview-joined-this-month = { $count } neu in diesem Monat
overview-dues-paid-this-month = Gezahlte Beiträge in diesem Monat
overview-billed = { $amount } in Rechnung gestellt
overview-sales-this-month = Verkäufe in diesem Monat
overview-sales = Verkäufe
overview-income = Einnahmen

## Admin fobs

admin-fobs-new-fob = Neuer Transponder
admin-fobs-blocked-fob-of = Gesperrter Transponder von { $name }
admin-fobs-fob = Transponder { $id }
admin-fobs-blocked = Gesperrt
admin-fobs-works = Aktiv
admin-fobs-fob-stops-opening-doors = Der Transponder „{ $fob }“ kann dann keine Türen mehr öffnen und nicht mehr zahlen. Eine Tür, die offline ist, erfährt davon, sobald sie wieder online ist. Taucht der Transponder wieder auf, kann ein Betreiber ihn erneut ausgeben.
admin-fobs-block = Sperren
admin-fobs-block-fob-of = Transponder von { $owner } sperren?
admin-fobs-fob-label = Transponder
admin-fobs-given-out = Ausgegeben
admin-fobs-last-used = Zuletzt benutzt
admin-fobs-no-fob-has-been = Es wurde noch kein Transponder ausgegeben.
admin-fobs-name-or-fob = Name oder Transponder
admin-fobs-number-on-fob = Nummer auf dem Transponder
admin-fobs-look-again = Erneut suchen
admin-fobs-enter-number = Nummer eingeben
admin-fobs-give = Ausgeben
admin-fobs-hold-new-fob-to = Halte den neuen Transponder an ein Lesegerät und wähle dann „Erneut suchen“. Er erscheint dann hier.
admin-fobs-go-on-only-if = Mach nur weiter, wenn du ihn zu dieser Zeit selbst an das Lesegerät gehalten hast: { $time }.
admin-fobs-give-it-to-member = An Mitglied ausgeben
admin-fobs-this-node-does-not = Dieser Knoten hat den Transponder-Schlüssel des Standorts nicht.
admin-fobs-other-number = Wenn die Leser eine andere Nummer sehen

## Bank

bank-forget = Vergessen
bank-remembered-columns = Gemerkte Spalten
bank-choose-member-for-amount = Wähle das Mitglied für den Betrag { $amount }.
bank-amount-without-fee-if = Betrag ohne eine etwaige Gebühr
bank-charge-them-fee = Gebühr dem Mitglied berechnen
bank-split-it = Aufteilen
bank-their-part = Anteil
bank-further-member = Weiteres Mitglied
bank-direct-debit-of = Lastschrift vom { $day }, { $total }
bank-rows-that-move-no = Zeilen ohne Geldbewegung: { $count }
bank-booked-at = Gebucht am
bank-transfers = Überweisungen
bank-invoices-that-it-has = Die damit bezahlten Rechnungen sind wieder offen, und die Mitglieder bekommen eine E-Mail. Danach kannst du den Kontoauszug erneut buchen.
bank-undo-these-bookings = Diese Buchungen rückgängig machen?
bank-last-statements = Letzte Kontoauszüge
bank-undoing-bookings = Die Buchungen werden rückgängig gemacht
bank-undid-bookings-of-this = Die Buchungen dieses Kontoauszugs wurden rückgängig gemacht.
bank-you-can-book-its = Du kannst die Zahlungen buchen, aber der Kontoauszug gilt nicht als vollständig.
bank-nothing-was-booked = Es wurde nichts gebucht. { $transfer }: { $why }.

## Bank

bank-file-is-download-statement = die Datei hat das Format { $kind }: Lade den Kontoauszug als CAMT.053 oder CSV herunter
bank-in-file = in { $file }: { $fault }
bank-file-unread = Die Datei { $file } im Archiv ist nicht lesbar, es können also Überweisungen fehlen.
bank-archive-has-no-statement = das Archiv enthält keinen lesbaren Kontoauszug; { $fault }
bank-file-has-no-statement = die Datei hat das Format { $kind }, enthält aber keinen Kontoauszug: Lade den Kontoauszug erneut herunter
bank-too-many = die Datei enthält mehr als { $statements } Auszüge oder { $rows } Zeilen: Lade einen kürzeren Zeitraum herunter
bank-balances-differ = Anfangssaldo und Umsätze ergeben nicht den Endsaldo, es können also Überweisungen fehlen.
bank-notice-alone = Das ist eine Mitteilung über einzelne Buchungen (camt.054), kein vollständiger Kontoauszug.
bank-provider-alone = Das ist ein Export eines Zahlungsdienstes wie PayPal oder Stripe. Er sagt nichts über das Bankkonto aus.
bank-pages-missing = Der Kontoauszug hat mehrere Seiten, und einige davon fehlen.
bank-gap = Zwischen { $until } und { $since } scheint ein Kontoauszug zu fehlen.
bank-cut-off = Die Datei bricht vor dem Ende des Kontoauszugs ab.
bank-repeats-line = sie wiederholt Zeile { $line }
bank-may-repeat-line = es könnte dieselbe Überweisung sein wie Zeile { $line }, die in einem anderen Auszug steht
bank-is-not-booked = sie ist nicht gebucht: Ihr Status ist { $status }
bank-status-unknown = sie ist mit { $status } gekennzeichnet, das Geld ist also vielleicht nicht gebucht
bank-entry-unread = die Buchung { $entry } hat keinen gültigen Tag oder Betrag
bank-interim-report = sie stammt aus einem Bericht ohne Anfangssaldo und ist vielleicht noch nicht gebucht
bank-corrects-another = sie berichtigt oder löscht eine frühere Buchung
bank-for-their-balance-not = Fürs Guthaben, nicht für Beiträge
bank-what-you-skip-is = Was du überspringst, wird nicht gespeichert. Es erscheint wieder, wenn du diesen Kontoauszug erneut hochlädst.
bank-use-this-if-you = Nutze das, wenn du die Zahlungen von Hand erfasst hast oder der Rest eines Kontoauszugs keine Beiträge enthält.
bank-no-statement-has-been = Bisher ist kein Kontoauszug vollständig gebucht.
bank-all-payments-up-to = Alle Zahlungen bis { $until } sind gebucht.
bank-invoices-do-not-name = Auf den Rechnungen steht noch kein Bankkonto. Der Betreiber des Vereins kann unter „Einstellungen“ eines eintragen.
bank-nobody-is-locked-out = Mitglieder werden nur dann wegen offener Beiträge gesperrt, wenn die Kontoauszüge aktuell sind. Hast du Überweisungen ungeklärt gelassen, lade den Kontoauszug erneut hoch und schließe ihn ab.
bank-download-statement-from-your = Lade den Kontoauszug im Online-Banking als CAMT, MT940, OFX, CSV oder Tabelle herunter, oder exportiere ihn aus PayPal oder Stripe. Bevor etwas gebucht wird, siehst du, wie jede Überweisung zugeordnet wird. Keine Überweisung wird doppelt gebucht, die Auszüge dürfen sich also überschneiden.
bank-bank-statement = Kontoauszug
bank-upload-statement = Kontoauszug hochladen
bank-booked-so-far = Bisher gebucht
bank-this-row-cannot-be = Diese Zeile ist nicht lesbar: { $fault }
bank-book-payments = Zahlungen buchen
bank-nothing-is-booked-yet = { $file } · noch ist nichts gebucht
bank-check-this-statement = Kontoauszug prüfen
bank-decide-later = Vorerst überspringen
bank-not-dues = Kein Beitrag
bank-from-and-reference = Absender und Verwendungszweck
bank-date = Datum
bank-book-transfer-from-for = Überweisung von { $name } buchen für
bank-why-it-is-unclear = Was unklar ist
bank-book-for = Buchen für
bank-what-it-pays = Was damit bezahlt wird
bank-need-decision = Zu klären: { $count }
bank-matched = Zugeordnet: { $count }
bank-no-new-transfer-matches = Keine neue Überweisung passt zu einem Mitglied.
bank-booked-before = Schon gebucht: { $count }
bank-outgoing-transfers-are-left =
    { $count ->
        [one] 1 ausgehende Überweisung wird ausgelassen.
       *[other] { $count } ausgehende Überweisungen werden ausgelassen.
    }
bank-it-may-be-from = { $why }. Die Überweisung könnte von { $name } sein.
bank-some-rows-are-still = Einige Zeilen sind noch ungeklärt oder nicht lesbar, der Kontoauszug ist also nicht vollständig gebucht. Lade ihn erneut hoch, um ihn abzuschließen.
bank-booking-payments = Zahlungen werden gebucht
bank-booked-payments =
    { $count ->
        [one] 1 Zahlung wurde gebucht.
       *[other] { $count } Zahlungen wurden gebucht.
    }

## Doors

doors-door = Tür
doors-today = Heute
doors-yesterday = Gestern
doors-day = Tag
doors-pair-door = Tür koppeln
doors-there-is-no-door = Es gibt noch keine Tür. Starte den Agenten auf dem Computer der Tür und gib den Code ein, den er anzeigt.
doors-access-log = Zutrittsprotokoll
doors-log-retention = Die letzten 1.000 Einträge jeder Tür bleiben { $days } Tage gespeichert.
doors-nobody-has-come-yet = Bisher war niemand da.
doors-name-or-door = Name oder Tür
doors-who-may-enter = Wer Zutritt hat
doors-nobody = Niemand
doors-opens-with = Öffnet mit
doors-fob-or-phone = Transponder oder Handy
doors-fob = Transponder
doors-without-network = Ohne Netz
doors-it-stays-closed = Bleibt zu
doors-fobs-work-for-hours = Transponder funktionieren noch { $offline_hours } Std.
doors-opening-hours = Öffnungszeiten
doors-hours-explained = Jemand kommt herein, sobald es eine seiner Rollen oder Gruppen darf. Es gilt die Zeitzone { $zone }.
doors-hours-note = Sobald Mitglieder Öffnungszeiten haben, kommen sie nur dann herein. Das gilt auch für Team und Betreiber, außer du hakst ihre eigene Rolle unter Ändern an.
doors-hours-for = Für
doors-add-hours = Öffnungszeiten hinzufügen
doors-remove-hours = Diese Öffnungszeiten entfernen?
doors-then-at-any-time = Alle mit der Rolle { $who } kommen dann jederzeit herein.
doors-at-any-time = Wer jederzeit herein darf
doors-open-to-everyone = Für alle öffnen
doors-unlock = Aufschließen
doors-unlock-note = Dann kommt jede Person ohne Transponder herein. Verliert die Tür ihr Netz, bleibt sie offen, bis diese Zeit um ist.
doors-unlocked-until = Sie ist bis { $time } für alle offen.
doors-lock-again = Wieder abschließen

## Dues

dues-we-have-cancelled-direct = Wir haben die Lastschrift für { $period } abgesagt. Bevor wir den Betrag einziehen, schreiben wir dir noch einmal.
dues-fee-for-returned-debit = Rücklastschriftgebühr

## Dues

dues-to = { $from } bis { $to }
dues-each-month = im Monat
dues-each-year = im Jahr
dues-each-period = für { $months } Monate
dues-paid-by = Bezahlt von { $payer }
dues-less = { $reduction_percent }{ "\u00A0" }% ermäßigt
dues-also-pays-for = zahlt auch für { $family }
dues-collected-by-biller = wird vom Abrechnungsdienst eingezogen
dues-node-keeps-nothing-it = Der Knoten { $name } verwahrt nichts: Er braucht einen entsiegelten Tresor.
dues-node-has-not-destroyed = Der Knoten { $name } hat die Schlüssel zu gelöschten Daten noch nicht vernichtet.
dues-mail-waits-and-no = E-Mails warten auf den Versand, aber kein Datenverwahrer hat einen Mailserver.
dues-month = { $amount } im Monat
dues-year = { $amount } im Jahr
dues-for-months = { $amount } für { $months } Monate
dues-paid = Bezahlt
dues-waived = Erlassen
dues-late = Verspätet
dues-partly-paid = Teilweise bezahlt
dues-disputed = Widersprochen
dues-lock-on-hold = Überfällig, Sperre aufgeschoben
dues-still-open = Noch offen
dues-open-invoices = Offene Rechnungen
dues-past-due = Im Rückstand
dues-no-invoice-is-open = Keine Rechnung ist offen. Rechnungen werden vor jedem Zeitraum automatisch erstellt.
dues-name-or-period = Name oder Zeitraum
dues-nobody-is-on-this = Niemand hat diese Beitragsart.
dues-add-plan = Beitragsart hinzufügen
dues-plans = Beitragsarten
dues-saved-plan = Die Beitragsart { $name } ist gespeichert.
dues-removed-plan = Die Beitragsart { $name } wurde entfernt.
dues-email-to-was-not-sent = Eine E-Mail ({ $kind }) an { $who } wurde nicht gesendet. { $why }

## Email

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

## Fob key

fob-key-reader-is-paired-here = Hier ist schon ein Lesegerät gekoppelt. Der Standort hat deshalb einen eigenen Transponder-Schlüssel, mit dem die importierten Transponder nicht funktionieren würden. Lege unter „Einstellungen“ einen neuen Verein an und importiere dorthin.
fob-key-pair-reader-at-one = Kopple ein Lesegerät bei einem Datenverwahrer deines Vereins. Dort liegt der Transponder-Schlüssel.
fob-key-this-sites-fobs-were = Die Transponder dieses Standorts wurden mit einem Transponder-Schlüssel ausgegeben, den dieser Knoten nicht hat. Am neuen Lesegerät würden sie deshalb nicht funktionieren. Kopple es an dem Knoten, an dem das erste Lesegerät gekoppelt wurde, oder lass die Schlüsseldatei als { $path } in den Tresor dieses Knotens legen.
fob-key-fob-key-in-this = Der Transponder-Schlüssel im Tresor dieses Knotens ist keine Schlüsseldatei.

## Import

import-balances-in-this-list = Die Guthaben in dieser Liste werden nicht importiert. Schalte Guthaben unter „Einstellungen“ ein und importiere die Liste dann erneut.
import-new-members-are-billed = Neue Mitglieder zahlen ab dem Tag, der in ihrer Zeile steht, und bekommen ihre Rechnungen per E-Mail. Um ab einem anderen Tag abzurechnen, öffne „So wurden die Spalten gelesen“.
import-save-your-member-list = Lade deine Mitgliederliste als Tabelle (xlsx, ods, xls oder CSV) oder als vCards hoch. Eine Tabelle braucht eine Zeile mit Überschriften, etwa Name, E-Mail, Beitragsart und Eintrittsdatum.
import-you-will-see-what = Bevor etwas geändert wird, siehst du, was jede Zeile bewirken würde. Vorhandene Mitglieder werden aktualisiert und nicht doppelt angelegt.
import-member-list = Mitgliederliste
import-fob-numbers-are-not = Die Transpondernummern werden nicht importiert, weil dieser Knoten den Transponder-Schlüssel des Standorts nicht hat. Kopple zuerst eine Tür und importiere die Liste dann erneut.
import-new = Neu
import-changed = Geändert
import-no-change = Unverändert
import-result = Ergebnis
import-line = Zeile
import-import-members =
    { $count ->
        [one] 1 Mitglied importieren
       *[other] { $count } Mitglieder importieren
    }
import-plan-for-rows-that = Beitragsart für Zeilen ohne Angabe
import-first-day-to-bill = Abrechnen ab (sonst ab Beginn des nächsten Zeitraums)
import-rows-cannot-be-imported =
    { $count ->
        [one] 1 Zeile lässt sich nicht importieren. Du kannst die anderen jetzt importieren, die Datei korrigieren und sie erneut importieren.
       *[other] { $count } Zeilen lassen sich nicht importieren. Du kannst die anderen jetzt importieren, die Datei korrigieren und sie erneut importieren.
    }
import-find-row = Zeile suchen
import-nothing-is-imported-yet = { $file } · noch ist nichts importiert
import-check-this-list = Liste prüfen
import-line-named = Zeile { $line }: { $name }
import-importing-members = Mitglieder werden importiert
import-needs-decision = Braucht eine Entscheidung
undo-last-import = Letzter Import
undo-summary = { $time } · neu: { $added }, geändert: { $changed }
undo-button = Rückgängig machen
undo-question = Letzten Import rückgängig machen?
undo-consequences = Neu hinzugefügte Mitglieder werden entfernt, ihre Rechnungen erlassen und ihre Angaben gelöscht. Geänderte Mitglieder bekommen ihre früheren Angaben zurück. Verschickte E-Mails bleiben verschickt.
undo-progress = Der Import wird rückgängig gemacht
undo-done = Der Import wurde rückgängig gemacht. Entfernte oder zurückgesetzte Mitglieder: { $count }. Unverändert: { $left }.
undo-nothing = Es gibt keinen Import, der sich rückgängig machen lässt, oder es gab inzwischen einen weiteren.
undo-left-alone = bleibt unverändert. { $why }
undo-changed-since = Das Mitglied wurde seit dem Import geändert, oder seine früheren Angaben wurden nicht aufbewahrt: Korrigiere sie von Hand.
undo-balance-was-used = Das Guthaben hat sich seit dem Import geändert: Korrigiere es von Hand.
undo-has-signed-in = Die Person hat sich angemeldet: Trage eine Kündigung ein, wenn sie kein Mitglied ist.
undo-has-paid = Die Person hat gezahlt: Trage eine Kündigung ein, wenn sie kein Mitglied ist.
undo-pays-for-others = Die Person zahlt für ein Mitglied, das bleibt.
undo-was-known-before = Die ID gab es schon vor dem Import: Trage eine Kündigung ein, wenn die Person kein Mitglied ist.
undo-is-removed = wird entfernt, und die Angaben werden gelöscht
undo-is-restored = bekommt die früheren Angaben und Konditionen zurück
undo-fob-is-blocked = ein Transponder wird gesperrt
undo-balance-is-taken-back = das Anfangsguthaben wird zurückgenommen
import-imported-members =
    { $count ->
        [one] 1 Mitglied wurde importiert.
       *[other] { $count } Mitglieder wurden importiert.
    }
import-fobs-title = Prüfe zuerst einen Transponder
import-fobs-explained = Listen und Leser haben oft verschiedene Nummern für denselben Transponder, und dann öffnet keine Tür. Halte einen Transponder aus dieser Liste an einen Leser dieses Standorts und wähle unten, wem er gehört.
import-fobs-whose = Wessen Transponder hast du an den Leser gehalten?
import-fobs-find = Diesen Transponder prüfen
import-fobs-by-hand = Format von Hand einstellen
import-fobs-use = Dieses Format verwenden
import-fobs-not-seen = Kein Leser dieses Standorts hat eine Nummer gesehen, die zum Transponder von { $name } passt. Halte ihn an einen Leser, der online ist, und prüfe noch einmal, oder stell das Format von Hand ein.
import-fobs-found = Der Leser hat den Transponder von { $name } gesehen. Alle Transponder werden in seinem Format importiert: { $digits }; { $part }; { $order }. Wähle dasselbe, wenn du später einen Transponder mit seiner Nummer einträgst.
import-fobs-doubt = Dieser Transponder passt auch zu einem anderen Format. Prüfe zur Sicherheit auch den von { $name }.
import-fobs-digits = Die Nummern sind
import-fobs-as-written = wie sie dastehen
import-fobs-hexadecimal = hexadezimal
import-fobs-facility-and-card = Anlagen- und Kartennummer ohne Komma
import-fobs-readers-see = Die Leser sehen
import-fobs-all-bits = die ganze Nummer
import-fobs-first-bits = die ersten { $bits } Bits
import-fobs-last-bits = die letzten { $bits } Bits
import-fobs-byte-order = Sie senden die Bytes
import-fobs-reversed = in umgekehrter Reihenfolge
import-fobs-same-order = in derselben Reihenfolge

## Invite

invite-people =
    { $count ->
        [one] Eine Person
       *[other] { $count } Personen
    }
invite-can-join-with-this = { $who }: Mit diesem Link ist der Beitritt als { $role } bis { $time } möglich.
invite-invitation-as-qr-code = Die Einladung als QR-Code
invite-create-link = Link erstellen
invite-invitation = Einladung
invite-members-have-never-signed =
    { $count ->
        [one] 1 Mitglied hat sich noch nie angemeldet. Es bekommt eine E-Mail mit einem eigenen Link, der { $days } Tage gilt.
       *[other] { $count } Mitglieder haben sich noch nie angemeldet. Jedes bekommt eine E-Mail mit einem eigenen Link, der { $days } Tage gilt.
    }
invite-more-have-no-email =
    { $count ->
        [one] 1 weiteres hat keine E-Mail-Adresse.
       *[other] { $count } weitere haben keine E-Mail-Adresse.
    }
invite-invite-all = Alle einladen
invite-invite-all-to-sign = Alle zum Anmelden einladen?
invite-send-invitations = Einladungen senden
invite-nobody-can-be-invited = Niemand kann eingeladen werden: Alle haben sich schon angemeldet oder haben keine E-Mail-Adresse.
invite-hello = Hallo { $name },
invite-you-can-now-sign = du kannst dich jetzt bei { $club } anmelden, um deine Beiträge und dein Guthaben zu sehen, an den Automaten zu kaufen und deine Transponder zu verwalten. Öffne diesen Link auf deinem eigenen Handy oder Computer:
invite-link-works-once-for = Der Link gilt { $days } Tage und funktioniert nur einmal. Gib ihn nicht weiter.
invite-your-invitation-to-sign = { $club }: deine Einladung zum Anmelden
invite-sending-invitations = Einladungen werden gesendet
invite-invitations-are-on-way =
    { $count ->
        [one] Die Einladung ist unterwegs.
       *[other] { $count } Einladungen sind unterwegs.
    }

## Access

access-do-this-only-in-person = Mach das nur persönlich oder wenn du sicher bist, dass es { $name } ist. Das Mitglied wählt auf seinem neuen Gerät „Angemeldetes Gerät verwenden“, gibt seine Mitglieds-ID { $id } ein und nennt dir den Code. Wenn die Betreiber zugestimmt haben und ein Tag vergangen ist, ersetzt dieses Gerät alle Schlüssel des Mitglieds.
access-they-have-no-fob = Das Mitglied hat keinen Transponder.
access-code-on-new-device = Code auf dem neuen Gerät
access-invite-by-email = Per E-Mail einladen
access-show-invitation-link = Einladungslink anzeigen
access-lost-all-devices = Alle Geräte verloren
access-let-back-in = Zugang für { $name } wiederherstellen
access-they-sign-in-with =
    { $count ->
        [one] Das Mitglied hat 1 Schlüssel zum Anmelden.
       *[other] Das Mitglied hat { $count } Schlüssel zum Anmelden.
    }
access-they-have-never-signed = Das Mitglied hat sich noch nie angemeldet.
access-member-id = Mitglieds-ID: { $id }
access-signing-in = Anmeldung
access-no-device-shows-this = Kein Gerät zeigt diesen Code für dieses Mitglied. Ein Code gilt 15 Minuten.
access-proposed-it-new-device = Der Vorschlag ist eingereicht. Das neue Gerät wird einen Tag nach der Zustimmung der Betreiber zugelassen, sofern das Mitglied nicht widerspricht.

## Membership

membership-we-collect-it-by = Wir ziehen den Betrag am { $day } per Lastschrift ein.
membership-direct-debit-mandate-to = Lastschriftmandat zum Unterschreiben (PDF)

## Membership

membership-receipt = Beleg
membership-lock-ends-as-soon = Die Sperre endet, sobald die Beiträge bezahlt sind.
membership-since = Seit
membership-in-advance = Vorausgezahlt
membership-next-invoice = Nächste Rechnung
membership-for = { $amount } für { $period }.
membership-due-on = { $id }, fällig am { $day }
membership-earlier-ones = Frühere
membership-paid-by = Bezahlt von
membership-also-pays-for = Zahlt auch für
membership-reduction = Ermäßigung
membership-groups = Gruppen
membership-last-day = Letzter Tag
membership-ends-on = Die Mitgliedschaft endet am { $day }.
membership-payment-reference = Verwendungszweck
membership-they-have-role-here = Die Person hat hier eine Rolle, aber keine Beitragsart, und bekommt deshalb keine Rechnungen.
membership-membership = Mitgliedschaft
membership-accept-application = Antrag annehmen
membership-accept = { $name } aufnehmen?
membership-accept-label = Aufnehmen
membership-plan-of = Beitragsart von { $name }
membership-start-membership = Mitgliedschaft beginnen
membership-start = Beginnen
membership-they-can-apply-again = Die Person kann einen neuen Antrag stellen.
membership-decline = Ablehnen
membership-decline-application-of = Antrag von { $name } ablehnen?
membership-take-back-notice = Kündigung zurücknehmen
membership-membership-ends-with-present = Die Mitgliedschaft endet mit dem laufenden oder dem letzten bezahlten Zeitraum. Offene Rechnungen sind weiterhin zu zahlen.
membership-end-membership = Mitgliedschaft beenden
membership-end-membership-of = Mitgliedschaft von { $name } beenden?
membership-give-notice = Kündigen
membership-lift-suspension = Aussetzung aufheben
membership-they-cannot-open-doors = Bis du die Aussetzung aufhebst, kann das Mitglied keine Türen öffnen und nichts von seinem Guthaben kaufen. Die Rechnungen laufen weiter.
membership-suspend = Aussetzen
membership-suspend-question = Mitgliedschaft von { $name } aussetzen?
membership-ban = Ausschließen
membership-ban-question = { $name } ausschließen?
membership-membership-ends-today-and = Die Mitgliedschaft endet heute, und die Person kann keinen neuen Antrag stellen.
membership-they-keep-this-role = Die Person behält diese Rolle, bis du sie änderst: { $offices }.
membership-they-lose-this-role = Die Person verliert diese Rolle: { $offices }.
membership-their-fobs-stop-opening =
    { $count ->
        [one] Der Transponder der Person öffnet dann keine Türen mehr.
       *[other] Die { $count } Transponder der Person öffnen dann keine Türen mehr.
    }
membership-their-balance-of-stays = Das Guthaben von { $amount } gehört weiterhin der Person.

## Member

member-change-details = Angaben ändern
member-details-of = Angaben zu { $name }
member-this-erases-details-name = Das löscht die Angaben, den Namen, die Nachrichten, die Transponder und die Einträge im Zutrittsprotokoll von { $name }. Niemand kann sie wiederherstellen. Die Beträge in der Buchhaltung bleiben erhalten.

## Money

money-no-price = kein Preis
money-bitcoin-tab = Bitcoin-Guthaben
money-for-dues-that-were = Für bar bezahlte Beiträge. Die älteste offene Rechnung wird zuerst beglichen.
money-they-owe = Das Mitglied schuldet { $amount }.
money-they-have-paid-in = Das Mitglied hat { $amount } im Voraus gezahlt.
money-there-are-no-invoices = Es gibt noch keine Rechnungen.
money-invoices = Rechnungen
money-this-also-ends-lock = Das beendet auch eine Sperre oder einen Widerspruch.
money-more-time = Mehr Zeit
money-more-time-for = Mehr Zeit für { $period }
money-give-more-time = Frist verlängern
money-no-longer-owes-that = { $name } muss den offenen Betrag von { $amount } für { $period } nicht mehr zahlen. Das lässt sich nicht rückgängig machen.
money-waive = Erlassen
money-waive-this-invoice = Diese Rechnung erlassen?
money-it-is-kept-as = Es wird als { $sats } geführt und zum heutigen Kurs angezeigt.
money-credit-limit = Kreditlimit: { $sats }
money-bought = { $product } gekauft.
money-nothing-has-happened-yet = Bisher ist nichts passiert.

## Members

members-somebody-who-joined-on = Eine Person, die an diesem Tag eingetreten ist, wurde gelöscht: Entferne die Zeile oder gib ihr in einer Spalte member_id eine neue ID.
members-there-is-no-name = Der Name fehlt.
members-they-joined-on-and = Das Mitglied ist am { $day } eingetreten. Ein Import kann das nicht ändern.
members-club-lists-people-at = Ein Verein kann höchstens { $most } Personen führen.
members-duplicate-of-line = ein Duplikat von Zeile { $line }
members-line-is-same-person = Zeile { $line } ist dieselbe Person, weicht aber ab bei: { $changed }.
members-from = { $terms }, ab { $day }
members-give-notice-before = tritt laut Liste am { $day } aus und bekommt Rechnungen, bis du im letzten Zeitraum die Kündigung einträgst ({ $command })
members-up-to-date = aktuell
members-has-left-according-to = ist laut Liste ausgetreten, aber noch Mitglied: Trage die Kündigung ein ({ $command })
members-has-left = ist ausgetreten
members-import-does-not-take = { $status }; ein Import nimmt die Person nicht wieder auf
members-is-not-one-member = { $payer } lässt sich nicht eindeutig einem Mitglied mit Beitragsart zuordnen, das zahlen könnte.
members-it-names-no-plan = Die Beitragsart fehlt: Wähle eine für solche Zeilen ({ $option }).
members-club-has-no-plan = Der Verein hat keine Beitragsart namens { $name }.
members-leaves-on-other-day = tritt laut Liste am { $day } aus, gekündigt ist aber zum { $recorded }: Korrigiere die Liste oder die Kündigung
members-status-is-unclear = Der Status { $status } sagt nicht, ob die Person Mitglied ist. Korrigiere ihn in der Datei („aktiv“ und „ausgetreten“ werden verstanden, eine leere Zelle gilt als Mitglied), oder lass die Spalte weg, um alle zu importieren ({ $option }).
members-id-is-foreign = Die ID { $id } gehört nicht zu diesem Verein und vielleicht jemand anderem. Lies die Spalte als Mitgliedsnummer, oder lass sie weg ({ $option }).
members-counts-as-joined = die Liste nennt keinen genauen Eintrittstag, deshalb gilt der { $day }
members-billing-is-too-far = Die Abrechnung würde am { $day } beginnen, darf aber höchstens ein Jahr von heute entfernt sein.
members-details-are-too-long = Die Angaben sind zu lang: Kürze die Notizen.
members-cannot-be-undone = die Notizen sind zu lang für eine Kopie, deshalb lässt sich diese Zeile nicht rückgängig machen
members-mandate-is-removed = die IBAN ist neu, deshalb wird das alte Mandat entfernt: Trage für die Lastschrift ein neues ein
members-mandate-is-kept = die IBAN ist neu, aber die Liste behält das alte Mandat: Prüfe, ob es für dieses Konto gilt
members-mandate-lacks-iban = das Datum des Mandats wird weggelassen, weil die IBAN fehlt
members-lines-above-are-not = Die Überschriften stehen in Zeile { $line }. Die Zeilen darüber werden nicht gelesen.
members-column-has-no-header = Spalte { $column } hat keine Überschrift und wird nicht gelesen.
members-line-is-no-member = Zeile { $line } wird nicht als Mitglied gelesen: { $text }
members-applications = Anträge
members-owe-money = Offene Rechnungen
members-never-signed-in = Nie angemeldet
members-no-plan = Keine Beitragsart
members-former = Ehemalige
members-owes = Offen
members-email-address = E-Mail-Adresse
members-import = Importieren
members-add-member = Mitglied hinzufügen
members-there-are-no-members = Es gibt noch keine Mitglieder. Importiere deine Liste aus einer Tabelle oder füge sie einzeln hinzu.
members-name-email-or-plan = Name, E-Mail oder Beitragsart
members-download-all-members-with = Alle Mitglieder mit Adressen und weiteren Angaben herunterladen
members-with-selected-members = Für die ausgewählten Mitglieder:
members-family = Familie
members-select = { $name } auswählen
members-they-get-their-first = Das Mitglied bekommt sofort seine erste Rechnung. Weitere Angaben kannst du danach ergänzen.
members-add = Hinzufügen
members-fill-in-members-name = Gib den Namen des Mitglieds ein.

## Reports

reports-whole-federation = Ganzer Verbund
reports-report = Bericht
reports-from = Von
reports-until = Bis
reports-only-this-group = Nur diese Gruppe
reports-there-is-nothing-to = Für diese Monate gibt es nichts zu berichten.

## Selected

selected-new-plan-holds-from = Die neue Beitragsart gilt jeweils ab der nächsten Rechnung.
selected-group = Gruppe
selected-these-have-signed-in = Diese Mitglieder haben sich schon angemeldet oder haben keine E-Mail-Adresse: { $names }.
selected-nobody-is-selected = Niemand ist ausgewählt.
selected-members =
    { $count ->
        [one] 1 Mitglied: { $names }.
       *[other] { $count } Mitglieder: { $names }.
    }
selected-changing-members = Mitglieder werden geändert
selected-changed-members =
    { $count ->
        [one] 1 Mitglied wurde geändert.
       *[other] { $count } Mitglieder wurden geändert.
    }

## Settings

settings-take-everything-along-to = Mitglieder, Beitragsarten und Guthaben in einen anderen Verbund mitnehmen oder von dort hierher holen
settings-to-count-in-bitcoin = Um in Bitcoin zu rechnen, lass die Währung leer.
settings-what-members-have-paid = Was Mitglieder eingezahlt haben, um es am Kühlschrank und an Automaten auszugeben
settings-create-club = Verein anlegen
settings-you-become-its-operator = Du wirst sein Betreiber. Dieser Knoten verwahrt die persönlichen Daten der Mitglieder.
settings-create = Anlegen
settings-who-is-treasurer-or = Wer Kassenwart oder im Team ist, und offene Einladungen
settings-send-what-happens-here = Was hier passiert, an ein anderes Programm senden
settings-your-own-rules-for = Eigene Regeln für Preise und Warnungen
settings-services-that-node-runs = Programme, die ein Knoten für dich ausführt
settings-rare-steps-for-experts = Seltene Schritte für Fachleute
settings-only-sites-operators-can = Nur die Betreiber eines Standorts können seine Einstellungen ändern.
settings-is-removed-for-good = { $name } wird endgültig entfernt. Das geht nur, wenn es dort keine Automaten, Mitglieder oder anderen Personen gibt.
settings-currency-time-zone-and = Währung, Zeitzone und Bank
settings-paying-dues = Beitragszahlung
settings-personal-data-and-email = Persönliche Daten und E-Mail
settings-take-dues-at-this = An diesem Standort Beiträge erheben
settings-make-it-club = Zum Verein machen
settings-plans-have-their-prices = Die Preise der Beitragsarten gelten in der bisherigen Währung. Entferne zuerst die Beitragsarten.
settings-created-club-now-add = Der Verein „{ $name }“ ist angelegt. Füge jetzt seine Beitragsarten hinzu.

## Upload

upload-upload-and-check = Hochladen und prüfen
upload-this-upload-is-no = Diese Datei ist nicht mehr da. Dateien werden eine Stunde aufbewahrt: Lade sie erneut hoch.
upload-no-column-was-recognised = Keine Spalte wurde als „{ $field }“ erkannt. Wähle sie unten aus oder ergänze in der Datei eine Kopfzeile.
upload-file-cannot-be-read = Die Datei ist nicht lesbar: { $why }.
upload-under-how-columns-were = unter „So wurden die Spalten gelesen“
upload-column-in-file = Spalte in der Datei
upload-first-value = Erster Wert
upload-read-as = Gelesen als
upload-as-file-shows = Aus der Datei erkennen
upload-day-first-31-01 = Tag zuerst: 31.01.2027
upload-month-first-01-31 = Monat zuerst: 01/31/2027
upload-how-columns-were-read = So wurden die Spalten gelesen
upload-dates = Datumsformat
upload-read-file-again = Datei neu einlesen
upload-not-imported = Nicht importiert: { $columns }

## Error

error-no-money-has-moved = Es ist kein Geld geflossen.
error-it-may-still-happen = Es kann sein, dass es noch ausgeführt wird. Wenn du genau diese Seite neu lädst, geschieht es nur einmal.
error-what-you-have-paid = Was du gezahlt hast, ist nicht verloren: Bewahre die Adresse dieser Seite auf.
error-there-is-nothing-here = Hier gibt es nichts
error-link-may-be-old = Der Link ist vielleicht veraltet oder enthält einen Tippfehler.
error-not-at-this-moment = Gerade nicht möglich
error-try-again-in-little = Versuche es gleich noch einmal.
error-that-does-not-work = Das geht nicht
error-try-something-else-or = Versuche etwas anderes oder frag die Verantwortlichen.
error-technical-details = Technische Details
error-file-is-larger-than = die Datei ist größer als { $size } MiB: Teile sie auf
error-line-table-has-at = Zeile { $line }: Eine Tabelle darf höchstens { $rows } Zeilen und { $columns } Spalten haben: Teile sie auf
error-file-is-empty = die Datei ist leer
error-line-text-is-damaged = Zeile { $line }: Der Text ist beschädigt oder mischt Zeichenkodierungen: Speichere die Datei noch einmal als UTF-8
error-line-quote-is-opened = Zeile { $line }: Ein Anführungszeichen (") wird geöffnet, aber nicht geschlossen: Schließe oder entferne es
error-no-column-is-headed = keine Spalte hat die Überschrift { $header }; in Zeile { $line } steht { $headers }
error-is-not-day-write = { $typed } ist kein Datum: Schreibe es wie 2027-01-31
error-may-begin-with-day = { $typed } kann mit dem Tag oder mit dem Monat beginnen: Gib die Reihenfolge an ({ $option }) oder schreibe es wie 2027-01-31
error-xml-is-damaged-download = das XML ist beschädigt ({ $error }): Lade den Kontoauszug erneut herunter
error-somebody-else-has-changed = Jemand anderes hat das geändert, seit du die Seite geöffnet hast. Deshalb wurde nichts gespeichert. Lade die Seite neu, um die Änderung zu sehen, und nimm deine dann noch einmal vor.
error-check-before-trying-again = Falls das eine Zahlung war, prüfe vor dem nächsten Versuch, ob sie hinausgegangen ist.

## Posted form

posted-form-form-is-too-long = Das Formular ist zu lang oder kam unvollständig an. Eine Datei darf höchstens { $mib } MiB groß sein.

## Decisions

decisions-is-to-get-full = { $name } soll volle Rechte auf einem neuen Gerät bekommen, das alle bisherigen ersetzt. Stimme nur zu, wenn dir die Person selbst vor Ort oder am Telefon gesagt hat, dass es den Code { $code } zeigt.
decisions-asks-for-full-rights = { $name } bittet um volle Rechte auf einem neuen Gerät
decisions-sales = Verkäufe
decisions-payouts = Auszahlungen
decisions-sign-ins = Anmeldungen
decisions-all-things = alle Vorgänge
decisions-all-sales-are-paused = Alle Verkäufe sind pausiert
decisions-all-payouts-are-paused = Alle Auszahlungen sind pausiert
decisions-all-sign-ins-are = Alle Anmeldungen sind pausiert
decisions-all-things-are-paused = Alles ist pausiert
decisions-take-payments-into-wallet = Zahlungen annehmen, über die mehrere Personen gemeinsam verfügen
decisions-add-shared-wallet = Gemeinsames Wallet hinzufügen
decisions-do-it-even-if = Auch wenn dann zu wenige Mitzeichner bleiben, um Auszahlungen zu signieren
decisions-nothing-that-this-version = nichts, was diese Version kennt
decisions-has-lost-all-keys = { $member } hat alle Schlüssel verloren und signiert künftig mit { $key }
decisions-machine-stands-at = Automat { $id } steht am Standort { $site }
decisions-alone-runs-site-all = { $operator } betreibt den Standort { $site } allein: Alle anderen Ämter dort enden
decisions-whoever-gets-proposers-link = wer den Link der vorschlagenden Person bekommt, wird zum Betreiber { $member }
decisions-is-called-and-costs = { $id } heißt { $name } und kostet { $price }, überall, wo es verkauft wird
decisions-limit-on-what-may = das Limit dafür, was { $operator } aus Bargeld, Lightning und Kredit schulden darf, ändert sich auf { $sats_max }
decisions-is-released-from-their = { $who } wird vom Standort { $site } freigegeben: Rollen, Aussetzung und Mitgliedschaft dort enden, offene Rechnungen werden erlassen
decisions-becomes-home-of = { $home } wird der Heimatstandort von { $who }
decisions-go-on = { $part } laufen weiter
decisions-is-called = heißt { $name }
decisions-has-exactly-these-roles = hat künftig genau diese Rollen: { $roles }
decisions-is = hat den Status „{ $status }“
decisions-signs-with-only = signiert nur mit { $key }
decisions-give-them-this-role = Diese Rolle vergeben
decisions-take-this-role-away = Diese Rolle entziehen
decisions-their-other-roles-stay = Die anderen Rollen bleiben.
decisions-it-takes-effect-when = Das gilt, sobald mehr als die Hälfte der Betreiber zugestimmt hat.
decisions-make-somebody-operator-copayer = Jemandem eine Rolle im Verbund geben oder entziehen, etwa Betreiber.
decisions-change-federation-roles = Rollen im Verbund ändern
decisions-make-one-operator-only = Einen Standort einem einzigen Betreiber überlassen.
decisions-assign-site = Standort zuweisen
decisions-end-members-roles-suspension = Rollen, Aussetzung und Mitgliedschaft eines Mitglieds an einem Standort beenden und seine offenen Rechnungen erlassen.
decisions-release-member = Mitglied freigeben
decisions-let-node-take-lightning = Einem Knoten erlauben, Lightning-Zahlungen anzunehmen, oder das beenden.
decisions-set-up-lightning = Lightning einrichten
decisions-you-can-do-this = Das kannst du allein tun, und es gilt sofort für den ganzen Verbund. Zum Fortsetzen braucht es mehr als die Hälfte der Betreiber.
decisions-stop-all-sales-payouts = Im Notfall einen Teil des Verbunds pausieren, etwa alle Verkäufe.
decisions-propose-decision = Beschluss vorschlagen
decisions-propose-to-resume = Fortsetzen vorschlagen
decisions-approve-this-decision = Diesem Beschluss zustimmen?
decisions-reason = Grund
decisions-approved-by = Zugestimmt haben
decisions-expires = Läuft ab
decisions-takes-effect = Gilt ab

## Partners

partners-there-are-no-partners = Es gibt keine Partner. Schließen zwei Verbünde einen Vertrag, sind ihre Mitglieder beim jeweils anderen zu Gast. Das richten die Leute, die die Knoten beider Seiten betreiben, gemeinsam ein.
partners-guests-are-shut-out = Die Gäste werden auf beiden Seiten gesperrt, und ihre Guthaben gehen an den eigenen Verbund zurück. Ein Neubeginn braucht einen Beschluss.
partners-close-to-its-members = Für seine Mitglieder schließen
partners-open-to-its-members = Für seine Mitglieder öffnen
partners-propose-payout = Auszahlung vorschlagen
partners-ask-for-its-figures = Seine Zahlen anfordern
partners-make-statement-now = Jetzt abrechnen

## All actions

all-actions-there-is-no-such = Diese Aktion gibt es nicht.

## Inputs

inputs-sats = Sats
inputs-choose = Auswählen…

## Forms

forms-fill-in = Fülle „{ $label }“ aus.
forms-write-day-like-2027 = Schreib das Datum so: 2027-01-31.

## Addons

addons-add-on-is-container = Ein Add-on ist ein Container oder eine kleine virtuelle Maschine, die ein Knoten für deinen Standort ausführt, etwa ein Wiki.
addons-it-stops-running-for = Es wird endgültig beendet.
addons-publisher = Herausgeber
addons-its-pages-are-for = Seine Seiten sind für
addons-release = Release { $number }: { $version }
addons-roll-back = Zurückrollen
addons-log-of = Protokoll von { $id }
addons-build-log-of-release = Build-Protokoll zu Release { $number } von { $addon_id }
addons-it-is-empty = Es ist leer.

## Files

files-there-are-no-files = Es gibt keine Dateien für dich.
files-older-files = Ältere Dateien
files-on-pages-of-node = auf den Seiten des Knotens { $node }
files-for-staff = für das Team
files-for-members = für Mitglieder
files-for-everybody = für alle
files-remove-for-good = Endgültig entfernen
files-who-can-open-it = Wer sie öffnen darf
files-file = Datei

## Log

log-only-lines-with = Nur Zeilen mit
log-such-as-level-warn = Etwa „level:warn since:2h mail“. Das ist nur das Protokoll dieses Knotens.
log-no-such-line = Keine passende Zeile.
log-older-lines = Ältere Zeilen

## Programs

programs-pricing-script-sets-prices = Ein Preisskript legt Preise fest, gibt Mitgliedern einen Aktionspreis oder löst eine Warnung aus. Jemand programmiert es, und die Betreiber stimmen zu. Für feste Preise nimm eine Preisliste.
programs-it-has-failed-since = Es schlägt seit { $time } fehl. Wo es fehlschlägt, gilt der Listenpreis.
programs-run-version = Version { $number } ausführen
programs-version = Version { $number } ({ $digest })

## Webhooks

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

## Data copy

data-copy-all-data-about = Alle Daten über { $member_id }
data-copy-this-is-what-federation = Das speichert der Verbund zurzeit. Die Datei enthält auch die Schlüssel und Signaturen. Zeiten sind in UTC angegeben.
data-copy-texts-that-are-not = Texte, die nicht für das Team bestimmt sind, etwa private Nachrichten, erscheinen als [encrypted]. Sie stehen nur in der Kopie, die das Mitglied selbst abruft.
data-copy-download-as-json = Als JSON herunterladen
data-copy-all-data-about-me = Alle Daten über mich
data-copy-all-data-about-this = Alle Daten über dieses Mitglied

## Join

join-this-is-not-whole = Dieser Einladungslink ist unvollständig. Kopiere ihn noch einmal, bis zum letzten Zeichen.
join-cannot-be-reached-from = { $url } ist von diesem Server aus nicht erreichbar: { $why }
join-does-not-accept-this = { $url } nimmt diese Einladung nicht an. Vielleicht ist sie abgelaufen: Bitte um eine neue.
join-you-have-signed-in = Du hast dich inzwischen per E-Mail angemeldet und brauchst diese Einladung nicht mehr.
join-and = { $first } und { $second }
join-you-are-invited = Du bist eingeladen
join-join-as = Mach bei { $name } als { $role } mit.
join-club-keeps-its-members = Der Verein verwahrt die Daten seiner Mitglieder auf einem anderen Knoten. Öffne diese Einladung dort:
join-to-join-your-browser = Zum Beitreten erzeugt dein Browser einen Schlüssel und braucht dafür dieses eine Mal Skripte. Oder führe das hier auf einem Computer aus:
join-this-browsers-key-has = Der Schlüssel dieses Browsers hat eingeschränkte Rechte. Öffne den Link in dem Browser, mit dem du beigetreten bist.
join-you-are-signed-in = Du bist als { $name } angemeldet.
join-first-site-that-you = Der erste Standort, dem du beitrittst, betreut dich: Sein Team sieht dein Bitcoin-Guthaben.
join-what-shall-we-call = Wie sollen wir dich nennen?
join-your-member-id-is = Deine Mitglieds-ID ist
join-members-and-staff-of = Die Mitglieder und das Team deines Standorts können deinen Namen lesen, ebenso, wer diesen Knoten betreibt. Ein Spitzname genügt. Dieser Browser wird dein Schlüssel, nimm also deinen eigenen und kein privates Fenster.
join-join = Beitreten
join-this-invitation-is-for = Hier ist { $name } angemeldet, aber diese Einladung ist für jemand anderen. Öffne sie im Browser der eingeladenen Person.

## Keys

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
keys-it-can-then-no = Anmelden und Signieren sind damit dann nicht mehr möglich. Das lässt sich nicht rückgängig machen.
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

## Personal data

personal-data-contact-details = Kontaktdaten
personal-data-name-and-keys = Name und Schlüssel
personal-data-prepaid-balance = Guthaben
personal-data-purchases = Käufe
personal-data-tasks = Aufgaben
personal-data-task-lists = Aufgabenlisten
personal-data-earlier-states-of-membership = Verlauf der Mitgliedschaft
personal-data-entries-in-books = Buchungen
personal-data-door-entries = Zutritte
personal-data-email-settings = E-Mail-Einstellungen
personal-data-emails = E-Mails
personal-data-versions-of-contracts = Vertragsversionen
personal-data-receipts-for-signed-actions = Belege für signierte Aktionen
personal-data-my-details = Meine Daten
personal-data-this-erases-your-details = Das löscht deine Angaben, deinen Namen, Nachrichten und andere Texte, Transponder und Zutritte sowie dein Passwort. Niemand kann sie wiederherstellen. Deine ID und die Beträge in der Buchhaltung bleiben.
personal-data-personal-data = Persönliche Daten
personal-data-no-node-keeps-personal = Noch verwahrt kein Knoten persönliche Daten.
personal-data-all-of-it-is = Alle Angaben sind freiwillig und werden verschlüsselt gespeichert. Lesen kann sie das Team des Vereins und wer den Server { $nodes } betreibt.
personal-data-you-get-invoices-and = Du bekommst Rechnungen und Warnungen, aber keine Neuigkeiten, Erinnerungen oder Belege.
personal-data-get-all-email = Alle E-Mails erhalten
personal-data-you-get-invoices-and-warnings = Du bekommst Rechnungen und Warnungen, außerdem Neuigkeiten, Erinnerungen und Belege.
personal-data-get-only-essential-email = Nur wichtige E-Mails erhalten

## Roles

roles-this-is-for-guests = Das ist für Gäste und Helfer, die keine Rechnungen bekommen. Mitglieder stellen ihren Antrag auf der öffentlichen Seite, oder du fügst sie unter „Mitglieder“ hinzu.
roles-they-cannot-sign-in = Die Person kann sich noch nicht anmelden: Lade sie auf ihrer Seite ein.
roles-treasurer-sees-all-members = Ein Kassenwart sieht alle Mitglieder, korrigiert ihre Daten und bucht Zahlungen. Das Team kümmert sich um Produkte, Bestand, Bargeld und Transponder. Ein Auffüller füllt nur Automaten auf. Ein Betreiber darf alles.
roles-hand-it-to = Übergeben an
roles-loses-role-and-all = { $name } verliert sofort die Rolle und jeden Einblick, den sie gibt, bleibt aber Mitglied.
roles-hand-over = Übergeben
roles-hand-over-role-of = Eine Rolle von { $name } übergeben
roles-give-role = Rolle vergeben
roles-who-has-role = Wer eine Rolle hat
roles-nobody-has-role-here = Hier hat niemand eine Rolle.
roles-choose-member = Wähle ein Mitglied.
roles-is-now = { $name } ist jetzt { $role }.
roles-ends = Endet
roles-waits-for-their-consent = Wartet auf Zustimmung der Person: { $terms }
roles-whoever-has-link-of = Alle mit dem Link ({ $used } von { $uses } genutzt)
roles-invited-as = Eingeladen als { $role }
roles-week = Eine Woche
roles-day = Einen Tag
roles-month = Einen Monat
roles-year = Ein Jahr
roles-create-invitation-link = Einladungslink erstellen
roles-how-many-people = Wie viele Personen
roles-works-for = Gültig für
roles-open-invitations = Offene Einladungen
roles-there-are-none = Es gibt keine.

## Link

link-nearly-there = Gleich geschafft
link-this-page-goes-on = Es geht von selbst weiter.
link-this-is-no-sign = Das ist kein Anmeldelink. Wurde er abgeschnitten?
link-this-sign-in-link = Dieser Anmeldelink ist abgelaufen. Fordere einen neuen an.
link-this-browser-is-signed = Dieser Browser ist als { $name } angemeldet. Um dich als jemand anderes anzumelden, öffne den Link in einem anderen Browser oder in einem privaten Fenster.
link-this-link-signs-you = Dieser Link meldet dich bei { $site } als Mitglied „{ $id }“ an. Mach nur weiter, wenn du das bist. Er gilt einmal, und dieser Browser bleibt angemeldet. Nimm also dein eigenes Gerät.
link-your-browser-makes-key = Dein Browser erzeugt dafür einen Schlüssel und braucht dazu Skripte.
link-this-sign-in-link-has = Dieser Anmeldelink wurde schon benutzt. Fordere einen neuen an.

## Sign in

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

## Bitcoin

bitcoin-wallet-and-copayers = Wallet und Mitzeichner
bitcoin-still-with-operators-such = Noch bei Betreibern, etwa Bargeld
bitcoin-payout = Auszahlung
bitcoin-purpose = Zweck
bitcoin-proposed = Vorgeschlagen
bitcoin-by = Von
bitcoin-amount-in-sats = Betrag in Sats
bitcoin-about = Etwa { $worth }
bitcoin-in-wallet = Im Wallet, ohne offene Auszahlungen
bitcoin-owed-to-members-and = Schulden bei Mitgliedern und anderen
bitcoin-free-to-pay-out = Frei für Auszahlungen
bitcoin-there-has-been-no = Es gab noch keine Auszahlung. Bitcoin verlassen das Wallet erst, wenn genug Mitzeichner signiert haben.
bitcoin-payouts = Auszahlungen
bitcoin-purpose-or-name = Zweck oder Name
bitcoin-pay-refunds-that-members = Von Mitgliedern angeforderte Erstattungen auszahlen
bitcoin-pay-agreed-shares-of = Vereinbarte Umsatzanteile auszahlen
bitcoin-merge-small-coins-to = Kleine Coins zusammenlegen, um später Gebühren zu sparen
bitcoin-what-to-pay = Was ausgezahlt wird
bitcoin-federations-rules-may-allow = Je nach den Regeln des Verbunds sind Auszahlungen nur an Adressen auf dieser Liste erlaubt.
bitcoin-refunds-and-shares = Erstattungen und Anteile
bitcoin-propose-payout = Auszahlung vorschlagen

## Claim

claim-purchase = Kauf
claim-claim-code = Erstattungscode
claim-both-are-on-page = Beides steht auf der Seite des Kaufs, bei dem nichts herauskam.
claim-redeem = Einlösen
claim-this-is-no-claim = Das ist kein Erstattungscode. Wurde er abgeschnitten?

## Cover

cover-federations-staff = das Team des Verbunds
cover-are-still-in-earlier = { $sats } liegen noch in einem früheren Wallet. Übertrage sie ins aktuelle.
cover-short = { $size } zu wenig
cover-to-spare = { $size } übrig
cover-operators-have-yet-to = Davon müssen Betreiber noch { $part } einzahlen.
cover-wallet-holds-and-federation = Im Wallet liegen { $has }, und der Verbund schuldet { $owes }.{ $unbacked } Deckung: { $left }.
cover-cash = Bargeld
cover-lightning-payments = Lightning-Zahlungen
cover-credit-limits = Kreditlimits
cover-of = { $value } aus { $what }
cover-federation-is-going-through = Der Verbund geht nach dem Upgrade seine Bücher durch. Bargeld, Kreditlimits und Auszahlungen müssen vielleicht ein paar Minuten warten.
cover-wallet-lacks-to-cover = Im Wallet fehlen { $lacks }, um die Schulden des Verbunds zu decken.
cover-debt-of-is-limit = Derzeit schuldet { $who } { $total } ({ $parts }). Das Limit liegt bei { $limit }.
cover-on-protocol-version-one = In Protokollversion { $protocol_version } kann ein Betreiber allein erfundenes Bargeld zu Bitcoin machen, Mitgliedern anderer Betreiber Rechnungen stellen oder sie übernehmen, sich einem Vertrag entziehen und gemeinsame Kontingente aufbrauchen. Ein ausgeschlossenes Mitglied behält sein Amt. Diese Lücken bleiben bis zum Upgrade auf Version { $since_version } offen.
cover-guests-refund = Erstattung für einen Gast
cover-refund-for = Erstattung für { $who }
cover-refund-for-of = Erstattung für { $who } von { $home }
cover-shares-of = Anteile von { $who }
cover-owed-to-partner-federation = Schuld bei einem Partnerverbund.
cover-all-of-it-was = Alles davon wurde ins Wallet eingezahlt.
cover-never-reached-wallet-it = { $amount } kamen nie im Wallet an: Das ist Kredit, den { $who } gewährt hat.
cover-never-reached-wallet-it-is = { $amount } kamen nie im Wallet an: Die schuldet { $who } aus Bargeld oder Lightning.
cover-not-known-before-protocol = vor Protokollversion 2 nicht bekannt
cover-before-after = vorher { $before }, nachher { $after }
cover-afterwards-wallet-lacks-to = Danach fehlen im Wallet { $lacks }, um die Schulden zu decken.
cover-is-suspended-or-has = { $member } ist ausgesetzt oder ausgetreten.
cover-lightning = Lightning
cover-it-is-paid-from = Das wird von deinem Guthaben bezahlt. Lade es zuerst über die Blockchain auf. Eine Aufladung über deinen eigenen Lightning-Knoten erhöht nur deine Schuld.
cover-pay-what-you-owe = Deine Schuld begleichen
cover-pay = Bezahlen
cover-owed-by = Schuldner
cover-debt = Schuld
cover-limit = Limit
cover-propose-another-limit = Anderes Limit vorschlagen
cover-what-operators-owe = Was Betreiber schulden

## Payout

payout-this-moves-coins-into = Das überträgt Coins ins neue Wallet, dessen erste Adresse { $address } ist. Signiere nur, wenn du diese Adresse mit seinen Mitzeichnern abgeglichen hast.
payout-bitcoin-network-has-seen = Das Bitcoin-Netzwerk hat die Transaktion gesehen.
payout-server-to-send-it = Das Senden durch einen Server
payout-bitcoin-network-to-confirm = Die Bestätigung im Bitcoin-Netzwerk. Das dauert oft eine Stunde.
payout-you-need-buttons-below = Die Schaltflächen unten brauchst du nur, wenn sie einen Tag oder länger unbestätigt bleibt.
payout-proposed-by-on = Vorgeschlagen von { $name } am { $time }.
payout-all-payouts = Alle Auszahlungen
payout-at-todays-rate = Zum heutigen Kurs
payout-network-fee = Netzwerkgebühr
payout-wallets-cover = Rest nach Abzug aller Schulden
payout-transaction = Transaktion
payout-on-list-as = Steht als „{ $name }“ auf der Liste.
payout-this-address-has-never = An diese Adresse wurde noch nie gezahlt.
payout-what-is-paid = Was ausgezahlt wird
payout-approvals = Zustimmungen
payout-signatures = Signaturen
payout-waits-for = Wartet auf
payout-approve-only-if-you = Stimme nur zu, wenn du Adresse und Betrag geprüft hast. Gezahlt wird erst, wenn außerdem genug Mitzeichner mit ihren Wallets signiert haben.
payout-approve-paying = Der Auszahlung von { $amount } zustimmen?
payout-copayers-have-to-sign = Die Mitzeichner müssen die neue Transaktion signieren.
payout-second-transaction-pays-higher = Eine zweite Transaktion zahlt eine höhere Gebühr für beide. Die Mitzeichner müssen sie signieren.
payout-once-payout-is-approved = Nach der Zustimmung lässt sich eine Auszahlung nur mit einer Transaktion zurück ins Wallet abbrechen. Die kostet eine Gebühr, und die Mitzeichner müssen sie signieren.
payout-copayers = Mitzeichner

## Psbt

psbt-it-is-neither-bytes = es sind weder Bytes noch Base64, Hexadezimal, JSON oder Teile von QR-Codes; speichere die signierte PSBT mit dem Programm des Signierers
psbt-it-is-empty = der Inhalt ist leer
psbt-this-is-no-psbt = Das ist keine PSBT: { $why }.
psbt-this-is-finished-transaction = Das ist eine fertige Transaktion, { $txid }, keine PSBT. Reiche die PSBT ein, die der Signierer vor dem Fertigstellen zurückgibt (bei Bitcoin Core die Antwort von walletprocesspsbt, bei einer Speicherkarte die Datei mit der Endung .psbt); die Knoten stellen sie fertig und senden sie.
psbt-it-is-error-of = es ist eine Fehlermeldung des Signierers: { $said }
psbt-you-have-signed-you = Du hast signiert. Du kannst auch einreichen, was ein anderer Mitzeichner signiert hat.
psbt-this-federation-has-no = Dieser Verbund hat kein nutzbares Wallet.
psbt-signed-file = Signierte Datei
psbt-or-paste-it-or = Oder füge sie oder den Text ihrer QR-Codes ein
psbt-1-open-transaction-in = 1. Öffne die Transaktion in deinem Bitcoin-Wallet, vergleiche dort Adresse und Betrag und signiere sie.
psbt-download-psbt = PSBT herunterladen
psbt-show-as-qr-code = Als QR-Code zeigen
psbt-qr-code-for-coldcard = QR-Code für Coldcard
psbt-part-of-of-transaction = Teil { $number } von { $total } der Transaktion
psbt-2-bring-back-what = 2. Reiche hier ein, was dein Wallet signiert hat.
psbt-hand-in-signature = Signatur einreichen
psbt-sign-it = Signieren
psbt-choose-psbt-that-your = Wähle die PSBT, die dein Wallet signiert hat, oder füge sie ein.

## Batch

batch-it-is-decided-and = Es ist beschlossen und in Kraft.
batch-this-is-too-long = Das ist zu lang zum Speichern.
batch-there-is-nothing-to = Es gibt nichts zu tun.

## Signing

signing-that-page-was-open = Die Seite war zu lange offen. Lade sie neu und versuch es noch einmal.

## Pages

pages-and-more = Und { $count } mehr.
pages-code-or-recovery-code = Code oder Wiederherstellungscode
pages-sign = Signieren
pages-is-it-you = Bist du es?
pages-what = Was
pages-why-it-has-failed = Warum es fehlschlug
pages-only-part-was-saved = Nur ein Teil wurde gespeichert
pages-of-done = { $done } von { $total } erledigt
pages-you-can-leave-this = Du kannst diese Seite verlassen. Der Vorgang läuft weiter.
pages-not-everything-could-be = Nicht alles ließ sich speichern. Was erledigt ist, bleibt erledigt, und ein neuer Versuch macht nichts doppelt.

## Machine

machine-there-is-no-such = Diesen Automaten gibt es nicht.
machine-if-it-did-not = Falls nichts herauskam, gib das Bargeld selbst zurück.
machine-buyer-has-money-back = Der Käufer hat sein Geld zurück. Deine Antwort korrigiert nur den Bestand.
machine-it-came-out = Es kam heraus
machine-it-did-not = Es kam nichts
machine-slot = Fach { $slot }
machine-cannot-sell = Kein Verkauf möglich
machine-sold-out = Ausverkauft
machine-these-slots-are-wired = Diese Fächer sind angeschlossen und noch frei: { $slots }.
machine-no-product-is-in = Noch liegt kein Produkt in einem Fach.
machine-it-has-reported-no = Er hat keine Messwerte und kein Bargeld gemeldet.
machine-sensors-and-cash = Sensoren und Bargeld
machine-do-this-only-if = Tu das nur, wenn sein Computer das Journal verloren hat oder er in Quarantäne ist. Ein laufender Verkauf gilt dann als unklar.
machine-it-has-never-been = Er war noch nie online.
machine-last-heard-from-on = Letzter Kontakt am { $time }.
machine-sells-nothing-and-opens = { $name } verkauft nichts und öffnet für niemanden, bis du das Gerät wieder einschaltest.
machine-switch-off = { $name } ausschalten?
machine-switch-on = Einschalten

## Machines

machines-switched-off = Ausgeschaltet
machines-selling = In Betrieb
machines-not-selling = Kein Verkauf
machines-machine = Automat
machines-of-which-empty = { $total }, davon { $empty } leer
machines-there-is-no-machine = Es gibt noch keinen Automaten. Starte den Agenten auf dem Computer des Automaten und gib den Code ein, den er zeigt.
machines-i-have-seen-it = Gesehen

## Pick list

pick-list-there-is-no-machine = Es gibt keinen Automaten, den du auffüllst.
pick-list-nothing-all-slots-are = Nichts: Alle Fächer sind voll.
pick-list-routes = Touren
pick-list-all-machines = Alle Automaten
pick-list-not-all-machines-fit = Nicht alle Automaten passen auf eine Liste. Wähle eine Tour.
pick-list-take-along = Mitnehmen
pick-list-to-put-in = { $bring } nachfüllen
pick-list-to-put-in-past = { $bring } nachfüllen, { $expired } abgelaufen
pick-list-short-name-such-as = Kurzname, etwa montag
pick-list-stop = Station { $number }
pick-list-use-name-of-route = Um eine Tour zu ändern, gib ihren Namen an. Eine Tour ohne Stationen wird entfernt.
pick-list-plan-route = Tour planen

## Price lists

price-lists-you-set-prices-at = Du legst an keinem Standort Preise fest.
price-lists-add-price-list = Preisliste hinzufügen
price-lists-price-list-gives-members = Mit einer Preisliste gelten für Mitglieder, eine Gruppe oder alle andere Preise, dauerhaft oder für einige Tage.
price-lists-purchases-that-are-under = Laufende Käufe behalten ihren Preis.
price-lists-name-such-as-summer = Name, etwa Sommer
price-lists-for-whom-empty-for = Für wen: leer für alle, „member“ für Mitglieder oder der Name einer Gruppe
price-lists-first-day-if-not = Erster Tag, falls nicht heute
price-lists-last-day-if-it = Letzter Tag, falls befristet
price-lists-instead-of = { $name }, statt { $price }
price-lists-for-members-or-group = Für Mitglieder oder eine Gruppe: Prozent Rabatt auf alle anderen Produkte
price-lists-write-percent-as-whole = Gib die Prozent als ganze Zahl an.

## Products

products-with-its-currency = mit Währung
products-sold-in = Erhältlich in
products-add-product = Produkt hinzufügen
products-there-are-no-products = Es gibt noch keine Produkte.
products-product-or-machine = Produkt oder Automat
products-price = Preis ({ $unit })
products-photo = Foto
products-slot = { $machine }, Fach { $slot }
products-put-it-in-slot = In ein Fach legen
products-only-empty-slots-are = Zur Wahl stehen nur leere Fächer.
products-there-is-no-such = Dieses Produkt gibt es nicht.
products-photo-of = Foto von { $name }
products-it-is-in-no = Es liegt noch in keinem Automaten.
products-of-left = Noch { $left } von { $capacity }
products-all-products = Alle Produkte
products-price-named = Preis: { $why }
products-photo-named = Foto: { $why }
products-saved = { $name } gespeichert.

## Restock

restock-you-fill-no-such = Diesen Automaten füllst du nicht auf.
restock-that-was-last-slot = Das war das letzte Fach.
restock-in-machine = Im Automaten
restock-last-counts = Letzte Zählungen
restock-back-to-pick-list = Zurück zur Packliste
restock-fill = { $machine } auffüllen
restock-expected-of = Erwartet: { $expected } von { $capacity }.
restock-are-held-for-purchases = Für laufende Käufe reserviert: { $count }. Zähle sie als vorhanden mit.
restock-past-their-date-take = Abgelaufen: { $count }. Nimm sie heraus.
restock-save-and-go-on = Speichern und weiter

## Sites

sites-created-site = Standort „{ $name }“ ({ $id }) angelegt.

## Submit

submit-its-id-is = Die ID ist { $id }

## Cash

cash-in-cash = { $amount } in bar
cash-ask-whoever-runs-this = Frag den Betreiber dieses Automaten nach deinem Bargeld: Es ist vermerkt.
cash-take-your-from-coin = Nimm deine { $change } aus der Münzrückgabe. Liegt dort nichts, frag den Betreiber dieses Automaten.
cash-of-are-in = { $paid } von { $price } eingeworfen.
cash-it-did-not-come = Es kam nichts heraus
cash-machine-cannot-say-if = Der Automat weiß es nicht. Falls nichts herauskam, frag seinen Betreiber nach deinem Bargeld.
cash-cash-inside-sold-in = Bargeld: { $inside } im Automaten, insgesamt für { $sold } verkauft.
cash-all-counts-together-differed = Alle Zählungen zusammen wichen um { $difference } ab.
cash-of-change-did-not = { $owed } Wechselgeld kamen nicht heraus

## Inventory

inventory-at = Am Standort { $site }
inventory-on-its-way-from = Unterwegs von { $site } nach { $to }
inventory-lent-to = Verliehen an { $borrower }
inventory-lent-to-until = Verliehen an { $borrower } bis { $until }
inventory-to = bis { $until }
inventory-reserved-by-for = Reserviert von { $member }: { $from }{ $until }
inventory-from-to = { $units } × { $product } von { $from_site } nach { $to_site }
inventory-everybody = alle
inventory-members = Mitglieder
inventory-group = die Gruppe { $group }
inventory-today = heute
inventory-for-from-on = Für { $whom } ab { $from }
inventory-for-from-to = Für { $whom } von { $from } bis { $until }
inventory-off-what-it-does = { $span }, { $percent } % Rabatt auf alles, was sie nicht nennt

## Lightning

lightning-top-ups-only = Aufladungen und sonst nichts
lightning-top-ups-and-machines = Aufladungen und die Automaten bei { $sites }
lightning-node-takes-no-lightning = Knoten { $node } nimmt kein Lightning mehr an
lightning-node-takes-lightning-for = Knoten { $node } nimmt Lightning an, für { $purposes }; { $operator } darf dafür bis zu { $most } schulden
lightning-nothing-now = zurzeit nichts
lightning-payments-up-to = Zahlungen bis { $most }
lightning-node-takes-for-owed = Knoten { $name } nimmt { $takes } an, für { $purposes }. { $operator } schuldet { $owed } von höchstens { $most }.
lightning-node-key = Schlüssel dieses Knotens:
lightning-machine-has-dispensed-and = Automat { $machine } hat die Ware ausgegeben, und der Käufer hat die { $price } zurückbekommen. { $loss } Den Preis schuldet { $operator }.
lightning-is-off = Lightning ist ausgeschaltet
lightning-is-starting = Es startet gerade. Aktualisiere diese Seite in ein paar Sekunden.
lightning-introduction = Mit Lightning zahlt man eine Dose in einer Sekunde und fast ohne Gebühren. Dieser Server kann einen eigenen Lightning-Knoten betreiben. Du brauchst etwas Bitcoin und einen Anbieter, der ihm einen Kanal verkauft, über den Zahlungen eingehen.
lightning-switch-on = Lightning einschalten
lightning-needs-real-backend = Das simulierte Netz hat kein Lightning. Wähle zuerst auf der Seite „Dieser Server“ ein echtes Bitcoin-Backend.
lightning-provider = Knoten des Anbieters
lightning-provider-hint = KEY@HOST:PORT eines Lightning-Anbieters (LSP), der LSPS1 unterstützt, von seiner Website. Wähle einen, dem du vertraust, denn du zahlst im Voraus. Du kannst ihn später eintragen.
lightning-provider-unreadable = Schreib den Knoten des Anbieters als KEY@HOST:PORT, mit einem Schlüssel aus 66 Zeichen. Tor-Adressen gehen nicht.
lightning-token = Zugangscode
lightning-token-hint = Nur falls der Anbieter dir einen gegeben hat.
lightning-settings-saved = Die Einstellungen sind gespeichert, und Lightning startet damit.
lightning-not-running = Lightning läuft noch nicht
lightning-refresh = Aktualisieren
lightning-can-receive = Kann empfangen
lightning-at-once = bis zu { $sats } auf einmal
lightning-yours-in-channels = Dein Anteil in Kanälen
lightning-coming-back = { $sats } kommen noch aus geschlossenen Kanälen zurück
lightning-in-wallet = Im Wallet des Knotens
lightning-reserved = und { $sats } als Reserve zum Schließen von Kanälen
lightning-you-owe = Du schuldest dem Verbund
lightning-of-limit = von höchstens { $sats }
lightning-steps = Schritte zum Empfang von Zahlungen
lightning-step-done = Erledigt
lightning-step-words = Schreib die Wiederherstellungswörter auf
lightning-step-words-detail = Die Sicherungen des Servers lassen den Lightning-Knoten aus.
lightning-step-fund = Zahl in das Wallet des Knotens ein
lightning-step-fund-detail = Es hält für jeden Kanal { $reserve } in Reserve. Rechne die Gebühr des Anbieters dazu, wenn du sie nicht aus einem anderen Wallet zahlst.
lightning-step-buy = Kauf Empfangskapazität
lightning-step-buy-detail = Gegen eine Gebühr öffnet ein Anbieter mit eigenem Geld einen Kanal. So viel kann man darüber an dich zahlen.
lightning-step-allow = Lass die Betreiber dein Limit festlegen
lightning-step-allow-detail = Zahlungen landen in deinem Knoten, also schuldest du sie dem Verbund. Am Limit pausiert Lightning, bis du zahlst.
lightning-show-words = Wörter anzeigen
lightning-recovery-words = Wiederherstellungswörter
lightning-words-explained = Schreib diese Wörter auf Papier und zeig sie niemandem. In jedem Bitcoin-Wallet holen sie die Coins aus dem Wallet dieses Knotens zurück. Geht die Platte verloren, heb sie auf und bitte deine Gegenstellen, die Kanäle zu schließen: Mit den Wörtern lässt sich dann auch dein Anteil finden.
lightning-add-funds = Einzahlen
lightning-address-explained = Sende Bitcoin an diese Adresse. Sie gehört deinem eigenen Lightning-Knoten, nicht dem Verbund. Das Geld erscheint nach einem Block, meist binnen einer halben Stunde.
lightning-choose-provider = Anbieter wählen
lightning-buy-capacity = Kapazität kaufen
lightning-asking-is-free = Du siehst den Preis, bevor du zahlst.
lightning-capacity = Kapazität in Sats
lightning-capacity-hint = Etwa so viel, wie du verkaufst, bis du den Kanal leerst.
lightning-days = Tage
lightning-days-hint = Mindestens so lange hält der Anbieter den Kanal offen.
lightning-days-unreadable = Schreib die Tage als ganze Zahl, etwa 90.
lightning-ask-for-price = Preis anfragen
lightning-offer-made = Der Anbieter hat ein Angebot gemacht.
lightning-your-order = Deine Bestellung
lightning-your-debt = Was du schuldest
lightning-order-for = { $sats } Empfangskapazität für { $days } Tage
lightning-order-price-on-chain = Sie kostet on-chain { $sats } und die Netzwerkgebühr.
lightning-order-price-by-lightning = { $sats } aus einem Lightning-Wallet zahlen
lightning-order-paid = Die Bestellung ist bezahlt.
lightning-order-waits = Sie ist bezahlt. Der Anbieter öffnet den Kanal, sobald die Zahlung bestätigt ist; das kann eine Stunde dauern. Lass diesen Server laufen.
lightning-order-refunded = Der Anbieter konnte den Kanal nicht öffnen und zahlt dein Geld zurück. Du kannst neu bestellen.
lightning-order-expired = Dieses Angebot ist abgelaufen. Frag einen neuen Preis an.
lightning-pay-from-wallet = Aus dem Wallet des Knotens zahlen
lightning-pay-invoice = Rechnung bezahlen
lightning-pay-explained = Bezahle eine Rechnung deines eigenen Wallets, um deine Einnahmen abzuheben. Der Kanal kann dann wieder so viel empfangen.
lightning-lnd-is-yours = Dieser Server nutzt dein eigenes LND. Verwalte sein Wallet und seine Kanäle mit lncli.
lightning-propose-limit = Limit vorschlagen
lightning-channels = Kanäle
lightning-no-channel-yet = Es gibt keinen Kanal.
lightning-peer = Gegenstelle
lightning-yours = Dein Anteil
lightning-buyers-fee = Gebühr des Käufers für { $sats }
lightning-channel-opening = Wird geöffnet
lightning-channel-usable = In Betrieb
lightning-channel-closes = Der Kanal wird geschlossen. Dein Anteil kommt nach einigen Blöcken im Wallet des Knotens an.
lightning-close-channel = Kanal schließen
lightning-close-explained = Deine { $sats } gehen ins Wallet des Knotens, und die Kapazität des Kanals ist verloren.
lightning-close-by-force = Ohne die Gegenstelle schließen, was mehr kostet und Tage dauert
lightning-close-costs = Die Netzwerkgebühr kostet dich etwa { $fee }.
lightning-close-last = Das ist dein einziger Kanal. Ohne ihn nimmt dieser Knoten keine Lightning-Zahlungen an.
lightning-close = Schließen
lightning-invoice = Lightning-Rechnung
lightning-invoice-paid = { $sats } und eine Gebühr von { $fee } sind bezahlt.
lightning-payment-pending = Die Zahlung ist noch unterwegs.
lightning-withdraw = Aus dem Wallet abheben
lightning-amount = Betrag in Sats
lightning-withdraw-hint = Lass das Feld leer, um den Betrag aus einem eingefügten Zahlungslink zu senden, sonst alles außer der Reserve.
lightning-sent = { $sats } in der Transaktion { $txid } gesendet.
lightning-where-codes-are = Um Codes für die Fächer zu drucken, öffne einen Automaten und wähle „Lightning-Codes“.
lightning-debt-explained = Deine Anteile an Verkäufen tilgen das zuerst. Für den Rest lade unter „Meine Seite“ dein Guthaben über die Blockchain auf und zahle davon. An diese Adresse kannst du auch die Coins des Knotens auszahlen.
lightning-limit-allows = aber dein Limit erlaubt nur { $sats }
lightning-sent-all = Alles außer der Reserve in der Transaktion { $txid } gesendet.
lightning-server-restarts = Der Server startet neu, wenn du das speicherst.

## Offer

offer-and = { $first } und { $next }
offer-machine-moves-from-to = Automat { $machine } zieht von { $site } nach { $to_site } um, wo der Vertrag mit { $who } nicht mehr für ihn gilt.
offer-may-owe-up-to = { $who } darf das Bitcoin-Guthaben um bis zu { $credit } überziehen, als Kredit von { $by }.
offer-becomes-at = { $who } wird { $roles } bei { $site }.
offer-pays-dues = { $payer } zahlt die Beiträge
offer-less = { $plan }, abzüglich { $percent } %
offer-joins-club-at-and = { $who } tritt dem Verein am Standort { $site } bei ({ $price }); Beiträge fallen ab dem Tag der Annahme an. Der Verein kann dann die persönlichen Daten sehen und wird zum Heimatstandort, falls es noch keinen gibt.

## Partner

partner-it-may-owe-answers = er darf bis zu { $credit } schulden; auf Antworten wird { $deadline } s gewartet; seine Mitglieder werden nach { $silence } s Funkstille gesperrt
partner-is-partner-at = { $name } ist der Partner { $id }, erreichbar unter { $endpoints }
partner-its-card-has-fingerprint = seine Karte hat den Fingerabdruck { $fingerprint }: Gleiche ihn mit dem Partner ab
partner-ended-by = beendet von { $ended_by } { $reason }
partner-waits-for-their-half = wartet auf die Gegenseite
partner-ended-by-them = vom Partner beendet
partner-in-force = in Kraft
partner-shut-out-until-it = { $count }, gesperrt, bis der Partner für sie bürgt
partner-no-site = kein Standort
partner-contract = Vertrag
partner-terms = Konditionen
partner-guests = Gäste
partner-in-all = Insgesamt
partner-sent-received = { $sent } gesendet, { $received } empfangen
partner-by-statement-to-them = laut Abrechnung { $number }: { $due_to_them } an den Partner, { $due_from_them } vom Partner
partner-missed = Versäumnisse
partner-deadlines-late-answers-letters = verpasste Fristen: { $deadlines }; verspätete Antworten: { $late_answers }; unbrauchbare Nachrichten: { $unfit_letters }
partner-are-due-to-them = { $due_to_them } stehen dem Partner zu
partner-are-held-they-are = { $held } werden zurückgehalten: Sie übersteigen sein Kreditlimit
partner-it-has-taken-no = er hat seit { $minutes } Minuten keine Nachricht angenommen; in der Warteschlange: { $waiting }
partner-differed-in = { $job }: Abweichung bei { $keys }
partner-answered-late = { $job }: zu spät geantwortet
partner-took-it-and-fell = { $job }: angenommen, dann nicht mehr geantwortet

## Program

program-staff = das Team
program-program-at-runs-module = Programm { $id } am Standort { $site } führt das Modul mit SHA-256 { $digest } aus
program-prices-are-to-of = die Preise liegen bei { $percent_min } bis { $percent_max } % des Listenpreises
program-it-runs-off-chain = { $prices }; es läuft off-chain alle { $seconds } s, wobei die Knoten übereinstimmen müssen
program-it-runs-off-chain-every = { $prices }; es läuft off-chain alle { $seconds } s, wobei das Wort eines Knotens genügt
program-and-may-ask = { $terms }, und es darf { $urls } abfragen
program-off = Aus.
program-version-runs = Version { $number } läuft: { $entries }.
program-last-run-at = Letzter Lauf auf { $reported_by }: { $memos } { $words }
program-it-waits-for-release = Es wartet auf ein Release von { $publisher }.
program-release-is-healthy-at = Release { $release } läuft auf Knoten { $node } einwandfrei.
program-release-starts-at-node = Release { $release } startet auf Knoten { $node }.
program-release-fails-at-node = Release { $release } schlägt auf Knoten { $node } fehl.
program-release-has-ended-at = Release { $release } ist auf Knoten { $node } beendet.
program-release-is-refused-at = Release { $release } wird auf Knoten { $node } abgelehnt.
program-release-cannot-run-at = Release { $release } kann auf Knoten { $node } nicht laufen.
program-at-stage-of = Auf Stufe { $stage } von { $stages }.
program-done = Fertig.
program-rolled-back = Zurückgerollt. { $reason }

## Stock

stock-of-lot = { $units } aus Charge { $name }
stock-without-date = { $what } ohne Datum
stock-best-before = { $what }, mindestens haltbar bis { $day }
stock-missing = { $count } zu wenig
stock-too-many = { $count } zu viel
stock-taken-out = { $count } entnommen
stock-put-in = { $count } nachgefüllt
stock-counted = { $units } gezählt

## Webhook

webhook-none-of-its-senders = Keiner seiner Absender ist noch ein Knoten: Füge den Webhook unter demselben Namen neu hinzu.
webhook-paused-its-events-wait = Pausiert. Seine Ereignisse warten.
webhook-paused-after-trouble = Pausiert ({ $trouble }). Seine Ereignisse warten.
webhook-running = Läuft.
webhook-try-has-failed-it = Versuch { $tries } ist fehlgeschlagen ({ $trouble }). Ein neuer folgt.
webhook-all-topics = Alle Themen
webhook-topics = Themen { $topics }
webhook-sent-by-delivered = { $topics } · gesendet von { $senders } · { $delivered } zugestellt

## List

list-budget-has = Im Budget sind { $amount }.
list-tags = Schlagwörter
list-nothing-is-open = Nichts ist offen.
list-ended = Beendet
list-trash-for-30-days = Papierkorb, für 30 Tage
list-who-has-kept-their = Wer Wort gehalten hat
list-add-chore = Dienst hinzufügen
list-new-chore = Neuer Dienst
list-pledge-something = Etwas zusagen
list-new-pledge = Neue Zusage
list-to-which-member-optional = An welches Mitglied (optional)
list-promise-to-pay = Zahlung zusagen
list-new-settlement = Neue Ausgleichszahlung
list-to-which-member-leave = An welches Mitglied (leer lassen, um dein eigenes Bitcoin-Guthaben auszugleichen)
list-sats-for-them = Zu zahlende Sats
list-who-has-this-list = Wer diese Liste hat
list-all-members-of = Alle Mitglieder von { $site }
list-stop-sharing = Nicht mehr teilen
list-whoever-runs-one-of = Auch wer einen der Datenverwahrer des Vereins betreibt, könnte sie lesen.
list-share-it-with-this = Auch mit diesem Mitglied teilen
list-remove-list = Liste entfernen
list-its-finished-tasks-are = Ihre abgeschlossenen Aufgaben werden mit gelöscht. Das lässt sich nicht rückgängig machen.
list-remove-it = Entfernen
list-leave-this-list = Liste verlassen
list-there-is-no-such = Diese Liste gibt es nicht

## Seller

seller-machine-cannot-sell-this = Der Automat kann das gerade nicht verkaufen. Dir wurde nichts berechnet.
seller-it-did-not-come = Es kam nichts heraus, und dir wurde nichts berechnet.

## Offline

offline-there-is-no-connection = Es gibt keine Verbindung, und ohne sie ist kein Verkauf möglich. Versuch es später noch einmal.
offline-there-is-no-connection-and = Es gibt keine Verbindung, und ohne sie kannst du mit diesem Transponder nicht bezahlen.
offline-there-is-no-connection-and-this = Es gibt keine Verbindung, und ohne sie kann dieses Produkt nicht verkauft werden.
offline-there-is-no-connection-until = Es gibt keine Verbindung. Bis sie wieder da ist, kannst du mit diesem Transponder noch { $left } ausgeben.

## Basket page

basket-page-take-it = Greif zu
basket-page-pay-with-your-phone = Bezahle mit deinem Handy.
basket-page-your-balance-is-now = Dein Guthaben beträgt jetzt { $balance }.
basket-page-it-is-booked-to = Es wird mit deinem Guthaben verrechnet, sobald die Verbindung wieder da ist.
basket-page-fob-is-read-one = Transponder gelesen. Einen Moment.
basket-page-scan-or-tap-each = Scanne jede leere Flasche oder tippe sie an. Du bekommst höchstens so viel Pfand zurück, wie du bezahlt hast.
basket-page-scan-barcode-or-tap = Scanne einen Barcode oder tippe ein Produkt an.
basket-page-choose-product = Wähle ein Produkt.
basket-page-hold-your-fob-to = Halte zum Bezahlen deinen Transponder ans Lesegerät.
basket-page-nothing-can-be-paid = Hier kannst du noch nicht bezahlen: Dieser Standort führt keine Guthaben.
basket-page-return-empty-bottles = Leergut zurückgeben
basket-page-what-are-you-taking = Was nimmst du?
basket-page-there-is-no-connection = Es gibt keine Verbindung. Mit deinem Transponder kannst du trotzdem bezahlen.
basket-page-your-basket = Dein Warenkorb
basket-page-there-is-nothing-in = Hier ist noch nichts drin.
basket-page-back-to-products = Zurück zu den Produkten
basket-page-includes-deposit = inkl. { $deposit } Pfand
basket-page-remove-one = Eins weniger: { $name }
basket-page-qr-code-to-pay = Ein QR-Code zum Bezahlen mit dem Handy
basket-page-or-scan-this-code = Oder scanne diesen Code mit deinem Handy.
basket-page-pay-with-bitcoin = Mit Bitcoin bezahlen
basket-page-back = { $amount } zurück
basket-page-done = Fertig
basket-page-undo = Stornieren

## Catalogue

catalogue-machine-is-switched-off = Der Betreiber hat den Automaten ausgeschaltet.
catalogue-machine-waits-for-its = Der Automat wartet auf seinen Betreiber.
catalogue-machine-is-not-ready = Der Automat ist nicht bereit: { $why }.
catalogue-plus-deposit = zzgl. { $deposit } Pfand

## Shopping

shopping-purchase-is-undone-please = Der Kauf ist storniert. Bitte leg die Ware zurück.
shopping-there-is-no-deposit = Auf diesem Produkt ist kein Pfand.
shopping-this-barcode-is-not = Dieser Barcode ist noch unbekannt, das Team wird informiert. Bitte tippe stattdessen das Produkt an.
shopping-machine-is-busy-try = Der Automat ist beschäftigt. Versuch es noch einmal.
shopping-choose-something-first-then = Wähle zuerst etwas aus und halte dann deinen Transponder ans Lesegerät.

## Account

account-account = Konto
account-for-these-pages-and = Für diese Seiten und, sobald gespeichert, für E-Mails
account-saved-your-language = Deine Sprache ist gespeichert.
account-empty-bottles-of =
    { $count ->
        [one] Leere Flasche { $name }
       *[other] { $count } leere Flaschen { $name }
    }
account-paid-in-in-cash = Bar eingezahlt
account-paid-out-in-cash = Bargeld ausgezahlt oder zurückgenommen
account-paid-in-by-bank = Per Überweisung eingezahlt
account-paid-back-by-bank = Per Überweisung zurückgezahlt
account-paid-in-with = Mit { $sats } eingezahlt
account-opening-balance = Anfangsguthaben
account-correction = Korrektur: { $reason }
account-with-deposit = { $goods }, mit Pfand
account-refund = Erstattung: { $goods }
account-share-of-sales = Umsatzanteil

## Vend

vend-your-are-back-on = Deine { $amount } sind wieder in deinem Bitcoin-Guthaben.
vend-your-are-kept-for = Deine { $amount } werden für dich aufbewahrt: Frag den Betreiber dieses Automaten.
vend-your-are-kept-for-you = Deine { $amount } werden für dich aufbewahrt: Du bekommst sie mit dem Erstattungscode.
vend-your-were-never-taken = Deine { $amount } wurden nie eingezogen und gehen zurück in dein Wallet.
vend-scan-code-with-lightning = Scanne den Code. Mit Lightning zahlst du nur, wenn die Ware herauskommt.
vend-lightning-did-not-work = Lightning hat nicht geklappt
vend-pay-on-chain-or = Bezahle on-chain oder brich ab.
vend-it-is-coming = Kommt gleich
vend-your-payment-is-held = Deine Zahlung ist reserviert und wird nur eingezogen, wenn die Ware herauskommt.
vend-did-it-come-out = Kam die Ware heraus?
vend-machine-cannot-say = Der Automat weiß es nicht.
vend-it-is-over = Kauf beendet
vend-scan-code-with-bitcoin = Scanne den Code mit einem Bitcoin-Wallet oder öffne es über den Link.
vend-scan-code-with-wallet = Scanne den Code mit deinem Wallet.
vend-pay-rest = Bezahle den Rest
vend-came-are-missing = { $received } sind angekommen, { $missing } fehlen.
vend-payment-seen = Zahlung erkannt
vend-machine-takes-order-as = Der Automat nimmt die Bestellung an, sobald er frei ist.
vend-paid-machine-is-at = Bezahlt. Der Automat arbeitet.
vend-paid-and-dispensed-enjoy = Bezahlt und ausgegeben. Viel Freude damit!
vend-machine-cannot-say-operator = Der Automat weiß es nicht. Ein Betreiber sieht nach; bis dahin bleibt dein Geld reserviert und wird nicht ausgegeben.
vend-paid-too-little = Zu wenig bezahlt
vend-rest-did-not-come = Der Rest kam nicht rechtzeitig an.
vend-you-are-not-charged-for = Dir wird dafür nichts berechnet.
vend-paid-too-late = Zu spät bezahlt
vend-payment-came-after-time = Die Zahlung kam erst nach Ablauf der Zeit an.
vend-no-payment-has-counted = Es wurde keine Zahlung angerechnet. Wähle neu und bezahle nicht mehr mit dem alten Code.
vend-your-payment-is-on = Deine Zahlung ist unterwegs.
vend-that-counts-in-moment = Sie zählt gleich oder mit dem nächsten Block.
vend-this-code-is-worth = Mit diesem Code bekommst du zurück, was du zusätzlich on-chain bezahlt hast.
vend-if-nothing-comes-out = Falls nichts herauskommt, bekommst du mit diesem Code dein Geld zurück.
vend-this-code-is-worth-your = Mit diesem Code bekommst du dein Geld zurück.
vend-lightning-goes-back-by = Lightning-Zahlungen gehen von selbst zurück. Hast du on-chain bezahlt, bekommst du mit diesem Code dein Geld zurück.
vend-if-you-have-paid = Falls du trotzdem bezahlt hast, bekommst du mit diesem Code dein Geld zurück.
vend-you-have-paid-more = Du hast mehr als den Preis bezahlt: Mit diesem Code bekommst du den Rest zurück.
vend-was-paid-from-your = { $amount } von deinem Guthaben bezahlt. Viel Freude damit!
vend-you-are-not-charged = Dir wird dafür nichts berechnet: Du hast { $amount } wieder in deinem Guthaben.
vend-nothing-was-paid = Es wurde nichts bezahlt.

## Wallet

wallet-to-change-copayers-or = Um die Mitzeichner oder die Zahl der Signaturen zu ändern, ersetze das Wallet in diesen Schritten.
wallet-wallet-can-be-replaced = Ein Wallet lässt sich später ersetzen, aber nie entfernen.
wallet-choose-bitcoin-network = Wähle das Bitcoin-Netzwerk.
wallet-choose-whose-each-key = Wähle zu jedem Schlüssel, wem er gehört.
wallet-key-of-is-private = Der Schlüssel von { $name } ist ein privater Schlüssel. Da er nicht mehr geheim ist, muss die Person einen neuen erzeugen und darf nur den öffentlichen Schlüssel schicken.
wallet-key-of-cannot-be = Der Schlüssel von { $name } ist nicht lesbar. Er muss mit Fingerabdruck und Pfad in eckigen Klammern beginnen, gefolgt vom erweiterten öffentlichen Schlüssel.
wallet-key-of-is-for = Der Schlüssel von { $name } ist für ein anderes Netzwerk.
wallet-or-their-key-is = { $name } oder der zugehörige Schlüssel steht doppelt in der Liste. Jeder Mitzeichner braucht einen eigenen Schlüssel.
wallet-wallet-needs-at-least = Ein Wallet braucht mindestens zwei Mitzeichner.
wallet-payout-can-need-1 = Für eine Auszahlung können 1 bis { $all } Signaturen verlangt werden.
wallet-replace-wallet = Wallet und Mitzeichner
wallet-add-bitcoin-wallet = Bitcoin-Wallet hinzufügen
wallet-download-descriptor = Deskriptor herunterladen
wallet-current-wallet = Das aktuelle Wallet
wallet-signatures-for-payout = Signaturen pro Auszahlung
wallet-first-address = Erste Adresse
wallet-bitcoin-with-real-money = Bitcoin, mit echtem Geld
wallet-signet-for-testing = Signet, zum Testen
wallet-testnet4-for-testing = Testnet4, zum Testen
wallet-regtest-on-your-own = Regtest, auf deinem eigenen Computer
wallet-each-copayer-makes-multisignature = Jeder Mitzeichner erzeugt im eigenen Wallet, etwa Sparrow oder einem Hardware-Wallet, einen Multisig-Schlüssel (Native SegWit, P2WSH) und schickt dir den öffentlichen Teil. Wer kein Wallet-Programm hat, kann „dctrl wallet seed“ ausführen. Füge die Schlüssel hier ein und lass die übrigen Zeilen leer.
wallet-before-you-propose-wallet = Bevor du das Wallet vorschlägst, muss jeder Betreiber auf seinem Knoten ein Bitcoin-Backend und eine Quelle für Wechselkurse einstellen. Adressen werden erst ausgegeben, wenn die Knoten die Bitcoin-Blöcke sehen.
wallet-set-up-this-servers = Backend dieses Servers einrichten
wallet-network = Netzwerk
wallet-copayer = Mitzeichner { $number }
wallet-public-key-of-copayer = Öffentlicher Schlüssel von Mitzeichner { $number }
wallet-signatures-that-payout-needs = Nötige Signaturen pro Auszahlung
wallet-show-first-address = Erste Adresse zeigen
wallet-step-1-of-4 = Schritt 1 von 4: Schlüssel der Mitzeichner sammeln
wallet-every-copayer-sees-this = Jeder Mitzeichner sieht diese Adresse im eigenen Wallet
wallet-of-these-copayers-will = Jede Auszahlung muss dann von { $needed } dieser Mitzeichner signiert werden: { $names }.
wallet-with-one-signature-any = Bei nur einer Signatur kann jeder Mitzeichner allein das ganze Geld nehmen.
wallet-if-single-copayer-loses = Verliert auch nur ein Mitzeichner seinen Schlüssel, ist das Geld verloren.
wallet-each-of-them-imports = Jeder von ihnen importiert diesen Deskriptor ins eigene Wallet und bewahrt eine Kopie auf. Ohne ihn reichen die Schlüssel nicht, um wieder an das Geld zu kommen.
wallet-as-qr-code = Als QR-Code
wallet-descriptor-as-qr-code = Der Deskriptor als QR-Code
wallet-their-wallet-then-has = Jedes dieser Wallets muss dann diese Adresse als erste zeigen. Vergleicht sie persönlich oder am Telefon. Ein Mitzeichner mit Seed-Datei prüft, ob der Deskriptor den öffentlichen Schlüssel enthält, den „dctrl wallet seed“ ausgegeben hat.
wallet-wallet-is-used-as = Das Wallet wird verwendet, sobald mehr als die Hälfte der Betreiber auf der Seite „Verbund“ zugestimmt hat. Zahlungen an ältere Adressen zählen weiterhin.
wallet-propose-this-wallet = Dieses Wallet vorschlagen
wallet-step-2-of-4 = Schritt 2 von 4: Erste Adresse vergleichen
wallet-step-3-of-4 = Schritt 3 von 4: Zustimmen
wallet-change-keys = Schlüssel ändern
wallet-sweep-old-wallet = Altes Wallet leeren
wallet-are-still-in-earlier = { $sats } liegen noch in einem früheren Wallet und stehen dort nicht für Auszahlungen bereit. Ein Übertrag holt sie herüber. Er braucht Zustimmung wie jede Auszahlung, und die Mitzeichner des alten Wallets signieren ihn.
wallet-propose-sweep = Übertrag vorschlagen
wallet-step-4-of-4 = Schritt 4 von 4: Alte Coins übertragen
wallet-new-wallet-cannot-be = Das neue Wallet ist nicht lesbar.
wallet-payments-go-to-new = Zahlungen gehen an ein neues Bitcoin-Wallet im Netzwerk „{ $network }“. Eine Auszahlung braucht die Signaturen von { $needed } seiner { $all } Mitzeichner.
wallet-its-first-address-is = Seine erste Adresse ist { $address }. Stimme nur zu, wenn die Mitzeichner dieselbe in ihren eigenen Wallets sehen.
wallet-is-copayer-with-key = { $member } ist Mitzeichner, mit dem Schlüssel { $key }.
wallet-warning-after-this-payouts = Achtung: Danach ließen sich Auszahlungen nicht mehr beschließen und signieren. Sie brauchen { $needed } Mitzeichner, es gäbe aber nur noch { $left }. Ersetze zuerst das Wallet und übertrage seine Coins.
wallet-payouts-need-copayers-but = Auszahlungen brauchen { $needed } Mitzeichner, es gibt aber nur noch { $left } mit dem Recht, zuzustimmen und zu signieren. Gib einem früheren Mitzeichner die Rolle zurück, damit das Wallet ersetzt und geleert werden kann.

## My dues

my-dues-to-pay-by-direct = Um per Lastschrift zu zahlen, unterschreib dieses Mandat (PDF) und gib es beim Kassenwart ab.
my-dues-you-need-not-do = Du musst nichts tun: Wir ziehen den Betrag per Lastschrift ein.
my-dues-transfer-as-qr-code = Die Überweisung als QR-Code für deine Banking-App

## My dues

my-dues-my-membership = Meine Mitgliedschaft
my-dues-my-dues = Meine Beiträge
my-dues-join-club = Einem Verein beitreten
my-dues-object = Widersprechen
my-dues-invoice-is-then-on = Die Rechnung ruht dann, bis der Verein entschieden hat. Sag ihm, warum du widersprichst.
my-dues-put-advance-onto-my = Vorauszahlung ins Bitcoin-Guthaben buchen
my-dues-your-membership-ends-with = Deine Mitgliedschaft endet mit dem laufenden Zeitraum oder mit dem letzten, den du bezahlt hast. Ein Guthaben bleibt dir erhalten, und du kannst es dir auszahlen lassen.
my-dues-take-my-notice-back = Kündigung zurücknehmen
my-dues-withdraw-application = Antrag zurückziehen
my-dues-to-pay = Zu zahlen
my-dues-are-on-their-way = { $sats } sind unterwegs.
my-dues-in-bitcoin-are-open = In Bitcoin sind { $sats } offen.
my-dues-pay-from-my-tab = Vom Bitcoin-Guthaben bezahlen
my-dues-pay-from-my-tab-2 = { $sats } vom Bitcoin-Guthaben bezahlen
my-dues-pay-by-lightning = Mit Lightning bezahlen
my-dues-pay-on-chain = On-chain bezahlen
my-dues-dues-as-qr-code = Der Beitrag als QR-Code für ein Bitcoin-Wallet
my-dues-open-wallet = Wallet öffnen
my-dues-pay-at-bank = Per Überweisung bezahlen
my-dues-your-payment-counts-once = Deine Zahlung zählt, sobald der Verein seinen Kontoauszug importiert hat.
my-dues-there-is-no-club = Es gibt keinen Verein, dem du beitreten kannst.
my-dues-its-staff-can-then = Das Team des Vereins kann dann deine Daten lesen. Beiträge fallen an, sobald du aufgenommen bist.
my-dues-apply = Beantragen
my-dues-pay-from-my-balance = { $amount } vom Guthaben bezahlen
my-dues-please-pay-treasurer = Bitte bezahle beim Kassenwart.

## Accounts

accounts-members-can-have-balance = Mitglieder können ein Guthaben in eurer Währung haben. Sie laden es bar oder per Überweisung auf und bezahlen damit am Kühlschrank, an Automaten und ihre Beiträge.
accounts-statement = Kontoauszug
accounts-below-zero = Im Minus
accounts-members-have = Guthaben der Mitglieder
accounts-site-owes-them-this = Das schuldet ihnen der Standort.
accounts-members-owe = Schulden der Mitglieder
accounts-bought-on-credit = Auf Kredit gekauft
accounts-cash-taken-in = Bareinnahmen
accounts-see-books = Zur Buchhaltung
accounts-to-blocked-fobs-or = An gesperrte Transponder oder über das Limit hinaus
accounts-shares-of-sales-that = Umsatzanteile, die der Standort schuldet
accounts-limits = Limits
accounts-limits-of-balances = Limits für Guthaben
accounts-switch-on-balances = Guthaben einschalten
accounts-name-currency-such-as = Gib die Währung an, etwa EUR.
accounts-credit-limit = Kreditlimit: { $amount }
accounts-this-site-keeps-no = Dieser Standort führt keine Guthaben.
accounts-nothing-has-been-booked = Es wurde noch nichts gebucht.
accounts-find-entry = Buchung suchen
accounts-all-balances = Alle Guthaben
accounts-statement-for = Kontoauszug für { $name }
accounts-where-or-by-whom = Wo oder von wem
accounts-goes-back-to-balance = Der Betrag von { $amount } wird wieder gutgeschrieben, und die Ware zählt wieder zum Bestand.
accounts-undo-this-purchase = Diesen Kauf stornieren
accounts-offline = { $machine }, offline

## My balance

my-balance-you-can-go-down = Dein Guthaben darf bis auf { $amount } sinken.
my-balance-my-balance-at = Mein Guthaben bei { $site }
my-balance-buy-something = Etwas kaufen
my-balance-top-up-and-statement = Aufladen und Kontoauszug
my-balance-my-balance = Mein Guthaben
my-balance-top-up = Aufladen
my-balance-earlier-entries = Frühere Buchungen
my-balance-put-money-into-cash = Leg das Geld in die Kasse und trag den Betrag hier ein.
my-balance-i-have-paid-this = Ich habe das eingezahlt
my-balance-give-cash-to-treasurer = Gib dem Kassenwart oder dem Team Bargeld, dann wird es dir gutgeschrieben.
my-balance-bank-transfer-counts-when = Eine Überweisung zählt, sobald der Kassenwart den Kontoauszug gebucht hat. Gib diesen Verwendungszweck an; es ist ein anderer als der für Beiträge.
my-balance-reference = Verwendungszweck
my-balance-with-bitcoin-from-my = Aus meinem Bitcoin-Guthaben
my-balance-costs-about-it-cannot = Für { $amount } zahlst du etwa { $sats }. Ein Rücktausch in Bitcoin ist nicht möglich.
my-balance-amount-in = Betrag in { $currency }
my-balance-show-price = Preis zeigen

## Barcodes

barcodes-barcode-barcode-belongs-to = Der Barcode { $barcode } gehört schon zu { $name }.
barcodes-bottle-deposit = Flaschenpfand
barcodes-bottle-deposit-2 = Flaschenpfand: { $why }
barcodes-only-product-with-price = Pfand gibt es nur bei Produkten mit einem Preis in einer Währung.
barcodes-if-it-is-new = Ist es ein neues Produkt, füge es zuerst unter „Produkte“ hinzu.
barcodes-choose-product = Produkt wählen
barcodes-which-product-is = Welches Produkt ist { $barcode }?
barcodes-dismiss = Verwerfen
barcodes-unknown-barcodes = Unbekannte Barcodes
barcodes-fridge-now-knows-this = Der Kühlschrank kennt diesen Barcode jetzt als { $name }.

## Buy on tab

buy-on-tab-you-have-no-balance = Du hast kein Guthaben, das am Standort dieses Automaten gilt.
buy-on-tab-take-something = Etwas nehmen
buy-on-tab-your-balance-is = Dein Guthaben beträgt { $balance }.
buy-on-tab-from-your-bitcoin-tab = Von deinem Bitcoin-Guthaben: { $price }

## Fridge

fridge-you-get-back-at = Du bekommst höchstens so viel Pfand zurück, wie du bezahlt hast: { $amount }.
fridge-there-is-no-such = Diesen Kühlschrank gibt es nicht.
fridge-show-total = Summe zeigen
fridge-get-deposit-back = Pfand zurückbekommen
fridge-pay = { $amount } bezahlen
fridge-choose-something-else = Etwas anderes wählen

## Amount

amount-write-amount-without-sign = Schreib den Betrag ohne Vorzeichen.

## Api reference

api-reference-api = API
api-reference-read-with-get-requests = Gelesen wird mit GET-Anfragen. Die Antworten sind JSON. Jedes Feld ist hier beschrieben:
api-reference-websocket-bus-and-webhooks = WebSocket, Bus und Webhooks sind hier beschrieben:
api-reference-path-of-websocket = Der Pfad des WebSockets:
api-reference-people-can-see-only = Jeder sieht nur die eigenen Daten. Um deine zu sehen, sende diesen Header:
api-reference-to-get-token = So bekommst du ein Token:
api-reference-to-change-something-first = Um etwas zu ändern, fordere zuerst einen Entwurf an. Signiere mit deinem Ed25519-Schlüssel die Bytes in diesem Feld:
api-reference-then-submit-these-fields = Sende dann diese Felder:

## Detail

detail-digest = Prüfsumme
detail-paid-so-far = Bisher bezahlt: { $amount }.
detail-version-to-be-signed = Version { $number }, zu unterschreiben
detail-version-for-later = Version { $number }, gilt später
detail-version = Version { $number }
detail-propose-other-terms = Andere Konditionen vorschlagen
detail-it-ends-as-early = Der Vertrag endet so früh, wie seine Konditionen es erlauben. Das lässt sich nur mit einer neuen Version rückgängig machen, die alle unterschreiben.
detail-earlier-versions = Frühere Versionen
detail-to-save-copy-that = So speicherst du eine Kopie, die sich ohne Knoten prüfen lässt:
detail-sign-this-version = Diese Version unterschreiben
detail-turn-it-down = Ablehnen
detail-why = Grund

## Draft

draft-change-terms = Konditionen ändern
draft-contract-for-membership = Vertrag über eine Mitgliedschaft
draft-contract-for-hosting = Vertrag über Hosting
draft-contract-for-revenue-share = Vertrag über eine Umsatzbeteiligung
draft-whatever-else-is-agreed = Weitere Vereinbarungen
draft-this-binds-nobody-yet = Das bindet noch niemanden. Als Nächstes unterschreiben alle Parteien, auch du.
draft-propose-it = Vorschlagen
draft-title = Titel
draft-member-who-pays = Das zahlende Mitglied
draft-machine-if-it-is = Der Automat, falls es um einen geht
draft-clubs-plan = Beitragsart des Vereins: { $plans }
draft-price-for-month = Preis pro Monat
draft-in-sats-or-currency = In Sats oder einer Währung wie EUR
draft-in-currency-such-as = In einer Währung wie EUR
draft-first-day-if-not = Erster Tag, falls nicht sofort
draft-last-day-if-it = Letzter Tag, falls befristet
draft-minimum-term-in-months = Mindestlaufzeit in Monaten
draft-notice-in-days = Kündigungsfrist in Tagen
draft-go-on = Weiter
draft-member = Mitglied { $number }
draft-their-percent = Sein Anteil in Prozent
draft-their-bitcoin-address = Seine Bitcoin-Adresse
draft-percent-for-sites-budget = Prozent für das Budget des Standorts
draft-rest-stays-with-federation = Der Rest bleibt beim Verbund. Im nächsten Schritt ist Platz für weitere Mitglieder.
draft-rest-stays-with-site = Der Rest bleibt beim Standort. Im nächsten Schritt ist Platz für weitere Mitglieder.

## Contracts

contracts-membership = Mitgliedschaft
contracts-hosting = Hosting
contracts-revenue-share = Umsatzbeteiligung
contracts-for-membership = Für eine Mitgliedschaft
contracts-for-hosting = Für Hosting
contracts-for-revenue-share = Für eine Umsatzbeteiligung
contracts-for-you-to-sign = Von dir zu unterschreiben
contracts-contracts = Verträge
contracts-there-are-none-yet = Es gibt noch keine.
contracts-propose-one = Vertrag vorschlagen

## Equipment

equipment-things = Inventar
equipment-to-borrow = Zum Ausleihen
equipment-your-sites-lend-nothing = Deine Standorte verleihen noch nichts.
equipment-list-key-or-tool = Schlüssel oder Werkzeug eintragen
equipment-its-label-such-as = Kennung, etwa bohrer-1
equipment-its-name = Name
equipment-where-it-is-kept = Aufbewahrungsort und weitere Notizen
equipment-goods-on-their-way = Ware unterwegs
equipment-reserve-it = Reservieren
equipment-it-is-at = Ist bei { $site }
equipment-it-is-back = Ist zurück
equipment-lend-it = Verleihen
equipment-to-this-member = An dieses Mitglied
equipment-due-back-on-optional = Rückgabe bis (optional)
equipment-history-and-more = Verlauf und mehr
equipment-edit-name-and-notes = Name und Notizen bearbeiten
equipment-send-it-to-another = An einen anderen Standort schicken
equipment-retire-it = Ausmustern
equipment-it-is-lost-or = Der Gegenstand ist verloren oder abgenutzt. Ausleihe und Reservierungen enden.
equipment-put-into-of = In Fach { $slot } von { $machine } legen
equipment-how-many = Anzahl
equipment-send-goods-from = Ware aus { $machine } verschicken

## Messages

messages-messages = Nachrichten
messages-messages-are-for-members = Nachrichten sind für die Mitglieder eines Standorts. Du gehörst noch zu keinem Standort.
messages-sites = Standorte
messages-your-message-at = Deine Nachricht bei { $site }
messages-staff = Das Team
messages-operators = Die Betreiber
messages-older-messages = Ältere Nachrichten
messages-nobody-sees-when-app = Niemand sieht, wann eine deiner Apps verbunden ist.
messages-show-it = Anzeigen
messages-members-see-when-app = Mitglieder sehen, wann eine deiner Apps verbunden ist.
messages-hide-it = Verbergen
messages-who-is-connected = Wer verbunden ist
messages-nobody-is-connected-to = Niemand ist mit diesem Knoten verbunden.
messages-removed-by = Von { $name } entfernt.
messages-edited-version = Bearbeitet: Version { $version }
messages-replaced = Ersetzt
messages-new-version = Die neue Version
messages-remove-it-with-all = Mit allen Versionen entfernen

## Community

community-lists = Listen
community-files = Dateien
community-community = Gemeinschaft

## Search

search-words-or-how-they = Wörter oder Wortanfänge
search-this-node-is-still = Dieser Knoten liest seine Daten noch ein. Such später noch einmal, um alle Treffer zu sehen.
search-nothing-that-you-may = Nichts, was du sehen darfst, enthält alle diese Wörter.
search-kinds = Arten
search-contracts =
    { $count ->
        [one] { $count } Vertrag
       *[other] { $count } Verträge
    }
search-members =
    { $count ->
        [one] { $count } Mitglied
       *[other] { $count } Mitglieder
    }
search-products =
    { $count ->
        [one] { $count } Produkt
       *[other] { $count } Produkte
    }
search-messages =
    { $count ->
        [one] { $count } Nachricht
       *[other] { $count } Nachrichten
    }
search-promises =
    { $count ->
        [one] { $count } Aufgabe
       *[other] { $count } Aufgaben
    }
search-assets =
    { $count ->
        [one] { $count } Gegenstand
       *[other] { $count } Gegenstände
    }
search-events =
    { $count ->
        [one] { $count } Ereignis
       *[other] { $count } Ereignisse
    }
search-contract = Vertrag
search-member = Mitglied
search-product = Produkt
search-message = Nachricht
search-promise = Aufgabe
search-asset = Gegenstand
search-event = Ereignis

## Tasks

tasks-me = Ich
tasks-you-have-none-yet = Du hast noch keine. Eine Liste enthält Dienste, Zusagen und Ausgleichszahlungen.
tasks-make-list = Liste anlegen
tasks-make-it = Anlegen
tasks-how-many-sats = Wie viele Sats
tasks-budget-of = Budget von { $site }
tasks-it-pays-rewards-for = Daraus werden die Belohnungen für Dienste bezahlt. Nur die Betreiber des Standorts können Geld entnehmen.
tasks-give-some-from-my = Von meinem Bitcoin-Guthaben spenden
tasks-take-some-onto-my = Auf mein Bitcoin-Guthaben buchen
tasks-take = Entnehmen

## Task

task-every-weeks =
    { $count ->
        [one] jede Woche
       *[other] alle { $count } Wochen
    }
task-every-days =
    { $count ->
        [one] jeden Tag
       *[other] alle { $count } Tage
    }
task-every-years =
    { $count ->
        [one] jedes Jahr
       *[other] alle { $count } Jahre
    }
task-every-months =
    { $count ->
        [one] jeden Monat
       *[other] alle { $count } Monate
    }
task-once = einmalig
task-settles-tab = { $by } gleicht das Bitcoin-Guthaben aus
task-to = { $by } an { $to }
task-growing = { $amount }, steigend
task-due = fällig am { $day }
task-text = „{ $text }“
task-days-before =
    { $count ->
        [one] { $count } Tag vorher
       *[other] { $count } Tage vorher
    }
task-two-changes-of-have = Zwei Änderungen am Feld „{ $name }“ haben sich überschnitten. Jetzt gilt: { $there }; { $member } wollte: { $wanted }.
task-kept-of = { $kept } von { $all } erfüllt ({ $percent })
task-kept-of-earned = { $kept } von { $all } erfüllt ({ $percent }), { $earned } verdient
task-i-do-it = Übernehmen
task-pay-it = Bezahlen
task-it-is-done = Erledigt
task-confirm = Bestätigen
task-not-yet = Noch nicht
task-keep-it = So lassen
task-take-other = Andere nehmen
task-restore = Wiederherstellen
task-delete-for-good = Endgültig löschen
task-delete = Löschen
task-change = { $title } ändern
task-withdraw = Zurückziehen
task-change-2 = Änderung: { $title }
task-due-on = Fällig am
task-how-often = Wie oft
task-reward-in-sats = Belohnung in Sats
task-more-for-each-month = Zuschlag für jeden Monat Wartezeit
task-highest-reward-0-for = Höchste Belohnung (0 für unbegrenzt)
task-notes = Notizen
task-tag = Schlagwort
task-new-tag = Neues Schlagwort
task-reminder-in-days-before = Erinnerung, in Tagen vor der Fälligkeit (0 für keine)

## Blocks

blocks-this-node-has-none = Dieser Knoten hat keinen dieser Blöcke.
blocks-block = Block { $height }
blocks-earlier = Früher
blocks-later = Später
blocks-blocks = Blöcke
blocks-round = Runde
blocks-signed = Signiert
blocks-not-yet = noch nicht
blocks-by-nodes = von { $nodes } Knoten
blocks-state-digest = Hash des Zustands
blocks-digest-of-actions = Hash der Aktionen
blocks-previous-block = Voriger Block
blocks-its-actions = Seine Aktionen: { $count }
blocks-actions-id-has-64 = Die ID einer Aktion hat 64 Hexadezimalziffern.
blocks-id = ID
blocks-in-block = in Block { $height }
blocks-refused = Abgelehnt
blocks-carried-out = Ausgeführt
blocks-yes = ja
blocks-for = für { $subject }
blocks-action = Eine Aktion

## Graph

graph-fork = ein Fork
graph-waits = wartet
graph-latest-events = Die neuesten Ereignisse
graph-each-node-signs-events = Jeder Knoten signiert Ereignisse, die auf die zuletzt empfangenen Ereignisse verweisen. Allein daraus errechnen alle Knoten dieselbe Reihenfolge. Die neuesten Ereignisse stehen oben, ausgefüllte sind schon eingeordnet. Ein berühmtes Ereignis haben die meisten Knoten früh gesehen; es entscheidet über die Reihenfolge der früheren.
graph-picture = Bild
graph-table = Tabelle
graph-events-of-table-column = Die Ereignisse der Tabelle, mit einer Spalte je Knoten
graph-layer = Ebene
graph-event = Ereignis
graph-parents = Vorgänger
graph-state = Zustand
graph-famous = berühmt

## Explorer

explorer-open-these-pages-by = Öffne diese Seiten über ihre Adresse oder über localhost.
explorer-is-whole-number-such = `{ $name }` muss eine ganze Zahl sein, etwa 12.
explorer-more-events = Mehr Ereignisse
explorer-this-node = Dieser Knoten: { $node }
explorer-final = Endgültig
explorer-block = Block { $height }
explorer-waiting = Ausstehend
explorer-actions-events = Aktionen: { $actions }, Ereignisse: { $events }
explorer-version = Version
explorer-protocol-version-of = { $version }, Protokollversion { $current } von { $newest }
explorer-blocks-height-or-id = Höhe eines Blocks oder ID einer Aktion oder eines Ereignisses
explorer-find = Suchen
explorer-others = Die anderen
explorer-nodes = Die Knoten
explorer-graph = Der Graph
explorer-this-is-not-among = Das ist nicht unter den letzten { $events } Ereignissen der Epoche.
explorer-created-by-its-nodes = Erstellt, nach der Uhr seines Knotens
explorer-event = Ereignis { $id }
explorer-from-block = Ab Block { $height }
explorer-who-nodes-were = Welche Knoten dabei waren

## Peers

peers-has-signed-two-histories = Hat zwei Verläufe signiert.
peers-silent = Meldet sich nicht.
peers-never-heard = Hat sich nie gemeldet.
peers-heard-s-ago-level = Vor { $seconds } s gehört, gleichauf mit diesem Knoten.
peers-heard-s-ago-blocks = Vor { $seconds } s gehört; Rückstand in Blöcken: { $blocks }.
peers-at-its-event = Bei seinem Ereignis { $number }.
peers-this-node-has-no = Dieser Knoten hat keine Peers.
peers-peers = Peers
peers-this-node-knows-of = Dieser Knoten kennt keinen Knoten, der zwei Verläufe signiert hat.
peers-has-signed-two-histories-2 = { $node } hat zwei Verläufe signiert
peers-proof-consists-of-both = Der Beweis besteht aus den Headern beider Ereignisse mit den Signaturen des Knotens. So entfernst du den Knoten endgültig:
peers-proof = Der Beweis
peers-that-was-in-earlier = Das war in einer früheren Epoche. Der Beweis steht im Log des Knotens.
peers-forks = Forks

## Viewer

viewer-rosters = Knotenlisten

## Visits

visits-you-are-guest-from = Du bist Gast von { $home }. Dein Bitcoin-Guthaben hier wird von dem zu Hause aufgeladen.
visits-no-site-is-open = Zurzeit steht dir kein Standort offen.
visits-other-federations = Andere Verbünde
visits-be-guest-there = Dort Gast werden
visits-to-be-guest-there = Um dort Gast zu werden, brauchst du einen Schlüssel ohne Limits.
visits-end-visit = Besuch beenden
visits-what-you-have-taken = Was du mitgenommen hast, kommt zurück, und deine Geräte werden dort abgemeldet.
visits-this-federation-has-no = Dieser Verbund hat keinen Vertrag mit einem anderen.
visits-you-are-guest-there = Du bist dort Gast. Dafür sind { $taken } von deinem Bitcoin-Guthaben abgegangen und { $returned } zurückgekommen.
visits-sign-in-there-with = Melde dich dort innerhalb eines Tages mit diesem Gerät an. Wenn du deinen Transponder dort nutzen willst, frag das dortige Team.
visits-go-to = Weiter zu { $name }
visits-part-of-your-tab = Ein Teil deines Bitcoin-Guthabens geht dorthin und wird nach jedem Kauf wieder aufgeladen. Die dortigen Betreiber sehen deine ID und deinen Namen und könnten Geld bis zu deinem Tageslimit abbuchen.
visits-sats-to-take-along = Sats zum Mitnehmen, oder 0 nur für Türen
visits-sats-day-at-most = Sats pro Tag höchstens
visits-change-amounts-or-add = Beträge ändern oder Gerät hinzufügen
visits-be-guest = Gast werden

## Content

content-side-is-number-of = `side` muss eine Anzahl von Pixeln sein.
content-add-on-does-not = Das Add-on antwortet nicht. Seine Betreiber finden den Grund im Log unter { $id }.

## Words that have another meaning elsewhere

# The title of the page, not the button.
search-title = Suche
# The last day of a reservation.
equipment-reserve-to = Bis
# The site that something is sent to.
equipment-send-to = An
# A button that donates money.
tasks-give-to-budget = Spenden
# A button that frees a chore for others.
task-give-up-claim = Freigeben
# A noun: whether a role is given or taken.
decisions-kind-of-change = Änderung
# The nodes have agreed on its position. Nothing was bought.
explorer-put-in-order = Eingeordnet
explorer-event-is-ordered = eingeordnet

## Camt

camt-line = Zeile { $line }: { $fault }
camt-batch-without-details = sie ist die Summe von { $transfers } Überweisungen, die die Datei nicht aufführt; deine Bank liefert sie als camt.054-Datei
camt-detailed-from-line = ihre Überweisungen werden einzeln gelesen, ab Zeile { $line }
camt-notice-not-in-statement = sie steht nur in einer Mitteilung (camt.054) und könnte Teil einer Summe im Kontoauszug sein
camt-entry-has-no-valid = die Buchung hat keinen gültigen Buchungstag
camt-entry-says-neither-debit = die Buchung nennt weder Soll noch Haben
camt-transfers-of-this-batch = die { $transfers } Überweisungen dieser Sammelbuchung ergeben nicht deren Betrag von { $amount }

## Sheet

sheet-row-has-both-debit = die Zeile enthält sowohl Soll als auch Haben
sheet-row-has-no-amount = die Zeile enthält keinen Betrag
sheet-balances-skip = Der Saldo ergibt sich nicht von Zeile zu Zeile, es können also Überweisungen fehlen. Exportiere den Kontoauszug ohne Filter.
sheet-below-heading = sie steht unter der Überschrift { $heading } und ist vielleicht noch nicht gebucht
sheet-remark = sie ist eine Anmerkung oder Summe: { $row }
sheet-balance = sie ist ein Saldo oder eine Summe: { $row }
sheet-sum-of-parts = sie ist die Summe der Überweisungen darunter, die einzeln gelesen werden
sheet-parts-do-not-add-up = die Überweisungen unter Zeile { $line } ergeben nicht deren Betrag
sheet-memo = sie ist als „Memo“ gekennzeichnet, es ist also kein Geld geflossen
sheet-refunded = die Zahlung wurde ganz oder teilweise erstattet oder angefochten
sheet-uncaptured = die Zahlung wurde nur autorisiert und nicht eingezogen
sheet-type-unknown = ihre Art ist { $kind }, sie ist also vielleicht keine Zahlung
sheet-says-neither-debit-nor = { $cell } bedeutet weder Soll noch Haben

## Xml

xml-file-is-xml-but = die Datei ist XML, aber kein CAMT-Auszug: Lade den Kontoauszug als CAMT.053 oder CSV herunter

## Encoding

encoding-file-is-not-text = die Datei ist keine Textdatei: Speichere sie als Text (UTF-8)
encoding-file-is-archive-unpack = die Datei ist ein Archiv: Entpacke es und nimm die Dateien darin
encoding-file-is-pdf-export = die Datei ist ein PDF: Exportiere die Daten als CSV, einen Kontoauszug als CAMT.053
archive-is-damaged = das ZIP-Archiv ist beschädigt oder ungewöhnlich gepackt: Entpacke es und nimm die Dateien darin
archive-too-large = die Datei ist entpackt größer als { $size } MiB: Teile sie auf
archive-too-many = das Archiv enthält mehr als { $most } Dateien: Teile es auf
archive-is-encrypted = das Archiv ist mit einem Passwort geschützt: Entpacke es und nimm die Dateien darin
workbook-is-damaged = die Arbeitsmappe ({ $format }) ist beschädigt, zu groß oder mit einem Passwort geschützt: Öffne sie und speichere die Tabelle als CSV (UTF-8)
workbook-too-large = die Arbeitsmappe hat zu viele Blätter, mehr als { $cells } Zellen oder mehr als { $size } MiB Text: Kopiere die Tabelle in eine neue Datei
workbook-other-sheets = Hinweis: Nur das Blatt { $sheet } wurde gelesen, nicht { $others }. Um ein anderes Blatt zu importieren, speichere es als eigene Datei.

## Balances

balances-is-not-in = { $cell } ist kein Betrag in { $currency }
balances-balance = Guthaben: { $fault }.
balances-balance-of-is-not = das Guthaben von { $amount } wird nicht importiert
balances-has-opening-balance-already = hat schon ein Anfangsguthaben
balances-opening-balance = Anfangsguthaben { $amount }

## Directory

directory-number-is-that-of = Die Nummer { $number } gehört zu { $name } ({ $id }) mit anderen Angaben. Ist das dieselbe Person, schreib { $id } in eine Spalte member_id. Sonst korrigiere die Nummer, oder lass die Spalte weg, wenn sie nur die Zeilen zählt (--column number=).
directory-may-be = Das kann { $name } ({ $id }) sein oder jemand anderes mit diesem Namen. Ist es dieselbe Person, schreib { $id } in eine Spalte member_id. Sonst führe beide mit eigener Mitgliedsnummer auf oder füge diese Person von Hand hinzu.
directory-id-is-that-of = Die ID { $id } gehört zu { $name }. Nimm sie aus dieser Zeile, oder ändere zuerst den Namen auf der Seite des Mitglieds.
directory-pays-for-others = Das Mitglied zahlt für andere, deshalb kann niemand für es zahlen.
directory-family-is-full = Ein Mitglied zahlt für höchstens { $most } andere.

## Fobs

fobs-doors-and-fobs = Türen und Transponder
fobs-you-were-given-fob = Du hast einen Transponder bekommen.
fobs-my-doors-and-fobs = Meine Türen und Transponder
fobs-where-i-may-enter = Wo ich Zutritt habe
fobs-nowhere-at-moment = Zurzeit nirgends.
fobs-open = { $name } öffnen
fobs-you-have-no-fob = Du hast keinen Transponder. Der Betreiber deines Standorts gibt sie aus.
fobs-use-it-at-another = An einem anderen Standort nutzen
fobs-hold-it-to-reader = Halte ihn dort an ein Lesegerät und schick dieses Formular innerhalb von zwei Minuten ab. Der dortige Betreiber könnte den Transponder dann kopieren. Tu das also nur, wenn du ihm vertraust.
fobs-id-of-that-door = ID der Tür oder des Automaten
fobs-sats-day-that-it = Sats pro Tag, die er dort ausgeben darf
fobs-allow-it-there = Dort erlauben
fobs-text = „{ $label }“
fobs-fob-at = Transponder { $id } bei { $site }
fobs-last-used-at = Zuletzt benutzt an { $machine }:
fobs-to-confirm-or-change = Zum Bestätigen oder Ändern brauchst du einen Schlüssel ohne Limits, etwa den deines ersten Handys.
fobs-buy-something-with-it = Kauf innerhalb einer Stunde etwas damit: Der Automat lässt dich dann die PIN wählen.
fobs-what-it-may-spend = Was er ausgeben darf
fobs-confirm-it = Bestätigen
fobs-whoever-finds-or-copies = Wer den Transponder findet oder kopiert, kann den ersten Betrag von deinem Bitcoin-Guthaben ausgeben. Mach nur weiter, wenn du ihn in der Hand hast.
fobs-sats-day = Sats pro Tag
fobs-sats-day-with-pin = Sats pro Tag mit PIN, oder 0 für keine PIN
fobs-once-it-is-confirmed = Sobald er bestätigt ist, lässt er sich auch an anderen Standorten nutzen. Mach nur weiter, wenn du ihn in der Hand hast.
fobs-not-only-at-i = Nicht nur bei { $site }: Ich vertraue ihn allen Betreibern an
fobs-it-is-mine = Er gehört mir
fobs-choose-new-pin = Neue PIN wählen
fobs-you-do-that-at = Das machst du an einem Automaten, bei einem Kauf innerhalb einer Stunde.
fobs-block-it = Sperren
fobs-it-is-lost-or = Er ist verloren oder gehört nicht dir. Nur ein Betreiber kann ihn wieder ausgeben.
fobs-new-fob = ein neuer Transponder
fobs-fob-was-given = Der Transponder wurde an { $owner } ausgegeben. Korrigiere die Nummer oder nimm sie aus dieser Zeile.
fobs-stays-blocked = ein gesperrter Transponder bleibt gesperrt
fobs-too-many = Ein Mitglied kann höchstens { $most } Transponder haben.

## Transfers

transfers-money-that-went-out = Eine Ausgabe, die nichts mit Beiträgen zu tun hat
transfers-it-may-be-payment = Das könnte die Zahlung sein, die schon für den { $day } gebucht ist
transfers-money-went-out-to = Geld ging an ein Mitglied. Das kann eine Erstattung oder eine Rücklastschrift sein
transfers-it-has-total-of = Der Betrag ist die Summe der Lastschrift Nr. { $number }, aber sie wird nicht genannt
transfers-parts-add-up-to = Die Anteile ergeben { $sum } und damit mehr als die Überweisung
transfers-amount-may-include-fee = Der Betrag enthält vielleicht eine Gebühr. Gib an, wie hoch die Lastschrift selbst war
transfers-it-is-for-several = Die Zahlung ist für mehrere Mitglieder oder Zwecke und passt nicht zu deren Rechnungen. Gib die Anteile an
transfers-splitting-transfer-and-charging = Eine Überweisung aufzuteilen und eine Gebühr zu berechnen geht erst ab Protokollversion 2
transfers-its-day-has-not = Der Buchungstag liegt in der Zukunft
transfers-amount-is-zero-or = Ein Betrag ist null oder zu groß
transfers-membership-of-is-not = Die Mitgliedschaft von { $name } gehört nicht mehr zu diesem Verein
transfers-only-of-what-has = Von { $name } sind nur Zahlungen über { $paid } gebucht, so viel kann also nicht zurückgegangen sein
transfers-member-is-charged-only = Einem Mitglied lässt sich nur eine Gebühr bis { $most } berechnen, und nur für die Rückgabe einer hier angekündigten Lastschrift
transfers-takes-off-balance = Zieht { $amount } vom Guthaben ab
transfers-for = { $amount } für { $name }: { $what }
transfers-other-are-not-booked = die übrigen { $amount } werden nicht gebucht
transfers-member-gets-invoice-for = das Mitglied bekommt eine Rechnung über die Gebühr von { $fee }
transfers-club-bears-fee-of = der Verein trägt die Gebühr von { $fee }
transfers-line-is-not-transfer = Zeile { $line } ist keine Überweisung.
transfers-line-there-is-no = Zeile { $line }: Eine Lastschrift Nr. { $number } gibt es nicht.
transfers-line-there-is-no-member = Zeile { $line }: In diesem Verein gibt es kein Mitglied „{ $id }“.
transfers-line-this-club-keeps = Zeile { $line }: Dieser Verein führt keine Guthaben.
transfers-this-statement-is-of = Dieser Auszug gehört zum Konto { $other }, aber die Mitglieder zahlen auf { $own }.
transfers-some-rows-cannot-be = Einige Zeilen sind nicht lesbar.
transfers-no-statement-has-covered = Für die Tage vom { $from } bis zum { $to } fehlt ein Kontoauszug.
transfers-file-does-not-say = Die Datei nennt ihren Zeitraum nicht.
transfers-there-is-no-such = diese Zeile gibt es nicht
transfers-this-line-has-another = diese Zeile ist schon anders zugeordnet
transfers-some-transfers-still-need = Einige Überweisungen brauchen noch eine Entscheidung.

## Transfers

transfers-recorded-before-for = Schon erfasst, für { $name }
transfers-it-is-in-record = Die Zahlung ist in { $currency }: Erfasse sie von Hand
transfers-there-is-no-single = Verwendungszweck, Konto und Name passen zu keinem Mitglied eindeutig
transfers-it-was-returned-perhaps = Die Zahlung wurde zurückgebucht, vielleicht mit Gebühr
transfers-undoes-payment = Macht eine Zahlung von { $amount } rückgängig
transfers-tops-up-balance = Lädt das Guthaben auf
transfers-it-has-no-reference = Der Verwendungszweck fehlt, und an dem Tag war keine Rechnung über diesen Betrag offen
transfers-part-of = ein Teil von { $invoice }
transfers-in-advance = { $amount } im Voraus
transfers-for-members = Der Betrag wird auf { $count } Mitglieder verteilt
transfers-debit-is-paid = Diese Lastschrift gehört zu einer Rechnung, die schon bezahlt ist. Vielleicht wurde sie aus einer anderen Datei gebucht
transfers-may-be-donation = Das kann eine Spende sein oder eine enthalten
transfers-may-be-for-several = Der Betrag passt nicht zu den Rechnungen, und von diesem Konto zahlen auch andere Mitglieder

## Row

row-column = Spalte { $header }: { $cause }
row-lies-in-future = { $day } liegt in der Zukunft
row-is-not-whole-percentage = { $cell } ist keine ganze Prozentzahl von 0 bis 100
row-cell-runs-into-next = die Zelle reicht in die nächste Zeile: Such nach einem überzähligen Anführungszeichen (")
row-row-has-no-name = die Zeile enthält keinen Namen
row-percentage-may-be-all = das kann 1 % oder 100 % sein: Formatiere die Zelle als Text und schreib das Prozentzeichen dazu
row-birthday-is-partial = der Geburtstag { $cell } ist kein vollständiges Datum und wird weggelassen
row-further-mail = nur die erste E-Mail-Adresse wird übernommen, nicht { $others }
vcard-is-damaged = Zeile { $line }: Die vCard ist beschädigt oder unvollständig: Exportiere die Kontakte noch einmal

## Numbers

numbers-is-not-amount = { $cell } ist kein Betrag
numbers-has-more-decimals-than = { $cell } hat mehr Nachkommastellen als die Währung
numbers-is-too-large = { $cell } ist zu groß
numbers-may-have-thousands-or = bei { $cell } können Tausender oder Nachkommastellen gemeint sein: Schreib den Betrag ohne Tausenderzeichen, etwa 1234.00

## Parts

parts-bytes-are-too-many = { $length } Bytes sind zu viel für QR-Codes: Nimm stattdessen eine Datei
parts-parts-make-no-psbt = Die Teile ergeben keine PSBT: { $why }.

## Bbqr

bbqr-psbt-of-bytes-needs = eine PSBT mit { $length } Bytes braucht { $total } Teile
bbqr-they-belong-to-more = sie gehören zu mehr als einer PSBT
bbqr-part-is-not-one = Teil { $index } gehört nicht zu den { $total } Teilen
bbqr-part-of-is-missing = Teil { $number } von { $total } fehlt
bbqr-what-was-compressed-cannot = die komprimierten Daten sind nicht lesbar
bbqr-part-has-unknown-header = ein Teil hat einen unbekannten Header
bbqr-they-hold-something-else = sie enthalten etwas anderes, vom Typ { $kind }
bbqr-part-has-characters-that = ein Teil enthält Zeichen, die dort nicht hingehören

## Uniform

uniform-is-none-of = { $kind } ist keiner der Typen { $kinds }
uniform-part-says-of-itself = ein Teil gibt an, einer von mehreren zu sein
uniform-number-of-parts-is = eine Anzahl von Teilen liegt nicht zwischen 1 und { $most }
uniform-lines-are-not-enough = { $lines } Zeilen reichen nicht für { $total } Teile
uniform-they-hold-no-byte = sie enthalten keine Bytefolge

## Table

table-file-is-xml-or = die Datei ist XML oder HTML: Öffne sie und speichere die Tabelle als CSV (UTF-8)
table-cells-under-headers-put = { $cells } Zellen unter { $headers } Überschriften: Setz Zellen, die { $separator } enthalten, in Anführungszeichen, oder ergänze die fehlende Überschrift

## Opt out

opt-out-this-unsubscribe-link-is = Dieser Link zum Abbestellen ist ungültig.
opt-out-less-mail = Weniger E-Mails?
opt-out-you-would-get-no = Du bekommst dann keine Neuigkeiten, Erinnerungen und Belege mehr. Rechnungen und Mahnungen kommen weiterhin.
opt-out-get-only-essential-mail = Nur wichtige E-Mails erhalten
opt-out-you-get-only-essential = Du bekommst nur wichtige E-Mails
opt-out-to-change-that-open = Um das zu ändern, öffne deine Angaben oder sag dem Verein Bescheid.
opt-out-less-mail-2 = Weniger E-Mails

## Offers

offers-nothing-changes-unless-you = Solange du nicht annimmst, ändert sich nichts.
offers-end-of-offer = Ende des Angebots:

## Tab

tab-are-on-their-way = { $sats } sind unterwegs. Sie zählen, sobald das Bitcoin-Netzwerk sie bestätigt hat.
tab-whole-statement = Ganzer Kontoauszug
tab-my-tab = Mein Bitcoin-Guthaben
tab-of-this-is-still = { $sats } davon liegen noch bei einem Betreiber. Du kannst sie ausgeben, aber eine Erstattung in Bitcoin muss vielleicht warten.
tab-you-owe-for-payment = Du schuldest { $sats } für eine Zahlung, die verschwunden ist. Bis das bezahlt ist, kannst du nicht mit Bitcoin-Guthaben kaufen.
tab-buy-on-tab = Mit Bitcoin-Guthaben kaufen
tab-top-up-on-chain = On-chain aufladen
tab-your-address-as-qr = Deine Adresse als QR-Code für ein Wallet
tab-payment-to-this-address = Eine Zahlung an diese Adresse kommt auf dein Bitcoin-Guthaben, sobald sie genug Bestätigungen hat.
tab-give-some-to-member = An ein Mitglied senden
tab-ask-staff-for-cash = Das Team um Bargeld bitten
tab-ask = Anfragen
tab-their-member-id = Mitglieds-ID der Person

## Top up

top-up-top-up-at-once = Sofort aufladen, per Lightning
top-up-how-many-sats-up = Wie viele Sats, höchstens { $most }
top-up-show-invoice = Rechnung anzeigen
top-up-onto-your-tab-time = { $sats } auf dein Bitcoin-Guthaben. Restzeit: { $minutes } Min.
top-up-topped-up = Aufgeladen
top-up-have-arrived = { $sats } sind angekommen.
top-up-invoice-is-no-longer = Die Rechnung gilt nicht mehr
top-up-if-your-wallet-has = { $why } Falls dein Wallet sie trotzdem bezahlt hat, heb den Zahlungsnachweis auf und frag einen Betreiber.
top-up-one-moment = Einen Moment
top-up-your-top-up-of = Deine Aufladung über { $sats } wird vorbereitet.
top-up-my-lightning-address = Meine Lightning-Adresse
top-up-address-explained = Was jemand an diese Adresse zahlt, lädt dein Guthaben auf. Speichere sie in deinem Wallet, um sie wieder zu verwenden.
top-up-address-offered = Mit einer Lightning-Adresse lädst du aus jedem Wallet auf, ohne diese Seite zu öffnen. Jeder kann dann herausfinden, dass es hier ein Mitglied „{ $id }“ gibt.
top-up-address-needs-domain = Dieser Server kann keine Lightning-Adressen anbieten, weil er keine öffentliche Domain mit Zertifikat hat. Wer ihn betreibt, kann das einrichten.
top-up-switch-address-on = Meine Adresse einschalten
top-up-switch-address-off = Meine Adresse ausschalten

## Buy

buy-this-form-was-sent = Dieses Formular wurde von einer anderen Website gesendet.
buy-nothing-was-chosen = Es wurde nichts ausgewählt.
buy-no-claim-code-can = Gerade lässt sich kein Erstattungscode erstellen.
buy-this-federation-takes-real = Dieser Verbund nimmt nur echtes Geld.

## Checkout

checkout-payment-as-qr-code = Die Zahlung als QR-Code für ein Bitcoin-Wallet
checkout-time-left = Restzeit:
checkout-bitcoin-address = Bitcoin-Adresse
checkout-lightning-invoice-alone = Lightning-Rechnung kopieren
checkout-open-lightning-wallet = Lightning-Wallet öffnen
checkout-price-was-not-genuine = Der Preis war nicht echt. Bezahle nichts, was du hier gesehen hast.
checkout-buy-something-else = Etwas anderes kaufen
checkout-pay-with-play-money = Mit Spielgeld bezahlen
checkout-pay-by-lightning-instead = Stattdessen per Lightning zahlen
checkout-pay-on-chain-instead = Stattdessen on-chain zahlen
checkout-your-claim-code = Dein Erstattungscode
checkout-keep-it-and-show = Heb ihn auf und zeig ihn nur der Person, die dir das Geld erstattet.
checkout-members-can-put-money = Mitglieder können das Geld auf ihr Guthaben buchen.
checkout-received = Erhalten
checkout-returned = Zurückgezahlt
checkout-kept-for-you = Für dich aufbewahrt
checkout-if-this-page-stops = Falls diese Seite nicht mehr reagiert, geht es hier weiter:
checkout-by-lightning = Zahle mit einem Lightning-Wallet

## Live

live-too-many-pages-are = Es sind zu viele Seiten offen. Lade diese neu.

## Purchases

purchases-open-purchases = Offene Käufe
purchases-from-your-balance-you = { $price } von deinem Guthaben. Du hast noch { $left }.
purchases-from-your-tab-you = { $price } von deinem Bitcoin-Guthaben. Du hast noch { $left }.
purchases-you-have-made-no = Einen solchen Kauf gibt es von dir nicht.
purchases-take-your = Bitte entnehmen: { $name }
purchases-for = { $product } für { $price }

## Shop

shop-for-programs = Für Programme:
shop-api = die API
shop-at = Bei { $site }.
shop-of-slots-have-something = { $full } von { $total } Fächern gefüllt
shop-not-selling-now = Zurzeit kein Verkauf
shop-out-of-order = Außer Betrieb
shop-not-now = Gerade nicht
shop-there-is-no-machine = Für Gäste gibt es keinen Automaten { $id }. Mitglieder kaufen unter „Meine Seite“.
shop-what-would-you-like = Was möchtest du?
shop-from-machine = Aus dem Automaten { $id }
shop-this-machine-does-not = Dieser Automat verkauft gerade nichts.

## Words that have another meaning elsewhere

# An invoice that is not paid yet.
invoice-state-still-open = Offen
# The button that transfers sats to another member.
tab-give-sats = Senden

## Pad

pad-your-pin-please = Deine PIN, bitte
pad-choose-pin-of-4 = Wähle eine PIN mit 4 bis 8 Ziffern
pad-that-pin-was-wrong = Die PIN war falsch
pad-same-pin-again = Dieselbe PIN noch einmal
pad-two-pins-were-different = Die beiden PINs waren verschieden. Wähle eine PIN
pad-fob-is-read-it = Transponder erkannt: Er bezahlt, was du jetzt wählst.
pad-did-you-choose-this = Hast du das gewählt? Dann halte deinen Transponder noch einmal hin.

## Page

page-only-person-who-runs = Das kann nur öffnen, wer diesen Server betreibt, und zwar in einem Browser, der mit `dctrl-node sign-in` angemeldet wurde. Die Einstellung `operator.key` nennt den Schlüssel dieser Person.
page-verified = Geprüft
page-none-yet = Noch keine
page-last-backup = Letzte Sicherung
page-address = Adresse
page-leave-it-empty-to = Lass es leer, um das bisherige zu behalten.
page-send-test-message-and = Testnachricht senden und speichern
page-this-servers-data-are = Die Daten dieses Servers werden beiseitegelegt. Er beginnt neu, als Reserveserver des Servers, der übernommen hat.
page-invitation-link = Einladungslink
page-take-over = Übernehmen
page-drop-what-is-dated = Verwerfen, was in der Zukunft liegt
page-join-again = Wieder beitreten
page-download = Herunterladen
page-folder = Ordner
page-second-disk-or-network = Am besten eine zweite Festplatte oder ein Netzlaufwerk.
page-backups-are-on-same = Die Sicherungen liegen auf derselben Festplatte wie die Daten. Lade ab und zu eine herunter oder wähle einen anderen Ordner.
page-back-up-now = Jetzt sichern
page-show-recovery-key = Wiederherstellungsschlüssel anzeigen
page-only-this-key-opens = Nur dieser Schlüssel öffnet eine Sicherung. Bewahre ihn außerhalb dieses Servers auf.
page-backups = Sicherungen
page-your-own-bitcoin-core = Dein eigener Bitcoin Core
page-electrum-server = Ein Electrum-Server
page-esplora-server = Ein Esplora-Server
page-simulated-network-for-trying = Ein simuliertes Netz zum Ausprobieren
page-where-this-server-looks = Wo dieser Server nach Zahlungen sucht
page-its-address = Adresse
page-such-as-http-127 = Zum Beispiel http://127.0.0.1:8332, ssl://electrum.example.org:50002 oder https://esplora.example.org/api.
page-currency = Währung
page-fixed-price-of-one = Fester Preis für einen Bitcoin
page-leave-it-empty-to-follow = Lass das Feld leer, um den Kurs öffentlicher Börsen zu verwenden.
page-test-connection-and-save = Verbindung testen und speichern
page-server-is-restarting = Der Server startet neu
page-there-is-no-backup = Es gibt noch keine Sicherung.
page-starting = Startet
page-welcome = Willkommen
page-choose = Auswählen
page-pin = PIN
page-machine-is-loading-its = Der Automat lädt seine Produkte.
page-thirsty-hungry-curious = Durstig? Hungrig? Neugierig?
page-see-what-there-is = Sehen, was es gibt
page-no-connection = Keine Verbindung
page-machine-cannot-sell-anything = Der Automat kann erst wieder verkaufen, wenn die Verbindung zurück ist.
page-do-not-pay-anything = Bezahle jetzt nichts. Was du schon bezahlt hast, ist sicher.
page-there-is-nothing-in = Dieser Automat ist noch leer.
page-price-of-is-on = Der Preis für { $slot } kommt gleich.
page-choose-again = Neu wählen
page-digits =
    { $count ->
        [one] { $count } Ziffer
       *[other] { $count } Ziffern
    }
page-ok = OK
page-hold-your-fob-to = Halte deinen Transponder an das Lesegerät.
page-more = Noch { $due }
page-give-it-back = Geld zurück
page-let-next-one-choose = Nächste Person wählen lassen
page-i-have-code = Ich habe den Code
page-if-you-do-not = Wenn du den Rest nicht zahlst, ist dieser Code so viel wert, wie schon angekommen ist:
page-scan-code-with-bitcoin = Scanne den Code mit einem Bitcoin-Wallet.
page-claim-code-as-qr = Der Erstattungscode als QR-Code
page-take-photo-of-it = Mach ein Foto davon.
page-purchase = Kauf { $id }

## Quoter

quoter-no-answer-came-try = Es kam keine Antwort. Versuch es noch einmal: Bezahlt wird höchstens einmal.
quoter-machine-has-no-connection = Der Automat hat gerade keine Verbindung. Es wurde nichts bezahlt.
quoter-no-price-came-in = Der Preis kam nicht rechtzeitig. Es wurde nichts bezahlt.
quoter-your-balance-is-too = Dein Guthaben reicht dafür nicht. Es wurde nichts bezahlt.
quoter-that-is-more-than = Das ist mehr, als du heute ausgeben darfst. Es wurde nichts bezahlt.
quoter-fobs-cannot-pay-for = Das lässt sich hier nicht mit Transponder bezahlen: Der Standort führt keine Guthaben.
quoter-this-fob-cannot-pay = Dieser Transponder kann gerade nicht bezahlen. Wenn du Mitglied bist, steht der Grund auf deiner Seite.
quoter-this-fob-is-blocked = Dieser Transponder ist gesperrt.
quoter-that-is-more-than-this = Das ist mehr, als dieser Transponder heute ausgeben darf.
quoter-that-takes-your-pin = Dafür brauchst du deine PIN. Sie gilt nur an dem Automaten, an dem du sie gewählt hast.
quoter-pin-is-blocked-ask = Die PIN ist gesperrt. Fordere auf deiner Seite eine neue an.
quoter-that-did-not-work = Das hat nicht geklappt, und es wurde nichts bezahlt. Versuch es noch einmal.
quoter-somebody-has-just-bought = Jemand hat gerade das letzte Stück gekauft.
quoter-there-is-no-exchange = Gerade gibt es keinen Wechselkurs. Versuch etwas anderes.
quoter-too-many-purchases-are = Zu viele Käufe warten auf Zahlung. Versuch es gleich noch einmal.

## Ways

ways-hold-your-fob-to = Halte deinen Transponder an das Lesegerät oder zahle bar.
ways-put-in-coins-or = Zahle mit Münzen oder Scheinen.
ways-this-machine-takes-no = Dieser Automat nimmt keine Zahlung an. Kauf hier mit deinem Handy.
ways-you-can-also-pay = Du kannst auch bar oder mit deinem Transponder bezahlen.
ways-you-can-also-pay-with = Du kannst auch mit deinem Transponder bezahlen.
ways-you-can-also-pay-with-cash = Du kannst auch bar bezahlen.

## Terminal

terminal-starting-machine-is-loading = Start: Der Automat lädt seine Produkte.
terminal-press-key-to-see = Drück eine Taste, um zu sehen, was es gibt.
terminal-machine-sells-nothing-now = Der Automat verkauft gerade nichts. Bezahle nichts.
terminal-type-slot-and-enter = Fach eingeben, dann Enter:
terminal-one-moment-price-of = Einen Moment: Der Preis für { $slot } kommt gleich.
terminal-enter-choose-again = Enter: neu wählen
terminal-enter-go-on = Enter: weiter
terminal-esc-back = Esc: zurück
terminal-machine = { $federation } - Automat { $machine }
terminal-total = Summe
terminal-type-slot-or-barcode = Fach oder Barcode und Enter, oder Esc für von vorn:
terminal-esc-cancel = Esc: abbrechen
terminal-esc-let-next-one = Esc: nächste Person wählen lassen
terminal-left = { $amount }, noch { $time }
terminal-claim-code = Erstattungscode { $code }

## Form

form-type-name-then-pick = Namen eingeben, dann auswählen

## Goods

goods-about = etwa { $sats }
goods-no-exchange-rate = Kein Wechselkurs
goods-nothing-in-it = Nichts drin

## Contract

contract-all-that-have-no = alle ohne eigene Anteile
contract-month-as-dues-by = { $price } im Monat, als Beitrag nach der Beitragsart { $plan }
contract-month-in-advance-from = { $price } im Monat, im Voraus, vom Bitcoin-Guthaben ins Budget des Standorts
contract-pays = Zahler
contract-paid-to = { $member }, ausgezahlt an { $address }
contract-sites-budget = das Budget des Standorts
contract-federation = der Verbund
contract-when-it-is-agreed = mit Vertragsschluss
contract-days-to-end-of =
    { $count ->
        [one] { $count } Tag zum Ende eines Beitragszeitraums
       *[other] { $count } Tage zum Ende eines Beitragszeitraums
    }
contract-days-to-end-of-month =
    { $count ->
        [one] { $count } Tag zum Monatsende
       *[other] { $count } Tage zum Monatsende
    }
contract-months =
    { $count ->
        [one] { $count } Monat
       *[other] { $count } Monate
    }
contract-begins = Beginn
contract-least-term = Mindestlaufzeit
contract-decided-by-operators-from = Von den Betreibern beschlossen, gültig ab { $day }.
contract-more-than-half-of = mehr als die Hälfte der Betreiber
contract-operator-of = einen Betreiber von { $site }
contract-and-for = { $first } und auf { $next }
contract-agreed-from-on = Vereinbart ab { $day }.
contract-it-waits-for = Wartet auf { $parties }.
contract-signed-by = Unterschrieben von { $names }.
contract-it-begins-on = Beginnt am { $day }.
contract-since = Seit { $day }.
contract-it-binds-nobody-until = Der Vertrag bindet erst, wenn alle unterschrieben haben.
contract-has-given-notice = { $name } hat gekündigt.
contract-last-day = Letzter Tag: { $day }.
contract-are-owed-they-are = { $amount } sind offen; sie werden vom Bitcoin-Guthaben abgebucht, sobald es reicht.

## Message

message-to = an { $readers }

## Number

number-bytes =
    { $count ->
        [one] { $count } Byte
       *[other] { $count } Bytes
    }
number-kib = { $size } KiB
number-mib = { $size } MiB

## Fob

fob-spreadsheet-has-rounded-fobs = Eine Tabellenkalkulation hat die Nummer des Transponders gerundet: Formatiere die Spalte als Text.
fob-that-may-be-thousands = Das könnten Tausender sein: Lass das Komma weg oder schreib die Kartennummer fünfstellig, etwa 4,00711.
fob-may-be-several = Das sieht nach mehreren Transpondern aus, denn ein Facility-Code ist höchstens 255. Trenne Transponder in einer Liste mit einem Semikolon.
fob-fobs-number-is-like = Eine Transpondernummer sieht so aus: 0012345678 (zehn Ziffern), 188,24910 oder 00:BC:61:4E.
fob-bits-are-written = Schreib all, oder welche Bits zählen, etwa last-24 oder first-32. Es müssen mindestens 16 und höchstens 64 sein.

## Parse

parse-is-no-amount-write = `{ $text }` ist kein Betrag: Schreib `1500` für Satoshi oder `0.000015 BTC`
parse-is-no-whole-number = `{ $text }` ist keine ganze Zahl von Satoshi: Schreib für Bitcoin `{ $number } BTC`
parse-could-be-satoshi-or = `{ $text }` kann { $whole } Satoshi oder eine Kommazahl bedeuten: Schreib `{ $whole }` oder für Bitcoin `{ $number } BTC`
parse-could-be-or-write = `{ $text }` kann { $whole } oder { $fraction } bedeuten: Schreib die Zahl, die du meinst, ohne Komma
parse-is-too-large-or = `{ $text }` ist zu groß oder enthält Bruchteile eines Satoshi

## Payee

payee-is-no-bitcoin-address = `{ $text }` ist keine Bitcoin-Adresse
payee-say-how-much-write = gib den Betrag an: Schreib ADDRESS=SATS oder eine URI mit Betrag
payee-has-small-letters-and = { $address } enthält Klein- und Großbuchstaben, wurde also verändert oder falsch eingegeben: Kopiere die Adresse noch einmal
payee-is-no-bitcoin-address-it = { $address } ist keine Bitcoin-Adresse: Sie wurde abgeschnitten oder falsch eingegeben, kopiere sie noch einmal
payee-uris-amount-is-no = der Betrag `{ $value }` in der URI ist kein Bitcoin-Betrag mit Dezimalpunkt
payee-uri-asks-for-two = die URI verlangt zwei Beträge
payee-uri-demands-which-is = die URI verlangt `{ $name }`, was hier unbekannt ist: Bitte um eine einfache Adresse

## Price

price-is-no-price-write = `{ $shown }` ist kein Preis: Schreib `1500` für Sats oder eine Währung in drei Großbuchstaben, etwa `EUR:2.50`
price-is-no-price-has = `{ $shown }` ist kein Preis: { $unit } hat keine Nachkommastellen, schreib `{ $example }`
price-is-no-price-has-decimals =
    { $count ->
        [one] `{ $shown }` ist kein Preis: { $unit } hat { $count } Nachkommastelle, schreib `{ $example }`
       *[other] `{ $shown }` ist kein Preis: { $unit } hat { $count } Nachkommastellen, schreib `{ $example }`
    }
price-it-could-be-or = { $problem }; es kann { $whole } oder { $fraction } gemeint sein

## Zone

zone-this-is-not-time = Das ist keine Zeitzone. Schreib zum Beispiel Europe/Berlin oder America/Vancouver.

## Roles: by themselves, and inside a sentence

role-operator = Betreiber
role-treasurer = Kassenwart
role-staff = Team
role-restocker = Auffüller
role-member = Mitglied
role-guest = Gast
role-copayer = Mitzeichner
role-auditor = Prüfer
role-in-sentence-operator = Betreiber
role-in-sentence-treasurer = Kassenwart
role-in-sentence-staff = Teammitglied
role-in-sentence-restocker = Auffüller
role-in-sentence-member = Mitglied
role-in-sentence-guest = Gast
role-in-sentence-copayer = Mitzeichner
role-in-sentence-auditor = Prüfer

## States of invoices, contracts, tasks, members, doors and other things

status-invoice-upcoming = Demnächst
status-invoice-issued = Offen
status-invoice-due = Fällig
status-invoice-grace = Verspätet
status-invoice-overdue = Überfällig
status-invoice-locked = Gesperrt
status-invoice-part-paid = Teils bezahlt
status-invoice-paid = Bezahlt
status-invoice-waived = Erlassen
status-invoice-disputed = Strittig
status-invoice-paused = Pausiert
status-lightning-being-made = wird erstellt
status-lightning-open = offen
status-lightning-held = gehalten
status-lightning-being-claimed = wird eingelöst
status-lightning-claimed = eingelöst
status-lightning-being-returned = wird zurückgezahlt
status-lightning-returned = zurückgezahlt
status-lightning-closed = geschlossen
status-task-deleted = Gelöscht
status-task-to-confirm = Zu bestätigen
status-task-kept = Erfüllt
status-task-not-kept = Nicht erfüllt
status-task-withdrawn = Zurückgezogen
status-task-overdue = Überfällig
status-task-open = Offen
status-task-claimed = Übernommen
status-task-promised = Zugesagt
status-contract-proposed = Zu unterschreiben
status-contract-agreed = Vereinbart
status-contract-active = In Kraft
status-contract-ended = Beendet
status-contract-void = Nicht vereinbart
status-member-active = aktiv
status-member-suspended = ausgesetzt
status-member-left = ausgetreten
status-equipment-retired = Ausgemustert
status-slot-empty = Leer
status-open-to-partner = Zugänglich
verdict-open = Offen
verdict-alarm = Alarm
verdict-closed = Geschlossen

## The fields of a task, inside a sentence

task-field-title = Titel
task-field-notes = Notizen
task-field-day-due = Fälligkeit
task-field-repetition = Wiederholung
task-field-reminder = Erinnerung
task-field-growth-in-a-month = Zuschlag pro Monat
task-field-highest-reward = Höchste Belohnung
task-field-amount = Betrag
task-field-is-empty = leer

## A period of notice, and the key that clears a PIN

contract-notice-period = Kündigungsfrist
page-clear-digits = Löschen
page-press-the-key = Taste drücken
page-now-press-on-machine = Es ist bezahlt. Drück jetzt { $slot } am Automaten.

## Months in full

month-long-1 = Januar
month-long-2 = Februar
month-long-3 = März
month-long-4 = April
month-long-5 = Mai
month-long-6 = Juni
month-long-7 = Juli
month-long-8 = August
month-long-9 = September
month-long-10 = Oktober
month-long-11 = November
month-long-12 = Dezember
month-long-with-year = { $month } { $year }

## More kinds of email

mail-kind-unspecified = E-Mail
mail-kind-news = Neuigkeiten
mail-kind-report = Bericht
mail-kind-payout = Auszahlung
mail-kind-uncertain = Unklarer Verkauf
mail-kind-alarm = Alarm
mail-kind-contract = Vertrag
mail-kind-promise = Aufgabe
mail-kind-loan = Ausleihe
mail-kind-webhook = Webhook
mail-kind-addon = Add-on
mail-kind-low-balance = Wenig Guthaben
mail-kind-application = Antrag
mail-kind-accepted = Antrag angenommen
mail-kind-declined = Antrag abgelehnt
mail-kind-debit = Vorabankündigung einer Lastschrift
mail-kind-notice = Kündigung
mail-kind-signed-in = Anmeldung durch das Team
mail-kind-recovery = Wiederherstellung des Zugangs
mail-kind-approval = Bitte um Zustimmung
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

## More columns and rows of reports

report-column-month = Monat
report-column-machine = Automat
report-column-slot = Fach
report-column-product = Produkt
report-column-put-in = Aufgefüllt
report-column-sold = Verkauft
report-column-missing = Fehlmenge
report-column-left = Übrig
report-column-currency = Währung
report-column-taken-out = Entnommen
report-column-difference = Differenz
report-column-account = Konto
report-column-opening = Anfangssaldo
report-column-change = Veränderung
report-column-closing = Endsaldo
report-column-member = Mitglied
report-column-standing = Status
report-column-tab = Bitcoin-Guthaben
report-column-balance = Guthaben
report-column-dues-in-advance = Beiträge im Voraus
report-column-dues-open = Offene Beiträge
report-column-dues-paid = Bezahlte Beiträge
report-column-not-late = Nicht verspätet
report-column-up-to-30-days = Bis 30 Tage
report-column-up-to-60-days = Bis 60 Tage
report-column-up-to-90-days = Bis 90 Tage
report-column-longer = Länger
report-column-kind = Art
report-column-name = Name
report-column-members = Mitglieder
report-column-site = Standort
report-column-rewards = Belohnungen
report-column-chores = Dienste
report-column-shares-earned = Verdiente Anteile
report-column-shares-unpaid = Offene Anteile
report-column-holds-by-lightning = Hält in Lightning
report-column-holds-in-cash = Hält in bar
report-column-is-owed = Hat Anspruch auf
report-column-active = Aktiv
report-column-overdue = Überfällig
report-column-locked = Gesperrt
report-column-suspended = Ausgesetzt
report-column-applied = Beantragt
report-row-plan = Beitragsart
report-row-group = Gruppe
report-row-family = (Familie)

## The standard wording of emails. One without a text of its own says what the node puts together.

email-kind-invoice =
    dein Beitrag für { $period } beträgt { $amount } und ist am { $pay_by } fällig.

    { $how_to_pay }
    .subject = dein Beitrag für { $period }
email-kind-reminder =
    für { $period } sind noch { $open } offen, fällig am { $pay_by }.

    { $how_to_pay }
    .subject = Erinnerung an deinen Beitrag
email-kind-warning =
    für { $period } waren am { $pay_by } noch { $open } fällig. Die Zahlung ist bisher nicht eingegangen. { $lock }

    { $how_to_pay }
    .subject = dein Beitrag ist überfällig
email-kind-locked =
    für { $period } sind noch { $open } offen. Deshalb ist deine Mitgliedschaft gesperrt, bis du zahlst.

    { $how_to_pay }
    .subject = deine Mitgliedschaft ist gesperrt
email-kind-receipt =
    die Rechnung { $invoice } über { $amount } für { $period } ist bezahlt.
    .subject = vielen Dank
email-kind-reopened =
    eine Zahlung wurde zurückgebucht. Deshalb sind { $open } für { $period } am { $pay_by } fällig.

    { $how_to_pay }
    .subject = eine Zahlung wurde zurückgebucht
email-kind-news =
    .subject = Neuigkeiten
email-kind-low-balance =
    .subject = dein Guthaben wird knapp
email-kind-report =
    .subject = die Monatsberichte
email-kind-payout =
    .subject = eine Auszahlung wartet auf dich
email-kind-alarm =
    .subject = ein Automat braucht dich
email-kind-uncertain =
    .subject = kam die Ware heraus?
email-kind-contract =
    .subject = zu einem Vertrag
email-kind-promise =
    .subject = etwas ist fällig
email-kind-webhook =
    .subject = ein Webhook ist pausiert
email-kind-addon =
    .subject = zu einem Add-on
email-kind-loan =
    .subject = eine Leihfrist ist abgelaufen
email-kind-application =
    jemand hat die Mitgliedschaft beantragt. Auf der unten verlinkten Seite kannst du den Antrag annehmen oder ablehnen.
    .subject = ein neuer Mitgliedsantrag
email-kind-accepted =
    dein Antrag wurde angenommen. Willkommen! Deine erste Rechnung kommt in einer eigenen E-Mail.
    .subject = willkommen
email-kind-declined =
    es tut uns leid, aber dein Antrag wurde abgelehnt.
    .subject = zu deinem Antrag
email-kind-notice =
    .subject = das Ende deiner Mitgliedschaft
email-kind-debit =
    .subject = Lastschrift für deinen Beitrag
email-kind-fee =
    deine Bank hat unsere Lastschrift zurückgegeben, und dafür mussten wir eine Gebühr zahlen. Bitte zahle { $amount } bis zum { $pay_by }.

    { $how_to_pay }
    .subject = Gebühr für eine Rücklastschrift
email-kind-signed-in =
    am { $what } hat das Team des Vereins ein neues Gerät bei deinem Konto angemeldet.

    Wenn du nicht darum gebeten hast, melde dich auf der unten verlinkten Seite an, entferne das Gerät und sag dem Vorstand Bescheid.
    .subject = das Team hat dich angemeldet
email-kind-recovery =
    jemand gibt an, du zu sein und die eigenen Geräte verloren zu haben. Die Person bittet um volle Rechte für dein Konto, anstelle all deiner bisherigen Geräte und Passkeys. { $what }

    Wenn du das bist, musst du nichts tun. Wenn nicht, melde dich auf der unten verlinkten Seite an und drück auf „Widersprechen“.
    .subject = bist du das?
email-kind-approval =
    ein Mitglied gibt an, seine Geräte verloren zu haben, und bittet um volle Rechte auf einem neuen. Bevor du zustimmst, frag das Mitglied persönlich oder am Telefon nach dem Code, den das Gerät zeigt.
    .subject = ein Mitglied bittet um volle Rechte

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

## What the pages' scripts say

script-no-answer = Die Seite antwortet nicht. Versuch es gleich noch einmal.
script-needs-https = Diese Seite braucht eine Adresse, die mit https beginnt.
script-no-passkey = Es wurde kein Passkey benutzt. Versuch es noch einmal oder wähle einen anderen Weg.
script-forget = Verwerfen
script-not-taken = Nicht angenommen:
script-no-network = Kein Netz
script-not-sent = Noch nicht auf der Liste
script-offline = Das ist der letzte Stand. Was du hier tust, wird gesendet, sobald das Netz wieder da ist.

## Actions for joining and signing in

action-bank-book = Überweisung buchen
    .done = Die Überweisung wurde gebucht.
action-bank-undo = Buchung rückgängig machen
    .done = Die Buchung wurde rückgängig gemacht.
action-bank-columns = Spalten einer Bank merken
    .done = Es ist gespeichert, wie die Spalten gelesen werden.
action-club-invoicing = Rechnungsangaben ändern
    .done = Gespeichert. Neue Rechnungen tragen diese Angaben.
action-debit-start = Lastschrift ankündigen
    .done = Die Lastschrift ist angekündigt. Lade jetzt die Datei herunter und reiche sie bei deiner Bank ein.
action-debit-cancel = Lastschrift absagen
    .done = Die Lastschrift wurde abgesagt. Die Mitglieder bekommen eine E-Mail.

## Actions for joining and signing in

action-club-page = Öffentliche Seite speichern
    .done = Öffentliche Seite gespeichert.
action-everyday-set = Limit für E-Mail-Links festlegen
    .done = Limit gespeichert.
action-key-issue = Mitglied anmelden
    .done = Link erstellt.
action-passkey-add = Passkey hinzufügen
    .done = Passkey hinzugefügt.
action-recovery-request = Volle Rechte anfordern
    .done = Volle Rechte bei den Betreibern angefordert.

## Tabs

tabs-buy = Kaufen

## Application

application-this-club-takes-no = Dieser Verein nimmt zurzeit keine Anträge an.
application-this-club-takes-no-applications = Dieser Verein nimmt online keine Anträge an. Bitte wende dich an den Vorstand.
application-this-club-takes-applications = Dieser Verein nimmt Anträge unter einer anderen Adresse an:
application-become-member = Mitglied werden
application-full-name = Vor- und Nachname
application-clubs-staff-can-read = Das Team des Vereins kann diese Angaben lesen, die Mitglieder sehen deinen Vornamen. Beiträge zahlst du, sobald der Vorstand dich aufnimmt.
application-i-have-account-already = Ich habe schon ein Konto
application-fill-in-your-name = Gib deinen Namen und deine E-Mail-Adresse ein.
application-choose-one-of-plans = Wähle eine Beitragsart.
application-somebody-has-applied-to = Jemand hat mit dieser E-Mail-Adresse die Mitgliedschaft bei { $club } beantragt. Wenn du das warst, bestätige es mit diesem Link. Er gilt einmal, zwei Tage lang.
application-open-it-on-phone = Öffne ihn auf dem Handy oder Computer, den du nutzen willst. Wenn du keinen Antrag gestellt hast, musst du nichts tun: Es wurde nichts gespeichert.
application-check-your-email = Schau in dein Postfach
application-you-have-account = Mit diesem Namen und dieser E-Mail-Adresse gibt es schon ein Konto. Melde dich an, um deine Mitgliedschaft zu sehen oder erneut einen Antrag zu stellen.
application-use-another-address = Andere Adresse verwenden
application-we-have-sent-link = Wir haben einen Link an { $to } geschickt. Öffne ihn, um deinen Antrag an den Vorstand zu senden.
application-confirm-your-application = { $club }: bestätige deinen Antrag
application-this-link-has-expired = Dieser Link ist abgelaufen oder unvollständig. Bitte stell den Antrag noch einmal.
application-your-application-is-in = Dein Antrag ist eingegangen
application-board-will-answer-by = Der Vorstand antwortet per E-Mail.
application-go-to-my-page = Zu meiner Seite
application-confirm-your-application-2 = Bestätige deinen Antrag
application-club = Verein
application-this-browser-stays-signed = Dieser Browser bleibt als { $name } angemeldet. Wer den Antrag stellt, kann sich in einem anderen Browser per E-Mail anmelden.
application-this-also-signs-you = Damit meldest du dich hier auch an. Nimm also dein eigenes Gerät und kein privates Fenster.
application-send-my-application = Antrag senden

## Public page

public-page-there-is-no-such = Diesen Verein gibt es nicht.
public-page-clubs = Vereine
public-page-clubs-language = Sprache des Vereins
public-page-for-emails-to-members = Für E-Mails an Mitglieder, die keine eigene gewählt haben.
public-page-site-is-private-so = Der Standort ist privat, deshalb sieht niemand diese Seite.
public-page-this-node-sends-no = Dieser Knoten verschickt keine E-Mails, deshalb kann hier noch niemand einen Antrag stellen.
public-page-logo = Logo
public-page-view = Ansehen
public-page-public-page = Öffentliche Seite

## Assets

assets-there-is-no-such = Dieses Bild gibt es nicht.

## Current user

current-user-this-node-cannot-read = Dieser Knoten kann die Namen, Nachrichten und Aufgaben deines Vereins nicht lesen. Du findest sie hier:

## Custodians

custodians-or = oder
custodians-node-whose-address-your = Knoten { $node }, dessen Adresse dir dein Verein nennen kann

## Email limits

email-limits-too-many-emails-have = Es wurden zu viele E-Mails angefordert. Schau in deinen Spam-Ordner oder versuch es in einer Stunde noch einmal.
email-limits-daily = Dieser Server kann heute keine E-Mails mehr senden. Versuch es morgen noch einmal.

## Language

language-language = Sprache

## Query

query-does-not-fit-here = „{ $text }“ passt hier nicht: Schreib eine Zahl mit höchstens { $decimals } Nachkommastellen.

## Recovery

recovery-is-this-you = Bist du das?
recovery-see-whether-this-device = Nachsehen, ob es dieses Gerät ist
recovery-on-full-rights-to = Am { $time } wurden volle Rechte für dein Konto angefordert, für ein Gerät, das den Code { $code } zeigt. Es würde alle deine Geräte und Passkeys ersetzen.
recovery-operators-have-approved-unless = Die Betreiber haben zugestimmt. Wenn du nicht widersprichst, wird das am { $time } wirksam. Bis dahin kann von deinem Konto nichts bezahlt werden.
recovery-if-that-was-you = Wenn du das warst, musst du nichts tun. Wenn nicht, widersprich und prüfe dann unter „Konto“ deine Geräte.
recovery-i-object = Widersprechen

## By email

by-email-email-me-link = Link per E-Mail senden
by-email-if-is-members-address = Wenn { $address } die Adresse eines Mitglieds ist, ist ein Link unterwegs. Er gilt einmal, 30 Minuten lang.
by-email-if-nothing-comes-look = Wenn nichts ankommt, schau in deinen Spam-Ordner oder frag deinen Verein, welche Adresse er von dir hat.
by-email-use-this-link-to = mit diesem Link kannst du dich anmelden. Er gilt einmal, 30 Minuten lang.
by-email-if-you-did-not = Wenn du ihn nicht angefordert hast, musst du nichts tun.
by-email-your-link-to-sign = { $site }: dein Link zum Anmelden
by-email-this-link-has-been = Dieser Link wurde schon benutzt oder ist abgelaufen.
by-email-this-browser-is-signed = Dieser Browser ist als { $name } angemeldet. Um dich als jemand anderes anzumelden, melde dich zuerst unter „Konto“ ab.
by-email-sign-in-as-on = Auf diesem Gerät als { $name } anmelden?

## By staff

by-staff-do-this-only-in = Tu das nur, wenn die Person vor dir steht. Wer den Code scannt, kann als { $name } im Rahmen eines Tageslimits kaufen, Beiträge zahlen und Türen öffnen. { $name } wird per E-Mail benachrichtigt.
by-staff-sign-them-in = Mitglied anmelden
by-staff-sign-in-on-new = { $name } auf einem neuen Gerät anmelden
by-staff-show-code = Code anzeigen
by-staff-this-code-has-been = Dieser Code wurde schon benutzt oder ist abgelaufen. Das Team kann einen neuen erstellen.
by-staff-let-scan-this-code = Lass { $name } diesen Code scannen. Er gilt einmal, eine Stunde lang.
by-staff-link-as-qr-code = Der Link als QR-Code

## Full rights

full-rights-you-are-signed-in = Du bist mit eingeschränkten Rechten angemeldet: Du kannst kaufen, aufladen, Beiträge zahlen und Türen öffnen. Für Auszahlungen, neue Passkeys und die Verwaltung brauchst du volle Rechte.
full-rights-with-your-passkey-at = Sofort, mit deinem Passkey
full-rights-ask-operators = Die Betreiber fragen
full-rights-they-check-that-it = Sie prüfen, ob du es bist. Einen Tag nach ihrer Zustimmung bekommt dieser Browser volle Rechte, und alle deine anderen Geräte und Passkeys funktionieren nicht mehr. Ein verlorenes Handy kann bis zur Zustimmung bezahlen und deine Anfrage abbrechen. Sag deshalb auch sofort dem Vorstand Bescheid.
full-rights-this-needs-browser-with = Dafür brauchst du einen Browser mit JavaScript.
full-rights-ask-for-full-rights = Volle Rechte anfordern
full-rights-there-is-request-from = Es gibt eine Anfrage von einem anderen Gerät. Auf deiner Seite kannst du ihr widersprechen.
full-rights-approved = Zugestimmt
full-rights-this-browser-gets-full = Dieser Browser bekommt am { $time } volle Rechte. Bis dahin kann von deinem Konto nichts bezahlt werden.
full-rights-waiting-for-operators = Warten auf die Betreiber
full-rights-tell-operator-this-code = Nenne einem Betreiber diesen Code, persönlich oder am Telefon:

## Options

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

## Reset

reset-forgotten-password = Passwort vergessen
reset-if-this-account-has = Wenn dieses Konto hier ein Passwort und eine E-Mail-Adresse hat, ist ein Link unterwegs. Er gilt einmal, 30 Minuten lang.
reset-code-of-your-app = Code aus deiner App oder ein Wiederherstellungscode
reset-change-it = Ändern
reset-new-password = Ein neues Passwort
reset-whoever-was-signed-in = Wer mit dem alten angemeldet war, ist jetzt abgemeldet.
reset-your-password-is-changed = Dein Passwort ist geändert

## Sessions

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

## Set up

set-up-authenticator-app = einer Authenticator-App
set-up-email = einer E-Mail
set-up-with-password-any-browser = Mit einem Passwort kann sich jeder Browser unter dieser Adresse anmelden, auch ohne JavaScript. Dieser Knoten signiert dann für dich, im Rahmen eines Tageslimits.
set-up-member-id = Mitglieds-ID
set-up-email-address-for-codes = E-Mail-Adresse, für Codes, Warnungen und ein vergessenes Passwort
set-up-at-each-sign-in = Bei jeder Anmeldung kommt ein Code aus
set-up-allow-password = Passwort erlauben
set-up-connect-your-app = Verbinde deine App
set-up-allow-it-on-device = Erlaube es auf einem Gerät mit vollen Rechten: Gib dort unter „Konto“ diesen Code ein.
set-up-i-have-done-that = Erledigt
set-up-that-is-this-browser = Das ist dieser Browser
set-up-with-it-works-on = Mit { $option } gilt es auch in der Verwaltung. Wer diesen Knoten betreibt, könnte dann in deinem Namen zustimmen. Tu das also nur auf deinem eigenen Knoten.
set-up-scan-this-with-authenticator = Scanne das mit einer Authenticator-App oder gib den Schlüssel ein, der unten steht.
set-up-open-app = App öffnen
set-up-key-as-qr-code = Der Schlüssel als QR-Code für eine Authenticator-App
set-up-finish = Abschließen
set-up-write-these-recovery-codes = Schreib dir diese Wiederherstellungscodes auf: Sie werden nur jetzt angezeigt. Jeder kann einmal einen Code ersetzen.
set-up-i-have-them = Ich habe sie notiert
set-up-your-password-is-ready = Dein Passwort ist eingerichtet

## Src

src-there-is-no-page = Unter { $path } gibt es keine Seite.

## Receipt

receipt-issued-by = Ausgestellt von
receipt-receipt-number = Belegnummer
receipt-you-have-no-such = Einen solchen Beleg hast du nicht.
receipt-change-of-balance = Änderung des Guthabens
receipt-balance-afterwards = Guthaben danach
receipt-amount-paid = Gezahlter Betrag
receipt-dues-for = Beitrag für { $period }

## My pages

my-pages-home = Start
my-pages-hello = Hallo
my-pages-hello-2 = Hallo, { $name }
my-pages-your-membership-is-suspended = Deine Mitgliedschaft ist ausgesetzt. Dein Guthaben gehört weiter dir. Wende dich an einen Betreiber.
my-pages-you-have-left-your = Du bist ausgetreten. Dein Guthaben gehört weiter dir. Wende dich an einen Betreiber.

## Compose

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

## Templates

templates-with-earlier-invoices-and = Mit früheren Rechnungen und Zahlungen sind insgesamt { $sum } offen.
templates-they-are-collected-on = Der Betrag wird an diesem Tag eingezogen, wenn du nicht vorher zahlst.
templates-in-bitcoin = In Bitcoin, { $sats }:
templates-at-bank = Per Überweisung, { $sum }:
templates-your-page-has-quickest = Am schnellsten zahlst du auf deiner Seite.
templates-without-them-your-membership = Ohne Zahlung wird deine Mitgliedschaft am { $day } gesperrt.
templates-to-get-only-essential = Nur noch wichtige E-Mails erhalten:

## Form labels, whose English is in the .proto files

field-AccountDeposit-site_id = Standort
field-AccountDeposit-member_id = Mitglied
field-AccountDeposit-amount = Betrag
field-AccountDeposit-by_bank = Per Überweisung, nicht bar
field-AccountDeposit-paid_out = Abziehen: Es wurde ausgezahlt oder irrtümlich gebucht
field-AccountCorrect-site_id = Standort
field-AccountCorrect-member_id = Mitglied
field-AccountCorrect-amount = Betrag der Korrektur
    .help = Eine Korrektur ändert den Kassenstand nicht. Für irrtümlich gebuchtes Bargeld nimm „Ein- oder auszahlen“.
field-AccountCorrect-subtract = Vom Guthaben abziehen
field-AccountCorrect-reason = Grund
    .help = Das Mitglied sieht das auf dem Kontoauszug.
field-AccountOpen-site_id = Standort
field-AccountOpen-member_id = Mitglied
field-AccountOpen-amount = Anfangsguthaben
field-AccountOpen-owes = Das Mitglied schuldet diesen Betrag
field-AccountLimit-site_id = Standort
field-AccountLimit-member_id = Mitglied
field-AccountLimit-credit_limit = Eigenes Kreditlimit
    .help = Lass es leer, damit dasselbe Limit wie für alle Mitglieder gilt.
field-AccountConvert-site_id = Standort
field-AccountConvert-amount = Betrag
field-AccountPayDues-member_id = Mitglied
field-AccountPayDues-amount = Betrag
field-AccountPayShare-site_id = Standort
field-AccountPayShare-member_id = Gezahlt an
field-AccountPayShare-amount = Gezahlter Betrag
field-AccountPayShare-by_bank = Per Überweisung, nicht bar
field-AccountTerms-site_id = Standort
field-AccountTerms-currency = Währung
    .help = Ein Kürzel wie EUR oder USD. Sobald Geld gebucht ist, lässt es sich nicht mehr ändern.
field-AccountTerms-credit_limit = Kreditlimit
    .help = Wie weit das Guthaben eines Mitglieds ins Minus gehen darf.
field-AccountTerms-low_balance = Niedriges Guthaben
    .help = Mitglieder bekommen eine E-Mail, wenn ihr Guthaben durch einen Kauf unter diesen Betrag fällt.
field-AccountTerms-day_limit = Tageslimit
    .help = So viel kann ein Mitglied höchstens an einem Tag ausgeben. Das begrenzt den Schaden durch einen verlorenen Transponder. Lass es leer, wenn es kein Limit geben soll.
field-AccountTerms-offline_allowance = Offline-Limit
    .help = So viel kann jeder Transponder an jedem Automaten ausgeben, solange das Netz ausfällt. Guthaben lassen sich dann nicht prüfen, das Risiko liegt also bei dir. Lass es leer, um offline nichts zu verkaufen.
field-AccountTerms-offline_hours = Stunden, die Automaten offline verkaufen
    .help = Bis zu 720.
field-AccountTerms-pays_dues = Beiträge vom Guthaben abbuchen
    .help = Am Fälligkeitstag, wenn das Guthaben für die ganze Rechnung reicht.
field-AccountTerms-self_service = Mitglieder buchen ihr Bargeld selbst
    .help = Für eine Kasse, in die Mitglieder ohne das Team einzahlen.
field-AccountTerms-everyday_limit = Tageslimit ohne volle Rechte
    .help = Für Mitglieder, die sich per E-Mail-Link, mit Passwort oder mit Hilfe des Teams angemeldet haben. Lässt du es leer, gilt 50, bei einer Währung ohne Nachkommastellen 5000.
field-MemberSuspend-member_id = Mitglied
field-MemberSuspend-lift = Aussetzung aufheben
field-NodePropose-change = Änderung
    .help = Ein NodeChange als JSON.
field-NodeWithdraw-proposal = Vorschlag
field-ProductPackaging-product_id = Produkt
field-ProductPackaging-barcodes = Barcodes
    .help = Trenne sie mit Kommas.
field-SlotSet-slot = Fach
    .help = So, wie es am Automaten steht, etwa A1.
field-SlotSet-product_id = Produkt
field-SlotSet-capacity = Fassungsvermögen in Stück
field-SlotRestock-machine_id = Automat
field-SlotRestock-slot = Fach
field-SlotRestock-added = Eingefüllt (Stück)
field-SlotRestock-shrinkage = Fehlend oder verdorben (Stück)
field-SlotRestock-reason = Grund
    .help = Nötig, wenn etwas fehlt.
field-AddonSet-site_id = Standort
field-AddonSet-id = Kurzname
    .help = Kleinbuchstaben ohne Umlaute, Ziffern und Bindestriche.
field-AddonSet-node = Knoten, auf dem es läuft
field-AddonSet-publisher_id = Herausgeber
    .help = Das Mitglied, dessen Releases ausgeführt werden.
field-AddonSet-shown_to = Wer seine Seiten öffnen darf
field-AddonRemove-site_id = Standort
field-AddonRemove-id = Add-on
field-ReleasePublish-addon_id = Add-on
field-ReleasePublish-version = Version
field-ReleasePublish-manifest = Manifest
    .help = Was ausgeführt werden soll, als JSON.
field-ReleasePublish-healthy_s = Sekunden, bis es als stabil gilt
field-ReleasePublish-patience_s = Sekunden, bis es zurückgenommen wird
field-ReleaseUndo-addon_id = Add-on
field-ReleaseUndo-number = Nummer des Releases
field-SaleUndo-machine_id = Automat
field-SaleUndo-sale_id = Kauf
field-BarcodeDismiss-machine_id = Automat
field-BarcodeDismiss-barcode = Barcode
field-MembershipSet-joined_on = Mitglied seit
    .help = Lass es leer für heute.
field-ClubPage-text = Über den Verein
    .help = Das steht über den Beitragsarten, und alle können es lesen.
field-ClubPage-closed = Zurzeit keine Anträge annehmen
field-Club-zone = Zeitzone
    .help = Nach dieser Zeitzone werden Rechnungen gestellt und Uhrzeiten angezeigt.
field-Club-currency = Währung
    .help = Ein Kürzel wie EUR oder USD. Sobald es Mitglieder gibt, lässt es sich nicht mehr ändern.
field-Club-notice_days = Zahlungsfrist in Tagen
    .help = Vom Tag der Rechnung bis zur Fälligkeit.
field-Club-grace_days = Nachfrist in Tagen
    .help = Von der Fälligkeit bis zur Warnung.
field-Club-lock_days = Tage bis zur Sperre
    .help = Von der Warnung, bis Türen und Automaten für das Mitglied gesperrt werden. Gib 0 ein für nie.
field-Club-reminder_days = Zusätzliche Erinnerungen
    .help = Tage nach der Fälligkeit, mit Minuszeichen davor, etwa -3, 7.
field-Club-keepers = Datenverwahrer
    .help = Diese Knoten können die persönlichen Daten der Mitglieder lesen und verschicken die E-Mails des Vereins.
field-Club-quiet_from = Beginn der Ruhezeit
    .help = Die Stunde, ab der nur dringende E-Mails verschickt werden.
field-Club-quiet_until = Ende der Ruhezeit
    .help = Gib zweimal dieselbe Stunde ein, wenn es keine Ruhezeit geben soll.
field-Club-bank_account = Bankverbindung
    .help = Kontoinhaber und IBAN, so wie sie auf Rechnungen stehen sollen.
field-Club-retention_days = Aufbewahrung des Zutrittsprotokolls in Tagen
    .help = Gib 0 ein für die üblichen 30 Tage.
field-Invoicing-name = Offizieller Name
    .help = Lass das Feld leer, um den Namen des Standorts zu nehmen.
field-Invoicing-address = Anschrift
field-Invoicing-tax_number = Steuernummer oder USt-IdNr.
field-Invoicing-footer = Fußzeile
    .help = Etwa euer Eintrag im Vereinsregister oder der Grund, warum ihr keine Umsatzsteuer berechnet.
field-Invoicing-number_prefix = Präfix der Rechnungsnummern
    .help = Bis zu 12 Buchstaben, Ziffern und Bindestriche. Mit LAB- ist LAB-2027-0001 die erste Nummer des Jahres 2027.
field-Invoicing-creditor_id = Gläubiger-Identifikationsnummer
    .help = Du brauchst sie für SEPA-Lastschriften. In Deutschland vergibt sie die Bundesbank, anderswo die Zentralbank oder deine Bank.
field-Invoicing-debit_notice_days = Frist der Vorabankündigung in Tagen
    .help = 14, wenn eure Mandate keine kürzere Frist vereinbaren.
field-InvoicingSet-site_id = Verein
field-DebitCancel-site_id = Verein
field-DebitCancel-number = Nummer der Lastschrift
field-DuesPlan-name = Name
field-DuesPlan-amount = Beitrag pro Zeitraum
field-DuesPlan-months = Monate pro Zeitraum
field-DuesPlan-whole_periods = Den ersten Zeitraum voll berechnen
    .help = Sonst zahlt ein neues Mitglied nur für die restlichen Tage.
field-DuesPlan-family_amount = Beitrag für jedes weitere Familienmitglied
field-MembershipTerms-plan_id = Beitragsart
field-MembershipTerms-reduction_percent = Ermäßigung in Prozent
field-MembershipTerms-payer_id = Bezahlt von
    .help = Ein Familienmitglied, das den Beitrag übernimmt. Wähle dann keine Beitragsart.
field-MembershipTerms-groups = Gruppen
    .help = Trenne sie mit Kommas. Einer Gruppe kannst du E-Mails schicken.
field-CashCount-machine_id = Automat
field-CashCount-currency = Währung
field-CashCount-counted = Gezähltes Bargeld
field-CashCount-left = Bargeld, das im Automaten bleibt
field-CashCount-reason = Grund
    .help = Nötig, wenn der Betrag vom erwarteten abweicht.
field-ContractNotice-contract_id = Vertrag
field-DebtSettle-sats = Betrag
field-DebtLimit-operator_id = Betreiber
    .help = Lass es leer für Teammitglieder, die zu keinem Betreiber gehören.
field-DebtLimit-sats_max = Neues Limit
field-DecisionWithdraw-decision_id = Vorschlag
field-FederationPause-part = Was pausieren soll
field-FederationPause-reason = Grund
field-Decision-reason = Grund
    .help = Das lesen die anderen Betreiber.
field-MemberChange-member_id = Mitglied
field-MemberChange-roles = Rollen im Verbund
    .help = Sie ersetzen die bisherigen.
field-MemberRelease-member_id = Mitglied
field-MemberRelease-site_id = Entlassen aus
field-MemberRelease-home_site_id = Neuer Heimatstandort
field-DoorSet-name = Name
field-DoorSet-roles = Wer Zutritt hat
    .help = „Mitglied“ schließt alle Rollen außer Gast ein.
field-DoorSet-offline_hours = Stunden, die Transponder ohne Netz funktionieren
    .help = Von 0 bis 720.
field-DoorSet-by_phone = Mitglieder können sie mit dem Handy öffnen
field-DoorOpen-machine_id = Tür
field-DoorHoursSet-machine_id = Tür
field-DoorHours-group = Rolle oder Gruppe
field-DoorHours-days = Tage
field-DoorHours-from = Von
field-DoorHours-until = Bis
    .help = Eine frühere Uhrzeit meint den nächsten Tag. Für ganze Tage wähle beide Male 00:00.
field-DoorUnlock-machine_id = Tür
field-DoorUnlock-hours = Stunden
    .help = Bis zu 24. Danach schließt sie von selbst ab.
field-DuesTransfer-amount = Betrag
field-DuesTransfer-in_cash = In bar, nicht per Überweisung
field-DuesTransfer-returned = Das Geld ging an das Mitglied zurück
    .help = Für eine Rücklastschrift oder um einen Fehler rückgängig zu machen.
field-DuesStatement-until = Alle Zahlungen sind gebucht bis
    .help = Wer bis zu diesem Tag nicht gezahlt hat, kann dann gesperrt werden.
field-DuesDispute-invoice_id = Rechnung
field-DuesDecide-invoice_id = Rechnung
field-DuesDecide-pay_by = Neue Fälligkeit
    .help = Innerhalb eines Jahres. Lässt du es leer, gilt dieselbe Frist wie bei einer neuen Rechnung.
field-FileRemove-site_id = Standort
field-FileRemove-name = Dateiname
field-FobAdd-member_id = Mitglied
field-FobAdd-label = Aussehen
    .help = Zum Beispiel blau.
field-FobRekey-site_id = Standort
field-FobRekey-changes = Alte und neue Transponder-IDs
    .help = Eine JSON-Liste von Objekten mit den Feldern before und after.
field-AssetLend-asset_id = Inventar
field-AssetLend-member_id = Verleihen an
field-AssetLend-until_on = Letzter Tag
    .help = Lass es leer für unbefristet.
field-AssetReserve-asset_id = Inventar
field-AssetReserve-from_on = Erster Tag
field-AssetReserve-until_on = Letzter Tag
    .help = Lass es leer für einen einzelnen Tag.
field-AssetReserve-cancel = Reservierung stornieren
field-AssetMove-asset_id = Inventar
field-AssetMove-site_id = Senden an
field-AssetMove-arrived = Es ist dort angekommen
field-StockSend-machine_id = Automat
field-StockSend-slot = Fach
field-StockSend-units = Stückzahl
field-StockSend-to_site_id = Senden an
field-StockReceive-shipment_id = Lieferung
field-StockReceive-machine_id = Automat
field-StockReceive-slot = Fach
field-StockReceive-units = Stückzahl
    .help = Lass es leer für alle.
field-InvitationCancel-invitation_id = Einladung
field-TokenRevoke-id = Token oder Sitzung
field-SiteOwner-site_id = Standort
    .help = Der Name, unter dem seine Automaten eingetragen sind.
field-SiteOwner-operator_id = Zuständiger Betreiber
field-Product-name = Name
field-LightningTerms-node = Knoten
field-LightningTerms-operator_id = Betreiber, der die Einnahmen des Knotens schuldet
field-LightningTerms-sites = Standorte, deren Automaten er bedient
field-LightningTerms-debt_sats_max = Höchste erlaubte Schuld des Betreibers
    .help = Gib 0 ein, um Lightning auszuschalten.
field-LightningProve-preimage = Zahlungsnachweis
    .help = Die 64 Zeichen, die dein Wallet „Preimage“ nennt.
field-LightningSettle-sats = Betrag
field-LightningDismiss-invoice_id = Verkauf
field-MailNews-subject = Betreff
field-MailNews-text = Text
    .help = { "{" }name{ "}" }, { "{" }club{ "}" } und { "{" }link{ "}" } werden für jedes Mitglied eingesetzt.
field-MailBounce-mail_id = Nummer der E-Mail
    .help = Die Zahl am Anfang ihrer Message-ID.
field-MailTemplate-subject = Betreff
field-MailTemplate-text = Text
field-OfferAccept-offer_id = Angebot
field-OfferDecline-offer_id = Angebot
field-OfferDecline-member_id = Mitglied
    .help = Um ein Angebot zurückzuziehen, das du diesem Mitglied gemacht hast.
field-PartnerOpen-partner_id = Partner
field-PartnerOpen-site_id = Standort
field-PartnerEnd-partner_id = Partner
field-PartnerEnd-reason = Grund
field-PartnerAsk-partner_id = Partner
field-PartnerSettle-partner_id = Partner
field-PartnerPay-partner_id = Partner
field-VisitEnd-partner_id = Partner
field-PayoutPropose-purpose = Zweck
    .help = Das lesen die Mitzeichner.
field-PayoutReject-payout_id = Auszahlung
field-PayoutReject-reason = Grund
field-PayoutBump-fee_rate = Gebührensatz
    .help = Sats pro 1.000 virtuelle Bytes. Lass es leer, um den Vorschlag der Knoten zu nehmen.
field-PayoutLift-fee_rate = Gebührensatz
    .help = Sats pro 1.000 virtuelle Bytes. Lass es leer, um den Vorschlag der Knoten zu nehmen.
field-PayoutCancel-payout_id = Auszahlung
field-PayoutCancel-reason = Grund
field-PayoutAllow-address = Bitcoin-Adresse
field-PayoutAllow-name = Wem sie gehört
field-PayoutAllow-remove = Von der Liste nehmen
field-PayoutRecipient-address = Bitcoin-Adresse
field-PayoutRecipient-amount_sats = Betrag
field-PersonalDetails-name = Vollständiger Name
field-PersonalDetails-mail = E-Mail-Adresse
field-PersonalDetails-phone = Telefon
field-PersonalDetails-address = Anschrift
field-PersonalDetails-born_on = Geburtsdatum
field-PersonalDetails-iban = IBAN
    .help = Das Konto, von dem die Beiträge gezahlt werden. Mit einer neuen IBAN endet das Lastschriftmandat.
field-PersonalDetails-number = Mitgliedsnummer
field-PersonalDetails-notes = Notizen
    .help = Das Mitglied und der Verein können sie lesen.
field-PersonalDetails-mandate_id = Mandatsreferenz
    .help = Für die SEPA-Lastschrift. Lass das Feld leer, dann wird eine vergeben.
field-PersonalDetails-mandate_signed_on = Mandat unterschrieben am
    .help = Mit diesem Datum und einer IBAN werden die Beiträge per Lastschrift eingezogen.
field-PersonalDetails-account_holder = Kontoinhaber
    .help = Nur wenn das Konto jemand anderem gehört.
field-BudgetMove-site_id = Standort
field-BudgetMove-sats = Betrag
field-BudgetMove-out = Aus dem Budget entnehmen
field-SlotVisit-machine_id = Automat
field-SlotVisit-slot = Fach
field-SlotVisit-counted = Gezählt (Stück)
field-SlotVisit-discarded = Entnommen (Stück)
field-SlotVisit-added = Eingefüllt (Stück)
field-SlotVisit-lot = Charge der neuen Ware
field-SlotVisit-best_before = Mindestens haltbar bis
field-SlotVisit-reason = Grund
    .help = Nötig, wenn etwas fehlt oder verdorben ist.
field-ChainsCreate-name = Kurzname
    .help = Kleinbuchstaben ohne Umlaute, Ziffern und Bindestriche.
field-ChainsCreate-site_id = Standort
field-ChainsCreate-nodes = Knoten, die sie speichern
    .help = Wähle keinen, um alle zu nehmen.
field-ChainsCreate-port_offset = Port-Versatz
    .help = Von 3 bis 99. Jeder Knoten lauscht so viele Ports über seinem üblichen.
field-ChainsCreate-anchor_s = Sekunden zwischen Prüfpunkten
field-ChainsClose-name = Nebenkette
field-EverydaySet-disabled = Keine Anmeldung per E-Mail-Link oder durch das Team erlauben
    .help = Du brauchst dann einen Passkey, ein Passwort oder eines deiner Geräte.
field-EverydaySet-day_sats_max = Tageslimit für mein Bitcoin-Guthaben
    .help = Gilt zusammen für alle Geräte, die per E-Mail-Link oder vom Team angemeldet wurden.
field-SiteRemove-site_id = Standort
field-SiteGrant-member_id = Mitglied
field-SiteGrant-roles = Rollen
field-SiteLeave-site_id = Standort
field-Site-name = Name
field-Site-private = Privat
    .help = Nur wer hier eine Rolle hat, sieht die Automaten.
field-TabTransfer-to_member_id = Geben an
field-TabTransfer-sats = Betrag
field-TabTransfer-text = Nachricht
field-TabCash-member_id = Mitglied
field-TabCash-sats = Betrag
field-TabCash-paid_out = Das Bargeld wurde an das Mitglied ausgezahlt
field-TabCash-reason = Was übergeben wurde
    .help = Zum Beispiel 20 Euro.
field-TabLimit-member_id = Mitglied
field-TabLimit-credit_limit_sats = Kreditlimit
    .help = Wie weit das Guthaben ins Minus gehen darf.
field-TabLimit-zero_conf_sats_max = Höchste Zahlung, die unbestätigt zählt
    .help = Lass es leer, damit das Limit des Standorts gilt.
field-TabLimit-reason = Grund
field-RefundRequest-sats = Betrag
field-RefundRequest-address = Bitcoin-Adresse
field-RefundWithdraw-refund_id = Erstattung
field-WebhookSet-id = Kurzname
    .help = Kleinbuchstaben ohne Umlaute, Ziffern und Bindestriche.
field-WebhookSet-url = URL
    .help = Jeder Knoten speichert sie, schreib also nichts Geheimes hinein.
field-WebhookSet-topics = Themen
    .help = Trenne sie mit Kommas. Lass es leer für alle.

## Summaries of rare actions, whose English is in the .proto files

summary-chains-close = Eine Nebenkette beenden.
summary-chains-create = Eine Nebenkette für die Messwerte der Automaten an einem Standort und seinen Unterstandorten anlegen.
summary-fob-rekey = Die Transponder, die ein Standort ausgegeben hat, auf einen eigenen Transponder-Schlüssel des Standorts umstellen.
summary-lightning-prove = Mit dem Zahlungsnachweis aus deinem Wallet eine Aufladung einfordern, die ein Knoten angenommen, aber nicht gemeldet hat.
summary-mail-bounce = Melden, dass eine E-Mail zurückgekommen ist. An ihre Adresse wird dann nichts mehr geschickt.
summary-member-leave = Deine Mitgliedschaft beenden.
summary-node-propose = Vorschlagen, einen Knoten hinzuzufügen, zu entfernen, zu ersetzen, zu ändern oder neu beginnen zu lassen.
summary-node-withdraw = Einen eigenen Vorschlag oder deine Zustimmung zu einem fremden zurückziehen.
summary-membership-import = Ein Mitglied aufnehmen, das der Verein aus einem anderen Verbund mitgebracht hat.
summary-refund-request = Ein Guthaben oder einen Gutschein zur Erstattung vormerken. Es geht an die Adresse, die der Zahlende mit seiner Signatur bestätigt.
summary-refund-withdraw = Eine Erstattung zurückziehen, die noch niemand ausgezahlt hat.
summary-release-publish = Eine Version eines Add-ons an die Standorte verteilen, die dich als Herausgeber eingetragen haben.
summary-release-undo = Eines deiner Releases zurücknehmen. An seinen Standorten läuft dann wieder das vorherige.
summary-site-leave = Deine Rollen an einem Standort abgeben.
summary-token-revoke = Ein eigenes Token oder eine Sitzung mit all ihren Tokens ungültig machen.

## Sections of a member's data

data-section-account = Guthaben
data-section-account-terms = Bedingungen für Guthaben
data-section-addon = Add-ons
data-section-asset = Inventar
data-section-chain = Bitcoin-Blockchain
data-section-chains = Nebenkettes
data-section-club = Verein
data-section-decision = Beschlüsse
data-section-file = Dateien
data-section-guest = Gastzugang
data-section-invitation = Einladungen
data-section-lightning = Lightning-Zahlungen
data-section-offer = Angebote
data-section-payment = Bitcoin-Zahlungen
data-section-price = Wechselkurse
data-section-prices = Preislisten
data-section-product = Produkte
data-section-program = Preisskripte
data-section-proposal = Vorschläge zu Knoten
data-section-reciprocal = Partnerverbünde
data-section-refund = Erstattungen
data-section-release = Releases
data-section-role = Rollen
data-section-roster = Knoten des Verbunds
data-section-rules = Regeln des Verbunds
data-section-shipment = Lieferungen
data-section-site = Standorte
data-section-site-entry = Buchungen des Guthabens
data-section-slot = Fächer
data-section-topup = Aufladungen
data-section-visit = Besuche bei Partnern

## Fields of a member's data

data-field-about = Betrifft
data-field-accepted = Angenommen
data-field-account = Konto
data-field-account-holder = Kontoinhaber
data-field-actions = Erlaubte Aktionen
data-field-added = Hinzugefügt
data-field-addon = Add-on
data-field-address = Adresse
data-field-address-index = Nummer der Adresse
data-field-address-index-end = Ende der Adressnummern
data-field-address-used = Adresse benutzt
data-field-agreed = Vereinbart
data-field-agreed-at = Vereinbart am
data-field-allow-delay = Wartezeit für neue Adressen
data-field-allow-list = Nur freigegebene Adressen
data-field-allow-uncovered = Auch ohne Deckung
data-field-amount = Betrag
data-field-amount-sats = Betrag in Sats
data-field-anchor-on = Wiederholung zählt ab
data-field-anchor-s = Sekunden zwischen Prüfpunkten
data-field-approvals = Zustimmungen
data-field-approved-by = Zugestimmt haben
data-field-arguments = Argumente
data-field-asked-by = Angefordert von
data-field-at-risk = Mit Risiko
data-field-author = Verfasst von
data-field-available-sats = Verfügbare Sats
data-field-awaits = Wartet auf
data-field-balance = Guthaben
data-field-balance-sats = Guthaben in Sats
data-field-bank-account = Bankverbindung
data-field-barcodes = Barcodes
data-field-before-import = Vor dem Import
data-field-best-before = Mindestens haltbar bis
data-field-billed-amount = Angeforderter Betrag
data-field-billed-from = Berechnet ab
data-field-biller = Abrechnungsdienst
data-field-billing = Abrechnung
data-field-bolt11 = Lightning-Rechnung
data-field-booked = Gebucht
data-field-booked-on = Buchungstag
data-field-born-on = Geburtsdatum
data-field-bounced = Unzustellbar
data-field-budget-per-mille = Anteil des Budgets in Promille
data-field-bus-endpoint = Bus-Adresse
data-field-by = Von
data-field-by-biller = Über den Abrechnungsdienst
data-field-bytes = Bytes
data-field-call = Anfrage
data-field-cancelled = Zurückgezogen
data-field-cap-sats = Obergrenze in Sats
data-field-capacity = Fassungsvermögen
data-field-cash-day-sats-max = Bargeld pro Tag, höchstens (Sats)
data-field-cash-sats-max = Bargeld pro Buchung, höchstens (Sats)
data-field-cause = Ursache
data-field-change = Wechselgeld
data-field-change-index-end = Ende der Wechselgeldadressen
data-field-claimed-at = Übernommen am
data-field-class = Mitgliedergruppe
data-field-closed = Geschlossen
data-field-club-notice = Vom Verein gekündigt
data-field-code = Code
data-field-coinbase = Aus dem Mining
data-field-coming-sats = Sats unterwegs
data-field-command = Befehl
data-field-confirmations = Bestätigungen
data-field-confirmed = Bestätigt
data-field-confirmed-by = Bestätigt von
data-field-count = Anzahl
data-field-cover-liabilities = Verbindlichkeiten müssen gedeckt sein
data-field-cpu-percent = CPU in Prozent
data-field-credential = Passkey-ID
data-field-credit-amount = Vorausgezahlt
data-field-credit-limit = Kreditlimit
data-field-credit-limit-sats = Kreditlimit in Sats
data-field-credit-sats-max = Kreditlimit, höchstens (Sats)
data-field-credited-sats = Gutgeschriebene Sats
data-field-currency = Währung
data-field-day-limit = Tageslimit
data-field-day-sats = Sats pro Tag
data-field-day-sats-max = Tageslimit in Sats
data-field-deadline-s = Frist in Sekunden
data-field-debit-amount = Betrag der Lastschrift
data-field-debit-number = Nummer der Lastschrift
data-field-debit-on = Lastschrift am
data-field-debt-sats = Schuld in Sats
data-field-debt-sats-max = Schuld, höchstens (Sats)
data-field-decimals = Nachkommastellen
data-field-delay = Wartezeit
data-field-deposit = Pfand
data-field-deposits = Gezahltes Pfand
data-field-descriptor = Deskriptor
data-field-desk = Auch für die Verwaltung
data-field-detail = Einzelheiten
data-field-dismissed = Zur Kenntnis genommen
data-field-door-endpoint = Adresse für Anfragen
data-field-dropped = Verworfen
data-field-due = Fällig
data-field-due-on = Fällig am
data-field-effective-at = Wirksam ab
data-field-ended = Beendet
data-field-endpoints = Adressen
data-field-ends-on = Endet am
data-field-entries = Einstiegspunkte
data-field-environment = Umgebung
data-field-every-s = Abstand in Sekunden
data-field-everyday-limit = Tageslimit ohne volle Rechte
data-field-everywhere = Gilt überall
data-field-expected-version = Erwartete Version
data-field-expires-at = Gültig bis
data-field-family = Familie
data-field-family-amount = Beitrag pro Familienmitglied
data-field-fault = Fehler
data-field-federation-per-mille = Anteil des Verbunds in Promille
data-field-fee-bps-max = Höchste Gebühr in Basispunkten
data-field-fee-rate-max = Höchster Gebührensatz
data-field-fee-rate-min = Niedrigster Gebührensatz
data-field-fee-sats-max = Höchste Gebühr in Sats
data-field-field = Feld
data-field-final-depth = Bestätigungen bis zur Endgültigkeit
data-field-fingerprint = Fingerabdruck
data-field-first-on = Erster Tag
data-field-fob = Transponder
data-field-for-dues = Für Beiträge
data-field-force = Erzwungen
data-field-forgiven-sats = Erlassene Sats
data-field-from-on = Ab
data-field-from-site = Vom Standort
data-field-generation = Generation
data-field-gossip-endpoint = Gossip-Adresse
data-field-grace-days = Nachfrist in Tagen
data-field-group = Gruppe
data-field-groups = Gruppen
data-field-handover = Übergabe läuft
data-field-has-mail = Hat eine E-Mail-Adresse
data-field-has-opening-balance = Hat ein Anfangsguthaben
data-field-has-pages = Hat Seiten
data-field-has-pin = Hat eine PIN
data-field-health = Zustand
data-field-health-path = Pfad für die Zustandsprüfung
data-field-healthy-s = Sekunden, bis es als stabil gilt
data-field-heartbeat-ms-max = Höchstalter des Lebenszeichens (ms)
data-field-held = Zurückgehalten
data-field-held-day-sats-max = Automatische Freigabe pro Tag, höchstens (Sats)
data-field-held-reason = Zurückgehalten, weil
data-field-holder = Ausgeliehen an
data-field-holds-stock = Ware reserviert
data-field-home = Heimatstandort
data-field-home-site = Heimatstandort
data-field-iban = IBAN
data-field-id = ID
data-field-image = Image
data-field-import = Import
data-field-in-force = In Kraft
data-field-in-good-standing = Weder gesperrt noch ausgesetzt
data-field-incarnation = Inkarnation
data-field-instance = Instanz
data-field-invoice-number = Rechnungsnummer
data-field-invoices = Rechnungen
data-field-invoicing-version = Version der Rechnungsangaben
data-field-is-added = Durch den Import hinzugefügt
data-field-is-local = Gilt nur an diesem Standort
data-field-is-new = Neu
data-field-issued-on = Ausgestellt am
data-field-joined-on = Mitglied seit
data-field-keepers = Datenverwahrer
data-field-kept = Einbehalten
data-field-kept-until = Aufbewahrt bis
data-field-kind = Art
data-field-label = Bezeichnung
data-field-language = Sprache
data-field-last-on = Letzter Tag
data-field-life-s = Laufzeit in Sekunden
data-field-lightning-sats = Sats per Lightning
data-field-list = Liste
data-field-lock-days = Tage bis zur Sperre
data-field-lock-on = Sperre am
data-field-long-chain = Lange Kette unbestätigter Zahlungen
data-field-loss = Verlust
data-field-low-balance = Niedriges Guthaben
data-field-machine = Automat oder Tür
data-field-made-by = Erstellt von
data-field-mail = E-Mail
data-field-mailed = E-Mail verschickt
data-field-mailed-on = E-Mail verschickt am
data-field-mandate = Mandatsreferenz
data-field-mandate-signed-on = Mandat unterschrieben am
data-field-media-type = Dateityp
data-field-member = Mitglied
data-field-memory-mib = Speicher in MiB
data-field-memos = Merkwerte
data-field-message = Meldung
data-field-minor-per-bitcoin = Kurs in kleinster Einheit pro Bitcoin
data-field-minor-units = Betrag in kleinster Einheit
data-field-month-sats = Zuwachs pro Monat in Sats
data-field-months = Monate
data-field-name = Name
data-field-network = Netzwerk
data-field-new-pin-until = Neue PIN wählbar bis
data-field-next-on = Nächste Abrechnung ab
data-field-node = Knoten
data-field-not-final = Noch nicht endgültig
data-field-not-shown = Nicht angezeigt
data-field-notes = Notizen
data-field-notice-by = Gekündigt von
data-field-notice-days = Frist in Tagen
data-field-number = Nummer
data-field-offered-by = Angeboten von
data-field-offline = Offline
data-field-offline-allowance = Offline-Limit
data-field-offline-hours = Stunden ohne Netz
data-field-only-essential = Nur wichtige E-Mails
data-field-only-new = Nur für neue Mitglieder
data-field-open = Offen
data-field-operator = Betreiber
data-field-order = Frist für die Ausgabe
data-field-order-expires-at = Ausgabe möglich bis
data-field-origin = Herkunft
data-field-owed-sats = Geschuldete Sats
data-field-own-notice = Selbst gekündigt
data-field-owner = Gehört
data-field-pages-url = Adresse der Seiten
data-field-paid = Bezahlt
data-field-paid-on = Bezahlt am
data-field-paid-sats = Bezahlte Sats
data-field-parent = Übergeordneter Standort
data-field-part = Bereich
data-field-partner = Partner
data-field-patience-s = Sekunden bis zur Rücknahme
data-field-paused = Pausiert
data-field-pay-by = Zahlbar bis
data-field-payer = Bezahlt von
data-field-payout = Auszahlung
data-field-pays-dues = Beiträge vom Guthaben
data-field-per-mille = Promille
data-field-percent-max = Höchstens (Prozent)
data-field-percent-min = Mindestens (Prozent)
data-field-percent-off = Rabatt in Prozent
data-field-person-version = Version der Angaben
data-field-phone = Telefon
data-field-pin-day-sats = Sats pro Tag mit PIN
data-field-plan = Beitragsart
data-field-port = Port
data-field-port-offset = Port-Versatz
data-field-price = Preis
data-field-price-age-ms-max = Höchstalter des Kurses (ms)
data-field-price-sats = Preis in Sats
data-field-price-spread-bps = Kursaufschlag in Basispunkten
data-field-private = Privat
data-field-product = Produkt
data-field-proposal = Vorschlag
data-field-proposed-at = Vorgeschlagen am
data-field-proposed-by = Vorgeschlagen von
data-field-publisher = Herausgeber
data-field-purse-sats = Mitgenommene Sats
data-field-put-by = Hochgeladen von
data-field-quiet-from = Beginn der Ruhezeit
data-field-quiet-until = Ende der Ruhezeit
data-field-quote = Gültigkeit des Preises
data-field-quoted-by = Preis angefragt von
data-field-reason = Grund
data-field-received = Eingegangen
data-field-received-sats = Eingegangene Sats
data-field-recheck-at = Nächste Prüfung
data-field-redeemed-by = Eingelöst von
data-field-reduction-percent = Ermäßigung in Prozent
data-field-reference = Referenz
data-field-release = Release
data-field-release-before = Vorheriges Release
data-field-released = Entlassen
data-field-remind-days = Erinnerung, Tage vorher
data-field-reminded-of = Erinnert an
data-field-reminder-days = Zusätzliche Erinnerungen
data-field-removed = Entfernt
data-field-removed-by = Entfernt von
data-field-repeat = Wiederholung
data-field-report-to = Berichte an
data-field-reported-by = Gemeldet von
data-field-rest-until = Ruht bis
data-field-retention-days = Aufbewahrung in Tagen
data-field-retired = Ausgemustert
data-field-returned = Zurückgegeben
data-field-returned-sats = Zurückgezahlte Sats
data-field-revision = Änderungsstand
data-field-revoked = Widerrufen
data-field-reward-sats = Belohnung in Sats
data-field-roles = Rollen
data-field-round = Runde
data-field-round-since = Runde seit
data-field-rule = Fehlercode
data-field-rules = Protokollversion
data-field-sats = Sats
data-field-sats-max = Höchstens (Sats)
data-field-seat = Platz des Knotens
data-field-seen = Zuletzt gesehen
data-field-self-service = Mitglieder buchen Bargeld selbst
data-field-sender = Absender
data-field-sent-at = Gesendet am
data-field-sent-by = Gesendet von
data-field-sequence = Laufende Nummer
data-field-shared-sats = Aufgeteilte Sats
data-field-shares = Anteile
data-field-short = Guthaben reichte nicht
data-field-shown-to = Sichtbar für
data-field-shrinkage = Schwund
data-field-silence-s = Sekunden ohne Kontakt, höchstens
data-field-since = Seit
data-field-site = Standort
data-field-sites = Standorte
data-field-slot = Fach
data-field-sold = Verkauft
data-field-sold-offline = Offline verkauft am
data-field-source-time = Zeit beim Partner
data-field-spent = Ausgegeben
data-field-spent-day = Tag der Ausgaben
data-field-stage = Stufe
data-field-standing = Status
data-field-starts-on = Beginnt am
data-field-state = Zustand
data-field-statement-until = Zahlungen gebucht bis
data-field-status = Status
data-field-stock = Bestand
data-field-subject = Betrifft
data-field-tab-sats = Sats vom Bitcoin-Guthaben
data-field-tags = Schlagwörter
data-field-taken = In Bearbeitung
data-field-taken-sats = Abgebuchte Sats
data-field-tax-basis-points = Steuersatz in Hundertstelprozent
data-field-term-months = Mindestlaufzeit in Monaten
data-field-text = Text
data-field-time = Zeit
data-field-title = Titel
data-field-to = An
data-field-to-on = Bis
data-field-to-site = An den Standort
data-field-transferred-amount = Überwiesener Betrag
data-field-transferred-sats = Überwiesener Betrag in Sats
data-field-tries = Versuche
data-field-trouble = Problem
data-field-trusted-since = Anerkannt seit
data-field-turn = Durchlauf
data-field-unconfirmed-parent = Vorherige Transaktion unbestätigt
data-field-underpaid-bps-max = Erlaubter Fehlbetrag in Basispunkten
data-field-units = Stückzahl
data-field-until = Bis
data-field-until-on = Letzter Tag
data-field-urls = URLs
data-field-used = Benutzt
data-field-uses = Für so viele Personen
data-field-value = Wert
data-field-vend = Kauf
data-field-verdict = Ergebnis
data-field-version = Version
data-field-view = Beobachtung
data-field-vout = Nummer des Outputs
data-field-waived-amount = Erlassener Betrag
data-field-waived-sats = Erlassene Sats
data-field-warned = Gewarnt am
data-field-was-disputed = Es gab einen Widerspruch
data-field-was-returned = Lastschrift kam zurück
data-field-what = Vorgang
data-field-whole-periods = Erster Zeitraum voll berechnet
data-field-withheld = Zurückgehalten
data-field-words = Meldung
data-field-wrong-pins = Falsche PIN-Eingaben
data-field-zero-conf-hour-sats-max = Unbestätigt pro Stunde, höchstens (Sats)
data-field-zero-conf-sats-max = Unbestätigte Zahlung, höchstens (Sats)
data-field-zero-conf-wait = Wartezeit für unbestätigte Zahlungen
data-field-zero-conf-withdrawn = Unbestätigte Zahlungen zählen nicht mehr
data-field-zone = Zeitzone
data-field-zone-rule = Regel der Zeitzone

## Values in a member's data

data-value-absent = nicht zu sehen
data-value-accepted = angenommen
data-value-active = aktiv
data-value-addon = Add-on
data-value-agreed = vereinbart
data-value-alarm = Alarm
data-value-application = Antrag
data-value-applied = beantragt
data-value-approval = Bitte um Zustimmung
data-value-asked = angefordert
data-value-auditor = Prüfer
data-value-authorised = freigegeben
data-value-awaitsmachine = wartet auf den Automaten
data-value-awaitsnode = wartet auf den Knoten
data-value-bank = Überweisung
data-value-banned = ausgeschlossen
data-value-bitcoin = Bitcoin
data-value-bounced = unzustellbar
data-value-cash = Bargeld
data-value-chore = Dienst
data-value-claimed = eingezogen
data-value-claiming = wird eingezogen
data-value-closed = geschlossen
data-value-confirmed = bestätigt
data-value-contract = Vertrag
data-value-copayer = Mitzeichner
data-value-correction = Korrektur
data-value-credited = gutgeschrieben
data-value-debit = Lastschrift
data-value-declined = abgelehnt
data-value-delivery = Ausgabe der Ware
data-value-dispatched = an den Automaten gesendet
data-value-dispensed = ausgegeben
data-value-disputed = strittig
data-value-done = erledigt
data-value-due = fällig
data-value-dues = Beitrag
data-value-ed25519 = Ed25519
data-value-effective = in Kraft
data-value-email = E-Mail
data-value-ended = beendet
data-value-everybody = alle
data-value-excused = Aufschub gewährt
data-value-expired = abgelaufen
data-value-failed = fehlgeschlagen
data-value-failing = gestört
data-value-final = endgültig
data-value-forced = aufgebrochen
data-value-fulfilled = erfüllt
data-value-gone = gelöscht
data-value-grace = verspätet
data-value-guest = Gast
data-value-healthy = läuft
data-value-held = zurückgehalten
data-value-heldmachinecap = Tageslimit des Automaten erreicht
data-value-heldopen = offen gehalten
data-value-heldpayercap = Tageslimit des Zahlenden erreicht
data-value-heldwaits = wartet auf die Freigabe
data-value-hosting = Hosting
data-value-inblock = in einem Block
data-value-inmempool = im Mempool
data-value-invoice = Rechnung
data-value-issued = gestellt
data-value-left = ausgetreten
data-value-listtooold = Liste zu alt
data-value-loan = Ausleihe
data-value-locked = gesperrt
data-value-lowbalance = niedriges Guthaben
data-value-member = Mitglied
data-value-members = Mitglieder
data-value-membership = Mitgliedschaft
data-value-news = Neuigkeiten
data-value-nolist = keine Liste
data-value-none = keine
data-value-norole = keine passende Rolle
data-value-notice = Kündigung
data-value-notime = Uhrzeit unbekannt
data-value-notlisted = nicht auf der Liste
data-value-open = offen
data-value-opening = Anfangsguthaben
data-value-operator = Betreiber
data-value-overdue = überfällig
data-value-paid = bezahlt
data-value-paidlate = zu spät bezahlt
data-value-partpaid = teilweise bezahlt
data-value-passkey = Passkey
data-value-paused = pausiert
data-value-paymentseen = Zahlung gesehen
data-value-payout = Auszahlung
data-value-payouts = Auszahlungen
data-value-pending = offen
data-value-pendingpayment = erste Zahlung offen
data-value-pledge = Zusage
data-value-promise = Aufgabe
data-value-proposed = vorgeschlagen
data-value-purchase = Kauf
data-value-quoted = Preis genannt
data-value-receipt = Beleg
data-value-recovery = Wiederherstellung des Zugangs
data-value-refund = Erstattung
data-value-refundinpayout = wird ausgezahlt
data-value-refundopen = offen
data-value-refundpaid = ausgezahlt
data-value-refundwithdrawn = zurückgezogen
data-value-refused = abgelehnt
data-value-reminder = Erinnerung
data-value-reopened = zurückgebuchte Zahlung
data-value-reorged = aus der Blockchain gefallen
data-value-replaced = ersetzt
data-value-report = Bericht
data-value-reported = gemeldet
data-value-reserved = reserviert
data-value-restocker = Auffüller
data-value-returned = zurückgezahlt
data-value-returning = wird zurückgezahlt
data-value-revenueshare = Umsatzbeteiligung
data-value-revoked = widerrufen
data-value-rolledback = zurückgenommen
data-value-rolling = wird verteilt
data-value-rsapss = RSA-PSS
data-value-sales = Verkäufe
data-value-secp256k1 = secp256k1
data-value-seen = gesehen
data-value-sent = gesendet
data-value-settlement = Ausgleich
data-value-share = Anteil
data-value-signedin = Anmeldung durch das Team
data-value-signins = Anmeldungen
data-value-staff = Team
data-value-starting = startet
data-value-suspended = ausgesetzt
data-value-switchedoff = ausgeschaltet
data-value-treasurer = Kassenwart
data-value-unavailable = nicht verfügbar
data-value-uncertain = unklar
data-value-unconfirmed = nicht bestätigt
data-value-underpaid = zu wenig bezahlt
data-value-unknown = unbekannt
data-value-upcoming = demnächst
data-value-void = hinfällig
data-value-waiting = wartet
data-value-waived = erlassen
data-value-warning = Warnung
data-value-webhook = Webhook
data-value-withdrawn = zurückgezogen

## Error messages, one for all refusals with the same error code

refusal-account-amount = Der Betrag muss größer als null und darf nicht zu hoch sein.
refusal-account-balance = Dafür reicht das Guthaben nicht. Lade es zuerst auf oder nimm einen kleineren Betrag.
refusal-account-currency = Guthaben werden in der Währung des Vereins geführt. Sobald Geld gebucht ist, lässt sie sich nicht mehr ändern.
refusal-account-day = Das ist mehr, als ein Mitglied an diesem Standort pro Tag ausgeben darf.
refusal-account-member = Dieses Konto kann hier zurzeit nicht zahlen oder hat an diesem Standort keine Rolle. Wende dich an das Team.
refusal-account-offline-hours = Automaten können 1 bis 720 Stunden offline verkaufen.
refusal-account-opening = Dieses Konto hat schon ein Anfangsguthaben, oder es hat keines, das sich zurücknehmen lässt. Buche stattdessen eine Korrektur.
refusal-account-price = Ein Produkt hat keinen Preis in der Währung des Guthabens. Bezahle anders oder frag das Team.
refusal-account-reason = Gib für die Korrektur einen Grund an.
refusal-account-shares = Das ist mehr, als der Standort diesem Mitglied schuldet.
refusal-account-terms = Hier werden keine Guthaben geführt, oder nicht in der passenden Währung. Der Betreiber kann das einrichten.
refusal-action-body = Das ist keine gültige Aktion.
refusal-action-cluster = Diese Aktion ist für einen anderen Verbund bestimmt.
refusal-action-envelope = Schlüssel, Signatur oder eine ID der Aktion haben die falsche Länge.
refusal-action-expired = Das hat zu lange gedauert und wurde nicht ausgeführt. Versuch es noch einmal, und prüfe die Uhr deines Geräts, wenn es wieder passiert.
refusal-action-expiry = Eine Aktion darf höchstens 24 Stunden gültig sein. Prüfe die Uhr deines Geräts.
refusal-action-forgotten = Das Ergebnis dieser Aktion wird nicht mehr aufbewahrt.
refusal-action-id = Dieser Knoten kennt keine Aktion mit dieser ID. Prüfe, ob sie vollständig ist.
refusal-action-key = Dieses Gerät oder dieser Schlüssel ist hier nicht oder nicht mehr bekannt. Melde dich neu an.
refusal-action-name = Eine Aktion mit diesem Namen gibt es nicht.
refusal-action-payload = Die Angaben passen nicht zu dieser Aktion oder lassen sich nicht lesen.
refusal-action-request-id = Diese Anfrage-ID wurde schon für etwas anderes benutzt. Versuch es mit einer neuen.
refusal-action-role = Dafür fehlt dir die nötige Rolle. Wende dich an einen Betreiber.
refusal-action-signature = Die Signatur passt nicht zu dieser Aktion. Signiere sie noch einmal.
refusal-action-size = Das ist zu viel für eine Aktion. Kürze es oder teile es auf.
refusal-action-voided = Diese Aktion ist auf einen Programmfehler gestoßen, und die Betreiber haben sie für ungültig erklärt. Sie hat nichts verändert.
refusal-addon = Dieses Add-on gibt es nicht, oder du darfst es nicht öffnen.
refusal-addon-console = Die Stunde ist um, oder du hast das Recht dazu nicht mehr. Öffne die Konsole neu.
refusal-addon-count = Mehr Add-ons sind nicht möglich. Entferne zuerst eines.
refusal-addon-health = Gib an, in welchem Zustand das Add-on ist.
refusal-addon-node = Dieses Add-on läuft auf einem anderen Knoten. Frag dort nach.
refusal-addon-pages = Das Release dieses Add-ons hat keine Seiten.
refusal-addon-release = Für dieses Add-on ist inzwischen ein anderes Release vorgesehen.
refusal-addon-runtime = Das Add-on antwortet nicht oder kann das gerade nicht. Versuch es später noch einmal.
refusal-addon-ticket = Dieser Link ist abgelaufen oder gehört zu einem anderen Add-on. Öffne es noch einmal von deiner Seite aus.
refusal-asset = Diesen Gegenstand gibt es im Inventar deiner Standorte nicht.
refusal-asset-days = Eine Reservierung beginnt innerhalb eines Jahres ab heute und dauert 1 bis 90 Tage.
refusal-asset-id = Diese ID hat schon ein Gegenstand eines anderen Standorts. Wähle eine andere.
refusal-asset-lent = Der Gegenstand ist zu dieser Zeit verliehen. Er muss erst zurückgegeben werden.
refusal-asset-reservation = An diesem Tag beginnt keine Reservierung.
refusal-asset-reservations = Für diesen Gegenstand gibt es zu viele Reservierungen, insgesamt oder von dir. Storniere zuerst eine.
refusal-asset-reserved = Der Gegenstand ist in dieser Zeit schon reserviert. Wähle andere Tage.
refusal-asset-retired = Dieser Gegenstand ist ausgemustert.
refusal-asset-site = Dieser Standort passt nicht. Wähle zum Senden einen anderen Standort, und zum Empfangen den, an den der Gegenstand geschickt wurde.
refusal-asset-state = Das passt nicht dazu, wo der Gegenstand gerade ist. Lade die Seite neu und sieh nach, ob er verliehen oder unterwegs ist.
refusal-asset-until = Der letzte Tag darf nicht in der Vergangenheit liegen. Bei einer Rückgabe bleibt er leer.
refusal-asset-version = Jemand hat den Gegenstand inzwischen geändert. Lade die Seite neu und versuch es noch einmal.
refusal-balances-sum = Die Summe dieser Konten ist zu groß. Wähle weniger Konten.
refusal-bank-booking = Diese Überweisung ist nicht gebucht, oder die Buchung ist ungültig: Sie hat 1 bis 1000 Anteile und nennt jedes Mitglied nur einmal.
refusal-bank-columns = Ein Verein kann sich höchstens 64 Spalten einer Datei merken.
refusal-bank-currency = Dieser Verein rechnet in Sats, Banken tun das nicht.
refusal-bank-fee = Eine Gebühr lässt sich nur einem aktuellen Mitglied berechnen, dessen Lastschrift zurückgekommen ist, und nur bis 50,00.
refusal-bank-member = Dieses Mitglied ist nicht in diesem Verein.
refusal-barcode-count = Das sind zu viele Barcodes für ein Produkt.
refusal-barcode-format = Ein Barcode besteht aus 4 bis 32 Ziffern, Buchstaben und Bindestrichen.
refusal-barcode-taken = Ein anderes Produkt im selben Automaten hat diesen Barcode schon.
refusal-block-height = Diesen Block hat dieser Knoten noch nicht.
refusal-block-pruned = So alte Blöcke bewahrt dieser Knoten nicht auf. Frag einen anderen.
refusal-budget-balance = Dafür reicht das Budget des Standorts nicht. Zahle zuerst etwas ein.
refusal-bytes-length = Ein Schlüssel, ein Hash oder eine ID hat die falsche Länge. Prüfe, ob alles vollständig ist.
refusal-call-cancelled = Der Aufruf wurde abgebrochen.
refusal-cash-currency = Ein Automat kann höchstens vier Währungen haben.
refusal-cash-reason = Es wurde ein anderer Betrag erwartet, oder es steht noch Wechselgeld aus. Gib einen Grund an.
refusal-chain = Diese Nebenkette gibt es nicht, oder sie läuft nicht auf diesem Knoten.
refusal-chain-anchor = Dieser Prüfpunkt oder sein Abstand passt nicht. Eine offene Nebenkette braucht mindestens jede Stunde einen, und jeder muss neuer sein als der letzte.
refusal-chain-body = So etwas nimmt diese Nebenkette nicht an.
refusal-chain-certificate = Die Knoten der Nebenkette haben das nicht signiert.
refusal-chain-count = Mehr Nebenkettes sind nicht möglich.
refusal-chain-machine = Die Nebenkette nimmt nur Messwerte an, und nur von Automaten, deren Schlüssel sie kennt.
refusal-chain-name = Diesen Namen hat oder hatte schon eine Nebenkette. Wähle einen anderen.
refusal-chain-node = Dieser Knoten kann zu dieser Nebenkette gerade nichts sagen. Frag einen anderen.
refusal-chain-port = Der Port-Versatz muss zwischen 3 und 99 liegen und auf allen Knoten frei sein. Wähle einen anderen.
refusal-chain-time = Dieser Zeitpunkt liegt in der Zukunft. Prüfe die Uhr des Automaten.
refusal-claim-empty = Von diesem Kauf ist kein Guthaben übrig.
refusal-claim-member = Diesen Kauf hat ein Mitglied gemacht. Der Rest steht schon in seinem Bitcoin-Guthaben.
refusal-claim-proof = Der Erstattungscode gehört nicht zu diesem Kauf.
refusal-claim-redeemed = Dieser Erstattungscode wurde schon eingelöst.
refusal-club = An diesem Standort gibt es keinen Verein.
refusal-club-applications = Dieser Verein hat heute schon zu viele Anträge bekommen. Versuch es morgen noch einmal.
refusal-club-biller = Der Verein hat keinen Abrechnungsdienst, oder dieser Knoten rechnet für das Mitglied nicht ab.
refusal-club-closed = Dieser Verein nimmt zurzeit keine Anträge an.
refusal-club-currency = Sobald es Mitglieder gibt, lässt sich die Währung nicht mehr ändern.
refusal-club-custodian = Das dürfen nur die Datenverwahrer des Vereins.
refusal-club-group = In diesem Verein oder dieser Gruppe ist niemand. Prüfe den Namen.
refusal-club-in-use = Das wird noch für eine Mitgliedschaft gebraucht. Ändere zuerst deren Bedingungen.
refusal-club-invoicing = Eine Rechnungsangabe ist ungültig. Prüfe Präfix, Gläubiger-Identifikationsnummer, Frist der Vorabankündigung und Steuersätze.
refusal-club-plan = Diese Beitragsart gibt es nicht. Wähle eine andere.
refusal-club-report-to = Berichte kann nur bekommen, wer die Daten dieses Standorts lesen darf.
refusal-club-size = Mehr Personen kann ein Verein nicht führen.
refusal-club-terms = Eine Einstellung des Vereins ist ungültig. Prüfe Fristen, Beitragsarten, Zeitzone und Datenverwahrer.
refusal-club-transfers = Frag nach höchstens 1000 Überweisungen auf einmal.
refusal-contract = Diesen Vertrag gibt es nicht, oder du bist nicht daran beteiligt.
refusal-contract-above = Wer an einem übergeordneten Standort beteiligt ist, braucht auch hier einen Anteil.
refusal-contract-count = Du hast heute schon zu viele Versionen vorgeschlagen. Versuch es morgen noch einmal.
refusal-contract-decided = Diese Anteile haben die Betreiber beschlossen. Schlag eine neue Version oder einen neuen Beschluss vor.
refusal-contract-digest = Der Vertragstext ist nicht der, der gemeint war. Lade den Vertrag neu und lies ihn noch einmal.
refusal-contract-document = Die Bedingungen stimmen nicht mit dem Dokument überein.
refusal-contract-ends = Der Vertrag endet bis dahin ohnehin.
refusal-contract-holds = Ein Vertrag legt etwas anderes fest. Schlag eine neue Version davon vor.
refusal-contract-notice = Diese Mitgliedschaft beruht auf einem Vertrag. Kündige den Vertrag.
refusal-contract-offers = Für diese Mitgliedschaft warten schon zu viele Verträge auf Unterschriften. Lehne zuerst einige ab.
refusal-contract-overlap = Dafür gilt in dieser Zeit schon ein Vertrag. Schlag eine neue Version davon vor oder beginne nach seinem Ende.
refusal-contract-party = Das kann nur eine Vertragspartei, und jede Partei muss es geben. Ein einzelner Betreiber spricht nicht für den Verbund.
refusal-contract-shares = Die Anteile müssen zusammen mit denen für Budget und Verbund 100 % ergeben.
refusal-contract-signature = Eine Unterschrift gehört nicht zu dieser Version.
refusal-contract-signature-size = Die signierte Aktion ist zu lang. Lass Felder weg, die contract.sign nicht kennt.
refusal-contract-signatures = Diese Version hat für den Standort schon genug Unterschriften und braucht deine nicht.
refusal-contract-signed = Dazu gibt es schon einen unterschriebenen Vertrag. Wenn sich etwas ändern soll, schlag eine neue Version vor oder beende ihn.
refusal-contract-start = Dieser Tag liegt in der Vergangenheit. Wähle heute oder später.
refusal-contract-state = Dieser Vertrag gilt nicht oder nicht mehr. Schlag bei Bedarf einen neuen vor.
refusal-contract-terms = Die Vertragsbedingungen sind ungültig oder zu lang. Prüfe Daten, Fristen, Preis und Anteile.
refusal-contract-version = Der Vertrag hat inzwischen eine andere Version. Lade die Seite neu und lies sie.
refusal-currency-format = Gib die Währung mit drei Großbuchstaben an, etwa EUR.
refusal-currency-unknown = Kein Knoten meldet einen Bitcoin-Kurs in dieser Währung.
refusal-day-format = Schreib das Datum so: 2027-01-31.
refusal-debit-club = Für Lastschriften braucht der Verein Beiträge in Euro, seine IBAN und seine Gläubiger-Identifikationsnummer.
refusal-debit-day = Wähle einen Tag nach der Frist der Vorabankündigung und innerhalb von 90 Tagen.
refusal-debit-invoice = Eine der Rechnungen ist nicht offen oder wird schon eingezogen.
refusal-debit-invoices = Eine Lastschrift umfasst 1 bis 1000 Rechnungen in aufsteigender Reihenfolge.
refusal-debit-number = Diese Lastschrift gibt es nicht, oder sie ist schon abgesagt.
refusal-debt-due = Das ist mehr, als geschuldet wird. Nimm einen kleineren Betrag.
refusal-debt-limit = Damit würde die Schuld des Betreibers ihr Limit übersteigen. Er muss erst etwas ins Wallet einzahlen oder die Betreiber um ein höheres Limit bitten.
refusal-debt-sats = Das sind mehr Sats, als es je geben wird.
refusal-debt-unbacked = Dafür lässt sich nur ein Teil dieses Bitcoin-Guthabens nutzen. Den Rest muss ein Betreiber erst noch ins Wallet einzahlen.
refusal-debt-upgrade = Der Verbund prüft nach einem Upgrade seine Bücher. Versuch es in ein paar Minuten noch einmal.
refusal-decision-approval = Du hast schon zugestimmt, oder es gibt bereits genug Zustimmungen.
refusal-decision-expired = Der Vorschlag ist abgelaufen.
refusal-decision-expiry = Ein Vorschlag muss in der Zukunft ablaufen, spätestens in 30 Tagen.
refusal-decision-id = Diesen offenen Vorschlag gibt es nicht, oder derselbe wurde schon gemacht. Sieh in der Liste der Beschlüsse nach.
refusal-decision-kind = Es fehlt, was beschlossen werden soll, oder es würde nichts ändern.
refusal-decision-open = Es sind zu viele Vorschläge offen. Zieh einen zurück oder warte, bis entschieden ist.
refusal-decision-recovery = Über den Schlüssel eines Betreibers oder Mitzeichners entscheidet mehr als die Hälfte der Betreiber. Schlag eine Änderung des Mitglieds vor.
refusal-decision-rules = Die Regeln haben sich inzwischen geändert. Schlag es noch einmal vor.
refusal-decision-withdraw = Das kann nur, wer dadurch einen Schlüssel verlieren würde, oder wer es vorgeschlagen oder ihm zugestimmt hat und einen Schlüssel für die Verwaltung nutzt.
refusal-door = Das ist keine Tür.
refusal-door-by-phone = Diese Tür öffnet nur mit Transponder.
refusal-door-count = Mehr Türen kann ein Verbund nicht haben.
refusal-door-days = Nenne die Tage: mon, tue, wed, thu, fri, sat oder sun.
refusal-door-hours = Diese Tür ist für dich um diese Zeit geschlossen.
refusal-door-hours-count = Eine Tür hat höchstens 16 Öffnungszeiten.
refusal-door-no-hours = Diese Öffnungszeiten hat die Tür nicht.
refusal-door-nonce = Die Nonce darf nicht 0 sein.
refusal-door-offline = Transponder können höchstens 720 Stunden ohne Netz funktionieren.
refusal-door-own-hours = Deine eigenen Öffnungszeiten enden vorher. Wähle weniger Stunden.
refusal-door-piece = Hier können nur Knoten Dateien abrufen.
refusal-door-request = Die Anfrage ist leer, oder dieser Knoten kennt ihre Art nicht.
refusal-door-role = Für diese Tür hast du keine Berechtigung.
refusal-door-site = Eine Tür muss zu einem Standort gehören, der einen Betreiber hat. Dessen Rollen regeln den Zutritt.
refusal-door-slots = Dieses Gerät ist ein Verkaufsautomat. Trag für die Tür ein anderes ein.
refusal-door-time = Schreib die Uhrzeit so: 08:00, von 00:00 bis 23:59.
refusal-door-topics = Das sind zu viele Themen für eine Anfrage.
refusal-door-unlocked = Eine Tür bleibt höchstens 24 Stunden für alle offen.
refusal-dues-amount = Der Betrag muss größer als null sein und darf nicht höher sein, als offen oder für Beiträge möglich ist.
refusal-dues-billing = Für diese Rechnung wird keine Antwort des Abrechnungsdienstes erwartet.
refusal-dues-credit = So viel ist nicht im Voraus bezahlt. Nimm einen kleineren Betrag.
refusal-dues-dispute = Einer Rechnung kannst du nur einmal widersprechen, und nur vor der Sperre. Sprich mit dem Verein.
refusal-dues-invoice = Diese Rechnung gibt es nicht, oder sie gehört nicht zu dir.
refusal-dues-pay-by = Dieser Tag ist zu früh oder zu spät. Wähle einen innerhalb eines Jahres, nicht vor heute und nicht vor der bisherigen Fälligkeit.
refusal-dues-returned = So viel hat das Mitglied nicht an den Verein gezahlt.
refusal-dues-settled = Von dieser Rechnung ist nichts mehr offen.
refusal-dues-transfer = Diese Überweisung ist schon gebucht.
refusal-dues-until = Dieser Tag liegt in der Zukunft.
refusal-events-id = Die ID eines Ereignisses hat die Form HÖHE.NUMMER.
refusal-factor-needed = Gib dazu deinen Bestätigungscode ein.
refusal-factor-tries = Zu viele Codes waren falsch. Warte eine Weile und versuch es dann noch einmal.
refusal-factor-wrong = Dieser Code ist falsch, zu alt oder schon benutzt.
refusal-facts-cursor = Der Cursor gehört nicht zu diesen Daten. Beginne von vorn.
refusal-federation-overruled = Die Betreiber haben deine letzte Pause dafür vor weniger als einem Tag beendet. Wenn es dringend ist, bitte einen anderen Betreiber darum.
refusal-federation-part = Pausieren lassen sich Verkäufe, Auszahlungen oder Anmeldungen.
refusal-federation-paused = Ein Betreiber hat das pausiert. Es geht erst wieder, wenn die Pause beendet ist.
refusal-federation-reason = Gib einen Grund an, denn alle werden danach fragen.
refusal-federation-running = Das ist nicht pausiert.
refusal-fee-rate = Dieser Gebührensatz ist zu niedrig oder zu hoch. Er gilt in Sats pro 1000 virtuelle Bytes.
refusal-file = Diese Datei gibt es hier nicht, oder du darfst sie nicht öffnen.
refusal-file-away = Kein erreichbarer Knoten hat diese Datei. Versuch es später noch einmal.
refusal-file-busy = Die Datei lässt sich gerade nicht ausliefern. Versuch es gleich noch einmal.
refusal-file-bytes = Eine Datei darf nicht leer und höchstens 64 MiB groß sein.
refusal-file-damaged = Das Bild ist beschädigt. Speichere es noch einmal vom Original.
refusal-file-empty = Die Datei ist leer. Wähle eine mit Inhalt.
refusal-file-name = Ein Dateiname darf nicht leer oder zu lang sein, keinen Ordner enthalten und nicht mit einem Punkt beginnen.
refusal-file-piece = Beim Hochladen ist etwas schiefgegangen. Versuch es noch einmal.
refusal-file-pixels = Das Bild hat zu viele Pixel. Verkleinere es.
refusal-file-quota = Der Speicherplatz des Standorts ist voll. Entferne zuerst einige Dateien.
refusal-file-room = Dieser Knoten hat keinen Platz für weitere Dateien. Nimm einen anderen.
refusal-file-time = Das Hochladen dauert zu lange. Versuch es später noch einmal.
refusal-file-type = Dieser Dateityp geht hier nicht, oder die Endung passt nicht zum Inhalt. Speichere die Datei als JPEG, PNG oder PDF.
refusal-file-unnamed = Hier warten zu viele hochgeladene Dateien auf ihre Signatur. Versuch es in einer Stunde noch einmal.
refusal-file-used = Ein Add-on dieses Standorts startet von dieser Datei.
refusal-fob = Diesen Transponder gibt es nicht.
refusal-fob-ambiguous = Dieser Leser hat mehrere Transponder abgewiesen. Warte zwei Minuten, halte nur deinen daran und versuch es noch einmal.
refusal-fob-changes = Das sind zu viele Änderungen auf einmal, oder eine ID kommt doppelt vor.
refusal-fob-count = Mehr Transponder sind nicht möglich. Sperre zuerst einen, der nicht mehr gebraucht wird.
refusal-fob-day = Das ist mehr, als dieser Transponder heute ausgeben darf.
refusal-fob-member = Dieses Mitglied hat an diesem Standort keine Rolle.
refusal-fob-new-pin = Wähle dafür eine neue PIN.
refusal-fob-pin = Gib dafür deine PIN ein.
refusal-fob-pin-blocked = Die PIN war dreimal falsch. Fordere auf deiner Seite eine neue an.
refusal-fob-pin-machine = Die PIN wurde an einem anderen Automaten gewählt und gilt nur dort.
refusal-fob-pin-sum = Das Limit mit PIN muss höher sein als das ohne. Gib 0 ein, wenn du keine PIN willst.
refusal-fob-plan = Diese Person hat noch keine Beitragsart. Gib ihr zuerst eine oder mach sie zum Gast.
refusal-fob-proof = Der Nachweis des Transponders gehört nicht zu diesem Kauf.
refusal-fob-revoked = Dieser Transponder ist gesperrt.
refusal-fob-site = Dieser Automat gehört zu keinem Standort.
refusal-fob-tab = Mit diesem Transponder kannst du gerade nicht bezahlen.
refusal-fob-taken = Ein solcher Transponder ist schon ausgegeben. Sein Standort kann ihn sperren und neu ausgeben.
refusal-fob-unread = Dieser Leser hat in den letzten zwei Minuten keinen unbekannten Transponder gesehen. Halte deinen daran und versuch es noch einmal.
refusal-fob-whose = Gib entweder ein Mitglied oder einen Standort an.
refusal-follow-streams = Auf diesem Knoten sind zu viele Streams offen. Beende einen oder nimm einen anderen Knoten.
refusal-follow-topic = Ein Thema besteht aus höchstens 64 Buchstaben, Ziffern, Bindestrichen, Unterstrichen und Punkten.
refusal-follow-topics = Das sind zu viele Themen. Nenne weniger.
refusal-genesis-coin = In der Genesis muss der Münzwurf alle 3 bis 64 Schritte stattfinden.
refusal-genesis-descriptor = Der Deskriptor des Wallets ist ungültig oder fehlt. Ohne Deskriptor müssen auch network, chain_genesis_hash und payouts wegbleiben.
refusal-genesis-duplicate = In der Genesis kommt eine ID, ein Name, ein Schlüssel oder ein Fach doppelt vor.
refusal-genesis-machine = Die Genesis nennt einen Automaten, den es nicht gibt.
refusal-genesis-network = Dieses Netzwerk ist unbekannt. Möglich sind regtest, testnet4, signet und bitcoin.
refusal-genesis-nodes = Die Genesis nennt keinen oder zu viele Knoten.
refusal-genesis-order = In der Genesis muss order entweder received oder direct sein.
refusal-genesis-policy = In der Genesis fehlt policy.
refusal-genesis-product = Die Genesis nennt ein Produkt, das es nicht gibt.
refusal-genesis-profile = In der Genesis muss profile entweder layered oder classic sein.
refusal-genesis-rules = Die Protokollversion der Genesis passt nicht. Standorte brauchen mindestens Version 1, und das Programm muss neu genug sein.
refusal-genesis-size = Die Genesis hat zu viele Einträge.
refusal-guest-action = Als Gast kannst du hier kaufen und Türen öffnen. Alles andere erledigst du in deinem eigenen Verbund.
refusal-guest-foreign = Dieses Mitglied gehört zu einem anderen Verbund und bekommt Geld und Rollen nur über dessen Vertrag.
refusal-guest-welcome = Dieser Standort ist für deinen Verbund gerade nicht geöffnet, oder dein Verbund bürgt nicht für dich.
refusal-history-readers = Andere lesen gerade den Datenbestand dieses Knotens. Versuch es später noch einmal.
refusal-http-idempotency = Der Idempotency-Key ist leer oder zu lang.
refusal-http-json = Die Anfrage enthält kein gültiges JSON oder nicht die erwarteten Felder.
refusal-http-method = Diese Adresse nimmt diese HTTP-Methode nicht an.
refusal-http-parameter = Ein Parameter ist unbekannt, doppelt oder hat einen ungültigen Wert.
refusal-http-query = Die Parameter der Adresse sind zu lang.
refusal-http-rate = Das waren zu viele Anfragen in kurzer Zeit. Warte einen Moment.
refusal-http-time = Die Anfrage hat zu lange gedauert. Versuch es noch einmal.
refusal-http-type = Sende die Daten als application/json.
refusal-id-format = Eine ID besteht aus 1 bis 32 Zeichen: a bis z, 0 bis 9 und Bindestrich.
refusal-id-taken = Die erzeugte ID ist schon vergeben. Versuch es noch einmal.
refusal-inbox-cursor = Das ist kein Cursor eines Posteingangs. Er sieht etwa so aus: 17.4.
refusal-inbox-owner = Nenne genau eines: ein Mitglied, einen Standort oder einen Automaten.
refusal-inbox-streams = Es sind zu viele Posteingänge offen. Schließe einen oder nimm einen anderen Knoten.
refusal-invitation = Diese Einladung gibt es nicht.
refusal-invitation-cancelled = Diese Einladung wurde zurückgezogen. Bitte um eine neue.
refusal-invitation-code = Eine Einladung endet mit 32 Zeichen aus 0 bis 9 und a bis f. Wurde der Link abgeschnitten?
refusal-invitation-expired = Diese Einladung ist abgelaufen. Bitte um eine neue.
refusal-invitation-expiry = Eine Einladung muss in der Zukunft ablaufen, spätestens in einem Jahr.
refusal-invitation-key = Dieser Code wird schon benutzt.
refusal-invitation-maker = Wer diese Einladung erstellt hat, darf nicht mehr einladen. Bitte um eine neue.
refusal-invitation-operator = Ein Beschluss lädt genau einen Betreiber ein, mit seiner ID und ohne Standort.
refusal-invitation-other = Diese Einladung ist für jemand anderen bestimmt.
refusal-invitation-own = Nur wer diese Einladung erstellt hat, kann sie zurückziehen.
refusal-invitation-roles = Gib einen Standort und Rollen dort an, oder keines von beiden.
refusal-invitation-used = Diese Einladung wurde schon benutzt. Bitte um eine neue.
refusal-invitation-uses = Diese Anzahl von Personen ist nicht möglich. Eine Einladung mit Namen gilt nur für eine Person.
refusal-keeper-before = Der Knoten hat inzwischen einen anderen Schlüssel bekannt gegeben.
refusal-keeper-sites = Das sind zu viele Standorte auf einmal.
refusal-key = Der Schlüssel fehlt.
refusal-key-action = Dieses Gerät oder dieser Schlüssel darf das nicht. Melde dich mit einem Passkey an oder nimm ein Gerät mit vollen Rechten.
refusal-key-actions = Für einen Schlüssel lassen sich nicht so viele Aktionen angeben.
refusal-key-count = Du hast schon so viele Geräte und Schlüssel wie möglich. Entferne zuerst eines.
refusal-key-day = Das ist mehr, als dieses Gerät oder dieser Schlüssel pro Tag ausgeben darf. Nimm ein Gerät mit vollen Rechten.
refusal-key-everyday = Dafür brauchst du volle Rechte. Melde dich mit einem Passkey an oder nimm ein Gerät, das sie hat.
refusal-key-everyday-limit = Das ist mehr, als du ohne volle Rechte an einem Tag ausgeben kannst. Melde dich mit einem Passkey an oder nimm ein Gerät mit vollen Rechten.
refusal-key-expired = Das Ablaufdatum dieses Geräts oder Schlüssels ist vorbei. Melde dich neu an, oder wähle für einen neuen Schlüssel ein späteres Datum.
refusal-key-held = Dieser Schlüssel gehört schon jemandem.
refusal-key-kind = Diese Art von Schlüssel gibt es nicht, oder die Angaben passen nicht dazu.
refusal-key-last = Das ist dein letztes Gerät oder deine letzte Schlüsseldatei mit vollen Rechten. Füge zuerst ein weiteres Gerät oder eine Schlüsseldatei hinzu.
refusal-key-limited = Dieses Gerät oder dieser Schlüssel hat dafür nicht genug Rechte. Melde dich mit einem Passkey an oder nimm ein Gerät mit vollen Rechten.
refusal-key-limits = Dafür brauchst du ein Gerät oder einen Schlüssel mit vollen Rechten.
refusal-key-own = Dieses Gerät oder diesen Schlüssel hast du nicht.
refusal-key-point = Das ist kein zulässiger öffentlicher Ed25519-Schlüssel.
refusal-key-proof = Der neue Schlüssel hat das nicht mit seiner Signatur bestätigt. Beginne noch einmal.
refusal-key-sats = Das sind mehr Sats, als es je geben wird.
refusal-key-strength = Ein RSA-Schlüssel muss 2048 bis 8192 Bit haben.
refusal-lease-accessor = Kein Lease hat diesen Accessor.
refusal-lease-count = Es gibt zu viele Leases, oder sie sind zu tief verschachtelt. Widerrufe zuerst einige.
refusal-lease-max-ttl = Dieses Lease hat seine längste Laufzeit erreicht und lässt sich nicht verlängern.
refusal-lease-path = Dieses Lease darf das mit diesem Pfad nicht tun.
refusal-lease-terms = Ein Lease braucht Pfade und eine Laufzeit innerhalb seiner Höchstdauer von höchstens einem Jahr.
refusal-lease-unknown = Dieses Lease gibt es nicht, oder es ist abgelaufen oder widerrufen.
refusal-lightning-address = Diese Lightning-Adresse gibt es nicht.
refusal-lightning-asked = Du hast in dieser Stunde zu viele Lightning-Rechnungen angefordert. Versuch es später noch einmal.
refusal-lightning-bolt11 = Die Lightning-Rechnung ist ungültig oder passt nicht zu dieser Zahlung.
refusal-lightning-busy = Es wurden zu viele Rechnungen angefordert. Versuch es in einer Stunde noch einmal.
refusal-lightning-deadline = Eine zurückgehaltene Zahlung braucht eine Frist.
refusal-lightning-debt = Das ist mehr, als du schuldest. Nimm einen kleineren Betrag.
refusal-lightning-hash = Dieser Zahlungs-Hash wurde schon benutzt.
refusal-lightning-invoice = Diese Lightning-Rechnung gibt es nicht, oder der Zahlungsnachweis gehört zu keiner deiner Aufladungen.
refusal-lightning-loss = Das steht nicht auf der Liste der Betreiber.
refusal-lightning-node = Ein Knoten kann nur über seine eigenen Lightning-Rechnungen berichten.
refusal-lightning-operator = Dieses Mitglied ist kein Betreiber.
refusal-lightning-ordered = Der Automat hat den Auftrag schon. Warte, bis er fertig ist.
refusal-lightning-room = So viel geht per Lightning gerade nicht. Lade weniger oder per Bitcoin-Adresse auf; hast du schon bezahlt, heb den Zahlungsnachweis auf und sag den Betreibern Bescheid.
refusal-lightning-state = Die Lightning-Rechnung ist schon gutgeschrieben oder in einem Zustand, in dem das nicht geht.
refusal-lightning-terms = Die Betreiber haben Lightning für diesen Knoten nicht beschlossen, oder der Beschluss nennt zu viele Standorte oder ein zu hohes Limit.
refusal-limit-record = Damit würde ein Datensatz zu groß. Kürze die Angaben.
refusal-limit-work = Das betrifft zu viele Datensätze auf einmal. Mach es für einen kleineren Standort oder eine kleinere Gruppe.
refusal-list = Diese Liste gibt es nicht, oder sie ist nicht mit dir geteilt.
refusal-list-behind = Dieser Knoten ist noch nicht so weit. Versuch es noch einmal oder nimm einen anderen.
refusal-list-count = Mehr Listen sind nicht möglich. Entferne zuerst eine.
refusal-list-cursor = Diese Seite gehört nicht zu dieser Liste. Öffne die Liste von vorn.
refusal-list-keeper = Das kann nur, wem die Liste gehört, oder das Team ihres Standorts.
refusal-list-members = Mit so vielen Mitgliedern lässt sich eine Liste nicht teilen.
refusal-list-open = In der Liste sind noch Aufgaben offen. Schließe sie ab oder leg sie in den Papierkorb.
refusal-list-own = Diese Liste gehört dir oder deinem Standort.
refusal-list-site = Wem eine Liste gehört, lässt sich nicht ändern.
refusal-list-version = Jemand hat die Liste inzwischen geändert. Lade die Seite neu und versuch es noch einmal.
refusal-log-bytes = Jeder darf pro Tag höchstens 2 MiB an Protokollzeilen einreichen.
refusal-log-filter = Der Filter lässt sich nicht lesen. Prüfe die Schreibweise.
refusal-log-level = Die Stufe muss debug, info, warn oder error sein.
refusal-log-lines = Das sind zu viele Zeilen für eine Anfrage.
refusal-lot-count = In diesem Fach liegen schon zu viele Chargen.
refusal-lot-date = Das Haltbarkeitsdatum ist schon vorbei.
refusal-machine = Diesen Automaten gibt es nicht, oder du bist nicht für ihn zuständig.
refusal-machine-doubt = Nenne 1 bis 100 Automaten.
refusal-machine-enabled = Dieses Gerät ist ausgeschaltet. Wende dich an das Team.
refusal-machine-fridge = Dieser Automat verkauft immer nur einen Artikel auf einmal.
refusal-machine-heartbeat = Dieser Automat oder diese Tür ist gerade nicht erreichbar. Versuch es gleich noch einmal oder sag dem Team Bescheid.
refusal-machine-incarnation = Der Automat wurde inzwischen oder zu oft zurückgesetzt. Ein Betreiber muss ihn prüfen.
refusal-machine-key = Dieser Schlüssel gehört schon jemand anderem.
refusal-machine-nonce = Die Nonce ist zu kurz oder zu lang.
refusal-machine-order-hash = Die Meldung des Automaten passt nicht zu diesem Auftrag.
refusal-machine-outcome = Das Ergebnis fehlt.
refusal-machine-own = Ein Automat kann nur für sich selbst sprechen.
refusal-machine-quarantined = Dieser Automat ist außer Betrieb, bis ein Betreiber ihn geprüft und zurückgesetzt hat.
refusal-machine-queue = An diesem Automaten warten zu viele Käufe. Versuch es in einer Minute noch einmal.
refusal-machine-quota = Mehr Automaten können die Standorte eines Betreibers nicht haben.
refusal-machine-ready = Der Automat ist nicht bereit. Versuch es später noch einmal oder sag dem Team Bescheid.
refusal-machine-receipt-chain = Diese Quittung des Automaten schließt nicht an seine vorige an.
refusal-machine-report-number = Diese Meldung des Automaten kam schon oder ist nicht an der Reihe.
refusal-machine-sequence = Einen Auftrag mit dieser Nummer gibt es nicht.
refusal-machine-uncertain = Der Automat hat noch nicht gemeldet, wie sein letzter Verkauf ausging. Versuch es gleich noch einmal oder sag dem Team Bescheid.
refusal-mail = Unter den E-Mails der letzten 30 Tage ist diese nicht.
refusal-mail-count = Das sind zu viele E-Mails auf einmal.
refusal-mail-kind = Vorlagen gibt es nur für E-Mails zu Beiträgen.
refusal-mail-news = Der Verein hat heute schon so oft Neuigkeiten verschickt, wie erlaubt ist. Versuch es morgen noch einmal.
refusal-mail-resend = Es gibt keine E-Mail, die erneut gesendet werden könnte.
refusal-mail-sender = Diese E-Mail liegt nicht bei diesem Knoten.
refusal-mail-state = Die E-Mail wurde nicht verschickt, ist schon zurückgekommen, oder ihr Zustand fehlt.
refusal-mail-template = Betreff oder Text der Vorlage sind ungültig. Prüfe die Länge und die Platzhalter.
refusal-mask-path = Du nennst zu viele Felder oder eines, das es nicht gibt.
refusal-member = Dieses Mitglied gibt es nicht. Prüfe die Angabe.
refusal-member-club = Zuerst muss deine Mitgliedschaft im Verein enden und jede Rechnung bezahlt sein.
refusal-member-contract = Zuerst muss ein Vertrag enden und alles bezahlt sein.
refusal-member-home = Nur ein neues Mitglied bekommt einen Heimatstandort zugewiesen. Alle anderen nehmen eine Einladung an.
refusal-member-id = Diese ID ist schon vergeben. Wähle eine andere.
refusal-member-key = Dieser Schlüssel gehört schon jemandem. Wenn es deiner ist, nimm deine bisherige Mitglieds-ID.
refusal-member-keys = Weitere Schlüssel fügen Mitglieder später selbst hinzu.
refusal-member-locked = Du bist wegen offener Beiträge gesperrt. Sobald sie bezahlt sind, geht alles wieder.
refusal-member-operator = Der letzte Betreiber muss bleiben.
refusal-member-quota = Mehr Mitglieder können die Standorte eines Betreibers nicht haben.
refusal-member-recovery = Jemand hat beantragt, deine Schlüssel zu ersetzen, deshalb kannst du dein Bitcoin-Guthaben gerade nicht nutzen. Wenn du das nicht warst, widersprich dem Antrag oder sag sofort einem Betreiber Bescheid.
refusal-member-role = Eine Rolle ist unbekannt oder doppelt angegeben.
refusal-member-status = Das geht nur mit einer aktiven Mitgliedschaft, und eine der beteiligten ist es nicht. Wende dich an einen Betreiber.
refusal-member-suspend = Das geht nur bei anderen Mitgliedern, die nicht ausgetreten sind.
refusal-member-tab = Dein Bitcoin-Guthaben muss zuerst ausgeglichen sein. Bezahle, was du schuldest, und lass dir einen Rest auszahlen oder gib ihn weiter.
refusal-member-together = Das kannst du nicht allein entscheiden. Dazu braucht es einen Beschluss der Betreiber, oder die betroffene Person tut es selbst.
refusal-member-visit = Beende zuerst deinen Besuch beim Partnerverbund.
refusal-membership = Diese Mitgliedschaft gibt es nicht, oder sie besteht schon. Prüfe, in welchem Verein das Mitglied ist.
refusal-membership-banned = Dieser Verein hat dich ausgeschlossen.
refusal-membership-billed-from = Die Abrechnung darf höchstens ein Jahr vor oder nach heute beginnen. Wer einen Antrag gestellt hat, zahlt nicht rückwirkend.
refusal-membership-end = Ein Ausschluss endet nur dadurch, dass das Mitglied neu aufgenommen wird.
refusal-membership-ended = Die Mitgliedschaft ist schon beendet.
refusal-membership-family = Für so viele andere kann ein Mitglied nicht zahlen.
refusal-membership-fixed = Das Eintrittsdatum steht fest und lässt sich nicht mehr ändern.
refusal-membership-import = Diese Mitgliedschaft lässt sich so nicht importieren: Eine Angabe, ein Datum oder eine offene Rechnung ist ungültig, oder ein Guthaben lautet auf Bitcoin.
refusal-membership-mistake = Die Person hat seit dem Import gezahlt, sich angemeldet oder wurde geändert. Trage stattdessen eine Kündigung ein.
refusal-membership-notice = Eine Kündigung kann nur zurücknehmen, wer sie ausgesprochen hat.
refusal-membership-payer = Die Beiträge einer Familie laufen über das Mitglied, das für sie zahlt. Das muss ein anderes Mitglied des Vereins mit eigener Beitragsart sein.
refusal-membership-released = Ein Beschluss hat diese Mitgliedschaft beendet.
refusal-membership-requested = Dieser Antrag wurde schon abgeschickt.
refusal-membership-site = Diese Person ist oder war in einem anderen Verein oder hat dort Daten hinterlegt. Eine Mitgliedschaft dort muss beendet und abgerechnet sein, und sie muss den Antrag selbst stellen.
refusal-membership-terms = Wähle eine Beitragsart oder ein Mitglied, das zahlt. Möglich sind 0 bis 100 Prozent Ermäßigung und bis zu acht verschiedene Gruppen.
refusal-message = Diese Nachricht gibt es nicht, oder sie wurde entfernt.
refusal-message-author = Diese Nachricht stammt von jemand anderem.
refusal-message-count = Du hast in dieser Stunde zu viele Nachrichten geschrieben. Versuch es später noch einmal.
refusal-message-edits = Diese Nachricht wurde schon zu oft bearbeitet. Schreib eine neue.
refusal-message-group = An diesem Standort gibt es keine solche Gruppe, der du schreiben darfst.
refusal-message-member = Ein Empfänger ist an diesem Standort kein Mitglied.
refusal-message-readers = Das sind zu viele Empfänger für eine Nachricht.
refusal-message-replay = Diese Nachricht kam schon einmal oder ist zu alt. Sende eine neue.
refusal-message-signature = Der Schlüssel des Tokens hat diese Nachricht nicht signiert.
refusal-message-text = Die Nachricht ist leer.
refusal-message-time = Die Zeit der Nachricht weicht zu stark von der Uhr hier ab. Prüfe die Uhr deines Geräts.
refusal-message-version = Die Nachricht wurde inzwischen geändert. Lade die Seite neu und versuch es noch einmal.
refusal-name-format = Ein Name darf nicht leer sein und keine unsichtbaren Zeichen enthalten.
refusal-node = Diesen Knoten gibt es nicht. Prüfe den Namen.
refusal-node-admission = Der Knoten konnte die Aktion nicht prüfen. Versuch es noch einmal.
refusal-node-approval = Dein Knoten hat schon zugestimmt.
refusal-node-banned = Ein Knoten mit diesem Schlüssel hat sich widersprochen und bleibt ausgeschlossen.
refusal-node-busy = Der Knoten ist dafür gerade zu beschäftigt. Nimm einen anderen.
refusal-node-change = Die Änderung fehlt oder würde nichts ändern.
refusal-node-count = Mehr Knoten kann ein Verbund nicht haben.
refusal-node-curve-key = Dieser CURVE-Schlüssel gehört schon einem Knoten oder Automaten.
refusal-node-custodian = Nur dieser Knoten kann bestimmte persönliche Daten lesen, und sie gingen verloren. Zuerst muss ein anderer Datenverwahrer sie übernehmen.
refusal-node-disk = Dieser Knoten kann seine Festplatte nicht nutzen. Nimm einen anderen.
refusal-node-disk-full = Die Festplatte dieses Knotens ist fast voll, deshalb nimmt er nichts Neues an. Nimm einen anderen.
refusal-node-endpoint = Die Adresse eines Knotens muss die Form tcp://host:port haben und darf nicht schon vergeben sein.
refusal-node-expired = Der Vorschlag ist abgelaufen.
refusal-node-expiry = Ein Vorschlag wartet höchstens 30 Tage auf Zustimmungen.
refusal-node-fault = Im Knoten ist ein Fehler aufgetreten. Versuch es noch einmal, und sag dem Betreiber Bescheid, wenn es wieder passiert.
refusal-node-halted = Die Server können gerade nichts annehmen, und es wird keine Ware ausgegeben. Versuch es später noch einmal oder sag dem Betreiber Bescheid.
refusal-node-incarnation = Diese Inkarnation folgt nicht auf die jetzige des Knotens.
refusal-node-instance = Ein Knoten kann nur mit einem neuen Schlüssel oder von einer anderen Festplatte zurückkehren.
refusal-node-key = Dieser Schlüssel gehört zu keinem jetzigen Knoten oder ist für einen neuen schon vergeben. Prüfe ihn.
refusal-node-last = Der letzte Knoten muss bleiben.
refusal-node-leave = Dein Knoten verlässt den Verbund bereits.
refusal-node-name = Dieser Name ist schon vergeben oder passt nicht zum Schlüssel des Knotens.
refusal-node-not-ready = Der Reserveserver hat noch nicht aufgeholt oder zuletzt nicht gemeldet, dass er bereit ist. Versuch es später noch einmal.
refusal-node-pool = Gerade wartet zu viel auf Bearbeitung. Versuch es gleich noch einmal.
refusal-node-proposal = Dieser Vorschlag ist nicht offen, oder derselbe wurde schon gemacht. Sieh in der Liste der Vorschläge nach.
refusal-node-proposals = Es sind zu viele Vorschläge offen. Zieh einen zurück oder warte, bis entschieden ist.
refusal-node-quorum = Danach würden womöglich zu wenige Knoten laufen, und der ganze Verbund stünde still. Sorge zuerst dafür, dass genug Knoten erreichbar sind.
refusal-node-renew = Dein Knoten hat gerade erst die Festplatte gewechselt. Versuch es später noch einmal.
refusal-node-rules = Diese Protokollversion gilt schon, liegt zu weit voraus oder ist falsch angegeben. Nutze dafür dctrl nodes upgrade.
refusal-node-shut-out = Ein anderer Server hat von diesem übernommen. Wende dich an den anderen.
refusal-node-signer-queue = Zu viele deiner Aktionen warten noch auf Bearbeitung. Versuch es gleich noch einmal.
refusal-node-signer-rate = Du hast in kurzer Zeit viele große Änderungen gemacht. Warte einen Moment und versuch es dann noch einmal.
refusal-node-sole-voter = Ab vier Knoten ist es sicherer, wenn alle Stimmrecht haben.
refusal-node-standby = Ein Reserveserver hat kein Stimmrecht.
refusal-node-stopped = Dieser Knoten liest nur mit und nimmt nichts an. Nimm einen anderen.
refusal-node-stopping = Dieser Knoten fährt gerade herunter. Versuch es später oder nimm einen anderen.
refusal-node-store = Dieser Knoten kann seinen Datenbestand nicht lesen. Nimm einen anderen.
refusal-node-too-old = Das Programm dieses Knotens ist zu alt. Nimm einen anderen Knoten oder sag dem Betreiber Bescheid.
refusal-node-unavailable = Der Knoten kann das gerade nicht. Versuch es gleich noch einmal.
refusal-node-voter = Dein Knoten hat schon Stimmrecht.
refusal-node-withdraw = Du hast das weder vorgeschlagen noch ihm zugestimmt.
refusal-offer = Dieses Angebot gibt es nicht. Vielleicht ist es abgelaufen oder wurde zurückgezogen oder ersetzt.
refusal-offer-count = Dieses Mitglied hat zu viele Angebote noch nicht beantwortet. Zieh zuerst einige zurück.
refusal-offer-void = Dieses Angebot gilt nicht mehr, weil sich seitdem etwas geändert hat. Bitte um ein neues.
refusal-origin = Dieser Verbund hat mit jenem keinen Vertrag.
refusal-origin-destination = Das ist für einen anderen Verbund bestimmt.
refusal-origin-proof = Der absendende Verbund hat das nicht signiert.
refusal-origin-replay = Das wurde schon zugestellt.
refusal-page-after = Diese Seite gehört nicht zu dieser Liste. Öffne die Liste von vorn.
refusal-page-cursor = Der Cursor ist zu lang. Öffne die Liste von vorn.
refusal-page-limit = Das sind zu viele Zeilen für eine Seite.
refusal-partner = Diesen Partner gibt es nicht.
refusal-partner-count = Mehr Partner kann ein Verbund nicht haben.
refusal-partner-ended = Mit diesem Verbund besteht kein Vertrag mehr.
refusal-partner-identity = Dieser Verbund oder diese ID ist schon als anderer Partner eingetragen.
refusal-partner-silent = Der Partnerverbund war lange nicht erreichbar. Versuch es noch einmal, wenn er wieder antwortet.
refusal-partner-sites = Mehr Standorte lassen sich nicht öffnen. Öffne stattdessen einen übergeordneten.
refusal-partner-terms = Die Angaben zum Partner oder die Bedingungen sind ungültig. Prüfe Adressen, Netzwerk, Limit und Fristen.
refusal-passkey-expired = Das hat zu lange gedauert. Versuch es noch einmal.
refusal-passkey-kind = Diese Art von Passkey wird nicht unterstützt. Möglich sind ES256 und RS256 mit 2048 Bit.
refusal-passkey-response = Die Antwort des Passkeys ist zu lang. Versuch es mit einem anderen.
refusal-passkey-unknown = Mit diesem Passkey kannst du dich hier nicht anmelden. Vielleicht wurde er entfernt.
refusal-password-key = Dieses Passwort gilt nicht mehr. Melde dich anders an und richte ein neues ein.
refusal-password-limits = Ein Knoten verwahrt keinen Schlüssel mit vollen Rechten und hat diesen widerrufen. Beginne noch einmal und gib ein Tageslimit an.
refusal-password-link = Dieser Link wurde schon benutzt oder ist älter als 30 Minuten. Fordere einen neuen an.
refusal-password-tries = Das Passwort war zu oft falsch. Warte eine Weile und versuch es dann noch einmal.
refusal-password-weak = Dieses Passwort geht nicht. Wähle eines mit mindestens 10 Zeichen, das abwechslungsreich, nicht übermäßig lang und nicht deine ID ist.
refusal-password-wrong = Die E-Mail-Adresse oder das Passwort ist falsch.
refusal-payment-address = Diese Adresse wurde noch nicht ausgegeben.
refusal-payment-amount = Ein Betrag muss zwischen 1 Sat und 21 Millionen Bitcoin liegen.
refusal-payment-block = Einen Block gibt es genau dann, wenn die Zahlung bestätigt ist.
refusal-payment-doubts = Zweifel lassen sich nur zu einer unbestätigten Zahlung melden.
refusal-payment-outpoint = Diese Zahlung hat niemand gesehen.
refusal-payment-reported = Dieser Knoten hat zu viele Zahlungen gemeldet, die kein anderer gesehen hat.
refusal-payment-view = Es fehlt, wo die Zahlung gesehen wurde.
refusal-payout-address = Das ist keine Bitcoin-Adresse dieses Netzwerks. Prüfe sie.
refusal-payout-allow-delay = Die Adresse ist noch zu neu auf der Freigabeliste. Warte, bis ihre Wartezeit um ist.
refusal-payout-allow-list = Das passt nicht zur Freigabeliste: Die Adresse fehlt dort, steht schon darauf, oder die Liste ist voll.
refusal-payout-allow-own = Nur ein Mitzeichner oder wer die Adresse eingetragen hat, kann sie von der Liste nehmen.
refusal-payout-amount = Die Beträge müssen mindestens 1 Sat und zusammen höchstens 21 Millionen Bitcoin sein.
refusal-payout-approved = Der Auszahlung fehlen noch Zustimmungen, oder du hast schon zugestimmt. Lade die Seite neu.
refusal-payout-block = Einen Block gibt es genau dann, wenn die Transaktion bestätigt ist.
refusal-payout-change = Dafür fehlt Wechselgeld: Die Transaktion hat keines, oder das Wallet hat keine Adressen dafür. Erhöhe die Gebühr der Auszahlung selbst oder prüfe den Deskriptor.
refusal-payout-child = Das geht mit dieser Auszahlung nicht, weil sie eine Folgetransaktion ist oder schon eine hat. Erhöhe die Gebühr der Folgetransaktion.
refusal-payout-coins = Es gibt keine zwei Coins, bei denen sich das Zusammenlegen bei dieser Gebühr lohnt.
refusal-payout-complete = Die Transaktion hat schon alle Signaturen.
refusal-payout-consolidation = Diese Auszahlung geht nur ans Wallet selbst. Es gibt nichts zurückzuholen.
refusal-payout-copayer = Das entscheiden nur die eingetragenen Mitzeichner, mit ihren eingetragenen Schlüsseln.
refusal-payout-cover = Dafür reicht die Deckung des Wallets nicht, denn der Rest gehört den Mitgliedern. Zahle weniger aus oder warte, bis die Betreiber ihre Schulden beglichen haben.
refusal-payout-creator = Ändern kann die Auszahlung nur, wer sie vorgeschlagen hat, oder ein Betreiber. Andere können sie ablehnen oder mit einer Folgetransaktion beschleunigen.
refusal-payout-day = Das übersteigt, was in 24 Stunden zur Auszahlung vorgeschlagen werden darf. Nimm weniger oder warte.
refusal-payout-delay = Die Wartezeit ist noch nicht um. Signiere später.
refusal-payout-dust = Der Betrag ist zu klein, um ihn an diese Adresse zu senden.
refusal-payout-fee = Die Gebühr wäre höher als erlaubt. Nimm einen niedrigeren Gebührensatz oder warte.
refusal-payout-fee-rate = Der Gebührensatz muss höher sein als bisher und im erlaubten Bereich liegen.
refusal-payout-funds = Das Wallet kann diesen Betrag samt Gebühr nicht in einer Transaktion aufbringen. Zahle weniger aus.
refusal-payout-id = Diese Auszahlung gibt es nicht, oder die ID einer neuen ist schon vergeben. Prüfe die ID oder schlag sie noch einmal vor.
refusal-payout-liabilities = Danach bliebe weniger im Wallet, als anderen geschuldet wird. Zahle weniger aus.
refusal-payout-nothing = Zurzeit ist nichts fällig, was sich innerhalb der Limits auszahlen ließe.
refusal-payout-open = Es sind zu viele Auszahlungen offen. Schließe zuerst eine ab oder brich sie ab.
refusal-payout-peer = Diese Auszahlung hat ein anderer Betreiber vorgeschlagen. Du kannst sie nur ändern, solange Auszahlungen pausiert sind.
refusal-payout-recipients = Die Auszahlung hat keinen oder zu viele Empfänger.
refusal-payout-rejected = Du hast diese Auszahlung schon abgelehnt.
refusal-payout-rules = Die Regeln für Auszahlungen fehlen oder sind ungültig. Prüfe die Limits und ob jeder Schlüssel des Wallets seinen eigenen Mitzeichner hat.
refusal-payout-shares = Die Anteile sind ungültig. Prüfe Standorte, Mitglieder, Adressen und die Summe.
refusal-payout-signed = Mit diesem Schlüssel wurde schon signiert.
refusal-payout-size = Die Transaktion wäre zu groß. Zahle an weniger Empfänger auf einmal.
refusal-payout-source = Wähle genau eines: Empfänger, Erstattungen, Anteile oder das Zusammenlegen von Coins. Teilbeträge gehen nur bei dem, was geschuldet wird.
refusal-payout-spends = Zu einer fremden Transaktion müssen die Inputs genannt werden, die sie ausgibt oder ungültig macht.
refusal-payout-state = Im jetzigen Zustand der Auszahlung geht das nicht. Lade die Seite neu.
refusal-payout-swept = In früheren Wallets liegt gerade nichts, was genug Bestätigungen hat und die Gebühr wert ist.
refusal-payout-tier = Das ist mehr, als auf einmal ausgezahlt werden darf. Teile den Betrag auf.
refusal-payout-txid = Diese Transaktions-ID passt nicht zur Auszahlung. Lade sie neu.
refusal-payout-unswept = In ein früheres Wallet wurde nach dem Wechsel noch eingezahlt. Das muss zuerst ins jetzige übertragen werden.
refusal-payout-versions = Diese Auszahlung wurde schon zu oft ersetzt. Beschleunige sie mit einer Folgetransaktion oder brich sie ab.
refusal-payout-view = Es fehlt, wo die Transaktion gesehen wurde.
refusal-person = Dieser Knoten hat keine Adresse dieses Mitglieds.
refusal-person-contract = Zuerst muss ein Vertrag enden und alles bezahlt sein.
refusal-person-details = Eine der persönlichen Angaben ist ungültig oder zu lang. Prüfe vor allem E-Mail-Adresse, Geburtsdatum und IBAN.
refusal-person-keeper = Die Datenverwahrer sind gerade nicht bereit oder haben eben gewechselt. Versuch es noch einmal, und sag sonst dem Betreiber Bescheid.
refusal-person-member = Zuerst muss die Mitgliedschaft enden und jede Rechnung bezahlt oder erlassen sein.
refusal-person-password = Mit dem Löschen entfällt auch die Anmeldung per E-Mail und Passwort. Fordere deshalb zuerst eine Erstattung des restlichen Bitcoin-Guthabens an und gib alle Ämter ab.
refusal-person-reader = Persönliche Daten sehen nur das Mitglied selbst und wer in seinem Verein Leserechte hat.
refusal-person-sealed = Die verschlüsselten Angaben sind zu lang oder nicht genau einmal für jeden Datenverwahrer verschlüsselt.
refusal-person-shares = Das sind zu viele Schlüssel auf einmal.
refusal-policy-depths = Die Tabelle der Bestätigungen braucht mindestens eine Zeile, aufsteigende Beträge und Werte von 1 bis zur endgültigen Tiefe.
refusal-policy-positive = Dieser Wert muss größer als 0 sein.
refusal-policy-sats = Das sind mehr Sats, als es je geben wird.
refusal-policy-underpaid = Vom Preis dürfen höchstens 100 Basispunkte fehlen.
refusal-price-currencies = Das sind zu viele Währungen.
refusal-price-currency = Gib den Preis in einer Währung an, etwa 1,50 EUR.
refusal-price-positive = Der Bitcoin-Kurs muss größer als null sein.
refusal-price-sources = Für diesen Kurs ist keine Quelle angegeben.
refusal-price-stale = Für diese Währung gibt es gerade keinen aktuellen Bitcoin-Kurs. Versuch es später noch einmal.
refusal-prices = Diese Preisliste gibt es nicht.
refusal-prices-count = Mehr Preislisten kann ein Standort nicht haben. Entferne eine alte.
refusal-prices-list = Die Preisliste ist ungültig. Prüfe Zeitraum, Rabatt und ob jedes Produkt existiert und nur einen Preis hat.
refusal-prices-overlap = Für dieselbe Gruppe und dieselben Tage gibt es schon eine Preisliste.
refusal-prices-version = Jemand hat die Preisliste inzwischen geändert. Lade die Seite neu und versuch es noch einmal.
refusal-product = Dieses Produkt gibt es nicht oder nicht mehr.
refusal-product-deposit = Das Pfand muss dieselbe Währung haben wie der Preis.
refusal-product-price = Der Preis fehlt oder ist ungültig. Gib einen Betrag über null an, entweder in Sats oder in einer Währung.
refusal-product-site = Dieses Produkt gehört einem anderen Standort. Leg ein eigenes an.
refusal-product-version = Jemand hat das Produkt inzwischen geändert. Lade die Seite neu und versuch es noch einmal.
refusal-program = Dieses Preisskript gibt es an diesem Standort nicht.
refusal-program-count = Mehr Preisskripte sind nicht möglich. Entferne zuerst eines.
refusal-program-memos = Das Preisskript speichert zu viele Werte, oder ihre Namen sind zu lang.
refusal-program-module = Diese Datei lässt sich nicht als Preisskript ausführen.
refusal-program-terms = Die Einstellungen des Preisskripts sind ungültig. Prüfe Grenzen, Zeitabstand und URLs.
refusal-program-turn = Dieser Durchlauf ist vorbei.
refusal-program-version = Diese Version wird nicht aufbewahrt. Wähle eine andere.
refusal-promise = Diese Aufgabe gibt es in der Liste nicht, auch nicht im Papierkorb.
refusal-promise-claimed = Diese Aufgabe hat schon jemand übernommen.
refusal-promise-confirm = Das muss die andere Seite bestätigen. Niemand bestätigt die eigene Aufgabe.
refusal-promise-conflicts = Diese Aufgabe hat zu viele widersprüchliche Änderungen. Kläre zuerst einige.
refusal-promise-count = Diese Liste ist voll, kürzlich gelöschte Aufgaben mitgezählt. Leg eine neue an.
refusal-promise-due = Der Termin liegt in der Vergangenheit.
refusal-promise-fields = Eine Angabe der Aufgabe ist ungültig. Prüfe Termin, Wiederholung, Erinnerung, Schlagwörter und Betrag.
refusal-promise-id = Eine Aufgabe mit dieser ID gibt oder gab es in der Liste schon.
refusal-promise-kind = Eine Aufgabe ist ein Dienst, eine Zusage oder ein Ausgleich. Übernehmen und abgeben lässt sich nur ein Dienst.
refusal-promise-own = Diese Aufgabe gehört jemand anderem.
refusal-promise-reward = Belohnungen gibt es nur in Listen eines Standorts. Du musst dort Bargeld buchen dürfen und einen Schlüssel für die Verwaltung nutzen.
refusal-promise-round = Die Aufgabe ist inzwischen in einer neuen Runde. Lade die Seite neu.
refusal-promise-sats = Der Betrag hat sich geändert. Sieh dir die Aufgabe noch einmal an.
refusal-promise-state = Im jetzigen Zustand der Aufgabe geht das nicht. Lade die Seite neu.
refusal-promise-step = Gib an, was mit der Aufgabe geschehen soll.
refusal-promise-to = Ein Dienst gilt für alle. Alles andere sagst du einer anderen Person zu, mit der die Liste geteilt ist.
refusal-proof-final = Den neuesten Stand dieses Knotens haben noch nicht genug Knoten signiert. Versuch es noch einmal oder nimm einen anderen.
refusal-proof-key = Für diesen Schlüssel gibt es keinen Nachweis. Prüfe, womit er beginnt.
refusal-proof-rules = Nachweise gibt es erst einige Blöcke nach dem Upgrade auf Protokollversion 1.
refusal-psbt-field = Das PSBT enthält ein Feld, das nicht vorgesehen ist. Signiere das Original unverändert.
refusal-psbt-final = Das PSBT ist schon abgeschlossen. Reiche die Signaturen ein, nicht die fertige Transaktion.
refusal-psbt-incomplete = Es sind nicht alle Inputs signiert. Signiere das ganze PSBT.
refusal-psbt-key = Das wurde nicht mit dem Schlüssel eines Mitzeichners signiert.
refusal-psbt-malformed = Das ist kein gültiges PSBT.
refusal-psbt-output = Ein Output weicht von der Auszahlung ab. Signiere das Original unverändert.
refusal-psbt-sighash = Ein Input ist mit einem anderen Sighash-Typ als ALL signiert.
refusal-psbt-signature = Eine Signatur ist unlesbar oder ungültig. Signiere noch einmal.
refusal-psbt-size = Das PSBT ist zu groß.
refusal-psbt-txid = Das PSBT gehört zu einer anderen Transaktion. Lade das aktuelle herunter und signiere es.
refusal-psbt-unsigned = Das PSBT enthält keine Signatur.
refusal-psbt-version = Reiche das PSBT in Version 0 ein.
refusal-reader-changed = Deine Rechte haben sich geändert. Lade die Seite neu oder verbinde dich noch einmal.
refusal-reader-role = Mit deiner Rolle darfst du das nicht sehen.
refusal-reader-token = Dafür brauchst du ein Token des Schlüssels, der signieren soll.
refusal-reader-unknown = Das ist nur für Mitglieder. Melde dich an.
refusal-recovery-applicant = Das kannst du anfordern, sobald der Verein dich aufgenommen hat.
refusal-recovery-decline = Das kann nur der Betreiber des Vereins ablehnen, dem das Mitglied angehört.
refusal-recovery-count = Es gab zu viele solche Anträge. Versuch es morgen noch einmal oder frag einen Betreiber.
refusal-recovery-open = Es gibt schon einen solchen Antrag. Zieh ihn zuerst zurück.
refusal-refund = Diese Erstattung gibt es nicht.
refusal-refund-address = Das ist keine gültige Bitcoin-Adresse dieses Netzwerks. Prüfe sie.
refusal-refund-dust = Der Betrag ist zu klein, um ihn zu senden.
refusal-refund-id = Die erzeugte ID ist schon vergeben. Versuch es noch einmal.
refusal-refund-own = Nur wer eine Erstattung angefordert hat, kann sie zurückziehen.
refusal-refund-state = Die Erstattung ist abgeschlossen oder schon Teil einer Auszahlung.
refusal-refund-tier = Das ist mehr, als auf einmal ausgezahlt wird. Fordere es in Teilen an.
refusal-release = Dieses Release gibt es nicht, oder es gehört nicht dir.
refusal-release-home = Der neue Heimatstandort muss außerhalb des Standorts liegen, aus dem das Mitglied entlassen wird.
refusal-release-manifest = Das Manifest ist ungültig. Prüfe seine Felder.
refusal-release-patience = Die Zeit bis zur Rücknahme muss länger sein als die, bis das Release als stabil gilt, und darf höchstens einen Tag betragen.
refusal-release-publisher = Kein Standort hat dich als Herausgeber dieses Add-ons eingetragen.
refusal-release-rolling = Ein anderes Release wird gerade verteilt. Warte darauf oder nimm es zurück.
refusal-release-stages = Gib bis zu zehn Stufen an. Jede braucht einen Standort, und keiner darf doppelt vorkommen.
refusal-release-state = Dieses Release ist schon zurückgenommen.
refusal-release-target = Einer der Standorte hat dich nicht als Herausgeber dieses Add-ons eingetragen.
refusal-replay-room = Du hast zu viel in kurzer Zeit gesendet. Warte einen Moment.
refusal-report-height = Diesen Block hat dieser Knoten noch nicht.
refusal-report-kind = Diesen Bericht gibt es nicht, oder nicht für diese Auswahl von Standort und Gruppe.
refusal-report-month = Schreib den Monat so: 2027-01.
refusal-report-range = Der erste Monat muss vor dem letzten liegen, um höchstens hundert Jahre.
refusal-request-query = Gib diesen Parameter nur einmal an, als true oder false.
refusal-request-stage = Diese Stufe gibt es nicht.
refusal-request-timeout = Die gewünschte Wartezeit ist zu lang.
refusal-route = Diese Tour gibt es nicht, oder sie gehört nicht zu dir.
refusal-route-count = Mehr Touren kann ein Verbund nicht haben.
refusal-route-id = Eine Tour mit diesem Namen haben schon andere. Wähle einen anderen.
refusal-route-machines = Die Tour hat zu viele Automaten, oder einer kommt doppelt vor.
refusal-sale = Diesen Kauf gibt es nicht.
refusal-sale-booked = Dieser Kauf ist schon bezahlt.
refusal-sale-deposit = Du hast kein Pfand bezahlt, das du zurückbekommen könntest.
refusal-sale-late = Es ist zu spät, um diesen Kauf selbst zu stornieren. Frag den Kassenwart.
refusal-sale-lines = Der Kauf ist leer oder enthält zu viele Artikel.
refusal-sale-price = Die Waren oder ihre Preise haben sich gerade geändert. Es wurde nichts gekauft.
refusal-sale-returned = Pfand wird nur auf das Guthaben am Standort zurückgezahlt.
refusal-sale-undone = Dieser Kauf ist schon storniert.
refusal-search-kind = Nach dieser Art lässt sich nicht suchen.
refusal-session-ended = Diese Sitzung ist beendet. Melde dich neu an.
refusal-session-rate = Ein Token gilt 15 Minuten. Nutze es so lange, bevor du ein neues holst.
refusal-session-reused = Diese Sitzung wurde zur Sicherheit beendet. Melde dich neu an.
refusal-shipment = Eine solche Lieferung ist nicht unterwegs.
refusal-shown-to = Wähle, wer es sehen darf: das Team, die Mitglieder oder alle.
refusal-sign-in-address = Dieses Mitglied hat keine E-Mail-Adresse.
refusal-sign-in-club = Dieser Verein kann nur anmelden, wer ihm gerade angehört.
refusal-sign-in-count = Das Team hat dieses Mitglied heute schon dreimal angemeldet. Versuch es morgen noch einmal.
refusal-sign-in-disabled = Für dieses Konto ist die Anmeldung per E-Mail oder mit Hilfe des Teams ausgeschaltet.
refusal-sign-in-link = Dieser Link wurde schon benutzt oder ist abgelaufen. Fordere einen neuen an.
refusal-sign-in-officer = Betreiber und Mitzeichner melden sich mit einem Passkey, einem Passwort oder einem ihrer Geräte an.
refusal-sign-in-ticket = Das hat zu lange gedauert oder ist schon erledigt. Beginne noch einmal.
refusal-sign-in-waiting = Hier werden gerade zu viele Passwörter eingerichtet. Versuch es in einer Stunde noch einmal.
refusal-site = Diesen Standort gibt es nicht.
refusal-site-count = An so vielen Standorten kann ein Mitglied keine Rollen haben.
refusal-site-depth = So tief lassen sich Standorte nicht verschachteln.
refusal-site-empty = Zu diesem Standort gehört noch etwas. Entferne das zuerst.
refusal-site-machines = So lassen sich die Automaten nicht zuordnen. In der Genesis nennt jeder seinen Standort selbst, und ein Beschluss verschiebt nur eine begrenzte Anzahl.
refusal-site-operator = Ein Standort braucht immer ein Mitglied als Betreiber. Ernenne zuerst eines.
refusal-site-own = An diesem Standort hast du keine Rolle.
refusal-site-parent = Ein Standort bleibt Teil des Standorts, in dem er angelegt wurde.
refusal-site-permission = Deine Rolle an diesem Standort erlaubt das nicht. Wende dich an seinen Betreiber.
refusal-site-quota = Mehr Standorte kann ein Betreiber nicht haben.
refusal-site-responsible = Dieser Betreiber ist für den Standort verantwortlich. Nur er selbst oder ein Beschluss kann diese Rolle beenden.
refusal-site-role = Eine Rolle gibt es an Standorten nicht, oder sie ist doppelt angegeben.
refusal-site-together = Wem das gehören soll, entscheidet mehr als die Hälfte der Betreiber. Schlag es vor.
refusal-slot = Dieses Fach hat der Automat nicht.
refusal-slot-capacity = Stückzahl und Fassungsvermögen des Fachs passen nicht zusammen, oder eine Zahl ist nicht erlaubt. Prüfe beide.
refusal-slot-changed = Inzwischen wurde etwas verkauft oder eingefüllt. Lade die Seite neu und zähle noch einmal.
refusal-slot-count = Mehr Fächer kann ein Automat nicht haben.
refusal-slot-format = Der Name eines Fachs besteht aus 1 bis 16 Buchstaben, Ziffern und Bindestrichen.
refusal-slot-product = In diesem Fach liegt ein anderes Produkt. Leere es zuerst oder nimm ein anderes Fach.
refusal-slot-restock = Es wurde nichts eingefüllt und nichts als fehlend gemeldet.
refusal-slot-served = Dieses Fach kann der Automat nicht bedienen. Prüfe den Namen des Fachs.
refusal-slot-shrinkage = Der Bestand weicht vom erwarteten ab. Gib einen Grund an.
refusal-slot-stock = Dafür ist nicht genug im Fach, oder der Rest ist für laufende Käufe reserviert.
refusal-slot-version = Jemand hat das Fach inzwischen geändert. Lade die Seite neu und versuch es noch einmal.
refusal-slot-visit = Es wurde nichts gezählt, entnommen oder eingefüllt.
refusal-socket-call = Das ist kein gültiger Aufruf.
refusal-socket-kind = Die Art der Nachricht passt nicht zum Subprotokoll. Sende JSON als Text und Binärdaten als Bytes.
refusal-socket-length = Der Aufruf ist leer oder zu lang.
refusal-socket-method = Diese Methode gibt es nicht. Methoden heißen wie in node.proto, etwa GetStatus.
refusal-socket-origin = Seiten dieser Herkunft dürfen sich nicht verbinden. Die erlaubten stehen in web.origins.
refusal-socket-protocol = Dieses Subprotokoll wird nicht unterstützt.
refusal-socket-request = Die Anfrage passt nicht zu dieser Methode.
refusal-socket-room = Dieser Knoten hat zu viele Verbindungen. Beende eine oder nimm einen anderen Knoten.
refusal-socket-silent = Seit einer Minute kam nichts. Sende regelmäßig Ping.
refusal-socket-streams = Diese Verbindung hat zu viele Streams. Beende einen.
refusal-socket-token = Ein Token ist eine Zeile aus ASCII-Zeichen.
refusal-socket-upgrade = Diese Adresse spricht nur WebSocket.
refusal-stock-site = Diesen Standort gibt es nicht, oder der Automat steht nicht dort, wohin die Ware geschickt wurde.
refusal-stock-units = Gib mindestens ein Stück an, und nicht mehr, als unterwegs sind.
refusal-store-pruned = So alte Blöcke bewahrt dieser Knoten nicht auf. Frag einen anderen.
refusal-store-read = Dieser Knoten kann seine Festplatte nicht lesen. Nimm einen anderen.
refusal-submit-action = Die Anfrage enthält keine Aktion.
refusal-submit-waiters = Auf diesem Knoten warten zu viele Aufrufe. Versuch es gleich noch einmal oder nimm einen anderen.
refusal-tab-amount = Ein Betrag muss zwischen 1 Sat und 21 Millionen Bitcoin liegen.
refusal-tab-balance = Dafür reicht das Bitcoin-Guthaben nicht. Lade es zuerst auf oder nimm einen kleineren Betrag.
refusal-tab-cash-day = Das ist mehr Bargeld, als du an einem Tag buchen darfst.
refusal-tab-cash-max = Das ist zu viel für eine einzelne Bargeldbuchung.
refusal-tab-credit-max = Dieses Kreditlimit ist höher als erlaubt.
refusal-tab-frozen = Eine gutgeschriebene Zahlung ist wieder verschwunden. Dieser Betrag muss zuerst nachgezahlt werden.
refusal-tab-overdrawn = Es ist schon mehr Kredit in Anspruch genommen. Wähle ein höheres Limit.
refusal-tab-overflow = Das sind mehr Sats, als es je geben wird.
refusal-tab-own = Für dich selbst kannst du weder Bargeld buchen noch Limits setzen. Bitte jemand anderen darum.
refusal-tab-reason = Gib für die Bargeldbuchung einen Grund an.
refusal-tab-self = Das ist schon dein eigenes Bitcoin-Guthaben.
refusal-tab-till = So viel ist nicht in deiner Kasse.
refusal-tab-unasked = Das Mitglied muss dieses Bargeld zuerst bei dir anfordern.
refusal-text-count = Das sind zu viele Texte auf einmal.
refusal-text-custodian = Dabei geht es um persönliche Daten, die nur die Datenverwahrer des Vereins verarbeiten. Mach es auf deren Seiten; bist du schon dort, muss der Betreiber den Tresor öffnen.
refusal-text-format = Der Text ist zu lang oder enthält Steuerzeichen. Kürze ihn.
refusal-text-key = Dieser Knoten hat die Schlüssel zu den persönlichen Daten des Vereins noch nicht. Versuch es gleich noch einmal.
refusal-text-key-count = Dieser Knoten erzeugt für die Standorte dieses Betreibers keine weiteren Schlüssel. Nimm einen anderen Datenverwahrer.
refusal-text-key-custodian = Dieser Knoten ist dort kein Datenverwahrer.
refusal-text-key-exists = Einen solchen Schlüssel gibt es schon.
refusal-text-key-owner = Der Besitzer passt nicht zur Art des Schlüssels.
refusal-text-key-shares = Das sind zu viele Schlüssel auf einmal.
refusal-text-key-wraps = Der Schlüssel muss für den signierenden Knoten verschlüsselt sein, und für keinen Knoten doppelt.
refusal-text-rows = Das sind zu viele Datensätze auf einmal.
refusal-text-withheld = Das ist nur der Hinweis auf einen Text, der sich nicht entschlüsseln ließ. Öffne den Eintrag bei einem Datenverwahrer und versuch es noch einmal.
refusal-token-audience = Das Token ist für einen anderen Dienst bestimmt.
refusal-token-count = Du hast in einem Monat zu viele Tokens widerrufen. Widerrufe stattdessen den Schlüssel.
refusal-token-early = Das Token gilt noch nicht. Prüfe die Uhr deines Geräts.
refusal-token-expired = Das Token ist abgelaufen. Melde dich neu an oder nimm ein neues.
refusal-token-federation = Das Token ist für einen anderen Verbund bestimmt.
refusal-token-form = Das Token hat nicht die richtige Form. Melde dich neu an oder erzeuge ein neues.
refusal-token-life = Das Token hat eine zu lange Laufzeit.
refusal-token-replay = Dieses Token gilt für eine einzige Anfrage und wurde schon benutzt.
refusal-token-revoked = Das Token wurde widerrufen. Melde dich neu an.
refusal-token-scope = Der Geltungsbereich des Tokens reicht dafür nicht.
refusal-token-signature = Der Schlüssel, den das Token nennt, hat es nicht signiert.
refusal-token-subject = Im Token ist sub kein öffentlicher Schlüssel.
refusal-topic-pattern = Die Themen sind ungültig oder zu viele. Prüfe ihre Schreibweise.
refusal-topic-unknown = In diesem Posteingang gibt es dieses Thema nicht.
refusal-vault-ahead = Der Knoten hat seinen Tresor noch nicht eingeholt. Versuch es gleich noch einmal.
refusal-vault-audit = Das Prüfprotokoll des Tresors ist beschädigt oder unvollständig. Wenn du den Grund kennst, öffne den Tresor mit --restored.
refusal-vault-behind = Der Tresor wurde neu geöffnet und muss erst alle Datenschlüssel durchgehen. Versuch es gleich noch einmal.
refusal-vault-busy = Der Knoten ist gerade ausgelastet. Versuch es gleich noch einmal.
refusal-vault-damaged = Die Datei des Tresors ist beschädigt. Stell sie aus einer Sicherung wieder her.
refusal-vault-disk = Der Tresor kann seine Dateien nicht nutzen. Der Betreiber des Knotens muss das prüfen.
refusal-vault-exists = Es gibt schon einen Tresor.
refusal-vault-full = Der Tresor ist voll. Er fasst höchstens 32 MiB.
refusal-vault-key-file = Andere können auf die Schlüsseldatei des Tresors zugreifen. Schütze sie mit chmod 600.
refusal-vault-none = Dieser Knoten hat keinen Tresor und deshalb keine Passwörter. Melde dich anders an.
refusal-vault-old = Die Datei des Tresors ist eine alte Kopie. Wenn du den Grund kennst, öffne den Tresor mit --restored.
refusal-vault-passphrase = Die Passphrase oder der Schlüssel ist zu kurz.
refusal-vault-path = Ein Pfad sieht aus wie mail/password: bis zu 128 Buchstaben, Ziffern, Bindestriche, Unterstriche und Schrägstriche.
refusal-vault-sealed = Passwörter funktionieren hier erst, wenn der Betreiber dieses Knotens den Tresor geöffnet hat. Melde dich anders an oder sag ihm Bescheid.
refusal-vault-secret = Dieses Geheimnis oder diese Version gibt es nicht.
refusal-vault-share = Das ist kein gültiger Schlüsselteil. Er besteht aus den Zeichen 0 bis 9 und a bis f und muss vollständig sein.
refusal-vault-shares = Zum Öffnen müssen mindestens zwei Schlüsselteile nötig sein, und nicht mehr, als es gibt.
refusal-vault-tries = Das war zu oft falsch. Warte eine Weile und versuch es dann noch einmal.
refusal-vault-value = Ein Geheimnis darf nicht leer und höchstens 16 KiB groß sein.
refusal-vault-version = Eine Version ist eine Zahl.
refusal-vault-wrong = Damit lässt sich der Tresor nicht öffnen. Beginne noch einmal.
refusal-vend = Diesen Kauf gibt es nicht.
refusal-vend-address = Das Wallet hat keine freien Adressen mehr. Sag einem Betreiber Bescheid.
refusal-vend-basket = Nur ein Kühlschrank kann den Preis eines Warenkorbs anfragen.
refusal-vend-claim-key = Mitglieder brauchen keinen Erstattungscode. Ein Rest geht auf ihr Bitcoin-Guthaben.
refusal-vend-from-account = Wähle nur eines von from_tab, from_account und basket.
refusal-vend-from-tab = Gäste haben kein Bitcoin-Guthaben.
refusal-vend-id = Die erzeugte ID ist schon vergeben. Versuch es noch einmal.
refusal-vend-member = Du kannst nur für dich selbst oder als Gast kaufen.
refusal-vend-open-quotes = Du hast an diesem Automaten zu viele unbezahlte Käufe. Bezahle sie oder warte, bis sie ablaufen.
refusal-vend-outcome = Als Ergebnis geht nur „ausgegeben“ oder „gutgeschrieben“.
refusal-vend-price = Der Preis ist inzwischen gestiegen, und es wurde nichts gekauft. Sieh dir den neuen Preis an.
refusal-vend-quoted-by = Nur wer den Kauf begonnen hat, kann ihn abbrechen.
refusal-vend-reason = Gib für die Entscheidung einen Grund an.
refusal-vend-state = Im jetzigen Zustand des Kaufs geht das nicht. Vielleicht ist er schon bezahlt oder abgeschlossen.
refusal-vend-tab = Du kannst nur mit deinem eigenen Bitcoin-Guthaben kaufen.
refusal-visit = Du bist dort kein Gast.
refusal-visit-key = Ein Schlüssel dieser Art kann dort nicht signieren. Du brauchst eine Einladung.
refusal-visit-sums = Das Tageslimit muss mindestens so hoch sein wie der Betrag, den du mitnimmst.
refusal-wait-timeout = Die Antwort kam nicht rechtzeitig. Sieh nach, ob es trotzdem geklappt hat, bevor du es noch einmal versuchst.
refusal-wallet-changes = Das Wallet lässt sich nicht noch öfter wechseln.
refusal-wallet-copayer = Wer sich nicht anmelden kann, kann kein Mitzeichner sein.
refusal-wallet-copayers = Das jetzige Wallet hat keine Mitzeichner, also könnte niemand das Geld übertragen. Zuerst müssen seine Regeln für Auszahlungen beschlossen werden.
refusal-wallet-network = Der Verbund nutzt ein anderes Bitcoin-Netzwerk.
refusal-wallet-none = Dieser Verbund hat kein Bitcoin-Wallet.
refusal-wallet-same = Das ist schon das jetzige Wallet.
refusal-wallet-unwatched = Die Knoten sehen die Bitcoin-Blöcke noch nicht und würden eine Zahlung verpassen. Versuch es später noch einmal.
refusal-webhook = Diesen Webhook gibt es an diesem Standort nicht.
refusal-webhook-count = Mehr Webhooks sind nicht möglich. Entferne zuerst einen.
refusal-webhook-height = Diesen Block gibt es noch nicht.
refusal-webhook-sender = Dieser Knoten verschickt diesen Webhook nicht.
refusal-webhook-senders = Die sendenden Knoten oder ihr Geheimnis stimmen nicht. Richte den Webhook noch einmal ein.
refusal-webhook-step = Wähle, ob der Webhook pausiert, fortgesetzt, übersprungen oder entfernt werden soll.
refusal-webhook-turn = Der Webhook wurde inzwischen übernommen, geändert oder pausiert.
refusal-webhook-url = Die URL muss mit https:// und einem Host beginnen und darf nicht zu lang sein. Sie darf weder Namen und Passwort noch Leer- oder Sonderzeichen enthalten.

## Ordinary messages that go with the recorded sentences

column-received = Eingang nach Gebühren
column-received-currency = Währung des Eingangs
text-one-or-another = { $first } oder { $next }
tab-statement-from-partner = Von { $partner }
wallet-purpose-lift = Beschleunigung von { $id }

## Recorded: where a membership stands

recorded-membership-not-answered = Der Verein hat noch nicht geantwortet.
recorded-membership-application-ended = Der Antrag wurde abgelehnt oder zurückgezogen.
recorded-membership-club-ended = Der Verein hat die Mitgliedschaft beendet.
recorded-membership-operators-decided = Die Betreiber haben es so beschlossen.
recorded-membership-ended-with = Die Mitgliedschaft endete am { $day }.
recorded-membership-suspended = Die Mitgliedschaft wurde von Hand ausgesetzt.
recorded-membership-invoice-unpaid = Rechnung { $id } ist nicht bezahlt.
recorded-membership-first-invoice = Die erste Rechnung ist noch nicht bezahlt.
recorded-membership-invoice-overdue = Rechnung { $id } ist überfällig.
recorded-membership-invoice-late = Rechnung { $id } ist im Rückstand.
recorded-membership-none-late = Keine Rechnung ist überfällig.
recorded-membership-mistake = Das wurde versehentlich importiert.

## Recorded: an invoice's history, and why it or the next one waits

recorded-invoice-issued = Die Rechnung wurde ausgestellt.
recorded-invoice-due = Die Rechnung ist am { $day } fällig.
recorded-invoice-day-passed = Die Zahlungsfrist ist abgelaufen.
recorded-invoice-grace-over = Die Nachfrist ist abgelaufen.
recorded-invoice-still-open = Die Rechnung ist noch offen.
recorded-invoice-lock-lifted = Die Sperre ist aufgehoben.
recorded-invoice-unpaid-on = Die Rechnung war am { $day } nicht bezahlt.
recorded-invoice-unpaid-at-block = Die Rechnung war bei Bitcoin-Block { $height } nicht bezahlt.
recorded-invoice-biller-refused = Der Abrechnungsdienst hat die Rechnung abgelehnt.
recorded-invoice-biller-silent = Der Abrechnungsdienst hat nicht geantwortet.
recorded-invoice-payment-coming = Eine Zahlung ist unterwegs.
recorded-invoice-payment-missed = Die Knoten haben vielleicht eine Zahlung auf der Blockchain übersehen.
recorded-invoice-statement-missing = Der Kontoauszug vom { $day } fehlt noch.
recorded-invoice-member-objects = Das Mitglied widerspricht.
recorded-recovery-declined = Der Betreiber hat das abgelehnt.
recorded-invoice-waived = Erlassen von { $id }.
recorded-invoice-time-given = { $id } hat die Frist bis zum { $day } verlängert.
recorded-invoice-membership-ends = Die Mitgliedschaft endet vorher.
recorded-invoice-sats-came = { $sats } Sats sind eingegangen.
recorded-invoice-money-came = Beim Verein ist Geld eingegangen.
recorded-invoice-payment-gone = Eine Zahlung ist aus der Blockchain verschwunden.
recorded-invoice-payment-back = Eine Zahlung ist zurückgegangen.
recorded-invoice-debited = Sie wird per Lastschrift eingezogen.
recorded-invoice-debit-cancelled = Die Lastschrift wurde abgesagt.
recorded-invoice-booked-by-mistake = Sie wurde versehentlich gebucht.
recorded-invoice-membership-ended = Die Mitgliedschaft ist beendet.
recorded-invoicing-prefix = Ein Präfix hat bis zu 12 Buchstaben, Ziffern und Bindestriche.
recorded-invoicing-creditor-id = Diese Gläubiger-Identifikationsnummer enthält einen Tippfehler. Sie hat die Form DE98ZZZ09999999999.
recorded-invoicing-notice-days = Die Frist der Vorabankündigung beträgt 1 bis 60 Tage.
recorded-debit-day = Wegen der Frist der Vorabankündigung geht es frühestens am { $day }. Wähle einen Tag innerhalb der nächsten 90 Tage.
recorded-invoice-no-price = Es gibt keinen aktuellen Bitcoin-Kurs in { $currency }.
recorded-invoice-too-much = Eine Rechnung kann höchstens über einen Bitcoin lauten.
recorded-invoice-unwatched = Die Knoten sehen die Bitcoin-Blöcke noch nicht und würden eine Zahlung übersehen.
recorded-invoice-no-wallet = Dieser Verbund hat kein Bitcoin-Wallet.
recorded-invoice-no-address = Der Deskriptor hat keine freien Adressen mehr.

## Recorded: what a club needs

recorded-need-custodian = Für { $count } der Mitglieder hat kein Datenverwahrer die Schlüssel zu den persönlichen Daten. Ein früherer Datenverwahrer übergibt sie, sobald er mit entsiegeltem Tresor läuft.
recorded-need-applies = { $id } beantragt die Mitgliedschaft.
recorded-need-mail-came-back = Eine E-Mail an { $id } kam zurück. Es gehen keine mehr hinaus, bis die Angaben neu gespeichert sind.
recorded-need-disputed = Gegen Rechnung { $id } gibt es einen Widerspruch.
recorded-need-paused = Rechnung { $id } ruht. { $why }
recorded-need-next-invoice = Die nächste Rechnung für { $id } wartet. { $why }

## Recorded: why a machine does not sell

recorded-machine-sales-paused = Der Verkauf wurde von { $by } angehalten: { $reason }
recorded-machine-queue = Am Automaten { $id } warten { $count } Käufe. Versuch es in einer Minute noch einmal.
recorded-machine-off = Automat { $id } ist ausgeschaltet.
recorded-machine-contradicted = Automat { $id } hat sich widersprochen und muss zurückgesetzt werden.
recorded-machine-not-reported = Automat { $id } hat sich noch nicht gemeldet.
recorded-machine-silent = Automat { $id } hat sich seit { $ms } ms nicht gemeldet.
recorded-machine-not-ready = Automat { $id } ist nicht bereit: { $why }.
recorded-machine-owes-receipt = Automat { $id } hat seinen letzten Auftrag noch nicht bestätigt.

## Recorded: why an agent is not ready, or has not dispensed

recorded-agent-self-test = der Selbsttest ist noch nicht gelaufen
recorded-agent-journal-lost = das Journal seit dem letzten Zurücksetzen ist verloren; setze den Automaten zurück
recorded-agent-first-beacon = seit dem letzten Zurücksetzen kam noch kein Signal vom Verbund
recorded-agent-order-missing = ein früherer Auftrag ist nie angekommen
recorded-agent-blocks-unread = die Blöcke bis { $height } wurden nicht gelesen ({ $mark })
recorded-agent-other-roster = seit dem Auftrag haben die Knoten des Verbunds gewechselt
recorded-agent-too-late = der Auftrag kam zu spät
recorded-agent-other-hash = der Zahlungs-Hash gehört zu einem anderen Schlüssel
recorded-agent-no-slot = es gibt kein Fach „{ $slot }“
recorded-agent-latched = der Fallsensor hatte ausgelöst
recorded-agent-not-latched = der Fallsensor hatte nicht ausgelöst
recorded-agent-power-lost = während der Ausgabe fiel der Strom aus
recorded-agent-pulse-long = ein Impuls von { $ms } ms ist zu lang
recorded-agent-ends = der Agent wird beendet
recorded-agent-cut-short = der Impuls wurde abgebrochen, weil der Agent sofort enden sollte
recorded-agent-nothing-fell = der Fallsensor hat nichts fallen sehen
recorded-agent-sensor-active = der Fallsensor schlägt im Ruhezustand an
recorded-agent-sensor-silent = der Fallsensor antwortet nicht: { $error }
recorded-agent-line-not-at-rest = die Leitung ließ sich nicht abschalten: { $error }
recorded-agent-line-not-allowed = Leitung { $id } gehört nicht zu den erlaubten
recorded-agent-not-executable = das Programm { $path } ist nicht ausführbar
recorded-agent-program-nothing = laut Programm wurde nichts ausgegeben
recorded-agent-program-code = das Programm endete mit Code { $code }
recorded-agent-program-killed = das Programm wurde abgebrochen oder endete nicht rechtzeitig
recorded-driver-not-started = der Treiber { $path } lässt sich nicht starten: { $error }
recorded-driver-died = der Treiber ist abgestürzt
recorded-driver-died-with = der Treiber ist abgestürzt ({ $status })
recorded-driver-hangs = der Treiber hängt
recorded-driver-hangs-in = der Treiber hängt: „{ $what }“ wurde nicht rechtzeitig fertig
recorded-driver-version = der Treiber hat die Schnittstellenversion { $has }, der Agent braucht { $needs }.x
recorded-driver-protocol = der Treiber hat das Protokoll verletzt: { $error }
recorded-driver-floods = der Treiber überflutet den Agenten
recorded-driver-starting = der Treiber startet
recorded-driver-ended = der Treiber wurde beendet
recorded-driver-board = der Treiber hat noch nicht gemeldet, dass seine Platine funktioniert
recorded-driver-not-free = der Treiber war für den Verkauf nicht frei

## Recorded: a machine's readings

recorded-reading-door-open = die Tür ist offen
recorded-reading-door-closed = die Tür ist geschlossen
recorded-reading-on = { $id } ist an
recorded-reading-off = { $id } ist aus
recorded-reading-degrees = { $id } zeigt { $value } °C
recorded-reading-percent = { $id } zeigt { $value } %
recorded-reading-works = { $id } funktioniert
recorded-reading-degraded = Störung bei { $id }: { $why }
recorded-reading-no-number = die Datei enthält keine ganze Zahl
recorded-reading-door-fine = weder aufgebrochen noch offen gehalten
recorded-reading-forced-open = aufgebrochen
recorded-reading-held-open = offen gehalten
recorded-reading-alarm-over = Der Alarm ist vorbei.
recorded-reading-program-alarm = Das Skript { $id } schlägt Alarm.
recorded-reading-open-to-everyone = für alle offen
recorded-reading-locked = nicht für alle offen
recorded-reading-stays-locked = sie bleibt abgeschlossen: Wenn ihr Schloss Dauerstrom verträgt, setze door.can_stay_unlocked = true in den Einstellungen des Agenten

## Recorded: the steps of a purchase

recorded-vend-quoted = Ein Preis wurde genannt.
recorded-vend-unit-held = Ein Stück ist reserviert.
recorded-vend-on-their-way = { $sats } Sats sind unterwegs.
recorded-vend-missing = Es fehlen { $sats } Sats.
recorded-vend-payment-gone = Die Zahlung ist verschwunden.
recorded-vend-found-in-block = Die Zahlung wurde in einem Block gefunden.
recorded-vend-paid = Bezahlt.
recorded-vend-paid-forgiven = Bezahlt; { $sats } Sats fehlten und wurden erlassen.
recorded-vend-paid-more = Bezahlt; { $sats } Sats zu viel wurden gutgeschrieben.
recorded-vend-paid-cash = Bar bezahlt.
recorded-vend-no-payment = Es kam keine Zahlung rechtzeitig an.
recorded-vend-underpaid = Zu wenig bezahlt; { $sats } Sats wurden gutgeschrieben.
recorded-vend-given-up = Abgebrochen, bevor eine Zahlung kam.
recorded-vend-held-on-tab = Der Preis ist auf dem Bitcoin-Guthaben reserviert.
recorded-vend-held-on-account = Der Preis ist auf dem Guthaben reserviert.
recorded-vend-held-by-lightning = Der Preis ist über Lightning reserviert.
recorded-vend-came-late = { $sats } Sats kamen zu spät und wurden gutgeschrieben.
recorded-vend-more-came = Weitere { $sats } Sats kamen an und wurden gutgeschrieben.
recorded-vend-counted-sats-gone = Eine schon gezählte Zahlung von { $sats } Sats ist aus der Blockchain verschwunden.
recorded-vend-counted-gone = Eine schon gezählte Zahlung ist verschwunden.
recorded-vend-surplus-gone = Eine Zahlung über den Preis hinaus ist verschwunden.
recorded-vend-claim-redeemed = { $sats } Sats gingen auf das Bitcoin-Guthaben von { $id }.
recorded-vend-too-many = Am Automaten warteten zu viele Käufe.
recorded-vend-not-free = Der Automat wurde nicht rechtzeitig frei.
recorded-vend-order-issued = Auftrag { $id } wurde erteilt.
recorded-vend-order-taken = Der Automat hat den Auftrag angenommen.
recorded-vend-reported =
    Der Automat meldet: { $outcome_id ->
        [DISPENSED] ausgegeben
        [FAILED] nicht ausgegeben
        [EXPIRED] Auftrag verfallen
       *[UNKNOWN] Ausgang unbekannt
    }.
recorded-vend-reported-why =
    Der Automat meldet: { $outcome_id ->
        [DISPENSED] ausgegeben
        [FAILED] nicht ausgegeben
        [EXPIRED] Auftrag verfallen
       *[UNKNOWN] Ausgang unbekannt
    } ({ $why }).
recorded-vend-decided-before = Darüber war schon entschieden.
recorded-vend-no-receipt = Die Bestätigung des Automaten kam nicht rechtzeitig.
recorded-vend-journal-lost = Der Automat hat sein Journal verloren, während der Auftrag lief.
recorded-vend-payer-cap = Die Tagesgrenze der zahlenden Person ist erreicht: Ein Betreiber entscheidet.
recorded-vend-machine-cap = Die Tagesgrenze des Automaten ist erreicht: Ein Betreiber entscheidet.
recorded-vend-nobody-knows = Niemand weiß, was der Automat getan hat; automatisch gutgeschrieben.
recorded-vend-seen-at-machine = am Automaten nachgesehen
recorded-vend-still-in-machine = die Ware ist noch im Automaten

## Recorded: Lightning invoices

recorded-lightning-goes-back = Die Zahlung geht zurück.
recorded-lightning-gone-back = Die Zahlung ist von selbst zurückgegangen.
recorded-lightning-replaced = Eine andere Rechnung hat sie ersetzt.
recorded-lightning-machine-silent = Automat { $id } hat nicht geantwortet.
recorded-lightning-node-silent = Der Knoten hat nicht geantwortet.
recorded-lightning-time-over = Die Zeit ist abgelaufen.
recorded-lightning-cannot-take = Über Lightning geht das gerade nicht.
recorded-lightning-would-run-out = Die Zahlung würde verfallen, bevor sie angenommen werden kann.
recorded-lightning-not-taken = Der Knoten hat die Zahlung nicht rechtzeitig angenommen.
recorded-lightning-too-uncertain = An diesem Automaten waren heute zu viele Verkäufe unklar.
recorded-lightning-paid-at-machine = Es wurde am Automaten bezahlt.
recorded-lightning-purchase-over = Der Kauf ist beendet.
recorded-lightning-came-on-chain = Das Geld kam über die Blockchain.
recorded-lightning-receipt-late = Die Bestätigung des Automaten kam zu spät.
recorded-lightning-no-preimage = Der Automat hat das Preimage nicht herausgegeben.
recorded-lightning-operator-owes = Der Betreiber schuldet dem Verbund schon so viel, wie erlaubt ist.
recorded-lightning-no-channel = Kein Kanal nimmt gerade so viel an.

## Recorded: the steps of a payout, and what it waits for

recorded-payout-proposed = Vorgeschlagen; die Transaktion steht fest.
recorded-payout-approves = { $id } stimmt zu.
recorded-payout-rejects = { $id } lehnt ab: { $reason }
recorded-payout-signed = Signiert von { $names }: Version { $version }.
recorded-payout-fee = Version { $version } zahlt { $sats } Sats Gebühr.
recorded-payout-taken-back = Zurückgenommen: { $reason }
recorded-payout-version-takes-back = Version { $version } holt alles zurück: { $reason }
recorded-payout-lifts = Beschleunigt Version { $version } von { $id }.
recorded-payout-not-approved = Die Zustimmungen kamen nicht rechtzeitig.
recorded-payout-settled = Version { $version } ist endgültig bestätigt.
recorded-payout-gone = Die Transaktion ist aus Blöcken und Mempools verschwunden.
recorded-payout-seen = { $id } wurde gesehen: Version { $version }.
recorded-payout-broadcast-outside = { $id } wurde von anderer Stelle gesendet: Version { $version }.
recorded-payout-stands-against = { $id } widerspricht der Herkunft der Inputs: Konflikt { $number }.
recorded-payout-none-of-ours = { $id } stammt nicht von uns und gibt die Inputs aus: Konflikt { $number }.
recorded-payout-inputs-spent = { $id } hat { $sats } Sats der Inputs ausgegeben.
recorded-payout-inputs-replaced = { $id } steht dort, wo { $sats } Sats der Inputs entstanden waren.
recorded-payout-off-list = { $id } wurde von der Liste erlaubter Adressen genommen.
recorded-payout-onto-list = { $id } kam auf die Liste erlaubter Adressen.
recorded-awaits-people = eine Klärung von Hand: Die Blockchain widerspricht der Buchhaltung
recorded-awaits-approvals =
    { $count ->
        [one] eine weitere Zustimmung
       *[other] { $count } weitere Zustimmungen
    }
recorded-awaits-confirmations =
    { $count ->
        [one] eine weitere Bestätigung
       *[other] { $count } weitere Bestätigungen
    }
recorded-awaits-signatures =
    { $count ->
        [one] eine weitere Signatur
       *[other] { $count } weitere Signaturen
    } für Version { $version }
recorded-awaits-block = einen Block
recorded-awaits-broadcast = das Senden durch einen der Knoten

## Recorded: entries on a member's tab

recorded-entry-top-up = Aufladung
recorded-entry-cash-in = Bar eingezahlt: { $note }
recorded-entry-cash-out = Bar ausgezahlt: { $note }
recorded-entry-transfer = Von { $from_id } an { $to_id }: { $note }
recorded-entry-settlement = Ausgleich von { $from_id } an { $to_id }
recorded-entry-reward = Belohnung für einen Dienst
recorded-entry-into-budget = In das Budget
recorded-entry-out-of-budget = Aus dem Budget
recorded-entry-into-account = Auf das Guthaben am Standort
recorded-entry-for-dues = Für Beiträge
recorded-entry-not-for-dues = Für Beiträge nicht gebraucht
recorded-entry-hosting = Hosting
recorded-entry-refund = Für eine Erstattung zurückgelegt
recorded-entry-refund-withdrawn = Erstattung zurückgezogen
recorded-entry-held = Für einen Kauf reserviert
recorded-entry-credit = Gutschrift
recorded-entry-surplus = Zu viel bezahlt
recorded-entry-underpaid = Zu wenig bezahlt
recorded-entry-claim = Erstattungscode eingelöst
recorded-entry-gone = Aus der Blockchain verschwunden
recorded-entry-back = Wieder in der Blockchain
recorded-entry-moved = In der Blockchain verschoben
recorded-entry-shares = Restbetrag aus früheren Anteilen
recorded-entry-lightning-settled = Lightning abgerechnet
recorded-entry-debt-settled = Schuld beglichen
recorded-entry-taken-along = Mitgenommen zu { $id }
recorded-entry-back-home = Zurück zum Heimatverbund { $id }
recorded-entry-statements = Für Abrechnungen bezahlt

## Recorded: equipment; each follows a person's name

recorded-asset-listed = hat es eingetragen
recorded-asset-changed = hat es geändert
recorded-asset-retired = hat es ausgemustert
recorded-asset-lent = hat es an { $id } verliehen
recorded-asset-lent-until = hat es bis zum { $day } an { $id } verliehen
recorded-asset-taken-back = hat es von { $id } zurückgenommen
recorded-asset-sent = hat es an { $id } geschickt
recorded-asset-taken-in = hat es bei { $id } angenommen
recorded-asset-reserved = hat es vom { $first_day } bis zum { $last_day } reserviert
recorded-asset-cancelled = hat die Reservierung von { $id } ab dem { $day } storniert

## Recorded: reminders by email

recorded-mail-bring-back = „{ $name }“ war dir bis zum { $day } geliehen. Bitte bring es zurück.
recorded-mail-task-due = „{ $title }“ auf der Liste „{ $list }“ ist am { $day } fällig.

## Recorded: contracts

recorded-contract-about = Vertrag { $id }: { $why }
recorded-contract-asks = { $id } bittet dich, Version { $version } zu unterschreiben.
recorded-contract-all-signed = Alle haben Version { $version } unterschrieben. Sie gilt ab dem { $day }.
recorded-contract-turned-down = { $id } hat Version { $version } abgelehnt.
recorded-contract-turned-down-for = { $id } hat Version { $version } abgelehnt. { $reason }
recorded-contract-notice = { $id } hat gekündigt. Der Vertrag endet am { $day }.
recorded-contract-other-version = { $id } hat eine andere Version vorgeschlagen.
recorded-contract-other-shares = Die Betreiber haben andere Anteile beschlossen.
recorded-contract-club-ended = Der Verein hat die Mitgliedschaft beendet.
recorded-contract-not-in-time = Nicht alle haben rechtzeitig unterschrieben.
recorded-contract-ended = Der Vertrag ist beendet.
recorded-contract-hosting-open = Vertrag { $id }: Für das Hosting sind { $sats } Sats offen. Lade dein Bitcoin-Guthaben auf.
recorded-contract-price-too-high = Der Preis ist höher, als es Bitcoin gibt.
recorded-contract-member-left = Die Person hat den Verbund verlassen.
recorded-contract-no-club = Am Standort { $id } gibt es keinen Verein.
recorded-contract-other-club = Zuerst muss die Mitgliedschaft im anderen Verein beendet und alles beglichen sein.
recorded-contract-club-full = Ein Verein führt höchstens { $count } Personen.
recorded-contract-no-plan = Die Beitragsart { $plan } gibt es nicht. Es gibt: { $plans }.
recorded-contract-no-biller = Der Verein hat keinen Abrechnungsdienst.
recorded-contract-too-many-sites = Ein Mitglied kann an höchstens { $count } Standorten Rollen haben.

## Recorded: webhooks, and other requests that a node sends

recorded-webhook-paused = Der Webhook { $id } von { $site_id } ist angehalten: { $why }. Seine Ereignisse warten.
recorded-webhook-answers = der Empfänger antwortet mit { $code }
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

## Recorded: scripts

recorded-script-failed = `{ $id }` ist fehlgeschlagen: { $why }.
recorded-script-answered = `beside` hat { $answer } geantwortet.
recorded-script-answered-why = `beside` hat { $answer } geantwortet; { $why }.
recorded-script-out-of-bounds = die Antwort liegt nicht zwischen { $least } und { $most } % des Listenpreises
recorded-script-url = die URL gehört nicht zu den beschlossenen
recorded-script-fuel = die Rechenzeit ist aufgebraucht
recorded-script-too-deep = die Aufrufe waren zu tief verschachtelt
recorded-script-memory = es hat außerhalb seines Speichers zugegriffen
recorded-script-division = eine Division war nicht möglich
recorded-script-host = es hat den Host falsch aufgerufen
recorded-script-trapped = es ist abgestürzt
recorded-script-too-few = Zu wenige Knoten haben es ausgeführt.
recorded-script-results-differ = Die Ergebnisse der Knoten unterscheiden sich in: { $parts }.

## Recorded: add-ons and their releases

recorded-addon-does-not-run = Das Add-on { $id } von { $site_id } läuft nicht. { $why }
recorded-addon-rolled-back = Version { $version } von { $id } wurde zurückgenommen. { $why }
recorded-addon-at-site = Bei { $site_id }: { $why }
recorded-addon-not-healthy = Bei { $site_id } lief es nicht binnen { $seconds } s fehlerfrei.
recorded-addon-not-healthy-why = Bei { $site_id } lief es nicht binnen { $seconds } s fehlerfrei. { $why }
recorded-addon-taken-back = Der Herausgeber hat die Version zurückgezogen.
recorded-addon-no-site-left = Kein Standort, der die Version hatte, ist mehr übrig.
recorded-addon-node-left = Dieser Knoten hat den Verbund verlassen: Nenne einen anderen.
recorded-addon-site-not-allowed = Beim Knoten { $id } steht { $site_id } nicht in `addons.sites`.
recorded-addon-unknown-kind = Dieser Knoten kennt diese Art von Add-on nicht.
recorded-addon-no-kernel = Kernel oder initrd sind noch nicht auf dem Knoten.
recorded-addon-starting = Es wird gestartet.
recorded-addon-runs = Es läuft.
recorded-addon-runs-unchecked = Es läuft, hat aber die Funktionsprüfung noch nicht bestanden.
recorded-addon-not-pinned = Das Image ist nicht festgelegt: Gib es als REPOSITORY@sha256:HEX an.
recorded-addon-image-not-allowed = Dieser Knoten erlaubt das Image nicht: Trage `{ $image }` in die Einstellung `images` ein.
recorded-addon-no-network = Dieser Knoten lässt kein Add-on ins Netz: Schalte die Einstellung `network` ein.
recorded-addon-check-needs-port = Die Funktionsprüfung braucht einen Port und einen Pfad, der mit einem Schrägstrich beginnt.
recorded-addon-environment = Die Umgebung muss aus NAME=VALUE bestehen.
recorded-addon-needs-at-least = Es braucht mindestens { $mib } MiB Speicher und 1 Prozent eines Kerns.
recorded-addon-memory-left = Es verlangt { $asked } MiB, frei sind { $left }: Erhöhe die Einstellung `memory_mib_max`.
recorded-addon-cpu-left = Es verlangt { $asked } Prozent eines Kerns, frei sind { $left }: Erhöhe `cpu_percent_max`.
recorded-addon-too-many = Auf einem Knoten laufen höchstens { $count } Add-ons: Entferne ein anderes.
recorded-addon-no-engine-set = Es ist keine Container-Engine eingestellt: Trage den Socket von Docker in die Einstellung `engine` ein.
recorded-addon-engine-says = Die Engine meldet: { $error }
recorded-addon-engine-not-yet = Die Engine hat noch nicht geantwortet: Frag noch einmal.
recorded-addon-no-engine = Keine Engine antwortet: Starte Docker und gib dem Benutzer des Knotens Zugriff auf { $socket }.
recorded-addon-no-cgroups = Die Engine kann Container nicht begrenzen: Schalte im Kernel die cgroups für memory, cpu und pids ein.
recorded-addon-pulling = Das Image wird geladen.
recorded-addon-not-pulled = Das Image fehlt und lässt sich nicht laden: { $why }
recorded-addon-pull-not-pinned = Es ist nicht festgelegt.
recorded-addon-pull-slow = Es dauert zu lange.
recorded-addon-pull-not-kept = Die Engine hat es nicht behalten.
recorded-addon-removed = Jemand anderes hat den Container oder sein Netzwerk entfernt.
recorded-addon-ended-with = Es endete mit Code { $code }: Sieh ins Protokoll.
recorded-addon-out-of-memory = Der Speicher hat nicht gereicht: Gib ihm mehr.
recorded-addon-check-silent = Die Funktionsprüfung bekommt keine Antwort: Sieh ins Protokoll.
recorded-addon-check-gives = Die Funktionsprüfung ergibt { $status }: Sieh ins Protokoll.
recorded-addon-hypervisor-unreachable = Der Hypervisor lässt sich nicht starten oder erreichen: { $error }.
recorded-addon-firecracker-refuses = Firecracker lehnt es ab: { $error }
recorded-addon-hypervisor-ended = Der Hypervisor endete mit { $status }: Sieh ins Protokoll.
recorded-addon-kernel-panic = Der Kernel ist abgestürzt: Sieh ins Protokoll.
recorded-addon-time-limit = Es wurde nach seinem Zeitlimit von { $seconds } s gestoppt.
recorded-addon-powered-off = Es hat sich selbst ausgeschaltet.
recorded-addon-hypervisor-sought = Ein Hypervisor wird gerade gesucht: Frag noch einmal.
recorded-addon-needs-kvm = Firecracker braucht KVM: Gib dem Benutzer des Knotens Zugriff auf /dev/kvm oder installiere QEMU (qemu-system-x86).
recorded-addon-no-hypervisor = Es wurde kein Hypervisor gefunden: Installiere QEMU (qemu-system-x86) oder Firecracker, oder trage einen in die Einstellung `qemu` oder `firecracker` ein.
recorded-addon-no-setpriv = Ohne setpriv könnte eine Micro-VM nach dem Ende des Knotens weiterlaufen: Installiere util-linux.

## Recorded: alerts about machines

recorded-alert-silent = { $id } meldet sich nicht
recorded-alert-not-ready = { $id } ist nicht bereit
recorded-alert-not-ready-why = { $id } ist nicht bereit: { $why }
recorded-alert-quarantined = { $id } ist in Quarantäne: Der Automat hat zwei verschiedene Bestätigungen signiert
recorded-alert-reports = { $id } meldet { $sensor_id }
recorded-alert-uncertain = Verkauf { $id } an { $machine_id } ist unklar
recorded-alert-uncertain-why = Verkauf { $id } an { $machine_id } ist unklar: { $why }

## Recorded: alerts about the node

recorded-alert-rules-older = Der Verbund arbeitet mit Protokollversion { $rules }, dieses Programm kennt { $newest }. Sobald die anderen Knoten es auch haben, stimme mit `dctrl nodes upgrade` zu
recorded-alert-rules-newer = Der Verbund arbeitet mit Protokollversion { $rules }, dieses Programm kennt nur { $newest }. Der Knoten macht nicht mit und zeigt einen alten Stand, bis ein neueres Programm installiert ist
recorded-alert-crashed = Dieser Knoten ist abgestürzt. Melde, was in { $path } steht, und lösche dann die Datei.
recorded-alert-disk-full = Die Festplatte ist fast voll: { $mib } MiB sind frei, und bis wieder Platz ist, wird nichts Neues angenommen
recorded-alert-disk-damaged = Die Festplatte ist beschädigt: { $error }; stoppe den Knoten und prüfe sie mit `dctrl db check`
recorded-alert-side-chain = Die Kette { $id } läuft hier nicht: { $why }
recorded-alert-side-no-port = ein Knoten hat keinen Port dafür
recorded-alert-side-no-listen = gossip.listen lässt keinen Port dafür frei
recorded-alert-stuck = { $name } hat seit Block { $height } kein Ereignis verarbeitet, seit { $minutes } Minuten
recorded-alert-bus = Der Bus lässt sich nicht verfolgen: { $error }
recorded-alert-no-state = Der Knoten nennt seinen Stand nicht: { $why }
recorded-alert-not-followed = { $id } wird nicht verfolgt: { $why }.
recorded-alert-keeps-blocks = dort gibt es nur Blöcke ab { $height }
recorded-alert-no-ticks = Kein Knoten nimmt Zeitsignale an
recorded-alert-vault-sealed = Der Tresor dieses Knotens ist versiegelt. Passwörter funktionieren hier erst, wenn der Betreiber `dctrl-node vault unseal` ausgeführt hat.
recorded-alert-vault-missing = Dieser Knoten hat noch keinen Tresor. Passwörter funktionieren hier erst, wenn der Betreiber `dctrl-node vault init` ausgeführt hat.
recorded-alert-data-keys = Die Schlüssel zu den persönlichen Daten sind nicht aktuell: { $why }
recorded-alert-database = Die Datenbank nimmt keine Ereignisse und Protokollzeilen an; sie warten. `dctrl logs database` nennt den Grund.
recorded-alert-log-no-seat = Dieser Knoten hat keinen Sitz: Sein Protokoll endet bei { $height }
recorded-alert-not-logged = Ereignisse werden nicht protokolliert: { $error }
recorded-alert-frames-missing = Nach { $height } fehlen Frames; sie werden neu angefragt
recorded-alert-biller = Der Abrechnungsdienst hat nicht geantwortet; deswegen wird niemand gesperrt: { $why }
recorded-alert-biller-json = Die Antwort ist kein JSON mit dem `status` paid, refused oder pending

## Recorded: alerts about email

recorded-alert-mail = Eine E-Mail ging nicht hinaus: { $why }
recorded-alert-member-mail = Eine E-Mail an ein Mitglied ging nicht hinaus: { $why }.
recorded-alert-mail-no-address = die Adresse ist ungültig
recorded-alert-mail-too-many = es warten zu viele
recorded-alert-mail-closed-address = dieser Knoten kann die Adresse nicht entschlüsseln
recorded-alert-mail-refuses = der Server lehnt sie ab ({ $code })
recorded-alert-mail-refuses-now = der Server lehnt sie vorerst ab ({ $code })
recorded-alert-mail-refuses-address = der Server lehnt die Adresse ab ({ $code })
recorded-alert-mail-refuses-user = der Server lehnt `mail.user` oder `mail/password` aus dem Tresor ab ({ $code })
recorded-alert-mail-refuses-passwords = der Server lehnt alle Passwörter ab, du brauchst also einen anderen Mailserver ({ $code })
recorded-alert-mail-refuses-quota = der Server lehnt weitere E-Mails ab, bis das Kontingent des Absenders zurückgesetzt ist ({ $code })
recorded-alert-mail-refuses-sender = der Server lehnt diesen Absender ab ({ $code })

## Recorded: alerts about exchange rates

recorded-rate-none = Es gibt keinen Kurs für { $id }
recorded-rate-not-taken = Kein Knoten nimmt Kurse an
recorded-rate-excluded = { $source } zählt für { $id } nicht mit: { $why }
recorded-rate-jumped = Sprung von { $before } auf { $now } Hundertstel
recorded-rate-apart = { $now } weicht vom Median { $median } ab
recorded-rate-old = der Kurs ist nach eigener Angabe { $ms } ms alt
recorded-rate-ahead = der Kurs liegt nach eigener Angabe { $ms } ms in der Zukunft
recorded-rate-last-answer = die letzte brauchbare Antwort ist { $ms } ms alt
recorded-rate-unreachable = nicht erreichbar: { $error }
recorded-rate-limited = zu viele Anfragen, neuer Versuch nach { $seconds } s
recorded-rate-says = die Quelle meldet „{ $words }“
recorded-rate-too-long = die Antwort ist länger als { $bytes } Bytes
recorded-rate-no-json = die Antwort ist kein JSON: { $error }
recorded-rate-no-number = bei { $id } steht keine Zahl
recorded-rate-other-value = in der Antwort steht bei { $id } { $found } statt { $expected }
recorded-rate-no-time = bei { $id } steht keine Zeit
recorded-rate-bad-time = die Zeit des Kurses: { $error }

## Recorded: bitcoin backends, and alerts about them

recorded-backend-not-asked = { $id } ({ $backend }): noch nicht abgefragt
recorded-backend-at-block = { $id } ({ $backend }): bei Block { $height }
recorded-backend-followed = { $id } ({ $backend }): bei Block { $height }, maßgeblich
recorded-backend-unreachable = das Backend ist nicht erreichbar: { $why }
recorded-backend-none = es gibt kein Backend
recorded-backend-warming-up = das Backend startet noch: { $error }
recorded-backend-credentials = das Backend lehnt die Zugangsdaten ab: { $error }
recorded-backend-lags = das Backend hinkt hinterher: Es hat { $blocks } von { $headers } Blöcken
recorded-backend-other-chain = Block 0 des Backends ist { $found }, der des Verbunds ist { $expected }
recorded-backend-does-not-have = dem Backend fehlt: { $what }
recorded-backend-does-not-keep = das Backend speichert nicht: { $what }
recorded-backend-malformed = die Antwort des Backends auf { $what } ist fehlerhaft: { $error }
recorded-backend-unproven = das Backend liefert keinen Beweis für { $what }: { $error }
recorded-backend-refused = das Backend hat { $what } mit { $code } abgelehnt: { $error }
recorded-backend-not-compared = die Backends wurden noch nicht verglichen
recorded-backend-other-block = { $first } hat auf Höhe { $height } den Block { $one_id }, { $second } hat { $other_id }
recorded-backend-payments-differ = zwei Backends zeigen { $count } der Zahlungen unterschiedlich: { $payments }
recorded-backend-payouts-held = Auszahlungen werden zurückgehalten: { $why }
recorded-backend-payouts-unwatched = Auszahlungen werden nicht beobachtet: { $why }
recorded-backend-no-fee-rate = Es ist kein Gebührensatz bekannt: { $why }
recorded-backend-abstaining = Der Knoten enthält sich bei Abstimmungen: { $why }
recorded-backend-no-observations = Kein Knoten nimmt Beobachtungen an
recorded-backend-conflict = Auszahlung { $payout_id }: { $id } widerspricht der Blockchain: { $error }
recorded-backend-cannot-watch = Dieser Knoten kann das Wallet nicht beobachten: { $why }. Korrigiere seine Einstellungen auf der Seite „Dieser Server“ oder in der Datei.

## Recorded: alerts about Lightning, most of which follow "Lightning: "

recorded-lightning-restarted = Lightning wurde beendet und wird neu gestartet: { $why }
recorded-lightning-away = Der Lightning-Knoten antwortet nicht: { $error }
recorded-lightning-chain-only = Beim letzten Kauf konnte nur über die Blockchain bezahlt werden. { $why }
recorded-lightning-closing = Ein Kanal ist geschlossen, und { $amount } warten auf Blöcke. Sie kommen von selbst ins Wallet zurück.
recorded-lightning-undecided = Dieser Knoten nimmt keine Zahlungen an, bis die Betreiber es erlauben. Schlag das auf der Lightning-Seite vor oder mit `dctrl decisions propose-lightning`.
recorded-lightning-owes = { $id } schuldet { $owed }, und ab { $most } gibt es keine Rechnungen mehr. Zahle es auf der Lightning-Seite oder mit `dctrl lightning settle`.
recorded-lightning-behind = Der Knoten hinkt der Blockchain hinterher und erstellt keine Rechnungen. Prüfe, ob das Bitcoin-Backend läuft und aktuell ist.
recorded-lightning-dry = Die Kanäle sind fast erschöpft: Nur noch { $amount } können eingehen. Zahle eine Rechnung daraus oder kauf mehr Kapazität, auf der Lightning-Seite oder mit `dctrl lightning`.
recorded-lightning-no-peer = Keine Gegenstelle eines Kanals ist verbunden, daher gibt es keine Rechnungen. Prüfe die Internetverbindung dieses Servers und frag dann die Gegenstelle.
recorded-lightning-no-estimates = Das Bitcoin-Backend hat noch keine Gebührenschätzungen. Nach dem ersten Start oder nach 60 Stunden offline muss bitcoind erst einige Blöcke beobachten. Mit `blocksonly` hat es nie welche.
recorded-lightning-no-offer = Der Anbieter hat kein Angebot gemacht. Prüfe seine Adresse und welche Größen und Laufzeiten er verkauft. { $error }
recorded-lightning-none-open = Kein Kanal ist offen, daher gibt es keine Rechnungen. Kauf einen bei einem Anbieter, auf der Lightning-Seite oder mit `dctrl lightning buy`.
recorded-lightning-waits = Lightning kann noch nicht starten und versucht es weiter: { $why }
recorded-lightning-opening = Ein Kanal wird geöffnet. Nach einigen Blöcken kann man darüber zahlen.
recorded-lightning-needs-funds = Das Wallet des Knotens hat { $has } und braucht dafür { $needs }. Zahl etwas ein und warte auf einen Block.
recorded-lightning-last-order = Die letzte Bestellung ist bezahlt, und ihr Kanal ist noch nicht offen. Warte erst darauf.
recorded-lightning-order-over = Diese Bestellung ist schon bezahlt oder abgelaufen.
recorded-lightning-order-unsure = Der Anbieter bestätigt nicht, dass diese Bestellung noch unbezahlt ist, daher wurde nichts gesendet. Schau in einer Minute noch einmal nach.

## Recorded: notes in the place of personal texts

recorded-note-erased = [gelöscht]
recorded-note-encrypted = [verschlüsselt]
recorded-note-elsewhere = [verschlüsselt: lesbar bei { $any_of }]
recorded-note-details-elsewhere = Dieser Knoten kann die persönlichen Daten nicht entschlüsseln. Frag bei { $any_of } nach.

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

## Recorded: faults in personal details

recorded-details-too-long =
    { $id ->
        [number] Die Mitgliedsnummer
        [name] Der Name
        [mail] Die E-Mail-Adresse
        [phone] Die Telefonnummer
        [address] Die Adresse
        [born_on] Das Geburtsdatum
        [iban] Die IBAN
        [notes] Die Notiz
       *[other] Die Angabe
    } darf höchstens { $most } Bytes lang sein.
recorded-details-no-mail = „{ $typed }“ ist keine E-Mail-Adresse wie bob@example.org.
recorded-details-no-day = „{ $typed }“ ist kein Datum wie 1990-02-28.
recorded-details-iban = Die IBAN „{ $typed }“ enthält einen Tippfehler.
recorded-details-mandate-iban = Für ein Mandat braucht es eine IBAN.
recorded-details-mandate-id = Eine Mandatsreferenz hat bis zu 35 Zeichen: Buchstaben ohne Umlaute und Akzente, Ziffern und einfache Satzzeichen.
recorded-template-no-placeholder = { $written_id } ist kein Platzhalter. Schreib { $id }.

## Recorded: faults in a wallet's descriptor

recorded-descriptor-no-checksum = Der Deskriptor hat keine Prüfsumme.
recorded-descriptor-invalid = Der Deskriptor ist ungültig: { $error }.
recorded-descriptor-kind = Der Deskriptor ist nicht wsh(sortedmulti(…)).
recorded-descriptor-too-many = Es sind mehr als { $count } Mitzeichner.
recorded-descriptor-several = Die Deskriptoren gehören zu mehr als einem Wallet.
recorded-descriptor-key-network = Schlüssel { $id } gehört zu einem anderen Netzwerk.
recorded-descriptor-key-origin = Bei Schlüssel { $id } fehlt die Herkunft [fingerprint/path].
recorded-descriptor-key-hardened = Schlüssel { $id } hat unter seinem öffentlichen Schlüssel einen gehärteten Schritt, den niemand ableiten kann.
recorded-descriptor-key-end = Schlüssel { $id } endet nicht auf /*.
recorded-descriptor-key-kind = Schlüssel { $id } ist kein einzelner erweiterter öffentlicher Schlüssel.
recorded-descriptor-key-twice = Schlüssel { $id } kommt doppelt vor.

## Recorded: how a PSBT deviates from what was ordered

recorded-psbt-too-long = Eine PSBT hat höchstens { $most } Bytes, nicht { $bytes }.
recorded-psbt-malformed = Das ist keine PSBT: { $why }.
recorded-psbt-after-its-end = nach ihrem Ende folgen noch { $bytes } Bytes
recorded-psbt-magic = die Kennung am Anfang ist falsch
recorded-psbt-beginning = sie beginnt nicht wie eine PSBT
recorded-psbt-ends-early = sie endet zu früh
recorded-psbt-unreadable = sie ist nicht lesbar
recorded-psbt-version = Das ist eine PSBT der Version { $version }; reiche sie als Version 0 ein.
recorded-psbt-signature-unreadable = Eine Signatur ist nicht lesbar: { $why }.
recorded-psbt-output = Output { $id } entspricht nicht dem Auftrag.
recorded-psbt-transaction = Das ist die Transaktion { $found }, nicht { $expected }.
recorded-psbt-final = Input { $id } ist schon abgeschlossen; reiche die Signaturen ein, nicht die fertige Transaktion.
recorded-psbt-sighash = Input { $id } ist mit einem anderen Sighash-Typ als ALL signiert.
recorded-psbt-head-field = Der Kopf hat ein Feld, das nicht zum Auftrag gehört: { $why }.
recorded-psbt-input-field = Input { $id } hat ein Feld, das nicht zum Auftrag gehört: { $field }.
recorded-psbt-output-field = Output { $id } hat ein Feld, das nicht zum Auftrag gehört: { $field }.
recorded-psbt-strangers-key = ein fremder erweiterter Schlüssel
recorded-psbt-other-key = Input { $id } ist mit { $key } signiert, und das ist kein Schlüssel des Wallets.
recorded-psbt-invalid-signature = Die Signatur von { $fingerprint } für Input { $id } ist ungültig.
recorded-psbt-some-inputs = { $id } hat nur einen Teil der Inputs signiert.
recorded-psbt-no-signature = Sie enthält keine Signatur.

## Recorded: the notes of reports, and the titles of search results

recorded-report-as-of = Stand: { $day }.
recorded-report-books = Was ein Standort hat, ist positiv; was er schuldet oder eingenommen hat, ist negativ.
recorded-report-cash = Münzen und Scheine in Automaten. Sie gehören dem Standort und stehen nicht im Bericht über seine Einnahmen.
recorded-report-members = Mitglieder am Ende jedes Monats.
recorded-report-stock = In Stück; der Restbestand gilt für den { $day }.
recorded-report-income = In Sats, wo keine Währung genannt ist. Beiträge zählen zum Kurs ihrer Rechnung; Erlassenes ist vom Berechneten abgezogen.
recorded-report-accounts = In Sats: Was der Verbund hat, ist positiv; was er schuldet oder eingenommen hat, ist negativ.
recorded-report-balances = In Sats, am { $day }.
recorded-report-aging = Offene Beiträge in Sats, nach ihrem Rückstand am { $day }.
recorded-report-groups = Beiträge in Sats, nach den Beitragsarten und Gruppen der Mitglieder am { $day }.
recorded-report-settlement = In Sats, am { $day }. Wer einen negativen Anspruch hat, schuldet dem Verbund etwas.
recorded-report-chores = In Sats. Gezählt werden nur Dienste mit Belohnung.
recorded-search-payout = Auszahlung von { $sats } Sats
recorded-search-sale = Verkauf von { $id } an { $machine_id }

## Incidents

recorded-invoice-imported = Sie stammt aus einem anderen Verbund.

## Documents

documents-tax-number = Steuernummer/USt-IdNr.: { $number }
documents-write-tax-rate-in = Gib den Steuersatz in Prozent an, etwa 19 oder 7,7.
documents-receipt-for-invoice = Quittung zur Rechnung { $number }
documents-invoice = Rechnung { $number }
documents-invoice-number = Rechnungsnummer
documents-invoice-date = Rechnungsdatum
documents-member-number = Mitgliedsnummer
documents-membership-dues = Mitgliedsbeitrag ({ $plan }), { $period }
documents-membership-dues-2 = Mitgliedsbeitrag, { $period }
documents-tax = Umsatzsteuer, { $rate } %
documents-description = Bezeichnung
documents-we-received-on-thank = Wir haben am { $day } { $amount } erhalten. Vielen Dank.
documents-this-invoice-was-paid = Diese Rechnung wurde am { $day } bezahlt.
documents-what-was-open-of = Der offene Betrag dieser Rechnung wurde am { $day } erlassen. Es ist nichts zu zahlen.
documents-please-pay-by = Bitte zahle { $amount } bis zum { $day }.
documents-by-bank-transfer = Per Überweisung
documents-scan-code-with-your = Scanne den Code mit deiner Banking-App.
documents-in-bitcoin = Mit Bitcoin
documents-there-is-no-such = Unter den letzten 120 Rechnungen des Mitglieds ist diese nicht.
documents-this-invoice-is-not = Diese Rechnung ist nicht bezahlt, deshalb gibt es keine Quittung.
documents-you-need-not-do = Du musst nichts tun. Wir ziehen den Betrag per Lastschrift von deinem Konto mit den Endziffern { $ending } ein und kündigen dir den Tag vorher an.
documents-on-we-will-collect = Am { $day } ziehen wir { $amount } für { $period } per SEPA-Lastschrift von deinem Konto mit den Endziffern { $ending } ein. Bitte sorge für ausreichende Deckung und überweise den Betrag nicht selbst.
documents-mandate-reference = Mandatsreferenz: { $id }
documents-creditor-id = Gläubiger-Identifikationsnummer: { $id }
documents-direct-debits-need-dues = Für Lastschriften braucht der Verein Beiträge in Euro, seine IBAN und seine Gläubiger-Identifikationsnummer.
documents-this-direct-debit-was = Diese Lastschrift wurde abgesagt.
documents-has-no-mandate-any = { $name } hat kein Mandat mehr. Sag diese Lastschrift ab und kündige eine neue an.
documents-invoice-of-was-paid = Die Rechnung von { $name } hat sich seitdem geändert. Wenn die Bank diese Datei noch nicht hat, sag diese Lastschrift ab und kündige eine neue an.
documents-sepa-direct-debit-mandate = SEPA-Lastschriftmandat
documents-creditor-id-2 = Gläubiger-Identifikationsnummer
documents-mandate-reference-2 = Mandatsreferenz
documents-i-authorise-to-collect = Ich ermächtige { $club }, Zahlungen von meinem Konto mittels Lastschrift einzuziehen. Zugleich weise ich mein Kreditinstitut an, die von { $club } auf mein Konto gezogenen Lastschriften einzulösen. Das Mandat gilt für wiederkehrende Zahlungen.
documents-i-can-ask-my = Hinweis: Ich kann innerhalb von acht Wochen, beginnend mit dem Belastungsdatum, die Erstattung des belasteten Betrages verlangen. Es gelten dabei die mit meinem Kreditinstitut vereinbarten Bedingungen.
documents-i-will-be-told =
    { $count ->
        [one] Jede Lastschrift wird mir mindestens einen Tag vorher angekündigt (Vorabankündigung).
       *[other] Jede Lastschrift wird mir mindestens { $count } Tage vorher angekündigt (Vorabankündigung).
    }
documents-account-holder = Kontoinhaber
documents-place-and-date = Ort und Datum
documents-signature = Unterschrift
documents-payment = Zahlung
documents-paid-in-bitcoin = Mit Bitcoin bezahlt
documents-correction = Korrektur
documents-sale = Verkauf
documents-refund = Erstattung
documents-there-is-nothing-to = Es gibt nichts zu berichten.
documents-at-end-of-each = Jeweils am Monatsende.
documents-payment-by-bank-counts = Eine Zahlung über die Bank zählt an ihrem Buchungstag.
documents-balances-held-for-members = Guthaben der Mitglieder
documents-accounts = Konten
documents-what-club-has-is = Das Vermögen des Vereins ist positiv, Verbindlichkeiten und Einnahmen sind negativ.
documents-stock = Warenbestand
documents-annual-report = Jahresbericht { $year }
documents-as-of = { $club }, Stand: { $day }
documents-follows-by-email = wird mitgeteilt
documents-payment-back = Zahlung zurückgebucht
documents-billed-in-bitcoin = Eine Rechnung, die mit Bitcoin bezahlt werden kann, erscheint in diesen Konten erst, wenn sie an den Verein bezahlt ist. Daher können hier weniger offene Beiträge stehen als in der Liste oben.

## Debits

debits-there-is-no-such = Dieses Dokument gibt es nicht.
debits-to-collect-dues-by = Um Beiträge per Lastschrift einzuziehen, braucht dein Verein:
debits-dues-in-euros-and = Beiträge in Euro und seine IBAN unter „Einstellungen“.
debits-its-creditor-id-under = Seine Gläubiger-Identifikationsnummer unter „Rechnungsangaben“.
debits-signed-mandate-of-each = Von jedem Mitglied ein unterschriebenes Mandat, dessen Datum du bei seinen Angaben einträgst.
debits-last-debit-came-back = Die letzte Lastschrift kam zurück.
debits-they-get-no-email = Das Mitglied bekommt keine E-Mail. Schick ihm die Vorabankündigung selbst.
debits-collect-on = Einziehen am
debits-each-member-gets-email = Jedes Mitglied bekommt per E-Mail eine Vorabankündigung mit Betrag und Tag. Danach lädst du eine Datei herunter und reichst sie bei deiner Bank ein.
debits-no-member-with-mandate = Kein Mitglied mit Mandat hat eine Rechnung, die sich einziehen lässt. Ein Mandat trägst du auf der Seite des Mitglieds bei seinen Angaben ein.
debits-announce-direct-debit = Lastschrift ankündigen
debits-invoices-to-collect = Einzuziehende Rechnungen
debits-cancelled = Abgesagt
debits-booked = Abgeschlossen
debits-payments-not-booked-yet =
    { $count ->
        [one] 1 Zahlung noch nicht gebucht
       *[other] { $count } Zahlungen noch nicht gebucht
    }
debits-do-this-only-if = Tu das nur, wenn deine Bank sie nicht ausgeführt hat. Die offenen Rechnungen lassen sich danach erneut einziehen.
debits-download-file = Datei herunterladen
debits-call-off = Absagen
debits-call-off-this-direct = Diese Lastschrift absagen?
debits-no = { $day } (Nr. { $number })
debits-money-counts-when-you = Das Geld zählt, sobald du den Kontoauszug buchst, auf dem es steht.
debits-announced = Angekündigt

## Papers

papers-invoice-pdf = Rechnung (PDF)
papers-receipt-pdf = Quittung (PDF)
papers-annual-report-pdf = Jahresbericht (PDF)
papers-books-for-tax-adviser = Buchungen für die Steuerberatung (CSV)
papers-books-for-tax-adviser-csv = Buchungen für die Steuerberatung (CSV mit Semikolon)
papers-books-for-hledger-plain = Buchungen für hledger (Text)
papers-year = Jahr
papers-document = Dokument
papers-annual-report-and-books = Jahresbericht und Buchungen
papers-tax-included-in-in = In „{ $plan }“ enthaltene Umsatzsteuer, in Prozent
papers-invoice-details = Rechnungsangaben
recorded-halted = Die Server können gerade keine Käufe annehmen. Diese Ware wird nicht ausgegeben.
recorded-halted-by-clock = Der letzte Block des Servers liegt in der Zukunft, weil seine Uhr falsch geht oder falsch ging.
recorded-incident-future-block = Der letzte Block liegt { $minutes } Minuten in der Zukunft, deshalb kann bis { $time } nichts entschieden werden.
recorded-incident-wait-or-rewind = Geht die Uhr dieses Servers falsch, stell sie richtig; ging sie vorher falsch, warte oder verwirf diese Blöcke.
recorded-incident-clock-behind = Die Uhr dieses Servers geht gegenüber dem Verbund { $minutes } Minuten nach.
recorded-incident-clock-ahead = Die Uhr dieses Servers geht gegenüber dem Verbund { $minutes } Minuten vor.
recorded-incident-clock-was-ahead = Die Uhr dieses Servers ging vor, deshalb übergehen ihn die anderen bis { $time }, wenn du nicht verwirfst, was in der Zukunft liegt.
recorded-incident-only-voter-down = { $node } ist ausgefallen und ist der einzige Knoten mit Stimmrecht: Es kann nichts entschieden werden.
recorded-incident-no-quorum = { $down } von { $all } Knoten sind ausgefallen ({ $nodes }): Es kann nichts entschieden werden.
recorded-incident-start-or-take-over = Starte, was ausgefallen ist, oder lass einen anderen Server übernehmen, wenn es endgültig verloren ist.
recorded-incident-node-down = Der Knoten { $node } ist ausgefallen oder von hier aus nicht erreichbar.
recorded-incident-one-more = Ein weiterer Ausfall würde alle Verkäufe und Änderungen stoppen.
recorded-incident-standby-down = Der Reserveserver { $node } ist ausgefallen oder von hier aus nicht erreichbar.
recorded-incident-few-voters = Alle { $count } Knoten mit Stimmrecht werden gebraucht, ein einziger Ausfall würde also alle Verkäufe und Änderungen stoppen.
recorded-incident-few-voters-advice = Füge Knoten hinzu, bis es vier sind, oder lass einen allein abstimmen und mach die anderen zu Reserveservern.
recorded-incident-no-data = Dieser Server lief schon einmal, aber sein Datenordner ist leer: Prüfe die Einstellung `data` und die Festplatte oder stelle eine Sicherung wieder her.
recorded-incident-other-disk = Dieser Server läuft aus einer Sicherung oder Kopie, deshalb liest er nur mit, und es kann nichts entschieden werden.
recorded-incident-other-disk-advice = Wenn seine alte Festplatte nie wieder in Betrieb geht, lass ihn übernehmen.
recorded-incident-recovered = Am { $time } hat { $node } allein weitergemacht, mit dem Stand vom { $kept }.
recorded-incident-recovered-advice = Was dazwischen eingegeben oder verkauft wurde, ist verloren: Gib es noch einmal ein.
recorded-incident-missing-blocks = Mindestens { $count } spätere Blöcke ließen sich nicht wiederherstellen.
recorded-incident-bitcoin = Das Bitcoin-Backend dieses Servers funktioniert nicht.
recorded-incident-unclaimed = { $sats } Sats wurden an Adressen aus der Zeit vor einer Wiederherstellung gezahlt und liegen auf dem Konto { $id }, bis du weißt, wem sie gehören.
recorded-incident-silent-machine = Der Automat oder die Tür { $id } antwortet nicht mehr: Prüfe Strom und Netzwerk.
recorded-incident-backup = Die Sicherung ist überfällig, weil der letzte Versuch fehlgeschlagen ist: { $why }
recorded-incident-certificate = Für { $domain } gibt es kein aktuelles Zertifikat: { $why }
recorded-incident-joining = Dieser Server wartet darauf, dass ein Betreiber ihn bei { $url } mit dem Code { $code } aufnimmt.
recorded-incident-join-failed = Dieser Server kann nicht um Aufnahme bitten: { $why }
recorded-incident-shut-out = Am { $time } hat ein anderer Server übernommen, deshalb nimmt dieser nicht mehr teil.
recorded-incident-lost-actions = Was nur dieser Server aufgezeichnet hat, steht in { $file }.

## Edit

edit-is-not-name-or = „{ $typed }“ ist weder der Name noch die Adresse eines Servers.
edit-write-currency-as-three = Gib die Währung mit drei Buchstaben an, etwa EUR oder USD.
edit-write-daily-limit-as = Schreib das Tageslimit als Zahl, etwa 500.
edit-certificate-needs-domain-such = Ein Zertifikat braucht eine Domain wie verein.example.org und die Einstellung https.listen.
edit-enter-your-own-email = Gib deine eigene E-Mail-Adresse ein, etwa ada@example.org.
edit-your-server-can-send = Dein Server kann E-Mails senden. Er schreibt an diese Adresse, wenn du dich um etwas kümmern musst.
edit-test-message = { $club }: Testnachricht
edit-mail-server-does-not = Der Mailserver { $host } lehnt diesen Benutzernamen mit diesem Passwort ab.
edit-test-message-could-not = Die Testnachricht konnte nicht über { $host } gesendet werden: { $why }
edit-bitcoin-backend-does-not = Das Bitcoin-Backend antwortet nicht: { $why }

## Operations

operations-server-starts-again-and = Der Server startet neu und macht dann weiter.
operations-your-server-has-approved = Dein Server hat zugestimmt.
operations-your-server-has-approved-it = Dein Server hat zugestimmt. Die Änderung gilt, sobald auch genug andere zugestimmt haben.
operations-this-server-sends-no = Dieser Server sendet keine E-Mails mehr.
operations-test-message-is-on = Eine Testnachricht an { $address } ist unterwegs.
operations-bitcoin-backend-answers = Das Bitcoin-Backend antwortet.
operations-other-servers-and-machines = Die anderen Server und die Automaten wurden nicht benachrichtigt: { $why }
operations-to-sign-in-at = Um dich unter einer neuen Adresse anzumelden, führe auf dem Server `dctrl-node sign-in` aus.
operations-backup-is-written-and = Die Sicherung ist geschrieben und geprüft.
operations-this-server-takes-part = Dieser Server nimmt an seinem Verbund teil und muss deshalb nicht neu beitreten.
operations-this-invitation-is-to = Diese Einladung gilt für einen anderen Verbund.
operations-tell-code-to-person = Nenne der Person, die dich eingeladen hat, den Code { $code }.
operations-that-server-is-not = Dieser Server bittet nicht mehr um Aufnahme.
operations-your-server-is-accepted = Dein Server ist aufgenommen. Jetzt müssen dich die Betreiber auf ihrer Seite „Verbund“ noch zum Betreiber machen.

## Plan

plan-this-club-has-another = Dieser Verein hat schon eine andere Beitragsart namens { $plan }. Lege unter „Einstellungen“ einen neuen Verein an und importiere dorthin.
plan-this-club-has-plans = Dieser Verein hat Beitragsarten in einer anderen Währung. Lege unter „Einstellungen“ einen neuen Verein an und importiere dorthin.
plan-somebody-here-has-same = Hier hat schon jemand denselben Verwendungszweck, deshalb bekommen diese Mitglieder einen neuen: { $names }.
plan-open-applications-are-not = Offene Anträge werden nicht importiert: { $names }.
plan-suspend-these-members-again = Setze diese Mitgliedschaften danach wieder aus: { $names }.
plan-bitcoin-paid-in-advance = Vorauszahlungen in Bitcoin, Flaschenpfand und Anteile an Verkäufen bleiben im alten Verbund. Rechne sie dort ab: { $names }.
plan-file-has-no-fob = Die Datei enthält keinen Transponder-Schlüssel. Gib deinen Lesegeräten denselben, den sie vorher hatten.
plan-this-server-is-not = Dieser Server gehört nicht zum Verbund und kann deshalb nicht übernehmen.
plan-where-several-servers-vote = Wenn mehrere Server Stimmrecht haben, kann nur einer von ihnen übernehmen.
plan-this-server-has-only = Dieser Server ist gerade erst gestartet und wartet noch auf die anderen. Versuch es in ein paar Sekunden noch einmal.
plan-federation-works-so-there = Der Verbund funktioniert oder tat es vor wenigen Sekunden noch, es gibt also nichts zu übernehmen.
plan-this-server-is-still = Dieser Server holt noch Blöcke von { $node }. Versuch es gleich noch einmal.
plan-goes-on-as-only = { $node } macht als einziger Server mit Stimmrecht weiter, mit dem Stand vom { $time }. Was danach geschah, ist verloren.
plan-shut-out-until-invited = Ausgeschlossen bis zu einer neuen Einladung: { $replaced }. Tu das nur, wenn du nicht auf sie warten kannst.
plan-remove-custodians = Entferne sie danach unter Einstellungen aus den Datenverwahrern deines Vereins, sonst lassen sich seine Beitragsarten und Einstellungen nicht ändern.
plan-personal-data-that-only = Persönliche Daten, die nur sie lesen können, bleiben unlesbar, bis einer von ihnen wiederhergestellt ist und neu beitritt.
plan-make-sure-that-none = Vergewissere dich, dass keiner dieser Reserveserver schon übernommen hat: { $unheard }.
plan-machines-obey-no-single = Automaten gehorchen keinem einzelnen von mehreren Servern mit Stimmrecht. Ersetze danach die Genesis-Datei jedes Automaten und Reserveservers durch { $file } und starte sie neu.
plan-nothing-of-this-server = Auf diesem Server liegt nichts in der Zukunft.
plan-do-this-only-if = Tu das nur, wenn die Uhrzeit dieses Servers jetzt stimmt: { $time }.
plan-server-asks-others-to = Der Server bittet die anderen, ihn neu beginnen zu lassen. Dabei geht nichts verloren.
plan-this-server-no-longer = Dieser Server hat seine ersten Blöcke nicht mehr und kann deshalb nicht auf einen früheren Stand zurückgehen. Stell eine Sicherung aus der Zeit wieder her, als die Uhr noch stimmte.
plan-whatever-was-entered-or = Was eingegeben oder verkauft wurde, während die Uhr falsch ging, wird verworfen und in { $file } aufgelistet.

## Setup

setup-enter-clubs-name-and = Gib den Namen des Vereins und deinen eigenen ein, jeweils mit höchstens { $max } Zeichen.
setup-holds-server-already-and = In { $folder } ist schon ein Server eingerichtet. Es wird nichts überschrieben.

## Servers

servers-with-standby-your-club = Mit einem Reserveserver kann dein Verein weitermachen, falls dieser Server verloren geht.
servers-standby-has-copy-of = Ein Reserveserver hat eine Kopie von allem und kann übernehmen. Sobald es vier Server sind, haben alle Stimmrecht, und ein beliebiger darf ausfallen.
servers-of-servers-that-vote = Von den { $all } Servern mit Stimmrecht müssen { $needed } funktionieren.
servers-only-can-read-your = Nur { $node } kann die persönlichen Daten deiner Mitglieder lesen. Damit sie nicht mit diesem Server verloren gehen, füge unter „Einstellungen“ einen zweiten Datenverwahrer hinzu.
servers-invite-server = Server einladen
servers-catching-up = Holt auf
servers-standby = Reserveserver
servers-votes = Hat Stimmrecht
servers-needs-bitcoin-backend-before = braucht für das Stimmrecht noch ein Bitcoin-Backend
servers-make-operator = { $name } zum Betreiber machen
servers-can-then-sign-in = { $name } kann sich dann bei { $node } anmelden und stimmt bei allen Beschlüssen des Verbunds mit ab.
servers-let-vote-alone = { $name } allein abstimmen lassen
servers-all-other-servers-become = Alle anderen Server werden zu Reserveservern. Es geht nichts verloren, und der Verein hängt dann von { $name } ab.
servers-remove = { $name } entfernen
servers-gets-no-more-data = { $name } bekommt keine Daten mehr, sobald genug Server zugestimmt haben. Sein Betreiber behält seine Rolle, bis ein Beschluss sie beendet.
servers-ask-for-code-that = Frag { $name } nach dem Code, den der neue Server zeigt, und nimm ihn nur auf, wenn es dieser ist:
servers-standby-gets-copy-of = Ein Reserveserver bekommt eine Kopie des gesamten Datenbestands. Solange nur ein Server Stimmrecht hat, kann ein Reserveserver auch dessen Platz übernehmen. Nimm nur jemanden auf, dem du das anvertraust.
servers-asks-to-add-server = { $name } möchte den Server { $node } hinzufügen
servers-proposed-add-standby = Vorschlag: den Reserveserver { $node } hinzufügen
servers-proposed-remove = Vorschlag: { $node } entfernen
servers-proposed-votes-alone = Vorschlag: { $node } stimmt allein ab
servers-proposed-moves-to = Vorschlag: { $node } zieht nach { $address } um
servers-proposed-server-gets-another = Vorschlag: Ein Server bekommt einen anderen Schlüssel
servers-send-this-link-to = Schick diesen Link der Person, die einen weiteren Server betreiben soll. Er gilt sieben Tage.
servers-they-install-dctrl-and = Sie installiert DCTRL und fügt den Link auf der Einrichtungsseite ein. Ihr Server erscheint dann auf der Seite „Verbund“, wo du ihn aufnimmst.
servers-their-server-has-to = Ihr Server muss deinen erreichen können, deiner ihren aber nicht.
servers-invitation-to-run-server = Eine Einladung, einen Server zu betreiben
servers-install-dctrl-on-your = Installiere DCTRL auf deinem eigenen Server und öffne den Link, den es ausgibt. Wähle dort „Ich habe eine Einladung in einen Verbund“ und füge die ganze Adresse dieser Seite ein.

## Fields

fields-address-of-this-server = Adresse dieses Servers
fields-its-domain-or-its = Seine Domain oder seine Adresse in deinem Netzwerk. Dort erreichen ihn Mitglieder und Automaten.
fields-this-is-public-domain = Das ist eine öffentliche Domain: ein Zertifikat von Let's Encrypt holen, dessen Bedingungen ich akzeptiere
fields-starttls-usually-on-port = STARTTLS, meist auf Port 587
fields-tls-usually-on-port = TLS, meist auf Port 465
fields-none-for-mail-server = Keine, für einen Mailserver auf diesem Computer
fields-your-email-address = Deine E-Mail-Adresse
fields-test-message-goes-there = Dorthin gehen die Testnachricht und Warnungen zu diesem Server.
fields-mail-server = Mailserver
fields-as-your-provider-names = So, wie dein Anbieter ihn nennt, etwa smtp.example.org. Einen unüblichen Port hängst du an, etwa :2525.
fields-encryption = Verschlüsselung
fields-user-name = Benutzername
fields-sender = Absender
fields-address-that-members-get = Von dieser Adresse bekommen die Mitglieder E-Mails. Lass das Feld leer, wenn es der Benutzername ist.
fields-daily-limit = E-Mails pro Tag
fields-daily-limit-hint = Das Limit deines Anbieters, falls er eines hat. Rundmails lassen dann Platz für Rechnungen, Codes und Alarme. Bei Gmail werden 500 angenommen.
fields-dkim-and-microsoft = Dieser Server signiert keine E-Mails: Richte DKIM und SPF für deine Domain beim Anbieter ein. Microsoft 365 schafft Passwörter für den Versand ab, nimm also einen anderen Anbieter oder ein Relay.

## Wizard

wizard-setting-it-up-takes = Zum Einrichten brauchst du einen Einmal-Link. Wenn du den Server installiert hast, gibt dieser Befehl ihn dort aus:
wizard-this-server-is-not = Dieser Server ist noch nicht eingerichtet
wizard-your-server-becomes-standby = Dein Server wird Reserveserver eines Verbunds, der dich eingeladen hat.
wizard-start-club-of-your = Stattdessen einen eigenen Verein anlegen
wizard-your-club-starts-alone = Dein Verein beginnt allein auf diesem Server. Andere können später dazukommen.
wizard-i-have-invitation-to = Ich habe eine Einladung in einen Verbund
wizard-name-of-your-club = Name deines Vereins
wizard-three-letters-such-as = Drei Buchstaben, etwa EUR oder USD.
wizard-time-zone = Zeitzone
wizard-your-name = Dein Name
wizard-email-you-can-add = E-Mail (geht auch später)
wizard-set-up = Einrichten
wizard-to-bring-back-server = Um einen verlorenen Server wiederherzustellen, führe dort stattdessen das aus:
wizard-set-up-this-server = Diesen Server einrichten
wizard-tell-this-code-to = Nenne diesen Code der Person, die dich eingeladen hat
wizard-they-see-same-code = Sie sieht denselben Code auf ihrer Seite „Verbund“ und nimmt deinen Server dort auf.
wizard-write-down-your-recovery = Schreib deinen Wiederherstellungsschlüssel auf
wizard-this-server-makes-encrypted = Dieser Server legt jeden Tag eine verschlüsselte Sicherung an. Nur dieser Schlüssel öffnet sie. Bewahre ihn deshalb außerhalb des Servers auf.
wizard-i-have-key-continue = Ich habe den Schlüssel: weiter
wizard-if-cannot-be-reached = Falls { $url } noch nicht erreichbar ist, mach unter der jetzigen Adresse weiter.
wizard-your-server-is-ready = Dein Server ist bereit

## Mailer

mailer-on-command-line = Auf der Kommandozeile:
mailer-server-has-sent-this = Diese Nachricht kommt vom Server { $node }. Du bekommst zu jeder Störung eine E-Mail.

## Moving

plan-import-settings-and-plans = Einstellungen und Beitragsarten importieren
plan-import-members = Mitglieder importieren
plan-import-their-families = Ihre Familien importieren
plan-import-fobs = Transponder importieren
moving-step-of = Schritt { $number } von { $all }
moving-that-step-is-done = Dieser Schritt ist erledigt.
moving-one-file-holds-your = Eine Datei enthält deine Beitragsarten und deine Mitglieder mit ihren offenen Rechnungen, Guthaben, Verwendungszwecken und Transpondern.
moving-it-is-not-encrypted = Sie ist nicht verschlüsselt und enthält persönliche Daten und den Schlüssel zu deinen Transpondern. Bewahre sie sicher auf und lösche sie nach dem Umzug.
moving-export-club = Verein exportieren
moving-import-such-file-into = Importiere eine solche Datei in { $club }. Vorher siehst du, was sie enthält. Kopple danach deine Türen und Automaten.
moving-exported-club = Exportierter Verein
moving-take-it-along = Mitnehmen
moving-bring-it-here = Hierher holen
moving-move-club = Mit dem Verein umziehen
moving-exported = Exportiert
moving-members-keep-their-references = Die Mitglieder behalten ihren Verwendungszweck für Überweisungen und ihre Transponder. Sie melden sich neu per E-Mail an und legen Limits und PINs ihrer Transponder neu fest. Bezahlte Rechnungen und frühere Käufe bleiben im alten Verbund.
moving-check-this-import = Import prüfen
moving-imported = { $club } ist importiert.

## File

file-this-is-not-whole = Das ist kein vollständiger Export eines Vereins. Eine Mitgliederliste aus einer Tabellenkalkulation gehört unter „Mitglieder“, „Importieren“.
hours-write-time-like = Schreib eine Uhrzeit wie 8:00 oder 22:30.
hours-write-days-like = Schreib Tage wie mon-fri, sat,sun oder daily.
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
outbox-all-sent = Alles ist verschickt.
lnurl-whole-sats = Der Betrag muss eine ganze Zahl von Sats sein.
lnurl-price-has-changed = Der Preis ist jetzt { $sats }. Scanne den Code noch einmal.
lnurl-no-such-slot = Dieser Automat hat kein solches Fach.
lnurl-no-such-address = Diese Lightning-Adresse gibt es nicht.
lnurl-machine-takes-none = Dieser Automat kann gerade kein Lightning annehmen. Es wurde nichts abgebucht.
lnurl-address-takes-none = Diese Adresse kann gerade keine Zahlungen annehmen. Versuch es später noch einmal.
lnurl-too-many = Es wurden zu viele Rechnungen angefordert. Versuch es in einer Stunde noch einmal.
stickers-title = Lightning-Codes
stickers-explained = Druck diese Seite und kleb jeden Code an sein Fach. Ein Code kauft, was gerade im Fach ist, zum aktuellen Preis, solange dieser Server unter { $address } erreichbar ist.
stickers-need-public-address = Wallets lehnen diese Codes ab, weil dieser Server keine öffentliche Adresse mit Zertifikat hat. Richte das vor dem Drucken auf der Seite „Dieser Server“ ein.
stickers-code-of = Der Lightning-Code von Fach { $slot }
stickers-scan = Zum Kaufen mit einem Lightning-Wallet scannen
inputs-show-all-members = Alle Mitglieder zur Auswahl anzeigen
undo-check = Prüfen, was ein Rückgängigmachen bewirkt
data-copy-in-parts = Du hast so viele Aktionen signiert, dass ihre Belege auf mehrere Teile verteilt sind. Jeder Teil hat eine eigene Datei.
data-copy-next-part = Nächster Teil
equipment-choose-machine = Diesen Automaten wählen
