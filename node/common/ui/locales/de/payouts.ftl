to-do-payout-of-needs-approval = Eine Auszahlung über { $amount } braucht Zustimmung
to-do-payout-of-needs-signatures = Eine Auszahlung über { $amount } braucht Signaturen
to-do-payout-of-needs-nothing = Für eine Auszahlung über { $amount } ist nichts mehr zu tun
menu-bitcoin = Bitcoin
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
wallet-sweep-old-wallet = Altes Wallet leeren
wallet-payments-go-to-new = Zahlungen gehen an ein neues Bitcoin-Wallet im Netzwerk „{ $network }“. Eine Auszahlung braucht die Signaturen von { $needed } seiner { $all } Mitzeichner.
wallet-its-first-address-is = Seine erste Adresse ist { $address }. Stimme nur zu, wenn die Mitzeichner dieselbe in ihren eigenen Wallets sehen.
wallet-is-copayer-with-key = { $member } ist Mitzeichner, mit dem Schlüssel { $key }.
wallet-warning-after-this-payouts = Achtung: Danach ließen sich Auszahlungen nicht mehr beschließen und signieren. Sie brauchen { $needed } Mitzeichner, es gäbe aber nur noch { $left }. Ersetze zuerst das Wallet und übertrage seine Coins.
wallet-payouts-need-copayers-but = Auszahlungen brauchen { $needed } Mitzeichner, es gibt aber nur noch { $left } mit dem Recht, zuzustimmen und zu signieren. Gib einem früheren Mitzeichner die Rolle zurück, damit das Wallet ersetzt und geleert werden kann.
parts-bytes-are-too-many = { $length } Bytes sind zu viel für QR-Codes: Nimm stattdessen eine Datei
parts-parts-make-no-psbt = Die Teile ergeben keine PSBT: { $why }.
bbqr-psbt-of-bytes-needs = eine PSBT mit { $length } Bytes braucht { $total } Teile
bbqr-they-belong-to-more = sie gehören zu mehr als einer PSBT
bbqr-part-is-not-one = Teil { $index } gehört nicht zu den { $total } Teilen
bbqr-part-of-is-missing = Teil { $number } von { $total } fehlt
bbqr-what-was-compressed-cannot = die komprimierten Daten sind nicht lesbar
bbqr-part-has-unknown-header = ein Teil hat einen unbekannten Header
bbqr-they-hold-something-else = sie enthalten etwas anderes, vom Typ { $kind }
bbqr-part-has-characters-that = ein Teil enthält Zeichen, die dort nicht hingehören
uniform-is-none-of = { $kind } ist keiner der Typen { $kinds }
uniform-part-says-of-itself = ein Teil gibt an, einer von mehreren zu sein
uniform-number-of-parts-is = eine Anzahl von Teilen liegt nicht zwischen 1 und { $most }
uniform-lines-are-not-enough = { $lines } Zeilen reichen nicht für { $total } Teile
uniform-they-hold-no-byte = sie enthalten keine Bytefolge
payee-is-no-bitcoin-address = `{ $text }` ist keine Bitcoin-Adresse
payee-say-how-much-write = gib den Betrag an: Schreib ADDRESS=SATS oder eine URI mit Betrag
payee-has-small-letters-and = { $address } enthält Klein- und Großbuchstaben, wurde also verändert oder falsch eingegeben: Kopiere die Adresse noch einmal
payee-is-no-bitcoin-address-it = { $address } ist keine Bitcoin-Adresse: Sie wurde abgeschnitten oder falsch eingegeben, kopiere sie noch einmal
payee-uris-amount-is-no = der Betrag `{ $value }` in der URI ist kein Bitcoin-Betrag mit Dezimalpunkt
payee-uri-asks-for-two = die URI verlangt zwei Beträge
payee-uri-demands-which-is = die URI verlangt `{ $name }`, was hier unbekannt ist: Bitte um eine einfache Adresse
wallet-purpose-lift = Beschleunigung von { $id }

## Actions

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

## Form labels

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

## Emails

mail-kind-payout = Auszahlung
mail-kind-approval = Bitte um Zustimmung
email-kind-payout =
    .subject = eine Auszahlung wartet auf dich
