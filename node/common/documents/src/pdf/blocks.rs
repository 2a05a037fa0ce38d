//! What each kind of block looks like.

use qrcode::bits::Bits;
use qrcode::{Color, EcLevel, QrCode, Version};

use super::fonts::Fonts;
use super::pages::{Mark, Shape, Strip};
use super::text::Style;
use super::{Block, Error, LEFT, MM, RIGHT, TOP, WIDTH, table};

// The address and the start of the text according to DIN 5008, form B.
const ADDRESS_TOP: f32 = 62.7 * MM - TOP;
const ADDRESS_WIDTH: f32 = 80.0 * MM;
const ADDRESS_HEIGHT: f32 = 27.3 * MM;
const LETTERHEAD_HEIGHT: f32 = 92.0 * MM - TOP;
const FACTS_WIDTH: f32 = 75.0 * MM;
const QR_SIDE: f32 = 32.0 * MM;
/// Scanners need an empty margin four squares wide.
const QR_MARGIN: f32 = 6.0 * MM;

/// A letterhead leaves `corner` free at its top right.
pub(super) fn strips(fonts: &Fonts, block: &Block, corner: f32) -> Result<Vec<Strip>, Error> {
    let paragraph = |text: &str, style| lines(fonts, text, style, LEFT, WIDTH);
    let heading = |text: &str, size| {
        let mut strips = paragraph(text, Style::BODY.sized(size).bold());
        for strip in &mut strips {
            strip.stays_with_next = true;
        }
        strips
    };
    let (gap, mut strips) = match block {
        Block::Letterhead {
            sender,
            recipient,
            facts,
        } => (
            0.0,
            vec![letterhead(fonts, sender, recipient, facts, corner)],
        ),
        Block::Title(text) => (18.0, heading(text, 16.0)),
        Block::Heading(text) => (18.0, heading(text, 11.0)),
        Block::Text(text) => (11.0, paragraph(text, Style::BODY)),
        Block::Note(text) => (9.0, paragraph(text, Style::BODY.sized(8.0).grey())),
        Block::Table {
            headings,
            labels,
            rows,
            totals,
        } => (12.0, table::strips(fonts, headings, *labels, rows, totals)),
        Block::Qr { data, lines } => (QR_MARGIN, vec![qr(fonts, data, lines)?]),
    };
    if let Some(first) = strips.first_mut() {
        first.gap = gap;
    }
    Ok(strips)
}

pub(super) fn lines(fonts: &Fonts, text: &str, style: Style, x: f32, width: f32) -> Vec<Strip> {
    let lines = fonts.wrap(text, style, width).into_iter();
    lines.map(|line| Strip::line(line, style, x)).collect()
}

/// Lines of which the first has a style of its own.
fn card(fonts: &Fonts, texts: &[String], first: Style, rest: Style, x: f32, width: f32) -> Strip {
    let styles = std::iter::once(first).chain(std::iter::repeat(rest));
    let texts = texts.iter().zip(styles);
    Strip::stack(texts.flat_map(|(text, style)| lines(fonts, text, style, x, width)))
}

/// Tries ever smaller type until the result is no taller than `height`.
fn shrunk(height: f32, mut size: f32, set: impl Fn(Style) -> Strip) -> Strip {
    loop {
        let strip = set(Style::BODY.sized(size));
        if strip.height <= height || size <= 6.0 {
            return strip;
        }
        size -= 0.5;
    }
}

fn letterhead(
    fonts: &Fonts,
    sender: &[String],
    recipient: &[String],
    facts: &[(String, String)],
    corner: f32,
) -> Strip {
    let mut head = shrunk(ADDRESS_TOP - 5.0 * MM, 8.5, |style| {
        let name = style.sized(style.size * 1.5).bold();
        card(fonts, sender, name, style.grey(), LEFT, WIDTH - corner)
    });
    let address = shrunk(ADDRESS_HEIGHT, 10.0, |style| {
        card(fonts, recipient, style, style, LEFT, ADDRESS_WIDTH)
    });
    let top = head.height.max(ADDRESS_TOP);
    head.put(top, address);
    head.put(top, fact_list(fonts, facts));
    head.height = head.height.max(LETTERHEAD_HEIGHT);
    head
}

fn fact_list(fonts: &Fonts, facts: &[(String, String)]) -> Strip {
    let (style, gutter) = (Style::BODY.sized(8.5), 4.0 * MM);
    let (mut labels, mut values) = (0.0_f32, 0.0_f32);
    for (label, value) in facts {
        labels = labels.max(fonts.width(label, style));
        values = values.max(fonts.width(value, style));
    }
    let room = FACTS_WIDTH - gutter;
    let labels = labels.min((room - values).max(room * 0.4));
    let values = values.min(room - labels);
    let x = RIGHT - values;
    Strip::stack(facts.iter().map(|(label, value)| {
        let mut fact = Strip::stack(lines(
            fonts,
            label,
            style.grey(),
            x - gutter - labels,
            labels,
        ));
        fact.put(0.0, Strip::stack(lines(fonts, value, style, x, values)));
        Strip { gap: 1.5, ..fact }
    }))
}

fn qr(fonts: &Fonts, data: &str, texts: &[String]) -> Result<Strip, Error> {
    // Bytes only: left to itself, the encoder takes parts of UTF-8 for Japanese.
    let encode = |version| {
        let mut bits = Bits::new(Version::Normal(version));
        bits.push_byte_data(data.as_bytes()).ok()?;
        bits.push_terminator(EcLevel::M).ok()?;
        QrCode::with_bits(bits, EcLevel::M).ok()
    };
    let code = (1..=40).find_map(encode).ok_or(Error::QrTooLong)?;
    let (count, side) = (code.width(), QR_SIDE / code.width() as f32);
    let squares = (0..count)
        .flat_map(|y| (0..count).map(move |x| (x, y)))
        .filter(|&square| code[square] == Color::Dark)
        .map(|(x, y)| [x as f32 * side, y as f32 * side, side, side]);
    let shape = Shape::Boxes(squares.collect(), 0);
    let mut strip = Strip {
        height: QR_SIDE + QR_MARGIN / 2.0,
        marks: vec![Mark {
            x: LEFT,
            y: 0.0,
            shape,
        }],
        ..Strip::default()
    };
    let (x, style) = (LEFT + QR_SIDE + QR_MARGIN, Style::BODY);
    let beside = card(fonts, texts, style.bold(), style, x, RIGHT - x);
    strip.put(((QR_SIDE - beside.height) / 2.0).max(0.0), beside);
    Ok(strip)
}
