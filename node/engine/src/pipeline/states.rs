//! The threads that read for other nodes, and that take over a state: the
//! pipeline waits for neither.
//!
//! `server` answers questions about blocks and states, one after the other; if its queue is full, a
//! question is dropped and the peer asks again. `states` does the slow work: it cuts the state of a
//! seal into chunks, keeps the chunks of a state that this node takes over, and checks the whole.
//! Both notify the pipeline with commands.
//!
//! Consensus decides which peers and states to trust.

use std::{
    sync::{
        Arc, Mutex, PoisonError,
        mpsc::{Receiver, SyncSender, sync_channel},
    },
    thread::{self, JoinHandle},
};

use dctrl_consensus::{
    BlockHeader, Certificate, Digest, Finish, Input, Install, InstallProgress, Limits, Message,
    PublicKey, RosterStep,
    snapshot::{
        SEALS_OFFERED_MAX, SealOffer, StateAnswer, StateQuestion, manifest_answer, steps_answer,
    },
};
use dctrl_pipeline::{BlockServer, Question, Unusable};
use dctrl_store::{
    CheckedState, InstallError, Retention, Seal, StateExport, StateInstall, Store, StoreError,
};

use super::{PipelineHandle, StoredBlocks};

/// Questions of peers that wait for an answer.
const QUESTIONS_MAX: usize = 64;
/// Answers that wait to be sent, of a megabyte at most.
const ANSWERS_MAX: usize = 4;
/// Steps of a take-over that wait: consensus hands out a few chunks at once.
const STEPS_MAX: usize = 64;

/// What takes long.
enum Work {
    /// A state has been kept aside, perhaps, and blocks may be forgotten.
    Refresh { final_height: u64 },
    /// Take over a state.
    Install(Install),
}

/// How a take-over goes on.
struct Progress {
    manifest: Digest,
    progress: InstallProgress,
    /// The state that can become the present one.
    checked: Option<CheckedState>,
}

/// A state that is offered to peers.
#[derive(Clone)]
struct Offered {
    certificate: Certificate,
    manifest: Digest,
    export: StateExport,
}

type Offers = Arc<Mutex<Vec<Offered>>>;

/// The pipeline's end of the threads. Dropping it ends them.
pub(crate) struct States {
    /// `None` only while it is dropped.
    questions: Option<SyncSender<(PublicKey, Question)>>,
    work: Option<SyncSender<Work>>,
    answers: Option<Receiver<Input>>,
    reported: Option<Receiver<Progress>>,
    /// A state that was taken over and checked.
    checked: Option<CheckedState>,
    /// Which seals' states are kept aside; `None` for none.
    worth: Option<Worth>,
    threads: Vec<JoinHandle<()>>,
}

impl States {
    /// Blocks that are not to be kept are deleted once a state after them is offered.
    pub(crate) fn start(
        store: &Store,
        handle: &PipelineHandle,
        keep_blocks: Retention,
        worth: Option<Worth>,
    ) -> std::io::Result<Self> {
        let offers = Offers::default();
        let (questions, asked) = sync_channel(QUESTIONS_MAX);
        let (work, to_do) = sync_channel(STEPS_MAX);
        let (answer, answers) = sync_channel(ANSWERS_MAX);
        let (report, reported) = sync_channel(STEPS_MAX);
        let server = Server {
            store: store.clone(),
            handle: handle.clone(),
            answer,
            offers: Arc::clone(&offers),
        };
        let worker = Worker {
            store: store.clone(),
            handle: handle.clone(),
            report,
            offers,
            keep_blocks,
            install: None,
        };
        let spawn = |name: &str, body: Box<dyn FnOnce() + Send>| {
            thread::Builder::new().name(name.to_owned()).spawn(body)
        };
        let threads = vec![
            spawn("server", Box::new(move || server.run(&asked)))?,
            spawn("states", Box::new(move || worker.run(&to_do)))?,
        ];
        Ok(Self {
            questions: Some(questions),
            work: Some(work),
            answers: Some(answers),
            reported: Some(reported),
            checked: None,
            worth,
            threads,
        })
    }

