//! Claims about the world with a hostile operator and a hostile member.

use dctrl_proto::protocol_version::{NEWEST, OLDEST};
use dctrl_sim::insiders::{Insiders, LIMITS, Loss, Planted};

fn assert_found(planted: Planted, faults: &[&str]) {
    let world = Insiders::new(NEWEST).unwrap().plant(planted).unwrap();
    let mut missing = faults.to_vec();
    for first in (0..400).step_by(4) {
        world.run(first..first + 4, 2, |seed, report| {
            for one in &report.violations {
                println!("seed {seed}: {}", one.kind);
                missing.retain(|kind| !one.kind.contains(kind));
            }
        });
        if missing.is_empty() {
            return;
        }
    }
    panic!("never found: {missing:#?}");
}

#[test]
fn planted_authority_is_found_without_a_script() {
    let faults = [
        "changes somebody else's site-role",
        "changes somebody else's membership",
        "reads somebody else's personal data",
        "can sign in as somebody else",
    ];
    assert_found(Planted::Offices, &faults);
}

#[test]
fn planted_debts_are_found_without_a_script() {
    let faults = ["an operator owes more than her limit"];
    assert_found(Planted::DebtLimit, &faults);
}

#[test]
fn a_hostile_operator_harms_nobody_in_either_version_or_across_the_upgrade() {
    for (version, seeds) in [(NEWEST, 0..4), (OLDEST, 4..10)] {
        let mut upgrades = 0;
        let world = Insiders::new(version).unwrap();
        for seed in seeds {
            let report = world.play(seed);
            assert_eq!(report.violations, [], "seed {seed}");
            upgrades += usize::from(report.has_upgraded);
        }
        assert_eq!(upgrades > 0, version == OLDEST);
    }
}

#[test]
fn seeds_that_have_found_something_find_nothing_now() {
    let world = Insiders::new(NEWEST).unwrap();
    for seed in [9_151_741, 9_161_249, 9_162_386, 9_162_989] {
        assert_eq!(world.play(seed).violations, [], "seed {seed}");
    }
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
