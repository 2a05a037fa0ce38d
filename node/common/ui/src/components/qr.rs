//! QR codes, as SVG for pages and as text for terminals.

use std::fmt::Write as _;

use maud::{Markup, html};
use qrcode::{Color, EcLevel, QrCode, render::unicode::Dense1x2, types::QrError};

/// Modules of white around a code, without which scanners do not find it.
const QUIET: usize = 4;
/// From this length on, as with an invoice, a camera gains more by larger modules than by
/// correction.
const LONG: usize = 256;

fn encode(text: &str) -> Result<QrCode, QrError> {
    let level = if text.len() < LONG {
        EcLevel::M
    } else {
        EcLevel::L
    };
    QrCode::with_error_correction_level(text, level)
}

/// The code of `text`; nothing if that is too long for one. `says` is for those who
/// do not see it.
#[must_use]
pub fn code(text: &str, says: &str) -> Markup {
    let Some((side, path)) = path(text) else {
        return html! {};
    };
    html! {
        svg class="qr" role="img" aria-label=(says) viewBox={"0 0 " (side) " " (side)}
            shape-rendering="crispEdges" {
            rect width=(side) height=(side) fill="#fff" {}
            path d=(path) fill="#000" {}
        }
    }
}

/// The side of the code of `text` in modules, with its quiet zone, and what is black in it
/// as the path of an SVG picture; nothing if the text is too long.
#[must_use]
pub fn path(text: &str) -> Option<(usize, String)> {
    let code = encode(text).ok()?;
    let width = code.width();
    let mut path = String::new();
    for (row, modules) in code.to_colors().chunks(width).enumerate() {
        let mut from = 0;
        for run in modules.chunk_by(|one, next| one == next) {
            if run[0] == Color::Dark {
                let (x, y, length) = (from + QUIET, row + QUIET, run.len());
                // Writing into a string does not fail.
                let _ = write!(path, "M{x} {y}h{length}v1h-{length}z");
            }
            from += run.len();
        }
    }
    Some((width + 2 * QUIET, path))
}

/// A QR code of half blocks, two modules in each character. It is light on dark, as
/// terminals are, and brings the quiet zone that scanners ask for.
///
/// # Errors
/// If `text` is longer than a QR code can hold.
pub fn blocks(text: &str) -> Result<String, QrError> {
    let code = encode(text)?;
    let mut drawing = code
        .render::<Dense1x2>()
        .dark_color(Dense1x2::Light)
        .light_color(Dense1x2::Dark)
        .quiet_zone(true)
        .build();
    drawing.push('\n');
    Ok(drawing)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_has_a_path_and_words_and_too_long_a_text_has_none() {
        let drawn = code("bitcoin:bcrt1qx?amount=0.00001500", "Pay").into_string();
        assert!(
            drawn.contains("aria-label=\"Pay\"") && drawn.contains("M4 4h7v1h-7z"),
            "{drawn}"
        );
        assert!(code(&"x".repeat(5_000), "Pay").into_string().is_empty());
    }

    #[test]
    fn the_code_is_drawn_in_half_blocks() {
        assert_eq!(blocks("DCTRL").unwrap(), EXPECTED);
    }

    const EXPECTED: &str = "\
█████████████████████████████
█████████████████████████████
████ ▄▄▄▄▄ █▀▄ ▀██ ▄▄▄▄▄ ████
████ █   █ ███ █ █ █   █ ████
████ █▄▄▄█ █▄▀  ▄█ █▄▄▄█ ████
████▄▄▄▄▄▄▄█▄█▄█▄█▄▄▄▄▄▄▄████
████▄▀▄█ █▄█▀ ▀▀▄▀█▀▄▀▀▄█████
████▀█▄▀▄▀▄▄█▄▄ ▀ ▄ ▀██▄▄████
█████▄▄██▄▄█▀█▀▄█▄ ▄█▀▀  ████
████ ▄▄▄▄▄ ██▀ █▄█▀█▄▀ ▀▀████
████ █   █ █▄  ▀▄▀▄▀▄▀▀▀▄████
████ █▄▄▄█ █▄█▄ ▀ ▄ ▀▀▄▀ ████
████▄▄▄▄▄▄▄█▄██▄█▄▄▄██▄█▄████
█████████████████████████████
▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀
";
}
