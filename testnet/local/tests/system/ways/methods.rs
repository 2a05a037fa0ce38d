//! Each method with its messages, so that a question is written once, in JSON.

use anyhow::{Context, Result};
use dctrl_proto::v1::*;
use prost::Message;
use serde_json::Value;

pub(super) struct Method {
    pub(super) encode: fn(&Value) -> Result<Vec<u8>>,
    pub(super) decode: fn(&[u8]) -> Result<Value>,
}

macro_rules! methods {
    ($($name:ident $request:ident $reply:ident;)*) => {
        &[$((stringify!($name), Method {
            encode: |request| Ok(serde_json::from_value::<$request>(request.clone())?.encode_to_vec()),
            decode: |reply| Ok(serde_json::to_value($reply::decode(reply)?)?),
        })),*]
    };
}

const METHODS: &[(&str, Method)] = methods! {
    DecryptTexts DecryptTextsRequest DecryptTextsReply;
    EncryptTexts EncryptTextsRequest EncryptTextsReply;
    Follow FollowRequest BusFrame;
    GetAction GetActionRequest SubmitReply;
    GetBalances GetBalancesRequest Balances;
    GetBlock GetBlockRequest BlockReply;
    GetCaller GetCallerRequest CallerReply;
    GetClub GetClubRequest ClubReply;
    GetBank GetBankRequest BankReply;
    GetBooks GetBooksRequest BooksReply;
    GetContract GetContractRequest ContractReply;
    GetDag GetDagRequest DagReply;
    GetFacts GetFacts FactsReply;
    GetGenesis GetGenesisRequest GenesisReply;
    GetInventory GetInventoryRequest Inventory;
    GetMembership GetMembershipRequest MembershipReply;
    GetPayout GetPayoutRequest PayoutReply;
    GetPayoutInputs GetPayoutRequest PayoutInputs;
    GetPersonalData GetPersonalDataRequest PersonalData;
    GetPickList GetPickListRequest PickList;
    GetPrices GetPricesRequest Prices;
    GetProduct GetProductRequest ProductReply;
    GetPromises GetPromisesRequest PromiseChanges;
    GetProof GetProofRequest RowProof;
    GetReport GetReportRequest Report;
    GetStatus GetStatusRequest Status;
    GetTab GetTabRequest TabReply;
    GetVend GetVendRequest VendReply;
    Inbox InboxRequest InboxItem;
    ListContracts ListContractsRequest ContractList;
    ListAccounts ListAccountsRequest AccountList;
    ListFobs ListFobsRequest FobList;
    ListJournal ListRequest JournalList;
    ListMachines ListRequest MachineList;
    ListMembers ListRequest MemberList;
    ListMemberships ListMembershipsRequest MembershipList;
    ListMessages ListMessagesRequest MessageList;
    ListNodes ListNodesRequest NodeList;
    ListPassages ListPassagesRequest PassageList;
    ListPayments ListRequest PaymentList;
    ListPayouts ListRequest PayoutList;
    ListPresent ListPresentRequest PresentList;
    ListProducts ListRequest ProductList;
    ListPromiseLists ListPromiseListsRequest PromiseLists;
    ListRefunds ListRequest RefundList;
    ListRosters ListRequest RosterList;
    ListTabs ListRequest TabList;
    ListUncertain ListRequest VendList;
    ListVends ListRequest VendList;
    ListWebhooks ListWebhooksRequest WebhookList;
    ListApiKeys ListApiKeysRequest ApiKeyList;
    RosterChain GetRosterChain RosterChain;
    Search SearchRequest SearchReply;
    Submit SubmitRequest SubmitReply;
};

pub(super) fn method(name: &str) -> Result<&'static Method> {
    let found = METHODS.iter().find(|(one, _)| *one == name);
    found
        .map(|(_, method)| method)
        .with_context(|| format!("{name} has no row"))
}
