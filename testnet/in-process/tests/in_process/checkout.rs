//! The page of a purchase says what was quoted, when a payment counts, and where the money is.

use dctrl_in_process::Federation;

#[test]
fn a_checkout_keeps_its_quoted_price_when_the_product_gets_another() {
    let federation = Federation::start();
    let _machine = federation.start_machine();
    let mut guest = federation.browser();
    guest.open("/m/m1").submit("Soldering kit", &[]);
    for price in ["EUR:3.00", "9000"] {
        let change = format!("products set soldering-kit --price {price}");
        federation.operator().cli(&change);
        guest.reload().assert_shows("€2.50").assert_lacks("€3.00");
    }
}

#[test]
fn a_large_purchase_counts_after_the_confirmations_that_its_page_names() {
    let federation = Federation::start();
    let machine = federation.start_machine();
    let operator = federation.operator();
    operator.cli("products set club-mate --price 2000000");
    let mut guest = federation.browser();
    guest.open("/m/m1").submit("Club-Mate", &[]);
    federation.pay(&guest.text_of("address"), 2_000_000);
    guest.wait_for("after 6 confirmations");
    federation.mine(5);
    guest.reload().assert_shows("Payment seen");
    federation.mine(1);
    guest.wait_for("Take it");
    assert_eq!(machine.pulses(), 1);
}

#[test]
fn both_pages_say_that_a_redeemed_claim_code_went_to_the_tab() {
    let federation = Federation::start();
    let _machine = federation.start_machine();
    let mut guest = federation.browser();
    guest.open("/m/m1").submit("Club-Mate", &[]);
    let code = guest.text_of("claim");
    let id = guest.path().split(['/', '?']).nth(2).unwrap().to_owned();
    federation.pay(&guest.text_of("address"), 1_500 + 700);
    guest.wait_for("Payment seen");
    federation.mine(1);
    guest.wait_for("Take it");

    let claim = [("Purchase", id.as_str()), ("Claim code", code.as_str())];
    let mut alice = federation.user("alice").browser();
    alice
        .open("/me/claim")
        .submit("Redeem", &claim)
        .assert_shows("on your bitcoin tab now");
    assert!(alice.text_of("balance").contains("700"));
    guest
        .reload()
        .assert_shows("went to the bitcoin tab of the member")
        .assert_lacks("Kept for you")
        .assert_lacks("alice");
}
