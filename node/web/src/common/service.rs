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
        ActionBody, EncryptTextsRequest, GetStatusRequest, GetVendRequest, ListRequest,
        MachineView, Product, Refusal, RefusalCode, SignedAction, Stage, Status as NodeStatus,
        SubmitRequest, Vend, bus_body::Event, dctrl_server::Dctrl,
    },
};
use dctrl_ui::features::quote::CurrentPolicy;
use dctrl_vault::sign_in::Unsigned;
use prost::Message;
use tokio::time::{Instant, timeout_at};
use tonic::{Request, Response, Status, metadata::MetadataMap};

use crate::Site;

/// How many rows are requested for one page of a list.
pub(crate) const PAGE_ROWS: u32 = 1_000;
/// How long a submitted action may wait to be ordered.
const EXPIRY_MS: u64 = 60_000;
/// The error code of a movement that was not confirmed while anybody could be expected to wait.
pub(crate) const UNCONFIRMED: &str = "web.unconfirmed";
/// How long a page waits for an invoice.
const INVOICE_WAIT: Duration = Duration::from_secs(5);

pub(crate) fn reply_or_refusal<T>(answer: Result<Response<T>, Status>) -> Result<T, Refusal> {
    answer.map(Response::into_inner).map_err(|status| {
        from_status(&status).unwrap_or_else(|| {
            let (code, rule) = (RefusalCode::Unavailable, "node.unavailable");
            Refusal::rule(code, rule, status.message())
        })
    })
}

/// Wraps a message in a request that carries the visitor's credentials.
pub(crate) fn with_credentials<Q>(request: Q, credentials: &MetadataMap) -> Request<Q> {
    let mut request = Request::new(request);
    request.metadata_mut().clone_from(credentials);
    request
}

/// The ids of the products in these machines' slots.
pub(crate) fn product_ids(machines: &[MachineView]) -> BTreeSet<String> {
    let slots = machines.iter().flat_map(|view| &view.slots);
    slots.map(|slot| slot.product_id.clone()).collect()
}

impl Site {
    /// The id of the federation.
    pub(crate) fn cluster(&self) -> &[u8; 32] {
        &self.service.gateway().identity.cluster
    }

    /// The federation's name.
    pub(crate) fn name(&self) -> &str {
        &self.service.gateway().identity.genesis.name
    }

    /// Whether the federation takes bitcoin. If not, no page mentions it.
    pub(crate) fn has_wallet(&self) -> bool {
        !self.service.gateway().wallets().descriptor.is_empty()
    }

    pub(crate) async fn status(&self) -> Result<NodeStatus, Refusal> {
        reply_or_refusal(
            self.service
                .get_status(Request::new(GetStatusRequest {}))
                .await,
        )
    }

    /// Loads one machine, or all if `id` is empty.
    pub(crate) async fn machines(&self, id: &str) -> Result<Vec<MachineView>, Refusal> {
        self.machines_for(id, &MetadataMap::new()).await
    }

    /// Like [`Self::machines`], but with a visitor's credentials.
    pub(crate) async fn machines_for(
        &self,
        id: &str,
        credentials: &MetadataMap,
    ) -> Result<Vec<MachineView>, Refusal> {
        let mut all = Vec::new();
        let mut after = String::new();
        loop {
            let request = ListRequest {
                limit: PAGE_ROWS,
                machine_id: id.into(),
                after,
            };
            let page = reply_or_refusal(
                self.service
                    .list_machines(with_credentials(request, credentials))
                    .await,
            )?;
            all.extend(page.machines);
            if page.next.is_empty() {
                return Ok(all);
            }
            after = page.next;
        }
    }

    /// Loads the products with these ids.
    pub(crate) async fn products(
        &self,
        ids: BTreeSet<String>,
    ) -> Result<BTreeMap<String, Product>, Refusal> {
        let found = reply_or_refusal(self.service.records("product", Request::new(ids)).await)?;
        let products = found.into_iter().filter_map(|event| match event {
            Event::Product(it) => it.product,
            _ => None,
        });
        Ok(products.map(|one| (one.id.clone(), one)).collect())
    }

    pub(crate) async fn current_policy(&self) -> Result<CurrentPolicy, Refusal> {
        let policy = self.service.current_policy().await?;
        Ok(CurrentPolicy { policy })
    }

    pub(crate) async fn vend(&self, id: &str) -> Result<Vend, Refusal> {
        let request = GetVendRequest { id: id.to_owned() };
        match reply_or_refusal(self.service.get_vend(Request::new(request)).await) {
            Err(refusal) if refusal.code() == RefusalCode::Notfound => {
                self.service.redeemed_vend(id.to_owned()).await
            }
            found => Ok(found?.vend.unwrap_or_default()),
        }
    }

    /// Fetches again after each block while a Lightning invoice is being created, so that the first
    /// version of a page already shows it.
    pub(crate) async fn with_invoice<T, F>(
        &self,
        fetch: impl Fn() -> F,
        is_awaited: impl Fn(&T) -> bool,
    ) -> Result<T, Refusal>
    where
        F: Future<Output = Result<T, Refusal>>,
    {
        let mut progress = self.service.gateway().progress.clone();
        let until = Instant::now() + INVOICE_WAIT;
        loop {
            let answer = fetch().await?;
            if !is_awaited(&answer)
                || !matches!(timeout_at(until, progress.changed()).await, Ok(Ok(())))
            {
                return Ok(answer);
            }
        }
    }

