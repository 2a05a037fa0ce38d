//! Finds what the tests never tried, by varying their actions in side branches.
//!
//! Next to a recorded block, a round first takes a few random moves: time passes, or some action
//! is carried out. Then it tries many variants of known actions, with other signers and
//! payloads. Only what shows something new is recorded, with the moves that led to it.

use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};

use dctrl_ledger::{Claim, Signatures, admit_all, query};
use dctrl_proto::action::{self, ACTION_BYTES_MAX, ACTIONS, Description};
use dctrl_proto::v1::{ActionBody, Refusal, SignedAction};
use prost::Message;

use super::format::{Step, Transaction, public_key};
use super::mutate::{DAY_MS, HOUR_MS, Mutator, numbered_message};
use super::novelty::Novelty;
use super::player::{Played, Player};
use super::wire::{Pool, Random, Value};
use crate::common::OPERATOR;

/// Rounds for each kind of action, spread over the blocks that hold one.
const ROUNDS_PER_ACTION: usize = 140;
const BATCHES_PER_ROUND: usize = 3;
const TRIES_PER_BATCH: usize = 24;
/// Sizes of the blocks that repeat one action until a quota refuses it.
const FLOODS: [usize; 4] = [3, 40, 270, 1100];
const WAITS_MS: [u64; 6] = [
    61_000,
    HOUR_MS,
    DAY_MS,
    8 * DAY_MS,
    46 * DAY_MS,
    400 * DAY_MS,
];

/// An action that is not yet signed.
#[derive(Clone)]
struct Attempt {
    seed: u32,
    action: &'static Description,
    payload: Vec<u8>,
    /// What was changed last.
    label: String,
}

impl Attempt {
    fn all_of(step: &Step) -> Vec<Self> {
        let of = |transaction: &Transaction| {
            let body = ActionBody::decode(transaction.bytes.as_slice()).ok()?;
            Some(Self {
                seed: transaction.seed.unwrap_or(OPERATOR.into()),
                action: action::find(&body.name).ok()?,
                payload: body.payload,
                label: String::new(),
            })
        };
        step.transactions.iter().take(8).filter_map(of).collect()
    }
}

/// Lets `admit` skip signatures, so that only the attempts that are recorded need one.
struct Trusting;

impl Signatures for Trusting {
    fn hold(&self, claims: &[Claim<'_>]) -> Vec<bool> {
        vec![true; claims.len()]
    }
}

/// Records steps, and side branches next to them.
#[derive(Default)]
pub(super) struct Explorer {
    pub(super) steps: Vec<Step>,
    player: Player,
    novelty: Novelty,
    random: Random,
    requests: u128,
    /// The actions of all histories, by name.
    known: BTreeMap<&'static str, Vec<Attempt>>,
    everywhere: Pool,
    /// The actions and the values of each height up to the present one.
    past: Vec<Vec<Attempt>>,
    here: Vec<Pool>,
    /// Blocks of the present side branch that are not recorded yet.
    pending: Vec<Step>,
}

impl Explorer {
    pub(super) fn new(novelty: Novelty, steps: &[&Step]) -> Self {
        let mut explorer = Self {
            novelty,
            ..Self::default()
        };
        let example = |action: &'static Description| Attempt {
            seed: OPERATOR.into(),
            action,
            payload: action.payload_from_json(action.example).unwrap(),
            label: String::new(),
        };
        let recorded = steps.iter().flat_map(|step| Attempt::all_of(step));
        for one in ACTIONS.iter().map(example).chain(recorded) {
            explorer
                .everywhere
                .harvest(one.action.payload, &one.payload);
            explorer.known.entry(one.action.name).or_default().push(one);
        }
        explorer
    }

