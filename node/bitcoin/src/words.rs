//! What servers say of a refusal, as far as people read it: some repeat the whole
//! transaction that they refuse.

/// Characters that are kept.
const CHARACTERS_MAX: usize = 300;
/// A run of so many hexadecimal digits is data; an id has 64.
const DIGITS_MAX: usize = 64;

/// One line without long data.
pub(super) fn brief(said: &str) -> String {
    let mut brief = String::new();
    let mut rest = said;
    while let Some(first) = rest.chars().next() {
        let digits = rest.bytes().take_while(u8::is_ascii_hexdigit).count();
        // Hexadecimal digits are single bytes.
        let (run, after) = rest.split_at(digits.max(first.len_utf8()));
        if digits > DIGITS_MAX {
            brief.push('…');
        } else if first.is_whitespace() || first.is_control() {
            if !brief.ends_with(' ') {
                brief.push(' ');
            }
        } else {
            brief.push_str(run);
        }
        rest = after;
    }
    match brief.trim().char_indices().nth(CHARACTERS_MAX) {
        Some((end, _)) => format!("{}…", brief.trim().get(..end).unwrap_or_default()),
        None => brief.trim().to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_transaction_in_a_refusal_is_cut_and_its_id_is_not() {
        let (id, raw) = ("ab".repeat(32), "02".repeat(5_000));
        let said = format!("rejected by network rules.\n\nbad-txns {id}\n[{raw}]");
        let brief = brief(&said);
        assert_eq!(
            brief,
            format!("rejected by network rules. bad-txns {id} […]")
        );
    }

    #[test]
    fn long_words_end_in_dots_and_short_ones_stay() {
        assert_eq!(brief("dust, nothing more"), "dust, nothing more");
        let long = brief(&"ü ".repeat(2 * CHARACTERS_MAX));
        assert_eq!(long.chars().count(), CHARACTERS_MAX + 1);
        assert!(long.ends_with('…'));
        assert_eq!(brief(""), "");
    }
}
