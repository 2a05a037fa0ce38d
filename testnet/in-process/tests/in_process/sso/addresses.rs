//! An application gets only an email address that its member has confirmed.

use super::*;

#[test]
fn a_member_who_takes_anothers_email_address_cannot_pass_it_on() {
    let (federation, receiver) = start();
    let app = App::add(&federation, &receiver, &[]);
    let ((mut carla, _), mailbox) = (app.with_carla(&federation), federation.mailbox());
    federation
        .operator()
        .cli("members enrol alpha alice --plan full --email alice@example.org");
    let mut alice = federation.user("alice").browser();
    let ask = |alice: &mut Browser, address: &str| {
        alice
            .open(&app.request(&[("prompt", "consent")]))
            .submit("Email me a link to confirm it", &[]);
        mailbox
            .take(address, "onfirm your email address")
            .link("/me/")
            .to_owned()
    };
    snapshot!("sso_consent_unconfirmed", alice.open(&app.request(&[])));
    let own_link = ask(&mut alice, "alice@example.org");
    snapshot!("sso_confirm_email", alice.open(&own_link));
    let tokens = app.agree(alice.submit("Confirm", &[]), "Allow");
    let email = || {
        let claims = app.userinfo(&tokens);
        json!([claims["email"], claims["email_verified"]])
    };
    assert_eq!(email(), json!(["alice@example.org", true]));

    alice
        .open("/me/details")
        .submit("Save", &[("Email address", "Carla@example.org")]);
    assert_eq!(email(), json!([null, false]));
    assert_eq!(alice.open(&own_link).response().status, 404);
    let link = ask(&mut alice, "Carla@example.org");
    assert_eq!(
        carla.open(&link).response().status,
        404,
        "Carla has opened it by mistake"
    );
    alice
        .open(&link)
        .submit("Confirm", &[])
        .assert_shows("Another member of the club has the same");

    assert_eq!(app.userinfo(&app.sign_in(&carla))["email_verified"], true);

    federation
        .operator()
        .browser()
        .open(&app.page())
        .submit("Save", &[("Also pass on", "yes")]);
    assert_eq!(email(), json!(["Carla@example.org", false]));
}

#[test]
fn a_wrong_sign_in_link_confirms_nothing_and_the_real_owner_still_can() {
    let (federation, receiver) = start();
    let app = App::add(&federation, &receiver, &[]);
    federation
        .operator()
        .cli("members enrol alpha alice --plan full --email alice@example.org");
    let mut alice = federation.user("alice").browser();
    alice
        .open("/me/details")
        .submit("Save", &[("Email address", "Carla@example.org")]);
    let (mut laptop, mailbox) = (federation.browser(), federation.mailbox());
    laptop
        .open(&app.request(&[]))
        .submit("Email me a link", &[("Email address", "carla@example.org")]);
    let link = |address, subject, part| mailbox.take(address, subject).link(part).to_owned();
    let [wrong, own] = ["Carla@example.org", "carla@example.org"]
        .map(|it| link(it, "your link to sign in", "/sign-in/"));
    laptop
        .open(&wrong)
        .submit("Sign in", &[])
        .assert_shows("member-alice");
    laptop.submit("Email me a link to confirm it", &[]);
    laptop
        .open(&link(
            "Carla@example.org",
            "onfirm your email address",
            "/me/",
        ))
        .submit("Confirm", &[]);
    laptop.assert_shows("Another member of the club has the same");
    let tokens = app.agree(laptop.open(&own).submit("Sign in", &[]), "Allow");
    assert_eq!(app.userinfo(&tokens)["email_verified"], true);
}

#[test]
fn a_sign_in_link_confirms_an_address_only_in_the_browser_that_has_asked_for_it() {
    let (federation, receiver) = start();
    let app = App::add(&federation, &receiver, &[]);
    let address = [("Email address", "carla@example.org")];
    federation
        .browser()
        .open(&app.request(&[]))
        .submit("Email me a link", &address);
    let email = federation
        .mailbox()
        .take(address[0].1, "your link to sign in");
    let mut other = federation.browser();
    other.open(email.link("/sign-in/")).submit("Sign in", &[]);
    let identity = claims(text(
        &app.agree(&mut other, "Continue without an email address"),
        "id_token",
    ));
    assert_eq!(
        (&identity["email"], &identity["email_verified"]),
        (&Value::Null, &json!(false))
    );
}

#[test]
fn a_founder_without_a_membership_confirms_an_address_and_sees_the_consent() {
    let (federation, receiver) = start();
    let app = App::add(&federation, &receiver, &[]);
    let mut founder = federation.operator().browser();
    founder
        .open("/me/details")
        .submit("Save", &[("Email address", "ada@example.org")]);
    founder
        .open(&app.request(&[]))
        .submit("Email me a link to confirm it", &[]);
    let email = federation
        .mailbox()
        .take("ada@example.org", "onfirm your email address");
    let tokens = app.agree(
        founder.open(email.link("/me/")).submit("Confirm", &[]),
        "Allow",
    );
    assert_eq!(app.userinfo(&tokens)["email"], "ada@example.org");
    founder.open("/me/account").assert_shows("It learns your");
}
