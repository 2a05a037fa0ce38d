## Recorded: a machine's readings

recorded-reading-door-open = die Tür ist offen
recorded-reading-door-closed = die Tür ist geschlossen
recorded-reading-on = { $id } ist an
recorded-reading-off = { $id } ist aus
recorded-reading-degrees = { $id } zeigt { $value } °C
recorded-reading-percent = { $id } zeigt { $value } %
recorded-reading-works = { $id } funktioniert
recorded-reading-degraded = Störung bei { $id }: { $why }
recorded-reading-no-number = die Datei enthält keine ganze Zahl
recorded-reading-door-fine = weder aufgebrochen noch offen gehalten
recorded-reading-forced-open = aufgebrochen
recorded-reading-held-open = offen gehalten
recorded-reading-alarm-over = Der Alarm ist vorbei.
recorded-reading-program-alarm = Das Skript { $id } schlägt Alarm.
recorded-reading-open-to-everyone = für alle offen
recorded-reading-locked = nicht für alle offen
recorded-reading-stays-locked = sie bleibt abgeschlossen: Wenn ihr Schloss Dauerstrom verträgt, setze door.can_stay_unlocked = true in den Einstellungen des Agenten
recorded-reading-unlocked-too-late = sie bleibt abgeschlossen: Sie hat zu spät erfahren, dass sie für alle offen sein sollte
