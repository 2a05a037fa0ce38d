//! Whether a node's settings admit an add-on.

use axum::http::uri::PathAndQuery;
use thiserror::Error;

use crate::runtimes::{
    Sandbox, Settings, Spec,
    image::Pinned,
    limits::{ADDONS_MAX, CONTAINER_MIB_MIN, MACHINE_MIB_MIN},
};

/// Why not.
#[derive(Clone, Debug, Error, PartialEq, Eq)]
pub(crate) enum Refusal {
    #[error("Its image is not pinned: name it as REPOSITORY@sha256:HEX.")]
    Unpinned,
    #[error("This node does not allow its image: add `{0}` to the setting `images`.")]
    Image(String),
    #[error("This node lets no add-on reach the outside: turn on the setting `network`.")]
    Network,
    #[error("Its health check needs a port, and a path that begins with a slash.")]
    Check,
    #[error("Its environment must consist of NAME=VALUE.")]
    Environment,
    #[error("It needs at least {0} MiB of memory and 1 percent of a core.")]
    Small(u32),
    #[error("It asks for {0} MiB and {1} are left: raise the setting `memory_mib_max`.")]
    Memory(u32, u32),
    #[error("It asks for {0} percent of a core and {1} are left: raise `cpu_percent_max`.")]
    Cpu(u32, u32),
    #[error("A node runs {ADDONS_MAX} add-ons at most: remove another.")]
    Crowd,
}

/// What is left of a node's quota.
pub(crate) struct Quota<'a> {
    settings: &'a Settings,
    addons: usize,
    memory_mib: u32,
    cpu_percent: u32,
}

impl<'a> Quota<'a> {
    pub(crate) fn whole(settings: &'a Settings) -> Self {
        Self {
            settings,
            addons: ADDONS_MAX,
            memory_mib: settings.memory_mib_max,
            cpu_percent: settings.cpu_percent_max,
        }
    }

    /// Takes the add-on's share, unless it is refused.
    pub(crate) fn admit(&mut self, spec: &Spec) -> Result<(), Refusal> {
        let least = match &spec.sandbox {
            Sandbox::Container { .. } => CONTAINER_MIB_MIN,
            Sandbox::Machine { .. } => MACHINE_MIB_MIN,
        };
        allowed(self.settings, &spec.sandbox)?;
        // To an engine 0 means no limit.
        if spec.memory_mib < least || spec.cpu_percent == 0 {
            return Err(Refusal::Small(least));
        }
        let memory = self.memory_mib.checked_sub(spec.memory_mib);
        let cpu = self.cpu_percent.checked_sub(spec.cpu_percent);
        (self.addons, self.memory_mib, self.cpu_percent) = (
            self.addons.checked_sub(1).ok_or(Refusal::Crowd)?,
            memory.ok_or(Refusal::Memory(spec.memory_mib, self.memory_mib))?,
            cpu.ok_or(Refusal::Cpu(spec.cpu_percent, self.cpu_percent))?,
        );
        Ok(())
    }
}

fn allowed(settings: &Settings, sandbox: &Sandbox) -> Result<(), Refusal> {
    let Sandbox::Container {
        image,
        environment,
        port,
        health_path,
        network,
        ..
    } = sandbox
    else {
        return Ok(());
    };
    let image = Pinned::parse(image).ok_or(Refusal::Unpinned)?;
    let is_path = health_path.starts_with('/') && health_path.parse::<PathAndQuery>().is_ok();
    let is_pair = |pair: &String| pair.find('=').is_some_and(|at| at > 0);
    if !image.is_among(&settings.images) {
        Err(Refusal::Image(image.repository.to_owned()))
    } else if *network && !settings.network {
        Err(Refusal::Network)
    } else if !health_path.is_empty() && (*port == 0 || !is_path) {
        Err(Refusal::Check)
    } else if !environment.iter().all(is_pair) {
        Err(Refusal::Environment)
    } else {
        Ok(())
    }
}
