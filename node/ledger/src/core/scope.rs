//! The context of the block being applied: its height, time, pending changes and events.

use std::rc::Rc;

pub(crate) use dctrl_proto::protocol_version::Change;
use dctrl_proto::topic::TOPIC_BYTES_MAX;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    BusBody, FederationRules, Genesis, LedgerMeta, NodeRoster, Policy, TopicCursor, WalletHistory,
};
use dctrl_wallet::{Chain, Wallets};
use prost::Message;

use crate::core::feature::{self, Feature};
use crate::core::founded::Founded;
use crate::core::meter::{Exceeded, Limits, Meter};
use crate::core::records::RecordEvent;
use crate::core::void::Steps;
use crate::core::votes::Federation;
use crate::core::{budget, index, keys, tables};
use crate::{Overlay, StateRead};

/// Write access to the state for handlers. Handlers cannot fail, because every check that could
/// refuse an action has already run against a [`View`].
pub(crate) struct Scope<'s> {
    state: Overlay<'s>,
    founded: Rc<Founded>,
    meta: LedgerMeta,
    federation: Federation,
    /// The protocol version that this block runs under.
    protocol_version: u32,
    /// Whether this is a switch block.
    is_switch: bool,
    /// Whether to count approvals of newer protocol versions at the end of the block.
    counts_upgrades: bool,
    height: u64,
    time_ms: u64,
    outputs: Vec<Vec<u8>>,
    next_roster: Option<NodeRoster>,
    meter: Rc<Meter>,
    /// The work at which the signer of the current action has used up their share of the block.
    share_end: u64,
    /// `None` unless a block is being applied.
    steps: Option<&'s mut Steps>,
}

/// Read-only access to the state, for guards.
#[derive(Clone, Copy)]
pub(crate) struct View<'v> {
    pub(crate) state: &'v dyn StateRead,
    /// The genesis, updated with the operators' later decisions.
    pub(crate) genesis: &'v Genesis,
    /// The operators' decisions since the genesis.
    pub(crate) decided: &'v FederationRules,
    founded: &'v Founded,
    /// The current nodes.
    pub(crate) federation: &'v Federation,
    /// The seat number for the next node that joins.
    pub(crate) next_seat: u32,
    pub(crate) protocol_version: u32,
    /// Consensus time.
    pub(crate) time_ms: u64,
}

impl View<'_> {
    /// Whether the protocol version in force includes this change.
    pub(crate) fn has(&self, change: Change) -> bool {
        change.is_in(self.protocol_version)
    }

    /// The features of the protocol version, for calling a hook.
    pub(crate) fn features(&self) -> impl Iterator<Item = &'static Feature> + use<> {
        feature::of(self.protocol_version)
    }

    pub(crate) fn policy(&self) -> &Policy {
        policy(self.genesis)
    }

    pub(crate) fn wallets(&self) -> &Wallets {
        self.founded.wallets()
    }

    pub(crate) fn wallet_history(&self) -> WalletHistory {
        self.genesis.wallets(self.decided.wallets.as_ref())
    }
}

fn policy(genesis: &Genesis) -> &Policy {
    genesis
        .policy
        .as_ref()
        .expect("a genesis was checked to have a policy")
}

impl<'s> Scope<'s> {
    /// Opens a block. Its time is clamped so that consensus time never runs backwards.
    pub(crate) fn open(state: &'s dyn StateRead, height: u64, time_ms: u64) -> Self {
        let meta = tables::meta(state);
        let time_ms = time_ms.max(meta.time_ms);
        Self::new(state, Founded::of(state), meta, height, time_ms)
    }

    /// Lets `steps` say which of the block's steps are voided.
    pub(crate) fn with_steps(mut self, steps: &'s mut Steps) -> Self {
        self.steps = Some(steps);
        self
    }

    /// Opens the state at its current height and time, for reading.
    pub(crate) fn present(state: &'s dyn StateRead) -> Self {
        let meta = tables::meta(state);
        let (height, time_ms) = (meta.height, meta.time_ms);
        Self::new(state, Founded::of(state), meta, height, time_ms)
    }

