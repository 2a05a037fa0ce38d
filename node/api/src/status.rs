//! How the node is: what is on disk, and what the pipeline says of itself.

use std::cmp::Ordering;

use dctrl_ledger::query;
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
    Ok(NodeStatus {
        federation: identity.genesis.name.clone(),
        cluster: identity.cluster.to_vec(),
        network: query::wallets(snapshot).network,
        node: identity.name.clone(),
        node_index: identity.index.into(),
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
        alerts: protocol_version_alert(rules)
            .into_iter()
            .chain(live.alerts)
            .collect(),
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
