//! An edit that rests on an older state, merged field by field.
//!
//! A value is only ever replaced or dropped by somebody who has seen it, and says so by naming it
//! as what was there before. So no clock decides, and nothing is lost unseen.

use dctrl_proto::task_list::{FIELDS, Field};
use dctrl_proto::v1::{Promise, PromiseConflict, PromiseFields};

use crate::community::tasks::fields::tags;

/// The fields that an edit means.
pub(super) fn meant<'f>(
    before: &'f PromiseFields,
    after: &'f PromiseFields,
) -> impl Iterator<Item = &'static Field> + 'f {
    FIELDS
        .iter()
        .filter(|field| field.only(before) != field.only(after))
}

/// `by` says whose edit it is, and of when.
pub(super) fn merge(
    task: &mut Promise,
    before: &PromiseFields,
    after: &PromiseFields,
    by: &PromiseConflict,
) {
    let now = task.fields.get_or_insert_default();
    for field in meant(before, after) {
        let (seen, wanted, there) = (field.only(before), field.only(after), field.only(now));
        task.conflicts.retain(|one| {
            one.field != field.name || !one.wanted.iter().any(|it| *it == seen || *it == wanted)
        });
        if there == seen {
            (field.copy)(now, after);
        } else if there != wanted {
            task.conflicts.push(PromiseConflict {
                field: field.name.to_owned(),
                wanted: Some(wanted),
                ..by.clone()
            });
        }
    }
    let (seen, wanted) = (tags(&before.tags), tags(&after.tags));
    let kept = &tags(&now.tags) - &(&seen - &wanted);
    now.tags = (&kept | &(&wanted - &seen)).into_iter().collect();
}
