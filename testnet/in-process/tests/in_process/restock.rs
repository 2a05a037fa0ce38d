//! Pick lists, counting and filling, and a site's own prices.

use dctrl_in_process::{Federation, snapshot};

#[test]
fn a_restocker_takes_a_route_and_must_explain_what_is_missing() {
    let federation = Federation::start();
    federation.add_site();
    let operator = federation.operator();
    operator.cli("sites grant alpha alice --role restocker");
    operator.cli("key new ./m2.key");
    operator.cli("machines set m2 --site alpha --public-key ./m2.key");
    operator.cli("slots set --machine m2 --slot B1 --product cookies --capacity 7");

    let mut phone = federation.user("alice").browser();
    snapshot!("admin_pick_list", phone.open("/desk/stock"));
    phone
        .submit("Save", &[("Short name", "monday"), ("Stop 1", "m1")])
        .follow("Monday")
        .assert_shows("15 × Cookies")
        .follow("Count and fill");
    let mut count = vec![
        ("Units found", "18"),
        ("Units put in", "2"),
        ("Lot", "L-17"),
        ("Best before", "2098-11-11"),
    ];
    snapshot!(
        "admin_count_without_reason",
        phone.submit("Save and go on", &count)
    );
    count.push(("Reason", "Two burst in the frost"));
    phone
        .submit("Save and go on", &count)
        .submit("Save and go on", &[]);
    snapshot!("admin_count_done", phone.submit("Save and go on", &[]));
    phone
        .follow("Back to the pick list")
        .assert_shows("all slots are full");
    let stock = operator.cli("stock show m1");
    stock.assert_prints("2 of lot L-17, best before");
    snapshot!("cli_stock", stock);
    federation.assert_consistent();
}

#[test]
fn a_price_list_changes_what_the_machine_asks() {
    let federation = Federation::start();
    federation.add_site();
    let mut admin = federation.operator().browser();
    let prices = [("Name", "Gala"), ("Club-Mate", "200000")];
    snapshot!(
        "admin_prices",
        admin.open("/desk/prices").submit("Save", &prices)
    );
    federation.browser().open("/m/m1").assert_shows("200 000");
}
