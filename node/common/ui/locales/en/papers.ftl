papers-letters-missing = No font on this computer has the letters { $letters }, so the PDF shows question marks in their place. Install more fonts, such as Debian's fonts-noto-core and fonts-noto-cjk.

papers-debit-outside-sepa = The account is outside SEPA ({ $country }). Ask for a transfer or for another account.
papers-debit-club-outside-sepa = The club's account is outside SEPA ({ $country }), so it cannot collect direct debits.
papers-debit-needs-address = With an account outside the EEA, the bank needs the member's town and country. Enter an address such as “Seeweg 1, 8001 Zürich, Switzerland”.
papers-debit-reference-shared = { $name } has the mandate reference { $reference } too, for another account. Give each mandate its own reference.
papers-debit-reference-refused = Banks refuse the mandate reference “{ $reference }”. It must not be blank, begin or end with a slash, or have two slashes in a row.
papers-debit-no-mandate = There is no signed mandate.
papers-debit-member-refused = Nothing can be collected from { $name }. { $reason }
papers-debit-left-out = Left out: { $reason }
papers-debit-may-have-lapsed = The mandate may have lapsed: DCTRL knows of no debit in the last 36 months. If there was none, ask for a new mandate.
papers-debit-day-out-of-range = Members need their notice and the bank needs two banking days, so choose a day from { $day } on, within 90 days.
papers-debit-day-closed = Banks collect nothing on { $day }. The next banking day is { $next }.
papers-debit-announce-again = Cancel this direct debit, and announce a new one.
papers-debit-file-is-due = Your bank needs the file two banking days before that day.
papers-debit-upload-by = Upload by
