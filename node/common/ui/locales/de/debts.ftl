cover-federations-staff = das Team des Verbunds
cover-are-still-in-earlier = { $sats } liegen noch in einem früheren Wallet. Übertrage sie ins aktuelle.
cover-short = { $size } zu wenig
cover-to-spare = { $size } übrig
cover-operators-have-yet-to = Davon müssen Betreiber noch { $part } einzahlen.
cover-wallet-holds-and-federation = Im Wallet liegen { $has }, und der Verbund schuldet { $owes }.{ $unbacked } Deckung: { $left }.
cover-cash = Bargeld
cover-lightning-payments = Lightning-Zahlungen
cover-credit-limits = Kreditlimits
cover-of = { $value } aus { $what }
cover-federation-is-going-through = Der Verbund geht nach dem Upgrade seine Bücher durch. Bargeld, Kreditlimits und Auszahlungen müssen vielleicht ein paar Minuten warten.
cover-wallet-lacks-to-cover = Im Wallet fehlen { $lacks }, um die Schulden des Verbunds zu decken.
cover-debt-of-is-limit = Derzeit schuldet { $who } { $total } ({ $parts }). Das Limit liegt bei { $limit }.
cover-guests-refund = Erstattung für einen Gast
cover-refund-for = Erstattung für { $who }
cover-refund-for-of = Erstattung für { $who } von { $home }
cover-shares-of = Anteile von { $who }
cover-owed-to-partner-federation = Schuld bei einem Partnerverbund.
cover-all-of-it-was = Alles davon wurde ins Wallet eingezahlt.
cover-never-reached-wallet-it = { $amount } kamen nie im Wallet an: Das ist Kredit, den { $who } gewährt hat.
cover-never-reached-wallet-it-is = { $amount } kamen nie im Wallet an: Die schuldet { $who } aus Bargeld oder Lightning.
cover-not-recorded = nicht erfasst
cover-before-after = vorher { $before }, nachher { $after }
cover-afterwards-wallet-lacks-to = Danach fehlen im Wallet { $lacks }, um die Schulden zu decken.
cover-is-suspended-or-has = { $member } ist ausgesetzt oder ausgetreten.
cover-recipients-owe = Die Empfänger schulden { $sats } für verschwundene Zahlungen. Zahle erst aus, wenn das beglichen ist.
cover-not-final = Zahlungen über { $sats } sind nicht endgültig oder verschwunden, und diese Auszahlung könnte ihr Geld enthalten.
cover-lightning = Lightning
cover-it-is-paid-from = Das wird von deinem Guthaben bezahlt. Lade es zuerst über die Blockchain auf. Eine Aufladung über deinen eigenen Lightning-Knoten erhöht nur deine Schuld.
cover-pay-what-you-owe = Deine Schuld begleichen
cover-pay = Bezahlen
cover-owed-by = Schuldner
cover-debt = Schuld
cover-limit = Limit
cover-propose-another-limit = Anderes Limit vorschlagen
cover-what-operators-owe = Was Betreiber schulden
recovery-is-this-you = Bist du das?
recovery-see-whether-this-device = Nachsehen, ob es dieses Gerät ist
recovery-on-full-rights-to = Am { $time } wurden volle Rechte für dein Konto angefordert, für ein Gerät, das den Code { $code } zeigt. Es würde alle deine Geräte und Passkeys ersetzen.
recovery-operators-have-approved-unless = Die Betreiber haben zugestimmt. Wenn du nicht widersprichst, wird das am { $time } wirksam. Bis dahin kann von deinem Konto nichts bezahlt werden.
recovery-if-that-was-you = Wenn du das warst, musst du nichts tun. Wenn nicht, widersprich und prüfe dann unter „Konto“ deine Geräte.
recovery-i-object = Widersprechen
plan-this-server-is-not = Dieser Server gehört nicht zum Verbund und kann deshalb nicht übernehmen.
plan-where-several-servers-vote = Wenn mehrere Server Stimmrecht haben, kann nur einer von ihnen übernehmen.
plan-this-server-has-only = Dieser Server ist gerade erst gestartet und wartet noch auf die anderen. Versuch es in ein paar Sekunden noch einmal.
plan-federation-works-so-there = Der Verbund funktioniert oder tat es vor wenigen Sekunden noch, es gibt also nichts zu übernehmen.
plan-this-server-is-still = Dieser Server holt noch Blöcke von { $node }. Versuch es gleich noch einmal.
plan-goes-on-as-only = { $node } macht als einziger Server mit Stimmrecht weiter, mit dem Stand vom { $time }. Was danach geschah, ist verloren.
plan-shut-out-until-invited = Ausgeschlossen bis zu einer neuen Einladung: { $replaced }. Tu das nur, wenn du nicht auf sie warten kannst.
plan-personal-data-that-only = Persönliche Daten, die nur sie lesen können, bleiben unlesbar, bis einer von ihnen wiederhergestellt ist und neu beitritt.
plan-make-sure-that-none = Vergewissere dich, dass keiner dieser Reserveserver schon übernommen hat: { $unheard }.
plan-machines-obey-no-single = Automaten gehorchen keinem einzelnen von mehreren Servern mit Stimmrecht. Ersetze danach die Genesis-Datei jedes Automaten und Reserveservers durch { $file } und starte sie neu.
plan-nothing-of-this-server = Auf diesem Server liegt nichts in der Zukunft.
plan-do-this-only-if = Tu das nur, wenn die Uhrzeit dieses Servers jetzt stimmt: { $time }.
plan-server-asks-others-to = Der Server bittet die anderen, ihn neu beginnen zu lassen. Dabei geht nichts verloren.
plan-this-server-no-longer = Dieser Server hat seine ersten Blöcke nicht mehr und kann deshalb nicht auf einen früheren Stand zurückgehen. Stell eine Sicherung aus der Zeit wieder her, als die Uhr noch stimmte.
plan-whatever-was-entered-or = Alles mit späterem Datum wird verworfen und in { $file } aufgelistet. Tage: { $days }. Vorgänge: { $count }. Wenn sie echt sind, geht die Uhr nach: Stell sie stattdessen, dann geht nichts verloren.

## Actions

action-debt-settle = Schulden begleichen
    .done = Du hast { $sats } deiner Schulden beglichen.

## Form labels

field-DebtSettle-sats = Betrag
field-DebtLimit-operator_id = Betreiber
    .help = Lass es leer für Teammitglieder, die zu keinem Betreiber gehören.
field-DebtLimit-sats_max = Neues Limit

## Error messages

refusal-debt-due = Das ist mehr, als geschuldet wird. Nimm einen kleineren Betrag.
refusal-debt-limit = Damit würde die Schuld des Betreibers ihr Limit übersteigen. Er muss erst etwas ins Wallet einzahlen oder die Betreiber um ein höheres Limit bitten.
refusal-debt-sats = Das sind mehr Sats, als es je geben wird.
refusal-debt-unbacked = Dafür lässt sich nur ein Teil dieses Bitcoin-Guthabens nutzen. Den Rest muss ein Betreiber erst noch ins Wallet einzahlen.
refusal-debt-upgrade = Der Verbund prüft nach einem Upgrade seine Bücher. Versuch es in ein paar Minuten noch einmal.
