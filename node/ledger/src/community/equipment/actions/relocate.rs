//! `asset.move`: one site sends it, and the other one says that it has come.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{Asset, AssetMove, MemberId, Refusal};

use crate::community::equipment;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::sites::rights;

impl Action for AssetMove {
    type Plan = Asset;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("asset_id", &self.asset_id)?;
        ids::id("site_id", &self.site_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Asset, Refusal> {
        let (mut asset, today) = equipment::known(view, caller, &self.asset_id)?;
        let to = std::mem::take(&mut asset.to_site_id);
        if self.arrived {
            ensure(!to.is_empty(), || {
                precond(reason!("asset.state/not_in_transit"))
            })?;
            ensure([&to, &asset.site_id].contains(&&self.site_id), || {
                invalid("site_id", reason!("asset.site/destination", to))
            })?;
            asset.site_id = rights::site(view.state, caller, Self::ACTION, &self.site_id)?.id;
            return Ok(asset);
        }
        rights::site(view.state, caller, Self::ACTION, &asset.site_id)?;
        let is_other = self.site_id != asset.site_id
            && rights::known_site(view.state, caller, &self.site_id).is_ok();
        ensure(is_other, || {
            invalid("site_id", reason!("asset.site/unknown"))
        })?;
        ensure(to.is_empty(), || {
            precond(reason!("asset.state/in_transit_to", to))
        })?;
        ensure(asset.holder_id.is_empty(), || {
            precond(reason!("asset.lent/held", holder = asset.holder_id))
        })?;
        equipment::require_free(&asset, &MemberId::NONE, &today.to_string(), "")?;
        asset.to_site_id.clone_from(&self.site_id);
        Ok(asset)
    }

    fn execute(self, asset: Asset, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let what = if self.arrived {
            "took it in at"
        } else {
            "sent it to"
        };
        equipment::save(scope, caller, asset, format!("{what} {}", self.site_id))
    }
}
