//! MT940, OFX and archives, and what a statement says about its own completeness.

use std::io::{Cursor, Write};

use dctrl_import::bank;

use crate::bank_rows::{HEADLESS, PAYPAL, fates, read};
use crate::{options, statement};

pub(crate) const MT940: &str = ":20:STARTUMS\n:25:37040044/0532013000\n\
    :28C:1/1\n:60F:C261230EUR10,00\n\
    :61:2612310102CR9,NTRFNONREF\n:86:166?00GUTSCHRIFT?20EREF+NOTPROVIDED?21SVWZ+Dues RF74\n\
    0000?220001?31DE02120300000000202051?32Ann Mül?33ler\n\
    :61:2701030103DR11,50NRTINONREF\n:86:109?00RETOURE?20COAM+2,50?21OAMT+9,00?22SVWZ+R1\n\
    :62F:C270104EUR7,50\n-\n";
pub(crate) const OFX: &str = "OFXHEADER:100\n\n<OFX><STMTRS><CURDEF>EUR\
    <BANKACCTFROM><ACCTID>0532013000\n\
    </BANKACCTFROM><BANKTRANLIST><DTSTART>20270101<DTEND>20270105\n\
    <STMTTRN><TRNTYPE>CREDIT<DTPOSTED>20270102120000[-5:EST]<TRNAMT>9.00<FITID>a\n\
    <NAME>Ann &amp; Bo<MEMO>R1</STMTTRN></BANKTRANLIST></STMTRS></OFX>";

pub(crate) fn camt(kind: &str, head: &str, content: &str) -> String {
    format!(
        "<?xml version='1.0'?>\n<Document><BkToCstmrX><GrpHdr>{head}</GrpHdr><{kind}><Acct><Id>\
         <IBAN>DE89370400440532013000</IBAN></Id></Acct>{content}</{kind}></BkToCstmrX></Document>"
    )
}

pub(crate) fn balances(day: u8, opening: u8, closing: u8) -> String {
    let one = |(code, amount)| {
        format!(
            "<Bal><Tp><CdOrPrtry><Cd>{code}</Cd></CdOrPrtry></Tp><Amt>{amount}</Amt>\
             <CdtDbtInd>CRDT</CdtDbtInd><Dt><Dt>2027-02-0{day}</Dt></Dt></Bal>"
        )
    };
    [("OPBD", opening), ("CLBD", closing)].map(one).concat()
}

pub(crate) fn entry(amount: u8, rest: &str) -> String {
    format!(
        "<Ntry><Amt Ccy='EUR'>{amount}</Amt><CdtDbtInd>CRDT</CdtDbtInd>\
         <BookgDt><Dt>2027-02-01</Dt></BookgDt>{rest}</Ntry>"
    )
}

pub(crate) fn part(amount: u8, name: &str) -> String {
    format!(
        "<NtryDtls><TxDtls><Amt>{amount}</Amt><RltdPties><Dbtr><Nm>{name}</Nm></Dbtr></RltdPties>\
         </TxDtls></NtryDtls>"
    )
}

fn zip(files: &[(&str, &str)]) -> Vec<u8> {
    let mut writer = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in files {
        writer
            .start_file(*name, zip::write::SimpleFileOptions::default())
            .unwrap();
        writer.write_all(content.as_bytes()).unwrap();
    }
    writer.finish().unwrap().into_inner()
}

#[test]
fn mt940_has_german_subfields() {
    assert_eq!(
        statement(MT940),
        [
            "5 2027-01-02 900EUR|Ann Müller|DE02120300000000202051|Dues RF7400000001",
            "8 2027-01-03 -1150EUR|||R1|return"
        ]
    );
    let read = read(MT940);
    assert_eq!(
        (read.transfers[1].original, read.incomplete),
        (Some(900), None)
    );
    assert_eq!(read.accounts, ["37040044/532013000"]);
    assert_eq!(read.since, "2026-12-31".parse().ok());
}

#[test]
fn mt940_has_dutch_tags_and_reversals() {
    let file = "{1:F01X}{4:\n:20:1\n:25:NL69INGB0123456789EUR\n:60F:C270131EUR0,\n\
        :61:270201C9,00NTRFEREF\n:86:/EREF/E1//CNTP/NL91ABNA0417164300/ABNANL2A/Ann///REMI/US\n\
        TD//R1/\n:61:270201RC9,00N541NONREF\nNL91ABNA0417164300\n:86:/ORDP//NAME/Ann/REMI/R1\n\
        :62F:C270201EUR0,\n-}";
    assert_eq!(
        statement(file),
        [
            "5 2027-02-01 900EUR|Ann|NL91ABNA0417164300|R1 E1",
            "8 2027-02-01 -900EUR|Ann|NL91ABNA0417164300|R1|return"
        ]
    );
    assert_eq!(read(file).accounts, ["NL69INGB0123456789"]);
}

#[test]
fn ofx_is_read_in_both_versions() {
    let xml = "<?xml version='1.0'?><?OFX VERSION='211'?><OFX><STMTRS><CURDEF>EUR</CURDEF><STMTTRN>\
        <DTPOSTED>20270102</DTPOSTED><TRNAMT>+9,00</TRNAMT><NAME>Ann &amp; Bo</NAME>\
        <MEMO>R1</MEMO></STMTTRN><STMTTRNP><TRNAMT>1</TRNAMT></STMTTRNP></STMTRS></OFX>";
    for file in [OFX, xml] {
        assert_eq!(statement(file), ["1 2027-01-02 900EUR|Ann & Bo||R1"]);
        assert_eq!(read(file).incomplete, None);
    }
    assert_eq!(fates(&read(xml)), "900 -");
    assert_eq!(read(OFX).accounts, ["532013000"]);
}

