//! Short ways to say no, by code. The words for each [`Reason`] are in `proto/refusals/english.txt`.

mod libraries;

use dctrl_proto::refusal::Reason;
use dctrl_proto::v1::{Refusal, RefusalCode};

pub(crate) use libraries::{descriptor, module, plan, psbt};

macro_rules! by_code {
    ($($name:ident = $code:ident),* $(,)?) => {
        $(pub(crate) fn $name(reason: Reason) -> Refusal {
            Refusal::new(RefusalCode::$code, reason)
        })*
    };
}

by_code! {
    unauth = Unauth,
    denied = Denied,
    not_found = Notfound,
    exists = Exists,
    precond = Precond,
    aborted = Aborted,
    exhausted = Exhausted,
    unavailable = Unavailable,
}

/// The input is wrong in itself, whatever the state.
pub(crate) fn invalid(field: impl Into<String>, reason: Reason) -> Refusal {
    Refusal::new(RefusalCode::Invalid, reason).at(field)
}

/// `Err(refusal)` unless `holds`.
pub(crate) fn ensure(holds: bool, refusal: impl FnOnce() -> Refusal) -> Result<(), Refusal> {
    if holds { Ok(()) } else { Err(refusal()) }
}
