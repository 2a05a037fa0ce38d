//! Keys of lists and tasks.

use dctrl_proto::v1::{MemberId, Promise, PromiseList, SiteId};

use crate::core::keys::text;

pub(super) const LISTS: &[u8] = b"list/";
const CLOCKS: &[u8] = b"list-clock/";
const INDEXES: &[u8] = b"list-by/";
const SCORES: &[u8] = b"list-score/";
pub(super) const TASKS: &[u8] = b"promise/";
const CHANGES: &[u8] = b"promise-change/";
pub(super) const DUE: &[u8] = b"promise-due/";
pub(super) const DUE_TIMES: &[u8] = b"promise-due-at/";

/// Where all of its rows are.
pub(super) const TABLES: &[&[u8]] = &[
    LISTS, CLOCKS, INDEXES, SCORES, TASKS, CHANGES, DUE, DUE_TIMES,
];

pub(super) fn list(id: &str) -> Vec<u8> {
    text(LISTS, id)
}

pub(super) fn clock(list_id: &str) -> Vec<u8> {
    text(CLOCKS, list_id)
}

pub(super) fn owned(member_id: &MemberId) -> Vec<u8> {
    text(INDEXES, &format!("owner/{member_id}/"))
}

pub(super) fn shared(member_id: &MemberId) -> Vec<u8> {
    text(INDEXES, &format!("member/{member_id}/"))
}

pub(super) fn of_site(site_id: &SiteId) -> Vec<u8> {
    text(INDEXES, &format!("site/{site_id}/"))
}

/// The lists of whoever has this one.
pub(super) fn siblings(list: &PromiseList) -> Vec<u8> {
    if list.site_id.is_empty() {
        owned(&list.owner_id)
    } else {
        of_site(&list.site_id)
    }
}

/// All rows that lead to it.
pub(super) fn indexes(list: &PromiseList) -> Vec<Vec<u8>> {
    let all = list.member_ids.iter().map(shared).chain([siblings(list)]);
    all.map(|index| text(&index, &list.id)).collect()
}

/// Without a member, what those of a list begin with.
pub(super) fn score(list_id: &str, member_id: &MemberId) -> Vec<u8> {
    text(SCORES, &format!("{list_id}/{member_id}"))
}

/// Without an id, what those of a list begin with.
pub(super) fn task(list_id: &str, id: &str) -> Vec<u8> {
    text(TASKS, &format!("{list_id}/{id}"))
}

/// By which its deadline knows it.
pub(super) fn name(task: &Promise) -> String {
    format!("{}/{}", task.list_id, task.id)
}

pub(super) fn changes(list_id: &str) -> Vec<u8> {
    text(CHANGES, &format!("{list_id}/"))
}

/// The id of the task that has this revision.
pub(super) fn change(list_id: &str, revision: u64) -> Vec<u8> {
    [changes(list_id), revision.to_be_bytes().to_vec()].concat()
}
