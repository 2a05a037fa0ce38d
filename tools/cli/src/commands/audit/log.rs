//! From final blocks to the state that follows from them.
//!
//! A file has each block as a `FinalBlock` behind its length as 4 bytes, big-endian.

use std::{
    fs::File,
    io::{BufRead, BufReader, BufWriter, Read, Write},
    path::Path,
};

use anyhow::Context as _;
use dctrl_consensus::{BlockHeader, Digest, merkle};
use dctrl_ledger::{MemoryState, StateDigest, replay};
use dctrl_proto::v1::{FinalBlock, FinalBlocks, GetBlocksRequest, GetStateRequest};
use prost::Message;
use serde::Serialize;

use crate::{
    context::Context,
    failure::Failure,
    history::{self, History, in_time},
    verify::Verifier,
};

/// What was looked at.
#[derive(Serialize)]
pub(super) struct Checked {
    pub(super) first_height: u64,
    pub(super) height: u64,
    pub(super) time_ms: u64,
    /// Else the state is a node's, by the word of a quorum.
    pub(super) replayed: bool,
}

fn wrong(message: impl ToString) -> Failure {
    Failure::Unverified {
        rule: "audit.log",
        message: message.to_string(),
    }
}

struct Replay {
    state: MemoryState,
    previous: Digest,
    pinned: Vec<Digest>,
    checked: Checked,
}

impl Replay {
    fn new(context: &Context) -> Result<Self, Failure> {
        let (genesis, mut state) = (context.genesis()?, MemoryState::default());
        state.apply(
            &dctrl_ledger::genesis(genesis)
                .map_err(|mut all| Failure::Refused(all.swap_remove(0)))?
                .changes,
        );
        let checked = Checked {
            first_height: 1,
            height: 0,
            time_ms: genesis.created_at_ms,
            replayed: true,
        };
        Ok(Self {
            state,
            previous: Digest::ZERO,
            pinned: replay::pinned(genesis),
            checked,
        })
    }

    fn take(&mut self, block: &FinalBlock) -> Result<(), Failure> {
        let (certificate, applied) =
            replay::next(&self.state, self.previous, block, &self.pinned).map_err(wrong)?;
        self.state.apply(&applied.changes);
        let header = certificate.header;
        (self.previous, self.checked.height, self.checked.time_ms) =
            (header.hash(), header.index, header.time.as_millis());
        Ok(())
    }
}

pub(super) fn of_file(context: &Context, path: &Path) -> Result<(MemoryState, Checked), Failure> {
    let unread = |error: std::io::Error| {
        Failure::usage("audit.file", format!("{}: {error}", path.display()))
    };
    let (mut file, mut replay) = (
        BufReader::new(File::open(path).map_err(unread)?),
        Replay::new(context)?,
    );
    while !file.fill_buf().map_err(unread)?.is_empty() {
        let damaged = || {
            wrong(format!(
                "block {}: the file is damaged or cut off there, or is no log",
                replay.checked.height + 1
            ))
        };
        let mut length = [0; 4];
        file.read_exact(&mut length).map_err(|_| damaged())?;
        // A damaged length must not reserve memory that the file cannot fill.
        let (length, mut bytes) = (u64::from(u32::from_be_bytes(length)), Vec::new());
        let read = (&mut file).take(length).read_to_end(&mut bytes).ok();
        read.filter(|read| *read as u64 == length)
            .ok_or_else(damaged)?;
        let block = FinalBlock::decode(bytes.as_slice()).map_err(|_| damaged())?;
        replay.take(&block)?;
    }
    if replay.checked.height == 0 {
        return Err(wrong("the file has no block"));
    }
    Ok((replay.state, replay.checked))
}

async fn page(node: &mut History, after_height: u64) -> Result<Vec<FinalBlock>, Failure> {
    let FinalBlocks {
        blocks,
        first_height,
        ..
    } = in_time(node.get_blocks(GetBlocksRequest { after_height }))
        .await?
        .into_inner();
    if first_height > after_height + 1 {
        return Err(Failure::Unreachable(
            "the node has dropped old blocks meanwhile: begin again".to_owned(),
        ));
    }
    if blocks.is_empty() {
        return Err(wrong(format!(
            "block {}: the node does not give it",
            after_height + 1
        )));
    }
    Ok(blocks)
}