    /// Explores the state before a test's step, and then records the step.
    pub(super) fn record(&mut self, step: Step) {
        let height = usize::try_from(step.height).unwrap();
        self.past.truncate(height);
        self.here.truncate(height);
        let attempts = Attempt::all_of(&step);
        for base in &attempts {
            let known_count = self.known[base.action.name].len();
            for _ in 0..(ROUNDS_PER_ACTION + self.random.below(known_count)) / known_count {
                self.player.rewind(step.height);
                self.pending.clear();
                self.round(base, step.time_ms);
            }
        }
        let played = self.player.play(&step);
        if let Some(applied) = &played.applied {
            let mut pool = Pool::default();
            pool.harvest("Genesis", &step.genesis);
            for output in applied.outputs.iter().take(20) {
                pool.harvest("BusBody", output);
            }
            for one in &attempts {
                pool.harvest(one.action.payload, &one.payload);
            }
            self.here.push(pool);
            self.past.push(attempts);
        }
        self.steps.push(played.seal(step));
    }

    fn round(&mut self, base: &Attempt, time_ms: u64) {
        let signers = self.signers();
        if time_ms > self.now_ms() + 1 && !self.random.one_in(4) {
            self.advance(time_ms, &[]);
        }
        let mut parents = vec![base.clone()];
        for _ in 0..*self.random.pick(&[0, 0, 0, 1, 1, 2, 3]) {
            if self.random.one_in(3) {
                let wait_ms = *self.random.pick(&WAITS_MS);
                self.advance(self.now_ms() + wait_ms, &[]);
            } else if let Some(one) = self.batch(&mut parents, &signers).pop() {
                self.advance(self.now_ms(), &[one]);
            }
        }
        let mut accepted = Vec::new();
        for _ in 0..BATCHES_PER_ROUND {
            accepted.extend(self.batch(&mut parents, &signers));
        }
        for one in &accepted {
            let is_new = self
                .novelty
                .effect(format!("{} {}", one.action.name, one.label));
            if is_new || self.random.one_in(8) {
                self.side_block(std::slice::from_ref(one), is_new);
            }
        }
        if self.random.one_in(4) {
            self.flood(base);
        }
    }

    fn now_ms(&self) -> u64 {
        query::meta(&self.player.state).time_ms
    }

    /// The seeds of the keys that this history has mentioned.
    fn signers(&self) -> Vec<u32> {
        let keys = self
            .here
            .iter()
            .flat_map(|pool| pool.values("#bytes", "key"));
        let mut keys: Vec<&Value> = keys.collect();
        keys.sort_unstable();
        let is_known = |seed: &u32| {
            keys.binary_search(&&Value::Bytes(public_key(*seed).to_vec()))
                .is_ok()
        };
        (0..=255).filter(is_known).collect()
    }

    /// A variant of one of `parents`, of an earlier action of this history, or of any action.
    fn variant(&mut self, parents: &[Attempt], signers: &[u32], now_ms: u64) -> Attempt {
        let earlier = self.random.pick(&self.past);
        let among = match self.random.below(8) {
            0 => &self.known[self.random.pick(ACTIONS).name],
            1 if !earlier.is_empty() => earlier,
            2..=4 => &parents[..1],
            _ => parents,
        };
        let mut attempt = self.random.pick(among).clone();
        if self.random.one_in(5) {
            attempt.seed = *self.random.pick(signers);
        }
        let mut mutator = Mutator {
            random: &mut self.random,
            everywhere: &self.everywhere,
            here: &self.here,
            now_ms,
        };
        for _ in 0..*mutator.random.pick(&[0, 1, 1, 1, 1, 2, 2, 3]) {
            attempt.label = mutator.message(attempt.action.payload, &mut attempt.payload);
        }
        attempt
    }

    /// Tries variants, records the new refusals, and returns the variants that are accepted.
    fn batch(&mut self, parents: &mut Vec<Attempt>, signers: &[u32]) -> Vec<Attempt> {
        let now_ms = self.now_ms();
        let attempts = (0..TRIES_PER_BATCH).map(|_| self.variant(parents, signers, now_ms));
        let fits = |one: &Attempt| one.payload.len() < ACTION_BYTES_MAX - 300;
        let attempts: Vec<Attempt> = attempts.filter(fits).collect();
        let (mut accepted, mut refused) = (Vec::new(), Vec::new());
        for (verdict, attempt) in self.verdicts(&attempts).into_iter().zip(attempts) {
            match verdict {
                None => accepted.push(attempt),
                Some(refusal) if refusal.rule == "action.key" => {}
                Some(refusal) if self.novelty.refusal(attempt.action.name, &refusal) => {
                    parents.extend((refusal.rule != "action.payload").then(|| attempt.clone()));
                    refused.push(attempt);
                }
                Some(_) => {}
            }
        }
        if !refused.is_empty() {
            self.side_block(&refused, true);
        }
        parents.extend(accepted.iter().take(3).cloned());
        accepted
    }

