//! Turns text into glyphs and lines.

use std::ops::Range;

use krilla::text::{Font, GlyphId, KrillaGlyph};
use skrifa::charmap::Charmap;
use skrifa::instance::{LocationRef, Size};
use skrifa::metrics::GlyphMetrics;
use skrifa::{FontRef, MetadataProvider};
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::{canonical_combining_class, is_combining_mark};

/// Unicode's combining classes of marks that are centred on their letter.
const ABOVE: u8 = 230;
const BELOW: u8 = 220;

#[derive(Clone, Copy, Debug)]
pub(super) struct Style {
    pub(super) size: f32,
    pub(super) bold: bool,
    /// From 0 for black to 255 for white.
    pub(super) grey: u8,
}

impl Style {
    pub(super) const BODY: Self = Self {
        size: 9.5,
        bold: false,
        grey: 0,
    };

    pub(super) fn sized(self, size: f32) -> Self {
        Self { size, ..self }
    }

    pub(super) fn bold(self) -> Self {
        Self { bold: true, ..self }
    }

    pub(super) fn grey(self) -> Self {
        Self { grey: 95, ..self }
    }

    pub(super) fn line_height(self) -> f32 {
        self.size * 1.4
    }
}

pub(super) struct Fonts {
    regular: Face,
    bold: Face,
}

impl Fonts {
    pub(super) fn load() -> Option<Self> {
        Some(Self {
            regular: Face::load(dejavu::sans::regular())?,
            bold: Face::load(dejavu::sans::bold())?,
        })
    }

    pub(super) fn face(&self, style: Style) -> &Face {
        if style.bold {
            &self.bold
        } else {
            &self.regular
        }
    }

    pub(super) fn width(&self, text: &str, style: Style) -> f32 {
        let glyphs = self.face(style).glyphs(&printable(text));
        glyphs.iter().map(|glyph| glyph.x_advance).sum::<f32>() * style.size
    }

    /// Breaks at ordinary spaces, and inside a word only if it is wider than a line.
    pub(super) fn wrap(&self, text: &str, style: Style, width: f32) -> Vec<String> {
        // A column that was measured for a text has to hold it in spite of rounding.
        let room = (width + 0.05) / style.size;
        let mut lines = Vec::new();
        for text in text.split('\n').map(printable) {
            let (mut start, mut used) = (0, 0.0);
            let (mut word_start, mut word_width) = (0, 0.0);
            for glyph in self.face(style).glyphs(&text) {
                let at = glyph.text_range.start;
                used += glyph.x_advance;
                word_width += glyph.x_advance;
                if text[at..].starts_with(' ') {
                    (word_start, word_width) = (at + 1, 0.0);
                }
                while used > room && word_width > 0.0 && start < at {
                    if word_start <= start {
                        (word_start, word_width) = (at, glyph.x_advance);
                    }
                    lines.push(text[start..word_start].trim_end().to_owned());
                    (start, used) = (word_start, word_width);
                }
            }
            lines.push(text[start..].trim_end().to_owned());
        }
        lines
    }
}

pub(super) struct Face {
    pub(super) font: Font,
    characters: Charmap<'static>,
    metrics: GlyphMetrics<'static>,
}

impl Face {
    fn load(data: &'static [u8]) -> Option<Self> {
        let tables = FontRef::new(data).ok()?;
        Some(Self {
            font: Font::new(data.into(), 0)?,
            characters: tables.charmap(),
            metrics: tables.glyph_metrics(Size::unscaled(), LocationRef::default()),
        })
    }

    /// Glyphs point into `text` as it was typed, so that is what a reader copies, even where
    /// they are a composed letter or stand for a character that the font lacks.
    pub(super) fn glyphs(&self, text: &str) -> Vec<KrillaGlyph> {
        let mut glyphs = Vec::with_capacity(text.len());
        let letters = text.char_indices().skip(1);
        let ends = letters.filter(|&(_, c)| !is_combining_mark(c));
        let mut start = 0;
        for end in ends.map(|(at, _)| at).chain([text.len()]) {
            let letter = &text[start..end];
            if letter.is_ascii() {
                self.push_letter(letter.chars(), start..end, &mut glyphs);
            } else if letter.nfc().all(|c| self.characters.map(c).is_some()) {
                self.push_letter(letter.nfc(), start..end, &mut glyphs);
            } else {
                self.push_letter(letter.nfd(), start..end, &mut glyphs);
            }
            start = end;
        }
        glyphs
    }

    /// Adds a letter and those of its marks for which Unicode has no composed form.
    fn push_letter(
        &self,
        mut characters: impl Iterator<Item = char>,
        range: Range<usize>,
        glyphs: &mut Vec<KrillaGlyph>,
    ) {
        let Some(first) = characters.next() else {
            return;
        };
        let em = self.font.units_per_em();
        let glyph = |id: skrifa::GlyphId, advance: f32, x: f32, y: f32| {
            let id = GlyphId::new(id.to_u32());
            KrillaGlyph::new(id, advance / em, x / em, y / em, 0.0, range.clone(), None)
        };
        let find = |c| self.characters.map(c);
        let bounds = |id| self.metrics.bounds(id).unwrap_or_default();
        let letter = find(first).or_else(|| find('\u{fffd}')).unwrap_or_default();
        let advance = self.metrics.advance_width(letter).unwrap_or_default();
        glyphs.push(glyph(letter, advance, 0.0, 0.0));
        let mut top = None;
        for (mark, id) in characters.filter_map(|c| Some((c, find(c)?))) {
            let (outline, class) = (bounds(id), canonical_combining_class(mark));
            let (mut x, mut y) = (0.0, 0.0);
            if class == ABOVE || class == BELOW {
                x = -(advance + outline.x_min + outline.x_max) / 2.0;
            }
            if class == ABOVE {
                let top = top.get_or_insert_with(|| bounds(letter).y_max);
                y = (*top + em / 20.0 - outline.y_min).max(0.0);
                *top = outline.y_max + y;
            }
            glyphs.push(glyph(id, 0.0, x, y));
        }
        // Readers take a letter to end where its last glyph does, and would see a space after a
        // mark that was moved.
        if glyphs.last().is_some_and(|last| last.x_offset != 0.0) {
            glyphs.extend(find('\u{200b}').map(|nothing| glyph(nothing, 0.0, 0.0, 0.0)));
        }
    }
}

/// Turns control characters into spaces and drops soft hyphens, which the font would show.
pub(super) fn printable(text: &str) -> String {
    let kept = text.chars().filter(|&c| c != '\u{ad}');
    kept.map(|c| if c.is_control() { ' ' } else { c }).collect()
}
