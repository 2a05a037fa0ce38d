//! Whether a partner has said something: a quorum of its newest known nodes has signed a state that
//! has it.

use dctrl_consensus::{BlockHeader, Certificate, Roster, RosterChain, RosterStep};
use dctrl_proto::partner::dispatch_key;
use dctrl_proto::v1::{Dispatch, Partner, PartnerDeliver, Refusal, RowProof};

use crate::StateRead;
use crate::core::refuse::{ensure, not_found, unauth};
use crate::core::{tables, wire};
use crate::identity::nodes::consensus;

/// What was proven.
pub(crate) struct Proven {
    /// With the nodes that it has now.
    pub(super) partner: Partner,
    /// Missing if only its nodes are news.
    pub(super) said: Option<(Dispatch, BlockHeader)>,
}

fn unproven(detail: impl std::fmt::Display) -> Refusal {
    unauth(reason!("origin.proof/invalid", detail))
}

pub(super) fn roster(partner: &Partner) -> Roster {
    let bytes = partner.card.as_ref().map_or(&[][..], |card| &card.roster);
    Roster::decode(bytes).expect("a card was checked for its roster")
}

/// Takes the steps that lead on from the roster that is known; whether there were any.
pub(super) fn advance(
    chain: &mut RosterChain,
    partner: &mut Partner,
    steps: &[Vec<u8>],
) -> Result<bool, Refusal> {
    let known = chain.newest().number;
    for step in steps {
        let step = RosterStep::decode(step).map_err(unproven)?;
        if Some(step.next.number) == chain.newest().number.checked_add(1) {
            ensure(step.certificate.header.index > partner.roster_after, || {
                unauth(reason!("origin.proof/early_step"))
            })?;
            chain
                .advance(&step.certificate, step.next)
                .map_err(unproven)?;
            partner.roster_after = chain.newest_after();
        }
    }
    if let Some(card) = &mut partner.card {
        card.roster = chain.newest().encode();
    }
    Ok(chain.newest().number > known)
}

fn said(
    chain: &RosterChain,
    own: &[u8],
    proof: &RowProof,
    protocol_version: u32,
) -> Result<(Dispatch, BlockHeader), Refusal> {
    let certificate = Certificate::decode(&proof.certificate).map_err(unproven)?;
    chain.verify_newest(&certificate).map_err(unproven)?;
    let holds = proof.present && proof.state_digest() == Some(certificate.header.state_digest.0);
    ensure(holds, || unauth(reason!("origin.proof/not_in_state")))?;
    let dispatch: Dispatch =
        wire::decode("Dispatch", &proof.value, protocol_version).map_err(unproven)?;
    let is_ours = proof.key == dispatch_key(own)
        && dispatch.destination == own
        && consensus::cluster(&dispatch.origin) == chain.cluster();
    ensure(is_ours, || unauth(reason!("origin.destination")))?;
    Ok((dispatch, certificate.header))
}

/// The partner with this identity.
pub(super) fn find(state: &dyn StateRead, origin: &[u8]) -> Result<Partner, Refusal> {
    let found = super::all(state)
        .into_iter()
        .find(|one| one.cluster() == origin);
    found.ok_or_else(|| not_found(reason!("origin")))
}

pub(super) fn prove(
    state: &dyn StateRead,
    deliver: &PartnerDeliver,
    protocol_version: u32,
) -> Result<Proven, Refusal> {
    let mut partner = find(state, &deliver.origin)?;
    let mut chain = RosterChain::new(consensus::cluster(&deliver.origin), roster(&partner));
    let has_moved = advance(&mut chain, &mut partner, &deliver.steps)?;
    let proof = deliver
        .proof
        .as_ref()
        .ok_or_else(|| unauth(reason!("origin.proof/missing")));
    let said = proof.and_then(|proof| {
        said(
            &chain,
            &tables::meta(state).cluster,
            proof,
            protocol_version,
        )
    });
    let news = said.and_then(|(dispatch, header)| {
        let reads = super::messages::waiting(&partner) < super::messages::UNREAD_FROM;
        let has_letter = reads
            && dispatch
                .letters
                .iter()
                .take(super::messages::AT_ONCE_MAX)
                .any(|one| one.number == partner.read + 1);
        let is_news = has_letter || dispatch.read.min(partner.written) > partner.acknowledged;
        let catching_up = super::catch_up::has_news(state, &partner, &dispatch, &header);
        ensure(catching_up.unwrap_or(is_news), || {
            unauth(reason!("origin.replay"))
        })?;
        Ok((dispatch, header))
    });
    let said = if has_moved { news.ok() } else { Some(news?) };
    Ok(Proven { partner, said })
}
