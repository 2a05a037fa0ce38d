//! Count what libzmq refuses before a message reaches us, and notice when a
//! port is free again.

use std::cell::RefCell;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use zmq::{Context, Socket, SocketEvent};

use crate::crowd::Crowd;
use crate::limits;

/// Connections that libzmq closed, by reason.
#[derive(Debug, Default)]
pub(crate) struct ConnectionCounters {
    pub(crate) handshake_protocol: AtomicU64,
    pub(crate) handshake_refused: AtomicU64,
    pub(crate) handshake_other: AtomicU64,
    pub(crate) disconnected: AtomicU64,
}

/// Connections that libzmq closed, by reason.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ConnectionStats {
    /// Not ZMTP, another mechanism than CURVE, or a wrong server key.
    pub handshake_protocol: u64,
    /// The authenticator refused the key.
    pub handshake_refused: u64,
    /// The connection ended or ran out of time before it was authenticated.
    pub handshake_other: u64,
    /// All that were closed: those above, and established ones that ended by
    /// the peer, by a missed heartbeat or by a frame over the size limit.
    pub disconnected: u64,
}

impl ConnectionStats {
    /// The number of connections that ended after a successful handshake.
    #[must_use]
    pub fn ended(&self) -> u64 {
        // Of a failed handshake its reason is counted first.
        let failed = self.handshake_protocol + self.handshake_refused + self.handshake_other;
        self.disconnected.saturating_sub(failed)
    }
}

impl ConnectionCounters {
    pub(crate) fn read(&self) -> ConnectionStats {
        let of = |counter: &AtomicU64| counter.load(Ordering::Relaxed);
        ConnectionStats {
            handshake_protocol: of(&self.handshake_protocol),
            handshake_refused: of(&self.handshake_refused),
            handshake_other: of(&self.handshake_other),
            disconnected: of(&self.disconnected),
        }
    }
}

/// The events of one listening socket.
pub(crate) struct Monitor {
    events: Socket,
    crowd: RefCell<Crowd>,
}

impl Monitor {
    /// Watches `socket`. The monitor must be drained by [`Monitor::count`].
    pub(crate) fn watch(context: &Context, socket: &Socket) -> zmq::Result<Self> {
        static NEXT: AtomicU64 = AtomicU64::new(0);
        let number = NEXT.fetch_add(1, Ordering::Relaxed);
        let endpoint = format!("inproc://dctrl-net.monitor.{number}");
        let wanted = [
            SocketEvent::HANDSHAKE_FAILED_AUTH,
            SocketEvent::HANDSHAKE_FAILED_NO_DETAIL,
            SocketEvent::HANDSHAKE_FAILED_PROTOCOL,
            SocketEvent::DISCONNECTED,
            SocketEvent::ACCEPTED,
            SocketEvent::CLOSED,
        ];
        let mask = wanted.iter().fold(0, |mask, event| mask | *event as i32);
        socket.monitor(&endpoint, mask)?;
        let events = context.socket(zmq::PAIR)?;
        events.set_linger(limits::LINGER_MS)?;
        events.set_rcvhwm(limits::MONITOR_QUEUE)?;
        events.connect(&endpoint)?;
        Ok(Self {
            events,
            crowd: RefCell::default(),
        })
    }

    /// Ends the watch of `socket`, before the monitor is dropped. libzmq's own thread hands
    /// over each event and waits until somebody takes it: for an event after the drop it
    /// would wait for ever, and with it all sockets of the context.
    #[allow(unsafe_code, reason = "the crate zmq cannot end a watch")]
    pub(crate) fn end(socket: &mut Socket) {
        // SAFETY: the socket is open, and no endpoint means that the watch ends.
        unsafe { zmq_sys::zmq_socket_monitor(socket.as_mut_ptr(), std::ptr::null(), 0) };
    }

    pub(crate) fn socket(&self) -> &Socket {
        &self.events
    }

