//! The subscriber: sockets around the sequencer and the replays.

mod dial;
mod rpc_clients;
mod topics;

use std::collections::VecDeque;
use std::time::{Duration, Instant};

use dctrl_proto::topic;
use dctrl_proto::v1::{Refusal, RosterChanged, TipHint, bus_body::Event};
use prost::Message;
use zmq::{Context, DONTWAIT, POLLIN, Socket};

use self::dial::Dial;
use crate::follow::bell::{Bell, Waker};
use crate::follow::counters::Counters;
use crate::follow::federation::{Federation, NodeEndpoint};
use crate::follow::node_endpoints;
use crate::follow::position::{Position, Verified};
use crate::follow::replay::{Forgotten, Replays};
use crate::follow::rosters::Rosters;
use crate::follow::sequence::{Placed, Sequencer};
use crate::follow::socket::{LOST_AFTER, Useless};
use crate::follow::verify::{FrameError, Verifier};

/// Frames asked for in one replay. A node sends fewer if they are long.
pub(crate) const FRAMES_MAX: u32 = 64;

/// Messages read from one socket before the others have their turn.
const MESSAGES_PER_TURN: usize = 64;

/// While something is missing, the follower checks its deadlines at least
/// this often; otherwise it sleeps until a node says something.
const TICK: Duration = Duration::from_millis(50);

/// What to follow.
pub struct FollowerConfig {
    /// Shared by the sockets of one process.
    pub context: Context,
    /// The nodes' endpoints, used until `rosters` learns of newer ones.
    pub federation: Federation,
    /// The trusted rosters, and the endpoints of the current nodes.
    pub rosters: Rosters,
    /// The positions in `federation.nodes` of the nodes to connect to. If all are listed, nodes
    /// that join later are followed too.
    pub nodes: Vec<usize>,
    /// This client's CurveZMQ secret key.
    pub curve_secret: [u8; 32],
    /// Exact topics, or prefixes that end in `.`; none means all.
    pub topics: Vec<String>,
    /// Frames up to and including this one are not handed out again.
    pub after: Position,
}

