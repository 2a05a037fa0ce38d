//! `webhook.switch`: pause, go on, or remove.

use dctrl_proto::action::Payload;
use dctrl_proto::position::Cursor;
use dctrl_proto::v1::{Refusal, Webhook, WebhookStep, WebhookSwitch};

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::hosting::{authority, webhooks};
use crate::identity::credentials::Maker;
use crate::identity::sites::rights;

impl Action for WebhookSwitch {
    type Plan = Webhook;

    fn check(&self) -> Result<(), Refusal> {
        webhooks::check_ids(&self.site_id, &self.id)?;
        ensure(self.step() != WebhookStep::Unspecified, || {
            invalid("step", reason!("webhook.step"))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Webhook, Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        webhooks::find(view.state, &self.site_id, &self.id)
    }

    fn execute(self, mut hook: Webhook, scope: &mut Scope<'_>, caller: &Caller) -> String {
        match self.step() {
            WebhookStep::Remove => {
                authority::remove_webhook(scope, &hook);
                return self.id;
            }
            WebhookStep::Skip => {
                hook.pass(Cursor::end_of(scope.height()));
                hook.trouble.clear();
            }
            _ => {}
        }
        hook.paused = self.step() == WebhookStep::Pause;
        if !hook.paused {
            authority::resume_webhook(scope, &hook, &Maker::of(caller));
        }
        webhooks::renew(&mut hook);
        webhooks::save(scope, hook)
    }
}
