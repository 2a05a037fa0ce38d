//! Door, drop, tilt and coin: changes that are seen, debounced and passed on.
//!
//! Each source runs on its own thread and sends [`Report`]s; the state machine
//! numbers and journals them. A source is lines of a GPIO chip, or for tests and
//! drivers of other hardware a FIFO or file of lines `<sensor> <value>`.
//!
//! Deliberately absent: what a change means.

mod debounce;
pub(crate) mod gauge;

use std::fs::File;
use std::io::{Read, Seek, SeekFrom};
use std::os::fd::AsFd;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::{self, JoinHandle};
use std::time::Duration;

pub use debounce::Debouncer;

use crate::actuator::{ActuatorError, Chip, Input, Level};
use crate::clock;
use crate::machine::Report;
use crate::waiting::{self, STOP_POLL};

/// Pause between two polls of a plain file, which cannot be waited on.
const FILE_POLL: Duration = Duration::from_millis(5);
/// Longest line of a FIFO or file, bytes.
const LINE_BYTES_MAX: usize = 256;
/// Longest name of a sensor, bytes.
const NAME_BYTES_MAX: usize = 32;

/// Where changes come from.
#[derive(Debug, Clone)]
pub enum Source {
    /// Lines of a GPIO chip; high is 1.
    Gpio {
        /// The chip.
        chip: Chip,
        /// Each sensor's name, and the offset of its line.
        lines: Vec<(String, u32)>,
    },
    /// A FIFO or file of lines `<sensor> <value>`.
    Lines(PathBuf),
}

/// Why a source cannot be read.
#[derive(Debug, thiserror::Error)]
pub enum SensorError {
    /// The FIFO or file cannot be read.
    #[error("sensor source {path}: {source}")]
    Io {
        /// Its path.
        path: PathBuf,
        /// The operating system's error.
        source: std::io::Error,
    },
    /// The GPIO line cannot be read.
    #[error(transparent)]
    Line(#[from] ActuatorError),
}

/// Receives a report. Returns false to stop the source.
pub type Deliver = Box<dyn Fn(Report) -> bool + Send>;

/// Reads a source on a thread of its own until `stop` is set.
///
/// # Errors
/// If the source cannot be opened.
pub fn start(
    source: &Source,
    quiet_ms: u64,
    stop: Arc<AtomicBool>,
    deliver: Deliver,
) -> Result<JoinHandle<()>, SensorError> {
    let mut watch = Watch {
        debouncer: Debouncer::new(quiet_ms),
        stop,
        deliver,
        is_wanted: true,
    };
    match source {
        Source::Gpio { chip, lines } => {
            let inputs = lines.iter().map(|(_, line)| Input::open(chip, *line, None));
            let mut inputs = inputs.collect::<Result<Vec<_>, _>>()?;
            let sensors: Vec<String> = lines.iter().map(|(name, _)| name.clone()).collect();
            Ok(thread::spawn(move || {
                if let Err(error) = watch.gpio(&sensors, &mut inputs) {
                    tracing::error!(error, "the lines of sensors or buttons are lost");
                }
            }))
        }
        Source::Lines(path) => {
            let mut file = open_lines(path)?;
            Ok(thread::spawn(move || {
                if let Err(error) = watch.lines(&mut file) {
                    tracing::error!(%error, "the sensor source is lost");
                }
            }))
        }
    }
}

/// A file is read from its present end on, a FIFO from what is written to it.
fn open_lines(path: &Path) -> Result<File, SensorError> {
    let io = |source| SensorError::Io {
        path: path.to_owned(),
        source,
    };
    let mut file = waiting::open(path).map_err(io)?;
    if file.metadata().map_err(io)?.is_file() {
        file.seek(SeekFrom::End(0)).map_err(io)?;
    }
    Ok(file)
}

struct Watch {
    debouncer: Debouncer,
    stop: Arc<AtomicBool>,
    deliver: Deliver,
    is_wanted: bool,
}

/// All times are by [`clock::monotonic`].
impl Watch {
    fn goes_on(&self) -> bool {
        self.is_wanted && !self.stop.load(Ordering::Relaxed)
    }

    /// How long the thread may sleep if nothing happens.
    fn timeout(&self) -> Duration {
        let due = self
            .debouncer
            .due_ms()
            .map_or(Duration::MAX, Duration::from_millis);
        due.saturating_sub(clock::monotonic()).min(STOP_POLL)
    }

    fn settle(&mut self, at: Duration) {
        for (sensor, value) in self.debouncer.settle(milliseconds(at)) {
            self.pass(sensor, value, at);
        }
    }

    fn feed(&mut self, sensor: &str, value: i64, at: Duration) {
        if let Some(value) = self.debouncer.feed(sensor, value, milliseconds(at)) {
            self.pass(sensor.to_owned(), value, at);
        }
    }

