//! Runs the add-ons that name this node, as far as its settings allow, and reports their health.

use std::{path::PathBuf, sync::Arc, time::Duration};

use dctrl_api::NodeClient;
use dctrl_client::worker::{Context, Error, Next, Worker};
use dctrl_ledger::query;
use dctrl_proto::v1::{Addon, AddonHealth, AddonReport, Release, SiteId, TimeTick, manifest};

use crate::{
    Hosting,
    runtimes::{Condition, Health, Sandbox, Spec},
};

/// How often the add-ons are checked while there are any.
const CHECK_EVERY: Duration = Duration::from_millis(500);
/// After a tick that was not ordered.
const TICK_RETRY: Duration = Duration::from_secs(2);
const LAST_LINES: u32 = 20;
const WORDS_BYTES_MAX: usize = 200;

type Word = (AddonHealth, String);

/// The worker that runs this node's add-ons. New blocks wake it.
pub struct AddonWorker {
    client: NodeClient,
    hosting: Arc<Hosting>,
    sites: Vec<SiteId>,
    is_caught_up: bool,
    /// What the runtimes were last asked to run.
    wanted: Option<Vec<Spec>>,
}

impl Worker for AddonWorker {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        context.block_on(async {
            // A node that is catching up would start what was removed long ago. Once its own tick
            // is ordered, it has caught up.
            if !self.is_caught_up && self.client.act(&TimeTick {}).await.is_err() {
                return Ok(Next::Pause(TICK_RETRY));
            }
            self.is_caught_up = true;
            let own = self.client.read(query::addons_of).await;
            for report in self.reconcile(&own) {
                self.submit(report).await;
            }
            Ok(if own.is_empty() {
                Next::Idle
            } else {
                Next::After(CHECK_EVERY)
            })
        })
    }
}

impl AddonWorker {
    /// Only add-ons of these `sites` are run.
    #[must_use]
    pub fn new(client: NodeClient, hosting: Arc<Hosting>, sites: Vec<SiteId>) -> Self {
        Self {
            client,
            hosting,
            is_caught_up: sites.is_empty(),
            sites,
            wanted: None,
        }
    }

    /// Has the runtimes run what the ledger wants, and returns what the ledger does not know yet.
    fn reconcile(&mut self, own: &[(Addon, Release)]) -> Vec<AddonReport> {
        let runtimes = &self.hosting.parts.runtimes;
        let (mut specs, mut reports) = (Vec::new(), Vec::new());
        let conditions = runtimes.conditions();
        for (addon, release) in own {
            let word = match spec(&self.hosting, &self.sites, addon, release) {
                Ok(spec) => {
                    let condition = conditions
                        .get(&spec.name)
                        .filter(|it| it.revision == spec.revision);
                    specs.push(spec);
                    condition.and_then(|it| assess(it, addon, release))
                }
                Err(word) => {
                    // What it had runs on until the files are here.
                    let name = format!("{}/{}", addon.site_id, addon.id);
                    let before = self.wanted.iter().flatten().find(|one| one.name == name);
                    specs.extend(
                        before
                            .filter(|_| word.0 == AddonHealth::Unavailable)
                            .cloned(),
                    );
                    Some(word)
                }
            };
            reports.extend(
                word.filter(|(health, _)| *health != addon.health())
                    .map(|word| report(addon, word)),
            );
        }
        if self.wanted.as_ref() != Some(&specs) {
            runtimes.want(specs.clone());
            self.wanted = Some(specs);
        }
        reports
    }

    async fn submit(&self, report: AddonReport) {
        tracing::info!(site = report.site_id.as_str(), addon = report.id, health = ?report.health(), report.words, "an add-on fares otherwise");
        if report.health() == AddonHealth::Failing {
            // Its own log is gone when it is rolled back.
            let name = format!("{}/{}", report.site_id, report.id);
            for line in self
                .hosting
                .parts
                .runtimes
                .log(&name, LAST_LINES)
                .await
                .unwrap_or_default()
                .lines()
            {
                tracing::warn!(addon = name, line, "an add-on that fails has written");
            }
        }
        if let Err(refusal) = self.client.act(&report).await {
            tracing::debug!(%refusal, "that was not taken");
        }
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
fn assess(condition: &Condition, addon: &Addon, release: &Release) -> Option<Word> {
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

fn spec(
    hosting: &Hosting,
    sites: &[SiteId],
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
    let sandbox = match manifest.cage {
        Some(manifest::Cage::Container(it)) => Sandbox::Container {
            image: it.image,
            command: it.command,
            environment: it.environment,
            port: it.port.try_into().unwrap_or_default(),
            health_path: it.health_path,
            network: it.network,
        },
        Some(manifest::Cage::MicroVm(it)) => Sandbox::Machine {
            kernel: path(hosting, &it.kernel)?,
            initrd: path(hosting, &it.initrd)?,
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
        sandbox,
    })
}

/// Who keeps the files fetches it.
fn path(hosting: &Hosting, digest: &[u8]) -> Result<PathBuf, Word> {
    let shelf = &hosting.parts.shelf;
    let here = digest
        .try_into()
        .ok()
        .filter(|digest: &&[u8; 32]| shelf.size(digest).is_some());
    here.map(|digest| shelf.path(digest)).ok_or_else(|| {
        (
            AddonHealth::Unavailable,
            "Its kernel or initrd is not at the node so far.".to_owned(),
        )
    })
}

#[cfg(test)]
mod tests;
