workshop = Werkstatt
workshop-about = Werkzeuge, Einweisungen und Buchungen
workshop-tool = Werkzeug
workshop-tools = Werkzeuge
workshop-training = Einweisung
workshop-trainings = Einweisungen
workshop-use-of-tool = Werkzeugnutzung
workshop-minutes = { $minutes } Min.
workshop-hours = { $hours } Std.
workshop-hours-minutes = { $hours } Std. { $minutes } Min.
workshop-of-which-free = davon { $time } im Beitrag enthalten
workshop-counts-for-members = Sie gilt nur, solange du Mitglied bist.
workshop-no-such-tool = Dieses Werkzeug gibt es in deinen Vereinen nicht.
workshop-no-such-training = Diese Einweisung gibt es nicht.
workshop-look-again = Noch einmal nachsehen
equipment-no-such-thing = Das verleiht dein Verein nicht.

## A member's tools

workshop-tools-and-bookings = Werkzeuge und Buchungen
workshop-your-club-has-no-tools = Dein Verein hat hier noch keine Werkzeuge.
workshop-all-tools = Alle Werkzeuge
workshop-settings-of-tool = Einstellungen dieses Werkzeugs
workshop-free = Frei
workshop-free-until = Frei bis { $time }
workshop-booked-until = Gebucht bis { $time }
workshop-use-unknown = Dieser Server sieht nicht, ob das Werkzeug in Benutzung ist. Benutzt es jemand anderes, startet es für dich nicht, und du zahlst nichts. Wenn du es gestartet hast, kannst du deine Nutzung trotzdem beenden.
workshop-not-booked = Nicht gebucht
workshop-tools-on-day = Nutzung von Werkzeugen am { $day }
workshop-charged-daily = Die Nutzungen eines Tages werden kurz vor Mitternacht zusammen von deinem Guthaben abgebucht.
workshop-in-use = In Benutzung
workshop-locked = Gesperrt
workshop-yours-until = Für dich gebucht bis { $time }
workshop-not-ready = Noch nicht eingerichtet
workshop-you-may-use = Du darfst es benutzen
workshop-top-up-first = Lade zuerst dein Guthaben auf
workshop-needs-training = Du brauchst zuerst eine Einweisung
workshop-ask-trainer = Bevor du dieses Werkzeug buchen oder einschalten kannst, brauchst du eine Einweisung. Frag jemanden, der im Verein einweist.
workshop-does-not-lapse = Gilt unbefristet
workshop-valid-until = Gültig bis { $day }
workshop-lapsed = Abgelaufen nach dem { $day }
workshop-no-charge = Ohne Gebühr
workshop-per-session = { $price } pro Nutzung
workshop-per-hour = { $price } pro Betriebsstunde
workshop-per-kwh = { $price } pro kWh
workshop-plan-includes =
    { $count ->
        [one] Die Beitragsart „{ $plan }“ enthält { $count } Freistunde im Monat.
       *[other] Die Beitragsart „{ $plan }“ enthält { $count } Freistunden im Monat.
    }
workshop-your-balance = Dein Guthaben: { $amount }
workshop-debt-blocks = Solange du dem Verein mehr schuldest, als er erlaubt, kannst du dieses Werkzeug weder buchen noch einschalten.
workshop-balance-is-empty = Wenn eine Nutzung dein Guthaben überzieht, musst du es aufladen, bevor du an einem anderen Tag ein kostenpflichtiges Werkzeug nutzt.
workshop-hold-fob = Halte deinen Transponder an das Lesegerät, um das Werkzeug einzuschalten, und noch einmal, wenn du fertig bist.
workshop-switch-on = Einschalten
workshop-is-starting = Es wird eingeschaltet. Wenn nichts passiert, prüfe, ob seine Steckdose Strom hat. Solange es aus ist, zahlst du nichts.
workshop-yours-since = Du benutzt es seit { $time }.
workshop-end-session = Nutzung beenden
workshop-end-again = Noch einmal versuchen
workshop-end-their-session = Nutzung einer anderen Person beenden
workshop-is-ending = Es wird ausgeschaltet, sobald es stillsteht. Ein laufender Auftrag wird nicht unterbrochen.
workshop-my-sessions = Meine Nutzungen
workshop-older-sessions = Was du für frühere Nutzungen bezahlt hast, steht im Auszug deines Guthabens.
workshop-materials = Material
workshop-pay-from-balance = Vom Guthaben bezahlen

