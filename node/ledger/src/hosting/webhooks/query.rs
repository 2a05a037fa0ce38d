//! Reads of webhooks, for their sites and for the nodes that send.

use dctrl_proto::protocol_version::Change;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{ListWebhooksRequest, Refusal, SiteId, Webhook, WebhookList};
use dctrl_proto::webhook::TURN_MS;

use super::{WEBHOOKS, ring};
use crate::StateRead;
use crate::core::audience::{self, Reader};
use crate::core::refuse::{denied, ensure};
use crate::core::tables;
use crate::identity::sites::{self, rights};
use crate::jobs::executors::{self, First};

/// A site's webhooks. Ordinary staff may not see them, as a URL may be the receiver's only secret.
///
/// # Errors
/// DENIED unless the reader is an officer or manages the site, whether or not it exists.
pub fn webhooks(
    state: &dyn StateRead,
    reader: &Reader,
    asked: &ListWebhooksRequest,
) -> Result<WebhookList, Refusal> {
    audience::require_known(reader)?;
    let manages = matches!(reader, Reader::Staff(id) if rights::has(state, id, &asked.site_id, Permission::Manage));
    ensure(manages || *reader == Reader::Officer, || {
        denied(reason!("reader.role/webhooks"))
    })?;
    let mut webhooks = super::at(state, &asked.site_id);
    for hook in &mut webhooks {
        hook.senders
            .retain(|wrap| super::can_unwrap(state, &wrap.node, &wrap.key));
    }
    Ok(WebhookList {
        height: tables::meta(state).height,
        webhooks,
    })
}

/// The webhooks that a node may send, each with how many ms it must wait once an event is due.
///
/// Senders take turns in a ring. The last sender goes first, or its successor if it failed or did
/// not report. For a new webhook, its block height picks the first sender.
#[must_use]
pub fn webhooks_of(state: &dyn StateRead, node: &str) -> Vec<(Webhook, u64)> {
    let with_wait = |hook: Webhook| {
        let first = First::Last {
            node: &hook.sender,
            has_failed: hook.taken || hook.failures > 0,
            or: hook.after_height,
        };
        let ring = ring(state, &hook);
        let ring = Vec::from_iter(ring.iter().map(String::as_str));
        let rank = executors::rank(state, &ring, first, node)?;
        Some((hook, rank * TURN_MS))
    };
    tables::rows(state, WEBHOOKS)
        .filter(|hook: &Webhook| !hook.paused)
        .filter_map(with_wait)
        .collect()
}

/// Looks up a webhook without checking access.
#[must_use]
pub fn webhook(state: &dyn StateRead, site_id: &SiteId, id: &str) -> Option<Webhook> {
    super::find(state, site_id, id).ok()
}

/// Whether the incidents of a machine at this site are posted to a chat.
#[must_use]
pub fn posts_incidents(state: &dyn StateRead, site_id: &SiteId) -> bool {
    let posts = |hook: Webhook| {
        hook.chat.is_some() && !hook.paused && hook.topics.iter().any(|it| it == "condition.")
    };
    let mut hooks = sites::lineage(state, site_id).flat_map(|site| super::at(state, &site.id));
    Change::MachineIncidents.is_in(tables::meta(state).rules) && hooks.any(posts)
}
