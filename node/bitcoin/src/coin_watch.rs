//! Raises an alert when a coin that no approved payout has is spent.
//!
//! It compares the inputs of each block with the wallet's coins. A file keeps the alert and the last
//! block, so that a restart forgets nothing and skips nothing.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use dctrl_client::subscriber::sealed;
use dctrl_client::worker::{Health, Running};
use serde::{Deserialize, Serialize};

use crate::{Backends, ChainAdaptor, ChainError, ChainSource, Hash, StartError};

const POLL: Duration = Duration::from_secs(60);
/// A block is read at once, and again with so many above it. By then the ledger has all coins that
/// it can spend, and another block may have taken its place.
const BLOCKS_ABOVE: u32 = 6;
/// The blocks that are read again if there is no file.
const BLOCKS_BACK: u32 = 36;
const CAUSE: &str = "spent";

/// One of the wallet's coins.
#[derive(Clone, Debug)]
pub struct Coin {
    /// Its transaction and its position there.
    pub outpoint: (Hash, u32),
    /// The script that it pays to.
    pub script: Vec<u8>,
}

/// Starts the worker. `resting_coins` returns the coins that no approved payout has.
///
/// # Errors
/// If the configuration is unusable.
pub fn start(
    backends: &Backends,
    genesis_hash: Hash,
    file: PathBuf,
    resting_coins: impl Fn() -> Vec<Coin> + Send + 'static,
) -> Result<Running, StartError> {
    let mut running = Running::new("coins", Health::default());
    let (health, stop) = (running.health(), running.stop_flag());
    let adaptor = ChainAdaptor::new(backends)?;
    adaptor.expect(genesis_hash);
    running.spawn(move || {
        let mut watch = CoinWatch::open(&file);
        watch.alert(&health);
        while !stop.wait(POLL) {
            // A failing backend has an alert of its own.
            if let Err(error) = watch.step(&adaptor, &resting_coins, &health) {
                tracing::debug!(%error, "the wallet's coins were not checked");
            }
            if let Err(error) = watch.save(&file) {
                tracing::warn!(%error, "the check of the wallet's coins was not saved");
            }
        }
    })?;
    Ok(running)
}

/// What the file holds.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct Progress {
    /// The height of the last block that was read for the second time.
    height: Option<u32>,
    /// The coins that were spent, each as `txid:vout`.
    spent: BTreeSet<String>,
}

#[derive(Default)]
struct CoinWatch {
    progress: Progress,
    saved: Progress,
    /// The height of the last block that was read for the first time.
    newest: u32,
    /// The scripts that the backend has been asked to follow.
    scripts: BTreeSet<Vec<u8>>,
}

fn name((txid, vout): &(Hash, u32)) -> String {
    format!("{txid}:{vout}")
}

impl CoinWatch {
    fn open(file: &Path) -> Self {
        let stored = fs::read(file).ok().and_then(|it| sealed::open(&it));
        Self {
            progress: stored.unwrap_or_default(),
            ..Self::default()
        }
    }

    fn save(&mut self, file: &Path) -> std::io::Result<()> {
        if self.progress != self.saved {
            let new = file.with_extension("new");
            fs::write(&new, sealed::seal(&self.progress)?)?;
            fs::File::open(&new)?.sync_all()?;
            fs::rename(&new, file)?;
            self.saved = self.progress.clone();
        }
        Ok(())
    }

    /// Reads the new blocks and at most one older block, and updates the alert.
    fn step(
        &mut self,
        chain: &dyn ChainSource,
        resting_coins: &dyn Fn() -> Vec<Coin>,
        health: &Health,
    ) -> Result<(), ChainError> {
        let tip = chain.tip()?.height;
        let deep = tip.saturating_sub(BLOCKS_ABOVE);
        let done = (self.progress.height).unwrap_or(deep.saturating_sub(BLOCKS_BACK));
        let older = (done < deep).then_some(done + 1);
        let heights = Vec::from_iter(older.into_iter().chain(self.newest.max(deep) + 1..=tip));
        if heights.is_empty() && self.progress.spent.is_empty() {
            return Ok(());
        }
        let coins = resting_coins();
        let resting = BTreeSet::from_iter(coins.iter().map(|coin| name(&coin.outpoint)));
        for height in heights {
            let inputs = self.inputs(chain, height, &coins)?;
            let spent = inputs.iter().map(name).filter(|it| resting.contains(it));
            self.progress.spent.extend(spent);
        }
        (self.progress.height, self.newest) = (Some(older.unwrap_or(done)), tip);
        // This also ends the alert of a node that was behind, and has now learned of the payout.
        self.progress.spent.retain(|it| resting.contains(it));
        self.alert(health);
        Ok(())
    }

