//! `account.terms`: a site starts to keep accounts, or changes their limits.

use dctrl_proto::action::Payload;
use dctrl_proto::currency::decimals;
use dctrl_proto::v1::{AccountTerms, AccountTermsSet, MemberId, Refusal};

use super::{check_amount, keys, records};
use crate::core::caller::Caller;
use crate::core::refuse::{ensure, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::identity::club_records;
use crate::identity::sites::rights;

/// As for doors: 30 days.
const OFFLINE_HOURS_MAX: u32 = 720;

impl Action for AccountTermsSet {
    type Plan = AccountTerms;

    fn check(&self) -> Result<(), Refusal> {
        let terms = self.terms.clone().unwrap_or_default();
        ids::id("terms.site_id", &terms.site_id)?;
        ids::currency("terms.currency", &terms.currency)?;
        check_amount("terms.credit_limit", terms.credit_limit, 0)?;
        check_amount("terms.low_balance", terms.low_balance, 0)?;
        check_amount("terms.day_limit", terms.day_limit, 0)?;
        check_amount("terms.everyday_limit", terms.everyday_limit, 0)?;
        check_amount("terms.offline_allowance", terms.offline_allowance, 0)?;
        let hours = u32::from(terms.offline_allowance > 0)..=OFFLINE_HOURS_MAX;
        ensure(hours.contains(&terms.offline_hours), || {
            invalid(
                "terms.offline_hours",
                reason!("account.offline_hours", max = OFFLINE_HOURS_MAX),
            )
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<AccountTerms, Refusal> {
        let (state, terms) = (view.state, self.terms.clone().unwrap_or_default());
        let site_id = &terms.site_id;
        rights::site(state, caller, Self::ACTION, site_id)?;
        if let Some(club) = club_records::find(state, site_id).filter(|it| !it.currency.is_empty())
        {
            ensure(
                club.currency == terms.currency && club.decimals == decimals(&club.currency),
                || {
                    invalid(
                        "terms.currency",
                        reason!("account.currency/club", currency = club.currency),
                    )
                },
            )?;
        }
        let is_used = !state
            .scan(&keys::account(site_id, &MemberId::NONE), None, 1)
            .is_empty();
        let before: Option<AccountTerms> = tables::read(state, &keys::terms(site_id));
        ensure(
            !is_used || before.is_none_or(|it| it.currency == terms.currency),
            || precond(reason!("account.currency/booked")),
        )?;
        Ok(terms)
    }

    fn execute(self, terms: AccountTerms, scope: &mut Scope<'_>, _: &Caller) -> String {
        let site_id = terms.site_id.clone();
        scope.put(keys::terms(&site_id), &terms);
        scope.emit_record(records::terms(terms));
        site_id.into()
    }
}
