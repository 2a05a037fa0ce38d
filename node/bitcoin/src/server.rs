//! Serves the simulated chain over gRPC, for demonstrations and tests.

mod chain_changes;

use std::{
    future::Future,
    io,
    net::SocketAddr,
    path::Path,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::Duration,
};

use dctrl_proto::{
    action::ACTION_BYTES_MAX,
    status::to_status,
    v1::{self, Refusal, RefusalCode, simulated_chain_server as rpc},
};
use tokio::{
    net::TcpListener,
    sync::{broadcast, mpsc, watch},
};
use tokio_stream::wrappers::ReceiverStream;
use tonic::{Request, Response, Status, transport::server::TcpIncoming};

use self::chain_changes::{ChainChange, ChainChanges};
use super::{Hash, model::SimChain, wire};

/// Notices that wait for a slow watcher. It loses older ones, which it sees
/// in the sequence numbers.
const NOTICES_WAITING_MAX: usize = 1_024;
/// Largest request, bytes: a payout's transaction, which has fewer than its PSBT
/// with all signatures in an action.
const REQUEST_BYTES_MAX: usize = ACTION_BYTES_MAX;
/// How long open calls may take after the server was asked to stop.
const SHUTDOWN_GRACE: Duration = Duration::from_millis(500);
/// Streams that one connection may have open at a time.
const STREAMS_MAX: u32 = 64;

