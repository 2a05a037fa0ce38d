//! What needs a clock or a disk of the test's choosing.

use std::fs::{self, File};

use super::{
    queue::{BURST_LINES, SOURCES_MAX},
    *,
};

const HOUR_MS: u64 = 3_600_000;
const NOON_MS: u64 = 1_796_126_400_000;
const WEEK: Retention = Retention { days: 7, mib: 64 };

fn line(message: &str, time_ms: u64) -> Line {
    let line = Line::clean(Level::Info, "test".to_owned(), message, &BTreeMap::new());
    Line { time_ms, ..line }
}

fn find(store: &Store, filter: &str, before: u64) -> io::Result<Found> {
    let segments: Vec<Segment> = store.segments().cloned().collect();
    read::earlier(
        &segments,
        &Filter::parse(filter, NOON_MS).unwrap(),
        before,
        100,
    )
}

fn messages(store: &Store, filter: &str) -> Vec<String> {
    let lines = find(store, filter, 0).unwrap().lines;
    lines.into_iter().map(|line| line.message).collect()
}

#[test]
fn a_flood_takes_nothing_from_other_sources_or_from_its_own_warnings() {
    let (mut queue, now) = (Queue::default(), Instant::now());
    let mut admitted = |origin, level, source, at| {
        let tries = 0..3 * BURST_LINES;
        tries
            .filter(|_| queue.admit(origin, level, source, at))
            .count()
    };
    assert_eq!(admitted(Origin::HandedIn, Level::Info, "a", now), 2000);
    assert_eq!(admitted(Origin::HandedIn, Level::Debug, "a", now), 0);
    assert_eq!(admitted(Origin::HandedIn, Level::Warn, "a", now), 2000);
    assert_eq!(admitted(Origin::HandedIn, Level::Info, "b", now), 2000);
    assert_eq!(admitted(Origin::Own, Level::Info, "a", now), 2000);
    let later = now + Duration::from_secs(1);
    assert_eq!(admitted(Origin::Own, Level::Info, "a", later), 100);
    let reported = queue.take(Some(later), 0);
    let reported: u64 = reported
        .iter()
        .map(|it| it.fields["left_out"].parse::<u64>().unwrap())
        .sum();
    assert_eq!((reported, queue.counts.left_out), (27_900, 27_900));
    assert!(queue.take(Some(later), 0).is_empty());
}

#[test]
fn ever_new_sources_share_one_allowance_until_the_others_rest() {
    let (mut queue, now) = (Queue::default(), Instant::now());
    let admit = |queue: &mut Queue, name: usize, at| {
        queue.admit(Origin::HandedIn, Level::Info, &name.to_string(), at)
    };
    let admitted = (0..5000)
        .filter(|name| admit(&mut queue, *name, now))
        .count();
    assert_eq!(admitted, SOURCES_MAX + BURST_LINES as usize);
    let later = now + Duration::from_secs(1);
    assert_eq!(queue.take(Some(later), 0)[0].source, "further sources");
    assert!((0..BURST_LINES).all(|_| admit(&mut queue, 9999, later)));
}

#[test]
fn a_full_disk_costs_lines_that_are_counted_and_reported_afterwards() {
    let folder = tempfile::tempdir().unwrap();
    let mut store = Store::open(folder.path(), WEEK, NOON_MS).unwrap();
    store.append(vec![line("before", NOON_MS)], NOON_MS);
    let file = store
        .file
        .replace(File::options().write(true).open("/dev/full").unwrap());
    for _ in 0..2 {
        let counts = store.append(vec![line("lost", NOON_MS); 3], NOON_MS);
        assert_eq!((counts.kept, counts.left_out), (0, 3));
    }
    store.file = file;
    store.append(vec![line("after", NOON_MS)], NOON_MS);
    let [after, report, before] = &messages(&store, "")[..] else {
        panic!()
    };
    assert_eq!([after, before], ["after", "before"]);
    assert!(report.starts_with("6 lines were left out") && report.contains("No space left"));
}

#[test]
fn old_lines_go_even_where_no_new_ones_come_and_numbers_go_on() {
    let folder = tempfile::tempdir().unwrap();
    let mut store = Store::open(folder.path(), WEEK, NOON_MS).unwrap();
    let day = |day: u64| NOON_MS + day * 24 * HOUR_MS;
    store.append(vec![line("first", day(0)), line("second", day(3))], day(3));
    let number = find(&store, "", 0).unwrap().lines[0].number;
    store.append(Vec::new(), day(8));
    assert_eq!(messages(&store, ""), ["second"]);
    store.append(Vec::new(), day(11));
    assert!(messages(&store, "").is_empty());
    assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 1);
    // With a clock that has forgotten the time.
    let mut store = Store::open(folder.path(), WEEK, 5).unwrap();
    store.append(vec![line("third", 5)], 5);
    assert!(find(&store, "", 0).unwrap().lines[0].number > number);
    assert_eq!(store.segments().last().unwrap().lines_before, 2);
}

#[test]
fn segments_outside_a_time_range_are_not_read() {
    let folder = tempfile::tempdir().unwrap();
    let mut store = Store::open(folder.path(), WEEK, NOON_MS).unwrap();
    // The clock is set back in between.
    let lines = [9, 1, 5].map(|ago| line(&ago.to_string(), NOON_MS - ago * HOUR_MS));
    store.append(lines.into(), NOON_MS);
    let reopened = Store::open(folder.path(), WEEK, NOON_MS).unwrap();
    for unreadable in store.segments().take(2) {
        fs::remove_file(&unreadable.path).unwrap();
        fs::create_dir(&unreadable.path).unwrap();
    }
    for store in [store, reopened] {
        assert_eq!(messages(&store, "since:6h until:2h"), ["5"]);
        assert!(find(&store, "since:6h", 0).is_err());
        assert!(find(&store, "until:2h", 0).is_err());
    }
}

#[test]
fn a_query_reads_a_bounded_part_and_says_where_to_go_on() {
    let folder = tempfile::tempdir().unwrap();
    let mut store = Store::open(folder.path(), WEEK, NOON_MS).unwrap();
    let needle = Line {
        source: "needle".to_owned(),
        ..line("", NOON_MS)
    };
    let hay =
        vec![line(&"x ".repeat(2000), NOON_MS); (read::READ_BYTES_MAX * 5 / 4 / 4000) as usize];
    store.append([vec![needle], hay].concat(), NOON_MS);
    let first = find(&store, "source:needle", 0).unwrap();
    assert!(first.lines.is_empty() && first.next != 0);
    let second = find(&store, "source:needle", first.next).unwrap();
    assert_eq!((second.lines.len(), second.next), (1, 0));
}
