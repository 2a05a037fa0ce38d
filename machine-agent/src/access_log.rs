//! Holds a door's entries and a workshop's sessions until their batch is due, so that the ledger
//! does not show when anybody came.
//!
//! Meanwhile it shows them to the club's data custodians, so that staff see them at once.

use std::path::{Path, PathBuf};
use std::{fs, io};

use dctrl_auth::door_log;
use dctrl_client::subscriber::sealed;
use dctrl_proto::v1::{DoorEntries, LogKey, MachineId, MemberId, Passage, ToolSession, Verdict};
use serde::{Deserialize, Serialize};

use crate::door::memory::KEPT;
use crate::machine::Report;

const BATCH_MS: u64 = 4 * 3_600_000;
/// More than a busy door has while its list lasts without a network. Then the oldest go.
const WAITING_MAX: usize = 10_000;
/// How many of the newest are shown to the custodians.
const SHOWN_MAX: usize = 200;
/// They are shown again this often until a custodian has answered, and later for one that has restarted.
const RETRY_MS: u64 = 2_000;
const REPEAT_MS: u64 = 60_000;
/// A custodian forgets a running session that it has not heard of for three times as long.
const RUNNING_MS: u64 = 10_000;

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct Saved {
    /// That of the last list. Without one, entries are reported in clear.
    key: Option<LogKey>,
    /// When the last batch was made, in units of [`BATCH_MS`].
    period: u64,
    /// The oldest first.
    waiting: Vec<Passage>,
    sessions: Vec<ToolSession>,
    /// The time of the newest entry.
    last_ms: u64,
}

/// Each method returns what is to be reported. Call [`Log::save`] once that is in the journal.
pub(crate) struct Log {
    file: PathBuf,
    machine_id: MachineId,
    saved: Saved,
    has_changed: bool,
    /// By the monotonic clock.
    show_at_ms: u64,
    /// A custodian has seen the newest of everything.
    is_answered: bool,
    /// The sessions that are running, and as in [`DoorEntries::spent_member_ids`].
    live: (Vec<ToolSession>, Vec<MemberId>),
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
            is_answered: true,
            live: Default::default(),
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
                self.saved.sessions.clear();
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
        self.has_changed = true;
        self.show_soon();
        None
    }

    fn show_soon(&mut self) {
        (self.is_answered, self.show_at_ms) = (false, 0);
    }

    /// Adds a session that has ended.
    pub(crate) fn add_session(&mut self, session: ToolSession) {
        let all = &mut self.saved.sessions;
        all.push(session);
        all.drain(..all.len().saturating_sub(WAITING_MAX));
        self.has_changed = true;
        self.show_soon();
    }

    pub(crate) fn set_live(&mut self, live: (Vec<ToolSession>, Vec<MemberId>)) {
        if self.live != live {
            self.live = live;
            self.show_soon();
        }
    }

    /// The ledger may have lost its batches, by which it knows that this agent encrypts.
    pub(crate) fn start_again(&mut self) -> Vec<Report> {
        self.saved.period = 0;
        Vec::new()
    }

    /// The batches that are due at this certified time.
    pub(crate) fn batches(&mut self, time_ms: u64) -> Vec<Report> {
        let period = time_ms / BATCH_MS;
        let batches = if self.saved.period == period {
            Vec::new()
        } else {
            self.seal()
        };
        if !batches.is_empty() {
            (self.saved.period, self.has_changed) = (period, true);
        }
        batches
    }

    /// The newest `count` of each kind.
    fn entries(&self, count: usize) -> DoorEntries {
        let Saved {
            waiting, sessions, ..
        } = &self.saved;
        DoorEntries {
            machine_id: self.machine_id.clone(),
            passages: waiting[waiting.len().saturating_sub(count)..].to_vec(),
            sessions: sessions[sessions.len().saturating_sub(count)..].to_vec(),
            ..DoorEntries::default()
        }
    }

    /// Entries go on waiting while the club has no key.
    fn seal(&mut self) -> Vec<Report> {
        let key = self
            .saved
            .key
            .as_ref()
            .filter(|it| !it.public_key.is_empty());
        let Some(batches) = key.and_then(|key| door_log::seal(key, &self.entries(WAITING_MAX)))
        else {
            return Vec::new();
        };
        self.saved.waiting.clear();
        self.saved.sessions.clear();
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
        if now_ms < self.show_at_ms {
            return None;
        }
        let (entries, custodians) = (self.shown(), self.saved.key.as_ref()?.custodians.clone());
        let has_any = !entries.passages.is_empty()
            || !entries.sessions.is_empty()
            || !entries.spent_member_ids.is_empty();
        self.show_at_ms = now_ms
            + match self.is_answered {
                false => RETRY_MS,
                true if self.live == Default::default() => REPEAT_MS,
                true => RUNNING_MS,
            };
        (has_any || !self.is_answered).then_some((custodians, entries))
    }

    fn shown(&self) -> DoorEntries {
        let mut entries = self.entries(SHOWN_MAX);
        entries.sessions.extend_from_slice(&self.live.0);
        entries
            .spent_member_ids
            .extend(self.live.1.iter().take(SHOWN_MAX).cloned());
        entries
    }

    /// Takes over a custodian's answer, which cannot change whether the door has opened.
    pub(crate) fn explained(&mut self, answer: &DoorEntries) -> Vec<Report> {
        let (shown, newest) = (self.shown(), |it: &DoorEntries| {
            it.passages.last().map(|it| it.time_ms)
        });
        self.is_answered |= newest(&shown) == newest(answer)
            && (shown.sessions == answer.sessions
                && shown.spent_member_ids == answer.spent_member_ids);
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
            self.has_changed |= *own != before;
        }
        let is_public = |it: &mut Passage| {
            answer.public_ms.contains(&it.time_ms)
                && it.verdict() != Verdict::Open
                && !it.fob_id.is_empty()
        };
        let public = Vec::from_iter(saved.waiting.extract_if(.., is_public).map(in_clear));
        self.has_changed |= !public.is_empty();
        public
    }
}

#[cfg(test)]
pub(crate) mod tests;
