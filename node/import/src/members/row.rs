//! Make one member of the cells of a row.

use jiff::civil::Date;

use super::{Row, fields::*};
use crate::words::{code, distinct, folded, is_among, joined, key, mentions, one_line, shown};
use crate::{columns::Field, dates::Calendar, numbers, records::Record, table::Table};

/// Those who are inactive or have given notice are still members.
const GONE: &str = "left banned former ex resigned expelled terminated cancelled canceled deceased \
    ausgetreten ausgeschieden ausgeschlossen ehemalig ehemalige ehemaliger ehemaliges verstorben \
    ancien radie demissionnaire decede uitgeschreven overleden baja";
const YES: &str = "yes true ja wahr oui si x";
const NO: &str = "no false none nein falsch keine non nee 0 00000000";

pub(super) fn read(table: &Table, record: &Record, calendar: &Calendar, today: Date) -> Row {
    let cell = |field| table.cell(record, field);
    let groups = table
        .cells(record, GROUPS)
        .flat_map(|cell| cell.split([',', ';', '|', '\n']));
    // A column "Left" has days in some lists and ticks in others.
    let is_ticked = is_among(&key(cell(LEFT_ON)), YES);
    let mut faults = Vec::from_iter(table.overflow(record));
    let mut fault = |field, cause: String| {
        let header = shown(table.header(field));
        faults.push(t!("row-column", header = header, cause = cause));
    };
    let said =
        |field| Some(cell(field)).filter(|typed| !typed.is_empty() && !is_among(&key(typed), NO));
    let mut day = |field: Field, read: fn(&Calendar, &str) -> Result<Date, crate::SheetError>| {
        read(calendar, said(field)?)
            .map_err(|error| fault(field, error.to_string()))
            .ok()
    };
    let mut row = Row {
        line: record.line,
        id: cell(ID).into(),
        number: number(cell(NUMBER)).into(),
        name: name(table, record),
        mail: cell(MAIL).trim_start_matches("mailto:").into(),
        phone: one_line(&joined(distinct(table.cells(record, PHONE)), ", ")),
        address: address(table, record),
        iban: code(cell(IBAN)),
        fob: joined(table.cells(record, FOB), "; "),
        balance: cell(BALANCE).into(),
        notes: joined(table.cells(record, NOTES), "; "),
        plan: one_line(cell(PLAN)),
        payer: one_line(cell(PAYER)),
        groups: distinct(groups).map(one_line).collect(),
        reduction_percent: percent(cell(REDUCTION_PERCENT)),
        born_on: day(BORN_ON, Calendar::past_day),
        joined_on: day(JOINED_ON, Calendar::day),
        left_on: if is_ticked {
            None
        } else {
            day(LEFT_ON, Calendar::day)
        },
        has_left: is_ticked || mentions(cell(STANDING), GONE),
        faults: Vec::new(),
    };
    if let Some(day) = row.born_on.take_if(|day| *day > today) {
        let day = dctrl_ui::format::date::day(&day.to_string());
        fault(BORN_ON, t!("row-lies-in-future", day = day));
    }
    if let (Some(typed), None) = (said(REDUCTION_PERCENT), row.reduction_percent) {
        let cause = t!("row-is-not-whole-percentage", cell = shown(typed));
        fault(REDUCTION_PERCENT, cause);
    }
    // Two stray quotes make valid CSV of the rows between them.
    for field in [ID, NUMBER, NAME, FIRST_NAME, LAST_NAME, MAIL] {
        if cell(field).contains('\n') && cell(field).contains(char::from(table.separator)) {
            fault(field, t!("row-cell-runs-into-next"));
        }
    }
    if [&row.name, &row.id, &row.number, &row.mail]
        .iter()
        .all(|said| said.is_empty())
    {
        faults.push(t!("row-row-has-no-name"));
    }
    Row { faults, ..row }
}

/// "Name" means the last name if there is also "Vorname", and "Nombre" the first name if there is
/// also "Apellidos".
fn name(table: &Table, record: &Record) -> String {
    let [whole, first, middle, last] =
        [NAME, FIRST_NAME, MIDDLE_NAME, LAST_NAME].map(|field| table.cell(record, field));
    let adds = |part| {
        let [whole, part] = [whole, part].map(|name| format!(" {} ", folded(name)));
        whole == part || !whole.contains(&part)
    };
    let lacks = |field| table.header(field).is_empty();
    let parts = match (first, last) {
        ("", "") => [whole, "", ""],
        _ if whole.is_empty() => [first, middle, last],
        _ if lacks(LAST_NAME) && adds(first) => [first, middle, whole],
        _ if lacks(FIRST_NAME) && adds(last) => [whole, middle, last],
        _ => [whole, "", ""],
    };
    one_line(&parts.join(" "))
}

fn address(table: &Table, record: &Record) -> String {
    let cell = |field| table.cell(record, field);
    let lines = table
        .cells(record, ADDRESS)
        .chain(table.cells(record, STREET))
        .flat_map(str::lines);
    let street = joined(lines.map(|line| line.trim().trim_end_matches(',')), ", ");
    let street = joined([&street, cell(HOUSE_NUMBER)], " ");
    let town = joined([cell(POSTCODE), cell(TOWN)], " ");
    one_line(&joined([&street, &town, cell(REGION), cell(COUNTRY)], ", "))
}

/// Some exports write the number 12 as `12.0`.
fn number(typed: &str) -> &str {
    typed
        .strip_suffix(".0")
        .filter(|whole| whole.parse::<u64>().is_ok())
        .unwrap_or(typed)
}

fn percent(typed: &str) -> Option<u32> {
    let number = numbers::units(typed.trim_end_matches('%').trim(), 0, Some('.')).ok()?;
    u32::try_from(number).ok().filter(|percent| *percent <= 100)
}
