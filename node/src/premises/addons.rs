//! Runs the add-ons that name this node, as far as its settings allow, and says how they fare.

use std::{path::PathBuf, sync::Arc, time::Duration};

use dctrl_ledger::query;
use dctrl_local::Premises;
use dctrl_proto::v1::{Addon, AddonHealth, AddonReport, Release, manifest};
use dctrl_runtimes::{Cage, Condition, Health, Spec};
use tokio::time::sleep;

use crate::clerk::Clerk;

const PAUSE: Duration = Duration::from_millis(500);
/// After a file that could not be had.
const PAUSE_LONG: Duration = Duration::from_secs(10);
const LAST_LINES: u32 = 20;
const WORDS_BYTES_MAX: usize = 200;

type Word = (AddonHealth, String);

pub(super) async fn tend(clerk: Arc<Clerk>, premises: Arc<Premises>, sites: Vec<String>) {
    let (runtimes, mut progress) = (
        &premises.parts.runtimes,
        clerk.service.gateway().progress.clone(),
    );
    let mut wanted = None;
    loop {
        progress.mark_unchanged();
        // Without a seat it is not known what is wanted, and what runs stays.
        let own = clerk
            .read(|state, node| Some(query::addons_of(state, node)))
            .await;
        let (mut specs, mut words, mut pause) = (Vec::new(), Vec::new(), PAUSE);
        let conditions = runtimes.conditions();
        for (addon, release) in own.iter().flatten() {
            let word = match spec(&clerk, &premises, &sites, addon, release).await {
                Ok(spec) => {
                    let condition = conditions
                        .get(&spec.name)
                        .filter(|it| it.revision == spec.revision);
                    specs.push(spec);
                    condition.and_then(|it| judge(it, addon, release))
                }
                Err(word) => {
                    pause = if word.0 == AddonHealth::Unavailable {
                        PAUSE_LONG
                    } else {
                        pause
                    };
                    Some(word)
                }
            };
            words.extend(
                word.filter(|(health, _)| *health != addon.health())
                    .map(|word| report(addon, word)),
            );
        }
        if own.is_some() && wanted.as_ref() != Some(&specs) {
            runtimes.want(specs.clone());
            wanted = Some(specs);
        }
        for report in words {
            tracing::info!(site = report.site_id, addon = report.id, health = ?report.health(), report.words, "an add-on fares otherwise");
            if report.health() == AddonHealth::Failing {
                // Its own log is gone when it is rolled back.
                let name = format!("{}/{}", report.site_id, report.id);
                for line in runtimes
                    .log(&name, LAST_LINES)
                    .await
                    .unwrap_or_default()
                    .lines()
                {
                    tracing::warn!(addon = name, line, "an add-on that fails has written");
                }
            }
            if let Err(refusal) = clerk.act(&report).await {
                tracing::debug!(%refusal, "that was not taken");
            }
        }
        if own.is_none_or(|own| own.is_empty()) && progress.changed().await.is_err() {
            return;
        }
        sleep(pause).await;
    }
}

fn report(addon: &Addon, (health, words): Word) -> AddonReport {
    let mut words = dctrl_telemetry::redact(&words).replace(char::is_control, " ");
    words.truncate(words.floor_char_boundary(WORDS_BYTES_MAX));
    AddonReport {
        site_id: addon.site_id.clone(),
        id: addon.id.clone(),
        release: addon.release,
        health: health.into(),
        words,
    }
}

/// Nothing while it is on its way: one that starts again stays what it was until it has proven itself.
fn judge(condition: &Condition, addon: &Addon, release: &Release) -> Option<Word> {
    let health = match condition.health {
        Health::Healthy if condition.since.elapsed().as_secs() >= release.healthy_s.into() => {
            AddonHealth::Healthy
        }
        Health::Healthy | Health::Starting => return None,
        Health::Ended if matches!(addon.health(), AddonHealth::Healthy | AddonHealth::Ended) => {
            AddonHealth::Ended
        }
        Health::Ended | Health::Failing => AddonHealth::Failing,
        Health::Refused => AddonHealth::Refused,
        Health::Unavailable => AddonHealth::Unavailable,
    };
    Some((health, condition.words.clone()))
}

async fn spec(
    clerk: &Clerk,
    premises: &Premises,
    sites: &[String],
    addon: &Addon,
    release: &Release,
) -> Result<Spec, Word> {
    if !sites
        .iter()
        .any(|one| one.trim().eq_ignore_ascii_case(&addon.site_id))
    {
        return Err((
            AddonHealth::Refused,
            format!(
                "Node {} does not have {} in `addons.sites`.",
                addon.node, addon.site_id
            ),
        ));
    }
    let manifest = release.manifest.clone().unwrap_or_default();
    let cage = match manifest.cage {
        Some(manifest::Cage::Container(it)) => Cage::Container {
            image: it.image,
            command: it.command,
            environment: it.environment,
            port: it.port.try_into().unwrap_or_default(),
            health_path: it.health_path,
            network: it.network,
        },
        Some(manifest::Cage::MicroVm(it)) => Cage::Machine {
            kernel: path(clerk, premises, it.kernel).await?,
            initrd: path(clerk, premises, it.initrd).await?,
            arguments: it.arguments,
            life_s: it.life_s,
        },
        None => {
            return Err((
                AddonHealth::Refused,
                "This node does not know its kind.".to_owned(),
            ));
        }
    };
    // Numbers begin anew with each publisher, and times do not.
    Ok(Spec {
        name: format!("{}/{}", addon.site_id, addon.id),
        revision: release.time_ms,
        memory_mib: manifest.memory_mib,
        cpu_percent: manifest.cpu_percent,
        cage,
    })
}

async fn path(clerk: &Clerk, premises: &Premises, digest: Vec<u8>) -> Result<PathBuf, Word> {
    let shelf = &premises.parts.shelf;
    if let Ok(digest) = digest.as_slice().try_into()
        && shelf.size(digest).is_some()
    {
        return Ok(shelf.path(digest));
    }
    let file = clerk
        .read(move |state, _| query::files(state).find(|one| one.digest == digest))
        .await;
    let file = file.ok_or((
        AddonHealth::Unavailable,
        "Its kernel or initrd was removed.".to_owned(),
    ))?;
    let digest = premises
        .have(&file)
        .await
        .map_err(|refusal| (AddonHealth::Unavailable, refusal.message))?;
    Ok(shelf.path(&digest))
}
