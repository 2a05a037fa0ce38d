//! Divides a line into runs that each have one direction, one script and one font.

use std::cell::OnceCell;
use std::ops::Range;
use std::path::PathBuf;
use std::sync::{Arc, LazyLock};

use harfrust::{Script, UnicodeBuffer, script};
use krilla::text::{Font, KrillaGlyph};
use unicode_bidi::{BidiClass, Level, ParagraphBidiInfo, bidi_class};
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

use super::face::{Face, is_plain};
use super::installed::{self, Installed};

/// Regular and bold.
static BUILT_IN: LazyLock<Option<[Face; 2]>> = LazyLock::new(|| {
    Some([
        Face::load(dejavu::sans::regular(), 0)?,
        Face::load(dejavu::sans::bold(), 0)?,
    ])
});

/// The fonts of one document.
pub(super) struct Fonts {
    built_in: &'static [Face; 2],
    folders: Vec<PathBuf>,
    /// Searched when the first letter occurs that the built-in font lacks.
    installed: OnceCell<[Vec<Arc<Installed>>; 2]>,
}

/// Glyphs from left to right.
pub(super) struct Run<'f> {
    pub(super) face: &'f Face,
    pub(super) glyphs: Vec<KrillaGlyph>,
}

/// A part of a line, and the font that has its letters if there is one.
type Piece<'f> = (Range<usize>, Option<&'f Face>);

impl Fonts {
    /// The built-in font, and those in `folders` for the letters that it lacks.
    pub(super) fn load(folders: Vec<PathBuf>) -> Option<Self> {
        Some(Self {
            built_in: BUILT_IN.as_ref()?,
            folders,
            installed: OnceCell::new(),
        })
    }

    /// The runs of a line from left to right.
    pub(super) fn runs(&self, text: &str, bold: bool) -> Vec<Run<'_>> {
        let usual = &self.built_in[usize::from(bold)];
        let unshaped = |range| Run {
            face: usual,
            glyphs: usual.unshaped(text, range),
        };
        if text.is_ascii()
            || text
                .chars()
                .all(|c| c.is_ascii() || is_plain(c) && usual.has(c))
        {
            return vec![unshaped(0..text.len())];
        }
        let bidi = ParagraphBidiInfo::new(text, Some(direction(text)));
        let (levels, ranges) = bidi.visual_runs(0..text.len());
        let mut runs = Vec::new();
        for range in ranges {
            let (is_rtl, first) = (levels[range.start].is_rtl(), runs.len());
            runs.extend(
                self.pieces(text, range, bold)
                    .into_iter()
                    .map(|piece| match piece {
                        (range, Some(face)) => Run {
                            face,
                            glyphs: face.shaped(text, range, is_rtl),
                        },
                        (range, None) => unshaped(range),
                    }),
            );
            if is_rtl {
                runs[first..].reverse();
            }
        }
        runs
    }

    /// The characters that no font has, as often as they occur.
    pub(super) fn missing(&self, text: &str) -> Vec<char> {
        let pieces = self.pieces(text, 0..text.len(), false).into_iter();
        let missing = pieces.filter(|(_, face)| face.is_none());
        let characters = missing.flat_map(|(range, _)| text[range].chars());
        characters.filter(|&c| !is_invisible(c)).collect()
    }

    /// Stops using an installed font that cannot be embedded. Returns whether it was in use.
    pub(super) fn give_up(&self, failed: &Font) -> bool {
        let mut installed = self.installed.get().into_iter().flat_map(|[all, _]| all);
        installed.any(|font| font.give_up(failed))
    }

    /// Letters join only within a font, so one font sets all letters of a script if it can.
    fn pieces(&self, text: &str, range: Range<usize>, bold: bool) -> Vec<Piece<'_>> {
        let mut current = script::UNKNOWN;
        let starts_script = |character| match script_of(character) {
            script::UNKNOWN => false,
            new => ![new, script::UNKNOWN].contains(&std::mem::replace(&mut current, new)),
        };
        let mut all = Vec::new();
        for range in split(text, range, starts_script) {
            let own = text[range.clone()].replace(|c| script_of(c) == script::UNKNOWN, "");
            let preferred = self.face_for(&own, bold);
            let mut pieces: Vec<Piece<'_>> = Vec::new();
            for letter in split(text, range, |c| !is_combining_mark(c) && !is_invisible(c)) {
                let typed = &text[letter.clone()];
                let face = preferred
                    .filter(|face| !typed.is_ascii() && covers(typed, |c| face.has(c)))
                    .or_else(|| self.face_for(typed, bold));
                let font = face.map(|face| &face.font);
                match pieces.last_mut() {
                    Some((last, its)) if its.map(|it| &it.font) == font => last.end = letter.end,
                    _ => pieces.push((letter, face)),
                }
            }
            all.extend(pieces);
        }
        all
    }

    /// The best font that has all of these letters.
    fn face_for(&self, letters: &str, bold: bool) -> Option<&Face> {
        let mut built_in = self.built_in[..=usize::from(bold)].iter().rev();
        built_in
            .find(|face| covers(letters, |c| face.has(c)))
            .or_else(|| {
                let installed = self
                    .installed
                    .get_or_init(|| installed::search(&self.folders));
                installed[usize::from(bold)]
                    .iter()
                    .filter(|font| covers(letters, |c| font.has(c)))
                    .find_map(|font| font.face(letters))
            })
    }
}

/// Divides a range of the text before each character for which `starts` is true.
fn split(
    text: &str,
    range: Range<usize>,
    mut starts: impl FnMut(char) -> bool,
) -> Vec<Range<usize>> {
    let characters = text[range.clone()].char_indices();
    let starts = characters.filter(|&(at, c)| starts(c) || at == 0);
    let bounds = Vec::from_iter(starts.map(|(at, _)| range.start + at).chain([range.end]));
    bounds.windows(2).map(|pair| pair[0]..pair[1]).collect()
}

/// Whether a font has the letters as they were typed, or their parts.
fn covers(letters: &str, has: impl Fn(char) -> bool) -> bool {
    let mut characters = letters.chars();
    characters.all(|c| has(c) || is_invisible(c) || [c].into_iter().nfd().all(&has))
}

/// Whether a character only steers joining, direction or the choice of a glyph.
fn is_invisible(character: char) -> bool {
    matches!(
        character,
        '\u{34f}'
            | '\u{61c}'
            | '\u{180b}'..='\u{180e}'
            | '\u{200b}'..='\u{200f}'
            | '\u{202a}'..='\u{202e}'
            | '\u{2060}'..='\u{206f}'
            | '\u{fe00}'..='\u{fe0f}'
            | '\u{feff}'
            | '\u{e0000}'..='\u{e0fff}'
    )
}

/// It is unknown for digits, punctuation and whatever else the scripts share.
fn script_of(character: char) -> Script {
    let mut buffer = UnicodeBuffer::new();
    buffer.add(character, 0);
    buffer.guess_segment_properties();
    buffer.script()
}

/// A line runs from right to left if it begins so and most of its letters do. An English sentence
/// that begins with a Persian name does not.
fn direction(text: &str) -> Level {
    let mut votes = text.chars().filter_map(|c| match bidi_class(c) {
        BidiClass::R | BidiClass::AL => Some(1_isize),
        BidiClass::L => Some(-1),
        _ => None,
    });
    match votes.next() == Some(1) && votes.sum::<isize>() >= 0 {
        true => Level::rtl(),
        false => Level::ltr(),
    }
}
