//! `dctrl doctor`: prints the to-do list of the admin overview, with the command for each entry.
//! It adds the proposed changes of nodes, which need a node's key.

use std::collections::BTreeSet;

use dctrl_host::clock::now_ms;
use dctrl_proto::v1::{
    ClubReply, Contract, Cover, GetCallerRequest, GetPickListRequest, GetStatusRequest,
    ListContractsRequest, ListRequest, ListWebhooksRequest, MachineId, MachineView, MemberId,
    Payout, PickList, RefusalCode, SiteId, Status, Vend, Webhook, bus_body::Event,
};
use dctrl_ui::{
    features::names::Names,
    terminal::{safe::printable, text::plain},
    todo::{self, Source, Todo},
};
use serde::Serialize;

use super::{SEARCH_PAGE_ROWS, debts, machines, records};
use crate::{clubs, context::Context, failure::Failure};

/// An entry as `--json` prints it.
#[derive(Debug, Serialize)]
struct Entry {
    what: String,
    /// Empty if no command helps.
    command: String,
}

/// Runs `dctrl doctor`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context) -> Result<(), Failure> {
    let caller = context
        .nodes
        .query(async |mut client| client.get_caller(GetCallerRequest::default()).await);
    let caller = caller
        .await
        .ok()
        .map(|answer| answer.reply)
        .filter(|it| it.member.is_some());
    let mut all = todo::list(&Nodes(context), caller.as_ref(), now_ms()).await?;
    if caller.as_ref().is_none_or(|it| it.is_officer()) {
        all.extend(super::nodes::todos(
            &super::nodes::ask(context).await?.reply,
        ));
    }
    let entry = |todo: Todo| Entry {
        what: plain(&todo.text()),
        command: todo.command,
    };
    let entries: Vec<Entry> = all.into_iter().map(entry).collect();
    context.out.show(&entries, |entries| {
        let lines = entries.iter().map(|one| match one.command.as_str() {
            "" => format!("{}\n", printable(&one.what)),
            command => format!("{}\n    {}\n", printable(&one.what), printable(command)),
        });
        match entries.is_empty() {
            true => format!("{}\n", t!("common-nothing-needs-you-now")),
            false => lines.collect(),
        }
    })
}

struct Nodes<'c>(&'c Context);

/// Asks a node, and evaluates to its reply.
macro_rules! ask {
    ($source:expr, $method:ident, $request:expr) => {{
        let request = $request;
        let answer = $source
            .0
            .nodes
            .query(async |mut client| client.$method(request.clone()).await);
        answer.await.map(|answer| answer.reply)
    }};
}

fn rows() -> ListRequest {
    ListRequest {
        limit: SEARCH_PAGE_ROWS,
        ..ListRequest::default()
    }
}

/// What the caller may not read is not on their list.
fn if_allowed<T: Default>(answer: Result<T, Failure>) -> Result<T, Failure> {
    match answer {
        Err(Failure::Refused(refusal)) if refusal.code() == RefusalCode::Denied => Ok(T::default()),
        answer => answer,
    }
}

impl Source for Nodes<'_> {
    type Error = Failure;

    fn genesis(&self) -> Option<&dctrl_proto::v1::Genesis> {
        self.0.genesis().ok()
    }

    async fn status(&self) -> Result<Status, Failure> {
        ask!(self, get_status, GetStatusRequest {})
    }

    async fn records(&self) -> Result<Vec<Event>, Failure> {
        if_allowed(records::all(self.0, &[&todo::TOPICS[..], &["site", "offer"]].concat()).await)
    }

    async fn machines(&self) -> Result<Vec<MachineView>, Failure> {
        machines::views(self.0, &MachineId::NONE).await
    }

    async fn pick_list(&self) -> Result<PickList, Failure> {
        if_allowed(ask!(self, get_pick_list, GetPickListRequest::default()))
    }

    async fn uncertain(&self) -> Result<Vec<Vend>, Failure> {
        Ok(ask!(self, list_uncertain, rows())?.vends)
    }

    async fn payouts(&self) -> Result<Vec<Payout>, Failure> {
        Ok(ask!(self, list_payouts, rows())?.payouts)
    }

    async fn cover(&self) -> Result<Cover, Failure> {
        debts::load(self.0).await
    }

    async fn contracts(&self) -> Result<Vec<Contract>, Failure> {
        let request = ListContractsRequest {
            proposed: true,
            ..ListContractsRequest::default()
        };
        Ok(ask!(self, list_contracts, request)?.contracts)
    }

    async fn club(&self, site_id: &SiteId) -> Result<Option<ClubReply>, Failure> {
        Ok(clubs::if_any(clubs::club(self.0, site_id, &[]).await)?.map(|(_, reply)| reply))
    }

    async fn webhooks(&self, site_id: &SiteId) -> Result<Vec<Webhook>, Failure> {
        let request = ListWebhooksRequest {
            site_id: site_id.clone(),
        };
        Ok(ask!(self, list_webhooks, request)?.webhooks)
    }

    /// Commands take ids, so the list shows those.
    async fn names(&self, _: BTreeSet<MemberId>) -> Result<Names, Failure> {
        Ok(Names::default())
    }
}
