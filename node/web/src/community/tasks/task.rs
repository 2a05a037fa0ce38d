//! One task in a list, with the buttons that the user may need. The ledger decides what is allowed.

use dctrl_host::clock::now_ms;
use dctrl_proto::{
    promise::FIELDS,
    v1::{Promise, PromiseFields, PromiseKind, PromiseList, PromiseState},
};
use dctrl_ui::{components::form, features::task as words};
use maud::{Markup, html};
use serde_json::json;

const REPEATS: [&str; 7] = ["", "P1D", "P1W", "P2W", "P1M", "P3M", "P1Y"];

/// The reader's place in a list.
pub(crate) struct Seat<'s> {
    pub(super) own: &'s str,
    pub(super) list: &'s PromiseList,
    pub(super) today: &'s str,
    /// They look after it.
    pub(super) keeps: bool,
    /// They have a say over the budget.
    pub(super) pays: bool,
}

impl Seat<'_> {
    fn binds(&self, promise: &Promise) -> bool {
        match promise.kind() {
            PromiseKind::Chore => self.pays || !(promise.says().pays() || promise.reward_sats > 0),
            _ => promise.by_id == self.own,
        }
    }

    fn has_made(&self, promise: &Promise) -> bool {
        self.binds(promise)
            && (self.keeps || self.list.site_id.is_empty() || promise.made_by == self.own)
    }

    fn confirms(&self, promise: &Promise) -> bool {
        !["", self.own].contains(&promise.by_id.as_str())
            && ["", self.own].contains(&promise.to_id.as_str())
            && (self.pays || promise.reward_sats == 0)
    }

    /// The steps that are at hand, the main one first.
    fn steps(&self, promise: &Promise) -> Vec<(&'static str, &'static str)> {
        let (is_chore, is_done) = (
            promise.kind() == PromiseKind::Chore,
            promise.state() == PromiseState::Done,
        );
        let (is_free, is_own, confirms) = (
            promise.by_id.is_empty(),
            promise.by_id == self.own,
            self.confirms(promise),
        );
        let pays = promise.kind() == PromiseKind::Settlement && !promise.to_id.is_empty();
        let all = [
            ("claim", "I do it", is_free),
            (
                "done",
                if pays { "Pay it" } else { "It is done" },
                (is_free || is_own) && !is_done,
            ),
            ("confirm", "Confirm", confirms),
            ("refuse", "Not yet", confirms && is_done),
            (
                "release",
                "Release",
                is_chore && (is_own || confirms) && !is_done,
            ),
        ];
        all.into_iter()
            .filter(|(.., is_there)| *is_there && promise.is_open())
            .map(|(step, word, _)| (step, word))
            .collect()
    }
}

fn step(promise: &Promise, step: &str, word: &str, class: &str) -> Markup {
    let sats = if promise.by_id.is_empty() {
        0
    } else {
        promise.worth_sats(0)
    };
    let body = json!({"list_id": promise.list_id, "promise_id": promise.id, "round": promise.round, "step": step, "sats": sats});
    let said = format!("{word}: {}", promise.says().title);
    form::signed(
        "promise.step",
        &body,
        &html! {
            (form::later(&format!("{step} {}", promise.id), &said))
            button class={"act " (class) " " (step)} aria-label=(said) { (word) }
        },
    )
}

