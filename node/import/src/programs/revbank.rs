//! Reads revbank's files `accounts` and `products`. They have no headers, and spaces part their columns.

use std::collections::BTreeMap;

use super::{Converted, cents};
use crate::numbers;
use crate::words::mentions;

/// How many add-ons one product can have in all. That also ends a circle of them.
const ADD_ONS_MAX: usize = 16;

fn amount(text: &str) -> Option<i64> {
    let digits = text.strip_prefix(['+', '-']).unwrap_or(text);
    let is_plain = digits
        .bytes()
        .all(|byte| byte.is_ascii_digit() || byte == b'.');
    let units = i32::try_from(
        numbers::units(digits, 2, Some('.'))
            .ok()
            .filter(|_| is_plain)?,
    )
    .ok()?;
    Some(i64::from(if text.starts_with('-') {
        -units
    } else {
        units
    }))
}

fn lines(text: &str) -> impl Iterator<Item = (&str, usize)> {
    text.lines()
        .map(str::trim)
        .zip(1..)
        .filter(|(line, _)| !line.is_empty() && !line.starts_with('#'))
}

pub(super) fn accounts(text: &str) -> Option<Converted> {
    let mut table = Converted {
        has_accounts: true,
        ..Converted::new("name,balance")
    };
    for (at, (line, number)) in lines(text).enumerate() {
        let mut words = line.split_whitespace();
        let (name, balance) = (words.next()?, words.next().unwrap_or("?"));
        let is_barred = balance.starts_with('!');
        let has_only_times = words.all(|word| word.contains(':'));
        if at == 0
            && !is_barred
            && !(balance.contains('.') && amount(balance).is_some() && has_only_times)
        {
            return None;
        }
        // These are the bar's own accounts, and names that must not be used.
        if !name.starts_with(['+', '-', '*']) && !is_barred {
            table.add(number, &[name, balance]);
        }
    }
    (!table.lines.is_empty()).then_some(table)
}

/// Splits a line at spaces, except within quotes and after a backslash.
fn words(line: &str) -> Vec<String> {
    let (mut all, mut word, mut quote) = (Vec::new(), String::new(), None);
    let mut signs = line.chars();
    while let Some(sign) = signs.next() {
        match sign {
            '\\' => word.extend(signs.next()),
            '"' | '\'' if quote.is_none() && word.is_empty() => quote = Some(sign),
            _ if quote == Some(sign) => quote = None,
            _ if sign.is_whitespace() && quote.is_none() => all.push(std::mem::take(&mut word)),
            _ => word.push(sign),
        }
    }
    all.into_iter()
        .chain([word])
        .filter(|word| !word.is_empty())
        .collect()
}

struct Product {
    line: usize,
    ids: String,
    price: String,
    /// Where the money is booked. Empty for sales.
    account: String,
    name: String,
    add_ons: Vec<String>,
}

impl Product {
    fn read(text: &str, line: usize) -> Self {
        let mut words = words(text).into_iter();
        let [ids, price, first] = [(); 3].map(|()| words.next().unwrap_or_default());
        let (price, account) = price.split_once('@').unwrap_or((&price, ""));
        // Older files have no quotes around a name.
        let (add_ons, rest): (Vec<_>, Vec<_>) = words
            .filter(|it| !it.starts_with('#'))
            .partition(|it| it.len() > 1 && it.starts_with('+'));
        Self {
            line,
            ids,
            price: price.to_owned(),
            account: account.replace("+sales/products", ""),
            name: [vec![first], rest].concat().join(" "),
            add_ons,
        }
    }

    /// The price with all add-ons, and apart from it the bottle deposit.
    fn total(&self, by_id: &BTreeMap<&str, &Self>) -> Option<[i64; 2]> {
        let (mut by_account, mut sums) = (BTreeMap::<&str, i64>::new(), [0; 2]);
        let mut open = std::collections::VecDeque::from([self]);
        for at in 0..=ADD_ONS_MAX {
            let Some(part) = open.pop_front() else {
                return Some(sums);
            };
            let so_far = by_account.entry(&part.account).or_default();
            let units = match part.price.strip_suffix('%') {
                Some(percent) => so_far.checked_mul(amount(percent)?)? / 10_000,
                None => amount(&part.price)?,
            };
            *so_far += units;
            let is_deposit = at > 0
                && mentions(
                    &format!("{:.60} {:.60}", part.account, part.name),
                    "deposit pfand statiegeld consigne",
                );
            sums[usize::from(is_deposit)] += units;
            for id in part.add_ons.iter().take(ADD_ONS_MAX) {
                open.push_back(by_id.get(&**id).or(by_id.get(&id[1..]))?);
            }
        }
        None
    }
}

pub(super) fn products(text: &str) -> Option<Converted> {
    let mut all = lines(text)
        .take(crate::records::ROWS_MAX + 1)
        .map(|(text, line)| Product::read(text, line))
        .peekable();
    all.peek().filter(|it| {
        it.price.contains(['.', '%']) && amount(it.price.trim_end_matches('%')).is_some()
    })?;
    let all = Vec::from_iter(all);
    // Of two lines with one id, the last counts.
    let by_id = BTreeMap::from_iter(
        all.iter()
            .flat_map(|it| it.ids.split(',').map(move |id| (id, it))),
    );
    let mut table = Converted::new("name,price,deposit,barcode");
    for it in &all {
        let ids = Vec::from_iter(
            it.ids
                .split(',')
                .filter(|id| !id.starts_with('+') && by_id[id].line == it.line),
        );
        if !ids.is_empty() {
            let unclear = || {
                [
                    format!("{} {}?", it.price, it.add_ons.join(" ")),
                    String::new(),
                ]
            };
            let [price, deposit] = it
                .total(&by_id)
                .map_or_else(unclear, |sums| sums.map(cents));
            let barcodes = ids
                .into_iter()
                .filter(|id| id.len() >= 8 && id.bytes().all(|byte| byte.is_ascii_digit()));
            table.add(
                it.line,
                &[
                    &it.name,
                    &price,
                    &deposit,
                    &Vec::from_iter(barcodes).join(" "),
                ],
            );
        }
    }
    Some(table)
}