    /// Creates a scope from its parts. Called directly to build the genesis state.
    pub(crate) fn new(
        state: &'s dyn StateRead,
        founded: Rc<Founded>,
        meta: LedgerMeta,
        height: u64,
        time_ms: u64,
    ) -> Self {
        let meter = Rc::<Meter>::default();
        meter.count_reads(!Change::DeclaredCosts.is_in(meta.rules));
        Self {
            state: Overlay::new(state),
            founded,
            federation: Federation::of(meta.seats.clone()),
            protocol_version: meta.rules,
            is_switch: false,
            counts_upgrades: false,
            meta,
            height,
            time_ms,
            outputs: Vec::new(),
            next_roster: None,
            meter,
            share_end: u64::MAX,
            steps: None,
        }
    }

    pub(crate) fn view(&self) -> View<'_> {
        View {
            state: self,
            genesis: &self.founded.genesis,
            decided: &self.founded.decided,
            founded: &self.founded,
            federation: &self.federation,
            next_seat: self.meta.next_seat,
            protocol_version: self.protocol_version,
            time_ms: self.time_ms,
        }
    }

    /// Whether the block's protocol version includes this change.
    pub(crate) fn has(&self, change: Change) -> bool {
        change.is_in(self.protocol_version)
    }

    /// The features of the protocol version, for calling a hook.
    pub(crate) fn features(&self) -> impl Iterator<Item = &'static Feature> + use<> {
        feature::of(self.protocol_version)
    }

    /// Units of work that have been done so far.
    pub(crate) fn work(&self) -> u64 {
        self.meter.used()
    }

    pub(crate) fn end_share_at(&mut self, work: u64) {
        self.share_end = work;
    }

    /// Whether the block would still start another action of the current signer.
    pub(crate) fn has_share_left(&self) -> bool {
        self.work() < self.share_end
    }

    /// Counts work other than reading, writing and emitting.
    pub(crate) fn charge(&self, units: u64) {
        self.meter.charge(units);
    }

    pub(crate) fn meter(&self) -> &Meter {
        &self.meter
    }

    /// Runs an action or a deadline at the cost that it declares.
    pub(crate) fn declaring<T>(
        &mut self,
        name: &str,
        cost: u64,
        run: impl FnOnce(&mut Self) -> T,
    ) -> T {
        Rc::clone(&self.meter).declaring(name, cost, || run(self))
    }

    /// Runs an action or a deadline. If it exceeds a limit, it is stopped and rolled back.
    pub(crate) fn within<T>(
        &mut self,
        limits: Limits,
        run: impl FnOnce(&mut Self) -> T,
    ) -> Result<T, Exceeded> {
        self.attempt(limits, true, run)
    }

    /// Like `within`, but always rolls back.
    pub(crate) fn dry_run<T>(
        &mut self,
        limits: Limits,
        run: impl FnOnce(&mut Self) -> T,
    ) -> Result<T, Exceeded> {
        self.attempt(limits, false, run)
    }

    fn attempt<T>(
        &mut self,
        limits: Limits,
        keep: bool,
        run: impl FnOnce(&mut Self) -> T,
    ) -> Result<T, Exceeded> {
        // Only the end of a block changes the nodes or the protocol version.
        let (meta, outputs) = (self.meta.clone(), self.outputs.len());
        self.state.set_savepoint();
        let result = Rc::clone(&self.meter).within(limits, || run(self));
        if keep && result.is_ok() {
            self.state.release_savepoint();
        } else {
            self.state.roll_back();
            self.meta = meta;
            self.outputs.truncate(outputs);
        }
        result
    }

    /// Whether the block's note voids the step with this name.
    pub(crate) fn is_voided(&mut self, name: impl FnOnce() -> String) -> bool {
        (self.steps.as_mut()).is_some_and(|steps| steps.is_voided(name))
    }

    pub(crate) fn overlay(&self) -> &Overlay<'s> {
        &self.state
    }

    /// The keys of a table that the block has written or deleted so far.
    pub(crate) fn changed(&self, table: &[u8]) -> Vec<Vec<u8>> {
        let keys = self
            .overlay()
            .changes()
            .range(table.to_vec()..)
            .map(|(key, _)| key);
        keys.take_while(|key| key.starts_with(table))
            .cloned()
            .collect()
    }

    /// The current wallet's payment address for a newly allocated index.
    pub(crate) fn address(&self, index: u32) -> String {
        let wallet = self
            .founded
            .wallets()
            .current()
            .expect("the guard has found a wallet");
        wallet.address(Chain::Payments, index).to_string()
    }

    /// Makes this block's decisions take effect immediately instead of in the next block.
    pub(crate) fn reread_decisions(&mut self) {
        self.founded = Founded::of(self);
    }

    pub(crate) fn policy(&self) -> &Policy {
        policy(&self.founded.genesis)
    }

    pub(crate) fn federation(&self) -> &Federation {
        &self.federation
    }

    /// Number of the roster that orders and signs this block.
    pub(crate) fn roster_number(&self) -> u64 {
        self.meta.roster_number
    }

    /// Sets the nodes that order and sign blocks, starting with the next one.
    pub(crate) fn sit(&mut self, roster: &NodeRoster, next_seat: u32) {
        self.next_roster = Some(roster.clone());
        self.meta.roster_number = roster.number;
        self.meta.seats = roster.nodes.iter().map(|node| node.seat).collect();
        self.meta.next_seat = next_seat;
        self.federation = Federation::of(self.meta.seats.clone());
        self.put_meta();
    }

    /// The nodes from the next block on, if this one changes them.
    pub(crate) fn next_roster(&self) -> Option<NodeRoster> {
        self.next_roster.clone()
    }

    pub(crate) fn protocol_version(&self) -> u32 {
        self.protocol_version
    }

    /// Has upgrade approvals counted at the end of the block, after they or the voters change.
    pub(crate) fn count_upgrades(&mut self) {
        self.counts_upgrades = true;
    }

    pub(crate) fn counts_upgrades(&self) -> bool {
        self.counts_upgrades
    }

    /// Switches to this protocol version, starting with the next block.
    pub(crate) fn take_up(&mut self, protocol_version: u32) {
        self.raise_version(protocol_version, self.height + 1);
    }

    /// Makes this a switch block, which runs under this version.
    pub(crate) fn switch_to(&mut self, protocol_version: u32) {
        (self.is_switch, self.protocol_version) = (true, protocol_version);
        self.meter.count_reads(!self.has(Change::DeclaredCosts));
        self.raise_version(protocol_version, self.height);
    }

    /// The new protocol version, if this is a switch block.
    pub(crate) fn switched_to(&self) -> Option<u32> {
        self.is_switch.then_some(self.protocol_version)
    }

    /// The work at which building indexes, or migrating, has to stop in this block.
    pub(crate) fn migration_work_max(&self) -> u64 {
        match self.is_switch {
            true => u64::MAX,
            false => self.work() + budget::QUEUE_WORK,
        }
    }

    fn raise_version(&mut self, protocol_version: u32, since_height: u64) {
        self.put_bytes(
            keys::protocol_version(protocol_version),
            &since_height.to_be_bytes(),
        );
        self.meta.rules = protocol_version;
        self.put_meta();
    }

    /// Whether the stored votes have been recounted for the current roster.
    pub(crate) fn votes_are_in_line(&self) -> bool {
        self.meta.votes_roster_number == self.meta.roster_number
    }

    pub(crate) fn bring_votes_in_line(&mut self) {
        self.meta.votes_roster_number = self.meta.roster_number;
        self.put_meta();
    }

    pub(crate) fn cluster(&self) -> &[u8] {
        &self.meta.cluster
    }

    pub(crate) fn height(&self) -> u64 {
        self.height
    }

    pub(crate) fn time_ms(&self) -> u64 {
        self.time_ms
    }

    /// Allocates the next address index. Indexes are never reused.
    pub(crate) fn take_address_index(&mut self) -> u32 {
        let index = self.meta.next_address_index;
        self.meta.next_address_index += 1;
        self.put_meta();
        index
    }

    /// Allocates the next journal entry number.
    pub(crate) fn take_journal_number(&mut self) -> u64 {
        let number = self.meta.next_journal_number;
        self.meta.next_journal_number += 1;
        self.put_meta();
        number
    }

    fn put_meta(&mut self) {
        self.write(keys::META.to_vec(), Some(self.meta.encode_to_vec()));
    }

    pub(crate) fn put(&mut self, key: Vec<u8>, row: &impl Message) {
        self.write(key, Some(row.encode_to_vec()));
    }

    /// Stores a value that is not a protobuf message, such as the id in an index entry.
    pub(crate) fn put_bytes(&mut self, key: Vec<u8>, value: &[u8]) {
        self.write(key, Some(value.to_vec()));
    }

    pub(crate) fn delete(&mut self, key: Vec<u8>) {
        self.write(key, None);
    }

    /// Like `delete`, but records no change if the row does not exist.
    pub(crate) fn delete_if_present(&mut self, key: Vec<u8>) {
        if self.get(&key).is_some() {
            self.delete(key);
        }
    }

    fn write(&mut self, key: Vec<u8>, value: Option<Vec<u8>>) {
        self.meter
            .write(key.len() + value.as_ref().map_or(0, Vec::len));
        index::follow(self, &key, value.as_deref());
        match value {
            Some(value) => self.state.put(key, value),
            None => self.state.delete(key),
        }
    }

    /// Emits an event. It refers to the topic's previous event, so subscribers can detect gaps.
    pub(crate) fn emit(&mut self, topic: &str, event: Event) {
        assert!(topic.len() <= TOPIC_BYTES_MAX, "topic {topic} is too long");
        let previous: TopicCursor =
            tables::read(&self.state, &keys::cursor(topic)).unwrap_or_default();
        let sub_index = u32::try_from(self.outputs.len()).expect("a block has few outputs");
        let body = BusBody {
            topic: topic.to_owned(),
            cluster: self.meta.cluster.clone(),
            height: self.height,
            sub_index,
            previous_height: previous.height,
            previous_sub_index: previous.sub_index,
            time_ms: self.time_ms,
            event: Some(event),
        };
        let output = body.encode_to_vec();
        self.meter.write(output.len());
        self.outputs.push(output);
        let cursor = TopicCursor {
            height: self.height,
            sub_index,
        };
        self.put(keys::cursor(topic), &cursor);
    }

    /// Emits the current state of a record.
    pub(crate) fn emit_record(&mut self, record: RecordEvent) {
        self.emit(&record.topic, record.event);
    }

    /// Stores the block's height and time, and returns its changes and events.
    pub(crate) fn close(mut self) -> (Overlay<'s>, Vec<Vec<u8>>) {
        self.meta.height = self.height;
        self.meta.time_ms = self.time_ms;
        self.put_meta();
        (self.state, self.outputs)
    }
}

impl StateRead for Scope<'_> {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        let value = self.state.get(key);
        self.meter.read(value.as_ref().map_or(0, Vec::len));
        value
    }

    fn scan(&self, prefix: &[u8], after: Option<&[u8]>, limit: usize) -> Vec<(Vec<u8>, Vec<u8>)> {
        let rows = self.state.scan(prefix, after, limit);
        self.charge(1 + self.state.skipped(prefix, after, limit) as u64);
        for (_, value) in &rows {
            self.meter.scanned(value.len());
        }
        rows
    }

    fn get_listed(&self, key: &[u8]) -> Option<Vec<u8>> {
        let value = self.state.get(key);
        self.meter.scanned(value.as_ref().map_or(0, Vec::len));
        value
    }
}
