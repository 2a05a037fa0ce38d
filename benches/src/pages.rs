//! `pages`: how long a page's first answer takes, and how long it is.

use std::{
    process::ExitCode,
    time::{Duration, Instant},
};

use anyhow::{Context, Result, ensure};
use clap::Args;
use dctrl_testnet::{Federation, MACHINE, Options, Programs, SLOT_SATS, Story};
use serde_json::{Map, Value, json};
use ureq::{Agent, ResponseExt};

/// Answers before those that count.
const WARM_UP: usize = 20;
/// Longest page that is read.
const PAGE_BYTES_MAX: u64 = 1024 * 1024;

/// Arguments of `dctrl-bench pages`.
#[derive(Debug, Clone, Args)]
pub struct Arguments {
    /// Print the result as one JSON object on the last line
    #[arg(long)]
    pub json: bool,
    /// How often each page is asked for
    #[arg(long, default_value_t = 500, value_parser = clap::value_parser!(u32).range(10..=100_000))]
    pub times: u32,
}

/// Measures the machine's screen and a node's pages.
///
/// # Errors
/// If the federation does not start, or a page is not there.
pub async fn run(arguments: Arguments, programs: Programs) -> Result<ExitCode> {
    let mut story = Story::new(arguments.json);
    let folder = tempfile::Builder::new().prefix("dctrl-pages-").tempdir()?;
    story.step("Starting 4 nodes and a machine");
    let dir = folder.path().join("federation");
    let mut federation = Federation::init(Options::default(), programs, &dir).await?;
    federation.start().await?;
    let (screen, pages) = (federation.screen_url(), federation.pages_url(0));
    let times = arguments.times;
    let measured = tokio::task::spawn_blocking(move || {
        let machine = format!("{pages}m/{MACHINE}");
        let all = [
            ("screen", screen),
            ("machines", pages.clone()),
            ("checkout", choose(&machine)?),
            ("machine", machine),
            ("status", format!("{pages}api/v1/status")),
        ];
        let measured = all.map(|(name, url)| Ok((name, measure(&url, times)?)));
        measured.into_iter().collect::<Result<Vec<_>>>()
    });
    let measured = measured.await;
    federation.stop().await;
    let mut result = Map::from_iter([
        ("ok".to_owned(), json!(true)),
        ("bench".to_owned(), json!("pages")),
    ]);
    for (name, page) in measured.context("the measurement broke off")?? {
        story.say(format!("{name:9} {page}"));
        result.insert(name.to_owned(), page);
    }
    if arguments.json {
        story.result(&result);
    }
    Ok(ExitCode::SUCCESS)
}

/// Chooses as a guest does; where the purchase is.
fn choose(machine: &str) -> Result<String> {
    let chosen = ureq::post(format!("{machine}/buy")).send_form([("slot", SLOT_SATS)])?;
    Ok(chosen.get_uri().to_string())
}

/// Asks over one connection, as a browser does.
fn measure(url: &str, times: u32) -> Result<Value> {
    let agent = Agent::new_with_defaults();
    let mut took: Vec<Duration> = Vec::new();
    let mut bytes = 0;
    for _ in 0..times as usize + WARM_UP {
        let begun = Instant::now();
        let mut answer = agent.get(url).call().with_context(|| url.to_owned())?;
        let page = answer
            .body_mut()
            .with_config()
            .limit(PAGE_BYTES_MAX)
            .read_to_vec()?;
        took.push(begun.elapsed());
        bytes = page.len();
    }
    ensure!(bytes > 0, "{url} is empty");
    took.drain(..WARM_UP);
    took.sort_unstable();
    let ms = |part: usize| took[(took.len() - 1) * part / 100].as_secs_f64() * 1000.0;
    let rounded = |part| (ms(part) * 100.0).round() / 100.0;
    Ok(json!({"p50_ms": rounded(50), "p99_ms": rounded(99), "bytes": bytes}))
}
