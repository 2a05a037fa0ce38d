//! A club's public page, and applications.

use dctrl_in_process::{Browser, Federation, snapshot};

use crate::club::start_club;

fn apply(browser: &mut Browser, name: &str, address: &str) {
    browser
        .open("/")
        .follow("Become a member")
        .submit("Apply", &[("Full name", name), ("Email address", address)]);
}

/// The link in the email that an applicant gets.
fn applied(federation: &Federation, name: &str, address: &str) -> String {
    apply(&mut federation.browser(), name, address);
    federation
        .mailbox()
        .take(address, "confirm your application")
        .link("/apply/")
        .to_owned()
}

#[test]
fn a_stranger_applies_is_accepted_pays_and_has_a_receipt() {
    let mut federation = start_club();
    federation
        .operator()
        .cli("members details operator --email board@example.org");
    let text = "A workshop for <b>everyone</b>.\nOpen on Tuesdays.";
    federation
        .operator()
        .browser()
        .open("/desk/settings")
        .submit("Save", &[("About the club", text)])
        .assert_shows("Saved the public page.");
    let mut stranger = federation.browser();
    snapshot!("club_home", stranger.open("/"));
    assert!(stranger.response().body.contains("&lt;b&gt;everyone"));
    snapshot!("club_page", stranger.open("/club/alpha"));
    snapshot!("shop", stranger.follow("Buy something"));
    snapshot!("club_apply", stranger.open("/club/alpha/apply"));
    apply(&mut stranger, "Nina Neumann", "nina@example");
    stranger
        .assert_shows("no mail address")
        .assert_shows("[Nina Neumann]");
    apply(&mut stranger, " Nina\u{a0} Neumann ", " nina@example.org ");
    snapshot!("club_applied", stranger);
    let email = federation
        .mailbox()
        .take("nina@example.org", "confirm your application");
    snapshot!("email_confirm_application", email);

    // The link outlasts a restart, and a mail scanner.
    federation.restart_node(0);
    let (operator, mailbox, link) = (
        federation.operator(),
        federation.mailbox(),
        email.link("/apply/"),
    );
    federation.browser().open(link);
    assert!(!operator.cli("members export alpha").stdout.contains("Nina"));
    let mut phone = federation.user("nina").browser();
    snapshot!("club_confirm", phone.open(link));
    snapshot!("me_applied", phone.submit("Send my application", &[]));
    federation
        .user("other")
        .browser()
        .open(link)
        .assert_shows("Your application is in");

    let mut admin = operator.browser();
    admin.open(
        mailbox
            .take("board@example.org", "a new application")
            .link("/desk/"),
    );
    admin.assert_shows("Nina Neumann").submit("Accept", &[]);
    snapshot!(
        "email_accepted",
        mailbox.take("nina@example.org", "welcome")
    );
    let id = phone.open("/me/account").text_of("member-id");
    operator.cli(&format!("tab cash {id} --sats 50000 --reason cash"));
    phone
        .open("/me")
        .follow("Pay €23.50")
        .submit("Pay from my tab", &[]);
    snapshot!("me_dues_receipt", phone.follow("Receipt"));
    snapshot!("me_club", phone.follow("Club"));

    phone.open("/me/leave?check=yes").submit("Give notice", &[]);
    phone.open("/me").assert_shows("The membership ends on");
    snapshot!(
        "email_notice",
        mailbox.take("nina@example.org", "the end of your membership")
    );
    federation.assert_consistent();
}

#[test]
fn an_applicant_without_scripts_is_signed_in_and_told_when_the_board_declines() {
    let federation = start_club();
    let link = applied(&federation, "Otto Olsen", "otto@example.org");
    let mut plain = federation.browser();
    let form = plain.open(&link).form("", "Send my application", &[]);
    plain.send(&form).assert_shows("# Hello, Otto");
    federation
        .browser()
        .send(&form)
        .assert_shows("has been sent already");

    let mut admin = federation.operator().browser();
    admin.open("/desk").assert_shows("Otto Olsen has applied");
    admin
        .open("/desk/members?show=applied")
        .follow("Otto Olsen")
        .submit("Decline", &[]);
    federation
        .mailbox()
        .take("otto@example.org", "about your application");
    plain
        .open("/club/alpha/apply")
        .open(&link[..link.len() - 5])
        .assert_shows("Please apply again");
}

#[test]
fn a_member_who_confirms_for_somebody_else_stays_herself() {
    let federation = start_club();
    let link = applied(&federation, "Kim Weiß", "carla@example.org");
    let mut phone = federation.user("alice").browser();
    phone
        .open(&link)
        .submit("Send my application", &[])
        .assert_shows("Your application is in");
    phone.open("/me").assert_shows("# Hello, Alice");

    // Everybody who shares the address gets their own link.
    federation
        .browser()
        .open("/me")
        .submit("Email me a link", &[("Email address", "carla@example.org")]);
    let texts = [(); 2]
        .map(|()| {
            federation
                .mailbox()
                .take("carla@example.org", "your link")
                .text
        })
        .concat();
    assert!(
        texts.contains("Carla Weiß") && texts.contains("Kim Weiß"),
        "{texts}"
    );
}

#[test]
fn applications_are_limited_and_a_private_or_closed_club_takes_none() {
    let federation = start_club();
    let mut stranger = federation.browser();
    let statuses = [(); 6].map(|()| {
        apply(&mut stranger, "Eve", "eve@example.org");
        stranger.response().status
    });
    assert_eq!(statuses, [200, 200, 200, 200, 200, 429]);

    let form = stranger.form("", "Apply", &[("Email address", "adam@example.org")]);
    let operator = federation.operator();
    operator
        .browser()
        .open("/desk/settings")
        .submit("Save", &[("Take no applications", "yes")]);
    stranger
        .send(&form)
        .assert_shows("takes no applications")
        .open("/")
        .assert_lacks("Become a member");
    operator.cli("sites set alpha --private true");
    assert_eq!(stranger.open("/club/alpha").response().status, 404);
    stranger.open("/").assert_lacks("Full");
}

#[test]
fn somebody_who_applies_twice_gets_one_account_and_can_withdraw() {
    let federation = start_club();
    let links =
        ["Dr. Jo Ortiz", "dr. jo  ortiz"].map(|name| applied(&federation, name, "jo@example.org"));
    let mut phone = federation.browser();
    let second = phone.open(&links[1]).form("", "Send my application", &[]);
    phone
        .open(&links[0])
        .submit("Send my application", &[])
        .assert_shows("# Hello, Jo");
    phone
        .send(&second)
        .assert_shows("an account with this name");
    phone
        .open(&links[1])
        .assert_shows("an account with this name");
    phone
        .follow("Go to my page")
        .submit("Withdraw my application", &[])
        .assert_shows("The application has ended.");
}
