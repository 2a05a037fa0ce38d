//! `dctrl dues import`, `imports` and `undo-import`

use clap::Args;
use dctrl_host::clock::now_ms;
use dctrl_import::bank::{self, Statement};
use dctrl_import::matching::transfers::{self, Assignment, Books, Matcher, Review, Step};
use dctrl_import::matching::{Effect, Outcome};
use dctrl_proto::v1::{
    BankColumnsSet, BankReply, Club, DuesStatement, MemberId, Refusal, RefusalCode, SiteId,
};
use dctrl_ui::club_reader::ClubReader;
use dctrl_ui::features::names::Names;
use dctrl_ui::format::{date, money};
use dctrl_ui::table::Table;
use serde_json::json;

use crate::context::Context;
use crate::failure::Failure;
use crate::sheets::SheetArgs;
use crate::submit::rows::{RowAction, submit_rows};
use crate::submit::{SubmitArgs, submit};
use crate::{clubs, sheets};

/// Which statement, for which club.
#[derive(Args, Debug)]
pub struct ImportArgs {
    /// The club's site
    site_id: SiteId,
    #[command(flatten)]
    sheet: SheetArgs,
    /// Say what a transfer is for: a member's dues, or `@` and a category. Repeat a line number to
    /// split the transfer, or name nothing to leave it as an open question
    ///
    /// MEMBER is an id or a name. After it, you can add `:AMOUNT` for their share, `:balance` to
    /// credit their balance, and `:fee` to charge them the fee for a returned debit.
    /// `LINE=debit:NUMBER` books the total of a direct debit. Besides categories such as `@rent`,
    /// there are `@donation[:AMOUNT][:MEMBER]`, `@transfer` between the club's accounts, `@cash`,
    /// `@duplicate`, and `@new` for a transfer that only looks like one in the books.
    #[arg(long, value_name = "LINE=MEMBER", value_parser = sheets::pair)]
    assign: Vec<(String, String)>,
    /// The club's account that the statement is of [default: by the number in the file]
    #[arg(long, value_name = "NAME")]
    account: Option<String>,
    /// Confirm that all dues received up to this day are booked, even if some transfers are unclear
    /// [default: the statement's last day, if nothing is unclear]
    #[arg(long, value_name = "DAY", value_parser = sheets::day)]
    complete_until: Option<String>,
}

/// Which import to undo.
#[derive(Args, Debug)]
pub struct UndoArgs {
    /// The club's site
    site_id: SiteId,
    /// The import's id, as shown by `dctrl dues imports` [default: the newest]
    import: Option<u64>,
    /// Only list the bookings
    #[arg(long)]
    dry_run: bool,
}

/// The statement, and the action that remembers its columns.
fn read(
    args: &ImportArgs,
    club: &Club,
    known: &BankReply,
    notes: &mut Vec<String>,
) -> Result<(Statement, Option<BankColumnsSet>), Failure> {
    let (statement, remember) = args.sheet.read(|bytes, chosen| {
        let remembered = transfers::remembered_options(club, bytes, chosen, &known.columns);
        notes.extend(
            remembered
                .is_some()
                .then(|| "the columns are read as they were last time".to_owned()),
        );
        let options = remembered.as_ref().unwrap_or(chosen);
        let statement = bank::read(bytes, club.decimals, options)?;
        let remember = transfers::to_remember(club, &statement, options, &known.columns);
        Ok((statement, remember))
    })?;
    notes.extend(statement.faults.iter().cloned());
    if !statement.ignored.is_empty() {
        notes.push(format!(
            "columns that are not read: {}",
            statement.ignored.join(", ")
        ));
    }
    Ok((statement, remember))
}

fn check(args: &ImportArgs, club: &Club) -> Result<(), Failure> {
    if club.currency.is_empty() {
        return Err(Failure::usage(
            "club.currency",
            "this club counts in sats, and no bank does: use `dctrl dues record`",
        ));
    }
    let today = club.clocks().day(now_ms()).to_string();
    if args.complete_until.as_ref().is_some_and(|day| *day > today) {
        return Err(Failure::usage(
            "dues.until",
            "--complete-until: that day has not come yet",
        ));
    }
    Ok(())
}

pub(super) async fn run(context: &mut Context, args: ImportArgs) -> Result<(), Failure> {
    let (club, _) = clubs::club(context, &args.site_id, &[]).await?;
    check(&args, &club)?;
    let known = context.bank_overview(club.site_id.clone()).await?;
    let mut notes = Vec::new();
    let (statement, remember) = read(&args, &club, &known, &mut notes)?;
    let terms = crate::commands::accounts::all(context, &args.site_id, &MemberId::NONE)
        .await?
        .terms;
    let matcher = Matcher {
        club: &club,
        members: clubs::everybody(context, &args.site_id, true).await?,
        names: Names::default(),
        has_accounts: terms
            .iter()
            .any(|it| it.site_id == club.site_id && it.currency == club.currency),
        debits: known.debits,
        now_ms: now_ms(),
    };
    let mut review = review(context, &args, &matcher, &statement).await?;
    notes.extend(review.differences.iter().cloned());
    let is_real = !args.sheet.dry_run;
    if is_real {
        book(context, &mut review).await?;
    }
    let until = args
        .complete_until
        .or_else(|| review.complete_until().ok().map(|day| day.to_string()));
    notes.extend(completeness(&review, until.as_deref()));
    if let Some(until) = until.filter(|_| is_real) {
        submit(
            context,
            &SubmitArgs::usual(),
            &DuesStatement {
                site_id: args.site_id,
                until,
            },
        )
        .await?;
    }
    if let Some(action) = remember.filter(|_| is_real) {
        submit(context, &SubmitArgs::usual(), &action).await?;
        notes.push("the columns will be read like this from now on".to_owned());
    }
    let passed_over = statement
        .passed_over
        .into_iter()
        .map(|(line, why)| outcome(line, Effect::Nothing, MemberId::NONE, why));
    let outcomes = review
        .rows
        .into_iter()
        .map(|row| row.outcome)
        .chain(passed_over);
    args.sheet
        .print_outcomes(context, outcomes.collect(), &notes)
}

