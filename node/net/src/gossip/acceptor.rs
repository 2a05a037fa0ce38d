//! The thread at the gossip port: it opens TLS links, and leads everybody else on to libzmq.
//!
//! The first byte of a connection distinguishes TLS from ZMTP, so that operators open one port.
//! Handshakes are done here, and strangers waited for, so that neither holds up the gossip thread.

mod address;
mod handshake;

use std::io;
use std::net::SocketAddr;
use std::os::fd::{AsRawFd, RawFd};
use std::sync::mpsc::{Sender, channel};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use nix::sys::socket::{setsockopt, sockopt};
use tokio::net::{TcpListener, TcpSocket, TcpStream};
use tokio::runtime::{Builder, Handle};
use tokio::sync::oneshot;
use tokio::time::{Instant, sleep, timeout, timeout_at};
use tokio_rustls::TlsAcceptor;

use super::Shared;
use super::offer::{self, Offer};
use super::peers::Link;
use super::stats::count;
use crate::crowd::{self, Crowd};
use crate::error::NetError;
use crate::limits;

/// What a handshake of TLS begins with.
const TLS: u8 = 0x16;

const HANDSHAKE: Duration = Duration::from_millis(limits::HANDSHAKE_MS as u64);

/// Before connections are taken again, if the process had no file for one.
const OUT_OF_FILES: Duration = Duration::from_millis(100);

/// The running thread. Dropping it frees the port, and ends all connections but the TLS links.
pub(super) struct Acceptor {
    /// Where it listens, with the real port.
    pub(super) endpoint: String,
    /// Without a ticket.
    offer: Offer,
    shared: Arc<Shared>,
    runtime: Handle,
    thread: Option<(oneshot::Sender<()>, JoinHandle<()>)>,
}

/// The state that all connections share.
struct AcceptorState {
    port: u16,
    /// Where libzmq listens.
    curve: SocketAddr,
    acceptor: TlsAcceptor,
    crowd: Mutex<Crowd>,
    shared: Arc<Shared>,
}

/// A connection's slot in the crowd, until it is dropped.
struct Permit(Arc<AcceptorState>, RawFd);

impl Acceptor {
    /// Listens at `listen`, in front of libzmq at `curve`.
    pub(super) fn start(listen: &str, curve: &str, shared: Arc<Shared>) -> Result<Self, NetError> {
        let listener = address::bind(listen)?;
        let address = listener.local_addr()?;
        let (server, key) = offer::server()?;
        let state = AcceptorState {
            port: address.port(),
            curve: address::bare(curve).parse().map_err(io::Error::other)?,
            acceptor: TlsAcceptor::from(Arc::new(server)),
            crowd: Mutex::default(),
            shared: Arc::clone(&shared),
        };
        let (stop, stopped) = oneshot::channel();
        let (startup, started) = channel();
        let thread = thread::Builder::new().name("porter".into());
        // The runtime is made and ended there: no task of another runtime may do that.
        let thread = thread.spawn(move || {
            if let Err(error) = state.run(listener, &startup, stopped) {
                let _ = startup.send(Err(error));
            }
        })?;
        let runtime = started.recv().map_err(io::Error::other)??;
        Ok(Self {
            endpoint: format!("tcp://{address}"),
            offer: Offer {
                ticket: offer::Ticket::default(),
                key,
            },
            shared,
            runtime,
            thread: Some((stop, thread)),
        })
    }

    /// What this peer needs to open a TLS link to here.
    pub(super) fn offer(&self, link: &Link) -> Offer {
        Offer {
            ticket: link.ticket,
            ..self.offer
        }
    }

    /// Takes up a peer's offer. The TLS link is left at its link.
    pub(super) fn dial(&self, link: Arc<Link>, offer: Offer) -> tokio::task::JoinHandle<()> {
        let shared = Arc::clone(&self.shared);
        self.runtime.spawn(async move {
            let dialled = timeout(2 * HANDSHAKE, handshake::dial(&link.peer.endpoint, &offer));
            match dialled.await.unwrap_or_else(|late| Err(late.into())) {
                Ok(tls_link) => {
                    link.outgoing.put(tls_link);
                    shared.waker.wake();
                }
                Err(error) => {
                    tracing::debug!(peer = ?link.peer.key, %error, "no TLS link; gossip stays on CURVE");
                }
            }
        })
    }
}

