//! Payments as the federation believes them, from what its nodes report.
//!
//! No node is believed alone: a payment is seen when f + 1 nodes see it, in a
//! block when f + 1 name the same block, gone when f + 1 say so and fewer
//! than f + 1 still see it. It belongs to the vend to which its address was
//! given, or to the member who tops up with it.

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
pub(crate) use tip::observe_tip;

use dctrl_proto::v1::{
    ChainObserve, ChainSight, ChainTip, Outpoint, Payment, PaymentObserve, PaymentState,
    PaymentVote, Vend,
};

use crate::StateRead;
use crate::core::feature::Feature;
use crate::core::registry::action;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::money::{payouts, tabs, vend_records};

pub(crate) static FEATURE: Feature = Feature {
    name: "payments",
    tables: &[keys::TABLES, recount::TABLES],
    actions: &[
        action::<ChainObserve>(),
        action::<ChainSight>(),
        action::<PaymentObserve>(),
    ],
    records: &[records::TIP, records::PAYMENTS],
    realign,
    check_invariants: audit::check_invariants,
    audit: audit::full,
    deadlines: &[&recount::QUEUE],
    ..Feature::NONE
};

/// Payments that one node alone may have reported: a liar's are bounded.
pub(crate) const REPORTED_PER_NODE_MAX: usize = 1000;

/// The payment with this outpoint.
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

/// Takes in a node's view of a payment.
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

/// Drops the votes of nodes that have gone, and counts anew what is not
/// final. A payment that is final or gone keeps such votes until somebody
/// speaks of it again; they do not count.
pub(crate) fn realign(scope: &mut Scope<'_>) {
    tip::realign(scope);
    for table in [keys::REPORTED, keys::SEEN, keys::CONFIRMING] {
        recount::all(scope, table);
    }
}

/// Draws the conclusions of a payment's votes and of bitcoin's tip.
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
    if is_changed(before, &payment) {
        scope.emit_record(records::payment(payment));
    }
}

/// Payments to one vend that are read to find what is on its way.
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

/// Rechecks what is on its way to a vend: time has passed.
pub(crate) fn recheck(scope: &mut Scope<'_>, vend: &Vend) {
    for payment in pending(scope, vend) {
        conclude(scope, payment);
    }
}

/// Keeps what too few nodes have reported, unless they have all withdrawn it.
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

/// A payment that is believed for the first time finds its vend or member.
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

/// Payments whose confirmations still count are checked with every tip,
/// and they and those that are only seen when the nodes change.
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
