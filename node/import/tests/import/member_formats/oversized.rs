//! Huge lines, cells and headers, and characters that cannot be seen.

use dctrl_import::{bank, members};

use super::list;

#[test]
fn a_huge_line_is_refused_with_the_limit() {
    for sign in ["a", ","] {
        let file = format!("Name,Date,Amount\n{}", sign.repeat(2 << 20));
        let errors = [
            members::read(file.as_bytes(), &crate::options()).unwrap_err(),
            bank::read(file.as_bytes(), 2, &crate::options()).unwrap_err(),
        ];
        for error in errors.map(|error| error.to_string()) {
            assert!(error.contains("line 2 is longer than 1 MiB"), "{error}");
        }
    }
}

#[test]
fn a_long_header_is_shortened_and_can_be_chosen_in_both_forms() {
    let long = "a".repeat(1_000);
    let file = format!("Name,{long}x,{long}y\nEva,one,two");
    let short = list(&file).ignored.remove(1);
    assert!(short.len() < 130 && short.contains('…'), "{short}");
    let columns = members::columns(file.as_bytes(), &crate::options());
    assert_eq!(columns.readings[2].header, short);
    for header in [short, long + "y"] {
        let mut options = crate::options();
        options.columns.push(("notes".into(), header));
        assert_eq!(
            members::read(file.as_bytes(), &options).unwrap().rows[0].notes,
            "two"
        );
    }
    let error = members::read("unheard of,".repeat(500).as_bytes(), &crate::options());
    assert!(error.unwrap_err().to_string().len() < 1_000);
}

#[test]
fn invisible_characters_are_dropped_but_joiners_stay() {
    let eve =
        list("Name,Email,Notes\nEve \u{202e}a\u{200c}b\u{1b},\u{200e}e@example.org,x\u{2066}y")
            .rows
            .remove(0);
    assert_eq!(
        [eve.name, eve.mail, eve.notes],
        ["Eve a\u{200c}b", "e@example.org", "xy"]
    );
    let paid = crate::statement("Date,Name,Amount\n2027-01-05,Eve\u{202e},40.00");
    assert!(paid[0].contains("|Eve|"), "{paid:?}");
}
