//! Passwords, second factors and sessions.

use std::io::read_to_string;

use dctrl_in_process::{
    Browser, Federation, Options, PASSWORD, Response, Rest, snapshot, wait_until,
};
use serde_json::json;

fn try_password(rest: &Rest, member_id: &str, password: &str) -> Response {
    let body = json!({"member_id": member_id, "password": password});
    rest.post("/auth/password", &body)
}

/// Goes through the set-up, and returns the app's next code.
fn set_up_with_an_app(phone: &mut Browser) -> String {
    snapshot!(
        "sign_in_new",
        phone.open("/me/account").follow("Set up a password")
    );
    phone
        .submit(
            "Continue",
            &[("Member id", "alice"), ("New password", "short")],
        )
        .assert_shows("\n! ")
        .submit("Continue", &[("New password", PASSWORD)]);
    snapshot!("sign_in_allow", phone);
    phone
        .follow("Allow it in this browser")
        .submit("Allow it", &[("How many sats", "2000")]);
    snapshot!("sign_in_app", phone);
    // Each code counts once.
    let (now, next) = (phone.authenticator_code(0), phone.authenticator_code(30));
    phone
        .submit("Finish", &[("The code", "0")])
        .assert_shows("That code is wrong");
    snapshot!(
        "sign_in_recovery",
        phone.submit("Finish", &[("The code", &now)])
    );
    next
}

#[test]
fn a_session_buys_once_per_form_within_its_limit_until_it_is_signed_out() {
    let federation = Federation::start();
    let machine = federation.start_machine();
    let operator = federation.operator();
    operator.cli("tab cash alice --sats 10000 --reason cash");
    let mut phone = federation.user("alice").browser();
    let code = set_up_with_an_app(&mut phone);

    let mut plain = federation.browser();
    snapshot!("sign_in", plain.open("/me").follow("Use a password"));
    plain.submit(
        "Continue",
        &[("Email address", "Alice "), ("Password", PASSWORD)],
    );
    snapshot!(
        "sign_in_wrong_code",
        plain.submit("Sign in", &[("The code", "0")])
    );
    plain.submit("Sign in", &[("The code", &code)]);

    // As a quarter of an hour later, when the session must be renewed.
    plain.cookies().remove("dctrl-token").unwrap();
    let mut form = plain.follow("Buy on the tab").form("", "Club-Mate", &[]);
    let purchase = plain.send(&form).path().to_owned();
    assert_eq!(plain.send(&form).path(), purchase);
    for origin in ["same-site", "cross-site"] {
        form.fetch_site = origin;
        assert_eq!(plain.send(&form).response().status, 403, "{origin}");
    }
    assert_eq!(plain.open("/desk").response().status, 403);
    plain
        .open("/me/buy")
        .submit("Club-Mate", &[])
        .assert_shows("2000 sats a day");
    snapshot!(
        "me_with_a_session",
        plain
            .open(&purchase)
            .wait_for("Take your")
            .follow("Account")
    );
    let vends = operator.rest().get("vends").json()["vends"].take();
    assert_eq!((machine.pulses(), vends.as_array().unwrap().len()), (1, 1));

    phone
        .open("/me/account")
        .submit("End this session", &[])
        .assert_shows("Nobody is signed in");
    plain.reload().assert_shows("Use a password");
}

#[test]
fn an_operator_shows_the_second_factor_again_for_what_matters() {
    let federation = Federation::start();
    let _machine = federation.start_machine();
    let (operator, rest) = (federation.operator(), federation.rest());
    let codes = operator.set_password("--admin");
    let mut admin = federation.browser();
    admin.sign_in("operator", &codes[0]).follow("Admin pages");
    admin.follow("Fill").submit("Save and go on", &[]);

    let machines = rest.get("machines").json();
    assert_eq!(machines["machines"][0]["slots"][2]["stock"], 15);

    admin.follow("Decisions").submit(
        "Pause",
        &[("What to pause", "Sign-ins"), ("Reason", "a leak")],
    );
    snapshot!(
        "second_factor_wrong",
        admin.submit("Sign", &[("Code", "0")])
    );
    assert_eq!(try_password(&rest, "operator", PASSWORD).status, 200);
    snapshot!("admin_paused", admin.submit("Sign", &[("Code", &codes[1])]));
    admin.submit("Propose to resume", &[]);
    let refused = try_password(&rest, "operator", PASSWORD);
    assert_eq!(refused.field("rule"), "federation.paused");
    admin
        .submit("Sign", &[("Code", &codes[2])])
        .assert_lacks("are paused");

    // The node encrypts what the form says, and signs it after the code.
    admin
        .open("/me/details")
        .wait_for("[[Save]]")
        .submit("Save", &[("Full name", "Olga Örn")])
        .submit("Sign", &[("Code", &codes[3])])
        .assert_shows("Saved the details of Olga Örn.")
        .assert_shows("[Olga Örn]");

    admin.open("/me/account").submit("Sign out", &[]);
    assert_eq!(admin.path(), "/me");
    assert!(admin.cookies().is_empty());
}

