//! Refusals over HTTP, as RFC 9457 problem details.

use axum::{
    body::Body,
    http::{HeaderValue, StatusCode, header},
    response::Response,
};
use dctrl_proto::v1::{Refusal, RefusalCode};
use serde_json::json;

/// Seconds after which whoever asks too much, or a server that is busy, may be tried again.
const RETRY_AFTER_S: &str = "2";

/// The status that belongs to a refusal.
#[must_use]
pub fn status(refusal: &Refusal) -> StatusCode {
    // The same key for another request, as the draft on Idempotency-Key has it.
    if refusal.rule == "action.request_id" {
        return StatusCode::UNPROCESSABLE_ENTITY;
    }
    match refusal.code() {
        RefusalCode::Invalid => StatusCode::BAD_REQUEST,
        RefusalCode::Unauth => StatusCode::UNAUTHORIZED,
        RefusalCode::Denied => StatusCode::FORBIDDEN,
        RefusalCode::Notfound => StatusCode::NOT_FOUND,
        RefusalCode::Exists | RefusalCode::Precond | RefusalCode::Aborted => StatusCode::CONFLICT,
        RefusalCode::Exhausted => StatusCode::TOO_MANY_REQUESTS,
        RefusalCode::Unavailable => StatusCode::SERVICE_UNAVAILABLE,
        RefusalCode::Unspecified => StatusCode::INTERNAL_SERVER_ERROR,
    }
}

/// A refusal of HTTP itself.
#[must_use]
pub fn of(status: StatusCode, code: RefusalCode, rule: &str, message: &str) -> Response {
    answer(status, &Refusal::rule(code, rule, message))
}

/// A refusal with the status that belongs to it.
#[must_use]
pub fn refused(refusal: &Refusal) -> Response {
    answer(status(refusal), refusal)
}

/// A refusal with this status.
#[must_use]
pub fn answer(status: StatusCode, refusal: &Refusal) -> Response {
    let code = refusal.code().as_str_name();
    let mut problem = json!({
        "type": format!("urn:dctrl:refusal:{}", refusal.rule),
        "title": status.canonical_reason().unwrap_or("Refused"),
        "status": status.as_u16(),
        "detail": refusal.message,
        "code": code,
        "rule": refusal.rule,
    });
    if !refusal.field.is_empty() {
        problem["field"] = refusal.field.clone().into();
    }
    if !refusal.reason.is_empty() {
        problem["reason"] = refusal.reason.clone().into();
        problem["arguments"] = json!(refusal.arguments);
    }
    let mut answer = Response::new(Body::from(problem.to_string()));
    *answer.status_mut() = status;
    let headers = answer.headers_mut();
    let kind = HeaderValue::from_static("application/problem+json");
    headers.insert(header::CONTENT_TYPE, kind);
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    if status == StatusCode::UNAUTHORIZED {
        let scheme = HeaderValue::from_static("Bearer realm=\"dctrl\"");
        headers.insert(header::WWW_AUTHENTICATE, scheme);
    }
    if [
        StatusCode::TOO_MANY_REQUESTS,
        StatusCode::SERVICE_UNAVAILABLE,
    ]
    .contains(&status)
    {
        headers.insert(header::RETRY_AFTER, HeaderValue::from_static(RETRY_AFTER_S));
    }
    answer
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_refusal_has_its_status() {
        let status = |code, rule| status(&Refusal::rule(code, rule, "")).as_u16();
        assert_eq!(status(RefusalCode::Invalid, "x"), 400);
        assert_eq!(status(RefusalCode::Unauth, "x"), 401);
        assert_eq!(status(RefusalCode::Exhausted, "x"), 429);
        assert_eq!(status(RefusalCode::Exists, "x"), 409);
        assert_eq!(status(RefusalCode::Exists, "action.request_id"), 422);
    }

    #[test]
    fn who_is_refused_is_told_what_to_do_next() {
        let headers = |code| refused(&Refusal::rule(code, "x", "")).headers().clone();
        assert!(headers(RefusalCode::Unauth).contains_key(header::WWW_AUTHENTICATE));
        assert!(headers(RefusalCode::Exhausted).contains_key(header::RETRY_AFTER));
        assert!(headers(RefusalCode::Unavailable).contains_key(header::RETRY_AFTER));
    }
}
