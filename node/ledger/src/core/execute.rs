//! Applies one block to the state.

use std::rc::Rc;

use dctrl_proto::action::Payload;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{BlockApplied, NodeUpgrade, Receipt, Recovery, Refusal, SignedAction};

use crate::core::budget::{self, Account, Budget};
use crate::core::caller::{Caller, Principal};
use crate::core::envelope::{self, Envelope, Unverified};
use crate::core::feature::Feature;
use crate::core::refuse::{ensure, exists};
use crate::core::scope::Scope;
use crate::core::void::{self, Steps};
use crate::core::{
    audit, deadlines, digest, index, keys, migration, receipts, recovery, registry, switch, tables,
    tree, wire,
};
use crate::{Applied, BlockInput, Claim, OneByOne, Signatures, StateRead};

/// How one transaction of a block ended.
enum Ended {
    /// Not signed by anyone in the federation, or too late. It is only counted.
    Void,
    /// A duplicate of an action that already has a receipt.
    Before,
    /// Executed or refused just now.
    Now(Receipt),
    /// The block has no room for it. It leaves no trace.
    Deferred,
}

/// What became of a block's transactions.
#[derive(Default)]
struct Outcomes {
    receipts: Vec<Receipt>,
    deferred: Vec<usize>,
    refused: usize,
}

impl Outcomes {
    fn add(&mut self, position: usize, ended: Ended) {
        match ended {
            Ended::Void => self.refused += 1,
            Ended::Before => {}
            Ended::Now(receipt) => {
                self.refused += usize::from(receipt.refusal.is_some());
                self.receipts.push(receipt);
            }
            Ended::Deferred => self.deferred.push(position),
        }
    }
}

/// Refuses an action whose expiry is out of range, or whose request id another action has used.
pub(super) fn fresh(unused: bool, envelope: &Envelope, now_ms: u64) -> Result<(), Refusal> {
    ensure(unused, || {
        exists(reason!("action.request_id")).at("request_id")
    })?;
    envelope::in_time(envelope, now_ms)
}

/// Applies one block: first the deadlines that are due, then its actions in order.
///
/// # Panics
/// When the books or the stock do not add up afterwards. No input can bring
/// that about; it means that this code is wrong, and a node that stops keeps
/// the state that was right. [`void`] is the way out.
#[must_use]
pub fn apply(state: &dyn StateRead, block: &BlockInput<'_>) -> Applied {
    apply_with(state, block, &OneByOne)
}

/// Like [`apply`], but verifies all of the block's signatures with one call to `signatures`.
///
/// # Panics
/// As [`apply`].
#[must_use]
pub fn apply_with(
    state: &dyn StateRead,
    block: &BlockInput<'_>,
    signatures: &dyn Signatures,
) -> Applied {
    let (transactions, voided) = match recovery::parse(block.transactions) {
        Some(_) => (block.transactions, Default::default()),
        None => void::split(block.transactions),
    };
    let block = BlockInput {
        transactions,
        ..*block
    };
    apply_steps(state, &block, signatures, &mut Steps::without(voided))
}

/// Applies a block that has no note, and skips what `steps` voids.
pub(super) fn apply_steps(
    state: &dyn StateRead,
    block: &BlockInput<'_>,
    signatures: &dyn Signatures,
    steps: &mut Steps,
) -> Applied {
    let mut scope = Scope::open(state, block.height, block.time_ms).with_steps(steps);
    let asked = match switch::begin(&mut scope, block.transactions) {
        Some(switch) => switch.recovery,
        None => recovery::parse(block.transactions),
    };
    index::build(&mut scope);
    migration::advance(&mut scope);
    let Outcomes {
        receipts,
        deferred,
        refused,
    } = match asked {
        // Nothing else happens in this block. Deadlines and recounts give out addresses, invoices
        // and orders, so they wait until the counters have been moved.
        Some(asked) => {
            let kept_until_ms = tables::meta(state).time_ms;
            recovery::carry_out(
                &mut scope,
                Recovery {
                    kept_until_ms,
                    ..asked
                },
            );
            Outcomes::default()
        }
        None if scope.switched_to().is_some() => Outcomes::default(),
        None => {
            realign(&mut scope);
            deadlines::fire_due(&mut scope);
            transactions(&mut scope, block.transactions, signatures)
        }
    };
    call_features(&mut scope, |feature| feature.conclude);
    let next_roster = scope.next_roster();
    let applied = BlockApplied {
        actions: u32::try_from(block.transactions.len()).unwrap_or(u32::MAX),
        refused: u32::try_from(refused).unwrap_or(u32::MAX),
        receipts: receipts::digest(&receipts, scope.protocol_version()),
    };
    scope.emit("block", Event::Block(applied));
    let (work, underdeclared) = (scope.work(), scope.meter().underdeclared());
    audit::block(&scope);
    let next_deadline_ms = deadlines::next_ms(&scope);
    tree::follow(&mut scope);
    let (overlay, outputs) = scope.close();
    let (changes, state_digest) = digest::close(overlay);
    Applied {
        changes,
        outputs,
        receipts: receipts.into_iter().map(Receipt::with_words).collect(),
        deferred,
        work,
        underdeclared,
        next_roster,
        state_digest,
        next_deadline_ms,
    }
}

/// After a roster change, drops departed nodes' votes and recounts for the new number of nodes.
fn realign(scope: &mut Scope<'_>) {
    if !scope.votes_are_in_line() {
        call_features(scope, |feature| feature.realign);
        scope.bring_votes_in_line();
    }
}

