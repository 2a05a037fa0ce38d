//! What is wrong with cards, each fault with the file that has it.

use std::{
    collections::BTreeMap,
    net::{IpAddr, Ipv4Addr},
    path::{Path, PathBuf},
};

use dctrl_ui::terminal::text::time;
use serde::Serialize;

use super::{
    card::{Card, Content},
    network::Network,
};

/// How far a card may have been signed ahead of the clock here, milliseconds.
const AHEAD_MS_MAX: u64 = 5 * 60 * 1000;
/// Nodes from which on one may fail.
const NODES_FOR_A_FAULT: usize = 4;

/// One thing that is wrong, as a sentence behind the name of the file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(super) struct Fault {
    pub(super) file: PathBuf,
    pub(super) fault: String,
}

impl Fault {
    pub(super) fn new(file: &Path, fault: impl Into<String>) -> Self {
        Self {
            file: file.to_owned(),
            fault: fault.into(),
        }
    }
}

/// A card and its file.
#[derive(Clone, Debug)]
pub(super) struct Held {
    pub(super) file: PathBuf,
    pub(super) card: Card,
}

/// All faults of cards that are sound in themselves. `now_ms` is the clock here.
pub(super) fn faults(cards: &[Held], now_ms: u64) -> Vec<Fault> {
    let mut faults = Vec::new();
    let network = most(cards);
    // Two cards of one person would share everything: that is said once.
    let mut first: Vec<&Held> = Vec::new();
    for held in cards {
        match first
            .iter()
            .find(|other| same_keys(&other.card, &held.card))
        {
            Some(other) => faults.push(Fault::new(&held.file, again(other, held))),
            None => first.push(held),
        }
    }
    let mut claims = BTreeMap::new();
    for held in first {
        let card = &held.card.card;
        let mut say = |fault: String| faults.push(Fault::new(&held.file, fault));
        if Some(card.network) != network {
            let others = network.map_or_else(String::new, |network| network.to_string());
            say(format!(
                "is for {}, and the others are for {others}",
                card.network
            ));
        }
        let ahead_ms = card.signed_at_ms.saturating_sub(now_ms);
        if ahead_ms > AHEAD_MS_MAX {
            say(format!(
                "was signed {} minutes from now: the clock there is wrong, or the one here. Set \
                 it right, and make the card anew",
                ahead_ms / 60_000
            ));
        }
        if card.network.is_real() {
            for endpoint in card.node.iter().flat_map(|node| node.endpoints()) {
                if let Some(why) = elsewhere(host_of(endpoint)) {
                    say(format!(
                        "has the endpoint {endpoint}, and others cannot reach {why}"
                    ));
                }
            }
        }
        for (what, value) in claimed(card) {
            let before = claims.insert((what, value.clone()), held.file.as_path());
            if let Some(before) = before {
                say(format!(
                    "has the {what} {value}, as {} has: one of them needs another",
                    before.display()
                ));
            }
        }
    }
    faults
}

/// What does not hinder, and people should know.
pub(super) fn warnings(cards: &[Held]) -> Vec<String> {
    let contents = cards.iter().map(|held| &held.card.card);
    let with_nodes = contents.filter_map(|card| Some((card.network, card.node.as_ref()?)));
    let nodes: Vec<_> = with_nodes.collect();
    let mut warnings = Vec::new();
    if nodes.len() < NODES_FOR_A_FAULT {
        warnings.push(format!(
            "fewer than {NODES_FOR_A_FAULT} nodes: none of them may fail"
        ));
    }
    for (_, node) in nodes.into_iter().filter(|(network, _)| network.is_real()) {
        if let Some(address) = private(host_of(&node.gossip)) {
            warnings.push(format!(
                "{} is at {address}: only who is in the same network or tunnel reaches it",
                node.name
            ));
        }
    }
    warnings
}

/// The chain that most cards are for; of as many, the first one's.
pub(super) fn most(cards: &[Held]) -> Option<Network> {
    let networks: Vec<Network> = cards.iter().map(|held| held.card.card.network).collect();
    let count = |network: &Network| networks.iter().filter(|one| *one == network).count();
    let most = networks.iter().map(count).max()?;
    networks.iter().find(|one| count(one) == most).copied()
}

fn same_keys(one: &Card, other: &Card) -> bool {
    let node = |card: &Card| card.card.node.as_ref().map(|node| node.key);
    one.card.member.key == other.card.member.key
        || node(one).is_some_and(|key| Some(key) == node(other))
}

fn again(first: &Held, second: &Held) -> String {
    let name = first.file.display();
    if first.card == second.card {
        return format!("is the same card as {name}: leave one out");
    }
    let at = |held: &Held| time(held.card.card.signed_at_ms);
    format!(
        "has keys of {name}: it is another card of the same operator. Keep the newer one (this \
         one is of {}, the other of {})",
        at(second),
        at(first)
    )
}

/// What no two cards may have, nor one card twice.
fn claimed(card: &Content) -> Vec<(&'static str, String)> {
    let mut all = vec![
        ("member", card.member.id.clone()),
        ("key", card.member.key.to_string()),
    ];
    if let Some(print) = card.member.copayer {
        all.push(("wallet key", print.to_string()));
    }
    if let Some(node) = &card.node {
        all.push(("node", node.name.clone()));
        all.push(("key", node.key.to_string()));
        all.push(("CURVE key", node.curve_key.to_string()));
        let endpoints = node.endpoints().into_iter();
        all.extend(endpoints.map(|one| ("endpoint", one.to_owned())));
    }
    for machine in &card.machines {
        all.push(("machine", machine.id.clone()));
        all.push(("key", machine.key.to_string()));
        all.push(("CURVE key", machine.curve_key.to_string()));
    }
    all
}

/// The host of `tcp://host:port`.
fn host_of(endpoint: &str) -> &str {
    let address = endpoint.strip_prefix("tcp://").unwrap_or(endpoint);
    let host = address.rsplit_once(':').map_or(address, |(host, _)| host);
    host.trim_start_matches('[').trim_end_matches(']')
}

/// What only the computer itself calls so, in words.
pub(super) fn elsewhere(host: &str) -> Option<String> {
    let host = host.trim_start_matches('[').trim_end_matches(']');
    let local = match host.parse::<IpAddr>() {
        Ok(address) => address.is_loopback() || address.is_unspecified(),
        Err(_) => host == "localhost" || host.ends_with(".localhost"),
    };
    local.then(|| host.to_owned())
}

/// An address of a private network (RFC 1918, RFC 6598, RFC 4193).
fn private(host: &str) -> Option<IpAddr> {
    let address: IpAddr = host.parse().ok()?;
    let is_private = match address {
        IpAddr::V4(four) => four.is_private() || is_shared(four),
        IpAddr::V6(six) => six.is_unique_local(),
    };
    is_private.then_some(address)
}

fn is_shared(address: Ipv4Addr) -> bool {
    let [first, second, ..] = address.octets();
    first == 100 && (64..128).contains(&second)
}
