//! One round: people pay one shortly after the other, somebody is killed, and all comes to rest.

use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use dctrl_proto::v1::{InvoiceState, Vend, VendState};
use serde::Serialize;
use tokio::time::sleep;

use super::{Campaign, Sent};
use crate::{
    federation::SLOT_SATS,
    lightning::{LIMIT, SITE},
    random::Random,
    wait::until,
};

/// One less than the unpaid quotes that a key may have: one more is asked for at the kill.
const BUYERS: usize = 7;
/// A node that is never killed.
const WITNESS: usize = 1;
/// Longest pause between two buyers, and between a step and the kill, milliseconds.
const SPREAD_MS: u64 = 60;

/// Who gets SIGKILL.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Victim {
    Node,
    Agent,
    Lightning,
    /// As in a power cut at the site.
    All,
}

/// How far a payment is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Step {
    /// Its invoice is being made.
    Quoted,
    Sent,
    Held,
    Ordered,
    Claiming,
    Returning,
    Ended,
}

/// Each victim at each step, shuffled.
pub(super) fn plan(random: &mut Random) -> Vec<(Victim, Step)> {
    use Step::{Claiming, Ended, Held, Ordered, Quoted, Returning, Sent};
    let victims = [Victim::Node, Victim::Agent, Victim::Lightning, Victim::All];
    let steps = [Quoted, Sent, Held, Ordered, Claiming, Returning, Ended];
    let mut all = victims
        .map(|victim| steps.map(|step| (victim, step)))
        .concat();
    all.sort_by_cached_key(|_| random.draw());
    all
}

/// The settings of a quick machine with a drop sensor.
pub(super) fn agent(jams: bool) -> [(&'static str, &'static str); 5] {
    [
        (
            "DCTRL_AGENT__ACTUATOR__PHYSICS",
            if jams { "jam" } else { "normal" },
        ),
        ("DCTRL_AGENT__ACTUATOR__FAKE_SENSOR", "true"),
        ("DCTRL_AGENT__ACTUATOR__SENSOR_WAIT_MS", "20"),
        ("DCTRL_AGENT__ACTUATOR__PULSE_MS", "40"),
        ("DCTRL_AGENT__SPACING_MS", "0"),
    ]
}

pub(super) fn step_of(vend: &Vend) -> Step {
    match vend.lightning.as_ref().map(|it| it.state()) {
        Some(InvoiceState::AwaitsMachine | InvoiceState::AwaitsNode) => Step::Quoted,
        Some(InvoiceState::Open) => Step::Sent,
        Some(InvoiceState::Held) if vend.sequence == 0 => Step::Held,
        Some(InvoiceState::Held) => Step::Ordered,
        Some(InvoiceState::Claiming) => Step::Claiming,
        Some(InvoiceState::Returning) => Step::Returning,
        _ => Step::Ended,
    }
}

