//! Money from bitcoin payments that count already, but are not final yet.
//!
//! A small payment can be spent after one confirmation or none, and may still vanish. Its sats
//! therefore carry [`marks`], which [`follow`] moves with every journal entry. Marked sats cannot
//! leave the federation. The marks are removed when the payment is final. If it vanishes instead,
//! [`reversal`] takes the sats back from wherever they are.

pub(crate) mod counted;
pub(crate) mod crowds;
pub(crate) mod follow;
mod marks;
mod overdrafts;
pub(crate) mod payer;
pub(crate) mod reversal;
pub(crate) mod withheld;

use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{MemberId, Payment, PaymentState, Refusal, Sats, SignedSats};
use prost::Message;

use crate::StateRead;
use crate::core::deadlines::Queue;
use crate::core::feature::Feature;
use crate::core::index::Derived;
use crate::core::keys::text;
use crate::core::refuse::{ensure, precond};
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::responsibility;
use crate::money::payments::booking::reference;
use crate::money::{books, payments};
pub(crate) use counted::untraced_sats;
use marks::Mark;
pub(crate) use marks::SUMS;

/// By a payment's journal reference: its [`Trace`].
const TRACES: &[u8] = b"provisional-payment/";
const DEADLINES: &[u8] = b"provisional-deadline/";
const DUE: &[u8] = b"provisional-due/";
/// The time of the first payout proposed since the upgrade, or since an untraced payment vanished.
const SURE_SINCE: &[u8] = b"provisional-sure-since";

/// The most marks that one step releases or takes back. The rest follow in the next blocks.
const STEP_MARKS_MAX: usize = 64;
/// The most provisional payments behind one sale or invoice, since each is split among its shares.
const SHARED_PAYMENTS_MAX: usize = 32;

pub(crate) static FEATURE: Feature = Feature {
    name: "provisional",
    tables: &[
        &[TRACES, DEADLINES, DUE, SURE_SINCE, follow::CARRIED],
        marks::TABLES,
        withheld::TABLES,
    ],
    derived: &[Derived::Total(&marks::IN_BALANCES)],
    migrations: &[&payments::UNCONFIRMED_TOP_UPS],
    deadlines: &[&QUEUE, &withheld::QUEUE],
    audit: marks::audit,
    ..Feature::NONE
};

/// The payments that are final or gone, and still have marks.
static QUEUE: Queue = Queue {
    table: DEADLINES,
    times: Some(DUE),
    operator_of: None,
    fire: |scope, reference| match trace(scope, reference) {
        Some(trace) if trace.is_gone => reversal::resume(scope, reference, &trace, |_| {}),
        Some(trace) if trace.is_final => release(scope, reference),
        _ => {}
    },
};

/// A payment whose sats are followed.
#[derive(Clone, PartialEq, Message)]
struct Trace {
    #[prost(bool, tag = "1")]
    is_final: bool,
    #[prost(bool, tag = "2")]
    is_gone: bool,
    /// Once it is gone, the account that was charged for it: a tab, a claim or prepaid dues.
    #[prost(string, tag = "3")]
    charged: String,
    /// The overdrawn tabs that it has paid into.
    #[prost(message, repeated, tag = "4")]
    repaid: Vec<overdrafts::Repaid>,
}

fn trace(state: &dyn StateRead, reference: &str) -> Option<Trace> {
    tables::read(state, &text(TRACES, reference))
}

/// Whether the ledger knows where this payment's sats are.
pub(crate) fn is_traced(view: &View<'_>, payment: &Payment) -> bool {
    trace(view.state, &reference(payment)).is_some_and(|it| !it.is_final)
}

/// Has a payment's sats marked, unless it is final. Call it just before the entry that credits them.
pub(crate) fn begin(scope: &mut Scope<'_>, payment: &Payment) {
    if payment.state() != PaymentState::Final {
        let mark = Mark {
            payment: reference(payment),
            sats: payment.amount_sats.0,
            ..Mark::default()
        };
        scope.put(text(TRACES, &mark.payment), &Trace::default());
        follow::carry(scope, mark);
    }
}

/// Removes the marks of a payment if it has become final.
pub(crate) fn end_if_final(scope: &mut Scope<'_>, payment: &Payment) {
    if payment.state() == PaymentState::Final && is_traced(&scope.view(), payment) {
        let trace = Trace {
            is_final: true,
            ..Trace::default()
        };
        scope.put(text(TRACES, &reference(payment)), &trace);
        release(scope, &reference(payment));
    }
}

