//! A door whose network, power and battery clock can fail. Its lock is judged by the trace.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use dctrl_client::subscriber::sealed;
use serde_json::Value;

use crate::federation::Federation;
use crate::journey::browser::Browser;
use crate::journey::fittings::{LIMIT, Wire};
use crate::journey::outpost::Outpost;
use crate::trace::Trace;
use crate::wait::until;

pub(in crate::journey) const READER: &str =
    "[[reader]]\nkind = 'serial'\ndevice = 'reader'\nformat = 'decimal'\n";

pub(in crate::journey) struct Front {
    outpost: Outpost,
    reader: Wire,
    pub(in crate::journey) sensors: Wire,
    pub(in crate::journey) screen_url: String,
    /// How often the lock should have given way.
    pub(in crate::journey) openings: usize,
}

impl Front {
    pub(in crate::journey) async fn fit(federation: &Federation) -> Result<Self> {
        let settings = format!(
            "sensor_lines = 'sensors'\n[actuator]\nkind = 'fake'\ntrace = 'actuator.trace'\n\
             [[sensor]]\nname = 'exit'\n{READER}[door]\nlock_line = 5\nopen_ms = 1000\nheld_s = 1\ncan_stay_unlocked = true\n"
        );
        let mut outpost = Outpost::fit(federation, "front", &settings).await?;
        let (reader, sensors) = (
            Wire::lay(&outpost.dir.join("reader"))?,
            Wire::lay(&outpost.dir.join("sensors"))?,
        );
        outpost.start()?;
        Ok(Self {
            screen_url: outpost.screen_url.clone(),
            outpost,
            reader,
            sensors,
            openings: 0,
        })
    }

    pub(in crate::journey) fn network(&self, works: bool) {
        self.outpost.network(works);
    }

    /// The battery clock has gone on by some hours, or is dead.
    pub(in crate::journey) async fn power_cut(
        &mut self,
        screen: &Browser<'_>,
        hours: Option<u64>,
    ) -> Result<()> {
        self.outpost.power_cut(hours)?;
        self.comes_up(screen).await
    }

    pub(in crate::journey) async fn replace_battery(&mut self, screen: &Browser<'_>) -> Result<()> {
        self.outpost.replace_battery()?;
        self.comes_up(screen).await
    }

    async fn comes_up(&self, screen: &Browser<'_>) -> Result<()> {
        until(LIMIT, "the door's screen", async || {
            screen.open(&self.screen_url).await?;
            Ok(screen.text().await?.contains("Hold your fob").then_some(()))
        })
        .await
    }

    /// Waits until the lock has given way once more, and holds again.
    pub(in crate::journey) async fn gives_way(&mut self) -> Result<()> {
        self.openings += 1;
        until(LIMIT, "the lock to give way once", async || {
            self.holds().map(Some)
        })
        .await
    }

    /// Waits until the lock gives way once more, and goes on doing so.
    pub(in crate::journey) async fn stays_open(&self) -> Result<()> {
        let trace = Trace::new(self.outpost.dir.join("actuator.trace"));
        until(LIMIT, "the lock to give way", async || {
            Ok((trace.pulses()?.len() > self.openings).then_some(()))
        })
        .await?;
        tokio::time::sleep(Duration::from_secs(2)).await;
        let pulses = trace.pulses()?;
        ensure!(
            pulses.last().is_some_and(|one| one.low_at_ms.is_none()),
            "it has locked again: {pulses:?}"
        );
        Ok(())
    }

    pub(in crate::journey) fn holds(&self) -> Result<()> {
        let pulses = Trace::new(self.outpost.dir.join("actuator.trace")).pulses()?;
        ensure!(
            pulses.len() == self.openings && pulses.iter().all(|one| one.low_at_ms.is_some()),
            "{} openings were allowed: {pulses:?}",
            self.openings
        );
        Ok(())
    }

    /// Waits until no new list can be on its way, since a door gets one in two seconds at most.
    async fn tap(&self, number: &str) -> Result<()> {
        tokio::time::sleep(Duration::from_millis(500)).await;
        until(LIMIT, "the door's list to be complete", async || {
            let file = std::fs::metadata(self.outpost.dir.join("journal/door-list"))?;
            Ok((file.modified()?.elapsed()? > Duration::from_secs(3)).then_some(()))
        })
        .await?;
        self.reader.tap(number).await
    }

    /// Restarts the agent as if the time for its next batch had come.
    pub(in crate::journey) fn make_batch_due(&mut self) -> Result<()> {
        self.outpost.stop();
        let file = self.outpost.dir.join("journal/door-log");
        let mut log: Value = sealed::open(&std::fs::read(&file)?).context("there is no log")?;
        log["period"] = 1.into();
        std::fs::write(file, sealed::seal(&log)?)?;
        self.outpost.start()
    }

    pub(in crate::journey) async fn opens_for(&mut self, number: &str) -> Result<()> {
        self.tap(number).await?;
        self.gives_way().await
    }

    /// Returns what the screen says.
    pub(in crate::journey) async fn refuses(
        &self,
        screen: &Browser<'_>,
        number: &str,
        why: &str,
    ) -> Result<String> {
        self.tap(number).await?;
        screen.shows(why).await?;
        self.holds()?;
        screen.read("h1").await
    }
}
