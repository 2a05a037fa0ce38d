//! A machine with a lease needs no block for its heartbeats, and is still noticed when it is silent.

use dctrl_ledger::audience::{self, Reader};
use dctrl_ledger::{Cache, query};
use dctrl_proto::v1::{KeyLimits, Machine, MachineHeartbeat};
use serde_json::json;

use crate::common::cached::Cached;
use crate::common::nodes::{ALPHA, BRAVO, rule};
use crate::common::{ALICE, Federation, Key, MACHINE, OPERATOR};

fn beat() -> MachineHeartbeat {
    MachineHeartbeat {
        machine_id: "m1".into(),
        incarnation: 1,
        nonce: vec![7; 16],
        ready: true,
        pause_ms: 1_000,
        ..MachineHeartbeat::default()
    }
}

/// A federation whose machine has just asked for a lease, and its `heartbeat_ms_max`.
fn leased() -> (Federation, u64) {
    let mut all = Federation::new();
    all.submit(MACHINE, &beat()).unwrap();
    let silent_ms_max = query::genesis(&all.state).policy.unwrap().heartbeat_ms_max;
    (all, silent_ms_max.into())
}

fn machine(all: &Federation) -> Machine {
    query::machine(&all.state, &"m1".into()).unwrap()
}

fn doubt(all: &mut Federation, node: u8) {
    all.does(
        node,
        "machine.doubt",
        json!({"machine_ids": ["m1", "m1", "nowhere"]}),
    );
}

fn is_noted(all: &Federation, cache: &Cache, beat: &MachineHeartbeat) -> bool {
    let key = machine(all).curve_key.try_into().unwrap();
    query::note_sign_of_life(&Cached::new(&all.state, cache), all.now_ms, &key, beat)
}

#[test]
fn one_dishonest_node_cannot_end_a_lease_and_two_leave_half_of_the_usual_time() {
    let (mut all, most) = leased();
    all.wait(5 * most);
    doubt(&mut all, ALPHA);
    doubt(&mut all, ALPHA);
    all.wait(most);
    all.try_quote("A1").unwrap();
    doubt(&mut all, BRAVO);
    all.wait(most / 2 - 1_000);
    all.try_quote("A1").unwrap();
    all.wait(2_000);
    assert_eq!(rule(all.try_quote("A1")), "machine.heartbeat");
    all.submit(MACHINE, &beat()).unwrap();
    doubt(&mut all, BRAVO);
    assert_eq!(
        u64::from(machine(&all).lease_ms),
        30 * most,
        "earlier doubts are forgotten"
    );
}

#[test]
fn a_lease_runs_out_and_no_doubt_revives_it() {
    let (mut all, most) = leased();
    all.wait(30 * most + 1);
    for node in [ALPHA, BRAVO] {
        doubt(&mut all, node);
        assert_eq!(rule(all.try_quote("A1")), "machine.heartbeat");
    }
}

#[test]
fn there_is_no_lease_for_long_pauses_or_after_a_reset() {
    let (mut all, most) = leased();
    let pause_ms = u32::try_from(most / 2).unwrap();
    all.submit(MACHINE, &MachineHeartbeat { pause_ms, ..beat() })
        .unwrap();
    assert_eq!(machine(&all).lease_ms, 0);
    all.submit(MACHINE, &beat()).unwrap();
    all.does(OPERATOR, "machine.reset", json!({"machine_id": "m1"}));
    assert_eq!(machine(&all).lease_ms, 0);
}

#[test]
fn a_node_doubts_once_when_signs_of_life_have_stayed_away_for_half_of_the_time() {
    let ((mut all, most), cache) = (leased(), Cache::default());
    let doubts = |all: &Federation, later_ms| {
        let (doubt, wait) = query::doubts(
            &Cached::new(&all.state, &cache),
            "node-0",
            all.now_ms + later_ms,
        );
        (
            doubt.machine_ids.len(),
            u64::try_from(wait.as_millis()).unwrap(),
        )
    };
    all.wait(3 * most);
    assert!(is_noted(&all, &cache, &beat()));
    assert_eq!(doubts(&all, most / 2 - 1), (0, 1));
    assert_eq!(doubts(&all, most / 2).0, 1);
    doubt(&mut all, ALPHA);
    assert_eq!(doubts(&all, most).0, 0);
}

#[test]
fn a_heartbeat_is_ordered_if_it_would_change_anything_or_comes_from_another_key() {
    let ((mut all, most), cache) = (leased(), Cache::default());
    let changes: [fn(&mut MachineHeartbeat); 5] = [
        |it| it.ready = false,
        |it| it.detail = "warm".to_owned(),
        |it| it.incarnation = 2,
        |it| it.pause_ms = 0,
        |it| it.served = Some(Default::default()),
    ];
    for change in changes {
        let mut changed = beat();
        change(&mut changed);
        assert!(!is_noted(&all, &cache, &changed), "{changed:?}");
    }

    assert!(!query::note_sign_of_life(
        &Cached::new(&all.state, &cache),
        all.now_ms,
        &[9; 32],
        &beat()
    ));
    assert!(is_noted(&all, &cache, &beat()));
    all.wait(23 * most);
    assert!(!is_noted(&all, &cache, &beat()), "the lease is nearly over");
    all.submit(MACHINE, &beat()).unwrap();
    [ALPHA, BRAVO]
        .into_iter()
        .for_each(|node| doubt(&mut all, node));
    assert!(!is_noted(&all, &cache, &beat()), "the lease has ended");
}

#[test]
fn between_blocks_a_node_judges_actions_and_readers_by_its_own_clock() {
    let (mut all, most) = leased();
    let key = Key::new(77).public();
    let limits = KeyLimits {
        expires_at_ms: all.now_ms + most,
        ..KeyLimits::default()
    };
    crate::member_keys::add(&mut all, ALICE, "alice", 77, Some(limits)).unwrap();
    let quote = json!({"machine_id": "m1", "slot": "A1", "member_id": "alice"});
    all.admits(ALICE, "vend.quote", &quote).unwrap();
    assert_ne!(
        audience::reader_at(&all.state, &key, all.now_ms),
        Reader::Anybody
    );
    all.now_ms += 31 * most;
    assert_eq!(
        rule(all.admits(ALICE, "vend.quote", &quote)),
        "machine.heartbeat"
    );
    assert_eq!(
        audience::reader_at(&all.state, &key, all.now_ms),
        Reader::Anybody
    );
}

#[test]
fn a_heartbeat_is_ordered_if_the_agent_lacks_its_list_of_offline_allowances() {
    let (mut all, cache) = (crate::clubs::club(), Cache::default());
    all.set_terms(json!({"offline_allowance": 500, "offline_hours": 72}));
    all.submit(MACHINE, &beat()).unwrap();
    all.wait(60_000);
    let with_list_of = |issued_ms| MachineHeartbeat {
        allowance_ms: Some(issued_ms),
        ..beat()
    };
    assert!(is_noted(&all, &cache, &with_list_of(all.now_ms)));
    assert!(!is_noted(&all, &cache, &with_list_of(0)));
}
