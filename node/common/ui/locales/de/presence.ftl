## Actions

action-presence-set = Online-Status zeigen oder verbergen
    .done =
        { $hidden ->
            [true] Andere sehen nicht mehr, wann du online bist.
           *[false] Andere sehen jetzt, wann du online bist.
        }
