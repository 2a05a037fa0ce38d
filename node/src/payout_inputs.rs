//! Fetches the transactions that a payout spends, which its signers need. Each request opens its
//! own connection to the bitcoin backends.

use std::sync::Arc;

use bitcoin::{Transaction, consensus};
use dctrl_api::Transactions;
use dctrl_bitcoin::{ChainAdaptor, ChainError, ChainSource, Hash, Tip};
use dctrl_proto::v1::{PayoutOrigin, Refusal, RefusalCode};
use dctrl_settings::Chain;

/// The largest answer that a signer accepts.
const BYTES_MAX: usize = 2 * 1024 * 1024;

/// The function through which the API fetches them.
pub(crate) fn reader(chain: Chain) -> Transactions {
    Arc::new(move |origins| {
        let adaptor = chain
            .backends()
            .and_then(|backends| ChainAdaptor::new(&backends))
            .map_err(|error| unavailable(&error))?;
        // This selects a backend. The others are asked only if it lacks a transaction.
        adaptor.tip().map_err(|error| unavailable(&error))?;
        read(origins, |txid, block| adaptor.raw_transaction(txid, block))
    })
}

fn read(
    origins: &[PayoutOrigin],
    ask: impl Fn(Hash, Option<Tip>) -> Result<Option<Vec<u8>>, ChainError>,
) -> Result<Vec<Vec<u8>>, Refusal> {
    let mut found = Vec::new();
    let mut bytes = 0;
    for origin in origins {
        let txid = Hash::from_slice(&origin.txid).unwrap_or_default();
        let raw = ask(txid, block(origin))
            .map_err(|error| unavailable(&error))?
            .ok_or_else(|| unavailable(&ChainError::NotFound(format!("transaction {txid}"))))?;
        let raw = without_witness(&raw).ok_or_else(|| {
            let what = "raw transaction";
            let detail = txid.to_string();
            unavailable(&ChainError::Malformed { what, detail })
        })?;
        bytes += raw.len();
        if bytes > BYTES_MAX {
            let message = format!(
                "What made the inputs has more than {BYTES_MAX} bytes, which is more than signers \
                 read."
            );
            let rule = "payout.inputs";
            return Err(Refusal::rule(RefusalCode::Exhausted, rule, message));
        }
        found.push(raw);
    }
    Ok(found)
}

/// The block that contains the transaction, as the federation has agreed.
fn block(origin: &PayoutOrigin) -> Option<Tip> {
    let hash = Hash::from_slice(&origin.block_hash)?;
    let height = origin.block_height;
    Some(Tip { height, hash })
}

/// Removes the witnesses, which are most of a transaction's bytes and do not affect its id.
fn without_witness(raw: &[u8]) -> Option<Vec<u8>> {
    let mut transaction: Transaction = consensus::deserialize(raw).ok()?;
    for input in &mut transaction.input {
        input.witness.clear();
    }
    Some(consensus::serialize(&transaction))
}

/// A refusal that lets the client try another node.
fn unavailable(error: &ChainError) -> Refusal {
    let message = format!("This node cannot show what made the inputs: {error}.");
    Refusal::rule(RefusalCode::Unavailable, "payout.inputs", message)
}

#[cfg(test)]
mod tests {
    use bitcoin::{
        Amount, OutPoint, ScriptBuf, Sequence, TxIn, TxOut, Witness, absolute::LockTime,
        transaction::Version,
    };

    use super::*;

    fn transaction(script_bytes: usize) -> Transaction {
        Transaction {
            version: Version::TWO,
            lock_time: LockTime::ZERO,
            input: vec![TxIn {
                previous_output: OutPoint::null(),
                script_sig: ScriptBuf::new(),
                sequence: Sequence::MAX,
                witness: Witness::from_slice(&[[7; 64]]),
            }],
            output: vec![TxOut {
                value: Amount::from_sat(5_000),
                script_pubkey: ScriptBuf::from_bytes(vec![1; script_bytes]),
            }],
        }
    }

    fn origin(transaction: &Transaction) -> PayoutOrigin {
        PayoutOrigin {
            txid: Hash::from_internal(*transaction.compute_txid().as_ref())
                .0
                .to_vec(),
            block_height: 7,
            block_hash: vec![8; 32],
            spends: Vec::new(),
        }
    }

    #[test]
    fn what_made_an_input_is_asked_by_its_block_and_comes_without_witnesses() {
        let made = transaction(22);
        let found = read(&[origin(&made)], |_, block| {
            let agreed = Tip {
                height: 7,
                hash: Hash([8; 32]),
            };
            assert_eq!(block, Some(agreed));
            Ok(Some(consensus::serialize(&made)))
        });
        let found = found.expect("the backend has it");
        let read: Transaction = consensus::deserialize(&found[0]).expect("a transaction");
        assert_eq!(read.compute_txid(), made.compute_txid());
        assert!(read.input[0].witness.is_empty());
    }

    #[test]
    fn another_node_is_asked_for_what_is_missing_and_none_for_too_much() {
        let code = |made: Transaction, answer: Option<Vec<u8>>| {
            let refused = read(&[origin(&made)], |_, _| Ok(answer.clone()));
            refused.expect_err("it is not all there").code()
        };
        assert_eq!(code(transaction(22), None), RefusalCode::Unavailable);
        let long = transaction(BYTES_MAX);
        let bytes = consensus::serialize(&long);
        assert_eq!(code(long, Some(bytes)), RefusalCode::Exhausted);
    }
}
