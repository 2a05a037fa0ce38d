//! Text that is no bitcoin address of the federation's network.

use bitcoin::base58;
use bitcoin::bech32::{Bech32, Bech32m, ByteIterExt, Checksum, Fe32, Fe32IterExt, Hrp};
use dctrl_proto::protocol_version::{NEWEST, OLDEST};
use dctrl_proto::v1::{PayoutAllow, RefundRequest, Sats};

use super::refusals;
use crate::common::payouts::{CAROL, propose, stranger};
use crate::common::{ALICE, Federation, OPERATOR};

fn segwit<C: Checksum>(prefix: &str, version: u8, length: usize) -> String {
    let hrp = Hrp::parse(prefix).unwrap();
    let program = std::iter::repeat_n(7, length).bytes_to_fes();
    let version = Fe32::try_from(version).unwrap();
    let encoder = program.with_checksum::<C>(&hrp);
    encoder.with_witness_version(version).chars().collect()
}

fn legacy(prefix: u8, length: usize) -> String {
    base58::encode_check(&[vec![prefix], vec![7; length]].concat())
}

fn bad_addresses() -> Vec<String> {
    let (good, old) = (stranger(0), legacy(111, 20));
    #[rustfmt::skip]
    let plain = [
        "", " ", "1", "m", "2", "bc1", "bcrt1", "bcrt1q", "tb1qqqqqqq", "nonsense", "bcrt1\u{e9}q",
        "\u{e9}", "m\u{e9}", "m0OIl", "a\"b\\c\n\0", "\u{200b}\u{301}\u{378}", "1111", "ltc1qqqqqq",
    ];
    let mut all: Vec<String> = plain.map(str::to_owned).into();
    all.extend([
        good.to_uppercase(),
        good.replacen('q', "Q", 1),
        good.replacen('q', "b", 1),
        good.replacen('q', "p", 1),
        good[..good.len() - 1].to_owned(),
        format!(" {good}"),
        format!("{good} "),
        format!("bitcoin:{good}"),
        format!("{good}{good}{good}"),
        format!("{old}1"),
        format!("{old}{old}"),
        old[..old.len() - 1].to_owned(),
        segwit::<Bech32>("bc", 0, 20),
        segwit::<Bech32>("tb", 0, 32),
        segwit::<Bech32m>("bc", 1, 32),
        segwit::<Bech32>("bcrt1x", 0, 20),
        segwit::<Bech32m>("bcrt", 0, 20),
        segwit::<Bech32>("bcrt", 1, 32),
        segwit::<Bech32>("bcrt", 0, 21),
        segwit::<Bech32m>("bcrt", 1, 1),
        segwit::<Bech32m>("bcrt", 1, 41),
        segwit::<Bech32m>("bcrt", 17, 32),
    ]);
    let legacies = [
        (0, 20),
        (5, 20),
        (0, 19),
        (0, 21),
        (6, 20),
        (48, 20),
        (112, 20),
        (197, 20),
    ];
    all.extend(legacies.map(|(prefix, length)| legacy(prefix, length)));
    all
}

#[test]
fn no_payout_or_refund_goes_to_a_bad_address() {
    for version in OLDEST..=NEWEST {
        let mut federation = Federation::with(|genesis| {
            crate::common::payouts::with_payouts(genesis);
            genesis.rules = version;
        });
        federation.earn(&[90_000]);
        let mut actions = Vec::new();
        for address in bad_addresses() {
            let mut payout = propose(&[10_000]);
            payout.recipients[0].address.clone_from(&address);
            let refund = RefundRequest {
                address: address.clone(),
                sats: Sats(10_000),
                ..RefundRequest::default()
            };
            let allow = PayoutAllow {
                address,
                ..PayoutAllow::default()
            };
            actions.push(federation.action(CAROL, &payout));
            actions.push(federation.action(ALICE, &refund));
            actions.push(federation.action(OPERATOR, &allow));
        }
        // One signer's share of a block does not pay for all the payouts.
        let blocks = actions.chunks(30);
        for refusal in blocks.flat_map(|block| refusals(&mut federation, block)) {
            assert!(refusal.rule.ends_with(".address"), "{refusal}");
        }
    }
}
