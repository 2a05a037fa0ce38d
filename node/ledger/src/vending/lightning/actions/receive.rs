//! `lightning.receive`: a node asks for an invoice to a member's Lightning address.
//!
//! Strangers cause this action, so it is counted apart from the member's own top-ups and replaces
//! none of them. The count is kept for each node, so one node cannot block an address at the others.

use dctrl_proto::v1::{LightningInvoice, LightningReceive, Refusal, Sats};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, exhausted, not_found};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::spent::Cap;
use crate::money::tabs;
use crate::vending::lightning::{invoices, keys, top_up};

/// How many invoices a node may ask for in an hour: for one member, and in all.
const PER_MEMBER: Cap = top_up::invoices_per_hour(20);
const PER_NODE: Cap = top_up::invoices_per_hour(120);

fn counts(receive: &LightningReceive, caller: &Caller) -> [(Cap, Vec<u8>); 2] {
    [(PER_MEMBER, receive.member_id.as_str()), (PER_NODE, "")]
        .map(|(cap, member_id)| (cap, keys::received(caller.node(), member_id)))
}

impl Action for LightningReceive {
    type Plan = LightningInvoice;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("member_id", &self.member_id)?;
        ids::bytes32("description_hash", &self.description_hash)?;
        tabs::amount(self.sats)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        ensure(top_up::has_address(view.state, &self.member_id), || {
            not_found(reason!("lightning.address"))
        })?;
        tabs::has_room(view.state, &self.member_id, self.sats)?;
        let is_allowed =
            |(cap, key): &(Cap, Vec<u8>)| cap.allows(view.state, key, view.time_ms, Sats(1));
        ensure(counts(self, caller).iter().all(is_allowed), || {
            exhausted(reason!("lightning.busy"))
        })?;
        top_up::plan(view, caller, &self.member_id, self.sats)
    }

    fn execute(self, mut invoice: Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        for (cap, key) in counts(&self, caller) {
            cap.add(scope, key, Sats(1));
        }
        invoice.description_hash = self.description_hash;
        invoices::keep(scope, &mut invoice);
        invoice.id
    }
}
