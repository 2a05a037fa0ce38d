//! Decides the price that a buyer is quoted for one unit.

use dctrl_proto::v1::{MemberId, Product, Refusal, Sats, SiteId};

use super::member::Own;
use crate::core::caller::Caller;
use crate::core::refuse::precond;
use crate::core::scope::View;
use crate::money::exchange_rates::costs;
use crate::vending::programs::promotion::Promoted;

/// A product with the price that this buyer pays.
pub(crate) struct Priced {
    pub(crate) product: Product,
    pub(crate) price_sats: Sats,
    pub(crate) promoted: Promoted,
}

/// What everybody pays, or less for a member who asks themselves: whoever may name another one
/// does not get their price.
pub(crate) fn priced(
    view: &View<'_>,
    caller: &Caller,
    site_id: &SiteId,
    member_id: &MemberId,
    mut product: Product,
) -> Result<Priced, Refusal> {
    let price = product
        .price
        .as_ref()
        .ok_or_else(|| precond(reason!("product.price/missing")))?;
    let mut price_sats = costs::in_sats(view, price)?;
    let mut promoted = Promoted::No;
    if caller.member_id().is_ok_and(|own| own == member_id) {
        let own = Own::new(view, site_id, member_id).price(view, &product, price_sats);
        promoted = own.1;
        if let Some((price, sats)) = own.0 {
            (product.price, price_sats) = (Some(price), sats);
        }
    }
    Ok(Priced {
        product,
        price_sats,
        promoted,
    })
}
