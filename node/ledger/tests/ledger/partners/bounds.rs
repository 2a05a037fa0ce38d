//! The work that a partner and its guests cause is limited, and nobody can use up a partner alone.

use dctrl_ledger::StateRead;
use dctrl_proto::proof::{LEAF, SALT_BYTES, commitment, hash};
use dctrl_proto::v1::{Dispatch, PartnerLetter, RowProof, Spent};
use prost::Message;

use super::*;
use crate::limits::{By, member};
use crate::sites::{BOB, OTTO, decide, two_sites};

/// A pair with the guests `g0`, `g1` and so on in the south.
fn crowded(guests: usize) -> Pair {
    let mut pair = Pair::new(0);
    let ids = Vec::from_iter((0..guests).map(|number| format!("g{number}")));
    pair.north
        .does_all(OPERATOR, "member.set", ids.iter().map(|id| member(id)));
    let visit = json!({"partner_id": "south"});
    let visits = Vec::from_iter(
        ids.iter()
            .map(|id| pair.north.signed(By::Name(id), "visit.begin", &visit)),
    );
    pair.north.block(&visits);
    pair.talk();
    pair
}

fn open(site_id: &str, close: bool) -> Value {
    json!({"partner_id": "north", "site_id": site_id, "close": close})
}

fn add_sites(all: &mut Federation, by: u8, numbers: std::ops::Range<u32>) {
    let ids = numbers.map(|number| format!("s{number}"));
    all.does_all(
        by,
        "site.set",
        ids.clone()
            .map(|id| json!({"site": {"id": id, "name": "Site"}})),
    );
    all.does_all(by, "partner.open", ids.map(|id| open(&id, false)));
}

#[test]
fn many_guests_are_seated_and_sent_home_over_several_blocks() {
    let mut south = crowded(96).south;
    let seated = |all: &Federation, site: &str| {
        let prefix = format!("site-role/{site}/north-");
        all.state.scan(prefix.as_bytes(), None, 999).len()
    };
    add_sites(&mut south, OPERATOR, 0..15);
    assert!((1..96).contains(&seated(&south, "s0")));
    // Changes in every block do not keep the hall's closure from reaching all guests.
    south.does_all(OPERATOR, "partner.open", [open("hall", true)].into_iter());
    for close in [true, false].repeat(3) {
        south.does_all(OPERATOR, "partner.open", [open("s1", close)].into_iter());
    }
    assert_eq!(seated(&south, "hall"), 0);
    south.catch_up();
    assert_eq!(["s0", "s1"].map(|id| seated(&south, id)), [96; 2]);

    south.does_all(
        OPERATOR,
        "partner.end",
        [json!({"partner_id": "north"})].into_iter(),
    );
    let work = south.catch_up();
    assert!(
        work.len() > 1 && work.iter().all(|it| *it < 30_000),
        "{work:?}"
    );
    south.wait(1);
    assert_eq!((partner(&south).guests, seated(&south, "s0")), (0, 0));
}

#[test]
fn a_partners_guests_have_one_share_of_a_block() {
    let (mut south, door) = (crowded(2).south, json!({"machine_id": "m1"}));
    let signers = ["g0", "g1"].repeat(60).into_iter();
    let flood = Vec::from_iter(
        signers.map(|id| south.signed_with_padding(By::Name(id), "door.open", &door, 32_000)),
    );
    assert!(!south.unaudited(&flood).deferred.is_empty());
}

#[test]
fn a_partner_delivers_a_limited_number_of_messages_an_hour() {
    let Pair {
        mut north,
        mut south,
    } = Pair::visiting();
    let key = "partner-delivered/north";
    let mut counted = Spent::decode(&*south.state.get(key.as_bytes()).unwrap()).unwrap();
    assert!(counted.parts[0].sats.0 >= partner(&south).read);
    counted.parts[0].sats = Sats(20_000);
    north.does(OPERATOR, "partner.ask", json!({"partner_id": "south"}));
    for rule in ["partner.busy", ""] {
        let delivery = south.action(NODES[0], &post(&north, &south));
        assert_eq!(south.says_with(key, &counted, &delivery), rule);
        south.wait(3_600_000);
    }
}

