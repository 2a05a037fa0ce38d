//! Make one member of the cells of a row.

use jiff::civil::Date;

use super::status::{self, Status};
use super::{Row, fields::*};
use crate::words::{
    code, distinct, folded, has_digit, is_among, joined, key, mentions, one_line, shown,
};
use crate::{SheetError, columns::Field, dates::Calendar, numbers, records::Record, table::Table};

const NAMES: &[Field] = &[NAME, FIRST_NAME, MIDDLE_NAME, LAST_NAME];
const PLACES: &[Field] = &[
    ADDRESS,
    STREET,
    HOUSE_NUMBER,
    POSTCODE,
    TOWN,
    REGION,
    COUNTRY,
];

const YES: &str = "yes true ja wahr oui si x";
/// What people write where there is nothing to write.
const NO: &str = "no false none unknown nomail noemail na nein falsch kein keine keiner ohne \
    unbekannt fehlt keinemail keineemail hatkeine nichtvorhanden keineangabe ka non aucun aucune \
    inconnu nee geen onbekend ninguno";

/// Empty for a cell such as `none`, `?` or `0/0/00`.
fn meant(cell: &str) -> &str {
    let word = key(cell);
    if word.bytes().all(|byte| byte == b'0') || is_among(&word, NO) {
        ""
    } else {
        cell
    }
}

pub(super) fn read(table: &Table, record: &Record, calendar: &Calendar, today: Date) -> Row {
    let cell = |field| table.cell(record, field);
    let said = |field| table.cells(record, field).map(meant);
    let groups = table
        .cells(record, GROUPS)
        .flat_map(|cell| cell.split([',', ';', '|', '\n']));
    let (status, (mail, further)) = (status::read(cell(STANDING)), mail(meant(cell(MAIL))));
    let mut row = Row {
        line: record.line,
        id: cell(ID).into(),
        number: number(cell(NUMBER)).into(),
        name: name(table, record),
        mail: mail.into(),
        phone: one_line(&joined(distinct(said(PHONE)), ", ")).replace(" ::: ", ", "),
        address: address(table, record),
        iban: code(meant(cell(IBAN))),
        fob: joined(said(FOB), "; "),
        balance: cell(BALANCE).into(),
        notes: joined(table.parts(record, NOTES, &[NOTES]), "; "),
        plan: one_line(cell(PLAN)),
        payer: one_line(meant(cell(PAYER))),
        groups: distinct(groups).map(one_line).collect(),
        reduction_percent: percent(cell(REDUCTION_PERCENT), record.marks.is_workbook),
        has_left: status == Status::Gone,
        mandate_id: meant(cell(MANDATE_ID)).into(),
        account_holder: one_line(cell(ACCOUNT_HOLDER)),
        remarks: Vec::from_iter(further),
        faults: Vec::from_iter(table.overflow(record).or_else(|| merged(table, record))),
        ..Row::default()
    };
    read_household_and_debt(&mut row, &cell);
    if status == Status::Unclear {
        row.unclear_status = cell(STANDING).into();
    }
    let mut warnings = table.headed(record, ENDED).filter(|(header, cell)| {
        !cell.is_empty() && meant(cell).is_empty() == (key(header) == "membershipenabled")
    });
    if let Some((header, cell)) = warnings.next() {
        row.warning = format!("{header}: {cell}");
    }
    let mut faults = days(&mut row, &|field| meant(cell(field)), calendar, today);
    let mut fault = |field, cause| faults.push((field, cause));
    let said = |field| Some(meant(cell(field))).filter(|typed| !typed.is_empty());
    if let (Some(typed), None) = (said(REDUCTION_PERCENT), row.reduction_percent) {
        let cause = match typed {
            "1" => t!("row-percentage-may-be-all"),
            _ => t!("row-is-not-whole-percentage", cell = shown(typed)),
        };
        fault(REDUCTION_PERCENT, cause);
    }
    // Two stray quotes make valid CSV of the rows between them.
    for field in [ID, NUMBER, NAME, FIRST_NAME, LAST_NAME, MAIL] {
        if cell(field).contains('\n') && cell(field).contains(char::from(table.separator)) {
            fault(field, t!("row-cell-runs-into-next"));
        }
    }
    row.faults.extend(faults.into_iter().map(|(field, cause)| {
        t!(
            "row-column",
            header = shown(table.header(field)),
            cause = cause
        )
    }));
    if [&row.name, &row.id, &row.number, &row.mail]
        .iter()
        .all(|said| said.is_empty())
    {
        row.faults.push(t!("row-row-has-no-name"));
    }
    row
}

