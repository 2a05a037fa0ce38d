//! `dctrl-node db`: checks a stopped node's data folder and sets damaged data aside. Given the log
//! folder, it does the same for the workers' files.
//!
//! Both commands exit with 0 if the data is intact or was set aside, 1 if it is damaged, and 2 if
//! the folder is missing, in use or of another version.
//!
//! Nothing is rebuilt here: the node fetches the data from its peers at the next start. It treats
//! the folder as a new disk, and creates no event until the others have accepted that disk, so a
//! repair never causes a fork.

use std::{
    fs,
    path::{Path, PathBuf},
};

use dctrl_consensus::{ClusterId, Digest, Roster};
use dctrl_engine::{
    disk::{self, Disk},
    membership,
};
use dctrl_ledger::{StateRead, query};
use dctrl_proto::genesis::cluster_id;
use dctrl_store::{
    Extent, Options, StoreError, aside_folder,
    check::{self, Finding, Report},
    set_aside,
};
use serde_json::{Value, json};

use crate::log_folder;

/// The folder of the snapshots for other nodes.
const EXPORTS: &str = "seals";

/// This file is in the data folder of a sole voter, since a damaged store cannot tell.
const SOLE_VOTER: &str = "sole-voter";

/// Notes whether other nodes could refill this data folder.
pub fn note_voters(data: &Path, is_sole_voter: bool) -> std::io::Result<()> {
    match (is_sole_voter, was_sole_voter(data)) {
        (true, false) => fs::File::create(data.join(SOLE_VOTER)).map(drop),
        (false, true) => fs::remove_file(data.join(SOLE_VOTER)),
        _ => Ok(()),
    }
}

/// Whether only a backup can replace this data folder.
pub fn was_sole_voter(data: &Path) -> bool {
    data.join(SOLE_VOTER).exists()
}

/// What to do about damage in this data folder.
pub fn advice(data: &Path) -> &'static str {
    if was_sole_voter(data) {
        "Run `dctrl-node restore`: it puts the newest backup in place, says from when data is missing, \
         and keeps the damaged files aside. If your club has a standby, nothing is lost."
    } else {
        "If other servers are running, `dctrl db repair` sets the data aside, and the node fetches it \
         from them. Otherwise, run `dctrl-node restore`."
    }
}

/// What a command found and did.
#[derive(Debug)]
pub struct Outcome {
    report: Report,
    advice: &'static str,
    /// Where the damaged data was moved, and whether that was the whole folder.
    aside: Option<(PathBuf, bool)>,
    worker_files: Vec<log_folder::Damage>,
    /// Where the workers' damaged files were moved.
    worker_files_aside: Option<PathBuf>,
}

/// Checks a data folder, and the log folder if one is given.
///
/// # Errors
/// If a folder cannot be checked.
pub fn check(data: &Path, logs: Option<&Path>) -> Result<Outcome, StoreError> {
    let mut report = check::check(data, &Options::default(), &trust)?;
    if let Some(problem) = disk::damage(data) {
        report.findings.push(Finding {
            location: Disk::mark_of(data).display().to_string(),
            number: None,
            problem,
        });
    }
    let worker_files = match logs {
        Some(logs) => log_folder::check(logs).map_err(at(logs))?,
        None => Vec::new(),
    };
    Ok(Outcome {
        report,
        aside: None,
        advice: advice(data),
        worker_files,
        worker_files_aside: None,
    })
}

fn at(folder: &Path) -> impl FnOnce(std::io::Error) -> StoreError {
    let folder = folder.to_owned();
    |source| StoreError::Folder { folder, source }
}