## Bookings

workshop-calendar = Kalender
workshop-my-bookings = Meine Buchungen
workshop-book-a-time = Zeit buchen
workshop-choose-day = Buchen …
workshop-book = Buchen
workshop-from = Von
workshop-until = Bis
workshop-earlier-means-next-day = Liegt das Ende vor dem Beginn, gilt es für den nächsten Tag.
workshop-last-day = Letzter Tag, bei einer Buchung über mehrere Tage
workshop-booking-rules = Eine Buchung dauert bis zu { $length } und beginnt innerhalb von { $days } Tagen. Gleichzeitige Buchungen pro Mitglied: höchstens { $count }.
workshop-no-show-rule = Eine Buchung verfällt, wenn das Werkzeug nicht innerhalb von { $minutes } Minuten eingeschaltet wird.
workshop-you-have-booked = Du hast { $tool } gebucht: { $time }.
workshop-your-booking = Deine Buchung
workshop-booked = Gebucht
workshop-all-day = Ganztägig
workshop-earlier = Vorige Woche
workshop-next-week = Nächste Woche
workshop-cancel = Stornieren …
workshop-cancel-booking = Buchung stornieren
workshop-release = Diese Zeit freigeben
workshop-cancel-note = Andere können das Werkzeug dann zu dieser Zeit benutzen: { $time }.

## Visitors

workshop-visit-title = Zu Gast bei { $club }
workshop-visit-note = { $club } erkennt deine Einweisung an. Der Verein sieht dann deine Mitgliedskennung und deine Nutzung seiner Werkzeuge und bucht die Kosten von einem Guthaben ab, das du dort hast. Du gleichst es direkt bei diesem Verein aus.
workshop-visit-agree = Zustimmen und Werkzeuge nutzen
workshop-visit-end = Nicht mehr zu Gast sein
workshop-visit-end-note = Du kannst die Werkzeuge dieses Vereins dann nicht mehr buchen oder einschalten, und deine Buchungen werden storniert. Was du dort schuldest, bleibt bestehen.
workshop-you-are-banned = Dieser Verein lässt dich seine Werkzeuge zurzeit nicht benutzen.
workshop-allow-fob-note = { $fob }: Wenn das Lesegerät ihn ablehnt, drücke innerhalb von zwei Minuten hier. Das ist nur einmal nötig.
workshop-allow-fob = Das war mein Transponder
workshop-visitors = Gäste aus anderen Vereinen
workshop-visitors-note = Sie haben eine Einweisung, die ihr anerkennt, und haben zugestimmt zu zahlen. Ihre Namen bleiben bei ihren eigenen Vereinen, darum siehst du ihre Mitgliedskennungen.
workshop-visitor = Gast { $id }
workshop-ban = Ausschließen
workshop-banned = Ausgeschlossen
workshop-allow-again = Wieder zulassen

## Faults and service

