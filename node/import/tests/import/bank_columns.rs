//! The columns of a table are found from what they hold, and never guessed silently.

use dctrl_import::{Options, bank};

use crate::bank_rows::{fates, read};
use crate::{options, statement};

fn choosing(columns: &[(&str, &str)]) -> Options {
    let columns = columns
        .iter()
        .map(|&(field, header)| (field.into(), header.into()));
    Options {
        columns: columns.collect(),
        ..options()
    }
}

fn fields(file: &str, options: &Options) -> String {
    let readings = bank::columns(file.as_bytes(), options).readings;
    let fields: Vec<_> = readings.iter().map(|it| it.field.unwrap_or("-")).collect();
    fields.join(" ")
}

#[test]
fn the_running_balance_proves_the_amount_and_its_way() {
    for (rows, columns, expected) in [
        (
            ["Ann,,40,310.75", "Rent,80,,230.75"],
            "debit credit balance",
            "4000 -8000",
        ),
        (
            ["Ann,40,,310.75", "Rent,,80,230.75"],
            "credit debit balance",
            "4000 -8000",
        ),
        (
            ["Ann,,40,300", "Bob,,40,340"],
            "debit credit balance",
            "4000 4000",
        ),
        (
            ["Ann,,40,300", "Bob,,40,260"],
            "credit debit balance",
            "-4000 -4000",
        ),
        (
            ["Ann,300,40", "Rent,220,-80"],
            "balance amount",
            "4000 -8000",
        ),
        (["Fee,6,300", "Rent,80,220"], "debit balance", "-600 -8000"),
        (
            ["Ann,,40,-300", "Rent,80,,-380"],
            "debit credit balance",
            "4000 -8000",
        ),
    ] {
        let mut rows = [0, 1].map(|at| format!("01/{}/2027,{}\n", 14 + at, rows[at]));
        assert_eq!(fates(&read(rows.concat())), expected, "{rows:?}");
        rows.reverse();
        let file = rows.concat();
        assert_eq!(
            fields(&file, &options()),
            format!("booked_on text {columns}")
        );
    }
}

#[test]
fn what_the_file_does_not_prove_is_in_doubt() {
    for (file, expected) in [
        (
            "2027-01-21,Refund,40.00,\n2027-01-22,Fee,6.00,",
            "-4000? -600?",
        ),
        ("2027-01-21,Refund,40.00\n2027-01-22,Fee,6.00", "4000? 600?"),
        ("2027-01-21,Ann,,40.00\n2027-01-22,Fee,6.00,", "4000? -600?"),
        (
            "2027-01-21,Ann,,?,-60\n2027-01-22,Fee,6,,-66",
            "-6000? -6600?",
        ),
        ("2027-01-21,Ann,,40.00,940.00", "4000?"),
        ("2027-01-21,Ann,40,100\n2027-01-21,Bob,-5,95", "4000 -500"),
        // On one day, this may be newest first and money out as well.
        (
            "2027-01-21,Ann,,40,100\n2027-01-21,Bob,,40,140",
            "4000? 4000?",
        ),
        ("2027-01-21,Ann,40.00,\n2027-01-22,Fee,,-6.00", "4000 -600"),
        ("2027-01-21,Ann,40.00,K\n2027-01-22,Fee,6.00,D", "4000 -600"),
        (
            "Date,Text,Amount\n2027-01-21,Shop,40\n2027-01-22,Thank you,+40",
            "4000? 4000?",
        ),
        (
            "2027-01-21,Ann,,17,40\n2027-01-22,Fee,,23,-6",
            "4000? -600?",
        ),
        (
            "Date,Amount,Way,Balance\n2027-01-21,40,I,100\n2027-01-22,6,O,94",
            "4000? 600?",
        ),
    ] {
        assert_eq!(fates(&read(file)), expected, "{file}");
    }
}

#[test]
fn the_advice_in_a_doubt_settles_it() {
    let file = "2027-01-21,Refund,40.00,\n2027-01-22,Fee,6.00,";
    let doubt = read(file).transfers[0].doubt.clone().unwrap();
    assert!(
        doubt.contains("--column debit=3 --column credit=4"),
        "{doubt}"
    );
    for (debit, credit, expected) in [("3", "4", "-4000 -600"), ("4", "3", "4000 600")] {
        let options = choosing(&[("debit", debit), ("credit", credit)]);
        assert_eq!(
            fates(&bank::read(file.as_bytes(), 2, &options).unwrap()),
            expected
        );
    }
}

#[test]
fn a_choice_overrides_what_the_values_say() {
    let file = "2027-01-21,Ann,40,100\n2027-01-22,Bob,-5,95";
    let options = choosing(&[("amount", "4"), ("text", "")]);
    assert_eq!(fields(file, &options), "booked_on - - amount");
}

