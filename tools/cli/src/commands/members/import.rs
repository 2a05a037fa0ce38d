//! `dctrl members import`

mod fobs;
mod known;
mod rows;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;

use clap::Args;
use dctrl_auth::sealed;
use dctrl_host::clock::now_ms;
use dctrl_import::folded;

use crate::context::Context;
use crate::failure::Failure;
use crate::sheets::SheetArgs;
use crate::{clubs, sheets};

/// Which list, for which club.
#[derive(Args, Debug)]
pub struct ImportArgs {
    /// The club's site
    site_id: String,
    #[command(flatten)]
    sheet: SheetArgs,
    /// For new members whose row names none [default: the club's only one]
    #[arg(long)]
    plan: Option<String>,
    /// The first day that is billed [default: that of each plan's next period]
    #[arg(long, value_name = "DAY", value_parser = sheets::day)]
    billed_from: Option<String>,
    #[command(flatten)]
    fobs: fobs::FobArgs,
}

/// Groups as people call them, as ids.
pub(super) fn group_ids(names: &[String]) -> Vec<String> {
    let ids = names
        .iter()
        .map(|name| folded(name).replace(|sign: char| !sign.is_alphanumeric(), "-"));
    ids.filter(|id| !id.is_empty())
        .collect::<BTreeSet<_>>()
        .into_iter()
        .collect()
}

pub(super) async fn run(context: &mut Context, args: ImportArgs) -> Result<(), Failure> {
    let mut list = args.sheet.read(dctrl_import::members::read)?;
    let (club, reply) = clubs::with_keepers(context, &args.site_id).await?;
    let present = clubs::everybody(context, &args.site_id, true).await?;
    if present.iter().any(|view| !view.withheld.is_empty()) {
        let message = "these would be added twice: ask another keeper, or use `dctrl members details --replace`";
        return Err(Failure::usage("person.withheld", message));
    }
    let rules = rows::Rules {
        club: &club,
        today: club.clocks().day(now_ms()),
        plan: args.plan,
        billed_from: args.billed_from,
    };
    let mut fobs = args.fobs.read(context, &club, &mut list).await?;
    let mut verdicts = Vec::new();
    for (mut verdict, deed) in rules.judge(&list.rows, &present) {
        if let Some(rows::Deed { mut set, details }) = deed.filter(|_| !args.sheet.dry_run) {
            set.details = details
                .map(|it| sealed::seal(&set.member_id, it, &reply.keepers))
                .transpose()
                .map_err(Failure::Refused)?;
            verdict.carry_out(context, &set).await?;
        }
        fobs.give(context, &mut verdict, args.sheet.dry_run).await?;
        verdicts.push(verdict);
    }
    let ignored = (!list.ignored.is_empty()).then(|| {
        format!(
            "columns that are not read (see --column): {}",
            list.ignored.join(", ")
        )
    });
    args.sheet.tell(context, verdicts, ignored.as_slice())
}
