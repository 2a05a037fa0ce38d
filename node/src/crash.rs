//! The points at which a test may stop a node. `dctrl_host::crash` explains how.

/// The crash points of all the crates in a node's process.
#[must_use]
pub fn all() -> Vec<&'static str> {
    [
        dctrl_engine::crash::CRASH_POINTS,
        dctrl_pipeline::CRASH_POINTS,
        dctrl_store::CRASH_POINTS,
        dctrl_bitcoin::CRASH_POINTS,
        dctrl_workers::CRASH_POINTS,
        dctrl_client::follow::CRASH_POINTS,
    ]
    .concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_crash_point_is_named_twice() {
        let all = all();
        let once: std::collections::BTreeSet<_> = all.iter().collect();
        assert_eq!(once.len(), all.len());
    }
}
