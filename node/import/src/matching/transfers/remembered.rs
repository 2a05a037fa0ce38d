//! Remembers the column mapping of a bank's files, so that a treasurer chooses it only once.

use dctrl_proto::v1::{BankColumn, BankColumns, BankColumnsSet, Club};

use crate::bank::{self, Statement};
use crate::{DateOrder, Options};

/// What the ledger takes as a header.
const HEADER_BYTES_MAX: usize = 200;
const ORDERS: [(&str, DateOrder); 3] = [
    ("dmy", DateOrder::DayFirst),
    ("mdy", DateOrder::MonthFirst),
    ("ymd", DateOrder::YearFirst),
];

/// How a file with these columns was read before, unless somebody has chosen columns now.
#[must_use]
pub fn remembered_options(
    club: &Club,
    bytes: &[u8],
    chosen: &Options,
    remembered: &[BankColumns],
) -> Option<Options> {
    let fitting = |it: &BankColumns| {
        let dates = ORDERS.into_iter().find(|(name, _)| *name == it.dates);
        let options = Options {
            columns: it
                .columns
                .iter()
                .map(|it| (it.field.clone(), it.header.clone()))
                .collect(),
            dates: chosen.dates.or(dates.map(|(_, order)| order)),
            ..chosen.clone()
        };
        let statement = bank::read(bytes, club.decimals, &options).ok()?;
        (statement.layout == it.layout).then_some(options)
    };
    let is_kept = |it: &&BankColumns| !it.columns.is_empty() || !it.dates.is_empty();
    remembered
        .iter()
        .filter(is_kept)
        .filter(|_| chosen.columns.is_empty())
        .find_map(fitting)
}

/// The action that remembers how a statement was read, if somebody had to say that.
#[must_use]
pub fn to_remember(
    club: &Club,
    statement: &Statement,
    options: &Options,
    remembered: &[BankColumns],
) -> Option<BankColumnsSet> {
    let dates = ORDERS
        .into_iter()
        .find(|(_, order)| Some(*order) == options.dates);
    let column = |(field, header): &(String, String)| BankColumn {
        field: field.to_lowercase(),
        header: header.replace(char::is_control, " "),
    };
    let it = BankColumns {
        layout: statement.layout.clone(),
        columns: options.columns.iter().map(column).collect(),
        dates: dates.map_or("", |(name, _)| name).to_owned(),
    };
    let is_chosen = !it.layout.is_empty() && (!it.columns.is_empty() || dates.is_some());
    let fits = it
        .columns
        .iter()
        .all(|column| column.header.len() <= HEADER_BYTES_MAX);
    (is_chosen && fits && !remembered.contains(&it)).then(|| BankColumnsSet {
        site_id: club.site_id.clone(),
        columns: Some(it),
    })
}
