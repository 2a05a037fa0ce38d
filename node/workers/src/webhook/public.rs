//! Names lead to public addresses, or nowhere. The checked address is the one dialled, so a name
//! cannot change in between.

use std::net::{IpAddr, Ipv4Addr};

use ureq::{
    Error,
    config::Config,
    http::Uri,
    unversioned::{
        resolver::{DefaultResolver, ResolvedSocketAddrs, Resolver},
        transport::NextTimeout,
    },
};

/// The networks of IPv4 with a special purpose, and the bits of each.
const SPECIAL: [([u8; 4], u32); 14] = [
    ([0, 0, 0, 0], 8),
    ([10, 0, 0, 0], 8),
    ([100, 64, 0, 0], 10),
    ([127, 0, 0, 0], 8),
    ([169, 254, 0, 0], 16),
    ([172, 16, 0, 0], 12),
    ([192, 0, 0, 0], 24),
    ([192, 0, 2, 0], 24),
    ([192, 88, 99, 0], 24),
    ([192, 168, 0, 0], 16),
    ([198, 18, 0, 0], 15),
    ([198, 51, 100, 0], 24),
    ([203, 0, 113, 0], 24),
    ([224, 0, 0, 0], 3),
];

#[derive(Debug)]
pub(super) struct OnlyPublic;

impl Resolver for OnlyPublic {
    fn resolve(
        &self,
        uri: &Uri,
        config: &Config,
        timeout: NextTimeout,
    ) -> Result<ResolvedSocketAddrs, Error> {
        // A name that is not known and one of the own network are answered alike.
        let found = DefaultResolver::default()
            .resolve(uri, config, timeout)
            .ok();
        found
            .filter(|all| all.iter().all(|one| is_public(one.ip())))
            .ok_or(Error::HostNotFound)
    }
}

fn is_public(address: IpAddr) -> bool {
    match address.to_canonical() {
        IpAddr::V4(address) => !SPECIAL.iter().any(|(network, bits)| {
            (address.to_bits() ^ Ipv4Addr::from(*network).to_bits()) >> (32 - bits) == 0
        }),
        IpAddr::V6(address) => match address.segments() {
            // Tunnels, which lead to any address of IPv4, and examples.
            [0x2001, 0..0x200 | 0xdb8, ..] | [0x2002, ..] => false,
            [first, ..] => (0x2000..0x3fff).contains(&first),
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_spelling_makes_an_own_address_a_public_one() {
        let own = "0.0.0.0 10.1.2.3 100.127.0.1 127.9.9.9 169.254.0.7 172.31.255.255 192.168.1.1 255.255.255.255 \
                   :: ::1 ::ffff:10.0.0.1 64:ff9b::a00:1 2002:a00:1:: 2001::1 fc00::1 fe80::1 ff02::1";
        for (all, expected) in [
            (own, false),
            (
                "100.128.0.1 172.32.0.1 223.1.1.1 ::ffff:11.0.0.1 2a00::1",
                true,
            ),
        ] {
            for address in all.split_whitespace() {
                assert_eq!(is_public(address.parse().unwrap()), expected, "{address}");
            }
        }
    }
}
