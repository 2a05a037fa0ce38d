//! How the nodes are, and what they have ordered: peers, queues, blocks and the graph of events.

mod graph;

use std::sync::Arc;

use axum::{
    extract::{Path, RawQuery, State},
    response::Response,
};
use dctrl_proto::v1::{
    GetBlockRequest, GetDagRequest, GetStatusRequest, PeerStatus, Refusal, RefusalCode,
    dctrl_server::Dctrl,
};
use maud::{Markup, html};
use tonic::Request;

use crate::{Shared, ask::said, buy::field, desk::navigation, fault::Fault, holder::Holder, when};

/// Events that are shown unless `count` says otherwise, and at most.
const EVENTS: u32 = 24;
const EVENTS_MAX: u32 = 200;

fn number(name: &str, text: &str) -> Result<u64, Refusal> {
    let message = format!("A {name} is a whole number, such as 12.");
    text.parse()
        .map_err(|_| Refusal::field(RefusalCode::Invalid, "http.parameter", name, message))
}

/// `GET /chain`
pub(crate) async fn page(holder: Holder, RawQuery(query): RawQuery) -> Result<Response, Fault> {
    let count = field(query.unwrap_or_default().as_bytes(), "count");
    let count = count.map_or(Ok(EVENTS.into()), |text| number("count", &text))?;
    let events_max = u32::try_from(count)
        .unwrap_or(EVENTS_MAX)
        .clamp(1, EVENTS_MAX);
    let dag = holder
        .ask(GetDagRequest { events_max }, |to, it| to.get_dag(it))
        .await?;
    let status = holder
        .ask(GetStatusRequest {}, |to, it| to.get_status(it))
        .await?;
    let name = |index| {
        status
            .peers
            .iter()
            .find(|peer| peer.index == index)
            .map_or(&*status.node, |peer| &peer.name)
    };
    let names: Vec<&str> = (0..dag.nodes).map(name).collect();
    let main = html! {
        h1 data-still { "The nodes" }
        (navigation(&holder, "/chain"))
        section {
            h2 { "This one: " (status.node) }
            dl {
                dt { "Final" } dd { a href={"/chain/block/" (status.final_height)} id="tip" { "block " (status.final_height) } }
                dt { "Round" } dd { (status.round) }
                dt { "Waiting" } dd { (status.pool) " actions, " (status.undecided_events) " events" }
                dt { "Version" } dd { (status.version) ", by rules " (status.rules) " of " (status.rules_newest) }
                @for backend in &status.chain_backends { dt { "Bitcoin" } dd { (backend) } }
            }
        }
        section {
            h2 { "The others" }
            dl { @for one in &status.peers { dt { (one.name) } dd { (peer(one)) } } }
        }
        (graph::both(&dag, &names))
        div class="acts" { a class="act second" href={"/chain?count=" (EVENTS_MAX)} { "More events" } }
    };
    Ok(holder.page("The nodes", &main))
}

fn peer(peer: &PeerStatus) -> Markup {
    html! {
        @if peer.forked { span class="fault" { "Has signed two histories. " } }
        @if !peer.reachable { span class="fault" { "Silent. " } }
        @match peer.last_heard_ms_ago {
            u64::MAX => "Never heard",
            ms => { "Heard " (ms / 1000) " s ago" }
        }
        @if peer.last_event_sequence >= 0 { ", at its event " (peer.last_event_sequence) }
    }
}

/// `GET /chain/block/{height}`, for everybody.
pub(crate) async fn block(
    State(shared): State<Arc<Shared>>,
    Path(height): Path<String>,
) -> Result<Response, Fault> {
    let (site, height) = (&shared.site, number("height", &height)?);
    let block = said(
        site.service
            .get_block(Request::new(GetBlockRequest { height }))
            .await,
    )?;
    let (title, last) = (format!("Block {height}"), site.status().await?.height);
    let main = html! {
        h1 { (title) }
        dl {
            dt { "Time" } dd { (when::time(block.time_ms)) }
            dt { "Round" } dd { (block.round) }
            dt { "Signed" } dd { @if block.signers.is_empty() { "not yet" } @else { "by " (block.signers.len()) " nodes" } }
            @for (name, digest) in [("State", &block.state_digest), ("Actions", &block.payload_root), ("Before", &block.previous)] {
                dt { (name) } dd { code { (hex::encode(digest)) } }
            }
        }
        div class="acts" {
            @if height > 1 { a class="act second" href={"/chain/block/" (height - 1)} { "Earlier" } }
            @if height < last { a class="act second" href={"/chain/block/" (height + 1)} { "Later" } }
        }
    };
    Ok(site.page(&title, &main))
}
