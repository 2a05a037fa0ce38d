//! The block explorer, which shows the nodes and what they have ordered.
//!
//! Every path answers with a page, or with JSON if the request asks for that.

mod blocks;
mod graph;
mod peers;
mod viewer;

use std::sync::Arc;

use axum::{
    Json, Router,
    extract::{FromRequestParts, Path, RawQuery, Request},
    http::{StatusCode, header},
    middleware::{Next, from_fn},
    response::{IntoResponse, Redirect, Response},
    routing::get,
};
use dctrl_proto::v1::{
    DagReply, GetDagRequest, ListRequest, Refusal, RefusalCode, dctrl_server::Dctrl,
};
use dctrl_ui::{
    components::page::{self, ICON, ICON_PATH, SCRIPT, SCRIPT_PATH, STYLE, STYLE_PATH},
    text,
};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    Service,
    common::{assets::file, query::field, time},
    not_found,
};
use viewer::{Officer, Viewer};

/// How many events are shown by default, and at most.
const EVENTS: u64 = 24;
const EVENTS_MAX: u64 = 200;
/// How many of the latest events are searched for an id.
const EVENTS_SEARCHED: u32 = 2_000;

register! {
    member_router(ANY, routes());
    path("/chain").help("operators/audit").under("/desk/federation");
}

type PageResult = Result<Response, Refusal>;

pub(crate) fn routes<S: Clone + Send + Sync + 'static>() -> Router<S>
where
    Viewer: FromRequestParts<S>,
    Officer: FromRequestParts<S>,
{
    Router::new()
        .route(
            "/chain",
            get(async |Officer(it), RawQuery(query)| it.end(overview(&it, query).await)),
        )
        .route(
            "/chain/health",
            get(async |it: Viewer| it.end(health(&it).await)),
        )
        .route("/chain/find", get(find))
        .route(
            "/chain/blocks",
            get(async |it: Viewer, RawQuery(query)| it.end(blocks::list(&it, query).await)),
        )
        .route(
            "/chain/block/{height}",
            get(async |it: Viewer, Path::<String>(height)| it.end(blocks::one(&it, &height).await)),
        )
        .route(
            "/chain/action/{id}",
            get(async |it: Viewer, Path::<String>(id)| it.end(blocks::action(&it, &id).await)),
        )
        .route(
            "/chain/rosters",
            get(async |it: Viewer, RawQuery(query)| it.end(rosters(&it, query).await)),
        )
        .route(
            "/chain/peers",
            get(async |it: Viewer| it.end(peers::page(&it).await)),
        )
        .route(
            "/chain/forks",
            get(async |it: Viewer| it.end(peers::forks(&it).await)),
        )
        .route(
            "/chain/graph",
            get(async |Officer(it), RawQuery(query)| it.end(picture(&it, query).await)),
        )
        .route(
            "/chain/event/{id}",
            get(async |Officer(it), Path::<String>(id)| it.end(event(&it, &id).await)),
        )
}

/// The explorer alone, for a read-only node that shows everything to users of this computer.
pub fn read_only(service: Arc<Service>) -> Router {
    let home = get(async || Redirect::to("/chain"));
    routes()
        .route("/", home.clone())
        .route("/me", home)
        .route(STYLE_PATH, get(|| file("text/css", STYLE)))
        .route(SCRIPT_PATH, get(|| file("text/javascript", SCRIPT)))
        .route(ICON_PATH, get(|| file("image/svg+xml", ICON)))
        .fallback(not_found)
        .with_state(service)
        .layer(from_fn(require_local_host))
}

/// Guards against DNS rebinding, in which another site points its own name at this computer.
async fn require_local_host(request: Request, next: Next) -> Response {
    let host = request
        .headers()
        .get(header::HOST)
        .and_then(|it| it.to_str().ok())
        .unwrap_or_default();
    if host.parse::<std::net::SocketAddr>().is_err() && host.split(':').next() != Some("localhost")
    {
        return (
            StatusCode::MISDIRECTED_REQUEST,
            t!("explorer-open-these-pages-by"),
        )
            .into_response();
    }
    (
        [(header::CONTENT_SECURITY_POLICY, page::policy(&[]))],
        next.run(request).await,
    )
        .into_response()
}

fn number(name: &str, text: &str) -> Result<u64, Refusal> {
    let message = t!("explorer-is-whole-number-such", name = name);
    text.trim()
        .parse()
        .map_err(|_| Refusal::field(RefusalCode::Invalid, "http.parameter", name, message))
}

fn parameter(query: Option<&String>, name: &str) -> Result<Option<u64>, Refusal> {
    let text = query.and_then(|query| field(query.as_bytes(), name));
    text.map(|text| number(name, &text)).transpose()
}

async fn dag(viewer: &Viewer, query: Option<String>) -> Result<DagReply, Refusal> {
    let count = parameter(query.as_ref(), "count")?
        .unwrap_or(EVENTS)
        .clamp(1, EVENTS_MAX);
    let events_max = count.try_into().unwrap_or_default();
    viewer
        .call(GetDagRequest { events_max }, |api, it| api.get_dag(it))
        .await
}

async fn drawn(viewer: &Viewer, dag: &DagReply) -> Result<Markup, Refusal> {
    let status = viewer.status().await?;
    let name = |index| {
        status
            .peers
            .iter()
            .find(|peer| peer.index == index)
            .map_or(&*status.node, |peer| &peer.name)
    };
    Ok(html! {
        (graph::both(dag, &(0..dag.nodes).map(name).collect::<Vec<_>>()))
        div class="acts" { a class="act second" href={"/chain/graph?count=" (EVENTS_MAX)} { (t!("explorer-more-events")) } }
    })
}

