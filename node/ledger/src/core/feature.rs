//! What a feature registers with the core: its tables, actions, events, deadlines and hooks.
//!
//! A layer imports only from the layers below it. If it needs a feature above it, it calls a hook
//! on `scope.features()`. They are called in the order of `FEATURES` in `lib.rs`. That order, and
//! the point at which a hook is called, are part of the protocol.

use dctrl_proto::action::Description;
use dctrl_proto::refusal::Reason;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{
    Condition, Decision, Genesis, Machine, MachineHeartbeat, MachineId, MachineReport, MemberEvent,
    MemberId, OpenDecision, Passage, Payment, Recovery, Refusal, Sats, SignedSats, SiteId, TabView,
    ToolReport,
};

use crate::StateRead;
use crate::core::audit::{ChangedRow, Findings, Sums};
use crate::core::budget::Sharing;
use crate::core::caller::{Caller, Principal};
use crate::core::credential::{Announcement, Kind};
use crate::core::deadlines::Queue;
use crate::core::genesis::Problems;
use crate::core::index::Derived;
use crate::core::keys;
use crate::core::migration::Migration;
use crate::core::personal::PersonalTable;
use crate::core::records::Source;
use crate::core::registry::ActionKind;
use crate::core::scope::{Change, Scope, View};
use crate::core::tree::Provable;

type TextGuard = fn(&dyn StateRead, &Principal, &Description, &[u8]) -> Result<(), Refusal>;

