//! Measures text and breaks it into lines.

use krilla::text::KrillaGlyph;

use super::fonts::Fonts;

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

impl Fonts {
    /// The glyphs of a line in reading order.
    pub(super) fn glyphs(&self, text: &str, style: Style) -> Vec<KrillaGlyph> {
        let mut glyphs = Vec::new();
        for mut run in self.runs(text, style.bold) {
            glyphs.append(&mut run.glyphs);
        }
        if !text.is_ascii() {
            glyphs.sort_by_key(|glyph| glyph.text_range.start);
        }
        glyphs
    }

    pub(super) fn width(&self, text: &str, style: Style) -> f32 {
        let glyphs = self.glyphs(&printable(text), style);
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
            for glyph in self.glyphs(&text, style) {
                let at = glyph.text_range.start;
                used += glyph.x_advance;
                word_width += glyph.x_advance;
                if &text[glyph.text_range] == " " {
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

/// Turns control characters into spaces and drops soft hyphens, which the font would show.
pub(super) fn printable(text: &str) -> String {
    let kept = text.chars().filter(|&c| c != '\u{ad}');
    let is_control = |c: char| c.is_control() || matches!(c, '\u{2028}' | '\u{2029}');
    kept.map(|c| if is_control(c) { ' ' } else { c }).collect()
}
