//! `promise.step`: claim, keep, confirm, withdraw, delete.
//!
//! Nobody confirms their own word, unless nobody else could, or the ledger has seen it kept.

use dctrl_proto::v1::PromiseKind::{Chore, Settlement};
use dctrl_proto::v1::PromiseState::{Done, Fulfilled, Pending, Withdrawn};
use dctrl_proto::v1::{
    MemberId, Promise, PromiseList, PromiseMove as Move, PromiseStep, Refusal, Sats, SignedSats,
};

use super::{budget, edit};
use crate::community::tasks::{self, lists, rounds, time};
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{aborted, denied, ensure, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::members;
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};
use crate::money::{books, tabs};

/// A step while it is judged.
pub(crate) struct Plan {
    list: PromiseList,
    task: Promise,
    /// If the round is fulfilled by it: what that pays.
    pays_sats: Option<Sats>,
}

impl Plan {
    fn claim(&mut self, view: &View<'_>, own: &MemberId) -> Result<(), Refusal> {
        let task = &mut self.task;
        ensure(task.kind() == Chore, || {
            precond(reason!("promise.kind/claim"))
        })?;
        ensure(task.by_id.is_empty(), || {
            precond(reason!("promise.claimed", by_id = task.by_id))
        })?;
        task.reward_sats = task.worth_sats(view.time_ms);
        task.claimed_at_ms = view.time_ms;
        own.clone_into(&mut task.by_id);
        Ok(())
    }

    fn done(&mut self, view: &View<'_>, caller: &Caller, sats_max: Sats) -> Result<(), Refusal> {
        let own = caller.member_id()?;
        if self.task.by_id.is_empty() {
            self.claim(view, own)?;
        }
        let Self { list, task, .. } = self;
        ensure(task.by_id == own, || {
            denied(reason!("promise.own", by_id = task.by_id))
        })?;
        ensure(task.state() == Pending, || {
            precond(reason!("promise.state/unconfirmed"))
        })?;
        task.set_state(Done);
        let sats = task.says().sats;
        if task.kind() != Settlement {
            let is_alone = list.site_id.is_empty() && list.member_ids.is_empty();
            self.pays_sats = is_alone.then_some(Sats::ZERO);
        } else if task.to_id.is_empty() {
            let tab = tabs::view(view.state, own);
            ensure(
                tab.balance_sats >= SignedSats::ZERO && tab.debt_sats == Sats::ZERO,
                || precond(reason!("tab.balance/negative")),
            )?;
            self.pays_sats = Some(Sats::ZERO);
        } else {
            caller.require_own_key_unless(false)?;
            require_seen(sats, sats_max)?;
            members::limits::require(view, caller, sats)?;
            tabs::owns(view.state, &PrepaidBalance::tab(own), sats)?;
            tabs::has_room(view.state, &task.to_id, sats)?;
            self.pays_sats = Some(sats);
        }
        Ok(())
    }

    fn require_other_side(&self, view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
        let (own, task) = (caller.member_id()?, &self.task);
        ensure(!task.by_id.is_empty(), || {
            precond(reason!("promise.state/unclaimed"))
        })?;
        ensure(own != task.by_id, || denied(reason!("promise.confirm/own")))?;
        ensure(task.to_id.is_empty() || task.to_id == own, || {
            denied(reason!("promise.confirm/other_member", to_id = task.to_id))
        })?;
        if task.reward_sats > Sats::ZERO {
            lists::require_treasurer(view.state, caller, &self.list)?;
        }
        Ok(())
    }

    /// Whoever may say what is promised; of a site's chores only their makers and its staff.
    fn require_maker(&self, view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
        let Self { list, task, .. } = self;
        edit::require_say(view.state, caller, list, task, task.says())?;
        if !list.site_id.is_empty() && task.made_by != caller.member_id()? {
            lists::require_custodian(view.state, caller, list)?;
        }
        Ok(())
    }

    fn trash(&mut self, view: &View<'_>, caller: &Caller, step: Move) -> Result<(), Refusal> {
        let tidies = self.task.reward_sats == Sats::ZERO
            && lists::is_custodian(view.state, caller, &self.list);
        if !tidies {
            self.require_maker(view, caller)?;
        }
        let task = &mut self.task;
        ensure(task.is_trashed() != (step == Move::Trash), || {
            precond(match task.is_trashed() {
                true => reason!("promise.state/trashed"),
                false => reason!("promise.state/not_trashed"),
            })
        })?;
        match step {
            Move::Trash => task.kept_until_ms = view.time_ms + time::KEPT_MS,
            Move::Restore => task.kept_until_ms = 0,
            _ => *task = time::gone(task, view.time_ms),
        }
        Ok(())
    }

