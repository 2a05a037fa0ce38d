//! One of the two federations, and the jobs that are timed in it.

use std::{
    cell::Cell,
    fs,
    path::{Path, PathBuf},
    time::{Duration, Instant},
};

use anyhow::{Context, Result, ensure};
use dctrl_auth::Identity;
use dctrl_proto::v1::{GetMembershipRequest, VendState};
use dctrl_testnet::{Federation, Options, Programs, now_ms, until};
use tokio::{process::Command, task::spawn_blocking};

use super::{Size, history, pages::Browser, verdict::Times};
use crate::{buyer::Buyer, import};

/// The fewest purchases that are timed beside a job. A short job is repeated meanwhile.
const PURCHASES_MIN: usize = 15;
const JOB_LIMIT: Duration = Duration::from_secs(1800);
const NO_SPACING: (&str, &str) = ("DCTRL_AGENT__SPACING_MS", "0");

pub(super) struct Club {
    pub(super) federation: Federation,
    size: Size,
    buyer: Buyer,
    pub(super) operator: Browser,
    pub(super) member: Browser,
}

/// Work that covers all members.
#[derive(Clone, Copy)]
pub(super) enum Job {
    /// Of everybody's name and address.
    Import,
    /// The next month's invoices, which a longer notice makes due at once.
    Billing,
    Backup,
}

impl Club {
    /// Makes it with its history, and leaves it stopped. If there is a folder `kept`, that is
    /// copied instead; otherwise it becomes a copy.
    pub(super) async fn make(
        programs: Programs,
        dir: &Path,
        size: Size,
        kept: Option<PathBuf>,
    ) -> Result<Self> {
        let options = Options {
            nodes: 1,
            ..Options::default()
        };
        if let Some(kept) = kept.as_ref().filter(|kept| kept.exists()) {
            ensure!(
                is_from_today(kept)?,
                "The history in {} is from another day. Delete it.",
                kept.display()
            );
            copy(kept, dir).await?;
            return Self::of(Federation::resume(options, programs, dir)?, size);
        }
        let (federation, folder) = (
            Federation::init(options, programs, dir).await?,
            dir.to_owned(),
        );
        spawn_blocking(move || history::write(&folder, size)).await??;
        // The node writes its event log, which it would have written over the years.
        let mut club = Self::of(federation, size)?;
        club.start().await?;
        club.federation.stop().await;
        if let Some(kept) = kept {
            copy(dir, &kept.with_extension("part")).await?;
            fs::rename(kept.with_extension("part"), kept)?;
        }
        Ok(club)
    }

    fn of(federation: Federation, size: Size) -> Result<Self> {
        let buyer = Buyer::of(&federation)?;
        let operator = Identity::load(&federation.dir().join("keys/operator.key"))?;
        let browser = |user| Browser::new(&federation.pages_url(0), user, buyer.cluster);
        Ok(Self {
            operator: browser(operator),
            member: browser(history::member_key(0)),
            federation,
            size,
            buyer,
        })
    }

    /// Starts it, and waits until the node has read its history and rests.
    pub(super) async fn start(&mut self) -> Result<()> {
        self.federation.start_with(&[NO_SPACING]).await?;
        self.rest().await
    }

    /// Waits for a second in which the node uses less than a twentieth of a core.
    pub(super) async fn rest(&mut self) -> Result<()> {
        let id = self.federation.node(0).context("the node runs")?.id();
        until(JOB_LIMIT, "the node to rest", async || {
            let before = crate::idle::cpu_ns(id)?;
            tokio::time::sleep(Duration::from_secs(1)).await;
            // The sum falls when a thread ends.
            let used = crate::idle::cpu_ns(id)?.checked_sub(before);
            Ok(used.filter(|ns| *ns < 50_000_000).map(drop))
        })
        .await
    }

    /// The most memory that the node has had since its start.
    pub(super) fn peak_mb(&mut self) -> Result<f64> {
        let id = self.federation.node(0).context("the node runs")?.id();
        let status = fs::read_to_string(format!("/proc/{id}/status"))?;
        let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"));
        let kb = line.and_then(|line| line.split_whitespace().next());
        Ok(kb.context("the kernel does not tell")?.parse::<f64>()? / 1000.0)
    }

    /// From `kill -9` until the node has ordered a purchase.
    pub(super) async fn restart(&mut self) -> Result<Duration> {
        self.federation.kill_node(0);
        let begun = Instant::now();
        self.federation.start_node(0)?;
        until(JOB_LIMIT, "a purchase", async || {
            self.buyer.order(&self.federation).await.map(Some)
        })
        .await?;
        Ok(begun.elapsed())
    }

