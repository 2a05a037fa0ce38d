messages-messages = Messages
messages-messages-are-for-members = Messages are for the members of a site. You do not belong to a site yet.
messages-sites = Sites
messages-your-message-at = Your message at { $site }
messages-staff = The staff
messages-operators = The operators
messages-older-messages = Older messages
messages-nobody-sees-when-app = Nobody sees when an app of yours is connected.
messages-show-it = Show it
messages-members-see-when-app = Members see when an app of yours is connected.
messages-hide-it = Hide it
messages-who-is-connected = Who is connected
messages-nobody-is-connected-to = Nobody is connected to this node.
messages-removed-by = Removed by { $name }.
messages-edited-version = Edited: version { $version }
messages-replaced = Replaced
messages-new-version = The new version
messages-remove-it-with-all = Remove it with all its versions
message-to = to { $readers }

## Actions

action-message-edit = Change a message
    .done =
        { $remove ->
            [true] Removed the message.
           *[false] Changed the message.
        }
action-message-post = Post a message
    .done = Posted the message.

## Search

search-kind-message = message
    .count =
        { $count ->
            [one] { $count } message
           *[other] { $count } messages
        }

## A member's copy of their data

data-section-message = Messages
