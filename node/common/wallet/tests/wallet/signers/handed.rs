//! What is added to the ordered PSBT.

use bitcoin::Amount;
use bitcoin::consensus::serialize;
use dctrl_wallet::{add_previous, read_psbt, to_version_2};

use crate::signers::{payment, payout, wallet};

#[test]
fn signers_get_the_extended_keys_and_no_sighash_type_that_says_the_default() {
    let (plan, _) = payout();
    let psbt = wallet().for_signers(&plan.psbt);
    assert_eq!(psbt.unsigned_tx, plan.psbt.unsigned_tx);
    assert_eq!(psbt.xpub.len(), 3);
    for key in wallet().keys() {
        let source = (key.fingerprint, key.path.clone());
        assert_eq!(psbt.xpub.get(&key.xpub), Some(&source));
    }
    assert!(psbt.inputs.iter().all(|input| input.sighash_type.is_none()));
    // What is ordered has it, on every node.
    let ordered = &plan.psbt.inputs;
    assert!(ordered.iter().all(|input| input.sighash_type.is_some()));
    assert_eq!(read_psbt(&to_version_2(&psbt)), Ok(psbt));
}

#[test]
fn each_input_gets_the_transaction_that_made_it_whoever_gave_it() {
    let (plan, [one, two]) = payout();
    let mut psbt = wallet().for_signers(&plan.psbt);
    let noise = b"no transaction".to_vec();
    let all = [noise, serialize(&two), serialize(&one)];
    assert_eq!(add_previous(&mut psbt, &all), Ok(vec![]));
    for (input, spends) in psbt.inputs.iter().zip(&psbt.unsigned_tx.input) {
        let made = input.non_witness_utxo.as_ref().unwrap();
        assert_eq!(made.compute_txid(), spends.previous_output.txid);
        // Nobody needs the payer's signature.
        assert!(made.input.iter().all(|input| input.witness.is_empty()));
    }
}

#[test]
fn one_that_is_missing_or_made_up_leaves_all_of_them_out() {
    let (plan, [one, two]) = payout();
    let mut psbt = wallet().for_signers(&plan.psbt);
    let before = psbt.clone();
    // As if the node had changed what it is worth.
    let made_up = payment(0, 50_000);
    let given = [serialize(&two), serialize(&made_up)];
    let missing = add_previous(&mut psbt, &given).unwrap();
    assert_eq!(missing, [one.compute_txid()]);
    assert_eq!(psbt, before);
}

#[test]
fn a_payout_that_is_wrong_about_an_amount_is_not_handed_out() {
    let (mut plan, [one, two]) = payout();
    let spent = plan.psbt.inputs[1].witness_utxo.as_mut().unwrap();
    spent.value += Amount::ONE_SAT;
    let mut psbt = wallet().for_signers(&plan.psbt);
    let refused = add_previous(&mut psbt, &[serialize(&one), serialize(&two)]).unwrap_err();
    assert_eq!(refused.input, 1);
}
