//! `prices.set`: make, change or remove a price list.

use dctrl_proto::action::Payload;
use dctrl_proto::refusal::Reason;
use dctrl_proto::v1::{PriceList, PriceListSet, Refusal};

use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{aborted, ensure, exhausted, invalid, not_found};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::club_records;
use crate::identity::sites::rights;
use crate::money::exchange_rates::costs;
use crate::vending::{catalogue, prices};

/// Of one site: a member's purchase reads them all.
const LISTS_MAX: usize = 20;
const PRICES_MAX: usize = 500;

fn rule(holds: bool, field: &str, reason: Reason) -> Result<(), Refusal> {
    ensure(holds, || invalid(format!("list.{field}"), reason))
}

fn collide(one: &PriceList, other: &PriceList) -> bool {
    let both_end = !one.until_on.is_empty() && !other.until_on.is_empty();
    one.class == other.class
        && (one.from_on == other.from_on
            || (both_end && one.from_on <= other.until_on && other.from_on <= one.until_on))
}

/// Refuses a product or a currency that there is not.
fn require_known(state: &dyn StateRead, list: &PriceList) -> Result<(), Refusal> {
    for (at, one) in list.prices.iter().enumerate() {
        let is_known = catalogue::product(state, &one.product_id).is_some();
        rule(
            is_known,
            &format!("prices[{at}].product_id"),
            reason!("prices.list/product", product_id = one.product_id),
        )?;
        one.price.iter().try_for_each(|price| {
            costs::require_known(state, &format!("list.prices[{at}].price"), price)
        })?;
    }
    Ok(())
}

impl Action for PriceListSet {
    type Plan = PriceList;

    fn check(&self) -> Result<(), Refusal> {
        let list = self.list.clone().unwrap_or_default();
        ids::id("list.site_id", &list.site_id)?;
        ids::id("list.id", &list.id)?;
        ids::id_or_none("list.class", &list.class)?;
        ids::day_or_none("list.from_on", &list.from_on)?;
        ids::day_or_none("list.until_on", &list.until_on)?;
        let most = if list.class.is_empty() { 0 } else { 99 };
        rule(
            list.percent_off <= most,
            "percent_off",
            reason!("prices.list/discount"),
        )?;
        rule(
            list.prices.len() <= PRICES_MAX,
            "prices",
            reason!("prices.list/size", max = PRICES_MAX),
        )?;
        let mut seen = std::collections::BTreeSet::new();
        for (at, one) in list.prices.iter().enumerate() {
            ids::id(&format!("list.prices[{at}].product_id"), &one.product_id)?;
            rule(
                seen.insert(&one.product_id),
                &format!("prices[{at}].product_id"),
                reason!("prices.list/duplicate"),
            )?;
            costs::check(&format!("list.prices[{at}].price"), one.price.as_ref())?;
        }
        Ok(())
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<PriceList, Refusal> {
        let (state, mut list) = (view.state, self.list.clone().unwrap_or_default());
        rights::site(state, caller, Self::ACTION, &list.site_id)?;
        let (mut same, others): (Vec<_>, Vec<_>) = prices::of(state, &list.site_id)
            .into_iter()
            .partition(|one| one.id == list.id);
        let before = same.pop().unwrap_or_default();
        ensure(self.expected_version == before.version, || {
            aborted(reason!(
                "prices.version",
                version = before.version,
                expected_version = self.expected_version
            ))
        })?;
        list.version = before.version + 1;
        if list.removed {
            ensure(before.version > 0, || not_found(reason!("prices")))?;
            return Ok(PriceList {
                version: list.version,
                removed: true,
                ..before
            });
        }
        ensure(others.len() < LISTS_MAX, || {
            exhausted(reason!("prices.count", max = LISTS_MAX))
        })?;
        let today = club_records::zone(state, &list.site_id)
            .day(view.time_ms)
            .to_string();
        if list.from_on.is_empty() {
            list.from_on.clone_from(if before.version > 0 {
                &before.from_on
            } else {
                &today
            });
        }
        rule(
            list.from_on >= today || list.from_on == before.from_on,
            "from_on",
            reason!("prices.list/past", today),
        )?;
        rule(
            list.until_on.is_empty() || list.from_on <= list.until_on,
            "until_on",
            reason!("prices.list/end"),
        )?;
        if let Some(other) = others.iter().find(|other| collide(&list, other)) {
            return Err(invalid(
                "list.from_on",
                reason!("prices.overlap", id = other.id),
            ));
        }
        require_known(state, &list)?;
        Ok(list)
    }

    fn execute(self, list: PriceList, scope: &mut Scope<'_>, _: &Caller) -> String {
        let (site_id, id) = (list.site_id.clone(), list.id.clone());
        if list.removed {
            scope.delete(prices::key(&site_id, &id));
        } else {
            scope.put(prices::key(&site_id, &id), &list);
        }
        scope.emit_record(prices::record(list));
        prices::post(scope, &site_id);
        id
    }
}
