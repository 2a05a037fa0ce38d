//! An outside biller. It fails each first request, pays for `dora`, refuses `emil`, and never
//! gives a clear answer about anybody else.

use std::sync::{Mutex, PoisonError};

use axum::{
    Json, Router,
    extract::State,
    http::{HeaderMap, StatusCode},
    routing::post,
};
use std::collections::BTreeSet;
use std::sync::Arc;
use tokio::{net::TcpListener, task::JoinSet};

use anyhow::Result;
use serde_json::Value;

pub(super) const TOKEN: &str = "let-me-bill";

/// The idempotency keys that have come.
type Seen = Arc<Mutex<BTreeSet<Vec<u8>>>>;

pub(super) struct Biller {
    url: String,
    _serving: JoinSet<std::io::Result<()>>,
}

impl Biller {
    pub(super) async fn open() -> Result<Self> {
        let (listener, mut serving) = (TcpListener::bind("127.0.0.1:0").await?, JoinSet::new());
        let url = format!("http://{}/", listener.local_addr()?);
        serving.spawn(
            axum::serve(
                listener,
                Router::new()
                    .route("/", post(answer))
                    .with_state(Seen::default()),
            )
            .into_future(),
        );
        Ok(Self {
            url,
            _serving: serving,
        })
    }

    pub(super) fn settings(&self) -> String {
        format!("[biller]\nurl = '{}'\nsites = ['lab']\n", self.url)
    }
}

async fn answer(
    State(seen): State<Seen>,
    headers: HeaderMap,
    Json(body): Json<Value>,
) -> (StatusCode, &'static str) {
    let is_first = seen
        .lock()
        .unwrap_or_else(PoisonError::into_inner)
        .insert(headers["idempotency-key"].as_bytes().to_vec());
    let is_right = headers["authorization"] == format!("Bearer {TOKEN}") && body["amount"] == 2_350;
    match body["member_id"].as_str() {
        _ if is_first || !is_right => (StatusCode::BAD_GATEWAY, r#"{"status": "refused"}"#),
        Some("dora") => (StatusCode::OK, r#"{"status": "paid"}"#),
        Some("emil") => (StatusCode::PAYMENT_REQUIRED, r#"{"status": "refused"}"#),
        _ => (
            StatusCode::PAYMENT_REQUIRED,
            "<h1>Your hosting has expired</h1>",
        ),
    }
}
