//! The thread that owns the XPUB socket.

use std::collections::VecDeque;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use bytes::Bytes;
use dctrl_proto::topic;

use super::cache::{LastValues, is_state};
use super::stats::{PublishCounters, PublishStats, count};
use super::subscribers::Subscribers;
use super::subscriptions::{Outcome, Subscriptions};
use crate::error::NetError;
use crate::limits;
use crate::received::{Received, receive};
use crate::socket::{self, Bounds, Listener};
use crate::wake::{self, WakeEnd, Waker};
use crate::zap::{Domain, Zap};

/// A machine that is switched off has this long to get the event that tells it so.
const LAST_EVENTS: Duration = Duration::from_millis(30);

/// First byte of a subscription message.
const SUBSCRIBE: u8 = 1;
/// First byte of the message that ends a subscription.
const UNSUBSCRIBE: u8 = 0;

/// Handle of the publishing thread. Dropping it stops the thread.
pub(super) struct Publisher {
    shared: Arc<Shared>,
    endpoint: String,
    thread: Option<JoinHandle<()>>,
}

struct Shared {
    queue: Mutex<Queue>,
    counters: PublishCounters,
    waker: Waker,
    stop: AtomicBool,
}

#[derive(Default)]
struct Queue {
    frames: VecDeque<(String, Bytes)>,
    bytes: usize,
}

impl Publisher {
    pub(super) fn start(zap: Zap, listen: String, secret: [u8; 32]) -> Result<Self, NetError> {
        let revocations = zap.allowed().revocations(Domain::Bus);
        let listener = open(&zap, &listen, &secret)?;
        let endpoint = listener.endpoint.clone();
        let port = endpoint.rsplit(':').next().and_then(|it| it.parse().ok());
        let (waker, wake_end) = wake::pair()?;
        let shared = Arc::new(Shared {
            queue: Mutex::default(),
            counters: PublishCounters::default(),
            waker,
            stop: AtomicBool::new(false),
        });
        let fan = Fan {
            zap,
            listener,
            revocations,
            cut_at: None,
            subscribers: Subscribers::new(port.expect("a bound endpoint has a port")),
            is_out_of_step: false,
            cache: LastValues::default(),
            subscriptions: Subscriptions::default(),
            wake_end,
            shared: Arc::clone(&shared),
        };
        let thread = thread::Builder::new()
            .name("bus".into())
            .spawn(move || fan.run())?;
        Ok(Self {
            shared,
            endpoint,
            thread: Some(thread),
        })
    }

    pub(super) fn endpoint(&self) -> &str {
        &self.endpoint
    }

    pub(super) fn publish(&self, topic: &str, frame: Bytes) {
        let bad_topic =
            topic.is_empty() || topic.len() > topic::TOPIC_BYTES_MAX || topic.contains('\0');
        if bad_topic || frame.len() > limits::FRAME_BYTES_MAX {
            tracing::error!(topic, bytes = frame.len(), "a frame cannot be published");
            return count(&self.shared.counters.unsendable);
        }
        let mut queue = self.shared.lock();
        queue.bytes += frame.len();
        queue.frames.push_back((topic.to_owned(), frame));
        while queue.frames.len() > limits::PUBLISH_QUEUE_FRAMES_MAX
            || queue.bytes > limits::PUBLISH_QUEUE_BYTES_MAX
        {
            queue.pop();
            count(&self.shared.counters.dropped);
        }
        drop(queue);
        self.shared.waker.wake();
    }

    pub(super) fn stats(&self) -> PublishStats {
        self.shared.counters.read()
    }
}

impl Drop for Publisher {
    fn drop(&mut self) {
        self.shared.stop.store(true, Ordering::SeqCst);
        self.shared.waker.wake();
        if let Some(thread) = self.thread.take()
            && thread.join().is_err()
        {
            tracing::error!("the bus thread had panicked");
        }
    }
}

impl Shared {
    fn lock(&self) -> MutexGuard<'_, Queue> {
        self.queue.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Queue {
    fn pop(&mut self) -> Option<(String, Bytes)> {
        let (topic, frame) = self.frames.pop_front()?;
        self.bytes -= frame.len();
        Some((topic, frame))
    }
}

fn open(zap: &Zap, listen: &str, secret: &[u8; 32]) -> Result<Listener, NetError> {
    let bounds = Bounds {
        message_bytes_max: limits::SUBSCRIPTION_BYTES_MAX,
        send_queue: limits::SUBSCRIBER_QUEUE,
        receive_queue: limits::SUBSCRIPTION_QUEUE,
        curve: true,
    };
    socket::listen(
        zap.context(),
        zmq::XPUB,
        Domain::Bus,
        secret,
        bounds,
        listen,
    )
}

/// What the thread owns.
struct Fan {
    zap: Zap,
    listener: Listener,
    revocations: u64,
    /// When to cut the connections of revoked keys.
    cut_at: Option<Instant>,
    subscribers: Subscribers,
    /// After a message that is no subscription, libzmq takes those that wait for other subscribers'.
    is_out_of_step: bool,
    cache: LastValues,
    subscriptions: Subscriptions,
    wake_end: WakeEnd,
    shared: Arc<Shared>,
}

impl Fan {
    fn run(mut self) {
        while !self.shared.stop.load(Ordering::SeqCst) {
            if let Err(error) = self.turn() {
                tracing::error!(%error, "the bus ends: its context is gone");
                break;
            }
        }
        self.listener.close();
    }

