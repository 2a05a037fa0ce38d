//! What a member pays: the least of all prices that are for them.

use dctrl_proto::site::Permission;
use dctrl_proto::v1::product::Price;
use dctrl_proto::v1::{MemberId, PriceList, Product, Sats, SiteId};

use crate::StateRead;
use crate::core::scope::View;
use crate::identity::club_records;
use crate::identity::sites::rights;
use crate::money::exchange_rates::costs::Unit;
use crate::vending::prices::{exist, holding, listed};
use crate::vending::programs::promotion::{Promoted, Promotion};

/// The class of all who are members of a site.
pub(crate) const MEMBERS: &str = "member";

/// All that makes things cheaper for one member at a site.
pub(crate) struct Own {
    lists: Vec<PriceList>,
    promotion: Option<Promotion>,
}

impl Own {
    pub(crate) fn new(view: &View<'_>, site_id: &SiteId, member_id: &MemberId) -> Self {
        Self {
            lists: lists(view, site_id, member_id),
            promotion: Promotion::of(view, site_id, member_id),
        }
    }

    /// The same without a promotion.
    pub(crate) fn listed(view: &View<'_>, site_id: &SiteId, member_id: &MemberId) -> Self {
        Self {
            lists: lists(view, site_id, member_id),
            promotion: None,
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.lists.is_empty() && self.promotion.is_none()
    }

    /// Their best price, as [`best`] says it; and what a sale has to note of the promotion.
    pub(crate) fn price(
        &self,
        view: &View<'_>,
        offered: &Product,
        usual_sats: Sats,
    ) -> (Option<(Price, Sats)>, Promoted) {
        let (own, promoted) = self.price_in(view, Unit::Sats, offered, usual_sats.0);
        (own.map(|(price, sats)| (price, Sats(sats))), promoted)
    }

    /// The same in any unit.
    pub(crate) fn price_in(
        &self,
        view: &View<'_>,
        unit: Unit<'_>,
        offered: &Product,
        usual: u64,
    ) -> (Option<(Price, u64)>, Promoted) {
        let listed = best(view, unit, &self.lists, offered, usual);
        let best = listed.as_ref().map_or(usual, |(_, value)| *value);
        let lowered = self
            .promotion
            .as_ref()
            .map(|it| it.lower(view, unit, offered, best));
        let (lower, promoted) = lowered.unwrap_or_default();
        (lower.or(listed), promoted)
    }
}

fn is_for(state: &dyn StateRead, list: &PriceList, member_id: &MemberId) -> bool {
    match list.class.as_str() {
        "" => false,
        MEMBERS => rights::has_while_active(state, member_id, &list.site_id, Permission::Tab),
        group => club_records::membership(state, member_id).is_ok_and(|one| {
            let is_here = crate::identity::sites::lineage(state, &list.site_id)
                .any(|site| site.id == one.site_id);
            is_here && one.standing().runs() && one.groups().iter().any(|one| one == group)
        }),
    }
}

/// The lists that count for a member at a site. Who is locked for their dues has none.
fn lists(view: &View<'_>, site_id: &SiteId, member_id: &MemberId) -> Vec<PriceList> {
    if !exist(view.state) || club_records::require_unlocked(view.state, member_id, site_id).is_err()
    {
        return Vec::new();
    }
    let mut lists = holding(view.state, site_id, view.time_ms);
    lists.retain(|list| is_for(view.state, list, member_id));
    lists
}

/// Rounded up, so that nothing is free.
fn reduced(mut price: Price, percent: u32) -> Price {
    let units = match &mut price {
        Price::PriceSats(sats) => sats,
        Price::PriceFiat(fiat) => &mut fiat.minor_units,
    };
    *units = u64::try_from((u128::from(*units) * u128::from(100 - percent)).div_ceil(100))
        .unwrap_or(*units);
    price
}

/// The best price that the lists have for what everybody is `offered`, and what it is now, if that
/// is less than `usual`.
fn best(
    view: &View<'_>,
    unit: Unit<'_>,
    lists: &[PriceList],
    offered: &Product,
    usual: u64,
) -> Option<(Price, u64)> {
    let of = |list: &PriceList| {
        let off = || {
            offered
                .price
                .clone()
                .filter(|_| list.percent_off > 0)
                .map(|price| reduced(price, list.percent_off))
        };
        let price = listed(list, &offered.id)
            .map(|cost| cost.price())
            .or_else(off)?;
        let value = unit.value(view, &price)?;
        Some((price, value))
    };
    lists
        .iter()
        .filter_map(of)
        .min_by_key(|(_, value)| *value)
        .filter(|(_, value)| *value < usual)
}
