//! Carry out another node's final blocks, believing nothing but the genesis.

use dctrl_consensus::{Certificate, Digest, merkle};
use dctrl_proto::protocol_version::{NEWEST, OLDEST, is_executable};
use dctrl_proto::v1::FinalBlock;

use crate::identity::nodes;
use crate::{Applied, BlockInput, StateRead, apply, query, switch};

pub use crate::identity::nodes::consensus::{cluster, committed, pinned, roster, standby_keys};

/// The reason why a block was rejected during replay.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("block {height}: {problem}")]
pub struct Wrong {
    /// The height of the expected block.
    pub height: u64,
    /// A human-readable explanation.
    pub problem: String,
}

/// Verifies and applies the block that follows `state`. `previous` is the previous header's hash.
///
/// # Errors
/// If the state's nodes have not signed the block, if its result differs from what they signed,
/// or if this program does not execute its protocol version.
pub fn next(
    state: &dyn StateRead,
    previous: Digest,
    block: &FinalBlock,
    pinned: &[Digest],
) -> Result<(Certificate, Applied), Wrong> {
    let (meta, present) = (query::meta(state), nodes::present(state));
    let height = meta.height + 1;
    let wrong = |problem: String| Wrong { height, problem };
    let require = |holds: bool, problem: &str| {
        if holds {
            Ok(())
        } else {
            Err(wrong(problem.to_owned()))
        }
    };
    let version = match switch::version(&block.transactions) {
        Some(version) if version <= meta.rules => {
            return Err(wrong(format!(
                "it switches to protocol version {version}, but the state has version {}",
                meta.rules
            )));
        }
        Some(version) => version,
        None => meta.rules,
    };
    if !is_executable(version) {
        return Err(wrong(format!(
            "it has protocol version {version}, and this program executes only versions {OLDEST} and {NEWEST}"
        )));
    }
    let certificate =
        Certificate::decode(&block.certificate).map_err(|why| wrong(why.to_string()))?;
    let signers = committed(&present).ok_or_else(|| wrong("its nodes are no roster".to_owned()))?;
    certificate
        .verify_pinned(
            dctrl_consensus::Scheme::Ed25519,
            &signers,
            &cluster(&meta.cluster),
            pinned,
        )
        .map_err(|why| wrong(why.to_string()))?;
    let header = &certificate.header;
    require(
        header.index == height && header.previous == previous,
        "it does not follow the one before",
    )?;
    require(
        header.payload_root == merkle::root(&block.transactions),
        "its actions are not those that were signed",
    )?;
    let transactions: Vec<&[u8]> = block.transactions.iter().map(Vec::as_slice).collect();
    let input = BlockInput {
        height,
        time_ms: header.time.as_millis(),
        transactions: &transactions,
    };
    let applied = apply(state, &input);
    require(
        header.state_digest.0 == applied.state_digest
            && header.outputs_root == merkle::root(&applied.outputs),
        "its actions lead to another state than the nodes have signed",
    )?;
    Ok((certificate, applied))
}
