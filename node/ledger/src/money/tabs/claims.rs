//! Who may dispose of a guest's credit: whoever asked for the quote, and
//! whoever holds the claim code, never the next buyer.

use dctrl_proto::v1::{Refusal, Vend};

use crate::core::caller::Caller;
use crate::core::refuse::{denied, ensure, exists, precond};
use crate::core::signatures::holds;

/// Refuses a vend whose credit is nobody's claim.
pub(crate) fn is_claim(vend: &Vend) -> Result<(), Refusal> {
    ensure(vend.member_id.is_empty(), || {
        precond(reason!("claim.member"))
    })?;
    ensure(vend.redeemed_by.is_empty(), || {
        exists(reason!("claim.redeemed"))
    })
}

/// Refuses who can show no right to the claim.
pub(crate) fn is_theirs(
    vend: &Vend,
    caller: &Caller,
    bytes: &[u8],
    signature: &[u8],
) -> Result<(), Refusal> {
    let quoted = caller.member.is_some() && vend.quoted_by == caller.principal.encode();
    ensure(quoted || holds(&vend.claim_key, bytes, signature), || {
        denied(reason!("claim.proof"))
    })
}
