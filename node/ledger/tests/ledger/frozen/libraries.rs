//! If a library still decides, it decides as it did at the release.

use std::str::FromStr;

use bitcoin::bech32::{Fe32, Hrp, segwit};
use bitcoin::consensus::serialize;
use bitcoin::{
    Address, Network, Psbt, Transaction, TxIn, TxOut, absolute, base58, psbt, transaction,
};
use dctrl_proto::calendar::{Day, Zone};
use dctrl_wallet::{Deviation, PlanError, check_returned, parse_address};
use dctrl_wasm::{Entry, Module, World};

use super::{Dice, assert_covers, assert_released, is_locked};

fn address_like(dice: &mut Dice) -> String {
    let length = dice.pick(&[2, 19, 20, 20, 32, 40]);
    let data = dice.bytes(length);
    let hrp = Hrp::parse(dice.pick(&["bcrt", "bcrt", "bc", "tb", "ltc"])).unwrap();
    let version = dice.pick(&[Fe32::Q, Fe32::P, Fe32::S, Fe32::L]);
    let mut text = String::new();
    if dice.below(2) == 0 {
        segwit::encode_lower_to_fmt_unchecked(&mut text, hrp, version, &data).unwrap();
    } else {
        text = base58::encode_check(&[vec![dice.pick(&[0, 5, 48, 111, 196])], data].concat());
    }
    match dice.below(6) {
        0 => text.to_ascii_uppercase(),
        1 => text[..dice.below(text.len())].to_owned(),
        2 => text.replacen('q', dice.pick(&["p", "Q", "ü"]), 1),
        _ => text,
    }
}

#[test]
fn addresses_are_accepted_and_refused_as_at_the_release() {
    let asks_library = is_locked("bitcoin", "0.32.102");
    let mut dice = Dice(41);
    let answer = |_| {
        let text = address_like(&mut dice);
        let network = dice.pick(&[
            Network::Regtest,
            Network::Bitcoin,
            Network::Testnet4,
            Network::Signet,
        ]);
        let answer = match parse_address(&text, network) {
            Ok(script) => format!("pays {}", hex::encode(script.as_bytes())),
            Err(PlanError::Address { problem, .. }) => problem,
            Err(other) => panic!("{other}"),
        };
        let theirs = Address::from_str(&text).and_then(|one| one.require_network(network));
        if asks_library && let Err(error) = theirs {
            assert_eq!(answer, error.to_string(), "{text}");
        }
        answer
    };
    let answers: Vec<String> = (0..5_000).map(answer).collect();
    assert_covers(
        &answers,
        &[
            "pays",
            "write it as",
            "validation error",
            "unknown hrp",
            "base58 error",
            "base58 string",
            "base58 data",
            "base58 prefix",
        ],
    );
    assert_released(&answers, "2a03785568a8204d");
}

fn transaction(lock_time: u32) -> Transaction {
    Transaction {
        version: transaction::Version::TWO,
        lock_time: absolute::LockTime::from_consensus(lock_time),
        input: vec![TxIn::default()],
        output: vec![TxOut::NULL],
    }
}

fn psbt_pair(key: &[u8], value: &[u8]) -> Vec<u8> {
    [serialize(&key.to_vec()), serialize(&value.to_vec())].concat()
}

/// A PSBT with one input, one output, and one more field of any type in one of its three maps.
fn psbt_like(dice: &mut Dice) -> Vec<u8> {
    let point =
        hex::decode("0279be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798").unwrap();
    let xpub = [&[4, 0x88, 0xb2, 0x1e][..], &[0; 41], &point].concat();
    let part = |dice: &mut Dice| match dice.below(10) {
        0..=2 => Vec::new(),
        3 => point.clone(),
        4 => point[1..].to_vec(),
        5 => xpub.clone(),
        6 => dice
            .pick(&[&[0][..], &[1, 0xc0, 0], &[0, 0xc0, 0, 0, 0xc0, 0], &[0; 4]])
            .to_vec(),
        _ => {
            let length = dice.pick(&[1, 3, 4, 20, 32, 33, 64, 65]);
            dice.bytes(length)
        }
    };
    let kind = match dice.below(28) {
        26 => 0xfb,
        27 => 0xfc,
        kind => u8::try_from(kind).unwrap(),
    };
    let pair = psbt_pair(&[vec![kind], part(dice)].concat(), &part(dice));
    let mut maps = [
        psbt_pair(&[0], &serialize(&transaction(1))),
        Vec::new(),
        Vec::new(),
    ];
    let (map, times) = (dice.below(3), dice.pick(&[1, 1, 2]));
    maps[map].extend(pair.repeat(times));
    let mut bytes = [b"psbt\xff".to_vec(), maps.join(&0), vec![0]].concat();
    if dice.below(5) == 0 {
        dice.damage(&mut bytes);
    }
    bytes
}

