//! `webhook.report`: how it has gone with an event.

use dctrl_proto::position::Cursor;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{Refusal, Webhook, WebhookReport};
use dctrl_proto::webhook::LEASE_MS;

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::hosting::webhooks;
use crate::identity::nodes;
use crate::jobs::email;

/// After each failure, some 18 hours in all. One more pauses the webhook.
const WAITS_S: [u32; 8] = [1, 5, 30, 300, 1_800, 7_200, 18_000, 36_000];
/// The longest `Retry-After` that is obeyed.
const RETRY_AFTER_S_MAX: u32 = 3_600;
/// The receiver wants no more.
const GONE: u32 = 410;
const UNAUTHORIZED: u32 = 401;

impl Action for WebhookReport {
    type Plan = Webhook;

    fn check(&self) -> Result<(), Refusal> {
        webhooks::check_ids(&self.site_id, &self.id)?;
        ids::text("trouble", &self.trouble)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Webhook, Refusal> {
        let hook = webhooks::find(view.state, &self.site_id, &self.id)?;
        let is_own =
            hook.taken && hook.turn == self.turn && hook.sender == nodes::name(view.state, caller);
        ensure(is_own, || precond(reason!("webhook.sender/unknown")))?;
        ensure(self.height <= tables::meta(view.state).height, || {
            precond(reason!("webhook.height"))
        })?;
        Ok(hook)
    }

    fn execute(self, mut hook: Webhook, scope: &mut Scope<'_>, _: &Caller) -> String {
        let (now_ms, at) = (
            scope.time_ms(),
            Cursor {
                height: self.height,
                sub_index: self.sub_index,
            },
        );
        (hook.taken, hook.due_ms) = (false, 0);
        if self.is_failure() {
            fail(scope, &mut hook, &self);
            return webhooks::save(scope, hook);
        }
        if self.is_delivered() && at > hook.cursor() {
            hook.delivered += 1;
            hook.delivered_ms = now_ms;
        }
        hook.pass(at);
        hook.failures = 0;
        hook.trouble.clear();
        if self.more && !hook.paused {
            (hook.taken, hook.due_ms) = (true, now_ms + LEASE_MS);
        }
        webhooks::save(scope, hook)
    }
}

fn fail(scope: &mut Scope<'_>, hook: &mut Webhook, report: &WebhookReport) {
    // A chat's token does not come back, so waiting would only hide that the notices have stopped.
    let is_shut_out =
        report.code == UNAUTHORIZED && hook.chat.is_some() && scope.has(Change::TroubleIsReported);
    hook.trouble = match report.code {
        _ if is_shut_out => {
            "the chat refuses its token, so remove the chat and add it again".into()
        }
        0 => report.trouble.clone(),
        code => format!("the receiver answers {code}"),
    };
    let wait_s = WAITS_S
        .get(hook.failures as usize)
        .filter(|_| report.code != GONE && !is_shut_out);
    hook.failures += 1;
    if let Some(wait_s) = wait_s {
        let wait_s = report.retry_after_s.min(RETRY_AFTER_S_MAX).max(*wait_s);
        hook.due_ms = scope.time_ms() + u64::from(wait_s) * 1_000;
    } else if !hook.paused {
        hook.paused = true;
        email::officers::webhook_paused(scope, hook);
    }
}
