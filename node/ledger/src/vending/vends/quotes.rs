//! Open quotes, by who asked for them.
//!
//! A quote holds a unit for nothing until it is paid or expires, so that one
//! key could keep a machine from selling to anybody else. What a key may hold
//! at one machine is therefore bounded.

use dctrl_proto::v1::{MachineId, Refusal, Vend};

use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::refuse::{ensure, exhausted};
use crate::core::scope::{Scope, View};
use crate::vending::vends::keys;

/// Quotes of one machine that one caller may leave unpaid. A machine that asks
/// for its guests needs a few: people change their minds.
pub(crate) const OPEN_PER_CALLER_MAX: usize = 8;

/// Refuses a caller who holds as many units of the machine as one may.
pub(crate) fn require_room(
    view: &View<'_>,
    caller: &Caller,
    machine_id: &MachineId,
) -> Result<(), Refusal> {
    let own = keys::open_quotes_of(machine_id, &caller.principal.encode());
    let open = view.state.scan(&own, None, OPEN_PER_CALLER_MAX).len();
    ensure(open < OPEN_PER_CALLER_MAX, || {
        exhausted(reason!("vend.open_quotes", open, machine_id))
    })
}

/// Counts a new quote against its caller.
pub(crate) fn opened(scope: &mut Scope<'_>, vend: &Vend, caller: &Caller) {
    let who = caller.principal.encode();
    scope.put_bytes(keys::open_quote(&vend.machine_id, &who, &vend.id), &[]);
    scope.put_bytes(keys::quoted_to(&vend.id), who.as_bytes());
}

/// The vend waits for money no longer, or has been paid once: it does not
/// count any more.
pub(crate) fn closed(scope: &mut Scope<'_>, vend: &Vend) {
    let quoted_key = keys::quoted_to(&vend.id);
    if let Some(who) = scope.get(&quoted_key) {
        let who = String::from_utf8(who).expect("a principal is text");
        scope.delete(keys::open_quote(&vend.machine_id, &who, &vend.id));
        scope.delete(quoted_key);
    }
}
