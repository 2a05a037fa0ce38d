//! Which nodes are ready for a newer protocol version, and whether it is time to approve it.
//!
//! A node that knows the version announces that once a day. The running version has to accept the
//! announcement, also from a standby, so it is the revocation of a token that does not exist. The
//! token's id names the version and the day, and the ledger keeps it for a month.
//!
//! This is only a query: the approvals of a quorum still make the switch. Since it reads nothing
//! but the state, all nodes get the same answer, also after a restart or a restore.

use std::collections::BTreeSet;

use dctrl_proto::v1::{RosterNode, TokenRevoke};

use crate::StateRead;
use crate::core::caller::Principal;
use crate::core::money::DAY_MS;
use crate::core::tables;
use crate::identity::{nodes, tokens};

/// A quorum switches without the others once it has announced on this many days: its first, a whole
/// week, and the day of the switch. Counting days means that a leap of the clock adds only one.
const QUORUM_DAYS: u64 = 9;

/// A node counts as ready for this long after its last announcement.
const READY_MS: u64 = DAY_MS + 2 * 60 * 60 * 1000;

/// Once all nodes are ready, each announces again, in case it has been downgraded since. These
/// announcements have to be at most this old.
const RECENT_MS: u64 = 10 * 60 * 1000;

/// What one node has announced.
#[derive(Clone, Debug)]
struct Announcer {
    name: String,
    seat: u32,
    is_voter: bool,
    /// Days since the Unix epoch, by the node's own clock.
    days: BTreeSet<u64>,
    /// The consensus time of its last announcement.
    last_ms: Option<u64>,
}

/// How ready the present nodes are for one protocol version.
#[derive(Clone, Debug)]
pub struct UpgradeReadiness {
    version: u32,
    nodes: Vec<Announcer>,
    quorum: usize,
    /// The time of the last block.
    now_ms: u64,
}

fn token_prefix(version: u32) -> String {
    format!("ready-{version}-")
}

/// Reads what the present nodes have announced about `version`.
#[must_use]
pub fn upgrade_readiness(state: &dyn StateRead, version: u32) -> UpgradeReadiness {
    let announcer = |node: &RosterNode| {
        let owner = Principal::Node(node.seat);
        let all = tokens::revoked_with_prefix(state, &owner, &token_prefix(version));
        Announcer {
            name: node.name().to_owned(),
            seat: node.seat,
            is_voter: !node.is_standby,
            days: all.iter().filter_map(|(day, _)| day.parse().ok()).collect(),
            last_ms: all.iter().map(|(_, time_ms)| *time_ms).max(),
        }
    };
    UpgradeReadiness {
        version,
        nodes: nodes::present(state).all().map(announcer).collect(),
        quorum: nodes::query::quorum(state),
        now_ms: tables::meta(state).time_ms,
    }
}

impl UpgradeReadiness {
    fn has_announced(&self, node: &Announcer, within_ms: u64) -> bool {
        (node.last_ms).is_some_and(|last_ms| self.now_ms < last_ms + within_ms)
    }

    fn silent_for(&self, ms: u64) -> Vec<&str> {
        let silent = self.nodes.iter().filter(|it| !self.has_announced(it, ms));
        silent.map(|it| it.name.as_str()).collect()
    }

    /// The announcement that the node in `seat` has to send now, if its clock shows `clock_ms`.
    #[must_use]
    pub fn announcement(&self, seat: u32, clock_ms: u64) -> Option<TokenRevoke> {
        let own = self.nodes.iter().find(|node| node.seat == seat)?;
        let today = clock_ms / DAY_MS;
        let must_repeat =
            self.silent_for(READY_MS).is_empty() && !self.has_announced(own, RECENT_MS / 2);
        (must_repeat || !own.days.contains(&today)).then(|| TokenRevoke {
            id: format!("{}{today}", token_prefix(self.version)),
        })
    }

    /// The names of the nodes that the switch waits for. Without any, the voters approve it.
    #[must_use]
    pub fn waits_for(&self) -> Vec<&str> {
        if self.quorum_days().is_some_and(|(_, missing)| missing == 0) {
            return Vec::new();
        }
        match self.silent_for(READY_MS) {
            not_ready if not_ready.is_empty() => self.silent_for(RECENT_MS),
            not_ready => not_ready,
        }
    }

    /// When the voters switch without the nodes that are not ready, if a quorum is and stays ready.
    #[must_use]
    pub fn deadline_ms(&self) -> Option<u64> {
        let (last, missing) = self.quorum_days()?;
        Some((last + missing).saturating_mul(DAY_MS))
    }

