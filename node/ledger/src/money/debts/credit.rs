//! Credit limits. Each counts in full as a debt of the operator who granted it.

use dctrl_proto::v1::{MemberId, Sats, Tab, UnbackedPart};

use crate::StateRead;
use crate::core::keys::text;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::responsibility;
use crate::money::debts::unbacked::Source;
use crate::money::debts::{self, unbacked};
use crate::money::tabs;

/// By member: who has granted their credit limit, and how high it is.
pub(super) const GRANTS: &[u8] = b"credit-granted/";

pub(crate) fn grant_of(state: &dyn StateRead, member_id: &str) -> Option<UnbackedPart> {
    tables::read(state, &text(GRANTS, member_id))
}

fn used(state: &dyn StateRead, member_id: &MemberId) -> Sats {
    (-tabs::view(state, member_id).balance_sats).positive_part()
}

/// Counts a member's credit limit as this operator's debt, replacing any earlier grant.
pub(crate) fn grant(
    scope: &mut Scope<'_>,
    member_id: &MemberId,
    operator_id: &MemberId,
    sats: Sats,
) {
    let before = grant_of(scope, member_id);
    if sats == Sats::ZERO {
        scope.delete_if_present(text(GRANTS, member_id));
    } else {
        let grant = UnbackedPart {
            operator_id: operator_id.clone(),
            sats,
            credit: true,
            ..UnbackedPart::default()
        };
        scope.put(text(GRANTS, member_id), &grant);
        debts::change(scope, operator_id, |debt| debt.credit_sats += sats);
        if let Some(before) = before.as_ref().filter(|it| it.operator_id != operator_id) {
            let used = used(scope, member_id);
            unbacked::replace(scope, &Source::of(before), used, Some(&grant));
        }
    }
    if let Some(before) = before {
        debts::change(scope, &before.operator_id, |debt| {
            debt.credit_sats -= before.sats
        });
        unbacked::trim(scope, &before.operator_id);
    }
}

/// Cuts a departing member's credit limit to what they have used, as their old home no longer can.
pub(super) fn end(scope: &mut Scope<'_>, member_id: &MemberId) {
    if let Some(before) = grant_of(scope, member_id)
        && responsibility::is_enforced(&scope.view())
    {
        let used = used(scope, member_id);
        grant(scope, member_id, &before.operator_id, used);
        let tab = Tab {
            credit_limit_sats: used,
            ..tabs::tab(scope, member_id)
        };
        tabs::save(scope, &tab);
    }
}
