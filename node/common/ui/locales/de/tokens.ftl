## Actions

action-token-revoke = Token oder Sitzung widerrufen
    .done = Dieser Zugang lässt sich nicht mehr nutzen.
summary-token-revoke = Ein eigenes Token oder eine Sitzung mit all ihren Tokens ungültig machen.

## Form labels

field-TokenRevoke-id = Token oder Sitzung

## Error messages

refusal-replay-room = Du hast zu viel in kurzer Zeit gesendet. Warte einen Moment.
refusal-token-node = Das Token ist für einen anderen Knoten bestimmt.
refusal-token-audience = Das Token ist für einen anderen Dienst bestimmt.
refusal-token-count = Du hast in einem Monat zu viele Tokens widerrufen. Widerrufe stattdessen den Schlüssel.
refusal-token-early = Das Token gilt noch nicht. Prüfe die Uhr deines Geräts.
refusal-token-expired = Das Token ist abgelaufen. Melde dich neu an oder nimm ein neues.
refusal-token-federation = Das Token ist für einen anderen Verbund bestimmt.
refusal-token-form = Das Token hat nicht die richtige Form. Melde dich neu an oder erzeuge ein neues.
refusal-token-life = Das Token hat eine zu lange Laufzeit.
refusal-token-replay = Dieses Token gilt für eine einzige Anfrage und wurde schon benutzt.
refusal-token-revoked = Das Token wurde widerrufen. Melde dich neu an.
refusal-token-scope = Der Geltungsbereich des Tokens reicht dafür nicht.
refusal-token-signature = Der Schlüssel, den das Token nennt, hat es nicht signiert.
refusal-token-subject = Im Token ist sub kein öffentlicher Schlüssel.
