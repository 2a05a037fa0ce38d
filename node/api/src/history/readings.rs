//! The readings in a side chain, and the way from one of them to its anchor.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use dctrl_consensus::merkle;
use dctrl_ledger::{StateRead, audience::Reader, query, side};
use dctrl_proto::{
    side::{KEPT_MS, LIFE_MS, anchor_key, term_ms, term_name},
    v1::{
        GetReadingsRequest, KeptReading, MerkleProof, ReadingList, ReadingProof, Refusal,
        RefusalCode,
    },
};
use dctrl_store::{SideStores, Snapshot};
use tonic::{Request, Status};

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
    (name, term_ms): (&str, u64),
    kept: &KeptReading,
) -> Result<Option<ReadingProof>, ReadError> {
    let name = &term_name(name, term_ms);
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
        term_ms,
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

/// The readings of all terms that this node has, newest first.
fn readings(
    main: &dyn StateRead,
    stores: &SideStores,
    asked: &GetReadingsRequest,
) -> Result<ReadingList, ReadError> {
    let names = stores.names();
    let terms = BTreeSet::from_iter(names.iter().filter_map(|it| term_ms(&asked.chain, it)));
    let first_ms = *terms
        .first()
        .ok_or_else(|| unavailable("This node is not part of that chain; ask another one."))?;
    let limit = match asked.limit {
        0 => 100,
        limit => limit.min(1_000) as usize,
    };
    let open = |term_ms| stores.get(&term_name(&asked.chain, term_ms));
    // A machine sends a reading again if a term ends before it has heard that it is stored.
    let mut found = BTreeMap::new();
    for &term_ms in terms.iter().rev() {
        let store = open(term_ms)?;
        for kept in side::readings(&store.snapshot(), &asked.machine_id, asked.before_ms, limit) {
            let reading = kept.reading.clone().unwrap_or_default();
            found
                .entry((Reverse(reading.time_ms), reading.sensor))
                .or_insert((term_ms, kept));
        }
        if found
            .keys()
            .nth(limit - 1)
            .is_some_and(|(oldest, _)| oldest.0 > term_ms + LIFE_MS)
        {
            break;
        }
    }
    let found = Vec::from_iter(found.into_values().take(limit));
    let prove = |(term_ms, kept): &(u64, KeptReading)| {
        prove(
            main,
            &open(*term_ms)?.snapshot(),
            (&asked.chain, *term_ms),
            kept,
        )
    };
    let proof = found
        .iter()
        .filter(|_| asked.prove)
        .find_map(|it| prove(it).transpose());
    // The list reaches back to here.
    let oldest = found.get(limit - 1).and_then(|(_, it)| it.reading.as_ref());
    let from_ms = oldest.map_or(query::meta(main).time_ms.saturating_sub(KEPT_MS), |it| {
        it.time_ms
    });
    let mut missing_before_ms = first_ms;
    for (&term_ms, &next_ms) in terms.iter().zip(terms.iter().skip(1)) {
        let height = open(term_ms)?.snapshot().height()?;
        if query::is_anchored_between(main, &asked.chain, (term_ms, height), next_ms) {
            missing_before_ms = next_ms;
        }
    }
    Ok(ReadingList {
        proof: proof.transpose()?,
        missing_before_ms: if missing_before_ms > from_ms {
            missing_before_ms
        } else {
            0
        },
        readings: found.into_iter().map(|(_, kept)| kept).collect(),
    })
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
        Ok((readings(main, &chains, &asked)?, main.height()?))
    });
    let (mut list, height) = found.await?;
    if let Some(anchor) = list.proof.as_mut().and_then(|proof| proof.anchor.as_mut()) {
        anchor.certificate = service.certificate(height).await?;
    }
    Ok(list)
}
