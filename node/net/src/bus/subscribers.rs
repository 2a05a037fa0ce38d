//! Knows each subscriber's connection, so that one can be cut without the others.
//!
//! A ZeroMQ socket cannot do that. But libzmq names the file of each subscription's connection, and
//! drops a connection that has been shut down.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::os::fd::RawFd;

use dctrl_proto::topic::Grants;

use crate::crowd::{hang_up, peer_at};
use crate::zap::{AllowList, Domain};

/// Connections that have ended are forgotten once there are this many entries, or twice as many as before.
const TIDY_FROM: usize = 1_024;

/// A key, its connection's file, and the address that tells that from a later use of the file's number.
type Connection = ([u8; 32], RawFd, SocketAddr);

/// The connections that have subscribed at one port.
pub(super) struct Subscribers {
    port: u16,
    /// The topics that the key could have when the connection first subscribed.
    all: BTreeMap<Connection, Grants>,
    tidy_from: usize,
}

impl Subscribers {
    pub(super) fn new(port: u16) -> Self {
        Self {
            port,
            all: BTreeMap::new(),
            tidy_from: TIDY_FROM,
        }
    }

    /// Notes a connection that subscribes, and returns its key's grants. `None` if it has ended, or
    /// has to end because they have changed.
    pub(super) fn admit(
        &mut self,
        allowed: &AllowList,
        key: [u8; 32],
        file: RawFd,
    ) -> Option<Grants> {
        if self.all.len() >= self.tidy_from {
            self.all
                .retain(|(_, file, peer), _| peer_at(*file, self.port) == Some(*peer));
            self.tidy_from = TIDY_FROM.max(2 * self.all.len());
        }
        let connection = (key, file, peer_at(file, self.port)?);
        let grants = allowed.grants(Domain::Bus, &key);
        let grants =
            grants.filter(|now| self.all.entry(connection).or_insert_with(|| now.clone()) == now);
        if grants.is_none() {
            self.cut(file);
        }
        grants
    }

    pub(super) fn cut(&self, file: RawFd) {
        if peer_at(file, self.port).is_some() {
            hang_up(file);
        }
    }

    /// Cuts the connections whose key is gone or has other topics.
    pub(super) fn cut_outdated(&mut self, allowed: &AllowList) {
        let is_outdated = |(key, ..): &Connection, grants: &mut Grants| {
            allowed.grants(Domain::Bus, key).as_ref() != Some(grants)
        };
        for ((_, file, peer), _) in self.all.extract_if(.., is_outdated) {
            if peer_at(file, self.port) == Some(peer) {
                hang_up(file);
            }
        }
    }
}
