//! Whether the sites' balances and members' accounts follow from the entries.

use std::collections::BTreeMap;

use dctrl_proto::account::named;
use dctrl_proto::v1::{SiteAccount, SiteEntry};

use super::{journal, keys};
use crate::StateRead;
use crate::core::audit::Findings;
use crate::core::tables;

pub(super) fn full(state: &dyn StateRead, found: &mut Findings) {
    let mut balances = BTreeMap::<Vec<u8>, i64>::new();
    for entry in tables::rows::<SiteEntry>(state, keys::ENTRIES) {
        found.expect(entry.debit("") == 0, || {
            format!(
                "Entry {} of {} does not balance.",
                entry.number, entry.site_id
            )
        });
        for posting in &entry.postings {
            let sum = balances
                .entry(keys::balance(
                    &entry.site_id,
                    &entry.currency,
                    &posting.account,
                ))
                .or_default();
            *sum = sum.saturating_add(posting.amount).max(-i64::MAX);
        }
    }
    let stored = tables::walk(state, keys::BALANCES).map(|(key, value)| {
        let balance: i64 = tables::decode(&key, &value);
        (key, balance)
    });
    found.expect(stored.eq(balances), || {
        "The sites' balances do not follow from their entries.".to_owned()
    });
    for it in tables::rows::<SiteAccount>(state, keys::ACCOUNTS) {
        let booked = journal::PERSONAL.map(|kind| {
            -journal::balance(
                state,
                &it.site_id,
                &it.currency,
                &named(kind, &it.member_id),
            )
        });
        found.expect(booked == [it.balance, it.deposits, it.shares], || {
            format!(
                "The account of {} at {} differs from the books.",
                it.member_id, it.site_id
            )
        });
    }
}