/// Why the server ended.
#[derive(Debug, thiserror::Error)]
pub enum ServeError {
    /// The address cannot be listened on.
    #[error("cannot listen on {listen}: {source}")]
    Listen {
        /// The address.
        listen: SocketAddr,
        /// The operating system's error.
        source: std::io::Error,
    },
    /// The chain's file cannot be used.
    #[error("the chain cannot be kept in its file: {0}")]
    File(#[from] io::Error),
    /// The transport failed.
    #[error("the gRPC transport failed: {0}")]
    Transport(#[from] tonic::transport::Error),
}

/// Serves a chain at `listen` until `shutdown` is ready, mining a block every
/// `block_every` if one is given. It is the one that `file` keeps, or else a
/// new one.
///
/// # Errors
/// The address cannot be listened on, the file does not hold a chain, or the transport fails.
pub async fn serve(
    listen: SocketAddr,
    block_every: Option<Duration>,
    file: Option<&Path>,
    shutdown: impl Future<Output = ()> + Send,
) -> Result<(), ServeError> {
    let listener = TcpListener::bind(listen)
        .await
        .map_err(|source| ServeError::Listen { listen, source })?;
    let chain = file.map(ChainChanges::open).transpose()?;
    serve_chain(listener, block_every, chain.unwrap_or_default(), shutdown).await
}

/// As [`serve`], a new chain on a socket that already listens.
///
/// # Errors
/// The transport fails.
pub async fn serve_on(
    listener: TcpListener,
    block_every: Option<Duration>,
    shutdown: impl Future<Output = ()> + Send,
) -> Result<(), ServeError> {
    serve_chain(listener, block_every, Default::default(), shutdown).await
}

async fn serve_chain(
    listener: TcpListener,
    block_every: Option<Duration>,
    chain: (SimChain, ChainChanges),
    shutdown: impl Future<Output = ()> + Send,
) -> Result<(), ServeError> {
    let (closing, closed) = watch::channel(false);
    let chain = Served::new(chain, closed.clone());
    let miner = block_every.map(|every| tokio::spawn(mine_regularly(chain.clone(), every)));
    let service =
        rpc::SimulatedChainServer::new(chain).max_decoding_message_size(REQUEST_BYTES_MAX);
    // Small answers must not wait for the acknowledgement of earlier ones.
    let incoming = TcpIncoming::from(listener).with_nodelay(Some(true));
    let served = tonic::transport::Server::builder()
        .max_concurrent_streams(STREAMS_MAX)
        .add_service(service)
        .serve_with_incoming_shutdown(incoming, async move {
            let mut closed = closed;
            // An error means that the sender is gone, which is the end too.
            let _ = closed.wait_for(|closed| *closed).await;
        });
    tokio::pin!(served);
    let ended = tokio::select! {
        ended = &mut served => ended,
        () = shutdown => {
            // Watchers end with this; a client that does not answer is cut off.
            let _ = closing.send(true);
            let ended = tokio::time::timeout(SHUTDOWN_GRACE, served).await;
            ended.unwrap_or(Ok(()))
        }
    };
    if let Some(miner) = miner {
        miner.abort();
    }
    Ok(ended?)
}

async fn mine_regularly(chain: Served, every: Duration) {
    let mut ticks = tokio::time::interval(every.max(Duration::from_millis(1)));
    ticks.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
    ticks.tick().await;
    loop {
        ticks.tick().await;
        if let Err(refused) = chain.change(&v1::SimMineRequest { blocks: 1 }) {
            tracing::warn!("no block was mined: {}", refused.message());
        }
    }
}

#[derive(Clone)]
struct Served {
    chain: Arc<Mutex<(SimChain, ChainChanges)>>,
    notices: broadcast::Sender<v1::SimNotice>,
    closed: watch::Receiver<bool>,
}

impl Served {
    fn new(chain: (SimChain, ChainChanges), closed: watch::Receiver<bool>) -> Self {
        Self {
            chain: Arc::new(Mutex::new(chain)),
            notices: broadcast::channel(NOTICES_WAITING_MAX).0,
            closed,
        }
    }

    fn lock(&self) -> MutexGuard<'_, (SimChain, ChainChanges)> {
        self.chain.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Changes the chain and notifies the watchers, in one critical section so
    /// that notices leave in order.
    fn change<D: ChainChange>(&self, chain_change: &D) -> Result<D::Done, Status> {
        let (chain, chain_changes) = &mut *self.lock();
        let result = chain_changes.perform(chain, chain_change);
        for notice in chain.take_notices() {
            // No watcher at present is no error.
            let _ = self.notices.send(wire::notice(&notice));
        }
        result
    }

    fn tip(&self) -> v1::SimTip {
        wire::tip(self.lock().0.tip())
    }
}

#[tonic::async_trait]
impl rpc::SimulatedChain for Served {
    async fn get_tip(&self, _: Request<v1::GetTipRequest>) -> Result<Response<v1::SimTip>, Status> {
        Ok(Response::new(self.tip()))
    }

    async fn get_block_by_height(
        &self,
        request: Request<v1::SimBlockRequest>,
    ) -> Result<Response<v1::SimBlock>, Status> {
        let height = request.into_inner().height;
        match self.lock().0.block_at(height) {
            Some(block) => Ok(Response::new(wire::block(block))),
            None => Err(not_found("height", format!("there is no block {height}"))),
        }
    }

    async fn get_block_by_hash(
        &self,
        request: Request<v1::SimBlockHashRequest>,
    ) -> Result<Response<v1::SimBlock>, Status> {
        let hash = hash(&request.into_inner().hash, "hash")?;
        match self.lock().0.block(&hash) {
            Some(block) => Ok(Response::new(wire::block(block))),
            None => Err(not_found("hash", format!("there is no block {hash}"))),
        }
    }

    async fn get_mempool(
        &self,
        _: Request<v1::GetMempoolRequest>,
    ) -> Result<Response<v1::SimMempool>, Status> {
        let transactions = self
            .lock()
            .0
            .mempool()
            .iter()
            .map(wire::transaction)
            .collect();
        Ok(Response::new(v1::SimMempool { transactions }))
    }

    async fn get_mempool_transaction(
        &self,
        request: Request<v1::SimTransactionRequest>,
    ) -> Result<Response<v1::SimTransaction>, Status> {
        let txid = hash(&request.into_inner().txid, "txid")?;
        let (chain, _) = &*self.lock();
        match chain.mempool().iter().find(|one| one.txid == txid) {
            Some(waiting) => Ok(Response::new(wire::transaction(waiting))),
            None => Err(not_found("txid", format!("{txid} does not wait"))),
        }
    }

    async fn pay(
        &self,
        request: Request<v1::SimPayRequest>,
    ) -> Result<Response<v1::SimTransaction>, Status> {
        self.change(request.get_ref()).map(Response::new)
    }

    async fn replace(
        &self,
        request: Request<v1::SimReplaceRequest>,
    ) -> Result<Response<v1::SimTransaction>, Status> {
        self.change(request.get_ref()).map(Response::new)
    }

    async fn submit(
        &self,
        request: Request<v1::SimSubmitRequest>,
    ) -> Result<Response<v1::SimTransaction>, Status> {
        self.change(request.get_ref()).map(Response::new)
    }

    async fn mine(
        &self,
        request: Request<v1::SimMineRequest>,
    ) -> Result<Response<v1::SimTip>, Status> {
        self.change(request.get_ref()).map(Response::new)
    }

    async fn reorganise(
        &self,
        request: Request<v1::SimReorganiseRequest>,
    ) -> Result<Response<v1::SimTip>, Status> {
        self.change(request.get_ref()).map(Response::new)
    }

    type WatchStream = ReceiverStream<Result<v1::SimNotice, Status>>;

    async fn watch(
        &self,
        _: Request<v1::SimWatchRequest>,
    ) -> Result<Response<Self::WatchStream>, Status> {
        let mut notices = self.notices.subscribe();
        let mut closed = self.closed.clone();
        let (to, stream) = mpsc::channel(NOTICES_WAITING_MAX);
        tokio::spawn(async move {
            loop {
                let notice = tokio::select! {
                    _ = closed.wait_for(|closed| *closed) => return,
                    () = to.closed() => return,
                    notice = notices.recv() => notice,
                };
                match notice {
                    Ok(notice) => {
                        if to.send(Ok(notice)).await.is_err() {
                            return;
                        }
                    }
                    Err(broadcast::error::RecvError::Lagged(_)) => {}
                    Err(broadcast::error::RecvError::Closed) => return,
                }
            }
        });
        Ok(Response::new(ReceiverStream::new(stream)))
    }
}

fn hash(bytes: &[u8], field: &'static str) -> Result<Hash, Status> {
    Hash::from_slice(bytes).ok_or_else(|| {
        let problem = format!("a hash has 32 bytes, not {}", bytes.len());
        refusal(RefusalCode::Invalid, field, problem)
    })
}

fn not_found(field: &str, problem: String) -> Status {
    refusal(RefusalCode::Notfound, field, problem)
}

fn refusal(code: RefusalCode, field: &str, problem: String) -> Status {
    to_status(&Refusal::field(code, "chain.simulated", field, problem))
}
