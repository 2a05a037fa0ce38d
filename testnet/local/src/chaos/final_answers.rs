//! What the federation has said to be final: remembered outside of it, and
//! compared with what it says later.

use std::{collections::BTreeMap, time::Instant};

use dctrl_proto::v1::Receipt;
use prost::Message;

/// Contradictions that are kept as text; more are only counted.
const WRONG_MAX: usize = 50;

/// An action's id.
pub(super) type Id = [u8; 32];

/// What an action was to do.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Work {
    /// Put one unit into the slot that counts.
    Count,
    /// Something whose effect is not counted.
    Other,
}

/// One final answer.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct FinalAnswer {
    pub(super) work: Work,
    pub(super) height: u64,
    /// Encoded, as the node gave it.
    pub(super) receipt: Vec<u8>,
    /// Who gave it.
    pub(super) node: usize,
}

/// A sale that was paid on the chain.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Sale {
    pub(super) vend: String,
    pub(super) sats: u64,
}

/// Everything that was promised.
#[derive(Debug)]
pub(super) struct FinalAnswers {
    finals: BTreeMap<Id, FinalAnswer>,
    open: BTreeMap<Id, Work>,
    wrong: Vec<String>,
    wrong_count: usize,
    answered: Vec<Option<Instant>>,
    pub(super) sales: Vec<Sale>,
}

impl FinalAnswers {
    pub(super) fn new(nodes: usize) -> Self {
        Self {
            finals: BTreeMap::new(),
            open: BTreeMap::new(),
            wrong: Vec::new(),
            wrong_count: 0,
            answered: vec![None; nodes],
            sales: Vec::new(),
        }
    }

    /// An action goes out.
    pub(super) fn asks(&mut self, id: Id, work: Work) {
        if !self.finals.contains_key(&id) {
            self.open.insert(id, work);
        }
    }

    /// `node` says that an action is final with this receipt.
    pub(super) fn record_final(&mut self, id: Id, node: usize, receipt: &Receipt, now: Instant) {
        let work = self.open.remove(&id);
        if let Some(answered) = self.answered.get_mut(node) {
            *answered = Some(now);
        }
        let final_answer = FinalAnswer {
            work: work.unwrap_or(Work::Other),
            height: receipt.height,
            receipt: receipt.encode_to_vec(),
            node,
        };
        match self.finals.get(&id) {
            None => {
                self.finals.insert(id, final_answer);
            }
            Some(before) if before.receipt == final_answer.receipt => {}
            Some(before) => {
                let (first, action) = (before.node, hex::encode(id));
                self.wrong(format!(
                    "nodes {first} and {node} gave different final answers to action {action}"
                ));
            }
        }
    }

    /// Something that must never be.
    pub(super) fn wrong(&mut self, what: String) {
        self.wrong_count += 1;
        if self.wrong.len() < WRONG_MAX {
            self.wrong.push(what);
        }
    }

    /// What was wrong up to now, and how often.
    pub(super) fn wrongs(&self) -> (&[String], usize) {
        (&self.wrong, self.wrong_count)
    }

    /// Every final answer.
    pub(super) fn finals(&self) -> &BTreeMap<Id, FinalAnswer> {
        &self.finals
    }

    /// Actions whose answer is not known.
    pub(super) fn open(&self) -> Vec<Id> {
        self.open.keys().copied().collect()
    }

    /// Whether each node has answered since `then`.
    pub(super) fn all_answered_since(&self, then: Instant) -> bool {
        self.answered
            .iter()
            .all(|at| at.is_some_and(|at| at > then))
    }

    /// Nodes that have not.
    pub(super) fn silent_since(&self, then: Instant) -> Vec<usize> {
        let silent = |(_, at): &(usize, &Option<Instant>)| at.is_none_or(|at| at <= then);
        let answered = self.answered.iter().enumerate();
        answered.filter(silent).map(|(node, _)| node).collect()
    }
}

