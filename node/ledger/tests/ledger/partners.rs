//! Alice of the north is a guest in the south. The simulation `partners` has chance and liars.

mod bounds;
mod catching_up;
mod limits;
mod paying;
mod reversals;

use dctrl_consensus::RosterStep;
use dctrl_ledger::audience::Reader;
use dctrl_ledger::query;
use dctrl_proto::partner::dispatch_key;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::decision::Kind;
use dctrl_proto::v1::{
    CallState, Outcome, Partner, PartnerAgree, PartnerCard, PartnerDeliver, PartnerTerms, Sats,
};
use serde_json::{Value, json};

use crate::common::certified::signed;
use crate::common::nodes::{ECHO, replace};
use crate::common::{ALICE, Federation, Key, NODES, OPERATOR};
use crate::decisions::propose;
use crate::sites::owner;

/// The key that Alice of the north has.
const GUEST: u8 = 77;
const DAY_MS: u64 = 86_400_000;

fn federation(name: &str, alice: u8) -> Federation {
    let mut all = Federation::with(|genesis| {
        genesis.name = name.into();
        genesis.members[1].key = Key::new(alice).public();
        genesis.sites = vec![owner("hall", "olga")];
        genesis.machines[0].site = "hall".into();
    });
    all.makes(
        OPERATOR,
        "tab.cash",
        json!({"member_id": "alice", "sats": 20_000, "reason": "in"}),
    );
    all
}

fn agreement(id: &str, other: &Federation, credit_sats_max: u64) -> Kind {
    let card = PartnerCard {
        name: "Other".into(),
        cluster: other.cluster.to_vec(),
        network: "regtest".into(),
        roster: other.signers().encode(),
        endpoints: vec!["192.0.2.1:7008".into()],
        pages_url: String::new(),
    };
    let terms = Some(PartnerTerms {
        credit_sats_max: Sats(credit_sats_max),
        ..PartnerTerms::default()
    });
    Kind::Partner(PartnerAgree {
        id: id.into(),
        card: Some(card),
        terms,
    })
}

fn partner(all: &Federation) -> Partner {
    query::partners_of(&all.state, "").remove(0).0
}

fn post_by(from: &Federation, to: &Federation, seeds: &[u8]) -> PartnerDeliver {
    let (mut proof, roster) = (
        query::prove(&from.state, &Reader::Officer, &dispatch_key(&to.cluster)).unwrap(),
        from.signers(),
    );
    proof.certificate = signed(from.header(&roster), &roster, seeds).encode();
    PartnerDeliver {
        origin: from.cluster.to_vec(),
        steps: Vec::new(),
        proof: Some(proof),
    }
}

fn post(from: &Federation, to: &Federation) -> PartnerDeliver {
    post_by(from, to, &NODES[..3])
}

fn deliver(to: &mut Federation, post: &PartnerDeliver) -> String {
    to.submit(NODES[1], post).err().unwrap_or_default().rule
}

struct Pair {
    north: Federation,
    south: Federation,
}

impl Pair {
    /// The south lets the north owe so much.
    fn new(credit_sats: u64) -> Self {
        Self::of(federation("north", GUEST), credit_sats)
    }

    fn of(mut north: Federation, credit_sats: u64) -> Self {
        let mut south = federation("south", ALICE);
        propose(&mut north, OPERATOR, agreement("south", &south, 50_000)).unwrap();
        propose(
            &mut south,
            OPERATOR,
            agreement("north", &north, credit_sats),
        )
        .unwrap();
        south.makes(
            OPERATOR,
            "partner.open",
            json!({"partner_id": "north", "site_id": "hall"}),
        );
        let mut pair = Self { north, south };
        pair.talk();
        pair
    }

    fn visiting() -> Self {
        let mut pair = Self::new(50_000);
        pair.begin(json!({"partner_id": "south", "purse_sats": 3_000, "day_sats": 5_000}));
        pair
    }

    fn begin(&mut self, visit: Value) {
        self.north.makes(GUEST, "visit.begin", visit);
        self.talk();
    }

    fn talk(&mut self) {
        let Self { north, south } = self;
        while [partner(north), partner(south)]
            .iter()
            .any(|it| it.written > it.acknowledged)
        {
            let rules = [
                deliver(south, &post(north, south)),
                deliver(north, &post(south, north)),
            ];
            assert!(rules.iter().any(String::is_empty), "{rules:?}");
        }
    }

    fn wait(&mut self, ms: u64) {
        self.north.wait(ms);
        self.south.wait(ms);
    }

