//! Reads of payments and of bitcoin's tip.

use dctrl_proto::v1::{ChainTip, MachineId, MemberId, Outpoint, Payment, Refusal, Sats, Vend};

use crate::StateRead;
use crate::core::audience::Reader;
use crate::core::page::{Page, bad_cursor, between, filtered};
use crate::core::tables;
use crate::identity::visibility;
use crate::money::payments::{keys, records};
use crate::money::vend_records;

/// The agreed bitcoin tip. Until there is one, its height is 0 and its hash is empty.
#[must_use]
pub fn chain_tip(state: &dyn StateRead) -> ChainTip {
    super::tip(state)
}

/// One payment, if any node has reported it.
#[must_use]
pub fn payment(state: &dyn StateRead, outpoint: &Outpoint) -> Option<Payment> {
    super::find(state, outpoint)
}

/// The payments that `reader` may see, ordered by outpoint. A non-empty `machine_id` selects the
/// payments for that machine's vends. The cursor is `txid:vout`.
///
/// # Errors
/// INVALID for a malformed cursor.
pub fn payments(
    state: &dyn StateRead,
    reader: &Reader,
    limit: usize,
    after: &str,
    machine_id: &MachineId,
) -> Result<Page<Payment>, Refusal> {
    let after = match (after, between(keys::PAYMENTS, after)) {
        ("", _) => None,
        (_, Some(position)) => Some(position),
        (text, None) => Some(keys::payment(&parse_outpoint(text)?)),
    };
    let row = |key: &[u8], value: &[u8]| tables::decode::<Payment>(key, value);
    let keep = |payment: &Payment| {
        let of = |vend: Vend| vend.machine_id == machine_id;
        let of_machine =
            machine_id.is_empty() || vend_records::find(state, &payment.vend_id).is_ok_and(of);
        of_machine && visibility::shows(state, reader, || records::payment(payment.clone()))
    };
    let cursor = |payment: &Payment| {
        let outpoint = super::outpoint_of(payment);
        format!("{}:{}", hex::encode(&outpoint.txid), outpoint.vout)
    };
    Ok(filtered(
        state,
        keys::PAYMENTS,
        after,
        limit,
        row,
        keep,
        cursor,
    ))
}

fn parse_outpoint(text: &str) -> Result<Outpoint, Refusal> {
    let (txid, vout) = text.split_once(':').ok_or_else(bad_cursor)?;
    let txid = hex::decode(txid).map_err(|_| bad_cursor())?;
    let vout = vout.parse().map_err(|_| bad_cursor())?;
    Ok(Outpoint { txid, vout })
}

/// The total of a member's top-ups that have been seen but not yet credited.
#[must_use]
pub fn pending_top_ups(state: &dyn StateRead, member_id: &MemberId) -> Sats {
    let open = [keys::SEEN, keys::CONFIRMING]
        .into_iter()
        .flat_map(|table| tables::rows(state, table));
    let is_top_up = |one: &Payment| {
        crate::money::tabs::query::top_up(state, one.address_index).is_some_and(|it| !it.for_dues)
    };
    open.filter_map(|outpoint: Outpoint| super::find(state, &outpoint))
        .filter(|one| one.member_id == member_id && !one.booked && is_top_up(one))
        .map(|one| one.amount_sats)
        .sum()
}

/// Whether the node in this seat has reported that it cannot observe bitcoin.
#[must_use]
pub fn is_blind(state: &dyn StateRead, seat: u32) -> bool {
    state.get(&super::keys::blind(seat)).is_some()
}
