//! `mail.take`: some emails are one node's to send. Whose turn it is shows only in the block's
//! time.

use dctrl_proto::email_template::{LEASE_MS, TAKEN_MAX};
use dctrl_proto::v1::{MailState, MailTake, MemberMail, Refusal};

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::{nodes, persons};
use crate::jobs::email::turn::Senders;
use crate::jobs::email::{self, turn};
use crate::jobs::executors;

impl Action for MailTake {
    type Plan = String;

    const COST: u64 = 200;

    fn check(&self) -> Result<(), Refusal> {
        ensure(self.mail_ids.len() <= TAKEN_MAX, || {
            invalid("mail_ids", reason!("mail.count", max = TAKEN_MAX))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        Ok(nodes::name(view.state, caller))
    }

    fn execute(self, node: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        let (all, now_ms) = (Senders::of(&scope.view()), scope.time_ms());
        for id in self.mail_ids {
            let is_own = |one: &MemberMail| {
                one.state() == MailState::Waiting
                    && turn::from_ms(scope, &all, one, &node)
                        .is_some_and(|from_ms| from_ms <= now_ms)
            };
            let Some(mut one) = email::find(scope, id).ok().filter(is_own) else {
                continue;
            };
            let person = persons::person(scope, &one.member_id);
            if !person.can_get(&one) {
                email::withdraw(scope, id);
                continue;
            }
            if one.taken {
                executors::lapsed(scope, &one.sender, &format!("mail {id}"));
            }
            one.due_ms = turn::after_quiet(scope, &one, now_ms);
            one.taken = one.due_ms == now_ms;
            if one.taken {
                one.due_ms += LEASE_MS;
                one.sender.clone_from(&node);
                one.version = person.version;
            }
            email::save(scope, &one);
        }
        node
    }
}
