//! `membership.end`: gives notice, bans a member, or rejects an application.

use dctrl_proto::action::Role;
use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{DuesInvoice, MailKind, Membership, MembershipEnd, Refusal, Sats, Standing};

use crate::StateRead;
use crate::club::contracts;
use crate::club::dues::{self, File, invoices, money, status};
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{denied, ensure, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Change, Scope, View};
use crate::identity::club_records;
use crate::identity::members::{self, limits::PerDay};
use crate::identity::sites::{people, rights};
use crate::jobs::email;

fn is_part_paid(invoice: &DuesInvoice) -> bool {
    invoice.paid_sats > Sats::ZERO || invoice.transferred_amount > 0
}

/// A membership's last day: the end of the current period, or of the last one at least partly paid.
fn last_day(state: &dyn StateRead, file: &File) -> Day {
    let payer = club_records::membership(state, file.membership.payer_id()).ok();
    let stands = |one: &DuesInvoice| {
        !one.is_fee() && (dues::day(&one.from_on) <= file.today || is_part_paid(one))
    };
    let mut own = invoices::newest(state, payer.as_ref().unwrap_or(&file.membership))
        .take_while(|one| one.site_id == file.club.site_id);
    let billed = own
        .find(stands)
        .map(|one| dues::day(&one.to_on))
        .filter(|day| *day >= file.today);
    let plan = file
        .club
        .plan(payer.as_ref().unwrap_or(&file.membership).plan_id());
    let running = plan
        .filter(|_| dues::day(&file.membership.joined_on) <= file.today)
        .map(|plan| plan.period(file.today).end.plus(-1));
    billed.or(running).unwrap_or(file.today)
}

/// Sets the membership's last day, and waives invoices for later periods.
pub(in crate::club::clubs) fn end_with(scope: &mut Scope<'_>, file: &mut File, last: Day) {
    let before = file.membership.next_on.clone();
    for invoice in file
        .open
        .iter_mut()
        .filter(|one| dues::day(&one.from_on) > last)
    {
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
    ensure(is_unused, || {
        precond(
            "membership.mistake",
            "They have paid, signed in or been changed since the import. Give notice instead.",
        )
    })
}

/// Ends a membership as if it had never begun.
fn strike(scope: &mut Scope<'_>, membership: Membership) {
    let cause = "It was imported by mistake.";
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
}

impl Action for MembershipEnd {
    type Plan = Membership;

    fn check(&self) -> Result<(), Refusal> {
        ensure(
            u8::from(self.ban) + u8::from(self.withdraw) + u8::from(self.mistake) <= 1,
            || {
                invalid(
                    "membership.end",
                    "withdraw",
                    "A ban ends by membership.set.",
                )
            },
        )?;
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
            precond("membership.ended", "It has ended already.")
        })?;
        if !self.ban {
            contracts::membership::require_none(view.state, &self.member_id, &membership.site_id)?;
        }
        if self.mistake {
            return require_unused(view.state, &membership).map(|()| membership);
        }
        let is_own = caller.member_id()? == self.member_id;
        // Taking a notice back is consent to further dues, and giving it also ends admin roles.
        if caller.is_everyday {
            let is_harmless = !self.withdraw && rights::is_ordinary(view.state, &self.member_id);
            caller.require_own_key_unless(is_harmless && !caller.is_from_staff())?;
        }
        let given = if is_own {
            &mut membership.own_notice
        } else {
            &mut membership.club_notice
        };
        ensure(*given || !self.withdraw, || {
            denied(
                "membership.notice",
                "Only who has given a notice takes it back.",
            )
        })?;
        *given = !self.withdraw;
        Ok(membership)
    }

    fn execute(self, membership: Membership, scope: &mut Scope<'_>, caller: &Caller) -> String {
        if self.mistake {
            strike(scope, membership);
            return self.member_id.into();
        }
        let kind = match membership.standing() {
            _ if self.ban => None,
            Standing::Applied => {
                (caller.signing_member().id != self.member_id).then_some(MailKind::Declined)
            }
            _ => Some(MailKind::Notice),
        };
        let mut file = File::open(scope, membership);
        if self.withdraw {
            if !file.membership.own_notice && !file.membership.club_notice {
                file.membership.last_on.clear();
            }
        } else if file.membership.standing().runs() {
            let last = last_day(scope, &file);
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
        // Limit the emails, because notice can be given and withdrawn any number of times.
        let emails = PerDay::new(&self.member_id, "notice", 4);
        if let Some(kind) =
            kind.filter(|_| scope.has(Change::MoreEmails) && emails.allows(&scope.view()))
        {
            email::enqueue(
                scope,
                &self.member_id,
                &site_id,
                kind,
                &file.membership.last_on,
            );
            emails.count(scope);
        }
        file.close(scope);
        if self.ban {
            people::end_offices(scope, &site_id, &self.member_id);
        }
        self.member_id.into()
    }
}
