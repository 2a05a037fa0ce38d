//! The admin pages about a club and its members.

use std::fs;

use dctrl_host::clock::now_ms;
use dctrl_in_process::{Browser, Federation, snapshot};
use dctrl_proto::calendar::Zone;

use crate::club::{found_club, start_club, time_zone};

/// As a German spreadsheet saves it, with one faulty row and a column that is not recognised.
const LIST: &str = "Nr.;Vorname;Nachname;Kontakt;Eintritt;Beitragsart;Schuhgröße\r\n\
    1;Jürgen;Özdemir;juergen@example.org;29.02.2020;Full;44\r\n\
    2;=Anna;<b>Adler</b>;anna@example.org;1.3.2021;FULL;38\r\n\
    3;Max;Murks;max@example.org;31.02.2020;Full;41\r\n";

fn import(admin: &mut Browser, list: impl Into<Vec<u8>>) -> &mut Browser {
    admin
        .open("/desk/import")
        .upload("Upload and check", &[], "list.csv", list)
}

/// Carla, who has accepted an invitation in her own browser.
pub(crate) fn invite_carla(federation: &Federation) -> Browser {
    let mut admin = federation.operator().browser();
    admin
        .open("/desk/members/carla")
        .submit("Invite by email", &[]);
    let email = federation
        .mailbox()
        .take("carla@example.org", "your invitation");
    let mut phone = federation.user("carla").browser();
    phone
        .open(email.link("/join/"))
        .assert_shows("You join as Carla Weiß.")
        .assert_lacks("What shall we call you?")
        .submit("Join", &[]);
    phone
}

#[test]
fn a_founder_creates_a_club_and_its_plans() {
    let federation = Federation::start();
    let mut admin = federation.operator().browser();
    let club = [
        ("Name", "Fablab Süd"),
        ("Time zone", "Europe/Berlin"),
        ("Bank account", "de89 3704 0044 0532 0130 00"),
    ];
    admin
        .open("/desk")
        .submit("Create", &club)
        .assert_shows("Created the club “Fablab Süd”.");
    admin.submit(
        "Save",
        &[("Name", "Full"), ("Price for one period", "23,50 €")],
    );
    snapshot!("admin_dues", admin);
    snapshot!("admin_settings", admin.follow("Settings"));
    snapshot!("more_actions", admin.follow("More actions"));
    snapshot!("more_actions_leave", admin.follow("Leave a club"));
    snapshot!("me_claim", admin.open("/me/claim"));
    let club = federation.operator().json("club show fablab-sued")["club"].take();
    assert_eq!(
        (&club["zone"], &club["plans"][0]["amount"]),
        (&"Europe/Berlin".into(), &2350.into())
    );
}

#[test]
fn a_list_is_reviewed_corrected_imported_once_and_its_members_are_invited() {
    let federation = start_club();
    let mut admin = federation.operator().browser();
    snapshot!("admin_import", admin.open("/desk/import"));
    let windows_1252 = || {
        LIST.chars()
            .map(|letter| u8::try_from(letter).unwrap())
            .collect::<Vec<_>>()
    };
    import(&mut admin, windows_1252())
        .submit("Read the file again", &[("Kontakt", "Email address")]);
    snapshot!("admin_import_review", admin);
    federation
        .operator()
        .browser()
        .open("/desk/members")
        .assert_lacks("Özdemir");

    admin
        .submit("Import 2 members", &[])
        .assert_shows("Imported 2 members.")
        .assert_shows("[=Anna <b>Adler</b>]");
    let export = admin.link("Export");
    let export = federation.operator().rest().get(&export).body;
    assert!(
        export.contains("'=Anna") && export.contains("Jürgen Özdemir"),
        "{export}"
    );

    admin
        .submit("Send invitations", &[])
        .assert_shows("3 invitations are on the way.");
    snapshot!(
        "email_invitation",
        federation
            .mailbox()
            .take("juergen@example.org", "your invitation")
    );
    import(&mut admin, windows_1252())
        .assert_shows("No change 2")
        .assert_lacks("[[Import");
}

#[test]
fn a_file_that_is_no_list_gets_a_message_that_says_why() {
    let federation = start_club();
    let mut admin = federation.operator().browser();
    for (file, why) in [
        (&b"PK\x03\x04\x14\0"[..], "is an archive"),
        (b"", "The file cannot be read"),
        (b"Colour;Size\nred;44\n", "No column was recognised"),
    ] {
        import(&mut admin, file)
            .assert_shows(why)
            .assert_lacks("--");
    }
    let review = admin.path().to_owned();
    federation
        .operator()
        .cli("sites grant alpha alice --role operator");
    federation
        .user("alice")
        .browser()
        .open(&review)
        .assert_shows("no longer here");
}

