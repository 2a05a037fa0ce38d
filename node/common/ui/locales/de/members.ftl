account-account = Konto
account-for-these-pages-and = Für diese Seiten und, sobald gespeichert, für E-Mails
account-saved-your-language = Deine Sprache ist gespeichert.
status-member-active = aktiv
status-member-suspended = ausgesetzt
status-member-left = ausgetreten
tabs-buy = Kaufen
my-pages-home = Start
my-pages-hello = Hallo
my-pages-hello-2 = Hallo, { $name }
my-pages-your-membership-is-suspended = Deine Mitgliedschaft ist ausgesetzt. Dein Guthaben gehört weiter dir. Wende dich an einen Betreiber.
my-pages-you-have-left-your = Du bist ausgetreten. Dein Guthaben gehört weiter dir. Wende dich an einen Betreiber.

## Actions

action-key-add = Schlüssel hinzufügen
    .done = Der Schlüssel wurde hinzugefügt.
action-key-revoke = Schlüssel widerrufen
    .done = Der Schlüssel ist widerrufen.
action-member-leave = Verbund verlassen
    .done = Du hast den Verbund verlassen.
action-member-set = Mitglied speichern
    .done = Das Mitglied { $member_id } ist gespeichert.
action-member-suspend = Mitgliedschaft aussetzen
    .done =
        { $lift ->
            [true] Die Mitgliedschaft von { $member_id } ist nicht mehr ausgesetzt.
           *[false] Die Mitgliedschaft von { $member_id } ist ausgesetzt.
        }
summary-member-leave = Deine Mitgliedschaft beenden.

## Form labels

field-MemberSuspend-member_id = Mitglied
field-MemberSuspend-lift = Aussetzung aufheben
field-MemberChange-member_id = Mitglied
field-MemberChange-roles = Rollen im Verbund
    .help = Sie ersetzen die bisherigen.
field-MemberRelease-member_id = Mitglied
field-MemberRelease-site_id = Entlassen aus
field-MemberRelease-home_site_id = Neuer Heimatstandort

## Error messages

refusal-key-action = Dieses Gerät oder dieser Schlüssel darf das nicht. Melde dich mit einem Passkey an oder nimm ein Gerät mit vollen Rechten.
refusal-key-expired = Das Ablaufdatum dieses Geräts oder Schlüssels ist vorbei. Melde dich neu an, oder wähle für einen neuen Schlüssel ein späteres Datum.
refusal-key-last = Das ist dein letztes Gerät oder deine letzte Schlüsseldatei mit vollen Rechten. Füge zuerst ein weiteres Gerät oder eine Schlüsseldatei hinzu.
refusal-key-limited = Dieses Gerät oder dieser Schlüssel hat dafür nicht genug Rechte. Melde dich mit einem Passkey an oder nimm ein Gerät mit vollen Rechten.
refusal-key-limits = Dafür brauchst du ein Gerät oder einen Schlüssel mit vollen Rechten.
refusal-member-recovery = Jemand hat beantragt, deine Schlüssel zu ersetzen, deshalb kannst du dein Bitcoin-Guthaben gerade nicht nutzen. Wenn du das nicht warst, widersprich dem Antrag oder sag sofort einem Betreiber Bescheid.
refusal-key = Der Schlüssel fehlt.
refusal-key-actions = Für einen Schlüssel lassen sich nicht so viele Aktionen angeben.
refusal-key-count = Du hast schon so viele Geräte und Schlüssel wie möglich. Entferne zuerst eines.
refusal-key-day = Das ist mehr, als dieses Gerät oder dieser Schlüssel pro Tag ausgeben darf. Nimm ein Gerät mit vollen Rechten.
refusal-key-everyday = Dafür brauchst du volle Rechte. Melde dich mit einem Passkey an oder nimm ein Gerät, das sie hat.
refusal-key-everyday-limit = Das ist mehr, als du ohne volle Rechte an einem Tag ausgeben kannst. Melde dich mit einem Passkey an oder nimm ein Gerät mit vollen Rechten.
refusal-key-former = Dieser Schlüssel wurde schon einmal benutzt. Erstelle einen neuen.
refusal-key-held = Dieser Schlüssel gehört schon jemandem.
refusal-key-kind = Diese Art von Schlüssel gibt es nicht, oder die Angaben passen nicht dazu.
refusal-key-own = Dieses Gerät oder diesen Schlüssel hast du nicht.
refusal-key-point = Das ist kein zulässiger öffentlicher Ed25519-Schlüssel.
refusal-key-proof = Der neue Schlüssel hat das nicht mit seiner Signatur bestätigt. Beginne noch einmal.
refusal-key-sats = Das sind mehr Sats, als es je geben wird.
refusal-key-strength = Ein RSA-Schlüssel muss 2048 bis 8192 Bit haben.
refusal-member = Dieses Mitglied gibt es nicht. Prüfe die Angabe.
refusal-member-club = Zuerst muss deine Mitgliedschaft im Verein enden und jede Rechnung bezahlt sein.
refusal-member-home = Nur ein neues Mitglied bekommt einen Heimatstandort zugewiesen. Alle anderen nehmen eine Einladung an.
refusal-member-id = Diese ID ist schon vergeben. Wähle eine andere.
refusal-member-key = Dieser Schlüssel gehört schon jemandem. Wenn es deiner ist, nimm deine bisherige Mitglieds-ID.
refusal-member-keys = Weitere Schlüssel fügen Mitglieder später selbst hinzu.
refusal-member-locked = Du bist wegen offener Beiträge gesperrt. Sobald sie bezahlt sind, geht alles wieder.
refusal-member-operator = Der letzte Betreiber muss bleiben.
refusal-member-quota = Mehr Mitglieder können die Standorte eines Betreibers nicht haben.
refusal-member-role = Eine Rolle ist unbekannt oder doppelt angegeben.
refusal-member-status = Das geht nur mit einer aktiven Mitgliedschaft, und eine der beteiligten ist es nicht. Wende dich an einen Betreiber.
refusal-member-suspend = Das geht nur bei anderen Mitgliedern, die nicht ausgetreten sind.
refusal-member-tab = Dein Bitcoin-Guthaben muss zuerst ausgeglichen sein. Bezahle, was du schuldest.
refusal-member-together = Das kannst du nicht allein entscheiden. Dazu braucht es einen Beschluss der Betreiber, oder die betroffene Person tut es selbst.

## Search

search-kind-member = Mitglied
    .count =
        { $count ->
            [one] { $count } Mitglied
           *[other] { $count } Mitglieder
        }

## A member's copy of their data

data-section-member = Name und Schlüssel
