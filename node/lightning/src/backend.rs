//! The interface to a Lightning node.

use std::{fmt::Display, time::Duration};

use dctrl_proto::v1::Sats;
use serde::{Deserialize, Serialize};

/// A payment hash, or its preimage.
pub type Hash = [u8; 32];

/// Longest wait for a node's answer: less than a stop waits for the invoice worker.
pub(crate) const CALL_TIMEOUT: Duration = Duration::from_secs(3);

/// Why something was not done.
#[derive(Debug, thiserror::Error)]
pub enum LightningError {
    /// The Lightning node did not answer. The operation may still have happened.
    #[error("the Lightning node does not answer: {0}")]
    Away(String),
    /// The operation failed, with this message from the node or the operating system.
    #[error("{0}")]
    Refused(String),
}

/// A refusal for this reason.
pub fn refused(why: impl Display) -> LightningError {
    LightningError::Refused(why.to_string())
}

/// An invoice that is to be made.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Wanted {
    /// The payment hash. The Lightning node does not know its preimage.
    pub hash: Hash,
    /// The amount.
    pub sats: Sats,
    /// What the wallet shows.
    pub memo: String,
    /// For LNURL-pay: what the invoice has instead of the memo.
    pub description_hash: Option<Hash>,
    /// For how long it can be paid.
    pub expiry_s: u32,
}

/// The state of an invoice at the Lightning node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Hold {
    /// Nobody has paid.
    Unpaid,
    /// The whole amount is there.
    Held {
        /// It can be claimed before this block.
        deadline_height: u32,
    },
    /// The money is the node's.
    Claimed,
    /// Nothing is held, and nothing will be.
    Returned,
}

/// Whether payments come through a channel.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ChannelState {
    /// The channel is waiting for confirmations.
    Opening,
    /// The channel can carry payments.
    Usable,
    /// Its peer is not connected.
    Offline,
}

/// One channel.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Channel {
    /// The id that is used to close the channel.
    pub id: String,
    /// The other node's key.
    pub peer: String,
    /// Whether payments come through.
    pub state: ChannelState,
    /// What can still come in.
    pub inbound_sats: Sats,
    /// The largest single payment that can come in.
    pub payment_sats_max: Sats,
    /// This node's balance in the channel.
    pub own_sats: Sats,
    /// What can be paid through it.
    pub outbound_sats: Sats,
    /// The peer's routing fee: a base in millisatoshi, and a rate in millionths.
    pub peer_fee: Option<(u32, u32)>,
    /// The mining fee that this node would pay to close the channel now.
    pub closing_fee_sats: Sats,
}

impl Channel {
    /// What the peer takes from somebody who pays this much through it.
    #[must_use]
    pub fn fee_for(&self, sats: Sats) -> Option<Sats> {
        let (base_msat, millionths) = self.peer_fee?;
        let msat = u64::from(base_msat) + sats.0.saturating_mul(millionths.into()) / 1000;
        Some(Sats(msat.div_ceil(1000)))
    }
}

/// A Lightning node's funds and inbound capacity.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Liquidity {
    /// Its key.
    pub node_id: String,
    /// Its newest block.
    pub height: u32,
    /// Whether it follows the chain. Without that it knows no deadline.
    pub synced: bool,
    /// A channel could carry payments that are worth nothing, because its funding is not confirmed.
    /// Which channel a payment takes cannot be chosen, so none is accepted meanwhile.
    pub awaits_confirmations: bool,
    /// What its own wallet can spend.
    pub chain_sats: Sats,
    /// What its wallet reserves for closing channels.
    pub reserve_sats: Sats,
    /// What is on its way back from closed channels.
    pub closing_sats: Sats,
    /// The channels that are not closed.
    pub channels: Vec<Channel>,
}

impl Liquidity {
    fn usable(&self) -> impl Iterator<Item = &Channel> {
        self.channels.iter().filter(|one| {
            self.synced && !self.awaits_confirmations && one.state == ChannelState::Usable
        })
    }

    /// What can come in now, in all.
    #[must_use]
    pub fn inbound_sats(&self) -> Sats {
        self.usable().map(|one| one.inbound_sats).sum()
    }

    /// The largest payment that comes in now, also from a wallet that cannot split it.
    #[must_use]
    pub fn payment_sats_max(&self) -> Sats {
        self.usable()
            .map(|one| one.payment_sats_max)
            .max()
            .unwrap_or_default()
    }
}

/// A Lightning node. Each call fails if it is unreachable or refuses.
pub trait Backend: Send {
    /// Makes an invoice (BOLT 11) whose payment is held. A hash that the node knows is refused,
    /// so that nobody gets at the operator's other invoices.
    fn invoice(&self, wanted: &Wanted) -> Result<String, LightningError>;
    /// The state of an invoice.
    fn held(&self, hash: &Hash) -> Result<Hold, LightningError>;
    /// Takes a held payment; only [`Self::held`] says whether that worked.
    fn claim(&self, preimage: &Hash) -> Result<(), LightningError>;
    /// Returns the held payment, and any later one, to the payer. It is safe to repeat.
    fn fail(&self, hash: &Hash) -> Result<(), LightningError>;
    /// The node's funds and inbound capacity.
    fn liquidity(&self) -> Result<Liquidity, LightningError>;
}