    /// An answer that is ready to be sent.
    pub(super) fn answer(&self) -> Option<Input> {
        self.answers.as_ref()?.try_recv().ok()
    }

    /// What a take-over has come to.
    pub(super) fn progress(&mut self) -> Option<(Digest, InstallProgress)> {
        let reported = self.reported.as_ref()?.try_recv().ok()?;
        if reported.checked.is_some() {
            self.checked = reported.checked;
        }
        Some((reported.manifest, reported.progress))
    }

    /// Makes the checked state the present one.
    pub(super) fn finish(&mut self, finish: &Finish) -> Result<(), InstallError> {
        let checked = self.checked.take().ok_or(InstallError::Missing(0))?;
        let steps = finish.steps.iter();
        let steps: Vec<_> = steps.map(|it| (it.next.number, it.encode())).collect();
        checked.finish(Seal {
            header: &finish.certificate.header.encode(),
            certificate: &finish.certificate.encode(),
            roster_steps: &steps,
            record: Some((finish.record.number, &finish.record.bytes)),
        })
    }

    /// Whether the state behind this seal is kept aside.
    pub(super) fn wants(&mut self, seal: &BlockHeader) -> bool {
        self.worth.as_mut().is_some_and(|worth| worth.keeps(seal))
    }

    /// Answers when it can, or never.
    pub(super) fn serve(&self, to: PublicKey, question: Question) {
        if let Some(questions) = &self.questions {
            let _ = questions.try_send((to, question));
        }
    }

    /// Does the step and says so. Few are on their way at any time.
    pub(super) fn install(&self, step: Install) {
        if let Some(work) = &self.work
            && work.try_send(Work::Install(step)).is_err()
        {
            tracing::error!("a step of the take-over was lost; it begins again by itself");
        }
    }

    /// Looks for states to offer and blocks to forget.
    pub(super) fn refresh(&self, final_height: u64) {
        if let Some(work) = &self.work {
            // If the queue is full, this is done at the next seal.
            let _ = work.try_send(Work::Refresh { final_height });
        }
    }
}

impl Drop for States {
    fn drop(&mut self) {
        (self.questions, self.work) = (None, None);
        // No thread may block on a channel that nobody reads.
        (self.answers, self.reported) = (None, None);
        for thread in self.threads.drain(..) {
            if thread.join().is_err() {
                tracing::error!("a thread that serves states panicked");
            }
        }
    }
}

struct Server {
    store: Store,
    handle: PipelineHandle,
    answer: SyncSender<Input>,
    offers: Offers,
}

impl Server {
    fn run(self, asked: &Receiver<(PublicKey, Question)>) {
        let mut blocks = BlockServer::default();
        while let Ok((to, question)) = asked.recv() {
            let answer = match question {
                Question::Blocks {
                    index,
                    offset,
                    room,
                } => {
                    let stored = StoredBlocks(self.store.snapshot());
                    blocks.answer(&stored, index, offset, room)
                }
                Question::State(question) => self
                    .answer(question)
                    .map(|answer| Message::State(answer).encode())
                    .map_err(Unusable::Disk),
            };
            match answer {
                Ok(answer) => {
                    if self.answer.send(question.answered(to, answer)).is_err() {
                        return;
                    }
                    self.handle.wake();
                }
                Err(error) => tracing::error!(%error, "a peer's question cannot be answered"),
            }
        }
    }

