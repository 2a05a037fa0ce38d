//! What a side chain stores, in the main chain and in its own state, is limited.

use dctrl_ledger::StateRead;

use super::*;

const DAY_MS: u64 = 86_400_000;

#[test]
fn quick_anchors_slow_down_for_the_rest_of_the_day() {
    let (mut all, node) = (two_sites(), Key::new(NODES[0]).public());
    let create = json!({"name": "hall", "site_id": "hall", "port_offset": 6, "anchor_s": 1, "nodes": ["node-0"]});
    all.does(OPERATOR, "chains.create", create);
    let chain = query::chains_of(&all.state, &node).remove(0).chain;
    let roster = replay::roster(0, &chain.nodes).unwrap();
    let mut header = all.header(&roster);
    header.cluster = replay::cluster(&chain.id);
    // Returns whether the anchor was kept, and how long the node then waits.
    let mut anchor = |after_ms: u64| {
        all.now_ms += after_ms;
        header.index += 1;
        let certificate = signed(header.clone(), &roster, &NODES[..1]).encode();
        let action = all.action(
            NODES[0],
            &ChainsAnchor {
                name: "hall".into(),
                certificate,
            },
        );
        all.unaudited(&[action]);
        let duty = query::chains_of(&all.state, &node).remove(0);
        let last = duty.chain.anchor.unwrap();
        (last.height == header.index, duty.anchor_ms - last.time_ms)
    };
    assert!((0..500).all(|_| anchor(1_000).0));
    assert_eq!(
        [1_000, 60_000, DAY_MS].map(anchor),
        [(false, 60_000), (true, 60_000), (true, 1_000)]
    );
}

/// Applies one action, and returns whether it stored a row in this table.
fn stores(
    chain: &SideChain,
    state: &mut MemoryState,
    time_ms: u64,
    action: &SignedAction,
    table: &[u8],
) -> bool {
    let block = BlockInput {
        height: 1,
        time_ms,
        transactions: &[&action.encode_to_vec()],
    };
    let changes = side::apply(chain, state, &block).changes;
    state.apply(&changes);
    changes.keys().any(|key| key.starts_with(table))
}

/// Sets the number in a counter that exists. A repeated field replaces the earlier one.
fn set_count(state: &mut MemoryState, key: &str, count: u64) {
    let mut row = state.get(key.as_bytes()).unwrap();
    prost::encoding::uint64::encode(2, &count, &mut row);
    state.apply(&[(key.into(), Some(row))].into());
}

#[test]
fn machines_nodes_and_the_whole_chain_have_a_daily_quota() {
    let ((all, chain), mut state) = (founded(), MemoryState::default());
    let votes = |state: &mut MemoryState, node, id: &str| {
        let vote = SideMachine {
            machine_id: id.into(),
            key: Key::new(MACHINE).public(),
        };
        let action = all.sign(node, body(&chain.id, VOTE, START_MS, &vote));
        stores(&chain, state, START_MS, &action, b"vote/")
    };
    assert!(votes(&mut state, NODES[0], "m1") && votes(&mut state, NODES[1], "m1"));
    let key = format!("count/node/{}", hex::encode(Key::new(NODES[0]).public()));
    set_count(&mut state, &key, 10_000);
    assert_eq!(
        NODES.map(|node| votes(&mut state, node, "m2")),
        [false, true, true, true]
    );

    let mut time_ms = START_MS;
    let mut reads = |state: &mut MemoryState, id: &str, after_ms: u64| {
        time_ms += after_ms;
        let reading = SideReading {
            sensor: "cold".into(),
            time_ms,
            ..SideReading::default()
        };
        let readings = Readings {
            machine_id: id.into(),
            readings: vec![reading],
        };
        let action = all.sign(MACHINE, body(&chain.id, READINGS, time_ms, &readings));
        let is_stored = stores(&chain, state, time_ms, &action, b"reading/");
        match side::has(&chain, state, time_ms, &action) {
            Ok(has) => assert!(has && is_stored),
            Err(refusal) => assert_eq!((&*refusal.rule, is_stored), ("chain.quota", false)),
        }
        is_stored
    };
    assert!(reads(&mut state, "m1", 1));
    set_count(&mut state, "count/machine/m1", 99_999);
    assert_eq!(
        ["m1", "m1", "m2"].map(|id| reads(&mut state, id, 1)),
        [true, false, true]
    );
    set_count(&mut state, "count/readings", 499_999);
    assert_eq!(
        [1, 1, DAY_MS].map(|ms| reads(&mut state, "m2", ms)),
        [true, false, true]
    );
}

#[test]
fn a_block_is_read_only_up_to_its_size_limit() {
    let (all, mut chain) = founded();
    let vote = SideMachine {
        machine_id: "m1".into(),
        key: Key::new(MACHINE).public(),
    };
    let vote = all
        .sign(NODES[0], body(&chain.id, VOTE, START_MS, &vote))
        .encode_to_vec();
    for (version, excess, is_read) in [(3, 0, true), (3, 1, false), (2, 1, true)] {
        chain.rules = version;
        let filler = vec![0; (16 << 20) - vote.len() + excess];
        let block = BlockInput {
            height: 1,
            time_ms: START_MS,
            transactions: &[&filler, &vote],
        };
        let changes = side::apply(&chain, &MemoryState::default(), &block).changes;
        assert_eq!(changes.keys().any(|key| key.starts_with(b"vote/")), is_read);
    }
}

#[test]
fn the_readings_of_a_silent_machine_expire_too() {
    let (all, mut chain) = founded();
    let kept = [3, 4].map(|version| {
        chain.rules = version;
        let mut state = MemoryState::default();
        for (node, id) in [0, 1]
            .into_iter()
            .flat_map(|node| [(node, "m1"), (node, "m2")])
        {
            let vote = SideMachine {
                machine_id: id.into(),
                key: Key::new(MACHINE).public(),
            };
            let action = all.sign(NODES[node], body(&chain.id, VOTE, START_MS, &vote));
            assert!(stores(&chain, &mut state, START_MS, &action, b"vote/"));
        }
        for (id, day) in [("m2", 0), ("m2", 80), ("m1", 91), ("m1", 92), ("m1", 93)] {
            let time_ms = START_MS + day * DAY_MS;
            let reading = SideReading {
                sensor: "cold".into(),
                time_ms,
                ..SideReading::default()
            };
            let readings = Readings {
                machine_id: id.into(),
                readings: vec![reading],
            };
            let action = all.sign(MACHINE, body(&chain.id, READINGS, time_ms, &readings));
            assert!(stores(&chain, &mut state, time_ms, &action, b"reading/"));
        }
        side::readings(&state, &"m2".into(), 0, 9).len()
    });
    assert_eq!(kept, [2, 1]);
}
