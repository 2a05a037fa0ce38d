//! Derives the agreed state of bitcoin payments from the nodes' reports.
//!
//! No single node is trusted. A payment is seen when f + 1 nodes see it, and confirmed when f + 1
//! name the same block. It is gone when f + 1 say so and fewer than f + 1 still see it. Its address
//! determines which vend or member's top-up it belongs to.

mod actions {
    pub(super) mod chain;
    pub(super) mod observe;
    pub(super) mod sight;
}
mod audit;
mod belief;
pub(crate) mod booking;
pub(crate) mod keys;
pub(crate) mod query;
pub(crate) mod records;
mod recount;
mod tip;

pub(crate) use booking::account;
pub(crate) use recount::UNCONFIRMED_TOP_UPS;
pub(crate) use tip::observe_tip;

use dctrl_proto::v1::{
    ChainTip, Outpoint, Payment, PaymentObserve, PaymentState, PaymentVote, Vend,
};

use crate::StateRead;
use crate::core::feature::Feature;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::money::{payouts, provisional, tabs, vend_records};

pub(crate) static FEATURE: Feature = Feature {
    name: "payments",
    tables: &[keys::TABLES, recount::TABLES],
    actions: actions![ChainObserve, ChainSight, PaymentObserve],
    records: &[records::TIP, records::PAYMENTS],
    realign,
    check_invariants: Some(audit::check_invariants),
    audit: audit::full,
    deadlines: &[&recount::QUEUE],
    ..Feature::NONE
};

/// The most uncorroborated payments per node, which limits what a lying node can store.
pub(crate) const REPORTED_PER_NODE_MAX: usize = 1000;

pub(crate) fn find(state: &dyn StateRead, outpoint: &Outpoint) -> Option<Payment> {
    tables::read(state, &keys::payment(outpoint))
}

/// The outpoint of a payment that the ledger has made.
pub(crate) fn outpoint_of(payment: &Payment) -> &Outpoint {
    let outpoint = payment.outpoint.as_ref();
    outpoint.expect("a payment has its outpoint")
}

/// The agreed best block.
pub(crate) fn tip(state: &dyn StateRead) -> ChainTip {
    tables::read(state, keys::TIP).unwrap_or_default()
}

/// Records a node's report about a payment.
pub(crate) fn observe(scope: &mut Scope<'_>, node: u32, view: PaymentObserve) {
    let outpoint = view.outpoint.clone().unwrap_or_default();
    let known = find(scope, &outpoint);
    let first_report = known.is_none();
    let mut payment = known.unwrap_or_else(|| Payment {
        outpoint: Some(outpoint.clone()),
        address_index: view.address_index,
        amount_sats: view.amount_sats,
        coinbase: view.coinbase,
        state: PaymentState::Reported.into(),
        ..Payment::default()
    });
    let vote = PaymentVote {
        node,
        address_index: view.address_index,
        amount_sats: view.amount_sats,
        view: view.view,
        block_height: view.block_height,
        block_hash: view.block_hash,
        coinbase: view.coinbase,
        doubts: view.doubts,
    };
    match payment.votes.iter_mut().find(|vote| vote.node == node) {
        Some(before) => *before = vote,
        None => payment.votes.push(vote),
    }
    payment.votes.sort_by_key(|vote| vote.node);
    if first_report {
        scope.put(keys::reported(node, &outpoint), &outpoint);
    }
    conclude(scope, payment);
}

/// Drops the votes of departed nodes, and recounts the payments that are not final. Final and
/// vanished payments keep such votes until the next report, but they do not count.
pub(crate) fn realign(scope: &mut Scope<'_>) {
    tip::realign(scope);
    for table in [keys::REPORTED, keys::SEEN, keys::CONFIRMING] {
        recount::all(scope, table);
    }
}

