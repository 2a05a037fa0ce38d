//! What a run is given, and what comes of it.

use std::collections::BTreeMap;

/// What `number` returns. One that is not given is 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Number {
    /// In satoshi or minor units.
    ListPrice = 0,
    /// In the slot; for an alert, in the machine.
    Stock = 1,
    /// Likewise.
    Capacity = 2,
    /// Of the machine.
    EmptySlots = 3,
    /// 1 for Monday.
    Weekday = 4,
    /// 0 to 23.
    Hour = 5,
    /// As 20261231.
    Date = 6,
    /// By this member.
    Bought = 7,
}

/// What `text` returns. One that is not given is empty.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Text {
    /// Its id.
    Product = 0,
    /// Of the list price; empty for satoshi.
    Currency = 1,
    /// Its id.
    Machine = 2,
    /// Its name.
    Slot = 3,
}

/// Gets a URL, for a run off-chain.
pub type Ask = Box<dyn FnMut(&str) -> Option<Vec<u8>>>;

/// All that a run can know.
#[derive(Clone, Debug, Default)]
pub struct World {
    /// For `number`.
    pub numbers: BTreeMap<Number, i64>,
    /// For `text`.
    pub texts: BTreeMap<Text, String>,
    /// For `reading`: the machine's sensors.
    pub readings: BTreeMap<String, i64>,
    /// For `recall`.
    pub memos: BTreeMap<String, i64>,
}

/// Of a run that has ended by itself.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outcome {
    /// What the entry returned.
    pub answer: i64,
    /// What it said last; one line.
    pub words: String,
    /// What it wishes to be remembered.
    pub memos: BTreeMap<String, i64>,
}