email-kind-approval =
    ein Mitglied gibt an, seine Geräte verloren zu haben, und bittet um volle Rechte auf einem neuen. Bevor du zustimmst, frag das Mitglied persönlich oder am Telefon nach dem Code, den das Gerät zeigt.
    .subject = ein Mitglied bittet um volle Rechte

## Error messages

refusal-fee-rate = Dieser Gebührensatz ist zu niedrig oder zu hoch. Er gilt in Sats pro 1000 virtuelle Bytes.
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
refusal-payout-consolidations = Ein anderes Zusammenlegen wartet noch, oder dein letztes fand keine Zustimmung. Entscheidet erst darüber, oder bitte einen anderen Mitzeichner um den Vorschlag.
refusal-payout-copayer = Das entscheiden nur die eingetragenen Mitzeichner, mit ihren eingetragenen Schlüsseln.
refusal-payout-cover = Dafür reicht die Deckung des Wallets nicht, denn der Rest gehört den Mitgliedern. Zahle weniger aus oder warte, bis die Betreiber ihre Schulden beglichen haben.
refusal-payout-creator = Ändern kann die Auszahlung nur, wer sie vorgeschlagen hat, oder ein Betreiber. Andere können sie ablehnen oder mit einer Folgetransaktion beschleunigen.
refusal-payout-day = Das übersteigt, was in 24 Stunden zur Auszahlung vorgeschlagen werden darf. Nimm weniger oder warte.
refusal-payout-debtor = Ein Empfänger schuldet Geld für eine verschwundene Zahlung. Brich die Auszahlung ab und schlag sie neu vor, dann bleibt er außen vor.
refusal-payout-delay = Die Wartezeit ist noch nicht um. Signiere später.
refusal-payout-dust = Der Betrag ist zu klein, um ihn an diese Adresse zu senden.
refusal-payout-fee = Die Gebühr wäre höher als erlaubt. Nimm einen niedrigeren Gebührensatz oder warte.
refusal-payout-fee-rate = Der Gebührensatz muss höher sein als bisher und im erlaubten Bereich liegen.
refusal-payout-funds = Das Wallet kann diesen Betrag samt Gebühr nicht in einer Transaktion aufbringen. Zahle weniger aus.
refusal-payout-id = Diese Auszahlung gibt es nicht, oder die ID einer neuen ist schon vergeben. Prüfe die ID oder schlag sie noch einmal vor.
refusal-payout-liabilities = Danach bliebe weniger im Wallet, als anderen geschuldet wird. Zahle weniger aus.
refusal-payout-not-final = Das Geld muss warten, bis die Zahlungen dahinter endgültig und verschwundene Zahlungen beglichen sind.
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
refusal-payout-stopped = Sie enthält eine Erstattung, die ihr Mitglied durch eine Sperre gestoppt hat. Brich die Auszahlung ab und schlag sie neu vor, dann bleibt diese Erstattung außen vor.
refusal-payout-swept = In früheren Wallets liegt gerade nichts, was genug Bestätigungen hat und die Gebühr wert ist.
refusal-payout-tier = Das ist mehr, als auf einmal ausgezahlt werden darf. Teile den Betrag auf.
refusal-payout-txid = Diese Transaktions-ID passt nicht zur Auszahlung. Lade sie neu.
refusal-payout-unswept = In ein früheres Wallet wurde nach dem Wechsel noch eingezahlt. Das muss zuerst ins jetzige übertragen werden.
refusal-payout-versions = Diese Auszahlung wurde schon zu oft ersetzt. Beschleunige sie mit einer Folgetransaktion oder brich sie ab.
refusal-payout-view = Es fehlt, wo die Transaktion gesehen wurde.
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

## Recorded: the steps of a payout, and what it waits for

recorded-payout-proposed = Vorgeschlagen; die Transaktion steht fest.
recorded-payout-approves = { $member_id } stimmt zu.
recorded-payout-rejects = { $member_id } lehnt ab: { $reason }
recorded-payout-signed = Signiert von { $member_ids }: Version { $version }.
recorded-payout-fee = Version { $version } zahlt { $sats } Sats Gebühr.
recorded-payout-taken-back = Zurückgenommen: { $reason }
recorded-payout-version-takes-back = Version { $version } holt alles zurück: { $reason }
recorded-payout-refund-stopped = Ein Mitglied hat seine Erstattung durch eine Sperre gestoppt.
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
