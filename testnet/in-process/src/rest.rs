//! An HTTP client for a node's REST API.

use std::{fmt, io::Read};

use dctrl_auth::{Identity, fresh_request_id};
use http::HeaderMap;
use serde_json::{Value, json};

use crate::{wait::TIMEOUT, wait_until};

/// A client of one node. A path counts from `/api/v1/`, unless it begins with a slash.
#[derive(Clone, Debug)]
pub struct Rest {
    agent: ureq::Agent,
    origin: String,
    headers: Vec<(String, String)>,
}

/// An HTTP response. It displays as the status and the body, with JSON indented.
#[derive(Clone, Debug, Default)]
pub struct Response {
    /// The status code.
    pub status: u16,
    /// The headers.
    pub headers: HeaderMap,
    /// The body.
    pub body: String,
}

impl Rest {
    pub(crate) fn new(origin: &str) -> Self {
        let config = ureq::Agent::config_builder()
            .timeout_global(Some(TIMEOUT))
            .http_status_as_error(false)
            .max_redirects(0)
            // The node may close a connection after a refusal, which would fail the next request.
            .max_idle_connections(0)
            .proxy(None);
        Self {
            agent: config.build().into(),
            origin: origin.to_owned(),
            headers: Vec::new(),
        }
    }

    /// The same client with one more header in every request, or another value for it.
    #[must_use]
    pub fn with_header(&self, name: &str, value: &str) -> Self {
        let mut client = self.clone();
        client.headers.retain(|(other, _)| other != name);
        client.headers.push((name.to_owned(), value.to_owned()));
        client
    }

    /// The same client with this bearer token.
    #[must_use]
    pub fn with_token(&self, token: &str) -> Self {
        self.with_header("authorization", &format!("Bearer {token}"))
    }

    /// Sends a GET request.
    #[track_caller]
    pub fn get(&self, path: &str) -> Response {
        self.request("GET", path, "")
    }

    /// Sends JSON in a POST request.
    #[track_caller]
    pub fn post(&self, path: &str, body: &Value) -> Response {
        let client = self.with_header("content-type", "application/json");
        client.request("POST", path, body.to_string())
    }

    /// Sends any request.
    #[track_caller]
    pub fn request(&self, method: &str, path: &str, body: impl AsRef<[u8]>) -> Response {
        match self.send(method, path, body.as_ref()).and_then(read) {
            Ok(response) => response,
            Err(error) => panic!("{method} {path}: {error}"),
        }
    }

    /// Has the node draft an action, signs it and waits until it is final. Returns the first
    /// response that is a refusal, or else the last one.
    #[track_caller]
    pub fn act(&self, key: &Identity, action: &str, payload: &Value) -> Response {
        match self.sign(key, action, payload) {
            Ok(action) => self.post("actions", &json!({"action": action, "wait_for": "Final"})),
            Err(refused) => refused,
        }
    }

    /// Drafts and signs an action.
    ///
    /// # Errors
    /// The refusal of the draft.
    #[track_caller]
    pub fn sign(&self, key: &Identity, action: &str, payload: &Value) -> Result<Value, Response> {
        crate::browser::untranslated::typed(&payload.to_string());
        let draft = self
            .with_header("idempotency-key", &hex::encode(fresh_request_id()))
            .post(&format!("drafts/{action}"), payload);
        if draft.status != 200 {
            return Err(draft);
        }
        let bytes = hex::decode(draft.field("sign")).expect("bytes to sign");
        Ok(json!({ "body": draft.field("body"),
            "key": hex::encode(key.public_key()),
            "signature": hex::encode(key.sign(&bytes)), }))
    }

    /// Opens a stream of server-sent events, which must be granted.
    #[track_caller]
    #[must_use]
    pub fn stream(&self, path: &str) -> impl Read + use<> {
        match self.send("GET", path, b"") {
            Ok(response) if response.status() == 200 => response.into_body().into_reader(),
            refused => panic!("GET {path}: {:?}", refused.and_then(read)),
        }
    }

    /// Repeats a GET request until its JSON meets `condition`, and returns that JSON.
    #[track_caller]
    pub fn wait_for(&self, path: &str, condition: impl Fn(&Value) -> bool) -> Value {
        wait_until(&format!("a change of {path}"), || {
            match self.try_get(path)?.json() {
                value if condition(&value) => Ok(value),
                value => Err(value.to_string()),
            }
        })
    }

    pub(crate) fn try_get(&self, path: &str) -> Result<Response, String> {
        self.send("GET", path, b"").and_then(read)
    }

    fn send(
        &self,
        method: &str,
        path: &str,
        body: &[u8],
    ) -> Result<http::Response<ureq::Body>, String> {
        let root = if path.starts_with('/') {
            ""
        } else {
            "/api/v1/"
        };
        let mut request = http::Request::builder()
            .method(method)
            .uri(format!("{}{root}{path}", self.origin));
        for (name, value) in &self.headers {
            request = request.header(name, value);
        }
        let response = match method {
            "GET" => self.agent.run(request.body(()).expect("a valid request")),
            _ => self.agent.run(request.body(body).expect("a valid request")),
        };
        response.map_err(|error| error.to_string())
    }
}

fn read(response: http::Response<ureq::Body>) -> Result<Response, String> {
    let (head, mut body) = response.into_parts();
    let bytes = body.read_to_vec().map_err(|error| error.to_string())?;
    Ok(Response {
        status: head.status.as_u16(),
        headers: head.headers,
        body: String::from_utf8_lossy(&bytes).into_owned(),
    })
}

impl Response {
    /// The body as JSON.
    #[track_caller]
    #[must_use]
    pub fn json(&self) -> Value {
        match serde_json::from_str(&self.body) {
            Ok(value) => value,
            Err(error) => panic!("{error} in:\n{self}"),
        }
    }

    /// A text field of the JSON body, or nothing. A refusal has its error code in `rule`.
    #[track_caller]
    #[must_use]
    pub fn field(&self, name: &str) -> String {
        self.json()[name].as_str().unwrap_or_default().to_owned()
    }

    /// A header, or nothing.
    #[must_use]
    pub fn header(&self, name: &str) -> &str {
        let value = self.headers.get(name).and_then(|value| value.to_str().ok());
        value.unwrap_or_default()
    }
}

impl fmt::Display for Response {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{} {}", self.status, self.header("content-type"))?;
        match serde_json::from_str::<Value>(&self.body) {
            Ok(value) => writeln!(f, "{value:#}"),
            Err(_) => writeln!(f, "{}", self.body),
        }
    }
}
