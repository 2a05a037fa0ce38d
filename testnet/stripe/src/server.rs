//! The HTTP server, its thread, and the hooks with which tests disturb requests.

use std::{
    net::{Ipv4Addr, TcpListener},
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    thread::{self, JoinHandle},
    time::{Duration, UNIX_EPOCH},
};

use axum::{
    Router,
    body::Bytes,
    http::{HeaderValue, Method, StatusCode, header, request::Parts},
    response::{Html, IntoResponse, Response},
};
use tokio::{runtime, sync::oneshot, task::spawn_blocking};

use crate::{
    ACCOUNT_ID, API_VERSION, Fault, KEY, Request,
    api::{Answer, Refusal},
    checkout::PAGE_PATH,
    page, parameters,
    state::State,
};

/// Locks even after a panic, so that a test reports its first failure.
fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

type Function<T> = Arc<dyn Fn(&Request) -> T + Send + Sync>;

/// A test's function, which may be replaced while it runs.
pub(crate) struct Hook<T>(Mutex<Option<Function<T>>>);

impl<T> Hook<T> {
    pub(crate) fn set(&self, function: impl Fn(&Request) -> T + Send + Sync + 'static) {
        *lock(&self.0) = Some(Arc::new(function));
    }

    fn call(&self, request: &Request) -> Option<T> {
        let function = lock(&self.0).clone()?;
        Some(function(request))
    }
}

pub(crate) struct Shared {
    state: Mutex<State>,
    pub(crate) faults: Hook<Fault>,
    pub(crate) after_request: Hook<()>,
}

impl Shared {
    /// The state, brought up to the time of its clock.
    pub(crate) fn state(&self) -> MutexGuard<'_, State> {
        let mut state = lock(&self.state);
        state.catch_up();
        state
    }

    fn respond(&self, head: &Parts, body: &[u8]) -> Response {
        let (path, query) = (head.uri.path(), head.uri.query().unwrap_or_default());
        let parameters = parameters::parse(&[query.as_bytes(), b"&", body].concat());
        let header = |name: &str| Some(head.headers.get(name)?.to_str().ok()?.to_owned());
        let mut response = if let Some(id) = path.strip_prefix(PAGE_PATH) {
            let posted = (head.method == Method::POST).then_some(&parameters);
            page::respond(&mut self.state(), id, posted)
        } else if path.starts_with("/v1/") {
            let key = header("authorization").unwrap_or_default();
            let ending = key.strip_prefix(&format!("Bearer {KEY}"));
            let request = Request {
                account_id: ending.map(|ending| format!("{ACCOUNT_ID}{ending}")),
                method: head.method.to_string(),
                path: path.into(),
                parameters,
                idempotency_key: header("idempotency-key"),
                version: header("stripe-version"),
            };
            self.serve_api(&request)
        } else {
            StatusCode::NOT_FOUND.into_response()
        };
        let now = UNIX_EPOCH + Duration::from_secs(self.state().now.cast_unsigned());
        let date = httpdate::fmt_http_date(now).parse().expect("it is ASCII");
        response.headers_mut().insert(header::DATE, date);
        response
    }

    fn serve_api(&self, request: &Request) -> Response {
        self.state().requests.push(request.clone());
        let fault = self.faults.call(request).unwrap_or(Fault::None);
        if fault == Fault::Before {
            return json_response(&Err(Refusal::outage(503)).into());
        }
        let answer = if request.account_id.is_some() {
            self.state().answer(request, fault == Fault::Internal)
        } else {
            Err(Refusal::new("Invalid API Key provided.").status(401))
        };
        self.after_request.call(request);
        if fault == Fault::After {
            return (StatusCode::BAD_GATEWAY, Html("<h1>Bad Gateway</h1>")).into_response();
        }
        json_response(&answer.unwrap_or_else(|refusal| Err(refusal).into()))
    }
}

fn json_response(answer: &Answer) -> Response {
    let status = StatusCode::from_u16(answer.status).expect("the status is valid");
    let mut response = (status, axum::Json(&answer.body)).into_response();
    let mut add = |name: &'static str, value| {
        let value = HeaderValue::from_static(value);
        response.headers_mut().insert(name, value);
    };
    add("stripe-version", API_VERSION);
    if answer.is_replayed {
        add("idempotent-replayed", "true");
    }
    if matches!(answer.status, 402 | 500) {
        add("stripe-should-retry", "false");
    }
    response
}

pub(crate) struct Server {
    pub(crate) shared: Arc<Shared>,
    running: Option<(oneshot::Sender<()>, JoinHandle<()>)>,
}

impl Server {
    pub(crate) fn start(currency: &str) -> Self {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("a port is free");
        listener.set_nonblocking(true).expect("the socket is open");
        let address = listener.local_addr().expect("the socket is bound");
        let mut state = State::default();
        state.url = format!("http://{address}");
        state.currency = currency.to_lowercase();
        let shared = Arc::new(Shared {
            state: Mutex::new(state),
            faults: Hook(Mutex::default()),
            after_request: Hook(Mutex::default()),
        });
        let served = Arc::clone(&shared);
        // On a thread of its own, a request may block, and is finished even if its caller leaves.
        let router = Router::new().fallback(async move |head: Parts, body: Bytes| {
            let response = spawn_blocking(move || served.respond(&head, &body)).await;
            response.map_err(|_| StatusCode::INTERNAL_SERVER_ERROR)
        });
        let (stop, stopped) = oneshot::channel();
        let thread = thread::spawn(move || {
            let runtime = runtime::Builder::new_current_thread().enable_all().build();
            let runtime = runtime.expect("a runtime can be made");
            runtime.spawn(async {
                axum::serve(tokio::net::TcpListener::from_std(listener)?, router).await
            });
            let _ = runtime.block_on(stopped);
            // This closes all sockets without waiting for hooks that block.
            runtime.shutdown_background();
        });
        Self {
            shared,
            running: Some((stop, thread)),
        }
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        if let Some((stop, thread)) = self.running.take() {
            drop(stop);
            let _ = thread.join();
        }
    }
}
