to-do-contract-waits-for-your = Der Vertrag „{ $title }“ wartet auf deine Unterschrift
detail-digest = Prüfsumme
detail-paid-so-far = Bisher bezahlt: { $amount }.
detail-version-to-be-signed = Version { $number }, zu unterschreiben
detail-version-for-later = Version { $number }, gilt später
detail-version = Version { $number }
detail-propose-other-terms = Andere Konditionen vorschlagen
detail-it-ends-as-early = Der Vertrag endet so früh, wie seine Konditionen es erlauben. Das lässt sich nur mit einer neuen Version rückgängig machen, die alle unterschreiben.
detail-earlier-versions = Frühere Versionen
detail-to-save-copy-that = So speicherst du eine Kopie, die sich ohne Knoten prüfen lässt:
detail-sign-this-version = Diese Version unterschreiben
detail-turn-it-down = Ablehnen
detail-why = Grund
draft-change-terms = Konditionen ändern
draft-contract-for-membership = Vertrag über eine Mitgliedschaft
draft-contract-for-hosting = Vertrag über Hosting
draft-contract-for-revenue-share = Vertrag über eine Umsatzbeteiligung
draft-whatever-else-is-agreed = Weitere Vereinbarungen
draft-this-binds-nobody-yet = Das bindet noch niemanden. Als Nächstes unterschreiben alle Parteien, auch du.
draft-propose-it = Vorschlagen
draft-title = Titel
draft-member-who-pays = Das zahlende Mitglied
draft-machine-if-it-is = Der Automat, falls es um einen geht
draft-clubs-plan = Beitragsart des Vereins: { $plans }
draft-price-for-month = Preis pro Monat
draft-in-sats-or-currency = In Sats oder einer Währung wie EUR
draft-in-currency-such-as = In einer Währung wie EUR
draft-first-day-if-not = Erster Tag, falls nicht sofort
draft-last-day-if-it = Letzter Tag, falls befristet
draft-minimum-term-in-months = Mindestlaufzeit in Monaten
draft-notice-in-days = Kündigungsfrist in Tagen
draft-go-on = Weiter
draft-member = Mitglied { $number }
draft-their-percent = Sein Anteil in Prozent
draft-their-bitcoin-address = Seine Bitcoin-Adresse
draft-percent-for-sites-budget = Prozent für das Budget des Standorts
draft-rest-stays-with-federation = Der Rest bleibt beim Verbund. Im nächsten Schritt ist Platz für weitere Mitglieder.
draft-rest-stays-with-site = Der Rest bleibt beim Standort. Im nächsten Schritt ist Platz für weitere Mitglieder.
contracts-membership = Mitgliedschaft
contracts-hosting = Hosting
contracts-revenue-share = Umsatzbeteiligung
contracts-for-membership = Für eine Mitgliedschaft
contracts-for-hosting = Für Hosting
contracts-for-revenue-share = Für eine Umsatzbeteiligung
contracts-for-you-to-sign = Von dir zu unterschreiben
contracts-contracts = Verträge
contracts-there-are-none-yet = Es gibt noch keine.
contracts-propose-one = Vertrag vorschlagen
contract-all-that-have-no = alle ohne eigene Anteile
contract-month-as-dues-by = { $price } im Monat, als Beitrag nach der Beitragsart { $plan }
contract-month-in-advance-from = { $price } im Monat, im Voraus, vom Bitcoin-Guthaben ins Budget des Standorts
contract-pays = Zahler
contract-paid-to = { $member }, ausgezahlt an { $address }
contract-sites-budget = das Budget des Standorts
contract-federation = der Verbund
contract-when-it-is-agreed = mit Vertragsschluss
contract-days-to-end-of =
    { $count ->
        [one] { $count } Tag zum Ende eines Beitragszeitraums
       *[other] { $count } Tage zum Ende eines Beitragszeitraums
    }
contract-days-to-end-of-month =
    { $count ->
        [one] { $count } Tag zum Monatsende
       *[other] { $count } Tage zum Monatsende
    }
contract-months =
    { $count ->
        [one] { $count } Monat
       *[other] { $count } Monate
    }
contract-begins = Beginn
contract-least-term = Mindestlaufzeit
contract-decided-by-operators-from = Von den Betreibern beschlossen, gültig ab { $day }.
contract-more-than-half-of = mehr als die Hälfte der Betreiber
contract-operator-of = einen Betreiber von { $site }
contract-and-for = { $first } und auf { $next }
contract-agreed-from-on = Vereinbart ab { $day }.
contract-it-waits-for = Wartet auf { $parties }.
contract-signed-by = Unterschrieben von { $names }.
contract-it-begins-on = Beginnt am { $day }.
contract-since = Seit { $day }.
contract-it-binds-nobody-until = Der Vertrag bindet erst, wenn alle unterschrieben haben.
contract-has-given-notice = { $name } hat gekündigt.
contract-last-day = Letzter Tag: { $day }.
contract-are-owed-they-are = { $amount } sind offen; sie werden vom Bitcoin-Guthaben abgebucht, sobald es reicht.
status-contract-proposed = Zu unterschreiben
status-contract-agreed = Vereinbart
status-contract-active = In Kraft
status-contract-ended = Beendet
status-contract-void = Nicht vereinbart
contract-notice-period = Kündigungsfrist

## Actions

action-contract-decline = Vertrag ablehnen
    .done = Der Vertrag ist abgelehnt.