    pub(crate) fn as_poll_item(&self) -> zmq::PollItem<'_> {
        self.events.as_poll_item(zmq::POLLIN)
    }

    /// Adds all events that wait to `counters`.
    pub(crate) fn count(&self, counters: &ConnectionCounters) {
        while let Some(event) = self.next() {
            let counter = match event {
                SocketEvent::HANDSHAKE_FAILED_PROTOCOL => &counters.handshake_protocol,
                SocketEvent::HANDSHAKE_FAILED_AUTH => &counters.handshake_refused,
                SocketEvent::HANDSHAKE_FAILED_NO_DETAIL => &counters.handshake_other,
                SocketEvent::DISCONNECTED => &counters.disconnected,
                _ => continue,
            };
            counter.fetch_add(1, Ordering::Relaxed);
        }
    }

    /// Waits until the listener behind the socket is closed.
    pub(crate) fn await_closed(&self) {
        let deadline = Instant::now() + Duration::from_millis(limits::CLOSE_MS as u64);
        loop {
            while let Some(event) = self.next() {
                if event == SocketEvent::CLOSED {
                    return;
                }
            }
            let left = deadline.saturating_duration_since(Instant::now());
            if left.is_zero() {
                tracing::warn!("a closing socket did not report that its port is free");
                return;
            }
            let _ = self.events.poll(zmq::POLLIN, left.as_millis() as i64 + 1);
        }
    }

    /// The next event. libzmq sends a part of two bytes for the event and four
    /// for a value, and a part with the endpoint.
    fn next(&self) -> Option<SocketEvent> {
        let received = crate::received::receive(&self.events, 2).ok()??;
        let first = received.parts.first()?;
        let (raw, value) = first.split_first_chunk()?;
        let file = i32::from_ne_bytes(*value.first_chunk()?);
        // Only events that we asked for arrive, and all of them are known.
        let event = SocketEvent::from_raw(u16::from_ne_bytes(*raw));
        if event == SocketEvent::DISCONNECTED {
            self.crowd.borrow_mut().left(file);
        } else if event == SocketEvent::ACCEPTED {
            let endpoint = std::str::from_utf8(received.parts.get(1)?).ok()?;
            self.crowd
                .borrow_mut()
                .came(file, endpoint.rsplit(':').next()?.parse().ok()?);
        }
        Some(event)
    }
}

#[cfg(test)]
mod tests {
    use std::io::Read;
    use std::net::TcpStream;

    use super::*;

    #[test]
    fn a_listener_knows_its_connections_from_their_coming_to_their_end() {
        let context = Context::new();
        let mut socket = context.socket(zmq::ROUTER).unwrap();
        let monitor = Monitor::watch(&context, &socket).unwrap();
        socket.bind("tcp://127.0.0.1:*").unwrap();
        let endpoint = socket.get_last_endpoint().unwrap().unwrap();
        let until = |count| {
            while monitor.crowd.borrow().len() != count {
                assert!(monitor.events.poll(zmq::POLLIN, 5_000).unwrap() > 0);
                monitor.count(&ConnectionCounters::default());
            }
        };
        let callers = [(); 3].map(|()| TcpStream::connect(&endpoint["tcp://".len()..]).unwrap());
        until(3);
        drop(callers);
        until(0);
        Monitor::end(&mut socket);
    }

    #[test]
    fn who_hangs_up_when_nobody_watches_any_more_holds_up_no_other_socket() {
        let context = Context::new();
        // If this fails, the context never ends.
        std::mem::forget(context.clone());
        let bound = |kind| {
            let socket = context.socket(kind).unwrap();
            let monitor = Monitor::watch(&context, &socket).unwrap();
            socket.bind("tcp://127.0.0.1:*").unwrap();
            let endpoint = socket.get_last_endpoint().unwrap().unwrap();
            (socket, monitor, endpoint)
        };
        let (mut left, monitor, endpoint) = bound(zmq::ROUTER);
        let mut caller = TcpStream::connect(&endpoint["tcp://".len()..]).unwrap();
        caller.read_exact(&mut [0; 10]).unwrap();
        Monitor::end(&mut left);
        drop(monitor);
        drop(caller);

        let (other, _monitor, endpoint) = bound(zmq::PULL);
        other.set_rcvtimeo(5_000).unwrap();
        let sender = context.socket(zmq::PUSH).unwrap();
        sender.connect(&endpoint).unwrap();
        sender.send("on", zmq::DONTWAIT).unwrap();
        assert_eq!(other.recv_bytes(0).unwrap(), b"on");
    }
}
