//! `promise.edit`: merges a device's changes to a task, however old its copy of the list is.

use dctrl_proto::v1::{
    Promise, PromiseConflict, PromiseEdit, PromiseFields, PromiseKind, PromiseList, Refusal, Sats,
};

use crate::StateRead;
use crate::community::tasks::{self, fields, lists, merge};
use crate::core::caller::{Caller, Principal};
use crate::core::ids;
use crate::core::personal::ActionTexts;
use crate::core::refuse::{denied, ensure, exhausted};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};

const CONFLICTS_MAX: usize = 16;

/// Checks who may edit a task: a treasurer for a paid chore, the author for a pledge or settlement.
pub(super) fn require_say(
    state: &dyn StateRead,
    caller: &Caller,
    list: &PromiseList,
    task: &Promise,
    wanted: &PromiseFields,
) -> Result<(), Refusal> {
    match task.kind() {
        PromiseKind::Chore
            if task.says().pays() || wanted.pays() || task.reward_sats > Sats::ZERO =>
        {
            lists::require_treasurer(state, caller, list)
        }
        PromiseKind::Chore => Ok(()),
        _ => ensure(caller.member_id()? == task.by_id, || {
            denied(reason!("promise.own", by_id = task.by_id))
        }),
    }
}

impl Action for PromiseEdit {
    type Plan = (PromiseList, Promise);

    fn check(&self) -> Result<(), Refusal> {
        ids::id("list_id", &self.list_id)?;
        ids::id("promise_id", &self.promise_id)?;
        let [before, after] =
            [&self.before, &self.after].map(|side| side.clone().unwrap_or_default());
        fields::check_count("before", &before.tags)?;
        fields::check("after", &after, before.title != after.title)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let list = lists::own(view.state, caller, &self.list_id)?;
        let was = tasks::find(view.state, &list, &self.promise_id)?;
        let [before, after] =
            [&self.before, &self.after].map(|side| side.clone().unwrap_or_default());
        let mut wanted = was.says().clone();
        merge::meant(&before, &after).for_each(|field| (field.copy)(&mut wanted, &after));
        if merge::meant(&before, &after).any(|field| field.binds) {
            require_say(view.state, caller, &list, &was, &wanted)?;
        }
        fields::check_amounts("after", &wanted, was.kind(), &was.to_id)?;
        let is_known = was
            .conflicts
            .iter()
            .any(|one| one.wanted.iter().any(|it| it.due_on == wanted.due_on));
        if wanted.due_on != was.says().due_on && !is_known {
            fields::require_ahead(view, &list, "after", &wanted.due_on, self.written_at_ms)?;
        }

        let mut task = was.clone();
        let by = PromiseConflict {
            member_id: caller.member_id()?.to_owned(),
            time_ms: view.time_ms,
            ..PromiseConflict::default()
        };
        merge::merge(&mut task, &before, &after, &by);
        fields::check_count("after", &task.says().tags)?;
        ensure(task.conflicts.len() <= CONFLICTS_MAX, || {
            exhausted(reason!("promise.conflicts", max = CONFLICTS_MAX))
        })?;
        let (now, then) = (task.says(), was.says());
        let (is_moved, grows_anew) = (
            (&now.due_on, &now.repeat) != (&then.due_on, &then.repeat),
            then.month_sats == Sats::ZERO && now.month_sats > Sats::ZERO,
        );
        if is_moved {
            task.anchor_on.clear();
        }
        if grows_anew {
            task.round_since_ms = view.time_ms;
        }
        if task != was {
            task.kept_until_ms = 0;
        }
        Ok((list, task))
    }

    fn execute(self, (list, task): Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        tasks::save(scope, &list, task);
        self.promise_id
    }

    fn readers(self, state: &dyn StateRead, signer: &Principal) -> Option<ActionTexts> {
        let list = tasks::texts::find_list(state, &self.list_id)?;
        let usage = tasks::texts::usage(state, &list, signer.member_id()?);
        let task = tasks::texts::find_task(state, &self.list_id, &self.promise_id);
        Some(ActionTexts::changing(usage, task))
    }
}
