//! Stores the receipts of finished actions, and expires them.
//!
//! An action leaves two rows: its receipt, and its request id, so that no other action can reuse
//! the id. For money, machines and members, both are kept for ever ([`Retention::ForEver`]).
//! Heartbeats and observations that supersede each other never stop arriving, so their rows are
//! deleted [`KEPT_MS`] after the action expires. That uses consensus time, so all nodes agree.
//!
//! Receipts that only trace what a member did, such as opening a door,
//! are deleted after the retention time of the member's club. Their digest stays, because the
//! proofs of the other receipts in their block need it.
//!
//! Deletion does not allow replays. Consensus time never runs backwards, only expired actions are
//! forgotten, and an action that has expired, or expires days ahead, has no effect and leaves no
//! row. So an action with no receipt at its expiry can never run, which is what EXPIRED means.

use dctrl_proto::action::Retention;
use dctrl_proto::receipt::{receipt_digest, receipts_digest};
use dctrl_proto::v1::Receipt;
use prost::Message;

use crate::core::migration::Migration;
use crate::core::scope::Scope;
use crate::core::{feature, keys, protocol_version, registry, tables};
use crate::{EXPIRY_AHEAD_MS_MAX, StateRead};

/// How long a temporary receipt outlives its action's expiry, so clients can fetch it: 1 hour.
pub const KEPT_MS: u64 = 60 * 60 * 1000;

/// The base number of expired receipts that a block may delete.
const FORGOTTEN_PER_BLOCK_MIN: usize = 256;

/// Extra deletions allowed per action, so that receipts are deleted faster than they are added.
const FORGOTTEN_PER_ACTION: usize = 2;

/// Schedules the expiry of the traces from before protocol version 2.
pub(crate) static OLD_TRACES: Migration = Migration {
    name: "receipt-traces",
    table: keys::REQUESTS,
    visit: |scope, request, action_id| {
        let signer = &request[keys::REQUESTS.len()..][..32];
        let Some(receipt) = find(scope, action_id) else {
            return;
        };
        if !protocol_version::TRACES_EXPIRE.was_at(scope, receipt.height)
            && is_trace(scope, &receipt.name)
        {
            let expires_at_ms = receipt.time_ms + EXPIRY_AHEAD_MS_MAX;
            let at_ms = trace_ends_ms(scope, &receipt, signer, expires_at_ms);
            scope.put_bytes(keys::forgotten(at_ms, action_id), request);
        }
    },
};

/// Whether an action with this name and expiry, if it was ordered in time, would still have its
/// receipt at consensus time `now_ms`.
#[must_use]
pub fn is_kept(state: &dyn StateRead, name: &str, expires_at_ms: u64, now_ms: u64) -> bool {
    is_for_ever(name, tables::meta(state).rules) || now_ms < forgotten_at_ms(expires_at_ms)
}

/// Whether the action with this id was ordered, and its receipt has expired since.
#[must_use]
pub fn has_expired(state: &dyn StateRead, action_id: &[u8]) -> bool {
    state.get(&keys::receipt_digest(action_id)).is_some()
}

/// The digests of the receipts that [`BlockApplied::receipts`](dctrl_proto::v1::BlockApplied) covers
/// at `height`, in its order. `actions` are the ids in the block, in any order.
#[must_use]
pub fn of_block(state: &dyn StateRead, height: u64, mut actions: Vec<[u8; 32]>) -> Vec<[u8; 32]> {
    actions.sort_unstable();
    actions.dedup();
    let protocol_version = protocol_version::at(state, height);
    let covered = actions.iter().filter_map(|id| {
        let Some(encoded) = state.get(&keys::receipt(id)) else {
            let left = state.get(&keys::receipt_digest(id))?;
            return left.strip_prefix(&height.to_be_bytes())?.try_into().ok();
        };
        let receipt: Receipt = tables::decode(&keys::receipt(id), &encoded);
        (receipt.height == height && is_for_ever(&receipt.name, protocol_version))
            .then(|| receipt_digest(&encoded))
    });
    covered.collect()
}

