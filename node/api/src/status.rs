//! How the node is: what is on disk, and what the pipeline says of itself.

use dctrl_ledger::query;
use dctrl_proto::v1::PeerStatus;
use dctrl_proto::{
    calendar::Zone,
    protocol_version::{NEWEST, OLDEST},
    v1::Status as NodeStatus,
};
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
                ..live.peer(one.key()).cloned().unwrap_or(never)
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
            .chain(protocol_version_alert(snapshot, rules))
            .chain(
                live.alerts
                    .into_iter()
                    .filter(|alert| live.incidents.iter().all(|one| one.text != *alert)),
            )
            .collect(),
        incidents: live.incidents,
        unheard_machines: live.unheard_machines,
        clock_ms: dctrl_host::clock::now_ms(),
        chain_backends: live.chain_backends,
        actors: live.actors,
        rules,
        rules_newest: NEWEST,
    })
}

/// Says what the switch to this program's protocol version waits for, or that the program is too old.
fn protocol_version_alert(snapshot: &Snapshot<'_>, rules: u32) -> Option<String> {
    if rules > NEWEST {
        return Some(format!(
            "the federation works by rules {rules}, and this program knows only {NEWEST}: it \
             takes no part and shows an old state until a newer program is installed"
        ));
    }
    if rules != OLDEST {
        return None;
    }
    let readiness = query::upgrade_readiness(snapshot, NEWEST);
    let names = readiness.waits_for().join(", ");
    Some(match readiness.deadline_ms() {
        _ if names.is_empty() => {
            format!("The federation is about to switch to protocol version {NEWEST}")
        }
        None => format!(
            "The federation switches to protocol version {NEWEST} as soon as the new release runs \
             on {names}"
        ),
        Some(deadline_ms) => format!(
            "The federation switches to protocol version {NEWEST} as soon as the new release runs \
             on {names}, or else on {} at 00:00 UTC",
            Zone::default().day(deadline_ms)
        ),
    })
}
