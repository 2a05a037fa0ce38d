//! The readings in a side chain, and the way from one of them to its anchor.

use dctrl_consensus::merkle;
use dctrl_ledger::{StateRead, audience::Reader, query, side};
use dctrl_proto::{
    side::anchor_key,
    v1::{
        GetReadingsRequest, KeptReading, MerkleProof, ReadingList, ReadingProof, Refusal,
        RefusalCode,
    },
};
use dctrl_store::Snapshot;
use tonic::{Request, Status};

use super::SideStores;
use crate::{ReadError, Service, read::read};

/// They fit into one message.
const HEADERS_MAX: u64 = 10_000;

fn unavailable(message: &str) -> ReadError {
    Refusal::rule(RefusalCode::Unavailable, "chain.node", message).into()
}

/// Nothing if it is not anchored yet.
fn prove(
    main: &dyn StateRead,
    chain: &Snapshot<'_>,
    name: &str,
    kept: &KeptReading,
) -> Result<Option<ReadingProof>, ReadError> {
    let Some(anchor) = query::anchor_from(main, name, kept.height) else {
        return Ok(None);
    };
    let lacks = || {
        unavailable(
            "This node lacks blocks between the reading and its anchor, or there are too many.",
        )
    };
    let outputs = chain
        .outputs(kept.height)?
        .filter(|_| anchor.height - kept.height < HEADERS_MAX)
        .ok_or_else(lacks)?;
    let headers =
        (kept.height..=anchor.height).map(|height| chain.header(height)?.ok_or_else(lacks));
    let index = kept.sub_index as usize;
    Ok(Some(ReadingProof {
        output: outputs.get(index).ok_or_else(lacks)?.clone(),
        sub_index: kept.sub_index,
        path: Some(MerkleProof {
            leaf_count: outputs.len().try_into().unwrap_or(u32::MAX),
            path: merkle::proof(&outputs, index)
                .iter()
                .map(|one| one.0.to_vec())
                .collect(),
        }),
        headers: headers.collect::<Result<_, _>>()?,
        anchor: Some(query::prove(
            main,
            &Reader::Officer,
            &anchor_key(name, anchor.height),
        )?),
    }))
}

pub(super) async fn list(
    service: &Service,
    chains: SideStores,
    request: Request<GetReadingsRequest>,
) -> Result<ReadingList, Status> {
    let asker = service.asker_for("condition.*", &request)?;
    let asked = request.into_inner();
    let found = read(service.gateway(), move |main| {
        query::require_readings(main, &asker.reader(main)?, &asked.chain, &asked.machine_id)?;
        let store = chains(&asked.chain)
            .ok_or_else(|| unavailable("This node is not part of that chain; ask another one."))?;
        let (chain, limit) = (
            store.snapshot(),
            if asked.limit == 0 {
                100
            } else {
                asked.limit.min(1_000)
            },
        );
        let readings = side::readings(&chain, &asked.machine_id, asked.before_ms, limit as usize);
        let mut proofs = readings
            .iter()
            .filter(|_| asked.prove)
            .filter_map(|one| prove(main, &chain, &asked.chain, one).transpose());
        let proof = proofs.next().transpose()?;
        Ok((ReadingList { readings, proof }, main.height()?))
    });
    let (mut list, height) = found.await?;
    if let Some(anchor) = list.proof.as_mut().and_then(|proof| proof.anchor.as_mut()) {
        anchor.certificate = service.certificate(height).await?;
    }
    Ok(list)
}