pub(crate) fn row(seat: &Seat<'_>, promise: &Promise) -> Markup {
    let (fields, stage) = (promise.says(), words::state(promise, seat.today, now_ms()));
    let deletes = seat.has_made(promise) || (seat.keeps && promise.reward_sats == 0);
    html! {
        li id={"promise-" (promise.id)} {
            span class="what" { strong { (fields.title) } small { (stage.sentence) } }
            (stage.mark())
            div class="below" {
                @if !fields.notes.is_empty() { p class="prose" { (fields.notes) } }
                @for (at, one) in promise.conflicts.iter().enumerate() {
                    div class="conflict" {
                        p { (words::conflict(promise, one)) }
                        div class="acts" {
                            @for (word, class, as_wanted) in [("Keep it", "keep", false), ("Take the other", "take", true)] {
                                (form::signed("promise.edit", &json!(promise.settle(one, as_wanted)), &html! {
                                    (form::later(&format!("{class} {at} {}", promise.id), &format!("{word}: {}", fields.title)))
                                    button class={"act third " (class)} { (word) }
                                }))
                            }
                        }
                    }
                }
                div class="acts" {
                    @for (at, (name, word)) in seat.steps(promise).into_iter().enumerate() {
                        (step(promise, name, word, if at == 0 { "second" } else { "third" }))
                    }
                    @if promise.is_trashed() && deletes {
                        (step(promise, "restore", "Restore", "second")) (step(promise, "purge", "Delete for good", "third"))
                    } @else if !promise.is_open() && deletes {
                        (step(promise, "trash", "Delete", "third"))
                    }
                }
                @if promise.is_open() {
                    details class="edit" {
                        summary aria-label={"Change " (fields.title)} { "Change" }
                        (edit(seat, promise))
                        div class="acts" {
                            @if seat.has_made(promise) { (step(promise, "withdraw", "Withdraw", "third")) }
                            @if deletes { (step(promise, "trash", "Delete", "third")) }
                        }
                    }
                }
            }
        }
    }
}

/// It says what was shown in its fields, and nothing of the others.
fn edit(seat: &Seat<'_>, promise: &Promise) -> Markup {
    let (fields, binds) = (promise.says(), seat.binds(promise));
    let rewards = promise.kind() == PromiseKind::Chore && seat.pays;
    let owes = binds && promise.kind() == PromiseKind::Settlement && !promise.to_id.is_empty();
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
    let body = json!({"list_id": promise.list_id, "promise_id": promise.id, "before": before, "after": {"tags": []}});
    form::signed(
        "promise.edit",
        &body,
        &html! {
            (form::later(&format!("edit {}", promise.id), &format!("Change: {}", fields.title)))
            @if binds { (binding("after", fields)) }
            @if rewards { (reward("after", fields)) }
            @if owes { (form::count("Sats for them", "after.sats", fields.sats)) }
            (loose("after", fields))
            div class="acts" { button class="act save" { "Save" } }
        },
    )
}

/// What is promised, and for when.
pub(crate) fn binding(at: &str, fields: &PromiseFields) -> Markup {
    let others = REPEATS.into_iter().filter(|one| *one != fields.repeat);
    html! {
        label { "What" input name={(at) ".title"} value=(fields.title) autocomplete="off" required; }
        div class="choices" {
            (form::day("Due on", &format!("{at}.due_on"), &fields.due_on))
            label {
                "How often"
                select name={(at) ".repeat"} {
                    @for one in [fields.repeat.as_str()].into_iter().chain(others) { option value=(one) { (words::repeat(one)) } }
                }
            }
        }
    }
}

pub(crate) fn reward(at: &str, fields: &PromiseFields) -> Markup {
    html! {
        (form::count("Reward in sats", &format!("{at}.sats"), fields.sats))
        div class="choices" {
            (form::count("More for each month that it waits", &format!("{at}.month_sats"), fields.month_sats))
            (form::count("At most, or 0", &format!("{at}.cap_sats"), fields.cap_sats))
        }
    }
}

/// What everybody may change.
pub(crate) fn loose(at: &str, fields: &PromiseFields) -> Markup {
    html! {
        (form::lines("Notes", &format!("{at}.notes"), &fields.notes, 2))
        div class="choices" {
            @for tag in &fields.tags { (form::line("Tag", &format!("{at}.tags"), tag)) }
            (form::line("New tag", &format!("{at}.tags"), ""))
            (form::count("Remind so many days before, or 0", &format!("{at}.remind_days"), fields.remind_days.into()))
        }
    }
}