impl Campaign<'_> {
    pub(super) async fn round(&mut self, victim: Victim, step: Step) -> Result<()> {
        let jams = step == Step::Returning || (step != Step::Claiming && self.random.chance(10));
        if std::mem::replace(&mut self.jams, jams) != jams {
            self.federation.start_agent(&agent(jams))?;
        }
        let first = self.sent.len();
        let mut bills = Vec::new();
        for _ in 0..BUYERS {
            bills.push(until(LIMIT, "an invoice", async || self.bill().await).await?);
        }
        for bill in bills {
            sleep(Duration::from_millis(self.random.below(SPREAD_MS))).await;
            match self.lightning.wallet.send(&bill.invoice).await {
                Ok(()) => self.sent.push(bill),
                Err(_) if self.has_lost_channel().await => self.cancel(&bill.vend_id).await?,
                Err(error) => return Err(error),
            }
        }
        let mut ids: Vec<String> = self.sent[first..]
            .iter()
            .map(|one| one.vend_id.clone())
            .collect();
        if step == Step::Quoted {
            let line = r#"submit vend.quote {"machine_id":"m1","slot":"A1"}"#;
            let answer = self.federation.cli().line(line).await?;
            ids.push(
                answer["receipt"]["subject"]
                    .as_str()
                    .context("no vend")?
                    .to_owned(),
            );
        } else if !ids.is_empty() {
            let one = self.random.pick(&ids).clone();
            self.reach(&one, step).await?;
        }
        if !self.has_lost_channel().await {
            self.kill(victim, &ids).await?;
        }
        self.rest(victim, first, &ids).await
    }

    /// A quote, if it has an invoice.
    async fn bill(&self) -> Result<Option<Sent>> {
        let vend = self.federation.quote(SLOT_SATS).await?;
        let Some(invoice) = vend.bolt11().map(str::to_owned) else {
            return self.cancel(&vend.id).await.map(|()| None);
        };
        Ok(Some(Sent {
            vend_id: vend.id,
            invoice,
            jams: self.jams,
        }))
    }

    async fn cancel(&self, id: &str) -> Result<()> {
        let line = format!(r#"submit vend.cancel {{"vend_id":"{id}"}}"#);
        self.federation.cli().line(&line).await.map(drop)
    }

    /// A kill can leave LDK with a channel that seems to work, and that it closes during the next
    /// payment. So a round may also lose the channel before its own kill.
    async fn has_lost_channel(&self) -> bool {
        let status = self.lightning.site.status().await;
        status.is_ok_and(|it| it["channels"][0].is_null())
    }

    async fn reach(&mut self, id: &str, step: Step) -> Result<()> {
        let (client, since) = (self.federation.client_of(WITNESS), Instant::now());
        while step_of(&client.vend(id).await?) < step {
            ensure!(since.elapsed() < LIMIT, "vend {id} does not get as far");
            // Asking takes too long to do it while a step could still be missed.
            if since.elapsed() > Duration::from_secs(2) && self.has_lost_channel().await {
                break;
            }
            sleep(Duration::from_millis(5)).await;
        }
        sleep(Duration::from_millis(self.random.below(SPREAD_MS))).await;
        Ok(())
    }

    /// Notes how far each payment is, kills, and starts again.
    async fn kill(&mut self, victim: Victim, ids: &[String]) -> Result<()> {
        let client = self.federation.client_of(WITNESS);
        for id in ids {
            let step = client
                .vend(id)
                .await
                .map_or(Step::Quoted, |vend| step_of(&vend));
            *self.met.entry(victim).or_default().entry(step).or_default() += 1;
        }
        self.kills += 1;
        let node = self.federation.node(SITE).context("the site's node runs")?;
        match victim {
            Victim::Node => node.kill(),
            Victim::Lightning => ensure!(node.kill_children()? == 1, "no Lightning process ran"),
            Victim::All => node.kill_all(),
            Victim::Agent => {}
        }
        if matches!(victim, Victim::Agent | Victim::All) {
            self.federation.kill_agent();
            self.federation.start_agent(&agent(self.jams))?;
        }
        if matches!(victim, Victim::Node | Victim::All) {
            self.federation.start_node(SITE)?;
        }
        self.federation.nodes_ready().await
    }

    /// Waits until all have ended. If the channel is lost, some end only with later blocks.
    async fn rest(&mut self, victim: Victim, first: usize, ids: &[String]) -> Result<()> {
        let (lightning, client) = (&self.lightning, self.federation.client_of(WITNESS));
        let is_lost = until(LIMIT, "the payments to end", async || {
            if lightning.site.status().await?["channels"][0].is_null() {
                return Ok(Some(true));
            }
            for one in &self.sent[first..] {
                let has_ended = lightning.wallet.has_paid(&one.invoice).await?.is_some();
                ensure!(has_ended, "{:?}", client.vend(&one.vend_id).await?);
            }
            Ok(lightning.works(self.federation).await?.then_some(false))
        })
        .await?;
        for id in ids {
            until(LIMIT, format!("vend {id} to end"), async || {
                match client.vend(id).await?.state() {
                    VendState::Reserved => self.cancel(id).await.map(Some),
                    VendState::Authorised | VendState::Dispatched | VendState::Accepted => Ok(None),
                    _ => Ok(Some(())),
                }
            })
            .await?;
        }
        if is_lost {
            *self.channels_lost.entry(victim).or_default() += 1;
            lightning.open(self.federation).await?;
        }
        Ok(())
    }
}
