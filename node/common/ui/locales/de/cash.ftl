cash-in-cash = { $amount } in bar
cash-ask-whoever-runs-this = Frag den Betreiber dieses Automaten nach deinem Bargeld: Es ist vermerkt.
cash-take-your-from-coin = Nimm deine { $change } aus der Münzrückgabe. Liegt dort nichts, frag den Betreiber dieses Automaten.
cash-of-are-in = { $paid } von { $price } eingeworfen.
cash-it-did-not-come = Es kam nichts heraus
cash-machine-cannot-say-if = Der Automat weiß es nicht. Falls nichts herauskam, frag seinen Betreiber nach deinem Bargeld.
cash-cash-inside-sold-in = Bargeld: { $inside } im Automaten, insgesamt für { $sold } verkauft.
cash-all-counts-together-differed = Alle Zählungen zusammen wichen um { $difference } ab.
cash-of-change-did-not = { $owed } Wechselgeld kamen nicht heraus

## Actions

action-cash-count = Bargeld zählen
    .done = Das Bargeld in { $machine_id } ist erfasst.

## Form labels

field-CashCount-machine_id = Automat
field-CashCount-currency = Währung
field-CashCount-counted = Gezähltes Bargeld
field-CashCount-left = Bargeld, das im Automaten bleibt
field-CashCount-reason = Grund
    .help = Nötig, wenn der Betrag vom erwarteten abweicht.

## Error messages

refusal-cash-currency = Ein Automat kann höchstens vier Währungen haben.
refusal-cash-reason = Es wurde ein anderer Betrag erwartet, oder es steht noch Wechselgeld aus. Gib einen Grund an.
