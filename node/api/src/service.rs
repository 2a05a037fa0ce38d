//! The service of `node.proto`, a method each.

mod actions;
mod agreements;
mod clubs;
mod directory;
pub(crate) mod feeds;
mod inboxes;
mod pages;
mod proofs;
mod reading;
mod texts;
mod who;

pub use directory::{DirectoryChanges, DirectoryRequest};
pub use who::Who;

use std::{pin::Pin, sync::Arc};

use dctrl_host::clock::now_ms;
use dctrl_http::Capacity;
use dctrl_ledger::{
    audience::{self, Reader},
    query,
};
use dctrl_proto::v1::{
    AccountList, ApiKeyList, Balances, BankReply, BlockReply, BooksReply, BusFrame, CallerReply,
    ClubReply, ContractList, ContractReply, DagReply, DecryptTextsReply, DecryptTextsRequest,
    EncryptTextsReply, EncryptTextsRequest, FactsReply, FobList, FollowRequest, GenesisReply,
    GetActionRequest, GetBalancesRequest, GetBankRequest, GetBlockRequest, GetBooksRequest,
    GetCallerRequest, GetClubRequest, GetContractRequest, GetDagRequest, GetFacts,
    GetGenesisRequest, GetInventoryRequest, GetMembershipRequest, GetPayoutRequest,
    GetPersonalDataRequest, GetPickListRequest, GetPricesRequest, GetProductRequest,
    GetPromisesRequest, GetProofRequest, GetReportRequest, GetRosterChain, GetStatusRequest,
    GetTabRequest, GetVendRequest, InboxItem, InboxRequest, Inventory, JournalList,
    ListAccountsRequest, ListApiKeysRequest, ListContractsRequest, ListFobsRequest,
    ListMembershipsRequest, ListMessagesRequest, ListNodesRequest, ListPassagesRequest,
    ListPresentRequest, ListPromiseListsRequest, ListRequest, ListWebhooksRequest, MachineList,
    MemberList, MembershipList, MembershipReply, MessageList, NodeList, PassageList, PaymentList,
    PayoutInputs, PayoutList, PayoutReply, PersonalData, PickList, PresentList, Prices,
    ProductList, ProductReply, PromiseChanges, PromiseLists, RefundList, Report, RosterChain,
    RosterList, RowProof, SearchReply, SearchRequest, Status as NodeStatus, SubmitReply,
    SubmitRequest, TabList, TabReply, VendList, VendReply, WebhookList, dctrl_server::Dctrl,
};
use tokio::sync::{Mutex, OwnedSemaphorePermit, Semaphore, watch};
use tokio_stream::Stream;
use tonic::{Request, Response, Status};

use crate::{
    Access, Gateway, block, dag, follow, inputs, limits, lists, money, page::Page, refusal,
    rest::drafts::Drafts, status,
};

/// The scope of what reveals all topics, as the books do.
const EVERYTHING: &str = "";

type Answer<T> = Result<Response<T>, Status>;

/// The one service over a node, of which every transport is an adapter. Who asks stands in
/// a request's metadata.
pub struct Service {
    gateway: Gateway,
    access: Access,
    /// Becomes true when the API stops.
    stopped: watch::Receiver<bool>,
    followers: Arc<Semaphore>,
    waiters: Arc<Semaphore>,
    lookups: Semaphore,
    reports: Arc<Semaphore>,
    streams: Capacity,
    drafts: Drafts,
    /// Searches take turns.
    searches: Arc<Mutex<()>>,
}

impl Service {
    /// Calls that wait end when `stopped` becomes true.
    #[must_use]
    pub fn new(gateway: Gateway, access: Access, stopped: watch::Receiver<bool>) -> Self {
        Self {
            gateway,
            access,
            stopped,
            followers: Arc::new(Semaphore::new(limits::FOLLOWERS_MAX)),
            waiters: Arc::new(Semaphore::new(limits::WAITERS_MAX)),
            lookups: Semaphore::new(limits::LOOKUPS_MAX),
            reports: Arc::new(Semaphore::new(1)),
            streams: Capacity::new(limits::FOLLOWERS_MAX, limits::FOLLOWERS_EACH_MAX),
            drafts: Drafts::default(),
            searches: Arc::default(),
        }
    }

    /// The node that is served.
    #[must_use]
    pub fn gateway(&self) -> &Gateway {
        &self.gateway
    }

    /// Identity of the federation.
    pub(crate) fn cluster(&self) -> &[u8; 32] {
        &self.gateway.identity.cluster
    }

    /// Capacity for streams over HTTP.
    pub(crate) fn streams(&self) -> &Capacity {
        &self.streams
    }

