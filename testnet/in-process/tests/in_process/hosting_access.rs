//! Which sessions and keys get at files and add-ons.

use dctrl_in_process::{Federation, User, wait_until};

#[test]
fn a_link_to_a_file_ends_with_the_session_that_it_was_made_for() {
    let federation = Federation::start();
    federation.add_site();
    let (operator, rest) = (federation.operator(), federation.rest());
    federation.write("rules.txt", "Clean up after yourself.");
    operator.cli("files put alpha ./rules.txt --for members");
    let mut browser = federation.user("alice").sign_in();
    let link = browser.open("/me/files").link("rules.txt");
    assert_eq!(rest.get(&link).status, 200);

    browser.open("/me/account").submit("Sign out", &[]);
    wait_until("the end of the link", || match rest.get(&link).status {
        404 => Ok(()),
        status => Err(status.to_string()),
    });
}

#[test]
fn a_key_with_limits_gets_no_shell_in_an_addon() {
    let federation = Federation::start();
    federation.add_site();
    let (operator, laptop) = (federation.operator(), federation.user("laptop"));
    operator.cli("key add ./keys/laptop.key --admin");
    operator.cli("addons set alpha camera --at alpha --publisher alice");
    let rule = |user: &User<'_>| {
        let output = user.try_cli("addons exec alpha camera --json -- id");
        output.json()["error"]["rule"].take()
    };
    assert_eq!(rule(&laptop), "key.limits");
    // The key without limits gets as far as the runtime, where nothing runs.
    assert_eq!(rule(&operator), "addon.runtime");
}
