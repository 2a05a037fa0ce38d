//! Who signed an action, and in which role.

use std::rc::Rc;

use dctrl_proto::action::{Description, Role};
use dctrl_proto::protocol_version::Change;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{
    CredentialOrigin, KeyLimits, MachineId, Member, MemberId, MemberStatus, Refusal, SignedAction,
};

use crate::StateRead;
use crate::core::envelope::Envelope;
use crate::core::refuse::{denied, ensure, unauth};
use crate::core::scope::{Scope, View};
use crate::core::{keys, tables, wording};

/// The names of roles that a member record may carry.
pub(crate) const MEMBER_ROLES: [(&str, Role); 5] = [
    ("operator", Role::Operator),
    ("copayer", Role::Copayer),
    ("staff", Role::Staff),
    ("member", Role::Member),
    ("auditor", Role::Auditor),
];

pub(crate) fn has_role(member: &Member, role: Role) -> bool {
    let mut known = MEMBER_ROLES.iter().filter(|(_, known)| *known == role);
    known.any(|(name, _)| member.roles.iter().any(|one| one == name))
}

/// The owner of a key. A key belongs to at most one principal.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Principal {
    /// A node, identified by its seat number.
    Node(u32),
    Machine(MachineId),
    Member(MemberId),
    Invitation(String),
}

impl Principal {
    pub(crate) fn member_id(&self) -> Option<&MemberId> {
        match self {
            Self::Member(id) => Some(id),
            _ => None,
        }
    }

    pub(crate) fn encode(&self) -> String {
        match self {
            Self::Node(seat) => format!("node/{seat}"),
            Self::Machine(id) => format!("machine/{id}"),
            Self::Member(id) => format!("member/{id}"),
            Self::Invitation(id) => format!("invitation/{id}"),
        }
    }

    pub(crate) fn decode(value: &[u8]) -> Option<Self> {
        let (kind, id) = std::str::from_utf8(value).ok()?.split_once('/')?;
        match kind {
            "node" => id.parse().ok().map(Self::Node),
            "machine" => Some(Self::Machine(id.into())),
            "member" => Some(Self::Member(id.into())),
            "invitation" => Some(Self::Invitation(id.to_owned())),
            _ => None,
        }
    }

    /// Looks up the owner of `key`.
    pub(crate) fn find(state: &dyn StateRead, key: &[u8]) -> Option<Self> {
        let value = state.get(&keys::principal(key))?;
        Some(Self::decode(&value).expect("a principal is as it was written"))
    }
}

/// Assigns `key` to a principal and releases their previous key, `before`, if there is one.
pub(crate) fn hold_key(scope: &mut Scope<'_>, who: &Principal, before: &[u8], key: &[u8]) {
    if before != key && !before.is_empty() {
        drop_key(scope, before);
    }
    scope.put_bytes(keys::principal(key), who.encode().as_bytes());
}

/// Removes `key` from its owner.
pub(crate) fn drop_key(scope: &mut Scope<'_>, key: &[u8]) {
    super::former_keys::remember(scope, key);
    scope.delete(keys::principal(key));
}

/// How many keys are held by nodes.
pub(crate) fn keys_of_nodes(state: &dyn StateRead) -> usize {
    held_by(state, b"node/")
}

/// How many keys are held by members.
pub(crate) fn keys_of_members(state: &dyn StateRead) -> usize {
    held_by(state, b"member/")
}

fn held_by(state: &dyn StateRead, kind: &[u8]) -> usize {
    let holders = tables::walk(state, keys::PRINCIPALS);
    holders.filter(|(_, who)| who.starts_with(kind)).count()
}

/// The limits on one of a member's keys, if it has any.
pub(crate) fn limits(member: &Member, key: &[u8]) -> Option<KeyLimits> {
    let found = member.keys.iter().find(|one| one.key == key);
    found.and_then(|one| one.limits.clone())
}

/// Whether a key with these limits has expired.
pub(crate) fn is_over(limits: &KeyLimits, time_ms: u64) -> bool {
    limits.expires_at_ms != 0 && limits.expires_at_ms <= time_ms
}

