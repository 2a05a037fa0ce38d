//! `club.set`: a site takes dues, or changes its terms.

use std::collections::BTreeSet;

use dctrl_proto::action::Payload;
use dctrl_proto::calendar::Zone;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::refusal::Reason;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{Club, ClubSet, DuesPlan, Offer, Refusal};

use crate::club::treasury;
use crate::club::{clubs, contracts, custody, dues, payment_accounts, reports};
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, invalid, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::sites::rights;
use crate::identity::{club_records, nodes};
use crate::money::{exchange_rates::rates, wallet};
use crate::vending::prices;

/// Plans, and readers of reports.
const NAMED_MAX: usize = 32;
const REMINDERS_MAX: usize = 8;

fn rule(holds: bool, field: &str, reason: Reason) -> Result<(), Refusal> {
    ensure(holds, || invalid(format!("club.{field}"), reason))
}

fn check_plans(plans: &[DuesPlan]) -> Result<(), Refusal> {
    let count = plans
        .iter()
        .map(|plan| &plan.id)
        .collect::<BTreeSet<_>>()
        .len();
    rule(
        count == plans.len() && count <= NAMED_MAX,
        "plans",
        reason!("club.terms/plans"),
    )?;
    plans.iter().try_for_each(|plan| {
        ids::id("club.plans.id", &plan.id)?;
        ids::name("club.plans.name", &plan.name)?;
        rule(
            [1, 2, 3, 4, 6, 12].contains(&plan.months),
            "plans.months",
            reason!("club.terms/period"),
        )?;
        rule(
            plan.amount.max(plan.family_amount) <= dues::AMOUNT_MAX,
            "plans.amount",
            reason!("club.terms/amount"),
        )
    })
}

fn check_rest(club: &Club, has_custodian: bool) -> Result<(), Refusal> {
    rule(
        has_custodian && club.keepers.len() <= custody::CUSTODIANS_MAX,
        "keepers",
        reason!("club.terms/custodians"),
    )?;
    rule(
        club.report_to.len() <= NAMED_MAX,
        "report_to",
        reason!("club.terms/members"),
    )?;
    rule(
        club.retention_days <= Club::RETENTION_DAYS_MAX,
        "retention_days",
        reason!("club.terms/retention"),
    )?;
    check_plans(&club.plans)
}

/// Refuses a new currency that the club could not bill in.
fn require_currency(view: &View<'_>, club: &Club, has_members: bool) -> Result<(), Refusal> {
    ensure(!has_members, || precond(reason!("club.currency")))?;
    ensure(
        club.currency.is_empty()
            || wallet::is_optional(view.state)
            || rates::fresh_median(view, &club.currency).is_some(),
        || precond(reason!("price.stale/unreported", currency = club.currency)),
    )?;
    Ok(())
}

/// Keeps the announced prices, and marks those that change now so that members hear of them.
fn follow_prices(before: &Club, club: &mut Club, height: u64) {
    let price = |it: &DuesPlan| (it.amount, it.family_amount, it.months);
    for plan in &mut club.plans {
        (plan.next_price, plan.price_height) = match before.plan(&plan.id) {
            Some(old) if price(old) == price(plan) => (old.next_price.clone(), old.price_height),
            Some(_) => (None, height),
            None => (None, 0),
        };
    }
}

impl Action for ClubSet {
    /// The club, and the offers to custodians who have yet to agree.
    type Plan = (Club, Vec<Offer>);