/// Sets damaged data aside. A sole voter's stays, unless `all` asks to set everything aside.
///
/// # Errors
/// If a folder cannot be checked, or files cannot be moved.
pub fn repair(data: &Path, logs: Option<&Path>, all: bool) -> Result<Outcome, StoreError> {
    let mut outcome = check(data, logs)?;
    if let (Some(logs), [_, ..]) = (logs, &outcome.worker_files[..]) {
        outcome.worker_files_aside = Some(set_worker_files_aside(logs, &outcome.worker_files)?);
    }
    let findings = &outcome.report.findings;
    if findings.is_empty() && !all {
        return Ok(outcome);
    }
    let only_exports = !all && findings.iter().all(|finding| finding.location == EXPORTS);
    if !only_exports && !all && was_sole_voter(data) {
        return Ok(outcome);
    }
    let extent = if only_exports {
        Extent::Exports
    } else {
        Extent::Everything { mark: disk::MARK }
    };
    outcome.aside = Some((set_aside(data, extent)?, !only_exports));
    Ok(outcome)
}

fn set_worker_files_aside(
    logs: &Path,
    damages: &[log_folder::Damage],
) -> Result<PathBuf, StoreError> {
    let aside_path = aside_folder(logs)?;
    for damage in damages {
        let path = &damage.path;
        let name = path.file_name().unwrap_or(path.as_os_str());
        fs::rename(path, aside_path.join(name)).map_err(at(path))?;
    }
    Ok(aside_path)
}

/// The federation and its first roster, as the genesis in the state has them.
fn trust(state: &dyn StateRead) -> Option<(ClusterId, Roster)> {
    if !query::has_genesis(state) {
        return None;
    }
    let genesis = query::genesis(state);
    let roster = membership::roster_of(&genesis).ok()?;
    Some((ClusterId(Digest(cluster_id(&genesis))), roster))
}

impl Outcome {
    pub(crate) fn has_good_data(&self) -> bool {
        self.report.height > 0 && self.report.findings.iter().all(|it| it.location == EXPORTS)
    }

    /// Returns 1 if damage remains, and otherwise 0.
    #[must_use]
    pub fn exit_code(&self) -> u8 {
        let data = !self.report.is_sound() && self.aside.is_none();
        let worker_files = !self.worker_files.is_empty() && self.worker_files_aside.is_none();
        u8::from(data || worker_files)
    }

    /// The report for `--json`.
    #[must_use]
    pub fn json(&self) -> Value {
        let report = &self.report;
        let finding = |one: &Finding| json!({"place": one.location, "number": one.number, "problem": one.problem});
        let findings: Vec<Value> = report.findings.iter().map(finding).collect();
        let damage = |one: &log_folder::Damage| json!({"place": one.path, "problem": one.problem});
        let worker_files: Vec<Value> = self.worker_files.iter().map(damage).collect();
        json!({
            "sound": report.is_sound() && self.worker_files.is_empty(),
            "height": report.height,
            "final_height": report.final_height,
            "blocks": report.blocks,
            "rows": report.rows,
            "state_digest": report.state_digest.map(|digest| hex::encode(digest.0)),
            "findings": findings,
            "set_aside": self.aside.as_ref().map(|(path, _)| path.display().to_string()),
            "everything": self.aside.as_ref().map(|(_, everything)| *everything),
            "effects": worker_files,
            "effects_set_aside": self.worker_files_aside.as_ref().map(|path| path.display().to_string()),
        })
    }

