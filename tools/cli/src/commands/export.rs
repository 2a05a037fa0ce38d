//! `dctrl export`: the books for other programs, every satoshi of them.
//!
//! All pages are read from one node. The export ends with an error if money
//! moved meanwhile, if a list is longer than can be read, or if the lists
//! do not reconcile.

mod reconcile;
mod tables;

use std::{io::IsTerminal, time::Duration};

use clap::{Args, Subcommand, ValueEnum};
use dctrl_proto::{
    status::to_status,
    v1::{
        Account, GetBalancesRequest, JournalEntry, ListRequest, MachineId, Payment, Payout,
        Refusal, RefusalCode,
    },
};
use dctrl_ui::csv::Dialect;
use serde::Serialize;
use tokio::time::timeout;
use tonic::Status;

use crate::{
    context::Context,
    failure::Failure,
    nodes::{Client, QUERY_TIMEOUT},
};
use tables::{table, timed};

/// How long one node may take to show all its books.
const TIMEOUT: Duration = Duration::from_secs(600);
/// Pages of one list at most: all of them are in memory at once.
const PAGES_MAX: usize = 10_000;
/// Rows of a page.
const PAGE_ROWS: u32 = 1000;
/// Rows of a page of payouts, each with up to eight transactions.
const PAYOUT_PAGE_ROWS: u32 = 50;

/// What to export.
#[derive(Debug, Subcommand)]
pub enum ExportCommand {
    /// Export all accounts with their balances
    Balances(ExportArgs),
    /// Export all payments, and where each is counted in the books
    Payments(ExportArgs),
    /// Export all payouts, with the amounts booked for each
    Payouts(ExportArgs),
    /// Export all journal postings
    Journal(ExportArgs),
}

/// How to export.
#[derive(Args, Clone, Copy, Debug)]
pub struct ExportArgs {
    /// The output format
    #[arg(long, value_enum, default_value = "csv")]
    format: Format,
    /// The column separator for CSV output
    #[arg(long, value_enum, default_value = "comma")]
    separator: Separator,
}

/// A form that other programs read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Format {
    /// CSV (RFC 4180) with a header row, for programs
    Csv,
    /// CSV with the encoding and dates that Excel and LibreOffice expect. Times are in UTC
    Spreadsheet,
    /// One JSON object, with amounts in sats
    Json,
}

/// What stands between two cells.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Separator {
    /// `,`
    Comma,
    /// `;`, which Excel expects in languages that use a decimal comma
    Semicolon,
    /// A tab
    Tab,
}

impl Separator {
    pub(crate) fn sign(self) -> u8 {
        match self {
            Self::Comma => b',',
            Self::Semicolon => b';',
            Self::Tab => b'\t',
        }
    }
}

/// Everything, read at one height.
#[derive(Default, Serialize)]
struct Books {
    height: u64,
    accounts: Vec<Account>,
    payments: Vec<Payment>,
    payouts: Vec<Payout>,
    journal: Vec<JournalEntry>,
}

/// Runs `dctrl export …`.
///
/// # Errors
/// If no node answers, or the books change while they are read or do not reconcile.
pub async fn run(context: &mut Context, command: ExportCommand) -> Result<(), Failure> {
    let books = read(context).await?;
    reconcile(&books)?;
    let (name, args) = match command {
        ExportCommand::Balances(args) => ("balances", args),
        ExportCommand::Payments(args) => ("payments", args),
        ExportCommand::Payouts(args) => ("payouts", args),
        ExportCommand::Journal(args) => ("journal", args),
    };
    let json = context.out.is_json() || args.format == Format::Json;
    if json {
        context
            .out
            .show(&chosen(name, &books), |value| format!("{value}\n"))
    } else {
        let dialect = Dialect {
            spreadsheet: args.format == Format::Spreadsheet,
            separator: args.separator.sign(),
        };
        if !dialect.spreadsheet && is_kept_by_a_person() {
            eprintln!("to open this with Excel or LibreOffice, add --format spreadsheet");
        }
        context
            .out
            .show(&books, |books| table(name, books, dialect))
    }
}

