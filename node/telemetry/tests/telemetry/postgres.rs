use std::fs;

use dctrl_telemetry::{Database, Event, Level, SinkStatus};
use rcgen::{BasicConstraints, CertificateParams, CertifiedIssuer, IsCa, KeyPair};

use crate::{
    fixtures::Postgres,
    journal::{all, kept_in, say, say_much},
    sink::{Node, at, until, until_trouble},
};

const COUNTS: &str = "SELECT count(*), count(DISTINCT (node, number)) FROM dctrl_logs \
    UNION ALL SELECT count(*), count(DISTINCT (node, height)) FROM dctrl_events";

fn written(lines: u64, events: u64) -> impl Fn(&SinkStatus) -> bool {
    move |it| (it.lines_written, it.events_written) == (lines, events) && it.trouble.is_none()
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn postgres_gets_any_text_as_text_and_a_row_it_refuses_blocks_no_other() {
    let (postgres, node) = (Postgres::start().unwrap(), Node::new());
    let ask = |sql| postgres.ask(sql).unwrap();
    let text = "'); DROP TABLE dctrl_logs; -- $1 \\ ä\0";
    node.journal.add(
        Level::Warn,
        text,
        text,
        [("request_id".to_owned(), text.to_owned())].into(),
    );
    let event = Event {
        time_ms: 1_796_126_400_001,
        machine: text.to_owned(),
        value: Some(-4),
        body: r#"{"a":"\u0000\\u0000","secret":"hush"}"#.to_owned(),
        ..Event::default()
    };
    node.happen(1, &event);
    node.happen(
        1,
        &Event {
            time_ms: u64::MAX,
            body: "x ".repeat(40_000),
            ..Event::default()
        },
    );
    let sink = node.start("o'hara", at(&postgres.url()));
    until(&sink, written(1, 2)).await;
    let text = text.replace('\0', "␀");
    let line = ask(
        "SELECT node, level, source, message, request_id, fields::jsonb->>'request_id' FROM dctrl_logs",
    );
    assert_eq!(line, format!("o'hara|warn|{text}|{text}|{text}|{text}"));
    let rows = ask("SELECT time, machine, value, body::jsonb FROM dctrl_events ORDER BY height");
    let body = r#"{"a": "␀\\u0000", "secret": "[redacted]"}"#;
    let last = r#"9999-12-31 23:59:59.999|||{"left_out_bytes": 80000}"#;
    assert_eq!(
        rows,
        format!("2026-12-01 12:00:00.001|{text}|-4|{body}\n{last}")
    );

    ask(
        "ALTER TABLE dctrl_logs ADD CHECK (message <> 'bad'); ALTER TABLE dctrl_events ADD CHECK (height <> 77)",
    );
    (1..=300).for_each(|at| say(&node.journal, if at % 100 == 0 { "bad" } else { "good" }));
    node.happen(500, &event);
    let status = until(&sink, |it| written(298, 501)(it) && it.lines_lost == 3).await;
    assert_eq!(
        (status.events_lost, all(&node.said, "level:warn").len()),
        (1, 1)
    );
    sink.stop().await;
    // The refused row at the end is not counted again.
    let sink = node.start("o'hara", at(&postgres.url()));
    say(&node.journal, "last");
    assert_eq!(until(&sink, written(1, 0)).await.lines_lost, 0);
    assert_eq!(ask(COUNTS), "299|299\n501|501");
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn postgres_is_filled_in_without_doubles_after_its_outage_and_the_nodes() {
    let (mut postgres, mut node) = (Postgres::start().unwrap(), Node::new());
    let work = |node: &Node| {
        (0..450).for_each(|at| say(&node.journal, &at.to_string()));
        node.happen(450, &Event::default());
    };
    work(&node);
    let (sink, other) = (
        node.start("a", at(&postgres.url())),
        node.start("b", at(&postgres.url())),
    );
    until(&sink, written(450, 450)).await;
    until(&other, written(450, 450)).await;
    other.stop().await;
    // No index may hide a double.
    postgres
        .ask("DROP INDEX dctrl_logs_position, dctrl_events_position")
        .unwrap();
    postgres.kill().unwrap();
    work(&node);
    until_trouble(&sink, "refused").await;
    postgres.restart().unwrap();
    assert_eq!(until(&sink, written(900, 900)).await.lines_lost, 0);
    sink.stop().await;
    assert_eq!(all(&node.said, "refused").len(), 1);

    // The node comes back without its cursors, and the database from a backup.
    node.journal = kept_in(&node.folder.path().join("log"));
    work(&node);
    fs::remove_dir_all(node.folder.path().join("a")).unwrap();
    postgres
        .ask("DELETE FROM dctrl_events WHERE node = 'b' AND height > 400")
        .unwrap();
    for (name, lines, events) in [("a", 450, 450), ("b", 900, 950)] {
        let sink = node.start(name, at(&postgres.url()));
        assert_eq!(until(&sink, written(lines, events)).await.lines_lost, 0);
        sink.stop().await;
    }
    assert_eq!(postgres.ask(COUNTS).unwrap(), "2700|2700\n2700|2700");

    // A log that begins anew is not taken for written, and goes on while events fail.
    node.journal = kept_in(&node.folder.path().join("new"));
    node.ledger.lock().unwrap().is_broken = true;
    let sink = node.start("a", at(&postgres.url()));
    until_trouble(&sink, "it is broken").await;
    say(&node.journal, "anew");
    assert_eq!(until(&sink, |it| it.lines_written == 1).await.lines_lost, 0);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn what_is_gone_before_postgres_is_back_is_counted_as_lost_once() {
    let (mut postgres, node) = (Postgres::start().unwrap(), Node::new());
    say(&node.journal, "first");
    node.happen(5, &Event::default());
    let sink = node.start("a", at(&postgres.url()));
    until(&sink, written(1, 5)).await;
    postgres.kill().unwrap();
    until_trouble(&sink, "").await;
    say_much(&node.journal, 400);
    node.happen(20, &Event::default());
    node.ledger.lock().unwrap().forgotten = 25;
    let left = all(&node.journal, "").len() as u64;
    postgres.restart().unwrap();
    let status = until(&sink, |it| written(1 + left, 5)(it) && it.blocks_lost > 0).await;
    assert!(left < 400);
    assert_eq!((status.lines_lost, status.blocks_lost), (400 - left, 20));
    sink.stop().await;

    node.happen(3, &Event::default());
    node.ledger.lock().unwrap().forgotten = 27;
    say(&node.journal, "last");
    let status = until(&node.start("a", at(&postgres.url())), written(1, 1)).await;
    assert_eq!((status.lines_lost, status.blocks_lost), (0, 2));
}

fn authority() -> CertifiedIssuer<'static, KeyPair> {
    let mut params = CertificateParams::default();
    params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    CertifiedIssuer::self_signed(params, KeyPair::generate().unwrap()).unwrap()
}

fn demand_tls(postgres: &mut Postgres, authority: &CertifiedIssuer<'_, KeyPair>) {
    let key = KeyPair::generate().unwrap();
    let params = CertificateParams::new(["127.0.0.1".to_owned()]).unwrap();
    postgres
        .put(
            "server.crt",
            &params.signed_by(&key, authority).unwrap().pem(),
        )
        .unwrap();
    postgres.put("server.key", &key.serialize_pem()).unwrap();
    postgres.put("postgresql.auto.conf", "ssl = on").unwrap();
    let access = "hostssl all dctrl 127.0.0.1/32 trust\nhostssl all all 127.0.0.1/32 scram-sha-256";
    postgres.put("pg_hba.conf", access).unwrap();
    postgres.restart().unwrap();
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn postgres_gets_rows_only_with_the_right_password_and_certificate() {
    let (mut postgres, node) = (Postgres::start().unwrap(), Node::new());
    let file = |name: &str, text: &str| {
        let path = node.folder.path().join(name);
        fs::write(&path, text).unwrap();
        Some(path)
    };
    let (ours, url) = (authority(), postgres.url());
    let trusting = |url: &str| Database {
        authority: file("ours.pem", &ours.pem()),
        ..at(url)
    };
    say(&node.journal, "one");
    let sink = node.start("no-tls", trusting(&url));
    until_trouble(&sink, "does not support TLS").await;
    sink.stop().await;

    demand_tls(&mut postgres, &ours);
    let misnamed = url.replace("127.0.0.1", "localhost") + "?hostaddr=127.0.0.1";
    let stranger = Database {
        authority: file("other.pem", &authority().pem()),
        ..at(&url)
    };
    for (name, database, trouble) in [
        ("stranger", stranger, "certificate"),
        (
            "web",
            at(&format!("{url}?sslmode=verify-full")),
            "certificate",
        ),
        ("name", trusting(&misnamed), "not valid for name"),
        (
            "plain",
            at(&format!("{url}?sslmode=disable")),
            "no encryption",
        ),
    ] {
        until_trouble(&node.start(name, database), trouble).await;
    }
    until(&node.start("near", at(&url)), written(1, 0)).await;

    let role = "CREATE ROLE bob LOGIN PASSWORD 'hush right'; GRANT SELECT, INSERT ON dctrl_logs, dctrl_events TO bob";
    postgres.ask(role).unwrap();
    let bob = Database {
        password_file: file("password", "hush wrong"),
        ..trusting(&url.replace("dctrl@", "bob@"))
    };
    let sink = node.start("bob", bob);
    until_trouble(&sink, "password authentication failed").await;
    let tries = || {
        postgres
            .log()
            .unwrap()
            .matches("password authentication failed")
            .count()
    };
    until(&sink, |_| tries() >= 3).await;
    file("password", "hush right\r\n");
    until(&sink, written(1, 0)).await;
    assert_eq!(
        postgres
            .ask("SELECT node FROM dctrl_logs ORDER BY 1")
            .unwrap(),
        "bob\nnear"
    );
    assert_eq!(all(&node.said, "\"authentication failed\"").len(), 1);
    assert!(all(&node.said, "hush").is_empty());
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn an_insert_that_postgres_sits_on_is_given_up_and_does_not_land_later() {
    let (postgres, node) = (Postgres::start().unwrap(), Node::new());
    let sink = node.start("a", at(&postgres.url()));
    say(&node.journal, "first");
    until(&sink, written(1, 0)).await;
    // The next insert outlasts the server's own time limit, and the client's.
    let stall = "DROP INDEX dctrl_logs_position; CREATE SEQUENCE tries; \
        CREATE FUNCTION stall() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN \
        IF nextval('tries') = 1 THEN PERFORM pg_sleep(99); END IF; RETURN NEW; \
        EXCEPTION WHEN query_canceled THEN PERFORM pg_sleep(3); RETURN NEW; END $$; \
        CREATE TRIGGER stall BEFORE INSERT ON dctrl_logs FOR EACH ROW EXECUTE FUNCTION stall()";
    postgres.ask(stall).unwrap();
    say(&node.journal, "second");
    until(&sink, written(2, 0)).await;
    let links = "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'dctrl'";
    until(&sink, |_| postgres.ask(links).unwrap() == "1").await;
    assert_eq!(postgres.ask(COUNTS).unwrap(), "2|2\n0|0");
    assert_eq!(all(&node.said, "\"did not answer\"").len(), 1);
}
