//! Looks up, checks and executes actions. An action's name, who may sign it and how long its
//! receipt is kept are declared in the `.proto` file of its payload.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use dctrl_proto::action::{Description, Payload, Restricted};
use dctrl_proto::protocol_version::Change;
use dctrl_proto::site::Permission;
use dctrl_proto::text;
use dctrl_proto::v1::{CredentialOrigin, Refusal};
use memchr::memmem::Finder;

use crate::StateRead;
use crate::core::caller::{Caller, Principal};
use crate::core::personal::ActionTexts;
use crate::core::refuse::{ensure, invalid, not_found, precond};
use crate::core::scope::{Scope, View};
use crate::core::wording::{nearest_action, quoted};
use crate::core::{budget, feature, personal, wire};

/// An action's three required steps: validate the input, check it against the state, and execute.
pub(crate) trait Action: Payload {
    /// The data that `guard` passes on to `execute`.
    type Plan;

    /// A second permission whose holders get as far as the guard.
    const ALSO_WITH: Option<Permission> = None;

    /// What the action costs besides the rows that it writes and scans, in the units of
    /// [`meter`](super::meter). It pays for reading single rows, and is part of the protocol.
    const COST: u64 = budget::STEP_COST;

    /// A node tries out an action with a longer payload in full before it admits it.
    const ORDINARY_BYTES_MAX: usize = 8 << 10;

    /// Validates the input without reading the state.
    fn check(&self) -> Result<(), Refusal>;

    /// Checks that the caller may do this in the current state.
    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal>;

    /// Applies the action and returns the id of the record that it created or changed.
    fn execute(self, plan: Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String;

    /// Who may read its personal texts, if its option `texts` says `COMPUTED`. With `None` they stay
    /// unencrypted, which is harmless if the action is going to be refused.
    fn readers(self, _: &dyn StateRead, _signer: &Principal) -> Option<ActionTexts> {
        panic!("{} has to compute who may read its texts", Self::NAME)
    }
}

/// A type-erased `Action`, as listed in a feature's `actions`.
pub(crate) struct ActionKind {
    pub(crate) description: &'static Description,
    pub(crate) readers: fn(&[u8], &dyn StateRead, &Principal) -> Option<ActionTexts>,
    pub(crate) ordinary_bytes_max: usize,
    pub(crate) cost: u64,
    also_with: Option<Permission>,
    check: fn(&[u8], u32) -> Result<(), Refusal>,
    guard: fn(&View<'_>, &Caller, &[u8]) -> Result<(), Refusal>,
    run: fn(&mut Scope<'_>, &Caller, &[u8]) -> Result<String, Refusal>,
}

/// Creates the registry entry for the action whose payload is `A`.
pub(crate) const fn action<A: Action>() -> ActionKind {
    ActionKind {
        description: A::ACTION,
        readers: |payload, state, signer| A::decode(payload).ok()?.readers(state, signer),
        ordinary_bytes_max: A::ORDINARY_BYTES_MAX,
        cost: A::COST,
        also_with: A::ALSO_WITH,
        check: |payload, protocol_version| parse::<A>(payload, protocol_version).map(drop),
        guard: |view, caller, payload| plan::<A>(view, caller, payload).map(drop),
        run: run::<A>,
    }
}

/// Looks up an action by name in a protocol version.
///
/// # Errors
/// NOTFOUND, with the most similar name as a suggestion.
pub(crate) fn find(name: &str, protocol_version: u32) -> Result<&'static ActionKind, Refusal> {
    known(name, protocol_version).ok_or_else(|| {
        let (name, nearest) = (quoted(name), quoted(nearest_action(name, protocol_version)));
        not_found(reason!("action.name/unknown", name, nearest))
    })
}

pub(crate) fn known(name: &str, protocol_version: u32) -> Option<&'static ActionKind> {
    static BY_NAME: LazyLock<BTreeMap<&str, &ActionKind>> = LazyLock::new(|| {
        let all = feature::all().flat_map(|feature| feature.actions);
        all.map(|kind| (kind.description.name, kind)).collect()
    });
    let kind = *BY_NAME.get(name)?;
    kind.description.is_in(protocol_version).then_some(kind)
}

impl ActionKind {
    /// Decodes and validates a payload without reading the state.
    pub(crate) fn check(&self, payload: &[u8], protocol_version: u32) -> Result<(), Refusal> {
        (self.check)(payload, protocol_version)
    }

    /// Checks the caller's rights and runs the guard, without executing the action.
    pub(crate) fn guard(
        &self,
        view: &View<'_>,
        caller: &Caller,
        payload: &[u8],
    ) -> Result<(), Refusal> {
        self.admit(caller, view)?;
        (self.guard)(view, caller, payload)
    }

