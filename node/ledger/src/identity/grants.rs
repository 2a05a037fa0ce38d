//! Rights that rest on somebody's role, on a node's custody or on a membership.
//!
//! A feature saves a [`Grant`] when it hands out such a right, and asks [`has_ended`] when it is used.
//! Once the reason has gone, the hook `grant_ended` removes the right, so that it cannot come back.

mod reviews;

use dctrl_proto::action::Role;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{KeyOrigin, Member, MemberId, SiteId};
use prost::Message;

use crate::StateRead;
use crate::core::caller::{Caller, Principal, has_role};
use crate::core::feature::Feature;
use crate::core::index::Derived;
use crate::core::keys::text;
use crate::core::refuse::{ensure, unauth};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::sites::{self, rights};
use crate::identity::{club_records, invitations, members, nodes, responsibility};

/// By kind and id.
const GRANTS: &[u8] = b"grant/";

/// An everyday key, in hexadecimal.
pub(crate) const KEY: &str = "key";
/// A request for recovery that an everyday key has made, by the decision's id.
pub(crate) const RECOVERY: &str = "recovery";
/// An email address that staff have changed, or that was entered with a key from them, by member.
pub(crate) const ADDRESS: &str = "address";
/// An invitation, by its id.
pub(crate) const INVITATION: &str = "invitation";
/// A webhook, by site and id.
pub(crate) const WEBHOOK: &str = "webhook";
/// An API key's access to one site, by the key's site and id and then that site.
pub(crate) const API_KEY: &str = "api-key";
/// The right to publish an add-on's releases, by site and id.
pub(crate) const PUBLISHER: &str = "publisher";

pub(crate) static FEATURE: Feature = Feature {
    name: "grants",
    tables: &[&[GRANTS], reviews::TABLES],
    derived: &[Derived::Index(&reviews::BY_SUBJECT)],
    deadlines: &[&reviews::QUEUE],
    migrations: &[&invitations::authority::EXISTING],
    conclude: reviews::conclude,
    site_removed: reviews::site_removed,
    blocks_key: |view, caller, _| {
        let has_ended = caller.limits.is_some()
            && has_key_ended(view.state, caller.signing_member(), &caller.key);
        ensure(!has_ended, || unauth(reason!("key.issuer")))
    },
    grant_ended: invitations::authority::end,
    ..Feature::NONE
};

/// What a right rests on. Fields that are empty set no condition.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct Grant {
    #[prost(string, tag = "1")]
    site_id: String,
    /// Who has to keep `permission` at the site. Without a site, they have to remain an operator.
    #[prost(string, tag = "2")]
    issuer_id: String,
    #[prost(string, tag = "3")]
    permission: String,
    /// The nodes that have to remain custodians of the site's club.
    #[prost(uint32, repeated, tag = "4")]
    seats: Vec<u32>,
    /// The member whom the right is about.
    #[prost(string, tag = "5")]
    member_id: String,
    /// They have been in the site's club since it was granted, and have to stay.
    #[prost(bool, tag = "6")]
    was_in_club: bool,
    /// They have had a role at the site since it was granted, and have to keep one.
    #[prost(bool, tag = "7")]
    had_role: bool,
}

impl Grant {
    /// A right that rests on a member's permission at a site.
    pub(crate) fn by_member(
        site_id: &SiteId,
        issuer_id: &MemberId,
        permission: Permission,
    ) -> Self {
        Self {
            site_id: site_id.to_string(),
            issuer_id: issuer_id.to_string(),
            permission: permission.word().to_string(),
            ..Self::default()
        }
    }

    /// A right at a site, so far without conditions.
    pub(crate) fn at(site_id: &SiteId) -> Self {
        Self {
            site_id: site_id.to_string(),
            ..Self::default()
        }
    }

    /// Makes it rest on the custody of these nodes as well.
    pub(crate) fn and_custodians(self, seats: Vec<u32>) -> Self {
        Self { seats, ..self }
    }

    /// Makes it rest on a member's present ties to the site as well.
    pub(crate) fn about(self, state: &dyn StateRead, member_id: &MemberId) -> Self {
        let site_id = self.site_id.as_str().into();
        Self {
            member_id: member_id.to_string(),
            was_in_club: club_records::membership(state, member_id).is_ok_and(|one| {
                one.standing().runs() && sites::is_within(state, &site_id, &one.site_id)
            }),
            had_role: !rights::roles(state, member_id, &site_id).is_empty(),
            ..self
        }
    }

    fn has_custodians(&self, state: &dyn StateRead) -> bool {
        self.seats.is_empty()
            || club_records::find(state, &self.site_id.as_str().into()).is_some_and(|club| {
                let names = nodes::names(state);
                self.seats.iter().all(|seat| {
                    names
                        .get(seat)
                        .is_some_and(|name| club.keepers.contains(name))
                })
            })
    }

