//! `mail.report`: how it has gone with an email.

use dctrl_proto::v1::{MailReport, MailState, MemberMail, Refusal};

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::{nodes, persons};
use crate::jobs::email;

/// After the first try. It doubles with each, up to about an hour.
const WAIT_MS: u64 = 15_000;
const DOUBLED_MAX: u32 = 8;

impl Action for MailReport {
    type Plan = MemberMail;

    fn check(&self) -> Result<(), Refusal> {
        ensure(self.state() != MailState::Unspecified, || {
            invalid("state", reason!("mail.state/missing"))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let one = email::find(view.state, self.mail_id)?;
        let node = nodes::name(view.state, caller);
        // Also after its lease: else data custodians with slow servers would take turns for days.
        let has_sent = self.state() == MailState::Sent
            && !one.sender.is_empty()
            && one.state() == MailState::Waiting
            && persons::custodians::was_given(
                view,
                &node,
                persons::custodians::wraps(&persons::person(view.state, &one.member_id)),
                Vec::new,
            );
        ensure(has_sent || (one.taken && one.sender == node), || {
            precond(reason!("mail.sender"))
        })?;
        Ok(one)
    }

    fn execute(self, mut one: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        (one.code, one.cause) = (self.code, self.cause);
        one.tries = one.tries.saturating_add(1);
        // What one data custodian's server refuses, another's may take.
        let custodians = persons::person(scope, &one.member_id)
            .details
            .unwrap_or_default()
            .wraps
            .len();
        let has_others = self.state() == MailState::Failed && (one.tries as usize) < custodians;
        if has_others || self.state() == MailState::Waiting {
            one.taken = false;
            one.due_ms = scope.time_ms() + (WAIT_MS << (one.tries - 1).min(DOUBLED_MAX));
            email::save(scope, &one);
        } else {
            email::end(scope, one, self.state());
        }
        self.mail_id.to_string()
    }
}
