//! German pages and emails. That no page has untranslated text is checked by the browser of all
//! these tests, in a pseudo-language.

use dctrl_in_process::snapshot;

use crate::{club::start_club, everyday::sign_in};

#[test]
fn the_browser_chooses_the_language_until_the_visitor_does() {
    let federation = start_club();
    let with = |header, value| federation.rest().with_header(header, value).get("/").body;
    assert!(with("accept-language", "fr, de-AT;q=0.8, en;q=0.5").contains("Mitglied werden"));
    assert!(with("accept-language", "fr").contains("Become a member"));
    assert!(with("cookie", "dctrl-language=klingon").contains(r#"<html lang="en">"#));

    let mut stranger = federation.browser();
    stranger.open("/").follow("Deutsch").assert_shows("23,50");
    stranger.follow("Mitglied werden").assert_lacks("Full name");
    snapshot!("german_error", stranger.open("/pay/v0"));
}

#[test]
fn a_members_choice_holds_for_her_emails_and_her_next_device() {
    let federation = start_club();
    let (operator, mailbox) = (federation.operator(), federation.mailbox());
    let mut phone = federation.browser();
    sign_in(&federation, &mut phone, "/me/account");
    phone
        .submit("Save", &[("For these pages", "Deutsch")])
        .assert_shows("# Konto");
    operator.cli("members details carla --phone 123");
    operator.cli("dues record carla 23.50");
    assert!(
        mailbox
            .take("carla@example.org", "Dank")
            .text
            .contains("23,50")
    );

    let mut laptop = federation.browser();
    laptop
        .open("/me")
        .submit("Email me a link", &[("Email address", "carla@example.org")]);
    let email = mailbox.take("carla@example.org", "Anmelden");
    laptop
        .open(email.link("/sign-in/"))
        .submit("Sign in", &[])
        .assert_shows("# Hallo");
}

#[test]
fn the_clubs_language_holds_for_members_who_have_chosen_none() {
    let federation = start_club();
    let operator = federation.operator();
    operator
        .browser()
        .open("/desk/settings")
        .submit("Save", &[("The club's language", "Deutsch")]);
    operator.cli("members enrol alpha dora --plan full --name Dora --email dora@example.org");
    let email = federation.mailbox().take("dora@example.org", "Beitrag");
    assert!(
        email.text.starts_with("Hallo Dora,") && email.raw.contains("lang="),
        "{email}"
    );
}
