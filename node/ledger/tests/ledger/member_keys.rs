//! Several keys of one member, each with its limits.

use dctrl_ledger::audience::{Reader, reader};
use dctrl_ledger::query;
use dctrl_proto::member_key::key_proof_bytes;
use dctrl_proto::v1::{
    DecisionWithdraw, FederationPart, FederationPause, KeyAdd, KeyLimits, KeyRecovery, KeyRevoke,
    MemberKey, Refusal, Sats, TabTransfer, TimeTick, TokenRevoke, decision::Kind,
};

use crate::common::payouts::{CAROL, with_payouts};
use crate::common::{ALICE, Federation, Key, NODES, OPERATOR, START_MS};
use crate::tabs::cash;

const PHONE: u8 = 70;
const LAPTOP: u8 = 71;
const HOUR_MS: u64 = 60 * 60 * 1000;

pub(crate) fn add(
    federation: &mut Federation,
    signer: u8,
    member: &str,
    new: u8,
    limits: Option<KeyLimits>,
) -> Result<String, Refusal> {
    let add = KeyAdd {
        key: Some(MemberKey {
            key: Key::new(new).public(),
            label: "phone".into(),
            limits,
            ..MemberKey::default()
        }),
        proof: Key::new(new).sign(&key_proof_bytes(&federation.cluster, &member.into())),
    };
    federation.submit(signer, &add)
}

fn revoke(federation: &mut Federation, signer: u8, key: u8) -> Result<String, Refusal> {
    let key = Key::new(key).public();
    federation.submit(signer, &KeyRevoke { key, force: false })
}

fn give(federation: &mut Federation, signer: u8, sats: u64) -> Result<String, Refusal> {
    let transfer = TabTransfer {
        to_member_id: "stefan".into(),
        sats: Sats(sats),
        text: String::new(),
    };
    federation.submit(signer, &transfer)
}

fn rule<T: std::fmt::Debug>(result: Result<T, Refusal>) -> String {
    result.unwrap_err().rule
}

#[test]
fn a_member_signs_with_each_key_until_it_is_revoked() {
    let mut federation = Federation::new();
    cash(&mut federation, "alice", 5000).unwrap();
    add(&mut federation, ALICE, "alice", PHONE, None).unwrap();
    give(&mut federation, PHONE, 100).unwrap();
    assert_eq!(
        rule(add(&mut federation, OPERATOR, "olga", PHONE, None)),
        "key.held"
    );
    // The first key can go as well; the other one takes its place.
    revoke(&mut federation, PHONE, ALICE).unwrap();
    let alice = query::member(&federation.state, &"alice".into()).unwrap();
    assert_eq!((alice.key, alice.keys.len()), (Key::new(PHONE).public(), 0));
    assert_eq!(rule(revoke(&mut federation, PHONE, PHONE)), "key.last");
    let old = federation.action(ALICE, &TimeTick {});
    assert!(federation.block(&[old]).is_empty(), "nobody's");
}

#[test]
fn nobody_registers_a_key_that_has_not_agreed() {
    let mut federation = Federation::new();
    let stolen = KeyAdd {
        key: Some(MemberKey {
            key: Key::new(PHONE).public(),
            ..MemberKey::default()
        }),
        proof: Key::new(PHONE).sign(&key_proof_bytes(&federation.cluster, &"olga".into())),
    };
    assert_eq!(rule(federation.submit(ALICE, &stolen)), "key.proof");
}

