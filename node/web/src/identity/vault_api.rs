//! The vault's HTTP API, for programs that present a lease as their bearer token.

use std::sync::Arc;

use axum::{
    Router,
    body::Bytes,
    extract::{FromRequestParts, Path, RawQuery},
    http::{header, request::Parts},
    response::Response,
    routing::{get, post},
};
use dctrl_proto::v1::{Refusal, RefusalCode};
use dctrl_vault::{Asker, Keeper, Secret, Unsealed};
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::{
    Shared,
    common::{
        json::{self, Problem},
        query::field,
    },
};

pub(crate) fn routes() -> Router<Arc<Shared>> {
    Router::new()
        .route("/vault/secrets/{*path}", get(read).put(write))
        .route("/vault/renew", post(renew))
        .route("/vault/leases", post(derive))
}

/// Whoever asks, with what they say is a lease.
struct Lessee(Keeper, Secret);

impl FromRequestParts<Arc<Shared>> for Lessee {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, shared: &Arc<Shared>) -> Result<Self, Problem> {
        let shown = parts.headers.get(header::AUTHORIZATION);
        let lease = shown.and_then(|shown| shown.to_str().ok()?.split_whitespace().next_back());
        Ok(Self(
            shared.site.keeper()?.clone(),
            lease.unwrap_or_default().into(),
        ))
    }
}

impl Lessee {
    async fn ask<T: Serialize + Send + 'static>(
        self,
        work: impl FnOnce(&mut Unsealed, Secret, u64) -> Result<T, Refusal> + Send + 'static,
    ) -> Result<Response, Problem> {
        let Self(keeper, lease) = self;
        json::answer(
            keeper
                .ask(move |kept, now| work(kept.vault.unsealed()?, lease, now))
                .await,
        )
    }
}

async fn read(
    lessee: Lessee,
    Path(path): Path<String>,
    RawQuery(query): RawQuery,
) -> Result<Response, Problem> {
    let version = field(query.unwrap_or_default().as_bytes(), "version")
        .map(|text| text.parse())
        .transpose();
    let version = version.map_err(|_| {
        Refusal::rule(
            RefusalCode::Invalid,
            "vault.version",
            "A version is a number.",
        )
    })?;
    lessee
        .ask(move |vault, lease, now| vault.get(&Asker::Lease(lease), &path, version, now))
        .await
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Written {
    value: Secret,
}

async fn write(lessee: Lessee, Path(path): Path<String>, body: Bytes) -> Result<Response, Problem> {
    let Written { value } = json::read(&body)?;
    lessee
        .ask(move |vault, lease, now| {
            let version = vault.put(&Asker::Lease(lease), &path, value, now)?;
            Ok(json!({"version": version}))
        })
        .await
}

async fn renew(lessee: Lessee) -> Result<Response, Problem> {
    lessee
        .ask(|vault, lease, now| Ok(json!({"until": vault.renew(&lease, now)?})))
        .await
}

async fn derive(lessee: Lessee, body: Bytes) -> Result<Response, Problem> {
    let terms = json::read(&body)?;
    lessee
        .ask(move |vault, lease, now| vault.lease(&Asker::Lease(lease), terms, now))
        .await
}
