//! Four operators found a federation: each on a computer of its own, with keys that nobody
//! else sees. They swap cards, compare a digest, start, and sell a can. Failure cases: one clock is
//! an hour off, and one operator gathers by other rules.

mod failures;
mod papers;

use std::{path::Path, process::Command, time::Duration};

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::lan::{self, COMMON, Computer};
use crate::clock::Clock;
use crate::{
    chaos,
    process::{Process, tail},
    programs::Programs,
    story::Story,
    trace::Trace,
    wait::until,
};

const NAMES: [&str; 4] = ["alpha", "bravo", "charlie", "delta"];
/// Whose clock is wrong.
const CHARLIE: usize = 2;
/// Who gathers by other rules.
const DELTA: usize = 3;
const CHAIN_PORT: u16 = 17_900;
const HOUR_S: i64 = 3_600;
/// How long nodes may take to find each other, and a vend to end.
const LIMIT: Duration = Duration::from_secs(30);

const RULES: &str = "name = \"mate\"

[[product]]
id = \"club-mate\"
name = \"Club-Mate\"
price = 1500

[[slot]]
machine = \"m1\"
slot = \"A1\"
product = \"club-mate\"
capacity = 20
stock = 20
";

/// What the journey has.
struct Stage<'a> {
    computers: Vec<Computer>,
    chain: Process,
    story: &'a mut Story,
}

pub(super) async fn go(programs: &Programs, story: &mut Story) -> Result<Value> {
    if !chaos::own_network(story)? {
        return Ok(json!({"skipped": "network namespaces are not permitted here"}));
    }
    let folder = tempfile::Builder::new()
        .prefix("dctrl-journey-")
        .tempdir()?;
    story.step("Four operators, each with a computer of their own");
    lan::bridge()?;
    let computers = NAMES.iter().zip(1..);
    let computers =
        computers.map(|(name, number)| Computer::new(name, number, programs, folder.path()));
    let mut chain = Command::new(programs.node());
    chain.args(["sim-chain", "--listen", &format!("{COMMON}:{CHAIN_PORT}")]);
    let mut stage = Stage {
        computers: computers.collect::<Result<_>>()?,
        chain: Process::start("chain", &chain, &folder.path().join("chain.log"))?,
        story,
    };
    let gone = stage.go(programs, folder.path()).await;
    if gone.is_err() {
        let kept = folder.keep();
        stage
            .story
            .say(format!("The whole folder is kept: {}", kept.display()));
        for log in stage.computers.iter().flat_map(Computer::logs) {
            stage
                .story
                .say(format!("--- {}\n{}", log.display(), tail(log)));
        }
    }
    for computer in &mut stage.computers {
        computer.stop().await;
    }
    stage.chain.kill();
    gone
}

impl Stage<'_> {
    async fn go(&mut self, programs: &Programs, dir: &Path) -> Result<Value> {
        self.story.step("Three of them make the wallet");
        self.wallet(programs, dir).await?;
        self.story
            .step("Each makes a card, charlie with a clock that is an hour ahead");
        let wrong = Clock::ahead(HOUR_S);
        if wrong.is_none() {
            self.story
                .say("SKIPPED: without libfaketime every clock is right");
        }
        let card_clock_named = self.cards(wrong.as_ref()).await?;
        self.story
            .step("Each gathers the cards, delta by other rules");
        let digest = self.gather().await?;
        let secrets = self.secrets()?;
        self.story.say(format!(
            "digest {digest}; none of {secrets} secrets has left its folder"
        ));

        self.story
            .step("All start. Three agree, and delta stays outside");
        for computer in &mut self.computers {
            computer.start_node(&Clock::Right)?;
        }
        self.other_genesis().await?;
        self.story
            .step("delta gathers again, and all is well everywhere");
        self.join().await?;
        self.all_well().await?;
        if let Some(wrong) = &wrong {
            self.story
                .step("charlie's clock is an hour ahead after a power cut");
            self.wrong_clock(wrong).await?;
            self.all_well().await?;
        }

        self.story.step("Somebody buys a can");
        let pulses = self.sell().await?;
        Ok(json!({
            "operators": self.computers.len(), "digest": digest, "secrets_kept": secrets,
            "card_of_a_wrong_clock_named": card_clock_named, "wrong_clock_named": wrong.is_some(),
            "other_genesis_named": true, "joined_with_other_genesis": false, "pulses": pulses,
        }))
    }

    /// How often the machine's pin switched for one can.
    async fn sell(&mut self) -> Result<usize> {
        self.computers[0].start_agent("machine-m1/agent.toml")?;
        let alpha = &self.computers[0];
        let quote = ["sale", "quote", "--machine", "m1", "--slot", "A1"];
        let quote = until(LIMIT, "the machine to sell", async || {
            let (ok, said) = alpha.json(&quote).await?;
            ensure!(ok, "{said}");
            Ok(Some(said))
        });
        let quote = quote.await?;
        let text = |name: &str| {
            let value = quote["vend"][name].as_str();
            value.with_context(|| format!("no {name}: {quote}"))
        };
        let (address, vend) = (text("address")?, text("id")?);
        let sats = quote["vend"]["price_sats"].to_string();
        alpha.dctrl(&["chain", "pay", address, &sats]).await?;
        alpha.dctrl(&["chain", "mine"]).await?;
        until(LIMIT, "the can", async || {
            let (_, said) = alpha.json(&["sale", "show", vend]).await?;
            Ok((said["vend"]["state"] == "Dispensed").then_some(()))
        })
        .await?;
        let trace = alpha.dir.join("machine-m1/actuator.trace");
        let pulses = Trace::new(trace).pulses()?.len();
        ensure!(pulses == 1, "{pulses} pulses for one can");
        Ok(pulses)
    }
}

/// `dctrl federation gather` with the cards of all.
fn gathering() -> [&'static str; 10] {
    [
        "federation",
        "gather",
        "delta.card.json",
        "alpha.card.json",
        "bravo.card.json",
        "charlie.card.json",
        "--wallet",
        "wallet.txt",
        "--policy",
        "rules.toml",
    ]
}
