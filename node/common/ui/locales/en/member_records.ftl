action-membership-merge = Merge two entries
    .done = Merged the two entries.
action-membership-wait = Put on the waiting list
    .done = { $member_id } is on the waiting list.
action-membership-note = Add or remove a note
    .done = Saved the board's notes.
action-club-fields = Define member fields
    .done = Saved the member fields.
action-club-document = Publish a document
    .done = Saved the change to your documents.
action-membership-accept = Accept documents
    .done = The acceptance has been recorded.
member-event-applied = Applied for membership.
member-event-waiting = The application is on the waiting list. The board gets in touch when a place is free.
member-event-application-ended = The application was declined or withdrawn.
member-event-joined = Added as a member.
member-event-imported = Imported from a list.
member-event-plan = From { $from }, the plan is “{ $names }” at { $amount } for each period.
member-event-plan-withdrawn = The change of plan was withdrawn.
member-event-household = From { $from }, { $other } pays the dues.
member-event-pays-for = From { $from }, the household's invoice also covers { $other }.
member-event-paused = The membership is paused from { $from } to { $to }.
member-event-pause-ended = The pause was ended or withdrawn.
member-event-notice = Notice to leave, with { $to } as the last day.
member-event-notice-withdrawn = The notice was taken back.
member-event-banned = Banned.
member-event-suspended = Suspended.
member-event-reinstated = The suspension was lifted.
member-event-roles = { $count ->
    [0] All roles were removed.
    *[other] The roles are now: { $names }.
    }
member-event-details = { $count ->
    [0] The details were saved.
    *[other] Changed: { $names }.
    }
member-event-groups = The groups were changed.
member-event-disputed = Objected to the invoice from { $from }.
member-event-merged = A duplicate was merged into this entry.
member-event-duplicate = The board has merged a second entry for this person into their first one. To use that, sign out and sign in again with its email address.
member-event-erasure-asked = Asked for their data to be erased after the membership.
member-event-erasure-withdrawn = Withdrew the request for erasure.
member-event-erasure-due = The membership has ended, so the erasure that they asked for is due.
email-kind-board =
    .subject = news for the board
email-kind-documents = We have a new or changed document. Please read and accept it on your page.
    .subject = please accept a document
mail-kind-board = For the board
mail-kind-documents = Document to accept
status-waiting-list = Waiting list
waiting-since = Applied on
waiting-club-is-full = We are full at the moment. New applications go on our waiting list.
guardian-under-18 = Under 18: name a guardian
guardian-fill-in = You are under 18, so please give the name and the email address of a guardian.
guardian-needed = This person is under 18. Make sure that a guardian is named in the details and has agreed.
notes-title = Board's notes
notes-readers = Only the board and the treasurer see these notes.
notes-add = Add a note
notes-remove = Remove this note?
merge-with-duplicate = Merge with a duplicate
merge-may-be-same = This may be the same person as
merge-compare = Compare and merge
merge-stays = Entry that stays
merge-duplicate = Duplicate
merge-swap = Keep the other entry instead
merge-sign-in-again = They have signed in with the duplicate. They will have to sign out, and sign in again with the email address of the entry that stays.
merge-consequences = The duplicate's payments, balance, fobs, groups, notes and history go to the entry that stays, and its details fill the gaps there. This cannot be undone.
merge-confirm = Merge
merge-was-merged = This duplicate was merged. Open the entry that stayed.
merge-see-duplicate = Invoices of a merged duplicate
merge-is-namesake = Add them even if somebody has the same name
merge-exists-already = { $name } is on your list already ({ $status }), so nobody was added. If this is another person, tick “Add them even if somebody has the same name”.
recorded-issued-to-duplicate = It was issued to a duplicate.
recorded-merged-into-another = It was merged into another entry.
voters-title = List of voters
voters-count = { $count ->
    [one] one member
   *[other] { $count } members
} may vote on { $day }
voters-day = Day of the meeting
voters-age = Minimum age
voters-months = Minimum months of membership
voters-only-paid = Leave out those with an unpaid invoice that is due before that day
voters-only-active = Leave out paused memberships
voters-rule-paid = No overdue dues
voters-rule-active = No paused memberships
voters-ageless = Voters without a date of birth, who count as old enough: { $count }
voters-update = Update the list
voters-print = Print
voters-number = No.
voters-signature = Signature
voters-without = Members without a vote (not printed)
voters-reason = Reason
voters-plan = Their plan has no vote
voters-young = Too young
voters-new = Joined too recently
own-fields = Member fields
own-fields-purpose = What else you record about members
own-fields-note = Your own fields appear in each member's details, and are encrypted like those. An import fills a field from the column of the same name.
own-fields-none = You have no fields of your own yet.
own-fields-filter = Filter by your own fields
own-fields-placeholders = Write your own fields with double braces: { $all }
own-field-add = Add a field
own-field-kind = Kind
own-field-text = Text
own-field-choice = Choice
own-field-date = Date
own-field-yes-or-no = Yes or no
own-field-yes = Yes
own-field-no = No
own-field-empty = Not filled in
own-field-until = { $label }, up to
own-field-answers = Answers of a choice, one on each line
own-field-access = Who may see and change it
own-field-access-note = If members may no longer change a field, only the values that the club has saved count.
own-field-change = The member sees and changes it
own-field-read = The member sees it, the board changes it
own-field-hidden = Only the board and staff see it
own-field-remove = The values of all members are lost with it.
own-field-does-not-fit = “{ $value }” is not a possible answer for “{ $label }”.
legal-title = Legal notices and documents
legal-purpose = Legal notice, privacy notice, statutes and waivers
legal-missing = Before this page goes online, publish a legal notice and a privacy notice.
legal-notices = Notices on your public page
legal-notice = Legal notice
legal-privacy = Privacy notice
legal-notice-outline = { $club }
    Address: …
    Represented by: …
    Email and phone: …
    Register and number: …
legal-privacy-outline = { $club } is responsible for your data. Contact: …
    We store the details that you give us, your invoices, payments and purchases, and which documents you have accepted. We need them to manage your membership. Legal basis: …
    Our doors log who enters. That log is deleted after { $days } days.
    These pages use cookies only to keep you signed in and to remember your choices.
    Others who receive data, such as our bank and our email provider: …
    How long we keep data after you leave: …
    You can see, correct and download your data on your page, ask us to erase it or restrict its use, object, and complain to the data protection authority.
legal-outline-note = This outline is a start, not legal advice. Fill in its gaps, and check what your country requires.
legal-not-published = Not published yet
legal-gap = Fill in or remove this gap first: “{ $line }”
legal-write = Write
legal-publish = Publish
legal-add = Add a document
legal-agreements = Documents to accept
legal-agreements-note = Such as your statutes or a waiver. Applicants accept them in the form, and members on their page.
legal-remove = It is no longer linked or asked for. Its versions stay on record, with who has accepted them.
legal-version = Version { $version } of { $day }.
legal-outdated = It is no longer current.
legal-no-such = There is no such document.
legal-lacking = { $count ->
    [one] One person has
   *[other] { $count } people have
} not accepted it
legal-please-accept = Please read and accept
legal-i-accept = I have read and accept:
legal-accept-first = Please read and accept “{ $title }”.
legal-not-accepted = Not accepted yet
legal-accepted = Accepted version { $version } on { $time }, { $how }.
legal-by-email = identified by email
legal-by-key = signed on their own device
legal-on-paper = on paper according to { $name }
legal-record-paper = Signed on paper
legal-do-not-move = Documents, acceptances and announced prices do not move. Publish them again.
settings-add-or-remove-club = Add or remove a club
