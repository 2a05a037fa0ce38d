//! After a handover, counts routes, side chains and text keys for the operator of their site.
//!
//! They are not filed by site, so a sweep visits them all.

use crate::core::deadlines::Queue;
use crate::core::migration::Migration;
use crate::core::scope::Scope;
use crate::core::{keys, sweep, tables};
use crate::federation::side_chains::{self, CHAINS};
use crate::identity::texts;
use crate::vending::restocking::{self, ROUTES};

pub(crate) const TABLES: &[&[u8]] = &[b"quota-recount/", b"quota-recount-at/"];

pub(crate) static QUEUE: Queue = Queue {
    table: TABLES[0],
    times: Some(TABLES[1]),
    operator_of: None,
    fire: |scope, id| {
        let prefixes = [CHAINS, ROUTES, texts::KEYS].map(<[u8]>::to_vec);
        sweep::resume(scope, &QUEUE, id, prefixes.into(), visit);
    },
};

/// Its table has a single row.
pub(crate) static PAST_HANDOVERS: Migration = Migration {
    name: "quotas-after-handovers",
    table: keys::META,
    visit: |scope, _, _| begin(scope),
};

pub(super) fn begin(scope: &mut Scope<'_>) {
    sweep::rewind(scope, &QUEUE, "");
    QUEUE.enqueue(scope, "");
}

fn visit(scope: &mut Scope<'_>, key: &[u8], value: &[u8]) {
    if key.starts_with(CHAINS) {
        side_chains::recount(scope, &tables::decode(key, value));
    } else if key.starts_with(ROUTES) {
        restocking::recount(scope, &tables::decode(key, value));
    } else {
        texts::recount(scope, &tables::decode(key, value));
    }
}
