//! What a program sends gets a token and a signature, or becomes a signed action.

use std::{
    collections::HashMap,
    net::IpAddr,
    sync::{Arc, Mutex, OnceLock, PoisonError},
};

use axum::{
    body::Bytes,
    http::{Method, Uri, request::Parts, uri::Authority},
    response::Response,
};
use dctrl_auth::{
    Identity, fresh_request_id,
    proxy::Sender,
    scopes::Scopes,
    token::{self, Terms},
};
use dctrl_host::clock::{self, now_ms};
use dctrl_proto::{
    action::{self, Description, REQUEST_ID_BYTES},
    genesis::cluster_id,
    v1::{Refusal, RefusalCode},
};
use ring::digest::{SHA256, digest};
use serde_json::{Value, json};

use super::{
    OutArgs, Relay, SIGNATURE, nodes, target,
    upstream::{Upstream, set, text, unreachable},
};
use crate::{context::Context, failure::Failure, texts};

/// How long an action can be ordered, and its idempotency key gives the same answer.
const VALID_MS: u64 = 10 * 60 * 1000;
/// Idempotency keys that are remembered. One that is not is refused when it comes again, and
/// still takes effect only once.
const KEYS_MAX: usize = 10_000;

struct Outward {
    to: Upstream,
    terms: Terms,
    /// Made once the node has said its name.
    sender: OnceLock<(Terms, Sender)>,
    identity: Arc<Identity>,
    cluster: [u8; 32],
    /// The actions that are signed; none if the other side is no node.
    allow: Option<Vec<String>>,
    expiries: Mutex<HashMap<[u8; REQUEST_ID_BYTES], u64>>,
}

pub(super) fn relay(context: &Context, args: OutArgs) -> Result<Relay, Failure> {
    if !args.listen.ip().is_loopback() {
        let message =
            "whoever reaches this proxy speaks with your key: it listens on this computer only";
        return Err(Failure::usage("proxy.listen", message));
    }
    let (identity, cluster) = (
        Arc::new(context.identity()?),
        cluster_id(context.genesis()?),
    );
    let allow = args.audience.is_none().then_some(args.allow);
    let terms = Terms {
        audience: args.audience.unwrap_or_default(),
        ..args.scopes.terms()?
    };
    let outward = Outward {
        to: match args.to {
            Some(url) => Upstream::new(context, &url)?,
            None => nodes(context)?.swap_remove(0),
        },
        terms,
        sender: OnceLock::new(),
        identity,
        cluster,
        allow,
        expiries: Mutex::default(),
    };
    Ok(Arc::new(move |head, body| outward.answer(head, body)))
}

/// Any page can have a browser on this computer ask here, also under a name of its own.
fn require_program(head: &Parts) -> Result<(), Refusal> {
    let is_here = text(&head.headers, "host")
        .parse()
        .is_ok_and(|named: Authority| {
            let host = named.host().trim_matches(['[', ']']);
            host == "localhost" || host.parse().is_ok_and(|ip: IpAddr| ip.is_loopback())
        });
    if is_here
        && !["origin", "sec-fetch-site"]
            .iter()
            .any(|name| head.headers.contains_key(*name))
    {
        return Ok(());
    }
    let message = "This proxy is for programs that ask it at localhost, and not for browsers.";
    Err(Refusal::rule(RefusalCode::Denied, "http.origin", message))
}

impl Outward {
    /// The terms of our tokens, and their maker. If the other side is a node, they are for it alone.
    fn sender(&self) -> Result<&(Terms, Sender), Refusal> {
        if let Some(sender) = self.sender.get() {
            return Ok(sender);
        }
        let mut terms = self.terms.clone();
        if self.allow.is_some() {
            let (name, host) = self.to.node()?;
            terms = terms.for_node(&name, &host);
        }
        let sender = Sender::new(Arc::clone(&self.identity), self.cluster, terms.clone());
        Ok(self.sender.get_or_init(|| (terms, sender)))
    }

    fn answer(&self, mut head: Parts, mut body: Bytes) -> Result<Response, Refusal> {
        require_program(&head)?;
        if let (Some(allow), Some(name)) = (&self.allow, head.uri.path().strip_prefix("/do/")) {
            let action = action::find(name)?;
            if head.method != Method::POST || !allow.iter().any(|one| one == name) {
                let message =
                    format!("This takes POST, and a proxy that was started with --allow {name}.");
                return Err(Refusal::rule(RefusalCode::Denied, "proxy.action", message));
            }
            let json = std::str::from_utf8(&body).map_err(|_| {
                Refusal::rule(
                    RefusalCode::Invalid,
                    "action.payload",
                    "The body is no UTF-8.",
                )
            })?;
            let mut payload = action.payload_from_json(json)?;
            let (request_id, expiry) =
                self.request(head.headers.get("idempotency-key").map(AsRef::as_ref));
            if action.has_personal_texts {
                payload = self.encrypt(action, &request_id, json, &payload)?;
            }
            let signed =
                self.identity
                    .sign_encoded(&self.cluster, request_id, expiry, action, payload);
            body = json!({"action": signed, "wait_for": "Final"})
                .to_string()
                .into();
            head.uri = Uri::from_static("/api/v1/actions");
            set(&mut head.headers, "content-type", "application/json")?;
        }
        let shown = self.sender()?.1.vouch(&target(&head), &body, clock::now());
        set(
            &mut head.headers,
            "authorization",
            &format!("Bearer {}", shown.token),
        )?;
        set(&mut head.headers, SIGNATURE, &shown.signature)?;
        self.to.pass(head, &body, || true)
    }

    /// Has the node encrypt the personal texts of a payload.
    fn encrypt(
        &self,
        action: &Description,
        request_id: &[u8],
        json: &str,
        payload: &[u8],
    ) -> Result<Vec<u8>, Refusal> {
        let terms = Terms {
            scopes: Scopes::default(),
            ..self.sender()?.0.clone()
        };
        let token = token::issue_on(&terms, &self.identity, &self.cluster, clock::now());
        let headers = [
            ("authorization", format!("Bearer {token}")),
            ("idempotency-key", hex::encode(request_id)),
        ];
        let draft: Value = self.to.post(
            &format!("/api/v1/drafts/{}?encrypt=true", action.name),
            &headers,
            json,
        )?;
        let bytes =
            |value: &Value| hex::decode(value.as_str().unwrap_or_default()).unwrap_or_default();
        let salts: Vec<_> = draft["salts"]
            .as_array()
            .into_iter()
            .flatten()
            .map(bytes)
            .collect();
        texts::checked(action, payload, &bytes(&draft["body"]), &salts)
            .ok_or_else(|| unreachable("the node changed the action while encrypting it"))
    }

    /// Request id and expiry, which are the same for the same idempotency key.
    fn request(&self, key: Option<&[u8]>) -> ([u8; REQUEST_ID_BYTES], u64) {
        let (mut id, now) = (fresh_request_id(), now_ms());
        let Some(key) = key else {
            return (id, now + VALID_MS);
        };
        id.copy_from_slice(&digest(&SHA256, key).as_ref()[..REQUEST_ID_BYTES]);
        let mut all = self.expiries.lock().unwrap_or_else(PoisonError::into_inner);
        all.retain(|_, expiry| now < *expiry);
        let expiry = all.get(&id).copied().unwrap_or(now + VALID_MS);
        if all.len() < KEYS_MAX {
            all.insert(id, expiry);
        }
        (id, expiry)
    }
}
