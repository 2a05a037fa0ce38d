//! Notices that the router has given this server another IP address.

use std::{
    fs,
    net::{IpAddr, Ipv4Addr, UdpSocket},
    path::PathBuf,
    time::Duration,
};

use dctrl_api::Gateway;
use dctrl_client::worker::{Context, Error, Health, Next, Worker};
use dctrl_ledger::query;
use dctrl_recovery::log_folder;
use dctrl_settings::{Config, home, host_and_port, ip_address, socket_address};
use dctrl_ui::t;

const POLL: Duration = Duration::from_secs(10);

/// The address at which the network reaches a listener. Connecting a UDP socket only looks up the route.
pub(crate) fn behind(listen: IpAddr) -> IpAddr {
    let route = || {
        UdpSocket::bind("0.0.0.0:0").and_then(|socket| {
            socket
                .connect("192.0.2.1:9")
                .and_then(|()| socket.local_addr())
        })
    };
    if listen.is_unspecified() {
        route().map_or(Ipv4Addr::LOCALHOST.into(), |own| own.ip())
    } else {
        listen
    }
}

fn reaches(address: IpAddr, listen: IpAddr) -> bool {
    address == listen || (listen.is_unspecified() && UdpSocket::bind((address, 0)).is_ok())
}

fn file(config: &Config) -> PathBuf {
    config.log.dir.join(log_folder::ADDRESS)
}

/// The address that this server has lost, and its new one. An address that it never had is that of
/// a router in front of it, and does not count.
pub fn change(config: &Config) -> Option<(IpAddr, IpAddr)> {
    let listen = socket_address(&config.bus.listen)?.ip();
    let (old, new): (IpAddr, _) = (
        fs::read_to_string(file(config)).ok()?.parse().ok()?,
        behind(listen),
    );
    let is_offline = new.is_loopback() && !old.is_loopback();
    (!reaches(old, listen) && !is_offline).then_some((old, new))
}

/// The address at which the pages can be reached now.
pub fn pages_url(config: &Config) -> String {
    let url = config.pages_url();
    let named = host_and_port(&url)
        .ok()
        .and_then(|(host, _)| ip_address(&host));
    match change(config) {
        Some((old, new)) if named == Some(old) && url.starts_with("https:") => {
            url.replace(&old.to_string(), &new.to_string())
        }
        _ => url,
    }
}

/// The worker that compares the address in the roster with this computer's.
pub struct AddressWatch {
    /// The node's settings.
    pub config: Config,
    /// Has the roster.
    pub gateway: Gateway,
    /// Where a change is reported.
    pub incidents: Health,
}

impl AddressWatch {
    fn poll(&self) -> Option<String> {
        let (roster, file) = (
            query::roster(&self.gateway.store.snapshot()),
            file(&self.config),
        );
        let own = roster.with_key(&self.gateway.identity.key)?.node.as_ref()?;
        let (named, listen) = (
            socket_address(&own.bus_endpoint)?.ip(),
            socket_address(&self.config.bus.listen)?.ip(),
        );
        if reaches(named, listen) && fs::read_to_string(&file).ok() != Some(named.to_string()) {
            home::write(&file, named.to_string()).ok()?;
        }
        let (old, new) = change(&self.config).filter(|(old, _)| *old == named)?;
        Some(
            [
                t!("recorded-incident-address", old = old, new = new),
                t!("recorded-incident-address-advice"),
            ]
            .join(" "),
        )
    }
}

impl Worker for AddressWatch {
    fn step(&mut self, _: &Context) -> Result<Next, Error> {
        self.incidents.set("address", self.poll());
        Ok(Next::Pause(POLL))
    }
}
