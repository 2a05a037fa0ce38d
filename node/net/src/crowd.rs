//! Hang up on those for whom a listener has no room. libzmq takes every connection, until the
//! process cannot open the files of its store.

use std::collections::BTreeMap;
use std::net::{IpAddr, SocketAddr};
use std::os::fd::RawFd;

use nix::sys::resource::{Resource, getrlimit};
use nix::sys::socket::{Shutdown, SockaddrStorage, getpeername, getsockname, shutdown};

use crate::limits;

/// The connections of one listener.
#[derive(Default)]
pub(crate) struct Crowd {
    /// Where each comes from, unless from this computer, where a tunnel stands for many.
    open: BTreeMap<RawFd, Option<IpAddr>>,
    each: BTreeMap<IpAddr, usize>,
}

fn parts(address: &SockaddrStorage) -> Option<(IpAddr, u16)> {
    let v4 = address
        .as_sockaddr_in()
        .map(|it| (it.ip().into(), it.port()));
    v4.or_else(|| {
        address
            .as_sockaddr_in6()
            .map(|it| (it.ip().to_canonical(), it.port()))
    })
}

/// Where a connection at this port comes from. It may have ended since libzmq named its file, whose
/// number may then be that of something else.
pub(crate) fn peer_at(file: RawFd, port: u16) -> Option<SocketAddr> {
    parts(&getsockname(file).ok()?).filter(|own| own.1 == port)?;
    parts(&getpeername(file).ok()?).map(SocketAddr::from)
}

/// Ends a connection. Its owner sees the end, and closes it.
pub(crate) fn hang_up(file: RawFd) {
    let _ = shutdown(file, Shutdown::Both);
}

/// Whoever has one address of IPv6 has all of its /64.
fn household(address: IpAddr) -> IpAddr {
    match address {
        IpAddr::V6(it) => IpAddr::V6((u128::from(it) >> 64 << 64).into()),
        IpAddr::V4(_) => address,
    }
}

pub(crate) fn files_max() -> u64 {
    getrlimit(Resource::RLIMIT_NOFILE).map_or(1024, |(files, _)| files)
}

/// A new file gets the lowest free number, so its number shows how many the process has.
pub(crate) fn leaves_enough(file: RawFd, files: u64) -> bool {
    u64::from(file.unsigned_abs()) < files - limits::FILES_KEPT.min(files / 4)
}

impl Crowd {
    /// A connection was accepted at this port; whether it stays.
    pub(crate) fn came(&mut self, file: RawFd, port: u16) -> bool {
        let Some(peer) = peer_at(file, port) else {
            return false;
        };
        let from = Some(peer.ip()).filter(|ip| !ip.is_loopback());
        let stays = self.enter(file, from.map(household), files_max());
        if !stays {
            hang_up(file);
        }
        stays
    }

    fn enter(&mut self, file: RawFd, address: Option<IpAddr>, files: u64) -> bool {
        self.left(file);
        let has_room = self.len() < limits::CONNECTIONS_MAX
            && leaves_enough(file, files)
            && address
                .and_then(|it| self.each.get(&it))
                .is_none_or(|count| *count < limits::CONNECTIONS_EACH_MAX);
        if has_room {
            self.open.insert(file, address);
            if let Some(address) = address {
                *self.each.entry(address).or_default() += 1;
            }
        }
        has_room
    }

    pub(crate) fn len(&self) -> usize {
        self.open.len()
    }

    pub(crate) fn left(&mut self, file: RawFd) {
        if let Some(Some(address)) = self.open.remove(&file) {
            match self.each.remove(&address) {
                Some(count) if count > 1 => drop(self.each.insert(address, count - 1)),
                _ => {}
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_addresses_of_one_ipv6_network_count_as_one() {
        let of = |address: &str| household(address.parse().unwrap());
        assert_eq!(of("2001:db8:0:1::1"), of("2001:db8:0:1:ffff::2"));
        assert_ne!(of("2001:db8:0:1::1"), of("2001:db8:0:0::1"));
        assert_ne!(of("192.0.2.1"), of("192.0.2.2"));
    }

    #[test]
    fn neither_one_address_nor_all_take_the_last_files() {
        let (mut crowd, [greedy, modest]) = (
            Crowd::default(),
            [1, 2].map(|last| Some(IpAddr::from([192, 0, 2, last]))),
        );
        assert_eq!(
            (0..600)
                .filter(|file| crowd.enter(*file, greedy, 65_536))
                .count(),
            500
        );
        assert!(crowd.enter(600, modest, 65_536));
        crowd.left(7);
        assert!(crowd.enter(601, greedy, 65_536) && !crowd.enter(602, greedy, 65_536));
        assert!(crowd.enter(767, None, 1024) && !crowd.enter(768, None, 1024));
        assert_eq!(
            (1_000..20_000)
                .filter(|file| crowd.enter(*file, None, 65_536))
                .count(),
            12_000 - 502
        );
    }
}
