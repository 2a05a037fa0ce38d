//! What the node shows of itself in addition to the state: for `GetStatus`.

use std::sync::{Arc, Mutex, PoisonError};

use dctrl_api::{LiveStatus, Ousted};
use dctrl_consensus::{Contact, ForkProof, PublicKey, Roster, SILENCE_MAX, Summary, Timestamp};
use dctrl_host::clock;
use dctrl_proto::v1::{ActorLag, PeerStatus};

use crate::{crash_report::CrashReport, disk_space::Space, scrub::Findings};

/// A peer that nobody has heard for this long is shown as unreachable.
const PEER_SILENT_MS_MAX: u64 = SILENCE_MAX / 1_000_000;

/// An actor that has not asked for the next event for this long needs a person.
const LAG_MS_MAX: u64 = 120_000;

/// Alerts of the effects, as sentences.
pub type Alerts = Arc<dyn Fn() -> Vec<String> + Send + Sync>;

/// Where the present condition is read from.
pub struct LiveViews {
    /// The latest summary from consensus.
    pub summary: Arc<Mutex<Summary>>,
    /// The present roster.
    pub roster: Arc<Mutex<Roster>>,
    /// This node's key.
    pub me: PublicKey,
    /// The workers' alerts.
    pub alerts: Alerts,
    /// The status of each bitcoin backend, one sentence each.
    pub chain: Alerts,
    /// How far each worker lags behind.
    pub actors: Arc<dyn Fn() -> Vec<ActorLag> + Send + Sync>,
    /// Whether the disk has space left.
    pub space: Space,
    /// What the weekly check of the store has found.
    pub damage: Findings,
    /// What the node waits for before it can switch.
    pub waiting_for: crate::switch::WaitingFor,
    /// The report of the last crash, if there was one.
    pub crash: CrashReport,
    /// The side chains that this node runs.
    pub chains: crate::side_chains::Chains,
    /// Why this node has lost its place, if it has.
    pub ousted: Arc<Mutex<Option<Ousted>>>,
}

impl LiveViews {
    /// The present condition.
    pub fn read(&self) -> LiveStatus {
        let summary = self
            .summary
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .clone();
        let actors = (self.actors)();
        let seen = seen(
            &summary,
            &self.roster.lock().unwrap_or_else(PoisonError::into_inner),
            self.me,
        );
        LiveStatus {
            alerts: self
                .space
                .trouble()
                .into_iter()
                .chain(self.waiting_for.read())
                .chain(self.damage.sentences())
                .chain(self.crash.trouble())
                .chain((self.alerts)())
                .chain(actors.iter().filter_map(stuck))
                .collect(),
            actors,
            side_chains: self.chains.troubles(),
            ousted: *self.ousted.lock().unwrap_or_else(PoisonError::into_inner),
            chain_backends: (self.chain)(),
            ..seen
        }
    }
}

/// Builds the status of this node and its peers from the core's summary.
pub fn seen(summary: &Summary, roster: &Roster, me: PublicKey) -> LiveStatus {
    let now_ms = clock::now_ms();
    // For a moment the one may be of another epoch than the other.
    let known = summary.last_heard.len().min(summary.known.len());
    let rows = roster
        .members
        .iter()
        .enumerate()
        .take(known)
        .filter(|(_, node)| node.key != me);
    let peers = rows.map(|(index, node)| {
        let heard_ms_ago = summary.last_heard[index].map_or(u64::MAX, |at: Timestamp| {
            now_ms.saturating_sub(at.as_millis())
        });
        let proof = summary
            .proofs
            .iter()
            .find(|one| usize::from(one.creator().0) == index);
        PeerStatus {
            name: node.label().to_owned(),
            index: u32::try_from(index).unwrap_or(u32::MAX),
            reachable: heard_ms_ago <= PEER_SILENT_MS_MAX,
            last_heard_ms_ago: heard_ms_ago,
            last_event_sequence: summary.known[index]
                .map_or(-1, |sequence| i64::try_from(sequence).unwrap_or(i64::MAX)),
            forked: summary
                .forked
                .iter()
                .any(|node| usize::from(node.0) == index),
            height: summary.signed[index].max(
                summary
                    .heard_of
                    .get(&node.key)
                    .map_or(0, |it| it.final_index),
            ),
            fork_proof: proof.map(ForkProof::encode).unwrap_or_default(),
        }
    });
    let contact = |(key, contact): (&PublicKey, &Contact)| {
        let last_heard_ms_ago = now_ms.saturating_sub(contact.heard.as_millis());
        let status = PeerStatus {
            reachable: last_heard_ms_ago <= PEER_SILENT_MS_MAX,
            last_heard_ms_ago,
            height: contact.final_index,
            ..PeerStatus::default()
        };
        (key.0.to_vec(), status)
    };
    LiveStatus {
        round: summary.round,
        pool: u32::try_from(summary.pool_transactions).unwrap_or(u32::MAX),
        undecided_events: u32::try_from(summary.undecided_events).unwrap_or(u32::MAX),
        peers: peers.collect(),

        has_seat: summary.member,
        own_time_ms: summary.own_time.as_millis(),
        standing: summary.standing(Timestamp(clock::now_ns())),
        contacts: summary.contacts.iter().map(contact).collect(),
        heard_of: summary.heard_of.iter().map(contact).collect(),
        ..LiveStatus::default()
    }
}

fn stuck(actor: &ActorLag) -> Option<String> {
    let ActorLag {
        name,
        height,
        lag_ms,
    } = actor;
    (*lag_ms >= LAG_MS_MAX).then(|| {
        format!(
            "{name} has taken no event since block {height}, for {} minutes",
            lag_ms / 60_000
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_actor_that_is_stuck_is_named() {
        let after = |lag_ms| {
            stuck(&ActorLag {
                name: "price".into(),
                height: 7,
                lag_ms,
            })
        };
        assert_eq!(after(5_000), None);
        assert_eq!(
            after(180_000).unwrap(),
            "price has taken no event since block 7, for 3 minutes"
        );
    }
}
