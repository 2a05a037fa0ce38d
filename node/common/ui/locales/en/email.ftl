to-do-emails-have-failed =
    { $count ->
        [one] An email could not be sent
       *[other] { $count } emails could not be sent
    }
menu-email = Email
dues-we-have-cancelled-direct = We have cancelled the direct debit for { $period }. We will write again before we collect it.
email-club-has-quiet-hours = The club has quiet hours now, so email goes out at { $hour }:00. You can change that under Settings.
email-you-have-sent-many = You have sent many test emails. Try again in an hour.
email-this-is-test-that = This is a test that { $name } has sent from { $club }.
email-emails-wait-to-be =
    { $count ->
        [one] 1 email waits to be sent.
       *[other] { $count } emails wait to be sent.
    }
email-group = The group { $group }
email-to = To
email-preview = Preview
email-write-news = Write news
email-check-news = Check the news
email-test-email-can-only = A test email can only go to your own address, or to that of a member.
email-test = Test: { $subject }
email-test-email-is-on = The test email is on its way to { $address }.
email-it-cannot-be-taken = It cannot be taken back once it is sent.
email-send-to-members =
    { $count ->
        [one] Send to 1 member
       *[other] Send to { $count } members
    }
email-members-have-no-working =
    { $count ->
        [one] 1 member has no working address, or only gets essential email.
       *[other] { $count } members have no working address, or only get essential email.
    }
email-address-for-test = Address for a test
email-send-test = Send a test
email-send-news-now = Send the news now?
email-send = Send
email-as-member-will-read = As a member will read it
email-these-are-filled-in = These are filled in: { $placeholders }. Empty both fields to get the standard wording back.
email-your-own-wording = Your own wording
email-standard-wording = Standard wording
email-automatic-emails = Automatic emails
opt-out-this-unsubscribe-link-is = This unsubscribe link is not valid.
opt-out-less-mail = Less mail?
opt-out-you-would-get-no = You would get no news, reminders or receipts any more. Invoices and warnings still come.
opt-out-get-only-essential-mail = Get only essential mail
opt-out-you-get-only-essential = You get only essential mail
opt-out-to-change-that-open = To change that, open your details or tell the club.
opt-out-less-mail-2 = Less mail
mail-cause-no-sender = No server could send it in time.
mail-cause-no-passwords = This mail server, like Microsoft 365, accepts no passwords, and DCTRL cannot sign in with OAuth. Use another provider or a relay.
mail-cause-no-key = The sending server cannot read the member's address. Check that its vault is unsealed.
mail-cause-unreachable = The mail server does not answer. Check its name on the page “This server”.
mail-cause-sign-in = The mail server does not accept the user name and password. Correct them on the page “This server”.
mail-cause-quota = The provider's sending quota is used up. It usually resets within 24 hours.
mail-cause-account = The provider does not let this account send it. Check the sender's address, or ask the provider.
mail-cause-later = The mail server has asked to try again later.
mail-cause-refused = The mail server has refused this email. Check the member's address.
mail-cause-with-code = { $cause } (Error { $code })
email-limits-too-many-emails-have = Too many emails have been asked for. Look in your spam folder, or try again in an hour.
email-limits-daily = This server cannot send more email today. Try again tomorrow.
compose-notice-was-taken-back = The notice was taken back, so your membership goes on.
compose-we-confirm-that-your = We confirm that your membership ends on { $day }. Invoices for the time after that are cancelled.
compose-request-is-no-longer = The request is no longer open.
compose-operators-have-not-approved = The operators have not approved it yet.
compose-operators-have-approved-it = The operators have approved it. It takes effect on { $time }.
compose-your-balance-is-you = Your balance is { $balance }. You can top it up in cash.
compose-your-balance-is-you-can = Your balance is { $balance }. You can top it up in cash, or by bank transfer:
compose-reference = Reference: { $reference }
compose-reports-of-are-attached = The reports of { $month } are attached, as of height { $height }.
compose-income-in-sats-where = Income, in sats where no currency is named
templates-with-earlier-invoices-and = With earlier invoices and payments, { $sum } are open.
templates-they-are-collected-on = They are collected on that day, unless you pay before.
templates-in-bitcoin = In bitcoin, { $sats }:
templates-at-bank = At the bank, { $sum }:
templates-your-page-has-quickest = Your page has the quickest ways to pay.
templates-without-them-your-membership = Without them, your membership is locked on { $day }.
templates-to-get-only-essential = To get only essential mail:
outbox-title = Outbox
outbox-failed = Failed
outbox-waiting = Waiting
outbox-nothing-failed = No email has failed in the last 30 days.
outbox-nothing-waits = No email is waiting.
outbox-tried-by-themselves = You need not do anything: these are tried again for five days, and news for twenty.
outbox-and-more = And { $count } more.
outbox-send-all-again = Send all again
outbox-send-again = Send again
outbox-usage = Sent by this server in the last 24 hours: { $used } of at most { $limit }.
outbox-news-is-held-back = News waits now, to leave room for invoices, codes and alarms.
outbox-news-stops-at = News stops at { $count }, to leave room for invoices, codes and alarms.
outbox-kind = Kind of email
outbox-since = Written
outbox-why = Why
outbox-being-sent = It is being sent.
outbox-goes-out-at = It goes out after the quiet hours: { $time }.
outbox-waits-for-turn = It waits for its turn.
outbox-sent = Sent
outbox-nothing-sent = No invoice, reminder or news has gone out in the last 30 days.
outbox-sign-in = Invitations and sign-in emails
outbox-invitation = Invitation
outbox-about-signing-in = Signing in
outbox-status = Status
recorded-mailer-is-not-running = Emails are waiting, but the mailer is not running. Start `dctrl-node effect mail`.
outbox-all-sent = Everything has gone out.

