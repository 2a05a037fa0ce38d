//! Describes price lists.

use dctrl_proto::v1::PriceList;

use crate::format::date::day;

/// Says to whom a price list applies, and when.
#[must_use]
pub fn price_list(list: &PriceList) -> String {
    let whom = match list.class.as_str() {
        "" => t!("inventory-everybody"),
        "member" => t!("inventory-members"),
        group => t!("inventory-group", group = group),
    };
    let from = if list.from_on.is_empty() {
        t!("inventory-today")
    } else {
        day(&list.from_on)
    };
    let span = match list.until_on.as_str() {
        "" => t!("inventory-for-from-on", whom = whom, from = from),
        last => t!(
            "inventory-for-from-to",
            whom = whom,
            from = from,
            until = day(last)
        ),
    };
    match list.percent_off {
        0 => span,
        percent => t!("inventory-off-what-it-does", span = span, percent = percent),
    }
}
