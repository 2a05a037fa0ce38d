//! `dctrl payout` against pretended nodes: what signers get, and what is handed in.

use std::fs;

use bitcoin::{
    Amount, Network, NetworkKind, OutPoint, Psbt, ScriptBuf, Sequence, Transaction, TxIn, TxOut,
    WPubkeyHash, Witness, absolute::LockTime, bip32::Xpriv, consensus::serialize, hashes::Hash,
    secp256k1::Secp256k1, transaction::Version,
};
use dctrl_proto::v1::{
    ActionBody, Outpoint, Payout, PayoutChanged, PayoutInput, PayoutInputs, PayoutKind,
    PayoutRecipient, PayoutSign, PayoutVersion, Sats, bus_body::Event,
};
use dctrl_wallet::{Chain, Coin, Recipient, Terms, Wallet, check_returned, plan};
use prost::Message;
use serde_json::json;

use crate::support::{Books, Federation, HEIGHT, Script, dctrl, folder, serve};
use crate::{dead_url, federation, text, url};

/// What the customer paid, and who gets some of it.
const PAID_SATS: u64 = 60_000;
const PAYEE: &str = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

/// A customer's payment to the wallet's address 4; each `salt` makes another one.
fn payment(wallet: &Wallet, salt: u8) -> Transaction {
    Transaction {
        version: Version::TWO,
        lock_time: LockTime::ZERO,
        input: vec![TxIn {
            previous_output: OutPoint::new(Hash::from_byte_array([salt; 32]), 0),
            script_sig: ScriptBuf::new(),
            sequence: Sequence::MAX,
            witness: Witness::new(),
        }],
        output: vec![TxOut {
            value: Amount::from_sat(PAID_SATS),
            script_pubkey: wallet.script(Chain::Payments, 4),
        }],
    }
}

/// A payout that spends the payment, as the federation orders it.
fn payout(wallet: &Wallet, made: &Transaction) -> Payout {
    let coin = Coin {
        outpoint: OutPoint::new(made.compute_txid(), 0),
        sats: PAID_SATS,
        chain: Chain::Payments,
        index: 4,
    };
    let payee = WPubkeyHash::from_byte_array(
        *b"\x75\x1e\x76\xe8\x19\x91\x96\xd4\x54\x94\x1c\x45\xd1\xb3\xa3\x23\xf1\x43\x3b\xd6",
    );
    let terms = Terms {
        recipients: vec![Recipient {
            script: ScriptBuf::new_p2wpkh(&payee),
            sats: 20_000,
        }],
        fee_rate: 1_000,
        fee_sats_min: 0,
        fee_sats_max: 10_000,
        fee_bps_max: 10_000,
        change_index: 3,
        lock_time: 100,
    };
    let plan = plan(wallet, &[coin], &terms).unwrap();
    let (change_sats, change_vout) = plan.change.unwrap();
    // In the order of display.
    let shown = |mut txid: [u8; 32]| {
        txid.reverse();
        txid.to_vec()
    };
    Payout {
        id: "p1".to_owned(),
        amount_sats: Sats(20_000),
        sign_from_ms: 1,
        recipients: vec![PayoutRecipient {
            address: PAYEE.to_owned(),
            amount_sats: Sats(20_000),
        }],
        versions: vec![PayoutVersion {
            number: 1,
            kind: PayoutKind::Payment.into(),
            txid: shown(plan.txid.to_byte_array()),
            psbt: plan.psbt.serialize(),
            inputs: vec![PayoutInput {
                outpoint: Some(Outpoint {
                    txid: shown(made.compute_txid().to_byte_array()),
                    vout: 0,
                }),
                amount_sats: Sats(PAID_SATS),
                change: false,
                address_index: 4,
            }],
            fee_sats: Sats(plan.fee_sats),
            fee_rate: 1_000,
            change_sats: Sats(change_sats),
            change_index: 3,
            change_vout,
            ..PayoutVersion::default()
        }],
        ..Payout::default()
    }
}

/// A node that knows the payout, and shows this as what made its inputs.
fn node(federation: &Federation, payout: &Payout, made: &Transaction) -> Script {
    let changed = PayoutChanged {
        payout: Some(payout.clone()),
    };
    Script {
        frames: federation.frames(HEIGHT, vec![("payout", Event::Payout(changed))], 3),
        books: Books {
            payouts: vec![payout.clone()],
            ..Books::default()
        },
        inputs: Some(PayoutInputs {
            height: HEIGHT,
            transactions: vec![serialize(made)],
        }),
        ..Script::default()
    }
}

fn wallet(federation: &Federation) -> Wallet {
    Wallet::parse(&federation.genesis.descriptor, Network::Regtest).unwrap()
}

fn master(seed: u8) -> Xpriv {
    Xpriv::new_master(NetworkKind::Test, &[seed; 32]).unwrap()
}

