roles-this-is-for-guests = Das ist für Gäste und Helfer, die keine Rechnungen bekommen. Mitglieder stellen ihren Antrag auf der öffentlichen Seite, oder du fügst sie unter „Mitglieder“ hinzu.
roles-they-cannot-sign-in = Die Person kann sich noch nicht anmelden: Lade sie auf ihrer Seite ein.
roles-treasurer-sees-all-members = Ein Kassenwart sieht alle Mitglieder, korrigiert ihre Daten und bucht Zahlungen. Das Team kümmert sich um Produkte, Bestand, Bargeld und Transponder. Ein Auffüller füllt nur Automaten auf. Ein Betreiber darf alles.
roles-hand-it-to = Übergeben an
roles-loses-role-and-all = { $name } verliert sofort die Rolle und jeden Einblick, den sie gibt, bleibt aber Mitglied.
roles-hand-over = Übergeben
roles-hand-over-role-of = Eine Rolle von { $name } übergeben
roles-give-role = Rolle vergeben
roles-who-has-role = Wer eine Rolle hat
roles-nobody-has-role-here = Hier hat niemand eine Rolle.
roles-choose-member = Wähle ein Mitglied.
roles-is-now = { $name } ist jetzt { $role }.
roles-ends = Endet
roles-waits-for-their-consent = Wartet auf Zustimmung der Person: { $terms }
roles-whoever-has-link-of = Alle mit dem Link ({ $used } von { $uses } genutzt)
roles-invited-as = Eingeladen als { $role }
roles-week = Eine Woche
roles-day = Einen Tag
roles-month = Einen Monat
roles-year = Ein Jahr
roles-create-invitation-link = Einladungslink erstellen
roles-how-many-people = Wie viele Personen
roles-works-for = Gültig für
roles-open-invitations = Offene Einladungen
roles-there-are-none = Es gibt keine.
sites-created-site = Standort „{ $name }“ ({ $id }) angelegt.

## Actions

action-site-grant = Rollen ändern
    .done = Die Rollen von { $member_id } sind gespeichert.
action-site-leave = Standort verlassen
    .done = Du hast { $site_id } verlassen.
action-site-remove = Standort entfernen
    .done = Der Standort { $site_id } wurde entfernt.
action-site-set = Standort speichern
    .done = Der Standort { $site_name } ist gespeichert.
summary-site-leave = Deine Rollen an einem Standort abgeben.

## Form labels

field-SiteOwner-site_id = Standort
    .help = Der Name, unter dem seine Automaten eingetragen sind.
field-SiteOwner-operator_id = Zuständiger Betreiber
field-SiteRemove-site_id = Standort
field-SiteGrant-member_id = Mitglied
field-SiteGrant-roles = Rollen
field-SiteLeave-site_id = Standort
field-Site-name = Name
field-Site-private = Privat
    .help = Nur wer hier eine Rolle hat, sieht die Automaten.

## Roles: by themselves, and inside a sentence

role-operator = Betreiber
role-treasurer = Kassenwart
role-staff = Team
role-restocker = Auffüller
role-member = Mitglied
role-guest = Gast
role-copayer = Mitzeichner
role-auditor = Prüfer
role-in-sentence-operator = Betreiber
role-in-sentence-treasurer = Kassenwart
role-in-sentence-staff = Teammitglied
role-in-sentence-restocker = Auffüller
role-in-sentence-member = Mitglied
role-in-sentence-guest = Gast
role-in-sentence-copayer = Mitzeichner
role-in-sentence-auditor = Prüfer

## A member's copy of their data

data-section-role = Rollen
data-section-site = Standorte
data-section-site-entry = Buchungen des Guthabens

## Error messages

refusal-site = Diesen Standort gibt es nicht.
refusal-site-count = An so vielen Standorten kann ein Mitglied keine Rollen haben.
refusal-site-depth = So tief lassen sich Standorte nicht verschachteln.
refusal-site-empty = Zu diesem Standort gehört noch etwas. Entferne das zuerst.
refusal-site-machines = So lassen sich die Automaten nicht zuordnen. In der Genesis nennt jeder seinen Standort selbst, und ein Beschluss verschiebt nur eine begrenzte Anzahl.
refusal-site-operator = Ein Standort braucht immer ein Mitglied als Betreiber. Ernenne zuerst eines.
refusal-site-own = An diesem Standort hast du keine Rolle.
refusal-site-parent = Ein Standort bleibt Teil des Standorts, in dem er angelegt wurde.
refusal-site-permission = Deine Rolle an diesem Standort erlaubt das nicht. Wende dich an seinen Betreiber.
refusal-site-quota = Mehr Standorte kann ein Betreiber nicht haben.
refusal-site-responsible = Dieser Betreiber ist für den Standort verantwortlich. Nur er selbst oder ein Beschluss kann diese Rolle beenden.
refusal-site-reserved = Diese ID hatte ein Standort eines anderen Betreibers. Wähle eine andere.
refusal-site-role = Eine Rolle gibt es an Standorten nicht, oder sie ist doppelt angegeben.
refusal-site-together = Wem das gehören soll, entscheidet mehr als die Hälfte der Betreiber. Schlag es vor.
