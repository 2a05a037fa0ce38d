//! What Prometheus reads. Each scrape is made anew, so what is gone leaves no series behind.

use std::{collections::BTreeMap, fs, sync::Mutex};

use prometheus_client::{
    collector::Collector,
    encoding::{DescriptorEncoder, EncodeMetric, text::encode},
    metrics::{counter::ConstCounter, gauge::ConstGauge},
    registry::Registry,
};

use crate::{Counts, SinkStatus, lock};

/// The `Content-Type` of [`metrics`].
pub const METRICS_TYPE: &str = "application/openmetrics-text; version=1.0.0; charset=utf-8";

/// Names of actions that are told apart, and their length. All further ones are `other`.
const ACTIONS_MAX: usize = 256;
const ACTION_BYTES_MAX: usize = 64;
/// Of one metric.
const SERIES_MAX: usize = 10_000;
/// The unit of times in `/proc`, on every Linux.
const TICKS_PER_SECOND: f64 = 100.0;

/// By name: those that were applied, and those that were refused.
static ACTIONS: Mutex<BTreeMap<String, [u64; 2]>> = Mutex::new(BTreeMap::new());

/// A snapshot of a node's metrics.
#[derive(Clone, Debug, Default)]
pub struct Figures {
    /// The last block that the ledger has applied.
    pub applied_height: u64,
    /// The last block that is final.
    pub final_height: u64,
    /// The consensus round.
    pub round: u64,
    /// Actions that wait to be ordered.
    pub pool: u64,
    /// Events of the consensus that are not ordered yet.
    pub undecided_events: u64,
    /// The number of open alerts.
    pub alerts: u64,
    /// Name, whether it has forked, and seconds since it was heard.
    pub peers: Vec<(String, bool, u64)>,
    /// How long each actor lets its messages wait.
    pub actor_lag_ms: Vec<(String, u64)>,
    /// Name, and whether it sells.
    pub machines: Vec<(String, bool)>,
    /// Machine, slot, and the items in it.
    pub stock: Vec<(String, String, u64)>,
    /// Machine, sensor, and what it read last.
    pub readings: Vec<(String, String, f64)>,
    /// Name, whether it is healthy, and its restarts.
    pub addons: Vec<(String, bool, u64)>,
    /// The total size of the files that this node holds.
    pub file_bytes: u64,
    /// The journal's line counts.
    pub log: Counts,
    /// The status of the database export, if there is one.
    pub sink: Option<SinkStatus>,
}

/// Counts an ordered action, for the whole process.
pub fn count_action(name: &str, refused: bool) {
    let mut actions = lock(&ACTIONS);
    let has_room = actions.len() < ACTIONS_MAX && name.len() <= ACTION_BYTES_MAX;
    let name = if has_room || actions.contains_key(name) {
        name
    } else {
        "other"
    };
    actions.entry(name.to_owned()).or_default()[usize::from(refused)] += 1;
}

/// The figures, the actions and what the process uses, as OpenMetrics text.
#[must_use]
pub fn metrics(figures: &Figures) -> String {
    let mut scrape = Scrape::default();
    scrape.node(figures);
    scrape.sites(figures);
    scrape.log(figures);
    scrape.process();
    let mut registry = Registry::with_prefix("dctrl");
    registry.register_collector(Box::new(scrape));
    let mut text = String::new();
    // A string takes all that is written to it.
    let _ = encode(&mut text, &registry);
    text
}

