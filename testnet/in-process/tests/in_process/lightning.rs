//! The pages about Lightning, and what wallets are told, where no node takes payments. The journey
//! `lightning` has the rest.

use dctrl_in_process::{Federation, snapshot};

use crate::server::{pass, with_owner};

#[test]
fn only_the_person_who_runs_a_server_switches_lightning_on() {
    let federation = with_owner();
    let mut owner = federation.operator().browser();
    owner
        .open("/desk/lightning")
        .assert_lacks("Switch Lightning on");
    let with_token = federation.operator().rest();
    assert_eq!(
        with_token
            .request("POST", "/desk/lightning/words", "")
            .status,
        403
    );
    owner.cookies().extend([pass(&federation, "operator")]);
    snapshot!("admin_lightning", owner.open("/desk/lightning"));
    owner
        .submit("Switch Lightning on", &[])
        .assert_shows("The simulated network has no Lightning");
    owner
        .open("/desk/lightning")
        .submit(
            "Switch Lightning on",
            &[("Provider's", "mistyped@lsp"), ("Token", "t0ken")],
        )
        .assert_shows("[mistyped@lsp]")
        .assert_shows("[t0ken]");
    snapshot!(
        "admin_lightning_codes",
        owner.open("/desk/machines/m1/codes")
    );
}

#[test]
fn a_wallet_is_told_why_it_cannot_pay_and_nothing_stays_reserved() {
    let federation = Federation::start();
    let _machine = federation.start_machine();
    let reason = |path| {
        let answer = federation.rest().get(path);
        assert_eq!(
            (answer.status, answer.field("status")),
            (200, "ERROR".to_owned())
        );
        assert_eq!(answer.header("access-control-allow-origin"), "*");
        answer.field("reason")
    };
    for (path, words) in [
        ("/m/m1/A1/lnurl", "cannot take Lightning now"),
        ("/m/m1/Z9/lnurl", "no such slot"),
        ("/m/m1/A1/lnurl?amount=1500", "whole number of sats"),
        ("/.well-known/lnurlp/alice", "no such Lightning address"),
        ("/.well-known/lnurlp/nobody", "no such Lightning address"),
    ] {
        assert!(reason(path).contains(words), "{path}: {}", reason(path));
    }
    let machines = federation.operator().rest().get("machines").json();
    assert_eq!(machines["machines"][0]["slots"][0]["held"], 0);
    federation
        .user("alice")
        .cli(r#"submit lightning.address '{"enabled":true}'"#);
    assert!(reason("/.well-known/lnurlp/Alice").contains("cannot take payments now"));
}
