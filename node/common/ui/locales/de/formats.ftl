## The language's own name, and its formats. A date can use $day, $dd, $month, $mm and $year.

language-name = Deutsch
date-day = { $dd }.{ $mm }.{ $year }
date-month = { $month } { $year }
date-time = { $day }, { $time }
date-relative = { $days }, { $time }
date-today = heute
date-tomorrow = morgen
date-yesterday = gestern
date-in-days = in { $count } Tagen
date-days-ago = vor { $count } Tagen
month-1 = Jan.
month-2 = Feb.
month-3 = März
month-4 = Apr.
month-5 = Mai
month-6 = Juni
month-7 = Juli
month-8 = Aug.
month-9 = Sept.
month-10 = Okt.
month-11 = Nov.
month-12 = Dez.
number-decimal-mark = ,
number-thousands-mark = { "." }
number-with-symbol = { $number }{ "\u00A0" }{ $symbol }
number-with-code = { $number }{ "\u00A0" }{ $code }
number-sats = { $number }{ "\u00A0" }Sats

## Numbers, and mistakes in what people type

field-is-not-whole-number = „{ $text }“ ist keine ganze Zahl.
field-write-pairs-of-characters = Gib Paare aus den Zeichen 0-9 und a-f ein. Wurde etwas abgeschnitten?
field-this-is-not-json = Das ist kein JSON: { $error }.
money-no-price = kein Preis
amount-write-amount-without-sign = Schreib den Betrag ohne Vorzeichen.
number-bytes =
    { $count ->
        [one] { $count } Byte
       *[other] { $count } Bytes
    }
number-kib = { $size } KiB
number-mib = { $size } MiB
parse-is-no-amount-write = `{ $text }` ist kein Betrag: Schreib `1500` für Satoshi oder `0.000015 BTC`
parse-is-no-whole-number = `{ $text }` ist keine ganze Zahl von Satoshi: Schreib für Bitcoin `{ $number } BTC`
parse-could-be-satoshi-or = `{ $text }` kann { $whole } Satoshi oder eine Kommazahl bedeuten: Schreib `{ $whole }` oder für Bitcoin `{ $number } BTC`
parse-could-be-or-write = `{ $text }` kann { $whole } oder { $fraction } bedeuten: Schreib die Zahl, die du meinst, ohne Komma
parse-is-too-large-or = `{ $text }` ist zu groß oder enthält Bruchteile eines Satoshi
zone-this-is-not-time = Das ist keine Zeitzone. Schreib zum Beispiel Europe/Berlin oder America/Vancouver.

## Values that are chosen from a list

choice-mon = Montag
choice-tue = Dienstag
choice-wed = Mittwoch
choice-thu = Donnerstag
choice-fri = Freitag
choice-sat = Samstag
choice-sun = Sonntag

## Months in full

month-long-1 = Januar
month-long-2 = Februar
month-long-3 = März
month-long-4 = April
month-long-5 = Mai
month-long-6 = Juni
month-long-7 = Juli
month-long-8 = August
month-long-9 = September
month-long-10 = Oktober
month-long-11 = November
month-long-12 = Dezember
month-long-with-year = { $month } { $year }
