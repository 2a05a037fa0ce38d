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
stock-of-lot = { $units } aus Charge { $name }
stock-without-date = { $what } ohne Datum
stock-best-before = { $what }, mindestens haltbar bis { $day }
stock-missing = { $count } zu wenig
stock-too-many = { $count } zu viel
stock-taken-out = { $count } entnommen
stock-put-in = { $count } nachgefüllt
stock-counted = { $units } gezählt

## Actions

action-route-set = Auffülltour speichern
    .done = Die Tour { $id } ist gespeichert.
action-slot-visit = Fach zählen und auffüllen
    .done = Der Bestand in Fach { $slot } von { $machine_id } ist aktualisiert.
action-stock-receive = Ware annehmen
    .done = Die Ware ist jetzt in Fach { $slot } von { $machine_id }.
action-stock-send = Ware an einen anderen Standort senden
    .done = Die Ware ist unterwegs zum Standort { $to_site_id }.

## Form labels

field-StockSend-machine_id = Automat
field-StockSend-slot = Fach
field-StockSend-units = Stückzahl
field-StockSend-to_site_id = Senden an
field-StockReceive-shipment_id = Lieferung
field-StockReceive-machine_id = Automat
field-StockReceive-slot = Fach
field-StockReceive-units = Stückzahl
    .help = Lass es leer für alle.
field-SlotVisit-machine_id = Automat
field-SlotVisit-slot = Fach
field-SlotVisit-counted = Gezählt (Stück)
field-SlotVisit-discarded = Entnommen (Stück)
field-SlotVisit-added = Eingefüllt (Stück)
field-SlotVisit-lot = Charge der neuen Ware
field-SlotVisit-best_before = Mindestens haltbar bis
field-SlotVisit-reason = Grund
    .help = Nötig, wenn etwas fehlt oder verdorben ist.

## A member's copy of their data

data-section-shipment = Lieferungen

## Error messages

refusal-lot-count = In diesem Fach liegen schon zu viele Chargen.
refusal-lot-date = Das Haltbarkeitsdatum ist schon vorbei.
refusal-route = Diese Tour gibt es nicht, oder sie gehört nicht zu dir.
refusal-route-count = Mehr Touren kann ein Verbund nicht haben.
refusal-route-id = Eine Tour mit diesem Namen haben schon andere. Wähle einen anderen.
refusal-route-machines = Die Tour hat zu viele Automaten, oder einer kommt doppelt vor.
refusal-shipment = Eine solche Lieferung ist nicht unterwegs.
refusal-slot-changed = Inzwischen wurde etwas verkauft oder eingefüllt. Lade die Seite neu und zähle noch einmal.
refusal-stock-site = Diesen Standort gibt es nicht, oder der Automat steht nicht dort, wohin die Ware geschickt wurde.
refusal-stock-units = Gib mindestens ein Stück an, und nicht mehr, als unterwegs sind.
