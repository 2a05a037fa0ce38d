invite-people =
    { $count ->
        [one] One person
       *[other] { $count } people
    }
invite-can-join-with-this = { $who } can join with this link as { $role }, until { $time }.
invite-invitation-as-qr-code = The invitation as a QR code
invite-create-link = Create the link
invite-invitation = Invitation
invite-members-have-never-signed =
    { $count ->
        [one] 1 member has never signed in. Each gets an email with a link of their own, which works for { $days } days.
       *[other] { $count } members have never signed in. Each gets an email with a link of their own, which works for { $days } days.
    }
invite-more-have-no-email =
    { $count ->
        [one] 1 more has no email address.
       *[other] { $count } more have no email address.
    }
invite-invite-all = Invite all
invite-invite-all-to-sign = Invite all to sign in?
invite-send-invitations = Send invitations
invite-nobody-can-be-invited = Nobody can be invited: they have all signed in, or have no email address.
invite-hello = Hello { $name },
invite-you-can-now-sign = you can now sign in at { $club }, to see your dues and your balance, buy from the machines and manage your key fobs. Open this link on your own phone or computer:
invite-link-works-once-for = The link works once, for { $days } days. Do not pass it on.
invite-your-invitation-to-sign = { $club }: your invitation to sign in
invite-sending-invitations = Sending invitations
invite-invitations-are-on-way =
    { $count ->
        [one] The invitation is on the way.
       *[other] { $count } invitations are on the way.
    }
join-you-have-signed-in = You have signed in by email since this invitation was sent, so you no longer need it.
join-and = { $first } and { $second }
join-you-are-invited = You are invited
join-join-as = Join { $name } as { $role }.
join-club-keeps-its-members = The club keeps its members' data at another node. Open this invitation there:
join-to-join-your-browser = To join, your browser makes a key, and that takes scripts, this once. Or run this on a computer:
join-this-browsers-key-has = This browser's key has limits. Open the link in the one with which you joined.
join-you-are-signed-in = You are signed in as { $name }.
join-first-site-that-you = The first site that you join looks after you: its staff sees your tab.
join-what-shall-we-call = What shall we call you?
join-members-and-staff-of = The members and staff of your site can read your name, and so can whoever runs this node. A nickname will do. This browser becomes your key, so use your own, and no private window.
join-join = Join
join-this-invitation-is-for = This invitation is for somebody else than { $name }, who is signed in here. Open it in their own browser.

## Actions

action-invitation-accept = Accept an invitation
    .done = Accepted the invitation.
action-invitation-cancel = Cancel an invitation
    .done = Cancelled the invitation.
action-invitation-make = Create an invitation
    .done = Created the invitation.
join-as-known = You join as { $name }. The club's other members can see this name. This browser becomes your key, so use your own, and no private window.
