workshop = Workshop
workshop-about = Tools, trainings and bookings
workshop-tool = Tool
workshop-tools = Tools
workshop-training = Training
workshop-trainings = Trainings
workshop-use-of-tool = Use of a tool
workshop-minutes = { $minutes } min
workshop-hours = { $hours } h
workshop-hours-minutes = { $hours } h { $minutes } min
workshop-of-which-free = { $time } of it included in your plan
workshop-counts-for-members = It counts only while you are a member.
workshop-no-such-tool = Your clubs have no such tool.
workshop-no-such-training = There is no such training.
workshop-look-again = Check again
equipment-no-such-thing = Your club does not lend this.

## A member's tools

workshop-tools-and-bookings = Tools and bookings
workshop-your-club-has-no-tools = Your club has no tools here yet.
workshop-all-tools = All tools
workshop-settings-of-tool = Settings of this tool
workshop-free = Available
workshop-free-until = Available until { $time }
workshop-booked-until = Booked until { $time }
workshop-use-unknown = This server cannot see whether the tool is in use. If somebody else is using it, it does not start for you, and you pay nothing. If you have started it, you can still end your session.
workshop-not-booked = Not booked
workshop-tools-on-day = Use of tools on { $day }
workshop-charged-daily = A day's sessions are taken from your balance together, shortly before midnight.
workshop-in-use = In use
workshop-locked = Locked
workshop-yours-until = Yours until { $time }
workshop-not-ready = Not set up yet
workshop-you-may-use = You may use it
workshop-top-up-first = Top up your balance first
workshop-needs-training = You need a training first
workshop-ask-trainer = You need a training before you can book or start this tool. Ask one of the club's trainers.
workshop-does-not-lapse = Does not lapse
workshop-valid-until = Valid until { $day }
workshop-lapsed = Lapsed after { $day }
workshop-no-charge = No charge
workshop-per-session = { $price } per session
workshop-per-hour = { $price } per hour of use
workshop-per-kwh = { $price } per kWh
workshop-plan-includes =
    { $count ->
        [one] The plan “{ $plan }” includes { $count } free hour each month.
       *[other] The plan “{ $plan }” includes { $count } free hours each month.
    }
workshop-your-balance = Your balance: { $amount }
workshop-debt-blocks = While you owe the club more than it allows, you cannot book or start this tool.
workshop-balance-is-empty = If a session overdraws your balance, you must top it up before you use a paid tool on another day.
workshop-hold-fob = Hold your fob to the tool's reader to switch it on, and again when you are done.
workshop-switch-on = Switch it on
workshop-is-starting = It is being switched on. If nothing happens, check that its plug has power. You pay nothing until it is on.
workshop-yours-since = You have been using it since { $time }.
workshop-end-session = End the session
workshop-end-again = Try again
workshop-end-their-session = End somebody else's session
workshop-is-ending = It is switched off as soon as it is idle. A job that is running is not interrupted.
workshop-my-sessions = My sessions
workshop-older-sessions = What you paid for earlier sessions is on the statement of your balance.
workshop-materials = Materials
workshop-pay-from-balance = Pay from my balance

## Bookings

workshop-calendar = Calendar
workshop-my-bookings = My bookings
workshop-book-a-time = Book a time
workshop-choose-day = Book…
workshop-book = Book
workshop-from = From
workshop-until = Until
workshop-earlier-means-next-day = An end before the start is on the next day.
workshop-last-day = Last day, for a booking of several days
workshop-booking-rules = A booking lasts up to { $length }, and begins within { $days } days. Bookings that each member can hold at a time: { $count }.
workshop-no-show-rule = A booking is released if the tool is not started within { $minutes } minutes.
workshop-you-have-booked = You have booked { $tool } for { $time }.
workshop-your-booking = Your booking
workshop-booked = Booked
workshop-all-day = All day
workshop-earlier = Previous week
workshop-next-week = Next week
workshop-cancel = Cancel…
workshop-cancel-booking = Give up this booking?
workshop-release = Release this time
workshop-cancel-note = Others can then use the tool at this time: { $time }.

