//! `webhook.take`: it is one node's to send. Whether it is due shows only in the block's time.

use dctrl_proto::v1::{Refusal, Webhook, WebhookTake};
use dctrl_proto::webhook::LEASE_MS;

use crate::core::caller::Caller;
use crate::core::refuse::{aborted, denied, ensure};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::hosting::webhooks;
use crate::identity::nodes;
use crate::jobs::executors;

impl Action for WebhookTake {
    type Plan = Webhook;

    fn check(&self) -> Result<(), Refusal> {
        webhooks::check_ids(&self.site_id, &self.id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Webhook, Refusal> {
        let hook = webhooks::find(view.state, &self.site_id, &self.id)?;
        let sender = nodes::name(view.state, caller);
        ensure(webhooks::ring(view.state, &hook).contains(&sender), || {
            denied(reason!("webhook.sender/not_a_sender"))
        })?;
        ensure(hook.turn == self.turn && !hook.paused, || {
            aborted(reason!("webhook.turn"))
        })?;
        Ok(hook)
    }

    fn execute(self, mut hook: Webhook, scope: &mut Scope<'_>, caller: &Caller) -> String {
        if hook.due_ms > scope.time_ms() {
            return String::new();
        }
        if hook.taken {
            executors::lapsed(
                scope,
                &hook.sender,
                &format!("webhook {}/{}", hook.site_id, hook.id),
            );
        }
        hook.sender = nodes::name(scope, caller);
        hook.turn += 1;
        hook.taken = true;
        hook.due_ms = scope.time_ms() + LEASE_MS;
        webhooks::save(scope, hook)
    }
}
