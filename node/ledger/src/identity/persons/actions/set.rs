//! `person.set`: a new version of somebody's personal data.

use std::collections::BTreeSet;

use dctrl_proto::site::Permission;
use dctrl_proto::v1::{DataKeeper, MemberId, Person, PersonSet, Refusal, SealedDetails};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{denied, ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Change, Scope, View};
use crate::identity::persons::{self, custodians};
use crate::identity::{club_records, grants, responsibility, sites::rights};

/// More than the longest details take.
const SEALED_BYTES_MAX: usize = 4_096;

/// What is to be kept, if it is sealed for some of these data custodians and for nobody else.
pub(crate) fn require_sealed(
    details: &SealedDetails,
    named: &[DataKeeper],
) -> Result<SealedDetails, Refusal> {
    let nodes: BTreeSet<&String> = details.wraps.iter().map(|wrap| &wrap.node).collect();
    let fits = details.sealed.len() <= SEALED_BYTES_MAX && nodes.len() == details.wraps.len();
    ensure(fits && !nodes.is_empty(), || {
        invalid(
            "person.sealed",
            "details",
            format!("Up to {SEALED_BYTES_MAX} bytes are sealed, once for each keeper."),
        )
    })?;
    Ok(SealedDetails {
        wraps: custodians::require_fitted(&details.wraps, named)?,
        ..details.clone()
    })
}

/// Keeps it in the place of the version before.
pub(crate) fn keep_sealed(scope: &mut Scope<'_>, member_id: &MemberId, details: SealedDetails) {
    let before = persons::person(scope, member_id);
    persons::save(
        scope,
        &Person {
            version: before.version + 1,
            details: Some(details),
            bounced: false,
            handover: false,
            ..before
        },
    );
}

/// A former club keeps its records, but must not redirect the email of another operator's member.
fn require_not_moved(view: &View<'_>, caller: &Caller, id: &MemberId) -> Result<(), Refusal> {
    let has_moved = view.has(Change::AuthorityEnds)
        && caller.member_id()? != id
        && club_records::membership(view.state, id).is_ok_and(|one| {
            let operator_id = responsibility::for_member(view.state, id);
            one.standing().has_ended()
                && !one.released
                && !operator_id.is_empty()
                && operator_id != responsibility::for_site(view.state, &one.site_id)
        });
    ensure(!has_moved, || {
        denied(
            "person.moved",
            "They belong to another club now. Ask them to change their details.",
        )
    })
}

impl Action for PersonSet {
    type Plan = SealedDetails;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("member_id", &self.member_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<SealedDetails, Refusal> {
        // Staff could otherwise have the warnings about their own key sent elsewhere.
        if caller.is_from_staff() {
            let details = persons::person(view.state, &self.member_id).details;
            caller.require_own_key_unless(details.is_none_or(|it| !it.has_mail))?;
        }
        let club = club_records::site_of(view.state, &self.member_id);
        if !rights::may_assist(view, caller, &club, Permission::Resolve, &self.member_id) {
            persons::require_care(view.state, caller, &self.member_id)?;
        }
        require_not_moved(view, caller, &self.member_id)?;
        require_sealed(
            &self.details.clone().unwrap_or_default(),
            &custodians::of_member(view.state, &self.member_id),
        )
    }

    fn execute(self, details: SealedDetails, scope: &mut Scope<'_>, caller: &Caller) -> String {
        // An address that staff may have entered leads to further everyday keys, so those cannot confirm it.
        if !caller.is_everyday {
            grants::forget(scope, grants::ADDRESS, &self.member_id);
        } else if caller.is_from_staff() && details.has_mail {
            grants::derive(scope, caller, grants::ADDRESS, &self.member_id);
        }
        keep_sealed(scope, &self.member_id, details);
        self.member_id.into()
    }
}
