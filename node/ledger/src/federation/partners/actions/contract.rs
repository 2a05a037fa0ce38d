//! `partner.open` and `partner.end`

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{Partner, PartnerEnd, PartnerOpen, Refusal};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, exhausted, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::federation::partners;
use crate::identity::responsibility;
use crate::identity::sites::rights;

/// Each guest has a row at each of them.
const SITES_MAX: usize = 16;

impl Action for PartnerOpen {
    type Plan = Partner;

    const COST: u64 = 200;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("partner_id", &self.partner_id)?;
        ids::id("site_id", &self.site_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Partner, Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        let mut partner = partners::find(view.state, &self.partner_id)?;
        partner.site_ids.retain(|id| *id != self.site_id);
        if !self.close {
            partner.site_ids.push(self.site_id.clone());
            partner.site_ids.sort();
        }
        // Each operator has that many, once the protocol version knows whose a site is.
        let operator_of = |id| responsibility::for_site(view.state, id);
        let own = partner
            .site_ids
            .iter()
            .filter(|id| operator_of(id) == operator_of(&self.site_id));
        // A handover can leave an operator with more, who must still be able to close them.
        ensure(self.close || own.count() <= SITES_MAX, || {
            exhausted(reason!("partner.sites", max = SITES_MAX))
        })?;
        Ok(partner)
    }

    fn execute(self, partner: Partner, scope: &mut Scope<'_>, _: &Caller) -> String {
        partners::save(scope, &partner);
        partner.id
    }
}

impl Action for PartnerEnd {
    type Plan = Partner;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("partner_id", &self.partner_id)?;
        ids::text("reason", &self.reason)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Partner, Refusal> {
        let partner = partners::find(view.state, &self.partner_id)?;
        ensure(partner.ended_by.is_empty(), || {
            precond(reason!("partner.ended/already"))
        })?;
        Ok(Partner {
            ended_by: caller.member_id()?.to_owned(),
            reason: self.reason.clone(),
            ..partner
        })
    }

    fn execute(self, partner: Partner, scope: &mut Scope<'_>, _: &Caller) -> String {
        partners::save(scope, &partner);
        partner.id
    }
}
