//! Reads who has had which training: a list with one row for each training that somebody has had, or a
//! grid with one row for each member and one column for each training.

use crate::{
    Options, SheetError,
    columns::Field,
    dates::Calendar,
    members::fields::{FIRST_NAME, LAST_NAME, MAIL, NAME, NUMBER},
    records::Record,
    table::{Table, is_blank},
    words::{is_among, key, one_line},
};

const TRAINING: Field = Field::best(
    "training",
    "training induction course qualification certification tool machine einweisung schulung kurs \
     maschine werkzeug geraet formation",
);
const DAY: Field = Field::best(
    "trained_on",
    "trainedon trainingdate inductiondate date day inducted trained completed datum eingewiesenam am",
);
const YES: &str = "x y yes j ja 1 true wahr ok oui done trained inducted";
const NO: &str = "n no nein 0 false falsch non";
/// More than 5,000 members with four trainings each.
const ROWS_MAX: usize = 20_000;

/// That somebody has had a training. At least one of the name, address and number says who.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Row {
    /// Its line in the file.
    pub line: usize,
    /// Their name.
    pub name: String,
    /// Their email address.
    pub email: String,
    /// Their member number.
    pub number: String,
    /// The training's name.
    pub training: String,
    /// Like `2027-01-31`, or empty if the file does not say.
    pub day: String,
    /// Why it cannot be imported.
    pub fault: Option<String>,
}

fn is_tick(cell: &str) -> bool {
    is_among(&key(cell), YES) || ["✓", "✔", "✅", "☑"].contains(&cell.trim_end_matches('\u{fe0f}'))
}

/// Reads the file. In a grid, the columns that count are those headed by one of `trainings`.
///
/// # Errors
/// The file is no table, or has no column for the members or for the trainings.
pub fn read(bytes: &[u8], trainings: &[String], options: &Options) -> Result<Vec<Row>, SheetError> {
    let fields = [NUMBER, MAIL, NAME, FIRST_NAME, LAST_NAME, TRAINING, DAY];
    let table = Table::read(
        crate::text(bytes)?,
        &fields,
        &[&[NAME, LAST_NAME, MAIL, NUMBER]],
        options,
    )?;
    let is_training =
        |(_, header): &(usize, &str)| trainings.iter().any(|it| key(it) == key(header));
    let grid = Vec::from_iter(table.headers().enumerate().filter(is_training));
    if grid.is_empty() && table.header(TRAINING).is_empty() {
        return Err(SheetError::Format(t!(
            "workshop-import-no-column",
            names = trainings.join(", ")
        )));
    }
    let mut found: Vec<(&Record, &str, &str)> = Vec::new();
    for record in &table.rows {
        if grid.is_empty() {
            found.push((
                record,
                table.cell(record, TRAINING),
                table.cell(record, DAY),
            ));
        }
        let cells = grid.iter().map(|(at, header)| {
            (
                record,
                *header,
                record.cells.get(*at).unwrap_or_default().trim(),
            )
        });
        found.extend(cells.filter(|(.., cell)| !is_blank(cell) && !is_among(&key(cell), NO)));
        if found.len() > ROWS_MAX {
            return Err(SheetError::Format(t!(
                "workshop-import-too-many",
                most = ROWS_MAX
            )));
        }
    }
    let is_day = |cell: &&str| !is_blank(cell) && !is_tick(cell);
    let calendar = Calendar::of(found.iter().map(|it| it.2).filter(is_day), options);
    let row = |(record, training, cell): (&Record, &str, &str)| {
        let day = Some(cell)
            .filter(is_day)
            .map(|it| calendar.past_day(it))
            .transpose();
        let parts = [NAME, FIRST_NAME, LAST_NAME].map(|field| table.cell(record, field));
        let fault = match &day {
            Ok(Some(day)) if *day > options.today => Some(t!("workshop-import-future")),
            Ok(_) => table.overflow(record),
            Err(error) => Some(error.to_string()),
        };
        Row {
            line: record.line,
            name: one_line(parts.join(" ").trim()),
            email: table.cell(record, MAIL).to_owned(),
            number: table.cell(record, NUMBER).to_owned(),
            training: one_line(training),
            day: day
                .ok()
                .flatten()
                .map(|it| it.to_string())
                .unwrap_or_default(),
            fault,
        }
    };
    Ok(found.into_iter().map(row).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rows(text: &str) -> Result<Vec<String>, SheetError> {
        let options = Options {
            today: jiff::civil::date(2027, 1, 4),
            dates: None,
            columns: Vec::new(),
        };
        let rows = read(
            text.as_bytes(),
            &["Laser cutter".into(), "Lathe".into()],
            &options,
        )?;
        let shown = |it: Row| {
            format!(
                "{}{}|{}|{}|{}",
                it.name,
                it.email,
                it.training,
                it.day,
                it.fault.is_some()
            )
        };
        Ok(rows.into_iter().map(shown).collect())
    }

    #[test]
    fn a_list_and_a_grid_say_the_same() {
        let expected = [
            "Ada Byron|Laser cutter|2026-03-24|false",
            "Bo Li|Lathe||false",
        ];
        for text in [
            "Name,Training,Date\nAda Byron,Laser cutter,2026-03-24\nBo Li,Lathe,\n",
            "\u{feff}Vorname;Nachname;Einweisung;Datum\r\nAda;Byron;Laser cutter;24.03.26\r\nBo;Li;Lathe;\r\n",
            "Name,Laser cutter,Lathe,Shoe size\nAda Byron,3/24/2026,no,38\nBo Li,,✓,41\nCy Doe,-,,44\n",
        ] {
            assert_eq!(rows(text).unwrap(), expected, "{text}");
        }
    }

    #[test]
    fn a_cell_that_is_neither_a_tick_nor_a_past_day_trains_nobody() {
        let found = rows("Email,Lathe\na@example.org,booked\nb@example.org,2027-02-01\n").unwrap();
        assert!(
            found.len() == 2 && found.iter().all(|it| it.ends_with("true")),
            "{found:?}"
        );
        assert!(
            rows("Name,Phone\nAda,123\n")
                .unwrap_err()
                .to_string()
                .contains("Laser cutter, Lathe")
        );
    }
}
