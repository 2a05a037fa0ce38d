//! Cuts a store back to an earlier block, and adds a recovery block to it.

use dctrl_consensus::{Block, Roster, RosterStep, recovery};
use dctrl_ledger::Applied;
use dctrl_pipeline::{Batch as _, History};
use dctrl_proto::v1::BlockPayload;
use prost::Message;

use super::{Batch, Entry, Store, entries};

impl Store {
    /// Keeps only the blocks up to `height`, which have to be final.
    pub(crate) fn go_back_to(&mut self, height: u64) -> Result<(), String> {
        let mut batch = Batch::default();
        for frame in self.disk.frames() {
            for entry in entries(&frame[size_of::<u64>()..]).flatten() {
                match entry {
                    Entry::Executed(at, changes, outputs) if at <= height => {
                        let Ok(payload) = self.block(at);
                        batch.block(
                            at,
                            payload.unwrap_or_default(),
                            &self.blocks[&at].header.encode(),
                        );
                        batch.executed(at, &changes, &outputs);
                        batch.certificate(at, &self.certificates[&at]);
                    }
                    Entry::RosterStep(number, step) => batch.roster_step(number, &step),
                    _ => {}
                }
            }
        }
        self.give_up();
        self.commit(batch)
    }

    pub(crate) fn append_recovery(
        &mut self,
        block: &Block,
        applied: &Applied,
        before: &Roster,
        step: &RosterStep,
    ) -> Result<(), String> {
        let (mut batch, certificate) = (Batch::default(), &step.certificate);
        let (header, steps) = (&certificate.header, std::slice::from_ref(step));
        for record in recovery::records(self.last_record, header, header.index, before, steps) {
            batch.record(record.number, record.bytes);
        }
        let transactions = block
            .transactions
            .iter()
            .map(|it| it.bytes.to_vec())
            .collect();
        batch.block(
            block.index,
            BlockPayload { transactions }.encode_to_vec(),
            &certificate.header.encode(),
        );
        batch.executed(block.index, &applied.changes, &applied.outputs);
        batch.certificate(block.index, &certificate.encode());
        batch.roster_step(step.next.number, &step.encode());
        self.commit(batch)
    }
}
