//! What the workshop's pages need besides its records.

use dctrl_proto::site::Permission;
use dctrl_proto::v1::{MemberId, Refusal, Training};

use super::records::Record;
use super::trainings;
use crate::StateRead;
use crate::core::audience::Reader;
use crate::core::refuse::denied;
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
