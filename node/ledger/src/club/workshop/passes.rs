//! What each user may do in a workshop, kept ready so that an agent's list is quick to make.
//!
//! The passes follow each block's changes, so individual actions do not have to remember them. A large
//! change spills over into the next blocks.

use std::collections::BTreeSet;

use dctrl_proto::door::LISTED_BYTES;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{
    AccountTerms, Fob, MemberId, Membership, PhoneKey, Qualification, Site, SiteAccount, SiteId,
    Tool, ToolStart, ToolStop, WorkshopVisitor,
};
use prost::Message;

use super::access::User;
use super::records::{Record, VISITS_BY_MEMBER};
use super::{billing, tools_at};
use crate::StateRead;
use crate::club::doors::lists::{changed, changed_fobs, members_in_doubt, relocated};
use crate::club::{fobs, phones};
use crate::core::audit::Findings;
use crate::core::deadlines::Queue;
use crate::core::index::Index;
use crate::core::keys::text;
use crate::core::migration::Migration;
use crate::core::scope::Scope;
use crate::core::{sweep, tables};
use crate::identity::responsibility::shares;
use crate::identity::sites::{self, people};
use crate::identity::{club_records, members};
use crate::money::accounts::{self, spending};

/// By site and member.
pub(super) const ROWS: &[u8] = b"tool-pass/";
pub(super) const TABLES: &[&[u8]] = &[
    ROWS,
    b"tool-review-member/",
    b"tool-review-member-at/",
    b"tool-review-pass/",
    b"tool-review-pass-at/",
    b"tool-review-site/",
    b"tool-review-site-at/",
];

/// It exists while somebody has a fob or a phone, and may start or maintain one of a site's tools.
#[derive(Clone, PartialEq, Message)]
pub(super) struct Pass {
    #[prost(string, tag = "1")]
    pub(super) site_id: String,
    #[prost(string, tag = "2")]
    pub(super) member_id: String,
    /// As in `ListedUser`.
    #[prost(bytes, tag = "3")]
    pub(super) fobs: Vec<u8>,
    /// The ids of tools.
    #[prost(string, repeated, tag = "4")]
    pub(super) uses: Vec<String>,
    #[prost(string, repeated, tag = "5")]
    pub(super) maintains: Vec<String>,
    #[prost(string, repeated, tag = "6")]
    pub(super) trains: Vec<String>,
    #[prost(bool, tag = "7")]
    pub(super) is_visitor: bool,
    #[prost(bytes, tag = "8")]
    pub(super) phones: Vec<u8>,
    #[prost(string, tag = "9")]
    pub(super) plan_id: String,
    #[prost(string, repeated, tag = "10")]
    pub(super) appointed: Vec<String>,
}

/// Adds phones and plans to the passes.
pub(in crate::club) static PHONES: Migration = Migration {
    name: "tool-passes-for-phones",
    table: Tool::TABLE,
    visit: |scope, key, value| {
        let tool: Tool = tables::decode(key, value);
        SITES.enqueue(scope, &tool.site_id);
        for it in tool.wiring.iter() {
            super::lists::renew(scope, &it.machine_id);
        }
    },
};

pub(super) static BY_MEMBER: Index = Index {
    name: "tool-passes-by-member",
    table: ROWS,
    groups: |key, value| vec![tables::decode::<Pass>(key, value).member_id],
};

/// By member: any of their passes may have changed.
pub(super) static MEMBERS: Queue = Queue {
    table: TABLES[1],
    times: Some(TABLES[2]),
    operator_of: Some(shares::of_member),
    fire: |scope, id| review_member(scope, &id.into()),
};

/// By site and member. Each is a step of its own, so that other clubs cannot make it too expensive.
pub(super) static PASSES: Queue = Queue {
    table: TABLES[3],
    times: Some(TABLES[4]),
    operator_of: Some(shares::of_site),
    fire: |scope, path| {
        let (site_id, id) = path.split_once('/').expect("a pass's key has two parts");
        let tools = tools_at(scope, &site_id.into());
        update(scope, &site_id.into(), &tools, &id.into());
    },
};

/// By site: all of its passes may have changed.
pub(super) static SITES: Queue = Queue {
    table: TABLES[5],
    times: Some(TABLES[6]),
    operator_of: Some(shares::of_site),
    fire: |scope, id| review_site(scope, &id.into()),
};

pub(super) fn key(site_id: &SiteId, member_id: &MemberId) -> Vec<u8> {
    text(ROWS, &format!("{site_id}/{member_id}"))
}

/// Whether a fob stands for its member at a site. One that another club gave out needs their word.
pub(super) fn is_valid(state: &dyn StateRead, fob: &Fob, site_id: &SiteId) -> bool {
    !fob.revoked && ((fob.confirmed && !fob.is_local) || fobs::is_at_home(state, fob, site_id))
}

