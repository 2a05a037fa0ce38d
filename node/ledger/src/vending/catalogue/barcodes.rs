//! Barcodes and bottle deposits, and the barcodes that people have scanned in vain.

use dctrl_proto::account::barcode;
use dctrl_proto::action::Payload;
use dctrl_proto::v1::product::Price;
use dctrl_proto::v1::{BarcodeDismiss, MachineId, Product, ProductPackaging, Refusal, Slot};

use super::actions::set_product::require_all_sellers;
use crate::core::caller::Caller;
use crate::core::refuse::{ensure, invalid, not_found};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::identity::sites::{self, rights};
use crate::money::exchange_rates::costs;
use crate::vending::catalogue::{self, keys, owner};
use crate::vending::conditions;

const PER_PRODUCT_MAX: usize = 8;
const UNKNOWN_MAX: usize = 16;

pub(crate) fn check(field: &str, code: &str) -> Result<(), Refusal> {
    ensure(barcode(code).is_some(), || {
        invalid(field, reason!("barcode.format"))
    })
}

/// Notes a barcode for the machine's staff, unless one of its products has it by now.
pub(crate) fn note_unknown(scope: &mut Scope<'_>, machine_id: &MachineId, code: &str) {
    let code = barcode(code).expect("the barcode was checked");
    let is_known = tables::rows::<Slot>(scope, &keys::slots_of(machine_id))
        .any(|slot| catalogue::product_in(scope, &slot).barcodes.contains(&code));
    let mut condition = conditions::of(scope, machine_id);
    let unknown = &mut condition.unknown_barcodes;
    if !is_known && !unknown.contains(&code) {
        unknown.push(code);
        unknown.drain(..unknown.len().saturating_sub(UNKNOWN_MAX));
        conditions::save(scope, condition);
    }
}

/// Takes barcodes off a machine's list of unknown ones.
pub(crate) fn forget(scope: &mut Scope<'_>, machine_id: &MachineId, codes: &[String]) {
    if !codes.is_empty() {
        let mut condition = conditions::of(scope, machine_id);
        condition
            .unknown_barcodes
            .retain(|code| !codes.contains(code));
        conditions::save(scope, condition);
    }
}

/// Refuses a product in a machine if another one there has one of its barcodes.
fn require_unique(
    state: &dyn crate::StateRead,
    machine_id: &MachineId,
    product: &Product,
) -> Result<(), Refusal> {
    let table = keys::slots_of(machine_id);
    let slots = tables::rows::<Slot>(state, &table).filter(|slot| slot.product_id != product.id);
    let mut others = slots.map(|slot| catalogue::product_in(state, &slot));
    others
        .find(|other| {
            other
                .barcodes
                .iter()
                .any(|code| product.barcodes.contains(code))
        })
        .map_or(Ok(()), |other| {
            Err(invalid(
                "barcodes",
                reason!("barcode.taken", name = other.name, machine_id),
            ))
        })
}

impl Action for ProductPackaging {
    type Plan = Product;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("product_id", &self.product_id)?;
        ensure(self.barcodes.len() <= PER_PRODUCT_MAX, || {
            invalid("barcodes", reason!("barcode.count", max = PER_PRODUCT_MAX))
        })?;
        self.barcodes
            .iter()
            .try_for_each(|code| check("barcodes", code))?;
        let deposit = self.deposit.clone().map(Price::PriceFiat);
        deposit.map_or(Ok(()), |it| costs::check_price("deposit.", "", Some(&it)))
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Product, Refusal> {
        let id = &self.product_id;
        let mut product = catalogue::product(view.state, id)
            .ok_or_else(|| not_found(reason!("product/unknown", product = id)))?;
        if sites::exist(view.state) {
            owner::require(view.state, caller, id)?;
            require_all_sellers(view.state, caller, id)?;
        }
        let fits = self.deposit.iter().all(|deposit| {
            matches!(&product.price, Some(Price::PriceFiat(price)) if price.currency == deposit.currency)
        });
        ensure(fits, || invalid("deposit", reason!("product.deposit")))?;
        product.barcodes = self
            .barcodes
            .iter()
            .filter_map(|code| barcode(code))
            .collect();
        product.barcodes.sort();
        product.barcodes.dedup();
        product.deposit.clone_from(&self.deposit);
        let slots = catalogue::SLOTS_BY_PRODUCT
            .rows::<Slot>(view.state, id)
            .into_iter();
        let machines: std::collections::BTreeSet<MachineId> =
            slots.map(|slot| slot.machine_id).collect();
        machines
            .iter()
            .try_for_each(|machine_id| require_unique(view.state, machine_id, &product))?;
        Ok(product)
    }

    fn execute(self, product: Product, scope: &mut Scope<'_>, _: &Caller) -> String {
        for slot in catalogue::SLOTS_BY_PRODUCT.rows::<Slot>(scope, &product.id) {
            forget(scope, &slot.machine_id, &product.barcodes);
        }
        scope.put(keys::product(&product.id), &product);
        scope.emit_record(catalogue::records::product(product));
        self.product_id
    }
}

impl Action for BarcodeDismiss {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        ids::id("machine_id", &self.machine_id)?;
        check("barcode", &self.barcode)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
        rights::machine(view.state, caller, Self::ACTION, &self.machine_id).map(drop)
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, _: &Caller) -> String {
        forget(scope, &self.machine_id, barcode(&self.barcode).as_slice());
        self.machine_id.into()
    }
}
