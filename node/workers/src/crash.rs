//! The crash points at which a test can stop a process that runs workers. See `dctrl_host::crash`.

/// The crash points of this crate.
pub const CRASH_POINTS: &[&str] = &[
    // The event log.
    "effects.log.segment_made",
    "effects.log.half_written",
    "effects.log.written",
    "effects.log.synced",
    "effects.log.torn_line_cut",
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_crash_point_stands_in_the_code_that_writes_the_file() {
        let code = include_str!("event_logger/segment.rs");
        for name in CRASH_POINTS {
            assert!(code.contains(&format!("(\"{name}\"")), "{name}");
        }
        let points = code.matches("dctrl_host::crash::").count();
        assert_eq!(points, CRASH_POINTS.len(), "one is in no list");
    }
}
