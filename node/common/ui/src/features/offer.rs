//! Describes what a member is asked to agree to.

use dctrl_proto::v1::{Club, Offer};

use crate::features::{
    dues,
    names::{self, Names},
};
use crate::format::money::sats;

/// What accepting the offer would do.
#[must_use]
pub fn terms(names: &Names, offer: &Offer) -> String {
    let (who, site) = (names.of(&offer.member_id), &offer.site_id);
    if !offer.machine_id.is_empty() {
        return t!(
            "offer-machine-moves-from-to",
            site = site,
            who = who,
            machine = offer.machine_id,
            to_site = offer.to_site_id
        );
    }
    if !offer.node.is_empty() {
        return t!("custody-offer", node = offer.node, site = site);
    }
    if let Some(limits) = &offer.limits {
        let (credit, by) = (sats(limits.credit_limit_sats), names.of(&offer.offered_by));
        return t!("offer-may-owe-up-to", who = who, credit = credit, by = by);
    }
    let Some(membership) = &offer.membership else {
        let roles = names::roles(&offer.roles).into_iter();
        let roles = roles.reduce(|first, next| t!("offer-and", first = first, next = next));
        return t!(
            "offer-becomes-at",
            who = who,
            site = site,
            roles = roles.unwrap_or_default()
        );
    };
    let terms = membership.terms.clone().unwrap_or_default();
    let club = Club {
        currency: offer.currency.clone(),
        decimals: offer.decimals,
        ..Club::default()
    };
    let price = match (&offer.plan, terms.reduction_percent) {
        (None, _) => t!("offer-pays-dues", payer = names.of(&terms.payer_id)),
        (Some(plan), 0) => dues::plan(&club, plan),
        (Some(plan), percent) => t!(
            "offer-less",
            percent = percent,
            plan = dues::plan(&club, plan)
        ),
    };
    t!(
        "offer-joins-club-at-and",
        who = who,
        site = site,
        price = price
    )
}
