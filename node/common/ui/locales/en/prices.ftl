price-lists-you-set-prices-at = You set prices at no site.
price-lists-add-price-list = Add a price list
price-lists-price-list-gives-members = A price list gives members, a group or everybody other prices, for good or for some days.
price-lists-purchases-that-are-under = Purchases that are under way keep their price.
price-lists-name-such-as-summer = Name, such as Summer
price-lists-for-whom-empty-for = For whom: empty for everybody, “member”, or the name of a group
price-lists-first-day-if-not = First day, if not today
price-lists-last-day-if-it = Last day, if it ends
price-lists-instead-of = { $name }, instead of { $price }
price-lists-for-members-or-group = For members or a group: percent off all other products
price-lists-write-percent-as-whole = Write the percent as a whole number.
price-is-no-price-write = `{ $shown }` is no price: write `1500` for sats, or a currency in three capitals, such as `EUR:2.50`
price-is-no-price-has = `{ $shown }` is no price: { $unit } has no decimals, write `{ $example }`
price-is-no-price-has-decimals =
    { $count ->
        [one] `{ $shown }` is no price: { $unit } has { $count } decimal, write `{ $example }`
       *[other] `{ $shown }` is no price: { $unit } has { $count } decimals, write `{ $example }`
    }
price-it-could-be-or = { $problem }; it could be { $whole } or { $fraction }

## Actions

action-prices-set = Save a price list
    .done =
        { $list_removed ->
            [true] Removed the price list { $list_id }.
           *[false] Saved the price list { $list_id }.
        }

## Whom a price list is for, and when

inventory-everybody = everybody
inventory-for-from-on = For { $whom } from { $from } on
inventory-for-from-to = For { $whom } from { $from } to { $until }
inventory-group = the group { $group }
inventory-members = members
inventory-off-what-it-does = { $span }, { $percent } % off what it does not name
inventory-today = today
