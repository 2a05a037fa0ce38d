//! The handlers of one path, by HTTP method.
//!
//! These functions stand in for those of `axum::routing`, which compile a whole stack of services
//! for each of our hundreds of handlers. Here, all handlers have the same type when axum sees them.

use std::sync::Arc;

use axum::{
    extract::{DefaultBodyLimit, Request},
    handler::Handler,
    middleware::from_fn,
    response::Response,
    routing::{self, MethodRouter},
};
use futures_util::future::BoxFuture;

use crate::{
    AppState,
    origins::{self, Origins},
};

type State = Arc<AppState>;
type Answer = BoxFuture<'static, Response>;

/// Answers `GET` and `HEAD`.
pub(crate) fn get<T>(handler: impl Handler<T, State>) -> Handlers {
    Handlers(routing::get(boxed(handler)))
}

/// Answers `POST`.
pub(crate) fn post<T>(handler: impl Handler<T, State>) -> Handlers {
    Handlers(routing::post(boxed(handler)))
}

/// Answers every method.
pub(crate) fn any<T>(handler: impl Handler<T, State>) -> Handlers {
    Handlers(routing::any(boxed(handler)))
}

/// What a route calls.
pub(crate) struct Handlers(MethodRouter<State>);

impl Handlers {
    /// Also answers `POST`.
    pub(crate) fn post<T>(self, handler: impl Handler<T, State>) -> Self {
        Self(self.0.post(boxed(handler)))
    }

    /// Also answers `PUT`.
    pub(crate) fn put<T>(self, handler: impl Handler<T, State>) -> Self {
        Self(self.0.put(boxed(handler)))
    }

    /// The route, which a router can have only once it says whose credentials it accepts.
    pub(crate) fn accepting(self, origins: Origins) -> MethodRouter<State> {
        (self.0).layer(from_fn(move |request, next| {
            origins::check(origins, request, next)
        }))
    }

    /// Allows requests of up to this size.
    pub(crate) fn body_limit(self, bytes: usize) -> Self {
        Self(self.0.layer(DefaultBodyLimit::max(bytes)))
    }
}

#[derive(Clone)]
struct Boxed(Arc<dyn Fn(Request, State) -> Answer + Send + Sync>);

fn boxed<T>(handler: impl Handler<T, State>) -> Boxed {
    Boxed(Arc::new(move |request, state| {
        Box::pin(handler.clone().call(request, state))
    }))
}

impl Handler<(), State> for Boxed {
    type Future = Answer;

    fn call(self, request: Request, state: State) -> Answer {
        (self.0)(request, state)
    }
}
