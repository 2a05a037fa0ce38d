//! Lets a club change the price of a product that other clubs sell too, without asking them.
//!
//! The others keep the price that they had, until they change it themselves or the operators decide
//! on one. A price list still comes first.

use std::collections::BTreeMap;

use dctrl_proto::action::Payload;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{Cost, MachineId, Product, ProductSet, Refusal, SiteId, Slot};

use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::keys::text;
use crate::core::refuse::{denied, ensure, exhausted};
use crate::core::scope::{Change, Scope, View};
use crate::core::tables;
use crate::identity::sites::{self, rights};
use crate::identity::{machine_records, responsibility};
use crate::vending::catalogue::{self, SLOTS_BY_PRODUCT, keys, stock};
use crate::vending::programs::due;

/// By product, and by top-level site or a location that is no site.
pub(crate) const TABLE: &[u8] = b"product-kept-price/";

/// Slots of one operator that can sell a product which no site owns. A change of its price visits
/// them all, so more would let that operator push the change over its work limit.
const SHARED_SLOTS_MAX: usize = 2_000;

fn key(view: &View<'_>, product_id: &str, location: &SiteId) -> Vec<u8> {
    let top = responsibility::top(view.state, location);
    let top = top.as_ref().unwrap_or(location);
    text(TABLE, &format!("{product_id}/{top}"))
}

/// The price that a product has kept at a location.
pub(crate) fn at(view: &View<'_>, product_id: &str, location: &SiteId) -> Option<Cost> {
    let is_any_kept =
        view.has(Change::NoHoldOnOthers) && view.state.get(&mark(product_id)).is_some();
    is_any_kept.then(|| tables::read(view.state, &key(view, product_id, location)))?
}

/// A product has this row if anybody may have kept a price, which spares the others a search.
fn mark(product_id: &str) -> Vec<u8> {
    text(TABLE, product_id)
}

/// Refuses one more slot for a shared product if the site's operator has too many.
pub(super) fn require_room(
    view: &View<'_>,
    product_id: &str,
    site: &SiteId,
) -> Result<(), Refusal> {
    let (state, prefix) = (view.state, SLOTS_BY_PRODUCT.prefix(product_id));
    if !view.has(Change::NoHoldOnOthers)
        || !sites::exist(state)
        || state.get(&keys::owner(product_id)).is_some()
        || state.scan(&prefix, None, SHARED_SLOTS_MAX).len() < SHARED_SLOTS_MAX
    {
        return Ok(());
    }
    let mut counts = BTreeMap::<MachineId, usize>::new();
    for slot in SLOTS_BY_PRODUCT.rows::<Slot>(state, product_id) {
        *counts.entry(slot.machine_id).or_default() += 1;
    }
    let operator_id = responsibility::for_site(state, site);
    counts.retain(|id, _| {
        machine_records::find(state, id)
            .is_ok_and(|it| responsibility::for_site(state, &it.site) == operator_id)
    });
    ensure(counts.values().sum::<usize>() < SHARED_SLOTS_MAX, || {
        exhausted(reason!("slot.shared", max = SHARED_SLOTS_MAX))
    })
}

/// The slots that sell a product, each with its location.
#[derive(Default)]
pub(crate) struct Sellers {
    own: Vec<(Slot, SiteId)>,
    others: Vec<(Slot, SiteId)>,
}

impl Sellers {
    /// Requires the permission wherever the signer's clubs sell the product. If other clubs sell it
    /// too, the signer has to be a seller, and can change only the price.
    pub(super) fn require(
        view: &View<'_>,
        caller: &Caller,
        product: &Product,
    ) -> Result<Self, Refusal> {
        let (state, mut sellers) = (view.state, Self::default());
        let refusal = || denied(reason!("site.permission/product"));
        let tops = rights::tops(state, caller.member_id()?, Permission::Prices);
        for slot in SLOTS_BY_PRODUCT.rows::<Slot>(state, &product.id) {
            let site = machine_records::find(state, &slot.machine_id)?.site;
            if rights::require(state, caller, ProductSet::ACTION, &site).is_ok() {
                sellers.own.push((slot, site));
            } else if responsibility::top(state, &site).is_some_and(|top| tops.contains(&top)) {
                return Err(refusal());
            } else {
                sellers.others.push((slot, site));
            }
        }
        let keeps_name =
            || catalogue::product(state, &product.id).is_some_and(|it| it.name == product.name);
        ensure(
            sellers.others.is_empty() || (!sellers.own.is_empty() && keeps_name()),
            refusal,
        )?;
        Ok(sellers)
    }

    /// Before a product is saved: the others keep their price, and the signer's clubs get the new one.
    pub(super) fn part(self, scope: &mut Scope<'_>, caller: &Caller, product: &Product) {
        let (id, count) = (&product.id, self.own.len() + self.others.len());
        // Each slot's machine, its sites and the signer's roles there have been looked up.
        scope.meter().declare(10 * count as u64);
        if scope.get(&mark(id)).is_some() {
            let tops = rights::tops(scope, &caller.signing_member().id, Permission::Prices);
            for location in tops.iter().chain(self.own.iter().map(|(_, site)| site)) {
                scope.delete_if_present(key(&scope.view(), id, location));
            }
            for (slot, _) in &self.own {
                due::mark(scope, &slot.machine_id);
            }
        }
        let before = catalogue::product(scope, id).and_then(|it| it.price);
        let Some(before) = before.filter(|it| Some(it) != product.price.as_ref()) else {
            return;
        };
        let before = Cost::from(before);
        for (mut slot, site) in self.others {
            let key = key(&scope.view(), id, &site);
            let kept = tables::read(scope, &key).unwrap_or_else(|| {
                scope.put_bytes(mark(id), &[]);
                scope.put(key, &before);
                before.clone()
            });
            if slot.price.is_none() {
                slot.price = Some(kept);
                stock::save(scope, slot);
            }
        }
    }
}

/// Gives a product one price everywhere again.
pub(super) fn end(scope: &mut Scope<'_>, product_id: &str) {
    if !scope.has(Change::NoHoldOnOthers) || scope.get(&mark(product_id)).is_none() {
        return;
    }
    scope.delete(mark(product_id));
    for (key, _) in Vec::from_iter(tables::walk(scope, &text(TABLE, &format!("{product_id}/")))) {
        scope.delete(key);
    }
    for slot in SLOTS_BY_PRODUCT.rows::<Slot>(scope, product_id) {
        due::mark(scope, &slot.machine_id);
    }
}
