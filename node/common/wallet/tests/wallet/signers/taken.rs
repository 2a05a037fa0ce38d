//! What signers give back, with all that they and their programs add.

use bitcoin::bip32::{DerivationPath, Fingerprint};
use bitcoin::consensus::serialize;
use bitcoin::psbt::{PsbtSighashType, raw};
use bitcoin::secp256k1::Secp256k1;
use bitcoin::sighash::EcdsaSighashType;
use bitcoin::{Psbt, ScriptBuf, Witness};
use dctrl_wallet::{
    Deviation, PartialSignature, add_previous, check_returned, finish, take_signatures,
    to_version_2,
};
use miniscript::psbt::PsbtExt;

use crate::signers::{master, payout, signed, wallet};

/// The ordered one, and as a signer gets it.
fn handed() -> (Psbt, Psbt) {
    let (plan, made) = payout();
    let mut psbt = wallet().for_signers(&plan.psbt);
    let made = made.each_ref().map(serialize);
    add_previous(&mut psbt, &made).unwrap();
    (plan.psbt, psbt)
}

fn refused(change: impl FnOnce(&mut Psbt)) -> &'static str {
    let (ordered, handed) = handed();
    let mut psbt = signed(&handed, &[1]);
    change(&mut psbt);
    take_signatures(&ordered, &psbt.serialize())
        .unwrap_err()
        .rule()
}

fn fingerprints(signatures: &[PartialSignature]) -> Vec<Fingerprint> {
    let mut all: Vec<Fingerprint> = signatures.iter().map(|one| one.fingerprint).collect();
    all.sort_unstable();
    all.dedup();
    all
}

/// Notes that a program leaves wherever it may.
fn notes() -> std::collections::BTreeMap<raw::Key, Vec<u8>> {
    let key = |type_value| raw::Key {
        type_value,
        key: vec![1],
    };
    [(key(0xee), vec![1]), (key(0xef), Vec::new())].into()
}

#[test]
fn what_a_signer_says_besides_its_signatures_is_left_aside() {
    let (ordered, handed) = handed();
    let mut psbt = signed(&handed, &[1]);
    let expected = take_signatures(&ordered, &psbt.serialize()).unwrap();
    assert_eq!(expected.len(), 2);
    let source = (Fingerprint::from([9; 4]), DerivationPath::master());
    let key = *psbt.inputs[0].bip32_derivation.keys().next().unwrap();
    psbt.unknown = notes();
    for output in &mut psbt.outputs {
        output.bip32_derivation.insert(key, source.clone());
        output.redeem_script = Some(ScriptBuf::new());
        output.witness_script = Some(ScriptBuf::new_op_return([3; 4]));
        output.tap_internal_key = Some(key.x_only_public_key().0);
        output.unknown = notes();
    }
    for input in &mut psbt.inputs {
        input.unknown = notes();
        input.bip32_derivation.insert(key, source.clone());
        input.redeem_script = Some(ScriptBuf::new());
        input.sighash_type = Some(PsbtSighashType::from_u32(0));
    }
    for bytes in [psbt.serialize(), to_version_2(&psbt)] {
        assert_eq!(take_signatures(&ordered, &bytes).as_ref(), Ok(&expected));
        // Nodes take the ordered one with the signatures.
        assert!(check_returned(&ordered, &bytes).is_err());
    }
}

/// Electrum writes the version of the script type into extended keys.
#[test]
fn extended_keys_in_the_spelling_of_other_wallets_do_no_harm() {
    let (ordered, handed) = handed();
    let psbt = signed(&handed, &[1]);
    let expected = take_signatures(&ordered, &psbt.serialize());
    let (tpub, vpub) = ([0x04, 0x35, 0x87, 0xcf], [0x02, 0x57, 0x54, 0x83]);
    let mut bytes = psbt.serialize();
    let mut changed = 0;
    for at in 0..bytes.len() - 4 {
        // The type of the key stands before it.
        if bytes[at] == 1 && bytes[at + 1..at + 5] == tpub {
            bytes[at + 1..at + 5].copy_from_slice(&vpub);
            changed += 1;
        }
    }
    assert_eq!(changed, 3);
    assert!(Psbt::deserialize(&bytes).is_err());
    assert_eq!(take_signatures(&ordered, &bytes), expected);
}

