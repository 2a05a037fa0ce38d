//! The workshop's pages, without an agent. Bob is trained for the laser, and Alice is not.

use dctrl_in_process::{Browser, Federation, snapshot};
use dctrl_proto::calendar::Zone;

/// Returns the board's browser on the laser's admin page.
fn laser(federation: &Federation) -> Browser {
    federation.add_site();
    let operator = federation.operator();
    operator.cli("club set alpha --zone UTC --currency EUR --custodians alpha");
    operator.cli("club plan alpha full --name Full --price 0");
    operator.cli(r#"submit account.terms '{"terms": {"site_id": "alpha", "currency": "EUR"}}'"#);
    let mut admin = operator.browser();
    assert!(!admin.open("/desk").menus().contains("Workshop"));
    admin
        .open("/desk/settings")
        .follow("Workshop")
        .submit("Switch the workshop on", &[]);
    assert!(admin.menus().contains("Workshop"));
    admin.submit_near(
        "Add a tool",
        "Save",
        &[("Name", "Laser <1>"), ("Price per hour of use", "6,00 €")],
    );
    admin
}

/// Returns the path of the tool's page.
fn book_pay_and_lock(phone: &mut Browser) -> String {
    let day = Zone::default()
        .day(dctrl_host::clock::now_ms())
        .plus(2)
        .to_string();
    let book = |phone: &mut Browser, from: &str, until: &str| {
        phone.open("/me/tools").follow("Laser <1>");
        phone.submit("Book", &[("Day", &day), ("From", from), ("Until", until)]);
    };
    book(phone, "8:00", "12:01");
    phone.assert_shows("up to 240 minutes");
    book(phone, "23:00", "1:30");
    phone
        .assert_shows("23:00 – 24:00 · Your booking")
        .assert_shows("00:00 – 01:30 · Your booking");
    phone
        .submit("Pay from my balance", &[("How many", "2")])
        .assert_shows("7.00");
    phone.upload(
        "Lock the tool",
        &[("What is wrong?", "It <smokes>")],
        "receipt.pdf",
        b"%PDF-1.4\n%%EOF",
    );
    phone
        .assert_shows("It <smokes>")
        .assert_lacks("Unlock the tool");
    let tool = phone.path().to_owned();
    assert_eq!(
        phone.follow("Photo").response().header("content-type"),
        "application/pdf"
    );
    snapshot!("workshop_my_tools", phone.open("/me/tools"));
    phone
        .open("/me/balance/alpha")
        .assert_shows("Laser <1>: 2 × Plywood");
    tool
}

#[test]
fn the_board_sets_up_a_tool_and_a_member_books_pays_and_reports_a_fault() {
    let federation = Federation::start();
    let mut admin = laser(&federation);
    let bob = federation.add_member("bob", "Bob");
    admin.submit_near(
        "Add a material",
        "Save",
        &[("Material", "Plywood"), ("Price per unit", "3.50")],
    );
    admin.submit_near(
        "Add free hours",
        "Save",
        &[("Plan", "Full"), ("Free hours", "2")],
    );
    snapshot!("workshop_tool_settings", admin);
    let mut phone = bob.browser();
    phone
        .open("/me")
        .follow("Tools and bookings")
        .assert_shows("You need a training first");
    snapshot!("workshop_tool", phone.follow("Laser <1>"));
    admin
        .follow("Members and trainers")
        .submit("Record a training", &[("Member", "Bob")]);
    snapshot!("workshop_training", admin);
    phone
        .open(admin.path())
        .assert_shows("Only this training's trainers");

    phone
        .open("/me/tools")
        .follow("Laser <1>")
        .assert_shows("If a session overdraws your balance")
        .assert_lacks("While you owe");
    let tool = book_pay_and_lock(&mut phone);
    bob.cli("members data bob").assert_prints("BOOKINGS");

    let mut other = federation.add_member("cleo", "Cleo").browser();
    other
        .open(&tool)
        .assert_shows("24:00 · Booked")
        .assert_lacks("Bob");
    admin.open("/desk").assert_shows("has been locked");
    phone
        .open("/me/tools")
        .assert_shows("Top up your balance first");
    admin
        .open(&tool)
        .assert_shows("24:00 · Bob")
        .submit("Unlock the tool", &[]);
    admin
        .submit_near("24:00 · Bob", "Release this time", &[])
        .assert_lacks("Bob")
        .assert_lacks("smokes");
    snapshot!("workshop", admin.open("/desk/workshop"));
    snapshot!("workshop_report", admin.follow("Use and income"));
    snapshot!("workshop_log", admin.follow("Who used which tool"));
}

#[test]
fn a_trainer_reads_the_names_of_the_members_but_nothing_else_about_them() {
    let federation = Federation::start();
    let mut admin = laser(&federation);
    let bob = federation.add_member("bob", "Bob");
    let operator = federation.operator();
    operator.cli("members enrol alpha cleo --plan full");
    operator.cli(r#"members details cleo --name "Cleo Weiss" --email cleo@example.org"#);
    admin.follow("Members and trainers");
    admin.submit_near("Appoint", "Save", &[("Member", "Bob"), ("Trainer", "yes")]);
    bob.browser()
        .open(admin.path())
        .submit("Record a training", &[("Member", "Cleo Weiss")])
        .assert_shows("The training of Cleo Weiss");
    assert_eq!(bob.refusal("members data cleo"), "person.reader");
    operator.cli("sites grant alpha bob --role treasurer");
    bob.browser()
        .open("/desk/workshop")
        .follow("Members and trainers");
}

#[test]
fn the_training_of_somebody_who_has_moved_to_another_club_offers_them_nothing() {
    let federation = Federation::start();
    let mut admin = laser(&federation);
    let mut phone = federation.add_member("bob", "Bob").browser();
    admin.follow("Members and trainers");
    admin.submit_near("Appoint", "Save", &[("Member", "Bob"), ("Trainer", "yes")]);
    phone.open("/me/tools").assert_shows("Record a training");
    let operator = federation.operator();
    operator.cli("decisions propose-site beta --operator operator");
    operator.cli("club set beta --zone UTC --currency EUR --custodians alpha");
    admin
        .open("/desk/workshop?site=beta")
        .submit("Switch the workshop on", &[])
        .submit_near("Add a tool", "Save", &[("Name", "Saw")])
        .submit_near(
            "Accept another",
            "Save",
            &[("Training", "Laser <1> (alpha)")],
        );
    operator.cli("sites grant beta bob --role member");
    phone.open("/me/tools").assert_lacks("You need a training");
    operator.cli("sites grant alpha bob --role guest");
    phone
        .open("/me/tools")
        .assert_shows("It counts only while you are a member")
        .assert_shows("You need a training first")
        .assert_lacks("Record a training");
}

#[test]
fn an_import_trains_only_whom_a_row_names_for_certain_and_only_once() {
    let federation = Federation::start();
    let mut admin = laser(&federation);
    for (id, name) in [
        ("bob", "Bob Müller"),
        ("kim1", "Kim Lee"),
        ("kim2", "Kim Lee"),
    ] {
        federation.add_member(id, name);
    }
    let file = "Name;Einweisung;Datum\r\nMueller, Bob;laser <1>;24.03.2025\r\nKim Lee;Laser <1>;\r\nNobody;Laser <1>;\r\nBob Müller;Lathe;\r\n";
    snapshot!(
        "workshop_import",
        admin.open("/desk/workshop").follow("Import trainings")
    );
    snapshot!(
        "workshop_import_review",
        admin.upload("Upload and check", &[], "list.csv", file.as_bytes())
    );
    admin
        .submit("Import 1 training", &[])
        .assert_shows("imported: 1. Left out because of a mistake: 3.");
    admin
        .open("/desk/workshop")
        .follow("Members and trainers")
        .assert_shows("24 Mar 2025");
    admin.open("/desk/training-import").upload(
        "Upload and check",
        &[],
        "list.csv",
        file.as_bytes(),
    );
    admin.assert_shows("No change").assert_lacks("Import 1");

    federation.add_member("dora", "Dora Berg");
    let undated = b"Name;Training\nDora Berg;Laser <1>\n";
    admin
        .follow("Upload a corrected file")
        .upload("Upload and check", &[], "list.csv", undated)
        .assert_shows("it counts from today");
}

#[test]
fn lent_equipment_has_the_same_calendar() {
    let federation = Federation::start();
    federation.add_site();
    let bob = federation.add_member("bob", "Bob");
    federation
        .operator()
        .cli(r#"submit asset.set '{"asset_id": "drill", "site_id": "alpha", "name": "Drill"}'"#);
    let day = |days| {
        Zone::default()
            .day(dctrl_host::clock::now_ms())
            .plus(days)
            .to_string()
    };
    let mut phone = bob.browser();
    phone
        .open("/me/things")
        .follow("Calendar")
        .submit("Reserve it", &[("From", &day(2)), ("To", &day(3))]);
    snapshot!("equipment_calendar", phone);
}