/// Why a follower does not start or cannot go on.
#[derive(Debug, thiserror::Error)]
pub enum FollowError {
    /// Nodes is empty or names one that the federation does not have.
    #[error("there is no node {0} in the federation")]
    Node(usize),
    /// No node was named.
    #[error("no node to follow was named")]
    NoNode,
    /// A topic is too long, internal, or there are too many.
    #[error("the topic {0:?} cannot be followed")]
    Topic(String),
    /// ZeroMQ: a bad endpoint, or the context is gone.
    #[error("ZeroMQ: {0}")]
    Socket(#[from] zmq::Error),
    /// The process has too many open files.
    #[error("no bell: {0}")]
    Bell(#[from] std::io::Error),
}

struct Link {
    endpoint: NodeEndpoint,
    bus: Socket,
    rpc: Socket,
    silent: Useless,
    shut: Useless,
}

/// A subscriber that hands out certified frames.
pub struct Follower {
    dial: Dial,
    /// How many nodes there were when `chosen` was chosen of them.
    nodes_before: usize,
    chosen: Vec<NodeEndpoint>,
    /// Number of the roster whose nodes `links` lead to.
    moved_to: u64,
    links: Vec<Link>,
    bell: Bell,
    /// What was asked for, and what reports changes of membership.
    topics: Vec<String>,
    /// That is for the follower alone.
    rosters_hidden: bool,
    verifier: Verifier,
    sequencer: Sequencer,
    replays: Replays,
    ready: VecDeque<Verified>,
    counters: Counters,
    settled: Position,
    /// The newest roster when each node was last asked for steps.
    rosters_asked: Vec<Option<dctrl_consensus::Digest>>,
    /// [`LOST_AFTER`], but in tests.
    pub(crate) lost_after: Duration,
}

impl Follower {
    /// Connects and subscribes without blocking.
    ///
    /// # Errors
    /// If a node or topic is invalid, or ZeroMQ fails.
    pub fn start(config: FollowerConfig) -> Result<Self, FollowError> {
        if config.nodes.is_empty() {
            return Err(FollowError::NoNode);
        }
        topics::check(&config.topics)?;
        let (topics, rosters_hidden) = topics::with_rosters(config.topics);
        let dial = Dial {
            context: config.context,
            curve_secret: config.curve_secret,
        };
        let all = &config.federation.nodes;
        let chosen = config.nodes.iter().map(|node| {
            let found = all.get(*node).cloned();
            found.ok_or(FollowError::Node(*node))
        });
        let chosen: Vec<NodeEndpoint> = chosen.collect::<Result<_, _>>()?;
        let (moved_to, present) = match config.rosters.node_endpoints() {
            Some(node_endpoints) => (
                node_endpoints.number,
                node_endpoints::chosen(&node_endpoints.nodes, all.len(), &chosen),
            ),
            None => (0, chosen.clone()),
        };
        let links = present
            .into_iter()
            .map(|endpoint| dial.open(endpoint, &topics))
            .collect::<Result<Vec<_>, _>>()?;
        let members = match &config.rosters.node_endpoints() {
            Some(node_endpoints) => node_endpoints.voters,
            None => all.len(),
        };
        Ok(Self {
            dial,
            nodes_before: all.len(),
            chosen,
            moved_to,
            replays: Replays::new(links.len(), members, config.after, Instant::now()),
            rosters_asked: vec![None; links.len()],
            links,
            bell: Bell::new()?,
            topics,
            rosters_hidden,
            verifier: Verifier::new(config.rosters),
            sequencer: Sequencer::new(config.after),
            ready: VecDeque::new(),
            counters: Counters::default(),
            settled: config.after,
            lost_after: LOST_AFTER,
        })
    }

    /// Ends a wait in [`Self::next`] from another thread.
    #[must_use]
    pub fn waker(&self) -> Waker {
        self.bell.waker()
    }

    /// The next frame, or nothing after `timeout`, when woken, or if the nodes
    /// have forgotten it ([`Self::forgotten`]).
    ///
    /// # Errors
    /// Only if ZeroMQ itself is gone; what nodes send is never an error.
    pub fn next(&mut self, timeout: Duration) -> Result<Option<Verified>, FollowError> {
        let deadline = Instant::now() + timeout;
        loop {
            if let Some(mut frame) = self.ready.pop_front() {
                if self.is_roster(&frame) {
                    continue;
                }
                // A step may have been taken while it waited.
                frame.superseded = frame.roster < self.verifier.rosters().newest();
                self.counters.delivered += 1;
                // It may have been the last one before what is agreed upon.
                self.note_settled();
                return Ok(Some(frame));
            }
            self.move_on()?;
            self.note_settled();
            let now = Instant::now();
            self.ask(now);
            let left = deadline.saturating_duration_since(now);
            let at_rest = self.replays.at_rest() && !self.sequencer.has_gaps();
            let longest = if at_rest { self.lost_after } else { TICK };
            self.wait(left.min(longest))?;
            self.read()?;
            self.dial_again()?;
            // Nothing would come before the deadline, and whoever asks must know.
            let over = Instant::now() >= deadline || self.forgotten().is_some();
            // The bell keeps ringing while frames are ready, because none of them may be handed out.
            if self.ready.is_empty() && (self.bell.take() || over) {
                // What was read last may have settled more.
                self.note_settled();
                return Ok(None);
            }
        }
    }

    /// Takes note if a frame reports a change of membership; true if it
    /// is not for whoever follows.
    fn is_roster(&mut self, frame: &Verified) -> bool {
        let Some(Event::Roster(RosterChanged { roster })) = &frame.body.event else {
            return false;
        };
        if frame.body.topic != node_endpoints::TOPIC {
            return false;
        }
        if let Some(roster) = roster {
            self.verifier.rosters().learn(roster);
        }
        self.rosters_hidden
    }

    /// Dials who has come and leaves who has gone, since this follower or another
    /// one with the same rosters has learned of it.
    fn move_on(&mut self) -> Result<(), FollowError> {
        let node_endpoints = self.verifier.rosters().node_endpoints();
        let Some(node_endpoints) =
            node_endpoints.filter(|node_endpoints| node_endpoints.number != self.moved_to)
        else {
            return Ok(());
        };
        self.moved_to = node_endpoints.number;
        let present =
            node_endpoints::chosen(&node_endpoints.nodes, self.nodes_before, &self.chosen);
        let mut old = std::mem::take(&mut self.links);
        for endpoint in present {
            let link = match old.iter().position(|link| link.endpoint == endpoint) {
                Some(at) => old.swap_remove(at),
                None => self.dial.open(endpoint, &self.topics)?,
            };
            self.links.push(link);
        }
        tracing::info!(
            nodes = self.links.len(),
            roster = node_endpoints.number,
            "the nodes have changed"
        );
        self.note_settled();
        // What is on its way from those who have gone is asked for again; what
        // is settled is not.
        let members = node_endpoints.voters;
        self.replays = Replays::new(self.links.len(), members, self.settled, Instant::now());
        self.rosters_asked = vec![None; self.links.len()];
        Ok(())
    }

    fn note_settled(&mut self) {
        if !self.sequencer.has_gaps() && self.ready.is_empty() {
            self.settled = self.settled.max(self.replays.agreed());
        }
    }

    /// Every matching frame up to here has been handed out by [`Self::next`], according to at least
    /// one honest node: a safe position to start from after a restart.
    #[must_use]
    pub fn settled(&self) -> Position {
        self.settled
    }

    /// Whether everything that had happened when the follower started has been handed out,
    /// according to at least one honest node.
    #[must_use]
    pub fn caught_up(&self) -> bool {
        self.replays.caught_up() && !self.sequencer.has_gaps() && self.ready.is_empty()
    }

    /// Reports whether the followed nodes have pruned the next frame. If so, nothing arrives until
    /// [`Self::skip_to`]. Call this after [`Self::next`] returned nothing, because it is always
    /// `None` while a frame is ready.
    #[must_use]
    pub fn forgotten(&self) -> Option<Forgotten> {
        if !self.ready.is_empty() {
            return None;
        }
        let next = self.replays.agreed().next_height();
        let missing = self.sequencer.oldest_missing();
        let heights = [Some(next), missing].into_iter().flatten();
        heights
            .min()
            .and_then(|height| self.replays.forgotten(height))
    }

    /// Resumes after `to`, dropping any undelivered frames up to there. Does nothing if they have
    /// all been delivered.
    pub fn skip_to(&mut self, to: Position) {
        if to <= self.settled && !self.sequencer.has_gaps() {
            return;
        }
        self.counters.skips += 1;
        self.sequencer.skip(to, &mut self.ready);
        self.replays.skip(to, Instant::now());
        self.settled = self.settled.max(to);
    }

    /// What has been seen so far.
    #[must_use]
    pub fn counters(&self) -> Counters {
        self.counters
    }

    fn wait(&self, timeout: Duration) -> Result<(), FollowError> {
        let mut items: Vec<zmq::PollItem<'_>> = self
            .links
            .iter()
            .flat_map(|link| [link.bus.as_poll_item(POLLIN), link.rpc.as_poll_item(POLLIN)])
            .chain([self.bell.poll_item()])
            .collect();
        let millis = i64::try_from(timeout.as_millis()).unwrap_or(i64::MAX);
        match zmq::poll(&mut items, millis) {
            Ok(_) | Err(zmq::Error::EINTR) => Ok(()),
            Err(error) => Err(error.into()),
        }
    }

    fn read(&mut self) -> Result<(), FollowError> {
        for node in 0..self.links.len() {
            for _ in 0..MESSAGES_PER_TURN {
                let Some(parts) = receive(&self.links[node].bus)? else {
                    break;
                };
                self.links[node].silent.over();
                self.on_bus(node, &parts);
            }
            for _ in 0..MESSAGES_PER_TURN {
                let Some(parts) = receive(&self.links[node].rpc)? else {
                    break;
                };
                self.on_rpc(node, &parts);
            }
        }
        Ok(())
    }

    /// Makes connections anew of which nothing is heard any more.
    fn dial_again(&mut self) -> Result<(), FollowError> {
        let now = Instant::now();
        for (node, link) in self.links.iter_mut().enumerate() {
            if link.silent.is_lost(now, self.lost_after) {
                tracing::debug!(node = link.endpoint.name, "silence; dialling again");
                self.counters.dialled_again += 1;
                *link = self.dial.open(link.endpoint.clone(), &self.topics)?;
                self.replays.reconnected(node, now);
            }
        }
        Ok(())
    }

    fn on_bus(&mut self, node: usize, parts: &[Vec<u8>]) {
        let [wire, bytes] = parts else {
            self.counters.invalid += 1;
            return;
        };
        if *wire == topic::wire(topic::TIP_HINT) {
            match TipHint::decode(bytes.as_slice()) {
                Ok(hint) => {
                    self.replays.hint(node, hint.final_height);
                    // After a recovery no new frame may come, because this follower is ahead.
                    let rosters = self.verifier.rosters();
                    if hint.roster_number > rosters.newest() || rosters.lacks(&hint.roster_hash) {
                        self.replays.want_rosters(node);
                    }
                }
                Err(_) => self.counters.invalid += 1,
            }
            return;
        }
        if wire.starts_with(b"_") {
            return;
        }
        if wire.starts_with(topic::OWN.as_bytes()) {
            self.on_refusal(node, wire, bytes);
            return;
        }
        let checked = self.verifier.decode(bytes).and_then(|frame| {
            if *wire == topic::wire(&frame.body.topic) {
                Ok(frame)
            } else {
                Err(FrameError::Contradiction("topic"))
            }
        });
        match self.place(checked) {
            Ok(_) => {}
            Err(FrameError::UnknownRoster(_)) => self.replays.want_rosters(node),
            Err(error) => tracing::debug!(node, %error, "a frame of the bus is not believed"),
        }
    }

    /// A node has told somebody what they may not follow. Whoever has everything
    /// hears what others are told, too.
    fn on_refusal(&mut self, node: usize, wire: &[u8], bytes: &[u8]) {
        let own = dctrl_auth::curve_public_of(&self.dial.curve_secret);
        if *wire == topic::wire(&topic::own(&own)) {
            self.counters.refused += 1;
            let refusal = Refusal::decode(bytes).unwrap_or_default();
            tracing::warn!(node = self.links[node].endpoint.name, %refusal, "not to be followed");
        }
    }

    fn place(&mut self, checked: Result<Verified, FrameError>) -> Result<Placed, FrameError> {
        let frame = match checked {
            Ok(frame) if topic::matches_any(&self.topics, &frame.body.topic) => frame,
            Ok(_) => {
                self.counters.invalid += 1;
                return Err(FrameError::Contradiction("topic"));
            }
            Err(error) => {
                match error {
                    FrameError::UnknownRoster(_) => self.counters.unknown_roster += 1,
                    _ => self.counters.invalid += 1,
                }
                return Err(error);
            }
        };
        let placed = self.sequencer.place(frame, &mut self.ready);
        match placed {
            Placed::Duplicate => self.counters.duplicates += 1,
            Placed::NoRoom => self.counters.no_room += 1,
            Placed::Held { first: true } => self.counters.gaps += 1,
            Placed::Ready | Placed::Held { first: false } => {}
        }
        Ok(placed)
    }
}

fn receive(socket: &Socket) -> Result<Option<Vec<Vec<u8>>>, FollowError> {
    match socket.recv_multipart(DONTWAIT) {
        Ok(parts) => Ok(Some(parts)),
        Err(zmq::Error::EAGAIN | zmq::Error::EINTR) => Ok(None),
        Err(error) => Err(error.into()),
    }
}
