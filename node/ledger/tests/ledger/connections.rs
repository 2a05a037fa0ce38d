//! Single sign-on, the club's status, calendar feeds and chats. Bob is a member of the hall, whose
//! data custodians are the nodes 0 and 1. Otto runs the yard.

mod feeds;
mod sso;

use serde_json::json;

use crate::clubs::club;
use crate::common::{Federation, Key, NODES, OPERATOR};
use crate::sites::BOB;

const PHONE: u8 = 70;

fn digest(byte: u8) -> String {
    hex::encode([byte; 32])
}

fn public(seed: u8) -> String {
    hex::encode(Key::new(seed).public())
}

/// Gives Bob's phone an everyday key, by a node's email link or by staff.
fn sign_in_phone(all: &mut Federation, signer: u8) {
    all.wait(1);
    let link = json!({"member_id": "bob", "key": public(PHONE), "requested_ms": all.now_ms});
    all.does(signer, "key.issue", link);
}

/// Erases Bob, who has left without paying his invoice.
fn erase_bob(all: &mut Federation) {
    all.does(
        OPERATOR,
        "dues.decide",
        json!({"invoice_id": "bob.0001", "waive": true}),
    );
    all.does(BOB, "person.erase", json!({"member_id": "bob"}));
    all.wait(1);
}

inventory::submit!(crate::released::growth::Samples(|| {
    let mut it = sso::Wiki::at(club());
    assert_eq!(it.open(BOB, 1), "");
    let (issue, end, ids) = (it.issue(BOB, 2), it.end(&["s1"], true), it.ids());
    let mut all = it.all;
    all.does(OPERATOR, "space.set", feeds::space(json!({})));
    all.does(
        OPERATOR,
        "calendar.allow",
        json!({"site_id": "hall", "is_on": true}),
    );
    let actions = [
        (OPERATOR, "sso.app", sso::app(json!({}))),
        (NODES[0], "sso.issue", issue),
        (NODES[0], "sso.end", end),
        (BOB, "sso.withdraw", ids),
        (NODES[0], "sso.confirm", sso::confirmation(&all)),
        (
            OPERATOR,
            "space.set",
            feeds::space(json!({"address": "Here"})),
        ),
        (
            OPERATOR,
            "space.announce",
            json!({"site_id": "hall", "hours": 1}),
        ),
        (OPERATOR, "calendar.allow", json!({"site_id": "hall"})),
        (
            BOB,
            "calendar.set",
            json!({"site_id": "hall", "token_digest": digest(1)}),
        ),
        (OPERATOR, "chat.set", feeds::chat(json!({}))),
    ];
    let signed = actions.map(|(by, name, payload)| all.written(by, name, &payload));
    (all, signed.into())
}));
