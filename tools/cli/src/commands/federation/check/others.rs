//! The other nodes, each at its three ports.

use std::sync::Arc;

use dctrl_auth::Identity;
use dctrl_host::{clock::now_ms, settings::Detours};
use dctrl_proto::v1::{DoorReply, DoorRequest, Hello, HelloReply, Node, door_reply, door_request};
use prost::Message;
use serde::Serialize;
use tokio::task::JoinSet;

use super::{super::digest::Spoken, Fault};
use crate::curve::{Silence, start_handshake};

/// What is seen of a node from here.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub(super) struct Seen {
    pub(super) name: String,
    /// Whether the owner of its key answers there.
    pub(super) gossip: bool,
    pub(super) bus: bool,
    pub(super) door: bool,
    /// Identity of the federation of which it says it is.
    pub(super) cluster: Option<String>,
    /// Its clock against the one here.
    pub(super) clock_ahead_ms: Option<i64>,
    pub(super) version: Option<String>,
}

/// Looks at all of them at once.
pub(super) async fn probe_all(
    nodes: Vec<Node>,
    who: Option<&Arc<Identity>>,
    detours: &Detours,
    faults: &mut Vec<Fault>,
) -> Vec<Seen> {
    let mut probes = JoinSet::new();
    for (index, mut node) in nodes.into_iter().enumerate() {
        for endpoint in [
            &mut node.gossip_endpoint,
            &mut node.bus_endpoint,
            &mut node.door_endpoint,
        ] {
            *endpoint = detours.lead(endpoint).to_owned();
        }
        let who = who.cloned();
        probes.spawn(async move { (index, probe(&node, who.as_deref()).await) });
    }
    let mut all = probes.join_all().await;
    all.sort_by_key(|(index, _)| *index);
    let all = all.into_iter().map(|(_, (seen, found))| {
        faults.extend(found);
        seen
    });
    all.collect()
}

async fn probe(node: &Node, who: Option<&Identity>) -> (Seen, Vec<Fault>) {
    let Ok(key) = <[u8; 32]>::try_from(node.curve_key.as_slice()) else {
        return (Seen::default(), Vec::new());
    };
    let at = |endpoint| async move { start_handshake(endpoint, &key).await.map(drop) };
    let (gossip, bus, door) = tokio::join!(
        at(&node.gossip_endpoint),
        at(&node.bus_endpoint),
        greet(&node.door_endpoint, &key, who)
    );
    // A node that lets nobody in at its RPC socket has answered there all the same.
    let is_there = |silence: &Silence| matches!(silence, Silence::Shut);
    let mut seen = Seen {
        name: node.name.clone(),
        gossip: gossip.is_ok(),
        bus: bus.is_ok(),
        door: door.as_ref().map_or_else(is_there, |_| true),
        ..Seen::default()
    };
    let silent = [
        (&node.gossip_endpoint, gossip.err()),
        (&node.bus_endpoint, bus.err()),
        (
            &node.door_endpoint,
            door.map(|hello| seen.hear(hello)).err(),
        ),
    ];
    (seen, faults_of(&node.name, &silent))
}

/// The same reason at several endpoints is said once.
fn faults_of(name: &str, silent: &[(&String, Option<Silence>); 3]) -> Vec<Fault> {
    let mut said: Vec<(String, Vec<&str>)> = Vec::new();
    for (endpoint, silence) in silent {
        let Some(why) = silence.as_ref().map(ToString::to_string) else {
            continue;
        };
        match said.iter_mut().find(|(known, _)| *known == why) {
            Some((_, endpoints)) => endpoints.push(endpoint),
            None => said.push((why, vec![endpoint])),
        }
    }
    let fault = |(why, endpoints): (String, Vec<&str>)| {
        Fault::new(name, format!("{}: {why}", endpoints.join(", ")))
    };
    said.into_iter().map(fault).collect()
}

/// What a node says of itself, and when it was heard here.
#[derive(Debug)]
struct Heard {
    hello: HelloReply,
    at_ms: u64,
}

