//! The pages of blocks and their actions.

use dctrl_proto::v1::{
    BlockReply, GetActionRequest, GetBlockRequest, Refusal, RefusalCode, dctrl_server::Dctrl,
};
use dctrl_ui::text;
use maud::html;
use serde_json::json;

use super::{PageResult, Viewer, number, parameter};
use crate::common::time;

const BLOCKS: u64 = 20;
const BLOCKS_MAX: u64 = 100;
/// How many of a block's actions its page links to.
const ACTIONS_MAX: usize = 200;

async fn block(viewer: &Viewer, height: u64) -> Result<BlockReply, Refusal> {
    viewer
        .call(GetBlockRequest { height }, |api, it| api.get_block(it))
        .await
}

/// Lists `count` blocks starting at `from`, or the latest ones.
pub(super) async fn list(viewer: &Viewer, query: Option<String>) -> PageResult {
    let count = parameter(query.as_ref(), "count")?
        .unwrap_or(BLOCKS)
        .clamp(1, BLOCKS_MAX);
    let last = viewer.status().await?.height;
    let from = parameter(query.as_ref(), "from")?
        .unwrap_or((last + 1).saturating_sub(count))
        .max(1);
    let mut blocks = Vec::new();
    for height in from..=last.min(from.saturating_add(count - 1)) {
        match block(viewer, height).await {
            Ok(block) => blocks.push(BlockReply {
                action_ids: Vec::new(),
                ..block
            }),
            Err(refusal) if refusal.rule == "block.pruned" => {}
            Err(refusal) => return Err(refusal),
        }
    }
    let main = html! {
        @if blocks.is_empty() { p { (t!("blocks-this-node-has-none")) } }
        ul class="rows" { @for one in blocks.iter().rev() {
            li { a href={"/chain/block/" (one.height)} { (t!("blocks-block", height = one.height)) } span { (time::relative(one.time_ms)) } }
        } }
        div class="acts" {
            @if from > 1 { a class="act second" href={"/chain/blocks?from=" (from.saturating_sub(count))} { (t!("blocks-earlier")) } }
            @if from.saturating_add(count) <= last { a class="act second" href={"/chain/blocks?from=" (from + count)} { (t!("blocks-later")) } }
        }
    };
    Ok(viewer.show(
        &t!("blocks-blocks"),
        &json!({"height": last, "blocks": blocks}),
        &main,
    ))
}

pub(super) async fn one(viewer: &Viewer, height: &str) -> PageResult {
    let height = number("height", height)?;
    let (block, last) = (block(viewer, height).await?, viewer.status().await?.height);
    let main = html! {
        dl {
            dt { (t!("common-time")) } dd { (time::relative(block.time_ms)) }
            dt { (t!("blocks-round")) } dd { (block.round) }
            dt { (t!("blocks-signed")) } dd { @if block.signers.is_empty() { (t!("blocks-not-yet")) } @else { (t!("blocks-by-nodes", nodes = block.signers.len())) } }
            @for (name, digest) in [(t!("blocks-state-digest"), &block.state_digest), (t!("blocks-digest-of-actions"), &block.payload_root), (t!("blocks-previous-block"), &block.previous)] {
                dt { (name) } dd { code { (hex::encode(digest)) } }
            }
        }
        @if !block.action_ids.is_empty() {
            h2 { (t!("blocks-its-actions", count = block.action_ids.len())) }
            ul class="rows" { @for id in block.action_ids.iter().take(ACTIONS_MAX).map(hex::encode) {
                li { a class="action" href={"/chain/action/" (id)} { code { (id[..16]) } } }
            } }
        }
        div class="acts" {
            @if height > 1 { a class="act second" href={"/chain/block/" (height - 1)} { (t!("blocks-earlier")) } }
            @if height < last { a class="act second" href={"/chain/block/" (height + 1)} { (t!("blocks-later")) } }
        }
    };
    Ok(viewer.show(&t!("blocks-block", height = height), &block, &main))
}

pub(super) async fn action(viewer: &Viewer, id: &str) -> PageResult {
    let unfit = |_| {
        Refusal::field(
            RefusalCode::Invalid,
            "http.parameter",
            "id",
            t!("blocks-actions-id-has-64"),
        )
    };
    let request = GetActionRequest {
        action_id: hex::decode(id).map_err(unfit)?,
        ..GetActionRequest::default()
    };
    let reply = viewer.call(request, |api, it| api.get_action(it)).await?;
    let main = html! {
        dl {
            dt { (t!("blocks-id")) } dd { code { (id) } }
            @if let Some(receipt) = &reply.receipt {
                dt { (t!("common-name")) } dd { code { (receipt.name) } }
                dt { (t!("explorer-put-in-order")) } dd { a href={"/chain/block/" (receipt.height)} { (t!("blocks-in-block", height = receipt.height)) } ", " (time::relative(receipt.time_ms)) }
                @if let Some(refusal) = &receipt.refusal { dt { (t!("blocks-refused")) } dd { (text::refusal(refusal)) } }
                @else { dt { (t!("blocks-carried-out")) } dd { @if receipt.subject.is_empty() { (t!("blocks-yes")) } @else { (t!("blocks-for", subject = receipt.subject)) } } }
            } @else { dt { (t!("explorer-put-in-order")) } dd { (t!("blocks-not-yet")) } }
        }
    };
    Ok(viewer.show(&t!("blocks-action"), &reply, &main))
}
