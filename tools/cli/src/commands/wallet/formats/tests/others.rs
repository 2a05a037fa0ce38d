use bitcoin::base58;

use super::*;

/// The only wallet of these tests.
fn ours() -> Wallet {
    wallet([1, 2, 3])
}

/// The wallet's descriptor without a checksum, with other steps behind the keys.
fn body(steps: &str) -> String {
    let text = ours().descriptor(Chain::Payments).unwrap();
    let (body, _) = text.split_once('#').unwrap();
    body.replace("/0/*", steps)
}

fn summed(body: &str) -> String {
    let sum = miniscript::descriptor::checksum::desc_checksum(body).unwrap();
    format!("{body}#{sum}")
}

/// An extended key with the first letters that SLIP-132 gives it for P2WSH.
fn vpub(key: &Key) -> String {
    let mut bytes = key.xpub.encode();
    bytes[..4].copy_from_slice(&[0x02, 0x57, 0x54, 0x83]);
    base58::encode_check(&bytes)
}

/// Checks that a file describes our wallet, and returns what was found in it.
fn is_ours(text: &str) -> Found {
    let found = found(text).unwrap_or_else(|error| panic!("{text}\n{error}"));
    assert_eq!(differences(&ours(), &found), Vec::<String>::new(), "{text}");
    found
}

fn refusal(text: &str) -> String {
    match found(text) {
        Ok(found) => panic!("{text}\n{found:?}"),
        Err(error) => error.to_string(),
    }
}

#[test]
fn every_format_is_read_in_every_encoding_and_with_every_line_end() {
    for format in ALL {
        let text = write(format, &ours(), "Getränke", 0).unwrap();
        for end in ["\n", "\r\n", "\r"] {
            let text = format!("\u{feff}{}{end}{end}", text.replace('\n', end));
            let utf_16 = |unit: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(unit).collect();
            let (little, big): (Vec<u8>, Vec<u8>) =
                (utf_16(u16::to_le_bytes), utf_16(u16::to_be_bytes));
            // A code of one byte for each letter.
            let old: Vec<u8> = text.chars().skip(1).map(|one| one as u8).collect();
            for bytes in [text.as_bytes(), &little, &big, &old] {
                let found = of_bytes(bytes).unwrap();
                assert_eq!(found.format, format);
                assert!(differences(&ours(), &found).is_empty());
            }
        }
    }
}

#[test]
fn descriptors_are_found_however_a_program_writes_them() {
    let (payments, change) = (body("/0/*"), body("/1/*"));
    let broken = payments.replace(',', ",\n\t").replace("))", "\n))");
    let pretty = broken.replacen("\n\t", "\n\t# 2 of 3\n\t", 1);
    let sum = summed(&payments).split_once('#').unwrap().1.to_owned();
    for text in [
        // One line with both chains, as BIP-389, Specter and BIP-129 write them.
        summed(&body("/<0;1>/*")),
        body("/{0,1}/*"),
        body("/**"),
        summed(&body("/**")),
        // Specter-DIY and what is for it.
        format!("addwallet Machines&{}", body("")),
        // Bitkey.
        format!("External: {payments}\nInternal: {change} "),
        // Coldcard.
        format!("# Coldcard descriptor export\n{pretty}#{sum}\n"),
        format!(
            "importdescriptors '{}'\n",
            written(Format::Core).replace(['\n', ' '], "")
        ),
        // The answers of programs, and what people do to them.
        format!("\"{}\"", summed(&payments)),
        format!("```\n{}\n```", summed(&payments)),
        payments.replace('\'', "h"),
        payments.replace('\'', "H"),
        format!("{payments}#"),
    ] {
        is_ours(&text);
    }
}

#[test]
fn json_with_descriptors_is_read_whatever_its_fields_are_called() {
    let (payments, change) = (summed(&body("/0/*")), summed(&body("/1/*")));
    for value in [
        serde_json::json!({ "label": "x", "descriptor": body("") }),
        serde_json::json!({ "recv_descriptor": payments, "change_descriptor": change, "keys": [] }),
        serde_json::json!({ "name": "x", "desc": payments }),
        serde_json::json!({ "receive": payments, "change": change }),
        serde_json::json!([payments, change]),
    ] {
        is_ours(&value.to_string());
        is_ours(&format!("$ bitcoin-cli …\n{value:#}\n$\n"));
    }
}

