//! Describes equipment, shipments and price lists.

use dctrl_proto::v1::{Asset, PriceList, Reservation, Shipment};

use crate::features::names::Names;
use crate::format::date::day;

/// Where it is.
#[must_use]
pub fn whereabouts(asset: &Asset, names: &Names) -> String {
    match (
        names.of(&asset.holder_id),
        asset.until_on.as_str(),
        asset.to_site_id.as_str(),
    ) {
        _ if asset.retired => "Retired".to_owned(),
        ("", _, "") => format!("At {}", asset.site_id),
        ("", _, to) => format!("On its way from {} to {to}", asset.site_id),
        (borrower, "", _) => format!("Lent to {borrower}"),
        (borrower, until, _) => format!("Lent to {borrower} until {}", day(until)),
    }
}

/// Whose it is, and for which days.
#[must_use]
pub fn reservation(it: &Reservation, names: &Names) -> String {
    let until = if it.until_on == it.from_on {
        String::new()
    } else {
        format!(" to {}", day(&it.until_on))
    };
    format!(
        "Reserved by {} for {}{until}",
        names.of(&it.member_id),
        day(&it.from_on)
    )
}

/// What is on its way, and where to.
#[must_use]
pub fn shipment(it: &Shipment) -> String {
    let units: u32 = it.lots.iter().map(|lot| lot.units).sum();
    format!(
        "{units} × {} from {} to {}",
        it.product_id, it.from_site_id, it.to_site_id
    )
}

/// For whom it is, and when.
#[must_use]
pub fn price_list(list: &PriceList) -> String {
    let whom = match list.class.as_str() {
        "" => "everybody".to_owned(),
        "member" => "members".to_owned(),
        group => format!("the group {group}"),
    };
    let until = if list.until_on.is_empty() {
        " on".to_owned()
    } else {
        format!(" to {}", day(&list.until_on))
    };
    let off = if list.percent_off > 0 {
        format!(", {}\u{a0}% off what it does not name", list.percent_off)
    } else {
        String::new()
    };
    let from = if list.from_on.is_empty() {
        "today".to_owned()
    } else {
        day(&list.from_on)
    };
    format!("For {whom} from {from}{until}{off}")
}
