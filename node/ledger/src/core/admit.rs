//! The check that a node makes before it spends consensus on an action.
//!
//! It is advice only: [`apply`](crate::apply) checks again.

use std::rc::Rc;

use dctrl_proto::protocol_version::Change;
use dctrl_proto::protocol_version::is_executable;
use dctrl_proto::v1::{Receipt, Refusal, SignedAction};

use crate::core::caller::{Caller, Principal};
use crate::core::envelope::Envelope;
use crate::core::execute::{fresh, open};
use crate::core::meter::{Exceeded, Limits};
use crate::core::refuse::unavailable;
use crate::core::registry::{self, ActionKind};
use crate::core::scope::Scope;
use crate::core::{budget, keys, needs_upgrade, receipts, tables};
use crate::{OneByOne, Signatures, StateRead};

/// An action gets a full dry run if its guard does more work than this, or if its payload is long.
/// Doing that for every action would double the cost of ordinary ones.
const SMALL_WORK: u64 = 100;

/// The work of an ordinary action, such as storing and emitting 16 KiB. No [`Allowance`] counts it.
const FREE_WORK: u64 = 1_000;

/// How much expensive work a node is willing to do for each signer, named as in [`Admitted`].
pub trait Allowance {
    /// Whether the signer may start an expensive action.
    ///
    /// # Errors
    /// The refusal for such an action.
    fn check(&self, signer: &str) -> Result<(), Refusal>;

    /// Counts work that was done for the signer, whether their action was admitted or refused.
    fn charge(&self, signer: &str, work: u64);
}

/// Checks whether `action` would succeed on `state`. The later of consensus time and the node's
/// clock, `now_ms`, is used for all checks.
///
/// # Errors
/// The refusal that the action would end with.
pub fn admit(
    state: &dyn StateRead,
    now_ms: u64,
    action: &SignedAction,
) -> Result<Admitted, Refusal> {
    let mut all = admit_all(state, now_ms, std::slice::from_ref(action), &OneByOne);
    all.pop().expect("each action has a verdict")
}

/// Runs [`admit`] on a batch, verifying all signatures in one call and reading shared state once.
/// The actions do not affect each other's results.
#[must_use]
pub fn admit_all(
    state: &dyn StateRead,
    now_ms: u64,
    actions: &[SignedAction],
    signatures: &dyn Signatures,
) -> Vec<Result<Admitted, Refusal>> {
    admit_within(state, now_ms, actions, signatures, None)
}

/// Like [`admit_all`], but also keeps each signer within an allowance.
#[must_use]
pub fn admit_within(
    state: &dyn StateRead,
    now_ms: u64,
    actions: &[SignedAction],
    signatures: &dyn Signatures,
    allowance: Option<&dyn Allowance>,
) -> Vec<Result<Admitted, Refusal>> {
    let meta = tables::meta(state);
    if !is_executable(meta.rules) {
        return vec![Err(unavailable(reason!("node.migrating"))); actions.len()];
    }
    // With leases, the last block can be half an hour old.
    let mut scope = Scope::open(state, meta.height, now_ms);
    // No digest depends on this, so a node holds signers to all the work that they cause it.
    scope.meter().count_reads(true);
    let actions: Vec<_> = actions.iter().cloned().map(Rc::new).collect();
    let protocol_version = scope.protocol_version();
    // An answer keeps its words, which under version 3 are those of the receipt.
    let worded = |refusal: Refusal| match Change::CodedRefusals.is_in(protocol_version) {
        true => refusal,
        false => refusal.stored(protocol_version),
    };
    open(&scope, &actions, signatures)
        .into_iter()
        .map(|envelope| admit_opened(&mut scope, now_ms, &envelope?, allowance))
        .map(|verdict| verdict.map_err(worded))
        .collect()
}

