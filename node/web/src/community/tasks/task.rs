//! One task in a list, with the buttons that the user may need. The ledger decides what is allowed.

use dctrl_host::clock::now_ms;
use dctrl_proto::{
    task_list::FIELDS,
    v1::{Promise, PromiseFields, PromiseKind, PromiseList, PromiseState, Sats},
};
use dctrl_ui::{
    components::form,
    features::{names::Names, task as words},
    text::personal,
};
use maud::{Markup, html};
use serde_json::json;

const REPEATS: [&str; 7] = ["", "P1D", "P1W", "P2W", "P1M", "P3M", "P1Y"];

/// What the user may do in a list.
pub(crate) struct ListAccess<'s> {
    pub(super) own: &'s str,
    pub(super) list: &'s PromiseList,
    pub(super) today: &'s str,
    pub(super) names: &'s Names,
    /// They manage the list.
    pub(super) manages: bool,
    /// They may spend its budget.
    pub(super) pays: bool,
}

impl ListAccess<'_> {
    fn binds(&self, task: &Promise) -> bool {
        match task.kind() {
            PromiseKind::Chore => {
                self.pays || !(task.says().pays() || task.reward_sats > Sats::ZERO)
            }
            _ => task.by_id == self.own,
        }
    }

    fn has_made(&self, task: &Promise) -> bool {
        self.binds(task)
            && (self.manages || self.list.site_id.is_empty() || task.made_by == self.own)
    }

    fn confirms(&self, task: &Promise) -> bool {
        !["", self.own].contains(&task.by_id.as_str())
            && ["", self.own].contains(&task.to_id.as_str())
            && (self.pays || task.reward_sats == Sats::ZERO)
    }

    /// The steps that the user can take now, with the main one first.
    fn steps(&self, task: &Promise) -> Vec<(&'static str, String)> {
        let (is_chore, is_done) = (
            task.kind() == PromiseKind::Chore,
            task.state() == PromiseState::Done,
        );
        let (is_free, is_own, confirms) = (
            task.by_id.is_empty(),
            task.by_id == self.own,
            self.confirms(task),
        );
        let pays = task.kind() == PromiseKind::Settlement && !task.to_id.is_empty();
        let all = [
            ("claim", t!("task-i-do-it"), is_free),
            (
                "done",
                if pays {
                    t!("task-pay-it")
                } else {
                    t!("task-it-is-done")
                },
                (is_free || is_own) && !is_done,
            ),
            ("confirm", t!("task-confirm"), confirms),
            ("refuse", t!("task-not-yet"), confirms && is_done),
            (
                "release",
                t!("task-give-up-claim"),
                is_chore && (is_own || confirms) && !is_done,
            ),
        ];
        all.into_iter()
            .filter(|(.., is_there)| *is_there && task.is_open())
            .map(|(step, word, _)| (step, word))
            .collect()
    }
}

fn step(task: &Promise, step: &str, word: &str, class: &str) -> Markup {
    let sats = if task.by_id.is_empty() {
        Sats::ZERO
    } else {
        task.worth_sats(0)
    };
    let body = json!({"list_id": task.list_id, "promise_id": task.id, "round": task.round, "step": step, "sats": sats});
    let label = format!("{word}: {}", task.says().title);
    form::signed(
        "promise.step",
        &body,
        &html! {
            (form::later(&format!("{step} {}", task.id), &label))
            button class={"act " (class) " " (step)} aria-label=(label) { (word) }
        },
    )
}

