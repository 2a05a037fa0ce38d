//! Renders a report as CSV, as a bar chart and as an HTML table.

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{Report, ReportKind, ReportRow};
use maud::{Markup, html};

use crate::table::Table;
use crate::{
    csv::{Dialect, Field},
    format::{money, number},
    text::name_of,
};

/// Every report: its name, and how many of its first columns add up to one bar.
pub const KINDS: [(ReportKind, &str, usize); 10] = [
    (ReportKind::Income, "income", 3),
    (ReportKind::Members, "members", 6),
    (ReportKind::Balances, "balances", 0),
    (ReportKind::Aging, "aging", 5),
    (ReportKind::Groups, "groups", 1),
    (ReportKind::Stock, "stock", 0),
    (ReportKind::Cash, "cash", 0),
    (ReportKind::Chores, "chores", 1),
    (ReportKind::Settlement, "settlement", 1),
    (ReportKind::Books, "books", 0),
];

/// Rows that a page shows.
const ROWS_MAX: usize = 500;
/// Bars; of more rows, the longest.
const BARS_MAX: usize = 36;

/// A report's rows as CSV, without the totals.
#[must_use]
pub fn csv(report: &Report, dialect: Dialect) -> String {
    let headings: Vec<&str> = report
        .labels
        .iter()
        .chain(&report.numbers)
        .map(String::as_str)
        .collect();
    // To a spreadsheet a month is its first day.
    let label = |text: &String| match dialect.spreadsheet && report.labels == ["month"] {
        true => Field::Day(Day::parse(&format!("{text}-01"))),
        false => Field::text(text),
    };
    let cells = |row: &ReportRow| {
        row.labels
            .iter()
            .map(label)
            .chain(
                row.numbers
                    .iter()
                    .zip(&report.decimals)
                    .map(|(one, decimals)| Field::Decimal(*one, *decimals)),
            )
            .collect()
    };
    dialect.table(&headings, report.rows.iter().map(cells))
}

/// A report as a CSV file for a spreadsheet.
#[must_use]
pub fn spreadsheet(report: &Report) -> String {
    csv(
        report,
        Dialect {
            spreadsheet: true,
            separator: b',',
        },
    )
}

/// A number in smallest units, for people.
#[must_use]
pub fn signed(units: i64, decimals: u32) -> String {
    let (sign, whole, part) = money::parts(units, decimals);
    format!("{}{}{part}", sign.replace('-', "−"), number::grouped(whole))
}

/// Formats the numbers of a row or of the totals.
#[must_use]
pub fn numbers(report: &Report, row: &[i64]) -> Vec<String> {
    row.iter()
        .zip(&report.decimals)
        .map(|(one, decimals)| signed(*one, *decimals))
        .collect()
}

/// Bars of the first `columns`, which the table has in numbers.
#[must_use]
pub fn plot(report: &Report, columns: usize) -> Markup {
    let reach = |row: &ReportRow, columns: usize| {
        row.numbers
            .iter()
            .take(columns)
            .map(|one| i128::from(*one).max(0))
            .sum::<i128>()
    };
    let mut rows: Vec<&ReportRow> = report
        .rows
        .iter()
        .skip_while(|row| reach(row, columns) == 0)
        .collect();
    let is_cut = rows.len() > BARS_MAX;
    if report.labels == ["month"] {
        rows.drain(..rows.len().saturating_sub(BARS_MAX));
    } else {
        rows.sort_by_key(|row| -reach(row, columns));
        rows.truncate(BARS_MAX);
    }
    let most = rows
        .iter()
        .map(|row| reach(row, columns))
        .max()
        .unwrap_or_default();
    html! {
        @if most > 0 {
            figure class="plot" {
                figcaption {
                    @for (at, name) in report.numbers.iter().take(columns).enumerate() {
                        span class={"part-" (at)} { (heading(name)) }
                    }
                    @if is_cut { small { (t!("report-of-rows", shown = BARS_MAX, count = report.rows.len())) } }
                }
                @for row in rows {
                    span { (labels(report, row).join(" ")) }
                    svg viewBox="0 0 1000 10" preserveAspectRatio="none" aria-hidden="true" {
                        @for at in 0..columns {
                            @let [from, to] = [at, at + 1].map(|it| reach(row, it) * 1000 / most);
                            @if from < to { rect class={"part-" (at)} x=(from) width=(to - from) height="10" {} }
                        }
                    }
                    span class="number" { (signed(row.numbers.iter().take(columns).sum(), report.decimals.first().copied().unwrap_or(0))) }
                }
            }
        }
    }
}

/// The title of a column.
#[must_use]
pub fn heading(name: &str) -> String {
    match unit_of(name) {
        Some((name, "sats")) => t!("report-sats", column = name_of("report-column", name)),
        Some((name, unit)) => format!("{} ({unit})", name_of("report-column", name)),
        None => name_of("report-column", name),
    }
}

