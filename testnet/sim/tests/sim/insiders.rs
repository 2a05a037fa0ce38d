//! Claims about the world with a hostile operator and a hostile member.

use std::collections::BTreeSet;

use dctrl_proto::protocol_version::NEWEST;
use dctrl_sim::insiders::{Insiders, LIMITS};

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

#[test]
#[ignore = "long search"]
fn the_faults_of_protocol_version_1_are_found_without_a_script() {
    let (world, mut missing) = (Insiders::new(1).unwrap(), BTreeSet::from(OLD_FAULTS));
    for first in (0..2_000).step_by(20) {
        let found = world.run(first..first + 20, 2, |_, _| {}).faults;
        missing.retain(|kind| !found.keys().any(|one| one.ends_with(kind)));
        if missing.is_empty() {
            return;
        }
    }
    panic!("never found: {missing:#?}");
}

#[test]
fn the_same_seed_tells_the_same_story_twice() {
    let world = Insiders::new(NEWEST).unwrap();
    assert_eq!(world.play(3), Insiders::new(NEWEST).unwrap().play(3));
    assert_ne!(world.play(3).story, world.play(4).story);
}

#[test]
fn those_who_sign_in_as_somebody_else_get_near_the_daily_limits_and_never_past_them() {
    let total = Insiders::new(NEWEST).unwrap().run(0..80, 2, |_, _| {});
    assert_eq!(Vec::from_iter(total.faults.keys()), [""; 0]);
    let most = total.impersonation;
    assert!(
        (LIMITS.sats * 9 / 10..=LIMITS.sats).contains(&most.sats),
        "{most:?}"
    );
    assert!(
        (LIMITS.cents * 9 / 10..=LIMITS.cents).contains(&most.cents),
        "{most:?}"
    );
}
