chats = Chat notices
chats-purpose = Post what happens in the club to Matrix, Discord or Slack.
chats-intro = Post a notice to your chat when the club opens, a tool breaks or a member writes to everybody.
chats-need-custodian = Only the club’s data custodians can keep a chat’s address.
chats-add = Add { $service }
chats-add-note = A first notice is posted to check the address, which is then kept in this node’s vault. Everybody in the chat can read the notices, and so can the company that runs it.
chats-name = Name
chats-name-help = The name of the room or channel, such as general.
chats-homeserver = Homeserver
chats-homeserver-help = Such as https://matrix.example.org. In Element, it is under Help & About.
chats-room = Room ID
chats-room-help = It begins with an exclamation mark. In Element, it is in the room’s settings under Advanced.
chats-user = User name
chats-user-help = Of an account that you use only for these notices, and that has joined the room.
chats-token = Password or access token
chats-token-help = The password is used once and is not kept. For an account without one, leave the user name empty and paste an access token that does not expire.
chats-url = Webhook address
chats-url-discord = Copy it from the channel’s settings, under Integrations and then Webhooks.
chats-url-slack = Create a Slack app, switch on Incoming Webhooks, and copy the address for your channel.
chats-notices = Post a notice when
chats-choose-notices = Choose the notices
chats-choose-one = Choose at least one kind of notice.
chats-connect = Connect
chats-connected = The chat is connected. You should see a first notice there.
chats-removed = The chat is removed, and its address is deleted.
chats-not-on-standby = This node is a standby, which sends no notices. Add the chat at the node that votes.
chats-no-such-chat = The club has no such chat.
chats-too-many-tries = You have tried this very often. Try again in an hour.
chat-notice-space = The club opens or closes
chat-notice-messages = A member writes to everybody
chat-notice-tasks = The club has a new chore
chat-notice-tools = A tool is locked or repaired
chat-notice-alarms = A machine jams, falls silent or raises an alarm, which otherwise only staff see
chat-notice-applications = Somebody applies to join, without their name
chat-address-wrong = Paste the whole webhook address, beginning with https://.
chat-homeserver-wrong = Enter the homeserver’s address, such as https://matrix.example.org.
chat-room-wrong = Enter the room’s ID, which begins with an exclamation mark, and not its name or address.
chat-token-wrong = Paste the access token alone, without spaces.
chat-token-refused = The homeserver does not accept this access token. If it is a password, enter the user name too.
chat-token-expires = This access token would soon expire. Enter the account’s user name and password, or ask the homeserver’s administrator for a token that lasts.
chat-login-refused = The homeserver has refused the login with the status { $code }. Check the user name and the password. If it takes no passwords, use an access token.
chat-not-in-room = The account may not write to this room. Check the room’s ID, and that the account has joined it.
chat-refused = The chat has refused the notice with the status { $code }. Check that the address is complete, and that it is for this service.
chat-address-blocked = Notices go only to public addresses that begin with https://. For a chat in your own network, ask whoever runs the server to add its host and port to the setting webhooks.private.
chat-unreachable = The notice could not be posted: { $why }.
chat-node-sends-nothing = This node’s settings forbid it to send webhooks, and so chat notices too.
webhook-custodians = the club’s data custodians
recorded-chat-no-address = the vault is sealed, or does not have the chat's address

## Notices

notice-connected = { $club } will post notices here.
notice-open = { $club } is open.
notice-closed = { $club } is closed.
notice-a-member = a member
notice-message = Message from { $name }: { $text }
notice-task = New chore: { $title }
notice-tool-locked = “{ $tool }” is locked: { $reason }
notice-tool-repaired = “{ $tool }” can be used again. The fault was: { $reason }
notice-alarm = Alarm at { $machine }: { $words }
notice-application = Somebody has applied to join { $club }.

## Actions

action-chat-set = Save a chat
    .done = The chat is saved.