/// The digest of the permanent receipts, as published in the block's own event.
pub(crate) fn digest(receipts: &[Receipt], protocol_version: u32) -> Vec<u8> {
    let mut kept: Vec<&Receipt> = receipts
        .iter()
        .filter(|receipt| is_for_ever(&receipt.name, protocol_version))
        .collect();
    kept.sort_unstable_by(|one, other| one.action_id.cmp(&other.action_id));
    let digests: Vec<[u8; 32]> = kept
        .iter()
        .map(|receipt| receipt_digest(&receipt.encode_to_vec()))
        .collect();
    receipts_digest(&digests)
}

/// A receipt as it is stored, which can be without words.
pub(crate) fn find(state: &dyn StateRead, action_id: &[u8]) -> Option<Receipt> {
    tables::read(state, &keys::receipt(action_id))
}

/// Stores an action's receipt, and its request id unless that was already taken.
pub(crate) fn keep(
    scope: &mut Scope<'_>,
    receipt: &Receipt,
    (signer, expires_at_ms): (&[u8], u64),
    request: Option<Vec<u8>>,
) {
    scope.put(keys::receipt(&receipt.action_id), receipt);
    let ends_ms = if !is_for_ever(&receipt.name, scope.protocol_version()) {
        Some(forgotten_at_ms(expires_at_ms))
    } else if is_trace(scope, &receipt.name) {
        Some(trace_ends_ms(scope, receipt, signer, expires_at_ms))
    } else {
        None
    };
    if let Some(ends_ms) = ends_ms {
        let expiry_key = keys::forgotten(ends_ms, &receipt.action_id);
        // This row only exists alongside the receipt, which is new.
        scope.overlay().know_absent(expiry_key.clone());
        scope.put_bytes(expiry_key, request.as_deref().unwrap_or_default());
    }
    if let Some(request) = request {
        scope.put_bytes(request, &receipt.action_id);
    }
}

/// Deletes expired receipts, oldest first, up to a limit that grows with the number of actions.
pub(crate) fn forget(scope: &mut Scope<'_>, actions: usize) {
    let is_due = |expiry_key: &[u8], now_ms| keys::parse_forgotten(expiry_key).0 <= now_ms;
    let first = scope.scan(keys::FORGOTTEN, None, 1);
    if !first
        .iter()
        .any(|(expiry_key, _)| is_due(expiry_key, scope.time_ms()))
    {
        return;
    }
    let most = FORGOTTEN_PER_BLOCK_MIN + FORGOTTEN_PER_ACTION * actions;
    for (expiry_key, request) in scope.scan(keys::FORGOTTEN, None, most) {
        if !is_due(&expiry_key, scope.time_ms()) {
            break;
        }
        let (_, action_id) = keys::parse_forgotten(&expiry_key);
        keep_digest(scope, action_id);
        scope.delete(keys::receipt(action_id));
        if !request.is_empty() {
            scope.delete(request);
        }
        scope.delete(expiry_key);
    }
}

fn keep_digest(scope: &mut Scope<'_>, action_id: &[u8]) {
    if let Some(receipt) = find(scope, action_id).filter(|one| is_trace(scope, &one.name)) {
        let digest = receipt_digest(&receipt.encode_to_vec());
        let left = [&receipt.height.to_be_bytes()[..], &digest].concat();
        scope.put_bytes(keys::receipt_digest(action_id), &left);
    }
}

fn is_trace(scope: &Scope<'_>, name: &str) -> bool {
    registry::known(name, scope.protocol_version()).is_some_and(|kind| kind.description.is_trace)
}

fn trace_ends_ms(
    state: &dyn StateRead,
    receipt: &Receipt,
    signer: &[u8],
    expires_at_ms: u64,
) -> u64 {
    let retention_ms = feature::all().find_map(|feature| feature.trace_retention_ms);
    let retention_ms = retention_ms.expect("one feature knows the retention time")(state, signer);
    (receipt.time_ms + retention_ms).max(forgotten_at_ms(expires_at_ms))
}

fn forgotten_at_ms(expires_at_ms: u64) -> u64 {
    expires_at_ms.saturating_add(KEPT_MS)
}

fn is_for_ever(name: &str, protocol_version: u32) -> bool {
    registry::known(name, protocol_version)
        .is_some_and(|kind| kind.description.retention == Retention::ForEver)
}
