//! Buys channels from a Lightning service provider, by LSPS1 (bLIP 51).
//!
//! ldk-node remembers no order, so the newest is kept in a file. Its prices stay as the provider has
//! first named them: what the operator has seen is what gets paid.

use std::{
    fs, io,
    path::PathBuf,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    thread,
    time::Duration,
};

use dctrl_host::clock::now_s;
use dctrl_lightning::ldk::Provider;
use dctrl_proto::v1::Sats;
use dctrl_ui::format::money::sats;
use ldk_node::{
    Builder, Node,
    lightning_liquidity::lsps1::msgs::{LSPS1OrderId, LSPS1PaymentState},
    liquidity::LSPS1OrderStatus,
};

use super::{Settings, folder::PRIVATE, log::Log, typed::peer_of};
use dctrl_lightning::{
    LightningError,
    order::{Order, OrderState, Price, RESERVE_SATS},
    refused,
};

const FILE: &str = "order.json";
const BLOCKS_PER_DAY: u32 = 144;
/// Pause between two questions about an open order.
const POLL: Duration = Duration::from_secs(5);
/// The same after a question that got no answer. It leaves the provider time to open the channel.
const RECONNECT_AFTER: Duration = Duration::from_secs(60);
/// An offer counts for so long at most, so that no provider's order stays open for ever.
const OFFER_S_MAX: u64 = 24 * 60 * 60;
/// How long after the end of its offer a paid order is waited for.
const DELIVERY_S: u64 = 3 * 24 * 60 * 60;
/// Left in the wallet for the miners' fee of paying an order.
const FEE_MARGIN_SATS: Sats = Sats(5_000);

pub(super) fn set_provider(
    provider: &Provider,
    builder: &mut Builder,
) -> Result<(), LightningError> {
    let (key, address) = peer_of(&provider.address)?;
    builder.set_liquidity_source_lsps1(key, address.clone(), provider.token.clone());
    // Nothing is bought by LSPS2. But only from such a peer does ldk-node accept a channel in
    // which one payment may be more than a tenth of its size.
    builder.set_liquidity_source_lsps2(key, address, provider.token.clone());
    Ok(())
}

pub(super) struct Orders {
    node: Arc<Node>,
    log: Arc<Log>,
    provider: Option<Provider>,
    file: PathBuf,
    newest: Mutex<Option<Order>>,
}

