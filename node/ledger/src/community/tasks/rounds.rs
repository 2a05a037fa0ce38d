//! How a round of a task ends, and the next one begins.

use dctrl_proto::calendar::Day;
use dctrl_proto::task_list::Repeat;
use dctrl_proto::v1::{
    MemberId, Promise, PromiseKind, PromiseList, PromiseRound, PromiseScore, PromiseState, Sats,
};

use crate::community::tasks::{keys, lists};
use crate::core::scope::Scope;
use crate::core::tables;

const ENDED_MAX: usize = 12;

/// The next round, which no step for this one hits. Nobody has a chore, and its reward has not
/// grown while somebody had.
pub(super) fn again(task: &mut Promise, time_ms: u64) {
    task.round = task.round.saturating_add(1);
    task.set_state(PromiseState::Pending);
    if task.kind() == PromiseKind::Chore {
        task.by_id.clear();
        task.reward_sats = Sats::ZERO;
        task.round_since_ms += time_ms.saturating_sub(task.claimed_at_ms);
    }
}

/// It was kept or not. A chore that was not is open for others.
pub(super) fn end(
    scope: &mut Scope<'_>,
    list: &PromiseList,
    task: &mut Promise,
    state: PromiseState,
    confirmed_by: &MemberId,
    paid_sats: Sats,
) {
    let (by_id, time_ms) = (task.by_id.clone(), scope.time_ms());
    let (is_chore, is_kept) = (
        task.kind() == PromiseKind::Chore,
        state == PromiseState::Fulfilled,
    );
    let key = keys::score(&list.id, &by_id);
    let mut score: PromiseScore = tables::read(scope, &key).unwrap_or_default();
    score.member_id.clone_from(&by_id);
    score.fulfilled = score.fulfilled.saturating_add(is_kept.into());
    score.failed = score.failed.saturating_add((!is_kept).into());
    score.earned_sats =
        score
            .earned_sats
            .saturating_add(if is_chore { paid_sats } else { Sats::ZERO });
    scope.put(key, &score);

    task.ended.push(PromiseRound {
        state: state.into(),
        by_id,
        confirmed_by: confirmed_by.to_owned(),
        paid_sats,
        time_ms,
    });
    task.ended
        .drain(..task.ended.len().saturating_sub(ENDED_MAX));
    task.set_state(state);
    let repeat = Repeat::parse(&task.says().repeat);
    if repeat.is_none() && (is_kept || !is_chore) {
        return;
    }
    again(task, time_ms);
    if let Some(repeat) = repeat.filter(|_| is_kept || !is_chore) {
        let today = lists::zone(scope, list).day(time_ms);
        let due = Day::parse(&task.says().due_on);
        let anchor = Day::parse(&task.anchor_on).or(due).unwrap_or(today);
        task.anchor_on = due.map(|_| anchor.to_string()).unwrap_or_default();
        task.fields.get_or_insert_default().due_on = repeat
            .after(anchor, due.unwrap_or(today).max(today))
            .to_string();
        task.round_since_ms = time_ms;
    }
}
