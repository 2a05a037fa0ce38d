to-do-partner = Partner { $id }: { $need }
partners-there-are-no-partners = Es gibt keine Partner. Schließen zwei Verbünde einen Vertrag, sind ihre Mitglieder beim jeweils anderen zu Gast. Das richten die Leute, die die Knoten beider Seiten betreiben, gemeinsam ein.
partners-guests-are-shut-out = Die Gäste werden auf beiden Seiten gesperrt, und ihre Guthaben gehen an den eigenen Verbund zurück. Ein Neubeginn braucht einen Beschluss.
partners-close-to-its-members = Für seine Mitglieder schließen
partners-open-to-its-members = Für seine Mitglieder öffnen
partners-propose-payout = Auszahlung vorschlagen
partners-ask-for-its-figures = Seine Zahlen anfordern
partners-make-statement-now = Jetzt abrechnen
partner-it-may-owe-answers = er darf bis zu { $credit } schulden; auf Antworten wird { $deadline } s gewartet; seine Mitglieder werden nach { $silence } s Funkstille gesperrt
partner-is-partner-at = { $name } ist der Partner { $id }, erreichbar unter { $endpoints }
partner-its-card-has-fingerprint = seine Karte hat den Fingerabdruck { $fingerprint }: Gleiche ihn mit dem Partner ab
partner-ended-by = beendet von { $ended_by } { $reason }
partner-waits-for-their-half = wartet auf die Gegenseite
partner-ended-by-them = vom Partner beendet
partner-in-force = in Kraft
partner-shut-out-until-it = { $count }, gesperrt, bis der Partner für sie bürgt
partner-no-site = kein Standort
partner-contract = Vertrag
partner-terms = Konditionen
partner-guests = Gäste
partner-in-all = Insgesamt
partner-sent-received = { $sent } gesendet, { $received } empfangen
partner-by-statement-to-them = laut Abrechnung { $number }: { $due_to_them } an den Partner, { $due_from_them } vom Partner
partner-missed = Versäumnisse
partner-deadlines-late-answers-letters = verpasste Fristen: { $deadlines }; verspätete Antworten: { $late_answers }; unbrauchbare Nachrichten: { $unfit_letters }
partner-are-due-to-them = { $due_to_them } stehen dem Partner zu
partner-are-held-they-are = { $held } werden zurückgehalten: Sie übersteigen sein Kreditlimit
partner-it-has-taken-no = er hat seit { $minutes } Minuten keine Nachricht angenommen; in der Warteschlange: { $waiting }
partner-differed-in = { $job }: Abweichung bei { $keys }
partner-answered-late = { $job }: zu spät geantwortet
partner-took-it-and-fell = { $job }: angenommen, dann nicht mehr geantwortet
visits-you-are-guest-from = Du bist Gast von { $home }. Dein Bitcoin-Guthaben hier wird von dem zu Hause aufgeladen.
visits-no-site-is-open = Zurzeit steht dir kein Standort offen.
visits-other-federations = Andere Verbünde
visits-be-guest-there = Dort Gast werden
visits-to-be-guest-there = Um dort Gast zu werden, brauchst du einen Schlüssel ohne Limits.
visits-end-visit = Besuch beenden
visits-what-you-have-taken = Was du mitgenommen hast, kommt zurück, und deine Geräte werden dort abgemeldet.
visits-this-federation-has-no = Dieser Verbund hat keinen Vertrag mit einem anderen.
visits-you-are-guest-there = Du bist dort Gast. Dafür sind { $taken } von deinem Bitcoin-Guthaben abgegangen und { $returned } zurückgekommen.
visits-sign-in-there-with = Melde dich dort innerhalb eines Tages mit diesem Gerät an. Wenn du deinen Transponder dort nutzen willst, frag das dortige Team.
visits-go-to = Weiter zu { $name }
visits-part-of-your-tab = Ein Teil deines Bitcoin-Guthabens geht dorthin und wird nach jedem Kauf wieder aufgeladen. Die dortigen Betreiber sehen deine ID und deinen Namen und könnten Geld bis zu deinem Tageslimit abbuchen.
visits-sats-to-take-along = Sats zum Mitnehmen, oder 0 nur für Türen
visits-sats-day-at-most = Sats pro Tag höchstens
visits-change-amounts-or-add = Beträge ändern oder Gerät hinzufügen
visits-be-guest = Gast werden
status-open-to-partner = Zugänglich

