//! `club.price`: announces a plan's next price.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{Club, PlanPriceSet, Refusal};

use crate::club::{clubs, dues};
use crate::core::caller::Caller;
use crate::core::deadlines::Queue;
use crate::core::ids;
use crate::core::refuse::{ensure, invalid, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::club_records;
use crate::identity::responsibility::shares;
use crate::identity::sites::rights;

pub(super) const TABLES: &[&[u8]] = &[b"plan-price/", b"plan-price-at/"];

/// By club and plan: the announced price becomes the price.
pub(super) static STARTS: Queue = Queue {
    table: TABLES[0],
    times: Some(TABLES[1]),
    operator_of: Some(shares::of_site),
    fire: start,
};

fn start(scope: &mut Scope<'_>, id: &str) {
    let (site_id, plan_id) = id.split_once('/').unwrap_or_default();
    let mut club = club_records::find(scope, &site_id.into()).unwrap_or_default();
    if let Some(plan) = club.plans.iter_mut().find(|it| it.id == plan_id)
        && let Some(price) = plan.next_price.take()
    {
        (plan.amount, plan.family_amount) = (price.amount, price.family_amount);
        clubs::save(scope, club);
    }
}

impl Action for PlanPriceSet {
    type Plan = Club;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::id("plan_id", &self.plan_id)?;
        self.price.iter().try_for_each(|price| {
            ids::day("price.from_on", &price.from_on)?;
            ensure(
                price.amount.max(price.family_amount) <= dues::AMOUNT_MAX,
                || invalid("price.amount", reason!("dues.amount/too_large")),
            )
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Club, Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        let club = club_records::require(view.state, &self.site_id)?;
        let plan = club
            .plan(&self.plan_id)
            .ok_or_else(|| not_found(reason!("club.plan/unknown")))?;
        let today = club.clocks().day(view.time_ms);
        let billed_until = today.plus(club.notice_days);
        ensure(
            plan.next_price
                .iter()
                .all(|it| dues::day(&it.from_on) > billed_until),
            || precond(reason!("club.price_billed")),
        )?;
        let is_new = self
            .price
            .iter()
            .all(|it| (it.amount, it.family_amount) != (plan.amount, plan.family_amount));
        ensure(is_new && plan.next_price != self.price, || {
            precond(reason!("membership.same"))
        })?;
        if let Some(price) = &self.price {
            super::require_day(
                dues::day(&price.from_on),
                club.earliest_price_day(today),
                today,
            )?;
        }
        Ok(club)
    }

    fn execute(self, mut club: Club, scope: &mut Scope<'_>, _: &Caller) -> String {
        let at_ms = self
            .price
            .as_ref()
            .map(|it| club.clocks().at_ms(dues::day(&it.from_on), 0));
        STARTS.set(scope, &format!("{}/{}", self.site_id, self.plan_id), at_ms);
        if let Some(plan) = club.plans.iter_mut().find(|it| it.id == self.plan_id) {
            (plan.next_price, plan.price_height) = (self.price, scope.height());
        }
        clubs::save(scope, club);
        dues::review_club_soon(scope, &self.site_id);
        self.plan_id
    }
}