pub(crate) fn row(access: &ListAccess<'_>, task: &Promise) -> Markup {
    let (fields, stage) = (
        task.says(),
        words::state(task, access.names, access.today, now_ms()),
    );
    let deletes = access.has_made(task) || (access.manages && task.reward_sats == Sats::ZERO);
    html! {
        li id={"promise-" (task.id)} {
            span class="what" { strong { (personal(&fields.title)) } small { (stage.sentence) } }
            (stage.mark())
            div class="below" {
                @if !fields.notes.is_empty() { p class="prose" { (personal(&fields.notes)) } }
                @for (at, one) in task.conflicts.iter().enumerate() {
                    div class="conflict" {
                        p { (words::conflict(task, one, access.names)) }
                        div class="acts" {
                            @for (word, class, as_wanted) in [(t!("task-keep-it"), "keep", false), (t!("task-take-other"), "take", true)] {
                                (form::signed("promise.edit", &json!(task.settle(one, as_wanted)), &html! {
                                    (form::later(&format!("{class} {at} {}", task.id), &format!("{word}: {}", fields.title)))
                                    button class={"act third " (class)} { (word) }
                                }))
                            }
                        }
                    }
                }
                div class="acts" {
                    @for (at, (name, word)) in access.steps(task).into_iter().enumerate() {
                        (step(task, name, &word, if at == 0 { "second" } else { "third" }))
                    }
                    @if task.is_trashed() && deletes {
                        (step(task, "restore", &t!("task-restore"), "second")) (step(task, "purge", &t!("task-delete-for-good"), "third"))
                    } @else if !task.is_open() && deletes {
                        (step(task, "trash", &t!("task-delete"), "third"))
                    }
                }
                @if task.is_open() {
                    details class="edit" {
                        summary aria-label=(t!("task-change", title = fields.title)) { (t!("common-change")) }
                        (edit(access, task))
                        div class="acts" {
                            @if access.has_made(task) { (step(task, "withdraw", &t!("task-withdraw"), "third")) }
                            @if deletes { (step(task, "trash", &t!("task-delete"), "third")) }
                        }
                    }
                }
            }
        }
    }
}

/// The form for editing a task. It changes only the fields that it shows.
fn edit(access: &ListAccess<'_>, task: &Promise) -> Markup {
    let (fields, binds) = (task.says(), access.binds(task));
    let rewards = task.kind() == PromiseKind::Chore && access.pays;
    let owes = binds && task.kind() == PromiseKind::Settlement && !task.to_id.is_empty();
    let mut before = PromiseFields {
        tags: fields.tags.clone(),
        ..PromiseFields::default()
    };
    let is_shown = |name: &str| !name.ends_with("sats") || rewards || owes;
    for field in FIELDS
        .iter()
        .filter(|field| (binds || !field.binds) && is_shown(field.name))
    {
        (field.copy)(&mut before, fields);
    }
    let body = json!({"list_id": task.list_id, "promise_id": task.id, "before": before, "after": {"tags": []}});
    form::signed(
        "promise.edit",
        &body,
        &html! {
            (form::later(&format!("edit {}", task.id), &t!("task-change-2", title = fields.title)))
            @if binds { (binding("after", fields)) }
            @if rewards { (reward("after", fields)) }
            @if owes { (form::count(&t!("list-sats-for-them"), "after.sats", fields.sats.0)) }
            (loose("after", fields))
            div class="acts" { button class="act save" { (t!("common-save")) } }
        },
    )
}

/// The fields that say what is to be done, and when.
pub(crate) fn binding(at: &str, fields: &PromiseFields) -> Markup {
    let others = REPEATS.into_iter().filter(|one| *one != fields.repeat);
    html! {
        label { (t!("pages-what")) input name={(at) ".title"} value=(fields.title) autocomplete="off" required; }
        div class="choices" {
            (form::day(&t!("task-due-on"), &format!("{at}.due_on"), &fields.due_on))
            label {
                (t!("task-how-often"))
                select name={(at) ".repeat"} {
                    @for one in [fields.repeat.as_str()].into_iter().chain(others) { option value=(one) { (words::repeat(one)) } }
                }
            }
        }
    }
}

pub(crate) fn reward(at: &str, fields: &PromiseFields) -> Markup {
    html! {
        (form::count(&t!("task-reward-in-sats"), &format!("{at}.sats"), fields.sats.0))
        div class="choices" {
            (form::count(&t!("task-more-for-each-month"), &format!("{at}.month_sats"), fields.month_sats.0))
            (form::count(&t!("task-highest-reward-0-for"), &format!("{at}.cap_sats"), fields.cap_sats.0))
        }
    }
}

/// The fields that everybody may change.
pub(crate) fn loose(at: &str, fields: &PromiseFields) -> Markup {
    html! {
        (form::lines(&t!("task-notes"), &format!("{at}.notes"), &fields.notes, 2))
        div class="choices" {
            @for tag in &fields.tags { (form::line(&t!("task-tag"), &format!("{at}.tags"), tag)) }
            (form::line(&t!("task-new-tag"), &format!("{at}.tags"), ""))
            (form::count(&t!("task-reminder-in-days-before"), &format!("{at}.remind_days"), fields.remind_days.into()))
        }
    }
}
