//! `promise.make`: a chore, a pledge or a settlement.

use dctrl_proto::v1::{
    MemberId, Promise, PromiseKind, PromiseList, PromiseMake, PromiseState, Refusal,
};

use crate::StateRead;
use crate::community::tasks::{self, fields, lists};
use crate::core::caller::{Caller, Principal};
use crate::core::ids;
use crate::core::personal::ActionTexts;
use crate::core::refuse::{ensure, exhausted, exists, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};

/// The maximum number of tasks per list, including the trash and tombstones.
const ROWS_MAX: u32 = 2_000;

impl Action for PromiseMake {
    type Plan = (PromiseList, Promise);

    fn check(&self) -> Result<(), Refusal> {
        ids::id("list_id", &self.list_id)?;
        ids::id_or_none("promise_id", &self.promise_id)?;
        ids::id_or_none("to_id", &self.to_id)?;
        ensure(self.kind() != PromiseKind::Unspecified, || {
            invalid("kind", reason!("promise.kind/unknown"))
        })?;
        ensure(
            self.kind() != PromiseKind::Chore || self.to_id.is_empty(),
            || invalid("to_id", reason!("promise.to/chore")),
        )?;
        let typed = self.fields.clone().unwrap_or_default();
        fields::check("fields", &typed, true)?;
        fields::check_amounts("fields", &typed, self.kind(), &self.to_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let (state, own, is_chore) = (
            view.state,
            caller.member_id()?,
            self.kind() == PromiseKind::Chore,
        );
        let list = lists::own(state, caller, &self.list_id)?;
        let mut typed = self.fields.clone().unwrap_or_default();
        fields::require_ahead(view, &list, "fields", &typed.due_on, self.written_at_ms)?;
        if is_chore && typed.pays() {
            lists::require_treasurer(state, caller, &list)?;
        }
        ensure(
            self.to_id.is_empty() || (self.to_id != own && lists::has(state, &list, &self.to_id)),
            || invalid("to_id", reason!("promise.to/member")),
        )?;
        let id = if self.promise_id.is_empty() {
            ids::fresh('p', caller)
        } else {
            self.promise_id.clone()
        };
        ensure(tasks::row(state, &list.id, &id).is_none(), || {
            exists(reason!("promise.id", id))
        })?;
        ensure(tasks::clock(state, &list.id).rows < ROWS_MAX, || {
            exhausted(reason!("promise.count", max = ROWS_MAX))
        })?;
        typed.tags = fields::tags(&typed.tags).into_iter().collect();
        let task = Promise {
            id,
            list_id: list.id.clone(),
            kind: self.kind,
            state: PromiseState::Pending.into(),
            fields: Some(typed),
            made_by: own.to_owned(),
            by_id: if is_chore {
                MemberId::NONE
            } else {
                own.to_owned()
            },
            to_id: self.to_id.clone(),
            round: 1,
            round_since_ms: view.time_ms,
            ..Promise::default()
        };
        Ok((list, task))
    }

    fn execute(self, (list, task): Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        let id = task.id.clone();
        tasks::save(scope, &list, task);
        id
    }

    fn readers(self, state: &dyn StateRead, signer: &Principal) -> Option<ActionTexts> {
        let list = tasks::texts::find_list(state, &self.list_id)?;
        let usage = tasks::texts::usage(state, &list, signer.member_id()?);
        Some(ActionTexts::new(usage))
    }
}