/// Updates a payment's state from its votes and the bitcoin tip, and books the result.
fn conclude(scope: &mut Scope<'_>, mut payment: Payment) {
    payment
        .votes
        .retain(|vote| scope.federation().has(vote.node));
    let before = payment.clone();
    belief::update(&mut payment, scope.federation(), tip(scope).height);
    belief::clamp_final(&mut payment, scope.policy().final_depth);
    belief::trust(&mut payment, scope.federation(), scope.time_ms());
    if payment.state() == PaymentState::Reported {
        keep_report(scope, &payment);
        return;
    }
    if before.state() == PaymentState::Reported {
        attach(scope, &mut payment);
    }
    keep_index(scope, &payment);
    provisional::end_if_final(scope, &payment);
    if payment.vend_id.is_empty() {
        booking::follow_top_up(scope, &before, &mut payment);
        keep(scope, &before, payment);
        return;
    }
    for feature in scope.features() {
        (feature.vend_payment_changed)(scope, &before, &payment);
    }
}

/// Saves the payment, and emits it if more than its votes has changed.
pub(crate) fn keep(scope: &mut Scope<'_>, before: &Payment, payment: Payment) {
    scope.put(payment_key(&payment), &payment);
    payouts::payment_changed(scope, &payment);
    provisional::counted::count(scope, &payment);
    if is_changed(before, &payment) {
        scope.emit_record(records::payment(payment));
    }
}

/// The most payments to one vend that are scanned for pending ones.
const PENDING_MAX: usize = 1000;

/// Payments to the vend that are not counted yet.
pub(crate) fn pending(scope: &Scope<'_>, vend: &Vend) -> Vec<Payment> {
    scope
        .scan(&keys::payments_of_vend(&vend.id), None, PENDING_MAX)
        .iter()
        .map(|(key, value)| tables::decode::<Outpoint>(key, value))
        .filter_map(|outpoint| find(scope, &outpoint))
        .filter(|payment| !payment.booked)
        .collect()
}

/// Re-evaluates a vend's pending payments after time has passed.
pub(crate) fn recheck(scope: &mut Scope<'_>, vend: &Vend) {
    for payment in pending(scope, vend) {
        conclude(scope, payment);
    }
}

/// Stores a payment with too few reports, or deletes it if they have all been withdrawn.
fn keep_report(scope: &mut Scope<'_>, payment: &Payment) {
    if belief::is_forgotten(payment) {
        scope.delete(payment_key(payment));
        forget_reports(scope, payment);
    } else {
        scope.put(payment_key(payment), payment);
    }
}

fn forget_reports(scope: &mut Scope<'_>, payment: &Payment) {
    let outpoint = outpoint_of(payment);
    for vote in &payment.votes {
        scope.delete(keys::reported(vote.node, outpoint));
    }
}

fn payment_key(payment: &Payment) -> Vec<u8> {
    keys::payment(outpoint_of(payment))
}

/// Whether more than the votes changed.
fn is_changed(before: &Payment, after: &Payment) -> bool {
    (
        before.state,
        before.confirmations,
        before.booked,
        &before.block_hash,
    ) != (
        after.state,
        after.confirmations,
        after.booked,
        &after.block_hash,
    )
}

/// Links a payment to its vend or member, once enough nodes have reported it.
fn attach(scope: &mut Scope<'_>, payment: &mut Payment) {
    let outpoint = outpoint_of(payment).clone();
    let index = payment.address_index;
    if let Some(vend_id) = vend_records::at_address(scope, index) {
        scope.put(keys::payment_of_vend(&vend_id, &outpoint), &outpoint);
        payment.vend_id = vend_id;
    } else {
        let top_up = tabs::top_up(scope, index).expect("only issued addresses are observed");
        tabs::used(scope, &top_up.member_id, index);
        payment.member_id = top_up.member_id;
    }
    forget_reports(scope, payment);
}

/// Indexes a payment for recounts. Confirming payments are rechecked on each new tip. Both those
/// and unconfirmed payments are rechecked when the nodes change.
fn keep_index(scope: &mut Scope<'_>, payment: &Payment) {
    let outpoint = outpoint_of(payment);
    for (key, states) in [
        (
            keys::seen(outpoint),
            &[PaymentState::Seen, PaymentState::Reorged][..],
        ),
        (keys::confirming(outpoint), &[PaymentState::Confirmed]),
    ] {
        if states.contains(&payment.state()) {
            scope.put(key, outpoint);
        } else {
            scope.delete(key);
        }
    }
}
