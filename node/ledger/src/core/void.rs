//! The way out when applying a block panics: the step that causes it is voided.
//!
//! A step is an action, a deadline, or a feature's own work at the start and end of a block. Its
//! name is `action/NAME/ID`, `deadline/QUEUE/KEY` or `block/FEATURE`.
//!
//! A node whose operator has agreed appends a [`note`] with these names to the block. The note is
//! stored and certified with the block's transactions. So the block is final only if a quorum has
//! voided the same steps, and it replays alike after the fault has been fixed.
//!
//! The note follows an empty transaction. Consensus never orders one, so no participant can get a
//! note into a block, and no block of any protocol version has had one by accident.

use std::collections::BTreeSet;
use std::panic::{AssertUnwindSafe, catch_unwind};

use dctrl_proto::action::action_id;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{ActionBody, Evidence, Receipt, SignedAction};
use prost::Message;

use crate::core::envelope::EXPIRY_AHEAD_MS_MAX;
use crate::core::feature::{self, Feature};
use crate::core::refuse::aborted;
use crate::core::scope::Scope;
use crate::core::{execute, receipts};
use crate::{BlockInput, Signatures, StateRead};

/// What step names begin with.
pub const KINDS: [&str; 3] = ["action", "deadline", "block"];

/// After this many steps of one kind have panicked in a block, the whole kind is voided. Otherwise
/// anyone who knows the bug could force thousands of searches.
const OF_ONE_KIND_MAX: usize = 8;

/// The transactions to append to a block in order to void these steps.
#[must_use]
pub fn note(steps: &BTreeSet<String>) -> [Vec<u8>; 2] {
    let names: Vec<&str> = steps.iter().map(String::as_str).collect();
    [Vec::new(), names.join("\n").into_bytes()]
}

/// A block's ordered transactions, and the steps that its note voids.
pub(crate) fn split<'b>(transactions: &'b [&'b [u8]]) -> (&'b [&'b [u8]], BTreeSet<String>) {
    match transactions {
        [ordered @ .., [], note] => {
            let note = String::from_utf8_lossy(note);
            (ordered, note.lines().map(str::to_owned).collect())
        }
        _ => (transactions, BTreeSet::new()),
    }
}

/// Which steps of a block are skipped.
pub(crate) struct Steps {
    voided: BTreeSet<String>,
    /// Present while a culprit is searched for.
    trial: Option<Trial>,
}

struct Trial {
    /// The only steps that run; `None` for all.
    only: Option<BTreeSet<String>>,
    started: Vec<String>,
}

impl Steps {
    pub(crate) fn without(voided: BTreeSet<String>) -> Self {
        Self {
            voided,
            trial: None,
        }
    }

    /// Whether the step with this name is skipped. An ordinary block never needs the name.
    pub(crate) fn is_voided(&mut self, name: impl FnOnce() -> String) -> bool {
        if self.voided.is_empty() && self.trial.is_none() {
            return false;
        }
        let name = name();
        if self.voided.contains(&name) || self.voided.contains(kind(&name)) {
            return true;
        }
        let Some(Trial { only, started }) = &mut self.trial else {
            return false;
        };
        let is_skipped = only.as_ref().is_some_and(|only| !only.contains(&name));
        if !is_skipped {
            started.push(name);
        }
        is_skipped
    }
}

/// A step's name without its last part, such as `action/promise.edit`.
fn kind(step: &str) -> &str {
    step.rsplit_once('/').map_or(step, |(kind, _)| kind)
}

fn body(action: &SignedAction) -> ActionBody {
    let mut body = ActionBody::decode(action.body.as_slice()).unwrap_or_default();
    // Anybody may have written this name, and it goes into a note, a log and a command line.
    let is_plain = |byte: u8| byte.is_ascii_lowercase() || b"._".contains(&byte);
    let ends_well = body.name.ends_with(|last: char| last.is_ascii_lowercase());
    if body.name.len() > 32 || !ends_well || !body.name.bytes().all(is_plain) {
        "unknown".clone_into(&mut body.name);
    }
    body
}

pub(crate) fn feature_step(feature: &Feature) -> String {
    format!("block/{}", feature.name)
}

pub(crate) fn action_step(action: &SignedAction) -> String {
    let id = hex::encode(action_id(action));
    format!("action/{}/{id}", body(action).name)
}

/// Refuses a voided action for good, without running any of its code.
pub(crate) fn refuse(scope: &mut Scope<'_>, action: &SignedAction) -> Option<Receipt> {
    let (id, body) = (action_id(action), body(action));
    if receipts::find(scope, &id).is_some() {
        return None;
    }
    let receipt = Receipt {
        action_id: id.to_vec(),
        name: body.name,
        height: scope.height(),
        time_ms: scope.time_ms(),
        refusal: Some(aborted(reason!("action.voided")).stored(scope.protocol_version())),
        subject: String::new(),
    };
    let latest_ms = scope.time_ms() + 2 * EXPIRY_AHEAD_MS_MAX;
    let signed = (action.key.as_slice(), body.expires_at_ms.min(latest_ms));
    receipts::keep(scope, &receipt, signed, None);
    report(scope, format!("action {}", receipt.name), VOIDED);
    Some(receipt)
}

/// What [`report`] says about a voided step.
pub(crate) const VOIDED: &str = "It ran into a fault in the program, and was voided by a quorum.";

/// Publishes that a step was skipped. The event contains no ids, since some are secret.
pub(crate) fn report(scope: &mut Scope<'_>, subject: String, detail: &str) {
    let detail = detail.to_owned();
    scope.emit("evidence", Event::Evidence(Evidence { subject, detail }));
}

/// The result of a [`search`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Finding {
    /// The block does not panic.
    Applies,
    /// This step causes the panic. Voiding it may reveal others.
    Culprit(String),
    /// The block panics no matter which steps are voided.
    Hopeless,
}

