//! `campaign lightning`: node, agent and Lightning process are killed while people pay.
//!
//! Each [`round`] has several payments under way, and one kill. The [`verdict`] believes only the
//! machine's line and the buyers' wallet, and compares the ledger with them.

mod round;
mod verdict;

use std::{collections::BTreeMap, fs, process::ExitCode, time::Instant};

use anyhow::{Context, Result};
use clap::Args;
use serde_json::{Value, json};

use super::Lightning;
use crate::{
    chain::ChainKind,
    federation::{Federation, MACHINE, Options, SLOT_SATS},
    programs::Programs,
    random::Random,
    story::Story,
};

/// Arguments of `dctrl-testnet lightning`.
#[derive(Debug, Clone, Args)]
pub struct Arguments {
    /// Print the result as one JSON object on the last line
    #[arg(long)]
    json: bool,
    /// How many payments are sent, at least
    #[arg(long, default_value_t = 2000, value_parser = clap::value_parser!(u16).range(1..=5000))]
    payments: u16,
    /// Which kills and jams there are, and when
    #[arg(long, default_value_t = 1)]
    seed: u64,
}

/// A payment that has left the wallet.
struct Sent {
    vend_id: String,
    invoice: String,
    /// The motor turned in vain then.
    jams: bool,
}

struct Campaign<'a> {
    federation: &'a mut Federation,
    lightning: Lightning,
    random: Random,
    jams: bool,
    sent: Vec<Sent>,
    kills: usize,
    /// How many payments a kill has met, by who was killed and how far they were.
    met: BTreeMap<round::Victim, BTreeMap<round::Step, usize>>,
    channels_lost: BTreeMap<round::Victim, usize>,
}

/// Kills and checks, and prints the result.
///
/// # Errors
/// If the federation cannot be made; what goes wrong then is in the result.
pub async fn run(arguments: Arguments, programs: Programs) -> Result<ExitCode> {
    let (mut story, begun) = (Story::new(arguments.json), Instant::now());
    let folder = tempfile::Builder::new()
        .prefix("dctrl-lightning-")
        .tempdir()?;
    let options = Options {
        chain: ChainKind::Bitcoind,
        ..Options::default()
    };
    let mut federation =
        Federation::init(options, programs, &folder.path().join("federation")).await?;
    let played = play(&mut federation, &arguments, &mut story).await;
    federation.stop().await;
    story.result(&json!({
        "ok": played.is_ok(), "campaign": "lightning", "seed": arguments.seed,
        "violation": played.as_ref().err().map(|error| format!("{error:#}")),
        "checked": played.as_ref().ok(), "seconds": begun.elapsed().as_secs(),
    }));
    if played.is_err() {
        eprintln!("the logs are kept in {}", folder.keep().display());
        return Ok(ExitCode::FAILURE);
    }
    Ok(ExitCode::SUCCESS)
}

async fn play(
    federation: &mut Federation,
    arguments: &Arguments,
    story: &mut Story,
) -> Result<Value> {
    story.step("Starting bitcoind, four nodes, a machine and a channel");
    let lightning = Lightning::prepare(federation)?;
    federation.start_with(&round::agent(false)).await?;
    let (cli, slot) = (
        federation.cli(),
        format!("--machine {MACHINE} --slot {SLOT_SATS}"),
    );
    cli.line(&format!(
        "slots set {slot} --product club-mate --capacity 10000"
    ))
    .await?;
    cli.line(&format!("slots restock {slot} --added 9000"))
        .await?;
    // So many uncertain vends would switch Lightning off for the day.
    fs::write(
        federation.dir().join("rules.toml"),
        "[policy.money]\nheld_day_sats_max = 10000000\n",
    )?;
    cli.line("decisions propose-policy rules.toml").await?;
    Lightning::allow(federation, 100_000_000).await?;
    lightning.open(federation).await?;
    let mut campaign = Campaign {
        federation,
        lightning,
        random: Random::new(arguments.seed),
        jams: false,
        sent: Vec::new(),
        kills: 0,
        met: BTreeMap::new(),
        channels_lost: BTreeMap::new(),
    };
    story.step("Paying and killing");
    let plan = round::plan(&mut campaign.random);
    for (victim, step) in plan.into_iter().cycle() {
        let round = format!("{victim:?} killed at {step:?}");
        campaign.round(victim, step).await.context(round.clone())?;
        story.say(format!("{:5} payments; {round}", campaign.sent.len()));
        if campaign.sent.len() >= arguments.payments.into() {
            break;
        }
    }
    story.step("Mining until every payment has ended, and comparing line, wallet and ledger");
    let ends = campaign.verdict().await?;
    Ok(json!({
        "payments": campaign.sent.len(), "ends": ends, "kills": campaign.kills,
        "met": campaign.met, "channels_lost": campaign.channels_lost,
    }))
}
