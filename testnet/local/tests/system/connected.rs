//! Clients that stay connected, and those that are called back.

mod alike;
mod examples;
mod inboxes;
mod manners;
mod receiver;
mod webhooks;

use anyhow::{Context, Result};
use dctrl_auth::{Identity, fresh_request_id, token};
use dctrl_host::clock;
use dctrl_proto::{
    action,
    genesis::cluster_id,
    v1::{Genesis, SignedAction},
};
use dctrl_testnet::{Options, now_ms, socket::Listeners};
use serde_json::Value;

use crate::stage::Stage;

/// A federation with the site `alpha`, whose nodes all take TLS frames.
struct Testbed {
    stage: Stage,
    genesis: Genesis,
    listeners: Vec<Listeners>,
    operator: Identity,
}

impl Testbed {
    /// Each node has these further settings.
    async fn start(settings: &str) -> Result<Self> {
        let mut stage = Stage::init(Options::default()).await?;
        let listeners = (0..4).map(|node| {
            stage.add_settings(node, settings)?;
            stage.with_frames(node)
        });
        let listeners = listeners.collect::<Result<_>>()?;
        stage.start().await?;
        stage
            .cli()
            .line("decisions propose-site alpha --operator operator")
            .await?;
        Ok(Self {
            genesis: serde_json::from_slice(&std::fs::read(stage.dir().join("genesis.json"))?)?,
            operator: Identity::load(&stage.dir().join("keys/operator.key"))?,
            stage,
            listeners,
        })
    }

    fn key(&self, file: &str) -> Result<Identity> {
        Ok(Identity::load(&self.stage.dir().join(file))?)
    }

    fn token(&self, key: &Identity) -> String {
        token::issue(key, &cluster_id(&self.genesis), clock::now())
    }

    fn sign(&self, key: &Identity, name: &str, body: &Value) -> Result<SignedAction> {
        let action = action::find(name)?;
        let payload = action.payload_from_json(&body.to_string())?;
        Ok(key.sign_encoded(
            &cluster_id(&self.genesis),
            fresh_request_id(),
            now_ms() + 120_000,
            action,
            payload,
        ))
    }
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "starts processes; run by cargo xtask test"]
async fn all_transports_answer_alike_and_an_inbox_waits() -> Result<()> {
    let mut testbed = Testbed::start("").await?;
    manners::all(&testbed).context("manners")?;
    inboxes::all(&mut testbed).await.context("inboxes")?;
    alike::all(&testbed).await.context("all transports")?;
    testbed.stage.end().await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "starts processes; run by cargo xtask test"]
async fn webhooks_arrive_once_and_the_examples_in_python_and_javascript_run() -> Result<()> {
    let receiver = receiver::Receiver::start().await?;
    let mut testbed =
        Testbed::start(&format!("[webhooks]\nprivate = [\"{}\"]", receiver.address)).await?;
    let examples = examples::Examples::make(&testbed).await?;
    examples.all(&mut testbed).await.context("examples")?;
    webhooks::all(&mut testbed, &receiver, &examples)
        .await
        .context("webhooks")?;
    testbed.stage.end().await
}
