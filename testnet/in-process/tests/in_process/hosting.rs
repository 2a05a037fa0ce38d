//! Files, add-ons, webhooks, pricing scripts and the log.

use dctrl_in_process::{Federation, snapshot};

#[test]
fn a_member_gets_the_files_for_members_and_no_others() {
    let federation = Federation::start();
    federation.add_site();
    let operator = federation.operator();
    federation.write("rules.txt", "Clean up after yourself.");
    federation.write("rent.txt", "For staff.");
    operator.cli("files put alpha ./rules.txt --for members");
    operator.cli("files put alpha ./rent.txt");

    let mut phone = federation.user("alice").browser();
    snapshot!("files", phone.open("/me/files"));
    let (link, rest) = (phone.link("rules.txt"), federation.rest());
    assert_eq!(rest.get(&link).body, "Clean up after yourself.");
    assert_eq!(rest.get("/files/alpha/rules.txt").status, 404);
    assert_eq!(rest.get(&link.replace("rules", "rent")).status, 404);
}

#[test]
fn a_release_that_the_node_does_not_allow_is_rolled_back() {
    let federation = Federation::start();
    federation.add_site();
    let operator = federation.operator();
    let image = format!("localhost/camera@sha256:{}", "ab".repeat(32));
    let manifest = format!("memory_mib = 64\ncpu_percent = 50\n[container]\nimage = '{image}'\n");
    federation.write("camera.toml", manifest);
    federation.write("build.log", "\x1b[1;32mCompiling\x1b[0m <b>camera</b>\r\n");
    operator.cli("addons set alpha camera --at alpha --publisher alice");
    let alice = federation.user("alice");
    alice.cli("releases publish camera 1.0 ./camera.toml --build-log ./build.log");
    operator.wait_for("releases list", "Rolled back");

    let mut admin = operator.browser();
    snapshot!("admin_addons", admin.open("/desk/addons"));
    snapshot!(
        "admin_build_log",
        admin.open("/desk/releases/alice/camera/1")
    );
    snapshot!("admin_addon_log", admin.open("/desk/addons/alpha/camera"));
}

#[test]
fn a_webhook_without_tls_fails_and_is_paused() {
    let federation = Federation::start();
    federation.add_site();
    let operator = federation.operator();
    let url = federation.pages_url(0);
    operator.cli(&format!(
        "webhooks set alpha chat --url {url}/hook --topic message. --sender alpha"
    ));
    operator.cli("messages post alpha Thanks");
    operator.wait_for("webhooks list alpha", "has failed");
    let mut admin = operator.browser();
    admin
        .open("/desk/webhooks")
        .assert_shows("the URL has no TLS");
    admin.submit("Pause", &[]).assert_shows("Its events wait");
    snapshot!("admin_webhooks", admin);
}

#[test]
fn a_pricing_script_sets_prices_within_its_limits() {
    let federation = Federation::start();
    federation.add_site();
    // Cookies cost 900 sats, so for them this is too much.
    let script = r#"(module (func (export "price") (result i64) i64.const 1200))"#;
    federation.write("flat.wasm", wat::parse_str(script).unwrap());
    let operator = federation.operator();
    operator.cli("scripts deploy alpha flat ./flat.wasm");
    snapshot!("admin_programs", operator.browser().open("/desk/programs"));
    federation
        .browser()
        .open("/m/m1")
        .assert_shows("1 200 sats");
}

#[test]
fn the_log_explains_a_wrong_filter_and_is_for_operators_only() {
    let federation = Federation::start();
    let mut admin = federation.operator().browser();
    snapshot!("admin_log", admin.open("/desk/log?filter=level%3Aloud"));
    let mut phone = federation.user("alice").browser();
    phone
        .open("/desk/log")
        .assert_shows("These pages are for the people who run a club");
}
