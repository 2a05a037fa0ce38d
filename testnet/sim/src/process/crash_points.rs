//! Named crash points at which a process is killed.

use std::cell::RefCell;
use std::collections::BTreeMap;

/// The crash points that processes pass, and those at which one is killed.
#[derive(Debug, Default)]
pub(crate) struct CrashPoints {
    passed: RefCell<BTreeMap<&'static str, u32>>,
    /// By crash point, at which of its passings.
    strikes: Vec<(&'static str, u32)>,
}

impl CrashPoints {
    /// With these strikes.
    pub(crate) fn new(strikes: impl Iterator<Item = (&'static str, u32)>) -> Self {
        Self {
            passed: RefCell::default(),
            strikes: strikes.collect(),
        }
    }

    /// Whether the process dies here.
    pub(crate) fn kills(&self, point: &'static str) -> bool {
        let mut passed = self.passed.borrow_mut();
        let passed = passed.entry(point).or_default();
        *passed += 1;
        self.strikes.contains(&(point, *passed))
    }

    pub(crate) fn passed(&self) -> Vec<&'static str> {
        self.passed.borrow().keys().copied().collect()
    }
}
