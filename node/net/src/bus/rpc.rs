//! The thread that owns the RPC socket's ROUTER, and the workers behind it.

mod dispatcher;
mod worker;

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{self, Receiver, SyncSender};
use std::sync::{Arc, Mutex};
use std::thread::{self, JoinHandle};

use dctrl_proto::v1::DoorRequest;

use self::dispatcher::Dispatcher;
use super::Answer;
use super::stats::{RpcCounters, RpcStats};
use crate::error::NetError;
use crate::limits;
use crate::socket::{self, Bounds};
use crate::wake::{self, Waker};
use crate::zap::{Domain, Zap};

/// A request on its way to a worker.
struct Job {
    routing_id: Vec<u8>,
    key: [u8; 32],
    request: DoorRequest,
    /// The caller accepts a reply in several parts.
    in_parts: bool,
}

/// An encoded reply on its way back.
struct Done {
    routing_id: Vec<u8>,
    key: [u8; 32],
    reply: Vec<u8>,
}

/// What all threads of the RPC socket share.
struct Shared {
    counters: RpcCounters,
    waker: Waker,
    stop: AtomicBool,
}

/// Handle of the RPC socket. Dropping it stops its threads.
pub(super) struct RpcServer {
    shared: Arc<Shared>,
    endpoint: String,
    threads: Vec<JoinHandle<()>>,
}

impl RpcServer {
    pub(super) fn start(
        zap: Zap,
        listen: &str,
        secret: &[u8; 32],
        answer: Answer,
    ) -> Result<Self, NetError> {
        let bounds = Bounds {
            message_bytes_max: limits::RPC_REQUEST_BYTES_MAX,
            send_queue: limits::RPC_SOCKET_QUEUE,
            receive_queue: limits::RPC_SOCKET_QUEUE,
            curve: true,
        };
        let context = zap.context();
        let listener = socket::listen(context, zmq::ROUTER, Domain::Bus, secret, bounds, listen)?;
        let (waker, wake_end) = wake::pair()?;
        let (jobs, job_queue) = mpsc::sync_channel(limits::RPC_QUEUE_MAX);
        let (done, done_queue) = mpsc::sync_channel(limits::RPC_QUEUE_MAX);
        // From here on a failure drops the RPC socket, which ends what has started.
        let mut rpc = Self {
            shared: Arc::new(Shared {
                counters: RpcCounters::default(),
                waker,
                stop: AtomicBool::new(false),
            }),
            endpoint: listener.endpoint.clone(),
            threads: Vec::new(),
        };
        let shared = Arc::clone(&rpc.shared);
        let dispatcher = Dispatcher::new(zap, listener, wake_end, shared, jobs, done_queue);
        rpc.spawn("door".into(), move || dispatcher.run())?;
        rpc.spawn_workers(job_queue, &done, answer)?;
        Ok(rpc)
    }

    fn spawn_workers(
        &mut self,
        jobs: Receiver<Job>,
        done: &SyncSender<Done>,
        answer: Answer,
    ) -> Result<(), NetError> {
        let jobs = Arc::new(Mutex::new(jobs));
        let answer = Arc::new(answer);
        for number in 0..limits::RPC_WORKERS {
            let (jobs, answer) = (Arc::clone(&jobs), Arc::clone(&answer));
            let (done, shared) = (done.clone(), Arc::clone(&self.shared));
            self.spawn(format!("door-{number}"), move || {
                worker::run(&jobs, &done, &shared, &**answer);
            })?;
        }
        Ok(())
    }

    fn spawn(&mut self, name: String, run: impl FnOnce() + Send + 'static) -> Result<(), NetError> {
        self.threads
            .push(thread::Builder::new().name(name).spawn(run)?);
        Ok(())
    }

    pub(super) fn endpoint(&self) -> &str {
        &self.endpoint
    }

    pub(super) fn stats(&self) -> RpcStats {
        self.shared.counters.read()
    }
}

impl Drop for RpcServer {
    fn drop(&mut self) {
        self.shared.stop.store(true, Ordering::SeqCst);
        self.shared.waker.wake();
        for thread in self.threads.drain(..) {
            if thread.join().is_err() {
                tracing::error!("a thread of the RPC socket had panicked");
            }
        }
    }
}
