//! Turns text into the glyphs of one font. Lengths are in units of the font size.

use std::ops::Range;
use std::sync::OnceLock;

use harfrust::{BufferFlags, Direction, Feature, ShapeOptions, ShaperData, Tag, UnicodeBuffer};
use krilla::text::{Font, GlyphId, KrillaGlyph};
use skrifa::charmap::Charmap;
use skrifa::instance::{LocationRef, Size};
use skrifa::metrics::GlyphMetrics;
use skrifa::{FontRef, MetadataProvider};

pub(super) struct Face {
    pub(super) font: Font,
    tables: FontRef<'static>,
    characters: Charmap<'static>,
    metrics: GlyphMetrics<'static>,
    shaper: OnceLock<ShaperData>,
}

impl Face {
    /// `index` says which font of a collection is meant.
    pub(super) fn load(data: &'static [u8], index: u32) -> Option<Self> {
        let tables = FontRef::from_index(data, index).ok()?;
        Some(Self {
            font: Font::new(data.into(), index).filter(|font| font.units_per_em() > 0.0)?,
            characters: tables.charmap(),
            metrics: tables.glyph_metrics(Size::unscaled(), LocationRef::default()),
            tables,
            shaper: OnceLock::new(),
        })
    }

    pub(super) fn has(&self, character: char) -> bool {
        self.characters.map(character).is_some()
    }

    /// One glyph for each character, which is many times faster than shaping.
    pub(super) fn unshaped(&self, text: &str, range: Range<usize>) -> Vec<KrillaGlyph> {
        let glyph = |(at, character): (usize, char)| {
            let start = range.start + at;
            self.glyph(character, start..start + character.len_utf8())
        };
        text[range.clone()].char_indices().map(glyph).collect()
    }

    /// A question mark stands for a character that the font lacks.
    fn glyph(&self, character: char, range: Range<usize>) -> KrillaGlyph {
        let find = |c| self.characters.map(c);
        let id = find(character).or_else(|| find('\u{fffd}'));
        let id = id.unwrap_or_default();
        let advance = self.metrics.advance_width(id).unwrap_or_default() / self.font.units_per_em();
        KrillaGlyph::new(
            GlyphId::new(id.to_u32()),
            advance,
            0.0,
            0.0,
            0.0,
            range,
            None,
        )
    }

    /// Joins the letters of one script and places their marks. The glyphs go from left to right.
    ///
    /// They point into `text` as it was typed, so that is what a reader copies.
    pub(super) fn shaped(&self, text: &str, range: Range<usize>, is_rtl: bool) -> Vec<KrillaGlyph> {
        let mut buffer = UnicodeBuffer::new();
        buffer.push_str(&text[range.clone()]);
        buffer.set_pre_context(&text[..range.start]);
        buffer.set_post_context(&text[range.end..]);
        buffer.set_flags(BufferFlags::REMOVE_DEFAULT_IGNORABLES);
        buffer.set_direction(match is_rtl {
            true => Direction::RightToLeft,
            false => Direction::LeftToRight,
        });
        buffer.guess_segment_properties();
        // A word has to be as wide on a line that is shaped as on one that is not.
        let plain = [b"kern", b"liga"].map(|tag| Feature::new(Tag::new(tag), 0, ..));
        let is_plain = text[range.clone()].chars().any(is_plain_letter);
        let options = ShapeOptions::new().features(if is_plain { &plain } else { &[] });
        let data = self.shaper.get_or_init(|| ShaperData::new(&self.tables));
        let shaped = data.shaper(&self.tables).build().shape(buffer, options);

        let mut all = Vec::from_iter(shaped.glyph_infos().iter().zip(shaped.glyph_positions()));
        if is_rtl {
            all.reverse();
        }
        let mut clusters = Vec::from_iter(all.chunk_by(|a, b| a.0.cluster == b.0.cluster));
        let mut end = range.end;
        let mut glyphs = Vec::new();
        while let Some(cluster) = clusters.pop() {
            let start = range.start + cluster[0].0.cluster as usize;
            let (mut nothings, drawn) = match is_rtl {
                true => self.single_out(text, start..end),
                false => (Vec::new(), start..end),
            };
            let mut letter = self.cluster(cluster, drawn, is_rtl);
            if text[start..end].starts_with(is_plain_letter) {
                self.lift_marks(&mut letter);
            }
            nothings.append(&mut letter);
            glyphs.push(nothings);
            end = start;
        }
        if !is_rtl {
            glyphs.reverse();
        }
        glyphs.concat()
    }

