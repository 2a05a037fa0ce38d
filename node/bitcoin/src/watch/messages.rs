//! Where a payment is, in the words of the federation's messages.

use dctrl_proto::v1::{Outpoint, PaymentDoubts, PaymentObserve, PaymentView, Sats};

use super::{Hash, Key, Known, Location, Tip};

pub(super) fn key(outpoint: &Outpoint) -> Option<Key> {
    Some((Hash::from_slice(&outpoint.txid)?, outpoint.vout))
}

pub(super) fn location_of(view: PaymentView, height: u32, hash: &[u8]) -> Option<Location> {
    match view {
        PaymentView::InMempool => Some(Location::Mempool),
        PaymentView::InBlock => Some(Location::Block(Tip {
            height,
            hash: Hash::from_slice(hash)?,
        })),
        PaymentView::Absent => Some(Location::Absent),
        PaymentView::Unspecified => None,
    }
}

pub(super) fn observation(key: Key, known: &Known) -> PaymentObserve {
    let (view, block) = match known.location {
        Location::Mempool => (PaymentView::InMempool, None),
        Location::Block(tip) => (PaymentView::InBlock, Some(tip)),
        Location::Absent | Location::Unchecked => (PaymentView::Absent, None),
    };
    PaymentObserve {
        outpoint: Some(Outpoint {
            txid: key.0.0.to_vec(),
            vout: key.1,
        }),
        address_index: known.address_index,
        amount_sats: Sats(known.amount_sats),
        view: view.into(),
        block_height: block.map_or(0, |tip| tip.height),
        block_hash: block.map_or(Vec::new(), |tip| tip.hash.0.to_vec()),
        coinbase: known.coinbase,
        doubts: Some(known.view().1).filter(|doubts| *doubts != PaymentDoubts::default()),
    }
}
