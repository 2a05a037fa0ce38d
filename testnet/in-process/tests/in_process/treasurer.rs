//! The treasurer's imports, direct debits and papers, by commands and on the pages.

use dctrl_host::clock::now_ms;
use dctrl_in_process::{Federation, snapshot};
use dctrl_proto::calendar::{Day, Zone};
use serde_json::Value;

use crate::club::start_club;

const IBAN: &str = "DE02120300000000202051";

fn day() -> Day {
    Zone::default().day(now_ms()).plus(-2)
}

/// Carla and Emil each owe 23.50.
fn with_emil(federation: Federation) -> Federation {
    federation
        .operator()
        .cli("members enrol alpha emil --plan full --name 'Emil Roth'");
    federation
}

/// Runs an import dry and then for real, and returns what each row does in both.
#[track_caller]
fn import(federation: &Federation, command: &str) -> Vec<String> {
    let [dry, real] = [" --dry-run", ""]
        .map(|flag| federation.operator().json(&format!("{command}{flag}"))["rows"].clone());
    assert_eq!(dry, real);
    let does = |row: &Value| row["does"].as_str().unwrap().to_owned();
    real.as_array().unwrap().iter().map(does).collect()
}

fn owes(federation: &Federation, id: &str) -> u64 {
    let reply: dctrl_proto::v1::MembershipReply =
        serde_json::from_value(federation.operator().json(&format!("dues show {id}"))).unwrap();
    reply
        .view
        .unwrap()
        .open
        .iter()
        .map(|it| it.open_amount())
        .sum()
}

#[test]
fn a_split_transfer_is_booked_once_and_can_be_undone() {
    let federation = with_emil(start_club());
    let (operator, day) = (federation.operator(), day());
    federation.write(
        "bank.csv",
        format!("Tag;Wer;Verwendungszweck;Zaster\n{day};Oma;für beide;47,00\n"),
    );
    let columns = "--column booked_on=Tag --column amount=Zaster";
    operator
        .cli(&format!("dues import alpha ./bank.csv {columns} --dry-run"))
        .assert_prints("columns that are not read: Wer");
    assert_eq!(
        import(
            &federation,
            &format!("dues import alpha ./bank.csv {columns} --assign 2=carla --assign 2=emil")
        ),
        ["pay"]
    );
    assert_eq!(
        [owes(&federation, "carla"), owes(&federation, "emil")],
        [0, 0]
    );
    assert_eq!(
        import(&federation, "dues import alpha ./bank.csv"),
        ["nothing"],
        "the columns are remembered"
    );

    assert_eq!(import(&federation, "dues undo-import alpha"), ["change"]);
    assert_eq!(
        [owes(&federation, "carla"), owes(&federation, "emil")],
        [2_350, 2_350]
    );
    assert_eq!(
        operator.json("club show alpha")["club"]["statement_until"],
        ""
    );

    let mut admin = operator.browser();
    let statement = std::fs::read(federation.path("bank.csv")).unwrap();
    admin
        .open("/desk/bank")
        .upload("Upload and check", &[], "bank.csv", statement);
    let review = admin.path().to_owned();
    let split = |part| {
        [
            ("assign-2", "Carla Weiß"),
            ("Amount of the first part", part),
            ("assign-2.1", "emil"),
        ]
    };
    admin
        .submit("Book the statement", &split("50"))
        .assert_shows("Nothing was booked.");
    admin
        .open(&review)
        .submit("Book the statement", &split("30"))
        .assert_shows("Booked 1 transfer.");
    assert_eq!(
        [owes(&federation, "carla"), owes(&federation, "emil")],
        [0, 650]
    );
    snapshot!("admin_bank_booked", admin);
    admin.submit("Undo", &[]).assert_shows("Undid the bookings");
    assert_eq!(
        [owes(&federation, "carla"), owes(&federation, "emil")],
        [2_350, 2_350]
    );
    admin
        .submit("Forget", &[])
        .assert_lacks("Remembered columns");
    federation.assert_consistent();
}

