//! `membership.merge`: two entries for one person become one.
//!
//! It moves only what the club could move anyway: its own money and its own fobs. Keys and bitcoin
//! stay where they are, so a club cannot take somebody over by calling them a duplicate.

use dctrl_proto::account::{books, named};
use dctrl_proto::action::Payload;
use dctrl_proto::calendar::Day;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{
    DuesInvoice, EntryKind, MemberEvent, MemberId, Membership, MembershipMerge, Refusal, Sats,
    SignedSats, SiteEntry, SiteId, Standing,
};

use super::history;
use crate::StateRead;
use crate::club::clubs::terms::GROUPS_MAX;
use crate::club::dues::money::{self, Way};
use crate::club::dues::{self, File, day, invoices, rebilling, status};
use crate::club::{changes, contracts, fobs};
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::club_records;
use crate::identity::members;
use crate::identity::sites::rights;
use crate::jobs::email;
use crate::money::accounts::{self, journal};

/// How many duplicates one entry can take in.
const MERGED_MAX: usize = 8;

/// The entry that stands for a member in a club's books. Payments for a duplicate, and the reversals
/// of its earlier ones, go there.
pub(crate) fn survivor(view: &View<'_>, site_id: &SiteId, id: &MemberId) -> MemberId {
    club_records::present_or_former(view.state, id, site_id)
        .filter(Membership::is_merged)
        .map_or_else(|| id.clone(), |it| it.into_member_id)
}

fn is_paid(invoice: &DuesInvoice) -> bool {
    invoice.paid_sats.0 + invoice.transferred_amount + invoice.rebate_amount > 0
}

fn require_movable(
    state: &dyn StateRead,
    duplicate: &Membership,
    kept: &Membership,
) -> Result<(), Refusal> {
    let id = &duplicate.member_id;
    contracts::membership::require_none(state, id, &duplicate.site_id)?;
    let is_plain = rights::is_ordinary(state, id)
        && duplicate.family.is_empty()
        && duplicate.merged_member_ids.is_empty();
    ensure(is_plain, || precond(reason!("merge.duplicate")))?;
    let has_no_bitcoin = members::tab(state, id).balance_sats == SignedSats::ZERO
        && duplicate.coming_sats + money::credit_sats(state, id) == Sats::ZERO;
    ensure(has_no_bitcoin, || precond(reason!("merge.bitcoin")))?;
    let club = club_records::require(state, &kept.site_id)?;
    let first = rebilling::billed_from(state, &club, kept);
    let has_paid = duplicate.credit_amount + duplicate.rebate_amount > 0
        || rebilling::covering(state, duplicate, first)
            .iter()
            .any(is_paid);
    ensure(kept.payer_id().is_empty() || !has_paid, || {
        precond(reason!("merge.household"))
    })?;
    let is_double = |from_on: &String| day(from_on) >= first;
    ensure(
        invoices::open(state, duplicate)
            .iter()
            .all(|it| it.is_fee() || (is_double(&it.from_on) && it.debit_number == 0)),
        || precond(reason!("merge.open")),
    )
}

/// Cancels the duplicate's invoices from a day on. What was paid to the club becomes its credit.
fn cancel_invoices(scope: &mut Scope<'_>, file: &mut File, first: Day) {
    let doubles = money::recent(scope, &file.membership)
        .into_iter()
        .take_while(|it| day(&it.from_on) >= first);
    // A rebate that was carried forward rests on the payment, so both cannot be moved.
    let paid: u64 = doubles
        .take_while(|it| it.carried_amount == 0)
        .map(|it| it.transferred_amount)
        .sum();
    file.is_undoing = true;
    money::reopen(scope, file, Way::Bank, paid);
    file.membership.credit_amount += paid;
    for mut invoice in std::mem::take(&mut file.open) {
        money::waive(scope, &mut invoice, "It was issued to a duplicate.");
    }
    for mut invoice in rebilling::covering(scope, &file.membership, first) {
        if is_paid(&invoice) {
            file.membership.rebate_amount += rebilling::cut(scope, &mut invoice, first);
        }
    }
}

