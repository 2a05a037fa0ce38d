//! Turns the first sheet of a workbook that has any content into CSV, a line for each row.

use std::io::Cursor;

use calamine::{Data, DataRef, Ods, Reader, SheetVisible, Xls, XlsOptions, Xlsx, XlsxError};
use zip::ZipArchive;

use crate::records::{COLUMNS_MAX, LINE_BREAK, ROWS_MAX};
use crate::{BYTES_MAX, SheetError, archive, words::shown};

/// `calamine` keeps every cell of an ods or xls sheet in memory, also the empty ones in between.
const CELLS_MAX: usize = 4_000_000;
/// Bounds the work of looking into the other sheets.
const SHEETS_MAX: usize = 256;

/// The usual file extension, if the bytes are a workbook.
pub(crate) fn format(bytes: &[u8]) -> Option<&'static str> {
    if bytes.starts_with(b"\xd0\xcf\x11\xe0") {
        return Some("xls");
    }
    if !archive::is_zip(bytes) {
        return None;
    }
    let start = String::from_utf8_lossy(&bytes[..bytes.len().min(100)]);
    let archive = ZipArchive::new(Cursor::new(bytes));
    // Of a file that was cut short, only the first name is known.
    let has = |name: &str| match &archive {
        Ok(archive) => archive.index_for_name(name).is_some(),
        Err(_) => start.contains(name),
    };
    if has("xl/workbook.xml") {
        return Some("xlsx");
    }
    let is_ods = has("content.xml") && has("mimetype");
    (is_ods || start.contains("vnd.oasis.opendocument")).then_some("ods")
}

/// A last line, which a table takes for a footer, names the other sheets that have content.
pub(crate) fn text(bytes: &[u8], format: &'static str) -> Result<String, SheetError> {
    let damaged = || SheetError::Format(t!("workbook-is-damaged", format = format));
    let file = Cursor::new(bytes);
    if format == "xls" {
        let mut options = XlsOptions::default();
        options.max_cells = CELLS_MAX;
        return dense(
            Xls::new_with_options(file, options).map_err(|_| damaged())?,
            damaged,
        );
    }
    ZipArchive::new(file.clone()).map_err(|_| damaged())?;
    for (name, content) in archive::unpack(bytes)? {
        if name == "content.xml" && !is_modest(&String::from_utf8_lossy(&content)) {
            return Err(too_large());
        }
    }
    if format == "ods" {
        return dense(Ods::new(file).map_err(|_| damaged())?, damaged);
    }
    let mut book = Xlsx::new(file).map_err(|_| damaged())?;
    first_sheet(names(&book)?, |name, csv| {
        // Cell by cell, so that the range which a sheet declares costs nothing.
        let mut cells = match book.worksheet_cells_reader(name) {
            Err(XlsxError::NotAWorksheet(_)) => return Ok(()),
            cells => cells.map_err(|_| damaged())?,
        };
        while let Some(cell) = cells.next_cell().map_err(|_| damaged())? {
            let (row, column) = cell.get_position();
            let value = DataRef::clone(cell.get_value()).into();
            if !csv.push(row as usize, column as usize, &value)? {
                break;
            }
        }
        Ok(())
    })
}

fn too_large() -> SheetError {
    SheetError::Format(t!(
        "workbook-too-large",
        cells = CELLS_MAX,
        size = BYTES_MAX >> 20
    ))
}

/// Hidden sheets come last.
fn names<'a>(book: &impl Reader<Cursor<&'a [u8]>>) -> Result<Vec<String>, SheetError> {
    let mut sheets = Vec::from_iter(book.sheets_metadata());
    if sheets.len() > SHEETS_MAX {
        return Err(too_large());
    }
    sheets.sort_by_key(|sheet| sheet.visible != SheetVisible::Visible);
    Ok(sheets.iter().map(|sheet| sheet.name.clone()).collect())
}

fn dense<'a>(
    mut book: impl Reader<Cursor<&'a [u8]>>,
    damaged: impl Fn() -> SheetError,
) -> Result<String, SheetError> {
    first_sheet(names(&book)?, |name, csv| {
        let range = book.worksheet_range(name).map_err(|_| damaged())?;
        let (top, left) = range.start().unwrap_or_default();
        for (row, column, value) in range.used_cells() {
            if !csv.push(top as usize + row, left as usize + column, value)? {
                break;
            }
        }
        Ok(())
    })
}