    /// Becomes true when the API stops.
    pub(crate) fn stopped(&self) -> watch::Receiver<bool> {
        self.stopped.clone()
    }

    /// What was drafted lately.
    pub(crate) fn drafts(&self) -> &Drafts {
        &self.drafts
    }

    fn waiter(&self) -> Result<OwnedSemaphorePermit, Status> {
        Arc::clone(&self.waiters).try_acquire_owned().map_err(|_| {
            let message = format!(
                "{} calls wait on this node; ask another one",
                limits::WAITERS_MAX
            );
            refusal::exhausted("submit.waiters", message)
        })
    }
}

#[tonic::async_trait]
impl Dctrl for Service {
    async fn submit(&self, request: Request<SubmitRequest>) -> Answer<SubmitReply> {
        self.hand_in(request.into_inner()).await
    }

    async fn get_action(&self, request: Request<GetActionRequest>) -> Answer<SubmitReply> {
        self.how_far(request.into_inner()).await
    }

    async fn get_status(&self, request: Request<GetStatusRequest>) -> Answer<NodeStatus> {
        let asker = self.asker(&request)?;
        let is_narrowed = !asker.reads(EVERYTHING);
        let mut live = (self.gateway.live)();
        let identity = Arc::clone(&self.gateway.identity);
        self.read_for(asker, move |snapshot, reader| {
            // They name vends and members, and addresses in the operator's network.
            if *reader != Reader::Officer || is_narrowed {
                live.alerts.clear();
                live.incidents.clear();
                live.unheard_machines.clear();
                live.chain_backends.clear();
                live.actors.clear();
            }
            status::status(snapshot, &identity, live)
        })
        .await
    }

    async fn get_genesis(&self, _: Request<GetGenesisRequest>) -> Answer<GenesisReply> {
        let identity = &self.gateway.identity;
        Ok(Response::new(GenesisReply {
            genesis: Some(identity.genesis.clone()),
            cluster: identity.cluster.to_vec(),
        }))
    }

    async fn get_caller(&self, request: Request<GetCallerRequest>) -> Answer<CallerReply> {
        self.caller(request).await
    }

    async fn list_members(&self, request: Request<ListRequest>) -> Answer<MemberList> {
        self.list_people("member", request, lists::members).await
    }

    async fn list_nodes(&self, _: Request<ListNodesRequest>) -> Answer<NodeList> {
        self.read(lists::nodes).await
    }

    async fn list_rosters(&self, request: Request<ListRequest>) -> Answer<RosterList> {
        self.list(request, lists::rosters).await
    }

    async fn list_products(&self, request: Request<ListRequest>) -> Answer<ProductList> {
        self.list(request, lists::products).await
    }

    async fn list_machines(&self, request: Request<ListRequest>) -> Answer<MachineList> {
        let asker = self.asker_for("machine.*.status", &request)?;
        let page = Page::new(request.into_inner())?;
        let live = (self.gateway.live)();
        self.read_texts(asker, move |snapshot, reader, _| {
            let mut list = lists::machines(snapshot, reader, &page)?;
            live.complete(&mut list.machines);
            Ok(list)
        })
        .await
    }

    async fn get_vend(&self, request: Request<GetVendRequest>) -> Answer<VendReply> {
        let asker = self.asker_for("vend.*", &request)?;
        let id = request.into_inner().id;
        self.read_for(asker, move |snapshot, reader| {
            let vend = query::found_vend(snapshot, reader, &id)?;
            Ok(VendReply {
                height: snapshot.height()?,
                vend: Some(vend),
            })
        })
        .await
    }

    async fn list_vends(&self, request: Request<ListRequest>) -> Answer<VendList> {
        self.list_people("vend.*", request, lists::vends).await
    }

    async fn list_payments(&self, request: Request<ListRequest>) -> Answer<PaymentList> {
        self.list_people("payment", request, lists::payments).await
    }

    async fn get_payout(&self, request: Request<GetPayoutRequest>) -> Answer<PayoutReply> {
        let asker = self.asker_for("payout", &request)?;
        let id = request.into_inner().id;
        self.read_for(asker, move |snapshot, reader| {
            audience::require_officer(reader)?;
            let payout = query::payout(snapshot, &id)?;
            let doubts = query::payout_doubts(snapshot, &payout);
            Ok(PayoutReply {
                height: snapshot.height()?,
                payout: Some(payout),
                recipients_owe_sats: doubts.recipients_owe_sats,
                doubtful_sats: doubts.doubtful_sats,
            })
        })
        .await
    }

