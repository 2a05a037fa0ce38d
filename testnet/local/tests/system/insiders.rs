//! What one participant tries in order to stop the federation, while another one buys.

use anyhow::{Context, Result, ensure};
use dctrl_auth::{Identity, fresh_request_id};
use dctrl_proto::{
    action,
    v1::{self, Receipt, SignedAction, SubmitRequest},
};
use dctrl_testnet::{Options, SLOT_SATS, now_ms, until};
use serde_json::{Value, json};
use tokio::task::JoinSet;

use crate::stage::{STEP_LIMIT, Stage};

/// The exit code of a node that cannot apply a block.
const PANICKED: i32 = 70;

/// The federation's nodes.
const ALL: [usize; 4] = [0, 1, 2, 3];

/// Signs with one key, and hands in at the first node.
struct Signer {
    identity: Identity,
    cluster: [u8; 32],
    grpc: dctrl_testnet::Grpc,
}

impl Signer {
    async fn new(stage: &Stage, name: &str) -> Result<Self> {
        let client = stage.client()?;
        Ok(Self {
            identity: Identity::load(&stage.dir().join(format!("keys/{name}.key")))?,
            cluster: client.status().await?.cluster.as_slice().try_into()?,
            grpc: client.grpc(),
        })
    }

    fn sign(&self, name: &str, json: &Value) -> Result<SignedAction> {
        let action = action::find(name)?;
        let payload = action.payload_from_json(&json.to_string())?;
        let (id, expiry) = (fresh_request_id(), now_ms() + 600_000);
        Ok((self.identity).sign_encoded(&self.cluster, id, expiry, action, payload))
    }

    fn submit(
        &self,
        action: SignedAction,
        wait_for: v1::Stage,
    ) -> impl Future<Output = Result<Option<Receipt>, tonic::Status>> + use<> {
        let mut grpc = self.grpc.clone();
        let request = SubmitRequest {
            action: Some(action),
            wait_for: wait_for.into(),
            ..SubmitRequest::default()
        };
        async move { Ok(grpc.submit(request).await?.into_inner().receipt) }
    }

    async fn does(&self, name: &str, json: Value) -> Result<String> {
        let receipt = self
            .submit(self.sign(name, &json)?, v1::Stage::Final)
            .await?;
        let receipt = receipt.context("no receipt")?;
        ensure!(receipt.refusal.is_none(), "{receipt:?}");
        Ok(receipt.subject)
    }
}

/// How an action has ended, by the command line: its error code, or nothing.
async fn outcome(stage: &Stage, action: &SignedAction) -> Result<String> {
    let id = hex::encode(action::action_id(action));
    until(STEP_LIMIT, "the action to be final", async || {
        let said = stage.cli().run(&["action", &id, "--json"]).await?;
        let said: Value = serde_json::from_str(&said.out).unwrap_or_default();
        let code = said["receipt"]["refusal"]["rule"]
            .as_str()
            .unwrap_or_default();
        Ok(said["receipt"].is_object().then(|| code.to_owned()))
    })
    .await
}

#[tokio::test]
#[ignore = "starts processes"]
async fn a_flood_of_large_edits_is_refused_or_carried_out_and_the_machine_sells() -> Result<()> {
    let mut stage = Stage::start(Options::default()).await?;
    let alice = Signer::new(&stage, "alice").await?;
    let list = alice.does("list.set", json!({"name": "Flat"})).await?;
    let fields = json!({"title": "Chore", "notes": "n".repeat(2000)});
    let make = json!({"list_id": list, "promise_id": "p", "kind": "Chore", "fields": fields});
    alice.does("promise.make", make).await?;
    let edit = |before, after| json!({"list_id": list, "promise_id": "p", "before": before, "after": after});
    for email in 'A'..='P' {
        let notes = json!({"notes": email.to_string().repeat(2000)});
        alice
            .does("promise.edit", edit(json!({"notes": "old"}), notes))
            .await?;
    }

    // Without a quorum, all that the node accepts ends up in a few blocks.
    for node in [2, 3] {
        stage.node(node).context("it runs")?.freeze();
    }
    let (mut accepted, mut refused) = (Vec::new(), 0);
    for round in 0..60 {
        let mut calls = JoinSet::new();
        for number in round * 25..(round + 1) * 25 {
            let tag = |number: usize| json!({"tags": [format!("t{}", number % 5)]});
            let action = alice.sign("promise.edit", &edit(tag(number), tag(number + 1)))?;
            let call = alice.submit(action.clone(), v1::Stage::Received);
            calls.spawn(async move { call.await.map(|_| action) });
        }
        for answer in calls.join_all().await {
            match answer {
                Ok(action) => accepted.push(action),
                Err(status) if status.code() == tonic::Code::ResourceExhausted => refused += 1,
                Err(status) => return Err(status.into()),
            }
        }
    }
    ensure!(refused > 0 && accepted.len() > 150, "{refused} refused");
    for node in [2, 3] {
        stage.node(node).context("it runs")?.thaw();
    }

    let vend = stage.vend(SLOT_SATS).await?;
    // One block has room for some forty of them, so most were deferred and submitted again.
    for action in accepted.iter().rev().step_by(20) {
        ensure!(
            outcome(&stage, action).await?.is_empty(),
            "an edit was refused"
        );
    }
    stage.is_sound(Stage::height_of(&vend)).await?;
    stage.end().await
}

/// Starts all nodes anew with a fault: applying a block panics when it reads this row.
fn plant(stage: &mut Stage, row: &str) -> Result<()> {
    stage.kill_nodes(&ALL);
    for node in ALL {
        stage.start_node_with(node, &[("DCTRL_PANIC_AT", row)])?;
    }
    Ok(())
}

