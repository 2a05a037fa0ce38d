//! Turns the first sheet of a workbook that has any content into CSV, a line for each row.

mod layout;
pub(crate) mod marks;
mod sheet;

use std::io::Cursor;

use calamine::{DataRef, Ods, Reader, SheetVisible, Xls, XlsOptions, Xlsx, XlsxError};
use zip::ZipArchive;

use self::{layout::Layout, sheet::Sheet};
use crate::records::LINE_BREAK;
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
        let book = Xls::new_with_options(file, options).map_err(|_| damaged())?;
        return first_sheet(
            book,
            dense,
            |book, at| Some(Layout::of_xls(&book.merge_cells_by_sheet_id(at).ok()?)),
            damaged,
        );
    }
    ZipArchive::new(file.clone()).map_err(|_| damaged())?;
    let files = archive::unpack(bytes)?;
    if format == "ods" {
        let contents = files
            .iter()
            .filter(|(name, _)| name.eq_ignore_ascii_case("content.xml"));
        let contents = Vec::from_iter(contents.map(|(_, xml)| String::from_utf8_lossy(xml)));
        if !contents.iter().all(|xml| is_modest(xml)) {
            return Err(too_large());
        }
        let book = Ods::new(file).map_err(|_| damaged())?;
        return first_sheet(
            book,
            dense,
            |_, at| Layout::of_ods(contents.first()?, at),
            damaged,
        );
    }
    let book = Xlsx::new(file).map_err(|_| damaged())?;
    first_sheet(book, sparse, |_, at| Layout::of_xlsx(&files, at), damaged)
}

fn too_large() -> SheetError {
    SheetError::Format(t!(
        "workbook-too-large",
        cells = CELLS_MAX,
        size = BYTES_MAX >> 20
    ))
}

/// Reads an ods or xls sheet. `None` if it is damaged.
fn dense<'a>(
    book: &mut impl Reader<Cursor<&'a [u8]>>,
    name: &str,
    sheet: &mut Sheet,
) -> Option<()> {
    let range = book.worksheet_range(name).ok()?;
    let (top, left) = range.start().unwrap_or_default();
    for (row, column, value) in range.used_cells() {
        if !sheet.push((top as usize + row, left as usize + column), value) {
            break;
        }
    }
    Some(())
}

/// Reads an xlsx sheet cell by cell, so that the range which it declares costs nothing.
fn sparse(book: &mut Xlsx<Cursor<&[u8]>>, name: &str, sheet: &mut Sheet) -> Option<()> {
    let mut cells = match book.worksheet_cells_reader(name) {
        Err(XlsxError::NotAWorksheet(_)) => return Some(()),
        cells => cells.ok()?,
    };
    while let Some(cell) = cells.next_cell().ok()? {
        let (row, column) = cell.get_position();
        let value = DataRef::clone(cell.get_value()).into();
        if !sheet.push((row as usize, column as usize), &value) {
            break;
        }
    }
    Some(())
}

/// `layout` takes the position of a sheet in the workbook. Hidden sheets are tried last.
fn first_sheet<'a, Book: Reader<Cursor<&'a [u8]>>>(
    mut book: Book,
    read: impl Fn(&mut Book, &str, &mut Sheet) -> Option<()>,
    layout: impl Fn(&Book, usize) -> Option<Layout>,
    damaged: impl Fn() -> SheetError,
) -> Result<String, SheetError> {
    let mut sheets = Vec::from_iter(book.sheets_metadata().iter().cloned().enumerate());
    if sheets.len() > SHEETS_MAX {
        return Err(too_large());
    }
    sheets.sort_by_key(|(_, about)| about.visible != SheetVisible::Visible);
    let (mut text, mut filled) = (String::new(), Vec::new());
    for (at, about) in sheets {
        let mut sheet = Sheet::new(!filled.is_empty());
        read(&mut book, &about.name, &mut sheet).ok_or_else(&damaged)?;
        if sheet.is_empty() {
            continue;
        }
        if filled.is_empty() {
            sheet.require_room()?;
            text = sheet.csv(&layout(&book, at).ok_or_else(&damaged)?)?;
        }
        filled.push(shown(&about.name));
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

pub(crate) fn quoted(cell: &str) -> String {
    let cell = cell.replace("\r\n", "\n").replace(['\r', '\n'], LINE_BREAK);
    format!("\"{}\"", cell.replace('"', "\"\""))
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