    /// A letter with its marks, given in reading order. The first glyph gets the whole advance.
    fn cluster(
        &self,
        cluster: &[(&harfrust::GlyphInfo, &harfrust::GlyphPosition)],
        range: Range<usize>,
        is_rtl: bool,
    ) -> Vec<KrillaGlyph> {
        let scaled = |units: i32| units as f32 / self.font.units_per_em();
        let width: f32 = cluster.iter().map(|(_, it)| scaled(it.x_advance)).sum();
        let (mut glyphs, mut before) = (Vec::new(), 0.0);
        for (info, position) in cluster {
            let after = before + scaled(position.x_advance);
            let x = scaled(position.x_offset) + if is_rtl { width - after } else { before };
            let (advance, x) = match glyphs.is_empty() {
                true => (width, x),
                false => (0.0, x - width),
            };
            let (id, y) = (GlyphId::new(info.glyph_id), scaled(position.y_offset));
            glyphs.push(KrillaGlyph::new(
                id,
                advance,
                x,
                y,
                0.0,
                range.clone(),
                None,
            ));
            before = after;
        }
        // Readers take a letter to end where its last glyph does, and would see a space after a
        // mark that was moved.
        if glyphs.len() > 1 {
            glyphs.extend(self.nothing(range));
        }
        glyphs
    }

    /// An invisible glyph without width.
    fn nothing(&self, range: Range<usize>) -> Option<KrillaGlyph> {
        let glyph = self.glyph('\u{200b}', range);
        (self.has('\u{200b}') && glyph.x_advance == 0.0).then_some(glyph)
    }

    /// Invisible glyphs for all characters of a right-to-left cluster but the first, and what is
    /// left of its range. Readers turn such text round by characters, also inside a ligature.
    fn single_out(&self, text: &str, range: Range<usize>) -> (Vec<KrillaGlyph>, Range<usize>) {
        let starts = text[range.clone()].char_indices().rev();
        let (mut glyphs, mut end) = (Vec::new(), range.end);
        for start in starts.map(|(at, _)| range.start + at) {
            if let Some(glyph) = self.nothing(start..end).filter(|_| start > range.start) {
                glyphs.push(glyph);
                end = start;
            }
        }
        (glyphs, range.start..end)
    }

    /// Centres accents above their letter where the font has no place for them, as in `Ẹ́`.
    fn lift_marks(&self, glyphs: &mut [KrillaGlyph]) {
        let [letter, marks @ ..] = glyphs else {
            return;
        };
        let em = self.font.units_per_em();
        let bounds = |glyph: &KrillaGlyph| {
            let bounds = self.metrics.bounds(glyph.glyph_id.to_u32().into());
            bounds.unwrap_or_default().scale(1.0 / em)
        };
        let mut top = bounds(letter).y_max;
        for mark in marks {
            let outline = bounds(mark);
            if outline.y_min > 0.5 && (mark.x_offset, mark.y_offset) == (0.0, 0.0) {
                mark.x_offset = -(letter.x_advance + outline.x_min + outline.x_max) / 2.0;
                mark.y_offset = (top + 0.05 - outline.y_min).max(0.0);
            }
            top = top.max(outline.y_max + mark.y_offset);
        }
    }
}

/// Whether a character looks the same wherever it stands, and runs from left to right: Latin,
/// Greek, Cyrillic, punctuation and currencies, but no combining marks.
pub(super) fn is_plain(character: char) -> bool {
    matches!(
        character,
        ..'\u{300}'
            | '\u{370}'..'\u{483}'
            | '\u{48a}'..'\u{530}'
            | '\u{1e00}'..'\u{200b}'
            | '\u{2010}'..'\u{2028}'
            | '\u{202f}'..'\u{2060}'
            | '\u{20a0}'..'\u{20d0}'
            | '\u{2212}'
    )
}

fn is_plain_letter(character: char) -> bool {
    is_plain(character) && character.is_alphabetic()
}
