//! The sign-in steps as JSON, for programs that read on a member's behalf.

use std::sync::Arc;

use axum::{
    Extension,
    body::Bytes,
    extract::{Path, State},
    http::HeaderMap,
    response::Response,
};
use dctrl_http::Client;
use dctrl_proto::v1::{MemberId, Refusal, RefusalCode};
use dctrl_vault::Secret;
use serde::Deserialize;

use crate::{AppState, common::json, identity::session};

register! { public("/auth/{step}", NONE, post(step)); }

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Credentials {
    member_id: MemberId,
    password: Secret,
    ticket: Secret,
    code: Secret,
    refresh: Secret,
}

async fn step(
    State(app): State<Arc<AppState>>,
    Extension(client): Extension<Client>,
    Path(step): Path<String>,
    headers: HeaderMap,
    body: Bytes,
) -> Result<Response, json::Problem> {
    let Credentials {
        member_id,
        password,
        ticket,
        code,
        refresh,
    } = json::read(&body)?;
    let (site, device) = (&app.site, session::device(&headers));
    match step.as_str() {
        "password" => json::answer(
            app.hashing(client, move |it| {
                it.password(&member_id, &password, client.0)
            })
            .await,
        ),
        "code" => json::answer(
            site.sign_in(move |it| it.open(&ticket, code.expose(), &device, None))
                .await,
        ),
        "refresh" => json::answer(site.sign_in(move |it| it.refresh(&refresh, false)).await),
        "sign-out" => json::answer(site.sign_in(move |it| it.sign_out(&refresh)).await),
        _ => {
            let message = "The steps are password, code, refresh and sign-out.";
            Err(Refusal::rule(RefusalCode::Notfound, "http.path", message).into())
        }
    }
}
