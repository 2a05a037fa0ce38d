//! Brings a copy to a node's base, if the blocks before that cannot be executed any more.

use std::time::Duration;

use anyhow::{Context as _, ensure};
use dctrl_consensus::Certificate;
use dctrl_proto::v1::{GetBlocksRequest, GetStateRequest, StateRows};
use dctrl_store::{StateDraft, Store, TransferError};
use tokio::{
    runtime::Handle,
    time::{Instant, timeout_at},
};

use super::mirror::{Client, TIMEOUT};

/// A base has to come at about 400 kbit/s or more.
const TIME_PER_BYTE: Duration = Duration::from_micros(20);

/// Copies the blocks up to the base at `height`, checked by their certificates, and then its state.
/// It blocks. Returns the node's fault, and fails only if this computer's disk does.
pub(super) fn copy(store: &Store, node: Client, height: u64) -> anyhow::Result<Option<String>> {
    let Err(error) = transfer(store, node, height) else {
        store.keep_base()?;
        return Ok(None);
    };
    match error.downcast_ref() {
        Some(TransferError::Store(_)) => Err(error),
        _ => Ok(Some(format!("{error:#}"))),
    }
}

fn transfer(store: &Store, mut node: Client, height: u64) -> anyhow::Result<()> {
    ensure!(
        height > store.snapshot().final_height()?,
        "it has no base to start from yet; it needs this release, and its data must be migrated"
    );
    let (runtime, mut transfer) = (Handle::current(), store.transfer(&[])?);
    let mut last = Vec::new();
    while transfer.next_height() <= height {
        let request = GetBlocksRequest {
            after_height: transfer.next_height() - 1,
            with_outputs: true,
        };
        let page = runtime.block_on(node.get_blocks(request))?.into_inner();
        ensure!(
            !page.blocks.is_empty(),
            "it does not give block {}",
            transfer.next_height()
        );
        for block in page.blocks {
            if transfer.next_height() <= height {
                last.clone_from(&block.certificate);
                transfer.add(block)?;
                ensure!(!transfer.has_skipped(), "it leaves out blocks");
            }
        }
    }
    let last = Certificate::decode(&last)?;
    ensure!(
        last != Certificate::unsigned(last.header.clone()),
        "its base is not final"
    );
    let path = store.index_folder().with_file_name("base.state");
    let mut draft = StateDraft::create(&path, &last.header)?;
    let parts = runtime.block_on(node.get_state(GetStateRequest { base: true }))?;
    let mut parts = parts.into_inner();
    let save = |part: StateRows| {
        let mut rows = part.keys.iter().zip(&part.values);
        Ok(rows.try_for_each(|(key, value)| draft.row(key, value))?)
    };
    runtime.block_on(receive(TIMEOUT, async || parts.message().await, save))?;
    let finished = transfer.finish(&mut draft.finish()?);
    std::fs::remove_file(path)?;
    Ok(finished?)
}

/// Saves each part. A node that only trickles runs out of time, and the next one gets its turn.
async fn receive(
    grace: Duration,
    mut next: impl AsyncFnMut() -> tonic::Result<Option<StateRows>>,
    mut save: impl FnMut(StateRows) -> anyhow::Result<()>,
) -> anyhow::Result<()> {
    let mut deadline = Instant::now() + grace;
    while let Some(part) = timeout_at(deadline, next())
        .await
        .context("its base did not come in time")??
    {
        let bytes: usize = part.keys.iter().chain(&part.values).map(Vec::len).sum();
        deadline += TIME_PER_BYTE * u32::try_from(bytes)?;
        save(part)?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Receives ten parts of this size, each after half of the time of grace.
    async fn slowly(bytes: usize) -> anyhow::Result<()> {
        let (grace, mut left) = (Duration::from_millis(20), 0..10);
        let next = async || {
            if left.start > 0 {
                tokio::time::sleep(grace / 2).await;
            }
            Ok(left.next().map(|_| StateRows {
                keys: vec![vec![0; bytes]],
                ..StateRows::default()
            }))
        };
        receive(grace, next, |_| Ok(())).await
    }

    #[tokio::test]
    async fn a_base_may_take_long_but_must_not_trickle() {
        slowly(1 << 20).await.unwrap();
        assert!(slowly(1).await.is_err());
    }
}
