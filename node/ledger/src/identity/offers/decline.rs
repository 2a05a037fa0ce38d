//! `offer.decline`: a member turns an offer down, or the site takes it back.

use dctrl_proto::site::Permission;
use dctrl_proto::v1::{Offer, OfferDecline, Refusal};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::offers;
use crate::identity::sites::rights;

impl Action for OfferDecline {
    type Plan = Offer;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("offer_id", &self.offer_id)?;
        ids::id_or_none("member_id", &self.member_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Offer, Refusal> {
        let own = caller.member_id()?;
        if self.member_id.is_empty() || self.member_id == own {
            return offers::find(view.state, own, &self.offer_id);
        }
        let offer = offers::find(view.state, &self.member_id, &self.offer_id)?;
        if offer.offered_by != own {
            rights::require_admin_key(view.state, caller, &offer.site_id, Permission::People)
                .map_err(|_| offers::unknown())?;
        }
        Ok(offer)
    }

    fn execute(self, offer: Offer, scope: &mut Scope<'_>, _: &Caller) -> String {
        offers::end(scope, &offer);
        self.offer_id
    }
}
