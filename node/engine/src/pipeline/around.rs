//! The surroundings of a node's pipeline: the system's clocks, gossip, the store with
//! its threads, and the observers.

use std::{
    sync::{Arc, Mutex, PoisonError},
    time::{Duration, Instant},
};

use bytes::Bytes;
use dctrl_consensus::{
    BlockHeader, Certificate, Core, EpochStart, Finish, ForkProof, Install, PublicKey, Recipient,
    RefusalReason, Roster, Summary, Timestamp,
};
use dctrl_host::clock::now_ns;
use dctrl_net::gossip::{Gossip, Peer, To};
use dctrl_pipeline::{Archive, Clock, Disk, Network, Question, Watch};
use dctrl_store::{Snapshot, Store};
use tokio::sync::Notify;

use super::{BatchWriter, Meters, PipelineError, States, gate::Gate, storage::Filling};
use crate::checker;

/// What the pipeline shows of itself.
pub(crate) struct Views {
    pub summary: Arc<Mutex<Summary>>,
    /// The members that the summary's rows are about.
    pub roster: Arc<Mutex<Roster>>,
    pub(crate) gate: Arc<Gate>,
    /// Notified when the disk proves to be older than what was sent from it.
    pub(crate) set_back: Arc<Notify>,
    pub meters: Meters,
}

/// All of it.
pub(crate) struct Around {
    begun: Instant,
    pub(super) store: Store,
    batch_writer: BatchWriter,
    pub(super) states: States,
    pub(super) gossip: Gossip,
    /// See [`crate::engine::Network::label`].
    pub(crate) label: Vec<u8>,
    /// Where peers' messages are checked.
    checks: checker::Rules,
    pub(super) views: Views,
    /// Nothing is on its way to a block.
    pub(super) rests: bool,
    /// Where this node's last event was, and since when.
    layer: Option<((u64, u64), Instant)>,
    /// Actions and bytes that entered the pool since that was last shown.
    pub(super) submitted: (usize, usize),
}

impl Around {
    pub(crate) fn new(
        store: Store,
        batch_writer: BatchWriter,
        states: States,
        gossip: Gossip,
        checks: checker::Rules,
        views: Views,
    ) -> Self {
        Self {
            begun: Instant::now(),
            store,
            batch_writer,
            states,
            gossip,
            label: Vec::new(),
            checks,
            views,
            rests: true,
            layer: None,
            submitted: (0, 0),
        }
    }

    /// Notes how long the last layer took, if there was work in all of it.
    fn note_layer(&mut self, summary: &Summary) {
        let Some(layer) = summary.layer else { return };
        let layer = (summary.epoch, layer);
        if self.rests {
            self.layer = None;
        }
        match self.layer {
            Some((last, _)) if last == layer => {}
            before => {
                let now = Instant::now();
                if let Some((_, since)) = before {
                    self.views.meters.layer.note(now.duration_since(since));
                }
                self.layer = Some((layer, now));
            }
        }
    }
}

impl Clock for Around {
    fn wall(&self) -> Timestamp {
        Timestamp(now_ns())
    }

    fn steady(&self) -> Duration {
        self.begun.elapsed()
    }
}

impl Network for Around {
    type Peer = Peer;

    fn send(&mut self, to: Recipient, frame: Bytes) {
        let to = match to {
            Recipient::All => To::All,
            Recipient::One(key) => To::One(key),
        };
        let frame = match &self.label[..] {
            [] => frame,
            label => [label, &frame].concat().into(),
        };
        self.gossip.send(to, &frame);
    }

    fn flush(&mut self) {
        self.gossip.flush();
    }

    fn set_peers(&mut self, peers: Vec<Peer>) {
        if let Err(error) = self.gossip.set_peers(peers) {
            tracing::error!(%error, "the new nodes cannot be reached");
        }
    }
}

impl Disk for Around {
    type Error = PipelineError;
    type Batch = Filling;
    type Snapshot<'a> = Snapshot<'a>;

    fn begin(&self) -> Filling {
        Filling(self.store.begin())
    }

    fn snapshot(&self) -> Snapshot<'_> {
        self.store.snapshot()
    }

    fn keep(&mut self, batch: Filling) -> Result<(), PipelineError> {
        Ok(self.batch_writer.keep_here(batch.0)?)
    }

    fn keep_aside(&mut self, batch: Filling, checkpoint: bool) -> Result<(), PipelineError> {
        self.batch_writer.keep(batch.0, checkpoint);
        Ok(())
    }

    fn is_kept(&mut self) -> Result<bool, PipelineError> {
        Ok(self.batch_writer.has_ended()?)
    }

    fn wait(&mut self) -> Result<(), PipelineError> {
        Ok(self.batch_writer.wait()?)
    }

    fn take_over(&mut self, finish: &Finish) -> Result<(), PipelineError> {
        Ok(self.states.finish(finish)?)
    }

    fn passes(&mut self, point: &'static str) -> Result<(), PipelineError> {
        dctrl_host::crash::point(point);
        Ok(())
    }
}

