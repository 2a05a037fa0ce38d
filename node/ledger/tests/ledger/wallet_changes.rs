//! Adding a wallet, and replacing it by one in which Alice takes Erin's place.

use bitcoin::bip32::{DerivationPath, Xpub};
use bitcoin::secp256k1::Secp256k1;
use dctrl_ledger::query;
use dctrl_proto::v1::decision::Kind;
use dctrl_proto::v1::{Copayer, Genesis, PayoutPropose, PayoutState, VendState, WalletChange};
use dctrl_wallet::{Chain, Wallet};

use crate::common::genesis::DESCRIPTOR;
use crate::common::nodes::rule;
use crate::common::payouts::{CAROL, DAVE, master, newest, signed, transaction, with_payouts};
use crate::common::{Federation, OPERATOR, PRICE};
use crate::decisions::propose;

/// Two of these copayers, each with the number of their key.
fn change(copayers: [(&str, u8); 3]) -> WalletChange {
    let curve = Secp256k1::new();
    let path: DerivationPath = "48h/1h/0h/2h".parse().unwrap();
    let keys = copayers.map(|(_, number)| {
        let account = Xpub::from_priv(&curve, &master(number).derive_priv(&curve, &path).unwrap());
        format!(
            "[{}/48h/1h/0h/2h]{account}/0/*",
            master(number).fingerprint(&curve)
        )
    });
    let text = format!("wsh(sortedmulti(2,{}))", keys.join(","));
    let mut genesis = Genesis::default();
    with_payouts(&mut genesis);
    let mut rules = genesis.payouts.unwrap();
    rules.copayers = Vec::from(copayers.map(|(id, number)| Copayer {
        member_id: id.into(),
        fingerprint: master(number).fingerprint(&curve).to_bytes().into(),
    }));
    WalletChange {
        descriptor: text
            .parse::<miniscript::Descriptor<miniscript::DescriptorPublicKey>>()
            .unwrap()
            .to_string(),
        network: "regtest".into(),
        payouts: Some(rules),
    }
}

fn with_alice() -> WalletChange {
    change([("carol", 0), ("dave", 1), ("alice", 7)])
}

fn address(descriptor: &str, chain: Chain, index: u32) -> bitcoin::Address {
    Wallet::parse(descriptor, bitcoin::Network::Regtest)
        .unwrap()
        .address(chain, index)
}

#[test]
fn new_quotes_use_the_new_wallet_and_an_old_quote_is_still_paid() {
    let mut all = Federation::rich(&[60_000]);
    let old = all.quote();
    propose(&mut all, OPERATOR, Kind::Wallet(with_alice())).unwrap();
    let new = all.quote();
    assert_eq!(
        old.address,
        address(DESCRIPTOR, Chain::Payments, 1).to_string()
    );
    assert_eq!(
        new.address,
        address(&with_alice().descriptor, Chain::Payments, 2).to_string()
    );
    all.see(
        &crate::common::NODES,
        &crate::common::payment(&old, 1, PRICE),
    );
    all.confirm(&crate::common::payment(&old, 1, PRICE), 111);
    assert_ne!(all.state_of(&old), VendState::Reserved);
    assert!(
        query::member(&all.state, &"alice".into())
            .unwrap()
            .roles
            .contains(&"copayer".to_owned())
    );
}

#[test]
fn a_sweep_is_signed_with_the_old_keys_and_its_coin_with_the_new_ones() {
    let mut all = Federation::rich(&[60_000, 70_000]);
    let sweep = PayoutPropose {
        sweep: true,
        ..PayoutPropose::default()
    };
    assert!(all.submit(CAROL, &sweep).is_err());
    propose(&mut all, OPERATOR, Kind::Wallet(with_alice())).unwrap();
    let id = all.submit(CAROL, &sweep).unwrap();
    let payout = all.approve_payout(DAVE, &all.payout(&id)).unwrap();
    assert!(all.hand_in(&payout, signed(newest(&payout), 7)).is_err());
    let payout = all.signed_by(&payout, &[0, 2]);
    let outputs = transaction(newest(&payout)).output;
    let to = address(
        &with_alice().descriptor,
        Chain::Change,
        newest(&payout).change_index,
    );
    assert_eq!(
        outputs
            .iter()
            .map(|it| &it.script_pubkey)
            .collect::<Vec<_>>(),
        [&to.script_pubkey()]
    );
    assert_eq!(
        outputs[0].value.to_sat() + newest(&payout).fee_sats.0,
        130_000
    );
    all.mined(&payout, &newest(&payout).txid, 111, 120);
    assert!(all.submit(CAROL, &sweep).is_err());
    let next = all.approved(&[20_000]);
    assert!(all.hand_in(&next, signed(newest(&next), 2)).is_err());
    assert_eq!(all.signed_by(&next, &[7, 0]).state(), PayoutState::Ready);
}

