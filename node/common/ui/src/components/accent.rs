//! A site's accent colour, adjusted to be readable on light and dark backgrounds.

use std::str::FromStr;

use thiserror::Error;

/// Contrast that text needs with what is behind it (WCAG 2.2, 1.4.3).
const CONTRAST_MIN: f64 = 4.5;
/// The paper's colours in the stylesheet, light and dark, and that of cards on it.
const LIGHT: [Colour; 2] = [Colour([0xfb, 0xfa, 0xf8]), Colour([0xff, 0xff, 0xff])];
const DARK: [Colour; 2] = [Colour([0x15, 0x17, 0x1a]), Colour([0x1f, 0x22, 0x27])];
const BLACK: Colour = Colour([0; 3]);
const WHITE: Colour = Colour([0xff; 3]);

/// Red, green and blue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Colour([u8; 3]);

/// The colour of what can be pressed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Accent(Colour);

/// The error for text that is not a colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
#[error("a colour is `#` and six hexadecimal digits, such as #0b5d4b")]
pub struct NoColour;

impl FromStr for Accent {
    type Err = NoColour;

    fn from_str(text: &str) -> Result<Self, NoColour> {
        let digits = text.trim().strip_prefix('#').ok_or(NoColour)?;
        if digits.len() != 6 || !digits.bytes().all(|byte| byte.is_ascii_hexdigit()) {
            return Err(NoColour);
        }
        let all = u32::from_str_radix(digits, 16).map_err(|_| NoColour)?;
        let [_, red, green, blue] = all.to_be_bytes();
        Ok(Self(Colour([red, green, blue])))
    }
}

impl Accent {
    /// Rules that follow the stylesheet. The colour is darkened on light paper and
    /// lightened on dark paper until it can be read there.
    #[must_use]
    pub fn style(self) -> String {
        let light = rules(self.0.readable_on(LIGHT, BLACK));
        let dark = rules(self.0.readable_on(DARK, WHITE));
        format!(":root{{{light}}}@media (prefers-color-scheme:dark){{:root{{{dark}}}}}\n")
    }
}

fn rules(accent: Colour) -> String {
    let over = if accent.contrast(WHITE) >= CONTRAST_MIN {
        WHITE
    } else {
        BLACK
    };
    format!("--accent:{};--on-accent:{}", accent.name(), over.name())
}

impl Colour {
    fn name(self) -> String {
        let [red, green, blue] = self.0;
        format!("#{red:02x}{green:02x}{blue:02x}")
    }

    /// This colour, or the nearest on its way to `end` that can be read on all of `papers`.
    fn readable_on(self, papers: [Self; 2], end: Self) -> Self {
        let steps = (0..=20).map(|step| self.mixed(end, f64::from(step) / 20.0));
        let readable = |colour: &Self| papers.iter().all(|on| colour.contrast(*on) >= CONTRAST_MIN);
        steps.into_iter().find(readable).unwrap_or(end)
    }

    #[allow(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        reason = "a mixture of two bytes is within a byte"
    )]
    fn mixed(self, other: Self, part: f64) -> Self {
        let mix = |at: usize| {
            let [own, others] = [self, other].map(|colour| f64::from(colour.0[at]));
            (own + (others - own) * part).round() as u8
        };
        Self([mix(0), mix(1), mix(2)])
    }

    /// As WCAG 2.2 defines it, 1 to 21.
    fn contrast(self, other: Self) -> f64 {
        let [one, two] = [self.luminance(), other.luminance()];
        (one.max(two) + 0.05) / (one.min(two) + 0.05)
    }

    fn luminance(self) -> f64 {
        let linear = self.0.map(|byte| {
            let part = f64::from(byte) / 255.0;
            if part <= 0.04045 {
                part / 12.92
            } else {
                ((part + 0.055) / 1.055).powf(2.4)
            }
        });
        0.2126 * linear[0] + 0.7152 * linear[1] + 0.0722 * linear[2]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_colour_becomes_one_that_can_be_read() {
        assert!((BLACK.contrast(WHITE) - 21.0).abs() < 1e-9);
        for name in [
            "#ffee00", "#000000", "#FFFFFF", "#ff0000", "#0b5d4b", "#777777",
        ] {
            let Accent(colour) = name.parse().unwrap();
            for (papers, end) in [(LIGHT, BLACK), (DARK, WHITE)] {
                let read = colour.readable_on(papers, end);
                assert!(
                    papers.iter().all(|on| read.contrast(*on) >= CONTRAST_MIN),
                    "{name}"
                );
            }
        }
    }

    #[test]
    fn a_readable_colour_stays_as_it_was_chosen() {
        let style = "#0b5d4b".parse::<Accent>().unwrap().style();
        assert!(
            style.starts_with(":root{--accent:#0b5d4b;--on-accent:#ffffff}"),
            "{style}"
        );
        for wrong in ["", "red", "#12345", "#12345g", "#+12345", "0b5d4b"] {
            assert_eq!(wrong.parse::<Accent>(), Err(NoColour), "{wrong}");
        }
    }
}
