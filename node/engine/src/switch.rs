//! Brings data of a retired protocol version across, in a *switch block* that runs the migrations.
//!
//! The nodes may have stopped at different heights, and none can execute an old block any more. So
//! instead of consensus, a waiting node runs this:
//!
//! 1. It reports its last blocks, and learns which blocks are genuine (`peers`).
//! 2. It copies the state of the highest one, with the blocks that it lacks (`plan`, `copy`).
//! 3. The voters agree on the last old block (`agreement`).
//! 4. They sign the switch block after it, and store that once a quorum has (`conclude`).
//!
//! A node that comes later copies the base of one that has switched, by the same steps (`serve`).
//!
//! No final block is lost. A quorum has signed it, so among any quorum that reports, f + 1 vouch for
//! it, as long as no more than f voters lie or stay away. Nothing here names a version except
//! `OLDEST` and `NEWEST`.
//!
//! [`Switch`] has neither a clock nor a socket; `waiting` gives it both. It changes the store only in
//! single synced writes, and saves each vote before sending it, so it may be killed at any time.

mod agreement;
mod conclude;
mod copy;
mod mailbox;
mod peers;
mod plan;
mod serve;
#[cfg(test)]
mod tests;
mod voters;
mod waiting;
mod wire;

use std::{collections::BTreeMap, fs, io, time::Duration};

use dctrl_auth::Identity;
use dctrl_consensus::{BlockHeader, Certificate, PublicKey, RosterMember};
use dctrl_host::files::Replacement;
use dctrl_ledger::query;
use dctrl_store::{Store, StoreError, TransferError};
use prost::Message;

use self::{
    agreement::Agreement,
    conclude::Conclusion,
    copy::{Copying, Job, Order, Outcome},
    peers::Peers,
    voters::{Statement, Voters},
    wire::{Position, Report, Signed},
};
pub(crate) use self::{mailbox::Server, wire::Body};
pub use waiting::{Waiting, WaitingFor};

/// The crash points of a switch, besides those of the store.
pub const CRASH_POINTS: [&str; 4] = [
    "node.votes.half_written",
    "node.votes.written",
    "node.votes.synced",
    "node.votes.named",
];

/// How often an unchanged report is repeated.
const REPORT_EVERY: Duration = Duration::from_secs(1);
/// How long a peer is left alone for each copy from it that has failed, up to a minute.
const REST: Duration = Duration::from_secs(5);

/// What the store holds.
#[derive(Default)]
struct Own {
    last: Option<BlockHeader>,
    final_height: u64,
    /// The blocks that are not final.
    tail: Vec<BlockHeader>,
    vouchers: Vec<Signed>,
    /// The blocks whose states are saved.
    offers: Vec<Certificate>,
    is_done: bool,
}

impl Own {
    fn height(&self) -> u64 {
        self.last.as_ref().map_or(0, |it| it.index)
    }
}

/// One node's part in a switch.
struct Switch {
    store: Store,
    own: Own,
    peers: Peers,
    /// Those who sign the next final block.
    voters: Voters,
    agreement: Agreement,
    /// The position that is on disk.
    saved: Option<Position>,
    has_quorum_since: Option<Duration>,
    copying: Option<(Order, Box<Copying>)>,
    conclusion: Option<Conclusion>,
    reported: Option<(Report, Duration)>,
}

/// Switches at once if this node is the only voter, and tidies up if there is nothing left to switch.
/// `instance` identifies the node's current disk.
///
/// # Errors
/// If the disk fails or holds invalid data.
pub fn settle(store: &Store, identity: &Identity, instance: u64) -> Result<(), StoreError> {
    if store.snapshot().needs_switch()? {
        let mut switch = Switch::open(store, identity, instance)?;
        // A last block that changes the roster takes a step of its own.
        for _ in 0..2 {
            if switch.voters.roster.len() == 1 && !switch.own.is_done {
                switch.step(Duration::ZERO, &[])?;
            }
        }
        if !switch.own.is_done {
            return Ok(());
        }
        tracing::info!(
            height = switch.own.height(),
            "switched the protocol version"
        );
    }
    // The node can run without a base, and tries again after the next epoch.
    if let Err(error) = store.keep_base() {
        tracing::error!(%error, "the state that audits replay from cannot be saved");
    }
    drop(fs::remove_dir_all(serve::folder(store)));
    Ok(())
}

