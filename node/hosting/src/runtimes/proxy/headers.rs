//! Which headers pass.
//!
//! An add-on's pages have the node's address, and under that address a browser keeps members'
//! signing keys. So the add-on learns no credential, sets nothing that outlasts its page, and
//! its pages get an origin of their own by `sandbox`.

use std::net::SocketAddr;

use axum::{
    body::HttpBody,
    extract::Request,
    http::{HeaderMap, HeaderName, HeaderValue, Method, StatusCode, header},
    response::Response,
};

use super::Visit;

/// Credentials, what concerns one hop, and what only we may say.
const KEPT_OUT: [&str; 13] = [
    "authorization",
    "connection",
    "content-length",
    "cookie",
    "expect",
    "forwarded",
    "keep-alive",
    "referer",
    "te",
    "trailer",
    "transfer-encoding",
    "upgrade",
    "x-real-ip",
];
const KEPT_OUT_FAMILIES: [&str; 3] = ["proxy-", "x-dctrl-", "x-forwarded-"];

const LET_OUT: [&str; 17] = [
    "accept-ranges",
    "allow",
    "cache-control",
    "content-disposition",
    "content-encoding",
    "content-language",
    "content-length",
    "content-range",
    "content-type",
    "etag",
    "expires",
    "last-modified",
    "retry-after",
    "sec-websocket-accept",
    "sec-websocket-extensions",
    "sec-websocket-protocol",
    "vary",
];

const ALWAYS: [(&str, &str); 4] = [
    (
        "content-security-policy",
        "sandbox allow-scripts allow-forms",
    ),
    ("x-content-type-options", "nosniff"),
    ("referrer-policy", "no-referrer"),
    // The sandbox's origin is opaque, and the ticket in the address is the credential.
    ("access-control-allow-origin", "*"),
];
const PREFLIGHT: [(&str, &str); 3] = [
    ("access-control-allow-methods", "*"),
    ("access-control-allow-headers", "*"),
    ("access-control-max-age", "600"),
];
const UPGRADE: [(&str, &str); 2] = [("connection", "upgrade"), ("upgrade", "websocket")];

/// For the add-on; none where the visit does not fit into headers.
pub(super) fn inward(request: &Request, visit: &Visit<'_>, pages: SocketAddr) -> Option<HeaderMap> {
    let (given, mut passed) = (request.headers(), HeaderMap::new());
    let hop = words(given, &header::CONNECTION);
    for (name, value) in given {
        // To CGI and its heirs an underscore is a hyphen.
        let plain = name.as_str().replace('_', "-");
        let is_kept_out = KEPT_OUT.contains(&plain.as_str())
            || KEPT_OUT_FAMILIES.iter().any(|it| plain.starts_with(it))
            || hop.contains(&plain);
        if !is_kept_out {
            passed.append(name, value.clone());
        }
    }
    if given.contains_key(header::CONTENT_LENGTH)
        && let Some(length) = request.body().size_hint().exact()
    {
        passed.insert(header::CONTENT_LENGTH, length.into());
    }
    if hop.iter().any(|it| it == "upgrade") && words(given, &header::UPGRADE) == ["websocket"] {
        set(&mut passed, &UPGRADE);
    }
    passed.insert(header::HOST, pages.to_string().parse().ok()?);
    passed.insert("x-forwarded-prefix", visit.prefix.parse().ok()?);
    passed.insert("x-dctrl-member", visit.member.parse().ok()?);
    Some(passed)
}

/// For the browser.
pub(super) fn outward(
    given: &HeaderMap,
    prefix: &str,
    pages: SocketAddr,
    upgraded: bool,
) -> HeaderMap {
    let mut passed = HeaderMap::new();
    for (name, value) in given {
        if LET_OUT.contains(&name.as_str()) {
            passed.append(name, value.clone());
        }
    }
    if given.contains_key(header::TRANSFER_ENCODING) {
        passed.remove(header::CONTENT_LENGTH);
    }
    let location = given.get(header::LOCATION);
    if let Some(location) = location.and_then(|it| relocated(it, prefix, pages)) {
        passed.insert(header::LOCATION, location);
    }
    if upgraded {
        set(&mut passed, &UPGRADE);
    }
    set(&mut passed, &ALWAYS);
    passed
}

/// To a browser a sandboxed page is a stranger to its own add-on, which need not know that.
pub(super) fn preflight(request: &Request) -> Option<Response> {
    let asks = (request.headers()).contains_key(header::ACCESS_CONTROL_REQUEST_METHOD);
    (asks && request.method() == Method::OPTIONS).then(|| {
        let mut answer = Response::default();
        *answer.status_mut() = StatusCode::NO_CONTENT;
        set(answer.headers_mut(), &ALWAYS);
        set(answer.headers_mut(), &PREFLIGHT);
        answer
    })
}

fn relocated(location: &HeaderValue, prefix: &str, pages: SocketAddr) -> Option<HeaderValue> {
    let text = std::str::from_utf8(location.as_bytes()).ok()?;
    let path = match text.strip_prefix(&format!("http://{pages}/")) {
        Some(path) => Some(path),
        None => text.strip_prefix('/').filter(|it| !it.starts_with('/')),
    };
    match path {
        Some(path) => format!("{prefix}/{path}").parse().ok(),
        None => Some(location.clone()),
    }
}

fn words(headers: &HeaderMap, name: &HeaderName) -> Vec<String> {
    let lines = headers.get_all(name).iter();
    let words = (lines.filter_map(|line| line.to_str().ok())).flat_map(|line| line.split(','));
    words.map(|it| it.trim().to_ascii_lowercase()).collect()
}

fn set(headers: &mut HeaderMap, pairs: &[(&'static str, &'static str)]) {
    for &(name, value) in pairs {
        headers.insert(name, HeaderValue::from_static(value));
    }
}
