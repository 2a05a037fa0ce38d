//! Becoming a member, pairing browsers, and what operators do about people.

use dctrl_in_process::{Federation, snapshot};

#[test]
fn a_member_buys_and_pairs_a_second_browser() {
    let federation = Federation::start();
    let machine = federation.start_machine();
    let operator = federation.operator();
    snapshot!("me_signed_out", federation.browser().open("/me"));

    let mut phone = federation.user("bob").browser();
    snapshot!("me_unknown_key", phone.open("/me"));
    snapshot!("admin_home", operator.browser().open("/desk"));
    let bob = "bob";
    federation.add_member(bob, "Bob");

    phone.reload().follow("Buy on the tab");
    snapshot!("me_buy_without_money", phone.submit("Club-Mate", &[]));
    operator.cli(&format!("tab cash {bob} --sats 10000 --reason cash"));
    phone.submit("Club-Mate", &[]);
    snapshot!("me_purchase", phone.wait_for("Take your Club-Mate"));
    snapshot!("me_after_a_purchase", phone.follow("Done"));
    snapshot!("me_tab", phone.follow("Whole statement"));
    snapshot!("me_account", phone.follow("Account"));
    assert_eq!(machine.pulses(), 1);

    let mut tablet = federation.user("tablet").browser();
    tablet
        .open("/me")
        .submit("Show a code", &[("Your member id", bob)]);
    snapshot!("me_pairing_code", tablet);
    phone
        .submit("Continue", &[("The code", "AAAA-AAAA")])
        .assert_shows("No browser of yours")
        .submit("Continue", &[("The code", &tablet.text_of("code"))]);
    snapshot!("me_allow_browser", phone);
    phone.submit("Allow it", &[("What is it", "tablet"), ("How many", "100")]);
    tablet.open("/me/buy/m1").submit("Club-Mate", &[]);
    snapshot!(
        "me_buy_over_the_limit",
        tablet.assert_shows("100 sats a day")
    );

    phone.submit_near("tablet", "Revoke", &[]);
    tablet.open("/me").assert_shows("[[Use a passkey]]");
    assert_eq!(machine.pulses(), 1);
}

#[test]
fn an_invitation_counts_once_and_roles_and_suspensions_apply_at_once() {
    let federation = Federation::start();
    federation.add_site();
    let mut admin = federation.operator().browser();
    snapshot!("admin_people", admin.open("/desk/people"));
    snapshot!("menu_of_an_operator", admin.menus());
    admin.submit("Continue", &[("Role", "Member"), ("Works for", "A month")]);
    snapshot!("admin_invitation", admin.submit("Create the link", &[]));
    let link = admin.text_of("link");

    snapshot!("join_without_scripts", federation.browser().open(&link));
    let mut phone = federation.user("bob").browser();
    snapshot!("join", phone.open(&link));
    phone
        .submit("Join", &[("What shall", "Bob <b>Müller</b>")])
        .assert_shows("# Hello, Bob <b>Müller</b>")
        .follow("Account");
    let bob = phone.text_of("member-id");
    phone.assert_shows(&format!("Member id: {bob}\nalpha: Member"));
    snapshot!("menu_of_a_member", phone.menus());
    admin.open(&link).assert_shows("has been used");

    admin
        .open("/desk/members")
        .follow("Bob <b>Müller</b>")
        .submit("Record cash", &[("Amount", "900"), ("What", "1 euro")])
        .assert_shows("Recorded 900 sats paid in by Bob");
    snapshot!("admin_denied", phone.open("/desk"));
    admin
        .submit("Save", &[("Restocker", "yes")])
        .assert_shows("Saved the roles of Bob");
    snapshot!("admin_home_of_a_restocker", phone.reload());
    snapshot!("menu_of_a_restocker", phone.menus());

    admin.submit("Suspend", &[]).assert_shows("Suspended Bob");
    phone.open("/me").assert_shows("membership is suspended");
    assert_eq!(phone.text_of("balance"), "900 sats");
}
