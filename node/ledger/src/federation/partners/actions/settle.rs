//! `partner.ask`, `partner.settle` and `partner.pay`

use dctrl_proto::v1::{
    FederationPart, MemberId, PartnerAsk, PartnerPay, PartnerSettle, PayoutRecipient, Refusal, Sats,
};

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{decided, ids};
use crate::federation::partners::{self, calls, messages, money};
use crate::money::payouts::{self, Proposed, Source};

impl Action for PartnerAsk {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        ids::id("partner_id", &self.partner_id)
    }

    fn guard(&self, view: &View<'_>, _: &Caller) -> Result<(), Refusal> {
        messages::require_room(&partners::find(view.state, &self.partner_id)?)
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, _: &Caller) -> String {
        partners::change(scope, &self.partner_id, |scope, partner| {
            calls::ask(scope, partner, &MemberId::NONE, Sats::ZERO)
        })
        .to_string()
    }
}

impl Action for PartnerSettle {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        ids::id("partner_id", &self.partner_id)
    }

    fn guard(&self, view: &View<'_>, _: &Caller) -> Result<(), Refusal> {
        messages::require_room(&partners::find(view.state, &self.partner_id)?)
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, _: &Caller) -> String {
        partners::change(scope, &self.partner_id, money::settle);
        self.partner_id
    }
}

impl Action for PartnerPay {
    type Plan = Proposed;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("partner_id", &self.partner_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Proposed, Refusal> {
        decided::require_running(view, FederationPart::Payouts)?;
        let partner = partners::find(view.state, &self.partner_id)?;
        let (account, due) = money::payable(view, &partner);
        let amount_sats = due.min(payouts::left(view));
        ensure(amount_sats > Sats::ZERO, || {
            precond(reason!("payout.nothing/due"))
        })?;
        let address = partner.theirs.unwrap_or_default().address;
        let source = Source {
            recipients: vec![PayoutRecipient {
                address,
                amount_sats,
            }],
            accounts: vec![account],
        };
        Proposed::new(view, caller, source, None)
    }

    fn execute(self, proposed: Proposed, scope: &mut Scope<'_>, caller: &Caller) -> String {
        proposed.carry_out(
            scope,
            caller,
            format!("statements with {}", self.partner_id),
        )
    }
}
