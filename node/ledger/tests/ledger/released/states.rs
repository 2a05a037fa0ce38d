//! States that released programs have made under protocol versions that are no longer executed.

use std::sync::LazyLock;

use dctrl_ledger::{ChangeSet, MemoryState};
use prost::Message;

use super::format::{inflate, path};

/// States of versions 0 to 2, which cover every table of each, and all that their migrations write.
pub(crate) static OLD: LazyLock<States> = LazyLock::new(|| States::read("old-states"));

/// The states with which the histories of `rules-3` that began under an older version have arrived.
pub(crate) static STARTS: LazyLock<States> = LazyLock::new(|| States::read("rules-3.starts"));

/// A file of states, which share their rows.
#[derive(Message)]
pub(crate) struct States {
    #[prost(message, repeated, tag = "1")]
    rows: Vec<Row>,
    #[prost(message, repeated, tag = "2")]
    pub(crate) all: Vec<State>,
}

#[derive(Message)]
struct Row {
    #[prost(bytes = "vec", tag = "1")]
    key: Vec<u8>,
    #[prost(bytes = "vec", tag = "2")]
    value: Vec<u8>,
}

/// One state. A list of rows gives the distance of each from the one before it in the file.
#[derive(Message)]
pub(crate) struct State {
    /// What it is an example of, or the test that made it.
    #[prost(string, tag = "1")]
    pub(crate) name: String,
    /// For a start, the position of the recorded step that results in it.
    #[prost(uint64, tag = "2")]
    pub(crate) step: u64,
    #[prost(uint32, repeated, tag = "3")]
    pub(crate) rows: Vec<u32>,
    /// For an old state, its rows after release 0.4.0 has applied four empty blocks of version 3.
    #[prost(uint32, repeated, tag = "4")]
    pub(crate) upgraded: Vec<u32>,
}

impl States {
    fn read(name: &str) -> Self {
        Self::decode(inflate(&path(name)).as_slice()).unwrap()
    }

    pub(crate) fn rows(&self, list: &[u32]) -> ChangeSet {
        let mut at = 0;
        let row = |distance: &u32| {
            at += *distance as usize;
            (self.rows[at].key.clone(), Some(self.rows[at].value.clone()))
        };
        list.iter().map(row).collect()
    }

    pub(crate) fn load(&self, stored: &State) -> MemoryState {
        let mut state = MemoryState::default();
        state.apply(&self.rows(&stored.rows));
        state
    }

    pub(crate) fn named(&self, name: &str) -> MemoryState {
        self.load(self.all.iter().find(|it| it.name == name).expect(name))
    }
}