/// The signer of an action.
pub(crate) struct Caller {
    pub(crate) action_id: [u8; 32],
    pub(crate) request_id: Vec<u8>,
    pub(crate) principal: Principal,
    /// The signer's record, if they are a member.
    pub(crate) member: Option<Member>,
    /// The member is suspended at one operator's sites only, and may act everywhere else.
    is_suspended_locally: bool,
    /// The key that signed the action.
    pub(crate) key: [u8; 32],
    /// The limits on that key, if it has any.
    pub(crate) limits: Option<KeyLimits>,
    /// Who could be holding that key, if it is a member's.
    pub(crate) origin: CredentialOrigin,
    /// The original signed action, for features that store it as proof.
    pub(crate) signed: Rc<SignedAction>,
}

impl Caller {
    /// When the person behind this action stops waiting for a movement. It is 0 if the protocol
    /// version has no such limit.
    pub(crate) fn waits_until_ms(&self, view: &View<'_>, action: &Description) -> u64 {
        match view.has(Change::NothingMovesLate) {
            true => self.signed.received_ms(view.time_ms) + action.wait_ms,
            false => 0,
        }
    }

    /// Looks up the signer. Fails if the key is unknown.
    pub(crate) fn identify(state: &dyn StateRead, envelope: &Envelope) -> Result<Self, Refusal> {
        let principal =
            Principal::find(state, &envelope.key).ok_or_else(|| unauth(reason!("action.key")))?;
        let member: Option<Member> = match &principal {
            Principal::Member(id) => tables::read(state, &keys::member(id)),
            _ => None,
        };
        let limits = member.as_ref().and_then(|one| limits(one, &envelope.key));
        let origin = (member.as_ref()).map(|one| one.origin_of(&envelope.key));
        let is_suspended_locally = member.as_ref().is_some_and(|one| {
            one.status() != MemberStatus::Active
                && state
                    .get(&keys::text(keys::SUSPENDED_BY, &one.id))
                    .is_some()
        });
        Ok(Self {
            action_id: envelope.id,
            is_suspended_locally,
            request_id: envelope.body.request_id.clone(),
            principal,
            member,
            key: envelope.key,
            limits,
            origin: origin.unwrap_or_default(),
            signed: Rc::clone(&envelope.signed),
        })
    }

    pub(crate) fn has(&self, role: Role) -> bool {
        match (&self.principal, role) {
            (Principal::Node(_), Role::Node) | (Principal::Machine(_), Role::Machine) => true,
            (Principal::Member(_), Role::Member) | (Principal::Invitation(_), Role::Invited) => {
                true
            }
            (Principal::Member(_), _) => self.member.iter().any(|member| has_role(member, role)),
            _ => false,
        }
    }

    /// Checks that the caller may sign this action somewhere. Its guard checks the specific site.
    pub(crate) fn may(&self, action: &Description, view: &View<'_>) -> Result<(), Refusal> {
        self.may_with(action, action.permission, view)
    }

    /// Like `may`, but with `permission` in place of the action's own.
    pub(crate) fn may_with(
        &self,
        action: &Description,
        permission: Permission,
        view: &View<'_>,
    ) -> Result<(), Refusal> {
        if let Err(refusal) = self.require(action.signers) {
            let at_a_site = |id| {
                view.features()
                    .any(|it| (it.grants_permission)(view.state, id, permission))
            };
            if !self.member_id().is_ok_and(at_a_site) {
                return self.require_active().and(Err(refusal));
            }
            self.require(&[Role::Member])?;
        }
        self.require_key_for(action, view.time_ms)
    }

    /// Checks that the key has not expired and that its limits allow the action.
    pub(crate) fn require_key_for(
        &self,
        action: &Description,
        time_ms: u64,
    ) -> Result<(), Refusal> {
        self.require_in_time(time_ms)?;
        let Some(limits) = &self.limits else {
            return Ok(());
        };

        let listed = limits.actions.iter().any(|one| one == action.name);
        let usual = limits.desk || action.signers.contains(&Role::Member);
        ensure(listed || (limits.actions.is_empty() && usual), || {
            denied(reason!("key.action", action = action.name))
        })
    }

    /// Whether it is an everyday key, which was added through an email link or by staff.
    pub(crate) fn is_everyday(&self) -> bool {
        self.origin.is_everyday()
    }

    /// Refuses a member's key whose origin the action does not accept.
    pub(crate) fn require_origin(&self, action: &Description) -> Result<(), Refusal> {
        ensure(self.member.is_none() || action.accepts(self.origin), || {
            denied(match self.origin {
                CredentialOrigin::Program => reason!("key.limited/program"),
                _ => reason!("key.everyday/staff"),
            })
        })
    }

