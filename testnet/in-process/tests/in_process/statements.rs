//! Each line of a bank statement is kept once, whichever files bring it.

use dctrl_host::clock::now_ms;
use dctrl_in_process::Federation;
use dctrl_proto::calendar::{Day, Zone};
use serde_json::Value;

use crate::club::{start_club, time_zone};

/// On the club's calendar.
pub(crate) fn days_ago(days: i64) -> Day {
    let hours = if time_zone().contains('+') { -12 } else { 14 };
    Zone::default()
        .day(now_ms().saturating_add_signed(hours * 3_600_000))
        .plus(-days)
}

/// Imports rows of a name, a text, an amount and perhaps a balance, each after its age in days.
#[track_caller]
pub(crate) fn import(federation: &Federation, rows: &[(i64, &str)], options: &str) -> Value {
    let has_balance = rows[0].1.matches(';').count() == 3;
    let mut file = format!(
        "Date;Name;Reference;Amount{}\n",
        if has_balance { ";Balance" } else { "" }
    );
    file.extend(
        rows.iter()
            .map(|(days, row)| format!("{};{row}\n", days_ago(*days))),
    );
    federation.write("bank.csv", file);
    federation
        .operator()
        .json(&format!("dues import alpha ./bank.csv {options}"))
}

fn does(result: &Value) -> String {
    let rows = result["rows"].as_array().unwrap().iter();
    Vec::from_iter(rows.map(|row| row["does"].as_str().unwrap())).join(" ")
}

/// The balance of one of the club's accounts, in cents.
pub(crate) fn balance(federation: &Federation, account: &str) -> i64 {
    let books = federation.operator().rest().get("clubs/alpha/books").json();
    let mut all = books["balances"].as_array().unwrap().iter();
    all.find(|it| it["account"] == account).unwrap()["amount"]
        .as_i64()
        .unwrap()
}

#[test]
fn two_equal_payments_on_one_day_are_two_and_a_repeated_one_is_one() {
    let federation = start_club();
    federation
        .operator()
        .cli("members enrol alpha emil --plan full --name 'Emil Roth'");
    let (carla, emil) = ((3, ";E-TRANSFER 71;23.50"), (3, ";E-TRANSFER 72;23.50"));
    assert_eq!(
        does(&import(&federation, &[carla], "--assign 2=carla")),
        "pay"
    );
    let both = import(
        &federation,
        &[emil, carla],
        "--assign '2=Emil Roth' --assign 3=carla",
    );
    assert_eq!(does(&both), "pay nothing");
    // The same words again are a further payment only if the file has more of them than the books.
    let more = import(&federation, &[emil, carla, carla], "--dry-run");
    assert_eq!(does(&more), "nothing nothing unclear");
    // Other words are a question, which the treasurer can settle either way.
    let reworded = [(3, ";Dues 2;23.50")];
    assert_eq!(
        does(&import(&federation, &reworded, "--dry-run")),
        "unclear"
    );
    assert_eq!(
        does(&import(&federation, &reworded, "--assign 2=@duplicate")),
        "add"
    );
    assert_eq!(does(&import(&federation, &reworded, "")), "nothing");
    assert_eq!(balance(&federation, "asset:bank:main"), 4_700);
    assert_eq!(
        does(&import(
            &federation,
            &[carla],
            "--assign 2=@new --assign 2=carla"
        )),
        "pay"
    );
    assert_eq!(balance(&federation, "asset:bank:main"), 7_050);
    federation.assert_consistent();
}

#[test]
fn the_balances_tell_a_repeat_from_a_twin_and_show_a_gap_with_its_day() {
    let federation = start_club();
    let notes = |result: Value| result["notes"].to_string();
    let first = [
        (20, "Landlord;Rent;-400.00;600.00"),
        (19, "Ida;Course;30.00;630.00"),
    ];
    import(&federation, &first, "--assign 2=@rent --assign 3=@courses");
    assert_eq!(balance(&federation, "asset:bank:main"), 63_000);
    // The file begins with the balance with which the last one ended, so this is a second course.
    let twin = [
        (19, "Ida;Course;30.00;660.00"),
        (18, "Bank;Fee;-1.00;659.00"),
    ];
    assert_eq!(
        does(&import(&federation, &twin, "--assign 3=@bank-fees")),
        "add add"
    );
    let reworded = [(20, "L. LORD;Ref 4711;-400.00;600.00"), first[1], twin[0]];
    assert_eq!(
        does(&import(&federation, &reworded, "")),
        "nothing nothing nothing"
    );

    let later = [(5, "Bank;Fee;-1.00;708.00"), (4, "Bank;Fee;-2.00;706.00")];
    let gap = notes(import(&federation, &later, ""));
    assert!(
        gap.contains("the bank has 50.00") && gap.contains("more than the books"),
        "{gap}"
    );
    let missing = [
        (18, "Bank;Fee;-1.00;659.00"),
        (9, "Ida;Course;50.00;709.00"),
    ];
    assert!(!notes(import(&federation, &missing, "")).contains("than the books"));
    assert_eq!(balance(&federation, "asset:bank:main"), 70_600);

    // A statement from before the first one moves the opening balance back.
    let earlier = [
        (41, "Ida;Course;5.00;990.00"),
        (40, "Ida;Course;10.00;1000.00"),
    ];
    assert!(!notes(import(&federation, &earlier, "")).contains("than the books"));
    assert_eq!(balance(&federation, "asset:bank:main"), 70_600);
    for _ in 0..5 {
        federation.operator().cli("dues undo-import alpha");
    }
    assert_eq!(balance(&federation, "asset:bank:main"), 0);
    federation.assert_consistent();
}

