to-do-proposed-by-for = Vorgeschlagen von { $name } für „{ $purpose }“.
to-do-reason = Begründung: „{ $reason }“
to-do-proposes-decision = { $name } schlägt einen Beschluss vor
to-do-all-are-paused = Alle { $part } sind pausiert
to-do-node-had-another-result = Der Knoten { $node } kam zu einem anderen Ergebnis als die übrigen
overview-explorer = Explorer
overview-no-decision-is-open = Kein Beschluss steht aus.
overview-who-answers-for-federation = Wer für den Verbund verantwortlich ist
decisions-is-to-get-full = { $name } soll volle Rechte auf einem neuen Gerät bekommen, das alle bisherigen ersetzt. Stimme nur zu, wenn dir die Person selbst vor Ort oder am Telefon gesagt hat, dass es den Code { $code } zeigt.
decisions-asks-for-full-rights = { $name } bittet um volle Rechte auf einem neuen Gerät
decisions-sales = Verkäufe
decisions-payouts = Auszahlungen
decisions-sign-ins = Anmeldungen
decisions-all-things = alle Vorgänge
decisions-all-sales-are-paused = Alle Verkäufe sind pausiert
decisions-all-payouts-are-paused = Alle Auszahlungen sind pausiert
decisions-all-sign-ins-are = Alle Anmeldungen sind pausiert
decisions-all-things-are-paused = Alles ist pausiert
decisions-take-payments-into-wallet = Zahlungen annehmen, über die mehrere Personen gemeinsam verfügen
decisions-add-shared-wallet = Gemeinsames Wallet hinzufügen
decisions-do-it-even-if = Auch wenn dann zu wenige Mitzeichner bleiben, um Auszahlungen zu signieren
decisions-nothing-that-this-version = nichts, was diese Version kennt
decisions-has-lost-all-keys = { $member } hat alle Schlüssel verloren und signiert künftig mit { $key }
decisions-machine-stands-at = Automat { $id } steht am Standort { $site }
decisions-alone-runs-site-all = { $operator } betreibt den Standort { $site } allein: Alle anderen Ämter dort enden
decisions-whoever-gets-proposers-link = wer den Link der vorschlagenden Person bekommt, wird zum Betreiber { $member }
decisions-is-called-and-costs = { $id } heißt { $name } und kostet { $price }, überall, wo es verkauft wird
decisions-limit-on-what-may = das Limit dafür, was { $operator } aus Bargeld, Lightning und Kredit schulden darf, ändert sich auf { $sats_max }
decisions-is-released-from-their = { $who } wird vom Standort { $site } freigegeben: Rollen, Aussetzung und Mitgliedschaft dort enden, offene Rechnungen werden erlassen
decisions-release-can-reach-further = Bleibt kein Heimatstandort bei diesem Betreiber, kann das für alle seine Standorte gelten
decisions-becomes-home-of = { $home } wird der Heimatstandort von { $who }
decisions-go-on = { $part } laufen weiter
decisions-is-called = heißt { $name }
decisions-has-exactly-these-roles = hat künftig genau diese Rollen: { $roles }
decisions-is = hat den Status „{ $status }“
decisions-signs-with-only = signiert nur mit { $key }
decisions-give-them-this-role = Diese Rolle vergeben
decisions-take-this-role-away = Diese Rolle entziehen
decisions-their-other-roles-stay = Die anderen Rollen bleiben.
decisions-it-takes-effect-when = Das gilt, sobald mehr als die Hälfte der Betreiber zugestimmt hat.
decisions-make-somebody-operator-copayer = Jemandem eine Rolle im Verbund geben oder entziehen, etwa Betreiber.
decisions-change-federation-roles = Rollen im Verbund ändern
decisions-make-one-operator-only = Einen Standort einem einzigen Betreiber überlassen.
decisions-assign-site = Standort zuweisen
decisions-end-members-roles-suspension = Rollen, Aussetzung und Mitgliedschaft eines Mitglieds an einem Standort beenden und seine offenen Rechnungen erlassen.
decisions-release-member = Mitglied freigeben
decisions-let-node-take-lightning = Einem Knoten erlauben, Lightning-Zahlungen anzunehmen, oder das beenden.
decisions-set-up-lightning = Lightning einrichten
decisions-you-can-do-this = Das kannst du allein tun, und es gilt sofort für den ganzen Verbund. Zum Fortsetzen braucht es mehr als die Hälfte der Betreiber.
decisions-stop-all-sales-payouts = Im Notfall einen Teil des Verbunds pausieren, etwa alle Verkäufe.
decisions-propose-decision = Beschluss vorschlagen
decisions-propose-to-resume = Fortsetzen vorschlagen
decisions-approve-this-decision = Diesem Beschluss zustimmen?
decisions-reason = Grund
decisions-approved-by = Zugestimmt haben
decisions-expires = Läuft ab
decisions-takes-effect = Gilt ab
lightning-propose-limit = Limit vorschlagen
# A noun: whether a role is given or taken.
decisions-kind-of-change = Änderung

