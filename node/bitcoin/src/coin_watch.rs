//! Raises an alert when a coin that no approved payout has is spent.
//!
//! It compares the inputs of each block with the wallet's coins. It stores nothing, so after a
//! restart it knows only of the last few hours. `dctrl audit` checks every coin.

use std::collections::BTreeSet;
use std::time::Duration;

use dctrl_client::worker::{Health, Running};

use crate::{Backends, ChainAdaptor, ChainError, ChainSource, Hash, StartError};

const POLL: Duration = Duration::from_secs(60);
/// A block is read with so many above it, since only then are its own coins free in the ledger.
const BLOCKS_ABOVE: u32 = 6;
/// The blocks that are read again after a start.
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

/// Starts the worker. `resting_coins` returns a bounded number of coins that no approved payout has.
///
/// # Errors
/// If the configuration is unusable.
pub fn start(
    backends: &Backends,
    genesis_hash: Hash,
    resting_coins: impl Fn() -> Vec<Coin> + Send + 'static,
) -> Result<Running, StartError> {
    let mut running = Running::new("coins", Health::default());
    let (health, stop) = (running.health(), running.stop_flag());
    let adaptor = ChainAdaptor::new(backends)?;
    adaptor.expect(genesis_hash);
    running.spawn(move || {
        let mut watch = CoinWatch::default();
        while !stop.wait(POLL) {
            // A failing backend has an alert of its own.
            if let Err(error) = watch.step(&adaptor, &resting_coins, &health) {
                tracing::debug!(%error, "the wallet's coins were not checked");
            }
        }
    })?;
    Ok(running)
}

#[derive(Default)]
struct CoinWatch {
    /// The height of the last block that was read.
    height: Option<u32>,
    /// The scripts that the backend has been asked to follow.
    scripts: BTreeSet<Vec<u8>>,
    spent: BTreeSet<(Hash, u32)>,
}

impl CoinWatch {
    /// Reads at most one block, and updates the alert.
    fn step(
        &mut self,
        chain: &dyn ChainSource,
        resting_coins: &dyn Fn() -> Vec<Coin>,
        health: &Health,
    ) -> Result<(), ChainError> {
        let newest = chain.tip()?.height.saturating_sub(BLOCKS_ABOVE);
        let next = *self
            .height
            .get_or_insert(newest.saturating_sub(BLOCKS_BACK))
            + 1;
        if next > newest && self.spent.is_empty() {
            return Ok(());
        }
        let coins = resting_coins();
        let resting: BTreeSet<_> = coins.iter().map(|coin| coin.outpoint).collect();
        if next <= newest {
            let inputs = self.inputs(chain, next, coins)?;
            self.spent.extend(inputs);
            self.height = Some(next);
        }
        // This also ends the alert of a node that was behind, and has now learned of the payout.
        self.spent.retain(|outpoint| resting.contains(outpoint));
        match self.spent.first() {
            Some((txid, vout)) => health.raise(
                CAUSE,
                format!(
                    "The wallet's coin {txid}:{vout} was spent without a payout, so the copayers' \
                     keys may have been stolen. Run `dctrl audit` to check all coins."
                ),
            ),
            None => health.clear(CAUSE),
        }
        Ok(())
    }

    /// What the block at this height spends, at least of these coins.
    fn inputs(
        &mut self,
        chain: &dyn ChainSource,
        height: u32,
        coins: Vec<Coin>,
    ) -> Result<Vec<(Hash, u32)>, ChainError> {
        if coins.is_empty() {
            return Ok(Vec::new());
        }
        let scripts = coins.into_iter().map(|coin| coin.script);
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

    #[test]
    fn spending_a_free_coin_raises_an_alert_until_a_payout_explains_it() {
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
        chain.mine(1 + BLOCKS_ABOVE).unwrap();
        let (mut watch, health) = (CoinWatch::default(), Health::default());
        let both = || vec![kept.clone(), stolen.clone()];
        for is_ok in [true, false, false] {
            watch.step(&chain, &both, &health).unwrap();
            assert_eq!(health.is_ok(), is_ok);
        }
        assert!(health.troubles()[0].contains(&stolen.outpoint.0.to_string()));
        watch.step(&chain, &|| vec![kept.clone()], &health).unwrap();
        assert!(health.is_ok());
    }
}
