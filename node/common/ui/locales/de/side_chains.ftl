## Actions

action-chains-close = Nebenkette schließen
    .done = Die Nebenkette { $name } ist geschlossen.
action-chains-create = Nebenkette anlegen
    .done = Die Nebenkette { $name } ist angelegt.
summary-chains-close = Eine Nebenkette beenden.
summary-chains-create = Eine Nebenkette für die Messwerte der Automaten an einem Standort und seinen Unterstandorten anlegen.

## Form labels

field-ChainsCreate-name = Kurzname
    .help = Kleinbuchstaben ohne Umlaute, Ziffern und Bindestriche.
field-ChainsCreate-site_id = Standort
field-ChainsCreate-nodes = Knoten, die sie speichern
    .help = Wähle keinen, um alle zu nehmen.
field-ChainsCreate-port_offset = Port-Versatz
    .help = Von 3 bis 99. Jeder Knoten lauscht so viele Ports über seinem üblichen.
field-ChainsCreate-anchor_s = Sekunden zwischen Prüfpunkten
field-ChainsClose-name = Nebenkette

## A member's copy of their data

data-section-chain = Bitcoin-Blockchain
data-section-chains = Nebenketten

## Error messages

refusal-chain = Diese Nebenkette gibt es nicht, oder sie läuft nicht auf diesem Knoten.
refusal-chain-anchor = Dieser Prüfpunkt oder sein Abstand passt nicht. Eine offene Nebenkette braucht mindestens jede Stunde einen, und jeder muss neuer sein als der letzte.
refusal-chain-body = So etwas nimmt diese Nebenkette nicht an.
refusal-chain-certificate = Die Knoten der Nebenkette haben das nicht signiert.
refusal-chain-count = Mehr Nebenkettes sind nicht möglich.
refusal-chain-machine = Die Nebenkette nimmt nur Messwerte an, und nur von Automaten, deren Schlüssel sie kennt.
refusal-chain-name = Diesen Namen hat oder hatte schon eine Nebenkette. Wähle einen anderen.
refusal-chain-node = Dieser Knoten kann zu dieser Nebenkette gerade nichts sagen. Frag einen anderen.
refusal-chain-port = Der Port-Versatz muss zwischen 3 und 99 liegen und auf allen Knoten frei sein. Wähle einen anderen.
refusal-chain-quota = Die Nebenkette nimmt heute nichts mehr davon an. Lass die Automaten seltener messen.
refusal-chain-time = Dieser Zeitpunkt liegt in der Zukunft. Prüfe die Uhr des Automaten.
