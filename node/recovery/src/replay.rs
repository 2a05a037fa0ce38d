//! Verifies final blocks and applies them to a store, for a rewind or an auditor's copy.

use dctrl_consensus::{BlockHeader, Digest, RosterStep};
use dctrl_ledger::{ChangeSet, Changed, replay};
use dctrl_pipeline::roster_of;
use dctrl_proto::v1::{BlockPayload, FinalBlock};
use dctrl_store::Store;
use prost::Message;

/// A batch ends after this many bytes of outputs. The caller passes the remaining blocks again.
const BATCH_OUTPUT_BYTES_MAX: usize = 16 << 20;

/// Applies and stores one batch of blocks. It stops at an invalid block, and returns its fault.
pub fn apply(store: &Store, blocks: Vec<FinalBlock>) -> anyhow::Result<Option<replay::Wrong>> {
    let (state, mut changes, mut batch) = (store.snapshot(), ChangeSet::new(), store.begin());
    let last = state
        .header(state.height()?)?
        .map(|bytes| BlockHeader::decode(&bytes))
        .transpose()?;
    let (mut previous, mut wrong) = (last.map_or(Digest::ZERO, |header| header.hash()), None);
    let (mut output_bytes, pinned) = (0, state.pinned()?);
    for block in blocks {
        let (certificate, applied) =
            match replay::next(&Changed::new(&state, &changes), previous, &block, &pinned) {
                Ok(both) => both,
                Err(why) => {
                    wrong = Some(why);
                    break;
                }
            };
        let (height, transactions) = (certificate.header.index, block.transactions);
        previous = certificate.header.hash();
        batch.block(
            height,
            BlockPayload { transactions }.encode_to_vec(),
            &certificate.header.encode(),
        );
        batch
            .state(&applied.changes)
            .outputs(height, &applied.outputs)
            .executed(height)
            .certificate(height, &block.certificate);
        if let Some(next) = applied.next_roster.as_ref().and_then(roster_of) {
            batch.roster_step(next.number, &RosterStep { certificate, next }.encode());
        }
        changes.extend(applied.changes);
        output_bytes += applied.outputs.iter().map(Vec::len).sum::<usize>();
        if output_bytes > BATCH_OUTPUT_BYTES_MAX {
            break;
        }
    }
    if !changes.is_empty() {
        store.commit(batch)?;
    }
    Ok(wrong)
}
