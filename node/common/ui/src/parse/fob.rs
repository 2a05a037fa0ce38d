//! Parses the number of a key fob, as printed on the fob or listed in a spreadsheet.

/// How to read a number that consists of digits only.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Digits {
    /// The ten digits that are printed on a fob.
    Printed,
    /// From a spreadsheet, which drops leading zeros.
    Listed,
    /// Hexadecimal.
    Hex,
    /// The facility and five digits of the card, without a comma: `17642493` for `176,42493`.
    FacilityAndCard,
}

/// Parses `0012345678`, `188,24910` (facility and card), `0xBC614E` or `00:BC:61:4E`.
///
/// # Errors
/// A message that says how to write the number. It never repeats the input.
pub fn fob(text: &str, digits: Digits) -> Result<u128, String> {
    let text = text.trim().trim_start_matches('\'').to_lowercase();
    let read = |text: &str, radix| {
        u128::from_str_radix(text, radix)
            .ok()
            .filter(|_| !text.starts_with('+'))
    };
    let bytes: Vec<&str> = text.split([':', '-', ' ']).collect();
    let number = if text.contains("e+") {
        return Err(t!("fob-spreadsheet-has-rounded-fobs"));
    } else if let Some((facility, card)) = text.split_once(',') {
        // A facility has eight bits.
        let is_pair =
            card.contains(',') || facility.trim().parse::<u128>().is_ok_and(|it| it > 255);
        if is_pair {
            return Err(t!("fob-may-be-several"));
        }
        if card.len() == 3 {
            return Err(t!("fob-that-may-be-thousands"));
        }
        let part = |text: &str| text.trim().parse::<u16>().ok().map(u128::from);
        part(facility)
            .zip(part(card))
            .map(|(facility, card)| facility << 16 | card)
    } else if let Some(hex) = text.strip_prefix("0x") {
        read(hex, 16)
    } else if digits == Digits::Hex || (bytes.len() > 2 && bytes.iter().all(|byte| byte.len() == 2))
    {
        read(&bytes.concat(), 16)
    } else if digits == Digits::FacilityAndCard {
        let parts = read(&text, 10).map(|both| (both / 100_000, both % 100_000));
        let parts = parts.filter(|(facility, card)| *facility <= 0xff && *card <= 0xffff);
        parts.map(|(facility, card)| facility << 16 | card)
    } else {
        read(&text, 10).filter(|_| digits == Digits::Listed || text.len() >= 10)
    };
    number
        .filter(|number| *number > 0)
        .ok_or_else(|| t!("fob-fobs-number-is-like"))
}

#[cfg(test)]
mod tests {
    use super::{Digits::*, fob};

    #[test]
    fn a_fob_is_the_same_however_it_is_written_and_is_never_guessed() {
        for text in [
            "0012345678",
            " '0012345678 ",
            "188,24910",
            "188, 24910",
            "0XBC614E",
            "00:bc:61:4E",
            "BC 61 4E",
        ] {
            assert_eq!(fob(text, Printed), Ok(12_345_678), "{text}");
        }
        assert_eq!(fob("12345678", Listed), Ok(12_345_678));
        assert_eq!(fob("12345678", Hex), Ok(0x1234_5678));
        for text in [
            "",
            "012345678",
            "00BC614E",
            "1,23457E+11",
            "0000000000",
            "+012345678",
            "188,99999",
            "4,711",
            "1234, 5678",
            &"9".repeat(60),
        ] {
            assert!(fob(text, Printed).is_err(), "{text}");
        }
    }
}
