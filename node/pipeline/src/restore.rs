//! Restores the consensus core from disk.

use dctrl_consensus::{
    BlockHeader, Config, Core, Digest, Executed, Output, Record, Signer, Timestamp,
};

use crate::{History, Unusable};

/// The state from which a node resumes.
pub struct Restored {
    /// The core, as it was when the last record was written.
    pub core: Core,
    /// Hash of the last header.
    pub previous: Digest,
    /// The outputs that were still pending at the last stop.
    pub outputs: Vec<Output>,
}

/// Replays the core's log one record at a time. The log can be long, and streaming it avoids a
/// second copy in memory.
///
/// # Errors
/// If the disk cannot be read, or the log or header is inconsistent.
pub fn restore<H: History>(
    history: &H,
    records: impl IntoIterator<Item = Result<Record, H::Error>>,
    config: Config,
    signer: Box<dyn Signer>,
    now: Timestamp,
) -> Result<Restored, Unusable<H::Error>> {
    let height = history.height()?;
    let last_header = last_header(history, height)?;
    let previous = last_header.as_ref().map_or(Digest::ZERO, BlockHeader::hash);
    let executed = Executed {
        index: height,
        last_header,
    };
    let mut unread = None;
    let records = records.into_iter();
    let records = records.map_while(|record| record.map_err(|error| unread = Some(error)).ok());
    let restored = Core::restore(config, signer, records, executed, now);
    if let Some(error) = unread {
        return Err(error.into());
    }
    let (core, outputs) = restored.map_err(Unusable::Log)?;
    Ok(Restored {
        core,
        previous,
        outputs,
    })
}

fn last_header<H: History>(
    history: &H,
    height: u64,
) -> Result<Option<BlockHeader>, Unusable<H::Error>> {
    if height == 0 {
        return Ok(None);
    }
    let damaged = |reason: String| Unusable::Block { height, reason };
    let bytes = history
        .header(height)?
        .ok_or_else(|| damaged("its header is missing".to_owned()))?;
    let header = BlockHeader::decode(&bytes).map_err(|error| damaged(error.to_string()))?;
    Ok(Some(header))
}
