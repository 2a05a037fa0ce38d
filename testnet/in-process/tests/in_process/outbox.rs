//! Email through a provider that has a quota, and the page that shows what waits and has failed.

use dctrl_in_process::{Federation, Options, snapshot};

use crate::club::{found_club, start_club};

const OUTBOX: &str = "/desk/email/outbox";
const GMAIL_OVER_QUOTA: &str = "550-5.4.5 Daily user sending limit exceeded. For more information on Gmail\r\n\
    550-5.4.5 sending limits go to\r\n\
    550 5.4.5  https://support.google.com/a/answer/166852 - gsmtp";

fn enrol(federation: &Federation, id: &str) {
    federation.operator().cli(&format!(
        "members enrol alpha {id} --plan full --name {id} --email {id}@example.org"
    ));
}

fn send_news(federation: &Federation) {
    federation.write("news.txt", "Assembly\nCome, {name}!");
    federation.operator().cli("email news alpha ./news.txt");
}

#[test]
fn every_email_arrives_after_gmails_quota_has_reset() {
    let federation = start_club();
    let mailbox = federation.mailbox();
    mailbox.take("carla@example.org", "your dues");
    mailbox.refuse_with(Some(GMAIL_OVER_QUOTA));
    send_news(&federation);
    let mut admin = federation.operator().browser();
    admin.open(OUTBOX).wait_for("sending quota is used up");
    enrol(&federation, "dora");
    // This one is not in the ledger's outbox.
    admin
        .open("/desk/email")
        .submit("Preview", &[("Subject", "Party"), ("Text", "Come!")]);
    admin.submit("Send a test", &[("Address for a test", "dora@example.org")]);
    federation.operator().rest().wait_for("status", |status| {
        status["alerts"]
            .to_string()
            .contains("A mail did not go out")
    });
    admin
        .open(OUTBOX)
        .assert_shows("No email has failed")
        .assert_lacks("Everything has gone out");
    assert_eq!(mailbox.count(), 0);
    mailbox.refuse_with(None);
    for (to, subject) in [
        ("carla", "Assembly"),
        ("dora", "your dues"),
        ("dora", "Party"),
    ] {
        mailbox.take(&format!("{to}@example.org"), subject);
    }
    admin.open(OUTBOX).wait_for("Everything has gone out");
    assert_eq!(mailbox.count(), 0);
}

#[test]
fn a_failed_email_is_listed_with_its_reason_and_can_be_sent_again() {
    let federation = start_club();
    let mailbox = federation.mailbox();
    mailbox.take("carla@example.org", "your dues");
    mailbox.refuse_with(Some("552 5.2.2 Mailbox is full"));
    send_news(&federation);
    let mut admin = federation.operator().browser();
    admin.open("/desk").wait_for("An email could not be sent");
    snapshot!("admin_outbox", admin.open("/desk/email").follow("Outbox"));
    mailbox.refuse_with(None);
    admin.submit("Send again", &[]);
    mailbox.take("carla@example.org", "Assembly");
    admin.open(OUTBOX).assert_shows("No email has failed");
}

#[test]
fn news_stops_before_the_daily_limit_and_an_invoice_still_goes_out() {
    let settings = "daily_limit = 5".to_owned();
    let mut federation = found_club(Federation::start_with(&Options {
        settings,
        ..Options::default()
    }));
    enrol(&federation, "dora");
    for to in ["carla@example.org", "dora@example.org"] {
        federation.mailbox().take(to, "your dues");
    }
    send_news(&federation);
    federation.mailbox().take("carla@example.org", "Assembly");
    federation
        .operator()
        .browser()
        .open(OUTBOX)
        .wait_for("3 of at most 5");
    federation.restart_node(0);
    enrol(&federation, "emil");
    federation.mailbox().take("emil@example.org", "your dues");
    let mut admin = federation.operator().browser();
    admin
        .open(OUTBOX)
        .wait_for("4 of at most 5")
        .assert_shows("News waits now")
        .assert_shows("It waits for its turn");
    assert_eq!(federation.mailbox().count(), 0);
}

#[test]
fn an_invitation_survives_a_restart_and_the_outbox_lists_it() {
    let mut federation = start_club();
    federation.mailbox().take("carla@example.org", "your dues");
    federation
        .mailbox()
        .refuse_with(Some("451 4.3.0 Try later"));
    let mut admin = federation.operator().browser();
    admin
        .open("/desk/members/carla")
        .submit("Invite by email", &[]);
    admin.open(OUTBOX).assert_lacks("Everything has gone out");
    federation.restart_node(0);
    federation.mailbox().refuse_with(None);
    federation.mailbox().take("carla@example.org", "invitation");
    let mut admin = federation.operator().browser();
    admin
        .open(OUTBOX)
        .wait_for("Everything has gone out")
        .assert_shows("| Invitation |");
}