workshop-upkeep = Störungen und Wartung
workshop-report-fault = Störung melden
workshop-report-note = Das sperrt das Werkzeug und benachrichtigt, wer es betreut. Ein laufender Auftrag läuft weiter. Drücke bei Gefahr den Not-Aus.
workshop-photo = Foto
workshop-photo-optional = Foto (freiwillig)
workshop-not-a-photo = Diese Datei ist kein Foto. Wähle ein JPEG-, PNG- oder WebP-Bild oder lass es weg.
workshop-no-photo = Diese Meldung hat kein Foto, oder die Störung ist behoben.
workshop-lock-tool = Werkzeug sperren
workshop-is-locked = Dieses Werkzeug ist wegen einer Störung gesperrt. Nur wer es betreut, kann es einschalten.
workshop-unlock = Werkzeug entsperren
workshop-unlock-note = Entsperre es, wenn all das behoben ist. Die Meldungen werden dann gelöscht.
workshop-service-due = Wartung fällig
workshop-used-so-far = Es war bisher { $time } in Betrieb.
workshop-used-since = Seit der Wartung am { $day } war es { $time } in Betrieb.
workshop-service-interval = Nach jeweils { $hours } Std. Betrieb ist eine Wartung fällig.
workshop-record-service = Wartung eintragen
workshop-service-note = Die Betriebsstunden werden wieder ab null gezählt.
workshop-it-is-serviced = Es wurde gewartet

## Trainings

workshop-training-title = Einweisung: { $name }
workshop-record = Einweisung eintragen
workshop-record-training = Wer hat diese Einweisung bekommen?
workshop-record-by-fob = Wer einweist, kann das auch am Werkzeug tun: Schalte es mit deinem Transponder ein, lass die andere Person gleich danach ihren Transponder an das Lesegerät halten und halte deinen innerhalb von zehn Sekunden noch einmal daran.
workshop-who-has-it = Mitglieder mit dieser Einweisung: { $count }
workshop-search-for-rest = Suche nach Namen, um die übrigen { $count } zu finden.
workshop-trainer = Darf einweisen
workshop-maintainer = Macht die Wartung
workshop-roles = Aufgaben
workshop-appoint = Jemanden zum Einweisen oder Betreuen ernennen
workshop-appoint-note = Wer diese Einweisung noch nicht hat, bekommt sie damit auch. Wer einweist, sieht die vollen Namen aller Mitglieder.
workshop-withdraw = Entziehen
workshop-withdraw-training = Einweisung entziehen
workshop-withdraw-note = { $name } kann diese Werkzeuge dann nicht mehr einschalten und erfährt das per E-Mail.
workshop-add-training = Einweisung hinzufügen
workshop-no-trainings = Es gibt noch keine Einweisungen. Ein neues Werkzeug, das eine braucht, bekommt eine mit demselben Namen.
workshop-covers = Werkzeuge: { $tools }
workshop-members-and-trainers = Mitglieder und Einweisende
workshop-remove-training-note = Alle verlieren diese Einweisung und damit die Werkzeuge, für die sie gilt. Das lässt sich nicht rückgängig machen.
workshop-import = Einweisungen importieren
workshop-import-note = Lade eine Tabelle mit den Spalten Name oder E-Mail, Einweisung und Datum hoch. Sie kann auch eine Zeile pro Mitglied und eine Spalte pro Einweisung haben, mit einem Datum oder einem x darin. Du prüfst das Ergebnis, bevor etwas gespeichert wird.
workshop-import-file = Liste der Einweisungen
workshop-import-no-column = Sie braucht eine Spalte „Einweisung“ oder Spalten, die wie eure Einweisungen heißen: { $names }
workshop-import-too-many = Sie hat mehr als { $most } Einweisungen. Teile sie in mehrere Dateien auf.
workshop-import-future = Dieser Tag liegt in der Zukunft.
workshop-import-no-member = Kein Mitglied hat diesen Namen, diese E-Mail-Adresse oder diese Nummer.
workshop-import-which-member = Das passt zu mehr als einem Mitglied. Prüfe den Namen und die E-Mail-Adresse.
workshop-import-no-training = Der Verein hat keine Einweisung mit diesem Namen. Schreibe eine von diesen, oder füge sie zuerst hinzu: { $names }
workshop-import-known = Dieses Mitglied hat die Einweisung schon.
workshop-equipment = Inventar zum Ausleihen
workshop-import-another = Korrigierte Datei hochladen
workshop-import-no-day = Sie hat kein Datum und gilt darum ab heute.
workshop-import-count =
    { $count ->
        [one] { $count } Einweisung importieren
       *[other] { $count } Einweisungen importieren
    }
