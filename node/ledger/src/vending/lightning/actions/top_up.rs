//! `lightning.top_up`: a member asks for an invoice, and gets an address as well.

use dctrl_proto::v1::{InvoiceState, LightningInvoice, LightningTopUp, Refusal, Sats, TabTopUp};

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, exhausted, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::spent::Cap;
use crate::identity::club_records;
use crate::identity::sites::people;
use crate::money::tabs;
use crate::vending::lightning::{invoices, keys, takers, top_up};

/// Invoices, not satoshi, of one member within an hour: each is kept for ever.
const ASKED: Cap = Cap {
    period_ms: 60 * 60 * 1000,
    before: 0,
    sats_max: Sats(20),
};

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
            || {
                let message = format!(
                    "You have asked for {} invoices in this hour.",
                    ASKED.sats_max
                );
                exhausted("lightning.asked", message)
            },
        )?;
        let home = people::home(state, member_id);
        let able =
            takers::all(state).filter(|node| takers::hindrance(view, node, self.sats).is_none());
        let node = able
            .min_by_key(|node| !takers::serves(state, node, &home))
            .ok_or_else(|| {
                let message = match top_up::top_up_sats_max(state) {
                    Sats::ZERO => "No node takes Lightning now: top up on the chain.".to_owned(),
                    most => format!(
                        "Lightning takes {most} sats at most now: top up less, or on the chain."
                    ),
                };
                precond("lightning.room", message)
            })?;
        let invoice = LightningInvoice {
            // So long that nobody finds two requests with one id.
            id: format!("t{}", hex::encode(&caller.action_id[..15])),
            member_id: member_id.to_owned(),
            seat: node.seat,
            operator_id: node.operator_id,
            sats: self.sats,
            for_dues: self.for_dues,
            expires_at_ms: view.time_ms + u64::from(view.policy().quote_ms),
            state: InvoiceState::AwaitsNode.into(),
            ..LightningInvoice::default()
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
