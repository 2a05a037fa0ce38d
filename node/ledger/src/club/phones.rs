//! Requests by phone that do not name their member to other nodes: `phone.proto`.

pub(crate) mod relay;

use dctrl_proto::action::Payload;
use dctrl_proto::phone::{SEALED_BYTES_MAX, pass_digest};
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    KeyKind, KeyLimits, MachineId, MachineRelay, Member, MemberId, PhoneKey, PhonePass, Refusal,
    RelayedRequest,
};
use prost::Message;

use crate::StateRead;
use crate::club::doors::{lists, sealed_log};
use crate::core::caller::{self, Caller};
use crate::core::feature::Feature;
use crate::core::ids;
use crate::core::refuse::{ensure, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::{foreign_members, machine_records, members};

pub(crate) static FEATURE: Feature = Feature {
    name: "phones",
    actions: actions![MachineRelay],
    migrations: &[&super::workshop::PHONES],
    ..Feature::NONE
};

/// The keys that a machine can check, with their limits.
fn keys(member: &Member) -> Vec<(Vec<u8>, Option<KeyLimits>)> {
    let more = member
        .keys
        .iter()
        .filter(|it| it.kind() == KeyKind::Ed25519);
    let all = [&member.key].into_iter().chain(more.map(|it| &it.key));
    all.filter(|key| !key.is_empty())
        .map(|key| (key.clone(), caller::limits(member, key)))
        .collect()
}

/// Whether a key with these limits may sign a member's action.
pub(super) fn may_sign<P: Payload>(limits: Option<&KeyLimits>) -> bool {
    limits.is_none_or(|it| it.actions.is_empty() || it.actions.iter().any(|name| name == P::NAME))
}

/// An encoded pass with the keys to which `rights` gives any. A partner's guest has none, because their
/// rights also end with time.
pub(super) fn pass(
    state: &dyn StateRead,
    member_id: &MemberId,
    rights: impl Fn(&Member, &[u8], Option<&KeyLimits>) -> PhoneKey,
) -> Option<Vec<u8>> {
    let member = members::find(state, member_id)?;
    let listed = |(key, limits): (Vec<u8>, Option<KeyLimits>)| {
        let rights = rights(&member, &key, limits.as_ref());
        (rights.starts || rights.stops).then(|| PhoneKey {
            key,
            expires_at_ms: limits.map_or(0, |it| it.expires_at_ms),
            ..rights
        })
    };
    let pass = PhonePass {
        member_id: member_id.clone(),
        keys: keys(&member).into_iter().filter_map(listed).collect(),
    };
    (!pass.keys.is_empty() && !foreign_members::is_foreign(state, member_id))
        .then(|| pass.encode_to_vec())
}

pub(super) fn digest(pass: Option<Vec<u8>>) -> Option<Vec<u8>> {
    pass.as_deref().map(pass_digest)
}

/// The members whose passes this block may have changed by changing their keys.
pub(super) fn rekeyed(scope: &Scope<'_>) -> Vec<MemberId> {
    if !scope.has(Change::UseStaysPrivate) {
        return Vec::new();
    }
    let changed = lists::changed(scope, members::keys::MEMBERS, keys);
    changed.into_iter().map(|it| it.id).collect()
}

/// The last check of a request by phone. A node that meets this refusal [relays](relay) the request.
pub(super) fn require_no_relay(
    view: &View<'_>,
    caller: &Caller,
    machine_id: &MachineId,
) -> Result<(), Refusal> {
    let member = caller.signing_member();
    let is_private = view.has(Change::UseStaysPrivate)
        && keys(member).iter().any(|(key, _)| *key == caller.key)
        && !foreign_members::is_foreign(view.state, &member.id)
        && sealed_log::encrypts(view.state, machine_id);
    ensure(!is_private, || precond(reason!("machine.private")))
}

impl Action for MachineRelay {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        ids::id("machine_id", &self.machine_id)?;
        ensure(self.sealed.len() <= SEALED_BYTES_MAX, || {
            invalid("sealed", reason!("machine.relay"))
        })
    }

    fn guard(&self, view: &View<'_>, _: &Caller) -> Result<(), Refusal> {
        machine_records::find(view.state, &self.machine_id)?;
        // Otherwise a node could repeat a request that was ordered in clear.
        ensure(sealed_log::encrypts(view.state, &self.machine_id), || {
            precond(reason!("machine.relay"))
        })
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, caller: &Caller) -> String {
        let request = RelayedRequest {
            sealed: self.sealed,
            expires_at_ms: caller.waits_until_ms(&scope.view(), Self::ACTION),
        };
        let topic = format!("machine.{}.request", self.machine_id);
        scope.emit(&topic, Event::Request(request));
        self.machine_id.into()
    }
}
