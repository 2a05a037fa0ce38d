//! A federation with mail and a biller, whose clocks begin in the past and are set forward.

use serde::de::DeserializeOwned;
use std::fs;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use dctrl_proto::calendar::{Day, Zone};
use dctrl_proto::v1::{DuesInvoice, DuesState, MembershipReply};
use serde_json::Value;

use super::biller::{self, Biller};
use crate::clock::programs_at;
use crate::federation::Federation;
use crate::journey::mailbox::PASSWORD;
use crate::journey::mailbox::{Email, Mailbox};
use crate::programs::Programs;
use crate::trace::now_ms;
use crate::wait::until;

pub(super) const LIMIT: Duration = Duration::from_secs(60);
/// The nodes that keep the data and send the mail.
const CUSTODIANS: [u16; 2] = [0, 1];

pub(super) struct Testbed<'f> {
    pub(super) federation: &'f mut Federation,
    pub(super) mailbox: Mailbox,
    pub(super) biller: Biller,
    /// When the journey began.
    pub(super) today: Day,
    real: Programs,
}

impl<'f> Testbed<'f> {
    pub(super) async fn open(federation: &'f mut Federation) -> Result<Self> {
        let (mailbox, biller, real) = (
            Mailbox::open().await?,
            Biller::open().await?,
            federation.programs().clone(),
        );
        let mut testbed = Self {
            federation,
            mailbox,
            biller,
            today: Zone::default().day(now_ms()),
            real,
        };
        for node in CUSTODIANS {
            let (mail, biller, url) = (
                testbed.mailbox.settings(),
                testbed.biller.settings(),
                testbed.federation.pages_url(node),
            );
            testbed.edit(
                node.into(),
                "[web]",
                &format!("{mail}\n{biller}\n[web]\nurl = '{url}'"),
            )?;
        }
        let mut genesis: Value =
            serde_json::from_slice(&fs::read(testbed.federation.dir().join("genesis.json"))?)?;
        genesis["created_at_ms"] = testbed.days_ago(46).into();
        testbed.write("genesis.json", genesis.to_string())?;
        testbed.federation.start_chain().await?;
        testbed.travel(testbed.days_ago(45)).await?;
        for node in CUSTODIANS {
            testbed
                .federation
                .vault_of(node.into(), "put mail/password", PASSWORD)
                .await?;
        }
        testbed
            .federation
            .vault("put biller/token", biller::TOKEN)
            .await?;
        Ok(testbed)
    }

    /// In the afternoon.
    pub(super) fn days_ago(&self, days: i64) -> u64 {
        Zone::default().at_ms(self.today.plus(-days), 13)
    }

    pub(super) fn write(&self, name: &str, bytes: impl AsRef<[u8]>) -> Result<()> {
        Ok(fs::write(self.federation.dir().join(name), bytes)?)
    }

    /// Changes a node's settings for its next start.
    pub(super) fn edit(&self, node: usize, from: &str, to: &str) -> Result<()> {
        let file = self.federation.node_dir(node).join("node.toml");
        Ok(fs::write(
            &file,
            fs::read_to_string(&file)?.replace(from, to),
        )?)
    }

    /// All nodes are away until this time.
    pub(super) async fn travel(&mut self, to_ms: u64) -> Result<()> {
        self.restart(programs_at(&self.real, to_ms, self.federation.dir())?)
            .await
    }

    /// The clocks are right from now on, and the machine sells.
    pub(super) async fn arrive(&mut self) -> Result<()> {
        self.restart(self.real.clone()).await?;
        self.federation.start_agent(&[])?;
        self.federation.sells().await
    }

    /// Ends when all nodes know of a new block of bitcoin.
    async fn restart(&mut self, programs: Programs) -> Result<()> {
        self.federation.kill_nodes(&[0, 1, 2, 3]);
        self.federation.run_from_now_on(programs);
        let height = self.federation.chain()?.mine(1).await?;
        (0..4).try_for_each(|node| self.federation.start_node(node))?;
        for node in 0..4 {
            let line = format!("status --node {}", self.federation.api_url(node));
            self.wait(&line, |it: &Value| it["chain_tip"]["height"] == height)
                .await?;
        }
        Ok(())
    }

    pub(super) async fn run(&self, line: &str) -> Result<Value> {
        self.federation.cli().line(line).await
    }

    /// Repeats a command until its answer is as wanted.
    pub(super) async fn wait<T: DeserializeOwned>(
        &self,
        line: &str,
        wanted: impl Fn(&T) -> bool,
    ) -> Result<T> {
        until(LIMIT, format!("`dctrl {line}`"), async || {
            let said = self.run(line).await?;
            let read = T::deserialize(&said)?;
            ensure!(wanted(&read), "{said}");
            Ok(Some(read))
        })
        .await
    }

    /// A member's first invoice, once it is in this state.
    pub(super) async fn invoice(&self, id: &str, state: DuesState) -> Result<DuesInvoice> {
        let is_so = |it: &MembershipReply| {
            it.invoices
                .last()
                .is_some_and(|first| first.state() == state)
        };
        self.wait(&format!("dues show {id}"), is_so)
            .await?
            .invoices
            .pop()
            .context("it was there")
    }

    /// The first mail to `user` with these words in its subject.
    pub(super) async fn email(&self, user: &str, words: &str) -> Result<Email> {
        let to = format!("{user}@example.org");
        until(LIMIT, format!("the mail {words:?} to {to}"), async || {
            Ok(self
                .mailbox
                .all()?
                .into_iter()
                .find(|one| one.to == to && one.subject.contains(words)))
        })
        .await
    }
}
