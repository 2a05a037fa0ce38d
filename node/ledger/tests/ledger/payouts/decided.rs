//! What happens to a payout when operators decide new rules meanwhile.

use dctrl_proto::v1::decision::Kind;
use dctrl_proto::v1::{
    FederationPart, FederationPause, Outcome, PayoutCancel, PayoutPropose, PayoutRules,
    PayoutState, Share, SiteId, SiteShares,
};

use crate::common::nodes::rule;
use crate::common::payouts::{CAROL, DAVE, newest, signed, stranger, with_payouts};
use crate::common::{Federation, OPERATOR};
use crate::decisions::propose;

/// The only operator decides.
fn decide(federation: &mut Federation, change: impl FnOnce(&mut PayoutRules)) {
    let mut rules = dctrl_ledger::query::decided_genesis(&federation.state)
        .payouts
        .unwrap();
    change(&mut rules);
    propose(federation, OPERATOR, Kind::Payouts(rules)).unwrap();
}

#[test]
fn a_copayer_who_got_another_name_signs_once_all_the_same() {
    let mut federation = Federation::rich(&[60_000]);
    let payout = federation.approved(&[20_000]);
    let payout = federation.signed_by(&payout, &[0]);
    decide(&mut federation, |rules| {
        let (first, others) = rules.copayers.split_at_mut(1);
        std::mem::swap(&mut first[0].member_id, &mut others[0].member_id);
    });
    let again = signed(newest(&payout), 0);
    assert_eq!(rule(federation.hand_in(&payout, again)), "payout.signed");
    let payout = federation.signed_by(&payout, &[1]);
    assert_eq!(payout.state(), PayoutState::Ready);
}

#[test]
fn shares_that_come_back_to_who_has_none_any_more_go_onto_the_tab() {
    let mut federation = Federation::with(with_payouts);
    let with = |member: &str| {
        let share = Share {
            member_id: member.into(),
            address: stranger(7),
            per_mille: 500,
        };
        vec![SiteShares {
            site: SiteId::NONE,
            shares: vec![share],
        }]
    };
    decide(&mut federation, |rules| rules.shares = with("alice"));
    let vend = federation.dispatched();
    federation.accept(&vend).unwrap();
    federation.finish(&vend, Outcome::Dispensed);
    federation.earn(&[60_000]);
    let split = PayoutPropose {
        split: true,
        ..PayoutPropose::default()
    };
    let payout_id = federation.submit(CAROL, &split).unwrap();
    let payout = federation.payout(&payout_id);
    let payout = federation.approve_payout(DAVE, &payout).unwrap();
    let payout = federation.signed_by(&payout, &[0, 1]);
    decide(&mut federation, |rules| rules.shares = with("olga"));
    let before = federation.balance("liability:tab:alice");
    let cancel = PayoutCancel {
        payout_id,
        reason: String::new(),
    };
    federation.submit(CAROL, &cancel).unwrap();
    assert_eq!(federation.balance("liability:share:alice"), 0);
    assert_eq!(federation.balance("liability:tab:alice"), before - 750);
    // Too late: what was to be taken back is in the chain.
    federation.mined(&payout, &newest(&payout).txid, 111, 116);
    assert_eq!(federation.balance("liability:share:alice"), 0);
    assert_eq!(federation.balance("liability:tab:alice"), before);
}

#[test]
fn what_takes_a_payout_back_is_signed_while_payouts_are_paused() {
    let mut federation = Federation::rich(&[60_000]);
    let payout = federation.ready(&[20_000]);
    let cancel = PayoutCancel {
        payout_id: payout.id.clone(),
        reason: "wrong".into(),
    };
    federation.submit(CAROL, &cancel).unwrap();
    let pause = FederationPause {
        part: FederationPart::Payouts.into(),
        reason: "look first".into(),
    };
    federation.submit(OPERATOR, &pause).unwrap();
    let payout = federation.payout(&payout.id);
    let payout = federation.signed_by(&payout, &[0, 1]);
    assert_eq!(payout.state(), PayoutState::Ready);
}
