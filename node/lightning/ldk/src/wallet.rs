//! The built-in node's channels and coins, as its operator sees and moves them.

use std::{
    path::{Path, PathBuf},
    sync::{Arc, Mutex, PoisonError},
    thread,
    time::{Duration, Instant},
};

use bitcoin::{Address, address::NetworkUnchecked, hashes::Hash as _};
use dctrl_host::clock::now_s;
use dctrl_proto::v1::Sats;
use dctrl_ui::format::money::sats;
use ldk_node::{
    ChannelDetails, Event, LightningBalance, Node, NodeError, PendingSweepBalance,
    lightning::ln::channelmanager::PaymentId,
    lightning_invoice::Bolt11Invoice,
    payment::{PaymentDirection, PaymentKind, PaymentStatus},
};

use super::{
    folder,
    orders::Orders,
    typed::{invoice_of, peer_of},
};
use dctrl_lightning::{
    Channel, ChannelState, LightningError, Liquidity,
    manage::{Command, Done, Payment},
    refused,
};

/// The chain is read every 30 seconds or more often.
const SYNCED_S: u64 = 5 * 60;
/// How deep the funding of a channel must be, if a peer has opened it.
const CONFIRMATIONS: u32 = 3;
/// Longest wait for a peer or a payee, and the pause between two polls.
const WAIT: Duration = Duration::from_secs(90);
const POLL_INTERVAL: Duration = Duration::from_millis(20);

pub(super) struct Wallet {
    node: Arc<Node>,
    folder: PathBuf,
    pub(super) orders: Orders,
    /// The channel that was closed last, and why.
    closed: Mutex<(u128, String)>,
}

impl Wallet {
    pub(super) fn new(node: Arc<Node>, folder: &Path, orders: Orders) -> Self {
        Self {
            node,
            orders,
            folder: folder.to_owned(),
            closed: Mutex::default(),
        }
    }

    pub(super) fn hear(&self, event: &Event) {
        if let Event::ChannelClosed {
            channel_id,
            user_channel_id,
            reason,
            ..
        } = event
        {
            let why = reason.as_ref().map(ToString::to_string).unwrap_or_default();
            tracing::warn!(%channel_id, why, "a Lightning channel is closed");
            *self.closed.lock().unwrap_or_else(PoisonError::into_inner) = (user_channel_id.0, why);
        }
    }

    pub(super) fn liquidity(&self) -> Liquidity {
        let (status, balances) = (self.node.status(), self.node.list_balances());
        let (open, claims) = (self.node.list_channels(), &balances.lightning_balances);
        let closed = claims.iter().map(|claim| match claim {
            LightningBalance::ClaimableOnChannelClose {
                channel_id,
                amount_satoshis,
                ..
            }
            | LightningBalance::ClaimableAwaitingConfirmations {
                channel_id,
                amount_satoshis,
                ..
            }
            | LightningBalance::ContentiousClaimable {
                channel_id,
                amount_satoshis,
                ..
            } if open.iter().all(|one| one.channel_id != *channel_id) => *amount_satoshis,
            _ => 0,
        });
        let swept =
            balances
                .pending_balances_from_channel_closures
                .iter()
                .map(|sweep| match sweep {
                    PendingSweepBalance::PendingBroadcast {
                        amount_satoshis, ..
                    }
                    | PendingSweepBalance::BroadcastAwaitingConfirmation {
                        amount_satoshis, ..
                    } => *amount_satoshis,
                    PendingSweepBalance::AwaitingThresholdConfirmations { .. } => 0,
                });
        Liquidity {
            node_id: self.node.node_id().to_string(),
            height: status.current_best_block.height,
            synced: status
                .latest_lightning_wallet_sync_timestamp
                .is_some_and(|at_s| now_s() < at_s + SYNCED_S),
            awaits_confirmations: open
                .iter()
                .any(|one| one.is_channel_ready && !is_confirmed(one)),
            chain_sats: Sats(balances.spendable_onchain_balance_sats),
            reserve_sats: Sats(balances.total_anchor_channels_reserve_sats),
            closing_sats: Sats(closed.chain(swept).sum()),
            channels: open.iter().map(|one| channel(one, claims)).collect(),
        }
    }