/// How one node's answers at the end compare with what was promised.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Comparison {
    /// Promised as final, and not known or not final.
    pub(super) lost: Vec<Id>,
    /// Known with another receipt.
    pub(super) changed: Vec<Id>,
}

/// Compares final answers with what a node says now: the encoded receipts of
/// the actions that it holds as final.
pub(super) fn compare(
    promised: &BTreeMap<Id, FinalAnswer>,
    found: &BTreeMap<Id, Vec<u8>>,
) -> Comparison {
    let mut comparison = Comparison::default();
    for (id, final_answer) in promised {
        match found.get(id) {
            None => comparison.lost.push(*id),
            Some(receipt) if *receipt != final_answer.receipt => comparison.changed.push(*id),
            Some(_) => {}
        }
    }
    comparison
}

/// Whether so many units in the counting slot mean that an action had more
/// than one effect, or none: `applied` took effect by their receipts. Gives
/// the difference.
pub(super) fn miscounted(applied: u64, received: u64) -> Option<i128> {
    let difference = i128::from(received) - i128::from(applied);
    (difference != 0).then_some(difference)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn receipt(height: u64) -> Receipt {
        Receipt {
            height,
            ..Receipt::default()
        }
    }

    fn promised() -> FinalAnswers {
        let mut final_answers = FinalAnswers::new(4);
        for action in 1..=3u8 {
            final_answers.asks([action; 32], Work::Count);
            final_answers.record_final([action; 32], 0, &receipt(action.into()), Instant::now());
        }
        final_answers
    }

    fn held(final_answers: &FinalAnswers) -> BTreeMap<Id, Vec<u8>> {
        let rows = final_answers.finals().iter();
        rows.map(|(id, final_answer)| (*id, final_answer.receipt.clone()))
            .collect()
    }

    #[test]
    fn a_node_that_holds_everything_unchanged_is_sound() {
        let final_answers = promised();
        let compared = compare(final_answers.finals(), &held(&final_answers));
        assert_eq!(compared, Comparison::default());
    }

    #[test]
    fn a_lost_final_action_is_found() {
        let final_answers = promised();
        let mut held = held(&final_answers);
        held.remove(&[2; 32]);
        assert_eq!(compare(final_answers.finals(), &held).lost, [[2; 32]]);
    }

    #[test]
    fn a_final_action_with_another_receipt_is_found() {
        let final_answers = promised();
        let mut held = held(&final_answers);
        held.insert([3; 32], receipt(9).encode_to_vec());
        assert_eq!(compare(final_answers.finals(), &held).changed, [[3; 32]]);
    }

    #[test]
    fn a_double_and_a_missing_effect_are_found() {
        assert_eq!(miscounted(7, 7), None);
        assert_eq!(miscounted(7, 8), Some(1));
        assert_eq!(miscounted(7, 6), Some(-1));
    }

    #[test]
    fn two_nodes_that_answer_differently_contradict_each_other() {
        let mut final_answers = promised();
        final_answers.record_final([1; 32], 2, &receipt(1), Instant::now());
        assert_eq!(final_answers.wrongs().1, 0);
        final_answers.record_final([1; 32], 2, &receipt(5), Instant::now());
        assert_eq!(final_answers.wrongs().1, 1);
    }

    #[test]
    fn an_action_is_open_until_it_is_answered_and_a_node_silent_until_it_answers() {
        let mut final_answers = FinalAnswers::new(2);
        let begun = Instant::now();
        final_answers.asks([1; 32], Work::Count);
        assert_eq!(final_answers.open(), [[1; 32]]);
        let later = begun + std::time::Duration::from_secs(1);
        final_answers.record_final([1; 32], 1, &receipt(1), later);
        assert!(final_answers.open().is_empty());
        assert_eq!(final_answers.silent_since(begun), [0]);
        assert!(!final_answers.all_answered_since(begun));
    }
}
