//! What a board does over the years: dated changes, duplicates, its own fields, and documents.

use dctrl_host::clock::now_ms;
use dctrl_in_process::{Browser, Federation, snapshot};
use dctrl_proto::calendar::{Day, Zone};

use crate::club::start_club;

const CARLA: &str = "/desk/members/carla";

/// The first day of a later month.
fn first(months: i64) -> Day {
    Zone::default().day(now_ms()).first(months)
}

fn with_board_address() -> (Federation, Browser) {
    let federation = start_club();
    let mut admin = federation.operator().browser();
    admin.open("/desk").follow("Add your email address").submit(
        "Save",
        &[("Full name", "Olga Ott"), ("Email", "board@example.org")],
    );
    (federation, admin)
}

#[test]
fn changes_show_their_effect_first_and_reach_those_concerned() {
    let (federation, mut admin) = with_board_address();
    let mailbox = federation.mailbox();
    snapshot!(
        "admin_price",
        admin.open("/desk/dues").follow("Change the price")
    );
    admin
        .submit(
            "Show the effect",
            &[("From", "2020-01-01"), ("New price", "25,00")],
        )
        .assert_lacks("Announce");
    snapshot!(
        "admin_price_effect",
        admin.submit("Show the effect", &[("From", &first(3).to_string())])
    );
    admin
        .submit("Announce the new price", &[])
        .assert_shows("€25.00 from");
    snapshot!(
        "email_price",
        mailbox.take("carla@example.org", "the price of your plan")
    );

    snapshot!("admin_pause", admin.open(CARLA).follow("Pause"));
    let days = [first(2), first(4).plus(-1)].map(|day| day.to_string());
    admin
        .submit(
            "Show the effect",
            &[("First day", &days[0]), ("Last day", &days[1])],
        )
        .assert_shows("€25.00");
    federation
        .operator()
        .browser()
        .open(CARLA)
        .assert_lacks("is paused from");
    admin
        .submit("Confirm", &[])
        .assert_shows("is paused from")
        .assert_shows("(by Olga Ott)");
    snapshot!(
        "email_pause",
        mailbox.take("carla@example.org", "news about your membership")
    );
    snapshot!(
        "admin_voters",
        admin.open("/desk/members").follow("List of voters")
    );
    admin
        .open(&format!("/desk/voters?day={}&active=on", days[0]))
        .assert_shows("0 members may vote");
}

#[test]
fn somebody_joins_a_household_and_later_leaves_with_a_wish_for_erasure() {
    let (federation, mut admin) = with_board_address();
    let mailbox = federation.mailbox();

    federation
        .operator()
        .cli("members enrol alpha alice --plan full --name 'Alice Weiß' --email alice@example.org");
    admin
        .open(CARLA)
        .follow("Add somebody to the household")
        .submit("Show the effect", &[("Member", "Alice Weiß")])
        .assert_shows("€0.00 instead of €23.50");
    admin
        .submit("Confirm", &[])
        .assert_shows("also covers Alice Weiß");
    let mut phone = federation.user("alice").browser();
    snapshot!("me_leave", phone.open("/me/dues").follow("Give notice"));
    phone
        .submit("Show the effect", &[])
        .submit("Give notice", &[("Erase my personal data", "yes")])
        .assert_shows("you asked for your data to be erased");
    let email = mailbox.take("board@example.org", "news for the board");
    assert!(email.to_string().contains("Alice Weiß: "), "{email}");
    admin
        .open(email.link("/desk/"))
        .assert_shows("they asked for their data to be erased");
}

