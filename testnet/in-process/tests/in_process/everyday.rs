//! Signing in by email or with the help of staff, and getting full rights back.

use dctrl_in_process::{Browser, Federation, snapshot};

use crate::club::start_club;

const CARLA: &str = "carla@example.org";

fn ask(browser: &mut Browser, page: &str, address: &str) -> String {
    browser
        .open(page)
        .submit("Email me a link", &[("Email address", address)])
        .to_string()
}

/// Signs Carla in by email, on the way to `page`.
pub(crate) fn sign_in(federation: &Federation, browser: &mut Browser, page: &str) {
    ask(browser, page, CARLA);
    let email = federation.mailbox().take(CARLA, "your link to sign in");
    browser.open(email.link("/sign-in/")).submit("Sign in", &[]);
}

#[test]
fn a_link_survives_a_scanner_works_once_and_tells_nobody_who_is_a_member() {
    let federation = start_club();
    let mut phone = federation.browser();
    let unknown = ask(&mut phone, "/me/dues", "nobody@example.org");
    let known = ask(&mut phone, "/me/dues", " Carla@Example.org ");
    assert_eq!(
        unknown.replace("nobody@example.org", "Carla@Example.org"),
        known
    );
    let email = federation.mailbox().take(CARLA, "your link to sign in");
    snapshot!("email_sign_in", email);

    let link = email.link("/sign-in/");
    federation.browser().open(link);
    snapshot!("sign_in_by_email", phone.open(link));
    let form = phone.form("", "Sign in", &[]);
    assert_eq!(phone.send(&form).assert_shows("To pay").path(), "/me/dues");
    let mut thief = federation.browser();
    snapshot!("sign_in_link_used", thief.open(link));
    assert_eq!(thief.send(&form).response().status, 404);

    snapshot!("me_account_by_email", phone.follow("Account"));
    thief.cookies().clone_from(phone.cookies());
    phone.submit("Sign out", &[]);
    assert!(phone.cookies().is_empty());
    thief.open("/me").assert_shows("# Sign in");

    // The limit, too, is the same for everybody.
    for (address, asked) in [(CARLA, 1), ("nobody@example.org", 1)] {
        let refused =
            (asked..7).filter(|_| ask(&mut phone, "/me", address).contains("Too many emails"));
        assert_eq!(refused.count(), 2, "{address}");
    }
}

#[test]
fn a_link_leads_to_no_other_site() {
    let federation = start_club();
    let rest = federation
        .rest()
        .with_header("content-type", "application/x-www-form-urlencoded");
    let _ = rest.request(
        "POST",
        "/sign-in/email",
        "address=carla@example.org&_then=//example.org/me",
    );
    let email = federation.mailbox().take(CARLA, "your link to sign in");
    assert_eq!(
        federation
            .browser()
            .open(email.link("/sign-in/"))
            .submit("Sign in", &[])
            .path(),
        "/me"
    );
}

#[test]
fn by_email_a_member_tops_up_and_buys_within_the_limit_and_takes_nothing_out() {
    let federation = start_club();
    let (operator, machine) = (federation.operator(), federation.start_machine());
    operator.cli("balances set alpha --currency EUR --everyday-limit 3");
    operator.cli("balances deposit alpha carla 20");
    let mut phone = federation.browser();
    sign_in(&federation, &mut phone, "/me/buy");
    phone
        .submit("Soldering kit", &[])
        .wait_for("€2.50 from your balance. You have €17.50 left.");
    snapshot!("me_receipt", phone.follow("Done").follow("Soldering kit"));
    assert_eq!(
        federation
            .user("alice")
            .browser()
            .open(phone.path())
            .response()
            .status,
        404
    );
    phone
        .open("/me/buy")
        .submit("Soldering kit", &[])
        .assert_shows("without full rights");
    assert_eq!(machine.pulses(), 1);

    federation.pay(
        &phone.open("/me").submit("Top up", &[]).text_of("address"),
        50_000,
    );
    phone.wait_for("50 000 sats are on their way");
    assert_eq!(phone.text_of("balance"), "0 sats");
    federation.mine(6);
    // A block may arrive between two reads of one page.
    phone
        .wait_for("+50 000 sats")
        .reload()
        .assert_lacks("on their way");
    let refund = [
        ("Amount", "5000"),
        (
            "Bitcoin address",
            "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080",
        ),
    ];
    phone
        .open("/me/actions/refund.request")
        .submit("Ask", &refund)
        .assert_shows("needs full rights");
}

