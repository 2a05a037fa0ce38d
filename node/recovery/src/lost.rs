//! Lists the actions in blocks that no longer count, so that people can enter them again.

use std::{
    fs::OpenOptions,
    io::{BufWriter, Write},
    os::unix::fs::OpenOptionsExt,
    path::PathBuf,
};

use dctrl_consensus::BlockHeader;
use dctrl_proto::{
    action::{self, Retention},
    v1::{ActionBody, BlockPayload, SignedAction},
};
use dctrl_settings::Config;
use dctrl_store::Store;
use dctrl_workers::incidents::utc;
use prost::Message;

pub(super) fn file(config: &Config) -> PathBuf {
    config.log.dir.join("lost-actions.txt")
}

/// An action's name and payload. Heartbeats and the like are left out.
fn line(transaction: &[u8]) -> Option<String> {
    let body = ActionBody::decode(SignedAction::decode(transaction).ok()?.body.as_slice()).ok()?;
    let action = action::find(&body.name)
        .ok()
        .filter(|it| it.retention != Retention::Passing)?;
    Some(format!(
        "{} {}",
        action.name,
        action.payload_to_json(&body.payload)
    ))
}

/// Adds the actions from the height `first` on to the file.
pub(super) fn list(config: &Config, store: &Store, first: u64) -> anyhow::Result<()> {
    let mut out = BufWriter::new(
        OpenOptions::new()
            .create(true)
            .append(true)
            .mode(0o600)
            .open(file(config))?,
    );
    let snapshot = store.snapshot();
    writeln!(
        out,
        "# Abandoned from block {first} on. Some of these actions may have been refused."
    )?;
    for height in first..=snapshot.height()? {
        let (Some(header), Some(payload)) = (snapshot.header(height)?, snapshot.block(height)?)
        else {
            continue;
        };
        let time = utc(BlockHeader::decode(&header)?.time.as_millis());
        for line in BlockPayload::decode(payload.as_slice())?
            .transactions
            .iter()
            .filter_map(|it| line(it))
        {
            writeln!(out, "{time} {line}")?;
        }
    }
    Ok(out.flush()?)
}

/// How many of the actions that would be listed are dated after this time.
pub(super) fn count_after(store: &Store, time_ms: u64) -> anyhow::Result<usize> {
    let (snapshot, mut count) = (store.snapshot(), 0);
    for height in (1..=snapshot.height()?).rev() {
        let (Some(header), Some(payload)) = (snapshot.header(height)?, snapshot.block(height)?)
        else {
            break;
        };
        if BlockHeader::decode(&header)?.time.as_millis() <= time_ms {
            break;
        }
        count += BlockPayload::decode(payload.as_slice())?
            .transactions
            .iter()
            .filter_map(|it| line(it))
            .count();
    }
    Ok(count)
}
