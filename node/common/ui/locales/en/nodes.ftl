overview-this-one = This one
overview-has-signed-two-histories = Has signed two histories
servers-with-standby-your-club = With a standby, your club can go on if this server is lost.
servers-standby-has-copy-of = A standby has a copy of everything, and can take over. Once there are four servers, they all vote, and any one may fail.
servers-of-servers-that-vote = Of the { $all } servers that vote, { $needed } have to work.
servers-only-can-read-your = Only { $node } can read your members' personal data. So that they outlast it, add a second data custodian under Settings.
servers-invite-server = Invite a server
servers-catching-up = Catching up
servers-shut-out = Shut out
servers-standby = Standby
servers-votes = Votes
servers-needs-bitcoin-backend-before = needs a bitcoin backend before it can vote
servers-make-operator = Make { $name } an operator
servers-can-then-sign-in = { $name } can then sign in at { $node }, and has a say in all decisions of the federation.
servers-let-vote-alone = Let { $name } vote alone
servers-all-other-servers-become = All other servers become its standbys. Nothing is lost, and the club then depends on { $name }.
servers-remove = Remove { $name }
servers-gets-no-more-data = { $name } gets no more data, once enough servers have approved. Its operator keeps their role until a decision ends it.
servers-ask-for-code-that = Ask { $name } for the code that their server shows, and accept only if it is this one:
servers-standby-gets-copy-of = A standby gets a copy of the whole ledger. While only one server votes, a standby can also take over from it. Accept only somebody whom you trust with that.
servers-asks-to-add-server = { $name } asks to add the server { $node }
servers-proposed-add-standby = Proposed: add the standby { $node }
servers-proposed-remove = Proposed: remove { $node }
servers-proposed-votes-alone = Proposed: { $node } votes alone
servers-proposed-moves-to = Proposed: { $node } moves to { $address }
servers-proposed-server-gets-another = Proposed: a server gets another key
servers-send-this-link-to = Send this link to the person who is to run another server. It works for seven days.
servers-they-install-dctrl-and = They install DCTRL, and paste the link into its set-up page. Their server then appears under Decisions, where you accept it.
servers-their-server-has-to = Their server has to reach yours, but yours need not reach theirs.
servers-invitation-to-run-server = An invitation to run a server
servers-install-dctrl-on-your = Install DCTRL on your own server, and open the link that it prints. Choose "I have an invitation to a federation" there, and paste the whole address of this page.

## Actions

action-node-propose = Propose a change to the nodes
    .done = Proposed the change. The nodes have to approve it.
action-node-withdraw = Withdraw a change to the nodes
    .done = Withdrew it.
