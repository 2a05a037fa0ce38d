//! `mail.resend`: emails that have failed, or wait after a failed try, are due at once. Its answer
//! is how many.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{MailKind, MailResend, MailState, MemberMail, Refusal};

use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::keys::text;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::identity::sites::rights;
use crate::jobs::email::{self, keys, turn};

/// How many emails one action looks at.
const EMAILS_MAX: usize = 1_000;

fn can_be_resent(state: &dyn StateRead, one: &MemberMail) -> bool {
    match one.state() {
        MailState::Waiting => !one.taken && one.tries > 0,
        MailState::Failed => {
            one.kind() != MailKind::News || state.get(&text(keys::NEWS, &one.about)).is_some()
        }
        _ => false,
    }
}

impl Action for MailResend {
    type Plan = Vec<MemberMail>;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let state = view.state;
        rights::site(state, caller, Self::ACTION, &self.site_id)?;
        let (failed, waiting) = (keys::failed(&self.site_id), keys::waiting(&self.site_id));
        let ids: Vec<u64> = match self.mail_id {
            0 => tables::rows(state, &failed)
                .chain(tables::rows(state, &waiting))
                .take(EMAILS_MAX)
                .collect(),
            id => vec![id],
        };
        let found = ids.into_iter().filter_map(|id| email::find(state, id).ok());
        let all = Vec::from_iter(
            found.filter(|one| one.site_id == self.site_id && can_be_resent(state, one)),
        );
        ensure(!all.is_empty(), || precond(reason!("mail.resend")))?;
        Ok(all)
    }

    fn execute(self, all: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        let count = all.len();
        for mut one in all {
            one.tries = 0;
            if one.state() == MailState::Waiting {
                one.due_ms = turn::after_quiet(scope, &one, scope.time_ms());
                email::save(scope, &one);
                continue;
            }
            if one.kind() == MailKind::News {
                email::keep_news(scope, &one.about);
            }
            email::start(scope, one);
        }
        count.to_string()
    }
}
