//! The operators' decisions, which override the genesis.
//!
//! The `decisions` feature makes them. They take effect in the next block, for all features.

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{FederationPart, FederationRules, Member, Refusal, RulesChanged};

use crate::StateRead;
use crate::core::audience::Audience;
use crate::core::records::{RecordEvent, Source};
use crate::core::refuse::precond;
use crate::core::scope::{Scope, View};
use crate::core::{keys, tables};

/// All decisions so far, including this block's. [`View::decided`] has only those in force.
pub(crate) fn present(state: &dyn StateRead) -> FederationRules {
    tables::read(state, keys::DECIDED).unwrap_or_default()
}

/// Saves and emits what was decided. It holds from the next block on.
pub(crate) fn keep(scope: &mut Scope<'_>, rules: FederationRules) {
    scope.put(keys::DECIDED.to_vec(), &rules);
    scope.emit_record(record(rules));
}

pub(crate) const RULES: Source = Source {
    number: 15,
    topic: "rules",
    audience: Audience::Everybody,
    table: keys::DECIDED,
    record: |_, key, value| Some(record(tables::decode(key, value))),
    ..Source::DEFAULT
};

/// Sends one machine the current rules in a certified block.
pub(crate) fn send(scope: &mut Scope<'_>, machine_id: &dctrl_proto::v1::MachineId) {
    let event = record(present(scope)).event;
    scope.emit(&format!("machine.{machine_id}.rules"), event);
}

fn record(rules: FederationRules) -> RecordEvent {
    let rules = Some(rules);
    RecordEvent::new("rules", Event::Rules(RulesChanged { rules }))
}

/// Checks that no operator has paused this part of the federation.
pub(crate) fn require_running(view: &View<'_>, part: FederationPart) -> Result<(), Refusal> {
    let mut paused = view.decided.paused.iter();
    let Some(pause) = paused.find(|one| one.part() == part) else {
        return Ok(());
    };
    let (by, why) = (&pause.by, &pause.reason);
    Err(precond(match part {
        FederationPart::Sales => reason!("federation.paused/sales", by, why),
        FederationPart::Payouts => reason!("federation.paused/payouts", by, why),
        FederationPart::SignIns => reason!("federation.paused/sign_ins", by, why),
        FederationPart::Unspecified => reason!("federation.paused/all", by, why),
    }))
}

/// Records a change to a member's key or roles that was authorised in a way the payout rules
/// accept. If the rules name this member, they use the new record from now on.
pub(crate) fn follow(scope: &mut Scope<'_>, member: &Member) {
    let mut named = scope.view().genesis.members.iter();
    let named = named.any(|one| one.id == member.id);
    let mut rules = present(scope);
    let index = rules.people.iter().position(|one| one.id == member.id);
    let row = Member {
        keys: Vec::new(),
        ..member.clone()
    };
    match index {
        Some(index) => rules.people[index] = row,
        None if named => rules.people.push(row),
        None => return,
    }
    keep(scope, rules);
}
