//! Four nodes could send one webhook, and its receiver has good and bad days.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};
use dctrl_testnet::{NODE_NAMES, until, web};
use serde_json::{Value, json};

use super::{
    Testbed,
    examples::Examples,
    receiver::{Receiver, SILENT},
};
use crate::stage::STEP_LIMIT;

pub(super) async fn all(
    testbed: &mut Testbed,
    receiver: &Receiver,
    examples: &Examples,
) -> Result<()> {
    let cli = testbed.stage.cli();
    let set = format!(
        "webhooks set alpha books --url http://{}/hook --topic message.*",
        receiver.address
    );
    let made = cli.line(&set).await?;
    let post = async |text: &str| cli.line(&format!("messages post alpha {text}")).await;
    let hook_is = async |what: &str, holds: fn(&Value) -> bool| {
        until(
            STEP_LIMIT,
            format!("the webhook to be {what}"),
            async || {
                Ok(
                    Some(cli.line("webhooks list alpha").await?["webhooks"][0].take())
                        .filter(holds),
                )
            },
        )
        .await
    };

    receiver.posts().answers.extend([204, 503]);
    for text in ["a", "b", "c", "private --to operator", "d"] {
        post(text).await?;
    }
    hook_is("through", |hook| hook["delivered"] == 4).await?;

    receiver.posts().answers.push_back(410);
    post("e").await?;
    hook_is("paused", |hook| hook["paused"] == true).await?;
    post("f").await?;
    overview_says(testbed, "Paused (the receiver answers 410)")?;
    let replaced = cli.line("webhooks set alpha books --new-secret").await?;
    cli.line("webhooks resume alpha books").await?;
    hook_is("through", |hook| hook["delivered"] == 6).await?;

    receiver.posts().answers.push_back(SILENT);
    post("g").await?;
    until(STEP_LIMIT, "it to arrive", async || {
        Ok(receiver.posts().answers.is_empty().then_some(()))
    })
    .await?;
    let sender = hook_is("taken", |hook| hook["taken"] == true).await?["sender"].take();
    testbed.stage.kill_node(
        NODE_NAMES
            .iter()
            .position(|name| sender == *name)
            .context("no such node")?,
    );
    post("h").await?;
    hook_is("sent by a successor", |hook| hook["delivered"] == 8).await?;

    let posts = receiver.posts().all.clone();
    assess(&posts)?;
    // The secret was replaced after six posts. From then on the receiver may have either.
    for (set, from) in [(made, 0), (replaced, 6)] {
        let heard = json!({"secret": set["secret"], "posts": posts[from..]});
        examples.verifies(&heard).await?;
    }
    Ok(())
}

fn overview_says(testbed: &Testbed, words: &str) -> Result<()> {
    let token = testbed.token(&testbed.operator);
    let (_, admin) = web::stream(
        "GET",
        &format!("{}desk", testbed.stage.pages_url(0)),
        &[("authorization", &token)],
        "",
    )?;
    ensure!(
        std::io::read_to_string(admin)?.contains(words),
        "the overview does not say {words:?}"
    );
    Ok(())
}

/// Each is taken once and in order, and has one id, whoever sends it and how often.
fn assess(posts: &[Value]) -> Result<()> {
    let (mut seen, mut ids) = (Vec::new(), BTreeMap::new());
    for post in posts {
        let body: Value = serde_json::from_str(post["body"].as_str().context("no body")?)?;
        let text = body["data"]["event"]["message"]["text"]
            .as_str()
            .context("no message")?
            .to_owned();
        ensure!(body["type"] == "message", "{body}");
        seen.push(format!("{text} {}", post["status"]));
        ensure!(
            *ids.entry(post["headers"]["webhook-id"].to_string())
                .or_insert(text.clone())
                == text
        );
    }
    let seen = seen.join(", ");
    ensure!(ids.len() == 8, "{ids:?}");
    ensure!(
        seen == "a 204, b 503, b 204, c 204, d 204, e 410, e 204, f 204, g 0, g 204, h 204",
        "{seen}"
    );
    Ok(())
}
