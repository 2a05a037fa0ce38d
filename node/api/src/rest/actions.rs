//! Signed actions, and the bytes that their signers sign.

use std::sync::Arc;

use axum::{
    body::Body,
    extract::{Path, RawQuery, State},
    http::{HeaderMap, StatusCode},
    response::{IntoResponse, Response},
};
use dctrl_consensus::crypto::sha256;
use dctrl_host::clock::now_ms;
use dctrl_proto::{
    action::{self, REQUEST_ID_BYTES, signing_bytes},
    v1::{
        ActionBody, EncryptTextsRequest, Refusal, RefusalCode, Stage, SubmitRequest,
        dctrl_server::Dctrl,
    },
};
use prost::Message;
use serde::{Serialize, de::DeserializeOwned};
use serde_json::{Value, json};
use tonic::{Request, Status};

use super::{drafts::DRAFT_LIFE, http, json_body, metadata, problem::problem};
use crate::{refusal::wrong_field, service::Service};

/// Longest idempotency key, bytes.
const KEY_BYTES_MAX: usize = 256;

/// Hands in a signed action and waits for a stage. What the ledger refuses is a problem,
/// too: no success says that nothing has happened.
pub(super) async fn submit(
    State(service): State<Arc<Service>>,
    headers: HeaderMap,
    body: Body,
) -> Response {
    let body = match json_body(&headers, body).await {
        Ok(body) => body,
        Err(answer) => return answer,
    };
    let submitted: SubmitRequest = match read(&body) {
        Ok(submitted) => submitted,
        Err(refusal) => return http::refused(&refusal),
    };
    let mut request = Request::new(submitted);
    *request.metadata_mut() = metadata(&headers);
    match service.submit(request).await {
        Ok(reply) => {
            let reply = reply.into_inner();
            let refusal = reply
                .receipt
                .as_ref()
                .and_then(|receipt| receipt.refusal.as_ref());
            match refusal {
                Some(refusal) => http::refused(refusal),
                None if reply.stage() == Stage::Expired => {
                    let message =
                        "The action expired before it was ordered; it will never take effect.";
                    http::refused(&Refusal::rule(
                        RefusalCode::Precond,
                        "action.expired",
                        message,
                    ))
                }
                None => written(&json!(reply)),
            }
        }
        Err(status) => problem(&status),
    }
}

/// The bytes that a signer of this action signs. The ledger hears nothing of it: whoever
/// signs should see that the body says what was asked for. With `?encrypt=true`, its personal
/// texts are encrypted, which takes a token of the signer.
pub(super) async fn draft(
    State(service): State<Arc<Service>>,
    Path(name): Path<String>,
    RawQuery(query): RawQuery,
    headers: HeaderMap,
    body: Body,
) -> Response {
    let body = match json_body(&headers, body).await {
        Ok(body) => body,
        Err(answer) => return answer,
    };
    let query = query.unwrap_or_default();
    match drafted(&service, &name, &headers, &body, &query).await {
        Ok(draft) => written(&draft),
        Err(refusal) => http::refused(&refusal),
    }
}

/// Encrypts the personal texts in the body of an action.
pub(super) async fn encrypt(
    State(service): State<Arc<Service>>,
    headers: HeaderMap,
    body: Body,
) -> Response {
    posted(&headers, body, |request| service.encrypt_texts(request)).await
}

/// Decrypts texts from certified events.
pub(super) async fn decrypt(
    State(service): State<Arc<Service>>,
    headers: HeaderMap,
    body: Body,
) -> Response {
    posted(&headers, body, |request| service.decrypt_texts(request)).await
}

/// Calls a method whose request is the JSON in `body`.
async fn posted<
    Q: DeserializeOwned,
    A: Serialize,
    F: Future<Output = Result<tonic::Response<A>, Status>>,
>(
    headers: &HeaderMap,
    body: Body,
    method: impl FnOnce(Request<Q>) -> F,
) -> Response {
    let mut request = match json_body(headers, body).await.map(|body| read(&body)) {
        Ok(Ok(asked)) => Request::new(asked),
        Ok(Err(refusal)) => return http::refused(&refusal),
        Err(answer) => return answer,
    };
    *request.metadata_mut() = metadata(headers);
    match method(request).await {
        Ok(reply) => written(&json!(reply.get_ref())),
        Err(status) => problem(&status),
    }
}

