//! Single sign-on, with the test as the application. Real ones are in the system tests and the journey.

mod addresses;
mod again;
mod refusals;

use std::collections::BTreeMap;

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use dctrl_in_process::{
    Browser, Federation, Options, PASSWORD, Receiver, Response, Rest, snapshot,
};
use dctrl_recovery::backup;
use serde_json::{Value, json};

use crate::{club::found_club, everyday};

const CALLBACK: &str = "https://wiki.example/login?a=b";
const GOODBYE: &str = "https://wiki.example/bye";
/// The example of RFC 7636.
const VERIFIER: &str = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk";
const CHALLENGE: &str = "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM";

type Pairs<'a> = &'a [(&'a str, &'a str)];

fn start() -> (Federation, Receiver) {
    let receiver = Receiver::start();
    let federation = found_club(Federation::start_with(&Options {
        settings: receiver.settings(),
        has_bitcoin: false,
        ..Options::default()
    }));
    federation.write("words", "member training openid profile email groups");
    (federation, receiver)
}

/// The usual parameters with some replaced. An empty value removes one.
fn encode(usual: Pairs<'_>, changes: Pairs<'_>) -> String {
    let kept = usual
        .iter()
        .filter(|it| changes.iter().all(|change| change.0 != it.0));
    let all = kept.chain(changes).filter(|it| !it.1.is_empty());
    form_urlencoded::Serializer::new(String::new())
        .extend_pairs(all)
        .finish()
}

fn query(url: &str) -> BTreeMap<String, String> {
    let query = url.split_once('?').unwrap_or_default().1;
    form_urlencoded::parse(query.as_bytes())
        .into_owned()
        .collect()
}

fn text<'v>(value: &'v Value, name: &str) -> &'v str {
    value[name]
        .as_str()
        .unwrap_or_else(|| panic!("no {name} in {value}"))
}

fn claims(token: &str) -> Value {
    serde_json::from_slice(
        &URL_SAFE_NO_PAD
            .decode(token.split('.').nth(1).unwrap())
            .unwrap(),
    )
    .unwrap()
}

/// The claims of the next logout token.
fn logout(receiver: &Receiver) -> Value {
    claims(receiver.take().body.strip_prefix("logout_token=").unwrap())
}

#[derive(Clone)]
struct App {
    rest: Rest,
    site: &'static str,
    id: String,
    secret: String,
}

impl App {
    fn add(federation: &Federation, receiver: &Receiver, more: Pairs<'_>) -> Self {
        let back_channel = receiver.url("/logout");
        let usual = [
            ("Name", "Wiki"),
            ("Redirect address", &format!(" <{CALLBACK}>\r\n")),
            ("Back-channel", &back_channel),
            ("Address after", GOODBYE),
        ];
        let mut admin = federation.operator().browser();
        admin
            .open("/desk/sso")
            .submit("Add an application", &[more, &usual].concat());
        Self {
            rest: federation
                .rest()
                .with_header("content-type", "application/x-www-form-urlencoded"),
            site: "alpha",
            id: admin.value_of("client-id"),
            secret: admin.value_of("client-secret"),
        }
    }

    fn page(&self) -> String {
        format!("/desk/sso/{}", self.id)
    }

    fn request(&self, changes: Pairs<'_>) -> String {
        let usual = [
            ("client_id", &*self.id),
            ("redirect_uri", CALLBACK),
            ("response_type", "code"),
            ("scope", "openid profile email groups offline_access"),
            ("state", "s t&ate"),
            ("nonce", "n-1"),
            ("code_challenge", CHALLENGE),
            ("code_challenge_method", "S256"),
        ];
        format!("/sso/{}/authorize?{}", self.site, encode(&usual, changes))
    }

    /// What the browser takes back to the application at once.
    #[track_caller]
    fn answer(&self, browser: &Browser, changes: Pairs<'_>) -> BTreeMap<String, String> {
        let url = browser.redirect_of(&self.request(changes));
        assert!(url.starts_with(&format!("{CALLBACK}&")), "{url}");
        query(&url)
    }

    /// Presses a button of the consent page, and exchanges the code.
    #[track_caller]
    fn agree(&self, browser: &mut Browser, button: &str) -> Value {
        let answer = query(&browser.submit(button, &[]).link("Continue to"));
        self.exchange(&answer["code"], &[]).json()
    }

