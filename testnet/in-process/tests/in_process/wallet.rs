//! Adding the shared wallet and replacing it.

use dctrl_in_process::{Federation, Options, snapshot};

use crate::operators::deposit;

/// Makes a copayer's seed, and returns what she sends to the operator.
fn new_key(federation: &Federation, name: &str) -> String {
    let output = federation.bare_cli(&format!("wallet seed ./{name}.json --network regtest"));
    assert!(
        federation.path(&format!("{name}.json")).exists(),
        "{output}"
    );
    output.to_string()
}

#[test]
fn a_copayer_is_replaced_and_the_old_coins_are_swept() {
    let federation = Federation::start();
    let (operator, alice) = (federation.operator(), federation.user("alice"));
    deposit(&federation, &operator, 500_000);
    let mut admin = operator.browser();
    snapshot!(
        "admin_wallet",
        admin.open("/desk/bitcoin").follow("Wallet and copayers")
    );
    let key = new_key(&federation, "alice");
    let replace = |key| [("Copayer 3", "Alice"), ("Public key of copayer 3", key)];
    admin
        .submit("Show the first address", &replace("tpubD6Nz"))
        .assert_shows("The key of Alice cannot be read");
    admin.submit("Show the first address", &replace(&key));
    let first_address = admin.text_of("first-address");
    admin.submit("Propose this wallet", &[]);
    admin
        .open("/desk/wallet")
        .assert_shows(&first_address)
        .assert_shows("are still in an earlier wallet");

    operator
        .cli("wallet export --format bsms")
        .assert_prints(&first_address);
    deposit(&federation, &alice, 70_000);
    admin.submit("Propose the sweep", &[]);
    let id = operator.json("payout list")["payouts"][0]["id"].take();
    let id = id.as_str().unwrap();
    let mut copayer = federation.user("copayer-2").browser();
    copayer
        .open(&format!("/desk/bitcoin/{id}"))
        .assert_shows(&first_address)
        .submit("Approve", &[]);

    for number in [1, 2] {
        let (signer, sign) = (
            federation.user(&format!("copayer-{number}")),
            format!("payout sign {id} --seed ./keys/copayer-{number}.json --yes"),
        );
        assert!(
            signer
                .try_cli(&sign)
                .to_string()
                .contains("give it with --new-wallet")
        );
        signer.cli(&format!("{sign} --new-wallet {first_address}"));
    }
    copayer.reload().wait_for("Sent");
    federation.mine(7);
    operator
        .rest()
        .wait_for("balances", |books| books["cover"]["unswept_sats"] == 0);
    federation.assert_consistent();
}

#[test]
fn a_federation_without_bitcoin_adds_a_wallet_and_takes_a_payment() {
    let mut federation = Federation::start_with(&Options {
        has_bitcoin: false,
        ..Options::default()
    });
    let settings = std::fs::read_to_string(federation.path("node-1/node.toml")).unwrap();
    let chain = format!(
        "[chain]\nbackend = 'simulated'\nurl = '{}'\n[price]\nfixed = ['EUR:60000']",
        federation.chain_url()
    );
    federation.write("node-1/node.toml", format!("{settings}\n{chain}\n"));
    federation.restart_node(0);
    let (operator, alice) = (federation.operator(), federation.user("alice"));
    let keys = ["operator", "alice"].map(|name| new_key(&federation, name));
    let fields = [
        ("Network", "regtest"),
        ("Copayer 1", "operator"),
        ("Public key of copayer 1", &keys[0]),
        ("Copayer 2", "alice"),
        ("Public key of copayer 2", &keys[1]),
    ];
    let mut admin = operator.browser();
    admin
        .open("/desk/federation")
        .follow("shared wallet")
        .submit("Show the first address", &fields)
        .submit("Propose this wallet", &[]);
    operator.rest().wait_for("status", |status| {
        status["chain_tip"]["height"].is_u64() && status["rates"][0].is_object()
    });
    deposit(&federation, &alice, 70_000);
    alice.browser().open("/me").assert_shows("My tab");
}

#[test]
fn taking_the_role_from_a_copayer_who_is_needed_warns_and_then_stays_on_the_list() {
    let federation = Federation::start();
    let operator = federation.operator();
    operator.cli("decisions propose-member copayer-3 --role member");
    operator
        .browser()
        .open("/desk")
        .assert_lacks("can still approve and sign");
    let said = operator.try_cli("decisions propose-member copayer-2 --role member");
    assert!(
        said.to_string()
            .contains("could no longer be approved and signed"),
        "{said}"
    );
    operator
        .browser()
        .open("/desk")
        .assert_shows("only 1 can still approve and sign");
}