    fn take(
        &mut self,
        view: &View<'_>,
        caller: &Caller,
        step: &PromiseStep,
    ) -> Result<(), Refusal> {
        let own = caller.member_id()?;
        match step.step() {
            Move::Claim => self.claim(view, own)?,
            Move::Done => self.done(view, caller, step.sats)?,
            Move::Release => {
                ensure(self.task.kind() == Chore, || {
                    precond(reason!("promise.kind/release"))
                })?;
                if self.task.by_id != own {
                    self.require_other_side(view, caller)?;
                }
                rounds::again(&mut self.task, view.time_ms);
            }
            Move::Confirm => {
                self.require_other_side(view, caller)?;
                let sats = self.task.reward_sats;
                require_seen(sats, step.sats)?;
                if sats > Sats::ZERO {
                    members::limits::require(view, caller, sats)?;
                }
                budget::require(view.state, &self.list.site_id, &self.task.by_id, sats)?;
                self.pays_sats = Some(sats);
            }
            Move::Refuse => {
                self.require_other_side(view, caller)?;
                ensure(self.task.state() == Done, || {
                    precond(reason!("promise.state/not_done"))
                })?;
                self.task.set_state(Pending);
            }
            _ => {
                self.require_maker(view, caller)?;
                self.task.set_state(Withdrawn);
            }
        }
        Ok(())
    }
}

fn require_seen(sats: Sats, seen: Sats) -> Result<(), Refusal> {
    ensure(sats <= seen, || {
        aborted(reason!("promise.sats", sats, seen))
    })
}

impl Action for PromiseStep {
    type Plan = Plan;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("list_id", &self.list_id)?;
        ids::id("promise_id", &self.promise_id)?;
        ensure(self.step() != Move::Unspecified, || {
            invalid("step", reason!("promise.step"))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Plan, Refusal> {
        let list = lists::own(view.state, caller, &self.list_id)?;
        let task = tasks::find(view.state, &list, &self.promise_id)?;
        let mut plan = Plan {
            list,
            task,
            pays_sats: None,
        };
        if let step @ (Move::Trash | Move::Restore | Move::Purge) = self.step() {
            plan.trash(view, caller, step)?;
            return Ok(plan);
        }
        ensure(plan.task.is_open(), || {
            precond(reason!("promise.state/ended"))
        })?;
        ensure(self.round == plan.task.round, || {
            aborted(reason!(
                "promise.round",
                given_round = self.round,
                round = plan.task.round
            ))
        })?;
        plan.take(view, caller, self)?;
        Ok(plan)
    }

    fn execute(
        self,
        Plan {
            list,
            mut task,
            pays_sats,
        }: Plan,
        scope: &mut Scope<'_>,
        caller: &Caller,
    ) -> String {
        if let Some(sats) = pays_sats {
            let (by, is_confirmed) = (
                PrepaidBalance::tab(&task.by_id),
                self.step() == Move::Confirm,
            );
            if sats > Sats::ZERO {
                members::limits::count(scope, caller, sats);
            }
            if sats > Sats::ZERO && is_confirmed {
                prepaid_balance::give(
                    scope,
                    &task.by_id,
                    books::REWARD,
                    &books::budget(&list.site_id),
                    &by,
                    sats,
                );
            } else if sats > Sats::ZERO {
                let text = format!("settlement from {} to {}", task.by_id, task.to_id);
                prepaid_balance::give(
                    scope,
                    &task.to_id,
                    &text,
                    &by.credit(),
                    &PrepaidBalance::tab(&task.to_id),
                    sats,
                );
                tabs::emit_record(scope, &by);
            }
            let confirmed_by = caller
                .member_id()
                .ok()
                .filter(|_| is_confirmed)
                .unwrap_or_default();
            rounds::end(scope, &list, &mut task, Fulfilled, confirmed_by, sats);
        }
        tasks::save(scope, &list, task);
        self.promise_id
    }
}
