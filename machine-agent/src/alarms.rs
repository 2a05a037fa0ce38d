//! What the values of sensors mean: which are reported, which are an alarm, and which stop sales.
//! Pure: time is an argument.

#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use crate::config::SensorConfig;
use crate::machine::Report;

/// Without bounds of their own, these are an alarm while they are not 0.
const USUAL: [&str; 3] = ["tilt", "door", "jam"];

struct Gauge {
    row: SensorConfig,
    value: Option<i64>,
    outside_since_ms: Option<u64>,
}

impl Gauge {
    fn unit(&self) -> i64 {
        10_i64.pow(self.row.decimals)
    }

    fn is_plain(&self) -> bool {
        self.row.above.or(self.row.below).is_none()
            && self.row.file.is_none()
            && self.row.unit.is_none()
    }

    /// An alarm ends half a unit inside the bounds, so that a value on them does not flutter.
    fn is_outside(&self, value: i64, is_alarm: bool) -> bool {
        let margin = if is_alarm { self.unit() / 2 } else { 0 };
        (self.is_plain() && value != 0)
            || self
                .row
                .above
                .is_some_and(|above| value > above * self.unit() - margin)
            || self
                .row
                .below
                .is_some_and(|below| value < below * self.unit() + margin)
    }

    fn report(&self, now_ms: u64) -> Option<Report> {
        let (value, name) = (self.value?, &self.row.name);
        let shown = match self.row.decimals {
            _ if self.is_plain() => {
                let words = if name == "door" {
                    ["closed", "open"]
                } else {
                    ["off", "on"]
                };
                words[usize::from(value != 0)].to_owned()
            }
            0 => value.to_string(),
            _ => format!("{:.1}", value as f64 / self.unit() as f64),
        };
        Some(Report {
            sensor: name.clone(),
            value,
            decimals: Some(self.row.decimals).filter(|decimals| *decimals > 0),
            words: format!(
                "{name} is {shown} {}",
                self.row.unit.as_deref().unwrap_or_default()
            )
            .trim_end()
            .to_owned(),
            alarm: self
                .outside_since_ms
                .is_some_and(|since| now_ms >= since + self.row.for_s * 1000),
            ..Report::default()
        })
    }
}

/// The alarm state of a machine's sensors, readers and drivers. Its reports have no timestamp yet.
pub struct Alarms {
    gauges: BTreeMap<String, Gauge>,
    reported: BTreeMap<String, Report>,
}

impl Alarms {
    /// Creates the alarms from the rows of `[[sensor]]`.
    #[must_use]
    pub fn new(rows: &[SensorConfig]) -> Self {
        let usual = USUAL.map(|name| SensorConfig {
            name: name.to_owned(),
            ..SensorConfig::default()
        });
        let gauge = |row: &SensorConfig| {
            (
                row.name.clone(),
                Gauge {
                    row: row.clone(),
                    value: None,
                    outside_since_ms: None,
                },
            )
        };
        Self {
            gauges: usual.iter().chain(rows).map(gauge).collect(),
            reported: BTreeMap::new(),
        }
    }

    /// Converts a raw reading to its logical value, inverting it for an active-low sensor.
    #[must_use]
    pub fn meant(&self, sensor: &str, shown: i64) -> i64 {
        if self
            .gauges
            .get(sensor)
            .is_some_and(|gauge| gauge.row.active_low)
        {
            i64::from(shown == 0)
        } else {
            shown
        }
    }

    /// Records a logical value. One with decimals is reported once it has moved by a whole unit.
    pub fn feed(&mut self, now_ms: u64, sensor: &str, value: i64) -> Option<Report> {
        let is_watched = |gauge: &&mut Gauge| {
            !gauge.is_plain() || gauge.row.stops_sales || USUAL.contains(&sensor)
        };
        let Some(gauge) = self.gauges.get_mut(sensor).filter(is_watched) else {
            return Some(Report {
                sensor: sensor.to_owned(),
                value,
                ..Report::default()
            });
        };
        let reported = self.reported.get(sensor).filter(|_| gauge.value.is_some());
        let is_outside = gauge.is_outside(value, reported.is_some_and(|reported| reported.alarm));
        gauge.value = Some(value);
        gauge.outside_since_ms = is_outside.then(|| gauge.outside_since_ms.unwrap_or(now_ms));
        let report = gauge.report(now_ms)?;
        let is_news = reported.is_none_or(|reported| {
            reported.alarm != report.alarm
                || reported.value.abs_diff(value) >= gauge.unit().unsigned_abs()
        });
        if is_news { self.emit(report) } else { None }
    }

    /// The alarms whose time has come.
    pub fn tick(&mut self, now_ms: u64) -> Vec<Report> {
        let outside = self
            .gauges
            .values()
            .filter(|gauge| gauge.outside_since_ms.is_some());
        let values: Vec<_> = outside
            .filter_map(|gauge| Some((gauge.row.name.clone(), gauge.value?)))
            .collect();
        values
            .iter()
            .filter_map(|(sensor, value)| self.feed(now_ms, sensor, *value))
            .collect()
    }

    /// Reports the status of a part without a value, such as a sensor that cannot be read.
    pub fn says(&mut self, part: &str, alarm: bool, words: String) -> Option<Report> {
        if let Some(gauge) = self.gauges.get_mut(part) {
            gauge.value = None;
        }
        self.emit(Report {
            sensor: part.to_owned(),
            value: alarm.into(),
            words,
            alarm,
            ..Report::default()
        })
    }

    fn emit(&mut self, report: Report) -> Option<Report> {
        let before = self.reported.insert(report.sensor.clone(), report.clone());
        (before.as_ref() != Some(&report)).then_some(report)
    }

    /// The last report of each part.
    #[must_use]
    pub fn all(&self) -> Vec<Report> {
        self.reported.values().cloned().collect()
    }

    /// Whether the machine may move.
    ///
    /// # Errors
    /// The message of an alarm that stops sales.
    pub fn interlock(&self) -> Result<(), String> {
        let locks = self.gauges.values().filter(|gauge| gauge.row.stops_sales);
        let alarm = locks
            .filter_map(|gauge| self.reported.get(&gauge.row.name))
            .find(|reported| reported.alarm);
        alarm.map_or(Ok(()), |reported| Err(reported.words.clone()))
    }
}