/// A member's fobs, as an agent's list has them.
pub(super) fn listed_fobs(state: &dyn StateRead, site_id: &SiteId, id: &MemberId) -> Vec<u8> {
    /// So that other clubs cannot make a list too long. The site's own fobs come first.
    const FOBS_MAX: usize = 12;
    let mut all = fobs::of(state, id);
    all.retain(|fob| is_valid(state, fob, site_id));
    all.sort_by_key(|fob| fob.site_id != site_id);
    let ids = BTreeSet::from_iter(all.iter().take(FOBS_MAX).map(|fob| &fob.id[..LISTED_BYTES]));
    ids.into_iter().flatten().copied().collect()
}

/// A member's encoded pass for the tools of any club.
pub(super) fn phone_pass(state: &dyn StateRead, id: &MemberId) -> Option<Vec<u8>> {
    let freeze = members::sign_in_state(state, id).freeze;
    let frozen_until_ms = |key: &[u8]| match freeze.as_ref().filter(|it| it.stops(key)) {
        Some(it) if it.ends_ms == 0 => u64::MAX,
        it => it.map_or(0, |it| it.ends_ms),
    };
    phones::pass(state, id, |member, key, limits| PhoneKey {
        frozen_until_ms: frozen_until_ms(key),
        starts: phones::may_sign::<ToolStart>(limits),
        stops: phones::may_sign::<ToolStop>(limits),
        pays: limits.is_none_or(|it| spending::may_spend(member.origin_of(key), it)),
        is_limited: limits.is_some(),
        is_admin: limits.is_none_or(|it| it.desk),
        ..PhoneKey::default()
    })
}

fn worked_out(
    state: &dyn StateRead,
    protocol_version: u32,
    site_id: &SiteId,
    tools: &[Tool],
    id: &MemberId,
) -> Option<Pass> {
    let user = User::at(state, site_id, id).ok()?;
    let has_phones = Change::UseStaysPrivate.is_in(protocol_version);
    let mut pass = Pass {
        site_id: site_id.to_string(),
        member_id: id.to_string(),
        fobs: listed_fobs(state, site_id, id),
        is_visitor: user.is_visitor(),
        ..Pass::default()
    };
    if has_phones {
        pass.phones = phones::digest(phone_pass(state, id)).unwrap_or_default();
        pass.plan_id = billing::plan_id(state, site_id, id);
    }
    if pass.fobs.is_empty() && pass.phones.is_empty() {
        return None;
    }
    for tool in tools {
        let id = || tool.id.clone();
        let skills = match user.require_use(state, tool) {
            Ok(skills) => {
                pass.uses.push(id());
                pass.trains.extend(skills.is_trainer.then(id));
                skills
            }
            // They can still end somebody's session.
            Err(_) if has_phones => user.skills(state, tool),
            Err(_) => continue,
        };
        pass.maintains.extend(skills.is_maintainer.then(id));
        pass.appointed
            .extend((has_phones && skills.is_appointed).then(id));
    }
    Some(pass).filter(|it| !it.uses.is_empty() || !it.maintains.is_empty())
}

fn update(scope: &mut Scope<'_>, site_id: &SiteId, tools: &[Tool], id: &MemberId) {
    // It reads the member's qualifications for each tool, and mostly finds that nothing has changed.
    let reads: usize = tools.iter().map(|it| 1 + it.training_ids.len()).sum();
    scope.meter().declare(2 * reads as u64);
    let key = key(site_id, id);
    let right = worked_out(scope, scope.protocol_version(), site_id, tools, id);
    let stored: Option<Pass> = tables::read(scope, &key);
    if right == stored {
        return;
    }
    match &right {
        Some(right) => scope.put(key, right),
        None => scope.delete(key),
    }
    if let Some(before) = stored.filter(|_| scope.has(Change::UseStaysPrivate)) {
        super::daily::pass_changed(scope, tools, &before, right.as_ref());
    }
    for wiring in tools.iter().filter_map(|tool| tool.wiring.as_ref()) {
        super::lists::renew(scope, &wiring.machine_id);
    }
}

fn review_member(scope: &mut Scope<'_>, id: &MemberId) {
    let mut sites = BTreeSet::from_iter(people::of(scope, id).into_iter().map(|row| row.site_id));
    let visits: Vec<WorkshopVisitor> = VISITS_BY_MEMBER.rows(scope, id);
    sites.extend(visits.into_iter().map(|it| it.site_id));
    sites.retain(|site_id| super::TOOLS_BY_SITE.has(scope, site_id));
    let passes: Vec<Pass> = BY_MEMBER.rows(scope, id);
    sites.extend(passes.into_iter().map(|it| it.site_id.into()));
    for site_id in sites {
        PASSES.enqueue(scope, &format!("{site_id}/{id}"));
        super::bookings::review(scope, id, &site_id);
    }
}

/// Where the keys begin that end with the id of somebody who has, or may need, a pass at a site.
fn candidates(site_id: &SiteId) -> Vec<Vec<u8>> {
    vec![
        sites::keys::roles(site_id, &MemberId::NONE),
        text(WorkshopVisitor::TABLE, &format!("{site_id}/")),
        key(site_id, &MemberId::NONE),
    ]
}

fn member_in(key: &[u8]) -> MemberId {
    let id = key.rsplit(|byte| *byte == b'/').next().unwrap_or_default();
    String::from_utf8_lossy(id).as_ref().into()
}

