//! Whom clients follow if a standby takes over that had missed the last change of nodes.

use dctrl_consensus::{RosterChain, RosterStep};

use super::disk::Disk;
use crate::common::{clock, cluster, signer};

fn step(disk: &mut Disk, by: usize, nodes: &str) -> RosterStep {
    let certificate = disk
        .recover(&signer(by), nodes, clock(0))
        .last()
        .unwrap()
        .clone();
    RosterStep {
        certificate,
        next: disk.roster.clone(),
    }
}

/// Node 0 votes, and nodes 1 and 2 are standbys. Whether a client that has seen the step `seen`
/// goes over to `rival`, which starts from the same roster.
fn goes_over(seen: (usize, &str), rival: (usize, &str)) -> bool {
    let mut disk = Disk::genesis(1, 2);
    let mut chain = RosterChain::new(cluster(), disk.roster.clone());
    let rival = step(&mut disk.clone(), rival.0, rival.1);
    assert!(chain.follow(&step(&mut disk, seen.0, seen.1), &[]).unwrap());
    let has_followed = chain.follow(&rival, &disk.standbys).unwrap();
    assert_eq!(
        *chain.newest(),
        if has_followed {
            rival.next
        } else {
            disk.roster
        }
    );
    has_followed
}

#[test]
fn the_takeover_wins_and_the_old_voter_cannot_win_back() {
    let (added, takeover) = ((0, "nodes 0:0 / 1 2 3"), (1, "nodes 1:0 / 2"));
    assert!(goes_over(added, takeover));
    assert!(!goes_over(takeover, added));
}

#[test]
fn a_removed_standby_a_stranger_and_one_of_four_voters_cannot_take_over_from_the_past() {
    assert!(!goes_over((0, "nodes 0:0 / 2"), (1, "nodes 1:0 / 2")));
    assert!(!goes_over((0, "nodes 0:0 / 1 2 3"), (4, "nodes 4:0 /")));
    assert!(!goes_over(
        (0, "nodes 0:0 1:0 2:0 3:0 /"),
        (1, "nodes 1:0 / 2")
    ));
}

#[test]
fn of_two_standbys_that_take_over_exactly_one_wins() {
    let (one, other) = ((1, "nodes 1:0 / 2"), (2, "nodes 2:0 / 1"));
    assert_ne!(goes_over(one, other), goes_over(other, one));
}