fn first_sheet(
    names: Vec<String>,
    mut read: impl FnMut(&str, &mut Csv) -> Result<(), SheetError>,
) -> Result<String, SheetError> {
    let (mut text, mut filled) = (String::new(), Vec::new());
    for name in names {
        let mut csv = Csv {
            is_probe: !filled.is_empty(),
            ..Csv::default()
        };
        read(&name, &mut csv)?;
        filled.extend((!csv.text.is_empty()).then(|| shown(&name)));
        if !csv.is_probe {
            text = csv.text;
        }
    }
    if let [first, others @ ..] = &filled[..]
        && !others.is_empty()
    {
        let note = t!(
            "workbook-other-sheets",
            sheet = first,
            others = others.join(", ")
        );
        text.extend(["\n", &quoted(&note)]);
    }
    Ok(text + "\n")
}

#[derive(Default)]
struct Csv {
    text: String,
    row: usize,
    column: usize,
    /// It only matters whether the sheet is empty.
    is_probe: bool,
}

impl Csv {
    /// Returns whether more cells are wanted.
    fn push(&mut self, row: usize, column: usize, value: &Data) -> Result<bool, SheetError> {
        let cell = written(value);
        if cell.trim().is_empty() {
            return Ok(true);
        }
        if self.is_probe {
            self.text = cell;
            return Ok(false);
        }
        if row >= ROWS_MAX || column >= COLUMNS_MAX {
            return Err(SheetError::TooManyCells { line: row + 1 });
        }
        if !self.text.is_empty() && (row, column) <= (self.row, self.column) {
            return Err(SheetError::Format(t!(
                "workbook-is-damaged",
                format = "xlsx"
            )));
        }
        let left = if row > self.row { 0 } else { self.column };
        let gap = "\n".repeat(row - self.row) + &";".repeat(column - left);
        self.text.extend([gap, quoted(&cell)]);
        (self.row, self.column) = (row, column);
        (self.text.len() <= BYTES_MAX)
            .then_some(true)
            .ok_or_else(too_large)
    }
}

pub(crate) fn quoted(cell: &str) -> String {
    let cell = cell.replace("\r\n", "\n").replace(['\r', '\n'], LINE_BREAK);
    format!("\"{}\"", cell.replace('"', "\"\""))
}

fn written(value: &Data) -> String {
    match value {
        // A spreadsheet shows 15 digits. The rest is noise.
        Data::Float(number) if number.abs() < 1e15 => {
            let shown: f64 = format!("{number:.14e}").parse().unwrap_or(*number);
            let shown = format!("{shown:.9}").parse().unwrap_or(shown);
            (shown + 0.0).to_string()
        }
        // It has lost digits, and must not pass for the number of a fob or an account.
        Data::Float(number) => format!("{number:E}").replace('E', "E+"),
        Data::DateTime(time) if time.is_datetime() && (1.0..3e6).contains(&time.as_f64()) => {
            let (year, month, day, ..) = time.to_ymd_hms_milli();
            format!("{year:04}-{month:02}-{day:02}")
        }
        Data::DateTimeIso(time) => time.split('T').next().unwrap_or_default().to_owned(),
        other => other.to_string(),
    }
}

/// Whether the content of an ods file stays within the limits once its repeats are spelt out.
fn is_modest(xml: &str) -> bool {
    let count = |tag: &str, attribute: &str| {
        let values = tag.split(attribute).skip(1);
        let values = values.map(|rest| rest.split(['"', '\'']).nth(1)?.parse::<u32>().ok());
        let most = values.map(|value| value.unwrap_or(u32::MAX)).max();
        u128::from(most.unwrap_or(1).max(1))
    };
    let (mut earlier, mut height, mut width, mut bytes) = (0, 0, 0, 0);
    let (mut row, mut rows, mut column, mut copies) = (0, 1, 0, 0);
    for tag in xml.split('<') {
        let (head, text) = tag.rsplit_once('>').unwrap_or((tag, ""));
        match head.split([' ', '\t', '\r', '\n', '/', '>']).next() {
            Some("table:table") => {
                earlier += height * width;
                (height, width, row) = (0, 0, 0);
            }
            Some("table:table-row") => {
                rows = count(head, "table:number-rows-repeated");
                (row, column) = (row + rows, 0);
            }
            Some("table:table-cell" | "table:covered-table-cell") => {
                let columns = count(head, "table:number-columns-repeated");
                (column, copies) = (column + columns, 0);
                if head.contains("office:") || head.contains("table:formula") {
                    (height, width, copies) = (row, width.max(column), rows * columns);
                    bytes += (copies - 1) * head.len() as u128;
                }
            }
            Some("text:s") => bytes += copies * count(head, "text:c"),
            _ => {}
        }
        bytes += copies * text.len() as u128;
        if earlier + height * width > CELLS_MAX as u128 || bytes > BYTES_MAX as u128 {
            return false;
        }
    }
    true
}