## Actions

action-decision-approve = Zustimmen
    .done = Du hast dem Vorschlag zugestimmt.
action-decision-propose = Vorschlagen
    .done = Der Vorschlag ist eingereicht. Er gilt, sobald mehr als die Hälfte der Betreiber zustimmt, dich mitgezählt.
action-decision-withdraw = Zurückziehen
    .done = Deine Antwort ist gespeichert.
action-federation-pause = Pausieren
    .done = Pausiert. Mehr als die Hälfte der Betreiber kann die Pause beenden.
action-recovery-request = Volle Rechte anfordern
    .done = Volle Rechte bei den Betreibern angefordert.

## Form labels

field-DecisionWithdraw-decision_id = Vorschlag
field-FederationPause-part = Was pausieren soll
field-FederationPause-reason = Grund
field-Decision-reason = Grund
    .help = Das lesen die anderen Betreiber.

## Values that are chosen from a list

choice-sales = Verkäufe
choice-payouts = Auszahlungen
choice-signins = Anmeldungen

## A member's copy of their data

data-section-decision = Beschlüsse
data-section-rules = Regeln des Verbunds

## Error messages

refusal-decision-approval = Du hast schon zugestimmt, oder es gibt bereits genug Zustimmungen.
refusal-decision-expired = Der Vorschlag ist abgelaufen.
refusal-decision-expiry = Ein Vorschlag muss in der Zukunft ablaufen, spätestens in 30 Tagen.
refusal-decision-id = Diesen offenen Vorschlag gibt es nicht, oder derselbe wurde schon gemacht. Sieh in der Liste der Beschlüsse nach.
refusal-decision-kind = Es fehlt, was beschlossen werden soll, oder es würde nichts ändern.
refusal-decision-open = Es sind zu viele Vorschläge offen. Zieh einen zurück oder warte, bis entschieden ist.
refusal-decision-recovery = Über den Schlüssel eines Betreibers oder Mitzeichners entscheidet mehr als die Hälfte der Betreiber. Schlag eine Änderung des Mitglieds vor.
refusal-decision-rules = Die Regeln haben sich inzwischen geändert. Schlag es noch einmal vor.
refusal-decision-withdraw = Das kann nur, wer dadurch einen Schlüssel verlieren würde, oder wer es vorgeschlagen oder ihm zugestimmt hat und einen Schlüssel für die Verwaltung nutzt.
refusal-federation-overruled = Die Betreiber haben deine letzte Pause dafür vor weniger als einem Tag beendet. Wenn es dringend ist, bitte einen anderen Betreiber darum.
refusal-federation-part = Pausieren lassen sich Verkäufe, Auszahlungen oder Anmeldungen.
refusal-federation-paused = Ein Betreiber hat das pausiert. Es geht erst wieder, wenn die Pause beendet ist.
refusal-federation-reason = Gib einen Grund an, denn alle werden danach fragen.
refusal-federation-running = Das ist nicht pausiert.
refusal-genesis-coin = In der Genesis muss der Münzwurf alle 3 bis 64 Schritte stattfinden.
refusal-genesis-descriptor = Der Deskriptor des Wallets ist ungültig oder fehlt. Ohne Deskriptor müssen auch network, chain_genesis_hash und payouts wegbleiben.
refusal-genesis-duplicate = In der Genesis kommt eine ID, ein Name, ein Schlüssel oder ein Fach doppelt vor.
refusal-genesis-network = Dieses Netzwerk ist unbekannt. Möglich sind regtest, testnet4, signet und bitcoin.
refusal-genesis-order = In der Genesis muss order entweder received oder direct sein.
refusal-genesis-policy = In der Genesis fehlt policy.
refusal-genesis-profile = In der Genesis muss profile entweder layered oder classic sein.
refusal-genesis-rules = Das Programm ist zu alt für die Protokollversion der Genesis.
refusal-genesis-size = Die Genesis hat zu viele Einträge.
refusal-policy-depths = Die Tabelle der Bestätigungen braucht mindestens eine Zeile, aufsteigende Beträge und Werte von 1 bis zur endgültigen Tiefe.
refusal-policy-positive = Dieser Wert muss größer als 0 sein.
refusal-policy-sats = Das sind mehr Sats, als es je geben wird.
refusal-policy-underpaid = Vom Preis dürfen höchstens 100 Basispunkte fehlen.
refusal-recovery-applicant = Das kannst du anfordern, sobald der Verein dich aufgenommen hat.
refusal-recovery-decline = Das kann nur der Betreiber des Vereins ablehnen, dem das Mitglied angehört.
refusal-recovery-count = Es gab zu viele solche Anträge. Versuch es morgen noch einmal oder frag einen Betreiber.
refusal-recovery-open = Es gibt schon einen solchen Antrag. Zieh ihn zuerst zurück.
refusal-release-home = Der neue Heimatstandort muss außerhalb des Standorts liegen, aus dem das Mitglied entlassen wird.
