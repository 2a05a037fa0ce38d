//! `idle`: what a federation costs while nobody wants anything of it.
//!
//! All nodes with their effects, the simulated chain and one agent run as they
//! are shipped; nothing is asked of them. Heartbeats and prices are ordered every half hour, so
//! what the disk has to write shows only in a run that is at least as long.

mod usage;

use std::{path::PathBuf, process::ExitCode, time::Duration};

use anyhow::{Context, Result};
use clap::Args;
use dctrl_testnet::{Federation, Options, Programs, Story};
use serde::Serialize;
use serde_json::json;

use self::usage::Usage;
pub(crate) use usage::cpu_ns;

/// Arguments of `dctrl-bench idle`.
#[derive(Debug, Clone, Args)]
pub struct Arguments {
    /// Print the result as one JSON object on the last line
    #[arg(long)]
    pub json: bool,
    /// How many nodes
    #[arg(long, default_value_t = 4, value_parser = clap::value_parser!(u16).range(1..=10))]
    pub nodes: u16,
    /// Seconds that are measured
    #[arg(long, default_value_t = 60, value_parser = clap::value_parser!(u32).range(1..=3600))]
    pub seconds: u32,
    /// Seconds before them, in which everything comes to rest
    #[arg(long, default_value_t = 20, value_parser = clap::value_parser!(u32).range(1..=600))]
    pub settle: u32,
    /// Measure the programs in this folder at the same time, and print the ratios
    #[arg(long, value_name = "FOLDER")]
    pub beside: Option<PathBuf>,
}

const SECONDS_A_YEAR: f64 = 365.0 * 24.0 * 3600.0;

/// Measures and prints what a node and the agent used.
///
/// # Errors
/// If the federation does not start or a process ends.
pub async fn run(arguments: Arguments, programs: Programs) -> Result<ExitCode> {
    let mut story = Story::new(arguments.json);
    let Arguments {
        nodes,
        settle,
        seconds,
        ..
    } = arguments;
    story.step(format!(
        "{nodes} nodes and a machine rest for {settle} s, and are measured for {seconds} s"
    ));
    let beside = async {
        match &arguments.beside {
            Some(folder) => measure(&arguments, Programs::new(folder)?).await.map(Some),
            None => Ok(None),
        }
    };
    let (own, beside) = tokio::try_join!(measure(&arguments, programs), beside)?;
    story.say(&own);
    let mut result = json!(own);
    if let Some(other) = beside {
        story.step("The other programs");
        story.say(&other);
        let (written, kept) = (
            own.written_gb_per_year / other.written_gb_per_year,
            own.kept_gb_per_year / other.kept_gb_per_year,
        );
        story.say(format!(
            "ours write {written:.3} times as much, and keep {kept:.3} times as much"
        ));
        result["beside"] = json!(other);
    }
    (result["ok"], result["bench"]) = (json!(true), json!("idle"));
    (result["nodes"], result["seconds"]) = (json!(nodes), json!(seconds));
    story.result(&result);
    Ok(ExitCode::SUCCESS)
}

/// What the average node and the agent have used. Percentages are of one core.
#[derive(Debug, Serialize)]
struct Rates {
    cpu_percent_node: f64,
    wakes_per_s_node: f64,
    sent_bytes_per_s_node: Option<f64>,
    written_gb_per_year: f64,
    kept_gb_per_year: f64,
    blocks_per_hour: f64,
    cpu_percent_agent: f64,
    wakes_per_s_agent: f64,
}

impl std::fmt::Display for Rates {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(
            f,
            "a node: {:.3} % of a core, {:.1} wake-ups",
            self.cpu_percent_node, self.wakes_per_s_node
        )?;
        if let Some(bytes) = self.sent_bytes_per_s_node {
            write!(f, " and {bytes:.0} bytes sent")?;
        }
        write!(f, " a second, {:.0} blocks an hour, ", self.blocks_per_hour)?;
        write!(
            f,
            "{:.2} GB written and {:.2} GB kept a year; ",
            self.written_gb_per_year, self.kept_gb_per_year
        )?;
        write!(
            f,
            "the agent: {:.3} % of a core, {:.1} wake-ups a second",
            self.cpu_percent_agent, self.wakes_per_s_agent
        )
    }
}

/// What has been used up to one moment.
struct Reading {
    nodes: Vec<Usage>,
    agent: Usage,
    /// By the first node.
    kept_bytes: u64,
    height: u64,
}

async fn read(federation: &mut Federation) -> Result<Reading> {
    let height = federation.client()?.status().await?.height;
    let mut nodes = Vec::new();
    for node in 0..federation.len() {
        nodes.push(usage::of(
            federation
                .node(node)
                .context("every node was started")?
                .id(),
        )?);
    }
    Ok(Reading {
        nodes,
        agent: usage::of(federation.agent().context("the agent was started")?.id())?,
        kept_bytes: usage::kept_bytes(&federation.node_dir(0))?,
        height,
    })
}

async fn measure(arguments: &Arguments, programs: Programs) -> Result<Rates> {
    let mut folder = tempfile::Builder::new().prefix("dctrl-idle-").tempdir()?;
    let options = Options {
        nodes: arguments.nodes,
        ..Options::default()
    };
    let mut federation =
        Federation::init(options, programs, &folder.path().join("federation")).await?;
    let wait = |seconds: u32| tokio::time::sleep(Duration::from_secs(seconds.into()));
    let measured: Result<_> = async {
        federation.start().await?;
        wait(arguments.settle).await;
        let before = read(&mut federation).await?;
        wait(arguments.seconds).await;
        Ok(rates(
            &before,
            &read(&mut federation).await?,
            arguments.seconds.into(),
        ))
    }
    .await;
    federation.stop().await;
    folder.disable_cleanup(measured.is_err());
    measured.with_context(|| format!("the logs are in {}", folder.path().display()))
}

fn rates(before: &Reading, after: &Reading, seconds: f64) -> Rates {
    let per_s = |before: u64, after: u64| after.saturating_sub(before) as f64 / seconds;
    let of_node = |of: fn(&Usage) -> u64| {
        let sum = |reading: &Reading| reading.nodes.iter().map(of).sum();
        per_s(sum(before), sum(after)) / after.nodes.len() as f64
    };
    Rates {
        cpu_percent_node: of_node(|it| it.cpu_ns) / 1e7,
        wakes_per_s_node: of_node(|it| it.wakes),
        sent_bytes_per_s_node: after.agent.sent.map(|_| of_node(|it| it.sent.unwrap_or(0))),
        written_gb_per_year: of_node(|it| it.written) * SECONDS_A_YEAR / 1e9,
        kept_gb_per_year: per_s(before.kept_bytes, after.kept_bytes) * SECONDS_A_YEAR / 1e9,
        blocks_per_hour: per_s(before.height, after.height) * 3600.0,
        cpu_percent_agent: per_s(before.agent.cpu_ns, after.agent.cpu_ns) / 1e7,
        wakes_per_s_agent: per_s(before.agent.wakes, after.agent.wakes),
    }
}
