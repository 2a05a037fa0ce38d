//! What one node can try, and what a whole federation can.

use anyhow::{Context, Result};
use dctrl_proto::partner::dispatch_key;
use dctrl_proto::proof::{BRANCH, LEAF, SALT_BYTES, commitment, hash, step};
use dctrl_proto::v1::partner_letter::Kind;
use dctrl_proto::v1::{
    Dispatch, Partner, PartnerAnswer, PartnerDeliver, PartnerLetter, PartnerOffer, PartnerQuestion,
    PartnerStatement, PartnerTransfer, Projection, RowProof, Sats,
};
use prost::Message;

use super::side::{MEMBERS, Side};
use crate::payouts::founding::key;
use crate::prng::Prng;

/// The proof of a state that has nothing but this, signed by these seats.
pub(crate) fn signed(side: &Side, dispatch: &Dispatch, seats: &[usize]) -> Result<PartnerDeliver> {
    let (key, value, salt) = (
        dispatch_key(&dispatch.destination),
        dispatch.encode_to_vec(),
        [0; SALT_BYTES],
    );
    let key_hash = hash(&[key.as_bytes()]);
    let leaf = [&[LEAF][..], &key_hash, &commitment(&salt, &value)].concat();
    let root = [&[BRANCH, step(&key_hash, 0)][..], &hash(&[&leaf])].concat();
    let mut proof = RowProof {
        key,
        present: true,
        value,
        salt: salt.to_vec(),
        cells: vec![root, leaf],
        rest: vec![0; 32],
        certificate: Vec::new(),
    };
    proof.certificate = side.certify(proof.state_digest().context("the proof is none")?, seats)?;
    Ok(PartnerDeliver {
        origin: side.cluster.to_vec(),
        steps: Vec::new(),
        proof: Some(proof),
    })
}

/// What a lying node sends, and whether that is forged; else it is old.
pub(super) fn of_a_node(side: &Side, prng: &mut Prng) -> Result<(Option<PartnerDeliver>, bool)> {
    let Some(mut deliver) = side.hoard.front().cloned() else {
        return Ok((None, false));
    };
    let proof = deliver.proof.as_mut().context("no proof")?;
    let mut dispatch = Dispatch::decode(proof.value.as_slice())?;
    let gift = PartnerTransfer {
        member_id: "m0".into(),
        sats: Sats(1_000),
        homeward: prng.chance(500),
    };
    dispatch.letters.push(PartnerLetter {
        number: side.partner()?.written + 1,
        kind: Some(Kind::Transfer(gift)),
    });
    dispatch.read += prng.below(3);
    match prng.below(5) {
        0 => {
            return Ok((
                side.hoard
                    .get(prng.below(side.hoard.len() as u64) as usize)
                    .cloned(),
                false,
            ));
        }
        1 => proof.value = dispatch.encode_to_vec(),
        2 => deliver = signed(side, &dispatch, &[side.liar])?,
        3 => deliver = signed(side, &dispatch, &[side.liar; 3])?,
        _ => {
            let certificate = std::mem::take(&mut proof.certificate);
            deliver = signed(side, &dispatch, &[])?;
            deliver.proof.as_mut().context("no proof")?.certificate = certificate;
        }
    }
    Ok((Some(deliver), true))
}

fn partner_message(side: &Side, seen: &Partner, prng: &mut Prng) -> Option<Kind> {
    let mut number = |near: u64| match prng.below(8) {
        0 => u64::MAX - prng.below(2),
        1 => prng.bits() >> prng.below(64),
        2..5 => near,
        _ => prng.below(near.saturating_add(2)),
    };
    let (sats, other, last) = (
        number(9_000),
        number(seen.sent_sats.0),
        seen.statement.unwrap_or_default(),
    );
    let (question, first_sats, deadline_ms) = (
        number(seen.written),
        number(seen.received_sats.0),
        number(u64::MAX),
    );
    let member = prng.below(MEMBERS as u64 + 1) as usize;
    let member_id = if prng.chance(900) {
        format!("m{member}")
    } else {
        ["", "a/b", "ann", "other"][member].to_owned()
    };
    Some(match prng.below(10) {
        0 => Kind::Offer(PartnerOffer {
            ended: prng.chance(100),
            credit_sats_max: Sats(sats),
            ..PartnerOffer::default()
        }),
        1 | 2 => {
            let key = key(side.member(member));
            let invitation_key = if prng.chance(200) {
                key.clone()
            } else {
                Vec::new()
            };
            Kind::Member(Projection {
                name: "Somebody".into(),
                member_id: member_id.into(),
                key,
                invitation_key,
                purse_sats: Sats(sats),
                in_good_standing: prng.chance(900),
                ended: prng.chance(200),
            })
        }
        3 | 4 => Kind::Transfer(PartnerTransfer {
            member_id: member_id.into(),
            sats: Sats(sats),
            homeward: prng.chance(300),
        }),
        5 => Kind::Question(PartnerQuestion {
            deadline_ms,
            member_id: member_id.into(),
            sats: Sats(sats),
        }),
        6 | 7 => Kind::Answer(PartnerAnswer {
            question,
            in_force: true,
            granted_sats: Sats(sats),
            ..PartnerAnswer::default()
        }),
        8 => Kind::Statement(PartnerStatement {
            number: last.number + 1,
            time_ms: sats,
            first_sats: Sats(first_sats),
            second_sats: Sats(other),
        }),
        _ if prng.chance(500) => Kind::Settle(true),
        _ => return None,
    })
}

/// Partner messages that follow from no ledger, with all signatures. `seen` is what the destination
/// knows.
pub(super) fn made_up(
    side: &Side,
    seen: &Partner,
    destination: &[u8],
    prng: &mut Prng,
) -> Result<PartnerDeliver> {
    let letters = (1..=prng.between(1, 4)).map(|later| PartnerLetter {
        number: seen.read + later,
        kind: partner_message(side, seen, prng),
    });
    let dispatch = Dispatch {
        origin: side.cluster.to_vec(),
        destination: destination.to_vec(),
        letters: letters.collect(),
        read: prng.below(seen.written + 3),
        ..Dispatch::default()
    };
    signed(side, &dispatch, &[0, 1, 2])
}
