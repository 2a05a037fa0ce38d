//! `dctrl dues import`

use clap::Args;
use dctrl_host::clock::now_ms;
use dctrl_proto::calendar::Day;
use dctrl_proto::v1::DuesStatement;

use super::matching::Payers;
use crate::context::Context;
use crate::failure::Failure;
use crate::sheets::{Does, SheetArgs};
use crate::submit::{SubmitArgs, submit};
use crate::{clubs, sheets};

/// Transfers that one question asks about.
const ASKED_MAX: usize = 1_000;

/// Which statement, for which club.
#[derive(Args, Debug)]
pub struct ImportArgs {
    /// The club's site
    site_id: String,
    #[command(flatten)]
    sheet: SheetArgs,
    /// Whose dues a transfer is; no member for none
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
    let mut payers = Payers::new(&club, clubs::everybody(context, &args.site_id, true).await?);
    let guesses = payers
        .guess(&statement.transfers, &args.assign)
        .map_err(|why| Failure::usage("dues.assign", why))?;
    let mut verdicts = Vec::new();
    for some in guesses.chunks(ASKED_MAX) {
        let ids: Vec<String> = some.iter().map(|guess| guess.action.id.clone()).collect();
        let (_, reply) = clubs::club(context, &args.site_id, &ids).await?;
        for (guess, recorded_for) in some.iter().zip(reply.recorded_for) {
            let mut verdict = payers.judge(guess, recorded_for);
            if verdict.does == Does::Pay && !args.sheet.dry_run {
                verdict.carry_out(context, &guess.action).await?;
            }
            verdicts.push(verdict);
        }
    }
    let mut notes = statement.faults;
    let is_clear = notes.is_empty()
        && verdicts
            .iter()
            .all(|one| matches!(one.does, Does::Pay | Does::Nothing));
    // More may be booked today.
    let last = statement.until.map(|day| {
        Day(day)
            .min(club.clocks().day(now_ms()).plus(-1))
            .to_string()
    });
    match args.complete_until.or(last.filter(|_| is_clear)) {
        Some(until) => {
            notes.push(format!("all dues up to {until} count as in"));
            if !args.sheet.dry_run {
                submit(context, &SubmitArgs::usual(), &DuesStatement { site_id: args.site_id, until }).await?;
            }
        }
        None => notes.push("locks wait until the rest is settled with --assign, or passed over with --complete-until".to_owned()),
    }
    args.sheet.tell(context, verdicts, &notes)
}
