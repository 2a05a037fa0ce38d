//! New nodes begin as standbys: when they get a vote, and what they may do until then.

use dctrl_ledger::query;
use dctrl_proto::action::{ACTIONS, Role};
use dctrl_proto::v1::{
    ChainSight, NodeApprove, NodeLeave, NodeReady, NodeRenew, SignedAction, TimeTick,
};
use serde_json::json;

use crate::clubs::club;
use crate::common::nodes::{
    ALPHA, BRAVO, CHARLIE, DELTA, ECHO, FOXTROT, GOLF, add, remove, replace, rule, sole_voter,
};
use crate::common::{Federation, NODES, OPERATOR, PRICE, in_block, payment, tip};

const HOTEL: u8 = GOLF + 1;
const MINUTE_MS: u64 = 60_000;

/// So many voters, and these standbys in the seats after theirs.
pub(crate) fn with_standbys(voters: usize, standbys: &[u8]) -> Federation {
    let mut all = Federation::of(voters);
    for seed in standbys {
        all.decide(add(*seed), &NODES[..voters.min(3)]);
    }
    assert_eq!(all.standbys().len(), standbys.len());
    all
}

/// Adds a standby, and returns one of each action about standbys and sight that is then accepted.
pub(crate) fn standby_actions(all: &mut Federation) -> [SignedAction; 2] {
    all.decide(add(ECHO), &NODES[..3]);
    [
        all.action(ECHO, &all.readiness()),
        all.action(ALPHA, &ChainSight { is_blind: true }),
    ]
}

fn hears(all: &mut Federation, seed: u8, seats: &[u32]) {
    let report = NodeReady {
        hears: seats.to_vec(),
        ..all.readiness()
    };
    all.submit(seed, &report).unwrap();
}

fn voters(all: &Federation) -> usize {
    all.roster().nodes.len()
}

#[test]
fn a_newcomer_who_never_arrives_stops_nothing() {
    for count in 1..=4 {
        let mut all = with_standbys(count, &[ECHO]);
        let working = &NODES[..count.min(3)];
        assert_eq!(query::quorum(&all.state), working.len());
        let vend = all.quote();
        all.see(working, &in_block(&payment(&vend, 1, PRICE), 100));
        for seed in working {
            all.submit(*seed, &tip(100)).unwrap();
        }
        assert_eq!(all.vend(&vend.id).sequence, 1, "the order is out");
        all.decide(remove(ECHO), working);
        assert_eq!((voters(&all), all.standbys().len()), (count, 0));
    }
}

#[test]
fn votes_are_given_only_when_that_makes_four_voters_or_more() {
    for count in 1..=4 {
        let newcomers = &[ECHO, FOXTROT, GOLF][..(4 - count).max(1)];
        let mut all = with_standbys(count, newcomers);
        for seed in newcomers {
            assert_eq!(voters(&all), count);
            all.report_ready(*seed).unwrap();
        }
        assert_eq!(voters(&all), count + newcomers.len());
        let promoted = &all.next_roster().unwrap().changes[0].promoted;
        assert_eq!(promoted.len(), newcomers.len());
        all.submit(ECHO, &TimeTick {}).unwrap();
        assert_eq!(rule(all.report_ready(ECHO)), "node.voter");
    }
}

#[test]
fn a_standby_needs_the_present_roster_its_own_disk_the_voters_and_bitcoin() {
    let mut all = with_standbys(4, &[ECHO]);
    let changed = |change: fn(&mut NodeReady)| {
        let mut report = all.readiness();
        change(&mut report);
        report
    };
    let refused = [
        (changed(|it| it.roster_number = 0), "node.not_ready"),
        (changed(|it| it.instance = 7), "node.not_ready"),
        (changed(|it| it.hears = vec![0; 128]), "node.count"),
    ];
    let too_weak = [
        changed(|it| it.sees_bitcoin = false),
        changed(|it| it.hears = vec![0, 1, 1, 4, u32::MAX]),
    ];
    for (report, code) in refused {
        assert_eq!(rule(all.submit(ECHO, &report)), code);
    }
    for report in too_weak {
        all.submit(ECHO, &report).unwrap();
        assert_eq!(voters(&all), 4);
    }
    hears(&mut all, ECHO, &[0, 1, 2]);
    assert_eq!(voters(&all), 5);
}

