//! The service of `history.proto`.

mod readings;

use std::{sync::Arc, time::Duration};

use dctrl_ledger::audience;
use dctrl_proto::v1::{
    FinalBlocks, GetBlocksRequest, GetReadingsRequest, GetStateRequest, ReadingList, Refusal,
    RefusalCode, StateRows,
    history_server::{History, HistoryServer},
};
use dctrl_store::{Row, SideStores, Snapshot, StoreError};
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
/// A state that is being read keeps old rows on the disk.
const READERS_MAX: usize = 2;
const READER_TIMEOUT: Duration = Duration::from_secs(30);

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

fn blocks(snapshot: &Snapshot<'_>, asked: GetBlocksRequest) -> Result<FinalBlocks, ReadError> {
    let (final_height, mut bytes) = (snapshot.final_height()?, 0);
    let mut blocks = Vec::new();
    for height in (asked.after_height.saturating_add(1)..=final_height).take(BLOCKS_MAX) {
        let block = snapshot.full_block(height, asked.with_outputs)?;
        // Of the oldest ones only the headers may be left.
        let Some(block) = block.filter(|it| !it.transactions.is_empty()) else {
            break;
        };
        bytes += block.encoded_len();
        blocks.push(block);
        if bytes >= BYTES_MAX {
            break;
        }
    }
    let base_height = snapshot.base()?.map(|base| base.header().index);
    Ok(FinalBlocks {
        blocks,
        final_height,
        first_height: snapshot.first_whole_block()?,
        base_height: base_height.filter(|it| *it <= final_height).unwrap_or(0),
    })
}

/// Hands on all rows until `send` fails, and returns whether it never did.
fn send_rows(
    rows: impl Iterator<Item = Result<Row, StoreError>>,
    send: impl Fn(StateRows) -> bool,
) -> Result<bool, ReadError> {
    let (mut message, mut bytes) = (StateRows::default(), 0);
    for row in rows {
        let (key, value) = row?;
        bytes += key.len() + value.len();
        message.keys.push(key);
        message.values.push(value);
        if bytes >= BYTES_MAX {
            bytes = 0;
            if !send(std::mem::take(&mut message)) {
                return Ok(false);
            }
        }
    }
    Ok(send(message))
}

/// Hands on the present state or the base. Returns its height if all of it was taken.
fn rows(
    snapshot: &Snapshot<'_>,
    asked: GetStateRequest,
    send: impl Fn(StateRows) -> bool,
) -> Result<Option<u64>, ReadError> {
    if !asked.base {
        let height = snapshot.height()?;
        return Ok(send_rows(snapshot.rows(), send)?.then_some(height));
    }
    let mut base = snapshot.base()?.ok_or_else(|| {
        Refusal::rule(
            RefusalCode::Notfound,
            "history.base",
            "This node keeps no base.",
        )
    })?;
    let height = base.header().index;
    Ok(send_rows(base.rows()?, send)?.then_some(height))
}

#[tonic::async_trait]
impl History for HistoryService {
    async fn get_blocks(
        &self,
        request: Request<GetBlocksRequest>,
    ) -> Result<Response<FinalBlocks>, Status> {
        self.require_officer(&request).await?;
        let asked = request.into_inner();
        read(self.service.gateway(), move |snapshot| {
            blocks(snapshot, asked)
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
        let asked = request.into_inner();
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
                let height = read(service.gateway(), move |snapshot| {
                    rows(snapshot, asked, send)
                })
                .await?;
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
        readings::list(&self.service, self.chains.clone(), request)
            .await
            .map(Response::new)
    }
}