## Actions

action-mail-bounce = Report an email that came back
    .done = No more email goes to that address until it is changed.
action-mail-choose = Choose which email to get
    .done =
        { $only_essential ->
            [true] Only essential email is sent to { $member_id } from now on.
           *[false] All email is sent to { $member_id } from now on.
        }
action-mail-news = Send news
    .done = The news “{ $subject }” is on its way.
action-mail-template = Change the wording of an email
    .done = Saved the wording.
action-mail-resend = Send emails again
    .done = The next try is on its way.

## Emails

mail-kind-unspecified = Email
mail-kind-news = News
email-kind-news =
    .subject = news

## Recorded: reminders by email

recorded-mail-bring-back = “{ $name }” was lent to you until { $day }. Please bring it back.
recorded-mail-task-due = “{ $title }” on the list “{ $list }” is due on { $day }.

## Recorded: alerts about email

recorded-alert-mail = A mail did not go out: { $why }
recorded-alert-member-mail = A mail to a member did not go out: { $why }.
recorded-alert-mail-no-address = its address is none
recorded-alert-mail-closed-address = this node cannot open the address
recorded-alert-mail-refuses = the server refuses it ({ $code })
recorded-alert-mail-refuses-now = the server refuses it for now ({ $code })
recorded-alert-mail-refuses-address = the server refuses the address ({ $code })
recorded-alert-mail-refuses-user = the server refuses `mail.user` or the vault's `mail/password` ({ $code })
recorded-alert-mail-refuses-passwords = the server refuses all passwords, so you need another mail server ({ $code })
recorded-alert-mail-refuses-quota = the server refuses more email until the sender's quota is reset ({ $code })
recorded-alert-mail-refuses-sender = the server refuses this sender ({ $code })

## Recorded: faults in templates

recorded-template-no-placeholder = { $written_id } is no placeholder. Write { $id }.

## A member's copy of their data

data-section-emails = Emails
data-section-email-settings = Email settings
