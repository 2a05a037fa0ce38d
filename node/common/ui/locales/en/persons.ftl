data-copy-all-data-about = All data about { $member_id }
data-copy-this-is-what-federation = This is what the federation stores now. The file also has the keys and signatures.
data-copy-texts-that-are-not = Texts that are not for staff, such as private messages, show as [encrypted]. Only the member's own copy has them.
data-copy-download-as-json = Download as JSON
data-copy-all-data-about-me = All data about me
data-copy-all-data-about-this = All data about this member
personal-data-my-details = My details
personal-data-this-erases-your-details = This erases your details, name, messages and other texts, fobs and door entries, and your password. Nobody can bring them back. Your id and the amounts in the books stay.
personal-data-personal-data = Personal data
personal-data-no-node-keeps-personal = No node keeps personal data yet.
personal-data-not-on-this-device = Staff have signed in this device, so it cannot change your details. Ask your club to change them, or sign in another way.
personal-data-check-your-address = Somebody else entered your email address. Check it and press “Save”, so that you can sign in by email again.
personal-data-all-of-it-is = All of it is optional, and is stored encrypted. The club's staff can read it, and whoever runs { $nodes }.
personal-data-you-get-invoices-and = You get invoices and warnings, but no news, reminders or receipts.
personal-data-get-all-email = Get all email
personal-data-you-get-invoices-and-warnings = You get invoices and warnings, and also news, reminders and receipts.
personal-data-get-only-essential-email = Get only essential email
custodians-or = or
custodians-node-whose-address-your = the node { $node }, whose address your club can tell you
data-copy-in-parts = You have signed so many actions that their receipts come in several parts. Each part has its own file.
data-copy-next-part = Next part

## Actions

action-person-erase = Erase personal data
    .done = Erased the personal data.
action-person-set = Save personal details
    .done = Saved the details of { $member_id }.

## Error messages

refusal-person-password = Erasing also removes the ways to sign in by email and password. So first ask for a refund of what is left on the tab, and hand over any admin role.

## Recorded: faults in personal details

recorded-details-too-long = The { $id } can have { $most } bytes at most.
recorded-details-no-mail = "{ $typed }" is no mail address, such as bob@example.org.
recorded-details-no-name = The name cannot be left empty.
recorded-details-unborn = The date of birth cannot be in the future.
recorded-details-no-day = "{ $typed }" is no day, such as 1990-02-28.
recorded-details-iban = The IBAN "{ $typed }" is mistyped.
recorded-details-mandate-iban = A mandate needs an IBAN.
recorded-details-mandate-id = A mandate reference has up to 35 characters: letters without accents, digits and plain punctuation.

## A member's copy of their data

data-section-receipts = Receipts for signed actions
data-section-details = Contact details
