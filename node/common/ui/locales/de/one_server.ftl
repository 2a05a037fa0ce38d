one-server-words =
    am Standort → im Verein
    Am Standort → Im Verein
    an diesem Standort → in diesem Verein
    An diesem Standort → In diesem Verein
    an einem Standort → in einem Verein
    An einem Standort → In einem Verein
    an einem anderen Standort → in einem anderen Verein
    An einem anderen Standort → In einem anderen Verein
    an deinem Standort → in deinem Verein
    An deinem Standort → In deinem Verein
    an keinem Standort → in keinem Verein
    An keinem Standort → In keinem Verein
    an anderen Standorten → in anderen Vereinen
    An anderen Standorten → In anderen Vereinen
    Einladung in einen Verbund → Einladung in einen Verbund
    im alten Verbund → auf dem alten Server
    allen Knoten → allen Servern
    Allen Knoten → Allen Servern
    Knoten → Server
    Knotens → Servers
    Standort → Verein
    Standorts → Vereins
    Standorte → Vereine
    Standorten → Vereinen
    Heimatstandort → Heimatverein
    Verbund → Verein
    Verbunds → Vereins
    Verbünde → Vereine
    Partnerverbund → Partnerverein
    Partnerverbünde → Partnervereine
    Heimatverbund → Heimatverein
    Knotenlisten → Serverlisten
    Unterstandorten → Untervereinen
    Betreiber → Verwalter
    Betreibers → Verwalters
    Betreibern → Verwaltern

one-server-overview-who-answers-for-federation = Wer für diesen Server verantwortlich ist
one-server-overview-you-are-operator-of = Du betreibst diesen Server, hast aber keine Rolle bei { $sites }. Ein Verwalter des Vereins kann dir eine geben. Du kannst auch einen eigenen Verein anlegen.
one-server-settings-take-everything-along-to = Mitglieder, Beitragsarten und Guthaben auf einen anderen Server mitnehmen oder hier importieren.
one-server-decisions-change-federation-roles = Rollen auf diesem Server ändern
one-server-decisions-make-somebody-operator-copayer = Gib jemandem eine Rolle für den ganzen Server, etwa Verwalter, oder entziehe sie.
one-server-reports-whole-federation = Alles auf diesem Server
one-server-action-member-leave = Mein Konto schließen
    .done = Dein Konto ist geschlossen.
one-server-pairing-new-agent-shows-code = Ein neuer Agent zeigt auf seinem Bildschirm oder im Terminal einen Code aus zwölf Zeichen. In seinen Einstellungen genügt für deinen Server diese Zeile:
