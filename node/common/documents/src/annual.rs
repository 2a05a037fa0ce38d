//! The annual report for a club's general meeting. It names no member.

mod finances;

use std::collections::BTreeMap;

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{Club, GetReportRequest, Report, ReportKind, SiteId};
use dctrl_ui::club_reader::ClubReader;
use dctrl_ui::features::report;
use dctrl_ui::format::{date, money};
use dctrl_ui::table::sort_key;

use crate::books::Year;
use crate::pdf::Block;
use crate::{Error, Issuer};

/// The columns of the report of members that count those who are members.
const MEMBERS: [&str; 6] = [
    "active",
    "pending_payment",
    "grace",
    "overdue",
    "locked",
    "suspended",
];

/// Asks for one report of a whole year. A `height` of 0 is the newest.
pub(crate) async fn of_year<R: ClubReader>(
    reader: &R,
    site_id: &SiteId,
    year: i16,
    kind: ReportKind,
    height: u64,
) -> Result<Report, R::Error> {
    let request = GetReportRequest {
        kind: kind.into(),
        site_id: site_id.clone(),
        from: format!("{year}-01"),
        to: format!("{year}-12"),
        height,
        group: String::new(),
    };
    reader.read_report(request).await
}

/// A column of a table: its heading, and the columns of a report whose sum it is.
struct Column {
    heading: String,
    sources: Vec<String>,
    /// It is left out if it has only zeros.
    is_optional: bool,
}

impl Column {
    fn of(source: &str, shown_as: &str, is_optional: bool) -> Self {
        Self {
            heading: report::heading(shown_as),
            sources: vec![source.to_owned()],
            is_optional,
        }
    }
}

/// The rows of a report that have the same name are added up.
fn table(
    report: &Report,
    label: &str,
    name: impl Fn(&str) -> String,
    columns: Vec<Column>,
) -> Block {
    let position = |name: &String| report.numbers.iter().position(|it| it == name);
    let positions = |column: &Column| Vec::from_iter(column.sources.iter().filter_map(position));
    let is_used = |at: &usize| report.rows.iter().any(|row| row.numbers[*at] != 0);
    let columns = columns
        .into_iter()
        .map(|column| (positions(&column), column));
    let columns = Vec::from_iter(
        columns.filter(|(at, it)| !at.is_empty() && (!it.is_optional || at.iter().any(is_used))),
    );
    let label_at = report.labels.iter().position(|it| it == label).unwrap_or(0);
    let (mut rows, mut totals) = (BTreeMap::new(), vec![0_i64; columns.len()]);
    for row in &report.rows {
        let id = &row.labels[label_at];
        let order = if label == "month" {
            String::new()
        } else {
            sort_key(&name(id))
        };
        let sums = rows
            .entry((order, id))
            .or_insert_with(|| vec![0_i64; columns.len()]);
        for ((sum, total), (sources, _)) in sums.iter_mut().zip(&mut totals).zip(&columns) {
            let value = sources
                .iter()
                .fold(0_i64, |sum, at| sum.saturating_add(row.numbers[*at]));
            (*sum, *total) = (sum.saturating_add(value), total.saturating_add(value));
        }
    }
    rows.retain(|_, sums| label == "month" || sums.iter().any(|sum| *sum != 0));
    if rows.is_empty() || columns.is_empty() {
        return Block::Text(t!("documents-there-is-nothing-to"));
    }
    let cells = |name: String, sums: &[i64]| {
        let numbers = sums
            .iter()
            .zip(&columns)
            .map(|(sum, (at, _))| report::signed(*sum, report.decimals[at[0]]));
        Vec::from_iter([name].into_iter().chain(numbers))
    };
    let has_totals = !report.totals.is_empty();
    Block::Table {
        headings: [report::heading(label)]
            .into_iter()
            .chain(columns.iter().map(|(_, it)| it.heading.clone()))
            .collect(),
        labels: 1,
        rows: rows
            .iter()
            .map(|((_, id), sums)| cells(name(id), sums))
            .collect(),
        totals: Vec::from_iter(has_totals.then(|| cells(t!("report-total"), &totals))),
    }
}

