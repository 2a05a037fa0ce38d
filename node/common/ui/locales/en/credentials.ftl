## The list of what dismissed people and lost devices have left behind

review = Review access
review-purpose = Confirm or end what a dismissed person or a lost device has left behind.
review-intro = Somebody who should no longer have access could be holding these. Confirm what you know to be right, and end the rest.
review-none = Nothing waits for a review. When somebody loses a role or a device, what they have made is listed here.
review-to-do =
    { $count ->
        [one] 1 address, fob, key or account waits for your review.
       *[other] { $count } addresses, fobs, keys or accounts wait for your review.
    }
review-to-do-stopped =
    { $count ->
        [0] Nothing has stopped working yet.
        [one] 1 has stopped working.
       *[other] { $count } have stopped working.
    }
review-cause-changed = Changed by { $name }
review-cause-role = Made by { $name }, who no longer has that role
review-cause-device = Made on a lost device of { $name }
review-cause-custody = Made by { $name } through a former data custodian
review-cause-unknown = Made by somebody who no longer has that role
review-has-stopped = This has stopped, because whoever made it has lost their role or their device.
review-address-waits = This email address gives fewer rights, and no invitation, until it is confirmed.
review-what = What
review-made = Made
review-stopped = Stopped
review-limited = Limited rights
review-works = Works
review-works-until = Works until { $day }
review-confirm = Confirm
review-end = End
review-confirm-all = Confirm all { $count }
review-end-all = End all { $count }
review-confirm-note = They go on working, or start again, and you stand behind them from now on.
review-end-note = All { $count } stop working for good. Members need new fobs and addresses, and accounts have to be entered again.
review-show-all = Show all { $count }
review-done = Done. Anything that is still listed has to be reviewed singly, or by somebody else.
action-credential-review = Confirm or end access
    .done = Saved.
data-section-credential = Access that waits for the club's review

credential-address = Email address of { $name }
    .end = It gets no email and signs nobody in. Enter the right address on the member's page.
credential-api-key = API key { $label }
    .end = The key is revoked.
credential-application = Application { $label }
    .end = The application is removed, and its members are logged out.
credential-bank-account = Bank account { $label }
    .end = It is taken off invoices. Enter the right one in the settings.
credential-card-account = Stripe account { $label }
    .end = Card payments are disconnected.
credential-first-key = First key of { $name }
    .end = All their devices are signed out. They can sign in by email, and get full rights again by a recovery.
credential-fob = Fob of { $name }
    .end = The fob is blocked.
credential-role = { $name } as { $label }
    .end = They lose this role, and what they have made with it is listed too.
credential-webhook = Webhook or chat { $label }
    .end = It is removed.

## Custody

custody = Clubs on this server
custody-purpose = Choose whose personal data this server keeps, and whose email it sends.
custody-intro = For these clubs, { $node } keeps the keys to personal data, sends email from its mail account, signs members in and can charge their cards. Only its operator can accept a club or end that.
custody-none = This server keeps no club's data, and none has asked.
custody-not-here = This server is not one of the club's data custodians, so it does not send its email.
custody-club = Club
custody-asks = Asks you
custody-kept = Kept here
custody-accept = Accept
custody-decline = Decline
custody-end = End custody
custody-end-note = This server stops working for { $club }. Its other data custodians go on.
custody-end-only = { $club } has no other data custodian. It gets no email and takes no cards until it has found one, to which this server then hands its keys.
custody-offer = The node { $node } keeps the personal data of the club at { $site }, sends its email and signs its members in.
action-custody-end = End custody
    .done = This server no longer works for the club.

## Routes

origins-not-for-programs = A token or a program's key cannot be used for this. Open the page in a browser that is signed in.
origins-own-device = This needs a device of your own. Sign in with a passkey or your password.

## Emails

security-email-somebody = somebody
security-email-own-address =
    On { $time }, the email address of your account was changed. Sign-in links and invoices no longer come here.

    If you did not ask for that, tell the board at once.
    .subject = your email address was changed
security-email-own-iban =
    On { $time }, the IBAN in your details was changed.

    If you did not ask for that, correct it on the page below, and tell the board.
    .subject = your IBAN was changed
security-email-own-address-and-iban =
    On { $time }, the email address and the IBAN of your account were changed. Sign-in links and invoices no longer come here.

    If you did not ask for that, tell the board at once.
    .subject = your email address and IBAN were changed
security-email-own-guardian =
    On { $time }, the guardian's email address in your details was changed. Invoices for a minor go there.

    If you did not ask for that, tell the board at once.
    .subject = your guardian was changed
security-email-own-saved =
    On { $time }, the club saved your details.

    Please check the IBAN and any guardian on the page below, and tell the board if they are wrong.
    .subject = please check your details
security-email-guardian = On { $time }, the email address of the guardian of { $name } was changed. Their page shows who did that.
    .subject = a member's guardian was changed
security-email-address = On { $time }, the email address of { $name } was changed. Their page shows who did that.
    .subject = a member's email address was changed
security-email-iban = On { $time }, the IBAN of { $name } was changed. Their page shows who did that.
    .subject = a member's IBAN was changed
security-email-address-and-iban = On { $time }, the email address and the IBAN of { $name } were changed. Their page shows who did that.
    .subject = a member's email address and IBAN were changed
security-email-bank-account = On { $time }, { $name } changed the bank account on the club's invoices. Please check that it is the club's.
    .subject = the club's bank account was changed
security-email-card-account = On { $time }, { $name } chose the Stripe account to which card payments go. Please check that it is the club's.
    .subject = card payments were connected
security-email-review = Addresses, fobs, keys or accounts were made by { $name } with a role or a device that is gone. Some may have stopped working, and others stop in 30 days. Please confirm or end them on the page below.
    .subject = please review who has access
security-email-reminder = Addresses, fobs, keys or accounts that were made by { $name } stop working within a week, unless you confirm them on the page below.
    .subject = access ends within a week
security-email-stopped = Addresses, fobs, keys or accounts that were made by { $name } have stopped working, because nobody has confirmed them. You can still do that on the page below.
    .subject = access has stopped
security-email-custody-offered = The club at { $name } asks your server to keep its members' personal data and to send its email. Nothing happens unless you accept.
    .subject = a club asks for your server
security-email-custody-accepted = The node { $name } is now a data custodian of the club, so its operator can read the members' personal data. If the board did not ask for that, change it on the page below.
    .subject = the club has a new data custodian
security-email-custody-ended = The operator of { $name } has ended its work as the club's data custodian. Check on the page below that the club has another one.
    .subject = a data custodian has stopped
