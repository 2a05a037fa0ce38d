//! Keys of contracts, and of the indexes that lead to them.

use dctrl_proto::v1::{Contract, ContractKind, ContractTerms, MachineId, MemberId, SiteId};

use crate::core::keys::text;
use crate::money::payouts::splits;

pub(super) const CONTRACTS: &[u8] = b"contract/";
pub(super) const VERSIONS: &[u8] = b"contract-version/";
const INDEXES: &[u8] = b"contract-by/";
pub(super) const REVIEWS: &[u8] = b"contract-review/";
pub(super) const REVIEW_TIMES: &[u8] = b"contract-review-at/";
pub(super) const PROPOSALS: &[u8] = b"contract-proposals/";

/// Where all of its rows are.
pub(super) const TABLES: &[&[u8]] = &[
    CONTRACTS,
    VERSIONS,
    INDEXES,
    splits::SPLITS,
    REVIEWS,
    REVIEW_TIMES,
    PROPOSALS,
    splits::DECIDED,
];

pub(super) fn contract(id: &str) -> Vec<u8> {
    text(CONTRACTS, id)
}

pub(super) fn version(id: &str, number: u32) -> Vec<u8> {
    [VERSIONS, id.as_bytes(), b"/", &number.to_be_bytes()].concat()
}

/// In hexadecimal: the location that a genesis names may be any text.
fn index(kind: &str, of: &str) -> Vec<u8> {
    text(INDEXES, &format!("{kind}/{}/", hex::encode(of)))
}

pub(super) fn of_member(id: &MemberId) -> Vec<u8> {
    index("member", id)
}

pub(super) fn of_site(id: &SiteId) -> Vec<u8> {
    index("site", id)
}

pub(super) fn proposed() -> Vec<u8> {
    index("proposed", "")
}

/// Those that bind a member to a club.
pub(super) fn joining(member_id: &MemberId) -> Vec<u8> {
    index("joining", member_id)
}

/// Those that bind a site's earnings.
pub(super) fn sharing(site_id: &SiteId) -> Vec<u8> {
    index("sharing", site_id)
}

/// Those that give a machine its place.
pub(super) fn hosting(machine_id: &MachineId) -> Vec<u8> {
    index("hosting", machine_id)
}

/// Those that cannot hold on the same day as one with these terms.
pub(super) fn rivals(terms: &ContractTerms) -> Option<Vec<u8>> {
    match terms.kind() {
        ContractKind::Membership => Some(joining(&terms.member_id)),
        ContractKind::RevenueShare => Some(sharing(&terms.site_id)),
        _ => (!terms.machine_id.is_empty()).then(|| hosting(&terms.machine_id)),
    }
}

/// All rows that lead to it.
pub(super) fn indexes(contract: &Contract) -> Vec<Vec<u8>> {
    let binding = contract.agreed().next().filter(|_| contract.binds());
    (contract.member_ids.iter().map(of_member))
        .chain([of_site(&contract.site_id)])
        .chain(contract.proposed.as_ref().map(|_| proposed()))
        .chain(binding.and_then(|one| rivals(one.says())))
        .map(|index| text(&index, &contract.id))
        .collect()
}
