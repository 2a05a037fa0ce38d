//! `mail.choose`: only essential email, or all. A data custodian signs it for who follows the link
//! in an email.

use dctrl_proto::action::Role;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{MailChoose, Person, Refusal};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{denied, ensure, not_found};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::nodes;
use crate::identity::persons::consent::Consent;
use crate::identity::persons::{self, custodians};

impl Action for MailChoose {
    type Plan = Person;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("member_id", &self.member_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let person = persons::person(view.state, &self.member_id);
        if caller.has(Role::Node) {
            let node = nodes::name(view.state, caller);
            let is_named =
                || custodians::is_among(&custodians::of_member(view.state, &self.member_id), &node);
            let keeps = custodians::was_given(view, &node, custodians::wraps(&person), Vec::new)
                && is_named();
            ensure(keeps, || not_found(reason!("person")))?;
            let speaks_for = || Consent::of(view).speaks_for(view.state, &node, &self.member_id);
            ensure(!view.has(Change::AgreedCustody) || speaks_for(), || {
                denied(reason!("mail.choose"))
            })?;
        } else {
            persons::require_care(view.state, caller, &self.member_id)?;
        }
        Ok(person)
    }

    fn execute(self, person: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        persons::save(
            scope,
            &Person {
                only_essential: self.only_essential,
                ..person
            },
        );
        self.member_id.into()
    }
}
