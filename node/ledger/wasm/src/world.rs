//! The inputs and outputs of a run.

use std::collections::BTreeMap;

/// What `number` returns. One that is not given is 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Number {
    /// The list price, in satoshi or minor units.
    ListPrice = 0,
    /// The items in the slot or, for an alert, in the machine.
    Stock = 1,
    /// The capacity of the slot or, for an alert, of the machine.
    Capacity = 2,
    /// The number of empty slots in the machine.
    EmptySlots = 3,
    /// 1 for Monday.
    Weekday = 4,
    /// 0 to 23.
    Hour = 5,
    /// The date as a number, such as 20261231.
    Date = 6,
    /// How many this member has bought.
    Bought = 7,
}

/// What `text` returns. One that is not given is empty.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Text {
    /// The product's id.
    Product = 0,
    /// The list price's currency. Empty for satoshi.
    Currency = 1,
    /// The machine's id.
    Machine = 2,
    /// The slot's name.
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

/// The result of a run that finished normally.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outcome {
    /// What the entry returned.
    pub answer: i64,
    /// The program's last message, on one line.
    pub words: String,
    /// The values that the program wants to store.
    pub memos: BTreeMap<String, i64>,
}