    /// The refusal of each attempt, or no verdicts at all if a guard panics.
    fn verdicts(&mut self, attempts: &[Attempt]) -> Vec<Option<Refusal>> {
        let step = self.block(self.now_ms(), attempts);
        let unsigned = |transaction: Transaction| SignedAction {
            key: public_key(transaction.seed()).to_vec(),
            body: transaction.bytes,
            signature: vec![2; 64],
            received_at_ms: 0,
        };
        let actions: Vec<SignedAction> = step.transactions.into_iter().map(unsigned).collect();
        let state = &self.player.state;
        let verdicts = catch_unwind(|| admit_all(state, step.time_ms, &actions, &Trusting));
        verdicts.into_iter().flatten().map(Result::err).collect()
    }

    /// Repeats an action, with one field numbered, in ever larger blocks until one is refused.
    fn flood(&mut self, base: &Attempt) {
        let choice = self.random.below(1000);
        let copy = |number| Attempt {
            payload: match choice % 5 {
                0 => base.payload.clone(),
                _ => numbered_message(base.action.payload, &base.payload, number, choice / 5),
            },
            ..base.clone()
        };
        for count in FLOODS {
            // The large ones are slow, so each action gets only two of them.
            let mut is_first = |turn| {
                self.novelty
                    .effect(format!("{} {count} {turn}", base.action.name))
            };
            if count > FLOODS[1] && !(is_first(1) || is_first(2)) {
                return;
            }
            let copies: Vec<Attempt> = (0..count).map(copy).collect();
            let fits = count * base.payload.len() < 2_000_000;
            if !fits || self.side_block(&copies, false) > 1 {
                return;
            }
        }
    }

    fn block(&mut self, time_ms: u64, attempts: &[Attempt]) -> Step {
        let cluster = query::meta(&self.player.state).cluster;
        let transaction = |one: &Attempt| {
            self.requests += 1;
            let request_id = (u128::MAX - self.requests).to_be_bytes();
            let payload = one.payload.clone();
            let body =
                action::encoded_body(&cluster, request_id, time_ms + 60_000, one.action, payload);
            Transaction {
                seed: Some(one.seed),
                bytes: body.encode_to_vec(),
            }
        };
        Step {
            height: self.player.next_height(),
            time_ms,
            transactions: attempts.iter().map(transaction).collect(),
            ..Step::default()
        }
    }

    /// Adds a block to the side branch. A block that panics has no result that could be
    /// recorded, so it is reported and left out.
    fn advance(&mut self, time_ms: u64, attempts: &[Attempt]) -> Option<Played> {
        let step = self.block(time_ms, attempts);
        let Ok(played) = catch_unwind(AssertUnwindSafe(|| self.player.play(&step))) else {
            let describe =
                |one: &Attempt| format!("{} {}", one.action.name, hex::encode(&one.payload));
            let what = attempts.first().map(describe).unwrap_or_default();
            println!(
                "PANIC at height {} in {} of: {what:.600}",
                step.height,
                attempts.len()
            );
            return None;
        };
        self.pending.push(played.seal(step));
        if self.novelty.step(&played) {
            self.steps.append(&mut self.pending);
        }
        Some(played)
    }

    /// Tries a block and takes it back. Returns how many of its actions were refused.
    fn side_block(&mut self, attempts: &[Attempt], is_wanted: bool) -> usize {
        let Some(played) = self.advance(self.now_ms(), attempts) else {
            return attempts.len();
        };
        if is_wanted {
            self.steps.append(&mut self.pending);
        }
        self.pending.pop();
        self.player.rewind(self.player.next_height() - 1);
        played.refusals().len()
    }
}
