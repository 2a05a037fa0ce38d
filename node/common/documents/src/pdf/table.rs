//! Measures the columns of a table and sets its rows.

use std::rc::Rc;

use super::fonts::Fonts;
use super::pages::{LIGHT, Strip};
use super::text::Style;
use super::{LEFT, MM, WIDTH};

const SIZE: f32 = 9.0;
/// Shared among the columns: how wide a word may be before it is broken instead of making the
/// type smaller, in units of the font size.
const ROOM_FOR_WORDS: f32 = 90.0;
/// Taller headings would leave little room for rows if they were repeated.
const TALLEST_REPEATED: f32 = 50.0 * MM;

/// Widths in units of the font size.
#[derive(Clone, Copy, Debug, Default)]
struct Column {
    width: f32,
    unwrapped: f32,
}

struct Grid<'a> {
    fonts: &'a Fonts,
    labels: usize,
    columns: Vec<Column>,
}

pub(super) fn strips(
    fonts: &Fonts,
    headings: &[String],
    labels: usize,
    rows: &[Vec<String>],
    totals: &[Vec<String>],
) -> Vec<Strip> {
    let lengths = rows.iter().chain(totals).map(Vec::len);
    let columns = vec![Column::default(); lengths.fold(headings.len(), usize::max)];
    let mut grid = Grid {
        fonts,
        labels,
        columns,
    };
    let unit = Style::BODY.sized(1.0);
    grid.measure(headings, unit.sized(0.9).bold(), true);
    rows.iter().for_each(|row| grid.measure(row, unit, false));
    totals
        .iter()
        .for_each(|row| grid.measure(row, unit.bold(), false));
    let style = unit.sized(grid.fit());

    let mut body = Vec::new();
    for (index, row) in rows.iter().enumerate() {
        let last = index + 1 == rows.len();
        body.extend(grid.row(row, style, style.size, false));
        if !last {
            body.push(Strip::rule(0.3, LIGHT));
        }
        // The last row goes with the totals, so that they never open a page.
        if let Some(end) = body.last_mut() {
            end.stays_with_next = last;
        }
    }
    if !totals.is_empty() {
        body.push(dark_rule());
    }
    body.extend(
        totals
            .iter()
            .flat_map(|row| grid.row(row, style.bold(), style.size, false)),
    );
    if let Some(end) = body.last_mut() {
        end.stays_with_next = false;
    }
    if headings.iter().all(String::is_empty) {
        return body;
    }

    let small = style.sized(style.size * 0.9).bold().grey();
    let mut strips = grid.row(headings, small, style.size, true);
    strips.push(Strip {
        stays_with_next: !body.is_empty(),
        ..dark_rule()
    });
    let repeated = Rc::new(Strip::stack(strips.clone()));
    let headings = (repeated.height <= TALLEST_REPEATED).then_some(repeated);
    strips.extend(body.into_iter().map(|strip| Strip {
        headings: headings.clone(),
        ..strip
    }));
    strips
}

fn dark_rule() -> Strip {
    Strip {
        stays_with_next: true,
        ..Strip::rule(0.6, 60)
    }
}

impl Grid<'_> {
    /// Between columns, in units of the font size.
    fn gutter(&self) -> f32 {
        (10.0 / self.columns.len() as f32).clamp(1.0, 2.0)
    }

    fn measure(&mut self, cells: &[String], style: Style, numbers_wrap: bool) {
        let longest_word = ROOM_FOR_WORDS / self.columns.len() as f32;
        for (index, (cell, column)) in cells.iter().zip(&mut self.columns).enumerate() {
            let widest = |breaks: &[char]| {
                let widths = cell.split(breaks).map(|part| self.fonts.width(part, style));
                widths.fold(0.0, f32::max)
            };
            let unwrapped = widest(&['\n']);
            column.unwrapped = column.unwrapped.max(unwrapped);
            column.width = column.width.max(if numbers_wrap || index < self.labels {
                widest(&['\n', ' ']).min(longest_word)
            } else {
                unwrapped
            });
        }
    }

    /// Widens the columns to fill the page, and returns the font size at which they do.
    fn fit(&mut self) -> f32 {
        let count = self.columns.len();
        let gutters = self.gutter() * count.saturating_sub(1) as f32;
        let least = gutters + self.columns.iter().map(|column| column.width).sum::<f32>();
        let size = SIZE.min(WIDTH / least.max(1.0));
        let mut spare = (WIDTH / size - least).max(0.0);

        // Modest columns come first, so that what they leave goes to those with long texts.
        let wish = |column: &Column| column.unwrapped - column.width;
        let mut by_wish: Vec<_> = self.columns.iter_mut().collect();
        by_wish.sort_by(|a, b| wish(a).total_cmp(&wish(b)));
        for (served, column) in by_wish.into_iter().enumerate() {
            let more = wish(column).min(spare / (count - served) as f32);
            column.width += more;
            spare -= more;
        }
        for column in &mut self.columns {
            column.width += spare / count as f32;
        }
        size
    }

    /// A strip for each line, so that a row that is taller than a page can break.
    fn row(&self, cells: &[String], style: Style, unit: f32, numbers_wrap: bool) -> Vec<Strip> {
        let mut strips = vec![Strip::line(String::new(), style, LEFT)];
        let mut left = LEFT;
        for (index, (cell, column)) in cells.iter().zip(&self.columns).enumerate() {
            let (width, is_label) = (column.width * unit, index < self.labels);
            let room = if is_label || numbers_wrap {
                width
            } else {
                f32::INFINITY
            };
            let lines = self.fonts.wrap(cell, style, room);
            strips.resize_with(strips.len().max(lines.len()), Strip::default);
            for (line, strip) in lines.into_iter().zip(&mut strips) {
                let indent = if is_label {
                    0.0
                } else {
                    width - self.fonts.width(&line, style)
                };
                strip.put(0.0, Strip::line(line, style, left + indent));
            }
            left += width + self.gutter() * unit;
        }
        let (padding, last) = (unit * 0.3, strips.len() - 1);
        strips[0].gap = padding;
        strips[last].height += padding;
        for strip in &mut strips {
            strip.stays_with_next = true;
        }
        strips
    }
}