    pub(super) fn manage(&self, command: Command) -> Result<Done, LightningError> {
        Ok(match command {
            Command::Status => Done::Status(self.liquidity()),
            Command::Fund => Done::Address(
                self.node
                    .onchain_payment()
                    .new_address()
                    .map_err(refused)?
                    .to_string(),
            ),
            Command::Backup => {
                Done::Words(folder::seed(&self.folder).map_err(refused)?.to_string())
            }
            Command::Connect { peer } => {
                let (key, endpoint) = peer_of(&peer)?;
                self.node.connect(key, endpoint, true).map_err(refused)?;
                Done::Connected(key.to_string())
            }
            Command::Buy { sats, days } => Done::Order(Some(self.orders.buy(sats, days)?)),
            Command::Order => Done::Order(self.orders.newest()),
            Command::PayOrder { id } => {
                Done::Order(Some(self.orders.pay(id.as_deref(), |price| {
                    self.withdraw(&price.to, Some(price.sats))
                })?))
            }
            Command::Open { peer, sats } => Done::Opening(self.open(&peer, sats)?),
            Command::Close { channel, force } => Done::Closing(self.close(&channel, force)?),
            Command::Withdraw { address, sats } => Done::Txid(self.withdraw(&address, sats)?),
            Command::Pay { invoice, wait } => Done::Payment(self.pay(&invoice, wait)?),
            Command::Payment { invoice } => Done::Payment(self.payment(&invoice_of(&invoice)?)),
        })
    }

    /// Says how much there is, if that is the cause.
    fn unable(&self, error: NodeError, advice: &str) -> LightningError {
        match error {
            NodeError::InsufficientFunds => {}
            NodeError::ChannelCreationFailed => {
                return refused(
                    "no such channel can be opened: most peers want 20,000 sats or more. The node's log says more",
                );
            }
            other => return refused(other),
        }
        let has = sats(Sats(
            self.node.list_balances().spendable_onchain_balance_sats,
        ));
        refused(format!(
            "the node can spend {has} on the chain. That has to cover the miners' fee, too{advice}"
        ))
    }

    /// Waits until the peer has agreed.
    fn open(&self, peer: &str, sats: Sats) -> Result<String, LightningError> {
        let (key, endpoint) = peer_of(peer)?;
        let id = self
            .node
            .open_channel(key, endpoint, sats.0, None, None)
            .map_err(|error| {
                self.unable(
                    error,
                    ", and a reserve of 25,000 sats: `dctrl lightning fund`",
                )
            })?;
        let ended = wait_for(|| {
            let (closed, why) = self
                .closed
                .lock()
                .unwrap_or_else(PoisonError::into_inner)
                .clone();
            if closed == id.0 {
                return Some(Err(refused(format!("no channel was opened: {why}"))));
            }
            let mut all = self.node.list_channels().into_iter();
            let own = all.find(|one| one.user_channel_id == id && one.funding_txo.is_some())?;
            Some(Ok(own.channel_id.to_string()))
        });
        ended.unwrap_or_else(|| {
            Err(refused(
                "the peer has not answered yet: see `dctrl lightning status`",
            ))
        })
    }

    fn close(&self, typed: &str, force: bool) -> Result<String, LightningError> {
        let typed = typed.trim().to_lowercase();
        let mut named = self.node.list_channels();
        named.retain(|one| !typed.is_empty() && one.channel_id.to_string().starts_with(&typed));
        let [one] = named.as_slice() else {
            let count = named.len();
            return Err(refused(format!(
                "{count} channels begin with {typed:?}: see `dctrl lightning status`"
            )));
        };
        let (id, peer) = (&one.user_channel_id, one.counterparty_node_id);
        if force {
            self.node
                .force_close_channel(id, peer, None)
                .map_err(refused)?;
        } else if self.node.close_channel(id, peer).is_err() {
            return Err(refused(
                "the peer cannot agree now: wait for it, or use --force, which costs more and takes days",
            ));
        }
        Ok(one.channel_id.to_string())
    }

    fn withdraw(&self, address: &str, sats: Option<Sats>) -> Result<String, LightningError> {
        let network = self.node.config().network;
        let checked = address
            .parse::<Address<NetworkUnchecked>>()
            .and_then(|it| it.require_network(network));
        let address = checked.map_err(|_| {
            refused(format!(
                "{address:?} is not an address of this node's bitcoin network ({network})"
            ))
        })?;
        let least = Sats(address.script_pubkey().minimal_non_dust().to_sat());
        if sats.is_some_and(|sats| sats < least) {
            return Err(refused(format!(
                "the smallest amount that can be sent to this address is {least} sats"
            )));
        }
        let coins = self.node.onchain_payment();
        let sent = match sats {
            Some(sats) => coins.send_to_address(&address, sats.0, None),
            None => coins.send_all_to_address(&address, true, None),
        };
        Ok(sent.map_err(|error| self.unable(error, ""))?.to_string())
    }

