//! What becomes of each row of a table.

use dctrl_import::bank::{self, Statement};

use crate::{options, statement};

pub(crate) fn read(file: impl AsRef<[u8]>) -> Statement {
    bank::read(file.as_ref(), 2, &options()).unwrap()
}

/// Per line: the amount, with `?` for a doubt, or `-` if it is passed over.
pub(crate) fn fates(read: &Statement) -> String {
    assert_eq!(read.faults, [""; 0]);
    let transfers = read.transfers.iter().map(|it| {
        let mark = if it.doubt.is_some() { "?" } else { "" };
        (it.line, format!("{}{mark}", it.amount))
    });
    let passed = read.passed_over.iter().map(|it| (it.0, "-".into()));
    let mut all: Vec<_> = transfers.chain(passed).collect();
    all.sort();
    assert!(all.windows(2).all(|two| two[0].0 < two[1].0), "{all:?}");
    all.into_iter().map(|it| it.1).collect::<Vec<_>>().join(" ")
}

pub(crate) const PAYPAL: &str = "Date,Name,Type,Status,Gross,Fee,Net,Transaction ID,\
    Note,Balance Impact\n\
    2027-02-01,Ann,Mobile Payment,Completed,9.00,-0.50,8.50,A,R1,Credit\n\
    2027-02-01,Ann,Invoice Sent,Paid,9.00,0.00,9.00,B,R1,Memo\n\
    2027-02-01,Bob,Website Payment,Denied,9.00,0.00,9.00,C,R2,Credit\n\
    2027-02-01,Bob,Website Payment,Held,9.00,0.00,9.00,D,R2,Credit\n\
    2027-02-01,,General Currency Conversion,Completed,9.00,0.00,9.00,E,,Credit\n\
    2027-02-02,Ann,Payment Refund,Completed,-9.00,0.15,-8.85,F,,Debit\n\
    2027-02-01,Ann,Mobile Payment,Completed,9.00,-0.50,8.50,A,R1,Credit";

#[test]
fn paypal_pays_only_by_completed_payments() {
    let read = read(PAYPAL);
    assert_eq!(fates(&read), "900 - - 900? 900? -900 -");
    let (paid, refund) = (&read.transfers[0], &read.transfers[3]);
    assert_eq!((paid.fee, &*paid.text), (50, "R1"));
    assert_eq!((refund.fee, refund.is_return), (0, true));
    assert!(read.incomplete.unwrap().contains("PayPal"));
}

#[test]
fn paypal_is_read_in_other_languages() {
    for file in [
        "Datum;Typ;Status;Brutto;Gebühr;Hinweis\n1.2.27;Handyzahlung;Abgeschlossen;9,00;-0,50;R1\n\
         1.2.27;Handyzahlung;Storniert;9,00;0;R\n1.2.27;Rechnung gesendet;Bezahlt;9,00;0;R",
        "Date;Type;État;Avant commission;Commission;Remarque\n\
         1.2.27;Paiement standard;Terminé;9,00;-0,50;R1\n1.2.27;Paiement;Annulé;9,00;0;R\n\
         1.2.27;Demande de paiement;Terminé;9,00;0;R",
        "Datum;Type;Status;Bruto;Kosten;Onderwerp\n\
         1.2.27;Algemene betaling;Voltooid;9,00;-0,50;R1\n\
         1.2.27;Betaling;In behandeling;9,00;0;R\n1.2.27;Betaling;Terugbetaald;9,00;0;R",
    ] {
        let read = read(file);
        assert_eq!(fates(&read), "900 - 900?", "{file}");
        assert_eq!(
            (read.transfers[0].fee, &*read.transfers[0].text),
            (50, "R1")
        );
    }
}

#[test]
fn stripe_doubts_what_was_refunded_disputed_or_not_captured() {
    let payments = "id,Created date (UTC),Amount,Amount Refunded,Captured,Fee,Status,\
        Dispute Status\n\
        ch_a,2027-02-01 10:00:00,9.00,0.00,true,0.40,Paid,\nch_b,2027-02-01,9.00,1.00,true,,Paid,\n\
        ch_c,2027-02-01,9.00,0.00,false,,Paid,\nch_d,2027-02-01,9.00,0.00,true,,Paid,lost\n\
        ch_e,2027-02-01,9.00,0.00,false,,Failed,";
    assert_eq!(fates(&read(payments)), "900 900? 900? 900? -");
    assert_eq!(read(payments).transfers[0].fee, 40);
    let balance = "id,Type,Source,Amount,Fee,Net,Created (UTC)\n\
        txn_a,charge,ch_a,9.00,0.40,8.60,2027-02-01\n\
        txn_b,adjustment,du_a,9.00,-15.00,24.00,2027-02-01";
    assert_eq!(fates(&read(balance)), "900 900?");
    assert_eq!(read(balance).transfers[1].fee, 0);
}

