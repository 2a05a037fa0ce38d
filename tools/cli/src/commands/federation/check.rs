//! `dctrl federation check`: checks that all nodes belong to one federation and can be reached.
//!
//! It reads the operator's own files, asks their node through its API, and connects to the ports of
//! every other node, which must answer with the right key. On its RPC socket a node also reports
//! its genesis and its clock.

mod clocks;
mod others;
mod own;

use std::{path::PathBuf, sync::Arc};

use clap::Args;
use dctrl_host::settings::{Detours, read_genesis};
use dctrl_proto::{genesis::cluster_id, v1::Genesis};
use dctrl_ui::table::Table;
use serde::Serialize;

use self::others::Seen;
use super::{
    digest::{BITS, Spoken},
    words,
};
use crate::{context::settings, failure::Failure, options::Global, output::Output};

/// Options of `dctrl federation check`.
#[derive(Args, Clone, Debug)]
pub struct CheckArgs {
    /// The node's key file [default: node.key in the folder of the genesis]
    #[arg(long, value_name = "FILE")]
    node_key: Option<PathBuf>,
    /// Connect to an endpoint at a different address, as in `net.dial`; may be repeated
    #[arg(long, value_name = "NAMED=DIALLED")]
    dial: Vec<String>,
}

/// One thing that is wrong, and what to do.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
struct Fault {
    /// A file, or the name of a node.
    at: String,
    fault: String,
}

impl Fault {
    fn new(at: impl Into<String>, fault: impl Into<String>) -> Self {
        Self {
            at: at.into(),
            fault: fault.into(),
        }
    }
}

#[derive(Debug, Serialize)]
struct Checked {
    ok: bool,
    federation: String,
    cluster: String,
    /// To read aloud.
    digest: String,
    digest_bits: u32,
    /// The own node; none for who has none.
    node: Option<String>,
    /// The other nodes.
    others: Vec<Seen>,
    faults: Vec<Fault>,
    #[serde(skip)]
    compare: String,
}

/// Runs `dctrl federation check`.
///
/// # Errors
/// [`Failure::AlreadyPrinted`] if something is wrong, which it prints.
pub(super) async fn check(
    global: &Global,
    out: &mut Output,
    args: &CheckArgs,
) -> Result<(), Failure> {
    let detours = Detours::try_from(args.dial.clone());
    let detours = detours.map_err(|error| Failure::usage("check.dial", error))?;
    let config = settings(global)?;
    let file = config.genesis.clone();
    let file = file.unwrap_or_else(|| PathBuf::from("genesis.json"));
    let genesis: Genesis = read_genesis(&file).map_err(|error| {
        let advice = "make it with `dctrl federation gather`";
        Failure::usage("config.genesis", format!("{error}: {advice}"))
    })?;
    let cluster = cluster_id(&genesis);
    let mut faults = Vec::new();
    let keys = own::keys(&config, &file, args.node_key.as_deref(), &mut faults);
    let running = own::ask(global, &config, &cluster, &mut faults).await;
    let nodes = running.unwrap_or_else(|| genesis.nodes.clone());
    let node = keys.check(&genesis, &nodes, &mut faults);
    let others = nodes
        .into_iter()
        .filter(|one| Some(&one.name) != node.as_ref());
    let who = keys.node.map(Arc::new);
    let others = others::probe_all(others.collect(), who.as_ref(), &detours, &mut faults).await;
    others::compare(&others, &cluster, &mut faults);
    clocks::compare(&others, &mut faults);
    let checked = Checked {
        ok: faults.is_empty(),
        federation: genesis.name,
        cluster: hex::encode(cluster),
        digest: Spoken::of(&cluster).to_string(),
        digest_bits: BITS,
        node,
        others,
        faults,
        compare: words::compare(&cluster),
    };
    out.show(&checked, human)?;
    if checked.ok {
        Ok(())
    } else {
        Err(Failure::AlreadyPrinted)
    }
}

fn human(checked: &Checked) -> String {
    let mut text = checked.compare.clone() + "\n";
    let mut table = Table::new(&["NODE", "GOSSIP", "BUS", "DOOR", "SAME GENESIS", ">CLOCK"]);
    let yes = |is: bool| if is { "yes" } else { "NO" }.to_owned();
    for seen in &checked.others {
        let same = seen.cluster.as_ref().map(|one| *one == checked.cluster);
        let clock = seen.clock_ahead_ms.map(|ms| format!("{ms:+} ms"));
        table.row([
            seen.name.clone(),
            yes(seen.gossip),
            yes(seen.bus),
            yes(seen.door),
            same.map_or_else(|| "-".to_owned(), yes),
            clock.unwrap_or_else(|| "-".to_owned()),
        ]);
    }
    text += &table.to_string();
    for Fault { at, fault } in &checked.faults {
        text += &format!("fault: {at}: {fault}\n");
    }
    if checked.ok {
        text += "All is well.\n";
    }
    text
}