    /// Sleeps until there is work, and does a bounded amount of it.
    fn turn(&mut self) -> zmq::Result<()> {
        let mut items = [
            self.wake_end.as_poll_item(),
            self.listener.socket.as_poll_item(zmq::POLLIN),
            self.listener.monitor.as_poll_item(),
        ];
        match zmq::poll(&mut items, self.sleep_ms()) {
            Ok(_) | Err(zmq::Error::EINTR) => {}
            Err(error) => return Err(error),
        }
        self.wake_end.clear();
        (self.listener.monitor).count(&self.shared.counters.connections);
        for _ in 0..limits::RECEIVE_BATCH {
            let Some(received) = receive(&self.listener.socket, 1)? else {
                self.is_out_of_step = false;
                break;
            };
            self.take(received)?;
        }
        let revocations = self.zap.allowed().revocations(Domain::Bus);
        if std::mem::replace(&mut self.revocations, revocations) != revocations {
            self.cut_at.get_or_insert(Instant::now() + LAST_EVENTS);
        }
        if self.cut_at.take_if(|at| *at <= Instant::now()).is_some() {
            self.subscribers.cut_outdated(self.zap.allowed());
        }
        let listener = &self.listener;
        for _ in 0..limits::SEND_BATCH {
            let next = self.shared.lock().pop();
            let Some((name, frame)) = next else { break };
            let wire = topic::wire(&name);
            send(&listener.socket, &wire, &frame)?;
            count(&self.shared.counters.published);
            if is_state(&name) && !self.cache.put(&wire, frame) {
                count(&self.shared.counters.uncached);
            }
        }
        for (wire, frame) in self.cache.take_due(Instant::now()) {
            send(&listener.socket, &wire, &frame)?;
            count(&self.shared.counters.repeated);
        }
        Ok(())
    }

    fn sleep_ms(&self) -> i64 {
        if !self.shared.lock().frames.is_empty() {
            return 0;
        }
        let now = Instant::now();
        let cut = self.cut_at.map(|at| at.saturating_duration_since(now));
        let due = self.cache.next_due(now).into_iter().chain(cut).min();
        // One more, so that the wait is over when the thread wakes.
        due.map_or(limits::IDLE_MS, |wait| {
            limits::IDLE_MS.min(wait.as_millis() as i64 + 1)
        })
    }

    /// Handles a subscriber's message.
    fn take(&mut self, mut received: Received) -> zmq::Result<()> {
        let sender = received.sender_key().zip(received.file());
        let bytes = received.parts.first().map_or(&[][..], |part| part);
        let (socket, allowed) = (&self.listener.socket, self.zap.allowed());
        let counters = &self.shared.counters;
        match (bytes.split_first(), sender) {
            // A subscriber that has gone may leave one without its key.
            (Some((&(SUBSCRIBE | UNSUBSCRIBE), _)), None) => {}
            // It subscribes again when it has reconnected.
            (Some((&(SUBSCRIBE | UNSUBSCRIBE), _)), Some((_, file))) if self.is_out_of_step => {
                self.subscribers.cut(file);
            }
            (Some((&SUBSCRIBE, prefix)), Some((key, file))) => {
                let Some(grants) = self.subscribers.admit(allowed, key, file) else {
                    return Ok(());
                };
                count(&counters.subscriptions);
                match self.subscriptions.asked(socket, &grants, key, prefix)? {
                    Outcome::Granted(prefixes) => {
                        prefixes.iter().for_each(|one| self.cache.subscribed(one));
                    }
                    Outcome::Refused(notice) => {
                        count(&counters.refused);
                        if let Some((own, refusal)) = notice {
                            send(socket, &own, &refusal)?;
                        }
                    }
                }
            }
            (Some((&UNSUBSCRIBE, prefix)), Some((key, _))) => {
                Subscriptions::given_up(socket, allowed, key, prefix);
            }
            (_, sender) => {
                count(&counters.malformed);
                self.is_out_of_step = true;
                // The key comes back when the ledger names anew those that may connect.
                if let Some((key, file)) = sender {
                    tracing::error!(
                        key = hex::encode(key),
                        "shut out: it sent what is no subscription"
                    );
                    allowed.revoke(Domain::Bus, &key);
                    self.subscribers.cut(file);
                }
            }
        }
        Ok(())
    }
}

/// Hands both parts to the socket. An XPUB never blocks: it drops for the
/// subscribers whose queue is full.
fn send(socket: &zmq::Socket, wire_topic: &[u8], frame: &[u8]) -> zmq::Result<()> {
    socket.send(wire_topic, zmq::SNDMORE | zmq::DONTWAIT)?;
    socket.send(frame, zmq::DONTWAIT)
}