#[test]
fn a_direct_debit_is_announced_cancelled_and_collected_again() {
    let federation = with_emil(start_club());
    let operator = federation.operator();
    let mut admin = operator.browser();
    admin
        .open("/desk/debits")
        .assert_shows("Its creditor ID under Invoice details.");
    admin
        .submit("Save", &[("SEPA creditor ID", "DE98ZZZ09999999990")])
        .assert_shows("is mistyped");
    operator.cli("club invoicing alpha --creditor-id DE98ZZZ09999999999 --debit-notice-days 2 --tax full=7,7");
    operator
        .cli("club invoicing alpha")
        .assert_prints("full=7.7");
    let mandate = [("IBAN", IBAN), ("Mandate signed on", "2020-01-31")];
    admin
        .open("/desk/members/carla")
        .submit_near("Mandate signed on", "Save", &mandate);
    operator.cli("members details carla --phone 123");
    snapshot!("admin_debits", admin.open("/desk/debits"));
    admin
        .submit(
            "Announce the direct debit",
            &[("Collect on", &day().to_string())],
        )
        .assert_shows("choose a day from");
    admin
        .open("/desk/debits")
        .submit("Announce the direct debit", &[])
        .assert_shows("1 payment not booked yet");
    let notice = federation
        .mailbox()
        .take("carla@example.org", "direct debit");
    assert!(
        notice.text.contains("ending in 2051") && notice.text.contains("DE98ZZZ09999999999"),
        "{}",
        notice.text
    );
    let file = admin.follow("Download the file").response().body.clone();
    assert!(
        file.contains(IBAN) && file.contains(">23.50<") && file.contains("Carla Weiss"),
        "{file}"
    );
    assert_eq!(operator.refusal("dues collect alpha"), "debit.invoices");

    admin
        .open("/desk/debits")
        .submit("Cancel the debit", &[])
        .assert_shows("Cancelled");
    assert!(
        federation
            .mailbox()
            .take("carla@example.org", "direct debit")
            .text
            .contains("We have cancelled")
    );
    operator.cli("dues collect alpha --out ./");
    operator.cli("dues debit-file alpha 2 --out ./again.xml");
    operator.cli("members details carla --iban NL91ABNA0417164300");
    assert_eq!(operator.refusal("dues debit-file alpha 2"), "debit.file");
}

#[test]
fn papers_are_for_the_member_and_the_club_only() {
    let federation = start_club();
    let operator = federation.operator();
    let invoice = federation.mailbox().take("carla@example.org", "your dues");
    assert!(
        invoice.raw.contains("Content-Type: application/pdf") && invoice.raw.contains("-0001.pdf"),
        "{}",
        invoice.raw
    );
    let (mut admin, mut alice) = (operator.browser(), federation.user("alice").browser());
    let (paper, receipt) = (
        "/me/papers/invoice/carla.0001",
        "/me/papers/receipt/carla.0001",
    );
    assert_eq!(
        admin.open(paper).response().header("content-type"),
        "application/pdf"
    );
    assert_eq!(admin.open(receipt).response().status, 404);
    for path in [
        paper,
        "/me/papers/mandate/carla",
        "/desk/reports/year?site=alpha&format=csv",
    ] {
        assert_eq!(alice.open(path).response().status, 403, "{path}");
    }
    operator.cli("members details carla --name '=Carla; date:1999-01-01'");
    operator.cli("dues record carla 23.50");
    assert_eq!(admin.open(receipt).response().status, 200);
    let journal = operator.json("club books alpha")["books"]
        .as_str()
        .unwrap()
        .to_owned();
    assert!(
        journal.contains("asset:cash") && journal.contains("=Carla") && !journal.contains(';'),
        "{journal}"
    );
    operator
        .cli("club books alpha --format csv --separator semicolon")
        .assert_prints("\"'=Carla; date:1999-01-01\"");
    operator.cli("club report alpha --out ./report.pdf");
    assert!(
        std::fs::read(federation.path("report.pdf"))
            .unwrap()
            .starts_with(b"%PDF")
    );
}

#[test]
fn an_import_of_members_is_undone_and_can_then_be_repeated() {
    let federation = start_club();
    let operator = federation.operator();
    operator.cli("balances set alpha --currency EUR");
    operator.cli("key new ./fob.key");
    federation.write("list.csv", "Name;Mail;Phone;Fob;Balance;Joined\nCarla Weiß;carla@example.org;030 1;;;\nIda Falk;ida@example.org;;123456;4,00;2019-01-01\n");
    let command = format!(
        "members import alpha ./list.csv --fob-key ./fob.key --billed-from {}",
        day().first(0)
    );
    let phone = || operator.json("members details carla")["phone"].clone();
    assert_eq!(import(&federation, &command), ["change", "add"]);
    assert_eq!(phone(), "030 1");
    operator.cli("members undo-import alpha");
    assert_eq!((phone(), owes(&federation, "alpha-1")), ("".into(), 0));

    let list = operator
        .browser()
        .open("/desk/members?show=left")
        .response()
        .body
        .clone();
    assert!(!list.contains("alpha-1"), "{list}");

    assert_eq!(import(&federation, &command), ["change", "add"]);
    let mut admin = operator.browser();
    admin
        .open("/desk/import")
        .submit("Undo", &[])
        .wait_for("The import was undone.");
    assert_eq!((phone(), owes(&federation, "alpha-2")), ("".into(), 0));
    federation.assert_consistent();
}

