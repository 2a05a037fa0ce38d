//! `asset.reserve`: some days on which nobody else gets it.

use dctrl_proto::site::Permission;
use dctrl_proto::v1::{Asset, AssetReserve, MemberId, Refusal, Reservation};

use crate::club::dues;
use crate::community::equipment;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, exhausted, invalid, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::sites::rights;

const RESERVATIONS_MAX: usize = 50;
/// So that nobody takes them all.
const EACH_MAX: usize = 5;

fn cancel(
    view: &View<'_>,
    caller: &Caller,
    mut asset: Asset,
    from_on: &str,
) -> Result<(Asset, String), Refusal> {
    let at = asset
        .reservations
        .iter()
        .position(|one| one.from_on == from_on);
    let at = at.ok_or_else(|| not_found(reason!("asset.reservation", from_on)))?;
    let whose = asset.reservations.remove(at).member_id;
    if whose != caller.member_id()? {
        rights::require_admin_key(view.state, caller, &asset.site_id, Permission::Stock)?;
    }
    Ok((asset, format!("cancelled {from_on} for {whose}")))
}

impl Action for AssetReserve {
    type Plan = (Asset, String);

    fn check(&self) -> Result<(), Refusal> {
        ids::id("asset_id", &self.asset_id)?;
        ids::day("from_on", &self.from_on)?;
        ids::day_or_none("until_on", &self.until_on)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let ((mut asset, today), own) = (
            equipment::known(view, caller, &self.asset_id)?,
            caller.member_id()?,
        );
        let from_on = self.from_on.clone();
        if self.cancel {
            return cancel(view, caller, asset, &from_on);
        }
        rights::require_permission(view.state, caller, &asset.site_id, Permission::Tab)?;
        let until_on = if self.until_on.is_empty() {
            &from_on
        } else {
            &self.until_on
        }
        .clone();
        let (from, until) = (dues::day(&from_on), dues::day(&until_on));
        ensure((0..=366).contains(&today.until(from)), || {
            invalid("from_on", reason!("asset.days/start"))
        })?;
        ensure((0..90).contains(&from.until(until)), || {
            invalid("until_on", reason!("asset.days/length"))
        })?;
        ensure(asset.to_site_id.is_empty(), || {
            precond(reason!("asset.state/in_transit"))
        })?;
        let is_back = asset.holder_id.is_empty()
            || asset.holder_id == own
            || (!asset.until_on.is_empty() && asset.until_on < from_on);
        ensure(is_back, || {
            precond(reason!(
                "asset.lent/reserved_days",
                holder_id = asset.holder_id
            ))
        })?;
        equipment::require_free(&asset, &MemberId::NONE, &from_on, &until_on)?;
        let has_room = asset.reservations.len() < RESERVATIONS_MAX
            && asset
                .reservations
                .iter()
                .filter(|one| one.member_id == own)
                .count()
                < EACH_MAX;
        ensure(has_room, || {
            exhausted(reason!(
                "asset.reservations",
                reservations_max = RESERVATIONS_MAX,
                each_max = EACH_MAX
            ))
        })?;
        let what = format!("reserved it from {from_on} to {until_on}");
        asset.reservations.push(Reservation {
            member_id: own.to_owned(),
            from_on,
            until_on,
        });
        asset
            .reservations
            .sort_by(|one, other| one.from_on.cmp(&other.from_on));
        Ok((asset, what))
    }

    fn execute(self, (asset, what): Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        equipment::save(scope, caller, asset, what)
    }
}
