to-do-pricing-script-fails = Das Preisskript { $id } von { $site } schlägt fehl
programs-pricing-script-sets-prices = Ein Preisskript legt Preise fest, gibt Mitgliedern einen Aktionspreis oder löst eine Warnung aus. Jemand programmiert es, und die Betreiber stimmen zu. Für feste Preise nimm eine Preisliste.
programs-it-has-failed-since = Es schlägt seit { $time } fehl. Wo es fehlschlägt, gilt der Listenpreis.
programs-run-version = Version { $number } ausführen
programs-version = Version { $number } ({ $digest })
program-staff = das Team
program-program-at-runs-module = Skript { $id } am Standort { $site } führt das Modul mit SHA-256 { $digest } aus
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

## Actions

action-program-switch = Preisskript umschalten
    .done = Das Skript { $id } ist umgeschaltet.

## A member's copy of their data

data-section-program = Preisskripte

## Error messages

refusal-program = Dieses Preisskript gibt es an diesem Standort nicht.
refusal-program-count = Mehr Preisskripte sind nicht möglich. Entferne zuerst eines.
refusal-program-memos = Das Preisskript speichert zu viele Werte, oder ihre Namen sind zu lang.
refusal-program-module = Diese Datei lässt sich nicht als Preisskript ausführen.
refusal-program-terms = Die Einstellungen des Preisskripts sind ungültig. Prüfe Grenzen, Zeitabstand und URLs.
refusal-program-turn = Dieser Durchlauf ist vorbei.
refusal-program-version = Diese Version wird nicht aufbewahrt. Wähle eine andere.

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
