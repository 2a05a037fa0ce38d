//! What snapshots hide, and what they must keep.

use dctrl_in_process::redact;

#[test]
fn amounts_and_ordinary_words_are_kept() {
    let text = "A1 has 18 of 20, 1 500 sats or 23.50 EUR; the facade may be defaced; 200000\n";
    assert_eq!(redact(text), text);
}

#[test]
fn a_period_looks_the_same_on_every_day_of_the_month() {
    for period in ["27 Dec 2026 to 31 Dec 2026", "May 2027", "2027-05"] {
        assert_eq!(redact(period), "<period>");
    }
}
