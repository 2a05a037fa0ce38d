//! `dues.transfer`: the club has received money, or had to give it back.

use dctrl_proto::account::books;
use dctrl_proto::action::Payload;
use dctrl_proto::v1::{DuesTransfer, MemberId, Membership, Refusal, SiteId};

use crate::StateRead;
use crate::club::dues::money::{self, Way};
use crate::club::dues::{self, keys};
use crate::core::caller::Caller;
use crate::core::keys::text;
use crate::core::refuse::{ensure, exhausted, exists, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::identity::club_records;
use crate::identity::sites::rights;

fn key(site_id: &SiteId, id: &str) -> Vec<u8> {
    text(keys::TRANSFERS, &format!("{site_id}/{id}"))
}

/// For whom a club has recorded the transfer with this id.
pub(crate) fn recorded_transfer(
    state: &dyn StateRead,
    site_id: &SiteId,
    id: &str,
) -> Option<MemberId> {
    tables::read::<String>(state, &key(site_id, id)).map(MemberId::from)
}

pub(crate) fn record_transfer(
    scope: &mut Scope<'_>,
    site_id: &SiteId,
    id: &str,
    member_id: &MemberId,
) {
    scope.put(key(site_id, id), &member_id.to_string());
}

/// The transfer can be booked again.
pub(crate) fn forget_transfer(scope: &mut Scope<'_>, site_id: &SiteId, id: &str) {
    scope.delete(key(site_id, id));
}

pub(crate) fn require_unrecorded(
    state: &dyn StateRead,
    site_id: &SiteId,
    id: &str,
) -> Result<(), Refusal> {
    match recorded_transfer(state, site_id, id) {
        Some(whose) => Err(exists(reason!("dues.transfer", whose))),
        None => Ok(()),
    }
}

/// The most that can go back of what a member has paid to the club.
pub(crate) fn returnable(state: &dyn StateRead, membership: &Membership) -> u64 {
    let recent = money::recent(state, membership);
    membership.credit_amount + recent.iter().map(|one| Way::Bank.paid(one)).sum::<u64>()
}

/// Refuses an amount that a member cannot have paid for dues, or cannot get back.
pub(crate) fn require_transfer(
    state: &dyn StateRead,
    membership: &Membership,
    amount: u64,
    goes_back: bool,
) -> Result<(), Refusal> {
    club_records::require_unreleased(membership)?;
    let credit = membership.credit_amount;
    if goes_back {
        return ensure(amount <= returnable(state, membership), || {
            precond(reason!("dues.returned"))
        });
    }
    club_records::require_billed(state, &membership.member_id)?;
    ensure(credit <= dues::AMOUNT_MAX, || {
        exhausted(reason!("dues.amount/too_large"))
    })
}

/// Adds an amount to what a member has paid for dues, or takes it back.
pub(crate) fn apply_transfer(
    scope: &mut Scope<'_>,
    file: &mut dues::File,
    id: &str,
    amount: u64,
    goes_back: bool,
) {
    let credit = file.membership.credit_amount;
    if goes_back {
        file.membership.credit_amount = credit.saturating_sub(amount);
        money::reopen(scope, file, Way::Bank, amount.saturating_sub(credit));
    } else {
        file.membership.credit_amount += amount;
    }
    let amount = amount.cast_signed();
    dues::in_currency::received(scope, file, id, if goes_back { -amount } else { amount });
}

impl Action for DuesTransfer {
    type Plan = Membership;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("member_id", &self.member_id)?;
        ids::id("id", &self.id)?;
        ensure((1..=dues::AMOUNT_MAX).contains(&self.amount), || {
            invalid("amount", reason!("dues.amount/range"))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let (state, site_id) = (
            view.state,
            club_records::site_of(view.state, &self.member_id),
        );
        rights::require(state, caller, Self::ACTION, &site_id)?;
        let membership = club_records::membership(state, &self.member_id)?;
        club_records::require_unreleased(&membership)?;
        require_unrecorded(state, &site_id, &self.id)?;
        require_transfer(state, &membership, self.amount, self.returned)?;
        Ok(membership)
    }

    fn execute(self, membership: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        record_transfer(scope, &membership.site_id, &self.id, &self.member_id);
        let mut file = dues::File::open(scope, membership);
        if self.in_cash {
            file.account = books::CASH;
        }
        apply_transfer(scope, &mut file, &self.id, self.amount, self.returned);
        if self.returned {
            money::mark_returned(scope, &mut file.open, &file.today.to_string());
        }
        file.close(scope);
        self.member_id.into()
    }
}