workshop-imported = Importierte Einweisungen: { $count }. Wegen eines Fehlers ausgelassen: { $faults }.

## Admin pages

workshop-is-off = Lege fest, wer den Lasercutter oder die Drehbank benutzen darf, nimm Buchungen an und rechne die Nutzung ab. Werkzeuge lassen sich über Schaltsteckdosen schalten, es geht aber auch ohne.
workshop-switch-workshop-on = Werkstatt einschalten
workshop-switch-workshop-off = Werkstatt ausschalten
workshop-no-tools = Es gibt noch keine Werkzeuge. Füge das erste hinzu, zum Beispiel den Lasercutter.
workshop-add-tool = Werkzeug hinzufügen
workshop-to-do = Zu tun
workshop-calendar-and-faults = Kalender und Störungen
workshop-remove-tool-note = Seine Buchungen werden storniert, und eine laufende Nutzung wird nicht berechnet. Seine Zahlen bleiben im Bericht.
workshop-rules = Regeln
workshop-starts-by-fob = Es wird mit einem Transponder eingeschaltet.
workshop-starts-by-phone = Es wird mit einem Transponder oder dem Handy eingeschaltet.
workshop-works-offline = Ohne Netzwerk funktionieren Transponder { $hours } Std. lang.
workshop-cannot-be-booked = Es kann nicht gebucht werden.
workshop-prices = Preise
workshop-prices-need-balances = Preise werden vom Guthaben der Mitglieder abgebucht, und das führt euer Verein noch nicht.
workshop-add-material = Material hinzufügen
workshop-add-free-hours = Freistunden hinzufügen
workshop-who-may-use = Wer es benutzen darf
workshop-open-to-members = Alle Mitglieder dürfen es ohne Einweisung benutzen. Das kannst du unter Regeln ändern.
workshop-nobody-may = Niemand darf es benutzen, denn es braucht eine Einweisung und erkennt keine an.
workshop-accept-training = Weitere Einweisung anerkennen
workshop-accept-note = Gehört sie einem anderen Verein, entscheidet dieser, wer sie hat. Seine Mitglieder sehen dann dieses Werkzeug und können es als Gäste buchen, benutzen und sperren.
workshop-stop-accepting = Nicht mehr anerkennen
workshop-stop-accepting-note = Wer nur diese Einweisung hat, kann das Werkzeug nicht mehr einschalten.

## Plugs

