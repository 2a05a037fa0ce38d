//! Finds what `calamine` does not report: merged cells, hidden rows and formulas without a result.
//!
//! The XML is scanned tag by tag without a tree, so that its size and depth cost no memory.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use calamine::Dimensions;

use crate::archive::Files;

/// The attributes in which an ods cell keeps its value.
const VALUES: [&str; 5] = [
    "value",
    "string-value",
    "date-value",
    "time-value",
    "boolean-value",
];

/// Row and column, from 0.
pub(super) type Position = (usize, usize);

#[derive(Default)]
pub(super) struct Layout {
    /// The last position of each merged cell, by its first.
    pub(super) merged: BTreeMap<Position, Position>,
    pub(super) without_result: BTreeSet<Position>,
    /// How many rows are hidden, by the first of them.
    hidden: BTreeMap<usize, usize>,
}

impl Layout {
    pub(super) fn is_hidden(&self, row: usize) -> bool {
        let before = self.hidden.range(..=row).next_back();
        before.is_some_and(|(first, count)| row - first < *count)
    }

    /// Of an xls file only the merged cells are known.
    pub(super) fn of_xls(merged: &[Dimensions]) -> Self {
        let position = |(row, column): (u32, u32)| (row as usize, column as usize);
        let merged = merged
            .iter()
            .map(|it| (position(it.start), position(it.end)));
        Self {
            merged: merged.collect(),
            ..Self::default()
        }
    }

    /// `None` if the workbook does not lead to its sheet.
    pub(super) fn of_xlsx(files: &Files, sheet: usize) -> Option<Self> {
        let book = file(files, "xl/workbook.xml")?;
        let id = tags(&book)
            .filter(|tag| tag.name == "sheet")
            .nth(sheet)?
            .get("id")?;
        let links = file(files, "xl/_rels/workbook.xml.rels")?;
        let target = tags(&links)
            .find(|tag| tag.get("Id") == Some(id))?
            .get("Target")?;
        let path = target
            .strip_prefix('/')
            .map_or_else(|| format!("xl/{target}"), String::from);
        // Some libraries store 0 for every formula, and ask for all to be computed on opening.
        let is_stale = tags(&book).any(|tag| tag.name == "calcPr" && tag.is_set("fullCalcOnLoad"));
        Some(Self::of_worksheet(&file(files, &path)?, is_stale))
    }

    fn of_worksheet(xml: &str, is_stale: bool) -> Self {
        let (mut layout, mut next, mut cell, mut is_text) =
            (Self::default(), (0, 0), (0, 0), false);
        let mut line = 0;
        for tag in tags(xml) {
            match tag.name {
                "row" => {
                    line = tag.number("r").unwrap_or(line + 1).max(1);
                    next = (line - 1, 0);
                    if tag.is_set("hidden") || tag.get("ht").is_some_and(|it| it.parse() == Ok(0.0))
                    {
                        layout.hidden.insert(next.0, 1);
                    }
                }
                "c" => {
                    cell = tag.get("r").and_then(position).unwrap_or(next);
                    (next.1, is_text) = (cell.1 + 1, tag.get("t") == Some("str"));
                }
                "f" => _ = layout.without_result.insert(cell),
                // An empty text is a result, and an empty number is none.
                "v" if !is_text && tag.text().is_empty() => {}
                "v" if is_stale && tag.text() == "0" => {}
                "v" | "is" => _ = layout.without_result.remove(&cell),
                "mergeCell" => {
                    let corners = tag.get("ref").and_then(|range| range.split_once(':'));
                    layout.merged.extend(
                        corners.and_then(|(start, end)| position(start).zip(position(end))),
                    );
                }
                _ => {}
            }
        }
        layout
    }

