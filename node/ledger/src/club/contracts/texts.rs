//! The personal texts of a contract: its title, its text, and why a version was turned down.
//!
//! A signed document that was stored in clear is encrypted in place. Decrypting its terms and
//! encoding them again gives the bytes that were signed.

use dctrl_proto::text::ERASED;
use dctrl_proto::v1::{
    Contract, ContractKind, ContractTerms, ContractVersion, MemberId, Refusal, Sats,
};
use prost::Message;

use crate::StateRead;
use crate::club::contracts::{self, keys};
use crate::core::feature::Reaches;
use crate::core::personal::{PersonalTable, TextUse, VisitText};
use crate::core::refuse::precond;
use crate::core::tables;

pub(super) const TABLES: &[PersonalTable] = &[
    PersonalTable::of_texts(keys::CONTRACTS, |_, key, value, visit| {
        let mut contract: Contract = tables::decode(key, value);
        if let Some(usage) = usage_of(&contract) {
            visit(&usage, &mut contract.title);
        }
        for version in [
            &mut contract.current,
            &mut contract.next,
            &mut contract.proposed,
        ]
        .into_iter()
        .flatten()
        {
            visit_version(version, visit);
        }
        contract.encode_to_vec()
    }),
    PersonalTable::of_texts(keys::VERSIONS, |_, key, value, visit| {
        let mut version = tables::decode(key, value);
        visit_version(&mut version, visit);
        version.encode_to_vec()
    }),
];

/// `None` for a revenue share, which names no single member: all operators are asked to sign it.
pub(crate) fn usage(terms: &ContractTerms) -> Option<TextUse> {
    (!terms.member_id.is_empty()).then(|| TextUse::for_staff(&terms.site_id, &terms.member_id))
}

/// The same for all versions of a contract.
pub(crate) fn usage_of(contract: &Contract) -> Option<TextUse> {
    let is_shared = contract.kind() == ContractKind::RevenueShare;
    let member_id = contract.member_ids.first().filter(|_| !is_shared)?;
    Some(TextUse::for_staff(&contract.site_id, member_id))
}

fn visit_version(version: &mut ContractVersion, visit: &mut VisitText<'_>) {
    let Some((usage, terms)) = usage(version.says()).zip(version.terms.as_mut()) else {
        return;
    };
    visit(&usage, &mut terms.title);
    visit(&usage, &mut terms.text);
    if let Some((what, reason)) = version.dropped.split_once(". ") {
        let mut reason = reason.to_owned();
        visit(&usage, &mut reason);
        version.dropped = format!("{what}. {reason}");
    }
    let Ok(mut signed) = ContractTerms::decode(version.document.as_slice()) else {
        return;
    };
    // Another program may have encoded it differently. That could not be restored, so it stays.
    let can_be_restored = signed.encode_to_vec() == version.document;
    visit(&usage, &mut signed.title);
    visit(&usage, &mut signed.text);
    if can_be_restored || signed.title == ERASED {
        version.document = signed.encode_to_vec();
    }
}

/// The other party needs the text for as long as the contract binds them.
pub(super) fn blocks_erasure(
    state: &dyn StateRead,
    member_id: &MemberId,
    reaches: &Reaches<'_>,
) -> Result<(), Refusal> {
    let is_needed = |one: &Contract| {
        (one.binds() || one.owed_sats > Sats::ZERO)
            && one
                .agreed()
                .any(|version| version.says().member_id == member_id)
            && reaches(state, &one.site_id)
    };
    match contracts::of_member(state, member_id)
        .into_iter()
        .find(is_needed)
    {
        Some(contract) => Err(precond(reason!(
            "person.contract",
            contract_id = contract.id
        ))),
        None => Ok(()),
    }
}

/// All versions of a contract, the oldest first.
pub(crate) fn versions(state: &dyn StateRead, contract: &Contract) -> Vec<ContractVersion> {
    (1..=contract.version)
        .filter_map(|number| tables::read(state, &keys::version(&contract.id, number)))
        .collect()
}
