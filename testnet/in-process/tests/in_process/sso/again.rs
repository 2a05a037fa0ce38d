//! An application insists on a new sign-in.

use dctrl_auth::Identity;
use dctrl_host::clock::{now_ms, now_s};
use dctrl_in_process::{User, wait_until};
use dctrl_proto::member_key::passkey_challenge;
use ring::digest::{SHA256, digest};
use ring::rand::SystemRandom;
use ring::signature::{ECDSA_P256_SHA256_ASN1_SIGNING as P256, EcdsaKeyPair, KeyPair};

use super::*;

const AGAIN: &str = "Wiki asks you to sign in again";

/// Opens the application's request in a later second than any sign-in so far, and returns that second.
#[track_caller]
fn ask(app: &App, browser: &mut Browser, demand: (&str, &str)) -> u64 {
    let before = now_s();
    wait_until("the next second", || {
        (now_s() > before).then_some(()).ok_or_else(String::new)
    });
    browser
        .open(&app.request(&[demand, ("scope", "openid")]))
        .assert_shows(AGAIN);
    before + 1
}

#[track_caller]
fn assert_continues(app: &App, browser: &mut Browser, button: &str, since_s: u64) {
    let tokens = app.agree(browser.assert_lacks(AGAIN), button);
    let time_s = claims(text(&tokens, "id_token"))["auth_time"].as_u64();
    assert!((since_s..=now_s()).contains(&time_s.unwrap()), "{time_s:?}");
    let later = app.answer(browser, &[("max_age", "600"), ("scope", "openid")]);
    let later = app.exchange(&later["code"], &[]).json();
    assert_eq!(
        claims(text(&later, "id_token"))["auth_time"].as_u64(),
        time_s
    );
}

/// Returns the link, which is used up.
fn by_email(federation: &Federation, browser: &mut Browser, address: &str) -> String {
    browser.submit("Email me a link", &[("Email address", address)]);
    let email = federation.mailbox().take(address, "your link to sign in");
    browser.open(email.link("/sign-in/")).submit("Sign in", &[]);
    email.link("/sign-in/").to_owned()
}

/// Posts as the page's script does, and returns the status.
fn post(user: &User<'_>, browser: &mut Browser, path: &str, body: &Value) -> u16 {
    let response = user.browser().client().post(path, body);
    let cookie = response.header("set-cookie").split(';').next();
    let cookie = cookie.and_then(|it| it.split_once('='));
    (browser.cookies()).extend(cookie.map(|(name, value)| (name.to_owned(), value.to_owned())));
    browser.reload();
    response.status
}

#[test]
fn a_link_by_email_signs_in_again_and_the_device_keeps_its_key() {
    let (federation, receiver) = start();
    let app = App::add(&federation, &receiver, &[]);
    let (mut phone, first) = app.with_carla(&federation);
    let since_s = ask(&app, &mut phone, ("prompt", "login"));
    let mut skipping = phone.form("", "Back to Wiki", &[]);
    skipping.set("answer", "yes");
    let waiting = phone.path().to_owned();
    assert_eq!(
        query(&phone.send(&skipping).link("Continue to"))["error"],
        "login_required"
    );

    let link = by_email(&federation, phone.open(&waiting), "carla@example.org");
    assert_continues(&app, &mut phone, "Continue", since_s);
    assert_eq!(federation.browser().open(&link).response().status, 404);
    phone.open("/me/account").submit("Sign out", &[]);
    assert_eq!(app.userinfo(&first)["error"], "invalid_token");
}

#[test]
fn a_password_signs_in_again_and_signing_out_still_ends_the_earlier_session() {
    let (federation, receiver) = start();
    let app = App::add(&federation, &receiver, &[]);
    let codes = federation.user("alice").set_password("--day 0");
    let mut laptop = federation.browser();
    laptop
        .sign_in("alice", &codes[0])
        .open(&app.request(&[("scope", "openid")]));
    let first = app.agree(&mut laptop, "Allow");
    let since_s = ask(&app, &mut laptop, ("max_age", "0"));
    laptop
        .follow("Use a password")
        .submit(
            "Continue",
            &[("Email address", "alice"), ("Password", PASSWORD)],
        )
        .submit("Sign in", &[("The code", &codes[1])]);
    assert_continues(&app, &mut laptop, "Continue", since_s);
    assert_eq!(app.userinfo(&first)["sub"], "member-alice");
    laptop.open("/me/account").submit("Sign out", &[]);
    assert_eq!(
        logout(&receiver)["sid"],
        claims(text(&first, "id_token"))["sid"]
    );
}

