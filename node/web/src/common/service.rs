//! Calls the node's API as an anonymous visitor, and submits actions that the node signs.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use dctrl_auth::{Identity, fresh_request_id};
use dctrl_host::clock::now_ms;
use dctrl_proto::{
    action::Payload,
    status::from_status,
    v1::{
        GetStatusRequest, GetVendRequest, ListRequest, MachineView, Product, Refusal, RefusalCode,
        SignedAction, Stage, Status as NodeStatus, SubmitRequest, Vend, bus_body::Event,
        dctrl_server::Dctrl,
    },
};
use tokio::time::{Instant, timeout_at};
use tonic::{Request, Response, Status, metadata::MetadataMap};

use crate::Site;

/// Rows of one page of a list.
pub(crate) const PAGE_ROWS: u32 = 1_000;
/// How long an action may wait for its order, milliseconds.
const EXPIRY_MS: u64 = 60_000;
/// How long a page waits for an invoice.
const INVOICE_WAIT: Duration = Duration::from_secs(5);

pub(crate) fn said<T>(answer: Result<Response<T>, Status>) -> Result<T, Refusal> {
    answer.map(Response::into_inner).map_err(|status| {
        from_status(&status).unwrap_or_else(|| {
            let (code, rule) = (RefusalCode::Unavailable, "node.unavailable");
            Refusal::rule(code, rule, status.message())
        })
    })
}

/// A question of whoever has shown this.
pub(crate) fn request<Q>(question: Q, shown: &MetadataMap) -> Request<Q> {
    let mut request = Request::new(question);
    request.metadata_mut().clone_from(shown);
    request
}

/// The ids of the products in these machines' slots.
pub(crate) fn product_ids(machines: &[MachineView]) -> BTreeSet<String> {
    let slots = machines.iter().flat_map(|view| &view.slots);
    slots.map(|slot| slot.product_id.clone()).collect()
}

impl Site {
    /// Identity of the federation.
    pub(crate) fn cluster(&self) -> &[u8; 32] {
        &self.service.gateway().facts.cluster
    }

    /// The federation's name.
    pub(crate) fn name(&self) -> &str {
        &self.service.gateway().facts.genesis.name
    }

    pub(crate) async fn status(&self) -> Result<NodeStatus, Refusal> {
        said(
            self.service
                .get_status(Request::new(GetStatusRequest {}))
                .await,
        )
    }

    /// One machine, or all.
    pub(crate) async fn machines(&self, id: &str) -> Result<Vec<MachineView>, Refusal> {
        self.machines_for(id, &MetadataMap::new()).await
    }

    /// The same for whoever has shown this.
    pub(crate) async fn machines_for(
        &self,
        id: &str,
        shown: &MetadataMap,
    ) -> Result<Vec<MachineView>, Refusal> {
        let mut all = Vec::new();
        let mut after = String::new();
        loop {
            let question = ListRequest {
                limit: PAGE_ROWS,
                machine_id: id.to_owned(),
                after,
            };
            let page = said(self.service.list_machines(request(question, shown)).await)?;
            all.extend(page.machines);
            if page.next.is_empty() {
                return Ok(all);
            }
            after = page.next;
        }
    }

    /// The products with these ids.
    pub(crate) async fn products(
        &self,
        ids: BTreeSet<String>,
    ) -> Result<BTreeMap<String, Product>, Refusal> {
        let found = said(self.service.records("product", Request::new(ids)).await)?;
        let products = found.into_iter().filter_map(|event| match event {
            Event::Product(it) => it.product,
            _ => None,
        });
        Ok(products.map(|one| (one.id.clone(), one)).collect())
    }

    pub(crate) async fn vend(&self, id: &str) -> Result<Vend, Refusal> {
        let request = GetVendRequest { id: id.to_owned() };
        let found = said(self.service.get_vend(Request::new(request)).await)?;
        Ok(found.vend.unwrap_or_default())
    }

    /// Asks again with each block while a Lightning invoice is being made, so that a page is
    /// whole when it is first seen.
    pub(crate) async fn with_invoice<T, F>(
        &self,
        ask: impl Fn() -> F,
        is_awaited: impl Fn(&T) -> bool,
    ) -> Result<T, Refusal>
    where
        F: Future<Output = Result<T, Refusal>>,
    {
        let mut progress = self.service.gateway().progress.clone();
        let until = Instant::now() + INVOICE_WAIT;
        loop {
            let answer = ask().await?;
            if !is_awaited(&answer)
                || !matches!(timeout_at(until, progress.changed()).await, Ok(Ok(())))
            {
                return Ok(answer);
            }
        }
    }

    /// Has an action of the node's own carried out; the id of what it is about, once a
    /// quorum has signed it.
    pub(crate) async fn act<P: Payload>(&self, payload: &P) -> Result<String, Refusal> {
        self.act_as(&self.identity, payload).await
    }

    /// The same with another key.
    pub(crate) async fn act_as<P: Payload>(
        &self,
        signer: &Identity,
        payload: &P,
    ) -> Result<String, Refusal> {
        let expiry = now_ms().saturating_add(EXPIRY_MS);
        self.order(signer.sign_action(self.cluster(), fresh_request_id(), expiry, payload))
            .await
    }

    /// The same for what is signed already.
    pub(crate) async fn order(&self, action: SignedAction) -> Result<String, Refusal> {
        let request = SubmitRequest {
            action: Some(action),
            wait_for: Stage::Final.into(),
            ..SubmitRequest::default()
        };
        let receipt = said(self.service.submit(Request::new(request)).await)?.receipt;
        let receipt = receipt.ok_or_else(|| {
            let message = "The nodes did not get to it in time.";
            Refusal::rule(RefusalCode::Precond, "action.expired", message)
        })?;
        match receipt.refusal {
            Some(refusal) => Err(refusal),
            None => Ok(receipt.subject),
        }
    }
}

pub(crate) fn rows() -> ListRequest {
    ListRequest {
        limit: PAGE_ROWS,
        ..ListRequest::default()
    }
}
