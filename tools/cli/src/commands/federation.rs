//! `dctrl federation`: several operators found a federation, and nobody sees
//! another's keys.
//!
//! Each makes a *card* with public keys and endpoints. All swap cards, and each builds the genesis
//! from them independently: the same cards give the same bytes. Then they compare a short form of
//! its digest. So nobody has to be trusted with the founding, not even whoever forwards or collects
//! the cards.
//!
//! Deliberately absent: the wallet, which copayers make with `dctrl wallet`, and
//! any message between the operators' computers before the nodes run.

mod card;
mod check;
mod digest;
pub(super) mod executors;
mod faults;
mod files;
mod found;
mod gather;
mod make;
mod network;
pub(crate) mod rules;
mod settings;
mod words;

use clap::Subcommand;

use crate::{failure::Failure, options::Global, output::Output};

/// Found a federation with other operators.
#[derive(Debug, Subcommand)]
pub enum FederationCommand {
    /// Create your keys, your settings and a card to send to the other operators
    Card(make::CardArgs),
    /// Create the genesis file from everyone's cards, and print a summary of it
    Gather(gather::GatherArgs),
    /// Check that all nodes are reachable, have the right keys and belong to the same federation
    Check(check::CheckArgs),
    /// List the nodes whose results were late, missing or different from the others
    Faults,
}

/// Runs `dctrl federation …`.
///
/// # Errors
/// What is wrong with options, files or the federation.
pub async fn run(global: &Global, command: FederationCommand) -> Result<(), Failure> {
    let mut out = Output::stdout(global.json);
    match command {
        FederationCommand::Card(args) => make::card(&mut out, &args),
        FederationCommand::Gather(args) => gather::gather(&mut out, &args),
        FederationCommand::Faults => {
            executors::run(&mut crate::context::Context::new(global)?).await
        }
        FederationCommand::Check(args) => check::check(global, &mut out, &args).await,
    }
}