#[test]
fn without_a_wallet_a_standby_need_not_see_bitcoin() {
    let mut all = Federation::with(crate::without_bitcoin::remove_wallet);
    all.decide(add(ECHO), &NODES[..3]);
    let blind = NodeReady {
        sees_bitcoin: false,
        ..all.readiness()
    };
    all.submit(ECHO, &blind).unwrap();
    assert_eq!(voters(&all), 5);
}

#[test]
fn new_voters_must_hear_each_other_and_have_said_so_lately() {
    let mut all = with_standbys(1, &[ECHO, FOXTROT, GOLF]);
    all.report_ready(ECHO).unwrap();
    all.report_ready(FOXTROT).unwrap();
    hears(&mut all, GOLF, &[0, 1]);
    assert_eq!(voters(&all), 1);
    all.wait(3 * MINUTE_MS);
    all.report_ready(GOLF).unwrap();
    all.report_ready(ECHO).unwrap();
    assert_eq!(voters(&all), 1, "the report of late-51 is too old");
    all.report_ready(FOXTROT).unwrap();
    assert_eq!(voters(&all), 4);
}

#[test]
fn a_standby_that_names_only_one_other_holds_up_nobody() {
    let mut all = with_standbys(1, &[ECHO, FOXTROT, GOLF, HOTEL]);
    hears(&mut all, FOXTROT, &[0, 1]);
    for seed in [ECHO, GOLF, HOTEL] {
        all.report_ready(seed).unwrap();
    }
    assert_eq!(all.names(), ["node-0", "late-50", "late-52", "late-53"]);
    assert_eq!(all.standbys(), ["late-51"]);
}

#[test]
fn a_report_from_a_standbys_former_disk_does_not_count() {
    let mut all = with_standbys(2, &[ECHO, FOXTROT]);
    all.report_ready(ECHO).unwrap();
    let renew = NodeRenew {
        incarnation: 2,
        instance: 77,
    };
    all.submit(ECHO, &renew).unwrap();
    all.report_ready(FOXTROT).unwrap();
    assert_eq!(voters(&all), 2);
    let report = NodeReady {
        instance: 77,
        ..all.readiness()
    };
    all.submit(ECHO, &report).unwrap();
    assert_eq!(voters(&all), 4);
}

#[test]
fn force_waives_silent_voters_but_admits_no_unseen_one_that_every_block_would_need() {
    for count in 1..=3 {
        let refused = Federation::of(count).force(ALPHA, replace(ALPHA, ECHO));
        assert_eq!(rule(refused), "node.quorum");
    }
    let mut all = Federation::new();
    all.decide(replace(CHARLIE, ECHO), &NODES[..3]);
    assert_eq!(all.next_roster(), None, "node-3 has not been heard of");
    let digest = all.force(ALPHA, replace(CHARLIE, FOXTROT)).unwrap();
    for seed in [BRAVO, CHARLIE] {
        all.approve(seed, &digest).unwrap();
    }
    assert_eq!(all.names(), ["node-0", "node-1", "late-51", "node-3"]);
}

#[test]
fn additions_removals_and_departures_of_one_block_make_one_roster() {
    let mut all = with_standbys(4, &[ECHO]);
    let mut block = Vec::new();
    for kind in [add(FOXTROT), remove(DELTA)] {
        let proposal = all.decide(kind, &[ALPHA, BRAVO]);
        block.push(all.action(CHARLIE, &NodeApprove { proposal }));
    }
    block.push(all.action(ECHO, &all.readiness()));
    block.push(all.written(ECHO, "node.leave", &json!({"name": "late-50"})));
    assert!(all.block(&block).iter().all(|one| one.refusal.is_none()));
    assert_eq!(all.next_roster().unwrap().changes.len(), 3);
    assert_eq!(all.names(), ["node-0", "node-1", "node-2"]);
    assert_eq!(all.standbys(), ["late-51"]);
}

