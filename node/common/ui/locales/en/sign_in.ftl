pairing-this-is-no-key = This is no key with its proof.
pairing-too-many-browsers-wait = Too many browsers wait here. Try again in some minutes.
pairing-too-many-from-here = Too many browsers at your address are waiting. Try again in 15 minutes.
pairing-use-device-that-is = Use a device that is signed in
pairing-that-device-shows-your = That device shows your member id under Account.
pairing-your-member-id = Your member id
pairing-show-code = Show a code
pairing-type-this-code-on = Type this code on the device that is signed in, under Account. It works for 15 minutes.
pairing-if-you-are-signed = If you are signed in at another node
pairing-paste-this-long-code = Paste this long code there instead:
pairing-by-command-line = By command line
pairing-let-another-browser-in = Let another browser in
pairing-no-browser-of-yours = No browser of yours shows this code. A code works for 15 minutes. If that browser is at another node, paste its long code.
pairing-code-that-it-shows = The code that it shows
pairing-password-at = password at { $node }
pairing-allow-password = Allow a password
pairing-let-browser-in = Let a browser in
pairing-what-is-it-such = What is it? Such as “phone”
pairing-rights = Rights
pairing-how-many-sats-it = How many sats it may spend a day
pairing-without-any-limit-it = Without any limit it can do all that you can, and revoke your other keys.
pairing-allow-it = Allow it
pairing-it-shows-code-and = This request has the code { $code }. Whoever made it will be able to spend your money, so cancel if somebody else gave you this code or link.
pairing-this-needs-device-with = This needs a device with full rights, such as the one with which you joined.
pairing-this-node-has-no = This node has no passwords, so signing in needs a browser with scripts.
keys-devices-and-passkeys = Devices and passkeys
keys-in-use-here = { $name } (in use here)
keys-added-on = Added on { $time }
keys-ends-on = Ends on { $time }
keys-get-full-rights = Get full rights
keys-passkey = Passkey
keys-device-signed-in-with = Device signed in with a passkey
keys-device-signed-in-by = Device signed in by email
keys-device-signed-in-by-staff = Device signed in by staff
keys-device = Device { $code }
keys-full-rights = Full rights
keys-everyday-use = Everyday use
keys-up-to-day-and = Up to { $sats } a day, and the admin pages
keys-up-to-day = Up to { $sats } a day
keys-limited-rights-and-admin = Limited rights, and the admin pages
keys-limited-rights = Limited rights
keys-it-can-then-no = It can then no longer sign in or sign anything. Devices and passkeys that it has added in the last 30 days are removed too, except this one, and your club reviews what it has made as an admin. This cannot be undone.
keys-sign-out = Sign out
keys-this-device-stops-working = This device stops working for your account, until you sign in on it again.
keys-you-can-sign-in = You can sign in again with your passkey.
keys-this-is-your-only = This is your only device with full rights. Add a passkey first, or you will have to ask the operators to get them back.
keys-in-case-you-lose = In case you lose this device
keys-passkey-signs-you-in = A passkey signs you in on any device, with your fingerprint, face or PIN.
keys-signing-in-by-email = Signing in by email
keys-you-have-switched-this = You have switched this off.
keys-link-by-email-or = A link by email, or your club's staff, can sign a device in for everyday use.
keys-all-such-devices-together = All such devices together can spend this much in 24 hours: { $limits }.
keys-revoke = Revoke
keys-revoke-question = Revoke “{ $name }”?
keys-add-key-file = Add a key file
keys-key-file = Key file
keys-key-file-lets-you = A key file lets you use the command line, and get back in if you lose this device. Whoever has the file can do all that you can, so keep it safe.
keys-create-and-download = Create and download
keys-it-works-on-admin = It works on the admin pages too. Whoever runs this node could then approve in your name.
keys-it-works-on-admin-pages = It works on the admin pages too.
link-nearly-there = Nearly there
link-this-page-goes-on = This page goes on by itself.
link-this-is-no-sign = This is no sign-in link. Was it cut off?
link-this-sign-in-link = This sign-in link has expired. Ask for a new one.
link-this-browser-is-signed = This browser is signed in as { $name }. To sign in as somebody else, open the link in another browser or in a private window.
link-this-link-signs-you = This link signs you in to { $site } as the member “{ $id }”. Go on only if that is you. It works once, and this browser stays signed in, so use your own device.
link-your-browser-makes-key = Your browser makes a key for that, which needs scripts.
link-this-sign-in-link-has = This sign-in link has been used. Ask for a new one.
sign-in-email-address-or-member = Email address or member id
sign-in-new-password-of-10 = New password, of 10 characters or more
sign-in-password = Password
sign-in-i-forgot-it = I forgot it
sign-in-sign-in-another-way = Sign in another way
sign-in-code-that-was-mailed = The code that was mailed to you
sign-in-code-of-your-app = The code of your app
sign-in-one-of-your-recovery = One of your recovery codes will do, too.
sign-in-one-more-step = One more step
sign-in-this-node-has-no = This node has no mail server. Whoever runs it can add one to its settings.
by-email-email-me-link = Email me a link
by-email-if-is-members-address = If { $address } is a member's address, a link is on its way. It works once, for 30 minutes.
by-email-if-nothing-comes-look = If nothing comes, look in your spam folder, or ask your club which address it has for you.
by-email-use-this-link-to = Use this link to sign in. It works once, for 30 minutes.
by-email-if-you-did-not = If you did not ask for it, there is nothing to do.
by-email-your-link-to-sign = { $site }: your link to sign in
by-email-this-link-has-been = This link has been used, or has expired.
by-email-this-browser-is-signed = This browser is signed in as { $name }. To sign in as somebody else, first sign out under Account.
by-email-sign-in-as-on = Sign in as { $name } on this device?
by-staff-do-this-only-in = Do this only in person. Whoever scans the code can buy, pay dues and open doors as { $name }, within a daily limit. { $name } is told by email.
by-staff-sign-them-in = Sign them in
by-staff-sign-in-on-new = Sign { $name } in on a new device
by-staff-show-code = Show the code
by-staff-this-code-has-been = This code has been used, or has expired. Staff can make a new one.
by-staff-let-scan-this-code = Let { $name } scan this code. It works once, for an hour.
by-staff-link-as-qr-code = The link as a QR code
full-rights-you-are-signed-in = You are signed in for everyday use: you can buy, top up, pay dues and open doors. Taking money out, adding passkeys and the admin pages need full rights.
full-rights-with-your-passkey-at = With your passkey, at once
full-rights-ask-operators = Ask the operators
full-rights-they-check-that-it = They check that it is you. A day after they approve, this browser gets full rights, and all your other devices and passkeys stop working.
full-rights-freezes = Asking also stops your other devices from spending, at once.
full-rights-only-freeze = Only freeze them for now
full-rights-this-needs-browser-with = This needs a browser with scripts.
full-rights-ask-for-full-rights = Ask for full rights
full-rights-there-is-request-from = There is a request from another device. You can object to it on your page.
full-rights-approved = Approved
full-rights-this-browser-gets-full = This browser gets full rights on { $time }. Until then, nothing can be paid from your account.
full-rights-waiting-for-operators = Waiting for the operators
full-rights-tell-operator-this-code = Tell an operator this code, in person or by phone:
options-use-password = Use a password
options-i-have-lost-my = I have lost my phone
options-not-member-yet = Not a member yet?
options-use-passkey = Use a passkey
options-lost-your-phone = Lost your phone?
options-if-you-have-passkey = If you have a passkey
options-it-gives-this-device = It gives this device full rights at once. Then remove the lost phone under Account.
options-if-club-has-your = If the club has your email address
options-link-lets-you-buy = A link lets you buy, pay dues and open doors right away. Then ask for full rights: the lost phone is signed out a day after the operators approve.
options-if-you-have-neither = If you have neither
options-ask-your-clubs-staff = Ask your club's staff. They can sign you in on the spot, with a code that you scan.
reset-forgotten-password = A forgotten password
reset-if-this-account-has = If this account has a password and an email address here, a link is on its way. It works once, for 30 minutes.
reset-code-of-your-app = The code of your app, or a recovery code
reset-change-it = Change it
reset-new-password = A new password
reset-whoever-was-signed-in = Whoever was signed in with the old one is signed out.
reset-your-password-is-changed = Your password is changed
sessions-you-have-recovery-codes =
    { $count ->
        [one] You have one recovery code left.
       *[other] You have { $count } recovery codes left.
    }