fn read_household_and_debt<'a>(row: &mut Row, cell: &dyn Fn(Field) -> &'a str) {
    row.guardian =
        [GUARDIAN_NAME, GUARDIAN_MAIL, GUARDIAN_PHONE].map(|field| one_line(meant(cell(field))));
    row.debt = meant(cell(DEBT)).into();
    // A tick says that somebody has a household, but not which.
    if !is_among(&key(cell(HOUSEHOLD)), YES) {
        row.household = number(meant(cell(HOUSEHOLD))).to_lowercase();
    }
    row.heads_household = mentions(cell(HOUSEHOLD_ROLE), "administrator coordinator head payer");
    // Fab-manager lists everybody who has an account.
    if is_among(
        &key(&row.plan),
        "withoutsubscriptions ohneabonnement sansabonnement sinsuscripciones",
    ) {
        (row.plan, row.lacks_subscription) = (String::new(), true);
    }
}

/// A family may share a plan or a last name, but not the whole name or an opening balance.
fn merged(table: &Table, record: &Record) -> Option<String> {
    if table.inherited(record, NAMES).is_some() {
        return Some(t!("workbook-name-is-merged"));
    }
    let cell = table.inherited(record, &[BALANCE])?;
    Some(t!("workbook-amount-is-merged", cell = cell))
}

/// Fills in the days, and returns what is wrong with them.
fn days<'a>(
    row: &mut Row,
    cell: &dyn Fn(Field) -> &'a str,
    calendar: &Calendar,
    today: Date,
) -> Vec<(Field, String)> {
    let mut faults = Vec::new();
    let mut day = |field: Field, read: fn(&Calendar, &str) -> Result<Date, SheetError>| {
        let typed = Some(cell(field)).filter(|typed| !typed.is_empty())?;
        let day = read(calendar, typed).map_err(|error| faults.push((field, error.to_string())));
        // Some programs write this day where they have none.
        day.ok().filter(|day| *day != jiff::civil::date(1900, 1, 1))
    };
    if is_partial(cell(BORN_ON)) && calendar.past_day(cell(BORN_ON)).is_err() {
        row.remarks
            .push(t!("row-birthday-is-partial", cell = shown(cell(BORN_ON))));
    } else {
        row.born_on = day(BORN_ON, Calendar::past_day);
    }
    if let Some((within, first)) = year_or_month(cell(JOINED_ON)) {
        (row.joined_within, row.joined_on) = (within, Some(first));
    } else {
        row.joined_on = day(JOINED_ON, Calendar::day);
    }
    // A column "Left" has days in some lists, and years or ticks in others.
    let left_in = year_or_month(cell(LEFT_ON));
    let is_past = left_in.is_some_and(|(_, first)| first.year() < today.year());
    if is_past || is_among(&key(cell(LEFT_ON)), YES) {
        row.has_left = true;
    } else {
        row.left_on = day(LEFT_ON, Calendar::day);
    }
    row.unpaid_from = day(PAID_UNTIL, Calendar::day).and_then(|day| day.tomorrow().ok());
    row.never_renews = key(cell(RENEWAL_DUE)) == "never";
    if row.unpaid_from.is_none() && !row.never_renews {
        row.unpaid_from = day(RENEWAL_DUE, Calendar::day);
    }
    row.mandate_signed_on = day(MANDATE_SIGNED_ON, Calendar::past_day);
    for (field, day) in [
        (BORN_ON, &mut row.born_on),
        (MANDATE_SIGNED_ON, &mut row.mandate_signed_on),
    ] {
        if let Some(day) = day.take_if(|day| *day > today) {
            let day = dctrl_ui::format::date::day(&day.to_string());
            faults.push((field, t!("row-lies-in-future", day = day)));
        }
    }
    faults
}

