//! `dctrl lists`, and the budgets that reward their chores.

use clap::Subcommand;
use dctrl_host::clock::now_ms;
use dctrl_proto::task_list::Replica;
use dctrl_proto::v1::{
    ListLeave, ListPromiseListsRequest, ListSet, MemberId, Promise, PromiseChanges, PromiseLists,
    SiteId,
};
use dctrl_ui::features::names::Names;
use dctrl_ui::table::Table;
use dctrl_ui::{
    features::task as words,
    terminal::{
        safe::printable,
        text::{or_dash, sats},
    },
};

use crate::clubs;
use crate::context::Context;
use crate::failure::Failure;
use crate::output::Answered;
use crate::submit::{SubmitArgs, submit_and_show};

/// Lists of chores, pledges and settlements.
#[derive(Debug, Subcommand)]
pub enum ListsCommand {
    /// Show your task lists and your sites' budgets
    List,
    /// Show a list's open tasks, and each member's record of completing tasks
    Show {
        /// The list's id or name
        list: String,
        /// Include tasks that have ended or are in the trash
        #[arg(long)]
        all: bool,
        /// Show only tasks with this tag
        #[arg(long)]
        tag: Option<String>,
    },
    /// Create a task list
    New {
        /// The list's name
        name: String,
        /// Create the list for this site, shared with all its members
        #[arg(long)]
        site: Option<SiteId>,
        /// The members to share the list with
        #[arg(long, value_delimiter = ',', value_name = "MEMBERS")]
        share: Vec<MemberId>,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Rename a list, or change who it is shared with
    Set(SetArgs),
    /// Leave a list that is shared with you
    Leave {
        /// The list's id or name
        list: String,
        /// Permanently delete a list that you own, including its ended tasks
        #[arg(long)]
        remove: bool,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
}

/// What `lists set` changes.
#[derive(Debug, clap::Args)]
pub struct SetArgs {
    /// The list's id or name
    list: String,
    /// The list's new name
    #[arg(long)]
    name: Option<String>,
    /// The members to share the list with
    #[arg(long, value_delimiter = ',', value_name = "MEMBERS")]
    share: Vec<MemberId>,
    /// The members to stop sharing the list with
    #[arg(long, value_delimiter = ',', value_name = "MEMBERS")]
    unshare: Vec<MemberId>,
    /// How to submit.
    #[command(flatten)]
    submit: SubmitArgs,
}

/// Runs `dctrl lists …`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context, command: ListsCommand) -> Result<(), Failure> {
    match command {
        ListsCommand::List => {
            let answer = own(context).await?;
            context.out.answer(&answer, table)
        }
        ListsCommand::Show { list, all, tag } => {
            let replica = read(context, &list).await?;
            let has_tag = |one: &Promise| {
                tag.iter()
                    .all(|tag| one.says().tags.contains(&tag.to_ascii_lowercase()))
            };
            let promises = replica
                .by_urgency()
                .into_iter()
                .filter(|one| (all || one.is_open()) && has_tag(one))
                .cloned()
                .collect();
            context.out.show(
                &PromiseChanges {
                    promises,
                    ..replica.last
                },
                whole,
            )
        }
        ListsCommand::New {
            name,
            site,
            share,
            submit,
        } => {
            let list = ListSet {
                name,
                site_id: site.unwrap_or_default(),
                member_ids: share,
                ..ListSet::default()
            };
            submit_and_show(context, &submit, &list).await
        }
        ListsCommand::Set(args) => set(context, args).await,
        ListsCommand::Leave {
            list,
            remove,
            submit,
        } => {
            let list_id = id(context, &list).await?;
            submit_and_show(context, &submit, &ListLeave { list_id, remove }).await
        }
    }
}

async fn set(context: &mut Context, args: SetArgs) -> Result<(), Failure> {
    let SetArgs {
        list,
        name,
        share,
        unshare,
        submit,
    } = args;
    let before = read(context, &list).await?.last.list.unwrap_or_default();
    let member_ids = before
        .member_ids
        .into_iter()
        .chain(share)
        .filter(|id| !unshare.contains(id))
        .collect();
    let list = ListSet {
        list_id: before.id,
        expected_version: before.version,
        name: name.unwrap_or(before.name),
        member_ids,
        site_id: SiteId::NONE,
    };
    submit_and_show(context, &submit, &list).await
}

async fn own(context: &Context) -> Result<Answered<PromiseLists>, Failure> {
    let request = ListPromiseListsRequest {
        member_id: clubs::id_or_own(context, None).await?,
    };
    context
        .nodes
        .query(async |mut client| client.list_promise_lists(request.clone()).await)
        .await
}

/// The id of the one thing that has this id or name; what was typed if none has.
pub(super) fn named<'n>(
    typed: &str,
    all: impl Iterator<Item = (&'n String, &'n String)>,
) -> Result<String, Failure> {
    let (all, folded): (Vec<_>, _) = (all.collect(), typed.trim().to_lowercase());
    let same = all
        .iter()
        .filter(|(_, name)| name.to_lowercase() == folded)
        .map(|(id, _)| id.as_str());
    match same.collect::<Vec<_>>()[..] {
        _ if all.iter().any(|(id, _)| *id == typed) => Ok(typed.to_owned()),
        [] => Ok(typed.to_owned()),
        [id] => Ok(id.to_owned()),
        ref ids => Err(Failure::usage(
            "name.ambiguous",
            format!("several have this name: say {}", ids.join(" or ")),
        )),
    }
}

