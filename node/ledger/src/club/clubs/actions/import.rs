//! `membership.import`: a club takes in a member whom it has brought from another federation.
//!
//! The member is always new here, so the club can put no debt on anybody who is somebody else's.

use dctrl_proto::v1::{
    DuesInvoice, DuesState, ImportedInvoice, Membership, MembershipImport, MembershipSet, Refusal,
    SealedDetails, SiteMember, Standing,
};
use dctrl_proto::{action::Payload, calendar::Day};

use super::enrol;
use crate::club::{
    clubs::{self, terms},
    dues::{self, issue},
};
use crate::core::{
    caller::Caller,
    ids,
    refuse::{ensure, exists, invalid, precond},
    registry::Action,
    scope::{Scope, View},
};
use crate::identity::credentials::Maker;
use crate::identity::persons::Writer;
use crate::identity::{
    club_records, members, persons,
    sites::{people, rights},
};

/// The highest imported number in a reference, and count of an invoice. Both leave room for more.
const REFERENCE_MAX: u32 = 5_000_000;
const COUNT_MAX: u32 = 1_000_000;

/// How far from today the days of an invoice may be.
const DAYS_MAX: i64 = 50 * 366;

/// How far ahead an invoice's period may end. A notice takes effect only then.
const BILLED_DAYS_MAX: i64 = 3 * 366;

pub(crate) struct Plan {
    at_site: SiteMember,
    details: Option<SealedDetails>,
    /// A guest has none.
    membership: Option<Membership>,
    open: Vec<DuesInvoice>,
    /// An applicant who has to give up the imported reference.
    displaced: Option<Membership>,
}

fn check_invoice(invoice: &ImportedInvoice) -> Result<(), Refusal> {
    if invoice.plan_id != DuesInvoice::FEE_PLAN {
        ids::id("open.plan_id", &invoice.plan_id)?;
    }
    ids::day_or_none("open.lock_on", &invoice.lock_on)?;
    ids::id_or_none("open.number", &invoice.number.to_ascii_lowercase())?;
    [
        &invoice.from_on,
        &invoice.to_on,
        &invoice.due_on,
        &invoice.pay_by,
    ]
    .into_iter()
    .try_for_each(|day| ids::day("open", day))?;
    let is_sound = (1..=dues::AMOUNT_MAX).contains(&invoice.amount)
        && invoice.from_on <= invoice.to_on
        && invoice.tax_basis_points <= 10_000
        && invoice.tax_tenths < 10
        && (DuesState::Issued..=DuesState::Locked).contains(&invoice.stage());
    ensure(is_sound, || {
        invalid("open", reason!("membership.import/invoice"))
    })
}

fn require_near(today: Day, import: &MembershipImport, set: &MembershipSet) -> Result<(), Refusal> {
    let days = import
        .open
        .iter()
        .flat_map(|one| [&one.from_on, &one.due_on, &one.pay_by, &one.lock_on])
        .chain([&import.last_on, &set.billed_from]);
    let is_near = |day: Day| today.until(day).abs() <= DAYS_MAX;
    let ends_soon = |one: &ImportedInvoice| today.until(dues::day(&one.to_on)) <= BILLED_DAYS_MAX;
    ensure(
        days.filter_map(|day| Day::parse(day)).all(is_near) && import.open.iter().all(ends_soon),
        || precond(reason!("membership.import/day")),
    )
}

/// The new membership, and the applicant whose reference it takes.
fn membership(
    view: &View<'_>,
    import: &MembershipImport,
    set: &MembershipSet,
) -> Result<(Membership, Option<Membership>), Refusal> {
    let club = club_records::require(view.state, &set.site_id)?;
    let today = club.clocks().day(view.time_ms);
    require_near(today, import, set)?;
    // Otherwise one member's bank transfers would pay another's dues.
    let holder = clubs::with_reference(view.state, &set.site_id, import.reference_number);
    // Anybody can apply, but an applicant has no invoice with that reference yet.
    let gives_way = |one: &Membership| one.next_on.is_empty();
    ensure(holder.as_ref().is_none_or(gives_way), || {
        exists(reason!("membership.import/reference"))
    })?;
    let billed = Day::parse(&set.billed_from).unwrap_or(today);
    let mut membership = clubs::at(view, &set.member_id, &set.site_id)?;
    membership.terms.clone_from(&set.terms);
    if import.standing().has_ended() {
        membership.joined_on = Day::parse(&set.joined_on).unwrap_or(today).to_string();
        // If they come back, no day is billed twice.
        membership.next_on = billed.max(today).to_string();
        membership.set_standing(import.standing());
    } else {
        // A yearly invoice may be out for a period that ends more than a year from today.
        let within_a_year = MembershipSet {
            billed_from: billed.min(today.plus(366)).to_string(),
            ..set.clone()
        };
        enrol::begin(&within_a_year, today, &mut membership)?;
        membership.next_on = billed.to_string().max(membership.next_on);
        terms::require(view.state, &club, &membership)?;
    }
    let imported = Membership {
        reference_number: if import.reference_number == 0 {
            membership.reference_number
        } else {
            import.reference_number
        },
        invoices: import.invoices,
        credit_amount: import.credit_amount,
        last_on: import.last_on.clone(),
        own_notice: import.own_notice,
        club_notice: !import.own_notice && !import.last_on.is_empty(),
        is_new: import.is_new,
        ..membership
    };
    Ok((imported, holder))
}

