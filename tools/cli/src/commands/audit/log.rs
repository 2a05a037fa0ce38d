//! From final blocks to the state that follows from them.
//!
//! A file has each block as a `FinalBlock` behind its length as 4 bytes, big-endian. If the genesis is
//! of a retired protocol version, the `StateRows` of a node's base come first, in the same way.

use std::{
    fs::File,
    io::{BufRead, BufReader, BufWriter, Read, Write},
    path::Path,
};

use anyhow::Context as _;
use dctrl_consensus::{Certificate, Roster, RosterChain};
use dctrl_ledger::{query, replay};
use dctrl_proto::{
    genesis::cluster_id,
    protocol_version::OLDEST,
    v1::{FinalBlock, FinalBlocks, Genesis, GetBlocksRequest, GetStateRequest, StateRows},
};
use prost::Message;

use super::replay::{Replay, Rows, wrong};
use crate::{
    context::Context,
    failure::Failure,
    history::{self, History, in_time},
    verify::Verifier,
};

/// A part of a state in a file. No `FinalBlock` has this field.
#[derive(Message)]
struct StatePart {
    #[prost(message, optional, tag = "15")]
    rows: Option<StateRows>,
}

struct LogFile<'p> {
    path: &'p Path,
    reader: BufReader<File>,
}

fn unread(path: &Path, error: &std::io::Error) -> Failure {
    Failure::usage("audit.file", format!("{}: {error}", path.display()))
}

impl LogFile<'_> {
    /// The next message, which belongs before or to the block at `height`.
    fn next<M: Message + Default>(&mut self, height: u64) -> Result<Option<M>, Failure> {
        let rest = self.reader.fill_buf();
        if rest.map_err(|error| unread(self.path, &error))?.is_empty() {
            return Ok(None);
        }
        let mut read = || {
            let mut length = [0; 4];
            self.reader.read_exact(&mut length).ok()?;
            // A damaged length must not reserve memory that the file cannot fill.
            let (length, mut bytes) = (u64::from(u32::from_be_bytes(length)), Vec::new());
            let read = (&mut self.reader).take(length).read_to_end(&mut bytes);
            read.ok().filter(|read| *read as u64 == length)?;
            M::decode(bytes.as_slice()).ok()
        };
        read().map(Some).ok_or_else(|| cut_off(height))
    }

    fn base(&mut self, genesis: &Genesis) -> Result<Replay, Failure> {
        let mut rows = Rows::default();
        while rows.certificate.is_empty() {
            let part = self.next::<StatePart>(1)?.ok_or_else(|| cut_off(1))?;
            let message = format!(
                "this log begins with protocol version {}, which this release no longer executes, and \
                 has no state to replay from. Check it with the release that saved it, or save a new one",
                genesis.rules
            );
            rows.add(
                part.rows
                    .ok_or_else(|| Failure::usage("audit.file", message))?,
            )?;
        }
        Replay::from_state(genesis, rows, 1)
    }
}

fn cut_off(height: u64) -> Failure {
    wrong(format!(
        "block {height}: the file is damaged or cut off there, or is no log"
    ))
}

/// The chain of rosters at the genesis.
fn first_rosters(genesis: &Genesis) -> Result<RosterChain, Failure> {
    let nodes = query::roster(&Replay::from_genesis(genesis)?.state);
    let first = replay::committed(&nodes).ok_or_else(|| wrong("the genesis has no roster"))?;
    let chain = RosterChain::new(replay::cluster(&cluster_id(genesis)), first);
    Ok(chain.pinning(replay::pinned(genesis)))
}

/// Checks a block's certificate, and follows its change of membership.
fn follow(chain: &mut RosterChain, block: &FinalBlock) -> anyhow::Result<()> {
    let certificate = Certificate::decode(&block.certificate)?;
    chain.verify_newest(&certificate)?;
    if certificate.header.seals() && !chain.knows(&certificate.header.next_roster) {
        chain.advance(&certificate, Roster::decode(&block.next_roster)?)?;
    }
    Ok(())
}

