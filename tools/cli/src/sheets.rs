//! Reads the files to import, submits their rows and prints the outcome of each.

use std::io::Read;

use dctrl_host::clock::now_ms;
use dctrl_import::{
    BYTES_MAX, DateOrder, Options, SheetError,
    matching::{Effect, Outcome},
};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use clap::{Args, ValueEnum};
use dctrl_proto::calendar::Zone;
use dctrl_proto::v1::{Refusal, RefusalCode};
use dctrl_ui::table::Table;
use dctrl_ui::terminal::{safe::printable, text::or_dash};
use serde_json::json;

use crate::context::Context;
use crate::failure::Failure;
use crate::submit::rows::{RowAction, submit_rows};

/// A file with rows, and how to read it.
#[derive(Args, Debug)]
pub(crate) struct SheetArgs {
    /// The file, or - for standard input
    file: PathBuf,
    /// Only show what each row would do
    #[arg(long)]
    pub(crate) dry_run: bool,
    /// Whether dates like 03/04/27 start with the day, the month or the year, if the file leaves it unclear
    #[arg(long, value_enum, ignore_case = true)]
    dates: Option<Dates>,
    /// Assign a field to a column whose header is not recognised
    #[arg(long, value_name = "FIELD=HEADER", value_parser = pair)]
    column: Vec<(String, String)>,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum Dates {
    Dmy,
    Mdy,
    Ymd,
}

pub(crate) fn pair(text: &str) -> Result<(String, String), String> {
    let (left, right) = text.split_once('=').ok_or("there is no = in it")?;
    Ok((left.trim().to_owned(), right.trim().to_owned()))
}

fn usual() -> Options {
    Options {
        today: Zone::default().day(now_ms()).0,
        dates: None,
        columns: Vec::new(),
    }
}

/// A typed day, as the ledger writes it.
pub(crate) fn day(text: &str) -> Result<String, String> {
    dctrl_import::day(text, &usual())
        .map(|day| day.to_string())
        .map_err(|error| error.to_string())
}

/// The same, or nothing for the word `none`.
pub(crate) fn day_or_none(text: &str) -> Result<String, String> {
    if text.trim().eq_ignore_ascii_case("none") {
        Ok(String::new())
    } else {
        day(text)
    }
}

/// What `read` makes of a file.
pub(crate) fn read<T>(
    file: &Path,
    read: impl FnOnce(&[u8]) -> Result<T, SheetError>,
) -> Result<T, Failure> {
    let wrong = |why: &dyn std::error::Error| {
        Failure::usage("input.file", format!("{}: {why}", file.display()))
    };
    let from: Box<dyn Read> = match file.to_str() {
        Some("-") => Box::new(std::io::stdin()),
        _ => Box::new(std::fs::File::open(file).map_err(|error| wrong(&error))?),
    };
    let mut bytes = Vec::new();
    from.take(BYTES_MAX as u64 + 1)
        .read_to_end(&mut bytes)
        .map_err(|error| wrong(&error))?;
    read(&bytes).map_err(|error| wrong(&error))
}

impl SheetArgs {
    pub(crate) fn read<T>(
        &self,
        with: impl FnOnce(&[u8], &Options) -> Result<T, SheetError>,
    ) -> Result<T, Failure> {
        let dates = self.dates.map(|dates| match dates {
            Dates::Dmy => DateOrder::DayFirst,
            Dates::Mdy => DateOrder::MonthFirst,
            Dates::Ymd => DateOrder::YearFirst,
        });
        read(&self.file, |bytes| {
            with(
                bytes,
                &Options {
                    dates,
                    columns: self.column.clone(),
                    ..usual()
                },
            )
        })
    }

    /// Prints what each row does. A real run fails if one cannot.
    pub(crate) fn print_outcomes(
        &self,
        context: &mut Context,
        rows: Vec<Outcome>,
        notes: &[String],
    ) -> Result<(), Failure> {
        print_outcomes(context, self.dry_run, rows, notes)
    }
}

/// The same for rows that come from no file.
pub(crate) fn print_outcomes(
    context: &mut Context,
    dry_run: bool,
    mut rows: Vec<Outcome>,
    notes: &[String],
) -> Result<(), Failure> {
    rows.sort_by_key(|row| row.line);
    let (mut counts, mut table) = (
        BTreeMap::<_, usize>::new(),
        Table::new(&[">LINE", "DOES", "MEMBER", "WHAT"]),
    );
    for row in &rows {
        let word = format!("{:?}", row.effect).to_lowercase();
        *counts.entry(word.clone()).or_default() += 1;
        table.row([
            row.line.to_string(),
            word,
            or_dash(&row.member_id).to_owned(),
            row.description.clone(),
        ]);
    }
    context.out.show(
        &json!({"dry_run": dry_run, "counts": counts, "rows": rows, "notes": notes}),
        |_| {
            let counts: Vec<String> = counts
                .iter()
                .map(|(word, count)| format!("{word}: {count}"))
                .collect();
            let notes: String = notes.iter().map(|note| printable(note) + "\n").collect();
            format!(
                "{table}{notes}{}{}\n",
                if counts.is_empty() {
                    "no rows".to_owned()
                } else {
                    counts.join(", ")
                },
                if dry_run { "; nothing was changed" } else { "" }
            )
        },
    )?;
    if dry_run || rows.iter().all(|row| row.effect != Effect::Cannot) {
        return Ok(());
    }
    let message = "some rows cannot be taken; the others were. Mend them and run it again";
    Err(Failure::Refused(Refusal::rule(
        RefusalCode::Invalid,
        "input.rows",
        message,
    )))
}

/// Submits a row's action. A refusal only marks this row as failed, so that the others can go on.
pub(crate) async fn submit_row(
    context: &Context,
    outcome: &mut Outcome,
    action: &impl dctrl_proto::action::Payload,
) -> Result<(), Failure> {
    submit_rows(context, &mut [outcome], &[RowAction::new(0, action)]).await
}
