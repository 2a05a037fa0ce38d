//! Find out who answers at a node's port, or why nobody does, for `dctrl federation check`.
//! This is a minimal client of ZMTP 3 (RFC 23) with CURVE (RFC 26); `dryoc` does the encryption.
//!
//! [`start_handshake`] runs the first half of the handshake. It proves the server has the expected
//! key and needs no key of our own. [`Welcome::enter`] runs the second half, in which the server
//! admits or refuses our key.
//!
//! The crate `zmq` is not used, because libzmq cannot stop after the first half or report that it
//! succeeded. Without a key that the node admits, it could not confirm a port at all. Its monitor
//! also shows the same events for a node that refuses our key as for another program that stays
//! silent, and the same for a node with the wrong key as for another program that hangs up. The
//! check gives different advice in each of these cases.
//!
//! Deliberately absent: sockets that last, subscriptions, and messages in parts.

mod boxes;
mod frames;
mod silence;

use std::time::Duration;

use dctrl_auth::{Identity, curve_public_of};
use tokio::net::TcpStream;

use self::{
    boxes::{SecretBox, long_nonce, random, short_nonce},
    frames::{Frame, greet, read, write},
};
pub(crate) use silence::Silence;

/// What a step may take, at most.
const TIMEOUT: Duration = Duration::from_secs(4);

/// Number of the first box on each way.
const FIRST: u64 = 1;

/// Bytes of a cookie, which the server wants back.
const COOKIE_BYTES: usize = 96;

/// The owner of the expected key has answered.
#[derive(Debug)]
pub(crate) struct Welcome {
    stream: TcpStream,
    /// Ours, for this connection only.
    passing: [u8; 32],
    /// Of the server, for this connection only.
    server_passing: [u8; 32],
    server: [u8; 32],
    cookie: Vec<u8>,
}

/// We were let in.
#[derive(Debug)]
pub(crate) struct Session {
    stream: TcpStream,
    secret: SecretBox,
    number: u64,
}

/// Connects to `tcp://host:port`, and has the owner of the key `server` answer.
///
/// # Errors
/// Who answers there instead, or why nobody does.
pub(crate) async fn start_handshake(endpoint: &str, server: &[u8; 32]) -> Result<Welcome, Silence> {
    let address = endpoint.strip_prefix("tcp://").unwrap_or(endpoint);
    let connected = tokio::time::timeout(TIMEOUT, TcpStream::connect(address)).await;
    let stream = connected.map_err(|_| Silence::NoAnswer)??;
    let welcomed = tokio::time::timeout(TIMEOUT, hello(stream, server)).await;
    // Whoever accepts a connection and says nothing is no node.
    welcomed.map_err(|_| Silence::Stranger)?
}

async fn hello(mut stream: TcpStream, server: &[u8; 32]) -> Result<Welcome, Silence> {
    greet(&mut stream).await?;
    let passing = random()?;
    let secret = SecretBox::between(server, &passing)?;
    let mut body = vec![1, 0];
    body.resize(2 + 72, 0);
    body.extend(curve_public_of(&passing));
    body.extend(FIRST.to_be_bytes());
    body.extend(secret.seal(&short_nonce(b"CurveZMQHELLO---", FIRST), &[0; 64]));
    write(&mut stream, &Frame::command("HELLO", &body)).await?;
    // It cannot open what was sealed for somebody else, and goes.
    let answer = read(&mut stream).await.map_err(|_| Silence::OtherKey)?;
    let body = answer.named("WELCOME").ok_or(Silence::OtherKey)?;
    let (nonce, sealed) = body.split_at_checked(16).ok_or(Silence::Stranger)?;
    let opened = secret.open(&long_nonce(b"WELCOME-", nonce), sealed);
    let opened = opened.ok_or(Silence::OtherKey)?;
    let (passing_of_server, cookie) = opened.split_first_chunk().ok_or(Silence::Stranger)?;
    if cookie.len() != COOKIE_BYTES {
        return Err(Silence::Stranger);
    }
    Ok(Welcome {
        stream,
        passing,
        server_passing: *passing_of_server,
        server: *server,
        cookie: cookie.to_vec(),
    })
}

impl Welcome {
    /// Shows who we are, as a DEALER.
    ///
    /// # Errors
    /// [`Silence::Shut`] if our key is not let in.
    pub(crate) async fn enter(self, who: &Identity) -> Result<Session, Silence> {
        let entered = tokio::time::timeout(TIMEOUT, self.initiate(who)).await;
        entered.map_err(|_| Silence::Shut)?
    }

    async fn initiate(mut self, who: &Identity) -> Result<Session, Silence> {
        let secret = SecretBox::between(&self.server_passing, &self.passing)?;
        let nonce: [u8; 16] = random()?;
        let vouched = [curve_public_of(&self.passing), self.server].concat();
        let vouch = SecretBox::between(&self.server_passing, &who.curve_secret())?
            .seal(&long_nonce(b"VOUCH---", &nonce), &vouched);
        let mut shown = who.curve_public().to_vec();
        shown.extend(nonce);
        shown.extend(vouch);
        shown.extend(frames::property("Socket-Type", b"DEALER"));
        shown.extend(frames::property("Identity", b""));
        let mut body = std::mem::take(&mut self.cookie);
        body.extend(FIRST.to_be_bytes());
        body.extend(secret.seal(&short_nonce(b"CurveZMQINITIATE", FIRST), &shown));
        write(&mut self.stream, &Frame::command("INITIATE", &body)).await?;
        let answer = read(&mut self.stream).await.map_err(|_| Silence::Shut)?;
        let ready = answer.named("READY").ok_or(Silence::Shut)?;
        let opened = secret.open_numbered(b"CurveZMQREADY---", ready);
        opened.ok_or(Silence::Stranger)?;
        Ok(Session {
            stream: self.stream,
            secret,
            number: FIRST,
        })
    }
}

impl Session {
    /// Sends a message of one part, and gives the next one that comes.
    ///
    /// # Errors
    /// None came.
    pub(crate) async fn ask(&mut self, message: &[u8]) -> Result<Vec<u8>, Silence> {
        let answered = tokio::time::timeout(TIMEOUT, self.exchange(message)).await;
        answered.map_err(|_| Silence::NoAnswer)?
    }

    async fn exchange(&mut self, message: &[u8]) -> Result<Vec<u8>, Silence> {
        self.number += 1;
        // The flags of the message: its last part.
        let plain = [&[0], message].concat();
        let mut body = self.number.to_be_bytes().to_vec();
        let nonce = short_nonce(b"CurveZMQMESSAGEC", self.number);
        body.extend(self.secret.seal(&nonce, &plain));
        write(&mut self.stream, &Frame::message("MESSAGE", &body)).await?;
        loop {
            let frame = read(&mut self.stream).await?;
            let Some(body) = frame.named("MESSAGE") else {
                continue;
            };
            let opened = self.secret.open_numbered(b"CurveZMQMESSAGES", body);
            let opened = opened.ok_or(Silence::Stranger)?;
            // Commands, such as a heartbeat, are sealed as messages are.
            if let [0, answer @ ..] = opened.as_slice() {
                return Ok(answer.to_vec());
            }
        }
    }
}

#[cfg(test)]
mod tests;