#[test]
fn a_browser_with_its_own_key_signs_in_again_by_email_or_with_a_key_file() {
    let (federation, receiver) = start();
    let (app, alice) = (
        App::add(&federation, &receiver, &[]),
        federation.user("alice"),
    );
    let mut phone = alice.browser();
    federation
        .operator()
        .cli("members enrol alpha alice --plan full --email alice@example.org");
    let since_s = ask(&app, &mut phone, ("prompt", "login"));
    phone
        .assert_shows("Use a key file")
        .assert_lacks("Use a passkey");
    by_email(&federation, &mut phone, "alice@example.org");
    assert_continues(&app, &mut phone, "Allow", since_s);

    let [file, limited, stranger] =
        ["file", "limited", "stranger"].map(|it| federation.user(it).identity());
    alice.cli("key add ./keys/file.key");
    alice.cli("key add ./keys/limited.key --day 5");
    let since_s = ask(&app, &mut phone, ("prompt", "login"));
    let id = phone.path().rsplit('/').next().unwrap().to_owned();
    let mut show = |key: &Identity, request_id: &str| {
        let request_id = hex::decode(request_id).unwrap();
        let bytes = [
            b"dctrl/again/1\0",
            &federation.cluster()[..],
            &request_id,
            b"alice",
        ]
        .concat();
        let proof =
            json!({"key": hex::encode(key.public_key()), "proof": hex::encode(key.sign(&bytes))});
        post(
            &alice,
            &mut phone,
            &format!("/me/sso/{id}/key-file"),
            &proof,
        )
    };
    assert_eq!(
        [&alice.identity(), &limited, &stranger].map(|key| show(key, &id)),
        [400; 3]
    );
    assert_eq!([show(&file, "00"), show(&file, &id)], [400, 200]);
    assert_continues(&app, &mut phone, "Continue", since_s);
}

#[test]
fn a_browser_with_its_own_key_signs_in_again_with_a_passkey() {
    let (federation, receiver) = start();
    let (app, alice) = (
        App::add(&federation, &receiver, &[]),
        federation.user("alice"),
    );
    let (random, origin, mut phone) = (
        SystemRandom::new(),
        federation.pages_url(0),
        alice.browser(),
    );
    let secret = EcdsaKeyPair::generate_pkcs8(&P256, &random).unwrap();
    let passkey = EcdsaKeyPair::from_pkcs8(&P256, secret.as_ref(), &random).unwrap();
    let public = "3059301306072a8648ce3d020106082a8648ce3d030107034200".to_owned()
        + &hex::encode(passkey.public_key());
    let mut add = phone.open("/me/account").form("", "Add a passkey", &[]);
    let port = origin.rsplit(':').next().unwrap();
    for (name, value) in [
        ("credential_id", "01"),
        ("public", &public),
        ("rp_id", "127.0.0.1"),
        ("port", port),
    ] {
        add.set(name, value);
    }
    phone.send(&add);
    assert_eq!(
        alice.rest().get("caller").json()["member"]["keys"][0]["port"].to_string(),
        port
    );

    let since_s = ask(&app, &mut phone, ("max_age", "0"));
    phone.assert_shows("Use a passkey");
    let (key, time_ms) = (alice.identity().public_key(), now_ms());
    let challenge = URL_SAFE_NO_PAD.encode(passkey_challenge(&federation.cluster(), &key, time_ms));
    let client =
        json!({"type": "webauthn.get", "challenge": challenge, "origin": origin}).to_string();
    let data = [digest(&SHA256, b"127.0.0.1").as_ref(), &[0b101, 0, 0, 0, 0]].concat();
    let signed = [&data, digest(&SHA256, client.as_bytes()).as_ref()].concat();
    let response = json!({
        "member_id": "alice", "credential_id": "01", "key": hex::encode(key), "requested_ms": time_ms,
        "authenticator_data": hex::encode(data), "client_data": hex::encode(client),
        "signature": hex::encode(passkey.sign(&random, &signed).unwrap()),
    });
    assert_eq!(post(&alice, &mut phone, "/sign-in/passkey", &response), 200);
    assert_continues(&app, &mut phone, "Allow", since_s);
}
