//! Deals strips onto pages.

use std::rc::Rc;

use super::fonts::Fonts;
use super::logo::Logo;
use super::text::Style;
use super::{Block, Document, Error, LEFT, MM, PAGE_HEIGHT, RIGHT, TOP, WIDTH, blocks};

pub(super) const LIGHT: u8 = 210;
/// More than this does not move to the next page as a whole, which would leave a large hole.
const MOST_KEPT_TOGETHER: f32 = 80.0 * MM;
/// A footer has to leave room for the content.
const MOST_FOOTER_LINES: usize = 30;
/// Between the logo and the text beside or below it.
const LOGO_MARGIN: f32 = 5.0 * MM;

#[derive(Clone, Debug)]
pub(super) enum Shape {
    /// One line, which stands on the mark's position.
    Text(String, Style),
    /// Rectangles (left, top, width, height) and their grey.
    Boxes(Vec<[f32; 4]>, u8),
    /// A picture, which hangs from the mark's position.
    Logo(Logo),
}

#[derive(Clone, Debug)]
pub(super) struct Mark {
    pub(super) x: f32,
    pub(super) y: f32,
    pub(super) shape: Shape,
}

/// A slice across the page that is never divided.
#[derive(Clone, Debug, Default)]
pub(super) struct Strip {
    /// Space above, except at the top of a page.
    pub(super) gap: f32,
    pub(super) height: f32,
    pub(super) marks: Vec<Mark>,
    pub(super) stays_with_next: bool,
    /// Printed first if this strip opens a page.
    pub(super) headings: Option<Rc<Strip>>,
}

impl Strip {
    pub(super) fn line(text: String, style: Style, x: f32) -> Self {
        let (y, shape) = (style.size * 1.05, Shape::Text(text, style));
        Self {
            height: style.line_height(),
            marks: vec![Mark { x, y, shape }],
            ..Self::default()
        }
    }

    pub(super) fn rule(height: f32, grey: u8) -> Self {
        let shape = Shape::Boxes(vec![[0.0, 0.0, WIDTH, height]], grey);
        Self {
            height,
            marks: vec![Mark {
                x: LEFT,
                y: 0.0,
                shape,
            }],
            ..Self::default()
        }
    }

    fn logo(logo: Logo) -> Self {
        Self {
            height: logo.size.height() + LOGO_MARGIN,
            marks: vec![Mark {
                x: RIGHT - logo.size.width(),
                y: 0.0,
                shape: Shape::Logo(logo),
            }],
            ..Self::default()
        }
    }

    pub(super) fn stack(strips: impl IntoIterator<Item = Self>) -> Self {
        let mut all = Self::default();
        for strip in strips {
            all.put(all.height + strip.gap, strip);
        }
        all
    }

    /// Draws `other` into this strip, which grows to hold it.
    pub(super) fn put(&mut self, top: f32, other: Self) {
        self.height = self.height.max(top + other.height);
        for mut mark in other.marks {
            mark.y += top;
            self.marks.push(mark);
        }
    }
}

/// What is on each page.
pub(super) fn lay_out(fonts: &Fonts, document: &Document) -> Result<Vec<Vec<Mark>>, Error> {
    let small = Style::BODY.sized(7.0).grey();
    let lines = blocks::lines(fonts, &document.footer, small, LEFT, WIDTH - 20.0 * MM);
    let footer = Strip::stack(lines.into_iter().take(MOST_FOOTER_LINES));
    let footer_top = PAGE_HEIGHT - 14.0 * MM - footer.height;

    let (mut pages, mut logo) = (Vec::new(), Logo::read(&document.logo));
    let starts_page = |block: &Block| matches!(block, Block::Letterhead { .. });
    for letter in document.blocks.chunk_by(|_, next| !starts_page(next)) {
        let corner = logo
            .as_ref()
            .map_or(0.0, |it| it.size.width() + LOGO_MARGIN);
        let mut strips = Vec::new();
        for block in letter {
            strips.extend(blocks::strips(fonts, block, corner)?);
        }
        match logo.take().map(Strip::logo) {
            Some(logo) if starts_page(&letter[0]) => strips[0].put(0.0, logo),
            Some(logo) => strips.insert(0, logo),
            None => {}
        }
        pages.extend(deal(strips, footer_top - 8.0 * MM - TOP));
    }
    let count = pages.len().max(1);
    pages.resize_with(count, Strip::default);

    let finish = |(index, content)| {
        let mut page = Strip::default();
        page.put(TOP, content);
        if !document.footer.is_empty() {
            page.put(footer_top - 2.0 * MM, Strip::rule(0.4, LIGHT));
            page.put(footer_top, footer.clone());
        }
        if count > 1 {
            let number = format!("{} / {count}", index + 1);
            let x = RIGHT - fonts.width(&number, small);
            page.put(footer_top, Strip::line(number, small, x));
        }
        page.marks
    };
    Ok(pages.into_iter().enumerate().map(finish).collect())
}

fn deal(strips: Vec<Strip>, room: f32) -> Vec<Strip> {
    let mut needs = Vec::with_capacity(strips.len());
    for group in strips.split_inclusive(|strip| !strip.stays_with_next) {
        let height: f32 = group.iter().map(|strip| strip.gap + strip.height).sum();
        needs.push(height.min(MOST_KEPT_TOGETHER));
        needs.extend(group.iter().skip(1).map(|_| 0.0));
    }
    let mut pages = Vec::new();
    let mut page = Strip::default();
    for (strip, need) in strips.into_iter().zip(needs) {
        if page.height > 0.0 && page.height + need.max(strip.gap + strip.height) > room {
            pages.push(page);
            page = strip.headings.as_deref().cloned().unwrap_or_default();
        }
        let gap = if page.height > 0.0 { strip.gap } else { 0.0 };
        page.put(page.height + gap, strip);
    }
    pages.push(page);
    pages
}