    fn has_issuer(&self, state: &dyn StateRead) -> bool {
        let (site_id, issuer_id) = (self.site_id.as_str().into(), self.issuer_id.as_str().into());
        if self.issuer_id.is_empty() {
            return true;
        }
        if self.site_id.is_empty() {
            return members::find(state, &issuer_id).is_some_and(|one| members::is_operator(&one));
        }
        let mut all = dctrl_proto::site::ROLES
            .iter()
            .flat_map(|(_, permissions)| *permissions);
        all.find(|one| one.word() == self.permission)
            .is_some_and(|one| rights::has_while_active(state, &issuer_id, &site_id, *one))
    }

    /// Whether the member is still somebody whom the issuer could sign in.
    fn may_sign_in(&self, state: &dyn StateRead) -> bool {
        let (site_id, id): (SiteId, MemberId) =
            (self.site_id.as_str().into(), self.member_id.as_str().into());
        let member = members::find(state, &id).unwrap_or_default();
        let belongs = self.was_in_club
            || responsibility::for_member(state, &id) == responsibility::for_site(state, &site_id)
            || !members::has_several_operators(state);
        belongs
            && club_records::site_of(state, &id) == site_id
            && !has_role(&member, Role::Operator)
            && !has_role(&member, Role::Copayer)
            && (self.issuer_id.is_empty()
                || self.permission == Permission::People.word()
                || rights::is_ordinary(state, &id))
    }

    /// The grant with any ties that its member has gained since, or `None` if its reason has gone.
    fn renewed(&self, state: &dyn StateRead, kind: &str) -> Option<Self> {
        let now = self.clone().about(state, &self.member_id.as_str().into());
        let keeps_ties = (now.was_in_club || !self.was_in_club) && (now.had_role || !self.had_role);
        let signs_in = [KEY, RECOVERY, ADDRESS].contains(&kind);
        (keeps_ties
            && now.has_issuer(state)
            && now.has_custodians(state)
            && (!signs_in || now.may_sign_in(state)))
        .then_some(now)
    }
}

fn key(kind: &str, id: &str) -> Vec<u8> {
    text(GRANTS, &format!("{kind}/{id}"))
}

pub(crate) fn find(state: &dyn StateRead, kind: &str, id: &str) -> Option<Grant> {
    tables::read(state, &key(kind, id))
}

/// Records what a right rests on.
pub(crate) fn save(scope: &mut Scope<'_>, kind: &str, id: &str, grant: &Grant) {
    scope.put(key(kind, id), grant);
}

/// Records it for a right from before the upgrade, which ends at once if its reason has gone.
pub(crate) fn adopt(scope: &mut Scope<'_>, kind: &str, id: &str, grant: &Grant) {
    if find(scope, kind, id).is_none() {
        save(scope, kind, id, grant);
        reviews::review(scope, kind, id);
    }
}

/// Lets something that an everyday key has made rest on the same as that key.
pub(crate) fn derive(scope: &mut Scope<'_>, caller: &Caller, kind: &str, id: &str) {
    if caller.is_everyday
        && let Some(grant) = find(scope, KEY, &hex::encode(caller.key))
    {
        save(scope, kind, id, &grant);
    }
}

/// Deletes the record of a right that has gone, or that no longer rests on anything.
pub(crate) fn forget(scope: &mut Scope<'_>, kind: &str, id: &str) {
    scope.delete_if_present(key(kind, id));
}

/// Whether a right has lost its reason, and is waiting to be removed.
pub(crate) fn has_ended(state: &dyn StateRead, kind: &str, id: &str) -> bool {
    find(state, kind, id).is_some_and(|grant| grant.renewed(state, kind).is_none())
}

/// The same for one of a member's keys. It reads the state only for a key that somebody else holds.
pub(crate) fn has_key_ended(state: &dyn StateRead, member: &Member, key: &[u8]) -> bool {
    let Some(found) = member.keys.iter().find(|one| one.key == key) else {
        return false;
    };
    if !found.is_everyday() {
        let is_node = |key: &[u8]| matches!(Principal::find(state, key), Some(Principal::Node(_)));
        return found
            .limits
            .iter()
            .any(|it| !it.node_key.is_empty() && !is_node(&it.node_key));
    }
    match find(state, KEY, &hex::encode(key)) {
        Some(grant) => grant.renewed(state, KEY).is_none(),
        // Older versions did not record which of the staff had issued a key.
        None if found.origin() == KeyOrigin::Staff => {
            // Protocol version 3 counts this read towards the action's cost.
            tables::meta(state);
            true
        }
        None => false,
    }
}
