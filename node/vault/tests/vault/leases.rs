//! What a lease opens, and how long.

use dctrl_vault::Asker::{Lease, Operator};
use dctrl_vault::LeaseTerms;
use tempfile::tempdir;

use crate::{NOW, boot, on_disk, rule};

fn terms(paths: &[&str], write: bool) -> LeaseTerms {
    let paths: Vec<String> = paths.iter().map(ToString::to_string).collect();
    LeaseTerms {
        paths: paths.try_into().unwrap(),
        write,
        ttl_s: 60,
        max_ttl_s: 100,
    }
}

#[test]
fn a_derived_lease_opens_no_more_than_its_parent_and_ends_with_it() {
    let folder = tempdir().unwrap();
    let mut vault = boot(&folder).unwrap();
    let vault = vault.unsealed().unwrap();
    let paths = ["wiki/key", "wiki/admin", "wiki2/key"];
    for path in paths {
        vault.put(&Operator, path, "x".into(), NOW).unwrap();
    }
    let parent = vault
        .lease(&Operator, terms(&["wiki/", "!wiki/admin"], false), NOW)
        .unwrap();
    let child = Lease(
        vault
            .lease(&Lease(parent.lease.clone()), terms(&["*/"], true), NOW)
            .unwrap()
            .lease,
    );
    assert_eq!(
        paths.map(|path| rule(vault.get(&child, path, None, NOW))),
        ["", "lease.path", "lease.path"]
    );
    assert_eq!(
        rule(vault.put(&child, "wiki/key", "y".into(), NOW)),
        "lease.path"
    );
    assert_eq!(
        rule(vault.get(&child, "wiki/../wiki2/key", None, NOW)),
        "vault.path"
    );
    assert_eq!(
        rule(vault.get(&Lease((&parent.accessor).into()), "wiki/key", None, NOW)),
        "lease.unknown"
    );
    vault.revoke(&parent.accessor, NOW).unwrap();
    assert_eq!(
        rule(vault.get(&child, "wiki/key", None, NOW)),
        "lease.unknown"
    );
    let kept = on_disk(&folder);
    assert!(kept.contains("denied: read wiki/admin") && !kept.contains(parent.lease.expose()));
}

#[test]
fn a_lease_is_renewed_in_time_and_up_to_its_longest_life() {
    let folder = tempdir().unwrap();
    let mut vault = boot(&folder).unwrap();
    let vault = vault.unsealed().unwrap();
    let lease = vault
        .lease(&Operator, terms(&["wiki/"], true), NOW)
        .unwrap()
        .lease;
    assert_eq!(rule(vault.renew(&lease, NOW + 60)), "lease.unknown");
    assert_eq!(
        [20, 70].map(|later| vault.renew(&lease, NOW + later).unwrap() - NOW),
        [80, 100]
    );
    assert_eq!(rule(vault.renew(&lease, NOW + 90)), "lease.max_ttl");
    let written = [99, 100]
        .map(|later| rule(vault.put(&Lease(lease.clone()), "wiki/a", "x".into(), NOW + later)));
    assert_eq!(written, ["", "lease.unknown"]);
    assert_eq!(
        rule(vault.lease(&Operator, terms(&[], false), NOW)),
        "lease.terms"
    );
}
