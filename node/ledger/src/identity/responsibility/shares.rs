//! Whose share of a block, or of a queue of deadlines, pays for somebody's work.
//!
//! The functions take the id of a deadline, and look at its first part.

use dctrl_proto::v1::MemberId;

use crate::StateRead;
use crate::core::budget::Sharing;
use crate::core::caller::Principal;
use crate::identity::{foreign_members, invitations, machine_records, members, responsibility};

pub(crate) const SHARING: Sharing = Sharing {
    is_needed: members::has_several_operators,
    operator_of: |state, signer| match signer {
        Principal::Member(id) => of_member(state, id),
        Principal::Machine(id) => of_machine(state, id),
        Principal::Invitation(id) => {
            let issued = invitations::find(state, id).unwrap_or_default();
            of_member(state, &issued.made_by)
        }
        Principal::Node(_) => signer.encode().into(),
    },
};

pub(crate) fn first_part(id: &str) -> &str {
    id.split('/').next().unwrap_or_default()
}

pub(crate) fn of_site(state: &dyn StateRead, id: &str) -> MemberId {
    responsibility::for_site(state, &first_part(id).into())
}

pub(crate) fn of_machine(state: &dyn StateRead, id: &str) -> MemberId {
    let id = first_part(id);
    (machine_records::REGISTERED.holder(state, id)).unwrap_or_else(|| {
        let machine = machine_records::find(state, &id.into());
        responsibility::for_site(state, &machine.unwrap_or_default().site)
    })
}

/// An operator has their own share whoever registered them, and so has a partner with its guests.
pub(crate) fn of_member(state: &dyn StateRead, id: &str) -> MemberId {
    let id = MemberId::from(first_part(id));
    if foreign_members::is_foreign(state, &id) {
        return foreign_members::guest(state, &id).map_or(id, |guest| guest.partner_id.into());
    }
    match members::find(state, &id).is_some_and(|it| members::is_operator(&it)) {
        true => id,
        false => members::counted_for(state, &id),
    }
}
