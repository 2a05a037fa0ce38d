//! `wan`: a federation on home connections.
//!
//! Four nodes gossip through a [`router`] in a network namespace of their own. The machine and the buyer
//! are beside their node, and every node sees the bitcoin backend at once.

mod router;

use std::{
    fs,
    process::ExitCode,
    time::{Duration, Instant},
};

use anyhow::{Context, Result};
use clap::Args;
use dctrl_testnet::{Federation, Options, Programs, Random, Story, now_ms, until};
use serde_json::{Value, json};
use tokio::time::sleep;

use self::router::{Line, Router};
use crate::buyer::Buyer;
use crate::vend::{self, distribution::Distribution};

const NODES: u16 = 4;
/// The node that is away.
const LATE: usize = 3;
/// The backlog: so many documents of so many bytes.
const DOCUMENTS: u64 = 40;
const DOCUMENT_BYTES: u64 = 58_000;
const MEGABIT: u64 = 125_000;
/// Between two purchases, so that each finds the federation at rest.
const REST: Duration = Duration::from_millis(1_500);
/// After this time, nothing waits in the others' queues for a node that is off.
const QUEUES_EMPTY: Duration = Duration::from_secs(11);
const LIMIT: Duration = Duration::from_secs(300);

/// Each figure, with its description and the most that it may be.
const TARGETS: [(&str, &str, f64); 5] = [
    (
        "catch_up_bytes",
        "catching up at 1 Mbit/s: bytes, in backlogs",
        1.5,
    ),
    (
        "catch_up_time",
        "the same: time, in what the link needs",
        2.0,
    ),
    (
        "purchase_delays",
        "from a purchase on a tab to the pin, in delays",
        4.5,
    ),
    (
        "payment_delays",
        "from a payment to the pin, in delays",
        4.5,
    ),
    (
        "purchase_while_catching_up",
        "a purchase during that, in undisturbed ones",
        2.0,
    ),
];

/// Arguments of `dctrl-bench wan`.
#[derive(Debug, Clone, Args)]
pub struct Arguments {
    /// Print the result as one JSON object on the last line
    #[arg(long)]
    pub json: bool,
    /// The delay from one node to another, in milliseconds
    #[arg(long, default_value_t = 100, value_parser = clap::value_parser!(u64).range(1..=1_000))]
    pub delay_ms: u64,
    /// How many purchases and payments to take the median of
    #[arg(long, default_value_t = 7, value_parser = clap::value_parser!(u32).range(1..=100))]
    pub tries: u32,
    /// The share of packets that are lost in the last part, in percent
    #[arg(long, default_value_t = 2, value_parser = clap::value_parser!(u64).range(0..=20))]
    pub loss: u64,
}

/// Measures, and prints the figures beside their targets.
///
/// # Errors
/// If this computer gives no network namespace, or the federation does not sell or catch up at all.
pub async fn run(arguments: Arguments, programs: Programs) -> Result<ExitCode> {
    router::enter_namespace()?;
    router::ip("link set lo up")?;
    let mut story = Story::new(arguments.json);
    let folder = tempfile::Builder::new().prefix("dctrl-bench-").tempdir()?;
    let options = Options {
        zero_conf_sats_max: vend::ZERO_CONF_SATS_MAX,
        zero_conf_wait_ms: Some(0),
        ..Options::default()
    };
    let federation = Federation::init(options, programs, &folder.path().join("federation")).await?;
    let mut bench = Bench {
        router: lead_through_router(&federation)?,
        federation,
        arguments,
    };
    let measured = bench.measure(&mut story).await;
    bench.federation.stop().await;
    let mut result = match measured {
        Ok(result) => result,
        Err(error) => {
            return Err(error.context(format!("the logs are in {}", folder.keep().display())));
        }
    };
    story.step("Result");
    let mut is_ok = true;
    for (key, what, most) in TARGETS {
        let figure = result[key].as_f64().unwrap_or(f64::MAX);
        story.say(format!("{what:<50} {figure:>5.2}   at most {most}"));
        is_ok &= figure <= most;
    }
    story.say(format!(
        "with {}% loss: {}",
        bench.arguments.loss, result["with_loss"]
    ));
    result["ok"] = json!(is_ok);
    if bench.arguments.json {
        story.result(&result);
    }
    Ok(if is_ok {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    })
}

fn lead_through_router(federation: &Federation) -> Result<Router> {
    let port = |node| federation.node_ports(node)[0];
    for from in 0..NODES {
        let detour = |to| {
            let (port, address) = (port(to), router::address(from, to));
            format!("tcp://127.0.0.1:{port}=tcp://{address}:{port}")
        };
        let detours = Vec::from_iter((0..NODES).filter(|to| *to != from).map(detour));
        let file = federation.node_dir(from.into()).join("node.toml");
        let listen = |host| format!("\"tcp://{host}:{}\"", port(from));
        let settings = fs::read_to_string(&file)?.replace(&listen("127.0.0.1"), &listen("0.0.0.0"));
        fs::write(&file, format!("{settings}\n[net]\ndial = {detours:?}\n"))?;
    }
    Router::start((0..NODES).map(port).collect())
}

fn ratio(part: u64, whole: u64) -> f64 {
    (100.0 * part as f64 / whole as f64).round() / 100.0
}

struct Bench {
    federation: Federation,
    router: Router,
    arguments: Arguments,
}