    /// Signs in a member who has agreed before.
    #[track_caller]
    fn sign_in(&self, browser: &Browser) -> Value {
        self.exchange(&self.answer(browser, &[])["code"], &[])
            .json()
    }

    fn token(&self, usual: Pairs<'_>, changes: Pairs<'_>) -> Response {
        let usual = [
            usual,
            &[("client_id", &*self.id), ("client_secret", &self.secret)],
        ]
        .concat();
        self.rest.request(
            "POST",
            &format!("/sso/{}/token", self.site),
            encode(&usual, changes),
        )
    }

    fn exchange(&self, code: &str, changes: Pairs<'_>) -> Response {
        let grant = ("grant_type", "authorization_code");
        self.token(
            &[
                grant,
                ("code", code),
                ("redirect_uri", CALLBACK),
                ("code_verifier", VERIFIER),
            ],
            changes,
        )
    }

    fn refresh(&self, tokens: &Value, changes: Pairs<'_>) -> Value {
        let usual = [
            ("grant_type", "refresh_token"),
            ("refresh_token", text(tokens, "refresh_token")),
        ];
        self.token(&usual, changes).json()
    }

    fn userinfo(&self, tokens: &Value) -> Value {
        let client = self.rest.with_token(text(tokens, "access_token"));
        client.get(&format!("/sso/{}/userinfo", self.site)).json()
    }

    /// Carla signs in by email on her way to the application, and agrees.
    fn with_carla(&self, federation: &Federation) -> (Browser, Value) {
        let mut phone = federation.browser();
        everyday::sign_in(federation, &mut phone, &self.request(&[]));
        let tokens = self.agree(&mut phone, "Allow");
        (phone, tokens)
    }
}

