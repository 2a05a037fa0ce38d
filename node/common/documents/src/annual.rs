//! The annual report for a club's general meeting. It is made of the reports that every node gives.

use std::collections::BTreeMap;

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{GetReportRequest, Report, ReportKind, SiteId};
use dctrl_ui::club_reader::ClubReader;
use dctrl_ui::features::{names::Names, report};
use dctrl_ui::format::date;
use dctrl_ui::table::sort_key;
use dctrl_ui::text::name_of;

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
        let order = if label == "month" || label == "account" {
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
    let has_totals = !report.totals.is_empty() && label != "account";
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

/// The figures of one year, all as of one height.
#[derive(Debug)]
pub struct AnnualReport {
    year: i16,
    members: Report,
    income: Report,
    balances: Report,
    books: Report,
    stock: Report,
}

impl AnnualReport {
    /// # Errors
    /// Any error from `reader`.
    pub async fn read<R: ClubReader>(
        reader: &R,
        site_id: &SiteId,
        year: i16,
    ) -> Result<Self, R::Error> {
        let members = of_year(reader, site_id, year, ReportKind::Members, 0).await?;
        let height = members.request.as_ref().map_or(0, |it| it.height);
        Ok(Self {
            year,
            members,
            income: of_year(reader, site_id, year, ReportKind::Income, height).await?,
            balances: of_year(reader, site_id, year, ReportKind::Balances, height).await?,
            books: of_year(reader, site_id, year, ReportKind::Books, height).await?,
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
        members: &Names,
        products: &BTreeMap<String, String>,
        today: Day,
    ) -> Result<Vec<u8>, Error> {
        let title = t!("documents-annual-report", year = self.year);
        let last = today.to_string().min(format!("{}-12-31", self.year));
        let mut blocks = vec![
            Block::Title(title.clone()),
            Block::Text(t!(
                "documents-as-of",
                club = issuer.invoicing.name,
                day = date::day(&last)
            )),
        ];
        let mut accounts = t!("documents-what-club-has-is");
        if self
            .income
            .numbers
            .iter()
            .any(|name| name == "dues_in_bitcoin")
        {
            accounts = format!("{accounts} {}", t!("documents-billed-in-bitcoin"));
        }
        let headings = [
            (t!("menu-members"), Some(t!("documents-at-end-of-each"))),
            (
                t!("overview-income"),
                Some(t!("documents-payment-by-bank-counts")),
            ),
            (t!("books-asset-dues"), None),
            (t!("documents-balances-held-for-members"), None),
            (t!("documents-accounts"), Some(accounts)),
            (t!("documents-stock"), None),
        ];
        let tables = self.tables(&issuer.club.currency, members, products);
        for ((heading, note), table) in headings.into_iter().zip(tables) {
            blocks.extend([Block::Heading(heading), table]);
            blocks.extend(note.map(Block::Note));
        }
        issuer.document(title, blocks).render()
    }

    fn tables(
        &self,
        currency: &str,
        members: &Names,
        products: &BTreeMap<String, String>,
    ) -> [Block; 6] {
        let count = |name: &str| Column::of(name, name, false);
        let sats = |name: &str| Column::of(name, &format!("{name}_sats"), !currency.is_empty());
        let own = |name: &str, is_optional| {
            let name = format!("{name}_{currency}");
            Column::of(&name, &name, is_optional)
        };
        let dues = |name: &str| {
            if currency.is_empty() {
                sats(name)
            } else {
                own(name, false)
            }
        };
        let member = |id: &str| members.of(&id.into()).to_owned();
        let product = |id: &str| products.get(id).map_or(id, String::as_str).to_owned();
        let account = |name: &str| name_of("books", &name.replace(':', "-"));
        let all = Column {
            sources: MEMBERS.map(str::to_owned).into(),
            ..count("members")
        };
        let mut income = vec![
            dues("dues_billed"),
            own("dues_paid", false),
            own("sales", true),
            own("shares", true),
            sats("sales"),
        ];
        income.extend(currency.is_empty().then(|| sats("dues_in_bitcoin")));
        let held = vec![
            own("balance", true),
            own("dues_in_advance", true),
            sats("tab"),
            sats("dues_in_advance"),
        ];
        let books = ["opening", "change", "closing"].map(|name| own(name, false));
        let by_member = |columns| table(&self.balances, "member", member, columns);
        let stock = ["put_in", "sold", "missing", "left"].map(count).into();
        let monthly = |report, columns| table(report, "month", date::month, columns);
        [
            monthly(&self.members, vec![all, count("came"), count("went")]),
            monthly(&self.income, income),
            by_member(vec![dues("dues_open")]),
            by_member(held),
            table(&self.books, "account", account, books.into()),
            table(&self.stock, "product", product, stock),
        ]
    }
}
