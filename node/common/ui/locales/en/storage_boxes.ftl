storage-boxes = Storage boxes
storage-boxes-none = There are no boxes yet. Add the boxes, shelves or lockers in which members can keep their things.
storage-boxes-search = Box or member
storage-boxes-label = Label
storage-boxes-place = Place
storage-boxes-since = Since
storage-boxes-free = Free
storage-boxes-in-use = In use
storage-boxes-former-member = Former member
storage-boxes-former-members = Former members
storage-boxes-box = Box { $label }
storage-boxes-add = Add a box
storage-boxes-edit = Edit
storage-boxes-give = Give out
storage-boxes-take-back = Take back
storage-boxes-check-empty = Check that the box is empty. It can then be given to somebody else.
storage-boxes-remove = Remove
storage-boxes-remove-warning = This deletes the box from the list.
storage-boxes-got = Got storage box { $label }.
storage-boxes-yours =
    { $count ->
        [one] My storage box
       *[other] My storage boxes
    }

## Actions

action-storage-box-set = Save a storage box
    .done = Box { $label } is saved.
action-storage-box-give = Give out a storage box
    .done = { $member_id } now has the box.
action-storage-box-take-back = Take back a storage box
    .done = The box is free again.
action-storage-box-remove = Remove a storage box
    .done = The box is removed.

## Search

search-kind-storage-box = storage box
    .count =
        { $count ->
            [one] { $count } storage box
           *[other] { $count } storage boxes
        }

## A member's copy of their data

data-section-storage-box = Storage boxes
