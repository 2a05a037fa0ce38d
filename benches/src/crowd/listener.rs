//! What idle, malformed and honest is at each listener of one node on this machine.

use std::{any::Any, fs, io::Write, net::TcpStream};

use anyhow::{Context, Result, ensure};
use clap::ValueEnum;
use dctrl_proto::v1::{ListRequest, SocketCall};
use dctrl_testnet::{
    Grpc,
    socket::{Kind, Listeners},
};
use serde_json::Value;

/// How a client of HTTP/2 begins, with its settings.
const PREFACE: &[u8] = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\x04\0\0\0\0\0";

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(super) enum Listener {
    Websocket,
    Frames,
    Grpc,
    Door,
    Bus,
    Gossip,
}

#[derive(Clone)]
pub(super) struct Node {
    /// Of its process.
    pub(super) id: u32,
    /// Gossip, bus, RPC and gRPC.
    pub(super) ports: [u16; 4],
    pub(super) listeners: Listeners,
    pub(super) grpc: Grpc,
    pub(super) runtime: tokio::runtime::Handle,
}

impl Listener {
    fn kind(self) -> Option<Kind> {
        match self {
            Self::Websocket => Some(Kind::Binary),
            Self::Frames => Some(Kind::Frames),
            _ => None,
        }
    }
}

impl Node {
    /// Open files, and KiB of memory.
    pub(super) fn usage(&self) -> Result<(usize, u64)> {
        let status = fs::read_to_string(format!("/proc/{}/status", self.id))?;
        let kib = status.lines().find_map(|line| {
            line.strip_prefix("VmRSS:")?
                .trim()
                .strip_suffix(" kB")?
                .parse()
                .ok()
        });
        Ok((
            fs::read_dir(format!("/proc/{}/fd", self.id))?.count(),
            kib.context("the kernel does not tell")?,
        ))
    }

    fn bare(&self, listener: Listener) -> Result<TcpStream> {
        let [gossip, bus, door, grpc] = self.ports;
        let port = match listener {
            Listener::Gossip => gossip,
            Listener::Bus => bus,
            Listener::Door => door,
            _ => grpc,
        };
        let mut stream = TcpStream::connect(("127.0.0.1", port))?;
        if listener == Listener::Grpc {
            stream.write_all(PREFACE)?;
        }
        Ok(stream)
    }

    /// As far in as a stranger gets; it is open until this is dropped.
    pub(super) fn idle(&self, listener: Listener) -> Result<Box<dyn Any>> {
        Ok(match listener.kind() {
            Some(kind) => Box::new(self.listeners.open(kind)?),
            None => Box::new(self.bare(listener)?),
        })
    }

    /// In turns: too long, empty, garbage, and cut off.
    pub(super) fn malformed(&self, listener: Listener, number: u32) -> Result<()> {
        let Some(kind) = listener.kind() else {
            let all: [&[u8]; 4] = [&[0xff; 64], &[0; 64], b"GET / HTTP/1.1\r\n\r\n", &[0, 0, 9]];
            return Ok(self.bare(listener)?.write_all(all[number as usize % 4])?);
        };
        let mut socket = self.listeners.open(kind)?;
        match (number % 4, kind) {
            (0, Kind::Frames) => socket.write(&[0xff; 4])?,
            (0, _) => socket.write(b"\x82\xff\0\0\0\x01\0\0\0\0\0\0\0\0")?,
            (1, _) => socket.say(&[])?,
            (2, _) => socket.say(&[0xff; 64])?,
            _ => return socket.write(&[0]),
        }
        let answer = socket.hear()?;
        ensure!(answer.id == 0 && answer.refusal.is_some(), "{answer:?}");
        Ok(())
    }

    /// Lists the products: at the listener itself, or over gRPC if that is one of ZeroMQ.
    pub(super) fn honest(&self, listener: Listener) -> Result<Box<dyn FnMut() -> Result<()>>> {
        let Some(kind) = listener.kind() else {
            let (mut grpc, runtime) = (self.grpc.clone(), self.runtime.clone());
            return Ok(Box::new(move || {
                Ok(runtime
                    .block_on(grpc.list_products(ListRequest::default()))
                    .map(drop)?)
            }));
        };
        let mut socket = self.listeners.open(kind)?;
        let call = SocketCall {
            id: 1,
            method: "ListProducts".to_owned(),
            ..SocketCall::default()
        };
        Ok(Box::new(move || {
            socket.send(&call, &Value::Null)?;
            socket
                .hear()?
                .reply
                .map(drop)
                .context("an honest call is refused")
        }))
    }
}