action-contract-notice = Vertrag kündigen
    .done = Der Vertrag ist gekündigt.
action-contract-propose = Vertrag vorschlagen
    .done = Du hast den Vertrag „{ $terms_title }“ vorgeschlagen.
action-contract-sign = Vertrag unterschreiben
    .done = Du hast den Vertrag unterschrieben.

## Form labels

field-ContractNotice-contract_id = Vertrag

## Emails

mail-kind-contract = Vertrag
email-kind-contract =
    .subject = zu einem Vertrag

## Error messages

refusal-contract = Diesen Vertrag gibt es nicht, oder du bist nicht daran beteiligt.
refusal-contract-above = Wer an einem übergeordneten Standort beteiligt ist, braucht auch hier einen Anteil.
refusal-contract-count = Du hast heute schon zu viele Versionen vorgeschlagen. Versuch es morgen noch einmal.
refusal-contract-decided = Diese Anteile haben die Betreiber beschlossen. Schlag eine neue Version oder einen neuen Beschluss vor.
refusal-contract-digest = Der Vertragstext ist nicht der, der gemeint war. Lade den Vertrag neu und lies ihn noch einmal.
refusal-contract-document = Die Bedingungen stimmen nicht mit dem Dokument überein.
refusal-contract-ends = Der Vertrag endet bis dahin ohnehin.
refusal-contract-holds = Ein Vertrag legt etwas anderes fest. Schlag eine neue Version davon vor.
refusal-contract-notice = Diese Mitgliedschaft beruht auf einem Vertrag. Kündige den Vertrag.
refusal-contract-offers = Für diese Mitgliedschaft warten schon zu viele Verträge auf Unterschriften. Lehne zuerst einige ab.
refusal-contract-overlap = Dafür gilt in dieser Zeit schon ein Vertrag. Schlag eine neue Version davon vor oder beginne nach seinem Ende.
refusal-contract-party = Das kann nur eine Vertragspartei, und jede Partei muss es geben. Ein einzelner Betreiber spricht nicht für den Verbund.
refusal-contract-shares = Die Anteile müssen zusammen mit denen für Budget und Verbund 100 % ergeben.
refusal-contract-signature = Eine Unterschrift gehört nicht zu dieser Version.
refusal-contract-signature-size = Die signierte Aktion ist zu lang. Lass Felder weg, die contract.sign nicht kennt.
refusal-contract-signatures = Diese Version hat für den Standort schon genug Unterschriften und braucht deine nicht.
refusal-contract-signed = Dazu gibt es schon einen unterschriebenen Vertrag. Wenn sich etwas ändern soll, schlag eine neue Version vor oder beende ihn.
refusal-contract-start = Dieser Tag liegt in der Vergangenheit. Wähle heute oder später.
refusal-contract-state = Dieser Vertrag gilt nicht oder nicht mehr. Schlag bei Bedarf einen neuen vor.
refusal-contract-terms = Die Vertragsbedingungen sind ungültig oder zu lang. Prüfe Daten, Fristen, Preis und Anteile.
refusal-contract-version = Der Vertrag hat inzwischen eine andere Version. Lade die Seite neu und lies sie.
refusal-member-contract = Zuerst muss ein Vertrag enden und alles bezahlt sein.
refusal-person-contract = Zuerst muss ein Vertrag enden und alles bezahlt sein.

## Recorded: contracts

recorded-contract-about = Vertrag { $id }: { $why }
recorded-contract-asks = { $id } bittet dich, Version { $version } zu unterschreiben.
recorded-contract-all-signed = Alle haben Version { $version } unterschrieben. Sie gilt ab dem { $day }.
recorded-contract-turned-down = { $id } hat Version { $version } abgelehnt.
recorded-contract-turned-down-for = { $id } hat Version { $version } abgelehnt. { $reason }
recorded-contract-notice = { $id } hat gekündigt. Der Vertrag endet am { $day }.
recorded-contract-other-version = { $id } hat eine andere Version vorgeschlagen.
recorded-contract-other-shares = Die Betreiber haben andere Anteile beschlossen.
recorded-contract-club-ended = Der Verein hat die Mitgliedschaft beendet.
recorded-contract-not-in-time = Nicht alle haben rechtzeitig unterschrieben.
recorded-contract-ended = Der Vertrag ist beendet.
recorded-contract-hosting-open = Vertrag { $id }: Für das Hosting sind { $sats } Sats offen. Lade dein Bitcoin-Guthaben auf.
recorded-contract-price-too-high = Der Preis ist höher, als es Bitcoin gibt.
recorded-contract-member-left = Die Person hat den Verbund verlassen.
recorded-contract-no-club = Bei { $id } gibt es keinen Verein.
recorded-contract-other-club = Zuerst muss die Mitgliedschaft im anderen Verein beendet und alles beglichen sein.
recorded-contract-club-full = Ein Verein führt höchstens { $count } Personen.
recorded-contract-no-plan = Die Beitragsart { $plan } gibt es nicht. Es gibt: { $plans }.
recorded-contract-no-biller = Der Verein hat keinen Abrechnungsdienst.
recorded-contract-too-many-sites = Ein Mitglied kann an höchstens { $count } Standorten Rollen haben.

## Search

search-kind-contract = Vertrag
    .count =
        { $count ->
            [one] { $count } Vertrag
           *[other] { $count } Verträge
        }

## A member's copy of their data

data-section-contract-versions = Vertragsversionen
data-section-contract = Verträge
