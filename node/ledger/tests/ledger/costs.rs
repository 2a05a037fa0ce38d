//! An action costs what it declares, plus the rows that it writes and scans.

use std::collections::BTreeMap;

use dctrl_ledger::Underdeclared;
use dctrl_proto::protocol_version::{NEWEST, OLDEST};
use serde_json::json;

use crate::common::{Federation, OPERATOR};

/// Fails if any action or deadline has read more than its cost covers.
#[track_caller]
pub(crate) fn assert_declared(found: &[Underdeclared]) {
    let mut needed = BTreeMap::new();
    for one in found {
        let most = needed.entry(&one.name).or_insert(0);
        *most = one.needed.max(*most);
    }
    assert!(
        needed.is_empty(),
        "These need a higher cost: {needed:?}. See docs/contributors/protocol.md."
    );
}

/// The work of a block that changes a site, of whose ancestors it only reads the rows.
fn work_below(ancestors: usize, version: u32) -> u64 {
    let mut all = Federation::with(|genesis| genesis.rules = version);
    let mut parent = String::new();
    for id in (4 - ancestors..=4).map(|number| format!("s{number}")) {
        all.does(
            OPERATOR,
            "site.set",
            json!({"site": {"id": id, "name": "Site", "parent": parent}}),
        );
        parent = id;
    }
    all.does(
        OPERATOR,
        "asset.set",
        json!({"asset_id": "saw", "site_id": "s4", "name": "Saw"}),
    );
    all.last.unwrap().work
}

#[test]
fn further_reads_cost_nothing_except_in_the_oldest_version() {
    assert_eq!(work_below(1, NEWEST), work_below(3, NEWEST));
    assert!(work_below(1, OLDEST) < work_below(3, OLDEST));
}