#[test]
fn psbts_are_read_and_refused_as_at_the_release() {
    let asks_library = is_locked("bitcoin", "0.32.102");
    let ordered = Psbt::from_unsigned_tx(transaction(0x0202_0202)).unwrap();
    let mut dice = Dice(41);
    let answer = |_| {
        let bytes = psbt_like(&mut dice);
        let ours = check_returned(&ordered, &bytes).unwrap_err();
        let is_read = !matches!(ours, Deviation::Version(_));
        if asks_library
            && is_read
            && let Err(error) = Psbt::deserialize(&bytes)
        {
            let theirs = match error {
                psbt::Error::InvalidEcdsaSignature(error) => {
                    Deviation::Signature(error.to_string())
                }
                other => Deviation::Malformed(other.to_string()),
            };
            assert_eq!(ours, theirs, "{}", hex::encode(&bytes));
        }
        format!("{} {ours}", ours.rule())
    };
    let answers: Vec<String> = (0..60_000).map(answer).collect();
    assert_covers(
        &answers,
        &[
            "psbt.txid",
            "psbt.signature",
            "invalid magic",
            "invalid key",
            "duplicate key",
            "match Ripemd",
            "match Sha256",
            "match Hash160",
            "match Hash256",
            "Invalid Taproot Builder",
            "Tree not in DFS order",
            "Can't deserialize ExtendedPublicKey",
            "Incorrect length of global xpub",
            "Repeated global xpub",
            "must contain serialized Xpub",
            "invalid global version value length",
        ],
    );
    assert_released(&answers, "31acd263ceed3548");
}

#[test]
fn pricing_scripts_are_accepted_and_run_as_at_the_release() {
    let script = wat::parse_str(
        r#"(module
            (import "dctrl" "number" (func (param i32) (result i64)))
            (memory (export "memory") 1) (data (i32.const 0) "cold") (table 1 funcref)
            (func (export "price") (result i64) (local i32)
                (loop (br_if 0 (i32.lt_u
                    (local.tee 0 (i32.add (local.get 0) (i32.const 1))) (i32.const 9))))
                (i64.div_s (i64.load (local.get 0)) (i64.add (call 0 (i32.const 5)) (i64.const 1)))
                (i64.add (i64.extend8_s (i64.load (i32.const 1))))))"#,
    )
    .unwrap();
    let mut dice = Dice(41);
    let answer = |_| {
        let mut bytes = script.clone();
        let at = dice.below(bytes.len());
        bytes[at] = dice.byte();
        match Module::new(&bytes).map(|module| module.run(Entry::Price, World::default())) {
            Ok(Ok(outcome)) => format!("answers {}", outcome.answer),
            Ok(Err(fault)) => fault.to_string(),
            Err(unfit) => unfit.to_string(),
        }
    };
    let answers: Vec<String> = (0..5_000).map(answer).collect();
    assert_covers(
        &answers,
        &[
            "answers",
            "out of fuel",
            "a division failed",
            "is damaged",
            "floating-point",
            "imports",
        ],
    );
    assert_released(&answers, "eb9a152123bf555a");
}

#[test]
fn days_and_time_zones_are_read_and_counted_as_at_the_release() {
    let mut dice = Dice(41);
    let mistyped = |dice: &mut Dice, text: &str| {
        let mut bytes = text.as_bytes().to_vec();
        let at = dice.below(bytes.len());
        bytes[at] = dice.pick(b"0123456789+-,./:<>JM ");
        String::from_utf8(bytes).unwrap()
    };
    let rules = [
        "CET-1CEST,M3.5.0,M10.5.0/3",
        "<-04>4<-03>,M9.1.6/24,M4.1.6/24",
        "IST-5:30",
        "EST5EDT,J60/-1,300/26",
    ];
    let answer = |_| {
        let (rule, day) = (
            dice.pick(&rules),
            dice.pick(&["2028-03-26", "2027-10-31", "2000-02-29"]),
        );
        let Some(zone) = Zone::parse(&mistyped(&mut dice, rule)) else {
            return "no zone".to_owned();
        };
        let Some(day) = Day::parse(&mistyped(&mut dice, day)) else {
            return "no day".to_owned();
        };
        let begins_ms = zone.at_ms(day, dice.pick(&[0, 1, 2, 3, 23]));
        let (shown, hour) = zone.clock(begins_ms + 3_600_000);
        let later = day.plus_months(dice.byte()).plus(dice.byte());
        format!(
            "begins {begins_ms} {shown} {hour} {} {}",
            later.first(-1),
            day.until(later)
        )
    };
    let answers: Vec<String> = (0..10_000).map(answer).collect();
    assert_covers(&answers, &["no zone", "no day", "begins"]);
    assert_released(&answers, "fd07ec4c5fe2be78");
}

/// The ledger relies on these two classes, through `trim` and `is_control`.
#[test]
fn rust_has_the_same_white_space_and_control_characters_as_at_the_release() {
    for letter in '\0'..=char::MAX {
        let code = u32::from(letter);
        let is_space = matches!(code, 9..=13 | 0x20 | 0x85 | 0xa0 | 0x1680 | 0x2000..=0x200a | 0x2028 | 0x2029 | 0x202f | 0x205f | 0x3000);
        assert_eq!(letter.is_whitespace(), is_space, "{code:x}");
        assert_eq!(
            letter.is_control(),
            matches!(code, 0..=0x1f | 0x7f..=0x9f),
            "{code:x}"
        );
    }
}
