//! A site's inbox, sent to a URL.
//!
//! A webhook is a cursor in the log. A node takes it for a while and reports each event before it
//! sends the next. So events arrive in their order, and a sender that dies leaves one in doubt.

mod actions {
    pub(super) mod chat;
    pub(super) mod report;
    pub(super) mod set;
    pub(super) mod switch;
    pub(super) mod take;
}
pub(crate) mod query;

use dctrl_proto::v1::{Refusal, SiteId, Webhook};

use crate::StateRead;
use crate::core::feature::{Feature, SiteBlocker};
use crate::core::keys::text;
use crate::core::refuse::not_found;
use crate::core::scope::Scope;
use crate::core::{ids, tables};
use crate::identity::responsibility::quota::Quota;
use crate::identity::{club_records, nodes};

pub(super) const WEBHOOKS: &[u8] = b"webhook/";

/// Each node reads all of them with every block.
const ALL_MAX: usize = 200;

pub(crate) static QUOTA: Quota = Quota {
    things: "webhooks",
    reason: |max| reason!("webhook.count/operator", max),
    max: ALL_MAX as u64,
    binds_sole_operator: true,
};

pub(crate) static FEATURE: Feature = Feature {
    name: "webhooks",
    tables: &[&[WEBHOOKS]],
    actions: actions![
        ChatSet,
        WebhookReport,
        WebhookSet,
        WebhookSwitch,
        WebhookTake
    ],
    blocks_site_removal: &[SiteBlocker::any(
        9,
        || reason!("part/site_webhooks"),
        |state, id| !at(state, id).is_empty(),
    )],
    ..Feature::NONE
};

fn key(site_id: &SiteId, id: &str) -> Vec<u8> {
    text(WEBHOOKS, &format!("{site_id}/{id}"))
}

fn check_ids(site_id: &SiteId, id: &str) -> Result<(), Refusal> {
    ids::id("site_id", site_id)?;
    ids::id("id", id)
}

fn find(state: &dyn StateRead, site_id: &SiteId, id: &str) -> Result<Webhook, Refusal> {
    tables::read(state, &key(site_id, id)).ok_or_else(|| not_found(reason!("webhook", site_id, id)))
}

pub(crate) fn at(state: &dyn StateRead, site_id: &SiteId) -> Vec<Webhook> {
    tables::rows(state, &key(site_id, "")).collect()
}

pub(super) fn save(scope: &mut Scope<'_>, hook: Webhook) -> String {
    scope.put(key(&hook.site_id, &hook.id), &hook);
    hook.id
}

/// Whether a node of this name has this CURVE key now.
fn can_unwrap(state: &dyn StateRead, name: &str, curve_key: &[u8]) -> bool {
    let roster = nodes::present(state);
    roster
        .nodes
        .iter()
        .map(nodes::row)
        .any(|node| node.name == name && node.curve_key == curve_key)
}

/// The nodes that can sign for it. A chat's address passes to the data custodian that takes over.
fn ring(state: &dyn StateRead, hook: &Webhook) -> Vec<String> {
    if hook.chat.is_some() {
        let (club, voters) = (
            club_records::find(state, &hook.site_id),
            nodes::present(state),
        );
        let mut names = club.unwrap_or_default().keepers;
        names.retain(|name| voters.nodes.iter().any(|it| it.name() == name));
        return names;
    }
    let able = hook
        .senders
        .iter()
        .filter(|wrap| can_unwrap(state, &wrap.node, &wrap.key));
    able.map(|wrap| wrap.node.clone()).collect()
}

/// An operator has changed it: it is tried at once, but not while a node may still be sending.
pub(super) fn renew(hook: &mut Webhook) {
    hook.failures = 0;
    if !hook.taken {
        hook.turn += 1;
        hook.due_ms = 0;
    }
}
