//! Finds the opening balances in a member list that have not been booked yet.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::account::AMOUNT_MAX;
use dctrl_proto::currency::decimals;
use dctrl_proto::v1::{AccountOpen, AccountTerms, MemberId, SiteAccount};
use dctrl_ui::format::money;

use crate::members::Row;
use crate::numbers::{self, NumberError};
use crate::{bank, words};

/// The balances of a list.
#[derive(Debug, Default)]
pub struct Balances {
    terms: AccountTerms,
    by_line: BTreeMap<usize, i64>,
    /// Those whose account has an opening balance already.
    opened: BTreeSet<MemberId>,
}

impl Balances {
    /// Reads the column, and adds a fault to each row whose cell is no clear amount.
    #[must_use]
    pub fn read(rows: &mut [Row], terms: AccountTerms, accounts: &[SiteAccount]) -> Self {
        let mark = numbers::common_mark(rows.iter().map(|row| bank::money::split(&row.balance)[1]));
        let mut by_line = BTreeMap::new();
        // A spreadsheet's accounting format shows zero as a dash.
        let is_zero = |cell: &str| {
            cell.trim_matches(|it: char| it.is_whitespace() || "-–€$£".contains(it))
                .is_empty()
        };
        for row in rows.iter_mut().filter(|row| !is_zero(&row.balance)) {
            let fault = match bank::money::read(&row.balance, decimals(&terms.currency), mark) {
                Ok((_, named)) if !named.is_empty() && named != terms.currency => {
                    t!(
                        "balances-is-not-in",
                        cell = words::shown(&row.balance),
                        currency = terms.currency
                    )
                }
                Ok((amount, _)) if amount.unsigned_abs() > AMOUNT_MAX => {
                    NumberError::TooLarge.explain(&row.balance)
                }
                Ok((amount, _)) => {
                    by_line.extend((amount != 0).then_some((row.line, amount)));
                    continue;
                }
                Err(error) => error.explain(&row.balance),
            };
            row.faults.push(t!("balances-balance", fault = fault));
        }
        let opened = accounts
            .iter()
            .filter(|it| it.has_opening_balance)
            .map(|it| it.member_id.clone())
            .collect();
        Self {
            terms,
            by_line,
            opened,
        }
    }

    /// Says so if a row that is skipped has a balance.
    pub(super) fn skipped(&self, line: usize) -> Option<String> {
        let amount = money::amount(&self.terms.currency, *self.by_line.get(&line)?);
        Some(t!("balances-balance-of-is-not", amount = amount))
    }

    /// The action that books a row's balance, if there is any to book.
    pub(super) fn take(
        &mut self,
        line: usize,
        member_id: &MemberId,
        remarks: &mut Vec<String>,
    ) -> Option<AccountOpen> {
        let amount = self.by_line.remove(&line)?;
        let shown = money::amount(&self.terms.currency, amount);
        if !self.opened.insert(member_id.clone()) {
            remarks.push(t!("balances-has-opening-balance-already", amount = shown));
            return None;
        }
        remarks.push(t!("balances-opening-balance", amount = shown));
        Some(AccountOpen {
            site_id: self.terms.site_id.clone(),
            member_id: member_id.clone(),
            amount: amount.unsigned_abs(),
            owes: amount < 0,
            ..Default::default()
        })
    }
}