/// A feature's description of itself. Fields that it does not need come from `Feature::NONE`.
pub(crate) struct Feature {
    /// Identifies its steps at the start and end of a block, in case one has to be voided.
    pub(crate) name: &'static str,
    /// Its key prefixes, unique among features. The lists are nested so an action can add its own.
    pub(crate) tables: &'static [&'static [&'static [u8]]],
    /// The indexes and totals over its tables.
    pub(crate) derived: &'static [Derived],
    /// Converts rows that were written under an older protocol version.
    pub(crate) migrations: &'static [&'static Migration],
    /// The actions that it implements.
    pub(crate) actions: &'static [ActionKind],
    /// Which of its records are published as events.
    pub(crate) records: &'static [Source],
    /// The kinds of credentials that it hands out.
    pub(crate) credentials: &'static [&'static Kind],
    /// Its tables that can describe a person.
    pub(crate) personal: &'static [PersonalTable],
    /// Its tables whose rows can be proved present or absent against the state digest.
    pub(crate) provable: &'static [Provable],
    /// Its queues of timed work, which run on consensus time.
    pub(crate) deadlines: &'static [&'static Queue],
    /// Validates its part of the genesis.
    pub(crate) check: fn(&Genesis, &mut Problems),
    /// Creates its initial rows from the genesis.
    pub(crate) found: fn(&mut Scope<'_>, &Genesis),
    /// Called after the set of nodes has changed, to recount their votes.
    pub(crate) realign: fn(&mut Scope<'_>),
    /// Called after an action signed by the node in this seat has been executed.
    pub(crate) heard: fn(&mut Scope<'_>, u32),
    /// Called at the end of a block, after the last action.
    pub(crate) conclude: fn(&mut Scope<'_>),
    /// Checks a row that a block changed. A violation stops the process and discards the block.
    pub(crate) check_invariants: Option<fn(&ChangedRow<'_>, &mut Sums)>,
    /// Checks all of its rows and reports inconsistencies.
    pub(crate) audit: fn(&dyn StateRead, &mut Findings),
    /// Its tables whose changes the node's [cache](super::cache) follows, for queries.
    pub(crate) watched: &'static [&'static [u8]],

    // Hooks that answer a question for a guard. They change nothing.
    /// Can forbid a member to sign an action. Runs before the other checks on the signer.
    pub(crate) blocks_action: fn(&dyn StateRead, &MemberId, &Description) -> Result<(), Refusal>,
    /// Refuses an action that the signing key may not sign at present.
    pub(crate) blocks_key: fn(&View<'_>, &Caller, &Description) -> Result<(), Refusal>,
    /// Can refuse a payload that has an encrypted text. Runs after the action's own guard.
    pub(crate) blocks_texts: TextGuard,
    /// Whether a member has a permission at any site. Asked if they lack the action's role.
    pub(crate) grants_permission: fn(&dyn StateRead, &MemberId, Permission) -> bool,
    /// Can refuse `member.leave`. Runs after the club membership check and before the tab check.
    pub(crate) blocks_member_leaving: fn(&dyn StateRead, &MemberId) -> Result<(), Refusal>,
    /// Can refuse to erase a member's data at the sites selected by the last argument.
    pub(crate) blocks_erasure: ErasureGuard,
    /// How long to keep traces of this key's owner. Exactly one feature sets this.
    pub(crate) trace_retention_ms: Option<TraceRetention>,
    /// Its kinds of record that make `site.remove` fail.
    pub(crate) blocks_site_removal: &'static [SiteBlocker],
    /// Reads a member's tab, before they leave or are erased. Exactly one feature has this.
    pub(crate) member_tab: Option<fn(&dyn StateRead, &MemberId) -> TabView>,
    /// What the federation owes its partners. Asked when a payout must leave all debts covered.
    pub(crate) owed_to_partners_sats: fn(&dyn StateRead) -> SignedSats,
    /// The member whose share of a block pays for this member's actions, if it is not their own.
    pub(crate) charged_to: fn(&dyn StateRead, &MemberId) -> Option<MemberId>,
    /// Shares blocks and queues among the operators. At most one feature has this.
    pub(crate) sharing: Option<Sharing>,
    /// The members who have to agree before a machine moves to a site.
    pub(crate) machine_move_parties: fn(&View<'_>, &Machine, &SiteId) -> Vec<MemberId>,
    /// Whether it would react to a heartbeat, which then needs consensus. Only used outside blocks.
    pub(crate) awaits_heartbeat: fn(&View<'_>, &Machine, &MachineHeartbeat) -> bool,
    /// Proposes a decision in place of an action that needs one. Exactly one feature has this.
    pub(crate) proposer: Option<Proposer>,

    // Hooks that react to a change, within the action or deadline that made it.
    /// A member was saved with a different status. The id is empty for a new member.
    pub(crate) member_status_changed: fn(&mut Scope<'_>, &MemberId),
    /// A member lost their last role at their home site.
    pub(crate) member_left_home: fn(&mut Scope<'_>, &MemberId),
    /// A member lost their last role at some site.
    pub(crate) member_left_site: fn(&mut Scope<'_>, &MemberId, &SiteId),
    /// A site was removed, so its id is free for anybody.
    pub(crate) site_removed: fn(&mut Scope<'_>, &SiteId),
    /// The node with this name has lost its seat. Another node may have the name already.
    pub(crate) node_removed: fn(&mut Scope<'_>, &str),
    /// Something has happened that people have to hear of by email.
    pub(crate) announce: fn(&mut Scope<'_>, &Announcement<'_>),
    /// A member's data at some sites was erased.
    pub(crate) member_erased: fn(&mut Scope<'_>, &MemberId, &Reaches<'_>),
    /// Somebody has changed a member's roles, status or details, which belongs in their history.
    pub(crate) member_changed: fn(&mut Scope<'_>, MemberEvent),
    /// `site.set` has created a site.
    pub(crate) site_created: fn(&mut Scope<'_>, &SiteId),
    /// The agreed bitcoin tip has changed. Called after the recount of payments has started.
    pub(crate) tip_moved: fn(&mut Scope<'_>),
    /// The votes on a payment to a vend were counted. Takes the payment before and after. Exactly
    /// one feature has this, and it has to book and save the payment.
    pub(crate) vend_payment_changed: fn(&mut Scope<'_>, &Payment, &Payment),
    /// Like `vend_payment_changed`, but for dues. Here the caller saves the payment afterwards.
    pub(crate) dues_payment_changed: fn(&mut Scope<'_>, &Payment, &Payment),
    /// Dues were paid by Lightning. Takes the journal reference, the account that holds the money,
    /// the member's id and the sats.
    pub(crate) dues_received: fn(&mut Scope<'_>, &str, &str, &MemberId, Sats),
    /// A share of earnings was booked. Takes the journal reference, the member's id and the sats.
    pub(crate) share_accrued: fn(&mut Scope<'_>, &str, &MemberId, Sats),
    /// Some of an operator's debt was paid by `debt.settle`. Takes the operator's id.
    pub(crate) debt_settled: fn(&mut Scope<'_>, &MemberId),
    /// A machine's readings or cash are about to be saved. Takes the condition before and after.
    pub(crate) condition_changed: fn(&mut Scope<'_>, &Condition, &Condition),
    /// A machine reported an access request made at the given time. Called after the report's
    /// reading is saved, and before its cash is.
    pub(crate) access_reported: fn(&mut Scope<'_>, &MachineId, &Passage, u64),
    /// A machine has reported an encrypted part of its access log.
    pub(crate) log_reported: fn(&mut Scope<'_>, &Machine, &dctrl_proto::v1::SealedLog),
    /// A machine has sent a heartbeat.
    pub(crate) machine_heard: fn(&mut Scope<'_>, &Machine, &MachineHeartbeat),
    /// A machine reports a sale that it made offline, or one that was undone.
    pub(crate) sale_reported: fn(&mut Scope<'_>, &Machine, &MachineReport),
    /// A workshop's agent reports what happened at the given time.
    pub(crate) tool_reported: fn(&mut Scope<'_>, &Machine, &ToolReport, u64),
    /// A workshop's agent reports what follows from the sessions that it has encrypted.
    pub(crate) workshop_reported: fn(&mut Scope<'_>, &Machine, &dctrl_proto::v1::WorkshopReport),
    /// Later blocks were lost, and may have used numbers that the state does not know of.
    pub(crate) recovered: fn(&mut Scope<'_>, &Recovery),
    /// Its deadlines wait after a leap of the clock, because they bill people or send them email.
    pub(crate) waits_after_leap: bool,
}

/// Whether an erasure applies to a site.
pub(crate) type Reaches<'r> = dyn Fn(&dyn StateRead, &SiteId) -> bool + 'r;

type TraceRetention = fn(&dyn StateRead, &[u8]) -> u64;
type ErasureGuard = fn(&dyn StateRead, &MemberId, &Reaches<'_>) -> Result<(), Refusal>;

/// The two steps of a proposal.
#[derive(Clone, Copy)]
pub(crate) struct Proposer {
    pub(crate) guard: fn(&View<'_>, &Caller, Decision) -> Result<OpenDecision, Refusal>,
    /// Returns the proposal's id.
    pub(crate) execute: fn(&mut Scope<'_>, OpenDecision) -> String,
}

/// A kind of record that keeps a site from being removed.
pub(crate) struct SiteBlocker {
    /// Its position in the refusal's arguments, which is frozen. A new kind takes the next free number.
    pub(crate) position: u8,
    records: Records,
    /// See [`Self::reserving`].
    pub(crate) reserves: Option<fn(&dyn StateRead, &SiteId) -> bool>,
    /// The change with which it ends.
    pub(crate) until: Option<Change>,
}

enum Records {
    Any(fn() -> Reason, fn(&dyn StateRead, &SiteId) -> bool),
    Each(fn(&dyn StateRead, &SiteId) -> Vec<Reason>),
}

impl SiteBlocker {
    /// Records that the refusal mentions with one name, if a site has any.
    pub(crate) const fn any(
        position: u8,
        name: fn() -> Reason,
        exist_at: fn(&dyn StateRead, &SiteId) -> bool,
    ) -> Self {
        let records = Records::Any(name, exist_at);
        Self {
            position,
            records,
            reserves: None,
            until: None,
        }
    }

    /// Records that the refusal names one by one.
    pub(crate) const fn each(
        position: u8,
        names: fn(&dyn StateRead, &SiteId) -> Vec<Reason>,
    ) -> Self {
        let records = Records::Each(names);
        Self {
            position,
            records,
            reserves: None,
            until: None,
        }
    }

    /// Marks records that others can address to a site unasked. They do
    /// not block its removal. If any `exist_at` the site, its id is reserved instead.
    pub(crate) const fn reserving(mut self, exist_at: fn(&dyn StateRead, &SiteId) -> bool) -> Self {
        self.reserves = Some(exist_at);
        self
    }

    pub(crate) const fn until(mut self, change: Change) -> Self {
        self.until = Some(change);
        self
    }

    /// The names to list in the refusal. Empty if the site has no such records.
    pub(crate) fn names(&self, state: &dyn StateRead, site_id: &SiteId) -> Vec<Reason> {
        match self.records {
            Records::Any(name, exist_at) => Vec::from_iter(exist_at(state, site_id).then(name)),
            Records::Each(names) => names(state, site_id),
        }
    }
}

impl Feature {
    /// An empty feature, which supplies the defaults: `..Feature::NONE`.
    pub(crate) const NONE: Self = Self {
        name: "",
        tables: &[],
        derived: &[],
        migrations: &[],
        actions: &[],
        records: &[],
        credentials: &[],
        personal: &[],
        provable: &[],
        deadlines: &[],
        check: |_, _| {},
        found: |_, _| {},
        realign: |_| {},
        heard: |_, _| {},
        conclude: |_| {},
        check_invariants: None,
        audit: |_, _| {},
        watched: &[],
        awaits_heartbeat: |_, _, _| false,
        blocks_key: |_, _, _| Ok(()),
        blocks_action: |_, _, _| Ok(()),

        grants_permission: |_, _, _| false,
        blocks_member_leaving: |_, _| Ok(()),
        blocks_texts: |_, _, _, _| Ok(()),
        blocks_erasure: |_, _, _| Ok(()),
        trace_retention_ms: None,
        blocks_site_removal: &[],
        member_tab: None,
        owed_to_partners_sats: |_| SignedSats::ZERO,
        charged_to: |_, _| None,
        sharing: None,
        machine_move_parties: |_, _, _| Vec::new(),
        proposer: None,
        member_status_changed: |_, _| {},
        member_left_home: |_, _| {},
        member_left_site: |_, _, _| {},
        site_removed: |_, _| {},
        node_removed: |_, _| {},
        announce: |_, _| {},
        member_erased: |_, _, _| {},
        member_changed: |_, _| {},
        site_created: |_, _| {},
        tip_moved: |_| {},
        vend_payment_changed: |_, _, _| {},
        dues_payment_changed: |_, _, _| {},
        dues_received: |_, _, _, _, _| {},
        share_accrued: |_, _, _, _| {},
        debt_settled: |_, _| {},
        condition_changed: |_, _, _| {},
        log_reported: |_, _, _| {},
        access_reported: |_, _, _, _| {},
        machine_heard: |_, _, _| {},
        sale_reported: |_, _, _| {},
        tool_reported: |_, _, _, _| {},
        workshop_reported: |_, _, _| {},
        recovered: |_, _| {},
        waits_after_leap: false,
    };
}

/// The features of a protocol version, in the order in which their hooks are called.
pub(crate) fn of(protocol_version: u32) -> impl Iterator<Item = &'static Feature> {
    let versions = crate::FEATURES
        .iter()
        .filter(move |(since, _)| *since <= protocol_version);
    versions.flat_map(|(_, features)| *features).copied()
}

/// The features of all versions, for queries and audits. Hooks that run in a block use [`of`].
pub(crate) fn all() -> impl Iterator<Item = &'static Feature> {
    of(u32::MAX)
}

/// The prefixes of all keys.
pub(crate) fn tables() -> impl Iterator<Item = &'static [u8]> {
    let theirs = all().flat_map(|feature| feature.tables);
    theirs.copied().flatten().chain(keys::TABLES).copied()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_refusal_to_remove_a_site_lists_its_records_in_the_released_order() {
        let mut blockers: Vec<_> = all().flat_map(|it| it.blocks_site_removal).collect();
        blockers.sort_by_key(|blocker| blocker.position);
        assert!(blockers.is_sorted_by(|one, next| one.position < next.position));
        blockers.truncate(16);
        let name = |blocker: &&SiteBlocker| match blocker.records {
            Records::Any(name, _) => crate::core::refuse::precond(name()).message,
            Records::Each(_) => "each by name".to_owned(),
        };
        assert_eq!(
            blockers.iter().map(name).collect::<Vec<_>>().join(", "),
            "the records of its club, each by name, a budget, contracts, retired assets, \
             goods on their way, lists, price lists, messages, webhooks, programs, add-ons, \
             files, a chain, partners to which it is open, members' accounts"
        );
    }
}
