//! A member's own keys, and what a lost device takes with it.
//!
//! A key that signs itself out is retired, and what it has made stays. A key that another one revokes
//! counts as lost. So do those that have signed out lately, because a thief would do that.

use dctrl_proto::action::Role;
use dctrl_proto::credential::{ADDRESS, DEVICE, FIRST_KEY};
use dctrl_proto::protocol_version::Change;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{
    Credential, KeyKind, Member, MemberId, MemberStatus, Refusal, SignedSats, SiteId,
};
use prost::Message;

use super::{Fate, Kind, Maker, reviews};
use crate::StateRead;
use crate::core::caller::{self, Caller, has_role};
use crate::core::keys::text;
use crate::core::money::DAY_MS;
use crate::core::refuse::{ensure, precond};
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::nodes::server_keys;
use crate::identity::sites::rights;
use crate::identity::{members, responsibility};

/// By `key/KEY` and by `member/ID`: the last [`Loss`].
pub(super) const LOST: &[u8] = b"lost-device/";

/// How long a device may have been in the wrong hands before its member acts.
const NOTICED_MS: u64 = 30 * DAY_MS;

#[derive(Clone, PartialEq, Message)]
struct Loss {
    #[prost(uint64, tag = "1")]
    time_ms: u64,
    /// The keys that the member still had.
    #[prost(bytes = "vec", repeated, tag = "2")]
    kept: Vec<Vec<u8>>,
}

pub(super) static ADDED: Kind = Kind {
    name: DEVICE,
    end: |scope, it| {
        let key = hex::decode(&it.id).expect("a key was written in hexadecimal");
        let member = tables::must(members::require(scope, &it.by_id));
        if !server_keys::is_on_a_server(scope, &key)
            && let Some(member) = without(member, &key)
        {
            save_after_loss(scope, member, &[]);
        }
    },
    ..Kind::DEFAULT
};

/// Nobody can tell who holds it, and stopping it would lock the member out of their money.
pub(super) static FIRST: Kind = Kind {
    name: FIRST_KEY,
    fate: Fate::Stays,
    end: remove_all,
    may_end: require_nothing_at_stake,
    is_gone: |state, it| {
        members::find(state, &it.member_id).is_none_or(|it| it.status() == MemberStatus::Left)
    },
    ..Kind::DEFAULT
};

/// Whether something that was made at `made_ms` may be the work of a thief who is noticed at `at_ms`.
pub(crate) fn is_recent(made_ms: u64, at_ms: u64) -> bool {
    made_ms >= at_ms.saturating_sub(NOTICED_MS)
}

/// When the device behind a credential was found to be lost.
pub(super) fn lost_ms(state: &dyn StateRead, it: &Credential) -> Option<u64> {
    let since = |subject: String| {
        tables::read::<Loss>(state, &text(LOST, &subject))
            .filter(|loss| it.since_ms <= loss.time_ms)
    };
    let was_recent = |loss: &Loss| is_recent(it.since_ms, loss.time_ms);
    // Members keep the devices and the address that they have had for long.
    let is_members = it.kind == DEVICE || (it.kind == ADDRESS && it.by_id == it.member_id);
    let revoked = |key: &[u8]| since(format!("key/{}", hex::encode(key)));
    let of_maker = || {
        let loss = revoked(&it.key).filter(|loss| !is_members || was_recent(loss));
        loss.or_else(|| {
            since(format!("member/{}", it.by_id))
                .filter(|loss| was_recent(loss) && !loss.kept.contains(&it.key))
        })
    };
    let of_later = || {
        let mut all = it.later_keys.iter().filter_map(|key| revoked(key));
        all.find(|loss| !is_members || is_recent(it.made_ms, loss.time_ms))
    };
    let loss = (!it.key.is_empty())
        .then(of_maker)
        .flatten()
        .or_else(of_later);
    loss.map(|it| it.time_ms)
}

