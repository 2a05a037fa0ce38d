//! Who has which training, and when it lapses.

use dctrl_proto::v1::{MemberId, Qualification, Training};

use super::records::{Record, Removable, STAFF};
use crate::StateRead;
use crate::core::deadlines::Queue;
use crate::core::keys::text;
use crate::core::money::DAY_MS;
use crate::core::scope::Scope;
use crate::core::{sweep, tables};
use crate::identity::club_records;
use crate::identity::responsibility::shares;
use crate::identity::sites::rights;

pub(super) const TABLES: &[&[u8]] = &[
    b"qualification-due/",
    b"qualification-due-at/",
    b"training-review/",
    b"training-review-at/",
];

const REMINDER_MS: u64 = 14 * DAY_MS;

/// By qualification: its reminder, and then its end.
pub(super) static LAPSES: Queue = Queue {
    table: TABLES[0],
    times: Some(TABLES[1]),
    operator_of: Some(operator_of),
    fire: remind_or_lapse,
};

/// By training: its rules have changed, or it has been removed.
pub(super) static REVIEWS: Queue = Queue {
    table: TABLES[2],
    times: Some(TABLES[3]),
    operator_of: Some(operator_of),
    fire: review,
};

fn operator_of(state: &dyn StateRead, path: &str) -> MemberId {
    let training = Training::find(state, shares::first_part(path));
    shares::of_site(state, &training.unwrap_or_default().site_id)
}

pub(super) fn staff(state: &dyn StateRead, training_id: &str) -> Vec<Qualification> {
    STAFF.rows(state, training_id)
}

pub(super) fn held(
    state: &dyn StateRead,
    training_id: &str,
    member_id: &MemberId,
) -> Option<Qualification> {
    Qualification::find(state, &format!("{training_id}/{member_id}"))
}

/// Whether a member may record this training now.
pub(super) fn is_trainer(state: &dyn StateRead, training: &Training, id: &MemberId) -> bool {
    held(state, &training.id, id).is_some_and(|it| it.is_trainer && !it.has_lapsed)
        && rights::belongs(state, id, &training.site_id)
}

/// A member's qualification after a training at this time. An earlier day than the stored one changes
/// nothing, so that importing an old list cannot shorten it.
pub(super) fn renewed(
    state: &dyn StateRead,
    training: &Training,
    member_id: &MemberId,
    by_id: &MemberId,
    trained_ms: u64,
) -> Qualification {
    let before = held(state, &training.id, member_id).unwrap_or_default();
    if before.trained_ms >= trained_ms {
        return before;
    }
    Qualification {
        training_id: training.id.clone(),
        site_id: training.site_id.clone(),
        member_id: member_id.clone(),
        by_id: by_id.clone(),
        trained_ms,
        ..before
    }
}

fn ends_ms(state: &dyn StateRead, training: &Training, it: &Qualification) -> u64 {
    let zone = club_records::zone(state, &training.site_id);
    let by_age =
        (training.months > 0).then(|| zone.day(it.trained_ms).plus_months(training.months));
    let used_ms = it
        .trained_ms
        .max(it.used_ms)
        .max(training.counts_use_since_ms);
    let by_disuse =
        (training.unused_days > 0).then(|| zone.day(used_ms).plus(training.unused_days));
    let last = by_age.into_iter().chain(by_disuse).min();
    last.map_or(0, |day| zone.at_ms(day.plus(1), 0))
}

/// Works out when a qualification ends, and saves it if anything has changed.
pub(super) fn save(scope: &mut Scope<'_>, training: &Training, mut it: Qualification) {
    it.ends_ms = ends_ms(scope, training, &it);
    it.has_lapsed = (1..=scope.time_ms()).contains(&it.ends_ms);
    if training.unused_days == 0 {
        it.used_ms = 0;
    }
    let due_ms = match it.reminded_ms == it.ends_ms {
        true => it.ends_ms,
        false => it
            .ends_ms
            .saturating_sub(REMINDER_MS)
            .max(scope.time_ms() + 1),
    };
    let due_ms = (it.ends_ms > 0 && !it.has_lapsed).then_some(due_ms);
    LAPSES.set(scope, &it.path(), due_ms);
    if Qualification::find(scope, &it.path()).as_ref() != Some(&it) {
        it.save(scope);
    }
}

pub(super) fn withdraw(scope: &mut Scope<'_>, it: Qualification) {
    LAPSES.set(scope, &it.path(), None);
    it.remove(scope);
}

fn remind_or_lapse(scope: &mut Scope<'_>, path: &str) {
    let Some(mut it) = Qualification::find(scope, path) else {
        return;
    };
    let Some(training) = Training::find(scope, &it.training_id) else {
        return;
    };
    if it.ends_ms > scope.time_ms() && rights::belongs(scope, &it.member_id, &it.site_id) {
        let day = club_records::zone(scope, &it.site_id).day(it.ends_ms - 1);
        let name = &training.name;
        let words = format!("Your training “{name}” lapses after {day}. A trainer can renew it.");
        super::tell(scope, &it.member_id, &it.site_id, &words);
    }
    it.reminded_ms = it.ends_ms;
    save(scope, &training, it);
}

/// Brings all qualifications in line with their training, over several blocks if there are many.
pub(super) fn start_review(scope: &mut Scope<'_>, training_id: &str) {
    sweep::rewind(scope, &REVIEWS, training_id);
    review(scope, training_id);
}

fn review(scope: &mut Scope<'_>, training_id: &str) {
    let training = Training::find(scope, training_id);
    let prefix = text(Qualification::TABLE, &format!("{training_id}/"));
    let visit = |scope: &mut Scope<'_>, key: &[u8], value: &[u8]| match &training {
        Some(training) => save(scope, training, tables::decode(key, value)),
        None => withdraw(scope, tables::decode(key, value)),
    };
    sweep::resume(scope, &REVIEWS, training_id, vec![prefix], visit);
}
