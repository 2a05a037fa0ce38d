//! Reads of price lists.

use std::collections::BTreeMap;

use dctrl_proto::v1::{GetPricesRequest, ListedPrice, PriceList, Prices, Refusal, SlotPrice};

use crate::StateRead;
use crate::core::audience::{self, Reader};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::{club_records, sites, visibility};
use crate::money::exchange_rates::costs;
use crate::vending::catalogue;
use crate::vending::prices::{self, member};

/// A site's price lists that the reader may see, and what a member pays there at `now_ms`.
///
/// # Errors
/// UNAUTH for strangers. DENIED if anyone but an officer asks about another member.
pub fn prices(
    state: &dyn StateRead,
    reader: &Reader,
    asked: &GetPricesRequest,
    now_ms: u64,
) -> Result<Prices, Refusal> {
    audience::require_known(reader)?;
    let GetPricesRequest { site_id, member_id } = asked;
    let scope = Scope::open(state, 0, now_ms);
    let (view, mut own) = (scope.view(), BTreeMap::new());
    let mut slots = Vec::new();
    if !member_id.is_empty() {
        audience::require_self(reader, member_id)?;
    }
    let theirs = member::Own::new(&view, site_id, member_id);
    if !theirs.is_empty()
        && (*reader == Reader::Officer
            || sites::rights::is_shown(state, reader.member_id(), site_id))
    {
        for slot in sites::query::machine_ids(state, std::slice::from_ref(site_id))
            .iter()
            .flat_map(|id| catalogue::query::slots(state, id))
        {
            let offered = slot.offers(&catalogue::product_in(state, &slot));
            let usual = offered
                .price
                .as_ref()
                .and_then(|price| costs::in_sats(&view, price).ok());
            let best = usual.and_then(|sats| theirs.price(&view, &offered, sats).0);
            if let Some((price, _)) = best {
                slots.push(SlotPrice {
                    machine_id: slot.machine_id,
                    slot: slot.slot,
                    price: Some(price.clone().into()),
                });
                own.insert(slot.product_id, price);
            }
        }
    }
    let shows =
        |list: &PriceList| visibility::shows(state, reader, || prices::record(list.clone()));
    Ok(Prices {
        height: tables::meta(state).height,
        lists: prices::of(state, site_id)
            .into_iter()
            .filter(shows)
            .collect(),
        own: own
            .into_iter()
            .map(|(product_id, price)| ListedPrice {
                product_id,
                price: Some(price.into()),
            })
            .collect(),
        slots,
        today: club_records::zone(state, site_id)
            .day(view.time_ms)
            .to_string(),
    })
}
