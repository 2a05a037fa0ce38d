pairing-this-machine-has-no = This machine has no motors, so it will be a fridge.
pairing-no-machine-shows-this = No machine shows this code. Check that its agent runs, and that it pairs with { $url }.
pairing-such-as-front-door = Such as Front door, or Drinks machine.
pairing-or-it-replaces-computer = Or it replaces the computer of
pairing-this-is-door-once = This is a door. Once it is paired, it opens for the members of { $site }.
pairing-this-is-vending-machine = This is a vending machine with the slots { $slots }.
pairing-pair = Pair
pairing-new-agent-shows-code = A new agent shows a code of twelve characters on its screen or terminal. Its settings need only this line about the federation:
pairing-pairing-code-label = Pairing code
pairing-give-it-name = Give it a name.
pairing-create-your-club-first = Create your club first. Every machine belongs to one.
pairing-agent-has-sent-key = The agent has sent a key that cannot be used.
pairing-paired-it-will-be = Paired { $name }. It will be online in a moment.
pairing-pairing-code = Pairing code: { $code }
pairing-open-desk-machines-choose = Open { $url }/desk/machines, choose “Pair a machine or door”, and enter this code.
pairing-paired-as = Paired as { $id }.
pairing-cannot-pair-with-yet = Cannot pair with { $url } yet ({ $error }). Trying again.
pairing-pair-this-machine = Pair this machine
pairing-enter-this-code-on = Enter this code on the admin pages, under Machines.
to-do-somebody-scanned-unknown-barcode = Somebody scanned an unknown barcode at { $name }
to-do-say-which-product-is = Say which product { $barcode } is.
to-do-product-came-out-unpaid = A product came out unpaid
to-do-did-it-come-out = Did it come out of { $machine }, slot { $slot }?
to-do-sale-for-waits-until = A sale for { $price } waits until somebody has looked into the machine. { $reason }
to-do-machines-agent-has-no = The machine's agent has no motor for any slot.
to-do-machines-agent-has-motors = The machine's agent has motors for { $slots } only. Use one of these slots, or ask whoever wired the machine to add { $slot } to its settings (agent.toml) and restart it.
to-do-is-offline = { $name } is offline
to-do-is-not-selling = { $name } is not selling
to-do-slot-of-cannot-sell = Slot { $slot } of { $name } cannot sell
to-do-units-are-past-best =
    { $count ->
        [one] { $product }: 1 unit is past the best-before date
       *[other] { $product }: { $count } units are past the best-before date
    }
to-do-is-sold-out = { $product } is sold out
to-do-is-nearly-sold-out = { $product } is nearly sold out
to-do-slot-of-left = { $machine }, slot { $slot }: { $left } of { $capacity } left.
menu-machines = Machines
machine-there-is-no-such = There is no such machine.
machine-if-it-did-not = If it did not come out, hand the cash back yourself.
machine-buyer-has-money-back = The buyer has the money back. Your answer only corrects the stock.
machine-it-came-out = It came out
machine-it-did-not = It did not
machine-slot = Slot { $slot }
machine-cannot-sell = Cannot sell
machine-sold-out = Sold out
machine-these-slots-are-wired = These slots are wired and still free: { $slots }.
machine-no-product-is-in = No product is in a slot yet.
machine-it-has-reported-no = It has reported no readings and no cash.
machine-sensors-and-cash = Sensors and cash
machine-do-this-only-if = Do this only if its computer has lost its journal, or if it is quarantined. A sale that was under way becomes uncertain.
machine-it-has-never-been = It has never been online.
machine-last-heard-from-on = Last heard from on { $time }.
machine-sells-nothing-and-opens = { $name } sells nothing and opens for nobody until you switch it on again.
machine-switch-off = Switch off { $name }?
machine-switch-on = Switch on
machines-switched-off = Switched off
machines-selling = Selling
machines-not-selling = Not selling
machines-machine = Machine
machines-of-which-empty = { $total }, of which { $empty } empty
machines-there-is-no-machine = There is no machine yet. Start the agent on the machine's computer, and enter the code that it shows.
machines-i-have-seen-it = I have seen it
stickers-title = Lightning codes
stickers-explained = Print this page, and stick each code on its slot. A code buys whatever is in the slot at its current price, for as long as this server is at { $address }.
stickers-need-public-address = Wallets will refuse these codes, because this server has no public address with a certificate. Set that up on the page “This server” before you print.
stickers-code-of = The Lightning code of slot { $slot }
stickers-scan = Scan with a Lightning wallet to buy

## Actions

action-machine-reset = Reset the machine
    .done = Reset { $machine_id }.
action-machine-set = Save a machine
    .done = Saved the machine { $machine_id }.

## Emails

mail-kind-alarm = Alarm
email-kind-alarm =
    .subject = a machine needs you

## Error messages