#[test]
fn unknown_headers_are_understood_by_their_values() {
    for file in [
        "As of 20270120093000\n\nCard,Transaction Type,Date Posted, \
         Transaction Amount,Description\n\n\
         '5000000000000001',CREDIT,20270114,40.0,Dues Ann",
        "Date, Transaction Details, Funds Out, Funds In\n01/14/2027,Dues Ann,,40.00",
        "Konto;1\nDag;Hva;Inn på konto;Ut fra konto\n14.01.2027;Dues Ann;40,00;",
        "Tila;14.01.2027;135,00\nPäivä;Viesti;Määrä;Jää\n\
         14.1.2027;Dues Ann;40;140\n15.1.2027;x;-5;135",
        "Date;Particulars;Debit;Other way\n14.01.2027;Dues Ann;;40\n15.01.2027;x;5;",
        "20270114120000[0:GMT],Dues Ann,40\n20270115120000[0:GMT],x,-5",
        "Club account\n2027-01-14,Dues Ann,40\n2027-01-15,x,-5",
    ] {
        let read = read(file);
        let it = &read.transfers[0];
        let found = format!("{} {} {} {:?}", it.booked_on, it.amount, it.text, it.doubt);
        assert_eq!(found, "2027-01-14 4000 Dues Ann None", "{file}");
        assert_eq!(read.faults, [""; 0]);
    }
}

#[test]
fn a_header_that_is_a_currency_names_that_of_its_amounts() {
    let file = "Account Type,Account Number,Transaction Date,Cheque Number,Description 1,\
        Description 2,CAD$,USD$\nChequing,00010-7654321,01/14/2027,,DEPOSIT,R1,40.00,,\n\
        Savings,00010-1234567,01/15/2027,12,CHEQUE,,,-5,";
    assert_eq!(
        statement(file),
        [
            "2 2027-01-14 4000CAD|||DEPOSIT R1",
            "3 2027-01-15 -500USD|||CHEQUE"
        ]
    );
    assert_eq!(fates(&read(file)), "4000 -500");
    assert_eq!(read(file).transfers[1].account, "101234567");
}

#[test]
fn the_email_address_is_that_of_the_other_party() {
    for (columns, cells) in [
        ("Amount,Customer Email", "5,Ann@Example.org"),
        ("Amount,Contact", "5,ann@example.org"),
        (
            "Gross,From Email Address,To Email Address",
            "5,ann@example.org,club@example.org",
        ),
        (
            "Gross,From Email Address,To Email Address",
            "-5,club@example.org,ann@example.org",
        ),
    ] {
        let read = read(format!("Date,{columns}\n2027-01-14,{cells}"));
        assert_eq!(read.transfers[0].email, "ann@example.org", "{cells}");
    }
}

#[test]
fn a_cheque_that_bounced_is_a_return() {
    let is_return = |column, text, amount| {
        read(format!("Date,{column},Amount\n2027-01-14,{text},{amount}")).transfers[0].is_return
    };
    for text in [
        "NSF CHEQUE ANN",
        "RETURNED ITEM",
        "Chèque sans provision",
        "Dishonoured cheque",
        "Bounced check",
        "Non-sufficient funds",
    ] {
        assert!(
            is_return("Description", text, -40) && is_return("Name", text, -40),
            "{text}"
        );
        assert!(!is_return("Description", text, 40), "{text}");
    }
    assert!(!is_return("Description", "TRANSFER", -40));
}

#[test]
fn purchases_by_credit_card_are_not_taken_for_income() {
    for (header, second, expected) in [
        ("Card Member", "REFUND,-5,A FINCH", 500),
        ("Kartennummer", "GLUE,5,XXXX 1234", -500),
        ("Note", "PAYMENT RECEIVED - THANK YOU,-5,", 500),
    ] {
        let file = format!(
            "Date,Description,Amount,{header}\n2027-01-14,SOLDER,40,ANN\n2027-01-15,{second}"
        );
        assert!(read(&file).transfers[0].doubt.is_some(), "{file}");
        let corrected = bank::read(file.as_bytes(), 2, &choosing(&[("debit", "Amount")])).unwrap();
        let found = corrected
            .transfers
            .into_iter()
            .map(|it| (it.amount, it.doubt));
        assert_eq!(Vec::from_iter(found), [(-4_000, None), (expected, None)]);
    }
    let signed = read("Date,Description,Amount,Card No.\n2027-01-14,SOLDER,-40,1234");
    assert_eq!(signed.transfers[0].doubt, None);
    let of_bank = read("Date,Text,Amount,Merchant\n2027-01-14,Dues,40,\n2027-01-15,Glue,-5,Shop");
    assert_eq!(of_bank.transfers[0].doubt, None);
    let rows = [
        "Dues,40",
        "Dues,40",
        "Rent,-50",
        "Payment with a thank you,-5",
    ];
    let rows = rows.map(|row| format!("\n2027-01-14,{row}")).concat();
    assert!(!read(format!("Date,Text,Amount{rows}")).is_of_card);
}

#[test]
fn a_file_whose_columns_are_a_guess_does_not_show_that_all_dues_are_in() {
    let file = "2027-01-14,Ann,40,\n2027-01-15,Bob,6,";
    assert!(read(file).incomplete.is_some());
    let confirmed = choosing(&[("debit", "3"), ("credit", "4")]);
    assert_eq!(
        bank::read(file.as_bytes(), 2, &confirmed)
            .unwrap()
            .incomplete,
        None
    );
}