#[test]
fn staff_sign_in_an_impostor_and_the_member_is_told_objects_and_removes_the_device() {
    let federation = start_club();
    let (operator, mailbox) = (federation.operator(), federation.mailbox());
    let mut own = federation.browser();
    sign_in(&federation, &mut own, "/me");
    operator.cli("sites grant alpha alice --role staff");
    let mut staff = federation.user("alice").browser();
    snapshot!(
        "admin_sign_in",
        staff
            .open("/desk/members/carla")
            .submit("Show the code", &[])
    );
    let (link, mut impostor) = (staff.text_of("link"), federation.user("mallory").browser());
    snapshot!("sign_in_by_staff", impostor.open(&link));
    impostor.submit("Sign in", &[]);
    let mut without_scripts = federation.browser();
    without_scripts.cookies().clone_from(impostor.cookies());
    without_scripts
        .open("/me/details")
        .assert_shows(CARLA)
        .assert_shows("it cannot change your details")
        .assert_lacks("Save");
    federation
        .browser()
        .open(&link)
        .assert_shows("has been used");
    snapshot!(
        "email_signed_in",
        mailbox.take(CARLA, "staff have signed you in")
    );

    snapshot!("sign_in_full_rights", impostor.open("/sign-in/full-rights"));
    let code = impostor.submit("Ask for full rights", &[]).text_of("code");
    snapshot!("email_recovery", mailbox.take(CARLA, "is this you?"));
    let mut admin = operator.browser();
    admin.open("/desk").assert_shows("asks for full rights");
    admin
        .open("/desk/federation")
        .assert_shows(&code)
        .submit("Approve", &[]);
    impostor.reload().assert_shows("## Approved");
    assert!(
        mailbox
            .take(CARLA, "is this you?")
            .text
            .contains("It takes effect on")
    );

    own.open("/me")
        .assert_shows("Is this you?")
        .submit("I object", &[])
        .assert_shows("A frozen device has objected")
        .assert_shows("This device is frozen");
    admin
        .open("/desk/federation")
        .assert_shows("another device of this member objects")
        .submit("Decline", &[]);
    own.open("/me")
        .assert_lacks("Is this you?")
        .assert_lacks("frozen");
    own.follow("Account")
        .submit_near("Revoke “Device signed in by staff", "Revoke", &[]);
    snapshot!("sign_in_lost", impostor.reload());
}

#[test]
fn an_invitation_says_why_it_is_of_no_use_after_a_sign_in_by_email() {
    let federation = start_club();
    federation
        .operator()
        .browser()
        .open("/desk/members/carla")
        .submit("Invite by email", &[]);
    let invitation = federation.mailbox().take(CARLA, "invitation");
    sign_in(&federation, &mut federation.browser(), "/me");
    federation
        .user("carla")
        .browser()
        .open(invitation.link("/join/"))
        .assert_shows("you no longer need it");
}

