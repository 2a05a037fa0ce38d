//! What the node answers at its RPC socket: replay, current records, submission, how far an
//! action has come, rosters, and who it is.

mod events;

use std::{
    sync::{Arc, Mutex, TryLockError},
    time::{Duration, Instant},
};

use dctrl_api::{Progress, Question, ReadError, acknowledge};
use dctrl_host::clock;
use dctrl_ledger::query;
use dctrl_net::zap::AllowList;
use dctrl_proto::v1::{
    DoorReply, DoorRequest, GetActionRequest, GetPiece, GetReceipt, Hello, HelloReply,
    MachineHeartbeat, Piece, Refusal, RefusalCode, RosterChain, Stage, SubmitReply, Submitted,
    door_reply::Reply, door_request::Request,
};
use dctrl_store::{Store, StoreError};
use tokio::{runtime::Handle, sync::watch};

use crate::{admission::Admission, side_chains::Chains};

/// How long an answer about an action may wait for it to come further: callers
/// ask again, and a worker is not kept from the others for long.
const WAIT_MAX: Duration = Duration::from_secs(1);

/// Reads the piece of a hosted file that begins at an offset, if this node has the file.
pub type ReadPiece = Arc<dyn Fn(&[u8; 32], u64, u32) -> Option<Vec<u8>> + Send + Sync>;

/// Answers requests on the RPC socket.
#[derive(Clone)]
pub struct RpcHandler {
    store: Store,
    admission: Admission,
    progress: watch::Receiver<Progress>,
    allowed: AllowList,
    read_piece: ReadPiece,
    chains: Chains,
    runtime: Handle,
    /// Held by the one answer that waits: the other worker is always free.
    waits: Arc<Mutex<()>>,
}

impl RpcHandler {
    /// Must be called on a thread of the async runtime, whose timer the handler uses.
    pub fn new(
        store: Store,
        admission: Admission,
        progress: watch::Receiver<Progress>,
        allowed: AllowList,
        read_piece: ReadPiece,
        chains: Chains,
    ) -> Self {
        Self {
            store,
            admission,
            progress,
            allowed,
            read_piece,
            chains,
            runtime: Handle::current(),
            waits: Arc::default(),
        }
    }

    /// Exactly one reply for each request of the holder of a CURVE key.
    pub fn answer(&self, caller: &[u8; 32], request: DoorRequest) -> DoorReply {
        let reply = match request.request {
            Some(Request::Replay(replay)) => self.replay(caller, &replay).map(Reply::Replay),
            Some(Request::Submit(action)) => self.admission.submit(action).map(Reply::Submitted),
            Some(Request::SignOfLife(beat)) => {
                self.sign_of_life(caller, &beat).map(Reply::Submitted)
            }
            Some(Request::Entries(entries)) => {
                query::note_door_entries(&self.store.snapshot(), clock::now_ms(), caller, entries)
                    .map(Reply::Entries)
            }
            Some(Request::GetReceipt(wanted)) => self.receipt(&wanted),
            Some(Request::GetAction(wanted)) => self.action(&wanted).map(Reply::Action),
            Some(Request::GetFacts(wanted)) => self.facts(caller, &wanted).map(Reply::Facts),
            Some(Request::GetRosterChain(wanted)) => {
                self.rosters(wanted.after_number).map(Reply::RosterChain)
            }
            Some(Request::GetPiece(wanted)) => self.piece(caller, &wanted).map(Reply::Piece),
            Some(Request::Record(readings)) => self.chains.record(readings).map(Reply::Recorded),
            Some(Request::Hello(Hello {})) => Ok(Reply::Hello(self.hello())),
            None => Err(Refusal::field(
                RefusalCode::Invalid,
                "door.request",
                "request",
                "the request is empty or of a kind that this node does not know",
            )),
        };
        DoorReply {
            id: request.id,
            reply: Some(reply.unwrap_or_else(Reply::Refusal)),
        }
    }

    fn sign_of_life(
        &self,
        caller: &[u8; 32],
        beat: &MachineHeartbeat,
    ) -> Result<Submitted, Refusal> {
        let is_noted =
            query::note_sign_of_life(&self.store.snapshot(), clock::now_ms(), caller, beat);
        // By a heartbeat that no block answers, an agent learns that it is as good as offline.
        let is_enough = is_noted && self.admission.halt().is_none();
        is_enough.then(Submitted::default).ok_or_else(|| {
            Refusal::rule(
                RefusalCode::Precond,
                "machine.heartbeat",
                "This heartbeat has to be submitted.",
            )
        })
    }