    async fn get_payout_inputs(&self, request: Request<GetPayoutRequest>) -> Answer<PayoutInputs> {
        let asker = self.asker_for("payout", &request)?;
        let id = request.into_inner().id;
        let made = self.read_for(asker, move |snapshot, reader| {
            audience::require_officer(reader)?;
            inputs::made(snapshot, &id)
        });
        let made = made.await?.into_inner();
        let _waiter = self.waiter()?;
        // Never closed.
        let _turn = self.lookups.acquire().await;
        let lookup = Arc::clone(&self.gateway.transactions);
        let found = tokio::task::spawn_blocking(move || made.complete(&lookup))
            .await
            .map_err(|_| Status::internal("the question was cut off"))?;
        found
            .map(Response::new)
            .map_err(|refused| refusal::status(&refused))
    }

    async fn list_payouts(&self, request: Request<ListRequest>) -> Answer<PayoutList> {
        self.list_books("payout", request, lists::payouts).await
    }

    async fn get_tab(&self, request: Request<GetTabRequest>) -> Answer<TabReply> {
        let asker = self.asker_for("tab", &request)?;
        self.read_texts(asker, move |snapshot, reader, _| {
            money::tab(snapshot, reader, request.get_ref())
        })
        .await
    }

    async fn list_tabs(&self, request: Request<ListRequest>) -> Answer<TabList> {
        self.list_people("tab", request, money::tabs).await
    }

    async fn list_accounts(&self, request: Request<ListAccountsRequest>) -> Answer<AccountList> {
        self.query("account", request, query::accounts).await
    }

    async fn get_club(&self, request: Request<GetClubRequest>) -> Answer<ClubReply> {
        self.query("club", request, query::club).await
    }

    async fn get_bank(&self, request: Request<GetBankRequest>) -> Answer<BankReply> {
        self.query("club", request, query::bank).await
    }

    async fn get_books(&self, request: Request<GetBooksRequest>) -> Answer<BooksReply> {
        self.query("club", request, query::club_books).await
    }

    async fn list_fobs(&self, request: Request<ListFobsRequest>) -> Answer<FobList> {
        self.fobs(request).await
    }

    async fn list_passages(&self, request: Request<ListPassagesRequest>) -> Answer<PassageList> {
        self.access_log(request).await
    }

    async fn get_pick_list(&self, request: Request<GetPickListRequest>) -> Answer<PickList> {
        self.query("slot.*", request, |state, reader, asked| {
            query::pick_list(state, reader, asked, now_ms())
        })
        .await
    }

    async fn get_membership(
        &self,
        request: Request<GetMembershipRequest>,
    ) -> Answer<MembershipReply> {
        self.membership(request).await
    }

    async fn list_memberships(
        &self,
        request: Request<ListMembershipsRequest>,
    ) -> Answer<MembershipList> {
        self.memberships(request).await
    }

    async fn get_report(&self, request: Request<GetReportRequest>) -> Answer<Report> {
        self.report(request).await
    }

    async fn get_contract(&self, request: Request<GetContractRequest>) -> Answer<ContractReply> {
        self.contract(request).await
    }

    async fn list_contracts(&self, request: Request<ListContractsRequest>) -> Answer<ContractList> {
        self.contracts(request).await
    }

    async fn list_promise_lists(
        &self,
        request: Request<ListPromiseListsRequest>,
    ) -> Answer<PromiseLists> {
        self.query("list.*", request, query::task_lists).await
    }

    async fn get_promises(&self, request: Request<GetPromisesRequest>) -> Answer<PromiseChanges> {
        self.tasks(request).await
    }

    async fn get_inventory(&self, request: Request<GetInventoryRequest>) -> Answer<Inventory> {
        self.query(EVERYTHING, request, query::inventory).await
    }

    async fn get_prices(&self, request: Request<GetPricesRequest>) -> Answer<Prices> {
        self.query("prices", request, |state, reader, asked| {
            query::prices(state, reader, asked, now_ms())
        })
        .await
    }

    async fn get_product(&self, request: Request<GetProductRequest>) -> Answer<ProductReply> {
        self.read(move |snapshot| Ok(query::product(snapshot, &request.get_ref().id)?))
            .await
    }

    async fn list_messages(&self, request: Request<ListMessagesRequest>) -> Answer<MessageList> {
        self.query("message.*", request, query::messages).await
    }

    async fn search(&self, request: Request<SearchRequest>) -> Answer<SearchReply> {
        self.found(request).await
    }

    async fn list_uncertain(&self, request: Request<ListRequest>) -> Answer<VendList> {
        self.list_people("vend.*", request, money::uncertain).await
    }

