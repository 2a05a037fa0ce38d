//! Identifies the client of a request, for applying limits.

use std::net::{IpAddr, Ipv6Addr};

use axum::http::HeaderMap;

/// Bits of an IPv6 address that a household or a server has for itself.
const OWN_BITS: u32 = 64;

/// The client's address, or `None` for a local program. For handlers that apply their own limits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Client(pub Option<IpAddr>);

impl Client {
    /// Behind a proxy on this computer the address is the one that the proxy has added last.
    pub(crate) fn of(peer: IpAddr, headers: &HeaderMap) -> Self {
        if !peer.is_loopback() {
            return Self(Some(household(peer)));
        }
        let behind = headers.get_all("x-forwarded-for").iter().next_back();
        let behind =
            behind.and_then(|all| all.to_str().ok()?.rsplit(',').next()?.trim().parse().ok());
        Self(behind.map(household))
    }
}

/// Whether a form was sent from this site. This protects against cross-site request forgery.
#[must_use]
pub fn is_from_here(headers: &HeaderMap) -> bool {
    match headers.get("sec-fetch-site") {
        Some(from) => from != "cross-site",
        None => names_own_origin(headers),
    }
}

/// Like `is_from_here`, but also rejects other hosts in the same domain, for which browsers send
/// cookies too.
#[must_use]
pub fn is_same_origin(headers: &HeaderMap) -> bool {
    match headers.get("sec-fetch-site") {
        Some(from) => from == "same-origin",
        None => names_own_origin(headers),
    }
}

/// Old browsers send only `Origin`, and so does every browser over plain HTTP. Programs send neither.
fn names_own_origin(headers: &HeaderMap) -> bool {
    let text = |name| headers.get(name).map(|it| it.to_str().unwrap_or_default());
    let Some(origin) = text("origin") else {
        return true;
    };
    let mut hosts = ["host", "x-forwarded-host"].into_iter().filter_map(text);
    let origin = origin.split_once("://");
    origin.is_some_and(|(_, named)| hosts.any(|host| host.eq_ignore_ascii_case(named)))
}

/// Whoever has one IPv6 address has very many.
pub(crate) fn household(address: IpAddr) -> IpAddr {
    match address.to_canonical() {
        IpAddr::V6(address) => {
            let network = u128::from(address) >> (128 - OWN_BITS) << (128 - OWN_BITS);
            Ipv6Addr::from(network).into()
        }
        address => address,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn another_site_cannot_send_a_form() {
        let from = |site: &'static str| {
            let mut headers = HeaderMap::new();
            headers.insert("sec-fetch-site", site.parse().unwrap());
            is_from_here(&headers)
        };
        assert!(from("same-origin") && from("none") && !from("cross-site"));
        assert!(is_from_here(&HeaderMap::new()), "a program");
    }

    #[test]
    fn a_browser_that_sends_only_its_origin_is_judged_by_that() {
        for (origin, is_own) in [
            ("http://Club.example:8080", true),
            ("https://public.example", true),
            ("http://club.example", false),
            ("http://club.example:8080.evil.example", false),
            ("null", false),
        ] {
            let mut headers = HeaderMap::new();
            headers.insert("host", "club.example:8080".parse().unwrap());
            headers.insert("x-forwarded-host", "public.example".parse().unwrap());
            headers.insert("origin", origin.parse().unwrap());
            assert_eq!(
                [is_from_here(&headers), is_same_origin(&headers)],
                [is_own; 2],
                "{origin}"
            );
        }
    }

    #[test]
    fn a_proxy_reports_whom_it_asks_for_and_others_speak_for_themselves() {
        let mut headers = HeaderMap::new();
        let of = |peer: &str, headers: &HeaderMap| {
            Client::of(peer.parse().unwrap(), headers)
                .0
                .map(|one| one.to_string())
        };
        assert_eq!(of("127.0.0.1", &headers), None);
        headers.insert("x-forwarded-for", "203.0.113.9, 192.0.2.7".parse().unwrap());
        assert_eq!(of("127.0.0.1", &headers).unwrap(), "192.0.2.7");
        assert_eq!(of("198.51.100.1", &headers).unwrap(), "198.51.100.1");
        assert_eq!(
            of("2001:db8:1:2:3:4:5:6", &headers).unwrap(),
            "2001:db8:1:2::"
        );
        assert_eq!(of("::ffff:192.0.2.7", &headers).unwrap(), "192.0.2.7");
    }
}
