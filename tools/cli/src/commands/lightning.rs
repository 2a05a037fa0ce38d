//! `dctrl lightning`: what the federation knows of payments by Lightning.

mod own;
mod top_up;

use clap::Subcommand;
use dctrl_proto::v1::{LightningInvoice, LightningNode, LightningProve, bus_body::Event};
use dctrl_ui::{
    features::{lightning as words, names::Names},
    terminal::safe::printable,
};
use serde::Serialize;

use crate::{
    context::Context,
    failure::Failure,
    options::Global,
    submit::{SubmitArgs, submit_and_show},
};

/// Payments by Lightning.
#[derive(Debug, Subcommand)]
pub enum LightningCommand {
    /// With the own Lightning node.
    #[command(flatten)]
    Own(own::OwnCommand),
    /// List the nodes that accept Lightning, what their operators owe, and pending invoices
    List,
    /// Request a Lightning invoice to top up your tab
    TopUp(top_up::TopUpArgs),
    /// Claim a top-up that you paid but that has not reached your tab
    Prove {
        /// The proof of payment (preimage) that your wallet shows
        #[arg(value_parser = preimage)]
        preimage: [u8; 32],
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
}

fn preimage(typed: &str) -> Result<[u8; 32], String> {
    let digits: String = typed.chars().filter(char::is_ascii_graphic).collect();
    hex::FromHex::from_hex(digits).map_err(|_| "a preimage has 64 hexadecimal digits".to_owned())
}

/// What the caller may see.
#[derive(Default, Serialize)]
pub(super) struct Known {
    nodes: Vec<LightningNode>,
    pub(super) invoices: Vec<LightningInvoice>,
}

/// Runs `dctrl lightning …`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(global: &Global, command: LightningCommand) -> Result<(), Failure> {
    let context = || Context::new(global);
    match command {
        LightningCommand::Own(command) => own::run(command, global.json),
        LightningCommand::List => {
            let mut context = context()?;
            let known = known(&context).await?;
            context.out.show(&known, list)
        }
        LightningCommand::TopUp(args) => top_up::run(&mut context()?, args).await,
        LightningCommand::Prove { preimage, submit } => {
            let preimage = preimage.to_vec();
            submit_and_show(&mut context()?, &submit, &LightningProve { preimage }).await
        }
    }
}

pub(super) async fn known(context: &Context) -> Result<Known, Failure> {
    let mut known = Known::default();
    for event in super::records::all(context, &["lightning."]).await? {
        match event {
            Event::LightningNode(it) => known.nodes.extend(it.node),
            Event::Invoice(it) => known.invoices.extend(it.invoice),
            _ => {}
        }
    }
    Ok(known)
}

/// One invoice in a line.
pub(super) fn line(it: &LightningInvoice) -> String {
    format!(
        "{} for {}{}: {}",
        it.id,
        it.machine_id,
        it.member_id,
        words::invoice(it)
    )
}

fn list(known: &Known) -> String {
    let lines = known
        .nodes
        .iter()
        .map(|it| words::node(&Names::default(), it))
        .chain(known.invoices.iter().map(line));
    let text: String = lines.map(|line| printable(&line) + "\n").collect();
    if text.is_empty() {
        "No node that takes Lightning is shown to you, and no invoice.\n".to_owned()
    } else {
        text
    }
}
