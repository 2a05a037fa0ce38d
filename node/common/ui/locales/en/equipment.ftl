inventory-at = At { $site }
inventory-on-its-way-from = On its way from { $site } to { $to }
inventory-lent-to = Lent to { $borrower }
inventory-lent-to-until = Lent to { $borrower } until { $until }
inventory-to = to { $until }
inventory-reserved-by-for = Reserved by { $member } for { $from }{ $until }
inventory-from-to = { $units } × { $product } from { $from_site } to { $to_site }
equipment-things = Equipment
equipment-to-borrow = To borrow
equipment-your-sites-lend-nothing = Your sites lend nothing yet.
equipment-list-key-or-tool = List a key or tool
equipment-its-label-such-as = Its label, such as drill-1
equipment-its-name = Its name
equipment-where-it-is-kept = Where it is kept, and other notes
equipment-goods-on-their-way = Goods on their way
equipment-reserve-it = Reserve it
equipment-it-is-at = It is at { $site }
equipment-it-is-back = It is back
equipment-lend-it = Lend it
equipment-to-this-member = To this member
equipment-due-back-on-optional = Due back on (optional)
equipment-history-and-more = History and more
equipment-edit-name-and-notes = Edit name and notes
equipment-send-it-to-another = Send it to another site
equipment-retire-it = Retire it
equipment-it-is-lost-or = It is lost or worn out. Its loan and reservations end.
equipment-put-into-of = Put into { $slot } of { $machine }
equipment-how-many = How many
equipment-send-goods-from = Send goods from { $machine }
# The last day of a reservation.
equipment-reserve-to = To
# The site that something is sent to.
equipment-send-to = To
status-equipment-retired = Retired
equipment-choose-machine = Choose this machine

## Actions

action-asset-lend = Lend equipment
    .done = Recorded who has { $asset_id }.
action-asset-move = Move equipment
    .done = Recorded where { $asset_id } is.
action-asset-reserve = Reserve equipment
    .done = Updated the reservations of { $asset_id }.
action-asset-set = Save equipment
    .done = Saved { $name }.

## Emails

mail-kind-loan = Loan
email-kind-loan =
    .subject = a loan has run out

## Recorded: equipment; each follows a person's name

recorded-asset-listed = listed it
recorded-asset-changed = changed it
recorded-asset-retired = retired it
recorded-asset-lent = lent it to { $id }
recorded-asset-lent-until = lent it to { $id } until { $day }
recorded-asset-taken-back = took it back from { $id }
recorded-asset-sent = sent it to { $id }
recorded-asset-taken-in = took it in at { $id }
recorded-asset-reserved = reserved it from { $first_day } to { $last_day }
recorded-asset-cancelled = cancelled { $day } for { $id }

## Search

search-kind-asset = equipment
    .count =
        { $count ->
            [one] { $count } item of equipment
           *[other] { $count } items of equipment
        }
