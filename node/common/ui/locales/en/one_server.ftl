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
one-server-menu-federation = Decisions
one-server-overview-who-answers-for-federation = Who is responsible for this server
one-server-overview-you-are-operator-of = You run this server, but have no role at { $sites }. A club's admin can give you one. You can also create a club of your own.
one-server-books-need-upgrade = The whole books need protocol version 3. An admin can upgrade under Decisions.
one-server-settings-take-everything-along-to = Export members, plans and balances to another server, or import them here.
one-server-decisions-change-federation-roles = Change roles on this server
one-server-decisions-make-somebody-operator-copayer = Give somebody a role for the whole server, such as admin, or take it away.
one-server-reports-whole-federation = Everything on this server
one-server-action-member-leave = Close my account
    .done = Your account is closed.
one-server-operations-your-server-is-accepted = Your server is accepted. Now those who invited you have to make you one of their admins.
one-server-wallet-wallet-is-used-as = The wallet is used as soon as more than half of the admins have approved it under Decisions. Payments to older addresses still count.
one-server-servers-they-install-dctrl-and = They install DCTRL, and paste the link into its set-up page. Their server then appears under Decisions, where you accept it.
one-server-pairing-new-agent-shows-code = A new agent shows a code of twelve characters on its screen or terminal. Its settings need only this line about your server:
