//! A node as far as a sink knows it, and what needs no database.

use std::{
    fs, io,
    net::TcpListener,
    sync::{Arc, Mutex},
    time::{Duration, Instant},
};

use dctrl_telemetry::{Database, Event, Events, Journal, Sink, SinkError, SinkStatus};
use tempfile::TempDir;
use tracing::subscriber::DefaultGuard;
use tracing_subscriber::layer::SubscriberExt;

use crate::journal::kept_in;

/// One event a block, of which those up to a height are forgotten.
#[derive(Default)]
pub(crate) struct Ledger {
    pub(crate) events: Vec<Event>,
    pub(crate) forgotten: u64,
    pub(crate) is_broken: bool,
}

pub(crate) struct Node {
    pub(crate) journal: Journal,
    /// What the sink logs, apart, so that the rows are the test's alone.
    pub(crate) said: Journal,
    pub(crate) ledger: Arc<Mutex<Ledger>>,
    pub(crate) folder: TempDir,
    _log: DefaultGuard,
}

impl Node {
    pub(crate) fn new() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let said = kept_in(&folder.path().join("said"));
        Self {
            journal: kept_in(&folder.path().join("log")),
            _log: tracing::subscriber::set_default(
                tracing_subscriber::registry().with(said.layer()),
            ),
            said,
            ledger: Arc::default(),
            folder,
        }
    }

    pub(crate) fn start(&self, name: &str, database: Database) -> Sink {
        let ledger = Arc::clone(&self.ledger);
        let events = Arc::new(move |after: (u64, u32)| {
            let ledger = ledger.lock().unwrap();
            if ledger.is_broken {
                return Err(io::Error::other("it is broken"));
            }
            let from = after.0.max(ledger.forgotten);
            let events: Vec<_> = ledger
                .events
                .iter()
                .skip(from as usize)
                .take(300)
                .cloned()
                .collect();
            Ok(Events {
                through: if from == 0 && events.is_empty() {
                    after
                } else {
                    (from + events.len() as u64, 1)
                },
                lost_blocks: from - after.0,
                events,
            })
        });
        let cursors = self.folder.path().join(name);
        Sink::start(
            database,
            name.to_owned(),
            self.journal.clone(),
            events,
            cursors,
        )
        .unwrap()
    }

    pub(crate) fn happen(&self, count: usize, event: &Event) {
        let events = &mut self.ledger.lock().unwrap().events;
        for _ in 0..count {
            let height = events.len() as u64 + 1;
            events.push(Event {
                height,
                sub_index: 1,
                ..event.clone()
            });
        }
    }
}

pub(crate) fn at(url: &str) -> Database {
    Database {
        url: Some(url.to_owned()),
        ..Database::default()
    }
}

pub(crate) async fn until(sink: &Sink, holds: impl Fn(&SinkStatus) -> bool) -> SinkStatus {
    let began = Instant::now();
    loop {
        let status = sink.status();
        if holds(&status) {
            return status;
        }
        assert!(began.elapsed() < Duration::from_secs(90), "{status:?}");
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
}

pub(crate) async fn until_trouble(sink: &Sink, words: &str) {
    until(sink, |it| {
        it.trouble.as_ref().is_some_and(|it| it.contains(words))
    })
    .await;
}

#[test]
fn unfit_settings_are_reported_without_the_password() {
    let folder = tempfile::tempdir().unwrap();
    let (missing, empty) = (folder.path().join("missing"), folder.path().join("empty"));
    fs::write(&empty, "\n").unwrap();
    let good = || at("postgresql://bob:hush@127.0.0.1/log");
    assert!(good().check().is_ok() && Database::default().check().is_ok());
    for (database, words) in [
        (at("mysql://bob:hush@127.0.0.1/log"), "not understood"),
        (
            at("postgresql://bob:a@hush@127.0.0.1/log"),
            "not understood",
        ),
        (
            at("postgresql://127.0.0.1/log?password=a&hush=b"),
            "not understood",
        ),
        (at("postgresql://bob:hush@/log"), "not understood"),
        (
            at("postgresql://bob:hush@127.0.0.1?sslmode=maybe"),
            "verify-full",
        ),
        (
            Database {
                password_file: Some(missing),
                ..good()
            },
            "password_file",
        ),
        (
            Database {
                password_file: Some(empty.clone()),
                ..good()
            },
            "empty",
        ),
        (
            Database {
                authority: Some(empty.clone()),
                ..good()
            },
            "no PEM certificate",
        ),
        (
            Database {
                authority: Some(empty),
                ..Database::default()
            },
            "set database.url",
        ),
    ] {
        let error: SinkError = database.check().unwrap_err();
        let printed = format!("{error} {error:?} {database:?}");
        assert!(
            printed.contains(words) && !printed.contains("hush"),
            "{printed}"
        );
    }
}

#[tokio::test]
async fn a_database_that_never_answers_is_given_up_and_holds_up_no_stop() {
    let silent = TcpListener::bind("127.0.0.1:0").unwrap();
    let node = Node::new();
    let sink = node.start(
        "a",
        at(&format!(
            "postgresql://a@{}/a",
            silent.local_addr().unwrap()
        )),
    );
    until_trouble(&sink, "did not answer").await;
    sink.clone().stop().await;
    sink.stop().await;
    assert_eq!(Arc::strong_count(&node.ledger), 1);
}
