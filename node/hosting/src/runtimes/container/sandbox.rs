//! All that a container may do, in the form that is sent to the engine.

use std::collections::HashMap;

use bollard::models::{
    ContainerCreateBody, HealthConfig, HostConfig, HostConfigLogConfig, ImageInspect,
    NetworkCreateRequest,
};

use super::Engine;
use crate::runtimes::{
    Sandbox,
    addon::Addon,
    limits::{LOG_FILE_SIZE, PIDS_MAX, SCRATCH_BYTES},
};

/// Nobody.
pub(super) const USER: &str = "65534:65534";
/// The labels by which we know our own.
pub(super) const OWNER: &str = "dctrl.owner";
pub(super) const STEM: &str = "dctrl.stem";
pub(super) const FINGERPRINT: &str = "dctrl.fingerprint";
/// Of the scheduler; a hundredth of it is the least quota that Linux takes.
const CPU_PERIOD_US: i64 = 100_000;

/// A network of its own, so that add-ons do not reach each other; none where it needs none.
pub(super) fn network(engine: &Engine, addon: &Addon) -> Option<NetworkCreateRequest> {
    let Sandbox::Container { port, network, .. } = addon.spec.sandbox else {
        return None;
    };
    (network || port != 0).then(|| NetworkCreateRequest {
        name: addon.stem.clone(),
        driver: Some("bridge".to_owned()),
        internal: Some(!network),
        labels: Some(labels(&engine.owner, addon)),
        ..NetworkCreateRequest::default()
    })
}

pub(super) fn container(
    engine: &Engine,
    addon: &Addon,
    image: ImageInspect,
) -> ContainerCreateBody {
    let volumes = image.config.and_then(|config| config.volumes);
    let mut body = ContainerCreateBody {
        image: image.id,
        user: Some(USER.to_owned()),
        labels: Some(labels(&engine.owner, addon)),
        healthcheck: Some(HealthConfig {
            test: Some(vec!["NONE".to_owned()]),
            ..HealthConfig::default()
        }),
        ..ContainerCreateBody::default()
    };
    let mut bars = bars(engine, addon, &volumes.unwrap_or_default());
    if let Sandbox::Container {
        command,
        environment,
        port,
        network,
        ..
    } = &addon.spec.sandbox
    {
        body.cmd = Some(command.clone()).filter(|command| !command.is_empty());
        body.env = Some(environment.clone());
        if *network || *port != 0 {
            bars.network_mode = Some(addon.stem.clone());
        }
        // Else older engines pass its questions for names to the outside.
        bars.dns = (!network).then(|| vec!["127.0.0.1".to_owned()]);
    }
    body.host_config = Some(bars);
    body
}

fn bars(engine: &Engine, addon: &Addon, volumes: &[String]) -> HostConfig {
    let memory = i64::from(addon.spec.memory_mib) << 20;
    // It is the user's own, because older engines give it the mode of the folder that it covers.
    let (owner, usual) = if engine.dialect().is_podman {
        // Podman would make all three writable by itself, without these options.
        ("U,notmpcopyup", &["/run", "/tmp", "/var/tmp"][..])
    } else {
        ("uid=65534,gid=65534", &["/tmp"][..])
    };
    let scratch = format!("rw,noexec,nosuid,nodev,{owner},size={SCRATCH_BYTES}");
    // For a volume that is not covered, the engine would give it the disk without a limit.
    let folders = volumes
        .iter()
        .map(String::as_str)
        .chain(usual.iter().copied());
    let folders = folders.map(|it| (it.trim_end_matches('/').to_owned(), scratch.clone()));
    HostConfig {
        privileged: Some(false),
        cap_drop: Some(vec!["ALL".to_owned()]),
        security_opt: Some(vec!["no-new-privileges".to_owned()]),
        readonly_rootfs: Some(true),
        tmpfs: Some(folders.collect()),
        shm_size: Some(SCRATCH_BYTES),
        ipc_mode: Some("private".to_owned()),
        network_mode: Some("none".to_owned()),
        memory: Some(memory),
        // Of memory and swap together.
        memory_swap: Some(memory),
        cpu_period: Some(CPU_PERIOD_US),
        cpu_quota: Some(i64::from(addon.spec.cpu_percent) * CPU_PERIOD_US / 100),
        pids_limit: Some(PIDS_MAX),
        log_config: Some(HostConfigLogConfig {
            typ: Some("json-file".to_owned()),
            config: Some(table(&[("max-size", LOG_FILE_SIZE), ("max-file", "2")])),
        }),
        ..HostConfig::default()
    }
}

fn labels(owner: &str, addon: &Addon) -> HashMap<String, String> {
    table(&[
        (OWNER, owner),
        (STEM, &addon.stem),
        (FINGERPRINT, &addon.fingerprint),
        ("dctrl.name", &addon.spec.name),
        ("dctrl.revision", &addon.spec.revision.to_string()),
    ])
}

fn table(pairs: &[(&str, &str)]) -> HashMap<String, String> {
    let pairs = pairs.iter();
    (pairs.map(|&(key, value)| (key.to_owned(), value.to_owned()))).collect()
}
