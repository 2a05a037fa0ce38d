//! Erases what the state says about a member besides their details.
//!
//! Keys and current records go at once. What has no index, such as access logs and texts that were
//! stored in clear, is found by a pass over all personal tables, a part in each block. One round
//! serves everybody who was erased before it began.

use dctrl_proto::protocol_version::Change;
use dctrl_proto::text::{ERASED, is_clear};
use dctrl_proto::v1::{MemberId, Refusal, SiteId, TextKeyKind};
use prost::Message;

use crate::StateRead;
use crate::core::deadlines::Queue;
use crate::core::keys::text;
use crate::core::money::HOUR_MS;
use crate::core::scope::{Scope, View};
use crate::core::{personal, sweep, tables};
use crate::identity::{responsibility, texts};

/// By member. It sorts after all personal tables, so a round removes its entries last.
const PENDING: &[u8] = b"unfinished-erasure/";
const PROGRESS: &[u8] = b"erasure-round";
const DEADLINES: &[u8] = b"erasure-deadline/";
const DUE: &[u8] = b"erasure-due/";
/// By member and erasing site: the last erasure, which encrypted logs cannot follow.
const LAST: &[u8] = b"last-erasure/";
pub(super) const TABLES: &[&[u8]] = &[LAST, PENDING, PROGRESS, DEADLINES, DUE];

/// The pause after a round that took more than one block, so that nobody can keep the nodes busy.
const PAUSE_MS: u64 = HOUR_MS;

pub(super) static ROUNDS: Queue = Queue {
    table: DEADLINES,
    times: Some(DUE),
    operator_of: None,
    fire: |scope, _| go_on(scope),
};

/// A pending erasure and its extent.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct Erasure {
    /// The site that erased the member. The erasure covers all sites of the same operator. Empty if
    /// the member asked for it, in which case it covers every site.
    #[prost(string, tag = "1")]
    site_id: String,
    #[prost(uint64, tag = "2")]
    time_ms: u64,
    /// The round that completes it.
    #[prost(uint64, tag = "3")]
    round: u64,
}

#[derive(Clone, PartialEq, Message)]
struct Progress {
    /// The last round that has begun.
    #[prost(uint64, tag = "1")]
    round: u64,
    #[prost(bool, tag = "2")]
    is_running: bool,
    #[prost(uint64, tag = "3")]
    paused_until_ms: u64,
}

impl Erasure {
    /// An erasure by a site's staff, or by the member if `site_id` is empty.
    pub(crate) fn by(site_id: &SiteId) -> Self {
        Self {
            site_id: site_id.to_string(),
            ..Self::default()
        }
    }

    fn reaches(&self, state: &dyn StateRead, site_id: &SiteId) -> bool {
        self.site_id.is_empty() || {
            let operator_id = responsibility::for_site(state, &self.site_id.as_str().into());
            responsibility::reaches(state, &operator_id, site_id)
        }
    }

    /// Refuses the erasure while a feature still needs the data.
    pub(crate) fn require_allowed(
        &self,
        view: &View<'_>,
        member_id: &MemberId,
    ) -> Result<(), Refusal> {
        let reaches = |state: &dyn StateRead, site_id: &SiteId| self.reaches(state, site_id);
        view.features()
            .try_for_each(|feature| (feature.blocks_erasure)(view.state, member_id, &reaches))
    }

    /// Destroys the member's text keys, and has all features forget them.
    pub(crate) fn carry_out(
        mut self,
        scope: &mut Scope<'_>,
        member_id: &MemberId,
        with_profile: bool,
    ) {
        let reaches = |state: &dyn StateRead, site_id: &SiteId| self.reaches(state, site_id);
        for key in texts::of(scope, member_id) {
            let is_reached = match key.owner().kind() {
                TextKeyKind::Profile => with_profile,
                _ => reaches(scope, &texts::site_of_key(scope, &key)),
            };
            if is_reached {
                texts::destroy(scope, &key);
            }
        }

        for feature in scope.features() {
            (feature.member_erased)(scope, member_id, &reaches);
        }
        let progress = progress(scope);
        if pending(scope, member_id).is_some_and(|before| before.site_id.is_empty()) {
            self.site_id.clear();
        }
        (self.time_ms, self.round) = (scope.time_ms(), progress.round + 1);
        scope.put(text(PENDING, member_id), &self);
        if scope.has(Change::UseStaysPrivate) {
            scope.put(text(LAST, &format!("{member_id}/{}", self.site_id)), &self);
        }
        if !progress.is_running {
            schedule(scope, &progress);
        }
    }
}

fn progress(state: &dyn StateRead) -> Progress {
    tables::read(state, PROGRESS).unwrap_or_default()
}

fn pending(state: &dyn StateRead, member_id: &MemberId) -> Option<Erasure> {
    tables::read(state, &text(PENDING, member_id))
}

fn erased_at(state: &dyn StateRead, member_id: &MemberId, site_id: &SiteId) -> Option<u64> {
    pending(state, member_id)
        .filter(|one| one.reaches(state, site_id))
        .map(|one| one.time_ms)
}

/// Whether a member's data at a site has been erased since this time.
pub(crate) fn has_reached(
    state: &dyn StateRead,
    id: &MemberId,
    site_id: &SiteId,
    time_ms: u64,
) -> bool {
    tables::rows(state, &text(LAST, &format!("{id}/")))
        .any(|it: Erasure| time_ms <= it.time_ms && it.reaches(state, site_id))
}

fn schedule(scope: &mut Scope<'_>, progress: &Progress) {
    let at_ms = progress.paused_until_ms.max(scope.time_ms() + 1);
    ROUNDS.set(scope, "", Some(at_ms));
}

fn go_on(scope: &mut Scope<'_>) {
    let mut progress = progress(scope);
    let was_running = progress.is_running;
    progress.round += u64::from(!was_running);
    let visit = |scope: &mut Scope<'_>, key: &[u8], value: &[u8]| {
        if !key.starts_with(PENDING) {
            erase_row(scope, key, value);
        } else if tables::decode::<Erasure>(key, value).round <= progress.round {
            scope.delete(key.to_vec());
        }
    };
    let personal = scope.features().flat_map(|feature| feature.personal);
    let prefixes = personal.map(|one| one.table).chain([PENDING]);
    let is_done = sweep::resume(
        scope,
        &ROUNDS,
        "",
        prefixes.map(<[u8]>::to_vec).collect(),
        visit,
    );
    progress.is_running = !is_done;
    if is_done && was_running {
        progress.paused_until_ms = scope.time_ms() + PAUSE_MS;
    }
    scope.put(PROGRESS.to_vec(), &progress);
    if is_done && !scope.scan(PENDING, None, 1).is_empty() {
        schedule(scope, &progress);
    }
}

fn erase_row(scope: &mut Scope<'_>, key: &[u8], value: &[u8]) {
    let table = personal::table_of(key).expect("only personal tables are visited");
    let mut has_changed = false;
    let after = (table.texts)(scope, key, value, &mut |usage, text| {
        let owner = &usage.owner;
        // A profile is cleared at once, and may have been filled in again since.
        if owner.kind() == TextKeyKind::AtSite
            && is_clear(text)
            && erased_at(scope, &owner.member_id, &owner.site_id).is_some()
        {
            ERASED.clone_into(text);
            has_changed = true;
        }
    });
    if has_changed {
        texts::rewrite(scope, table, key, &after);
    }
    (table.erase)(scope, key, &after, erased_at);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_round_visits_the_pending_erasures_after_all_personal_tables() {
        assert!(personal::tables().all(|one| one.table < PENDING));
    }
}