workshop-plug-and-reader = Steckdose und Lesegerät
workshop-plug = Steckdose
workshop-reader = Lesegerät
workshop-wired-reader = Lesegerät { $number } am Computer
workshop-extractor = Steckdose der Absaugung
workshop-no-plug = Nicht verbunden
workshop-no-agent = Mitglieder können dieses Werkzeug buchen, aber noch schaltet oder misst es nichts. Dafür braucht es einen kleinen Computer in der Werkstatt, der mit euren Steckdosen spricht.
workshop-no-plug-note = Mitglieder können dieses Werkzeug buchen, aber nichts schaltet oder misst es, bis du seine Steckdose wählst.
workshop-pair-computer = Werkstatt-Computer koppeln
workshop-pairing-note = Das ist ein Werkstatt-Computer. Wähle nach dem Koppeln auf der Seite jedes Werkzeugs eine Steckdose.
workshop-computer = Werkstatt-Computer
workshop-choose-plug = Steckdose wählen
workshop-choose-plug-at = Steckdose an { $computer } wählen
workshop-connect-note = Die Listen zeigen, was mit dem MQTT-Broker der Werkstatt verbunden ist. Fehlt eine Steckdose, prüfe ihre MQTT-Einstellungen und lade diese Seite neu.
workshop-disconnect = Trennen
workshop-disconnect-note = Niemand kann das Werkzeug mehr einschalten. Ein laufender Auftrag läuft weiter.
workshop-goes-off = Ausgeschaltet wird
workshop-off-unmeasured = wenn die Nutzung beendet wird
workshop-off-when-ended = wenn die Nutzung beendet ist und es höchstens { $watts } W braucht
workshop-off-when-idle = bei höchstens { $watts } W, nach { $minutes } Min. oder wenn die Nutzung beendet ist
workshop-test-plug = Steckdose testen
workshop-test-note = Das Werkzeug bekommt dabei für einige Sekunden Strom. Vergewissere dich vorher, dass sein eigener Schalter aus ist und niemand daran arbeitet.
workshop-switch-on-briefly = Kurz einschalten
workshop-untested = Nicht getestet
workshop-untested-note = Niemand kann das Werkzeug einschalten, bevor seine Steckdose den Test bestanden hat.
workshop-testing = Test läuft
workshop-testing-note = Das dauert einige Sekunden. Achte darauf, ob die richtige Steckdose schaltet.
workshop-test-passed = Test bestanden
workshop-test-passed-note = Die Steckdose schaltet und bleibt nach einem Stromausfall aus. Das Werkzeug braucht trotzdem einen eigenen Not-Aus und Wiederanlaufschutz.
workshop-test-failed = Test nicht bestanden
workshop-test-no-answer = Die Steckdose des Werkzeugs oder der Absaugung hat nicht geantwortet. Prüfe, ob sie Strom hat und mit dem Broker verbunden ist.
workshop-test-unsafe = Die Steckdose hat nicht bestätigt, dass sie nach einem Stromausfall aus bleibt und keinen Timer hat. Aktualisiere ihre Firmware. Schalte bei einem älteren Shelly die Anmeldung seiner Webseite aus.
workshop-test-in-use = Die Steckdose ist schon an. Ziehe sie kurz ab, sobald das Werkzeug stillsteht, und teste noch einmal.
workshop-test-no-meter = Die Steckdose meldet keine Leistung. Wenn sie nicht messen kann, drücke Ändern und trage 0 Watt ein.

## Report

workshop-report = Nutzung und Einnahmen
workshop-not-used-yet = Bisher wurde kein Werkzeug benutzt.
workshop-month = Monat
workshop-sessions = Nutzungen
workshop-by-visitors = Von Gästen
workshop-hours-of-use = Betriebsstunden
workshop-time-in-use = Betriebszeit
workshop-energy = Energie in kWh
workshop-no-shows = Nicht erschienen
workshop-income = Einnahmen
workshop-income-use = Für Nutzung
workshop-income-material = Für Material
workshop-log = Wer welches Werkzeug benutzt hat
workshop-log-retention = Nutzungen bleiben { $days } Tage gespeichert.
workshop-name-or-tool = Name oder Werkzeug
workshop-unknown-fob = Niemand, dem es berechnet werden kann

## Actions

action-workshop-set = Werkstatt ein- oder ausschalten
    .done = Die Einstellung der Werkstatt ist gespeichert.
action-workshop-visit = Werkstatt eines anderen Vereins besuchen
    .done = Deine Wahl ist gespeichert.
action-workshop-ban = Gast ausschließen oder zulassen
    .done = Die Änderung gilt ab dem nächsten Einschalten.
action-training-set = Einweisung speichern
    .done = Die Liste der Einweisungen ist gespeichert.
action-training-record = Einweisung eintragen
    .done = Die Einweisung von { $member_id } ist eingetragen.
action-training-withdraw = Einweisung entziehen
    .done = { $member_id } hat diese Einweisung nicht mehr.
action-training-appoint = Zum Einweisen oder Betreuen ernennen
    .done = Die Aufgaben von { $member_id } sind gespeichert.
action-tool-set = Werkzeug speichern
    .done = { $rules_name } ist gespeichert.
action-tool-remove = Werkzeug entfernen
    .done = Das Werkzeug ist entfernt.
action-tool-accept = Einweisung anerkennen
    .done = Die Einweisungen des Werkzeugs sind gespeichert.
action-tool-offer = Material oder Freistunden festlegen
    .done = Die Preise des Werkzeugs sind gespeichert.
