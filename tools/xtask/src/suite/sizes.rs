//! The sizes of a test run, and how long each may take.

/// The run that a check belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Size {
    /// A part of the standard run that needs no federation of processes.
    Quick,
    Standard,
    /// What CI runs after the standard run.
    Extended,
    Release,
}

/// The checks of extended stages that the standard run has instead, by the beginning of their
/// names. Between them they cross every layer.
pub(super) const STANDARD: &[&str] = &[
    "journey::kiosk",
    "journey::member",
    "sim::federation::runs_that_once_failed",
    "sim::whole::one_can",
    "system::agent_killed::",
    "system::fixture::one_voter",
    "system::node_lost::",
];

/// The checks of extended stages that only the release check has. CI has a quicker check of the
/// same, or else they test a simulation's own checks and not the product.
pub(super) const RELEASE: &[&str] = &[
    "ledger::cash::coins_a_fob_and_bitcoin_in_any_order",
    "ledger::released::growth::the_comparison_notices",
    "sim::grid::at_each_depth",
    "sim::insiders::planted",
    "sim::payouts::every_check_of_payouts_finds",
    "sim::whole::every_check_finds",
    "system::access::each_proof_of_everybody",
    "system::chaos::a_minute_of_every_fault",
    "system::chaos::blocks_undone",
    "system::rest::schemathesis_finds_no_fault_and_no_undocumented_answer_by_chance",
];

impl Size {
    /// The size of a check in a stage of this size.
    pub(super) fn of_check(self, name: &str) -> Self {
        match self {
            Self::Extended if STANDARD.iter().any(|it| name.starts_with(it)) => Self::Standard,
            Self::Extended if RELEASE.iter().any(|it| name.starts_with(it)) => Self::Release,
            size => size,
        }
    }

    /// Whether a run of this size has a check of that size.
    pub(super) fn includes(self, check: Self) -> bool {
        self == check
            || matches!(
                (self, check),
                (Self::Release, _) | (Self::Standard, Self::Quick)
            )
    }

    pub(super) fn flag(self) -> &'static str {
        match self {
            Self::Quick => "--quick",
            Self::Standard => "",
            Self::Extended => "--extended",
            Self::Release => "--release-check",
        }
    }

    /// How long the checks may take on two cores of a 2 GHz Xeon, once the tests are built.
    pub(super) fn budget_minutes(self) -> u64 {
        match self {
            Self::Quick | Self::Standard => 12,
            // What is left of CI's 45 minutes after the build and the standard run.
            Self::Extended => 19,
            Self::Release => 240,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Size::*;

    #[test]
    fn the_two_runs_of_ci_have_each_check_once_unless_it_is_for_a_release() {
        for check in [Quick, Standard, Extended] {
            assert_ne!(Standard.includes(check), Extended.includes(check));
            assert!(Release.includes(check));
        }
        assert!(!Standard.includes(Release) && !Extended.includes(Release));
        assert_eq!(Extended.of_check("journey::kiosk"), Standard);
        assert_eq!(Extended.of_check("journey::admin"), Extended);
        assert_eq!(Extended.of_check("sim::grid::at_each_depth"), Release);
    }
}
