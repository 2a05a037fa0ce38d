//! How the node is: what is on disk, and what the pipeline says of itself.

use std::cmp::Ordering;

use dctrl_ledger::query;
use dctrl_proto::v1::PeerStatus;
use dctrl_proto::{protocol_version::NEWEST, v1::Status as NodeStatus};
use dctrl_store::Snapshot;

use crate::{LiveStatus, NodeIdentity, read::ReadError};

/// The status at the snapshot's height.
pub(crate) fn status(
    snapshot: &Snapshot<'_>,
    identity: &NodeIdentity,
    live: LiveStatus,
) -> Result<NodeStatus, ReadError> {
    let tip = query::chain_tip(snapshot);
    let rules = query::meta(snapshot).rules;
    let roster = query::roster(snapshot);
    let own = roster.with_key(&identity.key);
    let standbys = roster
        .standbys
        .iter()
        .filter(|one| one.key() != identity.key)
        .map(|one| {
            let never = PeerStatus {
                last_heard_ms_ago: u64::MAX,
                ..PeerStatus::default()
            };
            PeerStatus {
                name: one.name().to_owned(),
                index: one.seat,
                last_event_sequence: -1,
                ..live.contacts.get(one.key()).cloned().unwrap_or(never)
            }
        });
    Ok(NodeStatus {
        is_standby: own.is_some_and(|own| own.is_standby),
        standbys: standbys.collect(),
        federation: identity.genesis.name.clone(),
        cluster: identity.cluster.to_vec(),
        network: query::wallets(snapshot).network,
        node: own
            .map_or(identity.name.as_str(), |own| own.name())
            .to_owned(),
        node_index: own.map_or(identity.index.into(), |own| own.seat),
        version: identity.version.clone(),
        height: snapshot.height()?,
        final_height: snapshot.final_height()?,
        time_ms: query::meta(snapshot).time_ms,
        state_digest: query::state_digest(snapshot).to_vec(),
        round: live.round,
        pool: live.pool,
        undecided_events: live.undecided_events,
        peers: live.peers,
        // A tip without a hash is one that was not agreed yet.
        chain_tip: (!tip.hash.is_empty()).then_some(tip),
        rates: query::rates(snapshot),
        alerts: live
            .incidents
            .iter()
            .map(|one| one.text.clone())
            .chain(protocol_version_alert(rules))
            .chain(
                live.alerts
                    .into_iter()
                    .filter(|alert| live.incidents.iter().all(|one| one.text != *alert)),
            )
            .collect(),
        incidents: live.incidents,
        clock_ms: dctrl_host::clock::now_ms(),
        chain_backends: live.chain_backends,
        actors: live.actors,
        rules,
        rules_newest: NEWEST,
    })
}

/// What a person has to do about the protocol version.
fn protocol_version_alert(rules: u32) -> Option<String> {
    match rules.cmp(&NEWEST) {
        Ordering::Equal => None,
        Ordering::Less => Some(format!(
            "the federation works by rules {rules}, and this program knows {NEWEST}: when the \
             other nodes have it, too, approve with `dctrl nodes upgrade`"
        )),
        Ordering::Greater => Some(format!(
            "the federation works by rules {rules}, and this program knows only {NEWEST}: it \
             takes no part and shows an old state until a newer program is installed"
        )),
    }
}
