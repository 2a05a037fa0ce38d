to-do-has-applied-for-membership = { $name } has applied for membership
menu-members = Members
access-do-this-only-in-person = Do this only in person, or when you are sure that it is { $name }. On their new device, they choose “Use a device that is signed in”, enter their member id, { $id }, and tell you the code. After the operators have approved and a day has passed, that device replaces all their keys.
access-they-have-no-fob = They have no fob.
access-code-on-new-device = Code on the new device
access-invite-by-email = Invite by email
access-show-invitation-link = Show an invitation link
access-lost-all-devices = Lost all devices
access-let-back-in = Let { $name } back in
access-they-sign-in-with =
    { $count ->
        [one] They sign in with 1 key.
       *[other] They sign in with { $count } keys.
    }
access-they-have-never-signed = They have never signed in.
access-member-id = Member id: { $id }
access-signing-in = Signing in
access-no-device-shows-this = No device shows this code for this member. A code works for 15 minutes.
access-proposed-it-new-device = Proposed it. The new device is let in one day after the operators have approved, unless the member objects.
membership-we-collect-it-by = We collect it by direct debit on { $day }.
membership-direct-debit-mandate-to = Direct debit mandate to sign (PDF)
membership-receipt = Receipt
membership-lock-ends-as-soon = The lock ends as soon as the dues are paid.
membership-since = Since
membership-in-advance = In advance
membership-next-invoice = Next invoice
membership-for = { $amount } for { $period }.
membership-due-on = { $id }, due on { $day }
membership-earlier-ones = Earlier ones
membership-paid-by = Paid by
membership-also-pays-for = Also pays for
membership-reduction = Reduction
membership-groups = Groups
membership-last-day = Last day
membership-ends-on = The membership ends on { $day }.
membership-payment-reference = Payment reference
membership-they-have-role-here = They have a role here, but no plan, so they get no invoices.
membership-membership = Membership
membership-accept-application = Accept the application
membership-accept = Accept { $name }?
membership-accept-label = Accept
membership-plan-of = Plan of { $name }
membership-start-membership = Start a membership
membership-start = Start
membership-they-can-apply-again = They can apply again.
membership-decline = Decline
membership-decline-application-of = Decline the application of { $name }?
membership-take-back-notice = Take back the notice
membership-end-membership = End membership
membership-give-notice = Give notice
membership-lift-suspension = Lift the suspension
membership-they-cannot-open-doors = They cannot open doors or buy from their balance until you lift it. Invoices go on.
membership-suspend = Suspend
membership-suspend-question = Suspend { $name }?
membership-ban = Ban
membership-ban-question = Ban { $name }?
membership-membership-ends-today-and = The membership ends today, and they cannot apply again.
membership-they-lose-this-role = They lose this role: { $offices }.
membership-their-fobs-stop-opening =
    { $count ->
        [one] Their fob stops opening doors.
       *[other] Their { $count } fobs stop opening doors.
    }
membership-their-balance-of-stays = Their balance of { $amount } stays theirs.
member-change-details = Change details
member-details-of = Details of { $name }
member-check-their-address = They cannot sign in by email, because their address was entered by somebody who has since lost their role, or by another club. Ask them whether it is right. Then confirm it under Review access, or if it is not listed there, save their details again.
member-this-erases-details-name = This erases the details, name, messages, fobs and door entries of { $name }. Nobody can bring them back. The amounts in the books stay.
member-erase-save-invoices = Their invoices lose the name too, so first save those that you have to keep.
member-erase-is-owed = The club still holds { $amount } of their dues. Refund that first.
members-applications = Applications
members-owe-money = Open invoices
members-never-signed-in = Never signed in
members-no-plan = No plan
members-former = Former
members-owes = Owes
members-email-address = Email address
members-import = Import
members-add-member = Add member
members-there-are-no-members = There are no members yet. Import your list from a spreadsheet, or add them one by one.
members-name-email-or-plan = Name, email or plan
members-download-all-members-with = Download all members with their addresses and other details
members-with-selected-members = With the selected members:
members-family = Household
members-select = Select { $name }
members-they-get-their-first = They get their first invoice right away. You can add more details afterwards.
members-add = Add
members-fill-in-members-name = Fill in the member's name.
selected-new-plan-holds-from = The new plan holds from their next invoice on.
selected-group = Group
selected-these-have-signed-in = These have signed in already, or have no email address: { $names }.
selected-nobody-is-selected = Nobody is selected.
selected-members =
    { $count ->
        [one] 1 member: { $names }.
       *[other] { $count } members: { $names }.
    }
