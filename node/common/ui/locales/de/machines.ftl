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
pairing-pairing-code = Kopplungscode: { $code }
pairing-open-desk-machines-choose = Öffne { $url }/desk/machines, wähle „Automaten oder Tür koppeln“ und gib diesen Code ein.
pairing-paired-as = Gekoppelt als { $id }.
pairing-cannot-pair-with-yet = Koppeln mit { $url } ist noch nicht möglich ({ $error }). Ein neuer Versuch folgt.
pairing-pair-this-machine = Diesen Automaten koppeln
pairing-enter-this-code-on = Gib diesen Code in der Verwaltung unter „Automaten“ ein.
to-do-somebody-scanned-unknown-barcode = Jemand hat bei { $name } einen unbekannten Barcode gescannt
to-do-say-which-product-is = Gib an, zu welchem Produkt { $barcode } gehört.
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
menu-machines = Automaten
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
machines-switched-off = Ausgeschaltet
machines-selling = In Betrieb
machines-not-selling = Kein Verkauf
machines-machine = Automat
machines-of-which-empty = { $total }, davon { $empty } leer
machines-there-is-no-machine = Es gibt noch keinen Automaten. Starte den Agenten auf dem Computer des Automaten und gib den Code ein, den er zeigt.
machines-i-have-seen-it = Gesehen
stickers-title = Lightning-Codes
stickers-explained = Druck diese Seite und kleb jeden Code an sein Fach. Ein Code kauft, was gerade im Fach ist, zum aktuellen Preis, solange dieser Server unter { $address } erreichbar ist.
stickers-need-public-address = Wallets lehnen diese Codes ab, weil dieser Server keine öffentliche Adresse mit Zertifikat hat. Richte das vor dem Drucken auf der Seite „Dieser Server“ ein.
stickers-code-of = Der Lightning-Code von Fach { $slot }
stickers-scan = Zum Kaufen mit einem Lightning-Wallet scannen

## Actions

action-machine-reset = Automaten zurücksetzen
    .done = { $machine_id } wurde zurückgesetzt.
action-machine-set = Automaten speichern
    .done = Der Automat { $machine_id } ist gespeichert.

## Emails

mail-kind-alarm = Alarm
email-kind-alarm =
    .subject = ein Automat braucht dich

## Error messages

refusal-machine-heartbeat = Dieser Automat oder diese Tür ist gerade nicht erreichbar. Versuch es gleich noch einmal oder sag dem Team Bescheid.
refusal-machine-quarantined = Dieser Automat ist außer Betrieb, bis ein Betreiber ihn geprüft und zurückgesetzt hat.
refusal-machine-uncertain = Der Automat hat noch nicht gemeldet, wie sein letzter Verkauf ausging. Versuch es gleich noch einmal oder sag dem Team Bescheid.
refusal-machine = Diesen Automaten gibt es nicht, oder du bist nicht für ihn zuständig.
refusal-machine-doubt = Nenne 1 bis 100 Automaten.
refusal-machine-alert = Dazu gibt es nichts Neues zu melden.
refusal-machine-unanswered = Der Automat hat auf seinen letzten Auftrag nicht geantwortet.
refusal-slot-jammed = Dieses Fach ist außer Betrieb, bis jemand danach gesehen hat.
refusal-action-late = Die Server sind nicht rechtzeitig dazu gekommen. Es bewegt sich nichts, und es wird nichts berechnet.
refusal-machine-enabled = Dieses Gerät ist ausgeschaltet. Wende dich an das Team.
refusal-machine-incarnation = Der Automat wurde inzwischen oder zu oft zurückgesetzt. Ein Betreiber muss ihn prüfen.
refusal-machine-key = Dieser Schlüssel gehört schon jemand anderem.
refusal-machine-nonce = Die Nonce ist zu kurz oder zu lang.
refusal-machine-order-hash = Die Meldung des Automaten passt nicht zu diesem Auftrag.
refusal-machine-outcome = Das Ergebnis fehlt.
refusal-machine-own = Ein Automat kann nur für sich selbst sprechen.
refusal-machine-queue = An diesem Automaten warten zu viele Käufe. Versuch es in einer Minute noch einmal.
refusal-machine-quota = Mehr Automaten können die Standorte eines Betreibers nicht haben.
refusal-machine-ready = Der Automat ist nicht bereit. Versuch es später noch einmal oder sag dem Team Bescheid.
refusal-machine-receipt-chain = Diese Quittung des Automaten schließt nicht an seine vorige an.
refusal-machine-report-number = Diese Meldung des Automaten kam schon oder ist nicht an der Reihe.
refusal-slot-served = Dieses Fach kann der Automat nicht bedienen. Prüfe den Namen des Fachs.

