//! The crash points at which a test can stop a process that watches bitcoin. See
//! `dctrl_host::crash`.

/// The crash points of this crate.
pub const CRASH_POINTS: &[&str] = &[
    // The last block of the chain that was dealt with.
    "effects.cursor.half_written",
    "effects.cursor.written",
    "effects.cursor.named",
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_crash_point_stands_in_the_code_that_writes_the_file() {
        let code = include_str!("notifier/cursor.rs");
        for name in CRASH_POINTS {
            assert!(code.contains(&format!("(\"{name}\"")), "{name}");
        }
        let points = code.matches("dctrl_host::crash::").count();
        assert_eq!(points, CRASH_POINTS.len(), "one is in no list");
    }
}
