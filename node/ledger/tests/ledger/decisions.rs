//! What operators decide together, and what one cannot do alone.

use dctrl_ledger::query;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::decision::Kind;
use dctrl_proto::v1::{
    Decision, DecisionApprove, DecisionPropose, DecisionWithdraw, FederationPart, FederationPause,
    FederationResume, KeyRecovery, Member, MemberChange, MemberSet, MemberStatus, Policy,
    ProposalState, Refusal, Sats, Share, SiteId, SiteShares, TabTransfer, TimeTick,
};

use crate::common::payouts::{COPAYERS, LARGE, stranger, with_payouts};
use crate::common::{ALICE, Federation, Key, NODES, OPERATOR, STAFF};
use crate::tabs::cash;

const DAY_MS: u64 = 24 * 60 * 60 * 1000;
/// Two more operators: with Olga there are three, of whom two decide.
const OTTO: u8 = 60;
const ODA: u8 = 61;
/// Whoever takes over somebody's account.
const THIEF: u8 = 99;

pub(crate) fn propose(
    federation: &mut Federation,
    seed: u8,
    kind: Kind,
) -> Result<String, Refusal> {
    let decided = query::policy_since(&federation.state);
    let rules_since_height = match &kind {
        Kind::Policy(_) => decided.0,
        Kind::Payouts(_) | Kind::Wallet(_) => decided.1,
        _ => 0,
    };
    let decision = Decision {
        kind: Some(kind),
        reason: "because".into(),
        expires_at_ms: federation.now_ms + 3 * DAY_MS,
        rules_since_height,
    };
    let decision = Some(decision);
    federation.submit(seed, &DecisionPropose { decision })
}

fn approve(federation: &mut Federation, seed: u8, id: &str) -> Result<String, Refusal> {
    let decision_id = id.to_owned();
    federation.submit(seed, &DecisionApprove { decision_id })
}

fn withdraw(federation: &mut Federation, seed: u8, id: &str) -> Result<String, Refusal> {
    let decision_id = id.to_owned();
    federation.submit(seed, &DecisionWithdraw { decision_id })
}

fn rule<T: std::fmt::Debug>(result: Result<T, Refusal>) -> String {
    result.unwrap_err().rule
}

/// A federation with three operators.
fn three() -> Federation {
    Federation::with(|genesis| {
        for (id, seed) in [("otto", OTTO), ("oda", ODA)] {
            let olga = genesis.members[0].clone();
            genesis.members.push(Member {
                id: id.into(),
                key: Key::new(seed).public(),
                ..olga
            });
        }
        with_payouts(genesis);
    })
}

/// How the decisions ended that the last block closed.
fn ends(federation: &Federation) -> Vec<ProposalState> {
    let emitted = federation.outputs().into_iter();
    let ends = emitted.filter_map(|body| match body.event {
        Some(Event::Decision(it)) => Some(it.state()),
        _ => None,
    });
    ends.collect()
}

fn member(federation: &Federation, id: &str) -> Member {
    query::member(&federation.state, &id.into()).unwrap()
}

fn anew(id: &str, seed: u8) -> MemberChange {
    MemberChange {
        member_id: id.into(),
        key: Key::new(seed).public(),
        ..MemberChange::default()
    }
}

#[test]
fn one_operator_takes_over_nobodys_account() {
    let mut federation = three();
    cash(&mut federation, "alice", 5000).unwrap();
    let mut alice = member(&federation, "alice");
    alice.key = Key::new(THIEF).public();
    let mut otto = member(&federation, "otto");
    otto.roles = vec!["member".into()];
    let mut oda = member(&federation, "oda");
    oda.set_status(MemberStatus::Suspended);
    let mut carol = member(&federation, "carol");
    carol.set_status(MemberStatus::Left);
    let mut stefan = member(&federation, "stefan");
    stefan.roles.push("operator".into());
    let puppet = Member {
        id: "puppet".into(),
        key: Key::new(THIEF).public(),
        ..member(&federation, "olga")
    };
    for changed in [alice, otto, oda, carol, stefan, puppet] {
        let set = MemberSet {
            home_site_id: "".into(),
            member: Some(changed),
            keep_name: false,
        };
        assert_eq!(rule(federation.submit(OPERATOR, &set)), "member.together");
    }
    // What concerns the own site is one operator's business as before.
    let mut stefan = member(&federation, "stefan");
    stefan.set_status(MemberStatus::Suspended);
    federation.set_member(stefan);
}

#[test]
fn more_than_half_of_the_operators_make_another_one() {
    let mut federation = three();
    let change = MemberChange {
        member_id: "alice".into(),
        roles: vec!["member".into(), "operator".into()],
        ..MemberChange::default()
    };
    assert_eq!(
        rule(propose(
            &mut federation,
            ALICE,
            Kind::Member(change.clone())
        )),
        "action.role"
    );
    let id = propose(&mut federation, OPERATOR, Kind::Member(change)).unwrap();
    assert_eq!(ends(&federation), [ProposalState::Open]);
    assert_eq!(
        rule(approve(&mut federation, OPERATOR, &id)),
        "decision.approval"
    );
    approve(&mut federation, OTTO, &id).unwrap();
    assert_eq!(ends(&federation).last(), Some(&ProposalState::Effective));
    assert_eq!(member(&federation, "alice").roles, ["member", "operator"]);
    assert_eq!(rule(approve(&mut federation, ODA, &id)), "decision.id");
}

