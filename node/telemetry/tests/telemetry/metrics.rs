use std::collections::BTreeSet;

use dctrl_telemetry::{Figures, SinkStatus, count_action, metrics};
use serde_json::Value;

fn figures() -> Figures {
    let name = str::to_owned;
    count_action("Vend", false);
    Figures {
        applied_height: 12,
        final_height: u64::MAX,
        peers: vec![(name("bob"), true, 3), (name("bob"), true, 3)],
        actor_lag_ms: vec![(name("engine"), 1500)],
        machines: vec![(name("a\"} 1\n\\"), true)],
        stock: vec![(name("mate"), name("1"), 7)],
        readings: vec![(name("mate"), name("cold"), -4.5)],
        addons: vec![(name("camera"), false, 2)],
        sink: Some(SinkStatus::default()),
        ..Figures::default()
    }
}

#[test]
fn figures_and_a_bounded_number_of_actions_become_series() {
    let figures = figures();
    count_action("Restock", true);
    (0..1000).for_each(|at| count_action(&format!("Made{at}"), false));
    count_action("Restock", true);
    let text = metrics(&figures);
    for line in [
        "dctrl_applied_height 12",
        r#"dctrl_peer_forked{peer="bob"} 1"#,
        r#"dctrl_actor_lag_seconds{actor="engine"} 1.5"#,
        r#"dctrl_machine_sells{machine="a\"} 1\n\\"} 1"#,
        r#"dctrl_sensor_reading{machine="mate",sensor="cold"} -4.5"#,
        r#"dctrl_addon_restarts_total{addon="camera"} 2"#,
        r#"dctrl_actions_total{action="Restock",outcome="refused"} 2"#,
        r#"dctrl_actions_total{action="other",outcome="applied"} 746"#,
        "dctrl_database_up 1",
        "# EOF",
    ] {
        assert_eq!(
            text.lines().filter(|it| *it == line).count(),
            1,
            "{line}\n{text}"
        );
    }
    assert!(!text.contains("dctrl_process_resident_memory_bytes 0"));
    let bare = metrics(&Figures::default());
    assert!(!bare.contains("dctrl_peer") && !bare.contains("dctrl_database"));
}

fn names(text: &str) -> BTreeSet<&str> {
    let words = text.split(|it: char| !it.is_ascii_lowercase() && it != '_');
    words.filter(|word| word.starts_with("dctrl_")).collect()
}

#[test]
fn the_dashboard_shows_each_metric_and_none_that_does_not_exist() {
    let text = metrics(&figures());
    let series: Vec<&str> = text.lines().filter(|it| !it.starts_with('#')).collect();
    let dashboard = include_str!("../../dashboard.json");
    assert_eq!(names(dashboard), names(&series.join("\n")));
    let dashboard: Value = serde_json::from_str(dashboard).unwrap();
    for panel in dashboard["panels"].as_array().unwrap() {
        assert_eq!(panel["datasource"]["uid"], "${source}");
    }
}
