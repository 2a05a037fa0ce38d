to-do-clock-of-is-minutes = The clock of { $node } is { $minutes } minutes ahead of this computer's. Correct the one that is wrong.
to-do-clock-of-is-minutes-behind = The clock of { $node } is { $minutes } minutes behind this computer's. Correct the one that is wrong.
to-do-review = Review
listing-nothing-matches = Nothing matches.
listing-show-all = Show all
listing-of = { $first }–{ $last } of { $total }
listing-previous = Previous
listing-next = Next
listing-filters = Filters
menu-federation = Decisions
menu-overview = Overview
menu-people = People
menu-money = Money
menu-shop = Shop
menu-access = Access
menu-more = More
menu-switch-site = Switch site
menu-menu = Menu
menu-admin-pages = Admin pages
menu-help = Help
menu-my-page = My page
admin-utc = { $time } UTC
admin-these-pages-are-for = These pages are for the people who run a club, such as its operators, treasurer and staff. You have no such role now, or this browser or password is not allowed to use it.
admin-this-site-takes-no = This site takes no dues yet. Its operator can change that under Settings.
admin-your-role-at-does = Your role at { $site } does not allow this.
overview-members-need-balance-to = Members need a balance to buy from your machines.
overview-includes-at-todays-rate = Includes { $sats } at today's rate
overview-you-are-operator-of = You are an operator of the federation, but have no role at { $sites }. A site's own operator can give you one. You can also create a club of your own.
overview-find-member = Find a member
overview-needs-you = Needs you
overview-welcome-begin-by-creating = Welcome. Begin by creating your club. Then you can add plans, members, products and doors.
overview-your-club-has-no-members = Your club has no members yet.
overview-members =
    { $count ->
        [one] 1 member
       *[other] { $count } members
    }
overview-joined-this-month = { $count } joined this month
overview-dues-paid-this-month = Dues paid this month
overview-billed = { $amount } billed
overview-sales-this-month = Sales this month
overview-sales = Sales
overview-income = Income
