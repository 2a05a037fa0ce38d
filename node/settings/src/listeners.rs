//! The addresses that a node listens on, and the certificate that each one uses.

use std::{
    net::{IpAddr, Ipv4Addr, SocketAddr},
    path::PathBuf,
};

use anyhow::ensure;
use dctrl_http::{Endpoint, HttpError};
use dctrl_ui::t;

use crate::{Api, Config, InvalidSetting};

impl Api {
    /// The certificate and its key, if both are set. Other listeners default to them.
    pub fn tls(&self) -> Option<(PathBuf, PathBuf)> {
        self.tls_certificate.clone().zip(self.tls_key.clone())
    }
}

impl Config {
    /// Every address with a fixed port, and the name of its setting.
    pub fn listeners(&self) -> Vec<(&'static str, SocketAddr)> {
        let all = [
            ("gossip.listen", socket_address(&self.gossip.listen)),
            ("bus.listen", socket_address(&self.bus.listen)),
            ("bus.door", socket_address(&self.bus.door)),
            ("api.listen", Some(self.api.listen)),
            ("web.listen", self.web.listen),
            ("https.listen", self.https.listen),
            ("frames.listen", self.frames.listen),
            ("partners.listen", self.partners.listen),
            ("telemetry.listen", self.telemetry.listen),
        ];
        all.into_iter()
            .filter_map(|(name, address)| Some((name, address.filter(|it| it.port() != 0)?)))
            .collect()
    }

    /// The listener for TLS frames, if there is one.
    pub fn frames_endpoint(&self) -> Result<Option<Endpoint>, InvalidSetting> {
        let frames = self.frames.clone();
        let Some(listen) = frames.listen else {
            return Ok(None);
        };
        if frames.tls_certificate.is_some() != frames.tls_key.is_some() {
            return Err(InvalidSetting::HalfTls("frames"));
        }
        let tls = frames
            .tls_certificate
            .zip(frames.tls_key)
            .or(self.api.tls());
        require_tls("frames", Endpoint { listen, tls }).map(Some)
    }

    /// The listener for Prometheus, if there is one.
    pub fn metrics_endpoint(&self) -> Result<Option<Endpoint>, InvalidSetting> {
        let Some(listen) = self.telemetry.listen else {
            return Ok(None);
        };
        let tls = self.api.tls().filter(|_| !listen.ip().is_loopback());
        require_tls("telemetry", Endpoint { listen, tls }).map(Some)
    }
}

/// Refuses an endpoint that other computers could reach without TLS.
fn require_tls(name: &'static str, endpoint: Endpoint) -> Result<Endpoint, InvalidSetting> {
    if endpoint.tls.is_none() && !endpoint.listen.ip().is_loopback() {
        let error = HttpError::PlainOutside(endpoint.listen);
        return Err(InvalidSetting::Listener(name, error));
    }
    Ok(endpoint)
}

/// The address in a ZeroMQ endpoint of the form `tcp://IP:PORT` or `tcp://*:PORT`.
pub fn socket_address(endpoint: &str) -> Option<SocketAddr> {
    let address = endpoint.strip_prefix("tcp://")?;
    match address.strip_prefix("*:") {
        Some(port) => Some(SocketAddr::new(
            IpAddr::V4(Ipv4Addr::UNSPECIFIED),
            port.parse().ok()?,
        )),
        None => address.parse().ok(),
    }
}

/// Extracts the host and port from an address or URL that somebody has typed or pasted.
pub fn host_and_port(typed: &str) -> anyhow::Result<(String, Option<u16>)> {
    let bare = typed
        .trim()
        .rsplit("://")
        .next()
        .unwrap_or_default()
        .split('/')
        .next()
        .unwrap_or_default()
        .to_lowercase();
    let bare = if bare.parse::<std::net::Ipv6Addr>().is_ok() {
        format!("[{bare}]")
    } else {
        bare
    };
    let (host, port) = match bare
        .rsplit_once(':')
        .filter(|(_, port)| !port.ends_with(']'))
    {
        Some((host, port)) => (host, Some(port.parse().ok())),
        None => (bare.as_str(), None),
    };
    let is_name = !host.is_empty()
        && host
            .chars()
            .all(|sign| sign.is_ascii_alphanumeric() || ".-".contains(sign));
    ensure!(
        (is_name || ip_address(host).is_some()) && port != Some(None),
        t!("edit-is-not-name-or", typed = typed)
    );
    Ok((host.trim_end_matches('.').to_owned(), port.flatten()))
}

/// Parses a host as an IP address, which may be in brackets.
pub fn ip_address(host: &str) -> Option<IpAddr> {
    host.trim_matches(['[', ']']).parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_is_read_as_people_paste_it() {
        for (typed, host, port) in [
            (" https://Club.Example.org/desk ", "club.example.org", None),
            ("192.168.1.5:8443", "192.168.1.5", Some(8443)),
            ("2001:db8::1", "[2001:db8::1]", None),
            ("[::1]:443", "[::1]", Some(443)),
        ] {
            assert_eq!(host_and_port(typed).unwrap(), (host.to_owned(), port));
        }
        for wrong in ["", "two words", "host:http", "a\"b"] {
            assert!(host_and_port(wrong).is_err(), "{wrong}");
        }
    }
}