/// The block and the step that a stopped node names in its log.
fn advice(log: &str) -> Result<(u64, String)> {
    let (before, after) = log.rsplit_once(" cannot be applied").context("no block")?;
    let height = before.rsplit(' ').next().unwrap_or_default().parse()?;
    let (_, rest) = after.split_once("`dctrl-node void ").context("no advice")?;
    let step = rest.split(' ').next().unwrap_or_default();
    Ok((height, step.to_owned()))
}

/// Follows the manual at each of `nodes` that stops, until the block is final at all of them.
/// Returns the block and the step that they name.
async fn void(stage: &mut Stage, nodes: &[usize], row: &str) -> Result<(u64, String)> {
    let mut named = Vec::new();
    until(2 * STEP_LIMIT, "the federation to go on", async || {
        for &node in nodes {
            let Some(status) = stage.node(node).context("it was started")?.ended()? else {
                continue;
            };
            let log = std::fs::read_to_string(stage.node_log(node))?;
            ensure!(status.code() == Some(PANICKED), "{status}: {log}");
            let (height, step) = advice(&log)?;
            let mut command = tokio::process::Command::new(stage.programs().node());
            command.args(["void", &step, "--config"]);
            let said = command
                .arg(stage.node_dir(node).join("node.toml"))
                .output()
                .await?;
            ensure!(said.status.success(), "{said:?}");
            named.push((height, step));
            stage.start_node_with(node, &[("DCTRL_PANIC_AT", row)])?;
        }
        let Some((height, _)) = named.first() else {
            return Ok(None);
        };
        Ok(is_final_at(stage, nodes, *height).await.then_some(()))
    })
    .await?;
    ensure!(named.len() >= 3, "no quorum has approved: {named:?}");
    ensure!(named.iter().all(|one| *one == named[0]), "{named:?}");
    Ok(named.remove(0))
}

/// Whether each of `nodes` answers, and has this block with its certificate.
async fn is_final_at(stage: &Stage, nodes: &[usize], height: u64) -> bool {
    let statuses = stage.statuses().await;
    let has_it = |node| (statuses.get(node)).is_some_and(|it| it.final_height >= height);
    nodes.iter().all(has_it)
}

/// Gives the fixed program to a node whose operator has not voided the step. It either fetches the
/// voided block, or applies the step, which no longer panics, and stops because its block differs.
async fn fix_without_voiding(stage: &mut Stage, node: usize, height: u64) -> Result<()> {
    stage.kill_node(node);
    stage.start_node(node)?;
    let has_stopped = until(STEP_LIMIT, "the node to go on or stop", async || {
        if stage.node(node).context("it runs")?.ended()?.is_some() {
            return Ok(Some(true));
        }
        Ok(is_final_at(stage, &[node], height).await.then_some(false))
    })
    .await?;
    if !has_stopped {
        return stage.is_sound(height).await;
    }
    let log = std::fs::read_to_string(stage.node_log(node))?;
    ensure!(log.contains(&format!("block {height} differs")), "{log}");
    Ok(())
}

#[tokio::test]
#[ignore = "starts processes"]
async fn an_action_and_a_deadline_that_panic_are_voided_and_the_blocks_replay() -> Result<()> {
    let mut stage = Stage::init(Options::default()).await?;
    let file = stage.dir().join("genesis.json");
    let mut genesis: Value = serde_json::from_slice(&std::fs::read(&file)?)?;
    genesis["policy"]["quote_ms"] = json!(15_000);
    std::fs::write(file, genesis.to_string())?;
    stage.start().await?;

    plant(&mut stage, "member/boom")?;
    stage.nodes_ready().await?;
    let operator = Signer::new(&stage, "operator").await?;
    let key = hex::encode(Identity::generate()?.public_key());
    let member = json!({"member": {"id": "boom", "key": key, "status": "Active"}});
    let action = operator.sign("member.set", &member)?;
    operator.submit(action.clone(), v1::Stage::Received).await?;
    let id = hex::encode(action::action_id(&action));
    let (_, step) = void(&mut stage, &ALL, "member/boom").await?;
    ensure!(step == format!("action/member.set/{id}"), "{step}");
    let code = outcome(&stage, &action).await?;
    ensure!(code == "action.voided", "{code}");

    // The quote reads the same row as its deadline, so every node must have it before the fault.
    stage.sells().await?;
    let quote = stage.quote(SLOT_SATS).await?;
    until(STEP_LIMIT, "every node to have the quote", async || {
        let height = Stage::height_of(&quote);
        Ok(is_final_at(&stage, &ALL, height).await.then_some(()))
    })
    .await?;
    let row = format!("vend/{}", quote.id);
    plant(&mut stage, &row)?;
    let (height, step) = void(&mut stage, &[0, 1, 2], &row).await?;
    ensure!(step.starts_with("deadline/"), "{step}");
    fix_without_voiding(&mut stage, 3, height).await?;

    // With the fault fixed, a node without data replays the blocks, and so does an audit.
    stage.kill_nodes(&ALL);
    std::fs::remove_dir_all(stage.node_dir(3).join("data"))?;
    for node in 0..3 {
        stage.start_node(node)?;
    }
    stage.nodes_ready().await?;
    stage.sells().await?;
    let vend = stage.vend(SLOT_SATS).await?;
    stage.comes_back(3, &vend).await?;
    stage.cli().line("audit").await?;
    stage.end().await
}
