//! `asset.lend`: hand out, give more time, take back.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{Asset, AssetLend, Refusal};

use crate::community::equipment;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{denied, ensure, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::members;
use crate::identity::sites::rights;

impl Action for AssetLend {
    type Plan = (Asset, String);

    fn check(&self) -> Result<(), Refusal> {
        ids::id("asset_id", &self.asset_id)?;
        ids::id_or_none("member_id", &self.member_id)?;
        ids::day_or_none("until_on", &self.until_on)?;
        ensure(
            !self.member_id.is_empty() || self.until_on.is_empty(),
            || invalid("until_on", reason!("asset.until/returned")),
        )
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let (mut asset, today) = equipment::known(view, caller, &self.asset_id)?;
        rights::site(view.state, caller, Self::ACTION, &asset.site_id)?;
        let (
            Self {
                member_id,
                until_on,
                ..
            },
            today,
        ) = (self, today.to_string());
        let holder = std::mem::replace(&mut asset.holder_id, member_id.clone());
        asset.until_on.clone_from(until_on);
        if member_id.is_empty() {
            ensure(!holder.is_empty(), || {
                precond(reason!("asset.state/not_lent"))
            })?;
            return Ok((asset, format!("took it back from {holder}")));
        }
        ensure(holder.is_empty() || holder == *member_id, || {
            precond(reason!("asset.lent/held", holder))
        })?;
        ensure(asset.to_site_id.is_empty(), || {
            precond(reason!("asset.state/in_transit"))
        })?;
        ensure(
            members::suspension::is_active_at(
                view.state,
                &members::require(view.state, member_id)?,
                &asset.site_id,
            ),
            || denied(reason!("member.status/theirs")),
        )?;
        ensure(until_on.is_empty() || *until_on >= today, || {
            invalid("until_on", reason!("asset.until/past", until_on))
        })?;
        equipment::require_free(&asset, member_id, &today, until_on)?;
        asset.reservations.retain(|one| {
            one.from_on > today || (!until_on.is_empty() && one.until_on > *until_on)
        });
        let until = if until_on.is_empty() {
            String::new()
        } else {
            format!(" until {until_on}")
        };
        Ok((asset, format!("lent it to {member_id}{until}")))
    }

    fn execute(self, (asset, what): Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        equipment::save(scope, caller, asset, what)
    }
}
