use dctrl_import::bank::read;

use crate::{options, statement};

/// Wraps content in the elements of a path.
fn at(path: &str, content: &str) -> String {
    path.rsplit('/').fold(content.into(), |inner, name| {
        format!("<c:{name}>{inner}</c:{name}>")
    })
}

fn file(statements: &[&str]) -> String {
    let statements: String = statements
        .iter()
        .map(|content| at("Stmt", content))
        .collect();
    format!(
        "<c:Document xmlns:c='urn:camt'>\n{}</c:Document>",
        at("BkToCstmrStmt", &statements)
    )
}

fn entry(amount: &str, direction: &str, rest: &str) -> String {
    let booking = at("CdtDbtInd", direction) + &at("BookgDt/Dt", "2027-02-01");
    at(
        "Ntry",
        &format!("<c:Amt Ccy='EUR'>{amount}</c:Amt>{booking}{rest}"),
    )
}

fn part(amount: &str, debtor: &str) -> String {
    at(
        "NtryDtls/TxDtls",
        &(at("AmtDtls/TxAmt/Amt", amount) + &at("RltdPties/Dbtr/Pty/Nm", debtor)),
    )
}

#[test]
fn a_batch_is_split_only_if_it_adds_up() {
    let parts = part("2", "Ann") + &part("3.000", "Bob");
    let lines = statement(&file(&[
        &entry("5", "CRDT", &parts),
        &entry("6", "CRDT", &parts),
    ]));
    assert_eq!(
        lines[..2],
        ["1 2027-02-01 200EUR|Ann||", "2 2027-02-01 300EUR|Bob||"]
    );
    assert!(lines[2].starts_with("line 2: the 2 transfers"));
}

#[test]
fn a_reversal_names_the_debtor_and_includes_the_fee() {
    let reversal = entry("8", "DBIT", &(at("RvslInd", "true") + &part("5", "Ann")));
    assert_eq!(
        statement(&file(&[&reversal])),
        ["1 2027-02-01 -800EUR|Ann|||return"]
    );
}

#[test]
fn pending_entries_are_left_out_in_all_versions() {
    for path in ["Sts", "Sts/Cd"] {
        assert!(statement(&file(&[&entry("5", "CRDT", &at(path, "PDNG"))])).is_empty());
    }
}

#[test]
fn a_statement_without_entries_still_covers_its_period() {
    let file = file(&[&at("FrToDt/ToDtTm", "2027-02-07T23:59:59+01:00")]);
    assert_eq!(
        read(file.as_bytes(), 2, &options()).unwrap().until,
        Some(jiff::civil::date(2027, 2, 7))
    );
}

#[test]
fn deep_xml_does_not_overflow_the_stack() {
    let deep = "<a>".repeat(200_000) + &"</a>".repeat(200_000);
    assert!(statement(&file(&[&deep])).is_empty());
}

#[test]
fn a_download_that_broke_off_is_refused() {
    let file = file(&[&entry("5", "CRDT", "")]);
    assert!((0..file.len()).all(|end| read(&file.as_bytes()[..end], 2, &options()).is_err()));
}
