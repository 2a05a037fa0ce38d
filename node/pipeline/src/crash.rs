//! Crash points at which a test can stop a node between two operations.

/// The crash points of this crate.
pub const CRASH_POINTS: &[&str] = &[
    // A batch is durable, and the world does not know yet; and knows.
    "node.acknowledge.before",
    "node.acknowledge.after",
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_crash_point_of_this_crate_stands_in_the_code() {
        let code = include_str!("settle.rs");
        for name in CRASH_POINTS {
            assert!(code.contains(&format!("\"{name}\"")), "{name}");
        }
    }
}
