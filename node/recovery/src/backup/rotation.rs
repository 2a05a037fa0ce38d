//! Names backups, and decides from the names which of them can go.
//!
//! Rotation counts the days, weeks and months that have a backup, and not how long ago they were. So
//! neither a long outage nor a wrong clock makes old backups expire.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::{Duration, UNIX_EPOCH},
};

use dctrl_host::clock;
use dctrl_settings::Config;

use super::key;

const DAY_MS: u64 = 24 * 60 * 60 * 1000;

/// The name of a backup, such as `dctrl-1a2b3c4d-2027-01-31T020000Z-5e6f7a8b.backup`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Name {
    pub(super) time_ms: u64,
    /// The beginning of the node's first key. Several nodes may share a folder.
    node: String,
    /// The recovery key's fingerprint. Backups of earlier releases have none.
    pub(super) key: String,
    month: String,
    pub(super) text: String,
}

pub(super) fn node(config: &Config) -> String {
    crate::keys::first(&config.key)
        .map(|it| hex::encode(&it[..4]))
        .unwrap_or_default()
}

pub(super) fn name(node: &str, time_ms: u64, key: &str) -> String {
    let time = humantime::format_rfc3339_seconds(UNIX_EPOCH + Duration::from_millis(time_ms));
    format!("dctrl-{node}-{time}-{key}.backup").replace(':', "")
}

impl Name {
    pub(super) fn parse(text: &str) -> Option<Self> {
        let (node, rest) = text
            .strip_prefix("dctrl-")?
            .strip_suffix(".backup")?
            .split_once('-')?;
        let (time, key) = rest.split_once('Z')?;
        let key = key.trim_start_matches('-');
        hex::decode(format!("{node}{key}")).ok()?;
        let written = format!(
            "{}:{}:{}Z",
            time.get(..13)?,
            time.get(13..15)?,
            time.get(15..)?
        );
        let since = humantime::parse_rfc3339(&written)
            .ok()?
            .duration_since(UNIX_EPOCH)
            .ok()?;
        Some(Self {
            time_ms: since.as_secs() * 1000,
            node: node.to_owned(),
            key: key.to_owned(),
            month: time.get(..7)?.to_owned(),
            text: text.to_owned(),
        })
    }

    pub(super) fn is_ahead_of(&self, now_ms: u64) -> bool {
        self.time_ms > now_ms + 60_000
    }
}

/// This node's backups among the files, the newest last. Those dated in the future come first.
pub(super) fn own(config: &Config, files: &[String]) -> Vec<Name> {
    let (node, now_ms) = (node(config), clock::now_ms());
    let present = key::stored(config).map(|it| key::fingerprint(&it));
    let mut all = Vec::from_iter(
        files
            .iter()
            .filter_map(|file| Name::parse(file))
            .filter(|it| it.node == node),
    );
    all.sort_by_key(|it| {
        (
            !it.is_ahead_of(now_ms),
            it.time_ms,
            present.as_ref() == Some(&it.key),
        )
    });
    all
}

/// The backups that can go, now that `verified` is among the files.
pub(super) fn obsolete(config: &Config, files: &[String], verified: &str) -> Vec<Name> {
    let it = &config.backup;
    let counts = [it.keep, it.keep_daily, it.keep_weekly, it.keep_monthly];
    let mut gone = beyond(
        &own(config, files),
        counts,
        key::is_on_paper(config),
        clock::now_ms(),
    );
    gone.retain(|it| it.text != verified);
    gone
}

/// Backups push out those under another key only once their own key is on paper. They never push
/// out those dated in the future, because it may be this clock that is wrong.
fn beyond(all: &[Name], counts: [usize; 4], is_on_paper: bool, now_ms: u64) -> Vec<Name> {
    let periods: [fn(&Name) -> String; 4] = [
        |it| it.text.clone(),
        |it| (it.time_ms / DAY_MS).to_string(),
        |it| (it.time_ms / DAY_MS / 7).to_string(),
        |it| it.month.clone(),
    ];
    let mut seen: BTreeMap<_, [BTreeSet<String>; 4]> = BTreeMap::new();
    let is_obsolete = |name: &&Name| {
        let pool = (
            name.is_ahead_of(now_ms),
            (!is_on_paper).then(|| name.key.clone()),
        );
        let mut is_kept = false;
        for ((seen, period), count) in seen
            .entry(pool)
            .or_default()
            .iter_mut()
            .zip(periods)
            .zip(counts)
        {
            is_kept |= seen.len() < count && seen.insert(period(name));
        }
        !is_kept
    };
    all.iter().rev().filter(is_obsolete).cloned().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// 2027-01-01.
    const START_MS: u64 = 20_819 * DAY_MS;

    fn back_up(
        all: &mut Vec<Name>,
        times_ms: impl Iterator<Item = u64>,
        key: &str,
        is_on_paper: bool,
    ) {
        for time_ms in times_ms {
            all.push(Name::parse(&name("0a", time_ms, key)).unwrap());
            all.sort();
            let gone = beyond(all, [3, 7, 4, 12], is_on_paper, time_ms);
            all.retain(|it| !gone.contains(it));
        }
    }

    fn days(range: std::ops::Range<u64>) -> impl Iterator<Item = u64> {
        range.map(|day| START_MS + day * DAY_MS)
    }

    fn two_years() -> Vec<Name> {
        let mut all = Vec::new();
        back_up(&mut all, days(0..731), "aa", true);
        all
    }

    #[test]
    fn days_weeks_and_months_are_kept_however_many_backups_one_day_has() {
        let mut all = two_years();
        back_up(
            &mut all,
            (1..100).map(|it| START_MS + 730 * DAY_MS + it * 1000),
            "aa",
            true,
        );
        let ages = Vec::from_iter(
            all.iter()
                .rev()
                .map(|it| 730 - (it.time_ms - START_MS) / DAY_MS),
        );
        assert_eq!(ages[..12], [0, 0, 0, 1, 2, 3, 4, 5, 6, 11, 18, 31]);
        assert_eq!((ages.len(), all[0].month.as_str()), (22, "2028-01"));
    }

    #[test]
    fn neither_an_unknown_key_nor_a_clock_in_the_past_pushes_out_good_backups() {
        let good = two_years();
        for (range, key, is_on_paper) in [(731..1200, "bb", false), (0..300, "aa", true)] {
            let mut all = good.clone();
            back_up(&mut all, days(range), key, is_on_paper);
            assert!(good.iter().all(|it| all.contains(it)));
        }
    }

    #[test]
    fn only_the_names_of_backups_are_read() {
        assert_eq!(
            Name::parse("dctrl-0a-2027-01-01T000000Z.backup")
                .unwrap()
                .time_ms,
            START_MS
        );
        for other in [
            "notes.txt",
            "dctrl-0a-unfinished",
            "dctrl-../x-2027-01-01T000000Z.backup",
            "dctrl-0a-2027-01-01T000000Z (1).backup",
        ] {
            assert_eq!(Name::parse(other), None);
        }
    }
}
