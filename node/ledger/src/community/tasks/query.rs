//! Reads of lists, and of what has changed in one.

use std::collections::BTreeSet;

use dctrl_proto::site::Permission;
use dctrl_proto::v1::{
    Budget, GetPromisesRequest, ListPromiseListsRequest, MemberId, Promise, PromiseChanges,
    PromiseLists, PromiseState, Refusal, SiteId,
};

use crate::StateRead;
use crate::community::tasks::{self, keys, lists};
use crate::core::audience::{self, Reader};
use crate::core::page::{self, Page};
use crate::core::refuse::{invalid, unavailable};
use crate::core::tables;
use crate::identity::sites::{self, rights};
use crate::identity::visibility;
use crate::money::books;

const LISTS_MAX: usize = 500;
const CHANGES_MAX: u32 = 500;
const SCORES_MAX: usize = 1_000;

fn sites_of(state: &dyn StateRead, id: &MemberId) -> Vec<SiteId> {
    let mut all = sites::query::permitting(state, id, Permission::Tab);
    all.retain(|site_id| rights::belongs(state, id, site_id));
    all
}

/// Those of a member's lists.
pub(crate) fn ids_of(state: &dyn StateRead, id: &MemberId) -> Vec<String> {
    let of_sites = sites_of(state, id)
        .into_iter()
        .map(|site_id| keys::of_site(&site_id));
    let indexes = [keys::owned(id)]
        .into_iter()
        .chain(of_sites)
        .chain([keys::shared(id)]);
    let mut seen = BTreeSet::new();
    let ids = indexes.flat_map(|index| {
        tables::rows::<String>(state, &index)
            .take(LISTS_MAX)
            .collect::<Vec<_>>()
    });
    ids.filter(|id| seen.insert(id.clone()))
        .take(LISTS_MAX)
        .collect()
}

/// The tasks that a member has yet to do by a certain day.
pub(crate) fn due_for(state: &dyn StateRead, id: &MemberId) -> Vec<Promise> {
    let is_due = |it: &Promise| {
        it.by_id == id
            && it.state() == PromiseState::Pending
            && it.fields.iter().any(|fields| !fields.due_on.is_empty())
    };
    let of_list = |list_id: String| {
        Vec::from_iter(tables::rows(state, &keys::task(&list_id, "")).filter(is_due))
    };
    ids_of(state, id).into_iter().flat_map(of_list).collect()
}

/// Whether a list is that of this very site, and so for all its members.
#[must_use]
pub fn is_site_list(state: &dyn StateRead, list_id: &str, site_id: &SiteId) -> bool {
    lists::find(state, list_id).is_some_and(|list| list.site_id == site_id)
}

/// A member's task lists: their own, their sites', and those shared with them.
///
/// # Errors
/// UNAUTH for strangers, DENIED for whoever is neither that member nor an officer.
pub fn task_lists(
    state: &dyn StateRead,
    reader: &Reader,
    asked: &ListPromiseListsRequest,
) -> Result<PromiseLists, Refusal> {
    let id = &asked.member_id;
    audience::require_self(reader, id)?;
    let at = sites_of(state, id);
    let all = ids_of(state, id)
        .into_iter()
        .filter_map(|id| lists::find(state, &id));
    let budget = |site_id: &SiteId| Budget {
        site_id: site_id.clone(),
        sats: books::budget_sats(state, site_id),
    };
    Ok(PromiseLists {
        height: tables::meta(state).height,
        lists: all.collect(),
        budgets: at.iter().map(budget).collect(),
    })
}

/// The last revision that a device has, and the list's when it began: it never had what was gone
/// by then.
fn parse(cursor: &str) -> Result<(u64, u64), Refusal> {
    let parts = cursor
        .split_once('.')
        .and_then(|(had, began)| Some((had.parse().ok()?, began.parse().ok()?)));
    parts.ok_or_else(|| invalid("cursor", reason!("list.cursor/format")))
}

/// What has changed in a list since a cursor.
///
/// # Errors
/// UNAUTH for strangers; NOTFOUND, also for a list that the reader does not have; UNAVAILABLE
/// if the cursor is from a node that is ahead.
pub fn task_changes(
    state: &dyn StateRead,
    reader: &Reader,
    asked: &GetPromisesRequest,
) -> Result<PromiseChanges, Refusal> {
    audience::require_known(reader)?;
    let list = lists::find(state, &asked.list_id)
        .filter(|list| visibility::shows(state, reader, || lists::record(list.clone())));
    let (list, clock) = (
        list.ok_or_else(lists::unknown)?,
        tasks::clock(state, &asked.list_id),
    );
    let cursor = (!asked.cursor.is_empty())
        .then(|| parse(&asked.cursor))
        .transpose()?;
    if cursor.is_some_and(|(had, began)| had.max(began) > clock.revision) {
        return Err(unavailable(reason!("list.behind")));
    }
    let anew = cursor.is_some_and(|(had, began)| had.max(began) < clock.forgotten);
    let (had, began) = cursor.filter(|_| !anew).unwrap_or((0, clock.revision));
    let limit = if asked.limit == 0 {
        CHANGES_MAX
    } else {
        asked.limit.min(CHANGES_MAX)
    };
    let row = |key: &[u8], id: &[u8]| {
        tasks::row(state, &list.id, &tables::decode::<String>(key, id))
            .expect("an indexed task is there")
    };
    let is_news = |one: &Promise| one.state() != PromiseState::Gone || one.revision > began;
    let revision = |one: &Promise| one.revision.to_string();
    let after = Some(keys::change(&list.id, had));
    let Page { rows, next } = page::filtered(
        state,
        &keys::changes(&list.id),
        after,
        limit as usize,
        row,
        is_news,
        revision,
    )
    .within_bytes(revision);
    let meta = tables::meta(state);
    Ok(PromiseChanges {
        height: meta.height,
        cursor: format!("{}.{began}", next.parse().unwrap_or(clock.revision)),
        more: !next.is_empty(),
        anew,
        promises: rows,
        scores: tables::rows(state, &keys::score(&list.id, &MemberId::NONE))
            .take(SCORES_MAX)
            .collect(),
        budget_sats: books::budget_sats(state, &list.site_id),
        today: lists::zone(state, &list).day(meta.time_ms).to_string(),
        list: Some(list),
    })
}