fn release(scope: &mut Scope<'_>, reference: &str) {
    for _ in 0..STEP_MARKS_MAX {
        let Some(mark) = marks::first_of(scope, reference) else {
            return scope.delete(text(TRACES, reference));
        };
        marks::remove(scope, &mark);
        crowds::hand_back(scope, &mark);
        // Only now can a share be set off against its member's debt as an operator.
        if let Some(id) = mark.account.strip_prefix(books::SHARES)
            && responsibility::is_enforced(&scope.view())
        {
            for feature in scope.features() {
                (feature.share_accrued)(scope, reference, &MemberId::from(id), Sats(mark.sats));
            }
        }
    }
    continue_later(scope, &QUEUE, reference);
}

fn continue_later(scope: &mut Scope<'_>, queue: &Queue, id: &str) {
    queue.set(scope, id, Some(scope.time_ms() + 1));
}

/// How much of an account is not final.
pub(crate) fn sats(view: &View<'_>, account: &str) -> Sats {
    marks::total(view.state, account)
}

/// How much of one payment is in an account that it was paid into.
pub(crate) fn sats_of(state: &dyn StateRead, account: &str, payment: &Payment) -> Sats {
    Sats(marks::unspent(state, account, &reference(payment)).sats)
}

/// How many of `wanted` sats can leave an account before any that are not final would.
pub(crate) fn final_part(view: &View<'_>, account: &str, wanted: Sats) -> Sats {
    match sats(view, account) {
        Sats::ZERO => wanted,
        _ => wanted.min(marks::room(view, account)),
    }
}

/// How much of an account stays in it while final and unbacked sats are paid out.
pub(crate) fn left_behind(view: &View<'_>, account: &str) -> Sats {
    match view.has(Change::GiftsDelayNothing) {
        true => sats(view, account),
        false => Sats::ZERO,
    }
}

/// Refuses to let sats leave the books unless they are final.
pub(crate) fn require_final(view: &View<'_>, account: &str, wanted: Sats) -> Result<(), Refusal> {
    let waiting = wanted - final_part(view, account, wanted);
    ensure(waiting == Sats::ZERO, || not_final(view, waiting))
}

pub(crate) fn not_final(view: &View<'_>, sats: Sats) -> Refusal {
    let depth = view.policy().final_depth;
    precond(reason!("payment.not_final", sats, depth))
}

/// Whether the account of a sale or of dues holds so many provisional payments that more must wait.
pub(crate) fn is_crowded(view: &View<'_>, account: &str) -> bool {
    marks::in_account(view.state, account, SHARED_PAYMENTS_MAX).len() == SHARED_PAYMENTS_MAX
}

/// Refuses to pay for a sale or for dues with more provisional payments than can be followed.
pub(crate) fn require_few(view: &View<'_>, account: &str, wanted: Sats) -> Result<(), Refusal> {
    if !is_crowded(view, account) {
        return Ok(());
    }
    let first = marks::in_account(view.state, account, SHARED_PAYMENTS_MAX);
    let others = sats(view, account) - Sats(first.iter().map(|mark| mark.sats).sum());
    let balance = (-books::balance_sats(view.state, account)).positive_part();
    ensure(wanted.min(balance) + others <= balance, || {
        not_final(view, others)
    })
}

/// How much of the federation's own money in the wallet is not final.
pub(crate) fn income_sats(view: &View<'_>) -> Sats {
    let all = counted::confirming_sats(view);
    (all.signed() - SignedSats(marks::IN_BALANCES.sum(view.state))).positive_part()
}

/// Notes that a payout is being proposed.
pub(crate) fn note_proposal(scope: &mut Scope<'_>) {
    if scope.get(SURE_SINCE).is_none() {
        scope.put(SURE_SINCE.to_vec(), &scope.time_ms());
    }
}

/// Whether a payout proposed at this time is known to contain nothing of a vanished payment.
pub(crate) fn is_sure(state: &dyn StateRead, proposed_at_ms: u64) -> bool {
    tables::read(state, SURE_SINCE).is_some_and(|since_ms: u64| since_ms <= proposed_at_ms)
}
