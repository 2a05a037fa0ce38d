//! Decides where a member's suspension applies.
//!
//! With several operators, a suspension by the home site applies only at its operator's sites,
//! although the member's record says `Suspended`. Any other suspension applies everywhere.

use dctrl_proto::v1::{Member, MemberId, MemberStatus, SiteId};

use crate::StateRead;
use crate::core::keys::{SUSPENDED_BY, text};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::members::{self, keys};
use crate::identity::responsibility;
use crate::identity::sites::people;

/// Who has given a member their status.
pub(crate) enum Origin {
    /// The member's home site, whose operator has this id.
    Home(MemberId),
    /// A decision of the operators, which no home site can undo.
    Decision,
    /// The member, or a sole operator; or the member is active.
    Other,
}

/// If a member is suspended only at one operator's sites, that operator.
pub(crate) fn by(state: &dyn StateRead, member_id: &MemberId) -> Option<MemberId> {
    tables::read::<String>(state, &text(SUSPENDED_BY, member_id)).map(MemberId::from)
}

/// Whether the operators have decided that a member is not active.
pub(crate) fn is_decided(state: &dyn StateRead, member_id: &MemberId) -> bool {
    state.get(&keys::suspension_decided(member_id)).is_some()
}

/// Whether a suspension by the member's home site applies at a location.
pub(crate) fn holds_at(state: &dyn StateRead, member_id: &MemberId, site_id: &SiteId) -> bool {
    by(state, member_id).is_some_and(|id| responsibility::reaches(state, &id, site_id))
}

/// Whether a member may act anywhere at all.
pub(crate) fn may_act(state: &dyn StateRead, member: &Member) -> bool {
    member.status() == MemberStatus::Active || by(state, &member.id).is_some()
}

/// Whether a member counts as active at a location.
pub(crate) fn is_active_at(state: &dyn StateRead, member: &Member, site_id: &SiteId) -> bool {
    member.status() == MemberStatus::Active
        || by(state, &member.id).is_some_and(|id| !responsibility::reaches(state, &id, site_id))
}

/// Whether a member counts as having left at a location.
pub(crate) fn has_left(state: &dyn StateRead, member: &Member, site_id: &SiteId) -> bool {
    member.status() == MemberStatus::Left && !is_active_at(state, member, site_id)
}

/// Saves a member whose status has been set.
pub(crate) fn save(scope: &mut Scope<'_>, member: Member, origin: Origin) {
    let (local, decided) = (
        text(SUSPENDED_BY, &member.id),
        keys::suspension_decided(&member.id),
    );
    scope.delete_if_present(local.clone());
    scope.delete_if_present(decided.clone());
    if member.status() != MemberStatus::Active {
        match origin {
            Origin::Home(operator_id) => scope.put(local, &operator_id.to_string()),
            Origin::Decision => scope.put_bytes(decided, &[]),
            Origin::Other => {}
        }
    }
    if member.status() == MemberStatus::Left && by(scope, &member.id).is_none() {
        members::QUOTA.release(scope, &member.id);
    }
    members::save(scope, member);
}

/// Makes a member active again.
pub(crate) fn lift(scope: &mut Scope<'_>, member_id: &MemberId) {
    let mut member = tables::must(members::require(scope, member_id));
    member.set_status(MemberStatus::Active);
    save(scope, member, Origin::Other);
}

/// When a member moves to another operator's site, lifts the old home's suspension and removes the
/// roles that it was blocking.
pub(crate) fn end_at_new_home(scope: &mut Scope<'_>, member_id: &MemberId, home: &SiteId) {
    if by(scope, member_id).is_some() && !holds_at(scope, member_id, home) {
        people::reduce(scope, member_id, |state, row| {
            holds_at(state, member_id, &row.site_id).then(Vec::new)
        });
        lift(scope, member_id);
    }
}
