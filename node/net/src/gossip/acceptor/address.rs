//! Listen where an endpoint says, as libzmq understands it.

use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, TcpListener, ToSocketAddrs};
use std::os::fd::AsRawFd;

use nix::ifaddrs::getifaddrs;
use nix::sys::socket::{
    self as system, AddressFamily, Backlog, SockFlag, SockType, SockaddrStorage, sockopt,
};

use crate::error::NetError;
use crate::{limits, socket};

/// Host and port of an endpoint.
pub(super) fn bare(endpoint: &str) -> &str {
    endpoint.trim_start_matches("tcp://")
}

/// A listener that does not block.
pub(super) fn bind(endpoint: &str) -> Result<TcpListener, NetError> {
    socket::check(endpoint)?;
    let bound = resolve(bare(endpoint)).and_then(|address| {
        let family = if address.is_ipv6() {
            AddressFamily::Inet6
        } else {
            AddressFamily::Inet
        };
        let flags = SockFlag::SOCK_CLOEXEC | SockFlag::SOCK_NONBLOCK;
        let listener = system::socket(family, SockType::Stream, flags, None)?;
        system::setsockopt(&listener, sockopt::ReuseAddr, &true)?;
        if address.is_ipv6() {
            system::setsockopt(&listener, sockopt::Ipv6V6Only, &false)?;
        }
        system::bind(listener.as_raw_fd(), &SockaddrStorage::from(address))?;
        system::listen(&listener, Backlog::new(limits::BACKLOG)?)?;
        Ok(listener.into())
    });
    bound.map_err(|source| NetError::Bind {
        endpoint: endpoint.to_owned(),
        source,
    })
}

/// The host is an address, the name of an interface or `*`; the port may be `*`, too.
fn resolve(bare: &str) -> io::Result<SocketAddr> {
    let (host, port) = bare.rsplit_once(':').ok_or(io::ErrorKind::InvalidInput)?;
    let port = port.parse().unwrap_or(0);
    let (is_v6, host) = (host.starts_with('['), host.trim_matches(['[', ']']));
    if let Some(address) = named(host, is_v6) {
        return Ok(SocketAddr::new(address, port));
    }
    let mut found = (host, port).to_socket_addrs()?;
    found.next().ok_or(io::ErrorKind::AddrNotAvailable.into())
}

fn named(host: &str, is_v6: bool) -> Option<IpAddr> {
    if host == "*" {
        return Some(if is_v6 {
            Ipv6Addr::UNSPECIFIED.into()
        } else {
            Ipv4Addr::UNSPECIFIED.into()
        });
    }
    let interfaces = getifaddrs().ok()?.filter(|it| it.interface_name == host);
    interfaces
        .filter_map(|it| it.address)
        .find_map(|it| match is_v6 {
            true => Some(it.as_sockaddr_in6()?.ip().into()),
            false => Some(it.as_sockaddr_in()?.ip().into()),
        })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_interfaces_and_stars_mean_what_they_mean_to_libzmq() {
        for (written, meant) in [
            ("127.0.0.2:7001", "127.0.0.2:7001"),
            ("*:7001", "0.0.0.0:7001"),
            ("[*]:7001", "[::]:7001"),
            ("lo:*", "127.0.0.1:0"),
            ("[::1]:7001", "[::1]:7001"),
        ] {
            assert_eq!(resolve(written).unwrap().to_string(), meant);
        }
    }
}
