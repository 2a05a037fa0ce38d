//! The balances of each day, and the account and id of each transfer.

use crate::bank_formats::{MT940, OFX, balances, camt, entry, part};
use crate::bank_rows::{fates, read};

/// The day of the month with its opening and closing balance, in whole units.
fn days(file: impl AsRef<[u8]>) -> String {
    let balances = read(file).balances;
    let each = balances
        .iter()
        .map(|it| format!("{}:{}>{}", it.day.day(), it.opening / 100, it.closing / 100));
    each.collect::<Vec<_>>().join(" ")
}

fn table(rows: &str) -> String {
    let rows = rows
        .split(' ')
        .map(|row| row.replacen(';', ".2.27;", 1) + "\n");
    format!("Date;Amount;Balance\n{}", rows.collect::<String>())
}

#[test]
fn a_running_balance_is_read_in_any_order_and_once_a_day() {
    for rows in [
        "1;5;15 1;7;22 2;-2;20 3;4;24 3;-4;20",
        "3;-4;20 3;4;24 2;-2;20 1;7;22 1;5;15",
        "3;4;24 3;-4;20 2;-2;20 1;5;15 1;7;22",
        "1;5; 1;7;22 2;-2;20 3;4; 3;-4;20",
        "1;5;22 1;7;22 2;-2;20 3;4;20 3;-4;20",
        "1;5;15 2;-2;13 1;7;20 3;4;24 3;-4;20",
    ] {
        assert_eq!(days(table(rows)), "1:10>22 2:22>20 3:20>20", "{rows}");
        assert_eq!(read(table(rows)).incomplete, None, "{rows}");
    }
}

#[test]
fn a_balance_that_skips_is_given_as_the_bank_states_it() {
    for (rows, expected) in [
        ("1;5;15 2;5;20 3;5;32", "1:10>15 2:15>20 3:27>32"),
        ("2;5;32 2;5;20 1;5;15", "1:10>15 2:15>32"),
    ] {
        assert_eq!(days(table(rows)), expected);
        assert!(read(table(rows)).incomplete.is_some());
    }
}

#[test]
fn no_balance_is_given_that_the_file_does_not_prove() {
    for file in [
        table("1;5; 2;5;"),
        table("1;5;70 2;6;70"),
        table("1;5;15 1;-5;10"),
        "Date;Amount;Currency;Balance\n1.2.27;5;EUR;15\n2.2.27;5;USD;5".into(),
        "Date;Amount;Account;Balance\n1.2.27;5;Bar;15\n2.2.27;5;Shop;5".into(),
    ] {
        assert_eq!(days(&file), "", "{file}");
    }
}

#[test]
fn rows_give_the_opening_and_closing_balance() {
    let file = |closing| {
        format!(
            "Date;Text;Amount\n1.2.27;Beginning balance as of 1.2.27;10\n2.2.27;Ann;5\n\
             3.2.27;Bob;5\n9.2.27;Closing balance;{closing}"
        )
    };
    assert_eq!(days(file(20)), "2:10>15 3:15>20 9:20>20");
    assert_eq!(days(file(27)), "2:10>15 3:15>20 9:20>27");
    assert_eq!(read(file(20)).until, "2027-02-03".parse().ok());
    assert!(read(file(27)).incomplete.is_some());
}

#[test]
fn each_account_has_its_own_balance_and_fees_count() {
    let file = "Date;Account;Amount;Fee;Balance\n1.2.27;22222;5;1;14\n1.2.27;11111;5;0;105";
    assert_eq!(days(file), "1:100>105 1:10>14");
    let read = read(file);
    assert_eq!(
        [&read.transfers[0].account, &read.balances[0].account],
        ["22222", "11111"]
    );
}

#[test]
fn a_balance_shows_that_two_alike_rows_were_both_booked() {
    let file = "Date;Id;Amount;Balance\n1.2.27;7;5;15\n1.2.27;7;5;20\n1.2.27;7;5;20\n2.2.27;8;1;21";
    assert_eq!(
        (&*fates(&read(file)), &*days(file)),
        ("500 500 - 100", "1:10>20 2:20>21")
    );
}

#[test]
fn statements_of_one_day_may_follow_or_overlap_each_other() {
    let ann = entry(5, &part(5, "Ann"));
    let of = |opening, closing, entries: &str| {
        camt("Stmt", "", &(balances(1, opening, closing) + entries))
    };
    assert_eq!(fates(&read(of(6, 11, &ann) + &of(1, 6, &ann))), "500 500");
    assert_eq!(days(of(6, 11, &ann) + &of(1, 6, &ann)), "1:1>11");
    assert_eq!(days(of(1, 11, &ann.repeat(2)) + &of(1, 6, &ann)), "1:1>11");
    assert_eq!(days(of(1, 9, &ann)), "1:1>9");
    assert_eq!(days(of(4, 4, "")), "1:4>4");
    assert_eq!(days(MT940), "2:10>19 3:19>7 4:7>7");
}

#[test]
fn the_balance_of_an_ofx_file_counts_if_it_is_that_at_the_end_of_the_list() {
    let of = |day| {
        let end =
            format!("<LEDGERBAL><BALAMT>19<DTASOF>{day}</LEDGERBAL><AVAILBAL><BALAMT>3</STMTRS>");
        days(OFX.replace("</STMTRS>", &end))
    };
    assert_eq!(of("20270105"), "2:10>19 4:19>19");
    assert_eq!([of("20270101"), of("20270109")], ["", ""]);
}

#[test]
fn a_transfer_has_its_account_and_the_id_that_the_bank_gave_it() {
    let batch = format!(
        "<AcctSvcrRef>B7</AcctSvcrRef>{}{}",
        part(4, "Ann"),
        part(5, "Bob")
    );
    for (file, id, account) in [
        (
            camt("Stmt", "", &entry(9, &batch)),
            "B7/1",
            "DE89370400440532013000",
        ),
        (
            MT940.replace("NTRFNONREF", "NTRFNONREF//B7"),
            "B7",
            "37040044/532013000",
        ),
        (MT940.into(), "", "37040044/532013000"),
        (OFX.into(), "a", "532013000"),
    ] {
        let it = &read(file).transfers[0];
        assert_eq!((&*it.id, &*it.account), (id, account));
    }
}
