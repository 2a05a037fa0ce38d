to-do-asks-for-your-consent = { $name } bittet um deine Zustimmung
to-do-answer = Antworten
offer-and = { $first } und { $next }
offer-machine-moves-from-to = Automat { $machine } zieht von { $site } nach { $to_site } um, wo der Vertrag mit { $who } nicht mehr für ihn gilt.
offer-may-owe-up-to = { $who } darf das Bitcoin-Guthaben um bis zu { $credit } überziehen, als Kredit von { $by }.
offer-becomes-at = { $who } wird { $roles } bei { $site }.
offer-pays-dues = { $payer } zahlt die Beiträge
offer-less = { $plan }, abzüglich { $percent } %
offer-joins-club-at-and = { $who } tritt dem Verein { $site } bei ({ $price }); Beiträge fallen ab dem Tag der Annahme an. Der Verein kann dann die persönlichen Daten sehen und wird zum Heimatstandort, falls es noch keinen gibt.
offers-nothing-changes-unless-you = Solange du nicht annimmst, ändert sich nichts.
offers-end-of-offer = Ende des Angebots:

## Actions

action-offer-decline = Angebot ablehnen
    .done = Das Angebot gilt nicht mehr.

## Form labels

field-OfferDecline-offer_id = Angebot
field-OfferDecline-member_id = Mitglied
    .help = Um ein Angebot zurückzuziehen, das du diesem Mitglied gemacht hast.

## A member's copy of their data

data-section-offer = Angebote

## Error messages

refusal-offer = Dieses Angebot gibt es nicht. Vielleicht ist es abgelaufen oder wurde zurückgezogen oder ersetzt.
refusal-offer-count = Dieses Mitglied hat zu viele Angebote noch nicht beantwortet. Zieh zuerst einige zurück.
refusal-offer-void = Dieses Angebot gilt nicht mehr, weil sich seitdem etwas geändert hat. Bitte um ein neues.
