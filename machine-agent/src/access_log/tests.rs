use dctrl_auth::text_cipher::TextCipher;
use dctrl_proto::v1::{TextKeyKind, TextOwner};

use super::*;

pub(crate) fn club(site_id: &str) -> (TextCipher, LogKey) {
    let owner = TextOwner {
        kind: TextKeyKind::Log.into(),
        ..TextOwner::default()
    };
    let (cipher, add) = TextCipher::generate(&owner, &[]);
    let key = LogKey {
        site_id: site_id.into(),
        public_key: add.public_key,
        ..LogKey::default()
    };
    (cipher, key)
}

fn tap(time_ms: u64, verdict: Verdict) -> Passage {
    Passage {
        time_ms,
        fob_id: vec![1; 32],
        verdict: verdict.into(),
        offline: true,
        ..Passage::default()
    }
}

fn read(cipher: &TextCipher, reports: &[Report]) -> Vec<Passage> {
    let open = |it: &Report| cipher.open_log(&"front".into(), it.log.as_ref().unwrap());
    reports
        .iter()
        .flat_map(|it| open(it).unwrap().passages)
        .collect()
}

/// The times and lengths of all that a door reports in a week, and what its club reads in that.
fn week(seed: u64) -> (Vec<(u64, usize)>, Vec<Passage>, Vec<Passage>) {
    let (folder, (cipher, key)) = (tempfile::tempdir().unwrap(), club("lab"));
    let mut log = Log::open(folder.path(), &"front".into());
    log.follow(Some(&key));
    let (mut seen, mut came, mut reported) = (Vec::new(), Vec::new(), Vec::new());
    for minute in 0..=7 * 24 * 60_u64 {
        let time_ms = 1_000 * BATCH_MS + minute * 60_000;
        let mut reports = log.batches(time_ms);
        if seed > 0 && minute < 10_000 && (minute * minute + seed).is_multiple_of(11 + seed) {
            came.push(tap(time_ms, Verdict::Open));
            reports.extend(log.add(tap(time_ms, Verdict::Open)));
        }
        seen.extend(
            reports
                .iter()
                .map(|it| (time_ms, it.log.as_ref().unwrap().sealed.len())),
        );
        reported.extend(read(&cipher, &reports));
        if minute % 1_000 == 999 {
            log.save().unwrap();
            log = Log::open(folder.path(), &"front".into());
        }
    }
    (seen, came, reported)
}

#[test]
fn a_busy_week_looks_like_one_in_which_nobody_came_and_the_club_reads_all_of_it() {
    let (quiet, ..) = week(0);
    assert_eq!(quiet.len(), 43);
    for seed in [3, 14, 38] {
        let (seen, came, reported) = week(seed);
        assert!(came.len() > 100, "{seed}");
        assert_eq!((&seen, &reported), (&quiet, &came));
    }
}

#[test]
fn a_door_that_moves_leaves_its_entries_to_the_former_club() {
    let folder = tempfile::tempdir().unwrap();
    let ((former, key), (_, next)) = (club("lab"), club("garage"));
    let mut log = Log::open(folder.path(), &"front".into());
    assert!(
        log.add(tap(1, Verdict::Open)).is_some(),
        "no club, so in clear"
    );
    log.follow(Some(&key));
    log.add(tap(2, Verdict::Open));
    assert_eq!(
        read(&former, &log.follow(Some(&next))),
        [tap(2, Verdict::Open)]
    );
    assert_eq!(log.shown().passages, []);
}

#[test]
fn a_custodian_explains_a_refusal_but_can_neither_publish_nor_deny_an_opening() {
    let (folder, (cipher, key)) = (tempfile::tempdir().unwrap(), club("lab"));
    let mut log = Log::open(folder.path(), &"front".into());
    log.follow(Some(&key));
    for verdict in [Verdict::Open, Verdict::NotListed, Verdict::NotListed] {
        log.add(tap(7, verdict));
    }
    let (_, mut answer) = log.due_for_custodians(0).unwrap();
    assert_eq!(log.due_for_custodians(RETRY_MS - 1), None);
    answer
        .passages
        .iter_mut()
        .for_each(|it| it.set_verdict(Verdict::Locked));
    answer.public_ms = vec![7, 9];
    assert_eq!(log.explained(&answer), [in_clear(tap(9, Verdict::Locked))]);
    let kept = [tap(7, Verdict::Open), tap(8, Verdict::Locked)];
    assert_eq!(read(&cipher, &log.seal()), kept);
}
