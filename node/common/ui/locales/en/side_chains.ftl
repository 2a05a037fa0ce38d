## Actions

action-chains-close = Close a side chain
    .done = Closed the side chain { $name }.
action-chains-create = Create a side chain
    .done = Created the side chain { $name }.
