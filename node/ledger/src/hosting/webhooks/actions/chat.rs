//! `chat.set`: creates or changes a webhook that posts notices to a chat.

use dctrl_proto::action::Payload;
use dctrl_proto::topic::check_patterns;
use dctrl_proto::v1::{ChatService, ChatSet, Refusal, Webhook};
use dctrl_proto::webhook::check_url;

use super::set::{create, require_kind, require_room};
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::hosting::{authority, webhooks};
use crate::identity::club_records;
use crate::identity::credentials::Maker;
use crate::identity::sites::rights;

impl Action for ChatSet {
    type Plan = Option<Webhook>;

    fn check(&self) -> Result<(), Refusal> {
        webhooks::check_ids(&self.site_id, &self.id)?;
        check_url(&self.url)?;
        ensure(
            self.url.matches('/').count() == 2 && !self.url.contains('?'),
            || invalid("url", reason!("chat.url")),
        )?;
        check_patterns(&self.topics)?;
        ensure(!self.topics.is_empty(), || {
            invalid("topics", reason!("chat.topics"))
        })?;
        let chat = self.chat.clone().unwrap_or_default();
        ensure(chat.service() != ChatService::Unspecified, || {
            invalid("chat.service", reason!("chat.service"))
        })?;
        ids::id("chat.secret_id", &chat.secret_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        club_records::require(view.state, &self.site_id)?;
        match webhooks::find(view.state, &self.site_id, &self.id) {
            Ok(before) => require_kind(&before, true).map(|()| Some(before)),
            Err(_) => require_room(view, &self.site_id).map(|()| None),
        }
    }

    fn execute(self, before: Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let mut hook = before.unwrap_or_else(|| create(scope, self.site_id, self.id));
        if hook.chat != self.chat {
            authority::record_webhook(scope, &hook, &Maker::of(caller));
        }
        (hook.url, hook.topics, hook.chat) = (self.url, self.topics, self.chat);
        webhooks::renew(&mut hook);
        webhooks::save(scope, hook)
    }
}
