//! Workbooks, archives, vCards and the exports of other programs.

mod oversized;
mod workbooks;

use std::io::{Cursor, Write};

use dctrl_import::members::{List, read};
use dctrl_import::{archive, text};
use jiff::civil::date;
use zip::{ZipWriter, write::SimpleFileOptions};

fn list(file: impl AsRef<[u8]>) -> List {
    read(file.as_ref(), &crate::options()).unwrap()
}

fn zip(files: &[(&str, &str)]) -> Vec<u8> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in files {
        zip.start_file(*name, SimpleFileOptions::default()).unwrap();
        zip.write_all(content.as_bytes()).unwrap();
    }
    zip.finish().unwrap().into_inner()
}

fn xlsx(rows: &str) -> Vec<u8> {
    xlsx_with(rows, "")
}

/// `after` follows the rows of each sheet.
fn xlsx_with(rows: &str, after: &str) -> Vec<u8> {
    let sheet = |rows| {
        format!(
            "<worksheet><dimension ref='A1:XFD1048576'/><sheetData>{rows}</sheetData>{after}</worksheet>"
        )
    };
    let link = |id, kind, target| {
        let kinds = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
        format!("<Relationship Id='{id}' Type='{kinds}/{kind}' Target='{target}'/>")
    };
    let links = |all| format!("<Relationships>{all}</Relationships>");
    let sheets =
        link("a", "worksheet", "worksheets/a.xml") + &link("b", "worksheet", "worksheets/b.xml");
    let book = "<workbook><sheets><sheet name='Now' r:id='a'/><sheet name='Old' r:id='b'/>\
        </sheets><calcPr fullCalcOnLoad='1'/></workbook>";
    let styles =
        "<styleSheet><cellXfs><xf numFmtId='0'/><xf numFmtId='14'/></cellXfs></styleSheet>";
    zip(&[
        (
            "_rels/.rels",
            &links(link("w", "officeDocument", "xl/workbook.xml")),
        ),
        ("xl/workbook.xml", book),
        ("xl/_rels/workbook.xml.rels", &links(sheets)),
        ("xl/styles.xml", styles),
        ("xl/worksheets/a.xml", &sheet(rows)),
        ("xl/worksheets/b.xml", &sheet("<row><c><v>1</v></c></row>")),
    ])
}

fn ods(rows: &str) -> Vec<u8> {
    let content = format!("<a><table:table table:name='Now'>{rows}</table:table></a>");
    zip(&[
        ("mimetype", "application/vnd.oasis.opendocument.spreadsheet"),
        ("META-INF/manifest.xml", "<a/>"),
        ("content.xml", &content),
    ])
}

#[test]
fn an_xlsx_keeps_its_row_numbers_days_and_digits_and_names_other_sheets() {
    let word = |text: &str| format!("<c t='str'><v>{text}</v></c>");
    let head = ["Name", "Address", "Joined", "Fob", "Balance", "Discount"]
        .map(word)
        .concat();
    let numbers = "<c s='1'><v>43893.5</v></c><c><v>1.23456789012E+11</v></c>\
        <c><v>0.30000000000000004</v></c><c><v>0.5</v></c>";
    let (eva, tom) = (word("Eva") + &word("Way 1\nUlm") + numbers, word("Tom"));
    let rows = format!("<row r='1'>{head}</row><row r='3'>{eva}</row><row r='4'>{tom}</row>");
    let List { rows, notes, .. } = list(xlsx(&rows));
    assert_eq!([rows[0].line, rows[1].line, rows.len()], [3, 4, 2]);
    let eva = &rows[0];
    assert_eq!(
        [&eva.address, &eva.fob, &eva.balance],
        ["Way 1, Ulm", "123456789012", "0.3"]
    );
    assert_eq!(
        (eva.joined_on, eva.reduction_percent),
        (Some(date(2020, 3, 3)), Some(50))
    );
    assert!(notes[0].contains("not \"Old\""), "{notes:?}");
    assert!(text(&xlsx("<row r='999999'><c r='XFD999999'><v>1</v></c></row>")).is_err());
}

#[test]
fn an_ods_may_repeat_empty_cells_without_end_but_not_filled_ones() {
    let row = |rows: u32, columns: u32, value: &str| {
        format!(
            "<table:table-row table:number-rows-repeated='{rows}'><table:table-cell \
             table:number-columns-repeated='{columns}' {value}/></table:table-row>"
        )
    };
    let day = "office:value-type='date' office:date-value='2020-03-03T10:00:00'";
    let file = ods(&(row(2, 1_024, "") + &row(1, 2, day) + &row(1_000_000, 1_024, "")));
    assert!(
        text(&file)
            .unwrap()
            .starts_with("\n\n\"2020-03-03\";\"2020-03-03\";")
    );
    let error = text(&ods(&row(90_000, 1_000, day))).unwrap_err();
    assert!(error.to_string().contains("cells"), "{error}");
}

