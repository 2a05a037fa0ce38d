//! Typed reading of the state's tables.
//!
//! Values are encoded messages that this crate wrote. One that does not
//! decode means a damaged disk, and the process stops rather than guess.

use dctrl_proto::v1::{Genesis, LedgerMeta, Refusal};
use prost::Message;

use crate::StateRead;
use crate::core::keys;

/// Rows per step of a walk over a whole table.
const WALK_ROWS: usize = 256;

/// The message at `key`.
pub(crate) fn read<M: Message + Default>(state: &dyn StateRead, key: &[u8]) -> Option<M> {
    state.get(key).map(|value| decode(key, &value))
}

/// The message at a key that a scan has led to, or one that can be very large. It costs as much as a scanned row.
pub(crate) fn read_listed<M: Message + Default>(state: &dyn StateRead, key: &[u8]) -> Option<M> {
    state.get_listed(key).map(|value| decode(key, &value))
}

/// The messages at keys that must be there, read in steps. Keys in ascending order are read fastest.
pub(crate) fn read_all<M: Message + Default>(
    state: &dyn StateRead,
    mut keys: impl Iterator<Item = Vec<u8>>,
) -> impl Iterator<Item = M> {
    let step = move || {
        let keys = Vec::from_iter(keys.by_ref().take(WALK_ROWS));
        let values = state.get_all(&Vec::from_iter(keys.iter().map(Vec::as_slice)));
        (!keys.is_empty()).then(|| keys.into_iter().zip(values))
    };
    let rows = std::iter::from_fn(step).flatten();
    rows.map(|(key, value)| decode(&key, &value.expect("a row that another names is there")))
}

/// Decodes a value of the state.
pub(crate) fn decode<M: Message + Default>(key: &[u8], value: &[u8]) -> M {
    match M::decode(value) {
        Ok(message) => message,
        Err(error) => panic!("state value at {} is damaged: {error}", key.escape_ascii()),
    }
}

/// All entries of a table, ascending, read in steps.
pub(crate) fn walk<'s>(
    state: &'s dyn StateRead,
    prefix: &'s [u8],
) -> impl Iterator<Item = (Vec<u8>, Vec<u8>)> + 's {
    walk_after(state, prefix, None)
}

/// Those of [`walk`] whose keys are greater than `after`.
pub(crate) fn walk_after<'s>(
    state: &'s dyn StateRead,
    prefix: impl AsRef<[u8]> + 's,
    mut after: Option<Vec<u8>>,
) -> impl Iterator<Item = (Vec<u8>, Vec<u8>)> + 's {
    let mut done = false;
    std::iter::from_fn(move || {
        if done {
            return None;
        }
        let page = state.scan(prefix.as_ref(), after.as_deref(), WALK_ROWS);
        done = page.len() < WALK_ROWS;
        after = page.last().map(|(key, _)| key.clone());
        Some(page)
    })
    .flatten()
}

/// All rows of a table, ascending.
pub(crate) fn rows<'s, M: Message + Default>(
    state: &'s dyn StateRead,
    prefix: &'s [u8],
) -> impl Iterator<Item = M> + 's {
    walk(state, prefix).map(|(key, value)| decode(&key, &value))
}

/// The entries of a table whose value has this text anywhere in it. Looking for it is much faster
/// than decoding.
pub(crate) fn mentioning<'s>(
    state: &'s dyn StateRead,
    prefix: &'s [u8],
    text: &'s str,
) -> impl Iterator<Item = (Vec<u8>, Vec<u8>)> + 's {
    let finder = memchr::memmem::Finder::new(text);
    walk(state, prefix).filter(move |(_, value)| finder.find(value).is_some())
}

/// The rows under `prefix` whose keys are greater than `after`, ascending.
pub(crate) fn rows_after<M: Message + Default>(
    state: &dyn StateRead,
    prefix: Vec<u8>,
    after: Vec<u8>,
) -> impl Iterator<Item = M> {
    walk_after(state, prefix, Some(after)).map(|(key, value)| decode(&key, &value))
}

pub(crate) fn meta(state: &dyn StateRead) -> LedgerMeta {
    read(state, keys::META).expect("a state begins with its genesis")
}

pub(crate) fn genesis(state: &dyn StateRead) -> Genesis {
    read(state, keys::GENESIS).expect("a state begins with its genesis")
}

/// A row that another row names, so that it must be there.
pub(crate) fn must<T>(row: Result<T, Refusal>) -> T {
    match row {
        Ok(row) => row,
        Err(refusal) => panic!("a row that the state refers to is missing: {refusal}"),
    }
}
