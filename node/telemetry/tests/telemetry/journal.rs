use std::{
    collections::BTreeMap,
    fs,
    path::Path,
    thread,
    time::{Duration, Instant},
};

use dctrl_telemetry::{Filter, Journal, Level, Line, Retention};
use tracing_subscriber::layer::SubscriberExt;

pub(crate) const SMALL: Retention = Retention { days: 1, mib: 1 };

pub(crate) fn kept_in(folder: &Path) -> Journal {
    let journal = Journal::new();
    journal.keep_in(folder, SMALL).unwrap();
    journal
}

pub(crate) fn say(journal: &Journal, message: &str) {
    journal.add(Level::Info, "test", message, BTreeMap::new());
}

/// Of 4 KB each: 300 are more than is kept.
pub(crate) fn say_much(journal: &Journal, lines: usize) {
    for line in 0..lines {
        say(journal, &format!("{line} {}", "x".repeat(4000)));
        journal.flush();
    }
}

/// Newest first, of all pages.
pub(crate) fn all(journal: &Journal, filter: &str) -> Vec<Line> {
    let (filter, mut lines, mut before) = (Filter::parse(filter, 0).unwrap(), Vec::new(), 0);
    loop {
        let found = journal.query(&filter, before, 100).unwrap();
        lines.extend(found.lines);
        before = found.next;
        if before == 0 {
            return lines;
        }
    }
}

fn messages(lines: &[Line]) -> Vec<&str> {
    lines.iter().map(|line| &*line.message).collect()
}

#[test]
fn a_trace_has_the_events_of_its_spans_also_from_before_there_was_a_folder() {
    let (folder, journal) = (tempfile::tempdir().unwrap(), Journal::new());
    tracing::subscriber::with_default(tracing_subscriber::registry().with(journal.layer()), || {
        tracing::info!(request_id = "r2", "another");
        let outer = tracing::info_span!(
            "a",
            request_id = "r1",
            step = 1,
            action = tracing::field::Empty
        );
        let _spans = (outer.enter(), tracing::info_span!("b", step = 2).entered());
        tracing::trace!("taken");
        outer.record("action", "Vend");
        tracing::error!(target: "ledger", seed = "hush", "refused {}", 7);
    });
    journal.keep_in(folder.path(), SMALL).unwrap();
    let trace = all(&journal, "request_id=r1");
    assert_eq!(messages(&trace), ["refused 7", "taken"]);
    assert_eq!(
        (trace[0].level, trace[1].level, &*trace[0].source),
        (Level::Error, Level::Debug, "ledger")
    );
    let fields = r#"{"action":"Vend","request_id":"r1","seed":"[redacted]","step":"2"}"#;
    assert_eq!(serde_json::to_string(&trace[0].fields).unwrap(), fields);
    assert!(journal.keep_in(folder.path(), SMALL).is_err());
}