/// The member without a key. The next full one takes the place of their first, if there is one.
pub(crate) fn without(mut member: Member, key: &[u8]) -> Option<Member> {
    if member.key == key {
        let mut all = member.keys.iter();
        let full = all.position(|it| it.limits.is_none() && it.kind() == KeyKind::Ed25519)?;
        member.key = member.keys.remove(full).key;
    } else {
        member.keys.retain(|it| it.key != key);
    }
    Some(member)
}

/// Saves a member whose missing keys are lost. `reporter` is the key that says so, if one does.
pub(crate) fn save_after_loss(scope: &mut Scope<'_>, member: Member, reporter: &[u8]) {
    if scope.has(Change::Credentials) {
        let before = members::find(scope, &member.id).unwrap_or_default();
        let is_kept = |key: &&Vec<u8>| members::all_keys(&member).any(|it| it == *key);
        let lost = Vec::from_iter(members::all_keys(&before).filter(|key| !is_kept(key)));
        for key in &lost {
            note_loss(scope, &format!("key/{}", hex::encode(key)), Vec::new());
        }
        members::save(scope, member.clone());
        if lost
            .iter()
            .any(|key| caller::limits(&before, key).is_none())
        {
            suspect_former_keys(scope, &member, reporter);
        }
    } else {
        members::save(scope, member);
    }
}

/// Counts the keys that a member has had lately as lost, and removes the devices that those have added.
pub(crate) fn suspect_former_keys(scope: &mut Scope<'_>, member: &Member, reporter: &[u8]) {
    if !scope.has(Change::Credentials) {
        return;
    }
    let kept = Vec::from_iter(members::all_keys(member).cloned());
    note_loss(scope, &format!("member/{}", member.id), kept.clone());
    // The reporter stays, and so do the devices and passkeys through which it came.
    let mut vouched = reporter.to_vec();
    for _ in &kept {
        let Some(mut it) = super::find(scope, DEVICE, &hex::encode(&vouched)) else {
            break;
        };
        vouched.clone_from(&it.key);
        if lost_ms(scope, &it).is_some() {
            it.key.clear();
            super::save(scope, &it);
        }
    }
    for key in kept {
        reviews::review(scope, &format!("{DEVICE}/{}", hex::encode(key)));
    }
}

fn note_loss(scope: &mut Scope<'_>, subject: &str, kept: Vec<Vec<u8>>) {
    if reviews::BY_SUBJECT.has(scope, subject) {
        let time_ms = scope.time_ms();
        scope.put(text(LOST, subject), &Loss { time_ms, kept });
        reviews::enqueue(scope, subject);
    }
}

/// Records who could be holding a member's first key in their place.
pub(crate) fn record_first_key(
    scope: &mut Scope<'_>,
    id: &MemberId,
    site_id: &SiteId,
    maker: &Maker,
) {
    let it = Credential {
        member_id: id.clone(),
        ..super::by_role(site_id, &maker.id, Permission::People)
    };
    super::record(scope, FIRST_KEY, id, maker, it);
}

/// A club can take away a first key only where the operators' decision would be too much trouble.
fn require_nothing_at_stake(
    view: &View<'_>,
    caller: &Caller,
    it: &Credential,
) -> Result<(), Refusal> {
    let member = members::require(view.state, &it.member_id)?;
    let is_harmless = caller.member_id() != Ok(&member.id)
        && rights::is_ordinary(view.state, &member.id)
        && !has_role(&member, Role::Copayer)
        && responsibility::is_own(view, caller, &it.site_id, &member)
        && members::tab(view.state, &member.id).balance_sats <= SignedSats::ZERO;
    ensure(is_harmless, || {
        precond(reason!("credential.first_key", member_id = member.id))
    })
}

/// The member can then sign in by email, and gets full rights only by a recovery.
fn remove_all(scope: &mut Scope<'_>, it: &Credential) {
    let mut member = tables::must(members::require(scope, &it.member_id));
    let mut sign_in = members::sign_in_state(scope, &member.id);
    sign_in.had_everyday_key = true;
    scope.put(members::keys::sign_in(&member.id), &sign_in);
    (member.key, member.keys) = Default::default();
    save_after_loss(scope, member, &[]);
}
