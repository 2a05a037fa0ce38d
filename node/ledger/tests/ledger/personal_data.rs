//! Text keys, erasure, the expiry of traces, and the last data custodian.

mod ownership;

use dctrl_ledger::audience::Reader;
use dctrl_ledger::personal::{Viewer, signed_by};
use dctrl_ledger::{StateRead, query};
use dctrl_proto::action::action_id;
use dctrl_proto::text::{self, Encrypted};
use dctrl_proto::v1::{
    EncryptedRow, EncryptedText, ListPassagesRequest, NodeLeave, SignedAction, TextEncrypt,
    TextReaders, TimeTick,
};
use serde_json::{Value, json};

use crate::clubs::bank::{bank_actions, busy_club};
use crate::clubs::{HOUR, club, merged, rules, sealed};
use crate::common::nodes::{remove, rule};
use crate::common::{Federation, Key, NODES, OPERATOR};
use crate::fobs::{give, id, tap};
use crate::sites::{BOB, OTTO, grant, machine};

const DAY: u64 = 24 * HOUR;
const DOOR: u8 = 90;

impl Federation {
    /// Whether these bytes are anywhere in the state.
    fn stores(&self, bytes: impl AsRef<[u8]>) -> bool {
        let bytes = bytes.as_ref();
        let rows = self.state.scan(b"", None, usize::MAX);
        rows.iter()
            .any(|(_, value)| value.windows(bytes.len()).any(|part| part == bytes))
    }

    fn door_entries(&self) -> usize {
        let request = ListPassagesRequest {
            machine_id: "front".into(),
            limit: 0,
        };
        query::access_log(&self.state, &Reader::Officer, &request)
            .unwrap()
            .passages
            .len()
    }

    fn add_door(&mut self) {
        self.does(OPERATOR, "machine.set", machine("front", DOOR, "hall"));
        self.does(
            OPERATOR,
            "door.set",
            json!({"machine_id": "front", "name": "Front", "roles": ["member"]}),
        );
        assert_eq!(give(self, OPERATOR, "hall", "bob", 1), "");
    }

    /// Bob comes in.
    fn enter(&mut self) {
        self.report("front", DOOR, merged(id(1), json!({"verdict": "Open"})));
    }

    /// A door's agent says what it did with a fob.
    pub(crate) fn report(&mut self, door: &str, seed: u8, passage: Value) {
        let number = query::machine(&self.state, &door.into())
            .unwrap()
            .last_report_number
            + 1;
        let report = json!({"machine_id": door, "incarnation": 1, "number": number, "sensor": "fob", "observed_at_ms": self.now_ms, "passage": passage});
        self.does(seed, "machine.report", report);
    }

    fn last_use_is_known(&self) -> bool {
        let request = dctrl_proto::v1::ListFobsRequest {
            member_id: "bob".into(),
            ..Default::default()
        };
        query::fobs(&self.state, &Reader::Officer, &request)
            .unwrap()
            .fobs
            .iter()
            .any(|fob| fob.last.is_some())
    }

    fn ban_and_erase_bob(&mut self) {
        self.transfer(12_000, false);
        self.does(
            OPERATOR,
            "membership.end",
            json!({"member_id": "bob", "ban": true}),
        );
        self.does(OPERATOR, "person.erase", json!({"member_id": "bob"}));
        self.wait(1_000);
    }
}

fn key(site: &str, check: u8, nodes: &[u8]) -> Value {
    let owner = json!({"kind": "AtSite", "site_id": site, "member_id": "bob"});
    json!({"owner": owner, "check": hex::encode([check; 32]), "wraps": sealed(nodes)["wraps"]})
}

fn holders(all: &Federation, id: &str) -> Vec<String> {
    query::text_key_holders(&all.state, &query::text_key(&all.state, id).unwrap())
}

/// The ledger cannot tell it from a real one.
fn encrypted(key_id: &str, text: &str) -> String {
    Encrypted {
        key_id: key_id.to_owned(),
        commitment: text::commitment(b"salt", text),
        ciphertext: vec![7; 48],
    }
    .to_string()
}

fn post(site: &str, text: &str) -> Value {
    json!({"site_id": site, "text": text})
}

/// Where the ledger has this text in clear.
fn find_clear(all: &Federation, text: &str) -> query::ClearText {
    let mut pages = std::iter::successors(
        Some(query::clear_texts(&all.state, "node-0", &[])),
        |(_, next)| Some(query::clear_texts(&all.state, "node-0", next.as_ref()?)),
    );
    let found = pages.find_map(|(texts, _)| texts.into_iter().find(|one| one.text == text));
    found.unwrap()
}

fn replacing(found: &query::ClearText, key_id: &str, text: &str) -> TextEncrypt {
    let text = EncryptedText {
        position: found.position,
        encrypted: encrypted(key_id, text),
        salt: b"salt".to_vec(),
    };
    let rows = vec![EncryptedRow {
        key: found.row.clone(),
        texts: vec![text],
    }];
    TextEncrypt { rows }
}

