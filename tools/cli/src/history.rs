//! Clients of what nodes have kept: blocks, states and the readings of side chains.

use dctrl_proto::{
    node_channel::NodeChannel,
    v1::{FinalBlocks, GetBlocksRequest, history_client::HistoryClient},
};
use tonic::Status;

use crate::{context::Context, failure::Failure, nodes::channel};

/// As much as gRPC can carry: a dishonest node can get a very long block ordered, and that must
/// not end every replay.
const ANSWER_BYTES_MAX: usize = u32::MAX as usize;
/// For one answer, or one part of it.
const TIMEOUT: std::time::Duration = std::time::Duration::from_secs(60);

/// Of one node.
pub(crate) type History = HistoryClient<NodeChannel>;

/// Those of all nodes, each with its URL.
fn clients(context: &Context) -> Result<Vec<(String, History)>, Failure> {
    let client = |url: &String| {
        let channel = channel(url, context.config.tls_authority.as_deref())?;
        let client = HistoryClient::new(NodeChannel::new(channel, url, context.tokens()));
        Ok((
            url.clone(),
            client.max_decoding_message_size(ANSWER_BYTES_MAX),
        ))
    };
    context.config.nodes.iter().map(client).collect()
}

pub(crate) async fn in_time<T>(
    call: impl Future<Output = Result<T, Status>>,
) -> Result<T, Failure> {
    let answer = tokio::time::timeout(TIMEOUT, call).await;
    Ok(answer.map_err(|_| Failure::Unreachable("no answer in time".to_owned()))??)
}

/// Asks one node after the other until one answers or refuses.
pub(crate) async fn any<T>(
    context: &Context,
    call: impl AsyncFn(&mut History) -> Result<T, Status>,
) -> Result<(T, History), Failure> {
    let mut last = Failure::Unreachable("there is no node to ask".to_owned());
    for (_, mut client) in clients(context)? {
        match in_time(call(&mut client)).await {
            Err(failure) if failure.is_unavailable() => last = failure,
            answer => return answer.map(|answer| (answer, client)),
        }
    }
    Err(last)
}

/// The node to take blocks from with its first page, and the node to take a base from.
pub(crate) async fn fullest(context: &Context) -> Result<(FinalBlocks, History, History), Failure> {
    let (mut all, mut last) = (
        Vec::new(),
        Failure::Unreachable("there is no node to ask".to_owned()),
    );
    for (_, mut client) in clients(context)? {
        match in_time(client.get_blocks(GetBlocksRequest::default())).await {
            Ok(page) => all.push((page.into_inner(), client)),
            Err(failure) if last.is_unavailable() => last = failure,
            Err(_) => {}
        }
    }
    choose(&all).ok_or(last)
}

/// Blocks come from a node that has what a replay needs, and the most of them. The base is the oldest
/// that they go on from, so that a node cannot shorten the replay by being a block ahead.
fn choose<N: Clone>(all: &[(FinalBlocks, N)]) -> Option<(FinalBlocks, N, N)> {
    let (best, node) = all.iter().max_by_key(|(page, _)| {
        (
            page.final_height > 0,
            page.base_height > 0,
            page.first_height <= 1,
            page.final_height,
        )
    })?;
    let fits =
        |page: &FinalBlocks| page.base_height > 0 && page.base_height + 1 >= best.first_height;
    let bases = all.iter().filter(|(page, _)| fits(page));
    let oldest = bases.min_by_key(|(page, _)| page.base_height);
    let base = oldest.map_or(node, |(_, node)| node);
    Some((best.clone(), node.clone(), base.clone()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_that_is_ahead_gives_the_blocks_but_not_its_late_base() {
        let page = |base_height, final_height| FinalBlocks {
            base_height,
            final_height,
            ..FinalBlocks::default()
        };
        let all = [
            (page(90, 101), "ahead"),
            (page(10, 100), "old"),
            (page(0, 102), "none"),
        ];
        let (_, blocks, base) = choose(&all).unwrap();
        assert_eq!((blocks, base), ("ahead", "old"));
    }
}
