//! Reads of tabs, top-ups and refunds.

use dctrl_proto::v1::{Member, MemberId, Refund, Refusal, TabView, TopUp};

use crate::StateRead;
use crate::core::audience::{self, Reader};
use crate::core::page::{Page, kept_by_id};
use crate::core::refuse::not_found;
use crate::identity::{members, visibility};
use crate::money::tabs::{self, keys, records};

/// One member's tab.
///
/// # Errors
/// NOTFOUND if there is no such member.
pub fn tab(state: &dyn StateRead, member_id: &MemberId) -> Result<TabView, Refusal> {
    members::find(state, member_id)
        .map(|member| tabs::view(state, &member.id))
        .ok_or_else(|| not_found(reason!("member/unknown", id = member_id)))
}

/// Checks that the reader may see a member's tab, without revealing whether it exists.
///
/// # Errors
/// UNAUTH for strangers, DENIED for the others.
pub fn require_tab(
    state: &dyn StateRead,
    reader: &Reader,
    member_id: &MemberId,
) -> Result<(), Refusal> {
    if visibility::shows(state, reader, || records::tab(tabs::view(state, member_id))) {
        return Ok(());
    }
    audience::require_officer(reader)
}

/// The tabs of the members that `reader` may see, by id.
#[must_use]
pub fn tabs(state: &dyn StateRead, reader: &Reader, limit: usize, after: &str) -> Page<TabView> {
    let page = match reader {
        // An API key can name tabs, but not the members' records.
        Reader::Program(_) => {
            let shown = |row: &Member| require_tab(state, reader, &row.id).is_ok();
            let id = |row: &Member| row.id.to_string();
            kept_by_id(state, members::keys::MEMBERS, limit, after, shown, id)
        }
        _ => members::query::members(state, reader, limit, after),
    };
    let view = |member: Member| tabs::view(state, &member.id);
    Page {
        rows: page.rows.into_iter().map(view).collect(),
        next: page.next,
    }
}

/// The top-up record of an address, which says whose tab its payments go to.
#[must_use]
pub fn top_up(state: &dyn StateRead, address_index: u32) -> Option<TopUp> {
    tabs::top_up(state, address_index)
}

/// The refunds that `reader` may see, by id.
#[must_use]
pub fn refunds(state: &dyn StateRead, reader: &Reader, limit: usize, after: &str) -> Page<Refund> {
    let shown = |row: &Refund| visibility::shows(state, reader, || records::refund(row.clone()));
    let id = |row: &Refund| row.id.clone();
    kept_by_id(state, keys::REFUNDS, limit, after, shown, id)
}
