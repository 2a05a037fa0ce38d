//! A side chain has a ledger of its own, whose blocks must replay as well.

use dctrl_ledger::{BlockInput, MemoryState, query, side};
use dctrl_proto::side::{LIFE_MS, MACHINE as VOTE, READINGS, READINGS_MAX, body};
use dctrl_proto::v1::{Readings, SideChain, SideMachine, SideReading};
use prost::Message;

use crate::common::{Federation, Key, MACHINE, NODES, OTHER_MACHINE, START_MS};

const DAY_MS: u64 = 24 * 60 * 60 * 1000;

fn readings(machine_id: &str, sensor: &str, time_ms: u64, count: usize) -> Readings {
    let reading = |number| SideReading {
        sensor: sensor.into(),
        time_ms: time_ms - number,
        value: 7,
        ..SideReading::default()
    };
    Readings {
        machine_id: machine_id.into(),
        readings: (0..count as u64).map(reading).collect(),
    }
}

#[test]
fn blocks_of_a_side_chain_give_what_they_gave_when_it_was_founded() {
    let federation = Federation::new();
    let chain = SideChain {
        id: vec![5; 32],
        nodes: query::roster(&federation.state).nodes,
        ..SideChain::default()
    };
    let vote = SideMachine {
        machine_id: "m1".into(),
        key: Key::new(MACHINE).public(),
    };
    let (mut state, mut hasher, mut outputs) = (MemoryState::default(), blake3::Hasher::new(), 0);
    // The machine is known from the second block on, and the fourth forgets old readings.
    for (height, days) in (1..).zip([0, 1, 90, 92]) {
        let now = START_MS + days * DAY_MS;
        let said = |seed, readings: Readings| (seed, body(&chain.id, READINGS, now, &readings));
        let bodies = [
            (NODES[height - 1], body(&chain.id, VOTE, now, &vote)),
            (MACHINE, body(&chain.id, VOTE, now, &vote)),
            said(MACHINE, readings("m1", "cold", now, 3)),
            said(MACHINE, readings("m1", "cold", now, READINGS_MAX)),
            said(MACHINE, readings("m1", "many", now, READINGS_MAX + 1)),
            said(MACHINE, readings("m1", "none", now, 0)),
            said(MACHINE, readings("m1", "soon", now + LIFE_MS, 1)),
            said(MACHINE, readings("m1", "later", now + LIFE_MS + 1, 1)),
            said(MACHINE, readings("m1", "old", now - 90 * DAY_MS + 1, 2)),
            said(MACHINE, readings("m1", "No id", now, 1)),
            said(OTHER_MACHINE, readings("m1", "forged", now, 1)),
            (
                MACHINE,
                body(
                    &[6; 32],
                    READINGS,
                    now,
                    &readings("m1", "elsewhere", now, 1),
                ),
            ),
            (
                MACHINE,
                body(
                    &chain.id,
                    READINGS,
                    now - DAY_MS,
                    &readings("m1", "late", now, 1),
                ),
            ),
        ];
        let signed = bodies.map(|(seed, body)| federation.sign(seed, body).encode_to_vec());
        let block = BlockInput {
            height: height as u64,
            time_ms: now,
            transactions: &signed.each_ref().map(Vec::as_slice),
        };
        let applied = side::apply(&chain, &state, &block);
        state.apply(&applied.changes);
        outputs += applied.outputs.len();
        hasher
            .update(&applied.state_digest)
            .update(&applied.outputs.concat());
    }
    assert_eq!(
        (outputs, &hasher.finalize().to_hex()[..16]),
        (12, "571c1ddbc84c5e4a")
    );
}