## Recorded: why a machine does not sell

recorded-machine-sales-paused = Der Verkauf wurde von { $by } angehalten: { $reason }
recorded-machine-queue = Am Automaten { $id } warten { $count } Käufe. Versuch es in einer Minute noch einmal.
recorded-machine-off = Automat { $id } ist ausgeschaltet.
recorded-machine-contradicted = Automat { $id } hat sich widersprochen und muss zurückgesetzt werden.
recorded-machine-not-reported = Automat { $id } hat sich noch nicht gemeldet.
recorded-machine-silent = Automat { $id } hat sich seit { $ms } ms nicht gemeldet.
recorded-machine-not-ready = Automat { $id } ist nicht bereit: { $why }.
recorded-machine-owes-receipt = Automat { $id } hat seinen letzten Auftrag noch nicht bestätigt.
recorded-machine-unanswered = Der Automat { $id } hat auf seinen letzten Auftrag nicht geantwortet.
recorded-slot-jammed = Fach { $slot_id } von { $id } ist außer Betrieb, bis das Team nachgesehen hat.
recorded-action-late = Die Server sind nicht innerhalb von { $seconds } Sekunden dazu gekommen. Es bewegt sich nichts, und nichts wird berechnet.
recorded-call-not-waiting = Dieser Kauf wartet nicht darauf, abgeholt zu werden.
recorded-call-not-yours = Nur wer gekauft hat, kann diesen Kauf abholen.
recorded-agent-stopped = der Agent wurde beendet
recorded-alert-jammed = Fach { $slot_id } klemmt und verkauft nichts, bis es gezählt oder aufgefüllt wird
recorded-alert-no-sales = { $id } hat ungewöhnlich lange nichts verkauft
to-do-slot-jammed = Zweimal hintereinander kam nichts heraus. Sieh dir das Fach an und zähle oder fülle es, damit es wieder verkauft.
to-do-count = Zählen
to-do-alarms-unheard = Alarme erreichen niemanden
to-do-alarms-unheard-detail = { $count ->
    [0] Wenn { $name } klemmt, Alarm gibt oder verstummt, erfährt es niemand. Richte auf diesem Server E-Mail ein oder schicke Alarme in einen Chat.
    *[other] Wenn { $name } oder ein anderes Gerät klemmt, Alarm gibt oder verstummt, erfährt es niemand. Richte auf diesem Server E-Mail ein oder schicke Alarme in einen Chat.
    }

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

## Recorded: alerts about machines

recorded-alert-silent = { $id } meldet sich nicht
recorded-alert-not-ready = { $id } ist nicht bereit
recorded-alert-not-ready-why = { $id } ist nicht bereit: { $why }
recorded-alert-quarantined = { $id } ist in Quarantäne: Der Automat hat zwei verschiedene Bestätigungen signiert
recorded-alert-uncertain-why = Verkauf { $id } an { $machine_id } ist unklar: { $why }
pairing-only-fob-key = { $name } ist schon gekoppelt und hat einen neuen Leser. Durch das Koppeln bekommt er den Schlüssel, mit dem er eure Transponder erkennt.
pairing-restart-for-reader = Der Leser hat seinen Transponderschlüssel. Starte den Agenten neu, um ihn zu benutzen.