impl Bench {
    async fn measure(&mut self, story: &mut Story) -> Result<Value> {
        story.step("Starting four nodes and a machine");
        self.federation.start_with(&[vend::NO_SPACING]).await?;
        let club = "club set alpha --currency EUR --custodians alpha";
        dctrl_testnet::run(
            &self.federation,
            &[
                "decisions propose-site alpha --operator operator",
                club,
                "tab cash alice --sats 90000 --reason cash",
            ],
        )
        .await?;
        let (delay_ms, tries) = (self.arguments.delay_ms, self.arguments.tries);
        let far = Line {
            delay: Duration::from_millis(delay_ms),
            ..Line::default()
        };
        let (slow, loss_percent) = (
            Line {
                rate: MEGABIT,
                ..far
            },
            self.arguments.loss,
        );
        story.step(format!(
            "Purchases and payments, with {delay_ms} ms between the nodes"
        ));
        self.router.set(far);
        let purchase_ms = self.purchases().await?;
        let mut payments = Distribution::default();
        for _ in 0..tries {
            payments.add(vend::vend(&self.federation, REST).await?);
        }
        self.router.set(slow);
        let alone_ms = self.purchases().await?;

        story.step("Catching up on blocks at 1 Mbit/s");
        let (bytes, time, _) = self.catch_up(slow, true, false).await?;
        story.step("Catching up on events, with purchases meanwhile");
        let (_, _, beside_ms) = self.catch_up(slow, false, true).await?;
        story.step(format!(
            "Catching up and purchases, with {loss_percent}% of the packets lost"
        ));
        let (lossy_bytes, lossy_time, _) = self
            .catch_up(
                Line {
                    loss_percent,
                    ..slow
                },
                true,
                false,
            )
            .await?;
        let lossy_ms = self.purchases().await?;
        Ok(json!({
            "bench": "wan",
            "delay_ms": delay_ms,
            "catch_up_bytes": bytes,
            "catch_up_time": time,
            "purchase_delays": ratio(purchase_ms, delay_ms),
            "payment_delays": ratio(payments.percentile_ms(50), delay_ms),
            "purchase_while_catching_up": ratio(beside_ms, alone_ms),
            "with_loss": {
                "catch_up_bytes": lossy_bytes,
                "catch_up_time": lossy_time,
                "purchase_delays": ratio(lossy_ms, delay_ms),
            },
        }))
    }

    /// From signing a purchase until the pin is high, in milliseconds.
    async fn purchase(&self) -> Result<u64> {
        vend::restock(&self.federation).await?;
        sleep(REST).await;
        let (trace, buyer) = (self.federation.trace(), Buyer::of(&self.federation)?);
        let (before, began_ms) = (trace.pulses()?.len(), now_ms());
        buyer.order(&self.federation).await?;
        let pulse = async || Ok(trace.pulses()?.get(before).map(|it| it.after_ms(began_ms)));
        until(LIMIT, "the pulse", pulse).await
    }

    /// The median of several.
    async fn purchases(&self) -> Result<u64> {
        let mut all = Distribution::default();
        for _ in 0..self.arguments.tries {
            all.add(self.purchase().await?);
        }
        Ok(all.percentile_ms(50))
    }

    /// Stops one node and publishes the backlog. With `seals`, the epoch then ends, so it is fetched as blocks.
    async fn pile_up(&mut self, seals: bool) -> Result<()> {
        self.router.set(Line::default());
        self.federation.kill_node(LATE);
        let (cli, mut random) = (self.federation.cli(), Random::new(now_ms()));
        for _ in 0..DOCUMENTS {
            let text = String::from_iter(
                (0..DOCUMENT_BYTES / 16).map(|_| format!("{:016x}", random.draw())),
            );
            let document =
                json!({"site_id": "alpha", "id": "statutes", "title": "Statutes", "text": text});
            cli.json(&["submit", "club.document", &document.to_string()])
                .await?;
        }
        if seals {
            // Any change of nodes ends the epoch. Nobody here uses this address.
            let port = random.between(1, 1_000);
            let propose =
                format!("nodes propose-update delta --bus tcp://127.0.0.1:{port} --force");
            let proposed = cli.line(&propose).await?;
            let digest = proposed["receipt"]["subject"]
                .as_str()
                .context("no digest")?;
            for node in 1..=3 {
                cli.line(&format!(
                    "--key node-{node}/node.key nodes approve {digest}"
                ))
                .await?;
            }
        }
        sleep(QUEUES_EMPTY).await;
        Ok(())
    }

    /// The bytes and the time of catching up, as multiples of the backlog and of what an uplink needs for it.
    /// With `buys`, also the median time of the purchases that are made meanwhile.
    async fn catch_up(&mut self, line: Line, seals: bool, buys: bool) -> Result<(f64, f64, u64)> {
        self.pile_up(seals).await?;
        let goal = self.federation.client_of(0).status().await?.final_height;
        self.router.set(line);
        let (before, began, late) = (
            self.router.carried(),
            Instant::now(),
            self.federation.client_of(LATE),
        );
        self.federation.start_node(LATE)?;
        let mut purchases = Distribution::default();
        until(LIMIT, "the node to catch up", async || {
            if buys {
                purchases.add(self.purchase().await?);
            }
            Ok((late.status().await?.final_height >= goal).then_some(()))
        })
        .await?;
        let (backlog, took_ms) = (
            DOCUMENTS * DOCUMENT_BYTES,
            began.elapsed().as_millis().try_into()?,
        );
        let bytes = ratio(self.router.carried() - before, backlog);
        Ok((
            bytes,
            ratio(took_ms, 1000 * backlog / line.rate),
            purchases.percentile_ms(50),
        ))
    }
}