sessions-set-up-new-password = Set up a new password
sessions-you-have-none-setting = You have none. Setting one up needs full rights.
sessions-with-password-and-one = With a password and a one-time code, you can sign in at this address on any browser.
sessions-set-up-password = Set up a password
sessions-nobody-is-signed-in = Nobody is signed in with it.
sessions-signed-in-on = Signed in on { $time }
sessions-end-this-session = End this session
sessions-recent-activity = Recent activity
set-up-authenticator-app = an authenticator app
set-up-email = an email
set-up-with-password-any-browser = A password lets you sign in at this address from any browser for one year. This node then acts in your name, within a daily limit. You also need a code at each sign-in, from an authenticator app or by email if your club sends email.
set-up-member-id = Member id
set-up-email-address-for-codes = Email address, for codes, warnings and a forgotten password
set-up-at-each-sign-in = At each sign-in, a code comes from
set-up-allow-password = Allow the password
set-up-connect-your-app = Connect your app
set-up-allow-it-on-device = A device with full rights has to allow the password. If that is another device, type this code there, under Account.
set-up-i-have-done-that = I have allowed it on another device
set-up-that-is-this-browser = Allow it in this browser
set-up-with-it-works-on = With { $option } it works on the admin pages too. Whoever runs this node could then approve in your name, so do that only at your own node.
set-up-scan-this-with-authenticator = Scan this with an authenticator app, or type the key below.
set-up-open-app = Open the app
set-up-key-as-qr-code = The key as a QR code for an authenticator app
set-up-finish = Finish
set-up-write-these-recovery-codes = Write these recovery codes down: they are shown only now. Each can take the place of a code, once.
set-up-i-have-them = I have them
set-up-your-password-is-ready = Your password is ready

