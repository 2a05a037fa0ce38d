//! The messages that a partner would need after a restore.
//!
//! Only the newest are kept. A partner that needs older ones gets a message of no kind in their place.

use dctrl_proto::v1::partner_letter::Kind;
use dctrl_proto::v1::{HistoryRequest, Partner, PartnerHistory, PartnerLetter};
use prost::Message;

use crate::StateRead;
use crate::core::migration::Migration;
use crate::core::scope::{Change, Scope};
use crate::core::tables;

/// By partner, direction and number.
pub(super) const TABLE: &[u8] = b"partner-history/";
/// With their proof, so many fit into one action.
pub(super) const PAGE: usize = 24;

/// By partner and direction.
pub(crate) const SIZES: &[u8] = b"partner-history-size/";
/// For each partner and direction. Years of ordinary visits take fewer.
const KEPT_MAX: u64 = 200_000;

#[derive(Clone, PartialEq, Message)]
struct Size {
    #[prost(uint64, tag = "1")]
    count: u64,
    /// The number of the last message that was deleted.
    #[prost(uint64, tag = "2")]
    forgotten: u64,
}

pub(crate) static OLD_HISTORY: Migration = Migration {
    name: "partner-history-sizes",
    table: TABLE,
    visit: |scope, key, _| count(scope, &key[..key.len() - size_of::<u64>()]),
};

fn size_key(prefix: &[u8]) -> Vec<u8> {
    [SIZES, &prefix[TABLE.len()..]].concat()
}

/// Counts one more message under this prefix, and deletes the oldest if that is one too many.
fn count(scope: &mut Scope<'_>, prefix: &[u8]) {
    let mut size: Size = tables::read(scope, &size_key(prefix)).unwrap_or_default();
    let after = [prefix, &size.forgotten.to_be_bytes()].concat();
    if size.count < KEPT_MAX {
        size.count += 1;
    } else if let Some((key, value)) = scope.scan(prefix, Some(&after), 1).pop() {
        size.forgotten = tables::decode::<PartnerLetter>(&key, &value).number;
        scope.delete(key);
    }
    scope.put(size_key(prefix), &size);
}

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
    if scope.has(Change::PartnerHistoryEnds) && OLD_HISTORY.is_done(scope) {
        count(scope, &prefix(partner, direction));
    }
}

pub(super) fn page(
    scope: &Scope<'_>,
    partner: &Partner,
    request: HistoryRequest,
) -> PartnerHistory {
    let after = |direction, number| {
        let prefix = prefix(partner, direction);
        let size = (scope.has(Change::PartnerHistoryEnds))
            .then(|| tables::read(scope, &size_key(&prefix)));
        let gap = size.flatten().map(|it: Size| PartnerLetter {
            number: it.forgotten,
            kind: None,
        });
        let rows = scope.scan(&prefix, Some(&key(partner, direction, number)), PAGE);
        let kept = rows.iter().map(|(key, value)| tables::decode(key, value));
        let gap = gap.filter(|it| it.number > number);
        Vec::from_iter(gap.into_iter().chain(kept).take(PAGE))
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
