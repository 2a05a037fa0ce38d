//! Keys of accounts and of the journal.

use crate::core::keys::text;

pub(crate) const ACCOUNTS: &[u8] = b"account/";
pub(crate) const JOURNAL: &[u8] = b"journal/";

/// Where all of its rows are.
pub(crate) const TABLES: &[&[u8]] = &[ACCOUNTS, JOURNAL];

pub(crate) fn account(name: &str) -> Vec<u8> {
    text(ACCOUNTS, name)
}

/// The name in a key of [`account`].
pub(crate) fn parse_account(key: &[u8]) -> &str {
    std::str::from_utf8(&key[ACCOUNTS.len()..]).expect("an account's name is text")
}

pub(crate) fn journal(number: u64) -> Vec<u8> {
    [JOURNAL, &number.to_be_bytes()].concat()
}
