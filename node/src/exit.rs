//! The node's exit codes, which tell an operator or a service manager what to do next.
//!
//! | code | meaning | what helps |
//! | --- | --- | --- |
//! | 1 | anything else | the message |
//! | 65 | the data folder is damaged | `dctrl db check` says what fits |
//! | 70 | a block cannot be applied | the message; it may ask for `dctrl-node void` |
//! | 74 | the disk failed or is full | a sound disk with space; then a new start |
//!
//! A write or sync that failed is never tried again by the same process:
//! nobody knows what the disk holds before it is opened anew.

use std::io::Write;

use dctrl_engine::{boot::BootError, engine::EngineError, pipeline::PipelineError};
use dctrl_store::{Blame, StoreError};

use crate::run::RunError;

/// Any other failure.
pub const OTHER: u8 = 1;
/// The data folder is damaged.
pub const DAMAGED: u8 = 65;
/// A fault in the program keeps a block from being applied.
pub const PANICKED: u8 = 70;
/// The disk failed or is full.
pub const DISK_FAILED: u8 = 74;

/// Ends the process with exactly this code.
///
/// An ordinary exit destroys RocksDB's global objects, which aborts the process if another thread is
/// still using or closing the store. This one skips that. The store loses nothing by it, since all
/// that was acknowledged is in its journal.
pub fn now(code: u8) -> ! {
    // If nobody reads the output any more, there is nobody to report to.
    let _ = std::io::stdout().flush();
    signal_hook::low_level::exit(code.into())
}

/// The exit code for this error.
#[must_use]
pub fn code(error: &RunError) -> u8 {
    match error {
        RunError::Disk(_) | RunError::Space(_) => DISK_FAILED,
        RunError::Boot(error) | RunError::Engine(EngineError::Boot(error)) => of_boot(error),
        RunError::Engine(EngineError::Pipeline(error)) => match error {
            PipelineError::Store(error) => of_store(error),
            PipelineError::Panicked { .. } | PipelineError::PanickedAlone { .. } => PANICKED,
            PipelineError::Leaf => DAMAGED,
            _ => OTHER,
        },
        _ => OTHER,
    }
}

fn of_boot(error: &BootError) -> u8 {
    match error {
        BootError::Store(error) => of_store(error),
        BootError::Header { .. } | BootError::Restore(_) => DAMAGED,
        _ => OTHER,
    }
}

pub(crate) fn of_store(error: &StoreError) -> u8 {
    match error.blame() {
        Blame::Disk => DISK_FAILED,
        Blame::Damage => DAMAGED,
        Blame::Other => OTHER,
    }
}

#[cfg(test)]
mod tests {
    use std::{env, process::Command};

    use super::*;

    /// Stands in for RocksDB's global objects, whose destructors abort only about one exit in 600.
    struct AbortsWhenDropped;

    impl Drop for AbortsWhenDropped {
        fn drop(&mut self) {
            std::process::abort();
        }
    }

    #[test]
    fn the_process_ends_with_its_code_and_output_and_runs_no_destructor() {
        const IS_CHILD: &str = "DCTRL_TEST_IS_CHILD";
        thread_local!(static GLOBAL: AbortsWhenDropped = const { AbortsWhenDropped });
        if env::var_os(IS_CHILD).is_some() {
            GLOBAL.with(|_| print!("a last line without an end"));
            now(PANICKED);
        }
        let ended = Command::new(env::current_exe().unwrap())
            .args(["exit::tests::the_process_ends", "--nocapture"])
            .env(IS_CHILD, "1")
            .output()
            .unwrap();
        assert_eq!(ended.status.code(), Some(PANICKED.into()), "{ended:?}");
        assert!(ended.stdout.ends_with(b"a last line without an end"));
    }

    #[test]
    fn a_failed_disk_and_a_damaged_one_are_told_apart() {
        let failed = || StoreError::Journal {
            path: "journal".into(),
            source: std::io::Error::from_raw_os_error(5),
        };
        let damaged = StoreError::Damaged {
            what: "blocks",
            number: 7,
        };
        let pipeline = |error| RunError::Engine(EngineError::Pipeline(PipelineError::Store(error)));
        assert_eq!(code(&pipeline(failed())), DISK_FAILED);
        assert_eq!(
            code(&RunError::Boot(BootError::Store(failed()))),
            DISK_FAILED
        );
        assert_eq!(code(&pipeline(damaged)), DAMAGED);
        assert_eq!(code(&RunError::Panicked("thread".to_owned())), OTHER);
    }
}
