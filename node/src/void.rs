//! What a node does when applying a block panics: it names the step that is to blame and stops, or
//! voids that step if its operator has agreed. [`dctrl_ledger::void`] explains why that is safe.

use std::{
    collections::BTreeSet,
    fs, io,
    path::{Path, PathBuf},
    sync::LazyLock,
};

use anyhow::{Context, ensure};
use bytes::Bytes;
use clap::Args;
use dctrl_consensus::Block;
use dctrl_ledger::{BlockInput, Signatures, StateRead, void};
use dctrl_proto::action;

use crate::{config, pipeline::PipelineError};

/// The steps that this node's operator allows to be voided, one on each line of a file.
#[derive(Clone, Debug)]
pub(crate) struct Approvals(PathBuf);

impl Approvals {
    /// Those of the node with this log folder.
    pub(crate) fn in_folder(log: &Path) -> Self {
        Self(log.join("void.txt"))
    }

    fn read(&self) -> io::Result<BTreeSet<String>> {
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

/// The arguments of `dctrl-node void`.
#[derive(Debug, Args)]
pub struct VoidCommand {
    /// The step that the node named when it stopped, such as action/NAME/ID. Leave out the id to
    /// approve every step of that kind which panics. Without a step, the approvals are listed.
    step: Option<String>,
    /// Take the approval back.
    #[arg(long, requires = "step")]
    undo: bool,
    /// The configuration file.
    #[arg(long, env = "DCTRL_NODE_CONFIG")]
    config: PathBuf,
}

impl VoidCommand {
    /// Changes the approvals, and prints what to do next.
    ///
    /// # Errors
    /// If the step is not a step's name, or the file cannot be written.
    pub fn run(self) -> anyhow::Result<()> {
        let log = config::load(&self.config)?.log.dir;
        let approvals = Approvals::in_folder(&log);
        let file = || approvals.0.display().to_string();
        let mut steps = approvals.read().with_context(file)?;
        let Some(step) = self.step else {
            if steps.is_empty() {
                println!("Nothing is approved to be voided.");
            }
            steps.iter().for_each(|step| println!("{step}"));
            return Ok(());
        };
        let step = parse(&step)?;
        let said = if self.undo {
            ensure!(steps.remove(&step), "{step} is not approved");
            "The approval is taken back. Blocks in which the step was voided stay as they are."
                .to_owned()
        } else {
            let said = approved(&step);
            steps.insert(step);
            said
        };
        let text: String = steps.into_iter().map(|step| step + "\n").collect();
        fs::create_dir_all(&log).with_context(file)?;
        fs::write(&approvals.0, text).with_context(file)?;
        println!("{said}");
        Ok(())
    }
}

/// A step's name as somebody has copied it from a log.
fn parse(typed: &str) -> anyhow::Result<String> {
    let is_around = |it: char| it.is_whitespace() || "`'\"./".contains(it);
    let step = typed.trim_matches(is_around).to_ascii_lowercase();
    let parts: Vec<&str> = step.split('/').collect();
    let is_plain = |part: &&str| !part.is_empty() && part.bytes().all(|it| it.is_ascii_graphic());
    ensure!(
        void::KINDS.contains(&parts[0]) && parts.len() > 1 && parts.iter().all(is_plain),
        "{typed:?} is not the name of a step. Copy it from the end of the node's log: it begins \
         with action/, deadline/ or block/"
    );
    if let ["action", _, id @ ..] = parts.as_slice() {
        let is_id = |id: &str| id.len() == 64 && hex::decode(id).is_ok();
        ensure!(
            id.is_empty() || is_id(&id.join("/")),
            "an action's id has 64 hexadecimal digits. Copy the whole step from the end of the \
             node's log"
        );
    }
    Ok(step)
}

/// Says how far an approval reaches, and what comes next.
fn approved(step: &str) -> String {
    let what = match step.split_once('/') {
        // Not refused, since an action with a made-up name can panic, too.
        Some(("action", name)) if !name.contains('/') && action::find(name).is_err() => {
            format!("{step}. This program has no action named {name}, so check the spelling")
        }
        Some((kind @ ("action" | "deadline"), name)) if !name.contains('/') => {
            format!("every {kind} {name} that panics, now or later")
        }
        _ => step.to_owned(),
    };
    format!(
        "Approved: {what}. Start the node again. The federation goes on when a quorum of nodes \
         has voided the same step."
    )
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
    fn a_step_may_be_copied_with_what_surrounds_it() {
        let step = format!("action/site.set/{}", "0a".repeat(32));
        let copied = format!(" `{}`.\r\n", step.to_uppercase());
        assert_eq!(parse(&copied).unwrap(), step);
        for wrong in ["", "action", "action//0a", "site.set/0a", "action/a b"] {
            assert!(parse(wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn a_step_that_was_cut_short_is_refused_or_shown_to_mean_the_whole_kind() {
        let said = |typed| parse(typed).map_or_else(|it| it.to_string(), |it| approved(&it));
        assert!(said("action/site.set/0a0a").contains("64 hexadecimal digits"));
        assert!(said("action/site").contains("This program has no action named site"));
        assert!(said("action/site.set/").contains("every action site.set that panics"));
        assert!(said("block/doors").starts_with("Approved: block/doors."));
    }

    #[test]
    fn an_action_with_a_made_up_name_can_be_approved() {
        let one = format!("action/made.up/{}", "0a".repeat(32));
        for step in [one.as_str(), "action/made.up"] {
            assert_eq!(parse(step).unwrap(), step);
        }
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