pub(super) fn of_file(context: &Context, path: &Path) -> Result<Replay, Failure> {
    let reader = BufReader::new(File::open(path).map_err(|error| unread(path, &error))?);
    let (genesis, mut file) = (context.genesis()?, LogFile { path, reader });
    let mut replay = match genesis.rules < OLDEST {
        true => file.base(genesis)?,
        false => Replay::from_genesis(genesis)?,
    };
    let mut chain = first_rosters(genesis)?;
    while let Some(block) = file.next::<FinalBlock>(replay.checked.height + 1)? {
        if replay.is_before_state() {
            let height = replay.checked.height + 1;
            follow(&mut chain, &block).map_err(|why| wrong(format!("block {height}: {why}")))?;
        }
        replay.take(&block)?;
    }
    if replay.is_before_state() {
        return Err(cut_off(replay.checked.height + 1));
    }
    if replay.checked.height == 0 {
        return Err(wrong("the file has no block"));
    }
    Ok(replay)
}

async fn page(node: &mut History, after_height: u64) -> Result<Vec<FinalBlock>, Failure> {
    let request = GetBlocksRequest {
        after_height,
        with_outputs: false,
    };
    let FinalBlocks {
        blocks,
        first_height,
        ..
    } = in_time(node.get_blocks(request)).await?.into_inner();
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

/// The file of `--keep`, if there is one.
struct Kept(Option<BufWriter<File>>);

impl Kept {
    fn create(path: Option<&Path>) -> Result<Self, Failure> {
        let create =
            |path: &Path| File::create_new(path).with_context(|| path.display().to_string());
        Ok(Self(path.map(create).transpose()?.map(BufWriter::new)))
    }

    fn add(&mut self, message: &impl Message) -> Result<(), Failure> {
        if let Some(file) = &mut self.0 {
            let bytes = message.encode_to_vec();
            file.write_all(&u32::try_from(bytes.len()).unwrap_or(u32::MAX).to_be_bytes())?;
            file.write_all(&bytes)?;
        }
        Ok(())
    }
}

async fn signed(context: &Context, verifier: &Verifier, certificate: &[u8]) -> Result<(), Failure> {
    verifier.prepare(&context.nodes, certificate).await;
    verifier.certificate(certificate)?;
    Ok(())
}

async fn state(node: &mut History, base: bool, kept: &mut Kept) -> Result<Rows, Failure> {
    let parts = in_time(node.get_state(GetStateRequest { base })).await?;
    let (mut parts, mut all) = (parts.into_inner(), Rows::default());
    while let Some(rows) = in_time(parts.message()).await? {
        let part = StatePart { rows: Some(rows) };
        kept.add(&part)?;
        all.add(part.rows.unwrap_or_default())?;
    }
    Ok(all)
}

/// Replays from the genesis, or else from a node's base. If neither is possible, it takes the node's
/// present state, and checks the blocks that lead up to it.
pub(super) async fn of_nodes(context: &Context, keep: Option<&Path>) -> Result<Replay, Failure> {
    let (genesis, verifier) = (context.genesis()?, context.verifier()?);
    let verifier = verifier.refreshed(&context.nodes).await;
    let (first, mut node, mut with_base) = history::fullest(context).await?;
    let (first_height, mut last_height) = (first.first_height.max(1), first.final_height);
    if last_height == 0 {
        return Err(wrong("no node has a block"));
    }
    let from_genesis = first_height == 1 && genesis.rules >= OLDEST;
    let base = first.base_height > 0 && genesis.rules < OLDEST;
    if keep.is_some() && (first_height > 1 || !(from_genesis || base)) {
        let message = match first_height {
            1 => {
                "no node has a state to replay from until the servers have been upgraded".to_owned()
            }
            _ => format!(
                "this node keeps blocks from {first_height} on, and a file begins with the first"
            ),
        };
        return Err(Failure::usage("audit.keep", message));
    }
    let mut kept = Kept::create(keep)?;
    let mut replay = if from_genesis {
        Replay::from_genesis(genesis)?
    } else {
        let source = if base { &mut with_base } else { &mut node };
        let rows = state(source, base, &mut kept).await?;
        signed(context, &verifier, &rows.certificate).await?;
        Replay::from_state(genesis, rows, first_height)?
    };
    replay.checked.replayed = from_genesis || base;
    if !replay.checked.replayed || last_height < replay.checked.certified_height {
        last_height = replay.checked.certified_height;
    }
    while replay.checked.height < last_height {
        for block in page(&mut node, replay.checked.height).await? {
            if replay.checked.height == last_height {
                break;
            }
            let needs_check = replay.is_before_state();
            replay.take(&block)?;
            // Retired keys could have signed another end of the log.
            if needs_check || replay.checked.height == last_height {
                signed(context, &verifier, &block.certificate).await?;
            }
            kept.add(&block)?;
        }
    }
    kept.0.as_mut().map(Write::flush).transpose()?;
    Ok(replay)
}
