//! Reads of contracts.

use dctrl_proto::v1::{
    Contract, ContractList, ContractReply, GetContractRequest, ListContractsRequest, Refusal,
};

use crate::StateRead;
use crate::club::contracts::{self, keys};
use crate::core::audience::{self, Reader};
use crate::core::refuse::not_found;
use crate::core::{page, tables};
use crate::identity::visibility;

/// Of one answer: each may have 128 KiB.
const VERSIONS_MAX: usize = 5;

fn shows(state: &dyn StateRead, reader: &Reader, contract: &Contract) -> bool {
    visibility::shows(state, reader, || contracts::record(contract.clone()))
}

/// A contract with its latest versions.
///
/// # Errors
/// UNAUTH for strangers; NOTFOUND, also for one that the reader may not see.
pub fn contract(
    state: &dyn StateRead,
    reader: &Reader,
    asked: &GetContractRequest,
) -> Result<ContractReply, Refusal> {
    audience::require_known(reader)?;
    let found = contracts::find(state, &asked.id).filter(|one| shows(state, reader, one));
    let contract = found.ok_or_else(|| not_found(reason!("contract/unknown")))?;
    let newest = Some(asked.version)
        .filter(|number| *number > 0)
        .unwrap_or(u32::MAX)
        .min(contract.version);
    let versions = (1..=newest)
        .rev()
        .filter_map(|number| tables::read(state, &keys::version(&asked.id, number)));
    Ok(ContractReply {
        height: tables::meta(state).height,
        versions: versions.take(VERSIONS_MAX).collect(),
        contract: Some(contract),
    })
}

/// The contracts that the reader may see, ordered by id.
///
/// # Errors
/// UNAUTH for strangers.
pub fn contracts(
    state: &dyn StateRead,
    reader: &Reader,
    asked: &ListContractsRequest,
) -> Result<ContractList, Refusal> {
    audience::require_known(reader)?;
    let ListContractsRequest {
        member_id, site_id, ..
    } = asked;
    let table = match (member_id.is_empty(), asked.proposed, site_id.is_empty()) {
        (false, ..) => keys::of_member(member_id),
        (_, true, _) => keys::proposed(),
        (.., false) => keys::of_site(site_id),
        _ => keys::CONTRACTS.to_vec(),
    };
    let row = |key: &[u8], _: &[u8]| {
        contracts::find(state, &String::from_utf8_lossy(&key[table.len()..]))
            .expect("an indexed contract is there")
    };
    let keep = |one: &Contract| {
        (site_id.is_empty() || one.site_id == *site_id)
            && (!asked.proposed || one.proposed.is_some())
            && shows(state, reader, one)
    };
    let id = |one: &Contract| one.id.clone();
    let page = page::filtered(
        state,
        &table,
        page::from_id(&table, &asked.after),
        page::few(asked.limit),
        row,
        keep,
        id,
    );
    let page = page.within_bytes(id);
    Ok(ContractList {
        height: tables::meta(state).height,
        contracts: page.rows,
        next: page.next,
    })
}