    fn rosters(&self, after: u64) -> Result<RosterChain, Refusal> {
        let read = self.store.snapshot().roster_steps(after);
        let read = read.map_err(|error| unreadable(&error))?;
        Ok(RosterChain {
            steps: read.steps,
            more: read.more,
        })
    }

    /// Of a file, for another node.
    fn piece(&self, caller: &[u8; 32], wanted: &GetPiece) -> Result<Piece, Refusal> {
        let roster = query::roster(&self.store.snapshot());
        let mut nodes = roster.all().filter_map(|one| one.node.as_ref());
        if !nodes.any(|node| node.curve_key == caller) {
            return Err(Refusal::rule(
                RefusalCode::Denied,
                "door.piece",
                "Only nodes fetch files here.",
            ));
        }
        let digest = wanted.digest.as_slice().try_into().ok();
        let bytes =
            digest.and_then(|digest| (self.read_piece)(digest, wanted.offset, wanted.length));
        bytes.map(|bytes| Piece { bytes }).ok_or_else(|| {
            Refusal::rule(RefusalCode::Notfound, "file", "This node does not have it.")
        })
    }

    /// Who this is.
    fn hello(&self) -> HelloReply {
        HelloReply {
            cluster: query::meta(&self.store.snapshot()).cluster,
            clock_ms: clock::now_ms(),
            version: env!("CARGO_PKG_VERSION").to_owned(),
            final_height: self.progress.borrow().final_height,
        }
    }

    /// How far an action has come; waits a little if no other answer does.
    fn action(&self, wanted: &GetActionRequest) -> Result<SubmitReply, Refusal> {
        let question = Question::try_from(wanted)?;
        let timeout = Duration::from_millis(wanted.timeout_ms.into()).min(WAIT_MAX);
        let deadline = Instant::now() + timeout;
        let waits = match self.waits.try_lock() {
            Ok(waits) => Some(waits),
            // It holds nothing that a panic could have broken.
            Err(TryLockError::Poisoned(waits)) => Some(waits.into_inner()),
            Err(TryLockError::WouldBlock) => None,
        };
        let mut progress = self.progress.clone();
        loop {
            progress.borrow_and_update();
            let reached = self.acknowledged(&question)?;
            let stage = reached
                .as_ref()
                .map_or(Stage::Unspecified, SubmitReply::stage);
            let left = deadline.saturating_duration_since(Instant::now());
            let enough = stage >= wanted.wait_for().min(Stage::Final);
            if enough || left.is_zero() || waits.is_none() {
                return reached.ok_or_else(unknown_action);
            }
            let changed = async { tokio::time::timeout(left, progress.changed()).await };
            // A pipeline that has ended makes no progress any more.
            if matches!(self.runtime.block_on(changed), Ok(Err(_))) {
                return reached.ok_or_else(unknown_action);
            }
        }
    }

    fn acknowledged(&self, question: &Question) -> Result<Option<SubmitReply>, Refusal> {
        // Before the snapshot: what has left the waiting list is in the state.
        let waits = self.admission.holds(&question.id);
        acknowledge(&self.store.snapshot(), question, waits).map_err(|error| match error {
            ReadError::Refused(refusal) => refusal,
            ReadError::Store(error) => unreadable(&error),
            error => {
                tracing::error!(%error, "what is stored cannot be read for a caller of the RPC socket");
                unreadable_now()
            }
        })
    }

    fn receipt(&self, wanted: &GetReceipt) -> Result<Reply, Refusal> {
        query::receipt(&self.store.snapshot(), &wanted.action_id)
            .map(Reply::Receipt)
            .ok_or_else(unknown_action)
    }
}

fn unknown_action() -> Refusal {
    Refusal::field(
        RefusalCode::Notfound,
        "action.id",
        "action_id",
        "this node knows no such action",
    )
}

fn unreadable(error: &StoreError) -> Refusal {
    tracing::error!(%error, "cannot read the store for a caller of the RPC socket");
    unreadable_now()
}

fn unreadable_now() -> Refusal {
    Refusal::rule(
        RefusalCode::Unavailable,
        "node.store",
        "this node cannot read its store; ask another one",
    )
}
