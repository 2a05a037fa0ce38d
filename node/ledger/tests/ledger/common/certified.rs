//! What the nodes of a test's federation sign.

use dctrl_consensus::certificate::{HEADER_VERSION, signing_bytes};
use dctrl_consensus::{
    BlockHeader, Certificate, Digest, NodeIndex, Roster, Signature, Timestamp, merkle,
};
use dctrl_ledger::{query, replay};

use super::{Federation, Key};

/// Signed by those of its roster whose seeds are named.
pub(crate) fn signed(header: BlockHeader, roster: &Roster, seeds: &[u8]) -> Certificate {
    let sign = |seed: &u8| {
        let key = Key::new(*seed);
        let seat = roster
            .members
            .iter()
            .position(|one| one.key.0[..] == key.public())
            .unwrap();
        (
            NodeIndex(seat as u16),
            Signature(key.sign(&signing_bytes(&header.hash())).try_into().unwrap()),
        )
    };
    let mut signatures: Vec<_> = seeds.iter().map(sign).collect();
    signatures.sort_by_key(|(seat, _)| *seat);
    Certificate {
        standby: None,
        header,
        signatures,
    }
}

impl Federation {
    pub(crate) fn signers(&self) -> Roster {
        let present = query::roster(&self.state);
        replay::roster(present.number, &present.nodes).unwrap()
    }

    /// Of the last block, as this roster has ordered it.
    pub(crate) fn header(&self, roster: &Roster) -> BlockHeader {
        let last = self.last.as_ref().unwrap();
        BlockHeader {
            version: HEADER_VERSION,
            cluster: replay::cluster(&self.cluster),
            epoch: roster.number,
            index: self.height,
            round: self.height,
            time: Timestamp::from_millis(self.log.last().unwrap().0),
            previous: Digest::ZERO,
            payload_root: merkle::root(&self.log.last().unwrap().1),
            state_digest: Digest(last.state_digest),
            outputs_root: merkle::root(&last.outputs),
            roster: roster.hash(),
            next_roster: last
                .next_roster
                .as_ref()
                .map_or(Digest::ZERO, |_| self.signers().hash()),
        }
    }
}
