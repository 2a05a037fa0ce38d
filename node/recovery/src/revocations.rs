//! Names the keys and fobs that were revoked in lost blocks, and so work again.
//!
//! After each revocation, a sole voter lists in its log folder what is still valid. That list
//! outlasts a restore in place and a rewind, and is then compared with the older state. It does not
//! outlast the disk, so a revocation also causes a backup.

use std::{collections::BTreeSet, fs, io, path::PathBuf, time::Duration};

use dctrl_api::Gateway;
use dctrl_client::worker::{Context, Error, Health, Next, Worker};
use dctrl_host::clock::now_ms;
use dctrl_ledger::{
    StateRead,
    query::{self, Credential},
    recovery,
};
use dctrl_settings::{Config, home};
use dctrl_ui::t;
use dctrl_workers::incidents::AFTERMATH_MS;
use serde::{Deserialize, Serialize};

const POLL: Duration = Duration::from_secs(2);
/// The overview has no room for more. The rest follow as these are revoked.
const NAMED_MAX: usize = 50;

/// Keys and fobs are known by the beginning of their id, in hexadecimal.
#[derive(Default, Serialize, Deserialize)]
struct List {
    /// The time of the block at which `valid` was taken.
    time_ms: u64,
    valid: BTreeSet<String>,
    /// What recoveries have brought back, and the time of the last one.
    revived: BTreeSet<String>,
    recovered_ms: u64,
}

fn short(id: &[u8]) -> String {
    hex::encode(&id[..id.len().min(8)])
}

fn valid_in(state: &dyn StateRead) -> BTreeSet<String> {
    query::credentials(state).map(|it| short(&it.0)).collect()
}

impl List {
    fn file(config: &Config) -> PathBuf {
        config.log.dir.join("valid-keys.json")
    }

    fn read(config: &Config) -> Self {
        let bytes = fs::read(Self::file(config)).unwrap_or_default();
        serde_json::from_slice(&bytes).unwrap_or_default()
    }

    fn write(&self, config: &Config) -> io::Result<()> {
        home::write(&Self::file(config), serde_json::to_vec(self)?)
    }

    /// The ledger goes on at `recovered_ms` from a block of `kept_ms`, at which these were `valid`.
    fn recover(&mut self, valid: BTreeSet<String>, kept_ms: u64, recovered_ms: u64) {
        if recovered_ms > self.recovered_ms + AFTERMATH_MS {
            self.revived.clear();
        }
        if kept_ms < self.time_ms {
            self.revived.extend(&valid - &self.valid);
        }
        self.valid = &valid - &self.revived;
        (self.time_ms, self.recovered_ms) = (recovered_ms, recovered_ms);
    }
}

/// Compares the list with a state whose last block is a recovery from the time `kept_ms`.
pub(crate) fn recovered(config: &Config, state: &dyn StateRead, kept_ms: u64) -> io::Result<()> {
    let mut list = List::read(config);
    list.recover(valid_in(state), kept_ms, query::meta(state).time_ms);
    list.write(config)
}

/// The id and the text of an incident. A fob's id is the one under which a door's report is shown.
fn incident(id: &[u8], credential: Credential) -> (String, String) {
    let id = hex::encode(&id[..id.len().min(4)]);
    match credential {
        Credential::Device(member) => (
            format!("device/{member}"),
            t!("recorded-incident-device-revived", member = member),
        ),
        Credential::Fob(member) => (
            format!("fob/{member}/{id}"),
            t!("recorded-incident-fob-revived", id = id, member = member),
        ),
        Credential::Machine(name) => (
            format!("machine-key/{name}"),
            t!("recorded-incident-machine-revived", name = name),
        ),
        Credential::ApiKey(name) => (
            format!("api-key/{name}"),
            t!("recorded-incident-api-key-revived", name = name),
        ),
        Credential::Application(name) => (
            format!("application/{id}"),
            t!("recorded-incident-application-revived", name = name),
        ),
        Credential::Calendar(member) => (
            format!("calendar/{member}"),
            t!("recorded-incident-calendar-revived", member = member),
        ),
    }
}

/// The worker that keeps the list, and reports what works again until it is revoked once more.
pub struct RevocationWatch {
    config: Config,
    gateway: Gateway,
    incidents: Health,
    list: List,
    raised: Vec<(String, String)>,
}

impl RevocationWatch {
    /// Creates the worker, which reports to `incidents`.
    pub fn new(config: Config, gateway: Gateway, incidents: Health) -> Self {
        Self {
            list: List::read(&config),
            config,
            gateway,
            incidents,
            raised: Vec::new(),
        }
    }
}

impl Worker for RevocationWatch {
    fn step(&mut self, _: &Context) -> Result<Next, Error> {
        let (state, list) = (self.gateway.store.snapshot(), &mut self.list);
        if recovery::last_revocation_ms(&state) > list.time_ms
            && query::roster(&state).nodes.len() == 1
        {
            list.time_ms = query::meta(&state).time_ms;
            list.valid = &valid_in(&state) - &list.revived;
            // A full disk has its own incident.
            drop(list.write(&self.config));
        }
        let mut found = Vec::new();
        if !list.revived.is_empty() && now_ms() < list.recovered_ms + AFTERMATH_MS {
            let revived =
                query::credentials(&state).filter(|it| list.revived.contains(&short(&it.0)));
            found.extend(revived.take(NAMED_MAX).map(|(id, it)| incident(&id, it)));
        }
        for (id, _) in self.raised.iter().filter(|it| !found.contains(it)) {
            self.incidents.clear(id);
        }
        for (id, text) in &found {
            self.incidents.raise(id, text);
        }
        self.raised = found;
        Ok(Next::Pause(POLL))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn keys(names: &str) -> BTreeSet<String> {
        names.split_whitespace().map(str::to_owned).collect()
    }

    /// The phone was revoked at the time 100.
    fn listed() -> List {
        List {
            time_ms: 100,
            valid: keys("laptop tablet"),
            ..List::default()
        }
    }

    #[test]
    fn only_a_state_from_before_the_revocation_brings_a_key_back() {
        for (valid, kept_ms, revived) in [("laptop phone", 50, "phone"), ("laptop new", 150, "")] {
            let mut list = listed();
            list.recover(keys(valid), kept_ms, 200);
            assert_eq!(list.revived, keys(revived));
        }
    }

    #[test]
    fn a_key_is_still_named_after_a_second_restore_but_not_after_one_much_later() {
        let mut list = listed();
        list.recover(keys("laptop phone"), 50, 200);
        list.recover(keys("laptop phone new"), 250, 300);
        assert_eq!(list.revived, keys("phone"));
        list.recover(keys("laptop phone"), AFTERMATH_MS, 2 * AFTERMATH_MS);
        assert_eq!(list.revived, keys(""));
    }
}
