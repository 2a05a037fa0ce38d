//! `member.freeze` and `member.unfreeze`: one of a member's devices stops the others from spending.
//!
//! The ledger cannot tell the member from a thief, or from staff who have signed in as the member.
//! A freeze therefore gives its key no new right, and a frozen key with full rights can get out of
//! it by waiting.

use dctrl_proto::action::{Description, Restricted, Role};
use dctrl_proto::credential::FIRST_KEY;
use dctrl_proto::v1::{
    CredentialOrigin, MailKind, MemberFreeze, MemberId, MemberUnfreeze, Refusal, SpendingFreeze,
};

use crate::club::fobs;
use crate::core::caller::Caller;
use crate::core::feature::Feature;
use crate::core::index::Derived;
use crate::core::money::DAY_MS;
use crate::core::refuse::precond;
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::credentials::{self, devices};
use crate::identity::members::limits::{self, PerDay};
use crate::identity::{club_records, members};
use crate::jobs::email;
use crate::money::tabs::requests;

pub(crate) static FEATURE: Feature = Feature {
    name: "freeze",
    actions: actions![MemberFreeze, MemberUnfreeze],
    tables: &[requests::TABLES],
    derived: &[Derived::Index(&requests::OPEN_REFUNDS)],
    deadlines: &[&requests::QUEUE],
    blocks_key,
    ..Feature::NONE
};

/// How long a frozen key waits. The operators have as long to approve a request for recovery.
const WAIT_MS: u64 = 14 * DAY_MS;
/// Emails a day for each of the two actions.
const EMAILS_MAX: u64 = 3;

/// Leaves a frozen key everyday use, whose guards refuse spending, and the work of its admin roles.
fn blocks_key(view: &View<'_>, caller: &Caller, action: &Description) -> Result<(), Refusal> {
    let is_harmless = match action.name {
        "person.set" | "membership.end" | "contract.notice" => false,
        _ => {
            action.accepts(CredentialOrigin::Email)
                || action.is_open_to(Restricted::SuspendedWithAnyKey)
                || !action.signers.contains(&Role::Member)
        }
    };
    if is_harmless {
        Ok(())
    } else {
        limits::require_unfrozen(view, caller)
    }
}

fn save(scope: &mut Scope<'_>, member_id: &MemberId, freeze: Option<SpendingFreeze>) {
    let mut state = members::sign_in_state(scope, member_id);
    state.freeze = freeze;
    scope.put(members::keys::sign_in(member_id), &state);
}

/// Freezes all keys of the signer but the one that has signed, and cancels what they have asked for.
pub(crate) fn begin(scope: &mut Scope<'_>, caller: &Caller) {
    let member = caller.signing_member();
    let before = limits::freeze(&scope.view(), &member.id);
    let may_revoke = caller.limits.is_none() && !before.iter().any(|it| it.stops(&caller.key));
    let mut freeze = before.unwrap_or(SpendingFreeze {
        since_ms: scope.time_ms(),
        ..SpendingFreeze::default()
    });
    for key in &mut freeze.keys {
        if !members::all_keys(member).any(|held| held == key) {
            key.clear();
        }
    }
    freeze.keys.push(caller.key.to_vec());
    freeze.keys.sort();
    freeze.keys.dedup();
    freeze.ends_ms = 0;
    save(scope, &member.id, Some(freeze));
    requests::cancel_all(scope, &member.id);
    if may_revoke {
        devices::suspect_former_keys(scope, member, &caller.key);
    }
    fobs::authority::device_lost(scope, &member.id);
}

/// Ends a freeze, because operators have settled which key is the member's.
pub(crate) fn end(scope: &mut Scope<'_>, member_id: &MemberId) {
    if limits::freeze(&scope.view(), member_id).is_some() {
        save(scope, member_id, None);
    }
}

/// The operators have replaced a member's keys, whether or not those were frozen first.
pub(crate) fn keys_replaced(scope: &mut Scope<'_>, member_id: &MemberId) {
    end(scope, member_id);
    credentials::forget(scope, FIRST_KEY, member_id);
    fobs::authority::device_lost(scope, member_id);
}

/// Emails the member how their freeze stands, a few times a day at most.
fn notify(scope: &mut Scope<'_>, member_id: &MemberId, reason: &str) {
    let emails = PerDay::new(member_id, reason, EMAILS_MAX);
    if emails.allows(&scope.view()) {
        emails.count(scope);
        let site_id = club_records::site_of(scope, member_id);
        email::enqueue(scope, member_id, &site_id, MailKind::Freeze, reason);
    }
}

impl Action for MemberFreeze {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        Ok(())
    }

    fn guard(&self, _: &View<'_>, _: &Caller) -> Result<(), Refusal> {
        Ok(())
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, caller: &Caller) -> String {
        let id = &caller.signing_member().id;
        begin(scope, caller);
        notify(scope, id, "freeze");
        id.to_string()
    }
}

impl Action for MemberUnfreeze {
    /// What is left of the freeze.
    type Plan = Option<SpendingFreeze>;

    fn check(&self) -> Result<(), Refusal> {
        Ok(())
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let member = caller.signing_member();
        let mut freeze =
            limits::freeze(view, &member.id).ok_or_else(|| precond(reason!("freeze.none")))?;
        if !freeze.stops(&caller.key) {
            return Ok(None);
        }
        if let Some(at) = freeze.keys.iter().position(|key| *key == caller.key) {
            freeze.keys.remove(at);
            return Ok(Some(freeze));
        }
        // Some members have only ever had everyday keys.
        if !member.key.is_empty() {
            caller.require_full()?;
        }
        if freeze.ends_ms == 0 {
            freeze.ends_ms = view.time_ms + WAIT_MS;
        }
        Ok(Some(freeze))
    }

    fn execute(self, left: Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let id = &caller.signing_member().id;
        if left.as_ref().is_some_and(|it| it.ends_ms > 0) {
            notify(scope, id, "unfreeze");
        }
        save(scope, id, left);
        id.to_string()
    }
}
