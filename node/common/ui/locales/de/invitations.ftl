invite-people =
    { $count ->
        [one] Eine Person
       *[other] { $count } Personen
    }
invite-can-join-with-this = { $who }: Mit diesem Link ist der Beitritt als { $role } bis { $time } möglich.
invite-invitation-as-qr-code = Die Einladung als QR-Code
invite-create-link = Link erstellen
invite-invitation = Einladung
invite-members-have-never-signed =
    { $count ->
        [one] 1 Mitglied hat sich noch nie angemeldet. Es bekommt eine E-Mail mit einem eigenen Link, der { $days } Tage gilt.
       *[other] { $count } Mitglieder haben sich noch nie angemeldet. Jedes bekommt eine E-Mail mit einem eigenen Link, der { $days } Tage gilt.
    }
invite-more-have-no-email =
    { $count ->
        [one] 1 weiteres hat keine E-Mail-Adresse.
       *[other] { $count } weitere haben keine E-Mail-Adresse.
    }
invite-invite-all = Alle einladen
invite-invite-all-to-sign = Alle zum Anmelden einladen?
invite-send-invitations = Einladungen senden
invite-nobody-can-be-invited = Niemand kann eingeladen werden: Alle haben sich schon angemeldet oder haben keine E-Mail-Adresse.
invite-hello = Hallo { $name },
invite-you-can-now-sign = du kannst dich jetzt bei { $club } anmelden, um deine Beiträge und dein Guthaben zu sehen, an den Automaten zu kaufen und deine Transponder zu verwalten. Öffne diesen Link auf deinem eigenen Handy oder Computer:
invite-link-works-once-for = Der Link gilt { $days } Tage und funktioniert nur einmal. Gib ihn nicht weiter.
invite-your-invitation-to-sign = { $club }: deine Einladung zum Anmelden
invite-sending-invitations = Einladungen werden gesendet
invite-invitations-are-on-way =
    { $count ->
        [one] Die Einladung ist unterwegs.
       *[other] { $count } Einladungen sind unterwegs.
    }
join-you-have-signed-in = Du hast dich inzwischen per E-Mail angemeldet und brauchst diese Einladung nicht mehr.
join-and = { $first } und { $second }
join-you-are-invited = Du bist eingeladen
join-join-as = Mach bei { $name } als { $role } mit.
join-club-keeps-its-members = Der Verein verwahrt die Daten seiner Mitglieder auf einem anderen Knoten. Öffne diese Einladung dort:
join-to-join-your-browser = Zum Beitreten erzeugt dein Browser einen Schlüssel und braucht dafür dieses eine Mal Skripte. Oder führe das hier auf einem Computer aus:
join-this-browsers-key-has = Der Schlüssel dieses Browsers hat eingeschränkte Rechte. Öffne den Link in dem Browser, mit dem du beigetreten bist.
join-you-are-signed-in = Du bist als { $name } angemeldet.
join-first-site-that-you = Der erste Standort, dem du beitrittst, betreut dich: Sein Team sieht dein Bitcoin-Guthaben.
join-what-shall-we-call = Wie sollen wir dich nennen?
join-members-and-staff-of = Die Mitglieder und das Team deines Standorts können deinen Namen lesen, ebenso, wer diesen Knoten betreibt. Ein Spitzname genügt. Dieser Browser wird dein Schlüssel, nimm also deinen eigenen und kein privates Fenster.
join-join = Beitreten
join-this-invitation-is-for = Hier ist { $name } angemeldet, aber diese Einladung ist für jemand anderen. Öffne sie im Browser der eingeladenen Person.

## Actions

action-invitation-accept = Einladung annehmen
    .done = Du hast die Einladung angenommen.
action-invitation-cancel = Einladung zurückziehen
    .done = Die Einladung ist zurückgezogen.
action-invitation-make = Einladung erstellen
    .done = Die Einladung ist erstellt.

## Form labels

field-InvitationCancel-invitation_id = Einladung

## A member's copy of their data

data-section-invitation = Einladungen

## Error messages

refusal-invitation = Diese Einladung gibt es nicht.
refusal-invitation-cancelled = Diese Einladung wurde zurückgezogen. Bitte um eine neue.
refusal-invitation-code = Eine Einladung endet mit 32 Zeichen aus 0 bis 9 und a bis f. Wurde der Link abgeschnitten?
refusal-invitation-expired = Diese Einladung ist abgelaufen. Bitte um eine neue.
refusal-invitation-expiry = Eine Einladung muss in der Zukunft ablaufen, spätestens in einem Jahr.
refusal-invitation-key = Dieser Code wird schon benutzt.
refusal-invitation-maker = Wer diese Einladung erstellt hat, darf nicht mehr einladen. Bitte um eine neue.
refusal-invitation-operator = Ein Beschluss lädt genau einen Betreiber ein, mit seiner ID und ohne Standort.
refusal-invitation-other = Diese Einladung ist für jemand anderen bestimmt.
refusal-invitation-own = Nur wer diese Einladung erstellt hat, kann sie zurückziehen.
refusal-invitation-roles = Gib einen Standort und Rollen dort an, oder keines von beiden.
refusal-invitation-used = Diese Einladung wurde schon benutzt. Bitte um eine neue.
refusal-invitation-uses = Diese Anzahl von Personen ist nicht möglich. Eine Einladung mit Namen gilt nur für eine Person.
join-as-known = Du trittst als { $name } bei. Die anderen Mitglieder können diesen Namen sehen. Dieser Browser wird dein Schlüssel, also nimm deinen eigenen und kein privates Fenster.
