roles-this-is-for-guests = This is for guests and helpers, who get no invoices. Members apply on the public page, or you add them under Members.
roles-they-cannot-sign-in = They cannot sign in yet: invite them from their page.
roles-treasurer-sees-all-members = A treasurer sees all members, corrects their details and books payments. Staff look after products, stock, cash and fobs. A restocker only fills machines. An operator can do everything.
roles-hand-it-to = Hand it to
roles-loses-role-and-all = { $name } loses the role and all that it shows at once, and stays a member.
roles-hand-over = Hand over
roles-hand-over-role-of = Hand over a role of { $name }
roles-give-role = Give a role
roles-who-has-role = Who has a role
roles-nobody-has-role-here = Nobody has a role here.
roles-choose-member = Choose a member.
roles-is-now = { $name } is { $role } now.
roles-ends = Ends
roles-waits-for-their-consent = Waits for their consent: { $terms }
roles-whoever-has-link-of = Whoever has the link ({ $used } of { $uses } used)
roles-invited-as = Invited as { $role }
roles-week = A week
roles-day = A day
roles-month = A month
roles-year = A year
roles-create-invitation-link = Create an invitation link
roles-how-many-people = How many people
roles-works-for = Works for
roles-open-invitations = Open invitations
roles-there-are-none = There are none.
sites-created-site = Created the site “{ $name }” ({ $id }).

## Actions

action-site-grant = Change roles
    .done = Saved the roles of { $member_id }.
action-site-leave = Leave a site
    .done = You have left { $site_id }.
action-site-remove = Remove the site
    .done = Removed the site { $site_id }.
action-site-set = Save a site
    .done = Saved the site { $site_name }.

## Roles: by themselves, and inside a sentence

role-operator = Operator
role-treasurer = Treasurer
role-staff = Staff
role-restocker = Restocker
role-member = Member
role-guest = Guest
role-copayer = Copayer
role-auditor = Auditor
role-in-sentence-operator = operator
role-in-sentence-treasurer = treasurer
role-in-sentence-staff = staff
role-in-sentence-restocker = restocker
role-in-sentence-member = member
role-in-sentence-guest = guest
role-in-sentence-copayer = copayer
role-in-sentence-auditor = auditor
