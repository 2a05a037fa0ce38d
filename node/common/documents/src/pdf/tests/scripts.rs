use std::fs;

use skrifa::{FontRef, MetadataProvider, Tag};

use super::*;

fn built_in() -> Fonts {
    Fonts::load(vec![]).unwrap()
}

/// What the glyphs stand for, from left to right.
fn seen(text: &str) -> String {
    let mut glyphs = Vec::from_iter(
        built_in()
            .runs(text, false)
            .into_iter()
            .flat_map(|run| run.glyphs),
    );
    glyphs.dedup_by_key(|glyph| glyph.text_range.clone());
    glyphs
        .into_iter()
        .map(|glyph| &text[glyph.text_range])
        .collect()
}

fn backwards(text: &str) -> String {
    text.chars().rev().collect()
}

/// A letter that only the stand-in for an installed font has.
fn rare_letter(index: usize) -> String {
    let (fonts, serif) = (built_in(), FontRef::new(dejavu::serif::regular()).unwrap());
    let letters = serif
        .charmap()
        .mappings()
        .filter_map(|(code, _)| char::from_u32(code));
    let letters = letters
        .filter(|letter| letter.is_alphabetic())
        .map(String::from);
    letters
        .filter(|letter| !fonts.missing(letter).is_empty())
        .nth(index)
        .unwrap()
}

/// The stand-in, with other bytes at some place of a table.
fn patched(tag: &[u8; 4], at: usize, bytes: &[u8]) -> Vec<u8> {
    let mut font = dejavu::serif::regular().to_vec();
    let tables = FontRef::new(dejavu::serif::regular()).unwrap();
    let mut records = tables.table_directory().table_records().iter();
    let start = records
        .find(|it| it.tag() == Tag::new(tag))
        .unwrap()
        .offset() as usize;
    font[start + at..][..bytes.len()].copy_from_slice(bytes);
    font
}

fn has_serif(pdf: &[u8]) -> bool {
    String::from_utf8_lossy(pdf).contains("DejaVuSerif")
}

#[test]
fn hebrew_and_persian_run_from_right_to_left_but_their_numbers_do_not() {
    let (hebrew, persian) = ("דנה לוי", "سارا کریمی");
    let (werbeh, naisrep) = (backwards(hebrew), backwards(persian));
    assert_eq!(seen(persian), naisrep);
    assert_eq!(seen("میلاد"), backwards("میلاد"));
    assert_eq!(seen(&format!("To {hebrew}.")), format!("To {werbeh}."));
    assert_eq!(
        seen(&format!("{hebrew} 12 Ltd")),
        format!("Ltd 12 {werbeh}")
    );
    assert_eq!(
        seen(&format!("{persian} has paid the dues.")),
        format!("{naisrep} has paid the dues.")
    );
}

#[test]
fn persian_letters_are_joined() {
    let glyphs = built_in().glyphs("ببب ب", Style::BODY);
    let forms = BTreeSet::from_iter([0, 1, 2, 4].map(|at| glyphs[at].glyph_id.to_u32()));
    assert_eq!(forms.len(), 4);
}

#[test]
fn an_accent_stands_above_a_capital_that_has_a_dot_below() {
    let glyphs = built_in().glyphs("Ẹ\u{301}", Style::BODY);
    assert!(glyphs[1].y_offset > 0.1);
}

#[test]
fn a_right_to_left_paragraph_breaks_in_reading_order() {
    let fonts = built_in();
    let width = fonts.width("אאא בבב", Style::BODY);
    assert_eq!(
        fonts.wrap("אאא בבב גגג", Style::BODY, width),
        ["אאא בבב", "גגג"]
    );
}

#[test]
fn every_character_can_be_copied() {
    let text = "Ọ\u{300}ṣun 黃 شَمس\u{200c}لا שָׁלוֹם";
    let mut glyphs = built_in().glyphs(text, Style::BODY);
    glyphs.dedup_by_key(|glyph| glyph.text_range.clone());
    assert_eq!(
        String::from_iter(glyphs.into_iter().map(|it| &text[it.text_range])),
        text
    );
}

