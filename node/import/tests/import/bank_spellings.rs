//! However a table is saved, it gives the same transfers or says that something is wrong.

use dctrl_import::{DateOrder, Options, bank};
use jiff::civil::{Date, date};

use crate::options;

const HEADERS: [&str; 4] = [
    "",
    "Date|Description|Amount|Balance",
    "Päivä|Viesti|Määrä|Jää",
    "Päivä|Viesti|Otto|Pano|Jää",
];
const DAYS: [&str; 9] = [
    "%y-%m-%d",
    "%y/%m/%d",
    "%d.%m.%y",
    "%F",
    "%d.%m.%Y",
    "%m/%d/%Y",
    "%d/%m/%y",
    "%Y%m%d",
    "%-d %b %Y",
];

struct Dice(u64);

impl Dice {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = self
            .0
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1);
        (self.0 >> 33) as usize % bound
    }
}

fn spelled(cents: i64, style: usize) -> String {
    let (sign, whole, rest) = (
        if cents < 0 { "-" } else { "" },
        cents.abs() / 100,
        cents.abs() % 100,
    );
    let grouped = |mark| match whole / 1000 {
        0 => whole.to_string(),
        thousands => format!("{thousands}{mark}{:03}", whole % 1000),
    };
    match style {
        0 if rest == 0 => format!("{sign}{whole}"),
        1 => format!("{sign}{},{rest:02}", grouped('.')),
        2 => format!("{sign}${}.{rest:02}", grouped(',')),
        3 => format!("{sign}{whole},{rest:02} €"),
        _ => format!("{sign}{whole}.{rest:02}"),
    }
}

/// A file, and the day and amount of each of its rows.
fn made_up(dice: &mut Dice) -> (String, Vec<(Date, i64)>) {
    let (header, days) = (HEADERS[dice.below(4)], DAYS[dice.below(DAYS.len())]);
    let (separator, style) = ([";", ",", "\t", "|"][dice.below(4)], dice.below(5));
    let is_split = header.contains("Otto") || (header.is_empty() && dice.below(2) == 0);
    let (is_out_first, has_balance) = (dice.below(2) == 0, dice.below(4) > 0);
    let (mut day, mut balance) = (date(2027, 1, 9), [-3_000, 0, 101_012][dice.below(3)]);
    let mut rows = Vec::new();
    for _ in 0..=dice.below(6) {
        let amount: i64 = [4_000, 4_000, -4_000, -612, 120_000, -80_000][dice.below(6)];
        day += jiff::Span::new().days(dice.below(3) as i64);
        balance += amount;
        let mut cells = vec![day.strftime(days).to_string(), "Zoë".into()];
        cells.push(spelled(if is_split { amount.abs() } else { amount }, style));
        if is_split {
            cells.insert(2 + usize::from((amount < 0) == is_out_first), String::new());
        }
        cells.extend(has_balance.then(|| spelled(balance, style)));
        for cell in cells.iter_mut().filter(|cell| cell.contains(separator)) {
            *cell = format!("\"{cell}\"");
        }
        rows.push((cells.join(separator) + "\r\n", (day, amount)));
    }
    if dice.below(2) == 0 {
        rows.reverse();
    }
    let (lines, expected): (String, _) = rows.into_iter().unzip();
    (
        format!("{}\r\n{lines}", header.replace('|', separator)),
        expected,
    )
}

#[test]
fn no_spelling_is_misread_silently() {
    let (mut dice, mut certain) = (Dice(83), 0);
    for _ in 0..100 {
        let (file, expected) = made_up(&mut dice);
        let bytes: Vec<_> = match dice.below(3) {
            0 => encoding_rs::WINDOWS_1252.encode(&file).0.into(),
            1 => format!("\u{feff}{file}")
                .encode_utf16()
                .flat_map(u16::to_le_bytes)
                .collect(),
            _ => file.clone().into(),
        };
        let read = bank::read(&bytes, 2, &options()).ok();
        let Some(read) = read.filter(|read| read.faults.is_empty()) else {
            continue;
        };
        assert_eq!(read.transfers.len(), expected.len(), "{file}");
        for (it, (day, amount)) in read.transfers.iter().zip(expected) {
            assert_eq!((it.booked_on, &*it.text), (day, "Zoë"), "{file}");
            assert!(it.amount == amount || it.doubt.is_some(), "{file}");
        }
        if read.transfers[0].doubt.is_none() {
            assert_eq!(read.incomplete, None, "{file}");
            certain += 1;
        }
    }
    assert!(certain > 50, "{certain}");
}

#[test]
fn a_short_year_is_found_at_either_end_or_asked_for() {
    for (days, dates, expected) in [
        ("27-01-03 27-01-15", None, "2027-01-03 2027-01-15"),
        ("26.12.30 27.01.02", None, "2026-12-30 2027-01-02"),
        ("03-01-27 15-01-27", None, "2027-01-03 2027-01-15"),
        ("15/12/26 15/01/27", None, "2026-12-15 2027-01-15"),
        ("26.01.27", None, "2027-01-26"),
        ("26-01-27", None, "?"),
        ("27-01-03", None, "?"),
        ("19-03-14 19-03-20", None, "? ?"),
        ("26-01-27", Some(DateOrder::DayFirst), "2027-01-26"),
        ("26-01-27", Some(DateOrder::YearFirst), "2026-01-27"),
    ] {
        let rows = String::from_iter(days.split(' ').map(|day| format!("{day};Rent;-5\n")));
        let file = format!("Date;Text;Amount\n{rows}");
        let read = bank::read(file.as_bytes(), 2, &Options { dates, ..options() }).unwrap();
        let asked = read.faults.iter().filter(|it| it.contains("dmy|mdy|ymd"));
        let found = read.transfers.iter().map(|it| it.booked_on.to_string());
        let found = Vec::from_iter(found.chain(asked.map(|_| "?".into())));
        assert_eq!(found.join(" "), expected, "{days}");
    }
}
