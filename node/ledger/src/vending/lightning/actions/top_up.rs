//! `lightning.top_up`: a member asks for an invoice, and gets an address as well.

use dctrl_proto::v1::{LightningInvoice, LightningTopUp, Refusal, Sats, TabTopUp};

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, exhausted};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::spent::Cap;
use crate::identity::club_records;

use crate::money::tabs;
use crate::vending::lightning::{invoices, keys, top_up};

/// Invoices, not satoshi, of one member within an hour: each is kept for ever.
const ASKED: Cap = top_up::invoices_per_hour(20);

impl Action for LightningTopUp {
    type Plan = (LightningInvoice, <TabTopUp as Action>::Plan);

    fn check(&self) -> Result<(), Refusal> {
        tabs::amount(self.sats)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let (state, member_id) = (view.state, caller.member_id()?);
        if self.for_dues {
            club_records::require_billed(state, member_id)?;
        }
        tabs::has_room(state, member_id, self.sats)?;
        ensure(
            ASKED.allows(state, &keys::asked(member_id), view.time_ms, Sats(1)),
            || exhausted(reason!("lightning.asked", max = ASKED.sats_max)),
        )?;
        let invoice = LightningInvoice {
            for_dues: self.for_dues,
            ..top_up::plan(view, caller, member_id, self.sats)?
        };
        Ok((invoice, TabTopUp {}.guard(view, caller)?))
    }

    fn execute(
        self,
        (invoice, address): Self::Plan,
        scope: &mut Scope<'_>,
        caller: &Caller,
    ) -> String {
        TabTopUp {}.execute(address, scope, caller);
        let (id, member_id) = (invoice.id.clone(), &invoice.member_id);
        if let Some(mut last) = top_up::last_top_up(scope, member_id).filter(invoices::is_unpaid) {
            invoices::withdraw(&mut last, "Another invoice has taken its place.");
            invoices::save(scope, last);
        }
        ASKED.add(scope, keys::asked(member_id), Sats(1));
        scope.put_bytes(keys::last(member_id), id.as_bytes());
        invoices::save(scope, invoice);
        id
    }
}
