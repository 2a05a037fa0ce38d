//! A connection that cannot be held for nothing: it ends after a silence, and takes capacity of its
//! own once it needs a large buffer.

use std::{
    future::Future,
    io,
    net::IpAddr,
    pin::Pin,
    task::{Context, Poll, ready},
};

use dctrl_http::{Capacity, Ticket};
use tokio::{
    io::{AsyncRead, AsyncWrite, ReadBuf},
    time::{Instant, Sleep, sleep},
};
use tonic::transport::server::Connected;

use crate::limits::SILENCE;

/// Bytes of a message from which on its connection is a heavy one.
const LIGHT_BYTES_MAX: usize = 16 << 10;

pub(crate) struct Watched<S> {
    stream: S,
    heard: Instant,
    silence: Pin<Box<Sleep>>,
    weight: Option<Weight>,
}

/// Buffers do not shrink, so the ticket is held to the end.
struct Weight {
    capacity: Capacity,
    address: Option<IpAddr>,
    ticket: Option<Ticket>,
    /// Since the last whole message.
    bytes: usize,
}

impl<S> Watched<S> {
    pub(crate) fn new(stream: S) -> Self {
        Self {
            stream,
            heard: Instant::now(),
            silence: Box::pin(sleep(SILENCE)),
            weight: None,
        }
    }

    /// A long message needs a share of this capacity, or reading fails with `OutOfMemory`.
    pub(crate) fn weighed(stream: S, capacity: Capacity, address: Option<IpAddr>) -> Self {
        Self {
            weight: Some(Weight {
                capacity,
                address,
                ticket: None,
                bytes: 0,
            }),
            ..Self::new(stream)
        }
    }

    /// A message is whole.
    pub(crate) fn took_message(&mut self) {
        self.took_bytes(usize::MAX);
    }

    /// So many that were read are in no buffer any more.
    pub(crate) fn took_bytes(&mut self, count: usize) {
        if let Some(weight) = &mut self.weight {
            weight.bytes = weight.bytes.saturating_sub(count);
        }
    }
}

impl<S: AsyncRead + Unpin> AsyncRead for Watched<S> {
    fn poll_read(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let (this, before) = (self.get_mut(), buf.filled().len());
        if let Some(weight) = &mut this.weight
            && weight.bytes > LIGHT_BYTES_MAX
            && weight.ticket.is_none()
        {
            weight.ticket = Some(
                weight
                    .capacity
                    .enter(weight.address)
                    .ok_or(io::ErrorKind::OutOfMemory)?,
            );
        }
        // No more at once than can be weighed in time.
        let read = if this.weight.is_some() {
            let mut part =
                ReadBuf::new(buf.initialize_unfilled_to(buf.remaining().min(LIGHT_BYTES_MAX)));
            let read = Pin::new(&mut this.stream).poll_read(cx, &mut part);
            let count = part.filled().len();
            buf.advance(count);
            read
        } else {
            Pin::new(&mut this.stream).poll_read(cx, buf)
        };
        if read.is_ready() {
            this.heard = Instant::now();
            if let Some(weight) = &mut this.weight {
                weight.bytes += buf.filled().len() - before;
            }
            return read;
        }
        loop {
            ready!(this.silence.as_mut().poll(cx));
            if this.heard.elapsed() >= SILENCE {
                return Poll::Ready(Err(io::ErrorKind::TimedOut.into()));
            }
            this.silence.as_mut().reset(this.heard + SILENCE);
        }
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for Watched<S> {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &[u8],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write(cx, buf)
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }
}

impl<S> Connected for Watched<S> {
    type ConnectInfo = ();

    fn connect_info(&self) {}
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncReadExt, AsyncWriteExt, duplex};

    use super::*;

    #[tokio::test]
    async fn a_silence_ends_it_and_a_sign_of_life_puts_that_off() {
        let (mut client, server) = duplex(16);
        let mut server = Watched::new(server);
        let age = |server: &mut Watched<_>| {
            server.heard -= SILENCE;
            server.silence.as_mut().reset(Instant::now());
        };
        age(&mut server);
        client.write_u8(7).await.unwrap();
        assert_eq!(server.read_u8().await.unwrap(), 7);
        assert!(
            tokio::time::timeout(SILENCE / 1000, server.read_u8())
                .await
                .is_err(),
            "it waits"
        );
        age(&mut server);
        assert_eq!(
            server.read_u8().await.unwrap_err().kind(),
            io::ErrorKind::TimedOut
        );
    }

    #[tokio::test]
    async fn only_so_many_send_long_messages_and_all_send_short_ones() {
        let (capacity, mut open) = (Capacity::new(1, 1), Vec::new());
        for (bytes, is_taken) in [(40_000, true), (40_000, false), (4_000, true)] {
            let (mut client, server) = duplex(1 << 20);
            let mut server = Watched::weighed(server, capacity.clone(), None);
            client.write_all(&[0; 400_000]).await.unwrap();
            for _ in 0..if is_taken { 10 } else { 1 } {
                assert_eq!(
                    server.read_exact(&mut vec![0; bytes]).await.is_ok(),
                    is_taken
                );
                server.took_message();
            }
            open.push(server);
        }
    }
}
