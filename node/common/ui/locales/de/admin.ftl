to-do-clock-of-is-minutes = Die Uhr von { $node } geht gegenüber diesem Computer { $minutes } Minuten vor. Stell die Uhr, die falsch geht.
to-do-clock-of-is-minutes-behind = Die Uhr von { $node } geht gegenüber diesem Computer { $minutes } Minuten nach. Stell die Uhr, die falsch geht.
to-do-review = Prüfen
listing-nothing-matches = Keine Treffer.
listing-show-all = Alle anzeigen
listing-of = { $first }–{ $last } von { $total }
listing-previous = Zurück
listing-next = Weiter
listing-filters = Filter
menu-federation = Beschlüsse
menu-overview = Übersicht
menu-people = Personen
menu-money = Finanzen
menu-shop = Verkauf
menu-access = Zutritt
menu-more = Mehr
menu-switch-site = Standort wechseln
menu-menu = Menü
menu-admin-pages = Verwaltung
menu-help = Hilfe (englisch)
menu-my-page = Meine Seite
admin-utc = { $time } UTC
admin-these-pages-are-for = Diese Seiten sind für alle, die einen Verein verwalten, etwa Betreiber, Kassenwart und Team. Du hast zurzeit keine solche Rolle, oder sie darf mit diesem Browser oder Passwort nicht genutzt werden.
admin-this-site-takes-no = Dieser Standort erhebt noch keine Beiträge. Sein Betreiber kann das unter „Einstellungen“ ändern.
admin-your-role-at-does = Deine Rolle bei { $site } erlaubt das nicht.
overview-members-need-balance-to = Mitglieder brauchen ein Guthaben, um an deinen Automaten zu kaufen.
overview-includes-at-todays-rate = Enthält { $sats } zum heutigen Kurs
overview-you-are-operator-of = Du bist Betreiber des Verbunds, hast aber keine Rolle bei { $sites }. Der Betreiber eines Standorts kann dir dort eine geben. Du kannst auch einen eigenen Verein anlegen.
overview-find-member = Mitglied suchen
overview-needs-you = Zu erledigen
overview-welcome-begin-by-creating = Willkommen. Lege zuerst deinen Verein an. Danach kannst du Beitragsarten, Mitglieder, Produkte und Türen hinzufügen.
overview-your-club-has-no-members = Dein Verein hat noch keine Mitglieder.
overview-members =
    { $count ->
        [one] 1 Mitglied
       *[other] { $count } Mitglieder
    }
overview-joined-this-month = { $count } neu in diesem Monat
overview-dues-paid-this-month = Gezahlte Beiträge in diesem Monat
overview-billed = { $amount } in Rechnung gestellt
overview-sales-this-month = Verkäufe in diesem Monat
overview-sales = Verkäufe
overview-income = Einnahmen
