//! Somebody has a copy of an agent's disk.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use dctrl_proto::v1::{GetFacts, door_request::Request};
use dctrl_testnet::web;
use serde_json::json;

use super::{
    cast::{Cast, Who::Machine},
    streams,
    traps::answered,
};
use crate::stage::Stage;
use crate::ways::rpc_socket::{RpcSocket, socket};

/// The bus drops a key within this time after its node has applied the revocation.
const REVOKED_WITHIN: Duration = Duration::from_secs(2);

/// The topics of all that has come.
fn heard(bus: &zmq::Socket) -> Vec<String> {
    let frames = std::iter::from_fn(|| bus.recv_multipart(zmq::DONTWAIT).ok());
    frames
        .map(|parts| {
            String::from_utf8_lossy(&parts[0])
                .trim_end_matches('\0')
                .to_owned()
        })
        .collect()
}

fn records_request(topic: &str) -> Request {
    Request::GetFacts(GetFacts {
        topics: vec![topic.to_owned()],
        ..GetFacts::default()
    })
}

fn quote(machine: &str) -> serde_json::Value {
    json!({"machine_id": machine, "slot": "A1"})
}

async fn opens_its_own_machine_only(
    stage: &Stage,
    cast: &Cast,
    rpc_socket: &RpcSocket,
) -> Result<()> {
    for command in [
        "key new keys/m10.key",
        "machines set m10 --site alpha --public-key keys/m10.key",
        "tab cash alice --sats 5000 --reason cash",
        "slots restock --machine m1 --slot A3 --added 1",
    ] {
        stage.cli().line(command).await?;
    }
    let on_tab = json!({"machine_id": "m1", "slot": "A1", "member_id": "alice", "from_tab": true});
    for (body, expected) in [
        (quote("m1"), ""),
        (quote("m10"), "DENIED machine.own"),
        (on_tab, "DENIED vend.tab"),
    ] {
        answered(cast, &cast.sign(Machine, "vend.quote", &body)?, expected).await?;
    }
    ensure!(
        rpc_socket
            .ask(records_request("machine.m1.status"))?
            .is_empty()
    );
    for topic in [
        "machine.m10.status",
        "vend.m10",
        "tab",
        "member",
        "role",
        "invitation",
        "payout",
    ] {
        ensure!(
            rpc_socket.ask(records_request(topic))? == "DENIED topic.denied",
            "{topic}"
        );
    }
    Ok(())
}

pub(super) async fn disk(stage: &Stage, cast: &Cast) -> Result<()> {
    let (cli, key, node) = (stage.cli(), &cast.keys[&Machine], &cast.genesis.nodes[1]);
    let (bus, rpc_socket) = (
        socket(zmq::SUB, node, &node.bus_endpoint, key)?,
        RpcSocket::open(node, key)?,
    );
    bus.set_subscribe(b"")?;
    bus.recv_multipart(0)?;
    let token = streams::token(stage, Machine).await?;
    let stream = streams::follow(stage, &token).await?;
    opens_its_own_machine_only(stage, cast, &rpc_socket).await?;
    let tabs = || {
        web::ask(
            "GET",
            &format!("{}tabs", cast.ways.rest),
            &[("authorization", &token)],
            "",
        )
    };
    ensure!(tabs()?.body["tabs"] == json!([]));
    stage
        .is_sound(stage.client()?.status().await?.height)
        .await?;

    cli.line("machines revoke m1").await?;
    let revoked_by = stage.client()?.status().await?.height;
    // A stream that stayed open would report this.
    cli.line("slots restock --machine m1 --slot A3 --added 1")
        .await?;
    let streamed = std::io::read_to_string(stream)?;
    ensure!(streamed.contains("reader.unknown"));
    let mut ids = streamed.lines().filter_map(|it| it.strip_prefix("id: "));
    let (last_height, _) = (ids.next_back())
        .and_then(|id| id.split_once('.'))
        .context("the stream had no event")?;
    ensure!(last_height.parse::<u64>()? < revoked_by, "{streamed}");
    ensure!(!streamed.contains("machine.m10") && !streamed.contains("alice"));
    // The time is what is promised, so it is waited for.
    tokio::time::sleep(REVOKED_WITHIN).await;
    let before = heard(&bus);
    let is_foreign = |topic: &String| topic.contains("m10") || topic == "tab";
    ensure!(
        before.contains(&"slot.m1".to_owned()) && !before.iter().any(is_foreign),
        "{before:?}"
    );
    cli.line("slots restock --machine m1 --slot A3 --added 1")
        .await?;
    answered(
        cast,
        &cast.sign(Machine, "vend.quote", &quote("m1"))?,
        "UNAUTH action.key",
    )
    .await?;
    ensure!(tabs()?.status == 401);
    ensure!(
        !rpc_socket
            .ask(records_request("machine.m1.status"))
            .is_ok_and(|said| said.is_empty())
    );
    // A node announces its tip each second.
    ensure!(bus.poll(zmq::POLLIN, 1500)? == 0, "{:?}", heard(&bus));
    Ok(())
}