    /// Protocol version 3 does not tell a staff key from an email key before an action's guard.
    pub(crate) fn require_no_staff_key(&self) -> Result<(), Refusal> {
        self.require_own_key_unless(!self.is_from_staff())
    }

    /// Refuses an everyday key unless the request counts as everyday use.
    pub(crate) fn require_own_key_unless(&self, is_everyday_use: bool) -> Result<(), Refusal> {
        ensure(!self.is_everyday() || is_everyday_use, || {
            denied(reason!("key.everyday"))
        })
    }

    /// Refuses a standby node unless the action is open to standbys. Its workers retry later.
    pub(crate) fn require_vote_unless(
        &self,
        view: &View<'_>,
        is_for_standbys: bool,
    ) -> Result<(), Refusal> {
        let is_standby =
            matches!(self.principal, Principal::Node(seat) if !view.federation.has(seat));
        ensure(!is_standby || is_for_standbys, || {
            crate::core::refuse::unavailable(reason!("node.standby/no_vote"))
        })
    }

    /// Whether the signing key was added by staff.
    pub(crate) fn is_from_staff(&self) -> bool {
        self.origin == CredentialOrigin::Staff
    }

    /// Runs the `blocks_action` hooks, which restrict what members of other federations may sign.
    pub(crate) fn require_at_home(
        &self,
        view: &View<'_>,
        action: &Description,
    ) -> Result<(), Refusal> {
        let Some(member) = &self.member else {
            return Ok(());
        };
        view.features()
            .try_for_each(|it| (it.blocks_action)(view.state, &member.id, action))
    }

    /// Checks that the caller has one of `roles`, and is active or only suspended locally.
    pub(crate) fn require(&self, roles: &[Role]) -> Result<(), Refusal> {
        if !self.is_suspended_locally {
            self.require_active()?;
        }
        self.require_role(roles)
    }

    /// Refuses a member who is not active, even if they are only suspended locally.
    pub(crate) fn require_active(&self) -> Result<(), Refusal> {
        let status = self
            .member
            .as_ref()
            .map_or(MemberStatus::Active, Member::status);
        ensure(status == MemberStatus::Active, || {
            let status = status.as_str_name().to_lowercase();
            denied(reason!("member.status/yours", status))
        })
    }

    /// Checks that the signing key has not expired.
    pub(crate) fn require_in_time(&self, time_ms: u64) -> Result<(), Refusal> {
        ensure(
            !self.limits.iter().any(|limits| is_over(limits, time_ms)),
            || denied(reason!("key.expired/signer")),
        )
    }

    /// Whether this key lets the signer use their admin roles.
    pub(crate) fn has_admin_key(&self) -> bool {
        self.limits.as_ref().is_none_or(|limits| limits.desk)
    }

    /// Refuses a key with limits.
    pub(crate) fn require_full(&self) -> Result<(), Refusal> {
        ensure(self.limits.is_none(), || {
            denied(reason!("key.limited/full"))
        })
    }

    /// Checks that the caller has at least one of `roles`.
    pub(crate) fn require_role(&self, roles: &[Role]) -> Result<(), Refusal> {
        ensure(roles.iter().any(|role| self.has(*role)), || {
            denied(reason!("action.role/roles", roles = wording::roles(roles)))
        })
    }

    /// Refuses a machine that acts on behalf of another machine.
    pub(crate) fn require_own(&self, machine_id: &MachineId) -> Result<(), Refusal> {
        let foreign = matches!(&self.principal, Principal::Machine(own) if own != machine_id);
        ensure(!foreign, || denied(reason!("machine.own")))
    }

    /// The signer's member id. Fails if they are not a member.
    pub(crate) fn member_id(&self) -> Result<&MemberId, Refusal> {
        let member = self.member.as_ref();
        member
            .map(|member| &member.id)
            .ok_or_else(|| denied(reason!("action.role/members")))
    }

    /// The signer's record, for actions that only members may sign.
    pub(crate) fn signing_member(&self) -> &Member {
        let member = self.member.as_ref();
        member.expect("the registry lets only members do this")
    }

    /// The node's seat, for actions that only nodes may sign.
    pub(crate) fn node(&self) -> u32 {
        match self.principal {
            Principal::Node(seat) => seat,
            _ => unreachable!("the registry lets only nodes do this"),
        }
    }
}
