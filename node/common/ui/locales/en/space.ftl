space = Open or closed
space-purpose = Publish whether the club is open, in the SpaceAPI format.
space-intro = Tell members, your website and SpaceAPI apps whether the club is open. Everybody can then read that and what you enter here, but not who is there.
space-publish = Publish
space-stop = Stop publishing
space-stop-warning = The address stops answering, and members and chats are no longer told when the club opens.
space-not-published = This club does not publish whether it is open.
space-open = Open
space-closed = Closed
space-unknown = Unknown
space-switch-silent = The switch does not report, so nobody knows whether the club is open.
space-announce = Announce that we are open
space-take-back = End the announcement
space-change = Change the announcement
space-announced-until = It is announced as open until { $time }.
space-for-programs = For websites and apps
space-address = SpaceAPI address
space-address-help = Add this address to the directory at spaceapi.io, or give it to your website.
space-sources = When the club counts as open
space-sources-help = It is open while somebody has announced that on their home page, or while the door or the switch says so.
space-door = While this door is open to everyone
space-switch = While this switch is on
space-no-sensors = To use a switch, connect it as a sensor to one of the club’s doors or machines. It then appears here.

## Actions

action-space-set = Save the club’s public status
    .done = The settings are saved.
action-space-announce = Announce that the club is open
    .done = The announcement is updated.