#[test]
fn bsms_records_of_every_program_are_read() {
    let address = ours().address(Chain::Payments, 0).to_string();
    let record = |descriptor: &str, chains: &str, first: &str| {
        format!("BSMS 1.0\n{descriptor}\n{chains}\n{first}")
    };
    for (steps, chains) in [
        ("/**", "/0/*,/1/*"),
        ("/**", "/0/*, /1/*"),
        ("/**", "No path restrictions"),
        ("", "/0/*,/1/*"),
        ("/<0;1>/*", "/0/*,/1/*"),
        ("/<0;1>/*", "No path restrictions"),
        ("/0/*", "No path restrictions"),
        // Nunchuk, which means both chains.
        ("/*", "No path restrictions"),
    ] {
        for descriptor in [body(steps), summed(&body(steps))] {
            let found = is_ours(&record(&descriptor, chains, &address));
            assert_eq!(found.format, Format::Bsms);
            is_ours(&record(&descriptor, chains, &address.to_uppercase()));
        }
    }
    is_ours(&record(&body("/**"), "/0/*,/1/*", ""));
    let wrong = refusal(&record(&body("/**"), "/2/*,/3/*", &address));
    assert!(wrong.contains("path restrictions"), "{wrong}");
    let other = ours().address(Chain::Payments, 1).to_string();
    let found = found(&record(&body("/*"), "No path restrictions", &other)).unwrap();
    let said = differences(&ours(), &found).join("; ");
    assert!(said.contains("names") && said.contains("BSMS"), "{said}");
}

#[test]
fn a_wallet_whose_paths_a_program_does_not_know_is_the_same() {
    let ours = ours();
    let keys = ours.keys();
    let caravan = written(Format::Caravan);
    let path = format!("m/{}", keys[0].path);
    let unknown = caravan.replacen(&path, "Unknown (make sure you know it!)", 1);
    let neither = unknown.replacen(&keys[0].fingerprint.to_string(), "00000000", 2);
    let coldcard = written(Format::Coldcard).replacen(&path, "m/0/0/0/0", 1);
    let without = body("/0/*").replacen(&keys[0].to_string(), &keys[0].xpub.to_string(), 1);
    for text in [unknown, neither, coldcard, without] {
        let found = is_ours(&text);
        let missing = crate::commands::wallet::compare::without_origin(&ours, &found);
        assert_eq!(missing, [&keys[0]], "{text}");
    }
    let found = is_ours(&caravan);
    assert!(crate::commands::wallet::compare::without_origin(&ours, &found).is_empty());
}

#[test]
fn caravans_numbers_and_words_may_be_written_otherwise() {
    let text = written(Format::Caravan);
    let other = text.replace(": 2,", ": \"2\",").replace(": 3\n", ": 3.0\n");
    assert_ne!(other, text);
    is_ours(&other);
    is_ours(&text.replace("P2WSH", "p2wsh").replace("regtest", "testnet"));
    is_ours(&format!("```json\n{text}\n```"));
}

#[test]
fn coldcards_text_is_read_as_each_program_writes_it() {
    let ours = ours();
    let key = |key: &Key| format!("{}: {}\n", key.fingerprint, vpub(key));
    let path = format!("m/{}", ours.keys()[0].path);
    let keys: String = ours.keys().iter().map(key).collect();
    let head = "Name: x\nPolicy: 2 of 3\nFormat: P2WSH\n";
    let found = is_ours(&format!("{head}Derivation: {path}\n\n{keys}"));
    assert_eq!(found.format, Format::Coldcard);
    is_ours(&format!("# Keystone\n{head}DERIVATION : {path}\n{keys}"));
    // BlueWallet names the path of one key in a comment, and of the others above.
    let [first, second, third] = ours.keys() else {
        panic!("three keys")
    };
    is_ours(&format!(
        "{head}Derivation: {path}\n# derivation: {path}\n{}{}{}",
        key(first),
        key(second),
        key(third)
    ));
    let other = format!(
        "{head}Derivation: {path}\n# derivation: m/45'\n{}{}{}",
        key(first),
        key(second),
        key(third)
    );
    let said = differences(&ours, &super::found(&other).unwrap());
    assert_eq!(said.len(), 1, "{said:?}");
    for (from, to, expected) in [
        ("Format: P2WSH\n", "", "P2SH, not P2WSH"),
        ("P2WSH", "P2SH-P2WSH", "P2SH-P2WSH, not P2WSH"),
        ("2 of 3", "2 of 4", "4 signers"),
        ("2 of 3", "some", "policy"),
        ("Name: x", "seed: all the words", "private keys"),
    ] {
        let said = refusal(&other.replacen(from, to, 1));
        assert!(said.contains(expected), "{said}");
    }
}

