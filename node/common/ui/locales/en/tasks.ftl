list-budget-has = The budget has { $amount }.
list-tags = Tags
list-nothing-is-open = Nothing is open.
list-ended = Ended
list-trash-for-30-days = Trash, for 30 days
list-who-has-kept-their = Who has kept their word
list-add-chore = Add a chore
list-new-chore = New chore
list-pledge-something = Pledge something
list-new-pledge = New pledge
list-to-which-member-optional = To which member (optional)
list-promise-to-pay = Promise to pay
list-new-settlement = New settlement
list-to-which-member-leave = To which member (leave empty to settle your own tab)
list-sats-for-them = Sats for them
list-who-has-this-list = Who has this list
list-all-members-of = All members of { $site }
list-stop-sharing = Stop sharing
list-whoever-runs-one-of = Whoever runs one of the club's data custodians could read it, too.
list-share-it-with-this = Share it with this member, too
list-remove-list = Remove the list
list-its-finished-tasks-are = Its finished tasks are deleted with it. This cannot be undone.
list-remove-it = Remove it
list-leave-this-list = Leave this list
list-there-is-no-such = There is no such list
community-lists = Tasks
tasks-me = Me
tasks-you-have-none-yet = You have none yet. A list holds chores, pledges and settlements.
tasks-make-list = Make a list
tasks-make-it = Make it
tasks-how-many-sats = How many sats
tasks-budget-of = Budget of { $site }
tasks-it-pays-rewards-for = It pays the rewards for chores. Only the site's operators can take money out.
tasks-give-some-from-my = Give some from my tab
tasks-take-some-onto-my = Take some onto my tab
tasks-take = Take
task-every-weeks =
    { $count ->
        [one] every week
       *[other] every { $count } weeks
    }
task-every-days =
    { $count ->
        [one] every day
       *[other] every { $count } days
    }
task-every-years =
    { $count ->
        [one] every year
       *[other] every { $count } years
    }
task-every-months =
    { $count ->
        [one] every month
       *[other] every { $count } months
    }
task-once = once
task-settles-tab = { $by } settles the tab
task-to = { $by } to { $to }
task-growing = { $amount }, growing
task-due = due { $day }
task-text = “{ $text }”
task-days-before =
    { $count ->
        [one] { $count } day before
       *[other] { $count } days before
    }
task-two-changes-of-have = Two changes of the { $name } have met. It is { $there } now; { $member } wanted { $wanted }.
task-kept-of = kept { $kept } of { $all } ({ $percent })
task-kept-of-earned = kept { $kept } of { $all } ({ $percent }), earned { $earned }
task-i-do-it = I do it
task-pay-it = Pay it
task-it-is-done = It is done
task-confirm = Confirm
task-not-yet = Not yet
task-keep-it = Keep it
task-take-other = Take the other
task-restore = Restore
task-delete-for-good = Delete for good
task-delete = Delete
task-change = Change { $title }
task-withdraw = Withdraw
task-change-2 = Change: { $title }
task-due-on = Due on
task-how-often = How often
task-reward-in-sats = Reward in sats
task-more-for-each-month = More for each month that it waits
task-highest-reward-0-for = Highest reward (0 for no limit)
task-notes = Notes
task-tag = Tag
task-new-tag = New tag
task-reminder-in-days-before = Reminder, in days before it is due (0 for none)
# A button that donates money.
tasks-give-to-budget = Give
# A button that frees a chore for others.
task-give-up-claim = Release
status-task-deleted = Deleted
status-task-to-confirm = To confirm
status-task-kept = Kept
status-task-not-kept = Not kept
status-task-withdrawn = Withdrawn
status-task-overdue = Overdue
status-task-open = Open
status-task-claimed = Claimed
status-task-promised = Promised

## Actions

action-budget-move = Move money into or out of a budget
    .done = Moved { $sats } between your balance and the budget of { $site_id }.
action-list-leave = Leave or remove a list
    .done =
        { $remove ->
            [true] Removed the list.
           *[false] You have left the list.
        }
action-list-set = Save a list
    .done = Saved the list “{ $name }”.
action-promise-edit = Change a task
    .done = Changed the task.
action-promise-make = Add a task
    .done = Added the task “{ $fields_title }”.
action-promise-step = Update a task
    .done = Updated the task.

## The fields of a task, inside a sentence

task-field-title = title
task-field-notes = notes
task-field-day-due = day due
task-field-repetition = repetition
task-field-reminder = reminder
task-field-growth-in-a-month = growth in a month
task-field-highest-reward = highest reward
task-field-amount = amount
task-field-is-empty = empty

## Emails

mail-kind-promise = Task
email-kind-promise =
    .subject = something is due

## Search

search-kind-promise = task
    .count =
        { $count ->
            [one] { $count } task
           *[other] { $count } tasks
        }

## A member's copy of their data

data-section-list = Task lists
data-section-promise = Tasks