async fn overview(viewer: &Viewer, query: Option<String>) -> PageResult {
    let status = viewer.status().await?;
    let graph = match dag(viewer, query).await {
        Ok(dag) => drawn(viewer, &dag).await?,
        Err(refusal) if refusal.code() == RefusalCode::Unavailable => {
            html! { p class="quiet" { (text::refusal(&refusal)) } }
        }
        Err(refusal) => return Err(refusal),
    };
    let main = html! {
        section {
            h2 { (t!("explorer-this-node", node = status.node)) }
            @if viewer.is_read_only() { @for alert in &status.alerts { p class="fault" { (text::recorded(alert)) } } }
            dl {
                dt { (t!("explorer-final")) } dd { a href={"/chain/block/" (status.final_height)} id="tip" { (t!("explorer-block", height = status.final_height)) } ", " (time::relative(status.time_ms)) }
                dt { (t!("blocks-round")) } dd { (status.round) }
                dt { (t!("explorer-waiting")) } dd { (t!("explorer-actions-events", actions = status.pool, events = status.undecided_events)) }
                dt { (t!("explorer-version")) } dd { (t!("explorer-protocol-version-of", version = status.version, current = status.rules, newest = status.rules_newest)) }
                @for backend in &status.chain_backends { dt { (t!("menu-bitcoin")) } dd { (text::recorded(backend)) } }
            }
            form action="/chain/find" {
                label { (t!("explorer-blocks-height-or-id")) input name="q" autocomplete="off" required; }
                div class="acts" { button class="act second" id="find" { (t!("explorer-find")) } }
            }
        }
        @if !status.peers.is_empty() { section { h2 { (t!("explorer-others")) } (peers::list(viewer, &status)) } }
        (graph)
    };
    Ok(viewer.show(&t!("explorer-nodes"), &status, &main))
}

/// Answers 200 while this node keeps up and enough others are up to order blocks, and 503 otherwise. A
/// read-only node is healthy while it has no alerts.
async fn health(viewer: &Viewer) -> PageResult {
    let status = viewer.status().await?;
    let (heard, all) = (
        1 + status.peers.iter().filter(|peer| peer.reachable).count(),
        1 + status.peers.len(),
    );
    let ok = if viewer.is_read_only() {
        status.alerts.is_empty()
    } else {
        3 * heard > 2 * all && super::servers::own_trouble(&status).is_none()
    };
    let body = json!({"ok": ok, "node": status.node, "height": status.height, "final_height": status.final_height, "time_ms": status.time_ms});
    Ok((
        if ok {
            StatusCode::OK
        } else {
            StatusCode::SERVICE_UNAVAILABLE
        },
        Json(body),
    )
        .into_response())
}

async fn find(RawQuery(query): RawQuery) -> Redirect {
    let mut text = field(query.unwrap_or_default().as_bytes(), "q").unwrap_or_default();
    text.retain(|sign| sign.is_ascii_alphanumeric() || sign == '\'');
    Redirect::to(&match text.len() {
        0 => "/chain".to_owned(),
        64 => format!("/chain/action/{text}"),
        _ if text.bytes().all(|byte| byte.is_ascii_digit()) => format!("/chain/block/{text}"),
        _ => format!("/chain/event/{text}"),
    })
}

async fn picture(viewer: &Viewer, query: Option<String>) -> PageResult {
    let dag = dag(viewer, query).await?;
    Ok(viewer.show(&t!("explorer-graph"), &dag, &drawn(viewer, &dag).await?))
}

async fn event(viewer: &Viewer, id: &str) -> PageResult {
    let dag = viewer
        .call(
            GetDagRequest {
                events_max: EVENTS_SEARCHED,
            },
            |api, it| api.get_dag(it),
        )
        .await?;
    let event = dag
        .events
        .iter()
        .find(|one| one.id.eq_ignore_ascii_case(id))
        .ok_or_else(|| {
            Refusal::rule(
                RefusalCode::Notfound,
                "event",
                t!("explorer-this-is-not-among", events = EVENTS_SEARCHED),
            )
        })?;
    let main = html! {
        dl {
            dt { (t!("explorer-created-by-its-nodes")) } dd { (time::relative(event.timestamp_ms)) }
            dt { @if dag.layered { (t!("graph-layer")) } @else { (t!("blocks-round")) } } dd { (event.level) }
            dt { (t!("graph-parents")) } dd { @for id in graph::parents(event) { a href={"/chain/event/" (id)} { (id) } " " } }
            dt { (t!("graph-state")) } dd { (graph::status(event).1) @if event.famous == Some(true) { ", " (t!("graph-famous")) } }
        }
    };
    Ok(viewer.show(&t!("explorer-event", id = event.id), event, &main))
}

async fn rosters(viewer: &Viewer, query: Option<String>) -> PageResult {
    let request = ListRequest {
        after: parameter(query.as_ref(), "after")?
            .map(|it| it.to_string())
            .unwrap_or_default(),
        ..ListRequest::default()
    };
    let list = viewer.call(request, |api, it| api.list_rosters(it)).await?;
    let main = html! {
        dl { @for roster in &list.rosters {
            dt { a href={"/chain/block/" (roster.since_height)} { (t!("explorer-from-block", height = roster.since_height)) } }
            dd { (roster.nodes.iter().filter_map(|one| Some(one.node.as_ref()?.name.as_str())).collect::<Vec<_>>().join(", ")) }
        } }
        @if !list.next.is_empty() { div class="acts" { a class="act second" href={"/chain/rosters?after=" (list.next)} { (t!("blocks-later")) } } }
    };
    Ok(viewer.show(&t!("explorer-who-nodes-were"), &list, &main))
}
