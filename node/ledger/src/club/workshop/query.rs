//! What the workshop's pages need besides its records.

use dctrl_proto::site::Permission;
use dctrl_proto::v1::{CallerReply, MemberId, Qualification, Refusal, Training};

use super::records::{QUALIFICATIONS_BY_MEMBER, Record};
use super::trainings;
use crate::StateRead;
use crate::core::audience::Reader;
use crate::core::refuse::denied;
use crate::identity::club_records;
use crate::identity::sites::{people, rights};

/// The people whom a training can be recorded for. Members cannot list each other, but trainers have to.
///
/// # Errors
/// DENIED unless the reader is one of its trainers, or on the club's staff.
pub fn trainees(
    state: &dyn StateRead,
    reader: &Reader,
    training_id: &str,
) -> Result<Vec<MemberId>, Refusal> {
    let may_record = |it: &Training| {
        *reader == Reader::Officer
            || reader.member_id().is_some_and(|id| {
                trainings::is_trainer(state, it, id)
                    || rights::has(state, id, &it.site_id, Permission::Read)
            })
    };
    let training = Training::find(state, training_id)
        .filter(may_record)
        .ok_or_else(|| {
            denied(
                "training.trainer",
                "Only this training's trainers and the club's staff can do this.",
            )
        })?;
    Ok(people::at(state, &training.site_id)
        .into_iter()
        .map(|row| row.member_id)
        .collect())
}

/// Whether the caller is a trainer at the club that keeps a member's details, and so may read their name.
#[must_use]
pub fn may_train(state: &dyn StateRead, caller: &CallerReply, member_id: &MemberId) -> bool {
    let Some(own) = caller.principal.strip_prefix("member/") else {
        return false;
    };
    let site_id = club_records::site_of(state, member_id);
    let held: Vec<Qualification> = QUALIFICATIONS_BY_MEMBER.rows(state, own);
    let teaches = |it: &Qualification| it.is_trainer && !it.has_lapsed && it.site_id == site_id;
    held.iter().any(teaches)
        && rights::belongs(state, &own.into(), &site_id)
        && !people::find(state, &site_id, member_id).roles.is_empty()
}
