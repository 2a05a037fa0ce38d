//! Balances in a site's own currency.

use dctrl_host::clock::now_ms;
use dctrl_in_process::{Federation, snapshot};
use dctrl_proto::calendar::Zone;

use crate::club::start_club;

fn balance(federation: &Federation, member: &str) -> serde_json::Value {
    federation
        .operator()
        .json(&format!("balances statement alpha {member}"))["accounts"][0]["balance"]
        .take()
}

#[test]
fn cash_is_paid_in_corrected_and_spent_at_a_machine() {
    let federation = start_club();
    let (operator, alice) = (federation.operator(), federation.user("alice"));
    let mut admin = operator.browser();
    admin
        .open("/desk/settings")
        .follow("Balances")
        .submit("Switch on", &[("Credit limit", "5")]);
    admin
        .follow("Alice")
        .submit("Pay in or out", &[("Amount", "1.000")])
        .assert_shows("1000");
    admin
        .open("/desk/balances/alice")
        .submit("Pay in or out", &[("Amount", "20,00 €")]);
    admin
        .submit(
            "Correct the balance",
            &[
                ("Amount of", "1,50"),
                ("Subtract", "yes"),
                ("Reason", "<b>counted twice"),
            ],
        )
        .assert_shows("Correction: <b>counted twice");
    let machine = federation.start_machine();
    let mut phone = alice.browser();
    snapshot!("me_with_balance", phone.open("/me"));
    alice.cli("balances buy alice --machine m1 --slot A2");
    operator.wait_for("balances list alpha", "€16.00");
    dctrl_in_process::wait_until("the pulse", || {
        (machine.pulses() == 1)
            .then_some(())
            .ok_or_else(String::new)
    });
    snapshot!("me_balance", phone.open("/me/balance/alpha"));
    snapshot!("admin_statement", admin.reload());
    snapshot!("admin_balances", admin.open("/desk/balances"));
    snapshot!(
        "cli_accounts",
        operator.transcript(&["balances list alpha", "balances statement alpha alice"])
    );
    assert_eq!(phone.open("/desk/balances/carla").response().status, 403);
    federation.assert_consistent();
}

#[test]
fn opening_balances_are_imported_once_and_a_transfer_tops_up() {
    let federation = start_club();
    let operator = federation.operator();
    operator.cli("balances set alpha --currency EUR");
    federation.write(
        "list.csv",
        "member_id;name;plan;balance\ndora;Dora Dahl;Full;-3,20\nemil;Emil Roth;Full;12,50 €\nfritz;Fritz Fink;Full; - € \n",
    );
    for _ in 0..2 {
        operator.cli("members import alpha ./list.csv");
    }
    assert_eq!(
        [balance(&federation, "dora"), balance(&federation, "emil")],
        [-320, 1_250]
    );

    let reference = top_up_reference(&federation);
    let day = Zone::default().day(now_ms()).plus(-2);
    let statement =
        format!("Buchungstag;Name;Verwendungszweck;Betrag\n{day};C. Weiss;{reference};30,00\n");
    let mut admin = operator.browser();
    admin
        .open("/desk/bank")
        .upload("Upload and check", &[], "bank.csv", &*statement)
        .submit("Book the statement", &[]);
    admin
        .upload("Upload and check", &[], "bank.csv", &*statement)
        .assert_shows("Booked before: 1");
    assert_eq!(balance(&federation, "carla"), 3_000);
    admin
        .open("/desk/members/carla")
        .submit("Pay dues from the balance", &[]);
    assert_eq!(balance(&federation, "carla"), 650);
}

/// What Carla writes on a transfer that tops up her balance.
fn top_up_reference(federation: &Federation) -> String {
    let reply: dctrl_proto::v1::MembershipReply =
        serde_json::from_value(federation.operator().json("dues show carla")).unwrap();
    reply.view.unwrap().membership.unwrap().top_up_reference()
}

#[test]
fn a_member_pays_at_the_fridge_by_phone_and_is_told_of_a_low_balance() {
    let federation = start_club();
    let (operator, alice) = (federation.operator(), federation.user("alice"));
    operator.cli("balances set alpha --currency EUR --low-balance 3");
    operator.cli("balances deposit alpha alice 7");
    operator.cli("members enrol alpha alice --plan full --email alice@example.org");
    let _fridge = federation.start_machine_with(&[("DCTRL_AGENT__ACTUATOR__KIND", "none")]);
    let mut phone = alice.browser();
    let mut admin = operator.browser();
    let product = [("Barcodes", "4029764001807"), ("Bottle deposit", "0,15")];
    admin
        .open("/desk/products/soldering-kit")
        .submit("Save", &product)
        .assert_shows("Saved");
    admin
        .open("/desk/products/cookies")
        .submit("Save", &product[..1])
        .assert_shows("belongs to Soldering kit already");
    snapshot!("me_fridge", phone.open("/me/fridge/m1"));
    phone
        .submit("Show the total", &[("Soldering kit", "2")])
        .submit("Pay €5.30", &[])
        .assert_shows("€1.70");
    snapshot!(
        "email_low_balance",
        federation.mailbox().take("alice@example.org", "balance")
    );
    phone.submit("Undo", &[]).assert_shows("€7.00");
}

#[test]
fn the_link_to_a_statement_works_while_another_site_is_chosen() {
    let federation = start_club();
    let operator = federation.operator();
    operator.cli("sites set south --name South");
    operator.cli("balances set alpha --currency EUR");
    operator
        .browser()
        .open("/desk?site=south")
        .open("/desk/members/carla")
        .follow("Statement")
        .assert_shows("Carla Weiß");
}
