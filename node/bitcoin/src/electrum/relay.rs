//! A loopback relay for a library whose Electrum client is incomplete.
//!
//! ldk-node's client asks its first question without agreeing on a version, which ElectrumX refuses,
//! and it cannot pin a certificate. The relay does both for it, and passes everything else on.

use std::{
    io::{self, Read, Write},
    net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream},
    os::fd::AsRawFd,
    sync::Arc,
    thread,
    time::Duration,
};

use serde_json::{Value, json};

use super::{
    ElectrumConfig,
    connection::{CHUNK_BYTES, Endpoint},
    session::{FILL_HEADERS, LINE_BYTES_MAX},
};

/// ldk-node uses two at a time.
const CONNECTIONS_MAX: usize = 8;
/// The id of the relay's own requests, whose answers the client never sees.
const OWN_ID: &str = "dctrl-relay";
/// Servers end a connection that is silent for so long anyway.
const IDLE_MS_MAX: i64 = 10 * 60 * 1000;

/// Starts a relay to this server, which runs until the process ends. Returns its address.
///
/// # Errors
/// If no port can be bound.
pub fn relay(config: ElectrumConfig) -> io::Result<SocketAddr> {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
    let (address, config) = (listener.local_addr()?, Arc::new(config));
    thread::spawn(move || {
        for client in listener.incoming().flatten() {
            // Each connection holds one reference.
            if Arc::strong_count(&config) <= CONNECTIONS_MAX {
                let config = Arc::clone(&config);
                thread::spawn(move || {
                    if let Err(error) = forward(client, &config) {
                        tracing::debug!(%error, "a relayed Electrum connection has ended");
                    }
                });
            }
        }
    });
    Ok(address)
}

fn request(method: &str, params: &Value) -> String {
    json!({"jsonrpc": "2.0", "id": OWN_ID, "method": method, "params": params}).to_string() + "\n"
}

fn contains(line: &[u8], word: &str) -> bool {
    line.windows(word.len()).any(|part| part == word.as_bytes())
}

fn forward(mut client: TcpStream, config: &ElectrumConfig) -> io::Result<()> {
    let mut server = Endpoint::new(config)
        .and_then(Endpoint::connect)
        .map_err(io::Error::other)?;
    client.set_nodelay(true)?;
    server.send(request("server.version", &json!(["dctrl", "1.4"])).as_bytes())?;
    // Whether the server holds short answers back, once it has said who it is.
    let mut pads = None;
    let (mut received, mut chunk) = (Vec::new(), vec![0; CHUNK_BYTES]);
    loop {
        let mut sockets = [server.socket(), &client]
            .map(|it| zmq::PollItem::from_fd(it.as_raw_fd(), zmq::POLLIN));
        let polled = if pads.is_some() {
            &mut sockets[..]
        } else {
            &mut sockets[..1]
        };
        if zmq::poll(polled, IDLE_MS_MAX)? == 0 {
            return Ok(());
        }
        let [from_server, from_client] = sockets.map(|it| it.is_readable() || it.is_error());
        if from_server {
            let mut searched = received.len();
            server.receive(&mut received, Duration::from_millis(1))?;
            while let Some(end) = received[searched..].iter().position(|byte| *byte == b'\n') {
                let line: Vec<u8> = received.drain(..=searched + end).collect();
                searched = 0;
                if contains(&line, OWN_ID) {
                    pads.get_or_insert(contains(&line, "ElectrumX"));
                } else {
                    client.write_all(&line)?;
                }
            }
            if received.len() > LINE_BYTES_MAX {
                return Err(io::Error::other("the server's answer is too long"));
            }
        }
        if from_client {
            let count = client.read(&mut chunk)?;
            if count == 0 {
                return Ok(());
            }
            let mut asked = chunk[..count].to_vec();
            if pads == Some(true) && asked.ends_with(b"\n") {
                asked
                    .extend(request("blockchain.block.headers", &json!([0, FILL_HEADERS])).bytes());
            }
            server.send(&asked)?;
        }
    }
}
