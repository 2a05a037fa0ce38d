//! A membership that a contract holds: the member and the site have both signed for it.

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{ContractTerms, MembershipSet, Refusal};

use crate::club::clubs::actions::{end, enrol};
use crate::club::clubs::{self, terms};
use crate::club::dues::{self, File};
use crate::core::refuse::{ensure, precond};
use crate::core::scope::Scope;
use crate::identity::sites::people;
use crate::identity::{club_records, members};

/// Lets it begin if it has not, with the contract's plan and until its last day.
pub(crate) fn hold(
    scope: &mut Scope<'_>,
    agreed: &ContractTerms,
    last: Option<Day>,
) -> Result<(), Refusal> {
    let (id, site_id) = (&agreed.member_id, &agreed.site_id);
    let club = club_records::require(scope, site_id)?;
    ensure(
        !members::suspension::has_left(scope, &members::require(scope, id)?, site_id),
        || precond(reason!("member.status/left")),
    )?;
    let mut membership = clubs::at(&scope.view(), id, site_id)?;
    let mut at_site = None;
    if !membership.standing().runs() {
        enrol::begin(
            &MembershipSet::default(),
            club.clocks().day(scope.time_ms()),
            &mut membership,
        )?;
        at_site = Some(enrol::at_site(&scope.view(), site_id, id)?);
    }
    let own = membership.terms.get_or_insert_default();
    own.plan_id.clone_from(&agreed.plan_id);
    own.payer_id.clear();
    terms::require(scope, &club, &membership)?;
    if let Some(row) = at_site {
        people::save(scope, row);
    }
    (membership.own_notice, membership.club_notice) = (false, false);
    membership.last_on.clear();
    membership.next_change = None;
    let mut file = File::open(scope, membership);
    if let Some(last) = last {
        end::end_with(scope, &mut file, last);
    }
    file.close(scope);
    // One that has just begun runs only now, and so has not yet checked its last day.
    dues::review(scope, id);
    Ok(())
}