/// Splits a column's name such as `sales_EUR`.
fn unit_of(name: &str) -> Option<(&str, &str)> {
    name.rsplit_once('_')
        .filter(|(_, unit)| *unit == "sats" || unit.bytes().all(|byte| byte.is_ascii_uppercase()))
}

/// Reduces a report with columns in a currency to the amounts as they were paid or are owed, each
/// named with its unit. Returns how many of its first columns add up to one bar.
pub fn as_paid(kind: ReportKind, report: &mut Report, columns: usize) -> usize {
    let currencies: std::collections::BTreeSet<&str> = report
        .numbers
        .iter()
        .filter_map(|name| Some(unit_of(name)?.1))
        .collect();
    // With several clubs in it, some may bill in sats.
    let is_one_club = report.request.iter().any(|it| !it.site_id.is_empty());
    let (in_currency, in_sats, bar): (&[&str], &[&str], _) = match kind {
        _ if currencies.is_empty() => return columns,
        ReportKind::Income => (
            &["dues_at_the_bank", "sales", "dues_billed", "shares"],
            &["dues_in_bitcoin", "sales", "shares"],
            2,
        ),
        ReportKind::Balances => (
            &["balance", "dues_in_advance", "dues_open"],
            &["tab", "dues_in_advance"],
            0,
        ),
        ReportKind::Aging | ReportKind::Groups if is_one_club => (&[], &[], columns),
        _ => {
            return if report.numbers.len() < columns {
                0
            } else {
                columns
            };
        }
    };
    let position = |name: &str| report.numbers.iter().position(|it| it == name);
    let mut kept: Vec<(usize, String)> = position("members")
        .map(|at| (at, "members".to_owned()))
        .into_iter()
        .collect();
    for currency in &currencies {
        let own = report
            .numbers
            .iter()
            .filter_map(|name| unit_of(name).filter(|(_, unit)| unit == currency))
            .map(|(name, _)| name);
        let names = if in_currency.is_empty() {
            own.collect()
        } else {
            in_currency.to_vec()
        };
        kept.extend(
            names
                .iter()
                .map(|name| format!("{name}_{currency}"))
                .filter_map(|name| Some((position(&name)?, name))),
        );
    }
    let is_used = |at: &usize| report.rows.iter().any(|row| row.numbers[*at] != 0);
    let sats: Vec<&str> = if is_one_club {
        in_sats.to_vec()
    } else {
        report
            .numbers
            .iter()
            .map(String::as_str)
            .filter(|name| unit_of(name).is_none())
            .collect()
    };
    kept.extend(
        sats.iter()
            .filter_map(|name| Some((position(name).filter(is_used)?, format!("{name}_sats")))),
    );
    kept.retain(|(at, name)| is_used(at) || !name.starts_with("shares_"));
    keep_columns(report, kept);
    report.notes = vec![t!("report-each-amount-is-in")];
    bar
}

/// Keeps the columns at the given positions, under new names.
fn keep_columns(report: &mut Report, kept: Vec<(usize, String)>) {
    let pick = |all: &mut Vec<i64>| {
        *all = kept
            .iter()
            .filter_map(|(at, _)| all.get(*at).copied())
            .collect();
    };
    report
        .rows
        .iter_mut()
        .for_each(|row| pick(&mut row.numbers));
    pick(&mut report.totals);
    report.decimals = kept.iter().map(|(at, _)| report.decimals[*at]).collect();
    report.numbers = kept.into_iter().map(|(_, name)| name).collect();
}

fn labels(report: &Report, row: &ReportRow) -> Vec<String> {
    let named = report.labels.iter().zip(&row.labels);
    named
        .map(|(name, label)| match (name.as_str(), label.as_str()) {
            ("month", _) => crate::format::date::month(label),
            ("standing", _) => name_of("status", label),
            ("kind", _) => name_of("report-row", label),
            ("name", "(family)") => t!("report-row-family"),
            _ => label.clone(),
        })
        .collect()
}

/// All its numbers, with their sums in the last row.
#[must_use]
pub fn table(report: &Report) -> Markup {
    let right = report
        .numbers
        .iter()
        .map(|name| format!(">{}", heading(name)));
    let mut table = Table::new(&Vec::from_iter(
        report.labels.iter().map(|name| heading(name)).chain(right),
    ));
    for row in report.rows.iter().take(ROWS_MAX) {
        table.cells(
            labels(report, row)
                .into_iter()
                .chain(numbers(report, &row.numbers)),
        );
    }
    if !report.totals.is_empty() {
        let mut first = vec![t!("report-total")];
        first.resize(report.labels.len(), String::new());
        table.cells(first.into_iter().chain(numbers(report, &report.totals)));
    }
    html! {
        div class="sheet" role="region" aria-label=(t!("report-reports-numbers")) tabindex="0" { (table.html()) }
        @if report.rows.len() > ROWS_MAX {
            p class="quiet" { (t!("report-this-shows-rows-export", shown = ROWS_MAX, count = report.rows.len())) }
        }
    }
}
