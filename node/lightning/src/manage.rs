//! The operator's manual commands for their Lightning node, and how the results are shown.

use std::fmt;

use dctrl_proto::v1::Sats;
use dctrl_ui::format::{money::sats, number::grouped};
use serde::{Deserialize, Serialize};

use crate::{
    Backend, Channel, ChannelState, LightningError, Liquidity, backend::refused,
    invoice_worker::Kind, ldk, order::Order,
};

/// The payment by which a peer's fee is explained.
pub const FEE_EXAMPLE_SATS: Sats = Sats(10_000);

/// What `dctrl lightning` asks for, with what was typed.
#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[expect(missing_docs, reason = "`dctrl lightning --help` says what they do")]
pub enum Command {
    Status,
    Fund,
    Backup,
    Connect { peer: String },
    Buy { sats: Sats, days: u32 },
    Order,
    PayOrder { id: Option<String> },
    Open { peer: String, sats: Sats },
    Close { channel: String, force: bool },
    Withdraw { address: String, sats: Option<Sats> },
    Pay { invoice: String, wait: bool },
    Payment { invoice: String },
}

/// The state of an outgoing payment.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "state", rename_all = "snake_case")]
pub enum Payment {
    /// It was never sent, or is back.
    Unpaid,
    /// It is on its way, or held.
    Pending,
    /// The payee has it.
    Paid {
        /// The amount.
        sats: Sats,
        /// The routing fees.
        fee_sats: Sats,
        /// The proof, in hexadecimal.
        preimage: String,
    },
}

/// The result of a command.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Done {
    /// What the node has.
    Status(Liquidity),
    /// An address of its on-chain wallet.
    Address(String),
    /// Its seed.
    Words(String),
    /// A peer's key.
    Connected(String),
    /// A channel's id.
    Opening(String),
    /// A channel's id.
    Closing(String),
    /// The newest order for a channel, if there has been one.
    Order(Option<Order>),
    /// The transaction id of a withdrawal.
    Txid(String),
    /// The state of a payment.
    Payment(Payment),
}

/// Runs a command. Do not call this inside a tokio runtime.
///
/// # Errors
/// If the node is unreachable or refuses. LND is only read, so its macaroon need not allow
/// spending.
pub fn run(kind: &Kind, command: Command) -> Result<Done, LightningError> {
    let lnd = match kind {
        Kind::Ldk(settings) => return ldk::Client::new(&settings.folder).manage(command),
        Kind::Lnd(lnd) => lnd,
    };
    let own = match command {
        Command::Status => return lnd.liquidity().map(Done::Status),
        Command::Fund => "newaddress",
        Command::Backup => "exportchanbackup",
        Command::Connect { .. } => "connect",
        Command::Open { .. } | Command::Buy { .. } | Command::Order | Command::PayOrder { .. } => {
            "openchannel"
        }
        Command::Close { .. } => "closechannel",
        Command::Withdraw { .. } => "sendcoins",
        Command::Pay { .. } => "payinvoice",
        Command::Payment { .. } => "trackpayment",
    };
    Err(refused(format!(
        "this node only takes payments through your LND: use `lncli {own}`"
    )))
}

impl fmt::Display for Done {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Status(liquidity) => status(f, liquidity),
            Self::Address(address) => writeln!(
                f,
                "{address}\nThis is your Lightning node's own wallet, not the federation's. It needs \
                 25,000 sats for each channel,\nalso for one that a peer opens. First write down \
                 `dctrl lightning backup`."
            ),
            Self::Words(words) => writeln!(
                f,
                "{words}\nWrite them down, and show them to nobody. In any wallet (BIP-39, BIP-84) they \
                 bring back the coins on the chain.\nAfter a lost disk, ask your peers to close the \
                 channels: the words can then find your part.\nNever start an old copy of the folder."
            ),
            Self::Connected(peer) => writeln!(f, "Connected to {peer}, also after a restart."),
            Self::Opening(id) => writeln!(
                f,
                "Channel {id} opens with some blocks.\nBuyers can pay through it as much as you \
                 have paid through it before."
            ),
            Self::Closing(id) => writeln!(
                f,
                "Channel {id} closes. Your part comes to the node's wallet."
            ),
            Self::Order(Some(order)) => order.fmt(f),
            Self::Order(None) => {
                writeln!(f, "Nothing has been ordered: see `dctrl lightning buy`.")
            }
            Self::Txid(txid) => writeln!(f, "Sent in transaction {txid}"),
            Self::Payment(Payment::Unpaid) => writeln!(f, "Not paid."),
            Self::Payment(Payment::Pending) => writeln!(
                f,
                "On its way, or held: `dctrl lightning payment` tells the end."
            ),
            Self::Payment(Payment::Paid {
                sats: paid,
                fee_sats,
                preimage,
            }) => {
                writeln!(
                    f,
                    "Paid {} and a fee of {}. Preimage {preimage}",
                    sats(*paid),
                    sats(*fee_sats)
                )
            }
        }
    }
}

fn status(f: &mut fmt::Formatter<'_>, it: &Liquidity) -> fmt::Result {
    let behind = if it.synced { "" } else { ", behind the chain" };
    writeln!(f, "Node {}, at block {}{behind}", it.node_id, it.height)?;
    match it.inbound_sats() {
        Sats::ZERO => writeln!(
            f,
            "Buyers cannot pay now. That takes a channel with money on the peer's side: `dctrl lightning buy`."
        )?,
        all => writeln!(
            f,
            "Buyers can pay {} more, {} at once.",
            sats(all),
            sats(it.payment_sats_max())
        )?,
    }
    let (free, reserve) = (sats(it.chain_sats), sats(it.reserve_sats));
    writeln!(
        f,
        "On the chain you can spend {free}; {reserve} are kept to close channels."
    )?;
    if it.closing_sats > Sats::ZERO {
        writeln!(
            f,
            "{} are on their way back from closed channels.",
            sats(it.closing_sats)
        )?;
    }
    it.channels.iter().try_for_each(|one| channel(f, one))
}

fn channel(f: &mut fmt::Formatter<'_>, it: &Channel) -> fmt::Result {
    let state = match it.state {
        ChannelState::Opening => "waits for blocks",
        ChannelState::Usable => "works",
        ChannelState::Offline => "waits for its peer",
    };
    writeln!(f, "\nChannel {} {state}.\n  Peer {}", it.id, it.peer)?;
    writeln!(
        f,
        "  {} are yours. {} can come in, {} can go out.",
        sats(it.own_sats),
        sats(it.inbound_sats),
        sats(it.outbound_sats)
    )?;
    if it.payment_sats_max < it.inbound_sats {
        writeln!(
            f,
            "  One payment can be {} at most, because of how the channel was opened.",
            sats(it.payment_sats_max)
        )?;
    }
    if let Some(fee) = it.fee_for(FEE_EXAMPLE_SATS) {
        writeln!(
            f,
            "  Who pays {} through the peer gives it {} more.",
            sats(FEE_EXAMPLE_SATS),
            grouped(fee.0)
        )?;
    }
    match it.closing_fee_sats {
        Sats::ZERO => writeln!(f, "  The peer pays the miners if you agree to close it."),
        fee => writeln!(f, "  To close it costs you about {} or more.", sats(fee)),
    }
}
