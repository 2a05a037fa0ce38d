//! A right ends with its reason.
//!
//! The hall and the south are clubs, whose custodians are the nodes 0 and 3. Pupa is a member of the south.

mod api_keys;
mod custody;
mod everyday_keys;
mod former_keys;
mod releases;
mod roles;

use dctrl_ledger::audience::Reader;

use super::*;
use crate::clubs::{merged, sealed};
use crate::common::nodes::{DELTA, remove};
use crate::sites::reader_of;

const PHONE: u8 = 90;
const TABLET: u8 = 91;

type Step = fn(&mut Federation);

fn public(seed: u8) -> String {
    hex::encode(Key::new(seed).public())
}

fn kept_by(site: &str, nodes: &[&str]) -> Value {
    let mut set = club(site, 0);
    set["club"]["keepers"] = json!(nodes);
    set["club"]["biller"] = json!(nodes.last());
    set
}

fn clubs() -> Federation {
    let mut all = federation();
    all.announce();
    for (by, site) in [(OPERATOR, "hall"), (MALLORY, "south")] {
        all.does(by, "club.set", kept_by(site, &["node-0", "node-3"]));
    }
    all.does(
        MALLORY,
        "membership.set",
        merged(enrol("south", "pupa"), json!({"details": sealed(&[0, 3])})),
    );
    all
}

fn sign_in(all: &mut Federation, by: u8, member_id: &str, key: u8) -> String {
    all.says(
        by,
        "key.issue",
        &json!({"member_id": member_id, "key": public(key), "requested_ms": all.now_ms}),
    )
}

/// Whether a key can sign and read, which have to agree.
#[track_caller]
fn works(all: &mut Federation, key: u8) -> bool {
    let signs = all.admits(key, "presence.set", &json!({})).is_ok();
    assert_eq!(signs, reader_of(all, key) != Reader::Anybody);
    signs
}

fn appoint(all: &mut Federation, role: &str) {
    all.does(MALLORY, "site.grant", roles("south", "cashier", &[role]));
}

fn dismiss(all: &mut Federation) {
    appoint(all, "member");
}

fn ban(all: &mut Federation) {
    all.does(
        MALLORY,
        "membership.end",
        json!({"member_id": "pupa", "ban": true}),
    );
}

fn leave(all: &mut Federation) {
    all.does(PUPA, "membership.end", json!({"member_id": "pupa"}));
    all.wait(70 * DAY_MS);
}

fn release(all: &mut Federation) {
    all.overrule(
        json!({"release": {"member_id": "pupa", "site_id": "south", "home_site_id": "hall"}}),
    );
}

fn hand_over(all: &mut Federation) {
    all.overrule(json!({"site": {"site_id": "south", "operator_id": "otto"}}));
}

fn remove_node(all: &mut Federation) {
    all.decide(remove(DELTA), &NODES[..3]);
}
