//! Admits actions from gRPC and the RPC socket: checks them with the ledger's guard on the latest
//! state, then passes them to the pipeline.
//!
//! An action that is submitted alone does not wait for others. Actions that are submitted at the
//! same time are guarded as a batch, which costs less than half: one read of the state, and one
//! batch of signatures.

mod combine;
mod relay;
mod throttle;

use std::{
    borrow::Cow,
    panic::{AssertUnwindSafe, catch_unwind},
    sync::{
        Arc, Mutex, OnceLock, PoisonError,
        atomic::{AtomicU64, Ordering},
    },
    time::Instant,
};

use bytes::Bytes;
use dctrl_auth::Identity;
use dctrl_host::clock;
use dctrl_ledger::{Admitted, Allowance, StateRead, admit, admit_within, query};
use dctrl_proto::action::{Description, Tag, action_id, known};
use dctrl_proto::protocol_version::NEWEST;
use dctrl_proto::v1::{ActionBody, Receipt, Refusal, RefusalCode, SignedAction, Submitted};
use dctrl_store::Store;
use prost::Message;

use crate::{
    pipeline::{PipelineHandle, pool_full},
    signatures::ActionSignatures,
    unordered_actions::Waiting,
};
use combine::Combiner;
use throttle::Throttle;

/// With so much room in the pool, actions that came together are checked, however long they are.
const ROOM_BYTES_MAX: usize = 256 << 10;

/// The result of submitting an action.
pub type Outcome = Result<Submitted, Refusal>;

/// Admits actions on behalf of one node. Clones share the work.
#[derive(Clone)]
pub struct Admission {
    store: Store,
    pipeline: PipelineHandle,
    signatures: ActionSignatures,
    combiner: Arc<Combiner<SignedAction, Outcome>>,
    waiting: Arc<Waiting>,
    throttle: Arc<Throttle>,
    /// Why nothing is taken any more.
    closed: Arc<OnceLock<Refusal>>,
    /// Why no block can be made for now.
    halt: Arc<Mutex<Option<Refusal>>>,
    /// By how much the clock was behind the last block, or else all that it receives would look old.
    behind_ms: Arc<AtomicU64>,
    /// With which it passes requests by phone on.
    identity: Option<Arc<Identity>>,
}

impl Admission {
    /// Checks actions against `store` and `signatures`, and passes them to `pipeline`.
    #[must_use]
    pub fn new(store: Store, pipeline: PipelineHandle, signatures: ActionSignatures) -> Self {
        Self {
            store,
            pipeline,
            signatures,
            combiner: Arc::default(),
            waiting: Arc::default(),
            throttle: Arc::default(),
            closed: Arc::default(),
            halt: Arc::default(),
            behind_ms: Arc::default(),
            identity: None,
        }
    }

    /// Refuses at once what the latest state refuses; forwards the rest. An
    /// action that was applied before is answered with its receipt.
    ///
    /// # Errors
    /// The ledger's refusal, or EXHAUSTED and UNAVAILABLE from the node.
    pub fn submit(&self, action: SignedAction) -> Result<Submitted, Refusal> {
        let outcome = self
            .combiner
            .run(action.clone(), |all| self.admit(&all, Source::Client));
        outcome
            .inspect(|outcome| crate::trace::handed_in(&action, outcome))
            .unwrap_or_else(|| Err(failed()))
    }

    /// [`Self::submit`] for each of many that come from another node or a benchmark, without the
    /// limits on each signer.
    pub fn submit_all(&self, actions: &[SignedAction]) -> Vec<Outcome> {
        self.admit(actions, Source::Node)
    }

    /// A fault in the ledger ends here, since the caller may be the thread of consensus.
    fn admit(&self, actions: &[SignedAction], source: Source) -> Vec<Outcome> {
        let admit = AssertUnwindSafe(|| self.check_and_hand_on(actions, source));
        catch_unwind(admit).unwrap_or_else(|_| vec![Err(failed()); actions.len()])
    }

