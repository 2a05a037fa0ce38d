//! Runs a switch on a real clock and network, in place of consensus.
//!
//! Saving or migrating a large state takes minutes, so that has a thread of its own. The engine's
//! thread meanwhile polls the network.

use std::{
    sync::{Arc, Mutex, PoisonError, mpsc::Receiver},
    thread,
    time::{Duration, Instant},
};

use dctrl_api::Progress;
use dctrl_auth::Identity;
use dctrl_consensus::{
    Certificate, Contact, Limits, Message, PublicKey, Summary, Timestamp, message,
};
use dctrl_host::{clock, process::Watchdog};
use dctrl_ledger::query;
use dctrl_net::gossip::{Gossip, Outlet, To};
use dctrl_pipeline::{Superseded, frame};
use dctrl_store::{Store, StoreError};
use tokio::sync::watch;

use super::{Body, Server, Switch, mailbox::Mailbox, serve::has_block};
use crate::{
    peers::PeerList,
    pipeline::{Command, PipelineError},
    recovery,
};

const POLL: Duration = Duration::from_millis(100);

/// Judging a recovery checks every change of membership, and peers repeat theirs for ever.
const JUDGE_EVERY: Duration = Duration::from_secs(5);

/// What a node waits for before it can switch, as a sentence. Clones share it.
#[derive(Clone, Default)]
pub struct WaitingFor(Arc<Mutex<Option<String>>>);

impl WaitingFor {
    /// The sentence, if the node waits.
    #[must_use]
    pub fn read(&self) -> Option<String> {
        self.0
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .clone()
    }

    fn set(&self, sentence: String) {
        let mut shown = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if shown.as_ref() != Some(&sentence) {
            tracing::warn!("{sentence}");
            *shown = Some(sentence);
        }
    }
}

/// What a node needs to wait for a switch.
pub struct Waiting {
    /// The store, which nothing else writes to meanwhile.
    pub store: Store,
    /// The node's key.
    pub identity: Arc<Identity>,
    /// Identifies the node's current disk.
    pub instance: u64,
    /// Says who the peers are.
    pub peers: PeerList,
    /// Announces the heights that have been copied.
    pub progress: watch::Sender<Progress>,
    /// Tells the operator.
    pub waiting_for: WaitingFor,
}

impl Waiting {
    /// Works until it is told to stop, or fails with [`PipelineError::Switched`].
    pub(crate) fn run(
        self,
        mut gossip: Gossip,
        commands: &Receiver<Command>,
        summary: &Mutex<Summary>,
    ) -> Result<Gossip, PipelineError> {
        let (mailbox, outlet) = (Mailbox::default(), gossip.outlet());
        thread::scope(|scope| {
            let worker = scope.spawn(|| self.work(&mailbox, &outlet, summary));
            let is_over = || {
                worker.is_finished() || commands.try_iter().any(|it| matches!(it, Command::Stop))
            };
            let listened = self.listen(&mut gossip, &mailbox, summary, is_over);
            mailbox.close();
            let worked = worker.join();
            listened.and(worked.unwrap_or_else(|panic| std::panic::resume_unwind(panic)))
        })?;
        Ok(gossip)
    }

    fn work(
        &self,
        mailbox: &Mailbox,
        outlet: &Outlet,
        summary: &Mutex<Summary>,
    ) -> Result<(), PipelineError> {
        let mut switch = Switch::open(&self.store, &self.identity, self.instance)?;
        let (begun, me) = (Instant::now(), PublicKey(self.identity.public_key()));
        let (mut roster_number, mut keys) = (None, Vec::new());
        while let Some(messages) = mailbox.take(POLL) {
            if roster_number != Some(switch.voters.roster.number) {
                roster_number = Some(switch.voters.roster.number);
                let peers = (self.peers).at(&self.store.snapshot(), switch.voters.roster.number);
                let heard = peers.iter().filter(|it| !it.is_shut_out && it.key != me);
                keys = heard.map(|it| it.key).collect();
                outlet.set_peers(peers)?;
            }
            for (from, message) in messages {
                switch.receive(begun.elapsed(), from, message)?;
                if let Some(peer) = switch.peers.all.get(&from) {
                    self.heard(summary, from, peer.claimed_height());
                }
            }
            for (to, message) in switch.step(begun.elapsed(), &keys)? {
                outlet.send(To::One(to), &message.frame());
            }
            if switch.own.is_done {
                return Err(PipelineError::Switched);
            }
            let now = Progress {
                applied_height: switch.own.height(),
                final_height: switch.own.final_height,
            };
            (self.progress).send_if_modified(|shown| std::mem::replace(shown, now) != now);
            self.waiting_for.set(switch.waits_for(begun.elapsed()));
        }
        Ok(())
    }

    fn listen(
        &self,
        gossip: &mut Gossip,
        mailbox: &Mailbox,
        summary: &Mutex<Summary>,
        is_over: impl Fn() -> bool,
    ) -> Result<(), PipelineError> {
        let mut server = Server::new(self.store.clone(), gossip.outlet());
        let (mut watchdog, mut judged) = (Watchdog::default(), None::<Instant>);
        while !is_over() {
            watchdog.turn();
            let mut frames = Vec::new();
            gossip.turn(POLL, &mut |from, frame| frames.push((from, frame)))?;
            for (from, frame) in frames {
                match Body::kind(&frame) {
                    Some(Body::REQUEST) => server.put(from, frame),
                    Some(_) => mailbox.put(from, frame),
                    None => self.overhear(summary, from, &frame, &mut judged)?,
                }
            }
        }
        Ok(())
    }

    /// Takes note of a node that runs consensus, with this release or an older one.
    fn overhear(
        &self,
        summary: &Mutex<Summary>,
        from: PublicKey,
        frame: &[u8],
        judged: &mut Option<Instant>,
    ) -> Result<(), PipelineError> {
        for part in frame::split(frame).unwrap_or_default() {
            match message::decode(part, &Limits::default()) {
                Ok(Message::Known(known)) => self.heard(summary, from, known.final_index),
                Ok(Message::Recovery(it)) if judged.is_none_or(|at| at.elapsed() > JUDGE_EVERY) => {
                    *judged = Some(Instant::now());
                    if self.is_superseded(from, &it)? {
                        let (index, time_ms) = (it.header.index, it.header.time.as_millis());
                        return Err(Superseded { index, time_ms }.into());
                    }
                }
                _ => {}
            }
        }
        Ok(())
    }

    /// Whether a recovery has abandoned blocks that are final here.
    fn is_superseded(&self, from: PublicKey, recovery: &Certificate) -> Result<bool, StoreError> {
        let (snapshot, header) = (self.store.snapshot(), &recovery.header);
        let conflicts = header.is_recovery()
            && header.index <= snapshot.final_height()?
            && !has_block(&snapshot, header)?
            && snapshot.roster_chain()?.verify_newest(recovery).is_ok();
        Ok(conflicts || recovery::gives_way(&snapshot, from, recovery))
    }

    fn heard(&self, summary: &Mutex<Summary>, from: PublicKey, final_index: u64) {
        let heard = Timestamp(clock::now_ns());
        let voters = query::roster(&self.store.snapshot()).nodes;
        let mut summary = summary.lock().unwrap_or_else(PoisonError::into_inner);
        summary
            .contacts
            .insert(from, Contact { heard, final_index });
        let voter = voters.iter().position(|it| it.key() == from.0);
        if let Some(at) = voter.filter(|at| *at < summary.last_heard.len()) {
            (summary.last_heard[at], summary.signed[at]) = (Some(heard), final_index);
        }
    }
}