    fn check(&self) -> Result<(), Refusal> {
        let club = self.club.clone().unwrap_or_default();
        ids::id("club.site_id", &club.site_id)?;
        ids::name("club.zone", &club.zone)?;
        ids::text("club.zone_rule", &club.zone_rule)?;
        ids::text("club.bank_account", &club.bank_account)?;
        ids::id_or_none("club.biller", &club.biller)?;
        if !club.currency.is_empty() {
            ids::currency("club.currency", &club.currency)?;
        }
        club.keepers
            .iter()
            .try_for_each(|id| ids::id("club.keepers", id))?;
        club.report_to
            .iter()
            .try_for_each(|id| ids::id("club.report_to", id))?;
        let reminds = club.reminder_days.len() <= REMINDERS_MAX
            && club
                .reminder_days
                .iter()
                .all(|days| (-90..=365).contains(days));
        rule(
            Zone::parse(&club.zone_rule).is_some(),
            "zone_rule",
            reason!("club.terms/time_zone"),
        )?;
        rule(
            club.decimals <= if club.currency.is_empty() { 0 } else { 4 },
            "decimals",
            reason!("club.terms/decimals"),
        )?;
        rule(
            (1..=90).contains(&club.notice_days),
            "notice_days",
            reason!("club.terms/notice_days"),
        )?;
        rule(
            (1..=365).contains(&club.grace_days),
            "grace_days",
            reason!("club.terms/grace_days"),
        )?;
        rule(
            club.lock_days <= 365,
            "lock_days",
            reason!("club.terms/lock_days"),
        )?;
        rule(reminds, "reminder_days", reason!("club.terms/reminders"))?;
        rule(
            club.quiet_from.max(club.quiet_until) < 24,
            "quiet_from",
            reason!("club.terms/hour"),
        )?;
        // Whether a club may have no custodian depends on the state.
        match club.keepers.is_empty() {
            true => Ok(()),
            false => check_rest(&club, true),
        }
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let (state, mut club) = (view.state, self.club.clone().unwrap_or_default());
        if club.keepers.is_empty() {
            let still_waits = view.has(Change::AgreedCustody)
                && club_records::find(state, &club.site_id).is_some_and(|it| it.keepers.is_empty());
            check_rest(&club, still_waits)?;
        }
        rights::site(state, caller, Self::ACTION, &club.site_id)?;
        let names: Vec<String> = nodes::names(state).into_values().collect();
        for name in club
            .keepers
            .iter()
            .chain([&club.biller])
            .filter(|name| !name.is_empty())
        {
            ensure(names.contains(name), || {
                not_found(reason!("node/choices", name, known = names.join(", ")))
            })?;
        }
        let before = club_records::find(state, &club.site_id).unwrap_or_default();
        for id in club
            .report_to
            .iter()
            .filter(|id| !before.report_to.contains(id))
        {
            ensure(
                rights::has(state, id, &club.site_id, Permission::Read),
                || precond(reason!("club.report_to", id)),
            )?;
        }
        ensure(
            view.genesis.has_wallet() || !club.currency.is_empty(),
            || invalid("club.currency", reason!("currency.format/missing")),
        )?;
        let all = club_records::memberships(state, &club.site_id);
        if (&before.currency, before.decimals) != (&club.currency, club.decimals) {
            let has_books = treasury::is_in_use(state, &club.site_id);
            require_currency(view, &club, !all.is_empty() || has_books)?;
        }
        for one in all.iter().filter(|one| one.standing().runs()) {
            clubs::terms::require(state, &club, one).map_err(|refusal| {
                precond(reason!(
                    "club.in_use",
                    member_id = one.member_id,
                    why = Reason::from(refusal)
                ))
            })?;
        }
        contracts::membership::require_club(state, &before, &club)?;
        payment_accounts::require_person(view, caller, &before, &club)?;
        let offers = custody::ask(view, caller, &before, &mut club)?;
        let club = Club {
            statement_until: before.statement_until,
            fields: before.fields,
            documents: before.documents,
            has_workshop: before.has_workshop,
            has_calendars: before.has_calendars,
            ..club
        };
        Ok((club, offers))
    }

    fn execute(
        self,
        (mut club, offers): Self::Plan,
        scope: &mut Scope<'_>,
        caller: &Caller,
    ) -> String {
        let before = club_records::find(scope, &club.site_id).unwrap_or_default();
        follow_prices(&before, &mut club, scope.height());
        clubs::save(scope, club.clone());
        dues::review_club_soon(scope, &club.site_id);
        if before.keepers != club.keepers {
            custody::follow(scope, &club);
        }
        if before.zone_rule != club.zone_rule {
            prices::zone_changed(scope, &club.site_id);
            crate::vending::programs::zone_changed(scope, &club.site_id);
        }
        reports::club_changed(scope, &before, &club);
        payment_accounts::bank_account_saved(scope, caller, &before, &club);
        let offered = Vec::from_iter(offers.into_iter().map(|it| custody::offer(scope, it)));
        (offered.into_iter().next()).unwrap_or_else(|| club.site_id.into())
    }
}
