//! What treasurers and staff may do for ordinary members.

use dctrl_proto::v1::KeyLimits;
use serde_json::json;

use super::{club, sealed};
use crate::common::{ALICE, Federation, OPERATOR};
use crate::fobs::{give, id};
use crate::sites::grant;

fn correct(all: &mut Federation, by: u8, member: &str) -> String {
    all.says(
        by,
        "person.set",
        &json!({"member_id": member, "details": sealed(&[0, 1])}),
    )
}

#[test]
fn a_treasurer_corrects_the_details_of_ordinary_members_only() {
    let mut all = club();
    for (role, result) in [("staff", "site.permission"), ("treasurer", "")] {
        grant(&mut all, OPERATOR, "hall", "alice", &[role]);
        assert_eq!(correct(&mut all, ALICE, "bob"), result, "{role}");
    }
    assert_eq!(
        all.says(ALICE, "person.erase", &json!({"member_id": "bob"})),
        "site.permission"
    );
    crate::member_keys::add(&mut all, ALICE, "alice", 77, Some(KeyLimits::default())).unwrap();
    assert_ne!(
        correct(&mut all, 77, "bob"),
        "",
        "a key that is not for the admin pages"
    );
    assert_eq!(correct(&mut all, ALICE, "olga"), "site.permission");
    assert_eq!(correct(&mut all, ALICE, "otto"), "site.permission");
    grant(&mut all, OPERATOR, "hall", "bob", &["restocker"]);
    assert_eq!(correct(&mut all, ALICE, "bob"), "site.permission");
}

#[test]
fn staff_give_out_and_block_the_fobs_of_ordinary_members_at_their_own_site_only() {
    let mut all = club();
    grant(&mut all, OPERATOR, "hall", "alice", &["staff"]);
    assert_eq!(give(&mut all, ALICE, "hall", "bob", 1), "");
    assert_eq!(give(&mut all, ALICE, "hall", "alice", 2), "");
    assert_eq!(give(&mut all, ALICE, "hall", "olga", 3), "site.permission");
    assert_eq!(give(&mut all, ALICE, "yard", "bob", 3), "site.permission");
    assert_eq!(give(&mut all, OPERATOR, "hall", "olga", 3), "");
    assert_eq!(all.says(ALICE, "fob.revoke", &id(3)), "fob");
    all.does(ALICE, "fob.revoke", id(1));
    assert_eq!(give(&mut all, ALICE, "hall", "bob", 1), "site.permission");

    assert_eq!(give(&mut all, ALICE, "hall", "bob", 4), "");
    grant(&mut all, OPERATOR, "hall", "alice", &["treasurer"]);
    assert_ne!(give(&mut all, ALICE, "hall", "bob", 5), "");
    assert_eq!(all.says(ALICE, "fob.revoke", &id(4)), "fob");
}
