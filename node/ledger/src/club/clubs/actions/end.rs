//! `membership.end`: gives notice, bans a member, or rejects an application.

use dctrl_proto::action::Role;
use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{
    Club, DuesInvoice, MailKind, MemberEvent, MemberId, Membership, MembershipEnd, Refusal, Sats,
    Standing,
};

use crate::StateRead;
use crate::club::dues::{self, File, invoices, money, rebilling, status};
use crate::club::{changes, contracts, member_records::history};
use crate::core::caller::Caller;
use crate::core::refuse::{denied, ensure, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::identity::club_records;
use crate::identity::members::{self, limits::PerDay};
use crate::identity::sites::{people, rights};
use crate::jobs::email;

fn is_part_paid(invoice: &DuesInvoice) -> bool {
    invoice.paid_sats > Sats::ZERO || invoice.transferred_amount > 0
}

/// The end of the current period, or if `counts_paid`, of the last one that is at least partly paid.
fn period_end(
    state: &dyn StateRead,
    (club, today): (&Club, Day),
    member: &Membership,
    counts_paid: bool,
) -> Day {
    let payer = club_records::membership(state, member.payer_id()).ok();
    let payer = payer.as_ref().unwrap_or(member);
    let is_paid =
        |one: &DuesInvoice| is_part_paid(one) || (one.amount == 0 && one.rebate_amount > 0);
    let stands = |one: &DuesInvoice| {
        !one.is_fee()
            && one.cut_on != one.from_on
            && (dues::day(&one.from_on) <= today || (counts_paid && is_paid(one)))
    };
    let mut own = invoices::newest(state, payer).take_while(|one| one.site_id == club.site_id);
    let billed = own
        .find(stands)
        .map(|one| one.covered().end.plus(-1))
        .filter(|day| *day >= today);
    let running = club
        .plan(payer.plan_id())
        .filter(|_| dues::day(&member.joined_on) <= today && !member.is_on_pause)
        .map(|plan| plan.period_of(payer, today).end.plus(-1));
    billed.or(running).unwrap_or(today)
}

/// The earliest last day for which a present member can give notice themselves.
pub(in crate::club::clubs) fn earliest(
    state: &dyn StateRead,
    club: &Club,
    member: &Membership,
    today: Day,
) -> Day {
    let usual = period_end(state, (club, today), member, false);
    let recent = member
        .objection
        .iter()
        .filter(|it| today <= dues::day(&it.to_on));
    let changes = recent
        .map(|it| &it.from_on)
        .chain(member.next_change.iter().map(|it| &it.from_on));
    changes
        .map(|from| dues::day(from).plus(-1))
        .fold(usual, Day::min)
}

/// Sets the membership's last day, and waives invoices for later periods.
pub(in crate::club::clubs) fn end_with(scope: &mut Scope<'_>, file: &mut File, last: Day) {
    let before = file.membership.next_on.clone();
    for invoice in file
        .open
        .iter_mut()
        .filter(|one| dues::day(&one.from_on) > last)
    {
        let rebate = invoice.rebate_amount.saturating_sub(invoice.carried_amount);
        file.membership.rebate_amount += rebate;
        invoice.carried_amount += rebate;
        money::waive(scope, invoice, "The membership ends before.");
        file.membership.next_on = invoice.from_on.clone().min(file.membership.next_on.clone());
    }
    dues::issue::follow_payer(scope, &file.membership, |next_on| next_on == before);
    file.membership.last_on = last.to_string();
}

/// Checks that an imported member has not paid, signed in or been edited, and so can be struck off.
fn require_unused(state: &dyn StateRead, membership: &Membership) -> Result<(), Refusal> {
    let id = &membership.member_id;
    let is_unused = membership.last_import.is_some_and(|mark| mark.is_added)
        && membership.family.is_empty()
        && membership.credit_amount == 0
        && membership.coming_sats + money::credit_sats(state, id) == Sats::ZERO
        && !invoices::newest(state, membership).any(|one| is_part_paid(&one))
        && members::find(state, id).is_some_and(|one| !members::has_signed_in(state, &one));
    ensure(is_unused, || precond(reason!("membership.mistake")))
}

/// Ends a membership as if it had never begun.
fn strike(scope: &mut Scope<'_>, membership: Membership) {
    let cause = "It was imported by mistake.";
    let (payer_id, first) = (
        membership.payer_id().clone(),
        Day::parse(&membership.billed_from),
    );
    let mut file = File::open(scope, membership);
    for mut invoice in std::mem::take(&mut file.open) {
        money::waive(scope, &mut invoice, cause);
    }
    // If they are imported again, the same days can be billed.
    file.membership.next_on = file.today.plus(-366).to_string();
    status::enter(scope, &mut file.membership, Standing::Left, cause);
    file.membership.joined_on.clear();
    file.membership.last_import = None;
    file.close(scope);
    if let (Some(first), Ok(payer)) = (first, club_records::membership(scope, &payer_id))
        && payer.rebill_before > first.to_string()
    {
        // A payer who came with the same import is about to be removed too.
        email::quietly(
            scope,
            payer.last_import.is_some_and(|it| it.is_added),
            |scope| {
                dues::rebilling::for_household(scope, File::of(scope, &payer_id), first);
                dues::review(scope, &payer_id);
            },
        );
    }
}

fn require_last_day(
    view: &View<'_>,
    caller: &Caller,
    member: &Membership,
    last: Day,
) -> Result<(), Refusal> {
    let club = club_records::require(view.state, &member.site_id)?;
    let (today, id) = (club.clocks().day(view.time_ms), &member.member_id);
    let first = match club_records::require_staff(view.state, caller, id) {
        Ok(()) => today
            .plus(-changes::BACK_DAYS_MAX)
            .max(dues::day(&member.joined_on).plus(-1)),
        Err(_) => earliest(view.state, &club, member, today),
    };
    changes::require_turn(view, id, caller.member_id()?)?;
    changes::require_day(last, first, today)
}

/// Neither side can put off the end for which the other has given notice.
fn not_after_other_notice(member: &Membership, last: Day) -> Day {
    let have_both = member.own_notice && member.club_notice;
    Day::parse(&member.last_on)
        .filter(|_| have_both)
        .map_or(last, |other| other.min(last))
}

/// Confirms a notice by email. There is a limit, because it can be withdrawn any number of times.
fn confirm(scope: &mut Scope<'_>, member: &Membership, kind: MailKind) {
    let emails = PerDay::new(&member.member_id, "notice", 4);
    if emails.allows(&scope.view()) {
        email::enqueue(
            scope,
            &member.member_id,
            &member.site_id,
            kind,
            &member.last_on,
        );
        emails.count(scope);
    }
}

/// Adds the action to the member's history. A household hears that it ends with its payer.
fn record(scope: &mut Scope<'_>, end: &MembershipEnd, member: &Membership, by_id: &MemberId) {
    let kind = match member.standing() {
        _ if end.ban => "banned",
        _ if end.withdraw => "notice-withdrawn",
        Standing::Left => "application-ended",
        _ => "notice",
    };
    history::record(
        scope,
        MemberEvent {
            to_on: member.last_on.clone(),
            ..MemberEvent::new(kind, &member.member_id, by_id)
        },
    );
    for id in &member.family {
        let mut one = tables::must(club_records::membership(scope, id));
        if one.last_on.is_empty() {
            one.last_on.clone_from(&member.last_on);
            confirm(scope, &one, MailKind::Notice);
        }
    }
}

/// Whether taking this member's notice back changes invoices that their household has got already.
fn is_billed_anew(member: &Membership) -> bool {
    !member.payer_id().is_empty() && !member.last_on.is_empty()
}

/// Sets or removes the last day, and adjusts the invoices. `now` says who has given notice.
fn move_last_day(
    end: &MembershipEnd,
    scope: &mut Scope<'_>,
    now: &Membership,
    last: Option<Day>,
    by_id: &MemberId,
) {
    let earlier = Day::parse(&now.last_on).into_iter().chain(last).min();
    let first = earlier.unwrap_or_default().plus(1);
    changes::count(scope, &end.member_id, by_id);
    rebilling::change(scope, &end.member_id, first, |scope, file| {
        if let Some(last) = last {
            rebilling::end_after(scope, file, last);
        }
        let it = &mut file.membership;
        (it.own_notice, it.club_notice) = (now.own_notice, now.club_notice);
        it.last_on = String::from_iter(last.map(|day| day.to_string()));
        confirm(scope, it, MailKind::Notice);
        record(scope, end, it, by_id);
    });
}

impl Action for MembershipEnd {
    type Plan = Membership;

    fn check(&self) -> Result<(), Refusal> {
        ensure(
            u8::from(self.ban) + u8::from(self.withdraw) + u8::from(self.mistake) <= 1,
            || invalid("withdraw", reason!("membership.end/ban")),
        )?;
        ensure(
            self.last_on.is_empty() || !(self.ban || self.withdraw || self.mistake),
            || invalid("last_on", reason!("membership.end/last_day")),
        )?;
        ids::day_or_none("last_on", &self.last_on)?;
        ids::id("member_id", &self.member_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Membership, Refusal> {
        if self.ban || self.mistake || caller.member_id()? != self.member_id {
            caller.require(&[Role::Member])?;
            club_records::require_staff(view.state, caller, &self.member_id)?;
        }
        let mut membership = club_records::membership(view.state, &self.member_id)?;
        club_records::require_unreleased(&membership)?;
        ensure(self.ban || !membership.standing().has_ended(), || {
            precond(reason!("membership.ended"))
        })?;
        if !self.ban {
            contracts::membership::require_none(view.state, &self.member_id, &membership.site_id)?;
        }
        if self.mistake {
            return require_unused(view.state, &membership).map(|()| membership);
        }
        let is_own = caller.member_id()? == self.member_id;
        // Taking a notice back is consent to further dues, and giving it also ends admin roles.
        if caller.is_everyday() {
            let is_harmless = !self.withdraw && rights::is_ordinary(view.state, &self.member_id);
            caller.require_own_key_unless(is_harmless && !caller.is_from_staff())?;
        }
        if let Some(last) = Day::parse(&self.last_on).filter(|_| membership.standing().runs()) {
            require_last_day(view, caller, &membership, last)?;
        }
        if self.withdraw && is_billed_anew(&membership) {
            changes::require_turn(view, &self.member_id, caller.member_id()?)?;
        }
        let given = if is_own {
            &mut membership.own_notice
        } else {
            &mut membership.club_notice
        };
        ensure(*given || !self.withdraw, || {
            denied(reason!("membership.notice"))
        })?;
        *given = !self.withdraw;
        Ok(membership)
    }

    fn execute(self, membership: Membership, scope: &mut Scope<'_>, caller: &Caller) -> String {
        if self.mistake {
            strike(scope, membership);
            return self.member_id.into();
        }
        let by_id = &caller.signing_member().id;
        let is_withdrawn = !membership.own_notice && !membership.club_notice;
        if let Some(last) = Day::parse(&self.last_on).filter(|_| membership.standing().runs()) {
            let last = not_after_other_notice(&membership, last);
            move_last_day(&self, scope, &membership, Some(last), by_id);
            return self.member_id.into();
        } else if is_withdrawn && is_billed_anew(&membership) {
            move_last_day(&self, scope, &membership, None, by_id);
            return self.member_id.into();
        }
        let kind = match membership.standing() {
            _ if self.ban => None,
            Standing::Applied => (by_id != self.member_id).then_some(MailKind::Declined),
            _ => Some(MailKind::Notice),
        };
        let mut file = File::open(scope, membership);
        if self.withdraw {
            if is_withdrawn {
                file.membership.last_on.clear();
            }
        } else if file.membership.standing().runs() {
            let last = period_end(scope, (&file.club, file.today), &file.membership, true);
            let last = not_after_other_notice(&file.membership, last);
            end_with(scope, &mut file, last);
        } else {
            status::enter(
                scope,
                &mut file.membership,
                Standing::Left,
                "The application has ended.",
            );
        }
        if self.ban {
            status::enter(
                scope,
                &mut file.membership,
                Standing::Banned,
                "The club has ended it.",
            );
            file.membership.last_on = file.today.to_string();
            contracts::membership::ban(scope, &self.member_id, &file.club.site_id, file.today);
        }
        let site_id = file.club.site_id.clone();
        if let Some(kind) = kind {
            confirm(scope, &file.membership, kind);
        }
        record(scope, &self, &file.membership, by_id);
        file.close(scope);
        if self.ban {
            people::end_offices(scope, &site_id, &self.member_id);
        }
        self.member_id.into()
    }
}
