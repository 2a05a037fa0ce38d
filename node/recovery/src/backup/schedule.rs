//! Scheduled backups, their off-site copies, and the warnings about both.

use std::time::{Duration, Instant};

use dctrl_api::{Gateway, node_client::outside};
use dctrl_client::worker::{Context, Error, Health, Next, Worker};
use dctrl_host::clock;
use dctrl_ledger::{query, recovery};
use dctrl_settings::Config;
use dctrl_ui::t;
use dctrl_vault::VaultHandle;
use dctrl_workers::{incidents::utc, secrets};

use super::{Archive, key, offsite, storage::Storage};

/// The wait before a first backup, so that it has the first members, and after a failure.
const WAIT: Duration = Duration::from_secs(10 * 60);
/// Also the wait after a start, until the node answers on its control socket.
const POLL: Duration = Duration::from_secs(5);
/// Revocations cause a backup at most this often.
const REVOCATION_MS: u64 = 5 * 60 * 1000;
/// A backup is old once it is this much overdue.
const OVERDUE_H: u64 = 24;

/// The worker that writes a backup every `backup.every_h` hours, and after a change that must not
/// be lost.
pub struct Schedule {
    config: Config,
    gateway: Gateway,
    vault: Option<VaultHandle>,
    incidents: Health,
    /// When the node started, or a backup failed.
    since: Instant,
    /// The time of the backup before that failure.
    failed_after_ms: Option<u64>,
    /// When a copy failed, and the time of its backup.
    copy_failed: Option<(Instant, u64)>,
}

/// A new roster makes a backup due, because a restored node has to find the current nodes.
fn is_due(last_ms: u64, roster_since_ms: u64, every_h: u64, now_ms: u64) -> bool {
    now_ms >= last_ms + every_h * 3_600_000 || (last_ms..now_ms).contains(&roster_since_ms)
}

impl Schedule {
    /// Creates the worker, which reports to `incidents`.
    pub fn new(
        config: Config,
        gateway: Gateway,
        vault: Option<VaultHandle>,
        incidents: Health,
    ) -> Self {
        Self {
            config,
            gateway,
            vault,
            incidents,
            since: Instant::now(),
            failed_after_ms: None,
            copy_failed: None,
        }
    }

    /// The newest backup under the present recovery key.
    fn last(&self) -> Option<Archive> {
        let end = format!("-{}.backup", key::fingerprint(&key::stored(&self.config)?));
        super::archives(&self.config)
            .pop()
            .filter(|it| it.path.to_string_lossy().ends_with(&end))
    }

    fn back_up(&mut self, context: &Context) {
        let (config, last_ms, now_ms) = (
            &self.config,
            self.last().map_or(0, |it| it.time_ms),
            clock::now_ms(),
        );
        if self
            .failed_after_ms
            .take_if(|before_ms| *before_ms != last_ms)
            .is_some()
        {
            self.incidents.clear("backup");
        }
        let state = self.gateway.store.snapshot();
        let (roster, revoked_ms) = (query::roster(&state), recovery::last_revocation_ms(&state));
        drop(state);
        let is_new = roster.recovery().is_none()
            && config.backup.url.is_none()
            && super::archives(config).is_empty();
        let wait = if is_new || self.failed_after_ms.is_some() {
            WAIT
        } else {
            POLL
        };
        // With other nodes, a restore loses nothing.
        let would_unblock = roster.all().count() == 1
            && (last_ms..now_ms).contains(&revoked_ms)
            && now_ms >= last_ms + REVOCATION_MS;
        if config.backup.every_h > 0
            && self.since.elapsed() >= wait
            && (would_unblock || is_due(last_ms, roster.since_ms, config.backup.every_h, now_ms))
            && let Err(why) = super::archive(config, &|| context.keep_going())
        {
            self.incidents
                .raise("backup", t!("recorded-incident-backup", why = why));
            (self.since, self.failed_after_ms) = (Instant::now(), Some(last_ms));
        }
    }

    fn copy(&mut self, context: &Context) -> Option<()> {
        let (mut storage, last) = (Storage::of(&self.config)?, self.last()?);
        let is_copied = offsite::last(&self.config).is_some_and(|it| last.path.ends_with(it.text));
        // An earlier release accepted such a storage. Its refusal must not wait for the next backup.
        if (is_copied && !storage.exposes_password())
            || self
                .copy_failed
                .is_some_and(|(at, time_ms)| at.elapsed() < WAIT && time_ms == last.time_ms)
        {
            return None;
        }
        let config = self.config.clone();
        let copy = async {
            if let Some(vault) = self.vault.as_ref().filter(|_| storage.folder().is_none()) {
                storage.password = secrets::optional(vault, offsite::PASSWORD)
                    .await?
                    .unwrap_or_default();
            }
            outside(move || offsite::copy(&config, &storage, &last.path)).await?
        };
        let failure = context.block_on_with_grace(Duration::ZERO, copy)?.err();
        self.copy_failed = failure.is_some().then(|| (Instant::now(), last.time_ms));
        let text = failure.map(|why| t!("recorded-incident-backup-copy", why = format!("{why:#}")));
        self.incidents.set("backup-copy", text);
        Some(())
    }

    fn warn(&self) {
        let (config, last) = (&self.config, super::archives(&self.config).pop());
        let is_only_server = query::roster(&self.gateway.store.snapshot()).all().count() == 1;
        let is_in_use = last.is_some() || config.operator.member.is_some();
        let is_exposed = is_only_server && is_in_use && offsite::is_missing(config);
        self.incidents.set(
            "backup-same-disk",
            is_exposed.then(|| match Storage::of(config) {
                Some(_) => t!("recorded-incident-backup-copies-same-disk"),
                None => t!("recorded-incident-backup-same-disk"),
            }),
        );
        let is_unknown =
            last.is_some() && config.operator.key.is_some() && !key::is_on_paper(config);
        self.incidents.set(
            "recovery-key",
            is_unknown.then(|| t!("recorded-incident-recovery-key")),
        );
        let age_max_ms = (config.backup.every_h.max(24) + OVERDUE_H) * 3_600_000;
        let newest_ms = offsite::last_ms(config).or(last.map(|it| it.time_ms));
        let old = newest_ms.filter(|ms| {
            *ms > 0 && ms + age_max_ms < clock::now_ms() && self.since.elapsed() >= POLL
        });
        self.incidents.set(
            "backup-old",
            old.map(|ms| t!("recorded-incident-backup-old", time = utc(ms))),
        );
    }
}

impl Worker for Schedule {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        // The backup of such a server would be the newest, and yet the wrong one to restore.
        let is_unfit = (self.gateway.live)().incidents.iter().any(|it| {
            ["seat", "shut-out"].contains(&it.id.as_str()) || (it.id == "clock" && it.is_halt)
        });
        if !is_unfit && crate::clock_leap::since_ms(&self.gateway).is_none() {
            self.back_up(context);
            self.copy(context);
            self.warn();
        }
        Ok(Next::Pause(POLL))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_backup_is_due_after_its_interval_and_after_a_change_of_the_nodes() {
        const HOUR: u64 = 3_600_000;
        assert!(!is_due(10 * HOUR, 0, 24, 33 * HOUR));
        assert!(is_due(10 * HOUR, 0, 24, 34 * HOUR));
        assert!(is_due(10 * HOUR, 11 * HOUR, 24, 12 * HOUR));
        assert!(
            !is_due(10 * HOUR, 99 * HOUR, 24, 12 * HOUR),
            "a roster from a wrong clock"
        );
    }
}