#[test]
fn a_statement_says_why_it_is_incomplete() {
    let page = |number, is_last| {
        let head =
            format!("<MsgPgntn><PgNb>{number}</PgNb><LastPgInd>{is_last}</LastPgInd></MsgPgntn>");
        camt("Stmt", &head, &entry(5, ""))
    };
    let day = |day, opening| camt("Stmt", "", &balances(day, opening, opening));
    for (file, cause) in [
        (page(1, false), "pages"),
        (page(2, true), "pages"),
        (MT940.replace(":62F:", ":62M:"), "pages"),
        (MT940.replace("EUR7,50", "EUR8,50"), "closing balance"),
        (MT940.replace(":62F:C270104EUR7,50", ""), "breaks off"),
        (OFX.replace("</STMTRS></OFX>", ""), "breaks off"),
        (day(1, 5) + &day(3, 6), "between"),
        (camt("Ntfctn", "", &entry(5, "")), "camt.054"),
    ] {
        assert!(
            read(&file).incomplete.is_some_and(|it| it.contains(cause)),
            "{file}"
        );
    }
    assert_eq!(read(day(1, 5) + &day(3, 5)).incomplete, None);
    let both = read(page(2, true) + &page(1, false));
    assert_eq!((&*fates(&both), both.incomplete), ("500 500", None));
}

#[test]
fn a_camt_entry_must_be_known_to_be_booked() {
    let entries =
        ["BOOK", "PDNG", "<Prtry>HELD</Prtry>"].map(|it| entry(5, &format!("<Sts>{it}</Sts>")));
    assert_eq!(
        fates(&read(camt("Stmt", "", &entries.concat()))),
        "500 - 500?"
    );
}

#[test]
fn a_returned_camt_entry_names_the_debit() {
    for details in [
        "<AmtDtls><InstdAmt><Amt>9</Amt></InstdAmt></AmtDtls>",
        "<Chrgs><Amt>3</Amt></Chrgs>",
    ] {
        let rest =
            format!("<NtryDtls><TxDtls>{details}<RtrInf><Rsn/></RtrInf></TxDtls></NtryDtls>");
        let file = camt("Stmt", "", &entry(12, &rest).replace("CRDT", "DBIT"));
        assert_eq!(read(file).transfers[0].original, Some(900));
    }
}

#[test]
fn overlapping_statements_give_the_money_once_and_twins_twice() {
    let ann = entry(5, &part(5, "Ann"));
    let (one, two) = (camt("Stmt", "", &ann), camt("Stmt", "", &ann.repeat(2)));
    let read = read(zip(&[("a.xml", &one), ("b.xml", &two), ("c.pdf", "%PDF")]));
    assert_eq!((&*fates(&read), &read.incomplete), ("500 - 500 -", &None));
    assert!(read.passed_over[1].1.contains("c.pdf"));
}

#[test]
fn an_archive_with_a_damaged_statement_is_incomplete() {
    let read = read(zip(&[("a.sta", MT940), ("b.xml", "<BkToCstmrStmt>")]));
    assert!(read.incomplete.unwrap().contains("b.xml"));
    assert!(bank::read(&zip(&[("a.pdf", "%PDF")]), 2, &options()).is_err());
}

#[test]
fn a_notice_replaces_the_sum_that_it_details() {
    let sum = camt("Stmt", "", &(balances(1, 0, 9) + &entry(9, "")));
    let (ann, bob) = (part(4, "Ann"), part(5, "Bob"));
    for (entries, expected) in [
        (entry(9, &format!("{ann}{bob}")), "- 400 500"),
        (entry(4, &ann) + &entry(5, &bob), "- 400 500"),
        (entry(4, &ann), "900 400?"),
    ] {
        let read = read(zip(&[
            ("53.xml", &sum),
            ("54.xml", &camt("Ntfctn", "", &entries)),
        ]));
        assert_eq!((&*fates(&read), read.incomplete), (expected, None));
    }
}

#[test]
fn truncated_and_mutated_files_never_panic() {
    let xml = camt(
        "Stmt",
        "",
        &(balances(1, 0, 9) + &entry(9, &(part(4, "A") + &part(5, "B")))),
    );
    let mut seed = 49_u64;
    let mut below = |bound: usize| {
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (seed >> 33) as usize % bound
    };
    let pieces = [
        "",
        "ü",
        "€",
        "\n",
        "?",
        "/",
        "-",
        ",",
        "<",
        "\"",
        "0",
        "92233720368547758",
    ];
    for file in [MT940, OFX, PAYPAL, HEADLESS, &xml.repeat(2)] {
        for _ in 0..120 {
            let mut letters: Vec<_> = file.chars().map(String::from).collect();
            for _ in 0..below(6) {
                let at = below(letters.len());
                letters[at] = pieces[below(pieces.len())].into();
            }
            letters.truncate(below(2 * letters.len()));
            let _ = bank::read(letters.concat().as_bytes(), 2, &options());
        }
    }
}
