//! LNURL-pay: members' Lightning addresses, and the printed codes of slots.

use super::*;

const TAB: &str = "liability:tab:alice";
const HOUR_MS: u64 = 3_600_000;

fn with_address() -> Federation {
    let mut federation = taking(10_000);
    federation.does(ALICE, "lightning.address", json!({"enabled": true}));
    federation
}

fn request(member_id: &str) -> serde_json::Value {
    json!({"member_id": member_id, "sats": PRICE, "description_hash": "07".repeat(32)})
}

/// Another node's pages have asked for it.
fn invoiced(federation: &mut Federation) -> String {
    let id = federation.makes(NODES[1], "lightning.receive", request("alice"));
    assert_eq!(federation.issues(&id), "");
    id
}

#[test]
fn an_address_exists_only_while_its_member_wants_it() {
    let mut federation = taking(10_000);
    for (enabled, answer) in [
        (false, "lightning.address"),
        (true, ""),
        (false, "lightning.address"),
    ] {
        federation.does(ALICE, "lightning.address", json!({"enabled": enabled}));
        assert_eq!(
            federation.says(SITE, "lightning.receive", &request("alice")),
            answer
        );
    }
    assert_eq!(
        federation.says(SITE, "lightning.receive", &request("nobody")),
        "lightning.address"
    );
}

#[test]
fn a_payment_to_an_address_tops_up_the_tab_and_replaces_no_other_invoice() {
    let mut federation = with_address();
    let own = federation.makes(ALICE, "lightning.top_up", json!({"sats": PRICE}));
    federation.issues(&own);
    let ids = [own, invoiced(&mut federation), invoiced(&mut federation)];
    assert_eq!(
        query::lightning_invoice(&federation.state, &ids[1])
            .unwrap()
            .description_hash,
        [7; 32]
    );
    // Muun wants more than an hour.
    federation.wait(HOUR_MS * 3 / 2);
    for id in &ids {
        assert_eq!(
            federation.holds(id, DEADLINE) + &federation.ends(id, true),
            ""
        );
    }
    assert_eq!(
        (federation.balance(TAB), federation.balance(OWED)),
        (-4500, 4500)
    );
}

#[test]
fn strangers_use_up_neither_the_members_own_invoices_nor_those_of_other_nodes() {
    let mut federation = with_address();
    for _ in 0..20 {
        invoiced(&mut federation);
    }
    let answers =
        [1, 2].map(|node| federation.says(NODES[node], "lightning.receive", &request("alice")));
    assert_eq!(answers, ["lightning.busy", ""]);
    assert_eq!(
        federation.says(ALICE, "lightning.top_up", &json!({"sats": PRICE})),
        ""
    );
}

#[test]
fn an_invoice_that_was_not_reported_as_paid_can_be_proved_for_30_days_and_is_then_forgotten() {
    let mut federation = with_address();
    let ids = [(); 2].map(|()| invoiced(&mut federation));
    for id in &ids {
        federation.ends(id, false);
    }
    federation.wait(HOUR_MS);
    federation.wait(29 * 24 * HOUR_MS);
    assert_eq!(federation.proves(ALICE, &ids[0]), "");
    federation.wait(3 * 24 * HOUR_MS);
    assert_eq!(
        ids.map(|id| federation.proves(ALICE, &id)),
        ["lightning.state", "lightning.invoice"]
    );
}

#[test]
fn the_invoice_of_a_vend_has_the_wallets_hash_and_the_machines_word_on_its_sensor() {
    let mut federation = taking(10_000);
    let quote = |hash: &str| json!({"machine_id": "m1", "slot": "A1", "description_hash": hash});
    assert_ne!(federation.says(NODES[1], "vend.quote", &quote("07")), "");
    let id = federation.makes(NODES[1], "vend.quote", quote(&"07".repeat(32)));
    federation.does(
        MACHINE,
        "lightning.hash",
        json!({"invoice_id": id, "payment_hash": hex::encode(hash(&id)), "has_drop_sensor": true}),
    );
    let invoice = federation.vend(&id).lightning.unwrap();
    assert_eq!(
        (invoice.description_hash, invoice.has_drop_sensor),
        (vec![7; 32], true)
    );
}