    /// What is on its way or paid is not paid again.
    fn pay(&self, typed: &str, wait: bool) -> Result<Payment, LightningError> {
        let invoice = invoice_of(typed)?;
        if self.payment(&invoice) == Payment::Unpaid {
            let faults = [
                (
                    invoice.currency() != self.node.config().network.into(),
                    "is of another network",
                ),
                (
                    invoice.get_payee_pub_key() == self.node.node_id(),
                    "is this node's own",
                ),
                (invoice.amount_milli_satoshis().is_none(), "names no amount"),
                (invoice.is_expired(), "has expired"),
            ];
            if let Some((_, fault)) = faults.iter().find(|(is, _)| *is) {
                return Err(refused(format!("the invoice {fault}")));
            }
            self.node
                .bolt11_payment()
                .send(&invoice, None)
                .map_err(|error| match error {
                    NodeError::PaymentSendingFailed => {
                        refused("no route to the payee has room for it")
                    }
                    other => refused(other),
                })?;
        }
        match wait_for(|| {
            Some(self.payment(&invoice)).filter(|it| !wait || *it != Payment::Pending)
        }) {
            Some(Payment::Unpaid) => Err(refused("the payment was not taken: the money is back")),
            other => Ok(other.unwrap_or(Payment::Pending)),
        }
    }

    fn payment(&self, invoice: &Bolt11Invoice) -> Payment {
        let known = self
            .node
            .payment(&PaymentId(invoice.payment_hash().to_byte_array()));
        let Some(payment) = known.filter(|one| one.direction == PaymentDirection::Outbound) else {
            return Payment::Unpaid;
        };
        match (payment.status, payment.kind) {
            (
                PaymentStatus::Succeeded,
                PaymentKind::Bolt11 {
                    preimage: Some(preimage),
                    ..
                },
            ) => Payment::Paid {
                sats: Sats(payment.amount_msat.unwrap_or_default() / 1000),
                fee_sats: Sats(payment.fee_paid_msat.unwrap_or_default().div_ceil(1000)),
                preimage: hex::encode(preimage.0),
            },
            (PaymentStatus::Failed, _) => Payment::Unpaid,
            _ => Payment::Pending,
        }
    }
}

fn wait_for<T>(poll: impl Fn() -> Option<T>) -> Option<T> {
    let since = Instant::now();
    loop {
        match poll() {
            None if since.elapsed() < WAIT => thread::sleep(POLL_INTERVAL),
            found => return found,
        }
    }
}

/// ldk-node lets a provider use a channel at once, whose funding that could still take back.
pub(super) fn is_confirmed(one: &ChannelDetails) -> bool {
    one.is_outbound || one.confirmations >= Some(CONFIRMATIONS)
}

fn channel(one: &ChannelDetails, claims: &[LightningBalance]) -> Channel {
    let at_close = claims.iter().find_map(|claim| match claim {
        LightningBalance::ClaimableOnChannelClose {
            channel_id,
            amount_satoshis,
            transaction_fee_satoshis,
            ..
        } if *channel_id == one.channel_id => {
            Some((Sats(*amount_satoshis), Sats(*transaction_fee_satoshis)))
        }
        _ => None,
    });
    let (own_sats, closing_fee_sats) = at_close.unwrap_or_default();
    let most_msat = one.inbound_htlc_maximum_msat.unwrap_or(u64::MAX);
    let base = one.counterparty_forwarding_info_fee_base_msat;
    Channel {
        id: one.channel_id.to_string(),
        peer: one.counterparty_node_id.to_string(),
        // Before the peer has named its fee, an invoice cannot show the way to this node.
        state: match (
            one.is_channel_ready && is_confirmed(one) && base.is_some(),
            one.is_usable,
        ) {
            (false, _) => ChannelState::Opening,
            (true, true) => ChannelState::Usable,
            (true, false) => ChannelState::Offline,
        },
        inbound_sats: Sats(one.inbound_capacity_msat / 1000),
        payment_sats_max: Sats(one.inbound_capacity_msat.min(most_msat) / 1000),
        outbound_sats: Sats(one.outbound_capacity_msat / 1000),
        peer_fee: base.zip(one.counterparty_forwarding_info_fee_proportional_millionths),
        own_sats,
        closing_fee_sats,
    }
}
