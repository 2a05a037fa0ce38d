//! `person.set`: a new version of somebody's personal data.

use std::collections::BTreeSet;

use dctrl_proto::site::Permission;
use dctrl_proto::v1::{DataKeeper, MemberId, Person, PersonSet, Refusal, SealedDetails};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::persons::{self, custodians};
use crate::identity::{club_records, sites::rights};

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
        require_sealed(
            &self.details.clone().unwrap_or_default(),
            &custodians::of_member(view.state, &self.member_id),
        )
    }

    fn execute(self, details: SealedDetails, scope: &mut Scope<'_>, _: &Caller) -> String {
        keep_sealed(scope, &self.member_id, details);
        self.member_id.into()
    }
}