    fn pass(&mut self, sensor: String, value: i64, at: Duration) {
        let age_ms = milliseconds(clock::monotonic().saturating_sub(at));
        self.is_wanted &= (self.deliver)(Report {
            sensor,
            value,
            observed_at_ms: clock::now().wall_ms.saturating_sub(age_ms),
            ..Report::default()
        });
    }

    /// Edges count with the kernel's times, so that bounces are bounces and two coins
    /// are two, however late this thread gets to them.
    fn gpio(&mut self, sensors: &[String], inputs: &mut [Input]) -> Result<(), String> {
        while self.goes_on() {
            let (mut edges, mut levels) = (Vec::new(), Vec::new());
            for (sensor, input) in sensors.iter().zip(inputs.iter_mut()) {
                // The level has the last word: the kernel drops edges that are too many.
                let (at, level) = (clock::monotonic(), input.level()?);
                let new = input.edges()?;
                if new.last().is_none_or(|edge| edge.at < at) {
                    levels.push((sensor, level, at));
                }
                edges.extend(new.into_iter().map(|edge| (sensor, edge)));
            }
            edges.sort_by_key(|(_, edge)| edge.at);
            for (sensor, edge) in edges {
                self.settle(edge.at);
                self.feed(sensor, i64::from(edge.to == Level::High), edge.at);
            }
            for (sensor, level, at) in levels {
                self.feed(sensor, i64::from(level == Level::High), at);
            }
            Input::wait(inputs, self.timeout())?;
        }
        Ok(())
    }

    fn lines(&mut self, file: &mut File) -> std::io::Result<()> {
        let mut unfinished = Vec::new();
        let mut chunk = [0; 4096];
        while self.goes_on() {
            self.settle(clock::monotonic());
            match file.read(&mut chunk) {
                Ok(0) => thread::sleep(FILE_POLL),
                Ok(length) => {
                    unfinished.extend_from_slice(&chunk[..length]);
                    self.take_lines(&mut unfinished);
                }
                Err(error) if error.kind() == std::io::ErrorKind::WouldBlock => {
                    waiting::readable([file.as_fd()], self.timeout())?;
                }
                Err(error) => return Err(error),
            }
        }
        Ok(())
    }

    fn take_lines(&mut self, waiting: &mut Vec<u8>) {
        while let Some(end) = waiting.iter().position(|byte| *byte == b'\n') {
            let line: Vec<u8> = waiting.drain(..=end).collect();
            match parse(&line) {
                Some((sensor, value)) => self.feed(&sensor, value, clock::monotonic()),
                None => tracing::warn!("a line of the sensor source is malformed"),
            }
        }
        if waiting.len() > LINE_BYTES_MAX {
            tracing::warn!("a line of the sensor source is too long");
            waiting.clear();
        }
    }
}

fn milliseconds(time: Duration) -> u64 {
    u64::try_from(time.as_millis()).unwrap_or(u64::MAX)
}

/// `<sensor> <value>`, with a sensor of lower-case letters, digits and dashes.
fn parse(line: &[u8]) -> Option<(String, i64)> {
    let line = std::str::from_utf8(line).ok()?.trim_end();
    let (sensor, value) = line.split_once(' ')?;
    let plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    let named = !sensor.is_empty() && sensor.len() <= NAME_BYTES_MAX && sensor.chars().all(plain);
    Some((sensor.to_owned(), value.parse().ok()?)).filter(|_| named)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_malformed_line_of_a_source_is_no_report() {
        assert_eq!(parse(b"door 1\n"), Some(("door".to_owned(), 1)));
        assert_eq!(
            parse(b"temperature -12\r\n"),
            Some(("temperature".to_owned(), -12))
        );
        for bad in ["door\n", " 1\n", "door x\n", "Door 1\n", "\n", "d d 1\n"] {
            assert_eq!(parse(bad.as_bytes()), None, "{bad:?}");
        }
        assert_eq!(parse(&[0xff, b' ', b'1', b'\n']), None);
    }

    #[test]
    fn lines_written_to_a_file_become_reports_in_order() {
        use std::io::Write;
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("lines");
        std::fs::write(&path, "door 9\n").unwrap();
        let (to, from) = std::sync::mpsc::channel();
        let stop = Arc::new(AtomicBool::new(false));
        let deliver: Deliver = Box::new(move |report| to.send(report).is_ok());
        let thread = start(&Source::Lines(path.clone()), 5, stop.clone(), deliver).unwrap();
        let mut file = File::options().append(true).open(&path).unwrap();
        file.write_all(b"door 1\ntilt").unwrap();
        file.write_all(b" 7\nnonsense\ncoin 2\n").unwrap();
        for expected in [("door", 1), ("tilt", 7), ("coin", 2)] {
            let report = from.recv_timeout(Duration::from_secs(5)).unwrap();
            assert_eq!((report.sensor.as_str(), report.value), expected);
        }
        stop.store(true, Ordering::Relaxed);
        thread.join().unwrap();
        assert!(from.try_recv().is_err());
    }
}