selected-changing-members = Changing members
selected-changed-members =
    { $count ->
        [one] Changed 1 member.
       *[other] Changed { $count } members.
    }
settings-take-everything-along-to = Export members, plans and balances to another federation, or import them here.
settings-to-count-in-bitcoin = To count in bitcoin, leave the currency empty.
settings-what-members-have-paid = What members have paid in, to spend at the fridge and at machines
settings-create-club = Create a club
settings-you-become-its-operator = You become its operator. This node keeps its members' personal data.
settings-create = Create
settings-who-is-treasurer-or = Who is treasurer or staff, and open invitations
settings-send-what-happens-here = Send what happens here to another program
settings-your-own-rules-for = Your own rules for prices and alerts
settings-services-that-node-runs = Services that a node runs for you
settings-rare-steps-for-experts = Rare steps for experts
settings-only-sites-operators-can = Only a site's operators can change its settings.
settings-is-removed-for-good = { $name } is removed for good. This only works if it has no machines, members or other people.
settings-currency-time-zone-and = Currency, time zone and bank
settings-paying-dues = Paying dues
settings-personal-data-and-email = Personal data and email
settings-take-dues-at-this = Take dues at this site
settings-make-it-club = Make it a club
settings-plans-have-their-prices = The plans have their prices in the present currency. Remove them first.
settings-created-club-now-add = Created the club “{ $name }”. Now add its plans.
application-this-club-takes-no = This club takes no applications at the moment.
application-this-club-takes-no-applications = This club takes no applications online. Please ask its board.
application-this-club-takes-applications = This club takes applications at another address:
application-become-member = Become a member
application-full-name = Full name
application-clubs-staff-can-read = The club's staff can read these details, and its members see your first name. Dues begin when the board accepts you.
application-i-have-account-already = I have an account already
application-fill-in-your-name = Fill in your name and your email address.
application-choose-one-of-plans = Choose one of the plans.
application-somebody-has-applied-to = Somebody has applied to { $club } with this email address. If that was you, confirm it with this link. It works once, for two days.
application-open-it-on-phone = Open it on the phone or computer that you want to use. If you did not apply, there is nothing to do: nothing has been stored.
application-check-your-email = Check your email
application-you-have-account = There is an account with this name and email address already. Sign in to see your membership, or to apply again.
application-use-another-address = Use another address
application-we-have-sent-link = We have sent a link to { $to }. Open it to send your application to the board.
application-confirm-your-application = { $club }: confirm your application
application-this-link-has-expired = This link has expired, or is not complete. Please apply again.
application-your-application-is-in = Your application is in
application-board-will-answer-by = The board will answer by email.
application-go-to-my-page = Go to my page
application-confirm-your-application-2 = Confirm your application
application-club = Club
application-this-browser-stays-signed = This browser stays signed in as { $name }. The applicant can sign in by email on another one.
application-this-also-signs-you = This also signs you in here, so use your own device and no private window.
application-send-my-application = Send my application
public-page-there-is-no-such = There is no such club.
public-page-clubs = Clubs
public-page-clubs-language = The club's language
public-page-for-emails-to-members = For emails to members who have not chosen their own.
public-page-site-is-private-so = The site is private, so nobody sees this page.
public-page-this-node-sends-no = This node sends no email, so nobody can apply here yet.
public-page-logo = Logo
public-page-view = View
public-page-public-page = Public page
plan-import-settings-and-plans = Import the settings and plans
plan-import-members = Import the members
plan-import-their-families = Import their families
plan-import-fobs = Import the fobs
plan-this-club-has-another = This club has another plan of the name { $plan } already. Create a new club under Settings, and import into that.
plan-this-club-has-plans = This club has plans in another currency. Create a new club under Settings, and import into that.
plan-somebody-here-has-same = Somebody here has the same bank reference, so these get a new one: { $names }.
plan-open-applications-are-not = Open applications are not imported: { $names }.
plan-suspend-these-members-again = Suspend these members again afterwards: { $names }.
plan-bitcoin-paid-in-advance = Bitcoin paid in advance, bottle deposits and shares of sales stay in the old federation. Settle them there: { $names }.
plan-file-has-no-fob = The file has no fob key. Give your readers the same one that they had before.
moving-step-of = Step { $number } of { $all }
moving-that-step-is-done = That step is done.
moving-one-file-holds-your = One file holds your plans and members with their open invoices, balances, bank references and fobs.
moving-it-is-not-encrypted = It is not encrypted, and includes personal data and the key to your fobs. Keep it safe, and delete it after the move.
moving-export-club = Export the club
moving-import-such-file-into = Import such a file into { $club }. You see what it holds first. Pair your doors and machines afterwards.
moving-exported-club = Exported club
moving-take-it-along = Take it along
moving-bring-it-here = Bring it here
moving-move-club = Move the club
moving-exported = Exported
moving-members-keep-their-references = Members keep their references for bank transfers, and their fobs. They sign in anew by email, and set their fobs' limits and PINs again. Paid invoices, past purchases and storage boxes stay in the old federation.
moving-check-this-import = Check this import
moving-imported = Imported { $club }.
file-this-is-not-whole = This is not a whole export of a club. A member list from a spreadsheet goes to Members, Import.

