//! What a manifest may say. Whether a node runs it is up to that node.

use dctrl_proto::refusal::Reason;
use dctrl_proto::v1::manifest::Cage;
use dctrl_proto::v1::{Container, Manifest, Refusal};
use prost::Message;

use crate::core::ids;
use crate::core::refuse::{ensure, invalid};

const BYTES_MAX: usize = 4_096;

fn require(holds: bool, field: &str, reason: Reason) -> Result<(), Refusal> {
    ensure(holds, || invalid(format!("manifest.{field}"), reason))
}

pub(super) fn check(manifest: &Manifest) -> Result<(), Refusal> {
    require(
        manifest.encoded_len() <= BYTES_MAX,
        "cage",
        reason!("release.manifest/size"),
    )?;
    require(
        (8..=16_384).contains(&manifest.memory_mib),
        "memory_mib",
        reason!("release.manifest/memory"),
    )?;
    require(
        (1..=1_600).contains(&manifest.cpu_percent),
        "cpu_percent",
        reason!("release.manifest/processor"),
    )?;
    match &manifest.cage {
        Some(Cage::Container(container)) => check_container(container),
        Some(Cage::MicroVm(machine)) => {
            ids::bytes32("manifest.kernel", &machine.kernel)?;
            ids::bytes32("manifest.initrd", &machine.initrd)?;
            ids::text("manifest.arguments", &machine.arguments)
        }
        None => require(false, "cage", reason!("release.manifest/kind")),
    }
}

fn check_container(it: &Container) -> Result<(), Refusal> {
    let is_part = |part: &str| {
        part.starts_with(|c: char| c.is_ascii_alphanumeric())
            && part
                .bytes()
                .all(|byte| byte.is_ascii_alphanumeric() || b"._-:".contains(&byte))
    };
    let is_pinned = it
        .image
        .split_once("@sha256:")
        .is_some_and(|(name, digest)| {
            name.split('/').all(is_part)
                && digest.len() == 64
                && digest
                    .bytes()
                    .all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'))
        });
    require(is_pinned, "image", reason!("release.manifest/image"))?;
    require(
        !it.command
            .iter()
            .chain(&it.environment)
            .any(|one| one.contains('\0')),
        "command",
        reason!("release.manifest/zero_byte"),
    )?;
    require(
        it.environment
            .iter()
            .all(|one| one.find('=').is_some_and(|at| at > 0)),
        "environment",
        reason!("release.manifest/variable"),
    )?;
    require(
        it.port <= u16::MAX.into(),
        "port",
        reason!("release.manifest/port"),
    )?;
    let is_path = it.port > 0
        && it.health_path.starts_with('/')
        && it.health_path.bytes().all(|byte| byte.is_ascii_graphic());
    require(
        is_path || it.health_path.is_empty(),
        "health_path",
        reason!("release.manifest/health_check"),
    )
}
