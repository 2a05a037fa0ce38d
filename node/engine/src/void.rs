//! What a node does when applying a block panics: it names the step that is to blame and stops, or
//! voids that step if its operator has agreed. [`dctrl_ledger::void`] explains why that is safe.

use std::{
    collections::BTreeSet,
    fs, io,
    path::{Path, PathBuf},
    sync::LazyLock,
};

use bytes::Bytes;
use dctrl_consensus::Block;
use dctrl_ledger::{BlockInput, Signatures, StateRead, void};

use crate::pipeline::PipelineError;

/// The steps that this node's operator allows to be voided, one on each line of a file.
#[derive(Clone, Debug)]
pub struct Approvals(PathBuf);

impl Approvals {
    /// The approvals in this log folder.
    pub fn in_folder(log: &Path) -> Self {
        Self(log.join("void.txt"))
    }

    /// The file that lists them.
    #[must_use]
    pub fn path(&self) -> &Path {
        &self.0
    }

    /// The approved steps. A missing file approves nothing.
    ///
    /// # Errors
    /// If the file cannot be read.
    pub fn read(&self) -> io::Result<BTreeSet<String>> {
        match fs::read_to_string(&self.0) {
            Ok(text) => Ok(text.split_whitespace().map(str::to_owned).collect()),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(BTreeSet::new()),
            Err(error) => Err(error),
        }
    }

    /// The note that lets `block` be applied without a panic.
    ///
    /// # Errors
    /// If a step would have to be voided that is not approved, or if voiding does not help.
    pub(crate) fn note_for(
        &self,
        block: &Block,
        state: &dyn StateRead,
        signatures: &dyn Signatures,
    ) -> Result<Vec<Bytes>, PipelineError> {
        let height = block.index;
        // A block that was fetched is final, so a quorum has applied it as it is.
        if block.transactions.iter().any(|one| one.origin.is_none()) {
            return Err(PipelineError::PanickedAlone { height });
        }
        let approved = self.read().unwrap_or_else(|error| {
            tracing::error!(%error, "cannot read {}", self.0.display());
            BTreeSet::new()
        });
        let transactions: Vec<&[u8]> = block.transactions.iter().map(|it| &it.bytes[..]).collect();
        let input = BlockInput {
            height,
            time_ms: block.time.as_millis(),
            transactions: &transactions,
        };
        let mut voided = BTreeSet::new();
        loop {
            match void::search(state, &input, signatures, &voided) {
                void::Finding::Applies if !voided.is_empty() => {
                    return Ok(void::note(&voided).map(Bytes::from).into());
                }
                void::Finding::Culprit(step) if approved.iter().any(|it| covers(it, &step)) => {
                    tracing::warn!(height, step, "voiding a step that panics, as approved");
                    voided.insert(step);
                }
                void::Finding::Culprit(step) => {
                    return Err(PipelineError::Panicked {
                        height,
                        step,
                        approved,
                    });
                }
                _ => return Err(PipelineError::PanickedAlone { height }),
            }
        }
    }
}

/// An approval names one step, or all of a kind, such as `action/promise.edit`.
fn covers(approval: &str, step: &str) -> bool {
    (step.strip_prefix(approval)).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// Points out approvals that did not help, since one of them may have been mistyped.
pub(crate) fn mismatch(approved: &BTreeSet<String>) -> String {
    if approved.is_empty() {
        return String::new();
    }
    let steps: Vec<&str> = approved.iter().map(String::as_str).collect();
    format!(
        ". What is approved so far does not cover this step: {}",
        steps.join(", ")
    )
}

/// Runs `work` on the state. For tests of the way out, `DCTRL_PANIC_AT=KEY` plants a fault: reading
/// that row panics.
pub(crate) fn with_planted_fault<T>(
    state: &dyn StateRead,
    work: impl FnOnce(&dyn StateRead) -> T,
) -> T {
    static KEY: LazyLock<Option<String>> = LazyLock::new(|| std::env::var("DCTRL_PANIC_AT").ok());
    match &*KEY {
        Some(key) => work(&Planted { state, key }),
        None => work(state),
    }
}

struct Planted<'s> {
    state: &'s dyn StateRead,
    key: &'s str,
}

impl StateRead for Planted<'_> {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        assert!(key != self.key.as_bytes(), "planted by DCTRL_PANIC_AT");
        self.state.get(key)
    }

    fn scan(&self, prefix: &[u8], after: Option<&[u8]>, limit: usize) -> Vec<(Vec<u8>, Vec<u8>)> {
        self.state.scan(prefix, after, limit)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_approval_covers_its_step_or_its_whole_kind() {
        assert!(covers("action/site.set/0a", "action/site.set/0a"));
        assert!(covers("action/site.set", "action/site.set/0a"));
        assert!(!covers("action/site.set/0", "action/site.set/0a"));
        assert!(!covers("action/site", "action/site.set/0a"));
    }

    #[test]
    fn a_node_that_stops_again_shows_the_approvals_that_do_not_match() {
        let error = PipelineError::Panicked {
            height: 5,
            step: "block/doors".to_owned(),
            approved: ["block/door".to_owned()].into(),
        };
        assert!(
            error
                .to_string()
                .ends_with("does not cover this step: block/door")
        );
    }
}