## Actions

action-club-set = Save the club's settings
    .done = Saved the settings of { $club_site_id }.
action-membership-apply = Apply for membership
    .done = You have applied to { $site_id }.
action-membership-end = End a membership
    .done = Updated the membership of { $member_id }.
action-membership-import = Import a member from another federation
    .done = Imported the member.
action-membership-set = Save a membership
    .done = Saved the membership of { $member_id }.
action-membership-set-many = Save several memberships
    .done = Saved the memberships, as far as that was possible in one action.
action-offer-accept = Accept an offer
    .done = Accepted the offer.
action-club-invoicing = Change the invoice details
    .done = Saved. New invoices carry these details.
action-club-page = Save the public page
    .done = Saved the public page.

## The status of a membership

status-applied = Applied
status-pending-payment = First payment open
status-active = Active
status-grace = Late
status-overdue = Overdue
status-locked = Locked
status-suspended = Suspended
status-banned = Banned
status-left = Left
status-unspecified = No plan

## Emails

mail-kind-application = Application
mail-kind-accepted = Application accepted
mail-kind-declined = Application declined
mail-kind-notice = Notice of termination
email-kind-application =
    Somebody has applied for membership. You can accept or decline the application on the page below.
    .subject = a new application
email-kind-accepted =
    Your application has been accepted. Welcome! Your first invoice comes in an email of its own.
    .subject = welcome
email-kind-declined =
    We are sorry, but your application has been declined.
    .subject = about your application
email-kind-notice =
    .subject = the end of your membership

## Recorded: where a membership stands

recorded-membership-not-answered = The club has not answered yet.
recorded-membership-application-ended = The application has ended.
recorded-membership-club-ended = The club has ended it.
recorded-membership-operators-decided = The operators have decided so.
recorded-membership-ended-with = It has ended with { $day }.
recorded-membership-suspended = It was suspended by hand.
recorded-membership-invoice-unpaid = Invoice { $id } is unpaid.
recorded-membership-first-invoice = The first invoice is not paid yet.
recorded-membership-invoice-overdue = Invoice { $id } is overdue.
recorded-membership-invoice-late = Invoice { $id } is late.
recorded-membership-none-late = No invoice is late.
recorded-membership-mistake = It was imported by mistake.

## Recorded: what a club needs

recorded-need-custodian = No data custodian has the keys to the personal data of { $count } of the members. A former one hands them over while it runs with its vault unsealed.
recorded-need-applies = { $id } applies.
recorded-need-check-address = { $member_id } cannot sign in by email until you have checked their address.
recorded-need-mail-came-back = Mail to { $member_id } has come back: they get none until their details are saved again.
recorded-need-disputed = Invoice { $id } is disputed.
recorded-need-paused = Invoice { $id } is paused. { $why }
recorded-need-next-invoice = The next invoice of { $member_id } waits. { $why }

## A member's copy of their data

data-section-membership-history = Earlier states of the membership
data-section-membership = Membership
to-do-own-address = Add your email address
to-do-own-address-why = Without it, you do not hear of applications and resignations.