impl Switch {
    fn open(store: &Store, identity: &Identity, instance: u64) -> Result<Self, StoreError> {
        let (snapshot, seed) = (store.snapshot(), identity.seed());
        let chain = snapshot.roster_chain()?;
        let voters = Voters::new(&chain.cluster().0, chain.newest().clone(), &seed, instance);
        let path = serve::folder(store).join("votes");
        let saved = match fs::read(&path) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => None,
            read => {
                let decoded = read.and_then(|it| Ok(Position::decode(&it[..])?));
                Some(decoded.map_err(|source| StoreError::Folder {
                    folder: path,
                    source,
                })?)
            }
        };
        let mut switch = Self {
            store: store.clone(),
            own: Own::default(),
            peers: Peers {
                all: BTreeMap::new(),
                chain,
                steps: snapshot.all_roster_steps()?,
                genuine: BTreeMap::new(),
                final_height: 0,
            },
            agreement: Agreement::new(&voters, saved.clone()),
            voters,
            saved,
            has_quorum_since: None,
            copying: None,
            conclusion: None,
            reported: None,
        };
        switch.reload()?;
        Ok(switch)
    }

    /// Reads the store again after it has changed, and saves its state for the others.
    fn reload(&mut self) -> Result<(), StoreError> {
        let store = self.store.clone();
        let snapshot = store.snapshot();
        let (height, final_height) = (snapshot.height()?, snapshot.final_height()?);
        let (last, is_done) = (snapshot.decoded_header(height)?, !snapshot.needs_switch()?);
        let tail =
            (final_height + 1..=height).filter_map(|it| snapshot.decoded_header(it).transpose());
        let tail = tail.collect::<Result<Vec<_>, _>>()?;
        let path = last.as_ref().map(|it| serve::state_path(&store, it));
        if let Some(path) = path.filter(|it| !is_done && !it.exists()) {
            snapshot.save_state(&path)?;
        }
        let chain = snapshot.roster_chain()?;
        // Even if a peer has shown a later roster, this one goes on until the store has its last block,
        // since that peer may be the only one with the certificate.
        if *chain.newest() != self.voters.roster {
            self.voters = self.voters.of(chain.newest().clone());
            self.agreement = Agreement::new(&self.voters, None);
            self.has_quorum_since = None;
        }
        if chain.newest().number > self.peers.chain.newest().number {
            (self.peers.chain, self.peers.steps) = (chain, snapshot.all_roster_steps()?);
        }
        let report = serve::report(&store, |header| Certificate::unsigned(header.clone()))?;
        self.peers.note_final(&report.last_final);
        self.own = Own {
            vouchers: self.voters.sign_all(&tail, |hash| Statement::Voucher(hash)),
            offers: Vec::from_iter(report.states.iter().flat_map(|it| Certificate::decode(it))),
            last,
            final_height,
            tail,
            is_done,
        };
        self.conclusion = None;
        self.judge();
        Ok(())
    }

    fn judge(&mut self) {
        let own = (&self.own.offers[..], &self.own.vouchers[..]);
        let newest = self.voters.of(self.peers.chain.newest().clone());
        self.peers.judge(&newest, own);
    }

    /// The voters that have not reported.
    fn absent(&self) -> impl Iterator<Item = &RosterMember> {
        let all = self
            .voters
            .roster
            .indices()
            .zip(&self.voters.roster.members);
        all.filter_map(|(at, it)| (!self.agreement.has_heard(&self.voters, at)).then_some(it))
    }

    fn receive(&mut self, now: Duration, from: PublicKey, message: Body) -> Result<(), StoreError> {
        match message {
            Body::Report(report) => {
                let position = report.position.clone();
                self.peers.hear(from, *report, now);
                self.judge();
                if let Some((from, position)) = self.voters.roster.index_of(&from).zip(position) {
                    self.agreement.hear(&self.voters, from, position);
                }
            }
            Body::Part(part) => {
                if let Some((order, copying)) = self.copying.take_if(|it| it.0.source == from) {
                    let outcome = self.job(&order, now).take(copying, &part);
                    self.copied(order, outcome, now)?;
                }
            }
            Body::Request(_) => {}
        }
        Ok(())
    }

    fn job<'a>(&'a self, order: &'a Order, now: Duration) -> Job<'a> {
        Job {
            store: &self.store,
            order,
            steps: &self.peers.steps,
            now,
        }
    }

    fn copied(
        &mut self,
        order: Order,
        outcome: Result<Outcome, TransferError>,
        now: Duration,
    ) -> Result<(), StoreError> {
        let progress = |own: &Own| (own.last.clone(), own.final_height, own.offers.len());
        let (source, before) = (order.source, progress(&self.own));
        let problem = match outcome {
            Ok(Outcome::Running(copying)) => {
                self.copying = Some((order, copying));
                return Ok(());
            }
            Ok(Outcome::LacksBlocks) => {
                // Meanwhile the others report, and may have them.
                let peer = self.peers.all.entry(source).or_default();
                (peer.lacks_blocks, peer.rests_until) = (true, now + REST);
                return Ok(());
            }
            Ok(Outcome::Done) => {
                self.reload()?;
                if progress(&self.own) != before {
                    return Ok(());
                }
                "it brought nothing new".to_owned()
            }
            Err(TransferError::Store(error)) => return Err(error),
            Err(wrong) => wrong.to_string(),
        };
        tracing::warn!(%source, problem, "a state could not be copied from a peer");
        let peer = self.peers.all.entry(source).or_default();
        (peer.failures, peer.rests_until) =
            (peer.failures + 1, now + REST * (peer.failures + 1).min(12));
        Ok(())
    }

    /// Begins or continues a copy, and returns the request that is due.
    fn copy(&mut self, now: Duration) -> Result<Option<(PublicKey, Body)>, StoreError> {
        if self.copying.is_none()
            && let Some(order) = self.next_order(now)?
        {
            let outcome = self.job(&order, now).begin();
            self.copied(order, outcome, now)?;
        }
        let Some((order, mut copying)) = self.copying.take() else {
            return Ok(None);
        };
        let (source, mut request) = (order.source, None);
        let asked = self.job(&order, now).ask(&mut copying);
        let outcome = asked.map(|due| request = due);
        self.copied(order, outcome.map(|()| Outcome::Running(copying)), now)?;
        Ok(request.map(|request| (source, Body::Request(request))))
    }

    fn vote(&mut self, now: Duration) -> Result<(), StoreError> {
        if self.voters.roster.len() - self.absent().count() >= self.voters.roster.quorum() {
            self.has_quorum_since.get_or_insert(now);
        }
        let acceptable = self.acceptable(now);
        self.agreement.advance(&self.voters, now, &acceptable);
        let position = &self.agreement.own;
        if self.saved.as_ref() != Some(position) {
            let folder = serve::folder(&self.store);
            let file = Replacement::new(CRASH_POINTS);
            fs::create_dir_all(&folder)
                .and_then(|()| file.write(&folder.join("votes"), &position.encode_to_vec()))
                .and_then(|()| fs::File::open(folder.with_file_name(""))?.sync_all())
                .map_err(|source| StoreError::Folder { folder, source })?;
            let was_open = self.saved.as_ref().is_none_or(|it| it.decided.is_none());
            self.saved = Some(position.clone());
            if was_open && position.decided.is_some() {
                // What was being copied may be a block that the others have left out.
                self.copying = None;
            }
        }
        Ok(())
    }

    /// Does what is due, and returns the messages for the nodes `to`.
    fn step(
        &mut self,
        now: Duration,
        to: &[PublicKey],
    ) -> Result<Vec<(PublicKey, Body)>, StoreError> {
        if self.own.is_done {
            return Ok(Vec::new());
        }
        self.vote(now)?;
        let mut messages = Vec::from_iter(self.copy(now)?);
        if !self.own.is_done {
            self.conclude()?;
        }
        // Only a position that is on disk may be told.
        if self.own.is_done || self.saved.as_ref() != Some(&self.agreement.own) {
            return Ok(messages);
        }
        let proof = |header: &BlockHeader| match self.peers.genuine.get(&header.hash()) {
            Some(genuine) => genuine.proof.clone(),
            None => Certificate::unsigned(header.clone()),
        };
        let report = Report {
            vouchers: self.own.vouchers.clone(),
            // Without a seat, this disk may not know what it has signed, so it counts as absent.
            position: Some(self.voters.me.and(self.saved.clone()).unwrap_or_default()),
            signatures: (self.conclusion.as_ref()).map_or(Vec::new(), |it| it.signatures.clone()),
            ..serve::report(&self.store, proof)?
        };
        let is_fresh =
            |(last, at): &(Report, Duration)| *last == report && now < *at + REPORT_EVERY;
        if !self.reported.as_ref().is_some_and(is_fresh) {
            messages.extend(to.iter().map(|key| {
                let known = self.peers.all.get(key).map(|it| it.report.roster_number);
                let known = known.unwrap_or(0);
                (*key, serve::addressed(&report, &self.peers.steps, known))
            }));
            self.reported = Some((report, now));
        }
        Ok(messages)
    }

    /// What this node waits for, in words for its operator.
    fn waits_for(&self, now: Duration) -> String {
        let roster = &self.voters.roster;
        let absent = Vec::from_iter(self.absent().map(RosterMember::label));
        let missing = roster.quorum().saturating_sub(roster.len() - absent.len());
        let (absent, snapshot) = (absent.join(", "), self.store.snapshot());
        let is_ahead = self.acceptable(now).is_empty() && !self.has_waited(now);
        let what = match (&self.copying, self.agreement.decided()) {
            (Some((order, _)), _) => {
                let nodes = query::roster(&snapshot);
                let source = nodes.with_key(&order.source.0).map(|it| it.name());
                let (height, source) = (order.target.index, source.unwrap_or("another node"));
                format!("It is copying the state after block {height} from {source}")
            }
            (None, Some(decided)) => format!(
                "It waits for a quorum to sign the switch to version {} after block {}",
                decided.version, decided.height
            ),
            _ if self.voters.me.is_none() => {
                "It has no vote on this disk, and waits for the other nodes to start this release"
                    .into()
            }
            _ if missing > 0 => {
                format!(
                    "It waits for {missing} more of these voters to start this release: {absent}"
                )
            }
            _ if is_ahead => format!(
                "It waits up to a minute for {absent}, to learn whether block {} was final",
                self.own.height()
            ),
            _ => "The voters are agreeing on the last old block".to_owned(),
        };
        format!(
            "this node's data is of protocol version {}, so it takes no actions until the switch. {what}",
            query::protocol_version_at(&snapshot, self.own.final_height + 1)
        )
    }
}
