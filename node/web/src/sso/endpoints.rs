//! The endpoints that an application's server calls.

use std::sync::Arc;

use axum::{
    Json,
    extract::{Path, State},
    http::{HeaderMap, HeaderValue, StatusCode, Uri, header},
    response::{IntoResponse, Response},
};
use dctrl_proto::v1::SiteId;
use dctrl_workers::sso::{OauthError, Provider};
use serde_json::{Value, json};

use super::parameters;
use crate::{
    AppState,
    common::{
        json::Problem,
        query::QueryParams,
        response::{public_json, redirect},
    },
};

/// The longest parameter is an ID token with the names of many groups.
const FORM_BYTES_MAX: usize = 32 << 10;

register! {
    public("/sso/{site}/.well-known/openid-configuration", NONE, get(metadata));
    public("/sso/{site}/keys", NONE, get(key_set));
    public("/sso/{site}/token", NONE, post(token).body_limit(FORM_BYTES_MAX));
    public("/sso/{site}/userinfo", NONE, get(userinfo).post(userinfo).body_limit(FORM_BYTES_MAX));
    public("/sso/{site}/authorize", NONE, post(as_get).body_limit(FORM_BYTES_MAX));
    public("/sso/{site}/logout", NONE, post(as_get).body_limit(FORM_BYTES_MAX));
}

type App = State<Arc<AppState>>;

async fn metadata(State(app): App, Path(site_id): Path<SiteId>) -> Result<Response, Problem> {
    Ok(public_json(app.site.provider(&site_id)?.metadata(&site_id)))
}

async fn key_set(State(app): App, Path(site_id): Path<SiteId>) -> Result<Response, Problem> {
    Ok(public_json(
        app.site.provider(&site_id)?.key_set(&site_id).await?,
    ))
}

/// A browser sends no cookies with a form from another site, but it does after this redirect.
async fn as_get(uri: Uri, form: String) -> Response {
    redirect(&format!(
        "{}?{}",
        uri.path(),
        QueryParams::parse(&form).with(&[])
    ))
}

fn provider<'a>(
    app: &'a AppState,
    site_id: &SiteId,
    code: &'static str,
) -> Result<&'a Provider, OauthError> {
    let provider = app.site.provider(site_id);
    provider.map_err(|_| OauthError::new(code, "This club has no applications here."))
}

fn authorization(headers: &HeaderMap) -> &str {
    let value = headers.get(header::AUTHORIZATION);
    value.and_then(|it| it.to_str().ok()).unwrap_or_default()
}

fn answer(outcome: Result<Value, OauthError>) -> Response {
    let error = match outcome {
        Ok(body) => return Json(body).into_response(),
        Err(error) => error,
    };
    let (status, challenge) = match error.code {
        "invalid_client" => (StatusCode::UNAUTHORIZED, Some("Basic realm=\"DCTRL\"")),
        "invalid_token" => (
            StatusCode::UNAUTHORIZED,
            Some("Bearer error=\"invalid_token\""),
        ),
        "temporarily_unavailable" => (StatusCode::SERVICE_UNAVAILABLE, None),
        _ => (StatusCode::BAD_REQUEST, None),
    };
    let challenge = challenge.map(|it| [(header::WWW_AUTHENTICATE, HeaderValue::from_static(it))]);
    let body = json!({"error": error.code, "error_description": error.description});
    (status, challenge, Json(body)).into_response()
}

async fn token(
    State(app): App,
    Path(site_id): Path<SiteId>,
    headers: HeaderMap,
    form: String,
) -> Response {
    let given = parameters(&QueryParams::parse(&form));
    // A client that hangs up must not keep a stolen token's session from being ended.
    let outcome = tokio::spawn(async move {
        let provider = provider(&app, &site_id, "invalid_client")?;
        provider
            .token(&site_id, authorization(&headers), &given)
            .await
    });
    answer(
        outcome
            .await
            .unwrap_or_else(|error| std::panic::resume_unwind(error.into_panic())),
    )
}

async fn userinfo(
    State(app): App,
    Path(site_id): Path<SiteId>,
    headers: HeaderMap,
    form: String,
) -> Response {
    let given = parameters(&QueryParams::parse(&form));
    answer(match provider(&app, &site_id, "invalid_token") {
        Ok(provider) => {
            provider
                .userinfo(&site_id, authorization(&headers), &given)
                .await
        }
        Err(error) => Err(error),
    })
}
