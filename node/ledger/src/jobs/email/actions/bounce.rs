//! `mail.bounce`: an email that a server had taken has come back.

use dctrl_proto::v1::{MailBounce, MailState, MemberMail, Refusal};

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::persons;
use crate::jobs::email;

impl Action for MailBounce {
    type Plan = MemberMail;

    fn check(&self) -> Result<(), Refusal> {
        Ok(())
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let one = email::find(view.state, self.mail_id)?;
        persons::require_care(view.state, caller, &one.member_id)?;
        ensure(one.state() == MailState::Sent, || {
            precond(reason!("mail.state/not_sent"))
        })?;
        Ok(one)
    }

    fn execute(self, one: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        let member_id = one.member_id.clone();
        email::end(scope, one, MailState::Bounced);
        member_id.into()
    }
}
