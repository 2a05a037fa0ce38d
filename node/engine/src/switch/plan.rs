//! Which state a waiting node copies next, and which blocks it would switch after.

use std::{cmp::Reverse, time::Duration};

use dctrl_consensus::{BlockHeader, Digest};
use dctrl_proto::protocol_version::NEWEST;
use dctrl_store::StoreError;

use super::{
    Switch,
    copy::Order,
    peers::{Genuine, Peer},
    serve::has_block,
    wire::Choice,
};

/// How long a voter waits for the absent ones, before it gives up a block that too few vouch for.
pub(super) const GRACE: Duration = Duration::from_secs(60);

pub(super) fn choice(last: Option<&BlockHeader>) -> Choice {
    Choice {
        height: last.map_or(0, |it| it.index),
        header_hash: last.map_or(Digest::ZERO, BlockHeader::hash).0.to_vec(),
        version: NEWEST,
    }
}

pub(super) fn names(choice: &Choice, header: Option<&BlockHeader>) -> bool {
    choice.header_hash == header.map_or(Digest::ZERO, BlockHeader::hash).0
}

impl Switch {
    /// The genuine blocks whose states this node has, the highest last. `None` is the genesis.
    fn held(&self) -> impl Iterator<Item = Option<&BlockHeader>> {
        let headers = self.own.offers.iter().map(|it| &it.header);
        let genuine = headers.filter(|it| self.peers.genuine.contains_key(&it.hash()));
        let genesis = self.own.last.is_none().then_some(None);
        genesis.into_iter().chain(genuine.map(Some))
    }

    /// Whether this node may let go of its last blocks, unless somebody else vouches for them. A final
    /// block has f + 1 honest signers, so that is certain once all voters have reported.
    pub(super) fn has_waited(&self, now: Duration) -> bool {
        self.absent().next().is_none() || self.has_quorum_since.is_some_and(|it| now >= it + GRACE)
    }

    /// The choices that lose no block which may have been final, the highest last.
    pub(super) fn acceptable(&self, now: Duration) -> Vec<Choice> {
        if self.has_quorum_since.is_none() {
            return Vec::new();
        }
        // A peer that fails to hand over its state counts as one of the faulty.
        let reliable = self.peers.all.values().filter(|peer| peer.failures == 0);
        let offered = reliable
            .filter(|peer| peer.is_there(now) || !self.has_waited(now))
            .flat_map(|peer| self.peers.genuine_of(peer));
        let held = Vec::from_iter(self.held().map(choice));
        let heights = offered.map(|it| it.proof.header.index);
        let floor = heights
            .chain(held.iter().map(|it| it.height))
            .chain([self.peers.final_height])
            .chain((!self.has_waited(now)).then(|| self.own.height()))
            .max();
        Vec::from_iter(held.into_iter().filter(|it| Some(it.height) >= floor))
    }

    /// Whether to copy this block's state from this peer, and if so, whether it becomes the store's.
    fn wants(&self, block: &Genuine, peer: &Peer) -> Result<Option<bool>, StoreError> {
        let (header, own) = (&block.proof.header, &self.own);
        let decided = self.agreement.decided();
        let is_known = has_block(&self.store.snapshot(), header)?;
        let has_certificates = peer.final_height.min(header.index) > own.final_height;
        let is_new = own.last.as_ref() != Some(header) || has_certificates;
        if block.is_final
            && is_new
            && header.index > own.final_height
            && (header.index >= own.height() || !is_known)
            && decided.is_none_or(|it| header.index >= it.height)
        {
            return Ok(Some(true));
        }
        let best = self.held().last().flatten().map_or(0, |it| it.index);
        Ok(match decided {
            Some(decided) => (names(decided, Some(header)) && is_new).then_some(true),
            None if header.index > own.height() => Some(true),
            None => (is_known && header.index > best).then_some(false),
        })
    }

    /// The best state to copy, from a peer that has the blocks before it and has failed least.
    pub(super) fn next_order(&self, now: Duration) -> Result<Option<Order>, StoreError> {
        let present = || self.peers.all.iter().filter(|(_, it)| it.is_there(now));
        let (mut orders, mut may_skip) = (Vec::new(), true);
        for (source, peer) in present().filter(|(_, it)| now >= it.rests_until) {
            // The decision proves its block, even if the vouchers have not arrived here.
            let decided = self.agreement.decided().into_iter().flat_map(|choice| {
                let offers = peer.offers.iter();
                let named = offers.filter(|it| names(choice, Some(&it.header)));
                named.cloned().map(|proof| Genuine {
                    proof,
                    is_final: false,
                })
            });
            for block in self.peers.genuine_of(peer).cloned().chain(decided) {
                let Some(adopts) = self.wants(&block, peer)? else {
                    continue;
                };
                let (target, height) = (block.proof.header.clone(), block.proof.header.index);
                // Of the bases, the lowest leaves the most to replay.
                let is_base = block.is_final && peer.report.position.is_none();
                let worth = if is_base { u64::MAX - height } else { height };
                let rank = (
                    !peer.lacks_blocks,
                    worth,
                    block.is_final,
                    Reverse(peer.failures),
                );
                may_skip &= peer.lacks_blocks || peer.failures > 0;
                let order = Order {
                    source: *source,
                    adopts,
                    may_skip,
                    failures: peer.failures,
                    target,
                };
                orders.push((rank, order));
            }
        }
        let best = orders.into_iter().max_by_key(|(rank, _)| *rank);
        Ok(best.map(|(_, order)| Order { may_skip, ..order }))
    }
}