#[test]
fn two_or_three_voters_can_leave_the_vote_to_one_and_four_cannot() {
    for count in [2, 3] {
        let mut all = Federation::of(count);
        let digest = all.decide(sole_voter(BRAVO), &NODES[1..count]);
        assert_eq!(voters(&all), count, "it takes all of them");
        all.approve(ALPHA, &digest).unwrap();
        assert_eq!(all.names(), ["node-1"]);
        assert_eq!(all.standbys().len(), count - 1);
        assert_eq!(rule(all.submit(ALPHA, &tip(100))), "node.standby");
        all.submit(BRAVO, &tip(100)).unwrap();
        assert_eq!(query::chain_tip(&all.state).height, 100);
    }
    let refused = Federation::new().propose(OPERATOR, sole_voter(ALPHA));
    assert_eq!(rule(refused), "node.sole_voter");
}

#[test]
fn the_only_vote_passes_to_a_standby_once_it_is_ready_even_with_force() {
    let mut all = with_standbys(1, &[ECHO]);
    assert_eq!(rule(all.leave(ALPHA, "node-0")), "node.last");
    assert_eq!(rule(all.force(ALPHA, remove(ALPHA))), "node.last");
    all.force(ALPHA, sole_voter(ECHO)).unwrap();
    assert_eq!(all.names(), ["node-0"]);
    all.report_ready(ECHO).unwrap();
    assert_eq!(all.names(), ["late-50"]);
    assert_eq!(all.standbys(), ["node-0"]);
}

#[test]
fn a_standby_signs_nothing_that_counts_as_a_vote() {
    let mut all = with_standbys(4, &[ECHO]);
    let mut allowed = Vec::new();
    for action in ACTIONS.iter().filter(|it| it.signers.contains(&Role::Node)) {
        let payload = serde_json::from_str(action.example).unwrap();
        if all.says(ECHO, action.name, &payload) != "node.standby" {
            allowed.push(action.name);
        }
    }
    let expected = "addon.report api_key.report card.book card.checked card.detached card.failed card.save \
         dues.billed file.encrypt keeper.announce key.issue machine.relay mail.choose \
        mail.report mail.take membership.request node.leave node.ready node.renew passkey.sign_in \
        person.share person.split refund.request refund.withdraw secrets.share server_key.set sso.confirm sso.end \
        sso.issue text.encrypt text_key.add text_key.share token.revoke vend.call vend.cancel vend.quote \
        workshop.settle";
    assert_eq!(allowed.join(" "), expected);
}

#[test]
fn a_side_chain_is_not_given_to_a_standby() {
    let mut all = club();
    all.decide(add(ECHO), &NODES[..3]);
    let chain =
        |node: &str| json!({"name": "hall", "site_id": "hall", "port_offset": 6, "nodes": [node]});
    let code = all.says(OPERATOR, "chains.create", &chain("late-50"));
    assert_eq!(code, "node.standby");
    all.does(OPERATOR, "chains.create", chain("node-3"));
}

#[test]
fn a_standby_that_is_a_clubs_only_data_custodian_leaves_only_by_force() {
    let mut all = club();
    all.decide(add(ECHO), &[ALPHA, BRAVO, DELTA]);
    all.does(ECHO, "keeper.announce", json!({"key": "ab".repeat(32)}));
    all.set_club(json!({"keepers": ["late-50"]}));
    assert_eq!(rule(all.leave(ECHO, "late-50")), "node.custodian");
    let forced = NodeLeave {
        name: "late-50".into(),
        force: true,
        ..NodeLeave::default()
    };
    all.submit(ECHO, &forced).unwrap();
    assert_eq!(all.roster().standbys, []);
}
