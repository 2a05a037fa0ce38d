//! Limits the text keys that a node adds, so that nobody can fill the vaults.
//!
//! A custodian makes a key for whoever drafts an action there. So the keys are counted apart for
//! each operator's sites, and one operator cannot use up what another's club needs.

use dctrl_proto::v1::{MemberId, Refusal, TextKey, TextKeyKind, TextOwner};

use crate::core::deadlines::Queue;
use crate::core::keys::text;
use crate::core::refuse::{ensure, exhausted};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::{members, responsibility, texts};
use crate::{EXPIRY_AHEAD_MS_MAX, StateRead};

/// By node and operator: how many keys there are.
const COUNTS: &[u8] = b"text-key-count/";
const DEADLINES: &[u8] = b"text-key-deadline/";
const DUE: &[u8] = b"text-key-due/";
pub(super) const TABLES: &[&[u8]] = &[COUNTS, DEADLINES, DUE];

const KEYS_MAX: u64 = 30_000;
/// For one member or site, so that one action can destroy them.
const PER_OWNER_MAX: usize = 32;
/// A club that lengthens its retention time keeps the keys of its short periods for longer.
const LOG_KEYS_MAX: usize = 128;

/// By key. Destroys one that was made for a newcomer who has not joined after all.
pub(super) static UNCLAIMED: Queue = Queue {
    table: DEADLINES,
    times: Some(DUE),
    operator_of: Some(|state, id| {
        texts::origin(state, id)
            .unwrap_or_default()
            .operator_id
            .into()
    }),
    fire: |scope, id| {
        if let Some(key) = texts::text_key(scope, id).filter(|key| is_unclaimed(scope, key)) {
            texts::destroy(scope, &key);
        }
    },
};

fn is_unclaimed(state: &dyn StateRead, key: &TextKey) -> bool {
    let member_id = key.owner().member_id;
    !member_id.is_empty() && members::find(state, &member_id).is_none()
}

fn operator_of(state: &dyn StateRead, owner: &TextOwner) -> MemberId {
    responsibility::for_site(state, &texts::site_of(state, owner))
}

fn counted_for(state: &dyn StateRead, key: &TextKey) -> String {
    texts::origin(state, &key.id)
        .unwrap_or_default()
        .operator_id
}

fn counter(node: &str, operator_id: &str) -> Vec<u8> {
    text(COUNTS, &format!("{node}/{operator_id}"))
}

fn count(state: &dyn StateRead, counter: &[u8]) -> u64 {
    tables::read(state, counter).unwrap_or_default()
}

/// Checks that a node may add another key for this owner.
///
/// # Errors
/// `text_key.count`
pub fn require_key_allowance(
    state: &dyn StateRead,
    node: &str,
    owner: &TextOwner,
) -> Result<(), Refusal> {
    let operator_id = operator_of(state, owner);
    let mut own = texts::of(state, &owner.name());
    own.retain(|key| key.added_by == node && counted_for(state, key) == operator_id.as_str());
    let own_max = match owner.kind() {
        TextKeyKind::Log => LOG_KEYS_MAX,
        _ => PER_OWNER_MAX,
    };
    ensure(
        own.len() < own_max && count(state, &counter(node, &operator_id)) < KEYS_MAX,
        || {
            exhausted(reason!(
                "text_key.count",
                per_owner_max = own_max,
                keys_max = KEYS_MAX
            ))
        },
    )
}

/// Counts a new key, and returns for which operator.
pub(super) fn take(scope: &mut Scope<'_>, key: &TextKey) -> MemberId {
    let operator_id = operator_of(scope, &key.owner());
    let counter = counter(&key.added_by, &operator_id);
    let count = count(scope, &counter) + 1;
    scope.put(counter, &count);
    if is_unclaimed(scope, key) {
        let at_ms = scope.time_ms() + 2 * EXPIRY_AHEAD_MS_MAX;
        UNCLAIMED.set(scope, &key.id, Some(at_ms));
    }
    operator_id
}

pub(super) fn release(scope: &mut Scope<'_>, key: &TextKey) {
    let counter = counter(&key.added_by, &counted_for(scope, key));
    let count = count(scope, &counter) - 1;
    scope.put(counter, &count);
    UNCLAIMED.set(scope, &key.id, None);
}

/// Counts a key for the present operator of its site, if that has one.
pub(crate) fn recount(scope: &mut Scope<'_>, key: &TextKey) {
    let operator_id = operator_of(scope, &key.owner());
    let origin = texts::origin(scope, &key.id);
    let is_stale = |it: &texts::Origin| it.operator_id != operator_id.as_str();
    if let Some(mut origin) = origin.filter(|it| !operator_id.is_empty() && is_stale(it)) {
        release(scope, key);
        origin.operator_id = take(scope, key).into();
        scope.put(text(texts::OWNERS, &key.id), &origin);
    }
}