    /// Times purchases, one after the other, until there are enough and `has_ended` is set.
    async fn buy(&self, count: &Cell<usize>, has_ended: &Cell<bool>) -> Result<Times> {
        let (client, mut times) = (self.federation.client()?, Times::default());
        while !has_ended.get() {
            let (id, took) = self.buyer.order(&self.federation).await?;
            times.0.push(took);
            count.set(times.0.len());
            until(JOB_LIMIT, "the can", async || {
                Ok((client.vend(&id).await?.state() == VendState::Dispensed).then_some(()))
            })
            .await?;
        }
        Ok(times)
    }

    /// Times `work`, and the purchases meanwhile. With `repeats`, it runs until there are enough.
    pub(super) async fn beside(
        &self,
        repeats: bool,
        work: impl AsyncFn() -> Result<Duration>,
    ) -> Result<(Times, Times)> {
        let (count, has_ended) = (Cell::new(0), Cell::new(false));
        let work = async {
            let mut times = Times(vec![work().await?]);
            while repeats && count.get() < PURCHASES_MIN {
                times.0.push(work().await?);
            }
            has_ended.set(true);
            Ok(times)
        };
        tokio::try_join!(work, self.buy(&count, &has_ended))
    }

    pub(super) async fn run(&self, job: Job) -> Result<Duration> {
        let dir = self.federation.dir();
        match job {
            Job::Import => {
                import::import(
                    &self.federation,
                    &import::write_list(dir, self.size.members)?,
                    &[],
                )
                .await
            }
            Job::Billing => self.bill().await,
            Job::Backup => self.back_up(&dir.join("copy")).await,
        }
    }

    async fn bill(&self) -> Result<Duration> {
        let invoices = async || -> Result<u32> {
            let member_id = import::member_id(self.size.members - 1).into();
            let request = GetMembershipRequest {
                member_id,
                ..GetMembershipRequest::default()
            };
            let reply = self
                .federation
                .client()?
                .grpc()
                .get_membership(request)
                .await?
                .into_inner();
            Ok(reply
                .view
                .and_then(|it| it.membership)
                .context("no membership")?
                .invoices)
        };
        let (before, begun) = (invoices().await?, Instant::now());
        let today = dctrl_proto::calendar::Zone::default().day(now_ms());
        // With a notice of one day, the month that begins tomorrow is billed already.
        let notice_days = u32::try_from(today.until(today.plus(1).first(1)))?;
        import::submit(&self.federation, "club.set", &import::club(notice_days)).await?;
        until(JOB_LIMIT, "the last invoice", async || {
            Ok((invoices().await? > before).then_some(()))
        })
        .await?;
        Ok(begun.elapsed())
    }

    async fn back_up(&self, copy: &Path) -> Result<Duration> {
        let mut command = Command::new(self.federation.programs().node());
        command
            .arg("backup")
            .arg(copy)
            .arg("--config")
            .arg(self.federation.node_dir(0).join("node.toml"));
        let begun = Instant::now();
        let said = command.kill_on_drop(true).output().await?;
        let took = begun.elapsed();
        ensure!(
            said.status.success(),
            "the backup failed: {}",
            String::from_utf8_lossy(&said.stderr)
        );
        tokio::fs::remove_dir_all(copy).await?;
        Ok(took)
    }
}

fn is_from_today(history: &Path) -> Result<bool> {
    let age = fs::metadata(history.join("genesis.json"))?
        .modified()?
        .elapsed()?;
    let day = |time_ms| dctrl_proto::calendar::Zone::default().day(time_ms);
    Ok(day(now_ms() - u64::try_from(age.as_millis())?) == day(now_ms()))
}

/// Copies a folder, and waits for the disk so that the copy does not slow down what is measured.
async fn copy(from: &Path, to: &Path) -> Result<()> {
    let copied = Command::new("cp")
        .arg("-aT")
        .args([from, to])
        .status()
        .await?;
    let synced = Command::new("sync").arg("-f").arg(to).status().await?;
    ensure!(
        copied.success() && synced.success(),
        "{} was not copied",
        from.display()
    );
    // A node tells a copy of its folder by this file's inode, and would then only follow.
    let [original, copied] = [from, to].map(|dir| dir.join("node-1/data/instance"));
    fs::remove_file(&copied)?;
    Ok(fs::hard_link(original, copied)?)
}