/// A state, and one of each action that it would accept about encrypted texts, standbys, imports
/// a club's bank account, opening hours and the outbox.
fn text_actions() -> (Federation, Vec<SignedAction>) {
    let mut all = busy_club();
    let resend = crate::clubs::email::resend_action(&mut all);
    let [ready, sight] = crate::standbys::standby_actions(&mut all);
    let id = all.makes(NODES[0], "text_key.add", key("hall", 1, &[0]));
    all.does(BOB, "message.post", post("hall", "Hello"));
    let encrypt = replacing(&find_clear(&all, "Hello"), &id, "Hello");
    let share = json!({"key_id": id, "wrap": sealed(&[1])["wraps"][0]});
    let [book, undo, columns, start, cancel, invoicing] = bank_actions(&mut all);
    let [hours, unlock] = crate::doors::hours_actions(&mut all);
    let actions = [
        all.written(NODES[0], "text_key.add", &key("hall", 2, &[0])),
        all.written(NODES[0], "text_key.share", &json!({"shares": [share]})),
        all.action(NODES[0], &encrypt),
        ready,
        sight,
        crate::clubs::import::import_action(&mut all),
        book,
        undo,
        columns,
        start,
        cancel,
        invoicing,
        hours,
        unlock,
        resend,
    ];
    (all, actions.into())
}

inventory::submit!(crate::released::growth::Samples(text_actions));

#[test]
fn a_clubs_copy_has_the_entries_at_a_door_that_has_moved_away_since() {
    let mut all = club();
    all.add_door();
    all.enter();
    all.wait(HOUR);
    all.does(OPERATOR, "machine.set", machine("front", DOOR, "street"));
    grant(&mut all, OPERATOR, "hall", "alice", &["staff"]);
    let (reader, bob) = (
        crate::sites::reader_of(&all, crate::common::ALICE),
        "bob".into(),
    );
    let copy = dctrl_ledger::personal::personal_data(&all.state, None, &reader, &bob, false);
    assert_eq!(copy.unwrap().access_log.len(), 1);
}

#[test]
fn door_entries_are_gone_from_the_state_after_the_retention_time() {
    for (setting, days) in [(0, 30), (7, 7)] {
        let mut all = club();
        all.set_club(json!({"retention_days": setting, "lock_days": 0}));
        all.add_door();
        all.enter();
        all.wait(DAY);
        all.enter();
        all.wait((days - 1) * DAY - HOUR);
        assert_eq!(all.door_entries(), 2);
        all.wait(HOUR);
        assert_eq!((all.door_entries(), all.last_use_is_known()), (1, true));
        all.wait(DAY);
        assert_eq!((all.door_entries(), all.last_use_is_known()), (0, false));
    }
}

#[test]
fn a_shorter_retention_time_reaches_existing_entries_within_a_day() {
    let mut all = club();
    all.add_door();
    all.enter();
    all.wait(5 * DAY);
    all.set_club(json!({"retention_days": 2}));
    all.wait(DAY);
    assert_eq!(all.door_entries(), 0);
}

#[test]
fn a_receipt_that_is_only_a_trace_expires_and_one_for_money_stays() {
    let mut all = club();
    let cash = json!({"member_id": "bob", "sats": 500, "reason": "paid in"});
    let actions = [
        all.written(BOB, "message.post", &post("hall", "Hello")),
        all.written(OPERATOR, "tab.cash", &cash),
    ];
    all.block(&actions);
    let kept = |all: &Federation| {
        actions
            .each_ref()
            .map(|one| query::receipt(&all.state, &action_id(one)).is_some())
    };
    all.wait(29 * DAY);
    assert_eq!(kept(&all), [true, true]);
    all.wait(2 * DAY);
    assert_eq!(kept(&all), [false, true]);
    assert_eq!(all.admit(&actions[0]).unwrap_err().rule, "action.expired");
}

#[test]
fn only_a_clubs_own_custodians_make_its_keys_and_get_them() {
    let mut all = club();
    assert_eq!(
        all.says(NODES[2], "text_key.add", &key("hall", 1, &[2])),
        "text_key.custodian"
    );
    assert_eq!(
        all.says(NODES[0], "text_key.add", &key("hall", 1, &[0, 2])),
        "person.keeper"
    );
    let id = all.makes(NODES[0], "text_key.add", key("hall", 1, &[0]));
    let share = |node| json!({"shares": [{"key_id": id, "wrap": sealed(&[node])["wraps"][0]}]});
    all.does(NODES[0], "text_key.share", share(2));
    all.does(NODES[2], "text_key.share", share(1));
    assert_eq!(holders(&all, &id), ["node-0"]);
    all.does(NODES[0], "text_key.share", share(1));
    assert_eq!(holders(&all, &id), ["node-0", "node-1"]);

    // After a handover, the former custodians could still read new texts under this key.
    all.set_club(json!({"keepers": ["node-2"]}));
    all.does(NODES[0], "text_key.share", share(2));
    all.does(
        NODES[2],
        "text_key.share",
        json!({"shares": [{"key_id": id}]}),
    );
    assert_eq!(holders(&all, &id), ["node-2"]);
    let owner = query::text_key(&all.state, &id).unwrap().owner();
    assert_eq!(query::key_choice(&all.state, &owner).unwrap().usable, []);
}

