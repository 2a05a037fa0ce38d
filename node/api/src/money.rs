//! Tabs, held credit, refunds and the journal.

use dctrl_ledger::{
    audience::{self, Reader},
    query,
};
use dctrl_proto::v1::{
    GetTabRequest, JournalList, RefundList, Refusal, RefusalCode, TabList, TabReply, VendList,
};
use dctrl_store::Snapshot;

use crate::{page::Page, read::ReadError};

pub(crate) fn tab(
    snapshot: &Snapshot<'_>,
    reader: &Reader,
    request: &GetTabRequest,
) -> Result<TabReply, ReadError> {
    let GetTabRequest {
        member_id,
        entries,
        before,
    } = request;
    query::require_tab(snapshot, reader, member_id)?;
    // A statement also shows what the member has done at other sites, so it is not for staff.
    if *entries > 0 {
        audience::require_self(reader, member_id)?;
    }
    Ok(TabReply {
        pending_sats: query::pending_top_ups(snapshot, member_id),
        entries: query::tab_statement(snapshot, member_id, *entries as usize, *before),
        height: snapshot.height()?,
        tab: Some(query::tab(snapshot, member_id)?),
        lightning_sats_max: query::top_up_sats_max(snapshot),
        invoice: query::last_top_up(snapshot, member_id),
        unbacked_sats: query::unbacked_sats(snapshot, member_id),
    })
}

pub(crate) fn tabs(
    snapshot: &Snapshot<'_>,
    reader: &Reader,
    page: &Page,
) -> Result<TabList, ReadError> {
    let found = query::tabs(snapshot, reader, page.limit, &page.after);
    Ok(TabList {
        height: snapshot.height()?,
        tabs: found.rows,
        next: found.next,
    })
}

pub(crate) fn uncertain(
    snapshot: &Snapshot<'_>,
    reader: &Reader,
    page: &Page,
) -> Result<VendList, ReadError> {
    let found = query::uncertain(snapshot, reader, page.limit, &page.after, &page.machine_id);
    Ok(VendList {
        height: snapshot.height()?,
        vends: found.rows,
        next: found.next,
    })
}

pub(crate) fn refunds(
    snapshot: &Snapshot<'_>,
    reader: &Reader,
    page: &Page,
) -> Result<RefundList, ReadError> {
    let found = query::refunds(snapshot, reader, page.limit, &page.after);
    Ok(RefundList {
        height: snapshot.height()?,
        refunds: found.rows,
        next: found.next,
    })
}

/// The cursor is the number of the last entry.
pub(crate) fn journal(snapshot: &Snapshot<'_>, page: &Page) -> Result<JournalList, ReadError> {
    let after = match page.after.as_str() {
        "" => 0,
        text => text.parse().map_err(|_| {
            let message = "The cursor is not from this list.";
            Refusal::field(RefusalCode::Invalid, "list.cursor", "after", message)
        })?,
    };
    let entries = query::journal(snapshot, page.limit, after);
    let last = query::meta(snapshot).next_journal_number - 1;
    let next = entries
        .last()
        .filter(|entry| entry.number < last)
        .map(|entry| entry.number.to_string())
        .unwrap_or_default();
    Ok(JournalList {
        height: snapshot.height()?,
        entries,
        next,
    })
}
