//! What hosting costs: each month in advance, by its days, from the payer's tab into the site's
//! budget. What the tab does not have is owed, and taken as soon as a day finds it there.

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{Contract, MailKind, Sats, SiteId};

use crate::club::dues;
use crate::core::scope::Scope;
use crate::identity::members;
use crate::jobs::email;
use crate::money::exchange_rates::costs;
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};
use crate::money::{books, provisional};

/// Charges what is due, and takes what it can.
pub(super) fn settle(scope: &mut Scope<'_>, contract: &mut Contract, today: Day) {
    let Some(payer) = contract
        .agreed()
        .next()
        .map(|one| one.says().member_id.clone())
    else {
        return;
    };
    let before = contract.owed_sats;
    while charge(scope, contract, today) {}
    let has_charged = contract.owed_sats > before;
    let tab = PrepaidBalance::tab(&payer);
    let sats = prepaid_balance::own_sats(scope, &tab).min(contract.owed_sats);
    let sats = provisional::final_part(&scope.view(), &tab.credit(), sats);
    if sats > Sats::ZERO && members::limits::require_undisputed(&scope.view(), &payer).is_ok() {
        prepaid_balance::spend(
            scope,
            &contract.id,
            "hosting",
            &tab,
            &books::budget(&contract.site_id),
            sats,
        );
        contract.owed_sats -= sats;
        contract.paid_sats += sats;
    }
    if has_charged && contract.owed_sats > Sats::ZERO {
        let words = format!(
            "Contract {}: {} sats for hosting are open. Top up your tab.",
            contract.id, contract.owed_sats
        );
        email::enqueue(scope, &payer, &SiteId::NONE, MailKind::Contract, &words);
    }
}

/// The rest of one month, if its first day has come.
fn charge(scope: &Scope<'_>, contract: &mut Contract, today: Day) -> bool {
    let from = dues::day(&contract.next_on);
    let price = contract
        .terms_on(&contract.next_on)
        .and_then(|terms| terms.price.as_ref());
    let Some(price) = price.filter(|_| from <= today) else {
        return false;
    };
    let sats = match costs::in_sats(&scope.view(), &price.price()) {
        Ok(sats) => sats,
        Err(refusal) => {
            contract.trouble = refusal.recorded(scope.protocol_version());
            return false;
        }
    };
    let behind =
        Day::parse(&contract.last_on).map_or(from.first(1), |last| last.plus(1).min(from.first(1)));
    let [days, month] =
        [from.until(behind), from.first(0).until(from.first(1))].map(i64::unsigned_abs);
    contract.owed_sats = contract
        .owed_sats
        .saturating_add((sats * days + Sats(month / 2)) / month);
    contract.next_on = behind.to_string();
    true
}
