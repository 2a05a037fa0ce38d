//! Signing in by a link, pages without a flash, keys, and getting back in.

use dctrl_auth::{Identity, sign_in_link::SignInLink};
use dctrl_host::clock::{now_ms, now_s};
use dctrl_in_process::{Federation, snapshot};

use crate::{admin_members::invite_carla, club::start_club};

#[test]
fn a_sign_in_link_works_once_and_only_as_its_maker_signed_it() {
    let federation = Federation::start();
    let link = |key: &Identity, until| {
        SignInLink::new(key, "operator".into(), &federation.cluster(), until).path()
    };
    let (operator, soon) = (federation.operator().identity(), now_ms() + 600_000);
    let (mut first, mut second) = (
        federation.user("first").browser(),
        federation.user("second").browser(),
    );
    let good = link(&operator, soon);
    snapshot!(
        "sign_in_link",
        first
            .open(&good)
            .to_string()
            .replace(&good, "/sign-in/link/<code>")
    );
    assert_eq!(first.submit("Sign in", &[]).path(), "/desk");

    second
        .open(&good)
        .submit("Sign in", &[])
        .assert_shows("has been used");
    second
        .open(&link(&operator, now_ms() - 1))
        .assert_shows("has expired");
    second
        .open(&good[..good.len() - 30])
        .assert_shows("Was it cut off?");
    second
        .open(&link(&federation.user("alice").identity(), soon))
        .submit("Sign in", &[])
        .assert_shows("\n! ");
    second.open("/me").assert_shows("[[Use a passkey]]");
    // The key file and the first browser; nothing of the link is left.
    assert_eq!(
        first
            .open("/me/account")
            .to_string()
            .matches("- Device ")
            .count(),
        2
    );
}

#[test]
fn a_browser_gets_its_page_with_the_first_request_until_its_key_is_revoked() {
    let federation = Federation::start();
    let (operator, phone) = (federation.operator(), federation.user("phone").identity());
    operator.cli("key add ./keys/phone.key");
    let node = hex::encode(
        Identity::load(&federation.path("node-1/node.key"))
            .unwrap()
            .public_key(),
    );
    let is_signed_in = |signer: &Identity, audience: &str, end: u64| {
        let signature = signer.sign(format!("dctrl/page-pass/1\0{audience}.{end}").as_bytes());
        let pass = format!(
            "{}.{end}.{}",
            hex::encode(phone.public_key()),
            hex::encode(signature)
        );
        let mut browser = federation.browser();
        browser
            .cookies()
            .insert(format!("dctrl-pass-{}", &node[..8]), pass);
        browser.open("/desk").to_string().contains("# Overview")
    };
    let soon = now_s() + 600;
    assert!(is_signed_in(&phone, &node, soon));
    assert!(
        !is_signed_in(&operator.identity(), &node, soon),
        "signed by another key"
    );
    assert!(
        !is_signed_in(&phone, &"ab".repeat(32), soon),
        "made for another node"
    );
    assert!(!is_signed_in(&phone, &node, now_s() - 1), "expired");
    assert!(
        !is_signed_in(&phone, &node, soon + 365 * 86_400),
        "valid for too long"
    );
    operator.cli(&format!("key revoke {}", hex::encode(phone.public_key())));
    assert!(!is_signed_in(&phone, &node, soon), "revoked");
}

#[test]
fn revoking_a_key_asks_first_and_no_other_key_takes_its_name() {
    let federation = Federation::start();
    let mut phone = federation.user("phone").browser();
    federation
        .operator()
        .cli("key add ./keys/phone.key --label phone");
    phone
        .open("/me/account")
        .assert_shows("dialog Revoke “Device ")
        .submit_near("Revoke “Device ", "Revoke", &[]);
    phone
        .assert_shows("Revoked the key.")
        .assert_shows("(in use here)")
        .assert_lacks("first key")
        .assert_shows("[[Add a key file]]");
}

#[test]
fn an_operator_proposes_to_let_in_the_new_phone_of_a_member() {
    let federation = start_club();
    let mut old_phone = invite_carla(&federation);
    let mut phone = federation.user("new-phone").browser();
    phone
        .open("/me")
        .submit("Show a code", &[("Your member id", "carla")])
        .assert_shows("Type this code");
    let mut admin = federation.operator().browser();
    admin.open("/desk/members/carla").submit(
        "Propose",
        &[("Code on the new device", &phone.text_of("code"))],
    );
    snapshot!("admin_federation", admin.assert_shows("Takes effect"));
    old_phone.open("/me").assert_shows("form decision.");
}

#[test]
fn a_sign_in_link_leaves_no_key_behind_when_the_browser_fails() {
    let federation = Federation::start();
    let operator = federation.operator();
    let link = SignInLink::new(
        &operator.identity(),
        "operator".into(),
        &federation.cluster(),
        now_ms() + 600_000,
    );
    let body = serde_json::json!({"key": hex::encode(federation.user("phone").identity().public_key()), "proof": ""});
    assert_eq!(
        federation.rest().post(&link.path(), &body).field("rule"),
        "key.proof"
    );
    let page = operator.browser().open("/me/account").to_string();
    assert_eq!(page.matches("- Device ").count(), 1, "{page}");
}
