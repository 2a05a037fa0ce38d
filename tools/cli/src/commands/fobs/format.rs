//! The options that say how a written fob number differs from what the readers read.

use clap::Args;
use dctrl_ui::parse::{Conversion, Digits, FobFormat, Part};

/// How fob numbers are written.
#[derive(Args, Clone, Copy, Debug)]
pub struct FormatArgs {
    /// Fob numbers are hexadecimal
    #[arg(long, requires = "fob_key")]
    hex: bool,
    /// Fob numbers are a facility code and card number without the comma, such as 17642493 for
    /// 176,42493
    #[arg(long, requires = "fob_key", conflicts_with = "hex")]
    facility_and_card: bool,
    /// The part of the number that readers see, such as `last-24` (Wiegand 26), `last-32` or
    /// `first-24` [default: all]
    #[arg(long, value_name = "PART", requires = "fob_key")]
    fob_bits: Option<Part>,
    /// The readers send the bytes of that part in reverse order
    #[arg(long, requires = "fob_key")]
    fob_reversed: bool,
}

impl FormatArgs {
    /// The format. Unless an option says otherwise, digits are read as `plain`.
    pub(crate) fn format(self, plain: Digits) -> FobFormat {
        let digits = match (self.hex, self.facility_and_card) {
            (true, _) => Digits::Hex,
            (_, true) => Digits::FacilityAndCard,
            _ => plain,
        };
        let conversion = Conversion {
            part: self.fob_bits.unwrap_or_default(),
            is_reversed: self.fob_reversed,
        };
        FobFormat { digits, conversion }
    }
}
