//! What guests, members and the partner cannot get by the contract.

use dctrl_ledger::{StateRead, circles};
use dctrl_proto::v1::{Invitation, SiteId};

use super::*;
use crate::invitations::{accept, to_the_hall};

fn settle(pair: &mut Pair) -> [(u64, u64); 2] {
    pair.south
        .makes(OPERATOR, "partner.settle", json!({"partner_id": "north"}));
    pair.talk();
    [&pair.north, &pair.south]
        .map(partner)
        .map(|it| (it.due_to_them_sats.0, it.due_from_them_sats.0))
}

fn end(pair: &mut Pair) {
    pair.north
        .makes(GUEST, "visit.end", json!({"partner_id": "south"}));
    pair.talk();
}

#[test]
fn what_was_taken_along_and_back_is_due_to_nobody() {
    let mut pair = Pair::visiting();
    assert_eq!(settle(&mut pair), [(3_000, 0), (0, 3_000)]);
    end(&mut pair);
    assert_eq!(settle(&mut pair), [(0, 0), (0, 0)]);
}

#[test]
fn what_is_held_beyond_the_credit_goes_home_too() {
    let mut pair = Pair::new(50_000);
    pair.north.makes(
        GUEST,
        "visit.begin",
        json!({"partner_id": "south", "purse_sats": 6_000, "day_sats": 6_000}),
    );
    let Pair { north, south } = &mut pair;
    assert_eq!(deliver(south, &post(north, south)), "");
    assert_eq!(deliver(north, &post(south, north)), "");
    propose(south, OPERATOR, agreement("north", north, 1_000)).unwrap();
    pair.talk();
    assert_eq!(
        (pair.tabs(), partner(&pair.south).held_sats),
        ((14_000, 1_000), Sats(5_000))
    );
    end(&mut pair);
    assert_eq!(
        (pair.tabs(), partner(&pair.south).held_sats),
        ((20_000, 0), Sats::ZERO)
    );
}

#[test]
fn money_reaches_guest_and_partner_by_the_contract_only_and_no_prepaid_balance_is_left_behind() {
    let mut pair = Pair::visiting();
    for id in ["north", "north-alice"] {
        let (given, cash) = (
            json!({"to_member_id": id, "sats": 1}),
            json!({"member_id": id, "sats": 1, "reason": "in"}),
        );
        assert_eq!(
            pair.south.says(ALICE, "tab.transfer", &given),
            "guest.foreign"
        );
        assert_eq!(
            pair.south.says(OPERATOR, "tab.cash", &cash),
            "guest.foreign"
        );
    }
    assert_eq!(
        pair.north.says(GUEST, "member.leave", &json!({})),
        "member.visit"
    );
}

#[test]
fn a_guest_is_shown_nothing_that_is_for_the_sites_members() {
    let pair = Pair::visiting();
    let circles = circles::of_reader(&pair.south.state, &Reader::Member("north-alice".into()));
    assert_eq!(circles, ["all", "m-north-alice"]);
}

#[test]
fn the_link_of_a_new_guest_lasts_as_long_as_their_visit() {
    let (mut pair, key) = (Pair::new(0), Key::new(90).public());
    pair.begin(json!({"partner_id": "south", "invitation_key": hex::encode(&key)}));
    let is_open =
        |south: &Federation| query::open_invitation(&south.state, &key, south.now_ms).is_ok();
    pair.south.wait(1);
    assert!(is_open(&pair.south));
    pair.north
        .makes(GUEST, "visit.end", json!({"partner_id": "south"}));
    pair.talk();
    assert!(!is_open(&pair.south));
}

#[test]
fn a_guests_invitations_do_not_pile_up() {
    let mut pair = Pair::new(0);
    for seed in 90..94 {
        pair.begin(
            json!({"partner_id": "south", "invitation_key": hex::encode(Key::new(seed).public())}),
        );
    }
    assert_eq!(pair.south.state.scan(b"invitation/", None, 9).len(), 1);
    assert_eq!(
        pair.south
            .admits(92, "door.open", &json!({"machine_id": "m1"}))
            .unwrap_err()
            .rule,
        "action.key"
    );
}