impl Action for MembershipImport {
    type Plan = Box<Plan>;

    fn check(&self) -> Result<(), Refusal> {
        let set = self.membership.clone().unwrap_or_default();
        ids::id("membership.member_id", &set.member_id)?;
        ids::id("membership.site_id", &set.site_id)?;
        [&set.joined_on, &set.billed_from, &self.last_on]
            .into_iter()
            .try_for_each(|day| ids::day_or_none("membership", day))?;
        set.terms.iter().try_for_each(terms::check)?;
        self.open.iter().try_for_each(check_invoice)?;
        let counts = Vec::from_iter([0].into_iter().chain(self.open.iter().map(|one| one.count)));
        let is_sound = counts.is_sorted_by(|one, next| one < next && *next <= self.invoices)
            && self.open.len() <= dctrl_proto::bank::OPEN_MAX
            && self.invoices <= COUNT_MAX
            && self.reference_number <= REFERENCE_MAX
            && self.credit_amount <= dues::AMOUNT_MAX
            && self.standing() != Standing::Applied
            && (self.standing() != Standing::Unspecified
                || (self.open.is_empty() && self.credit_amount == 0));
        ensure(is_sound, || {
            invalid("membership", reason!("membership.import/impossible"))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Box<Plan>, Refusal> {
        let (state, set) = (view.state, self.membership.clone().unwrap_or_default());
        rights::site(state, caller, Self::ACTION, &set.site_id)?;
        let club = club_records::require(state, &set.site_id)?;
        ensure(members::find(state, &set.member_id).is_none(), || {
            exists(reason!("member.id/taken"))
        })?;
        ensure(!club.currency.is_empty() || self.credit_amount == 0, || {
            precond(reason!("membership.import/bitcoin"))
        })?;
        let is_guest = self.standing() == Standing::Unspecified;
        // Guests count towards no club's size, so one is taken only where a member would be.
        let (membership, displaced) = if is_guest {
            clubs::at(view, &set.member_id, &set.site_id).map(|_| (None, None))?
        } else {
            membership(view, self, &set).map(|(it, displaced)| (Some(it), displaced))?
        };
        let mut at_site = enrol::at_site(view, &set.site_id, &set.member_id)?;
        if is_guest || self.standing().has_ended() {
            at_site.roles = vec!["guest".to_owned()];
        }
        let open = self
            .open
            .iter()
            .map(|one| issue::imported(view, &club, &set.member_id, one));
        Ok(Box::new(Plan {
            at_site,
            details: enrol::details(state, &club, &set)?,
            membership,
            open: open.collect::<Result<_, _>>()?,
            displaced,
        }))
    }

    fn execute(self, plan: Box<Plan>, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let (id, site_id) = (plan.at_site.member_id.clone(), plan.at_site.site_id.clone());
        enrol::register(scope, &id);
        people::save(scope, plan.at_site);
        if let Some(details) = plan.details {
            persons::keep_sealed(
                scope,
                &id,
                details,
                &Writer::of_club(&Maker::of(caller), &site_id),
            );
        }
        if self.only_essential {
            let mut person = persons::person(scope, &id);
            person.only_essential = true;
            persons::save(scope, &person);
        }
        if let Some(membership) = plan.membership {
            let mut file = dues::File::open(scope, membership);
            file.open = plan.open;
            file.open
                .iter_mut()
                .for_each(|invoice| issue::take_over(scope, invoice));
            file.close(scope);
            // A notice is only looked at once the membership runs, which it does from here on.
            if !self.last_on.is_empty() {
                dues::review(scope, &id);
            }
        }
        if let Some(applicant) = plan.displaced {
            clubs::renumber(scope, applicant);
        }
        id.into()
    }
}