    async fn list_refunds(&self, request: Request<ListRequest>) -> Answer<RefundList> {
        self.list_people("refund", request, money::refunds).await
    }

    async fn list_journal(&self, request: Request<ListRequest>) -> Answer<JournalList> {
        self.list_books(EVERYTHING, request, money::journal).await
    }

    async fn get_balances(&self, request: Request<GetBalancesRequest>) -> Answer<Balances> {
        let asker = self.asker_for(EVERYTHING, &request)?;
        let prefix = request.into_inner().prefix;
        self.read_for(asker, move |snapshot, reader| {
            audience::require_officer(reader)?;
            lists::balances(snapshot, &prefix)
        })
        .await
    }

    async fn get_block(&self, request: Request<GetBlockRequest>) -> Answer<BlockReply> {
        let asker = self.asker(&request)?;
        let is_narrowed = !asker.reads(EVERYTHING);
        let height = request.into_inner().height;
        self.read_for(asker, move |snapshot, reader| {
            let mut block = block::block(snapshot, height)?;
            // Whoever has an action's id may learn what became of it.
            if *reader != Reader::Officer || is_narrowed {
                block.action_ids.clear();
            }
            Ok(block)
        })
        .await
    }

    async fn get_proof(&self, request: Request<GetProofRequest>) -> Answer<RowProof> {
        self.proven(request).await
    }

    async fn roster_chain(&self, request: Request<GetRosterChain>) -> Answer<RosterChain> {
        let after = request.into_inner().after_number;
        self.read(move |snapshot| {
            let read = snapshot.roster_steps(after)?;
            Ok(RosterChain {
                steps: read.steps,
                more: read.more,
            })
        })
        .await
    }

    async fn get_facts(&self, request: Request<GetFacts>) -> Answer<FactsReply> {
        self.current_records(request).await
    }

    async fn get_dag(&self, request: Request<GetDagRequest>) -> Answer<DagReply> {
        let asker = self.asker_for(EVERYTHING, &request)?;
        self.read_for(asker, |_, reader| Ok(audience::require_officer(reader)?))
            .await?;
        let events_max = dag::events_max(request.into_inner());
        let _waiter = self.waiter()?;
        let window = Arc::clone(&self.gateway.window);
        let window = tokio::task::spawn_blocking(move || window(events_max))
            .await
            .map_err(|_| Status::internal("the question was cut off"))?
            .map_err(|refused| refusal::status(&refused))?;
        Ok(Response::new(dag::reply(window)))
    }

    async fn list_webhooks(&self, request: Request<ListWebhooksRequest>) -> Answer<WebhookList> {
        self.query(EVERYTHING, request, query::webhooks).await
    }

    async fn list_api_keys(&self, request: Request<ListApiKeysRequest>) -> Answer<ApiKeyList> {
        self.api_keys(request).await
    }

    async fn list_present(&self, request: Request<ListPresentRequest>) -> Answer<PresentList> {
        self.present(request).await
    }

    async fn encrypt_texts(
        &self,
        request: Request<EncryptTextsRequest>,
    ) -> Answer<EncryptTextsReply> {
        let reply = self.encrypted(request).await;
        reply.map(Response::new).map_err(|it| refusal::status(&it))
    }

    async fn decrypt_texts(
        &self,
        request: Request<DecryptTextsRequest>,
    ) -> Answer<DecryptTextsReply> {
        self.decrypted(request).await
    }

    async fn get_personal_data(
        &self,
        request: Request<GetPersonalDataRequest>,
    ) -> Answer<PersonalData> {
        self.personal_data(request).await
    }

    type InboxStream = Pin<Box<dyn Stream<Item = Result<InboxItem, Status>> + Send>>;

    async fn inbox(&self, request: Request<InboxRequest>) -> Answer<Self::InboxStream> {
        Ok(Response::new(Box::pin(self.open_inbox(request).await?)))
    }

    type FollowStream = Pin<Box<dyn Stream<Item = Result<BusFrame, Status>> + Send>>;

    async fn follow(&self, request: Request<FollowRequest>) -> Answer<Self::FollowStream> {
        let asker = self.asker(&request)?;
        let request = request.into_inner();
        let (shown, wanted) = (asker.clone(), request.clone());
        let reader = self.read_for(asker.clone(), move |_, reader| {
            follow::require(&shown, reader, &wanted)?;
            Ok(reader.clone())
        });
        let reader = reader.await?.into_inner();
        let (gateway, stopped) = (&self.gateway, &self.stopped);
        let frames = follow::follow(gateway, stopped, &self.followers, asker, reader, request)?;
        Ok(Response::new(Box::pin(frames)))
    }
}
