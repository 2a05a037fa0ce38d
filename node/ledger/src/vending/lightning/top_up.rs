//! Invoices whose payment is credited to a tab, or pays dues.

use dctrl_proto::v1::InvoiceState::{AwaitsNode, Claiming};
use dctrl_proto::v1::{LightningInvoice, MemberId, Refusal, Sats};

use super::{debt, invoices, keys, takers};
use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::refuse::precond;
use crate::core::scope::{Scope, View};
use crate::core::spent::Cap;
use crate::identity::members::{self, suspension};
use crate::identity::sites::people;
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};
use crate::money::{books, tabs};

const HOUR_MS: u64 = 60 * 60 * 1000;
/// How long a top-up can be paid. It reserves nothing, and Muun refuses
/// larger invoices that have less than an hour left.
const LIFE_MS: u64 = 2 * HOUR_MS;

/// A limit that counts invoices, not satoshi.
pub(super) const fn invoices_per_hour(count: u64) -> Cap {
    Cap {
        period_ms: HOUR_MS,
        before: 0,
        sats_max: Sats(count),
    }
}

/// Whether anybody can top up this member's tab through a Lightning address.
#[must_use]
pub fn has_address(state: &dyn StateRead, member_id: &MemberId) -> bool {
    tabs::tab(state, member_id).has_lightning_address
        && members::find(state, member_id).is_some_and(|member| suspension::may_act(state, &member))
}

/// An invoice that is still being made, or has not been forgotten yet.
#[must_use]
pub fn lightning_invoice(state: &dyn StateRead, id: &str) -> Option<LightningInvoice> {
    invoices::find(state, id).ok()
}

/// A new top-up, at a node that can take it. The node of the member's site is preferred.
pub(super) fn plan(
    view: &View<'_>,
    caller: &Caller,
    member_id: &MemberId,
    sats: Sats,
) -> Result<LightningInvoice, Refusal> {
    let state = view.state;
    let home = people::home(state, member_id);
    let able = takers::all(state).filter(|node| takers::hindrance(view, node, sats).is_none());
    let node = able
        .min_by_key(|node| !takers::serves(state, node, &home))
        .ok_or_else(|| {
            precond(match top_up_sats_max(state) {
                Sats::ZERO => reason!("lightning.room/no_node"),
                most => reason!("lightning.room/amount", most),
            })
        })?;
    let life_ms = u64::from(view.policy().quote_ms).max(LIFE_MS);
    Ok(LightningInvoice {
        // Long enough that nobody can find two requests with the same id.
        id: format!("t{}", hex::encode(&caller.action_id[..15])),
        member_id: member_id.to_owned(),
        seat: node.seat,
        operator_id: node.operator_id,
        sats,
        expires_at_ms: view.time_ms + life_ms,
        state: AwaitsNode.into(),
        ..LightningInvoice::default()
    })
}

/// The largest top-up that any node can accept now.
#[must_use]
pub fn top_up_sats_max(state: &dyn StateRead) -> Sats {
    let scope = Scope::present(state);
    let most = takers::all(state)
        .map(|node| takers::room_sats(&scope.view(), &node).min(node.inbound_sats));
    most.max().unwrap_or_default()
}

/// A member's latest Lightning top-up. It is kept for a few minutes after it ends.
#[must_use]
pub fn last_top_up(state: &dyn StateRead, member_id: &MemberId) -> Option<LightningInvoice> {
    let id = state.get(&keys::last(member_id))?;
    invoices::find(state, &String::from_utf8_lossy(&id)).ok()
}

/// Books a held payment that fits the operator's limit, and tells the node to claim it.
pub(super) fn hold(scope: &mut Scope<'_>, invoice: &mut LightningInvoice) {
    debt::hold(scope, invoice, books::TOP_UPS);
    invoice.set_state(Claiming);
}

/// Credits a held payment to the member if it was claimed, and otherwise releases it.
pub(super) fn end(scope: &mut Scope<'_>, invoice: &LightningInvoice, claimed: bool) {
    if claimed {
        debt::take(scope, invoice);
        if invoice.for_dues {
            let (id, member_id) = (&invoice.id, &invoice.member_id);
            for feature in scope.features() {
                (feature.dues_received)(scope, id, books::TOP_UPS, member_id, invoice.sats);
            }
            return;
        }
        let tab = PrepaidBalance::tab(&invoice.member_id);
        prepaid_balance::give(
            scope,
            &invoice.id,
            "top-up",
            books::TOP_UPS,
            &tab,
            invoice.sats,
        );
    } else {
        debt::release(scope, invoice, books::TOP_UPS);
    }
}