#[test]
fn ten_wrong_passwords_lock_an_account_until_its_password_is_reset() {
    const NEW: &str = "noch eine Dose";
    let federation = Federation::start();
    let codes = federation.user("alice").set_password("--day 2000");
    let (rest, huge) = (federation.rest(), "x".repeat(1 << 20));
    let names = ["alice", "alice@example.org"].repeat(5);
    for (guess, alice) in ["", &huge].into_iter().chain(["hunter2"; 8]).zip(names) {
        for member_id in [alice, "nobody"] {
            let refused = try_password(&rest, member_id, guess);
            assert_eq!(refused.field("rule"), "password.wrong");
        }
    }
    // The answer reveals neither who has an account, nor which names belong together.
    for typed in ["alice", "alice@example.org"].repeat(5) {
        assert_eq!(try_password(&rest, typed, PASSWORD).status, 401);
    }
    let locked = try_password(&rest, "alice", PASSWORD);
    assert_eq!(locked.status, 429);
    for other in ["nobody", "alice@example.org"] {
        assert_eq!(locked.body, try_password(&rest, other, PASSWORD).body);
    }

    let mut browser = federation.browser();
    snapshot!(
        "sign_in_forgot",
        browser.open("/sign-in").follow("I forgot it")
    );
    browser.submit("Email me a link", &[("Email address", "Alice@Example.org")]);
    let mailbox = federation.mailbox();
    let email = mailbox.take("alice@example.org", "A new password");
    snapshot!("email_password_reset", email);
    snapshot!("sign_in_reset", browser.open(email.link("/sign-in/reset")));
    browser.submit(
        "Change it",
        &[("New password", NEW), ("The code", &codes[0])],
    );
    for typed in ["alice", " Alice@example.org"] {
        assert_eq!(try_password(&rest, typed, NEW).status, 200);
    }
}

#[test]
fn a_refresh_token_that_is_used_twice_ends_the_session_at_every_node() {
    let federation = Federation::start_with(&Options {
        nodes: 4,
        ..Options::default()
    });
    let (alice, rest) = (federation.user("alice"), federation.rest());
    let codes = alice.set_password("--day 2000");
    let ticket = try_password(&rest, "alice", PASSWORD).field("ticket");
    let first = rest.post("/auth/code", &json!({"ticket": ticket, "code": codes[0]}));
    let tokens = first.json();
    let names: Vec<_> = tokens.as_object().unwrap().keys().collect();
    assert_eq!(names, ["expires_in", "refresh", "token"], "it gives no key");

    let refresh = |tokens: &Response| {
        rest.post(
            "/auth/refresh",
            &json!({"refresh": tokens.field("refresh")}),
        )
    };
    let second = refresh(&first);
    federation.assert_consistent();
    let elsewhere = alice.at_node(2).rest().with_token(&second.field("token"));
    let stream = elsewhere.stream("events?topics=tab");
    assert_eq!(refresh(&first).field("rule"), "session.reused");
    wait_until("the other node to refuse the token", || {
        let status = elsewhere.get("tabs").status;
        (status == 401).then_some(()).ok_or(status.to_string())
    });
    (federation.operator()).cli("tab cash alice --sats 4321 --reason cash");
    let events = read_to_string(stream).unwrap();
    let has_later_event = events.contains("sats\":4321");
    assert!(
        events.contains("token.revoked") && !has_later_event,
        "{events}"
    );
    assert_eq!(refresh(&second).field("rule"), "session.ended");
    let mailbox = federation.mailbox();
    let email = mailbox.take("alice@example.org", "You were signed out");
    snapshot!("email_signed_out", email);
}