#[test]
fn a_long_list_is_sorted_as_people_count_and_has_pages_and_a_true_history() {
    let federation = start_club();
    let mut admin = federation.operator().browser();
    let rows = (1..=60).map(|number| format!("Member {number},Full,2019-05-01\n"));
    import(
        &mut admin,
        format!("Name,Plan,Joined\n{}", rows.collect::<String>()),
    )
    .submit("Import 60 members", &[]);
    let page = admin.assert_shows("1–50 of 63").to_string();
    assert!(page.find("[Member 9]").unwrap() < page.find("[Member 10]").unwrap());
    admin
        .follow("Next")
        .assert_shows("51–63 of 63")
        .assert_shows("[Member 60]");
    admin
        .submit("Search", &[("Name, email", " WEISS")])
        .assert_shows("1–1 of 1");

    admin.submit("Add to a group", &[("member", "yes")]);
    snapshot!("admin_selected", admin);
    admin
        .submit("Add to a group", &[("Group", "Wood shop")])
        .assert_shows("Changed 1 member.");

    let report = federation.operator().json("report members --site alpha");
    let column = |name: &str| {
        let at = report["numbers"]
            .as_array()
            .unwrap()
            .iter()
            .position(|it| it == name)
            .unwrap();
        let rows = report["rows"].as_array().unwrap().iter();
        rows.map(|row| row["numbers"][at].as_i64().unwrap())
            .collect::<Vec<_>>()
    };
    assert_eq!(
        column("came").iter().sum::<i64>(),
        1,
        "only Carla is new: {report}"
    );
    assert_eq!(column("active")[0], 60, "{report}");
}

#[test]
fn the_second_of_two_people_who_edit_one_record_is_told_and_overwrites_nothing() {
    let federation = start_club();
    let operator = federation.operator();
    for (page, near, label, first_value, second_value) in [
        (
            "/desk/members/carla",
            "Details of",
            "Phone",
            "030 111",
            "030 222",
        ),
        (
            "/desk/members/carla",
            "Change groups",
            "Groups",
            "laser",
            "lathe",
        ),
        (
            "/desk/dues",
            "A change holds",
            "Name",
            "Regular",
            "Standard",
        ),
        ("/desk/settings", "Paying dues", "Days of grace", "11", "22"),
        ("/desk/products/cookies", "", "Price", "1111", "2222"),
    ] {
        let (mut first, mut second) = (operator.browser(), operator.browser());
        second.open(page);
        first
            .open(page)
            .submit_near(near, "Save", &[(label, first_value)]);
        second
            .submit_near(near, "Save", &[(label, second_value)])
            .assert_shows("Somebody else has changed this");
        second
            .open(page)
            .assert_shows(&format!("[{first_value}]"))
            .assert_lacks(&format!("[{second_value}]"));
    }
}

#[test]
fn banning_a_treasurer_names_her_role_and_ends_it() {
    let federation = start_club();
    let mut phone = invite_carla(&federation);
    let mut admin = federation.operator().browser();
    admin
        .open("/desk/people")
        .submit("Save", &[("Member", "Carla Weiß"), ("Role", "Treasurer")])
        .assert_shows("Carla Weiß is treasurer now.");
    phone
        .open("/desk/members/alice")
        .assert_shows("They have a role here");

    admin
        .follow("Carla Weiß")
        .assert_shows("They lose this role: Treasurer.")
        .submit("Ban", &[]);
    assert_eq!(phone.reload().response().status, 403);
    phone.open("/me").assert_lacks("treasurer");
}

#[test]
fn a_role_is_handed_over_in_one_step() {
    let federation = start_club();
    let mut carla = invite_carla(&federation);
    federation
        .operator()
        .cli("sites grant alpha alice --role member --role treasurer");
    let mut admin = federation.operator().browser();
    admin.open("/desk/people").submit_near(
        "Hand over a role of Alice",
        "Hand over",
        &[("Hand it to", "Carla Weiß")],
    );
    carla
        .open("/desk")
        .follow("Bank")
        .assert_shows("Upload a statement");
    assert_eq!(
        federation
            .user("alice")
            .browser()
            .open("/desk")
            .response()
            .status,
        403
    );
}

