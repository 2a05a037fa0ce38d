## The language's own name, and its formats. A date can use $day, $dd, $month, $mm and $year.

language-name = English
date-day = { $day } { $month } { $year }
date-month = { $month } { $year }
date-time = { $day }, { $time }
date-relative = { $days }, { $time }
date-today = today
date-tomorrow = tomorrow
date-yesterday = yesterday
date-in-days = in { $count } days
date-days-ago = { $count } days ago
month-1 = Jan
month-2 = Feb
month-3 = Mar
month-4 = Apr
month-5 = May
month-6 = Jun
month-7 = Jul
month-8 = Aug
month-9 = Sep
month-10 = Oct
month-11 = Nov
month-12 = Dec
number-decimal-mark = { "." }
number-thousands-mark = ,
number-with-symbol = { $symbol }{ $number }
number-with-code = { $code }{ "\u00A0" }{ $number }
number-sats = { $number }{ "\u00A0" }sats

## Numbers, and mistakes in what people type

field-is-not-whole-number = “{ $text }” is not a whole number.
field-write-pairs-of-characters = Write pairs of the characters 0-9 and a-f. Was it cut off?
field-this-is-not-json = This is not JSON: { $error }.
money-no-price = no price
amount-write-amount-without-sign = Write the amount without a sign.
number-bytes =
    { $count ->
        [one] { $count } byte
       *[other] { $count } bytes
    }
number-kib = { $size } KiB
number-mib = { $size } MiB
parse-is-no-amount-write = `{ $text }` is no amount: write `1500` for satoshi, or `0.000015 BTC`
parse-is-no-whole-number = `{ $text }` is no whole number of satoshi: for bitcoin write `{ $number } BTC`
parse-could-be-satoshi-or = `{ $text }` could be { $whole } satoshi or a fraction: write `{ $whole }`, or for bitcoin `{ $number } BTC`
parse-could-be-or-write = `{ $text }` could be { $whole } or { $fraction }: write the one that you mean, without a comma
parse-is-too-large-or = `{ $text }` is too large, or has a fraction of a satoshi
zone-this-is-not-time = This is not a time zone. Write one such as Europe/Berlin or America/Vancouver.

## Values that are chosen from a list

choice-mon = Monday
choice-tue = Tuesday
choice-wed = Wednesday
choice-thu = Thursday
choice-fri = Friday
choice-sat = Saturday
choice-sun = Sunday

## Months in full

month-long-1 = January
month-long-2 = February
month-long-3 = March
month-long-4 = April
month-long-5 = May
month-long-6 = June
month-long-7 = July
month-long-8 = August
month-long-9 = September
month-long-10 = October
month-long-11 = November
month-long-12 = December
month-long-with-year = { $month } { $year }
