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
                @if peer.forked { a class="fault" href="/chain/forks" { "Has signed two histories." } " " }
                @if !viewer.is_read_only() {
                    @if !peer.reachable { span class="fault" { "Silent. " } }
                    @match lag(status, peer) {
                        None => "Never heard. ",
                        Some(0) => { "Heard " (peer.last_heard_ms_ago / 1000) " s ago, level with this node. " }
                        Some(blocks) => { "Heard " (peer.last_heard_ms_ago / 1000) " s ago; blocks behind: " (blocks) ". " }
                    }
                }
                @if peer.last_event_sequence >= 0 { "At its event " (peer.last_event_sequence) "." }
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
    let main = html! { @if status.peers.is_empty() { p { "This node has none." } } (list(viewer, &status)) };
    let peers: Vec<_> = status.peers.iter().map(row).collect();
    Ok(viewer.show(
        "Peers",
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
        @if forked.is_empty() { p { "This node knows of no node that has signed two histories." } }
        @for peer in &forked { section {
            h2 { (peer.name) " has signed two histories" }
            @if let Some(digest) = digest(peer) {
                p { "These bytes are both events' headers with its signatures. To remove it for good:" }
                code class="code" { "dctrl nodes propose-remove " (peer.name) " --evidence " (digest) }
                details { summary { "The proof" } code class="code" { (hex::encode(&peer.fork_proof)) } }
            } @else { p { "That was in an earlier epoch. The node's log has the proof." } }
        } }
    };
    let row = |peer: &&PeerStatus| json!({"node": peer.name, "digest": digest(peer), "proof": hex::encode(&peer.fork_proof)});
    Ok(viewer.show(
        "Forks",
        &json!({"forks": forked.iter().map(row).collect::<Vec<_>>()}),
        &main,
    ))
}