#[test]
fn the_overview_links_to_the_settings_only_for_those_who_can_open_them() {
    let mut federation = Federation::start();
    let file = federation.path("node-1/node.toml");
    federation.while_stopped(0, || {
        let settings = fs::read_to_string(&file).unwrap();
        fs::write(&file, settings.rsplit_once("\n[mail]").unwrap().0).unwrap();
    });
    let federation = found_club(federation);
    let operator = federation.operator();
    operator.cli("sites grant alpha alice --role member --role treasurer");
    let (trouble, link) = ("Emails are waiting", "(/desk/settings?site=alpha)");
    let mut admin = operator.browser();
    admin.open("/desk").assert_shows(trouble).assert_shows(link);
    let mut treasurer = federation.user("alice").browser();
    treasurer
        .open("/desk")
        .assert_shows(trouble)
        .assert_lacks(link);
}

#[test]
fn more_time_moves_the_due_date_to_the_chosen_day() {
    let federation = start_club();
    let day = Zone::default().day(now_ms()).plus(40).to_string();
    let mut admin = federation.operator().browser();
    admin
        .open("/desk/members/carla")
        .submit("Give more time", &[("New due date", &day)]);
    let invoices = federation.operator().json("dues show carla")["invoices"].take();
    assert_eq!(invoices[0]["pay_by"], *day, "in {}", time_zone());
}

#[test]
fn a_club_invites_nobody_as_a_member_without_a_plan_and_lists_those_who_have_none() {
    let federation = start_club();
    let mut admin = federation.operator().browser();
    admin
        .open("/desk/people")
        .assert_shows("Role {*Guest, Restocker, Staff, Treasurer, Admin}");
    admin
        .open("/desk/members")
        .follow("No plan")
        .assert_shows("[Alice]");
}

#[test]
fn news_is_previewed_and_tested_before_it_is_sent() {
    let federation = start_club();
    let mut admin = federation.operator().browser();
    snapshot!(
        "admin_email",
        admin
            .open("/desk/email")
            .wait_for("(/desk/email/outbox)\n\n## Write news")
    );
    admin
        .submit(
            "Preview",
            &[("Subject", "Open day"), ("Text", "Hello {nmae}")],
        )
        .assert_shows("\n! ")
        .submit("Preview", &[("Text", "Hello {name},\ncome <b>along</b>.")]);
    snapshot!("admin_email_preview", admin);
    admin.submit(
        "Send a test",
        &[("Address for a test", "board@example.org")],
    );
    let mailbox = federation.mailbox();
    assert!(
        mailbox
            .take("board@example.org", "Test: Open day")
            .text
            .contains("come <b>along</b>.")
    );
    for _ in 0..10 {
        admin.submit(
            "Send a test",
            &[("Address for a test", "board@example.org")],
        );
    }
    admin.assert_shows("Try again in an hour.");
    admin
        .submit_near("Send the news now?", "Send", &[])
        .assert_shows("“Open day” is on its way.");
    assert!(
        mailbox
            .take("carla@example.org", "Open day")
            .text
            .starts_with("Hello Carla Weiß,\ncome")
    );
}

#[test]
fn every_member_of_a_large_club_gets_an_invitation() {
    const COUNT: usize = 300;
    let federation = start_club();
    let mut admin = federation.operator().browser();
    let rows = (0..COUNT).map(|number| format!("Member {number},m{number}@example.org,Free\n"));
    federation
        .operator()
        .cli("club plan alpha free --name Free --price 0");
    import(
        &mut admin,
        format!("Name,Email,Plan\n{}", rows.collect::<String>()),
    )
    .submit(&format!("Import {COUNT} members"), &[]);
    admin
        .submit("Send invitations", &[])
        .assert_shows("301 invitations are on the way.");
    for number in 0..COUNT {
        federation
            .mailbox()
            .take(&format!("m{number}@example.org"), "your invitation");
    }
}

#[test]
fn a_list_may_bring_a_family_together_with_who_pays_for_it() {
    let federation = start_club();
    let mut admin = federation.operator().browser();
    import(
        &mut admin,
        "Number,Name,Plan,Payer\n1,Rita Roth,Full,\n2,Tim Roth,,1\n",
    )
    .submit("Import 2 members", &[])
    .assert_shows("Imported 2 members.");
}