#[test]
fn a_member_signs_in_by_email_and_the_wiki_learns_what_she_has_seen() {
    let (federation, receiver) = start();
    let (operator, discovery) = (
        federation.operator(),
        "/sso/alpha/.well-known/openid-configuration",
    );
    assert_eq!(federation.rest().get(discovery).status, 404, "it is off");
    snapshot!(
        "admin_sso_empty",
        operator
            .browser()
            .open("/desk/settings")
            .follow("Single sign-on")
    );
    operator.cli("members enrol alpha carla --groups wood,operator");
    operator.cli(r#"submit workshop.set '{"site_id": "alpha", "is_on": true}'"#);
    let training =
        operator.create(r#"submit training.set '{"site_id": "alpha", "name": "Laser, 60 W"}'"#);
    operator.cli(&format!(
        r#"submit training.record '{{"training_id": "{training}", "member_id": "carla"}}'"#
    ));
    let app = App::add(&federation, &receiver, &[("wood", "yes")]);
    snapshot!(
        "sso_discovery",
        format!("{:#}", federation.rest().get(discovery).json())
    );

    let mut phone = federation.browser();
    phone
        .open(&app.request(&[]))
        .assert_shows("Sign in to continue to Wiki");
    everyday::sign_in(&federation, &mut phone, &app.request(&[]));
    snapshot!("sso_consent", phone);
    let tokens = app.agree(&mut phone, "Allow");
    let expected = json!({
        "sub": "member-carla", "preferred_username": "member-carla", "name": "Carla Weiß", "email": "carla@example.org",
        "email_verified": true, "groups": ["member", "training:laser-60-w", "wood"],
    });
    assert_eq!(app.userinfo(&tokens), expected);
    let identity = claims(text(&tokens, "id_token"));
    assert!(
        expected
            .as_object()
            .unwrap()
            .iter()
            .all(|(name, value)| identity[name] == *value)
    );
    assert_eq!(
        (text(&identity, "aud"), text(&identity, "nonce")),
        (&*app.id, "n-1")
    );
    snapshot!("admin_sso", operator.browser().open("/desk/sso"));
    snapshot!(
        "admin_sso_application",
        operator.browser().open(&app.page())
    );

    let mut alice = federation.user("alice").browser();
    snapshot!("sso_not_chosen", alice.open(&app.request(&[])));
    let answer = query(&alice.submit("Back to Wiki", &[]).link("Continue to"));
    assert_eq!(answer["error"], "access_denied");
    assert_eq!(alice.open(&app.page()).response().status, 403);
}

#[test]
fn a_member_is_asked_once_and_again_after_she_has_withdrawn_her_consent() {
    let (federation, receiver) = start();
    let app = App::add(&federation, &receiver, &[]);
    let (mut phone, tokens) = app.with_carla(&federation);
    let identity = claims(text(&tokens, "id_token"));
    let answer = app.answer(&phone, &[("scope", "openid")]);
    assert_eq!(
        (&*answer["state"], &*answer["iss"]),
        ("s t&ate", text(&identity, "iss"))
    );
    let narrow = app.exchange(&answer["code"], &[]).json();
    assert_eq!(app.userinfo(&narrow), json!({"sub": "member-carla"}));

    phone
        .open("/me/data")
        .assert_shows("Applications that you sign in to");
    phone
        .open("/me/account")
        .assert_shows("It learns your user name, name, email address");
    phone.submit("Withdraw", &[]).assert_lacks("It learns");
    assert_eq!(app.userinfo(&tokens)["error"], "invalid_token");
    assert_eq!(app.refresh(&tokens, &[])["error"], "invalid_grant");
    let sessions = [0; 3].map(|_| logout(&receiver)["sid"].clone());
    assert_eq!(
        (&sessions[0], &sessions[2]),
        (&identity["sid"], &Value::Null)
    );
    assert_eq!(
        app.answer(&phone, &[("prompt", "none")])["error"],
        "consent_required"
    );
}

#[test]
fn a_banned_member_gets_no_token_and_is_logged_out_once_the_wiki_accepts_that() {
    let (mut federation, receiver) = start();
    let app = App::add(&federation, &receiver, &[]);
    let (mut phone, tokens) = app.with_carla(&federation);
    let unused_code = app.answer(&phone, &[]).remove("code").unwrap();
    receiver.answer_with(400);
    federation.operator().cli("members end carla --ban");
    assert_eq!(
        app.exchange(&unused_code, &[]).json()["error"],
        "invalid_grant"
    );
    assert_eq!(app.refresh(&tokens, &[])["error"], "invalid_grant");
    assert_eq!(app.userinfo(&tokens)["error"], "invalid_token");
    phone.open(&app.request(&[])).assert_lacks("Allow");
    let mut admin = federation.operator().browser();
    admin
        .open("/desk/sso")
        .wait_for("could not be logged out of Wiki");
    federation.while_stopped(0, || receiver.answer_with(200));
    let token = logout(&receiver);
    assert_eq!(
        (text(&token, "sub"), text(&token, "aud")),
        ("member-carla", &*app.id)
    );
    assert!(
        token["events"]["http://schemas.openid.net/event/backchannel-logout"].is_object()
            && token["nonce"].is_null()
    );
}

#[test]
fn a_session_that_has_made_room_for_others_is_still_logged_out() {
    let (federation, receiver) = start();
    let app = App::add(&federation, &receiver, &[]);
    let (mut phone, _) = app.with_carla(&federation);
    for _ in 0..10 {
        app.sign_in(&phone);
    }
    phone.open("/me/account").submit("Sign out", &[]);
    let sessions = [0; 11].map(|_| logout(&receiver)["sid"].is_null());
    assert_eq!(sessions.iter().position(|is_for_all| *is_for_all), Some(10));
}

#[test]
fn a_password_leads_back_to_the_wiki_and_signing_out_logs_out_of_it() {
    let (federation, receiver) = start();
    let app = App::add(&federation, &receiver, &[]);
    let codes = federation.user("alice").set_password("--day 0");
    let (mut laptop, fresh) = (
        federation.browser(),
        [("prompt", "login"), ("scope", "openid")],
    );
    laptop.open(&app.request(&fresh)).follow("Use a password");
    laptop.submit(
        "Continue",
        &[("Email address", "alice"), ("Password", PASSWORD)],
    );
    let first = app.agree(
        laptop.submit("Sign in", &[("The code", &codes[0])]),
        "Allow",
    );
    let again = || {
        app.exchange(
            &app.answer(&laptop, &[("max_age", "600"), ("scope", "openid")])["code"],
            &[],
        )
        .json()
    };
    let (second, third) = (again(), again());

    let leave = |tokens: &Value, url: &str| {
        let pairs = [
            ("id_token_hint", text(tokens, "id_token")),
            ("post_logout_redirect_uri", url),
            ("state", "1"),
        ];
        format!("/sso/alpha/logout?{}", encode(&pairs, &[]))
    };
    let session = |tokens: &Value| claims(text(tokens, "id_token"))["sid"].clone();
    assert_eq!(
        federation.browser().redirect_of(&leave(&first, GOODBYE)),
        format!("{GOODBYE}?state=1")
    );
    assert_eq!(logout(&receiver)["sid"], session(&first));
    assert_eq!(
        federation
            .browser()
            .redirect_of(&leave(&first, "https://evil.example/")),
        ""
    );
    assert_eq!(app.refresh(&first, &[])["error"], "invalid_grant");

    let page = laptop.open(&leave(&second, GOODBYE)).to_string();
    snapshot!(
        "sso_logout",
        format!(
            "200 /sso/alpha/logout\n{}",
            page.split_once('\n').unwrap().1
        )
    );
    assert_eq!(logout(&receiver)["sid"], session(&second));
    assert_eq!(app.userinfo(&third)["sub"], "member-alice");
    laptop.submit("Sign out", &[]);
    assert_eq!(logout(&receiver)["sid"], session(&third));
}

#[test]
fn a_restore_keeps_the_keys_the_consents_and_the_tokens_that_the_backup_has() {
    let (mut federation, receiver) = start();
    let app = App::add(&federation, &receiver, &[]);
    let (phone, kept) = app.with_carla(&federation);
    let keys = app.rest.get("/sso/alpha/keys").json();
    let [settings, copy] = ["node-1/node.toml", "copy"].map(|name| federation.path(name));
    backup::backup(&settings, &copy, true).unwrap();
    federation.while_stopped(0, || {
        backup::restore(&copy, &settings, backup::Mode::Replace, || {
            unreachable!("it has no key")
        })
        .unwrap();
    });
    assert_eq!(app.rest.get("/sso/alpha/keys").json(), keys);
    assert_eq!(
        app.userinfo(&app.refresh(&kept, &[]))["email"],
        "carla@example.org"
    );
    assert_eq!(app.userinfo(&app.sign_in(&phone))["sub"], "member-carla");
}

#[test]
fn the_board_replaces_the_secret_and_the_keys_and_removes_an_application_that_is_gone() {
    let (federation, receiver) = start();
    let mut app = App::add(&federation, &receiver, &[]);
    let (phone, tokens) = app.with_carla(&federation);
    let mut admin = federation.operator().browser();
    admin.open(&app.page()).submit("Replace the secret", &[]);
    assert_eq!(app.refresh(&tokens, &[])["error"], "invalid_client");
    app.secret = admin.value_of("client-secret");
    admin
        .open("/desk/sso")
        .submit("Replace the signing keys", &[])
        .assert_shows("are replaced");
    assert_eq!(app.userinfo(&tokens)["error"], "invalid_token");
    assert_eq!(
        app.userinfo(&app.refresh(&tokens, &[]))["sub"],
        "member-carla"
    );

    let outdated = admin.open(&app.page()).form("", "Save", &[("Name", "Old")]);
    admin
        .submit("Save", &[("Redirect address", "wiki.example/login")])
        .assert_shows("beginning with https://");
    admin
        .open(&app.page())
        .submit("Save", &[("Add a member", "alice")]);
    assert!(
        admin
            .send(&outdated)
            .to_string()
            .contains("Somebody else has changed")
    );
    assert_eq!(logout(&receiver)["sub"], "member-carla");
    assert!(
        app.answer(&phone, &[("prompt", "none")])
            .contains_key("error")
    );

    let mut alice = federation.user("alice").browser();
    app.agree(alice.open(&app.request(&[("scope", "openid")])), "Allow");
    receiver.answer_with(404);
    admin
        .open(&app.page())
        .submit("Remove", &[])
        .assert_shows("The application is removed");
    dctrl_in_process::wait_until("the provider to end", || {
        let status = app.rest.get("/sso/alpha/keys").status;
        (status == 404)
            .then_some(())
            .ok_or_else(|| status.to_string())
    });
}