    fn alert(&self, health: &Health) {
        match self.progress.spent.first() {
            Some(coin) => health.raise(
                CAUSE,
                format!(
                    "The wallet's coin {coin} was spent without a payout, so the copayers' \
                     keys may have been stolen. Run `dctrl audit` to check all coins."
                ),
            ),
            None => health.clear(CAUSE),
        }
    }

    /// What the block at this height spends, at least of these coins.
    fn inputs(
        &mut self,
        chain: &dyn ChainSource,
        height: u32,
        coins: &[Coin],
    ) -> Result<Vec<(Hash, u32)>, ChainError> {
        if coins.is_empty() {
            return Ok(Vec::new());
        }
        let scripts = coins.iter().map(|coin| coin.script.clone());
        let new: Vec<_> = scripts
            .filter(|it| self.scripts.insert(it.clone()))
            .collect();
        chain.follow(&new)?;
        match chain.block(height, chain.hash_at(height)?) {
            Ok(block) => Ok(block
                .transactions
                .into_iter()
                .flat_map(|it| it.inputs)
                .collect()),
            Err(ChainError::NotKept(_)) => Ok(Vec::new()),
            Err(error) => Err(error),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Output, Transaction, model::SimChain};

    /// A chain whose newest block spends the second of two coins.
    fn robbed() -> (SimChain, [Coin; 2]) {
        let mut chain = SimChain::default();
        let [kept, stolen] = [1, 2].map(|byte| Coin {
            outpoint: (chain.pay(vec![byte], 1_000).unwrap().txid, 0),
            script: vec![byte],
        });
        chain.mine(1).unwrap();
        let theft = Transaction {
            txid: Hash([9; 32]),
            coinbase: false,
            inputs: vec![stolen.outpoint],
            outputs: vec![Output {
                vout: 0,
                script: vec![3],
                amount_sats: 900,
            }],
        };
        chain.submit(theft).unwrap();
        chain.mine(1).unwrap();
        (chain, [kept, stolen])
    }

    #[test]
    fn spending_a_free_coin_raises_an_alert_at_once_and_until_a_payout_explains_it() {
        let (chain, coins) = robbed();
        let (mut watch, health) = (CoinWatch::default(), Health::default());
        for _ in 0..2 {
            watch.step(&chain, &|| coins.to_vec(), &health).unwrap();
            assert!(health.troubles()[0].contains(&coins[1].outpoint.0.to_string()));
        }
        watch
            .step(&chain, &|| coins[..1].to_vec(), &health)
            .unwrap();
        assert!(health.is_ok());
    }

    #[test]
    fn a_restart_neither_forgets_a_theft_nor_skips_one() {
        for is_noticed in [true, false] {
            let (mut chain, coins) = robbed();
            let folder = tempfile::tempdir().unwrap();
            let (file, mut watch) = (folder.path().join("coins"), CoinWatch::default());
            // If the ledger does not have the coin yet, only the second reading can find the theft.
            let known = || coins[..=usize::from(is_noticed)].to_vec();
            watch.step(&chain, &known, &Health::default()).unwrap();
            watch.save(&file).unwrap();
            chain.mine(50).unwrap();
            let (mut watch, health) = (CoinWatch::open(&file), Health::default());
            watch.alert(&health);
            assert_eq!(health.is_ok(), !is_noticed);
            for _ in 0..2 {
                watch.step(&chain, &|| coins.to_vec(), &health).unwrap();
            }
            assert!(!health.is_ok());
        }
    }
}