/// Olga and Otto, with a contract in force with the north.
fn shared() -> Federation {
    shared_pair().south
}

fn shared_pair() -> Pair {
    let (mut north, mut south) = (federation("north", GUEST), two_sites());
    decide(&mut south, agreement("north", &north, 0));
    propose(&mut north, OPERATOR, agreement("south", &south, 0)).unwrap();
    let mut pair = Pair { north, south };
    pair.talk();
    pair
}

#[test]
fn no_member_fills_the_queue_to_a_partner_and_no_operator_its_guest_list() {
    let (mut all, visit) = (shared(), json!({"partner_id": "north"}));
    all.does(BOB, "visit.begin", visit.clone());
    all.does(OPERATOR, "member.set", member("eve"));
    for (by, rule) in [
        (By::Name("eve"), "visit.quota"),
        (By::Seed(BOB), ""),
        (By::Seed(OTTO), ""),
    ] {
        let action = all.signed(by, "visit.begin", &visit);
        assert_eq!(
            all.says_with("partner-visitors/north/olga", &1_000_u32, &action),
            rule
        );
    }
    all.does_all(BOB, "visit.begin", std::iter::repeat_n(visit.clone(), 99));
    assert_eq!(
        [BOB, ALICE].map(|by| all.says(by, "visit.begin", &visit)),
        ["visit.count", ""]
    );
}

#[test]
fn an_operator_who_was_handed_too_many_open_sites_can_close_them() {
    let mut all = shared();
    add_sites(&mut all, OTTO, 0..16);
    add_sites(&mut all, OPERATOR, 16..18);
    for id in ["s16", "s17"] {
        decide(&mut all, Kind::Site(owner(id, "otto")));
    }
    all.does(OTTO, "partner.open", open("s0", true));
}

#[test]
fn a_closed_site_refuses_a_guest_who_still_has_the_role() {
    let mut south = Pair::visiting().south;
    south.does(
        OPERATOR,
        "machine.set",
        crate::sites::machine("gate", 100, "hall"),
    );
    south.does(
        OPERATOR,
        "door.set",
        json!({"machine_id": "gate", "name": "Gate", "offline_hours": 72, "roles": ["member"]}),
    );
    south.heartbeat(true);
    let quote =
        json!({"machine_id": "m1", "slot": "A1", "member_id": "north-alice", "from_tab": true});
    let actions = [
        south.written(OPERATOR, "partner.open", &open("hall", true)),
        south.written(GUEST, "vend.quote", &quote),
        south.written(GUEST, "door.open", &json!({"machine_id": "gate"})),
    ];
    let rules = south
        .block(&actions)
        .into_iter()
        .map(|it| it.refusal.unwrap_or_default().rule);
    assert_eq!(Vec::from_iter(rules), ["", "guest.welcome", "door.role"]);
}

impl Pair {
    /// The north's nodes certify that they have read everything, and have written so many empty
    /// messages. Returns the error code of the delivery.
    fn deliver_empty_messages(&mut self, count: u64) -> String {
        let Self { north, south } = self;
        let seen = partner(south);
        let letter = |number| PartnerLetter { number, kind: None };
        let dispatch = Dispatch {
            origin: north.cluster.to_vec(),
            destination: south.cluster.to_vec(),
            letters: Vec::from_iter((seen.read + 1..=seen.read + count).map(letter)),
            read: seen.written,
            ..Dispatch::default()
        };
        // The proof of a state that has only this row.
        let (key, value) = (dispatch_key(&south.cluster), dispatch.encode_to_vec());
        let salt = [0; SALT_BYTES];
        let leaf = [
            &[LEAF][..],
            &hash(&[key.as_bytes()]),
            &commitment(&salt, &value),
        ]
        .concat();
        let mut proof = RowProof {
            key,
            present: true,
            value,
            salt: salt.to_vec(),
            cells: vec![leaf],
            rest: vec![0; 32],
            certificate: Vec::new(),
        };
        let roster = north.signers();
        let mut header = north.header(&roster);
        header.state_digest.0 = proof.state_digest().unwrap();
        proof.certificate = signed(header, &roster, &NODES[..3]).encode();
        let delivery = PartnerDeliver {
            origin: dispatch.origin,
            steps: Vec::new(),
            proof: Some(proof),
        };
        let action = south.action(NODES[0], &delivery);
        let receipt = south.unaudited(&[action]).receipts.remove(0);
        receipt.refusal.unwrap_or_default().rule
    }
}

