//! Adds the encrypted part of the access log to answers.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use dctrl_host::clock::now_ms;
use dctrl_ledger::query::{self, ENTRIES_MAX};
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    BusBody, DoorEntries, Fob, LogBatch, MachineId, MemberId, Passage, SiteId, Tool, ToolSession,
};
use dctrl_proto::workshop_sums::Sums;

use super::Decryptor;

/// A door reckons with the latest time that it could be, which runs ahead without a network.
const CLOCK_AHEAD_MS_MAX: u64 = 3_600_000;

impl Decryptor<'_> {
    /// The entries of one batch, with the club that it was made for.
    fn opened(&self, batch: &LogBatch) -> Option<(SiteId, DoorEntries)> {
        let log = batch.log.as_ref()?;
        let held = self.key(&log.key_id)?;
        let mut entries = held.1.as_ref()?.open_log(&batch.machine_id, log)?;
        for it in &mut entries.passages {
            it.machine_id.clone_from(&batch.machine_id);
        }
        Some((held.0.owner().site_id, entries))
    }

    /// What the reader may see of one door's encrypted entries, or of all doors'. It stops reading
    /// older batches once it has `enough`.
    fn door_entries(&self, machine_id: Option<&MachineId>, enough: usize) -> Vec<Passage> {
        let (state, now_ms) = (self.state, now_ms());
        // If this node lacks the key, the answer says that a custodian has more.
        let door = machine_id.and_then(|id| query::machine(state, id).ok());
        if let Some(it) = door.and_then(|it| query::log_key(state, &it.site)) {
            self.key(&it.key_id);
        }
        // Each is known by the time that its door has given it, even if that cannot be true.
        let readable =
            |site_id: &SiteId, club_id: Option<&SiteId>, entries: Vec<Passage>, heard_ms: u64| {
                let reads_all =
                    !entries.is_empty() && self.viewer.reads_log(state, site_id, club_id);
                let settled = |mut it: Passage| {
                    let id = (it.time_ms, it.machine_id.clone());
                    it.time_ms = it.time_ms.min(heard_ms + CLOCK_AHEAD_MS_MAX);
                    let is_shown = query::settle_entry(state, site_id, now_ms, &mut it)
                        && (reads_all || self.viewer.has_made(state, site_id, &it.member_id));
                    is_shown.then_some((id, it))
                };
                Vec::from_iter(entries.into_iter().filter_map(settled))
            };
        let shown = query::shown_entries(state, machine_id).into_iter();
        let shown = shown.flat_map(|(site_id, it)| readable(&site_id, None, vec![it], now_ms));
        // An entry is in memory and in its batch for a while, and a door may report a batch twice.
        let mut all = BTreeMap::new();
        for batch in query::log_batches(state, machine_id) {
            let newer = (batch.time_ms + CLOCK_AHEAD_MS_MAX, MachineId::NONE)..;
            if all.len() >= enough && all.range(newer).count() >= enough {
                break;
            }
            let (club_id, entries) = self.opened(&batch).unwrap_or_default();
            all.extend(readable(
                &batch.site_id,
                Some(&club_id),
                entries.passages,
                batch.time_ms,
            ));
        }
        all.extend(shown);
        all.into_values().collect()
    }

    /// What the reader may see of one agent's encrypted sessions, or of all agents', the newest first.
    pub(crate) fn sessions(&self, machine_id: Option<&MachineId>) -> Vec<ToolSession> {
        let (state, now_ms, mut all) = (self.state, now_ms(), BTreeMap::new());
        let mut add = |it: ToolSession, club_id: Option<&SiteId>| {
            // Erasure leaves a session alone that is still to be paid for.
            let time_ms = if it.ended_ms == 0 {
                now_ms
            } else {
                it.ended_ms
            };
            if query::is_still_shown(state, &it.site_id, now_ms, (&it.member_id, time_ms))
                && (self.viewer.reads_log(state, &it.site_id, club_id)
                    || self.viewer.has_made(state, &it.site_id, &it.member_id))
            {
                all.insert(
                    (it.tool_id.clone(), it.id.clone()),
                    ToolSession { share: None, ..it },
                );
            }
        };
        for (_, it) in query::shown_sessions(state, now_ms, machine_id) {
            add(it, None);
        }
        for batch in query::log_batches(state, machine_id) {
            let (club_id, entries) = self.opened(&batch).unwrap_or_default();
            for it in entries.sessions {
                let (site_id, latest_ms) =
                    (batch.site_id.clone(), batch.time_ms + CLOCK_AHEAD_MS_MAX);
                let ended_ms = it.ended_ms.clamp(1, latest_ms);
                add(
                    ToolSession {
                        site_id,
                        ended_ms,
                        ..it
                    },
                    Some(&club_id),
                );
            }
        }
        let mut all = Vec::from_iter(all.into_values());
        all.sort_by_key(|it| Reverse(it.started_ms));
        all
    }

    /// The sums of the last days, as far as this node knows an agent's sessions at a site. They are for no reader.
    #[must_use]
    pub fn workshop_sums(&self, machine_id: &MachineId, site_id: &SiteId) -> Sums {
        let (state, now_ms) = (self.state, now_ms());
        let shown = query::shown_sessions(state, now_ms, Some(machine_id)).into_iter();
        let shown = shown.map(|(_, it)| it).filter(|it| it.site_id == *site_id);
        let mut batches = query::log_batches(state, Some(machine_id));
        batches.retain(|it| {
            it.site_id == *site_id && !it.is_unbillable && now_ms < it.time_ms + query::SETTLING_MS
        });
        let stored = batches.iter().filter_map(|it| self.opened(it));
        let all = stored.flat_map(|(_, it)| it.sessions).chain(shown);
        let all = all.filter(|it| it.share.iter().any(|it| it.site_id == *site_id));
        let mut sums = Sums::new();
        for it in BTreeMap::from_iter(all.map(|it| (it.id.clone(), it))).values() {
            it.add_to(&mut sums, None);
        }
        sums
    }

    /// One member's, as records.
    pub(crate) fn sessions_of(&self, member_id: &MemberId) -> Vec<BusBody> {
        let own = self
            .sessions(None)
            .into_iter()
            .filter(|it| it.member_id == *member_id);
        let record = |it| BusBody {
            topic: "tool-session".to_owned(),
            event: Some(Event::ToolSession(it)),
            ..BusBody::default()
        };
        own.map(record).collect()
    }

    /// Those whose keys, like `site/member/id`, begin with one of these.
    pub(crate) fn sessions_below(&self, prefixes: &BTreeSet<String>) -> Vec<ToolSession> {
        let sites = prefixes.iter().filter_map(|it| it.split('/').next());
        let mut agents = query::loggers_of_clubs(self.state, &sites.map(SiteId::from).collect());
        agents.retain(|id| query::is_tool_agent(self.state, id));
        let is_wanted = |it: &ToolSession| {
            let path = format!("{}/{}/{}", it.site_id, it.member_id, it.id);
            prefixes.iter().any(|prefix| path.starts_with(prefix))
        };
        let all = agents.iter().flat_map(|id| self.sessions(Some(id)));
        all.filter(is_wanted).collect()
    }

    /// Says whether a tool whose agent encrypts its sessions is in use, or that this node cannot tell.
    pub(crate) fn add_use(&self, tool: &mut Tool) {
        let Some(wiring) = &tool.wiring else { return };
        if tool.session_id.is_empty() && query::encrypts(self.state, &wiring.machine_id) {
            let key = query::log_key(self.state, &tool.site_id).unwrap_or_default();
            tool.is_use_unknown = self.key(&key.key_id).is_some_and(|it| it.1.is_none());
            let running = query::running_session(self.state, now_ms(), tool);
            tool.session_id = running.unwrap_or_default().id;
        }
    }

    /// Completes the entries in clear of one machine's log, and keeps the newest `limit`.
    pub(crate) fn add_to_log(&self, machine_id: &MachineId, limit: u32, all: &mut Vec<Passage>) {
        let limit = match limit {
            0 => ENTRIES_MAX,
            limit => ENTRIES_MAX.min(limit as usize),
        };
        let sealed = self.door_entries(Some(machine_id), limit);
        // Alone, the others keep the order in which they were reported.
        if !sealed.is_empty() {
            all.extend(sealed);
            all.sort_by_key(|it| Reverse(it.time_ms));
        }
        all.truncate(limit);
    }

    /// One member's encrypted entries at all doors.
    pub(crate) fn entries_of(&self, member_id: &MemberId) -> Vec<Passage> {
        let mut all = self.door_entries(None, usize::MAX);
        all.retain(|it| it.member_id == *member_id);
        all
    }

    /// Brings the fobs' last uses up to date with the doors of the clubs that gave them out.
    pub(crate) fn add_last_uses(&self, fobs: &mut [Fob]) {
        let sites = BTreeSet::from_iter(fobs.iter().map(|it| it.site_id.clone()));
        let mut by_id = BTreeMap::from_iter(fobs.iter_mut().map(|it| (it.id.clone(), it)));
        for door in query::loggers_of_clubs(self.state, &sites) {
            for it in self.door_entries(Some(&door), usize::MAX) {
                if let Some(fob) = by_id.get_mut(&it.fob_id)
                    && fob.member_id == it.member_id
                    && fob.last.iter().all(|last| last.time_ms < it.time_ms)
                {
                    fob.last = Some(it);
                }
            }
        }
    }
}
