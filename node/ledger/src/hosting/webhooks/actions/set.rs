//! `webhook.set`: creates a webhook, or changes its URL, topics or secret.

use std::collections::BTreeSet;

use dctrl_proto::action::Payload;
use dctrl_proto::position::Cursor;
use dctrl_proto::topic::check_patterns;
use dctrl_proto::v1::{Refusal, SiteId, Webhook, WebhookSet};
use dctrl_proto::webhook::check_url;

use crate::core::caller::Caller;
use crate::core::money::DAY_MS;
use crate::core::refuse::{ensure, exhausted, exists, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::hosting::{authority, webhooks};
use crate::identity::credentials::Maker;
use crate::identity::responsibility;
use crate::identity::sites::rights;

const AT_A_SITE_MAX: usize = 10;

const WRAPPED_BYTES: usize = 80;

impl Action for WebhookSet {
    type Plan = Option<Webhook>;

    fn check(&self) -> Result<(), Refusal> {
        webhooks::check_ids(&self.site_id, &self.id)?;
        check_url(&self.url)?;
        check_patterns(&self.topics)?;
        let mut seen = BTreeSet::new();
        let are_good = self
            .senders
            .iter()
            .all(|wrap| wrap.wrapped.len() == WRAPPED_BYTES && seen.insert(&wrap.node));
        ensure(are_good, || {
            invalid("senders", reason!("webhook.senders/list"))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let state = view.state;
        rights::site(state, caller, Self::ACTION, &self.site_id)?;
        ensure(
            self.senders
                .iter()
                .all(|wrap| webhooks::can_unwrap(state, &wrap.node, &wrap.key)),
            || precond(reason!("webhook.senders/node")),
        )?;
        if let Ok(before) = webhooks::find(state, &self.site_id, &self.id) {
            return require_kind(&before, false).map(|()| Some(before));
        }
        ensure(!self.senders.is_empty(), || {
            precond(reason!("webhook.senders/secret"))
        })?;
        require_room(view, &self.site_id).map(|()| None)
    }

    fn execute(self, before: Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let mut hook = before.unwrap_or_else(|| create(scope, self.site_id, self.id));
        if !self.senders.is_empty() && self.senders != hook.senders {
            let replaced = std::mem::replace(&mut hook.senders, self.senders);
            (hook.previous_senders, hook.previous_until_ms) = (replaced, scope.time_ms() + DAY_MS);
        }
        // Another receiver must not get signatures that the old one would accept.
        if hook.url != self.url {
            (hook.previous_senders, hook.previous_until_ms) = (Vec::new(), 0);
            authority::record_webhook(scope, &hook, &Maker::of(caller));
        }
        (hook.url, hook.topics) = (self.url, self.topics);
        webhooks::renew(&mut hook);
        webhooks::save(scope, hook)
    }
}

/// Keeps a chat and a plain webhook from turning into each other.
pub(super) fn require_kind(hook: &Webhook, is_chat: bool) -> Result<(), Refusal> {
    ensure(hook.chat.is_some() == is_chat, || {
        exists(reason!("webhook.kind"))
    })
}

pub(super) fn require_room(view: &View<'_>, site_id: &SiteId) -> Result<(), Refusal> {
    webhooks::QUOTA.require(view, &responsibility::for_site(view.state, site_id))?;
    let has_room = webhooks::at(view.state, site_id).len() < AT_A_SITE_MAX;
    ensure(has_room, || {
        exhausted(reason!("webhook.count/site", max = AT_A_SITE_MAX))
    })
}

/// Counts a new webhook, which starts with the next block.
pub(super) fn create(scope: &mut Scope<'_>, site_id: SiteId, id: String) -> Webhook {
    let operator_id = responsibility::for_site(scope, &site_id);
    webhooks::QUOTA.take(scope, &format!("{site_id}/{id}"), &operator_id);
    let mut fresh = Webhook {
        site_id,
        id,
        ..Webhook::default()
    };
    fresh.pass(Cursor::end_of(scope.height()));
    // Avoid reusing the turn numbers of an earlier webhook with this name.
    fresh.turn = scope.height() << 20;
    fresh
}
