//! Which fobs pay from a site account.

use dctrl_proto::fob::sale_bytes;
use dctrl_proto::v1::{AccountTerms, Fob, Machine, MemberId, Refusal, SaleCharge};

use super::{find, is_at_home, require_valid};
use crate::StateRead;
use crate::core::refuse::{denied, ensure};
use crate::core::signatures::holds;
use crate::core::tables;

/// A fob from the site that owes the account needs no confirmation, since that site could change the
/// balance anyway. So members who have never signed in can buy.
pub(crate) fn pays_from_account(
    state: &dyn StateRead,
    fob: &Fob,
    terms: &AccountTerms,
    machine: &Machine,
) -> bool {
    is_at_home(state, fob, &terms.site_id)
        || (fob.confirmed && (fob.everywhere || is_at_home(state, fob, &machine.site)))
}

pub(super) fn cannot_pay() -> Refusal {
    denied(reason!("fob.tab"))
}

/// The member whose account a fob's purchase is charged to.
pub(crate) fn charged(
    state: &dyn StateRead,
    terms: &AccountTerms,
    machine: &Machine,
    charge: &SaleCharge,
) -> Result<MemberId, Refusal> {
    let bytes = sale_bytes(&tables::meta(state).cluster, &machine.id, &charge.sale_id);
    ensure(holds(&charge.fob_id, &bytes, &charge.proof), || {
        denied(reason!("fob.proof"))
    })?;
    let fob = find(state, &charge.fob_id)?;
    require_valid(&fob)?;
    ensure(pays_from_account(state, &fob, terms, machine), cannot_pay)?;
    Ok(fob.member_id)
}

/// A machine may learn that a balance is too low, but not what else is the matter with a member.
pub(crate) fn for_machine(refusal: Refusal) -> Refusal {
    let is_personal = refusal.rule.starts_with("member.") || refusal.rule == "account.member";
    if is_personal { cannot_pay() } else { refusal }
}
