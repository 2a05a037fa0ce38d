//! Messages to a partner. Each is stored until the partner acknowledges it.

use dctrl_proto::partner::dispatch_key;
use dctrl_proto::v1::partner_letter::Kind;
use dctrl_proto::v1::{Dispatch, Partner, PartnerLetter, Refusal};

use super::catch_up::{self, Direction};
use super::keys;
use crate::StateRead;

use crate::core::refuse::{ensure, unavailable};
use crate::core::scope::Scope;
use crate::core::tables;

/// With their proof they fit into one action.
pub(super) const AT_ONCE_MAX: usize = 48;
/// While more wait, nobody here can begin anything that needs a partner message.
const WAITING_MAX: u64 = 1_000;
/// While more wait, none of the partner's are read: each may need an answer.
pub(super) const UNREAD_FROM: u64 = 8 * WAITING_MAX;

pub(super) fn waiting(partner: &Partner) -> u64 {
    partner.written - partner.acknowledged
}

pub(super) fn require_room(partner: &Partner) -> Result<(), Refusal> {
    ensure(waiting(partner) < WAITING_MAX, || {
        unavailable(reason!("partner.silent", partner_id = partner.id))
    })
}

/// Returns its number.
pub(super) fn write(scope: &mut Scope<'_>, partner: &mut Partner, kind: Kind) -> u64 {
    if waiting(partner) == 0 {
        partner.waiting_since_ms = scope.time_ms();
    }
    partner.written += 1;
    let message = PartnerLetter {
        number: partner.written,
        kind: Some(kind),
    };
    scope.put(keys::message(&partner.id, message.number), &message);
    message.number
}

/// The partner has carried out all up to this one, which was written.
pub(super) fn acknowledge(scope: &mut Scope<'_>, partner: &mut Partner, through: u64) {
    while partner.acknowledged < through {
        partner.acknowledged += 1;
        partner.waiting_since_ms = scope.time_ms();
        let key = keys::message(&partner.id, partner.acknowledged);
        if let Some(message) = tables::read(scope, &key) {
            catch_up::remember(scope, partner, Direction::Written, message);
        }
        scope.delete(key);
    }
}

/// Moves the messages that wait behind so many lost ones. The answer to a question among them then
/// counts as late, and it is asked again.
pub(super) fn renumber(scope: &mut Scope<'_>, partner: &mut Partner, lost: u64) {
    let waiting: Vec<PartnerLetter> = tables::rows(scope, &keys::messages(&partner.id)).collect();
    for mut message in waiting.into_iter().rev() {
        scope.delete(keys::message(&partner.id, message.number));
        message.number += lost;
        scope.put(keys::message(&partner.id, message.number), &message);
    }
    partner.acknowledged += lost;
    partner.written += lost;
}

/// Brings the row that the partner is shown up to date.
pub(super) fn dispatch(scope: &mut Scope<'_>, partner: &Partner) {
    let rows = scope.scan(&keys::messages(&partner.id), None, AT_ONCE_MAX);
    let mut dispatch = Dispatch {
        origin: scope.cluster().to_vec(),
        destination: partner.cluster().to_vec(),
        letters: rows
            .iter()
            .map(|(key, value)| tables::decode(key, value))
            .collect(),
        read: partner.read,
        ..Dispatch::default()
    };
    catch_up::complete(scope, partner, &mut dispatch);
    scope.put(dispatch_key(partner.cluster()).into_bytes(), &dispatch);
}
