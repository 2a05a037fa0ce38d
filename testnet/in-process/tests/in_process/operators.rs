//! What several operators and their members see of debts, cover and consent.

use dctrl_in_process::{Federation, User, snapshot};

use serde_json::json;

pub(crate) const ADDRESS: &str = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

/// Adds a second operator, who runs the site `south`.
fn add_mallory(federation: &Federation) -> User<'_> {
    let mallory = federation.add_member("mallory", "Mallory");
    federation
        .operator()
        .cli("decisions propose-member mallory --role operator");
    mallory.cli("sites set south --name South");
    mallory
}

pub(crate) fn deposit(federation: &Federation, user: &User<'_>, sats: u64) {
    let top_up = &user.json("tab top-up")["top_up"];
    federation.pay(top_up["address"].as_str().unwrap(), sats);
    federation.mine(7);
    let tab = format!("tabs/{}", top_up["member_id"].as_str().unwrap());
    user.rest()
        .wait_for(&tab, |reply| reply["tab"]["balance_sats"] == sats);
    user.rest().wait_for("payments", |reply| {
        let all = reply["payments"].as_array().unwrap();
        all.iter().all(|payment| payment["state"] == "Final")
    });
}

#[test]
fn recorded_cash_is_a_debt_that_is_refunded_once_its_operator_has_paid_it() {
    let federation = Federation::start();
    let (operator, alice) = (federation.operator(), federation.user("alice"));
    let mallory = add_mallory(&federation);
    deposit(&federation, &mallory, 500_000);
    let mut admin = operator.browser();
    let limit = [("Admin", "mallory"), ("New limit", "100000")];
    admin.open("/desk/bitcoin").submit("Propose", &limit);
    mallory
        .browser()
        .open("/desk")
        .follow("Review")
        .assert_shows("the limit on what Mallory may owe")
        .submit("Approve", &[]);

    mallory.cli("tab cash alice --sats 90000 --reason counter");
    alice
        .browser()
        .open("/me")
        .assert_shows("is still with an admin");
    alice.cli(&format!("tab refund --sats 60000 --address {ADDRESS}"));
    let commands = [
        "tab cash alice --sats 10001 --reason counter",
        "payout propose --refunds",
        "tab show alice",
        "debts list",
        "doctor",
    ];
    snapshot!("cli_debts", mallory.transcript(&commands));
    let mut own_page = mallory.browser();
    snapshot!("admin_debts", own_page.open("/desk/bitcoin"));

    own_page.submit_near("Pay what you owe", "Pay", &[("Amount", "90000")]);
    let payout = operator.create("payout propose --refunds");
    let page = format!("/desk/bitcoin/{payout}");
    admin.open(&page).assert_shows("Cancel the payout");
    mallory
        .browser()
        .open(&page)
        .assert_shows("# Payout")
        .assert_lacks("Cancel the payout");
    let copayer = federation.user("copayer-1");
    let review = copayer.cli(&format!("payout review {payout}"));
    review.assert_prints("Refund for alice. All of it was paid into the wallet.");
    review.assert_prints("to spare before");
    snapshot!(
        "admin_refund_to_approve",
        copayer.browser().open("/desk").follow("Review")
    );
}

#[test]
fn a_command_that_needs_consent_makes_an_offer_or_a_proposal_and_says_so() {
    let federation = Federation::start();
    let (mallory, alice) = (add_mallory(&federation), federation.user("alice"));
    mallory.cli("club set south --custodians alpha");
    mallory.cli("club plan south gold --price 5000 --name Gold");
    let commands = [
        "members enrol south alice --plan gold",
        "tab limit alice --credit 2000",
        "members suspend alice",
        "offers list",
    ];
    snapshot!("cli_offers", mallory.transcript(&commands));
    alice
        .try_cli("doctor")
        .assert_prints("mallory asks for your consent");

    let mut page = alice.browser();
    snapshot!("my_page_offers", page.open("/me"));
    page.submit_near("joins the club", "Decline", &[])
        .submit("Accept", &[]);
    page.assert_lacks("asks for your consent");
    alice
        .cli("tab show alice")
        .assert_prints("credit limit 2,000 sats");
}

#[test]
fn the_admin_pages_say_that_a_role_waits_for_consent_and_release_a_member() {
    let federation = Federation::start();
    federation.add_site();
    let mallory = add_mallory(&federation);
    let mut admin = mallory.browser();

    let role = json!({"site_id": "south", "member_id": "alice", "roles": ["staff"]});
    mallory.cli(&format!("submit site.grant '{role}'"));
    admin
        .open("/desk/people")
        .assert_shows("Waits for their consent")
        .submit("Take back", &[])
        .assert_lacks("Waits for their consent");

    let operator = federation.operator();
    operator.cli("club set alpha --custodians alpha");
    operator.cli("club plan alpha full --price 5000 --name Full");
    operator.cli("members enrol alpha alice --plan full");
    federation
        .user("alice")
        .browser()
        .open("/me")
        .submit("Accept", &[]);
    let release = [
        ("Member", "alice"),
        ("Release from", "alpha"),
        ("Reason", "she has asked for it"),
    ];
    admin
        .open("/desk/federation")
        .submit_near("Release a member", "Propose", &release);
    let mut club = operator.browser();
    club.open("/desk/federation")
        .assert_shows("Alice is released from alpha")
        .assert_shows("this can extend to all the admin’s clubs")
        .submit("Approve", &[]);
    club.open("/desk/members")
        .assert_lacks("That does not work");
    let export = operator.cli("members export alpha");
    export.assert_prints("alice");
    assert!(export.stderr.contains("alice was released"), "{export}");
}

#[test]
fn giving_a_federation_role_keeps_the_others_and_says_whether_it_is_decided() {
    let federation = Federation::start();
    let mut admin = federation.operator().browser();
    let fields = [
        ("Member", "Copayer 1"),
        ("Role", "Admin"),
        ("Change", "Give"),
    ];
    admin
        .open("/desk/federation")
        .submit("Propose", &fields)
        .assert_shows("has taken effect")
        .assert_shows("Copayer 1\nCopayer Admin");
    let fields = [
        ("Member", "Copayer 1"),
        ("Role", "Admin"),
        ("Change", "Take"),
    ];
    admin
        .submit("Propose", &fields)
        .assert_shows("Proposed it.")
        .assert_shows("from then on: copayer\n");
}

#[test]
fn doctor_says_what_a_proposal_would_change() {
    let federation = Federation::start();
    add_mallory(&federation)
        .cli("decisions propose-member alice --role operator --reason harmless");
    let doctor = federation.operator().cli("doctor");
    doctor.assert_prints("alice has exactly these roles from then on: operator");
    doctor.assert_prints("Reason: “harmless”");
}

#[test]
fn doctor_shows_a_proposed_change_of_the_nodes() {
    let federation = Federation::start();
    let operator = federation.operator();
    operator.cli("nodes propose-update alpha --bus tcp://127.0.0.1:9");
    let doctor = operator.cli("doctor");
    doctor.assert_prints("(alpha) is reached at");
    doctor.assert_prints("tcp://127.0.0.1:9 ");
    doctor.assert_prints("dctrl nodes approve ");
}
