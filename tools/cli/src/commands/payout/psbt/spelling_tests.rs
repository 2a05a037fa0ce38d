use bitcoin::{Psbt, bip32::Xpriv, consensus, secp256k1::Secp256k1};
use dctrl_import::psbt::{PsbtError, decoded};
use dctrl_wallet::take_signatures;
use miniscript::psbt::PsbtExt;
use serde_json::json;

use crate::commands::payout::review::tests::honest;

fn ordered() -> Psbt {
    Psbt::deserialize(&honest().versions[0].psbt).unwrap()
}

fn signed(seeds: &[u8]) -> Psbt {
    let mut psbt = ordered();
    for seed in seeds {
        let master = Xpriv::new_master(bitcoin::NetworkKind::Test, &[*seed; 32]).unwrap();
        psbt.sign(&master, &Secp256k1::new()).unwrap();
    }
    psbt
}

fn utf_16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    let marked = format!("\u{feff}{text}");
    marked.encode_utf16().flat_map(bytes).collect()
}

/// In lines, as mail programs and `base64` break them.
fn broken(text: &str, end: &str) -> String {
    let characters: Vec<char> = text.chars().collect();
    let lines = characters.chunks(76).map(|line| line.iter().collect());
    lines.collect::<Vec<String>>().join(end)
}

#[test]
fn every_spelling_of_a_psbt_is_read() {
    let psbt = signed(&[1]);
    let (bytes, text) = (psbt.serialize(), psbt.to_string());
    let hexadecimal = hex::encode(&bytes);
    let mut files: Vec<Vec<u8>> = vec![
        bytes.clone(),
        [&bytes[..], b"\n"].concat(),
        [&bytes[..], b"\r\n"].concat(),
    ];
    let texts = [
        text.clone(),
        format!("\u{feff}{text}\n"),
        broken(&text, "\r\n") + "\r\n",
        text.trim_end_matches('=').to_owned(),
        format!("\"{text}\"\n"),
        format!("'{text}'"),
        format!("\u{201c}{text}\u{201d}"),
        format!("psbt: {text}\n"),
        format!("{{'psbt': '{text}', 'signed': True}}"),
        hexadecimal.clone(),
        hexadecimal.to_uppercase() + "\n",
        broken(&hexadecimal, "\n"),
        json!({"psbt": text, "complete": false}).to_string(),
        json!({"psbt": text, "signed": true}).to_string(),
        format!(
            "{:#}\r\n",
            json!({"result": {"psbt": text}, "error": null, "id": 1})
        ),
        json!([{"signed_psbt": hexadecimal}]).to_string(),
    ];
    for text in &texts {
        files.push(text.clone().into_bytes());
        files.push(utf_16(text, u16::to_le_bytes));
        files.push(utf_16(text, u16::to_be_bytes));
    }
    for file in files {
        let head: String = String::from_utf8_lossy(&file).chars().take(40).collect();
        let decoded = decoded(file).unwrap_or_else(|failure| panic!("{head:?}: {failure}"));
        assert_eq!(decoded, bytes, "{head:?}");
    }
}

fn refused(bytes: impl Into<Vec<u8>>) -> (&'static str, String) {
    match decoded(bytes.into()) {
        Err(PsbtError { rule, message }) => (rule, message),
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_finished_transaction_is_named_with_what_to_hand_in_instead() {
    let finished = signed(&[1, 2]).finalize(&Secp256k1::new()).unwrap();
    let transaction = finished.clone().extract_tx_unchecked_fee_rate();
    let bytes = consensus::serialize(&transaction);
    let text = hex::encode(&bytes);
    for file in [
        bytes.clone(),
        [&bytes[..], b"\n"].concat(),
        text.clone().into_bytes(),
        format!("{text}\r\n").into_bytes(),
        utf_16(&text, u16::to_le_bytes),
        json!({"hex": text, "complete": true}).to_string().into(),
    ] {
        let (rule, message) = refused(file);
        assert_eq!(rule, "psbt.final");
        assert!(message.contains(&transaction.compute_txid().to_string()));
        assert!(message.contains("finished transaction"), "{message}");
    }
    // Bitcoin Core gives both when nobody is missing: the signatures are taken.
    let both = json!({"psbt": finished.to_string(), "complete": true, "hex": text});
    let decoded = decoded(both.to_string().into_bytes()).unwrap();
    let taken = take_signatures(&ordered(), &decoded).unwrap();
    assert_eq!(taken.len(), 2 * ordered().inputs.len());
}

#[test]
fn what_is_no_psbt_is_named_as_far_as_it_can_be() {
    for (file, expected) in [
        ("", "it is empty"),
        ("\u{feff}\r\n", "it is empty"),
        ("not a psbt!", "neither bytes nor base64"),
        ("{\"complete\": false}", "neither bytes nor base64"),
        (
            "{\"error\": \"cancelled on the device\", \"code\": -14}",
            "cancelled on the device",
        ),
        (
            "{\"result\": null, \"error\": {\"code\": -22, \"message\": \"TX decode failed\"}}",
            "TX decode failed",
        ),
    ] {
        let (rule, message) = refused(file);
        assert_eq!(rule, "psbt.malformed", "{file}");
        assert!(message.contains(expected), "{message}");
    }
    assert_eq!(refused(b"\xff\x00\xd8".to_vec()).0, "psbt.malformed");
}
