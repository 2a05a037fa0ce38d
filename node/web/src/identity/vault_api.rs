//! The vault's HTTP API, for programs that present a lease as their bearer token.

use std::sync::Arc;

use axum::{
    body::Bytes,
    extract::{FromRequestParts, Path, RawQuery},
    http::{header, request::Parts},
    response::Response,
};
use dctrl_proto::v1::{Refusal, RefusalCode};
use dctrl_vault::{Asker, Secret, Unsealed, VaultHandle};
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::{
    AppState,
    common::{
        json::{self, Problem},
        query::field,
    },
};

register! {
    public("/vault/secrets/{*path}", ANY, get(read).put(write));
    public("/vault/renew", ANY, post(renew));
    public("/vault/leases", ANY, post(derive));
}

/// A caller, with the lease that they present. The vault has not checked it yet.
struct LeaseClient(VaultHandle, Secret);

impl FromRequestParts<Arc<AppState>> for LeaseClient {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<AppState>) -> Result<Self, Problem> {
        let header_value = parts.headers.get(header::AUTHORIZATION);
        let lease = header_value
            .and_then(|header_value| header_value.to_str().ok()?.split_whitespace().next_back());
        Ok(Self(
            app.site.vault()?.clone(),
            lease.unwrap_or_default().into(),
        ))
    }
}

impl LeaseClient {
    async fn call<T: Serialize + Send + 'static>(
        self,
        work: impl FnOnce(&mut Unsealed, Secret, u64) -> Result<T, Refusal> + Send + 'static,
    ) -> Result<Response, Problem> {
        let Self(handle, lease) = self;
        json::answer(
            handle
                .ask(move |kept, now| work(kept.vault.unsealed()?, lease, now))
                .await,
        )
    }
}

async fn read(
    client: LeaseClient,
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
    client
        .call(move |vault, lease, now| vault.get(&Asker::Lease(lease), &path, version, now))
        .await
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Written {
    value: Secret,
}

async fn write(
    client: LeaseClient,
    Path(path): Path<String>,
    body: Bytes,
) -> Result<Response, Problem> {
    let Written { value } = json::read(&body)?;
    client
        .call(move |vault, lease, now| {
            let version = vault.put(&Asker::Lease(lease), &path, value, now)?;
            Ok(json!({"version": version}))
        })
        .await
}

async fn renew(client: LeaseClient) -> Result<Response, Problem> {
    client
        .call(|vault, lease, now| Ok(json!({"until": vault.renew(&lease, now)?})))
        .await
}

async fn derive(client: LeaseClient, body: Bytes) -> Result<Response, Problem> {
    let terms = json::read(&body)?;
    client
        .call(move |vault, lease, now| vault.lease(&Asker::Lease(lease), terms, now))
        .await
}
