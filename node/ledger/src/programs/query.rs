//! What a node needs to run programs beside the chain.

use dctrl_programs::World;
use dctrl_proto::program::TURN_MS;
use dctrl_proto::v1::Program;

use super::{PROGRAMS, module_key, rule};
use crate::core::tables;
use crate::{StateRead, nodes};

/// When it is this node's turn, if the program runs beside the chain.
pub(super) fn turn_ms(state: &dyn StateRead, program: &Program, node: &str) -> Option<u64> {
    if program.terms().every_s == 0 {
        return None;
    }
    let roster = nodes::present(state);
    let own = roster
        .nodes
        .iter()
        .position(|one| nodes::row(one).name == node)? as u64;
    let count = roster.nodes.len() as u64;
    Some(program.due_ms + (own + count - program.turn % count) % count * TURN_MS)
}

/// The programs that run beside the chain, each with the time from which it is this node's turn.
#[must_use]
pub fn programs_of(state: &dyn StateRead, node: &str) -> Vec<(u64, Program)> {
    tables::rows(state, PROGRAMS)
        .filter_map(|one| Some((turn_ms(state, &one, node)?, one)))
        .collect()
}

/// The module that runs, and what it is told at this time.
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