action-tool-connect = Steckdose eines Werkzeugs wählen
    .done = Steckdose und Lesegerät sind gespeichert.
action-tool-test = Steckdose testen
    .done = Der Test hat begonnen.
action-tool-lock = Störung melden
    .done = Das Werkzeug ist gesperrt. Danke für deine Meldung.
action-tool-maintain = Werkzeug entsperren oder warten
    .done = Deine Arbeit am Werkzeug ist eingetragen.
action-tool-start = Werkzeug einschalten
    .done = Das Werkzeug wird eingeschaltet.
action-tool-stop = Nutzung beenden
    .done = Die Nutzung endet, sobald das Werkzeug stillsteht.
action-tool-take = Material bezahlen
    .done = { $count } × { $material_name } ist von deinem Guthaben bezahlt.
action-booking-make = Werkzeug buchen
    .done = Das Werkzeug ist gebucht.
action-booking-cancel = Buchung stornieren
    .done = Die Buchung ist storniert.

## Emails, and what the ledger and the agent write

mail-kind-workshop = Werkstatt
email-kind-workshop =
    .subject = Neues aus der Werkstatt
recorded-training-lapses = Deine Einweisung „{ $name }“ läuft nach dem { $day } ab. Wer einweist, kann sie erneuern.
recorded-training-withdrawn = Deine Einweisung „{ $name }“ wurde dir entzogen.
recorded-booking-cancelled = Deine Buchung von „{ $name }“ am { $day } um { $time } wurde storniert.
recorded-booking-released = Du hast „{ $name }“ am { $day } um { $time } nicht eingeschaltet, darum ist deine Buchung verfallen.
recorded-tool-service = Bei „{ $name }“ ist eine Wartung fällig.
recorded-tool-locked = „{ $name }“ wurde wegen einer Störung gesperrt.
recorded-tool-range = Gib eine Zahl von { $least } bis { $most } ein.
recorded-booking-length = Dieses Werkzeug kann für höchstens { $minutes } Minuten gebucht werden.
recorded-booking-ahead = Dieses Werkzeug kann höchstens { $days } Tage im Voraus gebucht werden.
recorded-broker-silent = der Broker unter { $address } antwortet nicht
recorded-broker-refused = der Broker unter { $address } hat `mqtt.user` oder `mqtt.password` abgelehnt
recorded-broker-certificate = der Broker unter { $address } hat nicht das Zertifikat aus `mqtt.certificate` vorgezeigt
recorded-broker-certificate-unread = `mqtt.certificate` lässt sich nicht lesen: { $why }
recorded-lock-plug = { $id } antwortet nicht oder hat seinen Timer nicht bestätigt

## A member's copy of their data

data-section-qualification = Einweisungen
data-section-workshop-visitor = Besuche in Werkstätten anderer Vereine
data-section-booking = Buchungen
data-section-tool-session = Werkzeugnutzung
data-section-tool-fault = Von dir gemeldete Störungen

## Form labels

field-TrainingSet-name = Name
field-TrainingSet-months = Monate bis zum Ablauf
    .help = Trage 0 ein, wenn sie nie abläuft. Mitglieder werden zwei Wochen vorher erinnert.
field-TrainingSet-unused_days = Tage ohne Nutzung bis zum Ablauf
    .help = Mindestens 30, oder 0, wenn das keine Rolle spielt.
field-TrainingRecord-member_id = Mitglied
field-TrainingRecord-trained_on = Tag der Einweisung
    .help = Lass es für heute leer.
field-TrainingAppoint-member_id = Mitglied
field-TrainingAppoint-is_trainer = Darf einweisen
    .help = Trägt diese Einweisung ein und entzieht sie.
field-TrainingAppoint-is_maintainer = Macht die Wartung
    .help = Entsperrt und wartet die Werkzeuge, für die sie gilt.
field-ToolRules-name = Name
field-ToolRules-needs_training = Es braucht eine Einweisung
field-ToolRules-by_phone = Mitglieder können es mit dem Handy einschalten
    .help = Sie können seinen Strom dann von überall einschalten.
