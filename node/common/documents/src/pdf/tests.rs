mod logos;
mod scripts;

use super::text::Style;
use super::*;

fn document(blocks: Vec<Block>) -> Document {
    Document {
        blocks,
        ..Document::default()
    }
}

fn table(rows: Vec<Vec<String>>) -> Block {
    let (headings, totals) = (
        vec!["Name".into(), "Sum".into()],
        vec![vec!["Total".into()]],
    );
    Block::Table {
        headings,
        labels: 1,
        rows,
        totals,
    }
}

/// The lines on each page, having checked that they are within the margins.
fn printed(blocks: Vec<Block>) -> Vec<Vec<String>> {
    let fonts = Fonts::load(vec![]).unwrap();
    let line = |mark: Mark| {
        let Shape::Text(text, style) = mark.shape else {
            return None;
        };
        assert!(
            mark.x > LEFT - 0.1 && mark.x + fonts.width(&text, style) < RIGHT + 0.1,
            "{text}"
        );
        assert!(mark.y > TOP && mark.y < PAGE_HEIGHT - 10.0 * MM, "{text}");
        Some(text).filter(|text| !text.is_empty())
    };
    let pages = pages::lay_out(&fonts, &document(blocks))
        .unwrap()
        .into_iter();
    pages
        .map(|page| page.into_iter().filter_map(line).collect())
        .collect()
}

#[test]
fn odd_input_renders_and_always_the_same() {
    let odd = "\u{301}a\0\t\r\n\u{7f}\u{202e}\u{feff}\u{10ffff}漢字 한글 🦀 \u{ad}".to_owned();
    let blocks = vec![
        Block::Letterhead {
            sender: vec![],
            recipient: vec![odd.clone()],
            facts: vec![(String::new(), odd.clone())],
        },
        Block::Title(odd.clone()),
        table(vec![vec![], vec![odd.clone(); 3]]),
        Block::Table {
            headings: vec![],
            labels: 9,
            rows: vec![vec![]],
            totals: vec![],
        },
        Block::Qr {
            data: String::new(),
            lines: vec![],
        },
    ];
    let odd = Document {
        title: odd.clone(),
        language: odd.clone(),
        logo: odd.clone().into(),
        footer: odd,
        blocks,
    };
    let render = || odd.render_with(&Fonts::load(vec![]).unwrap()).unwrap();
    assert_eq!(render(), render());
    assert!(Document::default().render().unwrap().starts_with(b"%PDF-"));
}

#[test]
fn both_fonts_have_the_letters_of_names_however_they_are_typed() {
    let fonts = Fonts::load(vec![]).unwrap();
    for style in [Style::BODY, Style::BODY.bold()] {
        let ids = |text| -> Vec<_> {
            let glyphs = fonts.glyphs(text, style);
            glyphs.iter().map(|glyph| glyph.glyph_id).collect()
        };
        let letters = ids("ŁżřůİığșțễặƯþðŋŧǥǯΩάЖї\u{a0}\u{202f}€");
        assert!(!letters.contains(&ids("漢")[0]));
        assert_eq!(ids("e\u{302}\u{303}"), ids("ễ"));
    }
}

#[test]
fn lines_break_at_ordinary_spaces_and_inside_long_words() {
    let fonts = Fonts::load(vec![]).unwrap();
    let wrap = |text| fonts.wrap(text, Style::BODY, fonts.width("00000", Style::BODY));
    assert_eq!(wrap("11 22 33\r\n\n4"), ["11 22", "33", "", "4"]);
    assert_eq!(wrap("11 22\u{a0}33"), ["11", "22\u{a0}33"]);
    assert_eq!(wrap("1 222223333344"), ["1", "22222", "33333", "44"]);
}

#[test]
fn a_long_table_repeats_its_headings_and_loses_no_row() {
    let names: Vec<_> = (0..200).map(|n| format!("Member {n}")).collect();
    let pages = printed(vec![table(
        names.iter().map(|name| vec![name.clone()]).collect(),
    )]);
    assert!(pages.len() > 3);
    for (index, page) in pages.iter().enumerate() {
        assert_eq!(page[..2], ["Name", "Sum"]);
        assert_eq!(
            page.last(),
            Some(&format!("{} / {}", index + 1, pages.len()))
        );
    }
    let rows = pages
        .iter()
        .flatten()
        .filter(|line| line.starts_with("Member"));
    assert!(rows.eq(&names));
}

#[test]
fn headings_and_totals_stay_with_a_row() {
    for filler in 40..60 {
        let pages = printed(vec![
            Block::Text("line\n".repeat(filler)),
            Block::Heading("Dues".into()),
            table(vec![vec!["first".into()], vec!["last".into()]]),
        ]);
        let page_of = |text: &str| pages.iter().position(|page| page.contains(&text.into()));
        assert_eq!(page_of("Dues").unwrap(), page_of("first").unwrap());
        assert_eq!(page_of("Total").unwrap(), page_of("last").unwrap());
    }
}

#[test]
fn ten_columns_and_a_cell_taller_than_a_page_fit_and_numbers_stay_whole() {
    let mut row = vec!["-1 234 567,89 €".to_owned(); 10];
    row[0] = "x".repeat(3000);
    let lines = printed(vec![table(vec![row.clone()])]).concat();
    assert_eq!(lines.iter().filter(|line| **line == row[1]).count(), 9);
    assert_eq!(lines.concat().matches('x').count(), 3000);
}

#[test]
fn too_much_for_a_qr_code_is_an_error() {
    let qr = Block::Qr {
        data: "x".repeat(2332),
        lines: vec![],
    };
    assert!(matches!(document(vec![qr]).render(), Err(Error::QrTooLong)));
}