refusal-machine-heartbeat = This machine or door cannot be reached at the moment. Try again shortly, or tell the staff.
refusal-machine-quarantined = This machine is out of order until an operator has checked and reset it.
refusal-machine-uncertain = This machine has not yet reported how its last sale ended. Try again shortly, or tell the staff.

## Recorded: why a machine does not sell

recorded-machine-sales-paused = Sales are paused by { $by }: { $reason }
recorded-machine-queue = Machine { $id } has { $count } purchases waiting. Try again in a minute.
recorded-machine-off = Machine { $id } is switched off.
recorded-machine-contradicted = Machine { $id } contradicted itself and waits for a reset.
recorded-machine-not-reported = Machine { $id } has not reported yet.
recorded-machine-silent = Machine { $id } has been silent for { $ms } ms.
recorded-machine-not-ready = Machine { $id } is not ready: { $why }.
recorded-machine-owes-receipt = Machine { $id } owes the receipt of its last order.
recorded-machine-unanswered = Machine { $id } has not answered its last order.
recorded-slot-jammed = Slot { $slot_id } of { $id } is out of order until staff have looked at it.
recorded-action-late = The servers did not get to it within { $seconds } seconds, so nothing will move and nothing is charged.
recorded-call-not-waiting = This purchase is not waiting to be called.
recorded-call-not-yours = Only the buyer can call this purchase.
recorded-agent-stopped = its agent was stopped
recorded-alert-jammed = slot { $slot_id } is jammed, and off sale until it is counted or refilled
recorded-alert-no-sales = { $id } has sold nothing for unusually long
to-do-slot-jammed = It has failed twice in a row. Look at the slot, then count or refill it to put it back on sale.
to-do-count = Count
to-do-alarms-unheard = Alarms reach nobody
to-do-alarms-unheard-detail = { $count ->
    [0] If { $name } jams, raises an alarm or falls silent, nobody is told. Set up email on this server, or post alarms to a chat.
    *[other] If { $name } or another device jams, raises an alarm or falls silent, nobody is told. Set up email on this server, or post alarms to a chat.
    }

## Recorded: why an agent is not ready, or has not dispensed

recorded-agent-self-test = the self-test has not run yet
recorded-agent-journal-lost = the journal of this incarnation is lost; reset the machine
recorded-agent-first-beacon = the first beacon of this incarnation has not come yet
recorded-agent-order-missing = an order before the newest one never came
recorded-agent-blocks-unread = blocks up to { $height } were not read ({ $mark })
recorded-agent-other-roster = another roster has followed the one that ordered it
recorded-agent-too-late = it came too late
recorded-agent-other-hash = its payment hash is of another key
recorded-agent-no-slot = there is no slot "{ $slot }"
recorded-agent-latched = the drop sensor had latched
recorded-agent-not-latched = the drop sensor had not latched
recorded-agent-power-lost = power was lost around the pulse
recorded-agent-pulse-long = a pulse of { $ms } ms is too long
recorded-agent-ends = the agent ends
recorded-agent-cut-short = the pulse was cut short: the agent was told to end at once
recorded-agent-nothing-fell = the drop sensor saw nothing fall
recorded-agent-sensor-active = the drop sensor is active at rest
recorded-agent-sensor-silent = the drop sensor does not answer: { $error }
recorded-agent-line-not-at-rest = the line could not be put to rest: { $error }
recorded-agent-line-not-allowed = line { $id } is not among the allowed ones
recorded-agent-not-executable = program { $path } is not executable
recorded-agent-program-nothing = the program says that nothing was dispensed
recorded-agent-program-code = the program ended with code { $code }
recorded-agent-program-killed = the program was killed or did not end in time
recorded-driver-not-started = the driver { $path } cannot be started: { $error }
recorded-driver-died = the driver died
recorded-driver-died-with = the driver died ({ $status })
recorded-driver-hangs = the driver hangs
recorded-driver-hangs-in = the driver hangs: it did not end a { $what } in time
recorded-driver-version = the driver has interface version { $has }, and the agent needs { $needs }.x
recorded-driver-protocol = the driver broke the protocol: { $error }
recorded-driver-floods = the driver floods the agent
recorded-driver-starting = the driver is starting
recorded-driver-ended = the driver has ended
recorded-driver-board = the driver has not said yet that its board works
recorded-driver-not-free = the driver was not free for the vend
    .shown = the driver was not free for the sale

## Recorded: alerts about machines

recorded-alert-silent = { $id } is silent
recorded-alert-not-ready = { $id } is not ready
recorded-alert-not-ready-why = { $id } is not ready: { $why }
recorded-alert-quarantined = { $id } is quarantined: it signed two different receipts
recorded-alert-uncertain-why = vend { $id } on { $machine_id } is uncertain: { $why }
    .shown = sale { $id } at { $machine_id } is uncertain: { $why }
pairing-only-fob-key = { $name } is paired already, and has a new reader. Pairing gives it the key with which it recognises your fobs.
pairing-restart-for-reader = The reader has its fob key. Restart the agent to use it.
