use dctrl_telemetry::{Filter, Level, Line};

/// 2026-12-01 at noon.
const NOON_MS: u64 = 1_796_126_400_000;

#[test]
fn each_term_has_to_hold() {
    let fields = [("request_id", "r1"), ("why", "no \"Mate\" left")];
    let line = Line {
        number: 1,
        time_ms: NOON_MS - 3_600_000,
        level: Level::Warn,
        source: "dctrl_net::bus".to_owned(),
        message: "Die TÜR is open at http://a/b?c=d".to_owned(),
        fields: fields.map(|it| (it.0.to_owned(), it.1.to_owned())).into(),
    };
    let passes = |text: &str| Filter::parse(text, NOON_MS).unwrap().matches(&line);
    for text in [
        "",
        " OPEN\ttür mate net::bus http://a/b?c=d ",
        "\"tür is\" -\"is tür\" -closed",
        "level:info Level:WARN -level:error",
        "source:dctrl_net -source:net",
        r#"request_id=r1 why="no \"Mate\" left" -action=x"#,
        "since:2h until:30m since:999years",
        "since:2026-12-01 until:2026-12-02 since:2026-12-01T11:00 until:2026-12-01T11:00:01Z",
    ] {
        assert!(passes(text), "{text}");
    }
    for text in [
        "open closed",
        "-OPEN",
        "\"level:warn\"",
        "level:error",
        "source:bus",
        "request_id=r",
        "since:59m",
        "until:2026-12-01T11:00",
    ] {
        assert!(!passes(text), "{text}");
    }
}

#[test]
fn a_bad_filter_names_the_column_of_its_fault() {
    for (text, column, word) in [
        ("tür \"open", 5, "quote"),
        ("tür level:loud", 11, "warn"),
        ("since:yesterday", 7, "2h"),
        ("until:2026-02-30", 7, "2h"),
        ("until:ääääääää", 7, "2h"),
        ("a source: b", 10, "missing"),
        ("a -", 4, "missing"),
        ("a =b", 3, "field"),
        ("-since:1h", 1, "until"),
        (&"a ".repeat(33), 65, "32 terms"),
        (&"ä".repeat(1025), 1025, "1024"),
    ] {
        let bad = Filter::parse(text, NOON_MS).unwrap_err();
        assert!(
            bad.column == column && bad.message.contains(word),
            "{text}: {bad}"
        );
    }
}