pub(super) async fn id(context: &Context, typed: &str) -> Result<String, Failure> {
    named(
        typed,
        own(context)
            .await?
            .reply
            .lists
            .iter()
            .map(|one| (&one.id, &one.name)),
    )
}

/// All of the list with this id or name.
pub(super) async fn read(context: &Context, typed: &str) -> Result<Replica, Failure> {
    let (id, mut replica) = (id(context, typed).await?, Replica::default());
    loop {
        let question = replica.question(&id);
        if !replica.hear(
            context
                .nodes
                .query(async |mut client| client.get_promises(question.clone()).await)
                .await?
                .reply,
        ) {
            return Ok(replica);
        }
    }
}

fn table(own: &PromiseLists) -> String {
    let mut table = Table::new(&["ID", "WHOSE", "SHARED WITH", "NAME"]);
    for one in &own.lists {
        table.row([
            one.id.clone(),
            [&*one.owner_id, &one.site_id].concat(),
            or_dash(&one.member_ids.join(",")).to_owned(),
            one.name.clone(),
        ]);
    }
    let budgets = own.budgets.iter().map(|one| {
        printable(&format!(
            "the budget of {} has {}",
            one.site_id,
            sats(one.sats)
        )) + "\n"
    });
    format!("{table}{}", budgets.collect::<String>())
}

fn whole(list: &PromiseChanges) -> String {
    let (mut table, mut below) = (
        Table::new(&["ID", "STATE", "WHAT", "WHO, WHEN, HOW MUCH"]),
        Vec::new(),
    );
    for one in &list.promises {
        let (stage, fields) = (
            words::state(one, &Names::default(), &list.today, now_ms()),
            one.says(),
        );
        table.row([
            one.id.clone(),
            stage.word.to_lowercase(),
            fields.title.clone(),
            stage.sentence,
        ]);
        below.extend(
            (!fields.notes.is_empty())
                .then(|| format!("{}: {}", fields.title, fields.notes.replace('\n', " / "))),
        );
        below.extend(one.conflicts.iter().map(|conflict| {
            format!(
                "{}: {}",
                fields.title,
                words::conflict(one, conflict, &Names::default())
            )
        }));
    }
    below.extend(
        list.scores
            .iter()
            .map(|one| format!("{} has {}", one.member_id, words::score(one))),
    );
    format!(
        "{table}{}",
        below
            .iter()
            .map(|line| printable(line) + "\n")
            .collect::<String>()
    )
}
