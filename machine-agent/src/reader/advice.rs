//! What `dctrl-agent --read --known` advises: how a reader and a written number come to agree.

use dctrl_ui::parse::{Conversion, Digits, FobFormat};

/// `known` is the fob as it is printed or listed, and `read` is its number before any conversion.
#[must_use]
pub fn advice(known: &str, read: u128) -> String {
    let fitting = |conversion: Conversion| {
        FobFormat::fitting(known, |number| number == conversion.apply(read))
    };
    // It is best if the list can stay as it is, and else if the reader can.
    let as_listed = Conversion::usual().find_map(|conversion| {
        let is_plain = |format: &FobFormat| format.conversion == Conversion::default();
        Some((conversion, fitting(conversion).into_iter().find(is_plain)?))
    });
    let converted = || {
        Conversion::usual().find_map(|conversion| Some((conversion, *fitting(conversion).first()?)))
    };
    let Some((conversion, format)) = as_listed.or_else(converted) else {
        return "No usual conversion turns this into the known number. Is it the right fob, and is `format` right?".to_owned();
    };
    let Conversion { part, is_reversed } = conversion;
    let reader = format!("Give this [[reader]] bits = \"{part}\" and reversed = {is_reversed}.");
    match format {
        FobFormat {
            digits: Digits::Listed,
            conversion,
        } if conversion == Conversion::default() => reader,
        _ => format!(
            "{reader} Import or add such numbers with {}.",
            format.options()
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reader_is_set_to_the_list_unless_it_sees_too_little_of_the_fob() {
        for (known, read, ending) in [
            (
                "0012345678",
                12_345_678,
                "bits = \"all\" and reversed = false.",
            ),
            (
                "1E:A6:86:71",
                0x7186_a61e,
                "bits = \"all\" and reversed = true.",
            ),
            (
                "176,42493",
                0x02b0_a5fd,
                "bits = \"last-24\" and reversed = false.",
            ),
            (
                "0045131261",
                0xb0_a5fd,
                "= false. Import or add such numbers with --fob-bits last-24.",
            ),
            ("0012345678", 7, "is `format` right?"),
        ] {
            let said = advice(known, read);
            assert!(said.ends_with(ending), "{known}: {said}");
        }
    }
}