#[test]
fn a_partner_that_has_sent_twenty_thousand_messages_waits_for_the_next_hour() {
    let mut pair = Pair::new(0);
    pair.south.wait(3_600_000);
    for count in [48; 416].into_iter().chain([31, 1]) {
        assert_eq!(pair.deliver_empty_messages(count), "");
    }
    assert_eq!(pair.deliver_empty_messages(1), "partner.busy");
    pair.south.wait(3_600_000);
    assert_eq!(pair.deliver_empty_messages(1), "");
}

#[test]
fn a_thousand_members_of_one_operator_visit_a_partner() {
    let (mut pair, visit) = (shared_pair(), json!({"partner_id": "north"}));
    let ids = Vec::from_iter((0..1000).map(|number| format!("g{number}")));
    pair.south
        .does_all(OPERATOR, "member.set", ids.iter().map(|id| member(id)));
    // The queue to the partner has no room for all of them at once.
    for group in ids.chunks(250) {
        let south = &mut pair.south;
        let visits = Vec::from_iter(
            group
                .iter()
                .map(|id| south.signed(By::Name(id), "visit.begin", &visit)),
        );
        let receipts = south.unaudited(&visits).receipts;
        assert_eq!(receipts.into_iter().find_map(|it| it.refusal), None);
        assert_eq!(pair.deliver_empty_messages(0), "");
    }
    assert_eq!(
        [BOB, OTTO].map(|by| pair.south.says(by, "visit.begin", &visit)),
        ["visit.quota", ""]
    );
}

#[test]
fn a_closed_site_refuses_a_guests_fob_before_her_role_is_gone() {
    let mut south = crowded(96).south;
    add_sites(&mut south, OPERATOR, 0..15);
    south.catch_up();
    south.does(
        OPERATOR,
        "machine.set",
        crate::sites::machine("gate", 100, "s0"),
    );
    let gate =
        json!({"machine_id": "gate", "name": "Gate", "offline_hours": 72, "roles": ["member"]});
    south.does(OPERATOR, "door.set", gate);
    assert_eq!(
        crate::fobs::give(&mut south, OPERATOR, "s0", "north-g95", 1),
        ""
    );
    let lets_in = |all: &Federation| {
        let mut events = all.emitted.iter().rev().filter_map(|it| it.event.as_ref());
        events.find_map(|it| match it {
            Event::DoorList(list) => Some(!list.fobs.is_empty()),
            _ => None,
        })
    };
    south.wait(2_000);
    assert_eq!(lets_in(&south), Some(true));
    let closures =
        Vec::from_iter((0..15).map(|number| {
            south.written(OPERATOR, "partner.open", &open(&format!("s{number}"), true))
        }));
    south.block(&closures);
    assert_eq!(lets_in(&south), Some(false));
    assert!(south.state.get(b"site-role/s0/north-g95").is_some());
    south.catch_up();
    south.wait(2_000);
    assert_eq!(south.state.scan(b"door-closing/", None, 1), []);
}

#[test]
fn a_former_partner_can_send_only_so_many_messages_a_month() {
    let mut pair = Pair::new(0);
    pair.south
        .does(OPERATOR, "partner.end", json!({"partner_id": "north"}));
    for count in [48; 416].into_iter().chain([32]) {
        assert_eq!(pair.deliver_empty_messages(count), "");
    }
    let rules = [3_600_000, 30 * DAY_MS].map(|ms| {
        pair.south.wait(ms);
        pair.deliver_empty_messages(1)
    });
    assert_eq!(rules, ["partner.busy", ""]);
}
