//! What stands in which column.

use std::collections::BTreeMap;

use dctrl_proto::v1::{JournalEntry, Payment, Payout, PayoutKind};
use dctrl_ui::{
    csv::{Dialect, Field},
    terminal::text::payment_state,
};
use serde::Serialize;

use super::{Books, reconcile};
use crate::commands::payout;

/// A payment and when it was counted.
#[derive(Serialize)]
pub(super) struct Timed<'a> {
    #[serde(flatten)]
    payment: &'a Payment,
    time_ms: u64,
}

/// Every payment with its time: that of the block which first booked it. One that
/// is not booked has the time since when a quorum has seen it without a doubt, and
/// 0 if none does.
pub(super) fn timed(books: &Books) -> Vec<Timed<'_>> {
    let mut booked: BTreeMap<&str, u64> = BTreeMap::new();
    for entry in &books.journal {
        booked.entry(&entry.reference).or_insert(entry.time_ms);
    }
    let timed = |payment| {
        let since_ms = booked.get(reconcile::reference(payment).as_str());
        Timed {
            payment,
            time_ms: since_ms.copied().unwrap_or(payment.trusted_since_ms),
        }
    };
    books.payments.iter().map(timed).collect()
}

/// One list of the books as a table.
pub(super) fn table(name: &str, books: &Books, dialect: Dialect) -> String {
    match name {
        "balances" => dialect.table(
            &["account", "balance_sats"],
            books
                .accounts
                .iter()
                .map(|one| vec![Field::text(&one.name), Field::number(one.balance_sats)]),
        ),
        "payments" => dialect.table(
            &[
                "txid",
                "vout",
                "sats",
                "state",
                "block",
                "counted_in",
                "vend",
                "member",
                "time",
            ],
            timed(books).iter().map(payment_row),
        ),
        "payouts" => dialect.table(
            &[
                "id",
                "state",
                "proposed",
                "kind",
                "source",
                "amount_sats",
                "reserved_sats",
                "fee_sats",
                "lost_sats",
                "settled",
                "settled_txid",
                "frozen",
                "purpose",
            ],
            books.payouts.iter().map(payout_row),
        ),
        _ => dialect.table(
            &["number", "time", "reference", "text", "account", "sats"],
            books.journal.iter().flat_map(journal_rows),
        ),
    }
}

fn payment_row(timed: &Timed<'_>) -> Vec<Field> {
    let payment = timed.payment;
    let outpoint = payment.outpoint.clone().unwrap_or_default();
    vec![
        Field::text(hex::encode(&outpoint.txid)),
        Field::number(outpoint.vout),
        Field::number(payment.amount_sats),
        Field::text(payment_state(payment.state(), payment.confirmations)),
        Field::number(payment.block_height),
        Field::text(reconcile::account(payment)),
        Field::text(&payment.vend_id),
        Field::text(&payment.member_id),
        Field::Time(timed.time_ms),
    ]
}

fn payout_row(payout: &Payout) -> Vec<Field> {
    let newest = payout.versions.last();
    let kind = newest.map_or(PayoutKind::Unspecified, |version| version.kind());
    vec![
        Field::text(&payout.id),
        Field::text(payout::state(payout.state())),
        Field::Time(payout.proposed_at_ms),
        Field::text(payout::kind(kind)),
        Field::text(source(payout)),
        Field::number(payout.amount_sats),
        Field::number(payout.reserved_sats),
        Field::number(payout.reserved_fee_sats),
        Field::number(payout.lost_sats),
        Field::text(payout.settled.to_string()),
        Field::text(hex::encode(&payout.settled_txid)),
        Field::text(payout.frozen.to_string()),
        Field::text(&payout.purpose),
    ]
}

/// What a payout was proposed as.
pub(super) fn source(payout: &Payout) -> &'static str {
    match payout.accounts.first() {
        _ if payout.parent.is_some() => "child",
        Some(account) if account.starts_with("liability:refund:") => "refunds",
        Some(_) => "split",
        None => "recipients",
    }
}

fn journal_rows(entry: &JournalEntry) -> Vec<Vec<Field>> {
    let row = |posting: &dctrl_proto::v1::Posting| {
        vec![
            Field::number(entry.number),
            Field::Time(entry.time_ms),
            Field::text(&entry.reference),
            Field::text(&entry.text),
            Field::text(&posting.account),
            Field::number(posting.amount_sats),
        ]
    };
    entry.postings.iter().map(row).collect()
}