#[test]
fn a_line_reaches_the_disk_by_itself_without_secrets_and_cut_to_size() {
    let folder = tempfile::tempdir().unwrap();
    let journal = kept_in(folder.path());
    let mut fields: BTreeMap<_, _> = (0..99)
        .map(|at| (format!("f{at}"), "ä".repeat(600)))
        .collect();
    fields.insert("API-Key".to_owned(), "hush".to_owned());
    fields.insert("request_id".to_owned(), "\"r\"".to_owned());
    // The cut falls between a password and what shows it to be one.
    let message = format!(
        "\0\x1b[2J{} a://b:hush{}@c {}",
        "m".repeat(4060),
        "h".repeat(99),
        "n".repeat(99)
    );
    journal.add(Level::Warn, "v4.public.hush\nx", &message, fields);
    let began = Instant::now();
    while journal.counts().kept == 0 && began.elapsed() < Duration::from_secs(60) {
        thread::sleep(Duration::from_millis(5));
    }
    let file = fs::read_dir(folder.path())
        .unwrap()
        .next()
        .unwrap()
        .unwrap();
    let text = fs::read_to_string(file.path()).unwrap();
    assert!(!text.contains("hush"));
    let line: Line = serde_json::from_str(&text).unwrap();
    assert!(line.message.starts_with("␀␛[2Jm") && line.message.ends_with("n…"));
    assert_eq!(
        (
            line.message.len(),
            line.fields.len(),
            line.fields["f0"].len()
        ),
        (4096, 32, 1023)
    );
    assert_eq!(all(&journal, r#"request_id="\"r\"""#), [line]);
}

#[test]
fn a_torn_line_costs_only_itself_and_its_number_is_not_given_again() {
    let folder = tempfile::tempdir().unwrap();
    let journal = kept_in(folder.path());
    say(&journal, "whole");
    say(&journal, "torn");
    let torn = all(&journal, "torn")[0].number;
    drop(journal);
    let file = fs::read_dir(folder.path())
        .unwrap()
        .next()
        .unwrap()
        .unwrap()
        .path();
    let bytes = fs::read(&file).unwrap();
    fs::write(&file, [&bytes[..bytes.len() - 9], b"\xff\0\0"].concat()).unwrap();
    fs::write(folder.path().join("notes.jsonl"), "of the operator").unwrap();
    let journal = kept_in(folder.path());
    say(&journal, "new");
    let lines = all(&journal, "");
    assert_eq!(messages(&lines), ["new", "whole"]);
    assert!(lines[0].number > torn);
}

#[test]
fn the_folder_keeps_to_its_size_and_pages_stay_as_they_are_while_lines_come() {
    let folder = tempfile::tempdir().unwrap();
    let journal = kept_in(folder.path());
    say_much(&journal, 400);
    let files = fs::read_dir(folder.path()).unwrap();
    let bytes: u64 = files
        .map(|file| file.unwrap().metadata().unwrap().len())
        .sum();
    assert!((800_000..=1 << 20).contains(&bytes), "{bytes}");
    let (mut before, mut seen) = (0, Vec::new());
    for _ in 0..20 {
        let page = journal.query(&Filter::default(), before, 7).unwrap();
        seen.extend(
            page.lines
                .iter()
                .map(|it| it.message[..3].parse::<u32>().unwrap()),
        );
        before = page.next;
        say(&journal, "new");
    }
    assert_eq!(seen, (260..400).rev().collect::<Vec<_>>());
    assert_eq!(
        journal
            .query(&Filter::parse("new", 0).unwrap(), 0, 20)
            .unwrap()
            .next,
        0
    );
}

#[test]
fn each_line_of_a_flood_is_kept_or_reported_as_left_out() {
    let (folder, journal) = (tempfile::tempdir().unwrap(), Journal::new());
    let flood = |source, message: &str, lines| {
        (0..lines).for_each(|_| journal.add(Level::Info, source, message, BTreeMap::new()));
    };
    thread::scope(|threads| {
        threads.spawn(|| flood("many", "flood", 20_000));
        threads.spawn(|| flood("large", &format!("flood{}", "x".repeat(4000)), 400));
    });
    say(&journal, "calm");
    journal.add(Level::Error, "many", "calm", BTreeMap::new());
    journal
        .keep_in(folder.path(), Retention { mib: 64, ..SMALL })
        .unwrap();
    journal.flush();
    let lines = all(&journal, "");
    for (source, logged) in [("many", 20_000), ("large", 400)] {
        let own = || lines.iter().filter(|it| it.source == source);
        let reported = own().filter_map(|it| it.fields.get("left_out"));
        let reported: usize = reported.map(|it| it.parse::<usize>().unwrap()).sum();
        assert!(reported > 0);
        assert_eq!(
            reported + own().filter(|it| it.message.starts_with("flood")).count(),
            logged
        );
    }
    assert_eq!(lines.iter().filter(|it| it.message == "calm").count(), 2);
    let counts = journal.counts();
    assert_eq!(
        (counts.kept, counts.kept + counts.left_out),
        (lines.len() as u64, 20_404)
    );
}