#[test]
fn open_decisions_cost_nothing_in_a_block_that_does_not_concern_them() {
    let mut federation = three();
    let work = [91, 92, 93, 94].map(|seed| {
        let change = Kind::Member(anew("alice", seed));
        propose(&mut federation, OPERATOR, change).unwrap();
        federation.raw_block(&[]).work
    });
    assert_eq!(work, [work[0]; 4]);
}

#[test]
fn approvals_count_while_who_gave_them_is_an_operator() {
    let mut federation = three();
    let out = MemberChange {
        member_id: "otto".into(),
        status: MemberStatus::Suspended.into(),
        ..MemberChange::default()
    };
    let thiefs = propose(&mut federation, OTTO, Kind::Member(anew("alice", THIEF))).unwrap();
    let id = propose(&mut federation, OPERATOR, Kind::Member(out)).unwrap();
    approve(&mut federation, ODA, &id).unwrap();
    assert_eq!(
        rule(approve(&mut federation, OTTO, &thiefs)),
        "member.status"
    );
    // Of the two that are left both must approve.
    approve(&mut federation, OPERATOR, &thiefs).unwrap();
    assert_eq!(ends(&federation), [ProposalState::Open]);
    federation.now_ms += 4 * DAY_MS;
    federation.submit(NODES[0], &TimeTick {}).unwrap();
    assert_eq!(ends(&federation), [ProposalState::Expired]);
}

#[test]
fn new_rules_hold_for_all_from_the_next_block_on_and_only_over_those_that_were_seen() {
    let mut federation = three();
    let present = query::decided_genesis(&federation.state).policy.unwrap();
    let quick = Policy {
        quote_ms: 1_000,
        ..present.clone()
    };
    let careful = Policy {
        final_depth: 12,
        ..present.clone()
    };
    let wrong = Policy {
        quote_ms: 0,
        order_ms: 0,
        ..present
    };
    let refusal = propose(&mut federation, OPERATOR, Kind::Policy(wrong)).unwrap_err();
    assert_eq!(refusal.rule, "policy.positive");
    assert!(refusal.message.contains("policy.order_ms"), "{refusal}");
    let first = propose(&mut federation, OPERATOR, Kind::Policy(quick)).unwrap();
    let second = propose(&mut federation, OTTO, Kind::Policy(careful)).unwrap();
    let before = federation.quote();
    approve(&mut federation, ODA, &first).unwrap();
    assert_eq!(ends(&federation).last(), Some(&ProposalState::Effective));
    let after = federation.quote();
    assert!(after.expires_at_ms < before.expires_at_ms);
    assert_eq!(after.expires_at_ms, federation.now_ms + 1_000);
    // It was written before, and would have taken the first one back.
    approve(&mut federation, OPERATOR, &second).unwrap();
    assert_eq!(ends(&federation).last(), Some(&ProposalState::Void));
    assert_eq!(
        query::decided_genesis(&federation.state)
            .policy
            .unwrap()
            .final_depth,
        6
    );
}

#[test]
fn rules_for_payouts_change_with_the_people_and_shares_in_them() {
    let mut federation = three();
    let share = |member: &str, per_mille| Share {
        member_id: member.into(),
        address: stranger(7),
        per_mille,
    };
    let with = |federation: &Federation, shares| {
        let mut rules = query::decided_genesis(&federation.state).payouts.unwrap();
        rules.shares = vec![SiteShares {
            site: SiteId::NONE,
            shares,
        }];
        rules.tiers.last_mut().unwrap().sats_max = Sats(2 * LARGE);
        Kind::Payouts(rules)
    };
    let rules = with(&federation, vec![share("alice", 500)]);
    let id = propose(&mut federation, OPERATOR, rules).unwrap();
    approve(&mut federation, OTTO, &id).unwrap();
    let vend = federation.dispatched();
    federation.finish(&vend, dctrl_proto::v1::Outcome::Dispensed);
    assert_eq!(federation.balance("liability:share:alice"), -750);
    // What has accrued is not lost with the share.
    let rules = with(&federation, vec![share("olga", 100)]);
    let id = propose(&mut federation, OPERATOR, rules).unwrap();
    approve(&mut federation, OTTO, &id).unwrap();
    assert_eq!(federation.balance("liability:share:alice"), 0);
    assert_eq!(federation.balance("liability:tab:alice"), -750);
    // All keys of the wallet keep their copayers.
    let mut rules = query::decided_genesis(&federation.state).payouts.unwrap();
    rules.copayers.pop();
    let refusal = propose(&mut federation, OPERATOR, Kind::Payouts(rules)).unwrap_err();
    assert_eq!(refusal.rule, "payout.rules");
    assert_eq!(COPAYERS.len(), 3);
}