#[test]
fn what_changes_what_is_signed_is_refused() {
    assert_eq!(
        refused(|psbt| psbt.unsigned_tx.output[0].value += bitcoin::Amount::ONE_SAT),
        "psbt.output"
    );
    assert_eq!(
        refused(|psbt| psbt.unsigned_tx.input[0].previous_output.vout += 1),
        "psbt.txid"
    );
    let none = PsbtSighashType::from(EcdsaSighashType::None);
    assert_eq!(
        refused(|psbt| psbt.inputs[1].sighash_type = Some(none)),
        "psbt.sighash"
    );
    assert_eq!(
        refused(|psbt| {
            let mut signatures = psbt.inputs[0].partial_sigs.values_mut();
            signatures.next().unwrap().sighash_type = EcdsaSighashType::Single;
        }),
        "psbt.sighash"
    );
    assert_eq!(
        refused(|psbt| psbt.inputs[1].partial_sigs.clear()),
        "psbt.incomplete"
    );
    assert_eq!(
        refused(|psbt| {
            let other = psbt.inputs[1].partial_sigs.values().next().copied();
            let mut signatures = psbt.inputs[0].partial_sigs.values_mut();
            *signatures.next().unwrap() = other.unwrap();
        }),
        "psbt.signature"
    );
    let stranger = master(9).to_keypair(&Secp256k1::new()).public_key();
    assert_eq!(
        refused(|psbt| {
            let signatures = &mut psbt.inputs[0].partial_sigs;
            let (_, signature) = signatures.pop_first().unwrap();
            signatures.insert(bitcoin::PublicKey::new(stranger), signature);
        }),
        "psbt.key"
    );
}

#[test]
fn a_finished_psbt_still_has_its_signatures() {
    let (ordered, handed) = handed();
    let two = signed(&handed, &[1, 3]);
    let expected = take_signatures(&ordered, &two.serialize()).unwrap();
    let finished = two.finalize(&Secp256k1::new()).unwrap();
    assert!(finished.inputs[0].partial_sigs.is_empty());
    let found = take_signatures(&ordered, &finished.serialize()).unwrap();
    assert_eq!(fingerprints(&found), fingerprints(&expected));
    assert_eq!(finish(&ordered, &found, 2), finish(&ordered, &expected, 2));
    assert_eq!(
        refused(|psbt| psbt.inputs[0].final_script_witness = Some(Witness::from_slice(&[[1]]))),
        "psbt.final"
    );
}

#[test]
fn a_finished_psbt_of_three_signers_has_those_who_signed_every_input() {
    let (ordered, handed) = handed();
    let all = signed(&handed, &[1, 2, 3]);
    let finished = all.finalize(&Secp256k1::new()).unwrap();
    let found = take_signatures(&ordered, &finished.serialize()).unwrap();
    // Two of three sign each input, so that one at least signs both.
    assert!(!found.is_empty() && found.len().is_multiple_of(2));
}

#[test]
fn bytes_that_end_early_or_are_none_are_malformed() {
    let (ordered, handed) = handed();
    let bytes = signed(&handed, &[1]).serialize();
    for wrong in [&bytes[..bytes.len() - 9], b"psbt\xff", b"", b"no psbt"] {
        let refused = take_signatures(&ordered, wrong).unwrap_err();
        assert_eq!(refused.rule(), "psbt.malformed", "{refused}");
    }
    let longer = [&bytes[..], &[0]].concat();
    assert!(matches!(
        take_signatures(&ordered, &longer),
        Err(Deviation::Malformed(_))
    ));
}
