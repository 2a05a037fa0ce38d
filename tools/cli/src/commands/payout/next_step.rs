//! Tells a copayer which command comes next.

use dctrl_host::clock::now_ms;
use dctrl_proto::{
    action::Payload,
    v1::{Payout, PayoutState},
};
use dctrl_ui::terminal::{safe::printable, text::time};

use crate::{
    context::Context,
    failure::Failure,
    submit::{SubmitArgs, describe, submit},
};

/// A line that says what has to happen next, or nothing if the payout is over.
pub(super) fn of(payout: &Payout) -> String {
    let id = printable(&payout.id);
    let unsigned = payout
        .versions
        .last()
        .filter(|it| it.transaction.is_empty());
    let missing = |needed: u32, given: usize| match (needed as usize).saturating_sub(given) {
        0 | 1 => "one more copayer".to_owned(),
        count => format!("{count} more copayers"),
    };
    let is_open = matches!(
        payout.state(),
        PayoutState::Approved | PayoutState::Signing | PayoutState::Ready | PayoutState::Broadcast
    );
    match unsigned {
        _ if payout.state() == PayoutState::Proposed => {
            let who = missing(payout.approvals_needed, payout.approvals.len());
            format!("Next, {who} must approve: dctrl payout approve {id}\n")
        }
        _ if !is_open || payout.frozen => String::new(),
        Some(version) => {
            let who = missing(payout.signatures_needed, version.signers.len());
            let when = match payout.sign_from_ms {
                from_ms if from_ms > now_ms() => format!(" after {}", time(from_ms)),
                _ => String::new(),
            };
            format!(
                "Next, {who} must sign{when}: dctrl payout sign {id} --seed FILE\nFor a hardware wallet: dctrl payout export {id} --psbt FILE\n"
            )
        }
        None => {
            format!("It is signed, and the nodes send it. Follow it with: dctrl payout show {id}\n")
        }
    }
}

/// Says what to do with a PSBT that is signed elsewhere. Standard output may carry that PSBT.
pub(super) fn import(payout: &Payout) {
    let id = printable(&payout.id);
    eprintln!("Next, hand in the signed PSBT: dctrl payout import {id} FILE");
}

/// Submits an action on a payout, and prints its outcome and the next step.
pub(super) async fn submit_and_advise<P: Payload>(
    context: &mut Context,
    args: &SubmitArgs,
    payload: &P,
) -> Result<(), Failure> {
    let outcome = submit(context, args, payload).await?;
    context.out.answer(&outcome, |it| describe(P::NAME, it))?;
    if let Some(receipt) = &outcome.reply.reply.receipt
        && !context.out.is_json()
        && let Ok((payout, _)) = super::ask(context, &receipt.subject).await
    {
        eprint!("{}", of(&payout));
    }
    Ok(())
}