fn call_features(scope: &mut Scope<'_>, hook: fn(&Feature) -> fn(&mut Scope<'_>)) {
    for feature in scope.features() {
        if scope.is_voided(|| void::feature_step(feature)) {
            let subject = format!("the feature {} in this block", feature.name);
            void::report(scope, subject, void::VOIDED);
        } else {
            hook(feature)(scope);
        }
    }
}

/// Executes a block's transactions in order, and defers those that exceed its budget.
fn transactions(scope: &mut Scope<'_>, all: &[&[u8]], signatures: &dyn Signatures) -> Outcomes {
    let examined = budget::examined(all);
    receipts::forget(scope, examined);
    let mut outcomes = Outcomes::default();
    let (mut positions, mut actions) = (Vec::new(), Vec::new());
    for (position, bytes) in all[..examined].iter().enumerate() {
        match wire::decode::<SignedAction>("SignedAction", bytes, scope.protocol_version()) {
            Err(_) => outcomes.add(position, Ended::Void),
            Ok(action) if scope.is_voided(|| void::action_step(&action)) => {
                let ended = void::refuse(scope, &action).map_or(Ended::Before, Ended::Now);
                outcomes.add(position, ended);
            }
            Ok(action) => {
                positions.push(position);
                actions.push(Rc::new(action));
            }
        }
    }
    let envelopes = open(scope, &actions, signatures);
    let mut budget = Budget::new(scope, envelopes.iter().flatten());
    for (position, envelope) in positions.into_iter().zip(envelopes) {
        let ended = envelope.map(|envelope| transaction(scope, &envelope, &mut budget));
        outcomes.add(position, ended.unwrap_or(Ended::Void));
    }
    outcomes.deferred.extend(examined..all.len());
    outcomes
}

/// Batch-verifies the envelopes, refusing any that are forged or meant for another federation.
pub(super) fn open(
    scope: &Scope<'_>,
    actions: &[Rc<SignedAction>],
    signatures: &dyn Signatures,
) -> Vec<Result<Envelope, Refusal>> {
    let read = |action| envelope::read(action, scope);
    let unverified: Vec<Result<Unverified<'_>, Refusal>> = actions.iter().map(read).collect();
    let claims: Vec<Claim<'_>> = unverified
        .iter()
        .flatten()
        .filter_map(Unverified::claim)
        .collect();
    let verdicts = signatures.hold(&claims);
    assert_eq!(verdicts.len(), claims.len(), "each claim has a verdict");
    let mut verdicts = verdicts.into_iter();
    let mut next = || verdicts.next().expect("each claim has a verdict");
    let judged = unverified
        .into_iter()
        .map(|unverified| unverified?.judged(&mut next));
    let envelopes: Vec<_> = judged.collect();
    let rows = |one: &Envelope| {
        [
            keys::receipt(&one.id),
            keys::request(&one.key, &one.body.request_id),
        ]
    };
    scope
        .overlay()
        .read_ahead(envelopes.iter().flatten().flat_map(rows).collect());
    envelopes
}

fn transaction(scope: &mut Scope<'_>, envelope: &Envelope, budget: &mut Budget) -> Ended {
    let Ok(caller) = Caller::identify(scope, envelope) else {
        return Ended::Void;
    };
    if receipts::find(scope, &envelope.id).is_some() {
        return Ended::Before;
    }
    if envelope::leaves_no_row(envelope, scope.time_ms()) {
        return Ended::Void;
    }
    let account = Account::new(scope, caller.principal.clone(), envelope);
    let (left, before) = (budget.left(scope, &account), scope.work());
    if left == 0 {
        return Ended::Deferred;
    }
    scope.end_share_at(before + left);
    scope.charge(budget::envelope_work(envelope));
    let name = &envelope.body.name;
    let kind = registry::known(name, scope.protocol_version());
    let cost = kind.map_or(budget::STEP_COST, |kind| kind.cost);
    let receipt = scope.declaring(name, cost, |scope| carry_out(scope, envelope, &caller));
    budget.charge(account, scope.work() - before);
    Ended::Now(receipt)
}

/// Runs an action and stores its receipt.
fn carry_out(scope: &mut Scope<'_>, envelope: &Envelope, caller: &Caller) -> Receipt {
    let request = keys::request(&envelope.key, &envelope.body.request_id);
    let unused = scope.get(&request).is_none();
    let result = run(scope, envelope, caller, unused);
    if let (Ok(_), Principal::Node(seat)) = (&result, &caller.principal) {
        for feature in scope.features() {
            (feature.heard)(scope, *seat);
        }
    }
    let (subject, refusal) = match result {
        Ok(subject) => (subject, None),
        Err(refusal) => (
            String::new(),
            Some(refusal.stored(scope.protocol_version())),
        ),
    };
    let receipt = Receipt {
        action_id: envelope.id.to_vec(),
        name: envelope.body.name.clone(),
        height: scope.height(),
        time_ms: scope.time_ms(),
        refusal,
        subject,
    };
    let signed = (&envelope.key[..], envelope.body.expires_at_ms);
    receipts::keep(scope, &receipt, signed, unused.then_some(request));
    if envelope.body.name == NodeUpgrade::NAME {
        scope.count_upgrades();
    }
    receipt
}

fn run(
    scope: &mut Scope<'_>,
    envelope: &Envelope,
    caller: &Caller,
    unused: bool,
) -> Result<String, Refusal> {
    fresh(unused, envelope, scope.time_ms())?;
    let kind = registry::find(&envelope.body.name, scope.protocol_version())?;
    let run = |scope: &mut Scope<'_>| kind.run(scope, caller, &envelope.body.payload);
    scope.within(budget::ACTION, run)?
}
