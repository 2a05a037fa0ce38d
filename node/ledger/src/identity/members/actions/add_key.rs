//! `key.add`: adds a signing key to a member.

use dctrl_proto::credential::DEVICE;
use dctrl_proto::member_key::key_proof_bytes;
use dctrl_proto::v1::{KeyAdd, KeyOrigin, Member, MemberKey, Refusal};

use crate::StateRead;
use crate::core::caller::{Caller, Principal, is_over};
use crate::core::money::SATS_MAX;
use crate::core::personal::{ActionTexts, TextUse};
use crate::core::refuse::{ensure, invalid, unauth};
use crate::core::registry::{self, Action};
use crate::core::scope::{Scope, View};
use crate::core::{former_keys, ids, key_kinds, tables};
use crate::identity::club_records;
use crate::identity::credentials::{self, Maker};
use crate::identity::members;

/// The most actions that a key's limits can list.
const ACTIONS_MAX: usize = 32;

impl Action for KeyAdd {
    /// The member with the new key.
    type Plan = Member;

    fn check(&self) -> Result<(), Refusal> {
        let key = self
            .key
            .as_ref()
            .ok_or_else(|| invalid("key", reason!("key")))?;
        key_kinds::check(key)?;
        ids::text("key.label", &key.label)?;
        let limits = key.limits.clone().unwrap_or_default();
        if !limits.node_key.is_empty() {
            ids::bytes32("key.limits.node_key", &limits.node_key)?;
        }
        ensure(limits.day_sats_max <= SATS_MAX, || {
            invalid("key.limits.day_sats_max", reason!("key.sats"))
        })?;
        ensure(limits.actions.len() <= ACTIONS_MAX, || {
            invalid(
                "key.limits.actions",
                reason!("key.actions", max = ACTIONS_MAX),
            )
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Member, Refusal> {
        caller.require_full()?;
        let new = self.key.clone().unwrap_or_default();
        let mut member = caller.signing_member().clone();
        if let Some(limits) = &new.limits {
            ensure(!is_over(limits, view.time_ms), || {
                invalid("key.limits.expires_at_ms", reason!("key.expired/past"))
            })?;
            for name in &limits.actions {
                registry::find(name, view.protocol_version)?;
            }
        }
        members::require_unheld(view.state, &new.key)?;
        former_keys::require_own(view, &new.key, &Principal::Member(member.id.clone()))?;
        members::require_room(&member)?;
        let cluster = tables::meta(view.state).cluster;
        let bytes = key_proof_bytes(&cluster, &member.id);
        ensure(key_kinds::holds(&new, &bytes, &self.proof), || {
            unauth(reason!("key.proof/new_key"))
        })?;
        member.keys.push(MemberKey {
            since_ms: view.time_ms,
            origin: KeyOrigin::Member.into(),
            credential_id: Vec::new(),
            rp_id: String::new(),
            sign_count: 0,
            port: 0,
            ..new
        });
        Ok(member)
    }

    fn execute(self, member: Member, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let (id, key) = (member.id.clone(), self.key.unwrap_or_default().key);
        credentials::derive(scope, &Maker::of(caller), DEVICE, &hex::encode(key));
        members::save(scope, member);
        id.into()
    }

    fn readers(self, state: &dyn StateRead, signer: &Principal) -> Option<ActionTexts> {
        let own = signer.member_id()?;
        let usage = TextUse::profile(&club_records::site_of(state, own), own, false);
        Some(ActionTexts::new(usage))
    }
}