field-ToolRules-booking_minutes_max = Längste Buchung in Minuten
    .help = Trage 0 ein, wenn es nicht gebucht werden kann.
field-ToolRules-days_ahead = Tage, die Mitglieder im Voraus buchen können
field-ToolRules-bookings_max = Buchungen, die ein Mitglied gleichzeitig haben kann
field-ToolRules-no_show_minutes = Minuten, bis eine ungenutzte Buchung verfällt
    .help = Trage 0 ein, wenn sie bestehen bleibt.
field-ToolRules-service_hours = Betriebsstunden zwischen zwei Wartungen
    .help = Trage 0 ein, wenn es keine braucht.
field-ToolRules-offline_hours = Stunden, die Transponder ohne Netzwerk funktionieren
    .help = Von 1 bis 720.
field-ToolPrices-per_session = Preis pro Nutzung
field-ToolPrices-per_hour = Preis pro Betriebsstunde
    .help = Abgerechnet wird nach Minuten. Gemessener Stillstand ist kostenlos.
field-ToolPrices-per_kwh = Preis pro kWh
field-ToolMaterial-name = Material
    .help = Mit Einheit, zum Beispiel Sperrholz, Platte A3.
field-ToolMaterial-price = Preis pro Einheit
field-FreeHours-plan_id = Beitragsart
field-FreeHours-hours = Freistunden im Monat
    .help = Trage 0 für keine ein.
field-ToolWiring-busy_watts = Watt, ab denen es arbeitet
    .help = Wähle etwas mehr, als es im Standby braucht, und weniger, als es bei der Arbeit je braucht. Trage 0 ein, wenn die Steckdose nichts misst.
field-ToolWiring-idle_minutes = Minuten Stillstand bis zum Ausschalten
    .help = Trage 0 ein, damit es an bleibt, bis die Nutzung beendet wird.
field-ToolWiring-run_on_seconds = Sekunden, die die Absaugung nachläuft
field-ToolLock-reason = Was ist nicht in Ordnung?
field-ToolTake-count = Anzahl

## Error messages