#[test]
fn electrums_wallet_file_is_read_with_the_changes_behind_it() {
    let ours = ours();
    let store = |key: &Key| {
        serde_json::json!({
            "type": "bip32",
            "xpub": vpub(key),
            "derivation": format!("m/{}", key.path),
            "root_fingerprint": key.fingerprint.to_string(),
        })
    };
    let [one, two, three] = [0, 1, 2].map(|index| store(&ours.keys()[index]));
    let first = ours.address(Chain::Payments, 0).to_string();
    let file = serde_json::json!({
        "wallet_type": "2of3", "seed_version": 60, "addresses": { "receiving": [first] },
        "x1": one, "x2": two, "x3": three,
    });
    let text = format!("{file:#}");
    let found = is_ours(&text);
    assert_eq!(found.format, Format::Electrum);
    assert_eq!(found.first_address, Some(first));
    is_ours(&format!(
        "{text},\n{{\"op\": \"add\", \"path\": \"/labels/a\", \"value\": \"b\"}},\n{{\"op\""
    ));
    is_ours(
        &text
            .replace("\"x1\"", "\"x1/\"")
            .replace("\"x2\"", "\"x2/\""),
    );
    // Copayers whose master public key was typed in.
    let typed = text.replacen(&format!("\"m/{}\"", ours.keys()[1].path), "null", 3);
    is_ours(&typed.replace("\"root_fingerprint\": \"", "\"was\": \""));
    for (from, to, expected) in [
        ("2of3", "standard", "several copayers"),
        ("2of3", "2of4", "4 signers"),
    ] {
        let said = refusal(&text.replace(from, to));
        assert!(said.contains(expected), "{said}");
    }
    let plain = text.replace(&vpub(&ours.keys()[0]), &ours.keys()[0].xpub.to_string());
    assert!(refusal(&plain).contains("P2SH, not P2WSH"));
}

#[test]
fn a_wallet_of_bitcoin_core_may_have_keys_of_its_own() {
    let mut list: Vec<serde_json::Value> = serde_json::from_str(&written(Format::Core)).unwrap();
    let single = format!("wpkh({}/0/*)", ours().keys()[0]);
    for _ in 0..8 {
        list.push(serde_json::json!({ "desc": single, "timestamp": 0 }));
    }
    let file = serde_json::json!({ "wallet_name": "x", "descriptors": list });
    assert_eq!(is_ours(&file.to_string()).besides, 8);
    let alone = refusal(&serde_json::json!({ "descriptors": list[2..] }).to_string());
    assert!(
        alone.contains("wpkh(…), not wsh(sortedmulti(…))"),
        "{alone}"
    );
}

#[test]
fn what_is_wrong_with_a_descriptor_is_named() {
    let good = summed(&body("/0/*"));
    let private = bitcoin::bip32::Xpriv::new_master(bitcoin::NetworkKind::Test, &[7; 32]);
    let private = private.unwrap().to_string();
    let with_private = body("/0/*").replace(&ours().keys()[0].xpub.to_string(), &private);
    for (text, expected) in [
        (good.replacen("48'", "49'", 1), "checksum"),
        (good[..200].to_owned(), "cut off"),
        (body("/<1;0>/*"), "exchanged"),
        (format!("sh({})", body("/0/*")), "sh(wsh(sortedmulti(…)))"),
        (with_private.clone(), "private keys"),
        (format!("wpkh({private}/0/*)"), "private keys"),
        (
            serde_json::json!([{ "desc": with_private }]).to_string(),
            "private keys",
        ),
    ] {
        let said = refusal(&text);
        assert!(said.contains(expected), "{said}");
        assert!(!said.contains(&private[4..20]), "{said}");
    }
    let both = format!(
        "{good}\n{}",
        wallet([4, 5, 6]).descriptor(Chain::Payments).unwrap()
    );
    assert!(refusal(&both).contains("more than one wallet"));
}