/// Moves the duplicate's accounts in the club's books, with an entry for each member's statement.
fn move_accounts(scope: &mut Scope<'_>, file: &File, into_id: &MemberId, by_id: &MemberId) {
    let (site_id, id) = (&file.club.site_id, &file.membership.member_id);
    let terms = accounts::terms_at(scope, site_id).filter(|it| it.site_id == site_id);
    let own = terms
        .iter()
        .flat_map(|it| [books::MEMBERS, books::DEPOSITS].map(|kind| (kind, &it.currency)));
    for (kind, currency) in own.chain([(books::DUES_CREDIT, &file.club.currency)]) {
        let amount = -journal::balance(scope, site_id, currency, &named(kind, id));
        for (member_id, amount) in [(id, amount), (into_id, -amount)]
            .into_iter()
            .filter(|_| amount != 0)
        {
            journal::post(
                scope,
                SiteEntry {
                    site_id: site_id.clone(),
                    currency: currency.clone(),
                    member_id: member_id.clone(),
                    by_id: by_id.clone(),
                    kind: EntryKind::Correction.into(),
                    postings: journal::transfer(
                        &named(kind, member_id),
                        books::CORRECTIONS,
                        amount,
                    ),
                    ..SiteEntry::default()
                },
            );
        }
    }
}

fn merge(scope: &mut Scope<'_>, id: &MemberId, into_id: &MemberId, by_id: &MemberId) {
    let (mut file, kept) = (File::of(scope, id), File::of(scope, into_id).membership);
    let first = rebilling::billed_from(scope, &file.club, &kept);
    // An applicant has no first billed day.
    let is_in_household =
        file.membership.standing().runs() && !file.membership.payer_id().is_empty();
    let first_in_household = is_in_household
        .then(|| first.max(rebilling::billed_from(scope, &file.club, &file.membership)));
    cancel_invoices(scope, &mut file, first);
    move_accounts(scope, &file, into_id, by_id);
    let (before, duplicate) = (file.membership.clone(), &mut file.membership);
    (duplicate.credit_amount, duplicate.rebate_amount) = (0, 0);
    duplicate.into_member_id.clone_from(into_id);
    duplicate.erasure_asked_on.clear();
    duplicate.last_import = None;
    // Reports then never count it, as after an import by mistake.
    if duplicate.joined_on >= kept.joined_on {
        duplicate.joined_on.clear();
    }
    status::enter(
        scope,
        duplicate,
        Standing::Left,
        "It was merged into another entry.",
    );
    file.close(scope);
    if let Some(first) = first_in_household {
        rebilling::for_household(scope, File::of(scope, before.payer_id()), first);
        dues::review(scope, before.payer_id());
    }

    let mut file = File::of(scope, into_id);
    let kept = &mut file.membership;
    kept.credit_amount += before.credit_amount;
    kept.rebate_amount += before.rebate_amount;
    kept.merged_member_ids.push(id.clone());
    kept.last_import = None;
    if scope.has(Change::MergeKeepsErasure) && kept.erasure_asked_on.is_empty() {
        kept.erasure_asked_on.clone_from(&before.erasure_asked_on);
    }
    let groups = &mut kept.terms.get_or_insert_default().groups;
    for group in before.groups() {
        if groups.len() < GROUPS_MAX && !groups.contains(group) {
            groups.push(group.clone());
        }
    }
    file.close(scope);
}

impl Action for MembershipMerge {
    type Plan = SiteId;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("member_id", &self.member_id)?;
        ids::id("into_member_id", &self.into_member_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<SiteId, Refusal> {
        let (state, site_id) = (
            view.state,
            club_records::site_of(view.state, &self.into_member_id),
        );
        rights::require(state, caller, Self::ACTION, &site_id)?;
        let kept = club_records::membership(state, &self.into_member_id)?;
        let duplicate = club_records::membership(state, &self.member_id).unwrap_or_default();
        let fits = kept.standing().runs()
            && kept.merged_member_ids.len() < MERGED_MAX
            && duplicate.site_id == site_id
            && self.member_id != self.into_member_id
            && !duplicate.is_merged()
            && !duplicate.released;
        ensure(fits, || precond(reason!("merge.entries")))?;
        changes::require_turn(view, &self.into_member_id, caller.member_id()?)?;
        require_movable(state, &duplicate, &kept)?;
        fobs::merge::require_room(view, &site_id, &self.member_id, &self.into_member_id)?;
        Ok(site_id)
    }

    fn execute(self, site_id: SiteId, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let (id, into_id, by_id) = (
            &self.member_id,
            &self.into_member_id,
            &caller.signing_member().id,
        );
        fobs::merge::hand_over(scope, &site_id, id, into_id);
        crate::club::workshop::merge(scope, &site_id, id, into_id);
        email::quietly(scope, true, |scope| merge(scope, id, into_id, by_id));
        history::record(
            scope,
            MemberEvent {
                other_member_id: id.clone(),
                ..MemberEvent::new("merged", into_id, by_id)
            },
        );
        // Somebody who uses the duplicate has to hear where it has gone, and may be another person.
        if members::find(scope, id).is_some_and(|it| members::has_signed_in(scope, &it)) {
            history::record(scope, MemberEvent::new("duplicate", id, by_id));
        }
        self.into_member_id.into()
    }
}