impl Archive for Around {
    fn serve(&mut self, to: PublicKey, question: Question) {
        self.states.serve(to, question);
    }

    fn install(&mut self, step: Install) {
        self.states.install(step);
    }

    fn wants(&mut self, seal: &BlockHeader) -> bool {
        self.states.wants(seal)
    }

    fn refresh(&mut self, final_height: u64) {
        self.states.refresh(final_height);
    }
}

impl Watch for Around {
    /// Shows how things stand, before the next user asks.
    fn settled(&mut self, core: &Core) {
        let summary = core.summary();
        self.note_layer(&summary);
        self.rests = summary.pool_transactions == 0 && summary.undecided_payload_events == 0;
        let (actions, bytes) = std::mem::take(&mut self.submitted);
        let gate = &self.views.gate;
        gate.pool_holds(summary.pool_transactions, summary.pool_bytes);
        gate.leave(actions, bytes);
        gate.close(core.admits(1).err());
        let mut shown = self.views.summary.lock();
        if let Ok(shown) = shown.as_deref_mut() {
            *shown = summary;
        }
    }

    fn epoch(&mut self, start: EpochStart) {
        let shown = self.views.roster.lock();
        *shown.unwrap_or_else(PoisonError::into_inner) = start.roster.clone();
        self.checks.begin(start);
        self.gossip.renew_keys();
    }

    fn executed(&mut self, header: &BlockHeader) {
        let (height, state) = (header.index, header.state_digest);
        tracing::debug!(height, %state, "executed a block");
    }

    fn certified(&mut self, certificate: &Certificate) {
        tracing::trace!(height = certificate.header.index, "a block is final");
    }

    fn refused(&mut self, from: PublicKey, reason: RefusalReason) {
        tracing::debug!(?from, %reason, "refused by the consensus core");
    }

    fn forked(&mut self, proof: ForkProof) {
        tracing::error!(?proof, "a node signed two histories; the proof is kept");
    }

    fn set_back(&mut self, seq: u64) {
        tracing::error!(
            seq,
            "peers hold an event of this node that its disk does not: the disk is older than what \
             was sent, so it is another one from now on, and the node only follows until the \
             others have ordered that it speaks from this one"
        );
        self.views.set_back.notify_one();
    }
}

#[cfg(test)]
mod tests {
    use dctrl_consensus::{Digest, Limits};
    use dctrl_net::gossip::GossipConfig;

    use super::*;
    use crate::{
        membership::roster_of,
        testing::{ANY_PORT, founded, zap},
    };

    #[test]
    fn each_epoch_renews_the_keys_of_the_tls_links() {
        let (founded, limits) = (founded(), Limits::default());
        let (store, roster) = (&founded.store, roster_of(&founded.genesis).unwrap());
        let start = |epoch| EpochStart {
            epoch,
            anchor: Digest::ZERO,
            roster: roster.clone(),
            me: None,
        };
        let (handle, (_commands, wake_end)) = crate::pipeline::channel(&limits).unwrap();
        let config = GossipConfig {
            zap: zap(),
            me: PublicKey(founded.node.public_key()),
            listen: ANY_PORT.to_owned(),
            curve_secret: founded.node.curve_secret(),
            peers: Vec::new(),
            linger: Duration::ZERO,
            unanswered_max: Duration::from_secs(15),
            frame_bytes_max: limits.message_bytes_max,
            encrypted: true,
        };
        let views = Views {
            summary: Arc::default(),
            roster: Arc::new(Mutex::new(roster.clone())),
            gate: handle.gate(),
            set_back: handle.set_back(),
            meters: Meters::default(),
        };
        let mut around = Around::new(
            store.clone(),
            BatchWriter::start(store.clone(), handle.clone(), Arc::default()).unwrap(),
            States::start(store, &handle, Default::default(), None).unwrap(),
            Gossip::open(config, handle.waker(), wake_end).unwrap(),
            checker::Rules::new(start(0), limits),
            views,
        );
        for epoch in 1..=2 {
            around.epoch(start(epoch));
            assert_eq!(around.gossip.stats().key_renewals, epoch);
        }
    }
}