#[test]
fn the_warning_names_each_missing_letter_once() {
    let warn = |text| missing_letters(&built_in(), text);
    assert_eq!(warn("Zoe\u{308}\tЖук\n\u{200f}سارا\u{200c}\u{fe0f}"), None);
    let warning = warn("Ming 黃志黃").unwrap();
    assert!(warning.contains("letters 黃 志,") && warning.contains("fonts-noto-cjk"));
    let many = String::from_iter('一'..'伀');
    assert!(warn(&many).unwrap().len() < 300);
}

#[test]
fn a_font_that_is_installed_later_is_found_also_in_a_collection() {
    let mut collection = dejavu::serif::regular().to_vec();
    let directory = collection[..12 + 16 * usize::from(collection[5])].to_vec();
    let start = u32::try_from(collection.len()).unwrap().to_be_bytes();
    // The first font of the two is no font.
    let header = [*b"ttcf", [0, 1, 0, 0], [0, 0, 0, 2], [0xff; 4], start].concat();
    collection[..header.len()].copy_from_slice(&header);
    collection.extend(directory);

    let letter = rare_letter(0);
    let paper = document(vec![Block::Title(format!("Ann {letter}"))]);
    for (name, bytes) in [("a.ttf", dejavu::serif::regular()), ("a.TTC", &collection)] {
        let folder = tempfile::tempdir().unwrap();
        let fonts = || Fonts::load(vec![folder.path().into()]).unwrap();
        assert!(missing_letters(&fonts(), &letter).is_some());
        fs::create_dir(folder.path().join("new")).unwrap();
        std::os::unix::fs::symlink(folder.path(), folder.path().join("circle")).unwrap();
        fs::write(folder.path().join("new").join(name), bytes).unwrap();
        assert_eq!(missing_letters(&fonts(), &letter), None);
        assert!(has_serif(&paper.render_with(&fonts()).unwrap()));
    }
}

#[test]
fn a_damaged_or_restricted_font_is_skipped() {
    let (folder, letter) = (tempfile::tempdir().unwrap(), rare_letter(0));
    let whole = dejavu::serif::regular();
    for (name, bytes) in [
        ("empty.ttf", vec![]),
        ("cut.ttf", whole[..whole.len() / 2].to_vec()),
        ("restricted.ttf", patched(b"OS/2", 8, &[0, 2])),
        ("sizeless.ttf", patched(b"head", 18, &[0, 0])),
        ("lost.ttf", patched(b"loca", 0, &[0xf0; 12_000])),
    ] {
        fs::write(folder.path().join(name), bytes).unwrap();
    }
    let fonts = || Fonts::load(vec![folder.path().into()]).unwrap();
    let paper = document(vec![Block::Text(letter.clone())]);
    assert!(missing_letters(&fonts(), &letter).is_some());
    assert!(!has_serif(&paper.render_with(&fonts()).unwrap()));
    fs::write(folder.path().join("cut.ttf"), whole).unwrap();
    assert!(has_serif(&paper.render_with(&fonts()).unwrap()));
}

#[test]
fn a_font_with_one_damaged_letter_does_not_spoil_the_document() {
    let (folder, letters) = (tempfile::tempdir().unwrap(), [0, 9].map(rare_letter));
    let serif = FontRef::new(dejavu::serif::regular()).unwrap();
    let id = serif
        .charmap()
        .map(letters[1].chars().next().unwrap())
        .unwrap();
    let font = patched(b"loca", 4 * id.to_u32() as usize, &[0xf0; 4]);
    fs::write(folder.path().join("a.ttf"), font).unwrap();
    let fonts = Fonts::load(vec![folder.path().into()]).unwrap();
    let paper = document(letters.map(Block::Text).into());
    assert!(!has_serif(&paper.render_with(&fonts).unwrap()));
}
