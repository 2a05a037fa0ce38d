//! `person.erase`: the data custodians destroy the keys to somebody's personal data. The books
//! stay.

use dctrl_proto::action::Role;
use dctrl_proto::credential::ADDRESS;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::site::is_admin_role;
use dctrl_proto::v1::{
    Member, MemberId, Membership, Person, PersonErase, Refusal, SignedSats, SiteId,
};

use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::identity::credentials;
use crate::identity::persons::{self, custodians};
use crate::identity::sites::{people, rights};
use crate::identity::texts::erasure::Erasure;
use crate::identity::{club_records, members};

/// Whether to erase the name and password too. Only the member or their home club may do that.
fn is_whole(state: &dyn StateRead, caller: &Caller, id: &MemberId) -> bool {
    caller.member_id() == Ok(id) || club_records::site_of(state, id) == people::home(state, id)
}

fn erasure(state: &dyn StateRead, caller: &Caller, id: &MemberId) -> Erasure {
    if caller.member_id() == Ok(id) {
        return Erasure::by(&SiteId::NONE);
    }
    Erasure::by(&club_records::site_of(state, id))
}

/// Whether a password may be all that protects money or an officer's role.
fn needs_keys(state: &dyn StateRead, member: &Member) -> bool {
    let mut roles = people::of(state, &member.id)
        .into_iter()
        .flat_map(|row| row.roles)
        .chain(member.roles.clone());
    !member.keys.is_empty()
        && (members::tab(state, &member.id).balance_sats > SignedSats::ZERO
            || roles.any(|role| is_admin_role(&role)))
}

/// Erases the duplicates that were merged into a member, as far as their club could do that.
fn erase_duplicates(scope: &mut Scope<'_>, caller: &Caller, id: &MemberId) {
    let mut memberships = Vec::from_iter(club_records::membership(scope, id).ok());
    if caller.member_id() == Ok(id) {
        // A member's own erasure also reaches their former clubs, where they have stayed a guest.
        for row in people::of(scope, id) {
            memberships.extend(tables::read::<Membership>(
                scope,
                &club_records::former(&row.site_id, id),
            ));
        }
    }
    for member_id in memberships.into_iter().flat_map(|it| it.merged_member_ids) {
        let is_merged = club_records::membership(scope, &member_id)
            .is_ok_and(|it| it.into_member_id == id && !it.released);
        if let Some(member) = members::find(scope, &member_id)
            && is_merged
            && rights::is_ordinary(scope, &member_id)
            && !needs_keys(scope, &member)
            && erasure(scope, caller, &member_id)
                .require_allowed(&scope.view(), &member_id)
                .is_ok()
        {
            PersonErase { member_id }.execute(member, scope, caller);
        }
    }
}

impl Action for PersonErase {
    type Plan = Member;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("member_id", &self.member_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Member, Refusal> {
        if caller.member_id()? != self.member_id {
            caller.require(&[Role::Member])?;
        }
        persons::require_care(view.state, caller, &self.member_id)?;
        let membership = club_records::membership(view.state, &self.member_id).unwrap_or_default();
        ensure(
            !membership.standing().runs() && membership.open.is_empty(),
            || precond(reason!("person.member")),
        )?;
        let member = members::require(view.state, &self.member_id)?;
        ensure(
            !is_whole(view.state, caller, &member.id) || !needs_keys(view.state, &member),
            || precond(reason!("person.password")),
        )?;
        erasure(view.state, caller, &member.id).require_allowed(view, &member.id)?;
        Ok(member)
    }

    fn execute(self, mut member: Member, scope: &mut Scope<'_>, caller: &Caller) -> String {
        erase_duplicates(scope, caller, &self.member_id);
        let before = persons::person(scope, &self.member_id);
        // Earlier versions of the details may have been encrypted for any custodian.
        if before.details.is_some() {
            for custodian in custodians::of_club(scope, None) {
                custodians::ask_renewal(scope, &custodian.node);
            }
        }
        let is_whole = is_whole(scope, caller, &member.id);
        let erased_height = if is_whole {
            scope.height()
        } else {
            before.erased_height
        };
        persons::save(
            scope,
            &Person {
                version: before.version + 1,
                details: None,
                club_sealed: Vec::new(),
                earlier: Vec::new(),
                is_mail_stopped: false,
                bounced: false,
                handover: false,
                erased_height,
                ..before
            },
        );
        if scope.has(Change::Credentials) {
            credentials::forget(scope, ADDRESS, &member.id);
        }
        erasure(scope, caller, &member.id).carry_out(scope, &member.id, is_whole);
        member.keys.iter_mut().for_each(|key| key.label.clear());
        if is_whole {
            members::save(
                scope,
                Member {
                    name: String::new(),
                    ..member
                },
            );
        }
        self.member_id.into()
    }
}