## Actions

action-everyday-set = Limit email links
    .done = Saved the limit.
action-key-issue = Sign a member in
    .done = Made the link.
action-passkey-add = Add a passkey
    .done = Added the passkey.

## Emails about passwords

account-email =
    Hello { $id },

    { $text }
    { "" }
account-email-code =
    you have asked for a code:

    { $code }

    It counts once, for ten minutes. Tell it to nobody.
    If that was not you, set up a new password from your page.
    That signs everybody out.
    .subject = Your code
account-email-reset =
    here you can choose a new password:

    { $link }

    The link counts once, for 30 minutes.
    If you have not asked for it, nothing needs to be done.
    .subject = A new password
account-email-changed =
    your password was changed.
    If that was not you, set up a new password from your page.
    That signs everybody out.
    .subject = Your password was changed
account-email-wrong-codes =
    several codes in a row were wrong, so none counts for a while.
    If that was not you, set up a new password from your page.
    That signs everybody out.
    .subject = Too many wrong codes
account-email-copied =
    one of your sessions was used from two places, so it was ended.
    Somebody may have copied it. Sign in again, and look at your purchases.
    .subject = You were signed out

## Emails

mail-kind-signed-in = Sign-in by staff
mail-kind-recovery = Key recovery
email-kind-signed-in =
    On { $what }, the club's staff let a new device into your account.

    If you did not ask for that, sign in on the page below, remove the device, and tell the board.
    .subject = staff have signed you in
email-kind-recovery =
    Somebody says that they are you and have lost their devices. They are asking for full rights to your account, in place of all the devices and passkeys that you have. { $what }

    If that is you, there is nothing to do. If not, sign in on the page below and press “I object”.
    .subject = is this you?

## Error messages

refusal-password-key = This password no longer works. Sign in another way, and set up a new one.
refusal-session-reused = This session was ended to keep your account safe. Sign in again.

## Recorded: a password's activity, devices and keys

recorded-access-password-set-up = password set up
recorded-access-password-changed = password changed
recorded-access-wrong-code = wrong code
recorded-access-signed-in = signed in with { $why }
recorded-access-signed-out = signed out
recorded-access-copied-session = a copied session was ended
recorded-access-signed = signed { $id }.{ $rest }
recorded-access-signed-several = signed { $id }.{ $rest } ({ $count } actions)
recorded-device-program = a program
recorded-device-program-on = a program on { $id }
recorded-device-firefox-on = Firefox on { $id }
recorded-device-chrome-on = Chrome on { $id }
recorded-device-safari-on = Safari on { $id }
recorded-label-password = password at { $id }
recorded-label-from-home = from home
