calendars = Calendar feeds
calendars-purpose = Let members see bookings and tasks in their calendar app.
calendars-purpose-for-members = See your bookings and tasks in your own calendar app.
calendars-about = Each member can create secret addresses for their calendar app: one with their own bookings and tasks, and one for each tool. A tool’s calendar shows when it is booked, but not by whom. An address stops working when its member revokes it or leaves the club.
calendars-switch-on = Switch on calendar feeds
calendars-switch-off = Switch off calendar feeds
calendars-switch-off-warning = All members’ addresses stop working until you switch the feeds on again.
calendars-are-off = Your club has not switched on calendar feeds.
calendars-subscribe = Subscribe in your calendar app
calendars-intro = Create an address, and add it to your calendar app as a subscription. Anybody who has the address can read that calendar.
calendars-own = My bookings and tasks
calendars-gone = A calendar that no longer exists
calendars-create = Create an address
calendars-replace = Replace the address
calendars-revoke = Revoke
calendars-old-address-ends = The present address stops working at once.
calendars-created = Its address was created on { $time }.
calendars-address-created = The address is created.
calendars-shown-once = Copy it now, because it is shown only once, and paste it into your calendar app as a subscription.
calendars-address = Calendar address
calendars-open-in-app = Open it in my calendar app
calendars-revoked = There is no calendar at this address. It may have been revoked.
calendars-tool-booked = { $tool } is booked

## Actions

action-calendar-allow = Switch calendar feeds on or off
    .done = The setting is saved.
action-calendar-set = Create or revoke a calendar’s address
    .done = The old address no longer works.

## A member's copy of their data

data-section-calendar-feed = Calendar feeds