## Visitors

workshop-visit-title = Visiting { $club }
workshop-visit-note = { $club } accepts your training. It will see your member id and your use of its tools, and charge that use to a balance that you have there. You settle it with that club.
workshop-visit-agree = Agree and use their tools
workshop-visit-end = Stop visiting
workshop-visit-end-note = You can then no longer book or start this club's tools, and your bookings are cancelled. What you owe there stays.
workshop-you-are-banned = This club does not let you use its tools at the moment.
workshop-allow-fob-note = { $fob }: if the reader refuses it, press this within two minutes. You need to do that only once.
workshop-allow-fob = That was my fob
workshop-visitors = Visitors from other clubs
workshop-visitors-note = They have a training that you accept, and have agreed to pay. Their names stay with their own clubs, so you see their member ids.
workshop-visitor = Visitor { $id }
workshop-ban = Ban
workshop-banned = Banned
workshop-allow-again = Allow again

## Faults and service

workshop-upkeep = Faults and service
workshop-report-fault = Report a fault
workshop-report-note = This locks the tool and tells its maintainers. A job that is running goes on, so use the emergency stop if there is danger.
workshop-photo = Photo
workshop-photo-optional = Photo (optional)
workshop-not-a-photo = This file is not a photo. Choose a JPEG, PNG or WebP picture, or leave it out.
workshop-no-photo = This report has no photo, or the fault has been mended.
workshop-lock-tool = Lock the tool
workshop-is-locked = This tool is locked because of a fault. Only its maintainers can start it.
workshop-unlock = Unlock the tool
workshop-unlock-note = Unlock it once all of this is mended. The reports are then deleted.
workshop-service-due = Service due
workshop-used-so-far = It has been used for { $time }.
workshop-used-since = It has been used for { $time } since its service on { $day }.
workshop-service-interval = A service is due after every { $hours } h of use.
workshop-record-service = Record a service
workshop-service-note = The hours of use are counted from zero again.
workshop-it-is-serviced = It has been serviced

## Trainings

workshop-training-title = Training: { $name }
workshop-record = Record a training
workshop-record-training = Who has had this training?
workshop-record-by-fob = Trainers can also do this at the tool: switch it on with your fob, have the learner hold theirs to the reader straight away, then hold yours to it again within ten seconds.
workshop-who-has-it = Members with this training: { $count }
workshop-search-for-rest = Search by name to find the other { $count }.
workshop-trainer = Trainer
workshop-maintainer = Maintainer
workshop-roles = Roles
workshop-appoint = Appoint a trainer or maintainer
workshop-appoint-note = Somebody who does not have this training yet gets it too. Trainers see the full names of all members.
workshop-withdraw = Withdraw
workshop-withdraw-training = Withdraw the training
workshop-withdraw-note = { $name } can then no longer start these tools, and is told by email.
workshop-add-training = Add a training
workshop-no-trainings = There are no trainings yet. A new tool that needs one gets one of the same name.
workshop-covers = Tools: { $tools }
workshop-members-and-trainers = Members and trainers
workshop-remove-training-note = Everybody loses this training, and with it the tools that it covers. This cannot be undone.
workshop-import = Import trainings
workshop-import-note = Upload a spreadsheet with the columns Name or Email, Training and Date. It can also have one row for each member and one column for each training, with a date or an x in it. You check the result before anything is saved.
workshop-import-file = List of trainings
workshop-import-no-column = It needs a column “Training”, or columns that are named after your trainings: { $names }
workshop-import-too-many = It has more than { $most } trainings. Split it into several files.
workshop-import-future = This day is in the future.
workshop-import-no-member = No member has this name, email address or number.
workshop-import-which-member = This fits more than one member. Check the name and the email address.
workshop-import-no-training = The club has no training of this name. Write one of these, or add it first: { $names }
workshop-import-known = This member has the training already.
workshop-equipment = Equipment to lend
workshop-import-another = Upload a corrected file
workshop-import-no-day = It has no date, so it counts from today.
workshop-import-count =
    { $count ->
        [one] Import { $count } training
       *[other] Import { $count } trainings
    }
