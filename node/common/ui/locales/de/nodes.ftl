overview-this-one = Dieser Knoten
overview-has-signed-two-histories = Hat zwei Verläufe signiert
servers-with-standby-your-club = Mit einem Reserveserver kann dein Verein weitermachen, falls dieser Server verloren geht.
servers-standby-has-copy-of = Ein Reserveserver hat eine Kopie von allem und kann übernehmen. Sobald es vier Server sind, haben alle Stimmrecht, und ein beliebiger darf ausfallen.
servers-of-servers-that-vote = Von den { $all } Servern mit Stimmrecht müssen { $needed } funktionieren.
servers-only-can-read-your = Nur { $node } kann die persönlichen Daten deiner Mitglieder lesen. Damit sie nicht mit diesem Server verloren gehen, füge unter „Einstellungen“ einen zweiten Datenverwahrer hinzu.
servers-invite-server = Server einladen
servers-catching-up = Holt auf
servers-shut-out = Ausgeschlossen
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
servers-they-install-dctrl-and = Sie installiert DCTRL und fügt den Link auf der Einrichtungsseite ein. Ihr Server erscheint dann unter „Beschlüsse“, wo du ihn aufnimmst.
servers-their-server-has-to = Ihr Server muss deinen erreichen können, deiner ihren aber nicht.
servers-invitation-to-run-server = Eine Einladung, einen Server zu betreiben
servers-install-dctrl-on-your = Installiere DCTRL auf deinem eigenen Server und öffne den Link, den es ausgibt. Wähle dort „Ich habe eine Einladung in einen Verbund“ und füge die ganze Adresse dieser Seite ein.

## Actions

action-node-propose = Änderung an den Knoten vorschlagen
    .done = Die Änderung ist vorgeschlagen. Die Knoten müssen ihr zustimmen.
action-node-withdraw = Änderung an den Knoten zurückziehen
    .done = Zurückgezogen.
summary-node-propose = Vorschlagen, einen Knoten hinzuzufügen, zu entfernen, zu ersetzen, zu ändern oder neu beginnen zu lassen.
summary-node-withdraw = Einen eigenen Vorschlag oder deine Zustimmung zu einem fremden zurückziehen.

## Form labels

field-NodePropose-change = Änderung
    .help = Ein NodeChange als JSON.
field-NodeWithdraw-proposal = Vorschlag

## A member's copy of their data

data-section-proposal = Vorschläge zu Knoten
data-section-roster = Knoten des Verbunds

## Error messages

refusal-genesis-nodes = Die Genesis nennt keinen oder zu viele Knoten.
refusal-node = Diesen Knoten gibt es nicht. Prüfe den Namen.
refusal-node-admission = Der Knoten konnte die Aktion nicht prüfen. Versuch es noch einmal.
refusal-node-approval = Dein Knoten hat schon zugestimmt.
refusal-node-banned = Ein Knoten mit diesem Schlüssel hat sich widersprochen und bleibt ausgeschlossen.
refusal-node-busy = Der Knoten ist dafür gerade zu beschäftigt. Nimm einen anderen.
refusal-node-change = Die Änderung fehlt oder würde nichts ändern.
refusal-node-count = Mehr Knoten kann ein Verbund nicht haben.
refusal-node-curve-key = Dieser CURVE-Schlüssel gehört schon einem Knoten oder Automaten.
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
refusal-node-migrating = Die Server wechseln gerade auf eine neue Version. Versuche es noch einmal, wenn sie fertig sind.
refusal-node-name = Dieser Name ist schon vergeben oder passt nicht zum Schlüssel des Knotens.
refusal-node-not-ready = Der Reserveserver hat noch nicht aufgeholt oder zuletzt nicht gemeldet, dass er bereit ist. Versuch es später noch einmal.
refusal-protocol-version = Dafür müssen erst alle Server aktualisiert werden. Bitte einen Betreiber, die neueste Version zu installieren.
refusal-node-pool = Gerade wartet zu viel auf Bearbeitung. Versuch es gleich noch einmal.
refusal-node-proof = Der neue Schlüssel hat nicht unterschrieben, dass er dem Schlüssel dieses Knotens nachfolgt.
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
