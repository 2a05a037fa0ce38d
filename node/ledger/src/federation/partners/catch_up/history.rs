//! The messages that a partner would need after a restore.

use dctrl_proto::v1::partner_letter::Kind;
use dctrl_proto::v1::{HistoryRequest, Partner, PartnerHistory, PartnerLetter};

use crate::StateRead;
use crate::core::scope::Scope;
use crate::core::tables;

/// By partner, direction and number.
pub(super) const TABLE: &[u8] = b"partner-history/";
/// With their proof, so many fit into one action.
pub(super) const PAGE: usize = 24;

/// What this side has done with a message.
#[derive(Clone, Copy)]
pub(crate) enum Direction {
    Read,
    Written,
}

fn prefix(partner: &Partner, direction: Direction) -> Vec<u8> {
    [TABLE, partner.id.as_bytes(), &[b'/', direction as u8]].concat()
}

fn key(partner: &Partner, direction: Direction, number: u64) -> Vec<u8> {
    [&prefix(partner, direction)[..], &number.to_be_bytes()].concat()
}

/// Keeps a message that has arrived, unless it was only a question or an answer.
pub(crate) fn remember(
    scope: &mut Scope<'_>,
    partner: &Partner,
    direction: Direction,
    mut message: PartnerLetter,
) {
    match &mut message.kind {
        // A name could not be erased here, and an invitation must not work again.
        Some(Kind::Member(member)) => {
            member.name = member.member_id.to_string();
            member.invitation_key.clear();
        }
        Some(Kind::Offer(_) | Kind::Transfer(_) | Kind::Statement(_)) => {}
        _ => return,
    }
    scope.put(key(partner, direction, message.number), &message);
}

pub(super) fn page(
    state: &dyn StateRead,
    partner: &Partner,
    request: HistoryRequest,
) -> PartnerHistory {
    let after = |direction, number| {
        let rows = state.scan(
            &prefix(partner, direction),
            Some(&key(partner, direction, number)),
            PAGE,
        );
        Vec::from_iter(rows.iter().map(|(key, value)| tables::decode(key, value)))
    };
    let read = after(Direction::Written, request.read);
    PartnerHistory {
        request: Some(request),
        written: if read.is_empty() {
            after(Direction::Read, request.written)
        } else {
            Vec::new()
        },
        read,
        acknowledged: partner.acknowledged,
    }
}
