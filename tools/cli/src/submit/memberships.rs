//! Submits the memberships of an imported list, many in each action.

use dctrl_import::matching::Outcome;
use dctrl_proto::{
    action::ACTION_BYTES_MAX,
    v1::{MembershipSet, MembershipSetMany, Refusal, RefusalCode},
};
use prost::Message;

use super::{
    SubmitArgs,
    rows::{RowAction, WINDOW, stopped, submit_rows},
    submit,
};
use crate::{context::Context, failure::Failure};

/// A purchase has to wait for the block of such an action, so it stays below the ledger's limit.
const MEMBERSHIPS_MAX: usize = 64;
/// Leaves room for the names of groups, which grow when they are encrypted.
const BYTES_MAX: usize = ACTION_BYTES_MAX / 2;

/// A membership, and the position of its row.
pub(crate) type RowMembership = (usize, MembershipSet);

/// Submits the memberships in their order, and notes each refusal in the outcome of its row.
pub(crate) async fn submit_memberships(
    context: &Context,
    outcomes: &mut [&mut Outcome],
    mut rest: &[RowMembership],
) -> Result<(), Failure> {
    while let Some((row, _)) = rest.first() {
        let done = match submit_batch(context, rest).await {
            Ok(done) => done,
            Err(Failure::Refused(refusal)) if is_final(&refusal) => 0,
            Err(failure) => return Err(stopped(outcomes[*row], failure)),
        };
        // A refusal does not say which row it is about, and the key may not be allowed to sign batches.
        let singles = if done == 0 { WINDOW } else { 0 };
        let (singly, later) = rest[done..].split_at(singles.min(rest.len()));
        submit_singly(context, outcomes, singly).await?;
        rest = later;
    }
    Ok(())
}

/// A node that is busy cannot know whether another one has taken the action, so its rows must not be
/// signed again. One that limits the signer's work still takes them singly.
fn is_final(refusal: &Refusal) -> bool {
    let is_busy = refusal.rule.starts_with("node.") && refusal.rule != "node.signer_rate";
    refusal.code() != RefusalCode::Unavailable && !is_busy
}

/// Submits the first few memberships as one action, and returns how many the ledger has taken.
async fn submit_batch(context: &Context, rows: &[RowMembership]) -> Result<usize, Failure> {
    let mut bytes = 0;
    let fitting = rows.iter().take(MEMBERSHIPS_MAX).map_while(|(_, set)| {
        bytes += set.encoded_len();
        (bytes <= BYTES_MAX).then(|| set.clone())
    });
    let batch = MembershipSetMany {
        site_id: rows[0].1.site_id.clone(),
        memberships: fitting.collect(),
    };
    let answer = submit(context, &SubmitArgs::usual(), &batch).await?;
    let subject = answer.reply.reply.receipt.unwrap_or_default().subject;
    let done = subject.split_once('/').and_then(|(it, _)| it.parse().ok());
    Ok(batch.memberships.len().min(done.unwrap_or(0)))
}

async fn submit_singly(
    context: &Context,
    outcomes: &mut [&mut Outcome],
    rows: &[RowMembership],
) -> Result<(), Failure> {
    let actions = Vec::from_iter(rows.iter().map(|(row, set)| RowAction::new(*row, set)));
    submit_rows(context, outcomes, &actions).await
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_are_not_signed_again_after_a_busy_node_has_refused_their_batch() {
        let refused = |rule| is_final(&Refusal::rule(RefusalCode::Exhausted, rule, ""));
        let rules = [
            "node.pool",
            "node.signer_queue",
            "node.signer_rate",
            "limit.work",
        ];
        assert_eq!(rules.map(refused), [false, false, true, true]);
    }
}