fn admit_opened(
    scope: &mut Scope<'_>,
    now_ms: u64,
    envelope: &Envelope,
    allowance: Option<&dyn Allowance>,
) -> Result<Admitted, Refusal> {
    let caller = Caller::identify(scope, envelope)?;
    let admitted = Admitted {
        id: envelope.id,
        already: receipts::find(scope, &envelope.id).map(Receipt::with_words),
        signer: match &caller.principal {
            Principal::Node(_) => None,
            other => Some(other.encode()),
        },
        work: 0,
    };
    if admitted.already.is_some() {
        return Ok(admitted);
    }
    let (name, version) = (&envelope.body.name, scope.protocol_version());
    // A node or a machine has to go on working, so its later fields are dropped.
    let is_program = matches!(caller.principal, Principal::Node(_) | Principal::Machine(_));
    let payload: &[u8] = if is_program {
        &[]
    } else {
        &envelope.body.payload
    };
    needs_upgrade::check(name, payload, version)?;
    let request = keys::request(&envelope.key, &envelope.body.request_id);
    let unused = scope.get(&request).is_none();
    fresh(unused, envelope, now_ms.max(scope.time_ms()))?;
    let kind = registry::find(&envelope.body.name, scope.protocol_version())?;
    let account = allowance.zip(admitted.signer.as_deref());
    let in_debt = account.and_then(|(allowance, signer)| allowance.check(signer).err());
    let limits = match in_debt {
        Some(_) => Limits {
            work_max: FREE_WORK,
            ..budget::ACTION
        },
        None => budget::ACTION,
    };
    let (result, work) = measure(scope, limits, kind, &caller, &envelope.body.payload);
    if let (Err(Exceeded::Work), Some(refusal)) = (&result, in_debt) {
        return Err(refusal);
    }
    if let Some((allowance, signer)) = account.filter(|_| work > FREE_WORK) {
        allowance.charge(signer, work - FREE_WORK);
    }
    result??;
    Ok(Admitted { work, ..admitted })
}

/// Accepts any signature, for trying out an action that nobody has signed yet.
pub(crate) struct Unsigned;

impl Signatures for Unsigned {
    fn hold(&self, claims: &[crate::Claim<'_>]) -> Vec<bool> {
        vec![true; claims.len()]
    }
}

impl Unsigned {
    pub(crate) fn action(key: &[u8], body: &[u8]) -> SignedAction {
        SignedAction {
            body: body.to_vec(),
            key: key.to_vec(),
            signature: vec![0; 64],
            received_at_ms: 0,
        }
    }
}

/// Runs an encoded action as if the holder of `key` had signed it. The scope must be thrown away.
pub(crate) fn run_unsigned(scope: &mut Scope<'_>, key: &[u8], body: &[u8]) -> Result<(), Refusal> {
    for envelope in open(scope, &[Rc::new(Unsigned::action(key, body))], &Unsigned) {
        let envelope = envelope?;
        let (name, payload) = (&envelope.body.name, &envelope.body.payload);
        needs_upgrade::check(name, payload, scope.protocol_version())?;
        let caller = Caller::identify(scope, &envelope)?;
        let kind = registry::find(&envelope.body.name, scope.protocol_version())?;
        scope.within(budget::ACTION, |scope| {
            kind.run(scope, &caller, &envelope.body.payload)
        })??;
    }
    Ok(())
}

/// Dry-runs an action, and returns its result and the work that it took.
fn measure(
    scope: &mut Scope<'_>,
    limits: Limits,
    kind: &ActionKind,
    caller: &Caller,
    payload: &[u8],
) -> (Result<Result<(), Refusal>, Exceeded>, u64) {
    let start = scope.work();
    let guarded = scope.dry_run(limits, |scope| kind.guard(&scope.view(), caller, payload));
    let work = scope.work() - start;
    let is_small = work <= SMALL_WORK && payload.len() <= kind.ordinary_bytes_max;
    if is_small || guarded != Ok(Ok(())) {
        return (guarded, work);
    }
    let start = scope.work();
    let tried = scope.dry_run(limits, |scope| kind.run(scope, caller, payload).map(drop));
    (tried, scope.work() - start)
}

/// An action that may be handed to consensus.
#[derive(Clone, Debug, PartialEq)]
pub struct Admitted {
    /// The action's id.
    pub id: [u8; 32],
    /// Its receipt, if it was applied before: there is nothing to submit.
    pub already: Option<Receipt>,
    /// The member, machine or invitation that signed it, such as `member/alice`. `None` for a node.
    pub signer: Option<String>,
    /// Units of work that it is expected to take. Only large actions are measured in full.
    pub work: u64,
}
