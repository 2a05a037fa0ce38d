//! The whole transactions that made what a payout spends.
//!
//! A child spends the change of a payout that may wait for its block: that one
//! is in the state. All others are asked of the bitcoin backend, by the block in
//! which the federation has agreed on them.

use std::collections::BTreeSet;

use dctrl_ledger::query;
use dctrl_proto::v1::{Payout, PayoutInputs, PayoutOrigin, Refusal};
use dctrl_store::Snapshot;

use crate::{gateway::Transactions, read::ReadError};

/// What is known of them from the state.
#[derive(Debug, Default)]
pub(crate) struct Made {
    height: u64,
    /// Raw, of our own.
    own: Vec<Vec<u8>>,
    /// Still to be looked up.
    others: Vec<PayoutOrigin>,
}

/// Where the coins of a payout's newest transaction come from.
pub(crate) fn made(snapshot: &Snapshot<'_>, id: &str) -> Result<Made, ReadError> {
    let payout = query::payout(snapshot, id)?;
    let parent = payout.parent.as_ref().map(|parent| &parent.payout_id);
    let parent = parent.map(|id| query::payout(snapshot, id)).transpose()?;
    Ok(Made {
        height: snapshot.height()?,
        ..of(&payout, parent.as_ref())
    })
}

fn of(payout: &Payout, parent: Option<&Payout>) -> Made {
    let mut made = Made::default();
    for txid in spent(payout) {
        let versions = parent.into_iter().flat_map(|parent| &parent.versions);
        let mut signed = versions.filter(|version| !version.transaction.is_empty());
        match signed.find(|version| version.txid == txid) {
            Some(version) => made.own.push(version.transaction.clone()),
            None => made.others.push(origin(payout, txid)),
        }
    }
    made
}

/// The transactions whose outputs it spends, each once.
fn spent(payout: &Payout) -> BTreeSet<Vec<u8>> {
    let newest = payout.versions.last();
    let inputs = newest.into_iter().flat_map(|version| &version.inputs);
    let outpoints = inputs.filter_map(|input| input.outpoint.as_ref());
    outpoints.map(|outpoint| outpoint.txid.clone()).collect()
}

fn origin(payout: &Payout, txid: Vec<u8>) -> PayoutOrigin {
    let known = payout.origins.iter().find(|origin| origin.txid == txid);
    known.cloned().unwrap_or_else(|| PayoutOrigin {
        txid,
        ..PayoutOrigin::default()
    })
}

impl Made {
    /// With what the bitcoin backend has. Blocks until it answers.
    pub(crate) fn complete(self, lookup: &Transactions) -> Result<PayoutInputs, Refusal> {
        let mut transactions = self.own;
        if !self.others.is_empty() {
            transactions.extend(lookup(&self.others)?);
        }
        Ok(PayoutInputs {
            height: self.height,
            transactions,
        })
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use dctrl_proto::v1::{Outpoint, PayoutInput, PayoutVersion};

    use super::*;

    fn payout(txids: &[u8]) -> Payout {
        let input = |(txid, vout): (&u8, u32)| PayoutInput {
            outpoint: Some(Outpoint {
                txid: vec![*txid; 32],
                vout,
            }),
            ..PayoutInput::default()
        };
        let origin = |txid: &u8| PayoutOrigin {
            txid: vec![*txid; 32],
            block_height: u32::from(*txid),
            ..PayoutOrigin::default()
        };
        Payout {
            versions: vec![PayoutVersion {
                inputs: txids.iter().zip(0..).map(input).collect(),
                ..PayoutVersion::default()
            }],
            origins: txids.iter().map(origin).collect(),
            ..Payout::default()
        }
    }

    /// A backend whose transactions are an id and the height of its block.
    fn backend() -> Transactions {
        Arc::new(|origins| {
            let heights = origins
                .iter()
                .map(|one| vec![one.txid[0], one.block_height.to_be_bytes()[3]]);
            Ok(heights.collect())
        })
    }

    #[test]
    fn each_transaction_is_asked_for_once_by_its_block() {
        let made = of(&payout(&[5, 6, 5]), None);
        let found = made.complete(&backend()).expect("the backend has all");
        assert_eq!(found.transactions, [[5, 5], [6, 6]]);
    }

    #[test]
    fn a_child_finds_what_it_lifts_in_the_state() {
        let parent = Payout {
            versions: vec![PayoutVersion {
                txid: vec![5; 32],
                transaction: vec![1, 2, 3],
                ..PayoutVersion::default()
            }],
            ..Payout::default()
        };
        let nobody: Transactions = Arc::new(|_| panic!("it waits, and is in no block"));
        let made = of(&payout(&[5]), Some(&parent));
        let found = made.complete(&nobody).expect("nobody is asked");
        assert_eq!(found.transactions, [[1, 2, 3]]);
    }
}
