account-account = Account
account-for-these-pages-and = For these pages and, once saved, for emails
account-saved-your-language = Saved your language.
status-member-active = active
status-member-suspended = suspended
status-member-left = left
tabs-buy = Buy
my-pages-home = Home
my-pages-hello = Hello
my-pages-hello-2 = Hello, { $name }
my-pages-your-membership-is-suspended = Your membership is suspended. Your balance stays yours. Ask an operator.
my-pages-you-have-left-your = You have left. Your balance stays yours. Ask an operator.

## Actions

action-key-add = Add a key
    .done = Added the key.
action-key-revoke = Revoke a key
    .done = Revoked the key.
action-member-leave = Leave the federation
    .done = You have left the federation.
action-member-set = Save a member
    .done = Saved the member { $member_id }.
action-member-suspend = Suspend a member
    .done =
        { $lift ->
            [true] Lifted the suspension of { $member_id }.
           *[false] Suspended { $member_id }.
        }

## Error messages

refusal-key-action = This device or key is not allowed to do that. Sign in with a passkey, or on a device with full rights.
refusal-key-expired = The end date of this device or key has passed. Sign in again, or choose a later date if you are adding a key.
refusal-key-last = This is your last device or key file with full rights. Add another one first.
refusal-key-limited = This device or key does not have enough rights for that. Sign in with a passkey, or on a device with full rights.
refusal-key-limits = This needs a device or key with full rights.
refusal-member-recovery = Somebody has asked to replace your keys, so you cannot use your bitcoin tab for now. If that was not you, object to the request or tell an operator at once.

## Search

search-kind-member = member
    .count =
        { $count ->
            [one] { $count } member
           *[other] { $count } members
        }

## A member's copy of their data

data-section-member = Name and keys
