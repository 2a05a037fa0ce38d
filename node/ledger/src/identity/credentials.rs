//! One record for every key, email address, fob and payment account: who stands behind it.
//!
//! A feature describes each [`Kind`] that it hands out, and calls [`record`] when it does. [`rule`]
//! says whether one still counts, and [`reviews`] ends, stops or lists those that do not. Tokens and
//! sessions in applications have no record of their own, because they name a key.

pub(crate) mod devices;
mod migration;
mod reviews;
mod rule;
mod waiting;

use dctrl_proto::credential::{
    ADDRESS, API_KEY, EVERYDAY_KEY, INVITATION, PUBLISHER, RECOVERY, WEBHOOK,
};
use dctrl_proto::protocol_version::Change;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{Credential, CredentialOrigin, Doubt, MemberId, SiteId};

use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::credential::{Fate, Kind};
use crate::core::feature::{self, Feature};
use crate::core::index::Derived;
use crate::core::keys::text;
use crate::core::refuse::{ensure, unauth};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::persons::addresses;
use crate::identity::{invitations, offers, sites};

pub(crate) use rule::{about, counts, has_key_ended, would_count};

/// By kind and id.
const RECORDS: &[u8] = b"grant/";

const LATER_KEYS_MAX: usize = 8;

/// The kinds that protocol version 3 has records of.
const IN_VERSION_3: [&str; 7] = [
    ADDRESS,
    API_KEY,
    EVERYDAY_KEY,
    INVITATION,
    PUBLISHER,
    RECOVERY,
    WEBHOOK,
];

pub(crate) static FEATURE: Feature = Feature {
    name: "grants",
    tables: &[&[RECORDS], reviews::TABLES],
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
    credentials: &[
        &addresses::KIND,
        &devices::ADDED,
        &devices::FIRST,
        &invitations::authority::KIND,
        &offers::KIND,
        &sites::offices::KIND,
    ],
    ..Feature::NONE
};

/// Lost devices, and the list that a club reviews.
pub(crate) static REVIEWS: Feature = Feature {
    name: "credential_reviews",
    tables: &[&[devices::LOST, waiting::LIST], reviews::NEXT_BLOCK_TABLES],
    actions: actions![CredentialReview],
    records: &[waiting::SOURCE],
    deadlines: &[&reviews::NEXT_BLOCK],
    migrations: &[
        &migration::CHANGED_ADDRESSES,
        &migration::DISTRUSTED_ADDRESSES,
    ],
    ..Feature::NONE
};

/// The end of the time for a review. A wrong clock must not lock a whole club out.
pub(crate) static GRACE: Feature = Feature {
    name: "credential_grace",
    tables: &[waiting::GRACE_TABLES],
    deadlines: &[&waiting::GRACE_ENDS],
    waits_after_leap: true,
    ..Feature::NONE
};

/// Who makes a credential, and with which key.
#[derive(Clone, Default)]
pub(crate) struct Maker {
    pub(crate) id: MemberId,
    pub(crate) key: Vec<u8>,
    pub(crate) origin: CredentialOrigin,
}

impl Maker {
    /// The signer of an action. Nobody is named for a node.
    pub(crate) fn of(caller: &Caller) -> Self {
        caller.member_id().map_or_else(
            |_| Self::default(),
            |id| Self {
                id: id.clone(),
                key: caller.key.to_vec(),
                origin: caller.origin,
            },
        )
    }

    /// A member whose key is not known, because protocol version 3 did not record it.
    pub(crate) fn named(id: &MemberId) -> Self {
        Self {
            id: id.clone(),
            ..Self::default()
        }
    }

    /// What the key rests on, which whatever is made with it inherits.
    pub(crate) fn conditions(&self, state: &dyn StateRead) -> Option<Credential> {
        let id = hex::encode(&self.key);
        let it = (self.origin.is_everyday()).then(|| find(state, EVERYDAY_KEY, &id));
        it.flatten()
    }
}

/// A credential that rests on a member's permission at a site.
pub(crate) fn by_role(
    site_id: &SiteId,
    issuer_id: &MemberId,
    permission: Permission,
) -> Credential {
    Credential {
        site_id: site_id.clone(),
        issuer_id: issuer_id.clone(),
        permission: permission.word(),
        ..Credential::default()
    }
}

fn kind(name: &str) -> &'static Kind {
    let mut all = feature::all().flat_map(|it| it.credentials);
    all.find(|it| it.name == name)
        .expect("a feature describes each kind")
}

fn key(kind: &str, id: &str) -> Vec<u8> {
    text(RECORDS, &format!("{kind}/{id}"))
}

