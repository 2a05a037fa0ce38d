//! What is safe although nobody has thought of it.

use dctrl_in_process::{Federation, Options, Receiver};
use dctrl_recovery::backup::{offsite, storage::Storage};
use serde_json::json;

use crate::club::start_club;

#[test]
fn a_stranger_reads_no_members_unless_the_settings_open_the_api() {
    let mut federation = Federation::start();
    let file = federation.path("node-1/node.toml");
    let settings = std::fs::read_to_string(&file).unwrap();
    assert!(!settings.contains("readers"));
    let read = |it: &Federation| it.user("stranger").try_cli("members list").stdout;
    assert!(!read(&federation).contains("alice"));
    let open = settings.replace("[api]", "[api]\nreaders = 'everybody'");
    federation.while_stopped(0, || std::fs::write(&file, open).unwrap());
    assert!(read(&federation).contains("alice"));
}

#[test]
fn a_storages_password_goes_unencrypted_only_to_this_computer_and_a_refusal_is_an_incident() {
    let receiver = Receiver::start();
    // This reaches the test's server too, but is no loopback address.
    let url = receiver
        .url("/club")
        .replace("http://127.0.0.1", "dav://0.0.0.0");
    let is_refused = |url: &str| {
        let storage = Storage {
            kind: "webdav".into(),
            url: url.into(),
            user: "ada".into(),
            ..Storage::default()
        };
        offsite::test(&storage)
            .unwrap_err()
            .to_string()
            .contains("unencrypted")
    };
    assert!(is_refused(&url) && is_refused(&url.replace("dav:", "http:")));
    assert!(!is_refused(&receiver.url("/club")));

    let federation = Federation::start_with(&Options {
        settings: format!("[backup]\nurl = '{url}'\nuser = 'ada'"),
        has_bitcoin: false,
        ..Options::default()
    });
    federation
        .operator()
        .wait_for("status", "would send the password unencrypted");
}

#[test]
fn a_name_cannot_be_taken_away_and_nobody_is_born_in_the_future() {
    let federation = start_club();
    let (operator, alice) = (federation.operator(), federation.user("alice"));
    operator.cli("members enrol alpha alice --plan full --email alice@example.org");
    let mut phone = alice.browser();
    phone
        .open("/me/details")
        .submit("Save", &[("Phone", "1")])
        .assert_lacks("cannot be");
    phone.submit("Save", &[("Full name", "Alice")]);
    phone
        .submit("Save", &[("Full name", " ")])
        .assert_shows("name cannot be left empty");
    let unborn = ("Date of birth", "2140-01-01");
    phone
        .submit("Save", &[unborn])
        .assert_shows("cannot be in the future");
    for plain in [json!({}), json!({"name": "A", "born_on": unborn.1})] {
        for user in [&alice, &operator] {
            let sealed = user
                .rest()
                .post("/me/seal", &json!({"member_id": "alice", "plain": plain}));
            assert_eq!(sealed.field("rule"), "person.details");
        }
    }
    for option in ["--name ''", "--born 2140-01-01"] {
        assert_eq!(
            operator.refusal(&format!("members details carla {option}")),
            "person.details"
        );
    }
    let applicant = [
        ("Full name", "Nina"),
        ("Email address", "nina@example.org"),
        unborn,
    ];
    (federation
        .browser()
        .open("/club/alpha/apply")
        .submit("Apply", &applicant))
    .assert_shows("cannot be in the future");
}

#[test]
fn an_id_that_is_a_word_garbles_no_sentence() {
    let federation = start_club();
    let operator = federation.operator();
    operator.cli("members enrol alpha by --plan full --name 'Mallory Moore'");
    operator.cli("dues waive by.0001");
    let mut admin = operator.browser();
    admin
        .open("/desk/members/by")
        .assert_shows("Waived by Operator")
        .assert_lacks("Waived Mallory");
    admin.open("/me/papers/earlier/carla.0001");
    assert_eq!(admin.link("Invoice (PDF)"), "/me/papers/invoice/carla.0001");
}
