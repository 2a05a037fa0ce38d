//! Tells whether a step shows something that no recorded step has shown yet.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::v1::{BusBody, Refusal};
use prost::Message;

use super::player::Played;

/// How many wordings of one error code are kept for one action. Sentences quote their input,
/// so there is no natural end to them.
const WORDINGS_MAX: usize = 60;

#[derive(Default)]
pub(super) struct Novelty {
    effects: BTreeSet<String>,
    /// By action and error code.
    wordings: BTreeMap<(String, String), BTreeSet<String>>,
}

impl Novelty {
    /// Notes `effect`, and says whether it is new.
    pub(super) fn effect(&mut self, effect: String) -> bool {
        self.effects.insert(effect)
    }

    /// Notes a refusal of an action, and says whether its wording is new.
    pub(super) fn refusal(&mut self, action: &str, refusal: &Refusal) -> bool {
        let key = (action.to_owned(), refusal.rule.clone());
        let known = self.wordings.entry(key).or_default();
        let wording = format!("{} {}", wording(&refusal.field), wording(&refusal.message));
        known.len() < WORDINGS_MAX && known.insert(wording)
    }

    /// Notes a step's refusals, and which tables and events its first action goes with.
    /// Says whether any of that is new.
    pub(super) fn step(&mut self, played: &Played) -> bool {
        let mut is_new = false;
        for receipt in &played.receipts {
            if let Some(refusal) = &receipt.refusal {
                is_new |= self.refusal(&receipt.name, refusal);
            }
        }
        let action = played.receipts.first().map_or("", |one| &one.name);
        for effect in effects(played) {
            is_new |= self.effect(format!("{action} {effect}"));
        }
        is_new
    }
}

/// The tables that a step wrote to or deleted from, and the kinds of event that it emitted.
pub(super) fn effects(played: &Played) -> BTreeSet<String> {
    let mut effects = BTreeSet::new();
    if let Some(applied) = &played.applied {
        for (key, value) in &applied.changes {
            let table = key.split(|byte| *byte == b'/').next().unwrap();
            let sign = if value.is_some() { '+' } else { '-' };
            effects.insert(format!("{sign}{}", table.escape_ascii()));
        }
        for output in &applied.outputs {
            let event = BusBody::decode(output.as_slice()).unwrap().event;
            effects.insert(format!("{:?}", event.as_ref().map(std::mem::discriminant)));
        }
    }
    effects
}

/// A sentence without the values in it: what is quoted, has a digit, or is very long.
fn wording(sentence: &str) -> String {
    let unquoted = sentence.split('"').step_by(2);
    let words = unquoted.flat_map(|part| part.split([' ', '.', '[', ']']));
    let is_word = |word: &&str| {
        (1..30).contains(&word.len())
            && !word.contains(|c: char| c.is_ascii_digit() || !c.is_ascii())
    };
    words.filter(is_word).collect::<Vec<_>>().join(" ")
}
