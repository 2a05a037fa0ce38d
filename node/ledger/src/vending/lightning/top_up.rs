//! Invoices whose payment is credited to a tab, or pays dues.

use dctrl_proto::v1::InvoiceState::Claiming;
use dctrl_proto::v1::{LightningInvoice, MemberId, Sats};

use super::{debt, invoices, keys, takers};
use crate::StateRead;
use crate::core::feature;
use crate::core::scope::Scope;
use crate::money::books;
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};

/// The largest top-up that a node takes now.
#[must_use]
pub fn top_up_sats_max(state: &dyn StateRead) -> Sats {
    let scope = Scope::present(state);
    let most = takers::all(state)
        .map(|node| takers::room_sats(&scope.view(), &node).min(node.inbound_sats));
    most.max().unwrap_or_default()
}

/// A member's last top-up by Lightning, until some minutes after its end.
#[must_use]
pub fn last_top_up(state: &dyn StateRead, member_id: &MemberId) -> Option<LightningInvoice> {
    let id = state.get(&keys::last(member_id))?;
    invoices::find(state, &String::from_utf8_lossy(&id)).ok()
}

/// The payment fits into the operator's limit, so the node may take it.
pub(super) fn hold(scope: &mut Scope<'_>, invoice: &mut LightningInvoice) {
    debt::hold(scope, invoice, books::TOP_UPS);
    invoice.set_state(Claiming);
}

/// What was held is the member's, or has gone back.
pub(super) fn end(scope: &mut Scope<'_>, invoice: &LightningInvoice, claimed: bool) {
    if claimed {
        debt::take(scope, invoice);
        if invoice.for_dues {
            let (id, member_id) = (&invoice.id, &invoice.member_id);
            for feature in feature::all() {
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
