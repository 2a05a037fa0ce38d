//! Brings all of a partner's guests and visits up to date, a part in each block.
//!
//! A round follows a change of the contract or of the open sites. A small one ends in that block.

use std::cell::RefCell;

use dctrl_proto::v1::{MemberId, Partner};

use super::{change, guests, keys, visits};
use crate::StateRead;
use crate::core::deadlines::Queue;
use crate::core::keys::text;
use crate::core::scope::Scope;
use crate::core::{sweep, tables};

const DEADLINES: &[u8] = b"partner-round-due/";
const DUE: &[u8] = b"partner-round-at/";
/// By partner: something has changed during the present round, so another has to follow.
const AGAIN: &[u8] = b"partner-round-again/";
pub(crate) const TABLES: &[&[u8]] = &[DEADLINES, DUE, AGAIN];

/// By partner.
pub(crate) static QUEUE: Queue = Queue {
    table: DEADLINES,
    times: Some(DUE),
    operator_of: None,
    fire: |scope, id| change(scope, id, resume),
};

/// Asks for a round if this block has made one necessary, and returns whether it has.
///
/// A round never starts over. Otherwise an operator could keep it from reaching the last guests by
/// opening and closing a site.
pub(super) fn request(scope: &mut Scope<'_>, before: &Partner, now: &Partner) -> bool {
    let is_running = QUEUE.due_ms(scope, &now.id).is_some();
    let has_ended = !now.is_in_force() && (before.is_in_force() || (now.guests > 0 && !is_running));
    if !has_ended && (before.welcomes, &before.site_ids) == (now.welcomes, &now.site_ids) {
        return false;
    }
    if is_running {
        scope.put_bytes(text(AGAIN, &now.id), &[]);
    }
    QUEUE.enqueue(scope, &now.id);
    true
}

fn resume(scope: &mut Scope<'_>, partner: &mut Partner) {
    let (id, has_ended) = (partner.id.clone(), !partner.is_in_force());
    let mut prefixes = vec![keys::guest(&id, &MemberId::NONE)];
    prefixes.extend(has_ended.then(|| keys::visit(&id, &MemberId::NONE)));
    let partner = RefCell::new(partner);
    let visit = |scope: &mut Scope<'_>, key: &[u8], value: &[u8]| {
        let mut partner = partner.borrow_mut();
        if key.starts_with(keys::VISITS) {
            visits::review(scope, &mut partner, tables::decode(key, value));
        } else if has_ended {
            guests::end(scope, &mut partner, tables::decode(key, value));
        } else {
            guests::seat(scope, &partner, &tables::decode(key, value));
        }
    };
    let again = text(AGAIN, &id);
    if sweep::resume(scope, &QUEUE, &id, prefixes, visit) && scope.get(&again).is_some() {
        scope.delete(again);
        QUEUE.set(scope, &id, Some(scope.time_ms() + 1));
    }
}
