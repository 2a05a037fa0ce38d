//! `dctrl fobs`

mod format;
mod rekey;

use std::collections::BTreeSet;
use std::path::PathBuf;

use clap::Subcommand;
use dctrl_proto::fob::short;
use dctrl_proto::v1::{
    Fob, FobAdd, FobAllow, FobRevoke, FobSet, ListFobsRequest, MachineId, MemberId, Sats, SiteId,
};
use dctrl_ui::table::Table;
use dctrl_ui::{
    features::door,
    parse::{self, Digits, FobFormat},
    terminal::text::{or_dash, time},
};
use serde_json::json;

use crate::clubs;
use crate::context::{Context, load_identity};
use crate::failure::Failure;
use crate::submit::{SubmitArgs, submit_and_show};

pub(crate) use format::FormatArgs;

/// Fobs.
#[derive(Debug, Subcommand)]
pub enum FobsCommand {
    /// List your fobs, a member's fobs or the fobs that a site issued
    List {
        /// The member whose fobs to list [default: you]
        member: Option<MemberId>,
        /// List the fobs that this site issued instead
        #[arg(long, value_name = "ID", conflicts_with = "member")]
        site: Option<SiteId>,
    },
    /// Issue a fob to a member
    Add {
        /// The member who receives the fob
        member: MemberId,
        /// With `--fob-key`, the fob's number, such as `0012345678`, `188,24910` or `00:BC:61:4E`.
        /// With `--seen-at`, its id from `dctrl doors log`
        fob: String,
        /// The site that issues the fob
        #[arg(long, value_name = "ID")]
        site: SiteId,
        /// The site's fob key
        #[arg(long, value_name = "FILE", required_unless_present = "seen_at")]
        fob_key: Option<PathBuf>,
        /// How its number is written.
        #[command(flatten)]
        format: FormatArgs,
        /// The door or vending machine that read the fob
        #[arg(long, value_name = "MACHINE", conflicts_with = "fob_key")]
        seen_at: Option<MachineId>,
        /// A label to recognise the fob by, such as `blue`
        #[arg(long)]
        label: Option<String>,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Confirm that a fob is yours, and set its spending limits
    Set {
        /// The fob's id or label
        fob: String,
        /// The most that the fob may spend in 24 hours without a PIN [default: unchanged]
        #[arg(long, value_name = "SATS", value_parser = parse::sats)]
        day: Option<Sats>,
        /// The total that it may spend in 24 hours with its PIN; 0 for no PIN [default: unchanged]
        #[arg(long, value_name = "SATS", value_parser = parse::sats)]
        with_pin: Option<Sats>,
        /// Reset the PIN. Choose a new one by buying something at a machine within an hour
        #[arg(long)]
        new_pin: bool,
        /// Whether the fob also pays at other sites with the same fob key [default: unchanged]
        #[arg(long, value_name = "BOOL")]
        everywhere: Option<bool>,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Let your fob work at another site. Hold it to a reader there first
    Allow {
        /// The fob's id or label
        fob: String,
        /// The door or vending machine that has just read it
        #[arg(long, value_name = "MACHINE")]
        seen_at: MachineId,
        /// The most that the fob may spend there in 24 hours
        #[arg(long, value_name = "SATS", default_value = "0", value_parser = parse::sats)]
        day: Sats,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Move a site's fobs to a fob key that no other site has
    Rekey(rekey::RekeyArgs),
    /// Block a lost or returned fob
    Revoke {
        /// The fob's id or label
        fob: String,
        /// The fob's owner [default: you]
        #[arg(long, value_name = "ID")]
        member: Option<MemberId>,
        /// Find the fob by the site that issued it, instead of by its owner
        #[arg(long, value_name = "ID", conflicts_with = "member")]
        site: Option<SiteId>,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
}

/// Runs `dctrl fobs …`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context, command: FobsCommand) -> Result<(), Failure> {
    match command {
        FobsCommand::List { member, site } => list(context, member, site).await,
        FobsCommand::Add {
            member,
            fob,
            site,
            fob_key,
            format,
            seen_at,
            label,
            submit,
        } => {
            let fob_id = match fob_key {
                Some(file) => by_number(&file, &fob, format.format(Digits::Printed))?,
                None => seen(context, seen_at.unwrap_or_default(), &fob).await?,
            };
            let add = FobAdd {
                site_id: site,
                member_id: member,
                fob_id,
                label: label.unwrap_or_default(),
            };
            submit_and_show(context, &submit, &add).await
        }
        FobsCommand::Set {
            fob,
            day,
            with_pin,
            everywhere,
            new_pin,
            submit,
        } => {
            let fob = only(all(context, None, None).await?, &fob)?;
            let set = FobSet {
                fob_id: fob.id,
                everywhere: everywhere.unwrap_or(fob.everywhere),
                day_sats: day.unwrap_or(fob.day_sats),
                pin_day_sats: with_pin.unwrap_or(fob.pin_day_sats),
                new_pin,
            };
            submit_and_show(context, &submit, &set).await
        }
        FobsCommand::Allow {
            fob,
            seen_at,
            day,
            submit,
        } => {
            let allow = FobAllow {
                fob_id: as_issued(context, &fob).await?.id,
                machine_id: seen_at,
                day_sats: day,
            };
            submit_and_show(context, &submit, &allow).await
        }
        FobsCommand::Rekey(args) => rekey::run(context, args).await,
        FobsCommand::Revoke {
            fob,
            member,
            site,
            submit,
        } => {
            let fob_id = to_block(context, member, site, &fob).await?;
            submit_and_show(context, &submit, &FobRevoke { fob_id }).await
        }
    }
}

/// The id of the fob that is to be blocked.
async fn to_block(
    context: &Context,
    member: Option<MemberId>,
    site: Option<SiteId>,
    name: &str,
) -> Result<Vec<u8>, Failure> {
    let is_own = member.is_none() && site.is_none();
    match only(all(context, member, site).await?, name) {
        Err(Failure::Refused(_)) if is_own => {
            let message = "You have no such fob that still works. To block somebody else's, add --member or --site.";
            Err(Failure::not_found("fob", message))
        }
        found => Ok(found?.id),
    }
}

async fn list(
    context: &mut Context,
    member: Option<MemberId>,
    site: Option<SiteId>,
) -> Result<(), Failure> {
    let fobs = all(context, member, site).await?;
    context.out.show(&json!({"fobs": fobs}), |_| table(&fobs))
}

/// One of the signer's fobs, as the site that gave it out knows it.
async fn as_issued(context: &mut Context, name: &str) -> Result<Fob, Failure> {
    let mut own = all(context, None, None).await?;
    own.retain(|one| one.origin.is_empty());
    only(own, name)
}

fn by_number(fob_key: &std::path::Path, text: &str, format: FobFormat) -> Result<Vec<u8>, Failure> {
    let number = format.read(text).map_err(|why| {
        let hint = if format.digits == Digits::Hex {
            ""
        } else {
            " If it is hexadecimal, say --hex."
        };
        Failure::usage("fob.number", why + hint)
    })?;
    Ok(load_identity(fob_key)?.fob(number).id())
}

/// The ids of the fobs that were held to a machine's reader.
pub(super) async fn read_at(
    context: &Context,
    machine_id: MachineId,
) -> Result<BTreeSet<Vec<u8>>, Failure> {
    let log = super::doors::passages(context, machine_id, 0).await?.reply;
    Ok(log.passages.into_iter().map(|one| one.fob_id).collect())
}

async fn seen(context: &Context, machine_id: MachineId, name: &str) -> Result<Vec<u8>, Failure> {
    let ids = read_at(context, machine_id).await?;
    Ok(only(
        ids.into_iter()
            .map(|id| Fob {
                id,
                ..Fob::default()
            })
            .collect(),
        name,
    )?
    .id)
}

/// The one that is not blocked and has this label, or whose id begins so.
fn only(mut fobs: Vec<Fob>, name: &str) -> Result<Fob, Failure> {
    let name = name.trim().to_lowercase();
    let is_id = |fob: &Fob| name.len() >= 8 && hex::encode(&fob.id).starts_with(&name);
    fobs.retain(|fob| {
        !fob.revoked && !name.is_empty() && (is_id(fob) || fob.label.to_lowercase() == name)
    });
    // Where a fob is allowed, it has the label that it has at home.
    if fobs.iter().any(|fob| fob.origin.is_empty()) {
        fobs.retain(|fob| fob.origin.is_empty());
    }
    if fobs.len() > 1 {
        return Err(Failure::usage(
            "fob.name",
            "several fobs are called so: name one by its id",
        ));
    }
    fobs.pop()
        .ok_or_else(|| Failure::not_found("fob", "No such fob is there, or it is blocked already."))
}

pub(super) async fn all(
    context: &Context,
    member: Option<MemberId>,
    site: Option<SiteId>,
) -> Result<Vec<Fob>, Failure> {
    let (mut request, mut all) = (ListFobsRequest::default(), Vec::new());
    match site {
        Some(id) => request.site_id = id,
        None => request.member_id = clubs::id_or_own(context, member).await?,
    }
    for _ in 0..super::SEARCH_PAGES_MAX {
        let page = context
            .nodes
            .query(async |mut client| client.list_fobs(request.clone()).await)
            .await?
            .reply;
        all.extend(page.fobs);
        if page.next.is_empty() {
            break;
        }
        request.after = page.next;
    }
    Ok(all)
}

fn table(fobs: &[Fob]) -> String {
    let mut table = Table::new(&["FOB", "MEMBER", "LABEL", "LAST AT A DOOR", "WHAT IT CAN DO"]);
    for fob in fobs {
        let last = fob
            .last
            .as_ref()
            .map(|last| format!("{} {}", time(last.time_ms), door::log_entry(last)))
            .unwrap_or_default();
        table.row([
            short(&fob.id),
            fob.member_id.to_string(),
            or_dash(&fob.label).to_owned(),
            or_dash(&last).to_owned(),
            door::fob(fob),
        ]);
    }
    table.to_string()
}