impl Drop for Acceptor {
    fn drop(&mut self) {
        if let Some((stop, thread)) = self.thread.take() {
            drop(stop);
            let _ = thread.join();
        }
    }
}

impl AcceptorState {
    /// Sends back a handle of its runtime, and serves until `stopped`.
    fn run(
        self,
        listener: std::net::TcpListener,
        startup: &Sender<io::Result<Handle>>,
        stopped: oneshot::Receiver<()>,
    ) -> io::Result<()> {
        let runtime = Builder::new_current_thread().enable_all().build()?;
        let served = runtime.block_on(async {
            let listener = TcpListener::from_std(listener)?;
            let _ = startup.send(Ok(Handle::current()));
            tokio::select! {
                _ = stopped => Ok(()),
                () = Arc::new(self).serve(listener) => Ok(()),
            }
        });
        // A name that is being looked up need not be waited for.
        runtime.shutdown_background();
        served
    }

    async fn serve(self: Arc<Self>, listener: TcpListener) {
        loop {
            match listener.accept().await {
                Ok((stream, _)) => {
                    if !self.crowd().came(stream.as_raw_fd(), self.port) {
                        continue;
                    }
                    let permit = Permit(Arc::clone(&self), stream.as_raw_fd());
                    tokio::spawn(async move {
                        let _ = permit.0.receive(stream).await;
                        drop(permit);
                    });
                }
                Err(error) if error.kind() == io::ErrorKind::ConnectionAborted => {}
                Err(_) => sleep(OUT_OF_FILES).await,
            }
        }
    }

    async fn receive(&self, stream: TcpStream) -> io::Result<()> {
        let (counters, end) = (
            &self.shared.counters.connections,
            Instant::now() + HANDSHAKE,
        );
        let mut first = [TLS];
        let spoke = timeout_at(end, stream.peek(&mut first)).await;
        tune(&stream)?;
        if first != [TLS] {
            return self.lead_on(stream).await;
        }
        let mut reason = &counters.handshake_other;
        if matches!(spoke, Ok(Ok(1))) {
            let accepted = handshake::accept(&self.acceptor, stream, &self.shared.peers);
            match timeout_at(end, accepted).await {
                Ok(Ok(Some((link, tls_link)))) => {
                    link.incoming.put(tls_link);
                    self.shared.waker.wake();
                    return Ok(());
                }
                Ok(Ok(None)) => reason = &counters.handshake_refused,
                Ok(Err(_)) => reason = &counters.handshake_protocol,
                Err(_) => {}
            }
        }
        count(reason);
        count(&counters.disconnected);
        Ok(())
    }

    /// Until one side ends. libzmq hangs up on who has not proved a key in time.
    async fn lead_on(&self, mut outer: TcpStream) -> io::Result<()> {
        let inner = TcpSocket::new_v4()?;
        if !crowd::leaves_enough(inner.as_raw_fd(), crowd::files_max()) {
            return Ok(());
        }
        let mut inner = inner.connect(self.curve).await?;
        inner.set_nodelay(true)?;
        let (mut from_outer, mut to_outer) = outer.split();
        let (mut from_inner, mut to_inner) = inner.split();
        tokio::select! {
            ended = tokio::io::copy(&mut from_outer, &mut to_inner) => ended.map(drop),
            ended = tokio::io::copy(&mut from_inner, &mut to_outer) => ended.map(drop),
        }
    }

    fn crowd(&self) -> MutexGuard<'_, Crowd> {
        self.crowd.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for Permit {
    fn drop(&mut self) {
        self.0.crowd().left(self.1);
    }
}

/// As libzmq sets its own connections.
fn tune(stream: &TcpStream) -> io::Result<()> {
    stream.set_nodelay(true)?;
    let [idle, every, most] = [
        limits::PROBE_IDLE_S,
        limits::PROBE_EVERY_S,
        limits::PROBES_MAX,
    ]
    .map(i32::unsigned_abs);
    setsockopt(stream, sockopt::KeepAlive, &true)?;
    setsockopt(stream, sockopt::TcpKeepIdle, &idle)?;
    setsockopt(stream, sockopt::TcpKeepInterval, &every)?;
    Ok(setsockopt(stream, sockopt::TcpKeepCount, &most)?)
}
