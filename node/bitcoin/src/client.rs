//! What every backend can be asked.

use std::{collections::BTreeSet, fmt};

use dctrl_proto::v1::PaymentDoubts;

use super::{Block, ChainError, Hash, Hints, Sent, Tip, Transaction};

/// Largest list of the ids of a mempool, bytes. An id takes 67 in JSON, its transaction
/// more than 1000 of the mempool: a full one of the standard size (300 MB) makes 17 MB,
/// and one of 2 GB fits.
pub(super) const MEMPOOL_BYTES_MAX: u64 = 128 << 20;

/// A source of bitcoin chain data. Every answer reflects the current state.
///
/// The backends answer over the network, and so does a
/// [`ChainAdaptor`](super::ChainAdaptor) with the first healthy one of them; a
/// [`SimChain`](super::model::SimChain) in the same process answers at once.
pub trait ChainSource {
    /// The newest block.
    ///
    /// # Errors
    /// There is no answer, or the backend says that it has not caught up.
    fn tip(&self) -> Result<Tip, ChainError>;

    /// The hash of the block at a height of the present chain.
    ///
    /// # Errors
    /// There is no answer, or the chain is not that high.
    fn hash_at(&self, height: u32) -> Result<Hash, ChainError>;

    /// The block `hash` at `height`. Backends that index by script include only the transactions
    /// for the scripts passed to [`Self::follow`].
    ///
    /// # Errors
    /// There is no answer, or no such block, or it has been pruned.
    fn block(&self, height: u32, hash: Hash) -> Result<Block, ChainError>;

    /// Whether a block has ever been heard of. Backends that know blocks by
    /// height alone say whether it is in their present chain.
    ///
    /// # Errors
    /// There is no answer.
    fn knows_block(&self, block: Tip) -> Result<bool, ChainError>;

    /// The ids of the transactions in the mempool, or at least of those for the scripts passed to
    /// [`Self::follow`].
    ///
    /// # Errors
    /// There is no answer.
    fn mempool(&self) -> Result<Vec<Hash>, ChainError>;

    /// The reasons to distrust an unconfirmed transaction, or `None` if it is not in the mempool.
    ///
    /// # Errors
    /// There is no answer.
    fn in_mempool(&self, txid: Hash) -> Result<Option<PaymentDoubts>, ChainError>;

    /// A transaction from the mempool, or `None` if it is no longer there.
    ///
    /// # Errors
    /// There is no answer.
    fn mempool_transaction(&self, txid: Hash) -> Result<Option<Transaction>, ChainError>;

    /// The raw bytes of a transaction, which signers need for the coins that they spend. It must be
    /// in the mempool or in `block`, so that no transaction index is needed. `None` if no backend
    /// has it, and on the simulated chain, whose transactions have no bytes.
    ///
    /// # Errors
    /// There is no answer, or the block has been pruned.
    fn raw_transaction(
        &self,
        txid: Hash,
        block: Option<Tip>,
    ) -> Result<Option<Vec<u8>>, ChainError> {
        let _ = (txid, block);
        Ok(None)
    }

    /// The distinct mempool transactions that spend any of these outputs, or none if the backend
    /// cannot tell. Backends that index by script cover only the coins passed to
    /// [`Self::watch_coins`].
    ///
    /// # Errors
    /// There is no answer.
    fn mempool_spenders(&self, outputs: &[(Hash, u32)]) -> Result<Vec<Hash>, ChainError> {
        let _ = outputs;
        Ok(Vec::new())
    }

    /// Transactions that spend these coins must be shown in blocks and mempool from now on. A
    /// backend that shows whole blocks can ignore this.
    ///
    /// # Errors
    /// There is no answer.
    fn watch_coins(&self, coins: &BTreeSet<(Hash, u32)>) -> Result<(), ChainError> {
        let _ = coins;
        Ok(())
    }

    /// Adds scripts to watch. Returns the lowest block that must be fetched again, because it may
    /// have lacked transactions for one of these scripts, or for an older one that the backend
    /// learned of too late. A backend that returns whole blocks can ignore this.
    ///
    /// # Errors
    /// If there is no answer, or there are too many scripts. An adaptor remembers them and retries
    /// by itself.
    fn follow(&self, scripts: &[Vec<u8>]) -> Result<Option<u32>, ChainError> {
        let _ = scripts;
        Ok(None)
    }
}

/// One backend.
pub(super) trait Client: ChainSource + fmt::Debug + Send {
    /// Hands a signed transaction in, to be passed on. Handing it in again does
    /// no harm.
    fn broadcast(&self, raw: &[u8]) -> Result<Sent, ChainError>;

    /// The fee rate with which a transaction gets into one of the next `blocks`
    /// blocks, satoshi for 1000 virtual bytes; none if nobody knows one.
    fn fee_rate(&self, blocks: u16) -> Result<Option<u64>, ChainError>;

    /// Listens for hints. The first one is always a gap, because what
    /// happened before is unknown.
    fn hints(&self, context: &zmq::Context) -> Result<Hints, ChainError>;
}

/// Whether there is such a thing, of an answer that may be that there is none.
pub(super) fn found<T>(answer: Result<T, ChainError>) -> Result<Option<T>, ChainError> {
    match answer {
        Ok(answer) => Ok(Some(answer)),
        Err(ChainError::NotFound(_)) => Ok(None),
        Err(error) => Err(error),
    }
}
