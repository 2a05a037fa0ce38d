## Recorded: alerts about exchange rates

recorded-rate-none = there is no price for { $id }
recorded-rate-not-taken = no node takes prices
recorded-rate-excluded = { $source } is excluded from { $id }: { $why }
recorded-rate-jumped = jumped from { $before } to { $now } hundredths
recorded-rate-apart = { $now } stands apart from the median { $median }
recorded-rate-old = by its own time the quote is { $ms } ms old
recorded-rate-ahead = by its own time the quote is { $ms } ms in the future
recorded-rate-last-answer = the last good answer is { $ms } ms old
recorded-rate-unreachable = unreachable: { $error }
recorded-rate-limited = rate limited, retry after { $seconds } s
recorded-rate-says = it says "{ $words }"
recorded-rate-too-long = the answer is longer than { $bytes } bytes
recorded-rate-no-json = the answer is not JSON: { $error }
recorded-rate-no-number = there is no number at { $id }
recorded-rate-other-value = the answer has { $found } at { $id }, not { $expected }
recorded-rate-no-time = there is no time at { $id }
recorded-rate-bad-time = the time of the quote: { $error }