async fn review(
    context: &Context,
    args: &ImportArgs,
    matcher: &Matcher<'_>,
    statement: &Statement,
) -> Result<Review, Failure> {
    let wrong = |(line, why)| match line {
        0 => Failure::usage("dues.assign", why),
        line => Failure::usage("dues.assign", format!("--assign, line {line}: {why}")),
    };
    let books = Books::for_statement(context, &args.site_id, statement).await?;
    let assigned = Assignment::parse(matcher.club, &books.settings, &args.assign).map_err(wrong)?;
    let account = args.account.as_deref().unwrap_or_default();
    let review = matcher
        .import(context, &books, (statement, account), &assigned)
        .await?;
    review.map_err(wrong)
}

/// Submits steps that belong to no single row, and stops at the first that is refused.
async fn submit_steps(context: &Context, steps: &[Step]) -> Result<(), Failure> {
    let mut all = outcome(0, Effect::Add, MemberId::NONE, String::new());
    let actions = Vec::from_iter(steps.iter().map(|step| RowAction::of_step(0, step)));
    submit_rows(context, &mut [&mut all], &actions).await?;
    match all.effect {
        Effect::Cannot => Err(Failure::Refused(Refusal::rule(
            RefusalCode::Aborted,
            "input.rows",
            all.description,
        ))),
        _ => Ok(()),
    }
}

async fn book(context: &Context, review: &mut Review) -> Result<(), Failure> {
    submit_steps(context, &review.first).await?;
    let steps = review.rows.iter().enumerate();
    let actions = Vec::from_iter(
        steps.filter_map(|(at, row)| Some(RowAction::of_step(at, row.step.as_ref()?))),
    );
    let mut outcomes = Vec::from_iter(review.rows.iter_mut().map(|row| &mut row.outcome));
    submit_rows(context, &mut outcomes, &actions).await?;
    submit_steps(context, &review.last).await
}

fn completeness(review: &Review, until: Option<&str>) -> Vec<String> {
    let unsettled = "locks wait until the rest is settled with --assign, or passed over with \
        --complete-until";
    let incomplete = "locks wait for a complete statement, or for --complete-until";
    match (until, &review.covered) {
        (Some(until), _) => vec![format!("all dues up to {until} count as in")],
        (None, Ok(_)) => vec![unsettled.to_owned()],
        (None, Err(why)) => vec![why.clone(), incomplete.to_owned()],
    }
}

fn outcome(line: usize, effect: Effect, member_id: MemberId, description: String) -> Outcome {
    Outcome {
        line,
        effect,
        member_id,
        description,
        reason: String::new(),
    }
}

pub(super) async fn list(context: &mut Context, site_id: SiteId) -> Result<(), Failure> {
    let (club, _) = clubs::club(context, &site_id, &[]).await?;
    let imports = context.bank_overview(site_id).await?.imports;
    let mut table = Table::new(&["IMPORT", "BOOKED AT", "FROM", "TO", ">TRANSFERS", ">TOTAL"]);
    for it in &imports {
        table.row([
            it.import_ms.to_string(),
            date::local(it.import_ms, &club.clocks()),
            it.from_on.clone(),
            it.to_on.clone(),
            it.count.to_string(),
            money::local(&club.currency, club.decimals, it.total),
        ]);
    }
    context
        .out
        .show(&json!({"imports": imports}), |_| table.to_string())
}

pub(super) async fn undo(context: &mut Context, args: UndoArgs) -> Result<(), Failure> {
    let (club, _) = clubs::club(context, &args.site_id, &[]).await?;
    let mut imports = context
        .bank_overview(args.site_id.clone())
        .await?
        .imports
        .into_iter();
    let import = imports.find(|it| args.import.is_none_or(|id| id == it.import_ms));
    let import = import
        .ok_or_else(|| Failure::not_found("bank.import", "There is no such import to undo."))?;
    let (all, last) = transfers::undo(context, &club, &import).await?;
    let mut outcomes = Vec::from_iter(all.iter().zip(1..).map(|(it, line)| {
        let total = money::local(&club.currency, club.decimals, it.amount);
        let member_id = match &it.member_ids[..] {
            [only] => only.clone(),
            _ => MemberId::NONE,
        };
        let description = format!("{} {total} is no longer booked", it.booked_on);
        outcome(line, Effect::Change, member_id, description)
    }));
    if !args.dry_run {
        let actions = all
            .iter()
            .enumerate()
            .map(|(at, it)| RowAction::of_step(at, &it.step));
        let mut rows = Vec::from_iter(&mut outcomes);
        submit_rows(context, &mut rows, &Vec::from_iter(actions)).await?;
        submit_steps(context, &last).await?;
    }
    sheets::print_outcomes(context, args.dry_run, outcomes, &[])
}
