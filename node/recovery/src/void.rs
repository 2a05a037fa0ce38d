//! `dctrl-node void`: the operator approves skipping a step that makes every node panic.

use std::fs;

use anyhow::{Context, ensure};
use clap::Args;
use dctrl_engine::void::Approvals;
use dctrl_ledger::void;
use dctrl_proto::action;

/// The arguments of `dctrl-node void`.
#[derive(Debug, Args)]
pub struct VoidCommand {
    /// The step that the node named when it stopped, such as action/NAME/ID. Leave out the id to
    /// approve every step of that kind which panics. Without a step, the approvals are listed.
    step: Option<String>,
    /// Withdraw the approval.
    #[arg(long, requires = "step")]
    undo: bool,
    #[command(flatten)]
    settings: dctrl_settings::home::SettingsArg,
}

impl VoidCommand {
    /// Changes the approvals, and prints what to do next.
    ///
    /// # Errors
    /// If the step is not a step's name, or the file cannot be written.
    pub fn run(self) -> anyhow::Result<()> {
        let log = self.settings.load()?.log.dir;
        let approvals = Approvals::in_folder(&log);
        let file = || approvals.path().display().to_string();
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
        fs::write(approvals.path(), text).with_context(file)?;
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

#[cfg(test)]
mod tests {
    use super::*;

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
}