/// Such as `--07-03`, `3.7.` or `1990`. Apple writes the year 1604 where it has none.
fn is_partial(typed: &str) -> bool {
    let plain = folded(typed);
    let is_short = has_digit(typed) && plain.split(' ').count() <= 2 && typed.len() <= 12;
    let is_compact = plain.len() > 4 && !plain.contains(' ');
    (is_short && !is_compact) || typed.starts_with("1604") || typed.starts_with("0000-")
}

/// `2019`, `03/2019` or `März 2019` as the start of an ISO day, and the first day of it.
fn year_or_month(typed: &str) -> Option<(String, Date)> {
    let plain = folded(typed);
    let (year, month) = match plain.split(' ').collect::<Vec<_>>()[..] {
        [year] => (year, None),
        [month, year] if year.len() == 4 && has_digit(year) => (year, Some(month)),
        [year, month] => (year, Some(month)),
        _ => return None,
    };
    let year = year
        .parse()
        .ok()
        .filter(|year| (1900..2100).contains(year))?;
    let number = month.map_or(Some(1), |it| {
        it.parse().ok().or_else(|| crate::dates::month(it))
    })?;
    let first = Date::new(year, number, 1).ok()?;
    Some((
        first.to_string()[..month.map_or(4, |_| 7)].to_owned(),
        first,
    ))
}

/// The first address of a cell, also from `Ida <ida@example.org>`, and a remark if it has more.
fn mail(cell: &str) -> (&str, Option<String>) {
    let parts = cell
        .split([',', ';', '\n'])
        .flat_map(|part| part.split(" ::: "));
    let parts = Vec::from_iter(distinct(parts));
    let (first, others) = match parts.split_first() {
        Some((first, others)) if parts.iter().all(|part| part.contains('@')) => (*first, others),
        _ => (cell, &[][..]),
    };
    let inner = first
        .strip_suffix('>')
        .and_then(|start| start.rsplit_once('<'));
    let first = inner.map_or(first, |(_, address)| address);
    let remark = || t!("row-further-mail", others = shown(&others.join(", ")));
    (
        first.trim_start_matches("mailto:"),
        (!others.is_empty()).then(remark),
    )
}

/// "Name" means the last name if there is also "Vorname", and "Nombre" the first name if there is
/// also "Apellidos".
fn name(table: &Table, record: &Record) -> String {
    let [whole, first, middle, last] =
        [NAME, FIRST_NAME, MIDDLE_NAME, LAST_NAME].map(|field| part(table, record, field, NAMES));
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
    let cell = |field| part(table, record, field, PLACES);
    let lines = [ADDRESS, STREET]
        .into_iter()
        .flat_map(|field| table.parts(record, field, PLACES))
        .flat_map(str::lines);
    let street = joined(lines.map(|line| line.trim().trim_end_matches(',')), ", ");
    let street = joined([&street, cell(HOUSE_NUMBER)], " ");
    let town = joined([cell(POSTCODE), cell(TOWN)], " ");
    let whole = joined([&street, &town, cell(REGION), cell(COUNTRY)], ", ");
    dctrl_ui::format::address::ordered(&one_line(&whole))
}

fn part<'a>(table: &Table, record: &'a Record, field: Field, whole: &[Field]) -> &'a str {
    table
        .parts(record, field, whole)
        .first()
        .copied()
        .unwrap_or_default()
}

/// Some exports write the number 12 as `12.0`.
fn number(typed: &str) -> &str {
    typed
        .strip_suffix(".0")
        .filter(|whole| whole.parse::<u64>().is_ok())
        .unwrap_or(typed)
}

/// A workbook keeps 50 % as 0.5, so its 1 may be 1 % or 100 %.
fn percent(typed: &str, is_workbook: bool) -> Option<u32> {
    if is_workbook && typed == "1" {
        return None;
    }
    let decimals = if is_workbook && typed.starts_with("0.") && !typed.ends_with('%') {
        2
    } else {
        0
    };
    let number = numbers::units(typed.trim_end_matches('%').trim(), decimals, Some('.')).ok()?;
    u32::try_from(number).ok().filter(|percent| *percent <= 100)
}
