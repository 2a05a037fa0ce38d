//! The pages of a club's books.

use std::fs;
use std::io::{Cursor, Read};

use dctrl_in_process::{Browser, Federation, snapshot};
use dctrl_recovery::backup;

use crate::club::start_club;
use crate::statements::{balance, days_ago, import};

const PDF: &str = "%PDF-1.4 a receipt for solder";

/// The books of the year in which that day is. Snapshots leave out the years.
fn open<'b>(admin: &'b mut Browser, page: &str, days: i64) -> &'b mut Browser {
    admin.open(&format!(
        "/desk/books{page}?year={}",
        days_ago(days).0.year()
    ))
}

fn without_years(page: &Browser) -> String {
    let years = (-4..=1).map(|ago| (days_ago(0).0.year() + ago).to_string());
    let page = dctrl_in_process::redact(&page.to_string());
    let is_kept = |line: &&str| {
        (line.starts_with("200 ") || !line.contains("year=")) && !line.contains("Year {")
    };
    let lines = Vec::from_iter(page.lines().filter(is_kept)).join("\n");
    years.fold(lines, |page, year| page.replace(&year, "<year>"))
}

/// The receipts in this year's archive, each after the table's rows that its name leads to.
fn exported_receipts(federation: &Federation) -> String {
    let (year, mut bytes) = (days_ago(0).0.year(), Vec::new());
    let path = format!("/desk/reports/year?format=zip&year={year}");
    let mut download = federation.operator().rest().stream(&path);
    download.read_to_end(&mut bytes).unwrap();
    let mut zip = zip::ZipArchive::new(Cursor::new(bytes)).unwrap();
    let folder = federation.path("archive");
    zip.extract(&folder).unwrap();
    let table = fs::read_to_string(folder.join(format!("books-{year}.csv"))).unwrap();
    let mut found = String::new();
    for file in fs::read_dir(folder.join("receipts")).unwrap().flatten() {
        let name = file.file_name().into_string().unwrap();
        let start = name.replace("-entry-", ",").replace(".pdf", ",");
        found.extend(table.lines().filter(|row| row.starts_with(&start)));
        found += &fs::read_to_string(file.path()).unwrap();
    }
    found
}

fn with_statement() -> Federation {
    let federation = start_club();
    federation
        .operator()
        .cli("members enrol alpha emil --plan full --name 'Emil Roth'");
    let rows = [
        (2, "Oma;RF7400000001;85.00;185.00"),
        (2, "Vermieter;Miete;-100.00;85.00"),
        (2, "Carla Weiß;Spende;50.00;135.00"),
    ];
    import(&federation, &rows, "");
    federation
}

#[test]
fn open_questions_take_one_click_and_a_donor_gets_a_receipt() {
    let federation = with_statement();
    let mut admin = federation.operator().browser();
    admin
        .open("/desk")
        .assert_shows("2 lines of the books are open questions");
    snapshot!(
        "admin_books",
        without_years(open(&mut admin, "", 2).submit("Search", &[("Search the books", "Oma")]))
    );
    admin
        .submit("Rent", &[])
        .assert_shows("It is booked as: Rent.");
    admin
        .submit("Donation from Carla Weiß", &[])
        .assert_lacks("Open questions");
    admin.open("/desk/bank").assert_shows("All payments up to");

    open(&mut admin, "/donations", 2)
        .submit("Save", &[("Wording of receipts", "Thanks, {nmae}")])
        .assert_shows("is no placeholder");
    snapshot!(
        "admin_donations",
        without_years(open(&mut admin, "/donations", 2))
    );
    admin.submit("Email the receipt", &[]);
    let email = federation
        .mailbox()
        .take("carla@example.org", "donation receipt");
    assert!(email.raw.contains("donation-2"), "{}", email.raw);
    admin.submit("Download", &[("Address", "Ring 1")]);
    assert_eq!(admin.response().header("content-type"), "application/pdf");

    open(&mut admin, "", 2).submit("Enter a balance", &[("Balance in", "-5")]);
    admin
        .assert_shows("less than the books")
        .submit("Discard this balance", &[])
        .assert_shows("Agrees with the bank");
    federation.assert_consistent();
}