workshop-imported = Trainings imported: { $count }. Left out because of a mistake: { $faults }.

## Admin pages

workshop-is-off = Control who may use the laser cutter or the lathe, take bookings, and charge for their use. Tools can be switched through smart plugs, but work without them too.
workshop-switch-workshop-on = Switch the workshop on
workshop-switch-workshop-off = Switch the workshop off
workshop-no-tools = There are no tools yet. Add the first one, such as the laser cutter.
workshop-add-tool = Add a tool
workshop-to-do = To do
workshop-calendar-and-faults = Calendar and faults
workshop-remove-tool-note = Its bookings are cancelled, and a session that is running is not charged. Its figures stay in the report.
workshop-rules = Rules
workshop-starts-by-fob = It starts with a fob.
workshop-starts-by-phone = It starts with a fob or a phone.
workshop-works-offline = Without a network, fobs work for { $hours } h.
workshop-cannot-be-booked = It cannot be booked.
workshop-prices = Prices
workshop-prices-need-balances = Prices are charged to members' balances, which your club does not keep yet.
workshop-add-material = Add a material
workshop-add-free-hours = Add free hours
workshop-who-may-use = Who may use it
workshop-open-to-members = All members may use it without a training. You can change that under Rules.
workshop-nobody-may = Nobody may use it, because it needs a training and accepts none.
workshop-accept-training = Accept another training
workshop-accept-note = If it is another club's, that club decides who has it. Its members then see this tool, and can book, use and lock it as visitors.
workshop-stop-accepting = Stop accepting it
workshop-stop-accepting-note = Whoever has only this training can no longer start the tool.

## Plugs

workshop-plug-and-reader = Plug and reader
workshop-plug = Plug
workshop-reader = Fob reader
workshop-wired-reader = Reader { $number } on the computer
workshop-extractor = Plug of the extractor
workshop-no-plug = No plug
workshop-no-agent = Members can book this tool, but nothing switches or meters it yet. That takes a small computer in the workshop, which talks to your plugs.
workshop-no-plug-note = Members can book this tool, but nothing switches or meters it until you choose its plug.
workshop-pair-computer = Pair the workshop's computer
workshop-pairing-note = This is a workshop's computer. Once it is paired, choose a plug on each tool's page.
workshop-computer = The workshop's computer
workshop-choose-plug = Choose a plug
workshop-choose-plug-at = Choose a plug at { $computer }
workshop-connect-note = The lists show what is connected to the workshop's MQTT broker. If a plug is missing, check its MQTT settings and load this page again.
workshop-disconnect = Disconnect
workshop-disconnect-note = Nobody can switch the tool on any more. A job that is running goes on.
workshop-goes-off = Switched off
workshop-off-unmeasured = When its user ends the session
workshop-off-when-ended = When its user has ended the session, and it draws { $watts } W or less
workshop-off-when-idle = At { $watts } W or less, after { $minutes } min or when its user has ended the session
workshop-test-plug = Test the plug
workshop-test-note = This gives the tool power for a few seconds. First make sure that its own switch is off, and that nobody is working on it.
workshop-switch-on-briefly = Switch it on briefly
workshop-untested = Not tested
workshop-untested-note = Nobody can start the tool until its plug has passed the test.
workshop-testing = Testing
workshop-testing-note = This takes a few seconds. Watch whether the right plug switches.
workshop-test-passed = Test passed
workshop-test-passed-note = The plug switches, and stays off after a power cut. The tool still needs its own emergency stop and no-volt release.
workshop-test-failed = Test failed
workshop-test-no-answer = The tool's or the extractor's plug did not answer. Check that it has power and is connected to the broker.
workshop-test-unsafe = The plug did not confirm that it stays off after a power cut and has no timer. Update its firmware. On an older Shelly, switch off the login of its web page.
workshop-test-in-use = The plug is already on. Once the tool is idle, unplug it for a moment and test again.
workshop-test-no-meter = The plug does not report its power. If it cannot measure, press Change and enter 0 watts.

