//! `dctrl dues import`

use clap::Args;
use dctrl_host::clock::now_ms;
use dctrl_import::matching::{
    Effect,
    transfers::{Matcher, complete_until},
};
use dctrl_proto::v1::{DuesStatement, SiteId};

use crate::context::Context;
use crate::failure::Failure;
use crate::sheets::SheetArgs;
use crate::submit::{SubmitArgs, submit};
use crate::{clubs, sheets};

/// How many transfers one query looks up.
const QUERY_TRANSFERS_MAX: usize = 1_000;

/// Which statement, for which club.
#[derive(Args, Debug)]
pub struct ImportArgs {
    /// The club's site
    site_id: SiteId,
    #[command(flatten)]
    sheet: SheetArgs,
    /// Whose dues a transfer is; no member for none, and MEMBER:balance for their site account
    #[arg(long, value_name = "LINE=MEMBER", value_parser = sheets::pair)]
    assign: Vec<(String, String)>,
    /// All dues up to this day are in, whatever is unclear [default: the statement's last day, if nothing is]
    #[arg(long, value_name = "DAY", value_parser = sheets::day)]
    complete_until: Option<String>,
}

pub(super) async fn run(context: &mut Context, args: ImportArgs) -> Result<(), Failure> {
    let (club, _) = clubs::club(context, &args.site_id, &[]).await?;
    if club.currency.is_empty() {
        return Err(Failure::usage(
            "club.currency",
            "this club counts in sats, and no bank does: use `dctrl dues record`",
        ));
    }
    let statement = args
        .sheet
        .read(|bytes, options| dctrl_import::bank::read(bytes, club.decimals, options))?;
    let terms = crate::commands::accounts::if_any(context, &args.site_id)
        .await?
        .terms;
    let has_accounts = terms.iter().any(|it| it.site_id == club.site_id);
    let mut matcher = Matcher::with_accounts(
        &club,
        clubs::everybody(context, &args.site_id, true).await?,
        has_accounts,
    );
    let assigned = args.assign.into_iter().map(|(line, id)| (line, id.into()));
    let matches = matcher
        .find(&statement.transfers, &Vec::from_iter(assigned))
        .map_err(|why| Failure::usage("dues.assign", why))?;
    let mut outcomes = Vec::new();
    for chunk in matches.chunks(QUERY_TRANSFERS_MAX) {
        let ids: Vec<String> = chunk
            .iter()
            .map(|matched| matched.action.id.clone())
            .collect();
        let (_, reply) = clubs::club(context, &args.site_id, &ids).await?;
        for (matched, recorded_for) in chunk.iter().zip(reply.recorded_for) {
            let mut outcome = matcher.apply(matched, recorded_for);
            if outcome.effect == Effect::Pay && !args.sheet.dry_run {
                match &matched.deposit {
                    Some(deposit) => sheets::submit_row(context, &mut outcome, deposit).await?,
                    None => sheets::submit_row(context, &mut outcome, &matched.action).await?,
                }
            }
            outcomes.push(outcome);
        }
    }
    let today = club.clocks().day(now_ms());
    let until = complete_until(&statement, &outcomes, today).map(|day| day.to_string());
    let mut notes = statement.faults;
    match args.complete_until.or(until) {
        Some(until) => {
            notes.push(format!("all dues up to {until} count as in"));
            if !args.sheet.dry_run {
                submit(context, &SubmitArgs::usual(), &DuesStatement { site_id: args.site_id, until }).await?;
            }
        }
        None => notes.push("locks wait until the rest is settled with --assign, or passed over with --complete-until".to_owned()),
    }
    args.sheet.print_outcomes(context, outcomes, &notes)
}