#[test]
fn signers_get_what_made_the_inputs_from_the_first_node_that_really_has_it() {
    let federation = federation();
    let wallet = wallet(&federation);
    let (made, another) = (payment(&wallet, 8), payment(&wallet, 9));
    let payout = payout(&wallet, &made);
    let nodes = [&another, &made].map(|shown| url(serve(node(&federation, &payout, shown))));
    let settings = folder(&federation.genesis, &nodes);
    let psbt = |arguments: &[&str]| -> (Psbt, String) {
        let said = dctrl(settings.path(), arguments);
        let psbt = text(&said.stdout);
        (psbt.trim().parse().unwrap(), text(&said.stderr))
    };
    let export = ["payout", "export", "p1"];
    let (exported, words) = psbt(&export);
    let previous = exported.inputs[0].non_witness_utxo.as_ref().unwrap();
    assert_eq!(previous.compute_txid(), made.compute_txid());
    assert_eq!(exported.xpub.len(), 3);
    assert!(!words.contains("Trezor"), "{words}");
    // If nobody has it, it goes without, and is said.
    let (without, words) = psbt(&[&export[..], &["--node", &nodes[0]]].concat());
    assert_eq!(without.inputs[0].non_witness_utxo, None);
    assert!(words.contains("Trezor"), "{words}");
}

#[test]
fn a_machine_without_network_hands_signers_what_the_file_has() {
    let federation = federation();
    let wallet = wallet(&federation);
    let made = payment(&wallet, 8);
    let payout = payout(&wallet, &made);
    let served = url(serve(node(&federation, &payout, &made)));
    let settings = folder(&federation.genesis, &[served]);
    let at = |name: &str| settings.path().join(name).to_str().unwrap().to_owned();
    let file = at("payout.json");
    let said = dctrl(
        settings.path(),
        &["payout", "export", "p1", "--certified", &file],
    );
    assert!(said.status.success(), "{}", text(&said.stderr));

    // The signer keeps what it gets, and signs nothing.
    let fingerprint = master(2).fingerprint(&Secp256k1::new());
    let script = format!(
        "case \"$*\" in\n\
         *enumerate) echo '[{{\"model\": \"one\", \"fingerprint\": \"{fingerprint}\"}}]' ;;\n\
         *) eval echo '$'$# > {}; echo '{{\"error\": \"declined\"}}' ;;\n\
         esac\n",
        at("asked")
    );
    fs::write(at("signer"), script).unwrap();
    let signer = format!("/bin/sh {}", at("signer"));
    let sign = ["payout", "sign", "--file", &file, "--yes"];
    let said = dctrl(
        settings.path(),
        &[
            &sign[..],
            &["--signer-command", &signer, "--node", &dead_url()],
        ]
        .concat(),
    );
    assert!(text(&said.stderr).contains("declined"), "{said:?}");
    let asked: Psbt = fs::read_to_string(at("asked"))
        .unwrap()
        .trim()
        .parse()
        .unwrap();
    let previous = asked.inputs[0].non_witness_utxo.as_ref().unwrap();
    assert_eq!(previous.compute_txid(), made.compute_txid());
}

#[test]
fn of_what_a_signer_answers_its_signatures_alone_are_handed_in() {
    let federation = federation();
    let wallet = wallet(&federation);
    let made = payment(&wallet, 8);
    let payout = payout(&wallet, &made);
    let script = node(&federation, &payout, &made);
    let submitted = script.submitted.clone();
    let settings = folder(&federation.genesis, &[url(serve(script))]);
    let exported = dctrl(settings.path(), &["payout", "export", "p1"]);
    let mut signed: Psbt = text(&exported.stdout).trim().parse().unwrap();
    signed.sign(&master(2), &Secp256k1::new()).unwrap();
    // This is how bitcoind reports the origin of one of its addresses.
    let derivation = signed.inputs[0].bip32_derivation.clone();
    signed.outputs[0].bip32_derivation = derivation;
    let answer = json!({"psbt": signed.to_string(), "complete": false});
    let file = settings.path().join("answer.json");
    fs::write(&file, answer.to_string()).unwrap();
    let file = file.to_str().unwrap();
    let said = dctrl(settings.path(), &["payout", "import", "p1", file]);
    let words = text(&said.stderr);
    let fingerprint = master(2).fingerprint(&Secp256k1::new()).to_string();
    assert!(words.contains(&fingerprint), "{words}");

    let submitted = submitted.lock().unwrap();
    let body = ActionBody::decode(submitted[0].body.as_slice()).unwrap();
    let sign = PayoutSign::decode(body.payload.as_slice()).unwrap();
    let ordered = Psbt::deserialize(&payout.versions[0].psbt).unwrap();
    assert_eq!(check_returned(&ordered, &sign.psbt).unwrap().len(), 1);
}