#[test]
fn a_status_must_be_known_whatever_its_column_is_called() {
    let file = "Date;Amount;Status of payment\n1.2.27;1;Posted\n1.2.27;2;not booked\n1.2.27;3;";
    assert_eq!(fates(&read(file)), "100 200? 300?");
}

#[test]
fn no_row_and_no_column_goes_unmentioned() {
    let file = "Konto;DE89 3704 0044 0532 0130 00\nZeitraum;01.02.2027 - 05.02.2027\n\
        Buchungstag;Betrag;IBAN / Kontonummer;Farbe;Text\n2.2.27;5,00;DE2;rot\nKontostand;5,00\n\
        Vorgemerkte Umsätze\n3.2.27;6,00;DE2;rot\nSumme;11,00";
    let read = read(file);
    assert_eq!(fates(&read), "500 - - 600? -");
    assert_eq!(read.transfers[0].iban, "DE2");
    assert_eq!(read.ignored, ["Farbe"]);
    assert_eq!(read.accounts, ["DE89370400440532013000"]);
    assert_eq!(read.since, "2027-02-01".parse().ok());
    assert_eq!((read.layout.len(), read.incomplete), (32, None));
}

#[test]
fn a_return_is_known_by_its_reason_or_text_and_names_the_debit() {
    for (columns, cells, original) in [
        ("Omschrijving;Reden retour", "Dues;MD06", None),
        ("Libellé", "PRELEVEMENT IMPAYÉ R1", None),
        ("Auslagenersatz Ruecklastschrift", "2,50", Some(900)),
        ("Text;Ursprungsbetrag", "Retoure R1;9,00", Some(900)),
        ("Text", "Retoure R1 OAMT+9,00", Some(900)),
    ] {
        let it = &read(format!("Datum;Betrag;{columns}\n1.2.27;-11,50;{cells}")).transfers[0];
        assert_eq!((it.is_return, it.original), (true, original), "{columns}");
    }
}

#[test]
fn swiss_banks_have_two_columns_and_list_the_parts_of_a_sum() {
    let file = "Datum;Gutschrift in CHF;Lastschrift in CHF\n1.2.27;9.00;\n1.2.27;;-4.00";
    assert_eq!(
        statement(file),
        ["2 2027-02-01 900CHF|||", "3 2027-02-01 -400CHF|||"]
    );
    let file = "Booking date;Debit;Credit;Individual amount;Transaction no.;Description1\n\
        2027-02-01;;9.00;;X;Sum\n;;;4.50;X;R1\n;;;4.50;X;R1\n2027-02-02;;9.00;;Y;Sum\n;;;4.00;Y;R2";
    assert_eq!(fates(&read(file)), "- 450 450 900? -");
}

#[test]
fn a_running_balance_shows_that_rows_are_missing() {
    let file = |last| format!("Date;Amount;Balance\n1.2.27;5;15\n2.2.27;5;20\n3.2.27;5;{last}");
    assert!(read(file(25)).incomplete.is_none());
    assert!(read(file(32)).incomplete.is_some());
}

pub(crate) const HEADLESS: &str = "123456789\tEUR\t20270201\t1,00\t10,00\t20270201\t9,00\t\
    IBAN: NL91ABNA0417164300 R1\n\
    123456789\tEUR\t20270202\t10,00\t6,00\t20270202\t-4,00\tShop";

#[test]
fn columns_without_a_header_are_known_by_their_values() {
    assert_eq!(
        statement(HEADLESS)[0],
        "1 2027-02-01 900EUR||NL91ABNA0417164300|IBAN: NL91ABNA0417164300 R1"
    );
    assert_eq!(read(HEADLESS).accounts, ["123456789"]);
    let file = "\"01/31/2027\",\"9.00\",\"*\",\"\",\"ZELLE R1\"";
    assert_eq!(statement(file), ["1 2027-01-31 900|||ZELLE R1"]);
}

#[test]
fn two_columns_that_could_be_the_amount_need_a_choice() {
    let (file, mut options) = (b"1.2.27;R1;9,00;7,00", options());
    let refusal = bank::read(file, 2, &options).unwrap_err().to_string();
    assert!(refusal.contains("amount"), "{refusal}");
    assert_eq!(bank::columns(file, &options).readings[2].header, "3");
    options.columns.push(("amount".into(), "3".into()));
    assert_eq!(
        bank::read(file, 2, &options).unwrap().transfers[0].amount,
        900
    );
}

#[test]
fn a_text_may_go_on_in_the_rows_below() {
    let read = read("Date,Text,Amount\n2027-02-01,TRANSFER,5\n,Ann\n,R1\n,Pending\n2027-02-02,x,6");
    assert_eq!(fates(&read), "500 - - - 600?");
    assert_eq!(read.transfers[0].text, "TRANSFER Ann R1");
}