#[test]
fn in_the_second_month_nine_lines_in_ten_need_no_decision() {
    let federation = start_club();
    let operator = federation.operator();
    let names = ["Emil Roth", "Ida Falk", "Leon Koch", "Karla Jung"];
    federation.write("list.csv", format!("Name\n{}", names.join("\n")));
    let billed_from = days_ago(0).first(-2);
    operator.cli(&format!(
        "members import alpha ./list.csv --billed-from {billed_from}"
    ));
    let number = operator.json("dues show alpha-2")["view"]["open"][0]["number"].clone();
    let by_number = format!("I. F.;Rechnung {};23.50", number.as_str().unwrap());
    let first = [
        (20, "ROTH, EMIL;Beitrag;23.50"),
        (20, &by_number),
        (20, ";E-TRANSFER FROM LEON KOCH;23.50"),
        (20, "Gerda Sommer;für die Enkelin;23.50"),
        (19, "Hausverwaltung Ost;Miete Januar 2027;-400.00"),
        (19, "Stadtwerke;Abschlag 01/27;-80.00"),
        (18, "Bäckerei Alt;Spende;20.00"),
        (18, ";Kontoführung 01/27;-4.90"),
        (17, "Baumarkt;Kartenzahlung 4711;-31.17"),
    ];
    let assign = "--assign '5=Karla Jung' --assign 6=@rent --assign 7=@utilities \
        --assign 8=@donation --assign 9=@bank-fees --assign 10=@supplies";
    assert_eq!(
        does(&import(&federation, &first, assign)),
        "pay pay pay pay add add add add add"
    );
    let second = [
        (5, "ROTH, EMIL;Beitrag;23.50"),
        (5, "I. F.;Beitrag;23.50"),
        (5, ";E-TRANSFER FROM LEON KOCH;23.50"),
        (5, "Gerda Sommer;für die Enkelin;23.50"),
        (4, "Hausverwaltung Ost;Miete Februar 2027;-400.00"),
        (4, "Stadtwerke;Abschlag 02/27;-85.00"),
        (3, "Bäckerei Alt;Spende;25.00"),
        (3, ";Kontoführung 02/27;-5.20"),
        (2, "Baumarkt;Kartenzahlung 4790;-8.40"),
        (2, "Leon Koch;Beitrag fuer Emil Roth;23.50"),
    ];
    assert_eq!(
        does(&import(&federation, &second, "")),
        "pay pay pay pay add add add add add unclear"
    );
}

#[test]
fn a_part_of_a_day_that_comes_to_zero_is_not_booked_twice() {
    let federation = start_club();
    import(
        &federation,
        &[(4, "Ida;Course;5.00;95.00"), (3, "Ida;Course;5.00;100.00")],
        "",
    );
    let afternoon = [
        (3, "Carla;RF7400000001;23.50;123.50"),
        (3, "Shop;Tape;-23.50;100.00"),
        (2, "Shop;Glue;-1.00;99.00"),
    ];
    assert!(does(&import(&federation, &afternoon, "")).starts_with("pay"));
    assert!(does(&import(&federation, &afternoon, "")).starts_with("nothing"));
}

#[test]
fn a_payment_that_was_recorded_by_hand_is_not_counted_again() {
    let federation = start_club();
    federation.operator().cli("dues record carla 23.50 --bank");
    let statement = [(1, "Carla Weiß;RF7400000001;23.50")];
    assert_eq!(does(&import(&federation, &statement, "")), "unclear");
    import(&federation, &statement, "--assign 2=@recorded");
    assert_eq!(
        ["asset:bank", "asset:bank:main"].map(|it| balance(&federation, it)),
        [0, 2_350]
    );
}

#[test]
fn a_page_shortens_a_header_of_any_length() {
    let federation = start_club();
    let mut admin = federation.operator().browser();
    for length in [1_000_000, 3_000_000] {
        let file = "ä".repeat(length / 2);
        admin
            .open("/desk/bank")
            .upload("Upload and check", &[], "bank.csv", &*file)
            .assert_lacks(&"ä".repeat(300));
    }
}

#[test]
fn a_credit_card_gets_its_own_account_and_says_nothing_about_dues() {
    let federation = start_club();
    let mut admin = federation.operator().browser();
    let day = days_ago(2);
    let file = format!("Date,Text,Card Member,Amount\n{day},Solder,Ada,45.90\n{day},Glue,Ben,4.10");
    admin
        .open("/desk/bank")
        .upload("Upload and check", &[], "card.csv", &*file)
        .assert_shows("looks like a purchase by credit card")
        .submit("Read the file again", &[("column:Amount", "Amount paid")])
        .assert_shows("Account: Credit card");
    federation.write("card.csv", file);
    federation
        .operator()
        .cli("dues import alpha ./card.csv --column debit=Amount");
    assert_eq!(balance(&federation, "asset:bank:card"), -5_000);
    admin
        .open("/desk/bank")
        .assert_lacks("All payments up to")
        .upload(
            "Upload and check",
            &[],
            "bank.csv",
            "Date,Text,Amount\n19-03-14,Rent,-5\n19-03-20,Gas,-5",
        )
        .assert_shows("may begin or end with the year")
        .assert_lacks("Book the statement")
        .submit("Read the file again", &[("Dates", "Year first: 27-01-31")])
        .assert_shows("14 Mar 2019");
}
