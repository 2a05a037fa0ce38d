//! Describes what a member is asked to agree to.

use dctrl_proto::v1::{Club, Offer};

use crate::features::dues;
use crate::format::money::sats;

/// What accepting the offer would do.
#[must_use]
pub fn terms(offer: &Offer) -> String {
    let (who, site) = (&offer.member_id, &offer.site_id);
    if !offer.machine_id.is_empty() {
        return format!(
            "Machine {} moves from {site} to {}, where the contract with {who} no longer covers it.",
            offer.machine_id, offer.to_site_id
        );
    }
    if let Some(limits) = &offer.limits {
        let (credit, by) = (sats(limits.credit_limit_sats), &offer.offered_by);
        return format!("{who} may owe up to {credit} on their tab, as credit from {by}.");
    }
    let Some(membership) = &offer.membership else {
        return format!("{who} becomes {} at {site}.", offer.roles.join(" and "));
    };
    let terms = membership.terms.clone().unwrap_or_default();
    let club = Club {
        currency: offer.currency.clone(),
        decimals: offer.decimals,
        ..Club::default()
    };
    let price = match (&offer.plan, terms.reduction_percent) {
        (None, _) => format!("{} pays the dues", terms.payer_id),
        (Some(plan), 0) => dues::plan(&club, plan),
        (Some(plan), percent) => format!("{}, less {percent} %", dues::plan(&club, plan)),
    };
    format!(
        "{who} joins the club at {site} ({price}), and is billed from the day of accepting. The club \
         can then see their personal data, and becomes their home if they have none."
    )
}
