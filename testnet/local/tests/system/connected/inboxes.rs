//! A hundred members at three nodes, two devices of one of them, and a node that starts again.

use anyhow::{Context, Result, ensure};
use dctrl_auth::Identity;
use dctrl_testnet::{socket::Kind, until};
use serde_json::{Value, json};

use super::Testbed;
use crate::{
    stage::STEP_LIMIT,
    ways::{
        KINDS, Question,
        sockets::{Line, read},
        submission, verdict,
    },
};

pub(super) async fn all(testbed: &mut Testbed) -> Result<()> {
    let members = enrol(testbed)?;
    testbed
        .stage
        .is_sound(testbed.stage.client()?.status().await?.height)
        .await?;
    let mut lines = group(testbed, &members)?;
    presence(testbed, &members).await?;
    testbed.stage.node(0).context("no node")?.ask_to_stop();
    let last = lines[0]
        .socket
        .hear()?
        .refusal
        .context("it ends without a word")?;
    ensure!(last.rule == "node.stopping", "{last}");
    drop(lines);
    testbed
        .stage
        .node(0)
        .context("no node")?
        .stopped(STEP_LIMIT)
        .await
        .context("it does not stop")?;
    away(testbed).await
}

/// Hands all in at once.
fn carry_out(testbed: &Testbed, actions: &[(&Identity, &str, Value)]) -> Result<()> {
    let mut line = Line::open(&testbed.listeners[1], Kind::Binary)?;
    for (key, name, body) in actions {
        line.send(&Question::new(
            "Submit",
            &submission(&testbed.sign(key, name, body)?),
            None,
        ))?;
    }
    for _ in actions {
        let answer = line.socket.hear()?;
        let said = answer
            .reply
            .map(|reply| read("Submit", reply))
            .transpose()?;
        let refusal = verdict(&answer.refusal.map_or(Ok(said.into_iter().collect()), Err))?;
        ensure!(refusal.is_empty(), "{}: {refusal}", actions[0].1);
    }
    Ok(())
}

fn enrol(testbed: &Testbed) -> Result<Vec<Identity>> {
    let members: Vec<Identity> = (0..100)
        .map(|_| Identity::generate())
        .collect::<Result<_, _>>()?;
    members[1].save(&testbed.stage.dir().join("keys/m-1.key"))?;
    let (mut set, mut granted) = (Vec::new(), Vec::new());
    for (number, key) in members.iter().enumerate() {
        let id = format!("m-{number}");
        let member = json!({"id": id, "key": hex::encode(key.public_key()), "status": "Active"});
        set.push((&testbed.operator, "member.set", json!({"member": member})));
        granted.push((
            &testbed.operator,
            "site.grant",
            json!({"site_id": "alpha", "member_id": id, "roles": ["restocker"]}),
        ));
    }
    carry_out(testbed, &set)?;
    carry_out(testbed, &granted)?;
    Ok(members)
}

fn item(line: &mut Line) -> Result<Value> {
    let answer = line.socket.hear()?;
    read(
        "Inbox",
        answer
            .reply
            .with_context(|| format!("{:?}", answer.refusal))?,
    )
}

/// The first writes to all, then the operator does: whoever got one twice, or their own, shows it.
fn group(testbed: &Testbed, members: &[Identity]) -> Result<Vec<Line>> {
    let mut lines = Vec::new();
    for (number, key) in members.iter().enumerate() {
        let mut line = Line::open(&testbed.listeners[number % 3], KINDS[number / 3 % 3])?;
        let request = json!({"after": "now", "topics": ["message."]});
        line.send(&Question::new("Inbox", &request, Some(&testbed.token(key))))?;
        ensure!(line.socket.hear()?.more && item(&mut line)?["caught_up"] == true);
        lines.push(line);
    }
    for (key, text) in [(&members[0], "first"), (&testbed.operator, "second")] {
        carry_out(
            testbed,
            &[(
                key,
                "message.post",
                json!({"site_id": "alpha", "group": "restocker", "text": text}),
            )],
        )?;
    }
    for (number, line) in lines.iter_mut().enumerate() {
        for text in &["first", "second"][usize::from(number == 0)..] {
            let item = item(line)?;
            ensure!(
                item["told"]["event"]["message"]["text"] == *text,
                "m-{number}: {item}"
            );
        }
    }
    Ok(lines)
}

async fn presence(testbed: &Testbed, members: &[Identity]) -> Result<()> {
    let cli = testbed.stage.cli();
    let present = async || {
        anyhow::Ok(
            cli.line("present list alpha").await?["member_ids"]
                .as_array()
                .context("no list")?
                .clone(),
        )
    };
    ensure!(present().await?.len() == 100);
    cli.line("present hide --key keys/m-1.key").await?;
    until(STEP_LIMIT, "m-1 to be hidden", async || {
        let all = present().await?;
        Ok((all.len() == 99 && !all.contains(&json!("m-1"))).then_some(()))
    })
    .await?;
    let mut line = Line::open(&testbed.listeners[0], Kind::Json)?;
    for key in [&members[2], &testbed.operator] {
        let said = line.ask(&Question::new(
            "Inbox",
            &json!({"member_id": "m-1"}),
            Some(&testbed.token(key)),
        ))?;
        ensure!(verdict(&said)? == "DENIED reader.role", "{said:?}");
    }
    Ok(())
}

/// The texts that a device of m-1 finds, with its own cursor.
async fn read_inbox(testbed: &Testbed, device: &str) -> Result<Vec<String>> {
    let at = |file: &str| testbed.stage.dir().join(file).display().to_string();
    let words = [
        "inbox",
        "--json",
        "--topic",
        "message.alpha",
        "--key",
        &at("keys/m-1.key"),
        "--cursor",
        &at(device),
    ];
    let text = testbed.stage.cli().run(&words).await?.ok()?;
    let lines: Vec<Value> = text
        .lines()
        .map(serde_json::from_str)
        .collect::<Result<_, _>>()?;
    let (end, events) = lines.split_last().context("no word")?;
    ensure!(end["caught_up"] == true, "{text}");
    events
        .iter()
        .map(|one| {
            Ok(one["event"]["message"]["text"]
                .as_str()
                .with_context(|| text.clone())?
                .to_owned())
        })
        .collect()
}

/// The first node is stopped. The cursor comes from another one.
async fn away(testbed: &mut Testbed) -> Result<()> {
    ensure!(read_inbox(testbed, "phone").await? == ["first", "second"]);
    for line in [
        "third --to m-1",
        "other --to m-2,m-3",
        "staff --group operator",
        "fourth",
    ] {
        testbed
            .stage
            .cli()
            .line(&format!("messages post alpha {line}"))
            .await?;
    }
    let height = testbed.stage.client_of(1).status().await?.final_height;
    testbed.stage.start_node(0)?;
    testbed.stage.nodes_ready().await?;
    until(STEP_LIMIT, "the node to catch up", async || {
        Ok((testbed.stage.client_of(0).status().await?.final_height >= height).then_some(()))
    })
    .await?;
    ensure!(read_inbox(testbed, "phone").await? == ["third", "fourth"]);
    ensure!(read_inbox(testbed, "phone").await?.is_empty());
    ensure!(read_inbox(testbed, "laptop").await? == ["first", "second", "third", "fourth"]);
    Ok(())
}
