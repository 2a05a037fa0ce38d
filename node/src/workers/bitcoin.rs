//! The workers that a federation needs only if it has a wallet: for payments, exchange rates, payouts
//! and Lightning.

use std::{
    str::FromStr,
    sync::{Arc, OnceLock},
    time::Duration,
};

use bitcoin::Network;
use dctrl_bitcoin::{
    Backends, Board, Hash, coin_watch,
    notifier::{self as chain_notifier, ChainNotifierConfig},
    payout::{self, PayoutConfig},
};
use dctrl_client::subscriber::Common;
use dctrl_client::worker::{Health, Running};
use dctrl_ledger::query;
use dctrl_lightning::invoice_worker;
use dctrl_proto::v1::Genesis;
use dctrl_recovery::log_folder;
use dctrl_settings::Config;
use dctrl_store::Store;
use dctrl_workers::exchange_rates::{self, Limits, PriceNotifierConfig};

use super::on_bus::WorkersError;
use crate::lightning;

/// How often a node without a wallet checks whether one has been decided on.
const POLL: Duration = Duration::from_secs(2);

/// What these workers share.
pub(super) struct BitcoinWorkers {
    config: Config,
    /// The genesis, with later decisions applied.
    genesis: Genesis,
    common: Common,
    backends: Backends,
}

/// Starts the workers as soon as the federation has a wallet. If this node's settings do not allow
/// that, it says so and goes on ordering.
pub(super) fn start_when_decided(
    config: Config,
    common: Common,
    store: Store,
    board: Arc<OnceLock<Board>>,
) -> Result<Running, WorkersError> {
    let health = Health::default();
    let mut running = Running::new("wallet", health.clone());
    let stop = running.stop_flag();
    let work = move || {
        while !query::decided_genesis(&store.snapshot()).has_wallet() {
            if stop.wait(POLL) {
                return;
            }
        }
        let mut genesis = query::decided_genesis(&store.snapshot());
        // A decision names only the network, and the simulated chain has regtest's addresses.
        if genesis.network == "regtest" && config.chain.simulated().is_some() {
            genesis.chain_genesis_hash = dctrl_proto::genesis::simulated_chain_genesis().to_vec();
        }
        let started =
            BitcoinWorkers::new(&config, genesis, common).and_then(|it| it.start(&board, store));
        let all = started.unwrap_or_else(|error| {
 health.raise("settings", format!("This node cannot watch the wallet: {error}. Correct its settings, on the page This server or in the file."));
 Vec::new() });
        while !stop.wait(POLL) {
            for one in &all {
                match one.health().troubles().join(" ") {
                    troubles if troubles.is_empty() => health.clear(one.name()),
                    troubles => health.raise(one.name(), troubles),
                }
            }
        }
        all.iter().for_each(Running::stop);
        all.into_iter().for_each(Running::join);
    };
    running
        .spawn(work)
        .map_err(dctrl_workers::StartError::from)?;
    Ok(running)
}

impl BitcoinWorkers {
    pub(super) fn new(
        config: &Config,
        genesis: Genesis,
        common: Common,
    ) -> Result<Self, WorkersError> {
        Ok(Self {
            backends: config.chain.backends()?,
            config: config.clone(),
            genesis,
            common,
        })
    }

    /// Starts all of them. `board` then says how the backends are doing.
    pub(super) fn start(
        &self,
        board: &OnceLock<Board>,
        store: Store,
    ) -> Result<Vec<Running>, WorkersError> {
        let mut running = vec![self.chain()?, self.price()?, self.coins(store)?];
        running.extend(self.payout()?);
        running.extend(self.lightning()?);
        board.get_or_init(|| self.backends.board());
        Ok(running)
    }

    pub(super) fn price(&self) -> Result<Running, WorkersError> {
        let price = &self.config.price;
        let config = PriceNotifierConfig {
            fixed: price.fixed_rates()?,
            sources: price.sources()?,
            poll_every: Duration::from_secs(price.poll_s),
            limits: Limits {
                age_ms_max: price.age_ms_max,
                spread_bps_max: price.spread_bps_max,
            },
            agreed_age_ms_max: u64::from(
                self.genesis
                    .policy
                    .as_ref()
                    .map_or(0, |it| it.price_age_ms_max),
            ),
        };
        Ok(exchange_rates::start(self.common.clone(), config)?)
    }

    fn coins(&self, store: Store) -> Result<Running, WorkersError> {
        let resting_coins = move || -> Vec<coin_watch::Coin> {
            let all = query::resting_coins(&store.snapshot()).into_iter();
            all.filter_map(|coin| {
                Some(coin_watch::Coin {
                    outpoint: (Hash::from_slice(&coin.outpoint.txid)?, coin.outpoint.vout),
                    script: coin.script,
                })
            })
            .collect()
        };
        Ok(coin_watch::start(
            &self.backends,
            self.chain_genesis()?,
            self.config.log.dir.join(log_folder::COINS),
            resting_coins,
        )?)
    }

    /// Starts the payout worker, if the genesis allows payouts.
    fn payout(&self) -> Result<Option<Running>, WorkersError> {
        if self.genesis.payouts.is_none() {
            return Ok(None);
        }
        let config = PayoutConfig::new(self.backends.clone(), self.chain_genesis()?);
        Ok(Some(payout::start(self.common.clone(), config)?))
    }

    /// Starts the invoice worker, if the settings name a Lightning node.
    fn lightning(&self) -> Result<Option<Running>, WorkersError> {
        let genesis = &self.genesis;
        let Some(kind) = lightning::kind(&self.config, &genesis.network)? else {
            return Ok(None);
        };
        let config = invoice_worker::Config {
            kind,
            name: genesis.name.clone(),
            low_sats: self.config.lightning.low_sats,
            former_secret: dctrl_auth::Identity::load(&dctrl_recovery::keys::former(&self.config))
                .ok()
                .map(|it| it.seed()),
        };
        let started = invoice_worker::start(self.common.clone(), config);
        Ok(Some(started.map_err(dctrl_workers::StartError::from)?))
    }

    fn chain_genesis(&self) -> Result<Hash, WorkersError> {
        let hash = self.genesis.chain_genesis_hash.as_slice();
        <[u8; 32]>::try_from(hash)
            .map(Hash)
            .map_err(|_| WorkersError::Network("chain_genesis_hash has not 32 bytes".into()))
    }

    pub(super) fn chain(&self) -> Result<Running, WorkersError> {
        let genesis = &self.genesis;
        let network = Network::from_str(&genesis.network)
            .map_err(|error| WorkersError::Network(error.to_string()))?;
        let hash = self.chain_genesis()?;
        let mut config = ChainNotifierConfig::new(self.backends.clone(), network, hash);
        config.cursor = Some(self.config.log.dir.join(log_folder::CURSOR));
        Ok(chain_notifier::start(self.common.clone(), config)?)
    }
}
