//! `dctrl members import`

use std::path::PathBuf;

use clap::Args;
use dctrl_auth::sealed;
use dctrl_host::clock::now_ms;
use dctrl_import::{
    matching::{
        Effect, Outcome,
        balances::Balances,
        fobs::Fobs,
        members::{Extras, Importer, PlannedAction, can_be_enrolled, unknown_ids},
        undo,
    },
    members::List,
};
use dctrl_proto::action::Payload;
use dctrl_proto::v1::{Club, MembershipView, RefusalCode, SiteId};
use dctrl_ui::parse::Digits;

use crate::{
    clubs,
    commands::{accounts, fobs},
    context::{Context, load_identity},
    failure::Failure,
    sheets::{self, SheetArgs},
};

/// Which list, for which club.
#[derive(Args, Debug)]
pub struct ImportArgs {
    /// The club's site
    site_id: SiteId,
    #[command(flatten)]
    sheet: SheetArgs,
    /// For new members whose row names none [default: the club's only one]
    #[arg(long)]
    plan: Option<String>,
    /// The first day that is billed [default: that of each plan's next period]
    #[arg(long, value_name = "DAY", value_parser = sheets::day)]
    billed_from: Option<String>,
    /// The site's fob key, to give out the fobs of the list
    #[arg(long, value_name = "FILE")]
    fob_key: Option<PathBuf>,
    /// Their numbers are hexadecimal
    #[arg(long, requires = "fob_key")]
    hex: bool,
}

pub(super) async fn run(context: &mut Context, args: ImportArgs) -> Result<(), Failure> {
    let mut list = args.sheet.read(dctrl_import::members::read)?;
    let (club, reply) = clubs::with_custodians(context, &args.site_id).await?;
    let present = present(context, &args.site_id).await?;
    let mut extras = Extras {
        fobs: read_fobs(context, &args, &club, &mut list, &present).await?,
        balances: read_balances(context, &args.site_id, &mut list).await?,
        ..Extras::default()
    };
    for id in unknown_ids(&list.rows, &present) {
        let found = match clubs::membership(context, &id, false).await {
            Err(Failure::Refused(refusal)) if refusal.code() != RefusalCode::Unavailable => None,
            found => Some(found?),
        };
        extras
            .free_ids
            .extend(can_be_enrolled(&club, found.as_ref()).then_some(id));
    }
    let can_undo = context.protocol_version().await? >= undo::SINCE_VERSION;
    let importer = Importer {
        club: &club,
        today: club.clocks().day(now_ms()),
        plan: args.plan,
        billed_from: args.billed_from,
        import_ms: if can_undo { now_ms() } else { 0 },
    };
    let (mut outcomes, mut has_changed) = (Vec::new(), false);
    for (mut outcome, actions) in importer.plan(&list.rows, &present, extras) {
        if !args.sheet.dry_run {
            if let Some(PlannedAction { mut set, details }) = actions.member {
                set.details = details
                    .map(|it| sealed::seal(&set.member_id, it, &reply.keepers))
                    .transpose()
                    .map_err(Failure::Refused)?;
                submit(context, &mut outcome, &set).await?;
                has_changed |= outcome.effect != Effect::Cannot;
            }
            for add in &actions.fobs {
                submit(context, &mut outcome, add).await?;
            }
            if let Some(open) = &actions.balance {
                submit(context, &mut outcome, open).await?;
            }
        }
        outcomes.push(outcome);
    }
    let mut notes = list.notes;
    if !list.ignored.is_empty() {
        let ignored = list.ignored.join(", ");
        notes.push(format!(
            "columns that are not read (see --column): {ignored}"
        ));
    }
    if has_changed && can_undo {
        notes.push(format!(
            "to take this back: dctrl members undo-import {}",
            args.site_id
        ));
    }
    args.sheet.print_outcomes(context, outcomes, &notes)
}

/// All of a club, with their details.
pub(super) async fn present(
    context: &Context,
    site_id: &SiteId,
) -> Result<Vec<MembershipView>, Failure> {
    let present = clubs::everybody(context, site_id, true).await?;
    if present.iter().any(|view| !view.withheld.is_empty()) {
        let message = "these would be added twice: ask another data custodian, or use `dctrl members details --replace`";
        return Err(Failure::usage("person.withheld", message));
    }
    Ok(present)
}

/// Submits one of a member's actions, unless an earlier one was refused.
pub(super) async fn submit(
    context: &Context,
    outcome: &mut Outcome,
    action: &impl Payload,
) -> Result<(), Failure> {
    if outcome.effect == Effect::Cannot {
        return Ok(());
    }
    sheets::submit_row(context, outcome, action).await
}

async fn read_balances(
    context: &Context,
    site_id: &SiteId,
    list: &mut List,
) -> Result<Balances, Failure> {
    if list.rows.iter().all(|row| row.balance.is_empty()) {
        return Ok(Balances::default());
    }
    let mut known = accounts::if_any(context, site_id).await?;
    let Some(terms) = known.terms.pop() else {
        list.ignored
            .push("balances, which take `dctrl accounts set`".to_owned());
        return Ok(Balances::default());
    };
    Ok(Balances::read(&mut list.rows, terms, &known.accounts))
}

async fn read_fobs(
    context: &Context,
    args: &ImportArgs,
    club: &Club,
    list: &mut List,
    present: &[MembershipView],
) -> Result<Fobs, Failure> {
    let Some(file) = &args.fob_key else {
        if list.rows.iter().any(|row| !row.fob.is_empty()) {
            list.ignored.push("fobs, which take --fob-key".to_owned());
        }
        return Ok(Fobs::default());
    };
    let (key, today) = (load_identity(file)?, club.clocks().day(now_ms()));
    let digits = if args.hex {
        Digits::Hex
    } else {
        Digits::Listed
    };
    let listed = Fobs::read(
        &mut list.rows,
        &club.site_id,
        |number| key.fob(number),
        digits,
        today,
    )
    .map_err(|error| {
        Failure::usage(
            "fob.number",
            format!("{error}: say --hex if all are hexadecimal"),
        )
    })?;
    let issued = fobs::all(context, None, Some(club.site_id.clone())).await?;
    Ok(listed.with_issued(issued, present))
}