impl Seen {
    fn hear(&mut self, heard: Option<Heard>) {
        let Some(Heard { hello, at_ms }) = heard else {
            return;
        };
        self.cluster = Some(hex::encode(&hello.cluster));
        self.clock_ahead_ms = Some(hello.clock_ms.cast_signed() - at_ms.cast_signed());
        self.version = Some(hello.version);
    }
}

/// Asks who it is; nothing if we have no key to enter with, or the node is
/// too old for the question.
async fn greet(
    endpoint: &str,
    key: &[u8; 32],
    who: Option<&Identity>,
) -> Result<Option<Heard>, Silence> {
    let welcome = start_handshake(endpoint, key).await?;
    let Some(who) = who else {
        return Ok(None);
    };
    let mut session = welcome.enter(who).await?;
    let request = DoorRequest {
        id: 1,
        request: Some(door_request::Request::Hello(Hello {})),
    };
    let asked_ms = now_ms();
    let reply = session.ask(&request.encode_to_vec()).await?;
    // Half of the way there and back.
    let at_ms = asked_ms.midpoint(now_ms());
    let reply = DoorReply::decode(reply.as_slice()).map_err(|_| Silence::Stranger)?;
    Ok(match reply.reply {
        Some(door_reply::Reply::Hello(hello)) => Some(Heard { hello, at_ms }),
        _ => None,
    })
}

/// Names whoever has another genesis: ourselves, if the others agree.
pub(super) fn compare(others: &[Seen], cluster: &[u8; 32], faults: &mut Vec<Fault>) {
    let ours = hex::encode(cluster);
    let heard = || others.iter().filter_map(|seen| seen.cluster.as_ref());
    let count = |cluster: &String| heard().filter(|one| *one == cluster).count();
    let foreign = heard().filter(|one| **one != ours);
    let most = foreign.max_by_key(|one| count(one));
    if let Some(most) = most.filter(|most| count(most) > count(&ours) + 1) {
        let fault = format!(
            "most others have another genesis, with the digest {}: gather again from the cards that \
             they have",
            spoken(most)
        );
        faults.push(Fault::new("your genesis", fault));
        return;
    }
    for seen in others {
        if let Some(other) = seen.cluster.as_ref().filter(|one| **one != ours) {
            let fault = format!(
                "it has another genesis, with the digest {}: one of you gathered other cards, \
                 another wallet or other rules",
                spoken(other)
            );
            faults.push(Fault::new(seen.name.clone(), fault));
        }
    }
}

fn spoken(cluster: &str) -> String {
    let mut bytes = [0; 32];
    match hex::decode_to_slice(cluster, &mut bytes) {
        Ok(()) => Spoken::of(&bytes).to_string(),
        Err(_) => "of a strange length".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn seen(name: &str, cluster: u8) -> Seen {
        Seen {
            name: name.to_owned(),
            cluster: Some(hex::encode([cluster; 32])),
            ..Seen::default()
        }
    }

    fn blamed(clusters: [u8; 3]) -> Vec<String> {
        let names = ["bravo", "charlie", "delta"];
        let others: Vec<Seen> = names
            .iter()
            .zip(clusters)
            .map(|(name, one)| seen(name, one))
            .collect();
        let mut faults = Vec::new();
        compare(&others, &[1; 32], &mut faults);
        faults.into_iter().map(|fault| fault.at).collect()
    }

    #[test]
    fn who_has_another_genesis_than_most_is_named() {
        assert!(blamed([1, 1, 1]).is_empty());
        assert_eq!(blamed([1, 1, 2]), ["delta"]);
        assert_eq!(blamed([2, 1, 3]), ["bravo", "delta"]);
        assert_eq!(blamed([2, 2, 2]), ["your genesis"]);
        // Two against two: nobody can say who is right.
        assert_eq!(blamed([1, 2, 2]), ["charlie", "delta"]);
    }
}
