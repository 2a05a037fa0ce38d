use std::str::FromStr;

use bitcoin::Network;
use bitcoin::bip32::{Xpriv, Xpub};
use bitcoin::secp256k1::Secp256k1;

use dctrl_wallet::Wallet;

use super::*;

const AT: Position = Position {
    height: 7,
    sub_index: 2,
};
const LATER: Position = Position {
    height: 8,
    sub_index: 0,
};

fn at(boot_ms: u64) -> Moment {
    Moment {
        boot_ms,
        time_ms: 1_000_000 + boot_ms,
    }
}

pub(in crate::screen) fn wallet(seed: u8) -> Wallet {
    let curve = Secp256k1::new();
    let key = |number: u8| {
        let master = Xpriv::new_master(Network::Regtest, &[seed, number]).unwrap();
        let public = Xpub::from_priv(&curve, &master);
        format!("[{}/48h/1h/0h/2h]{public}/0/*", master.fingerprint(&curve))
    };
    let text = format!("wsh(sortedmulti(2,{},{}))", key(1), key(2));
    let descriptor = miniscript::Descriptor::<miniscript::DescriptorPublicKey>::from_str(&text);
    Wallet::parse(&descriptor.unwrap().to_string(), Network::Regtest).unwrap()
}

pub(in crate::screen) fn checkout(folder: &tempfile::TempDir) -> Checkout {
    let descriptor = wallet(1).descriptor(Chain::Payments).unwrap();
    let wallets = Wallets::parse(
        "regtest",
        [(descriptor.as_str(), [u32::MAX; 2])].into_iter(),
    );
    Checkout::new(&"m1".into(), wallets.unwrap(), folder.path(), at(0))
}

/// What is shown has been there for a while.
pub(in crate::screen) fn settle(checkout: &mut Checkout) {
    if let Hand::Buying(purchase) = &mut checkout.hand {
        purchase.since_ms = 0;
    }
}

pub(in crate::screen) fn vend(wallet: &Wallet, claim: &Claim, state: VendState) -> Vend {
    let mut vend = Vend {
        id: "v1".to_owned(),
        machine_id: "m1".into(),
        address_index: 3,
        address: wallet.address(Chain::Payments, 3).to_string(),
        claim_key: claim.public(),
        expires_at_ms: 1_500_000,
        ..Vend::default()
    };
    vend.set_state(state);
    vend
}

#[test]
fn somebody_chooses_pays_and_takes() {
    let folder = tempfile::tempdir().unwrap();
    let (mut checkout, wallet, claim) = (checkout(&folder), wallet(1), Claim::new([7; 16]));
    assert!(checkout.choose("A1", claim.clone()));
    assert!(!checkout.choose("A2", Claim::new([8; 16])), "one at a time");
    assert!(!checkout.hear(vend(&wallet, &claim, VendState::Quoted), AT, at(0)));
    assert!(checkout.hear(vend(&wallet, &claim, VendState::Reserved), AT, at(0)));
    assert!(
        !checkout.tick(at(500_000)),
        "whoever has a price may pay it"
    );
    assert!(checkout.hear(vend(&wallet, &claim, VendState::Dispensed), LATER, at(100)));
    assert!(
        !checkout.hear(vend(&wallet, &claim, VendState::PaymentSeen), AT, at(100)),
        "old news"
    );
    assert!(!checkout.tick(at(100)) && checkout.tick(at(100 + TAKE_MS)));
    assert!(matches!(checkout.hand(), Hand::Free));
}

#[test]
fn an_address_that_the_wallet_does_not_have_is_never_shown() {
    let folder = tempfile::tempdir().unwrap();
    let (mut checkout, claim) = (checkout(&folder), Claim::new([7; 16]));
    checkout.choose("A1", claim.clone());
    assert!(checkout.hear(vend(&wallet(2), &claim, VendState::Reserved), AT, at(0)));
    assert!(matches!(checkout.hand(), Hand::Refused { .. }));
    checkout.choose("A1", claim.clone());
    let another = Vend {
        address_index: u32::MAX,
        ..vend(&wallet(1), &claim, VendState::Reserved)
    };
    assert!(checkout.hear(another, AT, at(0)));
    assert!(matches!(checkout.hand(), Hand::Refused { .. }));
}

#[test]
fn a_purchase_goes_on_after_a_restart_and_is_forgotten_when_it_is_over() {
    let folder = tempfile::tempdir().unwrap();
    let (wallet, claim) = (wallet(1), Claim::new([7; 16]));
    let mut before = checkout(&folder);
    before.choose("A1", claim.clone());
    before.hear(vend(&wallet, &claim, VendState::Reserved), AT, at(0));
    let mut after = checkout(&folder);
    assert_eq!(after.after(), Some(AT));
    assert!(after.hear(vend(&wallet, &claim, VendState::Credited), LATER, at(0)));
    match after.hand() {
        Hand::Buying(purchase) => assert_eq!(purchase.claim, claim),
        other => panic!("{other:?}"),
    }
    let mut later = checkout(&folder);
    assert!(
        later.tick(at(HELD_MS)),
        "what was over stays no longer than before"
    );
    after.free(at(0));
    assert!(matches!(checkout(&folder).hand(), Hand::Free));
}

#[test]
fn what_others_buy_is_not_shown() {
    let folder = tempfile::tempdir().unwrap();
    let (mut checkout, wallet) = (checkout(&folder), wallet(1));
    let others = vend(&wallet, &Claim::new([8; 16]), VendState::Reserved);
    assert!(!checkout.hear(others.clone(), AT, at(0)));
    checkout.choose("A1", Claim::new([7; 16]));
    assert!(!checkout.hear(others, AT, at(0)));
    checkout.refused(&Claim::new([8; 16]), String::new(), at(0));
    assert!(matches!(checkout.hand(), Hand::Asking { .. }));
}

#[test]
fn no_purchase_stays_for_ever_and_its_code_is_noted() {
    let folder = tempfile::tempdir().unwrap();
    let (mut checkout, wallet, claim) = (checkout(&folder), wallet(1), Claim::new([7; 16]));
    checkout.choose("A1", claim.clone());
    checkout.hear(vend(&wallet, &claim, VendState::Reserved), AT, at(0));
    assert!(checkout.tick(at(600_000)), "nobody told that it is over");
    let codes = std::fs::read_to_string(folder.path().join("claim-codes.txt")).unwrap();
    assert!(codes.contains(claim.text()), "{codes}");
}