    /// Signs an action with the node's key and submits it. Returns the id of its subject once it is
    /// final.
    pub(crate) async fn submit_as_node<P: Payload>(&self, payload: &P) -> Result<String, Refusal> {
        self.submit_as(&self.identity, payload).await
    }

    /// Like [`Self::submit_as_node`], but signs with another key.
    pub(crate) async fn submit_as<P: Payload>(
        &self,
        signer: &Identity,
        payload: &P,
    ) -> Result<String, Refusal> {
        let mut unsigned = Unsigned {
            action: P::ACTION,
            payload: payload.encode_to_vec(),
            request_id: fresh_request_id(),
            expires_at_ms: now_ms().saturating_add(EXPIRY_MS),
        };
        self.encrypt(signer.public_key(), &mut unsigned).await?;
        let Unsigned {
            action,
            payload,
            request_id,
            expires_at_ms,
        } = unsigned;
        self.submit(signer.sign_encoded(self.cluster(), request_id, expires_at_ms, action, payload))
            .await
    }

    /// Encrypts the personal texts of an action that the holder of `key` is going to sign.
    pub(crate) async fn encrypt(
        &self,
        key: [u8; 32],
        unsigned: &mut Unsigned,
    ) -> Result<(), Refusal> {
        if !unsigned.action.has_personal_texts {
            return Ok(());
        }
        let body = ActionBody {
            cluster: self.cluster().to_vec(),
            name: unsigned.action.name.to_owned(),
            request_id: unsigned.request_id.to_vec(),
            expires_at_ms: unsigned.expires_at_ms,
            payload: std::mem::take(&mut unsigned.payload),
        };
        let request = EncryptTextsRequest {
            body: body.encode_to_vec(),
            probe: false,
        };
        let encrypted = self.service.encrypt_for(key, request).await?.body;
        unsigned.payload = ActionBody::decode(encrypted.as_slice())
            .unwrap_or_default()
            .payload;
        Ok(())
    }

    /// Submits a signed action. Returns the id of its subject once it is final.
    pub(crate) async fn submit(&self, action: SignedAction) -> Result<String, Refusal> {
        // The page waits for as long as anything could move, so that it can say that nothing will.
        let name = ActionBody::decode(&*action.body).unwrap_or_default().name;
        let urgent = self.service.moves_within_ms(&name).await;
        let request = SubmitRequest {
            action: Some(action),
            wait_for: Stage::Final.into(),
            timeout_ms: urgent.map_or(0, |ms| ms.try_into().unwrap_or(0)),
            ..SubmitRequest::default()
        };
        match self.service.submit(Request::new(request)).await {
            Err(status) if urgent.is_some() && status.code() == tonic::Code::DeadlineExceeded => {
                let message = t!("error-not-confirmed-in-time");
                Err(Refusal::rule(
                    RefusalCode::Unavailable,
                    UNCONFIRMED,
                    message,
                ))
            }
            answer => subject(reply_or_refusal(answer)?),
        }
    }

    /// Submits a signed action without waiting for its block. Returns whether the node has taken it.
    pub(crate) async fn send(&self, action: SignedAction) -> bool {
        let request = SubmitRequest {
            action: Some(action),
            wait_for: Stage::Received.into(),
            ..SubmitRequest::default()
        };
        self.service.submit(Request::new(request)).await.is_ok()
    }

    /// Like [`Self::submit`], for an action that [`Self::send`] has submitted already.
    pub(crate) async fn wait_for(&self, action: SignedAction) -> Result<String, Refusal> {
        let request = dctrl_proto::v1::GetActionRequest {
            action_id: dctrl_proto::action::action_id(&action).to_vec(),
            wait_for: Stage::Final.into(),
            ..Default::default()
        };
        match self.service.get_action(Request::new(request)).await {
            Ok(reply) => subject(reply.into_inner()),
            Err(_) => self.submit(action).await,
        }
    }
}

/// The id of what an action that has ended was about.
fn subject(reply: dctrl_proto::v1::SubmitReply) -> Result<String, Refusal> {
    let receipt = reply.receipt.ok_or_else(|| {
        let message = "The nodes did not get to it in time.";
        Refusal::rule(RefusalCode::Precond, "action.expired", message)
    })?;
    match receipt.refusal {
        Some(refusal) => Err(refusal),
        None => Ok(receipt.subject),
    }
}

/// Treats what the user may not read, or what does not exist, as empty.
pub(crate) fn or_empty<T: Default>(answer: Result<T, Refusal>) -> Result<T, Refusal> {
    match answer {
        Err(refusal) if matches!(refusal.code(), RefusalCode::Denied | RefusalCode::Notfound) => {
            Ok(T::default())
        }
        answer => answer,
    }
}

/// Loads all pages of a list, such as `all_pages!(user, list_products, products)`.
macro_rules! all_pages {
    ($user:expr, $method:ident, $rows:ident) => {{
        let (mut all, mut request) = (Vec::new(), $crate::common::service::list_request());
        loop {
            let page = $user.call(request.clone(), |api, it| api.$method(it)).await;
            let page = $crate::common::service::or_empty(page)?;
            all.extend(page.$rows);
            if page.next.is_empty() {
                break all;
            }
            request.after = page.next;
        }
    }};
}
pub(crate) use all_pages;

pub(crate) fn list_request() -> ListRequest {
    ListRequest {
        limit: PAGE_ROWS,
        ..ListRequest::default()
    }
}