## Actions

action-partner-ask = Zahlen eines Partners anfragen
    .done = Die Zahlen von { $partner_id } sind angefragt.
action-partner-end = Vertrag beenden
    .done = Der Vertrag mit { $partner_id } ist beendet.
action-partner-open = Standort für einen Partner öffnen
    .done =
        { $close ->
            [true] { $site_id } ist für die Mitglieder von { $partner_id } geschlossen.
           *[false] { $site_id } ist für die Mitglieder von { $partner_id } geöffnet.
        }
action-partner-pay = Auszahlung vorschlagen
    .done = Die Auszahlung an { $partner_id } ist vorgeschlagen.
action-partner-settle = Jetzt abrechnen
    .done = Die Abrechnung für { $partner_id } ist erstellt.
action-visit-begin = Gast bei einem Partner werden
    .done = Du bist Gast bei { $partner_id }.
action-visit-end = Besuch beenden
    .done = Dein Besuch bei { $partner_id } ist beendet.

## Form labels

field-PartnerOpen-partner_id = Partner
field-PartnerOpen-site_id = Standort
field-PartnerEnd-partner_id = Partner
field-PartnerEnd-reason = Grund
field-PartnerAsk-partner_id = Partner
field-PartnerSettle-partner_id = Partner
field-PartnerPay-partner_id = Partner
field-VisitEnd-partner_id = Partner

## A member's copy of their data

data-section-guest = Gastzugang
data-section-reciprocal = Partnerverbünde
data-section-visit = Besuche bei Partnern

## Error messages

refusal-guest-action = Als Gast kannst du hier kaufen und Türen öffnen. Alles andere erledigst du in deinem eigenen Verbund.
refusal-guest-foreign = Dieses Mitglied gehört zu einem anderen Verbund und bekommt Geld und Rollen nur über dessen Vertrag.
refusal-guest-welcome = Dieser Standort ist für deinen Verbund gerade nicht geöffnet, oder dein Verbund bürgt nicht für dich.
refusal-member-visit = Beende zuerst deinen Besuch beim Partnerverbund.
refusal-origin = Dieser Verbund hat mit jenem keinen Vertrag.
refusal-origin-destination = Das ist für einen anderen Verbund bestimmt.
refusal-origin-proof = Der absendende Verbund hat das nicht signiert.
refusal-origin-replay = Das wurde schon zugestellt.
refusal-partner = Diesen Partner gibt es nicht.
refusal-partner-busy = Dieser Partner hat zu viele Nachrichten geschickt. Der Rest wird später zugestellt.
refusal-partner-count = Mehr Partner kann ein Verbund nicht haben.
refusal-partner-ended = Mit diesem Verbund besteht kein Vertrag mehr.
refusal-partner-identity = Dieser Verbund oder diese ID ist schon als anderer Partner eingetragen.
refusal-partner-silent = Der Partnerverbund war lange nicht erreichbar. Versuch es noch einmal, wenn er wieder antwortet.
refusal-partner-sites = Mehr Standorte lassen sich nicht öffnen. Öffne stattdessen einen übergeordneten.
refusal-partner-terms = Die Angaben zum Partner oder die Bedingungen sind ungültig. Prüfe Adressen, Netzwerk, Limit und Fristen.
refusal-visit = Du bist dort kein Gast.
refusal-visit-count = Du hast heute zu viele Besuche begonnen. Versuch es morgen noch einmal.
refusal-visit-key = Ein Schlüssel dieser Art kann dort nicht signieren. Du brauchst eine Einladung.
refusal-visit-quota = Die Mitglieder deines Betreibers haben alle ihre Plätze bei diesem Partner belegt. Bitte den Partner um ein eigenes Konto.
refusal-visit-sums = Das Tageslimit muss mindestens so hoch sein wie der Betrag, den du mitnimmst.
