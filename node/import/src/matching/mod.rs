//! Matches imported rows to a club's records.
//!
//! Every row gets an [`Outcome`] to show to the person who imports. A row that changes something
//! also gets an action, which the caller signs and submits.
//!
//! - [`members`] matches the rows of a member list to existing members.
//! - [`fobs`] finds the key fobs in a member list that have not been handed out yet.
//! - [`balances`] finds the opening balances in a member list.
//! - [`undo`] takes the import of a member list back.
//! - [`transfers`] matches bank transfers to members and their open invoices.

pub mod balances;
mod details;
mod directory;
pub mod fobs;
pub mod members;
pub mod transfers;
pub mod undo;

use std::collections::BTreeSet;

use dctrl_proto::v1::MemberId;
use serde::Serialize;

use crate::folded;

/// What importing a row does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Effect {
    /// It adds a member.
    Add,
    /// It changes a member.
    Change,
    /// It records a payment.
    Pay,
    /// It needs no action.
    Nothing,
    /// A person has to decide.
    Unclear,
    /// It is invalid.
    Cannot,
}

/// The result for one row. Its JSON form is part of the output of `dctrl --json`.
#[derive(Clone, Debug, Serialize)]
pub struct Outcome {
    /// The row's line in the file.
    pub line: usize,
    /// What the row does.
    #[serde(rename = "does")]
    pub effect: Effect,
    /// The member that the row belongs to. Empty if none was found.
    pub member_id: MemberId,
    /// The details or the reason, for people.
    #[serde(rename = "what")]
    pub description: String,
    /// The same without the name, date, amount and text that the row itself has.
    #[serde(skip)]
    pub reason: String,
}

impl Outcome {
    fn new(line: usize, effect: Effect, member_id: MemberId, name: &str, reason: String) -> Self {
        Self {
            line,
            effect,
            member_id,
            description: crate::words::joined([name, &reason], ": "),
            reason,
        }
    }
}

/// Turns the names of groups into sorted ids: `Große Werkstatt` becomes `grosse-werkstatt`.
#[must_use]
pub fn group_ids(names: &[String]) -> Vec<String> {
    let ids = names
        .iter()
        .map(|name| folded(name).replace(|sign: char| !sign.is_alphanumeric(), "-"));
    ids.filter(|id| !id.is_empty())
        .collect::<BTreeSet<_>>()
        .into_iter()
        .collect()
}

/// The form in which names are compared. `Müller, Jörg` and `JOERG MUELLER` have the same key.
#[must_use]
pub fn name_key(name: &str) -> String {
    let name = folded(name);
    let mut words: Vec<&str> = name
        .split(|sign: char| !sign.is_alphanumeric())
        .filter(|word| !word.is_empty())
        .collect();
    words.sort_unstable();
    words.join(" ")
}
