## Error messages

refusal-text-count = Das sind zu viele Texte auf einmal.
refusal-text-custodian = Dabei geht es um persönliche Daten, die nur die Datenverwahrer des Vereins verarbeiten. Mach es auf deren Seiten; bist du schon dort, muss der Betreiber den Tresor öffnen.
refusal-text-format = Der Text ist zu lang oder enthält Steuerzeichen. Kürze ihn.
refusal-text-key = Dieser Knoten hat die Schlüssel zu den persönlichen Daten des Vereins noch nicht. Versuch es gleich noch einmal.
refusal-text-key-count = Dieser Knoten erzeugt für die Standorte dieses Betreibers keine weiteren Schlüssel. Nimm einen anderen Datenverwahrer.
refusal-text-key-custodian = Dieser Knoten ist dort kein Datenverwahrer.
refusal-text-key-exists = Einen solchen Schlüssel gibt es schon.
refusal-text-key-owner = Der Besitzer passt nicht zur Art des Schlüssels.
refusal-text-key-shares = Das sind zu viele Schlüssel auf einmal.
refusal-text-key-wraps = Der Schlüssel muss für den signierenden Knoten verschlüsselt sein, und für keinen Knoten doppelt.
refusal-text-misplaced = Das enthält einen Text, der für einen anderen Verein oder ein anderes Feld verschlüsselt wurde. Gib den Text selbst ein.
refusal-text-rows = Das sind zu viele Datensätze auf einmal.
refusal-text-withheld = Das ist nur der Hinweis auf einen Text, der sich nicht entschlüsseln ließ. Öffne den Eintrag bei einem Datenverwahrer und versuch es noch einmal.

## Recorded: notes in the place of personal texts

recorded-note-erased = [gelöscht]
recorded-note-encrypted = [verschlüsselt]
recorded-note-elsewhere = [verschlüsselt: lesbar bei { $any_of }]
recorded-note-details-elsewhere = Dieser Knoten kann die persönlichen Daten nicht entschlüsseln. Frag bei { $any_of } nach.