    /// The rule that refuses her.
    fn buy(&mut self) -> String {
        self.south.heartbeat(true);
        let rule = self.south.says(GUEST, "vend.quote", &json!({"machine_id": "m1", "slot": "A1", "member_id": "north-alice", "from_tab": true}));
        if rule.is_empty() {
            let vend = self.south.vend(&self.south.order().vend_id);
            self.south.finish(&vend, Outcome::Dispensed);
        }
        rule
    }

    /// At home, and in her prepaid balance.
    fn tabs(&self) -> (i64, i64) {
        (
            -self.north.balance("liability:tab:alice"),
            -self.south.balance("liability:tab:north-alice"),
        )
    }
}

#[test]
fn a_guest_buys_from_the_tab_at_home_within_her_sum_and_does_nothing_else() {
    let mut pair = Pair::visiting();
    assert_eq!(pair.tabs(), (17_000, 3_000));
    for tabs in [(15_500, 3_000), (15_000, 2_000), (15_000, 500)] {
        assert_eq!(pair.buy(), "");
        pair.talk();
        assert_eq!(pair.tabs(), tabs);
    }
    assert_eq!(pair.buy(), "tab.balance");
    for (name, payload) in [
        ("tab.transfer", json!({"to_member_id": "alice", "sats": 1})),
        ("visit.begin", json!({"partner_id": "north"})),
        ("member.leave", json!({})),
    ] {
        assert_eq!(
            pair.south.says(GUEST, name, &payload),
            "guest.action",
            "{name}"
        );
    }
    pair.wait(DAY_MS);
    pair.talk();
    assert_eq!(pair.tabs(), (12_500, 3_000), "the next day");
    pair.south.makes(
        OPERATOR,
        "partner.open",
        json!({"partner_id": "north", "site_id": "hall", "close": true}),
    );
    assert_eq!(pair.buy(), "guest.welcome");
    pair.north
        .makes(GUEST, "visit.end", json!({"partner_id": "south"}));
    pair.talk();
    assert_eq!(pair.tabs(), (15_500, 0));
    assert_eq!(
        pair.south
            .admits(GUEST, "door.open", &json!({"machine_id": "m1"}))
            .unwrap_err()
            .rule,
        "action.key"
    );
}

#[test]
fn an_end_that_no_partner_message_reports_counts_within_a_minute() {
    let mut pair = Pair::visiting();
    pair.north
        .makes(OPERATOR, "partner.end", json!({"partner_id": "south"}));
    pair.wait(59_000);
    assert_eq!(pair.buy(), "");
    pair.wait(1_000);
    assert_eq!(pair.buy(), "guest.welcome");
    pair.talk();
    assert_eq!(pair.tabs(), (18_500, 0));
    assert_eq!(
        pair.north
            .says(GUEST, "visit.begin", &json!({"partner_id": "south"})),
        "partner.ended"
    );
}

#[test]
fn who_is_suspended_at_home_is_no_guest_meanwhile_and_a_lost_key_ends_the_visit() {
    let mut pair = Pair::visiting();
    let set = |pair: &mut Pair, change: Value| {
        let change = crate::clubs::merged(json!({"member_id": "alice"}), change);
        propose(
            &mut pair.north,
            OPERATOR,
            Kind::Member(serde_json::from_value(change).unwrap()),
        )
        .unwrap();
        pair.talk();
    };
    set(&mut pair, json!({"status": "Suspended"}));
    assert_eq!(pair.buy(), "guest.welcome");
    set(&mut pair, json!({"status": "Active"}));
    assert_eq!(pair.buy(), "");
    set(
        &mut pair,
        json!({"key": hex::encode(Key::new(78).public())}),
    );
    assert_eq!(pair.tabs(), (18_500, 0));
    assert_eq!(
        query::member(&pair.south.state, &"north-alice".into())
            .unwrap()
            .key,
        b""
    );
}

#[test]
fn a_call_ends_once_and_an_answer_behind_its_deadline_is_counted() {
    let mut pair = Pair::new(0);
    let mut ask = |wait_ms| {
        let number = pair
            .south
            .makes(OPERATOR, "partner.ask", json!({"partner_id": "north"}));
        pair.wait(wait_ms);
        pair.talk();
        pair.wait(200_000);
        let own = pair
            .south
            .emitted
            .iter()
            .filter_map(|body| match &body.event {
                Some(Event::Call(it)) if it.number.to_string() == number => Some(it.state()),
                _ => None,
            });
        (own.collect::<Vec<_>>(), partner(&pair.south).late_answers)
    };
    assert_eq!(
        ask(119_000),
        (vec![CallState::Waiting, CallState::Answered], 0)
    );
    assert_eq!(
        ask(121_000),
        (vec![CallState::Waiting, CallState::Deadline], 1)
    );
    assert_eq!(
        pair.south
            .says(OPERATOR, "partner.ask", &json!({"partner_id": "west"})),
        "partner"
    );
}

