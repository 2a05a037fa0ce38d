//! Calls an outside service while all is well, since a server that is down cannot say so.

use std::time::Duration;

use dctrl_api::{Gateway, node_client::outside};
use dctrl_client::worker::{Context, Error, Health, Next, Worker};
use dctrl_proto::v1::Incident;
use dctrl_ui::t;

const EVERY: Duration = Duration::from_secs(60);
const TIMEOUT: Duration = Duration::from_secs(10);
/// Besides a halt, these incidents stop the calls.
const GRAVE: [&str; 6] = [
    "backup",
    "backup-copy",
    "backup-old",
    "certificate-expiry",
    "clock-leap",
    "disk",
];

/// The worker.
pub struct Heartbeat {
    url: String,
    gateway: Gateway,
    incidents: Health,
    has_waited: bool,
}

fn is_grave(incident: &Incident) -> bool {
    incident.is_halt || GRAVE.contains(&incident.id.as_str())
}

impl Heartbeat {
    /// Creates the worker. The gateway's status must have the incidents.
    #[must_use]
    pub fn new(url: String, gateway: Gateway, incidents: Health) -> Self {
        Self {
            url,
            gateway,
            incidents,
            has_waited: false,
        }
    }

    /// Calls the address once.
    ///
    /// # Errors
    /// A sentence for the operator. It leaves out the address, which works like a password.
    pub fn call(url: &str) -> Result<(), String> {
        let agent = ureq::Agent::from(dctrl_http::outgoing::config(TIMEOUT).build());
        let why = match agent.get(url).call() {
            Ok(response) if response.status().is_success() => return Ok(()),
            Ok(response) => response.status().to_string(),
            Err(error) => error.to_string().replace(url, "…"),
        };
        Err(t!("recorded-incident-heartbeat", why = why))
    }
}

impl Worker for Heartbeat {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        // A node that crashes again and again must not look well in its first seconds.
        if !std::mem::replace(&mut self.has_waited, true) {
            return Ok(Next::Pause(super::GRACE + 2 * super::POLL));
        }
        if (self.gateway.live)().incidents.iter().any(is_grave) {
            return Ok(Next::Pause(TIMEOUT));
        }
        let url = self.url.clone();
        context.block_on(async {
            self.incidents
                .set("heartbeat", outside(move || Self::call(&url)).await?.err());
            Ok(Next::Pause(EVERY))
        })
    }
}
