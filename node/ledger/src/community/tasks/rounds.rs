//! How a round of a promise ends, and the next one begins.

use dctrl_proto::calendar::Day;
use dctrl_proto::promise::Repeat;
use dctrl_proto::v1::{
    Promise, PromiseKind, PromiseList, PromiseRound, PromiseScore, PromiseState,
};

use crate::community::tasks::{keys, lists};
use crate::core::scope::Scope;
use crate::core::tables;

const ENDED_MAX: usize = 12;

/// The next round, which no step for this one hits. Nobody has a chore, and its reward has not
/// grown while somebody had.
pub(super) fn again(promise: &mut Promise, time_ms: u64) {
    promise.round = promise.round.saturating_add(1);
    promise.set_state(PromiseState::Pending);
    if promise.kind() == PromiseKind::Chore {
        promise.by_id.clear();
        promise.reward_sats = 0;
        promise.round_since_ms += time_ms.saturating_sub(promise.claimed_at_ms);
    }
}

/// It was kept or not. A chore that was not is open for others.
pub(super) fn end(
    scope: &mut Scope<'_>,
    list: &PromiseList,
    promise: &mut Promise,
    state: PromiseState,
    confirmed_by: &str,
    paid_sats: u64,
) {
    let (by_id, time_ms) = (promise.by_id.clone(), scope.time_ms());
    let (is_chore, is_kept) = (
        promise.kind() == PromiseKind::Chore,
        state == PromiseState::Fulfilled,
    );
    let key = keys::score(&list.id, &by_id);
    let mut score: PromiseScore = tables::read(scope, &key).unwrap_or_default();
    score.member_id.clone_from(&by_id);
    score.fulfilled = score.fulfilled.saturating_add(is_kept.into());
    score.failed = score.failed.saturating_add((!is_kept).into());
    score.earned_sats = score
        .earned_sats
        .saturating_add(if is_chore { paid_sats } else { 0 });
    scope.put(key, &score);

    promise.ended.push(PromiseRound {
        state: state.into(),
        by_id,
        confirmed_by: confirmed_by.to_owned(),
        paid_sats,
        time_ms,
    });
    promise
        .ended
        .drain(..promise.ended.len().saturating_sub(ENDED_MAX));
    promise.set_state(state);
    let repeat = Repeat::parse(&promise.says().repeat);
    if repeat.is_none() && (is_kept || !is_chore) {
        return;
    }
    again(promise, time_ms);
    if let Some(repeat) = repeat.filter(|_| is_kept || !is_chore) {
        let today = lists::zone(scope, list).day(time_ms);
        let due = Day::parse(&promise.says().due_on);
        let anchor = Day::parse(&promise.anchor_on).or(due).unwrap_or(today);
        promise.anchor_on = due.map(|_| anchor.to_string()).unwrap_or_default();
        promise.fields.get_or_insert_default().due_on = repeat
            .after(anchor, due.unwrap_or(today).max(today))
            .to_string();
        promise.round_since_ms = time_ms;
    }
}
