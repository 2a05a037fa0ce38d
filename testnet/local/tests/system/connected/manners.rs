//! How a connection behaves: many calls at once, deadlines, and what is no call.

use std::{
    collections::BTreeSet,
    io::{Read, Write},
    net::TcpStream,
};

use anyhow::{Context, Result, ensure};
use dctrl_proto::v1::{GetActionRequest, SocketCall, Stage};
use dctrl_testnet::{
    socket::{Kind, Listeners, Socket},
    web,
};
use prost::Message;
use serde_json::{Value, json};

use super::Testbed;
use crate::ways::{KINDS, words};

pub(super) fn all(testbed: &Testbed) -> Result<()> {
    let listeners = &testbed.listeners[0];
    for kind in KINDS {
        pipelined(listeners, kind)
            .and_then(|()| timeout(listeners, kind))
            .and_then(|()| no_calls(listeners, kind))
            .with_context(|| format!("{kind:?}"))?;
    }
    of_browsers(testbed)?;
    let mut plain = TcpStream::connect(listeners.address(Kind::Frames))?;
    plain.write_all(b"GET / HTTP/1.1\r\n\r\n")?;
    drop(plain.read_to_end(&mut Vec::new()));
    log_has(testbed, "does not agree on TLS")
}

fn log_has(testbed: &Testbed, words: &str) -> Result<()> {
    let has =
        || std::fs::read_to_string(testbed.stage.node_log(0)).is_ok_and(|log| log.contains(words));
    let found = (0..100).any(|_| {
        has() || {
            std::thread::sleep(dctrl_testnet::POLL);
            false
        }
    });
    ensure!(found, "the log does not say {words:?}");
    Ok(())
}

fn call(id: u64, method: &str) -> SocketCall {
    SocketCall {
        id,
        method: method.to_owned(),
        ..SocketCall::default()
    }
}

/// The next answer is the last of this call, with this refusal or none.
fn ends(socket: &mut Socket, id: u64, expected: &str) -> Result<()> {
    let answer = socket.hear()?;
    let said = answer.refusal.as_ref().map(words).unwrap_or_default();
    ensure!(
        (answer.id, answer.more, said.as_str()) == (id, false, expected),
        "{answer:?}, not {expected:?} for {id}"
    );
    Ok(())
}

/// More than the node has open at one time.
fn pipelined(listeners: &Listeners, kind: Kind) -> Result<()> {
    let (mut socket, mut open) = (listeners.open(kind)?, (1..=500).collect::<BTreeSet<u64>>());
    open.iter()
        .try_for_each(|id| socket.send(&call(*id, "ListProducts"), &Value::Null))?;
    while !open.is_empty() {
        let answer = socket.hear()?;
        ensure!(
            open.remove(&answer.id) && answer.reply.is_some(),
            "{answer:?}"
        );
    }
    socket.send(&call(1, "Nothing"), &Value::Null)?;
    ends(&mut socket, 1, "NOTFOUND socket.method")?;
    socket.send(
        &SocketCall {
            request: vec![0xff],
            ..call(1, "ListProducts")
        },
        &json!({"limt": 1}),
    )?;
    ends(&mut socket, 1, "INVALID socket.request")?;
    // As long as an action can be.
    socket.send(
        &SocketCall {
            token: "x".repeat(200_000),
            ..call(1, "Ping")
        },
        &Value::Null,
    )?;
    ends(&mut socket, 1, "")
}

fn timeout(listeners: &Listeners, kind: Kind) -> Result<()> {
    let mut socket = listeners.open(kind)?;
    let never = GetActionRequest {
        action_id: vec![0; 32],
        wait_for: Stage::Final.into(),
        timeout_ms: 100_000,
        ..GetActionRequest::default()
    };
    let waiting = |id, timeout_ms| SocketCall {
        request: never.encode_to_vec(),
        timeout_ms,
        ..call(id, "GetAction")
    };
    let cancel = SocketCall {
        cancel: true,
        ..call(1, "")
    };
    socket.send(&waiting(1, 0), &json!(never))?;
    socket.send(&waiting(2, 20), &json!(never))?;
    ends(&mut socket, 2, "UNAVAILABLE wait.timeout")?;
    socket.send(&cancel, &Value::Null)?;
    ends(&mut socket, 1, "ABORTED call.cancelled")?;
    socket.send(&cancel, &Value::Null)?;
    socket.send(&call(3, "Ping"), &Value::Null)?;
    ends(&mut socket, 3, "")?;
    socket.send(&waiting(4, 0), &json!(never))?;
    socket.send(&call(4, "Ping"), &Value::Null)?;
    ends(&mut socket, 0, "INVALID socket.call")
}

fn no_calls(listeners: &Listeners, kind: Kind) -> Result<()> {
    let too_long = vec![b' '; (256 << 10) + 1];
    for (bytes, rule, code) in [
        (&b""[..], "call", 1007),
        (b"\xff\xff{", "call", 1007),
        (&too_long, "length", 1009),
    ] {
        let mut socket = listeners.open(kind)?;
        socket.say(bytes)?;
        ends(&mut socket, 0, &format!("INVALID socket.{rule}"))?;
        let closed = socket.hear().err().context("it stays open")?.to_string();
        ensure!(
            kind == Kind::Frames || closed == format!("closed with {code}"),
            "{closed}"
        );
    }
    // Half of a frame holds nobody else up.
    let mut half = listeners.open(kind)?;
    half.write(if kind == Kind::Frames {
        &[0, 0, 0, 9, 1]
    } else {
        &[0x82, 0x89, 0, 0, 0]
    })?;
    let mut other = listeners.open(kind)?;
    other.send(&call(1, "Ping"), &Value::Null)?;
    ends(&mut other, 1, "")
}

fn of_browsers(testbed: &Testbed) -> Result<()> {
    let listeners = &testbed.listeners[0];
    let mut socket = listeners.open(Kind::Binary)?;
    // The text `{}`, under a mask of zeros.
    socket.write(b"\x81\x82\0\0\0\0{}")?;
    ends(&mut socket, 0, "INVALID socket.kind")?;
    ensure!(
        socket
            .hear()
            .is_err_and(|closed| closed.to_string() == "closed with 1003")
    );
    for node in [0, 1] {
        listeners.open_from(
            Kind::Json,
            Some(testbed.stage.pages_url(node).trim_end_matches('/')),
        )?;
    }
    for origin in ["https://example.org", "null", "http://127.0.0.1"] {
        let refused = listeners
            .open_from(Kind::Json, Some(origin))
            .err()
            .context(origin)?;
        ensure!(refused.to_string().contains("403"), "{refused}");
    }
    let (status, _) = web::stream(
        "GET",
        &format!("{}api/v1/socket", testbed.stage.pages_url(0)),
        &[],
        "",
    )?;
    ensure!(status == 426, "{status}");
    Ok(())
}
