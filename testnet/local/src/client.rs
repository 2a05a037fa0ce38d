//! One node's gRPC listener, as any client uses it.

use std::{
    fs,
    path::Path,
    sync::{Mutex, PoisonError},
    time::Duration,
};

use anyhow::{Context, Result};
use dctrl_auth::{Identity, token};
use dctrl_host::clock;
use dctrl_proto::bearer::Bearer;
use dctrl_proto::genesis::cluster_id;
use dctrl_proto::v1::{
    BlockReply, Genesis, GetBalancesRequest, GetBlockRequest, GetStatusRequest, GetVendRequest,
    ListRequest, MachineView, Payment, Slot, Status, Vend, dctrl_client::DctrlClient,
};
use tonic::{
    service::interceptor::InterceptedService,
    transport::{Channel, Endpoint},
};

/// Longest answer.
const ANSWER_LIMIT: Duration = Duration::from_secs(5);

/// A new token for each request would cost more than the request.
const TOKEN_REUSE_SECONDS: u64 = 10;

/// Most rows that the lists here need.
const ROWS: u32 = 1000;

/// The generated client, with authentication.
pub type Grpc = DctrlClient<InterceptedService<Channel, Bearer>>;

/// The operator of the federation in `dir`, who may read everything.
///
/// # Errors
/// If its files are not there.
pub(crate) fn operator(dir: &Path) -> Result<Bearer> {
    let genesis = dir.join("genesis.json");
    let first = federation(&fs::read(&genesis).context("no genesis")?)?;
    let identity = Identity::load(&dir.join("keys/operator.key"))?;
    let last = Mutex::new((None, String::new()));
    Ok(Bearer::new(move || {
        // A campaign may have changed the genesis before it started the nodes.
        let genesis = fs::read(&genesis).unwrap_or_default();
        let basis = (clock::now_s() / TOKEN_REUSE_SECONDS, genesis);
        let mut last = last.lock().unwrap_or_else(PoisonError::into_inner);
        if last.0.as_ref() != Some(&basis) {
            let cluster = federation(&basis.1).unwrap_or(first);
            *last = (Some(basis), token::issue(&identity, &cluster, clock::now()));
        }
        last.1.clone()
    }))
}

/// Identity of the federation with this genesis.
fn federation(genesis: &[u8]) -> Result<[u8; 32]> {
    let genesis: Genesis = serde_json::from_slice(genesis)?;
    Ok(cluster_id(&genesis))
}

/// A connection to one node. Cheap to clone.
#[derive(Debug, Clone)]
pub struct Client {
    grpc: Grpc,
}

impl Client {
    /// Connects when it is first used, and again after the node's restart. `bearer`
    /// says who asks.
    ///
    /// # Errors
    /// If `url` is not a valid URL.
    pub fn new(url: &str, bearer: Bearer) -> Result<Self> {
        let channel = Endpoint::from_shared(url.to_owned())
            .with_context(|| format!("{url} is not a URL"))?
            .connect_timeout(ANSWER_LIMIT)
            .timeout(ANSWER_LIMIT)
            .connect_lazy();
        Ok(Self {
            grpc: DctrlClient::with_interceptor(channel, bearer),
        })
    }

    /// The node's status.
    ///
    /// # Errors
    /// If there is no answer.
    pub async fn status(&self) -> Result<Status> {
        let answer = self.grpc.clone().get_status(GetStatusRequest {}).await?;
        Ok(answer.into_inner())
    }

    /// One vend.
    ///
    /// # Errors
    /// No answer, or no such vend.
    pub async fn vend(&self, id: &str) -> Result<Vend> {
        let request = GetVendRequest { id: id.to_owned() };
        let answer = self.grpc.clone().get_vend(request).await?.into_inner();
        answer.vend.context("an answer without a vend")
    }

    /// The vends of a machine, at most a thousand.
    ///
    /// # Errors
    /// If there is no answer.
    pub async fn vends(&self, machine: &str) -> Result<Vec<Vend>> {
        let answer = self.grpc.clone().list_vends(rows(machine)).await?;
        Ok(answer.into_inner().vends)
    }

    /// The payments, at most a thousand.
    ///
    /// # Errors
    /// If there is no answer.
    pub async fn payments(&self) -> Result<Vec<Payment>> {
        let answer = self.grpc.clone().list_payments(rows("")).await?;
        Ok(answer.into_inner().payments)
    }

    /// One machine with its slots.
    ///
    /// # Errors
    /// No answer, or no such machine.
    pub async fn machine(&self, id: &str) -> Result<MachineView> {
        let answer = self.grpc.clone().list_machines(rows(id)).await?;
        answer
            .into_inner()
            .machines
            .into_iter()
            .find(|view| {
                view.machine
                    .as_ref()
                    .is_some_and(|machine| machine.id == id)
            })
            .with_context(|| format!("there is no machine {id}"))
    }

    /// One slot of a machine.
    ///
    /// # Errors
    /// No answer, or no such slot.
    pub async fn slot(&self, machine: &str, slot: &str) -> Result<Slot> {
        let view = self.machine(machine).await?;
        view.slots
            .into_iter()
            .find(|one| one.slot == slot)
            .with_context(|| format!("machine {machine} has no slot {slot}"))
    }

    /// One block.
    ///
    /// # Errors
    /// No answer, or no such block.
    pub async fn block(&self, height: u64) -> Result<BlockReply> {
        let request = GetBlockRequest { height };
        Ok(self.grpc.clone().get_block(request).await?.into_inner())
    }

    /// The books: balance of every account by name, and the sum of all.
    ///
    /// # Errors
    /// If there is no answer.
    pub async fn balances(&self) -> Result<(Vec<(String, i64)>, i64)> {
        let request = GetBalancesRequest::default();
        let books = self.grpc.clone().get_balances(request).await?.into_inner();
        let accounts = books
            .accounts
            .into_iter()
            .map(|account| (account.name, account.balance_sats.0))
            .collect();
        Ok((accounts, books.sum_sats.0))
    }

    /// The generated client, for what the shorthands above do not cover.
    #[must_use]
    pub fn grpc(&self) -> Grpc {
        self.grpc.clone()
    }
}

fn rows(machine: &str) -> ListRequest {
    ListRequest {
        limit: ROWS,
        after: String::new(),
        machine_id: machine.into(),
    }
}