fn asks_to_encrypt(query: &str) -> Result<bool, Refusal> {
    let pairs = form_urlencoded::parse(query.as_bytes());
    let values: Vec<_> = pairs.filter(|(name, _)| name == "encrypt").collect();
    match values.as_slice() {
        [] => Some(false),
        [(_, value)] => value.parse().ok(),
        _ => None,
    }
    .ok_or_else(|| {
        wrong_field(
            "request.query",
            "encrypt",
            "Give it once, as true or false.",
        )
    })
}

async fn drafted(
    service: &Service,
    name: &str,
    headers: &HeaderMap,
    payload: &[u8],
    query: &str,
) -> Result<Value, Refusal> {
    let (action, encrypts) = (action::find(name)?, asks_to_encrypt(query)?);
    let text = std::str::from_utf8(payload)
        .map_err(|_| wrong_field("action.payload", "payload", "The body is no UTF-8."))?;
    let payload = action.payload_from_json(text)?;
    let expires = now_ms().saturating_add(DRAFT_LIFE.as_secs() * 1000);
    let body = ActionBody {
        cluster: service.cluster().to_vec(),
        name: action.name.to_owned(),
        request_id: request_id(headers)?,
        expires_at_ms: expires,
        payload,
    };
    let (mut encoded, mut salts) = (body.encode_to_vec(), Vec::new());
    let mut asked = [name.as_bytes(), b"\0", &body.payload].concat();
    if encrypts && action.has_personal_texts {
        let key = service.signer(&metadata(headers)).await?;
        // So the clear text is not kept, and nobody else gets the draft.
        asked = sha256(b"dctrl/draft/1\0", &[&key, &asked]).0.to_vec();
        if let Some(made) = service.drafts().find(&body.request_id, &asked) {
            return Ok(made);
        }
        let request = EncryptTextsRequest {
            body: encoded,
            probe: false,
        };
        let reply = service.encrypt_for(key, request).await?;
        (encoded, salts) = (reply.body, reply.salts.iter().map(hex::encode).collect());
    }
    let mut made = json!({
        "body": hex::encode(&encoded),
        "sign": hex::encode(signing_bytes(&encoded)),
        "request_id": hex::encode(&body.request_id),
        "expires_at_ms": body.expires_at_ms,
    });
    if encrypts {
        made["salts"] = salts.into();
    }
    service.drafts().keep(&body.request_id, asked, made)
}

/// The same for the same key: of two drafts with one key only one can take effect.
fn request_id(headers: &HeaderMap) -> Result<Vec<u8>, Refusal> {
    let Some(key) = headers.get("idempotency-key") else {
        return Ok(dctrl_auth::fresh_request_id().to_vec());
    };
    if key.is_empty() || key.len() > KEY_BYTES_MAX {
        let message = format!("It has 1 to {KEY_BYTES_MAX} bytes.");
        return Err(wrong_field("http.idempotency", "Idempotency-Key", message));
    }
    let digest = sha256(b"dctrl/idempotency/1\0", &[key.as_bytes()]);
    Ok(digest.0[..REQUEST_ID_BYTES].to_vec())
}

/// What JSON says, or where it is wrong.
fn read<T: DeserializeOwned>(body: &[u8]) -> Result<T, Refusal> {
    let reader = &mut serde_json::Deserializer::from_slice(body);
    serde_path_to_error::deserialize(reader).map_err(|error| {
        let field_path = error.path().to_string();
        let field_path = if field_path == "." {
            String::new()
        } else {
            field_path
        };
        wrong_field("http.json", &field_path, format!("{}.", error.inner()))
    })
}

fn written(value: &Value) -> Response {
    let kind = [
        ("content-type", "application/json"),
        ("cache-control", "no-store"),
    ];
    (StatusCode::OK, kind, value.to_string()).into_response()
}

#[cfg(test)]
mod tests {
    use axum::http::HeaderValue;

    use super::*;

    #[test]
    fn one_key_is_one_request() {
        let with = |key: &'static str| {
            let mut headers = HeaderMap::new();
            headers.insert("idempotency-key", HeaderValue::from_static(key));
            request_id(&headers)
        };
        assert_eq!(with("order 7").unwrap(), with("order 7").unwrap());
        assert_ne!(with("order 7").unwrap(), with("order 8").unwrap());
        assert!(with("").is_err());
        let fresh = || request_id(&HeaderMap::new()).unwrap();
        assert_ne!(fresh(), fresh());
    }

    #[test]
    fn a_mistake_in_json_is_named_by_its_position() {
        let wrong = read::<SubmitRequest>(br#"{"action": {"body": "zz"}}"#).unwrap_err();
        assert_eq!(
            (wrong.rule.as_str(), wrong.field.as_str()),
            ("http.json", "action.body")
        );
        assert!(read::<SubmitRequest>(b"{").is_err());
    }
}
