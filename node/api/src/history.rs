//! The service of `history.proto`.

mod readings;

use std::{sync::Arc, time::Duration};

use dctrl_ledger::{StateRead, audience};
use dctrl_proto::v1::{
    BlockPayload, FinalBlock, FinalBlocks, GetBlocksRequest, GetReadingsRequest, GetStateRequest,
    ReadingList, StateRows,
    history_server::{History, HistoryServer},
};
use dctrl_store::{Snapshot, Store};
use prost::Message;
use tokio::{
    runtime::Handle,
    sync::{Semaphore, mpsc, watch},
};
use tokio_stream::wrappers::ReceiverStream;
use tonic::{Request, Response, Status, service::Routes};

use crate::Access;
use crate::{Gateway, ReadError, Service, read::read, refusal};

const BLOCKS_MAX: usize = 500;
/// A message ends with the block or row that reaches this.
const BYTES_MAX: usize = 1 << 20;
const STEP_ROWS: usize = 64;
/// A state that is being read keeps old rows on the disk.
const READERS_MAX: usize = 2;
const READER_TIMEOUT: Duration = Duration::from_secs(30);

/// The store of a side chain, by its name, if this node has it. Called on a blocking thread.
pub type SideStores = Arc<dyn Fn(&str) -> Option<Store> + Send + Sync>;

struct HistoryService {
    service: Arc<Service>,
    chains: SideStores,
    readers: Arc<Semaphore>,
}

/// Adds the service to `routes`. If it is not `closed`, whoever reaches it reads everything.
#[must_use]
pub fn with_history(
    routes: Routes,
    gateway: Gateway,
    access: Access,
    chains: SideStores,
) -> Routes {
    routes.add_service(HistoryServer::new(HistoryService {
        service: Arc::new(Service::new(gateway, access, watch::channel(false).1)),
        chains,
        readers: Arc::new(Semaphore::new(READERS_MAX)),
    }))
}

impl HistoryService {
    async fn require_officer<R>(&self, request: &Request<R>) -> Result<(), Status> {
        let asker = self.service.asker_for("", request)?;
        read(self.service.gateway(), move |state| {
            Ok(audience::require_officer(&asker.reader(state)?)?)
        })
        .await
    }
}

fn blocks(snapshot: &Snapshot<'_>, after: u64) -> Result<FinalBlocks, ReadError> {
    let (final_height, mut bytes) = (snapshot.final_height()?, 0);
    // Of the oldest ones only the headers may be left.
    let (mut first_height, mut kept) = (snapshot.first_block()?, final_height + 1);
    while first_height < kept {
        let middle = if kept > final_height {
            first_height
        } else {
            first_height.midpoint(kept)
        };
        match snapshot.block(middle)? {
            Some(_) => kept = middle,
            None => (first_height, kept) = (middle + 1, kept.min(final_height)),
        }
    }
    let mut blocks = Vec::new();
    for height in (after.saturating_add(1)..=final_height).take(BLOCKS_MAX) {
        let Some((certificate, payload)) =
            snapshot.certificate(height)?.zip(snapshot.block(height)?)
        else {
            break;
        };
        bytes += certificate.len() + payload.len();
        let transactions = BlockPayload::decode(payload.as_slice())?.transactions;
        blocks.push(FinalBlock {
            certificate,
            transactions,
        });
        if bytes >= BYTES_MAX {
            break;
        }
    }
    Ok(FinalBlocks {
        blocks,
        final_height,
        first_height,
    })
}

/// Hands on all rows until `send` fails; the state's height if it never did.
fn rows(
    snapshot: &Snapshot<'_>,
    send: impl Fn(StateRows) -> bool,
) -> Result<Option<u64>, ReadError> {
    let (mut after, mut message, mut bytes) = (None::<Vec<u8>>, StateRows::default(), 0);
    loop {
        let step = snapshot.scan(b"", after.as_deref(), STEP_ROWS);
        after = step.last().map(|(key, _)| key.clone());
        for (key, value) in step {
            bytes += key.len() + value.len();
            message.keys.push(key);
            message.values.push(value);
        }
        if bytes >= BYTES_MAX || after.is_none() {
            bytes = 0;
            if !send(std::mem::take(&mut message)) {
                return Ok(None);
            }
        }
        if after.is_none() {
            return Ok(Some(snapshot.height()?));
        }
    }
}

#[tonic::async_trait]
impl History for HistoryService {
    async fn get_blocks(
        &self,
        request: Request<GetBlocksRequest>,
    ) -> Result<Response<FinalBlocks>, Status> {
        self.require_officer(&request).await?;
        let after = request.into_inner().after_height;
        read(self.service.gateway(), move |snapshot| {
            blocks(snapshot, after)
        })
        .await
        .map(Response::new)
    }

    type GetStateStream = ReceiverStream<Result<StateRows, Status>>;

    async fn get_state(
        &self,
        request: Request<GetStateRequest>,
    ) -> Result<Response<Self::GetStateStream>, Status> {
        self.require_officer(&request).await?;
        let turn = Arc::clone(&self.readers).try_acquire_owned();
        let turn = turn.map_err(|_| {
            refusal::exhausted(
                "history.readers",
                "Others read this node's state; try again later.",
            )
        })?;
        let (service, (sender, receiver)) = (Arc::clone(&self.service), mpsc::channel(1));
        tokio::spawn(async move {
            let (runtime, to) = (Handle::current(), sender.clone());
            let send = move |rows| {
                runtime
                    .block_on(to.send_timeout(Ok(rows), READER_TIMEOUT))
                    .is_ok()
            };
            let last = async {
                let height = read(service.gateway(), |snapshot| rows(snapshot, send)).await?;
                let height = height
                    .ok_or_else(|| Status::deadline_exceeded("the rows were not taken in time"))?;
                Ok(StateRows {
                    certificate: service.certificate(height).await?,
                    ..StateRows::default()
                })
            };
            let last = last.await;
            drop(turn);
            // Nobody may be listening any more.
            let _ = sender.send(last).await;
        });
        Ok(Response::new(ReceiverStream::new(receiver)))
    }

    async fn get_readings(
        &self,
        request: Request<GetReadingsRequest>,
    ) -> Result<Response<ReadingList>, Status> {
        readings::list(&self.service, Arc::clone(&self.chains), request)
            .await
            .map(Response::new)
    }
}
