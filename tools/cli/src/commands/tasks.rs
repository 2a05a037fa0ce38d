//! `dctrl tasks`: tasks, such as chores and pledges.

use clap::{Args, Subcommand, ValueEnum};
use dctrl_proto::task_list::Repeat;
use dctrl_proto::v1::{
    MemberId, Promise, PromiseEdit, PromiseFields, PromiseKind, PromiseMake, PromiseMove,
    PromiseStep, Sats,
};
use dctrl_ui::parse;

use super::lists;
use crate::context::Context;
use crate::failure::Failure;
use crate::sheets;
use crate::submit::{SubmitArgs, submit_and_show};

/// One chore, pledge or settlement; `dctrl lists show` has them all.
#[derive(Debug, Subcommand)]
pub enum TasksCommand {
    /// Add a task to a list
    Add {
        /// The list's id or name
        list: String,
        /// What needs to be done
        what: String,
        /// The kind of task. A chore is for whoever claims it, while the other kinds commit you
        #[arg(long, value_enum, ignore_case = true, default_value = "chore")]
        kind: Kind,
        /// The member who receives your pledge or payment
        #[arg(long, value_name = "MEMBER")]
        to: Option<MemberId>,
        /// What it says.
        #[command(flatten)]
        fields: FieldArgs,
    },
    /// Edit a task, changing only the fields that you give
    Edit {
        /// The list's id or name
        list: String,
        /// The task's id or title
        #[arg(value_name = "TASK")]
        promise: String,
        /// The new title
        #[arg(long)]
        title: Option<String>,
        /// Tags to remove, separated by commas
        #[arg(long, value_delimiter = ',', value_name = "TAGS")]
        untag: Vec<String>,
        /// What changes.
        #[command(flatten)]
        fields: FieldArgs,
    },
    /// Resolve a task's first editing conflict, keeping the current value
    Settle {
        /// Which.
        #[command(flatten)]
        which: Which,
        /// Use the value from the conflicting edit instead
        #[arg(long)]
        take: bool,
    },
    /// Claim a chore, which locks in its reward
    Claim(Which),
    /// Release a chore, so that anyone can claim it again
    Release(Which),
    /// Mark a task as done; a settlement is then paid from your tab
    Done(Which),
    /// Confirm that someone else has done a task, which pays any reward
    Confirm(Which),
    /// Report that a task is not done yet
    Refuse(Which),
    /// Cancel a task
    Withdraw(Which),
    /// Move a task to the trash, where it stays for 30 days
    Delete(Which),
    /// Restore a task from the trash
    Restore(Which),
    /// Permanently delete a task from the trash
    Purge(Which),
}

/// What is promised.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub enum Kind {
    /// Anyone with access to the list may claim it
    Chore,
    /// You will do something
    Pledge,
    /// You will pay someone from your tab, or bring your tab to zero
    Settlement,
}

impl From<Kind> for PromiseKind {
    fn from(kind: Kind) -> Self {
        match kind {
            Kind::Chore => Self::Chore,
            Kind::Pledge => Self::Pledge,
            Kind::Settlement => Self::Settlement,
        }
    }
}

/// One of a list.
#[derive(Args, Debug)]
pub struct Which {
    /// The list's id or name
    list: String,
    /// The task's id or title
    #[arg(value_name = "TASK")]
    promise: String,
    #[command(flatten)]
    submit: SubmitArgs,
}

/// What can be edited.
#[derive(Args, Debug)]
pub struct FieldArgs {
    /// Notes on the task
    #[arg(long)]
    notes: Option<String>,
    /// The due date, or `none`
    #[arg(long, value_name = "DAY", value_parser = sheets::day_or_none)]
    due: Option<String>,
    /// How often the task repeats, such as `week`, `3 days`, `2w`, `month` or `never`
    #[arg(long, value_name = "SPAN", value_parser = every)]
    every: Option<String>,
    /// Email a reminder this many days before the due date; 0 for no reminder
    #[arg(long, value_name = "DAYS")]
    remind: Option<u32>,
    /// Tags to add, separated by commas
    #[arg(long, value_delimiter = ',', value_name = "TAGS")]
    tag: Vec<String>,
    /// The amount of a settlement, or the starting reward of a chore
    #[arg(long, value_parser = sats)]
    sats: Option<Sats>,
    /// How much the reward grows each month while the chore is unclaimed
    #[arg(long, value_name = "SATS", value_parser = sats)]
    monthly: Option<Sats>,
    /// The highest reward; 0 for no limit
    #[arg(long, value_name = "SATS", value_parser = sats)]
    cap: Option<Sats>,
    #[command(flatten)]
    submit: SubmitArgs,
}

fn sats(text: &str) -> Result<Sats, String> {
    parse::amount("", 0, text).map(Sats)
}

