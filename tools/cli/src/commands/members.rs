//! `dctrl members`

mod data;
mod export;
mod import;
mod records;
mod undo_import;

use clap::{Subcommand, ValueEnum};
use dctrl_proto::v1::{Member, MemberId, MemberList, MemberSet, MemberStatus, SiteId};
use dctrl_ui::table::Table;
use dctrl_ui::terminal::text::{or_dash, short, words};

use super::find_row;
use crate::{
    commands::key::KeyArg,
    context::Context,
    failure::Failure,
    pages::{PageArgs, more},
    submit::{SubmitArgs, submit_and_show},
};

/// Members and their roles.
#[derive(Debug, Subcommand)]
pub enum MembersCommand {
    /// List members, sorted by id
    List(PageArgs),
    /// Register a member, or change only the settings that you give
    Set {
        /// The member's id
        id: MemberId,
        /// The display name
        #[arg(long)]
        name: Option<String>,
        /// The member's public key
        #[arg(long, value_name = "HEX|KEYFILE")]
        public_key: Option<KeyArg>,
        /// A role; repeat for every role that the member should have
        #[arg(long, value_enum)]
        role: Vec<Role>,
        /// The member's status, which decides whether they may act
        #[arg(long, value_enum)]
        status: Option<StatusArg>,
        /// A new member's home site [default: the first of your own sites]
        #[arg(long, value_name = "SITE")]
        home: Option<SiteId>,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// A club's records.
    #[command(flatten)]
    Records(Box<records::RecordsCommand>),
}

/// What a member may do.
#[derive(Clone, Copy, Debug, ValueEnum)]
#[expect(missing_docs, reason = "the names are the roles of the ledger")]
pub enum Role {
    Operator,
    Copayer,
    Staff,
    Member,
    Auditor,
}

/// Whether a member may act.
#[derive(Clone, Copy, Debug, ValueEnum)]
#[expect(missing_docs, reason = "the names are the states of the ledger")]
pub enum StatusArg {
    Active,
    Suspended,
    Left,
}

impl Role {
    /// As the ledger writes it.
    pub(crate) fn id(self) -> String {
        format!("{self:?}").to_lowercase()
    }
}

impl From<StatusArg> for MemberStatus {
    fn from(arg: StatusArg) -> Self {
        match arg {
            StatusArg::Active => Self::Active,
            StatusArg::Suspended => Self::Suspended,
            StatusArg::Left => Self::Left,
        }
    }
}

/// Runs `dctrl members …`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context, command: MembersCommand) -> Result<(), Failure> {
    match command {
        MembersCommand::Records(command) => records::run(context, *command).await,
        MembersCommand::List(page) => {
            let answer = context
                .nodes
                .query(async |mut client| client.list_members(page.request()).await)
                .await?;
            context.out.answer(&answer, human)
        }
        MembersCommand::Set {
            id,
            name,
            public_key,
            role,
            status,
            home,
            submit,
        } => {
            let known = find_row!(context.nodes, list_members, members, |one| one.id == id);
            if known.as_ref().is_some_and(|one| one.key.is_empty()) {
                let message =
                    format!("{id} gets a key first, by `dctrl invitations make --for {id}`");
                return Err(Failure::usage("member.key", message));
            }
            // Then any node can take it, not only a data custodian.
            let keep_name = known.is_some() && name.is_none();
            let mut member = known.unwrap_or_else(|| Member {
                id: id.clone(),
                name: id.to_string(),
                roles: vec!["member".to_owned()],
                status: MemberStatus::Active.into(),
                ..Member::default()
            });
            member.name = if keep_name {
                String::new()
            } else {
                name.unwrap_or(member.name)
            };
            member.keys.clear();
            member.key = public_key.map_or(member.key, |key| key.public.to_vec());
            if !role.is_empty() {
                member.roles = role.iter().map(|one| one.id()).collect();
            }
            if let Some(status) = status {
                member.set_status(status.into());
            }
            submit_and_show(
                context,
                &submit,
                &MemberSet {
                    member: Some(member),
                    home_site_id: home.unwrap_or_default(),
                    keep_name,
                },
            )
            .await
        }
    }
}

fn human(list: &MemberList) -> String {
    let mut table = Table::new(&["ID", "NAME", "ROLES", "STATUS", "KEY"]);
    for member in &list.members {
        table.row([
            member.id.to_string(),
            or_dash(&member.name).to_owned(),
            or_dash(&member.roles.join(",")).to_owned(),
            words(member.status().as_str_name()),
            short(&member.key),
        ]);
    }
    format!("{table}{}", more(&list.next))
}
