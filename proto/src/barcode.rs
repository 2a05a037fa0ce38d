//! Compares the barcodes of products.
//!
//! Scanners and suppliers write one product number as UPC-E, UPC-A, EAN-13 or GTIN-14. The ledger
//! stores a code as it was entered, so whoever looks a code up compares it with [`same`].

/// Whether two barcodes are spellings of one code, such as `04252614` and `042100005264`.
#[must_use]
pub fn same(one: &str, other: &str) -> bool {
    let others = numbers(other);
    one == other || numbers(one).iter().any(|number| others.contains(number))
}

/// The product numbers that a code can stand for. Eight digits may be both EAN-8 and UPC-E.
fn numbers(code: &str) -> Vec<u64> {
    let is_gtin = matches!(code.len(), 8 | 12..=14) && code.bytes().all(|it| it.is_ascii_digit());
    if !is_gtin {
        return Vec::new();
    }
    let spellings = [Some(code.to_owned()), expanded(code)];
    let spellings = spellings.into_iter().flatten();
    spellings.filter_map(|digits| digits.parse().ok()).collect()
}

/// The UPC-A of these digits, if they are a UPC-E. Its seventh digit says where zeros were left out.
fn expanded(digits: &str) -> Option<String> {
    if digits.len() != 8 || !digits.starts_with(['0', '1']) {
        return None;
    }
    let (mode, check) = (&digits[6..7], &digits[7..]);
    let long = match mode {
        "0" | "1" | "2" => [&digits[..3], mode, "0000", &digits[3..6], check].concat(),
        "3" => [&digits[..4], "00000", &digits[4..6], check].concat(),
        "4" => [&digits[..5], "00000", &digits[5..6], check].concat(),
        _ => [&digits[..6], "0000", mode, check].concat(),
    };
    let weighted = long.bytes().zip([3, 1].into_iter().cycle());
    let sum: u32 = weighted
        .map(|(digit, weight)| u32::from(digit - b'0') * weight)
        .sum();
    sum.is_multiple_of(10).then_some(long)
}

#[cfg(test)]
mod tests {
    use super::same;

    #[test]
    fn all_spellings_of_one_code_are_the_same() {
        for spellings in [
            &[
                "04252614",
                "042100005264",
                "0042100005264",
                "00042100005264",
            ][..],
            &["01234531", "012300000451"],
            &["01234543", "012340000053"],
            &["01234565", "012345000065"],
            &["00614141000036", "614141000036"],
            &["96385074", "00000096385074"],
            &["club-mate"],
        ] {
            for one in spellings {
                assert!(spellings.iter().all(|other| same(one, other)), "{one}");
            }
        }
    }

    #[test]
    fn other_codes_stay_apart() {
        for (one, other) in [
            // A wrong check digit, a carton of the product, and the club's own labels.
            ("04252615", "042100005265"),
            ("10614141000033", "614141000036"),
            ("0123", "00123"),
            ("+4252614", "04252614"),
            ("ääää", "04252614"),
        ] {
            assert!(!same(one, other), "{one}");
        }
    }
}
