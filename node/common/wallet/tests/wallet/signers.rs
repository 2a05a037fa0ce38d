//! What goes to signers, and what comes back from them.

mod handed;
mod taken;

use std::str::FromStr;

use bitcoin::absolute::LockTime;
use bitcoin::bip32::{DerivationPath, Xpriv, Xpub};
use bitcoin::hashes::Hash;
use bitcoin::secp256k1::Secp256k1;
use bitcoin::transaction::Version;
use bitcoin::{
    Amount, Network, OutPoint, Psbt, ScriptBuf, Sequence, Transaction, TxIn, TxOut, Txid, Witness,
};
use dctrl_wallet::{Chain, Coin, Key, Plan, Recipient, Terms, Wallet, plan};

fn master(seed: u8) -> Xpriv {
    Xpriv::new_master(Network::Regtest, &[seed; 32]).unwrap()
}

fn wallet() -> Wallet {
    let curve = Secp256k1::new();
    let path = DerivationPath::from_str("48h/1h/0h/2h").unwrap();
    let key = |seed| Key {
        fingerprint: master(seed).fingerprint(&curve),
        path: path.clone(),
        xpub: Xpub::from_priv(&curve, &master(seed).derive_priv(&curve, &path).unwrap()),
    };
    Wallet::of(2, &[1, 2, 3].map(key), Network::Regtest).unwrap()
}

/// A customer's payment to address `index`, from a witness of the customer's.
fn payment(index: u32, sats: u64) -> Transaction {
    Transaction {
        version: Version::TWO,
        lock_time: LockTime::ZERO,
        input: vec![TxIn {
            previous_output: OutPoint::new(Txid::from_byte_array([9; 32]), index),
            script_sig: ScriptBuf::new(),
            sequence: Sequence::MAX,
            witness: Witness::from_slice(&[[7; 64]]),
        }],
        output: vec![
            TxOut {
                value: Amount::from_sat(300),
                script_pubkey: ScriptBuf::new_op_return([1; 20]),
            },
            TxOut {
                value: Amount::from_sat(sats),
                script_pubkey: wallet().script(Chain::Payments, index),
            },
        ],
    }
}

/// A payout of two payments.
fn payout() -> (Plan, [Transaction; 2]) {
    let payments = [payment(0, 40_000), payment(1, 41_000)];
    let coin = |(payment, index): (&Transaction, u32)| Coin {
        outpoint: OutPoint::new(payment.compute_txid(), 1),
        sats: payment.output[1].value.to_sat(),
        chain: Chain::Payments,
        index,
    };
    let coins: Vec<Coin> = payments.iter().zip(0..).map(coin).collect();
    let terms = Terms {
        recipients: vec![Recipient {
            script: ScriptBuf::new_op_return([2; 20]),
            sats: 70_000,
        }],
        fee_rate: 2_000,
        fee_sats_min: 0,
        fee_sats_max: 100_000,
        fee_bps_max: 10_000,
        change_index: 5,
        lock_time: 100,
    };
    (plan(&wallet(), &coins, &terms).unwrap(), payments)
}

fn signed(psbt: &Psbt, seeds: &[u8]) -> Psbt {
    let mut psbt = psbt.clone();
    for seed in seeds {
        psbt.sign(&master(*seed), &Secp256k1::new()).unwrap();
    }
    psbt
}
