//! `person.set`: a new version of somebody's personal data.

use std::collections::BTreeSet;

use dctrl_proto::protocol_version::Change;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{
    DataKeeper, MemberEvent, MemberId, Membership, Person, PersonSet, Refusal, SealedDetails,
    SiteId,
};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{denied, ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::credentials::Maker;
use crate::identity::persons::{self, addresses, custodians, earlier};
use crate::identity::{club_records, members, responsibility, sites::rights};

/// More than the longest details take.
pub(crate) const SEALED_BYTES_MAX: usize = 4_096;
const DIGEST_BYTES: usize = 32;
const CHANGED_MAX: usize = 40;

/// What is to be kept, if it is sealed for some of these data custodians and for nobody else.
pub(crate) fn require_sealed(
    details: &SealedDetails,
    named: &[DataKeeper],
) -> Result<SealedDetails, Refusal> {
    let nodes: BTreeSet<&String> = details.wraps.iter().map(|wrap| &wrap.node).collect();
    let fits = details.sealed.len() <= SEALED_BYTES_MAX
        && [
            &details.mail_digest,
            &details.iban_digest,
            &details.guardian_digest,
        ]
        .iter()
        .all(|it| it.len() <= DIGEST_BYTES)
        && nodes.len() == details.wraps.len();
    ensure(fits && !nodes.is_empty(), || {
        invalid("details", reason!("person.sealed", max = SEALED_BYTES_MAX))
    })?;
    Ok(SealedDetails {
        wraps: custodians::require_fitted(&details.wraps, named)?,
        ..details.clone()
    })
}

/// Who writes a new version of somebody's details.
pub(crate) struct Writer<'a> {
    pub(crate) maker: &'a Maker,
    /// The club in whose name they write, unless it is in the member's.
    pub(crate) club: Option<&'a SiteId>,
    /// The fields that they say have changed.
    pub(crate) changed: Option<&'a [String]>,
}

impl<'a> Writer<'a> {
    /// Somebody who enrols or imports a member.
    pub(crate) fn of_club(maker: &'a Maker, site_id: &'a SiteId) -> Self {
        Self {
            maker,
            club: Some(site_id),
            changed: None,
        }
    }
}

/// Stores a new version of the details.
pub(crate) fn keep_sealed(
    scope: &mut Scope<'_>,
    member_id: &MemberId,
    details: SealedDetails,
    writer: &Writer<'_>,
) {
    let (club, mut is_mail_stopped, mut saved_ms) = (writer.club, false, 0);
    if scope.has(Change::Credentials) {
        let before = persons::person(scope, member_id);
        // An enrolment saves the details before the membership.
        let site_id = (club.filter(|_| writer.changed.is_none()).cloned())
            .unwrap_or_else(|| club_records::site_of(scope, member_id));
        let changes = earlier::Changes::of(&before, &details, writer);
        changes.announce(scope, member_id, &site_id);
        is_mail_stopped =
            addresses::follow(scope, writer.maker, &before, &details, &changes, site_id);
        saved_ms = scope.time_ms();
    }
    addresses::record(scope, member_id, club);
    let mut before = persons::person(scope, member_id);
    if let Some(site_id) = club {
        before.writing_site_id.clone_from(site_id);
        before.club_sealed.clear();
    } else if !before.is_unconfirmed {
        before.club_sealed = before.details.take().unwrap_or_default().sealed;
    }
    before.is_unconfirmed = club.is_none();
    persons::save(
        scope,
        &Person {
            version: before.version + 1,
            details: Some(details),
            bounced: false,
            handover: before.handover && !before.earlier.is_empty(),
            is_mail_stopped,
            saved_ms,
            ..before
        },
    );
}

/// Ends the mandate and the member number that another club has recorded.
pub(crate) fn change_club(scope: &mut Scope<'_>, before: &Membership, now: &Membership) {
    let mut person = persons::person(scope, &now.member_id);
    // Older protocol versions did not note the club.
    let writer = [&person.writing_site_id, &before.site_id]
        .into_iter()
        .find(|id| !id.is_empty());
    if person.details.is_some() && (now.released || writer.is_some_and(|id| *id != now.site_id)) {
        person.is_unconfirmed = true;
        person.club_sealed.clear();
        persons::save(scope, &person);
    }
}

/// A former club keeps its records, but must not redirect the email of another operator's member.
fn require_not_moved(view: &View<'_>, caller: &Caller, id: &MemberId) -> Result<(), Refusal> {
    let has_moved = caller.member_id()? != id
        && club_records::membership(view.state, id).is_ok_and(|one| {
            let operator_id = responsibility::for_member(view.state, id);
            one.standing().has_ended()
                && !one.released
                && !operator_id.is_empty()
                && operator_id != responsibility::for_site(view.state, &one.site_id)
        });
    ensure(!has_moved, || denied(reason!("person.moved")))
}

impl Action for PersonSet {
    /// The details, and the club if the signer writes in its name.
    type Plan = (SealedDetails, Option<SiteId>);

    fn check(&self) -> Result<(), Refusal> {
        ensure(self.changed.len() <= CHANGED_MAX, || {
            invalid("changed", reason!("person.details"))
        })?;
        for name in &self.changed {
            ids::id("changed", &name.replace('_', "-"))?;
        }
        ids::id("member_id", &self.member_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        // Staff could otherwise have the warnings about their own key sent elsewhere.
        if caller.is_from_staff() {
            caller
                .require_own_key_unless(!persons::person(view.state, &self.member_id).has_mail())?;
        }
        let club = club_records::site_of(view.state, &self.member_id);
        let is_treasurer =
            rights::may_assist(view, caller, &club, Permission::Resolve, &self.member_id);
        if !is_treasurer {
            persons::require_care(view.state, caller, &self.member_id)?;
        }
        require_not_moved(view, caller, &self.member_id)?;
        let details = require_sealed(
            &self.details.clone().unwrap_or_default(),
            &custodians::of_member(view.state, &self.member_id),
        )?;
        let is_by_club = is_treasurer || caller.member_id()? != self.member_id;
        Ok((details, is_by_club.then_some(club)))
    }

    fn execute(
        self,
        (details, club): Self::Plan,
        scope: &mut Scope<'_>,
        caller: &Caller,
    ) -> String {
        addresses::follow_in_version_3(scope, caller, &self.member_id, &details);
        let writer = Writer {
            maker: &Maker::of(caller),
            club: club.as_ref(),
            changed: Some(&self.changed),
        };
        keep_sealed(scope, &self.member_id, details, &writer);
        if caller.member_id() == Ok(&self.member_id) {
            // The club may be behind an everyday key.
            let club = caller
                .is_everyday()
                .then(|| club_records::site_of(scope, &self.member_id));
            addresses::record(scope, &self.member_id, club.as_ref());
        }
        let event = MemberEvent::new("details", &self.member_id, &caller.signing_member().id);
        members::record_change(
            scope,
            &MemberEvent {
                names: self.changed,
                ..event
            },
        );
        self.member_id.into()
    }
}
