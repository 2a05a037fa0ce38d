//! Describes equipment and shipments.

use dctrl_proto::v1::{Asset, Reservation, Shipment};

use crate::features::names::Names;
use crate::format::date::day;

/// Says where a piece of equipment is.
#[must_use]
pub fn whereabouts(asset: &Asset, names: &Names) -> String {
    match (
        names.of(&asset.holder_id),
        asset.until_on.as_str(),
        asset.to_site_id.as_str(),
    ) {
        _ if asset.retired => t!("status-equipment-retired"),
        ("", _, "") => t!("inventory-at", site = asset.site_id),
        ("", _, to) => t!("inventory-on-its-way-from", to = to, site = asset.site_id),
        (borrower, "", _) => t!("inventory-lent-to", borrower = borrower),
        (borrower, until, _) => t!(
            "inventory-lent-to-until",
            borrower = borrower,
            until = day(until)
        ),
    }
}

/// Says who has made a reservation, and for which days.
#[must_use]
pub fn reservation(it: &Reservation, names: &Names) -> String {
    let until = if it.until_on == it.from_on {
        String::new()
    } else {
        format!(" {}", t!("inventory-to", until = day(&it.until_on)))
    };
    t!(
        "inventory-reserved-by-for",
        until = until,
        member = names.of(&it.member_id),
        from = day(&it.from_on)
    )
}

/// Describes a shipment's contents and destination.
#[must_use]
pub fn shipment(it: &Shipment) -> String {
    let units: u32 = it.lots.iter().map(|lot| lot.units).sum();
    t!(
        "inventory-from-to",
        units = units,
        product = it.product_id,
        from_site = it.from_site_id,
        to_site = it.to_site_id
    )
}