    /// The report as text.
    #[must_use]
    pub fn text(&self) -> String {
        let report = &self.report;
        let mut text = String::new();
        for finding in &report.findings {
            let number = finding
                .number
                .map_or(String::new(), |number| format!(" {number}"));
            text += &format!("{}{number}: {}\n", finding.location, finding.problem);
        }
        text += &match (&self.aside, report.is_sound()) {
            (None, true) => format!(
                "sound up to height {}, of which {} are final: {} blocks, {} rows\n",
                report.height, report.final_height, report.blocks, report.rows
            ),
            (None, false) => format!(
                "The data is damaged, and was left as it is. {}\n",
                self.advice
            ),
            (Some((moved, true)), _) => format!(
                "The data is in {} now; move it back to undo this. If other servers vote, start the \
                 node, and it fetches everything from them. Otherwise, run `dctrl-node restore`.\n",
                moved.display()
            ),
            (Some((moved, false)), _) => format!(
                "the states kept for peers are in {} now; the node makes new ones\n",
                moved.display()
            ),
        };
        for damage in &self.worker_files {
            text += &format!("{}: {}\n", damage.path.display(), damage.problem);
        }
        if let Some(moved) = &self.worker_files_aside {
            let moved = moved.display();
            text += &format!("what is damaged of the effects is in {moved} now; they begin anew\n");
        }
        text
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use dctrl_store::Store;

    use super::*;

    fn data() -> tempfile::TempDir {
        let home = tempfile::tempdir().unwrap();
        let data = home.path().join("data");
        let disk = Disk::new(&data, &home.path().join("node.key"));
        assert_eq!(disk.recognise().unwrap(), 0);
        let store = Store::open(&data, &Options::default()).unwrap();
        let mut batch = store.begin();
        batch.executed(0).record(1, b"record");
        store.commit(batch).unwrap();
        home
    }

    #[test]
    fn a_sound_folder_is_left_alone_and_a_missing_one_is_no_damage() {
        let home = data();
        let data = home.path().join("data");
        let outcome = repair(&data, None, false).unwrap();
        assert_eq!(outcome.exit_code(), 0, "{}", outcome.text());
        assert!(outcome.aside.is_none() && data.join("CURRENT").exists());
        assert!(check(&home.path().join("elsewhere"), None).is_err());
        assert!(!home.path().join("elsewhere").exists(), "nothing is made");
    }

    #[test]
    fn what_was_set_aside_is_kept_and_the_node_takes_the_folder_for_another_disk() {
        let home = data();
        let data = home.path().join("data");
        fs::write(data.join("CURRENT"), "MANIFEST-999999\n").unwrap();
        assert_eq!(check(&data, None).unwrap().exit_code(), 1);
        let outcome = repair(&data, None, false).unwrap();
        assert_eq!(outcome.exit_code(), 0);
        let (moved, everything) = outcome.aside.clone().unwrap();
        assert!(everything && moved.join("journal").is_dir() && moved.join("instance").exists());
        assert!(outcome.json()["set_aside"].is_string());
        // Without the file next to the key, too.
        fs::remove_file(home.path().join("node.key.instance")).unwrap();
        let disk = Disk::new(&data, &home.path().join("node.key"));
        assert_ne!(disk.recognise().unwrap(), 0);
        let store = Store::open(&data, &Options::default()).unwrap();
        assert_eq!(store.snapshot().executed().unwrap(), None);
    }

    #[test]
    fn damaged_files_of_workers_are_named_and_only_they_are_set_aside() {
        let home = data();
        let (data, logs) = (home.path().join("data"), home.path().join("log"));
        fs::create_dir_all(&logs).unwrap();
        fs::write(logs.join("chain.cursor"), "damaged").unwrap();
        fs::write(logs.join("node.log"), "anything").unwrap();
        let found = check(&data, Some(&logs)).unwrap();
        assert_eq!(found.exit_code(), 1);
        assert!(found.text().contains("chain.cursor"), "{}", found.text());
        assert_eq!(found.json()["sound"], false);
        assert_eq!(check(&data, None).unwrap().exit_code(), 0);
        let outcome = repair(&data, Some(&logs), false).unwrap();
        assert_eq!(outcome.exit_code(), 0, "{}", outcome.text());
        assert!(outcome.aside.is_none() && data.join("CURRENT").exists());
        assert!(logs.join("set-aside/0001/chain.cursor").exists());
        assert!(logs.join("node.log").exists() && !logs.join("chain.cursor").exists());
        assert_eq!(check(&data, Some(&logs)).unwrap().exit_code(), 0);
    }

    #[test]
    fn a_damaged_mark_is_named() {
        let home = data();
        let data = home.path().join("data");
        let mark = data.join("instance");
        let text = fs::read_to_string(&mark).unwrap();
        fs::write(&mark, text.replace("0000000000000000", "0000000000000001")).unwrap();
        let found = check(&data, None).unwrap();
        assert!(found.text().contains("instance"), "{}", found.text());
        assert_eq!(found.exit_code(), 1);
    }
}