type Labels = Vec<(&'static str, String)>;
type Sample = Box<dyn Value>;

trait Value: EncodeMetric + std::fmt::Debug + Send + Sync {}
impl<T: EncodeMetric + std::fmt::Debug + Send + Sync> Value for T {}

fn gauge(value: impl TryInto<i64>) -> Sample {
    Box::new(ConstGauge::new(value.try_into().unwrap_or(i64::MAX)))
}

fn fraction(value: f64) -> Sample {
    Box::new(ConstGauge::new(value))
}

fn counter(value: u64) -> Sample {
    Box::new(ConstCounter::new(value))
}

fn by(label: &'static str, value: &str) -> Labels {
    vec![(label, value.to_owned())]
}

/// Name, help and series of each metric. Two series with the same labels would spoil a scrape.
#[derive(Debug, Default)]
struct Scrape(Vec<(&'static str, &'static str, BTreeMap<Labels, Sample>)>);

impl Scrape {
    fn one(&mut self, name: &'static str, help: &'static str, sample: Sample) {
        self.each(name, help, [(Vec::new(), sample)]);
    }

    fn each(
        &mut self,
        name: &'static str,
        help: &'static str,
        series: impl IntoIterator<Item = (Labels, Sample)>,
    ) {
        self.0
            .push((name, help, series.into_iter().take(SERIES_MAX).collect()));
    }

    fn node(&mut self, it: &Figures) {
        for (name, help, value) in [
            (
                "applied_height",
                "The last applied block.",
                it.applied_height,
            ),
            ("final_height", "The last final block.", it.final_height),
            ("round", "The round of the consensus.", it.round),
            ("pool_actions", "Actions that wait to be ordered.", it.pool),
            (
                "undecided_events",
                "Events not ordered yet.",
                it.undecided_events,
            ),
            ("alerts", "Open alerts.", it.alerts),
            ("file_bytes", "Files held at this node.", it.file_bytes),
        ] {
            self.one(name, help, gauge(value));
        }
        let forked = it.peers.iter().map(|it| (by("peer", &it.0), gauge(it.1)));
        self.each("peer_forked", "1 for a peer that has forked.", forked);
        let silent = it.peers.iter().map(|it| (by("peer", &it.0), gauge(it.2)));
        self.each(
            "peer_silent_seconds",
            "Since a peer was heard; a day at most.",
            silent,
        );
        let seconds = |ms: u64| -> Sample { Box::new(ConstGauge::new(ms as f64 / 1000.0)) };
        let lags = it
            .actor_lag_ms
            .iter()
            .map(|it| (by("actor", &it.0), seconds(it.1)));
        self.each("actor_lag_seconds", "How long messages wait.", lags);
        let actions = lock(&ACTIONS).clone();
        let series = actions.iter().flat_map(|(name, [applied, refused])| {
            let labels = |outcome| [by("action", name), by("outcome", outcome)].concat();
            [("applied", applied), ("refused", refused)].map(|it| (labels(it.0), counter(*it.1)))
        });
        self.each("actions", "Ordered actions.", series);
    }

    fn sites(&mut self, it: &Figures) {
        let at =
            |machine: &str, label, value: &str| [by("machine", machine), by(label, value)].concat();
        let sells = it
            .machines
            .iter()
            .map(|it| (by("machine", &it.0), gauge(it.1)));
        self.each("machine_sells", "1 for a machine that sells.", sells);
        let stock = it
            .stock
            .iter()
            .map(|it| (at(&it.0, "slot", &it.1), gauge(it.2)));
        self.each("stock_items", "Items in a slot.", stock);
        let readings = it
            .readings
            .iter()
            .map(|it| (at(&it.0, "sensor", &it.1), fraction(it.2)));
        self.each("sensor_reading", "What a sensor read last.", readings);
        let healthy = it.addons.iter().map(|it| (by("addon", &it.0), gauge(it.1)));
        self.each("addon_healthy", "1 for a healthy add-on.", healthy);
        let restarts = it
            .addons
            .iter()
            .map(|it| (by("addon", &it.0), counter(it.2)));
        self.each("addon_restarts", "Restarts of an add-on.", restarts);
    }

    fn log(&mut self, it: &Figures) {
        self.one("log_lines_kept", "Lines on the disk.", counter(it.log.kept));
        let left_out = counter(it.log.left_out);
        self.one("log_lines_left_out", "Lines not kept.", left_out);
        let Some(sink) = &it.sink else { return };
        let up = gauge(sink.trouble.is_none());
        self.one("database_up", "1 while the database is written to.", up);
        for (name, help, value) in [
            (
                "database_lines_written",
                "Rows of lines.",
                sink.lines_written,
            ),
            (
                "database_events_written",
                "Rows of events.",
                sink.events_written,
            ),
            (
                "database_lines_lost",
                "Lines gone or refused.",
                sink.lines_lost,
            ),
            ("database_events_lost", "Events refused.", sink.events_lost),
            (
                "database_blocks_lost",
                "Blocks gone unwritten.",
                sink.blocks_lost,
            ),
        ] {
            self.one(name, help, counter(value));
        }
    }

    /// As far as `/proc` shows.
    fn process(&mut self) {
        let read = |name| fs::read_to_string(format!("/proc/self/{name}")).unwrap_or_default();
        let number = |text: &str, word| text.split_whitespace().nth(word)?.parse::<u64>().ok();
        let (status, stat) = (read("status"), read("stat"));
        if let Some(kib) = status.split_once("VmRSS:").and_then(|it| number(it.1, 0)) {
            self.one(
                "process_resident_memory_bytes",
                "Memory in use.",
                gauge(kib << 10),
            );
        }
        // The name of the program comes before, in brackets, and may hold anything.
        let stat = stat.rsplit(')').next().unwrap_or_default();
        if let Some((user, system)) = number(stat, 11).zip(number(stat, 12)) {
            let seconds = ConstCounter::new((user + system) as f64 / TICKS_PER_SECOND);
            self.one("process_cpu_seconds", "Processor time.", Box::new(seconds));
        }
        if let Ok(files) = fs::read_dir("/proc/self/fd") {
            self.one("process_open_fds", "Open files.", gauge(files.count()));
        }
    }
}

impl Collector for Scrape {
    fn encode(&self, mut encoder: DescriptorEncoder<'_>) -> std::fmt::Result {
        for (name, help, series) in &self.0 {
            let Some(first) = series.values().next() else {
                continue;
            };
            let mut metric = encoder.encode_descriptor(name, help, None, first.metric_type())?;
            if series.contains_key(&Vec::new()) {
                first.encode(metric)?;
                continue;
            }
            for (labels, sample) in series {
                sample.encode(metric.encode_family(labels)?)?;
            }
        }
        Ok(())
    }
}
