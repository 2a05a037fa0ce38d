//! Simple A4 documents, such as invoices and reports.
//!
//! Blocks become strips, strips are dealt onto pages, and pages are painted. Lengths are in
//! points, from the top left corner.

mod blocks;
mod face;
mod fonts;
mod installed;
mod logo;
mod pages;
mod table;
#[cfg(test)]
mod tests;
mod text;

use std::collections::BTreeSet;
use std::panic::{AssertUnwindSafe, catch_unwind};

use krilla::color::luma;
use krilla::error::KrillaError;
use krilla::geom::{PathBuilder, Point, Rect, Transform};
use krilla::metadata::Metadata;
use krilla::page::PageSettings;
use krilla::paint::Fill;
use krilla::surface::Surface;

use fonts::Fonts;
use pages::{Mark, Shape};

const MM: f32 = 72.0 / 25.4;
const PAGE_WIDTH: f32 = 210.0 * MM;
const PAGE_HEIGHT: f32 = 297.0 * MM;
const TOP: f32 = 20.0 * MM;
const LEFT: f32 = 25.0 * MM;
const RIGHT: f32 = 190.0 * MM;
const WIDTH: f32 = RIGHT - LEFT;
/// How many letters a warning names.
const MISSING_NAMED_MAX: usize = 20;

/// What is to be printed.
#[derive(Clone, Debug, Default)]
pub(crate) struct Document {
    /// What a viewer calls the document. [`Block::Title`] prints a title.
    pub(crate) title: String,
    /// The language of the text, such as `en` or `de`.
    pub(crate) language: String,
    /// Small print on every page, beside the page number if there are several.
    pub(crate) footer: String,
    /// A picture for the top right of the first page. It is left out unless [`is_logo`] holds.
    pub(crate) logo: Vec<u8>,
    /// The content, from top to bottom.
    pub(crate) blocks: Vec<Block>,
}

/// A part of a document that takes the whole width of the page.
#[derive(Clone, Debug)]
pub(crate) enum Block {
    /// The top of a letter. It always starts a page.
    Letterhead {
        /// At the top, the first line in bold.
        sender: Vec<String>,
        /// Where a window envelope shows it (DIN 5008, form B).
        recipient: Vec<String>,
        /// Labels and their values, on the right.
        facts: Vec<(String, String)>,
    },
    /// Large and bold.
    Title(String),
    /// Bold, and on the same page as what follows.
    Heading(String),
    /// A paragraph. It wraps, and `\n` breaks a line.
    Text(String),
    /// A small, grey paragraph.
    Note(String),
    /// A table, in smaller type if it would not fit otherwise.
    Table {
        /// Repeated on every page of the table.
        headings: Vec<String>,
        /// How many columns are text on the left. The others are numbers on the right.
        labels: usize,
        /// The cells of each row.
        rows: Vec<Vec<String>>,
        /// Bold rows below a rule.
        totals: Vec<Vec<String>>,
    },
    /// A QR code of 32 mm.
    Qr {
        /// What a scanner reads.
        data: String,
        /// Beside the code, the first in bold.
        lines: Vec<String>,
    },
}

/// Why a document could not be rendered.
#[derive(Clone, Debug, thiserror::Error)]
pub enum Error {
    /// The data of a [`Block::Qr`] is longer than any QR code holds.
    #[error("the text is too long for a QR code")]
    QrTooLong,
    /// A font that is built into the program is damaged.
    #[error("the built-in font cannot be read")]
    Font,
    /// The library that writes PDF refused.
    #[error("the PDF cannot be written: {0}")]
    Write(String),
}

/// Whether documents can show this picture: a whole PNG or JPEG of at most 40 KiB, with at most
/// 2,048 pixels on each side.
#[must_use]
pub fn is_logo(bytes: &[u8]) -> bool {
    logo::Logo::read(bytes).is_some()
}

/// A warning that names the letters of `text` for which this computer has no font, if there are any.
#[must_use]
pub fn unprintable(text: &str) -> Option<String> {
    missing_letters(&Fonts::load(installed::usual_folders())?, text)
}

fn missing_letters(fonts: &Fonts, text: &str) -> Option<String> {
    let (mut missing, mut seen) = (fonts.missing(&text::printable(text)), BTreeSet::new());
    missing.retain(|&letter| seen.insert(letter));
    if missing.len() > MISSING_NAMED_MAX {
        missing.splice(MISSING_NAMED_MAX.., ['…']);
    }
    let letters = Vec::from_iter(missing.iter().map(char::to_string)).join(" ");
    (!letters.is_empty()).then(|| t!("papers-letters-missing", letters = letters))
}

impl Document {
    /// The PDF file. The same document always gives the same bytes with the same installed fonts.
    pub(crate) fn render(&self) -> Result<Vec<u8>, Error> {
        self.render_with(&Fonts::load(installed::usual_folders()).ok_or(Error::Font)?)
    }

    fn render_with(&self, fonts: &Fonts) -> Result<Vec<u8>, Error> {
        let settings = PageSettings::from_wh(PAGE_WIDTH, PAGE_HEIGHT).unwrap_or_default();
        let mut pdf = krilla::Document::new();
        let mut metadata = Metadata::new().title(text::printable(&self.title));
        if !self.language.is_empty() {
            metadata = metadata.language(text::printable(&self.language));
        }
        pdf.set_metadata(metadata);
        for marks in pages::lay_out(fonts, self)? {
            let mut page = pdf.start_page_with(settings.clone());
            let mut surface = page.surface();
            for mark in &marks {
                paint(&mut surface, fonts, mark);
            }
        }
        match pdf.finish() {
            Err(KrillaError::Font(font, _)) if fonts.give_up(&font) => self.render_with(fonts),
            result => result.map_err(|error| Error::Write(format!("{error:?}"))),
        }
    }
}

/// Tries a font or a picture on a page of its own, so that a damaged one spoils no document.
fn can_paint(paint: impl FnOnce(&mut Surface)) -> bool {
    let attempt = || {
        let mut pdf = krilla::Document::new();
        paint(&mut pdf.start_page().surface());
        pdf.finish().is_ok()
    };
    catch_unwind(AssertUnwindSafe(attempt)).unwrap_or(false)
}

fn paint(surface: &mut Surface, fonts: &Fonts, mark: &Mark) {
    let fill = |grey| Fill {
        paint: luma::Color::new(grey).into(),
        ..Fill::default()
    };
    match &mark.shape {
        Shape::Text(text, style) => {
            surface.set_fill(Some(fill(style.grey)));
            let mut x = mark.x;
            for run in fonts.runs(text, style.bold) {
                let (start, font) = (Point::from_xy(x, mark.y), run.face.font.clone());
                surface.draw_glyphs(start, &run.glyphs, font, text, style.size, false);
                x += run.glyphs.iter().map(|glyph| glyph.x_advance).sum::<f32>() * style.size;
            }
        }
        Shape::Logo(logo) => {
            surface.push_transform(&Transform::from_translate(mark.x, mark.y));
            surface.draw_image(logo.image.clone(), logo.size);
            surface.pop();
        }
        Shape::Boxes(boxes, grey) => {
            // One path, or viewers show seams between the squares of a QR code.
            let mut path = PathBuilder::new();
            for &[x, y, width, height] in boxes {
                if let Some(rect) = Rect::from_xywh(mark.x + x, mark.y + y, width, height) {
                    path.push_rect(rect);
                }
            }
            if let Some(path) = path.finish() {
                surface.set_fill(Some(fill(*grey)));
                surface.draw_path(&path);
            }
        }
    }
}