#[test]
fn a_key_with_limits_does_no_more_than_they_say() {
    let mut federation = Federation::new();
    cash(&mut federation, "alice", 5000).unwrap();
    let limits = KeyLimits {
        expires_at_ms: START_MS + 30 * HOUR_MS,
        day_sats_max: Sats(1000),
        ..KeyLimits::default()
    };
    add(&mut federation, ALICE, "alice", PHONE, Some(limits)).unwrap();
    give(&mut federation, PHONE, 600).unwrap();
    assert_eq!(rule(give(&mut federation, PHONE, 401)), "key.day");
    give(&mut federation, ALICE, 401).unwrap();
    assert_eq!(
        rule(add(&mut federation, PHONE, "alice", LAPTOP, None)),
        "key.limited"
    );
    assert_eq!(rule(revoke(&mut federation, PHONE, ALICE)), "key.limited");
    federation.wait(25 * HOUR_MS);
    give(&mut federation, PHONE, 1000).unwrap();
    federation.wait(25 * HOUR_MS);
    assert_eq!(rule(give(&mut federation, PHONE, 1)), "key.expired");
    let phone = Key::new(PHONE).public();
    assert_eq!(reader(&federation.state, &phone), Reader::Anybody);
}

#[test]
fn an_operators_key_with_limits_neither_decides_nor_sees_everything() {
    let mut federation = Federation::new();
    let limits = |actions: &[&str]| {
        Some(KeyLimits {
            actions: actions.iter().map(|&name| name.into()).collect(),
            ..KeyLimits::default()
        })
    };
    add(&mut federation, OPERATOR, "olga", PHONE, limits(&[])).unwrap();
    let pause = FederationPause {
        part: FederationPart::Sales.into(),
        reason: "smoke".into(),
    };
    assert_eq!(rule(federation.submit(PHONE, &pause)), "key.action");
    let phone = Key::new(PHONE).public();
    let sees = reader(&federation.state, &phone);
    assert_eq!(sees, Reader::Member("olga".into()));
    assert_eq!(
        rule(add(
            &mut federation,
            OPERATOR,
            "olga",
            LAPTOP,
            limits(&["federation.puase"])
        )),
        "action.name"
    );
    add(
        &mut federation,
        OPERATOR,
        "olga",
        LAPTOP,
        limits(&["federation.pause"]),
    )
    .unwrap();
    federation.submit(LAPTOP, &pause).unwrap();
    // It signs itself out.
    revoke(&mut federation, PHONE, PHONE).unwrap();
    assert_eq!(NODES.len(), 4);
}

#[test]
fn a_copayer_goes_on_deciding_with_the_key_that_they_named() {
    let mut federation = Federation::with(with_payouts);
    add(&mut federation, CAROL, "carol", LAPTOP, None).unwrap();
    revoke(&mut federation, CAROL, CAROL).unwrap();
    let rules = query::decided_genesis(&federation.state);
    let carol = rules.members.iter().find(|one| one.id == "carol").unwrap();
    assert_eq!(carol.key, Key::new(LAPTOP).public());
}

#[test]
fn a_revoked_session_is_its_owners_alone_and_forgotten_when_none_can_last() {
    let mut federation = Federation::new();
    add(&mut federation, ALICE, "alice", PHONE, None).unwrap();
    federation
        .submit(ALICE, &TokenRevoke { id: "s1".into() })
        .unwrap();
    let revoked = |federation: &Federation| {
        [PHONE, OPERATOR]
            .map(|seed| query::is_revoked(&federation.state, &Key::new(seed).public(), "s1"))
    };
    federation.wait(30 * 24 * HOUR_MS);
    assert_eq!(revoked(&federation), [true, false]);
    federation.wait(24 * HOUR_MS);
    assert_eq!(revoked(&federation), [false, false]);
}

#[test]
fn a_key_with_limits_objects_to_a_recovery() {
    let mut federation = Federation::new();
    add(
        &mut federation,
        ALICE,
        "alice",
        PHONE,
        Some(KeyLimits::default()),
    )
    .unwrap();
    let recovery = KeyRecovery {
        member_id: "alice".into(),
        key: Key::new(LAPTOP).public(),
    };
    let decision_id =
        crate::decisions::propose(&mut federation, OPERATOR, Kind::Recovery(recovery)).unwrap();
    federation
        .submit(PHONE, &DecisionWithdraw { decision_id })
        .unwrap();
    federation.wait(25 * HOUR_MS);
    assert_eq!(
        query::member(&federation.state, &"alice".into())
            .unwrap()
            .key,
        Key::new(ALICE).public()
    );
}
