//! Lets in a member who has no key at hand: by a passkey, by a link in an email, or with the help
//! of staff.
//!
//! The ledger checks a passkey itself, so that gives full rights. It cannot check an email or a
//! face, so those give an *everyday key*, which a dishonest node or helper could have too.

pub(super) mod authority;
mod everyday;
mod passkeys;

use dctrl_proto::v1::{FederationPart, Member, MemberId, MemberKey, Refusal, SignInState};

use crate::core::caller::Principal;
use crate::core::feature::Feature;
use crate::core::scope::{Scope, View};
use crate::core::{decided, former_keys};
use crate::identity::members;

pub(crate) static FEATURE: Feature = Feature {
    name: "sign_in",
    actions: actions![EverydaySet, KeyIssue, PasskeyAdd, PasskeySignIn],
    credentials: &[&authority::KIND],
    ..Feature::NONE
};

/// By how much a node's or a browser's clock may be ahead of consensus time.
const CLOCK_MS_MAX: u64 = 10 * 60 * 1000;

/// The member who is to get a new key.
fn signing_in(view: &View<'_>, member_id: &MemberId, key: &[u8]) -> Result<Member, Refusal> {
    decided::require_running(view, FederationPart::SignIns)?;
    members::require_unheld(view.state, key)?;
    former_keys::require_own(view, key, &Principal::Member(member_id.clone()))?;
    members::require(view.state, member_id)
}

/// Whether a request was made after the last one that was used, and is younger than `life_ms`.
fn is_fresh(view: &View<'_>, requested_ms: u64, last_ms: u64, life_ms: u64) -> bool {
    let oldest_ms = last_ms.max(view.time_ms.saturating_sub(life_ms));
    oldest_ms < requested_ms && requested_ms <= view.time_ms + CLOCK_MS_MAX
}

fn drop_oldest(member: &mut Member, is_of_kind: impl Fn(&MemberKey) -> bool) {
    if let Some(at) = member.keys.iter().position(is_of_kind) {
        member.keys.remove(at);
    }
}

fn save(scope: &mut Scope<'_>, member: Member, change: impl FnOnce(&mut SignInState)) -> String {
    let (id, mut state) = (member.id.clone(), members::sign_in_state(scope, &member.id));
    change(&mut state);
    scope.put(members::keys::sign_in(&id), &state);
    members::save(scope, member);
    id.into()
}
