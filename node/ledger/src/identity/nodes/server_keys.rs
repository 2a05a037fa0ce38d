//! `server_key.set`: which member runs a node, and with which of their keys.

use dctrl_proto::server::key_proof_bytes;
use dctrl_proto::v1::{Member, MemberKey, Refusal, RosterNode, ServerKeySet};

use crate::StateRead;
use crate::core::caller::{self, Caller, Principal};
use crate::core::refuse::{ensure, unauth};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, key_kinds, tables};
use crate::identity::{members, nodes};

/// By seat.
pub(crate) const KEYS: &[u8] = b"server-key/";

fn row(seat: u32) -> Vec<u8> {
    [KEYS, &seat.to_be_bytes()].concat()
}

/// The operator's key that a node has named.
#[must_use]
pub fn server_key(state: &dyn StateRead, node: &RosterNode) -> Option<Vec<u8>> {
    state.get(&row(node.seat))
}

/// The member who has this key without any limits.
#[must_use]
pub fn full_key_holder(state: &dyn StateRead, key: &[u8]) -> Option<Member> {
    let member = members::find(state, Principal::find(state, key)?.member_id()?)?;
    caller::limits(&member, key).is_none().then_some(member)
}

pub(crate) fn operator(state: &dyn StateRead, node: &RosterNode) -> Option<Member> {
    full_key_holder(state, &server_key(state, node)?)
}

pub(crate) fn is_on_a_server(state: &dyn StateRead, key: &[u8]) -> bool {
    nodes::present(state)
        .all()
        .any(|node| server_key(state, node).as_deref() == Some(key))
}

impl Action for ServerKeySet {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        ids::bytes32("key", &self.key)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
        let key = MemberKey {
            key: self.key.clone(),
            ..MemberKey::default()
        };
        let bytes = key_proof_bytes(&tables::meta(view.state).cluster, &caller.key);
        let holds = self.proof.len() == 64
            && full_key_holder(view.state, &self.key).is_some()
            && key_kinds::holds(&key, &bytes, &self.proof);
        ensure(holds, || unauth(reason!("key.proof/new_key")))
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, caller: &Caller) -> String {
        scope.put_bytes(row(caller.node()), &self.key);
        nodes::name(scope, caller)
    }
}
