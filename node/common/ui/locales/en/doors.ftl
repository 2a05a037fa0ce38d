door-come-in = Come in.
door-list-is-too-old = The door's list is too old. It gets a new one when its network is back.
door-has-no-list = The door has no list yet.
door-does-not-know-time = The door does not know the time. It needs its network back.
door-please-close-door = Please close the door.
door-this-fob-does-not = This fob does not open this door. If you are a member, your page says why.
door-nobody = nobody
door-by-fob-or-phone = By fob or phone.
door-by-fob = By fob.
door-without-network-for-up = Without a network for up to { $hours } h; fobs on its list: { $listed }.
door-for = For: { $who }.
door-it-pays-day-everywhere = It pays { $day } a day everywhere.
door-it-pays-day-at = It pays { $day } a day at { $site }.
door-blocked = Blocked.
door-not-confirmed-it-works = Not confirmed: it works at { $site } only, for doors and a balance there.
door-not-at-this-time = This fob does not open the door at this time.
door-it-opens-doors-and = It opens doors, and can pay only from a balance at a site.
door-its-pin-is-blocked = Its PIN is blocked.
door-it-pays-day-everywhere-and = It pays { $day } a day everywhere, and { $with_pin } once it has a PIN.
door-it-pays-day-at-and = It pays { $day } a day at { $site }, and { $with_pin } once it has a PIN.
door-it-pays-day-everywhere-and-with = It pays { $day } a day everywhere, and { $with_pin } with its PIN.
door-it-pays-day-at-and-with = It pays { $day } a day at { $site }, and { $with_pin } with its PIN.
door-opened = Opened
door-unknown-fob = An unknown fob
door-closed-fob-is-blocked = Closed: the fob is blocked
door-closed-door-is-for = Closed: the door is for other roles
door-closed-dues-are-unpaid = Closed: dues are unpaid
door-closed-membership-is-suspended = Closed: the membership is suspended or over
door-closed-fob-is-from = Closed: the fob is from another site, and not confirmed
door-closed-door-is-switched = Closed: the door is switched off
door-closed-fob-was-not = Closed: the fob was not on the list yet
door-closed-list-was-too = Closed: the list was too old
door-closed-door-had-no = Closed: the door had no list
door-closed-door-did-not = Closed: the door did not know the time
door-closed-outside-hours = Closed: outside the opening hours
door-closed-too-late = Closed: the request by phone reached the door too late
door-forced-open = Forced open
door-held-open = Held open
door-without-network = { $what } (without a network)
door-opened-by-phone = Opened by phone
door-opened-to-everyone = Opened to everyone
door-locked-again = Locked again
door-all-day = { $days }, all day
door-until-next-day = { $days }, { $from }–{ $until } the next day
door-hours-no-effect = { $hours }; no effect while all members may enter at any time
menu-doors = Doors
doors-door = Door
doors-today = Today
doors-yesterday = Yesterday
doors-day = Day
doors-pair-door = Pair a door
doors-there-is-no-door = There is no door yet. Start the agent on the door's computer, and enter the code that it shows.
doors-access-log = Access log
doors-log-retention = It keeps the last 1,000 entries of each door, for { $days } days.
doors-nobody-has-come-yet = Nobody has come yet.
doors-name-or-door = Name or door
doors-who-may-enter = Who may enter
doors-nobody = Nobody
doors-opens-with = Opens with
doors-fob-or-phone = A fob or a phone
doors-fob = A fob
doors-without-network = Without a network
doors-fobs-work-for-hours = Fobs work for { $offline_hours ->
        [one] an hour
       *[other] { $offline_hours } hours
    }
doors-opening-hours = Opening hours
doors-hours-explained = Somebody enters whenever one of their roles or groups may. Times are in the zone { $zone }.
doors-hours-note = Once members have hours, they enter only then. So do staff and operators, unless you tick their own role under Change.
doors-hours-for = For
doors-add-hours = Add opening hours
doors-remove-hours = Remove these opening hours?
doors-then-at-any-time = Everybody with the role { $who } can then enter at any time.
doors-at-any-time = Who may enter at any time
doors-open-to-everyone = Open to everyone
doors-unlock = Unlock
doors-unlock-note = Anybody can then walk in without a fob. If the door loses its network, it stays open until this time is over.
doors-unlocked-until = It is open to everyone until { $time }.
doors-lock-again = Lock again
hours-write-time-like = Write a time like 8:00 or 22:30.
hours-write-days-like = Write days like mon-fri, sat,sun or daily.

## Actions

action-door-open = Open a door
    .done = The door is opening.
action-door-set = Change the door
    .done = Saved the door { $name }.
action-door-hours = Change the opening hours of a door
    .done = The opening hours are saved.
action-door-unlock = Open a door to everyone
    .done = The order is on its way to the door.

## A member's copy of their data

data-section-door-entries = Door entries
