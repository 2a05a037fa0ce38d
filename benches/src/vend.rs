//! `vend`: from a payment to the machine's pin, over many vends.
//!
//! One machine, so one vend at a time: each number is the latency of an idle
//! federation, from the chain's answer to the payment (it is in the mempool
//! now) until the pin is high. Unconfirmed payments are allowed, since a
//! block's arrival would measure the miner.

pub(crate) mod distribution;

use std::{path::PathBuf, process::ExitCode, time::Duration};

use anyhow::{Context, Result, ensure};
use clap::Args;
use dctrl_proto::v1::VendState;
use dctrl_testnet::{
    ChainKind, Federation, MACHINE, Options, Programs, SLOT_SATS, Story, now_ms, until,
};
use serde_json::json;

use self::distribution::Distribution;

/// One vend may take this long before the benchmark gives up.
const VEND_LIMIT: Duration = Duration::from_secs(60);

/// Above every price of the testnet.
pub(crate) const ZERO_CONF_SATS_MAX: u64 = 1_000_000;

/// The agent's rest between two vends belongs to the machine, not to the
/// federation that is measured.
pub(crate) const NO_SPACING: (&str, &str) = ("DCTRL_AGENT__SPACING_MS", "0");

/// Vends before the measured ones: connections open, caches fill.
const WARM_UP: u32 = 5;

/// After this many vends, progress is printed and the other version has its turn.
const TURN: u32 = 20;

/// Arguments of `dctrl-bench vend`.
#[derive(Debug, Clone, Args)]
pub struct Arguments {
    /// Print the result as one JSON object on the last line
    #[arg(long)]
    pub json: bool,
    /// How many vends to measure
    #[arg(long, default_value_t = 200, value_parser = clap::value_parser!(u32).range(1..=100_000))]
    pub vends: u32,
    /// How many nodes
    #[arg(long, default_value_t = 4, value_parser = clap::value_parser!(u16).range(4..=10))]
    pub nodes: u16,
    /// Measure the programs in this folder too, in turns
    #[arg(long, value_name = "FOLDER")]
    pub beside: Option<PathBuf>,
}

/// Measures and prints the distribution.
///
/// # Errors
/// If a vend does not end as it should; a distribution with failures in it
/// would say nothing.
pub async fn run(arguments: Arguments, programs: Programs) -> Result<ExitCode> {
    let mut story = Story::new(arguments.json);
    let folder = tempfile::Builder::new().prefix("dctrl-bench-").tempdir()?;
    story.step(format!("Starting {} nodes and a machine", arguments.nodes));
    let other = arguments.beside.as_deref().map(Programs::new).transpose()?;
    let mut federations = Vec::new();
    for (programs, name) in [programs]
        .into_iter()
        .chain(other)
        .zip(["federation", "beside"])
    {
        let options = Options {
            has_bitcoin: true,
            nodes: arguments.nodes,
            chain: ChainKind::Simulated,
            zero_conf_sats_max: ZERO_CONF_SATS_MAX,
            zero_conf_wait_ms: Some(0),
            bitcoind: None,
        };
        federations.push(Federation::init(options, programs, &folder.path().join(name)).await?);
    }
    let measured = measure(arguments.vends, &mut federations, &mut story).await;
    for federation in &mut federations {
        federation.stop().await;
    }
    let [own, other] = match measured {
        Ok(distributions) => distributions,
        Err(error) => {
            let kept = folder.keep();
            return Err(error.context(format!("the logs are in {}", kept.display())));
        }
    };
    story.step("Payment in the mempool to pin high");
    story.say(&own);
    let mut result = json!({"ok": true, "bench": "vend", "nodes": arguments.nodes});
    own.into_json(&mut result);
    if let Some(folder) = &arguments.beside {
        story.say(format!("{other} with {}", folder.display()));
        other.into_json(&mut result["beside"]);
    }
    if arguments.json {
        story.result(&result);
    }
    Ok(ExitCode::SUCCESS)
}

/// The delays in the first federation, and in the second if there is one.
async fn measure(
    vends: u32,
    federations: &mut [Federation],
    story: &mut Story,
) -> Result<[Distribution; 2]> {
    for federation in federations.iter_mut() {
        federation.start_with(&[NO_SPACING]).await?;
        for _ in 0..WARM_UP {
            vend(federation, Duration::ZERO)
                .await
                .context("a first vend failed")?;
        }
    }
    story.step(format!("Measuring {vends} vends, one after the other"));
    let mut distributions = <[Distribution; 2]>::default();
    for first in (1..=vends).step_by(TURN as usize) {
        let last = vends.min(first + TURN - 1);
        for (federation, distribution) in federations.iter().zip(&mut distributions) {
            for number in first..=last {
                let delay_ms = vend(federation, Duration::ZERO).await;
                distribution.add(delay_ms.with_context(|| format!("vend {number} failed"))?);
            }
        }
        story.say(format!("{last} vends"));
    }
    Ok(distributions)
}

/// One vend, which is paid after `pause`; gives the time from payment to pulse, milliseconds.
pub(crate) async fn vend(federation: &Federation, pause: Duration) -> Result<u64> {
    restock(federation).await?;
    let client = federation.client()?;
    let quote = federation.quote(SLOT_SATS).await?;
    tokio::time::sleep(pause).await;
    let before = federation.trace().pulses()?.len();
    federation
        .chain()?
        .pay(&quote.address, quote.price_sats.0)
        .await?;
    let paid_at_ms = now_ms();
    until(VEND_LIMIT, "the vend to be dispensed", async || {
        let vend = client.vend(&quote.id).await?;
        Ok((vend.state() == VendState::Dispensed).then_some(()))
    })
    .await?;
    let pulses = federation.trace().pulses()?;
    ensure!(
        pulses.len() == before + 1,
        "one vend made {} pulses",
        pulses.len() - before
    );
    Ok(pulses[before].after_ms(paid_at_ms))
}

pub(crate) async fn restock(federation: &Federation) -> Result<()> {
    let slot = federation.client()?.slot(MACHINE, SLOT_SATS).await?;
    if slot.stock > 0 {
        return Ok(());
    }
    let added = (slot.capacity - slot.held).max(1).to_string();
    federation
        .cli()
        .json(&[
            "slots",
            "restock",
            "--machine",
            MACHINE,
            "--slot",
            SLOT_SATS,
            "--added",
            &added,
        ])
        .await
        .map(drop)
}
