//! Hands out states and blocks to nodes that cannot execute their way to them.

use std::{fs, path::PathBuf};

use dctrl_consensus::{BlockHeader, Certificate, RosterStep};
use dctrl_store::{Snapshot, StateFile, Store, StoreError};
use prost::Message;

use super::wire::{Body, PART_BYTES, Part, Report, Request};

/// Changes of membership in one report. One has less than 32 KiB.
const STEPS_MAX: usize = 16;

/// Has the states that a waiting node offers, and its votes.
pub(super) fn folder(store: &Store) -> PathBuf {
    store.index_folder().with_file_name("switch")
}

pub(super) fn state_path(store: &Store, header: &BlockHeader) -> PathBuf {
    folder(store).join(format!("{}.state", hex::encode(header.hash().0)))
}

/// The saved states that belong to blocks in this store, the highest last.
pub(super) fn states(store: &Store) -> Result<Vec<StateFile>, StoreError> {
    let snapshot = store.snapshot();
    let mut all = Vec::from_iter(snapshot.base()?);
    for entry in fs::read_dir(folder(store)).into_iter().flatten().flatten() {
        let path = Some(entry.path()).filter(|it| it.extension().is_some_and(|it| it == "state"));
        if let Some(file) = path.and_then(|it| StateFile::open(&it))
            && has_block(&snapshot, file.header())?
        {
            all.push(file);
        }
    }
    all.sort_by_key(|file| file.header().index);
    Ok(all)
}

pub(super) fn has_block(snapshot: &Snapshot<'_>, header: &BlockHeader) -> Result<bool, StoreError> {
    let own = snapshot.decoded_header(header.index)?;
    Ok(header.index <= snapshot.height()? && own.as_ref() == Some(header))
}

/// What every node can report: its last final block and its states. `vouched` has the vouchers for a
/// state whose block is not final.
pub(super) fn report(
    store: &Store,
    vouched: impl Fn(&BlockHeader) -> Certificate,
) -> Result<Report, StoreError> {
    let snapshot = store.snapshot();
    let proof = |file: &StateFile| {
        let certificate = snapshot.certificate(file.header().index)?;
        Ok(certificate.unwrap_or_else(|| vouched(file.header()).encode()))
    };
    let last_final = snapshot.certificate(snapshot.final_height()?)?;
    let states: Result<_, StoreError> = states(store)?.iter().map(proof).collect();
    Ok(Report {
        last_final: last_final.unwrap_or_default(),
        states: states?,
        ..Report::default()
    })
}

/// The report for a peer that knows the rosters up to the number `known`.
pub(super) fn addressed(report: &Report, steps: &[RosterStep], known: u64) -> Body {
    let lacking = steps.iter().filter(|step| step.next.number > known);
    Body::Report(Box::new(Report {
        roster_number: steps.last().map_or(0, |step| step.next.number),
        steps: lacking.take(STEPS_MAX).map(RosterStep::encode).collect(),
        ..report.clone()
    }))
}

/// Answers a request, or a waiting node's report to one that does not wait.
pub(super) fn answer(store: &Store, message: Body) -> Result<Option<Body>, StoreError> {
    match message {
        Body::Report(theirs) if theirs.position.is_some() => {
            let own = report(store, |header| Certificate::unsigned(header.clone()))?;
            let steps = store.snapshot().all_roster_steps()?;
            Ok(Some(addressed(&own, &steps, theirs.roster_number)))
        }
        Body::Request(request) => {
            let is_meant = |it: &StateFile| it.header().hash().0[..] == request.header_hash;
            let bytes = match states(store)?.into_iter().find(is_meant) {
                None => Vec::new(),
                Some(mut it) if request.first_block == 0 => it.part(request.offset, PART_BYTES)?,
                Some(it) => blocks(&store.snapshot(), &request, it.header().index)?,
            };
            Ok(Some(Body::Part(Part { request, bytes })))
        }
        Body::Report(_) | Body::Part(_) => Ok(None),
    }
}

/// A part of the stream of blocks, each with its length in front. It skips those that are gone.
fn blocks(snapshot: &Snapshot<'_>, request: &Request, last: u64) -> Result<Vec<u8>, StoreError> {
    let first = snapshot.first_to_transfer()?;
    let (mut bytes, mut skip) = (Vec::new(), usize::try_from(request.offset).unwrap_or(0));
    for height in first.max(request.first_block)..=last {
        let Some(block) = snapshot.full_block(height, true)? else {
            break;
        };
        // The offset is always within the first block.
        let encoded = block.encode_length_delimited_to_vec();
        let rest = encoded.get(std::mem::take(&mut skip)..).unwrap_or_default();
        bytes.extend(&rest[..rest.len().min(PART_BYTES - bytes.len())]);
        if bytes.len() == PART_BYTES {
            break;
        }
    }
    Ok(bytes)
}
