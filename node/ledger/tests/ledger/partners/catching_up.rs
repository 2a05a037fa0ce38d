//! One side has lost blocks. The simulation `partners` restores at random moments.

use dctrl_consensus::Digest;
use dctrl_ledger::{StateRead, replay};
use dctrl_proto::proof::{LEAF, commitment, hash};
use dctrl_proto::v1::{Dispatch, PartnerHistory, PartnerLetter, PartnerTransfer, partner_letter};
use prost::Message;

use super::*;
use crate::recovery::recover;

/// The first node of `own` goes on alone, and `other` gets its new card.
fn go_on_alone(own: &mut Federation, id: &str, other: &mut Federation) {
    own.now_ms = own.now_ms.max(other.now_ms);
    recover(own, NODES[0]);
    own.wait(1);
    propose(other, OPERATOR, agreement(id, own, 50_000)).unwrap();
}

fn exchange(alone: &mut Federation, other: &mut Federation) {
    for _ in 0..10 {
        deliver(other, &post_by(alone, other, &NODES[..1]));
        drop(alone.submit(NODES[0], &post(other, alone)));
        alone.wait(100);
        other.wait(100);
    }
}

#[test]
fn a_member_pays_for_the_lost_time_even_if_she_ends_her_visit_before_the_partner_answers() {
    let mut pair = Pair::visiting();
    for _ in 0..3 {
        assert_eq!(pair.buy(), "");
        pair.talk();
    }
    pair.north = Pair::visiting().north;
    go_on_alone(&mut pair.north, "north", &mut pair.south);
    pair.north
        .makes(GUEST, "visit.end", json!({"partner_id": "south"}));
    exchange(&mut pair.north, &mut pair.south);
    assert_eq!(pair.tabs(), (15_500, 0));
    assert_eq!(
        query::partner_claims(&pair.north.state, &partner(&pair.north)),
        []
    );
}

#[test]
fn guests_cause_no_blocks_while_the_partner_is_silent_and_go_home_when_it_answers() {
    let mut pair = Pair::visiting();
    go_on_alone(&mut pair.south, "south", &mut pair.north);
    pair.south
        .makes(OPERATOR, "partner.end", json!({"partner_id": "north"}));
    pair.wait(DAY_MS);
    assert_eq!(pair.south.state.scan(b"partner-rest/", None, 1), []);
    assert_eq!(pair.tabs(), (17_000, 3_000));
    exchange(&mut pair.south, &mut pair.north);
    assert_eq!(pair.tabs(), (20_000, 0));
}

#[test]
fn a_partner_can_invent_no_more_members_than_it_has_room_for_guests() {
    let Pair {
        mut north,
        mut south,
    } = Pair::new(0);
    go_on_alone(&mut north, "north", &mut south);
    let dispatch_in =
        |post: &PartnerDeliver| Dispatch::decode(&*post.proof.as_ref().unwrap().value).unwrap();
    let invented = |number| PartnerLetter {
        number,
        kind: Some(partner_letter::Kind::Transfer(PartnerTransfer {
            member_id: format!("nobody-{number}").into(),
            sats: Sats(1),
            homeward: false,
        })),
    };
    for page in 1..=85 {
        let (mut forged, roster) = (post(&south, &north), south.signers());
        let history = Some(PartnerHistory {
            request: dispatch_in(&post_by(&north, &south, &NODES[..1])).request,
            written: (page * 24..page * 24 + 24).map(invented).collect(),
            ..PartnerHistory::default()
        });
        let dispatch = Dispatch {
            history,
            ..dispatch_in(&forged)
        };
        let (proof, mut header) = (forged.proof.as_mut().unwrap(), south.header(&roster));
        proof.value = dispatch.encode_to_vec();
        let (path, salt) = (
            hash(&[proof.key.as_bytes()]),
            proof.salt[..].try_into().unwrap(),
        );
        proof.cells = vec![[&[LEAF][..], &path, &commitment(salt, &proof.value)].concat()];
        header.state_digest = Digest(proof.state_digest().unwrap());
        proof.certificate = signed(header, &roster, &NODES[..3]).encode();
        north.submit(NODES[0], &forged).unwrap();
    }
    assert_eq!(
        query::partner_claims(&north.state, &partner(&north)).len(),
        2_000
    );
}

#[test]
fn an_older_card_counts_only_if_it_names_the_same_sole_voter() {
    let Pair { north, mut south } = Pair::new(0);
    let nodes = query::roster(&north.state).nodes;
    let mut is_taken = |number, voter: usize| {
        let Kind::Partner(mut agree) = agreement("north", &north, number) else {
            unreachable!()
        };
        let roster = replay::roster(number, &nodes[voter..=voter])
            .unwrap()
            .encode();
        agree.card.as_mut().unwrap().roster.clone_from(&roster);
        propose(&mut south, OPERATOR, Kind::Partner(agree)).unwrap();
        partner(&south).card.unwrap().roster == roster
    };
    assert_eq!(
        [is_taken(5, 1), is_taken(4, 0), is_taken(3, 1)],
        [true, false, true]
    );
}

#[test]
fn only_the_newest_messages_are_kept_and_a_partner_that_needs_older_ones_learns_of_it() {
    let mut pair = Pair::visiting();
    let kept = |all: &Federation| all.state.scan(b"partner-history/", None, 100).len();
    let before = kept(&pair.south);
    // The first field is the count, here that of a full history.
    let full = |direction: u8| {
        let key = [&b"partner-history-size/north/"[..], &[direction]].concat();
        (key, Some(200_000_u64.encode_to_vec()))
    };
    pair.south.state.apply(&[0, 1].map(full).into());
    pair.south.is_audited = false;
    for _ in 0..12 {
        pair.begin(json!({"partner_id": "south", "purse_sats": 3_000, "day_sats": 5_000}));
        pair.north
            .makes(GUEST, "visit.end", json!({"partner_id": "south"}));
        pair.talk();
    }
    assert_eq!(kept(&pair.south), before);
    pair.north = Pair::visiting().north;
    go_on_alone(&mut pair.north, "north", &mut pair.south);
    let can_catch_up = |all: &Federation| query::can_catch_up(&all.state, &partner(all));
    assert!(can_catch_up(&pair.north));
    exchange(&mut pair.north, &mut pair.south);
    assert!(!can_catch_up(&pair.north));
}
