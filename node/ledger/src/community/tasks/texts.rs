//! The personal texts of lists and tasks, and who may read them.

use dctrl_proto::v1::{MemberId, Promise, PromiseFields, PromiseList, SiteId, TextReaders};
use prost::Message;

use crate::StateRead;
use crate::community::tasks::{keys, lists, query};
use crate::core::personal::{PersonalTable, TextUse, VisitText};
use crate::core::tables;
use crate::identity::club_records;

pub(super) const TABLES: &[PersonalTable] = &[
    PersonalTable::of_texts(keys::LISTS, |state, key, value, visit| {
        let mut list: PromiseList = tables::decode(key, value);
        visit(&name_usage(state, &list), &mut list.name);
        list.encode_to_vec()
    }),
    PersonalTable::of_texts(keys::TASKS, task_texts),
];

fn site_of(state: &dyn StateRead, list: &PromiseList) -> SiteId {
    if list.owner_id.is_empty() {
        list.site_id.clone()
    } else {
        club_records::site_of(state, &list.owner_id)
    }
}

/// For a list's name. A new list has no id yet, so its readers are found by that name.
pub(crate) fn name_usage(state: &dyn StateRead, list: &PromiseList) -> TextUse {
    let mut usage = match list.owner_id.as_str() {
        "" => TextUse::of_site(&list.site_id),
        _ => TextUse::at_site(
            &site_of(state, list),
            &list.owner_id,
            TextReaders::default(),
        ),
    };
    usage.readers.is_list_name = true;
    usage
}

/// For what a member writes into a task of a list.
pub(crate) fn usage(state: &dyn StateRead, list: &PromiseList, author_id: &MemberId) -> TextUse {
    let readers = TextReaders {
        list_id: list.id.clone(),
        ..TextReaders::default()
    };
    TextUse::at_site(&site_of(state, list), author_id, readers)
}

pub(crate) fn find_list(state: &dyn StateRead, id: &str) -> Option<PromiseList> {
    lists::find(state, id)
}

pub(crate) fn find_task(state: &dyn StateRead, list_id: &str, id: &str) -> Option<Promise> {
    tables::read(state, &keys::task(list_id, id))
}

pub(crate) fn has_list(state: &dyn StateRead, list_id: &str, member_id: &MemberId) -> bool {
    lists::find(state, list_id).is_some_and(|list| lists::has(state, &list, member_id))
}

/// The lists that a member has.
pub(crate) fn lists_of(state: &dyn StateRead, member_id: &MemberId) -> Vec<PromiseList> {
    query::ids_of(state, member_id)
        .iter()
        .filter_map(|id| lists::find(state, id))
        .collect()
}

/// The record does not say who has edited a field, so a clear text counts as its maker's.
fn task_texts(
    state: &dyn StateRead,
    key: &[u8],
    value: &[u8],
    visit: &mut VisitText<'_>,
) -> Vec<u8> {
    let mut task: Promise = tables::decode(key, value);
    let list = lists::find(state, &task.list_id).unwrap_or_default();
    let mut visit_fields = |fields: &mut Option<PromiseFields>, author_id: &MemberId| {
        let usage = usage(state, &list, author_id);
        if let Some(fields) = fields {
            for text in [&mut fields.title, &mut fields.notes]
                .into_iter()
                .chain(&mut fields.tags)
            {
                visit(&usage, text);
            }
            fields.tags.sort();
            fields.tags.dedup();
        }
    };
    visit_fields(&mut task.fields, &task.made_by);
    for conflict in &mut task.conflicts {
        visit_fields(&mut conflict.wanted, &conflict.member_id);
    }
    task.encode_to_vec()
}