    fn check_and_hand_on(&self, actions: &[SignedAction], source: Source) -> Vec<Outcome> {
        let state = self.store.snapshot();
        // In a flood, checking what cannot be taken would starve what was. Who has an answer gets it.
        let bytes: usize = actions.iter().map(Message::encoded_len).sum();
        let has_room = match self.pipeline.has_room(bytes.min(ROOM_BYTES_MAX)) {
            true => self
                .waiting
                .have_room(actions.iter().map(|one| &one.key[..]), Instant::now()),
            false => vec![false; actions.len()],
        };
        let both = || actions.iter().zip(&has_room);
        let taken: Cow<'_, [SignedAction]> = match has_room.contains(&false) {
            true => both()
                .filter(|(_, has_room)| **has_room)
                .map(|(one, _)| one.clone())
                .collect(),
            false => actions.into(),
        };
        let mut checked = self.check(&state, &taken, source).into_iter();
        let outcome = |(action, has_room): (&SignedAction, &bool)| {
            let admitted = if *has_room {
                match checked.next().expect("each action has a verdict") {
                    Ok(admitted) => admitted,
                    Err(refusal) => return self.relay(&state, action, refusal, source),
                }
            } else if query::receipt(&state, &action_id(action)).is_some() {
                admit(&state, clock::now_ms(), action)?
            } else {
                return Err(self.closed.get().cloned().unwrap_or_else(pool_full));
            };
            self.hand_on(action, admitted, source)
        };
        both().map(outcome).collect()
    }

    fn check(
        &self,
        state: &dyn StateRead,
        actions: &[SignedAction],
        source: Source,
    ) -> Vec<Result<Admitted, Refusal>> {
        if actions.is_empty() {
            return Vec::new();
        }
        let throttle = self.throttle.at(Instant::now());
        let allowance = matches!(source, Source::Client).then_some(&throttle as &dyn Allowance);
        let admitted = admit_within(state, clock::now_ms(), actions, &self.signatures, allowance);

        // With a wrong clock every action looks expired, which says nothing about the cause.
        let explain = |refusal: Refusal| {
            self.halt()
                .filter(|_| refusal.rule == "action.expired")
                .unwrap_or(refusal)
        };
        admitted
            .into_iter()
            .map(|one| one.map_err(explain))
            .collect()
    }

    /// Refuses all new actions with this reason. A finished action still gets its result.
    pub fn close(&self, rule: &str, message: &str) {
        let refusal = Refusal::rule(RefusalCode::Unavailable, rule, message);
        // Whoever closed it first knows best.
        let _ = self.closed.set(refusal);
    }

    /// Says why no block can be made for now, or that blocks can be made again. Meanwhile, what
    /// somebody waits for at a machine, door or tool is refused at once.
    pub fn set_halt(&self, halt: Option<Refusal>) {
        *self.halt.lock().unwrap_or_else(PoisonError::into_inner) = halt;
    }

    pub(crate) fn halt(&self) -> Option<Refusal> {
        self.halt
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .clone()
    }

    /// Whether no admitted action is still waiting to be ordered.
    pub fn is_empty(&self) -> bool {
        self.waiting.is_empty()
    }

    /// Whether the action was taken here and is not ordered yet.
    pub fn holds(&self, id: &[u8; 32]) -> bool {
        self.waiting.has(id)
    }

    /// A block at this consensus time is durable, with these receipts.
    pub fn ordered(&self, receipts: &[Receipt], now_ms: u64) {
        let ids = receipts.iter().map(|receipt| receipt.action_id.as_slice());
        self.waiting.ordered(ids, now_ms);
        let behind_ms = now_ms.saturating_sub(clock::now_ms());
        self.behind_ms.store(behind_ms, Ordering::Relaxed);
    }

    fn hand_on(&self, action: &SignedAction, admitted: Admitted, source: Source) -> Outcome {
        if admitted.already.is_none() {
            if let Some(refusal) = self.closed.get() {
                return Err(refusal.clone());
            }
            // Noted first: its block may be applied before the call returns, and
            // what is noted behind that is waited for until its expiry.
            let body = ActionBody::decode(action.body.as_slice()).unwrap_or_default();
            let is_urgent = |it: &Description| it.is_urgent() || it.tags.contains(&Tag::StartsSale);
            if known(&body.name, NEWEST).is_some_and(is_urgent)
                && !self.holds(&admitted.id)
                && let Some(refusal) = self.halt()
            {
                return Err(refusal);
            }
            let is_new = self
                .waiting
                .add(admitted.id, &action.key, body.expires_at_ms);
            let now_ms = clock::now_ms() + self.behind_ms.load(Ordering::Relaxed);
            let bytes = Bytes::from(action.stamped(&body.name, now_ms));
            let taken = match source {
                Source::Client => self.charge(&admitted, bytes.len()),
                Source::Node => Ok(()),
            };
            let taken = taken.and_then(|()| self.pipeline.submit(bytes));
            if taken.is_err() && is_new {
                self.waiting.withdraw(&admitted.id);
            }
            taken?;
        }
        Ok(Submitted {
            action_id: admitted.id.to_vec(),
            receipt: admitted.already,
        })
    }

    /// Refuses a signer who has more than their share of the pool.
    fn charge(&self, admitted: &Admitted, bytes: usize) -> Result<(), Refusal> {
        let Some(signer) = &admitted.signer else {
            return Ok(());
        };
        if !self.waiting.charge(&admitted.id, signer, bytes) {
            let message =
                "Too many of your actions are waiting to be ordered. Try again when they are.";
            return Err(Refusal::rule(
                RefusalCode::Exhausted,
                "node.signer_queue",
                message,
            ));
        }
        Ok(())
    }
}