/// Whether somebody at a terminal writes this to a file.
fn is_kept_by_a_person() -> bool {
    let is_file = std::fs::metadata("/dev/stdout").is_ok_and(|to| to.is_file());
    is_file && std::io::stderr().is_terminal()
}

fn chosen(name: &str, books: &Books) -> serde_json::Value {
    let height = books.height;
    match name {
        "balances" => serde_json::json!({ "height": height, "accounts": books.accounts }),
        "payments" => serde_json::json!({ "height": height, "payments": timed(books) }),
        "payouts" => serde_json::json!({ "height": height, "payouts": books.payouts }),
        _ => serde_json::json!({ "height": height, "journal": books.journal }),
    }
}

/// Balances are read before and after the rest; if they are equal, no money
/// moved between.
async fn read(context: &mut Context) -> Result<Books, Failure> {
    let read = async |mut client: Client| {
        let request = GetBalancesRequest::default();
        let before = in_time("balances", client.get_balances(request.clone())).await?;
        let mut books = lists(&client).await?;
        let after = in_time("balances", client.get_balances(request)).await?;
        let (before, after) = (before.into_inner(), after.into_inner());
        let moved = before.accounts != after.accounts;
        (books.height, books.accounts) = (after.height, after.accounts);
        Ok(tonic::Response::new((moved, books)))
    };
    let (moved, books) = context.nodes.ask(TIMEOUT, read).await?.reply;
    if moved {
        return Err(Failure::Deadline(
            "the books moved while they were read; ask again".to_owned(),
        ));
    }
    Ok(books)
}

/// The journal, payments and payouts of one node.
async fn lists(client: &Client) -> Result<Books, Status> {
    let journal = all("journal entries", PAGE_ROWS, async |request| {
        let page = client.clone().list_journal(request).await?.into_inner();
        Ok((page.entries, page.next))
    });
    let journal = journal.await?;
    let payments = all("payments", PAGE_ROWS, async |request| {
        let page = client.clone().list_payments(request).await?.into_inner();
        Ok((page.payments, page.next))
    });
    let payments = payments.await?;
    let payouts = all("payouts", PAYOUT_PAGE_ROWS, async |request| {
        let page = client.clone().list_payouts(request).await?.into_inner();
        Ok((page.payouts, page.next))
    });
    Ok(Books {
        journal,
        payments,
        payouts: payouts.await?,
        ..Books::default()
    })
}

/// Every row of a list. `page` gives the rows of a page and the next cursor.
///
/// # Errors
/// EXHAUSTED for a list longer than [`PAGES_MAX`], and what `page` suffers from.
async fn all<T>(
    list: &str,
    limit: u32,
    page: impl AsyncFn(ListRequest) -> Result<(Vec<T>, String), Status>,
) -> Result<Vec<T>, Status> {
    let mut all = Vec::new();
    let mut after = String::new();
    for _ in 0..PAGES_MAX {
        let request = ListRequest {
            limit,
            after,
            machine_id: MachineId::NONE,
        };
        let (rows, next) = in_time(list, page(request)).await?;
        all.extend(rows);
        if next.is_empty() {
            return Ok(all);
        }
        after = next;
    }
    let message =
        format!("An export reads {PAGES_MAX} pages of {limit} rows; there are more {list}.");
    let refusal = Refusal::rule(RefusalCode::Exhausted, "export.pages", message);
    Err(to_status(&refusal))
}

/// Waits for one answer with the timeout of a query, so that a silent node is skipped.
async fn in_time<T>(
    what: &str,
    answer: impl Future<Output = Result<T, Status>>,
) -> Result<T, Status> {
    timeout(QUERY_TIMEOUT, answer)
        .await
        .map_err(|_| Status::unavailable(format!("no {what} in {QUERY_TIMEOUT:?}")))?
}

fn reconcile(books: &Books) -> Result<(), Failure> {
    let Books {
        accounts,
        journal,
        payments,
        payouts,
        ..
    } = books;
    reconcile::reconcile(accounts, journal, payments, payouts).map_err(|message| {
        Failure::Unverified {
            rule: "export.reconcile",
            message,
        }
    })
}

#[cfg(test)]
mod tests;