/// What all members together owe and are owed, by the report of their balances.
fn members_in_total(balances: &Report, currency: &str) -> Block {
    let mut rows = Vec::new();
    for (at, name) in balances.numbers.iter().enumerate() {
        let own = name
            .strip_suffix(&format!("_{currency}"))
            .filter(|_| !currency.is_empty());
        let sum = |sign: i64| {
            let parts = balances
                .rows
                .iter()
                .map(|row| row.numbers[at].saturating_mul(sign).max(0));
            parts.fold(0, i64::saturating_add)
        };
        let sums = match own.unwrap_or(name) {
            "dues_open" if own.is_some() || currency.is_empty() => {
                vec![(t!("annual-open-dues"), sum(1))]
            }
            "dues_in_advance" => vec![(t!("annual-dues-in-advance"), sum(1))],
            "balance" | "tab" => vec![
                (t!("annual-negative-balances"), sum(-1)),
                (t!("annual-balances"), sum(1)),
            ],
            _ => continue,
        };
        let unit = if own.is_some() { currency } else { "" };
        let row = |(what, sum)| vec![what, money::local(unit, balances.decimals[at], sum)];
        rows.extend(sums.into_iter().filter(|(_, sum)| *sum != 0).map(row));
    }
    if rows.is_empty() {
        return Block::Text(t!("annual-nobody-owes"));
    }
    Block::Table {
        headings: vec![t!("documents-description"), t!("common-amount")],
        labels: 1,
        rows,
        totals: Vec::new(),
    }
}

/// The figures of one year.
#[derive(Debug)]
pub struct AnnualReport {
    year: i16,
    members: Report,
    income: Report,
    balances: Report,
    books: Year,
    stock: Report,
}

impl AnnualReport {
    /// # Errors
    /// Any error from `reader`.
    pub async fn read<R: ClubReader>(reader: &R, club: &Club, year: i16) -> Result<Self, R::Error> {
        let site_id = &club.site_id;
        let members = of_year(reader, site_id, year, ReportKind::Members, 0).await?;
        let height = members.request.as_ref().map_or(0, |it| it.height);
        Ok(Self {
            year,
            members,
            income: of_year(reader, site_id, year, ReportKind::Income, height).await?,
            balances: of_year(reader, site_id, year, ReportKind::Balances, height).await?,
            books: Year::read(reader, club, year).await?,
            stock: of_year(reader, site_id, year, ReportKind::Stock, height).await?,
        })
    }

    /// The ids of the products that need a name.
    #[must_use]
    pub fn product_ids(&self) -> std::collections::BTreeSet<String> {
        self.stock
            .rows
            .iter()
            .filter_map(|row| row.labels.last().cloned())
            .collect()
    }

    /// # Errors
    /// If the PDF cannot be written.
    pub fn pdf(
        &self,
        issuer: &Issuer,
        products: &BTreeMap<String, String>,
        today: Day,
    ) -> Result<Vec<u8>, Error> {
        let (year, currency) = (self.year, &issuer.club.currency);
        let title = t!("documents-annual-report", year = year);
        let last = today.to_string().min(format!("{year}-12-31"));
        let as_of = t!(
            "documents-as-of",
            club = issuer.invoicing.name,
            day = date::day(&last)
        );
        let mut blocks = vec![Block::Title(title.clone()), Block::Text(as_of)];
        if !currency.is_empty() {
            blocks.push(Block::Note(match self.books.is_closed {
                true => t!("annual-closed"),
                false => t!("annual-not-closed"),
            }));
            blocks.extend(self.books.result(year));
            blocks.extend(self.books.balances(year, &last));
        }
        blocks.extend([
            Block::Heading(t!("annual-members-owe-and-are-owed")),
            members_in_total(&self.balances, currency),
        ]);
        let count = |name: &str| Column::of(name, name, false);
        let all = Column {
            sources: MEMBERS.map(str::to_owned).into(),
            ..count("members")
        };
        blocks.extend([
            Block::Heading(t!("menu-members")),
            table(
                &self.members,
                "month",
                date::month,
                vec![all, count("came"), count("went")],
            ),
            Block::Note(t!("documents-at-end-of-each")),
            Block::Heading(t!("annual-dues-and-sales")),
            table(&self.income, "month", date::month, income_columns(currency)),
        ]);
        if !self.stock.rows.is_empty() {
            let product = |id: &str| products.get(id).map_or(id, String::as_str).to_owned();
            let columns = ["put_in", "sold", "missing", "left"].map(count).into();
            let stock = table(&self.stock, "product", product, columns);
            blocks.extend([Block::Heading(t!("documents-stock")), stock]);
        }
        issuer.document(title, blocks).render()
    }
}

fn income_columns(currency: &str) -> Vec<Column> {
    let sats = |name: &str| Column::of(name, &format!("{name}_sats"), !currency.is_empty());
    if currency.is_empty() {
        return ["dues_billed", "sales", "dues_in_bitcoin"].map(sats).into();
    }
    let own = |name: &str, is_optional| {
        let name = format!("{name}_{currency}");
        Column::of(&name, &name, is_optional)
    };
    vec![
        own("dues_billed", false),
        own("sales", true),
        own("shares", true),
        sats("sales"),
    ]
}
