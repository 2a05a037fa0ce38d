//! Tell which columns of numbers hold the amount and the balance, and which way the money went.
//!
//! A running balance is the proof. Without one, signs or a column of debit and credit may settle
//! it. Anything else is a guess, and is marked as one.

use std::cmp::Ordering;
use std::collections::BTreeMap;

use super::fields::{AMOUNT, CREDIT, DEBIT};
use super::grid::DECIMALS;

/// The columns that make up the amount, each with the name of its field.
pub(super) type Layout = Vec<(&'static str, usize)>;

/// The numbers of a table, with one entry for each booking in every list.
pub(super) struct Figures {
    /// The columns that hold numbers or nothing.
    pub(super) columns: BTreeMap<usize, Vec<Option<i64>>>,
    /// What a column of debit and credit says.
    pub(super) signs: Vec<Option<i64>>,
    /// How the day of the first booking compares with that of the last.
    pub(super) order: Ordering,
}

fn split(debit: usize, credit: usize) -> Layout {
    vec![(DEBIT.name, debit), (CREDIT.name, credit)]
}

impl Figures {
    fn values(&self, at: usize) -> impl Iterator<Item = i64> {
        let values = self.columns.get(&at).into_iter().flatten();
        values.map(|value| value.unwrap_or(0))
    }

    /// How many rows have an amount in this column.
    pub(super) fn count(&self, at: usize) -> usize {
        self.values(at).filter(|&value| value != 0).count()
    }

    fn has_minus(&self, at: usize) -> bool {
        self.values(at).any(|value| value < 0)
    }

    /// Whether signs or a column of debit and credit say which way each amount went.
    pub(super) fn is_directed(&self, at: usize) -> bool {
        self.has_minus(at) || self.signs.iter().all(Option::is_some)
    }

    fn is_nearly_all(&self, rows: usize) -> bool {
        rows > 0 && 4 * rows >= 3 * self.signs.len()
    }

    /// Whether the rows have their amounts in either of two columns, and never in both.
    pub(super) fn take_turns(&self, one: usize, other: usize) -> bool {
        let mut both = self.values(one).zip(self.values(other));
        both.all(|(one, other)| one == 0 || other == 0)
            && self.is_nearly_all(self.count(one) + self.count(other))
    }

    /// What each row adds to the balance.
    fn moves(&self, layout: &Layout) -> Vec<i64> {
        let mut moves = vec![0_i64; self.signs.len()];
        for &(field, at) in layout {
            let is_unsigned = field == AMOUNT.name && !self.has_minus(at);
            for ((sum, value), sign) in moves.iter_mut().zip(self.values(at)).zip(&self.signs) {
                *sum = sum.saturating_add(if field == DEBIT.name {
                    -value.abs()
                } else {
                    value * sign.filter(|_| is_unsigned).unwrap_or(1)
                });
            }
        }
        moves
    }

    /// How many changes of a balance the moves explain, and how many there are.
    fn explained(&self, moves: &[i64], balance: usize) -> (usize, usize) {
        let balances = self.columns.get(&balance).into_iter().flatten();
        let rows = moves.iter().copied().zip(balances.copied());
        let mut rows: Vec<_> = rows.collect();
        let oldest_first = self.order.is_le().then(|| explained(&rows));
        rows.reverse();
        let newest_first = self.order.is_ge().then(|| explained(&rows));
        oldest_first.max(newest_first).unwrap_or_default()
    }

    /// The count of changes that prove a layout, and the column of the balance that has them.
    pub(super) fn proof(&self, layout: &Layout, balances: &[usize]) -> Option<(usize, usize)> {
        let moves = self.moves(layout);
        let others = balances
            .iter()
            .filter(|&&at| layout.iter().all(|it| it.1 != at));
        let proof = |&at| {
            let (explained, all) = self.explained(&moves, at);
            (explained > 0 && 2 * explained >= all).then_some((explained, at))
        };
        others.filter_map(proof).max()
    }

    /// Whether a balance falls by an amount that nothing marks as going out.
    pub(super) fn lacks_signs(&self, amount: usize, balance: usize) -> bool {
        let (explained, all) = self.explained(&self.moves(&vec![(AMOUNT.name, amount)]), balance);
        let falls = self.moves(&vec![(DEBIT.name, amount)]);
        let unsaid = |(fall, sign): (&i64, &Option<i64>)| sign.map_or(*fall, |_| 0);
        let falls: Vec<_> = falls.iter().zip(&self.signs).map(unsaid).collect();
        !self.has_minus(amount) && explained < all && self.explained(&falls, balance).0 > 0
    }

    /// The layout that some of the `free` columns have, and whether it is certain.
    pub(super) fn layout(&self, free: &[usize], balances: &[usize]) -> Option<(Layout, bool)> {
        let is_filled = |at| self.count(at) > 0;
        let lefts = free.iter().copied();
        let lefts = lefts.filter(|&at| free.contains(&(at + 1)) && self.take_turns(at, at + 1));
        let (pairs, mut halves): (Vec<_>, Vec<_>) =
            lefts.partition(|&at| is_filled(at) && is_filled(at + 1));
        let is_single = |at: usize| {
            self.is_nearly_all(self.count(at))
                && !pairs.iter().any(|&left| left == at || left + 1 == at)
        };
        let singles: Vec<_> = free.iter().copied().filter(|&at| is_single(at)).collect();
        halves.retain(|&at| (at..at + 2).any(|at| is_single(at) && !self.is_directed(at)));
        let splits = pairs.iter().chain(&halves);
        let mut layouts: Vec<_> = splits
            .flat_map(|&at| [split(at, at + 1), split(at + 1, at)])
            .collect();
        for &at in &singles {
            layouts.push(vec![(AMOUNT.name, at)]);
            layouts.extend((!self.is_directed(at)).then(|| vec![(DEBIT.name, at)]));
        }
        if let Some(proven) = self.proven(layouts, balances) {
            return Some((proven, true));
        }
        // Beside other numbers, a column with signs may be the balance of an overdrawn account.
        let is_alone = |at: usize| {
            let is_near = |it: usize| it + 2 == at || it.abs_diff(at) == 1;
            singles.len() == 1 && !free.iter().any(|&it| is_near(it) && is_filled(it))
        };
        let is_mixed = |&at: &usize| self.has_minus(at) && self.values(at).any(|it| it > 0);
        let mixed: Vec<_> = singles.iter().copied().filter(is_mixed).collect();
        if let ([], &[at]) = (&pairs[..], &mixed[..]) {
            return Some((vec![(AMOUNT.name, at)], is_alone(at)));
        }
        Some(match (&pairs[..], &halves[..], &singles[..]) {
            (&[at], ..) => match (self.has_minus(at), self.has_minus(at + 1)) {
                (false, true) => (split(at + 1, at), self.values(at + 1).all(|it| it <= 0)),
                _ => (
                    split(at, at + 1),
                    !self.has_minus(at + 1) && self.values(at).all(|it| it <= 0),
                ),
            },
            // Between two empty columns it is taken as money out, which pays no invoice.
            ([], &[.., at], [_]) | ([], &[at, ..], _) => (split(at, at + 1), false),
            ([], [], &[at]) => (
                vec![(AMOUNT.name, at)],
                self.is_directed(at) && is_alone(at),
            ),
            _ => return None,
        })
    }

    /// The layout that a balance proves better than any that would give other amounts.
    fn proven(&self, layouts: Vec<Layout>, balances: &[usize]) -> Option<Layout> {
        let scored = |layout| Some((self.proof(&layout, balances)?.0, layout));
        let scored: Vec<_> = layouts.into_iter().filter_map(scored).collect();
        let most = scored.iter().map(|it| it.0).max()?;
        let mut best = scored.into_iter().filter(|it| it.0 == most).map(|it| it.1);
        let first = best.next()?;
        let moves = self.moves(&first);
        best.all(|other| self.moves(&other) == moves)
            .then_some(first)
    }
}

/// The same for moves and balances in the order of time. A balance may be given once a day, or be
/// repeated in each row of the day.
fn explained(rows: &[(i64, Option<i64>)]) -> (usize, usize) {
    let (mut explained, mut all, mut before, mut sum) = (0, 0, None, 0_i64);
    for run in rows.chunk_by(|one, next| one.1 == next.1) {
        sum = run.iter().fold(sum, |sum, row| sum.saturating_add(row.0));
        let Some(after) = run[0].1 else {
            continue;
        };
        if let Some(before) = before.replace(after) {
            // A column that counts the rows grows by one, like a balance beside a column of ones.
            let is_telling = sum != 0 && sum.unsigned_abs() != 10_u64.pow(DECIMALS);
            explained += usize::from(is_telling && after.checked_sub(before) == Some(sum));
            all += 1;
        }
        sum = 0;
    }
    (explained, all)
}
