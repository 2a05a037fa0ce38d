## A member's copy of their data

data-section-payment = Bitcoin-Zahlungen

## Error messages

refusal-payment-address = Diese Adresse wurde noch nicht ausgegeben.
refusal-payment-amount = Ein Betrag muss zwischen 1 Sat und 21 Millionen Bitcoin liegen.
refusal-payment-block = Einen Block gibt es genau dann, wenn die Zahlung bestätigt ist.
refusal-payment-doubts = Zweifel lassen sich nur zu einer unbestätigten Zahlung melden.
refusal-payment-not-final = Das Geld stammt aus Bitcoin-Zahlungen, die noch nicht endgültig sind. Versuch es wieder, wenn sie genug Bestätigungen haben.
refusal-payment-outpoint = Diese Zahlung hat niemand gesehen.
refusal-payment-reported = Dieser Knoten hat zu viele Zahlungen gemeldet, die kein anderer gesehen hat.
refusal-payment-view = Es fehlt, wo die Zahlung gesehen wurde.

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
