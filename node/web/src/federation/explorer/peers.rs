//! The pages about the other nodes, and the proofs of forks.

use dctrl_proto::{
    proof::hash,
    v1::{PeerStatus, Status},
};
use maud::{Markup, html};
use serde_json::json;

use super::{PageResult, Viewer};

/// How far a peer is behind, by its own report. `None` if it has not reported.
fn lag(status: &Status, peer: &PeerStatus) -> Option<u64> {
    (peer.last_heard_ms_ago != u64::MAX).then(|| status.height.saturating_sub(peer.height))
}

pub(super) fn list(viewer: &Viewer, status: &Status) -> Markup {
    html! {
        dl { @for peer in &status.peers {
            dt { (peer.name) }
            dd {
                @if peer.forked { a class="fault" href="/chain/forks" { (t!("peers-has-signed-two-histories")) } " " }
                @if !viewer.is_read_only() {
                    @if !peer.reachable { span class="fault" { (t!("peers-silent")) " " } }
                    @match lag(status, peer) {
                        None => { (t!("peers-never-heard")) " " }
                        Some(0) => { (t!("peers-heard-s-ago-level", seconds = peer.last_heard_ms_ago / 1000)) " " }
                        Some(blocks) => { (t!("peers-heard-s-ago-blocks", blocks = blocks, seconds = peer.last_heard_ms_ago / 1000)) " " }
                    }
                }
                @if peer.last_event_sequence >= 0 { (t!("peers-at-its-event", number = peer.last_event_sequence)) }
            }
        } }
    }
}

pub(super) async fn page(viewer: &Viewer) -> PageResult {
    let status = viewer.status().await?;
    let row = |peer: &PeerStatus| {
        let mut row = json!(peer);
        row["lag_blocks"] = json!(lag(&status, peer));
        row
    };
    let main = html! { @if status.peers.is_empty() { p { (t!("peers-this-node-has-no")) } } (list(viewer, &status)) };
    let peers: Vec<_> = status.peers.iter().map(row).collect();
    Ok(viewer.show(
        &t!("peers-peers"),
        &json!({"height": status.height, "peers": peers}),
        &main,
    ))
}

pub(super) async fn forks(viewer: &Viewer) -> PageResult {
    let status = viewer.status().await?;
    let forked: Vec<_> = status.peers.iter().filter(|peer| peer.forked).collect();
    let digest = |peer: &PeerStatus| {
        (!peer.fork_proof.is_empty()).then(|| hex::encode(hash(&[&peer.fork_proof])))
    };
    let main = html! {
        @if forked.is_empty() { p { (t!("peers-this-node-knows-of")) } }
        @for peer in &forked { section {
            h2 { (t!("peers-has-signed-two-histories-2", node = peer.name)) }
            @if let Some(digest) = digest(peer) {
                p { (t!("peers-proof-consists-of-both")) }
                code class="code" { "dctrl nodes propose-remove " (peer.name) " --evidence " (digest) }
                details { summary { (t!("peers-proof")) } code class="code" { (hex::encode(&peer.fork_proof)) } }
            } @else { p { (t!("peers-that-was-in-earlier")) } }
        } }
    };
    let row = |peer: &&PeerStatus| json!({"node": peer.name, "digest": digest(peer), "proof": hex::encode(&peer.fork_proof)});
    Ok(viewer.show(
        &t!("peers-forks"),
        &json!({"forks": forked.iter().map(row).collect::<Vec<_>>()}),
        &main,
    ))
}
