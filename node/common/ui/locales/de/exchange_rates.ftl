## A member's copy of their data

data-section-price = Wechselkurse

## Error messages

refusal-price-currencies = Das sind zu viele Währungen.
refusal-price-currency = Gib den Preis in einer Währung an, etwa 1,50 EUR.
refusal-price-positive = Der Bitcoin-Kurs muss größer als null sein.
refusal-price-sources = Für diesen Kurs ist keine Quelle angegeben.
refusal-price-stale = Für diese Währung gibt es gerade keinen aktuellen Bitcoin-Kurs. Versuch es später noch einmal.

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
