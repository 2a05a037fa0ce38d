//! Keeps a revoked key from passing to somebody else.
//!
//! Receipts are filed under the key that signed, and most ways of registering a key need no proof
//! that one holds it.

use dctrl_proto::v1::{MemberId, Refusal};

use crate::StateRead;
use crate::core::caller::Principal;
use crate::core::keys;
use crate::core::refuse::{ensure, exists};
use crate::core::scope::{Scope, View};

/// By key: whose it was.
pub(super) const OWNERS: &[u8] = b"former-key/";

/// Notes the owner of a key that is about to be released.
pub(super) fn remember(scope: &mut Scope<'_>, key: &[u8]) {
    if let Some(owner) = Principal::find(scope, key)
        // A partner can send any number of invitations.
        && !matches!(owner, Principal::Invitation(_))
    {
        scope.put_bytes([OWNERS, key].concat(), owner.encode().as_bytes());
    }
}

/// Keeps a key for `who`, who will get it later. Anybody else who registered it would prevent that.
pub(crate) fn reserve(scope: &mut Scope<'_>, key: &[u8], who: &Principal) {
    if !key.is_empty() && require_own(&scope.view(), key, who).is_ok() {
        scope.put_bytes([OWNERS, key].concat(), who.encode().as_bytes());
    }
}

/// Whose a key was. That is unknown for keys that were revoked before owners were recorded.
pub(crate) fn owner(view: &View<'_>, key: &[u8]) -> Option<Principal> {
    Principal::decode(&view.state.get(&[OWNERS, key].concat())?)
}

/// Whether the state has the receipt of any action that this key has signed.
pub(crate) fn has_receipts(state: &dyn StateRead, key: &[u8]) -> bool {
    !key.is_empty() && !state.scan(&keys::request(key, &[]), None, 1).is_empty()
}

/// Whether a member's browser should not keep a key that is nobody's now: it has signed actions, or
/// has been somebody else's.
pub fn is_used(state: &dyn StateRead, key: &[u8], member_id: &MemberId) -> bool {
    let own = Principal::Member(member_id.clone()).encode();
    let owner = state.get(&[OWNERS, key].concat());
    has_receipts(state, key) || owner.is_some_and(|it| it != own.as_bytes())
}

/// Refuses to register a key for `who` if it was, or may have been, somebody else's.
pub(crate) fn require_own(view: &View<'_>, key: &[u8], who: &Principal) -> Result<(), Refusal> {
    if Principal::find(view.state, key).as_ref() == Some(who) {
        return Ok(());
    }
    let is_own = match (owner(view, key), who) {
        // A node that comes back gets a new seat, and every node has all receipts anyway.
        (Some(Principal::Node(_)) | None, Principal::Node(_)) => true,
        (Some(owner), _) => owner == *who,
        (None, _) => !has_receipts(view.state, key),
    };
    ensure(is_own, || exists(reason!("key.former")))
}
