//! Whatever people do with sites in whatever order, the audit after each block holds, and nobody
//! gets a role in the hall, whose operator gives none.

use std::collections::BTreeSet;

use dctrl_ledger::query;
use dctrl_proto::site::ROLES;
use serde_json::{Value, json};

use crate::common::{ALICE, Key, STAFF};
use crate::sites::{OTTO, decide, machine, owner, two_sites};

const PEOPLE: [(&str, u8); 3] = [("otto", OTTO), ("alice", ALICE), ("stefan", STAFF)];
const SITES: [&str; 5] = ["hall", "yard", "a", "b", ""];

/// An action that follows from these bytes.
fn drawn(dice: &[usize; 32]) -> (&'static str, Value) {
    let (site, other) = (SITES[dice[1] % 5], SITES[dice[2] % 5]);
    let (member, yes) = (PEOPLE[dice[3] % 3].0, dice[4] > 100);
    let roles: Vec<&str> = ROLES
        .get(dice[5] % 7)
        .map(|(role, _)| *role)
        .into_iter()
        .collect();
    match dice[0] % 9 {
        0 | 1 => (
            "site.set",
            json!({"site": {"id": site, "name": "x", "parent": other, "private": yes}}),
        ),
        2 | 3 => (
            "site.grant",
            json!({"site_id": site, "member_id": member, "roles": roles}),
        ),
        4 => ("site.leave", json!({"site_id": site})),
        5 => ("site.remove", json!({"site_id": site})),
        6 => (
            "machine.set",
            machine(if yes { "m3" } else { "m1" }, 81, site),
        ),
        7 => ("member.suspend", json!({"member_id": member, "lift": yes})),
        _ => (
            "tab.cash",
            json!({"member_id": member, "sats": 1 + dice[5], "paid_out": yes, "reason": "x"}),
        ),
    }
}

#[test]
#[ignore = "simulation"]
fn random_histories_keep_sites_whole_and_apart() {
    let mut done = BTreeSet::new();
    for seed in 0..12 {
        let mut federation = two_sites();
        for step in 0..150 {
            let dice = blake3::hash(&[seed, step]).as_bytes().map(usize::from);
            let ((name, body), (id, by)) = (drawn(&dice), PEOPLE[dice[6] % 3]);
            if dice[7] < 6 {
                decide(
                    &mut federation,
                    dctrl_proto::v1::decision::Kind::Site(owner(SITES[1 + dice[1] % 3], id)),
                );
            } else if federation.says(by, name, &body).is_empty() {
                done.insert(name);
            }
            let caller = query::caller(&federation.state, &Key::new(by).public()).unwrap();
            assert!(
                caller.sites.iter().all(|row| row.site_id != "hall"),
                "seed {seed}, step {step}"
            );
            assert_eq!(
                query::machine(&federation.state, &"m1".into())
                    .unwrap()
                    .site,
                "hall"
            );
        }
    }
    assert_eq!(done.len(), 7, "{done:?}");
}
