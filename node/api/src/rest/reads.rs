//! What can be read, each by its path: a method of the gRPC service.

use std::{future::Future, pin::Pin, sync::Arc};

use axum::http::HeaderMap;
use dctrl_proto::v1::{
    GetActionRequest, GetBalancesRequest, GetBankRequest, GetBlockRequest, GetBooksRequest,
    GetCallerRequest, GetClubRequest, GetContractRequest, GetDagRequest, GetFacts,
    GetGenesisRequest, GetInventoryRequest, GetMembershipRequest, GetPayoutRequest,
    GetPersonalDataRequest, GetPickListRequest, GetPricesRequest, GetProductRequest,
    GetPromisesRequest, GetProofRequest, GetReportRequest, GetRosterChain, GetStatusRequest,
    GetTabRequest, GetVendRequest, ListAccountsRequest, ListApiKeysRequest, ListContractsRequest,
    ListFobsRequest, ListMembershipsRequest, ListMessagesRequest, ListNodesRequest,
    ListPassagesRequest, ListPresentRequest, ListPromiseListsRequest, ListRequest,
    ListWebhooksRequest, Refusal, SearchRequest, dctrl_server::Dctrl,
};
use serde::Serialize;
use serde_json::Value;
use tonic::{Request, Response, Status, metadata::MetadataMap};

use super::{metadata, parameters};
use crate::{refusal, service::Service, sockets::coding::Body};

type Answer<'c, T> = Pin<Box<dyn Future<Output = Result<T, Status>> + Send + 'c>>;

/// Who asks, and with what.
pub(super) struct Asked {
    who: MetadataMap,
    path: Vec<(String, String)>,
    query: Option<String>,
}

/// One path.
pub(crate) struct Read {
    /// Below the root; what stands in braces is a field of the request.
    pub(super) path: &'static str,
    /// The method's name in `node.proto`.
    pub(crate) method: &'static str,
    /// The message that holds its parameters.
    pub(super) request: &'static str,
    call: fn(Arc<Service>, Asked) -> Answer<'static, Value>,
    /// The same on a connection that stays open.
    pub(crate) on_socket: for<'c> fn(&'c Service, MetadataMap, &'c Body) -> Answer<'c, Body>,
}

macro_rules! reads {
    ($($path:literal $method:ident $request:ident $call:ident;)*) => {
        &[$(Read {
            path: $path,
            method: stringify!($method),
            request: stringify!($request),
            call: |service, asked| Box::pin(async move {
                let request: Request<$request> = asked.read(stringify!($request))?;
                value(service.$call(request).await)
            }),
            on_socket: |service, who, body| Box::pin(async move {
                let request = shown::<$request>(who, body.read(stringify!($request)))?;
                Ok(body.reply(service.$call(request).await?.get_ref()))
            }),
        }),*]
    };
}

pub(crate) const READS: &[Read] = reads! {
    "/status" GetStatus GetStatusRequest get_status;
    "/genesis" GetGenesis GetGenesisRequest get_genesis;
    "/nodes" ListNodes ListNodesRequest list_nodes;
    "/rosters" ListRosters ListRequest list_rosters;
    "/roster-chain" RosterChain GetRosterChain roster_chain;
    "/products" ListProducts ListRequest list_products;
    "/products/{id}" GetProduct GetProductRequest get_product;
    "/machines" ListMachines ListRequest list_machines;
    "/machines/{machine_id}/passages" ListPassages ListPassagesRequest list_passages;
    "/accounts" ListAccounts ListAccountsRequest list_accounts;
    "/fobs" ListFobs ListFobsRequest list_fobs;
    "/pick-list" GetPickList GetPickListRequest get_pick_list;
    "/caller" GetCaller GetCallerRequest get_caller;
    "/members" ListMembers ListRequest list_members;
    "/vends" ListVends ListRequest list_vends;
    "/vends/uncertain" ListUncertain ListRequest list_uncertain;
    "/vends/{id}" GetVend GetVendRequest get_vend;
    "/payments" ListPayments ListRequest list_payments;
    "/tabs" ListTabs ListRequest list_tabs;
    "/tabs/{member_id}" GetTab GetTabRequest get_tab;
    "/clubs/{site_id}" GetClub GetClubRequest get_club;
    "/clubs/{site_id}/bank" GetBank GetBankRequest get_bank;
    "/clubs/{site_id}/books" GetBooks GetBooksRequest get_books;
    "/clubs/{site_id}/memberships" ListMemberships ListMembershipsRequest list_memberships;
    "/memberships/{member_id}" GetMembership GetMembershipRequest get_membership;
    "/members/{member_id}/data" GetPersonalData GetPersonalDataRequest get_personal_data;
    "/reports/{kind}" GetReport GetReportRequest get_report;
    "/contracts" ListContracts ListContractsRequest list_contracts;
    "/contracts/{id}" GetContract GetContractRequest get_contract;
    "/lists" ListPromiseLists ListPromiseListsRequest list_promise_lists;
    "/lists/{list_id}" GetPromises GetPromisesRequest get_promises;
    "/inventory" GetInventory GetInventoryRequest get_inventory;
    "/sites/{site_id}/prices" GetPrices GetPricesRequest get_prices;
    "/sites/{site_id}/messages" ListMessages ListMessagesRequest list_messages;
    "/sites/{site_id}/present" ListPresent ListPresentRequest list_present;
    "/sites/{site_id}/webhooks" ListWebhooks ListWebhooksRequest list_webhooks;
    "/sites/{site_id}/api-keys" ListApiKeys ListApiKeysRequest list_api_keys;
    "/search" Search SearchRequest search;
    "/refunds" ListRefunds ListRequest list_refunds;
    "/payouts" ListPayouts ListRequest list_payouts;
    "/payouts/{id}" GetPayout GetPayoutRequest get_payout;
    "/payouts/{id}/inputs" GetPayoutInputs GetPayoutRequest get_payout_inputs;
    "/journal" ListJournal ListRequest list_journal;
    "/balances" GetBalances GetBalancesRequest get_balances;
    "/blocks/{height}" GetBlock GetBlockRequest get_block;
    "/actions/{action_id}" GetAction GetActionRequest get_action;
    "/proof" GetProof GetProofRequest get_proof;
    "/facts" GetFacts GetFacts get_facts;
    "/graph" GetDag GetDagRequest get_dag;
};

impl Asked {
    fn read<T: serde::de::DeserializeOwned>(self, name: &str) -> Result<Request<T>, Status> {
        shown(
            self.who,
            parameters::message(name, self.path, self.query.as_deref()),
        )
    }
}

/// A request that was read, with who asks.
pub(crate) fn shown<T>(who: MetadataMap, read: Result<T, Refusal>) -> Result<Request<T>, Status> {
    let mut request = Request::new(read.map_err(|refused| refusal::status(&refused))?);
    *request.metadata_mut() = who;
    Ok(request)
}

fn value<T: Serialize>(answered: Result<Response<T>, Status>) -> Result<Value, Status> {
    serde_json::to_value(answered?.into_inner())
        .map_err(|error| Status::internal(format!("the answer cannot be written: {error}")))
}

/// Asks the service.
///
/// # Errors
/// Its refusal, or that of the parameters.
pub(super) async fn answer(
    read: &Read,
    service: Arc<Service>,
    path: Vec<(String, String)>,
    query: Option<String>,
    headers: &HeaderMap,
) -> Result<Value, Status> {
    let who = metadata(headers);
    (read.call)(service, Asked { who, path, query }).await
}
