//! Finds the households in a list, so that each is billed once.

use std::{
    borrow::Cow,
    collections::{BTreeMap, BTreeSet},
};

use dctrl_proto::calendar::Day;

use super::has_payer;
use crate::{folded, members::Row, words::key};

/// What the rows of one household share: the list's own mark, or else a family plan and a home.
fn mark(row: &Row) -> Option<String> {
    if !row.household.is_empty() {
        return Some(row.household.clone());
    }
    let (plan, name) = (key(&row.plan), folded(&row.name));
    let is_shared = [
        "famil",
        "household",
        "haushalt",
        "couple",
        "ehepaar",
        "gezin",
    ]
    .iter()
    .any(|it| plan.contains(it));
    let last_name = if row.name.contains(',') {
        name.split(' ').next()
    } else {
        name.rsplit(' ').next()
    };
    let home = [&row.address, &row.iban, last_name?]
        .into_iter()
        .find(|it| !it.is_empty())?;
    is_shared.then(|| format!("{plan} {}", key(home)))
}

/// The rows, with a payer for each further member of a household. `is_new` keeps the guess from
/// changing anybody who is a member already.
pub(super) fn with_payers(
    rows: &[Row],
    today: Day,
    is_new: impl Fn(&Row) -> bool,
) -> Vec<Cow<'_, Row>> {
    let mut households = BTreeMap::<String, Vec<usize>>::new();
    // A household can also be named by the email address of one of its members.
    let named = BTreeSet::from_iter(
        rows.iter()
            .map(|row| &row.household)
            .filter(|it| it.contains('@')),
    );
    let mut by_mail = BTreeMap::new();
    for (at, row) in rows.iter().enumerate() {
        let mail = row.mail.to_lowercase();
        if named.contains(&mail) {
            by_mail.entry(mail).or_insert(at);
        }
    }
    for (at, row) in rows.iter().enumerate() {
        let is_free = row.payer.is_empty() && row.id.is_empty() && !row.is_gone(today);
        let is_named = by_mail.get(&row.mail.to_lowercase()) == Some(&at);
        let head = by_mail
            .get(&row.household)
            .map(|at| &rows[*at])
            .or(is_named.then_some(row));
        let mark = match head {
            Some(head) if head.household.is_empty() => Some(head.mail.to_lowercase()),
            _ => mark(head.unwrap_or(row)),
        };
        if let Some(mark) = mark.filter(|_| is_free) {
            households.entry(mark).or_default().push(at);
        }
    }
    let mut all = Vec::from_iter(rows.iter().map(Cow::Borrowed));
    for (mark, mut members) in households {
        members.sort_by_key(|at| {
            let row = &rows[*at];
            let is_minor = row
                .born_on
                .is_some_and(|day| Day(day).plus_months(18 * 12) > today);
            (
                !row.heads_household,
                is_minor,
                !row.mail.eq_ignore_ascii_case(&mark),
                row.iban.is_empty(),
            )
        });
        let head = &rows[members[0]];
        for &at in members[1..].iter().filter(|at| is_new(&rows[**at])) {
            let row = all[at].to_mut();
            row.payer.clone_from(if head.number.is_empty() {
                &head.name
            } else {
                &head.number
            });
            row.unpaid_from = row.unpaid_from.or(head.unpaid_from);
            if row.household.is_empty() && has_payer(row) {
                row.remarks.push(t!("move-in-household-guessed"));
            }
        }
    }
    all
}