#[test]
fn only_what_the_origins_present_quorum_has_signed_for_this_federation_is_taken_and_once() {
    let Pair {
        mut north,
        mut south,
    } = Pair::new(0);
    let west = federation("west", ALICE);
    propose(&mut north, OPERATOR, agreement("west", &west, 0)).unwrap();
    north.makes(OPERATOR, "partner.ask", json!({"partner_id": "south"}));
    let right = post(&north, &south);
    let mut changed = right.clone();
    changed.proof.as_mut().unwrap().value.push(0);
    for (post, rule) in [
        (
            PartnerDeliver {
                origin: west.cluster.to_vec(),
                ..right.clone()
            },
            "origin",
        ),
        (
            PartnerDeliver {
                proof: None,
                ..right.clone()
            },
            "origin.proof",
        ),
        (post_by(&north, &south, &NODES[..2]), "origin.proof"),
        (changed, "origin.proof"),
        (post(&north, &west), "origin.destination"),
        (right.clone(), ""),
        (right, "origin.replay"),
    ] {
        assert_eq!(deliver(&mut south, &post), rule);
    }
    north.makes(OPERATOR, "partner.ask", json!({"partner_id": "south"}));
    let (old, before) = (north.signers(), post(&north, &south));
    north.decide(replace(NODES[0], ECHO), &NODES[1..]);
    let step = RosterStep {
        certificate: signed(north.header(&old), &old, &NODES[1..]),
        next: north.signers(),
    };
    north.makes(OPERATOR, "partner.ask", json!({"partner_id": "south"}));
    let new = post_by(&north, &south, &[ECHO, NODES[1], NODES[2]]);
    assert_eq!(deliver(&mut south, &new), "origin.proof");
    let (_, met) = query::origin(&south.state, &north.cluster, &[step.encode()]).unwrap();
    assert_eq!(
        met,
        north.signers(),
        "a new node is known by the step that it brings"
    );
    assert_eq!(
        deliver(
            &mut south,
            &PartnerDeliver {
                steps: vec![step.encode()],
                ..before.clone()
            }
        ),
        ""
    );
    assert_eq!(
        deliver(&mut south, &before),
        "origin.proof",
        "those nodes have gone"
    );
    assert_eq!(deliver(&mut south, &new), "");
}

#[test]
fn a_month_ends_with_one_statement_and_what_is_paid_makes_room_again() {
    let mut pair = Pair::new(4_000);
    pair.begin(json!({"partner_id": "south", "purse_sats": 3_000, "day_sats": 9_000}));
    assert_eq!(pair.buy(), "");
    pair.talk();
    assert_eq!(
        pair.tabs(),
        (16_000, 2_500),
        "no more than the north may owe"
    );
    pair.wait(32 * DAY_MS);
    pair.talk();
    let (north, south) = (partner(&pair.north), partner(&pair.south));
    assert_eq!(
        (
            north.due_to_them_sats,
            south.due_from_them_sats,
            north.statement
        ),
        (Sats(4_000), Sats(4_000), south.statement)
    );
    let address = north.theirs.unwrap().address;
    let tab = query::tab(&pair.south.state, &"north".into())
        .unwrap()
        .tab
        .unwrap();
    assert_eq!(tab.address, address);
    let paid = dctrl_proto::v1::Vend {
        address_index: tab.address_index,
        ..Default::default()
    };
    pair.south.pay(&paid, 9, 4_000);
    pair.south.tip(105);
    pair.talk();
    assert_eq!(partner(&pair.south).due_from_them_sats, Sats::ZERO);
    assert_ne!(partner(&pair.north).theirs.unwrap().address, address);
}

#[test]
fn a_contract_names_another_federation_once() {
    let Pair { north, mut south } = Pair::new(0);
    let (west, own) = (federation("west", ALICE), agreement("self", &south, 0));
    for (kind, rule) in [
        (own, "partner.terms"),
        (agreement("north", &west, 0), "partner.identity"),
        (agreement("again", &north, 0), "partner.identity"),
        (agreement("alice", &west, 0), "member.id"),
    ] {
        assert_eq!(propose(&mut south, OPERATOR, kind).unwrap_err().rule, rule);
    }
}