#[test]
fn a_custodian_replaces_a_clear_text_only_with_the_same_text() {
    let mut all = club();
    let id = all.makes(NODES[0], "text_key.add", key("hall", 1, &[0, 1]));
    all.does(BOB, "message.post", post("hall", "I am in hospital"));
    let found = find_clear(&all, "I am in hospital");
    for (node, text, is_replaced) in [
        (2, "I am in hospital", false),
        (0, "I am in prison", false),
        (0, "I am in hospital", true),
    ] {
        all.submit(NODES[node], &replacing(&found, &id, text))
            .unwrap();
        assert_eq!(all.stores("I am in hospital"), !is_replaced);
    }
}

#[test]
fn erasure_reaches_keys_clear_texts_groups_fobs_and_door_entries_but_not_another_operators_site() {
    let mut all = club();
    all.add_door();
    all.enter();
    all.enrol(
        "bob",
        json!({"terms": {"plan_id": "year", "groups": ["jobless"], "reduction_percent": 50}}),
    );
    assert_eq!(grant(&mut all, OTTO, "yard", "bob", &["member"]), "");
    let [hall, yard] =
        ["hall", "yard"].map(|site| all.makes(NODES[0], "text_key.add", key(site, 1, &[0, 1])));
    all.does(BOB, "message.post", post("hall", "I am in hospital"));
    all.does(BOB, "message.post", post("yard", "Who has my ladder?"));
    all.does(
        OPERATOR,
        "tab.cash",
        json!({"member_id": "bob", "sats": 700, "reason": "for his medicine"}),
    );
    all.does(
        BOB,
        "tab.transfer",
        json!({"to_member_id": "olga", "sats": 700, "text": "for the pills"}),
    );
    all.ban_and_erase_bob();
    for text in [
        "I am in hospital",
        "for his medicine",
        "for the pills",
        "jobless",
    ] {
        assert!(!all.stores(text), "{text}");
    }
    assert!(!all.stores(tap(1).id()));
    assert_eq!(all.door_entries(), 0);
    assert!(query::text_key(&all.state, &hall).is_none());
    assert!(query::custodian(&all.state, "node-1").unwrap().owes_renewal);
    assert!(query::text_key(&all.state, &yard).is_some() && all.stores("Who has my ladder?"));

    all.does(BOB, "person.erase", json!({"member_id": "bob"}));
    all.wait(1_000);
    assert!(query::text_key(&all.state, &yard).is_none() && !all.stores("Who has my ladder?"));
}

#[test]
fn the_last_custodian_goes_only_after_a_handover_or_by_force() {
    let mut all = club();
    let hear_all = |all: &mut Federation| NODES.map(|node| all.submit(node, &TimeTick {}).unwrap());
    all.set_club(json!({"keepers": ["node-0"]}));
    let opened = json!({"shares": [{"member_id": "bob", "version": 1}]});
    all.does(NODES[0], "person.share", opened.clone());
    hear_all(&mut all);
    assert_eq!(rule(all.leave(NODES[0], "node-0")), "node.custodian");
    assert_eq!(rule(all.propose(OTTO, remove(NODES[0]))), "node.custodian");
    all.force(OTTO, remove(NODES[0])).unwrap();

    // Naming another one is not enough while it lacks the keys.
    all.set_club(json!({"keepers": ["node-2"]}));
    assert_eq!(rule(all.leave(NODES[0], "node-0")), "node.custodian");
    let share =
        json!({"shares": [{"member_id": "bob", "version": 1, "wrap": sealed(&[2])["wraps"][0]}]});
    all.does(NODES[0], "person.share", share);
    all.does(NODES[2], "person.share", opened);
    all.leave(NODES[0], "node-0").unwrap();

    let forced = NodeLeave {
        name: "node-2".into(),
        force: true,
        ..NodeLeave::default()
    };
    all.submit(NODES[2], &forced).unwrap();
}