#[test]
fn a_payment_is_split_moved_and_undone_without_an_email() {
    let federation = with_statement();
    let mut admin = federation.operator().browser();
    federation.mailbox().take("carla@example.org", "thank you");
    admin
        .open("/desk/members/carla")
        .assert_shows("85.00")
        .follow("Dues of Carla Weiß");
    snapshot!("admin_book_line", without_years(&admin));
    let split = [
        ("assign-1", "carla weiss"),
        ("amount-1", "23,50"),
        ("purpose-1.1", "Donation"),
    ];
    admin
        .submit("Save", &split)
        .assert_shows("Donation from Carla Weiß (€61.50");
    admin
        .open("/desk/members/carla")
        .submit("Move", &[("Whose payment it is", "Emil Roth")])
        .assert_shows("Moved the payment to Emil Roth.")
        .assert_shows("They owe €23.50");
    admin
        .open("/desk/members/emil")
        .assert_lacks("They owe")
        .submit("Undo", &[])
        .assert_shows("They owe €23.50");
    assert_eq!(balance(&federation, "asset:bank:main"), 13_500);

    admin
        .submit("Record a payment", &[])
        .submit("Undo", &[])
        .assert_shows("They owe €23.50");
    assert_eq!(balance(&federation, "asset:cash"), 0);
    admin.open("/desk/email/outbox").assert_lacks("open again");
    federation.assert_consistent();
}

#[test]
fn an_expense_has_its_own_category_and_a_receipt_that_only_staff_can_open() {
    let federation = start_club();
    let mut admin = federation.operator().browser();
    snapshot!(
        "admin_books_settings",
        without_years(admin.open("/desk/books/settings"))
    );
    admin
        .submit_near("Add a kind of expense", "Save", &[("Name", "rent")])
        .assert_shows("already one called");
    admin.submit_near("Add a kind of expense", "Save", &[("Name", "Laser gas")]);
    snapshot!(
        "admin_books_add",
        without_years(admin.open("/desk/books").follow("Add an expense"))
    );
    let fields = [
        ("Amount in", "12,50"),
        ("What for", "Argon"),
        ("Book as", "Laser gas"),
    ];
    admin
        .upload("Save", &fields, "page.html", "<html>")
        .assert_shows("A receipt is a photo");
    admin
        .upload("Save", &fields, "scan.pdf", PDF)
        .assert_shows("It is booked as: Laser gas.");
    assert_eq!(balance(&federation, "asset:cash"), -1_250);
    let receipt = admin.follow("Argon").link("Download the receipt");
    assert_eq!(admin.open(&receipt).response().body, PDF);
    assert_eq!(
        federation
            .user("alice")
            .browser()
            .open(&receipt)
            .response()
            .status,
        403
    );
    federation
        .operator()
        .cli("club books alpha --format csv")
        .assert_prints("Laser gas,12.50,,EUR,,,,Argon");
    let exported = exported_receipts(&federation);
    assert!(exported.ends_with(&format!("Argon{PDF}")), "{exported}");
    admin
        .open("/desk/books")
        .follow("Argon")
        .submit("Remove the line", &[]);
    assert_eq!(balance(&federation, "asset:cash"), 0);
}

#[test]
fn a_receipt_of_the_largest_size_is_accepted_and_opens() {
    let federation = start_club();
    federation.user("alice").cli("members apply alpha full");
    federation
        .operator()
        .cli("members enrol alpha alice --plan full");
    let pdf = PDF.to_owned() + &" ".repeat((8 << 20) - PDF.len());
    let fields = [("What you have bought", "Solder"), ("Amount", "9")];
    let mut alice = federation.user("alice").browser();
    alice
        .open("/me/expenses")
        .upload("Send the claim", &fields, "scan.pdf", pdf.as_str());
    assert!(alice.follow("Receipt").response().body == pdf);
}

