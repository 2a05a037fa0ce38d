//! Where a ciphertext may go, who may split a member's details, and what erasure waits for.

use dctrl_ledger::query;
use dctrl_proto::action::ACTIONS;
use dctrl_proto::text::{Encrypted, Privacy, TextField};
use dctrl_proto::v1::{ClubRecord, PersonSplit, SignedAction, SplitPerson};
use serde_json::json;

use super::{encrypted, key, post};
use crate::clubs::{club, sealed};
use crate::common::{Federation, NODES, OPERATOR};
use crate::sites::{BOB, OTTO};

fn bound(key_id: &str, message: &'static str, name: &'static str) -> String {
    let mut it = Encrypted::parse(&encrypted(key_id, "7319")).unwrap();
    let privacy = Privacy::Personal;
    it.ciphertext.extend(
        TextField {
            message,
            name,
            privacy,
        }
        .tag(),
    );
    it.to_string()
}

#[test]
fn a_ciphertext_goes_only_into_its_own_field_in_its_own_club() {
    let mut all = club();
    let id = all.makes(NODES[0], "text_key.add", key("hall", 1, &[0]));
    let message = bound(&id, "MessagePost", "text");
    assert_eq!(all.says(BOB, "message.post", &post("hall", &message)), "");
    let pasted = [
        (OTTO, "message.post", post("yard", &message)),
        (BOB, "message.post", post("hall", &format!("See {message}"))),
        (
            BOB,
            "message.post",
            post("hall", &encrypted(&id, "From before the upgrade")),
        ),
        (
            OPERATOR,
            "mail.news",
            json!({"site_id": "hall", "subject": "News", "text": message}),
        ),
        (
            OPERATOR,
            "membership.note",
            json!({"member_id": "bob", "text": message}),
        ),
    ];
    for (by, action, body) in &pasted {
        assert_eq!(
            all.says(*by, action, body),
            "text.misplaced",
            "{action} {body}"
        );
    }
}

/// Whatever action the ledger would accept, it refuses with a foreign ciphertext in any of its texts.
#[test]
fn no_text_of_any_action_takes_a_pasted_ciphertext() {
    let (mut all, mut tried) = (club(), 0);
    let id = all.makes(NODES[0], "text_key.add", key("hall", 1, &[0]));
    let pasted = bound(&id, "Another", "field");
    for action in ACTIONS {
        let example = action
            .example
            .replace("cellar", "hall")
            .replace("alice", "bob");
        let (payload, mut count) = (action.payload_from_json(&example).unwrap(), 0);
        action.texts(&payload, &mut |_, _| count += 1);
        for at in 0..count {
            let mut position = 0..;
            let changed = action.texts(&payload, &mut |_, text| {
                if position.next() == Some(at) {
                    text.clone_from(&pasted);
                }
            });
            let json = action.payload_to_json(&changed.unwrap());
            let rule = all.says(OPERATOR, action.name, &json);
            assert_ne!(rule, "", "{} {json}", action.name);
            tried += usize::from(rule == "text.misplaced");
        }
    }
    assert!(tried > 10, "only {tried} got as far as the check");
}

fn split(all: &Federation, addressees: &str) -> PersonSplit {
    let it = query::split_context(&all.state, "node-0", &"bob".into()).unwrap();
    let persons = vec![SplitPerson {
        replaces: it.person.state_digest(&it.record),
        details: serde_json::from_value(sealed(&[0])).unwrap(),
        record: Some(ClubRecord {
            addressees: encrypted("0123456789abcdef", addressees),
            ..it.record
        }),
        ..SplitPerson::default()
    }];
    PersonSplit { persons }
}

#[test]
fn only_a_custodian_splits_and_only_what_it_has_read() {
    let mut all = club();
    let record = |all: &Federation| query::club_record(&all.state, &"bob".into(), &"hall".into());
    let (first, stale, version) = (
        split(&all, "a"),
        split(&all, "b"),
        query::person(&all.state, &"bob".into()).version,
    );
    all.submit(NODES[3], &first).unwrap();
    assert_eq!(record(&all).addressees, "");
    all.submit(NODES[0], &first).unwrap();
    all.submit(NODES[0], &stale).unwrap();
    assert_eq!(Some(record(&all)), first.persons[0].record);
    assert_eq!(query::person(&all.state, &"bob".into()).version, version);
}

#[test]
fn erasure_waits_for_a_debt_and_keeps_a_ban() {
    let mut all = club();
    all.transfer(12_000, false);
    all.does(
        OPERATOR,
        "account.terms",
        json!({"terms": {"site_id": "hall", "currency": "EUR", "credit_limit": 10_000}}),
    );
    let mut debt = json!({"site_id": "hall", "member_id": "bob", "amount": 8_000, "owes": true});
    all.does(OPERATOR, "account.open", debt.clone());
    all.does(
        OPERATOR,
        "membership.end",
        json!({"member_id": "bob", "ban": true}),
    );
    let erase = json!({"member_id": "bob"});
    assert_eq!(
        [BOB, OPERATOR].map(|by| all.says(by, "person.erase", &erase)),
        ["person.debt"; 2]
    );
    debt["undo"] = true.into();
    all.does(OPERATOR, "account.open", debt);
    all.does(BOB, "person.erase", erase);
    all.wait(1_000);
    let apply = json!({"site_id": "hall", "plan_id": "year"});
    assert_eq!(
        all.says(BOB, "membership.apply", &apply),
        "membership.banned"
    );
}

fn ownership_actions() -> (Federation, Vec<SignedAction>) {
    let mut all = club();
    let [before, after] = [1, 2].map(|byte| hex::encode([byte; 32]));
    let file =
        json!({"site_id": "hall", "name": "a.txt", "digest": before, "bytes": 9, "node": "node-0"});
    all.does(OPERATOR, "file.put", file);
    let encrypt = json!({"site_id": "hall", "name": "a.txt", "replaces": before, "digest": after, "key": after});
    assert_eq!(
        all.says(NODES[3], "file.encrypt", &encrypt),
        "file.replaced"
    );
    let split = split(&all, "a");
    let actions = vec![
        all.action(NODES[0], &split),
        all.written(NODES[0], "file.encrypt", &encrypt),
    ];
    (all, actions)
}

inventory::submit!(crate::released::growth::Samples(ownership_actions));

#[test]
fn a_club_cannot_hold_on_to_a_released_member_with_a_debt() {
    let mut all = club();
    all.set_terms(json!({"credit_limit": 10_000}));
    let debt = json!({"site_id": "hall", "member_id": "bob", "amount": 8_000, "owes": true});
    all.does(OPERATOR, "account.open", debt);
    let kind = json!({"release": {"member_id": "bob", "site_id": "hall"}});
    crate::sites::decide(&mut all, serde_json::from_value(kind).unwrap());
    let yard = crate::clubs::merged(crate::clubs::rules(), json!({"site_id": "yard"}));
    all.does(OTTO, "club.set", json!({"club": yard}));
    all.does(
        BOB,
        "membership.apply",
        json!({"site_id": "yard", "plan_id": "year"}),
    );
}