/// Who hands in an action.
#[derive(Clone, Copy)]
enum Source {
    Client,
    Node,
}

fn failed() -> Refusal {
    let message = "the node could not look at the action; try again";
    Refusal::rule(RefusalCode::Unavailable, "node.admission", message)
}

#[cfg(test)]
mod tests {
    use dctrl_consensus::Limits;
    use dctrl_ledger::BlockInput;
    use dctrl_proto::{
        genesis::cluster_id,
        v1::{Product, ProductSet, product::Price},
    };
    use dctrl_store::Options;

    use super::*;

    #[test]
    fn what_a_full_pool_cannot_take_is_not_checked() {
        let folder = tempfile::tempdir().unwrap();
        let store = Store::open(folder.path(), &Options::default()).unwrap();
        let (pipeline, _end) = crate::pipeline::channel(&Limits::default()).unwrap();
        while pipeline
            .submit(Bytes::from_static(b"one of very many"))
            .is_ok()
        {}
        let admission = Admission::new(store, pipeline, ActionSignatures::default());
        // A check would find it invalid.
        let refusal = admission.submit(SignedAction::default()).unwrap_err();
        assert_eq!(refusal.code(), RefusalCode::Exhausted);
        admission.close("node.stopping", "ask another one");
        let refusal = admission.submit(SignedAction::default()).unwrap_err();
        assert_eq!(refusal.code(), RefusalCode::Unavailable);
    }

    #[test]
    fn an_applied_action_gets_its_receipt_while_the_pool_is_full() {
        let (founded, now_ms) = (crate::testing::founded(), clock::now_ms());
        let payload = ProductSet {
            product: Some(Product {
                id: "mate".to_owned(),
                name: "Mate".to_owned(),
                price: Some(Price::PriceSats(1500)),
                version: 0,
                ..Default::default()
            }),
            expected_version: 0,
        };
        let (cluster, operator) = (cluster_id(&founded.genesis), &founded.operator);
        let [known, unknown] =
            [1, 2].map(|id| operator.sign_action(&cluster, [id; 16], now_ms + 60_000, &payload));
        let block = BlockInput {
            height: 1,
            time_ms: now_ms,
            transactions: &[&known.encode_to_vec()],
        };
        let store = founded.store.clone();
        let applied = dctrl_ledger::apply(&store.snapshot(), &block);
        let mut batch = store.begin();
        batch
            .block(1, b"", b"")
            .state(&applied.changes)
            .outputs(1, &applied.outputs)
            .executed(1);
        store.commit(batch).unwrap();

        let (pipeline, _end) = crate::pipeline::channel(&Limits::default()).unwrap();
        while pipeline.submit(Bytes::from_static(b"filler")).is_ok() {}
        let admission = Admission::new(store, pipeline, ActionSignatures::default());
        assert_eq!(
            admission.submit(unknown).unwrap_err().code(),
            RefusalCode::Exhausted
        );
        let receipt = admission.submit(known).unwrap().receipt.unwrap();
        assert_eq!(applied.receipts, [receipt]);
    }
}
