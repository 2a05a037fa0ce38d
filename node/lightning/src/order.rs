//! An order for a channel from a provider, as the operator sees it.

use std::fmt;

use dctrl_proto::v1::Sats;
use dctrl_ui::format::money::sats;
use serde::{Deserialize, Serialize};

/// What the built-in node keeps on the chain for each channel, to close it if the peer is gone.
pub const RESERVE_SATS: Sats = Sats(25_000);

/// How far an order has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum OrderState {
    /// It is an offer, and binds nobody.
    Unpaid,
    /// The provider has still to open the channel.
    Paid,
    /// The provider has opened the channel.
    Opened,
    /// The provider has given up, and returns the money.
    Refunded,
    /// The offer has run out.
    Expired,
}

/// One way to pay for an order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Price {
    /// The provider's whole fee.
    pub sats: Sats,
    /// An address, or a Lightning invoice.
    pub to: String,
}

/// The newest order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Order {
    /// The provider's name for it.
    pub id: String,
    /// How much can come in through the channel.
    pub sats: Sats,
    /// For how long the provider promises to keep it open.
    pub days: u32,
    /// How far it has come.
    pub state: OrderState,
    /// Until when it can be paid, in seconds since the Unix epoch.
    pub expires_s: u64,
    /// If the provider takes payments on the chain.
    pub on_chain: Option<Price>,
    /// If it takes them by Lightning.
    pub by_lightning: Option<Price>,
}

impl fmt::Display for Order {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let state = match self.state {
            OrderState::Unpaid => "is not paid yet",
            OrderState::Paid => {
                "is paid. The provider opens the channel when the payment is confirmed"
            }
            OrderState::Opened => "is done: the provider has opened the channel",
            OrderState::Refunded => "has failed, and the provider returns the money",
            OrderState::Expired => "has expired. Do not pay it",
        };
        writeln!(
            f,
            "The order for {} of inbound capacity, for {} days, {state}.",
            sats(self.sats),
            self.days
        )?;
        if self.state != OrderState::Unpaid {
            return Ok(());
        }
        if let Some(price) = &self.on_chain {
            writeln!(
                f,
                "To pay {} from the node's wallet: `dctrl lightning order --pay`",
                sats(price.sats)
            )?;
        }
        if let Some(price) = &self.by_lightning {
            writeln!(
                f,
                "To pay {} from any Lightning wallet:\n{}",
                sats(price.sats),
                price.to
            )?;
        }
        Ok(())
    }
}
