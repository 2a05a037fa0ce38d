//! `list.leave`: a member goes from a list, or the list goes.

use dctrl_proto::v1::{ListLeave, MemberId, Promise, PromiseList, Refusal};

use crate::StateRead;
use crate::community::tasks::{self, keys, lists, time};
use crate::core::caller::Caller;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};

fn all(state: &dyn StateRead, list_id: &str) -> Vec<Promise> {
    tables::rows(state, &keys::task(list_id, "")).collect()
}

impl Action for ListLeave {
    type Plan = PromiseList;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("list_id", &self.list_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<PromiseList, Refusal> {
        let (mut list, id) = (
            lists::own(view.state, caller, &self.list_id)?,
            caller.member_id()?,
        );
        if self.remove {
            lists::require_custodian(view.state, caller, &list)?;
            let open = all(view.state, &list.id)
                .iter()
                .filter(|one| one.is_open())
                .count();
            ensure(open == 0, || precond(reason!("list.open", open)))?;
            list.removed = true;
        } else {
            ensure(list.member_ids.iter().any(|one| one == id), || {
                precond(reason!("list.own"))
            })?;
            list.member_ids.retain(|one| one != id);
        }
        Ok(list)
    }

    fn execute(self, list: PromiseList, scope: &mut Scope<'_>, _: &Caller) -> String {
        if list.removed {
            for task in all(scope, &list.id) {
                tasks::forget(scope, &task);
                scope.emit_record(tasks::record(time::gone(&task, scope.time_ms())));
            }
            let scores: Vec<_> =
                tables::walk(scope, &keys::score(&list.id, &MemberId::NONE)).collect();
            scores.into_iter().for_each(|(key, _)| scope.delete(key));
            scope.delete(keys::clock(&list.id));
        }
        lists::save(scope, list);
        self.list_id
    }
}
