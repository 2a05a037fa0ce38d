//! What a club keeps about its members besides their dues: history, notes, its own fields, accepted
//! documents, and the waiting list.

pub(crate) mod documents;
mod fields;
pub(crate) mod history;
pub(crate) mod merge;
mod notes;
pub(crate) mod query;
mod requests;

use dctrl_proto::v1::MemberEvent;

use crate::core::feature::Feature;
use crate::core::personal::{ErasedAt, PersonalTable};
use crate::core::scope::Scope;
use crate::core::tables;

pub(crate) static FEATURE: Feature = Feature {
    name: "member-records",
    tables: &[&[history::HISTORY, history::NOTES], documents::TABLES],
    actions: actions![
        DocumentSet,
        DocumentsAccept,
        ErasureRequest,
        MemberFieldsSet,
        MembershipMerge,
        MembershipNote,
        MembershipWait
    ],
    personal: &[
        PersonalTable {
            table: history::HISTORY,
            texts: |_, _, value, _| value.to_vec(),
            erase,
        },
        PersonalTable {
            table: history::NOTES,
            texts: notes::texts,
            erase,
        },
    ],
    member_changed: history::record,
    ..Feature::NONE
};

fn erase(scope: &mut Scope<'_>, key: &[u8], value: &[u8], erased_at: ErasedAt) {
    let it: MemberEvent = tables::decode(key, value);
    if erased_at(scope, &it.member_id, &it.site_id).is_some_and(|at_ms| it.time_ms <= at_ms) {
        scope.delete(key.to_vec());
    }
}
