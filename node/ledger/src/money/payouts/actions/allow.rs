//! `payout.allow`: the list of addresses that may be paid.

use dctrl_proto::action::Role;
use dctrl_proto::v1::{AllowedAddress, PayoutAllow, Refusal};

use crate::core::caller::Caller;
use crate::core::refuse::{denied, ensure, exists, not_found};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{address, ids, tables};
use crate::identity::responsibility::{self, quota::Quota};
use crate::money::payouts::{self, keys};

/// The maximum length of the allow-list.
const ROWS_MAX: usize = 1_000;

/// Copayers have a quota each, like operators.
static QUOTA: Quota = Quota {
    things: "addresses on the allow-list",
    reason: |max| reason!("payout.allow_list/quota", max),
    max: ROWS_MAX as u64,
    binds_sole_operator: true,
};

impl Action for PayoutAllow {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        ids::text("name", &self.name)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
        let network = address::network(view.genesis)?;
        address::script(&self.address, network, "payout.address", "address")?;
        let known = view
            .state
            .get(&keys::payout_allowed(&self.address))
            .is_some();
        if self.remove {
            let row: Option<AllowedAddress> =
                tables::read(view.state, &keys::payout_allowed(&self.address));
            let is_own = row.is_none_or(|row| row.added_by == caller.principal.encode());
            ensure(
                is_own || caller.has(Role::Copayer) || !responsibility::is_enforced(view),
                || denied(reason!("payout.allow_own")),
            )?;
            return ensure(known, || not_found(reason!("payout.allow_list/absent")));
        }
        ensure(!known, || exists(reason!("payout.allow_list/present")))?;
        QUOTA.require(view, caller.member_id()?)
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, caller: &Caller) -> String {
        let key = keys::payout_allowed(&self.address);
        let how = if self.remove {
            scope.delete(key);
            QUOTA.release(scope, &self.address);
            "was taken off"
        } else {
            let rules = payouts::rules(scope.view().genesis);
            let row = AllowedAddress {
                address: self.address.clone(),
                name: self.name,
                added_by: caller.principal.encode(),
                usable_from_ms: scope.time_ms() + rules.allow_delay_ms,
                added_at_ms: scope.time_ms(),
            };
            scope.put(key, &row);
            QUOTA.take(scope, &self.address, &caller.signing_member().id);
            "came onto"
        };
        payouts::list_changed(scope, &self.address, how);
        self.address
    }
}