#[test]
fn the_upgrade_lets_old_door_entries_and_receipts_expire() {
    let mut all = Federation::old("door entries");
    let has_posted = |all: &Federation| {
        let rows = dctrl_ledger::StateRead::scan(&all.state, b"receipt/", None, usize::MAX);
        rows.iter()
            .any(|(_, row)| row.windows(12).any(|it| it == b"message.post"))
    };
    assert_eq!((all.door_entries(), has_posted(&all)), (2, true));
    all.switch_to(dctrl_proto::protocol_version::NEWEST, None);
    for _ in 0..20 {
        all.wait(HOUR);
    }
    assert_eq!((all.door_entries(), has_posted(&all)), (1, false));
    all.wait(30 * DAY);
    assert_eq!((all.door_entries(), all.last_use_is_known()), (0, false));
}

fn is_read_by(all: &Federation, seed: u8, key_id: &str, text: &str) -> bool {
    let key = query::text_key(&all.state, key_id).unwrap();
    Viewer::of_key(&all.state, &Key::new(seed).public()).may_read(
        &all.state,
        &key,
        &TextReaders::default(),
        &Encrypted::parse(text).unwrap(),
    )
}

#[test]
fn another_club_cannot_read_a_groups_name_by_copying_it() {
    let mut all = club();
    let groups = merged(
        key("hall", 1, &[0]),
        json!({"owner": {"kind": "Groups", "site_id": "hall"}}),
    );
    let id = all.makes(NODES[0], "text_key.add", groups);
    let group = encrypted(&id, "jobless");
    let terms = json!({"plan_id": "year", "groups": [group]});
    all.enrol("bob", json!({"terms": terms}));
    let yard = merged(rules(), json!({"site_id": "yard"}));
    all.does(OTTO, "club.set", json!({"club": yard}));
    all.does(
        OTTO,
        "membership.set",
        json!({"site_id": "yard", "member_id": "otto", "terms": terms}),
    );
    assert_eq!(
        [BOB, OTTO].map(|seed| is_read_by(&all, seed, &id, &group)),
        [true, false]
    );
}

#[test]
fn the_keys_of_a_removed_site_stay_with_its_club() {
    let mut all = club();
    let attic = |parent| json!({"site": {"id": "attic", "name": "Attic", "parent": parent}});
    all.does(OPERATOR, "site.set", attic("hall"));
    let id = all.makes(NODES[0], "text_key.add", key("attic", 1, &[0, 1]));
    all.does(OPERATOR, "site.remove", json!({"site_id": "attic"}));
    let is_safe = |all: &mut Federation| {
        let share = json!({"key_id": id, "wrap": sealed(&[2])["wraps"][0]});
        all.does(NODES[0], "text_key.share", json!({"shares": [share]}));
        holders(all, &id) == ["node-0", "node-1"]
            && !is_read_by(all, OTTO, &id, &encrypted(&id, "Hello"))
    };
    assert!(is_safe(&mut all));
    all.does(OTTO, "site.set", attic("yard"));
    assert!(is_safe(&mut all));
}

#[test]
fn keys_for_one_operators_sites_leave_room_for_anothers_and_unclaimed_ones_go() {
    let mut all = club();
    for check in 0..32 {
        all.does(NODES[0], "text_key.add", key("yard", check, &[0]));
    }
    assert_eq!(
        all.says(NODES[0], "text_key.add", &key("yard", 32, &[0])),
        "text_key.count"
    );
    let bobs = all.makes(NODES[0], "text_key.add", key("hall", 1, &[0]));
    let owner = json!({"owner": {"kind": "Profile", "site_id": "hall", "member_id": "nobody"}});
    let unclaimed = all.makes(
        NODES[0],
        "text_key.add",
        merged(key("hall", 1, &[0]), owner),
    );
    all.wait(2 * DAY + HOUR);
    assert_eq!(
        [bobs, unclaimed].map(|id| query::text_key(&all.state, &id).is_some()),
        [true, false]
    );
}

#[test]
fn the_parts_of_a_members_receipts_hold_each_of_them_once() {
    let (mut club, operator) = (club(), "olga".into());
    for role in ["staff", "member", "staff", "member"] {
        assert_eq!(grant(&mut club, OPERATOR, "hall", "bob", &[role]), "");
    }
    let whole = signed_by(&club.state, &operator, "", usize::MAX).unwrap();
    assert!(whole.receipts.len() > 3 && whole.more_receipts.is_empty());
    for limit in [1, 3, whole.receipts.len()] {
        let (mut all, mut from) = (Vec::new(), String::new());
        for _ in 0..whole.receipts.len().div_ceil(limit) {
            let part = signed_by(&club.state, &operator, &from, limit).unwrap();
            assert!(part.receipts.len() <= limit);
            all.extend(part.receipts);
            from = part.more_receipts;
        }
        all.sort_by_key(|one| one.height);
        assert_eq!((&all, from.as_str()), (&whole.receipts, ""));
    }
    assert_eq!(
        signed_by(&club.state, &operator, "xy", 3).unwrap_err().rule,
        "page.after"
    );
}
