//! `text_key.add`: a data custodian has made a key, and wrapped it for the others.

use dctrl_proto::v1::{Refusal, TextKey, TextKeyAdd, TextKeyKind};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{denied, ensure, exists, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::persons::custodians;
use crate::identity::texts::log_keys;
use crate::identity::{nodes, texts};

impl Action for TextKeyAdd {
    type Plan = TextKey;

    fn check(&self) -> Result<(), Refusal> {
        let owner = self.owner.clone().unwrap_or_default();
        ids::id_or_none("owner.site_id", &owner.site_id)?;
        ids::id_or_none("owner.member_id", &owner.member_id)?;
        let fits = match owner.kind() {
            TextKeyKind::Unspecified => false,
            TextKeyKind::AtSite => true,
            TextKeyKind::Profile => !owner.member_id.is_empty(),
            TextKeyKind::Groups => owner.member_id.is_empty(),
            TextKeyKind::Log => owner.member_id.is_empty() && self.public_key.len() == 32,
        };
        let fits = fits && (self.public_key.is_empty() || owner.kind() == TextKeyKind::Log);
        ensure(fits, || invalid("owner", reason!("text_key.owner")))?;
        ids::bytes32("check", &self.check)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<TextKey, Refusal> {
        let (state, owner) = (view.state, self.owner.clone().unwrap_or_default());
        let (node, named) = (
            nodes::name(state, caller),
            texts::custodians_at(state, &texts::site_of(state, &owner)),
        );
        let is_of_club =
            || texts::club_of(state, &owner).is_some_and(|club| club.site_id == owner.site_id);
        let is_for_groups = owner.kind() == TextKeyKind::Groups;
        let is_for_log = owner.kind() == TextKeyKind::Log;
        ensure(
            custodians::is_among(&named, &node) && (!(is_for_groups || is_for_log) || is_of_club()),
            || denied(reason!("text_key.custodian")),
        )?;
        let id = TextKey::id_of(&owner, &self.check);
        let is_taken = texts::text_key(state, &id).is_some()
            || (is_for_groups && texts::groups_key(state, &owner).is_some())
            || (is_for_log && !log_keys::is_due(state, &owner.site_id, view.time_ms));
        ensure(!is_taken, || exists(reason!("text_key.exists")))?;
        texts::allowance::require_key_allowance(state, &node, &owner)?;
        let is_for = |name: &str| self.wraps.iter().filter(|wrap| wrap.node == name).count();
        ensure(
            is_for(&node) == 1 && named.iter().all(|one| is_for(&one.node) <= 1),
            || invalid("wraps", reason!("text_key.wraps")),
        )?;
        Ok(TextKey {
            id,
            owner: Some(owner),
            check: self.check.clone(),
            wraps: custodians::require_fitted(&self.wraps, &named)?,
            added_by: node,
            retired: false,
            public_key: self.public_key.clone(),
            added_ms: if is_for_log { view.time_ms } else { 0 },
        })
    }

    fn execute(self, key: TextKey, scope: &mut Scope<'_>, _: &Caller) -> String {
        texts::save(scope, &key);
        if key.owner().kind() == TextKeyKind::Log {
            log_keys::expire(scope, &key.owner().site_id);
        }
        key.id
    }
}
