//! Finds members' names and the numbers of their invoices inside a transfer's text.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::v1::MemberId;

use crate::folded;

/// The most words of a name or an invoice number.
const WORDS_MAX: usize = 5;
/// What follows so many words is no payer's own text any more.
const TEXT_WORDS_MAX: usize = 120;

/// Members by the words that stand for them.
#[derive(Default)]
pub(super) struct Mentions {
    names: BTreeMap<String, BTreeSet<MemberId>>,
    invoices: BTreeMap<String, MemberId>,
}

/// Calls `visit` with each run of neighbouring words.
fn runs(text: &str, mut visit: impl FnMut(&[&str])) {
    let text = folded(text);
    let words = Vec::from_iter(text.split(' ').take(TEXT_WORDS_MAX));
    (1..=WORDS_MAX).for_each(|count| words.windows(count).for_each(&mut visit));
}

impl Mentions {
    /// A single word would be found in too many texts.
    pub(super) fn add_name(&mut self, name_key: String, id: &MemberId) {
        if name_key.contains(' ') {
            self.names.entry(name_key).or_default().insert(id.clone());
        }
    }

    pub(super) fn add_invoice(&mut self, number: &str, id: &MemberId) {
        let number = folded(number);
        // Without its hyphen, a number of digits alone could be a date.
        if number.contains(char::is_alphabetic) {
            self.invoices.insert(number.replace(' ', ""), id.clone());
        } else if !number.is_empty() {
            self.invoices.insert(number, id.clone());
        }
    }

    /// The members whose whole name is in the text, and who have no namesake.
    pub(super) fn named_in(&self, text: &str) -> BTreeSet<MemberId> {
        let mut found = BTreeSet::new();
        runs(text, |words| {
            if words.len() > 1 && !words.iter().any(|word| crate::words::has_digit(word)) {
                let mut words = words.to_vec();
                words.sort_unstable();
                let only = self
                    .names
                    .get(&words.join(" "))
                    .filter(|all| all.len() == 1);
                found.extend(only.into_iter().flatten().cloned());
            }
        });
        found
    }

    /// The members whose open invoices the text names.
    pub(super) fn billed_in(&self, text: &str) -> BTreeSet<MemberId> {
        let mut found = BTreeSet::new();
        runs(text, |words| {
            if words
                .last()
                .is_some_and(|last| crate::words::has_digit(last))
            {
                let forms = [words.concat(), words.join(" ")];
                found.extend(forms.iter().filter_map(|it| self.invoices.get(it)).cloned());
            }
        });
        found
    }
}
