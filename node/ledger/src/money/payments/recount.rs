//! Rechecks all payments that are not final, because bitcoin's chain or the nodes have changed.
//!
//! Anybody can send the wallet thousands of small payments. So those
//! that one block has no room for are recounted in the next ones.

use dctrl_proto::v1::{Outpoint, PaymentState};

use super::{conclude, find, keys};
use crate::core::deadlines::Queue;
use crate::core::migration::Migration;
use crate::core::scope::Scope;
use crate::core::{sweep, tables};

const RECOUNTS: &[u8] = b"payment-recount/";
const RECOUNT_TIMES: &[u8] = b"payment-recount-at/";
pub(super) const TABLES: &[&[u8]] = &[RECOUNTS, RECOUNT_TIMES];

/// By the name of a table of outpoints.
pub(super) static QUEUE: Queue = Queue {
    table: RECOUNTS,
    times: Some(RECOUNT_TIMES),
    operator_of: None,
    fire: |scope, table| {
        sweep::resume(scope, &QUEUE, table, vec![table.into()], recount);
    },
};

/// Takes back the top-ups that an older protocol version has left on tabs after a reorganisation.
pub(crate) static UNCONFIRMED_TOP_UPS: Migration = Migration {
    name: "unconfirmed-top-ups",
    table: keys::SEEN,
    visit: recount,
};

/// Recounts the payments that a table of outpoints lists.
pub(super) fn all(scope: &mut Scope<'_>, table: &[u8]) {
    let table = String::from_utf8_lossy(table);
    sweep::rewind(scope, &QUEUE, &table);
    (QUEUE.fire)(scope, &table);
}

fn recount(scope: &mut Scope<'_>, key: &[u8], value: &[u8]) {
    let outpoint: Outpoint = tables::decode(key, value);
    let payment = find(scope, &outpoint);
    // While a sweep pauses, a payment can move on and leave a departed reporter's row behind.
    let is_reported = payment
        .iter()
        .any(|one| one.state() == PaymentState::Reported);
    if key.starts_with(keys::REPORTED) && !is_reported {
        return scope.delete(key.to_vec());
    }
    let payment = payment.expect("an indexed payment is there");
    if key.starts_with(keys::REPORTED) && !scope.federation().has(keys::parse_reported(key)) {
        // Its reporter has gone, so it counts against another node that has reported it.
        scope.delete(key.to_vec());
        let mut votes = payment.votes.iter().map(|vote| vote.node);
        if let Some(node) = votes.find(|node| scope.federation().has(*node)) {
            scope.put(keys::reported(node, &outpoint), &outpoint);
        }
    }
    conclude(scope, payment);
}