fn every(text: &str) -> Result<String, &'static str> {
    let text = text.trim().to_lowercase();
    let rest = text.trim_start_matches('p');
    let (count, unit) = rest.split_at(
        rest.find(|sign: char| !sign.is_ascii_digit())
            .unwrap_or(rest.len()),
    );
    let letter = match unit.trim().trim_end_matches('s') {
        "never" | "none" if count.is_empty() => return Ok(String::new()),
        "d" | "day" | "daily" => "D",
        "w" | "week" | "weekly" => "W",
        "m" | "month" | "monthly" => "M",
        "y" | "year" | "yearly" => "Y",
        _ => "",
    };
    let written = format!("P{}{letter}", if count.is_empty() { "1" } else { count });
    Repeat::parse(&written)
        .map(|_| written)
        .ok_or("write it like `week`, `3 days` or `2 months`, up to ten years")
}

impl FieldArgs {
    /// With the rest as it is in `fields`.
    fn over(&self, fields: PromiseFields) -> PromiseFields {
        PromiseFields {
            title: fields.title,
            notes: self.notes.clone().unwrap_or(fields.notes),
            due_on: self.due.clone().unwrap_or(fields.due_on),
            repeat: self.every.clone().unwrap_or(fields.repeat),
            remind_days: self.remind.unwrap_or(fields.remind_days),
            tags: [fields.tags, self.tag.clone()].concat(),
            sats: self.sats.unwrap_or(fields.sats),
            month_sats: self.monthly.unwrap_or(fields.month_sats),
            cap_sats: self.cap.unwrap_or(fields.cap_sats),
        }
    }
}

/// Runs `dctrl tasks …`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context, command: TasksCommand) -> Result<(), Failure> {
    let (which, step) = match command {
        TasksCommand::Add {
            list,
            what,
            kind,
            to,
            fields,
        } => {
            let make = PromiseMake {
                list_id: lists::id(context, &list).await?,
                kind: PromiseKind::from(kind).into(),
                to_id: to.unwrap_or_default(),
                fields: Some(fields.over(PromiseFields {
                    title: what,
                    ..PromiseFields::default()
                })),
                ..PromiseMake::default()
            };
            return submit_and_show(context, &fields.submit, &make).await;
        }
        TasksCommand::Edit {
            list,
            promise,
            title,
            untag,
            fields,
        } => {
            let it = find(context, &list, &promise).await?;
            let mut after = fields.over(it.says().clone());
            after.title = title.unwrap_or(after.title);
            after
                .tags
                .retain(|tag| !untag.iter().any(|one| one.trim().eq_ignore_ascii_case(tag)));
            let edit = PromiseEdit {
                list_id: it.list_id,
                promise_id: it.id,
                before: it.fields,
                after: Some(after),
                written_at_ms: 0,
            };
            return submit_and_show(context, &fields.submit, &edit).await;
        }
        TasksCommand::Settle { which, take } => {
            let it = find(context, &which.list, &which.promise).await?;
            let first = it
                .conflicts
                .first()
                .ok_or_else(|| Failure::not_found("promise.conflict", "it has no conflict"))?;
            return submit_and_show(context, &which.submit, &it.settle(first, take)).await;
        }
        TasksCommand::Claim(which) => (which, PromiseMove::Claim),
        TasksCommand::Release(which) => (which, PromiseMove::Release),
        TasksCommand::Done(which) => (which, PromiseMove::Done),
        TasksCommand::Confirm(which) => (which, PromiseMove::Confirm),
        TasksCommand::Refuse(which) => (which, PromiseMove::Refuse),
        TasksCommand::Withdraw(which) => (which, PromiseMove::Withdraw),
        TasksCommand::Delete(which) => (which, PromiseMove::Trash),
        TasksCommand::Restore(which) => (which, PromiseMove::Restore),
        TasksCommand::Purge(which) => (which, PromiseMove::Purge),
    };
    take_step(context, which, step).await
}

async fn take_step(context: &mut Context, which: Which, step: PromiseMove) -> Result<(), Failure> {
    let it = find(context, &which.list, &which.promise).await?;
    let step = PromiseStep {
        sats: it.worth_sats(0),
        list_id: it.list_id,
        promise_id: it.id,
        round: it.round,
        step: step.into(),
    };
    submit_and_show(context, &which.submit, &step).await
}

/// Of several with one title, an open one is meant.
async fn find(context: &Context, list: &str, typed: &str) -> Result<Promise, Failure> {
    let mut all = lists::read(context, list).await?.promises;
    let named = |typed: &str, is_open| {
        lists::named(
            typed,
            all.values()
                .filter(|one| one.is_open() == is_open)
                .map(|one| (&one.id, &one.says().title)),
        )
    };
    let id = named(&named(typed, true)?, false)?;
    all.remove(&id).ok_or_else(|| {
        Failure::not_found("promise", "the list has no promise with this id or title")
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_span_is_read_as_people_say_it() {
        let read =
            ["week", "3 Days", "2w", "P1M", "yearly", "never"].map(|text| every(text).unwrap());
        assert_eq!(read, ["P1W", "P3D", "P2W", "P1M", "P1Y", ""]);
        for wrong in ["", "3", "0 days", "hour", "11 years", "2 never"] {
            assert!(every(wrong).is_err(), "{wrong}");
        }
    }
}
