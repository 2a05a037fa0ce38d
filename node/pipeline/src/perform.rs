//! What consensus asks for, done: into the batch, to the network, to the
//! application.

use std::collections::VecDeque;

use dctrl_consensus::{Certificate, Install, Output};

use crate::{Application, Batch, Diverged, Pipeline, Question, Superseded, Surroundings};

impl<A: Application, W: Surroundings<A>> Pipeline<A, W> {
    pub(crate) fn perform(
        &mut self,
        around: &mut W,
        output: Output,
        queue: &mut VecDeque<Output>,
    ) -> Result<(), A::Error> {
        match output {
            Output::Persist(record) => {
                self.filling.any = true;
                self.filling.bytes += record.bytes.len();
                self.filling.through = self.filling.through.max(Some(record.number));
                self.batch.record(record.number, record.bytes);
            }
            Output::Send { to, message } => self.send(to, message),
            Output::Execute(block) => {
                self.pass_checkpoint(around, queue)?;
                // Peers need not wait for that.
                self.release(around);
                self.execute(around, &block, queue)?;
            }
            Output::Final(certificate) => self.keep_certificate(around, &certificate),
            Output::Epoch(epoch) => self.begin(around, epoch),
            Output::Prune { through } => {
                self.batch.prune(through);
                self.filling.any = true;
            }
            Output::ServeBlocks {
                to,
                index,
                offset,
                room,
            } => {
                around.serve(
                    to,
                    Question::Blocks {
                        index,
                        offset,
                        room,
                    },
                );
            }
            Output::ServeState { to, question } => around.serve(to, Question::State(question)),
            Output::Install(Install::Finish(finish)) => self.take_over(around, &finish, queue)?,
            Output::Install(step) => around.install(step),
            Output::WakeAt(at) => self.wake_at = Some(at),
            Output::Evidence(proof) => around.forked(proof),
            Output::Entrusted { from, transaction } => {
                self.application.entrusted(from, &transaction);
            }
            Output::Refused { from, reason } => around.refused(from, reason),
            Output::Amnesia { seq } => around.set_back(seq),
            Output::Superseded(Certificate { header, .. }) => {
                return Err(Superseded {
                    index: header.index,
                    time_ms: header.time.as_millis(),
                }
                .into());
            }
            Output::Diverged { index, .. } => return Err(Diverged { index }.into()),
        }
        Ok(())
    }

    fn keep_certificate(&mut self, around: &mut W, certificate: &Certificate) {
        around.certified(certificate);
        let height = certificate.header.index;
        self.batch.certificate(height, &certificate.encode());
        self.filling.any = true;
        self.filling.certified = self.filling.certified.max(Some(height));
        if certificate.header.seals() {
            self.seal = Some(certificate.clone());
            self.filling.checkpoint |= around.wants(&certificate.header);
        }
    }
}
