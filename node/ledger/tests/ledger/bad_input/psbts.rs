//! PSBTs that are damaged, or differ from the one that the copayers were asked to sign.

use std::collections::BTreeSet;

use bitcoin::Psbt;
use dctrl_proto::v1::PayoutSign;

use super::refusals;
use crate::common::Federation;
use crate::common::payouts::{CAROL, newest, signed};

/// Where each map of a PSBT ends: the global one, then those of inputs and outputs.
fn ends_of_maps(psbt: &[u8]) -> Vec<usize> {
    let skip = |at: usize| match psbt[at] {
        0xfd => at + 3 + usize::from(u16::from_le_bytes([psbt[at + 1], psbt[at + 2]])),
        length => at + 1 + usize::from(length),
    };
    let (mut at, mut ends) = (5, Vec::new());
    while at < psbt.len() {
        if psbt[at] == 0 {
            ends.push(at);
            at += 1;
        } else {
            at = skip(skip(at));
        }
    }
    ends
}

/// The PSBT with one more field, of every type, in each kind of map.
fn with_another_field(good: &[u8], key: &[u8]) -> Vec<Vec<u8>> {
    let ends = ends_of_maps(good);
    let shapes: [(&[u8], &[u8]); 9] = [
        (&[], &[]),
        (&[], &[2, 0, 0, 0]),
        (&[], &key[1..]),
        (&[], &[1; 64]),
        (&[1], &[1]),
        (&[1; 20], &[1]),
        (&key[1..], &[0; 5]),
        (key, &[0; 8]),
        (&[1; 78], &[0; 4]),
    ];
    let mut all = Vec::new();
    for end in [ends[0], ends[1], ends[ends.len() - 1]] {
        for kind in (0..=0x19).chain([0xfb, 0xfc]) {
            for (key, value) in shapes {
                let lengths = [key.len() + 1, value.len()].map(|it| u8::try_from(it).unwrap());
                let field = [&[lengths[0], kind], key, &[lengths[1]], value].concat();
                all.push([&good[..end], &field, &good[end..]].concat());
            }
        }
    }
    all
}

#[test]
fn a_psbt_that_is_damaged_or_changed_is_refused() {
    let mut federation = Federation::rich(&[60_000, 60_000]);
    let payout = federation.approved(&[90_000]);
    let good = signed(newest(&payout), 0);
    let key = bitcoin::secp256k1::SecretKey::from_slice(&[9; 32]).unwrap();
    let key = key.public_key(&bitcoin::secp256k1::Secp256k1::new());
    let mut psbts = with_another_field(&good, &key.serialize());
    for at in 0..ends_of_maps(&good)[1] {
        psbts.extend((at % 16 == 0).then(|| good[..at].to_vec()));
        let mut damaged = good.clone();
        damaged[at] ^= [0x01, 0x80, 0xff][at % 3];
        psbts.push(damaged);
    }
    let changed = |change: &dyn Fn(&mut Psbt)| {
        let mut psbt = Psbt::deserialize(&good).unwrap();
        change(&mut psbt);
        psbt.serialize()
    };
    psbts.extend([
        [&good[..], b"more"].concat(),
        b"psbt\xff\x00".to_vec(),
        b"psbt\xff\xfd\x01\x00\x00".to_vec(),
        b"psbt\xff\xfe\xff\xff\xff\x7f".to_vec(),
        newest(&payout).psbt.clone(),
        changed(&|it| it.inputs[1].partial_sigs.clear()),
        changed(&|it| {
            let (_, signature) = it.inputs[0].partial_sigs.pop_first().unwrap();
            it.inputs[0].partial_sigs.insert(key.into(), signature);
        }),
    ]);
    let ordered = Psbt::deserialize(&newest(&payout).psbt).unwrap();
    psbts.retain(|psbt| dctrl_wallet::check_returned(&ordered, psbt).is_err());
    let mut codes = BTreeSet::new();
    for psbts in psbts.chunks(50) {
        let sign = |psbt: &Vec<u8>| {
            let (payout_id, psbt) = (payout.id.clone(), psbt.clone());
            federation.action(CAROL, &PayoutSign { payout_id, psbt })
        };
        let actions: Vec<_> = psbts.iter().map(sign).collect();
        codes.extend(
            refusals(&mut federation, &actions)
                .into_iter()
                .map(|it| it.rule),
        );
    }
    let expected =
        "field final incomplete key malformed output sighash signature txid unsigned version";
    assert_eq!(
        codes,
        expected.split(' ').map(|it| format!("psbt.{it}")).collect()
    );
    assert_eq!(newest(&federation.payout(&payout.id)).signers, []);
}
