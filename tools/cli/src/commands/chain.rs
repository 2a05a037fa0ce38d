//! `dctrl chain`: the simulated chain, never real money.

use clap::{Args, Subcommand};
use dctrl_proto::v1::{
    GetTipRequest, Sats, SimMineRequest, SimPayRequest, SimReorganiseRequest, SimReplaceRequest,
    SimTip, SimTransaction, simulated_chain_client::SimulatedChainClient,
};
use dctrl_ui::{
    parse::{self, Payee},
    terminal::text::sats,
};

use crate::{context::settings, failure::Failure, nodes::channel, options::Global, output::Output};

/// Play with the simulated chain.
#[derive(Args, Debug)]
pub struct ChainCommand {
    /// URL of the simulated chain instead of the configured one
    #[arg(long, value_name = "URL")]
    chain_url: Option<String>,
    #[command(subcommand)]
    operation: Operation,
}

#[derive(Debug, Subcommand)]
enum Operation {
    /// Pay an address by adding a transaction to the mempool
    Pay {
        /// The address, or a URI
        #[arg(value_parser = parse::payee)]
        address: Payee,
        /// The amount in sats. Not needed if the URI includes an amount
        #[arg(value_parser = parse::sats)]
        amount: Option<Sats>,
    },
    /// Mine blocks. The first one includes every transaction in the mempool
    Mine {
        /// The number of blocks to mine
        #[arg(default_value = "1", value_parser = clap::value_parser!(u32).range(1..=1000))]
        blocks: u32,
    },
    /// Replace an unconfirmed transaction with one that pays another address
    Replace {
        /// Transaction to replace
        txid: String,
        /// The address or URI to pay instead
        #[arg(value_parser = parse::payee)]
        address: Payee,
        /// The amount in sats. Not needed if the URI includes an amount
        #[arg(value_parser = parse::sats)]
        amount: Option<Sats>,
    },
    /// Undo the newest blocks
    Reorg {
        /// The number of blocks to undo
        #[arg(value_parser = clap::value_parser!(u32).range(1..=1000))]
        depth: u32,
        /// Also drop their transactions, as if they had been double-spent
        #[arg(long)]
        drop: bool,
    },
    /// Show the newest block
    Tip,
}

/// Runs `dctrl chain …`.
///
/// # Errors
/// A refusal, or that the chain does not answer.
pub async fn run(global: &Global, command: ChainCommand) -> Result<(), Failure> {
    let config = settings(global)?;
    let url = command.chain_url.or(config.chain_url).ok_or_else(|| {
        Failure::usage(
            "config.chain_url",
            "no simulated chain: name one with --chain-url",
        )
    })?;
    let mut chain = SimulatedChainClient::new(channel(&url, None)?);
    let mut out = Output::stdout(global.json);
    match command.operation {
        Operation::Pay { address, amount } => {
            let (address, amount_sats) = address.payment(amount)?;
            let request = SimPayRequest {
                address,
                amount_sats,
            };
            let paid = chain.pay(request).await?.into_inner();
            out.show(&paid, |paid| describe_transaction("pays", paid))
        }
        Operation::Replace {
            txid,
            address,
            amount,
        } => {
            let txid = parse_txid(&txid)?;
            let (address, amount_sats) = address.payment(amount)?;
            let request = SimReplaceRequest {
                txid,
                address,
                amount_sats,
            };
            let paid = chain.replace(request).await?.into_inner();
            out.show(&paid, |paid| describe_transaction("pays instead", paid))
        }
        Operation::Mine { blocks } => {
            let tip = chain.mine(SimMineRequest { blocks }).await?.into_inner();
            out.show(&tip, describe_tip)
        }
        Operation::Reorg { depth, drop } => {
            let request = SimReorganiseRequest {
                depth,
                drop_transactions: drop,
            };
            let tip = chain.reorganise(request).await?.into_inner();
            out.show(&tip, describe_tip)
        }
        Operation::Tip => {
            let tip = chain.get_tip(GetTipRequest {}).await?.into_inner();
            out.show(&tip, describe_tip)
        }
    }
}

fn parse_txid(text: &str) -> Result<Vec<u8>, Failure> {
    hex::decode(text)
        .ok()
        .filter(|bytes| bytes.len() == 32)
        .ok_or_else(|| Failure::usage("chain.txid", "a txid is 64 hexadecimal digits"))
}

fn describe_transaction(verb: &str, transaction: &SimTransaction) -> String {
    let amount = transaction
        .outputs
        .iter()
        .map(|output| output.amount_sats)
        .sum();
    format!(
        "{} {verb} {}\n",
        hex::encode(&transaction.txid),
        sats(amount)
    )
}

fn describe_tip(tip: &SimTip) -> String {
    format!("tip {} {}\n", tip.height, hex::encode(&tip.hash))
}
