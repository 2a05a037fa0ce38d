//! `dctrl members undo-import`

use clap::Args;
use dctrl_auth::sealed;
use dctrl_import::matching::{
    Effect, Outcome,
    members::PlannedAction,
    undo::{self, Records, Reversal},
};
use dctrl_proto::v1::{DataKeeper, MemberId, Refusal, RefusalCode, SiteId};
use dctrl_ui::{format::date, table::Table, terminal::text::or_dash};
use serde_json::json;

use super::import::present;
use crate::{
    clubs,
    commands::{accounts, fobs},
    context::Context,
    failure::Failure,
};

/// Which club.
#[derive(Args, Debug)]
pub struct UndoArgs {
    /// The club's site
    site_id: SiteId,
    /// Only show what would happen to each member
    #[arg(long)]
    dry_run: bool,
}

pub(super) async fn run(context: &mut Context, args: UndoArgs) -> Result<(), Failure> {
    let (club, reply) = clubs::with_custodians(context, &args.site_id).await?;
    let present = present(context, &args.site_id).await?;
    let Some(import) = undo::imports(&present).first().copied() else {
        return Err(Failure::usage("import.none", "there is no import to undo"));
    };
    let mut invoices = Vec::new();
    let present = Vec::from_iter(&present);
    for id in undo::with_closed_invoices(&present, import.import_ms) {
        invoices.extend(clubs::membership(context, &id, false).await?.invoices);
    }
    let issued = fobs::all(context, None, Some(args.site_id.clone())).await?;
    let known = accounts::all(context, &args.site_id, &MemberId::NONE).await?;
    let records = Records {
        club: &club,
        present: &present,
        fobs: &issued,
        accounts: &known.accounts,
        invoices: &invoices,
    };
    let (mut rows, mut table) = (Vec::new(), Table::new(&["DOES", "MEMBER", "WHAT"]));
    for (mut outcome, reversal) in undo::plan(&records, import.import_ms) {
        if let Some(reversal) = reversal.filter(|_| !args.dry_run) {
            reverse(context, &mut outcome, reversal, &reply.keepers).await?;
        }
        table.row([
            format!("{:?}", outcome.effect).to_lowercase(),
            or_dash(&outcome.member_id).to_owned(),
            outcome.description.clone(),
        ]);
        rows.push(outcome);
    }
    let time = date::timestamp(import.import_ms);
    let end = if args.dry_run {
        "; nothing was changed"
    } else {
        ""
    };
    context.out.show(
        &json!({"dry_run": args.dry_run, "import_ms": import.import_ms, "rows": rows}),
        |_| format!("{table}the import of {time}{end}\n"),
    )?;
    if rows.iter().all(|row| row.effect != Effect::Cannot) {
        return Ok(());
    }
    let message = "the import was not undone for some members; for the others it was";
    Err(Failure::Refused(Refusal::rule(
        RefusalCode::Invalid,
        "input.rows",
        message,
    )))
}

async fn reverse(
    context: &Context,
    outcome: &mut Outcome,
    reversal: Reversal,
    custodians: &[DataKeeper],
) -> Result<(), Failure> {
    for revoke in &reversal.fobs {
        crate::sheets::submit_row(context, outcome, revoke).await?;
    }
    if let Some(open) = &reversal.balance {
        crate::sheets::submit_row(context, outcome, open).await?;
    }
    if let Some(PlannedAction { mut set, details }) = reversal.restore {
        set.details = details
            .map(|it| sealed::seal(&set.member_id, it, custodians))
            .transpose()
            .map_err(Failure::Refused)?;
        crate::sheets::submit_row(context, outcome, &set).await?;
    }
    if let Some((end, erase)) = &reversal.strike {
        crate::sheets::submit_row(context, outcome, end).await?;
        crate::sheets::submit_row(context, outcome, erase).await?;
    }
    Ok(())
}
