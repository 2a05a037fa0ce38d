//! A product that a site has made is its own: no other one prices it, or has a say in its price
//! by selling it. A decision on it makes it everybody's.

use dctrl_proto::site::Permission;
use dctrl_proto::v1::{MemberId, Refusal, SiteId};

use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::index::Index;
use crate::core::refuse::{denied, ensure};
use crate::core::scope::Scope;
use crate::identity::sites::{self, rights};
use crate::vending::catalogue::keys;

/// The ids of products by the site that owns them.
pub(crate) static BY_SITE: Index = Index {
    name: "products-by-site",
    table: keys::OWNERS,
    groups: |_, site_id| vec![String::from_utf8_lossy(site_id).into_owned()],
};

/// Whether a site owns any product. It is taken to while the index is being built.
pub(crate) fn owns_any(state: &dyn StateRead, site_id: &SiteId) -> bool {
    !BY_SITE.is_complete(state) || !state.scan(&BY_SITE.prefix(site_id), None, 1).is_empty()
}

/// Refuses who would change or sell another site's product.
pub(super) fn require(
    state: &dyn StateRead,
    caller: &Caller,
    product_id: &str,
) -> Result<(), Refusal> {
    let owner = state.get(&keys::owner(product_id));
    let Some(owner) =
        owner.and_then(|id| sites::find(state, &String::from_utf8_lossy(&id).as_ref().into()))
    else {
        return Ok(());
    };
    ensure(
        rights::tops(state, caller.member_id()?, Permission::Prices).contains(&owner.id),
        || denied(reason!("product.site")),
    )
}

/// A new product is that of its maker's first site, if they have one.
pub(super) fn claim(scope: &mut Scope<'_>, member_id: &MemberId, product_id: &str) {
    if let Some(site) = rights::tops(scope, member_id, Permission::Prices).first() {
        scope.put_bytes(keys::owner(product_id), site.as_bytes());
    }
}

/// It is everybody's from now on.
pub(crate) fn release(scope: &mut Scope<'_>, product_id: &str) {
    scope.delete(keys::owner(product_id));
    super::kept_prices::end(scope, product_id);
}