#[test]
fn a_payout_that_is_under_way_is_finished_with_the_old_keys() {
    let mut all = Federation::rich(&[60_000]);
    let payout = all.approved(&[20_000]);
    let payout = all.signed_by(&payout, &[2]);
    propose(&mut all, OPERATOR, Kind::Wallet(with_alice())).unwrap();
    assert_eq!(all.signed_by(&payout, &[0]).state(), PayoutState::Ready);
}

#[test]
fn a_wallet_is_refused_unless_each_key_has_a_copayer_who_can_act() {
    let mut all = Federation::rich(&[]);
    let mut decide = |change| rule(propose(&mut all, OPERATOR, Kind::Wallet(change)));
    assert_eq!(
        decide(WalletChange {
            network: "bitcoin".into(),
            ..with_alice()
        }),
        "wallet.network"
    );
    assert_eq!(
        decide(WalletChange {
            descriptor: DESCRIPTOR.into(),
            ..with_alice()
        }),
        "wallet.same"
    );
    for bad in [
        change([("carol", 0), ("dave", 1), ("nobody", 7)]),
        change([("carol", 0), ("dave", 1), ("dave", 7)]),
        WalletChange {
            descriptor: "wsh(nonsense)".into(),
            ..with_alice()
        },
        WalletChange {
            payouts: change([("carol", 0), ("dave", 1), ("alice", 8)]).payouts,
            ..with_alice()
        },
    ] {
        assert_ne!(decide(bad), "");
    }
}

#[test]
fn a_first_wallet_gives_out_addresses_once_the_nodes_see_the_chain() {
    let mut all = Federation::with(|genesis| {
        with_payouts(genesis);
        genesis.payouts = None;
        let price = genesis.products[0].price.clone();
        crate::without_bitcoin::remove_wallet(genesis);
        genesis.products[0].price = price;
    });
    assert_eq!(rule(all.try_quote("A1")), "wallet.none");
    propose(&mut all, OPERATOR, Kind::Wallet(with_alice())).unwrap();
    assert_eq!(rule(all.try_quote("A1")), "wallet.unwatched");
    all.tip(99);
    let vend = all.dispatched();
    assert_eq!(
        vend.address,
        address(&with_alice().descriptor, Chain::Payments, 0).to_string()
    );
}

#[test]
fn the_tab_pays_before_the_nodes_have_seen_a_block() {
    let mut all = Federation::with(|genesis| {
        with_payouts(genesis);
        genesis.payouts = None;
        let price = genesis.products[0].price.clone();
        crate::without_bitcoin::remove_wallet(genesis);
        genesis.products[0].price = price;
    });
    propose(&mut all, OPERATOR, Kind::Wallet(with_alice())).unwrap();
    crate::tabs::cash(&mut all, "alice", 2_000).unwrap();
    assert_eq!(rule(all.try_quote("A1")), "wallet.unwatched");
    assert_eq!(crate::tabs::buy(&mut all).unwrap().address, "");
}

#[test]
fn a_share_that_was_signed_without_an_address_does_not_stand_in_the_way_of_a_wallet() {
    use serde_json::json;
    let mut all = crate::sites::two_sites_with(|genesis| {
        with_payouts(genesis);
        genesis.payouts = None;
        crate::without_bitcoin::remove_wallet(genesis);
    });
    all.share_with_bob("");
    all.set_terms(json!({}));
    all.pay_in(1_000);
    assert_eq!(all.buy_bar(dctrl_proto::v1::Outcome::Dispensed), "");
    assert_eq!((all.bobs().balance, all.bobs().shares), (750, 25));
    all.does(
        OPERATOR,
        "account.pay_share",
        crate::accounts::of_bob(json!({"amount": 25})),
    );
    assert_eq!(all.bobs().shares, 0);

    let id = propose(&mut all, OPERATOR, Kind::Wallet(with_alice())).unwrap();
    all.does(
        crate::sites::OTTO,
        "decision.approve",
        json!({"decision_id": id}),
    );
    all.tip(99);
    all.prices();
    let vend = all.quote();
    all.pay(&vend, 1, 90_000);
    all.finish(&vend, dctrl_proto::v1::Outcome::Dispensed);
    all.tip(110);
    assert!(
        all.submit(
            CAROL,
            &PayoutPropose {
                split: true,
                ..PayoutPropose::default()
            }
        )
        .is_err()
    );
    assert!(all.balance("liability:share:bob") + all.balance("liability:tab:bob") < 0);
}