    /// Repeats the checks of `guard`, then executes the action.
    pub(crate) fn run(
        &self,
        scope: &mut Scope<'_>,
        caller: &Caller,
        payload: &[u8],
    ) -> Result<String, Refusal> {
        self.admit(caller, &scope.view())?;
        (self.run)(scope, caller, payload)
    }

    fn admit(&self, caller: &Caller, view: &View<'_>) -> Result<(), Refusal> {
        let is_open_to = |signer| self.description.is_open_to(signer);
        let until_ms = caller.waits_until_ms(view, self.description);
        let is_late = self.description.is_urgent() && (1..=view.time_ms).contains(&until_ms);
        ensure(!is_late, || {
            let seconds = self.description.wait_ms / 1000;
            precond(reason!("action.late", seconds))
        })?;
        view.features()
            .try_for_each(|it| (it.blocks_key)(view, caller, self.description))?;
        caller.require_at_home(view, self.description)?;
        caller.require_vote_unless(view, is_open_to(Restricted::Standby))?;
        caller.require_own_key_unless(self.description.accepts(CredentialOrigin::Email))?;
        self.require_role(caller, view)?;
        match view.has(Change::Credentials) {
            true => caller.require_origin(self.description),
            false => Ok(()),
        }
    }

    fn require_role(&self, caller: &Caller, view: &View<'_>) -> Result<(), Refusal> {
        let is_open_to = |signer| self.description.is_open_to(signer);
        if is_open_to(Restricted::SuspendedWithAnyKey) {
            caller.require_role(self.description.signers)?;
            return caller.require_in_time(view.time_ms);
        }
        if is_open_to(Restricted::Suspended) {
            caller.require_role(self.description.signers)?;
            return caller.require_key_for(self.description, view.time_ms);
        }
        match self.also_with {
            Some(permission) if caller.may_with(self.description, permission, view).is_ok() => {
                Ok(())
            }
            _ => caller.may(self.description, view),
        }
    }
}

fn parse<A: Action>(payload: &[u8], protocol_version: u32) -> Result<A, Refusal> {
    let action: A = wire::decode(A::ACTION.payload, payload, protocol_version)
        .map_err(|_| invalid("payload", reason!("action.payload", action = A::NAME)))?;
    if A::ACTION.has_personal_texts {
        personal::with_stand_ins(&action).check()?;
    } else {
        action.check()?;
    }
    Ok(action)
}

fn plan<A: Action>(
    view: &View<'_>,
    caller: &Caller,
    payload: &[u8],
) -> Result<(A, A::Plan), Refusal> {
    let action = parse::<A>(payload, view.protocol_version)?;
    let plan = action.guard(view, caller)?;
    require_texts_in_place(view, caller, A::ACTION, payload)?;
    Ok((action, plan))
}

fn require_texts_in_place(
    view: &View<'_>,
    caller: &Caller,
    action: &Description,
    payload: &[u8],
) -> Result<(), Refusal> {
    static START: LazyLock<Finder<'static>> = LazyLock::new(|| Finder::new(text::START));
    if !view.has(Change::TextsStayInPlace) || START.find(payload).is_none() {
        return Ok(());
    }
    view.features()
        .try_for_each(|it| (it.blocks_texts)(view.state, &caller.principal, action, payload))
}

fn run<A: Action>(
    scope: &mut Scope<'_>,
    caller: &Caller,
    payload: &[u8],
) -> Result<String, Refusal> {
    let (action, plan) = plan::<A>(&scope.view(), caller, payload)?;
    Ok(action.execute(plan, scope, caller))
}

#[cfg(test)]
mod tests {
    use dctrl_proto::action::{ACTIONS, Readers};

    use super::*;

    #[test]
    fn every_action_of_the_contract_is_carried_out_by_one_feature() {
        let ours = feature::all().flat_map(|feature| feature.actions);
        let mut ours: Vec<&str> = ours.map(|kind| kind.description.name).collect();
        ours.sort_unstable();
        let all: Vec<&str> = ACTIONS.iter().map(|one| one.name).collect();
        assert_eq!(ours, all);
    }

    #[test]
    fn an_action_computes_its_readers_exactly_if_it_declares_that() {
        for kind in feature::all().flat_map(|feature| feature.actions) {
            let ask = || (kind.readers)(&[], &crate::MemoryState::default(), &Principal::Node(0));
            let is_declared = kind.description.readers.kind == Readers::Computed;
            assert_eq!(
                std::panic::catch_unwind(ask).is_ok(),
                is_declared,
                "{}",
                kind.description.name
            );
        }
    }
}
