//! `key.revoke`: a member's key is good for nothing from now on.

use dctrl_proto::v1::{KeyRevoke, Member, Refusal};

use crate::core::caller::{self, Caller};
use crate::core::refuse::{ensure, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{decided, ids, recovery};
use crate::identity::credentials::devices;
use crate::identity::members;
use crate::identity::nodes::server_keys;

impl Action for KeyRevoke {
    /// The member without the key.
    type Plan = Member;

    fn check(&self) -> Result<(), Refusal> {
        ids::bytes32("key", &self.key)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Member, Refusal> {
        let member = caller.signing_member().clone();
        let is_everyday = member
            .keys
            .iter()
            .any(|one| one.key == self.key && one.is_everyday());
        if caller.key[..] != self.key[..] && !is_everyday {
            caller.require_full()?;
        }
        // A frozen key may still revoke limited keys, which could otherwise freeze it for ever.
        if caller.key[..] != self.key[..] && caller::limits(&member, &self.key).is_none() {
            members::limits::require_unfrozen(view, caller)?;
        }
        let is_protected = !self.force
            && members::all_keys(&member).any(|key| *key == self.key)
            && server_keys::is_on_a_server(view.state, &self.key);
        ensure(!is_protected, || precond(reason!("key.server")))?;
        let is_own = members::all_keys(&member).any(|key| *key == self.key);
        ensure(is_own, || not_found(reason!("key.own")))?;
        devices::without(member, &self.key).ok_or_else(|| precond(reason!("key.last")))
    }

    fn execute(self, member: Member, scope: &mut Scope<'_>, caller: &Caller) -> String {
        // A device that signs out destroys its key.
        if caller.key[..] != self.key[..] {
            recovery::note_revocation(scope);
        }
        let id = member.id.clone();
        // The holder of the key that decided has named the one that follows.
        let mut people = scope.view().genesis.members.iter();
        if people.any(|one| one.id == id && one.key == self.key) {
            decided::follow(scope, &member);
        }
        match caller.key[..] == self.key[..] {
            true => members::save(scope, member),
            false => devices::save_after_loss(scope, member, &caller.key),
        }
        id.into()
    }
}
