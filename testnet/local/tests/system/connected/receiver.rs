//! What webhooks are sent to.

use std::{
    collections::VecDeque,
    net::SocketAddr,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use anyhow::Result;
use axum::{
    Router,
    extract::State,
    http::{HeaderMap, StatusCode},
    routing::post,
};
use serde_json::{Value, json};
use tokio::{net::TcpListener, task::JoinHandle};

/// In the place of a status: it never answers.
pub(super) const SILENT: u16 = 0;

#[derive(Default)]
pub(super) struct Posts {
    /// Each with `headers`, `body`, and the `status` that it was answered with.
    pub(super) all: Vec<Value>,
    /// For the next ones; after them 204.
    pub(super) answers: VecDeque<u16>,
}

pub(super) struct Receiver {
    pub(super) address: SocketAddr,
    posts: Arc<Mutex<Posts>>,
    task: JoinHandle<()>,
}

impl Receiver {
    pub(super) async fn start() -> Result<Self> {
        let (listener, posts) = (TcpListener::bind("127.0.0.1:0").await?, Arc::default());
        let routes = Router::new()
            .route("/hook", post(take))
            .with_state(Arc::clone(&posts));
        Ok(Self {
            address: listener.local_addr()?,
            posts,
            task: tokio::spawn(async { drop(axum::serve(listener, routes).await) }),
        })
    }

    pub(super) fn posts(&self) -> MutexGuard<'_, Posts> {
        self.posts.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for Receiver {
    fn drop(&mut self) {
        self.task.abort();
    }
}

async fn take(
    State(posts): State<Arc<Mutex<Posts>>>,
    headers: HeaderMap,
    body: String,
) -> StatusCode {
    let status = {
        let mut posts = posts.lock().unwrap_or_else(PoisonError::into_inner);
        let status = posts.answers.pop_front().unwrap_or(204);
        let headers: Value = headers
            .iter()
            .map(|(name, value)| (name.as_str(), value.to_str().unwrap_or_default()))
            .collect();
        posts
            .all
            .push(json!({"headers": headers, "body": body, "status": status}));
        status
    };
    match StatusCode::from_u16(status) {
        Ok(status) => status,
        Err(_) => std::future::pending().await,
    }
}
