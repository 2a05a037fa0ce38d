//! `tool`: from a fob at a reader to the tool's relay, through Mosquitto, online and offline.

use std::{
    process::ExitCode,
    time::{Duration, Instant},
};

use anyhow::{Context, Result};
use clap::Args;
use dctrl_testnet::{
    Federation, Options, Programs, Story, run as run_commands,
    workshop::{Broker, Device, add_tool, fit, found_club, start_agent},
};
use serde_json::json;

use crate::vend::distribution::Distribution;

/// A tool has to start within this time.
const TARGET: Duration = Duration::from_millis(300);
const FOB: u32 = 0x7410_3794;

/// Arguments of `dctrl-bench tool`.
#[derive(Debug, Clone, Args)]
pub struct Arguments {
    /// Print the result as one JSON object on the last line
    #[arg(long)]
    pub json: bool,
    /// How many starts to measure online, and as many offline
    #[arg(long, default_value_t = 20, value_parser = clap::value_parser!(u32).range(1..=500))]
    pub starts: u32,
}

/// Returns the delays, and the longest.
async fn measure(starts: u32, reader: &Device, plug: &Device) -> Result<(Distribution, Duration)> {
    let (mut delays, mut longest) = (Distribution::default(), Duration::ZERO);
    for _ in 0..starts {
        reader.tap(FOB).await;
        let tapped = Instant::now();
        plug.becomes(true).await?;
        let delay = plug
            .switched_on()
            .last()
            .context("no start")?
            .saturating_duration_since(tapped);
        delays.add(delay.as_micros().div_ceil(1_000).try_into()?);
        longest = longest.max(delay);
        reader.tap(FOB).await;
        plug.becomes(false).await?;
    }
    Ok((delays, longest))
}

/// Measures and prints both distributions. It fails if any start misses the target.
///
/// # Errors
/// If the tool does not start at all.
pub async fn run(arguments: Arguments, programs: Programs) -> Result<ExitCode> {
    let mut story = Story::new(arguments.json);
    let folder = tempfile::Builder::new().prefix("dctrl-bench-").tempdir()?;
    story.step("Starting a node, Mosquitto and a workshop's agent");
    let options = Options {
        nodes: 1,
        ..Options::default()
    };
    let mut federation =
        Federation::init(options, programs, &folder.path().join("federation")).await?;
    federation.start().await?;
    found_club(&federation, "alpha", "Fablab").await?;
    let fob = format!("fobs add alice {FOB} --site alpha --fob-key alpha.key");
    run_commands(
        &federation,
        &["sites grant alpha alice --role member", &fob],
    )
    .await?;
    let broker = Broker::start(&federation, &["tasmota:laser", "esphome:reader"])?;
    let (plug, reader) = (
        broker.device("tasmota:laser")?,
        broker.device("esphome:reader")?,
    );
    let settings = format!(
        "workshop = true\n[actuator]\nkind = 'mqtt'\n{}",
        broker.settings()
    );
    let _agent = start_agent(&federation, &fit(&federation, "shop", &settings).await?)?;
    add_tool(&federation, "tasmota:laser", "esphome:reader").await?;
    let mut result = json!({"ok": true, "bench": "tool", "target_ms": TARGET.as_millis()});
    for name in ["online", "offline"] {
        story.step(format!("Fob to relay, {name}"));
        let (delays, longest) = measure(arguments.starts, &reader, &plug).await?;
        story.say(&delays);
        delays.into_json(&mut result[name]);
        result["ok"] = json!(result["ok"] == true && longest <= TARGET);
        federation.kill_node(0);
    }
    federation.stop().await;
    if arguments.json {
        story.result(&result);
    }
    Ok(ExitCode::from(u8::from(result["ok"] != true)))
}
