//! What the everyday commands print.

use dctrl_in_process::{Federation, snapshot};

#[test]
fn an_operator_sets_up_a_site_and_looks_after_it() {
    let federation = Federation::start();
    let _machine = federation.start_machine();
    let (operator, alice) = (federation.operator(), federation.user("alice"));
    let people = operator.transcript(&[
        "decisions propose-site alpha --operator operator",
        "sites grant alpha alice --role member",
        "key new ./bob.key",
        "members set bob --public-key ./bob.key --name 'Bob Müller'",
        "members suspend bob",
        "members list",
        "sites list",
    ]);
    snapshot!("cli_people", people);
    let catalogue = operator.transcript(&[
        "products set cola --name Cola --price 1200",
        "slots set --machine m1 --slot A3 --product cola --capacity 12",
        "slots restock --machine m1 --slot A3 --added 12",
        "products list",
        "machines list",
    ]);
    snapshot!("cli_catalogue", catalogue);

    operator.cli("tab cash alice --sats 5000 --reason cash");
    let purchase = alice.cli("sale buy --machine m1 --slot A3 --tab alice");
    operator
        .rest()
        .wait_for("vends", |list| list["vends"][0]["state"] == "Dispensed");
    let tab = alice.transcript(&["tab transfer --to operator --sats 300", "tab show alice"]);
    snapshot!("cli_tab", format!("{purchase}\n{tab}"));
    let overview = operator.transcript(&["sales list", "trial-balance", "doctor", "status"]);
    snapshot!("cli_overview", overview);
}

#[test]
fn a_mistake_is_explained_and_has_its_exit_code() {
    let federation = Federation::start();
    let mistakes = federation.user("alice").transcript(&[
        "tab transfer --to operator --sats 2500",
        "tab transfer --to operator --sats 2500 --json",
        "tab transfer --to operator --sats lots",
        "sites set lab --name Fablab",
        "sale quote --machine m999 --slot A1",
        "sale quote --machine m1 --slot A1",
    ]);
    snapshot!("cli_mistakes", mistakes);
}