#[test]
fn a_lost_key_is_recovered_a_day_later_and_nothing_leaves_the_tab_meanwhile() {
    let mut federation = three();
    cash(&mut federation, "alice", 5000).unwrap();
    let transfer = TabTransfer {
        to_member_id: "stefan".into(),
        sats: Sats(100),
        text: String::new(),
    };
    let new = |id: &str, seed| {
        Kind::Recovery(KeyRecovery {
            member_id: id.into(),
            key: Key::new(seed).public(),
        })
    };
    for decides in ["otto", "carol"] {
        assert_eq!(
            rule(propose(&mut federation, OPERATOR, new(decides, THIEF))),
            "decision.recovery"
        );
    }
    // She has her key, and two operators want her tab.
    let other = propose(&mut federation, ODA, new("alice", 77)).unwrap();
    let id = propose(&mut federation, OPERATOR, new("alice", THIEF)).unwrap();
    approve(&mut federation, OTTO, &id).unwrap();
    assert_eq!(rule(approve(&mut federation, OTTO, &other)), "decision.id");
    assert_eq!(rule(federation.submit(ALICE, &transfer)), "member.recovery");
    let mut alice = member(&federation, "alice");
    alice.set_status(MemberStatus::Suspended);
    let suspended = MemberSet {
        home_site_id: "".into(),
        member: Some(alice.clone()),
        keep_name: false,
    };
    federation.submit(OPERATOR, &suspended).unwrap();
    assert_eq!(
        rule(withdraw(&mut federation, STAFF, &id)),
        "decision.withdraw"
    );
    withdraw(&mut federation, ALICE, &id).unwrap();
    assert_eq!(ends(&federation), [ProposalState::Withdrawn]);
    alice.set_status(MemberStatus::Active);
    let member_back = Some(alice);
    federation
        .submit(
            OTTO,
            &MemberSet {
                home_site_id: "".into(),
                member: member_back,
                keep_name: false,
            },
        )
        .unwrap();
    federation.submit(ALICE, &transfer).unwrap();

    // This time she has lost it.
    let id = propose(&mut federation, OPERATOR, new("alice", 78)).unwrap();
    approve(&mut federation, ODA, &id).unwrap();
    let due = query::next_deadline_ms(&federation.state).unwrap();
    assert!(due <= federation.now_ms + DAY_MS);
    federation.now_ms += DAY_MS;
    federation.submit(NODES[0], &TimeTick {}).unwrap();
    assert_eq!(ends(&federation), [ProposalState::Effective]);
    federation.submit(78, &transfer).unwrap();
    let old = federation.action(ALICE, &transfer);
    assert!(
        federation.block(&[old]).is_empty(),
        "the old key is nobody's"
    );
}

#[test]
fn whoever_approves_a_recovery_is_still_an_operator_when_the_day_is_over() {
    let mut federation = three();
    let lost = Kind::Recovery(KeyRecovery {
        member_id: "alice".into(),
        key: Key::new(THIEF).public(),
    });
    let id = propose(&mut federation, OPERATOR, lost).unwrap();
    approve(&mut federation, OTTO, &id).unwrap();
    let out = MemberChange {
        member_id: "otto".into(),
        status: MemberStatus::Suspended.into(),
        ..MemberChange::default()
    };
    let out = propose(&mut federation, OPERATOR, Kind::Member(out)).unwrap();
    approve(&mut federation, ODA, &out).unwrap();
    federation.now_ms += DAY_MS;
    federation.submit(NODES[0], &TimeTick {}).unwrap();
    assert_eq!(ends(&federation), [ProposalState::Withdrawn]);
}

#[test]
fn one_pauses_and_more_than_half_let_it_go_on() {
    let mut federation = three();
    let vend = federation.quote();
    let pause = FederationPause {
        part: FederationPart::Sales.into(),
        reason: "the price source lies".into(),
    };
    federation.submit(ODA, &pause).unwrap();
    assert_eq!(rule(federation.submit(OTTO, &pause)), "federation.paused");
    let refusal = federation.try_quote("A1").unwrap_err();
    assert_eq!(refusal.rule, "federation.paused");
    assert!(
        refusal.message.contains("the price source lies"),
        "{refusal}"
    );
    // Who has a price already gets the goods.
    federation.pay(&vend, 1, crate::common::PRICE);
    assert_eq!(
        federation.state_of(&vend),
        dctrl_proto::v1::VendState::Dispatched
    );
    let resume = Kind::Resume(FederationResume {
        part: FederationPart::Sales.into(),
    });
    let id = propose(&mut federation, ODA, resume.clone()).unwrap();
    assert!(federation.try_quote("A1").is_err());
    approve(&mut federation, OTTO, &id).unwrap();
    federation.try_quote("A1").unwrap();
    assert_eq!(
        rule(propose(&mut federation, ODA, resume)),
        "federation.running"
    );
}
