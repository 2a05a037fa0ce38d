//! Checks that each vend's money matches its state, and that machines run one order at a time.

use dctrl_proto::v1::VendState::{self, Authorised};
use dctrl_proto::v1::{HeldReason, Machine, Sats, SignedSats, Vend};

use crate::StateRead;
use crate::core::audit::{ChangedRow, Findings, Sums};
use crate::core::tables;
use crate::identity::machine_records;
use crate::money::{books, payments, vend_records};
use crate::vending::vends;

/// Checks that a changed vend with an outstanding order is the one that its machine is waiting on.
pub(super) fn check_invariants(change: &ChangedRow<'_>, _: &mut Sums) {
    if change.is_of(vend_records::VENDS)
        && let Some(vend) = change.now::<Vend>()
        && vends::is_ordered(vend.state())
    {
        let machine = tables::must(machine_records::find(change.state(), &vend.machine_id));
        assert_eq!(machine.outstanding_vend, vend.id, "a second order is out");
    }
}

/// Audits every vend.
pub(super) fn full(state: &dyn StateRead, found: &mut Findings) {
    vends_are_where_their_money_is(state, found);
    machines_do_one_thing_at_a_time(state, found);
}

fn vends_are_where_their_money_is(state: &dyn StateRead, found: &mut Findings) {
    let balance = |name: &str| -books::balance_sats(state, name);
    for vend in tables::rows::<Vend>(state, vend_records::VENDS) {
        let id = &vend.id;
        let received: Sats = tables::walk(state, &payments::keys::payments_of_vend(id))
            .filter_map(|(key, value)| payments::find(state, &tables::decode(&key, &value)))
            .filter(|payment| payment.booked)
            .map(|payment| payment.amount_sats)
            .sum();
        let received = received + vend.tab_sats + vend.lightning_sats;
        found.expect(received == vend.received_sats, || {
            format!(
                "Vend {id} received {received} sats, not {}.",
                vend.received_sats
            )
        });
        let price = vends::at_stake_sats(&vend).signed();
        let unspent = vend.received_sats.signed() - vend.credited_sats.signed();
        let none = SignedSats::ZERO;
        let (for_vend, held, earned) = match vend.state() {
            state if vends::is_open(state) => (unspent, none, none),
            Authorised | VendState::Dispatched | VendState::Accepted => (price, none, none),
            VendState::Uncertain => (none, price, none),
            VendState::Dispensed => (none, none, price),
            _ => (none, none, none),
        };
        found.expect(unspent == for_vend + held + earned, || {
            format!("Vend {id} has {unspent} sats that nothing explains.")
        });
        found.expect(balance(&books::vend(&vend)) == for_vend, || {
            format!("The books have not {for_vend} sats for vend {id}.")
        });
        found.expect(balance(&books::held(&vend)) == held, || {
            format!("The books do not hold {held} sats for vend {id}.")
        });
        let waits = vends::is_open(vend.state())
            || vends::is_ordered(vend.state())
            || vend.state() == Authorised
            || vend.held_reason() == HeldReason::HeldWaits;
        found.expect(
            waits == super::deadline::QUEUE.due_ms(state, id).is_some(),
            || format!("Vend {id} waits without a deadline, or has one and does not wait."),
        );
    }
}

fn machines_do_one_thing_at_a_time(state: &dyn StateRead, found: &mut Findings) {
    let mut queued: Vec<String> = Vec::new();
    for machine in tables::rows::<Machine>(state, machine_records::MACHINES) {
        queued.extend(machine.queue);
    }
    queued.sort();
    let mut authorised: Vec<String> = Vec::new();
    for vend in tables::rows::<Vend>(state, vend_records::VENDS) {
        if vend.state() == Authorised && !vend.awaits_call {
            authorised.push(vend.id);
        } else if vends::is_ordered(vend.state()) {
            let machine = machine_records::find(state, &vend.machine_id);
            let own = machine.is_ok_and(|machine| machine.outstanding_vend == vend.id);
            found.expect(own, || {
                format!("Vend {} is not its machine's order.", vend.id)
            });
        }
    }
    found.expect(queued == authorised, || {
        format!("Queued are {queued:?}, but paid are {authorised:?}.")
    });
}