## Report

workshop-report = Use and income
workshop-not-used-yet = No tool has been used yet.
workshop-month = Month
workshop-sessions = Sessions
workshop-by-visitors = By visitors
workshop-hours-of-use = Hours of use
workshop-time-in-use = Time in use
workshop-energy = Energy in kWh
workshop-no-shows = No-shows
workshop-income = Income
workshop-income-use = For use
workshop-income-material = For material
workshop-log = Who used which tool
workshop-log-retention = Sessions are kept for { $days } days.
workshop-name-or-tool = Name or tool
workshop-unknown-fob = Nobody who can be charged

## Actions

action-workshop-set = Switch the workshop on or off
    .done = The workshop's setting is saved.
action-workshop-visit = Visit another club's workshop
    .done = Your choice is saved.
action-workshop-ban = Ban or allow a visitor
    .done = The change applies from their next start on.
action-training-set = Save a training
    .done = The list of trainings is saved.
action-training-record = Record a training
    .done = The training of { $member_id } is recorded.
action-training-withdraw = Withdraw a training
    .done = { $member_id } no longer has this training.
action-training-appoint = Appoint a trainer or maintainer
    .done = The roles of { $member_id } are saved.
action-tool-set = Save a tool
    .done = { $rules_name } is saved.
action-tool-remove = Remove a tool
    .done = The tool is removed.
action-tool-accept = Accept a training
    .done = The tool's trainings are saved.
action-tool-offer = Set a material or free hours
    .done = The tool's prices are saved.
action-tool-connect = Choose a tool's plug
    .done = The plug and the reader are saved.
action-tool-test = Test a plug
    .done = The test has begun.
action-tool-lock = Report a fault
    .done = The tool is locked. Thank you for reporting it.
action-tool-maintain = Unlock or service a tool
    .done = Your work on the tool is recorded.
action-tool-start = Switch a tool on
    .done = The tool is being switched on.
action-tool-stop = End a session
    .done = The session ends as soon as the tool is idle.
action-tool-take = Pay for material
    .done = { $count } × { $material_name } is paid from your balance.
action-booking-make = Book a tool
    .done = The tool is booked.
action-booking-cancel = Cancel a booking
    .done = The booking is cancelled.

## Emails, and what the ledger and the agent write

mail-kind-workshop = Workshop
email-kind-workshop =
    .subject = news from the workshop
recorded-training-lapses = Your training “{ $name }” lapses after { $day }. A trainer can renew it.
recorded-training-withdrawn = Your training “{ $name }” has been withdrawn.
recorded-booking-cancelled = Your booking of “{ $name }” on { $day } at { $time } has been cancelled.
recorded-booking-released = You did not start “{ $name }” on { $day } at { $time }, so your booking was released.
recorded-tool-service = “{ $name }” is due for a service.
recorded-tool-locked = “{ $name }” has been locked because of a fault.
recorded-tool-range = Enter a number from { $least } to { $most }.
recorded-booking-length = This tool can be booked for up to { $minutes } minutes.
recorded-booking-ahead = This tool can be booked up to { $days } days ahead.
recorded-broker-silent = the broker at { $address } does not answer
recorded-broker-refused = the broker at { $address } has refused `mqtt.user` or `mqtt.password`
recorded-broker-certificate = the broker at { $address } has not shown the certificate in `mqtt.certificate`
recorded-broker-certificate-unread = `mqtt.certificate` cannot be read: { $why }
recorded-lock-plug = { $id } does not answer, or has not confirmed its timer

## A member's copy of their data

data-section-qualification = Trainings
data-section-workshop-visitor = Visits to other clubs' workshops
data-section-booking = Bookings
data-section-tool-session = Use of tools
data-section-tool-fault = Faults that you reported
