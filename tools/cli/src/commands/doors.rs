//! `dctrl doors`

use clap::{Args, Subcommand};
use dctrl_proto::fob::short;
use dctrl_proto::v1::{DoorSet, ListPassagesRequest, MachineId, PassageList};
use dctrl_ui::table::Table;
use dctrl_ui::{
    features::door,
    terminal::text::{or_dash, time},
};
use serde_json::json;

use super::machines;
use crate::context::Context;
use crate::failure::Failure;
use crate::output::Answered;
use crate::submit::{SubmitArgs, submit_and_show};

/// Doors.
#[derive(Debug, Subcommand)]
pub enum DoorsCommand {
    /// All that you may know of
    List,
    /// Make a registered machine a door, or change one. What is not said stays
    Set(SetArgs),
    /// Who came, and whether it opened; of a vending machine the unknown fobs
    Log {
        /// The door or machine
        machine_id: MachineId,
        /// How many, the newest first; 0 for all that are kept
        #[arg(long, default_value = "50")]
        limit: u32,
    },
}

/// Whom a door lets in.
#[derive(Args, Debug)]
pub struct SetArgs {
    /// The machine
    machine_id: MachineId,
    /// For people [at first: its id]
    #[arg(long)]
    name: Option<String>,
    /// Roles at its site, or `nobody` [at first: member, which is all but guests]
    #[arg(long, value_delimiter = ',')]
    roles: Option<Vec<String>>,
    /// For how long fobs open it without a network [at first: 72]
    #[arg(long, value_name = "HOURS")]
    offline_hours: Option<u32>,
    /// Whether who may enter can open it without a fob, from anywhere [at first: false]
    #[arg(long, value_name = "BOOL")]
    by_phone: Option<bool>,
    /// It is a door no longer
    #[arg(long)]
    remove: bool,
    #[command(flatten)]
    submit: SubmitArgs,
}

/// Runs `dctrl doors …`.
///
/// # Errors
/// A refusal, or no node.
pub async fn run(context: &mut Context, command: DoorsCommand) -> Result<(), Failure> {
    match command {
        DoorsCommand::List => list(context).await,
        DoorsCommand::Set(args) => set(context, args).await,
        DoorsCommand::Log { machine_id, limit } => {
            let answer = passages(context, machine_id, limit).await?;
            let mut table = Table::new(&["TIME", "FOB", "MEMBER", "WHAT"]);
            for one in &answer.reply.passages {
                table.row([
                    time(one.time_ms),
                    or_dash(&short(&one.fob_id)).to_owned(),
                    or_dash(&one.member_id).to_owned(),
                    door::log_entry(one),
                ]);
            }
            context.out.answer(&answer, |_| table.to_string())
        }
    }
}

pub(super) async fn passages(
    context: &Context,
    machine_id: MachineId,
    limit: u32,
) -> Result<Answered<PassageList>, Failure> {
    let request = ListPassagesRequest { machine_id, limit };
    context
        .nodes
        .query(async |mut client| client.list_passages(request.clone()).await)
        .await
}

async fn list(context: &mut Context) -> Result<(), Failure> {
    let mut views = machines::views(context, &MachineId::NONE).await?;
    views.retain(|view| view.door.is_some());
    let mut table = Table::new(&["DOOR", "NAME", "STATE", "RULES"]);
    for view in &views {
        let one = view.door.clone().unwrap_or_default();
        let state = if view.not_sellable.is_empty() {
            "online"
        } else {
            &view.not_sellable
        };
        let rules = if view.condition.is_some() {
            door::policy(&one)
        } else {
            "-".to_owned()
        };
        table.row([one.machine_id.into(), one.name, state.to_owned(), rules]);
    }
    context
        .out
        .show(&json!({"doors": views}), |_| table.to_string())
}

async fn set(context: &mut Context, args: SetArgs) -> Result<(), Failure> {
    let before = machines::views(context, &args.machine_id)
        .await?
        .pop()
        .and_then(|view| view.door);
    let before = before.unwrap_or_else(|| door::new_door(args.machine_id.to_string()));
    let roles = args.roles.unwrap_or(before.roles);
    let set = DoorSet {
        machine_id: args.machine_id,
        name: args.name.unwrap_or(before.name),
        roles: roles
            .iter()
            .map(|role| role.trim().to_lowercase())
            .filter(|role| role != "nobody")
            .collect(),
        offline_hours: args.offline_hours.unwrap_or(before.offline_hours),
        by_phone: args.by_phone.unwrap_or(before.by_phone),
        remove: args.remove,
    };
    submit_and_show(context, &args.submit, &set).await
}
