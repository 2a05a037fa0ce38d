//! Reads of assets, and of goods on their way.

use dctrl_proto::v1::{Asset, GetInventoryRequest, Inventory, Refusal};

use crate::StateRead;
use crate::community::equipment::{self, ASSETS};
use crate::core::audience::{self, Reader};
use crate::core::{page, tables};
use crate::identity::visibility;
use crate::vending::restocking;

/// The equipment of a site or member that the reader may see.
///
/// # Errors
/// UNAUTH for strangers.
pub fn inventory(
    state: &dyn StateRead,
    reader: &Reader,
    asked: &GetInventoryRequest,
) -> Result<Inventory, Refusal> {
    audience::require_known(reader)?;
    let GetInventoryRequest {
        site_id,
        member_id,
        after,
        ..
    } = asked;
    let keep = |one: &Asset| {
        (site_id.is_empty() || [&one.site_id, &one.to_site_id].contains(&site_id))
            && (member_id.is_empty()
                || one.holder_id == *member_id
                || one.reservations.iter().any(|it| it.member_id == *member_id))
            && visibility::shows(state, reader, || equipment::record(one.clone()))
    };
    let id = |one: &Asset| one.id.clone();
    let page =
        page::kept_by_id(state, ASSETS, page::few(asked.limit), after, keep, id).within_bytes(id);
    let shipments = (after.is_empty() && member_id.is_empty())
        .then(|| restocking::shipments::shown(state, reader, site_id));
    Ok(Inventory {
        height: tables::meta(state).height,
        assets: page.rows,
        next: page.next,
        shipments: shipments.unwrap_or_default(),
    })
}
