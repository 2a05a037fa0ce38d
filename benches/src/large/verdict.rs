//! Compares what was measured at the two sizes with the targets.

use std::time::Duration;

use serde::Serialize;

/// So much may be added to a limit for the noise of short times, in milliseconds.
const NOISE_MS: f64 = 2.0;
/// Of a page that shows one screenful.
const P99_MS_MAX: f64 = 100.0;
const MEMORY_MB_MAX: f64 = 300.0;

/// Several measurements of one thing.
#[derive(Debug, Default)]
pub(super) struct Times(pub(super) Vec<Duration>);

impl Times {
    pub(super) fn ms(&self, percent: usize) -> f64 {
        let mut sorted = self.0.clone();
        sorted.sort_unstable();
        let rank = (sorted.len() * percent).div_ceil(100).saturating_sub(1);
        sorted
            .get(rank)
            .map_or(0.0, |took| took.as_secs_f64() * 1000.0)
    }
}

/// One line of the result.
#[derive(Debug, Serialize)]
pub(super) struct Row {
    name: String,
    unit: &'static str,
    small: f64,
    large: f64,
    /// What `large` may be.
    limit: f64,
    pub(super) ok: bool,
}

impl Row {
    fn new(name: String, unit: &'static str, [small, large]: [f64; 2], limit: f64) -> Self {
        let rounded = |number: f64| (number * 10.0).round() / 10.0;
        Self {
            name,
            unit,
            small: rounded(small),
            large: rounded(large),
            limit: rounded(limit),
            ok: large <= limit,
        }
    }

    /// Something whose median may be this many times as long in the large federation.
    pub(super) fn growth(name: &str, times: &[Times; 2], factor: f64) -> Self {
        let medians = times.each_ref().map(|one| one.ms(50));
        Self::new(
            name.to_owned(),
            "ms",
            medians,
            medians[0] * factor + NOISE_MS,
        )
    }

    /// Something that may take this long in the large federation.
    pub(super) fn within(name: &str, times: &[Times; 2], limit_ms: f64) -> Self {
        let medians = times.each_ref().map(|one| one.ms(50));
        Self::new(name.to_owned(), "ms", medians, limit_ms)
    }

    pub(super) fn screenful(name: &str, times: &[Times; 2]) -> [Self; 2] {
        let p99 = times.each_ref().map(|one| one.ms(99));
        [
            Self::growth(name, times, 2.0),
            Self::new(format!("{name}, p99"), "ms", p99, P99_MS_MAX),
        ]
    }

    /// Purchases while something else runs, and those in the large federation at rest.
    pub(super) fn purchase(name: &str, meanwhile: &[Times; 2], at_rest: &Times) -> Self {
        let medians = meanwhile.each_ref().map(|one| one.ms(50));
        Self::new(
            format!("a purchase during {name}"),
            "ms",
            medians,
            at_rest.ms(50) * 2.0 + NOISE_MS,
        )
    }

    pub(super) fn memory(name: &str, megabytes: [f64; 2]) -> Self {
        Self::new(format!("memory {name}"), "MB", megabytes, MEMORY_MB_MAX)
    }
}

impl std::fmt::Display for Row {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self {
            name,
            unit,
            small,
            large,
            limit,
            ok,
        } = self;
        write!(
            f,
            "{small:9.1} {large:9.1} {unit} {:5.1} times  {name}",
            large / small.max(0.1)
        )?;
        if !ok {
            write!(f, "  MISS: more than {limit} {unit}")?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn times(small: &[u64], large: &[u64]) -> [Times; 2] {
        [small, large].map(|all| Times(all.iter().copied().map(Duration::from_millis).collect()))
    }

    #[test]
    fn a_page_misses_by_its_growth_or_by_its_slowest_answers() {
        let verdicts =
            |large| Row::screenful("page", &times(&[10, 10, 500], large)).map(|row| row.ok);
        assert_eq!(verdicts(&[22, 22, 100]), [true, true]);
        assert_eq!(verdicts(&[23, 23, 100]), [false, true]);
        assert_eq!(verdicts(&[10, 10, 101]), [true, false]);
    }
}
