//! What a node needs to run programs off-chain.

use dctrl_proto::program::TURN_MS;
use dctrl_proto::v1::Program;
use dctrl_wasm::World;

use super::{PROGRAMS, module_key, rule};
use crate::StateRead;
use crate::core::tables;
use crate::core::votes::Federation;
use crate::jobs::executors;
use crate::jobs::executors::results::Turn;

/// When it is this node's turn, if the program runs off-chain.
pub(super) fn turn_ms(state: &dyn StateRead, program: &Program, node: &str) -> Option<u64> {
    if program.terms().every_s == 0 {
        return None;
    }
    let rank = executors::rank_of_all(state, program.turn, node)?;
    if !program.terms().agreed {
        return Some(program.due_ms + rank * TURN_MS);
    }
    // So many run it at once as must agree. Who has run it ends the turn when all have had their time.
    let federation = Federation::of(tables::meta(state).seats);
    let turns = if Turn::of(state, &super::job_name(program), program.turn).has(node) {
        federation.seats().len() as u64 + 1
    } else {
        (rank + 1).saturating_sub(federation.one_honest() as u64)
    };
    Some(program.due_ms + turns * TURN_MS)
}

/// The programs that run off-chain, each with the time from which it is this node's turn.
#[must_use]
pub fn programs_of(state: &dyn StateRead, node: &str) -> Vec<(u64, Program)> {
    tables::rows(state, PROGRAMS)
        .filter_map(|one| Some((turn_ms(state, &one, node)?, one)))
        .collect()
}

/// A program's current WebAssembly module, and its inputs at `time_ms`.
#[must_use]
pub fn program_run(
    state: &dyn StateRead,
    program: &Program,
    time_ms: u64,
) -> Option<(Vec<u8>, World)> {
    Some((
        state.get(&module_key(program, program.version))?,
        rule::world(state, program, time_ms),
    ))
}
