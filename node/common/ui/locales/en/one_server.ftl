# What a club with one server reads in place of the words of a federation. Whole words are replaced,
# and of two phrases that begin alike, the first that fits.
one-server-words =
    Lightning node → Lightning node
    bitcoin node → bitcoin node
    Bitcoin node → Bitcoin node
    invitation to a federation → invitation to a federation
    in the old federation → on the old server
    node → server
    Node → Server
    nodes → servers
    Nodes → Servers
    site → club
    Site → Club
    sites → clubs
    Sites → Clubs
    federation → club
    Federation → Club
    federations → clubs
    Federations → Clubs
    operator → admin
    Operator → Admin
    operators → admins
    Operators → Admins

# These replace the message of the same name as a whole.
one-server-overview-who-answers-for-federation = Who is responsible for this server
one-server-overview-you-are-operator-of = You run this server, but have no role at { $sites }. A club's admin can give you one. You can also create a club of your own.
one-server-settings-take-everything-along-to = Export members, plans and balances to another server, or import them here.
one-server-decisions-change-federation-roles = Change roles on this server
one-server-decisions-make-somebody-operator-copayer = Give somebody a role for the whole server, such as admin, or take it away.
one-server-reports-whole-federation = Everything on this server
one-server-action-member-leave = Close my account
    .done = Your account is closed.
one-server-pairing-new-agent-shows-code = A new agent shows a code of twelve characters on its screen or terminal. Its settings need only this line about your server:
