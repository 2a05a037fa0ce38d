//! The admin pages of a club with more members than a list or a picker shows at once.

use std::fmt::Write;

use dctrl_in_process::{Browser, Federation};

use crate::club::start_club;

/// Carla, and 210 members from `Member 1` on, whose email addresses sort the other way round.
fn start_large_club() -> (Federation, Browser) {
    let federation = start_club();
    let mut list = "Name,Email,Plan\n".to_owned();
    for number in 1..=210 {
        writeln!(
            list,
            "Member {number},m{:03}@example.org,Full",
            211 - number
        )
        .unwrap();
    }
    let mut admin = federation.operator().browser();
    admin
        .open("/desk/import")
        .upload("Upload and check", &[], "list.csv", list)
        .submit("Import 210 members", &[])
        .wait_for("Imported 210 members.");
    (federation, admin)
}

#[test]
fn long_lists_are_paged_sorted_searched_and_follow_each_change() {
    let (federation, mut admin) = start_large_club();
    admin
        .open("/desk/members")
        .assert_shows("[Member 48]")
        .assert_lacks("[Member 49]");
    admin
        .follow("Next")
        .assert_shows("[Member 49]")
        .assert_lacks("[Member 48]");
    admin
        .open("/desk/members?sort=-2&find=full+MEMBER")
        .assert_shows("[Member 1]")
        .assert_lacks("[Member 51]");
    admin
        .open("/desk/members?find=weiss")
        .assert_shows("[Carla Weiß]")
        .assert_lacks("[Member 1]");
    admin
        .open("/desk/dues?find=carla@+23.50")
        .assert_shows("[Carla Weiß]");
    admin
        .open("/desk/dues?find=carla@+24.50")
        .assert_lacks("[Carla Weiß]");
    let export = federation
        .operator()
        .rest()
        .get("/desk/members?format=csv&find=member+full")
        .body;
    assert_eq!(export.lines().count(), 211);

    federation
        .operator()
        .cli("members details carla --name 'Zora Weiß'");
    admin
        .open("/desk/members")
        .assert_shows("[Member 49]")
        .assert_lacks("Weiß");
    admin
        .open("/desk/members?page=5")
        .assert_shows("[Zora Weiß]");

    admin
        .open("/desk/import")
        .assert_lacks("[[Undo")
        .follow("Check what an undo would do")
        .assert_shows("[[Undo");
}

#[test]
fn long_lists_of_members_come_only_when_a_field_needs_them() {
    let (federation, mut admin) = start_large_club();
    let options =
        |admin: &mut Browser, path| admin.open(path).response().body.matches(">Member ").count();
    assert_eq!(options(&mut admin, "/desk/people"), 0);
    assert!(
        admin
            .response()
            .body
            .contains("data-rest=\"/desk/people?site=alpha&amp;pick=all\"")
    );
    assert!(options(&mut admin, "/desk/people?pick=all") >= 210);
    let payers = |admin: &mut Browser, path| {
        admin
            .open(path)
            .response()
            .body
            .matches("<option value=\"Member ")
            .count()
    };
    assert_eq!(payers(&mut admin, "/desk/books/add"), 0);
    assert!(
        admin
            .response()
            .body
            .contains("<datalist id=\"payers\" data-later>")
    );
    assert_eq!(payers(&mut admin, "/desk/books/add?pick=all"), 210);
    federation
        .operator()
        .cli("sites grant alpha alice --role restocker");
    let suggests = |admin: &mut Browser, path| {
        admin
            .open(path)
            .response()
            .body
            .contains("<option value=\"alice\" label=")
    };
    assert!(!suggests(&mut admin, "/me/things"));
    assert!(
        suggests(&mut admin, "/me/things?pick=all"),
        "{}",
        admin.response().body
    );
}

#[test]
fn personal_details_are_opened_once_for_each_reader_and_never_for_the_start_page() {
    let federation = start_club();
    let reads = || {
        let log = std::fs::read_to_string(federation.path("node-1/vault.audit")).unwrap();
        log.lines()
            .filter(|line| {
                line.contains("member/operator") && line.contains("read details of carla")
            })
            .count()
    };
    let (mut admin, before) = (federation.operator().browser(), reads());
    admin.open("/desk").open("/desk/email");
    assert_eq!(reads(), before);
    admin
        .open("/desk/members")
        .assert_shows("carla@example.org");
    assert!(reads() > before);

    // Alice is shown nothing of what the node has kept for the operator, or for her as the treasurer.
    let mut alice = federation.user("alice").browser();
    federation
        .operator()
        .cli("sites grant alpha alice --role treasurer");
    alice
        .open("/desk/members")
        .assert_shows("carla@example.org");
    federation
        .operator()
        .cli("sites grant alpha alice --role restocker");
    alice
        .open("/desk/members")
        .assert_lacks("carla@example.org");
}

#[test]
fn among_many_machines_a_member_first_chooses_one() {
    let federation = Federation::start();
    federation.add_site();
    let mut alice = federation.user("alice").browser();
    alice.open("/me/buy").assert_shows("Club-Mate");
    for number in 2..=6 {
        let key = dctrl_auth::Identity::from_seed(&[number; 32]);
        let (key, curve_key) = (
            hex::encode(key.public_key()),
            hex::encode(key.curve_public()),
        );
        let machine = serde_json::json!({"id": format!("m{number}"), "site": "alpha", "key": key, "curve_key": curve_key});
        let operator = federation.operator();
        let answer = operator.rest().act(
            &operator.identity(),
            "machine.set",
            &serde_json::json!({"machine": machine}),
        );
        assert_eq!(answer.status, 200, "{}", answer.body);
        operator.cli(&format!(
            "slots set --machine m{number} --slot A1 --product club-mate --capacity 5"
        ));
    }
    alice
        .reload()
        .assert_lacks("Club-Mate")
        .follow("M1")
        .assert_shows("Club-Mate");
    federation
        .operator()
        .browser()
        .open("/me/things")
        .assert_lacks("Send goods from")
        .submit("Choose this machine", &[("Machine", "m3")])
        .assert_shows("Send goods from m3")
        .assert_lacks("Send goods from m1");
}
