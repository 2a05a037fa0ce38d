use dctrl_import::Options;
use dctrl_import::members::{Row, read};
use jiff::civil::date;

use crate::options;

fn rows(file: &str) -> Vec<Row> {
    read(file.as_bytes(), &options()).unwrap().rows
}

#[test]
fn our_own_export_comes_back_whole() {
    let file = "member_id,number,name,mail,phone,address,born_on,iban,notes,plan,\
        reduction_percent,payer,groups,joined_on,left_on,standing,reference,open_sats\n\
        m1,007,Ann,a@example.org,'+49 1,\"Way 1, Ulm\",1990-01-02,de02 12,\"'=a\n\"\"b\"\"\",Full,\
        50,m2,\"wood shop, board\",2020-03-04,2026-05-06,left,R1,0";
    let list = read(file.as_bytes(), &options()).unwrap();
    let ann = Row {
        fob: String::new(),
        balance: String::new(),
        line: 2,
        id: "m1".into(),
        number: "007".into(),
        name: "Ann".into(),
        mail: "a@example.org".into(),
        phone: "+49 1".into(),
        address: "Way 1, Ulm".into(),
        iban: "DE0212".into(),
        notes: "=a\n\"b\"".into(),
        plan: "Full".into(),
        payer: "m2".into(),
        groups: vec!["wood shop".into(), "board".into()],
        reduction_percent: Some(50),
        born_on: Some(date(1990, 1, 2)),
        joined_on: Some(date(2020, 3, 4)),
        left_on: Some(date(2026, 5, 6)),
        has_left: true,
        ..Row::default()
    };
    assert_eq!(list.rows, [ann]);
    assert_eq!(list.ignored, ["reference", "open_sats"]);
}

#[test]
fn a_list_is_found_between_title_and_footer_with_any_separator() {
    let file = "sep=;\nMitglieder 2027\n;;\n;Nr.; NAME ;Vorname;Straße;Nr.;PLZ;Ort;Geb.;Eintritt\n\n\
        ;4;Roth;Jan;Weg;3;89073;Ulm;1.3.27;43893\nSumme;1\nStand: 1.2.2027";
    let jan = [Row {
        line: 6,
        number: "4".into(),
        name: "Jan Roth".into(),
        address: "Weg 3, 89073 Ulm".into(),
        born_on: Some(date(1927, 3, 1)),
        joined_on: Some(date(2020, 3, 3)),
        ..Row::default()
    }];
    for separator in [";", ",", "\t", "|"] {
        assert_eq!(rows(&file.replace(';', separator)), jan);
        assert_eq!(rows(&file.replace("sep=", "").replace(';', separator)), jan);
    }
}

#[test]
fn a_member_called_page_is_no_footer() {
    assert_eq!(rows("name,no\nPage,1\nPage 1 of 1").len(), 1);
}

#[test]
fn one_clear_date_decides_for_the_file_unless_another_contradicts_it() {
    let file = "name,joined\nA,1/2/2020\nB,1/31/2020\n";
    assert_eq!(rows(file)[0].joined_on, Some(date(2020, 1, 2)));
    assert!(rows(&format!("{file}C,31/1/2020"))[0].faults[0].contains("--dates"));
}

#[test]
fn a_row_has_all_its_faults() {
    assert_eq!(
        rows("name,born,joined,discount\n,2090-01-01,soon,0.5,more")[0]
            .faults
            .len(),
        5
    );
}

#[test]
fn a_stray_quote_swallows_no_row_in_silence() {
    for rest in ["", "\nBob,2", "\n\"Bob\",2\nCy,3"] {
        let file = format!("name,no\n\n\"Ann,1{rest}");
        let message = read(file.as_bytes(), &options()).unwrap_err().to_string();
        assert!(message.starts_with("line 3: a quote"), "{message}");
    }
    assert!(rows("name,no\n\"Ann,1\nBob\",2")[0].faults[0].contains("quote"));
}

#[test]
fn a_chosen_column_goes_first_and_a_wrong_choice_lists_the_right_ones() {
    let with = |field: &str, header: &str| {
        read(
            b"Name,Who\nx,Ann",
            &Options {
                columns: vec![(field.into(), header.into())],
                ..options()
            },
        )
    };
    assert_eq!(with("name", "who").unwrap().rows[0].name, "Ann");
    assert!(
        with("nick", "Who")
            .unwrap_err()
            .to_string()
            .contains("first_name")
    );
    assert!(
        with("name", "Wer")
            .unwrap_err()
            .to_string()
            .contains(r#""Name", "Who""#)
    );
}

#[test]
fn a_number_loses_its_point_and_a_ruled_line_is_no_member() {
    assert_eq!(
        rows("no,name\n12.0,Ann\n---,---\n```"),
        rows("no,name\n12,Ann")
    );
}
