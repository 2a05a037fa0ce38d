//! Claims about the world with a hostile operator and a hostile member.

use std::ops::Range;

use dctrl_proto::protocol_version::NEWEST;
use dctrl_sim::insiders::{Insiders, LIMITS, Loss};

/// What one operator, or a banned treasurer, can do on protocol version 1.
const OLD_FAULTS: [&str; 10] = [
    "an operator owes more than her limit",
    "the wallet does not cover honest balances",
    "a debt is settled without bitcoin",
    "one operator lets somebody read all records",
    "a hostile site.grant changes somebody else's site-role",
    "an honest member.set changes somebody else's site-role",
    "a hostile membership.set changes somebody else's membership",
    "a sale escapes a signed share",
    "blocks an honest door.set: door.count",
    "a member reads somebody else's personal data",
];

/// Authority that outlives its reason, and money that is reversed only in part.
const FAULTS_OF_VERSION_2: [&str; 12] = [
    "former staff can sign in as somebody else",
    "a node that is no custodian can sign in as somebody else",
    "a hostile key.issue changes somebody else's member",
    "a hostile passkey.sign_in takes over a revoked key",
    "a new site inherits",
    "somebody else pays for a vanished payment",
    "a share outlives its payment",
    "a payout rests on money that is not final",
    "the wallet does not cover honest balances",
    "money that is not final leaves for a partner",
    "a debt is settled without bitcoin",
    "a fob spends more than its offline allowance",
];

/// These find all of those. A change of the generator only makes the test search on from seed 0, and
/// `--nocapture` then shows which seeds to write here.
const LUCKY_SEEDS: &[u64] = &[2, 3, 6, 45, 71, 105, 107, 176, 369];

fn assert_found(protocol_version: u32, faults: &[&str], seeds: impl Iterator<Item = Range<u64>>) {
    let (world, mut missing) = (Insiders::new(protocol_version).unwrap(), faults.to_vec());
    for seeds in seeds {
        world.run(seeds, 2, |seed, report| {
            let is_found =
                |kind: &mut &str| report.violations.iter().any(|one| one.kind.contains(*kind));
            for kind in missing.extract_if(.., is_found) {
                println!("seed {seed}: {kind}");
            }
        });
        if missing.is_empty() {
            return;
        }
    }
    panic!("never found: {missing:#?}");
}

fn search() -> impl Iterator<Item = Range<u64>> {
    (0..3_000).step_by(20).map(|first| first..first + 20)
}

#[test]
#[ignore = "long search"]
fn the_faults_of_protocol_version_1_are_found_without_a_script() {
    let lucky = [1, 3, 17, 30, 52, 113, 161, 316].map(|seed| seed..seed + 1);
    assert_found(1, &OLD_FAULTS, lucky.into_iter().chain(search()));
}

#[test]
fn the_faults_of_protocol_version_2_are_found_without_a_script() {
    let lucky = LUCKY_SEEDS.iter().map(|&seed| seed..seed + 1);
    assert_found(2, &FAULTS_OF_VERSION_2, lucky.chain(search()));
}

#[test]
fn a_hostile_operator_harms_nobody() {
    Insiders::new(NEWEST).unwrap().run(0..8, 2, |seed, report| {
        assert_eq!(report.violations, [], "seed {seed}");
    });
}

#[test]
fn the_same_seed_tells_the_same_story_twice() {
    let world = Insiders::new(NEWEST).unwrap();
    assert_eq!(world.play(3), Insiders::new(NEWEST).unwrap().play(3));
    assert_ne!(world.play(3).story, world.play(4).story);
}

#[test]
fn those_who_sign_in_as_somebody_else_get_near_the_daily_limits_and_never_past_them() {
    let (world, mut most) = (Insiders::new(NEWEST).unwrap(), Loss::default());
    for seed in 0..16 {
        let report = world.impersonate(seed).unwrap();
        assert_eq!(report.violations, []);
        most.sats = most.sats.max(report.impersonation.sats);
        most.cents = most.cents.max(report.impersonation.cents);
    }
    assert!(
        (LIMITS.sats * 9 / 10..=LIMITS.sats).contains(&most.sats),
        "{most:?}"
    );
    assert!(
        (LIMITS.cents * 9 / 10..=LIMITS.cents).contains(&most.cents),
        "{most:?}"
    );
}