    fn answer(&self, question: StateQuestion) -> Result<StateAnswer, StoreError> {
        let limits = Limits::default();
        let of = |manifest: Digest| {
            let offers = self.offers.lock().unwrap_or_else(PoisonError::into_inner);
            offers.iter().find(|it| it.manifest == manifest).cloned()
        };
        Ok(match question {
            StateQuestion::Offers => {
                let offers = self.offers.lock().unwrap_or_else(PoisonError::into_inner);
                let newest = offers.iter().rev().take(SEALS_OFFERED_MAX);
                let offer = |it: &Offered| SealOffer {
                    certificate: it.certificate.clone(),
                    manifest: it.manifest,
                };
                StateAnswer::Offers(newest.map(offer).collect())
            }
            StateQuestion::Steps { after } => {
                let read = self.store.snapshot().roster_steps(after)?;
                let steps = read
                    .steps
                    .iter()
                    .map_while(|step| RosterStep::decode(step).ok());
                steps_answer(after, steps, &limits)
            }
            StateQuestion::Manifest { manifest, offset } => match of(manifest) {
                Some(it) => manifest_answer(it.export.manifest(), offset, &limits),
                None => StateAnswer::Gone { manifest },
            },
            StateQuestion::Chunk { manifest, index } => {
                let chunk = match of(manifest) {
                    Some(it) => it.export.chunk(index)?,
                    None => None,
                };
                match chunk {
                    Some(bytes) => StateAnswer::Chunk {
                        manifest,
                        index,
                        bytes: bytes.into(),
                    },
                    None => StateAnswer::Gone { manifest },
                }
            }
        })
    }
}

struct Worker {
    store: Store,
    handle: PipelineHandle,
    report: SyncSender<Progress>,
    offers: Offers,
    keep_blocks: Retention,
    install: Option<(Digest, StateInstall)>,
}

impl Worker {
    fn run(mut self, to_do: &Receiver<Work>) {
        while let Ok(work) = to_do.recv() {
            let done = match work {
                Work::Refresh { final_height } => {
                    self.refresh(final_height).map_err(InstallError::from)
                }
                Work::Install(step) => self.install(step),
            };
            if let Err(error) = done {
                // If the disk failed, the next batch ends the node.
                tracing::error!(%error, "a state cannot be kept or taken over");
            }
        }
    }

    /// Offers what is kept, and forgets blocks that nobody needs for it.
    fn refresh(&mut self, final_height: u64) -> Result<(), StoreError> {
        let kept = self.store.exports()?;
        let known: Vec<u64> = self.lock(|offers| {
            offers.retain(|it| kept.contains(&it.export.manifest().height));
            offers
                .iter()
                .map(|it| it.export.manifest().height)
                .collect()
        });
        for height in kept.iter().filter(|height| !known.contains(height)) {
            let Some(certificate) = self.store.snapshot().certificate(*height)? else {
                continue;
            };
            let Ok(certificate) = Certificate::decode(&certificate) else {
                continue;
            };
            let export = self.store.export(*height)?;
            if export.manifest().state_digest != certificate.header.state_digest {
                tracing::error!(height, "the state kept at a seal is not the certified one");
                continue;
            }
            let manifest = export.manifest().digest();
            tracing::info!(
                height,
                chunks = export.manifest().chunks.len(),
                "offers a state"
            );
            self.lock(|offers| {
                offers.push(Offered {
                    certificate,
                    manifest,
                    export,
                });
                offers.sort_by_key(|it| it.export.manifest().height);
            });
        }
        // The blocks between two offered seals stay: who has executed the newer
        // one alone, and lacks certificates before it, still finds them.
        let oldest = self.lock(|offers| match offers.as_slice() {
            [oldest, _, ..] => Some(oldest.export.manifest().height),
            _ => None,
        });
        // After a leap of the clock every block seems old, and a rewind would need them.
        if let Some(oldest) =
            oldest.filter(|_| !dctrl_ledger::query::is_after_leap(&self.store.snapshot()))
        {
            // The seal's own certificate is what it is offered with.
            let first = self.store.first_to_keep(self.keep_blocks, final_height)?;
            self.store.prune_blocks(oldest.min(first))?;
        }
        self.store.keep_base()
    }

    fn lock<T>(&self, work: impl FnOnce(&mut Vec<Offered>) -> T) -> T {
        work(&mut self.offers.lock().unwrap_or_else(PoisonError::into_inner))
    }

