//! Run a site's add-ons in a sandbox: containers and micro-VMs.
//!
//! The caller lists the add-ons to run ([`Runtimes::want`]). Each one that this node's [`Settings`]
//! admit gets a supervisor, one task that makes it run, starts it again when it fails, and reports
//! its health ([`Runtimes::conditions`]). Nothing here waits for an engine or a hypervisor.
//!
//! Deliberately absent: signatures, rights and releases, which are the ledger's; and any way to
//! ask for a privilege, a mount or a device.

#![cfg_attr(
    not(feature = "containers"),
    allow(dead_code, reason = "some limits and checks serve only containers")
)]

mod addon;
mod admission;
#[cfg_attr(not(feature = "containers"), path = "runtimes/no_containers.rs")]
mod container;
mod image;
mod limits;
mod machine;
mod proxy;
mod roster;
mod terms;

use std::{collections::BTreeMap, path::PathBuf, sync::Arc};

use axum::{extract::Request, response::Response};

use crate::runtimes::roster::Roster;
pub use crate::runtimes::terms::{
    Abilities, Condition, Console, Executed, Health, RuntimeError, Sandbox, Settings, Spec,
};

/// The add-ons of one node. Dropping the last clone is like [`Runtimes::stop`], without waiting.
#[derive(Clone)]
pub struct Runtimes(Arc<Roster>);

impl Runtimes {
    /// Begins to look for an engine and a hypervisor. Working files go into `folder`. Only
    /// containers labelled with `owner` are touched.
    ///
    /// # Panics
    /// If called outside a tokio runtime.
    #[must_use]
    pub fn start(settings: Settings, folder: PathBuf, owner: String) -> Self {
        Self(Roster::start(settings, folder, owner, "/dev/kvm".into()))
    }

    /// Sets the full list of add-ons to run, without blocking. Nothing is removed before the first
    /// call. If the quota is short, admitted add-ons stay, and then earlier entries have priority.
    pub fn want(&self, specs: Vec<Spec>) {
        self.0.want(specs);
    }

    /// The condition of each wanted add-on, by name.
    #[must_use]
    pub fn conditions(&self) -> BTreeMap<String, Condition> {
        self.0.conditions()
    }

    /// What this node can run just now.
    #[must_use]
    pub fn abilities(&self) -> Abilities {
        Abilities {
            containers: self.0.engine.ability(),
            machines: self.0.hall.ability(),
        }
    }

    /// The last lines that an add-on wrote, over its restarts, without control characters.
    ///
    /// # Errors
    /// If it is unknown or refused, or the engine is unreachable.
    pub async fn log(&self, name: &str, lines: u32) -> Result<String, RuntimeError> {
        let addon = self.0.admitted(name)?;
        let lines = lines.min(limits::LOG_LINES_MAX) as usize;
        let written = match addon.spec.sandbox {
            Sandbox::Container { .. } => self.0.engine.log(&addon, lines).await?,
            Sandbox::Machine { .. } => addon.tape.all(),
        };
        Ok(last_lines(&written, lines))
    }

    /// Runs a command in a container, as its user and within its limits.
    ///
    /// # Errors
    /// If it is not a running container, or too many commands run.
    pub async fn exec(&self, name: &str, command: Vec<String>) -> Result<Executed, RuntimeError> {
        let addon = self.0.admitted(name)?;
        self.0.engine.exec(&addon, command).await
    }

    /// Attaches to the serial console of a micro-VM.
    ///
    /// # Errors
    /// If it is not a micro-VM, or too many consoles are open.
    pub fn console(&self, name: &str) -> Result<Console, RuntimeError> {
        machine::console(self.0.admitted(name)?, &self.0.runtime)
    }

    /// Passes a request to the pages of a container. `rest` is the path and query for it; it
    /// receives `prefix` as `X-Forwarded-Prefix` and `member` as `X-Dctrl-Member`.
    ///
    /// # Errors
    /// If it has no pages, does not answer in time, or has too many connections.
    pub async fn forward(
        &self,
        name: &str,
        prefix: &str,
        rest: &str,
        member: &str,
        request: Request,
    ) -> Result<Response, RuntimeError> {
        let addon = self.0.admitted(name)?;
        let visit = proxy::Visit {
            prefix,
            rest,
            member,
        };
        self.0.proxy.forward(addon, &visit, request).await
    }

    /// Stops the micro-VMs and all supervision permanently. Containers keep running.
    pub async fn stop(&self) {
        for turn in self.0.stop() {
            drop(turn.lock().await);
        }
    }
}

/// What an add-on wrote is shown in terminals, which it must not steer.
fn last_lines(written: &[u8], lines: usize) -> String {
    let mut text = String::from_utf8_lossy(written).into_owned();
    text.retain(|letter| !letter.is_control() || matches!(letter, '\n' | '\t'));
    let all: Vec<&str> = text.split_inclusive('\n').collect();
    all[all.len().saturating_sub(lines)..].concat()
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_log_is_its_last_lines_and_cannot_steer_a_terminal() {
        let written = b"one\r\ntwo\x1b[2J\r\nthree\xff";
        assert_eq!(super::last_lines(written, 2), "two[2J\nthree\u{fffd}");
        assert_eq!(super::last_lines(written, 0), "");
    }
}