#[test]
fn a_member_freezes_her_lost_phone_by_email() {
    let federation = start_club();
    let (operator, _machine) = (federation.operator(), federation.start_machine());
    operator.cli("balances set alpha --currency EUR");
    operator.cli("balances deposit alpha carla 20");
    let (mut lost, mut new) = (federation.browser(), federation.browser());
    sign_in(&federation, &mut lost, "/me/buy");
    sign_in(&federation, &mut new, "/me/account");
    new.submit("Freeze my other devices", &[])
        .assert_shows("Your other devices are frozen");
    federation.mailbox().take(CARLA, "your frozen devices");
    operator
        .browser()
        .open("/desk/members/carla")
        .assert_shows("has stopped the others from spending");
    lost.submit("Soldering kit", &[])
        .assert_shows("has frozen this one");
    lost.open("/me/buy")
        .assert_shows("This device is frozen")
        .assert_lacks("Soldering kit");
    lost.open("/me/fridge/m1")
        .assert_shows("This device is frozen");
    lost.open("/me")
        .assert_lacks("Buy something")
        .submit("Freeze my other devices", &[]);
    new.open("/me")
        .assert_shows("All your devices are frozen")
        .assert_lacks("Unfreeze");
    lost.submit("Let the other device spend", &[])
        .assert_shows("Took back your freeze");
    new.open("/me")
        .submit("Unfreeze", &[])
        .assert_shows("All your devices can spend again")
        .assert_lacks("are frozen");
    lost.open("/me/buy")
        .submit("Soldering kit", &[])
        .wait_for("€17.50 left");

    // Signing out the device that has frozen it does not free the lost phone.
    new.open("/me/account")
        .submit("Freeze my other devices", &[]);
    new.open("/me/account").submit("Sign out", &[]);
    lost.open("/me")
        .assert_shows("it has been signed out since");

    // A link ends with the address that it was sent to.
    ask(&mut federation.browser(), "/me", CARLA);
    let email = federation.mailbox().take(CARLA, "your link to sign in");
    operator.cli("members details carla --email new@example.org");
    federation
        .browser()
        .open(email.link("/sign-in/"))
        .assert_shows("has expired");
}

#[test]
fn a_dismissed_treasurer_does_not_stay_in_through_his_own_mailbox() {
    let federation = start_club();
    let (operator, treasurer) = (federation.operator(), federation.user("alice"));
    let appoint = |role| operator.cli(&format!("sites grant alpha alice --role {role}"));
    let change = |field, value| {
        let mut browser = treasurer.browser();
        browser
            .open("/desk/members/carla")
            .submit_near("Details of", "Save", &[(field, value)]);
    };
    // Other changes leave her signed in when he steps down.
    appoint("treasurer");
    change("Phone", "030 1234");
    let mut phone = federation.browser();
    sign_in(&federation, &mut phone, "/me");
    appoint("member");
    phone.open("/me/details").assert_shows("030 1234");

    appoint("treasurer");
    change("Email address", "tom@example.org");
    let mut his = federation.browser();
    ask(&mut his, "/me", "tom@example.org");
    let email = federation
        .mailbox()
        .take("tom@example.org", "your link to sign in");
    his.open(email.link("/sign-in/")).submit("Sign in", &[]);
    his.open("/me/details").assert_shows("Carla Weiß");
    appoint("member");
    his.reload().assert_lacks("Carla Weiß");
    phone.reload().assert_lacks("Carla Weiß");

    let (mut board, warning) = (operator.browser(), "They cannot sign in by email");
    board
        .open("/desk/members/carla")
        .assert_shows(warning)
        .submit_near("Details of", "Save", &[("Email address", CARLA)])
        .assert_lacks(warning);
    let mut laptop = federation.browser();
    sign_in(&federation, &mut laptop, "/me/details");
    laptop.assert_shows("Carla Weiß");
}

#[test]
fn no_invitation_goes_to_an_address_that_a_treasurer_has_entered() {
    let federation = start_club();
    let (operator, invite) = (federation.operator(), "Invite by email");
    operator.cli("sites grant alpha alice --role treasurer");
    let mut board = operator.browser();
    board.open("/desk/members").assert_shows("Invite all");
    board.open("/desk/members/carla").assert_shows(invite);
    federation
        .user("alice")
        .cli("members details carla --email tom@example.org");
    board.open("/desk").assert_lacks("cannot sign in by email");
    board.open("/desk/members/carla").assert_lacks(invite);
    operator.cli("sites grant alpha alice --role member");
    board.reload().assert_lacks(invite);
    board.open("/desk/members").assert_lacks("Invite all");
    board.open("/desk").assert_shows("1 has stopped working");
}