    /// While a quorum is ready: the last day on which one has announced, and how many more it takes.
    fn quorum_days(&self) -> Option<(u64, u64)> {
        let is_ready = |node: &&Announcer| node.is_voter && self.has_announced(node, READY_MS);
        let ready: Vec<&Announcer> = self.nodes.iter().filter(is_ready).collect();
        let mut days: BTreeSet<u64> = ready.iter().flat_map(|it| &it.days).copied().collect();
        days.retain(|day| ready.iter().filter(|it| it.days.contains(day)).count() >= self.quorum);
        let last = *days.last()?;
        Some((
            last.min(self.now_ms / DAY_MS + 1),
            QUORUM_DAYS.saturating_sub(days.len() as u64),
        ))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MINUTE_MS: u64 = 60_000;
    const NOON_MS: u64 = DAY_MS / 2;

    /// Four voters, `a` to `d`, and the standby `e`. None has announced anything.
    fn federation() -> UpgradeReadiness {
        let node = |(name, seat): (&str, u32)| Announcer {
            name: name.to_owned(),
            seat,
            is_voter: seat < 4,
            days: BTreeSet::new(),
            last_ms: None,
        };
        let names = ["a", "b", "c", "d", "e"].into_iter();
        UpgradeReadiness {
            version: 4,
            nodes: names.zip(0..).map(node).collect(),
            quorum: 3,
            now_ms: 0,
        }
    }

    /// Lets the nodes with these names do what is due at `now_ms`, until nothing is.
    fn run(it: &mut UpgradeReadiness, names: &str, now_ms: u64) {
        it.now_ms = now_ms;
        let is_due = |it: &UpgradeReadiness, node: &Announcer| {
            names.contains(&node.name) && it.announcement(node.seat, now_ms).is_some()
        };
        while let Some(at) = it.nodes.iter().position(|node| is_due(it, node)) {
            it.nodes[at].days.insert(now_ms / DAY_MS);
            it.nodes[at].last_ms = Some(now_ms);
        }
    }

    fn run_daily(it: &mut UpgradeReadiness, names: &str, days: std::ops::Range<u64>) {
        days.for_each(|day| run(it, names, day * DAY_MS));
    }

    #[test]
    fn a_node_announces_once_a_day() {
        let mut it = federation();
        let id = |it: &UpgradeReadiness, clock_ms| it.announcement(0, clock_ms).map(|it| it.id);
        assert_eq!(id(&it, 5 * DAY_MS).as_deref(), Some("ready-4-5"));
        run(&mut it, "a", 5 * DAY_MS);
        it.now_ms += NOON_MS;
        assert_eq!(id(&it, 6 * DAY_MS - 1), None);
        assert_eq!(id(&it, 6 * DAY_MS).as_deref(), Some("ready-4-6"));
        assert_eq!(it.announcement(9, 6 * DAY_MS), None, "it has no seat");
    }

    #[test]
    fn the_switch_waits_for_every_node_and_the_standby() {
        let mut it = federation();
        run(&mut it, "ab", NOON_MS);
        assert_eq!(
            (it.waits_for(), it.deadline_ms()),
            (vec!["c", "d", "e"], None)
        );
        run(&mut it, "abcd", NOON_MS + 60 * MINUTE_MS);
        assert_eq!(it.waits_for(), ["e"]);
        run(&mut it, "abcde", NOON_MS + 120 * MINUTE_MS);
        assert!(it.waits_for().is_empty());
    }

    #[test]
    fn a_node_that_was_downgraded_is_not_ready() {
        let mut it = federation();
        run(&mut it, "abcd", NOON_MS);
        run(&mut it, "abce", NOON_MS + 11 * MINUTE_MS);
        assert_eq!(it.waits_for(), ["d"]);
        run_daily(&mut it, "abce", 1..3);
        assert_eq!(it.waits_for(), ["d"]);
    }

    #[test]
    fn a_quorum_switches_alone_after_a_whole_week() {
        let mut it = federation();
        run(&mut it, "abc", DAY_MS - 1);
        assert_eq!(it.deadline_ms(), Some(8 * DAY_MS));
        run_daily(&mut it, "abc", 1..8);
        run(&mut it, "abc", 8 * DAY_MS - 1);
        assert_eq!(it.waits_for(), ["d", "e"]);
        assert_eq!(it.deadline_ms(), Some(8 * DAY_MS));
        run(&mut it, "abc", 8 * DAY_MS);
        assert!(it.waits_for().is_empty());
    }

    #[test]
    fn a_standby_is_no_part_of_the_quorum() {
        let mut it = federation();
        run_daily(&mut it, "abe", 0..20);
        assert_eq!((it.waits_for(), it.deadline_ms()), (vec!["c", "d"], None));
    }

    #[test]
    fn a_leap_of_the_clock_counts_as_one_day() {
        let mut it = federation();
        run(&mut it, "abc", 0);
        run(&mut it, "abc", 20 * DAY_MS);
        assert_eq!(it.waits_for(), ["d", "e"]);
        assert_eq!(it.deadline_ms(), Some(27 * DAY_MS));
    }

    #[test]
    fn the_week_ends_only_for_a_quorum_that_is_still_ready() {
        let mut it = federation();
        run_daily(&mut it, "abc", 0..7);
        run_daily(&mut it, "ab", 7..12);
        assert_eq!(
            (it.waits_for(), it.deadline_ms()),
            (vec!["c", "d", "e"], None)
        );
        run(&mut it, "abd", 12 * DAY_MS);
        assert_eq!(it.deadline_ms(), Some(20 * DAY_MS), "d has its own week");
    }

    #[test]
    fn a_removed_voter_takes_its_days_along() {
        let mut it = federation();
        run_daily(&mut it, "abc", 0..8);
        it.nodes.remove(2);
        it.nodes[3].is_voter = true;
        run(&mut it, "abe", 8 * DAY_MS);
        assert_eq!(
            (it.waits_for(), it.deadline_ms()),
            (vec!["d"], Some(16 * DAY_MS))
        );
    }
}