#[test]
fn no_balance_is_paid_out_while_a_late_payment_lies_in_the_old_wallet() {
    use crate::common::{ALICE, payouts::stranger};
    use serde_json::json;
    let mut all = Federation::rich(&[]);
    all.tip(99);
    let old = all.quote();
    propose(&mut all, OPERATOR, Kind::Wallet(with_alice())).unwrap();
    all.earn(&[200_000]);
    all.wait(700_000);
    let late = crate::common::payment(&old, 1, 80_000);
    all.see(&crate::common::NODES, &late);
    all.confirm(&late, 111);
    all.tip(120);
    all.does(
        ALICE,
        "refund.request",
        json!({"sats": 80_000, "address": stranger(1)}),
    );
    let refunds = PayoutPropose {
        refunds: true,
        ..PayoutPropose::default()
    };
    assert_eq!(rule(all.submit(CAROL, &refunds)), "payout.unswept");

    let id = all
        .submit(
            CAROL,
            &PayoutPropose {
                sweep: true,
                ..PayoutPropose::default()
            },
        )
        .unwrap();
    let sweep = all.approve_payout(DAVE, &all.payout(&id)).unwrap();
    let sweep = all.signed_by(&sweep, &[0, 1]);
    assert_eq!(rule(all.submit(CAROL, &refunds)), "payout.unswept");
    all.mined(&sweep, &newest(&sweep).txid, 121, 130);
    all.submit(CAROL, &refunds).unwrap();
}

#[test]
fn a_sweep_into_a_wallet_that_was_replaced_in_turn_is_redirected_by_a_bump() {
    let mut all = Federation::rich(&[60_000]);
    propose(&mut all, OPERATOR, Kind::Wallet(with_alice())).unwrap();
    let id = all
        .submit(
            CAROL,
            &PayoutPropose {
                sweep: true,
                ..PayoutPropose::default()
            },
        )
        .unwrap();
    all.approve_payout(DAVE, &all.payout(&id)).unwrap();
    let third = change([("carol", 0), ("dave", 1), ("alice", 8)]);
    propose(&mut all, OPERATOR, Kind::Wallet(third.clone())).unwrap();
    all.does(CAROL, "payout.bump", serde_json::json!({"payout_id": id}));
    let sweep = all.signed_by(&all.payout(&id), &[0, 1]);
    let to = address(&third.descriptor, Chain::Change, 1).script_pubkey();
    assert_eq!(transaction(newest(&sweep)).output[0].script_pubkey, to);
    all.mined(&sweep, &newest(&sweep).txid, 111, 120);
    assert_eq!(newest(&all.approved(&[20_000])).change_index, 2);
}

#[test]
fn a_wallet_without_copayers_is_not_replaced() {
    let mut all = Federation::with(|genesis| {
        with_payouts(genesis);
        genesis.payouts = None;
    });
    assert_eq!(
        rule(propose(&mut all, OPERATOR, Kind::Wallet(with_alice()))),
        "wallet.copayers"
    );
}

#[test]
fn a_wallet_changes_at_most_32_times_and_only_to_copayers_who_can_sign_in() {
    let mut all = Federation::with(with_payouts);
    let mut zoe = crate::limits::member("zoe");
    zoe["member"]["status"] = "Suspended".into();
    all.does(OPERATOR, "member.set", zoe);
    let mut change_to = |third| {
        let wallet = change([("carol", 0), ("dave", 1), third]);
        propose(&mut all, OPERATOR, Kind::Wallet(wallet))
    };
    assert_eq!(rule(change_to(("zoe", 7))), "wallet.copayer");
    for number in 10..42 {
        change_to(("alice", number)).unwrap();
    }
    assert_eq!(rule(change_to(("alice", 42))), "wallet.changes");
}
