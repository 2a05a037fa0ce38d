use crate::statement;

#[test]
fn an_amount_is_read_however_it_is_written() {
    for amount in [
        "-1.234,50",
        "-1,234.5",
        "1'234.50-",
        "($1,234.50)",
        "−1 234,500",
        "1234,5 S",
    ] {
        assert_eq!(
            statement(&format!("Date;Amount\n1.2.27;{amount}")),
            ["2 2027-02-01 -123450|||"]
        );
    }
}

#[test]
fn a_doubtful_amount_is_a_fault_with_its_line() {
    for amount in [
        "1.234",
        "0.001",
        "1e5",
        "1.2.3",
        "5k",
        "",
        "99999999999999999999",
    ] {
        assert!(
            statement(&format!("Date;Amount\n1.2.27;{amount}"))[0].starts_with("line 2: "),
            "{amount}"
        );
    }
}

#[test]
fn sparkasse_marks_returns_and_pending_rows() {
    let file = "Auftragskonto;Buchungstag;Buchungstext;Verwendungszweck;\
        Beguenstigter/Zahlungspflichtiger;Kontonummer/IBAN;Betrag;Waehrung;Info\n\
        DE1;02.02.27;GUTSCHRIFT;R2;Bob;DE3;5,00;EUR;Umsatz vorgemerkt\n\
        DE1;01.02.27;LS RUECKBELASTUNG;R1;Ann;DE2;-23,00;EUR;Umsatz gebucht";
    assert_eq!(statement(file), ["3 2027-02-01 -2300EUR|Ann|DE2|R1|return"]);
}

#[test]
fn dkb_names_the_other_party_by_the_sign() {
    let file = "Girokonto;DE1\nBuchungsdatum;Zahlungspflichtige*r;Zahlungsempfänger*in;Betrag (€)\n\
        01.02.27;Ann;Club;1.000\n01.02.27;Club;Shop;-2,5";
    assert_eq!(
        statement(file),
        [
            "3 2027-02-01 100000EUR|Ann||",
            "4 2027-02-01 -250EUR|Shop||"
        ]
    );
}

#[test]
fn ing_has_its_table_below_the_details_of_the_account() {
    let file = "IBAN;DE1\nSaldo;9,00;EUR\n\n\
        Buchung;Valuta;Auftraggeber/Empfänger;Verwendungszweck;Saldo;Währung;Betrag;Währung\n\
        01.02.2027;02.02.2027;Ann;R1;9,00;EUR;5,00;EUR";
    assert_eq!(statement(file), ["5 2027-02-01 500EUR|Ann||R1"]);
}

#[test]
fn volksbank_has_signs_without_a_header_and_balances_as_rows() {
    let file = "Buchungstag;Empfänger/Zahlungspflichtiger;Kundenreferenz;Umsatz; \n\
        01.02.2027;Shop;\"a\nb\";5,00;S\n01.02.2027;;Endsaldo;9,00;H";
    assert_eq!(statement(file), ["2 2027-02-01 -500|Shop||a b"]);
}

#[test]
fn revolut_counts_a_transfer_once_it_is_completed() {
    let file = "Started Date,Completed Date,Description,Amount,Currency,State\n\
        2027-01-31 9:00,2027-02-01 9:00,Ann,5,EUR,COMPLETED\n2027-02-01 9:00,,Bob,5,EUR,PENDING";
    assert_eq!(statement(file), ["2 2027-02-01 500EUR|||Ann"]);
}

#[test]
fn wise_counts_what_arrived() {
    let file = "Direction,Finished on,Source name,Source amount (after fees),Source currency,\
        Target name,Target amount (after fees),Target currency\nIN,2027-02-01,Ann,6,USD,Club,5,EUR";
    assert_eq!(statement(file), ["2 2027-02-01 500EUR|Ann||"]);
}

#[test]
fn a_debit_goes_out_with_or_without_a_minus() {
    for debit in ["£5.00", "-£5.00"] {
        let file = format!("Date,Paid out,Paid in\n31/01/2027,{debit},\n01/02/2027,0.00,£7");
        assert_eq!(
            statement(&file),
            ["2 2027-01-31 -500GBP|||", "3 2027-02-01 700GBP|||"]
        );
    }
}
