//! Frames of ZMTP 3: what goes over the wire before and around the boxes.

use std::io;

use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpStream,
};

use super::silence::Silence;

/// Longest frame that is read, bytes, as every socket of a node has it.
const FRAME_BYTES_MAX: u64 = 1024 * 1024;
/// Bits of a frame's first byte.
const LONG: u8 = 2;
const COMMAND: u8 = 4;
/// Longest body whose length fits into a byte.
const SHORT_BYTES_MAX: usize = 255;

/// One frame.
#[derive(Debug)]
pub(super) struct Frame {
    flags: u8,
    body: Vec<u8>,
}

impl Frame {
    /// A step of the handshake.
    pub(super) fn command(name: &str, body: &[u8]) -> Self {
        let flags = COMMAND;
        Self {
            flags,
            ..Self::message(name, body)
        }
    }

    /// A sealed message.
    pub(super) fn message(name: &str, body: &[u8]) -> Self {
        Self {
            flags: 0,
            body: [&named(name), body].concat(),
        }
    }

    /// What follows the name, if it is this one.
    pub(super) fn named(&self, name: &str) -> Option<&[u8]> {
        self.body.strip_prefix(named(name).as_slice())
    }
}

/// A name behind its length.
fn named(name: &str) -> Vec<u8> {
    let length = u8::try_from(name.len()).unwrap_or(u8::MAX);
    [&[length], name.as_bytes()].concat()
}

/// A line of the metadata that both sides show.
pub(super) fn property(name: &str, value: &[u8]) -> Vec<u8> {
    let length = u32::try_from(value.len()).unwrap_or(u32::MAX);
    [&named(name), &length.to_be_bytes()[..], value].concat()
}

/// Says that we speak ZMTP 3 with CURVE, as a client, and hears the same.
///
/// # Errors
/// Whoever is there does not.
pub(super) async fn greet(stream: &mut TcpStream) -> Result<(), Silence> {
    const MECHANISM: &[u8; 20] = b"CURVE\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0";
    let mut ours = [0; 64];
    (ours[0], ours[9], ours[10]) = (0xff, 0x7f, 3);
    ours[12..32].copy_from_slice(MECHANISM);
    stream.write_all(&ours).await?;
    let mut theirs = [0; 64];
    let heard = stream.read_exact(&mut theirs).await;
    let fits = theirs[0] == 0xff && theirs[10] >= 3 && theirs[12..32] == MECHANISM[..];
    match heard {
        Ok(_) if fits => Ok(()),
        _ => Err(Silence::Stranger),
    }
}

/// Sends a frame.
pub(super) async fn write(stream: &mut TcpStream, frame: &Frame) -> io::Result<()> {
    let length = frame.body.len();
    let mut bytes = if length > SHORT_BYTES_MAX {
        let mut head = vec![frame.flags | LONG];
        head.extend((length as u64).to_be_bytes());
        head
    } else {
        vec![frame.flags, u8::try_from(length).unwrap_or(u8::MAX)]
    };
    bytes.extend(&frame.body);
    stream.write_all(&bytes).await
}

/// Reads a frame.
pub(super) async fn read(stream: &mut TcpStream) -> io::Result<Frame> {
    let flags = stream.read_u8().await?;
    let length = if flags & LONG == 0 {
        stream.read_u8().await?.into()
    } else {
        stream.read_u64().await?
    };
    if length > FRAME_BYTES_MAX {
        return Err(io::Error::other("a frame is too long"));
    }
    let mut body = Vec::new();
    stream.take(length).read_to_end(&mut body).await?;
    if body.len() as u64 != length {
        return Err(io::ErrorKind::UnexpectedEof.into());
    }
    Ok(Frame { flags, body })
}
