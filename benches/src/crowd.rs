//! `crowd`: what idle connections and malformed frames at a listener cost honest callers.

mod listener;

use std::{
    process::ExitCode,
    sync::atomic::{AtomicBool, Ordering},
    thread,
    time::{Duration, Instant},
};

use anyhow::{Context, Result, anyhow};
use clap::{Args, ValueEnum};
use dctrl_testnet::{Federation, Options, Programs, Story};
use nix::sys::resource::{Resource, getrlimit, setrlimit};
use serde_json::{Map, Value, json};

use listener::{Listener, Node};

/// Between two honest calls.
const PAUSE: Duration = Duration::from_millis(2);
/// For the node to notice that a crowd has left.
const SETTLE: Duration = Duration::from_secs(2);

/// Arguments of `dctrl-bench crowd`.
#[derive(Debug, Clone, Args)]
pub struct Arguments {
    /// Print the result as one JSON object on the last line
    #[arg(long)]
    pub json: bool,
    /// Idle connections, and malformed frames, at each listener
    #[arg(long, default_value_t = 10_000, value_parser = clap::value_parser!(u32).range(10..=11_000))]
    pub count: u32,
    /// Malformed frames a second; each ends its connection
    #[arg(long, default_value_t = 500, value_parser = clap::value_parser!(u32).range(300..))]
    pub rate: u32,
    /// Only this listener; may be repeated
    #[arg(long, value_enum)]
    listener: Vec<Listener>,
}

/// Measures each listener of the first node: calm, crowded, calm again.
///
/// # Errors
/// If the federation does not start, or an honest call fails.
pub async fn run(arguments: Arguments, programs: Programs) -> Result<ExitCode> {
    let mut story = Story::new(arguments.json);
    let (_, files) = getrlimit(Resource::RLIMIT_NOFILE)?;
    setrlimit(Resource::RLIMIT_NOFILE, files, files)?;
    let folder = tempfile::Builder::new().prefix("dctrl-crowd-").tempdir()?;
    story.step("Starting 4 nodes and a machine");
    let mut federation = Federation::init(
        Options::default(),
        programs,
        &folder.path().join("federation"),
    )
    .await?;
    let listeners = federation.with_frames(0)?;
    federation.start().await?;
    let node = Node {
        id: federation.node(0).context("no node")?.id(),
        ports: federation.node_ports(0),
        grpc: federation.client_of(0).grpc(),
        runtime: tokio::runtime::Handle::current(),
        listeners,
    };
    let mut result = Map::from_iter([("bench".to_owned(), json!("crowd"))]);
    let (mut is_ok, named) = (true, &arguments.listener);
    for &listener in Listener::value_variants()
        .iter()
        .filter(|one| named.is_empty() || named.contains(one))
    {
        let (node, arguments, name) = (
            node.clone(),
            arguments.clone(),
            format!("{listener:?}").to_lowercase(),
        );
        let measured = tokio::task::spawn_blocking(move || measure(&node, listener, &arguments));
        let measured = measured.await?.with_context(|| name.clone())?;
        story.say(format!("{name:9} {measured}"));
        is_ok &= measured["p99_ratio"]
            .as_f64()
            .is_some_and(|ratio| ratio < 2.0);
        result.insert(name, measured);
    }
    federation.stop().await;
    result.insert("ok".to_owned(), json!(is_ok));
    if arguments.json {
        story.result(&result);
    }
    Ok(if is_ok {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    })
}

fn measure(node: &Node, listener: Listener, arguments: &Arguments) -> Result<Value> {
    let gap = Duration::from_secs(1) / arguments.rate;
    let calm = || {
        let rest = || {
            thread::sleep(gap * arguments.count / 2);
            Ok(())
        };
        calls_during(node, listener, rest)
    };
    let (mut usual, (files, before_kib)) = (calm()?, node.usage()?);
    let idle: Vec<_> = (0..arguments.count)
        .map(|_| node.idle(listener))
        .collect::<Result<_>>()?;
    let mut held = 0;
    let mut crowded = calls_during(node, listener, || {
        let begun = Instant::now();
        held = node.usage()?.0.saturating_sub(files);
        for number in 0..arguments.count {
            thread::sleep((gap * number).saturating_sub(begun.elapsed()));
            node.malformed(listener, number)?;
        }
        Ok(())
    })?;
    let (still, crowded_kib) = node.usage()?;
    // A newcomer finds room.
    node.honest(listener)?()?;
    drop(idle);
    thread::sleep(SETTLE);
    usual.extend(calm()?);
    let (usual_ms, crowded_ms) = (p99_ms(&mut usual), p99_ms(&mut crowded));
    Ok(json!({
        "usual_p99_ms": usual_ms, "crowded_p99_ms": crowded_ms, "p99_ratio": (crowded_ms / usual_ms * 100.0).round() / 100.0,
        "calls": crowded.len(), "held_at_first": held, "held_at_last": still.saturating_sub(files),
        "left_open": node.usage()?.0.saturating_sub(files), "before_mib": before_kib >> 10, "crowded_mib": crowded_kib >> 10,
    }))
}

/// How long honest calls take while `work` goes on.
fn calls_during(
    node: &Node,
    listener: Listener,
    work: impl FnOnce() -> Result<()> + Send,
) -> Result<Vec<Duration>> {
    let is_done = AtomicBool::new(false);
    thread::scope(|scope| {
        let caller = scope.spawn(|| {
            let (mut call, mut took) = (node.honest(listener)?, Vec::new());
            while !is_done.load(Ordering::Relaxed) {
                let begun = Instant::now();
                call()?;
                took.push(begun.elapsed());
                thread::sleep(PAUSE);
            }
            Ok(took)
        });
        let crowd = scope.spawn(|| {
            // A real crowd has processors of its own. On Linux a priority is one thread's.
            rustix::process::setpriority_process(None, 19)?;
            work()
        });
        let worked = crowd
            .join()
            .unwrap_or_else(|_| Err(anyhow!("the crowd has panicked")));
        is_done.store(true, Ordering::Relaxed);
        worked.and(
            caller
                .join()
                .map_err(|_| anyhow!("the caller has panicked"))?,
        )
    })
}

fn p99_ms(took: &mut [Duration]) -> f64 {
    took.sort_unstable();
    let p99 = took.get(took.len() * 99 / 100).copied().unwrap_or_default();
    (p99.as_secs_f64() * 100_000.0).round() / 100.0
}
