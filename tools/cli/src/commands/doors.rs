//! `dctrl doors`

use std::collections::BTreeSet;

use clap::{Args, Subcommand};
use dctrl_host::clock::now_ms;
use dctrl_proto::fob::short;
use dctrl_proto::v1::{
    DoorHours, DoorHoursSet, DoorSet, DoorUnlock, ListPassagesRequest, MachineId, PassageList,
    SiteId,
};
use dctrl_proto::{site::ROLES, text};
use dctrl_ui::table::Table;
use dctrl_ui::{
    features::{cash, door},
    parse,
    terminal::{
        safe::printable,
        text::{or_dash, time},
    },
};
use serde_json::json;

use super::machines;
use crate::clubs;
use crate::context::Context;
use crate::failure::Failure;
use crate::output::Answered;
use crate::submit::{SubmitArgs, submit_and_show};

/// Doors.
#[derive(Debug, Subcommand)]
pub enum DoorsCommand {
    /// List the doors that you can see
    List,
    /// Set up a registered machine as a door, or change a door. Omitted options keep their values
    Set(SetArgs),
    /// Add or remove opening hours. They restrict a role that already has access, or give access to
    /// another role or group
    Hours(HoursArgs),
    /// Unlock a door for everyone for a number of hours
    Unlock {
        /// The door
        machine_id: MachineId,
        /// How many hours the door stays unlocked from now, up to 24
        #[arg(long, default_value = "3", value_parser = clap::value_parser!(u32).range(1..))]
        hours: u32,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Lock a door that is open to everyone
    Lock {
        /// The door
        machine_id: MachineId,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Show who tried a door and whether it opened, or the unknown fobs seen at a vending machine
    Log {
        /// The door or machine
        machine_id: MachineId,
        /// The number of entries to show, newest first; 0 for all stored entries
        #[arg(long, default_value = "50")]
        limit: u32,
    },
}

/// Whom a door lets in.
#[derive(Args, Debug)]
pub struct SetArgs {
    /// The machine
    machine_id: MachineId,
    /// The door's display name (initially its id)
    #[arg(long)]
    name: Option<String>,
    /// The site roles that may enter, or `nobody` (initially `member`: everyone except guests).
    /// Anyone with opening hours may enter during those hours
    #[arg(long, value_delimiter = ',')]
    roles: Option<Vec<String>>,
    /// How long fobs keep working while the door is offline (initially 72)
    #[arg(long, value_name = "HOURS")]
    offline_hours: Option<u32>,
    /// Whether people with access can open the door from anywhere, without a fob (initially false)
    #[arg(long, value_name = "BOOL")]
    by_phone: Option<bool>,
    /// Stop using the machine as a door
    #[arg(long)]
    remove: bool,
    #[command(flatten)]
    submit: SubmitArgs,
}

/// Opening hours for one role or group, in the club's time zone.
#[derive(Args, Debug)]
pub struct HoursArgs {
    /// The door
    machine_id: MachineId,
    /// The role or club group that the hours apply to
    #[arg(
        long = "for",
        value_name = "WHO",
        required_unless_present = "remove_all"
    )]
    group: Option<String>,
    /// The days of the week, such as `mon-fri` or `sat,sun`
    #[arg(long, default_value = "daily")]
    days: String,
    /// The start time, such as 8:00
    #[arg(long, value_name = "TIME", default_value = "0:00", value_parser = parse::time)]
    from: String,
    /// The end time, such as 22:00. A time earlier than `--from` means the next day
    #[arg(long, value_name = "TIME", default_value = "24:00", value_parser = parse::time)]
    until: String,
    /// Remove these hours
    #[arg(long)]
    remove: bool,
    /// Remove all of the door's opening hours
    #[arg(long, conflicts_with_all = ["group", "days", "from", "until"])]
    remove_all: bool,
    #[command(flatten)]
    submit: SubmitArgs,
}

/// Runs `dctrl doors …`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context, command: DoorsCommand) -> Result<(), Failure> {
    match command {
        DoorsCommand::List => list(context).await,
        DoorsCommand::Set(args) => set(context, args).await,
        DoorsCommand::Hours(args) => hours(context, args).await,
        DoorsCommand::Unlock {
            machine_id,
            hours,
            submit,
        } => submit_and_show(context, &submit, &DoorUnlock { machine_id, hours }).await,
        DoorsCommand::Lock { machine_id, submit } => {
            submit_and_show(
                context,
                &submit,
                &DoorUnlock {
                    machine_id,
                    hours: 0,
                },
            )
            .await
        }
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
        let rules = if now_ms() < one.unlocked_until_ms {
            format!(
                "Open to everyone until {}. {}",
                time(one.unlocked_until_ms),
                door::policy(&one)
            )
        } else if view.condition.is_some() {
            door::policy(&one)
        } else {
            "-".to_owned()
        };
        table.row([one.machine_id.into(), one.name, state.to_owned(), rules]);
    }
    let mut shown = table.to_string();
    for one in views.iter().flat_map(|view| &view.condition) {
        for alarm in cash::needs(one) {
            shown += &(printable(&format!("{}: ALARM: {alarm}", one.machine_id)) + "\n");
        }
    }
    context
        .out
        .show(&json!({"doors": views}), |_| shown.clone())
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

async fn hours(context: &mut Context, args: HoursArgs) -> Result<(), Failure> {
    let days = parse::weekdays(&args.days).map_err(|why| Failure::usage("door.days", why))?;
    let group = args.group.map(|group| group.trim().to_lowercase());
    if let Some(group) = group.as_ref().filter(|_| !args.remove) {
        require_known(context, &args.machine_id, group).await?;
    }
    let set = DoorHoursSet {
        machine_id: args.machine_id,
        hours: group.map(|group| DoorHours {
            group,
            days,
            from: args.from,
            until: args.until,
        }),
        remove: args.remove || args.remove_all,
    };
    submit_and_show(context, &args.submit, &set).await
}

/// Hours for a mistyped role would be taken for those of a group, and would limit nobody.
async fn require_known(
    context: &Context,
    machine_id: &MachineId,
    group: &str,
) -> Result<(), Failure> {
    let mut known = Vec::from(ROLES.map(|(role, _)| role.to_owned()));
    if known.iter().any(|role| role == group) {
        return Ok(());
    }
    let view = machines::views(context, machine_id).await?.pop();
    let Some(machine) = view.and_then(|view| view.machine) else {
        return Ok(());
    };
    let sites = super::sites::known(context).await?.sites;
    let find = |id: &SiteId| sites.iter().find(|site| site.id == id);
    for site in std::iter::successors(find(&machine.site), |site| find(&site.parent)) {
        if clubs::if_any(clubs::club(context, &site.id, &[]).await)?.is_some() {
            let members = clubs::everybody(context, &site.id, false).await?;
            let memberships = members.iter().flat_map(|view| &view.membership);
            known.extend(BTreeSet::from_iter(
                memberships.flat_map(|one| one.groups().to_vec()),
            ));
            break;
        }
    }
    if known
        .iter()
        .any(|one| one == group || text::is_withheld(one))
    {
        return Ok(());
    }
    let message = format!(
        "{group} is no role, and nobody is in such a group. There are: {}",
        known.join(", ")
    );
    Err(Failure::usage("door.group", message))
}
