//! `claim.redeem`: put a guest's credit onto the own tab.
//!
//! What comes for the vend later goes the same way. If a payment vanishes, the member gives back
//! what they were credited.

use dctrl_proto::claim::redeem_bytes;
use dctrl_proto::v1::{ClaimRedeem, MemberId, Refusal, Sats, Vend};

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};
use crate::money::tabs::{self, claims};
use crate::money::vend_records;
use crate::vending::vends;

/// The vend, and who redeems.
pub(crate) struct Plan {
    vend: Box<Vend>,
    member_id: MemberId,
}

impl Action for ClaimRedeem {
    type Plan = Plan;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("vend_id", &self.vend_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Plan, Refusal> {
        let member_id = caller.member_id()?.to_owned();
        let vend = vend_records::find(view.state, &self.vend_id)?;
        claims::is_claim(&vend)?;
        let cluster = tables::meta(view.state).cluster;
        let bytes = redeem_bytes(&cluster, &vend.id, &member_id);
        claims::is_theirs(&vend, caller, &bytes, &self.signature)?;
        let sats = prepaid_balance::own_sats(view.state, &PrepaidBalance::of(&vend));
        ensure(sats > Sats::ZERO, || precond(reason!("claim.empty")))?;
        tabs::has_room(view.state, &member_id, sats)?;
        Ok(Plan {
            vend: Box::new(vend),
            member_id,
        })
    }

    fn execute(self, plan: Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        let mut vend = *plan.vend;
        let claim = PrepaidBalance::of(&vend);
        let sats = prepaid_balance::own_sats(scope, &claim);
        vend.redeemed_by = plan.member_id;
        let (from, to) = (claim.credit(), PrepaidBalance::of(&vend));
        prepaid_balance::give(scope, &vend.id, "claim redeemed", &from, &to, sats);
        let detail = format!("{sats} sats went onto the tab of {}.", vend.redeemed_by);
        vends::note(scope, &mut vend, &detail);
        vend.id
    }
}