#[test]
fn an_archive_gives_its_files_unless_it_is_too_large_or_encrypted() {
    let file = zip(&[("a.xml", "1"), ("__MACOSX/._a.xml", "2")]);
    assert_eq!(
        archive::files(&file).unwrap().unwrap(),
        [("a.xml".into(), b"1".to_vec())]
    );
    assert!(archive::files(&xlsx("")).is_none() && archive::files(b"a;b").is_none());
    let entry = file.windows(4).position(|it| it == b"PK\x01\x02").unwrap();
    for (at, byte, why) in [
        (27, 0x7f, "128 MiB"),
        (8, 1, "password"),
        (24, 0, "damaged"),
    ] {
        let mut file = file.clone();
        file[entry + at] = byte;
        let error = archive::files(&file).unwrap().unwrap_err();
        assert!(error.to_string().contains(why), "{error}");
    }
}

#[test]
fn vcards_of_all_versions_are_read() {
    let file = "BEGIN:VCARD\r\nVERSION:2.1\r\nN;CHARSET=UTF-8;ENCODING=QUOTED-PRINTABLE:M=C3=\r\n\
        =BCller;Eva\r\nTEL;CELL:0170 1\r\nPHOTO;ENCODING=BASE64:AA\r\nBB\r\n\r\nEND:VCARD\r\n\
        begin:vcard\nVERSION:4.0\nFN:Tom\n  Holt\nitem1.EMAIL:w@example.org\n\
        EMAIL;PREF=1:t@example.org\nADR;LABEL=\"a:b\":;;Way 1\\, rear;Ulm;;89073;\n\
        BDAY:19900412\nORG:Mill\nend:vcard\nBEGIN:VCARD\nEND:VCARD\n";
    let List { rows, ignored, .. } = list(file);
    assert_eq!([&rows[0].name, &rows[0].phone], ["Eva Müller", "0170 1"]);
    let tom = &rows[1];
    assert_eq!([&tom.name, &tom.mail], ["Tom Holt", "t@example.org"]);
    assert_eq!(tom.address, "Way 1, rear, 89073 Ulm");
    assert_eq!((tom.line, tom.born_on), (10, Some(date(1990, 4, 12))));
    assert!(tom.remarks[0].contains("w@example.org") && !rows[2].faults.is_empty());
    assert_eq!(ignored, ["PHOTO", "ORG"]);
    assert!(read(b"BEGIN:VCARD\nFN:Eva", &crate::options()).is_err());
}

#[test]
fn a_vcard_that_is_not_a_persons_needs_a_decision() {
    for (property, status) in [
        ("KIND:org", "org"),
        ("X-ABShowAs:COMPANY", "COMPANY"),
        ("X-ADDRESSBOOKSERVER-KIND:group", "group"),
        ("KIND:location", "location"),
        ("KIND:Individual", ""),
        ("X-ABShowAs:PERSON", ""),
    ] {
        let card = format!("BEGIN:VCARD\nFN:Mill\n{property}\nEND:VCARD\n");
        assert_eq!(list(&card).rows[0].unclear_status, status, "{property}");
    }
}

#[test]
fn other_programs_need_no_choice_of_columns() {
    for head in [
        "Given Name;Family Name;E-mail 1 - Value;Address 1 - City;Birthday",
        "First Name;Last Name;E-mail Address;Home City;Birthday",
        "mitglied_vorname;mitglied_name;mitglied_email;mitglied_ort;mitglied_geburtsdatum",
        "Vorname;Nachname;Primäre E-Mail;Stadt;Geburtsdatum",
        "Prénom;Nom;Adresse E-Mail;Ville;Date de naissance",
    ] {
        for born in ["--07-03", "0/0/00", "3.7.", "1990"] {
            let eva = list(format!("{head}\nEva;Holt;e@example.org;Ulm;{born}"))
                .rows
                .remove(0);
            assert_eq!(
                [eva.name, eva.mail, eva.address],
                ["Eva Holt", "e@example.org", "Ulm"]
            );
            assert_eq!((eva.born_on, eva.faults), (None, vec![]), "{born}");
        }
    }
    let owed = list("User ID,Last name,Membership level,Balance\n5,Holt,Full,20");
    let row = &owed.rows[0];
    assert_eq!([&row.number, &row.debt, &row.balance], ["5", "20", ""]);
}

#[test]
fn rough_cells_keep_nobody_out_and_nothing_is_dropped_unmentioned() {
    let List { rows, notes, .. } =
        list("Title\nName;;Mail;Eintritt\nEva;x;keine;2019\nSumme;1\nTom;;?;März 2020\nTotal;2");
    assert_eq!(
        [&rows[0].mail, &rows[1].mail, &rows[1].joined_within],
        ["", "", "2020-03"]
    );
    assert_eq!((rows.len(), rows[0].joined_on), (2, Some(date(2019, 1, 1))));
    assert_eq!(notes.len(), 4, "{notes:?}");
}
