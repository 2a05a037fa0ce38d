//! Tokens and sessions that their owners have ended: `token.revoke`.
//!
//! An id is revoked for the keys of whoever signs, so that nobody ends the tokens of another.

use dctrl_proto::v1::{Refusal, TokenRevoke};

use crate::StateRead;
use crate::core::caller::{Caller, Principal};
use crate::core::deadlines::Queue;
use crate::core::feature::Feature;
use crate::core::ids;
use crate::core::keys::text;
use crate::core::money::DAY_MS;
use crate::core::refuse::{ensure, exhausted};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};

/// A day longer than any session lasts.
const KEPT_MS: u64 = 31 * DAY_MS;
/// Ids that are kept for one signer.
const EACH_MAX: usize = 1000;

const REVOKED: &[u8] = b"revoked/";
const DUE: &[u8] = b"revoked-due/";

/// An id is revoked as long as it has a deadline.
static FORGOTTEN: Queue = Queue {
    table: DUE,
    times: Some(REVOKED),
    operator_of: None,
    fire: |_, _| {},
};

pub(crate) static FEATURE: Feature = Feature {
    name: "tokens",
    tables: &[&[REVOKED, DUE]],
    actions: actions![TokenRevoke],
    deadlines: &[&FORGOTTEN],
    ..Feature::NONE
};

fn row(owner: &Principal, id: &str) -> String {
    format!("{}/{id}", owner.encode())
}

/// Whether the holder of `key` has revoked the token or session with this id.
#[must_use]
pub fn is_revoked(state: &dyn StateRead, key: &[u8], id: &str) -> bool {
    Principal::find(state, key)
        .is_some_and(|owner| FORGOTTEN.due_ms(state, &row(&owner, id)).is_some())
}

/// The ids with this prefix that `owner` has revoked: the rest of each, and when it last did so.
pub(crate) fn revoked_with_prefix(
    state: &dyn StateRead,
    owner: &Principal,
    prefix: &str,
) -> Vec<(String, u64)> {
    let start = text(REVOKED, &row(owner, prefix));
    let revoked = |(key, _): (Vec<u8>, _)| {
        let rest = String::from_utf8_lossy(&key[start.len()..]).into_owned();
        let due_ms = FORGOTTEN.due_ms(state, &row(owner, &format!("{prefix}{rest}")))?;
        Some((rest, due_ms - KEPT_MS))
    };
    let rows = state.scan(&start, None, EACH_MAX);
    rows.into_iter().filter_map(revoked).collect()
}

impl Action for TokenRevoke {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        ids::id("id", &self.id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
        // A key with limits leaves room for those without.
        let most = if caller.limits.is_some() {
            EACH_MAX / 2
        } else {
            EACH_MAX
        };
        let own = text(REVOKED, &row(&caller.principal, ""));
        ensure(view.state.scan(&own, None, most).len() < most, || {
            exhausted(reason!("token.count", most))
        })
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, caller: &Caller) -> String {
        let until_ms = scope.time_ms() + KEPT_MS;
        FORGOTTEN.set(scope, &row(&caller.principal, &self.id), Some(until_ms));
        self.id
    }
}
