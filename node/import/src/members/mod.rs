//! Reads a list of members. The caller checks for duplicates and validates email addresses and
//! IBANs.

mod export;
pub(crate) mod fields;
mod own;
mod row;
mod status;
mod vcard;

use dctrl_proto::{
    calendar::Day,
    v1::{FieldValue, MemberField},
};
use dctrl_ui::terminal::safe::shortened;
use jiff::civil::Date;

use crate::table::{Table, is_footer};
use crate::words::joined;
use crate::{
    Options, SheetError,
    columns::Field,
    dates::Calendar,
    programs::{self, Converted},
    records::Record,
};
pub use export::export;
pub use own::own_field;

/// How much of a row that is skipped a note repeats.
const NOTE_CHARS_MAX: usize = 400;

/// The members in a file.
#[derive(Clone, Default, Debug, PartialEq)]
pub struct List {
    /// In the order of the file, with those that have faults.
    pub rows: Vec<Row>,
    /// The headers of the columns that were not read.
    pub ignored: Vec<String>,
    /// What else was not read: titles, footers, hidden rows, other sheets, columns without a header.
    pub notes: Vec<String>,
}

/// One member. What the file does not say is empty.
#[derive(Clone, Default, Debug, PartialEq)]
pub struct Row {
    /// The line on which the row begins, from 1.
    pub line: usize,
    /// Only from a column `member_id`; `Member ID` and `Nr.` are the number.
    pub id: String,
    /// The number that the club gave.
    pub number: String,
    /// The whole name, also from a first and a last name.
    pub name: String,
    /// The email address.
    pub mail: String,
    /// Phone numbers, with a comma between those of several columns.
    pub phone: String,
    /// One line, also from street, postcode, town and country.
    pub address: String,
    /// Without spaces, in upper case.
    pub iban: String,
    /// The numbers of fobs, as the file has them.
    pub fob: String,
    /// What the member has on a site account, as it is written.
    pub balance: String,
    /// Free text, which may have several lines.
    pub notes: String,
    /// The plan, as the file names it.
    pub plan: String,
    /// Who pays for this member, as the file names them.
    pub payer: String,
    /// Each group once.
    pub groups: Vec<String>,
    /// From 0 to 100.
    pub reduction_percent: Option<u32>,
    /// The day of birth.
    pub born_on: Option<Date>,
    /// The day of joining.
    pub joined_on: Option<Date>,
    /// The day of leaving, which may lie ahead.
    pub left_on: Option<Date>,
    /// Whether a status column says that they have left. A day in `left_on` does not set it.
    pub has_left: bool,
    /// A status that says neither that they are a member nor that they have left.
    pub unclear_status: String,
    /// An entry in a column such as `Archived`, with its header.
    pub warning: String,
    /// `2019` or `2019-03` if that is all the file says. `joined_on` is then the first day of it.
    pub joined_within: String,
    /// The reference of a SEPA mandate.
    pub mandate_id: String,
    /// The day on which the mandate was signed.
    pub mandate_signed_on: Option<Date>,
    /// Whose account the IBAN is.
    pub account_holder: String,
    /// A minor's guardian: the name, the email address and the phone.
    pub guardian: [String; 3],
    /// The values for the club's own fields.
    pub values: Vec<FieldValue>,
    /// The first day for which they have not paid.
    pub unpaid_from: Option<Date>,
    /// The list says that they never have to renew.
    pub never_renews: bool,
    /// The list says that they have an account, but no subscription.
    pub lacks_subscription: bool,
    /// What the list says they owe, as it is written.
    pub debt: String,
    /// It is the same in the rows of one household.
    pub household: String,
    /// The list says that they pay for their household.
    pub heads_household: bool,
    /// The row is an account at a bar, and its name may be a nickname.
    pub is_account: bool,
    /// What was left out of the row, which can be imported all the same.
    pub remarks: Vec<String>,
    /// All that is wrong with this row, without its line.
    pub faults: Vec<String>,
}

impl Row {
    /// Whether the list says that they have left by now.
    pub(crate) fn is_gone(&self, today: Day) -> bool {
        self.left_on.map_or(self.has_left, |day| day < today.0)
    }
}

/// Reads CSV, a workbook, vCards, or a file of MemberMatters, strichliste or revbank. Fails unless a
/// column has names, numbers, ids or email addresses.
pub fn read(bytes: &[u8], options: &Options) -> Result<List, SheetError> {
    read_with(bytes, options, &[])
}

