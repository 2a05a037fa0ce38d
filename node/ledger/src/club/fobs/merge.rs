//! Gives a duplicate's fobs to the entry that it is merged into.

use dctrl_proto::v1::{Fob, MemberId, Refusal, SiteId};

use super::{PER_MEMBER_AND_OPERATOR_MAX, keys};
use crate::StateRead;
use crate::core::refuse::{ensure, exhausted};
use crate::core::scope::{Scope, View};
use crate::identity::sites;

/// The fobs that a club has given to a member.
fn given(state: &dyn StateRead, site_id: &SiteId, id: &MemberId) -> Vec<Fob> {
    let mut all = super::of(state, id);
    all.retain(|it| it.origin.is_empty() && sites::is_within(state, &it.site_id, site_id));
    all
}

pub(crate) fn require_room(
    view: &View<'_>,
    site_id: &SiteId,
    id: &MemberId,
    into_id: &MemberId,
) -> Result<(), Refusal> {
    let count = given(view.state, site_id, id).len() + given(view.state, site_id, into_id).len();
    ensure(count <= PER_MEMBER_AND_OPERATOR_MAX, || {
        exhausted(reason!("fob.count/merged"))
    })
}

/// Each fob starts afresh, as if it had just been given out. What one entry has allowed it to spend
/// must not hold for the other's money.
pub(crate) fn hand_over(
    scope: &mut Scope<'_>,
    site_id: &SiteId,
    id: &MemberId,
    into_id: &MemberId,
) {
    for fob in given(scope, site_id, id) {
        for copy in super::elsewhere(scope, &fob) {
            super::block(scope, copy);
        }
        scope.delete(keys::of_member(id, &fob.id));
        scope.delete_if_present(keys::pin(&fob.id));
        scope.put_bytes(keys::of_member(into_id, &fob.id), &fob.id);
        super::save(
            scope,
            &Fob {
                id: fob.id,
                member_id: into_id.clone(),
                site_id: fob.site_id,
                label: fob.label,
                added_ms: fob.added_ms,
                is_local: fob.is_local,
                revoked: fob.revoked,
                ..Fob::default()
            },
        );
    }
}
