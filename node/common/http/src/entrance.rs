//! Accepts connections within three limits: per address, per listener, and the process's open
//! files, which the store needs too.

use std::{
    io,
    net::SocketAddr,
    pin::Pin,
    sync::LazyLock,
    task::{Context, Poll},
};

use nix::sys::resource::{Resource, getrlimit, setrlimit};
use tokio::{
    io::{AsyncRead, AsyncWrite, ReadBuf},
    net::{TcpListener, TcpSocket, TcpStream},
};

use crate::{Capacity, Ticket, client::household, limits};

/// Connections of all listeners together.
static FILES: LazyLock<(usize, Capacity)> = LazyLock::new(|| {
    let (soft, hard) = getrlimit(Resource::RLIMIT_NOFILE).unwrap_or((1024, 1024));
    let wanted = hard.min(limits::FILES_WANTED).max(soft);
    let limit = setrlimit(Resource::RLIMIT_NOFILE, wanted, hard).map_or(soft, |()| wanted);
    let limit = usize::try_from(limit).unwrap_or(usize::MAX);
    let spare = limit - (limit / 2).min(limits::FILES_KEPT);
    (spare, Capacity::new(spare, spare))
});

/// A listener.
pub struct Entrance {
    listener: TcpListener,
    capacity: Capacity,
}

/// An accepted connection. Dropping it releases its capacity.
pub struct Admitted {
    stream: TcpStream,
    /// Where it comes from.
    pub peer: SocketAddr,
    _tickets: [Ticket; 2],
}

impl Entrance {
    /// Binds a listener that allows `each_max` connections per address.
    ///
    /// # Errors
    /// The address is in use, or does not belong to this host.
    pub fn bind(listen: SocketAddr, each_max: usize) -> io::Result<Self> {
        let socket = if listen.is_ipv4() {
            TcpSocket::new_v4()
        } else {
            TcpSocket::new_v6()
        }?;
        socket.set_reuseaddr(true)?;
        socket.set_send_buffer_size(limits::SEND_BYTES)?;
        socket.bind(listen)?;
        // A crowd at one listener leaves room at the others.
        let all_max = limits::CONNECTIONS_MAX.min(FILES.0 / 3 * 2);
        Ok(Self {
            listener: socket.listen(limits::BACKLOG)?,
            capacity: Capacity::new(all_max, each_max),
        })
    }

    /// The address it really listens on.
    ///
    /// # Errors
    /// If the operating system cannot report it.
    pub fn address(&self) -> io::Result<SocketAddr> {
        self.listener.local_addr()
    }

    /// Accepts the next connection within the limits. Others are closed instead of left waiting.
    pub async fn next(&self) -> Admitted {
        loop {
            match self.listener.accept().await {
                Ok((stream, peer)) => {
                    // A proxy on this computer stands for many.
                    let address = Some(household(peer.ip())).filter(|_| !peer.ip().is_loopback());
                    if let (Some(own), Some(file)) =
                        (self.capacity.enter(address), FILES.1.enter(None))
                    {
                        let _ = stream.set_nodelay(true);
                        return Admitted {
                            stream,
                            peer,
                            _tickets: [own, file],
                        };
                    }
                }
                // Too many open files, or a peer that was gone at once.
                Err(error) => {
                    tracing::warn!(%error, "a connection could not be taken");
                    tokio::time::sleep(limits::ACCEPT_AGAIN).await;
                }
            }
        }
    }
}

impl AsyncRead for Admitted {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_read(cx, buf)
    }
}

impl AsyncWrite for Admitted {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &[u8],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write(cx, buf)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bufs: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write_vectored(cx, bufs)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }
}