pub(super) async fn of_nodes(
    context: &Context,
    keep: Option<&Path>,
) -> Result<(MemoryState, Checked), Failure> {
    let mut replay = Replay::new(context)?;
    let verifier = context.verifier()?.refreshed(&context.nodes).await;
    let (first, mut node) = history::fullest(context).await?;
    let FinalBlocks {
        first_height,
        final_height,
        ..
    } = first;
    if final_height == 0 {
        return Err(wrong("no node has a block"));
    }
    if first_height > 1 {
        if keep.is_some() {
            return Err(Failure::usage(
                "audit.keep",
                format!(
                    "this node keeps blocks from {first_height} on, and a file begins with the first"
                ),
            ));
        }
        return of_state(context, &verifier, &mut node, first_height).await;
    }
    let create = |path: &Path| {
        File::create_new(path)
            .map(BufWriter::new)
            .with_context(|| path.display().to_string())
    };
    let mut file = keep.map(create).transpose()?;
    while replay.checked.height < final_height {
        for block in page(&mut node, replay.checked.height).await? {
            replay.take(&block)?;
            if replay.checked.height == final_height {
                // Retired keys could have signed another end of the log.
                signed(context, &verifier, &block.certificate).await?;
            }
            if let Some(file) = &mut file {
                let bytes = block.encode_to_vec();
                file.write_all(&u32::try_from(bytes.len()).unwrap_or(u32::MAX).to_be_bytes())?;
                file.write_all(&bytes)?;
            }
        }
    }
    file.as_mut().map(Write::flush).transpose()?;
    Ok((replay.state, replay.checked))
}

async fn signed(
    context: &Context,
    verifier: &Verifier,
    certificate: &[u8],
) -> Result<BlockHeader, Failure> {
    verifier.prepare(&context.nodes, certificate).await;
    Ok(verifier.certificate(certificate)?.0)
}

/// If the first blocks are forgotten: the node's state, and the blocks that lead up to it.
async fn of_state(
    context: &Context,
    verifier: &Verifier,
    node: &mut History,
    first_height: u64,
) -> Result<(MemoryState, Checked), Failure> {
    let (mut state, mut digest, mut certificate) =
        (MemoryState::default(), StateDigest::default(), Vec::new());
    let mut last = None::<Vec<u8>>;
    let mut parts = in_time(node.get_state(GetStateRequest {}))
        .await?
        .into_inner();
    while let Some(part) = in_time(parts.message()).await? {
        for (key, value) in part.keys.into_iter().zip(part.values) {
            if last.replace(key.clone()).is_some_and(|last| last >= key) {
                return Err(wrong("the state's rows are out of order"));
            }
            digest.entry(&key, &value);
            state.apply(&[(key, Some(value))].into());
        }
        certificate = part.certificate;
    }
    let top = signed(context, verifier, &certificate).await?;
    if digest.finish() != Some(top.state_digest.0) {
        return Err(wrong(format!(
            "block {}: the state is not the one that was signed",
            top.index
        )));
    }
    let (mut height, mut previous) = (first_height - 1, None);
    if height > top.index {
        return Err(wrong(
            "the state is older than the blocks that the node says it keeps",
        ));
    }
    while height < top.index {
        for block in page(node, height).await? {
            let header = signed(context, verifier, &block.certificate).await?;
            height += 1;
            let follows = header.index == height
                && previous
                    .replace(header.hash())
                    .is_none_or(|it| it == header.previous);
            if !follows
                || header.payload_root != merkle::root(&block.transactions)
                || (height == top.index && header != top)
            {
                return Err(wrong(format!(
                    "block {height}: it is not the one that was signed"
                )));
            }
        }
    }
    Ok((
        state,
        Checked {
            first_height,
            height: top.index,
            time_ms: top.time.as_millis(),
            replayed: false,
        },
    ))
}