refusal-booking = Diese Buchung ist vorbei oder wurde storniert.
refusal-booking-ahead = So weit im Voraus kann dieses Werkzeug nicht gebucht werden.
refusal-booking-count = Du hast schon so viele Buchungen dieses Werkzeugs, wie der Verein erlaubt.
refusal-booking-full = Ein Werkzeug kann höchstens 250 Buchungen haben.
refusal-booking-length = So lange kann dieses Werkzeug nicht gebucht werden.
refusal-booking-none = Dieses Werkzeug kann nicht gebucht werden.
refusal-booking-past = Diese Zeit ist vorbei oder liegt mehr als ein Jahr in der Zukunft.
refusal-booking-taken = Dieses Werkzeug ist für einen Teil dieser Zeit schon gebucht. Wähle eine andere Zeit.
refusal-booking-time = Eine Buchung dauert 15 Minuten bis 14 Tage, in ganzen Minuten.
refusal-tool = Dieses Werkzeug gibt es in deinen Vereinen nicht.
refusal-tool-agent = Diesen Werkstatt-Computer hat der Verein nicht.
refusal-tool-balances = Preise werden vom Guthaben der Mitglieder abgebucht. Schalte zuerst Guthaben ein.
refusal-tool-booked = Jemand anderes hat dieses Werkzeug gerade gebucht.
refusal-tool-by-phone = Dieses Werkzeug lässt sich nur mit einem Transponder einschalten.
refusal-tool-club-count = Ein Verein kann höchstens 64 Werkzeuge haben.
refusal-tool-count = Die Vereine eines Betreibers können höchstens 200 Werkzeuge haben.
refusal-tool-daily = Das hast du heute schon sehr oft getan. Versuch es morgen wieder.
refusal-tool-debt = Du schuldest diesem Verein Geld. Lade zuerst dein Guthaben auf.
refusal-tool-device = Wähle eine Steckdose für das Werkzeug, eine andere für seine Absaugung, und ein Lesegerät.
refusal-tool-device-taken = Ein anderes Werkzeug hat diese Steckdose oder dieses Lesegerät.
refusal-tool-devices = Ein Agent meldet höchstens 200 Geräte.
refusal-tool-faults = Dieses Werkzeug ist schon gesperrt, mit zehn Meldungen.
refusal-tool-in-use = Jemand benutzt dieses Werkzeug gerade.
refusal-tool-locked = Dieses Werkzeug ist wegen einer Störung gesperrt.
refusal-tool-maintainer = Das kann nur tun, wer das Werkzeug betreut.
refusal-tool-material = Dieses Material oder sein Preis hat sich geändert. Bitte sieh noch einmal nach.
refusal-tool-name = Ein anderes Werkzeug hat schon diesen Namen.
refusal-tool-offers = Ein Werkzeug kann 30 Materialien und ebenso viele Beitragsarten mit Freistunden haben.
refusal-tool-offline = Der Werkstatt-Computer antwortet nicht. Transponder funktionieren vielleicht trotzdem.
refusal-tool-plan = Diese Beitragsart hat der Verein nicht.
refusal-tool-range = Diese Zahl ist zu groß oder zu klein.
refusal-tool-reason = Schreib, was mit dem Werkzeug nicht in Ordnung ist.
refusal-tool-session = Diese Nutzung ist schon beendet.
refusal-tool-training = Dieses Werkzeug braucht eine Einweisung, die du nicht hast. Frag jemanden, der einweist.
refusal-tool-trainings = Ein Werkzeug kann höchstens 16 Einweisungen anerkennen.
refusal-tool-unmeasured = Nichts misst, ob dieses Werkzeug arbeitet. Darum kann nur die Person die Nutzung beenden, die es benutzt. Ziehe stattdessen den Stecker, sobald es stillsteht.
refusal-tool-untested = Die Steckdose dieses Werkzeugs hat ihren Test nicht bestanden.
refusal-tool-wiring = Dieses Werkzeug hat keine Steckdose.
refusal-training = Diese Einweisung gibt es nicht.
refusal-training-count = Die Vereine eines Betreibers können höchstens 200 Einweisungen haben.
refusal-training-day = Der Tag einer Einweisung kann nicht in der Zukunft liegen.
refusal-training-held = Dieses Mitglied hat die Einweisung nicht.
refusal-training-member = Nur ein Mitglied oder Gast dieses Vereins kann seine Einweisung bekommen.
refusal-training-months = Eine Einweisung gilt bis zu 240 Monate oder unbefristet.
refusal-training-name = Eine andere Einweisung hat schon diesen Namen.
refusal-training-own = Deine eigene Einweisung muss jemand anderes erneuern.
refusal-training-staff = Eine Einweisung kann 50 Personen haben, die einweisen oder betreuen.
refusal-training-trainer = Das kann nur tun, wer diese Einweisung gibt oder zum Team des Vereins gehört.
refusal-training-unused-days = Trage 30 bis 3650 Tage ohne Nutzung ein, oder 0.
refusal-workshop-member = Du kannst die Werkzeuge dieses Vereins zurzeit nicht benutzen. Frag seinen Vorstand.
refusal-workshop-off = Schalte zuerst in den Einstellungen des Vereins die Werkstatt ein.
refusal-workshop-tools = Die Werkstatt hat noch Werkzeuge. Entferne sie zuerst.
refusal-workshop-visit = Diesen Gast hat die Werkstatt nicht.
refusal-workshop-visitor = Stimme zuerst auf der Seite des Werkzeugs zu, für die Werkzeuge dieses Vereins zu zahlen.
refusal-workshop-settle = Nur ein Datenverwahrer des Vereins kann für den Rechner einer Werkstatt abrechnen, und nur wenn dieser offline ist oder in den letzten sieben Tagen zurückgesetzt oder umgestellt wurde.
