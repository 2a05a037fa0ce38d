## Actions

action-presence-set = Show or hide that you are online
    .done =
        { $hidden ->
            [true] Others no longer see when you are online.
           *[false] Others now see when you are online.
        }
