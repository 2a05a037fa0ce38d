//! Fetches and applies final blocks, so that the whole copy is verified from the genesis.

use std::{sync::Arc, time::Duration};

use anyhow::{Context as _, ensure};
use dctrl_api::{Gateway, Progress};
use dctrl_auth::{Identity, token};
use dctrl_host::clock;
use dctrl_proto::{
    node_channel::NodeChannel,
    v1::{GetBlocksRequest, history_client::HistoryClient},
};
use dctrl_recovery::replay;
use dctrl_store::Store;
use tokio::{
    sync::watch,
    task::spawn_blocking,
    time::{Instant, sleep},
};
use tonic::transport::{Certificate, ClientTlsConfig, Endpoint};

use super::{ReadOnly, base, progress};

const PAUSE: Duration = Duration::from_secs(1);
/// A node that returns no blocks is skipped for this many times as long as its answer took.
const REST_TIMES: u32 = 5;
pub(super) const TIMEOUT: Duration = Duration::from_secs(60);
/// As much as gRPC can carry: a dishonest node can get a very long block ordered, and that must
/// not end every replay.
const ANSWER_BYTES_MAX: usize = u32::MAX as usize;

pub(super) type Client = HistoryClient<NodeChannel>;

pub(super) struct Mirror {
    store: Store,
    nodes: Vec<(String, Client)>,
}

/// Until when each node is not asked, so that one that hangs does not hold up the others.
struct Pauses(Vec<Instant>);

impl Pauses {
    fn is_paused(&self, node: usize, now: Instant) -> bool {
        now < self.0[node]
    }

    fn are_all_paused(&self, now: Instant) -> bool {
        self.0.iter().all(|until| now < *until)
    }

    fn brought_nothing(&mut self, node: usize, asked: Instant, now: Instant) {
        self.0[node] = now + (now - asked) * REST_TIMES;
    }
}

impl Mirror {
    pub(super) fn new(settings: &ReadOnly, gateway: &Gateway) -> anyhow::Result<Self> {
        let (mut nodes, cluster) = (Vec::new(), gateway.identity.cluster);
        let identity = settings
            .key
            .as_deref()
            .map(Identity::load)
            .transpose()?
            .map(Arc::new);
        for (url, identity) in settings.from.iter().zip(identity.iter().cycle().cloned()) {
            let endpoint = Endpoint::from_shared(url.trim().to_owned())
                .with_context(|| format!("--from {url}"))?;
            let mut endpoint = endpoint.timeout(TIMEOUT).connect_timeout(TIMEOUT / 10);
            ensure!(
                matches!(endpoint.uri().scheme_str(), Some("http" | "https")),
                "--from {url}: it begins with https://"
            );
            if endpoint.uri().scheme_str() == Some("https") {
                let file = settings
                    .tls_authority
                    .as_ref()
                    .context("https takes --tls-authority")?;
                let pem = std::fs::read(file).with_context(|| file.display().to_string())?;
                endpoint = endpoint.tls_config(
                    ClientTlsConfig::new().ca_certificate(Certificate::from_pem(pem)),
                )?;
            }
            let tokens = Arc::new(token::for_each_node(identity, cluster, clock::now));
            let client =
                HistoryClient::new(NodeChannel::new(endpoint.connect_lazy(), url, Some(tokens)));
            nodes.push((
                url.clone(),
                client.max_decoding_message_size(ANSWER_BYTES_MAX),
            ));
        }
        let store = gateway.store.clone();
        Ok(Self { store, nodes })
    }

    /// Asks the nodes in turn, so that none can keep blocks back. Ends if the disk fails.
    pub(super) async fn follow(
        self,
        heights: &watch::Sender<Progress>,
        troubles: &watch::Sender<String>,
    ) -> anyhow::Result<()> {
        let mut said = vec![String::new(); self.nodes.len()];
        let mut pauses = Pauses(vec![Instant::now(); self.nodes.len()]);
        for (at, (url, mut client)) in self.nodes.into_iter().enumerate().cycle() {
            let (after_height, asked) = (heights.borrow().final_height, Instant::now());
            if pauses.is_paused(at, asked) {
                // Others go on meanwhile.
                if pauses.are_all_paused(asked) {
                    sleep(PAUSE).await;
                }
                continue;
            }
            let trouble = match client
                .get_blocks(GetBlocksRequest {
                    after_height,
                    with_outputs: false,
                })
                .await
                .map(tonic::Response::into_inner)
            {
                Err(status) => Some(status.message().to_owned()),
                Ok(page) if page.first_height > after_height + 1 => Some(format!(
                    "it keeps blocks from {} on only",
                    page.first_height
                )),
                Ok(page) if self.store.snapshot().needs_switch()? => {
                    let (store, node) = (self.store.clone(), client.clone());
                    spawn_blocking(move || base::copy(&store, node, page.base_height)).await??
                }
                Ok(page) => {
                    let store = self.store.clone();
                    spawn_blocking(move || replay::apply(&store, page.blocks))
                        .await??
                        .map(|wrong| wrong.to_string())
                }
            };
            let trouble = trouble
                .map(|why| format!("{url} is not followed: {why}. "))
                .unwrap_or_default();
            if trouble != said[at] && !trouble.is_empty() {
                tracing::warn!("{trouble}");
            }
            said[at] = trouble;
            let is_alone = said.iter().all(|one| !one.is_empty());
            troubles.send_replace(if is_alone {
                said.concat().trim_end().to_owned()
            } else {
                String::new()
            });
            heights.send_replace(progress(&self.store)?);
            if heights.borrow().final_height == after_height {
                pauses.brought_nothing(at, asked, Instant::now());
                sleep(PAUSE).await;
            }
        }
        std::future::pending().await
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_that_hangs_is_passed_over_for_five_times_as_long_as_it_hung() {
        let start = Instant::now();
        let after = |seconds| start + Duration::from_secs(seconds);
        let mut pauses = Pauses(vec![start; 2]);
        pauses.brought_nothing(0, start, after(60));
        assert!(!pauses.is_paused(1, after(60)) && !pauses.are_all_paused(after(60)));
        pauses.brought_nothing(1, after(60), after(61));
        assert!(pauses.are_all_paused(after(65)) && !pauses.is_paused(1, after(66)));
        assert!(pauses.is_paused(0, after(359)) && !pauses.is_paused(0, after(360)));
    }
}
