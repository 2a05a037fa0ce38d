//! A door whose network, power and battery clock can fail. Its lock is judged by the trace.

use anyhow::{Result, ensure};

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
             [[sensor]]\nname = 'exit'\n{READER}[door]\nlock_line = 5\nopen_ms = 1000\nask_ms = 3000\nheld_s = 1\ncan_stay_unlocked = true\n"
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
        tokio::time::sleep(std::time::Duration::from_secs(2)).await;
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

    pub(in crate::journey) async fn opens_for(&mut self, number: &str) -> Result<()> {
        self.reader.tap(number).await?;
        self.gives_way().await
    }

    /// Returns what the screen says.
    pub(in crate::journey) async fn refuses(
        &self,
        screen: &Browser<'_>,
        number: &str,
        why: &str,
    ) -> Result<String> {
        self.reader.tap(number).await?;
        screen.shows(why).await?;
        self.holds()?;
        screen.read("h1").await
    }
}