    fn install(&mut self, step: Install) -> Result<(), InstallError> {
        match step {
            Install::Begin(manifest) => {
                let digest = manifest.digest();
                tracing::info!(
                    height = manifest.height,
                    bytes = manifest.bytes,
                    "takes over the state of a seal"
                );
                let install = self.store.install(manifest)?;
                let missing = install.missing().collect();
                self.install = Some((digest, install));
                self.report(digest, InstallProgress::Begun { missing }, None);
            }
            Install::Chunk {
                manifest,
                index,
                bytes,
            } => {
                if let Some(install) = self.of(&manifest) {
                    install.put(index, &bytes)?;
                    self.report(manifest, InstallProgress::Kept { index }, None);
                }
            }
            Install::Check { manifest } => {
                let Some((_, install)) = self.install.take().filter(|it| it.0 == manifest) else {
                    return Ok(());
                };
                let checked = match install.check() {
                    Err(InstallError::State) => None,
                    checked => Some(checked?),
                };
                let holds = checked.is_some();
                self.report(manifest, InstallProgress::Checked { holds }, checked);
            }
            // The pipeline's own.
            Install::Finish(_) => {}
        }
        Ok(())
    }

    fn of(&mut self, manifest: &Digest) -> Option<&mut StateInstall> {
        let install = self.install.as_mut();
        install.filter(|it| it.0 == *manifest).map(|it| &mut it.1)
    }

    fn report(&self, manifest: Digest, progress: InstallProgress, checked: Option<CheckedState>) {
        let progress = Progress {
            manifest,
            progress,
            checked,
        };
        // An error means that the pipeline has ended.
        if self.report.send(progress).is_ok() {
            self.handle.wake();
        }
    }
}

/// Chooses the seals whose state is kept: each one that changes the roster, and the first of each
/// time interval. Nodes with the same interval keep the same states, so a peer finds enough nodes
/// that vouch for one.
#[derive(Debug, Clone, Copy)]
pub struct Worth {
    /// Milliseconds of consensus time; 0 for every seal.
    every_ms: u64,
    /// The stretch of the last one.
    last: Option<u64>,
}

impl Worth {
    /// Resumes after the newest state that the store keeps.
    pub fn since(store: &Store, every_ms: u64) -> Result<Self, StoreError> {
        let newest = store.exports()?.last().copied();
        let header = match newest {
            Some(height) => store.snapshot().header(height)?,
            None => None,
        };
        let header = header.and_then(|bytes| BlockHeader::decode(&bytes).ok());
        let last = header.and_then(|it| it.time.as_millis().checked_div(every_ms));
        Ok(Self { every_ms, last })
    }

    /// Whether this seal is one of them.
    fn keeps(&mut self, header: &BlockHeader) -> bool {
        let stretch = header.time.as_millis().checked_div(self.every_ms);
        let is_new = stretch.is_none() || stretch != self.last;
        self.last = stretch;
        is_new || header.next_roster != header.roster
    }
}

#[cfg(test)]
mod tests {
    use dctrl_consensus::{ClusterId, Timestamp, certificate::HEADER_VERSION};

    use super::*;

    fn seal(second: u64, changes_members: bool) -> BlockHeader {
        BlockHeader {
            version: HEADER_VERSION,
            cluster: ClusterId(Digest::ZERO),
            epoch: 0,
            index: second,
            round: 0,
            time: Timestamp(second * 1_000_000_000),
            previous: Digest::ZERO,
            payload_root: Digest::ZERO,
            state_digest: Digest::ZERO,
            outputs_root: Digest::ZERO,
            roster: Digest([1; 32]),
            next_roster: Digest([if changes_members { 2 } else { 1 }; 32]),
        }
    }

    #[test]
    fn the_first_seal_of_a_stretch_and_each_change_of_members_are_kept() {
        let kept = |every_ms| {
            let mut worth = Worth {
                every_ms,
                last: None,
            };
            let seals = [(1, false), (2, false), (9, false), (11, false), (12, true)];
            seals.map(|(second, changes)| worth.keeps(&seal(second, changes)))
        };
        assert_eq!(kept(10_000), [true, false, false, true, true]);
        assert_eq!(kept(0), [true; 5]);
    }
}