/// Looks for a step that makes `block` panic although the steps in `voided` are skipped. Every node
/// with the same state and the same program finds the same one.
#[must_use]
pub fn search(
    state: &dyn StateRead,
    block: &BlockInput<'_>,
    signatures: &dyn Signatures,
    voided: &BTreeSet<String>,
) -> Finding {
    // The steps that have started, if the block panics when only these run.
    let panics = |only: Option<BTreeSet<String>>| {
        let started = Vec::new();
        let mut steps = Steps {
            voided: voided.clone(),
            trial: Some(Trial { only, started }),
        };
        let run = || execute::apply_steps(state, block, signatures, &mut steps);
        catch_unwind(AssertUnwindSafe(run)).err()?;
        steps.trial.map(|trial| trial.started)
    };
    // The audit at the end of a block detects a fault long after the step that caused it, so search
    // for the shortest prefix of steps that panics. The features' hooks come first, because they
    // are only to blame if they panic without any action or deadline.
    let hooks: Vec<String> = feature::of(super::tables::meta(state).rules)
        .map(feature_step)
        .collect();
    let Some(mut others) = panics(None) else {
        return Finding::Applies;
    };
    others.retain(|step| !hooks.contains(step));
    let steps: Vec<String> = hooks.iter().cloned().chain(others).collect();
    let counts: Vec<usize> = (0..steps.len()).collect();
    let survives =
        |&count: &usize| panics(Some(steps[..count].iter().cloned().collect())).is_none();
    let last = counts.partition_point(survives).checked_sub(1);
    let Some(step) = last
        .map(|last| &steps[last])
        .filter(|step| !voided.contains(*step))
    else {
        return Finding::Hopeless;
    };
    let same = voided.iter().filter(|other| kind(other) == kind(step));
    if same.count() < OF_ONE_KIND_MAX || hooks.contains(step) {
        Finding::Culprit(step.clone())
    } else {
        Finding::Culprit(kind(step).to_owned())
    }
}
