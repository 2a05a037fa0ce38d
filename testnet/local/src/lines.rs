//! The campaign `lines`: the real agent drives simulated GPIO lines of a real kernel.
//!
//! The agent runs in a guest, by each version of the kernel's interface, against a
//! federation on the host. What is checked is the kernel's trace of the lines against the
//! ledger, never the agent's word.
//!
//! Where to look
//! - `guest`: the handle on the guest; `inside` is its other end.
//! - `stage`: a federation, a guest and its wiring.
//! - `deaths`, `refusals`, `inputs`, `readers`, `door`: the scenes.
//! - `analysis`: what a trace may show. Pure.
//!
//! Deliberately absent: power cuts in a write. The guest's files are in memory.

mod analysis;
mod boot;
mod deaths;
mod door;
mod guest;
mod inputs;
pub mod inside;
mod readers;
mod refusals;
mod stage;
mod trace;

use std::{
    path::{Path, PathBuf},
    process::ExitCode,
    time::Instant,
};

use anyhow::Result;
use clap::{Args, ValueEnum};
use serde_json::{Value, json};

use self::stage::Stage;
use crate::{programs::Programs, story::Story};

/// Arguments of `dctrl-testnet lines`.
#[derive(Debug, Clone, Args)]
pub struct Arguments {
    /// Print the result as one JSON object on the last line
    #[arg(long)]
    json: bool,
    /// Versions of the kernel's interface
    #[arg(long, value_delimiter = ',', default_value = "v1,v2", value_parser = ["v1", "v2", "auto"])]
    interfaces: Vec<String>,
    /// Only these scenes [default: all]
    #[arg(long, value_delimiter = ',')]
    scenes: Vec<Scene>,
    /// Emulate the processor even where there is KVM
    #[arg(long)]
    tcg: bool,
    /// What `cargo xtask setup guest` has made
    #[arg(long, value_name = "FOLDER")]
    guest: PathBuf,
}

/// In the order in which they are played.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Scene {
    /// An idle agent sleeps
    Idle,
    /// The agent is killed in a pulse, with the chip's pull against it
    Kill,
    /// The agent dies at each crash point
    CrashPoints,
    /// A drop shorter than a millisecond is seen, one before the order is not
    Drop,
    /// Ten bounces are one report, and a button chooses a slot
    Contacts,
    /// Wiegand and a keyboard are read
    Readers,
    /// An expired order, an unknown slot and a pulse of a minute move nothing
    Refusals,
    /// A fob opens a door, also after a boot without a network, until the list ends
    Door,
    /// Without its chip the machine does not sell
    NoChip,
}

impl Scene {
    /// Returns what was measured.
    async fn play(self, stage: &mut Stage, image: &boot::Image) -> Result<Value> {
        let figures = match self {
            Self::Idle => inputs::idle(stage).await,
            Self::Kill => deaths::in_a_pulse(stage).await,
            Self::CrashPoints => deaths::at_each_point(stage).await,
            Self::Drop => inputs::drops(stage).await,
            Self::Contacts => inputs::contacts(stage).await,
            Self::Readers => readers::read(stage).await,
            Self::Door => door::opens(stage, image).await,
            Self::Refusals => refusals::orders(stage).await,
            // It leaves no line to look at, and so is the last.
            Self::NoChip => return refusals::no_chip(stage).await,
        }?;
        stage.guest.kill().await?;
        stage.nothing_moved()?;
        Ok(figures)
    }
}

/// Runs the campaign until its end or the first fault, and prints what was found.
///
/// # Errors
/// If there is no temporary folder. What the campaign finds is the exit code.
pub async fn run(arguments: Arguments, programs: Programs) -> Result<ExitCode> {
    let (mut story, begun) = (Story::new(arguments.json), Instant::now());
    let folder = tempfile::Builder::new().prefix("dctrl-lines-").tempdir()?;
    let mut result = json!({});
    let played = campaign(
        &arguments,
        &programs,
        folder.path(),
        &mut story,
        &mut result,
    )
    .await;
    result["ok"] = json!(played.is_ok());
    result["seconds"] = json!(begun.elapsed().as_secs());
    if let Err(error) = &played {
        story.say(format!("FAILED: {error:#}"));
        story.say(format!(
            "logs and traces are in {}",
            folder.keep().display()
        ));
        result["fault"] = json!(format!("{error:#}"));
    }
    if arguments.json {
        story.result(&result);
    }
    Ok(played.map_or(ExitCode::FAILURE, |()| ExitCode::SUCCESS))
}

async fn campaign(
    arguments: &Arguments,
    programs: &Programs,
    folder: &Path,
    story: &mut Story,
    result: &mut Value,
) -> Result<()> {
    let image = boot::Image::pack(&arguments.guest, programs, folder, arguments.tcg)?;
    result["accelerator"] = json!(image.accelerator);
    let is_wanted =
        |scene: &&Scene| arguments.scenes.is_empty() || arguments.scenes.contains(scene);
    for interface in &arguments.interfaces {
        story.step(format!("{interface}: A federation and a guest start"));
        let mut stage = Stage::open(&image, programs, interface, &folder.join(interface)).await?;
        result["kernel"] = json!(stage.guest.read("/proc/sys/kernel/osrelease")?.trim());
        for scene in Scene::value_variants().iter().filter(is_wanted) {
            let named = scene.to_possible_value().unwrap_or_default();
            let (name, claim) = (
                named.get_name(),
                named.get_help().cloned().unwrap_or_default(),
            );
            story.step(format!("{interface}: {claim}"));
            let figures = scene.play(&mut stage, &image).await;
            let figures = figures.map_err(|error| {
                error.context(format!("--interfaces {interface} --scenes {name}"))
            })?;
            story.say(&figures);
            result[interface][name] = figures;
        }
        stage.federation.stop().await;
    }
    Ok(())
}
