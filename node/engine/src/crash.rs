//! The crash points at which a test can stop a node. See `dctrl_host::crash`.

/// The crash points of this crate.
pub const CRASH_POINTS: &[&str] = &[
    // By which the node knows its disk again.
    "node.mark.half_written",
    "node.mark.written",
    "node.mark.synced",
    "node.mark.named",
    "node.guard.half_written",
    "node.guard.written",
    "node.guard.synced",
    "node.guard.named",
    // The ballast.
    "node.ballast.before",
    "node.ballast.made",
    "node.ballast.removed",
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_crash_point_of_this_crate_stands_in_the_code() {
        let code = concat!(include_str!("disk.rs"), include_str!("disk_space.rs"));
        for name in CRASH_POINTS {
            assert!(code.contains(&format!("\"{name}\"")), "{name}");
        }
    }
}