#[test]
fn the_first_day_to_bill_holds_for_a_list_without_days_of_joining() {
    let federation = start_club();
    let mut admin = federation.operator().browser();
    let list = "Name;E-Mail\nIda Falk;ida@example.org";
    let first = day().first(-3).to_string();
    admin
        .open("/desk/import")
        .upload("Upload and check", &[], "list.csv", list)
        .submit("Use this day", &[("Or bill from this day", &first)])
        .submit("Import 1 member", &[])
        .assert_shows("Imported 1 member.");
    let shown = federation.operator().json("dues show alpha-1");
    assert_eq!(shown["view"]["open"][0]["from_on"], first, "{shown}");
    assert!(owes(&federation, "alpha-1") >= 3 * 2_350);
}

#[test]
fn a_row_that_the_ledger_refuses_does_not_stop_the_rest_of_a_long_list() {
    let federation = start_club();
    let operator = federation.operator();
    // The importer cannot know that somebody outside the club has the id that row 70 would get.
    federation.add_member("alpha-70", "Stranger");
    let rows =
        String::from_iter((1..=150).map(|at| format!("Member {at};m{at}@example.org;crew\n")));
    federation.write("list.csv", format!("Name;Mail;Groups\n{rows}"));
    let printed = operator.try_cli("--json members import alpha ./list.csv");
    let result: Value = serde_json::from_str(printed.stdout.lines().next().unwrap()).unwrap();
    let rows = result["rows"].as_array().unwrap().iter();
    let failed = Vec::from_iter(
        rows.filter(|row| row["does"] != "add")
            .map(|row| &row["line"]),
    );
    assert_eq!(failed, [71], "{result}");
    let exported = operator.cli("members export alpha").stdout;
    assert_eq!(exported.matches("crew").count(), 149, "{exported}");
}

#[test]
fn a_column_of_ids_takes_in_those_who_are_no_other_clubs() {
    let federation = start_club();
    let operator = federation.operator();
    operator.cli("sites set yard --name Yard");
    operator.cli("club set yard --currency EUR --custodians alpha");
    operator.cli("club plan yard full --name Full --price 20");
    federation.write(
        "list.csv",
        "member_id;name\nalice;Alice\ncarla;Carla Other\nnew;Nina\n",
    );
    assert_eq!(
        import(&federation, "members import yard ./list.csv"),
        ["add", "unclear", "add"]
    );
}

#[test]
fn placeholders_in_double_braces_are_filled_in_or_refused() {
    let federation = start_club();
    let operator = federation.operator();
    federation.write(
        "good.txt",
        "Dues\n\nHello {{name}}, pay {{ amount }}. {{ is a brace.",
    );
    operator
        .cli("email template alpha invoice ./good.txt --preview")
        .assert_prints("Hello Alex Example, pay 23.50\u{a0}EUR. { is a brace.");
    for text in ["{{first_name}}", "%name%", "${name}"] {
        federation.write("bad.txt", format!("Dues\n\nHello {text}"));
        assert_eq!(
            operator.refusal("email template alpha invoice ./bad.txt"),
            "mail.template",
            "{text}"
        );
    }

    let mut admin = operator.browser();
    admin
        .open("/desk/email")
        .submit_near(
            "Invoice Standard wording",
            "Save",
            &[("Text", "Hello {{first_name}}")],
        )
        .assert_shows("\n! ")
        .open("/desk/email")
        .assert_lacks("Your own wording")
        .submit_near(
            "Invoice Standard wording",
            "Save",
            &[("Text", "Hello {{name}}, pay {{amount}}.")],
        )
        .assert_shows("Your own wording");
    operator.cli("members enrol alpha emil --plan full --name Emil --email emil@example.org");
    let email = federation.mailbox().take("emil@example.org", "your dues");
    assert!(
        email.text.starts_with("Hello Emil, pay €23.50"),
        "{}",
        email.text
    );
}
