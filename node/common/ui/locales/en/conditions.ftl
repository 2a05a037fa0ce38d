## Recorded: a machine's readings

recorded-reading-door-open = door is open
recorded-reading-door-closed = door is closed
recorded-reading-on = { $id } is on
recorded-reading-off = { $id } is off
recorded-reading-degrees = { $id } is { $value } °C
recorded-reading-percent = { $id } is { $value } %
recorded-reading-works = { $id } works
recorded-reading-degraded = degraded, { $id }: { $why }
recorded-reading-no-number = it holds no whole number
recorded-reading-door-fine = neither forced nor held open
recorded-reading-forced-open = forced open
recorded-reading-held-open = held open
recorded-reading-alarm-over = Its alarm is over.
recorded-reading-program-alarm = The program { $id } raises an alarm.
    .shown = The script { $id } raises an alarm.
recorded-reading-open-to-everyone = open to everyone
recorded-reading-locked = not open to everyone
recorded-reading-stays-locked = it stays locked: if its lock is made for continuous power, set door.can_stay_unlocked = true in the agent's settings
recorded-reading-unlocked-too-late = it stays locked: it heard too late that it was to be open to everyone
