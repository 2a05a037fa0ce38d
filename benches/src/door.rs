//! `door`: from a fob at a reader to the lock, with and without nodes, and how soon a block counts.

use std::{
    process::ExitCode,
    time::{Duration, Instant},
};

use anyhow::Result;
use clap::Args;
use dctrl_testnet::{
    Federation, Options, Programs, Story, Trace, Wire, now_ms, prints, run as run_commands, until,
    workshop::{fit, found_club, start_agent},
};
use serde_json::json;

use crate::vend::distribution::Distribution;

/// The lock has to give way within this time, and a blocked fob has to stop working within that.
const TARGET_MS: u64 = 50;
const BLOCK_TARGET: Duration = Duration::from_secs(5);
const LIMIT: Duration = Duration::from_secs(30);
const FOBS: [&str; 2] = ["0012345678", "0007654321"];
const SETTINGS: &str = "[actuator]\nkind = 'fake'\ntrace = 'actuator.trace'\n\
    [[reader]]\nkind = 'serial'\ndevice = 'reader'\nformat = 'decimal'\n\
    [door]\nlock_line = 5\nopen_ms = 100\n";

/// Arguments of `dctrl-bench door`.
#[derive(Debug, Clone, Args)]
pub struct Arguments {
    /// Print the result as one JSON object on the last line
    #[arg(long)]
    pub json: bool,
    /// How many openings to measure online, and as many offline
    #[arg(long, default_value_t = 20, value_parser = clap::value_parser!(u32).range(1..=500))]
    pub openings: u32,
}

struct Door {
    reader: Wire,
    lock: Trace,
}

impl Door {
    /// After how many milliseconds the lock has given way, if it has.
    async fn hold(&self, fob: &str) -> Result<Option<u64>> {
        let (before, held_ms) = (self.lock.pulses()?.len(), now_ms());
        self.reader.say(fob)?;
        // A reader ignores a fob that it has only just read.
        tokio::time::sleep(Duration::from_millis(1_300)).await;
        let pulse = self.lock.pulses()?.into_iter().nth(before);
        Ok(pulse.map(|it| it.high_at_ms.saturating_sub(held_ms)))
    }

    /// Returns the delays, and the longest.
    async fn measure(&self, openings: u32) -> Result<(Distribution, u64)> {
        let (mut delays, mut longest_ms) = (Distribution::default(), 0);
        for _ in 0..openings {
            let delay_ms = self.hold(FOBS[0]).await?;
            let delay_ms = delay_ms.ok_or_else(|| anyhow::anyhow!("the door stayed closed"))?;
            delays.add(delay_ms);
            longest_ms = longest_ms.max(delay_ms);
        }
        Ok((delays, longest_ms))
    }

    /// From the command until the first moment at which the fob was refused.
    async fn block(&self, federation: &Federation) -> Result<Duration> {
        until(LIMIT, "the fob to open", async || self.hold(FOBS[1]).await).await?;
        let begun = Instant::now();
        run_commands(federation, &["fobs revoke second --member alice"]).await?;
        until(LIMIT, "the fob to be refused", async || {
            let held = begun.elapsed();
            Ok(self.hold(FOBS[1]).await?.is_none().then_some(held))
        })
        .await
    }
}

/// Measures and prints all three. It fails if any misses its target.
///
/// # Errors
/// If the door does not open at all.
pub async fn run(arguments: Arguments, programs: Programs) -> Result<ExitCode> {
    let mut story = Story::new(arguments.json);
    let folder = tempfile::Builder::new().prefix("dctrl-bench-").tempdir()?;
    story.step("Starting four nodes and a club's door");
    let folder = folder.path().join("federation");
    let mut federation = Federation::init(Options::default(), programs, &folder).await?;
    federation.start().await?;
    found_club(&federation, "alpha", "Fablab").await?;
    let settings = fit(&federation, "front", SETTINGS).await?;
    let door = Door {
        reader: Wire::lay(&settings.with_file_name("reader"))?,
        lock: federation.trace_of("front"),
    };
    let _agent = start_agent(&federation, &settings)?;
    let [first, second] = [(FOBS[0], "first"), (FOBS[1], "second")].map(|(fob, label)| {
        format!("fobs add alice {fob} --site alpha --fob-key alpha.key --label {label}")
    });
    let member = "sites grant alpha alice --role member";
    run_commands(&federation, &[member, "doors set front", &first, &second]).await?;
    prints(&federation, "doors list", "on its list: 2").await?;

    story.step("From blocking a fob until the door refuses it");
    let blocked = door.block(&federation).await?;
    story.say(format!("{} ms", blocked.as_millis()));
    let mut result = json!({"ok": blocked <= BLOCK_TARGET, "bench": "door", "target_ms": TARGET_MS, "blocked_ms": blocked.as_millis()});
    for name in ["online", "offline"] {
        story.step(format!("Fob to lock, {name}"));
        let (delays, longest_ms) = door.measure(arguments.openings).await?;
        story.say(&delays);
        delays.into_json(&mut result[name]);
        result["ok"] = json!(result["ok"] == true && longest_ms <= TARGET_MS);
        federation.kill_nodes(&Vec::from_iter(federation.live()));
    }
    federation.stop().await;
    if arguments.json {
        story.result(&result);
    }
    Ok(ExitCode::from(u8::from(result["ok"] != true)))
}