#[test]
fn a_roster_with_the_last_number_has_no_successor() {
    let (north, mut south) = (federation("north", GUEST), federation("south", ALICE));
    let (mut kind, mut last) = (agreement("north", &north, 0), north.signers());
    last.number = u64::MAX;
    if let Kind::Partner(it) = &mut kind {
        it.card.as_mut().unwrap().roster = last.encode();
    }
    propose(&mut south, OPERATOR, kind).unwrap();
    let step = RosterStep {
        certificate: signed(north.header(&last), &last, &NODES),
        next: north.signers(),
    };
    let post = PartnerDeliver {
        origin: north.cluster.to_vec(),
        steps: vec![step.encode()],
        proof: None,
    };
    assert_eq!(deliver(&mut south, &post), "origin.proof");
}

#[test]
fn a_federation_has_sixteen_partners_and_opens_sixteen_sites_to_each() {
    let mut all = federation("south", ALICE);
    for number in 0..=16 {
        let id = format!("p{number}");
        let other = Federation::with(|genesis| genesis.name.clone_from(&id));
        let refusal = propose(&mut all, OPERATOR, agreement(&id, &other, 1_000)).err();
        assert_eq!(
            refusal.map(|it| it.rule),
            (number == 16).then(|| "partner.count".into())
        );
        all.makes(
            OPERATOR,
            "site.set",
            json!({"site": {"id": id, "name": "Site"}}),
        );
    }
    let open = |number| json!({"partner_id": "p0", "site_id": format!("p{number}")});
    assert_eq!(
        crate::quotas::fill(&mut all, OPERATOR, "partner.open", 16, open),
        "partner.sites"
    );
}

#[test]
fn a_visit_does_not_begin_with_a_bitcoin_wallets_key() {
    use bitcoin::{Address, CompressedPublicKey, Network, secp256k1::Secp256k1};
    use dctrl_proto::action::signing_bytes;
    use dctrl_proto::member_key::{fingerprint, key_proof_bytes};
    use dctrl_proto::v1::{KeyAdd, KeyKind, MemberKey};

    use crate::wallet_keys::{secret, signed};

    let mut north = Pair::new(50_000).north;
    let own = CompressedPublicKey(secret(1).public_key(&Secp256k1::new()));
    let public = Address::p2pkh(own, Network::Bitcoin)
        .to_string()
        .into_bytes();
    let key = fingerprint(KeyKind::Secp256k1, &public);
    let add = KeyAdd {
        key: Some(MemberKey {
            key: key.clone(),
            kind: KeyKind::Secp256k1.into(),
            public,
            ..MemberKey::default()
        }),
        proof: signed(1, &key_proof_bytes(&north.cluster, &"alice".into()), 0),
    };
    north.submit(GUEST, &add).unwrap();
    let mut visit = north.written(GUEST, "visit.begin", &json!({"partner_id": "south"}));
    (visit.key, visit.signature) = (key, signed(1, &signing_bytes(&visit.body), 0));
    let refusal = north.block(&[visit]).remove(0).refusal;
    assert_eq!(refusal.unwrap().rule, "visit.key");
}

#[test]
fn a_guest_gets_no_role_by_an_invitation() {
    let mut pair = Pair::visiting();
    let invitation = json!({"invitation": to_the_hall()});
    pair.south.makes(OPERATOR, "invitation.make", invitation);
    assert_eq!(
        accept(&mut pair.south, "north-alice", GUEST),
        "guest.foreign"
    );

    let mut pair = Pair::visiting();
    let as_operator = Invitation {
        site_id: SiteId::NONE,
        roles: Vec::new(),
        member_id: "north-alice".into(),
        operator: true,
        ..to_the_hall()
    };
    propose(&mut pair.south, OPERATOR, Kind::Invitation(as_operator)).unwrap();
    assert_eq!(
        accept(&mut pair.south, "north-alice", GUEST),
        "guest.foreign"
    );
}

#[test]
fn at_most_a_thousand_messages_wait_for_a_silent_partner() {
    let mut south = Pair::new(1_000).south;
    let question = json!({"partner_id": "north"});
    let questions = std::iter::repeat_n(question.clone(), 1_000);
    south.does_all(OPERATOR, "partner.ask", questions);
    assert_eq!(
        south.says(OPERATOR, "partner.ask", &question),
        "partner.silent"
    );
}
