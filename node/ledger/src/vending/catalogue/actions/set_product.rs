//! `product.set`: add a product or change its name or price.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::product::Price;
use dctrl_proto::v1::{EarlierProduct, Product, ProductSet, Refusal, Slot};

use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{aborted, denied, ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Change, Scope, View};
use crate::identity::machine_records;
use crate::identity::sites::{self, rights};
use crate::money::exchange_rates::costs;
use crate::vending::catalogue::kept_prices::Sellers;
use crate::vending::catalogue::{self, keys, owner, records};

/// Validates a product's record without reading the state.
pub(crate) fn check_product(at: &str, product: &Product) -> Result<(), Refusal> {
    ids::id(&format!("{at}.id"), &product.id)?;
    ids::text(&format!("{at}.name"), &product.name)?;
    costs::check_price(&format!("{at}."), "price_", product.price.as_ref())
}

impl Action for ProductSet {
    type Plan = (Product, Option<Sellers>);

    fn check(&self) -> Result<(), Refusal> {
        let product = self
            .product
            .as_ref()
            .ok_or_else(|| invalid("product", reason!("product/missing")))?;
        check_product("product", product)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let (product, mut sellers) = (next_version(view.state, self)?, None);
        if sites::exist(view.state) {
            owner::require(view.state, caller, &product.id)?;
            if view.has(Change::NoHoldOnOthers) {
                sellers = Some(Sellers::require(view, caller, &product)?);
            } else {
                require_all_sellers(view.state, caller, &product.id)?;
            }
        }
        Ok((product, sellers))
    }

    fn execute(
        self,
        (product, sellers): Self::Plan,
        scope: &mut Scope<'_>,
        caller: &Caller,
    ) -> String {
        let id = product.id.clone();
        if self.expected_version == 0 {
            owner::claim(scope, &caller.signing_member().id, &id);
        }
        if let Some(sellers) = sellers {
            sellers.part(scope, caller, &product);
        }
        save_product(scope, product);
        id
    }
}

/// Requires permission at every site that sells the product, for a change that affects them all.
pub(crate) fn require_all_sellers(
    state: &dyn StateRead,
    caller: &Caller,
    id: &str,
) -> Result<(), Refusal> {
    for slot in catalogue::SLOTS_BY_PRODUCT.rows::<Slot>(state, id) {
        let site = machine_records::find(state, &slot.machine_id)?.site;
        rights::require(state, caller, ProductSet::ACTION, &site)
            .map_err(|_| denied(reason!("site.permission/product")))?;
    }
    Ok(())
}

/// The product after the change.
pub(crate) fn next_version(state: &dyn StateRead, change: &ProductSet) -> Result<Product, Refusal> {
    let mut product = change.product.clone().unwrap_or_default();
    if matches!(product.price, Some(Price::PriceSats(_))) {
        costs::require_sats(state)?;
    }
    let Product {
        version,
        barcodes,
        deposit,
        ..
    } = catalogue::product(state, &product.id).unwrap_or_default();
    (product.barcodes, product.deposit) = (barcodes, deposit);
    ensure(change.expected_version == version, || {
        let expected = change.expected_version;
        aborted(reason!("product.version", version, expected))
    })?;
    product.version = version + 1;
    Ok(product)
}

/// Saves and emits a product.
pub(crate) fn save_product(scope: &mut Scope<'_>, product: Product) {
    if let Some(before) = catalogue::product(scope, &product.id) {
        let earlier = EarlierProduct {
            product: Some(before),
            until_ms: scope.time_ms(),
        };
        keys::EARLIER.add(scope, &product.id, &earlier);
    }
    scope.put(keys::product(&product.id), &product);
    scope.emit_record(records::product(product));
}