    /// `None` if it repeats more cells than a sheet may have.
    pub(super) fn of_ods(xml: &str, sheet: usize) -> Option<Self> {
        let (mut layout, mut sheets, mut room) = (Self::default(), 0, super::CELLS_MAX);
        let (mut rows, mut columns) = (0..0, 0..0);
        let mut tags = tags(xml).peekable();
        while let Some(tag) = tags.next() {
            let count = |name| tag.number(name).unwrap_or(1).max(1);
            match tag.name {
                "table" => sheets += usize::from(tag.get("name").is_some()),
                _ if sheets != sheet + 1 => {}
                "table-row" => {
                    rows = rows.end..rows.end + count("number-rows-repeated");
                    columns = 0..0;
                    if matches!(tag.get("visibility"), Some("collapse" | "filter")) {
                        layout.hidden.insert(rows.start, rows.len());
                    }
                }
                "table-cell" | "covered-table-cell" => {
                    columns = columns.end..columns.end + count("number-columns-repeated");
                    let is_formula = tag.get("formula").is_some();
                    if !is_formula && tag.get("value-type").is_none() {
                        continue;
                    }
                    room = room.checked_sub(rows.len().saturating_mul(columns.len()))?;
                    let has_result = tags.peek().is_some_and(|next| next.name == "p")
                        || VALUES.iter().any(|name| tag.get(name).is_some());
                    let size = (
                        count("number-rows-spanned"),
                        count("number-columns-spanned"),
                    );
                    let cells = rows
                        .clone()
                        .flat_map(|row| columns.clone().map(move |at| (row, at)));
                    if is_formula && !has_result {
                        layout.without_result.extend(cells.clone());
                    }
                    if size != (1, 1) {
                        let end = |(row, column): Position| (row + size.0 - 1, column + size.1 - 1);
                        layout.merged.extend(cells.map(|start| (start, end(start))));
                    }
                }
                _ => {}
            }
        }
        Some(layout)
    }
}

fn file<'a>(files: &'a Files, path: &str) -> Option<Cow<'a, str>> {
    let is_it = |name: &str| name.replace('\\', "/").eq_ignore_ascii_case(path);
    let (_, content) = files.iter().find(|(name, _)| is_it(name))?;
    Some(String::from_utf8_lossy(content))
}

/// Reads the name of a cell, such as `AB7`.
fn position(name: &str) -> Option<Position> {
    let (letters, line) = name.split_at(name.find(|sign: char| sign.is_ascii_digit())?);
    let column = letters.chars().try_fold(0_u32, |sum, letter| {
        sum.checked_mul(26)?.checked_add(letter.to_digit(36)? - 9)
    })?;
    let row = line.parse::<u32>().ok()?.checked_sub(1)?;
    Some((row as usize, column.checked_sub(1)? as usize))
}

/// An opening tag, with all that follows it up to the next tag. Names have no prefix.
struct Tag<'a> {
    name: &'a str,
    rest: &'a str,
}

fn tags(xml: &str) -> impl Iterator<Item = Tag<'_>> {
    xml.split('<').filter_map(|tag| {
        let (name, rest) = tag.split_at(tag.find([' ', '\t', '\r', '\n', '/', '>'])?);
        // Excel's extensions have formulas that belong to no cell.
        (!name.is_empty() && name != "xm:f").then(|| Tag {
            name: local(name),
            rest,
        })
    })
}

fn local(name: &str) -> &str {
    name.rsplit_once(':').map_or(name, |(_, local)| local)
}

impl<'a> Tag<'a> {
    fn get(&self, name: &str) -> Option<&'a str> {
        let mut rest = self.rest;
        loop {
            let (key, after) = rest.split_once('=').filter(|(key, _)| !key.contains('>'))?;
            let (quote, after) = after.trim_start().split_at_checked(1)?;
            let (value, after) = after.split_once(quote)?;
            if local(key.trim()) == name {
                return Some(value);
            }
            rest = after;
        }
    }

    fn number(&self, name: &str) -> Option<usize> {
        Some(self.get(name)?.parse::<u32>().ok()? as usize)
    }

    fn is_set(&self, name: &str) -> bool {
        matches!(self.get(name), Some("1" | "true"))
    }

    fn text(&self) -> &'a str {
        self.rest
            .split_once('>')
            .map_or("", |(_, text)| text.trim())
    }
}
