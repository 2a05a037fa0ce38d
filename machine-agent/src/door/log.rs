//! Holds a door's entries until their batch is due, so that the ledger does not show when anybody came.
//!
//! Meanwhile it shows them to the club's data custodians, so that staff see them at once.

use std::path::{Path, PathBuf};
use std::{fs, io};

use dctrl_auth::door_log;
use dctrl_client::subscriber::sealed;
use dctrl_proto::v1::{DoorEntries, LogKey, MachineId, Passage, Verdict};
use serde::{Deserialize, Serialize};

use super::memory::KEPT;
use crate::machine::Report;

const BATCH_MS: u64 = 4 * 3_600_000;
/// More than a busy door has while its list lasts without a network. Then the oldest go.
const WAITING_MAX: usize = 10_000;
/// How many of the newest are shown to the custodians.
const SHOWN_MAX: usize = 200;
/// They are shown again this often until a custodian has answered, and later for one that has restarted.
const RETRY_MS: u64 = 2_000;
const REPEAT_MS: u64 = 60_000;

#[derive(Default, Serialize, Deserialize)]
struct Saved {
    /// That of the last list. Without one, entries are reported in clear.
    key: Option<LogKey>,
    /// When the last batch was made, in units of [`BATCH_MS`].
    period: u64,
    /// The oldest first.
    waiting: Vec<Passage>,
    /// The time of the newest entry, and of the newest that a custodian has explained.
    last_ms: u64,
    explained_ms: u64,
}

/// Each method returns what is to be reported. Call [`Log::save`] once that is in the journal.
pub(crate) struct Log {
    file: PathBuf,
    machine_id: MachineId,
    saved: Saved,
    has_changed: bool,
    /// By the monotonic clock.
    show_at_ms: u64,
}

fn in_clear(passage: Passage) -> Report {
    Report {
        sensor: "fob".to_owned(),
        observed_at_ms: passage.time_ms,
        passage: Some(passage),
        ..Report::default()
    }
}

impl Log {
    pub(crate) fn open(folder: &Path, machine_id: &MachineId) -> Self {
        let file = folder.join("door-log");
        Self {
            saved: sealed::open(&fs::read(&file).unwrap_or_default()).unwrap_or_default(),
            file,
            machine_id: machine_id.clone(),
            has_changed: false,
            show_at_ms: 0,
        }
    }

    pub(crate) fn save(&mut self) -> io::Result<()> {
        match std::mem::take(&mut self.has_changed) {
            true => KEPT.write(&self.file, &sealed::seal(&self.saved)?),
            false => Ok(()),
        }
    }

    /// Takes the key of the stored list, in case this file was lost and that one was not.
    pub(crate) fn begin_with(&mut self, key: Option<&LogKey>) {
        self.saved.key = self.saved.key.take().or_else(|| key.cloned());
    }

    /// Takes the key of a new list. What happened at one club is not told to the next.
    pub(crate) fn follow(&mut self, key: Option<&LogKey>) -> Vec<Report> {
        let mut reports = Vec::new();
        if self.saved.key.as_ref() != key {
            if self.saved.key.as_ref().map(|it| &it.site_id) != key.map(|it| &it.site_id) {
                reports = self.seal();
                self.saved.waiting.clear();
            }
            (self.saved.key, self.has_changed, self.show_at_ms) = (key.cloned(), true, 0);
        }
        reports
    }

    pub(crate) fn add(&mut self, mut entry: Passage) -> Option<Report> {
        let saved = &mut self.saved;
        if saved.key.is_none() {
            return Some(in_clear(entry));
        }
        // An entry is known by its time, and the estimate of the time can go back a little.
        while entry.time_ms == saved.last_ms
            || saved.waiting.iter().any(|it| it.time_ms == entry.time_ms)
        {
            entry.time_ms += 1;
        }
        saved.last_ms = entry.time_ms;
        saved.waiting.push(entry);
        saved
            .waiting
            .drain(..saved.waiting.len().saturating_sub(WAITING_MAX));
        (self.has_changed, self.show_at_ms) = (true, 0);
        None
    }

    /// The batches that are due at this certified time.
    pub(crate) fn batches(&mut self, time_ms: u64) -> Vec<Report> {
        let period = time_ms / BATCH_MS;
        if self.saved.period == period {
            return Vec::new();
        }
        // A new door waits for the next fixed time.
        let is_first = std::mem::replace(&mut self.saved.period, period) == 0;
        self.has_changed = true;
        if is_first { Vec::new() } else { self.seal() }
    }

    /// Entries go on waiting while the club has no key.
    fn seal(&mut self) -> Vec<Report> {
        let Saved { key, waiting, .. } = &mut self.saved;
        let batches = key
            .as_ref()
            .and_then(|key| door_log::seal(key, &self.machine_id, waiting));
        let Some(batches) = batches else {
            return Vec::new();
        };
        waiting.clear();
        Vec::from_iter(batches.into_iter().map(|log| Report {
            sensor: "log".to_owned(),
            log: Some(log),
            ..Report::default()
        }))
    }

    /// The custodians and what to show them, if that is due.
    pub(crate) fn due_for_custodians(
        &mut self,
        now_ms: u64,
    ) -> Option<(Vec<Vec<u8>>, DoorEntries)> {
        let saved = &self.saved;
        if saved.waiting.is_empty() || now_ms < self.show_at_ms {
            return None;
        }
        let is_answered = saved.explained_ms == saved.last_ms;
        self.show_at_ms = now_ms + if is_answered { REPEAT_MS } else { RETRY_MS };
        let entries = DoorEntries {
            machine_id: self.machine_id.clone(),
            passages: saved.waiting[saved.waiting.len().saturating_sub(SHOWN_MAX)..].to_vec(),
            public_ms: Vec::new(),
        };
        Some((saved.key.as_ref()?.custodians.clone(), entries))
    }

    /// Takes over a custodian's answer, which cannot change whether the door has opened.
    pub(crate) fn explained(&mut self, answer: &DoorEntries) -> Vec<Report> {
        let saved = &mut self.saved;
        for own in saved.waiting.iter_mut().rev().take(2 * SHOWN_MAX) {
            let Some(it) = answer.passages.iter().find(|it| it.time_ms == own.time_ms) else {
                continue;
            };
            let before = own.clone();
            if own.member_id.is_empty() && it.member_id.len() <= 32 {
                own.member_id.clone_from(&it.member_id);
            }
            if own.verdict() == Verdict::NotListed && it.verdict() != Verdict::Open {
                own.set_verdict(it.verdict());
            }
            own.offline &= it.offline;
            if own.time_ms == saved.last_ms {
                saved.explained_ms = own.time_ms;
            }
            self.has_changed |= *own != before;
        }
        let is_public = |it: &mut Passage| {
            answer.public_ms.contains(&it.time_ms) && it.verdict() != Verdict::Open
        };
        let public = Vec::from_iter(saved.waiting.extract_if(.., is_public).map(in_clear));
        self.has_changed |= !public.is_empty();
        public
    }
}

#[cfg(test)]
mod tests;