fn review_site(scope: &mut Scope<'_>, site_id: &SiteId) {
    let tools = tools_at(scope, site_id);
    sweep::resume(
        scope,
        &SITES,
        site_id,
        candidates(site_id),
        |scope, key, _| {
            update(scope, site_id, &tools, &member_in(key));
        },
    );
}

/// The sites at which this block may have changed many passes.
fn sites_in_doubt(scope: &Scope<'_>) -> BTreeSet<SiteId> {
    let rules = |it: &Tool| {
        let is_free = it.prices.unwrap_or_default().is_free();
        (it.training_ids.clone(), it.rules().needs_training, is_free)
    };
    let terms = changed(scope, accounts::keys::TERMS, |it: &AccountTerms| {
        it.credit_limit
    });
    let privacy = changed(scope, sites::keys::SITES, |it: &Site| it.private);
    let tops = terms
        .into_iter()
        .map(|it| it.site_id)
        .chain(privacy.into_iter().map(|it| it.id))
        .chain(relocated(scope));
    let below = tops
        .flat_map(|id| sites::subtree(scope, &id))
        .map(|site| site.id);
    let below = below.filter(|id| super::TOOLS_BY_SITE.has(scope, id));
    let tools = changed(scope, Tool::TABLE, rules).into_iter();
    tools.map(|it| it.site_id).chain(below).collect()
}

/// The members whose freeze this block has changed.
fn refrozen(scope: &Scope<'_>) -> Vec<MemberId> {
    let ids = scope.changed(members::keys::SIGN_INS).into_iter();
    let freeze = |state: &dyn StateRead, id: &MemberId| members::sign_in_state(state, id).freeze;
    let is_changed = |id: &MemberId| freeze(scope.overlay().base(), id) != freeze(scope, id);
    ids.map(|key| member_in(&key)).filter(is_changed).collect()
}

pub(super) fn conclude(scope: &mut Scope<'_>) {
    if scope.scan(Tool::TABLE, None, 1).is_empty() && scope.changed(Tool::TABLE).is_empty() {
        return;
    }
    let mut members = members_in_doubt(scope);
    members.extend(crate::club::doors::lists::relocked(scope));
    if scope.has(Change::UseStaysPrivate) {
        let plan = |it: &Membership| {
            let plan_id = it.terms.as_ref().map(|it| it.plan_id.clone());
            (it.site_id.clone(), it.standing().runs(), plan_id)
        };
        let replanned = changed(scope, club_records::MEMBERSHIPS, plan).into_iter();
        members.extend(
            replanned
                .map(|it| it.member_id)
                .chain(phones::rekeyed(scope))
                .chain(refrozen(scope)),
        );
    }
    for fob in changed_fobs(scope) {
        // A merge gives a fob to another member.
        let before = fobs::find(scope.overlay().base(), &fob.id).map(|it| it.member_id);
        members.extend(before.into_iter().chain([fob.member_id]));
    }
    let skills = |it: &Qualification| (it.has_lapsed, it.is_trainer, it.is_maintainer);
    let trained = changed(scope, Qualification::TABLE, skills).into_iter();
    members.extend(trained.map(|it| it.member_id));
    let visits = changed(scope, WorkshopVisitor::TABLE, WorkshopVisitor::clone).into_iter();
    members.extend(visits.map(|it| it.member_id));
    let debt = |it: &SiteAccount| (it.balance.min(0), it.credit_limit);
    let debtors = changed(scope, accounts::keys::ACCOUNTS, debt).into_iter();
    members.extend(debtors.map(|it| it.member_id));
    for id in members {
        MEMBERS.enqueue(scope, &id);
    }
    for id in sites_in_doubt(scope) {
        sweep::rewind(scope, &SITES, &id);
        SITES.enqueue(scope, &id);
    }
    for queue in [&MEMBERS, &PASSES, &SITES] {
        queue.fire_due(scope);
    }
}

/// Checks that the passes allow exactly what an action would.
pub(super) fn audit(state: &dyn StateRead, found: &mut Findings) {
    let protocol_version = tables::meta(state).rules;
    if ![&MEMBERS, &PASSES, &SITES]
        .iter()
        .all(|it| it.is_empty(state))
        || (Change::UseStaysPrivate.is_in(protocol_version) && PHONES.is_pending(state))
    {
        return;
    }
    let mut sites =
        BTreeSet::from_iter(tables::rows(state, Tool::TABLE).map(|it: Tool| it.site_id));
    sites.extend(tables::rows(state, ROWS).map(|it: Pass| it.site_id.into()));
    for site_id in sites {
        let tools = tools_at(state, &site_id);
        for prefix in candidates(&site_id) {
            for id in tables::walk(state, &prefix).map(|(key, _)| member_in(&key)) {
                let stored = tables::read(state, &key(&site_id, &id));
                found.expect(
                    stored == worked_out(state, protocol_version, &site_id, &tools, &id),
                    || format!("The pass of {id} for the tools of {site_id} is wrong."),
                );
            }
        }
    }
}
