## Recorded: notes in the place of personal texts

recorded-note-erased = [erased]
recorded-note-encrypted = [encrypted]
recorded-note-elsewhere = [encrypted: read it at { $any_of }]
recorded-note-details-elsewhere = This node cannot open the personal data. Ask { $any_of }.