impl Orders {
    pub(super) fn open(node: Arc<Node>, log: Arc<Log>, settings: &Settings) -> io::Result<Self> {
        let file = settings.folder.join(FILE);
        let newest = match fs::read(&file) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => None,
            // A damaged file is no reason to leave the channels unwatched.
            read => serde_json::from_slice(&read?).ok(),
        };
        Ok(Self {
            node,
            log,
            provider: settings.provider.clone(),
            file,
            newest: Mutex::new(newest),
        })
    }

    fn lock(&self) -> MutexGuard<'_, Option<Order>> {
        self.newest.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn save(&self, newest: &mut Option<Order>, order: Order) -> Result<Order, LightningError> {
        PRIVATE
            .write(&self.file, &serde_json::to_vec(&order).map_err(refused)?)
            .map_err(refused)?;
        Ok(newest.insert(order).clone())
    }

    pub(super) fn newest(&self) -> Option<Order> {
        self.lock().clone().map(|order| at(order, now_s()))
    }

    /// Without its reserve, the node would turn down the channel that has been paid for.
    fn require_funds(&self, spent: Sats) -> Result<(), LightningError> {
        let has = Sats(self.node.list_balances().spendable_onchain_balance_sats);
        let needs = spent.saturating_add(RESERVE_SATS);
        if has >= needs {
            return Ok(());
        }
        Err(refused(format!(
            "The node's wallet has {} and needs {} for this. Add funds, and wait for a block.",
            sats(has),
            sats(needs)
        )))
    }

    /// Asks the provider for an offer.
    pub(super) fn buy(&self, size: Sats, days: u32) -> Result<Order, LightningError> {
        let provider = self.provider.as_ref().ok_or_else(|| {
            refused(
                "No provider is set. Name one on the Lightning page, or in `lightning.provider`.",
            )
        })?;
        self.require_funds(Sats::ZERO)?;
        let require_none_paid = |newest: &Option<Order>| match newest {
            Some(order) if order.state == OrderState::Paid && is_open(order) => Err(refused(
                "The last order is paid, and its channel is not open yet. Wait for that first.",
            )),
            _ => Ok(()),
        };
        require_none_paid(&self.lock())?;
        let (key, address) = peer_of(&provider.address)?;
        let status = self.log.explain(|| {
            // The provider can open the channel only while it is connected.
            self.node.connect(key, address, true)?;
            self.node.lsps1_liquidity().request_channel(
                size.0,
                0,
                days.saturating_mul(BLOCKS_PER_DAY),
                false,
            )
        });
        let status = status.map_err(|why| refused(format!("The provider has made no offer. Check its address, and which sizes and durations it sells. {why}")))?;
        let mut newest = self.lock();
        require_none_paid(&newest)?;
        self.save(&mut newest, offer(&status, days))
    }

    /// Pays the newest order once, with `send`. `id` is the one that the operator has seen.
    pub(super) fn pay(
        &self,
        id: Option<&str>,
        send: impl FnOnce(&Price) -> Result<String, LightningError>,
    ) -> Result<Order, LightningError> {
        let mut newest = self.lock();
        let is_meant =
            |order: &Order| order.state == OrderState::Unpaid && id.is_none_or(|id| id == order.id);
        let order = newest
            .clone()
            .map(|order| at(order, now_s()))
            .filter(is_meant);
        let order = order.ok_or_else(|| refused("This order is paid already, or has expired."))?;
        let price = order.on_chain.clone().ok_or_else(|| {
            refused("This provider takes only Lightning. Pay its invoice from another wallet.")
        })?;
        self.require_funds(price.sats.saturating_add(FEE_MARGIN_SATS))?;
        // Its invoice may have been paid from another wallet a moment ago.
        if self.ask_state(&order.id) != Some(OrderState::Unpaid) {
            return Err(refused(
                "The provider does not confirm that this order is still unpaid, so nothing was sent. Look again in a minute.",
            ));
        }
        // Noted first, so that no crash makes it payable twice.
        let paid = self.save(
            &mut newest,
            Order {
                state: OrderState::Paid,
                ..order.clone()
            },
        )?;
        if let Err(error) = send(&price) {
            self.save(&mut newest, order)?;
            return Err(error);
        }
        Ok(paid)
    }

    fn ask_state(&self, id: &str) -> Option<OrderState> {
        let status = self
            .node
            .lsps1_liquidity()
            .check_order_status(LSPS1OrderId(id.to_owned()));
        status.ok().as_ref().map(state_of)
    }

    /// ldk-node cannot read the state `HOLD` of a paid invoice. After an answer that it cannot read,
    /// it ignores the provider until the connection is made anew.
    fn reconnect(&self) {
        if let Some((key, address)) = self
            .provider
            .as_ref()
            .and_then(|it| peer_of(&it.address).ok())
        {
            let _ = self.node.disconnect(key);
            let _ = self.node.connect(key, address, true);
        }
    }

    /// Asks the provider about the newest order while that is open. It never returns.
    pub(super) fn follow(&self) {
        loop {
            thread::sleep(POLL);
            let Some(id) = self.newest().filter(is_open).map(|order| order.id) else {
                continue;
            };
            let Some(state) = self.ask_state(&id) else {
                thread::sleep(RECONNECT_AFTER);
                self.reconnect();
                continue;
            };
            let mut newest = self.lock();
            // The provider sees our payment later than we do.
            let is_news = |order: &Order| {
                order.id == id && state != order.state && state != OrderState::Unpaid
            };
            if let Some(order) = newest.clone().filter(is_news)
                && let Err(error) = self.save(&mut newest, Order { state, ..order })
            {
                tracing::warn!(%error, "the state of a channel order was not saved");
            }
        }
    }
}

fn at(order: Order, now_s: u64) -> Order {
    match order.state {
        OrderState::Unpaid if now_s >= order.expires_s => Order {
            state: OrderState::Expired,
            ..order
        },
        _ => order,
    }
}

fn is_open(order: &Order) -> bool {
    order.state == OrderState::Unpaid
        || (order.state == OrderState::Paid && now_s() < order.expires_s.saturating_add(DELIVERY_S))
}

fn state_of(status: &LSPS1OrderStatus) -> OrderState {
    let ways = &status.payment_options;
    let states = [
        ways.onchain.as_ref().map(|it| &it.state),
        ways.bolt11.as_ref().map(|it| &it.state),
    ];
    if status.channel_state.is_some() {
        OrderState::Opened
    } else if states.contains(&Some(&LSPS1PaymentState::Refunded)) {
        OrderState::Refunded
    } else if states.contains(&Some(&LSPS1PaymentState::Paid)) {
        OrderState::Paid
    } else {
        OrderState::Unpaid
    }
}

fn offer(status: &LSPS1OrderStatus, days: u32) -> Order {
    let (on_chain, bolt11) = (
        status.payment_options.onchain.as_ref(),
        status.payment_options.bolt11.as_ref(),
    );
    let ends = on_chain
        .map(|it| &it.expires_at)
        .into_iter()
        .chain(bolt11.map(|it| &it.expires_at));
    let end = ends.map(|time| time.0.timestamp()).min();
    Order {
        id: status.order_id.0.clone(),
        sats: Sats(status.order_params.lsp_balance_sat),
        days,
        state: OrderState::Unpaid,
        expires_s: end
            .and_then(|it| u64::try_from(it).ok())
            .unwrap_or_default()
            .min(now_s() + OFFER_S_MAX),
        on_chain: on_chain.map(|it| Price {
            sats: Sats(it.order_total_sat),
            to: it.address.to_string(),
        }),
        by_lightning: bolt11.map(|it| Price {
            // What a wallet would really pay.
            sats: Sats(
                it.invoice
                    .amount_milli_satoshis()
                    .map_or(it.order_total_sat, |msat| msat.div_ceil(1000)),
            ),
            to: it.invoice.to_string(),
        }),
    }
}