#[test]
fn a_member_claims_an_expense_and_the_statement_shows_that_it_is_paid() {
    let federation = start_club();
    let operator = federation.operator();
    federation.user("alice").cli("members apply alpha full");
    operator.cli("members enrol alpha alice --plan full --name 'Alice Adeyemi'");
    let (mut admin, mut alice) = (operator.browser(), federation.user("alice").browser());
    let fields = [("What you have bought", "Solder"), ("Amount", "9")];
    alice
        .open("/me/club")
        .follow("Claim an expense")
        .submit("Send the claim", &fields)
        .submit("Withdraw", &[]);
    snapshot!(
        "me_expenses",
        alice.upload("Send the claim", &fields, "scan.pdf", PDF)
    );
    assert_eq!(alice.follow("Receipt").response().body, PDF);
    snapshot!("admin_claims", admin.open("/desk/books/claims"));
    admin.submit("Approve", &[("Category", "Materials and supplies")]);
    import(&federation, &[(1, "Alice Adeyemi;Auslage;-9.00")], "");
    alice.open("/me/expenses").assert_shows("Paid");
    assert_eq!(
        operator.json("members data alice")["expense_claims"][0]["text"],
        "Solder"
    );
    let exported = exported_receipts(&federation);
    assert!(
        exported.contains("Alice Adeyemi") && exported.ends_with(PDF),
        "{exported}"
    );

    let year = days_ago(0).0.year() - 1;
    admin
        .open("/desk/books/settings")
        .submit(&format!("Close {year}"), &[])
        .assert_shows("The books are closed");
    assert_eq!(
        operator.refusal(&format!("club close-year alpha {year}")),
        "books.year"
    );
    federation.assert_consistent();
}

#[test]
fn a_line_in_another_currency_counts_once_somebody_says_what_it_is_worth() {
    let federation = start_club();
    let file = format!(
        "Date,Description,Amount,Currency\n{},Hosting,-30.00,USD\n",
        days_ago(1)
    );
    federation.write("bank.csv", file);
    let import = || federation.operator().cli("dues import alpha ./bank.csv");
    import().assert_prints("30.00 USD");
    let mut admin = federation.operator().browser();
    let fields = [
        ("What it is worth", "27,10"),
        ("purpose-1", "Internet and hosting"),
    ];
    admin
        .open("/desk/books")
        .follow("Hosting")
        .submit("Save", &fields);
    import().assert_prints("In the books already");
    assert_eq!(balance(&federation, "asset:bank:main"), -2_710);
}

#[test]
fn the_books_keep_their_lines_through_a_restore_and_an_erasure() {
    let mut federation = with_statement();
    let [settings, copy] = ["node-1/node.toml", "copy"].map(|name| federation.path(name));
    backup::backup(&settings, &copy, true).unwrap();
    let overlapping = [
        (2, "Carla Weiß;Spende;50.00;135.00"),
        (2, "Emil Roth;RF4700000002;23.50;158.50"),
    ];
    import(&federation, &overlapping, "");
    federation.while_stopped(0, || {
        backup::restore(&copy, &settings, backup::Mode::Replace, || {
            unreachable!("it has no key")
        })
        .unwrap();
    });
    assert_eq!(balance(&federation, "asset:bank:main"), 13_500);
    import(&federation, &overlapping, "");
    assert_eq!(balance(&federation, "asset:bank:main"), 15_850);

    let operator = federation.operator();
    operator.cli("members end emil --ban");
    operator.cli("members erase emil");
    import(&federation, &overlapping, "");
    assert_eq!(balance(&federation, "asset:bank:main"), 15_850);
    open(&mut operator.browser(), "", 2)
        .assert_shows("Agrees with the bank")
        .assert_shows("RF4700000002")
        .assert_lacks("Dues of Emil Roth");
    federation.assert_consistent();
}
