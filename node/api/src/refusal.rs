//! The API's own refusals, in the words that all transports share.

use dctrl_proto::{
    status::{from_status, to_status},
    v1::{Refusal, RefusalCode},
};
use tonic::{Code, Status};

/// A refusal as a status, with the refusal in its details.
pub(crate) fn status(refusal: &Refusal) -> Status {
    to_status(refusal)
}

/// A request that is wrong at `field`.
pub(crate) fn invalid(rule: &str, field: &str, message: impl Into<String>) -> Status {
    status(&wrong_field(rule, field, message))
}

/// As [`invalid`], for all transports.
pub(crate) fn wrong_field(rule: &str, field: &str, message: impl Into<String>) -> Refusal {
    Refusal::field(RefusalCode::Invalid, rule, field, message)
}

/// A thing that does not exist at the height that was read.
pub(crate) fn not_found(rule: &str, field: &str, message: impl Into<String>) -> Refusal {
    Refusal::field(RefusalCode::Notfound, rule, field, message)
}

/// A bound of the API that is reached.
pub(crate) fn exhausted(rule: &str, message: impl Into<String>) -> Status {
    status(&Refusal::rule(RefusalCode::Exhausted, rule, message))
}

/// A result that the wire cannot carry.
pub(crate) fn out_of_range(rule: &str, message: &str) -> Refusal {
    Refusal::rule(RefusalCode::Precond, rule, message)
}

/// What a status says, for transports that have none.
pub(crate) fn of(status: &Status) -> Refusal {
    from_status(status).unwrap_or_else(|| {
        let (code, rule) = match status.code() {
            Code::DeadlineExceeded => (RefusalCode::Unavailable, "wait.timeout"),
            Code::Cancelled | Code::Unavailable => (RefusalCode::Unavailable, "node.unavailable"),
            _ => (RefusalCode::Unspecified, "node.fault"),
        };
        Refusal::rule(code, rule, status.message())
    })
}

/// The end of a stream whose token counts no longer.
pub(crate) fn token_ended() -> Status {
    let message = "The token has ended: follow again with a new one.";
    status(&Refusal::rule(
        RefusalCode::Unavailable,
        "token.expired",
        message,
    ))
}

/// The end of what is open when the node stops.
pub(crate) fn stopping() -> Refusal {
    Refusal::rule(
        RefusalCode::Unavailable,
        "node.stopping",
        "This node is stopping; ask another one.",
    )
}
