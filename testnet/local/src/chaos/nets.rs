//! A network for each node: a network namespace of its own, joined to ours by
//! one cable, so that links fail as the kernel lets them fail. A node whose
//! cable is pulled gets no farewell of anybody, and what is lost on one way is
//! lost although the other way works.
//!
//! Nodes reach each other through the relays, which stand in our namespace. A
//! node's own RPC sockets are reached from here through [`rpc_sockets`], which open inside
//! of its namespace: its API listens on the loopback alone.
//!
//! Everything is made by `ip` and `nsenter` within a network namespace of the
//! campaign's own ([`super::apart`]), and ends with it.
//!
//! Deliberately absent: loss of single packets and delay by the kernel, which
//! need `netem`; the relays delay.

mod rpc_sockets;

use std::{ffi::OsString, net::Ipv4Addr, path::Path};

use anyhow::Result;
use serde::{Deserialize, Serialize};

use self::rpc_sockets::Doors;
use crate::namespace::{Namespace, ip};

/// A node's end of its cable.
const INNER: &str = "dctrl0";

/// The number of a network that is only made to see whether it can be.
const PROBE: usize = 200;

/// Nobody's address: what is sent there is lost.
const NOBODY: &str = "02:00:00:00:00:01";

/// Which way of a cable is lost.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Way {
    /// Both, and both ends see that nothing is plugged in.
    Both,
    /// What the node sends.
    Out,
    /// What is sent to the node.
    In,
}

/// One node's namespace.
#[derive(Debug)]
struct Net {
    /// It stays while no node runs in it.
    namespace: Namespace,
    _doors: Doors,
}

/// The networks of all nodes.
#[derive(Debug)]
pub(super) struct Nets(Vec<Net>);

impl Nets {
    /// Makes a network for each of the nodes, whose `ports` are reached as
    /// loopback ports here, too.
    ///
    /// # Errors
    /// If `ip` refuses.
    pub(super) fn open(ports: &[[u16; 4]], log: &Path) -> Result<Self> {
        let nets = ports
            .iter()
            .enumerate()
            .map(|(node, ports)| Net::open(node, ports, log));
        nets.collect::<Result<_>>().map(Self)
    }

    /// What to put before a command, so that it runs in the node's network.
    pub(super) fn prefix(&self, node: usize) -> Vec<OsString> {
        vec![
            "nsenter".into(),
            self.0[node].namespace.enter(),
            "--".into(),
        ]
    }

    /// Loses one way of a node's cable, or both.
    ///
    /// # Errors
    /// If `ip` refuses.
    pub(super) fn lose(&self, node: usize, way: Way) -> Result<()> {
        let net = &self.0[node].namespace;
        let outer = outer(node);
        match way {
            Way::Both => ip(&["link", "set", &outer, "down"]),
            Way::Out => net.ip(&neighbour("replace", ours(node), INNER, true)),
            Way::In => ip(&neighbour("replace", theirs(node), &outer, true)),
        }
    }

    /// Gives back what [`Self::lose`] has taken.
    ///
    /// # Errors
    /// If `ip` refuses.
    pub(super) fn give_back(&self, node: usize, way: Way) -> Result<()> {
        let net = &self.0[node].namespace;
        let outer = outer(node);
        match way {
            Way::Both => ip(&["link", "set", &outer, "up"]),
            Way::Out => net.ip(&neighbour("del", ours(node), INNER, false)),
            Way::In => ip(&neighbour("del", theirs(node), &outer, false)),
        }
    }
}

impl Net {
    fn open(node: usize, ports: &[u16], log: &Path) -> Result<Self> {
        let namespace = Namespace::open(format!("network of node {node}"), log)?;
        let outer = outer(node);
        namespace.join(&outer, INNER, &with_mask(theirs(node)))?;
        ip(&["address", "add", &with_mask(ours(node)), "dev", &outer])?;
        Ok(Self {
            _doors: Doors::open(&namespace.path(), ports)?,
            namespace,
        })
    }
}

/// Our end of a node's cable.
pub(super) fn ours(node: usize) -> Ipv4Addr {
    Ipv4Addr::new(10, 77, number(node), 1)
}

/// The node's end.
pub(super) fn theirs(node: usize) -> Ipv4Addr {
    Ipv4Addr::new(10, 77, number(node), 2)
}

fn number(node: usize) -> u8 {
    u8::try_from(node).unwrap_or(u8::MAX)
}

fn with_mask(address: Ipv4Addr) -> String {
    format!("{address}/24")
}

fn outer(node: usize) -> String {
    format!("dctrl-n{node}")
}

/// Says where a neighbour is, or forgets it.
fn neighbour(verb: &str, address: Ipv4Addr, device: &str, lost: bool) -> Vec<String> {
    let mut words: Vec<String> = ["neigh", verb, &address.to_string(), "dev", device]
        .map(str::to_owned)
        .to_vec();
    if lost {
        words.extend(["lladdr", NOBODY, "nud", "permanent"].map(str::to_owned));
    }
    words
}

/// Makes a network and takes it apart again; from here on the loopback works.
///
/// # Errors
/// If that does not work.
pub(super) fn probe() -> Result<()> {
    // A new namespace has a loopback that is down.
    ip(&["link", "set", "lo", "up"])?;
    // The cable goes with the namespace that it leads to.
    Net::open(PROBE, &[], Path::new("/dev/null")).map(drop)
}