/// The same, and fills each of a club's own fields from the column of its name.
pub fn read_with(bytes: &[u8], options: &Options, own: &[MemberField]) -> Result<List, SheetError> {
    use fields::*;
    let (mut table, is_account) = table(bytes, &[WHO], options)?;
    let (mut skipped, rows): (Vec<_>, _) =
        std::mem::take(&mut table.rows)
            .into_iter()
            .partition(|row| {
                row.marks.is_hidden || (is_footer(row) && !is_account) || table.is_heading(row)
            });
    table.rows = rows;
    skipped.append(&mut table.footers);
    table.spread();
    let columns = own::Columns::of(&table, own);
    columns.keep_hidden(&mut table);
    let days = table.every(&[
        BORN_ON,
        JOINED_ON,
        LEFT_ON,
        MANDATE_SIGNED_ON,
        PAID_UNTIL,
        RENEWAL_DUE,
    ]);
    let calendar = Calendar::of(days.chain(columns.days(&table)), options);
    let row = |record| {
        let mut row = row::read(&table, record, &calendar, options.today);
        columns.fill(&mut row, record, &calendar);
        Row { is_account, ..row }
    };
    let title = Some(table.first_line()).filter(|line| *line > 1);
    let title = title.map(|line| t!("members-lines-above-are-not", line = line));
    let unheaded = table
        .unheaded()
        .map(|at| t!("members-column-has-no-header", column = at));
    let footer = |record: &Record| {
        let text = shortened(&joined(record.filled(), " "), NOTE_CHARS_MAX);
        match record.marks.is_hidden {
            true => t!("members-line-is-hidden", line = record.line, text = text),
            false => t!("members-line-is-no-member", line = record.line, text = text),
        }
    };
    Ok(List {
        rows: table.rows.iter().map(row).collect(),
        ignored: table
            .ignored()
            .into_iter()
            .filter(|it| own_field(own, it).is_none())
            .collect(),
        notes: title
            .into_iter()
            .chain(unheaded)
            .chain(skipped.iter().map(footer))
            .collect(),
    })
}

/// The table, and whether its rows are accounts at a bar.
fn table(
    bytes: &[u8],
    needed: &[&[Field]],
    options: &Options,
) -> Result<(Table, bool), SheetError> {
    let text = crate::text(bytes)?;
    let converted = match vcard::is_vcard(&text) {
        true => vcard::table(&text).map(|(csv, lines)| {
            Some(Converted {
                csv,
                lines,
                has_accounts: false,
            })
        })?,
        false => programs::members(&text)?,
    };
    let Some(mut converted) = converted else {
        return Ok((sheet(text, needed, options)?, false));
    };
    let mut table = Table::read(
        std::mem::take(&mut converted.csv),
        fields::ALL,
        needed,
        options,
    )?;
    for record in table.rows.iter_mut().chain(&mut table.footers) {
        record.line = converted.origin(record.line);
    }
    Ok((table, converted.has_accounts))
}

fn sheet(text: String, needed: &[&[Field]], options: &Options) -> Result<Table, SheetError> {
    let table = Table::read(text.clone(), fields::ALL, needed, options)?;
    let readings = table.readings();
    let find = |header: &str| {
        readings
            .iter()
            .find(|it| it.header.eq_ignore_ascii_case(header))
    };
    if find("isDisabled").and(find("balance")).is_some() {
        return Err(SheetError::Format(t!("move-in-cents")));
    }
    // Other programs count their members under this header, but ids hold in the whole federation.
    let has_ids = find("member_id")
        .is_some_and(|it| find("open_sats").is_some() || it.example.parse::<f64>().is_err());
    // In Wild Apricot a balance is what the member owes.
    let has_debts = find("User ID")
        .or(find("Renewal due"))
        .and(find("Membership level"))
        .and(find("Balance"))
        .is_some();
    let mut more = options.clone();
    for (applies, field, header) in [(has_ids, "id", "member_id"), (has_debts, "debt", "Balance")] {
        let is_chosen = |(name, other): &(String, String)| {
            name == field || (!header.is_empty() && other.eq_ignore_ascii_case(header))
        };
        if applies && !options.columns.iter().any(is_chosen) {
            more.columns.push((field.into(), header.into()));
        }
    }
    if more.columns == options.columns {
        return Ok(table);
    }
    Table::read(text, fields::ALL, needed, &more)
}

/// The names of the fields that a column can hold.
#[must_use]
pub fn fields() -> Vec<&'static str> {
    crate::names(fields::ALL)
}

/// How [`read`] takes each column.
#[must_use]
pub fn columns(bytes: &[u8], options: &Options) -> crate::Columns {
    let table = table(bytes, &[fields::WHO], options).or_else(|_| table(bytes, &[], options));
    crate::Columns {
        readings: table.map(|(table, _)| table.readings()).unwrap_or_default(),
        fields: fields(),
    }
}