pub(crate) fn find(state: &dyn StateRead, kind: &str, id: &str) -> Option<Credential> {
    tables::read(state, &key(kind, id)).map(|it| Credential {
        kind: kind.to_owned(),
        id: id.to_owned(),
        ..it
    })
}

/// The same by `KIND/ID`.
fn find_named(state: &dyn StateRead, name: &str) -> Option<Credential> {
    let (kind, id) = name.split_once('/')?;
    find(state, kind, id)
}

fn save(scope: &mut Scope<'_>, it: &Credential) {
    let stored = Credential {
        kind: String::new(),
        id: String::new(),
        ..it.clone()
    };
    scope.put(key(&it.kind, &it.id), &stored);
    if it.doubt() != Doubt::None {
        waiting::list(scope, it);
    }
}

/// Records a new credential, in the place of any with this id. `it` has what it rests on, and an
/// origin if that is not its maker's.
pub(crate) fn record(
    scope: &mut Scope<'_>,
    kind: &str,
    id: &str,
    maker: &Maker,
    mut it: Credential,
) {
    if scope.has(Change::Credentials) {
        forget(scope, kind, id);
        (it.by_id, it.key) = (maker.id.clone(), maker.key.clone());
        (it.since_ms, it.made_ms) = (scope.time_ms(), scope.time_ms());
        if it.origin() == CredentialOrigin::Unspecified {
            it.set_origin(maker.origin);
        }
    } else if IN_VERSION_3.contains(&kind) {
        (it.origin, it.label) = Default::default();
    } else {
        return;
    }
    (it.kind, it.id) = (kind.to_owned(), id.to_owned());
    save(scope, &it);
}

/// Notes that a key has changed a credential, which keeps its maker and its place on the club's list.
/// It may get another `id`.
pub(crate) fn amend(scope: &mut Scope<'_>, mut it: Credential, id: &str, maker: &Maker) {
    forget(scope, &it.kind, &it.id);
    // The first keys stay, so that nobody can push out the one that counts.
    if it.later_keys.len() < LATER_KEYS_MAX && !it.keys().any(|key| key == maker.key) {
        it.later_keys.push(maker.key.clone());
    }
    it.id = id.to_owned();
    save(scope, &it);
    waiting::set_reminder(scope, &it);
}

/// Ends the credentials of one kind that are about a member.
pub(crate) fn end_all(scope: &mut Scope<'_>, kind: &str, member_id: &MemberId) {
    let prefix = reviews::BY_SUBJECT.prefix(&format!("member/{member_id}"));
    for (entry, _) in scope.scan(&text(&prefix, &format!("{kind}/")), None, usize::MAX) {
        let found = find_named(scope, &String::from_utf8_lossy(&entry[prefix.len()..]));
        if let Some(it) = found.filter(|it| it.member_id == *member_id) {
            end(scope, &it);
        }
    }
}

/// Records one whose maker is not known, unless it has a record. It ends at once if its reason has gone.
pub(crate) fn adopt(scope: &mut Scope<'_>, kind: &str, id: &str, mut it: Credential) {
    if find(scope, kind, id).is_none() {
        (it.kind, it.id) = (kind.to_owned(), id.to_owned());
        save(scope, &it);
        reviews::review(scope, &it.name());
    }
}

/// Records something that a member has made for themselves. It rests on the same as their key.
pub(crate) fn derive(scope: &mut Scope<'_>, maker: &Maker, kind: &str, id: &str) {
    match maker.conditions(scope) {
        None if !scope.has(Change::Credentials) => {}
        inherited => record(scope, kind, id, maker, inherited.unwrap_or_default()),
    }
}

/// Deletes the record of a credential that has gone, or that no longer rests on anything.
pub(crate) fn forget(scope: &mut Scope<'_>, kind: &str, id: &str) {
    if (scope.has(Change::Credentials) || IN_VERSION_3.contains(&kind))
        && let Some(it) = find(scope, kind, id)
    {
        scope.delete(key(kind, id));
        if it.doubt() != Doubt::None {
            waiting::unlist(scope, it);
        }
    }
}

/// Removes a credential for good.
fn end(scope: &mut Scope<'_>, it: &Credential) {
    forget(scope, &it.kind, &it.id);
    let kind = kind(&it.kind);
    match kind.fate {
        // Protocol version 3 has no review. It keeps these until somebody saves them again.
        Fate::Stops(switch) | Fate::Lingers(switch)
            if !scope.has(Change::Credentials) && it.kind != API_KEY =>
        {
            switch(scope, it, false);
        }
        _ => (kind.end)(scope, it),
    }
}
