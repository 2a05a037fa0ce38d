use dctrl_import::{BYTES_MAX, DateOrder, Options, bank, day, folded, text};
use jiff::civil::date;

use crate::options;

#[test]
fn a_day_is_read_however_it_is_written() {
    let ways = "2027-01-31|2027-01-31T23:59:01.5+01:00|31.1.27|1/31/2027 4:05 PM|31 Jan 2027|\
        20270131|Sunday, January 31st, 2027|31. Jänner 2027|31 de enero de 2027|31-JAN-27";
    for typed in ways.split('|') {
        assert_eq!(
            day(typed, &options()).unwrap(),
            date(2027, 1, 31),
            "{typed}"
        );
    }
}

#[test]
fn what_is_no_whole_day_is_refused() {
    for typed in [
        "",
        "2027",
        "31127",
        "30.2.2027",
        "March 2027",
        "1 jui 2027",
        "1.1.202",
    ] {
        assert!(day(typed, &options()).is_err(), "{typed}");
    }
}

#[test]
fn slashes_need_an_order_and_dots_do_not() {
    assert!(
        day("1/2/30", &options())
            .unwrap_err()
            .to_string()
            .contains("--dates dmy|mdy")
    );
    assert_eq!(day("1.2.30", &options()).unwrap(), date(2030, 2, 1));
    let american = Options {
        dates: Some(DateOrder::MonthFirst),
        ..options()
    };
    assert_eq!(day("1/2/30", &american).unwrap(), date(2030, 1, 2));
}

#[test]
fn a_name_folds_like_its_spelling_by_a_bank() {
    assert_eq!(
        folded(" Zoë MÜLLER-Weiß,  Rene\u{301}"),
        "zoe mueller weiss rene"
    );
}

#[test]
fn all_encodings_give_the_same_text() {
    let little: Vec<_> = "\u{feff}Jörg\r\n"
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    let big: Vec<_> = "Jörg\n".encode_utf16().flat_map(u16::to_be_bytes).collect();
    for bytes in [
        &little[..],
        &big,
        b"J\xf6rg\r",
        "\u{feff}Jo\u{308}rg\n".as_bytes(),
    ] {
        assert_eq!(text(bytes).unwrap(), "Jörg\n");
    }
}

#[test]
fn a_file_that_is_not_read_is_named_for_what_it_is() {
    for (bytes, cause) in [
        (&b"PK\x03\x04 xl/workbook.xml"[..], "xlsx"),
        (b"PK\x03\x04 vnd.oasis.opendocument", "ods"),
        (b"\xd0\xcf\x11\xe0", "xls"),
        (b"%PDF-1.7", "PDF"),
        (b":20:START\n:25:1/2\n", "MT940"),
        (b"J\xc3\xb6rg\nJ\xf6rg", "line 2"),
        (b"\n", "empty"),
        (&vec![b'a'; BYTES_MAX + 1], "32 MiB"),
    ] {
        let message = bank::read(bytes, 2, &options()).unwrap_err().to_string();
        assert!(message.contains(cause), "{message}");
    }
}
