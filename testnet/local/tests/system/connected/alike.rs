//! Every query and every action over all transports, and the whole answers compared.

use anyhow::{Context, Result, bail, ensure};
use dctrl_proto::action::{ACTIONS, Role};
use dctrl_testnet::SLOT_SATS;
use serde_json::{Value, json};

use super::Testbed;
use crate::{
    access::expected::QUERIES,
    ways::{ASKING, Question, Said, Way, Ways, submission, verdict},
};

/// Blocks go on, so the state may change between two transports.
const TRIES: usize = 20;

pub(super) async fn all(testbed: &Testbed) -> Result<()> {
    let node = testbed.key("node-1/node.key")?;
    let ways = Ways::open(
        &testbed.stage,
        testbed.listeners[0].clone(),
        &testbed.genesis.nodes[0],
        &node,
    )
    .await?;
    let vend = testbed.stage.vend(SLOT_SATS).await?;
    let found = [
        ("GetVend", json!({"id": vend.id})),
        ("GetTab", json!({"member_id": "alice"})),
        ("GetProduct", json!({"id": "club-mate"})),
        ("Follow", json!({"topics": ["vend."]})),
        (
            "Inbox",
            json!({"site_id": "alpha", "topics": ["vend.*"], "prove": true}),
        ),
        ("Search", json!({"query": "mate"})),
    ];
    let token = testbed.token(&testbed.operator);
    for (method, request) in &found {
        let said = agreed(
            &ways,
            &Question::new(method, request, Some(&token)).first(2),
        )
        .await?;
        said.with_context(|| method.to_owned())?;
    }
    for (method, request, _) in QUERIES {
        let request = serde_json::from_str(request)?;
        for token in [Some(token.as_str()), None] {
            drop(agreed(&ways, &Question::new(method, &request, token).first(0)).await?);
        }
    }
    actions(testbed, &ways).await
}

/// What all transports say.
async fn agreed(ways: &Ways, question: &Question<'_>) -> Result<Said> {
    let mut all = Vec::new();
    for _ in 0..TRIES {
        all.clear();
        for &way in ASKING {
            let said = ways
                .ask(way, question)
                .await
                .with_context(|| format!("{} {way:?}", question.method))?;
            all.push(steady(said)?);
        }
        if all.iter().all(|one| *one == all[0]) {
            return Ok(all.swap_remove(0));
        }
    }
    bail!("{} is answered in several ways: {all:#?}", question.method)
}

/// Without what differs from one moment to the next. REST has no success with a refusal in it.
fn steady(mut said: Said) -> Result<Said> {
    for reply in said.iter_mut().flatten() {
        if reply["stage"] == "Refused" {
            return Ok(Err(serde_json::from_value(
                reply["receipt"]["refusal"].take(),
            )?));
        }
        if reply.get("undecided_events").is_some() {
            (reply["peers"], reply["actors"], reply["clock_ms"]) =
                (Value::Null, Value::Null, Value::Null);
        }
    }
    Ok(said)
}

/// Each action's example. Another transport carries it each time, and all are asked about it.
async fn actions(testbed: &Testbed, ways: &Ways) -> Result<()> {
    let (node, machine) = (
        testbed.key("node-1/node.key")?,
        testbed.key("machine-m1/agent.key")?,
    );
    let mut carried_out = 0;
    for (action, &first) in ACTIONS.iter().zip(ASKING.iter().cycle()) {
        let key = match action.signers {
            // The nodes stay who they are.
            [Role::Node] if !action.name.starts_with("node.") => &node,
            [Role::Machine] => &machine,
            _ => &testbed.operator,
        };
        let body = serde_json::from_str(&action.example.replace("cellar", "alpha"))?;
        let signed = testbed.sign(key, action.name, &body)?;
        let expected = ways.submit(first, &signed).await?;
        let said = agreed(ways, &Question::new("Submit", &submission(&signed), None))
            .await
            .context(action.name)?;
        let all = [verdict(&said)?, ways.submit(Way::RpcSocket, &signed).await?];
        ensure!(
            all.iter().all(|one| *one == expected),
            "{}: {expected:?} over {first:?}, then {all:?}",
            action.name
        );
        carried_out += usize::from(expected.is_empty());
    }
    ensure!(
        carried_out >= 25,
        "only {carried_out} examples were carried out"
    );
    Ok(())
}
