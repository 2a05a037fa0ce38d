//! `dctrl dag`: what consensus makes of a graph of events.
//!
//! This module only reads files and writes results. The consensus crate makes all decisions.

mod draw;
mod explain;
mod file;
mod json;
mod node;

pub use draw::DrawArgs;
pub use explain::ExplainArgs;

use clap::{Args, Subcommand, ValueEnum};
use dctrl_consensus::{
    OrderRule, Profile,
    explain::{Graph, GraphError},
};
use dctrl_proto::v1::{Refusal, RefusalCode};

use crate::{failure::Failure, options::Global};

/// Graphs of events: what consensus decides about them, and pictures of them.
#[derive(Debug, Subcommand)]
pub enum DagCommand {
    /// Show what the consensus algorithm decides about each event in a graph
    Explain(ExplainArgs),
    /// Draw a graph, or the recent events of a running node, as SVG or text
    Draw(DrawArgs),
}

/// Rules to read a graph by, instead of those that it names itself.
#[derive(Args, Clone, Debug, Default)]
pub struct RulesArgs {
    /// Whether elections use rounds or layers [default: the graph's setting, or classic]
    #[arg(long, value_enum)]
    profile: Option<ProfileArg>,
    /// Whether ordering favours fairness or speed [default: the graph's setting, or received]
    #[arg(long, value_enum)]
    order: Option<OrderArg>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum ProfileArg {
    /// The published hashgraph algorithm, with rounds based on strongly seeing
    Classic,
    /// One election per layer
    Layered,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum OrderArg {
    /// Order an event once all judges of a round know it
    Received,
    /// Order an event as soon as one judge knows it
    Direct,
}

impl RulesArgs {
    fn any(&self) -> bool {
        self.profile.is_some() || self.order.is_some()
    }

    fn apply(&self, graph: &mut Graph) {
        let ordering = &mut graph.variant.ordering;
        match self.profile {
            None => {}
            Some(ProfileArg::Classic) => ordering.profile = Profile::Classic,
            Some(ProfileArg::Layered) => ordering.profile = Profile::Layered,
        }
        match self.order {
            None => {}
            Some(OrderArg::Received) => ordering.order = OrderRule::Received,
            Some(OrderArg::Direct) => ordering.order = OrderRule::Direct,
        }
    }
}

/// Runs `dctrl dag …`.
///
/// # Errors
/// If the graph is refused, a file cannot be used, or no node answers.
pub async fn run(global: &Global, command: DagCommand) -> Result<(), Failure> {
    match command {
        DagCommand::Explain(args) => explain::run(global.json, &args),
        DagCommand::Draw(args) => draw::run(global, &args).await,
    }
}

/// A graph that the core refuses, with the event at fault as the field.
fn refused(error: &GraphError) -> Failure {
    let code = match error {
        GraphError::NotThere(_) => RefusalCode::Notfound,
        _ => RefusalCode::Invalid,
    };
    let event = error.event().unwrap_or_default();
    Failure::Refused(Refusal::field(code, error.rule(), event, error.to_string()))
}
