papers-letters-missing = Keine Schrift auf diesem Rechner hat die Zeichen { $letters }, deshalb zeigt das PDF an ihrer Stelle Fragezeichen. Installiere weitere Schriften, etwa die Debian-Pakete fonts-noto-core und fonts-noto-cjk.

papers-debit-outside-sepa = Das Konto liegt außerhalb des SEPA-Raums ({ $country }). Bitte um eine Überweisung oder ein anderes Konto.
papers-debit-club-outside-sepa = Das Konto des Vereins liegt außerhalb des SEPA-Raums ({ $country }), deshalb kann er keine Lastschriften einziehen.
papers-debit-needs-address = Bei einem Konto außerhalb des EWR braucht die Bank Ort und Land des Mitglieds. Trag eine Anschrift wie „Seeweg 1, 8001 Zürich, Schweiz“ ein.
papers-debit-reference-shared = { $name } hat die Mandatsreferenz { $reference } auch, für ein anderes Konto. Gib jedem Mandat eine eigene Referenz.
papers-debit-reference-refused = Banken lehnen die Mandatsreferenz „{ $reference }“ ab. Sie darf nicht leer sein, nicht mit einem Schrägstrich beginnen oder enden und keine zwei Schrägstriche hintereinander haben.
papers-debit-no-mandate = Es gibt kein unterschriebenes Mandat.
papers-debit-member-refused = Von { $name } kann nichts eingezogen werden. { $reason }
papers-debit-left-out = Ausgelassen: { $reason }
papers-debit-may-have-lapsed = Das Mandat ist vielleicht verfallen: DCTRL kennt keine Lastschrift in den letzten 36 Monaten. Wenn es keine gab, bitte um ein neues Mandat.
papers-debit-day-out-of-range = Wegen der Vorabankündigung und der zwei Bankarbeitstage Vorlauf geht es frühestens am { $day }. Wähle einen Tag innerhalb der nächsten 90 Tage.
papers-debit-day-closed = Am { $day } ziehen Banken nichts ein. Der nächste Bankarbeitstag ist der { $next }.
papers-debit-announce-again = Sag diese Lastschrift ab und kündige eine neue an.
papers-debit-file-is-due = Deine Bank braucht die Datei zwei Bankarbeitstage vor diesem Tag.
papers-debit-upload-by = Hochladen bis
