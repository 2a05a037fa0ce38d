//! Reads of the books.

use dctrl_proto::v1::{Account, JournalEntry, Refusal};

use crate::StateRead;
use crate::core::audience::{self, Reader};
use crate::core::page::page_rows;
use crate::core::tables;
use crate::money::books::keys;

/// The accounts whose name starts with `prefix`. All balances together are 0.
#[must_use]
pub fn balances(state: &dyn StateRead, prefix: &str) -> Vec<Account> {
    tables::rows(state, &keys::account(prefix)).collect()
}

/// Journal entries by number, after the one numbered `after`.
#[must_use]
pub fn journal(state: &dyn StateRead, limit: usize, after: u64) -> Vec<JournalEntry> {
    let after = keys::journal(after);
    state
        .scan(keys::JOURNAL, Some(&after), page_rows(limit))
        .iter()
        .map(|(key, value)| tables::decode(key, value))
        .collect()
}

/// The accounts of a tab are shown like the tab, and all others to officers.
pub(super) fn require_account(
    state: &dyn StateRead,
    reader: &Reader,
    name: &str,
) -> Result<(), Refusal> {
    let debtor = name
        .strip_prefix(super::DEBTS)
        .and_then(|rest| rest.strip_prefix("tab:"));
    match name.strip_prefix(super::TABS).or(debtor) {
        Some(member_id) => crate::money::tabs::query::require_tab(state, reader, &member_id.into()),
        None => audience::require_officer(reader),
    }
}

/// The whole journal, the oldest entry first.
pub fn entries(state: &dyn StateRead) -> impl Iterator<Item = JournalEntry> {
    tables::rows(state, keys::JOURNAL)
}
