//! The operator's own Lightning node, on this computer. The node's program asks it, since that
//! knows the settings.

use std::{
    path::PathBuf,
    process::{Command, Stdio},
};

use anyhow::{Context, anyhow};
use clap::{Args, Subcommand};
use dctrl_proto::v1::Sats;
use dctrl_ui::{
    parse::{self, Payee},
    terminal::safe::printable,
};
use serde_json::{Value, json};

use crate::{commands::db, failure::Failure, output::Output};

/// Which node.
#[derive(Args, Debug)]
pub struct At {
    /// The settings of the node on this computer
    /// [default: /etc/dctrl/node.toml, or else /var/lib/dctrl/node.toml]
    #[arg(long, value_name = "FILE", env = "DCTRL_NODE_CONFIG")]
    node_config: Option<PathBuf>,
}

/// What is done with it.
#[derive(Debug, Subcommand)]
pub enum OwnCommand {
    /// Show how much your Lightning node can receive, your funds, and each channel with its fees
    Status(At),
    /// Show an address for funding your Lightning node's wallet
    Fund(At),
    /// Show the recovery words for the coins in your Lightning node's wallet
    Backup(At),
    /// Stay connected to a peer, so that it can open a channel to you
    Connect {
        /// The peer, as `KEY@HOST:PORT`
        peer: String,
        #[command(flatten)]
        at: At,
    },
    /// Ask your provider for the price of a channel for receiving payments
    Buy {
        /// How much the channel can receive
        #[arg(long, value_parser = parse::sats)]
        sats: Sats,
        /// The minimum number of days that the provider keeps the channel open
        #[arg(long, default_value_t = 90)]
        days: u32,
        #[command(flatten)]
        at: At,
    },
    /// Show the newest order for a channel, or pay it
    Order {
        /// Pay it from your Lightning node's wallet
        #[arg(long)]
        pay: bool,
        #[command(flatten)]
        at: At,
    },
    /// Open a channel with your own coins
    Open {
        /// The peer, as `KEY@HOST:PORT`
        peer: String,
        /// The channel's capacity
        #[arg(long, value_parser = parse::sats)]
        sats: Sats,
        #[command(flatten)]
        at: At,
    },
    /// Close a channel and return your share to your Lightning node's wallet
    Close {
        /// The channel's id, or its first characters
        channel: String,
        /// Close without the peer's cooperation. This costs more and takes days
        #[arg(long)]
        force: bool,
        #[command(flatten)]
        at: At,
    },
    /// Send coins from your Lightning node's wallet to an address
    Withdraw {
        /// The bitcoin address to pay
        #[arg(value_parser = parse::payee)]
        address: Payee,
        /// The amount to send
        #[arg(long, value_parser = parse::sats, required_unless_present = "all")]
        sats: Option<Sats>,
        /// Send everything except the reserve for channels
        #[arg(long, conflicts_with = "sats")]
        all: bool,
        #[command(flatten)]
        at: At,
    },
    /// Pay an invoice from your channels, which frees capacity for incoming payments
    Pay {
        /// The invoice, or a link that contains one
        invoice: String,
        /// Return as soon as the payment is sent
        #[arg(long)]
        no_wait: bool,
        #[command(flatten)]
        at: At,
    },
    /// Check whether you have paid an invoice
    Payment {
        /// The invoice, or a link that contains one
        invoice: String,
        #[command(flatten)]
        at: At,
    },
}

fn request(command: OwnCommand) -> Result<(At, Value), Failure> {
    Ok(match command {
        OwnCommand::Status(at) => (at, json!("status")),
        OwnCommand::Fund(at) => (at, json!("fund")),
        OwnCommand::Backup(at) => (at, json!("backup")),
        OwnCommand::Connect { peer, at } => (at, json!({"connect": {"peer": peer}})),
        OwnCommand::Buy { sats, days, at } => (at, json!({"buy": {"sats": sats, "days": days}})),
        OwnCommand::Order { pay: false, at } => (at, json!("order")),
        OwnCommand::Order { pay: true, at } => (at, json!({"pay_order": {}})),
        OwnCommand::Open { peer, sats, at } => (at, json!({"open": {"peer": peer, "sats": sats}})),
        OwnCommand::Close { channel, force, at } => {
            (at, json!({"close": {"channel": channel, "force": force}}))
        }
        OwnCommand::Withdraw {
            address,
            all: true,
            at,
            ..
        } => (at, json!({"withdraw": {"address": address.address}})),
        OwnCommand::Withdraw {
            address, sats, at, ..
        } => {
            let (address, sats) = address.payment(sats)?;
            (at, json!({"withdraw": {"address": address, "sats": sats}}))
        }
        OwnCommand::Pay {
            invoice,
            no_wait,
            at,
        } => (at, json!({"pay": {"invoice": invoice, "wait": !no_wait}})),
        OwnCommand::Payment { invoice, at } => (at, json!({"payment": {"invoice": invoice}})),
    })
}

pub(super) fn run(command: OwnCommand, json: bool) -> Result<(), Failure> {
    let (at, request) = request(command)?;
    let by_hand = || Some(PathBuf::from("/etc/dctrl/node.toml")).filter(|file| file.exists());
    let settings = at
        .node_config
        .or_else(by_hand)
        .unwrap_or_else(|| "/var/lib/dctrl/node.toml".into());
    let said = Command::new(db::program())
        .args(["lightning", "--"])
        .arg(settings)
        .arg(request.to_string())
        .stderr(Stdio::inherit())
        .output()
        .context("cannot run dctrl-node: this command is for the node's own computer")?;
    let answer: Value =
        serde_json::from_slice(&said.stdout).context("dctrl-node gave no answer")?;
    if let Some(error) = answer["error"].as_str() {
        let lines: Vec<String> = error.lines().map(printable).collect();
        return Err(anyhow!(lines.join("\n")).into());
    }
    Output::stdout(json).show(&answer["done"], |_| {
        answer["words"].as_str().unwrap_or_default().to_owned()
    })
}