#[test]
fn a_duplicate_is_warned_of_and_merged_with_its_money_and_its_notes() {
    let (federation, mut admin) = with_board_address();
    let operator = federation.operator();
    operator.cli("balances set alpha --currency EUR");
    let twin = [("Full name", "WEISS, Carla"), ("Add them even if", "yes")];
    admin
        .open("/desk/members")
        .submit("Add", &twin[..1])
        .assert_shows("Carla Weiß is on your list already");
    admin.open("/desk/members").submit("Add", &twin);
    let id = admin.path().rsplit('/').next().unwrap().to_owned();
    operator.cli(&format!("members details {id} --phone 0301"));
    let fob_id = hex::encode(federation.user("fob").identity().public_key());
    for (name, more) in [
        ("account.open", r#""amount": 700"#.to_owned()),
        (
            "fob.add",
            format!(r#""fob_id": "{fob_id}", "label": "Blue""#),
        ),
    ] {
        operator.cli(&format!(
            r#"submit {name} '{{"site_id": "alpha", "member_id": "{id}", {more}}}'"#
        ));
    }
    admin.submit("Record a payment", &[]).submit_near(
        "Only the board and",
        "Save",
        &[("Note", "Has a key to the shed")],
    );
    snapshot!("admin_merge", admin.follow("Merge with a duplicate"));
    admin
        .open(CARLA)
        .follow("Compare and merge")
        .assert_shows("its payment of €23.50 moves")
        .submit("Merge", &[]);
    for text in [
        "Merged the two entries",
        "0301",
        "€7.00",
        "Blue",
        "key to the shed",
    ] {
        admin.assert_shows(text);
    }
    admin
        .assert_lacks("They owe")
        .open("/desk/members?show=former")
        .assert_lacks("WEISS");
    federation.assert_consistent();
}

#[test]
fn the_public_pages_logo_is_on_invoices_and_the_chart_of_income_has_a_scale() {
    let federation = start_club();
    let mut admin = federation.operator().browser();
    admin.open("/desk/settings").upload(
        "Save",
        &[("About the club", "Hello")],
        "logo.jpg",
        crate::admin_shop::photo(200, 100),
    );
    let club = federation.operator().rest().get("clubs/alpha").json();
    assert_eq!(club["invoicing"]["logo_version"], 1, "{club}");
    admin
        .open(CARLA)
        .submit("Record a payment", &[])
        .open("/desk");
    let page = &admin.response().body;
    for amount in ["€0.00", "€20.00", "€40.00"] {
        assert!(page.contains(&format!("{amount}</text>")), "{page}");
    }
}

/// The club is full, and has two fields and a waiver.
fn with_fields_and_waiver() -> (Federation, Browser) {
    let (federation, mut admin) = with_board_address();
    let mailbox = federation.mailbox();
    admin.open("/desk/fields").submit(
        "Save",
        &[
            ("Name", "Shirt"),
            ("Kind", "Choice"),
            ("Answers", "S, M"),
            ("Applicants have to", "yes"),
        ],
    );
    snapshot!(
        "admin_fields",
        admin.submit(
            "Save",
            &[
                ("Name", "Locker code"),
                ("Kind", "Text"),
                ("Who may see", "Only the board and staff see it")
            ]
        )
    );
    admin.open("/desk/documents").submit_near(
        "Add a document",
        "Publish",
        &[
            ("Title", "Waiver"),
            ("Text", "<b>Careful</b>, see https://example.org/saw."),
            ("Ask all members", "yes"),
        ],
    );
    snapshot!("admin_documents", admin);
    admin
        .submit_near("Legal notice", "Publish", &[])
        .assert_shows("Fill in or remove this gap first");
    mailbox.take("carla@example.org", "please accept a document");
    admin
        .open("/desk/settings")
        .submit("Save", &[("Put new applicants", "yes")]);

    (federation, admin)
}

fn child_applies(federation: &Federation) -> Browser {
    let mailbox = federation.mailbox();
    let mut phone = federation.user("nina").browser();
    snapshot!("club_document", phone.open("/club/alpha").follow("Waiver"));
    let born = first(-120).to_string();
    phone.open("/club/alpha/apply").assert_lacks("Locker code");
    phone
        .submit(
            "Apply",
            &[
                ("Full name", "Nina Neu"),
                ("Email address", "nina@example.org"),
                ("Date of birth", &born),
                ("Shirt", "M"),
                ("I have read", "yes"),
            ],
        )
        .assert_shows("You are under 18");
    phone.submit(
        "Apply",
        &[
            ("Guardian", "Max Neu"),
            ("Guardian's email", "max@example.org"),
        ],
    );
    phone
        .open(mailbox.take("nina@example.org", "confirm").link("/apply/"))
        .submit("Send my application", &[])
        .assert_shows("Waiting list");
    let email = mailbox.take("max@example.org", "news about your membership");
    assert!(email.to_string().contains("waiting list"), "{email}");
    phone
}

#[test]
fn a_clubs_fields_and_documents_go_through_application_list_export_and_email() {
    let (federation, mut admin) = with_fields_and_waiver();
    let (operator, mailbox) = (federation.operator(), federation.mailbox());
    let mut phone = child_applies(&federation);
    admin
        .open("/desk/members?show=waiting")
        .follow("Nina Neu")
        .assert_shows("Accepted version 1")
        .submit("Accept", &[]);
    mailbox.take("max@example.org", "your dues");
    admin
        .submit("Save", &[("Locker code", "K-4711")])
        .assert_shows("Changed: Locker code. (by Olga Ott)");
    admin.submit_near("Only the board and", "Save", &[("Note", "Needs watching")]);
    phone
        .open("/me/details")
        .assert_lacks("K-4711")
        .submit("Save", &[("Shirt", "S")]);
    phone
        .open("/me/data")
        .assert_lacks("K-4711")
        .assert_lacks("Needs watching");
    admin
        .open("/desk/members")
        .submit("Update the list", &[("Shirt", "S")])
        .assert_shows("of 1");
    admin.open("/desk/voters").assert_shows("Too young");

    let export = operator.cli("members export alpha").stdout;
    assert!(export.contains(",S,K-4711"), "{export}");
    federation.write("list.csv", export.replace(",S,", ",m,"));
    operator
        .cli("members import alpha ./list.csv")
        .assert_prints(r#"Shirt: "S" → "M""#);
    federation.write("news.txt", "Subject: Shirts\n\nYours is {{Shirt}}.\n");
    operator.cli("email news alpha ./news.txt");
    assert!(
        mailbox
            .take("nina@example.org", "Shirts")
            .to_string()
            .contains("Yours is M.")
    );

    admin.open("/desk/documents").submit_near(
        "Version 1 of",
        "Publish",
        &[("Text", "Very careful."), ("Ask all members", "yes")],
    );
    phone
        .open("/me")
        .submit("Accept", &[("I have read", "yes")])
        .assert_lacks("Please read");
}

#[test]
fn a_club_moves_in_and_never_meets_the_words_of_a_federation() {
    let federation = start_club();
    federation
        .operator()
        .cli("club plan alpha year --name Year --price 120 --months 12");
    let mut admin = federation.operator().browser();
    admin
        .open("/desk/import")
        .upload(
            "Upload and check",
            &[],
            "list.csv",
            b"Name,Plan\nYves Roy,Year\n",
        )
        .assert_shows("Please answer before you import");
    admin
        .follow("No, bill the current one too")
        .submit("Import 1 member", &[]);
    federation
        .operator()
        .wait_for("members export alpha", "120.00");
    snapshot!(
        "admin_product_import",
        admin.open("/desk/products").follow("Import")
    );
    snapshot!(
        "admin_product_review",
        admin.upload(
            "Upload and check",
            &[],
            "products",
            b"4029764001807 1.40 \"Iced tea\"\nback -0.15 Return\n"
        )
    );
    admin
        .submit("Import one product", &[])
        .open("/desk/products")
        .wait_for("Iced tea");

    let mut paths = std::collections::BTreeSet::new();
    for start in [
        "/desk",
        "/desk/settings",
        "/me",
        "/me/account",
        "/me/actions",
    ] {
        paths.extend(
            admin
                .open(start)
                .links()
                .into_iter()
                .filter(|it| it.starts_with("/desk") || it.starts_with("/me")),
        );
    }
    assert!(paths.len() > 20, "{paths:?}");
    for path in paths {
        let page = format!("{} {}", admin.open(&path).menus(), admin)
            .to_lowercase()
            .replace("lightning node", "");
        let words = Vec::from_iter(
            page.split([' ', '\n', ',', '\''])
                .map(|it| it.trim_end_matches('.')),
        );
        // The founder's own id is `operator`.
        for word in ["node", "nodes", "site", "sites", "federation", "operators"] {
            assert!(!words.contains(&word), "{word} on {page}");
        }
    }
}
