//! The ordered PSBT as signers want it.
//!
//! All nodes have the same bytes of what is ordered; what is added here, where
//! it is handed out, changes nothing that is signed:
//!
//! - the wallet's extended keys (`PSBT_GLOBAL_XPUB`), from which a device makes
//!   the wallet that it asks its owner about;
//! - each input's whole previous transaction (`PSBT_IN_NON_WITNESS_UTXO`), which
//!   proves what the input is worth;
//! - no sighash type if it says the default: Bitcoin Core refuses to sign by
//!   a field that it was not told itself.

use std::collections::BTreeMap;

use bitcoin::consensus::deserialize;
use bitcoin::psbt::PsbtSighashType;
use bitcoin::sighash::EcdsaSighashType;
use bitcoin::{Psbt, Transaction, Txid};

use crate::Wallet;

/// A previous transaction pays another amount, or to somebody else, than the
/// ordered PSBT says: signing it would pay an unknown fee.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("Input {input} spends {outpoint}, which is not what the payout says of it.")]
pub struct Contradiction {
    /// The input's index.
    pub input: usize,
    /// What it spends.
    pub outpoint: bitcoin::OutPoint,
}

impl Wallet {
    /// The ordered PSBT for a signer, without previous transactions.
    #[must_use]
    pub fn for_signers(&self, ordered: &Psbt) -> Psbt {
        let mut psbt = ordered.clone();
        let keys = self.keys().iter();
        psbt.xpub = keys
            .map(|key| (key.xpub, (key.fingerprint, key.path.clone())))
            .collect();
        let default = PsbtSighashType::from(EcdsaSighashType::All);
        for input in &mut psbt.inputs {
            input.sighash_type = input.sighash_type.filter(|kind| *kind != default);
        }
        psbt
    }
}

/// Adds to each input the transaction that made it, of those in `raw`. Their source need not be
/// trusted: each must have the id that the input names. Returns the ids of missing transactions. If
/// any is missing, none is added, because a signer that needs one needs all.
///
/// # Errors
/// One of them shows that the payout is wrong about what an input is worth.
pub fn add_previous(psbt: &mut Psbt, raw: &[Vec<u8>]) -> Result<Vec<Txid>, Contradiction> {
    let read = raw.iter().filter_map(|bytes| deserialize(bytes).ok());
    let known: BTreeMap<Txid, Transaction> = read
        .map(|transaction: Transaction| (transaction.compute_txid(), without_witness(transaction)))
        .collect();
    let outpoints = psbt.unsigned_tx.input.iter().map(|one| one.previous_output);
    let outpoints: Vec<_> = outpoints.collect();
    let mut missing = Vec::new();
    for (input, outpoint) in outpoints.iter().enumerate() {
        let Some(transaction) = known.get(&outpoint.txid) else {
            missing.push(outpoint.txid);
            continue;
        };
        let vout = usize::try_from(outpoint.vout).unwrap_or(usize::MAX);
        if transaction.output.get(vout) != psbt.inputs[input].witness_utxo.as_ref() {
            let outpoint = *outpoint;
            return Err(Contradiction { input, outpoint });
        }
    }
    if missing.is_empty() {
        for (input, outpoint) in psbt.inputs.iter_mut().zip(&outpoints) {
            input.non_witness_utxo = known.get(&outpoint.txid).cloned();
        }
    }
    missing.sort_unstable();
    missing.dedup();
    Ok(missing)
}

/// Its id does not cover them, and they are most of its bytes.
fn without_witness(mut transaction: Transaction) -> Transaction {
    for input in &mut transaction.input {
        input.witness.clear();
    }
    transaction
}
